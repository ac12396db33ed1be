//! Policies and exemptions, and their evaluation against an experiment.

// The API types and their compiled forms.
pub mod spec;
mod compile;
mod protects;
mod account;
mod windows;
mod exemption;

// Evaluation of a case.
mod context;
mod limits;
pub mod rules;
mod violation;
mod remedy;
mod undeclared;

// Window checks that need no case.
mod shut;

#[cfg(test)]
mod fixture;

pub use compile::{Policy, PolicyError, PolicySet, read};
pub use exemption::Exemption;
pub(crate) use limits::age_of;
pub use limits::limit_names;
pub use protects::Protected;
pub use shut::{Newcomer, Shut, may_shut, shut};
pub use spec::crds::{crds, tidied};
pub(crate) use undeclared::{evaluate_evidence, evaluate_suspicion};
pub(crate) use violation::COMPILATION;
pub use violation::{EVERY_LIMIT, Enforcement, Reason, Violation};

use jiff::Timestamp;

use context::{Common, LimitContext};
use rules::{Facts, Trial};

use crate::blast::BlastRadius;
use crate::fault::Experiment;
use crate::inventory::Inventory;
use crate::request::{Request, User};

/// Input of a policy evaluation: everything that a limit or a rule can read.
#[derive(Debug, Clone, Copy)]
pub struct Case<'a> {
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

/// Returns the violations of every policy that protects something the case can reach, in a stable
/// order. Violations that an exemption lifts are included, with `exempted_by` set.
#[must_use]
pub fn evaluate(policies: &PolicySet, case: &Case<'_>) -> Vec<Violation> {
    let mut violations = Vec::new();
    let (facts, common) = (Facts::of(case), Common::of(case, policies));
    for policy in policies.policies() {
        let context = LimitContext::new(policy, &common);
        if context.is_asked() {
            ask(&context, &facts, &mut violations);
        }
    }
    violations.sort_by(|a, b| order(a).cmp(&order(b)));
    violations.dedup();
    for violation in &mut violations {
        exemption::lift(
            violation,
            policies.exemptions(),
            case,
            common.maker.as_ref(),
        );
    }
    violations
}

/// Returns the names of the policies that apply to a case: they protect something it can reach, and
/// none of their match conditions is false.
#[must_use]
pub fn asked<'p>(policies: &'p PolicySet, case: &Case<'_>) -> Vec<&'p str> {
    let (facts, common) = (Facts::of(case), Common::of(case, policies));
    let has_a_say = |policy: &&Policy| {
        let context = LimitContext::new(policy, &common);
        let mut trial = Trial::new(&policy.rules, &facts);
        context.is_asked() && trial.conditions(&context).is_some()
    };
    let asked = policies.policies().iter().filter(has_a_say);
    asked.map(|policy| policy.name.as_str()).collect()
}

/// Returns the name of the first applicable policy whose `accounts` limit does not list `user`.
#[must_use]
pub fn barring<'p>(policies: &'p PolicySet, case: &Case<'_>, user: &User) -> Option<&'p str> {
    let bars = |policy: &&Policy| {
        let accounts = policy.limits.accounts.as_ref();
        accounts.is_some_and(|it| !account::listed(&it.allow, user))
    };
    let barring: Vec<&Policy> = policies.policies().iter().filter(bars).collect();
    if barring.is_empty() {
        return None;
    }
    let asked = asked(policies, case);
    let mut names = barring.into_iter().map(|it| it.name.as_str());
    names.find(|name| asked.contains(name))
}

/// Appends the violations of a policy that protects something in reach, unless one of its match
/// conditions is false.
fn ask(context: &LimitContext<'_>, facts: &Facts<'_>, violations: &mut Vec<Violation>) {
    let mut trial = Trial::new(&context.policy.rules, facts);
    let Some(failed) = trial.conditions(context) else {
        return;
    };
    violations.extend(failed);
    for limit in &context.policy.held {
        violations.append(&mut (limit.check)(context));
    }
    violations.extend(trial.rules(context));
}

