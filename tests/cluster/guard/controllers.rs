//! Controllers are recognized by their permissions, under any release name and in any namespace, with no setting.

use serde_json::{Value, json};

use crate::guard::drains::evict;
use crate::harness::nodes::stateful_set;
use crate::harness::replicas::ReplicaSettings;
use crate::harness::webhook::{WebhookRegistration, with_max_timeouts};
use crate::harness::{TestCluster, until};
use crate::support::charts::Account;
use crate::support::guarded::GuardedCluster;
use crate::support::replay::Replay;

/// The namespace of the recordings.
const DB: &str = "db";
const POD_CHAOS: &str = "/apis/chaos-mesh.org/v1alpha1/namespaces/db/podchaos";

const POLICY: &str = "
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: controllers}
spec:
  protects: {namespaces: {matchLabels: {kubernetes.io/metadata.name: db}}}
  limits: {maxDuration: 1h, maxConcurrent: CONCURRENT, database: {primary: Never}}
";

/// firebreak as shipped, with deletions guarded, in front of the StatefulSet `db/pg`.
struct Fixture<'a> {
    cluster: &'a TestCluster,
    _deletions: WebhookRegistration<'a>,
    guarded: GuardedCluster<'a>,
}

impl<'a> Fixture<'a> {
    fn start(cluster: &'a TestCluster, max_concurrent: u32) -> Self {
        let settings = ReplicaSettings {
            flags: &["--certificates-webhooks=firebreak,firebreak-deletions"],
            ..ReplicaSettings::default()
        };
        let guarded = GuardedCluster::start(cluster, 1, &settings);
        cluster.create_stateful_set(DB, "pg", 3);
        cluster.apply(POLICY.replace("CONCURRENT", &max_concurrent.to_string()));
        guarded.wait_synced();
        // Updates fail open, so a timeout on a busy machine would hide a denial.
        let port = guarded.guards.balancer.port();
        let all = ["webhooks.yaml", "guard-pods.yaml"].into_iter().flat_map(with_max_timeouts);
        let deletions = cluster.register(all.collect(), port, None);
        until("the API server has the CA for deletions", || {
            let path = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/firebreak-deletions";
            let client = cluster.get(path)["webhooks"][0]["clientConfig"].take();
            client["caBundle"].is_string().then_some(()).ok_or(client)
        });
        let mut long = pod_kill(DB, "long");
        long["spec"]["action"] = json!("pod-failure");
        long["spec"]["duration"] = json!("2h");
        until("the policy is in effect", || {
            let path = format!("{POD_CHAOS}?dryRun=All");
            denied_for("DurationExceeded", cluster.request("POST", &path, Some(&long)))
        });
        Self { cluster, _deletions: deletions, guarded }
    }

    /// Removes all chaos in a namespace, and its reservations.
    fn clear(&self, namespace: &str) {
        for (group, plurals) in [
            (
                "chaos-mesh.org",
                "schedules workflows workflownodes podchaos networkchaos podnetworkchaos",
            ),
            ("litmuschaos.io", "chaosengines chaosexperiments"),
            ("argoproj.io", "workflows"),
        ] {
            for plural in plurals.split(' ') {
                let path = format!("/apis/{group}/v1alpha1/namespaces/{namespace}/{plural}");
                for object in self.cluster.list(&path) {
                    let item = format!("{path}/{}", object["metadata"]["name"].as_str().unwrap());
                    let release = json!({"metadata": {"finalizers": null}});
                    // The garbage collector may delete the object first.
                    drop(self.cluster.request("DELETE", &item, None));
                    drop(self.cluster.request("PATCH", &item, Some(&release)));
                }
            }
        }
        let ledgers = "/apis/firebreak.dev/v1alpha1/namespaces/firebreak/blastledgers";
        until("another experiment is admitted", || {
            self.cluster.request("DELETE", ledgers, None)?;
            let path = format!("{POD_CHAOS}?dryRun=All");
            self.cluster.request("POST", &path, Some(&pod_kill(DB, "next")))
        });
    }

    fn assert_nothing_reported(&self) {
        let metrics = self.guarded.guards.all[0].probe("/metrics").unwrap();
        assert!(!metrics.contains("firebreak_unrecognized_controller_timestamp_seconds{"));
    }

