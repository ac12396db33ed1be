//! firebreak says how well it knows each system.

use serde_json::{Value, json};

use crate::support::objects::resource;
use crate::support::shop::assert_output;
use crate::support::world::World;

const STAND_IN: &str = "run with a stand-in";
const ONLY_READ: &str = "only read, and never run";

fn database(api_version: &str, kind: &str) -> Value {
    resource(api_version, kind, "shop/orders", &json!({"spec": {"instances": 3}}))
}

#[test]
fn databases_and_explain_say_the_same_of_an_operator() {
    for (api_version, kind, level, summary) in [
        ("postgresql.cnpg.io/v1", "Cluster", "Real", "run for real"),
        ("pxc.percona.com/v1", "PerconaXtraDBCluster", "StandIn", STAND_IN),
        ("mysql.oracle.com/v2", "InnoDBCluster", "Read", ONLY_READ),
    ] {
        let directory = World::new([database(api_version, kind)]).directory();
        let arguments = ["databases", "shop/orders", "--world=world.json"];
        assert_output(&directory.run(&arguments), 0, &["Tested:", summary]);

        let report = directory.run(&[&arguments[..], &["--format=json"]].concat()).json();
        assert_eq!(report["databases"][0]["tested"]["level"], level);

        let (group, _) = api_version.split_once('/').unwrap();
        assert_output(&directory.run(&["explain", group]), 0, &[summary]);
    }
}

#[test]
fn run_of_an_engine_says_nothing_of_its_operators() {
    let directory = World::new([]).directory();
    assert_output(
        &directory.run(&["explain", "mysql"]),
        0,
        &["without an operator", "run for real"],
    );
    assert_output(&directory.run(&["explain", "moco"]), 0, &[ONLY_READ]);
}
