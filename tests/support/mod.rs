//! Helpers that several groups of tests share.

pub(crate) mod tls_client;
pub(crate) mod api_server;
pub(crate) mod command;
pub(crate) mod fake_api;
pub(crate) mod ports;
pub(crate) mod render;
pub(crate) mod s3;
pub(crate) mod shop;
pub(crate) mod source;
pub(crate) mod stored_cluster;
pub(crate) mod upstream;
pub(crate) mod fake_cluster;
pub(crate) mod mangle;
