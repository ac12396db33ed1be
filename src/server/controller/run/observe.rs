//! Gathers the inputs of the state machine for one run at one point in time. Inputs that cannot be
//! observed are marked as unavailable.

use std::collections::BTreeSet;
use std::time::Duration;

use futures::future::join_all;

use super::checks::preflight_checks;
use super::choose::{self, SelectionContext};
use super::emergency_stop::{Stops, stop_reason};
use super::policy_recheck::current_denial;
use super::{ReplicaRole, Scheduler, backups, changes, evidence, pending_rules};
use crate::admit::view::View;
use crate::api::experiment::probe::{BreakerSpec, ProbeSpec};
use crate::api::experiment::status::{RunPhase, UndoAction};
use crate::base::object::{Object, ObjectRef};
use crate::base::request::User;
use crate::cluster::k8s::backup_cache::BackupCache;
use crate::cluster::k8s::dynamic::{ApiError, Consistency, kind_ref};
use crate::cluster::k8s::run_target;
use crate::cluster::k8s::stored_runs::{LoadedRun, chaos_object_ref};
use crate::guard::policy::{Requester, Starter, closed_for};
use crate::model::assessment::Assessment;
use crate::model::inventory::{Group, GroupId, Inventory};
use crate::run::evidence::Confirmation;
use crate::run::observed::{
    BackupState, ChaosObjectState, Member, Observation, Observed, ProbeResult, RunReservation,
    RunSubject, SelectedTargets, TargetingError, ToolState, WindowClosure,
};
use crate::run::pin::RUN_UID_LABEL;
use crate::run::{region, target, tool};
use crate::server::probes::{FaultStage, RunProbes};

/// Kinds that a run may create, directly or indirectly, in addition to the objects of chaos tools.
pub(super) const CREATED_KINDS: [(&str, &str, &str); 3] =
    [("networking.k8s.io", "v1", "NetworkPolicy"), ("batch", "v1", "Job"), ("", "v1", "Pod")];

impl Scheduler {
    /// Observes everything that a run depends on.
    pub(super) async fn observe(
        &self,
        loaded: &LoadedRun,
        stops: &Stops,
        role: ReplicaRole,
    ) -> Observed {
        let now = (self.now)();
        let phase = loaded.run.status.phase;
        if phase == RunPhase::Closed {
            return unobserved();
        }
        let spec = &loaded.spec;
        let view = self.views.view(now);
        let inventory = &view.inventory;
        let namespace = &loaded.run.namespace;
        let before = &loaded.run.status.before;
        let group = target::find_for_run(spec, namespace, before, inventory);
        let id = group.clone().ok();
        let pinned = loaded.run.status.pinned.as_deref().unwrap_or_default();
        let cache = self.views.beside();
        let (subject, object, put_back, leftovers, promise, backup) = tokio::join!(
            run_target::observe(&self.client, spec, inventory, group, pinned, now),
            self.observe_chaos_object(loaded),
            self.observe_restored(loaded),
            self.has_leftovers(loaded),
            self.reservations.observe(loaded, &view, now),
            self.observe_backup(loaded, inventory, id, &cache),
        );
        let object = evidence::with_confirmation(&self.client, loaded, object, role).await;
        let subject = self.with_generation(subject, id.map(|id| inventory.group(id)), phase);
        let probes = self.probe_results(loaded, &subject, role).await;
        let chosen = self.choose_targets(loaded, &subject, id, &view).await;
        let members = subject.value().map_or(&[][..], |subject| &subject.members);
        let mut checks = preflight_checks(loaded, inventory, self.skew.ahead());
        checks.extend(Box::pin(self.check_author(loaded, &view)).await);
        checks.extend(Box::pin(self.check_permissions(loaded, members)).await);
        checks.extend(Box::pin(self.observe_undo(loaded)).await);
        let mut observed = Observed {
            started_at: Some(now),
            stopped: stop_reason(stops, spec, namespace, before, inventory),
            closed: id.and_then(|id| self.closed_window(loaded, &view, id)),
            forbidden: current_denial(loaded, &view, &self.account, now),
            checks,
            subject,
            probes,
            probe_failed_at: self.prober.last_failure(&loaded.run.uid),
            backup,
            promise,
            object,
            put_back,
            leftovers,
            last_failure: self.last_failure.get(&loaded.run.uid),
            chosen,
        };
        Box::pin(self.complete_subject(loaded, id, inventory, role, &mut observed)).await;
        observed
    }

