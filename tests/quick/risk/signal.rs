//! The default output, the severities, and the ways to accept a risk.

use serde_json::{Value, json};

use crate::support::command::TempDir;
use crate::support::objects::items;
use crate::support::shop::assert_output;
use crate::support::topology::{HOST, NOW};
use crate::support::world::World;

/// Lines of a terminal that is 120 columns wide.
const SCREEN: usize = 40;

#[test]
fn default_output_fits_on_a_screen_and_json_stays_complete() {
    for count in [6, 200] {
        let mut world = World::with_zones(&[0, 1, 2, 0]);
        for index in 0..count {
            let nodes = [&[0, 1, 2][..], &[0, 0, 0], &[1], &[0, 3]][index % 4];
            if index % 3 == 0 {
                world.galera(&format!("mysql-{index}"), nodes);
            } else {
                world.postgres(&format!("pg-{index}"), nodes);
            }
        }
        let text = world.risks(&[]).out;
        let height: usize = text.lines().map(|line| line.len().div_ceil(120).max(1)).sum();
        assert!(height <= SCREEN && text.starts_with("Critical "), "{height} lines:\n{text}");
        let report = world.risks(&["-ojson"]).json();
        assert_eq!(items(&report["databases"]).len(), count);
        let all = world.risks(&["--all"]).out;
        assert!(all.lines().count() > items(&report["findings"]).len(), "{all}");
    }
}

#[test]
fn single_instance_is_critical_only_if_its_data_would_go_with_its_node() {
    let severity = |world: &World| world.findings("NodeLossTakesAllMembers")[0]["severity"].clone();
    let mut world = World::with_postgres(&[0]);
    world.mount("pg-0", Some((HOST, "n0".to_owned())));
    assert_eq!(severity(&world), "Critical");
    world.backup("2026-11-21T02:00:00Z");
    let store = json!({"destinationPath": "s3://backups/pg"});
    let status = json!({"conditions": [{"type": "ContinuousArchiving", "status": "True"}]});
    world.patch("pg", &json!({"spec": {"backup": {"barmanObjectStore": store}}, "status": status}));
    assert_eq!(severity(&world), "Medium");
}

#[test]
fn namespace_accepts_a_risk_for_all_databases_or_for_a_selector() {
    let accepted = |selector: Option<&str>| {
        let mut world = World::with_postgres(&[0, 1, 2]);
        world.postgres("cache", &[0, 1, 2]);
        let mut annotations =
            json!({"firebreak.dev/accept-risk.NoBackup": "2027-01-01 rebuilt from the log"});
        if let Some(selector) = selector {
            annotations["firebreak.dev/accept-risk-for.NoBackup"] = json!(selector);
        }
        world.objects.push(json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "db", "annotations": annotations}}));
        let findings = world.findings("NoBackup");
        let accepted = findings.iter().filter(|finding| finding["accepted"].is_object()).count();
        (accepted, world.findings("AcceptanceInvalid").len())
    };
    assert_eq!(accepted(None), (2, 0));
    assert_eq!(accepted(Some("app=cache")), (1, 0));
    assert_eq!(accepted(Some("app in (")), (0, 2));
}

#[test]
fn typo_in_the_key_of_a_selector_accepts_nothing() {
    for key in ["firebreak.dev/accept-risk-for.Nobackup", "firebreak.dev/accept-risk-for"] {
        let mut world = World::with_postgres(&[0, 1, 2]);
        let annotations = json!({"firebreak.dev/accept-risk.NoBackup": "2027-01-01 previews", key: "tier=preview"});
        world.objects.push(json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "db", "annotations": annotations}}));
        assert_output(
            &world.risks(&["--fail-on=high"]),
            1,
            &["Critical NoBackup", "belongs to no acceptance"],
        );
    }
}

#[test]
fn chart_with_a_store_and_no_schedule_fails_the_gate() {
    for (backups, code) in [("{enabled: true}", 0), ("{enabled: true, scheduledBackups: []}", 1)] {
        let release = format!(
            "{{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {{name: orders}}, spec: {{chart: {{spec: {{chart: cluster}}}}, values: {{backups: {backups}}}}}}}"
        );
        let output =
            TempDir::with(&[("db.yaml", &release)]).run(&["risks", ".", "--fail-on=high,unknown"]);
        assert_output(&output, code, &["databases: 1"]);
    }
}

