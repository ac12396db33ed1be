//! Creates a deleted Cluster again, on the volumes of its primary or from its archive.

use serde_json::{Value, json};

use super::recovery::{ArchiveSettings, server_name, with_new_archive};
use super::resources::{ClusterSpec, ClusterStatus, ScheduledBackup};
use crate::base::object::Object;
use crate::model::inventory::{Need, Purpose};
use crate::operators::typed::Typed;
use crate::operators::{CompanionKinds, Restart, StartRule, Undelete};
use crate::recover::fields::pick;

pub(super) const UNDELETE: Undelete = Undelete {
    member_label: "cnpg.io/instanceName",
    settled_primary: Some(settled_primary),
    api_version: Some("postgresql.cnpg.io/v1"),
    companions: Some(CompanionKinds {
        version: "v1",
        kinds: &["ScheduledBackup", "Pooler"],
        database: "/spec/cluster/name",
        schedule: "ScheduledBackup",
        first_backup,
        single_backup,
    }),
    claim_metadata: Some(claim_metadata),
    primary_labels: &[("cnpg.io/instanceRole", "primary"), ("role", "primary")],
    prepare,
    primary_first: None,
    is_ready: |status| ClusterStatus::of(status).ready_instances > 0,
    restored_spec: with_new_archive,
    records_settings: false,
    backup_directory: |cluster| Some(server_name(cluster)),
    after_restore,
};

pub(super) const RESTART: Restart = Restart {
    rule: |_| Some(StartRule::PrimaryAlone),
    secrets: generated_logins,
    ..Restart::UNKNOWN
};

fn settled_primary(cluster: &Object) -> Option<&str> {
    let ClusterStatus { current_primary, target_primary, .. } =
        ClusterStatus::of_cluster(cluster.value());
    (!current_primary.is_empty() && current_primary == target_primary).then_some(current_primary)
}

fn claim_metadata(cluster: &str, claim: &str, member: &str) -> Option<Value> {
    let (stem, serial) = member.rsplit_once('-')?;
    if stem != cluster {
        return None;
    }
    let role = if member == claim { "PG_DATA" } else { "PG_WAL" };
    let labels = json!({"cnpg.io/cluster": cluster, "cnpg.io/instanceName": member, "cnpg.io/pvcRole": role});
    Some(json!({"labels": labels, "annotations": {"cnpg.io/nodeSerial": serial}}))
}

fn prepare(kind: &str, _: bool) -> Option<Value> {
    match kind {
        "ScheduledBackup" => Some(json!({"immediate": true})),
        "Cluster" | "ObjectStore" | "Pooler" => Some(json!({})),
        _ => None,
    }
}

fn generated_logins(cluster: &Object) -> Vec<Need> {
    let spec = ClusterSpec::of_cluster(cluster.value());

    let mut users = Vec::new();
    if spec.bootstrap.values().all(|method| method.secret.is_none()) {
        users.push("app");
    }
    if spec.has_superuser && spec.superuser_secret.is_none() {
        users.push("superuser");
    }

    let name = &cluster.reference().name;
    let login = |user| Need::secret(format!("{name}-{user}"), Purpose::ClientLogin, true);
    users.into_iter().map(login).collect()
}

/// A schedule that has outlived the database would leave the new archive without a base until its next run.
fn first_backup(schedule: &Object, uid: &str) -> Option<Value> {
    ScheduledBackup::of(schedule.value()).last_check?;

    let reference = schedule.reference();
    Some(json!({
        "apiVersion": schedule.value()["apiVersion"], "kind": "Backup",
        "metadata": {"name": format!("{}-after-{uid:.8}", reference.name).trim_end_matches('-'), "namespace": reference.namespace},
        "spec": pick(&schedule.value()["spec"], &["cluster", "method", "pluginConfiguration", "target"]),
    }))
}

fn single_backup(cluster: &Object, uid: &str) -> Option<Value> {
    let reference = cluster.reference();
    let archive = ArchiveSettings::of(&ClusterSpec::of_cluster(cluster.value()))?;

    let mut spec = json!({"cluster": {"name": reference.name}, "method": "barmanObjectStore"});
    if let Some(plugin) = archive.plugin {
        spec["method"] = "plugin".into();
        spec["pluginConfiguration"] = json!({"name": plugin});
    }

    let name = format!("{}-after-{uid:.8}", reference.name);
    let metadata = json!({"name": name.trim_end_matches('-'), "namespace": reference.namespace});
    Some(
        json!({"apiVersion": cluster.value()["apiVersion"], "kind": "Backup", "metadata": metadata, "spec": spec}),
    )
}

fn after_restore(cluster: &Object) -> String {
    let server = server_name(cluster);
    if server == cluster.reference().name {
        "Its record has no parameters or backup settings, so add them, with a new serverName."
            .to_owned()
    } else {
        format!(
            "It archives under the serverName {server} now. Put that and its new `bootstrap` into its manifest before that is applied again."
        )
    }
}
