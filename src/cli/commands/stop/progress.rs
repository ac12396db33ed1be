//! Ends chaos with the caller's credentials, and follows how far it has stopped.

use std::collections::BTreeSet;
use std::io::Write;
use std::time::Duration;

use jiff::Timestamp;

use crate::api::experiment::status::{RunPhase, UndoAction};
use crate::api::stop::{EmergencyStopStatus, StopState, StoppedObject};
use crate::base::advice::{Command, Destination};
use crate::base::object::{Object, ObjectRef};
use crate::cli::commands::status::chaos::read_cluster;
use crate::cli::terminal::Outcome;
use crate::cli::terminal::columns::{columns, qualified};
use crate::cli::terminal::sanitize::sanitize_text;
use crate::cluster::k8s::chaos;
use crate::cluster::k8s::dynamic::DynamicClient;
use crate::cluster::k8s::stored_runs::{StoredRun, list_all};
use crate::guard::judge::is_in_scope;
use crate::model::inventory::{ActiveStop, Inventory, Origin};
use crate::run::sanctioned::RUN_KIND;
use crate::run::supervise::attempt::Attempt;
use crate::run::supervise::existing::{ChaosObject, ExistingChaos};
use crate::run::supervise::hold::SyncNotes;
use crate::run::supervise::replacement::{Overdue, delete_by_server_command};
use crate::run::supervise::sidecars::{FailedPods, is_unfinished_pod};
use crate::run::supervise::stop::StopCause;
use crate::run::supervise::{runs, unlabelled};
use crate::run::target::stop_covers;
use crate::server::controller::run::changes::revert;

pub(in crate::cli::commands) const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// The chaos to end.
pub(super) enum Selection {
    All,
    /// What this EmergencyStop covers in this cluster.
    Scope(Object, Box<Inventory>),
    /// The scope of a stop in a cluster that the caller failed to read, with the error.
    Unknown(String),
    /// These objects, with their families.
    Objects(BTreeSet<ObjectRef>),
}

impl Selection {
    fn has_chaos<'a>(&self, chaos: &ChaosObject<'a>, existing: &ExistingChaos<'a>) -> bool {
        match self {
            Self::All => true,
            Self::Scope(stop, inventory) => chaos.is_covered_by(&ActiveStop::read(stop), inventory),
            Self::Unknown(_) => false,
            Self::Objects(objects) => {
                existing.lineage(chaos).any(|ancestor| objects.contains(ancestor.reference()))
            }
        }
    }

    fn has_run(&self, run: &StoredRun) -> bool {
        match self {
            Self::All => true,
            Self::Scope(stop, inventory) => run.experiment().is_some_and(|spec| {
                stop_covers(stop, spec, run.namespace(), &run.status.before, inventory)
            }),
            Self::Unknown(_) | Self::Objects(_) => false,
        }
    }
}

/// What is known about the selected chaos.
#[derive(Default)]
pub(super) struct Progress {
    objects: Vec<StoppedObject>,
    /// Errors from listing kinds that neither the caller nor the server could list.
    unlisted: Vec<String>,
    /// The running workloads in scope that can harm a database, and that a stop does not end.
    unlabelled: Vec<ObjectRef>,
    /// Objects that the caller was not allowed to stop.
    refused: Vec<ObjectRef>,
    /// Whether only some of the cluster's chaos is selected.
    is_partial: bool,
    /// The chaos objects as they were last listed.
    listed: Vec<Object>,
    syncs: SyncNotes,
    /// Commands that have the server delete the advised pods.
    deletions_by_server: Vec<Command>,
    /// Whether the webhook is known not to respond.
    pub(super) is_unguarded: bool,
}

impl Progress {
    /// Continues a stop that the server has reported on. Only that report still names the stuck pods of
    /// an experiment that was deleted.
    pub(super) fn continuing(server: &EmergencyStopStatus) -> Self {
        let objects =
            server.objects.iter().filter(|entry| is_unfinished_pod(entry)).cloned().collect();
        Self { objects, ..Self::default() }
    }

