//! Simulated cluster with a manual clock: one database, a chaos tool with selectable behaviour, a
//! compare-and-swap status store, and a webhook that prevents a second injection.

use std::time::Duration;

use firebreak::fault::{self, Experiment, Surroundings};
use firebreak::object::Object;
use firebreak::policy::spec::values::{Moment, Span};
use firebreak::run::effect::Effect;
use firebreak::run::observed::{
    Answers, Backup, Check, Chosen, Closed, Member, Observed, Promise, Refused, Sight, Sighting,
    Subject, ToolState,
};
use firebreak::run::plan::{Evidence, Plan};
use firebreak::run::spec::native::NativeSpec;
use firebreak::run::spec::run::ExperimentRunSpec;
use firebreak::run::spec::sanctioned::{
    BackupSpec, BackupWord, RecoverySpec, SanctionedExperimentSpec,
};
use firebreak::run::spec::status::{
    ChaosObject, ExperimentRunStatus, PhaseWord, ResultWord, UndoStatus, UndoWord,
};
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
}

impl Fault {
    pub(crate) const ALL: [Self; 7] = [
        Self::Kill,
        Self::Failure,
        Self::Delay,
        Self::Native,
        Self::Partition,
        Self::Scale,
        Self::Cordon,
    ];

    fn experiment(self) -> Experiment {
        let spec = match self {
            Self::Kill | Self::Native => json!({"action": "pod-kill"}),
            Self::Failure | Self::Scale => json!({"action": "pod-failure", "duration": "60s"}),
            Self::Delay | Self::Partition | Self::Cordon => {
                json!({"action": "delay", "duration": "60s", "delay": {"latency": "100ms"}})
            }
        };
        let kind = match self {
            Self::Delay | Self::Partition | Self::Cordon => "NetworkChaos",
            Self::Kill | Self::Failure | Self::Native | Self::Scale => "PodChaos",
        };
        let mut chaos = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": kind,
            "metadata": {"name": "it", "namespace": "db"},
            "spec": {"mode": "all", "selector": {"pods": {"db": ["pg-1"]}}}});
        for (key, value) in spec.as_object().unwrap() {
            chaos["spec"][key] = value.clone();
        }
        let object = Object::new(chaos).unwrap();
        let read = fault::read(&object, Surroundings::NONE);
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
            Self::Scale => vec![undo(UndoWord::Scale, "StatefulSet", Some(3))],
            Self::Cordon => vec![undo(UndoWord::Uncordon, "Node", None)],
            Self::Kill | Self::Failure | Self::Delay | Self::Native | Self::Partition => Vec::new(),
        }
    }
}

/// Behaviour of the chaos tool.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Tool {
    /// Works correctly.
    Good,
    /// Is not running.
    Away,
    /// Reports the fault as injected, but does nothing.
    Lies,
    /// Injects the fault, but ignores requests to stop it.
    Deaf,
    /// Fails to inject the fault.
    Fails,
}

impl Tool {
    pub(crate) const ALL: [Self; 5] = [Self::Good, Self::Away, Self::Lies, Self::Deaf, Self::Fails];
}

/// A simulated chaos object.
#[derive(Debug, Clone)]
struct Made {
    uid: u32,
    fence: String,
    /// Current value of the fence annotation.
    says: String,
    begun: Option<Timestamp>,
    acted: bool,
    stopped: bool,
    deleting: bool,
}

