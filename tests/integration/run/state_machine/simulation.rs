//! Simulated cluster with a manual clock: one database, a chaos tool with selectable behaviour, a
//! compare-and-swap status store, and a webhook that prevents a second injection.

use std::time::Duration;

use firebreak::api::common::values::{DurationString, Rfc3339Time};
use firebreak::api::experiment::native::NativeSpec;
use firebreak::api::experiment::run::ExperimentRunSpec;
use firebreak::api::experiment::sanctioned::{
    BackupSpec, PreRunBackup, RecoverySpec, SanctionedExperimentSpec,
};
use firebreak::api::experiment::status::{
    ChaosObject, CheckOutcome, ExperimentRunStatus, RunPhase, UndoAction, UndoStatus,
};
use firebreak::base::object::Object;
use firebreak::chaos;
use firebreak::chaos::{Experiment, ReferencedObjects};
use firebreak::run::effect::RunEffect;
use firebreak::run::evidence::Confirmation;
use firebreak::run::observed::{
    BackupState, ChaosObjectState, Check, Member, Observation, Observed, ProbeResult,
    RunReservation, RunSubject, SelectedTargets, TargetingError, ToolState, WindowClosure,
};
use firebreak::run::plan::{InjectionEvidence, Plan};
use firebreak::run::replication::ReplicationHealth;
use firebreak::run::state::Run;
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

/// The injected fault.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Fault {
    /// A chaos object kills a pod.
    Kill,
    /// A chaos object makes a pod fail for a minute.
    Failure,
    /// A chaos object delays packets for a minute.
    Delay,
    /// firebreak deletes a pod itself.
    Native,
    /// firebreak isolates a pod for a minute with a NetworkPolicy, which only firebreak removes.
    Partition,
    /// The workload is scaled down by one pod for a minute.
    Scale,
    /// The node of a pod is cordoned for a minute.
    Cordon,
    /// A ChaosEngine deletes a pod, and gives its verdict after [`ENGINE_TIME`].
    Engine,
}

/// Time that Litmus spends on its interval and its checks after a deletion.
const ENGINE_TIME: Duration = Duration::from_secs(80);

impl Fault {
    pub(crate) const ALL: [Self; 8] = [
        Self::Kill,
        Self::Failure,
        Self::Delay,
        Self::Native,
        Self::Partition,
        Self::Scale,
        Self::Cordon,
        Self::Engine,
    ];

    fn chaos(self) -> Value {
        let (kind, mut spec) = match self {
            Self::Kill | Self::Native => ("PodChaos", json!({"action": "pod-kill"})),
            Self::Failure | Self::Scale => {
                ("PodChaos", json!({"action": "pod-failure", "duration": "60s"}))
            }
            Self::Delay | Self::Partition | Self::Cordon => (
                "NetworkChaos",
                json!({"action": "delay", "duration": "60s", "delay": {"latency": "100ms"}}),
            ),
            Self::Engine => {
                let env = [
                    ("TARGET_PODS", "pg-1"),
                    ("TOTAL_CHAOS_DURATION", "15"),
                    ("CHAOS_INTERVAL", "15"),
                ];
                let env = env.map(|(name, value)| json!({"name": name, "value": value}));
                return json!({"apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosEngine",
                    "metadata": {"name": "it", "namespace": "db"},
                    "spec": {"engineState": "active", "appinfo": {"appns": "db", "applabel": "app=pg", "appkind": "statefulset"},
                        "experiments": [{"name": "pod-delete", "spec": {"components": {"env": env}}}]}});
            }
        };
        spec["mode"] = json!("all");
        spec["selector"] = json!({"pods": {"db": ["pg-1"]}});
        json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": kind,
            "metadata": {"name": "it", "namespace": "db"}, "spec": spec})
    }

    fn experiment(self) -> Experiment {
        let object = Object::new(self.chaos()).unwrap();
        let read = chaos::read(&object, ReferencedObjects::NONE);
        read.unwrap().unwrap()
    }

    fn has_object(self) -> bool {
        !matches!(self, Self::Native) && self.undo().is_empty()
    }

    /// Whether firebreak injects the fault without a chaos tool.
    fn is_native(self) -> bool {
        !self.has_object() || self == Self::Partition
    }

    /// Returns the changes that must be reverted.
    fn undo(self) -> Vec<UndoStatus> {
        let undo = |what, kind: &str, replicas| UndoStatus {
            what,
            api_version: "v1".to_owned(),
            kind: kind.to_owned(),
            namespace: String::new(),
            name: "it".to_owned(),
            replicas,
            done: false,
        };
        match self {
            Self::Scale => vec![undo(UndoAction::Scale, "StatefulSet", Some(3))],
            Self::Cordon => vec![undo(UndoAction::Uncordon, "Node", None)],
            Self::Kill
            | Self::Failure
            | Self::Delay
            | Self::Native
            | Self::Partition
            | Self::Engine => Vec::new(),
        }
    }
}

