//! The webhook, the commands and the console give the same verdicts, from the same inputs.

use std::sync::Arc;

use firebreak::admit::view::View;
use firebreak::base::object::Object;
use firebreak::cli::inputs::manifest::ManifestReader;
use firebreak::guard::policy::PolicySet;
use firebreak::model::inventory::{Inventory, Origin};
use firebreak::server::webhook::handlers::ValidatingWebhook;
use serde_json::{Value, json};

use super::NO_BASELINE;
use super::console::{Console, form};
use crate::server::webhook::record;
use crate::server::webhook::validating::{review, send};
use crate::support::command::TempDir;
use crate::support::shop::BASELINE_WITHOUT_LIMITS;
use crate::support::shop::{LEDGER, POLICY, assert_output, kill_half, kill_one, shop};

fn own(kind: &str, spec: &str) -> String {
    let namespace = if kind == "SanctionedExperiment" { ", namespace: payments" } else { "" };
    format!(
        "apiVersion: firebreak.dev/v1alpha1\nkind: {kind}\nmetadata: {{name: own{namespace}}}\nspec: {spec}\n"
    )
}

fn experiment(target: &str, native: &str) -> String {
    own("SanctionedExperiment", &format!("{{hypothesis: it recovers, {target}, native: {native}}}"))
}

fn pod_delete(count: u32) -> String {
    experiment(
        "workload: {kind: StatefulSet, name: ledger}",
        &format!("{{podDelete: {{count: {count}}}}}"),
    )
}

/// Returns objects of every kind, each with the reason for which it is denied, if it is.
fn objects() -> Vec<(String, Option<&'static str>)> {
    let invalid = Some("PolicyInvalid");
    let storage = "{name: main, s3: {bucket: backups, credentialsSecret: keys}}";
    let defaults = |schedule: &str| {
        let spec = format!(
            "{{appliesTo: {{databases: ['*']}}, storage: {storage}, schedules: [{{name: daily, schedule: '{schedule}', keep: 7}}]}}"
        );
        own("BackupDefaults", &spec)
    };
    let absent = "database: {kind: Cluster.postgresql.cnpg.io, name: later}";
    vec![
        (kill_one(), None),
        (kill_half(), Some("MaxShareExceeded")),
        (
            "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: own, namespace: payments}\n"
                .to_owned(),
            None,
        ),
        (own("BlastRadiusPolicy", "{limits: {maxPods: 1}}"), None),
        (own("BlastRadiusPolicy", "{limits: {maxDuration: soon}}"), invalid),
        (own("Exemption", "{reason: none}"), invalid),
        (defaults("0 2 * * *"), None),
        (defaults("often"), invalid),
        (own("DatabaseProfile", "{engine: 3}"), invalid),
        (own("EmergencyStop", "{reason: incident}"), None),
        (own("EmergencyStop", "{scope: 3}"), invalid),
        (own("NotificationRoute", "{format: Slack, url: {key: team}}"), None),
        (own("NotificationRoute", "{format: Fax, url: {key: team}}"), invalid),
        (own("ExperimentSuite", "{selector: {}, every: 1d, steps: [{name: restore}]}"), None),
        (own("ExperimentSuite", "{every: 1d}"), invalid),
        (own("Databaseprofile", "{}"), invalid),
        (pod_delete(1), None),
        (pod_delete(6), Some("MaxShareExceeded")),
        (experiment(absent, "{podDelete: {}}"), None),
        (experiment(absent, "{}"), invalid),
    ]
}

fn parse(text: &str) -> Vec<Object> {
    let manifests = ManifestReader::default().read_text("", text).manifests;
    manifests.into_iter().map(|manifest| manifest.object).collect()
}

fn admission_review(text: &str) -> Value {
    let object = parse(text).remove(0);
    let reference = object.reference();
    let mut body = review(&reference.kind, object.value());
    body["request"]["kind"]["group"] = json!(reference.group);
    body["request"]["namespace"] = json!(reference.namespace);
    body
}

async fn webhook_response(text: &str) -> Value {
    let view = View {
        inventory: Inventory::from_objects(&parse(LEDGER), Origin::Manifests).into(),
        policies: PolicySet::compile(&parse(POLICY)).unwrap().into(),
    };
    let webhook = ValidatingWebhook::new(Arc::new(view), Arc::new(jiff::Timestamp::now));
    let (_, reply) = send(Arc::new(webhook), admission_review(text).to_string()).await;
    serde_json::from_str::<Value>(&reply).unwrap()["response"].take()
}

