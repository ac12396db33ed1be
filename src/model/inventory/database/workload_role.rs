//! Classifies the workloads of a Helm chart by their component labels.

use super::engine::{ReplicationModel, lists_component, replication_model};

/// Role of a workload in its database.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::model::inventory) enum WorkloadRole {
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

/// Component names of a fixed primary.
const PRIMARY_COMPONENTS: &[&str] = &["primary", "master"];
/// Component names used by charts whose primary never changes.
const FIXED_ROLE_COMPONENTS: &[&str] =
    &["primary", "master", "secondary", "read", "replica", "slave"];

/// Returns the role of a workload with these component labels.
pub(super) fn classify(engine: &str, components: &[&str]) -> WorkloadRole {
    let is = |list: &str| lists_component(engine, list, components);
    if is("voters") {
        WorkloadRole::Voter
    } else if is("coordinators") {
        WorkloadRole::Coordinator
    } else if is("auxiliary") || is_auxiliary(components) {
        WorkloadRole::Auxiliary
    } else {
        WorkloadRole::Member
    }
}

/// Whether these component labels mark a workload as auxiliary, whatever the engine.
pub(in crate::model::inventory) fn is_auxiliary(components: &[&str]) -> bool {
    let mut components = components.iter();
    components.any(|component| {
        AUXILIARY_COMPONENTS.contains(component)
            || component.ends_with("-exporter")
            || BACKUP_COMPONENTS.iter().any(|it| it.0 == *component)
    })
}

/// Whether `component` takes backups of `engine`.
pub(in crate::model::inventory) fn backs_up(component: &str, engine: &str) -> bool {
    let mut rows = BACKUP_COMPONENTS.iter();
    rows.any(|(name, row_engine)| *name == component && engine.starts_with(row_engine))
}

/// Whether these component labels mark a fixed primary.
pub(crate) fn is_primary(engine: &str, components: &[&str]) -> bool {
    replication_model(engine) == ReplicationModel::PrimaryReplica
        && components.iter().any(|component| PRIMARY_COMPONENTS.contains(component))
}

/// Whether these component labels belong to a database whose primary never changes.
pub(super) fn has_fixed_role(engine: &str, components: &[&str]) -> bool {
    replication_model(engine) == ReplicationModel::PrimaryReplica
        && components.iter().any(|component| FIXED_ROLE_COMPONENTS.contains(component))
}

/// Whether a workload with these component labels shares a quorum with others in its release.
pub(super) fn votes_with_others(engine: &str, components: &[&str]) -> bool {
    lists_component(engine, "sharedQuorum", components)
}

/// Strips the component suffix from a workload name.
pub(crate) fn stem(name: &str) -> &str {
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
    use super::super::engine::component_engine;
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
            assert_eq!(classify(engine, &[component]), *expected, "{engine} {component}");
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
