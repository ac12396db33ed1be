//! Which requests destroy data, and which keep it.

use firebreak::admit::view::View;
use firebreak::model::inventory::Inventory;
use serde_json::{Value, json};

use super::world::{
    CNPG, FLUX, assert_allowed, assert_denied, by, crd, deletion, in_shop, judge, orphaning,
    request,
};
use crate::support::objects::{annotated, merged};
use crate::support::world::World;

const CLAIM: &str = "PersistentVolumeClaim";
const OPERATOR: &str = "system:serviceaccount:cnpg-system:cnpg-manager";

fn down() -> Value {
    json!({"status": {"conditions": []}})
}

fn terminating() -> Value {
    json!({"metadata": {"deletionTimestamp": "2026-11-21T09:59:00Z"}})
}

fn plain(engine: &str, replicas: usize, retention: &Value) -> World {
    World::shop([])
        .with_stateful_set("db", replicas, &json!({"app.kubernetes.io/name": engine}), None)
        .with(
            "StatefulSet",
            "db",
            &json!({"spec": {"persistentVolumeClaimRetentionPolicy": retention}}),
        )
}

#[test]
fn resource_namespace_and_crd_are_denied_and_name_the_volumes() {
    let world = World::cnpg(2);
    let lost =
        "destroys all data of Cluster shop/orders: 2 volumes of 40Gi in all (orders-1, orders-2)";
    assert_denied(&world.delete("Cluster", "orders"), lost);
    assert_denied(&world.delete("Namespace", "shop"), lost);
    assert_denied(&world.judge(&deletion(&crd("postgresql.cnpg.io", "Cluster"))), lost);
    assert_allowed(&world.judge(&deletion(&crd("postgresql.cnpg.io", "Pooler"))));
    assert_allowed(&world.judge(&deletion(&crd("cluster.x-k8s.io", "Cluster"))));
}

#[test]
fn what_keeps_the_data_is_allowed() {
    let world = World::cnpg(2);
    let cluster = world.get("Cluster", "orders");
    let orphaned = world.judge(&orphaning(deletion(&cluster)));
    assert_allowed(&orphaned);
    assert!(
        orphaned.warnings[0].plain().contains("this keeps the data"),
        "{:?}",
        orphaned.warnings
    );

    let finalized = deletion(&merged(cluster, &json!({"metadata": {"finalizers": ["orphan"]}})));
    assert_allowed(&world.judge(&finalized));
    let overridden = merged(finalized, &json!({"options": {"propagationPolicy": "Background"}}));
    assert_denied(&world.judge(&overridden), "all data");

    let retain = json!({"spec": {"persistentVolumeReclaimPolicy": "Retain"}});
    let retained = world.clone().with("PersistentVolume", "pv", &retain);
    for (kind, name) in [
        ("Cluster", "orders"),
        ("Namespace", "shop"),
        (CLAIM, "orders-1"),
        ("PersistentVolume", "pv-orders-1"),
    ] {
        let verdict = retained.delete(kind, name);
        assert_allowed(&verdict);
        assert!(
            kind != CLAIM || verdict.warning_lines().concat().contains("retained"),
            "{:?}",
            verdict.warnings
        );
    }
    let only_replica = world.clone().with("PersistentVolume", "pv-orders-2", &retain);
    assert_denied(&only_replica.delete("Cluster", "orders"), "primary");

    let unowned = world.with(CLAIM, "orders", &json!({"metadata": {"ownerReferences": null}}));
    assert_allowed(&unowned.delete("Cluster", "orders"));
    assert_denied(&unowned.delete("Namespace", "shop"), "all data");
}

#[test]
fn database_that_never_got_a_volume_can_be_deleted() {
    let pending = World::cnpg(1)
        .with_rule(&json!({"require": "Confirmation", "evenIfDataStays": true}))
        .with(CLAIM, "orders", &json!({"status": {"phase": "Pending"}}));
    assert_denied(&pending.delete("Cluster", "orders"), "all data");
    assert_allowed(&pending.without("Pod", "orders").delete("Cluster", "orders"));
}

