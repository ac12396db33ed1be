//! Velero backups and restores, which cover entire namespaces.

use serde_json::Value;

use super::NAME;
use super::filters::{includes_volumes, may_include_volumes};
use crate::base::object::Object;
use crate::model::inventory::NamespaceBackups;
use crate::model::inventory::backups::namespace_filter::{
    ANY_NAMESPACE, includes_namespace, named_namespaces,
};
use crate::model::inventory::backups::records::{CompletedOperation, kind_and_name};
use crate::model::inventory::backups::volumes::DataVolumes;
use crate::model::inventory::cache::lookup::Input;
use crate::model::inventory::cache::store::Store;
use crate::model::inventory::cache::world::{World, namespace};
use crate::model::inventory::objects::lenient::{count, is_true, string_map, text, timestamp};
use crate::model::inventory::{BackupFacts, BackupSource, Lack, Pod, RunningBackup};
use crate::operators::velero::{VELERO_BACKUP, VELERO_RESTORE};

/// Terminal phases.
const TERMINAL_PHASES: &[&str] =
    &["Completed", "Deleting", "Failed", "FailedValidation", "PartiallyFailed"];
/// Phases in which a backup or restore has done at least a part of its work.
const FINISHED_PHASES: &[&str] = &["Completed", "PartiallyFailed"];
const STARTED_AT: &str = "/status/startTimestamp";
const COMPLETED_AT: &str = "/status/completionTimestamp";
/// Pod annotation that lists the volumes to leave out of file system backups.
const FILE_COPY_OPT_OUT: &str = "backup.velero.io/backup-volumes-excludes";

/// How a finished backup holds a database's volumes.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Coverage {
    Incomplete,
    /// It has enough snapshots for the volumes that it has no copy of, but they may be of other volumes.
    SomeSnapshots,
    /// It has a snapshot or a copy of every claim in its namespaces.
    Snapshots,
    Copies,
}

/// Velero backups and restores that may affect a database.
pub(super) struct VeleroOperations<'v> {
    /// The backups of its namespace.
    backups: Vec<&'v Object>,
    /// Those that have finished.
    finished: Vec<(&'v Object, Coverage)>,
    /// The restores that may write to volumes in its namespace.
    inbound: Vec<&'v Object>,
    /// The restores that have restored its volumes, wherever to.
    confirmed: Vec<&'v Object>,
}

impl<'v> VeleroOperations<'v> {
    pub(super) fn of<'p>(
        world: &World<'v>,
        volumes: &DataVolumes,
        mut members: impl Iterator<Item = &'p Pod>,
    ) -> Self {
        let ns = volumes.namespace.as_str();
        let wanted = [ns, ANY_NAMESPACE].map(str::to_owned);
        let named_by = |backup: &Object| named_namespaces(backup.value());
        let restores =
            world.lookup_with_neighbours(VELERO_RESTORE, "namespaces", touched_by, &wanted);
        let backups: Vec<&Object> = world
            .lookup(VELERO_BACKUP, "namespaces", named_by, &wanted)
            .into_iter()
            .filter(|backup| includes_namespace(backup.value(), ns) && !is_synced(backup.value()))
            .collect();
        let opts_out = members.any(|pod| pod.annotations.get(FILE_COPY_OPT_OUT).is_some());
        let coverage = |backup: &Object| match volumes.missing_from(world, &backup.reference().name)
        {
            Some(0) => Coverage::Copies,
            Some(missing)
                if phase(backup) == "Completed"
                    && missing <= snapshots(backup.value(), opts_out) =>
            {
                snapshot_coverage(backup, world)
            }
            Some(_) | None => Coverage::Incomplete,
        };
        let finished: Vec<(&Object, Coverage)> = backups
            .iter()
            .filter(|backup| FINISHED_PHASES.contains(&phase(backup)) && !backup.is_terminating())
            .map(|backup| (*backup, coverage(backup)))
            .collect();
        let proves = |restore: &&Object| {
            let mut finished = finished.iter();
            let source = backup_of(restore, world).map(Object::reference);
            let is_held = finished.any(|(backup, coverage)| {
                Some(backup.reference()) == source
                    && match coverage {
                        Coverage::Incomplete | Coverage::SomeSnapshots => false,
                        Coverage::Snapshots => restores_snapshots(restore.value()),
                        Coverage::Copies => true,
                    }
            });
            is_held
                && phase(restore) == "Completed"
                && includes_namespace(restore.value(), ns)
                && includes_volumes(restore.value())
        };
        Self {
            inbound: restores
                .iter()
                .copied()
                .filter(|restore| writes_to(restore, ns, world))
                .collect(),
            confirmed: restores.iter().copied().filter(proves).collect(),
            backups,
            finished,
        }
    }
}