/// Behaviour of the chaos tool.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ToolBehavior {
    /// Works correctly.
    Good,
    /// Is not running.
    Away,
    /// Reports the fault as injected, but does nothing.
    Lies,
    /// Injects the fault, but ignores requests to stop it.
    Deaf,
    /// Its controller runs, but cannot reach its daemon to inject or recover.
    NoDaemon,
    /// Fails to inject the fault.
    Fails,
}

impl ToolBehavior {
    pub(crate) const ALL: [Self; 5] = [Self::Good, Self::Away, Self::Lies, Self::Deaf, Self::Fails];
}

/// A simulated chaos object.
#[derive(Debug, Clone)]
#[expect(clippy::struct_excessive_bools, reason = "each flag is set independently")]
struct FakeChaosObject {
    uid: u32,
    fence: String,
    /// Current value of the fence annotation.
    fence_annotation: String,
    started_at: Option<Timestamp>,
    acted: bool,
    stopped: bool,
    /// Whether it ran to its end.
    completed: bool,
    deleting: bool,
}

/// State of the simulation.
#[derive(Debug, Clone)]
#[expect(clippy::struct_excessive_bools, reason = "each flag is toggled independently")]
pub(crate) struct Simulation {
    pub(crate) now: Timestamp,
    /// Seconds by which the controller's clock is ahead.
    pub(crate) clock_skew: i64,
    pub(crate) run: Run,
    pub(crate) version: u64,
    pub(crate) fault: Fault,
    pub(crate) tool: ToolBehavior,
    pub(crate) members: Vec<Member>,
    /// Index of a member that was permanently removed.
    pub(crate) removed_member: Option<usize>,
    ready_at: Vec<Option<Timestamp>>,
    uids: u32,
    object: Option<FakeChaosObject>,
    /// Whether the chaos object was paused externally.
    paused: bool,
    /// Whether a native change has not been reverted yet.
    changed: bool,
    /// Number of injections: admitted chaos objects, pod deletions and native changes.
    pub(crate) injected: u32,
    /// Number of times that the fault hit a pod.
    pub(crate) pod_hits: u32,
    pub(crate) reserved: bool,
    pub(crate) denies_reservation: bool,
    /// Whether ledger requests get no response.
    pub(crate) ledgers_unresponsive: bool,
    /// Whether the API server rejects creating objects and applying native changes.
    pub(crate) rejects_writes: bool,
    /// Reason why no target can be selected or hit.
    pub(crate) refusal: Option<TargetingError>,
    pub(crate) forbidden: bool,
    /// Name and result of an additional pre-flight check.
    pub(crate) check: (String, CheckOutcome),
    pub(crate) unhealthy: bool,
    pub(crate) other_node_failing: bool,
    pub(crate) lag: Option<Duration>,
    pub(crate) replication: Option<ReplicationHealth>,
    pub(crate) backup: Option<Timestamp>,
    /// Whether `backup` was requested by the run.
    backed_up: bool,
    /// Whether the primary is unknown.
    pub(crate) primary_unknown: bool,
    pub(crate) backup_fails: bool,
    pub(crate) stopped: bool,
    pub(crate) closed: Option<WindowClosure>,
    pub(crate) api_unreachable: bool,
    /// Whether only the chaos object is unreadable.
    pub(crate) object_unreadable: bool,
    pub(crate) busy: bool,
    pub(crate) probe: CheckOutcome,
    pub(crate) rows_lost: bool,
    /// Whether the tool has started the fault a second time.
    pub(crate) tool_restarted: bool,
    /// The tool's own verdict, if it is a failure.
    pub(crate) verdict: Option<String>,
    /// What firebreak finds when it looks for the fault's effect.
    pub(crate) confirmation: Option<Confirmation>,
    /// `metadata.generation` of the database.
    pub(crate) generation: i64,
    /// Time that a member takes to recover.
    pub(crate) recovery_time: Duration,
    pub(crate) notifications: Vec<String>,
    pub(crate) phases: Vec<RunPhase>,
}

