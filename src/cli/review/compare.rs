//! Compares the verdicts of two versions of the policies, and measures the effect of each limit of
//! the new version.

use std::collections::{BTreeMap, BTreeSet};

use super::objects::Objects;
use super::version::Version;
use super::written::{Clause, clauses};
use crate::cli::inputs::manifest::Manifest;
use crate::cli::report::Source;
use crate::judge::{Decision, Verdict, judge};
use crate::object::Object;
use crate::policy::spec::{EXEMPTION, GROUP, POLICY};
use crate::policy::{Enforcement, PolicySet, Violation};

/// Verdicts of both versions on one object.
pub struct Pair {
    /// Source location of the object.
    pub source: Source,
    /// Verdict of the old version.
    pub before: Verdict,
    /// Verdict of the new version.
    pub after: Verdict,
}

/// Change of a verdict between two versions.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Turn {
    /// Newly denied.
    Denied,
    /// No longer denied.
    Allowed,
    /// Still denied or still not denied, but for different reasons.
    Otherwise,
    /// Unchanged.
    Same,
}

/// Judges every object with both versions. An object that is already live is removed from the
/// inventory first, so that it does not count as concurrent with itself.
#[must_use]
pub fn judged(objects: &mut Objects, before: &PolicySet, after: &PolicySet) -> Vec<Pair> {
    let subjects = std::mem::take(&mut objects.subjects).into_iter();
    let pairs = subjects.map(|subject| {
        let request = &subject.request;
        let inventory = request.object.as_ref();
        let inventory = inventory.map(|object| objects.inventory.without(object));
        let inventory = inventory.as_deref().unwrap_or(&objects.inventory);
        let verdict = |policies: &PolicySet| Verdict {
            // The assessment is large and no longer needed.
            assessment: None,
            ..judge(inventory, policies, request, objects.now)
        };
        Pair {
            before: verdict(before),
            after: verdict(after),
            source: subject.source,
        }
    });
    pairs.collect()
}

impl Pair {
    /// Classifies the change of the verdict.
    #[must_use]
    pub fn turn(&self) -> Turn {
        let denies = |verdict: &Verdict| verdict.decision == Decision::Deny;
        match (denies(&self.before), denies(&self.after)) {
            (false, true) => Turn::Denied,
            (true, false) => Turn::Allowed,
            _ if said(&self.before) == said(&self.after) => Turn::Same,
            _ => Turn::Otherwise,
        }
    }

    /// Returns the reason why the object was not judged, if neither version judged it.
    #[must_use]
    pub fn passed(&self) -> Option<&'static str> {
        self.before.passed.and(self.after.passed)
    }
}

/// Reason, limit and enforcement of a violation, and whether an Exemption lifts it.
type Reason<'v> = (&'v str, &'v str, Enforcement, bool);

/// Returns the parts of a verdict that are compared. Policy names are left out, because they make
/// no difference to the user who submits the object.
fn said(verdict: &Verdict) -> (Option<&str>, BTreeSet<Reason<'_>>) {
    let reasons = verdict.violations.iter();
    let reasons = reasons.map(|it| {
        let lifted = it.exempted_by.is_some();
        (it.word(), it.limit.as_str(), it.enforcement, lifted)
    });
    (verdict.passed, reasons.collect())
}

/// Name of a policy and of one of its limits or rules.
type Name = (String, String);

/// Effect of a limit or rule on the objects that were judged.
pub struct Effect {
    /// Source location of the limit or rule.
    pub source: Source,
    /// Name of its policy.
    pub policy: String,
    /// The limit or rule.
    pub clause: Clause,
    /// Number of objects that violate it.
    pub violated: usize,
    /// Number of objects that it denies.
    pub denied: usize,
    /// Number of objects that only it denies.
    pub alone: usize,
    /// Other limits and rules that deny every object that this one denies.
    pub beside: BTreeSet<Name>,
}