    /// Waits for the Event and the metric that report an account.
    fn wait_for_report(&self, account: &Account<'_>, cause: &str) {
        until("the Event names the account and the setting", || {
            let events = self.cluster.list("/apis/events.k8s.io/v1/namespaces/db/events");
            let is_report = |it: &Value| {
                let note = it["note"].as_str().unwrap_or_default();
                it["reason"] == "ControllerNotRecognized"
                    && note.contains(&account.user)
                    && note.contains("accounts.tools")
            };
            events.iter().any(is_report).then_some(()).ok_or_else(|| json!(events))
        });
        let metrics = self.guarded.guards.all[0].probe("/metrics").unwrap();
        let series = format!(
            "firebreak_unrecognized_controller_timestamp_seconds{{account=\"{}\",cause=\"{cause}\"}}",
            account.user
        );
        assert!(metrics.contains(&series), "{series}");
    }
}

impl Drop for Fixture<'_> {
    fn drop(&mut self) {
        let policy = "/apis/firebreak.dev/v1alpha1/blastradiuspolicies/controllers";
        drop(self.cluster.request("DELETE", policy, None));
        if !std::thread::panicking() {
            self.clear(DB);
            self.cluster.delete_namespace(DB);
        }
    }
}

fn denied_for(reason: &str, response: Result<Value, String>) -> Result<(), String> {
    match response {
        Err(error) if error.contains(reason) => Ok(()),
        other => Err(format!("expected {reason}: {other:?}")),
    }
}

fn pod_kill(namespace: &str, name: &str) -> Value {
    json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": name, "namespace": namespace},
        "spec": {"action": "pod-kill", "mode": "one",
            "selector": {"namespaces": [namespace], "labelSelectors": {"app": "pg"}}}})
}

/// Returns the patch with which Chaos Mesh saves its records.
fn records(pods: &[&str], phase: &str) -> Value {
    let record = |pod| json!({"id": pod, "selectorKey": ".", "phase": phase, "injectedCount": 0, "recoveredCount": 0});
    let records: Vec<Value> = pods.iter().map(record).collect();
    json!({"status": {"experiment": {"desiredPhase": "Run", "containerRecords": records}}})
}

pub(crate) fn recorded_traffic_is_admitted_under_each_chart(cluster: &TestCluster) {
    const SCENARIO_GROUPS: [&[&str]; 5] = [
        &["01-pod-kill-one"],
        &["02-pod-failure-lifecycle"],
        &["04-pause-unpause"],
        &["10-schedule", "11-schedule-pause"],
        &["13-workflow", "15-networkchaos-no-daemon"],
    ];
    // The replay is faster than the recording, so more experiments overlap.
    let fixture = Fixture::start(cluster, 100);
    for chart in ["chaos-mesh", "chaos-mesh-namespaced"] {
        let controller = Account::of_chart(cluster, chart);
        let mut replay = Replay::new(cluster, &controller);
        for group in SCENARIO_GROUPS {
            for scenario in group {
                replay.scenario(scenario);
            }
            fixture.clear(DB);
        }
        assert!(replay.admitted > 200, "{chart}: {}", replay.admitted);
    }
    fixture.assert_nothing_reported();
}

fn argo_updates_its_workflow(cluster: &TestCluster) {
    let controller = Account::of_chart(cluster, "argo-workflows");
    let step = json!({"action": "create", "manifest": pod_kill(DB, "step").to_string()});
    let workflow = json!({"apiVersion": "argoproj.io/v1alpha1", "kind": "Workflow",
        "metadata": {"name": "drill", "namespace": DB, "labels": {"chaos-type": "drill"}},
        "spec": {"entrypoint": "kill", "templates": [{"name": "kill", "resource": step}]}});
    cluster.create(&workflow, "workflows").unwrap();
    let running = json!({"metadata": {"labels": {"workflows.argoproj.io/phase": "Running"}},
        "spec": {"arguments": {}}, "status": {"phase": "Running"}});
    let path = "/apis/argoproj.io/v1alpha1/namespaces/db/workflows/drill";
    controller.request("PATCH", path, Some(&running)).unwrap();
}

fn chaosblade_updates_its_status(cluster: &TestCluster) {
    let controller = Account::of_chart(cluster, "chaosblade");
    let matchers =
        json!([{"name": "names", "value": ["pg-1"]}, {"name": "namespace", "value": [DB]}]);
    let blade = json!({"apiVersion": "chaosblade.io/v1alpha1", "kind": "ChaosBlade", "metadata": {"name": "drill"},
        "spec": {"experiments": [{"scope": "pod", "target": "pod", "action": "delete", "matchers": matchers}]}});
    cluster.create(&blade, "chaosblades").unwrap();
    let path = "/apis/chaosblade.io/v1alpha1/chaosblades/drill";
    for (path, patch) in [
        (path.to_owned(), json!({"metadata": {"finalizers": ["finalizer.chaosblade.io"]}})),
        (format!("{path}/status"), json!({"status": {"phase": "Running"}})),
        (path.to_owned(), json!({"metadata": {"finalizers": null}})),
    ] {
        controller.request("PATCH", &path, Some(&patch)).unwrap();
    }
    cluster.request("DELETE", path, None).unwrap();
}

