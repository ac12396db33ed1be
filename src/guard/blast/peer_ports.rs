//! The ports on which the members of a database must reach each other.

use crate::model::inventory::{ContainerPort, Group, default_ports};

/// Peer ports that only some installations use: Ceph's first protocol, the TLS ports of Cassandra
/// and ClickHouse, Vault's API and Kafka's external listener.
const OPTIONAL_PORTS: [u32; 5] = [6789, 7001, 9010, 8200, 9094];

/// Returns the ports of a member that its peers need.
pub(super) fn peer_ports(group: &Group, declared: &[ContainerPort]) -> Vec<ContainerPort> {
    let port = |number: &u32| {
        let found = declared.iter().find(|it| it.number == *number);
        found.cloned().unwrap_or_else(|| tcp_port(*number))
    };
    if let Some(facts) = group.profile().filter(|it| !it.profile.peer_ports.is_empty()) {
        return facts.profile.peer_ports.iter().map(port).collect();
    }
    let engine = group.database.as_ref().map_or("", |it| &it.engine);
    engine_peer_ports(engine, declared)
}

/// Whether members are known to use a port. That is not so for an unknown engine or a changed port.
pub(super) fn is_required(group: &Group, port: &ContainerPort) -> bool {
    let engine = group.database.as_ref().map_or("", |database| &database.engine);
    let is_listed =
        group.profile().is_some_and(|facts| facts.profile.peer_ports.contains(&port.number))
            || default_ports(engine).is_some_and(|(_, peers)| peers.contains(&port.number));
    is_listed && !OPTIONAL_PORTS.contains(&port.number)
}

/// Returns all declared ports if the engine is unknown or does not use its default ports.
fn engine_peer_ports(engine: &str, declared: &[ContainerPort]) -> Vec<ContainerPort> {
    let Some((client, defaults)) = default_ports(engine) else {
        return declared.to_vec();
    };
    let peers = declared.iter().filter(|it| defaults.contains(&it.number));
    let peers: Vec<ContainerPort> = peers.cloned().collect();
    if !peers.is_empty() {
        return peers;
    }
    if !declared.iter().any(|it| it.number == client) {
        return declared.to_vec();
    }
    defaults.into_iter().take(1).map(tcp_port).collect()
}

pub(super) fn tcp_port(number: u32) -> ContainerPort {
    ContainerPort { number, protocol: "TCP".into(), ..ContainerPort::default() }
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
            let port = |number: &u32| ContainerPort { number: *number, ..ContainerPort::default() };
            let declared: Vec<ContainerPort> = declared.iter().map(port).collect();
            let found = engine_peer_ports(engine, &declared).into_iter();
            let found: Vec<u32> = found.map(|it| it.number).collect();
            assert_eq!(found, *expected, "{engine}");
        }
    }
}
