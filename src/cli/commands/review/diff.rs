//! Computes the differences between the source of two versions of policies and Exemptions.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;
use serde_json::Value;

use super::clauses::{Clause, clauses};
use super::version::PolicyVersion;

/// A policy or Exemption that was added, removed or changed.
#[derive(Debug, PartialEq, Serialize)]
pub(crate) struct PolicyChange {
    /// `BlastRadiusPolicy` or `Exemption`.
    pub(crate) kind: String,
    /// Name of the object.
    pub(crate) name: String,
    /// `new`, `gone` or `changed`.
    pub(crate) change: &'static str,
    /// The clauses that differ; all clauses if the object was added or removed.
    pub(crate) clauses: Vec<ClauseChange>,
}

/// A limit, rule or other field that was added, removed or changed.
#[derive(Debug, PartialEq, Serialize)]
pub(crate) struct ClauseChange {
    /// Title of the clause, such as `limit maxPods` or `rule owner`.
    pub(crate) clause: String,
    /// Old value; `null` if it was not set.
    pub(crate) before: Option<Value>,
    /// New value; `null` if it is not set.
    pub(crate) after: Option<Value>,
}

/// Kind and name.
type ObjectKey = (String, String);

fn clauses_by_object(version: &PolicyVersion) -> BTreeMap<ObjectKey, Vec<Clause>> {
    let all = version.written.iter().map(|it| {
        let reference = it.object.reference();
        let name = (reference.kind.clone(), reference.name.clone());
        (name, clauses(&it.object))
    });
    all.collect()
}

/// Returns every policy and Exemption that was added, removed or changed, sorted by kind and name.
#[must_use]
pub(crate) fn diff_policies(before: &PolicyVersion, after: &PolicyVersion) -> Vec<PolicyChange> {
    let before = clauses_by_object(before);
    let after = clauses_by_object(after);
    let names: BTreeSet<&ObjectKey> = before.keys().chain(after.keys()).collect();
    let changes = names.into_iter().filter_map(|name| {
        let [before, after] = [before.get(name), after.get(name)];
        let change = match (before, after) {
            (None, _) => "new",
            (_, None) => "gone",
            (Some(_), Some(_)) => "changed",
        };
        let [before, after] = [before, after].map(|it| it.map(Vec::as_slice));
        let clauses = diff_clauses(before.unwrap_or_default(), after.unwrap_or_default());
        // An object without clauses is still reported when it is added or removed.
        (change != "changed" || !clauses.is_empty()).then(|| PolicyChange {
            kind: name.0.clone(),
            name: name.1.clone(),
            change,
            clauses,
        })
    });
    changes.collect()
}

fn diff_clauses(before: &[Clause], after: &[Clause]) -> Vec<ClauseChange> {
    let titles: BTreeSet<String> = before.iter().chain(after).map(Clause::title).collect();
    let value_of = |all: &[Clause], title: &str| {
        let found = all.iter().find(|it| it.title() == title);
        found.map(|it| it.value.clone())
    };
    let changes = titles.into_iter().map(|clause| ClauseChange {
        before: value_of(before, &clause),
        after: value_of(after, &clause),
        clause,
    });
    changes.filter(|it| it.before != it.after).collect()
}
