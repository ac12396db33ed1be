//! Policies and exemptions, and their evaluation against an experiment.

// The compiled forms of the API types.
mod spelling;
mod structure;
mod read;
mod compile;
mod built_in;
mod protects;
mod account;
mod windows;
mod exemption;
mod teams;
mod lint;
mod profile;
pub(crate) mod accepted_risks;
pub(crate) mod overrides;

// Evaluation of a `PolicyCase` against limits and rules.
mod context;
mod freshness;
mod limits;
pub mod rules;
mod violation;
mod remedy;
mod tool_remedy;
mod undeclared;
mod drains;
mod maintenance;
pub(crate) mod runs;
pub(crate) mod ineffective;
mod deletions;
mod updates;
mod areas;
mod unlisted;

// Comparison of two versions of the policies.
pub(crate) mod strictness;
pub(crate) mod weakening;

// Checks of windows and blackouts that need no admission request or blast radius.
mod closed_windows;

#[cfg(test)]
mod fixture;

pub use crate::api::reason::Reason;
pub(crate) use built_in::{BASELINE, built_in_policy, with_built_in};
pub use built_in::{BUILT_IN_POLICIES, built_in_policies};
pub(crate) use closed_windows::{ClosedWindow, Requester, closed_windows};
pub(crate) use closed_windows::{Starter, closed_for, possibly_closed_windows};
pub use compile::PolicySet;
pub(crate) use compile::{Policy, PolicyError};
pub(crate) use drains::drain_command;
pub(crate) use drains::{STUCK_EVICTION, is_stuck};
pub(crate) use exemption::Exemption;
pub(crate) use exemption::{EXPERIMENT_ANNOTATION, MAX_VALIDITY, NOT_APPROVED, exemption_targets};
pub(crate) use freshness::BackupProblem;
pub(crate) use limits::caveats;
pub(crate) use lint::{lint, selects_nothing};
pub(crate) use maintenance::{LIMIT as DRAINS_LIMIT, Maintenance, describe_hazard, is_taint};
pub(crate) use overrides::command as override_command;
pub(crate) use profile::{profile_errors, profile_state};
pub(crate) use protects::WORKLOAD_KINDS;
pub(crate) use read::read;
pub(crate) use read::{compile_spec, schema_errors};
pub(crate) use spelling::{did_you_mean, nearest};
pub(crate) use teams::consent_remedy;
pub(crate) use undeclared::{evaluate_evidence, evaluate_suspicion};
pub(crate) use unlisted::has_unlisted_targets;
pub(crate) use updates::UPDATES_LIMIT;
pub(crate) use violation::COMPILATION;
pub(crate) use violation::EVERY_LIMIT;
pub use violation::{Enforcement, Violation};
pub(crate) use windows::WindowTime;

use std::collections::BTreeSet;

use jiff::Timestamp;

use context::{LimitContext, SharedContext};
use rules::{RuleEvaluator, RuleInputs};

use crate::base::request::{Request, User};
use crate::chaos::Experiment;
use crate::guard::blast::BlastRadius;
use crate::model::inventory::Inventory;

/// Input of a policy evaluation: everything that a limit or a rule can read.
#[derive(Debug, Clone, Copy)]
pub struct PolicyCase<'a> {
    /// The admission request.
    pub request: &'a Request,
    /// The faults that the request would inject.
    pub experiment: &'a Experiment,
    /// The worst case of the experiment.
    pub blast: &'a BlastRadius,
    /// The state of the cluster.
    pub inventory: &'a Inventory,
    /// Time of the evaluation.
    pub now: Timestamp,
}

/// What the policies say of a case.
pub(crate) struct Evaluation {
    /// In a stable order. Violations that an exemption lifts are included, with `exempted_by` set.
    pub(crate) violations: Vec<Violation>,
    /// The names of the policies that apply, as [`applicable_policies`] describes them.
    pub(crate) policies: BTreeSet<String>,
}

