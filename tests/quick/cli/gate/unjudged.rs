//! Nothing passes because it could not be judged.

use serde_json::json;

use super::{
    DATABASE_FILE, KILL_FILE, PROJECT, assert_lacks, assert_output, assert_passes, check, database,
    gate, in_shop, kill, named, project, repository, snapshot,
};
use crate::support::objects::{annotated, merged};
use crate::support::world::World;

const BROKEN: &str = "apiVersion: v1\nkind: ConfigMap\nmetadata: [";

#[test]
fn chaos_that_could_not_be_judged_fails() {
    let elsewhere = kill(
        &json!({"action": "pod-failure", "duration": "1m", "mode": "one", "selector": {"namespaces": ["other"]}}),
    );
    let misspelled = merged(kill(&json!({})), &json!({"apiVersion": "choas-mesh.org/v1alpha1"}));
    let spec = json!({"hypothesis": "It recovers.", "database": {"kind": "Cluster", "name": "sales"}, "native": {"podDelete": {}}});
    let without_target =
        in_shop("firebreak.dev/v1alpha1", "SanctionedExperiment", "drill", &json!({"spec": spec}));
    let repository = repository();
    repository.write("cluster.json", &snapshot(World::cnpg(3), &[]));
    for (chaos, flags, cause) in [
        (&elsewhere, &[][..], "were not evaluated"),
        (&elsewhere, &["--world=cluster.json"], "matches no pods"),
        (&misspelled, &[], "did you mean `chaos-mesh.org`"),
        (&without_target, &["--world=cluster.json"], "1 cannot run"),
    ] {
        repository.write(KILL_FILE, chaos);
        for project in [&[][..], &["--no-project"]] {
            let output = check(&repository, &[&["apps"], project, flags].concat());
            assert_lacks(&output, "is allowed");
            assert_output(&output, 2, &[cause, " 0 allowed"]);
            assert_lacks(&output, "unreadable");
        }
    }
}

#[test]
fn advice_does_not_aim_an_experiment_at_replicas_that_do_not_exist() {
    let spec = json!({"hypothesis": "It recovers.", "database": {"kind": "Cluster", "name": "orders"}, "targets": "Primary", "native": {"podDelete": {}}});
    let repository = repository();
    repository.write(
        KILL_FILE,
        &in_shop("firebreak.dev/v1alpha1", "SanctionedExperiment", "drill", &json!({"spec": spec})),
    );
    repository.write("cluster.json", &snapshot(World::cnpg(1), &[]));
    let output = check(&repository, &[KILL_FILE, "--world=cluster.json"]);
    assert_output(&output, 1, &["no standby to hit or to promote"]);
    assert_lacks(&output, "set it to Replicas");
}

#[test]
fn chaos_that_the_base_could_not_judge_either_is_old_while_it_stays_the_same() {
    let repository = repository();
    let misspelled = |mode: &str| {
        merged(kill(&json!({"mode": mode})), &json!({"apiVersion": "chaos-mesh.io/v1alpha1"}))
    };
    assert_output(&gate(repository.write(KILL_FILE, &misspelled("one"))), 2, &["chaos-mesh.io"]);
    repository.commit();
    assert_passes(&gate(&repository));
    assert_output(&gate(repository.write(KILL_FILE, &misspelled("all"))), 2, &["chaos-mesh.io"]);
}

#[test]
fn unrendered_input_fails_only_if_the_change_touches_it() {
    let repository = repository();
    repository.0.add("apps/broken.yaml", BROKEN);
    assert_output(&gate(&repository), 2, &["apps/broken.yaml: the change touches this"]);
    repository.commit();
    let untouched = gate(&repository);
    assert_passes(&untouched);
    assert_eq!(untouched.describe().matches("broken.yaml;").count(), 1, "{}", untouched.describe());
    assert_lacks(&untouched, "warning: apps/broken.yaml");
    assert_output(&check(&repository, &[]), 2, &["apps/broken.yaml"]);
    repository.0.add("apps/broken.yaml", &format!("{BROKEN}{{"));
    assert_output(&gate(&repository), 2, &["the change touches this"]);
}

