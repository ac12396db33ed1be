//! Finds where databases are weak, before anything is broken.
//!
//! [`assess`] runs the checks of `outage`, `omens`, `placement`, `dependencies`, `volumes`, `restarts`, `backups`, `budgets` and
//! `faults` on every database, and `stakes` weighs their findings. `declared` checks the databases
//! that manifests only name. `fix` finds the change that ends a finding. `maintenance` and `drain` plan work on nodes. `loss`
//! asks `blast` on behalf of all of them.

mod finding;
mod acceptance;
mod coverage;
mod loss;
mod separation;
mod outage;
mod omens;
mod placement;
mod dependencies;
mod volumes;
mod restarts;
mod backups;
mod backup_stores;
mod budgets;
mod faults;
mod stakes;
mod declared;
mod scheduler;
mod fix;
mod maintenance;
mod drain;

use std::collections::BTreeMap;
use std::time::Duration;

use jiff::Timestamp;

use crate::api::history::ReportedRun;
use crate::base::advice::{Advice, advice, command};
pub(crate) use crate::guard::policy::accepted_risks::reason::{Reason, Severity, Topic};
use crate::model::assessment::{DEFAULT_BACKUP_MAX_AGE, Health, SharedArchives};
use crate::model::inventory::{Database, Group, GroupId, Inventory, PodId, Writer};
use crate::operators::{DatabaseOperator, Settings};
pub(crate) use acceptance::{AcceptedRisk, is_accepted};
pub(crate) use coverage::Coverage;
pub(crate) use declared::assess_declared;
pub(crate) use drain::{DrainCheck, DrainOrder, Drains, Outage, PENDING_LABEL, Wave};
use finding::Findings;
pub(crate) use finding::{Finding, Level};
pub(crate) use fix::{Action, Change};
pub(crate) use loss::Domain;
use loss::Place;
pub(crate) use maintenance::{Fate, Safety, lose};
pub(crate) use outage::Downtime;
pub(crate) use placement::{Copies, linked_copies};
use scheduler::Scheduler;

/// The time of an assessment, and the ages that count as recent.
#[derive(Clone, Copy)]
pub(crate) struct Limits {
    pub(crate) now: Timestamp,
    pub(crate) backup_age: Duration,
    pub(crate) test_age: Duration,
}

impl Limits {
    pub(crate) fn at(now: Timestamp) -> Self {
        Self { now, backup_age: DEFAULT_BACKUP_MAX_AGE, test_age: Duration::from_hours(90 * 24) }
    }
}

/// Marks the pods of lost nodes as down. They stay Ready for a while.
pub(crate) fn as_assessed(mut inventory: Inventory) -> Inventory {
    let failing = inventory.nodes().filter(|(_, node)| node.failing);
    let lost: Vec<PodId> = failing
        .flat_map(|(_, node)| node.pods.iter().copied())
        .filter(|pod| !inventory.pod(*pod).assumed)
        .collect();
    inventory.mark_unhealthy(&lost);
    inventory
}

/// Whether a database has no members on purpose. It then has only its backups and volumes to lose.
pub(crate) fn is_shut_down(group: &Group) -> bool {
    let is_stopped = |database: &Database| group.size == 0 || database.paused;
    group.members.is_empty() && group.database.as_deref().is_some_and(is_stopped)
}

/// Returns the findings of all databases, worst first and the accepted ones last. `runs` are the
/// runs on record, newest first, or the reason why they are unknown.
pub(crate) fn assess(
    inventory: &Inventory,
    runs: Result<Vec<&ReportedRun>, &str>,
    copies: &Copies,
    limits: Limits,
) -> Vec<Finding> {
    let mut all = Vec::new();
    assess_each(inventory, runs, copies, limits, &mut |finding| all.push(finding));
    all.sort_by_cached_key(Finding::rank);
    all
}