/// Each operator that deletes pods, and the labels of the primary of one of its databases. Oracle's has no such permission.
const PRIMARIES: [(&str, &str); 8] = [
    ("cloudnative-pg", "cnpg.io/cluster=a cnpg.io/podRole=instance cnpg.io/instanceRole=primary"),
    (
        "crunchy",
        "@crunchy/cluster=b @crunchy/data=postgres @crunchy/instance=b-1 @crunchy/instance-set=x @crunchy/role=master",
    ),
    ("mariadb", "@app/name=mariadb @app/instance=mariadb k8s.mariadb.com/role=primary"),
    (
        "percona-pg",
        "@crunchy/cluster=d @crunchy/data=postgres @crunchy/instance=d-1 @crunchy/instance-set=x @crunchy/role=master @app/managed-by=percona-postgresql-operator",
    ),
    (
        "percona-ps",
        "@app/name=mysql @app/instance=e @app/component=database @app/part-of=percona-server @app/managed-by=percona-server-mysql-operator",
    ),
    (
        "percona-psmdb",
        "@app/name=percona-server-mongodb @app/instance=f @app/component=mongod @app/replset=rs0",
    ),
    (
        "percona-pxc",
        "@app/name=percona-xtradb-cluster @app/instance=g @app/component=pxc @app/part-of=percona-xtradb-cluster @app/managed-by=percona-xtradb-cluster-operator",
    ),
    ("zalando", "application=spilo cluster-name=h spilo-role=master"),
];

fn pod(name: &str, labels: &str) -> Value {
    let labels = labels.replace("@app", "app.kubernetes.io");
    let labels = labels.replace("@crunchy", "postgres-operator.crunchydata.com");
    let labels = labels.split(' ').map(|it| it.split_once('=').unwrap());
    json!({"apiVersion": "v1", "kind": "Pod",
        "metadata": {"name": format!("{name}-0"), "namespace": DB, "labels": labels.collect::<Value>()},
        "spec": {"terminationGracePeriodSeconds": 0, "containers": [{"name": "database", "image": "example/database:1"}]}})
}

fn delete_pod(account: &Account<'_>, name: &str) -> Result<Value, String> {
    let path = format!("/api/v1/namespaces/db/pods/{name}-0?dryRun=All");
    account.request("DELETE", &path, None)
}

pub(crate) fn ordinary_work_on_a_database_is_not_blocked(cluster: &TestCluster) {
    let _fixture = Fixture::start(cluster, 1);
    let mut set = stateful_set(DB, "etcd", 2);
    set["metadata"]["annotations"] = json!({"firebreak.dev/database": "etcd"});
    set["metadata"]["ownerReferences"] = json!([{"apiVersion": "example.com/v1", "kind": "Store",
        "name": "etcd", "uid": "1", "controller": true}]);
    cluster.apply_all([set]);
    cluster.wait_pods_ready(DB, "etcd", 2);

    let pod = "/api/v1/namespaces/db/pods/etcd-0?dryRun=All";
    let account = |name, resource| {
        Account::new(cluster, name, &[[DB, "pods", "delete"], [DB, resource, "update"]])
    };
    let user = account("tools/store-user", "stores.example.com");
    let operator = account("tools/store-manager", "stores/status.example.com");
    until("a user's deletion is denied", || {
        denied_for("firebreak exempt --override", user.request("DELETE", pod, None))
    });
    until("the operator's is not", || operator.request("DELETE", pod, None));

    let karpenter = "system:serviceaccount:kube-system:karpenter";
    cluster.grant_cluster_admin(karpenter);
    for (drains, expected) in [
        (
            json!({"whenStuck": "Deny", "judgeAutoscalers": true}),
            ["Some(1)", "neither a retry nor a switchover"],
        ),
        (json!({"judgeAutoscalers": false}), ["Some(0)", "Success"]),
        (
            json!({"whenStuck": null, "judgeAutoscalers": true}),
            ["Some(0)", "no retry could satisfy"],
        ),
    ] {
        let path = "/apis/firebreak.dev/v1alpha1/blastradiuspolicies/controllers";
        let patch = json!({"spec": {"drains": drains}});
        cluster.request("PATCH", path, Some(&patch)).unwrap();
        until(expected[1], || {
            let output = evict(cluster, karpenter, DB, "etcd-0");
            let is_expected = expected.iter().all(|part| output.contains(part));
            is_expected.then_some(()).ok_or(output)
        });
    }
    default_deny_is_admitted_once_cilium_has_a_policy(cluster);
}

