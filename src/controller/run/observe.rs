//! Gathers the inputs of the state machine for one run at one point in time. Inputs that cannot be
//! observed are marked as unavailable.

use std::collections::BTreeSet;
use std::time::Duration;

use futures::future::join_all;

use super::checks::checks;
use super::choose::{self, Place};
use super::permitted::forbidden;
use super::stopped::{Stops, stopped};
use super::{Scheduler, Who, backups, changes};
use crate::inventory::{Group, GroupId};
use crate::k8s::backup_cache::Beside;
use crate::k8s::dynamic::{Age, Failure, kind};
use crate::k8s::run_target;
use crate::k8s::stored_runs::{Open, reference};
use crate::k8s::view::View;
use crate::object::{Object, ObjectRef};
use crate::policy::{Newcomer, shut};
use crate::probe::{Probed, Stage};
use crate::request::User;
use crate::run::observed::{
    Answers, Backup, Chosen, Closed, Member, Observed, Promise, Refused, Sight, Sighting, Subject,
};
use crate::run::pin::RUN_UID;
use crate::run::spec::probe::{BreakerSpec, ProbeSpec};
use crate::run::spec::status::{PhaseWord, UndoWord};
use crate::run::tool;

/// Kinds that a run may create, directly or indirectly, in addition to the objects of chaos tools.
pub(super) const MADE: [(&str, &str, &str); 3] = [
    ("networking.k8s.io", "v1", "NetworkPolicy"),
    ("batch", "v1", "Job"),
    ("", "v1", "Pod"),
];

impl Scheduler {
    /// Observes everything that a run depends on.
    pub(super) async fn look(&self, open: &Open, stops: &Stops, who: Who) -> Observed {
        let now = (self.now)();
        let phase = open.run.status.phase;
        if phase == PhaseWord::Closed {
            return nothing();
        }
        let spec = &open.spec;
        let view = self.outlook.view(now);
        let inventory = &view.inventory;
        let group = run_target::find(spec, &open.run.namespace, inventory);
        let id = group.clone().ok();
        let pinned = open.run.status.pinned.as_deref().unwrap_or_default();
        let beside = self.outlook.beside();
        let (subject, object, put_back, leftovers, promise, backup) = tokio::join!(
            run_target::look(&self.reach, spec, (inventory, group), pinned),
            self.object(open),
            self.put_back(open),
            self.leftovers(open),
            self.promises.look(open, &view, now),
            self.backup(open, (id.map(|id| inventory.group(id)), &beside)),
        );
        let subject = self.with_generation(subject, id.map(|id| inventory.group(id)), phase);
        let probes = self.probes(open, &subject, who).await;
        let chosen = self.chosen(open, (&subject, id), &view).await;
        Observed {
            stopped: stopped(stops, (spec, &open.run.namespace), inventory),
            closed: id.and_then(|id| self.closed(open, &view, id)),
            forbidden: forbidden(open, &view, &self.account, now),
            checks: checks(open, inventory, self.skew.ahead()),
            subject,
            probes,
            backup,
            promise,
            object,
            put_back,
            leftovers,
            last_failure: self.last_failure.of(&open.run.uid),
            chosen,
        }
    }

    /// Observes the backup. One whose request was permanently rejected counts as failed.
    async fn backup(&self, open: &Open, of: (Option<&Group>, &Beside)) -> Backup {
        let found = backups::look(&self.reach, open, of).await;
        let refused = self.unmade.of(&open.run.uid);
        match refused.filter(|_| found == Backup::Never) {
            Some(why) => Backup::Failed(why),
            None => found,
        }
    }

    /// Adds the `metadata.generation` of the database in the phases that compare it.
    fn with_generation(
        &self,
        subject: Sight<Subject>,
        group: Option<&Group>,
        phase: PhaseWord,
    ) -> Sight<Subject> {
        let compared = [PhaseWord::Reserving, PhaseWord::Verifying].contains(&phase);
        match (subject, group) {
            (Sight::Seen(subject), Some(group)) if compared => Sight::Seen(Subject {
                generation: run_target::generation(group, &self.outlook.beside()),
                ..subject
            }),
            (subject, _) => subject,
        }
    }

    /// Observes the run's chaos object.
    async fn object(&self, open: &Open) -> Sight<Option<Sighting>> {
        let Some(made) = &open.run.status.chaos_object else {
            return Sight::Seen(None);
        };
        let fence = open.run.status.fence.as_deref();
        match self.reach.get(&reference(made)).await {
            Ok(None) => Sight::Seen(None),
            Ok(Some(it)) => {
                let again = self.is_begun_again(open, &it).await;
                let sighting = tool::sighting(&it, (&open.run.uid, fence));
                Sight::Seen(Some(Sighting { again, ..sighting }))
            }
            Err(failure) => Sight::Blind(failure.to_string()),
        }
    }