#[test]
fn claim_is_denied_for_the_primary_the_last_copy_and_the_quorum() {
    let world = World::cnpg(3);
    assert_allowed(&world.delete(CLAIM, "orders-2"));
    assert_allowed(&world.delete("PersistentVolume", "pv-orders-2"));
    assert_denied(&world.delete(CLAIM, "orders-1"), "primary");
    assert_denied(&world.delete("PersistentVolume", "pv-orders-1"), "primary");
    assert_allowed(&world.clone().with("Pod", "orders-2", &down()).delete(CLAIM, "orders-2"));
    assert_denied(
        &World::cnpg(2).with("Pod", "orders-1", &down()).delete(CLAIM, "orders-2"),
        "last good copy",
    );
    assert_denied(&world.without("Pod", "orders").delete(CLAIM, "orders-2"), "last good copy");

    let etcd = plain("etcd", 3, &json!({}));
    assert_allowed(&etcd.delete(CLAIM, "data-db-1"));
    assert_denied(&etcd.clone().with("Pod", "db-0", &down()).delete(CLAIM, "data-db-1"), "quorum");
    assert_denied(
        &etcd.with(CLAIM, "data-db-0", &terminating()).delete(CLAIM, "data-db-1"),
        "quorum",
    );
}

#[test]
fn needed_claim_of_a_retained_volume_is_judged_even_if_the_data_stays() {
    let retain = json!({"spec": {"persistentVolumeReclaimPolicy": "Retain"}});
    let rule = json!({"require": "Confirmation", "evenIfDataStays": true});
    let guarded = |world: World| world.with("PersistentVolume", "pv", &retain).with_rule(&rule);
    let needed = "takes a claim that the database needs";

    let world = guarded(World::cnpg(3));
    assert_denied(&world.delete(CLAIM, "orders-1"), needed);
    assert_allowed(&world.delete(CLAIM, "orders-2"));
    assert_denied(&guarded(World::cnpg(1)).delete(CLAIM, "orders-1"), needed);

    let etcd = guarded(plain("etcd", 3, &json!({})));
    assert_allowed(&etcd.delete(CLAIM, "data-db-1"));
    assert_denied(
        &etcd.with(CLAIM, "data-db-0", &terminating()).delete(CLAIM, "data-db-1"),
        needed,
    );
}

#[test]
fn standby_whose_claim_is_going_is_no_repair_if_every_claim_is_going() {
    let spec = json!({"spec": {"edition": 2027, "protects": {}}});
    let broken =
        json!({"status": {"phase": "Cluster is unrecoverable and needs manual intervention"}});
    let world =
        World::cnpg(3).with("BlastRadiusPolicy", "keep", &spec).with("Cluster", "orders", &broken);
    assert_allowed(
        &world.clone().with(CLAIM, "orders-2", &terminating()).delete("Pod", "orders-2"),
    );
    let all = world.with(CLAIM, "orders", &terminating());
    assert_denied(&all.delete("Pod", "orders-2"), "unrecoverable");
}

#[test]
fn claims_are_still_guarded_after_a_scale_to_zero() {
    let world = plain("postgresql", 1, &json!({}));
    assert_allowed(&world.update("StatefulSet", "db", &json!({"spec": {"replicas": 0}})));
    let stopped =
        world.with("StatefulSet", "db", &json!({"spec": {"replicas": 0}})).without("Pod", "db");
    assert_denied(&stopped.delete(CLAIM, "data-db-0"), "all data");
    assert_denied(&stopped.delete("Namespace", "shop"), "data-db-0");
}

#[test]
fn stateful_set_is_denied_only_if_its_claims_go_with_it() {
    assert_allowed(&plain("postgresql", 1, &json!({})).delete("StatefulSet", "db"));
    let world = plain("postgresql", 1, &json!({"whenDeleted": "Delete"}));
    assert_denied(&world.delete("StatefulSet", "db"), "all data of StatefulSet shop/db");
    assert_allowed(&world.judge(&orphaning(deletion(&world.get("StatefulSet", "db")))));
    assert_allowed(
        &plain("nginx", 1, &json!({"whenDeleted": "Delete"})).delete("StatefulSet", "db"),
    );
}