#[test]
fn only_an_active_job_that_names_a_database_counts_as_its_backup() {
    let database = "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: pg, namespace: db}, spec: {instances: 3}}";
    let workflow = "apiVersion: argoproj.io/v1alpha1, kind: CronWorkflow";
    let cron_job = "apiVersion: batch/v1, kind: CronJob";
    let annotated = "name: dump, namespace: db, annotations: {firebreak.dev/backs-up: db/pg}";
    for (kind, metadata, suspend, expected) in [
        (cron_job, annotated, false, None),
        (cron_job, annotated, true, Some("Critical NoBackup")),
        (workflow, annotated, false, None),
        (workflow, annotated, true, Some("Critical NoBackup")),
        (workflow, "name: backup, namespace: db", false, Some("Unknown BackupUnknown")),
        (workflow, "name: backup, namespace: other", false, Some("Critical NoBackup")),
        (workflow, "name: report, namespace: db", false, Some("Critical NoBackup")),
    ] {
        let job = format!("{{{kind}, metadata: {{{metadata}}}, spec: {{suspend: {suspend}}}}}");
        let repository = TempDir::with(&[("db.yaml", database), ("job.yaml", &job)]);
        let report = repository.run(&["risks", ".", "-ojson"]).json();
        let found = backup_findings(&report).map(|finding| {
            let severity = finding["severity"].as_str().unwrap();
            format!("{severity} {}", finding["reason"].as_str().unwrap())
        });
        assert_eq!(found.collect::<Vec<_>>(), Vec::from_iter(expected), "{job}");
    }
}

#[test]
fn backup_of_one_subchart_does_not_cover_another() {
    let release = "{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: app, namespace: shop}, \
        spec: {chart: {spec: {chart: app}}, values: {postgresql: {enabled: true}, mongodb: {enabled: true}}}}";
    let job = "{apiVersion: batch/v1, kind: CronJob, \
        metadata: {name: dump, namespace: shop, annotations: {firebreak.dev/backs-up: shop/app-postgresql}}}";
    let repository = TempDir::with(&[("app.yaml", release), ("job.yaml", job)]);
    let report = repository.run(&["risks", ".", "-ojson"]).json();
    let units: Vec<&Value> = backup_findings(&report).map(|finding| &finding["unit"]).collect();
    assert_eq!(units, ["mongodb"]);

    let workflow = "{apiVersion: argoproj.io/v1alpha1, kind: CronWorkflow, metadata: {name: backup, namespace: shop}}";
    let repository = TempDir::with(&[("app.yaml", release), ("job.yaml", workflow)]);
    let report = repository.run(&["risks", ".", "-ojson"]).json().to_string();
    assert!(report.contains("backs-up: shop/app-postgresql`"), "{report}");
}

fn backup_findings(report: &Value) -> impl Iterator<Item = &Value> {
    let findings = items(&report["findings"]).iter();
    findings.filter(|finding| finding["reason"].as_str().unwrap().contains("Backup"))
}

#[test]
fn deployment_that_keeps_the_data_of_an_unknown_store_is_named() {
    for (image, expected) in [("getmeili/meilisearch:v1", 1), ("example/wiki:v1", 0)] {
        let deployment = format!(
            "{{apiVersion: apps/v1, kind: Deployment, metadata: {{name: search, namespace: shop}}, \
             spec: {{selector: {{matchLabels: {{app: search}}}}, template: {{metadata: {{labels: {{app: search}}}}, \
             spec: {{containers: [{{name: main, image: '{image}', ports: [{{containerPort: 7700}}]}}], \
             volumes: [{{name: data, persistentVolumeClaim: {{claimName: search}}}}]}}}}}}}}"
        );
        let report = TempDir::with(&[("db.yaml", &deployment)]).run(&["risks", ".", "-ojson"]);
        let report = report.json();
        let findings = items(&report["findings"]).iter();
        let named = findings.filter(|finding| finding["reason"] == "WorkloadUnrecognized");
        assert_eq!(named.count(), expected, "{report}");
    }
}

#[test]
fn project_file_accepts_a_risk_until_its_date() {
    let database = "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: pg, namespace: db, labels: {tier: dev}}, spec: {instances: 3}}";
    for (scope, code, text) in [
        ("until: 2027-01-01", 0, "1 accepted"),
        ("until: 2027-01-01, namespace: db, selector: tier=dev", 0, "1 accepted"),
        ("until: 2027-01-01, database: db/pg", 0, "1 accepted"),
        ("until: 2027-01-01, selector: tier=prod", 1, "0 accepted"),
        ("until: 2027-01-01, namespace: other", 1, "0 accepted"),
        ("until: 2026-11-01", 1, "0 accepted"),
        ("until: soon", 2, "\"soon\" is not a date"),
        ("until: 2027-01-01, namespace: ''", 2, "expected a non-empty string"),
        ("until: 2027-01-01, namespaces: db", 2, "unknown key \"namespaces\""),
    ] {
        let project = format!("acceptRisks: [{{reason: NoBackup, because: test data, {scope}}}]");
        let repository = TempDir::with(&[("db.yaml", database), (".firebreak.yaml", &project)]);
        assert_output(&repository.run(&["risks", ".", "--fail-on=high", NOW]), code, &[text]);
    }
}

