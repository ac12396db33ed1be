//! Finds what was already wrong at the base of a change. Denied chaos is old only while it does the
//! same, and is applied no more than before.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use serde_json::Value;

use super::gate::{Gate, identities};
use super::verdicts::{ClusterVerdicts, LocatedVerdict};
use crate::api::policy::GROUP;
use crate::base::advice::Destination;
use crate::base::object::ObjectRef;
use crate::base::request::Request;
use crate::chaos::Experiment;
use crate::cli::inputs::repository::clusters::ClusterIdentity;
use crate::cli::inputs::repository::pruning::Placed;
use crate::cli::report::backup_defaults::BackupPreview;
use crate::guard::judge::{Decision, Verdict};
use crate::guard::policy::Violation;
use crate::guard::policy::strictness::amount;

/// What an object would do.
pub(super) enum Behavior {
    /// Its faults, which also follow from the objects that it refers to.
    Faults(Box<Experiment>),
    /// Its spec, where the faults are unknown or do not tell all: a run shows nothing of its schedule.
    Spec { spec: Value, is_suspended: bool },
}

impl Behavior {
    /// Returns `None` for an ordinary object.
    pub(super) fn of(request: &Request, verdict: &Verdict) -> Option<Self> {
        if let Some(assessed) =
            verdict.assessment.as_ref().filter(|_| request.target.group != GROUP)
        {
            return Some(Self::Faults(Box::new(assessed.experiment.clone())));
        }
        let mut spec = request.object.as_ref()?.value()["spec"].clone();
        let suspend = spec.as_object_mut().and_then(|fields| fields.remove("suspend"));
        Some(Self::Spec { spec, is_suspended: suspend == Some(Value::Bool(true)) })
    }

    fn does_no_more_than(&self, old: &Self) -> bool {
        match (self, old) {
            (Self::Faults(new), Self::Faults(old)) => {
                new.faults == old.faults
                    && new.schedule == old.schedule
                    && (new.dormant || !old.dormant)
            }
            (
                Self::Spec { spec, is_suspended },
                Self::Spec { spec: earlier, is_suspended: was_suspended },
            ) => spec == earlier && (*is_suspended || !was_suspended),
            _ => false,
        }
    }
}

/// Returns the objects that more deployers or overlays apply than at the base.
pub(super) fn applied_more_often(base: &[Placed], head: &[Placed]) -> BTreeSet<ObjectRef> {
    let [before, after] = [base, head].map(|all| {
        let mut counts = BTreeMap::<&ObjectRef, (usize, usize)>::new();
        for placed in all.iter().filter(|placed| placed.is_applied) {
            let (applied, deployed) = counts.entry(placed.object.reference()).or_default();
            *applied += 1;
            *deployed += usize::from(placed.deployer.is_some());
        }
        counts
    });
    let is_more = |object: &ObjectRef, (applied, deployed): (usize, usize)| {
        let (was_applied, was_deployed) = before.get(object).copied().unwrap_or_default();
        applied > was_applied || deployed > was_deployed
    };
    after
        .into_iter()
        .filter(|(object, counts)| is_more(object, *counts))
        .map(|(object, _)| object.clone())
        .collect()
}

