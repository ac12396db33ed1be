//! `check`, `plan` and `init` on ExperimentSuites.

use serde_json::{Value, json};

use crate::support::command::{CommandOutput, TempDir};
use crate::support::source::{root, source};

fn suite(spec: &Value) -> String {
    let mut suite = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentSuite", "metadata": {"name": "monthly"},
        "spec": {"selector": {"engines": ["postgresql"]}, "every": "30d", "steps": [{"name": "replica-loss"}]}});
    json_patch::merge(&mut suite["spec"], spec);
    suite.to_string()
}

/// Runs a command on the example cluster, with a policy of this spec.
fn on_examples(command: &str, suite: &str, policy: &Value) -> CommandOutput {
    let policy = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy", "metadata": {"name": "ours"}, "spec": policy});
    let world = format!("--world={}", root().join("examples/world").display());
    let arguments: Vec<&str> = command.split(' ').chain([world.as_str()]).collect();
    TempDir::with(&[("suite.yaml", suite), ("policy.json", &policy.to_string())]).run(&arguments)
}

fn check(suite: &str, policy: &Value) -> CommandOutput {
    on_examples("check suite.yaml --policy=policy.json --now=2026-10-01T10:00:00Z", suite, policy)
}

fn spares_primaries() -> Value {
    json!({"limits": {"database": {"primary": "Never"}}})
}

fn assert_has(output: &CommandOutput, code: i32, parts: &[&str]) {
    let text = output.describe();
    assert!(
        output.code == Some(code) && parts.iter().all(|part| text.contains(part)),
        "expected {parts:?} in {text}"
    );
}

#[test]
fn check_shows_how_far_each_database_climbs() {
    let steps =
        json!({"steps": [{"name": "replica-loss"}, {"name": "failover"}, {"name": "partition"}]});
    let parts = [
        ": replica-loss, failover cannot run (PrimaryAtRisk), partition is not reached",
        "at spec.steps[1]",
    ];
    assert_has(&check(&suite(&steps), &spares_primaries()), 1, &parts);
    assert_has(
        &on_examples("plan suite.yaml", &suite(&steps), &json!({})),
        0,
        &["-replica-loss-", "-failover-", "primary at risk", "-partition-"],
    );
    let misspelled = suite(&json!({"selector": {"engines": ["postgres"]}}));
    assert_has(&check(&misspelled, &spares_primaries()), 2, &["it selects no database"]);
}

#[test]
fn runs_are_closer_together_in_shorter_windows() {
    let pace = |policy: &Value| {
        let output = check(&suite(&json!({"every": "1d"})), policy);
        let interval = output.out.split(", ").find_map(|part| part.strip_suffix(" apart"));
        firebreak::base::calendar::duration::parse_duration(interval.expect(&output.out))
            .unwrap()
            .as_secs()
    };
    assert_eq!(pace(&spares_primaries()), 3600);
    assert!(
        (60..1800)
            .contains(&pace(&json!({"windows": {"allow": [{"from": "09:00", "to": "10:00"}]}})))
    );
    let slow = suite(&json!({"every": "1h", "startInterval": "2h"}));
    assert_has(&check(&slow, &spares_primaries()), 0, &["do not fit into spec.every"]);
}

#[test]
fn selector_and_annotation_choose_the_databases() {
    let database = |namespace: &str, name: &str, tier: &str, skip: &str| {
        json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster", "spec": {"instances": 3},
            "metadata": {"name": name, "namespace": namespace, "labels": {"tier": tier}, "annotations": {"firebreak.dev/skip-suites": skip}}})
    };
    let world = json!({"apiVersion": "v1", "kind": "List", "items": [
        {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "old", "annotations": {"firebreak.dev/skip-suites": "true"}}},
        database("shop", "orders", "gold", "false"), database("shop", "carts", "tin", "false"), database("shop", "stock", "gold", "migrating"),
        database("bank", "loans", "gold", "false"), database("old", "logs", "gold", "false")]});
    let suite = suite(
        &json!({"selector": {"namespaces": ["shop", "old"], "labels": {"matchLabels": {"tier": "gold"}}}}),
    );
    let output = TempDir::with(&[("suite.json", &suite), ("world.json", &world.to_string())])
        .run(&["check", "."]);
    assert_has(&output, 0, &["databases: 1 selected", "Cluster shop/orders: replica-loss"]);
}

