//! JSON output of `review`, from which the other formats are also rendered. The format is a stable
//! API, like that of `check`.

use jiff::Timestamp;
use serde::Serialize;

use super::clauses::limit_title;
use super::compare::{self, ClauseEffect, VerdictChange, VerdictPair};
use super::diff::{self, PolicyChange};
use super::objects::ReviewInputs;
use super::version::PolicyVersion;
use crate::base::advice::Destination;
use crate::base::request::{Request, User};
use crate::base::source::SourceLocation;
use crate::cli::inputs::location::InputFailure;
use crate::cli::inputs::manifest::Manifest;
use crate::cli::report::{Passes, ReportedObject, ReportedViolation, VERSION};
use crate::gate::weakened_policies::WeakenedPolicy;
use crate::guard::judge::Verdict;
use crate::guard::policy::{Enforcement, Reason, Violation};

/// Output of `review --format json`.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ReviewReport {
    /// Version of the report format.
    pub(crate) version: &'static str,
    /// Old version of the policies, as given.
    pub(crate) from: String,
    /// New version of the policies, as given.
    pub(crate) to: String,
    /// Objects whose verdict changed: newly denied ones first, then newly allowed ones.
    pub(crate) changes: Vec<ObjectChange>,
    /// Objects whose verdict is unchanged, for formats that list every object. JSON only counts
    /// them.
    #[serde(skip)]
    pub(crate) same: Vec<(SourceLocation, ReportedObject)>,
    /// Policies and Exemptions that were added, removed or changed.
    pub(crate) policies: Vec<PolicyChange>,
    /// Limits and rules of the new version that no object violates.
    pub(crate) unused: Vec<UnusedClause>,
    /// Limits and rules of the new version that only deny objects that others also deny.
    pub(crate) shadowed: Vec<ShadowedClause>,
    /// Exemptions of the new version that lift no violation.
    pub(crate) exemptions: Vec<IdleExemption>,
    /// Documents in directories that are not Kubernetes objects and were not judged.
    pub(crate) skipped: Vec<SourceLocation>,
    /// Inputs that could not be read.
    pub(crate) failures: Vec<InputFailure>,
    /// Counts.
    pub(crate) summary: ReviewSummary,
}

/// An object whose verdict changed.
#[derive(Debug, Serialize)]
pub(crate) struct ObjectChange {
    /// Source location. The file is empty and the line is 0 for an object from a live cluster.
    pub(crate) source: SourceLocation,
    /// Identity of the object.
    pub(crate) object: ReportedObject,
    /// Kind of change.
    pub(crate) change: ChangeKind,
    /// Verdict of the old version.
    pub(crate) before: VersionVerdict,
    /// Verdict of the new version.
    pub(crate) after: VersionVerdict,
}

/// Kind of change to a verdict.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) enum ChangeKind {
    /// Newly denied.
    Denied,
    /// No longer denied.
    Allowed,
    /// Only the reasons changed.
    Reasons,
}

/// Decision and violations of one version.
#[derive(Debug, Serialize)]
pub(crate) struct VersionVerdict {
    /// `Allow`, `Warn` or `Deny`.
    pub(crate) decision: &'static str,
    /// All violations.
    pub(crate) violations: Vec<ReportedViolation>,
}

/// A limit or rule that no object violates.
#[derive(Debug, Serialize)]
pub(crate) struct UnusedClause {
    /// Source location of the limit or rule.
    pub(crate) source: SourceLocation,
    /// Name of its policy.
    pub(crate) policy: String,
    /// Title of the limit or rule.
    pub(crate) clause: String,
}

/// A limit or rule that is never the only one to deny an object.
#[derive(Debug, Serialize)]
pub(crate) struct ShadowedClause {
    /// Source location of the limit or rule.
    pub(crate) source: SourceLocation,
    /// Name of its policy.
    pub(crate) policy: String,
    /// Title of the limit or rule.
    pub(crate) clause: String,
    /// Number of objects that it denies.
    pub(crate) denied: usize,
    /// Other limits and rules that deny all of these objects; empty if no single one does.
    pub(crate) beside: Vec<String>,
}

/// An Exemption that lifts no violation.
#[derive(Debug, Serialize)]
pub(crate) struct IdleExemption {
    /// Source location of the Exemption.
    pub(crate) source: SourceLocation,
    /// Name of the Exemption.
    pub(crate) name: String,
    /// Whether it has expired. If not, it lifts no violation of the objects that were judged.
    pub(crate) expired: bool,
    /// Number of objects for which an Exemption of this name lifts a violation in the old version.
    pub(crate) before: usize,
}

