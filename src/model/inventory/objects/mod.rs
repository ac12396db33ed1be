//! The facts that are extracted from Kubernetes' own kinds.

pub(crate) mod lenient;
pub(super) mod template;
pub(crate) mod liveness;
pub(super) mod toleration;
pub(super) mod spread;
pub(super) mod claims;
pub(super) mod scheduling;
pub(crate) mod container_trouble;
pub(crate) mod pod;
pub(crate) mod node;
pub(super) mod restart;
pub(super) mod pod_admission;
mod pod_security;
pub(super) mod references;
pub(super) mod volumes;
pub(super) mod namespace;
pub(super) mod service;
pub(super) mod budget;
pub(crate) mod workload;
pub(super) mod empty;
pub(super) mod scaled;
pub(super) mod jobs;
pub(super) mod owners;