/// Computes the effect of each limit and rule of a version.
#[must_use]
pub fn effects(version: &Version, pairs: &[Pair]) -> Vec<Effect> {
    let policies = version
        .written
        .iter()
        .filter(|it| it.object.is(GROUP, POLICY));
    let mut effects: BTreeMap<Name, Effect> = policies.flat_map(idle).collect();
    let names: BTreeMap<Name, Clause> = effects
        .iter()
        .map(|(name, effect)| (name.clone(), effect.clause.clone()))
        .collect();
    for pair in pairs {
        let by = |it: &Violation| meant(it, &names);
        let violated: BTreeSet<Name> = pair.after.violations.iter().map(by).collect();
        let denying: BTreeSet<Name> = pair.after.counting(Enforcement::Deny).map(by).collect();
        for name in &violated {
            if let Some(effect) = effects.get_mut(name) {
                effect.count(name, &denying);
            }
        }
    }
    let mut effects: Vec<Effect> = effects.into_values().collect();
    effects.sort_by(|a, b| place(&a.source).cmp(&place(&b.source)));
    effects
}

fn place(source: &Source) -> (&str, usize) {
    (&source.file, source.line)
}

/// Returns a zeroed effect for each limit and rule of a policy.
fn idle(policy: &Manifest) -> Vec<(Name, Effect)> {
    let name = &policy.object.reference().name;
    let forbidding = clauses(&policy.object).into_iter().filter(Clause::forbids);
    let effects = forbidding.map(|clause| {
        let effect = Effect {
            source: Source {
                file: policy.file.clone(),
                line: policy.positions.locate(&clause.field).line,
            },
            policy: name.clone(),
            violated: 0,
            denied: 0,
            alone: 0,
            beside: BTreeSet::new(),
            clause,
        };
        ((name.clone(), effect.clause.name.clone()), effect)
    });
    effects.collect()
}

/// Returns the declared limit or rule that a violation belongs to. If no policy declares one,
/// returns the name from the violation.
fn meant(violation: &Violation, names: &BTreeMap<Name, Clause>) -> Name {
    let Violation { policy, limit, .. } = violation;
    let exact = (policy.clone(), limit.clone());
    if names.contains_key(&exact) {
        return exact;
    }
    let mut named = names.iter();
    let found = named.find(|((of, _), clause)| of == policy && clause.is_meant_by(limit));
    found.map_or(exact, |(name, _)| name.clone())
}

impl Effect {
    /// Counts an object that violates this clause and is denied by the clauses in `denying`.
    fn count(&mut self, own: &Name, denying: &BTreeSet<Name>) {
        self.violated += 1;
        if !denying.contains(own) {
            return;
        }
        self.denied += 1;
        self.alone += usize::from(denying.len() == 1);
        let others = denying.iter().filter(|name| *name != own);
        self.beside = if self.denied == 1 {
            others.cloned().collect()
        } else {
            let others: BTreeSet<&Name> = others.collect();
            let beside = std::mem::take(&mut self.beside).into_iter();
            beside.filter(|name| others.contains(name)).collect()
        };
    }

    /// Whether it denies some objects, but none that another clause does not also deny.
    #[must_use]
    pub fn is_shadowed(&self) -> bool {
        self.denied > 0 && self.alone == 0
    }
}

/// Counts the objects for which an Exemption lifts a violation.
#[must_use]
pub fn lifted<'v>(exemption: &Object, verdicts: impl Iterator<Item = &'v Verdict>) -> usize {
    let name = Some(&exemption.reference().name);
    let lifts = |it: &&Verdict| {
        let mut violations = it.violations.iter();
        violations.any(|violation| violation.exempted_by.as_ref() == name)
    };
    verdicts.filter(lifts).count()
}

/// Returns the Exemptions of a version.
pub fn exemptions(version: &Version) -> impl Iterator<Item = &Manifest> {
    let written = version.written.iter();
    written.filter(|it| it.object.is(GROUP, EXEMPTION))
}
