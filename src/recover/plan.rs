//! The one planner of a restore from a backup: for a scheduled drill, for a copy, and for a new database.

use std::time::Duration;

use jiff::Timestamp;
use serde_json::{Value, json};

use super::base::{self, Refusal};
use super::copy::{RESTORED_FROM, id_of};
use super::fields::merged;
use super::follow::Replay;
use super::job::{BACKUP_VARIABLE, POINT_IN_TIME_VARIABLE};
use super::new_database::NewDatabase;
use super::reason::{Ending, NO_BACKUP, TARGET_NOT_FOUND, UNSUPPORTED};
use super::target::{Target, first_second_after};
use super::{Manifests, Restore, Scratch, Source, database_ports, new_database, twin};
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::restore::{RestoreMethod, RestoreSource, RestoreSpec, RestoreStatus};
use crate::base::advice::{Command, command};
use crate::base::object::Object;
use crate::model::assessment::{Archive, Assessment};
use crate::model::inventory::{Group, Inventory, TWIN_PREFIX};
use crate::operators::Undelete;

/// What a restore is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Purpose<'p> {
    /// A drill of the controller, whose run has this name and UID.
    Run { name: &'p str, uid: &'p str },
    /// A drill of the command.
    Drill,
    /// A copy that stays until its user discards it.
    Copy,
    /// A real database of this name.
    NewDatabase(&'p str),
    /// The twin of a rehearsal, like the original or like this changed version of its resource.
    Twin { changed: Option<&'p Value> },
}

pub(crate) struct Request<'r> {
    pub(crate) group: &'r Group,
    pub(crate) purpose: Purpose<'r>,
    pub(crate) target: Target,
    pub(crate) method: RestoreMethod,
    /// The settings and the checks of its drill.
    pub(crate) spec: &'r RestoreSpec,
    pub(crate) started_at: Timestamp,
    /// Time allowed for the checks, once the instance is up.
    pub(crate) time_to_check: Duration,
}

/// The objects in the namespace of a database that the inventory does not have whole.
#[derive(Debug, Clone, Default)]
pub(crate) struct Surroundings {
    /// All objects of the kind that the method creates first: the database's resource, and the copies of any database.
    pub(crate) resources: Vec<Object>,
    pub(crate) backups: Vec<Object>,
    pub(crate) services: Vec<Object>,
    /// The policies of every API that may apply in the namespace.
    pub(crate) network_policies: Vec<Object>,
    /// PodDisruptionBudgets. Like the companions, they are read only for a new database.
    pub(crate) budgets: Vec<Object>,
    /// The schedules and poolers of any database.
    pub(crate) companions: Vec<Object>,
}

impl Surroundings {
    pub(crate) fn resource(&self, name: &str) -> Option<&Object> {
        self.resources.iter().find(|resource| resource.reference().name == name)
    }
}

#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Plan {
    pub(crate) target: Target,
    pub(crate) method: RestoreMethod,
    /// The UID of the run, or what stands for it. The same request has the same ID.
    pub(crate) id: String,
    /// The name of the copy, or of the new database.
    pub(crate) name: String,
    pub(crate) manifests: Manifests,
    /// The schedules and poolers of a new database. They are created first, so that an interruption leaves it with them.
    pub(crate) companions: Vec<Object>,
    /// What a new database or a twin does not have of the original, each as a sentence.
    pub(crate) differences: Vec<String>,
    /// The name of the backup object that it starts from, if that is known.
    pub(crate) backup_object: Option<String>,
    /// Whether that backup is in an archive that the database has left.
    pub(crate) is_from_earlier_archive: bool,
    /// The status with which a drill starts.
    pub(crate) status: RestoreStatus,
    /// Whether it ends as a failure if the archive has a gap, although the data before the gap is there.
    pub(crate) is_drill: bool,
}

impl Purpose<'_> {
    /// Returns the option of `restore` that asks for it.
    pub(crate) fn option(self) -> Command {
        match self {
            Self::NewDatabase(name) => command!("--new-database {}", name),
            Self::Drill => command!("--drill"),
            Self::Run { .. } | Self::Copy | Self::Twin { .. } => Command::default(),
        }
    }
}

