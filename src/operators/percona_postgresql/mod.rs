//! Percona Operator for PostgreSQL.

pub(super) mod defaults;
pub(super) mod members;

use serde_json::json;

use super::{
    BackupResource, ClaimDeletion, Completion, DataFacts, DatabaseOperator, FactSources,
    RestoreResource, crunchy, kinds, pgbackrest,
};
use crate::model::inventory::has_finalizer;
use crate::operators::TypedFields;
use crate::operators::percona::resources::Backup;
use crate::operators::typed::Typed;

kinds! {
    PERCONA_PG_BACKUP = ("pgv2.percona.com", "PerconaPGBackup", "perconapgbackups"), Records, "shows when a database was backed up";
    PERCONA_PG = ("pgv2.percona.com", "PerconaPGCluster", "perconapgclusters"), Unbounded, "defines a database";
    PERCONA_PG_RESTORE = ("pgv2.percona.com", "PerconaPGRestore", "perconapgrestores"), Records, "a restore invalidates earlier backups";
    PERCONA_PG_UPGRADE = ("pgv2.percona.com", "PerconaPGUpgrade", "perconapgupgrades"), Records, "shows a database operation in progress";
    PERCONA_PG_OWN = ("upstream.pgv2.percona.com", "PostgresCluster", "postgresclusters"), Unbounded, "links member pods to their database";
}

/// Finalizer with which the operator deletes the claims of a cluster, those of its repositories too.
const DELETE_CLAIMS: &str = "percona.com/delete-pvc";

const SOURCES: FactSources = FactSources {
    leader: "the label postgres-operator.crunchydata.com/role",
    quorum: "the synchronous standbys in its Patroni configuration",
    backup: "its PerconaPGBackups",
};

pub(super) const OPERATOR: DatabaseOperator = DatabaseOperator {
    typed_fields,
    short_names: &["pg"],
    app_names: &["percona-postgresql-operator", "pg-operator"],
    chart: Some("pg-operator"),
    data: DataFacts {
        claims: ClaimDeletion::Finalizers(&[DELETE_CLAIMS]),
        claim_names: "{name}-*-*-pgdata",
        restored_with: "create a PerconaPGCluster whose `spec.dataSource.pgbackrest` names the repository, its path and the stanza `db`",
        restore: Some(RestoreResource { kind: "PerconaPGRestore", database: "/spec/pgCluster" }),
        upgrade_kind: Some(PERCONA_PG_UPGRADE.name()),
        restore_annotations: pgbackrest::RESTORE_ANNOTATIONS,
        restores_in_place: pgbackrest::restores_in_place,
        requested_restore: pgbackrest::restore_to_a_time,
        overwriting_sources: pgbackrest::DATA_SOURCES,
        backup_keys: pgbackrest::cipher_secrets,
        requested_store: pgbackrest::requested_store,
        archive: Some(pgbackrest::ARCHIVE),
        repository_of: pgbackrest::repository_of,
        snapshot_owner: Some(PERCONA_PG_BACKUP),
        repository_finalizer: Some("percona.com/delete-backups"),
        deletes_repositories: |cluster| {
            cluster.is_some_and(|cluster| has_finalizer(cluster, DELETE_CLAIMS))
        },
        restart: crunchy::undelete::RESTART,
        ..DataFacts::NONE
    },
    resource_chart: Some(("pg-db", "postgresql")),
    // Its ServiceAccount is in `percona::SERVICE_ACCOUNTS`.
    kinds: KINDS,
    dialect: Some(defaults::DIALECT),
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
        from_primary: None,
        completion: Completion::StateField {
            state: "/status/state",
            succeeded: "Succeeded",
            failed: &["Failed"],
            finished: "/status/completed",
        },
    }),
    needs_grace_period: false,
    performs_failover: false,
    ..DatabaseOperator::new("Percona PostgreSQL", "perconapgcluster", members::FAMILY, SOURCES)
};

fn typed_fields() -> TypedFields {
    vec![
        ("PerconaPGCluster", pgbackrest::resources::Cluster::pointers()),
        ("PerconaPGBackup", Backup::pointers()),
    ]
}
