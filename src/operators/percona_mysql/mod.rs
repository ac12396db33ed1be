//! Percona Operator for MySQL, which runs Percona Server.

mod defaults;
mod members;
mod restart;

use serde_json::json;

use super::Vitals;
use super::{
    ArchiveSetting, BackupResource, BudgetSetting, ClaimDeletion, Completion, DataFacts,
    DatabaseOperator, FactSources, RestoreResource, Settings, SpreadSetting, SqlDefaults, kinds,
    percona,
};
use crate::operators::TypedFields;
use crate::operators::percona::resources::{Backup, Cluster, Restore};
use crate::operators::typed::Typed;

kinds! {
    PS = ("ps.percona.com", "PerconaServerMySQL", "perconaservermysqls"), Unbounded, "defines a database";
    PS_BACKUP = ("ps.percona.com", "PerconaServerMySQLBackup", "perconaservermysqlbackups"), Records, "shows when a database was backed up";
    PS_CLUSTER_SET = ("ps.percona.com", "PerconaServerMySQLClusterSet", "perconaservermysqlclustersets"), Records, "shows a database operation in progress";
    PS_RESTORE = ("ps.percona.com", "PerconaServerMySQLRestore", "perconaservermysqlrestores"), Records, "a restore invalidates earlier backups";
}

const SOURCES: FactSources = FactSources {
    leader: "the label mysql.percona.com/primary",
    quorum: "spec.mysql.clusterType and spec.mysql.size",
    backup: "its PerconaServerMySQLBackups",
};

pub(super) const OPERATOR: DatabaseOperator = DatabaseOperator {
    typed_fields,
    short_names: &["ps"],
    app_names: &["percona-server-mysql-operator", "ps-operator"],
    chart: Some("ps-operator"),
    data: DataFacts {
        claims: ClaimDeletion::Finalizers(&[restart::DELETE_CLAIMS]),
        claim_names: "datadir-{name}-mysql-",
        restored_with: "create a PerconaServerMySQL with the same Secret of users, and a PerconaServerMySQLRestore whose `spec.backupSource` names the destination and its store",
        requested_restore: super::percona::restores::requested,
        restore: Some(RestoreResource {
            kind: "PerconaServerMySQLRestore",
            database: "/spec/clusterName",
        }),
        deletes_backups: true,
        backup_finalizers: percona::DELETE_BACKUP,
        requested_store: percona::requested_store,
        archive: Some(ArchiveSetting {
            field: "spec.backup.pitr.binlogServer.storage.s3.prefix",
            locations: |cluster, _| {
                let server = &cluster.value()["spec"]["backup"]["pitr"]["binlogServer"];
                percona::log_archive(cluster, &server["storage"])
            },
        }),
        restart: restart::RESTART,
        ..DataFacts::NONE
    },
    settings: Settings {
        size: Some("spec.mysql.size"),
        vitals: Vitals { memory_limit: Some("spec.mysql.resources.limits.memory"), ..Vitals::NONE },
        spread: SpreadSetting::TopologyKey("spec.mysql.affinity"),
        budget: BudgetSetting::Spec("spec.mysql.podDisruptionBudget"),
        members: "spec.mysql",
        ..percona::SETTINGS
    },
    resource_chart: Some(("ps-db", "mysql")),
    // Its ServiceAccount is in `percona::SERVICE_ACCOUNTS`.
    kinds: KINDS,
    dialect: Some(defaults::DIALECT),
    proxies: percona::PROXIES,
    sql: Some(SqlDefaults {
        server_name: Some("{name}-mysql-0.{name}-mysql.{namespace}.svc"),
        other_service: None,
        ca_secrets: &["{name}-ssl"],
        ..percona::SQL
    }),
    backup: Some(BackupResource {
        kind: "PerconaServerMySQLBackup",
        version: "v1",
        spec: |database, _| {
            Some(
                json!({"clusterName": database.reference().name, "storageName": percona::storage(database, "schedule")?}),
            )
        },
        from_primary: None,
        completion: Completion::StateField {
            state: "/status/state",
            succeeded: "Succeeded",
            failed: &["Failed", "Error"],
            finished: "/status/completed",
        },
    }),
    needs_api_server: false,
    needs_grace_period: false,
    performs_failover: false,
    ..DatabaseOperator::new(
        "Percona Server for MySQL",
        "perconaservermysql",
        members::FAMILY,
        SOURCES,
    )
};

fn typed_fields() -> TypedFields {
    vec![
        ("PerconaServerMySQL", Cluster::pointers()),
        ("PerconaServerMySQLBackup", Backup::pointers()),
        ("PerconaServerMySQLRestore", Restore::pointers()),
    ]
}
