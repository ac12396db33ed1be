//! The ports on which the members of a database must reach each other.

use crate::inventory::ContainerPort;

/// Default ports of a family of engines.
struct Engine {
    /// Prefixes of the engine names in the inventory.
    names: &'static [&'static str],
    /// The client port. A pod that declares it is taken to use the defaults.
    client: u32,
    /// Ports for replication, elections and gossip. The first is always in use.
    peers: &'static [u32],
}

const fn engine(names: &'static [&'static str], client: u32, peers: &'static [u32]) -> Engine {
    Engine {
        names,
        client,
        peers,
    }
}

/// The first row that matches an engine applies.
const ENGINES: &[Engine] = &[
    engine(&["cassandra", "scylla"], 9042, &[7000, 7001]),
    engine(&["clickhouse-keeper"], 9181, &[9234, 9444]),
    engine(&["clickhouse"], 8123, &[9009, 9000, 9010]),
    engine(&["cockroachdb"], 26257, &[26257, 26258]),
    engine(&["couchdb"], 5984, &[4369, 9100]),
    engine(&["elasticsearch", "opensearch"], 9200, &[9300]),
    engine(&["etcd", "tidb-pd"], 2379, &[2380]),
    engine(&["kafka"], 9092, &[9092, 9090, 9091, 9093, 9094]),
    engine(&["mongodb"], 27017, &[27017, 27018, 27019]),
    engine(
        &["mariadb", "mysql", "percona"],
        3306,
        &[3306, 4444, 4567, 4568, 33061],
    ),
    engine(&["neo4j"], 7687, &[7000, 5000, 6000]),
    engine(&["postgresql"], 5432, &[5432]),
    engine(&["qdrant"], 6333, &[6335]),
    engine(&["rabbitmq"], 5672, &[25672, 4369]),
    engine(&["redis", "valkey"], 6379, &[6379, 16379, 26379]),
    engine(&["tikv"], 20160, &[20160]),
    engine(&["weaviate"], 8080, &[8300, 7000, 7001]),
    engine(&["zookeeper"], 2181, &[2888, 3888]),
];

/// Returns the ports of a member that its peers need. All declared ports count if the engine is
/// unknown or does not use its default ports.
pub(super) fn peer_ports(engine: &str, declared: &[ContainerPort]) -> Vec<ContainerPort> {
    let is_it = |row: &&Engine| row.names.iter().any(|name| engine.starts_with(name));
    let Some(row) = ENGINES.iter().find(is_it) else {
        return declared.to_vec();
    };
    let peers = declared.iter().filter(|it| row.peers.contains(&it.number));
    let peers: Vec<ContainerPort> = peers.cloned().collect();
    if !peers.is_empty() {
        return peers;
    }
    if !declared.iter().any(|it| it.number == row.client) {
        return declared.to_vec();
    }
    let default = |number: &u32| ContainerPort {
        number: *number,
        protocol: "TCP".into(),
        ..ContainerPort::default()
    };
    row.peers.iter().take(1).map(default).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_peer_ports_count_where_the_engine_uses_its_defaults() {
        let cases: &[(&str, &[u32], &[u32])] = &[
            ("zookeeper", &[2181, 2888, 3888, 8080], &[2888, 3888]),
            ("zookeeper", &[2181, 8080], &[2888]),
            ("mariadb-galera", &[3306, 4567, 9104], &[3306, 4567]),
            ("postgresql", &[5433, 8008], &[5433, 8008]),
            ("chroma", &[8000], &[8000]),
            ("etcd", &[], &[]),
        ];
        for (engine, declared, expected) in cases {
            let port = |number: &u32| ContainerPort {
                number: *number,
                ..ContainerPort::default()
            };
            let declared: Vec<ContainerPort> = declared.iter().map(port).collect();
            let found = peer_ports(engine, &declared).into_iter();
            let found: Vec<u32> = found.map(|it| it.number).collect();
            assert_eq!(found, *expected, "{engine}");
        }
    }
}
