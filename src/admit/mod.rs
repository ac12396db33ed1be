//! Verdicts on firebreak's own kinds.

pub(crate) mod view;
pub(crate) mod ping;
pub(crate) mod experiment;
pub(crate) mod obstacles;
pub(crate) mod policy_preview;
pub(crate) mod run_verdict;
pub(crate) mod windows;
pub(crate) mod audit;

/// The namespace that firebreak is installed in by default.
pub(crate) const DEFAULT_NAMESPACE: &str = "firebreak";

/// Returns the user name of firebreak's own ServiceAccount in `namespace`.
#[must_use]
pub fn account(namespace: &str) -> String {
    format!("system:serviceaccount:{namespace}:firebreak")
}
