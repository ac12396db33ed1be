//! Backups that tools other than a database's operator take.

use super::attest::{LAST_BACKUP, attested, attested_by_resource};
use super::cron_job::{BACKS_UP, BackupCronJobs, ChartSelector, NamedDatabase, namespaced_name};
use super::dumps::{dump_job, job_named_after_a_dump};
use super::records::{CompletedOperation, latest};
use super::restore_job::RestoreJobs;
use super::volumes::DataVolumes;
use crate::model::inventory::cache::kinds::VOLUME_SNAPSHOT;
use crate::model::inventory::cache::world::World;
use crate::model::inventory::database::Evidence;
use crate::model::inventory::database::engine::SENTINEL;
use crate::model::inventory::database::pod_set::{NAME_LABELS, PodSet};
use crate::model::inventory::database::release::DatabaseRelease;
use crate::model::inventory::{
    BackupFacts, BackupSource, Database, Lack, Origin, Pod, RunningBackup, TRUSTED_NAMESPACES,
    UNDELETED_FROM, Unseen,
};
use crate::operators::BackupTool;

/// The backups and restores of a tool that covers whole namespaces, as far as they may affect one database.
pub(crate) trait NamespaceBackups {
    /// Adds the backups that hold the database's volumes, or may.
    fn add_successes(&self, facts: &mut BackupFacts);
    /// Describes a backup of the namespace that finished without the database's volumes.
    fn without_volume_data(&self) -> Option<String>;
    /// Returns the restores that may have changed the namespace's data.
    fn restores(&self) -> Vec<CompletedOperation>;
    /// Returns the restores that are certain to have restored the database's volumes.
    fn confirmed_restores(&self) -> Vec<CompletedOperation>;
    fn running_restore(&self) -> Option<String>;
    fn running_backups(&self) -> Vec<RunningBackup>;
}

/// The tools that may back up one database.
struct Tools<'t> {
    named: NamedDatabase<'t>,
    cron_jobs: BackupCronJobs<'t>,
    of_namespace: Vec<Box<dyn NamespaceBackups + 't>>,
    volumes: DataVolumes,
    members: Vec<&'t Pod>,
}

impl<'t> Tools<'t> {
    fn of(
        world: &World<'t>,
        named: NamedDatabase<'t>,
        volumes: DataVolumes,
        members: Vec<&'t Pod>,
    ) -> Self {
        Self {
            cron_jobs: BackupCronJobs::of(world, &named).without_dumps_onto(&members),
            of_namespace: BackupTool::all()
                .filter_map(|tool| tool.namespace_backups)
                .map(|find| find(world, &volumes, &members))
                .collect(),
            named,
            volumes,
            members,
        }
    }

    fn restores(&self) -> Vec<CompletedOperation> {
        self.of_namespace.iter().flat_map(|tool| tool.restores()).collect()
    }

    /// Adds their backups and schedules, and the backups that annotations attest. Returns a description
    /// of something else that may dump the database.
    fn add_to(
        &self,
        facts: &mut BackupFacts,
        attested: Vec<CompletedOperation>,
        world: &World<'_>,
    ) -> Option<String> {
        let earlier = facts.points.len();
        for tool in &self.of_namespace {
            tool.add_successes(facts);
        }
        self.volumes.add_copies(world, facts);
        for copy in facts.points.iter_mut().skip(earlier).filter(|_| self.volumes.lack_data) {
            copy.lack = Some(Lack::Data);
        }
        let mut ambiguous_dump = None;
        for find in BackupTool::all().filter_map(|tool| tool.dumps) {
            let dumps = find(world, &self.members);
            if let Some(dump) = dumps.own {
                facts.add(dump, BackupSource::Repository);
            }
            ambiguous_dump = ambiguous_dump.or(dumps.ambiguous);
        }
        self.cron_jobs.add_successes(world, facts);
        facts.schedules.extend(self.cron_jobs.schedules(&self.members, world));
        for backup in attested {
            facts.add(backup, BackupSource::Declared);
        }
        self.cron_jobs
            .is_empty()
            .then(|| ambiguous_dump.or_else(|| dump_job(world, &self.named)))?
    }
}

