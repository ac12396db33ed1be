//! Answers that once said "none", "ok" or "allowed" without having looked. The inputs are in
//! `tests/data/assurance`.

use std::fs;

use jiff::{SignedDuration, Timestamp};

use crate::support::command::{CommandOutput, TempDir, firebreak_command};
use crate::support::shop::assert_output;
use crate::support::source::root;

const SNAPSHOT: &str = "ci-turns-red-as-snapshot-ages";
const CLOSED_WINDOW: &str = "{apiVersion: firebreak.dev/v1alpha1, kind: BlastRadiusPolicy, metadata: {name: frozen}, spec: {limits: {maxPods: 9},
  windows: {blackouts: [{name: freeze, from: '2001-01-01T00:00:00Z', to: '2999-01-01T00:00:00Z'}]}}}";

fn case(name: &str) -> String {
    root().join("tests/data/assurance").join(name).display().to_string()
}

fn run(name: &str, arguments: &str) -> CommandOutput {
    let arguments: Vec<&str> = arguments.split(' ').collect();
    firebreak_command(&arguments).current_dir(case(name)).output().unwrap().into()
}

/// A situation in which there is nothing to look at, the commands that meet it, and what each must say.
const BLIND: [(&str, &[&str], &str); 6] = [
    (
        "--world nothing.yaml",
        &["databases", "backups", "risks", "risks --drain-order", "audit"],
        "nothing.yaml has no pod, workload or database",
    ),
    ("nothing.yaml", &["risks"], "nothing.yaml has no workload or database"),
    (
        "--world world.yaml -n biling",
        &["databases", "backups", "risks", "report --since 1d"],
        "namespace \"biling\" not found",
    ),
    (
        "--world world.yaml",
        &["denials", "denials --audit", "report --since 1d"],
        "denials are unknown",
    ),
    (
        "--world world.yaml",
        &["review --from new.yaml --to old.yaml"],
        "no chaos object was compared",
    ),
    (
        "--world world.yaml --policy policies",
        &["check kill.yaml", "audit", "databases", "backups", "risks"],
        "freeze: apiVersion: \"firebreak.io/v1alpha1\", expected",
    ),
];