    /// Adds what the pods of the target do not show.
    async fn complete_subject(
        &self,
        loaded: &LoadedRun,
        id: Option<GroupId>,
        inventory: &Inventory,
        role: ReplicaRole,
        into: &mut Observed,
    ) {
        if loaded.run.status.phase >= RunPhase::Active {
            run_target::add_job_result(
                &self.client,
                &loaded.spec,
                &loaded.run.namespace,
                &mut into.subject,
            )
            .await;
        }
        let Some(group) = id.map(|id| inventory.group(id)) else { return };
        if region::replica_cluster(&loaded.spec).is_some() {
            self.add_replica_cluster(loaded, group, inventory, role, into).await;
        } else if role == ReplicaRole::Leader {
            self.add_replication(loaded, group, into);
        }
        if role == ReplicaRole::Leader {
            self.regions.update(loaded, into, group, inventory);
        }
    }

    /// Observes the backup. One whose request was permanently rejected counts as failed.
    async fn observe_backup(
        &self,
        loaded: &LoadedRun,
        inventory: &Inventory,
        id: Option<GroupId>,
        cache: &BackupCache,
    ) -> BackupState {
        let Some(group) = id.map(|id| inventory.group(id)) else {
            return BackupState::Unknown("the database is not in the inventory".to_owned());
        };
        let Some(database) = Assessment::of(inventory, group, (self.now)()) else {
            return BackupState::Unknown(format!("{group} is not a recognized database"));
        };
        let found = backups::observe(&self.client, loaded, database, cache).await;
        let refused = self.backup_errors.get(&loaded.run.uid);
        match refused.filter(|_| found == BackupState::Never) {
            Some(message) => BackupState::Failed(message),
            None => found,
        }
    }

    /// Adds the `metadata.generation` of the database in the phases that compare it.
    fn with_generation(
        &self,
        subject: Observation<RunSubject>,
        group: Option<&Group>,
        phase: RunPhase,
    ) -> Observation<RunSubject> {
        let compared = [RunPhase::Reserving, RunPhase::Verifying].contains(&phase);
        match (subject, group) {
            (Observation::Seen(subject), Some(group)) if compared => {
                Observation::Seen(RunSubject {
                    generation: run_target::generation(group, &self.views.beside()),
                    ..subject
                })
            }
            (subject, _) => subject,
        }
    }

    /// Observes the run's chaos object.
    async fn observe_chaos_object(
        &self,
        loaded: &LoadedRun,
    ) -> Observation<Option<ChaosObjectState>> {
        let Some(chaos_object) = &loaded.run.status.chaos_object else {
            return Observation::Seen(None);
        };
        let fence = loaded.run.status.fence.as_deref();
        match self.client.get(&chaos_object_ref(chaos_object)).await {
            Ok(None) => Observation::Seen(None),
            Ok(Some(it)) => {
                let again = self.was_fault_restarted(loaded, &it).await;
                let mut state = tool::object_state(&it, &loaded.run.uid, fence);
                state.again = again;
                state.confirmation = tool::chaos_mesh::error(&it).map(Confirmation::Pending);
                if Box::pin(pending_rules::are_withdrawn(&self.client, &it)).await {
                    state.state = ToolState::Void;
                }
                Observation::Seen(Some(state))
            }
            Err(failure) => Observation::Blind(failure.to_string()),
        }
    }

    /// Whether the chaos tool has started the fault a second time, while it may still be running. A
    /// failed list returns false, and the next reconcile checks again.
    async fn was_fault_restarted(&self, loaded: &LoadedRun, object: &Object) -> bool {
        let live = (RunPhase::Injecting..=RunPhase::Verifying).contains(&loaded.run.status.phase);
        let Some(label) = tool::jobs(object).filter(|_| live) else {
            return false;
        };
        let job_kind = kind_ref("batch", "v1", "Job", &object.reference().namespace);
        let jobs = self.client.list(&job_kind, &label, Consistency::Cached).await;
        jobs.is_ok_and(|jobs| jobs.len() > 1)
    }

    async fn observe_restored(&self, loaded: &LoadedRun) -> Vec<Observation<bool>> {
        let ended = loaded.run.status.phase >= RunPhase::Reverting;
        let observations = loaded.run.status.undo.iter().map(|undo| async move {
            if undo.what == UndoAction::Rank && !ended {
                // The deletion cost does not matter until the run reverts.
                return Observation::Seen(false);
            }
            match changes::is_restored(&self.client, undo, &loaded.run.uid, ended).await {
                Ok(restored) => Observation::Seen(restored),
                Err(failure) => Observation::Blind(failure.to_string()),
            }
        });
        join_all(observations).await
    }

    /// Whether any object other than the chaos object still has the run's label. Checked only while
    /// reverting.
    async fn has_leftovers(&self, loaded: &LoadedRun) -> Observation<bool> {
        if loaded.run.status.phase != RunPhase::Reverting {
            return Observation::Seen(false);
        }
        match self.list_leftovers(loaded).await {
            Ok(leftovers) => Observation::Seen(!leftovers.is_empty()),
            Err(failure) => Observation::Blind(failure.to_string()),
        }
    }

