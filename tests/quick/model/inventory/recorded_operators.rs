//! Replays the objects that real operators wrote in each state of the conformance scenario. The expected members,
//! primary and health are what the servers themselves reported at that moment.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::support::source::sources;
use crate::support::world::World;

fn names(list: &Value) -> BTreeSet<&str> {
    list.as_array().unwrap().iter().map(|name| name.as_str().unwrap()).collect()
}

fn assert_agreement(world: &World, witness: &Value, path: &str) {
    let database = witness["database"].as_str().unwrap();
    let now = format!("--now={}", witness["time"].as_str().unwrap());
    let arguments = ["databases", database, "--world=world.json", "--format=json", &now];
    let report = world.directory().run(&arguments).json();

    let units = report["databases"].as_array().unwrap();
    let members: Vec<&Value> =
        units.iter().flat_map(|unit| unit["members"].as_array().unwrap()).collect();
    let names_where = |is_wanted: fn(&Value) -> bool| -> BTreeSet<&str> {
        let wanted = members.iter().filter(|member| is_wanted(member));
        wanted.map(|member| member["name"].as_str().unwrap()).collect()
    };

    assert_eq!(names_where(|_| true), names(&witness["members"]), "members in {path}");
    let down = names_where(|member| member["healthy"] == false);
    assert_eq!(down, names(&witness["down"]), "members that are down in {path}");
    let leaders = names_where(|member| member["leader"] == true);
    assert_eq!(leaders, names(&witness["leaders"]), "leaders in {path}");
}

#[test]
fn reports_agree_with_the_servers_in_every_recorded_state() {
    let mut files = sources("tests/data/operators");
    files.retain(|file| file.path.ends_with("/witness.json"));
    assert!(!files.is_empty());

    for file in files {
        let directory = file.path.trim_end_matches("/witness.json");
        let states: Value = serde_json::from_str(&file.text).unwrap();

        for (state, witness) in states.as_object().unwrap() {
            let path = format!("{directory}/{state}.yaml");
            let world = World::load(&path);
            assert_agreement(&world, witness, &path);
            assert_agreement(&world.snapshot(), witness, &format!("a snapshot of {path}"));
        }
    }
}

#[test]
fn replica_of_mariadb_that_a_failover_left_behind_counts_as_down() {
    // The servers had 12,712 and 12,743 rows, and orders-2 stayed at 9,883.
    let witness = json!({"database": "orders", "time": "2027-01-08T14:22:00Z",
        "members": ["orders-0", "orders-1", "orders-2"], "down": ["orders-2"], "leaders": ["orders-0"]});

    let path = "tests/data/operators/replica-is-left-behind/world.yaml";
    assert_agreement(&World::load(path), &witness, path);
}

#[test]
fn terminating_member_after_a_finished_rollout_is_no_rollout() {
    let operation = |world: &World| {
        let arguments = ["databases", "orders", "--world=world.json", "--format=json"];
        world.directory().run(&arguments).json()["databases"][0]["busy"].clone()
    };

    let one_is_terminating = json!({"status": {"updatedReplicas": 2}});
    let world = World::load("tests/data/operators/xtradb/rolled-out.yaml").with(
        "StatefulSet",
        "orders-pxc",
        &one_is_terminating,
    );
    assert_eq!(operation(&world), Value::Null);

    let outdated = json!({"metadata": {"labels": {"controller-revision-hash": "orders-pxc-old"}}});
    let during_rollout = operation(&world.with("Pod", "orders-pxc-0", &outdated));
    assert!(during_rollout.as_str().unwrap().contains("2 of 3 pods"), "{during_rollout}");
}

#[test]
fn kafka_keeps_its_name_when_a_second_pool_gets_members() {
    for state in ["healthy", "scaled-up"] {
        let world = World::load(&format!("tests/data/operators/strimzi/{state}.yaml"));
        let report =
            world.directory().run(&["databases", "--world=world.json", "--format=json"]).json();

        let [database] = report["databases"].as_array().unwrap().as_slice() else {
            panic!("{report}");
        };
        assert_eq!([&database["kind"], &database["name"]], ["Kafka", "orders"], "{state}");
    }
}

#[test]
fn accepted_risk_may_name_a_workload_of_its_database() {
    let accepted = |database: &str| {
        let directory = World::load("tests/data/operators/strimzi/healthy.yaml").directory();
        let risk = json!({"reason": "NodeLossTakesAllMembers", "until": "2027-06-01",
            "because": "it has one node", "database": format!("scenario-strimzi/{database}")});
        directory.add(".firebreak.yaml", &json!({"acceptRisks": [risk]}).to_string());

        let output = directory.run(&["risks", "--world=world.json", "--now=2027-01-09T00:00:00Z"]);
        output.out.contains(", 1 accepted")
    };

    assert_eq!(["orders", "orders-main", "other"].map(accepted), [true, true, false]);
}
