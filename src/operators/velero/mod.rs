//! Velero, which backs up whole namespaces.

mod backups;
mod filters;

use serde_json::{Value, json};

use super::{BackupTool, kinds};
use crate::model::inventory::manifests::helm::releases;
use crate::model::inventory::manifests::planned_backups::read_schedule;
use crate::model::inventory::{CopyKind, CopyRole, PlannedBackups, World};
use backups::VeleroOperations;
use filters::may_include_volumes;

const NAME: &str = "Velero";
/// Label of what Velero creates for a Backup, with the name of that Backup.
const BACKUP_LABEL: &str = "velero.io/backup-name";

kinds! {
    VELERO_BACKUP = ("velero.io", "Backup", "backups"), Records, "shows when a database was backed up";
    VELERO_DATA_UPLOAD = ("velero.io", "DataUpload", "datauploads"), Nothing, "shows which volumes a Velero Backup holds";
    VELERO_POD_VOLUME_BACKUP = ("velero.io", "PodVolumeBackup", "podvolumebackups"), Nothing, "shows which volumes a Velero Backup holds";
    VELERO_RESTORE = ("velero.io", "Restore", "restores"), Records, "a restore invalidates earlier backups";
}

pub(super) const TOOL: BackupTool = BackupTool {
    kinds: KINDS,
    other_resources: &[
        ("velero.io", "BackupStorageLocation", "backupstoragelocations"),
        ("velero.io", "Schedule", "schedules"),
    ],
    copies: &[POD_VOLUME_BACKUP, DATA_UPLOAD],
    working_snapshot_label: Some(BACKUP_LABEL),
    restored_label: Some("velero.io/restore-name"),
    namespace_backups: Some(|world, volumes, members| {
        Box::new(VeleroOperations::of(world, volumes, members.iter().copied()))
    }),
    add_planned,
    ..BackupTool::named(NAME)
};

const POD_VOLUME_BACKUP: CopyKind = CopyKind {
    kind: VELERO_POD_VOLUME_BACKUP,
    claim: "/metadata/annotations/velero.io~1pvc-name",
    claim_prefix: "",
    namespace: Some("/spec/pod/namespace"),
    complete: Some(("/status/phase", "Completed")),
    time: "/status/completionTimestamp",
    duration: None,
    role: CopyRole::PartOfBackup { label: BACKUP_LABEL },
};

const DATA_UPLOAD: CopyKind = CopyKind {
    kind: VELERO_DATA_UPLOAD,
    claim: "/spec/sourcePVC",
    namespace: Some("/spec/sourceNamespace"),
    ..POD_VOLUME_BACKUP
};

/// Adds the Schedules, and those that the values of Velero's chart would create.
fn add_planned(world: &World<'_>, planned: &mut PlannedBackups) {
    for object in world.store.all("velero.io", "Schedule") {
        add_schedule(
            planned,
            &object.value()["spec"],
            format!("the Velero {}", object.reference()),
        );
    }
    for release in releases(world).iter().filter(|release| release.chart == "velero") {
        for (name, spec) in release.values["schedules"].as_object().into_iter().flatten() {
            add_schedule(planned, spec, format!("the Velero schedule {name}"));
        }
    }
}

fn add_schedule(planned: &mut PlannedBackups, spec: &Value, name: String) {
    let has_volumes = may_include_volumes(&json!({"spec": spec["template"]}));
    let mismatch = (!has_volumes).then(|| "its filters include no volumes".to_owned());
    let schedule = read_schedule(spec, "/schedule").with_mismatch(mismatch);
    planned.add_general(&spec["template"], name, schedule);
}
