//! Tests of the command line.

mod agreement;
pub(crate) mod authoring;
pub(crate) mod backup_freshness;
pub(crate) mod backups;
pub(crate) mod commands;
pub(crate) mod connections;
mod console;
pub(crate) mod drills;
mod formats;
mod gitops;
pub(crate) mod inputs;
pub(crate) mod live_cluster;
pub(crate) mod manifest_files;
pub(crate) mod pipelines;
pub(crate) mod plugin;
pub(crate) mod policy_mistakes;
pub(crate) mod policy_review;
pub(crate) mod policy_tests;
pub(crate) mod profiles;
mod pseudonyms;
mod reports;
pub(crate) mod repository;
pub(crate) mod runs;
pub(crate) mod sanctioned;
pub(crate) mod schedule;
pub(crate) mod vocabulary;
pub(crate) mod without_cluster;
