//! The history, notifications and reports of a real cluster, across a change of leader.

use std::time::Duration;

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use ring::hmac;
use serde_json::{Value, json};

use crate::cli::cli_reads::firebreak;
use crate::harness::audit::ACCOUNT;
use crate::harness::{TestCluster, within};
use crate::manifests::rbac::unused_permissions;
use crate::support::guarded::{GUARDED_NAMESPACE, SYNC_TIMEOUT, chaos};
use crate::support::receiver::{RETRY_AFTER, Received, Receiver};
use crate::support::runs::{RunFixture, text};
use crate::support::sandbox::{Sandbox, ensure};

const GROUP: &str = "/apis/firebreak.dev/v1alpha1";
const KEY: &[u8] = b"twenty-four random bytes";
const APPROVAL: &str = "dev.firebreak.approval.needed";
const FLOOD: u64 = 300;

fn own_object(kind: &str, name: &str, spec: &Value) -> Value {
    json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": kind, "metadata": {"name": name}, "spec": spec})
}

fn cli(cluster: &TestCluster, arguments: &[&str]) -> (Option<i32>, String, String) {
    let live = format!("--kubeconfig={}", cluster.kubeconfig().display());
    firebreak(&[arguments, &[&live]].concat())
}

pub(crate) fn cli_json(cluster: &TestCluster, arguments: &[&str]) -> Value {
    let (code, out, err) = cli(cluster, &[arguments, &["--format=json"]].concat());
    assert_eq!(code, Some(0), "{err}");
    serde_json::from_str(&out).unwrap()
}

fn create_routes(sandbox: &Sandbox<'_>, url: &str) {
    let mut data = json!({"key": format!("whsec_{}", BASE64_STANDARD.encode(KEY))});
    for (name, spec) in [
        (
            "events",
            json!({"format": "CloudEvents", "signingKey": {"key": "key"}, "cluster": "test"}),
        ),
        (
            "slack",
            json!({"events": ["RunFinished"], "outcomes": ["Passed"], "namespaces": [GUARDED_NAMESPACE]}),
        ),
        ("elsewhere", json!({"namespaces": ["default"]})),
        ("hangs", json!({"events": ["RunFinished"]})),
        ("gone", json!({"events": ["EmergencyStop"]})),
        ("unreadable", json!({"events": ["EmergencyStop"], "url": {"key": "missing"}})),
    ] {
        data[name] = json!(format!("{url}/{name}\n"));
        let mut route = json!({"format": "Slack", "url": {"key": name}});
        json_patch::merge(&mut route, &spec);
        sandbox.create(&own_object("NotificationRoute", name, &route));
    }
    sandbox.create(&json!({"apiVersion": "v1", "kind": "Secret", "stringData": data,
        "metadata": {"name": "firebreak-notifications", "namespace": "firebreak"}}));
}

fn check_notify_test(cluster: &TestCluster, receiver: &Receiver) {
    for (route, code, expected) in [
        ("slack", 0, "delivered"),
        ("gone", 1, "410 Gone: channel_is_archived"),
        ("unreadable", 1, "Secret firebreak/firebreak-notifications has no key \"missing\""),
        ("slak", 2, "slack"),
    ] {
        let (actual, out, err) = cli(cluster, &["notify", "test", route, "--timeout=5m"]);
        let output = out + &err;
        assert_eq!(actual, Some(code), "{output}");
        assert!(output.contains(expected) && !output.contains(&receiver.url), "{output}");
    }
    assert_eq!(receiver.requests("/slack", "firebreak: Test").len(), 1);
}

/// Waits until the history has this many denials of the object `many`.
fn wait_for_repeats(cluster: &TestCluster, count: u64) -> Value {
    within(SYNC_TIMEOUT, "the denials are in the history", || {
        let report = cli_json(cluster, &["denials", "--user=jane", "-n", GUARDED_NAMESPACE]);
        let all = report["denials"].as_array().unwrap();
        let found: u64 = all.iter().filter_map(|it| it["count"].as_u64()).sum();
        ensure(found == count, &report).map(|()| all[0].clone())
    })
}

fn deny_jane(cluster: &TestCluster) {
    let create = cluster.kubectl(&["create", "-f", "-"]).impersonate("jane");
    let denial = create.input(chaos("many", 2).to_string()).fails();
    assert!(denial.contains("MinHealthyBreached"), "{denial}");
}