fn default_deny_is_admitted_once_cilium_has_a_policy(cluster: &TestCluster) {
    let deny = json!({"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy",
        "metadata": {"name": "deny"}, "spec": {"podSelector": {}}});
    let path = "/apis/networking.k8s.io/v1/namespaces/db/networkpolicies?dryRun=All";
    let create = || cluster.request("POST", path, Some(&deny));
    denied_for("add the ingress rule", create()).unwrap();
    cluster.apply_all([json!({"apiVersion": "cilium.io/v2", "kind": "CiliumNetworkPolicy",
        "metadata": {"name": "inside", "namespace": DB},
        "spec": {"endpointSelector": {}, "ingress": [{"fromEndpoints": [{}]}]}})]);
    until("the NetworkPolicy is admitted", create);
}

pub(crate) fn experiment_is_not_counted_against_itself_under_each_chart(cluster: &TestCluster) {
    let fixture = Fixture::start(cluster, 1);
    for chart in ["litmus-core", "litmus-agent"] {
        let controller = Account::of_chart(cluster, chart);
        let mut replay = Replay::new(cluster, &controller);
        for scenario in ["20-litmus-experiment", "21-litmus-engine", "22-litmus-stop"] {
            replay.scenario(scenario);
        }
        assert!(replay.admitted > 0, "{chart}");
        fixture.clear(DB);
    }
    argo_updates_its_workflow(cluster);
    fixture.clear(DB);
    chaosblade_updates_its_status(cluster);
    fixture.assert_nothing_reported();
}

pub(crate) fn operators_delete_their_pods_and_imitators_do_not(cluster: &TestCluster) {
    let _fixture = Fixture::start(cluster, 1);
    let imitators = [
        Account::new(
            cluster,
            "tenant/percona-xtradb-cluster-operator",
            &[[DB, "pods", "delete"], ["tenant", "*.*", "*"]],
        ),
        Account::new(cluster, "tenant/chaos-controller-manager", &[[DB, "*.*", "*"]]),
    ];
    // As maintenance, anyone may delete the only member of a database.
    cluster.apply(format!("{}  drains: {{judgeAs: Chaos}}\n", POLICY.replace("CONCURRENT", "1")));
    cluster.apply_all(PRIMARIES.map(|(chart, labels)| pod(chart, labels)));
    for (chart, _) in PRIMARIES {
        for imitator in &imitators {
            until(&format!("{} may not delete {chart}", imitator.user), || {
                denied_for("denied the request", delete_pod(imitator, chart))
            });
        }
        let operator = Account::of_chart(cluster, chart);
        delete_pod(&operator, chart).unwrap_or_else(|error| panic!("{chart}: {error}"));
    }
    // An operator is trusted with its own databases only.
    let zalando = Account::of_chart(cluster, "zalando");
    denied_for("denied the request", delete_pod(&zalando, "mariadb")).unwrap();
    for chart in ["chaos-mesh", "chaos-mesh-namespaced", "chaosblade"] {
        let tool = Account::of_chart(cluster, chart);
        delete_pod(&tool, "zalando").unwrap_or_else(|error| panic!("{chart}: {error}"));
    }
}

