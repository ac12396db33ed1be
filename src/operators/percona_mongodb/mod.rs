//! Percona Operator for MongoDB.

mod defaults;
pub(super) mod members;
mod restart;
mod replset;

use serde_json::json;

use super::Vitals;
use super::{
    ArchiveSetting, BackupResource, BudgetSetting, ClaimDeletion, Completion, DataFacts,
    DatabaseOperator, FactSources, RestoreResource, Settings, SpreadSetting, kinds, percona,
};
use super::{Promotion, Standby};
use crate::base::advice::Advice;

kinds! {
    PSMDB = ("psmdb.percona.com", "PerconaServerMongoDB", "perconaservermongodbs"), Unbounded, "defines a database";
    PSMDB_BACKUP = ("psmdb.percona.com", "PerconaServerMongoDBBackup", "perconaservermongodbbackups"), Records, "shows when a database was backed up";
    PSMDB_RESTORE = ("psmdb.percona.com", "PerconaServerMongoDBRestore", "perconaservermongodbrestores"), Records, "a restore invalidates earlier backups";
}

const SOURCES: FactSources = FactSources {
    leader: "the member states in status.replsets",
    quorum: "a majority of the votes of the replica set",
    backup: "its PerconaServerMongoDBBackups",
};

pub(super) const OPERATOR: DatabaseOperator = DatabaseOperator {
    typed_fields: restart::typed_fields,
    short_names: &["psmdb"],
    app_names: &["percona-server-mongodb-operator", "psmdb-operator"],
    chart: Some("psmdb-operator"),
    data: DataFacts {
        claims: ClaimDeletion::Finalizers(restart::DELETE_CLAIMS),
        claim_names: "mongod-data-{name}-*-",
        restored_with: "create a PerconaServerMongoDB with the same Secret of users, and a PerconaServerMongoDBRestore whose `spec.backupSource` names the destination and its store",
        requested_restore: super::percona::restores::requested,
        restore: Some(RestoreResource {
            kind: "PerconaServerMongoDBRestore",
            database: "/spec/clusterName",
        }),
        deletes_backups: true,
        backup_finalizers: percona::DELETE_BACKUP,
        requested_store: percona::requested_store,
        archive: Some(ArchiveSetting {
            field: "spec.backup.storages.NAME.s3.prefix",
            locations: |cluster, _| {
                let spec = &cluster.value()["spec"];
                // An unmanaged site holds more members of the same replica sets.
                if spec["backup"]["enabled"] != true || spec["unmanaged"] == true {
                    return Vec::new();
                }
                // The oplog goes to the main storage, or to the only one.
                let storages = super::values_at(spec, "backup.storages.*");
                let main = storages.iter().find(|own| storages.len() == 1 || own["main"] == true);
                main.map(|storage| percona::log_archive(cluster, storage)).unwrap_or_default()
            },
        }),
        restart: restart::RESTART,
        ..DataFacts::NONE
    },
    settings: Settings {
        size: Some("spec.replsets[].size"),
        vitals: Vitals {
            memory_limit: Some("spec.replsets[].resources.limits.memory"),
            ..Vitals::NONE
        },
        spread: SpreadSetting::TopologyKey("spec.replsets[].affinity"),
        budget: BudgetSetting::Spec("spec.replsets[].podDisruptionBudget"),
        members: "spec.replsets.*",
        backups: || {
            Advice::from("create a bucket, and a Secret with its credentials").then("set `spec.backup.enabled: true`, and add `spec.backup.image`, `spec.backup.storages` and `spec.backup.tasks`, which restarts every member")
        },
        switchover: |Standby { pod, .. }| {
            Promotion::ByHand(format!("run rs.freeze() on the secondaries other than {pod}, and rs.stepDown() on the primary").into())
        },
        ..percona::SETTINGS
    },
    resource_chart: Some(("psmdb-db", "mongodb")),
    // Its ServiceAccount is in `percona::SERVICE_ACCOUNTS`.
    kinds: KINDS,
    dialect: Some(defaults::DIALECT),
    proxies: percona::PROXIES,
    backup: Some(BackupResource {
        kind: "PerconaServerMongoDBBackup",
        version: "v1",
        spec: |database, _| {
            Some(
                json!({"clusterName": database.reference().name, "storageName": percona::storage(database, "tasks")?}),
            )
        },
        from_primary: None,
        completion: Completion::StateField {
            state: "/status/state",
            succeeded: "ready",
            failed: &["error"],
            finished: "/status/completed",
        },
    }),
    needs_api_server: false,
    needs_grace_period: false,
    performs_failover: false,
    ..DatabaseOperator::new(
        "Percona Server for MongoDB",
        "perconaservermongodb",
        members::FAMILY,
        SOURCES,
    )
};