    /// Lists all chaos again, and asks for what is selected and active to be stopped.
    pub(super) async fn advance(
        &mut self,
        client: &DynamicClient,
        selection: &Selection,
        cause: &StopCause,
    ) {
        let (listing, all_runs) = tokio::join!(chaos::list(client), list_all(client, RUN_KIND));
        let inventory = Inventory::from_objects(&listing.objects, Origin::Recorded);
        let existing = ExistingChaos::find(listing.objects.iter(), &inventory);
        let targets = existing.active_families(|chaos| selection.has_chaos(chaos, &existing));
        for target in &targets {
            self.syncs.add(target);
        }
        let current = chaos::stop(client, &existing, &targets, cause).await;
        self.refused = current
            .iter()
            .filter(|(progress, attempt)| {
                progress.state == StopState::NotStoppable && matches!(attempt, Attempt::Failed(_))
            })
            .map(|(progress, _)| progress.reference())
            .collect();
        let mut current: Vec<_> = current.into_iter().map(|(progress, _)| progress).collect();
        let (earlier_runs, mut earlier): (Vec<_>, Vec<_>) =
            self.objects.drain(..).partition(|it| it.kind == RUN_KIND);
        earlier.extend(cause.stop.iter().flat_map(|stop| chaos::stopped_by(&existing, stop)));
        self.unlisted.clone_from(&listing.errors);
        let failed =
            FailedPods::find(&existing, |chaos| selection.has_chaos(chaos, &existing), &earlier);
        current.extend(chaos::stuck_pods(client, &failed, &mut self.unlisted).await);
        self.objects = chaos::with_earlier(current, earlier, &existing, self.unlisted.is_empty());
        self.is_partial = !matches!(selection, Selection::All);
        match (selection, &all_runs) {
            (Selection::Unknown(error), _) => self.unlisted.push(error.clone()),
            (Selection::All | Selection::Scope(..), Err(error)) => {
                self.unlisted.push(format!("failed to list ExperimentRuns: {error}"));
            }
            (Selection::Objects(_), _) | (_, Ok(_)) => {}
        }
        let all_runs = all_runs.into_iter().flatten();
        for mut run in all_runs.filter_map(|it| StoredRun::read(it).ok()) {
            if self.is_unguarded && run.status.phase != RunPhase::Closed && selection.has_run(&run)
            {
                Box::pin(revert_changes(client, &mut run)).await;
            }
            let it = run.object.reference();
            if run.status.phase != RunPhase::Closed && selection.has_run(&run)
                || earlier_runs.iter().any(|run| run.reference() == *it)
            {
                self.objects.push(runs::progress(it, &run.status, &self.objects));
            }
        }
        self.listed = listing.objects;
    }

    /// Adds the pods to replace, for faults that their tools have not ended since the stop began.
    pub(super) async fn advise(&mut self, client: &DynamicClient, since: Timestamp) {
        let partial = Inventory::from_objects(&self.listed, Origin::Recorded);
        let existing = ExistingChaos::find(self.listed.iter(), &partial);
        let overdue = Overdue { existing: &existing, since, now: Timestamp::now() };
        let inventory = if overdue.needs_pods(&self.objects) {
            let cluster = Box::pin(read_cluster(&client.client())).await;
            cluster.map_or_else(Inventory::new_unavailable, |(inventory, _)| inventory)
        } else {
            Inventory::default()
        };
        self.deletions_by_server = overdue
            .advise(&mut self.objects, &inventory)
            .into_iter()
            .map(|id| inventory.pod(id))
            .map(|pod| delete_by_server_command(&pod.namespace, &pod.name))
            .collect();
    }

    /// Looks for harmful workloads that are not labelled as chaos. The cluster is read only if there may be one.
    pub(super) async fn find_unlabelled(&mut self, client: &DynamicClient, selection: &Selection) {
        let is_selected = |object: &&Object| match selection {
            Selection::All => true,
            Selection::Scope(stop, inventory) => {
                let reading = crate::chaos::read(object, inventory.referenced_objects());
                is_in_scope(&ActiveStop::read(stop), object, &reading, inventory)
            }
            Selection::Unknown(_) | Selection::Objects(_) => false,
        };
        let suspects = self.listed.iter().filter(|object| unlabelled::may_be_one(object));
        let suspects: BTreeSet<&ObjectRef> =
            suspects.filter(is_selected).map(Object::reference).collect();
        if suspects.is_empty() {
            return;
        }

        // On-call may not be allowed to read the whole cluster. Each suspect then counts.
        self.unlabelled = match Box::pin(read_cluster(&client.client())).await {
            Ok((inventory, _)) => {
                let running = unlabelled::running(&inventory);
                running.filter(|workload| suspects.contains(workload)).cloned().collect()
            }
            Err(_) => suspects.into_iter().cloned().collect(),
        };
    }

