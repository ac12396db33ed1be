//! Live chaos of every tool that firebreak can stop, and ordinary objects of the same kinds. Each
//! object has a name of its own.

use serde_json::{Value, json};

use crate::harness::nodes::stateful_set;
use crate::support::guarded::PODS;
use crate::support::runs::text;
use crate::support::sandbox::{Sandbox, path_of};

pub(crate) const NAMESPACE: &str = "stops";

const CHAOS_MESH: &str = "chaos-mesh.org/v1alpha1";
const LITMUS: &str = "litmuschaos.io/v1alpha1";
const ARGO: &str = "argoproj.io/v1alpha1";
const CHAOS_MESH_ACCOUNT: &str = "chaos-mesh:chaos-controller-manager";

/// A cron schedule that almost never fires during a test.
const YEARLY: &str = "0 3 1 1 *";

/// The chaos and the ordinary objects, as they were created.
pub(crate) struct ForeignChaos<'a> {
    pub(crate) sandbox: Sandbox<'a>,
    pub(crate) chaos: Vec<Value>,
    pub(crate) ordinary: Vec<Value>,
}

impl<'a> ForeignChaos<'a> {
    /// Creates the objects. No webhook may be registered, because they include their statuses. All
    /// chaos targets the StatefulSet `web`, except `cache-failure`.
    pub(crate) fn create(sandbox: Sandbox<'a>) -> Self {
        sandbox.create_namespace(NAMESPACE);
        for name in ["web", "cache"] {
            sandbox.create(&stateful_set(NAMESPACE, name, PODS));
        }
        for name in ["web", "cache"] {
            sandbox.cluster.wait_pods_ready(NAMESPACE, name, PODS);
        }
        let create = |object: &Value| sandbox.create(object);
        let schedule = create(&schedule());
        let mut objects = chaos_mesh(&schedule);
        objects.extend(litmus());
        objects.extend(argo());
        objects.extend([blade(), chaoskube()]);
        let command = json!(["kubectl", "delete", "pod", "web-0", "--namespace", NAMESPACE]);
        objects.extend(built_in("chaos", &command).map(|mut it| {
            it["metadata"]["labels"] = json!({"chaos-experiment": "drill"});
            it
        }));
        let chaos = objects.iter().map(create).chain([schedule]).collect();
        let mut ordinary = built_in("ordinary", &json!(["date"])).to_vec();
        let step = json!({"name": "main", "container": {"image": "busybox", "command": ["date"]}});
        let spec = json!({"entrypoint": "main", "templates": [step]});
        ordinary.push(object(ARGO, "Workflow", "ordinary-workflow", &spec));
        let ordinary = ordinary.iter().map(create).collect();
        Self { sandbox, chaos, ordinary }
    }

    /// Returns the API path of a chaos object.
    pub(crate) fn path(&self, name: &str) -> String {
        let found = self.chaos.iter().find(|it| it["metadata"]["name"] == name);
        path_of(found.unwrap_or_else(|| panic!("no chaos object is named {name}")))
    }

    /// Returns the current state of a chaos object.
    pub(crate) fn get(&self, name: &str) -> Result<Value, String> {
        self.sandbox.cluster.request("GET", &self.path(name), None)
    }

    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        self.chaos.iter().map(|it| text(it, "/metadata/name"))
    }

    /// Writes what each tool's controller writes once its fault has ended.
    pub(crate) fn confirm_recovery(&self) {
        let write = |account: &str, name: &str, patch: &Value| {
            self.sandbox.patch_as(account, &self.path(name), patch);
        };
        for (name, pod) in FAILURES {
            let status = records(pod, "Stop", "Not Injected");
            write(CHAOS_MESH_ACCOUNT, name, &json!({"status": status}));
        }
        let condition = json!({"type": "Accomplished", "status": "True", "reason": ""});
        self.sandbox.patch_as(
            CHAOS_MESH_ACCOUNT,
            &format!("{}/status", self.path("mesh-workflow")),
            &json!({"status": {"conditions": [condition]}}),
        );
        let stopped = json!({"status": {"engineStatus": "stopped"}});
        write("litmus:litmus", "engine", &stopped);
        let failed = json!({"status": {"phase": "Failed"}});
        write("argo:argo", "argo-workflow", &failed);
        let no_finalizers = json!({"metadata": {"finalizers": null}});
        write(CHAOS_MESH_ACCOUNT, "pending-kill", &no_finalizers);
        write("chaosblade:chaosblade", "stops-blade", &no_finalizers);
    }
}

