//! What the server and the commands need to talk to a cluster: settings, API clients, watches, TLS and
//! telemetry.

pub mod config;
pub mod k8s;
pub mod tls;
pub mod telemetry;