#[tokio::test]
async fn every_caller_gives_the_same_verdict_on_every_kind() {
    let dir = shop();
    let world = format!("--world={}", dir.path().join("world").display());
    let console = Console::start(&["ui", &world]);
    let csrf = console.csrf();
    for (text, reason) in objects() {
        dir.add("object.yaml", &text);
        let is_denied = reason.is_some();

        // Nothing denies these two, but their databases are not in the world, so no command succeeds.
        let is_unjudged =
            !is_denied && (text.contains("ExperimentSuite") || text.contains("name: later"));
        let fails = is_denied || is_unjudged;
        for command in ["check", "audit"] {
            let output = dir.run(&[command, "object.yaml", &world]);
            let context = format!("{command}: {text}{}", output.describe());
            assert_eq!(output.code != Some(0), fails, "{context}");
            assert_eq!(output.out.contains("could not be judged"), is_unjudged, "{context}");
        }

        let exempt = dir.run(&["exempt", "object.yaml", &world, "--for=1h", "--reason=test"]);
        let finds_denial = !exempt.out.is_empty() || exempt.code != Some(0);
        assert_eq!(finds_denial, fails, "{text}{}", exempt.describe());

        let blocks =
            "```text world\nworld/ledger.yaml\n```\n\n## Case\n\n```text object\nobject.yaml\n```";
        dir.add("case.md", &format!("# Cases\n\n{blocks}\n\n```text expected\nDeny\n...\n```\n"));
        let test = dir.run(&["test", "case.md", "--policy=world/policy.yaml"]);
        assert_eq!(test.code, Some(i32::from(!is_denied)), "{text}{}", test.describe());

        let page = console.post("what-if", &form(&[("csrf", &csrf), ("object", &text)])).1;
        assert_eq!(page.contains("Denied: "), is_denied, "{text}{page}");

        // The webhook leaves the schema of a stop to the API server.
        let reason = if text.contains("EmergencyStop") { None } else { reason };
        let is_denied = reason.is_some();
        // The webhook judges the runs of a valid experiment when they start, and only warns now.
        let response = webhook_response(&text).await;
        let is_deferred = text.contains("SanctionedExperiment") && reason != Some("PolicyInvalid");
        assert_eq!(response["allowed"], !is_denied || is_deferred, "{text}{response}");
        if let Some(reason) = reason {
            assert!(
                page.contains(reason) && response.to_string().contains(reason),
                "{text}{response}"
            );
        }
    }
}

/// `review` and `replay` report the objects whose verdict depends on the policies.
#[tokio::test]
async fn review_and_replay_agree_with_the_other_callers_on_every_kind() {
    let dir = shop();
    dir.add("lax.yaml", &own("BlastRadiusPolicy", "{}"));
    dir.add("open.yaml", BASELINE_WITHOUT_LIMITS);

    let pods = (0..10).map(|ordinal| json!({"apiVersion": "v1", "kind": "Pod",
        "metadata": {"name": format!("ledger-{ordinal}"), "namespace": "payments", "labels": {"app": "ledger"},
            "ownerReferences": [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "ledger", "controller": true}]},
        "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}));
    let view = record::view(
        [parse(LEDGER), parse(POLICY), pods.map(|pod| Object::new(pod).unwrap()).collect()]
            .concat(),
    );
    let recording = record::recording_in(&dir.path().join("reviews"));
    for (number, (text, reason)) in objects().into_iter().enumerate() {
        dir.add("object.yaml", &text);
        let output = dir.run(&[
            "review",
            "object.yaml",
            "--world=world/ledger.yaml",
            "--from=open.yaml",
            "--to=world/policy.yaml",
        ]);
        let limit = "MaxShareExceeded";
        assert_eq!(
            output.out.contains(limit),
            reason == Some(limit),
            "{text}{}",
            output.describe()
        );
        let mut body = admission_review(&text);
        body["request"]["uid"] = json!(format!("review-{number}"));
        let response =
            record::send_and_record(&view, &recording, &body, jiff::Timestamp::now()).await;
        assert_eq!(response["allowed"], webhook_response(&text).await["allowed"], "{text}");
    }
    assert_output(&dir.run(&["replay", "reviews"]), 0, &[" 0 changed"]);
    assert_output(&dir.run(&["replay", "reviews", "--policy=lax.yaml"]), 1, &["MaxShareExceeded"]);
}

#[test]
fn init_writes_an_experiment_only_if_check_allows_it() {
    let dir = shop();
    let init = || dir.run(&["init", "experiment", "--world=world"]);
    dir.add("object.yaml", &init().out);
    let check = || dir.run(&["check", "object.yaml", "--world=world"]);
    assert_output(&check(), 0, &["ledger-pod-delete"]);
    dir.add("world/policy.yaml", &own("BlastRadiusPolicy", "{limits: {minHealthy: 10}}"));
    assert_output(&check(), 1, &["MinHealthyBreached"]);
    assert!(init().describe().contains("MinHealthyBreached"), "{}", init().describe());
}

#[tokio::test]
async fn experiment_that_is_applied_before_its_database_gets_a_warning() {
    let text =
        experiment("database: {kind: Cluster.postgresql.cnpg.io, name: later}", "{podDelete: {}}");
    let response = webhook_response(&text).await;
    let warning = "it cannot run: Cluster.postgresql.cnpg.io payments/later does not exist";
    assert_eq!((&response["allowed"], &response["warnings"]), (&json!(true), &json!([warning])));
}

#[test]
fn exempt_command_of_a_denial_works_as_printed() {
    let dir = shop();
    for arguments in [&["half.yaml", "--world", "world"][..], &["half.yaml", "world"]] {
        let denial = dir.run(&[&["check"], arguments].concat());
        let command =
            denial.out.split('`').find(|part| part.starts_with("firebreak exempt")).unwrap();
        let command = command.replace("FILE", "half.yaml").replace("TEXT", "drill");
        let words: Vec<&str> = command.split(' ').skip(1).collect();
        assert_output(&dir.run(&words), 0, &["kind: Exemption", "MaxShareExceeded"]);
    }
}

#[test]
fn commands_take_their_inputs_from_the_project_file() {
    let dir = shop();
    dir.add("policies/policy.yaml", POLICY);
    dir.add(".firebreak.yaml", "paths: [half.yaml]\nworld: world\npolicies: [policies]\n");
    for (arguments, expected) in [
        (&["plan"][..], "hits 6 of 10"),
        (&["review", "--from=."], "1 compared"),
        (&["exempt", "--for=1h", "--reason=test"], "kind: Exemption"),
        (&["audit"], "production (from the cluster)"),
        (&["databases"], "reading the project's world"),
        (&["init", "experiment"], "name: ledger-pod-delete"),
    ] {
        assert_output(&dir.run(arguments), 0, &[expected]);
    }
    assert_output(&dir.run(&["plan", "--no-project"]), 2, &["expected PATHS"]);
}

#[test]
fn preview_of_a_scale_fault_knows_which_ordinal_goes() {
    let pods = (0..3).map(|ordinal| {
        let role = if ordinal == 2 { "primary" } else { "replica" };
        json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": format!("pg-{ordinal}"), "namespace": "payments", "labels": {"app": "postgres", "role": role},
                "ownerReferences": [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "pg", "controller": true}]},
            "spec": {"nodeName": "a", "containers": [{"name": "pg", "image": "postgres:17", "ports": [{"containerPort": 5432}]}]},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}})
    });
    let set = json!({"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "pg", "namespace": "payments"},
        "spec": {"replicas": 3, "volumeClaimTemplates": [{"metadata": {"name": "data"}}],
            "selector": {"matchLabels": {"app": "postgres"}}, "template": {
            "metadata": {"labels": {"app": "postgres"}}, "spec": {"containers": [{"name": "pg", "image": "postgres:17", "ports": [{"containerPort": 5432}]}]}}}});
    let world =
        json!({"apiVersion": "v1", "kind": "List", "items": pods.chain([set]).collect::<Vec<_>>()});
    let scale = experiment(
        "database: {kind: StatefulSet, name: pg}, targets: Replicas",
        "{scale: {by: 1, duration: 1m}}",
    );
    let dir = TempDir::with(&[("world.json", &world.to_string()), ("scale.yaml", &scale)]);
    let output = dir.run(&["check", "scale.yaml", "--world=world.json"]);
    assert_output(&output, 2, &["it cannot run: scaling down", "removes pg-2"]);
    assert!(!output.out.contains("for example"), "{}", output.out);
}

