//! Percona's operators for PostgreSQL, MySQL, MongoDB and XtraDB Cluster.

pub(super) mod image;
pub(crate) mod defaults;
pub(super) mod members;
pub(super) mod backups;

use serde_json::{Value, json};

use super::interface::settings::{BudgetSetting, Settings, SpreadSetting, has_hard_rule};
use super::{
    BackupResource, ClaimDeletion, Completion, DataFacts, DatabaseOperator, DefaultLogin,
    FactSources, LoginNames, ProxyLabels, RestoreResource, SqlDefaults, crunchy, name_in,
};
use crate::base::object::Object;

const PROXIES: Option<ProxyLabels> = Some(ProxyLabels {
    database: "app.kubernetes.io/instance",
    role: "app.kubernetes.io/component",
    // Percona Server for MySQL calls both its HAProxy and its Router `proxy`.
    roles: &["haproxy", "mongos", "proxy", "proxysql", "router"],
});

const SETTINGS: Settings = Settings {
    backups: "first create a bucket, and a Secret with its credentials; then add `spec.backup.image`, `spec.backup.storages` and `spec.backup.schedule`; this may restart the members",
    // The topology key defaults to the host name, and `advanced` replaces it.
    separates: |members| {
        let affinity = &members["affinity"];
        let advanced = &members["affinity"]["advanced"];
        let has_key = advanced.is_null() && affinity["antiAffinityTopologyKey"] != "none";
        Some(has_key || has_hard_rule(members, &advanced["podAntiAffinity"]))
    },
    stores: &["spec.backup.storages.*"],
    ..Settings::WORKLOAD
};

const XTRADB_SQL: SqlDefaults = SqlDefaults {
    is_mysql: true,
    service: "{name}-haproxy",
    server_name: Some("{name}-pxc"),
    database: "mysql",
    secret: "{name}-secrets",
    login: DefaultLogin::ReadOnly("monitor"),
    // The proxy passes TLS through, and mysqld presents the internal certificate.
    ca_secrets: &["{name}-ssl-internal", "{name}-ssl"],
    own_names: |cluster| LoginNames {
        database: None,
        // ProxySQL ends TLS itself, with the external certificate.
        proxy: (cluster["spec"]["proxysql"]["enabled"] == true)
            .then_some(super::OtherProxy { service: "-proxysql", ca_secret: "-ssl" }),
        secret: name_in(&cluster["spec"]["secretsName"]),
    },
};

pub(super) const POSTGRESQL: DatabaseOperator = DatabaseOperator {
    group: "pgv2.percona.com",
    kind: "PerconaPGCluster",
    singular: "perconapgcluster",
    short_names: &["pg"],
    app_names: &["percona-postgresql-operator", "pg-operator"],
    chart: Some("pg-operator"),
    data: DataFacts {
        claims: ClaimDeletion::Finalizers(&["percona.com/delete-pvc"]),
        restored_with: "create a PerconaPGCluster whose `spec.dataSource.pgbackrest` names the repository, its path and the stanza `db`",
        restore: Some(RestoreResource { kind: "PerconaPGRestore", database: "/spec/pgCluster" }),
        ..DataFacts::NONE
    },
    watched: &[
        (
            "pgv2.percona.com",
            &[
                ("PerconaPGBackup", "perconapgbackups"),
                ("PerconaPGCluster", "perconapgclusters"),
                ("PerconaPGRestore", "perconapgrestores"),
                ("PerconaPGUpgrade", "perconapgupgrades"),
            ],
        ),
        ("upstream.pgv2.percona.com", &[("PostgresCluster", "postgresclusters")]),
    ],
    sources: FactSources {
        leader: "the label postgres-operator.crunchydata.com/role",
        quorum: "the synchronous standbys in its Patroni configuration",
        backup: "its PerconaPGBackups",
    },
    needs_api_server: true,
    proxies: crunchy::PGBOUNCER,
    sql: Some(crunchy::SQL),
    settings: crunchy::SETTINGS,
    backup: Some(BackupResource {
        kind: "PerconaPGBackup",
        version: "v2",
        spec: |database, _| {
            let repo = database.value().pointer("/spec/backups/pgbackrest/repos/0/name")?;
            Some(json!({"pgCluster": database.reference().name, "repoName": repo}))
        },
        completion: Completion::StateField {
            state: "/status/state",
            succeeded: "Succeeded",
            failed: &["Failed"],
            finished: "/status/completed",
        },
    }),
    ..DatabaseOperator::PLAIN
};

