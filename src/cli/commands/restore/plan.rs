//! Builds the objects of a copy, or of a new database, and describes them.

use std::time::Duration;

use anyhow::{Context as _, anyhow, bail, ensure};
use jiff::Timestamp;
use serde_json::{Value, json};

use super::Restorer;
use super::original::Original;
use super::target::{Target, show_time};
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::restore::{RestoreMethod, RestoreSpec};
use crate::base::advice::{Command, command};
use crate::base::calendar::{format_age, format_measured};
use crate::base::object::{Object, escape_to_one_line};
use crate::cli::inputs::session::Stop;
use crate::cluster::k8s::scratch::SERVICE;
use crate::operators::Undelete;
use crate::run::restore::copy::{RESTORED_FROM, id_of};
use crate::run::restore::fields::{merged, pick};
use crate::run::restore::job::BACKUP_VARIABLE;
use crate::run::restore::network::Isolation;
use crate::run::restore::reason::Ending;
use crate::run::restore::{Manifests, Restore, Scratch, Source, database_ports};

/// Parts of the labels by which a deployer would take a new database for its own, and prune it.
const DEPLOYER_LABELS: [&str; 5] = [
    "app.kubernetes.io/instance",
    "app.kubernetes.io/managed-by",
    "argoproj.io/",
    "fluxcd.io/",
    "helm.sh/",
];

pub(super) struct Plan {
    pub(super) target: Target,
    pub(super) id: String,
    /// The name of the copy, or of the new database.
    pub(super) name: String,
    pub(super) method: RestoreMethod,
    /// The label selector of its pods.
    pub(super) selector: String,
    /// The value of its annotation, by which a later run knows it.
    pub(super) origin: String,
    pub(super) spec: RestoreSpec,
    pub(super) manifests: Manifests,
    /// The schedules of a new database, which are created once it runs.
    pub(super) schedules: Vec<Object>,
    /// The options that continue this restore.
    pub(super) options: Command,
    pub(super) is_postgres: bool,
}

fn stop(ending: &Ending) -> Stop {
    Stop(vec![format!("Nothing was created: {}.", ending.message)])
}

impl Plan {
    /// Whether its operator can restore into a real database too.
    pub(super) fn has_replacement(&self) -> bool {
        self.method.drill().is_some_and(|drill| drill.replacement.is_some())
    }

    /// Returns the manifests as YAML, after a description as its comment.
    pub(super) fn manifests_after(&self, description: &str) -> anyhow::Result<String> {
        let comment = |line: &str| format!("# {}", escape_to_one_line(line));
        let mut lines: Vec<String> = description.lines().map(comment).collect();
        let Manifests { policies, objects, .. } = &self.manifests;
        for object in policies.iter().chain(objects).chain(&self.schedules) {
            lines.push(format!("---\n{}", serde_saphyr::to_string(object.value())?.trim_end()));
        }
        Ok(lines.join("\n"))
    }
}

/// Returns the resource of a real database with the data of a restore. It is what `undelete` creates from a backup.
fn replacement(
    restore: &Restore<'_>,
    original: &Original<'_>,
    name: &str,
) -> Option<Result<Value, Ending>> {
    let resource = original.resource.as_ref()?;
    let with_target = original.method.drill()?.replacement?;
    let suffix = format!("-as-{name}-{:.8}", restore.scratch.uid);
    let spec = (Undelete::of_resource(resource)?.restored_spec)(
        resource,
        &resource.value()["spec"],
        &suffix,
    )?;
    let mut labels =
        resource.value()["metadata"]["labels"].as_object().cloned().unwrap_or_default();
    labels.retain(|key, _| !DEPLOYER_LABELS.iter().any(|part| key.contains(part)));
    let metadata = json!({"name": name, "namespace": restore.scratch.namespace, "labels": labels});
    let head = pick(resource.value(), &["apiVersion", "kind"]);
    Some(
        with_target(restore, spec)
            .map(|spec| merged(head, &json!({"metadata": metadata, "spec": spec}))),
    )
}

