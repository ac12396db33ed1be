//! What `risks` concludes from manifests about backups and charts, and what `--base` takes for new.

use serde_json::{Value, json};

use crate::support::command::{CommandOutput, TempDir};
use crate::support::objects::{items, resource, yaml_stream};
use crate::support::shop::assert_output;
use crate::support::topology::{CNPG, NOW};

const PLUGIN: &str = "barman-cloud.cloudnative-pg.io";

/// Returns an object of the namespace `shop`.
fn in_shop(api_version: &str, kind: &str, name: &str, spec: &Value) -> Value {
    resource(api_version, kind, &format!("shop/{name}"), &json!({"spec": spec}))
}

fn report(objects: &[Value]) -> Value {
    TempDir::with(&[("all.yaml", &yaml_stream(objects))]).run(&["risks", ".", NOW, "-ojson"]).json()
}

/// Returns the findings whose reasons contain a string, each as `NAME SEVERITY REASON`.
fn findings(objects: &[Value], part: &str) -> Vec<String> {
    let describe = |finding: &Value| {
        ["name", "severity", "reason"].map(|key| finding[key].as_str().unwrap()).join(" ")
    };
    let mut all: Vec<String> = items(&report(objects)["findings"]).iter().map(describe).collect();
    all.retain(|finding| finding.contains(part));
    all
}

/// Runs the gate on a change from one set of objects to another.
fn gate(before: &[Value], after: &[Value]) -> CommandOutput {
    let repository = TempDir::with(&[("all.yaml", &yaml_stream(before))]);
    for arguments in ["init --quiet", "add --all", "commit --quiet --message=."] {
        let mut git = repository.command("git");
        git.args(["-c", "user.name=test", "-c", "user.email=test@example.com"]);
        assert!(git.args(arguments.split(' ')).status().unwrap().success());
    }
    repository.add("all.yaml", &yaml_stream(after));
    repository.run(&["risks", ".", NOW, "--base=HEAD"])
}

fn application(repository: &str, chart: &str, version: &str, values: &Value) -> Value {
    let source = json!({"repoURL": repository, "chart": chart, "targetRevision": version, "helm": {"valuesObject": values}});
    let spec = json!({"source": source, "destination": {"namespace": "shop"}});
    in_shop("argoproj.io/v1alpha1", "Application", "app", &spec)
}

fn flux_release(name: &str, chart: &str, version: &str, values: &Value) -> Value {
    let spec = json!({"chart": {"spec": {"chart": chart, "version": version}}, "values": values});
    in_shop("helm.toolkit.fluxcd.io/v2", "HelmRelease", name, &spec)
}

fn store() -> Value {
    let spec = json!({"configuration": {"destinationPath": "s3://backups/shop"}});
    in_shop("barmancloud.cnpg.io/v1", "ObjectStore", "store", &spec)
}

fn with_plugin(name: &str, server: &str) -> Value {
    let parameters = json!({"barmanObjectName": "store", "serverName": server});
    let plugin = json!({"name": PLUGIN, "isWALArchiver": true, "parameters": parameters});
    in_shop(CNPG, "Cluster", name, &json!({"instances": 3, "plugins": [plugin]}))
}

fn with_inline_store(name: &str, path: &str, server: &str) -> Value {
    let backup = json!({"barmanObjectStore": {"destinationPath": path, "serverName": server}});
    in_shop(CNPG, "Cluster", name, &json!({"instances": 3, "backup": backup}))
}

fn schedule(cron: &str) -> Value {
    in_shop(CNPG, "ScheduledBackup", "own", &json!({"schedule": cron, "cluster": {"name": "pg"}}))
}

#[test]
fn schedule_that_can_no_longer_run_is_new_although_it_was_weekly() {
    let weekly = [with_inline_store("pg", "s3://backups/shop", "pg"), schedule("0 0 2 * * 0")];
    assert_eq!(findings(&weekly, "Backup"), ["pg High BackupInfrequent"]);
    let stopped = [with_plugin("pg", "pg"), store(), schedule("0 0 2 * * 0")];
    assert_output(&gate(&weekly, &stopped), 1, &["shop/pg (BackupStale)"]);
    assert_output(&gate(&stopped, &weekly), 0, &[]);
    let other_day = [weekly[0].clone(), schedule("0 0 2 * * 3")];
    assert_output(&gate(&weekly, &other_day), 0, &[]);
}

