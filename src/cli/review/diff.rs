//! Computes the differences between the source of two versions of policies and Exemptions.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;
use serde_json::Value;

use super::version::Version;
use super::written::{Clause, clauses};

/// A policy or Exemption that was added, removed or changed.
#[derive(Debug, PartialEq, Serialize)]
pub struct Changed {
    /// `BlastRadiusPolicy` or `Exemption`.
    pub kind: String,
    /// Name of the object.
    pub name: String,
    /// `new`, `gone` or `changed`.
    pub change: &'static str,
    /// The clauses that differ; all clauses if the object was added or removed.
    pub clauses: Vec<ClauseChange>,
}

/// A limit, rule or other field that was added, removed or changed.
#[derive(Debug, PartialEq, Serialize)]
pub struct ClauseChange {
    /// Title of the clause, such as `limit maxPods` or `rule owner`.
    pub clause: String,
    /// Old value; `null` if it was not set.
    pub before: Option<Value>,
    /// New value; `null` if it is not set.
    pub after: Option<Value>,
}

/// Kind and name.
type Name = (String, String);

fn named(version: &Version) -> BTreeMap<Name, Vec<Clause>> {
    let all = version.written.iter().map(|it| {
        let reference = it.object.reference();
        let name = (reference.kind.clone(), reference.name.clone());
        (name, clauses(&it.object))
    });
    all.collect()
}

/// Returns every policy and Exemption that was added, removed or changed, sorted by kind and name.
#[must_use]
pub fn changed(before: &Version, after: &Version) -> Vec<Changed> {
    let (before, after) = (named(before), named(after));
    let names: BTreeSet<&Name> = before.keys().chain(after.keys()).collect();
    let changed = names.into_iter().filter_map(|name| {
        let [before, after] = [before.get(name), after.get(name)];
        let change = match (before, after) {
            (None, _) => "new",
            (_, None) => "gone",
            (Some(_), Some(_)) => "changed",
        };
        let [before, after] = [before, after].map(|it| it.map(Vec::as_slice));
        let clauses = differing(before.unwrap_or_default(), after.unwrap_or_default());
        // An object without clauses is still reported when it is added or removed.
        (change != "changed" || !clauses.is_empty()).then(|| Changed {
            kind: name.0.clone(),
            name: name.1.clone(),
            change,
            clauses,
        })
    });
    changed.collect()
}

fn differing(before: &[Clause], after: &[Clause]) -> Vec<ClauseChange> {
    let titles: BTreeSet<String> = before.iter().chain(after).map(Clause::title).collect();
    let written = |all: &[Clause], title: &str| {
        let found = all.iter().find(|it| it.title() == title);
        found.map(|it| it.value.clone())
    };
    let both = titles.into_iter().map(|clause| ClauseChange {
        before: written(before, &clause),
        after: written(after, &clause),
        clause,
    });
    both.filter(|it| it.before != it.after).collect()
}
