//! ExperimentSuites, and their benchmark: `cargo test --release --test cluster -- suite-scale`.

use std::collections::{BTreeMap, BTreeSet};
use std::thread::sleep;
use std::time::{Duration, Instant};

use jiff::Timestamp;
use serde_json::{Value, json};

use crate::harness::audit::ACCOUNT;
use crate::harness::nodes::stateful_set;
use crate::harness::{TestCluster, until, within};
use crate::run::supervise::stops::cli;
use crate::soak::schedules::env_number;
use crate::support::receiver::Receiver;
use crate::support::runs::{RunFixture, recovery, text};
use crate::support::sandbox::{annotation, collection_of, ensure, path_of, policy, soon};

const GROUP: &str = "/apis/firebreak.dev/v1alpha1";
const SUITE: &str = "/apis/firebreak.dev/v1alpha1/experimentsuites/estate";
const MAX_OPEN_RUNS: usize = 5;

fn kubectl(cluster: &TestCluster, command: &str) -> String {
    cluster.kubectl(&command.split(' ').collect::<Vec<_>>()).succeeds()
}

fn allow_suites(cluster: &TestCluster) {
    kubectl(
        cluster,
        "create clusterrolebinding suites --clusterrole=firebreak-suites --serviceaccount=firebreak:firebreak",
    );
}

fn create(cluster: &TestCluster, object: &Value) {
    soon("the object is created", || cluster.request("POST", &collection_of(object), Some(object)));
}

fn patch(cluster: &TestCluster, path: &str, patch: &Value) {
    soon(path, || cluster.request("PATCH", path, Some(patch)));
}

fn create_databases(cluster: &TestCluster, namespace: &str, numbers: std::ops::Range<u32>) {
    cluster.ensure_namespace(namespace);
    let names: Vec<String> = numbers.map(|number| format!("pg{number}")).collect();
    for name in &names {
        let mut database = stateful_set(namespace, name, 3);
        database["metadata"]["annotations"] = json!({"firebreak.dev/database": "postgresql", "firebreak.dev/role-label": "role=primary"});
        create(cluster, &database);
    }
    for name in &names {
        cluster.wait_pods_ready(namespace, name, 3);
        patch(
            cluster,
            &format!("/api/v1/namespaces/{namespace}/pods/{name}-0"),
            &json!({"metadata": {"labels": {"role": "primary"}}}),
        );
    }
}

/// Returns a suite of two quick steps. `experiment` is merged into both, and then `spec` into the suite.
fn suite(spec: &Value, experiment: &Value) -> Value {
    let mut first = json!({"minimumInterval": "1s", "preflight": {"stableFor": "1s"}, "recovery": recovery("1s")});
    json_patch::merge(&mut first, experiment);
    let mut second = first.clone();
    second["native"] = json!({"podDelete": {"grace": "0s"}});
    let mut suite = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentSuite",
        "metadata": {"name": "estate", "annotations": {"firebreak.dev/author": "forged"}},
        "spec": {"selector": {}, "every": "1h", "startInterval": "1s",
            "steps": [{"name": "replica-loss", "experiment": first}, {"name": "kill", "experiment": second}]}});
    json_patch::merge(&mut suite["spec"], spec);
    suite
}

/// Waits until the status has these fields, of which `state` is the reason of `Ready`.
fn wait_for(cluster: &TestCluster, expected: &Value) -> Value {
    within(Duration::from_mins(8), &expected.to_string(), || {
        sleep(Duration::from_millis(300));
        let mut status = cluster.get(SUITE)["status"].take();
        status["state"] = status["conditions"][0]["reason"].clone();
        let matches =
            expected.as_object().unwrap().iter().all(|(field, value)| status[field] == *value);
        ensure(matches, &status).map(|()| status)
    })
}

fn wait_for_count(cluster: &TestCluster, plural: &str, count: usize) -> Vec<Value> {
    until(&format!("there are {count} {plural}"), || {
        sleep(Duration::from_millis(300));
        let all = cluster.list(&format!("{GROUP}/{plural}"));
        ensure(all.len() == count, all.len()).map(|()| all)
    })
}

fn archived_runs(cluster: &TestCluster) -> Vec<Value> {
    let pages = cluster.list(&format!("{GROUP}/historypages"));
    pages.iter().filter_map(|page| page["spec"]["runs"].as_array()).flatten().cloned().collect()
}