impl Restorer<'_, '_> {
    /// Returns the options of this run, with a target that does not move.
    pub(super) fn options_for(&self, target: &Target) -> Command {
        let mode = match (&self.args.new_database, &self.args.drill) {
            (Some(name), _) => command!("--new-database {}", name),
            (None, Some(Some(path))) => command!("--drill={}", path.display()),
            (None, Some(None)) => command!("--drill"),
            (None, None) => Command::default(),
        };
        target.options().append(mode)
    }

    pub(super) async fn plan(
        &self,
        original: &Original<'_>,
        target: Target,
    ) -> anyhow::Result<Plan> {
        let group = original.database.group;
        let mut spec = RestoreSpec { point_in_time: None, ago: None, ..original.drill.clone() };
        match &target {
            Target::Time(time) => {
                self.require_reachable(original, *time).await?;
                spec.point_in_time = Some(Rfc3339Time(*time));
            }
            Target::Backup(_) => ensure!(
                spec.job.as_ref().is_none_or(|job| job.to_string().contains(BACKUP_VARIABLE)),
                "the drill's Job does not read {BACKUP_VARIABLE}, so it would restore another backup"
            ),
            Target::Latest => {}
        }
        let origin = format!("{} {}", group.name, target.options().plain());
        let options = self.options_for(&target);
        // A drill must restore again, and must not discard a copy that a user works with.
        let attempt = if self.args.drill.is_some() { self.now } else { Timestamp::UNIX_EPOCH };
        let uid = group.identity().map_or("", |identity| &identity.uid);
        let id = id_of(&format!("{} {uid} {} {attempt}", group.name, options.plain()));
        let scratch = Scratch { namespace: self.namespace, run: "", uid: &id };
        let mut manifests = self.manifests(original, scratch, &spec, &target).await?;
        let mark = json!({"metadata": {"annotations": {RESTORED_FROM: origin}}});
        manifests.objects[0] = Object::new(merged(manifests.objects[0].value().clone(), &mark))?;
        let name = manifests.objects[0].reference().name.clone();
        let schedules = match &self.args.new_database {
            Some(name) => self.schedules_for(original, name).await?,
            None => Vec::new(),
        };
        Ok(Plan {
            method: original.method,
            selector: scratch.selector(original.method).replace(&scratch.name(), &name),
            is_postgres: original.database.engine().starts_with("postgresql"),
            target,
            id,
            name,
            origin,
            spec,
            manifests,
            schedules,
            options,
        })
    }

    async fn manifests(
        &self,
        original: &Original<'_>,
        scratch: Scratch<'_>,
        spec: &RestoreSpec,
        target: &Target,
    ) -> anyhow::Result<Manifests> {
        let (method, group) = (original.method, original.database.group);
        let client = &self.session.client;
        let backups = match method.backup_kind() {
            Some(kind) => client.list_in(kind, self.namespace, "").await?,
            None => Vec::new(),
        };
        let source = Source {
            name: &group.name,
            resource: original.resource.as_ref().map_or(&Value::Null, Object::value),
            members: group.members.iter().map(|id| original.inventory.pod(*id)).collect(),
            never_backed_up: original.database.has_nothing_to_restore(),
            backups: &backups,
            services: &client.list_in(SERVICE, self.namespace, "").await?,
            network_policies: &client.all_network_policies(self.namespace).await.context(
                "failed to read the network policies, which the copy's own must not widen; an administrator can let you list them, or run this command",
            )?,
            database_ports: database_ports(original.inventory),
        };
        let backup = if let Target::Backup(name) = target { Some(name.as_str()) } else { None };
        let restore = Restore {
            scratch,
            spec,
            backup,
            source,
            started_at: self.now,
            time_to_check: Duration::ZERO,
        };
        let mut manifests = restore.manifests(method).map_err(|ending| stop(&ending))?;
        if let Some(name) = &self.args.new_database {
            let Some(resource) = replacement(&restore, original, name) else {
                bail!(
                    "firebreak cannot create a new database from the backups of {group}; leave out --new-database"
                );
            };
            manifests.objects = vec![Object::new(resource.map_err(|ending| stop(&ending))?)?];
            manifests.policies.clear();
        }
        Ok(manifests)
    }

