//! Tests the optional webhook for pod deletions and evictions: which users it judges, and how a
//! drain behaves.

use std::thread;

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use serde_json::{Value, json};

use crate::guard::agreement::example_guard;
use crate::harness::audit::ACCOUNT;
use crate::harness::balancer::Mode;
use crate::harness::nodes::IGNORED_BY_KWOK;
use crate::harness::webhook::{InProcessGuard, WebhookRegistration, with_max_timeouts};
use crate::harness::{TestCluster, until};
use crate::server::history::cli_json;
use crate::support::guarded::GUARDED_NAMESPACE;
use crate::support::operators::OPERATORS;
use crate::support::runs::RunFixture;
use crate::support::sandbox::ensure;

/// Namespace of a primary that has standbys in the recorded cluster.
const NAMESPACE: &str = "databases";
const SET: &str = "pg-eu";
const PRIMARY: &str = "pg-eu-1";
/// Namespace of a second primary, which the test puts into termination.
const OTHER_NAMESPACE: &str = "default";
const TERMINATING_SET: &str = "mysql-primary";
const TERMINATING_POD: &str = "mysql-primary-0";

const USER: &str = "engineer";

/// Starts a webhook on the recorded example cluster, which looks pods up by name, and waits until
/// it judges deletions.
fn start_deletion_guard(cluster: &TestCluster) -> (InProcessGuard, WebhookRegistration<'_>) {
    cluster.install_crds();
    cluster.ensure_nodes();
    cluster.create_stateful_set(NAMESPACE, SET, 2);
    cluster.grant_cluster_admin(USER);
    let guard = cluster.start_in_process_guard(example_guard());
    let files = ["webhooks.yaml", "guard-pods.yaml"];
    let all = files.into_iter().flat_map(with_max_timeouts).collect();
    let registered = cluster.register(all, guard.balancer.port(), Some(&guard.ca));
    until("deletions are judged", || {
        let output = delete(cluster, USER, NAMESPACE, PRIMARY);
        if output.contains("denied the request") { Ok(()) } else { Err(output) }
    });
    (guard, registered)
}

/// Deletes a pod in a dry run and returns kubectl's output.
fn delete(cluster: &TestCluster, user: &str, namespace: &str, pod: &str) -> String {
    let namespace = format!("--namespace={namespace}");
    let delete = ["delete", "pod", pod, &namespace, "--dry-run=server", "--wait=false"];
    cluster.kubectl(&delete).impersonate(user).run().describe()
}

/// Evicts a pod in a dry run and returns kubectl's output.
pub(crate) fn evict(cluster: &TestCluster, user: &str, namespace: &str, pod: &str) -> String {
    let path = format!("/api/v1/namespaces/{namespace}/pods/{pod}/eviction?dryRun=All");
    let eviction = json!({"apiVersion": "policy/v1", "kind": "Eviction",
        "metadata": {"name": pod, "namespace": namespace}, "deleteOptions": {"dryRun": ["All"]}});
    let create = ["create", "--raw", &path, "-f", "-"];
    let kubectl = cluster.kubectl(&create).impersonate(user);
    kubectl.input(eviction.to_string()).run().describe()
}

/// Users whose job is to remove pods: cluster components, database operators, and chaos tools,
/// whose objects were already judged.
const TRUSTED_USERS: [&str; 7] = [
    "system:kube-controller-manager",
    "system:kube-scheduler",
    "system:node:worker-1a",
    "system:serviceaccount:kube-system:node-controller",
    "system:serviceaccount:kube-system:statefulset-controller",
    "system:serviceaccount:percona:percona-xtradb-cluster-operator",
    "system:serviceaccount:chaos-mesh:chaos-controller-manager",
];

