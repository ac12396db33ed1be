//! Cleans up after runs that are over or deleted. Chaos left behind by others is reported but not
//! deleted.

use std::collections::BTreeMap;
use std::time::Duration;

use futures::future::{OptionFuture, join_all};

use super::Scheduler;
use super::changes::{CHANGED_BY, CHANGED_KINDS, restore};
use super::control_loop::RunSnapshot;
use super::emergency_stop::covers;
use super::metrics::record_orphans;
use super::observe::CREATED_KINDS;
use crate::fault::PROGRAM_LABELS;
use crate::k8s::dynamic::{ApiError, Consistency, kind_ref};
use crate::k8s::stored_runs;
use crate::k8s::stored_runs::{EMERGENCY_STOP, RUN_KIND, StoredRun, created, firebreak_ref};
use crate::k8s::view::View;
use crate::object::Object;
use crate::policy::spec::values::Rfc3339Time;
use crate::run::pin;
use crate::run::pin::{RUN_NAMESPACE_ANNOTATION, RUN_UID_LABEL};
use crate::run::spec::status::RunPhase;
use crate::run::spec::stop::EmergencyStopStatus;

/// Age at which chaos left behind by others is reported.
const FOREIGN_LEFTOVER_AGE: Duration = Duration::from_hours(1);

/// Number of leftover objects, by kind.
pub(super) type LeftoverCounts = BTreeMap<String, u32>;

/// API version of the chaos tools' kinds.
const TOOL_API_VERSION: &str = "v1alpha1";

impl Scheduler {
    /// Finds and cleans up leftover objects.
    pub(super) async fn sweep(&self, snapshot: &RunSnapshot) {
        let tools = pin::kinds().map(|(group, name)| (group, TOOL_API_VERSION, name));
        let created_kinds = CREATED_KINDS
            .into_iter()
            .chain(tools)
            .map(|resource| (resource, RUN_UID_LABEL));
        let marked = created_kinds.chain(CHANGED_KINDS.map(|resource| (resource, CHANGED_BY)));
        let lists = marked.map(|((group, version, name), mark)| async move {
            let resource = kind_ref(group, version, name, "");
            let list = self.client.list(&resource, mark, Consistency::Cached).await;
            list.map(|list| (mark, list))
        });
        let mut leftovers = LeftoverCounts::default();
        for list in join_all(lists).await {
            match list {
                Ok((mark, objects)) => {
                    for object in &objects {
                        self.sweep_one(object, mark, snapshot, &mut leftovers).await;
                    }
                }
                Err(failure) => {
                    tracing::debug!(%failure, "failed to list leftover objects of ExperimentRuns");
                }
            }
        }
        self.report_foreign_leftovers(&mut leftovers).await;
        record_orphans(&leftovers);
    }