/// Like [`assess`], but passes on each finding as it is made.
pub(crate) fn assess_each(
    inventory: &Inventory,
    runs: Result<Vec<&ReportedRun>, &str>,
    copies: &Copies,
    limits: Limits,
    report: &mut dyn FnMut(Finding),
) {
    // Chaos that is live now is no weakness of a database.
    let inventory = &as_assessed(inventory.without_matching(|_| true).into_owned());
    let coverage = runs.map(|runs| Coverage::new(runs.into_iter(), inventory));
    let budgets = budgets::by_database(inventory);
    let scheduler = Scheduler::for_new_members(inventory);
    let weak_places = dependencies::WeakPlaces::of(inventory);
    let archives = SharedArchives::of(inventory);
    let topology = stakes::Topology::of(inventory);
    // A declared database is assessed by its settings, because its volumes and placement are not known.
    for (id, group) in inventory.groups().filter(|(id, _)| !inventory.is_implied(*id)) {
        let mut findings = Findings::new(id);
        if let Some(subject) = Subject::of(id, inventory) {
            backups::check(&subject, limits, &mut findings);
            backups::check_archive(&subject, &archives, &mut findings);
            if !is_shut_down(group) {
                let budgets = budgets.get(&id).map_or(&[][..], Vec::as_slice);
                outage::check(&subject, limits.now, &mut findings);
                omens::check(&subject, limits.now, &mut findings);
                placement::check(&subject, copies, &mut findings);
                budgets::check(&subject, budgets, &mut findings);
                fix::complete(&subject, budgets, &scheduler, &mut findings);
                dependencies::check(&subject, &weak_places, &mut findings);
                restarts::check(&subject, &mut findings);
                faults::check(&subject, &coverage, limits, &mut findings);
            }
            volumes::check(&subject, &mut findings);
            stakes::weigh(&subject, topology, limits.now, &mut findings);
        } else if let Some(engine) = inventory.engine_without_volume(id) {
            let evidence = format!(
                "it runs {engine} without a PersistentVolumeClaim, and is not assessed further"
            );
            volumes::report_ephemeral(engine, evidence, &mut findings);
        } else if inventory.is_unrecognized(id) || inventory.is_other_store(id) {
            let draft = command!("firebreak init profile {}/{}", group.namespace, group.name)
                .flag("--world", inventory.is_from_manifests().then_some("PATH"));
            findings
                .add(
                    Reason::WorkloadUnrecognized,
                    "it has volumes, and is not recognized as a database",
                )
                .fix(advice![
                    "if it is a database, run ",
                    draft,
                    "; only if it is not, annotate it with ",
                    Advice::edit("firebreak.dev/database", "none")
                ]);
        } else {
            continue;
        }
        if let Some(definition) = inventory.definition(id) {
            acceptance::accept(
                &mut findings,
                &definition.accepted_risks,
                group,
                inventory,
                limits.now,
            );
        }
        findings.by_reason.into_values().for_each(&mut *report);
    }
}

/// A database that is being assessed, as it is or as a fix would leave it.
#[derive(Clone)]
struct Subject<'i> {
    inventory: &'i Inventory,
    id: GroupId,
    group: &'i Group,
    database: &'i Database,
    health: Health<'i>,
    operator: Option<&'static DatabaseOperator>,
    /// The members that are healthy.
    healthy: Vec<PodId>,
    /// Where they run.
    places: BTreeMap<PodId, Place>,
    /// Whether its members are only those that its manifest would create.
    is_assumed: bool,
    /// The domain in which a fix makes the scheduler keep the members apart.
    required_spread: Option<Domain>,
}

impl<'i> Subject<'i> {
    /// Returns `None` for a workload, and for the scratch database of a restore drill.
    fn of(id: GroupId, inventory: &'i Inventory) -> Option<Self> {
        let group = inventory.group(id);
        let database = group.database.as_deref()?;
        let health = Health::of(inventory, group)?;
        let healthy = healthy(&group.members, inventory);
        let place =
            |pod: &PodId| inventory.pod(*pod).node.map(|node| Place::of(inventory.node(node)));
        (!group.is_scratch).then(|| Self {
            inventory,
            id,
            group,
            database,
            health,
            operator: DatabaseOperator::of(&group.api_group),
            places: healthy.iter().map(|pod| (*pod, place(pod).unwrap_or_default())).collect(),
            is_assumed: healthy.iter().any(|pod| inventory.pod(*pod).assumed),
            required_spread: None,
            healthy,
        })
    }

    /// Returns the name of the domain that a healthy member is in, if it is known.
    fn place(&self, member: PodId, domain: Domain) -> Option<&str> {
        self.places.get(&member)?.name(domain)
    }

    fn primaries_first(&self) -> Vec<PodId> {
        let mut members = self.healthy.clone();
        members.sort_by_key(|member| !self.primaries().contains(member));
        members
    }

    fn settings(&self) -> &'static Settings {
        self.operator.map_or(&Settings::WORKLOAD, |operator| &operator.settings)
    }

    /// Returns the primaries, if they are known.
    fn primaries(&self) -> &'i [PodId] {
        match &self.database.writer {
            Writer::Known(primaries) => primaries,
            Writer::Any { .. } | Writer::Unknown { .. } => &[],
        }
    }

    fn healthy_standbys(&self) -> Vec<PodId> {
        healthy(&self.database.standbys, self.inventory)
    }

    fn is_degraded(&self) -> bool {
        self.health.lacks_members()
    }

    /// Returns the reason if the result of a loss may be wrong.
    fn doubt(&self) -> Option<&'i str> {
        let lacks_primary =
            matches!(self.database.writer, Writer::Unknown { .. }) && self.healthy.len() > 1;
        let has_unverified = !self.database.replication.unverified.is_empty();
        let doubt = self.database.doubt.as_deref();
        doubt.or(lacks_primary.then_some("its primary is unknown")).or(has_unverified
            .then_some("a standby has not reported the timeline of the last failover yet"))
    }

    fn names(&self, pods: &[PodId]) -> String {
        pods.iter().map(|pod| self.inventory.pod(*pod).name.as_str()).collect::<Vec<_>>().join(", ")
    }
}

fn healthy(pods: &[PodId], inventory: &Inventory) -> Vec<PodId> {
    pods.iter().copied().filter(|pod| inventory.pod(*pod).healthy).collect()
}

fn distinct(mut pods: Vec<PodId>) -> Vec<PodId> {
    pods.sort_unstable();
    pods.dedup();
    pods
}