pub(crate) fn deletions_by_users_are_judged_but_controllers_are_trusted(cluster: &TestCluster) {
    cluster.ensure_nodes();
    cluster.create_stateful_set(OTHER_NAMESPACE, TERMINATING_SET, 1);
    let namespace_flag = format!("--namespace={OTHER_NAMESPACE}");
    let patch = |metadata: Value| {
        let patch = json!({"metadata": metadata}).to_string();
        let args = ["patch", "pod", TERMINATING_POD, &namespace_flag, "--type=merge", "-p", &patch];
        cluster.kubectl(&args).succeeds();
    };
    let (_guard, registered) = start_deletion_guard(cluster);
    let output = delete(cluster, USER, OTHER_NAMESPACE, TERMINATING_POD);
    assert!(output.contains("PrimaryAtRisk"), "{output}");
    // KWOK would remove the finalizer.
    patch(json!({"finalizers": ["firebreak.dev/test"], "annotations": {IGNORED_BY_KWOK: "true"}}));
    let delete_args = ["delete", "pod", TERMINATING_POD, &namespace_flag, "--wait=false"];
    cluster.grant_cluster_admin(TRUSTED_USERS[3]);
    cluster.kubectl(&delete_args).impersonate(TRUSTED_USERS[3]).succeeds();

    let mut failures = Vec::new();
    let mut expect = |case: &str, output: String, parts: &[&str]| {
        if !parts.iter().all(|part| output.contains(part)) {
            failures.push(format!("{case}: {output}"));
        }
    };
    let denied = ["denied the request", "PrimaryAtRisk"];
    expect("deletion", delete(cluster, USER, NAMESPACE, PRIMARY), &denied);
    expect("eviction", evict(cluster, USER, NAMESPACE, PRIMARY), &denied);
    expect(
        "deletion of a terminating pod",
        delete(cluster, USER, OTHER_NAMESPACE, TERMINATING_POD),
        &["Some(0)"],
    );
    for account in TRUSTED_USERS {
        cluster.grant_cluster_admin(account);
        expect(account, delete(cluster, account, NAMESPACE, PRIMARY), &["Some(0)"]);

        // Kubernetes' own controllers never evict, so an eviction from kube-system is an autoscaler's.
        let is_autoscaler = account.starts_with("system:serviceaccount:kube-system:");
        let expected = if is_autoscaler { &denied[..] } else { &["Some(0)"] };
        expect(account, evict(cluster, account, NAMESPACE, PRIMARY), expected);
    }
    drop(registered);
    patch(json!({"finalizers": null}));
    cluster.kubectl(&["delete", "statefulset", TERMINATING_SET, &namespace_flag]).succeeds();
    cluster.delete_namespace(NAMESPACE);
    assert!(failures.is_empty(), "{}:\n{}", failures.len(), failures.join("\n"));
}

/// Counts the evictions of the primary with this response code in the API server's audit log.
fn count_evictions(cluster: &TestCluster, code: u64) -> usize {
    let requests = cluster.audit_events().into_iter();
    let evictions = requests.filter(|it| it.resource == "pods/eviction" && it.name == PRIMARY);
    evictions.filter(|it| it.code == code).count()
}

pub(crate) fn drain_retries_while_denied_and_proceeds_when_guard_is_down(cluster: &TestCluster) {
    let (guard, registered) = start_deletion_guard(cluster);
    let namespace_flag = format!("--namespace={NAMESPACE}");
    let pod = cluster.kubectl(&["get", "pod", PRIMARY, &namespace_flag]).json();
    let node = pod["spec"]["nodeName"].as_str().unwrap();
    let denied_before = count_evictions(cluster, 429);
    let drain = ["drain", node, "--ignore-daemonsets", "--force", "--timeout=5m"];
    let drained = thread::scope(|scope| {
        let draining = scope.spawn(|| cluster.kubectl(&drain).impersonate(USER).run());
        until("an eviction is denied", || {
            let now = count_evictions(cluster, 429);
            if now > denied_before { Ok(()) } else { Err(now) }
        });
        let current = cluster.kubectl(&["get", "pod", PRIMARY, &namespace_flag]).json();
        assert_eq!(current["metadata"]["uid"], pod["metadata"]["uid"]);
        assert!(current["metadata"]["deletionTimestamp"].is_null(), "{current}");
        guard.balancer.set_mode(Mode::Refuse);
        draining.join().unwrap()
    });
    assert_eq!(drained.code, Some(0), "{}", drained.describe());
    let output = drained.describe();
    for expected in ["PrimaryAtRisk", "will retry after 5s", "evicted"] {
        assert!(output.contains(expected), "{expected}: {output}");
    }
    drop(registered);
    cluster.kubectl(&["uncordon", node]).succeeds();
    cluster.delete_namespace(NAMESPACE);
}

