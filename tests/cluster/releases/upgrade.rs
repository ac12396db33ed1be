//! Tests an upgrade from the previous release: objects that users created with it keep working.

use firebreak::cli::inputs::manifest::ManifestReader;
use jiff::{Timestamp, ToSpan as _};
use serde_json::{Value, json};

use crate::harness::TestCluster;
use crate::support::guarded::{GUARDED_NAMESPACE, PODS, chaos};
use crate::support::installation::{INSTALL, path, remove, wait_crds_listable};
use crate::support::runbook::run_shell;
use crate::support::runs::{RunFixture, recovery};

const BASELINES: &str = "tests/data/released";

/// Returns a policy, an exemption from it and an experiment, all with the same name.
fn user_objects() -> Vec<Value> {
    let now = Timestamp::now();
    let object = |kind: &str, spec: Value| {
        let mut object = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": kind,
            "metadata": {"name": "pre-upgrade"}, "spec": spec});
        if kind == "SanctionedExperiment" {
            object["metadata"]["namespace"] = json!(GUARDED_NAMESPACE);
        }
        object
    };
    vec![
        object(
            "BlastRadiusPolicy",
            json!({"protects": {"namespaces": {"matchLabels": {"kubernetes.io/metadata.name": GUARDED_NAMESPACE}}},
                "limits": {"maxDuration": "6m"}}),
        ),
        object(
            "Exemption",
            json!({"reason": "upgrade test", "approvedBy": "cluster administrator", "policies": ["pre-upgrade"],
                "permits": ["DurationExceeded"], "objects": {"names": ["exempted"]},
                "from": (now - 1.hour()).to_string(), "until": (now + 24.hours()).to_string()}),
        ),
        object(
            "SanctionedExperiment",
            json!({"hypothesis": "the workload recovers", "workload": {"kind": "StatefulSet", "name": "ledger"},
                "native": {"podDelete": {"count": 1}}, "preflight": {"stableFor": "3s"},
                "safety": {"minHealthy": 1},
                "recovery": recovery("2s")}),
        ),
    ]
}

/// Returns the stored specs of the objects.
fn stored_specs(cluster: &TestCluster, objects: &[Value]) -> Vec<Value> {
    let specs = objects.iter().map(|object| {
        let kind = object["kind"].as_str().expect("the object has a kind");
        let namespace_flag = format!("--namespace={GUARDED_NAMESPACE}");
        cluster.kubectl(&["get", kind, "pre-upgrade", &namespace_flag]).json()["spec"].clone()
    });
    specs.collect()
}

/// Applies the CRDs in the install manifest of a release.
fn apply_released_crds(cluster: &TestCluster, manifest: &str) {
    let text = std::fs::read_to_string(path(manifest)).expect("the released manifest is readable");
    let all = ManifestReader::default().read_text(manifest, &text).manifests;
    let all = all.iter().map(|it| it.object.value());
    let crds = all.filter(|it| it["kind"] == "CustomResourceDefinition");
    let crds: Vec<String> = crds.map(Value::to_string).collect();
    cluster
        .kubectl(&["apply", "-f", "-"])
        .input(format!("---\n{}", crds.join("\n---\n")))
        .succeeds();
    wait_crds_listable(cluster);
}

/// Installs a release with the users' objects. Nothing serves its webhooks here, so they are
/// registered last.
fn install_release(cluster: &TestCluster, manifest: &str, objects: &[Value]) {
    apply_released_crds(cluster, manifest);
    cluster.ensure_namespace(GUARDED_NAMESPACE);
    cluster.apply_all(objects.iter().cloned());
    cluster.kubectl(&["apply", "-f", &path(manifest)]).succeeds();
}

