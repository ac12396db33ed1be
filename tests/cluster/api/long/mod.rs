//! Tests that CI leaves out.

pub(crate) mod policy_forms;
