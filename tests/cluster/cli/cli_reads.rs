//! Tests that the CLI reads a real cluster with the shipped viewer role, and writes nothing.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::Path;
use std::process::Command;

use firebreak::cli::inputs::examples;
use serde_json::Value;

use crate::harness;
use crate::harness::audit::VIEWER;
use crate::harness::{TestCluster, until};
use crate::playground::example_world;

const BINDING: &str = "
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: viewer}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: firebreak-viewer}
subjects: [{kind: ServiceAccount, name: viewer, namespace: firebreak}]
";

/// Runs the binary. Returns its exit code, stdout and stderr.
pub(crate) fn firebreak(arguments: &[&str]) -> (Option<i32>, String, String) {
    let mut command = Command::new(harness::firebreak());
    let command = command.current_dir(env!("CARGO_MANIFEST_DIR"));
    let output = command.args(arguments).output().unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();
    (output.status.code(), text(output.stdout), text(output.stderr))
}

/// Checks all examples against the cluster that the arguments select. Returns the file, decision
/// and reasons of each verdict.
fn verdicts(cluster_args: &[&str]) -> Vec<Value> {
    let dirs = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("examples")).unwrap();
    let dirs = dirs.map(|it| it.unwrap().path());
    let mut dirs: Vec<String> = dirs
        .filter(|it| it.is_dir() && !it.ends_with("world"))
        .map(|it| it.display().to_string())
        .collect();
    dirs.sort();
    let dirs: Vec<&str> = dirs.iter().map(String::as_str).collect();
    let check = ["check", "--format=json", "--now", examples::NOW];
    let user_args = ["--as", "engineer", "--as-group", "system:authenticated"];
    let (_, out, err) = firebreak(&[&check[..], &user_args, cluster_args, &dirs].concat());
    assert_eq!(err, "");
    let report: Value = serde_json::from_str(&out).unwrap();
    let results = report["results"].as_array().unwrap().clone();
    assert!(results.len() > 60, "only {} results", results.len());
    results
}

/// Returns a result without its advice, whose commands name the cluster or the files that were read.
fn without_commands(result: &Value) -> Value {
    let mut result = result.clone();
    for violation in result["violations"].as_array_mut().into_iter().flatten() {
        violation["advice"].take();
        violation["remedy"].take();
    }
    result
}

/// Writes a snapshot of the live cluster to `dir`, and asserts that both give the same verdicts.
/// Returns the verdicts.
fn compare_with_snapshot(live: &[&str], dir: &str) -> Vec<Value> {
    let (code, out, err) = firebreak(&[&["snapshot", "-o", dir][..], live].concat());
    assert_eq!((code, err.as_str()), (Some(0), ""), "{out}");
    assert!(out.contains("pods.yaml: "), "{out}");
    let live_verdicts = verdicts(live);
    let snapshot_verdicts = verdicts(&["--world", dir]);
    assert_eq!(live_verdicts.len(), snapshot_verdicts.len());
    for (live_verdicts, snapshot_verdicts) in live_verdicts.iter().zip(&snapshot_verdicts) {
        assert_eq!(without_commands(live_verdicts), without_commands(snapshot_verdicts));
    }
    live_verdicts
}

