//! Reads the database that is restored, and the way in which it is.

use std::path::Path;

use anyhow::{Context as _, anyhow, bail};
use jiff::Timestamp;
use serde::Deserialize as _;

use super::Restorer;
use super::queries::Server;
use super::target::{Target, show_time};
use crate::api::experiment::restore::{RestoreMethod, RestoreSpec};
use crate::api::experiment::sanctioned::SanctionedExperimentSpec;
use crate::base::advice::{AdvisedError, Destination, advice, command};
use crate::base::object::Object;
use crate::base::yaml;
use crate::cli::commands::init::drafted_drill;
use crate::cli::inputs::files::read_file;
use crate::cli::inputs::session::Stop;
use crate::cluster::k8s::dynamic::named_ref;
use crate::guard::policy::{did_you_mean, nearest};
use crate::model::assessment::Assessment;
use crate::model::inventory::{Group, Inventory};
use crate::operators::DatabaseOperator;
use crate::run::restore::Scratch;
use crate::run::sanctioned::CompiledExperiment;

pub(super) struct Original<'o> {
    pub(super) inventory: &'o Inventory,
    pub(super) database: Assessment<'o>,
    pub(super) method: RestoreMethod,
    /// The settings and checks of its drill.
    pub(super) drill: RestoreSpec,
    /// Its custom resource, unless a Job restores it.
    pub(super) resource: Option<Object>,
    /// The copies of any database in its namespace.
    pub(super) copies: Vec<Object>,
}

impl Original<'_> {
    pub(super) fn name(&self) -> &str {
        &self.database.group.name
    }

    /// Returns the member that takes its writes, if that is known and runs.
    pub(super) fn primary(&self) -> Option<Server> {
        let database = self.database;
        let is_alone = database.group.members.len() == 1;
        let member =
            database.health().members_up().find(|own| is_alone || database.is_primary(*own))?;
        Server::of_member(member, database.engine(), self.inventory)
    }

    /// Returns the primary if it is a PostgreSQL whose operator restores from its archive.
    pub(super) fn archiving_primary(&self) -> Option<Server> {
        self.primary().filter(|own| own.is_postgres && self.method != RestoreMethod::Job)
    }

    pub(super) fn target_of_drill(&self, now: Timestamp) -> Target {
        self.drill.target_time(now).map_or(Target::Latest, Target::Time)
    }
}

/// Reads the drill in a file, which must be one of this database.
fn read_drill(path: &Path, group: &Group, inventory: &Inventory) -> anyhow::Result<RestoreSpec> {
    let text = read_file(path).map_err(anyhow::Error::msg)?;
    for document in yaml::read(&text, usize::MAX) {
        let object = Object::new(document.map_err(|error| anyhow!("{error}"))?.value)?;
        let named = SanctionedExperimentSpec::deserialize(&object.value()["spec"])
            .map(|spec| spec.database);
        let is_of_another =
            named.is_ok_and(|database| database.is_none_or(|own| group.name != own.name));
        if object.reference().kind != "SanctionedExperiment" || is_of_another {
            continue;
        }
        let compiled = CompiledExperiment::compile(&object, inventory.referenced_objects());
        let spec = compiled
            .map_err(|errors| {
                anyhow!(errors.iter().map(ToString::to_string).collect::<Vec<_>>().join("; "))
            })?
            .spec;
        let Some(drill) = spec.restore() else { continue };
        if !spec.recovery.probes.is_empty() {
            bail!("its probes need firebreak in the cluster, expected only assertions");
        }
        return Ok(drill.clone());
    }
    bail!("it has no restore drill of {}", group.name)
}

/// Says what is known about the backups of a database that firebreak cannot restore.
fn unsupported(database: Assessment<'_>, destination: &Destination) -> Stop {
    let group = database.group;
    let mut lines = vec![format!("firebreak cannot restore {group} by itself.")];
    lines.push(match database.latest() {
        Ok(backup) => format!(
            "Its latest backup is {}, from {}.",
            backup.point.name,
            show_time(backup.point.time)
        ),
        Err(_) => "No backup of it is known to be usable.".to_owned(),
    });
    lines.push(match DatabaseOperator::of_database(group) {
        Some(operator) => format!("To restore one, {}.", operator.data.restored_with),
        None => advice![
            command!("firebreak init drill {}/{}", group.namespace, group.name),
            " drafts a Job for your own restore, which --drill=FILE runs."
        ]
        .text(destination),
    });
    lines.push(
        advice![
            command!("firebreak backups {}/{}", group.namespace, group.name),
            " says more about its backups."
        ]
        .text(destination),
    );
    Stop(lines)
}

impl Restorer<'_, '_> {
    pub(super) async fn original<'o>(
        &self,
        inventory: &'o Inventory,
    ) -> anyhow::Result<Original<'o>> {
        let (namespace, name) = &self.args.database;
        let client = &self.session.client;
        let groups = || {
            inventory.groups_in(namespace).map(|(_, group)| group).filter(|group| !group.is_scratch)
        };
        let database = groups()
            .filter(|group| group.name == *name)
            .find_map(|group| Assessment::of(inventory, group, self.now));
        let Some(database) = database else {
            let hint = did_you_mean(nearest(name, groups().map(|group| group.name.as_str())));
            bail!(AdvisedError(advice![
                format!(
                    "found no database {namespace}/{name}{hint}; for one that was deleted, use "
                ),
                command!("firebreak undelete {}/{}", namespace, name)
            ]));
        };
        let group = database.group;
        let drill = if let Some(Some(path)) = &self.args.drill {
            read_drill(path, group, inventory).with_context(|| path.display().to_string())?
        } else {
            // Only dumps need them, so a user who may not list them can still restore with an operator.
            let cron_jobs = client.list_in(("batch", "v1", "CronJob"), namespace, "").await;
            match (
                drafted_drill(group, cron_jobs.as_deref().unwrap_or_default(), inventory),
                cron_jobs,
            ) {
                (Some(drill), _) => drill,
                (None, Ok(_)) => bail!(unsupported(database, &self.session.destination)),
                (None, Err(error)) => {
                    bail!("failed to list the CronJobs that may take its dumps: {error}")
                }
            }
        };
        let of_operator = DatabaseOperator::of_database(group).and_then(|own| own.drill.as_ref());
        let method = match (&drill.job, of_operator) {
            (None, Some(of_operator)) => of_operator.method,
            (None, None) | (Some(_), _) => RestoreMethod::Job,
        };
        let first @ (api_group, version, kind) = method.kinds()[0];
        let mut resource = None;
        if method != RestoreMethod::Job {
            resource = client.get(&named_ref(api_group, version, kind, namespace, name)).await?;
        }
        let mut copies = client.list_in(first, namespace, "").await?;
        copies.retain(|object| Scratch::of_copy(object).is_some());
        Ok(Original { inventory, database, method, drill, resource, copies })
    }
}