#[test]
fn no_command_succeeds_where_it_could_not_look() {
    let dir = TempDir::with(&[(
        "nothing.yaml",
        "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}",
    )]);
    for (name, files) in [
        (
            "policy-of-wrong-group-is-dropped",
            &["world.yaml", "kill.yaml", "policies/a.yaml", "policies/freeze.yaml"][..],
        ),
        ("review-compares-nothing", &["old.yaml", "new.yaml"]),
    ] {
        for file in files {
            dir.add(file, &fs::read_to_string(format!("{}/{file}", case(name))).unwrap());
        }
    }
    let mut wrong = Vec::new();
    for (situation, commands, expected) in BLIND {
        for command in commands {
            let has_sarif =
                ["check", "audit", "review"].iter().any(|name| command.starts_with(name));
            for format in ["", " -o json"].into_iter().chain(has_sarif.then_some(" -o sarif")) {
                let line = format!("{command} {situation}{format}");
                let output = dir.run(&line.split(' ').collect::<Vec<_>>());
                if output.code != Some(2) || !output.describe().contains(expected) {
                    wrong.push(format!("{line}: {}", output.describe()));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn check_without_a_cluster_says_in_every_format_what_it_left_out() {
    for format in ["text", "json", "sarif", "junit", "github", "gitlab", "markdown"] {
        let output = run("review-depends-on-the-hour", &format!("check kill.yaml -o {format}"));
        assert_output(&output, 2, &["were not evaluated"]);
    }
}

#[test]
fn check_names_a_namespace_that_the_cluster_lacks() {
    let chaos = "{apiVersion: chaos-mesh.org/v1alpha1, kind: PodChaos, metadata: {name: kill}, spec: {action: pod-failure, duration: 1m, mode: one, selector: {}}}";
    let dir = TempDir::with(&[("kill.yaml", chaos)]);
    let world = format!("--world={}/world.yaml", case("exemption-outlives-its-fault"));
    for format in ["text", "json", "sarif", "junit"] {
        let output = dir.run(&["check", "kill.yaml", &world, "-n=shoop", "-o", format]);
        assert_output(&output, 2, &["shoop/kill matches no pods", "did you mean `shop`?"]);
    }
}

#[test]
fn snapshot_has_no_denials_to_report() {
    assert_output(
        &run("no-denials-from-a-snapshot", "denials --audit"),
        2,
        &["denials are unknown"],
    );
    let report = run("no-denials-from-a-snapshot", "report --since 1d -o markdown");
    assert_output(&report, 2, &["Denials: unknown"]);
}

#[test]
fn snapshot_is_judged_as_of_its_own_time() {
    assert_output(
        &run(SNAPSHOT, "check"),
        0,
        &["judged as of the snapshot, at 2026-11-21T10:00:00Z", " old, so this describes"],
    );
    assert_output(&run(SNAPSHOT, "check --now 2026-11-29T10:00:00Z"), 1, &["BackupStale"]);
    assert_eq!(run(SNAPSHOT, "backups -o json").json()["now"], "2026-11-21T10:00:00Z");
    let base = case(SNAPSHOT);
    let project = format!(
        "paths: [{base}/chaos]\nworld: {base}/cluster\npolicies: [{base}/policy.yaml]\nnow: 2026-11-29T10:00:00Z\n"
    );
    assert_output(
        &TempDir::with(&[(".firebreak.yaml", &project)]).run(&["check"]),
        1,
        &["BackupStale"],
    );
    let invalid = TempDir::with(&[(".firebreak.yaml", "now: tuesday")]).run(&["check"]);
    assert_output(&invalid, 2, &["now: \"tuesday\", expected a time"]);
}

#[test]
fn windows_are_judged_only_at_a_time_that_was_asked_for() {
    let dir = TempDir::with(&[("frozen.yaml", CLOSED_WINDOW)]);
    let check = format!("check --policy {}/frozen.yaml", dir.path().display());
    assert_output(&run(SNAPSHOT, &check), 0, &["not judged: the windows of frozen"]);
    assert_output(&run(SNAPSHOT, &format!("{check} --now 2026-11-21T10:00:00Z")), 1, &["Blackout"]);
}

#[test]
fn exemption_follows_the_clock_and_not_the_snapshot() {
    let policy = "{apiVersion: firebreak.dev/v1alpha1, kind: BlastRadiusPolicy, metadata: {name: all}, spec: {limits: {protected: true}}}";
    for (hours_ago, code) in [(1, 0), (3, 1)] {
        let dir = TempDir::with(&[("policy.yaml", policy)]);
        let policies = format!("--policy {}", dir.path().display());
        let from = Timestamp::now() - SignedDuration::from_hours(hours_ago);
        let exempt =
            run(SNAPSHOT, &format!("exempt --for 2h --reason drill --now {from} {policies}"));
        dir.add("exemption.yaml", &exempt.out);
        assert_output(&run(SNAPSHOT, &format!("check {policies}")), code, &[]);
    }
}

#[test]
fn review_compares_the_chaos_of_the_project() {
    let output =
        run("review-compares-nothing", "review --from old.yaml --to new.yaml --world world.yaml");
    assert_output(&output, 1, &["1 newly allowed"]);
}

#[test]
fn review_fails_when_a_policy_lowers_its_enforcement_although_no_chaos_shows_it() {
    let policy = |mode: &str| {
        format!(
            "{{apiVersion: firebreak.dev/v1alpha1, kind: BlastRadiusPolicy, metadata: {{name: all}}, spec: {{enforcement: {mode}, limits: {{maxPods: 100}}}}}}"
        )
    };
    for (from, to, code) in
        [("Deny", "Audit", 1), ("Deny", "Warn", 1), ("Warn", "Audit", 1), ("Audit", "Deny", 0)]
    {
        let dir = TempDir::with(&[("from.yaml", &policy(from)), ("to.yaml", &policy(to))]);
        let dir = dir.path().display();
        let review = format!("review --from {dir}/from.yaml --to {dir}/to.yaml --world world.yaml");
        let summary = format!("{code} newly allowed");
        assert_output(&run("review-compares-nothing", &review), code, &[&summary]);
    }
}

#[test]
fn review_finds_the_same_changes_at_every_hour() {
    let name = "review-depends-on-the-hour";
    let old = fs::read_to_string(format!("{}/old.yaml", case(name))).unwrap();
    let dir = TempDir::with(&[("longer.yaml", &old.replace("16:00", "17:00"))]);
    for to in ["new.yaml".to_owned(), format!("{}/longer.yaml", dir.path().display())] {
        for time in ["2026-11-24T10:00:00Z", "2026-11-24T18:00:00Z", "2026-11-22T03:00:00Z"] {
            // Only the windows deny this object, unless it is the primary that the change is about.
            let chaos = if to == "new.yaml" {
                "kill.yaml".to_owned()
            } else {
                format!("{}/chaos", case(SNAPSHOT))
            };
            let world = if to == "new.yaml" {
                "world.yaml".to_owned()
            } else {
                format!("{}/cluster", case(SNAPSHOT))
            };
            let review =
                format!("review --from old.yaml --to {to} {chaos} --world {world} --now {time}");
            assert_output(&run(name, &review), 1, &["1 newly allowed"]);
        }
    }
}

#[test]
fn starter_policy_protects_a_later_database_as_the_built_in_one_does() {
    let name = "draft-policy-omits-databases";
    let draft = run(name, "init policy --world world.yaml").out;
    let dir = TempDir::with(&[("policy.yaml", &draft)]);
    let policy = format!("{}/policy.yaml", dir.path().display());
    let check = format!(
        "check kill-primary.yaml --world world.yaml --world later-database.yaml --policy {policy}"
    );
    assert_output(&run(name, &check), 1, &["PrimaryAtRisk"]);
    assert!(draft.contains("edition: 2027"), "{draft}");
    let examples = root().join("examples").display().to_string();
    let built_in = root().join("policies/baseline.yaml").display().to_string();
    let review = format!(
        "review --from {built_in} --to {policy} {examples}/allowed {examples}/eql-cnpg {examples}/pake --world {examples}/world --now 2026-11-21T10:00:00Z"
    );
    assert_output(
        &run(name, &review),
        0,
        &["0 newly denied, 0 newly allowed, 0 with different reasons"],
    );
}

#[test]
fn second_person_guards_an_exemption_from_another_policy() {
    let check =
        "check kill.yaml --world world.yaml --policy policies.yaml --now 2026-11-24T10:00:00Z";
    assert_output(
        &run("second-person-example-guards-nothing", check),
        1,
        &["firebreak approve --exemption"],
    );
}

#[test]
fn exemption_for_a_deletion_admits_no_partition() {
    let name = "exemption-outlives-its-fault";
    let no_failover = "{apiVersion: firebreak.dev/v1alpha1, kind: BlastRadiusPolicy, metadata: {name: no-failover}, spec: {limits: {database: {primary: Never}}}}";
    let policies = TempDir::with(&[("policy.yaml", no_failover)]);
    let inputs = format!(
        "--world world.yaml --now 2026-11-24T10:00:00Z --policy {}",
        policies.path().display()
    );
    let exemption = run(name, &format!("exempt delete.yaml --for 2h --reason drill {inputs}")).out;
    let dir = TempDir::with(&[("exemption.yaml", &exemption)]);
    let check =
        |file: &str| run(name, &format!("check {file} {inputs} --policy {}", dir.path().display()));
    assert_output(&check("delete.yaml"), 0, &["is lifted by Exemption"]);
    assert_output(&check("partition.yaml"), 1, &["PrimaryAtRisk"]);
}
