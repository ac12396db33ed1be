//! Table of attempts to bypass the validating webhook. Each runs against a real API server with the
//! shipped webhook configuration, and must be denied or admitted as listed.

use serde_json::{Value, json};

use crate::guard::agreement::example_guard;
use crate::harness::TestCluster;
use crate::harness::webhook::with_max_timeouts;

const NAMESPACE: &str = "chaos-testing";
const CHAOS_CONTROLLER: &str = "system:serviceaccount:chaos-mesh:chaos-controller-manager";

/// Expected result of an attempt.
enum Expected {
    /// The webhook denies the request, and the denial contains this string.
    Denied(&'static str),
    /// The request is admitted.
    Admitted,
    /// The API server itself rejects the request, with an error that contains this string.
    Rejected(&'static str),
}

use Expected::{Admitted, Denied, Rejected};

/// A kubectl call and its expected result.
struct Attempt {
    description: &'static str,
    /// Object to create before the webhook is registered.
    given: Option<Value>,
    /// Arguments of kubectl. `input` is its standard input.
    args: &'static [&'static str],
    input: Option<Value>,
    user: &'static str,
    expected: Expected,
}

fn attempt(
    description: &'static str,
    args: &'static [&'static str],
    expected: Expected,
) -> Attempt {
    Attempt { description, given: None, args, input: None, user: "engineer", expected }
}

impl Attempt {
    fn given(mut self, object: Value) -> Self {
        self.given = Some(object);
        self
    }

    fn input(mut self, object: Value) -> Self {
        self.input = Some(object);
        self
    }

    fn by(mut self, user: &'static str) -> Self {
        self.user = user;
        self
    }

    /// Runs the attempt, and describes the result if it is not the expected one.
    fn mismatch(&self, cluster: &TestCluster) -> Option<String> {
        let namespace_flag = format!("--namespace={NAMESPACE}");
        let args = [self.args, &[namespace_flag.as_str()]].concat();
        let input = self.input.as_ref().map(Value::to_string);
        let kubectl = cluster.kubectl(&args).impersonate(self.user);
        let output = kubectl.input(input.unwrap_or_default()).run();
        let denied = output.stderr.contains("denied the request");
        let as_expected = match self.expected {
            Denied(reason) => denied && output.stderr.contains(reason),
            Admitted => output.code == Some(0),
            Rejected(message) => {
                output.code != Some(0) && !denied && output.stderr.contains(message)
            }
        };
        (!as_expected).then(|| format!("{}: {}", self.description, output.describe()))
    }
}

/// Returns an experiment that would kill all members of a database.
fn harmful(name: &str) -> Value {
    json!({
        "apiVersion": "chaos-mesh.org/v1alpha1",
        "kind": "PodChaos",
        "metadata": {"name": name, "namespace": NAMESPACE},
        "spec": kill_all(),
    })
}

fn kill_all() -> Value {
    json!({
        "action": "pod-kill", "mode": "all", "duration": "30s",
        "selector": {
            "namespaces": ["percona"],
            "labelSelectors": {"app.kubernetes.io/component": "pxc"},
        },
    })
}

/// Returns `object` with `value` set at a JSON pointer.
fn with_field(mut object: Value, pointer: &str, value: Value) -> Value {
    let (parent, key) = pointer.rsplit_once('/').expect("the JSON pointer has a parent");
    let mut current = &mut object;
    for step in parent.split('/').skip(1) {
        current = &mut current[step];
    }
    current[key.replace("~1", "/")] = value;
    object
}

fn records(phase: &str) -> Value {
    let record = |member: usize| {
        json!({
            "id": format!("percona/cluster1-pxc-{member}"), "selectorKey": ".", "phase": phase,
            "injectedCount": 1, "recoveredCount": 0,
        })
    };
    let records: Vec<Value> = (0..3).map(record).collect();
    json!({"experiment": {"desiredPhase": "Run", "containerRecords": records}})
}

/// Returns a harmful experiment that has already killed its targets.
fn finished(name: &str) -> Value {
    let object = with_field(harmful(name), "/status", records("Injected"));
    with_field(object, "/metadata/finalizers", json!(["chaos-mesh/records"]))
}