/// State of the simulation.
#[derive(Debug, Clone)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "each flag is toggled independently"
)]
pub(crate) struct World {
    pub(crate) now: Timestamp,
    /// Seconds by which the controller's clock is ahead.
    pub(crate) ahead: i64,
    pub(crate) run: Run,
    pub(crate) version: u64,
    pub(crate) fault: Fault,
    pub(crate) tool: Tool,
    pub(crate) members: Vec<Member>,
    /// Index of a member that was permanently removed.
    pub(crate) away: Option<usize>,
    back: Vec<Option<Timestamp>>,
    uids: u32,
    object: Option<Made>,
    /// Whether the chaos object was paused externally.
    paused: bool,
    /// Whether a native change has not been reverted yet.
    changed: bool,
    /// Number of injections: admitted chaos objects, pod deletions and native changes.
    pub(crate) injected: u32,
    /// Number of times that the fault hit a pod.
    pub(crate) struck: u32,
    pub(crate) promised: bool,
    pub(crate) refuses: bool,
    /// Whether ledger requests get no response.
    pub(crate) silent: bool,
    /// Whether the API server rejects creating objects and applying native changes.
    pub(crate) makes_nothing: bool,
    /// Reason why no target can be selected or hit.
    pub(crate) refused: Option<Refused>,
    pub(crate) forbidden: bool,
    /// Name and result of an additional pre-flight check.
    pub(crate) check: (String, ResultWord),
    pub(crate) unhealthy: bool,
    pub(crate) failing: bool,
    pub(crate) lag: Option<Duration>,
    pub(crate) backup: Option<Timestamp>,
    /// Whether `backup` was requested by the run.
    backed_up: bool,
    /// Whether the primary is unknown.
    pub(crate) untold: bool,
    pub(crate) breaks_backup: bool,
    pub(crate) stopped: bool,
    pub(crate) closed: Option<Closed>,
    pub(crate) blind: bool,
    /// Whether only the chaos object is unreadable.
    pub(crate) hidden: bool,
    pub(crate) busy: bool,
    pub(crate) probe: ResultWord,
    pub(crate) lost: bool,
    /// Whether the tool has started the fault a second time.
    pub(crate) again: bool,
    /// `metadata.generation` of the database.
    pub(crate) generation: i64,
    /// Time that a member takes to recover.
    pub(crate) returns: Duration,
    pub(crate) told: Vec<String>,
    pub(crate) phases: Vec<PhaseWord>,
}

pub(crate) fn seconds(count: u64) -> Duration {
    Duration::from_secs(count)
}