    /// Returns the schedules of the original that are objects of their own, for a database of another name.
    async fn schedules_for(
        &self,
        original: &Original<'_>,
        name: &str,
    ) -> anyhow::Result<Vec<Object>> {
        let group = original.database.group;
        let undelete = Undelete::of(&group.api_group);
        let Some((undelete, kinds)) =
            undelete.and_then(|own| Some((own, own.companions.as_ref()?)))
        else {
            return Ok(Vec::new());
        };
        let kind = (original.method.kinds()[0].0, kinds.version, kinds.schedule);
        let listed = self.session.client.list_in(kind, self.namespace, "").await;
        let mut schedules = Vec::new();
        for schedule in listed
            .map_err(|error| anyhow!("failed to list the schedules of its backups: {error}"))?
        {
            let mut manifest = pick(schedule.value(), &["apiVersion", "kind", "spec"]);
            let Some(database) =
                manifest.pointer_mut(kinds.database).filter(|own| **own == *group.name)
            else {
                continue;
            };
            *database = name.into();
            let metadata = json!({"namespace": self.namespace, "name": format!("{name}-{}", schedule.reference().name)});
            let own =
                json!({"metadata": metadata, "spec": (undelete.prepare)(kinds.schedule, false)});
            schedules.push(Object::new(merged(manifest, &own))?);
        }
        Ok(schedules)
    }

    pub(super) fn describe_plan(&self, original: &Original<'_>, plan: &Plan) -> String {
        let database = original.database;
        let what = if self.args.new_database.is_some() { "the new database" } else { "the copy" };
        let mut lines = vec![format!(
            "Plan: restore {} {}, into {what} {}.",
            database.group,
            plan.target.describe(),
            plan.name
        )];
        let finished = plan.manifests.backup_finished_at;
        lines.push(match (&plan.target, finished.or(database.backed_up_at())) {
            (Target::Backup(name), _) => format!("  backup:     {name}"),
            (Target::Time(time), start) if start.is_none_or(|start| start > *time) => {
                "  backup:     the last one before that time".to_owned()
            }
            (_, Some(start)) => format!("  backup:     from {}", show_time(start)),
            (_, None) => "  backup:     the latest".to_owned(),
        });
        let sizes = plan.manifests.claims.iter();
        let sizes: Vec<&str> = sizes
            .filter_map(|claim| claim.value()["spec"]["resources"]["requests"]["storage"].as_str())
            .collect();
        if !sizes.is_empty() {
            lines.push(format!("  volumes:    {} for each member", sizes.join(" and ")));
        }
        let drill = database.passed_drill().ok().flatten();
        lines.push(match drill.and_then(|(drill, age)| Some((drill.restore_seconds?, age))) {
            Some((seconds, age)) => format!(
                "  last drill: took {}, {} ago",
                format_measured(Duration::from_secs(seconds.into())),
                format_age(age)
            ),
            None => "  last drill: none is on record, so the duration is unknown".to_owned(),
        });
        if self.args.new_database.is_some() {
            lines.push(
                "It has all members and settings of the original, and archives to a new path."
                    .to_owned(),
            );
            lines.push(
                "Its subscriptions and scheduled jobs run, so stop those of the original first."
                    .to_owned(),
            );
        } else if let Isolation::NotInForce(cause) = &plan.manifests.isolation {
            lines.push(format!("No NetworkPolicy isolates it: {cause}."));
        }
        lines.push("The original is not changed.".to_owned());
        lines.join("\n")
    }
}