/// Returns firebreak's lists and writes during more than one resync, except those of its Lease.
fn idle_requests(cluster: &TestCluster) -> Vec<String> {
    sleep(Duration::from_secs(20));
    let before = cluster.audit_events().len();
    sleep(Duration::from_secs(65));
    cluster
        .audit_events()
        .iter()
        .skip(before)
        .filter(|request| {
            request.user == ACCOUNT
                && (request.verb == "list" || request.is_write() && request.resource != "leases")
        })
        .map(|request| format!("{} {}", request.verb, request.resource))
        .collect()
}

/// Asserts that no step was early, doubled or outside its window, and that the runs were paced.
fn assert_orderly(runs: &[Value], opens: Timestamp) {
    let time = |run: &Value, path| text(run, path).parse::<Timestamp>().unwrap().as_second();
    let span = |run: &Value| time(run, "/metadata/creationTimestamp")..time(run, "/status/since");
    let mut databases = BTreeMap::<&str, Vec<&Value>>::new();
    for run in runs {
        let start = span(run).start;
        assert!(run["metadata"]["namespace"] == "open" || start >= opens.as_second(), "{run}");
        assert!(
            runs.iter().filter(|other| span(other).contains(&start)).count() <= MAX_OPEN_RUNS,
            "{run}"
        );
        assert_eq!(
            runs.iter().filter(|other| other["spec"]["tick"] == run["spec"]["tick"]).count(),
            1,
            "{run}"
        );
        databases.entry(text(run, "/spec/frozen/database/name")).or_default().push(run);
    }
    assert_eq!(databases.len(), 30);
    for runs in databases.values_mut() {
        runs.sort_by_key(|run| span(run).start);
        let mut passed = 0;
        let mut end = 0;
        for run in &*runs {
            let expected = ["-replica-loss-", "-kill-", "no further run"][passed];
            assert!(
                text(run, "/spec/experiment").contains(expected) && span(run).start >= end,
                "{expected}: {run}"
            );
            passed += usize::from(run["status"]["outcome"] == "Passed");
            end = span(run).end;
        }
        assert_eq!(passed, 2);
    }
}

/// Grants jane one missing permission after another, until she may create the suite.
fn create_as_jane(cluster: &TestCluster, suite: &Value) {
    let expect = |suite: &Value, expected: &str| {
        soon(expected, || {
            let output = cluster
                .kubectl(&["create", "-f", "-"])
                .impersonate("jane")
                .input(suite.to_string())
                .run_once();
            let output = output.stdout + &output.stderr;
            ensure(output.contains(expected), &output)
        });
    };
    kubectl(cluster, "create clusterrole jane --verb=* --resource=experimentsuites");
    kubectl(cluster, "create clusterrolebinding jane --clusterrole=jane --user=jane");
    for (verb, resource) in
        [("create", "sanctionedexperiments"), ("create", "networkpolicies"), ("get", "secrets")]
    {
        expect(suite, &format!("must be allowed to {verb} {resource} in namespace shop"));
        kubectl(
            cluster,
            &format!("create role {resource} -n shop --verb={verb} --resource={resource}"),
        );
        kubectl(
            cluster,
            &format!("create rolebinding {resource} -n shop --role={resource} --user=jane"),
        );
    }
    for namespaces in
        [json!(["shop", "bank"]), json!({"matchLabels": {"team": "shop"}}), Value::Null]
    {
        let mut wider = suite.clone();
        wider["spec"]["selector"]["namespaces"] = namespaces;
        expect(&wider, "must be allowed to create sanctionedexperiments");
    }
    expect(suite, "estate created");
}