#[test]
fn scale_to_zero_is_denied_if_it_deletes_the_claims() {
    let world = plain("etcd", 3, &json!({"whenScaled": "Delete"}));
    let scale = |world: &World, spec: Value| {
        let scale = |spec| in_shop("autoscaling/v1", "Scale", "db", &json!({"spec": spec}));
        let resource = json!({"subResource": "scale", "resource": {"group": "apps", "version": "v1", "resource": "statefulsets"}});
        world.judge(&merged(
            request("UPDATE", &scale(json!({"replicas": 3})), &scale(spec)),
            &resource,
        ))
    };
    assert_denied(
        &scale(&world, json!({})),
        "statefulset.apps/db firebreak.dev/confirm-deletion=db",
    );
    // A copy of the data stays. The quorum does not, which this policy only warns of.
    let reasons: Vec<_> = scale(&world, json!({"replicas": 1}))
        .violations
        .iter()
        .map(|own| (own.reason_name().to_owned(), own.enforcement))
        .collect();
    assert_eq!(reasons, [("QuorumLost".to_owned(), firebreak::guard::policy::Enforcement::Warn)]);
    assert_allowed(&scale(&world, json!({"replicas": 2})));
    // Without the first pod, the claims of all members that run would go.
    let without_first = world.clone().without("Pod", "db-0");
    assert_denied(&scale(&without_first, json!({"replicas": 1})), "confirm-deletion");
    assert_allowed(&scale(&plain("etcd", 3, &json!({})), json!({})));
    for spec in [json!({"replicas": 0}), json!({"ordinals": {"start": 3}})] {
        assert_denied(&world.update("StatefulSet", "db", &json!({"spec": spec})), "all data");
    }
    let at_once = json!({"spec": {"replicas": 0, "persistentVolumeClaimRetentionPolicy": {"whenScaled": "Delete"}}});
    assert_denied(&plain("etcd", 3, &json!({})).update("StatefulSet", "db", &at_once), "all data");
}

#[test]
fn what_follows_from_an_admitted_deletion_is_never_denied() {
    let world = World::cnpg(1);
    let claim = deletion(&world.get(CLAIM, "orders-1"));
    for controller in
        ["namespace-controller", "generic-garbage-collector", "statefulset-controller"]
    {
        assert_allowed(
            &world.judge(&by(
                &format!("system:serviceaccount:kube-system:{controller}"),
                claim.clone(),
            )),
        );
    }
    assert_allowed(&world.judge(&by("system:kube-controller-manager", claim.clone())));
    // k3s runs Helm with such an account.
    assert_denied(
        &world.judge(&by("system:serviceaccount:kube-system:helm-shop", claim.clone())),
        "all data",
    );
    for (kind, name) in [("Namespace", "shop"), ("Cluster", "orders"), (CLAIM, "orders-1")] {
        assert_allowed(&world.clone().with(kind, name, &terminating()).delete(CLAIM, "orders-1"));
    }
}

#[test]
fn operator_may_delete_anything_but_the_last_copy() {
    let by_operator =
        |world: &World, claim| world.judge(&by(OPERATOR, deletion(&world.get(CLAIM, claim))));
    assert_allowed(&by_operator(&World::cnpg(2), "orders-1"));
    assert_denied(&by_operator(&World::cnpg(1), "orders-1"), "all data");
    assert_denied(
        &by_operator(&World::cnpg(2).with(CLAIM, "orders-1", &terminating()), "orders-2"),
        "all data",
    );
    assert_allowed(&by_operator(&World::cnpg(1).without("Cluster", "orders"), "orders-1"));
}