/// Counts over all objects.
#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ReviewSummary {
    /// Chaos objects that both versions judged.
    pub(crate) compared: usize,
    /// Objects that are newly denied.
    pub(crate) denied: usize,
    /// Objects that are newly allowed.
    pub(crate) allowed: usize,
    /// Objects for which only the reasons changed.
    pub(crate) reasons: usize,
    /// Objects whose verdict is unchanged.
    pub(crate) same: usize,
    /// Compared objects that cannot be fully parsed. They are denied regardless of the policies.
    pub(crate) unreadable: usize,
    /// Objects about which no policy was asked.
    #[serde(flatten)]
    pub(crate) passes: Passes,
}

/// What a review counts, besides the verdicts on chaos.
#[derive(Clone, Copy)]
pub(super) struct ReviewTerms<'w> {
    pub(super) weakened: &'w [WeakenedPolicy],
    /// Whether there is a time at which to judge windows. Otherwise they are only compared.
    pub(super) judges_windows: bool,
    pub(super) destination: &'w Destination,
}

impl<'w> ReviewTerms<'w> {
    /// Adds a newly allowed subject for each weakening that counts, and returns the others.
    fn add_weakenings(self, pairs: &mut Vec<VerdictPair>) -> Vec<&'w WeakenedPolicy> {
        let mut uncounted = Vec::new();
        for weakened in self.weakened {
            let Some(limit) = self.counted_limit(weakened, pairs) else {
                uncounted.push(weakened);
                continue;
            };
            let request = Request::create(weakened.policy.clone(), User::default());
            let violation = Violation {
                policy: weakened.name().to_owned(),
                limit: limit.to_owned(),
                message: weakened.message(),
                ..Violation::new(Reason::PolicyWeakened)
            };
            pairs.push(VerdictPair {
                source: weakened.source.clone(),
                before: Verdict::of(&request, vec![violation]),
                after: Verdict::of(&request, Vec::new()),
            });
        }
        uncounted
    }

    /// Returns the limit under which a weakening counts. It does not if it has a reason, or if a chaos object shows it.
    fn counted_limit(
        self,
        weakened: &'w WeakenedPolicy,
        compared: &[VerdictPair],
    ) -> Option<&'w str> {
        let is_shown = compared.iter().any(|pair| {
            pair.change() == VerdictChange::Allowed
                && pair
                    .before
                    .enforced(Enforcement::Deny)
                    .any(|denial| denial.policy == weakened.name())
        });
        let has_lost = |wanted: &str| weakened.parts.iter().any(|part| part == wanted);
        if weakened.reason.is_some() {
            None
        } else if has_lost("deletions") {
            Some("deletions")
        } else if is_shown {
            None
        } else if weakened.stops_denying {
            Some("enforcement")
        } else if has_lost("windows") && !self.judges_windows {
            Some("windows")
        } else {
            weakened.parts.first().map(|part| part.trim_start_matches("limits."))
        }
    }
}

/// Judges the objects of at least one cluster with both versions, and builds the report.
/// A change that several of them share is reported once.
/// Also returns the weakenings that the report does not count.
pub(super) fn review_clusters<'w>(
    before: &PolicyVersion,
    after: &PolicyVersion,
    mut clusters: Vec<ReviewInputs>,
    terms: ReviewTerms<'w>,
) -> (ReviewReport, Vec<&'w WeakenedPolicy>) {
    let mut pairs: Vec<VerdictPair> = clusters
        .iter_mut()
        .flat_map(|objects| {
            compare::judge_versions(objects, &before.set, &after.set, terms.judges_windows)
        })
        .collect();
    let mut seen = std::collections::BTreeSet::new();
    pairs.retain(|pair| {
        clusters.len() == 1
            || seen.insert((pair.source.to_string(), pair.after.subject.clone(), pair.change()))
    });
    let uncounted = terms.add_weakenings(&mut pairs);
    let objects = clusters.swap_remove(0);
    let mut summary = ReviewSummary { passes: objects.passes, ..ReviewSummary::default() };
    let mut classified = Vec::new();
    for pair in &pairs {
        if let Some(pass) = pair.pass() {
            summary.passes.count(pass, &pair.after.subject.kind);
            continue;
        }
        let verdict_change = pair.change();
        summary.count(pair, verdict_change);
        classified.push((verdict_change, pair));
    }
    // The sort is stable, so objects with the same kind of change keep their order.
    classified.sort_by_key(|(verdict_change, _)| *verdict_change);
    let same =
        classified.iter().filter(|(verdict_change, _)| *verdict_change == VerdictChange::Same);
    let same = same.map(|(_, it)| (it.source.clone(), ReportedObject::from(&it.after.subject)));
    // Without any objects, nothing can be concluded about the limits.
    let effects = match summary.compared {
        0 => Vec::new(),
        _ => compare::effects(after, &pairs),
    };
    let exemptions = compare::exemptions(after);
    let idle = exemptions.filter_map(|it| idle_exemption(it, &pairs, objects.now));
    let report = ReviewReport {
        version: VERSION,
        from: before.name.clone(),
        to: after.name.clone(),
        same: same.collect(),
        changes: classified
            .into_iter()
            .filter_map(|(change, pair)| object_change(change, pair, terms.destination))
            .collect(),
        policies: diff::diff_policies(before, after),
        unused: unused(&effects),
        shadowed: shadowed(&effects),
        exemptions: idle.collect(),
        skipped: objects.skipped,
        failures: objects.failures,
        summary,
    };
    (report, uncounted)
}

