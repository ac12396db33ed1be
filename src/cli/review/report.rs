//! JSON output of `review`, from which the other formats are also rendered. The format is a stable
//! API, like that of `check`.

use jiff::Timestamp;
use serde::Serialize;

use super::compare::{self, Effect, Pair, Turn};
use super::diff::{self, Changed};
use super::objects::Objects;
use super::version::Version;
use super::written::titled;
use crate::cli::inputs::manifest::Manifest;
use crate::cli::report::{self, Broken, Failure, Named, NotJudged, Source, VERSION};
use crate::judge::Verdict;
use crate::policy::{Enforcement, Reason};

/// Output of `review --format json`.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ReviewReport {
    /// Version of the report format.
    pub version: &'static str,
    /// Old version of the policies, as given.
    pub from: String,
    /// New version of the policies, as given.
    pub to: String,
    /// Objects whose verdict changed: newly denied ones first, then newly allowed ones.
    pub changes: Vec<Change>,
    /// Objects whose verdict is unchanged, for formats that list every object. JSON only counts
    /// them.
    #[serde(skip)]
    pub same: Vec<(Source, Named)>,
    /// Policies and Exemptions that were added, removed or changed.
    pub policies: Vec<Changed>,
    /// Limits and rules of the new version that no object violates.
    pub unused: Vec<Unused>,
    /// Limits and rules of the new version that only deny objects that others also deny.
    pub shadowed: Vec<Shadowed>,
    /// Exemptions of the new version that lift no violation.
    pub exemptions: Vec<IdleExemption>,
    /// Documents in directories that are not Kubernetes objects and were not judged.
    pub skipped: Vec<Source>,
    /// Inputs that could not be read.
    pub failures: Vec<Failure>,
    /// Counts.
    pub summary: Summary,
}

/// An object whose verdict changed.
#[derive(Debug, Serialize)]
pub struct Change {
    /// Source location. The file is empty and the line is 0 for an object from a live cluster.
    pub source: Source,
    /// Identity of the object.
    pub object: Named,
    /// Kind of change.
    pub change: Turned,
    /// Verdict of the old version.
    pub before: Said,
    /// Verdict of the new version.
    pub after: Said,
}

/// Kind of change to a verdict.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Turned {
    /// Newly denied.
    Denied,
    /// No longer denied.
    Allowed,
    /// Only the reasons changed.
    Reasons,
}

/// Decision and violations of one version.
#[derive(Debug, Serialize)]
pub struct Said {
    /// `Allow`, `Warn` or `Deny`.
    pub decision: &'static str,
    /// All violations.
    pub violations: Vec<Broken>,
}

/// A limit or rule that no object violates.
#[derive(Debug, Serialize)]
pub struct Unused {
    /// Source location of the limit or rule.
    pub source: Source,
    /// Name of its policy.
    pub policy: String,
    /// Title of the limit or rule.
    pub clause: String,
}

/// A limit or rule that is never the only one to deny an object.
#[derive(Debug, Serialize)]
pub struct Shadowed {
    /// Source location of the limit or rule.
    pub source: Source,
    /// Name of its policy.
    pub policy: String,
    /// Title of the limit or rule.
    pub clause: String,
    /// Number of objects that it denies.
    pub denied: usize,
    /// Other limits and rules that deny all of these objects; empty if no single one does.
    pub beside: Vec<String>,
}

/// An Exemption that lifts no violation.
#[derive(Debug, Serialize)]
pub struct IdleExemption {
    /// Source location of the Exemption.
    pub source: Source,
    /// Name of the Exemption.
    pub name: String,
    /// Whether it has expired. If not, it lifts no violation of the objects that were judged.
    pub expired: bool,
    /// Number of objects for which an Exemption of this name lifts a violation in the old version.
    pub before: usize,
}

/// Counts over all objects.
#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Summary {
    /// Chaos objects that both versions judged.
    pub compared: usize,
    /// Objects that are newly denied.
    pub denied: usize,
    /// Objects that are newly allowed.
    pub allowed: usize,
    /// Objects for which only the reasons changed.
    pub reasons: usize,
    /// Objects whose verdict is unchanged.
    pub same: usize,
    /// Compared objects that cannot be fully parsed. They are denied regardless of the policies.
    pub unreadable: usize,
    /// Objects that were not judged, by reason and kind.
    pub not_judged: NotJudged,
}