pub(super) const MYSQL: DatabaseOperator = DatabaseOperator {
    group: "ps.percona.com",
    kind: "PerconaServerMySQL",
    singular: "perconaservermysql",
    short_names: &["ps"],
    app_names: &["percona-server-mysql-operator", "ps-operator"],
    chart: Some("ps-operator"),
    data: DataFacts {
        claims: ClaimDeletion::Finalizers(&["percona.com/delete-mysql-pvc"]),
        restored_with: "create a PerconaServerMySQL with the same Secret of users, and a PerconaServerMySQLRestore whose `spec.backupSource` names the destination and its store",
        restore: Some(RestoreResource {
            kind: "PerconaServerMySQLRestore",
            database: "/spec/clusterName",
        }),
        deletes_backups: true,
        ..DataFacts::NONE
    },
    settings: Settings {
        size: Some("spec.mysql.size"),
        spread: SpreadSetting::TopologyKey("spec.mysql.affinity"),
        budget: BudgetSetting::Spec("spec.mysql.podDisruptionBudget"),
        members: "spec.mysql",
        ..SETTINGS
    },
    watched: &[(
        "ps.percona.com",
        &[
            ("PerconaServerMySQL", "perconaservermysqls"),
            ("PerconaServerMySQLBackup", "perconaservermysqlbackups"),
            ("PerconaServerMySQLClusterSet", "perconaservermysqlclustersets"),
            ("PerconaServerMySQLRestore", "perconaservermysqlrestores"),
        ],
    )],
    sources: FactSources {
        leader: "the label mysql.percona.com/primary",
        quorum: "spec.mysql.clusterType and spec.mysql.size",
        backup: "its PerconaServerMySQLBackups",
    },
    proxies: PROXIES,
    sql: Some(SqlDefaults {
        server_name: Some("{name}-mysql-0.{name}-mysql.{namespace}.svc"),
        ca_secrets: &["{name}-ssl"],
        ..XTRADB_SQL
    }),
    backup: Some(BackupResource {
        kind: "PerconaServerMySQLBackup",
        version: "v1",
        spec: |database, _| {
            Some(
                json!({"clusterName": database.reference().name, "storageName": storage(database, "schedule")?}),
            )
        },
        completion: Completion::StateField {
            state: "/status/state",
            succeeded: "Succeeded",
            failed: &["Failed", "Error"],
            finished: "/status/completed",
        },
    }),
    ..DatabaseOperator::PLAIN
};

pub(super) const MONGODB: DatabaseOperator = DatabaseOperator {
    group: "psmdb.percona.com",
    kind: "PerconaServerMongoDB",
    singular: "perconaservermongodb",
    short_names: &["psmdb"],
    app_names: &["percona-server-mongodb-operator", "psmdb-operator"],
    chart: Some("psmdb-operator"),
    data: DataFacts {
        claims: ClaimDeletion::Finalizers(&["percona.com/delete-psmdb-pvc", "delete-psmdb-pvc"]),
        restored_with: "create a PerconaServerMongoDB with the same Secret of users, and a PerconaServerMongoDBRestore whose `spec.backupSource` names the destination and its store",
        restore: Some(RestoreResource {
            kind: "PerconaServerMongoDBRestore",
            database: "/spec/clusterName",
        }),
        deletes_backups: true,
        ..DataFacts::NONE
    },
    settings: Settings {
        size: Some("spec.replsets[].size"),
        spread: SpreadSetting::TopologyKey("spec.replsets[].affinity"),
        budget: BudgetSetting::Spec("spec.replsets[].podDisruptionBudget"),
        members: "spec.replsets.*",
        backups: "first create a bucket, and a Secret with its credentials; then set `spec.backup.enabled: true`, and add `spec.backup.image`, `spec.backup.storages` and `spec.backup.tasks`, which restarts every member",
        switchover: "run rs.freeze() on the secondaries other than {pod}, and rs.stepDown() on the primary",
        ..SETTINGS
    },
    watched: &[(
        "psmdb.percona.com",
        &[
            ("PerconaServerMongoDB", "perconaservermongodbs"),
            ("PerconaServerMongoDBBackup", "perconaservermongodbbackups"),
            ("PerconaServerMongoDBRestore", "perconaservermongodbrestores"),
        ],
    )],
    sources: FactSources {
        leader: "the member states in status.replsets",
        quorum: "a majority of the votes of the replica set",
        backup: "its PerconaServerMongoDBBackups",
    },
    proxies: PROXIES,
    backup: Some(BackupResource {
        kind: "PerconaServerMongoDBBackup",
        version: "v1",
        spec: |database, _| {
            Some(
                json!({"clusterName": database.reference().name, "storageName": storage(database, "tasks")?}),
            )
        },
        completion: Completion::StateField {
            state: "/status/state",
            succeeded: "ready",
            failed: &["error"],
            finished: "/status/completed",
        },
    }),
    ..DatabaseOperator::PLAIN
};

