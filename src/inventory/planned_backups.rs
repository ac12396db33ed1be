//! The backups that manifests schedule with tools other than a database's operator.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::{Value, json};

use super::database::{BACKS_UP, includes_namespace};
use super::helm::releases;
use super::kinds::{CRON_JOB, VOLSYNC_SOURCE};
use super::lenient::text;
use super::world::{World, namespace};
use super::{Group, Inventory, Origin};
use crate::object::Object;

/// An object that takes backups.
#[derive(Debug, Clone)]
pub(crate) struct PlannedBackup {
    /// Its kind and name.
    pub(crate) name: String,
    pub(crate) link: BackupLink,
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
pub(super) struct PlannedBackups {
    /// By namespace, those of one claim or database, each with that name.
    specific: BTreeMap<String, Vec<(String, PlannedBackup)>>,
    /// The others, each with Velero's filters of the namespaces that it covers.
    general: Vec<(Value, PlannedBackup)>,
}

impl PlannedBackups {
    pub(super) fn of(world: &World<'_>) -> Self {
        let mut all = Self::default();
        if world.origin != Origin::Manifests {
            return all;
        }
        for source in world.all(VOLSYNC_SOURCE) {
            let claim = text(source.value(), "/spec/sourcePVC");
            all.add_specific(namespace(source), claim, source.reference().to_string());
        }
        let store = world.store;
        let is_active = |job: &&Object| job.value()["spec"]["suspend"] != true;
        let workflows = store.all("argoproj.io", "CronWorkflow").map(Arc::as_ref);
        let workflows: Vec<&Object> = workflows.filter(is_active).collect();
        for job in world.all(CRON_JOB).filter(is_active).chain(workflows.iter().copied()) {
            let listed = job.annotation(BACKS_UP).unwrap_or_default().split([',', ' ']);
            for (namespace, name) in listed.filter_map(|name| name.split_once('/')) {
                all.add_specific(namespace, name, job.reference().to_string());
            }
        }
        for schedule in store.all("k8up.io", "Schedule") {
            let filters = json!({"includedNamespaces": [namespace(schedule)]});
            all.add_general(&filters, format!("the K8up {}", schedule.reference()));
        }
        for schedule in store.all("velero.io", "Schedule") {
            all.add_general(
                &schedule.value()["spec"]["template"],
                format!("the Velero {}", schedule.reference()),
            );
        }
        for release in releases(world).iter().filter(|release| release.chart == "velero") {
            for (name, schedule) in release.values["schedules"].as_object().into_iter().flatten() {
                all.add_general(&schedule["template"], format!("the Velero schedule {name}"));
            }
        }
        let jobs = store.all("longhorn.io", "RecurringJob");
        for job in jobs.filter(|job| text(job.value(), "/spec/task").starts_with("backup")) {
            all.add_general(&Value::Null, format!("the Longhorn {}", job.reference()));
        }
        // What a workflow does is in its scripts, so its name is the only hint.
        for workflow in workflows {
            let reference = workflow.reference();
            if reference.name.contains("backup") && workflow.annotation(BACKS_UP).is_none() {
                let filters = json!({"spec": {"includedNamespaces": [namespace(workflow)]}});
                let name = format!("the {reference}");
                all.general.push((filters, PlannedBackup { name, link: BackupLink::Name }));
            }
        }
        all
    }

    fn add_specific(&mut self, namespace: &str, target: &str, name: String) {
        let backup = PlannedBackup { name, link: BackupLink::Target };
        self.specific.entry(namespace.to_owned()).or_default().push((target.to_owned(), backup));
    }

    fn add_general(&mut self, filters: &Value, name: String) {
        let backup = PlannedBackup { name, link: BackupLink::Namespace };
        self.general.push((json!({"spec": filters}), backup));
    }
}

impl Inventory {
    /// Returns an object in the manifests that backs up a database, or may.
    pub(crate) fn planned_backup(&self, group: &Group) -> Option<&PlannedBackup> {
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
        let mut specific = planned.specific.get(group.namespace.as_str()).into_iter().flatten();
        let mut general = planned.general.iter();
        let found = specific.find(|(target, _)| is_own(target)).map(|(_, backup)| backup);
        found.or_else(|| {
            Some(&general.find(|(filters, _)| includes_namespace(filters, &group.namespace))?.1)
        })
    }
}