pub(crate) fn suite_acts_for_its_author_and_follows_its_selection(cluster: &TestCluster) {
    cluster.with_temporary_cluster(|cluster| {
        let fixture = RunFixture::start(cluster, 1, None);
        create_databases(cluster, "shop", 0..1);
        let step = json!({"name": "partition", "experiment": {"approval": "Once", "preflight": {"stableFor": "1s"},
            "native": {"partition": {"duration": "9m", "direction": "Egress"}}, "recovery": recovery("1s")}});
        create_as_jane(cluster, &suite(&json!({"selector": {"namespaces": ["shop"]}, "steps": [step]}), &json!({})));
        wait_for(cluster, &json!({"cannotRun": 1, "summary": "1 NotPermitted"}));
        allow_suites(cluster);
        wait_for(cluster, &json!({"summary": "1 NotApproved"}));

        let path = path_of(&wait_for_count(cluster, "sanctionedexperiments", 1)[0]);
        patch(cluster, &path, &json!({"spec": {"targets": "Primary"}}));
        let generation = soon("the edit is undone", || {
            let stored = cluster.get(&path);
            let is_undone = stored["spec"]["targets"] == "Replicas" && annotation(&stored, "firebreak.dev/author") == "jane";
            ensure(is_undone, &stored).map(|()| stored["metadata"]["generation"].to_string())
        });
        cluster.grant_cluster_admin("bob");
        kubectl(cluster, &format!("annotate se --all -n shop --as=bob firebreak.dev/approved={generation}"));
        let run = wait_for_count(cluster, "experimentruns", 1).remove(0);
        assert_eq!(["firebreak.dev/requester", "firebreak.dev/approver"].map(|key| annotation(&run, key)), ["jane", "bob"]);
        fixture.wait_phase(text(&run, "/metadata/name"), &["Active"]);

        create_databases(cluster, "shop", 1..2);
        wait_for_count(cluster, "sanctionedexperiments", 2);
        kubectl(cluster, "annotate statefulset pg1 -n shop firebreak.dev/skip-suites=migrating");
        wait_for_count(cluster, "sanctionedexperiments", 1);
        create_databases(cluster, "bank", 2..8);
        patch(cluster, SUITE, &json!({"spec": {"selector": {"namespaces": null}}}));
        wait_for(cluster, &json!({"state": "SelectionGrew", "selected": 1}));
        wait_for_count(cluster, "sanctionedexperiments", 1);
        let accept = ["patch", "suite", "estate", "--type=merge", r#"--patch={"spec": {"expectedDatabases": 7}}"#];
        assert!(cluster.kubectl(&accept).impersonate("jane").fails().contains("must be allowed"));
        cluster.kubectl(&accept).succeeds();
        wait_for_count(cluster, "sanctionedexperiments", 7);
        kubectl(cluster, r#"patch suite estate --as=jane --type=merge --patch={"spec":{"suspend":true}}"#);
        wait_for(cluster, &json!({"state": "Suspended", "openRuns": 1}));

        let partitions = || cluster.list("/apis/networking.k8s.io/v1/namespaces/shop/networkpolicies").len();
        assert_eq!(partitions(), 1);
        kubectl(cluster, "delete suite estate");
        wait_for_count(cluster, "sanctionedexperiments", 0);
        wait_for_count(cluster, "experimentruns", 0);
        assert_eq!(partitions(), 0);
        assert_eq!(archived_runs(cluster)[0]["outcome"], "Aborted");
    });
}

/// Creates a healthy CloudNativePG Cluster, as its operator would.
fn create_cnpg(cluster: &TestCluster, number: u64) {
    let namespace = format!("team{}", number / 10);
    let name = format!("pg{number}");
    cluster.ensure_namespace(&namespace);
    let database = json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster",
        "metadata": {"name": name, "namespace": namespace}, "spec": {"instances": 3, "storage": {"size": "1Gi"}}});
    create(cluster, &database);
    let primary = format!("{name}-1");
    let status = json!({"phase": "Cluster in healthy state", "instances": 3, "readyInstances": 3, "currentPrimary": primary, "targetPrimary": primary});
    patch(cluster, &format!("{}/status", path_of(&database)), &json!({"status": status}));
    for (index, role, node) in
        [(1, "primary", "worker-1a"), (2, "replica", "worker-1c"), (3, "replica", "worker-1d")]
    {
        let pod = format!("{name}-{index}");
        let labels = json!({"cnpg.io/cluster": name, "cnpg.io/podRole": "instance", "cnpg.io/instanceRole": role, "cnpg.io/instanceName": pod});
        create(
            cluster,
            &json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": pod, "namespace": namespace, "labels": labels},
            "spec": {"nodeName": node, "containers": [{"name": "postgres", "image": "postgres:17"}]}}),
        );
    }
}

