//! CronJobs that take backups.

use super::records::{CompletedOperation, kind_and_name};
use crate::base::object::Object;
use crate::model::inventory::backups::foreign::{self, Claim};
use crate::model::inventory::cache::kinds::{CLAIM, CRON_JOB, JOB, Kind};
use crate::model::inventory::cache::lookup::key_of;
use crate::model::inventory::cache::world::{World, namespace};
use crate::model::inventory::database::pod_set::{COMPONENT_LABELS, INSTANCE_LABELS, NAME_LABELS};
use crate::model::inventory::database::workload_role::backs_up;
use crate::model::inventory::objects::claims::mounted_claims;
use crate::model::inventory::objects::lenient::{is_true, list, text, timestamp};
use crate::model::inventory::objects::workload::Workload;
use crate::model::inventory::{
    BackupFacts, BackupSchedule, BackupSource, Lack, Pod, RunningBackup,
};

/// Annotation on a CronJob that lists the databases it backs up, each as `namespace/name`.
pub(in crate::model::inventory) const BACKS_UP: &str = "firebreak.dev/backs-up";

/// Says that the schedule of a CronJob has six fields, as that of CloudNativePG has.
fn schedule_with_seconds(cron_job: &Object) -> Option<String> {
    let cron = text(cron_job.value(), "/spec/schedule");
    // A template or a time zone has spaces of its own.
    let has_seconds = cron.split_whitespace().count() == 6 && !cron.contains(['$', '{', '=']);
    has_seconds.then(|| format!("the schedule {cron:?} has six fields, and a CronJob takes five"))
}

/// The CronJobs that back up one database.
pub(crate) struct BackupCronJobs<'c>(pub(crate) Vec<&'c Object>);

/// Labels by which a Helm chart's CronJob is matched to a database.
pub(super) struct ChartSelector<'c> {
    pub(crate) namespace: &'c str,
    pub(crate) instance: &'c str,
    /// Chart name, which distinguishes the databases of one release.
    pub(crate) name: &'c str,
    pub(crate) engine: &'c str,
    /// Whether this is the only database in its release. If so, a CronJob without a name label
    /// matches too.
    pub(super) only_database: bool,
}

impl<'c> BackupCronJobs<'c> {
    /// Returns the CronJobs whose annotation lists the database, or whose command dumps it.
    pub(crate) fn of(world: &World<'c>, database: &NamedDatabase<'_>) -> Self {
        let mut cron_jobs = database.listing(CRON_JOB, BACKS_UP, world);
        cron_jobs.extend(super::dumps::dumping_only(world, database));
        Self(cron_jobs)
    }

    /// Leaves out those without the annotation that mount a member's claim. Their dumps may go with the data.
    pub(super) fn without_dumps_onto(mut self, members: &[&Pod]) -> Self {
        let holds_data = |name: &str| {
            members.iter().flat_map(|member| member.claims.iter()).any(|claim| *claim == name)
        };
        self.0.retain(|cron_job| {
            cron_job.annotation(BACKS_UP).is_some() || !mounted_claims(cron_job).any(holds_data)
        });
        self
    }

    /// Adds the backup CronJobs that the database's chart creates.
    pub(super) fn with_chart(mut self, world: &World<'c>, chart: &ChartSelector<'_>) -> Self {
        if chart.instance.is_empty() {
            return self;
        }
        let release_of = |cron_job: &Object| {
            let instance = INSTANCE_LABELS.iter().find_map(|key| label(cron_job, key));
            Vec::from_iter(instance.map(|name| key_of(namespace(cron_job), name)))
        };
        let wanted = [key_of(chart.namespace, chart.instance)];
        let all = world.lookup(CRON_JOB, "release", release_of, &wanted);
        let from_chart = all.into_iter().filter(|cron_job| chart.matches(cron_job));
        let existing: Vec<&Object> = self.0.clone();
        let new = |it: &&Object| !existing.iter().any(|other| std::ptr::eq(*other, *it));
        self.0.extend(from_chart.filter(new));
        self
    }

    pub(crate) fn running(&self, world: &World<'_>) -> Vec<RunningBackup> {
        let of_cron_job = |cron_job: &&Object| {
            let is_active = !list(cron_job.value(), "/status/active").is_empty();
            is_active
                .then(|| RunningBackup::of(cron_job, "is running"))
                .or_else(|| manual_run(cron_job, world))
        };
        self.0.iter().filter_map(of_cron_job).collect()
    }

    pub(crate) fn schedules(
        &self,
        members: &[&Pod],
        world: &World<'_>,
    ) -> impl Iterator<Item = BackupSchedule> {
        self.0.iter().map(move |cron_job| {
            let spec = &cron_job.value()["spec"];
            let defect = schedule_with_seconds(cron_job)
                .or_else(|| super::dump_defects::find(cron_job, members, world));
            let schedule = BackupSchedule::new(text(spec, "/schedule"), text(spec, "/timeZone"))
                .paused_if(is_true(spec, "/suspend"))
                .with_mismatch(defect.or_else(|| only_failures(cron_job, world)));
            BackupSchedule { cron_job: Some(cron_job.reference().name.clone()), ..schedule }
        })
    }