pub(crate) fn seconds(count: u64) -> Duration {
    Duration::from_secs(count)
}

/// Returns a newly created run.
fn run(fault: Fault, backup: PreRunBackup, now: Timestamp) -> Run {
    let spec = SanctionedExperimentSpec {
        hypothesis: "the database recovers".to_owned(),
        native: fault.is_native().then(NativeSpec::default),
        backup: BackupSpec { before: backup, ..BackupSpec::default() },
        recovery: RecoverySpec {
            deadline: Some(DurationString(seconds(120))),
            ..RecoverySpec::default()
        },
        ..SanctionedExperimentSpec::default()
    };
    Run {
        namespace: "db".to_owned(),
        name: "drill-1".to_owned(),
        uid: "run".to_owned(),
        created: now,
        deleting: false,
        stop_reason: None,
        held: false,
        plan: Plan::new(&spec, &fault.experiment()),
        spec: ExperimentRunSpec {
            experiment: "drill".to_owned(),
            tick: Some(Rfc3339Time(now)),
            ..ExperimentRunSpec::default()
        },
        unapproved: false,
        unreadable: None,
        status: ExperimentRunStatus::default(),
    }
}

impl Simulation {
    pub(crate) fn new(fault: Fault, backup: PreRunBackup) -> Self {
        let now: Timestamp = "2026-10-01T10:00:00Z".parse().unwrap();
        let run = run(fault, backup, now);
        let member = |index: u32| Member {
            namespace: "db".to_owned(),
            name: format!("pg-{index}"),
            uid: format!("uid-{index}"),
            node: format!("node-{index}"),
            ip: String::new(),
            container: "postgres".to_owned(),
            ready: true,
            hidden: false,
            restarts: 0,
            primary: index == 0,
        };
        Self {
            now,
            clock_skew: 0,
            run,
            version: 0,
            fault,
            tool: ToolBehavior::Good,
            members: (0..3).map(member).collect(),
            removed_member: None,
            ready_at: vec![None; 3],
            uids: 3,
            object: None,
            paused: false,
            changed: false,
            injected: 0,
            pod_hits: 0,
            reserved: false,
            denies_reservation: false,
            ledgers_unresponsive: false,
            rejects_writes: false,
            refusal: None,
            forbidden: false,
            check: ("Engine".to_owned(), CheckOutcome::Good),
            unhealthy: false,
            other_node_failing: false,
            lag: None,
            replication: None,
            backup: None,
            backed_up: false,
            primary_unknown: false,
            backup_fails: false,
            stopped: false,
            closed: None,
            api_unreachable: false,
            object_unreadable: false,
            busy: false,
            probe: CheckOutcome::Good,
            rows_lost: false,
            tool_restarted: false,
            verdict: None,
            confirmation: None,
            generation: 1,
            recovery_time: seconds(20),
            notifications: Vec::new(),
            phases: Vec::new(),
        }
    }

