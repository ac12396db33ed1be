//! What a policy requires of a request that destroys data: backups, confirmations and Exemptions.

use firebreak::base::object::Object;
use firebreak::guard::judge::Decision;
use firebreak::guard::policy::PolicySet;
use serde_json::{Value, json};

use super::world::{FLUX, NOW, assert_allowed, assert_denied, by, crd, deletion, in_shop, policy};
use crate::support::command::TempDir;
use crate::support::objects::{annotated, merged, namespace};
use crate::support::shop::assert_output;
use crate::support::world::World;

const RECENT: &str = "2026-11-21T02:00:00Z";

fn confirmed(names: &str, users: &[&str]) -> Value {
    let mut annotations = super::world::confirmation(names);
    annotations["firebreak.dev/deletion-confirmed-by"] = json!(users).to_string().into();
    json!({"metadata": {"annotations": annotations}})
}

#[test]
fn backup_must_be_recent_and_outlive_the_request() {
    let at = |time| World::cnpg(1).backed_up(time, &json!({}));
    let allowed = at("2026-11-20T08:00:00Z").delete("Cluster", "orders");
    assert_allowed(&allowed);
    assert!(
        allowed.warnings[0].plain().contains("the latest backup of Cluster shop/orders is from"),
        "{:?}",
        allowed.warnings
    );
    let stale = at("2026-11-20T07:59:59Z").delete("Cluster", "orders");
    assert_denied(&stale, "exceeds the limit of 26h");
    assert_denied(&stale, r#""kind":"Backup""#);
    assert_denied(
        &at(RECENT).with_rule(&json!({"maxBackupAge": "1h"})).delete("Cluster", "orders"),
        "limit of 1h",
    );

    let failing =
        json!({"status": {"conditions": [{"type": "ContinuousArchiving", "status": "False"}]}});
    assert_denied(
        &at(RECENT).with("Cluster", "orders", &failing).delete("Cluster", "orders"),
        "archiving is failing",
    );

    let beside =
        World::cnpg(1).backed_up(RECENT, &json!({"endpointURL": "http://minio.shop.svc:9000"}));
    assert_allowed(&beside.delete("Cluster", "orders"));
    let with_store = beside.delete("Namespace", "shop");
    assert_denied(
        &with_store,
        "would not outlive this: its store minio.shop.svc is in the same namespace",
    );
    assert!(
        !with_store.explain().contains("kubectl create"),
        "another backup there would not help"
    );
}

#[test]
fn confirmation_must_name_the_database() {
    let world =
        World::cnpg(1).backed_up(RECENT, &json!({})).with_rule(&json!({"require": "Confirmation"}));
    assert_denied(&world.delete("Cluster", "orders"), "DeletionUnconfirmed");
    for (names, is_allowed) in [
        ("orders", true),
        ("a, shop/orders", true),
        ("true", false),
        ("*", false),
        ("other/orders", false),
    ] {
        for (kind, name) in [("Cluster", "orders"), ("Namespace", "shop")] {
            let verdict =
                world.clone().with(kind, name, &confirmed(names, &[])).delete("Namespace", "shop");
            assert_eq!(verdict.decision == Decision::Allow, is_allowed, "{names} on {kind}");
        }
    }
    let of_crd = |names| {
        world.judge(&deletion(&annotated(
            crd("postgresql.cnpg.io", "Cluster"),
            &super::world::confirmation(names),
        )))
    };
    assert_denied(&of_crd("orders"), "shop/orders");
    assert_allowed(&of_crd("shop/orders"));

    let withdrawn = deletion(&world.get("Cluster", "orders"));
    assert_denied(
        &world.with("Cluster", "orders", &confirmed("orders", &[])).judge(&withdrawn),
        "not confirmed",
    );
}

#[test]
fn second_person_is_another_human() {
    let world = World::cnpg(1).with_rule(&json!({"secondPerson": true}));
    let rows: [(&[&str], &str, bool); 7] = [
        (&["ann"], "ben", true),
        (&["ann", "ben"], FLUX, true),
        (&["ann"], "ann", false),
        (&["ann"], FLUX, false),
        (&[FLUX], "ann", false),
        (&[FLUX, "ann"], "ann", false),
        (&[], "ann", false),
    ];
    for (users, sender, is_allowed) in rows {
        let cluster = merged(world.get("Cluster", "orders"), &confirmed("orders", users));
        let verdict = world.judge(&by(sender, deletion(&cluster)));
        if is_allowed {
            assert_allowed(&verdict);
        } else {
            assert_denied(&verdict, "firebreak.dev/approve-deletion=true");
        }
    }
}

#[test]
fn enforcement_and_selectors_work_as_for_other_limits() {
    let under = |spec: Value| {
        World::cnpg(1)
            .with("BlastRadiusPolicy", "keep", &json!({"spec": spec}))
            .delete("Cluster", "orders")
    };
    let warned = under(json!({"enforcement": "Warn"}));
    assert_eq!(warned.decision, Decision::Warn);
    assert!(
        warned.warnings[0].plain().starts_with("DeletionWithoutBackup"),
        "{:?}",
        warned.warnings
    );
    let audited = under(json!({"enforcement": "Audit"}));
    assert!(
        audited.explain().contains("a policy in Audit mode would deny it")
            && audited.warnings[0].plain().contains("only watches")
    );
    assert_allowed(&under(json!({"protects": {"namespaces": ["other"]}})));
    assert!(under(json!({"deletions": null, "limits": {"protected": true}})).passed.is_some());
}

#[test]
fn exemption_lifts_only_what_it_names() {
    let exempt = |world: World, patch: Value| {
        let spec = json!({"reason": "retired", "approvedBy": "ann", "policies": ["keep"], "permits": ["deletions"],
            "objects": {"namespaces": ["shop"]}, "from": "2026-11-21T00:00:00Z", "until": "2026-11-22T00:00:00Z"});
        let exemption = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "Exemption", "metadata": {"name": "retire"}, "spec": merged(spec, &patch)});
        world.and(exemption).delete("Cluster", "orders").decision
    };
    assert_eq!(exempt(World::cnpg(1), json!({})), Decision::Allow);
    assert_eq!(
        exempt(World::cnpg(1), json!({"only": {"targets": ["Cluster/shop/orders"]}})),
        Decision::Allow
    );
    for other in [
        json!({"permits": ["BackupStale", "ProtectedTarget"]}),
        json!({"only": {"targets": ["Cluster/shop/other"]}}),
        json!({"only": {"experiment": "drill"}}),
        json!({"until": "2026-11-21T09:00:00Z"}),
    ] {
        assert_eq!(exempt(World::cnpg(1), other.clone()), Decision::Deny, "{other}");
    }
    assert_eq!(
        exempt(World::cnpg(1).with_rule(&json!({"secondPerson": true})), json!({})),
        Decision::Deny
    );
}

