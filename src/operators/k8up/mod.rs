//! K8up, which copies volumes and dumps into a restic repository.

mod dumps;

use serde_json::json;

use super::{BackupTool, kinds};
use crate::model::inventory::cache::world::namespace;
use crate::model::inventory::manifests::planned_backups::read_schedule;
use crate::model::inventory::{CopyKind, CopyRole, PlannedBackups, World};

kinds! {
    K8UP_SNAPSHOT = ("k8up.io", "Snapshot", "snapshots"), Nothing, "shows when a database's volume was backed up";
}

pub(super) const TOOL: BackupTool = BackupTool {
    kinds: KINDS,
    copies: &[CopyKind {
        kind: K8UP_SNAPSHOT,
        claim: "/spec/paths",
        claim_prefix: "/data/",
        namespace: None,
        complete: None,
        time: "/spec/date",
        duration: None,
        role: CopyRole::Repository,
    }],
    dumps: Some(dumps::of),
    add_planned,
    ..BackupTool::named("K8up")
};

fn add_planned(world: &World<'_>, planned: &mut PlannedBackups) {
    for object in world.store.all("k8up.io", "Schedule") {
        let spec = &object.value()["spec"];
        let schedule = read_schedule(spec, "/backup/schedule").paused_if(spec["backup"].is_null());
        let filters = json!({
            "includedNamespaces": [namespace(object)],
            "orLabelSelectors": spec["backup"]["labelSelectors"],
        });
        planned.add_general(&filters, format!("the K8up {}", object.reference()), schedule);
    }
}
