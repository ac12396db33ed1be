//! Test coverage of policies: which limits and rules some test violates, and which are never
//! evaluated.

use std::collections::BTreeMap;

use serde::Serialize;

use super::case::Asked;
use super::scene::{Rules, Scene};
use crate::cli::inputs::manifest::Manifest;
use crate::cli::report::Source;
use crate::cli::review::written::{Clause, clauses};
use crate::judge::Verdict;
use crate::policy::spec::{GROUP, POLICY};
use crate::policy::{Case, asked};

/// Identifies a limit or rule by file, line, policy name and clause name.
type Name = (String, usize, String, String);

/// Collects the coverage of limits and rules.
#[derive(Default)]
pub struct Coverage {
    known: BTreeMap<Name, Seen>,
}

/// Coverage of one limit or rule.
#[derive(Default)]
struct Seen {
    title: String,
    asked: bool,
    violated: bool,
}

/// Coverage section of `test --format json`.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Covered {
    /// Number of limits and rules in the policies under test.
    pub all: usize,
    /// Number of them that at least one test violates.
    pub violated: usize,
    /// Percentage of them that at least one test violates, rounded down.
    pub percent: usize,
    /// Value of `--min-coverage`; `null` if not given.
    pub wanted: Option<usize>,
    /// Limits and rules that no test violates, sorted by file and line.
    pub missing: Vec<Missing>,
}

/// A limit or rule that no test violates.
#[derive(Debug, Serialize)]
pub struct Missing {
    /// Source location of the limit or rule.
    pub source: Source,
    /// Name of its policy.
    pub policy: String,
    /// Title of the limit or rule.
    pub clause: String,
    /// Whether its policy applied in any test.
    pub asked: bool,
}

impl Missing {
    /// Returns the display name.
    #[must_use]
    pub fn name(&self) -> String {
        format!("{} of policy {}", self.clause, self.policy)
    }

    /// Returns the reason why it is not covered.
    #[must_use]
    pub fn why(&self) -> &'static str {
        if self.asked {
            "not violated by any test"
        } else {
            "not evaluated by any test"
        }
    }
}

fn place(policy: &Manifest, clause: &Clause) -> Name {
    let line = policy.positions.locate(&clause.field).line;
    let name = policy.object.reference().name.clone();
    (policy.file.clone(), line, name, clause.name.clone())
}

/// Returns the limits and rules of a policy.
fn forbidding(policy: &Manifest) -> impl Iterator<Item = Clause> {
    clauses(&policy.object).into_iter().filter(Clause::forbids)
}

impl Covered {
    /// Returns the required percentage if it was not reached.
    #[must_use]
    pub fn short_of(&self) -> Option<usize> {
        self.wanted.filter(|wanted| self.percent < *wanted)
    }
}

impl Coverage {
    /// Registers the limits and rules of policies, whether or not any test evaluates them.
    pub fn know(&mut self, rules: &Rules) {
        let policies = rules
            .written
            .iter()
            .filter(|it| it.object.is(GROUP, POLICY));
        for policy in policies {
            for clause in forbidding(policy) {
                let seen = self.known.entry(place(policy, &clause)).or_default();
                seen.title = clause.title();
            }
        }
    }

    /// Records a verdict.
    pub fn count(&mut self, scene: &Scene, question: &Asked, verdict: &Verdict) {
        let (Ok(policies), Some(found)) = (scene.rules.set(), &verdict.assessment) else {
            return;
        };
        let case = Case {
            request: &question.request,
            experiment: &found.experiment,
            blast: &found.blast,
            inventory: scene.world.inventory(),
            now: question.now,
        };
        let names = asked(policies, &case);
        for policy in &scene.rules.written {
            let name = &policy.object.reference().name;
            if !names.contains(&name.as_str()) {
                continue;
            }
            let own = verdict.violations.iter().filter(|it| it.policy == *name);
            let limits: Vec<&str> = own.map(|it| it.limit.as_str()).collect();
            for clause in forbidding(policy) {
                let seen = self.known.entry(place(policy, &clause)).or_default();
                seen.asked = true;
                seen.violated |= limits.iter().any(|limit| clause.is_meant_by(limit));
            }
        }
    }

    /// Builds the coverage report. `min_percent` is the required percentage, if any.
    #[must_use]
    pub fn covered(&self, wanted: Option<usize>) -> Covered {
        let (all, missing) = (self.known.len(), self.missing());
        let violated = all - missing.len();
        Covered {
            all,
            violated,
            percent: (violated * 100).checked_div(all).unwrap_or(100),
            wanted,
            missing,
        }
    }

    fn missing(&self) -> Vec<Missing> {
        let missing = self.known.iter().filter(|(_, seen)| !seen.violated);
        let missing = missing.map(|((file, line, policy, _), seen)| Missing {
            source: Source {
                file: file.clone(),
                line: *line,
            },
            policy: policy.clone(),
            clause: seen.title.clone(),
            asked: seen.asked,
        });
        missing.collect()
    }
}
