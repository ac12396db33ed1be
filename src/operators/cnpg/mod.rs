//! CloudNativePG.

mod archive_warnings;
mod defaults;
mod object_store;
mod members;
mod topology;
mod plugin;
mod prerequisites;
mod recovery;
mod undelete;
mod pods;
mod archive;
mod backups;
mod first_backup;
mod restores;
mod schedules;
mod timeline;
mod resources;
mod drill;
mod replacement;
mod twin;
mod auto_conf;
mod vitals;

use serde_json::{Value, json};

use super::{
    BackupResource, BudgetSetting, ClaimDeletion, Completion, DataFacts, DatabaseOperator,
    DefaultLogin, FactSources, LogicalDatabase, LoginNames, PodHints, ProxyLabels, Settings,
    SmartShutdown, SpreadSetting, SqlDefaults, has_hard_rule, kinds, name_in,
};
use super::{Promotion, Standby};
use crate::base::advice::{ANY_DATABASE, Advice, advice, command};
use crate::base::object::Object;

kinds! {
    OBJECT_STORE = ("barmancloud.cnpg.io", "ObjectStore", "objectstores"), Records, "shows when a database was backed up";
    CNPG_BACKUP = ("postgresql.cnpg.io", "Backup", "backups"), Records, "shows when a database was backed up";
    CNPG = ("postgresql.cnpg.io", "Cluster", "clusters"), Unbounded, "defines a database";
    CNPG_DATABASE = ("postgresql.cnpg.io", "Database", "databases"), Nothing, "shows that a request has dropped a database inside a server";
    FAILOVER_QUORUM = ("postgresql.cnpg.io", "FailoverQuorum", "failoverquorums"), Unbounded, "shows how many standbys a promotion needs";
    POOLER = ("postgresql.cnpg.io", "Pooler", "poolers"), Nothing, "determines the pods that manifests would create";
    CNPG_SCHEDULE = ("postgresql.cnpg.io", "ScheduledBackup", "scheduledbackups"), Records, "schedules database backups";
}

const SOURCES: FactSources = FactSources {
    leader: "the label cnpg.io/instanceRole, status.currentPrimary and status.targetPrimary",
    quorum: "the synchronous standbys in its spec",
    backup: "its Backups, and the status of its ObjectStore",
};

