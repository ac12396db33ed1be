//! Helpers that several groups of tests share.

pub(crate) mod case;
pub(crate) mod command;
pub(crate) mod examples;
pub(crate) mod fake_api;
pub(crate) mod injection;
pub(crate) mod mangle;
pub(crate) mod objects;
pub(crate) mod planted;
pub(crate) mod ports;
pub(crate) mod read_only;
pub(crate) mod render;
pub(crate) mod run_cluster;
pub(crate) mod s3;
pub(crate) mod seeds;
pub(crate) mod shop;
pub(crate) mod source;
pub(crate) mod spec;
pub(crate) mod systems;
pub(crate) mod tls_client;
pub(crate) mod topology;
pub(crate) mod upstream;
pub(crate) mod upstream_crds;
pub(crate) mod world;