    /// Returns the time on the controller's clock.
    pub(crate) fn clock(&self) -> Timestamp {
        self.now + SignedDuration::from_secs(self.clock_skew)
    }

    /// Advances time, letting members recover and the tool act.
    pub(crate) fn advance_time(&mut self, time: Duration) {
        self.now += time;
        for index in 0..self.members.len() {
            if self.ready_at[index].is_some_and(|at| self.now >= at) {
                self.ready_at[index] = None;
                self.members[index].ready = true;
            }
        }
        self.step_tool();
    }

    fn step_tool(&mut self) {
        let tool = self.tool;
        let fault = self.fault;
        let now = self.now;
        let lasts = self.run.plan.lasts.or((fault == Fault::Engine).then_some(ENGINE_TIME));
        let Some(object) = &mut self.object else {
            return;
        };
        if matches!(tool, ToolBehavior::Away | ToolBehavior::NoDaemon) {
            return;
        }
        let ending = object.stopped || object.deleting;
        if !ending && !object.acted && tool != ToolBehavior::Fails {
            object.acted = true;
            object.started_at = Some(now);
            if tool != ToolBehavior::Lies {
                match fault {
                    Fault::Kill | Fault::Engine => self.take_down(1, false),
                    Fault::Failure => self.take_down(1, true),
                    Fault::Delay
                    | Fault::Native
                    | Fault::Partition
                    | Fault::Scale
                    | Fault::Cordon => {}
                }
            }
            return;
        }
        let past =
            object.started_at.zip(lasts).is_some_and(|(started, lasts)| now >= started + lasts);
        if tool == ToolBehavior::Deaf && fault != Fault::Kill && !object.deleting {
            return;
        }
        object.completed |= past && !ending;
        if (past && fault != Fault::Partition) || ending {
            object.stopped = true;
        }
        let over = object.stopped;
        let gone = object.deleting;
        if over {
            self.end_pod_failure();
        }
        if over && gone {
            self.object = None;
        }
    }

    /// Ends a pod failure, so that the pod starts to recover.
    fn end_pod_failure(&mut self) {
        if self.fault == Fault::Failure && self.members[1].restarts % 2 == 1 {
            self.members[1].restarts += 1;
            self.ready_at[1] = Some(self.now + self.recovery_time);
        }
    }

    /// Takes a member down, either keeping the pod or replacing it.
    fn take_down(&mut self, index: usize, keeps_pod: bool) {
        self.pod_hits += 1;
        self.members[index].ready = false;
        if keeps_pod {
            self.members[index].restarts += 1;
        } else {
            self.replace(index);
        }
    }

    /// Replaces a member with a new pod.
    pub(crate) fn replace(&mut self, index: usize) {
        self.uids += 1;
        self.members[index].uid = format!("uid-{}", self.uids);
        self.members[index].ready = false;
        self.members[index].restarts = 0;
        self.ready_at[index] = Some(self.now + self.recovery_time);
    }

    /// Whether any part of the fault is active.
    pub(crate) fn is_live(&self) -> bool {
        let by_object = self.own_object().is_some_and(|object| {
            !object.stopped
                && !matches!(self.tool, ToolBehavior::Fails)
                && self.tool != ToolBehavior::Away
        });
        self.changed || by_object && self.fault.has_object()
    }

    /// Whether the run's chaos object exists.
    pub(crate) fn has_object(&self) -> bool {
        self.own_object().is_some()
    }

    /// Returns the chaos object if it belongs to the run.
    fn own_object(&self) -> Option<&FakeChaosObject> {
        let fence = self.run.status.fence.as_ref();
        self.object.as_ref().filter(|it| Some(&it.fence) == fence)
    }

