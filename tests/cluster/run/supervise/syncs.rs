//! Tests what happens to the requests of a GitOps controller. The conformance tests use the real ones.

use serde_json::{Value, json};

use crate::harness::replicas::ReplicaSettings;
use crate::harness::webhook::webhook_configurations;
use crate::harness::{KubectlOutput, TestCluster};
use crate::run::supervise::stops::cli;
use crate::support::guarded::{GUARDED_NAMESPACE as OWN, GuardedCluster};
use crate::support::sandbox::{PAUSE, Sandbox, annotation, ensure, path_of, policy, soon};

const CONTROLLER: &str = "system:serviceaccount:flux-system:kustomize-controller";
const CHAOS_MESH: &str = "chaos-mesh.org/v1alpha1";
const OTHER: &str = "syncs-other";

fn in_git(api_version: &str, kind: &str, name: &str, spec: &Value) -> Value {
    let labels = json!({"kustomize.toolkit.fluxcd.io/name": "apps", "kustomize.toolkit.fluxcd.io/namespace": "flux-system"});
    json!({"apiVersion": api_version, "kind": kind, "spec": spec,
        "metadata": {"name": name, "namespace": OWN, "labels": labels}})
}

fn fault(action: &str) -> Value {
    json!({"action": action, "mode": "all", "duration": "5m", "selector": {"pods": {OWN: ["ledger-0"]}}})
}

fn experiment(namespace: &str) -> Value {
    let spec = json!({"hypothesis": "it recovers", "native": {"podDelete": {}}, "approval": "Once",
        "workload": {"kind": "StatefulSet", "name": "ledger", "namespace": namespace}, "recovery": {"deadline": "1m"}});
    in_git("firebreak.dev/v1alpha1", "SanctionedExperiment", "synced", &spec)
}

fn sync(cluster: &TestCluster, object: &Value) -> KubectlOutput {
    let apply = [
        "apply",
        "--server-side",
        "--force-conflicts",
        "--field-manager=kustomize-controller",
        "-f",
        "-",
    ];
    cluster.kubectl(&apply).impersonate(CONTROLLER).input(object.to_string()).run_once()
}

/// Syncs an object until that is admitted, and returns it as stored.
fn synced(sandbox: &Sandbox<'_>, object: &Value) -> Value {
    sandbox.delete_on_drop(object);
    soon("the sync is admitted", || {
        let output = sync(sandbox.cluster, object);
        ensure(output.code == Some(0), output.describe())
    });
    sandbox.cluster.get(&path_of(object))
}

fn assert_denied(cluster: &TestCluster, object: &Value, cause: &str) {
    let output = sync(cluster, object);
    assert!(output.code == Some(1) && output.stderr.contains(cause), "{}", output.describe());
}

fn start(cluster: &TestCluster) -> GuardedCluster<'_> {
    cluster.grant_cluster_admin(CONTROLLER);
    let webhooks = ["webhooks.yaml", "backups.yaml"].map(webhook_configurations).concat();
    GuardedCluster::with_webhooks(cluster, 1, &ReplicaSettings::default(), webhooks)
}

