//! Percona Operator for XtraDB Cluster.

mod defaults;
mod writer;
mod members;
mod resources;
mod restart;
mod drill;

use serde_json::json;

use super::Vitals;
use super::{
    ArchiveSetting, BackupResource, BudgetSetting, ClaimDeletion, Completion, DataFacts,
    DatabaseOperator, FactSources, PodHints, RestoreResource, Settings, SpreadSetting, kinds,
    percona,
};

kinds! {
    PXC = ("pxc.percona.com", "PerconaXtraDBCluster", "perconaxtradbclusters"), Unbounded, "defines a database";
    PXC_BACKUP = ("pxc.percona.com", "PerconaXtraDBClusterBackup", "perconaxtradbclusterbackups"), Records, "shows when a database was backed up";
    PXC_RESTORE = ("pxc.percona.com", "PerconaXtraDBClusterRestore", "perconaxtradbclusterrestores"), Records, "a restore invalidates earlier backups";
}

const SOURCES: FactSources = FactSources {
    leader: "Galera lets every member take writes",
    quorum: "a majority of spec.pxc.size",
    backup: "its PerconaXtraDBClusterBackups",
};

pub(super) const OPERATOR: DatabaseOperator = DatabaseOperator {
    typed_fields: resources::typed_fields,
    short_names: &["pxc", "pxcs"],
    app_names: &["percona-xtradb-cluster-operator", "pxc-operator"],
    chart: Some("pxc-operator"),
    data: DataFacts {
        claims: ClaimDeletion::Finalizers(restart::DELETE_CLAIMS),
        claim_names: "datadir-{name}-pxc-",
        restored_with: "create a PerconaXtraDBCluster with the same Secret of users, and a PerconaXtraDBClusterRestore whose `spec.backupSource` names the destination and its store",
        requested_restore: super::percona::restores::requested,
        restore: Some(RestoreResource {
            kind: "PerconaXtraDBClusterRestore",
            database: "/spec/pxcCluster",
        }),
        deletes_backups: true,
        backup_finalizers: percona::DELETE_BACKUP,
        requested_store: percona::requested_store,
        archive: Some(ArchiveSetting {
            field: "spec.backup.storages.NAME.s3.bucket",
            locations: |cluster, _| {
                let spec = &cluster.value()["spec"];
                let storage = percona::requested_store(&spec["backup"]["pitr"], spec);
                storage.map(|storage| percona::log_archive(cluster, storage)).unwrap_or_default()
            },
        }),
        restart: restart::RESTART,
        ..DataFacts::NONE
    },
    settings: Settings {
        size: Some("spec.pxc.size"),
        vitals: Vitals { memory_limit: Some("spec.pxc.resources.limits.memory"), ..Vitals::NONE },
        spread: SpreadSetting::TopologyKey("spec.pxc.affinity"),
        budget: BudgetSetting::Spec("spec.pxc.podDisruptionBudget"),
        members: "spec.pxc",
        ..percona::SETTINGS
    },
    resource_chart: Some(("pxc-db", "mysql")),
    service_accounts: percona::SERVICE_ACCOUNTS,
    kinds: KINDS,
    dialect: Some(defaults::DIALECT),
    drill: Some(drill::DRILL),
    pods: PodHints { needs_object: drill::is_held_job, ..PodHints::NONE },
    proxies: percona::PROXIES,
    sql: Some(percona::SQL),
    backup: Some(BackupResource {
        kind: "PerconaXtraDBClusterBackup",
        version: "v1",
        spec: |database, _| {
            Some(
                json!({"pxcCluster": database.reference().name, "storageName": percona::storage(database, "schedule")?}),
            )
        },
        from_primary: None,
        completion: Completion::StateField {
            state: "/status/state",
            succeeded: "Succeeded",
            failed: &["Failed"],
            finished: "/status/completed",
        },
    }),
    needs_api_server: false,
    needs_grace_period: false,
    performs_failover: false,
    ..DatabaseOperator::new(
        "Percona XtraDB Cluster",
        "perconaxtradbcluster",
        members::FAMILY,
        SOURCES,
    )
};
