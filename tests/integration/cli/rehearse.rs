//! `rehearse` against the recorded objects of the real operators: what it plans, and what it refuses. The conformance
//! tests run real twins.

use serde_json::{Value, json};

use crate::support::command::{CommandOutput, TempDir};
use crate::support::fake_api::{Action, FakeApi, LiveCluster, Reply};
use crate::support::objects::{merged, resource};
use crate::support::shop::assert_output;
use crate::support::world::World;

const NAMESPACE: &str = "scenario-cloudnative-pg";
const ARCHIVE: &str = "s3://the-archive-of-the-original";

fn recorded(system: &str) -> World {
    World::load(&format!("tests/data/operators/{system}/backed-up.yaml"))
}

/// Plans the rehearsal of a manifest, and checks that this has written nothing.
async fn plan(world: &World, manifest: &Value) -> CommandOutput {
    plan_in(&LiveCluster::start(FakeApi::new(world)).await, manifest)
}

fn plan_in(cluster: &LiveCluster, manifest: &Value) -> CommandOutput {
    let directory = TempDir::with(&[("trial.json", &manifest.to_string())]);
    let file = directory.path().join("trial.json");

    let output = cluster.run(&["rehearse", "--dry-run", "-f", file.to_str().unwrap()]);
    assert_eq!(cluster.writes(), []);
    output
}

fn changed(world: &World, kind: &str, patch: &Value) -> Value {
    let live = world.get(kind, "orders");
    let metadata = json!({"name": "orders", "namespace": live["metadata"]["namespace"]});
    json!({"apiVersion": live["apiVersion"], "kind": kind, "metadata": metadata, "spec": merged(live["spec"].clone(), patch)})
}

fn chaos(kind: &str, spec: &Value) -> Value {
    resource(
        "chaos-mesh.org/v1alpha1",
        kind,
        &format!("{NAMESPACE}/forbidden"),
        &json!({"spec": spec}),
    )
}

