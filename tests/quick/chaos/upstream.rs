//! The chaos tools' own manifests. Each must be readable, unless the tool itself would reject it.

use std::path::{Path, PathBuf};

use firebreak::base::object::Object;
use firebreak::base::yaml;
use firebreak::chaos;
use firebreak::chaos::{Lifetime, ReferencedObjects};

use crate::support::upstream;

/// A document that is expected to be unreadable: part of its path, and the reason.
type ExpectedError = (&'static str, &'static str);

/// Loads the manifests of `tool`. Panics if there are none.
fn manifests(tool: &str) -> Vec<(PathBuf, Object)> {
    let directory = upstream::require().join(tool);
    let files = files(&directory).into_iter().filter(|path| {
        let extension = path.extension().and_then(|extension| extension.to_str());
        matches!(extension, Some("yaml" | "yml" | "json"))
    });
    let manifests: Vec<_> = files.flat_map(|path| objects(&path)).collect();
    assert!(!manifests.is_empty(), "no manifests in {}", directory.display());
    manifests
}

fn files(directory: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(directory).unwrap();
    let mut paths: Vec<PathBuf> = entries.map(|entry| entry.unwrap().path()).collect();
    paths.sort();
    let found = |path: PathBuf| {
        if path.is_dir() { files(&path) } else { vec![path] }
    };
    paths.into_iter().flat_map(found).collect()
}

/// Files that contain an invalid YAML document, and the expected error.
const INVALID_YAML: &[ExpectedError] = &[(
    "portal_2a_litmus_crds.yaml",
    "quoted string continues on this line, expected deeper indentation than its key",
)];

fn objects(path: &Path) -> Vec<(PathBuf, Object)> {
    let text = std::fs::read_to_string(path).unwrap();
    let expected_error = INVALID_YAML.iter().find(|(file, _)| path.ends_with(file));
    let documents = yaml::read(&text, yaml::MAX_DOCUMENT_BYTES).into_iter();
    let values = documents.filter_map(|document| match (document, expected_error) {
        (Ok(document), _) => Some(document.value),
        (Err(error), Some((_, reason))) if error.message == *reason => None,
        (Err(error), _) => panic!("{}: {error:?}", path.display()),
    });
    let objects = values.filter_map(|value| Object::new(value).ok());
    objects.map(|object| (path.to_owned(), object.in_namespace("default"))).collect()
}

/// Reads every chaos object of a tool, and returns how many were read.
fn read_all(tool: &str, expected_errors: &[ExpectedError]) -> usize {
    let mut read = 0;
    for (path, object) in manifests(tool) {
        let path = path.display().to_string();
        let reason = expected_errors.iter().find(|(part, _)| path.contains(part));
        match (chaos::read(&object, ReferencedObjects::NONE), reason) {
            (Ok(Some(_)), None) => read += 1,
            (Ok(None), None) | (Err(_), Some(_)) => {}
            (Err(error), None) => panic!("{path}: {error}"),
            (Ok(_), Some((_, reason))) => {
                panic!("{path} was read, but should have failed: {reason}")
            }
        }
    }
    read
}

#[test]
#[ignore = "needs upstream"]
fn every_chaos_mesh_example_is_read() {
    let read = read_all("chaos-mesh/examples", &[]);
    assert!(read >= 28, "{read}");
}

#[test]
#[ignore = "needs upstream"]
fn tool_installation_manifests_are_not_chaos() {
    let argo = manifests("argo").into_iter();
    for (path, object) in argo.chain(manifests("litmus/crds")) {
        let read = chaos::read(&object, ReferencedObjects::NONE);
        assert_eq!(read, Ok(None), "{}", path.display());
    }
}

const UNTARGETED: &str = "the target is empty";

/// Published engines without a target, which Litmus also refuses to run.
const WITHOUT_TARGET: &[ExpectedError] = &[
    ("engines/disk-fill.yaml", UNTARGETED),
    ("engines/pod-", UNTARGETED),
    ("engines/spring-boot-", UNTARGETED),
];

#[test]
#[ignore = "needs upstream"]
fn every_litmus_engine_is_read_or_lacks_a_target() {
    let read = read_all("litmus/engines", WITHOUT_TARGET);
    assert!(read >= 15, "{read}");
}

#[test]
#[ignore = "needs upstream"]
fn every_litmus_engine_is_read_once_it_has_a_target() {
    let mut read = 0;
    for (path, object) in manifests("litmus/engines") {
        let mut value = object.value().clone();
        if let Some(spec) = value.pointer_mut("/spec") {
            spec["appinfo"] = serde_json::json!({
                "appns": "db", "applabel": "app=pg", "appkind": "statefulset"
            });
        }
        let engine = Object::new(value).unwrap();
        let experiment = chaos::read(&engine, ReferencedObjects::NONE)
            .unwrap_or_else(|e| panic!("{}: {e}", path.display()));
        assert!(experiment.is_some(), "{}", path.display());
        read += 1;
    }
    assert!(read > 30, "{read}");
}

#[test]
#[ignore = "needs upstream"]
fn litmus_chaos_experiments_have_no_faults_and_are_accepted() {
    for (path, object) in manifests("litmus/experiments") {
        let experiment = chaos::read(&object, ReferencedObjects::NONE).unwrap().unwrap();
        assert!(experiment.faults.is_empty(), "{}", path.display());
        let errors = &experiment.refusals;
        assert!(errors.is_empty(), "{}: {errors:?}", path.display());
    }
}

