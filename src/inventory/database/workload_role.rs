//! Classifies the workloads of a Helm chart by their component labels.

use super::engine::{ReplicationModel, SENTINEL, replication_model};

/// Role of a workload in its database.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum WorkloadRole {
    /// Its pods hold the data.
    Member,
    /// Its pods vote but never take writes: arbiters, witnesses, hidden members.
    Voter,
    /// Its pods coordinate the other members and have their own quorum.
    Coordinator,
    /// Its pods are not members: proxies, exporters, user interfaces.
    Auxiliary,
}

/// Components that are auxiliary for every engine.
const AUXILIARY_COMPONENTS: &[&str] = &[
    "adminer",
    "binlog-server",
    "connection-pooler",
    "exporter",
    "haproxy",
    "maxscale",
    "metrics",
    "mongos",
    "mysqlrouter",
    "orchestrator",
    "pgadmin",
    "pgbackrest",
    "pgbouncer",
    "pgpool",
    "phpmyadmin",
    "pitr",
    "pooler",
    "provisioning",
    "proxy",
    "proxysql",
    "router",
    "update-job",
];

/// Components that take backups, each with its engine if the name implies one.
const BACKUP_COMPONENTS: &[(&str, &str)] = &[
    ("backup", ""),
    ("mongodump", "mongodb"),
    ("pg_dumpall", "postgresql"),
    ("snapshotter", "etcd"),
];

/// Engine-specific components: engine name prefixes, component names and their role.
const ENGINE_COMPONENTS: &[(&[&str], &[&str], WorkloadRole)] = &[
    (
        &["mongodb"],
        &["arbiter", "shardsvr-arbiter", "hidden"],
        WorkloadRole::Voter,
    ),
    (&["postgresql-ha"], &["witness"], WorkloadRole::Voter),
    (
        &["elasticsearch", "opensearch"],
        &["master"],
        WorkloadRole::Coordinator,
    ),
    (
        &["elasticsearch", "opensearch"],
        &[
            "client",
            "coordinating",
            "coordinating-only",
            "dashboards",
            "ingest",
            "kibana",
        ],
        WorkloadRole::Auxiliary,
    ),
    (
        &["kafka"],
        &["controller", "controller-eligible"],
        WorkloadRole::Coordinator,
    ),
    (
        &["kafka"],
        &["connect", "mirror-maker", "schema-registry"],
        WorkloadRole::Auxiliary,
    ),
    (
        &["tidb"],
        &["discovery", "drainer", "monitor", "pump", "ticdc"],
        WorkloadRole::Auxiliary,
    ),
    (
        &["vitess"],
        &["vtadmin", "vtctld", "vtgate", "vtorc"],
        WorkloadRole::Auxiliary,
    ),
];

/// Components that are a database of another engine: the release's engine, the component and the
/// component's engine.
const NESTED_ENGINES: &[(&str, &str, &str)] = &[
    ("clickhouse", "keeper", "clickhouse-keeper"),
    ("redis", "sentinel", SENTINEL),
    ("tidb", "pd", "tidb-pd"),
    ("tidb", "tiflash", "tikv"),
    ("tidb", "tikv", "tikv"),
    ("valkey", "sentinel", SENTINEL),
    ("vitess", "etcd", "etcd"),
];

/// Component names of a fixed primary.
const PRIMARY_COMPONENTS: &[&str] = &["primary", "master"];
/// Component names used by charts whose primary never changes.
const FIXED_ROLE_COMPONENTS: &[&str] =
    &["primary", "master", "secondary", "read", "replica", "slave"];

/// Components of a release that share one quorum, by engine.
const VOTING_COMPONENTS: &[(&str, &[&str])] = &[
    (
        "mongodb",
        &[
            "mongodb",
            "arbiter",
            "hidden",
            "shardsvr",
            "shardsvr-arbiter",
        ],
    ),
    ("postgresql-ha", &["postgresql", "witness"]),
];

/// Returns the role of a workload with these component labels.
pub(super) fn classify(engine: &str, components: &[&str]) -> WorkloadRole {
    let has_any = |names: &[&str]| names.iter().any(|component| components.contains(component));
    let mut rows = ENGINE_COMPONENTS
        .iter()
        .filter(|(engines, _, _)| engines.iter().any(|prefix| engine.starts_with(prefix)));
    let row = rows.find(|(_, names, _)| has_any(names));
    match row {
        Some((_, _, role)) => *role,
        None if is_auxiliary(components) => WorkloadRole::Auxiliary,
        None => WorkloadRole::Member,
    }
}

