//! Database engines, and the names, images and ports that identify them.

use std::collections::BTreeSet;

/// Replication model of a database.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ReplicationModel {
    /// One member takes writes and the others replicate from it. The engine has no built-in
    /// failover.
    PrimaryReplica,
    /// A majority elects the primary, or lets every member take writes.
    Consensus,
    /// Each piece of data is replicated to an unknown subset of the members, and a majority of that
    /// subset must remain.
    Sharded,
}

/// Chart and image names, and the engine that each stands for.
const NAMES: &[(&str, &str)] = &[
    ("cassandra", "cassandra"),
    ("chroma", "chroma"),
    ("chromadb", "chroma"),
    ("clickhouse", "clickhouse"),
    ("clickhouse-keeper", KEEPER),
    ("clickhouse-server", "clickhouse"),
    ("cockroach", "cockroachdb"),
    ("cockroachdb", "cockroachdb"),
    ("couchdb", "couchdb"),
    ("cp-kafka", "kafka"),
    ("cp-zookeeper", "zookeeper"),
    ("elasticsearch", "elasticsearch"),
    ("etcd", "etcd"),
    ("kafka", "kafka"),
    ("mariadb", "mariadb"),
    ("mariadb-galera", "mariadb-galera"),
    ("mongo", "mongodb"),
    ("mongodb", "mongodb"),
    ("mongodb-community-server", "mongodb"),
    ("mongodb-enterprise-server", "mongodb"),
    ("mongodb-sharded", "mongodb"),
    ("mssql", "mssql"),
    ("mysql", "mysql"),
    ("mysql-group-replication", "mysql-group-replication"),
    ("mysql-server", "mysql"),
    ("neo4j", "neo4j"),
    ("opensearch", "opensearch"),
    ("pd", "tidb-pd"),
    ("percona-postgresql", "postgresql"),
    ("percona-server", "mysql"),
    ("percona-server-mongodb", "mongodb"),
    ("percona-xtradb-cluster", "percona-xtradb-cluster"),
    ("pgvector", "postgresql"),
    ("postgis", "postgresql"),
    ("postgres", "postgresql"),
    ("postgresql", "postgresql"),
    ("postgresql-ha", "postgresql-ha"),
    ("postgresql-repmgr", "postgresql-ha"),
    ("qdrant", "qdrant"),
    ("rabbitmq", "rabbitmq"),
    ("redis", "redis"),
    ("redis-cluster", "redis-cluster"),
    ("redis-ha", "redis"),
    ("redis-sentinel", SENTINEL),
    ("redis-stack-server", "redis"),
    ("scylla", "scylla"),
    ("spilo", "postgresql"),
    ("tidb", "tidb"),
    ("tidb-cluster", "tidb"),
    ("tikv", "tikv"),
    ("timescaledb", "postgresql"),
    ("timescaledb-ha", "postgresql"),
    ("valkey", "valkey"),
    ("valkey-cluster", "valkey-cluster"),
    ("valkey-sentinel", SENTINEL),
    ("vitess", "vitess"),
    ("vttablet", "vitess"),
    ("weaviate", "weaviate"),
    ("zookeeper", "zookeeper"),
];

/// Engine name of Sentinels, which elect the primary of Redis or Valkey.
pub(super) const SENTINEL: &str = "redis-sentinel";
const KEEPER: &str = "clickhouse-keeper";

/// Default ports of engines.
const PORTS: &[(u32, &str)] = &[
    (2379, "etcd"),
    (3306, "mysql"),
    (5432, "postgresql"),
    (6379, "redis"),
    (9042, "cassandra"),
    (26257, "cockroachdb"),
    (27017, "mongodb"),
    (33060, "mysql"),
];

