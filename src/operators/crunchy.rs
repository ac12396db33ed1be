//! Crunchy's PGO.

use super::settings::Settings;
use super::{DatabaseOperator, DefaultLogin, FactSources, ProxyLabels, SqlDefaults};

pub(super) const PGBOUNCER: Option<ProxyLabels> = Some(ProxyLabels {
    database: "postgres-operator.crunchydata.com/cluster",
    role: "postgres-operator.crunchydata.com/role",
    roles: &["pgbouncer"],
});

pub(super) const SQL: SqlDefaults = SqlDefaults {
    is_mysql: false,
    service: "{name}-primary",
    server_name: None,
    database: "{name}",
    secret: "{name}-pguser-{name}",
    login: DefaultLogin::Application("user"),
    ca_secrets: &["{name}-cluster-cert"],
};

pub(super) const SETTINGS: Settings = Settings {
    size: "spec.instances[].replicas",
    spread: "add a required term with `topologyKey: {key}` to `spec.instances[].affinity.podAntiAffinity`",
    budget: "set `spec.instances[].minAvailable` to one less than the number of replicas",
    backups: "set `spec.backups.pgbackrest.repos[].schedules.full` on a repository in object storage",
    synchronous: "`spec.patroni.dynamicConfiguration`",
    switchover: "kubectl exec --namespace {namespace} {pod} -- patronictl switchover --candidate {pod} --force",
    members: "spec.instances.*",
    stores: &["spec.backups.pgbackrest.repos.*"],
    ..Settings::WORKLOAD
};

pub(super) const OPERATOR: DatabaseOperator = DatabaseOperator {
    group: "postgres-operator.crunchydata.com",
    kind: "PostgresCluster",
    singular: "postgrescluster",
    app_names: &["pgo", "postgres-operator"],
    watched: &[(
        "postgres-operator.crunchydata.com",
        &[("PGUpgrade", "pgupgrades"), ("PostgresCluster", "postgresclusters")],
    )],
    sources: FactSources {
        leader: "the label postgres-operator.crunchydata.com/role",
        quorum: "the synchronous standbys in its Patroni configuration",
        backup: "status.pgbackrest",
    },
    needs_api_server: true,
    proxies: PGBOUNCER,
    sql: Some(SQL),
    settings: SETTINGS,
    ..DatabaseOperator::PLAIN
};