/// Returns the patch for the twin's spec that a plan shows.
fn patch_in(output: &CommandOutput) -> Value {
    let mut lines = output.out.lines();
    let patch = lines.find_map(|line| line.strip_prefix("# Then patch its spec with: "));
    patch.unwrap_or_else(|| panic!("{}", output.describe())).parse().unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn twin_gets_a_parameter_but_no_archive_replication_or_label() {
    let world = recorded("cloudnative-pg");
    let change = json!({
        "postgresql": {"parameters": {"work_mem": "9MB", "archive_command": ARCHIVE, "max_logical_replication_workers": "4"}},
        "backup": {"barmanObjectStore": {"destinationPath": ARCHIVE}},
        "externalClusters": [{"name": "origin", "barmanObjectStore": {"destinationPath": ARCHIVE}}],
        "replica": {"enabled": true, "source": "origin"},
        "inheritedMetadata": {"labels": {"cnpg.io/cluster": "orders"}},
        "priorityClassName": "urgent",
    });

    let output = plan(&world, &changed(&world, "Cluster", &change)).await;

    let expected = [
        "try the change of spec.postgresql.parameters.work_mem on",
        "instances: 3",
        "so the rehearsal cannot pass",
    ];
    assert_output(&output, 0, &expected);
    let only_the_parameter = json!({
        "inheritedMetadata": {"annotations": {"firebreak.dev/rehearsal": "changed"}},
        "postgresql": {"parameters": {"work_mem": "9MB", "firebreak.rehearsal": "changed"}},
    });
    assert_eq!(patch_in(&output), only_the_parameter);
    assert!(!output.out.contains(ARCHIVE) && !output.out.contains("urgent"), "{}", output.out);
}

#[tokio::test(flavor = "multi_thread")]
async fn twin_of_crunchy_gets_a_library_but_no_repository_or_source() {
    let world = recorded("crunchy");
    let change = json!({
        "config": {"parameters": {"shared_preload_libraries": "absent"}},
        "backups": {"pgbackrest": {"global": {"repo1-path": ARCHIVE}}},
        "standby": {"enabled": true, "host": "orders-primary"},
        "patroni": {"dynamicConfiguration": {"standby_cluster": {"host": "orders-primary"}}},
    });

    let output = plan(&world, &changed(&world, "PostgresCluster", &change)).await;

    assert_output(
        &output,
        0,
        &["replicas: 3", "A twin cannot try spec.backups", "spec.standby.enabled"],
    );
    let marker = json!({"parameters": {"firebreak.rehearsal": "changed"}});
    let only_the_library = json!({
        "config": {"parameters": {"shared_preload_libraries": "absent"}},
        "patroni": {"dynamicConfiguration": {"postgresql": marker}},
    });
    assert_eq!(patch_in(&output), only_the_library);
}

#[tokio::test(flavor = "multi_thread")]
async fn every_changed_field_that_is_not_tried_is_named() {
    let world = recorded("cloudnative-pg");
    let change = json!({"logLevel": "debug", "description": "orders",
        "inheritedMetadata": {"annotations": {"inject": "true"}, "labels": {"team": "Order Team"}}});
    let hibernation = json!({"metadata": {"annotations": {"cnpg.io/hibernation": "on"}}});

    let output = plan(&world, &merged(changed(&world, "Cluster", &change), &hibernation)).await;

    let expected = [
        "cannot try the annotation cnpg.io/hibernation, spec.description,",
        "spec.inheritedMetadata.annotations.inject,",
        "spec.inheritedMetadata.labels.team",
        "so the rehearsal cannot pass",
    ];
    assert_output(&output, 0, &expected);
}

#[tokio::test(flavor = "multi_thread")]
async fn script_sidecar_or_source_that_the_twin_lacks_keeps_a_rehearsal_from_passing() {
    let world = recorded("crunchy");
    let parameter = json!({"config": {"parameters": {"work_mem": "9MB"}}});

    for (change, field) in [
        (json!({"databaseInitSQL": {"name": "seed", "key": "seed.sql"}}), "spec.databaseInitSQL"),
        (
            json!({"monitoring": {"pgmonitor": {"exporter": {"image": "absent"}}}}),
            "spec.monitoring",
        ),
        (json!({"dataSource": {"postgresCluster": {"repoName": "repo1"}}}), "spec.dataSource"),
    ] {
        let manifest = changed(&world, "PostgresCluster", &merged(change, &parameter));
        let expected = [&format!("A twin cannot try {field}"), "so the rehearsal cannot pass"];
        assert_output(&plan(&world, &manifest).await, 0, &expected);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn change_whose_effect_lies_partly_outside_the_twin_cannot_pass() {
    let world = recorded("cloudnative-pg");
    let parameter = json!({"postgresql": {"parameters": {"work_mem": "9MB"}}});
    let manifest = changed(&world, "Cluster", &parameter);
    let owner = json!({"apiVersion": "v1", "kind": "ConfigMap", "name": "absent", "uid": "1"});

    for (change, unshown) in [
        (
            json!({"spec": {"env": [{"name": "AWS_PROFILE", "value": "prod"}]}}),
            "the effect of spec.env on backups and the archive",
        ),
        (
            json!({"spec": {"postgresql": {"pg_hba": ["host app app 192.0.2.0/24 reject"]}}}),
            "the effect of spec.postgresql.pg_hba on clients with other addresses",
        ),
        (
            json!({"metadata": {"annotations": {"firebreak.dev/backup-defaults": "ignore"}}}),
            "the annotation firebreak.dev/backup-defaults",
        ),
        (json!({"metadata": {"ownerReferences": [owner]}}), "metadata.ownerReferences"),
        (
            json!({"spec": {"postgresql": {"parameters": {"wal_level": "replica"}}}}),
            "the effect of a lower wal_level on the original's replication slots",
        ),
        (
            json!({"spec": {"postgresql": {"parameters": {"statement_timeout": "5s"}}}}),
            "the effect of statement_timeout on the original's backups",
        ),
        (
            json!({"spec": {"postgresql": {"parameters": {"cron.database_name": "absent"}}}}),
            "the effect of cron.database_name",
        ),
    ] {
        let output = plan(&world, &merged(manifest.clone(), &change)).await;
        assert_output(&output, 0, &[&format!("A twin cannot try {unshown}"), "cannot pass"]);
    }

    let of_deployer = json!({"metadata": {"labels": {"helm.sh/chart": "orders-2.0.0"},
        "annotations": {"firebreak.dev/confirm-version": "16"}}});
    let output = plan(&world, &merged(manifest, &of_deployer)).await;
    assert_output(&output, 0, &["try the change of spec.postgresql.parameters.work_mem"]);
    assert!(!output.out.contains("cannot pass"), "{}", output.out);
}

#[tokio::test(flavor = "multi_thread")]
async fn twin_tries_a_larger_or_an_added_volume_but_no_other_class_for_one_that_exists() {
    let world = recorded("cloudnative-pg");
    for (change, code, expected) in [
        (json!({"storage": {"size": "2Gi"}}), 0, "try the change of spec.storage.size on"),
        (
            json!({"walStorage": {"size": "1Gi", "storageClass": "fast"}}),
            0,
            "try the change of spec.walStorage.size, spec.walStorage.storageClass on",
        ),
        (json!({"storage": {"storageClass": "absent"}}), 1, "cannot try spec.storage.storageClass"),
    ] {
        assert_output(&plan(&world, &changed(&world, "Cluster", &change)).await, code, &[expected]);
    }

    let world = recorded("crunchy");
    let mut manifest = changed(&world, "PostgresCluster", &json!({}));
    manifest["spec"]["instances"][0]["dataVolumeClaimSpec"]["storageClassName"] = "absent".into();
    assert_output(&plan(&world, &manifest).await, 1, &["cannot try", "storageClassName"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn change_that_a_twin_cannot_show_is_refused() {
    let world = recorded("cloudnative-pg");

    for (change, cause) in [
        (json!({}), "changes nothing"),
        (json!({"backup": {"retentionPolicy": "1d"}}), "cannot try spec.backup.retentionPolicy"),
    ] {
        assert_output(&plan(&world, &changed(&world, "Cluster", &change)).await, 1, &[cause]);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn manifest_with_a_version_that_is_not_served_is_refused() {
    let world = recorded("cloudnative-pg");
    let mut manifest = changed(&world, "Cluster", &json!({"instances": 4}));
    manifest["apiVersion"] = "postgresql.cnpg.io/v2".into();

    let cluster = LiveCluster::start(FakeApi::new(&world)).await;
    cluster.hook(|_, request| {
        if request.path().starts_with("/apis/postgresql.cnpg.io/v2/") {
            Action::Respond(Reply::unknown_path())
        } else {
            Action::Pass
        }
    });

    assert_output(&plan_in(&cluster, &manifest), 1, &["does not serve postgresql.cnpg.io/v2"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn two_manifests_of_one_database_are_refused() {
    let world = recorded("cloudnative-pg");
    let items = [4, 5].map(|count| changed(&world, "Cluster", &json!({"instances": count})));

    let output = plan(&world, &json!({"apiVersion": "v1", "kind": "List", "items": items})).await;

    assert_output(&output, 2, &["orders 2 times, expected it once"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn twin_is_refused_if_it_does_not_fit_or_would_be_selected() {
    let in_namespace = |api_version, kind, fields: Value| {
        resource(api_version, kind, &format!("{NAMESPACE}/team"), &fields)
    };
    let quota = json!({"spec": {"hard": {"pods": "7"}}, "status": {"used": {"pods": "4"}}});
    let standbys = json!({"cnpg.io/instanceRole": "replica"});
    let small_node = json!({"status": {"allocatable": {"cpu": "500m"}}});

    let world = || recorded("cloudnative-pg");
    for (world, cause) in [
        (world().and(in_namespace("v1", "ResourceQuota", quota)), "pods of the ResourceQuota team"),
        (world().with("Node", "node", &small_node), "the nodes have no room"),
        (
            world().and(in_namespace("v1", "Service", json!({"spec": {"selector": standbys}}))),
            "would select the pods of the twin",
        ),
        (
            world().and(in_namespace(
                "policy/v1",
                "PodDisruptionBudget",
                json!({"spec": {"selector": {"matchLabels": standbys}}}),
            )),
            "would select the pods of the twin",
        ),
    ] {
        let manifest =
            changed(&world, "Cluster", &json!({"resources": {"requests": {"cpu": "200m"}}}));
        assert_output(&plan(&world, &manifest).await, 1, &[cause, "Nothing was changed."]);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn worst_draw_of_chaos_is_aimed_at_the_twin() {
    let world = recorded("cloudnative-pg");
    let everything = json!({"namespaces": [NAMESPACE]});
    let with_role =
        |role| json!({"namespaces": [NAMESPACE], "labelSelectors": {"cnpg.io/instanceRole": role}});
    let partition = json!({"action": "partition", "direction": "both", "duration": "1m", "mode": "all",
        "selector": with_role("primary"), "target": {"mode": "all", "selector": with_role("replica")}});
    let experiment = json!({"spec": {"hypothesis": "it fails over", "database": {"kind": "Cluster", "name": "orders"},
        "targets": "Replicas", "native": {"podDelete": {"count": 2}}}});

    for (manifest, expected) in [
        (
            chaos(
                "PodChaos",
                &json!({"action": "pod-kill", "mode": "one", "selector": everything}),
            ),
            "of the primary on",
        ),
        (
            chaos(
                "PodChaos",
                &json!({"action": "pod-kill", "mode": "all", "selector": everything}),
            ),
            "of all members on",
        ),
        (
            chaos(
                "PodChaos",
                &json!({"action": "pod-kill", "mode": "one", "selector": with_role("replica")}),
            ),
            "of a standby on",
        ),
        (chaos("NetworkChaos", &partition), "of the primary on"),
        (
            resource(
                "firebreak.dev/v1alpha1",
                "SanctionedExperiment",
                &format!("{NAMESPACE}/kill"),
                &experiment,
            ),
            "of 2 standbys on",
        ),
    ] {
        assert_output(&plan(&world, &manifest).await, 0, &[expected]);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn fault_that_reaches_beyond_the_twin_is_refused() {
    let world = recorded("cloudnative-pg");
    let members =
        json!({"namespaces": [NAMESPACE], "labelSelectors": {"cnpg.io/podRole": "instance"}});
    let memory = json!({"mode": "one", "duration": "1m", "selector": members, "stressors": {"memory": {"workers": 1, "size": "90%"}}});
    let drain = json!({"spec": {"hypothesis": "it fails over", "database": {"kind": "Cluster", "name": "orders"},
        "native": {"drain": {"duration": "1m"}}}});

    for (manifest, cause) in [
        (chaos("StressChaos", &memory), "a fault of a node"),
        (
            chaos(
                "PodChaos",
                &json!({"action": "pod-failure", "mode": "one", "selector": members}),
            ),
            "never ends",
        ),
        (
            resource(
                "firebreak.dev/v1alpha1",
                "SanctionedExperiment",
                &format!("{NAMESPACE}/drain"),
                &drain,
            ),
            "a fault of a node",
        ),
    ] {
        assert_output(&plan(&world, &manifest).await, 2, &["cannot be rehearsed", cause]);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn other_database_is_refused_in_one_line() {
    let cluster = LiveCluster::start(FakeApi::new(&recorded("zalando"))).await;

    let output = cluster.run_line("rehearse scenario-zalando/orders --yes");

    assert_output(&output, 2, &["only the databases of CloudNativePG and Crunchy can"]);
    assert_eq!(output.err.lines().count(), 1, "{}", output.err);
}

#[test]
fn only_the_name_of_a_twin_frees_a_database_from_the_policies() {
    let text = serde_json::to_string(&recorded("cloudnative-pg").to_list()).unwrap();
    let label =
        json!({"metadata": {"labels": {"firebreak.dev/restore-drill": "twin0123456789abcdef"}}});
    let members =
        json!({"namespaces": [NAMESPACE], "labelSelectors": {"cnpg.io/podRole": "instance"}});
    let kill =
        chaos("PodChaos", &json!({"action": "pod-kill", "mode": "all", "selector": members}));

    for (name, code) in [("orders", 1), ("restore-0123456789ab", 1), ("restore-twin01234567", 0)] {
        let renamed: Value = text.replace("orders", name).parse().unwrap();
        let world =
            World::new(renamed["items"].as_array().unwrap().clone()).with("Cluster", name, &label);
        let directory = world.directory();
        directory.add("kill.json", &kill.to_string());

        let output = directory.run(&["check", "kill.json", "--world=world.json"]);
        assert_output(&output, code, &[]);
        assert_eq!(output.out.contains("firebreak rehearse -f FILE"), code == 1, "{}", output.out);
    }
}