    /// Adds what the server reports about the objects that the caller cannot see. Returns whether the
    /// server may yet stop or list something that the caller cannot.
    pub(super) fn merge(&mut self, server: EmergencyStopStatus) -> bool {
        let is_settled = |it: &ObjectRef| {
            let mut reported = server.objects.iter();
            reported.any(|other| other.state == StopState::NotStoppable && other.reference() == *it)
        };
        let mut needs_server = !self.refused.iter().all(is_settled);
        if !self.unlisted.is_empty() {
            needs_server |= server.complete.is_none();
            for reported in server.objects {
                self.objects.retain(|it| it.reference() != reported.reference());
                self.objects.push(reported);
            }
            if server.complete.is_some() {
                self.unlisted = server.unlisted;
            }
        }
        self.objects.sort_by_key(|it| (it.state, it.reference()));
        needs_server
    }

    /// Whether the caller was not allowed to stop an object.
    pub(super) fn is_refused(&self) -> bool {
        !self.refused.is_empty()
    }

    pub(super) fn is_stopping(&self) -> bool {
        self.objects.iter().any(|it| it.state == StopState::Stopping)
    }

    /// Prints the result. It is a failure if any chaos may be left.
    pub(in crate::cli::commands) fn report(
        mut self,
        destination: &Destination,
        out: &mut dyn Write,
    ) -> anyhow::Result<Outcome> {
        for object in &mut self.objects {
            object.address(destination);
        }
        write!(out, "{}", sanitize_text(&self.render(destination)))?;
        Ok(Outcome::from_counts(self.remaining() + self.unlisted.len() + self.unlabelled.len(), 0))
    }

    fn remaining(&self) -> usize {
        let objects = self.objects.iter();
        objects.filter(|it| it.state != StopState::Stopped).count()
    }

    fn render(&self, destination: &Destination) -> String {
        let mut lines = Vec::new();
        if !self.objects.is_empty() {
            lines.push(render_objects(&self.objects).trim_end().to_owned());
        }
        lines.extend(self.deletions_by_server.iter().map(|command| {
            format!("on-call can have the server delete the pod: {}", command.line(destination))
        }));
        lines.extend(self.unlisted.iter().map(|it| format!("not verified: {it}")));
        lines.extend(self.syncs.lines(!self.is_unguarded));
        let warnings = self.unlabelled.iter().map(unlabelled::warning);
        lines.extend(warnings.map(|warning| warning.sentence(destination)));

        let remaining = self.remaining();
        let all = self.objects.len();
        lines.push(match remaining {
            0 if !self.unlisted.is_empty() => {
                "chaos of the kinds that could not be listed may still be live".to_owned()
            }
            0 if !self.unlabelled.is_empty() => {
                "nothing that is labelled as chaos is left, but a database can still be hit"
                    .to_owned()
            }
            0 if self.is_partial && all == 0 => "none of the selected chaos is live".to_owned(),
            0 if self.is_partial => "the selected chaos has stopped".to_owned(),
            0 if all == 0 => "no chaos is live".to_owned(),
            0 => "all chaos has stopped".to_owned(),
            _ => format!("{remaining} of {all} objects may still be live"),
        });
        lines.join("\n") + "\n"
    }
}

/// Undoes the scale-downs and cordons of a run in place of the controller, as far as the caller may.
async fn revert_changes(client: &DynamicClient, run: &mut StoredRun) {
    let uid = run.uid().to_owned();
    for undo in
        run.status.undo.iter_mut().filter(|undo| !undo.done && undo.what != UndoAction::Delete)
    {
        undo.done = revert(client, undo, &uid).await.is_ok();
    }
}

/// Renders the objects of a stop as a table, followed by the commands that stop the rest.
pub(crate) fn render_objects(objects: &[StoppedObject]) -> String {
    let row = |it: &StoppedObject| {
        let name = qualified(&it.namespace, &it.name);
        [format!("{:?}", it.state), it.kind.clone(), name, it.message.clone()]
    };
    let header = ["STATE", "KIND", "NAMESPACE/NAME", "MESSAGE"].map(str::to_owned);
    let rows: Vec<_> = [header].into_iter().chain(objects.iter().map(row)).collect();
    let commands = objects.iter().filter_map(|it| it.command.as_ref());
    let commands: Vec<_> = commands.map(|it| [String::new(), it.clone()]).collect();
    let heading = if commands.is_empty() {
        ""
    } else {
        "to stop the rest, at the cost that its message names:\n"
    };
    let footer = if commands.is_empty() {
        ""
    } else {
        "the role firebreak-on-call may not delete pods or change workloads; a user with the role edit in their namespace may, and an administrator may change nodes\n"
    };
    format!("{}{heading}{}{footer}", columns(&rows), columns(&commands))
}
