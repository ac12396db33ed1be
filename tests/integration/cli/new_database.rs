//! `restore --new-database` creates a database that is safe beside the original.

use firebreak::base::yaml;
use serde_json::{Value, json};

use super::restore::{TO, cnpg, in_shop, start, start_restored};
use crate::support::fake_api::{Action, FakeApi, LiveCluster, Reply};
use crate::support::shop::assert_output;
use crate::support::world::World;

const CNPG: &str = "postgresql.cnpg.io/v1";

fn pooler() -> Value {
    let spec = json!({"cluster": {"name": "db"}, "instances": 1, "type": "rw", "pgbouncer": {}});
    in_shop(CNPG, "Pooler", "db-pool", json!({"spec": spec, "status": {"instances": 1}}))
}

/// Starts a cluster whose database has these further fields in its spec.
async fn with_original(spec: Value, others: Vec<Value>) -> LiveCluster {
    let mut objects = cnpg();
    json_patch::merge(&mut objects[0]["spec"], &spec);
    start([objects, others].concat()).await
}

fn planned(cluster: &LiveCluster) -> (Vec<Value>, String) {
    let output = cluster.run_line(&format!("{TO} --new-database=next --dry-run"));
    assert_output(&output, 0, &[]);
    let documents = yaml::read(&output.out, usize::MAX).into_iter().map(|own| own.unwrap().value);
    (documents.filter(Value::is_object).collect(), output.out)
}

#[tokio::test(flavor = "multi_thread")]
async fn it_lacks_the_labels_by_which_a_service_or_a_budget_selects() {
    let labels = json!({"app": "orders-db", "tier": "data", "cost": "shop"});
    let selector = json!({"app": "orders-db", "cnpg.io/instanceRole": "primary"});
    let budget = json!({"spec": {"selector": {"matchExpressions": [{"key": "tier", "operator": "Exists"}]}}});
    let others = vec![
        in_shop("v1", "Service", "own", json!({"spec": {"selector": selector}})),
        in_shop("policy/v1", "PodDisruptionBudget", "data", budget),
    ];
    let cluster = with_original(json!({"inheritedMetadata": {"labels": labels}}), others).await;

    let (objects, text) = planned(&cluster);
    assert_eq!(objects[0]["spec"]["inheritedMetadata"]["labels"], json!({"cost": "shop"}));
    assert!(
        text.contains("lacks the label app, because Service shop/own selects by that"),
        "{text}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn it_is_refused_if_a_service_selects_by_the_operators_own_labels() {
    let spec = json!({"spec": {"selector": {"cnpg.io/instanceRole": "primary"}}});
    let cluster =
        with_original(json!({}), vec![in_shop("v1", "Service", "any-primary", spec)]).await;

    let output = cluster.run_line(&format!("{TO} --new-database=next --yes"));
    assert_output(&output, 1, &["Service shop/any-primary would select"]);
    assert_eq!(cluster.writes(), []);
}

#[tokio::test(flavor = "multi_thread")]
async fn it_takes_writes_and_has_certificates_of_its_own() {
    let spec = json!({
        "replica": {"primary": "db", "source": "db-us"},
        "certificates": {"serverTLSSecret": "db-tls", "serverCASecret": "db-tls"},
    });
    let (objects, text) = planned(&with_original(spec, Vec::new()).await);

    assert_eq!(objects[0]["spec"]["replica"], Value::Null);
    assert_eq!(objects[0]["spec"]["certificates"]["serverTLSSecret"], Value::Null);
    assert!(text.contains("that certificate is for the original's Services"), "{text}");
}

#[tokio::test(flavor = "multi_thread")]
async fn its_manifests_have_a_pooler_and_nothing_that_a_server_fills_in() {
    let defaults = json!({"startDelay": 3600, "stopDelay": 60, "postgresql": {"parameters": {"wal_level": "logical"}}});
    let (objects, _) = planned(&with_original(defaults, vec![pooler()]).await);

    let names: Vec<&Value> = objects.iter().map(|object| &object["metadata"]["name"]).collect();
    assert_eq!(json!(names), json!(["next", "next-nightly", "next-pool"]));
    assert_eq!(objects[2]["spec"]["cluster"]["name"], "next");

    let spec = &objects[0]["spec"];
    assert_eq!(
        json!([spec["startDelay"], spec["postgresql"], spec["stopDelay"]]),
        json!([null, null, 60])
    );
    for object in &objects {
        for field in
            ["/status", "/metadata/resourceVersion", "/metadata/uid", "/metadata/creationTimestamp"]
        {
            assert_eq!(object.pointer(field), None, "{object}");
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn it_has_its_schedule_even_if_the_command_does_not_see_it_start() {
    let cluster = with_original(json!({}), vec![pooler()]).await;
    let output = cluster.run_line(&format!("{TO} --new-database=next --yes --timeout=1s"));

    assert_output(&output, 1, &["It goes on"]);
    for companion in ["/scheduledbackups/next-nightly", "/poolers/next-pool"] {
        assert_eq!(cluster.find(companion)["spec"]["cluster"]["name"], "next");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn step_after_latest_names_the_time_of_the_last_transaction_in_the_copy() {
    let cluster = start(cnpg()).await;
    cluster.after_write(|api, write| {
        start_restored(api, write);
        for mut pod in api.select(|object| object["kind"] == "Pod") {
            pod["metadata"]["name"] = "recovery".into();
            pod["status"] = json!({"phase": "Succeeded"});
            api.put(pod);
        }
    });
    let log = "last completed transaction was at log time 2026-11-22 08:15:30.123456+00";
    cluster.hook(move |_, request| {
        if request.path().ends_with("/log") {
            Action::Respond(Reply::text(200, log))
        } else {
            Action::Pass
        }
    });

    let output = cluster.run_line("restore shop/db --to=latest --yes");
    assert_output(&output, 0, &["--to 2026-11-22T08:15:30.123456Z --new-database"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn it_gets_a_backup_if_the_original_has_no_schedule() {
    let cluster =
        start(cnpg().into_iter().filter(|object| object["kind"] != "ScheduledBackup")).await;
    cluster.after_write(start_restored);

    assert_output(
        &cluster.run_line(&format!("{TO} --new-database=next --yes")),
        0,
        &["no schedule either"],
    );
    let spec = json!({"cluster": {"name": "next"}, "method": "barmanObjectStore"});
    assert_eq!(cluster.find("/backups/next-after-")["spec"], spec);
}

#[tokio::test(flavor = "multi_thread")]
async fn it_is_refused_if_a_running_original_cannot_be_asked_for_its_subscriptions() {
    let world = World::load("tests/data/operators/cloudnative-pg/backed-up.yaml");
    let cluster = LiveCluster::start(FakeApi::new(&world)).await;
    let command = "restore scenario-cloudnative-pg/orders --to=latest --new-database=next";

    let refused = cluster.run_line(&format!("{command} --yes"));
    assert_output(&refused, 1, &["could not be asked for its subscriptions", "--dry-run"]);

    let planned = cluster.run_line(&format!("{command} --dry-run"));
    assert_output(&planned, 0, &["Whether the original runs them too is unknown", "name: next"]);
    assert_eq!(cluster.writes(), []);
}