#[test]
fn other_volumes_and_scratch_instances_are_not_judged() {
    let world = World::cnpg(1).and(in_shop("v1", CLAIM, "uploads", &json!({})));
    assert!(world.delete(CLAIM, "uploads").passed.is_some());
    let label = json!({"metadata": {"labels": {"firebreak.dev/restore-drill": "run"}}});
    assert_denied(
        &world.clone().with("Cluster", "orders", &label).delete("Cluster", "orders"),
        "all data",
    );
    let not_yet_cached = in_shop(CNPG, "Cluster", "invoices", &label);
    assert_denied(&world.judge(&deletion(&not_yet_cached)), "all data");

    let scratch = in_shop(CNPG, "Cluster", "restore-0123456789ab", &label);
    assert!(world.judge(&deletion(&scratch)).passed.is_some());
    assert!(world.and(scratch.clone()).judge(&deletion(&scratch)).passed.is_some());
}

#[test]
fn stale_cache_still_guards_a_resource_and_says_what_it_cannot_judge() {
    let world = World::cnpg(1);
    let view =
        View { inventory: Inventory::new_unavailable("the cache is stale").into(), ..world.view() };
    let cluster = world.get("Cluster", "orders");
    assert_denied(&judge(&view, &deletion(&cluster)), "kubectl annotate");
    assert_allowed(&judge(
        &view,
        &deletion(&annotated(cluster, &super::world::confirmation("orders"))),
    ));
    let namespace = world.get("Namespace", "shop");
    assert_denied(&judge(&view, &deletion(&namespace)), "confirm-deletion=unchecked");
    let confirmed = annotated(namespace, &json!({super::world::CONFIRM: "unchecked"}));
    let namespace = judge(&view, &deletion(&confirmed));
    assert_allowed(&namespace);
    assert!(namespace.warnings[0].plain().contains("could not check"), "{:?}", namespace.warnings);
}

#[test]
fn denial_explains_the_tool_that_sent_the_request() {
    let world = World::cnpg(1);
    let cluster = world.get("Cluster", "orders");
    let release =
        json!({"meta.helm.sh/release-name": "shop", "meta.helm.sh/release-namespace": "shop"});
    let of_helm = world.judge(&deletion(&annotated(cluster.clone(), &release)));
    assert_denied(&of_helm, "helm rollback shop --namespace shop");
    let labels = json!({"kustomize.toolkit.fluxcd.io/name": "apps", "kustomize.toolkit.fluxcd.io/namespace": "flux-system"});
    let of_flux = world
        .judge(&by(FLUX, deletion(&merged(cluster, &json!({"metadata": {"labels": labels}})))));
    assert_denied(&of_flux, "revert the commit");
    assert_denied(&of_flux, "first merge a commit");
    // With `force`, Flux deletes an object whose error has this word.
    assert!(!of_flux.explain().contains("immutable"));
}

#[test]
fn denial_of_many_databases_stays_short_and_confirms_them_all() {
    let labels = json!({"app.kubernetes.io/name": "postgresql"});
    let world = (10..60).fold(World::shop([]), |world, index| {
        world.with_stateful_set(&format!("db{index}"), 1, &labels, None)
    });
    let text = world.delete("Namespace", "shop").explain();
    assert!(text.lines().count() < 25 && text.contains("and 40 more"), "{text}");
    let names = text.split("confirm-deletion=").nth(1).unwrap().split('\'').next().unwrap();
    let confirmed = annotated(world.get("Namespace", "shop"), &super::world::confirmation(names));
    assert_allowed(&world.judge(&deletion(&confirmed)));
}

#[test]
fn deployment_at_zero_keeps_its_claim_guarded() {
    let pod = json!({"containers": [{"name": "main", "image": "postgres:17"}], "volumes": [{"persistentVolumeClaim": {"claimName": "pgdata"}}]});
    let spec =
        json!({"replicas": 0, "template": {"metadata": {"labels": {"app": "shop"}}, "spec": pod}});
    let bound = json!({"status": {"phase": "Bound"}});
    let world = World::shop([
        in_shop("apps/v1", "Deployment", "db", &json!({"spec": spec})),
        in_shop("v1", "PersistentVolumeClaim", "pgdata", &bound),
        in_shop("v1", "PersistentVolumeClaim", "uploads", &bound),
    ]);
    assert_denied(
        &world.delete("PersistentVolumeClaim", "pgdata"),
        "all data of Deployment shop/db",
    );
    assert_allowed(&world.delete("PersistentVolumeClaim", "uploads"));
}