#[test]
#[ignore = "needs upstream"]
fn every_litmus_engine_is_accepted_with_published_experiments() {
    let experiments = manifests("litmus/experiments");
    let experiments: Vec<Object> = experiments.into_iter().map(|(_, it)| it).collect();
    let referenced = ReferencedObjects::of(&experiments);
    for (path, object) in manifests("litmus/engines") {
        let path = path.display().to_string();
        let mut value = object.value().clone();
        value["metadata"]["namespace"] = "default".into();
        value["spec"]["appinfo"] = serde_json::json!({
            "appns": "db", "applabel": "app=pg", "appkind": "statefulset"
        });
        let read = chaos::read(&Object::new(value).unwrap(), &referenced).unwrap();
        let errors = read.unwrap().refusals;
        assert!(errors.is_empty(), "{path}: {errors:?}");
    }
}

/// Published faults, and the default duration in seconds that is built into each.
const PUBLISHED: &[(&str, u64)] = &[
    ("aws-az-chaos", 30),
    ("aws-ssm-chaos-by-id", 60),
    ("aws-ssm-chaos-by-tag", 60),
    ("azure-disk-loss", 30),
    ("azure-instance-stop", 30),
    ("container-kill", 20),
    ("disk-fill", 60),
    ("docker-service-kill", 90),
    ("ebs-loss-by-id", 30),
    ("ebs-loss-by-tag", 30),
    ("ec2-stop-by-id", 30),
    ("ec2-stop-by-tag", 30),
    ("gcp-vm-disk-loss", 30),
    ("gcp-vm-disk-loss-by-label", 30),
    ("gcp-vm-instance-stop", 30),
    ("gcp-vm-instance-stop-by-label", 30),
    ("k6-loadgen", 30),
    ("kubelet-service-kill", 90),
    ("node-cpu-hog", 30),
    ("node-drain", 60),
    ("node-io-stress", 120),
    ("node-memory-hog", 60),
    ("node-poweroff", 30),
    ("node-restart", 30),
    ("node-taint", 60),
    ("pod-autoscaler", 60),
    ("pod-cpu-hog", 60),
    ("pod-cpu-hog-exec", 60),
    ("pod-delete", 30),
    ("pod-dns-error", 60),
    ("pod-dns-spoof", 60),
    ("pod-http-latency", 60),
    ("pod-http-modify-body", 60),
    ("pod-http-modify-header", 60),
    ("pod-http-reset-peer", 60),
    ("pod-http-status-code", 60),
    ("pod-io-stress", 120),
    ("pod-memory-hog", 60),
    ("pod-memory-hog-exec", 30),
    ("pod-network-corruption", 60),
    ("pod-network-duplication", 60),
    ("pod-network-latency", 60),
    ("pod-network-loss", 60),
    ("pod-network-partition", 30),
    ("pod-network-rate-limit", 60),
    ("rds-instance-stop", 30),
    ("spring-boot-app-kill", 30),
    ("spring-boot-cpu-stress", 30),
    ("spring-boot-exceptions", 30),
    ("spring-boot-faults", 30),
    ("spring-boot-latency", 30),
    ("spring-boot-memory-stress", 30),
    ("vmware-vm-poweroff", 30),
];

/// Builds an engine that specifies only its target.
fn minimal_engine(name: &str) -> Object {
    let env = serde_json::json!([{"name": "TARGET_PODS", "value": "pg-0"}]);
    Object::new(serde_json::json!({
        "apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosEngine",
        "metadata": {"name": "x", "namespace": "default"},
        "spec": {
            "appinfo": {"appns": "db", "applabel": "app=pg", "appkind": "statefulset"},
            "experiments": [{"name": name, "spec": {"components": {"env": env}}}]
        }
    }))
    .unwrap()
}

fn duration_seconds(name: &str, referenced: &ReferencedObjects) -> Option<u64> {
    let read = chaos::read(&minimal_engine(name), referenced);
    let read = read.unwrap_or_else(|error| panic!("{name}: {error}"));
    match read.unwrap().faults[0].lifetime {
        Lifetime::For(duration) => Some(duration.as_secs()),
        Lifetime::Forever => None,
        Lifetime::Instant | Lifetime::Never => panic!("{name}"),
    }
}

#[test]
#[ignore = "needs upstream"]
fn default_durations_match_the_litmus_hub() {
    let experiments = manifests("litmus/experiments");
    let mut names: Vec<String> = Vec::new();
    for (_, chaos_experiment) in &experiments {
        let name = chaos_experiment.reference().name.as_str();
        let builtin = PUBLISHED.iter().find(|(published, _)| *published == name);
        let (_, builtin) = builtin.unwrap_or_else(|| panic!("{name} is missing from PUBLISHED"));
        let env = chaos_experiment.spec().get("definition").get("env");
        let set = env.items().unwrap().into_iter().find_map(|item| {
            let is_duration = item.get("name").string() == Ok(Some("TOTAL_CHAOS_DURATION"));
            let value = item.get("value").string().ok()??;
            is_duration.then(|| value.parse::<u64>().unwrap())
        });
        let factor = if name == "node-drain" { 2 } else { 1 };
        let ends = name != "node-poweroff";
        let alone = set.unwrap_or(*builtin).max(*builtin) * factor;
        assert_eq!(
            duration_seconds(name, ReferencedObjects::NONE),
            ends.then_some(alone),
            "{name} without its ChaosExperiment"
        );
        let referenced = ReferencedObjects::of(std::slice::from_ref(chaos_experiment));
        let defined = set.unwrap_or(*builtin) * factor;
        assert_eq!(duration_seconds(name, &referenced), ends.then_some(defined), "{name}");
        names.push(name.to_owned());
    }
    names.sort();
    let published: Vec<&str> = PUBLISHED.iter().map(|(name, _)| *name).collect();
    assert_eq!(names, published);
}
