//! `spec.teams` of a policy: isolation of namespaces, and approval by a second person.

use std::borrow::Cow;

use super::context::{LimitContext, ReachedGroup};
use super::{Enforcement, Policy, PolicySet, Reason, Violation};
use crate::api::policy::teams::{Approvable, TeamsSpec};
use crate::api::policy::{BlastRadiusPolicySpec, EnforcementAction};
use crate::base::gitops::{self, Deployer};
use crate::base::object::{Object, Unreadable};
use crate::base::selector_text::is_dns_label;
use crate::chaos::ApiAccess;
use crate::model::inventory::{Group, Inventory, TRUSTED_NAMESPACES};

pub(super) fn compile(
    object: &Object,
    spec: &BlastRadiusPolicySpec,
    errors: &mut Vec<Unreadable>,
) -> TeamsSpec {
    let teams = spec.teams.clone().unwrap_or_default();
    let fields = object.spec().get("teams").get("trustedNamespaces").items().unwrap_or_default();
    errors.extend(
        fields
            .iter()
            .zip(&teams.trusted_namespaces)
            .filter(|(_, name)| !is_dns_label(name))
            .map(|(field, _)| field.unreadable("the name of a namespace")),
    );

    let enforcement = Enforcement::from(teams.enforcement.unwrap_or(spec.enforcement));
    if enforcement == Enforcement::Deny {
        return teams;
    }

    // A GitOps controller needs consent in any mode, so the list that gives it stays.
    TeamsSpec {
        enforcement: Some(EnforcementAction::Audit),
        trusted_namespaces: teams.trusted_namespaces,
        ..TeamsSpec::default()
    }
}

impl Policy {
    /// Returns the strictest enforcement of its limits, its `deletions` and its `teams`.
    pub(crate) fn strictest_enforcement(&self) -> Enforcement {
        if self.has_only_deletions {
            return self.deletion_enforcement();
        }
        let of_teams = self.teams.enforcement.map_or(self.enforcement, Into::into);
        self.enforcement.max(self.deletion_enforcement()).max(of_teams)
    }
}

impl PolicySet {
    /// Whether any policy isolates teams.
    pub(crate) fn isolates_teams(&self) -> bool {
        self.policies().iter().any(|policy| policy.teams.isolate)
    }

    /// Returns the name of a policy under which a run on this target needs a second person.
    pub(crate) fn second_person_for_runs(
        &self,
        target: &Group,
        inventory: &Inventory,
    ) -> Option<&str> {
        self.with_second_person(Approvable::Runs)
            .find(|policy| policy.protects.covers(target, &[], inventory))
            .map(|policy| policy.name.as_str())
    }

    /// Whether any run may need a second person.
    pub(crate) fn guards_runs(&self) -> bool {
        self.with_second_person(Approvable::Runs).next().is_some()
    }

    /// Returns the policies under which Exemptions need a second person.
    pub(super) fn guarding_exemptions(&self) -> impl Iterator<Item = &Policy> {
        self.with_second_person(Approvable::Exemptions)
    }

    /// Returns the inventory without the backups and restores that isolation rules out.
    pub(crate) fn isolate<'i>(&self, inventory: &'i Inventory) -> Cow<'i, Inventory> {
        inventory.without_claims(|claim| self.excludes(&claim.target, &claim.source, inventory))
    }

    /// Whether the namespace `target` is isolated from the namespace `source`.
    pub(crate) fn excludes(&self, target: &str, source: &str, inventory: &Inventory) -> bool {
        self.teams_of(target, inventory).any(|teams| teams.isolate)
            && !self.trusts(target, source, inventory)
    }

    /// Whether any policy requires the consent of a target's namespace.
    pub(crate) fn requires_consent(&self) -> bool {
        self.policies().iter().any(|policy| policy.teams.require_consent)
    }

    /// Whether the namespace `target` must consent to experiments from `source`, and has not.
    pub(crate) fn lacks_consent(&self, target: &str, source: &str, inventory: &Inventory) -> bool {
        self.teams_of(target, inventory).any(|teams| teams.require_consent)
            && !self.trusts(target, source, inventory)
    }

    /// Whether the namespace `target` has consented to experiments from `source`, itself or through a policy in any mode.
    pub(crate) fn has_consent(&self, target: &str, source: &str, inventory: &Inventory) -> bool {
        is_trusted(self.teams_of(target, inventory), target, source, inventory)
    }

    /// Whether the rules of enforced policies make an exception for `source`. A policy that only watches lifts none.
    fn trusts(&self, target: &str, source: &str, inventory: &Inventory) -> bool {
        let enforced = self
            .teams_of(target, inventory)
            .filter(|teams| teams.enforcement != Some(EnforcementAction::Audit));
        is_trusted(enforced, target, source, inventory)
    }

    fn teams_of<'a>(
        &'a self,
        namespace: &str,
        inventory: &'a Inventory,
    ) -> impl Iterator<Item = &'a TeamsSpec> {
        let namespace = inventory.namespace(namespace);
        self.policies()
            .iter()
            .filter(move |policy| policy.protects.covers_namespace(namespace))
            .map(|policy| &policy.teams)
    }

    fn with_second_person(&self, objects: Approvable) -> impl Iterator<Item = &Policy> {
        self.policies().iter().filter(move |policy| policy.teams.second_person.contains(&objects))
    }
}