pub(super) const XTRADB: DatabaseOperator = DatabaseOperator {
    group: "pxc.percona.com",
    kind: "PerconaXtraDBCluster",
    singular: "perconaxtradbcluster",
    short_names: &["pxc", "pxcs"],
    app_names: &["percona-xtradb-cluster-operator", "pxc-operator"],
    chart: Some("pxc-operator"),
    data: DataFacts {
        claims: ClaimDeletion::Finalizers(&["percona.com/delete-pxc-pvc", "delete-pxc-pvc"]),
        restored_with: "create a PerconaXtraDBCluster with the same Secret of users, and a PerconaXtraDBClusterRestore whose `spec.backupSource` names the destination and its store",
        restore: Some(RestoreResource {
            kind: "PerconaXtraDBClusterRestore",
            database: "/spec/pxcCluster",
        }),
        deletes_backups: true,
        ..DataFacts::NONE
    },
    settings: Settings {
        size: Some("spec.pxc.size"),
        spread: SpreadSetting::TopologyKey("spec.pxc.affinity"),
        budget: BudgetSetting::Spec("spec.pxc.podDisruptionBudget"),
        members: "spec.pxc",
        ..SETTINGS
    },
    watched: &[(
        "pxc.percona.com",
        &[
            ("PerconaXtraDBCluster", "perconaxtradbclusters"),
            ("PerconaXtraDBClusterBackup", "perconaxtradbclusterbackups"),
            ("PerconaXtraDBClusterRestore", "perconaxtradbclusterrestores"),
        ],
    )],
    sources: FactSources {
        leader: "Galera lets every member take writes",
        quorum: "a majority of spec.pxc.size",
        backup: "its PerconaXtraDBClusterBackups",
    },
    proxies: PROXIES,
    sql: Some(XTRADB_SQL),
    backup: Some(BackupResource {
        kind: "PerconaXtraDBClusterBackup",
        version: "v1",
        spec: |database, _| {
            Some(
                json!({"pxcCluster": database.reference().name, "storageName": storage(database, "schedule")?}),
            )
        },
        completion: Completion::StateField {
            state: "/status/state",
            succeeded: "Succeeded",
            failed: &["Failed"],
            finished: "/status/completed",
        },
    }),
    ..DatabaseOperator::PLAIN
};

/// Returns the storage that backups already use: the first that an enabled entry of `list` names,
/// else the main one, else the first by name that is not used for PITR logs.
fn storage<'d>(database: &'d Object, list: &str) -> Option<&'d str> {
    let backup = database.value().pointer("/spec/backup")?;
    let storages = backup.get("storages")?.as_object()?;
    let entries = backup.get(list).and_then(Value::as_array);
    let is_enabled = |it: &&Value| it.get("enabled") != Some(&Value::Bool(false));
    let named = entries.into_iter().flatten().filter(is_enabled);
    let mut named = named.filter_map(|it| it.get("storageName")?.as_str());
    let is_main = |it: &Value| it.get("main") == Some(&Value::Bool(true));
    let main = storages.iter().find(|(_, it)| is_main(it));
    let logs = backup.pointer("/pitr/storageName").and_then(Value::as_str);
    let names = storages.keys().map(String::as_str);
    named
        .find(|it| storages.contains_key(*it))
        .or(main.map(|(name, _)| name.as_str()))
        .or_else(|| names.min_by_key(|it| (Some(*it) == logs, *it)))
}
