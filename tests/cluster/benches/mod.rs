//! Benchmarks that need a control plane.

pub(crate) mod latency;
pub(crate) mod opa;
pub(crate) mod reaction;
pub(crate) mod startup;
