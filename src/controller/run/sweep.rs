//! Cleans up after runs that are over or deleted. Chaos left behind by others is reported but not
//! deleted.

use std::collections::BTreeMap;
use std::time::Duration;

use futures::future::{OptionFuture, join_all};

use super::Scheduler;
use super::changes::{CHANGED, CHANGED_BY, restore};
use super::control_loop::Seen;
use super::metrics::orphans;
use super::observe::MADE;
use super::stopped::covers;
use crate::fault::PROGRAM_LABELS;
use crate::k8s::dynamic::{Age, Failure, kind};
use crate::k8s::stored_runs;
use crate::k8s::stored_runs::{RUN, STOP, Stored, created, own};
use crate::k8s::view::View;
use crate::object::Object;
use crate::policy::spec::values::Moment;
use crate::run::pin;
use crate::run::pin::{RUN_NAMESPACE, RUN_UID};
use crate::run::spec::status::PhaseWord;
use crate::run::spec::stop::EmergencyStopStatus;

/// Age at which chaos left behind by others is reported.
const OLD: Duration = Duration::from_hours(1);

/// Number of leftover objects, by kind.
pub(super) type Left = BTreeMap<String, u32>;

/// API version of the chaos tools' kinds.
const VERSION: &str = "v1alpha1";

impl Scheduler {
    /// Finds and cleans up leftover objects.
    pub(super) async fn sweep(&self, seen: &Seen) {
        let tools = pin::kinds().map(|(group, name)| (group, VERSION, name));
        let made = MADE.into_iter().chain(tools).map(|of| (of, RUN_UID));
        let marked = made.chain(CHANGED.map(|of| (of, CHANGED_BY)));
        let lists = marked.map(|((group, version, name), mark)| async move {
            let of = kind((group, version), name, "");
            let list = self.reach.list(&of, mark, Age::AtHand).await;
            list.map(|list| (mark, list))
        });
        let mut left = Left::default();
        for list in join_all(lists).await {
            match list {
                Ok((mark, objects)) => {
                    for object in &objects {
                        self.sweep_one((object, mark), seen, &mut left).await;
                    }
                }
                Err(failure) => {
                    tracing::debug!(%failure, "failed to list leftover objects of ExperimentRuns")
                }
            }
        }
        self.tell_of_others(&mut left).await;
        orphans(&left);
    }

    /// Deletes an object that a finished or deleted run created, or restores one that it changed.
    async fn sweep_one(&self, (object, mark): (&Object, &str), seen: &Seen, left: &mut Left) {
        let uid = object.label(mark).unwrap_or_default();
        let open = |run: &&Stored| run.uid() == uid && run.status.phase != PhaseWord::Closed;
        if seen.runs.iter().any(|run| open(&run)) {
            return;
        }
        let it = object.reference();
        // The snapshot may be older than the run, so get the run again before deleting anything.
        match self.is_open(object, uid).await {
            Ok(false) => {}
            Ok(true) => return,
            Err(failure) => {
                tracing::warn!(object = %it, %failure, "failed to look up the ExperimentRun that owns a leftover object");
                return;
            }
        }
        let uid = object.uid().unwrap_or_default();
        let swept = match mark {
            CHANGED_BY => restore(&self.reach, object).await,
            _ => self.reach.delete(it, uid, None).await,
        };
        // An object that is still terminating from an earlier deletion is blocked by someone else.
        let held = mark != CHANGED_BY && object.is_leaving();
        match swept {
            Ok(()) if held => *left.entry(it.kind.clone()).or_default() += 1,
            Ok(()) => {
                tracing::warn!(object = %it, mark, "deleted or restored leftover object of a finished ExperimentRun")
            }
            Err(failure) => {
                *left.entry(it.kind.clone()).or_default() += 1;
                tracing::warn!(object = %it, %failure, "failed to delete or restore leftover object of an ExperimentRun");
            }
        }
    }

    /// Whether the run that owns an object is currently open.
    async fn is_open(&self, object: &Object, uid: &str) -> Result<bool, Failure> {
        let it = object.reference();
        let place = object.annotation(RUN_NAMESPACE).unwrap_or(&it.namespace);
        let name = object.label(pin::RUN).unwrap_or(&it.name);
        let found = self.reach.get(&own(RUN, (place, name))).await?;
        let Some(found) = found.filter(|it| it.uid() == Some(uid)) else {
            return Ok(false);
        };
        let stored = Stored::read(found).map_err(Failure::Silent)?;
        Ok(stored.status.phase != PhaseWord::Closed)
    }

    /// Emits Events for old objects that are labelled as chaos and belong to no run.
    async fn tell_of_others(&self, left: &mut Left) {
        let now = (self.now)();
        let kinds = MADE.iter().take(2);
        let labelled = |of: (&'static str, &'static str, &'static str)| {
            PROGRAM_LABELS.iter().map(move |label| (of, *label))
        };
        let pairs: Vec<_> = kinds.copied().flat_map(labelled).collect();
        for ((group, version, name), label) in pairs {
            let of = kind((group, version), name, "");
            let Ok(found) = self.reach.list(&of, label, Age::AtHand).await else {
                continue;
            };
            for object in found.iter().filter(|it| it.label(RUN_UID).is_none()) {
                let made = created(object).unwrap_or(now);
                let age = Duration::try_from(now.duration_since(made)).unwrap_or_default();
                if age >= OLD {
                    *left.entry(name.to_owned()).or_default() += 1;
                    let message =
                        format!("labelled as chaos by {label} and still present after {age:?}");
                    let telling = self.tell(object, ("ChaosLeftBehind", &message));
                    // Emit one at a time, because there may be many.
                    drop(OptionFuture::from(telling).await);
                }
            }
        }
    }

    /// Updates the status of each EmergencyStop with the runs that it has stopped.
    pub(super) async fn tell_stops(&self, seen: &Seen, view: &View) {
        let Ok(stops) = &seen.stops else {
            return;
        };
        for stop in stops {
            let after = told(stop, seen, view);
            let before: Option<EmergencyStopStatus> = stored_runs::status(stop);
            if before.as_ref() == Some(&after) {
                continue;
            }
            let Ok(status) = serde_json::to_value(&after) else {
                continue;
            };
            if let Err(failure) = self.reach.write_status(stop, &status).await {
                tracing::debug!(kind = STOP, %failure, "failed to update EmergencyStop status");
            }
        }
    }
}

/// Computes the status of an EmergencyStop.
fn told(stop: &Object, seen: &Seen, view: &View) -> EmergencyStopStatus {
    let since = created(stop);
    let in_scope = |run: &&Stored| {
        let spec = run.experiment();
        spec.is_some_and(|spec| covers(stop, (spec, run.namespace()), &view.inventory))
    };
    let by_it = |run: &&Stored| {
        let ended = run.status.timeline.last().map(|it| it.at.0);
        run.status.reason.as_deref() == Some("EmergencyStop") && ended >= since
    };
    let runs = || seen.runs.iter().filter(in_scope);
    let open = runs()
        .filter(|run| run.status.phase != PhaseWord::Closed)
        .count();
    let over = runs().filter(|run| run.status.phase == PhaseWord::Closed);
    let over = over.filter(by_it).count();
    EmergencyStopStatus {
        stopping: u32::try_from(open).unwrap_or(u32::MAX),
        stopped: u32::try_from(over).unwrap_or(u32::MAX),
        since: since.map(Moment),
    }
}