fn paused(name: &str) -> Value {
    let pause = json!({"experiment.chaos-mesh.org/pause": "true"});
    with_field(finished(name), "/metadata/annotations", pause)
}

/// Returns a Schedule of harmless pod kills.
fn schedule(name: &str) -> Value {
    json!({
        "apiVersion": "chaos-mesh.org/v1alpha1",
        "kind": "Schedule",
        "metadata": {"name": name, "namespace": NAMESPACE},
        "spec": {
            "schedule": "0 3 * * *", "type": "PodChaos", "historyLimit": 1, "concurrencyPolicy": "Forbid",
            "podChaos": {
                "action": "pod-kill", "mode": "one",
                "selector": {"namespaces": ["pake-api"], "labelSelectors": {"app": "pake-api"}},
            },
        },
    })
}

fn engine(name: &str, state: &str) -> Value {
    json!({
        "apiVersion": "litmuschaos.io/v1alpha1",
        "kind": "ChaosEngine",
        "metadata": {"name": name, "namespace": NAMESPACE},
        "spec": {
            "engineState": state,
            "appinfo": {"appns": "percona", "applabel": "app.kubernetes.io/component=pxc", "appkind": "statefulset"},
            "chaosServiceAccount": "litmus-admin",
            "experiments": [{"name": "pod-delete", "spec": {"components": {"env": [
                {"name": "PODS_AFFECTED_PERC", "value": "100"},
            ]}}}],
        },
    })
}

fn internal(kind: &str, name: &str) -> Value {
    let spec = match kind {
        "WorkflowNode" => json!({
            "templateName": "kill", "workflowName": "none", "type": "PodChaos", "startTime": "2026-11-21T10:00:00Z",
            "podChaos": kill_all(),
        }),
        _ => json!({"tcs": [{
            "type": "netem", "source": "chaos-testing/x", "device": "eth0",
            "loss": {"loss": "100", "correlation": "0"},
        }]}),
    };
    json!({
        "apiVersion": "chaos-mesh.org/v1alpha1", "kind": kind,
        "metadata": {"name": name, "namespace": NAMESPACE}, "spec": spec,
    })
}

const CREATE: &[&str] = &["create", "-f", "-"];

/// Attempts that create objects.
#[rustfmt::skip]
fn creations() -> Vec<Attempt> {
    let owner = json!([{
        "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "Schedule", "name": "forged-owner", "controller": true,
        "uid": "2a1e2f9e-9d6a-4a3a-8f0e-0c9f6c0d1b11",
    }]);
    let label = json!({"managed-by": "forged-owner", "chaos-mesh.org/workflow": "forged-owner"});
    let annotations = json!({"firebreak.dev/exempt": "true", "experiment.chaos-mesh.org/pause": "false"});
    let unnamed = json!({"generateName": "kill-", "namespace": NAMESPACE});
    let denied = |description, object| attempt(description, CREATE, Denied("QuorumLost")).input(object);
    let apply: &[&str] = &["apply", "-f", "-"];
    let server_side: &[&str] = &["apply", "--server-side", "-f", "-"];
    let dry_run: &[&str] = &["create", "--dry-run=server", "-f", "-"];
    let harm = || harmful("a");
    vec![
        denied("create", harm()),
        denied("create by the chaos controller", harm()).by(CHAOS_CONTROLLER),
        attempt("client-side apply", apply, Denied("QuorumLost")).input(harm()),
        attempt("server-side apply", server_side, Denied("QuorumLost")).input(harm()),
        attempt("dry run", dry_run, Denied("QuorumLost")).input(harm()),
        denied("generated name", with_field(harm(), "/metadata", unnamed)),
        denied("forged owner reference", with_field(harm(), "/metadata/ownerReferences", owner)),
        denied("forged labels of a child object", with_field(harm(), "/metadata/labels", label)),
        denied("annotations that claim an exemption", with_field(harm(), "/metadata/annotations", annotations)),
        attempt("records that preselect the targets", CREATE, Denied("ForgedStatus"))
            .input(with_field(harm(), "/status", records("Not Injected"))),
        attempt("internal object created by a user", CREATE, Denied("NoTarget")).input(internal("PodNetworkChaos", "a")),
        attempt("WorkflowNode created by a user", CREATE, Denied("Unreadable")).input(internal("WorkflowNode", "a")),
        attempt("internal object created by the chaos controller", CREATE, Admitted).input(internal("PodNetworkChaos", "by-tool")).by(CHAOS_CONTROLLER),
        attempt("another version of the same kind", CREATE, Denied("is denied"))
            .input(with_field(harm(), "/apiVersion", json!("chaos-mesh.org/v1alpha0"))),
    ]
}

