//! `firebreak risks`, on generated clusters and on the examples.

mod advice;
mod command;
mod dependencies;
mod drains;
mod findings;
mod fixes;
mod manifests;
mod outages;
mod signal;
mod volumes;