/// Returns the backups and restores of a database without an operator. `all` holds all releases in
/// its namespace.
pub(in crate::model::inventory) fn of_release(
    world: &World<'_>,
    release: &DatabaseRelease<'_>,
    all: &[DatabaseRelease<'_>],
) -> Database {
    let sets = || release.workloads.iter().map(|workload| &workload.set);
    let owners = sets().map(|set| set.owner.name.as_str());
    let alias = release.profile.as_ref().map(|matched| matched.name.as_str());
    let named = NamedDatabase {
        namespace: release.namespace(),
        names: owners.chain([release.name()]).chain(alias).collect(),
        trusted: sets().flat_map(|set| set.annotation_values(world, TRUSTED_NAMESPACES)).collect(),
    };
    let restore_jobs = RestoreJobs::annotated(world, &named);
    let members = release.members().map(|member| member.pod).collect();
    let mut tools = Tools::of(world, named, DataVolumes::of_release(release), members);
    tools.cron_jobs = tools.cron_jobs.with_chart(world, &chart_selector(release, all));
    world.unlistable_lookups.record(VOLUME_SNAPSHOT);

    let mut restores = restore_jobs.successes();
    let of_namespace = || tools.of_namespace.iter();
    let confirmed: Vec<_> = of_namespace().flat_map(|tool| tool.confirmed_restores()).collect();
    let restored = latest(&restores).max(latest(&confirmed));
    restores.extend(tools.restores());
    let mut since = sets().filter_map(PodSet::created).min();
    if sets().any(|set| set.annotation_values(world, UNDELETED_FROM).into_iter().next().is_some()) {
        since = world.continued_since(since, &tools.members);
    }
    let mut facts = BackupFacts::starting(since, &restores);
    let attested = attested(sets().flat_map(|set| set.annotation_values(world, LAST_BACKUP)));
    let possible_dump = tools.add_to(&mut facts, attested, world);
    facts.running = tools.cron_jobs.running(world);
    if world.origin != crate::model::inventory::Origin::Manifests {
        facts.running.extend(of_namespace().flat_map(|tool| tool.running_backups()));
    }
    if world.origin == Origin::Manifests {
        facts.unseen.get_or_insert(possible_dump.map_or(Unseen::Manifests, Unseen::PossibleDump));
    } else if tools.cron_jobs.is_empty() && !tools.volumes.have_source(world) {
        facts.may_have_more(
            of_namespace().find_map(|tool| tool.without_volume_data()).or(possible_dump),
        );
        facts.may_have_more(job_named_after_a_dump(world, &tools.named, &release.engine));
        facts.may_have_more(Some(format!(
            "no backup CronJob was found; annotate the CronJob that backs it up with {BACKS_UP}"
        )));
    }
    Database {
        operation: restore_jobs
            .running()
            .or_else(|| of_namespace().find_map(|tool| tool.running_restore())),
        restored,
        backed_up_by: tools.cron_jobs.first().map(namespaced_name),
        ..Database::with_backups(facts)
    }
}

/// Adds the backups that other tools take to what a database's operator reports.
pub(in crate::model::inventory) fn add_to_operators(
    evidence: &Evidence<'_>,
    database: &mut Database,
) {
    let named = NamedDatabase {
        namespace: evidence.namespace,
        names: vec![evidence.name],
        trusted: Vec::from_iter(
            evidence.resource.and_then(|resource| resource.annotation(TRUSTED_NAMESPACES)),
        ),
    };
    let members = evidence.members().map(|(_, pod)| pod).collect();
    let tools = Tools::of(evidence.world, named, DataVolumes::of_operator(evidence), members);
    let facts = &mut database.backup_facts;
    let mut others = BackupFacts::starting(facts.since, &tools.restores());
    let attested = attested_by_resource(evidence.resource, &facts.points);
    let possible_dump = tools.add_to(&mut others, attested, evidence.world);
    facts.schedules.append(&mut others.schedules);
    // Without the resource, they may be those of an earlier database of its name.
    if evidence.resource.is_some() {
        facts.points.append(&mut others.points);
    }
    if let Some(Unseen::Other(_)) = facts.unseen {
        facts.unseen = others.unseen.or(facts.unseen.take());
    } else if let Some(dump) = possible_dump {
        facts.unseen = Some(Unseen::PossibleDump(dump));
    }
    if database.backed_up_by.is_none() {
        database.backed_up_by = tools.cron_jobs.first().map(namespaced_name);
    }
}

/// Returns the selector for the CronJobs of the release's chart.
fn chart_selector<'c>(
    release: &'c DatabaseRelease<'_>,
    all: &[DatabaseRelease<'_>],
) -> ChartSelector<'c> {
    let namespace = release.namespace();
    let instance = release.instance();
    let same_instance = |it: &&DatabaseRelease<'_>| it.instance() == instance;
    let databases = all.iter().filter(same_instance).filter(|it| it.engine != SENTINEL);
    let first = release.workloads.first();
    ChartSelector {
        namespace,
        instance,
        name: first.map_or("", |it| it.set.first_label(&NAME_LABELS)),
        engine: &release.engine,
        only_database: databases.count() < 2,
    }
}
