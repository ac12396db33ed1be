//! The types of the CRDs.

pub(crate) mod policy_forms;