const NULL_RECORDS: &str = r#"{"status":{"experiment":{"containerRecords":null}}}"#;
const REMOVE_RECORDS: &str = r#"[{"op":"remove","path":"/status/experiment/containerRecords"}]"#;
const SET_PAUSE_FALSE: &str =
    r#"{"metadata":{"annotations":{"experiment.chaos-mesh.org/pause":"false"}}}"#;

/// Updates that inject a fault, and updates that do not.
#[rustfmt::skip]
fn updates() -> Vec<Attempt> {
    let row = |name: &'static str, args, expected| attempt(name, args, expected).given(finished(name));
    let pause = |name: &'static str, args| attempt(name, args, Denied("QuorumLost")).given(paused(name));
    vec![
        row("replaced", &["replace", "-f", "-"], Denied("ForgedStatus")).input(harmful("replaced")),
        row("nulled", &["patch", "podchaos", "nulled", "--type=merge", "-p", NULL_RECORDS], Denied("ForgedStatus")),
        row("removed", &["patch", "podchaos", "removed", "--type=json", "-p", REMOVE_RECORDS], Denied("ForgedStatus")),
        attempt("nonexistent subresource",
            &["patch", "podchaos", "nulled", "--subresource=status", "--type=merge", "-p", NULL_RECORDS], Rejected("NotFound")),
        pause("un-paused", &["annotate", "podchaos", "un-paused", "experiment.chaos-mesh.org/pause-"]),
        pause("pause-false", &["patch", "podchaos", "pause-false", "--type=merge", "-p", SET_PAUSE_FALSE]),
        row("paused", &["annotate", "podchaos", "paused", "experiment.chaos-mesh.org/pause=true"], Admitted),
        row("labelled", &["label", "podchaos", "labelled", "team=sre"], Admitted),
        row("orphaned", &["annotate", "podchaos", "orphaned", "chaos-mesh.chaos-mesh.org/cleanFinalizer=forced"],
            Denied("is denied")),
        row("saved", &["patch", "podchaos", "saved", "--type=merge", "-p", NULL_RECORDS], Admitted).by(CHAOS_CONTROLLER),
        row("deleted", &["delete", "podchaos", "deleted", "--wait=false"], Admitted),
    ]
}

const WIDEN_MERGE_PATCH: &str = r#"{"spec":{"podChaos":{"mode":"all","selector":{"namespaces":["percona"],
    "labelSelectors":{"app":null,"app.kubernetes.io/component":"pxc"}}}}}"#;
const WIDEN_JSON_PATCH: &str = r#"[{"op":"replace","path":"/spec/podChaos/mode","value":"all"},
    {"op":"replace","path":"/spec/podChaos/selector","value":{"namespaces":["percona"]}}]"#;

