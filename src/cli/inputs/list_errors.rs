//! Reports the kinds that could not be listed. A missing role concerns dozens of them, and is one problem.

use crate::cli::terminal::sanitize::print_diagnostic;

/// Number of errors that are shown one by one.
const MAX_LINES: usize = 3;

/// The error for a user who may list too little of a cluster for any answer.
#[derive(Debug, thiserror::Error)]
pub(crate) enum ClusterForbidden {
    #[error(
        "listing {0} kinds in all namespaces is forbidden; ask for a ClusterRoleBinding to the role firebreak-viewer, or get the verdict on one object from `kubectl apply --dry-run=server`"
    )]
    Everywhere(usize),
    #[error(
        "listing {0} kinds in namespace {1} is forbidden; ask for a RoleBinding to the ClusterRole firebreak-viewer there"
    )]
    InNamespace(usize, String),
}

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

/// Prints the errors of some of `kinds` lists. `team` is the namespace that they were limited to.
///
/// # Errors
/// Fails instead if most lists were forbidden.
pub(super) fn report(
    errors: Vec<String>,
    kinds: usize,
    team: Option<&str>,
) -> Result<(), ClusterForbidden> {
    let forbidden =
        errors.iter().filter(|error| error.to_lowercase().contains("forbidden")).count();
    if forbidden > MAX_LINES && forbidden * 2 > kinds {
        return Err(match team {
            None => ClusterForbidden::Everywhere(forbidden),
            Some(namespace) => ClusterForbidden::InNamespace(forbidden, namespace.to_owned()),
        });
    }
    print(errors);
    Ok(())
}

pub(super) fn print(errors: Vec<String>) {
    for error in shorten(errors) {
        print_diagnostic(&format!("{error}; verdicts assume the worst case for this kind"));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn error_for_one_namespace_recommends_a_role_binding() {
        let errors = vec!["forbidden".to_owned(); 22];
        let message = report(errors, 40, Some("shop")).unwrap_err().to_string();
        assert!(
            message.contains("namespace shop is forbidden; ask for a RoleBinding"),
            "{message}"
        );
    }
}
