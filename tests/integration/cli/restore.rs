//! `restore` against stored objects: what it refuses, creates and deletes. The conformance tests restore real data.

use http::Method;
use serde_json::{Value, json};

use super::console::Console;
use crate::support::command::TempDir;
use crate::support::fake_api::{FakeApi, LiveCluster, Write};
use crate::support::objects::{merged, resource};
use crate::support::shop::assert_output;
use crate::support::world::World;

pub(super) const TO: &str = "restore shop/db --to=2026-11-21T09:00:00Z";

/// Returns an object of the namespace `shop`, created on 1 November.
pub(super) fn in_shop(api_version: &str, kind: &str, name: &str, fields: Value) -> Value {
    let fields =
        merged(fields, &json!({"metadata": {"creationTimestamp": "2026-11-01T00:00:00Z"}}));
    resource(api_version, kind, &format!("shop/{name}"), &fields)
}

fn backup(name: &str, stopped_at: &str, major_version: u32) -> Value {
    let status = json!({"phase": "completed", "stoppedAt": stopped_at, "backupId": format!("id-{name}"), "majorVersion": major_version});
    in_shop(
        "postgresql.cnpg.io/v1",
        "Backup",
        name,
        json!({"spec": {"cluster": {"name": "db"}}, "status": status}),
    )
}

pub(super) fn cnpg() -> Vec<Value> {
    let spec = json!({"instances": 3, "storage": {"size": "5Gi"}, "backup": {"barmanObjectStore": {"destinationPath": "s3://backups"}}});
    let status = json!({"conditions": [{"type": "ContinuousArchiving", "status": "True"}], "pgDataImageInfo": {"majorVersion": 17}});
    let labels = json!({"team": "shop", "kustomize.toolkit.fluxcd.io/name": "apps"});
    let schedule = json!({"spec": {"cluster": {"name": "db"}, "schedule": "0 0 3 * * *"}});
    vec![
        in_shop(
            "postgresql.cnpg.io/v1",
            "Cluster",
            "db",
            json!({"metadata": {"uid": "1", "labels": labels}, "spec": spec, "status": status}),
        ),
        backup("old", "2026-11-10T03:00:00Z", 16),
        backup("first", "2026-11-20T03:00:00Z", 17),
        backup("later", "2026-11-22T03:00:00Z", 17),
        in_shop("postgresql.cnpg.io/v1", "ScheduledBackup", "nightly", schedule),
        in_shop("v1", "Service", "db-rw", json!({})),
    ]
}

pub(super) async fn start(objects: impl IntoIterator<Item = Value>) -> LiveCluster {
    LiveCluster::start(FakeApi::new(&World::new(objects))).await
}

fn is_restored(object: &Value) -> bool {
    object["spec"]["bootstrap"].is_object()
}

