//! Commits that destroy data although they remove no database's manifest.

use serde_json::{Value, json};

use super::{
    DATABASE_FILE, Repository, assert_lacks, assert_output, assert_passes, database, flux, gate,
    in_shop, repository,
};
use crate::support::objects::{annotated, merged};

const SYNC_FILE: &str = "clusters/sync.yaml";

fn claim(name: &str, class: &str, size: &str) -> Value {
    let spec = json!({"storageClassName": class, "resources": {"requests": {"storage": size}}});
    in_shop("v1", "PersistentVolumeClaim", name, &json!({"spec": spec}))
}

fn pod_with_claim(claim: &str, container: &Value) -> Value {
    let container = merged(json!({"name": "main", "image": "mysql:8.0.39"}), container);
    let volume = json!({"name": "own", "persistentVolumeClaim": {"claimName": claim}});
    json!({"containers": [container], "volumes": [volume]})
}

fn mysql(image: &str) -> Value {
    let labels = json!({"app": "mysql"});
    let server =
        json!({"image": image, "volumeMounts": [{"name": "own", "mountPath": "/var/lib/mysql"}]});
    let template = json!({"metadata": {"labels": labels}, "spec": pod_with_claim("data", &server)});
    let spec = json!({"spec": {"selector": {"matchLabels": labels}, "template": template}});
    in_shop("apps/v1", "StatefulSet", "mysql", &spec)
}

/// Returns a repository with a MySQL whose data is on the claim `data`.
fn with_mysql() -> Repository {
    let service = json!({"spec": {"selector": {"app": "mysql"}, "ports": [{"port": 3306}]}});

    let repository = repository();
    repository
        .write("apps/mysql.yaml", &mysql("mysql:8.0.39"))
        .write("apps/service.yaml", &in_shop("v1", "Service", "mysql", &service))
        .write("apps/data.yaml", &claim("data", "gp2", "10Gi"));
    repository
}

#[test]
fn change_that_a_forced_sync_applies_by_recreating_the_claim_fails() {
    let repository = with_mysql();
    repository.write(SYNC_FILE, &flux("apps", &json!({"force": true}))).commit();
    let with = |class, size| gate(repository.write("apps/data.yaml", &claim("data", class, size)));

    assert_output(&with("gp3", "10Gi"), 1, &["rejects this change of spec.storageClassName"]);
    assert_output(&with("gp2", "5Gi"), 1, &["rejects this change of spec.resources"]);
    assert_output(&with("gp2", "20Gi"), 0, &["such as a typo"]);
}

#[test]
fn restart_is_judged_by_the_pod_security_level_of_the_same_commit() {
    let namespace = |level: &str| {
        json!({"apiVersion": "v1", "kind": "Namespace",
        "metadata": {"name": "shop", "labels": {"pod-security.kubernetes.io/enforce": level}}})
    };
    let repository = with_mysql();
    repository.write("apps/namespace.yaml", &namespace("baseline")).commit();

    repository.write("apps/mysql.yaml", &mysql("mysql:8.0.40"));
    assert_lacks(&gate(&repository), "Pod Security");
    let output = gate(repository.write("apps/namespace.yaml", &namespace("restricted")));
    assert_output(&output, 0, &["Pod Security level restricted"]);
}

fn dump_of(databases: &str) -> Value {
    let command = format!("mysqldump -h mysql {databases} > /dumps/$(date +%F).sql");
    let dump = json!({"command": ["sh", "-c", command], "volumeMounts": [{"name": "own", "mountPath": "/dumps"}]});
    let job = json!({"spec": {"template": {"spec": pod_with_claim("dumps", &dump)}}});
    let schedule = json!({"spec": {"schedule": "0 3 * * *", "jobTemplate": job}});
    in_shop("batch/v1", "CronJob", "dump", &schedule)
}

#[test]
fn new_command_of_a_dump_is_said_to_be_unchecked() {
    let repository = with_mysql();
    repository.write("apps/dump.yaml", &dump_of("--all-databases")).commit();
    assert_lacks(&gate(&repository), "new command");

    let output = gate(repository.write("apps/dump.yaml", &dump_of("--databases audit")));
    assert_output(&output, 0, &["not checked whether the new command of CronJob shop/dump"]);
}

#[test]
fn deployer_that_the_kustomization_of_its_cluster_leaves_out_removes_its_databases() {
    let list = |resources: &[&str]| json!({"resources": resources});
    let repository = Repository::with(&[
        ("clusters/production/apps.yaml", &flux("apps", &json!({}))),
        ("clusters/production/tools.yaml", &flux("tools", &json!({}))),
        ("tools/settings.yaml", &in_shop("v1", "ConfigMap", "settings", &json!({}))),
        (DATABASE_FILE, &database("orders")),
    ]);
    let with = |resources| {
        repository.write("clusters/production/kustomization.yaml", &list(resources)).check(&[])
    };

    assert_passes(&with(&["apps.yaml", "tools.yaml"]));
    assert_output(&with(&["tools.yaml"]), 1, &["Cluster shop/orders is denied"]);
}

