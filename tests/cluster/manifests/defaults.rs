//! The plainest installation by each route guards the cluster, and its removal keeps the policies and the records.
//!
//! The nodes only simulate firebreak's pods. A local process takes their place, with the installed settings, roles and webhooks.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::guard::deletions::Fixture;
use crate::harness::access::write_file;
use crate::harness::balancer::Balancer;
use crate::harness::replicas::ReplicaSettings;
use crate::harness::{TestCluster, until, within};
use crate::support::guarded::{GuardedCluster, SYNC_TIMEOUT};
use crate::support::installation::{firebreak_objects, path, run_helm};
use crate::support::runbook::run_shell;
use crate::support::sandbox::ensure;

const KILL_EVERY_MEMBER: &str = r#"{"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
    "metadata": {"name": "all", "namespace": "votes"},
    "spec": {"action": "pod-kill", "mode": "all", "selector": {"labelSelectors": {"app": "etcd"}}}}"#;

const OWN_POLICY: &str = "
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: own}
spec: {limits: {maxDuration: 5m}}";

pub(crate) fn helm_install_guards_the_cluster_and_uninstall_keeps_the_records(
    cluster: &TestCluster,
) {
    cluster.with_temporary_cluster(|cluster| {
        let chart = path("manifests/chart");
        let namespace = "--namespace=firebreak";
        let notes =
            run_helm(cluster, &["install", "firebreak", &chart, namespace, "--create-namespace"]);

        let fixture = serve_installation(cluster);
        assert_guarded(&fixture);
        follow_notes(&fixture, &notes);
        let stored = store_policy_and_record(&fixture);

        // Simulated nodes cannot run the hook that ends open runs.
        run_helm(cluster, &["uninstall", "firebreak", namespace, "--no-hooks"]);
        cluster.delete_namespace("firebreak");
        assert_only_crds_stay(cluster, &stored);
    });
}

pub(crate) fn kubectl_apply_guards_the_cluster_and_delete_keeps_the_records(cluster: &TestCluster) {
    check_kubectl(cluster, "--filename manifests/install.yaml");
}

pub(crate) fn kustomization_guards_the_cluster_and_delete_keeps_the_records(cluster: &TestCluster) {
    check_kubectl(cluster, "--kustomize manifests");
}

fn check_kubectl(cluster: &TestCluster, source: &str) {
    cluster.with_temporary_cluster(|cluster| {
        shell(cluster, &format!("kubectl apply {source}"));

        let fixture = serve_installation(cluster);
        assert_guarded(&fixture);
        let stored = store_policy_and_record(&fixture);

        // This is not the documented command, but the one that a user guesses.
        let output = run_shell(cluster, &format!("kubectl delete {source}")).unwrap_err();
        assert!(output.contains("this CRD is kept, with your historypages"), "{output}");
        assert_only_crds_stay(cluster, &stored);
    });
}

fn shell(cluster: &TestCluster, command: &str) -> String {
    run_shell(cluster, command).unwrap_or_else(|output| panic!("{output}"))
}

/// Starts a replica for the installation, and points the installed webhooks at it.
fn serve_installation(cluster: &TestCluster) -> Fixture<'_> {
    assert_eq!(crds(cluster).len(), std::fs::read_dir(path("manifests/crds")).unwrap().count());
    cluster.install_crds();
    cluster.ensure_nodes();

    let kinds = "mutatingwebhookconfigurations,validatingwebhookconfigurations";
    let mut configurations =
        cluster.kubectl(&["get", kinds]).json()["items"].as_array().unwrap().clone();
    for configuration in &mut configurations {
        configuration["metadata"] = json!({"name": configuration["metadata"]["name"]});
    }
    let balancer = Balancer::new(Vec::new());
    let registration = cluster.register(configurations, balancer.port(), None);

    let config = cluster.get("/api/v1/namespaces/firebreak/configmaps/firebreak");
    let config = config["data"]["config.yaml"].as_str().unwrap();
    let flag = format!("--config={}", write_file(cluster.dir(), "config.yaml", config).display());
    let settings =
        ReplicaSettings { flags: &[&flag], is_installed: true, ..ReplicaSettings::default() };
    let guards = cluster.serve_behind(balancer, 1, &settings);

    Fixture { cluster, guarded: GuardedCluster { cluster, guards, registration } }
}

/// Waits until firebreak denies a dry run, and returns the denial. Its cache may lag, and some webhooks fail open on a busy machine.
fn assert_denied(cluster: &TestCluster, command: &str, reason: &str) -> String {
    within(SYNC_TIMEOUT, &format!("`{command}` is denied"), || {
        match run_shell(cluster, &format!("{command} --dry-run=server")) {
            Err(denial) if denial.contains("denied the request") && denial.contains(reason) => {
                Ok(denial)
            }
            Ok(output) | Err(output) => Err(output),
        }
    })
}

