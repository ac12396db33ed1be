//! The logical backups of Zalando's operator: where they are, and whether they work.

use serde_json::{Value, json};

use crate::support::case::Case;
use crate::support::command::CommandOutput;
use crate::support::objects::merged;
use crate::support::shop::assert_output;
use crate::support::world::{World, recording_time};

const WORKING: &str = "zalando/backed-up";
const FAILING: &str = "tests/data/operators/logical-backups-that-always-fail";

fn with_endpoint(endpoint: &Value) -> World {
    let mut variable = endpoint.clone();
    variable["name"] = json!("LOGICAL_BACKUP_S3_ENDPOINT");
    let env = json!([
        {"name": "SCOPE", "value": "orders"},
        {"name": "LOGICAL_BACKUP_S3_BUCKET", "value": "dumps"},
        {"name": "AWS_SECRET_ACCESS_KEY", "value": "hunter2"},
        variable,
    ]);

    let pod = json!({"spec": {"containers": [{"name": "logical-backup", "env": env}]}});
    let patch = json!({"spec": {"jobTemplate": {"spec": {"template": pod}}}});
    World::recorded(WORKING, "shop").with("CronJob", "logical-backup", &patch)
}

fn backups(world: &World) -> CommandOutput {
    let now = format!("--now={}", recording_time(WORKING));
    world.directory().run(&["backups", "-o", "wide", "--world=world.json", &now])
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
        assert!(!backups(&world).out.contains("it is unknown where"));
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
    let world = Case::load(FAILING).world();
    let earlier_start = "2027-01-07T05:00:00Z";
    let earlier = json!({"status": {"startTime": earlier_start},
        "metadata": {"name": "logical-backup-orders-3", "uid": "job-3", "creationTimestamp": earlier_start}});
    let earlier_job = merged(world.get("Job", "logical-backup-orders-4"), &earlier);
    let world = world.and(earlier_job);
    let message = "has never succeeded, and its Job logical-backup-orders-4 failed";

    assert_output(&backups(&world), 1, &[message]);
    assert_output(&backups(&world.snapshot()), 1, &[message]);
}

#[test]
fn drafted_drill_restores_the_latest_dump_and_holds_no_key() {
    let draft = |world: &World| {
        world.directory().run(&["init", "drill", "shop/orders", "--world=world.json"])
    };

    let output = draft(&with_endpoint(&json!({"value": "http://s3.store.svc:9000"})));
    let listing =
        "aws --endpoint-url http://s3.store.svc:9000 s3 ls s3://dumps//orders/logical_backups/";
    assert_output(&output, 0, &[listing, "initdb", "create Secret shop/orders-restore-s3"]);
    assert!(!output.describe().contains("hunter2"));

    // The address would become part of a script.
    let output = draft(&with_endpoint(&json!({"value": "http://s3:9000; reboot"})));
    assert_output(&output, 0, &["replace the command of the container `fetch`"]);
    assert!(!output.describe().contains("reboot"));
}