#[test]
fn acceptance_of_stale_backups_covers_rare_ones_and_not_the_reverse() {
    let accepting = |mut cluster: Value, reason: &str| {
        let key = format!("firebreak.dev/accept-risk.{reason}");
        cluster["metadata"]["annotations"] = json!({key: "2027-01-01 weekly is enough"});
        let report = report(&[cluster, store(), schedule("0 0 2 * * 0")]);
        (report["summary"]["high"].clone(), report["summary"]["accepted"].clone())
    };
    let weekly = with_inline_store("pg", "s3://backups/shop", "pg");
    assert_eq!(accepting(weekly, "BackupStale"), (json!(0), json!(1)));
    assert_eq!(accepting(with_plugin("pg", "pg"), "BackupInfrequent"), (json!(1), json!(0)));
}

#[test]
fn clusters_with_one_store_and_server_name_share_an_archive() {
    let shared = |objects: &[Value]| findings(objects, "BackupArchiveShared");
    let both = ["a High BackupArchiveShared", "b High BackupArchiveShared"];
    assert_eq!(shared(&[store(), with_plugin("a", "a"), with_plugin("b", "a")]), both);
    assert_eq!(shared(&[with_plugin("a", "a"), with_plugin("b", "a")]), both);
    let inline = with_inline_store("b", "s3://backups/shop/", "a");
    assert_eq!(shared(&[store(), with_plugin("a", "a"), inline]), both);
    for other in [with_plugin("b", "b"), with_inline_store("b", "s3://backups/other", "a")] {
        assert_eq!(shared(&[store(), with_plugin("a", "a"), other]), [""; 0]);
    }
    assert_eq!(shared(&[store(), with_plugin("a", "${APP}"), with_plugin("b", "${APP}")]), [""; 0]);
}

#[test]
fn other_operators_share_an_archive_only_if_both_write_to_one_place() {
    let s3 = json!({"type": "s3", "s3": {"bucket": "backups", "endpoint": "s3.example.com"}});
    let repository = json!({"name": "repo1", "s3": s3["s3"]});
    let pgbackrest = json!({"instances": [{"name": "a", "replicas": 2}], "backups": {"pgbackrest": {"repos": [repository]}}});
    let own_path = json!({"backups": {"pgbackrest": {"global": {"repo1-path": "/b"}}}});
    let pitr = json!({"enabled": true, "storageName": "main", "binlogServer": {"storage": s3}});
    let backup = json!({"enabled": true, "pitr": pitr, "storages": {"main": s3}});
    let shards = json!([{"name": "rs0", "size": 3}, {"name": "rs1", "size": 3}]);
    let percona =
        json!({"pxc": {"size": 3}, "mysql": {"size": 3}, "replsets": shards, "backup": backup});
    let own_prefix = json!({"backup": {"storages": {"main": {"s3": {"prefix": "b"}}}}});
    let no_pitr = json!({"backup": {"pitr": {"enabled": false}}});
    let standby = json!({"standby": {"enabled": true}});
    for (api_version, kind, spec, difference) in [
        ("postgres-operator.crunchydata.com/v1beta1", "PostgresCluster", &pgbackrest, &standby),
        ("pgv2.percona.com/v2", "PerconaPGCluster", &pgbackrest, &own_path),
        ("pxc.percona.com/v1", "PerconaXtraDBCluster", &percona, &own_prefix),
        ("psmdb.percona.com/v1", "PerconaServerMongoDB", &percona, &own_prefix),
        ("ps.percona.com/v1", "PerconaServerMySQL", &percona, &no_pitr),
    ] {
        let mut pair = ["a", "b"].map(|name| in_shop(api_version, kind, name, spec));
        let mut shared = findings(&pair, "BackupArchiveShared");
        shared.dedup();
        assert_eq!(shared.len(), 2, "{kind}: {shared:?}");
        json_patch::merge(&mut pair[1]["spec"], difference);
        assert_eq!(findings(&pair, "BackupArchiveShared"), [""; 0], "{kind}");
    }
}

