//! Old names and signatures of methods.

mod backup;
mod calendar;
mod cel;
mod cli;
mod config;
mod controller;
mod fault;
mod inventory;
mod judge;
mod k8s;
mod ledger;
mod object;
mod policy;
mod probe;
mod run;
mod server;
mod telemetry;
mod tls;
mod webhook;