#[test]
fn every_way_to_declare_a_database_is_found_and_an_operator_is_not() {
    let flux = |chart: &str, rest: &str| {
        format!(
            "{{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {{name: orders, namespace: shop}}, spec: {{chart: {{spec: {{chart: {chart}}}}}, {rest}}}}}"
        )
    };
    let argo = |source: &str| {
        format!(
            "{{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {{name: orders}}, spec: {{destination: {{namespace: shop}}, source: {source}}}}}"
        )
    };
    let wrapper = "{apiVersion: v2, name: orders, version: 1.0.0, dependencies: [{name: mariadb, version: 1.0.0}]}";
    for (file, text, engine) in [
        ("db.yaml", flux("postgresql", "values: {}"), Some("postgresql")),
        ("db.yaml", flux("keycloak", "values: {}"), Some("postgresql")),
        ("db.yaml", flux("keycloak", "values: {postgresql: {enabled: false}}"), None),
        ("db.yaml", flux("shop", "values: {mysql: {enabled: true}}"), Some("mysql")),
        ("db.yaml", flux("shop", "values: {mysql: {persistence: {size: 5Gi}}}"), Some("mysql")),
        ("db.yaml", flux("shop", "values: {mysql: {enabled: false, persistence: {}}}"), None),
        ("db.yaml", flux("shop", "values: {mysql: {database: shop}}"), None),
        (
            "db.yaml",
            flux("app-template", "values: {main: {image: {repository: getmeili/meilisearch}}}"),
            Some("meilisearch"),
        ),
        ("db.yaml", flux("tenant", "valuesFrom: [{kind: Secret, name: unread}]"), Some("minio")),
        ("db.yaml", flux("vault", "values: {global: {externalVaultAddr: ''}}"), Some("vault")),
        ("db.yaml", flux("vault", "values: {global: {externalVaultAddr: 'https://vault'}}"), None),
        ("db.yaml", flux("mariadb-operator", "values: {}"), None),
        ("db.yaml", argo("{repoURL: 'https://charts.example', chart: etcd}"), Some("etcd")),
        (
            "db.yaml",
            argo("{repoURL: 'https://git.example/vault-helm.git', path: ., helm: {}}"),
            Some("vault"),
        ),
        (
            "db.yaml",
            argo("{repoURL: 'https://git.example/garage.git', path: helm/garage, helm: {}}"),
            Some("garage"),
        ),
        ("db.yaml", flux("rook-ceph-cluster", "values: {}"), Some("ceph-mon")),
        ("db.yaml", flux("rook-ceph", "values: {}"), None),
        ("orders/Chart.yaml", wrapper.to_owned(), Some("mariadb")),
    ] {
        let report = TempDir::with(&[(file, &text)]).run(&["risks", ".", "-ojson"]).json();
        let found: Vec<&str> = items(&report["databases"])
            .iter()
            .map(|database| database["engine"].as_str().unwrap())
            .collect();
        assert_eq!(found, Vec::from_iter(engine), "{text}");
    }
}

#[test]
fn database_that_cannot_be_assessed_is_named_and_fails_the_gate() {
    let release = "{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: orders, namespace: shop}, \
        spec: {chart: {spec: {chart: postgresql}}, valuesFrom: [{kind: Secret, name: unread}]}}";
    let repository = TempDir::with(&[("db.yaml", release)]);
    let gate = repository.run(&["risks", ".", "--fail-on=high,unknown"]);
    assert_output(&gate, 1, &["not assessed: shop/orders"]);
    assert!(repository.run(&["backups", "--world=db.yaml"]).describe().contains("shop/orders"));

    // A committed snapshot does not make the repository a cluster.
    let node = "# recorded at 2026-11-21T10:00:00Z by firebreak\n{apiVersion: v1, kind: Node, metadata: {name: n1}}";
    repository.add("cluster/nodes.yaml", node);
    let gate = repository.run(&["risks", ".", "--fail-on=high,unknown"]);
    assert_output(
        &gate,
        1,
        &["not assessed: shop/orders", "cluster/nodes.yaml and beside it is left out"],
    );
}

#[test]
fn one_acceptance_keeps_an_unassessed_chart_out_of_the_gate() {
    let release = "{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: orders, namespace: shop, \
        annotations: {firebreak.dev/accept-risk.DatabaseNotAssessed: 2026-12-31 assessed in the cluster}}, \
        spec: {chart: {spec: {chart: postgresql}}, valuesFrom: [{kind: Secret, name: unread}]}}";
    let repository = TempDir::with(&[("db.yaml", release)]);
    for (now, code) in [("--now=2026-11-21T10:00:00Z", 0), ("--now=2027-01-21T10:00:00Z", 1)] {
        assert_output(&repository.run(&["risks", ".", "--fail-on=high,unknown", now]), code, &[]);
    }
}
