//! Tests that `kubectl apply` and `firebreak check` give the same verdict for the same file.

use std::collections::BTreeMap;
use std::path::Path;
use std::process::Command;
use std::sync::Arc;

use firebreak::admit::view::View;
use firebreak::base::object::Object;
use firebreak::cli::inputs::examples;
use firebreak::cli::inputs::manifest::ManifestReader;
use firebreak::guard::policy::BUILT_IN_POLICIES;
use firebreak::guard::policy::PolicySet;
use firebreak::model::inventory::{Inventory, Origin};
use firebreak::server::webhook::handlers::ValidatingWebhook;
use serde_json::Value;

use crate::harness::webhook::with_max_timeouts;
use crate::harness::{TestCluster, firebreak};
use crate::tiers::by_tier;

/// Examples that the API server rejects before calling any webhook if the real CRDs are installed,
/// each with its error.
const REJECTED_BY_API_SERVER: [(&str, &str); 3] = [
    ("examples/cnpg-proposal/cnpg-primary-failure.yaml", r#"unknown field "spec.scheduler""#),
    ("examples/eql-cnpg/pod-shutdown.yaml", r#"unknown field "spec.scheduler""#),
    ("examples/pake/chaos-pod-kill-manual.yaml", "metadata.ownerReferences.uid: Invalid value"),
];

/// Returns a webhook for the example cluster, with its clock fixed at the time of the recording.
pub(crate) fn example_guard() -> ValidatingWebhook {
    let world: Vec<Object> = examples::world().unwrap().into_iter().map(|it| it.object).collect();
    let policies = ManifestReader::default().read_text("policies", BUILT_IN_POLICIES).manifests;
    let policies: Vec<Object> = policies.into_iter().map(|it| it.object).collect();
    let view = View {
        inventory: Inventory::from_objects(&world, Origin::Recorded).into(),
        policies: PolicySet::compile(&policies).unwrap().into(),
    };
    ValidatingWebhook::new(Arc::new(view), Arc::new(examples::now))
}

/// Runs `firebreak check` on all examples. Returns, by file, the decision and the reason and
/// message of each violation.
fn cli_verdicts() -> BTreeMap<String, (String, Vec<[String; 2]>)> {
    let output = Command::new(firebreak())
        .current_dir(env!("CARGO_MANIFEST_DIR"))
        .args(["check", "examples", "--world", "examples/world", "--now", examples::NOW])
        .args(["--as", "engineer", "--as-group", "system:authenticated", "--format", "json"])
        .output()
        .unwrap();
    let report: Value = serde_json::from_slice(&output.stdout).unwrap();
    let row = |result: &Value| {
        let violations = result["violations"].as_array().into_iter().flatten();
        let unexempted = violations.filter(|it| it["exemptedBy"].is_null());
        let messages = unexempted.map(|it| [text(&it["reason"]), text(&it["message"])]);
        let decision = text(&result["decision"]);
        (text(&result["source"]["file"]), (decision, messages.collect()))
    };
    report["results"].as_array().unwrap().iter().map(row).collect()
}

pub(crate) fn api_server_and_cli_agree_on_every_example(cluster: &TestCluster) {
    cluster.install_crds();
    cluster.grant_cluster_admin("engineer");
    let objects = examples::world().unwrap().into_iter().map(|it| it.object);
    objects
        .filter(|it| it.is("", "Namespace"))
        .for_each(|it| cluster.ensure_namespace(&it.reference().name));
    // The namespace of the playground's experiment.
    cluster.ensure_namespace("experiments");
    let guard = cluster.start_in_process_guard(example_guard());
    let _registered = cluster.register(
        with_max_timeouts("webhooks.yaml"),
        guard.balancer.port(),
        Some(&guard.ca),
    );
    let mut verdicts = cli_verdicts();
    verdicts.retain(|file, _| !file.ends_with(".review.yaml"));
    assert!(verdicts.len() > 60, "only {} examples", verdicts.len());
    let mismatches: Vec<String> = verdicts
        .iter()
        .step_by(by_tier(4, 1))
        .filter_map(|(file, (decision, messages))| mismatch(cluster, file, decision, messages))
        .collect();
    assert!(mismatches.is_empty(), "{}:\n{}", mismatches.len(), mismatches.join("\n"));
}

/// Describes how the result of `kubectl create` differs from the CLI's verdict, if it does.
fn mismatch(
    cluster: &TestCluster,
    file: &str,
    decision: &str,
    violations: &[[String; 2]],
) -> Option<String> {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(file);
    let create = ["create", "--dry-run=server", "-f", path.to_str().unwrap()];
    let output = cluster.kubectl(&create).impersonate("engineer").run();
    let denied = output.code != Some(0);
    let is_rejected = |(name, error): &(&str, &str)| *name == file && output.stderr.contains(error);
    if REJECTED_BY_API_SERVER.iter().any(is_rejected) {
        return None;
    }
    let missing: Vec<&[String; 2]> = violations
        .iter()
        .filter(|[reason, message]| denied && !is_reported(reason, message, &output.stderr))
        .collect();
    let agrees = denied == (decision == "Deny") && missing.is_empty();
    (!agrees).then(|| {
        format!("{file}: {decision}, missing from the denial: {missing:?}\n{}", output.describe())
    })
}

/// Whether a denial has a violation. It counts those of a limit that many workloads violate, and gives examples.
fn is_reported(reason: &str, message: &str, denial: &str) -> bool {
    let counts_them = |line: &str| {
        line.trim_start().starts_with(reason)
            && line.contains(": violated ")
            && line.ends_with("for example:")
    };
    denial.contains(reason) && (denial.contains(message) || denial.lines().any(counts_them))
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}
