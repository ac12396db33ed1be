//! Compiles BlastRadiusPolicy and Exemption objects for evaluation.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::sync::Arc;

use serde_json::Value;

use super::Enforcement;
use super::exemption::Exemption;
use super::limits::{self, Limit};
use super::protects::ProtectedSelector;
use super::read::compile_spec;
use super::rules::CompiledRules;
use super::windows::{PolicyWindows, WindowTime};
use crate::api::policy::Strictness;
use crate::api::policy::deletions::DeletionsSpec;
use crate::api::policy::drains::DrainsSpec;
use crate::api::policy::edition::with_edition_defaults;
use crate::api::policy::limits::{DatabaseLimits, Limits};
use crate::api::policy::teams::TeamsSpec;
use crate::api::policy::{BlastRadiusPolicySpec, BreachAction, EXEMPTION, GROUP, POLICY, VERSION};
use crate::base::calendar::Windows;
use crate::base::identity;
use crate::base::object::{Field, Object, ObjectRef, Unreadable};
use crate::base::request::Request;
use crate::base::selector_text::{valid_key, valid_value};
use crate::chaos::{Accounts, ControllerTrust, Recognition};

/// A validation error in a policy or exemption.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{object}: {problem}")]
pub struct PolicyError {
    /// The invalid policy or exemption.
    pub(crate) object: ObjectRef,
    /// The invalid field, its value and the accepted values.
    pub(crate) problem: Unreadable,
}

/// A compiled BlastRadiusPolicy.
#[derive(Debug, Clone)]
pub struct Policy {
    /// Name of the policy.
    pub name: String,
    /// Action to take on a violation.
    pub enforcement: Enforcement,
    /// Enforcement of `SuspectedChaos`.
    pub(super) suspected_chaos: Enforcement,
    /// Action to take when live chaos violates the policy.
    on_breach: BreachAction,
    /// Selects the workloads and databases that the policy protects.
    pub(crate) protects: ProtectedSelector,
    /// The limits from the spec.
    pub(super) limits: Limits,
    /// The built-in limits that the policy sets.
    pub(super) active_limits: Vec<&'static Limit>,
    /// Allowed hours and blackouts.
    pub(super) windows: Option<PolicyWindows>,
    pub(super) window_time: WindowTime,
    /// CEL rules and match conditions.
    pub(super) rules: Arc<CompiledRules>,
    /// Empty unless its own enforcement, or else that of the policy, is `Deny`.
    pub(super) teams: TeamsSpec,
    /// Unset if the policy has no say in maintenance.
    pub(super) drains: Option<DrainsSpec>,
    pub(super) deletions: Option<DeletionsSpec>,
    pub(super) harmful_updates: Strictness,
    /// Whether it has `deletions`, and says nothing else about what it protects.
    pub(super) has_only_deletions: bool,
}

impl Policy {
    /// Whether it limits what chaos may do to the primary and the quorum of a database.
    pub(crate) fn limits_databases(&self) -> bool {
        self.has_database_limits() || self.limits.protected
    }

    pub(crate) fn has_database_limits(&self) -> bool {
        self.limits.database.is_some()
    }

    /// Returns the limits that apply to databases, if it has any.
    pub(super) fn database_limits(&self) -> Option<&DatabaseLimits> {
        self.limits.database.as_ref()
    }

    /// Returns the blackouts, without those for the backups of databases.
    pub(crate) fn blackouts(&self) -> Option<&Windows> {
        let [_, blackouts] = self.windows.as_ref()?.parts();
        Some(blackouts)
    }
}

/// A set of compiled policies and exemptions.
#[derive(Debug, Clone, Default)]
pub struct PolicySet {
    // Shared, because `with_recognition` copies the set for a request.
    policies: Arc<Vec<Policy>>,
    exemptions: Arc<Vec<Exemption>>,
    broken: Vec<PolicyError>,
    accounts: Accounts,
    recognition: Recognition,
    edition: u64,
    outdated: bool,
    /// Whether the request comes from a workload that is declared as chaos.
    pub(super) is_sender_chaos: bool,
}

