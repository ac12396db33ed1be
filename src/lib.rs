//! firebreak stands between chaos experiments and the databases of a Kubernetes cluster.
//!
//! Four verbs are the core: [`fault::read`] turns a chaos object into an experiment,
//! [`blast::measure`] computes the worst it could do to the [`inventory`], [`policy::evaluate`]
//! compares that with what is permitted, and [`judge::judge`] is the three together. Two more stand beside
//! them: [`backup::inject`] says what a database lacks, and [`run::advance()`] what a run of an
//! experiment does next. The modules stand in dependency order: each uses only those above it.

// ── core: pure, no I/O, no clock ─────────────────────────────────────────────────────────────
pub mod object;
pub mod selector;
pub mod selector_text;
pub mod request;
pub mod calendar;
pub mod yaml;
pub mod pseudonymize;
pub mod fault;
pub mod inventory;
pub mod blast;
pub mod cel;
pub mod policy;
pub mod judge;
pub mod backup;
pub mod ledger;
pub mod run;
// ── shell: cluster, network, terminal, files ─────────────────────────────────────────────────
pub mod config;
pub mod k8s;
pub mod tls;
pub mod telemetry;
pub mod probe;
pub mod webhook;
pub mod controller;
pub mod manifests;
pub mod server;
pub mod cli;