fn check_flood(cluster: &TestCluster) {
    let before = cluster.audit_events().len();
    let started = std::time::Instant::now();
    for index in 0..FLOOD {
        let denied = cluster.create(&chaos(&format!("flood-{index}"), 2), "podchaos");
        assert!(denied.is_err(), "{denied:?}");
    }
    within(SYNC_TIMEOUT, "the flood is counted", || {
        let report = cli_json(cluster, &["denials"]);
        let all = report["denials"].as_array().unwrap();
        let kept = all.iter().filter(|it| text(it, "/name").starts_with("flood-")).count();
        let counted = kept as u64 + report["dropped"].as_u64().unwrap();
        ensure(counted == FLOOD, counted)
    });
    for page in cluster.list(&format!("{GROUP}/historypages")) {
        assert!(page["spec"]["denials"].as_array().map_or(0, Vec::len) <= 250);
    }
    let requests = cluster.audit_events().into_iter().skip(before);
    let writes =
        requests.filter(|it| it.user == ACCOUNT && it.resource == "historypages" && it.is_write());
    assert!(writes.count() as u64 <= 2 + started.elapsed().as_secs() / 10);
}

fn wait_for(receiver: &Receiver, path: &str, text: &str, count: usize) -> Vec<Received> {
    within(SYNC_TIMEOUT, &format!("{path} has received {text}"), || {
        let found = receiver.requests(path, text);
        ensure(found.len() >= count, found.len()).map(|()| found)
    })
}

fn assert_signed(request: &Received) {
    let header = |name: &str| request.headers[name].to_str().unwrap();
    let message =
        format!("{}.{}.{}", header("webhook-id"), header("webhook-timestamp"), request.body);
    let signature =
        BASE64_STANDARD.decode(header("webhook-signature").strip_prefix("v1,").unwrap());
    hmac::verify(&hmac::Key::new(hmac::HMAC_SHA256, KEY), message.as_bytes(), &signature.unwrap())
        .unwrap();
    assert!(header("content-type").starts_with("application/cloudevents+json"));
    let event = request.json();
    let required = ["/specversion", "/source", "/id"].map(|it| text(&event, it));
    assert_eq!(required, ["1.0", "/firebreak/test", header("webhook-id")]);
}

/// Replaces the leader while a notification waits for its retry. Returns the name of the run.
fn replace_leader(runs: &mut RunFixture<'_>, receiver: &Receiver) -> String {
    let cluster = runs.cluster();
    within(SYNC_TIMEOUT, "the retry is stored", || {
        let status = &cluster.get(&format!("{GROUP}/notificationroutes/events"))["status"];
        ensure(text(status, "/error").contains("429"), status)
    });
    let replica = &mut runs.guarded.guards.all[0];
    replica.take_down();
    cluster.delete_lease();
    replica.start_again();
    runs.guarded.guards.wait_ready();
    let attempts = wait_for(receiver, "/events", APPROVAL, 2);
    assert!(attempts[1].at - attempts[0].at >= Duration::from_secs(RETRY_AFTER));
    assert_eq!(attempts[0].body, attempts[1].body);
    assert_eq!(attempts[1].json()["data"]["target"]["name"], "ledger");
    attempts.iter().for_each(assert_signed);
    text(&attempts[0].json(), "/subject").rsplit('/').next().unwrap().to_owned()
}

fn check_finished_event(receiver: &Receiver, file: &str) {
    let request = &wait_for(receiver, "/events", "dev.firebreak.run.finished", 1)[0];
    assert_signed(request);
    let report: Value = serde_json::from_slice(&std::fs::read(file).unwrap()).unwrap();
    let data = &request.json()["data"];
    let target = json!({"kind": "StatefulSet", "namespace": GUARDED_NAMESPACE, "name": "ledger"});
    assert_eq!(
        ["target", "outcome", "recovered", "recoverySeconds"].map(|key| &data[key]),
        [&target, &json!("Passed"), &json!(true), &report["figures"][0]["value"]]
    );
    assert!(text(&report, "/cluster").contains("127.0.0.1:"), "{report}");
}

fn check_reports(cluster: &TestCluster, name: &str, file: &str) {
    let report: Value = serde_json::from_slice(&std::fs::read(file).unwrap()).unwrap();
    assert_eq!(
        (text(&report, "/run/approvedBy"), &report["policies"]),
        ("admin", &json!(["guarded"]))
    );
    assert_eq!(report["approver"], "admin (comment: approver)");
    let changes = report["series"]["members"].as_array().unwrap();
    assert!(
        changes.len() >= 3 && changes[..3].iter().all(|it| it["state"] == "Ready"),
        "{changes:?}"
    );
    within(SYNC_TIMEOUT, "the run is archived", || {
        let pages = json!(cluster.list(&format!("{GROUP}/historypages")));
        ensure(pages.to_string().contains(name), pages)
    });
    let count = || {
        let period = cli_json(cluster, &["report", "--since=1d"]);
        period["runs"].as_array().unwrap().iter().filter(|it| it["name"] == name).count()
    };
    assert_eq!(count(), 1);
    cluster
        .kubectl(&["delete", "experimentrun", name, "--namespace", GUARDED_NAMESPACE])
        .succeeds();
    assert_eq!(count(), 1);
}