fn is_trusted<'t>(
    sections: impl Iterator<Item = &'t TeamsSpec>,
    target: &str,
    source: &str,
    inventory: &Inventory,
) -> bool {
    let mut trusted = sections.flat_map(|teams| &teams.trusted_namespaces);
    target == source
        || trusted.any(|name| name == source)
        || inventory.namespace_trusts(target, source)
}

/// Denies declared chaos that would reserve another team's database, although RBAC gives its
/// ServiceAccount no access there.
pub(super) fn foreign_reservations(context: &LimitContext<'_>) -> Vec<Violation> {
    let case = context.case;
    let inventory = context.inventory();
    if !context.policy.teams.isolate || !case.experiment.declared || inventory.is_from_manifests() {
        return Vec::new();
    }
    let source = &case.experiment.object.namespace;
    let violation = |reached: &ReachedGroup<'_>| {
        let group = reached.group;
        let target = reached.group.namespace.as_str();
        if group.database.is_none() || !context.policies().excludes(target, source, inventory) {
            return None;
        }
        let access = ApiAccess::of(case.request.object.as_ref()?, inventory.referenced_objects())?;
        let can_act = case.experiment.faults.iter().any(|fault| access.permits(fault, target));
        (access.is_complete && !can_act).then(|| Violation {
            message: format!("{group} belongs to another team, and {} has no permission for this fault there", access.account()),
            remedy: format!("bind a role to it in namespace {target}, or annotate that namespace with {TRUSTED_NAMESPACES}={source}").into(),
            measured: access.account().to_owned(),
            group: Some(reached.impact.group),
            enforcement: Enforcement::Deny,
            ..context.violation(Reason::AccountDenied, "teams.isolate")
        })
    };
    context.reached.iter().filter_map(violation).collect()
}

/// Returns the instruction by which the namespace `target` consents to experiments from `source`.
pub(crate) fn consent_remedy(target: &str, source: &str) -> String {
    format!(
        "move it to {target}, or have the owner of {target} add {source} to that Namespace's annotation {TRUSTED_NAMESPACES}"
    )
}

/// Denies chaos that a GitOps controller applies for one namespace and that can hit another. The
/// tool's own check of permissions sees only the controller, which may do anything.
pub(super) fn missing_consent(context: &LimitContext<'_>) -> Vec<Violation> {
    let case = context.case;
    let source = &case.experiment.object.namespace;
    let is_synced = || {
        gitops::is_controller(&case.request.user.name)
            || case.request.object.as_ref().and_then(Deployer::of).is_some()
    };
    if !context.policy.teams.require_consent
        || !case.experiment.declared
        || !is_synced()
        || source.is_empty()
    {
        return Vec::new();
    }
    let violation = |reached: &ReachedGroup<'_>| {
        let group = reached.group;
        let target = group.namespace.as_str();
        context.policies().lacks_consent(target, source, context.inventory()).then(|| Violation {
            message: format!(
                "{group} is in a namespace that has not consented to chaos from {source}"
            ),
            remedy: consent_remedy(target, source).into(),
            measured: source.clone(),
            group: Some(reached.impact.group),
            enforcement: Enforcement::Deny,
            ..context.violation(Reason::AccountDenied, "teams.requireConsent")
        })
    };
    context.reached.iter().filter_map(violation).collect()
}