#[test]
fn retry_is_advised_only_if_it_can_help() {
    let dir = shop();
    // The baseline allows one experiment at a time, so it would always advise a retry.
    dir.add("world/baseline.yaml", NO_BASELINE);
    dir.add("world/other.yaml", &kill_one().replace("kill-one", "other"));
    for (minimum, can_help) in [(9, true), (10, false)] {
        dir.add(
            "world/policy.yaml",
            &own("BlastRadiusPolicy", &format!("{{limits: {{minHealthy: {minimum}}}}}")),
        );
        let output = dir.run(&["check", "one.yaml", "--world=world"]);
        assert_output(&output, 1, &["MinHealthyBreached"]);
        assert_eq!(output.out.contains("retry after"), can_help, "{}", output.out);
    }
}

#[test]
fn value_that_can_never_match_is_reported_without_a_secret() {
    let dir = shop();
    let route = |fields: &str| own("NotificationRoute", &format!("{{format: Slack, {fields}}}"));
    let drill = "{restore: {pointInTime: '2099-01-01T00:00:00Z'}}";
    for (text, code, expected) in [
        (own("Databaseprofile", "{}"), 1, "unknown kind"),
        (
            route("url: {key: team}, namespaces: [shop-*]"),
            0,
            "spec.namespaces[0]: \"shop-*\" never matches",
        ),
        (route("url: {key: 'https://hooks.example/TOKEN'}"), 0, "spec.url.key cannot be a key"),
        (route("url: 'https://hooks.example/TOKEN'"), 1, "spec.url: a value that is not shown"),
        (
            route("url: {secret: 'https://hooks.example/TOKEN', key: a}"),
            1,
            "spec.url: a value that is not shown",
        ),
        (
            experiment("database: {kind: Cluster.postgresql.cnpg.io, name: pg}", drill),
            0,
            "pointInTime is in the future",
        ),
    ] {
        dir.add("object.yaml", &text);
        for format in ["--format=text", "--format=sarif", "--format=json"] {
            let output = dir.run(&["check", "object.yaml", "--world=world", format]);
            assert!(!output.describe().contains("TOKEN"), "{}", output.describe());
        }
        assert_output(&dir.run(&["check", "object.yaml", "--world=world"]), code, &[expected]);
    }
}