#[test]
fn mistakes_in_the_rule_name_their_field() {
    for (spec, expected) in [
        (json!({"deletions": {"require": "backup"}}), "Backup"),
        (json!({"deletions": {"require": "Backup", "maxAge": "1h"}}), "maxAge"),
        (json!({"deletions": {"require": "Backup", "maxBackupAge": "soon"}}), "maxBackupAge"),
    ] {
        let errors = PolicySet::compile(&[Object::new(policy(&spec)).unwrap()]).unwrap_err();
        assert!(errors[0].to_string().contains(expected), "{}", errors[0]);
    }
}

#[test]
fn risks_list_the_databases_that_one_deletion_would_destroy() {
    let finding = |world: World| {
        let list = world.to_list();
        let dir = TempDir::with(&[("world.json", &list.to_string())]);
        let report = dir.run(&["risks", "--world=world.json", "--now", NOW, "-o", "json"]).json();
        let mut findings = report["findings"].as_array().unwrap().iter();
        findings.find(|finding| finding["reason"] == "DeletionUnrecoverable").map(Value::to_string)
    };
    assert!(finding(World::cnpg(1)).unwrap().contains("the deletion of Cluster orders"));
    let beside =
        World::cnpg(1).backed_up(RECENT, &json!({"endpointURL": "http://minio.shop.svc:9000"}));
    assert!(finding(beside).unwrap().contains("the deletion of Namespace shop"));
    assert_eq!(finding(World::cnpg(1).backed_up("2026-10-01T00:00:00Z", &json!({}))), None);
    let retain = json!({"spec": {"persistentVolumeReclaimPolicy": "Retain"}});
    assert_eq!(finding(World::cnpg(1).with("PersistentVolume", "pv", &retain)), None);
}

