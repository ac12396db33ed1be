//! `firebreak review` compares the verdicts of two policy versions on the same chaos objects, and
//! never reports unreadable input as unchanged.

use std::fs;
use std::os::unix::fs::symlink;

use firebreak::base::object::Object;
use serde_json::json;

use crate::docs::report::assert_documented;
use crate::support::command::{CommandOutput, TempDir, firebreak_command};
use crate::support::examples::example_objects;
use crate::support::fake_api::kubeconfig;
use crate::support::read_only::read_only_api;
use crate::support::shop::{LEDGER, POLICY, assert_output, kill_half, kill_one};
use crate::support::source::root;
use crate::support::world::World;

const PAGE: &str = "docs/reference/output-formats.md";

/// Replaces the built-in policy with one that denies nothing, so that only the policy under review decides.
const OPEN_BASELINE: &str = "---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: baseline}
spec: {protects: {namespaces: [elsewhere]}}
";

/// Returns the policy with these limits.
fn policy(limits: &str) -> String {
    POLICY.replace("maxSharePercent: 25, respectBudgets: true", limits)
}

/// Creates a directory with two policy versions, two experiments and their world.
fn versions(before: &str, after: &str) -> TempDir {
    TempDir::with(&[
        ("old/policy.yaml", before),
        ("new/policy.yaml", after),
        ("old/baseline.yaml", OPEN_BASELINE),
        ("new/baseline.yaml", OPEN_BASELINE),
        ("world/ledger.yaml", LEDGER),
        ("chaos/half.yaml", &kill_half()),
        ("chaos/one.yaml", &kill_one()),
    ])
}

fn review(dir: &TempDir, extra_args: &[&str]) -> CommandOutput {
    let base_args = ["review", "--from", "old", "--to", "new", "chaos", "world"];
    dir.run(&[&base_args[..], extra_args].concat())
}

#[test]
fn policy_path_missing_from_both_versions_is_rejected() {
    let dir = versions(&policy("maxPods: 2"), &policy("maxPods: 1"));
    dir.add("new/more/values.yaml", "replicas: 3\n");
    let review_with_policy = |path| review(&dir, &["--policy", "policy.yaml", "--policy", path]);
    let expected = "--policy \"polices\" not found in old or new";
    assert_output(&review_with_policy("polices"), 2, &[expected]);
    assert_output(&review_with_policy("more"), 0, &["2 compared"]);
}

#[test]
fn review_text_output() {
    let before = policy("maxSharePercent: 25, maxPods: 8");
    let after = policy("maxPods: 0, minHealthy: 1, maxDuration: 2m");
    let ended = review(&versions(&before, &after), &[]);
    let expected = "\
chaos/one.yaml:1: PodChaos payments/kill-one is newly denied
  + MaxPodsExceeded  policy production, limit maxPods: a blast radius of 1 pod exceeds the limit \
of 0
  + DurationExceeded  policy production, limit maxDuration: PodFailure lasts 5m, which exceeds \
the limit of 2m
new/policy.yaml:1: BlastRadiusPolicy production is newly allowed
  - PolicyWeakened  policy production, limit maxSharePercent: the change relaxes the policy, or is not known to \
keep it as strict: it removes limits.maxSharePercent, which was 25
chaos/half.yaml:1: PodChaos payments/kill-half is denied for other reasons
  - MaxShareExceeded  policy production, limit maxSharePercent: 60% of StatefulSet \
payments/ledger (6 of 10 pods) exceeds the limit of 25%
  + MaxPodsExceeded  policy production, limit maxPods: a blast radius of 6 pods exceeds the limit \
of 0
  + DurationExceeded  policy production, limit maxDuration: PodFailure lasts 5m, which exceeds \
the limit of 2m

BlastRadiusPolicy production is changed
  limit maxDuration added: 2m
  limit maxPods changed from 8 to 0
  limit maxSharePercent removed: 25
  limit minHealthy added: 1

not violated by any object:
  new/policy.yaml:4: limit minHealthy of policy production

shadowed by other limits or rules:
  new/policy.yaml:4: limit maxDuration of policy production: 2 denied, all also denied by limit \
maxPods of policy production
  new/policy.yaml:4: limit maxPods of policy production: 2 denied, all also denied by limit \
maxDuration of policy production

no database, and no chaos: PodDisruptionBudget 1, StatefulSet 1
old to new: 3 compared: 1 newly denied, 1 newly allowed, 1 with different reasons, 0 unchanged, \
2 no database
";
    assert_eq!(ended.out, expected);
    assert_eq!((ended.code, ended.err.as_str()), (Some(1), ""));
}

