//! Oracle's MySQL Operator.

pub(crate) mod defaults;
pub(crate) mod members;
mod restores;

use serde_json::json;

use super::interface::settings::{Settings, SpreadSetting};
use super::{BackupResource, Completion, DataFacts, DatabaseOperator, FactSources, ProxyLabels};

pub(super) const OPERATOR: DatabaseOperator = DatabaseOperator {
    group: "mysql.oracle.com",
    kind: "InnoDBCluster",
    singular: "innodbcluster",
    short_names: &["ic", "ics"],
    app_names: &["mysql-operator"],
    data: DataFacts {
        restored_with: "create an InnoDBCluster whose `spec.initDB.dump` names the store",
        ..DataFacts::NONE
    },
    settings: Settings {
        size: Some("spec.instances"),
        spread: SpreadSetting::Instruction(
            "add a required term with `topologyKey: {key}` to `spec.podSpec.affinity.podAntiAffinity`, and check that it reaches the StatefulSet",
        ),
        backups: "first create a bucket, and a Secret with its credentials; then add `spec.backupProfiles` and `spec.backupSchedules`",
        switchover: "call setPrimaryInstance() for {pod} in MySQL Shell",
        members: "spec.podSpec",
        stores: &[
            "spec.backupProfiles.*.*.storage",
            "spec.backupSchedules.*.backupProfile.*.storage",
        ],
        ..Settings::WORKLOAD
    },
    watched: &[(
        "mysql.oracle.com",
        &[("InnoDBCluster", "innodbclusters"), ("MySQLBackup", "mysqlbackups")],
    )],
    sources: FactSources {
        leader: "the label mysql.oracle.com/cluster-role, or the annotation membership-info",
        quorum: "a majority of spec.instances",
        backup: "its MySQLBackups",
    },
    proxies: Some(ProxyLabels {
        database: "mysql.oracle.com/cluster",
        role: "component",
        roles: &["mysqlrouter"],
    }),
    backup: Some(BackupResource {
        kind: "MySQLBackup",
        version: "v2",
        spec: |database, _| {
            let profile = database.value().pointer("/spec/backupProfiles/0/name")?;
            Some(json!({"clusterName": database.reference().name, "backupProfileName": profile}))
        },
        completion: Completion::StateField {
            state: "/status/status",
            succeeded: "Completed",
            failed: &["Error"],
            finished: "/status/completionTime",
        },
    }),
    ..DatabaseOperator::PLAIN
};