#[test]
fn snapshot_does_not_hide_a_database_of_the_files() {
    let repository = repository();
    repository.write("cluster.json", &snapshot(World::cnpg(2), &[]));
    repository.write(PROJECT, &project(&json!({"world": "cluster.json"})));
    repository.write("apps/sales.yaml", &database("sales"));
    let on_sales = |settings| {
        merged(
            kill(settings),
            &json!({"spec": {"selector": {"labelSelectors": {"cnpg.io/cluster": "sales"}}}}),
        )
    };
    let all = json!({});
    repository.write(KILL_FILE, &on_sales(&all));
    assert_output(
        &check(&repository, &[]),
        1,
        &["PrimaryAtRisk", "the cluster lacks Cluster shop/sales"],
    );
    let replica =
        json!({"mode": "one", "selector": {"labelSelectors": {"cnpg.io/instanceRole": "replica"}}});
    assert_output(
        &check(repository.write(KILL_FILE, &on_sales(&replica)), &[]),
        0,
        &["kill is allowed"],
    );
}

#[test]
fn other_commands_do_not_call_chaos_without_its_pods_harmless() {
    let repository = repository();
    let tests = json!({"policies": ["new.yaml"], "tests": [{"name": "kill", "object": KILL_FILE, "expect": {"decision": "Allow"}}]});
    repository
        .write(KILL_FILE, &kill(&json!({"mode": "one"})))
        .write("old.yaml", &named("own", &json!({"limits": {"maxPods": 5}})))
        .write("new.yaml", &named("own", &json!({"limits": {"maxPods": 2}})))
        .write("tests.yaml", &tests);
    let run = |line: &str| repository.0.run(&line.split(' ').collect::<Vec<_>>());
    for command in ["exempt --for=2h --reason=drill", "review --from=old.yaml --to=new.yaml"] {
        for flag in ["", " --no-project"] {
            let output = run(&format!("{command} {KILL_FILE}{flag}"));
            assert_output(&output, 2, &["could not be judged in full", "--world"]);
            assert_lacks(&output, "no Exemption is needed");
        }
    }
    assert_output(&run("test tests.yaml"), 0, &["the test has no pods"]);
    assert_output(&run("exempt --for=2h --reason=TEXT"), 2, &["is a placeholder"]);
}

#[test]
fn risks_says_that_a_database_is_shut_down() {
    let repository = repository();
    let risks = || repository.0.run(&["risks", "apps", "--fail-on=never"]);
    assert_lacks(&risks(), "is shut down");
    repository.write(
        DATABASE_FILE,
        &annotated(database("orders"), &json!({"cnpg.io/hibernation": "on"})),
    );
    assert_output(&risks(), 0, &["orders is shut down"]);
}

#[test]
fn policy_whose_file_cannot_be_read_at_the_base_counts_as_weakened() {
    let policy = |max_duration: &str, note: &str| {
        format!(
            "apiVersion: firebreak.dev/v1alpha1\nkind: BlastRadiusPolicy\n\
             metadata: {{name: short, annotations: {{note: \"{note}\"}}}}\n\
             spec: {{limits: {{maxDuration: {max_duration}}}}}\n"
        )
    };
    let repository = repository();
    // kubectl applies a file with this line separator, and firebreak rejects it.
    repository.0.add("short.yaml", &policy("1m", "one\u{2028}two"));
    repository.commit();

    repository.0.add("short.yaml", &policy("9m", "one two"));
    assert_output(&gate(&repository), 1, &["PolicyWeakened", "cannot be read at the base"]);

    repository.write(PROJECT, &project(&json!({"relaxedBecause": "the file is repaired"})));
    assert_passes(&gate(&repository));
}
