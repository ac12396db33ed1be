//! Overrides: the Exemptions with which on-call gets past denials of maintenance and of deletions.
//!
//! An override names no real policy, so it lifts nothing as an ordinary Exemption, in any release.

use std::fmt;
use std::time::Duration;

use jiff::Timestamp;

use super::account::matches_user;
use super::{Enforcement, Exemption, Maintenance, PolicyCase, PolicySet, Violation};
use crate::api::policy::deletions::DeletionsSpec;
use crate::api::policy::exemption::{ExemptionSpec, Override, OverrideSpec};
use crate::base::advice::{Advice, Command, advice, command};
use crate::base::object::{Object, Unreadable, escape_to_one_line};
use crate::base::request::User;
use crate::model::inventory::{Group, GroupId, Inventory};

/// Longest validity of an override.
pub(crate) const MAX_VALIDITY: Duration = Duration::from_hours(24);
/// The one entry of its `policies`, and of its `objects.names`.
pub(crate) const ANY: &str = "*";
/// The one entry of its `permits`.
pub(crate) const PERMIT: &str = "Override";

impl Override {
    /// Says how a second person approves it, while a policy waits for that.
    pub(crate) fn how_to_approve(&self) -> Option<Advice> {
        self.pending.as_ref().map(|_| super::exemption::approval_hint(&self.name))
    }

    pub(crate) fn end_command(&self) -> Command {
        command!("kubectl delete exemptions.firebreak.dev {}", self.name)
    }
}

impl fmt::Display for Override {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { name, effect, until, .. } = self;
        let author = self.author.as_deref().unwrap_or("a user who was not recorded");
        let verb = if self.pending.is_some() { "WAITS to admit" } else { "admits" };
        let mut parts =
            vec![format!("{name} {verb} {effect} until {until}, by {author}: {}", self.reason)];
        parts.extend(self.approver.iter().map(|approver| format!("approved by {approver}")));
        parts.extend(self.pending.clone());
        let text = parts.join("; ");
        f.write_str(&escape_to_one_line(&text))
    }
}