impl Evaluation {
    pub(crate) fn of(policies: &PolicySet, case: &PolicyCase<'_>) -> Self {
        let facts = RuleInputs::of(case);
        let common = SharedContext::of(case, policies);

        let mut violations = Vec::new();
        let mut applied = BTreeSet::new();
        for policy in policies.policies() {
            let context = LimitContext::new(policy, &common);
            if !context.applies() {
                evaluate_dependencies(&context, &facts, &mut violations);
            } else if let Some(found) = evaluate_policy(&context, &facts) {
                violations.extend(found);
                applied.insert(policy.name.clone());
            }
        }

        violations.sort_by(|a, b| sort_key(a).cmp(&sort_key(b)));
        violations.dedup();
        for violation in &mut violations {
            exemption::lift(violation, policies, case, common.parent.as_ref());
        }
        Self { violations, policies: applied }
    }
}

/// Returns the violations of every policy that protects something the case can reach.
#[must_use]
pub fn evaluate(policies: &PolicySet, case: &PolicyCase<'_>) -> Vec<Violation> {
    Evaluation::of(policies, case).violations
}

/// Returns the names of the policies that apply to a case: they protect something it can reach, and
/// judge it as maintenance or have no match condition that is false.
#[must_use]
pub(crate) fn applicable_policies<'p>(
    policies: &'p PolicySet,
    case: &PolicyCase<'_>,
) -> Vec<&'p str> {
    let facts = RuleInputs::of(case);
    let common = SharedContext::of(case, policies);
    let applies = |policy: &&Policy| {
        let context = LimitContext::new(policy, &common);
        let mut trial = RuleEvaluator::new(&policy.rules, &facts);
        context.applies()
            && (maintenance::violations(&context).is_some() || trial.conditions(&context).is_some())
    };
    let applicable = policies.policies().iter().filter(applies);
    applicable.map(|policy| policy.name.as_str()).collect()
}

/// Returns the name of the first applicable policy whose `accounts` limit does not list `user`.
#[must_use]
pub(crate) fn policy_excluding_user<'p>(
    policies: &'p PolicySet,
    case: &PolicyCase<'_>,
    user: &User,
) -> Option<&'p str> {
    let excludes_user = |policy: &&Policy| {
        let accounts = policy.limits.accounts.as_ref();
        accounts.is_some_and(|it| !account::matches_user(&it.allow, user))
    };
    let excluding: Vec<&Policy> = policies.policies().iter().filter(excludes_user).collect();
    if excluding.is_empty() {
        return None;
    }
    let applicable = applicable_policies(policies, case);
    let mut names = excluding.into_iter().map(|it| it.name.as_str());
    names.find(|name| applicable.contains(name))
}

/// Returns the violations of a policy that protects something in reach, or `None` for chaos to which
/// it does not apply, because a match condition is false.
fn evaluate_policy(context: &LimitContext<'_>, facts: &RuleInputs<'_>) -> Option<Vec<Violation>> {
    if let Some(of_maintenance) = maintenance::violations(context) {
        return Some(of_maintenance);
    }

    let mut trial = RuleEvaluator::new(&context.policy.rules, facts);
    let mut violations = trial.conditions(context)?;

    let mut found: Vec<Violation> = (context.policy.active_limits.iter())
        .flat_map(|limit| (limit.check)(context))
        .map(|violation| tool_remedy::adapt(context, violation))
        .collect();
    found.extend(trial.rules(context));

    if let Some(removal) = Maintenance::of(context.policies(), context.case) {
        found = removal.violations_as_chaos(context, found);
    }
    violations.extend(found);
    Some(violations)
}

/// Appends the violations of a policy that protects no pod in reach, but databases that depend on them.
fn evaluate_dependencies(
    context: &LimitContext<'_>,
    facts: &RuleInputs<'_>,
    violations: &mut Vec<Violation>,
) {
    let found = limits::dependencies::violations(context);
    if !found.is_empty()
        && let Some(failed) = RuleEvaluator::new(&context.policy.rules, facts).conditions(context)
    {
        violations.extend(failed.into_iter().chain(found));
    }
}

