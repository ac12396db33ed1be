//! CEL: conformance, cost limits and the variables of rules.

pub(crate) mod conformance;
pub(crate) mod kubernetes;
pub(crate) mod limits;
pub(crate) mod rules;