    /// Deletes an object that a finished or deleted run created, or restores one that it changed.
    async fn sweep_one(
        &self,
        object: &Object,
        mark: &str,
        snapshot: &RunSnapshot,
        leftovers: &mut LeftoverCounts,
    ) {
        let uid = object.label(mark).unwrap_or_default();
        let open = |run: &&StoredRun| run.uid() == uid && run.status.phase != RunPhase::Closed;
        if snapshot.runs.iter().any(|run| open(&run)) {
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
        let result = match mark {
            CHANGED_BY => restore(&self.client, object).await,
            _ => self.client.delete(it, uid, None).await,
        };
        // An object that is still terminating from an earlier deletion is blocked by someone else.
        let stuck = mark != CHANGED_BY && object.is_terminating();
        match result {
            Ok(()) if stuck => *leftovers.entry(it.kind.clone()).or_default() += 1,
            Ok(()) => {
                tracing::warn!(object = %it, mark, "deleted or restored leftover object of a finished ExperimentRun");
            }
            Err(failure) => {
                *leftovers.entry(it.kind.clone()).or_default() += 1;
                tracing::warn!(object = %it, %failure, "failed to delete or restore leftover object of an ExperimentRun");
            }
        }
    }

    /// Whether the run that owns an object is currently open.
    async fn is_open(&self, object: &Object, uid: &str) -> Result<bool, ApiError> {
        let it = object.reference();
        let namespace = object
            .annotation(RUN_NAMESPACE_ANNOTATION)
            .unwrap_or(&it.namespace);
        let name = object.label(pin::RUN_LABEL).unwrap_or(&it.name);
        let found = self
            .client
            .get(&firebreak_ref(RUN_KIND, namespace, name))
            .await?;
        let Some(found) = found.filter(|it| it.uid() == Some(uid)) else {
            return Ok(false);
        };
        let stored = StoredRun::read(found).map_err(ApiError::Unavailable)?;
        Ok(stored.status.phase != RunPhase::Closed)
    }

    /// Emits Events for old objects that are labelled as chaos and belong to no run.
    async fn report_foreign_leftovers(&self, leftovers: &mut LeftoverCounts) {
        let now = (self.now)();
        let kinds = CREATED_KINDS.iter().take(2);
        let labelled = |resource: (&'static str, &'static str, &'static str)| {
            PROGRAM_LABELS.iter().map(move |label| (resource, *label))
        };
        let pairs: Vec<_> = kinds.copied().flat_map(labelled).collect();
        for ((group, version, name), label) in pairs {
            let resource = kind_ref(group, version, name, "");
            let Ok(found) = self
                .client
                .list(&resource, label, Consistency::Cached)
                .await
            else {
                continue;
            };
            for object in found.iter().filter(|it| it.label(RUN_UID_LABEL).is_none()) {
                let created_at = created(object).unwrap_or(now);
                let age = Duration::try_from(now.duration_since(created_at)).unwrap_or_default();
                if age >= FOREIGN_LEFTOVER_AGE {
                    *leftovers.entry(name.to_owned()).or_default() += 1;
                    let message =
                        format!("labelled as chaos by {label} and still present after {age:?}");
                    let emitting = self.emit_event(object, "ChaosLeftBehind", &message);
                    // Emit one at a time, because there may be many.
                    drop(OptionFuture::from(emitting).await);
                }
            }
        }
    }

    /// Updates the status of each EmergencyStop with the runs that it has stopped.
    pub(super) async fn update_stop_statuses(&self, snapshot: &RunSnapshot, view: &View) {
        let Ok(stops) = &snapshot.stops else {
            return;
        };
        for stop in stops {
            let after = stop_status(stop, snapshot, view);
            let before: Option<EmergencyStopStatus> = stored_runs::status(stop);
            if before.as_ref() == Some(&after) {
                continue;
            }
            let Ok(status) = serde_json::to_value(&after) else {
                continue;
            };
            if let Err(failure) = self.client.write_status(stop, &status).await {
                tracing::debug!(kind = EMERGENCY_STOP, %failure, "failed to update EmergencyStop status");
            }
        }
    }
}

/// Computes the status of an EmergencyStop.
fn stop_status(stop: &Object, snapshot: &RunSnapshot, view: &View) -> EmergencyStopStatus {
    let since = created(stop);
    let in_scope = |run: &&StoredRun| {
        let spec = run.experiment();
        spec.is_some_and(|spec| covers(stop, spec, run.namespace(), &view.inventory))
    };
    let ended_by_stop = |run: &&StoredRun| {
        let ended = run.status.timeline.last().map(|it| it.at.0);
        run.status.reason.as_deref() == Some("EmergencyStop") && ended >= since
    };
    let runs = || snapshot.runs.iter().filter(in_scope);
    let open = runs()
        .filter(|run| run.status.phase != RunPhase::Closed)
        .count();
    let closed = runs().filter(|run| run.status.phase == RunPhase::Closed);
    let closed = closed.filter(ended_by_stop).count();
    EmergencyStopStatus {
        stopping: u32::try_from(open).unwrap_or(u32::MAX),
        stopped: u32::try_from(closed).unwrap_or(u32::MAX),
        since: since.map(Rfc3339Time),
    }
}