const NO_BACKUP: &str = "pg Critical NoBackup";
const MAY_HAVE_BACKUP: &str = "pg Low BackupUnknown";

fn longhorn_job(group: &str) -> Value {
    let spec = json!({"cron": "0 3 * * *", "task": "backup", "groups": [group]});
    in_shop("longhorn.io/v1beta2", "RecurringJob", "nightly", &spec)
}

#[test]
fn longhorn_job_covers_only_its_own_volumes() {
    let class = |name: &str, provisioner: &str, jobs: &str| {
        json!({"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": name},
            "provisioner": provisioner, "parameters": {"recurringJobSelector": jobs}})
    };
    let classes = [
        class("local", "rancher.io/local-path", ""),
        class("fast", "driver.longhorn.io", ""),
        class("saved", "driver.longhorn.io", r#"[{"name": "photos", "isGroup": true}]"#),
    ];
    for (class, label, group, expected) in [
        ("local", "none", "default", NO_BACKUP),
        ("ceph-block", "none", "default", NO_BACKUP),
        ("fast", "none", "photos", NO_BACKUP),
        ("saved", "none", "default", NO_BACKUP),
        ("", "none", "photos", NO_BACKUP),
        ("", "none", "default", MAY_HAVE_BACKUP),
        ("longhorn", "none", "default", MAY_HAVE_BACKUP),
        ("fast", "none", "default", MAY_HAVE_BACKUP),
        ("saved", "none", "photos", MAY_HAVE_BACKUP),
        ("fast", "recurring-job-group.longhorn.io/photos", "photos", MAY_HAVE_BACKUP),
        ("fast", "recurring-job.longhorn.io/nightly", "photos", MAY_HAVE_BACKUP),
    ] {
        let spec = json!({"instances": 3, "storage": {"storageClass": class}, "inheritedMetadata": {"labels": {label: "enabled"}}});
        let own = [in_shop(CNPG, "Cluster", "pg", &spec), longhorn_job(group)];
        let all = [&own[..], &classes[..]].concat();
        assert_eq!(findings(&all, "Backup"), [expected], "{class} {label} {group}");
    }
}

#[test]
fn longhorn_job_reads_the_class_of_a_stateful_set_and_of_a_chart() {
    for (class, severity) in [("longhorn", "Low"), ("local-path", "Unknown")] {
        let pod = json!({"metadata": {"labels": {"app": "pg"}}, "spec": {"containers": [{"name": "pg", "image": "postgres:16"}]}});
        let claim = json!({"metadata": {"name": "data"}, "spec": {"storageClassName": class}});
        let spec = json!({"selector": {"matchLabels": {"app": "pg"}}, "template": pod, "volumeClaimTemplates": [claim]});
        let values = json!({"primary": {"persistence": {"storageClass": class}}});
        for database in [
            in_shop("apps/v1", "StatefulSet", "pg", &spec),
            flux_release("pg", "postgresql", "", &values),
        ] {
            let found = findings(&[database, longhorn_job("default")], "Backup");
            assert_eq!(found, [format!("pg {severity} BackupUnknown")], "{class}");
        }
    }
}

#[test]
fn schedule_with_a_selector_covers_only_what_it_matches() {
    let spec = json!({"instances": 3, "inheritedMetadata": {"labels": {"team": "orders"}}});
    let database = in_shop(CNPG, "Cluster", "pg", &spec);
    for (team, expected) in [("orders", MAY_HAVE_BACKUP), ("photos", NO_BACKUP)] {
        let labels = json!({"matchLabels": {"team": team}});
        let expression =
            json!({"matchExpressions": [{"key": "team", "operator": "In", "values": [team]}]});
        for (api_version, spec) in [
            (
                "velero.io/v1",
                json!({"schedule": "0 3 * * *", "template": {"labelSelector": labels}}),
            ),
            (
                "velero.io/v1",
                json!({"schedule": "0 3 * * *", "template": {"orLabelSelectors": [expression]}}),
            ),
            (
                "k8up.io/v1",
                json!({"backup": {"schedule": "0 3 * * *", "labelSelectors": [labels]}}),
            ),
        ] {
            let all = [database.clone(), in_shop(api_version, "Schedule", "nightly", &spec)];
            assert_eq!(findings(&all, "Backup"), [expected], "{spec}");
        }
    }
}