impl Gate<'_> {
    /// Whether an object does no more than it did at the base, where it got the verdict `old`.
    pub(super) fn is_unchanged(&self, old: &LocatedVerdict, new: Option<&Behavior>) -> bool {
        let does_no_more = match (new, &old.behavior) {
            (Some(new), Some(old)) => new.does_no_more_than(old),
            (new, old) => new.is_none() && old.is_none(),
        };
        does_no_more && !self.applied_more.contains(&old.verdict.subject)
    }

    /// Removes the verdicts and notices that are no worse than at the base, and returns their names.
    pub(super) fn take_old_verdicts(
        &self,
        cluster: &mut ClusterVerdicts,
        own: &[&ClusterIdentity],
    ) -> Vec<String> {
        let others = identities(&self.clusters);
        let mut judged = std::mem::take(&mut cluster.judged);
        let mut previews = std::mem::take(&mut cluster.previews);
        let before = |subject: &ObjectRef| {
            let positions =
                cluster.identity.counterparts_for(&subject.namespace, &subject.name, own, &others);
            positions.into_iter().map(|position| &self.clusters[position])
        };
        let is_old = |judged: &mut LocatedVerdict| {
            let subject = &judged.verdict.subject;
            let earlier = || before(subject).flat_map(|old| old.verdicts_on(subject));
            (judged.verdict.decision != Decision::Allow || judged.is_unjudged())
                && (!judged.is_unjudged() || earlier().any(LocatedVerdict::is_unjudged))
                && earlier().any(|old| self.is_unchanged(old, judged.behavior.as_ref()))
                && judged.verdict.violations.iter().all(|violation| {
                    before(subject).any(|old| old.has_violation(subject, violation, cluster))
                })
        };
        let name = |old: LocatedVerdict| {
            let reason =
                old.verdict.violations.first().map_or("NotEvaluated", Violation::reason_name);
            format!("{} ({reason})", old.verdict.subject)
        };
        let mut names: Vec<String> = judged.extract_if(.., is_old).map(name).collect();
        let lacked_backups = |preview: &mut BackupPreview| {
            let subject = preview.object().reference();
            let mut earlier = before(subject).flat_map(|old| &old.previews);
            preview.unprotected(Destination::CURRENT).is_some()
                && earlier.any(|old| {
                    old.object().reference() == subject
                        && old.unprotected(Destination::CURRENT).is_some()
                        && old.summary() == preview.summary()
                })
        };
        names.extend(
            previews
                .extract_if(.., lacked_backups)
                .map(|old| format!("{} (no backup settings)", old.object().reference())),
        );
        cluster.judged = judged;
        cluster.previews = previews;
        names
    }

    /// Removes the failures of inputs that could not be read at the base either, unless they may hide new chaos.
    pub(super) fn take_old_failures(
        &self,
        clusters: &mut [ClusterVerdicts],
        undeployed: &[String],
    ) -> anyhow::Result<BTreeSet<String>> {
        if clusters[0].loaded.failures.is_empty() {
            return Ok(BTreeSet::new());
        }
        let canonical = |file: &String| Path::new(file).canonicalize().ok();
        let judged =
            clusters.iter().flat_map(|cluster| &cluster.judged).map(|judged| &judged.source.file);
        let policies = clusters
            .iter()
            .flat_map(|cluster| cluster.policy_files.manifests())
            .map(|policy| &policy.file);
        let mut understood: BTreeSet<PathBuf> =
            judged.chain(policies).chain(undeployed).filter_map(canonical).collect();
        let earlier: BTreeSet<PathBuf> = self
            .objects
            .set
            .failures
            .iter()
            .filter_map(|failure| canonical(&failure.file))
            .collect();
        understood.retain(|file| !earlier.contains(file));
        if !self.base.checkout.changed_chaos()?.iter().all(|file| understood.contains(file)) {
            return Ok(BTreeSet::new());
        }
        let old = clusters[0].loaded.failures.extract_if(.., |failure| {
            canonical(&failure.file).is_some_and(|file| earlier.contains(&file))
        });
        Ok(old.map(|failure| format!("{} (not judged)", failure.file)).collect())
    }
}

impl ClusterVerdicts {
    pub(super) fn verdicts_on<'v>(
        &'v self,
        subject: &'v ObjectRef,
    ) -> impl Iterator<Item = &'v LocatedVerdict> {
        self.judged.iter().filter(move |judged| judged.verdict.subject == *subject)
    }

    fn target_of(&self, violation: &Violation) -> Option<String> {
        violation.group.map(|id| self.loaded.inventory.group(id).to_string())
    }

    /// Whether this cluster has the violation that `other` has, by at least as much.
    fn has_violation(&self, subject: &ObjectRef, new: &Violation, other: &Self) -> bool {
        let excess = |violation: &Violation| {
            amount(&violation.measured)
                .zip(amount(&violation.permitted))
                .map(|(measured, permitted)| (measured - permitted).abs())
        };
        self.verdicts_on(subject).flat_map(|judged| &judged.verdict.violations).any(|old| {
            (old.reason_name(), &old.limit, &old.exempted_by)
                == (new.reason_name(), &new.limit, &new.exempted_by)
                && old.enforcement >= new.enforcement
                && self.target_of(old) == other.target_of(new)
                && (old.measured == new.measured || excess(old) >= excess(new))
        })
    }
}
