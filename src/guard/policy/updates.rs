//! `spec.updates` of a policy.

use super::{Enforcement, Policy, PolicySet};
use crate::api::policy::{BlastRadiusPolicySpec, Strictness};
use crate::base::object::{Object, Unreadable};
use crate::model::inventory::{Group, Inventory};

/// The limit that its violations name.
pub(crate) const UPDATES_LIMIT: &str = "updates";

pub(super) fn compile(
    object: &Object,
    spec: &BlastRadiusPolicySpec,
    errors: &mut Vec<Unreadable>,
) -> Strictness {
    let when_harmful = spec.updates.and_then(|updates| updates.when_harmful);
    if when_harmful == Some(Strictness::Deny) && !spec.match_conditions.is_empty() {
        let accepted = "no match conditions in a policy that denies harmful updates, because they describe chaos";
        errors.push(object.spec().get("matchConditions").unreadable(accepted));
    }
    when_harmful.unwrap_or_default()
}

impl PolicySet {
    pub(crate) fn denies_harmful_updates(&self) -> bool {
        self.denying_harmful_updates().is_some()
    }

    pub(crate) fn denying_harmful_updates(&self) -> Option<&Policy> {
        let mut policies = self.policies().iter();
        policies.find(|policy| {
            policy.harmful_updates == Strictness::Deny && policy.enforcement == Enforcement::Deny
        })
    }

    /// Returns the name of each policy that protects a database, with the action that it takes on a harmful update.
    pub(crate) fn update_rules<'p>(
        &'p self,
        group: &'p Group,
        inventory: &'p Inventory,
    ) -> impl Iterator<Item = (&'p str, Enforcement)> {
        let protecting = self.policies().iter().filter(|policy| {
            !policy.is_conditional() && policy.protects.covers(group, &[], inventory)
        });
        protecting.filter_map(|policy| {
            let action = match (policy.harmful_updates, policy.enforcement) {
                (Strictness::Deny, enforcement) => enforcement,
                // In Audit mode, a violation says that the policy would deny.
                (Strictness::Warn, Enforcement::Audit) => return None,
                (Strictness::Warn, Enforcement::Warn | Enforcement::Deny) => Enforcement::Warn,
            };
            Some((policy.name.as_str(), action))
        })
    }
}
