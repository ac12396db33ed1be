//! Verdicts, from the request to the denial.

pub(crate) mod agreement;
pub(crate) mod broken_policy;
pub(crate) mod examples;
pub(crate) mod job_pods;
pub(crate) mod ordinary;
pub(crate) mod recognition;
pub(crate) mod suggestions;
pub(crate) mod tool_children;
pub(crate) mod tool_equivalence;
pub(crate) mod totality;