impl PolicySet {
    /// Compiles the policies and exemptions in `objects` and ignores all other objects.
    ///
    /// # Errors
    ///
    /// Returns all validation errors. There is no partial result, because it is unknown what an
    /// invalid policy would have forbidden.
    pub fn compile<'a>(
        objects: impl IntoIterator<Item = &'a Object>,
    ) -> Result<Self, Vec<PolicyError>> {
        let (set, errors) = Self::compile_all(&mut objects.into_iter());
        if errors.is_empty() { Ok(set) } else { Err(errors) }
    }

    /// Compiles exactly these policies and exemptions, where an invalid one can no longer be rejected.
    /// [`Self::of_cluster`] adds the built-in ones. All chaos is denied while a policy is invalid. An invalid
    /// exemption lifts nothing.
    pub fn in_force<'a>(objects: impl IntoIterator<Item = &'a Object>) -> Self {
        let (set, mut broken) = Self::compile_all(&mut objects.into_iter());
        broken.retain(|error| error.object.kind == POLICY);
        Self { broken, ..set }
    }

    /// Returns the set for a cluster whose policies cannot be listed, for the given cause. It
    /// denies all chaos.
    #[must_use]
    pub fn unknown(cause: &str) -> Self {
        let object = ObjectRef {
            group: GROUP.to_owned(),
            version: VERSION.to_owned(),
            kind: POLICY.to_owned(),
            ..ObjectRef::default()
        };
        let problem = Unreadable::new("", cause, "the policies to be listable");
        Self { broken: vec![PolicyError { object, problem }], ..Self::default() }
    }

    /// Returns the objects that compile and the errors of the rest. Takes a `dyn Iterator` so that
    /// this large function is not monomorphized for each caller.
    fn compile_all(objects: &mut dyn Iterator<Item = &Object>) -> (Self, Vec<PolicyError>) {
        let mut set = Self::default();
        let mut errors = Vec::new();
        for object in objects {
            let added = match object.reference().kind.as_str() {
                _ if object.reference().group != GROUP => Ok(()),
                POLICY => compile_spec(&with_edition_defaults(object), compile_policy)
                    .and_then(|policy| set.add(policy)),
                EXEMPTION => set.add_exemption(object),
                _ => Ok(()),
            };
            if object.is(GROUP, POLICY) || object.is(GROUP, EXEMPTION) {
                set.edition = set.edition.wrapping_add(digest(object));
            }
            let problems = added.err().unwrap_or_default().into_iter();
            errors.extend(
                problems.map(|problem| PolicyError { object: object.reference().clone(), problem }),
            );
        }
        Arc::make_mut(&mut set.policies).sort_by(|a, b| a.name.cmp(&b.name));
        Arc::make_mut(&mut set.exemptions).sort_by(|a, b| a.name.cmp(&b.name));
        (set, errors)
    }

    fn add(&mut self, policy: Policy) -> Result<(), Vec<Unreadable>> {
        if self.policies.iter().any(|other| other.name == policy.name) {
            let found = format!("duplicate name {:?}", policy.name);
            let problem = Unreadable::new("metadata.name", found, "a unique name");
            return Err(vec![problem]);
        }
        Arc::make_mut(&mut self.policies).push(policy);
        Ok(())
    }

    /// Compiles an Exemption and adds it to the set.
    pub(crate) fn add_exemption(&mut self, object: &Object) -> Result<(), Vec<Unreadable>> {
        let exemption = compile_spec(object, Exemption::compile)?;
        Arc::make_mut(&mut self.exemptions).push(exemption);
        Ok(())
    }

    /// Returns the policies, sorted by name.
    #[must_use]
    pub fn policies(&self) -> &[Policy] {
        &self.policies
    }

    /// Makes every policy check all limits, including those that it does not set.
    #[cfg(test)]
    pub(super) fn enable_all_limits(&mut self) {
        for policy in Arc::make_mut(&mut self.policies) {
            policy.active_limits = limits::LIMITS.iter().collect();
        }
    }

    /// Returns the exemptions, sorted by name.
    #[must_use]
    pub fn exemptions(&self) -> &[Exemption] {
        &self.exemptions
    }

    /// Returns the set with these configured accounts.
    #[must_use]
    pub fn with_accounts(self, accounts: Accounts) -> Self {
        Self { accounts, ..self }
    }

    /// Returns a copy of the set for one request, with the result of recognizing its sender by RBAC
    /// permissions.
    #[must_use]
    pub fn with_recognition(&self, recognition: Recognition) -> Self {
        Self { recognition, ..self.clone() }
    }

    /// Returns a copy for a request of a chaos workload, whose removals of pods are no maintenance.
    pub(crate) fn for_chaos_sender(&self) -> Self {
        Self { is_sender_chaos: true, ..self.clone() }
    }

    pub(crate) fn trust(&self) -> ControllerTrust<'_> {
        ControllerTrust { accounts: &self.accounts, recognition: self.recognition }
    }

    /// Returns the policies by which live chaos is judged: those that deny. The request that
    /// started it is no longer known, so a policy whose match conditions read it is left out, and
    /// every Exemption applies to all users.
    pub(crate) fn for_live_chaos(&self, now: jiff::Timestamp) -> Self {
        let applies = |it: &&Policy| {
            it.enforcement == Enforcement::Deny && !it.rules.conditions_read_request()
        };
        let exemptions = self.exemptions.iter().map(|it| it.for_live_chaos(now));
        Self {
            policies: Arc::new(self.policies.iter().filter(applies).cloned().collect()),
            exemptions: Arc::new(exemptions.collect()),
            ..self.clone()
        }
    }

    pub(crate) fn with_window_time(&self, window_time: WindowTime) -> Self {
        let policies = self.policies.iter().map(|policy| Policy { window_time, ..policy.clone() });
        Self { policies: Arc::new(policies.collect()), ..self.clone() }
    }

    /// Returns the set in which the policies have other names, which several may share.
    pub(crate) fn with_names(&self, new_names: &BTreeMap<String, String>) -> Self {
        let policies = self.policies.iter().map(|policy| {
            let name = new_names.get(&policy.name).unwrap_or(&policy.name).clone();
            Policy { name, ..policy.clone() }
        });
        Self { policies: Arc::new(policies.collect()), ..self.clone() }
    }

    /// Returns the set in which each Exemption starts and ends later by `shift`.
    pub(crate) fn with_exemptions_shifted(&self, shift: jiff::SignedDuration) -> Self {
        let exemptions = self.exemptions.iter().map(|exemption| exemption.shifted(shift));
        Self { exemptions: Arc::new(exemptions.collect()), ..self.clone() }
    }

    /// Returns the action that the policy of this name takes on a breach.
    pub(crate) fn on_breach(&self, policy: &str) -> BreachAction {
        let found = self.policies.iter().find(|it| it.name == policy);
        found.map(|it| it.on_breach).unwrap_or_default()
    }

    /// Returns a copy that is marked as stale. A policy may have been created since, and may deny
    /// what these allow.
    #[must_use]
    pub fn outdated(&self) -> Self {
        Self { outdated: true, ..self.clone() }
    }

    /// Returns true if the set is stale and may be missing policies.
    #[must_use]
    pub(crate) fn is_outdated(&self) -> bool {
        self.outdated
    }

    /// Returns the configured accounts.
    #[must_use]
    pub(crate) fn accounts(&self) -> &Accounts {
        &self.accounts
    }

    /// Returns true if the request comes from the controller of the chaos tool that the object
    /// belongs to. Only that controller is trusted to say which workflow an object is part of: any
    /// user can claim it, as can user-created pods that run as another tool's ServiceAccount.
    #[must_use]
    pub(crate) fn is_by_tool(&self, request: &Request) -> bool {
        let group = &request.target.group;
        self.trust().is_controller(&request.user, group)
    }

    /// Returns an order-independent hash of all policies and exemptions. It changes when any of
    /// them changes, and is not stable across versions of firebreak.
    #[must_use]
    pub(crate) fn edition(&self) -> u64 {
        self.edition
    }

    /// Returns the errors of invalid policies in the cluster. All chaos is denied while there are
    /// any.
    #[must_use]
    pub fn broken(&self) -> &[PolicyError] {
        &self.broken
    }

    /// Returns true if there are no policies, so nothing is limited.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.policies.is_empty() && self.broken.is_empty()
    }
}

