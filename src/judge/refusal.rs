//! What is denied without being measured: what cannot be read, or used as it is written, and what nobody can judge as
//! things are.

use super::{Court, Verdict, explain};
use crate::fault::{Experiment, Unreadable};
use crate::object::Object;
use crate::policy::{self, Enforcement, PolicyError, PolicySet, Reason, Violation};
use crate::request::Request;

impl Court<'_> {
    /// What makes an experiment unacceptable beside what it would do, by the strictest policy.
    pub(super) fn refusals(self, experiment: &Experiment) -> Vec<Violation> {
        let Some(policy) = strictest(self.policies) else {
            return Vec::new();
        };
        let refusals = experiment.refusals.iter();
        refusals
            .map(|problem| refusal(Reason::Unreadable, problem, policy))
            .collect()
    }

    /// Refuses what cannot be bounded, by the strictest of the policies.
    pub(super) fn refuse(self, reason: Reason, problem: &Unreadable) -> Verdict {
        let mut violations = broken(self.policies);
        let Some(policy) = strictest(self.policies) else {
            let mut verdict = Verdict::of(self.request, violations);
            verdict.warnings = vec![problem.to_string()];
            if self.policies.is_empty() {
                verdict.warnings.push(explain::UNPROTECTED.to_owned());
            }
            return verdict;
        };
        let mut violation = refusal(reason, problem, policy);
        if reason == Reason::Unreadable {
            violation.message += " is over every limit, because nothing bounds it";
        }
        violations.push(violation);
        Verdict::of(self.request, violations)
    }
}

/// Denies a request for a reason that lies outside of it, as the strictest of the policies counts it.
#[must_use]
pub fn refuse(policies: &PolicySet, request: &Request, reason: Reason, why: &str) -> Verdict {
    let mut violations = broken(policies);
    let Some(policy) = strictest(policies) else {
        return Verdict::of(request, violations);
    };
    let problem = Unreadable::new("", why, "");
    let mut violation = refusal(reason, &problem, policy);
    violation.remedy = String::new();
    violations.push(violation);
    Verdict::of(request, violations)
}

/// What is wrong with the policies themselves: what they would forbid is not known.
pub(super) fn broken(policies: &PolicySet) -> Vec<Violation> {
    let broken = policies.broken().iter().cloned();
    broken.map(uncompiled).collect()
}

/// What is the matter where the cluster is not known.
pub(super) fn unlisted(why: &str) -> Unreadable {
    Unreadable::new("", why, "a cluster that has been listed")
}

/// A policy or exemption is refused when it does not compile: what it was meant to forbid would
/// not be known.
pub(super) fn rule(request: &Request, object: &Object) -> Verdict {
    let problems = PolicySet::compile([object]).err().unwrap_or_default();
    compiled(request, problems)
}

/// The verdict on what others will be held against, which cannot be used as it is written where there
/// are errors.
#[must_use]
pub fn compiled(request: &Request, errors: Vec<PolicyError>) -> Verdict {
    Verdict::of(request, errors.into_iter().map(uncompiled).collect())
}

/// Denies a request whatever the policies say, also where there are none.
#[must_use]
pub fn forbid(request: &Request, reason: Reason, field: &str, why: &str) -> Verdict {
    let object = request.target.clone();
    let problem = Unreadable::new(field, why, "");
    let violation = Violation {
        reason,
        policy: String::new(),
        limit: policy::EVERY_LIMIT.to_owned(),
        ..uncompiled(PolicyError { object, problem })
    };
    Verdict::of(request, vec![violation])
}

/// A policy or exemption that cannot be used as it is written.
fn uncompiled(error: PolicyError) -> Violation {
    Violation {
        reason: Reason::PolicyInvalid,
        own_reason: None,
        policy: error.object.name,
        limit: "compilation".to_owned(),
        enforcement: Enforcement::Deny,
        message: error.problem.to_string(),
        field: error.problem.field,
        measured: error.problem.found,
        permitted: error.problem.expected,
        remedy: String::new(),
        group: None,
        exempted_by: None,
    }
}

/// The name of the strictest policy, and how it counts. One that nobody has seen yet has no name, and may deny.
fn strictest(policies: &PolicySet) -> Option<(&str, Enforcement)> {
    let unseen = policies.is_outdated().then_some(("", Enforcement::Deny));
    let known = policies.policies().iter();
    let known = known.map(|policy| (policy.name.as_str(), policy.enforcement));
    let all = unseen.into_iter().chain(known);
    all.max_by_key(|(_, enforcement)| *enforcement)
}

/// What no policy would accept.
fn refusal(
    reason: Reason,
    problem: &Unreadable,
    (policy, enforcement): (&str, Enforcement),
) -> Violation {
    Violation {
        reason,
        own_reason: None,
        policy: policy.to_owned(),
        limit: policy::EVERY_LIMIT.to_owned(),
        measured: problem.found.clone(),
        permitted: problem.expected.clone(),
        field: problem.field.clone(),
        message: problem.found.clone(),
        remedy: format!("expected {}", problem.expected),
        enforcement,
        group: None,
        exempted_by: None,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::judge::Decision;
    use crate::request::User;

    #[test]
    fn without_a_policy_only_what_is_forbidden_is_denied() {
        let job = Object::new(json!({"apiVersion": "batch/v1", "kind": "Job"})).unwrap();
        let request = Request::create(job, User::named("jane"));
        let none = PolicySet::default();
        let refused = refuse(&none, &request, Reason::InventoryUnavailable, "no answer");
        assert_eq!(refused.decision, Decision::Allow);
        let forbidden = forbid(&request, Reason::NotOfItsRun, "metadata", "it is late");
        assert_eq!(forbidden.decision, Decision::Deny);
        let found = &forbidden.violations[0];
        assert_eq!(found.reason, Reason::NotOfItsRun);
        assert_eq!(
            [found.policy.as_str(), found.field.as_str()],
            ["", "metadata"]
        );
    }
}
