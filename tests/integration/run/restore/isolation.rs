//! A scratch instance reads the source's backups and cannot touch anything of the source.

use firebreak::base::object::Object;
use serde_json::{Value, json};

use super::{ALL, CNPG, CNPG_PLUGIN, CRUNCHY, Database, Drill, PLAIN, PXC, SCRATCH, job, restore};
use crate::support::fake_api::{Write, path_of};
use crate::support::objects::merged;
use crate::support::upstream_crds::{problems, schemas};

/// Returns the objects that a drill creates, by kind.
async fn created(database: Database, fields: &Value) -> Value {
    let drill = Drill::new(database, &restore(fields));
    drill.run(drill.created()).await;
    let all = drill.scratch().into_iter();
    all.map(|it| (it["kind"].as_str().unwrap().to_owned(), it)).collect()
}

fn at_a_point() -> Value {
    json!({"pointInTime": "2026-10-01T03:30:00+02:00"})
}

#[tokio::test(start_paused = true)]
async fn instance_copies_nothing_that_ties_it_to_the_source_and_opts_out_of_backup_defaults() {
    for database in ALL {
        let mut all = created(database, &json!({})).await;
        // Only the restore Job reads this, and the test of Crunchy checks every field of it.
        if let Some(source) = all.pointer_mut("/PostgresCluster/spec/dataSource") {
            source.take();
        }
        assert!(!all.to_string().contains("source-only"), "{all:#}");
        for metadata in all.as_object().unwrap().values().map(|it| &it["metadata"]) {
            assert_eq!(metadata["annotations"]["firebreak.dev/backup-defaults"], "ignore");
            assert_eq!(metadata["ownerReferences"][0]["name"], "drill-now");
            assert_eq!(metadata["finalizers"], Value::Null);
        }
    }
}

