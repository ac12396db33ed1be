//! CloudNativePG.

pub(crate) mod archive_warnings;
pub(crate) mod defaults;
pub(crate) mod object_store;
pub(crate) mod members;
pub(crate) mod pods;
pub(crate) mod archive;
mod backups;
mod first_backup;
pub(crate) mod restores;
mod schedules;
mod timeline;
pub(crate) mod drill;
mod auto_conf;

use serde_json::{Value, json};

use super::interface::settings::{BudgetSetting, Settings, SpreadSetting, has_hard_rule};
use super::{
    BackupResource, ClaimDeletion, Completion, DataFacts, DatabaseOperator, DefaultLogin,
    FactSources, LogicalDatabase, LoginNames, ProxyLabels, SqlDefaults, name_in,
};
use crate::base::object::Object;

/// API group of its resources.
pub(crate) const GROUP: &str = "postgresql.cnpg.io";
/// API group and kind of the object that schedules backups.
pub(crate) const SCHEDULE: (&str, &str) = (GROUP, "ScheduledBackup");
/// API group of CloudNativePG's Barman Cloud plugin.
pub(crate) const BARMAN_PLUGIN_GROUP: &str = "barmancloud.cnpg.io";
/// Label of the Service of a CloudNativePG plugin.
pub(crate) const PLUGIN_LABEL: &str = "cnpg.io/pluginName";
pub(crate) const BARMAN_PLUGIN: &str = "barman-cloud.cloudnative-pg.io";

pub(super) const OPERATOR: DatabaseOperator = DatabaseOperator {
    group: GROUP,
    kind: "Cluster",
    singular: "cluster",
    app_names: &["cloudnative-pg"],
    chart: Some("cloudnative-pg"),
    watched: &[
        (
            GROUP,
            &[
                ("Backup", "backups"),
                ("Cluster", "clusters"),
                ("FailoverQuorum", "failoverquorums"),
                ("Pooler", "poolers"),
                ("ScheduledBackup", "scheduledbackups"),
            ],
        ),
        (BARMAN_PLUGIN_GROUP, &[("ObjectStore", "objectstores")]),
    ],
    sources: FactSources {
        leader: "the label cnpg.io/instanceRole, status.currentPrimary and status.targetPrimary",
        quorum: "the synchronous standbys in its spec",
        backup: "its Backups, and the status of its ObjectStore",
    },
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
        completion: Completion::StateField {
            state: "/status/phase",
            succeeded: "completed",
            failed: &["failed", "invalid backup definition"],
            finished: "/status/stoppedAt",
        },
    }),
    short_names: &[],
    data: DataFacts {
        claims: ClaimDeletion::Owned,
        logical_database: Some(LogicalDatabase {
            server: "/spec/cluster",
            policy: "databaseReclaimPolicy",
            keep: "retain",
            drops_by_default: false,
        }),
        deletes_backups: true,
        restored_with: "create a Cluster whose `spec.bootstrap.recovery` names an entry of `spec.externalClusters` with this store and serverName",
        ..DataFacts::NONE
    },
    settings: Settings {
        size: Some("spec.instances"),
        spread: SpreadSetting::AntiAffinityType,
        budget: BudgetSetting::Flag("spec.enablePDB"),
        backups: "first install the Barman Cloud plugin if it is missing, because the operator stops reconciling a Cluster that names a missing one, failovers included; then follow `firebreak init backup-defaults NAMESPACE/NAME --bucket BUCKET` and `firebreak plan --backup`; or by hand: create an ObjectStore with its bucket and Secret; then add the plugin to `spec.plugins[]` with `isWALArchiver: true` and `parameters.barmanObjectName`, which restarts every member; when they are back, create a ScheduledBackup with `cluster.name`, a `schedule` of six fields such as `0 0 2 * * *`, `method: plugin`, `pluginConfiguration.name: barman-cloud.cloudnative-pg.io`, `target: primary` and `immediate: true`",
        synchronous: "`spec.postgresql.synchronous`",
        switchover: "kubectl cnpg promote --namespace {namespace} {name} {pod}",
        is_switchover_command: true,
        leaves_cordoned_node: true,
        archives_before_rejoining: true,
        members: "spec",
        separates: |spec| {
            let affinity = &spec["affinity"];
            let is_required = affinity["enablePodAntiAffinity"] != false
                && affinity["podAntiAffinityType"] == "required";
            Some(is_required || has_hard_rule(spec, &affinity["additionalPodAntiAffinity"]))
        },
        stores: &["spec.backup.barmanObjectStore", "spec.configuration"],
    },
};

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
        proxy: None,
        database: methods.iter().find_map(|method| name_in(&method["database"])),
        secret: methods.iter().find_map(|method| name_in(&method["secret"]["name"])),
    }
}
