//! Denials that need no blast radius: the object is unreadable or invalid, or the request cannot be
//! judged right now.

use super::{Court, Verdict, explain};
use crate::fault::{Experiment, Unreadable};
use crate::object::Object;
use crate::policy::{self, Enforcement, PolicyError, PolicySet, Reason, Violation};
use crate::request::Request;

/// Value of [`Unreadable::found`] for an absent field.
const MISSING: &str = "missing";

impl Court<'_> {
    /// Returns the problems that make an experiment unacceptable regardless of its effect,
    /// attributed to the strictest policy.
    pub(super) fn refusals(self, experiment: &Experiment) -> Vec<Violation> {
        let Some(policy) = strictest(self.policies) else {
            return Vec::new();
        };
        let refusals = experiment.refusals.iter();
        refusals
            .map(|problem| refusal(Reason::Unreadable, problem, policy))
            .collect()
    }

    /// Denies a request whose effect cannot be bounded, with the enforcement of the strictest
    /// policy.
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
        if reason == Reason::Unreadable && problem.found != MISSING {
            violation.message += ", so the blast radius is unknown";
        }
        violations.push(violation);
        Verdict::of(self.request, violations)
    }
}

/// Denies a request for a cause outside the request, with the enforcement of the strictest policy.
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

/// Returns a violation for each invalid policy, since it is unknown what that policy would forbid.
pub(super) fn broken(policies: &PolicySet) -> Vec<Violation> {
    let broken = policies.broken().iter().cloned();
    broken.map(uncompiled).collect()
}

/// Returns the error for an unavailable inventory.
pub(super) fn unlisted(why: &str) -> Unreadable {
    Unreadable::new("", why, "the cluster state to be available")
}

/// Validates a policy or exemption. It is rejected if it does not compile, because its intent would
/// be unknown.
pub(super) fn rule(request: &Request, object: &Object) -> Verdict {
    let problems = PolicySet::compile([object]).err().unwrap_or_default();
    compiled(request, problems)
}

/// Returns the verdict on a configuration object, such as a policy: denied if there are compile
/// errors.
#[must_use]
pub fn compiled(request: &Request, errors: Vec<PolicyError>) -> Verdict {
    Verdict::of(request, errors.into_iter().map(uncompiled).collect())
}

/// Denies a request regardless of the policies, even if there are none.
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

/// Converts a compile error of a policy or exemption into a violation.
fn uncompiled(error: PolicyError) -> Violation {
    Violation {
        reason: Reason::PolicyInvalid,
        own_reason: None,
        policy: error.object.name,
        limit: policy::COMPILATION.to_owned(),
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

/// Returns the name and enforcement of the strictest policy. An outdated set may be missing a
/// policy, which counts as an unnamed one with `Deny`.
fn strictest(policies: &PolicySet) -> Option<(&str, Enforcement)> {
    let unseen = policies.is_outdated().then_some(("", Enforcement::Deny));
    let known = policies.policies().iter();
    let known = known.map(|policy| (policy.name.as_str(), policy.enforcement));
    let all = unseen.into_iter().chain(known);
    all.max_by_key(|(_, enforcement)| *enforcement)
}

/// Builds a violation that applies under every policy.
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
        message: message(reason, problem),
        remedy: format!("expected {}", problem.expected),
        enforcement,
        group: None,
        exempted_by: None,
    }
}

/// Describes a problem as a sentence. Only `Unreadable` problems need the field, because their `found` may be a bare
/// value.
fn message(reason: Reason, problem: &Unreadable) -> String {
    let Unreadable { field, found, .. } = problem;
    if reason != Reason::Unreadable || field.is_empty() {
        found.clone()
    } else if found == MISSING {
        format!("{field} is required")
    } else {
        format!("{field} is invalid or unsupported ({found})")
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
        let refused = refuse(&none, &request, Reason::InventoryUnavailable, "no response");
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
