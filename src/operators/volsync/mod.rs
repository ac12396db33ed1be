//! VolSync, which copies volumes into a repository.

use super::{BackupTool, kinds};
use crate::model::inventory::cache::world::namespace;
use crate::model::inventory::manifests::planned_backups::read_schedule;
use crate::model::inventory::objects::lenient::text;
use crate::model::inventory::{CopyKind, CopyRole, PlannedBackups, World};

kinds! {
    VOLSYNC_SOURCE = ("volsync.backube", "ReplicationSource", "replicationsources"), Nothing, "shows when a database's volume was backed up";
}

pub(super) const TOOL: BackupTool = BackupTool {
    kinds: KINDS,
    copies: &[CopyKind {
        kind: VOLSYNC_SOURCE,
        claim: "/spec/sourcePVC",
        claim_prefix: "",
        namespace: None,
        complete: None,
        time: "/status/lastSyncTime",
        duration: Some("/status/lastSyncDuration"),
        role: CopyRole::Source,
    }],
    working_snapshot_label: Some("volsync.backube/cleanup"),
    add_planned,
    ..BackupTool::named("VolSync")
};

fn add_planned(world: &World<'_>, planned: &mut PlannedBackups) {
    for source in world.all(VOLSYNC_SOURCE) {
        let spec = &source.value()["spec"];
        // A manual trigger copies the volume once.
        let schedule = read_schedule(spec, "/trigger/schedule")
            .paused_if(spec["trigger"]["manual"].is_string());
        planned.add_specific(namespace(source), text(spec, "/sourcePVC"), source, schedule);
    }
}
