//! CronJobs that take backups.

use super::backup::Success;
use super::part::backs_up;
use super::set::{COMPONENTS, INSTANCES, NAMES};
use crate::inventory::kinds::CRON_JOB;
use crate::inventory::lenient::{instant, list, text, truth};
use crate::inventory::world::{World, namespace};
use crate::object::Object;

/// Annotation on a CronJob that lists the databases it backs up, each as `namespace/name`.
pub(super) const BACKS_UP: &str = "firebreak.dev/backs-up";

/// The CronJobs that back up one database.
pub(super) struct CronJobs<'c>(Vec<&'c Object>);

/// Labels by which a Helm chart's CronJob is matched to a database.
pub(super) struct Chart<'c> {
    pub(super) namespace: &'c str,
    pub(super) instance: &'c str,
    /// Chart name, which distinguishes the databases of one release.
    pub(super) name: &'c str,
    pub(super) engine: &'c str,
    /// Whether this is the only database in its release. If so, a CronJob without a name label
    /// matches too.
    pub(super) alone: bool,
}

impl<'c> CronJobs<'c> {
    /// Returns the CronJobs whose annotation lists a database with one of `names`.
    pub(super) fn marked(world: &World<'c>, place: &str, names: &[&str]) -> Self {
        let says = |it: &&Object| self::names(it.annotation(BACKS_UP), place, names);
        Self(world.all(CRON_JOB).filter(says).collect())
    }

    /// Adds the backup CronJobs that the database's chart creates.
    pub(super) fn and_of(mut self, world: &World<'c>, chart: &Chart<'_>) -> Self {
        if chart.instance.is_empty() {
            return self;
        }
        let all = world.within(CRON_JOB, chart.namespace);
        let beside = all.filter(|it| chart.makes(it));
        let known: Vec<&Object> = self.0.clone();
        let new = |it: &&Object| !known.iter().any(|other| std::ptr::eq(*other, *it));
        self.0.extend(beside.filter(new));
        self
    }

    /// Describes a CronJob that is currently running.
    pub(super) fn running(&self) -> Option<String> {
        let mut cron_jobs = self.0.iter();
        let running = cron_jobs.find(|it| !list(it.value(), "/status/active").is_empty())?;
        Some(format!("CronJob {} is running", running.reference().name))
    }

    /// Returns the schedule and time zone of each CronJob that is not suspended.
    pub(super) fn schedules(&self) -> Vec<(String, Option<String>)> {
        let active = self
            .0
            .iter()
            .filter(|it| !truth(it.value(), "/spec/suspend"));
        let schedule = |it: &&Object| {
            let zone = text(it.value(), "/spec/timeZone");
            let zone = (!zone.is_empty()).then(|| zone.to_owned());
            (text(it.value(), "/spec/schedule").to_owned(), zone)
        };
        active.map(schedule).collect()
    }

    /// Returns the last successful run of each CronJob that has one.
    pub(super) fn successes(&self) -> Vec<Success> {
        let success = |it: &&Object| {
            let at = instant(it.value(), "/status/lastSuccessfulTime")?;
            Some(Success {
                what: format!("CronJob {}", it.reference().name),
                at: Some(at),
            })
        };
        self.0.iter().filter_map(success).collect()
    }

    pub(super) fn first(&self) -> Option<&'c Object> {
        self.0.first().copied()
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

impl Chart<'_> {
    /// Whether a CronJob belongs to the release and backs up this database.
    fn makes(&self, cron_job: &Object) -> bool {
        let label = |keys: &[&str]| keys.iter().find_map(|key| label(cron_job, key));
        let named = match label(&NAMES) {
            Some(name) => name == self.name,
            None => self.alone,
        };
        let backup = label(&COMPONENTS).is_some_and(|word| backs_up(word, self.engine));
        label(&INSTANCES) == Some(self.instance) && named && backup
    }
}

/// Returns the namespace and name of a CronJob.
pub(super) fn placed(cron_job: &Object) -> (String, String) {
    let name = cron_job.reference().name.clone();
    (namespace(cron_job).to_owned(), name)
}

/// Whether an annotation value lists a database in namespace `ns` with one of `names`.
pub(super) fn names(said: Option<&str>, place: &str, names: &[&str]) -> bool {
    let mut said = said.unwrap_or_default().split([',', ' ']);
    said.any(|said| {
        let named = said.split_once('/');
        named.is_some_and(|(namespace, name)| namespace == place && names.contains(&name))
    })
}

/// Returns a label of a CronJob, falling back to its pod template.
fn label<'o>(cron_job: &'o Object, key: &str) -> Option<&'o str> {
    const POD: &str = "/spec/jobTemplate/spec/template/metadata/labels";
    let of_pods = || cron_job.value().pointer(POD)?.get(key)?.as_str();
    cron_job.label(key).or_else(of_pods)
}
