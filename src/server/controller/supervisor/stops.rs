//! Ends the chaos in the scope of each EmergencyStop, and reports the progress in its status.

use std::sync::Arc;
use std::time::Duration;

use tokio::time::sleep;

use super::Supervisor;
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::status::RunPhase;
use crate::api::history::intervention::Intervention;
use crate::api::stop::{EmergencyStopStatus, StopState, StoppedObject};
use crate::base::object::Object;
use crate::chaos::{is_labelled_as_chaos, is_tool_object, is_workload};
use crate::cluster::k8s::chaos::{self, ChaosListing};
use crate::cluster::k8s::dynamic::DynamicClient;
use crate::cluster::k8s::record_pages;
use crate::cluster::k8s::retry::retrying_client;
use crate::cluster::k8s::stored_runs::{self, StoredRun, created, resource_version};
use crate::model::inventory::{ActiveStop, Inventory};
use crate::run::sanctioned::RUN_KIND;
use crate::run::supervise::existing::ExistingChaos;
use crate::run::supervise::replacement::Overdue;
use crate::run::supervise::runs;
use crate::run::supervise::sidecars::FailedPods;
use crate::run::supervise::stop::StopCause;
use crate::run::target::stop_covers;
use crate::server::controller::passes::{Pace, Passes};
use crate::server::controller::queue::{Requeue, hash_of};
use crate::server::controller::run::STOP_POLL_INTERVAL;

/// Maximum number of objects in a status, which must fit into etcd.
const MAX_LISTED_OBJECTS: usize = 500;
/// The webhook writes the stopped objects to the same HistoryPage, at the same time.
const RECORD_ATTEMPTS: u32 = 5;
/// Each pass lists all chaos, and may have to patch a lot of it.
/// On-call follows the status, so the backoff is short.
const PACE: Pace = Pace {
    timeout: Duration::from_mins(10),
    max_backoff: Duration::from_secs(3),
    ..Pace::new("stops", Duration::from_millis(500))
};
/// Interval between passes once everything has stopped. Argo Workflows are not watched.
const RESYNC_INTERVAL: Duration = Duration::from_mins(1);

impl Supervisor {
    pub(super) async fn stop_loop(&self) {
        let stops = self.caches.stops.changes();
        let runs = self.caches.runs.changes();
        let mut passes = Passes::new(PACE, [stops, runs, self.views.changes()]);
        let active = || {
            let snapshot = self.caches.snapshot()?;
            let stops = snapshot.stops.ok().filter(|stops| !stops.is_empty())?;
            Some((stops, snapshot.runs))
        };
        loop {
            let pass = async {
                match active() {
                    None => Requeue::Never,
                    Some((stops, runs)) if self.enforce(&stops, &runs).await => {
                        Requeue::After(RESYNC_INTERVAL)
                    }
                    Some(_) => Requeue::Backoff,
                }
            };
            let inputs = || active().map_or(0, |(stops, runs)| self.inputs(&stops, &runs));
            passes.run(inputs, pass).await;
        }
    }

    /// Lists the EmergencyStops periodically while a chaos tool has a fault in effect.
    pub(super) async fn poll_stops(&self) {
        loop {
            sleep(STOP_POLL_INTERVAL / 4).await;
            let inventory = self.views.view((self.now)()).inventory;
            let mut live = inventory.active().iter().map(|it| &it.experiment);
            if live.any(|it| it.declared && it.object.group != "apps") {
                self.caches.stops.refresh_if_older(STOP_POLL_INTERVAL).await;
            }
        }
    }

    /// Hashes what triggers a pass: the stops, the phases of runs, and the chaos that is watched.
    fn inputs(&self, stops: &[Arc<Object>], runs: &[Arc<StoredRun>]) -> u64 {
        let objects = self.views.whole();
        let is_chaos = |it: &&Arc<Object>| is_tool_object(it) || is_labelled_as_chaos(it);
        let versions: Vec<_> =
            objects.iter().filter(is_chaos).map(|it| resource_version(it)).collect();
        // The status of a workload such as chaoskube changes too often, so only its spec counts.
        let workloads = objects.iter().filter(|it| is_workload(it));
        let generations: Vec<_> = workloads.map(|it| it.generation()).collect();
        let stops: Vec<_> = stops.iter().map(|it| (it.uid(), it.at(&["spec"]))).collect();
        let phases: Vec<_> = runs.iter().map(|it| it.status.phase as u8).collect();
        let live = self.views.view((self.now)()).inventory.active().len();
        hash_of((stops, phases, versions, generations, live))
    }

    /// Enforces all stops once. Returns whether nothing is left to wait for.
    async fn enforce(&self, stops: &[Arc<Object>], runs: &[Arc<StoredRun>]) -> bool {
        // A stop should not wait for the next pass because the API server throttled a list.
        let client = DynamicClient::new(retrying_client(self.client.client(), || ()));
        let listing = Box::pin(chaos::list(&client)).await;
        let view = self.views.view((self.now)());
        let mut is_settled = true;
        for stop in stops {
            // Without an inventory, every scope would cover everything.
            let is_scoped = !ActiveStop::read(stop).covers_everything();
            if is_scoped && view.inventory.unavailable().is_some() {
                is_settled = false;
                continue;
            }
            let status = if ActiveStop::read(stop).is_resume_request() {
                Box::pin(self.resume(stop, &listing, &view.inventory)).await
            } else {
                self.enforce_one(stop, runs, &listing, &view.inventory).await
            };
            is_settled &= status.objects.iter().all(|it| it.state != StopState::Stopping);
            is_settled &= self.update_status(stop, &status).await;
        }
        // The history comes last, so that it delays no stop.
        for stop in stops.iter().filter(|stop| stop.value()["status"].is_null()) {
            Box::pin(self.record(stop)).await;
        }
        is_settled
    }

