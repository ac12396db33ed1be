//! A run starts only if its author may do what it does. No policy asks for that in these tests.

use serde_json::{Value, json};

use super::{TIMEOUT, native};
use crate::support::objects::{blast_radius_policy, resource};
use crate::support::run_cluster::{GROUP, RUN, RunCluster, clock, lead};

const FLUX: &str = "system:serviceaccount:flux-system:kustomize-controller";
const EXTERNAL: &str = r#"["system:authenticated","firebreak:external-identity"]"#;

/// Returns a cluster whose experiment in `db` has this author, and targets the namespace `target`.
fn cluster_with(author: Option<&str>, groups: Option<&str>, target: &str) -> RunCluster {
    let mut spec = native();
    spec["workload"]["namespace"] = json!(target);
    let cluster = RunCluster::new(&spec);
    cluster.add_namespace("shop", &native());

    let annotations =
        json!({"firebreak.dev/author": author, "firebreak.dev/author-groups": groups});
    let patch = json!({"metadata": {"annotations": annotations}});
    cluster.patch(&format!("{GROUP}/namespaces/db/sanctionedexperiments/drill"), &patch);
    cluster
}

fn trust_db(cluster: &RunCluster) {
    let fields = json!({"metadata": {"annotations": {"firebreak.dev/trusted-namespaces": "db"}}});
    cluster.create(resource("v1", "Namespace", "shop", &fields));
}

async fn run(cluster: &RunCluster) -> Value {
    cluster.create_run(&json!({"experiment": "drill"}));
    lead(&cluster.scheduler(&clock()), TIMEOUT, || cluster.phase() == "Closed").await;
    cluster.status(RUN)
}

async fn assert_denied(cluster: &RunCluster, message: &str) {
    let status = run(cluster).await;
    assert_eq!([&status["outcome"], &status["reason"]], ["Skipped", "Denied"], "{status}");
    assert!(status["message"].as_str().unwrap().contains(message), "{status}");
    assert!(cluster.pod_deletions().is_empty());

    // Probes start with pre-flight, and act for the author too.
    assert!(cluster.history().iter().all(|change| change.object["status"]["phase"] != "Preflight"));
}

async fn assert_passes(cluster: &RunCluster) {
    let status = run(cluster).await;
    assert_eq!(status["outcome"], "Passed", "{status}");
}

#[tokio::test(start_paused = true)]
async fn run_is_skipped_if_its_author_lacks_a_permission_in_any_namespace() {
    for target in ["db", "shop"] {
        let cluster = cluster_with(Some("eve"), None, target);
        trust_db(&cluster);
        assert_denied(&cluster, &format!("eve may not delete pods in namespace {target}")).await;

        assert_passes(&cluster_with(Some("ann"), None, target)).await;
    }
}

#[tokio::test(start_paused = true)]
async fn run_is_skipped_if_its_author_is_unknown() {
    assert_denied(&cluster_with(None, None, "db"), "its author was not recorded").await;
}

#[tokio::test(start_paused = true)]
async fn gitops_controller_needs_the_consent_of_another_namespace() {
    assert_denied(&cluster_with(Some(FLUX), None, "shop"), "namespace shop has not consented")
        .await;
    assert_passes(&cluster_with(Some(FLUX), None, "db")).await;

    let annotated = cluster_with(Some(FLUX), None, "shop");
    trust_db(&annotated);
    assert_passes(&annotated).await;

    let listed = cluster_with(Some(FLUX), None, "shop");
    let spec = json!({"enforcement": "Audit", "teams": {"trustedNamespaces": ["db"]}});
    listed.create(blast_radius_policy("watching", &spec));
    assert_passes(&listed).await;
}

#[tokio::test(start_paused = true)]
async fn admission_vouches_for_an_external_identity_only_where_it_is_welcome() {
    assert_passes(&cluster_with(Some("iam"), Some(EXTERNAL), "db")).await;
    assert_denied(&cluster_with(Some("iam"), Some(EXTERNAL), "shop"), "iam may not delete").await;

    let trusted = cluster_with(Some("iam"), Some(EXTERNAL), "shop");
    trust_db(&trusted);
    assert_passes(&trusted).await;
}

#[tokio::test(start_paused = true)]
async fn run_waits_while_its_author_cannot_be_checked() {
    let recovering = cluster_with(Some("ann"), None, "db");
    recovering.fail_access_reviews(3);
    assert_passes(&recovering).await;

    let failing = cluster_with(Some("ann"), None, "db");
    failing.fail_access_reviews(usize::MAX);
    assert_denied(&failing, "its author was not checked").await;
}