#[test]
fn policy_that_replaces_a_built_in_one_is_compared_with_that() {
    let narrow = policy("maxDuration: 10h");
    let dir = versions(&narrow, &narrow);
    fs::remove_file(dir.path().join("old/baseline.yaml")).unwrap();

    assert_output(&review(&dir, &[]), 1, &["PodChaos payments/kill-half is newly allowed"]);
}

#[test]
fn fail_on_determines_the_exit_code() {
    let strict = policy("maxPods: 1");
    let loose = policy("maxPods: 9");
    let cases = [
        (&strict, &loose, "any", 1),
        (&strict, &loose, "allowed", 1),
        (&strict, &loose, "denied", 0),
        (&strict, &loose, "never", 0),
        (&loose, &strict, "denied", 1),
        (&loose, &strict, "allowed", 0),
        (&strict, &strict, "any", 0),
    ];
    for (before, after, on, code) in cases {
        let ended = review(&versions(before, after), &["--fail-on", on]);
        assert_output(&ended, code, &["2 compared"]);
    }
}

#[test]
fn review_markdown_output() {
    let dir = versions(&policy("maxPods: 1"), &policy("maxPods: 9"));
    let ended = review(&dir, &["--format", "markdown"]);
    let expected = "\
### Chaos policies: 0 newly denied, 1 newly allowed

<code>old</code> to <code>new</code>: 2 compared: 0 newly denied, 1 newly allowed, 0 with different reasons, \
1 unchanged, 2 no database.

| object | before | after | why |
|---|---|---|---|
| <code>PodChaos payments/kill-half</code> | Deny | Allow | no longer <code>MaxPodsExceeded</code>: a blast radius of \
6 pods exceeds the limit of 1 |

<details><summary>Policy changes: 1</summary>

- BlastRadiusPolicy <code>production</code> is changed: <code>limit maxPods</code> changed from \
<code>1</code> to <code>9</code>

</details>

<details><summary>Limits and rules that no object violates: 1</summary>

- <code>limit maxPods</code> of policy <code>production</code> (<code>new/policy.yaml:4</code>)

</details>

";
    let (report, warning) = ended.out.split_at(expected.len());
    assert_eq!(report, expected);
    assert!(
        warning.starts_with("- warning: policy production") && warning.contains("from 1 to 9"),
        "{warning}"
    );
}

/// Commits all files in the directory.
fn commit(dir: &TempDir) {
    let calls: [&[&str]; 3] = [
        &["init", "--quiet"],
        &["add", "--all"],
        &["-c", "user.name=a", "-c", "user.email=a@b", "commit", "--quiet", "--message", "a"],
    ];
    for arguments in calls {
        let output = dir.command("git").args(arguments).output().unwrap();
        assert!(output.status.success(), "{}", CommandOutput::from(output).describe());
    }
}

#[test]
fn git_revisions_compare_with_each_other_and_the_work_tree() {
    let dir = TempDir::with(&[
        ("policies/policy.yaml", &policy("maxPods: 1")),
        ("policies/baseline.yaml", OPEN_BASELINE),
        ("chart/templates/a.yaml", "{{ if .Values.x }}\na: [\n{{ end }}\n"),
        ("chaos/half.yaml", &kill_half()),
        ("world.yaml", LEDGER),
    ]);
    commit(&dir);
    dir.add("policies/policy.yaml", &policy("maxPods: 9"));
    commit(&dir);
    let run = |arguments: &[&str]| {
        let base_args = ["review", "chaos", "world.yaml", "--from", "HEAD~1"];
        dir.run(&[&base_args[..], arguments].concat())
    };
    let allowed = ["payments/kill-half is newly allowed", "limit maxPods changed from 1 to 9"];
    assert_output(&run(&["--to", "HEAD"]), 1, &allowed);
    assert_output(&run(&[]), 1, &allowed);
    dir.add("policies/policy.yaml", &policy("maxPods: 1"));
    assert_output(&run(&["--policy", "policies"]), 0, &["HEAD~1 to .: 1 compared", "1 unchanged"]);
    fs::remove_file(dir.path().join("policies/policy.yaml")).unwrap();
    // A cluster without a policy allows everything.
    assert_output(&run(&[]), 1, &["is newly allowed", "BlastRadiusPolicy production is gone"]);
    assert_output(
        &run(&["--to", "HEAD~7"]),
        2,
        &[
            "\"HEAD~7\" is not a file, a directory or a known git revision, expected a revision such as",
        ],
    );
    assert_output(
        &run(&["--to", "chaos", "--policy", "no"]),
        2,
        &["no BlastRadiusPolicy in HEAD~1 or chaos"],
    );
}