/// Name and target of each injected pod-failure.
const FAILURES: [(&str, &str); 5] = [
    ("failure", "web-0"),
    ("long-failure", "web-0"),
    ("cache-failure", "cache-0"),
    ("schedule-child", "web-0"),
    ("workflow-step", "web-0"),
];

fn object(api_version: &str, kind: &str, name: &str, spec: &Value) -> Value {
    json!({"apiVersion": api_version, "kind": kind,
        "metadata": {"name": name, "namespace": NAMESPACE}, "spec": spec})
}

/// Returns a pod-failure without a status.
pub(crate) fn pod_failure(name: &str, pod: &str, duration: &str) -> Value {
    let spec = json!({"action": "pod-failure", "mode": "all", "duration": duration,
        "selector": {"pods": {NAMESPACE: [pod]}}});
    object(CHAOS_MESH, "PodChaos", name, &spec)
}

fn pod_kill(name: &str) -> Value {
    let spec =
        json!({"action": "pod-kill", "mode": "all", "selector": {"pods": {NAMESPACE: ["web-0"]}}});
    object(CHAOS_MESH, "PodChaos", name, &spec)
}

fn records(pod: &str, desired: &str, phase: &str) -> Value {
    json!({"experiment": {"desiredPhase": desired, "containerRecords": [{
        "id": format!("{NAMESPACE}/{pod}"), "selectorKey": ".", "phase": phase,
        "injectedCount": 1, "recoveredCount": u8::from(desired == "Stop")}]}})
}

fn schedule() -> Value {
    let spec = json!({"schedule": YEARLY, "concurrencyPolicy": "Forbid", "historyLimit": 1,
        "type": "PodChaos", "podChaos": pod_failure("", "web-0", "30m")["spec"]});
    object(CHAOS_MESH, "Schedule", "mesh-schedule", &spec)
}

fn chaos_mesh(schedule: &Value) -> Vec<Value> {
    let [failure, mut long, cache, mut child, mut step] = FAILURES.map(|(name, pod)| {
        let mut it = pod_failure(name, pod, "30m");
        it["status"] = records(pod, "Run", "Injected");
        it
    });
    long["spec"]["duration"] = json!("50m");
    let parent = &schedule["metadata"];
    child["metadata"]["labels"] = json!({"managed-by": parent["name"]});
    child["metadata"]["ownerReferences"] = json!([{"apiVersion": CHAOS_MESH, "kind": "Schedule",
        "name": parent["name"], "uid": parent["uid"], "controller": true}]);
    step["metadata"]["labels"] = json!({"chaos-mesh.org/workflow": "mesh-workflow"});
    let template = json!({"name": "fail", "templateType": "PodChaos", "deadline": "30m", "podChaos": {
        "action": "pod-failure", "mode": "all", "selector": step["spec"]["selector"]}});
    let spec = json!({"entry": "fail", "templates": [template]});
    let workflow = object(CHAOS_MESH, "Workflow", "mesh-workflow", &spec);
    let mut kill = pod_kill("pending-kill");
    kill["metadata"]["finalizers"] = json!(["chaos-mesh/records"]);
    vec![failure, long, cache, child, workflow, step, kill]
}