impl ReviewSummary {
    fn count(&mut self, pair: &VerdictPair, verdict_change: VerdictChange) {
        self.compared += 1;
        let counted = match verdict_change {
            VerdictChange::Denied => &mut self.denied,
            VerdictChange::Allowed => &mut self.allowed,
            VerdictChange::Otherwise => &mut self.reasons,
            VerdictChange::Same => &mut self.same,
        };
        *counted += 1;
        let unreadable = |verdict: &Verdict| {
            let mut denials = verdict.enforced(Enforcement::Deny);
            denials.any(|it| it.reason == Reason::Unreadable)
        };
        self.unreadable += usize::from(unreadable(&pair.before) || unreadable(&pair.after));
    }
}

fn object_change(
    verdict_change: VerdictChange,
    pair: &VerdictPair,
    destination: &Destination,
) -> Option<ObjectChange> {
    let change = match verdict_change {
        VerdictChange::Denied => ChangeKind::Denied,
        VerdictChange::Allowed => ChangeKind::Allowed,
        VerdictChange::Otherwise => ChangeKind::Reasons,
        VerdictChange::Same => return None,
    };
    Some(ObjectChange {
        source: pair.source.clone(),
        object: ReportedObject::from(&pair.after.subject),
        change,
        before: VersionVerdict::new(&pair.before, destination),
        after: VersionVerdict::new(&pair.after, destination),
    })
}

impl VersionVerdict {
    fn new(verdict: &Verdict, destination: &Destination) -> Self {
        let report = |violation| ReportedViolation::new(violation, destination);
        Self {
            decision: verdict.decision.name(),
            violations: verdict.violations.iter().map(report).collect(),
        }
    }
}

fn unused(effects: &[ClauseEffect]) -> Vec<UnusedClause> {
    // Windows are judged only where the versions differ.
    let is_window = |effect: &ClauseEffect| effect.clause.name.starts_with("windows");
    let unused = effects.iter().filter(|effect| effect.violated == 0 && !is_window(effect));
    let unused = unused.map(|it| UnusedClause {
        source: it.source.clone(),
        policy: it.policy.clone(),
        clause: it.clause.title(),
    });
    unused.collect()
}

fn shadowed(effects: &[ClauseEffect]) -> Vec<ShadowedClause> {
    let shadowed = effects.iter().filter(|it| it.is_shadowed());
    let shadowed = shadowed.map(|it| ShadowedClause {
        source: it.source.clone(),
        policy: it.policy.clone(),
        clause: it.clause.title(),
        denied: it.denied,
        beside: it
            .beside
            .iter()
            .map(|(policy, limit)| format!("{} of policy {policy}", limit_title(limit)))
            .collect(),
    });
    shadowed.collect()
}

/// Reports an Exemption if it has expired, or if it has started and lifts no violation.
fn idle_exemption(
    exemption: &Manifest,
    pairs: &[VerdictPair],
    now: Timestamp,
) -> Option<IdleExemption> {
    let object = &exemption.object;
    let timestamp = |key| {
        let text = object.spec().get(key).string().ok().flatten();
        text.and_then(|text| text.parse::<Timestamp>().ok())
    };
    let expired = timestamp("until").is_some_and(|until| until <= now);
    let started = timestamp("from").is_some_and(|from| from <= now);
    let lifts = compare::count_lifted(object, pairs.iter().map(|it| &it.after));
    (expired || (started && lifts == 0)).then(|| IdleExemption {
        source: SourceLocation::from(exemption),
        name: object.reference().name.clone(),
        expired,
        before: compare::count_lifted(object, pairs.iter().map(|it| &it.before)),
    })
}