#[test]
fn removal_of_the_claim_with_the_dumps_needs_a_confirmation() {
    let dumps = claim("dumps", "gp2", "50Gi");

    let repository = with_mysql();
    repository.write("apps/dump.yaml", &dump_of("--all-databases"));
    repository.write("apps/dumps.yaml", &dumps).commit();
    let output = gate(repository.remove("apps/dumps.yaml"));
    assert_output(
        &output,
        1,
        &["holds the dumps of StatefulSet shop/mysql", "confirm-deletion: mysql"],
    );

    let confirmed = annotated(dumps, &json!({"firebreak.dev/confirm-deletion": "mysql"}));
    repository.write("apps/dumps.yaml", &confirmed).commit();
    assert_lacks(&gate(repository.remove("apps/dumps.yaml")), "DeletionUnconfirmed");
}

#[test]
fn claim_with_the_dumps_is_not_recreated_by_a_forced_sync() {
    let repository = with_mysql();
    repository.write(SYNC_FILE, &flux("apps", &json!({"force": true})));
    repository.write("apps/dump.yaml", &dump_of("--all-databases"));
    repository.write("apps/dumps.yaml", &claim("dumps", "gp2", "50Gi")).commit();

    let output = gate(repository.write("apps/dumps.yaml", &claim("dumps", "gp3", "50Gi")));
    assert_output(&output, 1, &["destroys the dumps of StatefulSet shop/mysql"]);
}

#[test]
fn dump_whose_schedule_has_seconds_is_no_backup() {
    let repository = with_mysql();
    let dump = dump_of("--all-databases");
    repository.write("apps/dump.yaml", &dump).commit();

    let with_seconds = merged(dump, &json!({"spec": {"schedule": "0 0 3 * * *"}}));
    assert_output(&gate(repository.write("apps/dump.yaml", &with_seconds)), 1, &["six fields"]);
}

#[test]
fn namespace_of_a_database_is_not_made_a_hook() {
    let spec = json!({"source": {"path": "apps"}, "syncPolicy": {"automated": {"prune": true}}});
    let argo = in_shop("argoproj.io/v1alpha1", "Application", "apps", &json!({"spec": spec}));
    let namespace = json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}});
    let repository = repository();
    repository.write(SYNC_FILE, &argo).write("apps/namespace.yaml", &namespace).commit();
    let with = |annotations: Value| {
        gate(repository.write("apps/namespace.yaml", &annotated(namespace.clone(), &annotations)))
    };

    let hook = with(json!({"argocd.argoproj.io/hook": "PreSync"}));
    assert_output(&hook, 1, &["DatabaseReplaceable", "Cluster shop/orders"]);
    assert_passes(&with(json!({"argocd.argoproj.io/sync-options": "Force=true,Replace=true"})));
}

#[test]
fn database_that_the_source_ignores_is_removed() {
    let source = |ignore: &str| {
        let spec = json!({"spec": {"ignore": ignore}});
        in_shop("source.toolkit.fluxcd.io/v1", "GitRepository", "flux-system", &spec)
    };
    let reference = json!({"sourceRef": {"kind": "GitRepository", "name": "flux-system"}});
    let repository = repository();
    repository.write(SYNC_FILE, &flux("apps", &reference));
    repository.write("apps/settings.yaml", &in_shop("v1", "ConfigMap", "settings", &json!({})));
    repository.write("clusters/source.yaml", &source("")).commit();
    let with = |ignore| gate(repository.write("clusters/source.yaml", &source(ignore)));

    assert_passes(&with("/*\n!/apps\n!/clusters\n"));
    assert_output(&with(DATABASE_FILE), 1, &["Cluster shop/orders", "DeletionUnconfirmed"]);
}

#[test]
fn confirmation_for_one_overlay_does_not_go_into_the_shared_file() {
    let kustomization = |resources: &[&str]| json!({"resources": resources});
    let repository = Repository::with(&[("base/orders.yaml", &database("orders"))]);
    repository.write("base/kustomization.yaml", &kustomization(&["orders.yaml"]));
    for name in ["production", "staging"] {
        repository.write(&format!("clusters/{name}/sync.yaml"), &flux(name, &json!({})));
        repository
            .write(&format!("{name}/kustomization.yaml"), &kustomization(&["../base", "own.yaml"]));
        repository
            .write(&format!("{name}/own.yaml"), &in_shop("v1", "ConfigMap", "own", &json!({})));
    }
    repository.commit();

    repository.write("staging/kustomization.yaml", &kustomization(&["own.yaml"]));
    let output = repository.check(&[]);
    assert_output(
        &output,
        1,
        &["other overlays deploy this file too", "clusters/staging/sync.yaml"],
    );
}
