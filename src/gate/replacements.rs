//! Finds the databases that a deployer deletes and recreates, where the API server would not let it update them.

use super::comparison::{Declared, sync_request};
use super::placed::{EVERY_SYNC, ON_REJECTION, Placed};
use super::{Commit, Finding, Judgement};
use crate::base::changes::{self, ChangedField};
use crate::base::object::Object;
use crate::guard::deletion;
use crate::guard::policy::{Enforcement, Reason, Violation};
use crate::model::inventory::{Inventory, quantity_bytes};

const IMMUTABLE_IN_STATEFUL_SET: [&str; 4] =
    ["podManagementPolicy", "selector", "serviceName", "volumeClaimTemplates"];
const MUTABLE_IN_CLAIM: [&str; 2] = ["resources", "volumeAttributesClassName"];

/// Reports each database of a cluster that its deployer may now delete and recreate, if that would destroy its data.
pub(super) fn find(
    commit: &Commit<'_>,
    cluster: usize,
    declared: &Declared<'_>,
    judgement: &mut Judgement,
) {
    let is_replaced = |placed: &Placed| {
        let deployer = placed.deployer.as_ref();
        let replacement = deployer.and_then(|deployer| deployer.replacement(&placed.object));
        // The API server hardly rejects a change of an object without a namespace, such as a Namespace.
        replacement.is_some_and(|(_, when)| {
            when == EVERY_SYNC || !placed.object.reference().namespace.is_empty()
        })
    };

    for new in &declared.objects {
        if !is_replaced(new) || !deletion::may_hold_data(&new.object) {
            continue;
        }
        if commit.before.objects.iter().any(|old| old.object == new.object && is_replaced(old)) {
            continue;
        }

        let inventory = match commit.world_after(cluster) {
            Some(world) if commit.has_cluster => world.inventory,
            Some(_) | None => declared.inventory(),
        };
        let mut earlier = commit.before.objects.iter();
        let old = earlier
            .find(|old| old.part == new.part && old.object.reference() == new.object.reference());
        let rejected = old.and_then(|old| rejected_field(&old.object, &new.object));
        judgement.findings.extend(replacement(new, rejected, inventory, declared));
    }
}

/// Returns a field whose change the API server, or an operator's webhook, is known to reject.
fn rejected_field(old: &Object, new: &Object) -> Option<String> {
    let is_rejected = |field: &ChangedField<'_>| {
        if field.is_size_of_claim()
            && let (Some(before), Some(after)) =
                (quantity_bytes(field.old), quantity_bytes(field.new))
            && after <= before
        {
            return after < before;
        }

        // A value that was not written before may only repeat its default.
        if field.old.is_null() && field.new.is_string() {
            return false;
        }
        let Some(section) = field.path.get(1).map(|step| step.text()) else { return false };
        if new.is("", "PersistentVolumeClaim") {
            !MUTABLE_IN_CLAIM.contains(&section)
        } else {
            new.is("apps", "StatefulSet") && IMMUTABLE_IN_STATEFUL_SET.contains(&section)
        }
    };

    let field = changes::of_spec(old.value(), new.value()).into_iter().find(is_rejected)?;
    Some(changes::describe(&field.path))
}

fn replacement(
    new: &Placed,
    rejected: Option<String>,
    inventory: &Inventory,
    declared: &Declared<'_>,
) -> Option<Finding> {
    let deployer = new.deployer.as_ref()?;
    let (setting, when) = deployer.replacement(&new.object)?;

    let deletion = sync_request(&new.object, None, Some(deployer));
    let inventory = deletion::inventory_for(&deletion, inventory);
    let losses = deletion::losses(&deletion, &inventory);
    let loss = match losses.iter().find(|loss| loss.is_destructive()) {
        Some(loss) => loss.describe(),
        None => format!("destroys the dumps of {}", declared.dumped_to(&new.object)?),
    };

    let (when, enforcement) = match rejected {
        Some(field) if when == ON_REJECTION => (
            format!("in the next sync, because the API server rejects this change of {field}"),
            Enforcement::Deny,
        ),
        _ if when == EVERY_SYNC => (when.to_owned(), Enforcement::Deny),
        // The others need a mistake or a user's decision first.
        _ => (when.to_owned(), Enforcement::Warn),
    };
    let violation = Violation {
        message: format!("with {setting}, {deployer} deletes and recreates it {when}; that {loss}"),
        remedy: "remove that setting, or give it only to the objects that need it, such as Jobs"
            .into(),
        enforcement,
        ..Violation::new(Reason::DatabaseReplaceable)
    };
    Some(Finding::of(new.source.clone(), &new.object, violation))
}