/// Whether these component labels mark a workload as auxiliary, whatever the engine.
pub(super) fn is_auxiliary(components: &[&str]) -> bool {
    let mut components = components.iter();
    components.any(|component| {
        AUXILIARY_COMPONENTS.contains(component)
            || component.ends_with("-exporter")
            || BACKUP_COMPONENTS.iter().any(|it| it.0 == *component)
    })
}

/// Returns the engine of a component, which may differ from that of its release.
pub(super) fn component_engine(engine: &'static str, components: &[&str]) -> &'static str {
    let mut rows = NESTED_ENGINES.iter();
    let row = rows
        .find(|(row_engine, component, _)| *row_engine == engine && components.contains(component));
    row.map_or(engine, |row| row.2)
}

/// Whether `component` takes backups of `engine`.
pub(super) fn backs_up(component: &str, engine: &str) -> bool {
    let mut rows = BACKUP_COMPONENTS.iter();
    rows.any(|(name, row_engine)| *name == component && engine.starts_with(row_engine))
}

/// Whether these component labels mark a fixed primary.
pub(super) fn is_primary(engine: &str, components: &[&str]) -> bool {
    replication_model(engine) == ReplicationModel::PrimaryReplica
        && components
            .iter()
            .any(|component| PRIMARY_COMPONENTS.contains(component))
}

/// Whether these component labels belong to a database whose primary never changes.
pub(super) fn has_fixed_role(engine: &str, components: &[&str]) -> bool {
    replication_model(engine) == ReplicationModel::PrimaryReplica
        && components
            .iter()
            .any(|component| FIXED_ROLE_COMPONENTS.contains(component))
}

/// Whether a workload with these component labels shares a quorum with others in its release.
pub(super) fn votes_with_others(engine: &str, components: &[&str]) -> bool {
    let mut rows = VOTING_COMPONENTS.iter();
    rows.any(|(row_engine, voting)| {
        *row_engine == engine
            && components
                .iter()
                .any(|component| voting.contains(component))
    })
}

/// Strips the component suffix from a workload name.
pub(super) fn stem(name: &str) -> &str {
    const SUFFIXES: &[&str] = &["arbiter", "data", "hidden", "replicas", "witness"];
    match name.rsplit_once('-') {
        Some((stem, suffix))
            if SUFFIXES.contains(&suffix) || FIXED_ROLE_COMPONENTS.contains(&suffix) =>
        {
            stem
        }
        _ => name,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn component_role_depends_on_the_engine() {
        let rows: &[(&str, &str, WorkloadRole)] = &[
            ("mongodb", "arbiter", WorkloadRole::Voter),
            ("mysql", "arbiter", WorkloadRole::Member),
            ("mongodb", "mongos", WorkloadRole::Auxiliary),
            ("postgresql-ha", "witness", WorkloadRole::Voter),
            ("postgresql-ha", "pgpool", WorkloadRole::Auxiliary),
            ("elasticsearch", "master", WorkloadRole::Coordinator),
            ("elasticsearch", "data", WorkloadRole::Member),
            ("elasticsearch", "ingest", WorkloadRole::Auxiliary),
            ("redis", "master", WorkloadRole::Member),
            ("kafka", "broker", WorkloadRole::Member),
            ("mysql", "metrics", WorkloadRole::Auxiliary),
            ("mysql", "mysqld-exporter", WorkloadRole::Auxiliary),
            ("etcd", "snapshotter", WorkloadRole::Auxiliary),
        ];
        for (engine, component, expected) in rows {
            assert_eq!(
                classify(engine, &[component]),
                *expected,
                "{engine} {component}"
            );
        }
        assert_eq!(component_engine("tidb", &["tikv"]), "tikv");
        assert_eq!(component_engine("tidb", &["tidb"]), "tidb");
    }

    #[test]
    fn dump_component_backs_up_only_its_engine() {
        assert!(backs_up("pg_dumpall", "postgresql-ha"));
        assert!(!backs_up("pg_dumpall", "mongodb"));
        assert!(backs_up("backup", "mysql"));
        assert!(!backs_up("metrics", "mysql"));
        assert!(!backs_up("update-job", "postgresql-ha"));
    }

    #[test]
    fn stem_strips_only_component_suffixes() {
        let names = ["shop-db-primary", "shop-db-arbiter", "shop-db", "data"];
        assert_eq!(names.map(stem), ["shop-db", "shop-db", "shop-db", "data"]);
    }
}
