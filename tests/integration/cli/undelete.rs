//! `undelete` for the systems and accidents that no test with a real database covers.

use firebreak::model::redact::remove_unlisted;
use serde_json::{Value, json};

use crate::support::fake_api::{FakeApi, LiveCluster};
use crate::support::shop::assert_output;
use crate::support::world::World;

const GONE_AT: &str = "2026-11-21T09:00:00Z";

fn named(api_version: &str, kind: &str, name: &str, spec: &Value) -> Value {
    json!({"apiVersion": api_version, "kind": kind, "metadata": {"name": name, "namespace": "shop"}, "spec": spec})
}

fn stateful_set() -> Value {
    named("apps/v1", "StatefulSet", "db", &json!({"replicas": 3}))
}

/// Returns the record of a deleted database whose last member was the primary, and the kept volume of each member.
fn deleted(engine: &str, manifests: &[&Value], members: &[&str]) -> Vec<Value> {
    let resource = manifests[0];
    let recorded = |member: &&str| json!({"claim": format!("data-{member}"), "claimUid": member, "volume": member, "disk": "", "member": member, "retained": true, "manifest": "{}"});
    let record = json!({
        "apiVersion": resource["apiVersion"], "kind": resource["kind"], "namespace": "shop", "name": "db", "database": "db", "uid": "first",
        "engine": engine, "goneAt": GONE_AT, "primary": members.last(), "primaryIsFinal": true,
        "volumes": members.iter().map(recorded).collect::<Vec<_>>(),
        "manifests": manifests.iter().map(ToString::to_string).collect::<Vec<_>>(),
    });
    let page = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "HistoryPage", "spec": {"database": record},
        "metadata": {"name": "database-first", "labels": {"firebreak.dev/database-namespace": "shop"}}});
    let volume = |member: &&str| {
        let claim = json!({"namespace": "shop", "name": format!("data-{member}"), "uid": member});
        json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": member}, "status": {"phase": "Released"},
            "spec": {"persistentVolumeReclaimPolicy": "Retain", "claimRef": claim}})
    };
    let namespace = json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}});
    [page].into_iter().chain(members.iter().map(volume)).chain([namespace]).collect()
}

/// Does to an object what its controller would.
fn bind_and_start(object: &mut Value) {
    let is_reserved = object["spec"]["claimRef"]["uid"].is_null();
    match object["kind"].as_str().unwrap() {
        "PersistentVolume" if is_reserved => object["status"]["phase"] = "Available".into(),
        "PersistentVolumeClaim" => object["status"]["phase"] = "Bound".into(),
        "Cluster" => object["status"]["readyInstances"] = 1.into(),
        _ => {}
    }
}

async fn start(objects: Vec<Value>) -> LiveCluster {
    let cluster = LiveCluster::start(FakeApi::new(&World::new(objects))).await;
    cluster.after_write(|api, _| api.edit_all(bind_and_start));
    cluster
}

#[tokio::test(flavor = "multi_thread")]
async fn volumes_come_back_by_their_names_when_the_records_are_gone() {
    let mut objects = deleted("etcd", &[&stateful_set()], &["db-0", "db-1", "db-2"]).split_off(1);
    let cluster = start(objects.clone()).await;
    assert_output(
        &cluster.run_line("undelete shop/other --yes"),
        2,
        &["no volume has had a claim of that name"],
    );
    assert_output(
        &cluster.run_line("undelete shop/db --yes"),
        0,
        &["No record of shop/db is left", "StatefulSet db"],
    );
    for member in ["db-0", "db-1", "db-2"] {
        assert_eq!(
            cluster.find(&format!("/persistentvolumeclaims/data-{member}"))["spec"]["volumeName"],
            member
        );
    }

    let mut of_successor = objects[0].clone();
    of_successor["metadata"]["name"] = "later".into();
    objects.push(of_successor);
    let ambiguous = start(objects).await;
    assert_output(
        &ambiguous.run_line("undelete shop/db --yes"),
        1,
        &["get persistentvolumes db-0 later"],
    );
    assert_eq!(ambiguous.writes(), []);
}