    /// Creates a foreign object with the name that the run uses, replacing the run's own if it
    /// exists.
    pub(crate) fn take_name(&mut self) {
        if self.own_object().is_some() {
            self.end_pod_failure();
        }
        self.uids += 1;
        self.object = Some(FakeChaosObject {
            uid: self.uids,
            fence: "another".to_owned(),
            fence_annotation: "another".to_owned(),
            started_at: Some(self.now),
            acted: true,
            stopped: true,
            completed: true,
            deleting: false,
        });
    }

    /// Deletes the chaos object externally. It terminates once the tool has stopped the fault.
    pub(crate) fn delete_object(&mut self) {
        if let Some(object) = &mut self.object {
            object.deleting = true;
        }
    }

    /// Removes the fence that ties the chaos object to its run.
    pub(crate) fn clear_fence(&mut self) {
        if let Some(object) = &mut self.object {
            object.fence_annotation.clear();
        }
    }

    /// Ends the fault earlier than planned.
    pub(crate) fn end_object(&mut self) {
        if let Some(object) = &mut self.object {
            object.stopped = true;
        }
    }

    /// Pauses or resumes the chaos object externally.
    pub(crate) fn pause_object(&mut self, pause: bool) {
        self.paused = pause;
        if let Some(object) = &mut self.object {
            object.stopped = pause;
        }
    }

    /// Removes the chaos object immediately.
    pub(crate) fn remove_object(&mut self) {
        self.object = None;
    }

    /// Returns what the controller would observe.
    pub(crate) fn observe(&self) -> Observed {
        let failure = |resource: &str| Err::<(), _>(format!("{resource} is unreachable"));
        let access = |ok: bool, resource: &str| if ok { Ok(()) } else { failure(resource) };
        let api_access = access(!self.api_unreachable, "the API server");
        let subject = match &api_access {
            Ok(()) => Observation::Seen(self.subject()),
            Err(error) => Observation::Blind(error.clone()),
        };
        let object = match &api_access {
            Ok(()) if self.object_unreadable => {
                Observation::Blind("failed to get the chaos object".to_owned())
            }
            Ok(()) => Observation::Seen(self.object.as_ref().map(|it| self.object_state(it))),
            Err(error) => Observation::Blind(error.clone()),
        };
        let reservation = match (&api_access, self.reserved, self.denies_reservation) {
            (Err(error), ..) => RunReservation::Unknown(error.clone()),
            _ if self.ledgers_unresponsive => RunReservation::Unknown("no response".to_owned()),
            (Ok(()), true, _) => RunReservation::Held,
            (Ok(()), false, true) => {
                RunReservation::Refused("reserved by another experiment".to_owned())
            }
            (Ok(()), false, false) => RunReservation::None,
        };
        let choosing = self.run.status.phase == RunPhase::Reserving && !self.api_unreachable;
        Observed {
            probe_failed_at: None,
            started_at: None,
            stopped: self.stopped.then(|| "an incident".to_owned()),
            closed: self.closed.clone(),
            forbidden: self.forbidden.then(|| "policy p now denies the fault".to_owned()),
            subject,
            checks: vec![Check {
                name: self.check.0.clone(),
                result: self.check.1,
                seen: "simulated".to_owned(),
            }],
            probes: vec![ProbeResult {
                name: "writes".to_owned(),
                result: self.probe,
                seen: "simulated".to_owned(),
                data: self.rows_lost.then(|| "3 rows lost".to_owned()),
            }],
            backup: match (self.backup, self.backup_fails) {
                (None, _) => BackupState::Never,
                (Some(_), true) => BackupState::Failed("no space left".to_owned()),
                (Some(at), false) if self.now < at => BackupState::Running,
                (Some(finished), false) => BackupState::At { finished, own: self.backed_up },
            },
            promise: reservation,
            object,
            put_back: self.undo_states(),
            leftovers: match api_access {
                Ok(()) => Observation::Seen(false),
                Err(error) => Observation::Blind(error),
            },
            last_failure: None,
            chosen: choosing.then(|| self.refusal.clone().map_or_else(|| Ok(self.chosen()), Err)),
        }
    }