impl Request<'_> {
    fn id(&self) -> String {
        let attempt = match self.purpose {
            Purpose::Run { uid, .. } => return uid.to_owned(),
            // A drill must restore again, and must not discard a copy that a user works with.
            Purpose::Drill | Purpose::Twin { .. } => self.started_at,
            Purpose::Copy | Purpose::NewDatabase(_) => Timestamp::UNIX_EPOCH,
        };
        let options = self.target.options().append(self.purpose.option());
        let uid = self.group.identity().map_or("", |identity| &identity.uid);
        let id = id_of(&format!("{} {uid} {} {attempt}", self.group.name, options.plain()));
        if matches!(self.purpose, Purpose::Twin { .. }) { format!("{TWIN_PREFIX}{id}") } else { id }
    }

    /// Returns the value of the annotation by which a later run of the command knows what it has restored.
    pub(crate) fn origin(&self) -> String {
        format!("{} {}", self.group.name, self.target.options().plain())
    }

    /// Refuses a target that the user's Job would ignore.
    fn require_job_to_follow(&self, job: &Value) -> Result<(), Refusal> {
        let reads = |variable| job.to_string().contains(variable);
        match &self.target {
            // The author of a drill has chosen its time together with the Job, whose image may read the variable.
            Target::Time(time)
                if self.spec.target_time(self.started_at) != Some(*time)
                    && !reads(POINT_IN_TIME_VARIABLE) =>
            {
                let cause = "a dump has only the data of its own time";
                Err(Refusal::new(NO_BACKUP, cause, Target::Latest))
            }
            Target::Backup(_) if !reads(BACKUP_VARIABLE) => {
                let message = format!(
                    "the drill's Job does not read {BACKUP_VARIABLE}, so it would restore another backup"
                );
                Err(Ending::new(UNSUPPORTED, message).into())
            }
            Target::Time(_) | Target::Backup(_) | Target::Latest => Ok(()),
        }
    }

    fn status(&self, name: &str, backup_finished_at: Option<Timestamp>) -> RestoreStatus {
        RestoreStatus {
            method: self.method,
            instance: name.to_owned(),
            source: self.group.identity().cloned().map(|identity| RestoreSource {
                api_version: identity.api_version,
                kind: identity.kind,
                name: identity.name,
                uid: identity.uid,
            }),
            started_at: Rfc3339Time(self.started_at),
            point_in_time: self.target.time().map(Rfc3339Time),
            backup_finished_at: backup_finished_at.map(Rfc3339Time),
            archived_segment: None,
            replayed_segment: None,
            created: false,
            waiting_for: None,
            restore_seconds: None,
            data_time: None,
            data_age_seconds: None,
        }
    }
}

/// Returns the objects that restore a database, or why it cannot be restored.
pub(crate) fn plan(
    request: &Request<'_>,
    inventory: &Inventory,
    surroundings: &Surroundings,
) -> Result<Plan, Refusal> {
    let Request { group, method, .. } = *request;
    let database = Assessment::of(inventory, group, request.started_at);
    let resource = resource_of(request, surroundings)?;
    let base = match database {
        Some(database) if request.spec.job.is_none() => {
            base::choose(database, &request.target, request.started_at)
        }
        Some(_) | None => Ok(None),
    };

    let id = request.id();
    let run = if let Purpose::Run { name, .. } = request.purpose { Some(name) } else { None };
    let restore = Restore {
        scratch: Scratch { namespace: &group.namespace, run, uid: &id },
        spec: request.spec,
        target: &request.target,
        base: base.clone().ok().flatten(),
        source: Source {
            name: &group.name,
            resource,
            members: group.members.iter().map(|member| inventory.pod(*member)).collect(),
            surroundings,
            database_ports: database_ports(inventory),
        },
        time_to_check: request.time_to_check,
    };

    let built = build(&restore, method, request.purpose);
    // A database whose backups firebreak cannot restore may well have some.
    let base = match &built {
        Err(ending) if ending.reason == UNSUPPORTED => None,
        Ok(_) | Err(_) => base?,
    };
    let NewDatabase { mut manifests, mut companions, differences } = built?;
    if run.is_none() {
        mark_origin(manifests.objects.iter_mut().take(1).chain(&mut companions), &request.origin());
    }

    let name = manifests.objects[0].reference().name.clone();
    let backup_time = if method == RestoreMethod::Job {
        database.and_then(|database| time_of_dump(database, &request.target))
    } else {
        base.map(|base| base.time)
    };
    Ok(Plan {
        target: request.target.clone(),
        method,
        status: request.status(&name, backup_time),
        backup_object: base.and_then(|base| base.object).map(str::to_owned),
        is_from_earlier_archive: base.is_some_and(|base| base.is_in_earlier_archive),
        is_drill: matches!(request.purpose, Purpose::Run { .. } | Purpose::Drill),
        id,
        name,
        manifests,
        companions,
        differences,
    })
}

