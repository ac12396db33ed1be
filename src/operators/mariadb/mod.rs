//! mariadb-operator.

pub(crate) mod defaults;
pub(crate) mod members;
pub(crate) mod pods;
pub(crate) mod backups;

use serde_json::{Value, json};

use super::interface::settings::{BudgetSetting, Settings, SpreadSetting, has_hard_rule};
use super::{
    BackupResource, ClaimDeletion, Completion, DataFacts, DatabaseOperator, FactSources,
    LogicalDatabase, RestoreResource,
};
use crate::base::object::Object;

/// API group and kind of the object that schedules backups.
pub(crate) const SCHEDULE: (&str, &str) = (OPERATOR.group, "PhysicalBackup");

pub(super) const OPERATOR: DatabaseOperator = DatabaseOperator {
    group: "k8s.mariadb.com",
    kind: "MariaDB",
    singular: "mariadb",
    short_names: &["mdb"],
    app_names: &["mariadb-operator"],
    performs_failover: true,
    chart: Some("mariadb-operator"),
    data: DataFacts {
        claims: ClaimDeletion::RetentionPolicy("/spec/storage/pvcRetentionPolicy"),
        restore: Some(RestoreResource { kind: "Restore", database: "/spec/mariaDbRef/name" }),
        logical_database: Some(LogicalDatabase {
            server: "/spec/mariaDbRef",
            policy: "cleanupPolicy",
            keep: "Skip",
            drops_by_default: true,
        }),
        restored_with: "create a MariaDB whose `spec.bootstrapFrom` names the store",
        ..DataFacts::NONE
    },
    settings: Settings {
        size: Some("spec.replicas"),
        spread: SpreadSetting::Affinity("spec.affinity"),
        budget: BudgetSetting::InitialSpec("spec.podDisruptionBudget"),
        backups: "first create a bucket, and a Secret with its credentials; then create a PhysicalBackup with a `schedule` and `storage.s3`",
        synchronous: "`spec.replication.semiSyncAckTimeout`",
        switchover: "set `spec.replication.primary.podIndex` to the ordinal of {pod}",
        separates: |spec| {
            let affinity = &spec["affinity"];
            Some(
                affinity["antiAffinityEnabled"] == true
                    || has_hard_rule(spec, &affinity["podAntiAffinity"]),
            )
        },
        stores: &["spec.storage"],
        ..Settings::WORKLOAD
    },
    watched: &[(
        "k8s.mariadb.com",
        &[
            ("Backup", "backups"),
            ("MariaDB", "mariadbs"),
            ("MaxScale", "maxscales"),
            ("PhysicalBackup", "physicalbackups"),
            ("PointInTimeRecovery", "pointintimerecoveries"),
            ("Restore", "restores"),
        ],
    )],
    sources: FactSources {
        leader: "status.currentPrimary and the label k8s.mariadb.com/role; with Galera, any member",
        quorum: "spec.replication or spec.galera",
        backup: "its PhysicalBackups and Backups",
    },
    snapshot_label: Some("physicalbackup.k8s.mariadb.com/name"),
    backup: Some(BackupResource {
        kind: "PhysicalBackup",
        version: "v1alpha1",
        spec: backup_spec,
        completion: Completion::CompleteCondition,
    }),
    ..DatabaseOperator::PLAIN
};

/// Suffix added to the S3 prefix of a scheduled backup for backups that are taken before runs.
const BEFORE_RUNS_SUFFIX: &str = "/before-runs";

/// Builds a PhysicalBackup spec from the scheduled one, stored apart from the backups that the
/// schedule retains. Backups of earlier runs serve as the template only as a last resort, because
/// their storage may have been retired.
fn backup_spec(database: &Object, backups: &[Object]) -> Option<Value> {
    let it = database.reference();
    let is_for_database = |backup: &&Object| {
        let named = backup.value().pointer("/spec/mariaDbRef/name");
        named.and_then(Value::as_str) == Some(it.name.as_str())
    };
    let all = backups.iter().filter(is_for_database);
    let template = all.min_by_key(|it| !it.spec().get("schedule").is_set())?;
    let mut spec = template.value().get("spec")?.clone();
    spec.as_object_mut()?.remove("schedule");
    if let Some(prefix) = spec.pointer_mut("/storage/s3/prefix") {
        let base = prefix.as_str()?.trim_end_matches(BEFORE_RUNS_SUFFIX);
        *prefix = json!(format!("{base}{BEFORE_RUNS_SUFFIX}"));
    }
    Some(spec)
}