    /// Whether the chaos tool has started the fault a second time, while injecting or active. A
    /// failed list returns false, and the next reconcile checks again.
    async fn is_begun_again(&self, open: &Open, object: &Object) -> bool {
        let live = [PhaseWord::Injecting, PhaseWord::Active].contains(&open.run.status.phase);
        let Some(label) = tool::jobs(object).filter(|_| live) else {
            return false;
        };
        let of = kind(("batch", "v1"), "Job", &object.reference().namespace);
        let jobs = self.reach.list(&of, &label, Age::AtHand).await;
        jobs.is_ok_and(|jobs| jobs.len() > 1)
    }

    async fn put_back(&self, open: &Open) -> Vec<Sight<bool>> {
        let ended = open.run.status.phase >= PhaseWord::Reverting;
        let looks = open.run.status.undo.iter().map(|undo| async move {
            if undo.what == UndoWord::Rank && !ended {
                // The deletion cost does not matter until the run reverts.
                return Sight::Seen(false);
            }
            match changes::is_back(&self.reach, (undo, &open.run.uid), ended).await {
                Ok(back) => Sight::Seen(back),
                Err(failure) => Sight::Blind(failure.to_string()),
            }
        });
        join_all(looks).await
    }

    /// Whether any object other than the chaos object still has the run's label. Checked only while
    /// reverting.
    async fn leftovers(&self, open: &Open) -> Sight<bool> {
        if open.run.status.phase != PhaseWord::Reverting {
            return Sight::Seen(false);
        }
        match self.left(open).await {
            Ok(left) => Sight::Seen(!left.is_empty()),
            Err(failure) => Sight::Blind(failure.to_string()),
        }
    }

    /// Lists the leftover objects of a run, with their UIDs.
    pub(super) async fn left(&self, open: &Open) -> Result<Vec<(ObjectRef, String)>, Failure> {
        let label = format!("{RUN_UID}={}", open.run.uid);
        let made = open.run.status.chaos_object.as_ref().map(reference);
        let pinned = open.run.status.pinned.iter().flatten();
        let places = pinned.map(|it| it.namespace.as_str());
        let places: BTreeSet<&str> = places.chain([open.run.namespace.as_str()]).collect();
        let kinds = places.iter().flat_map(|place| {
            let of = |(group, version, name)| kind((group, version), name, place);
            MADE.map(of)
        });
        let lists = kinds.map(|of| {
            let label = &label;
            async move { self.reach.list(&of, label, Age::Now).await }
        });
        let mut left = Vec::new();
        for list in join_all(lists).await {
            for object in list? {
                let it = object.reference().clone();
                let ends = object.at(&["status", "phase"]).and_then(|it| it.as_str());
                let done = it.kind == "Pod" && matches!(ends, Some("Succeeded" | "Failed"));
                if Some(&it) != made.as_ref() && !done {
                    let uid = object.uid().unwrap_or_default().to_owned();
                    left.push((it, uid));
                }
            }
        }
        Ok(left)
    }

    /// Returns the closed policy window that keeps the run from starting or continuing.
    fn closed(&self, open: &Open, view: &View, group: GroupId) -> Option<Closed> {
        let starting = open.run.status.phase < PhaseWord::Injecting;
        let lasts = if starting {
            open.run.plan.longest_from(open.run.status.phase)
        } else {
            Duration::ZERO
        };
        let place = (&*view.inventory, group);
        let run = (open.run.namespace.as_str(), open.run.name.as_str());
        let object = match &open.sanctioned {
            Ok(sanctioned) => sanctioned.makes(run),
            Err(_) => open.stored.object.reference().clone(),
        };
        let newcomer = Newcomer {
            object: &object,
            user: &User::named(&self.account),
        };
        let found = shut(&view.policies, newcomer, place, ((self.now)(), lasts));
        let shut = found.into_iter().next()?;
        (starting || shut.now).then_some(Closed {
            why: shut.why,
            halts: shut.halts,
        })
    }

    /// Returns the results of the run's probes. Only the leader runs probes.
    async fn probes(&self, open: &Open, subject: &Sight<Subject>, who: Who) -> Vec<Answers> {
        if who == Who::Any {
            return Vec::new();
        }
        self.prober
            .enter(&open.run.uid, stage(open.run.status.phase));
        let Some((probes, breakers)) = probes_of(open) else {
            return Vec::new();
        };
        let told = open.run.status.primary_told;
        let members = subject
            .seen()
            .map_or_else(Vec::new, |it| to_be_asked(it, told));
        let probed = Probed {
            uid: &open.run.uid,
            namespace: &open.run.namespace,
            probes,
            breakers,
            members: &members,
        };
        self.prober.answers(&probed).await
    }

    async fn chosen(
        &self,
        open: &Open,
        (subject, group): (&Sight<Subject>, Option<GroupId>),
        view: &View,
    ) -> Option<Result<Chosen, Refused>> {
        let status = &open.run.status;
        if status.phase != PhaseWord::Reserving || status.pinned.is_some() {
            return None;
        }
        let place = Place {
            view,
            group: group?,
            now: (self.now)(),
            account: &self.account,
        };
        Some(choose::choose(&self.reach, open, (subject.seen()?, place)).await)
    }
}