fn build(
    restore: &Restore<'_>,
    method: RestoreMethod,
    purpose: Purpose<'_>,
) -> Result<NewDatabase, Ending> {
    match purpose {
        Purpose::NewDatabase(name) => new_database::build(restore, method, name),
        Purpose::Twin { changed } => twin::build(restore, method, changed),
        Purpose::Run { .. } | Purpose::Drill | Purpose::Copy => Ok(NewDatabase {
            manifests: restore.manifests(method)?,
            companions: Vec::new(),
            differences: Vec::new(),
        }),
    }
}

/// Lets a later run of the command find what an earlier one has created.
fn mark_origin<'o>(objects: impl Iterator<Item = &'o mut Object>, origin: &str) {
    let mark = json!({"metadata": {"annotations": {RESTORED_FROM: origin}}});
    for object in objects {
        *object = object.with_value(merged(object.value().clone(), &mark));
    }
}

/// Returns the resource of the database, which is null for a Job.
fn resource_of<'s>(
    request: &Request<'_>,
    surroundings: &'s Surroundings,
) -> Result<&'s Value, Refusal> {
    if let Some(job) = &request.spec.job {
        request.require_job_to_follow(job)?;
        return Ok(&Value::Null);
    }

    let Some(resource) = surroundings.resource(&request.group.name) else {
        let message = format!("{} does not exist", request.group);
        return Err(Ending::new(TARGET_NOT_FOUND, message).into());
    };
    Ok(resource.value())
}

/// Returns the time of the data that a Job restores. That is unknown if it could replay a log, or takes a named file.
fn time_of_dump(database: Assessment<'_>, target: &Target) -> Option<Timestamp> {
    if target.backup().is_some() || matches!(database.archive(), Archive::Open { .. }) {
        return None;
    }
    database.backed_up_at()
}

impl Plan {
    /// Returns the target that restores exactly the data of this plan's copy again, whatever has been archived since.
    pub(crate) fn exact_target(&self, replay: &Replay) -> Option<Target> {
        if self.target != Target::Latest {
            return Some(self.target.clone());
        }

        let backup_end = self.status.backup_finished_at.map(|time| first_second_after(time.0));
        match replay.last_transaction {
            Some(last) if backup_end.is_none_or(|end| end <= last) => Some(Target::Time(last)),
            // Without the log of the restore, nothing shows what it has replayed.
            None if replay.final_segment.is_none() => None,
            // Nothing was committed after the backup.
            Some(_) | None => {
                self.backup_object.clone().map(Target::Backup).or(backup_end.map(Target::Time))
            }
        }
    }

    /// Returns the backup to start once a new database is ready, if it has no schedule to start one. Its archive is empty.
    pub(crate) fn single_backup(&self) -> Option<Object> {
        let backup =
            Undelete::backup_to_start(self.manifests.objects.first()?, &self.companions, &self.id)?;
        Object::new(backup).ok()
    }

    /// Returns the instance of a plan for a copy.
    pub(crate) fn copy<'p>(&'p self, namespace: &'p str) -> Scratch<'p> {
        Scratch { namespace, run: None, uid: &self.id }
    }

    /// Returns the objects to create next, in order, when `existing` of those of its method exist.
    pub(crate) fn next_objects(&self, existing: usize) -> Vec<Object> {
        let mut objects = Vec::new();
        // A NetworkPolicy that comes after the first pod could not vouch for it.
        if existing == 0 {
            objects.extend(self.manifests.policies.iter().chain(&self.companions).cloned());
        }
        objects.extend(self.manifests.objects.get(existing).cloned());
        objects
    }

    /// Returns the label selector of its pods.
    pub(crate) fn selector(&self) -> String {
        self.method.selector(&self.name, &self.id)
    }

    /// Whether it replays an archive of PostgreSQL, in which a missing segment only ends the replay early.
    pub(crate) fn may_meet_gap(&self) -> bool {
        self.method.replays_wal() && self.target.backup().is_none()
    }
}