fn sort_key(violation: &Violation) -> impl Ord + '_ {
    let Violation { policy, group, limit, field, message, .. } = violation;
    (violation.reason.report_order(), policy, *group, limit, field, message)
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::fixture::{Fixture, object, policy};
    use super::*;

    fn named(name: &str, spec: &Value) -> crate::base::object::Object {
        let mut value = policy(spec).value().clone();
        value["metadata"]["name"] = json!(name);
        object(value)
    }

    #[test]
    fn all_protecting_policies_apply_in_stable_order() {
        let fixture = Fixture::new(10, 6);
        let share = json!({"limits": {"maxSharePercent": 50, "minHealthy": 5}});
        let warn = json!({"enforcement": "Warn", "limits": {"maxSharePercent": 25}});
        let other = json!({"protects": {"namespaces": {"matchLabels": {"environment": "staging"}}},
            "limits": {"protected": true}});
        let mut objects = [named("b", &share), named("a", &warn), named("c", &other)];
        let violations_of = |objects: &[crate::base::object::Object]| {
            evaluate(&PolicySet::compile(objects).unwrap(), &fixture.case())
        };
        let first = violations_of(&objects);
        let summary = first.iter().map(|it| (it.policy.as_str(), it.reason, it.enforcement));
        assert_eq!(
            summary.collect::<Vec<_>>(),
            [
                ("b", Reason::MinHealthyBreached, Enforcement::Deny),
                ("a", Reason::MaxShareExceeded, Enforcement::Warn),
                ("b", Reason::MaxShareExceeded, Enforcement::Deny),
            ]
        );
        objects.reverse();
        assert_eq!(violations_of(&objects), first);
    }

    #[test]
    fn identical_violations_are_deduplicated() {
        let mut fixture = Fixture::new(10, 6);
        let fault = fixture.fault().clone();
        fixture.experiment.faults.push(fault);
        fixture.blast.faults.push(fixture.blast.faults[0].clone());
        fixture.impact().faults.push(1);
        let set = PolicySet::compile(&[policy(&json!({"limits": {"maxDuration": "1m"}}))]).unwrap();
        assert_eq!(evaluate(&set, &fixture.case()).len(), 1);
    }

    #[test]
    fn without_a_policy_nothing_is_limited() {
        let set = PolicySet::default();
        assert!(set.is_empty());
        assert_eq!(evaluate(&set, &Fixture::new(3, 3).case()), Vec::new());
    }

    #[test]
    fn unset_limits_produce_no_violations() {
        let specs = [
            json!({}),
            json!({"limits": {"minHealthy": 3, "maxPods": 1, "maxConcurrent": 1, "protected": true}}),
            json!({"limits": {"maxSharePercent": 1, "maxNodes": 0, "maxDurations": {"PodFailure": "1m"}}}),
            json!({"limits": {"database": {"maxUnits": 1, "backup": {"maxAge": "1h"}}, "effects": ["Degraded"]}}),
        ];
        let mut endless = Fixture::database(3, 3).with_live_experiment(None);
        endless.fault().lifetime = crate::chaos::Lifetime::Forever;
        for fixture in
            [Fixture::new(3, 3), Fixture::database(3, 3).with_live_experiment(None), endless]
        {
            for spec in &specs {
                let mut set = PolicySet::compile(&[policy(spec)]).unwrap();
                let violations = evaluate(&set, &fixture.case());
                set.enable_all_limits();
                assert_eq!(evaluate(&set, &fixture.case()), violations, "{spec}");
            }
        }
    }

    #[test]
    fn policy_applies_only_if_target_and_conditions_match() {
        let staging = json!({"namespaces": {"matchLabels": {"environment": "staging"}}});
        let condition = |expression: &str| json!([{"name": "on", "expression": expression}]);
        let objects = [
            named("elsewhere", &json!({"protects": staging})),
            named("off", &json!({"matchConditions": condition("false")})),
            named("on", &json!({"matchConditions": condition("true")})),
        ];
        let set = PolicySet::compile(&objects).unwrap();
        assert_eq!(applicable_policies(&set, &Fixture::new(3, 1).case()), ["on"]);
    }

    #[test]
    fn limit_names_are_unique() {
        let mut names: Vec<&str> = limits::limit_names().collect();
        let all = names.len();
        names.sort_unstable();
        names.dedup();
        assert_eq!(names.len(), all);
    }
}