    /// Lists the leftover objects of a run, with their UIDs.
    pub(super) async fn list_leftovers(
        &self,
        loaded: &LoadedRun,
    ) -> Result<Vec<(ObjectRef, String)>, ApiError> {
        let label = format!("{RUN_UID_LABEL}={}", loaded.run.uid);
        let chaos_object = loaded.run.status.chaos_object.as_ref().map(chaos_object_ref);
        let pinned = loaded.run.status.pinned.iter().flatten();
        let namespaces = pinned.map(|it| it.namespace.as_str());
        let namespaces: BTreeSet<&str> =
            namespaces.chain([loaded.run.namespace.as_str()]).collect();
        let kinds = namespaces.iter().flat_map(|namespace| {
            let of = |(group, version, name)| kind_ref(group, version, name, namespace);
            CREATED_KINDS.map(of)
        });
        let lists = kinds.map(|of| {
            let label = &label;
            async move { self.client.list(&of, label, Consistency::Latest).await }
        });
        let mut leftovers = Vec::new();
        for list in join_all(lists).await {
            for object in list? {
                let it = object.reference().clone();
                let pod_phase = object.at(&["status", "phase"]).and_then(|it| it.as_str());
                let done = it.kind == "Pod" && matches!(pod_phase, Some("Succeeded" | "Failed"));
                if Some(&it) != chaos_object.as_ref() && !done {
                    let uid = object.uid().unwrap_or_default().to_owned();
                    leftovers.push((it, uid));
                }
            }
        }
        Ok(leftovers)
    }

    /// Returns the closed policy window that keeps the run from starting or continuing.
    fn closed_window(
        &self,
        loaded: &LoadedRun,
        view: &View,
        group: GroupId,
    ) -> Option<WindowClosure> {
        let starting = loaded.run.status.phase < RunPhase::Injecting;
        let duration = if starting {
            loaded.run.plan.max_remaining(loaded.run.status.phase)
        } else {
            Duration::ZERO
        };
        let object = match &loaded.sanctioned {
            Ok(sanctioned) => sanctioned.judged_object(&loaded.run.namespace, &loaded.run.name),
            Err(_) => loaded.stored.object.reference().clone(),
        };
        let requester = Requester { object: &object, user: &User::named(&self.account) };
        let is_scheduled = starting && loaded.run.spec.tick.is_some();
        let found = closed_for(
            if is_scheduled { Starter::Schedule } else { Starter::Anyone },
            &view.policies,
            requester,
            &view.inventory,
            group,
            ((self.now)(), duration),
        );
        let window = found.into_iter().next()?;
        (starting || window.now).then_some(WindowClosure { why: window.why, halts: window.halts })
    }

    /// Returns the results of the run's probes. Only the leader runs probes.
    async fn probe_results(
        &self,
        loaded: &LoadedRun,
        subject: &Observation<RunSubject>,
        role: ReplicaRole,
    ) -> Vec<ProbeResult> {
        if role == ReplicaRole::Any {
            return Vec::new();
        }
        self.prober.enter_stage(&loaded.run.uid, stage(loaded.run.status.phase));
        let Some((probes, breakers)) = probes_for_phase(loaded) else {
            return Vec::new();
        };
        let primary_was_known = loaded.run.status.primary_told;
        let members =
            subject.value().map_or_else(Vec::new, |it| probe_members(it, primary_was_known));
        let probed = RunProbes {
            uid: &loaded.run.uid,
            namespace: &loaded.run.namespace,
            probes,
            breakers,
            members: &members,
            database: loaded.spec.database.as_ref(),
        };
        self.prober.results_with(&probed, &super::clients::safety_probes(loaded)).await
    }

    async fn choose_targets(
        &self,
        loaded: &LoadedRun,
        subject: &Observation<RunSubject>,
        group: Option<GroupId>,
        view: &View,
    ) -> Option<Result<SelectedTargets, TargetingError>> {
        let status = &loaded.run.status;
        if status.phase != RunPhase::Reserving || status.pinned.is_some() {
            return None;
        }
        let context = SelectionContext {
            view,
            group: group?,
            now: (self.now)(),
            account: &self.account,
            denials: &self.denials,
        };
        let group = view.inventory.group(context.group);
        let subject = Box::pin(self.with_writer_of_proxy(loaded, group, subject.value()?)).await;
        Some(choose::choose(&self.client, loaded, &subject, context).await)
    }
}

