//! Classifies the workloads of a Helm chart by their component labels.

use super::engine::{SENTINEL, Way, way};

/// Role of a workload in its database.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Part {
    /// Its pods hold the data.
    Member,
    /// Its pods vote but never take writes: arbiters, witnesses, hidden members.
    Voter,
    /// Its pods coordinate the other members and have their own quorum.
    Council,
    /// Its pods are not members: proxies, exporters, user interfaces.
    Beside,
}

/// Components that are auxiliary for every engine.
const OTHERS: &[&str] = &[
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
const BACKUPS: &[(&str, &str)] = &[
    ("backup", ""),
    ("mongodump", "mongodb"),
    ("pg_dumpall", "postgresql"),
    ("snapshotter", "etcd"),
];

/// Engine-specific components: engine name prefixes, component names and their role.
const PARTS: &[(&[&str], &[&str], Part)] = &[
    (
        &["mongodb"],
        &["arbiter", "shardsvr-arbiter", "hidden"],
        Part::Voter,
    ),
    (&["postgresql-ha"], &["witness"], Part::Voter),
    (&["elasticsearch", "opensearch"], &["master"], Part::Council),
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
        Part::Beside,
    ),
    (
        &["kafka"],
        &["controller", "controller-eligible"],
        Part::Council,
    ),
    (
        &["kafka"],
        &["connect", "mirror-maker", "schema-registry"],
        Part::Beside,
    ),
    (
        &["tidb"],
        &["discovery", "drainer", "monitor", "pump", "ticdc"],
        Part::Beside,
    ),
    (
        &["vitess"],
        &["vtadmin", "vtctld", "vtgate", "vtorc"],
        Part::Beside,
    ),
];

/// Components that are a database of another engine: the release's engine, the component and the
/// component's engine.
const NESTED: &[(&str, &str, &str)] = &[
    ("clickhouse", "keeper", "clickhouse-keeper"),
    ("redis", "sentinel", SENTINEL),
    ("tidb", "pd", "tidb-pd"),
    ("tidb", "tiflash", "tikv"),
    ("tidb", "tikv", "tikv"),
    ("valkey", "sentinel", SENTINEL),
    ("vitess", "etcd", "etcd"),
];

/// Component names of a fixed primary.
const PRIMARIES: &[&str] = &["primary", "master"];
/// Component names used by charts whose primary never changes.
const FIXED: &[&str] = &["primary", "master", "secondary", "read", "replica", "slave"];

/// Components of a release that share one quorum, by engine.
const VOTING: &[(&str, &[&str])] = &[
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
pub(super) fn part(engine: &str, words: &[&str]) -> Part {
    let says = |some: &[&str]| some.iter().any(|word| words.contains(word));
    let mut rows = PARTS.iter().filter(|(engines, _, _)| {
        engines
            .iter()
            .any(|beginning| engine.starts_with(beginning))
    });
    let row = rows.find(|(_, some, _)| says(some));
    match row {
        Some((_, _, part)) => *part,
        None if is_beside(words) => Part::Beside,
        None => Part::Member,
    }
}

/// Whether these component labels mark a workload as auxiliary, whatever the engine.
pub(super) fn is_beside(words: &[&str]) -> bool {
    let mut words = words.iter();
    words.any(|word| {
        OTHERS.contains(word)
            || word.ends_with("-exporter")
            || BACKUPS.iter().any(|it| it.0 == *word)
    })
}

/// Returns the engine of a component, which may differ from that of its release.
pub(super) fn nested(engine: &'static str, words: &[&str]) -> &'static str {
    let mut rows = NESTED.iter();
    let row = rows.find(|(of, word, _)| *of == engine && words.contains(word));
    row.map_or(engine, |row| row.2)
}

/// Whether `component` takes backups of `engine`.
pub(super) fn backs_up(word: &str, engine: &str) -> bool {
    let mut rows = BACKUPS.iter();
    rows.any(|(name, of)| *name == word && engine.starts_with(of))
}

/// Whether these component labels mark a fixed primary.
pub(super) fn is_primary(engine: &str, words: &[&str]) -> bool {
    way(engine) == Way::Follow && words.iter().any(|word| PRIMARIES.contains(word))
}

/// Whether these component labels belong to a database whose primary never changes.
pub(super) fn is_fixed(engine: &str, words: &[&str]) -> bool {
    way(engine) == Way::Follow && words.iter().any(|word| FIXED.contains(word))
}

/// Whether a workload with these component labels shares a quorum with others in its release.
pub(super) fn votes_with_others(engine: &str, words: &[&str]) -> bool {
    let mut rows = VOTING.iter();
    rows.any(|(of, parts)| *of == engine && words.iter().any(|word| parts.contains(word)))
}

/// Strips the component suffix from a workload name.
pub(super) fn stem(name: &str) -> &str {
    const ENDS: &[&str] = &["arbiter", "data", "hidden", "replicas", "witness"];
    match name.rsplit_once('-') {
        Some((stem, end)) if ENDS.contains(&end) || FIXED.contains(&end) => stem,
        _ => name,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_word_means_what_it_means_with_its_engine() {
        let rows: &[(&str, &str, Part)] = &[
            ("mongodb", "arbiter", Part::Voter),
            ("mysql", "arbiter", Part::Member),
            ("mongodb", "mongos", Part::Beside),
            ("postgresql-ha", "witness", Part::Voter),
            ("postgresql-ha", "pgpool", Part::Beside),
            ("elasticsearch", "master", Part::Council),
            ("elasticsearch", "data", Part::Member),
            ("elasticsearch", "ingest", Part::Beside),
            ("redis", "master", Part::Member),
            ("kafka", "broker", Part::Member),
            ("mysql", "metrics", Part::Beside),
            ("mysql", "mysqld-exporter", Part::Beside),
            ("etcd", "snapshotter", Part::Beside),
        ];
        for (engine, word, expected) in rows {
            assert_eq!(part(engine, &[word]), *expected, "{engine} {word}");
        }
        assert_eq!(nested("tidb", &["tikv"]), "tikv");
        assert_eq!(nested("tidb", &["tidb"]), "tidb");
    }

    #[test]
    fn a_dump_backs_up_its_own_engine() {
        assert!(backs_up("pg_dumpall", "postgresql-ha"));
        assert!(!backs_up("pg_dumpall", "mongodb"));
        assert!(backs_up("backup", "mysql"));
        assert!(!backs_up("metrics", "mysql"));
        assert!(!backs_up("update-job", "postgresql-ha"));
    }

    #[test]
    fn only_the_word_for_a_part_is_taken_off_a_name() {
        let names = ["shop-db-primary", "shop-db-arbiter", "shop-db", "data"];
        assert_eq!(names.map(stem), ["shop-db", "shop-db", "shop-db", "data"]);
    }
}