pub(crate) fn sync_is_admitted_and_restarts_no_chaos(cluster: &TestCluster) {
    let mut guarded = start(cluster);
    let sandbox = Sandbox::new(cluster);
    let definition = json!({"definition": {"image": "litmuschaos/go-runner", "command": ["/bin/bash"],
        "args": ["-c", "./experiments -name pod-delete"]}});
    synced(
        &sandbox,
        &in_git("litmuschaos.io/v1alpha1", "ChaosExperiment", "pod-delete", &definition),
    );
    let env = json!([{"name": "TARGET_PODS", "value": "ledger-0"}]);
    let spec = json!({"engineState": "active", "chaosServiceAccount": "litmus-admin",
        "appinfo": {"appns": OWN, "applabel": "app=ledger", "appkind": "statefulset"},
        "experiments": [{"name": "pod-delete", "spec": {"components": {"env": env}}}]});
    let engine = in_git("litmuschaos.io/v1alpha1", "ChaosEngine", "finished", &spec);
    synced(&sandbox, &engine);
    let finished =
        json!({"spec": {"engineState": "stop"}, "status": {"engineStatus": "completed"}});
    sandbox.patch(&path_of(&engine), &finished);
    let output = sync(cluster, &engine);
    assert!(output.stderr.contains("a sync does not start ChaosEngine"), "{}", output.describe());
    assert_eq!(cluster.get(&path_of(&engine))["spec"]["engineState"], "stop");
    sandbox.delete(&engine);

    let kill = in_git(CHAOS_MESH, "PodChaos", "kill", &fault("pod-kill"));
    synced(&sandbox, &kill);
    let (_, output) = cli(cluster, &["stop", &format!("{OWN}/kill"), "--timeout=30s"]);
    assert!(output.contains("Flux, Kustomization flux-system/apps"), "{output}");
    let memory = format!("stop.podchaos.{OWN}.kill");
    soon("the server knows the stop", || {
        let stop = cluster.get(&format!("/apis/firebreak.dev/v1alpha1/emergencystops/{memory}"));
        ensure(stop["status"].is_object(), stop)
    });
    assert_denied(cluster, &kill, &memory);
    assert!(cli(cluster, &["status"]).1.contains(&memory));
    let (code, output) = cli(cluster, &["resume", &format!("PodChaos/{OWN}/kill")]);
    assert_eq!(code, Some(0), "{output}");

    let stop = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "EmergencyStop",
        "metadata": {"name": "incident"}, "spec": {}});
    sandbox.create(&stop);
    soon("the server knows the stop", || {
        ensure(cluster.get(&path_of(&stop))["status"].is_object(), "not yet")
    });
    let failure = in_git(CHAOS_MESH, "PodChaos", "failure", &fault("pod-failure"));
    assert_eq!(annotation(&synced(&sandbox, &failure), PAUSE), "true");
    sandbox.delete(&stop);
    assert_eq!(annotation(&synced(&sandbox, &failure), PAUSE), "true");

    guarded.guards.all[0].take_down();
    let mut running = failure;
    running["metadata"]["annotations"] = json!({PAUSE: "false"});
    assert_denied(cluster, &running, "while firebreak is down");
}

pub(crate) fn sync_needs_consent_and_no_webhook_for_what_is_unchanged(cluster: &TestCluster) {
    let mut guarded = start(cluster);
    let sandbox = Sandbox::new(cluster);
    sandbox.create_namespace(OTHER);
    let mut consent = policy(OTHER, &json!({"minHealthy": 1}));
    consent["spec"]["teams"] = json!({"requireConsent": true});
    synced(&sandbox, &consent);
    soon("the policy is read", || {
        ensure(cluster.get(&path_of(&consent))["status"].is_object(), "not yet")
    });
    assert_denied(cluster, &experiment(OTHER), "has not consented");
    let trust = json!({"metadata": {"annotations": {"firebreak.dev/trusted-namespaces": OWN}}});
    sandbox.patch(&format!("/api/v1/namespaces/{OTHER}"), &trust);
    synced(&sandbox, &experiment(OTHER));

    edit_schedule_of_unhealthy_workload(&sandbox);

    let mut approved = experiment(OWN);
    approved["metadata"]["annotations"] = json!({"firebreak.dev/approved": "2"});
    let stored = synced(&sandbox, &approved);
    assert_eq!(annotation(&stored, "firebreak.dev/author"), CONTROLLER);
    assert_eq!(annotation(&stored, "firebreak.dev/approver"), "");

    guarded.guards.all[0].take_down();
    for unchanged in [&consent, &approved] {
        let output = sync(cluster, unchanged);
        assert_eq!(output.code, Some(0), "{}", output.describe());
    }
    assert_denied(cluster, &experiment(OTHER), "failed calling webhook");
    approved["metadata"]["annotations"]["firebreak.dev/approver"] = json!("somebody");
    assert_eq!(sync(cluster, &approved).code, Some(1));
}

fn edit_schedule_of_unhealthy_workload(sandbox: &Sandbox<'_>) {
    let schedule = |times: &str| {
        let spec = json!({"schedule": times, "concurrencyPolicy": "Forbid", "type": "PodChaos", "podChaos": fault("pod-kill")});
        in_git(CHAOS_MESH, "Schedule", "weekly", &spec)
    };
    synced(sandbox, &schedule("0 10 * * 2"));
    let mut unmet = policy(OWN, &json!({"minHealthy": 100}));
    unmet["metadata"]["name"] = json!("unmet");
    sandbox.create(&unmet);
    soon("the policy is read", || {
        ensure(sandbox.cluster.get(&path_of(&unmet))["status"].is_object(), "not yet")
    });
    assert_denied(sandbox.cluster, &schedule("0 10 * * *"), "MinHealthyBreached");
    synced(sandbox, &schedule("0 10 * * 3"));
}