#[test]
fn invalid_suite_is_denied_with_its_field() {
    let step =
        |experiment: Value| json!({"steps": [{"name": "failover", "experiment": experiment}]});
    for (spec, expected) in [
        (json!({"every": "1m"}), "at least 10m"),
        (json!({"selector": null}), "spec.selector"),
        (json!({"selector": {"namespaces": []}}), "at least one name"),
        (json!({"selector": {"engines": []}}), "at least one engine"),
        (json!({"maxOpenRuns": 0}), "1 to 20"),
        (json!({"steps": []}), "1 to 8 steps"),
        (json!({"steps": [{"name": "failovr"}]}), "did you mean `failover`"),
        (json!({"steps": [{"name": "restore"}, {"name": "restore"}]}), "spec.steps[1].name"),
        (json!({"selector": {"except": ["orders"]}}), "NAMESPACE/NAME"),
        (step(json!({"objective": {}})), "did you mean `objectives`"),
        (step(json!({"objectives": {"maxDowntime": 5}})), "experiment.objectives.maxDowntime"),
        (step(json!({"objectives": {"minAvailability": 0.999}})), "not a fraction"),
        (
            step(json!({"objectives": {"minAvailability": 101}})),
            "experiment.objectives.minAvailability",
        ),
        (
            step(json!({"objectives": {"maxLatency": "1s"}, "safety": {"probes": []}})),
            "which measures them",
        ),
        (
            step(json!({"load": {"connections": 0, "writesPerSecond": 1}})),
            "experiment.load.connections",
        ),
        (
            step(
                json!({"load": {"connections": 1, "writesPerSecond": 1}, "safety": {"probes": []}}),
            ),
            "which writes it",
        ),
        (step(json!(3)), "spec.steps[0].experiment"),
        (step(json!({"database": {"namespace": "other"}})), "the suite decides this"),
        (step(json!({"schedules": [{"schedule": "@daily"}]})), "the suite decides this"),
        (
            step(json!({"recovery": {"deadline": "soon"}})),
            "spec.steps[0].experiment.recovery.deadline",
        ),
    ] {
        assert_has(
            &TempDir::with(&[("suite.json", &suite(&spec))]).run(&["check", "suite.json"]),
            1,
            &[expected],
        );
    }
}

#[test]
fn init_writes_short_suites_that_the_policies_allow() {
    let written = on_examples("init suite --policy=policy.json", "", &spares_primaries());
    assert_has(&written, 0, &["- name: replica-loss", "PrimaryAtRisk"]);
    assert!(written.out.split("---\n").skip(1).all(|suite| suite.lines().count() < 20));
    let checked = check(&written.out, &spares_primaries());
    assert_has(&checked, 0, &["0 cannot start"]);
    assert!(!checked.out.contains("cannot run"), "{}", checked.out);
    assert_has(
        &on_examples(
            "init suite --policy=policy.json",
            "",
            &json!({"limits": {"protected": true}}),
        ),
        1,
        &["ProtectedTarget"],
    );
}

/// Returns a healthy CloudNativePG Cluster in `shop` and its pods, with `change` merged into it.
fn cnpg(name: &str, instances: usize, change: &Value) -> Vec<Value> {
    let primary = format!("{name}-1");
    let mut cluster = json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster",
        "metadata": {"name": name, "namespace": "shop"}, "spec": {"instances": instances},
        "status": {"phase": "Cluster in healthy state", "readyInstances": instances, "currentPrimary": primary, "targetPrimary": primary,
            "conditions": [{"type": "Ready", "status": "True"}]}});
    json_patch::merge(&mut cluster, change);
    let pods = (1..=instances).map(|number| {
        let role = if number == 1 { "primary" } else { "replica" };
        json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": format!("{name}-{number}"), "namespace": "shop",
                "labels": {"cnpg.io/cluster": name, "cnpg.io/podRole": "instance", "cnpg.io/instanceRole": role}},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}})
    });
    pods.chain([cluster]).collect()
}

/// Runs a command at noon on a world of these objects, with a suite of these steps in `suite.json`.
fn on_world(command: &str, objects: &[Value], policy: &Value, steps: &Value) -> CommandOutput {
    with_input(command, objects, policy, &suite(&json!({"steps": steps})))
}

fn with_input(command: &str, objects: &[Value], policy: &Value, input: &str) -> CommandOutput {
    let policy = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy", "metadata": {"name": "ours"}, "spec": policy});
    let namespace = json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}});
    let world = json!({"apiVersion": "v1", "kind": "List", "items": ([objects, &[policy, namespace]].concat())});
    let noon = match command.split(' ').collect::<Vec<_>>()[..] {
        ["init", "drill", ..] => "",
        ["schedule", ..] => " --from=2026-10-01T12:00:00Z",
        _ => " --now=2026-10-01T12:00:00Z",
    };
    let command = format!("{command} --world=world.json{noon}");
    TempDir::with(&[("world.json", &world.to_string()), ("suite.json", input)])
        .run(&command.split(' ').collect::<Vec<_>>())
}

#[test]
fn init_leaves_out_single_databases_whatever_they_are_doing() {
    let healthy = json!({"limits": {"database": {"state": "Healthy"}}});
    let draft = |change: Value| {
        let objects = [cnpg("orders", 3, &change), cnpg("dev", 1, &json!({}))].concat();
        on_world("init suite", &objects, &healthy, &json!([]))
    };
    let idle = draft(json!({}));
    assert_has(&idle, 0, &["namespaces: [shop]", "except: [\"shop/dev\"]", "- name: replica-loss"]);
    assert_eq!(draft(json!({"status": {"phase": "Applying configuration"}})).out, idle.out);
}