#[tokio::test(flavor = "multi_thread")]
async fn xtradb_without_its_first_volume_gives_the_first_member_another_one() {
    let resource = named("pxc.percona.com/v1", "PerconaXtraDBCluster", "db", &json!({}));
    let mut objects = deleted("mysql", &[&resource], &["db-pxc-0", "db-pxc-1", "db-pxc-2"]);
    objects[0]["spec"]["database"]["operatedBy"] = "PerconaXtraDBCluster db".into();
    objects.remove(1);
    let cluster = start(objects).await;
    let output = cluster.run_line("undelete shop/db --yes");
    assert_output(&output, 0, &["so that the data of db-pxc-1 starts first", "Secret db-secrets"]);
    assert!(!output.out.contains("every write"), "{}", output.out);
    assert_eq!(cluster.find("claims/data-db-pxc-0")["spec"]["volumeName"], "db-pxc-1");
    assert_eq!(cluster.find("volumes/db-pxc-2")["status"]["phase"], "Released");
}

#[tokio::test(flavor = "multi_thread")]
async fn volume_on_a_missing_node_is_named_before_anything_changes() {
    let mut objects = deleted("mysql", &[&stateful_set()], &["db-0"]);
    objects[1]["spec"]["nodeAffinity"] = json!({"required": {"nodeSelectorTerms": [
        {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": ["old"]}]}]}});
    objects.push(json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "new"}}));
    let cluster = start(objects).await;
    assert_output(&cluster.run_line("undelete shop/db --yes"), 1, &["matches no node"]);
    assert_eq!(cluster.writes(), []);

    cluster.forbid(|request| request.path().ends_with("/nodes"));
    assert_output(
        &cluster.run_line("undelete shop/db --dry-run"),
        0,
        &["nodes could not be listed"],
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn engine_that_needs_a_person_gets_its_claims_and_its_steps_and_is_not_started() {
    for (engine, operated_by, step) in [
        ("mariadb-galera", None, "safe_to_bootstrap"),
        ("kafka", Some("Kafka db"), "status.clusterId"),
    ] {
        let mut objects = deleted(engine, &[&stateful_set()], &["db-0", "db-1", "db-2"]);
        objects[0]["spec"]["database"]["operatedBy"] = json!(operated_by);
        let cluster = start(objects).await;
        let output = cluster.run_line("undelete shop/db --yes");
        assert_output(&output, 0, &[step, "does not run yet"]);
        // One broker has only a part of the data, so it is no way to start Kafka.
        assert_eq!(output.out.contains("--primary db-2"), engine != "kafka", "{}", output.out);
        assert!(!output.out.contains("every write"), "{}", output.out);
        assert_eq!(cluster.find("claims/data-db-2")["spec"]["volumeName"], "db-2");
        assert_eq!(cluster.find("/statefulsets/"), Value::Null);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn schedule_that_outlived_its_cluster_gets_a_new_backup() {
    let mut resource = named("postgresql.cnpg.io/v1", "Cluster", "db", &json!({"instances": 1}));
    resource["metadata"]["annotations"] = json!({"firebreak.dev/backup-injected": "defaults"});
    let of_database = json!({"cluster": {"name": "db"}, "method": "plugin"});
    let mut schedule = named("postgresql.cnpg.io/v1", "ScheduledBackup", "nightly", &of_database);
    let mut objects = deleted("postgresql", &[&resource, &schedule], &["db-1"]);
    schedule["status"] = json!({"lastCheckTime": GONE_AT});
    objects.push(schedule);
    objects[0]["spec"]["database"]["backup"] =
        json!({"time": GONE_AT, "location": "s3://backups", "manifests": [resource.to_string()]});
    let cluster = start(objects).await;
    let output = cluster.run_line("undelete shop/db --yes");
    let plan = ["create Cluster shop/db", "keep ScheduledBackup shop/nightly, which exists"];
    assert_output(&output, 0, &plan);
    assert_output(&output, 0, &["Cluster shop/db is back"]);
    assert_eq!(cluster.find("/backups/")["spec"], of_database);
    let annotations = &cluster.find("/clusters/db")["metadata"]["annotations"];
    assert_eq!(annotations["firebreak.dev/backup-injected"], "defaults");
    assert_eq!(annotations["firebreak.dev/last-backup-time"], GONE_AT);
}

#[tokio::test(flavor = "multi_thread")]
async fn cluster_without_a_schedule_gets_a_new_backup_too() {
    let name = "barman-cloud.cloudnative-pg.io";
    let plugin =
        json!({"name": name, "isWALArchiver": true, "parameters": {"barmanObjectName": "store"}});
    let resource = named(
        "postgresql.cnpg.io/v1",
        "Cluster",
        "db",
        &json!({"instances": 1, "plugins": [plugin]}),
    );
    let cluster = start(deleted("postgresql", &[&resource], &["db-1"])).await;

    assert_output(
        &cluster.run_line("undelete shop/db --yes"),
        0,
        &["start a new backup", "the operator's CA"],
    );
    let spec = json!({"cluster": {"name": "db"}, "method": "plugin", "pluginConfiguration": {"name": name}});
    assert_eq!(cluster.find("/backups/db-after-first")["spec"], spec);
}

#[tokio::test(flavor = "multi_thread")]
async fn earlier_backup_does_not_count_for_a_cluster_that_gets_a_new_backup_path() {
    let injected = json!({"added": ["/spec/plugins"], "stamp": "20261121-1a2b3c4d"});
    let mut resource = named("postgresql.cnpg.io/v1", "Cluster", "db", &json!({"instances": 1}));
    resource["metadata"]["annotations"] =
        json!({"firebreak.dev/backup-injected": injected.to_string()});
    let mut objects = deleted("postgresql", &[&resource], &["db-1"]);
    objects[0]["spec"]["database"]["backup"] =
        json!({"time": GONE_AT, "location": "s3://backups", "manifests": [resource.to_string()]});
    let cluster = start(objects).await;
    assert_output(
        &cluster.run_line("undelete shop/db --yes"),
        0,
        &["Its backups go to a new path"],
    );
    let annotations = &cluster.find("/clusters/db")["metadata"]["annotations"];
    assert_eq!(annotations["firebreak.dev/last-backup-time"], Value::Null);
}

#[tokio::test(flavor = "multi_thread")]
async fn log_is_replayed_on_the_backup_from_before_the_deletion_until_the_spec_changes() {
    let spec = json!({"instances": 1, "backup": {"barmanObjectStore": {"destinationPath": "s3://backups"}}});
    let mut resource = named("postgresql.cnpg.io/v1", "Cluster", "db", &spec);
    resource["metadata"]["annotations"] =
        json!({"firebreak.dev/undeleted-from": "first", "firebreak.dev/last-backup-time": GONE_AT});
    resource["status"] = json!({"conditions": [{"type": "ContinuousArchiving", "status": "True"}]});
    for (generation, counts) in [(1, true), (2, false)] {
        resource["metadata"]["generation"] = generation.into();
        let cluster =
            start(vec![resource.clone(), named("v1", "Service", "db-rw", &json!({}))]).await;
        let output = cluster.run_line("restore shop/db");
        assert_eq!(output.out.contains("to any time"), counts, "{}", output.describe());
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn user_who_may_not_read_volumes_can_restore_to_a_time_before_the_deletion() {
    let spec = json!({"instances": 1, "backup": {"barmanObjectStore": {"destinationPath": "s3://backups"}}});
    let resource = named("postgresql.cnpg.io/v1", "Cluster", "db", &spec);
    let mut objects = deleted("postgresql", &[&resource], &["db-1"]);
    objects[1]["metadata"]["creationTimestamp"] = "2026-11-01T00:00:00Z".into();
    let undeleted = start(objects).await;
    assert_output(&undeleted.run_line("undelete shop/db --yes"), 0, &["is back"]);

    let mut resource = undeleted.find("/clusters/db");
    resource["metadata"]["creationTimestamp"] = "2026-11-21T10:00:00Z".into();
    resource["status"] = json!({"conditions": [{"type": "ContinuousArchiving", "status": "True"}],
        "firstRecoverabilityPoint": "2026-11-10T03:00:00Z", "lastSuccessfulBackup": "2026-11-21T10:05:00Z"});
    let volumes = json!([{"name": "pgdata", "persistentVolumeClaim": {"claimName": "data-db-1"}}]);
    let mut pod = named(
        "v1",
        "Pod",
        "db-1",
        &json!({"containers": [{"name": "postgres"}], "volumes": volumes}),
    );
    pod["metadata"]["labels"] = json!({"cnpg.io/cluster": "db", "cnpg.io/podRole": "instance"});
    let mut claim = undeleted.find("/persistentvolumeclaims/data-db-1");
    for is_on_old_volume in [true, false] {
        if !is_on_old_volume {
            claim["metadata"]["labels"] = json!({});
        }
        let cluster = start(vec![resource.clone(), pod.clone(), claim.clone()]).await;
        let output = cluster.run_line("restore shop/db --to=2026-11-20T09:00:00Z --dry-run");
        let is_refused = output.out.contains("cannot be restored to");
        assert_eq!(is_refused, !is_on_old_volume, "{}", output.describe());
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn database_whose_claims_were_deleted_after_it_has_one_row_that_says_kept() {
    let request = |uid: &str, request: &str| json!({"time": GONE_AT, "user": "ann", "request": request, "kind": "StatefulSet", "namespace": "shop", "name": "db", "uid": uid, "effect": "", "dataKept": true});
    let requests = [request("first", "delete Namespace shop"), request("", "delete its claim")];
    let mut objects = deleted("mysql", &[&stateful_set()], &["db-0"]);
    objects.push(json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "HistoryPage", "spec": {"deletions": requests, "dropped": 0},
        "metadata": {"name": "deletions-2026-11-21", "labels": {"firebreak.dev/deletions-of": "20261121"}}}));
    let table = start(objects).await.run_line("backups --deleted").out;
    let rows: Vec<&str> = table.lines().filter(|line| line.starts_with("shop")).collect();
    assert!(matches!(rows[..], [row] if row.contains(" kept ")), "{table}");
}

#[tokio::test(flavor = "multi_thread")]
async fn record_of_a_database_that_is_back_has_no_manifest_to_apply() {
    let resource = named("postgresql.cnpg.io/v1", "Cluster", "db", &json!({"instances": 1}));
    for is_back in [false, true] {
        let mut objects = deleted("postgresql", &[&resource], &["db-1"]);
        let record = &mut objects[0]["spec"]["database"];
        record["restored"] = is_back.into();
        record["backup"] = json!({"time": GONE_AT, "location": "s3://backups", "manifests": [resource.to_string()]});
        let output = start(objects).await.run_line("backups --deleted shop/db");
        assert_output(&output, 0, &["s3://backups"]);
        assert_eq!(output.out.contains("It runs again"), is_back, "{}", output.out);
        for advice in ["kind: Cluster", "firebreak undelete shop/db"] {
            assert_eq!(output.out.contains(advice), !is_back, "{}", output.out);
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn values_that_the_record_left_out_are_named_and_taken_from_a_manifest() {
    let spec = json!({"instances": 1, "env": [{"name": "LICENSE", "value": "hunter2"}],
        "postgresql": {"parameters": {"app.key": "hunter3", "max_connections": "50"}}});
    let original = named("postgresql.cnpg.io/v1", "Cluster", "db", &spec);
    let mut recorded = original.clone();
    let left_out = remove_unlisted(&mut recorded);
    let mut objects = deleted("postgresql", &[&recorded], &["db-1"]);
    objects[0]["spec"]["database"]["leftOut"] =
        left_out.iter().map(|path| format!("Cluster db: {path}")).collect();
    let cluster = start(objects).await;

    let missing = ["spec.env[LICENSE].value", "spec.postgresql.parameters.app.key"];
    let output = cluster.run_line("undelete shop/db --dry-run");
    assert_output(&output, 0, &[missing[0], missing[1], "add --manifest PATH"]);
    assert!(!output.out.contains("create Cluster"), "{}", output.out);

    let mut partial = original.clone();
    partial["spec"]["env"] = json!([]);
    cluster.dir.add("partial.json", &partial.to_string());
    let output = cluster.run_line("undelete shop/db --dry-run --manifest partial.json");
    assert_output(&output, 0, &[missing[0], "leave it to you"]);
    assert!(!output.out.contains(missing[1]), "{}", output.out);

    // Only the missing values are taken. The rest is as the database was when it was deleted.
    let mut outdated = original;
    outdated["spec"]["instances"] = 5.into();
    cluster.dir.add("db.json", &outdated.to_string());
    let output = cluster.run_line("undelete shop/db --yes --manifest db.json");
    assert_output(&output, 0, &["is back"]);
    assert!(!output.describe().contains("hunter"), "{}", output.describe());
    assert_eq!(cluster.find("/clusters/db")["spec"], spec);
}

#[tokio::test(flavor = "multi_thread")]
async fn restore_from_a_backup_gets_the_left_out_values_also_in_its_copy_of_the_store() {
    let store = json!({"destinationPath": "s3://backups", "endpointURL": "https://ann:hunter2@s3.example.com"});
    let spec = json!({"instances": 1, "backup": {"barmanObjectStore": store}});
    let original = named("postgresql.cnpg.io/v1", "Cluster", "db", &spec);
    let mut restored = original.clone();
    restored["spec"]["externalClusters"] = json!([{"name": "origin", "barmanObjectStore": store}]);
    let expected = restored["spec"].clone();
    let left_out: Vec<String> =
        remove_unlisted(&mut restored).iter().map(|path| format!("Cluster db: {path}")).collect();
    let mut objects = deleted("postgresql", &[&restored], &[]);
    objects[0]["spec"]["database"]["backup"] = json!({"time": GONE_AT, "location": "s3://backups",
        "leftOut": left_out, "manifests": [restored.to_string()]});
    let cluster = start(objects).await;

    let output = cluster.run_line("undelete shop/db --yes");
    assert_output(&output, 1, &["barmanObjectStore.endpointURL", "Nothing was changed"]);
    assert_eq!(cluster.writes(), []);

    cluster.dir.add("db.json", &original.to_string());
    assert_output(&cluster.run_line("undelete shop/db --yes --manifest db.json"), 0, &["is back"]);
    assert_eq!(cluster.find("/clusters/db")["spec"], expected);
}

/// Returns a deleted database of Zalando's operator, whose last known primary is `db-1`.
fn deleted_patroni() -> Vec<Value> {
    let resource = named("acid.zalan.do/v1", "postgresql", "db", &json!({"numberOfInstances": 2}));
    let mut objects = deleted("postgresql", &[&resource], &["db-0", "db-1"]);
    let pod = json!({"containers": [{"image": "spilo"}]});
    let fields = json!({"operatedBy": "postgresql db", "pod": pod.to_string()});
    json_patch::merge(&mut objects[0]["spec"]["database"], &fields);
    objects
}

/// Ends each pod of an inspection with what `pg_controldata` prints for a member that was a primary.
fn report_timelines(cluster: &LiveCluster, timelines: [u32; 2]) {
    cluster.after_write(move |api, _| {
        api.edit_all(|object| {
            let name = object["metadata"]["name"].as_str().unwrap().to_owned();
            if object["kind"] != "Pod" {
                return;
            }
            let timeline = timelines[usize::from(name.ends_with('1'))];
            let message = format!(
                "Database cluster state: shut down\nLatest checkpoint location: 0/3000060\nLatest checkpoint's TimeLineID: {timeline}"
            );
            object["status"] = json!({"containerStatuses": [{"name": "inspect", "state": {"terminated": {"message": message}}}]});
        });
    });
}

#[tokio::test(flavor = "multi_thread")]
async fn member_that_took_over_during_the_deletion_starts_first() {
    let cluster = start(deleted_patroni()).await;
    report_timelines(&cluster, [2, 1]);

    let plan = cluster.run_line("undelete shop/db --dry-run");
    assert_output(&plan, 0, &["may have taken over", "pg_controldata"]);
    assert!(!plan.out.contains("every write"), "{}", plan.out);
    assert_eq!(cluster.writes(), []);

    let output = cluster.run_line("undelete shop/db --yes");
    assert_output(
        &output,
        0,
        &["db-0 was the primary of the last timeline. It took over from db-1."],
    );
    assert_eq!(cluster.find("claims/data-db-0")["spec"]["volumeName"], "db-0");
    assert_eq!(cluster.find("claims/data-db-1"), Value::Null);
    assert_eq!(cluster.find("/firebreak-inspect-"), Value::Null);
}

#[tokio::test(flavor = "multi_thread")]
async fn two_primaries_of_one_timeline_leave_the_choice_to_the_user() {
    let cluster = start(deleted_patroni()).await;
    report_timelines(&cluster, [1, 1]);

    assert_output(
        &cluster.run_line("undelete shop/db --yes"),
        1,
        &["rows may be missing", "--primary"],
    );
    assert_eq!(cluster.find("claims/data-db-"), Value::Null);
}

#[tokio::test(flavor = "multi_thread")]
async fn empty_successor_is_denied_before_and_after_an_inspection() {
    let mut objects = deleted_patroni();
    for volume in &mut objects[1..3] {
        volume["metadata"]["annotations"] = json!({"firebreak.dev/first-reclaim-policy": "Delete"});
        let claim = &mut volume["spec"]["claimRef"]["name"];
        *claim = format!("pg{}", claim.as_str().unwrap()).into();
    }
    for volume in objects[0]["spec"]["database"]["volumes"].as_array_mut().unwrap() {
        volume["claim"] = format!("pg{}", volume["claim"].as_str().unwrap()).into();
    }
    let cluster = start(objects).await;
    report_timelines(&cluster, [1, 2]);
    let spec = json!({"numberOfInstances": 2, "teamId": "shop", "volume": {"size": "1Gi"}, "postgresql": {"version": "17"}});
    let successor = named("acid.zalan.do/v1", "postgresql", "db", &spec);
    let request = json!({
        "uid": "1", "operation": "CREATE", "namespace": "shop", "userInfo": {"username": "ann"}, "object": successor,
        "kind": {"group": "acid.zalan.do", "version": "v1", "kind": "postgresql"},
    });
    let review =
        json!({"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": request});
    cluster.dir.add("review.json", &review.to_string());

    let assert_denied = || {
        // The volume controller releases a volume whose claim has gone.
        let mut objects = cluster.select(|object| object["kind"] != "HistoryPage");
        for volume in objects.iter_mut().filter(|object| object["kind"] == "PersistentVolume") {
            volume["status"]["phase"] = "Released".into();
        }
        cluster.dir.add(
            "world.json",
            &json!({"apiVersion": "v1", "kind": "List", "items": objects}).to_string(),
        );
        assert_output(
            &cluster.dir.run(&["check", "review.json", "--world=world.json"]),
            1,
            &["EmptySuccessor"],
        );
    };
    assert_denied();
    assert_output(&cluster.run_line("undelete shop/db --inspect --yes"), 0, &["--primary db-1"]);
    assert_denied();
}

#[tokio::test(flavor = "multi_thread")]
async fn members_that_still_run_are_left_alone() {
    let mut objects = deleted_patroni();
    let volumes = json!([{"name": "data", "persistentVolumeClaim": {"claimName": "data-db-1"}}]);
    let mut pod = named("v1", "Pod", "db-1", &json!({"volumes": volumes}));
    pod["status"] = json!({"phase": "Running"});
    pod["metadata"]["ownerReferences"] =
        json!([{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "db", "controller": true}]);
    objects.push(pod);

    // Without its StatefulSet, the pod only waits for the garbage collector.
    assert_output(
        &start(objects.clone()).await.run_line("undelete shop/db --dry-run"),
        0,
        &["Plan"],
    );

    objects.push(stateful_set());
    let cluster = start(objects).await;
    for options in ["", " --inspect", " --primary=db-1"] {
        let output = cluster.run_line(&format!("undelete shop/db --yes{options}"));
        assert_output(&output, 1, &["Its members still run", "db-1", "apply its manifest again"]);
        assert!(!output.out.contains("kubectl delete"), "{}", output.out);
    }
    assert_eq!(cluster.writes(), []);
}

#[tokio::test(flavor = "multi_thread")]
async fn plan_takes_at_most_six_round_trips() {
    let resource = named("postgresql.cnpg.io/v1", "Cluster", "db", &json!({"instances": 3}));
    let pooler =
        named("postgresql.cnpg.io/v1", "Pooler", "pool", &json!({"cluster": {"name": "db"}}));
    let cluster =
        start(deleted("postgresql", &[&resource, &pooler], &["db-1", "db-2", "db-3"])).await;

    let rounds = cluster.count_round_trips("undelete shop/db --dry-run").await;
    assert!((1..=6).contains(&rounds), "{rounds}");
}

#[tokio::test(flavor = "multi_thread")]
async fn mongodb_gets_its_saved_secrets_back_before_it_starts() {
    let resource = named("psmdb.percona.com/v1", "PerconaServerMongoDB", "db", &json!({}));
    let mut objects = deleted("mongodb", &[&resource], &["db-rs0-0", "db-rs0-1", "db-rs0-2"]);
    objects[0]["spec"]["database"]["operatedBy"] = "PerconaServerMongoDB db".into();
    let output = start(objects).await.run_line("undelete shop/db --yes");

    let steps = ["--force -f shop.db.", "delete secret internal-db-users", "Apply the manifest"];
    assert_output(&output, 0, &steps);
    assert!(steps.map(|step| output.out.find(step)).is_sorted(), "{}", output.out);
}
