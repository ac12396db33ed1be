//! Tests of supervision, and their fixtures. Everything is in the namespace `db`.

mod breach;
mod existing;
mod remains;
mod replacement;
mod replication;
mod runs;
mod sidecars;
mod stall;
mod stop;

use jiff::Timestamp;
use serde_json::{Value, json};

use super::existing::ExistingChaos;
use crate::base::object::Object;
use crate::model::inventory::{Inventory, Origin, find_live};

const MESH: &str = "chaos-mesh.org/v1alpha1";
const LITMUS: &str = "litmuschaos.io/v1alpha1";
const ARGO: &str = "argoproj.io/v1alpha1";
const FIREBREAK: &str = "firebreak.dev/v1alpha1";

/// Returns the time of the tests, two minutes after the creation of every object.
fn now() -> Timestamp {
    "2026-11-21T10:00:00Z".parse().unwrap()
}

fn object(value: &Value) -> Object {
    Object::new(value.clone()).unwrap()
}

/// Applies a JSON merge patch.
fn merged(base: &Value, patch: &Value) -> Value {
    let Some(changes) = patch.as_object() else {
        return patch.clone();
    };
    let mut result = base.as_object().cloned().unwrap_or_default();
    for (key, change) in changes {
        let old = result.remove(key).unwrap_or_default();
        if !change.is_null() {
            result.insert(key.clone(), merged(&old, change));
        }
    }
    Value::Object(result)
}

fn resource(api_version: &str, kind: &str, name: &str, spec: &Value) -> Value {
    json!({"apiVersion": api_version, "kind": kind, "spec": spec, "metadata": {"name": name,
        "namespace": "db", "uid": format!("uid-{name}"), "creationTimestamp": "2026-11-21T09:58:00Z"}})
}

fn with_labels(base: &Value, labels: &Value) -> Value {
    merged(base, &json!({"metadata": {"labels": labels}}))
}

fn with_status(base: &Value, status: &Value) -> Value {
    merged(base, &json!({"status": status}))
}

fn with_spec(base: &Value, spec: &Value) -> Value {
    merged(base, &json!({"spec": spec}))
}

fn labelled(base: &Value) -> Value {
    with_labels(base, &json!({"chaos-experiment": "drill"}))
}

fn paused(base: &Value) -> Value {
    let annotations = json!({"experiment.chaos-mesh.org/pause": "true"});
    merged(base, &json!({"metadata": {"annotations": annotations}}))
}

fn owned(child: &Value, owner: &Value) -> Value {
    let owner = json!({"apiVersion": owner["apiVersion"], "kind": owner["kind"], "controller": true,
        "name": owner["metadata"]["name"], "uid": owner["metadata"]["uid"]});
    merged(child, &json!({"metadata": {"ownerReferences": [owner]}}))
}

/// Returns a status in which this condition is true.
fn condition(name: &str) -> Value {
    json!({"conditions": [{"type": name, "status": "True"}]})
}

/// Builds the pods `pg-0`, `pg-1` and so on, one per character: `P` is the primary, `R` a replica
/// and `n` a pod without a role. Lower case means not Ready, and `-` that the pod is gone.
fn members(states: &str, owner: &Value) -> Vec<Value> {
    let pod = |(index, state): (usize, char)| {
        let name = format!("pg-{index}");
        let role = match state.to_ascii_uppercase() {
            'P' => Some("primary"),
            'R' => Some("replica"),
            _ => None,
        };
        let ready = if state.is_uppercase() { "True" } else { "False" };
        let pod = resource("v1", "Pod", &name, &json!({"containers": [{"name": "db"}]}));
        let pod = with_labels(&pod, &json!({"app": "pg", "pod": name, "role": role}));
        let status =
            json!({"phase": "Running", "conditions": [{"type": "Ready", "status": ready}]});
        owned(&with_status(&pod, &status), owner)
    };
    let existing = states.chars().enumerate().filter(|it| it.1 != '-');
    existing.map(pod).collect()
}

/// Builds the StatefulSet `pg`, which is a database, and its [`members`].
fn database(states: &str) -> Vec<Value> {
    let spec = json!({"replicas": states.len(), "selector": {"matchLabels": {"app": "pg"}},
        "template": {"metadata": {"labels": {"app": "pg"}}, "spec": {"containers": [{"name": "db"}]}}});
    let annotations =
        json!({"firebreak.dev/database": "postgresql", "firebreak.dev/role-label": "role=primary"});
    let set = resource("apps/v1", "StatefulSet", "pg", &spec);
    let set = merged(&set, &json!({"metadata": {"annotations": annotations}}));
    [members(states, &set), vec![set]].concat()
}

