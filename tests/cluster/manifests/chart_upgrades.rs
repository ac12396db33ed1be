//! Upgrades the chart of the previous release by each of Helm's flags. No firebreak server runs.

use serde_json::json;

use crate::harness::TestCluster;
use crate::manifests::install::{Objects, render_chart};
use crate::support::installation::{helm_output, objects, path, run_helm};
use crate::support::runbook::run_shell;

const RELEASE: [&str; 2] = ["firebreak", "--namespace=firebreak"];
/// The Secret that the previous release lets firebreak read by default.
const OLD_SECRET: &str = "percona-backup-minio-credentials";

pub(crate) fn upgrade_from_the_released_chart_is_safe_or_refused(cluster: &TestCluster) {
    cluster.with_temporary_cluster(|cluster| {
        let released = released_chart(cluster);
        let old_recommended = format!("--values={released}/values-recommended.yaml");
        let recommended = format!("--values={}", path("manifests/chart/values-recommended.yaml"));

        for old_values in [&[][..], &[old_recommended.as_str()]] {
            let install = [&released, "--install", "--create-namespace", "--set=replicas=3"];
            helm(cluster, "upgrade", &[&install, old_values].concat());
            let old_revision = revision(cluster);

            let refusal = refused_upgrade(cluster, &["--reuse-values"]);
            assert!(refusal.contains("--reset-then-reuse-values"), "{refusal}");

            let inherited = format!("--set=replicas=3,backups.secrets={{{OLD_SECRET}}}");
            for (flags, values) in [
                (&[][..], "--set=replicas=3"),
                (&["--reset-values"], "--set=replicas=2"),
                (&["--reset-then-reuse-values"], "--set=replicas=3"),
                (&["--reuse-values", &recommended], &inherited),
            ] {
                let notes = upgrade(cluster, flags);
                assert_installed(cluster, &render_chart(cluster, &[values]));
                assert_eq!(notes.contains(OLD_SECRET), values.contains(OLD_SECRET), "{notes}");

                // From now on, the release has the new defaults.
                helm(
                    cluster,
                    "upgrade",
                    &[&path("manifests/chart"), "--reuse-values", "--dry-run"],
                );
                helm(cluster, "rollback", &[&old_revision]);
            }
        }

        check_secret_in_use(cluster);
    });
}

fn helm(cluster: &TestCluster, command: &str, arguments: &[&str]) -> String {
    run_helm(cluster, &[&[command, "--history-max=0"][..], &RELEASE, arguments].concat())
}

fn upgrade(cluster: &TestCluster, flags: &[&str]) -> String {
    helm(cluster, "upgrade", &[&[path("manifests/chart").as_str()], flags].concat())
}

/// Returns Helm's error, after checking that the release has not changed.
fn refused_upgrade(cluster: &TestCluster, flags: &[&str]) -> String {
    let before = revision(cluster);
    let chart = path("manifests/chart");
    let output = helm_output(cluster, &[&["upgrade"][..], &RELEASE, &[&chart], flags].concat());

    assert!(!output.status.success(), "{flags:?} was accepted");
    assert_eq!(revision(cluster), before);
    String::from_utf8_lossy(&output.stderr).into_owned()
}

fn revision(cluster: &TestCluster) -> String {
    let get = ["get", "all", "--template={{.Release.Version}}"];
    run_helm(cluster, &[&get[..], &RELEASE].concat())
}

/// Takes the previous release's chart from the history of Git, and returns its directory.
fn released_chart(cluster: &TestCluster) -> String {
    let dir = cluster.dir().display();
    let extract = format!(
        "git archive $(cat tests/data/released/commit) manifests/chart | tar --extract --directory '{dir}'"
    );
    run_shell(cluster, &extract).unwrap_or_else(|output| panic!("{output}"));
    format!("{dir}/manifests/chart")
}

/// Checks that the release has exactly the expected objects, and that the cluster has its guards.
fn assert_installed(cluster: &TestCluster, expected: &Objects) {
    let mut installed = objects(&run_helm(cluster, &[&["get", "manifest"][..], &RELEASE].concat()));
    assert_eq!(installed.keys().collect::<Vec<_>>(), expected.keys().collect::<Vec<_>>());
    for (name, object) in &mut installed {
        // Only in a cluster does the chart know the UID of its namespace.
        json_patch::merge(object, &json!({"metadata": {"ownerReferences": null}}));
        assert_eq!(*object, expected[name]);
    }

    let guards = [
        "get",
        "validatingwebhookconfiguration/firebreak-deletions",
        "validatingwebhookconfiguration/firebreak-data",
        "clusterrolebinding/firebreak-volumes",
    ];
    cluster.kubectl(&guards).succeeds();
    let crd = cluster.kubectl(&["get", "crd", "historypages.firebreak.dev"]).json();
    assert_eq!(crd["metadata"]["annotations"]["helm.sh/resource-policy"], "keep");
}

/// An upgrade would drop the old default of `backups.secrets`, on which stored BackupDefaults depend.
fn check_secret_in_use(cluster: &TestCluster) {
    // Nothing serves the webhook that would check them.
    cluster.kubectl(&["delete", "validatingwebhookconfiguration", "firebreak"]).succeeds();
    crate::harness::until("the BackupDefaults are stored", || {
        run_shell(cluster, "kubectl apply --filename policies/backup-defaults.yaml")
    });

    let refusal = refused_upgrade(cluster, &["--reset-then-reuse-values"]);
    let setting = format!("backups.secrets={{{OLD_SECRET}}}");
    assert!(refusal.contains(&format!("--set '{setting}'")), "{refusal}");
    upgrade(cluster, &["--reset-then-reuse-values", "--set", &setting]);
}
