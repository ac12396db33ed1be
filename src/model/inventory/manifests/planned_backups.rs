//! The backups that manifests schedule with tools other than a database's operator.

use std::cell::LazyCell;
use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::{Value, json};

use super::volume_requests::VolumeRequests;
use crate::base::object::Object;
use crate::model::inventory::backups::namespace_filter::{includes_namespace, strings};
use crate::model::inventory::cache::kinds::CRON_JOB;
use crate::model::inventory::cache::world::{World, namespace};
use crate::model::inventory::database::BACKS_UP;
use crate::model::inventory::objects::lenient::{list, text};
use crate::model::inventory::{BackupSchedule, Group, Inventory, Origin};
use crate::operators::BackupTool;

/// An object that takes backups.
#[derive(Debug, Clone)]
pub(crate) struct PlannedBackup {
    /// Its kind and name.
    pub(crate) name: String,
    pub(crate) link: BackupLink,
    pub(crate) schedule: BackupSchedule,
}

/// What connects a planned backup with a database.
#[derive(Debug, Clone, Copy)]
pub(crate) enum BackupLink {
    /// It names the database or its claim.
    Target,
    /// It is a backup tool's schedule for the namespace.
    Namespace,
    /// It runs in the namespace, and only its own name suggests a backup.
    Name,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct PlannedBackups {
    /// By namespace, those of one claim or database, each with that name.
    specific: BTreeMap<String, Vec<(String, PlannedBackup)>>,
    /// The others, each with what it covers.
    general: Vec<(Reach, PlannedBackup)>,
    requests: VolumeRequests,
}

/// The volumes that a schedule covers.
#[derive(Debug, Clone)]
enum Reach {
    /// Those that pass the filters in the `spec` of this object: its namespaces, and its label selectors.
    Filtered(Value),
    /// Those on Longhorn that have this RecurringJob, or one of its groups.
    Longhorn { job: String, groups: Vec<String> },
}

impl PlannedBackups {
    pub(crate) fn of(world: &World<'_>) -> Self {
        let mut all = Self::default();
        if world.origin != Origin::Manifests {
            return all;
        }
        all.add_jobs(world);
        // The first tool covers the whole cluster, and the closest backup has to come first.
        for tool in BackupTool::all().rev() {
            (tool.add_planned)(world, &mut all);
        }
        let jobs = world.store.all("longhorn.io", "RecurringJob");
        for job in jobs.filter(|job| text(job.value(), "/spec/task").starts_with("backup")) {
            let schedule = read_schedule(&job.value()["spec"], "/cron");
            let groups = strings(job.value(), "/spec/groups").into_iter().map(str::to_owned);
            let reach =
                Reach::Longhorn { job: job.reference().name.clone(), groups: groups.collect() };
            let name = format!("the Longhorn {}", job.reference());
            all.general
                .push((reach, PlannedBackup { name, link: BackupLink::Namespace, schedule }));
        }
        if !all.general.is_empty() {
            all.requests = world.store.volume_requests.clone().with_declarations(world);
        }
        all.general.sort_by_key(|(_, backup)| matches!(backup.link, BackupLink::Name));
        all
    }

    fn add_jobs(&mut self, world: &World<'_>) {
        let workflows = world.store.all("argoproj.io", "CronWorkflow").map(Arc::as_ref);
        for job in world.all(CRON_JOB).chain(workflows) {
            let schedule = read_schedule(&job.value()["spec"], "/schedule");
            let listed = job.annotation(BACKS_UP).unwrap_or_default().split([',', ' ']);
            for (namespace, name) in listed.filter_map(|name| name.split_once('/')) {
                self.add_specific(namespace, name, job, schedule.clone());
            }
            // What a workflow does is in its scripts, so its name is the only hint.
            let reference = job.reference();
            if reference.kind != CRON_JOB.name()
                && reference.name.contains("backup")
                && job.annotation(BACKS_UP).is_none()
            {
                let filters = json!({"spec": {"includedNamespaces": [namespace(job)]}});
                let name = format!("the {reference}");
                let backup = PlannedBackup { name, link: BackupLink::Name, schedule };
                self.general.push((Reach::Filtered(filters), backup));
            }
        }
    }

    /// Adds a backup of the claim or the database `target`.
    pub(crate) fn add_specific(
        &mut self,
        namespace: &str,
        target: &str,
        object: &Object,
        schedule: BackupSchedule,
    ) {
        let backup = PlannedBackup {
            name: object.reference().to_string(),
            link: BackupLink::Target,
            schedule,
        };
        self.specific.entry(namespace.to_owned()).or_default().push((target.to_owned(), backup));
    }

    /// Adds a backup of the namespaces that `filters` include, and in them of what its `labelSelector` or one of its
    /// `orLabelSelectors` matches.
    pub(crate) fn add_general(&mut self, filters: &Value, name: String, schedule: BackupSchedule) {
        let backup = PlannedBackup { name, link: BackupLink::Namespace, schedule };
        self.general.push((Reach::Filtered(json!({"spec": filters})), backup));
    }
}

pub(crate) fn read_schedule(spec: &Value, cron: &str) -> BackupSchedule {
    let is_paused = ["disabled", "paused", "suspend"].iter().any(|field| spec[field] == true);
    BackupSchedule::new(text(spec, cron), "").paused_if(is_paused)
}

impl Inventory {
    /// Returns the objects in the manifests that are meant to back up a database, the closest first.
    pub(crate) fn planned_backups(&self, group: &Group) -> Vec<&PlannedBackup> {
        let planned = &self.resources.planned_backups;
        let is_own = |target: &str| {
            let mut members = group.members.iter().map(|member| self.pod(*member));
            // The claims of a chart are named after its release, and those of a subchart after both.
            let subchart = group.unit.split('-').next().unwrap_or_default();
            target == group.name.as_str()
                || members.any(|member| member.mounts(target))
                || group.members.is_empty()
                    && format!("-{target}-").contains(&format!("-{}-", group.name))
                    && target.contains(subchart)
        };
        let specific = planned.specific.get(group.namespace.as_str()).into_iter().flatten();
        let specific = specific.filter(|(target, _)| is_own(target)).map(|(_, backup)| backup);
        let request = LazyCell::new(|| planned.requests.of_database(self, group));
        let general = planned.general.iter().filter(|(reach, _)| match reach {
            Reach::Filtered(filters) => {
                let alternatives = list(filters, "/spec/orLabelSelectors");
                includes_namespace(filters, &group.namespace)
                    && request.may_match(&filters["spec"]["labelSelector"])
                    && (alternatives.is_empty()
                        || alternatives.iter().any(|selector| request.may_match(selector)))
            }
            Reach::Longhorn { job, groups } => {
                planned.requests.has_longhorn_job(&request, job, groups)
            }
        });
        specific.chain(general.map(|(_, backup)| backup)).collect()
    }
}