/// Gives each restored Cluster a ready pod for as long as it exists.
pub(super) fn start_restored(api: &FakeApi, _: &Write) {
    api.remove_all(|object| object["kind"] == "Pod" || !object["spec"]["selector"].is_null());

    for mut cluster in api.select(is_restored) {
        let name = cluster["metadata"]["name"].as_str().unwrap().to_owned();
        cluster["status"] = json!({"conditions": [{"type": "Ready", "status": "True"}]});
        api.put(cluster);

        let service = json!({"spec": {"selector": {"cnpg.io/cluster": name}}});
        api.put(in_shop("v1", "Service", &format!("{name}-rw"), service));

        let pod = json!({"metadata": {"labels": {"cnpg.io/cluster": name, "cnpg.io/podRole": "instance"}},
            "spec": {"containers": [{"name": "postgres"}]}, "status": {"conditions": [{"type": "Ready", "status": "True"}]}});
        api.put(in_shop("v1", "Pod", &name, pod));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn failed_drill_is_a_warning_and_no_refusal() {
    let failure = json!({"startedAt": "2026-11-23T04:00:00Z", "run": "drill-2", "message": "the key is wrong"});
    let spec = json!({"spec": {"database": {"uid": "1"}, "failure": failure}});
    let mut objects = cnpg();
    objects.push(in_shop("firebreak.dev/v1alpha1", "RestoreTest", "db", spec));
    let cluster = start(objects).await;
    let doubt = "the drill drill-2 found that the key is wrong";
    assert_output(
        &cluster.run_line("restore shop/db"),
        0,
        &["from  2026-11-20 03:00:01 UTC", doubt],
    );
    assert_output(&cluster.run_line(&format!("{TO} --dry-run")), 0, &[doubt]);
}

#[tokio::test(flavor = "multi_thread")]
async fn after_a_major_upgrade_no_restore_is_suggested_that_would_be_refused() {
    let is_of_new_version = |object: &Value| object["status"]["majorVersion"] == 17;
    let cluster = start(cnpg().into_iter().filter(|object| !is_of_new_version(object))).await;

    for (options, code) in
        [("", 0), (" --to=2026-11-15T00:00Z --dry-run", 1), (" --backup=old --dry-run", 1)]
    {
        let output = cluster.run_line(&format!("restore shop/db{options}"));
        assert_output(&output, code, &["before the major upgrade", "give it the old image"]);
        assert!(!output.describe().contains("--to latest"), "{}", output.describe());
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn time_that_the_backups_lack_is_refused_with_the_nearest_one() {
    let cluster = start(cnpg()).await;
    assert_output(
        &cluster.run_line("restore shop/db"),
        0,
        &["from  2026-11-20 03:00:01 UTC", "before the major upgrade"],
    );
    for (options, code, texts) in [
        ("--to=2026-11-15T00:00Z", 1, ["before the major upgrade", "--to 2026-11-20T03:00:01Z"]),
        ("--to=2999-01-01T00:00Z", 1, ["in the future", "--to latest"]),
        ("--to=2026-11-21T09:00", 2, ["no zone", "+01:00"]),
        ("--backup=other", 1, ["no completed backup", "later"]),
        ("--backup=a;b", 2, ["expected a name", "a;b"]),
    ] {
        assert_output(&cluster.run_line(&format!("restore shop/db --yes {options}")), code, &texts);
    }
    assert_eq!(cluster.writes(), []);
}

#[tokio::test(flavor = "multi_thread")]
async fn restore_needs_no_permission_for_chaos() {
    let mut objects = cnpg();
    objects.push(in_shop("chaos-mesh.org/v1alpha1", "Workflow", "kill", json!({})));
    let cluster = start(objects).await;
    cluster.forbid(|request| request.path().ends_with("workflows"));
    assert!(cluster.run_line("databases shop/db").err.contains("workflows"));
    let output = cluster.run_line("restore shop/db");
    assert_output(&output, 0, &["can be restored"]);
    assert!(!output.err.contains("workflows"), "{}", output.err);
}

#[tokio::test(flavor = "multi_thread")]
async fn team_lists_its_backups_without_a_permission_for_chaos() {
    let mut objects = cnpg();
    for (version, kinds) in [
        ("chaos-mesh.org/v1alpha1", &["Schedule", "Workflow", "WorkflowNode"][..]),
        ("litmuschaos.io/v1alpha1", &["ChaosEngine", "ChaosExperiment", "ChaosSchedule"]),
        ("argoproj.io/v1alpha1", &["Workflow", "CronWorkflow", "WorkflowTemplate"]),
    ] {
        objects.extend(kinds.iter().map(|kind| in_shop(version, kind, "a", json!({}))));
    }
    let cluster = start(objects).await;
    for path_end in
        ["/api/v1/pods", "schedules", "workflows", "nodes", "engines", "experiments", "templates"]
    {
        cluster.forbid(move |request| request.path().ends_with(path_end));
    }
    let output = cluster.run_line("backups --namespace=shop");
    assert!(output.out.contains("LAST BACKUP"), "{}", output.describe());
    assert!(!output.err.contains("forbidden"), "{}", output.err);
    // How many members a database may lose does depend on live chaos.
    assert_output(&cluster.run_line("databases --namespace=shop"), 2, &["firebreak-viewer"]);
}

/// The plugin can take minutes to list a completed backup in the status of its ObjectStore.
#[tokio::test(flavor = "multi_thread")]
async fn unconfirmed_backup_promises_no_time_before_the_database() {
    let plugin = json!({"name": "barman-cloud.cloudnative-pg.io", "parameters": {"barmanObjectName": "store"}});
    let mut objects = cnpg();
    json_patch::merge(
        &mut objects[0],
        &json!({"metadata": {"generation": 2}, "spec": {"backup": null, "plugins": [plugin]}}),
    );
    let store = json!({"spec": {"configuration": {"destinationPath": "s3://backups"}}});
    objects.push(in_shop("barmancloud.cnpg.io/v1", "ObjectStore", "store", store));
    let cluster = start(objects).await;
    assert_output(
        &cluster.run_line("restore shop/db"),
        0,
        &["whose time is unknown", "--to latest"],
    );
    assert_output(
        &cluster.run_line("restore shop/db --to=2026-10-01T00:00Z --dry-run"),
        1,
        &["it was created or last restored at 2026-11-01"],
    );
    assert_output(&cluster.run_line("risks shop/db"), 1, &["fix: wait a few minutes"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn dry_run_prints_the_plan_and_a_copy_that_no_run_owns() {
    let cluster = start(cnpg()).await;
    let output = cluster.run_line(&format!("{TO} --dry-run"));
    assert_output(
        &output,
        0,
        &[
            "backup:     from 2026-11-20 03:00:00",
            "5Gi",
            "2026-11-21 09:00:00+00",
            "kind: NetworkPolicy",
        ],
    );
    assert!(
        !output.out.contains("ownerReferences") && !output.out.contains("\n  backup:"),
        "{}",
        output.out
    );
    assert_output(
        &cluster.run_line("restore shop/db --backup=first --dry-run"),
        0,
        &["backupID: id-first", "targetImmediate: true"],
    );
    assert_eq!(cluster.writes(), []);
}

#[tokio::test(flavor = "multi_thread")]
async fn second_run_finds_the_copy_and_only_a_copy_can_be_discarded() {
    let mut objects = cnpg();
    let mut labelled = objects[0].clone();
    labelled["metadata"] = json!({"name": "real", "namespace": "shop", "labels": {"firebreak.dev/restore-drill": "0123456789abcdef"},
        "annotations": {"firebreak.dev/restored-from": "db --to latest"}});
    labelled["spec"]["backup"] = Value::Null;
    objects.push(labelled);
    let cluster = start(objects).await;
    cluster.after_write(start_restored);
    assert_output(
        &cluster.run_line(&format!("{TO} --yes")),
        0,
        &["is ready", "--discard", "--new-database db-restored"],
    );
    let writes = cluster.writes();
    assert!(
        writes.iter().all(|write| write.method == Method::POST && write.path.contains("/restore-")),
        "{writes:?}"
    );
    assert_output(&cluster.run_line(&format!("{TO} --yes")), 0, &["An earlier run"]);
    for name in ["db", "real"] {
        assert_output(
            &cluster.run_line(&format!("restore shop/{name} --discard")),
            2,
            &["is no copy"],
        );
    }
    assert_eq!(cluster.writes(), writes);

    let copy = cluster.find("/clusters/restore-");
    let name = copy["metadata"]["name"].as_str().unwrap();
    assert_output(&cluster.run_line(&format!("restore shop/{name} --discard")), 0, &["discarded"]);
    assert_eq!(cluster.find("/restore-"), Value::Null);
}

#[tokio::test(flavor = "multi_thread")]
async fn new_database_has_all_members_and_an_archive_and_a_schedule_of_its_own() {
    let cluster = start(cnpg()).await;
    cluster.after_write(start_restored);
    assert_output(
        &cluster.run_line(&format!("{TO} --yes --new-database=db")),
        2,
        &["choose another name"],
    );
    assert_output(
        &cluster.run_line(&format!("{TO} --yes --new-database=next")),
        0,
        &["shop/next is ready"],
    );
    let next = cluster.find("/clusters/next");
    assert_eq!(next["metadata"]["labels"], json!({"team": "shop"}));
    assert_eq!(next["spec"]["instances"], 3);
    assert!(
        next["spec"]["backup"]["barmanObjectStore"]["serverName"]
            .as_str()
            .unwrap()
            .starts_with("db-as-next-")
    );
    assert_eq!(cluster.find("/next-nightly")["spec"]["cluster"]["name"], "next");
}

#[tokio::test(flavor = "multi_thread")]
async fn suggested_name_of_a_new_database_is_free() {
    let earlier = in_shop(
        "postgresql.cnpg.io/v1",
        "Cluster",
        "db-restored",
        json!({"spec": {"instances": 1}}),
    );
    let cluster = start(cnpg().into_iter().chain([earlier])).await;
    cluster.after_write(start_restored);
    assert_output(&cluster.run_line(&format!("{TO} --yes")), 0, &["--new-database db-restored-2"]);
}

#[test]
fn console_shows_the_reachable_times_and_the_command() {
    let page = |objects: &[Value]| {
        let list = json!({"apiVersion": "v1", "kind": "List", "items": objects});
        let directory = TempDir::with(&[("world.json", &list.to_string())]);
        let world = format!("--world={}/world.json", directory.path().display());
        Console::start(&["ui", &world, "--now=2026-11-23T10:00:00Z"]).text("database?name=shop/db")
    };
    let mut objects = cnpg();
    let text = page(&objects);
    for part in ["the last archived write", "firebreak restore shop/db --to"] {
        assert!(text.contains(part), "{text}");
    }
    objects[0]["spec"]["backup"] = Value::Null;
    assert!(!page(&objects).contains("firebreak restore"));
}

#[tokio::test(flavor = "multi_thread")]
async fn xtradb_replays_its_binary_logs_to_a_time_and_none_on_a_named_backup() {
    let volume = json!({"persistentVolumeClaim": {"resources": {"requests": {"storage": "1Gi"}}}});
    let settings = json!({"pitr": {"enabled": true, "storageName": "main"}, "storages": {"main": {"type": "s3", "s3": {"bucket": "b"}}}});
    let spec = json!({"crVersion": "1.19.0", "pxc": {"size": 3, "volumeSpec": volume}, "backup": settings});
    let status = json!({"state": "Succeeded", "completed": "2026-11-20T03:00:00Z", "latestRestorableTime": "2026-11-21T10:00:00Z"});
    let backup = json!({"spec": {"pxcCluster": "db", "storageName": "main"}, "status": status});
    let cluster = start([
        in_shop("pxc.percona.com/v1", "PerconaXtraDBCluster", "db", json!({"spec": spec})),
        in_shop("pxc.percona.com/v1", "PerconaXtraDBClusterBackup", "nightly", backup),
        in_shop("v1", "Service", "db-pxc", json!({})),
    ])
    .await;
    assert_output(
        &cluster.run_line(&format!("{TO} --dry-run")),
        0,
        &["backupName: nightly", "type: date"],
    );
    assert_output(
        &cluster.run_line("restore shop/db --to=2026-11-21T11:00Z"),
        1,
        &["--to 2026-11-21T10:00:00Z"],
    );
    let named = cluster.run_line("restore shop/db --backup=nightly --dry-run");
    assert_output(&named, 0, &["backupName: nightly"]);
    assert!(!named.out.contains("pitr"), "{}", named.out);
}

#[tokio::test(flavor = "multi_thread")]
async fn other_database_gets_the_way_that_its_operator_documents() {
    let mariadb = in_shop("k8s.mariadb.com/v1alpha1", "MariaDB", "db", json!({"spec": {}}));
    let cluster = start([mariadb, in_shop("v1", "Service", "db", json!({}))]).await;
    assert_output(&cluster.run_line(TO), 1, &["cannot restore MariaDB shop/db", "bootstrapFrom"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn discard_names_a_volume_that_may_keep_the_data() {
    let first = start(cnpg()).await;
    first.after_write(start_restored);
    assert_output(
        &first.run_line(&format!("{TO} --yes --as=ann --as-group=shop")),
        0,
        &["is ready", "--discard --kubeconfig kubeconfig --as ann --as-group shop"],
    );
    let copy = first.find("/clusters/restore-");
    let name = copy["metadata"]["name"].as_str().unwrap();
    let fields =
        json!({"metadata": {"labels": {"cnpg.io/cluster": name}}, "spec": {"volumeName": "disk"}});
    let claim = in_shop("v1", "PersistentVolumeClaim", "data", fields);
    for (policy, may_read, expected) in [
        ("Retain", true, Some("Its volume disk still has the data")),
        ("Retain", false, Some("Its volume disk could not be read")),
        ("Delete", true, None),
    ] {
        let volume = json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "disk"},
            "spec": {"persistentVolumeReclaimPolicy": policy}});
        let cluster = start([copy.clone(), claim.clone(), volume]).await;
        cluster.after_write(|api, _| {
            if api.select(|object| object["kind"] == "Cluster").is_empty() {
                api.remove_all(|object| object["kind"] == "PersistentVolumeClaim");
            }
        });
        if !may_read {
            cluster.forbid(|request| request.path().ends_with("/persistentvolumes"));
        }
        let output = cluster.run_line(&format!("restore shop/{name} --discard"));
        assert_output(&output, 0, &["is discarded", expected.unwrap_or_default()]);
        let has_command = output.out.contains("patch persistentvolume disk");
        assert_eq!(has_command, expected.is_some(), "{}", output.describe());
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn copy_that_fails_is_discarded_unless_an_earlier_run_made_it() {
    let cluster = start(cnpg()).await;
    let failing = cluster.after_write(|api, _| {
        for mut copy in api.select(is_restored) {
            copy["status"] = json!({"phase": "Cluster is unrecoverable"});
            api.put(copy);
        }
    });
    assert_output(&cluster.run_line(&format!("{TO} --yes")), 1, &["unrecoverable", "is discarded"]);
    assert_eq!(cluster.find("/restore-"), Value::Null);

    failing.remove();
    cluster.after_write(start_restored);
    assert_output(&cluster.run_line(&format!("{TO} --yes")), 0, &["is ready"]);
    let mut copy = cluster.find("/clusters/restore-");
    copy["status"] = json!({"phase": "Cluster is unrecoverable"});
    let later = start(cnpg().into_iter().chain([copy])).await;
    assert_output(&later.run_line(&format!("{TO} --yes")), 1, &["so it stays", "--discard"]);
    assert_eq!(later.writes(), []);
}

#[tokio::test(flavor = "multi_thread")]
async fn backup_in_an_earlier_archive_is_restored_from_where_its_status_says() {
    let mut objects = cnpg();
    objects[0]["metadata"]["generation"] = 2.into();
    for (position, path) in [(2, "s3://earlier"), (3, "s3://backups")] {
        let place =
            json!({"method": "barmanObjectStore", "destinationPath": path, "serverName": "db"});
        json_patch::merge(&mut objects[position]["status"], &place);
    }
    let cluster = start(objects).await;

    // The operator takes the path from the Backup that the recovery names.
    for (options, source) in [
        ("--to=2026-11-21T09:00:00Z", "backup:\n        name: first"),
        ("--backup=first", "backup:\n        name: first"),
        ("--to=2026-11-22T09:00:00Z", "source: origin"),
        ("--to=latest", "source: origin"),
    ] {
        assert_output(
            &cluster.run_line(&format!("restore shop/db {options} --dry-run")),
            0,
            &[source],
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn plan_takes_at_most_six_round_trips() {
    for options in ["", " --new-database=next"] {
        let cluster = start(cnpg()).await;
        let rounds = cluster.count_round_trips(&format!("{TO} --dry-run{options}")).await;
        assert!((1..=6).contains(&rounds), "{rounds}");
    }
}
