//! Crunchy's PGO.

mod defaults;
pub(super) mod members;
mod instance_sets;
mod manual_backup;
pub(super) mod undelete;
pub(super) mod pods;
mod drill;
mod twin;

use serde_json::Value;

use super::{
    BudgetSetting, ClaimDeletion, DataFacts, DatabaseOperator, DefaultLogin, FactSources,
    LoginNames, PodHints, ProxyLabels, Settings, SpreadSetting, SqlDefaults, kinds, name_in,
    pgbackrest,
};
use super::{Promotion, Standby, Vitals, WalSettings};
use crate::base::advice::{Advice, advice, command};
use crate::operators::TypedFields;

const GROUP: &str = POSTGRES_CLUSTER.group();

pub(super) const PGBOUNCER: Option<ProxyLabels> = Some(ProxyLabels {
    database: "postgres-operator.crunchydata.com/cluster",
    role: "postgres-operator.crunchydata.com/role",
    roles: &["pgbouncer"],
});

pub(super) const SQL: SqlDefaults = SqlDefaults {
    is_mysql: false,
    service: "{name}-primary",
    other_service: None,
    server_name: None,
    database: "{name}",
    secret: "{name}-pguser-{name}",
    login: DefaultLogin::Application("user"),
    ca_secrets: &["{name}-cluster-cert"],
    own_names: login_names,
};

pub(super) const SETTINGS: Settings = Settings {
    size: Some("spec.instances[].replicas"),
    without_standbys: Some(|| {
        advice![
            "set ",
            Advice::edit("spec.patroni.dynamicConfiguration.synchronous_mode_strict", "false")
        ]
    }),
    vitals: Vitals {
        memory_limit: Some("spec.instances[].resources.limits.memory"),
        wal: Some(WalSettings {
            parameters: &[
                "spec.config.parameters",
                "spec.patroni.dynamicConfiguration.postgresql.parameters",
            ],
            volume_size: &[
                "spec.instances.*.walVolumeClaimSpec.resources.requests.storage",
                "spec.instances.*.dataVolumeClaimSpec.resources.requests.storage",
            ],
            has_slots: |cluster| {
                cluster["spec"]["patroni"]["dynamicConfiguration"]["postgresql"]["use_slots"]
                    == true
            },
        }),
        ..Vitals::NONE
    },
    spread: SpreadSetting::Affinity("spec.instances[].affinity"),
    budget: BudgetSetting::MinAvailable("spec.instances[].minAvailable"),
    backups: || {
        Advice::from("create a bucket, and a Secret with its credentials").then("add a repository in it to `spec.backups.pgbackrest.repos[]`, with `schedules.full`; this may restart the members")
    },
    synchronous: "`spec.patroni.dynamicConfiguration`",
    switchover: |Standby { namespace, pod, is_replication_synchronous, .. }| {
        let switchover =
            command!("kubectl exec --namespace {} {} -- patronictl switchover", namespace, pod);
        // In synchronous mode Patroni refuses any candidate but its synchronous standby, which it picks by itself.
        let candidate = (!is_replication_synchronous).then_some(pod);
        Promotion::Command(switchover.flag("--candidate", candidate).arg("--force"))
    },
    members: "spec.instances.*",
    stores: &["spec.backups.pgbackrest.repos.*"],
    ..Settings::WORKLOAD
};

kinds! {
    POSTGRES_CLUSTER = ("postgres-operator.crunchydata.com", "PostgresCluster", "postgresclusters"), Unbounded, "defines a database";
}

const SOURCES: FactSources = FactSources {
    leader: "the label postgres-operator.crunchydata.com/role",
    quorum: "the synchronous standbys in its Patroni configuration",
    backup: "status.pgbackrest",
};

pub(super) const OPERATOR: DatabaseOperator = DatabaseOperator {
    typed_fields,
    app_names: &["pgo"],
    service_accounts: &["pgo", "postgres-operator-crunchydata"],
    kinds: KINDS,
    dialect: Some(defaults::DIALECT),
    other_resources: &[(GROUP, "PGUpgrade", "pgupgrades")],
    pods: PodHints {
        stable_labels: &["postgres-operator.crunchydata.com/cluster", instance_sets::LABEL],
        database_of_secret: |name| Some(name.split_once("-pguser-")?.0),
        ..PodHints::NONE
    },
    manual_backup: Some(manual_backup::MANUAL_BACKUP),
    drill: Some(drill::DRILL),
    undelete: Some(undelete::UNDELETE),
    needs_api_server: true,
    proxies: PGBOUNCER,
    sql: Some(SQL),
    settings: SETTINGS,
    data: DataFacts {
        claims: ClaimDeletion::Owned,
        claim_names: "{name}-*-*-pgdata",
        restored_with: "create a PostgresCluster whose `spec.dataSource.pgbackrest` names the repository, its path and the stanza `db`",
        upgrade_kind: Some("PGUpgrade"),
        restore_annotations: pgbackrest::RESTORE_ANNOTATIONS,
        restores_in_place: pgbackrest::restores_in_place,
        requested_restore: pgbackrest::restore_to_a_time,
        overwriting_sources: pgbackrest::DATA_SOURCES,
        backup_keys: pgbackrest::cipher_secrets,
        requested_store: pgbackrest::requested_store,
        archive: Some(pgbackrest::ARCHIVE),
        repository_of: pgbackrest::repository_of,
        instance_sets: Some(instance_sets::INSTANCE_SETS),
        deletes_repositories: |_| true,
        // A new status has no record of what these have triggered, so the operator would do that again.
        transient_annotations: &[
            "postgres-operator.crunchydata.com/pgbackrest-",
            "postgres-operator.crunchydata.com/trigger-switchover",
        ],
        restart: undelete::RESTART,
        ..DataFacts::NONE
    },
    needs_grace_period: false,
    performs_failover: false,
    ..DatabaseOperator::new("Crunchy", "postgrescluster", members::FAMILY, SOURCES)
};

/// With `spec.users`, the operator creates only those. The first that has a database is used, and the
/// superuser only if no other has one. Percona's operator lets a user name its Secret.
fn login_names(cluster: &Value) -> LoginNames {
    let users = cluster["spec"]["users"].as_array().into_iter().flatten();
    let with_database = users.filter(|user| user["databases"][0].is_string());
    let Some(user) = with_database.min_by_key(|user| user["name"] == "postgres") else {
        return LoginNames::default();
    };
    let generated = name_in(&cluster["metadata"]["name"])
        .zip(name_in(&user["name"]))
        .map(|(cluster, user)| format!("{cluster}-pguser-{user}"));
    LoginNames {
        database: name_in(&user["databases"][0]),
        secret: name_in(&user["secretName"]).or(generated),
        ..LoginNames::default()
    }
}

fn typed_fields() -> TypedFields {
    vec![("PostgresCluster", pgbackrest::resources::Cluster::pointers())]
}