fn litmus() -> [Value; 2] {
    let env = [
        ("TARGET_PODS", "web-0"),
        ("TOTAL_CHAOS_DURATION", "600"),
        ("CHAOS_INTERVAL", "600"),
        ("FORCE", "false"),
    ];
    let env = env.map(|(name, value)| json!({"name": name, "value": value}));
    let spec = json!({"engineState": "active", "chaosServiceAccount": "litmus-admin",
        "appinfo": {"appns": NAMESPACE, "applabel": "app=web", "appkind": "statefulset"},
        "experiments": [{"name": "pod-delete", "spec": {"components": {"env": env}}}]});
    let mut engine = object(LITMUS, "ChaosEngine", "engine", &spec);
    engine["status"] = json!({"engineStatus": "initialized"});
    let spec =
        json!({"scheduleState": "active", "schedule": {"now": true}, "engineTemplateSpec": spec});
    let schedule = object(LITMUS, "ChaosSchedule", "litmus-schedule", &spec);
    [engine, schedule]
}

fn argo() -> [Value; 2] {
    let resource = json!({"action": "create", "manifest": pod_kill("argo-kill").to_string()});
    let spec = json!({"entrypoint": "kill", "templates": [{"name": "kill", "resource": resource}]});
    let cron = json!({"schedules": [YEARLY], "timezone": "Etc/UTC", "concurrencyPolicy": "Forbid",
        "workflowSpec": spec});
    [
        object(ARGO, "Workflow", "argo-workflow", &spec),
        object(ARGO, "CronWorkflow", "argo-cron", &cron),
    ]
}

fn blade() -> Value {
    let matchers = [("namespace", NAMESPACE), ("names", "web-0"), ("timeout", "1800")];
    let matchers = matchers.map(|(name, value)| json!({"name": name, "value": [value]}));
    json!({"apiVersion": "chaosblade.io/v1alpha1", "kind": "ChaosBlade",
        "metadata": {"name": "stops-blade", "finalizers": ["finalizer.chaosblade.io"]},
        "spec": {"experiments": [{"scope": "pod", "target": "pod", "action": "fail", "matchers": matchers}]}})
}

fn chaoskube() -> Value {
    let labels = json!({"app": "chaoskube"});
    let namespaces = format!("--namespaces={NAMESPACE}");
    let container = json!({"name": "chaoskube", "image": "ghcr.io/linki/chaoskube:v0.37.0",
        "args": ["--no-dry-run", "--interval=24h", namespaces, "--labels=app=web"]});
    let spec = json!({"replicas": 1, "selector": {"matchLabels": labels}, "template": {
        "metadata": {"labels": labels},
        "spec": {"terminationGracePeriodSeconds": 0, "containers": [container]}}});
    object("apps/v1", "Deployment", "chaoskube", &spec)
}

/// Returns a Job, a CronJob and a NetworkPolicy. The Job's pod fits no node, because KWOK would
/// complete it at once.
fn built_in(prefix: &str, command: &Value) -> [Value; 3] {
    let container =
        json!({"name": "main", "image": "bitnamilegacy/kubectl:1.33", "command": command});
    let job = json!({"backoffLimit": 0, "template": {"spec": {
        "restartPolicy": "Never", "nodeSelector": {"no-such": "node"}, "containers": [container]}}});
    let cron = json!({"schedule": YEARLY, "timeZone": "Etc/UTC", "concurrencyPolicy": "Forbid",
        "jobTemplate": {"spec": job}});
    let isolation = json!({"policyTypes": ["Ingress"],
        "podSelector": {"matchLabels": {"statefulset.kubernetes.io/pod-name": "web-0"}}});
    let [job_name, cron_name, policy_name] =
        ["job", "cron", "isolation"].map(|it| format!("{prefix}-{it}"));
    [
        object("batch/v1", "Job", &job_name, &job),
        object("batch/v1", "CronJob", &cron_name, &cron),
        object("networking.k8s.io/v1", "NetworkPolicy", &policy_name, &isolation),
    ]
}
