//! The annotations in which the mutating webhook records users, as the API server authenticated them.

use crate::base::gitops;
use crate::base::object::Object;
use crate::base::request::User;

/// The user who last changed the spec of a SanctionedExperiment or an Exemption, or who created an
/// EmergencyStop.
pub(crate) const AUTHOR: &str = "firebreak.dev/author";

/// The user who created a run. For a scheduled run, that is the author of its experiment.
pub(crate) const REQUESTER: &str = "firebreak.dev/requester";

/// The user who approved a run, or the current spec of a SanctionedExperiment or an Exemption.
pub(crate) const APPROVER: &str = "firebreak.dev/approver";

/// The groups of the author of a SanctionedExperiment or a suite, as a JSON list. They are needed to check
/// the author's permissions again later.
pub(crate) const AUTHOR_GROUPS: &str = "firebreak.dev/author-groups";

/// The Kustomization or Application that applied the experiment of a scheduled run.
pub(crate) const APPLIED_BY: &str = "firebreak.dev/applied-by";

pub(crate) const ANNOTATIONS: [&str; 4] = [AUTHOR, AUTHOR_GROUPS, REQUESTER, APPROVER];

/// Pseudo-group of an author whom the API server authenticated with further attributes, as a cloud's IAM does. Those
/// can be credentials, so they are not recorded, and a later check may miss permissions that admission has found.
pub(crate) const EXTERNAL_IDENTITY: &str = "firebreak:external-identity";

/// Returns the value of [`AUTHOR_GROUPS`] for a user.
pub(crate) fn groups_to_record(user: &User) -> Vec<String> {
    let mut groups = user.groups.clone();
    groups.retain(|group| group != EXTERNAL_IDENTITY);

    // Kubernetes' own attributes only name the credential and its pod.
    if user.extra.keys().any(|key| !key.starts_with("authentication.kubernetes.io/")) {
        groups.push(EXTERNAL_IDENTITY.to_owned());
    }
    groups
}

/// Returns the recorded author of an object. Releases up to 0.3.0 recorded no groups.
pub(crate) fn author(object: &Object) -> Option<User> {
    let user = User::named(object.annotation(AUTHOR)?);
    let recorded =
        object.annotation(AUTHOR_GROUPS).and_then(|list| serde_json::from_str(list).ok());
    Some(match (recorded, user.as_service_account()) {
        (Some(groups), _) => User { groups, ..user },
        (None, Some((namespace, name))) => User::service_account(namespace, name),
        (None, None) => User { groups: vec!["system:authenticated".to_owned()], ..user },
    })
}

/// Whether the approver of an object differs from the user in the annotation `first`. Both must be known,
/// and a GitOps controller is no person.
pub(crate) fn has_second_person(object: &Object, first: &str) -> bool {
    object
        .annotation(first)
        .zip(object.annotation(APPROVER))
        .is_some_and(|(first, approver)| first != approver && !gitops::is_controller(approver))
}

/// Returns the deployer of a scheduled run's experiment. A person could have written the annotation.
pub(crate) fn applied_by(run: &Object) -> Option<&str> {
    let is_account = run.annotation(REQUESTER)?.starts_with("system:serviceaccount:");
    run.annotation(APPLIED_BY).filter(|_| is_account)
}

/// Names the requester of a run for display.
pub(crate) fn requester(run: &Object) -> Option<String> {
    let user = run.annotation(REQUESTER)?;
    Some(match applied_by(run) {
        Some(deployer) => format!("{user} (applied by {deployer})"),
        None => user.to_owned(),
    })
}

/// Names a user for display. Free text never passes for a recorded name.
pub(crate) fn describe(recorded: Option<&str>, comment: Option<&str>) -> Option<String> {
    match (recorded, comment) {
        (Some(user), Some(comment)) if user != comment => {
            Some(format!("{user} (comment: {comment})"))
        }
        (Some(user), _) => Some(user.to_owned()),
        (None, comment) => comment.map(|comment| format!("{comment} (not verified)")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_attributes_of_another_authenticator_mark_an_external_identity() {
        for (attribute, expected) in [
            ("authentication.kubernetes.io/credential-id", &["team"][..]),
            ("iam.gke.io/user-assertion", &["team", EXTERNAL_IDENTITY]),
        ] {
            let user = User {
                groups: vec![EXTERNAL_IDENTITY.to_owned(), "team".to_owned()],
                extra: [(attribute.to_owned(), vec!["value".to_owned()])].into(),
                ..User::named("ann")
            };
            assert_eq!(groups_to_record(&user), expected);
        }
    }
}
