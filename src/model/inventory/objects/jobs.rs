//! The Jobs and CronJobs that own the objects being judged.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::object::Object;
use crate::chaos::is_labelled_as_chaos;
use crate::model::inventory::Inventory;
use crate::model::inventory::cache::intern::SharedStr;
use crate::model::inventory::cache::kinds;
use crate::model::inventory::cache::world::{World, namespace};

pub(crate) fn jobs(world: &World<'_>) -> BTreeMap<SharedStr, BTreeSet<SharedStr>> {
    let mut found = BTreeMap::<SharedStr, BTreeSet<SharedStr>>::new();
    for job in world.workloads(kinds::JOB) {
        let namespace_name = job.namespace.clone();
        found.entry(namespace_name).or_default().insert(job.name.clone());
    }
    found
}

pub(in crate::model::inventory) fn chaos_cron_jobs(
    world: &World<'_>,
) -> BTreeSet<(String, String)> {
    let labelled = world.in_scope(kinds::CRON_JOB).filter(|it| is_labelled_as_chaos(it));
    let key = |it: &Object| (namespace(it).to_owned(), it.reference().name.clone());
    labelled.map(key).collect()
}

impl Inventory {
    /// Whether a Job with this name exists.
    #[must_use]
    pub(crate) fn has_job(&self, namespace: &str, name: &str) -> bool {
        let jobs = self.contents_in(namespace).jobs.get(namespace);
        jobs.is_some_and(|jobs| jobs.contains(name))
    }

    /// Returns true if a CronJob of this name is labelled as chaos.
    pub(crate) fn is_chaos_cron_job(&self, namespace: &str, name: &str) -> bool {
        let mut labelled = self.contents_in(namespace).chaos_cron_jobs.iter();
        labelled.any(|it| it.0 == namespace && it.1 == name)
    }
}
