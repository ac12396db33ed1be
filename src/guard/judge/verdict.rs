//! The result of judging a request.

use std::collections::BTreeSet;
use std::fmt;

use super::basis::{Gap, Guard, Pass};
use super::suggest::Suggestion;
use crate::base::advice::Advice;
use crate::base::object::ObjectRef;
use crate::base::request::Request;
use crate::chaos::Experiment;
use crate::guard::blast::BlastRadius;
use crate::guard::members::ToReserve;
use crate::guard::policy::{Enforcement, Reason, Violation};

/// Whether a request is admitted. Variants are ordered by severity.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Decision {
    /// The request is allowed.
    Allow,
    /// The request is allowed with a warning.
    Warn,
    /// The request is denied.
    Deny,
}

impl Decision {
    /// Returns the name used in reports.
    #[must_use]
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Allow => "Allow",
            Self::Warn => "Warn",
            Self::Deny => "Deny",
        }
    }
}

/// One line of the worst-case summary, usually about one database or workload.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ImpactSummary {
    /// Description of the impact.
    pub sentence: String,
    /// Comma-separated pod names of one worst-case draw. Empty if there are none.
    pub(crate) witness: String,
}

impl fmt::Display for ImpactSummary {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.sentence)?;
        if self.witness.is_empty() {
            return Ok(());
        }
        write!(f, ", for example {}", self.witness)
    }
}

impl From<&str> for ImpactSummary {
    fn from(sentence: &str) -> Self {
        Self { sentence: sentence.to_owned(), witness: String::new() }
    }
}

/// The parsed experiment and the blast radius that a verdict is based on.
#[derive(Debug, Clone, PartialEq)]
pub struct Assessment {
    /// The faults that the chaos object would inject.
    pub(crate) experiment: Experiment,
    /// The worst case of the experiment.
    pub blast: BlastRadius,
}

/// The result of judging a request.
#[derive(Debug, Clone, PartialEq)]
pub struct Verdict {
    /// Whether the request is admitted.
    pub decision: Decision,
    /// The object that was judged.
    pub subject: ObjectRef,
    /// Summary of the worst case, one line per impact.
    pub headline: Vec<ImpactSummary>,
    /// All violations, including those that an exemption lifts.
    pub violations: Vec<Violation>,
    /// Warnings for the user, one sentence each.
    pub warnings: Vec<Advice>,
    /// A verified change with which the request would be allowed.
    pub suggestion: Option<Suggestion>,
    /// The experiment and its blast radius, if there was anything to measure.
    pub assessment: Option<Box<Assessment>>,
    /// Why no guard had to ask a policy, if that is so.
    pub passed: Option<Pass>,
    /// The guards that gave it. Empty if the request was passed.
    pub guards: BTreeSet<Guard>,
    /// The names of the policies that protect its target, whether or not it violates them.
    pub policies: BTreeSet<String>,
    /// What was not checked. Only a preview has gaps, because the webhook knows the cluster.
    pub(crate) gap: Option<Gap>,
    /// The fields that an update changes, and of which firebreak does not know what they do.
    pub unchecked_fields: Vec<String>,
    /// What an update takes, although it may do no harm by itself.
    pub(crate) to_reserve: ToReserve,
}

impl Verdict {
    /// Returns the verdict for a request that is passed without being judged.
    #[must_use]
    pub fn passed(request: &Request, pass: Pass) -> Self {
        Self { passed: Some(pass), ..Self::of(request, Vec::new()) }
    }

    /// Names the guard that gave it.
    #[must_use]
    pub(crate) fn by(mut self, guard: Guard) -> Self {
        self.guards.insert(guard);
        self
    }

    /// Whether this guard gave it, alone or with others.
    pub(crate) fn is_by(&self, guard: Guard) -> bool {
        self.guards.contains(&guard)
    }

    /// Whether limits were left out because no cluster was given.
    pub(crate) fn lacks_pods(&self) -> bool {
        self.gap.as_ref().is_some_and(Gap::lacks_pods)
    }

    /// Returns why no run of a SanctionedExperiment could be judged in full.
    pub(crate) fn no_run(&self) -> Option<&str> {
        match self.gap.as_ref()? {
            Gap::TargetNotInFiles(cause) | Gap::NoRun(cause) => Some(cause),
            Gap::PodsNotInFiles | Gap::Obstacle(_) | Gap::MatchesNoPods | Gap::UnknownTool(_) => {
                None
            }
        }
    }

    /// Returns the verdict that results from these violations.
    #[must_use]
    pub(crate) fn of(request: &Request, violations: Vec<Violation>) -> Self {
        Self {
            decision: decide(&violations),
            policies: policy_names(&violations).collect(),
            subject: request.target.clone(),
            headline: Vec::new(),
            violations,
            warnings: Vec::new(),
            suggestion: None,
            assessment: None,
            passed: None,
            guards: BTreeSet::new(),
            gap: None,
            unchecked_fields: Vec::new(),
            to_reserve: ToReserve::default(),
        }
    }

    /// Replaces the violations and recomputes the decision.
    pub(crate) fn set_violations(&mut self, violations: Vec<Violation>) {
        self.decision = decide(&violations);
        self.policies.extend(policy_names(&violations));
        self.violations = violations;
    }

    /// Returns the violations with this enforcement that no exemption lifts.
    pub fn enforced(&self, enforcement: Enforcement) -> impl Iterator<Item = &Violation> {
        let is_enforced = move |violation: &&Violation| {
            violation.enforcement == enforcement && violation.exempted_by.is_none()
        };
        self.violations.iter().filter(is_enforced)
    }

    /// Returns the violations that would deny the request if their policies were not in Audit mode.
    /// Suspicion is only an audit finding by default, even under a policy that denies.
    pub(crate) fn audited_denials(&self) -> impl Iterator<Item = &Violation> {
        let audited = self.enforced(Enforcement::Audit);
        audited.filter(|it| it.reason != Reason::SuspectedChaos)
    }

    /// Returns the names of the Exemptions that lift a violation.
    pub(crate) fn exemptions(&self) -> BTreeSet<String> {
        self.violations.iter().filter_map(|violation| violation.exempted_by.clone()).collect()
    }

    /// Whether the request is admitted only because a policy is in Audit mode.
    pub(crate) fn would_be_denied(&self) -> bool {
        self.decision != Decision::Deny && self.audited_denials().next().is_some()
    }
}

/// A policy that is violated protects the target. Some violations need no policy.
fn policy_names(violations: &[Violation]) -> impl Iterator<Item = String> {
    let named = violations.iter().filter(|violation| !violation.policy.is_empty());
    named.map(|violation| violation.policy.clone())
}

fn decide(violations: &[Violation]) -> Decision {
    let enforced = violations.iter().filter(|violation| violation.exempted_by.is_none());
    match enforced.map(|violation| violation.enforcement).max() {
        Some(Enforcement::Deny) => Decision::Deny,
        Some(Enforcement::Warn) => Decision::Warn,
        Some(Enforcement::Audit) | None => Decision::Allow,
    }
}