/// Returns the members that probes choose from. If the primary was known earlier and is not now,
/// any member may become the next one but none counts as primary: a probe of the primary has no
/// target, and a probe of a replica may use any ready member.
fn to_be_asked(subject: &Subject, was_told: bool) -> Vec<Member> {
    let headless = was_told && !subject.has_primary;
    let members = subject.members.iter().cloned();
    let member = |it: Member| Member {
        primary: it.primary && !headless,
        ..it
    };
    members.map(member).collect()
}

/// Returns whether a phase is before, during or after the fault.
fn stage(phase: PhaseWord) -> Stage {
    match phase {
        PhaseWord::Pending | PhaseWord::Preflight | PhaseWord::BackingUp | PhaseWord::Reserving => {
            Stage::Before
        }
        PhaseWord::Injecting | PhaseWord::Active => Stage::During,
        PhaseWord::Reverting | PhaseWord::Verifying | PhaseWord::Closing | PhaseWord::Closed => {
            Stage::After
        }
    }
}

/// Returns the probes and circuit breakers for the run's phase. Those that can abort a run are
/// evaluated from pre-flight on, so that no fault is injected only to be aborted at once, and so
/// that they have a baseline.
///
/// Returns `None` in phases that need no results. `Verifying` always returns `Some`, because
/// written rows must be read back even if there are no recovery probes.
fn probes_of(open: &Open) -> Option<(Vec<&ProbeSpec>, Vec<&BreakerSpec>)> {
    let spec = &open.spec;
    let (safety, breakers) = (&spec.safety.probes, &spec.safety.circuit_breakers);
    let before = spec
        .preflight
        .probes
        .iter()
        .filter(|it| !safety.contains(it));
    Some(match open.run.status.phase {
        PhaseWord::Preflight => (
            safety.iter().chain(before).collect(),
            breakers.iter().collect(),
        ),
        PhaseWord::BackingUp | PhaseWord::Reserving | PhaseWord::Injecting | PhaseWord::Active => {
            (safety.iter().collect(), breakers.iter().collect())
        }
        PhaseWord::Verifying => (spec.recovery.probes.iter().collect(), Vec::new()),
        PhaseWord::Pending | PhaseWord::Reverting | PhaseWord::Closing | PhaseWord::Closed => {
            return None;
        }
    })
}

/// Returns an observation in which every input is unavailable.
fn nothing() -> Observed {
    let why = || "not observed".to_owned();
    Observed {
        stopped: None,
        closed: None,
        forbidden: None,
        subject: Sight::Blind(why()),
        checks: Vec::new(),
        probes: Vec::new(),
        backup: Backup::Unknown(why()),
        promise: Promise::Unknown(why()),
        object: Sight::Blind(why()),
        put_back: Vec::new(),
        leftovers: Sight::Blind(why()),
        last_failure: None,
        chosen: None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fault::Surroundings;
    use crate::k8s::stored_runs::Stored;

    #[test]
    fn a_replica_is_not_asked_in_the_place_of_a_primary_that_is_gone() {
        let member = Member {
            ready: true,
            primary: true,
            ..Member::default()
        };
        let primary = |has_primary, was_told| {
            let subject = Subject {
                members: vec![member.clone()],
                has_primary,
                ..Subject::default()
            };
            to_be_asked(&subject, was_told)[0].primary
        };
        assert!(primary(true, true) && !primary(false, true));
        // Some databases never report their primary, and then any member may be used.
        assert!(primary(false, false));
    }

    #[test]
    fn what_was_written_is_asked_for_until_the_database_has_recovered() {
        let asked = |phase: &str| {
            let write = serde_json::json!({"name": "writes", "sql": {"engine": "PostgreSQL",
                "host": "pg-rw.db", "database": "app", "credentialsSecret": "app", "mode": "WriteThenRead"}});
            let value = serde_json::json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
                "metadata": {"name": "drill-1", "namespace": "db", "uid": "u"},
                "spec": {"experiment": "drill", "frozen": {"hypothesis": "it holds",
                    "workload": {"kind": "StatefulSet", "name": "pg"}, "native": {"podDelete": {}},
                    "safety": {"probes": [write]}}},
                "status": {"phase": phase}});
            let stored = Stored::read(Object::new(value).unwrap()).unwrap();
            let open = Open::of(stored, Surroundings::NONE).unwrap();
            probes_of(&open).map(|(probes, _)| probes.len())
        };
        assert_eq!(["Preflight", "Active"].map(asked), [Some(1), Some(1)]);
        // Write probes are verified in addition to the listed probes.
        assert_eq!(asked("Verifying"), Some(0));
        assert_eq!(["Pending", "Reverting", "Closing"].map(asked), [None; 3]);
    }
}
