//! A cluster in memory, in which time passes when it is told to: one database, a chaos tool that behaves in
//! one of several ways, a store that compares and swaps, and a guard that lets nothing be injected twice.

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

/// What is injected.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Fault {
    /// A pod is killed, by a chaos object.
    Kill,
    /// A pod fails for a minute, by a chaos object.
    Failure,
    /// Packets are delayed for a minute, by a chaos object.
    Delay,
    /// A pod is deleted by firebreak itself.
    Native,
    /// A pod is cut off for a minute by a NetworkPolicy of ours, which nobody else ends.
    Partition,
    /// The workload has a pod less for a minute.
    Scale,
    /// The node of a pod takes no others for a minute.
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

    /// Whether firebreak does it by itself.
    fn is_native(self) -> bool {
        !self.has_object() || self == Self::Partition
    }

    /// What has to be put back.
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

/// How the tool behaves.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Tool {
    /// It does as it is told.
    Good,
    /// It is not there.
    Away,
    /// It says that it is in effect, and nothing is.
    Lies,
    /// It begins, and does not end when it is told to.
    Deaf,
    /// It cannot carry it out.
    Fails,
}

impl Tool {
    pub(crate) const ALL: [Self; 5] = [Self::Good, Self::Away, Self::Lies, Self::Deaf, Self::Fails];
}

/// A chaos object.
#[derive(Debug, Clone)]
struct Made {
    uid: u32,
    fence: String,
    /// What it says of its fence now.
    says: String,
    begun: Option<Timestamp>,
    acted: bool,
    stopped: bool,
    deleting: bool,
}

/// All there is.
#[derive(Debug, Clone)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "each is something that somebody switches on or off by itself"
)]
pub(crate) struct World {
    pub(crate) now: Timestamp,
    /// How many seconds the clock of whoever carries the run out is ahead.
    pub(crate) ahead: i64,
    pub(crate) run: Run,
    pub(crate) version: u64,
    pub(crate) fault: Fault,
    pub(crate) tool: Tool,
    pub(crate) members: Vec<Member>,
    /// One that somebody has taken away for good.
    pub(crate) away: Option<usize>,
    back: Vec<Option<Timestamp>>,
    uids: u32,
    object: Option<Made>,
    /// Whether somebody has stopped it who is not us.
    paused: bool,
    /// Whether something is not as it was before the run.
    changed: bool,
    /// How often the guard let a chaos object of this run be made, and pods were removed.
    pub(crate) injected: u32,
    /// How often a pod was taken down by the fault.
    pub(crate) struck: u32,
    pub(crate) promised: bool,
    pub(crate) refuses: bool,
    /// Whether the ledgers do not answer.
    pub(crate) silent: bool,
    /// Whether the API server makes no object of anybody's.
    pub(crate) makes_nothing: bool,
    /// Why nobody can be chosen, or may be hit.
    pub(crate) refused: Option<Refused>,
    pub(crate) forbidden: bool,
    /// What else was looked at, with what was found.
    pub(crate) check: (String, ResultWord),
    pub(crate) unhealthy: bool,
    pub(crate) failing: bool,
    pub(crate) lag: Option<Duration>,
    pub(crate) backup: Option<Timestamp>,
    /// Whether that is the one that the run has asked for.
    backed_up: bool,
    /// Whether nothing tells who takes writes.
    pub(crate) untold: bool,
    pub(crate) breaks_backup: bool,
    pub(crate) stopped: bool,
    pub(crate) closed: Option<Closed>,
    pub(crate) blind: bool,
    /// Whether the chaos object alone cannot be read.
    pub(crate) hidden: bool,
    pub(crate) busy: bool,
    pub(crate) probe: ResultWord,
    pub(crate) lost: bool,
    /// Whether the tool has begun a second time.
    pub(crate) again: bool,
    /// How often the spec of the database was changed.
    pub(crate) generation: i64,
    /// How long a member takes to come back.
    pub(crate) returns: Duration,
    pub(crate) told: Vec<String>,
    pub(crate) phases: Vec<PhaseWord>,
}

pub(crate) fn seconds(count: u64) -> Duration {
    Duration::from_secs(count)
}