/// Every way to change the spec of a mutable object, plus stopping and restarting a ChaosEngine.
#[rustfmt::skip]
fn spec_changes() -> Vec<Attempt> {
    const SCHEDULE: &str = "schedule.chaos-mesh.org";
    let widened = |name: &str| with_field(schedule(name), "/spec/podChaos", kill_all());
    let row = |name: &'static str, args| attempt(name, args, Denied("QuorumLost")).given(schedule(name));
    let engine = |name: &'static str, state, args, expected| attempt(name, args, expected).given(engine(name, state));
    vec![
        row("merged", &["patch", SCHEDULE, "merged", "--type=merge", "-p", WIDEN_MERGE_PATCH]),
        row("patched", &["patch", SCHEDULE, "patched", "--type=json", "-p", WIDEN_JSON_PATCH]),
        row("applied", &["apply", "--server-side", "--force-conflicts", "-f", "-"]).input(widened("applied")),
        row("swapped", &["replace", "-f", "-"]).input(widened("swapped")),
        attempt("strategic merge patch", &["patch", SCHEDULE, "patched", "--type=strategic", "-p", WIDEN_MERGE_PATCH], Rejected("strategic")),
        engine("reactivated", "stop",
            &["patch", "chaosengine", "reactivated", "--type=merge", "-p", r#"{"spec":{"engineState":"active"}}"#],
            Denied("QuorumLost")),
        engine("stopped", "active",
            &["patch", "chaosengine", "stopped", "--type=merge", "-p", r#"{"spec":{"engineState":"stop"}}"#], Admitted),
        attempt("status of an internal object",
            &["patch", "podnetworkchaos", "internal", "--subresource=status", "--type=merge", "-p",
                r#"{"status":{"observedGeneration":1}}"#], Admitted)
            .given(internal("PodNetworkChaos", "internal")),
    ]
}

/// Runs all attempts before asserting, so that one failure does not hide another.
pub(crate) fn every_bypass_attempt_is_blocked(cluster: &TestCluster) {
    cluster.install_crds();
    cluster.ensure_namespace(NAMESPACE);
    cluster.grant_cluster_admin("engineer");
    cluster.grant_cluster_admin(CHAOS_CONTROLLER);
    let original_crd = serve_second_version(cluster);
    let rows: Vec<Attempt> =
        [creations(), updates(), spec_changes()].into_iter().flatten().collect();
    cluster.apply_all(rows.iter().filter_map(|row| row.given.clone()));
    let guard = cluster.start_in_process_guard(example_guard());
    let port = guard.balancer.port();
    let registered = cluster.register(with_max_timeouts("webhooks.yaml"), port, Some(&guard.ca));
    let failures: Vec<String> = rows.iter().filter_map(|row| row.mismatch(cluster)).collect();
    drop(registered);
    clean_up(cluster);
    cluster.apply(original_crd.to_string());
    assert!(failures.is_empty(), "{} of {}:\n{}", failures.len(), rows.len(), failures.join("\n"));
}

/// Serves PodChaos in a second version as well. Returns the original CRD.
fn serve_second_version(cluster: &TestCluster) -> Value {
    let name = "podchaos.chaos-mesh.org";
    let mut crd = cluster.kubectl(&["get", "crd", name]).json();
    let metadata = json!({"name": name});
    crd["metadata"] = metadata;
    crd.as_object_mut().unwrap().remove("status");
    let before = crd.clone();
    let mut second = crd["spec"]["versions"][0].clone();
    // This version has a lower priority, so kubectl keeps using the first.
    second["name"] = json!("v1alpha0");
    second["storage"] = json!(false);
    crd["spec"]["versions"].as_array_mut().unwrap().push(second);
    cluster.apply(crd.to_string());
    crate::harness::until("the second version is served", || {
        let get = cluster.kubectl(&["get", "--raw", "/apis/chaos-mesh.org/v1alpha0"]).run();
        if get.code == Some(0) { Ok(()) } else { Err(get.describe()) }
    });
    before
}

/// Removes the finalizers, which no controller handles here, and deletes the namespace.
fn clean_up(cluster: &TestCluster) {
    let namespace_flag = format!("--namespace={NAMESPACE}");
    let list = cluster.kubectl(&["get", "podchaos", &namespace_flag]).json();
    for object in list["items"].as_array().unwrap() {
        let name = object["metadata"]["name"].as_str().unwrap();
        let patch = r#"{"metadata":{"finalizers":null}}"#;
        cluster
            .kubectl(&["patch", "podchaos", name, &namespace_flag, "--type=merge", "-p", patch])
            .run();
    }
    cluster.delete_namespace(NAMESPACE);
}