/// Returns a newly created run.
fn run(fault: Fault, backup: BackupWord, now: Timestamp) -> Run {
    let spec = SanctionedExperimentSpec {
        hypothesis: "the database recovers".to_owned(),
        native: fault.is_native().then(NativeSpec::default),
        backup: BackupSpec {
            before: backup,
            ..BackupSpec::default()
        },
        recovery: RecoverySpec {
            deadline: Some(Span(seconds(120))),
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
        plan: Plan::of(&spec, &fault.experiment()),
        spec: ExperimentRunSpec {
            experiment: "drill".to_owned(),
            tick: Some(Moment(now)),
            ..ExperimentRunSpec::default()
        },
        unapproved: false,
        unreadable: None,
        status: ExperimentRunStatus::default(),
    }
}

impl World {
    pub(crate) fn new(fault: Fault, backup: BackupWord) -> Self {
        let now: Timestamp = "2026-10-01T10:00:00Z".parse().unwrap();
        let run = run(fault, backup, now);
        let member = |index: u32| Member {
            namespace: "db".to_owned(),
            name: format!("pg-{index}"),
            uid: format!("uid-{index}"),
            node: format!("node-{index}"),
            container: "postgres".to_owned(),
            ready: true,
            hidden: false,
            restarts: 0,
            primary: index == 0,
        };
        Self {
            now,
            ahead: 0,
            run,
            version: 0,
            fault,
            tool: Tool::Good,
            members: (0..3).map(member).collect(),
            away: None,
            back: vec![None; 3],
            uids: 3,
            object: None,
            paused: false,
            changed: false,
            injected: 0,
            struck: 0,
            promised: false,
            refuses: false,
            silent: false,
            makes_nothing: false,
            refused: None,
            forbidden: false,
            check: ("Engine".to_owned(), ResultWord::Good),
            unhealthy: false,
            failing: false,
            lag: None,
            backup: None,
            backed_up: false,
            untold: false,
            breaks_backup: false,
            stopped: false,
            closed: None,
            blind: false,
            hidden: false,
            busy: false,
            probe: ResultWord::Good,
            lost: false,
            again: false,
            generation: 1,
            returns: seconds(20),
            told: Vec::new(),
            phases: Vec::new(),
        }
    }

    /// Returns the time on the controller's clock.
    pub(crate) fn clock(&self) -> Timestamp {
        self.now + SignedDuration::from_secs(self.ahead)
    }

    /// Advances time, letting members recover and the tool act.
    pub(crate) fn pass(&mut self, time: Duration) {
        self.now += time;
        for index in 0..self.members.len() {
            if self.back[index].is_some_and(|at| self.now >= at) {
                self.back[index] = None;
                self.members[index].ready = true;
            }
        }
        self.tool_acts();
    }

    fn tool_acts(&mut self) {
        let (tool, fault, now) = (self.tool, self.fault, self.now);
        let lasts = self.run.plan.lasts;
        let Some(object) = &mut self.object else {
            return;
        };
        if tool == Tool::Away {
            return;
        }
        let ending = object.stopped || object.deleting;
        if !ending && !object.acted && tool != Tool::Fails {
            object.acted = true;
            object.begun = Some(now);
            if tool != Tool::Lies {
                match fault {
                    Fault::Kill => self.take_down(1, false),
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
        let past = object
            .begun
            .zip(lasts)
            .is_some_and(|(begun, lasts)| now >= begun + lasts);
        if tool == Tool::Deaf && fault != Fault::Kill && !object.deleting {
            return;
        }
        if (past && fault != Fault::Partition) || ending {
            object.stopped = true;
        }
        let (over, gone) = (object.stopped, object.deleting);
        if over {
            self.let_go();
        }
        if over && gone {
            self.object = None;
        }
    }

    /// Ends a pod failure, so that the pod starts to recover.
    fn let_go(&mut self) {
        if self.fault == Fault::Failure && self.members[1].restarts % 2 == 1 {
            self.members[1].restarts += 1;
            self.back[1] = Some(self.now + self.returns);
        }
    }

    /// Takes a member down, either keeping the pod or replacing it.
    fn take_down(&mut self, index: usize, stays: bool) {
        self.struck += 1;
        self.members[index].ready = false;
        if stays {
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
        self.back[index] = Some(self.now + self.returns);
    }

    /// Whether any part of the fault is active.
    pub(crate) fn is_live(&self) -> bool {
        let by_object = self.own().is_some_and(|object| {
            !object.stopped && !matches!(self.tool, Tool::Fails) && self.tool != Tool::Away
        });
        self.changed || by_object && self.fault.has_object()
    }

    /// Whether the run's chaos object exists.
    pub(crate) fn has_object(&self) -> bool {
        self.own().is_some()
    }

    /// Returns the chaos object if it belongs to the run.
    fn own(&self) -> Option<&Made> {
        let fence = self.run.status.fence.as_ref();
        self.object.as_ref().filter(|it| Some(&it.fence) == fence)
    }

    /// Creates a foreign object with the name that the run uses, replacing the run's own if it
    /// exists.
    pub(crate) fn take_name(&mut self) {
        if self.own().is_some() {
            self.let_go();
        }
        self.uids += 1;
        self.object = Some(Made {
            uid: self.uids,
            fence: "another".to_owned(),
            says: "another".to_owned(),
            begun: Some(self.now),
            acted: true,
            stopped: true,
            deleting: false,
        });
    }

    /// Deletes the chaos object externally. It terminates once the tool has stopped the fault.
    pub(crate) fn lose_object(&mut self) {
        if let Some(object) = &mut self.object {
            object.deleting = true;
        }
    }

    /// Removes the fence that ties the chaos object to its run.
    pub(crate) fn unmark_object(&mut self) {
        if let Some(object) = &mut self.object {
            object.says.clear();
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
    pub(crate) fn seen(&self) -> Observed {
        let blind = |what: &str| Err::<(), _>(format!("{what} is unreachable"));
        let sight = |ok: bool, what: &str| if ok { Ok(()) } else { blind(what) };
        let open = sight(!self.blind, "the API server");
        let subject = match &open {
            Ok(()) => Sight::Seen(self.subject()),
            Err(why) => Sight::Blind(why.clone()),
        };
        let object = match &open {
            Ok(()) if self.hidden => Sight::Blind("failed to get the chaos object".to_owned()),
            Ok(()) => Sight::Seen(self.object.as_ref().map(|it| self.sighting(it))),
            Err(why) => Sight::Blind(why.clone()),
        };
        let promise = match (&open, self.promised, self.refuses) {
            (Err(why), ..) => Promise::Unknown(why.clone()),
            _ if self.silent => Promise::Unknown("no response".to_owned()),
            (Ok(()), true, _) => Promise::Held,
            (Ok(()), false, true) => Promise::Refused("reserved by another experiment".to_owned()),
            (Ok(()), false, false) => Promise::None,
        };
        let choosing = self.run.status.phase == PhaseWord::Reserving && !self.blind;
        Observed {
            stopped: self.stopped.then(|| "an incident".to_owned()),
            closed: self.closed.clone(),
            forbidden: self
                .forbidden
                .then(|| "policy p now denies the fault".to_owned()),
            subject,
            checks: vec![Check {
                name: self.check.0.clone(),
                result: self.check.1,
                seen: "simulated".to_owned(),
            }],
            probes: vec![Answers {
                name: "writes".to_owned(),
                result: self.probe,
                seen: "simulated".to_owned(),
                data: self.lost.then(|| "3 rows lost".to_owned()),
            }],
            backup: match (self.backup, self.breaks_backup) {
                (None, _) => Backup::Never,
                (Some(_), true) => Backup::Failed("no space left".to_owned()),
                (Some(at), false) if self.now < at => Backup::Running,
                (Some(finished), false) => Backup::At {
                    finished,
                    own: self.backed_up,
                },
            },
            promise,
            object,
            put_back: self.put_back(),
            leftovers: match open {
                Ok(()) => Sight::Seen(false),
                Err(why) => Sight::Blind(why),
            },
            last_failure: None,
            chosen: choosing.then(|| self.refused.clone().map_or_else(|| Ok(self.chosen()), Err)),
        }
    }

    /// Returns, for each change made by the run, whether it has been reverted.
    fn put_back(&self) -> Vec<Sight<bool>> {
        let look = |_| {
            if self.blind {
                Sight::Blind("the API server is unreachable".to_owned())
            } else {
                Sight::Seen(!self.changed)
            }
        };
        self.run.status.undo.iter().map(look).collect()
    }

    /// Returns the state of the database. Its operator reports being busy while a member is not
    /// ready.
    fn subject(&self) -> Subject {
        let mending = !self.busy && self.members.iter().any(|it| !it.ready);
        let mended = || mending.then(|| "a member is recovering".to_owned());
        let fewer = self.changed && self.fault == Fault::Scale;
        let there = self.members.iter().enumerate();
        let there = there.filter(|(index, _)| self.away != Some(*index));
        let members = there.filter(|(index, _)| !fewer || *index != 1);
        let members: Vec<Member> = members.map(|(_, it)| it.clone()).collect();
        Subject {
            size: u32::try_from(members.len()).unwrap(),
            minimum: 2,
            members,
            has_primary: !self.untold,
            unhealthy: self
                .unhealthy
                .then(|| "reported by the operator".to_owned()),
            failing: self.failing.then(|| "node-2 is not ready".to_owned()),
            busy: self
                .busy
                .then(|| "a backup is running".to_owned())
                .or_else(mended),
            mending,
            lag: self.lag,
            generation: Some(self.generation),
        }
    }

    fn sighting(&self, object: &Made) -> Sighting {
        let over = object.stopped || (self.fault == Fault::Kill && object.acted);
        let state = if over && !object.acted {
            ToolState::Void
        } else if over && self.paused {
            ToolState::Stopped
        } else if over {
            ToolState::Over
        } else if self.tool == Tool::Fails {
            ToolState::Failed("no such container".to_owned())
        } else if object.acted {
            ToolState::InEffect
        } else {
            ToolState::Beginning
        };
        Sighting {
            uid: format!("object-{}", object.uid),
            own: Some(&object.says) == self.run.status.fence.as_ref(),
            deleting: object.deleting,
            state,
            again: self.again,
        }
    }

    fn chosen(&self) -> Chosen {
        let object = self.fault.has_object().then(|| ChaosObject {
            api_version: "chaos-mesh.org/v1alpha1".to_owned(),
            kind: "PodChaos".to_owned(),
            namespace: "db".to_owned(),
            name: "drill-1".to_owned(),
            uid: None,
            object: Value::Null,
        });
        Chosen {
            members: vec![self.members[1].clone()],
            undo: self.fault.undo(),
            object,
            fence: format!("fence-{}", self.now),
            policies: "p".to_owned(),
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
    pub(crate) fn carry_out(&mut self, effect: &Effect) {
        match effect {
            Effect::Hold => self.run.held = true,
            Effect::LetGo => self.run.held = false,
            Effect::BackUp(_) => {
                if !self.backed_up {
                    self.backed_up = true;
                    self.backup = Some(self.now + seconds(60));
                }
            }
            // A denied request does not release an existing reservation.
            Effect::Reserve => self.promised |= !self.refuses,
            Effect::Release => self.promised = false,
            Effect::Create(_) => self.create(),
            Effect::Stop(object) => {
                if let Some(it) = self.of_uid(object)
                    && !matches!(self.tool, Tool::Away | Tool::Deaf)
                    && let Some(object) = &mut self.object
                {
                    object.stopped = it;
                }
            }
            Effect::Delete(object) => {
                if self.of_uid(object).is_some()
                    && let Some(object) = &mut self.object
                {
                    object.deleting = true;
                }
            }
            Effect::Force(object) => {
                if self.of_uid(object).is_some() {
                    self.object = None;
                }
            }
            // The effect is repeated, but the EmergencyStop is created only once.
            Effect::Halt { .. } if self.told.iter().any(|it| it == "Halt") => {}
            Effect::Halt { .. } => {
                self.stopped = true;
                self.told.push("Halt".to_owned());
            }
            // The effect is repeated, but the Event is emitted only once.
            Effect::Tell { reason, .. } if self.told.contains(reason) => {}
            Effect::Tell { reason, .. } => self.told.push(reason.clone()),
            Effect::Apply if self.fault == Fault::Native => self.remove(),
            Effect::Apply => self.change(),
            Effect::PutBack(_) => self.change_back(),
            Effect::Sweep => {}
        }
    }

    /// Deletes the pinned pods, if they still have the pinned UIDs.
    fn remove(&mut self) {
        let pinned = self.run.status.pinned.clone();
        for pod in pinned.into_iter().flatten() {
            let there = self.members.iter().position(|it| it.uid == pod.uid);
            if let Some(index) = there {
                self.injected += 1;
                self.take_down(index, false);
            }
        }
    }

    /// Applies a change that must be reverted later, but only while the stored phase is still
    /// `Injecting`.
    fn change(&mut self) {
        let injecting = self.run.status.phase == PhaseWord::Injecting;
        if self.changed || self.makes_nothing || !injecting {
            return;
        }
        self.changed = true;
        self.injected += 1;
        self.struck += 1;
    }

    /// Reverts the change, on behalf of the run or an external actor.
    pub(crate) fn change_back(&mut self) {
        if self.changed && self.fault == Fault::Scale {
            self.replace(1);
        }
        self.changed = false;
    }

    fn of_uid(&self, object: &ChaosObject) -> Option<bool> {
        let uid = self.object.as_ref().map(|it| format!("object-{}", it.uid));
        (uid.is_some() && uid == object.uid).then_some(true)
    }

    /// Creates the chaos object if the fence allows it: only in the `Injecting` phase, and only
    /// once.
    fn create(&mut self) {
        let status = &self.run.status;
        let recorded = status.chaos_object.as_ref().and_then(|it| it.uid.clone());
        let taken = self.object.is_some() || self.makes_nothing;
        if status.phase != PhaseWord::Injecting || recorded.is_some() || taken {
            return;
        }
        self.injected += 1;
        let fence = status.fence.clone().unwrap();
        self.object = Some(Made {
            uid: self.injected,
            says: fence.clone(),
            fence,
            begun: None,
            acted: false,
            stopped: false,
            deleting: false,
        });
        if self.run.plan.evidence == Evidence::ToolAlone {
            self.struck += 1;
        }
    }
}
