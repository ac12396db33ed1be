//! Tests the ValidatingAdmissionPolicies of `manifests/confinement.yaml`. No firebreak server runs.
//!
//! Each test has its own cluster, because others take the audit log as evidence of what the server
//! sends.

use std::path::Path;

use firebreak::base::yaml;
use serde_json::{Value, json};

use crate::harness::access::write_file;
use crate::harness::{Kubectl, KubectlOutput, TestCluster, until};
use crate::manifests::install::can_i;
use crate::run::supervise::stops::cli;
use crate::support::installation::{INSTALL, path};

const WRITES: &str = include_str!("../../data/confinement.yaml");
const ALLOWED: &str = "ok";
const STOPPED: &str = "chaos is stopped by EmergencyStop stop-all";

/// Chaos as it is in Git.
const CHAOS: &str = r#"
- {apiVersion: litmuschaos.io/v1alpha1, kind: ChaosEngine, metadata: {name: engine}, spec: &engine {engineState: active,
    appinfo: {appns: default, applabel: app=web, appkind: deployment}, experiments: [{name: pod-delete}]}}
- {apiVersion: litmuschaos.io/v1alpha1, kind: ChaosSchedule, metadata: {name: schedule},
    spec: {scheduleState: active, schedule: {now: true}, engineTemplateSpec: *engine}}
- {apiVersion: chaos-mesh.org/v1alpha1, kind: PodChaos, metadata: {name: failure, annotations: {experiment.chaos-mesh.org/pause: "false"}},
    spec: {action: pod-failure, mode: one, selector: {labelSelectors: {app: web}}}}
- {apiVersion: batch/v1, kind: CronJob, metadata: {name: cron, labels: {chaos-type: kill}}, spec: {schedule: "@yearly", suspend: false,
    jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: main}]}}}}}}
"#;

fn parse(text: &str) -> Value {
    let mut documents = yaml::read(text, yaml::MAX_DOCUMENT_BYTES);
    documents.remove(0).unwrap().value
}

fn items(list: &Value) -> &[Value] {
    list.as_array().unwrap()
}

/// Runs kubectl with a patch or an object, unless `body` is null.
fn send(cluster: &TestCluster, kubeconfig: &Path, command: &str, body: &Value) -> KubectlOutput {
    let mut arguments = command.split(' ').collect::<Vec<_>>();
    let text = body.to_string();
    match arguments[0] {
        "patch" if body.is_array() => arguments.extend(["--type=json", "--patch", &text]),
        "patch" => arguments.extend(["--type=merge", "--patch", &text]),
        _ if body.is_null() => {}
        _ => arguments.extend(["--validate=false", "--filename=-"]),
    }
    let binary = cluster.control_plane().binary("kubectl");
    let kubectl = Kubectl::new(binary, kubeconfig, &arguments);
    kubectl.input(text.as_str()).run()
}

/// Checks that kubectl succeeded, or failed with `expected` in its error.
fn check(output: &KubectlOutput, expected: &str) -> Result<(), String> {
    let is_expected = match output.code {
        Some(0) => expected == ALLOWED,
        _ => expected != ALLOWED && output.stderr.contains(expected),
    };
    let mismatch = || format!("expected {expected:?} from {}", output.describe());
    is_expected.then_some(()).ok_or_else(mismatch)
}

/// Sends each row. Allowed writes are dry runs, so that the rows are independent.
fn assert_rows(cluster: &TestCluster, kubeconfig: &Path, rows: &Value) {
    let mismatches = items(rows).iter().filter_map(|row| {
        let expected = row[0].as_str().unwrap();
        let mut command = row[1].as_str().unwrap().to_owned();
        if expected == ALLOWED && !command.starts_with("get ") {
            command += " --dry-run=server";
        }
        check(&send(cluster, kubeconfig, &command, &row[2]), expected).err()
    });
    let mismatches: Vec<String> = mismatches.collect();
    assert!(mismatches.is_empty(), "{}", mismatches.join("\n"));
}

fn apply_manifests(cluster: &TestCluster, names: &[&str]) {
    for name in names {
        let file = path(&format!("manifests/{name}.yaml"));
        cluster.kubectl(&["apply", "-f", &file]).succeeds();
    }
}