/// Hashes the kind, name, spec and approval of an object. The status is not included.
fn digest(object: &Object) -> u64 {
    let ObjectRef { kind, name, .. } = object.reference();
    let spec = object.value().get("spec");
    let mut hasher = DefaultHasher::new();
    (kind, name, spec.unwrap_or(&Value::Null).to_string()).hash(&mut hasher);
    if identity::has_second_person(object, identity::AUTHOR) {
        true.hash(&mut hasher);
    }
    hasher.finish()
}

fn compile_policy(object: &Object, spec: BlastRadiusPolicySpec) -> Result<Policy, Vec<Unreadable>> {
    let field = object.spec();
    let mut errors = validate_limits(&field.get("limits"), &spec.limits);
    let rules = CompiledRules::compile(&spec);
    let teams = super::teams::compile(object, &spec, &mut errors);
    let harmful_updates = super::updates::compile(&spec);
    if spec.limits.require_recognition && spec.protects.databases.is_some() {
        let accepted = "a policy without protects.databases, which selects only what is recognized";
        errors.push(field.get("limits").get("requireRecognition").unreadable(accepted));
    }

    let protects = ProtectedSelector::compile(&field.get("protects"), spec.protects);
    let windows = spec.windows;
    let windows = windows.map(|it| PolicyWindows::compile(&field.get("windows"), it));
    let (protects, windows, rules) = match (protects, windows.transpose(), rules) {
        (Ok(protects), Ok(windows), Ok(rules)) if errors.is_empty() => (protects, windows, rules),
        (protects, windows, rules) => {
            let others = [protects.err(), windows.err(), rules.err()];
            errors.extend(others.into_iter().flatten().flatten());
            return Err(errors);
        }
    };

    let limits_databases = spec.limits.database.is_some() || spec.limits.protected;
    let drains = spec.drains.or_else(|| limits_databases.then(DrainsSpec::default));

    let policy = Policy {
        name: object.reference().name.clone(),
        enforcement: spec.enforcement.into(),
        suspected_chaos: spec.suspected_chaos.map_or(Enforcement::Audit, Into::into),
        on_breach: spec.on_breach.unwrap_or_default(),
        protects,
        limits: spec.limits,
        active_limits: Vec::new(),
        windows,
        window_time: WindowTime::Now,
        rules: Arc::new(rules),
        teams,
        drains,
        deletions: spec.deletions,
        harmful_updates,
        has_only_deletions: spec.deletions.is_some() && super::deletions::is_alone_in(object),
    };
    Ok(Policy { active_limits: limits::limits_set_by(&policy), ..policy })
}

