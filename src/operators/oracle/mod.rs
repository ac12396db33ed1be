//! Oracle's MySQL Operator.

mod defaults;
mod resources;
mod members;
mod restart;
mod restores;

use serde_json::json;

use super::{
    BackupResource, ClaimDeletion, Completion, DataFacts, DatabaseOperator, FactSources, PodHints,
    ProxyLabels, Settings, SpreadSetting, kinds,
};
use super::{Promotion, Standby};
use crate::base::advice::Advice;

kinds! {
    INNODB_CLUSTER = ("mysql.oracle.com", "InnoDBCluster", "innodbclusters"), Unbounded, "defines a database";
    MYSQL_BACKUP = ("mysql.oracle.com", "MySQLBackup", "mysqlbackups"), Records, "shows when a database was backed up";
}

const SOURCES: FactSources = FactSources {
    leader: "the label mysql.oracle.com/cluster-role, or the annotation membership-info",
    quorum: "a majority of spec.instances",
    backup: "its MySQLBackups",
};

pub(super) const OPERATOR: DatabaseOperator = DatabaseOperator {
    typed_fields: resources::typed_fields,
    short_names: &["ic", "ics"],
    app_names: &["mysql-operator"],
    data: DataFacts {
        claims: ClaimDeletion::Finalizers(&[]),
        claim_names: "datadir-{name}-",
        restored_with: "create an InnoDBCluster whose `spec.initDB.dump` names the store",
        restart: restart::RESTART,
        ..DataFacts::NONE
    },
    settings: Settings {
        size: Some("spec.instances"),
        spread: SpreadSetting::Instruction(
            "add a required term with `topologyKey: {key}` to `spec.podSpec.affinity.podAntiAffinity`, and check that it reaches the StatefulSet",
        ),
        backups: || {
            Advice::from("create a bucket, and a Secret with its credentials")
                .then("add `spec.backupProfiles` and `spec.backupSchedules`")
        },
        switchover: |Standby { pod, .. }| {
            Promotion::ByHand(format!("call setPrimaryInstance() for {pod} in MySQL Shell").into())
        },
        members: "spec.podSpec",
        stores: &[
            "spec.backupProfiles.*.*.storage",
            "spec.backupSchedules.*.backupProfile.*.storage",
        ],
        ..Settings::WORKLOAD
    },
    resource_chart: Some(("mysql-innodbcluster", "mysql")),
    service_accounts: &["mysql-operator-sa"],
    kinds: KINDS,
    dialect: Some(defaults::DIALECT),
    pods: PodHints {
        is_auxiliary: members::is_read_replica,
        stable_labels: &["mysql.oracle.com/cluster"],
        ..PodHints::NONE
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
        from_primary: None,
        completion: Completion::StateField {
            state: "/status/status",
            succeeded: "Completed",
            failed: &["Error"],
            finished: "/status/completionTime",
        },
    }),
    needs_api_server: false,
    needs_grace_period: false,
    performs_failover: false,
    ..DatabaseOperator::new("MySQL Operator", "innodbcluster", members::FAMILY, SOURCES)
};