/// Measures a suite of four steps over `FIREBREAK_DATABASES` databases. It is suspended, so it plans
/// everything and then has nothing to do.
pub(crate) fn benchmark(cluster: &TestCluster) {
    let fixture = RunFixture::start(cluster, 1, None);
    let databases = env_number("FIREBREAK_DATABASES", 500);
    allow_suites(cluster);
    for number in 0..databases {
        create_cnpg(cluster, number);
    }
    let steps =
        ["replica-loss", "restore", "failover", "partition"].map(|name| json!({"name": name}));
    let started = Instant::now();
    create(cluster, &suite(&json!({"steps": steps, "suspend": true}), &json!({})));
    for (stage, resource) in
        [("exist", "sanctionedexperiments"), ("have a status", "sanctionedexperiments/status")]
    {
        until(stage, || {
            sleep(Duration::from_millis(500));
            let written: BTreeSet<String> = cluster
                .audit_events()
                .into_iter()
                .filter(|request| {
                    request.resource == resource && request.is_write() && request.code < 300
                })
                .map(|request| request.name)
                .collect();
            ensure(written.len() as u64 >= 4 * databases, written.len())
        });
        println!("{} experiments {stage} after {:.1?}", 4 * databases, started.elapsed());
    }
    let process = &fixture.guarded.guards.all[0].process;
    let cpu = process.cpu_time().unwrap_or_default();
    let started = Instant::now();
    println!("lists and writes when idle: {:?}", idle_requests(cluster));
    println!(
        "CPU time: {:.1?} in {:.0?}",
        process.cpu_time().unwrap_or_default().saturating_sub(cpu),
        started.elapsed()
    );
    println!("peak memory: {} MB", process.peak_memory().unwrap_or_default() * 1024 / 1_000_000);
    println!("{}", kubectl(cluster, "get suites"));
}

pub(crate) fn thirty_databases_climb_through_a_change_of_leader(cluster: &TestCluster) {
    cluster.with_temporary_cluster(|cluster| {
        let mut fixture = RunFixture::start(cluster, 2, None);
        allow_suites(cluster);
        // Without its blackout, this namespace would come first.
        create_databases(cluster, "closed", 0..10);
        create_databases(cluster, "open", 10..30);
        let opens = Timestamp::from_second(Timestamp::now().as_second() + 60).unwrap();
        let mut closed = policy("closed", &json!({"minHealthy": 2}));
        closed["spec"]["windows"] = json!({"blackouts": [{"name": "freeze", "from": "2026-01-01T00:00:00Z", "to": opens.to_string()}]});
        create(cluster, &closed);
        create(cluster, &suite(&json!({"maxOpenRuns": MAX_OPEN_RUNS}), &json!({})));

        until("ten runs have started", || ensure(fixture.watcher.all().len() >= 10, "fewer"));
        let leader = fixture.guarded.guards.leader();
        fixture.guarded.guards.all[leader].take_down();
        wait_for(cluster, &json!({"proven": 30, "due": 0, "openRuns": 0}));

        let runs: Vec<Value> = fixture.watcher.all().into_values().map(|history| history.run).collect();
        assert_orderly(&runs, opens);
        let deleted: BTreeSet<String> = cluster.audit_events().into_iter()
            .filter(|request| request.user == ACCOUNT && request.verb == "delete" && request.resource == "pods" && !request.dry_run)
            .map(|request| request.uid)
            .collect();
        assert_eq!(deleted.len(), 60);
        wait_for_count(cluster, "experimentruns", 50);
        assert_eq!(archived_runs(cluster).len(), runs.len());
        let mut requests = idle_requests(cluster);
        // The sweep and the audit list other kinds, on timers of their own.
        requests.retain(|request| request.contains("experiment"));
        assert!(requests.is_empty(), "{requests:?}");
        let table = kubectl(cluster, "get suites").split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(table.contains("PROVEN DUE FAILING CANNOT-RUN OVERDUE STATE REASONS AGE estate 30 30 0 0 0 0 Active"), "{table}");
    });
}

