//! Tests the recommended values, their overlay, and the values for GKE Autopilot.

use serde_json::{Value, json};

use crate::harness::TestCluster;
use crate::manifests::install::{render_chart, take_pod_annotations};
use crate::support::installation::{objects, path, run_helm};

fn values(name: &str) -> String {
    format!("--values={}", path(&format!("manifests/chart/values-{name}.yaml")))
}

pub(crate) fn check_chart(cluster: &TestCluster) {
    let recommended = values("recommended");
    // Only Helm deletes CRDs by itself.
    let mut chart = render_chart(cluster, &[&recommended, "--set=crds.keep=false"]);
    let mut overlay =
        objects(&cluster.kubectl(&["kustomize", &path("overlays/recommended")]).succeeds());
    overlay.retain(|(kind, _), _| kind != "Namespace");
    take_pod_annotations(&mut chart);
    take_pod_annotations(&mut overlay);
    assert_eq!(chart.keys().collect::<Vec<_>>(), overlay.keys().collect::<Vec<_>>());
    for (name, object) in &chart {
        assert_eq!(*object, overlay[name]);
    }

    let autopilot = render_chart(cluster, &[&recommended, &values("gke-autopilot")]);
    assert!(chart.values().any(is_rejected_by_autopilot));
    for (name, object) in &autopilot {
        assert!(!is_rejected_by_autopilot(object), "{name:?}");
    }
    let confinement =
        &autopilot[&("ValidatingAdmissionPolicy".to_owned(), "firebreak-confinement".to_owned())];
    for resource in ["podchaos", "schedules", "chaosengines", "scheduledbackups", "clusters"] {
        assert!(resources(confinement).any(|confined| confined == resource), "{resource}");
    }

    let opened = render_chart(cluster, &["--set=networkPolicy.egressPorts={9000,80}"]);
    let egress = &opened[&("NetworkPolicy".to_owned(), "firebreak".to_owned())]["spec"]["egress"];
    assert_eq!(egress[1]["ports"][0]["port"], json!(443.0));
    assert_eq!(egress[2], json!({"ports": [{"port": 9000.0, "protocol": "TCP"}]}));
    assert_eq!(egress[3]["to"][1]["ipBlock"]["except"], json!(["169.254.0.0/16"]));
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

/// Returns the resources that an admission policy or a webhook configuration matches.
fn resources(object: &Value) -> impl Iterator<Item = &Value> {
    items(&object["webhooks"])
        .flat_map(|webhook| items(&webhook["rules"]))
        .chain(items(&object["spec"]["matchConstraints"]["resourceRules"]))
        .flat_map(|rule| items(&rule["resources"]))
}

fn is_rejected_by_autopilot(object: &Value) -> bool {
    let rejected =
        ["*", "certificatesigningrequests", "nodes", "persistentvolumes", "tokenreviews"];
    object["kind"] != "ValidatingWebhookConfiguration"
        && resources(object).any(|resource| rejected.iter().any(|name| resource == name))
}

/// Upgrades a release to the recommended values, with its own values, and to those for Autopilot.
pub(crate) fn check_upgrades(cluster: &TestCluster, chart: &str) {
    let upgrade = |flags: &[&str]| {
        run_helm(
            cluster,
            &[&["upgrade", "firebreak", chart, "--namespace=firebreak"], flags].concat(),
        );
    };
    upgrade(&[&values("recommended")]);
    upgrade(&["--reuse-values"]);
    cluster.kubectl(&["get", "clusterrole", "firebreak-run-access"]).succeeds();
    upgrade(&[&values("recommended"), &values("gke-autopilot")]);
    // Simulated nodes cannot run the hook that comes with runs.
    upgrade(&["--reset-values"]);
}