#[tokio::test(start_paused = true)]
async fn drill_writes_only_to_its_instance_its_run_and_its_proof() {
    for database in ALL {
        let drill = Drill::new(database, &json!({}));
        drill.succeed().await;
        assert_eq!(drill.result(), "Passed Restored", "{database:?}");
        for Write { method, path, .. } in drill.cluster.writes() {
            let own = [SCRATCH, "/scratch-0", "/apis/firebreak.dev/", "/events/"];
            assert!(own.iter().any(|it| path.contains(it)), "{method} {path}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn cloudnative_pg_reads_the_archive_and_writes_to_none() {
    let in_tree = &created(CNPG, &at_a_point()).await["Cluster"]["spec"];
    let plugin = &created(CNPG_PLUGIN, &json!({"storageClass": "cheap"})).await["Cluster"]["spec"];
    for spec in [in_tree, plugin] {
        assert_eq!(spec["instances"], 1);
        assert_eq!([&spec["backup"], &spec["plugins"]], [&Value::Null; 2]);
        assert_eq!(spec["postgresql"]["parameters"]["max_logical_replication_workers"], "0");
    }
    assert_eq!(in_tree["externalClusters"][0]["barmanObjectStore"]["serverName"], "orders-2");
    assert_eq!(in_tree["postgresql"]["shared_preload_libraries"], json!(["timescaledb"]));
    let recovery = json!({"source": "origin", "database": "shop", "owner": "shop",
        "secret": {"name": "orders-app"}, "recoveryTarget": {"targetTime": "2026-10-01 01:30:00+00"}});
    assert_eq!(in_tree["bootstrap"], json!({"recovery": recovery}));
    assert_eq!(in_tree["postgresql"]["parameters"]["max_connections"], "500");
    assert_eq!(in_tree["storage"]["pvcTemplate"]["storageClassName"], "fast");
    assert_eq!(in_tree["tablespaces"][0]["storage"]["size"], "1Gi");
    let parameters = json!({"barmanObjectName": "store", "serverName": "invoices"});
    let origin = json!({"name": "barman-cloud.cloudnative-pg.io", "parameters": parameters});
    assert_eq!(plugin["externalClusters"], json!([{"name": "origin", "plugin": origin}]));
    assert_eq!(plugin["storage"]["pvcTemplate"]["storageClassName"], "cheap");
}

#[tokio::test(start_paused = true)]
async fn crunchy_reads_the_repository_with_the_newest_backup_and_can_write_to_none() {
    let spec = &created(CRUNCHY, &at_a_point()).await["PostgresCluster"]["spec"];
    // Without a repository, the operator would restore a second time.
    let nowhere = json!({"bucket": "none", "endpoint": "none.invalid", "region": "none"});
    let repos = json!({"repos": [{"name": "repo1", "s3": nowhere}]});
    assert_eq!(spec["backups"], json!({"pgbackrest": repos}));
    assert_eq!(spec["instances"][0]["replicas"], 1);
    // The restore Job starts PostgreSQL before Patroni's parameters apply.
    let options = [
        "--type=time",
        "--target=\"2026-10-01 01:30:00+00\"",
        "--archive-mode=off",
        "--recovery-option=max_logical_replication_workers=0",
        "--recovery-option=timescaledb.max_background_workers=0",
        "--recovery-option=timescaledb.telemetry_level=off",
        "--recovery-option=shared_preload_libraries=pgaudit,timescaledb",
        "--recovery-option=archive_cleanup_command=true",
        "--recovery-option=recovery_end_command=true",
    ];
    let repo = json!({"name": "repo2", "s3": {"bucket": "source-only", "endpoint": "s3.example.com", "region": "eu"}});
    let from = json!({"stanza": "db", "repo": repo, "global": {"repo2-path": "/source-only"}, "options": options});
    assert_eq!(spec["dataSource"], json!({"pgbackrest": from}));
    assert_eq!(spec["patroni"]["dynamicConfiguration"]["synchronous_mode"], Value::Null);
}

#[tokio::test(start_paused = true)]
async fn percona_restores_the_last_good_backup_into_a_cluster_that_neither_archives_nor_prunes() {
    let logs = json!({"storageName": "binlogs"});
    for (fields, backup, pitr) in [
        (json!({}), "galera-new", json!({"type": "latest", "backupSource": logs})),
        (
            at_a_point(),
            "galera-old",
            json!({"type": "date", "date": "2026-10-01 01:30:00", "backupSource": logs}),
        ),
    ] {
        let all = created(PXC, &fields).await;
        let expected = json!({"pxcCluster": SCRATCH, "backupName": backup, "pitr": pitr});
        assert_eq!(all["PerconaXtraDBClusterRestore"]["spec"], expected);
        let spec = &all["PerconaXtraDBCluster"]["spec"];
        assert_eq!([&spec["backup"]["pitr"], &spec["backup"]["schedule"]], [&Value::Null; 2]);
        assert_eq!(spec["pxc"]["size"], 1);
        assert_eq!(spec["secretsName"], "galera-secrets");
        assert!(spec["pxc"]["configuration"].as_str().unwrap().contains("lower_case_table_names"));
    }
}

#[tokio::test(start_paused = true)]
async fn percona_finalizer_that_deletes_secrets_never_meets_the_secret_of_the_source() {
    let drill = Drill::new(PXC, &json!({}));
    drill.succeed().await;
    let history = drill.cluster.history();
    let versions = history.iter().map(|change| &change.object);
    let with_finalizer =
        versions.filter(|it| it["metadata"]["finalizers"][0] == "percona.com/delete-pxc-pvc");
    let mut secrets: Vec<&Value> = with_finalizer.map(|it| &it["spec"]["secretsName"]).collect();
    secrets.dedup();
    assert_eq!(secrets, [&json!(format!("{SCRATCH}-secrets"))]);
}

#[tokio::test(start_paused = true)]
#[ignore = "needs upstream"]
async fn objects_fit_the_crds_of_their_operators() {
    let schemas = schemas();
    for database in [CNPG, CNPG_PLUGIN, CRUNCHY, PXC] {
        for object in created(database, &at_a_point()).await.as_object().unwrap().values() {
            let stored = json!({"status": null, "metadata": {"generation": 1}});
            let object = Object::new(merged(object.clone(), &stored)).unwrap();
            assert_eq!(problems(&schemas, &object), Some(Vec::new()), "{database:?}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn service_that_would_select_the_scratch_pod_prevents_the_drill() {
    let labelled = json!({"job": {"template": {"metadata": {"labels": {"tier": "db"}}}}});
    for (database, fields, selector) in [
        (CNPG, json!({}), json!({"cnpg.io/instanceRole": "primary"})),
        (CNPG_PLUGIN, json!({}), json!({"role": "primary"})),
        (CRUNCHY, json!({}), json!({"postgres-operator.crunchydata.com/role": "master"})),
        (PXC, json!({}), json!({"app.kubernetes.io/component": "pxc"})),
        (PLAIN, labelled, json!({"tier": "db"})),
    ] {
        let drill = Drill::new(database, &restore(&fields));
        drill.put(&json!({"apiVersion": "v1", "kind": "Service",
            "metadata": {"name": "wide", "namespace": "db"}, "spec": {"selector": selector}}));
        drill.run(drill.closed()).await;
        assert_eq!(drill.result(), "Error NotIsolated", "{database:?}");
        assert!(drill.status()["message"].as_str().unwrap().contains("Service db/wide"));
    }
}

#[tokio::test(start_paused = true)]
async fn job_reaches_its_own_pod_under_the_names_of_the_source() {
    let retried = json!({"job": {"backoffLimit": 6, "parallelism": 3}});
    let spec = &created(PLAIN, &merged(at_a_point(), &retried)).await["Job"]["spec"];
    assert_eq!((&spec["backoffLimit"], &spec["parallelism"]), (&json!(0), &Value::Null));
    let pod = &spec["template"]["spec"];
    assert_eq!(pod["enableServiceLinks"], false);
    assert_eq!(pod["containers"][1]["env"][0]["value"], "2026-10-01 01:30:00+00");
    assert_eq!(pod["hostAliases"][0]["ip"], "127.0.0.1");
    let is_aliased =
        |name: &str| pod["hostAliases"][0]["hostnames"].as_array().unwrap().contains(&json!(name));
    for name in ["ledger", "ledger.db.svc.cluster.local", "ledger-0.ledger.db", "ledger-proxy"] {
        assert!(is_aliased(name), "{name}");
    }
    assert!(!is_aliased("ledger-minio"));
}

#[tokio::test(start_paused = true)]
async fn job_may_not_mount_the_data_of_a_member() {
    let volumes = json!({"spec": {"volumes": [{"name": "data",
        "persistentVolumeClaim": {"claimName": "data-ledger-0", "readOnly": true}}]}});
    let job = merged(job(), &json!({"template": volumes}));
    let drill = Drill::new(PLAIN, &restore(&json!({"job": job})));
    drill.cluster.patch("/api/v1/namespaces/db/pods/ledger-0", &volumes);
    drill.run(drill.closed()).await;
    assert_eq!(drill.result(), "Error NotIsolated");
}

#[tokio::test(start_paused = true)]
async fn sweep_deletes_a_late_instance_but_no_database_that_only_has_its_labels() {
    let drill = Drill::new(CNPG, &json!({}));
    drill
        .run(async {
            let late = drill.created().await;
            drill.come_up(&late);
            drill.closed().await;
            let labels = json!({"metadata": {"labels": late["metadata"]["labels"]}});
            drill.cluster.patch(&path_of(&drill.source()), &labels);
            drill.put(&late);
            drill.until(|| drill.scratch().is_empty()).await;
            tokio::time::sleep(std::time::Duration::from_mins(1)).await;
        })
        .await;
    assert_eq!(drill.source()["metadata"]["deletionTimestamp"], Value::Null);
}
