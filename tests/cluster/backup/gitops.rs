//! Tests that injected backups survive, without flapping, when GitOps tools keep applying a
//! database.
//!
//! Each write method is repeated many times with the manifest from the user's repository, which has
//! no backup fields.

use serde_json::{Value, json};

use crate::harness::{KubectlOutput, TestCluster};
use crate::support::backup_dependencies::{
    BackupFixture, INJECTED_ANNOTATION, NAMESPACE, minimal_database,
};
use crate::support::installation;

/// Number of repetitions of each write method.
const ROUNDS: usize = 20;

/// A named method of writing a database repeatedly.
type WriteMethod = (&'static str, fn(&TestCluster, &Value, usize) -> KubectlOutput);

const WRITE_METHODS: &[WriteMethod] = &[
    ("client-side apply", |cluster, object, _| send(cluster, &["apply"], object)),
    ("server-side apply by two managers", |cluster, object, round| {
        let manager = ["--field-manager=flux", "--field-manager=argo"][round % 2];
        send(cluster, &["apply", "--server-side", manager], object)
    }),
    ("replace", |cluster, object, _| send(cluster, &["replace"], object)),
    ("JSON patch", |cluster, object, _| {
        let patch = json!([{"op": "add", "path": "/spec", "value": object["spec"]}]);
        send_patch(cluster, "json", object, &patch)
    }),
    ("merge patch", |cluster, object, _| {
        send_patch(cluster, "merge", object, &json!({"spec": object["spec"]}))
    }),
];

pub(crate) fn send(cluster: &TestCluster, args: &[&str], object: &Value) -> KubectlOutput {
    let args = [args, &["-f", "-"]].concat();
    cluster.kubectl(&args).input(object.to_string()).run()
}

fn send_patch(cluster: &TestCluster, kind: &str, object: &Value, patch: &Value) -> KubectlOutput {
    let namespace_flag = format!("--namespace={NAMESPACE}");
    let kind = format!("--type={kind}");
    let patch = patch.to_string();
    let target = resource(object);
    let name = object["metadata"]["name"].as_str().unwrap();
    cluster.kubectl(&["patch", &target, name, &namespace_flag, &kind, "--patch", &patch]).run()
}

/// Returns the object's resource as kubectl accepts it: `kind.version.group`.
fn resource(object: &Value) -> String {
    let api = object["apiVersion"].as_str().unwrap();
    let (group, version) = api.split_once('/').unwrap();
    format!("{}.{version}.{group}", object["kind"].as_str().unwrap())
}

/// One kind for each shape of injection: a section, a list and a reference.
const KINDS: [&str; 3] = ["PerconaXtraDBCluster", "Cluster", "MariaDB"];

/// Gets the stored object directly from the API, because kubectl would take as long as the write
/// itself.
pub(crate) fn get_stored(cluster: &TestCluster, object: &Value) -> Value {
    let [version, kind, name] =
        [&object["apiVersion"], &object["kind"], &object["metadata"]["name"]]
            .map(|it| it.as_str().unwrap());
    let plural = kind.to_lowercase() + "s";
    cluster.get(&format!("/apis/{version}/namespaces/{NAMESPACE}/{plural}/{name}"))
}

pub(crate) fn delete_database(cluster: &TestCluster, object: &Value) {
    let name = object["metadata"]["name"].as_str().unwrap();
    let namespace_flag = format!("--namespace={NAMESPACE}");
    cluster.kubectl(&["delete", &resource(object), name, &namespace_flag]).succeeds();
}

/// Asserts that an object has not changed since backups were first injected.
fn assert_unchanged(case: &str, before: &Value, after: &Value) {
    assert_eq!(after["spec"], before["spec"], "{case}");
    for key in ["generation", "uid"] {
        assert_eq!(after["metadata"][key], before["metadata"][key], "{case}");
    }
}

pub(crate) fn injected_backups_survive_every_write_method(cluster: &TestCluster) {
    let fixture = BackupFixture::start(cluster);
    println!("kind | method | rounds | generation");
    for object in KINDS.map(|kind| minimal_database(kind, "cluster1")) {
        for (method, write) in WRITE_METHODS {
            let case = format!("{} by {method}", object["kind"]);
            let verb = if *method == "client-side apply" { "apply" } else { "create" };
            let output = match *method {
                "server-side apply by two managers" => write(cluster, &object, 0),
                _ => send(cluster, &[verb], &object),
            };
            assert_eq!(output.code, Some(0), "{case}: {}", output.describe());
            let before = get_stored(cluster, &object);
            let annotated = before["metadata"]["annotations"][INJECTED_ANNOTATION].is_string();
            assert!(annotated, "{case}: {before}");
            for round in 0..ROUNDS {
                let output = write(cluster, &object, round);
                assert_eq!(output.code, Some(0), "{case}, {round}: {}", output.describe());
                assert_unchanged(&case, &before, &get_stored(cluster, &object));
            }
            println!("{case} | {ROUNDS} | {}", before["metadata"]["generation"]);
            delete_database(cluster, &object);
        }
        check_helm_upgrades(cluster, &object);
    }
    drop(fixture);
}

/// Installs a chart that contains the database, and upgrades it repeatedly.
fn check_helm_upgrades(cluster: &TestCluster, object: &Value) {
    let chart = cluster.dir().join("database");
    let templates = chart.join("templates");
    std::fs::create_dir_all(&templates).unwrap();
    let chart_yaml = "apiVersion: v2\nname: database\nversion: 0.1.0\n";
    std::fs::write(chart.join("Chart.yaml"), chart_yaml).unwrap();
    let mut manifest = object.clone();
    manifest["metadata"]["annotations"] = json!({"round": "{{ .Release.Revision }}"});
    std::fs::write(templates.join("database.yaml"), manifest.to_string()).unwrap();
    let path = chart.to_str().unwrap();
    let namespace_flag = format!("--namespace={NAMESPACE}");
    installation::run_helm(cluster, &["install", "database", path, &namespace_flag]);
    let case = format!("{} by helm upgrade", object["kind"]);
    let before = get_stored(cluster, object);
    assert!(before["metadata"]["annotations"][INJECTED_ANNOTATION].is_string(), "{case}: {before}");
    for _ in 0..ROUNDS {
        installation::run_helm(cluster, &["upgrade", "database", path, &namespace_flag]);
        assert_unchanged(&case, &before, &get_stored(cluster, object));
    }
    println!("{case} | {ROUNDS} | {}", before["metadata"]["generation"]);
    installation::run_helm(cluster, &["uninstall", "database", &namespace_flag]);
}