#[test]
fn scheduled_run_waits_for_the_window_of_a_policy_that_only_audits() {
    let checked = |from: &str, to: &str| {
        let policy =
            json!({"enforcement": "Audit", "windows": {"allow": [{"from": from, "to": to}]}});
        let experiment = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "SanctionedExperiment",
            "metadata": {"name": "noon", "namespace": "shop"},
            "spec": {"hypothesis": "it holds", "database": {"kind": "Cluster", "name": "orders"},
                "native": {"podDelete": {}}, "schedules": [{"schedule": "30 12 * * *"}]}});
        let objects = [cnpg("orders", 3, &json!({})), vec![experiment]].concat();
        on_world("schedule next world.json", &objects, &policy, &json!([])).out
    };
    assert!(checked("02:00", "04:00").contains("policy ours"), "{}", checked("02:00", "04:00"));
    assert!(!checked("10:00", "16:00").contains("policy ours"));
}

#[test]
fn check_names_the_secret_that_firebreak_may_not_read() {
    let installed = json!({"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRoleBinding",
        "metadata": {"name": "firebreak"}, "roleRef": {"kind": "ClusterRole", "name": "firebreak"},
        "subjects": [{"kind": "ServiceAccount", "namespace": "firebreak", "name": "firebreak"}]});
    let role = json!({"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRole", "metadata": {"name": "firebreak"}, "rules": []});
    let own_login = json!({"spec": {"bootstrap": {"initdb": {"database": "sales", "secret": {"name": "owner-login"}}}}});
    let objects = [cnpg("orders", 3, &own_login), vec![installed, role]].concat();
    let checked = on_world(
        "check suite.json",
        &objects,
        &spares_primaries(),
        &json!([{"name": "replica-loss"}]),
    );
    assert_has(&checked, 0, &["may not get Secret shop/owner-login", "firebreak.dev/runs=enabled"]);
    let drill = on_world("init drill shop/orders", &objects, &spares_primaries(), &json!([]));
    assert_has(&drill, 0, &["Secret shop/owner-login"]);
    assert!(!drill.describe().contains("orders-app"), "{}", drill.describe());
}

#[test]
fn report_from_before_a_failover_stops_no_step() {
    let stale = json!({"status": {"timelineID": 2, "instancesReportedState": {
        "orders-1": {"timeLineID": 2}, "orders-2": {"timeLineID": 1}, "orders-3": {"timeLineID": 1}}}});
    let policy = json!({"limits": {"database": {"primary": "WithHealthyStandby"}}});
    let checked = |experiment: Value| {
        let steps = json!([{"name": "failover", "experiment": experiment}]);
        on_world("check suite.json", &cnpg("orders", 3, &stale), &policy, &steps)
    };
    assert_has(&checked(json!({})), 0, &["0 cannot start"]);
    assert_has(&checked(json!({"safety": {"probes": []}})), 0, &["0 cannot start"]);
}

#[test]
fn check_warns_of_a_probe_that_cannot_measure_the_objective() {
    let service = |name: &str| {
        json!({"apiVersion": "v1", "kind": "Service", "metadata": {"name": format!("{name}-rw"), "namespace": "shop"},
            "spec": {"selector": {"cnpg.io/cluster": name, "cnpg.io/instanceRole": "primary"}}})
    };
    let warnings = |host: &str| {
        let experiment = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "SanctionedExperiment",
            "metadata": {"name": "crash", "namespace": "shop"},
            "spec": {"hypothesis": "it holds", "database": {"kind": "Cluster", "name": "orders"},
                "native": {"podDelete": {}}, "targets": "Primary", "objectives": {"maxDowntime": "1m"},
                "safety": {"probes": [{"name": "writes", "sql": {"host": host}}]}}});
        let others = vec![service("orders"), service("dev")];
        let objects = [cnpg("orders", 3, &json!({})), cnpg("dev", 1, &json!({})), others].concat();
        let policy = json!({"limits": {"minHealthy": 1}});
        let checked = with_input("check suite.json", &objects, &policy, &experiment.to_string());
        [
            "measures Cluster shop/dev, and not Cluster shop/orders",
            "Service shop/order-rw does not exist",
            "no public CA",
        ]
        .map(|warning| checked.out.contains(warning))
    };
    assert_eq!(warnings("orders-rw.shop"), [false, false, false]);
    assert_eq!(warnings("dev-rw.shop.svc"), [true, false, true]);
    assert_eq!(warnings("order-rw.shop"), [false, true, false]);
}

#[test]
fn suite_of_the_guide_is_valid() {
    let page = source("docs/guides/experiments.md").text;
    let mut blocks = page.split("```").filter_map(|block| block.strip_prefix("yaml\n"));
    let example = blocks.find(|block| block.contains("kind: ExperimentSuite")).unwrap();
    assert_has(
        &TempDir::with(&[("suite.yaml", example)]).run(&["check", "suite.yaml"]),
        2,
        &["ExperimentSuite monthly could not be judged", "it selects no database", "0 denied"],
    );
}
