//! Crunchy's PGO.

use super::settings::{BudgetSetting, Settings, SpreadSetting};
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
    size: Some("spec.instances[].replicas"),
    spread: SpreadSetting::Affinity("spec.instances[].affinity"),
    budget: BudgetSetting::MinAvailable("spec.instances[].minAvailable"),
    backups: "first create a bucket, and a Secret with its credentials; then add a repository in it to `spec.backups.pgbackrest.repos[]`, with `schedules.full`; this may restart the members",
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