    /// Adds the last successful run of each CronJob that has one.
    pub(crate) fn add_successes(&self, world: &World<'_>, facts: &mut BackupFacts) {
        for cron_job in self
            .0
            .iter()
            .filter(|cron_job| super::dump_defects::find(cron_job, &[], world).is_none())
        {
            let time = |pointer| timestamp(cron_job.value(), pointer);
            let finished_at = time("/status/lastSuccessfulTime");
            let run = CompletedOperation { description: kind_and_name(cron_job), finished_at };
            let Some(point) = finished_at.and_then(|_| facts.add(run, BackupSource::CronJob))
            else {
                continue;
            };
            point.store_used_since = time("/metadata/creationTimestamp").unwrap_or(point.time);
            world.reads(CLAIM.pair(), namespace(cron_job));
            // A namespace without any claim may be one whose claims were not read.
            let claims = world.store.claims.get(namespace(cron_job)).filter(|all| !all.is_empty());
            let gone = claims.and_then(|claims| {
                mounted_claims(cron_job)
                    .find(|name| claims.get(*name).is_none_or(|claim| claim.is_terminating))
            });
            point.lack = gone.map(|name| Lack::Store(format!("PersistentVolumeClaim {name}")));
        }
    }

    pub(crate) fn first(&self) -> Option<&'c Object> {
        self.0.first().copied()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

impl ChartSelector<'_> {
    /// Whether a CronJob belongs to the release and backs up this database.
    fn matches(&self, cron_job: &Object) -> bool {
        let label = |keys: &[&str]| keys.iter().find_map(|key| label(cron_job, key));
        let name_matches = match label(&NAME_LABELS) {
            Some(name) => name == self.name,
            None => self.only_database,
        };
        let backup =
            label(&COMPONENT_LABELS).is_some_and(|component| backs_up(component, self.engine));
        label(&INSTANCE_LABELS) == Some(self.instance) && name_matches && backup
    }
}

/// Returns the namespace and name of a CronJob.
pub(crate) fn namespaced_name(cron_job: &Object) -> (String, String) {
    let name = cron_job.reference().name.clone();
    (namespace(cron_job).to_owned(), name)
}

/// A database that the annotation of a Job or CronJob may list.
pub(crate) struct NamedDatabase<'d> {
    pub(crate) namespace: &'d str,
    pub(crate) names: Vec<&'d str>,
    /// Values of its annotation that lists trusted namespaces.
    pub(in crate::model::inventory) trusted: Vec<&'d str>,
}

impl NamedDatabase<'_> {
    /// Returns the objects of a kind whose annotation lists this database, and counts.
    pub(super) fn listing<'w>(
        &self,
        kind: Kind,
        annotation: &'static str,
        world: &World<'w>,
    ) -> Vec<&'w Object> {
        let listed_by = move |object: &Object| {
            let names = object.annotation(annotation).unwrap_or_default().split([',', ' ']);
            names.filter(|name| !name.is_empty()).map(str::to_owned).collect()
        };
        let wanted: Vec<String> =
            self.names.iter().map(|name| key_of(self.namespace, name)).collect();
        let mut objects = world.lookup(kind, annotation, listed_by, &wanted);
        objects.retain(|object| self.trusts(object, world));
        objects
    }

    fn trusts(&self, object: &Object, world: &World<'_>) -> bool {
        let source = namespace(object);
        if source == self.namespace
            || self.trusted.iter().any(|value| foreign::lists(value, source))
        {
            return true;
        }
        let claim = Claim { target: self.namespace.to_owned(), source: source.to_owned() };
        let is_trusted = !world.rejected_claims.contains(&claim);
        world.claims.borrow_mut().insert(claim);
        is_trusted
    }
}

/// Returns a label of a CronJob, falling back to its pod template.
fn label<'o>(cron_job: &'o Object, key: &str) -> Option<&'o str> {
    const POD_LABELS: &str = "/spec/jobTemplate/spec/template/metadata/labels";
    let of_pods = || cron_job.value().pointer(POD_LABELS)?.get(key)?.as_str();
    cron_job.label(key).or_else(of_pods)
}

fn jobs_of<'w>(cron_job: &'w Object, world: &'w World<'_>) -> impl Iterator<Item = &'w Workload> {
    world.workloads_in(JOB, namespace(cron_job)).filter(|job| {
        job.controller.iter().any(|owner| {
            owner.kind == CRON_JOB.name() && owner.name == cron_job.reference().name.as_str()
        })
    })
}

/// Says so if a CronJob has never succeeded, and the last of its Jobs to end has failed.
pub(crate) fn only_failures(cron_job: &Object, world: &World<'_>) -> Option<String> {
    if timestamp(cron_job.value(), "/status/lastSuccessfulTime").is_some() {
        return None;
    }

    let finished = jobs_of(cron_job, world).filter(|job| job.has_finished);
    let last = finished.max_by_key(|job| (job.created, &job.name))?;
    last.has_failed.then(|| {
        format!("{} has never succeeded, and its Job {} failed", kind_and_name(cron_job), last.name)
    })
}

/// Returns an unfinished Job from `kubectl create job --from`, which its CronJob owns but does not list as active.
fn manual_run(cron_job: &Object, world: &World<'_>) -> Option<RunningBackup> {
    let job = jobs_of(cron_job, world).find(|job| {
        !is_scheduled(&job.name) && !job.has_finished && !job.suspended && !job.terminating
    })?;
    let description = format!("Job {} of {} is running", job.name, kind_and_name(cron_job));
    Some(RunningBackup { description, started: job.created })
}

/// Whether a Job has a name from its CronJob, which ends in the minutes since 1970. A date is a lower number.
fn is_scheduled(name: &str) -> bool {
    let minutes = name.rsplit('-').next().and_then(|suffix| suffix.parse::<u32>().ok());
    minutes.is_some_and(|minutes| (25_000_000..100_000_000).contains(&minutes))
}
