//! Denials that need no blast radius: the object is unreadable or invalid, or the request cannot be
//! judged right now.

use super::{JudgeContext, Verdict, explain};
use crate::base::advice::Advice;
use crate::base::object::Object;
use crate::base::request::Request;
use crate::chaos::{Experiment, Unreadable};
use crate::guard::policy::{self, Enforcement, PolicyError, PolicySet, Reason, Violation};

/// Value of [`Unreadable::found`] for an absent field.
const MISSING: &str = "missing";

impl JudgeContext<'_> {
    /// Returns the problems that make an experiment unacceptable regardless of its effect,
    /// attributed to the strictest policy.
    pub(super) fn unreadable_violations(self, experiment: &Experiment) -> Vec<Violation> {
        let Some((policy, enforcement)) = strictest(self.policies) else {
            return Vec::new();
        };
        let refusals = experiment.refusals.iter();
        refusals
            .map(|problem| {
                unconditional_violation(Reason::Unreadable, problem, policy, enforcement)
            })
            .collect()
    }

    /// Denies a request whose effect cannot be bounded, with the enforcement of the strictest
    /// policy.
    pub(super) fn refuse(self, reason: Reason, problem: &Unreadable) -> Verdict {
        let mut violations = invalid_policy_violations(self.policies);
        let Some((policy, enforcement)) = strictest(self.policies) else {
            let mut verdict = Verdict::of(self.request, violations);
            verdict.warnings = vec![problem.to_string().into()];
            if self.policies.is_empty() {
                verdict.warnings.push(explain::NO_POLICY_WARNING.into());
            }
            return verdict;
        };
        let mut violation = unconditional_violation(reason, problem, policy, enforcement);
        if reason == Reason::Unreadable && problem.found != MISSING {
            violation.message += ", so the blast radius is unknown";
        }
        violations.push(violation);
        Verdict::of(self.request, violations)
    }
}

/// Denies a request for a cause outside the request, with the enforcement of the strictest policy.
pub(crate) fn deny_under_policies(
    policies: &PolicySet,
    request: &Request,
    reason: Reason,
    cause: &str,
) -> Verdict {
    let mut violations = invalid_policy_violations(policies);
    let Some((policy, enforcement)) = strictest(policies) else {
        return Verdict::of(request, violations);
    };
    let problem = Unreadable::new("", cause, "");
    let mut violation = unconditional_violation(reason, &problem, policy, enforcement);
    violation.remedy = Advice::default();
    violations.push(violation);
    Verdict::of(request, violations)
}

/// Returns a violation for each invalid policy, since it is unknown what that policy would forbid.
pub(super) fn invalid_policy_violations(policies: &PolicySet) -> Vec<Violation> {
    let broken = policies.broken().iter().cloned();
    broken.map(compile_violation).collect()
}

/// Returns the error for an unavailable inventory.
pub(super) fn inventory_unavailable(cause: &str) -> Unreadable {
    Unreadable::new("", cause, "the cluster state to be available")
}

/// Validates a policy or exemption. It is rejected if it does not compile, because its intent would
/// be unknown.
pub(super) fn validate_policy(request: &Request, object: &Object) -> Verdict {
    let problems = PolicySet::compile([object]).err().unwrap_or_default();
    compilation_verdict(request, problems)
}

/// Returns the verdict on a configuration object, such as a policy: denied if there are compile
/// errors.
#[must_use]
pub(crate) fn compilation_verdict(request: &Request, errors: Vec<PolicyError>) -> Verdict {
    Verdict::of(request, errors.into_iter().map(compile_violation).collect())
}

/// Denies a request regardless of the policies, even if there are none.
pub(crate) fn deny_always(request: &Request, reason: Reason, field: &str, cause: &str) -> Verdict {
    let problem = Unreadable::new(field, cause, "");
    Verdict::of(request, vec![problem_violation(reason, problem)])
}

/// Returns a violation that belongs to no policy and concerns no field.
pub(crate) fn policy_independent(reason: Reason, message: &str) -> Violation {
    let problem = Unreadable::new("", message, "");
    Violation { message: message.to_owned(), ..problem_violation(reason, problem) }
}

/// Converts a compile error of one of firebreak's objects into a violation.
fn compile_violation(error: PolicyError) -> Violation {
    let is_policy = error.object.kind == crate::api::policy::POLICY;
    Violation {
        policy: if is_policy { error.object.name } else { String::new() },
        limit: policy::COMPILATION.to_owned(),
        ..problem_violation(Reason::PolicyInvalid, error.problem)
    }
}

/// Returns a violation of every limit that belongs to no policy.
fn problem_violation(reason: Reason, problem: Unreadable) -> Violation {
    Violation {
        limit: policy::EVERY_LIMIT.to_owned(),
        message: problem.to_string(),
        field: problem.field,
        measured: problem.found,
        permitted: problem.expected,
        ..Violation::new(reason)
    }
}

/// Returns the name and enforcement of the strictest policy. An outdated set may be missing a
/// policy, which counts as an unnamed one with `Deny`.
fn strictest(policies: &PolicySet) -> Option<(&str, Enforcement)> {
    let unobserved = policies.is_outdated().then_some(("", Enforcement::Deny));
    let cached = policies.policies().iter();
    let cached = cached.map(|policy| (policy.name.as_str(), policy.enforcement));
    let all = unobserved.into_iter().chain(cached);
    all.max_by_key(|(_, enforcement)| *enforcement)
}

/// Builds a violation that applies under every policy.
fn unconditional_violation(
    reason: Reason,
    problem: &Unreadable,
    policy: &str,
    enforcement: Enforcement,
) -> Violation {
    Violation {
        policy: policy.to_owned(),
        limit: policy::EVERY_LIMIT.to_owned(),
        measured: problem.found.clone(),
        permitted: problem.expected.clone(),
        field: problem.field.clone(),
        message: message(reason, problem),
        remedy: format!("expected {}", problem.expected).into(),
        enforcement,
        ..Violation::new(reason)
    }
}

/// Describes a problem as a sentence. Some problems need the field, because their `found` may be a bare
/// value.
fn message(reason: Reason, problem: &Unreadable) -> String {
    let Unreadable { field, found: violation, .. } = problem;
    if reason == Reason::ForgedStatus {
        format!("{field} belongs to the chaos tool's controller, but the request has {violation}")
    } else if reason != Reason::Unreadable || field.is_empty() {
        violation.clone()
    } else if violation == MISSING {
        format!("{field} is required")
    } else {
        format!("{field} is invalid or unsupported ({violation})")
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::base::request::User;
    use crate::guard::judge::Decision;

    #[test]
    fn without_policies_only_forbid_denies() {
        let job = Object::new(json!({"apiVersion": "batch/v1", "kind": "Job"})).unwrap();
        let request = Request::create(job, User::named("jane"));
        let none = PolicySet::default();
        let verdict =
            deny_under_policies(&none, &request, Reason::InventoryUnavailable, "no response");
        assert_eq!(verdict.decision, Decision::Allow);
        let forbidden = deny_always(&request, Reason::NotOfItsRun, "metadata", "it is late");
        assert_eq!(forbidden.decision, Decision::Deny);
        let violation = &forbidden.violations[0];
        assert_eq!(violation.reason, Reason::NotOfItsRun);
        assert_eq!([violation.policy.as_str(), violation.field.as_str()], ["", "metadata"]);
    }
}