#[test]
fn chart_bundles_the_databases_of_its_version() {
    let no_redis = json!({"postgresql": {"enabled": false}, "redis": {"enabled": false}});
    for (chart, version, values, expected) in [
        ("netbox", "4.1.1", &no_redis, ""),
        ("netbox", "*", &no_redis, ""),
        ("netbox", "6.0.0", &no_redis, "valkey"),
        ("netbox", "^5.0.0", &json!({}), "postgresql redis"),
        ("netbox", ">=5.0.0", &json!({}), "postgresql valkey"),
        ("gitea", "8.3.0", &json!({}), "postgresql"),
        ("gitea", "v10.1.3", &json!({}), "postgresql-ha redis-cluster"),
        ("gitea", "12.x", &json!({}), "postgresql-ha valkey-cluster"),
    ] {
        let of_argo = application("https://charts.example.com", chart, version, values);
        for release in [of_argo, flux_release("app", chart, version, values)] {
            let report = report(&[release]);
            let units = items(&report["databases"]).iter().map(|own| own["unit"].as_str().unwrap());
            assert_eq!(units.collect::<Vec<_>>().join(" "), expected, "{chart} {version}");
        }
    }
}

#[test]
fn password_that_argo_cd_generates_again_is_a_finding() {
    let bitnami = |chart, values: Value| {
        application("https://charts.bitnami.com/bitnami", chart, "15.5.20", &values)
    };
    let is_found = |release: Value| !findings(&[release], "SyncReplacesPassword").is_empty();
    for (chart, field) in [
        ("postgresql", "auth.existingSecret"),
        ("rabbitmq", "auth.existingPasswordSecret"),
        ("wordpress", "mariadb.auth.existingSecret"),
    ] {
        let report = report(&[bitnami(chart, json!({}))]).to_string();
        assert!(report.contains(&format!("name that in `{field}`")), "{report}");
        let advised = field.rsplit('.').fold(json!("login"), |inner, key| json!({key: inner}));
        assert!(!is_found(bitnami(chart, advised)), "{chart}");
    }
    let mut ignoring = bitnami("postgresql", json!({"auth": {"password": ""}}));
    ignoring["spec"]["ignoreDifferences"] = json!([{"kind": "Secret", "jsonPointers": ["/data"]}]);
    assert!(is_found(ignoring.clone()));
    ignoring["spec"]["syncPolicy"] = json!({"syncOptions": ["RespectIgnoreDifferences=true"]});
    let mut unread = bitnami("postgresql", json!({}));
    unread["spec"]["source"]["helm"]["valueFiles"] = json!(["secrets://values.yaml"]);
    for release in [
        ignoring,
        unread,
        bitnami("mongodb", json!({"auth": {"enabled": false}})),
        bitnami("redis", json!({})),
        application("https://charts.example.com", "postgresql", "1.0.0", &json!({})),
        flux_release("app", "postgresql", "15.5.20", &json!({})),
    ] {
        assert!(!is_found(release.clone()), "{release}");
    }
}

#[test]
fn finding_of_twenty_databases_is_printed_once() {
    let cluster = |index| in_shop(CNPG, "Cluster", &format!("pg{index}"), &json!({"instances": 3}));
    let before = [store()];
    let after: Vec<Value> = (0..20).map(cluster).collect();
    let output = gate(&before, &after);
    assert_output(&output, 1, &["shop/pg0 and 19 more (NoBackup)"]);
    assert_eq!(output.out.matches("NoBackup").count(), 2, "{}", output.out);
    assert_eq!(findings(&after, "NoBackup").len(), 20);
}
