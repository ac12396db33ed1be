//! Aims the library's files for what surrounds a database: its application, operator, backup Job and replica cluster.

use anyhow::Context as _;
use serde_json::{Value, json};

use crate::base::advice::{Advice, AdvisedError, command};
use crate::model::assessment::Assessment;
use crate::model::inventory::{Group, Inventory};

/// Annotation that says what a file needs besides its database.
pub(super) const NEEDS: &str = "firebreak.dev/needs";
const NAME: &str = "app.kubernetes.io/name";
/// Labels that tell workloads apart.
pub(super) const SELECTING_LABELS: [&str; 5] =
    ["app", "app.kubernetes.io/component", "app.kubernetes.io/instance", NAME, "role"];
/// The API group of an operator, and a value that the label [`NAME`] has on its pods.
const OPERATORS: [(&str, &str); 3] = [
    ("postgresql.cnpg.io", "cloudnative-pg"),
    ("pxc.percona.com", "percona-xtradb-cluster-operator"),
    ("pxc.percona.com", "pxc-operator"),
];

/// Replaces a field, if it exists.
pub(super) fn replace(value: &mut Value, pointer: &str, new: Value) {
    if let Some(field) = value.pointer_mut(pointer) {
        *field = new;
    }
}

#[derive(Clone, Copy)]
pub(super) struct Related<'a> {
    pub(super) database: &'a Group,
    pub(super) inventory: &'a Inventory,
    /// URL at which the application reports its connection to the database.
    pub(super) application: Option<&'a str>,
}

impl<'a> Related<'a> {
    pub(super) fn aim(self, experiment: &mut Value) -> anyhow::Result<()> {
        let workload = match experiment["metadata"]["annotations"][NEEDS].as_str() {
            Some("Application") => self.aim_at_application(experiment)?,
            Some("Operator") => {
                self.operator().context("its operator's Deployment was not found")?
            }
            Some("BackupJob") => self.backup_job()?,
            _ => return Ok(()),
        };
        let namespace = workload.namespace.as_str();
        let pod =
            self.inventory.pod(*workload.members.first().context("the workload has no pods")?);
        let labels: Value =
            SELECTING_LABELS.iter().filter_map(|key| Some((*key, pod.labels.get(key)?))).collect();
        let spec = &mut experiment["spec"];
        spec["workload"] = json!({"kind": workload.kind.as_str(), "name": workload.name.as_str(), "namespace": namespace});
        replace(
            spec,
            "/template/spec/selector",
            json!({"namespaces": [namespace], "labelSelectors": labels}),
        );
        replace(
            spec,
            "/recovery/probes/0/tcp/host",
            json!(format!("cnpg-webhook-service.{namespace}.svc")),
        );
        Ok(())
    }

    fn aim_at_application(self, experiment: &mut Value) -> anyhow::Result<&'a Group> {
        let namespace = &self.database.namespace;
        let url = self.application.context(
            "add --application with the URL of an endpoint that fails without the database",
        )?;
        // The probe runs in another namespace, so a bare name would not resolve.
        let pods = self.inventory.backends_of_url(url, "").unwrap_or_default();
        let pod = self.inventory.pod(*pods.first().with_context(|| {
            format!("{url} is no Service with pods; write it as http://NAME.NAMESPACE.svc/PATH")
        })?);
        anyhow::ensure!(
            self.inventory.group(pod.group).database.is_none(),
            "{url} leads to a database; give --application the Service of its client"
        );
        let hosts: Vec<String> = self
            .services()
            .map(|service| format!("{service}.{namespace}.svc.cluster.local"))
            .collect();
        anyhow::ensure!(!hosts.is_empty(), "no Service leads to it");
        experiment["metadata"]["namespace"] = json!(pod.namespace.as_str());
        replace(experiment, "/spec/safety/probes/0/http/url", json!(url));
        replace(experiment, "/spec/template/spec/externalTargets", json!(hosts));
        replace(experiment, "/spec/template/spec/patterns", json!(hosts));
        Ok(self.inventory.group(pod.group))
    }

    /// Returns the Services that lead to members of the database.
    fn services(self) -> impl Iterator<Item = &'a str> {
        self.inventory
            .services_in(&self.database.namespace)
            .filter(move |(_, pods)| pods.iter().any(|pod| self.database.members.contains(pod)))
            .map(|(name, _)| name)
    }

    fn operator(self) -> Option<&'a Group> {
        self.inventory
            .pods()
            .filter(|(_, pod)| {
                OPERATORS.contains(&(self.database.api_group.as_str(), pod.label(NAME)))
            })
            .map(|(_, pod)| self.inventory.group(pod.group))
            .filter(|group| group.kind == "Deployment")
            .max_by_key(|group| group.namespace == self.database.namespace)
    }

    fn backup_job(self) -> anyhow::Result<&'a Group> {
        let namespace = &self.database.namespace;
        let cron_job = Assessment::lasting(self.inventory, self.database)
            .and_then(|database| {
                database.schedules().find_map(|schedule| schedule.cron_job.as_ref())
            })
            .context("no CronJob backs it up")?;
        self.inventory
            .groups_in(namespace)
            .map(|(_, group)| group)
            .find(|group| {
                group.kind == "Job" && group.name.starts_with(cron_job) && !group.members.is_empty()
            })
            .ok_or_else(|| {
                let start =
                    command!("kubectl create job {}-drill --from=cronjob/{}", cron_job, cron_job);
                AdvisedError(Advice::run(
                    "no backup is running; start one",
                    start.namespace(namespace),
                ))
                .into()
            })
    }

    /// Returns the names of the replica cluster, and of the Service that a failover redirects.
    pub(super) fn replica_cluster(self) -> anyhow::Result<[&'a str; 2]> {
        let database = self.database;
        let names_primary = |group: &Group| {
            let definition =
                self.inventory.id_of(group).and_then(|id| self.inventory.definition(id));
            definition.and_then(|definition| definition.resource.as_ref()).is_some_and(|cluster| {
                cluster.value()["spec"]["replica"]["primary"] == database.name.as_str()
            })
        };
        let (_, replica) = self.inventory.groups_in(&database.namespace)
            .find(|(_, other)| other.name != database.name && names_primary(other) && names_primary(database))
            .context("it and a replica cluster in its namespace must name it in spec.replica.primary (docs/guides/region-drills.md)")?;
        let is_operators = |service: &str| {
            matches!(
                service.strip_prefix(database.name.as_str()),
                Some("-rw" | "-ro" | "-r" | "-any")
            )
        };
        let [service] =
            self.services().filter(|service| !is_operators(service)).collect::<Vec<_>>()[..]
        else {
            anyhow::bail!(
                "exactly one Service of your own must lead to it, for the drill to redirect (docs/guides/region-drills.md)"
            );
        };
        Ok([&replica.name, service])
    }
}
