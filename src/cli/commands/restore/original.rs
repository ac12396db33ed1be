//! Reads the database that is restored, and the way in which it is.

use std::path::Path;

use anyhow::{Context as _, anyhow, bail};
use serde::Deserialize as _;

use super::Restorer;
use super::server::{Engine, Server};
use super::target::show_time;
use crate::api::experiment::restore::{RestoreMethod, RestoreSpec};
use crate::api::experiment::sanctioned::SanctionedExperimentSpec;
use crate::base::advice::{AdvisedError, Destination, advice, command};
use crate::base::object::Object;
use crate::base::yaml;
use crate::cli::inputs::files::read_file;
use crate::cli::inputs::session::Stop;
use crate::guard::policy::{did_you_mean, nearest};
use crate::model::assessment::Assessment;
use crate::model::inventory::{EngineFacts, Group, Inventory, PodId};
use crate::operators::DatabaseOperator;
use crate::recover::dumps::default_drill;
use crate::recover::plan::Surroundings;
use crate::run::sanctioned::CompiledExperiment;

pub(in crate::cli::commands) struct Original<'o> {
    pub(in crate::cli::commands) inventory: &'o Inventory,
    pub(in crate::cli::commands) database: Assessment<'o>,
    pub(super) method: RestoreMethod,
    /// The settings and checks of its drill.
    pub(super) drill: RestoreSpec,
    pub(in crate::cli::commands) surroundings: Surroundings,
}

impl Original<'_> {
    pub(super) fn name(&self) -> &str {
        &self.database.group.name
    }

    pub(super) fn engine(&self) -> Engine {
        if EngineFacts(self.database.engine()).base_name() != "postgresql" {
            Engine::Mysql
        } else if DatabaseOperator::of_database(self.database.group).is_some() {
            Engine::OperatedPostgres
        } else {
            Engine::Postgres
        }
    }

    /// Returns the member that takes its writes, if that is known and works.
    pub(in crate::cli::commands) fn primary(&self) -> Option<Server> {
        self.server_in(self.database.working_primary()?)
    }

    pub(in crate::cli::commands) fn members(&self) -> impl Iterator<Item = Server> {
        self.database.group.members.iter().filter_map(|member| self.server_in(*member))
    }

    fn server_in(&self, member: PodId) -> Option<Server> {
        let pod = self.inventory.pod(member);
        let (container, _) = pod.server()?;
        Some(Server {
            pod: pod.name.to_string(),
            container: container.to_owned(),
            engine: self.engine(),
        })
    }

    /// Returns the database inside the server that its operator has created for the application.
    pub(super) fn database_of_operator(&self) -> Option<String> {
        let defaults = DatabaseOperator::of_database(self.database.group)?.sql.as_ref()?;
        let resource = self.surroundings.resource(self.name())?;
        let named = (defaults.own_names)(resource.value()).database;
        let name = named.unwrap_or_else(|| defaults.database.replace("{name}", self.name()));
        (!name.is_empty()).then_some(name)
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
            named.is_ok_and(|database| database.is_none_or(|named| group.name != named.name));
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
        Some(operator) if !operator.data.restored_with.is_empty() => {
            format!("To restore one, {}.", operator.data.restored_with)
        }
        Some(_) | None => advice![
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
    pub(in crate::cli::commands) async fn original<'o>(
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
        let of_operator =
            DatabaseOperator::of_database(group).and_then(|operator| operator.drill.as_ref());
        let of_file = match &self.args.drill {
            Some(Some(path)) => Some(
                read_drill(path, group, inventory).with_context(|| path.display().to_string())?,
            ),
            Some(None) | None => None,
        };
        let method = match of_operator {
            Some(drill) if of_file.as_ref().is_none_or(|spec| spec.job.is_none()) => drill.method,
            Some(_) | None => RestoreMethod::Job,
        };

        // Only dumps need them, so a user who may not list them can still restore with an operator.
        let cron_jobs = async {
            if of_file.is_some() || method != RestoreMethod::Job {
                return Ok(Vec::new());
            }
            client.list_in(("batch", "v1", "CronJob"), namespace, "").await
        };
        let is_for_new_database = self.args.new_database.is_some();
        let (cron_jobs, surroundings) =
            tokio::join!(cron_jobs, client.surroundings(namespace, method, is_for_new_database));

        let cron_jobs = cron_jobs.context("failed to list the CronJobs that may take its dumps")?;
        let Some(drill) = of_file.or_else(|| default_drill(group, &cron_jobs, inventory)) else {
            bail!(unsupported(database, &self.session.destination));
        };
        Ok(Original { inventory, database, method, drill, surroundings: surroundings? })
    }
}