/// Builds a PodChaos that fails one replica for five minutes.
fn failure(name: &str) -> Value {
    let spec = json!({"action": "pod-failure", "mode": "one", "duration": "5m",
        "selector": {"namespaces": ["db"], "labelSelectors": {"app": "pg", "role": "replica"}}});
    resource(MESH, "PodChaos", name, &spec)
}

fn kill(name: &str) -> Value {
    with_spec(&failure(name), &json!({"action": "pod-kill", "duration": null}))
}

/// Adds Chaos Mesh's records for these members. `Not Injected` means that they have recovered.
fn recorded(chaos: &Value, members: &[usize], phase: &str) -> Value {
    let record =
        |it: &usize| json!({"id": format!("db/pg-{it}"), "selectorKey": ".", "phase": phase});
    let records: Vec<Value> = members.iter().map(record).collect();
    let desired = if phase == "Injected" { "Run" } else { "Stop" };
    let experiment = json!({"desiredPhase": desired, "containerRecords": records});
    with_status(chaos, &json!({"experiment": experiment}))
}

/// Builds a partition of `pg-1` from `pg-2` that is in effect.
fn partition(name: &str) -> Value {
    let select = |pod: &str| json!({"pods": {"db": [pod]}});
    let spec = json!({"action": "partition", "mode": "all", "duration": "5m", "direction": "both",
        "selector": select("pg-1"), "target": {"mode": "all", "selector": select("pg-2")}});
    recorded(&resource(MESH, "NetworkChaos", name, &spec), &[1, 2], "Injected")
}

/// Builds the object in which Chaos Mesh keeps the rules that these experiments have for a pod.
fn network_rules(pod: &str, sources: &[&str]) -> Value {
    let rule = |source: &&str| json!({"name": "OUTPUT/cut", "direction": "output", "source": format!("db/{source}")});
    let spec = json!({"iptables": sources.iter().map(rule).collect::<Vec<_>>()});
    resource(MESH, "PodNetworkChaos", pod, &spec)
}

fn schedule(name: &str) -> Value {
    let spec = json!({"schedule": "0 * * * *", "type": "PodChaos", "concurrencyPolicy": "Forbid",
        "podChaos": failure(name)["spec"]});
    resource(MESH, "Schedule", name, &spec)
}

fn run_of(run: &Value, schedule: &Value) -> Value {
    let labels = json!({"managed-by": schedule["metadata"]["name"]});
    with_labels(&owned(run, schedule), &labels)
}

/// Builds a Workflow that fails two replicas in parallel, for five minutes.
fn workflow(name: &str) -> Value {
    let spec = with_spec(&failure(name), &json!({"duration": null}))["spec"].clone();
    let step = |name: &str| json!({"name": name, "templateType": "PodChaos", "deadline": "5m", "podChaos": spec});
    let all = json!({"name": "all", "templateType": "Parallel", "children": ["a", "b"]});
    let spec = json!({"entry": "all", "templates": [all, step("a"), step("b")]});
    resource(MESH, "Workflow", name, &spec)
}

/// Builds the WorkflowNode and the PodChaos of a step that has failed this member.
fn step(name: &str, workflow: &str, member: usize) -> [Value; 2] {
    let chaos = with_spec(&failure(name), &json!({"duration": null}));
    let spec = json!({"type": "PodChaos", "templateName": name, "workflowName": workflow, "podChaos": chaos["spec"],
        "startTime": "2026-11-21T09:58:00Z", "deadline": "2026-11-21T10:03:00Z"});
    let node = resource(MESH, "WorkflowNode", name, &spec);
    let chaos = owned(&recorded(&chaos, &[member], "Injected"), &node);
    [node, chaos].map(|it| with_labels(&it, &json!({"chaos-mesh.org/workflow": workflow})))
}