    /// Adds a new stop to the history, which outlives it. A repeated record is dropped there.
    async fn record(&self, stop: &Object) {
        let Some(time) = created(stop) else { return };
        let mut records = Vec::from_iter(Intervention::of_stop(stop, time));
        for attempt in 1..=RECORD_ATTEMPTS {
            match record_pages::append(&self.client, &mut records).await {
                Ok(()) => return,
                Err(error) if error.is_permanent() || attempt == RECORD_ATTEMPTS => {
                    tracing::error!(stop = %stop.reference(), %error, "failed to add an EmergencyStop to the history");
                    return;
                }
                Err(_) => {}
            }
        }
    }

    async fn enforce_one(
        &self,
        stop: &Object,
        runs: &[Arc<StoredRun>],
        listing: &ChaosListing,
        inventory: &Inventory,
    ) -> EmergencyStopStatus {
        let existing = ExistingChaos::find(listing.objects.iter(), inventory);
        let scope = ActiveStop::read(stop);
        let targets = existing.covered_by(&scope, inventory);
        let cause = StopCause::of_stop(stop);
        let current = chaos::stop(&self.client, &existing, &targets, &cause).await;
        let mut current: Vec<_> = current.into_iter().map(|(progress, _)| progress).collect();
        for it in &targets {
            let message = format!("this chaos is in the scope of {scope}");
            drop(self.events.emit(it.object, "EmergencyStop", stop.uid(), &message));
        }
        let mut earlier = stored_runs::status::<EmergencyStopStatus>(stop).objects;
        earlier.retain(|it| it.kind != RUN_KIND);
        earlier.extend(chaos::stopped_by(&existing, &stop.reference().name));
        let failed =
            FailedPods::find(&existing, |chaos| chaos.is_covered_by(&scope, inventory), &earlier);
        let mut unlisted = listing.errors.clone();
        current.extend(chaos::stuck_pods(&self.client, &failed, &mut unlisted).await);
        let mut objects = chaos::with_earlier(current, earlier, &existing, unlisted.is_empty());

        let since = created(stop);
        let now = (self.now)();
        Overdue { existing: &existing, since: since.unwrap_or(now), now }
            .advise(&mut objects, inventory);
        let is_affected = |run: &&Arc<StoredRun>| {
            let ended = run.status.timeline.last().map(|it| it.at.0);
            let by_stop = run.status.reason.as_deref() == Some("EmergencyStop") && ended >= since;
            let spec = run.experiment();
            (run.status.phase != RunPhase::Closed || by_stop)
                && spec.is_some_and(|spec| {
                    stop_covers(stop, spec, run.namespace(), &run.status.before, inventory)
                })
        };
        let runs: Vec<_> = runs.iter().filter(is_affected).collect();
        let of_runs =
            runs.iter().map(|it| runs::progress(it.object.reference(), &it.status, &objects));
        objects.extend(of_runs.collect::<Vec<_>>());
        objects.sort_by_key(|it| (it.state, it.reference()));
        let [stopping, stopped] = count_progress(&objects, &runs);
        let has_stopped = objects.iter().all(|it| it.state == StopState::Stopped);
        objects.truncate(MAX_LISTED_OBJECTS);
        EmergencyStopStatus {
            stopping,
            stopped,
            since: since.map(Rfc3339Time),
            complete: Some(has_stopped && unlisted.is_empty()),
            objects,
            unlisted,
        }
    }

    /// Writes the status of a stop if it has changed. Returns whether the stored one is current.
    async fn update_status(&self, stop: &Object, status: &EmergencyStopStatus) -> bool {
        let before: Option<EmergencyStopStatus> = stored_runs::status(stop);
        if before.as_ref() == Some(status) {
            return true;
        }
        let written = self.client.write_status(stop, &serde_json::json!(status)).await;
        if let Err(failure) = &written {
            tracing::debug!(stop = %stop.reference(), %failure, "failed to update EmergencyStop status");
        }
        written.is_ok()
    }
}

/// Counts what is still stopping, and what has stopped. A run stands for its chaos object.
fn count_progress(objects: &[StoppedObject], runs: &[&Arc<StoredRun>]) -> [u32; 2] {
    let of_tools = objects
        .iter()
        .filter(|entry| entry.kind != RUN_KIND)
        .filter(|entry| !runs.iter().any(|run| runs::is_object_of(&run.status, entry)))
        .map(|entry| entry.state == StopState::Stopped);
    let of_runs = runs.iter().map(|run| run.status.phase == RunPhase::Closed);
    let mut counts = [0, 0];
    for has_stopped in of_tools.chain(of_runs) {
        counts[usize::from(has_stopped)] += 1;
    }
    counts
}
