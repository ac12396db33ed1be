//! Helpers for installing firebreak, listing what an installation leaves in the cluster, and
//! removing it.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use firebreak::api::policy::{GROUP, VERSION};
use firebreak::cli::inputs::manifest::ManifestReader;
use serde_json::Value;

use crate::harness::{TestCluster, helm, until};

pub(crate) const INSTALL: &str = "manifests/install.yaml";

/// Runs `helm`, asserts that it succeeds, and returns its stdout.
pub(crate) fn run_helm(cluster: &TestCluster, arguments: &[&str]) -> String {
    let output = helm_output(cluster, arguments);
    let err = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "helm {}: {err}", arguments.join(" "));
    String::from_utf8_lossy(&output.stdout).into_owned()
}

/// Runs Helm, which may fail.
pub(crate) fn helm_output(cluster: &TestCluster, arguments: &[&str]) -> Output {
    let home = cluster.dir().join("helm");
    let mut command = Command::new(helm());
    command.arg("--kubeconfig").arg(cluster.kubeconfig()).args(arguments).env("HOME", home);
    command.output().expect("helm should start")
}

/// Returns the names of all objects of the kinds that an installation could leave behind.
pub(crate) fn all_objects(cluster: &TestCluster) -> BTreeSet<String> {
    let kinds = "namespaces,clusterroles,clusterrolebindings,customresourcedefinitions,\
                 mutatingwebhookconfigurations,validatingwebhookconfigurations,deployments,replicasets,pods,services,serviceaccounts,\
                 configmaps,secrets,leases,roles,rolebindings,poddisruptionbudgets,networkpolicies,resourcequotas,\
                 validatingadmissionpolicies,validatingadmissionpolicybindings";
    let get = [
        "get",
        kinds,
        "--all-namespaces",
        "--no-headers",
        "--output=custom-columns=:kind,:metadata.namespace,:metadata.name",
    ];
    let text = cluster.kubectl(&get).succeeds();
    text.lines().map(|line| line.split_whitespace().collect::<Vec<_>>().join(" ")).collect()
}

/// Returns those of [`all_objects`] that belong to firebreak.
pub(crate) fn firebreak_objects(cluster: &TestCluster) -> BTreeSet<String> {
    let all = all_objects(cluster).into_iter();
    all.filter(|name| name.contains("firebreak")).collect()
}

/// Parses YAML documents into objects by kind and name. An embedded `config.yaml` is parsed too.
pub(crate) fn objects(text: &str) -> BTreeMap<(String, String), Value> {
    let reading = ManifestReader::default().read_text("documents", text);
    assert!(reading.failures.is_empty(), "{:?}", reading.failures);
    let objects = reading.manifests.into_iter().map(|it| {
        let reference = it.object.reference().clone();
        let mut value = it.object.value().clone();
        normalize_numbers(&mut value);
        let config = value.pointer("/data/config.yaml").and_then(Value::as_str);
        let config =
            config.map(|text| firebreak::base::yaml::read(text, 1 << 20).remove(0).unwrap().value);
        if let Some(config) = config {
            value["data"]["config.yaml"] = config;
        }
        ((reference.kind, reference.name), value)
    });
    objects.collect()
}

/// Converts all numbers to floats, because the API server does not distinguish 1.0 from 1.
fn normalize_numbers(value: &mut Value) {
    match value {
        Value::Number(number) => {
            if let Some(number) = number.as_f64() {
                *value = number.into();
            }
        }
        Value::Array(items) => items.iter_mut().for_each(normalize_numbers),
        Value::Object(fields) => fields.values_mut().for_each(normalize_numbers),
        Value::Null | Value::Bool(_) | Value::String(_) => {}
    }
}

/// Removes what is left of an installation. The API server deletes all objects of a CRD before the
/// CRD itself, and retries with backoff while the kind is not served yet.
pub(crate) fn remove(cluster: &TestCluster) {
    wait_crds_listable(cluster);
    let file = path(INSTALL);
    let delete = ["delete", "-f", &file, "--ignore-not-found", "--timeout=5m"];
    // The first attempt leaves the CRDs, and deletes the admission policy that keeps them.
    until("the installation is gone, with its CRDs", || {
        let output = cluster.kubectl(&delete).run();
        if output.code == Some(0) { Ok(()) } else { Err(output.describe()) }
    });
}

/// Waits until each firebreak kind that has a CRD can be listed. A CRD that is deleted before its
/// storage is ready takes minutes to be finalized.
pub(crate) fn wait_crds_listable(cluster: &TestCluster) {
    until("firebreak's kinds can be listed", || {
        let crds = cluster.list("/apis/apiextensions.k8s.io/v1/customresourcedefinitions");
        let specs = crds.iter().map(|it| &it["spec"]);
        let mut firebreak_specs = specs.filter(|it| it["group"] == GROUP);
        firebreak_specs.try_for_each(|kind| {
            let plural = kind["names"]["plural"].as_str().expect("the CRD should have a plural");
            let path = format!("/apis/{GROUP}/{VERSION}/{plural}");
            cluster.request("GET", &path, None).map(drop)
        })
    });
}

/// Returns the absolute path of a file in the repository.
pub(crate) fn path(name: &str) -> String {
    let path: PathBuf = Path::new(env!("CARGO_MANIFEST_DIR")).join(name);
    path.to_string_lossy().into_owned()
}
