//! Finds what a sync prunes from under a database that leaves the repository, but stays in the cluster.
//!
//! No other check sees that, because the database is not in the world after the commit.

use std::collections::BTreeMap;

use super::changes::{Change, Removal};
use super::comparison::Declared;
use super::placed::{Placed, Pruning};
use super::{Finding, Judgement};
use crate::base::object::Object;
use crate::guard::policy::{Enforcement, Reason, Violation};
use crate::guard::update::{are_linked, spec_names};
use crate::model::inventory::{Group, declared_secret_name};

/// The kinds that the pods of a workload can need, besides Secrets and claims.
const NEEDED_BY_PODS: [&str; 3] = ["ConfigMap", "Service", "ServiceAccount"];

/// Takes the changes of one cluster, and what the base declares for it.
pub(super) fn find(
    changes: &[&(&Placed, Change<'_>)],
    declared: &Declared<'_>,
    judgement: &mut Judgement,
) {
    let mut left = BTreeMap::<&str, Vec<&Object>>::new();
    let mut pruned = Vec::new();
    for (old, change) in changes {
        match change {
            Change::Removed(removal) if removal.pruning == Pruning::Never => {
                left.entry(&old.object.reference().namespace).or_default().push(&old.object);
            }
            Change::Removed(removal) if !removal.is_handed_over => pruned.push((*old, removal)),
            Change::Removed(_) | Change::Kept(_) | Change::TakenOver(..) => {}
        }
    }

    for (old, removal) in pruned {
        let namespace = old.object.reference().namespace.as_str();
        let Some(left) = left.get(namespace) else { continue };

        let mut groups = declared.inventory().groups_in(namespace).map(|(_, group)| group);
        let user = groups.find(|group| {
            let resource = left.iter().find(|object| group.is_resource(object.reference()));
            group.database.is_some()
                && resource.is_some_and(|resource| needs(group, resource, &old.object, declared))
        });
        judgement.findings.extend(user.and_then(|database| finding(old, removal, database)));
    }
}

fn needs(database: &Group, resource: &Object, object: &Object, declared: &Declared<'_>) -> bool {
    let inventory = declared.inventory();
    let reference = object.reference();
    let is_database = |other: &Group| other.resource() == database.resource();

    if let Some(secret) = declared_secret_name(object) {
        let backed_up = inventory.backed_up_with(&reference.namespace, secret);
        return spec_names(resource, secret)
            || backed_up.iter().any(|(group, _)| is_database(group));
    }
    if reference.group.is_empty() {
        return resource.reference().group == "apps"
            && NEEDED_BY_PODS.contains(&reference.kind.as_str())
            && spec_names(resource, &reference.name);
    }
    if object.is("batch", "CronJob") {
        return declared.backed_up_by(object).is_some_and(is_database);
    }

    let mut settings = inventory.backup_settings_in(&reference.namespace);
    settings.any(|setting| setting.reference() == reference) && are_linked(resource, object)
}

fn finding(old: &Placed, removal: &Removal, database: &Group) -> Option<Finding> {
    let annotation = old.deployer.as_ref()?.keeping_annotation();
    let violation = Violation {
        message: format!("{}; {database} stays in the cluster, and needs it", removal.cause()),
        remedy: format!("first merge a commit that gives it the annotation `{annotation}` too")
            .into(),
        enforcement: Enforcement::Deny,
        ..Violation::new(Reason::DependencyLost)
    };
    Some(Finding::of(old.source.clone(), &old.object, violation))
}