/// Returns the members that probes choose from. If the primary was known earlier and is not now,
/// any member may become the next one but none counts as primary: a probe of the primary has no
/// target, and a probe of a replica may use any ready member.
fn probe_members(subject: &RunSubject, primary_was_known: bool) -> Vec<Member> {
    let primary_lost = primary_was_known && !subject.has_primary;
    let members = subject.members.iter().cloned();
    let member = |it: Member| Member { primary: it.primary && !primary_lost, ..it };
    members.map(member).collect()
}

/// Returns whether a phase is before, during or after the fault.
fn stage(phase: RunPhase) -> FaultStage {
    match phase {
        RunPhase::Pending | RunPhase::Preflight | RunPhase::BackingUp | RunPhase::Reserving => {
            FaultStage::Before
        }
        RunPhase::Injecting | RunPhase::Active => FaultStage::During,
        RunPhase::Reverting | RunPhase::Verifying | RunPhase::Closing | RunPhase::Closed => {
            FaultStage::After
        }
    }
}

/// Returns the probes and circuit breakers for the run's phase. Those that can abort a run are
/// evaluated from pre-flight on, so that no fault is injected only to be aborted at once, and so
/// that they have a baseline.
///
/// Returns `None` in phases that need no results. `Verifying` always returns `Some`, because
/// written rows must be read back even if there are no recovery probes.
fn probes_for_phase(loaded: &LoadedRun) -> Option<(Vec<&ProbeSpec>, Vec<&BreakerSpec>)> {
    let spec = &loaded.spec;
    let safety = &spec.safety.probes;
    let breakers = &spec.safety.circuit_breakers;
    let before = spec.preflight.probes.iter().filter(|it| !safety.contains(it));
    Some(match loaded.run.status.phase {
        RunPhase::Preflight => (safety.iter().chain(before).collect(), breakers.iter().collect()),
        RunPhase::BackingUp | RunPhase::Reserving | RunPhase::Injecting | RunPhase::Active => {
            (safety.iter().collect(), breakers.iter().collect())
        }
        RunPhase::Verifying => (spec.recovery.probes.iter().collect(), Vec::new()),
        RunPhase::Pending | RunPhase::Reverting | RunPhase::Closing | RunPhase::Closed => {
            return None;
        }
    })
}

/// Returns an observation in which every input is unavailable.
pub(super) fn unobserved() -> Observed {
    let message = || "not observed".to_owned();
    Observed {
        stopped: None,
        closed: None,
        forbidden: None,
        subject: Observation::Blind(message()),
        checks: Vec::new(),
        probes: Vec::new(),
        probe_failed_at: None,
        started_at: None,
        backup: BackupState::Unknown(message()),
        promise: RunReservation::Unknown(message()),
        object: Observation::Blind(message()),
        put_back: Vec::new(),
        leftovers: Observation::Blind(message()),
        last_failure: None,
        chosen: None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::chaos::ReferencedObjects;
    use crate::cluster::k8s::stored_runs::StoredRun;

    #[test]
    fn replica_is_not_probed_in_place_of_a_lost_primary() {
        let member = Member { ready: true, primary: true, ..Member::default() };
        let primary = |has_primary, primary_was_known| {
            let subject =
                RunSubject { members: vec![member.clone()], has_primary, ..RunSubject::default() };
            probe_members(&subject, primary_was_known)[0].primary
        };
        assert!(primary(true, true) && !primary(false, true));
        // Some databases never report their primary, and then any member may be used.
        assert!(primary(false, false));
    }

    #[test]
    fn written_rows_are_probed_until_recovery() {
        let probe_count = |phase: &str| {
            let write = serde_json::json!({"name": "writes", "sql": {"engine": "PostgreSQL",
                "host": "pg-rw.db", "database": "app", "credentialsSecret": "app", "mode": "WriteThenRead"}});
            let value = serde_json::json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
                "metadata": {"name": "drill-1", "namespace": "db", "uid": "u"},
                "spec": {"experiment": "drill", "frozen": {"hypothesis": "it holds",
                    "workload": {"kind": "StatefulSet", "name": "pg"}, "native": {"podDelete": {}},
                    "safety": {"probes": [write]}}},
                "status": {"phase": phase}});
            let stored = StoredRun::read(Object::new(value).unwrap()).unwrap();
            let loaded = LoadedRun::load(stored, ReferencedObjects::NONE).unwrap();
            probes_for_phase(&loaded).map(|(probes, _)| probes.len())
        };
        assert_eq!(["Preflight", "Active"].map(probe_count), [Some(1), Some(1)]);
        // Write probes are verified in addition to the listed probes.
        assert_eq!(probe_count("Verifying"), Some(0));
        assert_eq!(["Pending", "Reverting", "Closing"].map(probe_count), [None; 3]);
    }
}