/// Validates the constraints on limits that their types do not express.
fn validate_limits(field: &Field<'_>, limits: &Limits) -> Vec<Unreadable> {
    let mut errors = Vec::new();
    let mut reject_if = |invalid: bool, path: &'static str, accepted: &str| {
        let at = || path.split('.').fold(field.clone(), |at, key| at.get(key));
        errors.extend(invalid.then(|| at().unreadable(accepted)));
    };
    let database = limits.database.as_ref();
    let actions = limits.actions.as_ref();
    let opt_in = limits.opt_in.as_ref();
    reject_if(
        limits.max_share_percent > Some(100),
        "maxSharePercent",
        "a percentage from 0 to 100",
    );
    for (count, path) in [
        (limits.max_concurrent, "maxConcurrent"),
        (database.and_then(|it| it.min_standbys), "database.minStandbys"),
        (database.and_then(|it| it.max_units), "database.maxUnits"),
    ] {
        reject_if(count == Some(0), path, "1 or more");
    }
    reject_if(
        actions.is_some_and(|actions| actions.allow.is_some() == actions.deny.is_some()),
        "actions",
        "exactly one of allow and deny",
    );
    reject_if(
        opt_in.is_some_and(|opt_in| !valid_key(&opt_in.label)),
        "optIn.label",
        "a valid label key",
    );
    reject_if(
        opt_in.is_some_and(|opt_in| !valid_value(&opt_in.value)),
        "optIn.value",
        "a valid label value",
    );
    errors
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::super::fixture::{object, policy};
    use super::*;

    fn compile_errors(spec: &Value) -> String {
        let errors = PolicySet::compile(&[policy(spec)]).unwrap_err();
        let messages: Vec<String> = errors.iter().map(ToString::to_string).collect();
        messages.join("\n")
    }

    #[test]
    fn error_names_field_value_and_accepted_values() {
        let cases = [
            (
                json!({"limits": {"minHealthy": "most"}}),
                "BlastRadiusPolicy production: spec.limits.minHealthy: \"most\", \
                 expected a whole number, or a percentage from \"0%\" to \"100%\"",
            ),
            (
                json!({"limits": {"maxDurations": {"Sleep": "5m"}}}),
                "spec.limits.maxDurations.Sleep: unknown action `Sleep`, expected one of `PodKill`",
            ),
            (
                json!({"enforcement": "Maybe"}),
                "spec.enforcement: unknown value `Maybe`, expected one of `Deny`, `Warn`, `Audit`",
            ),
            (
                json!({"limits": {"maxPod": 3}}),
                "spec.limits.maxPod: unknown field `maxPod`; did you mean `maxPods`?",
            ),
            (
                json!({"protects": {"pods": {"matchExpressions": [{"key": "a", "operator": "In"}]}}}),
                "spec.protects.pods.matchExpressions[0].values: missing, \
                 expected at least one value for this operator",
            ),
            (
                json!({"protects": {"namespaces": {"matchLabels": {"environment": "staging, test"}}}}),
                "spec.protects.namespaces: \"staging, test\" is not a valid label value, \
                 expected valid label keys and values",
            ),
            (
                json!({"protects": {"databases": ["*", "PerconaXtraDbCluster"]}}),
                "spec.protects.databases[1]: \"PerconaXtraDbCluster\", expected \"*\", one of PerconaXtraDBCluster,",
            ),
            (
                json!({"windows": {"timeZone": "Europe/Prag"}}),
                "spec.windows.timeZone: \"Europe/Prag\", expected",
            ),
            (
                json!({"limits": {"maxConcurrent": 0}}),
                "spec.limits.maxConcurrent: 0, expected 1 or more",
            ),
        ];
        for (spec, expected) in cases {
            let text = compile_errors(&spec);
            assert!(text.contains(expected), "{text}");
        }
    }

    #[test]
    fn invalid_specs_are_rejected() {
        let invalid = [
            json!({"limits": {"actions": {}}}),
            json!({"limits": {"actions": {"allow": [], "deny": []}}}),
            json!({"limits": {"maxSharePercent": 101}}),
            json!({"limits": {"database": {"minStandbys": 0}}}),
            json!({"limits": {"database": {"maxUnits": 0}}}),
            json!({"limits": {"optIn": {"label": "", "value": "x"}}}),
            json!({"limits": {"optIn": {"label": "chaos", "value": "yes, please"}}}),
            json!({"protects": {"namespaces": []}}),
            json!({"protects": {"namespaces": "shop"}}),
            json!({"protects": {"pods": ["web"]}}),
            json!({"protects": {"databases": []}}),
            json!({"protects": {"databases": ["Cluster.cnpg.io"]}}),
            json!({"protects": {"databases": ["clusters.postgresql.cnpg.io"]}}),
            json!({"protects": {"databases": ["*.pxc.percona.com"]}}),
            json!({"protects": {"pods": {"matchExpressions": [
                {"key": "app ", "operator": "Exists"}]}}}),
            json!({"windows": {"allow": []}}),
            json!({"windows": {"allow": [{"from": "9:00", "to": "16:00"}]}}),
            json!({"windows": {"allow": [{"days": [], "from": "09:00", "to": "16:00"}]}}),
            json!({"windows": {"blackouts": [{"name": "a"}]}}),
            json!({"windows": {"blackouts": [{"name": "a", "schedule": "0 0 31 2 *", "duration": "1h"}]}}),
            json!({"windows": {"blackouts": [{"name": "a", "schedule": "0 0 * * *"}]}}),
            json!({"windows": {"blackouts": [
                {"name": "a", "from": "2027-01-01T00:00:00Z", "to": "2026-01-01T00:00:00Z"}]}}),
        ];
        for spec in invalid {
            compile_errors(&spec);
        }
    }

    #[test]
    fn only_firebreak_kinds_in_supported_version_compile() {
        let mut value = policy(&json!({})).value().clone();
        value["apiVersion"] = json!("firebreak.dev/v1");
        let errors = PolicySet::compile(&[object(value.clone())]).unwrap_err();
        assert!(errors[0].to_string().contains("firebreak.dev/v1alpha1"));
        value["apiVersion"] = json!("other.dev/v1alpha1");
        assert!(PolicySet::compile(&[object(value)]).unwrap().is_empty());
    }

    #[test]
    fn unknown_top_level_field_and_duplicate_name_are_rejected() {
        let mut value = policy(&json!({})).value().clone();
        value["limits"] = json!({});
        assert!(PolicySet::compile(&[object(value)]).is_err());
        let one = policy(&json!({}));
        assert!(PolicySet::compile(&[one.clone(), one]).is_err());
    }

    #[test]
    fn all_errors_are_reported() {
        let invalid = policy(&json!({"limits": 1}));
        let errors = PolicySet::compile(&[invalid.clone(), invalid]).unwrap_err();
        assert_eq!(errors.len(), 2);
    }

    #[test]
    fn edition_changes_with_the_spec() {
        let edition = |pods: u32| {
            let object = policy(&json!({"limits": {"maxPods": pods}}));
            PolicySet::compile(&[object]).unwrap().edition()
        };
        assert_eq!(edition(1), edition(1));
        assert_ne!(edition(1), edition(2));
    }
}
