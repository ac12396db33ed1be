//! `spec.deletions` of a policy, and the Exemptions from it.

use std::time::Duration;

use jiff::Timestamp;
use serde_json::Value;

use super::{Enforcement, Policy, PolicySet, Violation};
use crate::api::policy::deletions::DeletionsSpec;
use crate::base::advice::advice;
use crate::base::object::{Object, ObjectRef};
use crate::base::request::User;
use crate::model::assessment::DEFAULT_BACKUP_MAX_AGE;
use crate::model::inventory::{Group, Inventory};

/// Whether a policy restricts nothing but deletions. A stored policy may have empty sections, which restrict nothing.
pub(super) fn is_alone_in(policy: &Object) -> bool {
    fn is_empty(value: &Value) -> bool {
        match value {
            Value::Null | Value::Bool(false) => true,
            Value::Array(items) => items.is_empty(),
            Value::Bool(true) | Value::Number(_) | Value::String(_) | Value::Object(_) => false,
        }
    }
    let spec = &policy.value()["spec"];
    let limits = spec["limits"].as_object().into_iter().flat_map(|limits| limits.values());
    let others = ["drains", "rules", "suspectedChaos", "teams", "windows"].map(|key| &spec[key]);
    limits.chain(others).all(is_empty)
}

impl DeletionsSpec {
    pub(crate) fn max_age(&self) -> Duration {
        self.max_backup_age.map_or(DEFAULT_BACKUP_MAX_AGE, |age| age.0)
    }
}

impl Policy {
    pub(crate) fn keeps_volumes(&self) -> bool {
        self.deletions.is_some_and(|rule| rule.keep_volumes)
    }

    /// Returns the action to take on a violation of `spec.deletions`.
    pub(crate) fn deletion_enforcement(&self) -> Enforcement {
        self.deletions.and_then(|rule| rule.enforcement).map_or(self.enforcement, Into::into)
    }
}

impl PolicySet {
    pub(crate) fn guards_deletions(&self) -> bool {
        self.deletion_policies().next().is_some()
    }

    pub(crate) fn denies_deletions(&self) -> bool {
        self.deletion_policies()
            .any(|(policy, _)| policy.deletion_enforcement() == Enforcement::Deny)
    }

    pub(crate) fn deletion_policies(&self) -> impl Iterator<Item = (&Policy, &DeletionsSpec)> {
        self.policies().iter().filter_map(|policy| Some((policy, policy.deletions.as_ref()?)))
    }

    /// Returns the policies that guard the deletion of a database.
    pub(crate) fn deletion_rules<'p>(
        &'p self,
        group: &'p Group,
        inventory: &'p Inventory,
    ) -> impl Iterator<Item = (&'p Policy, &'p DeletionsSpec)> {
        self.deletion_policies().filter(|(policy, _)| policy.protects.covers(group, &[], inventory))
    }

    /// Marks the violation of a request on `object` as lifted, if an Exemption applies.
    pub(crate) fn lift_deletion(
        &self,
        violation: &mut Violation,
        object: &ObjectRef,
        user: &User,
        inventory: &Inventory,
        now: Timestamp,
    ) {
        let Some(id) = violation.group else {
            return;
        };
        let mut rules = self.deletion_policies();
        let needs_two =
            rules.any(|(policy, rule)| policy.name == violation.policy && rule.second_person);
        for exemption in self.exemptions() {
            if !exemption.lifts_deletion(violation, inventory.group(id), object, user, now) {
                continue;
            }
            if needs_two && !exemption.has_second_person
                || exemption.awaits_approval(&violation.policy, &[id], self, inventory)
            {
                let hint = exemption.approval_hint();
                violation.remedy =
                    advice![format!("Exemption {} does not apply yet: ", exemption.name), hint];
            } else {
                violation.exempted_by = Some(exemption.name.clone());
                return;
            }
        }
    }
}