/// Judges the objects with both versions and builds the report.
#[must_use]
pub fn review(before: &Version, after: &Version, mut objects: Objects) -> ReviewReport {
    let pairs = compare::judged(&mut objects, &before.set, &after.set);
    let mut summary = Summary {
        not_judged: objects.not_judged,
        ..Summary::default()
    };
    let mut turns = Vec::new();
    for pair in &pairs {
        if let Some(why) = pair.passed() {
            report::pass(&mut summary.not_judged, why, &pair.after.subject.kind);
            continue;
        }
        let turn = pair.turn();
        summary.count(pair, turn);
        turns.push((turn, pair));
    }
    // The sort is stable, so objects with the same kind of change keep their order.
    turns.sort_by_key(|(turn, _)| *turn);
    let same = turns.iter().filter(|(turn, _)| *turn == Turn::Same);
    let same = same.map(|(_, it)| (it.source.clone(), Named::from(&it.after.subject)));
    // Without any objects, nothing can be concluded about the limits.
    let effects = match summary.compared {
        0 => Vec::new(),
        _ => compare::effects(after, &pairs),
    };
    let exemptions = compare::exemptions(after);
    let idle = exemptions.filter_map(|it| idle(it, &pairs, objects.now));
    ReviewReport {
        version: VERSION,
        from: before.name.clone(),
        to: after.name.clone(),
        same: same.collect(),
        changes: turns.into_iter().filter_map(change).collect(),
        policies: diff::changed(before, after),
        unused: unused(&effects),
        shadowed: shadowed(&effects),
        exemptions: idle.collect(),
        skipped: objects.skipped,
        failures: objects.failures,
        summary,
    }
}

impl Summary {
    fn count(&mut self, pair: &Pair, turn: Turn) {
        self.compared += 1;
        let counted = match turn {
            Turn::Denied => &mut self.denied,
            Turn::Allowed => &mut self.allowed,
            Turn::Otherwise => &mut self.reasons,
            Turn::Same => &mut self.same,
        };
        *counted += 1;
        let unreadable = |verdict: &Verdict| {
            let mut counting = verdict.counting(Enforcement::Deny);
            counting.any(|it| it.reason == Reason::Unreadable)
        };
        self.unreadable += usize::from(unreadable(&pair.before) || unreadable(&pair.after));
    }
}

fn change((turn, pair): (Turn, &Pair)) -> Option<Change> {
    let change = match turn {
        Turn::Denied => Turned::Denied,
        Turn::Allowed => Turned::Allowed,
        Turn::Otherwise => Turned::Reasons,
        Turn::Same => return None,
    };
    Some(Change {
        source: pair.source.clone(),
        object: Named::from(&pair.after.subject),
        change,
        before: Said::from(&pair.before),
        after: Said::from(&pair.after),
    })
}

impl From<&Verdict> for Said {
    fn from(verdict: &Verdict) -> Self {
        Self {
            decision: verdict.decision.name(),
            violations: verdict.violations.iter().map(Broken::from).collect(),
        }
    }
}

fn unused(effects: &[Effect]) -> Vec<Unused> {
    let unused = effects.iter().filter(|it| it.violated == 0);
    let unused = unused.map(|it| Unused {
        source: it.source.clone(),
        policy: it.policy.clone(),
        clause: it.clause.title(),
    });
    unused.collect()
}

fn shadowed(effects: &[Effect]) -> Vec<Shadowed> {
    let shadowed = effects.iter().filter(|it| it.is_shadowed());
    let shadowed = shadowed.map(|it| Shadowed {
        source: it.source.clone(),
        policy: it.policy.clone(),
        clause: it.clause.title(),
        denied: it.denied,
        beside: it
            .beside
            .iter()
            .map(|(policy, limit)| format!("{} of policy {policy}", titled(limit)))
            .collect(),
    });
    shadowed.collect()
}

/// Reports an Exemption if it has expired, or if it has started and lifts no violation.
fn idle(exemption: &Manifest, pairs: &[Pair], now: Timestamp) -> Option<IdleExemption> {
    let object = &exemption.object;
    let instant = |key| {
        let text = object.spec().get(key).text().ok().flatten();
        text.and_then(|text| text.parse::<Timestamp>().ok())
    };
    let expired = instant("until").is_some_and(|until| until <= now);
    let begun = instant("from").is_some_and(|from| from <= now);
    let lifts = compare::lifted(object, pairs.iter().map(|it| &it.after));
    (expired || (begun && lifts == 0)).then(|| IdleExemption {
        source: Source::from(exemption),
        name: object.reference().name.clone(),
        expired,
        before: compare::lifted(object, pairs.iter().map(|it| &it.before)),
    })
}