pub(crate) fn stolen_token_cannot_write(cluster: &TestCluster) {
    cluster.with_temporary_cluster(|cluster| {
        let table = parse(WRITES);
        cluster.install_crds();
        let token = cluster.service_account_kubeconfig("firebreak", "firebreak");
        let token = write_file(cluster.dir(), "stolen.kubeconfig", token.to_string());
        apply_manifests(cluster, &["rbac", "confinement", "guard-pods"]);
        // All webhooks fail open, so every denial is the API server's own.
        let mutating = std::fs::read_to_string(path("manifests/backups.yaml")).unwrap();
        cluster.apply(mutating.replace("failurePolicy: Fail", "failurePolicy: Ignore"));
        cluster.apply_all(items(&table["objects"]).iter().cloned());
        until("the roles and policies are in effect", || {
            can_i(cluster, &["list", "pods"])?;
            let delete = "delete networkpolicy deny --dry-run=server";
            check(&send(cluster, &token, delete, &Value::Null), "delete only")
        });
        assert_rows(cluster, &token, &table["default"]);

        // The roles of a namespace that is labelled for runs, and of the chart value `runs.nodes`.
        apply_manifests(cluster, &["run-access"]);
        for command in [
            "create rolebinding runs --clusterrole=firebreak-run-access --serviceaccount=firebreak:firebreak",
            "create clusterrole nodes --verb=get,patch --resource=nodes",
            "create clusterrolebinding nodes --clusterrole=nodes --serviceaccount=firebreak:firebreak",
        ] {
            cluster.kubectl(&command.split(' ').collect::<Vec<_>>()).succeeds();
        }
        until("the roles are bound", || {
            can_i(cluster, &["get", "secrets"])?;
            can_i(cluster, &["patch", "nodes"])
        });
        assert_rows(cluster, &token, &table["optional"]);

        let listed = "firebreak.dev/run-accounts=drill, default";
        cluster.kubectl(&["annotate", "namespace", "default", listed]).succeeds();
        let first = &table["listed"][0][2];
        until("the annotation is in effect", || {
            check(&send(cluster, &token, "create --dry-run=server", first), ALLOWED)
        });
        assert_rows(cluster, &token, &table["listed"]);

        let rows = items(&table["default"]).iter().chain(items(&table["optional"]));
        let refused = rows.filter(|row| row[0] != ALLOWED);
        let for_others = refused.map(|row| json!([ALLOWED, row[1], row[2]]));
        assert_rows(cluster, cluster.kubeconfig(), &for_others.collect());
    });
}

/// Restarts the API server, and keeps trying to undo the pause of a PodChaos until the usual denial is back.
fn assert_stop_survives_a_restart(cluster: &TestCluster, chaos: &Value) {
    cluster.control_plane().kill("kube-apiserver");
    cluster.control_plane().launch("kube-apiserver");
    let path = "/apis/chaos-mesh.org/v1alpha1/namespaces/default/podchaos/failure?dryRun=All";
    let patch = json!({"metadata": {"annotations": chaos["metadata"]["annotations"]}});
    until("the stop is read again", || {
        let error = cluster.request("PATCH", path, Some(&patch)).expect_err("the pause stays");
        if error.contains(STOPPED) { Ok(()) } else { Err(error) }
    });
}

pub(crate) fn sync_cannot_undo_a_stop_while_firebreak_is_down(cluster: &TestCluster) {
    cluster.with_temporary_cluster(|cluster| {
        let chaos = parse(CHAOS);
        let admin = cluster.kubeconfig();
        let run = |command: &str, body: &Value, expected: &str| {
            check(&send(cluster, admin, command, body), expected)
        };
        let sync = "apply --server-side --force-conflicts --dry-run=server";
        cluster.install_crds();
        cluster.apply_all(items(&chaos).iter().cloned());
        cluster.kubectl(&["apply", "-f", &path(INSTALL)]).succeeds();
        let (_, output) = cli(cluster, &["stop", "--all", "--reason=test", "--timeout=5s"]);
        assert!(output.contains("webhook does not respond"), "{output}");
        for object in items(&chaos) {
            until("the sync is denied", || run(sync, object, STOPPED));
            run("replace", object, STOPPED).unwrap();
        }
        assert_stop_survives_a_restart(cluster, &chaos[2]);
        let unaffected = json!([
            [ALLOWED, "patch chaosengine engine", {"status": {"engineStatus": "stopped"}}],
            [ALLOWED, "patch podchaos failure", {"status": {"experiment": {"desiredPhase": "Stop"}}}],
            [ALLOWED, "patch cronjob cron", {"spec": {"schedule": "@daily"}}],
            [ALLOWED, "delete chaosengine engine"],
        ]);
        assert_rows(cluster, admin, &unaffected);
        let (_, output) = cli(cluster, &["resume", "CronJob/default/cron"]);
        assert!(output.contains("cannot be judged now"), "{output}");

        let lift = "annotate chaosengine engine firebreak.dev/emergency-stop-";
        run(lift, &Value::Null, ALLOWED).unwrap();
        run(sync, &chaos[0], ALLOWED).unwrap();
        let (code, output) = cli(cluster, &["resume"]);
        assert_eq!(code, Some(0), "{output}");
        for object in items(&chaos) {
            until("the sync is admitted", || run(sync, object, ALLOWED));
        }
    });
}