/// Rejects what an override would ignore, so that none is wider than it looks.
pub(super) fn validate(object: &Object, spec: &ExemptionSpec) -> Vec<Unreadable> {
    let field = object.spec();
    let objects = &spec.objects;
    let is_by_namespace =
        objects.kinds.is_none() && objects.names.iter().all(|names| names == &[ANY]);
    let validity = spec.until.0.duration_since(spec.from.0).unsigned_abs();
    [
        (spec.policies == [ANY], "policies", r#"["*"] in an override"#),
        (
            spec.permits.iter().all(|permit| permit.0 == PERMIT),
            "permits",
            "[Override] in an override",
        ),
        (is_by_namespace, "objects", r#"namespaces, or the names ["*"], in an override"#),
        (!field.get("only").is_set(), "only", "no such field in an override"),
        (
            validity <= MAX_VALIDITY,
            "until",
            "a time at most 24 hours after spec.from in an override",
        ),
    ]
    .into_iter()
    .filter(|(holds, ..)| !holds)
    .map(|(_, name, accepted)| field.get(name).unreadable(accepted))
    .collect()
}

impl Exemption {
    pub(crate) fn as_override(&self) -> Option<Override> {
        let OverrideSpec { database, data } = self.spec().overrides.as_ref()?;
        let spec = self.spec();
        let namespaces = spec.objects.namespaces.clone().unwrap_or_default();
        let databases = database.as_deref().unwrap_or("every database");
        let place =
            if namespaces.is_empty() { "the cluster".to_owned() } else { namespaces.join(", ") };
        let losses =
            if *data { "any removal of the pods or the DATA" } else { "any removal of the pods" };
        Some(Override {
            name: self.name.clone(),
            effect: format!("any harmful update and {losses} of {databases} in {place}"),
            author: self.author.clone(),
            approver: self.approver.clone().filter(|_| self.has_second_person),
            pending: None,
            reason: spec.reason.clone(),
            until: spec.until.0,
            namespaces,
        })
    }

    /// Whether it is an override that covers a database.
    fn overrides_for(&self, group: &Group) -> bool {
        let namespaces = self.spec().objects.namespaces.as_ref();
        self.spec()
            .overrides
            .as_ref()
            .is_some_and(|own| own.database.iter().all(|name| group.name == *name))
            && namespaces.is_none_or(|names| names.iter().any(|name| group.namespace == *name))
    }

    /// Whether it is an override in force that covers a violation by this user.
    pub(super) fn overrides_violation(
        &self,
        violation: &Violation,
        group: &Group,
        user: &User,
        now: Timestamp,
    ) -> bool {
        self.overrides_for(group)
            && self.is_active(now)
            && (!violation.is_about_deletion() || self.overrides_data())
            && self.spec().accounts.iter().all(|accounts| matches_user(&accounts.allow, user))
    }

    fn overrides_data(&self) -> bool {
        self.spec().overrides.as_ref().is_some_and(|own| own.data)
    }
}

impl PolicySet {
    /// Returns the overrides that have started and have not expired.
    pub(crate) fn overrides(&self, inventory: &Inventory, now: Timestamp) -> Vec<Override> {
        let active = self.exemptions().iter().filter(|exemption| exemption.is_active(now));
        active.filter_map(|exemption| self.describe_override(exemption, inventory)).collect()
    }

    /// Whether an override in force admits any removal of a database's pods, or of its data.
    pub(crate) fn is_overridden(
        &self,
        id: GroupId,
        is_about_data: bool,
        inventory: &Inventory,
        now: Timestamp,
    ) -> bool {
        self.exemptions().iter().any(|exemption| {
            exemption.is_active(now)
                && exemption.overrides_for(inventory.group(id))
                && (!is_about_data || exemption.overrides_data())
                && !self.override_awaits_approval(exemption, is_about_data, id, inventory)
        })
    }

    /// Returns the name of an override that lets a user destroy the kept volumes of a namespace. A volume does not say
    /// which database it had, so an override for one database lifts nothing.
    pub(crate) fn override_of_kept_data(
        &self,
        namespace: &str,
        rule: &DeletionsSpec,
        user: &User,
        now: Timestamp,
    ) -> Option<String> {
        let lifts = |exemption: &&Exemption| {
            let spec = exemption.spec();
            let needs_two = rule.second_person || self.guarding_exemptions().next().is_some();
            exemption
                .spec()
                .overrides
                .as_ref()
                .is_some_and(|own| own.data && own.database.is_none())
                && exemption.is_active(now)
                && spec
                    .objects
                    .namespaces
                    .iter()
                    .all(|names| names.iter().any(|name| name == namespace))
                && spec.accounts.iter().all(|accounts| matches_user(&accounts.allow, user))
                && (!needs_two || exemption.has_second_person)
        };
        self.exemptions().iter().find(lifts).map(|exemption| exemption.name.clone())
    }

    /// Whether an override lifts no denial of maintenance, or none about data, for a database until a second
    /// person approves it.
    fn override_awaits_approval(
        &self,
        exemption: &Exemption,
        is_about_data: bool,
        id: GroupId,
        inventory: &Inventory,
    ) -> bool {
        let mut rules = self.deletion_rules(inventory.group(id), inventory);
        let needs_two = is_about_data
            && rules.any(|(policy, rule)| {
                rule.second_person && policy.deletion_enforcement() == Enforcement::Deny
            });
        needs_two && !exemption.has_second_person
            || exemption.awaits_approval(ANY, &[id], self, inventory)
    }

    /// Returns an override, with the approval that it needs to do all that it says.
    pub(crate) fn describe_override(
        &self,
        exemption: &Exemption,
        inventory: &Inventory,
    ) -> Option<Override> {
        let own = exemption.as_override()?;
        let pending = inventory
            .groups()
            .filter(|(_, group)| group.database.is_some() && exemption.overrides_for(group))
            .find(|(id, _)| {
                self.override_awaits_approval(exemption, exemption.overrides_data(), *id, inventory)
            })
            .map(|(_, group)| format!("a policy requires a second person for {group}"));
        Some(Override { pending, ..own })
    }
}

impl Maintenance<'_> {
    /// Lifts the violations that an override covers, and ends a denial with the way to get one.
    pub(crate) fn apply_overrides(self, policies: &PolicySet, violations: &mut [Violation]) {
        let PolicyCase { request, inventory, now, .. } = *self.case;
        let group = self.database.group;
        let mut unapproved = None;
        for violation in violations.iter_mut().filter(|found| found.exempted_by.is_none()) {
            for exemption in policies.exemptions() {
                if !exemption.overrides_violation(violation, group, &request.user, now) {
                    continue;
                }
                if policies.override_awaits_approval(
                    exemption,
                    violation.is_about_deletion(),
                    self.group,
                    inventory,
                ) {
                    unapproved = Some(exemption);
                } else {
                    violation.exempted_by = Some(exemption.name.clone());
                }
            }
        }
        let mut denials: Vec<&mut Violation> = violations
            .iter_mut()
            .filter(|found| found.exempted_by.is_none() && found.enforcement == Enforcement::Deny)
            .collect();
        let Some(last) = denials.last().map(|denial| (denial.reason, denial.limit.clone())) else {
            return;
        };
        let advice = match unapproved {
            Some(exemption) => {
                advice!["the override does not apply yet: ", exemption.approval_hint()]
            }
            None => Advice::run(
                "to accept that and go on now, on-call or an administrator can run",
                command(group, denials.iter().any(|denial| denial.is_about_deletion())),
            ),
        };
        // Violations of several policies are shown once if their remedies are the same.
        denials.retain(|denial| (denial.reason, &denial.limit) == (last.0, &last.1));
        for denial in denials {
            denial.remedy = std::mem::take(&mut denial.remedy).next(&advice);
        }
    }
}

/// Returns the command that creates an override for one database.
pub(crate) fn command(group: &Group, is_about_data: bool) -> Command {
    command!("firebreak exempt --override --database {}/{}", group.namespace, group.name)
        .switch("--data", is_about_data)
        .append(command!("--for 15m --reason TEXT"))
}