impl NamespaceBackups for VeleroOperations<'_> {
    fn add_successes(&self, facts: &mut BackupFacts) {
        for (backup, coverage) in &self.finished {
            let completed = CompletedOperation {
                description: format!("Velero {}", kind_and_name(backup)),
                // The upload of a snapshot can take hours, and adds no later data.
                finished_at: timestamp(backup.value(), COMPLETED_AT).map(|end| {
                    timestamp(backup.value(), STARTED_AT).map_or(end, |start| start.min(end))
                }),
            };
            if *coverage != Coverage::Incomplete
                && let Some(point) = facts.add(completed, BackupSource::Tool(NAME))
            {
                point.expires = timestamp(backup.value(), "/status/expiration");
                point.lack = (*coverage == Coverage::SomeSnapshots).then_some(Lack::Confirmation(
                    "has snapshots of only some volumes, and does not say of which",
                ));
            }
        }
    }

    fn without_volume_data(&self) -> Option<String> {
        let (backup, _) = self.finished.iter().find(|(backup, coverage)| {
            *coverage == Coverage::Incomplete && includes_volumes(backup.value())
        })?;
        let ending = if phase(backup) == "Completed" {
            "completed without a volume snapshot or"
        } else {
            "partially failed, and has no data upload or"
        };
        Some(format!(
            "Velero {} {ending} a file system backup of each data volume",
            kind_and_name(backup)
        ))
    }

    fn restores(&self) -> Vec<CompletedOperation> {
        let done = self.inbound.iter().filter(|object| FINISHED_PHASES.contains(&phase(object)));
        done.copied().map(restore).collect()
    }

    fn confirmed_restores(&self) -> Vec<CompletedOperation> {
        self.confirmed.iter().copied().map(restore).collect()
    }

    fn running_restore(&self) -> Option<String> {
        Some(self.inbound.iter().copied().find_map(in_progress)?.description)
    }

    fn running_backups(&self) -> Vec<RunningBackup> {
        self.backups.iter().copied().filter_map(in_progress).collect()
    }
}

/// Whether Velero found a backup in its bucket, where any cluster may have put it. It then creates
/// the object for a backup that has already completed.
fn is_synced(backup: &Value) -> bool {
    timestamp(backup, COMPLETED_AT)
        .is_some_and(|completed| timestamp(backup, "/metadata/creationTimestamp") > Some(completed))
}

fn backup_of<'v>(restore: &Object, world: &World<'v>) -> Option<&'v Object> {
    world.find(VELERO_BACKUP, namespace(restore), text(restore.value(), "/spec/backupName"))
}

/// Returns the namespaces that a restore may read from or write to.
fn touched_by(restore: &Object, store: &Store) -> Vec<String> {
    let mut namespaces = named_namespaces(restore.value());
    let backup =
        store.find(VELERO_BACKUP, namespace(restore), text(restore.value(), "/spec/backupName"));
    if let Some(backup) = backup.filter(|_| namespaces == [ANY_NAMESPACE]) {
        namespaces = named_namespaces(backup.value());
    }
    let targets = string_map(restore.value(), "/spec/namespaceMapping").into_values();
    namespaces.extend(targets.map(str::to_owned));
    namespaces
}

fn restores_snapshots(restore: &Value) -> bool {
    restore["spec"]["restorePVs"] != false
}

/// Whether a restore may write to volumes in a namespace. A Backup that is gone may have held anything.
fn writes_to(restore: &Object, target: &str, world: &World<'_>) -> bool {
    let mapping = &restore.value()["spec"]["namespaceMapping"];
    let mapped = mapping.as_object().into_iter().flatten();
    let sources = mapped.filter(|(_, to)| *to == target).map(|(from, _)| from.as_str());
    let is_mapped_away = mapping[target].as_str().is_some_and(|to| !to.is_empty());
    let mut sources = sources.chain((!is_mapped_away).then_some(target));
    let filters = || std::iter::once(restore).chain(backup_of(restore, world)).map(Object::value);
    filters().all(may_include_volumes)
        && sources.any(|source| filters().all(|filter| includes_namespace(filter, source)))
}

fn restore(object: &Object) -> CompletedOperation {
    CompletedOperation {
        description: format!("Velero {}", kind_and_name(object)),
        ..CompletedOperation::restore(object, COMPLETED_AT)
    }
}

/// Returns the number of a backup's snapshots that may be of the database's volumes. Velero only
/// counts them, and deletes its VolumeSnapshots. A backup that copies files by default takes
/// snapshots only of the volumes that `opts_out` of that.
fn snapshots(backup: &Value, opts_out: bool) -> usize {
    let is_on = |field: &str| is_true(&backup["spec"], field);
    let copies_files = is_on("/defaultVolumesToFsBackup") || is_on("/defaultVolumesToRestic");
    if !includes_volumes(backup) || copies_files && !opts_out {
        return 0;
    }
    let counts = ["/volumeSnapshotsCompleted", "/csiVolumeSnapshotsCompleted"];
    let counts = counts.iter().filter_map(|field| count(&backup["status"], field));
    counts.fold(0, u32::saturating_add) as usize
}

fn phase(object: &Object) -> &str {
    text(object.value(), "/status/phase")
}

fn in_progress(object: &Object) -> Option<RunningBackup> {
    let mut running = match phase(object) {
        phase if TERMINAL_PHASES.contains(&phase) => return None,
        "" => RunningBackup::of(object, "has not started"),
        phase => RunningBackup::of(object, &format!("is \"{phase}\"")),
    };
    running.description.insert_str(0, "Velero ");
    Some(running)
}

/// Compares the number of a backup's snapshots and copies with that of the claims that the pods of its
/// namespaces mount.
fn snapshot_coverage(backup: &Object, world: &World<'_>) -> Coverage {
    world.depends_on(Input::copies_in(&backup.reference().name));
    let copies = world.volume_copies().count_in(&backup.reference().name);
    if world.mounts_at_most(backup.value(), snapshots(backup.value(), true) + copies) {
        Coverage::Snapshots
    } else {
        Coverage::SomeSnapshots
    }
}