fn assert_guarded(fixture: &Fixture<'_>) {
    let cluster = fixture.cluster;
    fixture.add_etcd("votes");
    fixture.add_database("shop", "none");
    assert!(cluster.list("/apis/firebreak.dev/v1alpha1/blastradiuspolicies").is_empty());

    let kill = format!("echo '{KILL_EVERY_MEMBER}' | kubectl create --filename -");
    assert_denied(cluster, &kill, "Quorum");
    assert_denied(
        cluster,
        "kubectl scale statefulset etcd --namespace votes --replicas 1",
        "Quorum",
    );
    assert_denied(cluster, "kubectl delete pod orders-1 --namespace shop", "PrimaryAtRisk");
    assert_denied(cluster, "kubectl delete namespace shop", "DeletionUnconfirmed");

    let reclaim_policy = |volume: &str| {
        cluster.get(&format!("/api/v1/persistentvolumes/{volume}"))["spec"]
            ["persistentVolumeReclaimPolicy"]
            .clone()
    };
    for volume in ["shop-orders-1", "shop-orders-2", "votes-data-etcd-0", "votes-data-etcd-2"] {
        until("the volume is kept", || ensure(reclaim_policy(volume) == "Retain", volume));
    }
    assert_eq!(reclaim_policy("shop-uploads"), "Delete");

    assert_ordinary_work_is_silent(cluster);
}

fn assert_ordinary_work_is_silent(cluster: &TestCluster) {
    for command in [
        "create namespace blog",
        "create deployment web --image=example/web:1 --replicas=2",
        "expose deployment web --port=80",
        "create cronjob report --image=example/report:1 --schedule=@daily",
        "rollout status deployment/web --timeout=2m",
        "set image deployment/web web=example/web:2",
        "rollout status deployment/web --timeout=2m",
        "scale deployment web --replicas=1",
        "delete pods --all --wait=false",
        "delete namespace blog --wait=false",
    ] {
        let arguments: Vec<&str> = command.split(' ').chain(["--namespace=blog"]).collect();
        let output = cluster.kubectl(&arguments).run();

        // kubectl itself remarks on the flag for a kind that has no namespace.
        let mut lines = output.stderr.lines();
        let is_silent = lines.all(|line| line.contains("deleting cluster-scoped resources"));
        assert!(output.code == Some(0) && is_silent, "{}", output.describe());
    }
}

/// Runs the commands in Helm's notes, except the one that would only watch.
fn follow_notes(fixture: &Fixture<'_>, notes: &str) {
    let cluster = fixture.cluster;
    let command = |text: &str| {
        let found = notes.lines().find(|line| line.contains(text));
        found.unwrap_or_else(|| panic!("no {text} in:\n{notes}"))
    };
    assert!(command("now guards").ends_with("the loss of their data."), "{notes}");
    assert!(!notes.contains("NOT "), "{notes}");

    let volumes = shell(cluster, command("firebreak backups"));
    assert!(volumes.contains("orders"), "{volumes}");
    shell(cluster, &format!("{} --dry-run=server", command("--audit")));

    fixture.add_database("preview", "none");
    shell(cluster, "kubectl label namespace preview environment=preview");
    assert_denied(cluster, "kubectl delete namespace preview", "DeletionUnconfirmed");
    shell(cluster, command("--except-label"));
    until("a preview may be deleted", || {
        run_shell(cluster, "kubectl delete namespace preview --dry-run=server")
    });
    assert_denied(cluster, "kubectl delete namespace shop", "DeletionUnconfirmed");
}

/// Stores a policy and deletes a database. Returns the UIDs of the policies and of the records.
fn store_policy_and_record(fixture: &Fixture<'_>) -> BTreeSet<String> {
    let cluster = fixture.cluster;
    cluster.apply(OWN_POLICY);

    let denial = assert_denied(cluster, "kubectl delete namespace votes", "DeletionUnconfirmed");
    shell(cluster, denial.lines().find(|line| line.contains("kubectl annotate")).unwrap());
    until("the confirmed deletion is admitted", || {
        run_shell(cluster, "kubectl delete namespace votes --timeout=5m")
    });
    assert_deletion_is_on_record(cluster);
    stored_uids(cluster)
}

fn assert_deletion_is_on_record(cluster: &TestCluster) {
    until("the deleted database is on record", || {
        let output = run_shell(cluster, "firebreak backups --deleted")?;
        let is_its_row = |line: &str| line.split_whitespace().take(2).eq(["votes", "etcd"]);
        ensure(output.lines().any(is_its_row), &output)
    });
}

fn stored_uids(cluster: &TestCluster) -> BTreeSet<String> {
    let stored = cluster.kubectl(&["get", "blastradiuspolicies,historypages"]).json();
    let objects = stored["items"].as_array().unwrap().iter();
    objects.map(|object: &Value| object["metadata"]["uid"].to_string()).collect()
}

fn crds(cluster: &TestCluster) -> BTreeSet<String> {
    let mut objects = firebreak_objects(cluster);
    objects.retain(|object| object.starts_with("CustomResourceDefinition"));
    objects
}

fn assert_only_crds_stay(cluster: &TestCluster, stored: &BTreeSet<String>) {
    let kept = crds(cluster);
    assert_eq!(kept.len(), std::fs::read_dir(path("manifests/crds")).unwrap().count());
    until("all but the CRDs are gone", || {
        let left = firebreak_objects(cluster);
        ensure(left == kept, format!("{left:?}"))
    });

    assert!(stored_uids(cluster).is_superset(stored));
    assert_deletion_is_on_record(cluster);
}