pub(crate) fn tenant_with_a_controllers_name_cannot_forge_records(cluster: &TestCluster) {
    let fixture = Fixture::start(cluster, 1);
    // The built-in policies would deny the tenant's own experiment in the namespace of Chaos Mesh.
    cluster.apply(
        "{apiVersion: firebreak.dev/v1alpha1, kind: BlastRadiusPolicy, metadata: {name: baseline-system},
          spec: {protects: {namespaces: [kube-system]}, limits: {protected: true}}}",
    );
    // The second account has the same full name as in a default installation.
    for namespace in ["tenant", "chaos-mesh"] {
        cluster.create_stateful_set(namespace, "pg", 1);
        let account = format!("{namespace}/chaos-controller-manager");
        let binding =
            format!("everything-system:serviceaccount:{namespace}:chaos-controller-manager");
        cluster
            .kubectl(&["delete", "clusterrolebinding", &binding, "--ignore-not-found"])
            .succeeds();
        let tenant = Account::new(cluster, &account, &[[namespace, "*.*", "*"]]);
        let path = format!("/apis/chaos-mesh.org/v1alpha1/namespaces/{namespace}/podchaos");
        until("the tenant's own experiment is admitted", || {
            tenant.request("POST", &path, Some(&pod_kill(namespace, "own")))
        });
        // Retrying does not help: a pending record outside the selector is never admitted.
        let forged = records(&["db/pg-0", "db/pg-1", "db/pg-2"], "Not Injected");
        for _ in 0..5 {
            let response = tenant.request("PATCH", &format!("{path}/own"), Some(&forged));
            denied_for("ForgedStatus", response).unwrap();
        }
        fixture.clear(namespace);
        let set = format!("/apis/apps/v1/namespaces/{namespace}/statefulsets/pg");
        cluster.request("DELETE", &set, None).unwrap();
    }
}

pub(crate) fn repeated_denials_end_and_are_reported(cluster: &TestCluster) {
    let fixture = Fixture::start(cluster, 1);
    // This controller deletes pods with other credentials, so its own permissions do not identify
    // it.
    let controller = Account::new(cluster, "tools/split", &[[DB, "*.chaos-mesh.org", "*"]]);
    cluster.create(&pod_kill(DB, "kill"), "podchaos").unwrap();
    let save = || {
        let saved = records(&["db/pg-1"], "Injected");
        controller.request("PATCH", &format!("{POD_CHAOS}/kill"), Some(&saved))
    };
    for _ in 0..2 {
        denied_for("accounts.tools", save()).unwrap();
    }
    save().unwrap();
    fixture.wait_for_report(&controller, "RepeatedDenials");
}

pub(crate) fn failed_authorization_check_starts_no_loop(cluster: &TestCluster) {
    let fixture = Fixture::start(cluster, 1);
    let path = "/apis/rbac.authorization.k8s.io/v1/clusterroles/firebreak-webhooks";
    let rules = cluster.get(path)["rules"].take();
    let others = rules.as_array().unwrap().iter();
    let others = others.filter(|it| it["resources"] != json!(["subjectaccessreviews"]));
    let without = json!({"rules": others.collect::<Vec<_>>()});
    cluster.request("PATCH", path, Some(&without)).unwrap();
    let controller = Account::new(cluster, "tools/split", &[[DB, "*.chaos-mesh.org", "*"]]);
    cluster.create(&pod_kill(DB, "kill"), "podchaos").unwrap();
    let saved = records(&["db/pg-1"], "Injected");
    let response = controller.request("PATCH", &format!("{POD_CHAOS}/kill"), Some(&saved));
    cluster.request("PATCH", path, Some(&json!({"rules": rules}))).unwrap();
    response.unwrap();
    fixture.wait_for_report(&controller, "AuthorizationFailed");
}

pub(crate) fn only_declared_chaos_waits_while_firebreak_is_down(cluster: &TestCluster) {
    let mut guarded = GuardedCluster::start(cluster, 1, &ReplicaSettings::default());
    guarded.wait_synced();
    guarded.guards.all.clear();
    let container = json!({"name": "main", "image": "busybox", "command": ["echo", "hello"]});
    let workflow =
        json!({"entrypoint": "hello", "templates": [{"name": "hello", "container": container}]});
    let job = json!({"template": {"spec": {"restartPolicy": "Never", "containers": [container]}}});
    for (version, kind, spec) in [
        ("argoproj.io/v1alpha1", "Workflow", workflow.clone()),
        ("argoproj.io/v1alpha1", "WorkflowTemplate", workflow.clone()),
        (
            "argoproj.io/v1alpha1",
            "CronWorkflow",
            json!({"schedules": ["0 3 * * *"], "workflowSpec": workflow}),
        ),
        ("batch/v1", "Job", job),
    ] {
        for (value, waits) in [(json!(null), false), (json!("none"), false), (json!("drill"), true)]
        {
            let labels = if value.is_null() { json!({}) } else { json!({"chaos-type": value}) };
            let output = guarded
                .dry_run(&json!({"apiVersion": version, "kind": kind, "spec": spec,
                "metadata": {"name": "hello", "namespace": "default", "labels": labels}}));
            let actual = (output.code == Some(0), output.stderr.contains("failed calling webhook"));
            assert_eq!(actual, (!waits, waits), "{kind} {labels}: {}", output.describe());
        }
    }
}
