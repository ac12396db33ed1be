//! Reports the kinds that could not be listed. A missing role concerns dozens of them, and is one problem.

use crate::cli::terminal::sanitize::print_diagnostic;

/// Number of errors that are shown one by one.
const MAX_LINES: usize = 3;

/// The error for a user who may list too little of a cluster for any answer.
#[derive(Debug, thiserror::Error)]
#[error(
    "listing {0} kinds in all namespaces is forbidden; ask for a ClusterRoleBinding to the role firebreak-viewer, or get the verdict on one object from `kubectl apply --dry-run=server`"
)]
pub(crate) struct ClusterForbidden(usize);

/// Returns the errors, or one line for them if there are many.
pub(crate) fn shorten(errors: Vec<String>) -> Vec<String> {
    match errors.as_slice() {
        [first, others @ ..] if errors.len() > MAX_LINES => vec![format!(
            "{first}; {} more kinds could not be listed, for which the role firebreak-viewer is enough",
            others.len()
        )],
        _ => errors,
    }
}

/// Prints the errors of some of `kinds` lists.
///
/// # Errors
/// Fails instead if most lists were forbidden.
pub(super) fn report(errors: Vec<String>, kinds: usize) -> Result<(), ClusterForbidden> {
    let forbidden =
        errors.iter().filter(|error| error.to_lowercase().contains("forbidden")).count();
    if forbidden > MAX_LINES && forbidden * 2 > kinds {
        return Err(ClusterForbidden(forbidden));
    }
    print(errors);
    Ok(())
}

pub(super) fn print(errors: Vec<String>) {
    for error in shorten(errors) {
        print_diagnostic(&format!("{error}; verdicts assume the worst case for this kind"));
    }
}