#[test]
fn dump_in_a_claim_is_guarded_and_counts_only_while_that_exists() {
    let pod = json!({"containers": [{"name": "dump", "image": "postgres:17", "volumeMounts": [{"name": "dumps", "mountPath": "/dumps"}]}],
        "volumes": [{"name": "dumps", "persistentVolumeClaim": {"claimName": "dumps"}}]});
    let cron_job = json!({"metadata": {"annotations": {"firebreak.dev/backs-up": "shop/db"}},
        "spec": {"schedule": "0 2 * * *", "jobTemplate": {"spec": {"template": {"spec": pod}}}},
        "status": {"lastSuccessfulTime": "2026-11-21T02:00:00Z"}});
    let world = plain("postgresql", 1, &json!({}))
        .and(in_shop("batch/v1", "CronJob", "dump", &cron_job))
        .and(in_shop(
            "v1",
            "PersistentVolumeClaim",
            "dumps",
            &json!({"status": {"phase": "Bound"}}),
        ));
    assert_allowed(&world.delete("PersistentVolumeClaim", "data-db-0"));
    let denial = world.delete("PersistentVolumeClaim", "dumps");
    assert_denied(&denial, "latest backup");
    assert!(!denial.explain().contains("to take a backup"), "{}", denial.explain());
    let without_dumps = world.without("PersistentVolumeClaim", "dumps");
    assert_denied(&without_dumps.delete("PersistentVolumeClaim", "data-db-0"), "all data");
}

#[test]
fn scale_down_without_an_operator_may_not_delete_the_claim_of_the_primary() {
    for (primary, is_allowed) in [("db-0", true), ("db-2", false)] {
        let world = plain("postgresql", 3, &json!({"whenScaled": "Delete"}))
            .with("Pod", "db", &json!({"metadata": {"labels": {"role": "replica"}}}))
            .with("Pod", primary, &json!({"metadata": {"labels": {"role": "primary"}}}));
        let verdict = world.update("StatefulSet", "db", &json!({"spec": {"replicas": 2}}));
        if is_allowed {
            assert_allowed(&verdict);
        } else {
            assert_denied(&verdict, "primary");
        }
    }
}

#[test]
fn claim_that_only_the_job_of_an_upgrade_mounts_is_still_the_primarys() {
    let job = json!({"apiVersion": "batch/v1", "kind": "Job", "name": "orders-1-major-upgrade", "controller": true});
    let pod = json!({"metadata": {"ownerReferences": [job]}, "status": {"phase": "Succeeded"},
        "spec": {"volumes": [{"persistentVolumeClaim": {"claimName": "orders-1"}}]}});
    let world = World::cnpg(2).without("Pod", "").and(in_shop("v1", "Pod", "upgrade", &pod));

    // The operator clones the standby again from the upgraded primary.
    let standby = world.get(CLAIM, "orders-2");
    assert_allowed(&world.judge(&by(OPERATOR, deletion(&standby))));
    assert_denied(&world.delete(CLAIM, "orders-1"), "Cluster shop/orders");
}

#[test]
fn only_claim_holds_the_data_whatever_its_name() {
    let labels = json!({"app.kubernetes.io/name": "postgresql"});
    let template = json!({"metadata": {"labels": labels}});
    let workload = in_shop("apps/v1", "Deployment", "db", &json!({"spec": {"template": template}}));

    for claim in ["config-service-data", "wiki-config", "archive"] {
        let mut world = World::shop([workload.clone()]);
        world.add_member("db-1", claim, &labels, &workload);

        assert_denied(&world.delete(CLAIM, claim), claim);
        assert_denied(&world.delete("Namespace", "shop"), claim);
    }
}