/// Backs up the objects as `docs/guides/operations.md` describes, deletes them, and restores them.
fn check_backup_and_restore(cluster: &TestCluster, objects: &[Value]) {
    let page =
        std::fs::read_to_string(path("docs/guides/operations.md")).expect("the page is readable");
    let (_, section) = page.split_once("## Backup and restore").unwrap();
    let (_, block) = section.split_once("```sh\n").unwrap();
    let (backup, restore) = block.split_once("```").unwrap();
    assert!(restore.contains("`kubectl create --filename firebreak-copy.yaml`"));
    let before = stored_specs(cluster, objects);
    let script = format!("cd '{}'\n{backup}echo \"$kinds\"", cluster.dir().display());
    let kinds = run_shell(cluster, &script).unwrap();
    let kinds = kinds.trim();
    // Every CRD but those of runs and ledgers.
    let crds = std::fs::read_dir(path("manifests/crds")).unwrap().count();
    assert_eq!(kinds.split(',').count(), crds - 2, "{kinds}");
    cluster.kubectl(&["delete", kinds, "--all", "--all-namespaces"]).succeeds();
    let copy = std::fs::read_to_string(cluster.dir().join("firebreak-copy.yaml")).unwrap();
    let restored = cluster.kubectl(&["create", "-f", "-"]).input(copy).run();
    // The server may have written a new HistoryPage in the meantime.
    let mut errors = restored.stderr.lines().filter(|line| !line.starts_with("Warning"));
    assert!(errors.all(|line| line.contains("AlreadyExists")), "{}", restored.describe());
    assert_eq!(stored_specs(cluster, objects), before);
}

/// The API server validates what each release stored against today's CRDs, with their CEL rules.
fn check_samples_are_accepted(cluster: &TestCluster) {
    let mut objects = Vec::new();
    for baseline in std::fs::read_dir(path(BASELINES)).unwrap() {
        // The file `commit` has no samples. Directories of samples repeat objects of the files beside them.
        let samples = std::fs::read_dir(baseline.unwrap().path().join("stored"));
        let samples = samples.into_iter().flatten().map(|entry| entry.unwrap().path());
        for sample in samples.filter(|sample| sample.is_file()) {
            let text = std::fs::read_to_string(&sample).unwrap();
            let manifests = ManifestReader::default().read_text("sample", &text).manifests;
            objects.extend(manifests.iter().map(|manifest| manifest.object.value().clone()));
        }
    }
    objects.retain(|object| object["apiVersion"] == "firebreak.dev/v1alpha1");
    assert!(objects.len() >= 50, "only {} samples were found", objects.len());

    // A dry run of a creation needs a namespace that exists, and no metadata of another API server.
    for object in &mut objects {
        object["metadata"] =
            json!({"name": object["metadata"]["name"], "namespace": GUARDED_NAMESPACE});
    }
    let documents: Vec<String> = objects.iter().map(Value::to_string).collect();
    cluster
        .kubectl(&["create", "--dry-run=server", "--validate=strict", "-f", "-"])
        .input(format!("---\n{}", documents.join("\n---\n")))
        .succeeds();
}

pub(crate) fn user_objects_stay_in_effect_after_upgrade(cluster: &TestCluster) {
    let commit = std::fs::read_to_string(path(&format!("{BASELINES}/commit"))).unwrap();
    let manifest = &format!("{BASELINES}/{}/install.yaml", &commit[..8]);

    cluster.install_crds();
    remove(cluster);
    let objects = user_objects();
    install_release(cluster, manifest, &objects);
    let before = stored_specs(cluster, &objects);
    cluster.kubectl(&["apply", "-f", &path(INSTALL)]).succeeds();
    assert_eq!(stored_specs(cluster, &objects), before);
    // Local processes replace firebreak's pods, which the nodes only simulate.
    let configurations = "validatingwebhookconfiguration,mutatingwebhookconfiguration";
    let own = "--selector=app.kubernetes.io/name=firebreak";
    cluster.kubectl(&["delete", configurations, own]).succeeds();
    cluster.kubectl(&["delete", "service", "firebreak", "--namespace=firebreak"]).succeeds();
    check_samples_are_accepted(cluster);

    let runs = RunFixture::start(cluster, 1, None);
    cluster.apply_all(objects.iter().cloned());
    assert_eq!(stored_specs(cluster, &objects), before);
    let dry_run = |name: &str| {
        let mut long = chaos(name, 1);
        long["spec"]["duration"] = json!("10m");
        runs.guarded.dry_run(&long)
    };
    let denied = dry_run("long").describe();
    assert!(denied.contains("DurationExceeded"), "{denied}");
    let exempted = dry_run("exempted");
    assert_eq!(exempted.code, Some(0), "{}", exempted.describe());
    runs.create_run(GUARDED_NAMESPACE, "pre-upgrade", "after");
    runs.assert_outcome("after", "Passed", "Recovered");
    cluster.wait_pods_ready(GUARDED_NAMESPACE, "ledger", PODS);
    check_backup_and_restore(cluster, &objects);
    // A rollback loses no field that the release supports.
    apply_released_crds(cluster, manifest);
    assert_eq!(stored_specs(cluster, &objects), before);
    drop(runs);
    remove(cluster);
}