/// A run that was just made.
fn run(fault: Fault, backup: BackupWord, now: Timestamp) -> Run {
    let spec = SanctionedExperimentSpec {
        hypothesis: "it comes back".to_owned(),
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

    /// What time it is to whoever carries the run out.
    pub(crate) fn clock(&self) -> Timestamp {
        self.now + SignedDuration::from_secs(self.ahead)
    }

    /// Time passes, and what happens by itself happens.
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

    /// A pod that fails is let go.
    fn let_go(&mut self) {
        if self.fault == Fault::Failure && self.members[1].restarts % 2 == 1 {
            self.members[1].restarts += 1;
            self.back[1] = Some(self.now + self.returns);
        }
    }

    /// A member is taken down: as the same instance, or for another one.
    fn take_down(&mut self, index: usize, stays: bool) {
        self.struck += 1;
        self.members[index].ready = false;
        if stays {
            self.members[index].restarts += 1;
        } else {
            self.replace(index);
        }
    }

    /// Another instance of a member comes.
    pub(crate) fn replace(&mut self, index: usize) {
        self.uids += 1;
        self.members[index].uid = format!("uid-{}", self.uids);
        self.members[index].ready = false;
        self.members[index].restarts = 0;
        self.back[index] = Some(self.now + self.returns);
    }

    /// Whether anything of the fault is in effect.
    pub(crate) fn is_live(&self) -> bool {
        let by_object = self.own().is_some_and(|object| {
            !object.stopped && !matches!(self.tool, Tool::Fails) && self.tool != Tool::Away
        });
        self.changed || by_object && self.fault.has_object()
    }

    /// Whether its chaos object is there.
    pub(crate) fn has_object(&self) -> bool {
        self.own().is_some()
    }

    /// The chaos object, if it is the run's and nobody else's.
    fn own(&self) -> Option<&Made> {
        let fence = self.run.status.fence.as_ref();
        self.object.as_ref().filter(|it| Some(&it.fence) == fence)
    }

    /// Somebody makes an object of the name that the run uses, in the place of its own where that is there.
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

    /// Somebody deletes the chaos object.
    pub(crate) fn lose_object(&mut self) {
        if let Some(object) = &mut self.object {
            object.deleting = true;
        }
    }

    /// Somebody takes off the chaos object what tells whose it is.
    pub(crate) fn unmark_object(&mut self) {
        if let Some(object) = &mut self.object {
            object.says.clear();
        }
    }

    /// The chaos object has done what it does before it was to.
    pub(crate) fn end_object(&mut self) {
        if let Some(object) = &mut self.object {
            object.stopped = true;
        }
    }

    /// Somebody has the tool end what it does, or go on with it.
    pub(crate) fn pause_object(&mut self, pause: bool) {
        self.paused = pause;
        if let Some(object) = &mut self.object {
            object.stopped = pause;
        }
    }

    /// The chaos object is there no more.
    pub(crate) fn remove_object(&mut self) {
        self.object = None;
    }

    /// What the shell would see.
    pub(crate) fn seen(&self) -> Observed {
        let blind = |what: &str| Err::<(), _>(format!("{what} cannot be read"));
        let sight = |ok: bool, what: &str| if ok { Ok(()) } else { blind(what) };
        let open = sight(!self.blind, "the API server");
        let subject = match &open {
            Ok(()) => Sight::Seen(self.subject()),
            Err(why) => Sight::Blind(why.clone()),
        };
        let object = match &open {
            Ok(()) if self.hidden => Sight::Blind("it cannot be read".to_owned()),
            Ok(()) => Sight::Seen(self.object.as_ref().map(|it| self.sighting(it))),
            Err(why) => Sight::Blind(why.clone()),
        };
        let promise = match (&open, self.promised, self.refuses) {
            (Err(why), ..) => Promise::Unknown(why.clone()),
            _ if self.silent => Promise::Unknown("no answer".to_owned()),
            (Ok(()), true, _) => Promise::Held,
            (Ok(()), false, true) => Promise::Refused("another holds it".to_owned()),
            (Ok(()), false, false) => Promise::None,
        };
        let choosing = self.run.status.phase == PhaseWord::Reserving && !self.blind;
        Observed {
            stopped: self.stopped.then(|| "an incident".to_owned()),
            closed: self.closed.clone(),
            forbidden: self.forbidden.then(|| "policy p denies it now".to_owned()),
            subject,
            checks: vec![Check {
                name: self.check.0.clone(),
                result: self.check.1,
                seen: "as looked at".to_owned(),
            }],
            probes: vec![Answers {
                name: "writes".to_owned(),
                result: self.probe,
                seen: "as asked".to_owned(),
                data: self.lost.then(|| "3 rows are lost".to_owned()),
            }],
            backup: match (self.backup, self.breaks_backup) {
                (None, _) => Backup::Never,
                (Some(_), true) => Backup::Failed("no room".to_owned()),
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

    /// Whether each thing that the run changes is as before.
    fn put_back(&self) -> Vec<Sight<bool>> {
        let look = |_| {
            if self.blind {
                Sight::Blind("the API server cannot be read".to_owned())
            } else {
                Sight::Seen(!self.changed)
            }
        };
        self.run.status.undo.iter().map(look).collect()
    }

    /// Its operator is at work while a member is missing, and tells so.
    fn subject(&self) -> Subject {
        let mending = !self.busy && self.members.iter().any(|it| !it.ready);
        let mended = || mending.then(|| "a member is brought back".to_owned());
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
            unhealthy: self.unhealthy.then(|| "it says so".to_owned()),
            failing: self.failing.then(|| "node-2 is not ready".to_owned()),
            busy: self
                .busy
                .then(|| "a backup runs".to_owned())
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

    /// The status is stored, unless somebody else has stored one since `version`.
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

    /// Something is done, as the API server and our webhook let it be done.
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
            // What is held already is not given up because more is refused.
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
            // It is asked for again, and made once.
            Effect::Halt { .. } if self.told.iter().any(|it| it == "Halt") => {}
            Effect::Halt { .. } => {
                self.stopped = true;
                self.told.push("Halt".to_owned());
            }
            // It is asked for again, and told once.
            Effect::Tell { reason, .. } if self.told.contains(reason) => {}
            Effect::Tell { reason, .. } => self.told.push(reason.clone()),
            Effect::Apply if self.fault == Fault::Native => self.remove(),
            Effect::Apply => self.change(),
            Effect::PutBack(_) => self.change_back(),
            Effect::Sweep => {}
        }
    }

    /// The targets are removed, as the instances that they were.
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

    /// Something is changed that has to be put back, while the run is stored as it was when that was asked for.
    fn change(&mut self) {
        let injecting = self.run.status.phase == PhaseWord::Injecting;
        if self.changed || self.makes_nothing || !injecting {
            return;
        }
        self.changed = true;
        self.injected += 1;
        self.struck += 1;
    }

    /// What was changed is as before, whoever did that.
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

    /// The fence: nothing is made but in the phase of injection, and nothing once something was.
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