#[test]
fn git_revision_yields_the_same_policies_as_its_checkout() {
    let dir = TempDir::with(&[
        ("shared/policy.yaml", &policy("maxPods: 1")),
        (".hidden/policy.yaml", &policy("maxPods: 1")),
        ("teams/a/chaos/half.yaml", &kill_half()),
        ("teams/a/world.yaml", LEDGER),
    ]);
    let team = dir.path().join("teams/a");
    symlink("../../shared", team.join("policies")).unwrap();
    symlink("../teams", dir.path().join("shared/around")).unwrap();
    symlink("nowhere", dir.path().join("shared/gone")).unwrap();
    commit(&dir);
    let base_args = ["review", "chaos", "world.yaml", "--from", "HEAD", "--policy"];
    for path in [".", "policies", "policies/", "../../shared", "../../.hidden"] {
        let mut command = firebreak_command(&[&base_args[..], &[path]].concat());
        let ended: CommandOutput = command.current_dir(&team).output().unwrap().into();
        assert_output(&ended, 0, &["HEAD to .: 1 compared", "1 unchanged"]);
    }
}

#[test]
fn unreadable_input_fails_the_review() {
    let valid = policy("maxPods: 1");
    let broken = [
        (
            policy("maxPods: many"),
            "new/policy.yaml:4:17: BlastRadiusPolicy production: spec.limits.maxPods",
        ),
        (
            format!("{valid}---\n{}", policy("maxPods: 2")),
            "metadata.name: duplicate name \"production\"",
        ),
        (format!("{valid}  x: [\n"), "new/policy.yaml:"),
    ];
    for (text, expected) in broken {
        for sides in [["old", "new"], ["new", "old"]] {
            let dir = versions(&valid, &text);
            let ended = dir.run(&["review", "--from", sides[0], "--to", sides[1], "chaos"]);
            assert_output(
                &ended,
                2,
                &["failed to read the policies of new", expected, "use --policy to select"],
            );
            assert_eq!(ended.out, "");
        }
    }
    let dir = versions(&valid, &valid);
    dir.add("chaos/wrong.yaml", "kind: PodChaos\na: [\n");
    assert_output(&review(&dir, &[]), 2, &["chaos/wrong.yaml:", "2 unchanged", "1 unreadable"]);
    let without_objects = dir.run(&["review", "--from", "old", "--to", "new"]);
    assert_output(
        &without_objects,
        2,
        &["no objects to compare the policies on, expected PATHS, --world or --context"],
    );
}

#[test]
fn unparsable_chaos_objects_are_counted() {
    let dir = versions(&policy("maxPods: 9"), &policy("maxPods: 1"));
    dir.add("chaos/half.yaml", &kill_half().replace("mode: fixed-percent", "mode: most"));
    let expected = "2 compared: 0 newly denied, 0 newly allowed, 0 with different reasons, 2 unchanged, 1 \
     unparsable (denied by any policy)";
    assert_output(&review(&dir, &[]), 0, &[expected]);
}

#[test]
fn unused_and_expired_exemptions_are_reported() {
    let exemption = |name: &str, until: &str, kind: &str| {
        format!(
            "---\napiVersion: firebreak.dev/v1alpha1\nkind: Exemption\nmetadata: {{name: {name}}}\n\
             spec: {{reason: a, approvedBy: b, policies: [production], permits: [MaxPodsExceeded], \
             objects: {{kinds: [{kind}]}}, from: 2026-11-20T00:00:00Z, until: {until}}}\n"
        )
    };
    let future = "2026-11-30T00:00:00Z";
    let past = "2026-11-21T00:00:00Z";
    let used = exemption("used", future, "PodChaos");
    let before = format!("{}{used}{}", policy("maxPods: 1"), exemption("idle", future, "IOChaos"));
    let after = format!("{before}{}", exemption("over", past, "PodChaos"));
    let dir = versions(&before, &after);
    let now = ["--now", "2026-11-24T12:00:00Z"];
    let expected = [
        "unused or expired:\n  new/policy.yaml:11: Exemption idle lifts no violation\n",
        "  new/policy.yaml:16: Exemption over has expired\n",
        "Exemption over is new\n",
    ];
    assert_output(&review(&dir, &now), 0, &expected);
    dir.add("new/policy.yaml", &after.replace("kinds: [PodChaos]", "kinds: [IOChaos]"));
    let expected = ["kill-half is newly denied", "Exemption used no longer lifts any violation"];
    assert_output(&review(&dir, &now), 1, &expected);
}