/// Replication model by engine. All other engines, including unrecognised ones, use consensus.
const REPLICATION_MODELS: &[(&str, ReplicationModel)] = &[
    ("cassandra", ReplicationModel::Sharded),
    ("cockroachdb", ReplicationModel::Sharded),
    ("elasticsearch", ReplicationModel::Sharded),
    ("kafka", ReplicationModel::Sharded),
    ("mariadb", ReplicationModel::PrimaryReplica),
    ("mssql", ReplicationModel::PrimaryReplica),
    ("mysql", ReplicationModel::PrimaryReplica),
    ("opensearch", ReplicationModel::Sharded),
    ("postgresql", ReplicationModel::PrimaryReplica),
    ("rabbitmq", ReplicationModel::Sharded),
    ("redis", ReplicationModel::PrimaryReplica),
    ("redis-cluster", ReplicationModel::Sharded),
    ("scylla", ReplicationModel::Sharded),
    ("tikv", ReplicationModel::Sharded),
    ("valkey", ReplicationModel::PrimaryReplica),
    ("valkey-cluster", ReplicationModel::Sharded),
    ("vitess", ReplicationModel::Sharded),
];

/// Returns all engines that are recognised without an operator.
#[must_use]
pub fn engines() -> Vec<&'static str> {
    let engines: BTreeSet<&'static str> = NAMES.iter().map(|(_, engine)| *engine).collect();
    engines.into_iter().collect()
}

/// Returns the engine that a label value names.
pub(super) fn by_name(name: &str) -> Option<&'static str> {
    let row = NAMES.iter().find(|row| row.0 == name);
    let percona = || name.starts_with("percona-").then_some("percona");
    row.map(|row| row.1).or_else(percona)
}

/// Returns the engine of a chart, whose name may end in a version.
pub(super) fn by_chart(chart: &str) -> Option<&'static str> {
    let version = |(_, rest): &(&str, &str)| rest.starts_with(|it: char| it.is_ascii_digit());
    let name = chart.rsplit_once('-').filter(version).map(|it| it.0);
    by_name(name.unwrap_or(chart))
}

/// Returns the engine that listens on `port` by default.
pub(super) fn by_port(port: u32) -> Option<&'static str> {
    PORTS.iter().find(|row| row.0 == port).map(|row| row.1)
}

/// Returns the engine of a container image.
pub(super) fn by_image(image: &str) -> Option<&'static str> {
    by_chart(basename(image))
}

/// Returns the name of an image without its registry and tag.
pub(super) fn basename(image: &str) -> &str {
    let image = image.split('@').next().unwrap_or_default();
    let name = image.rsplit('/').next().unwrap_or_default();
    name.split(':').next().unwrap_or_default()
}

/// Returns the replication model of an engine.
pub(super) fn replication_model(engine: &str) -> ReplicationModel {
    let row = REPLICATION_MODELS.iter().find(|row| row.0 == engine);
    row.map_or(ReplicationModel::Consensus, |row| row.1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn engine_lookup_ignores_image_and_chart_versions() {
        assert_eq!(
            by_image("registry.example:5000/a/mysql:8.4@sha256:1"),
            Some("mysql")
        );
        assert_eq!(
            by_image("percona/percona-xtradb-cluster"),
            Some("percona-xtradb-cluster")
        );
        assert_eq!(by_image("nginx:1.27"), None);
        assert_eq!(by_chart("postgresql-ha-16.0.1"), Some("postgresql-ha"));
        assert_eq!(by_chart("mysql"), Some("mysql"));
        assert_eq!(by_name("percona-something"), Some("percona"));
        assert_eq!(by_image("zalando/spilo-17:4.0-p2"), Some("postgresql"));
    }

    #[test]
    fn tables_are_sorted_and_consistent() {
        assert!(NAMES.is_sorted_by(|a, b| a.0 < b.0));
        assert!(REPLICATION_MODELS.is_sorted_by(|a, b| a.0 < b.0));
        for (engine, _) in REPLICATION_MODELS {
            assert!(NAMES.iter().any(|row| row.1 == *engine), "{engine}");
        }
        for (_, engine) in PORTS {
            assert!(NAMES.iter().any(|row| row.1 == *engine), "{engine}");
        }
        assert_eq!(replication_model("something"), ReplicationModel::Consensus);
    }
}