fn check_metrics(runs: &RunFixture<'_>) {
    within(SYNC_TIMEOUT, "only the route that hangs has failures", || {
        let metrics = runs.guarded.guards.all[0].probe("/metrics")?;
        let is_failing = |route: &str| {
            let prefix = format!("firebreak_notification_failures{{route=\"{route}\"}} ");
            let value = metrics.lines().find_map(|it| it.strip_prefix(&prefix));
            value.map(|it| it != "0")
        };
        let found = ["hangs", "slack"].map(is_failing);
        ensure(found == [Some(true), Some(false)], format!("{found:?}"))
    });
}

pub(crate) fn denials_runs_and_notifications_survive_a_change_of_leader(cluster: &TestCluster) {
    let sandbox = Sandbox::new(cluster);
    let receiver = Receiver::start(cluster, APPROVAL);
    cluster.kubectl(&["delete", "historypages", "--all"]).succeeds();
    for old in ["denials-2020-01-01", "runs-2020-01-01"] {
        sandbox.create(&own_object("HistoryPage", old, &json!({})));
    }
    let mut runs = RunFixture::start(cluster, 1, Some(GUARDED_NAMESPACE));
    create_routes(&sandbox, &receiver.url);
    sandbox.create(&json!({"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRoleBinding",
        "metadata": {"name": "history-jane"}, "subjects": [{"kind": "User", "name": "jane"}],
        "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "cluster-admin"}}));
    check_notify_test(cluster, &receiver);
    deny_jane(cluster);
    deny_jane(cluster);
    check_flood(cluster);
    let denial = wait_for_repeats(cluster, 2);
    assert_eq!(
        json!([denial["name"], denial["reasons"], denial["policies"]]),
        json!(["many", ["MinHealthyBreached"], ["guarded"]])
    );

    let spec = json!({"workload": {"kind": "StatefulSet", "name": "ledger"}, "native": {"podDelete": {}},
        "approval": "Required", "startingDeadline": "15m", "hypothesis": "<!channel> @here"});
    runs.create_experiment(GUARDED_NAMESPACE, "notified", &spec);
    let file = cluster.dir().join("report.json").display().to_string();
    let name = std::thread::scope(|scope| {
        let command = ["run", "guarded/notified", "--wait", "--timeout=15m", "--report", &file];
        let waiting = scope.spawn(move || cli(cluster, &command));
        let name = replace_leader(&mut runs, &receiver);
        runs.approve(&name);
        let (code, out, err) = waiting.join().unwrap();
        assert_eq!(code, Some(0), "{out}{err}");
        name
    });
    runs.guarded.wait_synced();
    deny_jane(cluster);
    let message = wait_for(&receiver, "/slack", "Run finished (Passed)", 1)[0].json();
    assert!(text(&message, "/text").contains("&lt;!channel&gt; ＠here"), "{message}");
    check_finished_event(&receiver, &file);
    check_reports(cluster, &name, &file);
    wait_for_repeats(cluster, 3);
    check_metrics(&runs);

    let counts =
        ["/events", "/slack", "/elsewhere"].map(|it| receiver.requests(it, "notified").len());
    assert_eq!(counts, [3, 1, 0]);
    let pages = json!(cluster.list(&format!("{GROUP}/historypages")));
    assert!(!pages.to_string().contains("2020-01-01"));
    // The pages are watched only while a policy guards deletions.
    cluster.apply_all([json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
        "metadata": {"name": "recorded"}, "spec": {"enforcement": "Audit", "deletions": {"require": "Backup"}}})]);
    within(SYNC_TIMEOUT, "every permission has been used", || {
        let mut unused =
            unused_permissions(cluster, &["firebreak-history", "firebreak-notifications"]);
        // No database is deleted here. `kept_volumes` waits for the notice that needs this.
        unused.remove(&("firebreak.dev".into(), "restoretests".into(), "create".into()));
        ensure(unused.is_empty(), format!("{unused:?}"))
    });
    cluster.kubectl(&["delete", "blastradiuspolicy", "recorded"]).succeeds();
}