    /// Returns, for each change made by the run, whether it has been reverted.
    fn undo_states(&self) -> Vec<Observation<bool>> {
        let observe_undo = |_| {
            if self.api_unreachable {
                Observation::Blind("the API server is unreachable".to_owned())
            } else {
                Observation::Seen(!self.changed)
            }
        };
        self.run.status.undo.iter().map(observe_undo).collect()
    }

    /// Returns the state of the database. Its operator reports being busy while a member is not
    /// ready.
    fn subject(&self) -> RunSubject {
        let mending = !self.busy && self.members.iter().any(|it| !it.ready);
        let busy_reason = || mending.then(|| "a member is recovering".to_owned());
        let fewer = self.changed && self.fault == Fault::Scale;
        let present = self.members.iter().enumerate();
        let present = present.filter(|(index, _)| self.removed_member != Some(*index));
        let members = present.filter(|(index, _)| !fewer || *index != 1);
        let members: Vec<Member> = members.map(|(_, it)| it.clone()).collect();
        RunSubject {
            probable_primary: None,
            size: u32::try_from(members.len()).unwrap(),
            minimum: 2,
            members,
            has_primary: !self.primary_unknown,
            unhealthy: self.unhealthy.then(|| "reported by the operator".to_owned()),
            failing: self.other_node_failing.then(|| "node-2 is not ready".to_owned()),
            busy: self.busy.then(|| "a backup is running".to_owned()).or_else(busy_reason),
            mending,
            lag: self.lag,
            replication: self.replication.clone(),
            generation: Some(self.generation),
        }
    }

    fn object_state(&self, object: &FakeChaosObject) -> ChaosObjectState {
        let over = object.stopped || (self.fault == Fault::Kill && object.acted);
        let state = if over && !object.acted {
            ToolState::Void
        } else if over && (self.paused || self.fault == Fault::Engine && !object.completed) {
            ToolState::Stopped
        } else if over {
            ToolState::Over
        } else if self.tool == ToolBehavior::Fails {
            ToolState::Failed("no such container".to_owned())
        } else if object.acted {
            ToolState::InEffect
        } else {
            ToolState::Beginning
        };
        ChaosObjectState {
            uid: format!("object-{}", object.uid),
            own: Some(&object.fence_annotation) == self.run.status.fence.as_ref(),
            deleting: object.deleting,
            state,
            again: self.tool_restarted,
            failure: self.verdict.clone(),
            confirmation: self.confirmation.clone(),
        }
    }

    fn chosen(&self) -> SelectedTargets {
        let chaos = self.fault.chaos();
        let object = self.fault.has_object().then(|| ChaosObject {
            api_version: chaos["apiVersion"].as_str().unwrap().to_owned(),
            kind: chaos["kind"].as_str().unwrap().to_owned(),
            namespace: "db".to_owned(),
            name: "drill-1".to_owned(),
            uid: None,
            object: Value::Null,
        });
        SelectedTargets {
            members: vec![self.members[1].clone()],
            undo: self.fault.undo(),
            object,
            fence: format!("fence-{}", self.now),
            policies: "p".to_owned(),
            endpoints: std::collections::BTreeMap::new(),
        }
    }

    /// Stores the status, unless another write has happened since `version`.
    pub(crate) fn store(&mut self, status: &ExperimentRunStatus, version: u64) -> bool {
        if version != self.version {
            return false;
        }
        if *status != self.run.status {
            self.phases.push(status.phase);
            self.run.status = status.clone();
            self.version += 1;
        }
        true
    }