pub(crate) fn viewer_gets_verdicts_and_a_snapshot_without_writing(cluster: &TestCluster) {
    cluster.install_crds();
    cluster.load_world(&example_world());
    let account = cluster.service_account_kubeconfig("firebreak", "viewer").to_string();
    let rbac = Path::new(env!("CARGO_MANIFEST_DIR")).join("manifests/rbac.yaml");
    cluster.apply(fs::read_to_string(rbac).unwrap());
    cluster.apply(BINDING);
    until("the viewer can list pods", || {
        let can_i = ["auth", "can-i", "list", "pods", "--all-namespaces"];
        let output = cluster.kubectl(&can_i).impersonate(VIEWER).run();
        if output.code == Some(0) { Ok(()) } else { Err(output.describe()) }
    });
    let file = |name: &str| cluster.dir().join(name).display().to_string();
    let kubeconfig = file("viewer.kubeconfig");
    let world = file("snapshot");
    fs::write(&kubeconfig, account).unwrap();
    let live = ["--kubeconfig", &kubeconfig, "--context", "test"];
    let live_verdicts = compare_with_snapshot(&live, &world);
    let count =
        |decision: &str| live_verdicts.iter().filter(|it| it["decision"] == decision).count();
    assert!(count("Allow") > 5 && count("Deny") > 20, "{live_verdicts:?}");
    check_impersonation(cluster, &world);
    check_kubectl_plugin(cluster);
    let requests = cluster.audit_events();
    let requests: Vec<_> = requests.iter().filter(|it| it.user == VIEWER).collect();
    assert!(requests.len() > 50, "only {} requests", requests.len());
    for it in requests {
        assert!(!it.is_write() && it.resource != "secrets", "{} {}", it.verb, it.resource);
        assert!(!it.forbidden, "{} {} was forbidden", it.verb, it.resource);
    }
    cluster.kubectl(&["delete", "clusterrolebinding", "viewer"]).succeeds();
    cluster.delete_namespace("firebreak");
    cluster.delete_world(&example_world());
}

/// Checks that kubectl finds the binary as a plugin, and that the plugin uses kubectl's cluster.
fn check_kubectl_plugin(cluster: &TestCluster) {
    let dir = cluster.dir().join("plugins");
    fs::create_dir_all(&dir).unwrap();
    symlink(env!("CARGO_BIN_EXE_firebreak"), dir.join("kubectl-firebreak")).unwrap();
    let kubectl = cluster.control_plane().binary("kubectl");
    let example = "examples/allowed/api-pod-kill.yaml";
    let output = Command::new(kubectl)
        .current_dir(env!("CARGO_MANIFEST_DIR"))
        .env("PATH", &dir)
        .env("KUBECONFIG", cluster.kubeconfig())
        .args(["firebreak", "check", example, "--now", examples::NOW, "--context"])
        .output()
        .unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();
    let code = output.status.code();
    let out = text(output.stdout);
    let err = text(output.stderr);
    assert_eq!((code, err.as_str()), (Some(0), ""), "{out}");
    assert!(out.contains("api-pod-kill is allowed"), "{out}");
}

/// Returns the flag with which a command line acts as `user`. Where `--as` names the author of the judged objects, it
/// has another name.
pub(crate) fn impersonation_flag(command: &str, user: &str) -> String {
    match command.split(' ').next() {
        Some("audit" | "check" | "exempt" | "review" | "rules") => format!("--read-as={user}"),
        _ => format!("--as={user}"),
    }
}

/// Checks `--read-as`: an administrator impersonates one user with read permissions and one
/// without.
fn check_impersonation(cluster: &TestCluster, world: &str) {
    let admin = cluster.kubeconfig().display().to_string();
    let example = "examples/allowed/api-pod-kill.yaml";
    let check = ["check", example, "--kubeconfig", &admin, "--now", examples::NOW];
    let (code, out, err) = firebreak(&[&check[..], &["--read-as", VIEWER]].concat());
    assert_eq!((code, err.as_str()), (Some(0), ""), "{out}");
    let unprivileged = ["--read-as", "unprivileged", "--read-as-group", "system:authenticated"];
    let (code, out, err) = firebreak(&[&check[..], &unprivileged].concat());
    assert_eq!((code, out.as_str()), (Some(2), ""), "{err}");
    assert_eq!(err.lines().count(), 1, "{err}");
    assert!(err.contains("ask for a ClusterRoleBinding to the role firebreak-viewer"), "{err}");
    let snapshot = ["snapshot", "--kubeconfig", &admin, "-o", &format!("{world}-unprivileged")];
    let unprivileged = ["--as", "unprivileged", "--as-group", "system:authenticated"];
    let (code, out, err) = firebreak(&[&snapshot[..], &unprivileged].concat());
    assert_eq!((code, out.as_str()), (Some(2), ""));
    assert!(err.contains("nothing was written"), "{err}");
}