/// Builds a ChaosEngine that deletes one of the pods with this label.
fn engine(name: &str, label: &str) -> Value {
    let env = json!([{"name": "TOTAL_CHAOS_DURATION", "value": "300"}, {"name": "CHAOS_INTERVAL", "value": "300"}]);
    let spec = json!({"engineState": "active", "chaosServiceAccount": "litmus-admin",
        "appinfo": {"appns": "db", "applabel": label, "appkind": "statefulset"},
        "experiments": [{"name": "pod-delete", "spec": {"components": {"env": env}}}]});
    resource(LITMUS, "ChaosEngine", name, &spec)
}

fn chaos_schedule(name: &str) -> Value {
    let repeat = json!({"properties": {"minChaosInterval": {"hour": {"everyNthHour": 1}}}});
    let spec = json!({"scheduleState": "active", "schedule": {"repeat": repeat},
        "engineTemplateSpec": engine(name, "role=replica")["spec"]});
    resource(LITMUS, "ChaosSchedule", name, &spec)
}

fn blade(name: &str) -> Value {
    let matchers =
        json!([{"name": "namespace", "value": ["db"]}, {"name": "names", "value": ["pg-1"]}]);
    let experiment =
        json!({"scope": "pod", "target": "pod", "action": "fail", "matchers": matchers});
    json!({"apiVersion": "chaosblade.io/v1alpha1", "kind": "ChaosBlade",
        "metadata": {"name": name, "uid": "uid-blade"}, "spec": {"experiments": [experiment]}})
}

// The following objects have no chaos label.

fn network_policy(name: &str) -> Value {
    let spec = json!({"podSelector": {"matchLabels": {"pod": "pg-1"}}, "policyTypes": ["Ingress", "Egress"]});
    resource("networking.k8s.io/v1", "NetworkPolicy", name, &spec)
}

fn pod(name: &str) -> Value {
    let spec = json!({"restartPolicy": "Never", "containers": [{"name": "main", "image": "example/task"}]});
    resource("v1", "Pod", name, &spec)
}

fn job(name: &str) -> Value {
    let spec = json!({"template": {"spec": pod(name)["spec"]}});
    resource("batch/v1", "Job", name, &spec)
}

fn cron_job(name: &str) -> Value {
    let spec = json!({"schedule": "0 * * * *", "jobTemplate": {"spec": job(name)["spec"]}});
    resource("batch/v1", "CronJob", name, &spec)
}

fn deployment(name: &str, image: &str) -> Value {
    let spec = json!({"replicas": 1, "selector": {"matchLabels": {"app": name}}, "template": {
        "metadata": {"labels": {"app": name}}, "spec": {"containers": [{"name": "main", "image": image}]}}});
    resource("apps/v1", "Deployment", name, &spec)
}

fn chaoskube(name: &str) -> Value {
    let mut chaoskube = deployment(name, "ghcr.io/linki/chaoskube:v0.34.0");
    chaoskube["spec"]["template"]["spec"]["containers"][0]["args"] =
        json!(["--no-dry-run", "--interval=1h"]);
    chaoskube
}

fn argo_workflow(name: &str) -> Value {
    let spec = json!({"entrypoint": "main", "templates": [{"name": "main", "container": {"image": "example/task"}}]});
    resource(ARGO, "Workflow", name, &spec)
}

fn cron_workflow(name: &str) -> Value {
    let spec = json!({"schedule": "0 * * * *", "workflowSpec": argo_workflow(name)["spec"]});
    resource(ARGO, "CronWorkflow", name, &spec)
}

fn emergency_stop(spec: &Value) -> Value {
    json!({"apiVersion": FIREBREAK, "kind": "EmergencyStop", "metadata": {"name": "incident"}, "spec": spec})
}

/// The objects of a cluster, and their inventory.
struct Cluster {
    objects: Vec<Object>,
    inventory: Inventory,
}

impl Cluster {
    fn new(database: &[Value], others: &[Value]) -> Self {
        let namespace =
            json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "db"}});
        let all = database.iter().chain(others).chain([&namespace]);
        let objects: Vec<Object> = all.map(object).collect();
        let inventory = Inventory::from_objects(&objects, Origin::Recorded);
        let live = find_live(&objects, &inventory);
        let inventory = inventory.with_live(live);
        Self { objects, inventory }
    }

    /// Builds a cluster with a healthy database and these objects.
    fn with(others: &[Value]) -> Self {
        Self::new(&database("PRR"), others)
    }

    fn chaos(&self) -> ExistingChaos<'_> {
        ExistingChaos::find(self.objects.iter(), &self.inventory)
    }
}
