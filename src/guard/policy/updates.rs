//! `spec.updates` of a policy.

use super::{Enforcement, Policy, PolicySet};
use crate::api::policy::{BlastRadiusPolicySpec, Strictness};
use crate::model::inventory::{Group, Inventory};

/// The limit that its violations name.
pub(crate) const UPDATES_LIMIT: &str = "updates";

pub(super) fn compile(spec: &BlastRadiusPolicySpec) -> Strictness {
    match spec.updates {
        Some(updates) => updates.when_harmful.unwrap_or(Strictness::Deny),
        None => Strictness::Warn,
    }
}

impl Policy {
    /// Whether a harmful update violates it, in whichever mode it is.
    pub(crate) fn guards_updates(&self) -> bool {
        self.harmful_updates == Strictness::Deny
    }
}

impl PolicySet {
    pub(crate) fn denying_harmful_updates(&self) -> Option<&Policy> {
        let mut policies = self.policies().iter();
        policies.find(|policy| policy.guards_updates() && policy.enforcement == Enforcement::Deny)
    }

    /// Returns the name of each policy that protects a database, with the action that it takes on a harmful update.
    pub(crate) fn update_rules<'p>(
        &'p self,
        group: &'p Group,
        inventory: &'p Inventory,
    ) -> impl Iterator<Item = (&'p str, Enforcement)> {
        let protecting =
            self.policies().iter().filter(|policy| policy.protects.covers(group, &[], inventory));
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
