//! Tests the chart's values: those that leave a guard out, those that it refuses, and those for GKE Autopilot.

use serde_json::{Value, json};

use crate::harness::TestCluster;
use crate::manifests::install::{Objects, render_chart, render_component, take_pod_annotations};
use crate::support::installation::{INSTALL, helm_output, objects, path, run_helm};

/// The value that leaves a guard out, and the component that does the same.
const OPT_OUTS: [(&str, &str); 4] = [
    ("webhooks.guardPods", "without-guard-pods"),
    ("webhooks.guardData", "without-guard-data"),
    ("rbac.keepVolumes", "without-kept-volumes"),
    ("runs.byLabel", "without-runs"),
];

fn values(name: &str) -> String {
    format!("--values={}", path(&format!("manifests/chart/values-{name}.yaml")))
}

pub(crate) fn check_chart(cluster: &TestCluster) {
    let chart = render_chart(cluster, &[]);
    assert_matches_manifests(chart.clone(), &std::fs::read_to_string(path(INSTALL)).unwrap());

    for (value, component) in OPT_OUTS {
        let without = render_chart(cluster, &[&format!("--set={value}=false")]);
        assert!(without.len() < chart.len(), "{value}");
        assert_matches_manifests(without, &render_component(cluster, component));
    }

    check_refusals(cluster);
    check_autopilot(cluster, &chart);
    check_egress(cluster);
}

fn assert_matches_manifests(mut chart: Objects, manifests: &str) {
    let mut expected = objects(manifests);
    expected.retain(|(kind, _), _| kind != "Namespace");
    for ((kind, _), object) in &mut expected {
        if kind == "CustomResourceDefinition" {
            object["metadata"]["annotations"]["helm.sh/resource-policy"] = json!("keep");
        }
    }

    take_pod_annotations(&mut chart);
    take_pod_annotations(&mut expected);
    assert_eq!(chart.keys().collect::<Vec<_>>(), expected.keys().collect::<Vec<_>>());
    for (name, object) in &chart {
        assert_eq!(*object, expected[name]);
    }
}

fn check_refusals(cluster: &TestCluster) {
    let refusal = |flag: &str| {
        let chart = path("manifests/chart");
        let output = helm_output(cluster, &["template", &chart, "--kube-version=1.30.0", flag]);
        assert!(!output.status.success(), "{flag} was accepted");
        String::from_utf8_lossy(&output.stderr).into_owned()
    };

    for value in ["replica", "webhooks.guardDeletions", "runs.enabled", "config.clientAuthority"] {
        let error = refusal(&format!("--set={value}=true"));
        assert!(error.contains(&value.replace('.', "/")), "{error}");
        assert!(error.contains("docs/upgrading.md"), "{error}");
    }
    for setting in ["rbac.confine=false", "webhooks.matchConditions=false"] {
        let error = refusal(&format!("--set={setting}"));
        assert!(error.contains(&format!("{setting} is no longer supported")), "{error}");
    }

    let error = refusal("--kube-version=1.29.9");
    assert!(error.contains("requires kubeVersion"), "{error}");
    for managed in ["v1.30.2-eks-1552ad0", "v1.30.5-gke.1014001", "v1.30.4+k3s1"] {
        let chart = render_chart(cluster, &["--kube-version", managed]);
        let confinement = ("ValidatingAdmissionPolicy".into(), "firebreak-confinement".into());
        assert!(chart.contains_key(&confinement), "{managed}");
    }
}

fn check_autopilot(cluster: &TestCluster, chart: &Objects) {
    let autopilot = render_chart(cluster, &[&values("gke-autopilot")]);
    assert!(chart.values().any(is_rejected_by_autopilot));
    for (name, object) in &autopilot {
        assert!(!is_rejected_by_autopilot(object), "{name:?}");
    }
    let confinement =
        &autopilot[&("ValidatingAdmissionPolicy".to_owned(), "firebreak-confinement".to_owned())];
    for resource in ["podchaos", "schedules", "chaosengines", "scheduledbackups", "clusters"] {
        assert!(resources(confinement).any(|confined| confined == resource), "{resource}");
    }
}

fn check_egress(cluster: &TestCluster) {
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

/// Upgrades a release with its own values, to those for Autopilot, and to those with which an uninstall leaves nothing.
pub(crate) fn check_upgrades(cluster: &TestCluster, chart: &str) {
    let upgrade = |flags: &[&str]| {
        run_helm(
            cluster,
            &[&["upgrade", "firebreak", chart, "--namespace=firebreak"], flags].concat(),
        );
    };
    upgrade(&["--reuse-values"]);
    cluster.kubectl(&["get", "clusterrole", "firebreak-run-access"]).succeeds();
    upgrade(&[&values("gke-autopilot")]);
    // Simulated nodes cannot run the hook that comes with runs.
    upgrade(&["--set=runs.byLabel=false,crds.keep=false"]);
}