/// Returns a Schedule, one of its runs, and a standalone experiment with records in its status.
fn live_experiments() -> Vec<Object> {
    let selector = json!({"namespaces": ["databases"], "labelSelectors": {"cnpg.io/cluster": "pg-eu",
        "cnpg.io/instanceRole": "replica"}});
    let spec = json!({"action": "pod-kill", "mode": "one", "selector": selector});
    let object = |kind: &str, name: &str, spec: &serde_json::Value| {
        json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": kind,
            "metadata": {"name": name, "namespace": "chaos-testing"}, "spec": spec})
    };
    let schedule =
        json!({"schedule": "0 12 * * 2", "type": "PodChaos", "historyLimit": 1, "podChaos": spec});
    let mut run = object("PodChaos", "weekly-x7", &spec);
    run["metadata"]["ownerReferences"] = json!([{"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "Schedule",
        "name": "weekly", "controller": true, "uid": "1"}]);
    let mut alone = object("PodChaos", "alone", &spec);
    let record = json!({"id": "databases/pg-eu-2", "phase": "Injected", "selectorKey": "."});
    alone["status"] = json!({"experiment": {"desiredPhase": "Run", "containerRecords": [record]}});
    let all = [object("Schedule", "weekly", &schedule), run, alone];
    all.into_iter().map(|value| Object::new(value).unwrap()).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn cluster_experiments_are_compared_once_each_as_applied() {
    let mut objects = example_objects();
    objects.extend(live_experiments());
    let config =
        kubeconfig(&read_only_api(&World::from_objects(&objects)).listen().await).to_string();
    let dir = TempDir::with(&[
        ("kubeconfig", &config),
        ("old.yaml", &(policy("maxPods: 1") + OPEN_BASELINE)),
        ("new.yaml", &(policy("maxPods: 0") + OPEN_BASELINE)),
    ]);
    for object in &live_experiments() {
        let name = format!("world/{}.json", object.reference().name);
        dir.add(&name, &object.value().to_string());
    }
    let recorded = root().join("examples/world").display().to_string();
    let base_args = ["review", "--from", "old.yaml", "--to", "new.yaml", "--format", "json"];
    let run = |cluster: &[&str]| dir.run(&[&base_args[..], cluster].concat()).json();
    let live = run(&["--kubeconfig", "kubeconfig"]);
    let names = |report: &serde_json::Value| {
        let changes = report["changes"].as_array().unwrap().iter();
        let names = changes.map(|it| it["object"]["name"].as_str().unwrap().to_owned());
        let mut names: Vec<String> = names.collect();
        names.sort();
        names
    };
    assert_eq!(names(&live), ["alone", "weekly"], "{live:#}");
    assert_eq!(live["summary"]["denied"], 2);
    assert_eq!(live["summary"]["notJudged"]["made by an object that is judged"]["PodChaos"], 1);
    let world = run(&["--world", &recorded, "--world", "world"]);
    assert_eq!(names(&world), names(&live));
    assert_eq!(world["summary"], live["summary"]);
}

#[test]
fn review_report_fields_are_documented() {
    let exemption = "---\napiVersion: firebreak.dev/v1alpha1\nkind: Exemption\nmetadata: {name: a}\n\
                     spec: {reason: a, approvedBy: b, policies: [production], permits: [MaxPodsExceeded], \
                     objects: {kinds: [PodChaos]}, from: 2020-01-01T00:00:00Z, until: 2020-01-02T00:00:00Z}\n";
    let after = policy("maxPods: 0, maxNodes: 3, maxDuration: 2m");
    let dir = versions(&policy("maxPods: 1"), &format!("{after}{exemption}"));
    dir.add("chaos/values.yaml", "replicas: 3\n");
    dir.add("chaos/wrong.yaml", "kind: PodChaos\nspec: [\n");
    let report = review(&dir, &["--format", "json"]).json();
    assert_eq!(report["version"], "firebreak.dev/report/v1");
    let foreign = [
        "changes[].before.violations[].",
        "changes[].after.violations[].",
        "policies[].clauses[].before.",
        "policies[].clauses[].after.",
    ];
    assert_documented(PAGE, "## `review --format json`", &foreign, &[report]);
}

#[test]
fn review_of_all_examples_is_deterministic() {
    let arguments = [
        "review",
        "--from",
        "policies/baseline.yaml",
        "--to",
        "policies/strict.yaml",
        "examples",
        "--world",
        "examples/world",
        "--now",
        "2026-11-24T12:00:00Z",
        "--format",
        "json",
    ];
    let run =
        || CommandOutput::from(firebreak_command(&arguments).current_dir(root()).output().unwrap());
    let one = run();
    let other = run();
    assert_eq!(one.out, other.out);
    let report = one.json();
    let summary = &report["summary"];
    let count = |key: &str| summary[key].as_u64().unwrap();
    let counts = ["denied", "allowed", "reasons", "same"].map(count);
    assert_eq!(counts.iter().sum::<u64>(), count("compared"), "{summary}");
    assert!(count("compared") > 90, "{summary}");
    assert_output(&one, 1, &[]);
}