pub(super) const OPERATOR: DatabaseOperator = DatabaseOperator {
    typed_fields: resources::typed_fields,
    app_names: &["cloudnative-pg"],
    chart: Some("cloudnative-pg"),
    resource_chart: Some(("cluster", "postgresql")),
    // From its manifest, and from its chart with the documented release names.
    service_accounts: &["cloudnative-pg", "cnpg-cloudnative-pg", "cnpg-manager"],
    kinds: KINDS,
    dialect: Some(defaults::DIALECT),
    pods: PodHints {
        assumed: pods::poolers,
        stable_labels: &["cnpg.io/cluster", "cnpg.io/podRole"],
        member_role: Some(("cnpg.io/podRole", "instance")),
        database_of_secret: |name| name.strip_suffix("-app").or(name.strip_suffix("-superuser")),
        ..PodHints::NONE
    },
    backup_plugin: Some(plugin::PLUGIN),
    drill: Some(drill::DRILL),
    undelete: Some(undelete::UNDELETE),
    cluster_scoped: &["ClusterImageCatalog"],
    needs_api_server: true,
    needs_grace_period: true,
    performs_failover: true,
    proxies: Some(ProxyLabels {
        database: "cnpg.io/cluster",
        role: "cnpg.io/podRole",
        roles: &["pooler"],
    }),
    member_label: Some("cnpg.io/instanceName"),
    snapshot_label: Some("cnpg.io/backupName"),
    sql: Some(SqlDefaults {
        is_mysql: false,
        service: "{name}-rw",
        other_service: None,
        server_name: None,
        database: "app",
        secret: "{name}-app",
        login: DefaultLogin::Application("username"),
        ca_secrets: &["{name}-ca"],
        own_names: login_names,
    }),
    backup: Some(BackupResource {
        kind: "Backup",
        version: "v1",
        spec: |cluster, _| backup_spec(cluster),
        from_primary: Some(("target", "primary")),
        completion: Completion::StateField {
            state: "/status/phase",
            succeeded: "completed",
            failed: &["failed", "invalid backup definition"],
            finished: "/status/stoppedAt",
        },
    }),
    data: DataFacts {
        claims: ClaimDeletion::Owned,
        claim_names: "{name}-",
        schedule_kinds: &[CNPG_SCHEDULE.name()],
        pause_annotations: &[
            "cnpg.io/fencedInstances",
            "cnpg.io/hibernation",
            "cnpg.io/reconciliationLoop",
        ],
        logical_database: Some(LogicalDatabase {
            server: "/spec/cluster",
            policy: "databaseReclaimPolicy",
            keep: "retain",
            drops_by_default: false,
        }),
        deletes_backups: true,
        restored_with: "create a Cluster whose `spec.bootstrap.recovery` names an entry of `spec.externalClusters` with this store and serverName",
        requested_restore: restores::from_snapshot_alone,
        backup_objects: plugin::stores,
        archive: Some(archive::SETTING),
        snapshot_owner: Some(CNPG_BACKUP),
        backups_own_snapshots: |cluster| {
            cluster.value()["spec"]["backup"]["volumeSnapshot"]["snapshotOwnerReference"]
                == "backup"
        },
        transient_annotations: &["cnpg.io/fencedInstances", "cnpg.io/hibernation"],
        restart: undelete::RESTART,
        ..DataFacts::NONE
    },
    settings: Settings {
        size: Some("spec.instances"),
        spread: SpreadSetting::AntiAffinityType,
        budget: BudgetSetting::Flag("spec.enablePDB"),
        backups: backup_steps,
        synchronous: "`spec.postgresql.synchronous`",
        without_standbys: Some(|| "remove `spec.postgresql.synchronous`".into()),
        switchover: |Standby { namespace, database, pod, .. }| {
            Promotion::Command(command!(
                "kubectl cnpg promote --namespace {} {} {}",
                namespace,
                database,
                pod
            ))
        },
        leaves_cordoned_node: true,
        is_fenced: Some(members::is_fenced),
        archives_before_rejoining: true,
        members: "spec",
        separates: |spec| {
            let affinity = &spec["affinity"];
            let is_required = affinity["enablePodAntiAffinity"] != false
                && affinity["podAntiAffinityType"] == "required";
            Some(is_required || has_hard_rule(spec, &affinity["additionalPodAntiAffinity"]))
        },
        stores: &["spec.backup.barmanObjectStore", "spec.configuration"],
        resource_names_stores: true,
        operator_writes_spec: false,
        smart_shutdown: Some(SmartShutdown { field: "smartShutdownTimeout", default_seconds: 180 }),
        verify_standbys: |namespace, name| {
            advice![
                "set ",
                Advice::edit("spec.probes.readiness.type", "streaming"),
                ", so that only a standby that streams is Ready; or look once, with ",
                command!("kubectl cnpg status --namespace {} {}", namespace, name)
            ]
        },
        vitals: vitals::VITALS,
        replica_cluster: Some(
            "create a Cluster with `spec.replica.source` in another region, and read both with --contexts",
        ),
    },
    ..DatabaseOperator::new("CloudNativePG", "cluster", members::FAMILY, SOURCES)
};

fn backup_steps() -> Advice {
    let draft = command!("firebreak init backup-defaults {} --bucket BUCKET", ANY_DATABASE);
    let plan = command!("firebreak plan --backup --context");

    Advice::from("install the Barman Cloud plugin if it is missing, because a Cluster that names a missing plugin stops failing over")
        .then(advice!["run ", draft, ", and follow the steps that it prints"])
        .then(advice!["run ", plan, ", and apply what it prints, which restarts every member"])
}

fn backup_spec(cluster: &Object) -> Option<Value> {
    let spec = cluster.spec();
    let backup = spec.get("backup");
    let plugins = spec.get("plugins").items().unwrap_or_default();
    let archives = plugins
        .iter()
        .filter(|it| it.get("enabled").boolean() != Ok(Some(false)))
        .filter_map(|it| it.get("name").string().ok().flatten());
    let plugin = archives.into_iter().find(|it| it.contains("barman"));
    let cluster = json!({"name": cluster.reference().name});
    match plugin {
        Some(plugin) => Some(json!({"cluster": cluster, "method": "plugin",
            "pluginConfiguration": {"name": plugin}})),
        None if backup.get("barmanObjectStore").is_set() => {
            Some(json!({"cluster": cluster, "method": "barmanObjectStore"}))
        }
        None if backup.get("volumeSnapshot").is_set() => {
            Some(json!({"cluster": cluster, "method": "volumeSnapshot"}))
        }
        None => None,
    }
}

/// Each method of `spec.bootstrap` can name the application's database and its owner's Secret.
fn login_names(cluster: &Value) -> LoginNames {
    let methods =
        ["initdb", "recovery", "pg_basebackup"].map(|name| &cluster["spec"]["bootstrap"][name]);
    LoginNames {
        database: methods.iter().find_map(|method| name_in(&method["database"])),
        secret: methods.iter().find_map(|method| name_in(&method["secret"]["name"])),
        ..LoginNames::default()
    }
}
