//! What the guards on updates and on deletions decide from, and the way past both of them.

use jiff::Timestamp;

use super::policy::{PolicySet, Violation};
use crate::base::object::ObjectRef;
use crate::base::request::Request;
use crate::model::inventory::{Inventory, owner_kinds};
use crate::operators::DatabaseOperator;

/// Who asks for a change.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Author {
    /// The sender of a request. Only the databases that a policy protects count.
    Sender,
    /// A commit, whose harms are reported without a policy too.
    Commit,
}

#[derive(Clone, Copy)]
pub(crate) struct Case<'a> {
    pub(crate) request: &'a Request,
    pub(crate) inventory: &'a Inventory,
    pub(crate) policies: &'a PolicySet,
    pub(crate) now: Timestamp,
    pub(crate) author: Author,
    /// False if manifests stand in for the cluster. They have no backups and no recorded users.
    pub(crate) has_cluster: bool,
}

impl<'a> Case<'a> {
    pub(crate) fn of_request(
        request: &'a Request,
        inventory: &'a Inventory,
        policies: &'a PolicySet,
        now: Timestamp,
    ) -> Self {
        Self {
            request,
            inventory,
            policies,
            now,
            author: Author::Sender,
            has_cluster: !inventory.is_from_manifests(),
        }
    }

    /// Marks a violation as lifted if an override or an Exemption covers it.
    pub(super) fn lift(self, violation: &mut Violation) {
        let request = self.request;
        self.policies.lift_deletion(
            violation,
            &subject(request),
            &request.user,
            self.inventory,
            self.now,
        );
    }
}

/// Returns the object that a user addressed: the workload or database for its Scale, and a Namespace without
/// the namespace that the API server gives to its requests.
pub(crate) fn subject(request: &Request) -> ObjectRef {
    let target = request.target.clone();
    match target.kind.as_str() {
        "Scale" => {
            let (group, kind) = scaled_kind(request);
            ObjectRef { group: group.to_owned(), kind: kind.to_owned(), ..target }
        }
        "Namespace" => ObjectRef { namespace: String::new(), ..target },
        _ => target,
    }
}

fn scaled_kind(request: &Request) -> (&'static str, &'static str) {
    const STATEFUL_SET: (&str, &str) = ("apps", "StatefulSet");
    let Some(scaled) = &request.wording.resource else { return STATEFUL_SET };

    if let Some(operator) = DatabaseOperator::of(&scaled.group) {
        return (operator.group, operator.kind);
    }
    if scaled.resource == "deployments" {
        return ("apps", "Deployment");
    }

    let of_profile = owner_kinds()
        .iter()
        .find(|((group, _), plural)| *group == scaled.group && **plural == scaled.resource);
    of_profile.map_or(STATEFUL_SET, |(kind, _)| *kind)
}