#[test]
fn deleted_databases_are_listed_and_their_text_stays_in_comments() {
    let record = json!({"time": "2026-11-21T09:00:00Z", "user": "ann\nkind: Secret", "request": "delete Namespace shop",
        "kind": "Cluster", "namespace": "shop", "name": "orders", "effect": "destroys all data",
        "backup": {"time": RECENT, "location": "s3://backups/orders", "manifests": [r#"{"kind": "Cluster"}"#]}});
    let page = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "HistoryPage",
        "metadata": {"name": "deletions-2026-11-21"}, "spec": {"deletions": [record]}});
    let dir = TempDir::with(&[
        ("page.json", &page.to_string()),
        ("empty.json", &policy(&json!({})).to_string()),
    ]);
    let list = |more: &[&str]| {
        dir.run(&[&["backups", "--deleted", "--world=page.json", "--now", NOW], more].concat())
    };
    assert_output(&list(&[]), 0, &["orders", "s3://backups/orders", "8h ago"]);
    let details = list(&["shop/orders"]).out;
    let objects: Vec<&str> = details.lines().filter(|line| !line.starts_with('#')).collect();
    assert_eq!(objects, ["---", "kind: Cluster"], "{details}");
    assert_output(&list(&["shop/order"]), 2, &["no deletion of shop/order is on record"]);
    assert_output(
        &dir.run(&["backups", "--deleted", "--world=empty.json"]),
        2,
        &["failed to read the history"],
    );
}

#[test]
fn enforcement_of_deletions_replaces_that_of_the_policy() {
    for (of_policy, own, expected) in [
        ("Audit", "Deny", Decision::Deny),
        ("Deny", "Warn", Decision::Warn),
        ("Deny", "Audit", Decision::Allow),
    ] {
        let patch = json!({"spec": {"enforcement": of_policy, "deletions": {"enforcement": own}}});
        let world = World::cnpg(1).with("BlastRadiusPolicy", "keep", &patch);
        assert_eq!(world.delete("Cluster", "orders").decision, expected, "{patch}");
    }
}

#[test]
fn claim_of_a_recognized_s3_server_is_judged_for_the_backups_in_it() {
    let labels = json!({"app.kubernetes.io/name": "minio"});
    let service = in_shop("v1", "Service", "minio", &json!({"spec": {"selector": labels}}));
    let image = json!({"spec": {"containers": [{"name": "minio", "image": "minio/minio", "ports": [{"containerPort": 9000}]}]}});
    for (endpoint, is_needed) in
        [("http://minio.shop.svc:9000", true), ("https://s3.example.com", false)]
    {
        let verdict = World::cnpg(1)
            .backed_up(RECENT, &json!({"endpointURL": endpoint}))
            .with_stateful_set("minio", 1, &labels, None)
            .with("Pod", "minio-0", &image)
            .and(service.clone())
            .delete("PersistentVolumeClaim", "data-minio-0");
        assert_denied(&verdict, "StatefulSet shop/minio");
        let text = verdict.explain();
        assert_eq!(text.contains("shop/orders would lose its latest backup"), is_needed, "{text}");
    }
}

#[test]
fn deletion_of_the_namespace_of_a_bucket_is_not_answered_with_another_backup_into_it() {
    let metadata = json!({"name": "s3", "namespace": "storage", "labels": {"app": "s3"}});
    let verdict = World::cnpg(1)
        .backed_up(RECENT, &json!({"endpointURL": "http://s3.storage.svc:9000"}))
        .and(namespace("storage"))
        .and(json!({"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": {"selector": {"app": "s3"}}}))
        .and(json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "status": {"phase": "Running"}}))
        .delete("Namespace", "storage");
    assert_denied(&verdict, "shop/orders would lose its latest backup");
    assert!(!verdict.explain().contains("kubectl create"), "{}", verdict.explain());
}

#[test]
fn admitted_deletion_names_a_drill_that_failed() {
    let failure = json!({"experiment": "strict", "startedAt": RECENT, "run": "strict-2", "message": "AssertionFailed"});
    let spec = json!({"spec": {"database": {"uid": "orders"}, "failedExperiments": [failure]}});
    let verdict = World::cnpg(1)
        .backed_up(RECENT, &json!({}))
        .and(in_shop("firebreak.dev/v1alpha1", "RestoreTest", "orders", &spec))
        .delete("Cluster", "orders");
    assert_allowed(&verdict);
    let warnings = verdict.warning_lines().join("\n");
    assert!(warnings.contains("restore drill strict-2 failed"), "{warnings}");
}