fn order(violation: &Violation) -> impl Ord + '_ {
    let Violation {
        reason,
        policy,
        group,
        limit,
        field,
        message,
        ..
    } = violation;
    (*reason, policy, *group, limit, field, message)
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::fixture::{Fixture, object, policy};
    use super::*;

    fn named(name: &str, spec: &Value) -> crate::object::Object {
        let mut value = policy(spec).value().clone();
        value["metadata"]["name"] = json!(name);
        object(value)
    }

    #[test]
    fn every_policy_that_protects_a_victim_applies_in_a_stable_order() {
        let fixture = Fixture::new(10, 6);
        let share = json!({"limits": {"maxSharePercent": 50, "minHealthy": 5}});
        let warn = json!({"enforcement": "Warn", "limits": {"maxSharePercent": 25}});
        let other = json!({"protects": {"namespaces": {"matchLabels": {"environment": "staging"}}},
            "limits": {"protected": true}});
        let mut objects = [named("b", &share), named("a", &warn), named("c", &other)];
        let found = |objects: &[crate::object::Object]| {
            evaluate(&PolicySet::compile(objects).unwrap(), &fixture.case())
        };
        let first = found(&objects);
        let told = first
            .iter()
            .map(|it| (it.policy.as_str(), it.reason, it.enforcement));
        assert_eq!(
            told.collect::<Vec<_>>(),
            [
                ("b", Reason::MinHealthyBreached, Enforcement::Deny),
                ("a", Reason::MaxShareExceeded, Enforcement::Warn),
                ("b", Reason::MaxShareExceeded, Enforcement::Deny),
            ]
        );
        objects.reverse();
        assert_eq!(found(&objects), first);
    }

    #[test]
    fn what_two_faults_do_alike_is_said_once() {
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
    fn a_limit_that_a_policy_does_not_set_has_nothing_to_say() {
        let specs = [
            json!({}),
            json!({"limits": {"minHealthy": 3, "maxPods": 1, "maxConcurrent": 1, "protected": true}}),
            json!({"limits": {"maxSharePercent": 1, "maxNodes": 0, "maxDurations": {"PodFailure": "1m"}}}),
            json!({"limits": {"database": {"maxUnits": 1, "backup": {"maxAge": "1h"}}, "effects": ["Degraded"]}}),
        ];
        let mut endless = Fixture::database(3, 3).live(None);
        endless.fault().lifetime = crate::fault::Lifetime::Forever;
        for fixture in [
            Fixture::new(3, 3),
            Fixture::database(3, 3).live(None),
            endless,
        ] {
            for spec in &specs {
                let mut set = PolicySet::compile(&[policy(spec)]).unwrap();
                let found = evaluate(&set, &fixture.case());
                set.ask_every_limit();
                assert_eq!(evaluate(&set, &fixture.case()), found, "{spec}");
            }
        }
    }

    #[test]
    fn only_who_protects_something_in_reach_and_meets_its_conditions_is_asked() {
        let staging = json!({"namespaces": {"matchLabels": {"environment": "staging"}}});
        let condition = |expression: &str| json!([{"name": "on", "expression": expression}]);
        let objects = [
            named("elsewhere", &json!({"protects": staging})),
            named("off", &json!({"matchConditions": condition("false")})),
            named("on", &json!({"matchConditions": condition("true")})),
        ];
        let set = PolicySet::compile(&objects).unwrap();
        assert_eq!(asked(&set, &Fixture::new(3, 1).case()), ["on"]);
    }

    #[test]
    fn the_limits_have_a_name_each() {
        let mut names: Vec<&str> = limit_names().collect();
        let all = names.len();
        names.sort_unstable();
        names.dedup();
        assert_eq!(names.len(), all);
    }
}