/// A limit that every deletion breaches, and an Exemption from it for one experiment.
const EXEMPTED_LIMIT: &str = "
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: strict}
spec: {limits: {minHealthy: 3}, drains: {judgeAs: Chaos}}
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata: {name: strict}
spec:
  reason: a planned test
  approvedBy: cluster administrator
  policies: [strict]
  permits: [MinHealthyBreached]
  objects: {namespaces: [guarded]}
  only: {experiment: exempted}
  from: FROM
  until: UNTIL
";

pub(crate) fn exemption_of_a_run_covers_its_deletions_and_no_others(cluster: &TestCluster) {
    let runs = RunFixture::start(cluster, 1, None);
    let port = runs.guarded.guards.balancer.port();
    // With its default settings, a replica gives its CA only to the main configuration.
    let bundle = "--output=jsonpath={.webhooks[0].clientConfig.caBundle}";
    let bundle =
        cluster.kubectl(&["get", "validatingwebhookconfiguration", "firebreak", bundle]).succeeds();
    let ca = String::from_utf8(BASE64_STANDARD.decode(bundle.trim()).unwrap()).unwrap();
    let registered = cluster.register(with_max_timeouts("guard-pods.yaml"), port, Some(&ca));
    let operator = &OPERATORS[0];
    let database = operator.start(cluster, "orders");
    let now = jiff::Timestamp::now();
    let hour = jiff::SignedDuration::from_hours(1);
    let objects = EXEMPTED_LIMIT
        .replace("FROM", &format!("{:.0}", now - hour))
        .replace("UNTIL", &format!("{:.0}", now + hour));
    cluster.apply(objects);
    let namespace = format!("--namespace={GUARDED_NAMESPACE}");
    until("firebreak's account is denied a deletion outside a run", || {
        let pods = cluster.ready_pods(GUARDED_NAMESPACE, &operator.selector("orders"));
        if pods.len() < 3 {
            return Err(format!("{pods:?}"));
        }
        let deletion = ["delete", "pod", &pods[0].0, &namespace, "--wait=false"];
        let output = cluster.kubectl(&deletion).impersonate(ACCOUNT).run().describe();
        if output.contains("MinHealthyBreached") { Ok(()) } else { Err(output) }
    });

    let spec = json!({"database": {"kind": operator.kind, "name": "orders"}, "targets": "Replicas",
        "safety": {}, "native": {"podDelete": {"count": 1}}});
    for (name, outcome, reason) in
        [("other", "Skipped", "Denied"), ("exempted", "Passed", "Recovered")]
    {
        runs.create_experiment(GUARDED_NAMESPACE, name, &spec);
        runs.create_run(GUARDED_NAMESPACE, name, name);
        runs.assert_outcome(name, outcome, reason);
    }
    until("only the denied run is among the denials", || {
        let report =
            cli_json(cluster, &["denials", "--policy=strict", "--reason=MinHealthyBreached"]);
        let denials = report["denials"].as_array().into_iter().flatten();
        let of_runs = denials.filter(|denial| denial["kind"] == "SanctionedExperiment");
        let names: Vec<_> = of_runs.map(|denial| &denial["name"]).collect();
        ensure(names == ["other"], &report)
    });
    drop(registered);
    drop(database);
    cluster.kubectl(&["delete", "exemption,blastradiuspolicy", "strict"]).succeeds();
}
