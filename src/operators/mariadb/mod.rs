//! mariadb-operator.

mod defaults;
mod login;
mod replicas;
mod members;
mod resources;
mod restart;
mod pods;
mod backups;

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::{Value, json};

use super::Vitals;
use super::{
    BackupResource, BudgetSetting, ClaimDeletion, Completion, DataFacts, DatabaseOperator,
    FactSources, LogicalDatabase, PodHints, RestoreResource, Settings, SpreadSetting,
    has_hard_rule, kinds,
};
use super::{Promotion, Standby};
use crate::base::advice::Advice;
use crate::base::object::Object;
use crate::base::selector::Requirement;
use crate::model::inventory::database::assumed::{INSTANCE, NAME};
use crate::model::inventory::objects::lenient::text;
use crate::model::inventory::{Group, GroupId, Inventory, Pod, World, one_of};

kinds! {
    MARIADB_BACKUP = ("k8s.mariadb.com", "Backup", "backups"), Records, "shows when a database was backed up";
    MARIADB_DATABASE = ("k8s.mariadb.com", "Database", "databases"), Nothing, "shows that a request has dropped a database inside a server";
    MARIADB = ("k8s.mariadb.com", "MariaDB", "mariadbs"), Unbounded, "defines a database";
    MAX_SCALE = ("k8s.mariadb.com", "MaxScale", "maxscales"), Unbounded, "identifies the primary";
    MARIADB_PHYSICAL_BACKUP = ("k8s.mariadb.com", "PhysicalBackup", "physicalbackups"), Records, "shows when a database was backed up";
    MARIADB_RECOVERY = ("k8s.mariadb.com", "PointInTimeRecovery", "pointintimerecoveries"), Nothing, "backup defaults may assign its logs to a database";
    MARIADB_RESTORE = ("k8s.mariadb.com", "Restore", "restores"), Records, "a restore invalidates earlier backups";
}

const SOURCES: FactSources = FactSources {
    leader: "status.currentPrimary and the label k8s.mariadb.com/role; with Galera, any member",
    quorum: "spec.replication or spec.galera",
    backup: "its PhysicalBackups and Backups",
};

pub(super) const OPERATOR: DatabaseOperator = DatabaseOperator {
    typed_fields: resources::typed_fields,
    short_names: &["mdb"],
    app_names: &["mariadb-operator"],
    performs_failover: true,
    chart: Some("mariadb-operator"),
    data: DataFacts {
        claims: ClaimDeletion::RetentionPolicy("/spec/storage/pvcRetentionPolicy"),
        claim_names: "storage-{name}-",
        schedule_kinds: &[MARIADB_BACKUP.name(), MARIADB_PHYSICAL_BACKUP.name()],
        overwriting_sources: &["/spec/bootstrapFrom"],
        restore: Some(RestoreResource { kind: "Restore", database: "/spec/mariaDbRef/name" }),
        logical_database: Some(LogicalDatabase {
            server: "/spec/mariaDbRef",
            policy: "cleanupPolicy",
            keep: "Skip",
            drops_by_default: true,
        }),
        restored_with: "create a MariaDB whose `spec.bootstrapFrom` names the store",
        backup_objects,
        restart: restart::RESTART,
        ..DataFacts::NONE
    },
    settings: Settings {
        size: Some("spec.replicas"),
        vitals: Vitals { memory_limit: Some("spec.resources.limits.memory"), ..Vitals::NONE },
        spread: SpreadSetting::Affinity("spec.affinity"),
        budget: BudgetSetting::InitialSpec("spec.podDisruptionBudget"),
        backups: || {
            Advice::from("create a bucket, and a Secret with its credentials")
                .then("create a PhysicalBackup with a `schedule` and `storage.s3`")
        },
        synchronous: "`spec.replication.semiSyncAckTimeout`",
        switchover: |Standby { pod, .. }| {
            Promotion::ByHand(
                format!("set `spec.replication.primary.podIndex` to the ordinal of {pod}").into(),
            )
        },
        separates: |spec| {
            let affinity = &spec["affinity"];
            Some(
                affinity["antiAffinityEnabled"] == true
                    || has_hard_rule(spec, &affinity["podAntiAffinity"]),
            )
        },
        stores: &["spec.storage"],
        // The `spec.storage` of a MariaDB is its data volume, and that of its backups is a store.
        resource_names_stores: false,
        // It records the current primary there.
        operator_writes_spec: true,
        ..Settings::WORKLOAD
    },
    resource_chart: Some(("mariadb-cluster", "mariadb")),
    service_accounts: &["mariadb-operator", "mariadb-operator-controller-manager"],
    kinds: KINDS,
    sql: Some(login::SQL),
    dialect: Some(defaults::DIALECT),
    pods: PodHints {
        assumed: pods::proxies,
        proxy_selector: Some(max_scale_labels),
        proxy_fails_over: true,
        needs_object: backups::is_artifact,
        ..PodHints::NONE
    },
    snapshot_label: Some("physicalbackup.k8s.mariadb.com/name"),
    backup: Some(BackupResource {
        kind: "PhysicalBackup",
        version: "v1alpha1",
        spec: backup_spec,
        from_primary: None,
        completion: Completion::CompleteCondition,
    }),
    needs_api_server: false,
    needs_grace_period: false,
    ..DatabaseOperator::new("mariadb-operator", "mariadb", members::FAMILY, SOURCES)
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
    let template = all.min_by_key(|backup| !defaults::is_scheduled(backup))?;
    let mut spec = template.value().get("spec")?.clone();
    spec.as_object_mut()?.remove("schedule");
    if let Some(prefix) = spec.pointer_mut("/storage/s3/prefix") {
        let base = prefix.as_str()?.trim_end_matches(BEFORE_RUNS_SUFFIX);
        *prefix = json!(format!("{base}{BEFORE_RUNS_SUFFIX}"));
    }
    Some(spec)
}

fn max_scale_labels(inventory: &Inventory, id: GroupId, _: &Pod) -> Option<[Requirement; 2]> {
    let resource = inventory.definition(id)?.resource.as_ref()?;
    let name = match text(resource.value(), "/spec/maxScaleRef/name") {
        "" => format!("{}-maxscale", inventory.group(id).name),
        name => name.to_owned(),
    };
    Some([Requirement::equals(INSTANCE, name), one_of(NAME, &["maxscale"])])
}

/// Returns the Backups and PhysicalBackups of a database, each of which names its own store.
fn backup_objects(world: &World<'_>, group: &Group, _: &Object) -> Vec<Arc<Object>> {
    [MARIADB_BACKUP, MARIADB_PHYSICAL_BACKUP]
        .into_iter()
        .filter_map(|kind| world.shared_objects(kind, &group.namespace))
        .flat_map(BTreeMap::values)
        .filter(|backup| group.name == text(backup.value(), "/spec/mariaDbRef/name"))
        .cloned()
        .collect()
}
