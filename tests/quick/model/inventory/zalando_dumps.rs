//! The logical backups of Zalando's operator: where they are, and whether they work.

use serde_json::{Value, json};

use crate::support::command::CommandOutput;
use crate::support::shop::assert_output;
use crate::support::world::World;

const WORKING: &str = "tests/data/operators/logical-backup-store-is-not-read/world.yaml";
const FAILING: &str = "tests/data/operators/logical-backups-that-always-fail/world.yaml";

fn with_endpoint(endpoint: &Value) -> World {
    let mut variable = endpoint.clone();
    variable["name"] = json!("LOGICAL_BACKUP_S3_ENDPOINT");
    let env = json!([
        {"name": "SCOPE", "value": "ledger"},
        {"name": "LOGICAL_BACKUP_S3_BUCKET", "value": "dumps"},
        {"name": "AWS_SECRET_ACCESS_KEY", "value": "hunter2"},
        variable,
    ]);

    let pod = json!({"spec": {"containers": [{"name": "logical-backup", "env": env}]}});
    let patch = json!({"spec": {"jobTemplate": {"spec": {"template": pod}}}});
    World::load(WORKING).with("CronJob", "logical-backup", &patch)
}

fn backups(world: &World) -> CommandOutput {
    let arguments = ["backups", "-o", "wide", "--world=world.json", "--now=2027-01-04T12:00:00Z"];
    world.directory().run(&arguments)
}

#[test]
fn dumps_are_lost_with_their_store_also_in_a_snapshot() {
    let beside = with_endpoint(&json!({"value": "http://admin:hunter2@s3.shop.svc:9000"}));
    let in_cluster = with_endpoint(&json!({"value": "http://s3.store.svc:9000"}));

    for (world, cause) in [(beside, "is in the same namespace"), (in_cluster, "is in this cluster")]
    {
        let snapshot = world.snapshot();
        assert_output(&backups(&world), 0, &[cause]);
        assert_output(&backups(&snapshot), 0, &[cause]);
        assert!(!snapshot.to_list().to_string().contains("hunter2"));
    }
}

#[test]
fn store_is_unknown_if_a_secret_gives_its_endpoint() {
    let from_secret = json!({"valueFrom": {"secretKeyRef": {"name": "s3", "key": "endpoint"}}});
    assert_output(&backups(&with_endpoint(&from_secret)), 0, &["nothing says where it is stored"]);
}

#[test]
fn cron_job_that_has_only_failed_is_named_with_its_last_job() {
    let world = World::load(FAILING);
    let message = "has never succeeded, and its Job logical-backup-ledger-4 failed";

    assert_output(&backups(&world), 1, &[message]);
    assert_output(&backups(&world.snapshot()), 1, &[message]);
}

#[test]
fn drafted_drill_restores_the_latest_dump_and_holds_no_key() {
    let draft = |world: &World| {
        world.directory().run(&["init", "drill", "shop/ledger", "--world=world.json"])
    };

    let output = draft(&with_endpoint(&json!({"value": "http://s3.store.svc:9000"})));
    let listing =
        "aws --endpoint-url http://s3.store.svc:9000 s3 ls s3://dumps//ledger/logical_backups/";
    assert_output(&output, 0, &[listing, "initdb", "create Secret shop/ledger-restore-s3"]);
    assert!(!output.describe().contains("hunter2"));

    // The address would become part of a script.
    let output = draft(&with_endpoint(&json!({"value": "http://s3:9000; reboot"})));
    assert_output(&output, 0, &["replace the command of the container `fetch`"]);
    assert!(!output.describe().contains("reboot"));
}
