//! Compares the verdicts of two versions of the policies, and measures the effect of each limit of
//! the new version.

use std::collections::{BTreeMap, BTreeSet};

use jiff::{SignedDuration, Timestamp};

use super::clauses::{Clause, clauses};
use super::objects::ReviewInputs;
use super::version::PolicyVersion;
use crate::admit::{Context, admit};
use crate::api::policy::{EXEMPTION, GROUP, POLICY};
use crate::base::object::Object;
use crate::base::source::SourceLocation;
use crate::cli::inputs::LACKS_PODS;
use crate::cli::inputs::location::InputFailure;
use crate::cli::inputs::manifest::Manifest;
use crate::guard::judge::{Decision, Pass, Verdict};
use crate::guard::policy::{Enforcement, PolicySet, Violation, WindowTime};

/// Verdicts of both versions on one object.
pub(crate) struct VerdictPair {
    /// Source location of the object.
    pub(crate) source: SourceLocation,
    /// Verdict of the old version.
    pub(crate) before: Verdict,
    /// Verdict of the new version.
    pub(crate) after: Verdict,
}

/// Change of a verdict between two versions.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum VerdictChange {
    /// Newly denied.
    Denied,
    /// No longer denied.
    Allowed,
    /// Still denied or still not denied, but for different reasons.
    Otherwise,
    /// Unchanged.
    Same,
}

/// Interval between the times at which windows are compared, and their number, which spans a week.
const WINDOW_STEP: SignedDuration = SignedDuration::from_mins(15);
const WINDOW_STEPS: i32 = 7 * 24 * 4;

/// Returns the ways to judge windows: at one time for each way in which the versions differ in the week
/// from `now`, and not at all. A window that both share would only hide other changes.
fn window_times(before: &PolicySet, after: &PolicySet, now: Timestamp) -> Vec<WindowTime> {
    let mut seen = BTreeSet::new();
    let week = (0..WINDOW_STEPS).filter_map(|step| now.checked_add(WINDOW_STEP * step).ok());
    let differing = week.filter(|time| {
        let closed = [before, after].map(|version| version.names_closed_at(*time));
        closed[0] != closed[1] && seen.insert(closed)
    });
    differing.map(WindowTime::At).chain([WindowTime::Ignored]).collect()
}

/// Judges every object with both versions. If their windows differ, it gets its gravest change in a week.
#[must_use]
pub(crate) fn judge_both(
    objects: &mut ReviewInputs,
    before: &PolicySet,
    after: &PolicySet,
) -> Vec<VerdictPair> {
    judge_versions(objects, before, after, true)
}

/// Like [`judge_both`]. Unless `judges_windows` is set, the result does not depend on the time of day.
pub(super) fn judge_versions(
    objects: &mut ReviewInputs,
    before: &PolicySet,
    after: &PolicySet,
    judges_windows: bool,
) -> Vec<VerdictPair> {
    let subjects = std::mem::take(&mut objects.subjects).into_iter();
    let inventory = objects.inventory.without_stops();
    let times = if judges_windows {
        window_times(before, after, objects.now)
    } else {
        vec![WindowTime::Ignored]
    };
    let times = times.into_iter();
    let versions: Vec<_> =
        times.map(|time| [before, after].map(|version| version.with_window_time(time))).collect();
    let pairs = subjects.filter_map(|subject| {
        let verdict = |policies: &PolicySet| Verdict {
            // The assessment is large and no longer needed.
            assessment: None,
            ..admit(Context::preview(&inventory, policies), &subject.request, objects.now)
        };
        let pairs = versions.iter().map(|[before, after]| VerdictPair {
            before: verdict(before),
            after: verdict(after),
            source: subject.source.clone(),
        });
        pairs.min_by_key(|pair| (pair.change() != VerdictChange::Allowed, pair.change()))
    });
    pairs.collect()
}

/// Reports each object whose pods the files do not define. Limits on pods cannot change its verdict.
pub(super) fn without_pods(objects: &ReviewInputs, policies: &PolicySet) -> Vec<InputFailure> {
    if !objects.inventory.is_from_manifests() {
        return Vec::new();
    }
    let context = Context::preview(&objects.inventory, policies);
    let mut found = Vec::new();
    for subject in &objects.subjects {
        if admit(context, &subject.request, objects.now).lacks_pods() {
            let message = format!("{} {LACKS_PODS}", subject.request.target);
            found.push(InputFailure::at(subject.source.clone(), message));
        }
    }
    found
}

impl VerdictPair {
    /// Classifies the change of the verdict.
    #[must_use]
    pub(crate) fn change(&self) -> VerdictChange {
        let denies = |verdict: &Verdict| verdict.decision == Decision::Deny;
        match (denies(&self.before), denies(&self.after)) {
            (false, true) => VerdictChange::Denied,
            (true, false) => VerdictChange::Allowed,
            _ if comparison_key(&self.before) == comparison_key(&self.after) => VerdictChange::Same,
            _ => VerdictChange::Otherwise,
        }
    }