    /// Executes an effect, subject to the checks of the API server and the webhook.
    pub(crate) fn execute(&mut self, effect: &RunEffect) {
        match effect {
            RunEffect::Hold => self.run.held = true,
            RunEffect::LetGo => self.run.held = false,
            RunEffect::BackUp(_) => {
                if !self.backed_up {
                    self.backed_up = true;
                    self.backup = Some(self.now + seconds(60));
                }
            }
            // A denied request does not release an existing reservation.
            RunEffect::Reserve => self.reserved |= !self.denies_reservation,
            RunEffect::Release => self.reserved = false,
            RunEffect::Create(_) => self.create(),
            RunEffect::Stop(object) => {
                if let Some(it) = self.matches_uid(object)
                    && !matches!(
                        self.tool,
                        ToolBehavior::Away | ToolBehavior::NoDaemon | ToolBehavior::Deaf
                    )
                    && let Some(object) = &mut self.object
                {
                    object.stopped = it;
                }
            }
            RunEffect::Delete(object) => {
                if self.matches_uid(object).is_some()
                    && let Some(object) = &mut self.object
                {
                    object.deleting = true;
                }
            }
            // The effect is an annotation, on which the tool's controller acts.
            RunEffect::Force(object) => {
                if self.matches_uid(object).is_some() && !matches!(self.tool, ToolBehavior::Away) {
                    self.object = None;
                }
            }
            // The effect is repeated, but the EmergencyStop is created only once.
            RunEffect::Halt { .. } if self.notifications.iter().any(|it| it == "Halt") => {}
            RunEffect::Halt { .. } => {
                self.stopped = true;
                self.notifications.push("Halt".to_owned());
            }
            // The effect is repeated, but the Event is emitted only once.
            RunEffect::Tell { reason, .. } if self.notifications.contains(reason) => {}
            RunEffect::Tell { reason, .. } => self.notifications.push(reason.clone()),
            RunEffect::Apply if self.fault == Fault::Native => self.delete_targets(),
            RunEffect::Apply => self.apply_change(),
            RunEffect::PutBack(_) => self.revert_change(),
            RunEffect::Sweep => {}
        }
    }

    /// Deletes the pinned pods, if they still have the pinned UIDs.
    fn delete_targets(&mut self) {
        let pinned = self.run.status.pinned.clone();
        for pod in pinned.into_iter().flatten() {
            let position = self.members.iter().position(|it| it.uid == pod.uid);
            if let Some(index) = position {
                self.injected += 1;
                self.take_down(index, false);
            }
        }
    }

    /// Applies a change that must be reverted later, but only while the stored phase is still
    /// `Injecting`.
    fn apply_change(&mut self) {
        let injecting = self.run.status.phase == RunPhase::Injecting;
        if self.changed || self.rejects_writes || !injecting {
            return;
        }
        self.changed = true;
        self.injected += 1;
        self.pod_hits += 1;
    }

    /// Reverts the change, on behalf of the run or an external actor.
    pub(crate) fn revert_change(&mut self) {
        if self.changed && self.fault == Fault::Scale {
            self.replace(1);
        }
        self.changed = false;
    }

    fn matches_uid(&self, object: &ChaosObject) -> Option<bool> {
        let uid = self.object.as_ref().map(|it| format!("object-{}", it.uid));
        (uid.is_some() && uid == object.uid).then_some(true)
    }

    /// Creates the chaos object if the fence allows it: only in the `Injecting` phase, and only
    /// once.
    fn create(&mut self) {
        let status = &self.run.status;
        let recorded = status.chaos_object.as_ref().and_then(|it| it.uid.clone());
        let taken = self.object.is_some() || self.rejects_writes;
        if status.phase != RunPhase::Injecting || recorded.is_some() || taken {
            return;
        }
        self.injected += 1;
        let fence = status.fence.clone().unwrap();
        self.object = Some(FakeChaosObject {
            uid: self.injected,
            fence_annotation: fence.clone(),
            fence,
            started_at: None,
            acted: false,
            stopped: false,
            completed: false,
            deleting: false,
        });
        if self.run.plan.evidence == InjectionEvidence::ToolAlone {
            self.pod_hits += 1;
        }
    }
}
