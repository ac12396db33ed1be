//! Test coverage of policies: which limits and rules some test violates, and which are never
//! evaluated.

use std::collections::BTreeMap;

use serde::Serialize;

use super::case::TestRequest;
use super::fixture::{Fixture, FixturePolicies};
use crate::api::policy::{GROUP, POLICY};
use crate::base::source::SourceLocation;
use crate::cli::commands::review::clauses::{Clause, clauses};
use crate::cli::inputs::manifest::Manifest;
use crate::guard::judge::Verdict;
use crate::guard::policy::{PolicyCase, applicable_policies};

/// Identifies a limit or rule by file, line, policy name and clause name.
type ClauseKey = (String, usize, String, String);

/// Collects the coverage of limits and rules.
#[derive(Default)]
pub(crate) struct Coverage {
    clauses: BTreeMap<ClauseKey, ClauseCoverage>,
}

/// Coverage of one limit or rule.
#[derive(Default)]
struct ClauseCoverage {
    title: String,
    evaluated: bool,
    violated: bool,
}

/// Coverage section of `test --format json`.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct CoverageReport {
    /// Number of limits and rules in the policies under test.
    pub(crate) all: usize,
    /// Number of them that at least one test violates.
    pub(crate) violated: usize,
    /// Percentage of them that at least one test violates, rounded down.
    pub(crate) percent: usize,
    /// Value of `--min-coverage`; `null` if not given.
    pub(crate) wanted: Option<usize>,
    /// Limits and rules that no test violates, sorted by file and line.
    pub(crate) missing: Vec<UncoveredClause>,
}

/// A limit or rule that no test violates.
#[derive(Debug, Serialize)]
pub(crate) struct UncoveredClause {
    /// Source location of the limit or rule.
    pub(crate) source: SourceLocation,
    /// Name of its policy.
    pub(crate) policy: String,
    /// Title of the limit or rule.
    pub(crate) clause: String,
    /// Whether its policy applied in any test.
    pub(crate) asked: bool,
}

impl UncoveredClause {
    /// Returns the display name.
    #[must_use]
    pub(crate) fn name(&self) -> String {
        format!("{} of policy {}", self.clause, self.policy)
    }

    /// Returns the reason why it is not covered.
    #[must_use]
    pub(crate) fn reason(&self) -> &'static str {
        if self.asked { "not violated by any test" } else { "not evaluated by any test" }
    }
}

fn clause_key(policy: &Manifest, clause: &Clause) -> ClauseKey {
    let line = policy.positions.locate(&clause.field).line;
    let name = policy.object.reference().name.clone();
    (policy.file.clone(), line, name, clause.name.clone())
}

/// Returns the limits and rules of a policy.
fn restrictive_clauses(policy: &Manifest) -> impl Iterator<Item = Clause> {
    clauses(&policy.object).into_iter().filter(Clause::is_restrictive)
}

impl CoverageReport {
    /// Returns the required percentage if it was not reached.
    #[must_use]
    pub(crate) fn unmet_minimum(&self) -> Option<usize> {
        self.wanted.filter(|min_percent| self.percent < *min_percent)
    }
}

impl Coverage {
    /// Registers the limits and rules of policies, whether or not any test evaluates them.
    pub(crate) fn register(&mut self, rules: &FixturePolicies) {
        let policies = rules.written.iter().filter(|it| it.object.is(GROUP, POLICY));
        for policy in policies {
            for clause in restrictive_clauses(policy) {
                let entry = self.clauses.entry(clause_key(policy, &clause)).or_default();
                entry.title = clause.title();
            }
        }
    }

    /// Records a verdict.
    pub(crate) fn record(
        &mut self,
        fixture: &Fixture,
        test_request: &TestRequest,
        verdict: &Verdict,
    ) {
        let (Ok(policies), Some(assessment)) = (fixture.rules.compiled(), &verdict.assessment)
        else {
            return;
        };
        let case = PolicyCase {
            request: &test_request.request,
            experiment: &assessment.experiment,
            blast: &assessment.blast,
            inventory: fixture.world.inventory(),
            now: test_request.now,
        };
        let applicable = applicable_policies(policies, &case);
        for policy in &fixture.rules.written {
            let name = &policy.object.reference().name;
            if !applicable.contains(&name.as_str()) {
                continue;
            }
            let violations = verdict.violations.iter().filter(|it| it.policy == *name);
            let limits: Vec<&str> = violations.map(|it| it.limit.as_str()).collect();
            for clause in restrictive_clauses(policy) {
                let entry = self.clauses.entry(clause_key(policy, &clause)).or_default();
                entry.evaluated = true;
                entry.violated |= limits.iter().any(|limit| clause.covers(limit));
            }
        }
    }

    /// Builds the coverage report. `min_percent` is the required percentage, if any.
    #[must_use]
    pub(crate) fn report(&self, min_percent: Option<usize>) -> CoverageReport {
        let all = self.clauses.len();
        let missing = self.missing();
        let violated = all - missing.len();
        CoverageReport {
            all,
            violated,
            percent: (violated * 100).checked_div(all).unwrap_or(100),
            wanted: min_percent,
            missing,
        }
    }

    fn missing(&self) -> Vec<UncoveredClause> {
        let missing = self.clauses.iter().filter(|(_, entry)| !entry.violated);
        let missing = missing.map(|((file, line, policy, _), entry)| UncoveredClause {
            source: SourceLocation { file: file.clone(), line: *line },
            policy: policy.clone(),
            clause: entry.title.clone(),
            asked: entry.evaluated,
        });
        missing.collect()
    }
}