    /// Returns why no policy was asked about the object, if that holds for both versions.
    #[must_use]
    pub(crate) fn pass(&self) -> Option<Pass> {
        self.before.passed.and(self.after.passed)
    }
}

/// Reason, limit and enforcement of a violation, and whether an Exemption lifts it.
type ViolationKey<'v> = (&'v str, &'v str, Enforcement, bool);

/// Returns the parts of a verdict that are compared. Policy names are left out, because they make
/// no difference to the user who submits the object.
fn comparison_key(verdict: &Verdict) -> (Option<Pass>, BTreeSet<ViolationKey<'_>>) {
    let reasons = verdict.violations.iter();
    let reasons = reasons.map(|it| {
        let lifted = it.exempted_by.is_some();
        (it.reason_name(), it.limit.as_str(), it.enforcement, lifted)
    });
    (verdict.passed, reasons.collect())
}

/// Name of a policy and of one of its limits or rules.
type ClauseKey = (String, String);

/// Effect of a limit or rule on the objects that were judged.
pub(crate) struct ClauseEffect {
    /// Source location of the limit or rule.
    pub(crate) source: SourceLocation,
    /// Name of its policy.
    pub(crate) policy: String,
    /// The limit or rule.
    pub(crate) clause: Clause,
    /// Number of objects that violate it.
    pub(crate) violated: usize,
    /// Number of objects that it denies.
    pub(crate) denied: usize,
    /// Number of objects that only it denies.
    pub(crate) alone: usize,
    /// Other limits and rules that deny every object that this one denies.
    pub(crate) beside: BTreeSet<ClauseKey>,
}

/// Computes the effect of each limit and rule of a version.
#[must_use]
pub(crate) fn effects(version: &PolicyVersion, pairs: &[VerdictPair]) -> Vec<ClauseEffect> {
    let policies = version.written.iter().filter(|it| it.object.is(GROUP, POLICY));
    let mut effects: BTreeMap<ClauseKey, ClauseEffect> =
        policies.flat_map(initial_effects).collect();
    let names: BTreeMap<ClauseKey, Clause> =
        effects.iter().map(|(name, effect)| (name.clone(), effect.clause.clone())).collect();
    for pair in pairs {
        let key_of = |it: &Violation| violated_clause(it, &names);
        let violated: BTreeSet<ClauseKey> = pair.after.violations.iter().map(key_of).collect();
        let denying: BTreeSet<ClauseKey> =
            pair.after.enforced(Enforcement::Deny).map(key_of).collect();
        for name in &violated {
            if let Some(effect) = effects.get_mut(name) {
                effect.count(name, &denying);
            }
        }
    }
    let mut effects: Vec<ClauseEffect> = effects.into_values().collect();
    effects.sort_by(|a, b| sort_key(&a.source).cmp(&sort_key(&b.source)));
    effects
}

fn sort_key(source: &SourceLocation) -> (&str, usize) {
    (&source.file, source.line)
}

/// Returns a zeroed effect for each limit and rule of a policy.
fn initial_effects(policy: &Manifest) -> Vec<(ClauseKey, ClauseEffect)> {
    let name = &policy.object.reference().name;
    let restrictive = clauses(&policy.object).into_iter().filter(Clause::is_restrictive);
    let effects = restrictive.map(|clause| {
        let effect = ClauseEffect {
            source: SourceLocation {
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
fn violated_clause(violation: &Violation, names: &BTreeMap<ClauseKey, Clause>) -> ClauseKey {
    let Violation { policy, limit, .. } = violation;
    let exact = (policy.clone(), limit.clone());
    if names.contains_key(&exact) {
        return exact;
    }
    let mut named = names.iter();
    let found =
        named.find(|((clause_policy, _), clause)| clause_policy == policy && clause.covers(limit));
    found.map_or(exact, |(name, _)| name.clone())
}

impl ClauseEffect {
    /// Counts an object that violates this clause and is denied by the clauses in `denying`.
    fn count(&mut self, own: &ClauseKey, denying: &BTreeSet<ClauseKey>) {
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
            let others: BTreeSet<&ClauseKey> = others.collect();
            let previous = std::mem::take(&mut self.beside).into_iter();
            previous.filter(|name| others.contains(name)).collect()
        };
    }

    /// Whether it denies some objects, but none that another clause does not also deny.
    #[must_use]
    pub(crate) fn is_shadowed(&self) -> bool {
        self.denied > 0 && self.alone == 0
    }
}

/// Counts the objects for which an Exemption lifts a violation.
#[must_use]
pub(crate) fn count_lifted<'v>(
    exemption: &Object,
    verdicts: impl Iterator<Item = &'v Verdict>,
) -> usize {
    let name = Some(&exemption.reference().name);
    let lifts = |it: &&Verdict| {
        let mut violations = it.violations.iter();
        violations.any(|violation| violation.exempted_by.as_ref() == name)
    };
    verdicts.filter(lifts).count()
}

/// Returns the Exemptions of a version.
pub(crate) fn exemptions(version: &PolicyVersion) -> impl Iterator<Item = &Manifest> {
    let manifests = version.written.iter();
    manifests.filter(|it| it.object.is(GROUP, EXEMPTION))
}