pub(crate) fn failures_stop_a_database_and_then_the_suite(cluster: &TestCluster) {
    cluster.with_temporary_cluster(|cluster| {
        let fixture = RunFixture::start(cluster, 1, None);
        let receiver = Receiver::start(cluster, "never busy");
        allow_suites(cluster);
        kubectl(cluster, &format!("create secret generic firebreak-notifications -n firebreak --from-literal=url={}/slack", receiver.url));
        create(cluster, &json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "NotificationRoute", "metadata": {"name": "team"},
            "spec": {"format": "Slack", "url": {"key": "url"}, "events": ["ScheduleStopped"]}}));
        create_databases(cluster, "broken", 0..2);
        create_databases(cluster, "sound", 2..3);
        // Deleted pods do not come back.
        kubectl(cluster, "label namespace broken pod-security.kubernetes.io/enforce=restricted");
        create(cluster, &suite(&json!({"stopAfterFailures": 2}), &json!({"recovery": {"deadline": "20s", "poll": "10s"}})));

        let status = wait_for(cluster, &json!({"failing": 2, "due": 1, "state": "StoppedAfterFailures", "summary": "2 RecoveryDeadlineExceeded"}));
        let failed = format!("broken/{}", text(&status, "/databases/0/steps/0/experiment"));
        for message in [&format!("firebreak resume {failed}"), "broken/pg1 (RecoveryDeadlineExceeded)", "The suite starts no more runs"] {
            soon(message, || ensure(receiver.requests("/slack", message).len() == 1, "not sent once"));
        }
        assert_eq!(fixture.watcher.all().len(), 2);

        // Neither suspending nor editing a failed experiment changes its result.
        let path = format!("{GROUP}/namespaces/{}", failed.replace('/', "/sanctionedexperiments/"));
        patch(cluster, &path, &json!({"spec": {"suspend": true, "hypothesis": "edited"}}));
        soon("the edit is undone", || ensure(cluster.get(&path)["spec"]["hypothesis"] != "edited", "it is not"));
        sleep(Duration::from_secs(5));
        wait_for(cluster, &json!({"failing": 2, "state": "StoppedAfterFailures"}));
        assert_eq!(fixture.watcher.all().len(), 2);
        patch(cluster, &path, &json!({"spec": {"suspend": false}}));

        kubectl(cluster, "label namespace broken pod-security.kubernetes.io/enforce-");
        kubectl(cluster, "annotate statefulsets --all -n broken retry=now");
        cluster.wait_pods_ready("broken", "pg0", 3);
        let (_, output) = cli(cluster, &["resume", &failed]);
        assert!(output.contains("resumed"), "{output}");
        wait_for(cluster, &json!({"proven": 2, "failing": 1, "state": "Active"}));
        assert_eq!(fixture.watcher.all().keys().filter(|name| name.starts_with("pg1-")).count(), 1);

        // An expired pass is due again, and an EmergencyStop holds it back.
        cli(cluster, &["stop", "--all", "--reason=test"]);
        let mut rows = cluster.get(SUITE)["status"]["databases"].take();
        kubectl(cluster, "delete experimentruns --all -n sound");
        rows[2]["steps"][0]["passedAt"] = json!("2026-01-01T00:00:00Z");
        patch(cluster, &format!("{SUITE}/status"), &json!({"status": {"databases": rows}}));
        wait_for(cluster, &json!({"proven": 1, "summary": "1 EmergencyStop, 1 RecoveryDeadlineExceeded"}));
        cli(cluster, &["resume"]);
        wait_for(cluster, &json!({"proven": 2}));
        assert_eq!(cluster.list(&format!("{GROUP}/namespaces/sound/experimentruns")).len(), 1);
    });
}

pub(crate) fn suite_whose_runs_are_skipped_is_overdue_and_says_so(cluster: &TestCluster) {
    cluster.with_temporary_cluster(|cluster| {
        let fixture = RunFixture::start(cluster, 1, None);
        let receiver = Receiver::start(cluster, "never busy");
        allow_suites(cluster);
        kubectl(cluster, &format!("create secret generic firebreak-notifications -n firebreak --from-literal=url={}/slack", receiver.url));
        create(cluster, &json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "NotificationRoute", "metadata": {"name": "team"},
            "spec": {"format": "Slack", "url": {"key": "url"}, "events": ["ScheduleStopped"]}}));
        create_databases(cluster, "shop", 0..1);
        // No backup exists, so each run is skipped after its pre-flight. The default rest after a run is the whole period.
        let skipped = json!({"backup": {"maxAge": "1h"}, "minimumInterval": null});
        create(cluster, &suite(&json!({"every": "10m"}), &skipped));

        wait_for(cluster, &json!({"overdue": 1, "proven": 0, "summary": "1 BackupStale"}));
        assert!(fixture.watcher.all().len() >= 3);
        soon("the notification", || ensure(receiver.requests("/slack", "shop/pg0 is overdue").len() == 1, "not sent once"));
        soon("the metric", || {
            let text = fixture.guarded.guards.all[0].probe("/metrics").unwrap_or_default();
            let is_overdue = |line: &str| line.starts_with("firebreak_suite_database{") && line.contains("overdue=\"true\"");
            ensure(text.lines().any(is_overdue), "it is missing")
        });
    });
}
