//! The inputs in `tests/data/risks`. Each is a situation in which an answer is easily too optimistic,
//! or too alarming.

use std::collections::BTreeSet;

use crate::support::case::Case;
use crate::support::command::{CommandOutput, firebreak_command};
use crate::support::shop::assert_output;
use crate::support::source::root;
use crate::support::topology::NOW;

const CHECK: &str = "check chaos.yaml --world=world.yaml --policy=policy.yaml";
const CHECK_BY_DEFAULT: &str = "check chaos.yaml --world=world.yaml";
const RISKS: &str = "risks --all --world=world.yaml --fail-on=never";
const LOSE_ZONE: &str = "risks --world=world.yaml --lose=zone/eu-a";

/// The directory, the arguments, the exit code, and a text that the output has. After `!`, it lacks it.
const CASES: [(&str, &str, i32, &str); 19] = [
    (
        "ceph-osds-are-not-seen",
        "risks --world=world.yaml --lose=node/disk-1,node/disk-2,node/disk-3",
        1,
        "hosts with all their OSDs left: 0, needed: 2",
    ),
    ("database-in-a-release-is-missed", "risks release.yaml --fail-on=high", 1, "shop/orders"),
    ("documented-gate-never-passes", "risks db.yaml --fail-on=high,unknown", 0, "databases: 1"),
    ("etcd-member-health-is-not-read", CHECK, 1, "QuorumLost"),
    ("galera-writer-is-not-a-primary", CHECK, 0, "warning: the experiment can hit orders-0"),
    ("job-manifest-widens-a-budget", "risks --all db.yaml --fail-on=high", 0, "!BudgetAllows"),
    ("loss-takes-every-proxy", LOSE_ZONE, 1, "the proxy StatefulSet shop/my-haproxy"),
    (
        "loss-takes-primary-and-operator",
        "risks --world=world.yaml --lose=node/n0",
        1,
        "the failover waits for the operator",
    ),
    ("loss-takes-the-storage", LOSE_ZONE, 1, "Outage     Cluster shop/pg: Ceph in rook-ceph"),
    ("mariadb-replica-with-relay-backlog-is-a-standby", CHECK, 1, "StandbysTooFew"),
    ("member-without-pod", CHECK_BY_DEFAULT, 1, "QuorumLost"),
    ("minio-chart-is-no-database", CHECK, 1, "below its quorum of 3"),
    (
        "preferred-durability-is-no-outage",
        "risks --world=world.yaml --lose=zone/eu-b",
        0,
        "takes the last standby",
    ),
    ("read-replicas-are-no-voters", CHECK_BY_DEFAULT, 1, "1 of 3 healthy voters"),
    ("resource-of-a-profile-is-missed", "risks db.yaml", 0, "installs rabbitmq with one member"),
    ("search-data-nodes-get-a-quorum", RISKS, 0, "!LossTakesQuorum"),
    ("spread-constraint-is-no-guarantee", RISKS, 0, "NodeSpreadNotEnforced"),
    ("unmarked-primary-is-not-protected", CHECK, 0, "which no label marks"),
    ("volumes-keep-members-apart", RISKS, 0, "!SpreadNotEnforced"),
];

#[test]
fn every_case_gets_its_answer() {
    for (name, arguments, code, text) in CASES {
        let case = Case::load(&format!("tests/data/risks/{name}"));
        let now = case.now.as_deref().unwrap_or(NOW);
        let arguments: Vec<&str> = arguments.split(' ').chain([now]).collect();
        let output = case.directory().run(&arguments);
        let is_as_expected = match text.strip_prefix('!') {
            Some(text) => !output.out.contains(text) && output.out.contains("databases: 1"),
            None => output.out.contains(text),
        };
        assert!(output.code == Some(code) && is_as_expected, "{name}: {}", output.describe());
    }
    let entries = std::fs::read_dir(root().join("tests/data/risks")).unwrap();
    let found: BTreeSet<String> =
        entries.map(|entry| entry.unwrap().file_name().into_string().unwrap()).collect();
    assert_eq!(found, CASES.iter().map(|(name, ..)| (*name).to_owned()).collect());
}

#[test]
fn high_risk_fails_unless_the_command_only_reports() {
    let case = root().join("tests/data/risks/database-in-a-release-is-missed");
    let run = |flags: &[&str]| {
        let mut command = firebreak_command(&["risks", "release.yaml", NOW]);
        CommandOutput::from(command.args(flags).current_dir(&case).output().unwrap())
    };

    assert_output(&run(&[]), 1, &["shop/orders", "NoBackup"]);
    assert_output(&run(&["--fail-on", "never"]), 0, &["shop/orders", "NoBackup"]);
}
