//! How `check` reports mistakes in policies, Exemptions and firebreak's other resources.

use super::NO_BASELINE;
use crate::support::command::TempDir;
use crate::support::shop::{LEDGER, assert_output, kill_half};

const NOW: &str = "--now=2026-11-21T12:00:00Z";

const NAMESPACE: &str = "apiVersion: v1
kind: Namespace
metadata: {name: payments, labels: {environment: production}}
";

fn resource(kind: &str, name: &str, spec: &str) -> String {
    format!(
        "apiVersion: firebreak.dev/v1alpha1\nkind: {kind}\nmetadata:\n  name: {name}\nspec:\n{spec}\n"
    )
}

fn policy(spec: &str) -> String {
    resource("BlastRadiusPolicy", "prod", spec)
}

fn exemption(policies: &str, permits: &str) -> String {
    let spec = format!(
        "  policies: {policies}\n  permits: {permits}\n  reason: GameDay\n  approvedBy: bob\n  \
         objects: {{names: [kill-half]}}\n  from: 2026-11-21T11:00:00Z\n  until: 2026-11-21T13:00:00Z"
    );
    resource("Exemption", "gameday", &spec)
}

/// Returns a directory with the world of the shop, a denied experiment, and these files.
fn shop_with(files: &[(&str, &str)]) -> TempDir {
    let dir = TempDir::with(files);
    dir.add("world/ledger.yaml", &format!("{NAMESPACE}{LEDGER}"));
    dir.add("half.yaml", &kill_half());
    dir
}

#[test]
fn every_error_is_reported_with_its_position_wherever_the_policy_is_read() {
    let text = policy(
        "  enforcment: Audit\n  limits: {minHealty: 2, maxDuration: 10min, maxSharePercent: 34%}",
    );
    let dir = shop_with(&[("p.yaml", &text)]);
    let expected = "firebreak: invalid policy:
  p.yaml:6:3: BlastRadiusPolicy prod: spec.enforcment: unknown field `enforcment`; did you mean `enforcement`?
  p.yaml:7:12: BlastRadiusPolicy prod: spec.limits.minHealty: unknown field `minHealty`; did you mean `minHealthy`?
  p.yaml:7:26: BlastRadiusPolicy prod: spec.limits.maxDuration: \"10min\", expected a duration such as \"90s\", \"10m\", \"1h30m\" or \"1d\"
  p.yaml:7:46: BlastRadiusPolicy prod: spec.limits.maxSharePercent: \"34%\", expected a whole number from 0 to 100; write 34
";
    for arguments in [
        &["check", "p.yaml"][..],
        &["check", "half.yaml", "--policy", "p.yaml"],
        &["check", "half.yaml", "--world", "p.yaml"],
        &["init", "experiment", "--world", "p.yaml"],
    ] {
        let output = dir.run(arguments);
        assert_eq!((output.code, &*output.err), (Some(2), expected), "{arguments:?}");
    }
    let judged = dir.run(&["check", "p.yaml", "--world", "world"]);
    assert_output(&judged, 1, &["p.yaml:6:3: ", "p.yaml:7:46: "]);
}

#[test]
fn errors_of_several_files_and_kinds_are_reported_together() {
    let dir = TempDir::with(&[
        ("a.yaml", &policy("  limits: {maxPod: 1}")),
        ("b.yaml", &exemption("[prod]", "[minHealty]")),
        ("c.yaml", &resource("BlastRadiusPolcy", "other", "  limits: {}")),
        ("d.yaml", &resource("BackupDefaults", "all", "  appliesTo: {databases: []}")),
    ]);
    let expected = [
        "a.yaml:6:12: ",
        "b.yaml:7:13: Exemption gameday: spec.permits[0]: \"minHealty\"",
        "did you mean `minHealthy`?",
        "c.yaml:2:1: ",
        "did you mean `BlastRadiusPolicy`?",
        "d.yaml:5:1: BackupDefaults all: spec.storage: missing",
        "d.yaml:6:15: BackupDefaults all: spec.appliesTo.databases: []",
    ];
    assert_output(&dir.run(&["check", "."]), 2, &expected);
}

#[test]
fn errors_of_experiments_and_stops_have_positions() {
    let spec = "  hypotesis: it survives\n  workload: {kind: StatefulSet, name: ledger}\n  \
                native: {podDelete: {cuont: 1}}\n  schedules: [{schedule: never}]";
    let dir = TempDir::with(&[
        ("e.yaml", &resource("SanctionedExperiment", "drill", spec)),
        ("s.yaml", &resource("EmergencyStop", "all", "  scope: {namespace: [payments]}")),
    ]);
    let expected = [
        "e.yaml:6:3: spec.hypotesis: unknown field `hypotesis`; did you mean `hypothesis`?",
        "e.yaml:8:24: spec.native.podDelete.cuont",
        "e.yaml:9:16: spec.schedules[0].schedule",
        "s.yaml:6:11: spec.scope.namespace: unknown field `namespace`; did you mean `namespaces`?",
    ];
    assert_output(&dir.run(&["check", "."]), 1, &expected);
}

#[test]
fn days_and_namespace_lists_are_accepted_in_policies_only() {
    let text = policy(
        "  protects: {namespaces: [payments]}\n  limits: {maxDuration: 1d, minInterval: 1w}",
    );
    let dir = shop_with(&[("p.yaml", &text), ("world/baseline.yaml", NO_BASELINE)]);
    let check = |duration: &str| {
        dir.add("long.yaml", &kill_half().replace("5m", duration));
        dir.run(&["check", "long.yaml", "world", "--policy", "p.yaml"])
    };
    let allowed = check("24h");
    assert_output(&allowed, 0, &[]);
    assert!(!allowed.err.contains("p.yaml"), "{}", allowed.err);
    assert_output(&check("25h"), 1, &["DurationExceeded", "24h"]);
    assert_output(&check("1d"), 1, &["spec.duration"]);
}

#[test]
fn policy_that_selects_nothing_gets_a_warning() {
    let text = policy(
        "  protects:\n    namespaces: {matchLabels: {enviroment: production}}\n  limits: {minHealthy: 9}",
    );
    let dir = shop_with(&[("p.yaml", &text)]);
    let output = dir.run(&["check", "half.yaml", "world", "--policy", "p.yaml"]);
    assert_eq!(
        output.err,
        "firebreak: warning: p.yaml:7:5: policy prod selects no namespace: none matches \
         enviroment=production; did you mean `environment`?\n"
    );
    assert_output(&output, 1, &["policy baseline, limit maxSharePercent"]);
    assert!(!output.out.contains("MinHealthyBreached"), "{}", output.out);
    // A namespace that is not declared may have any labels.
    dir.add("other.yaml", &LEDGER.replace("payments", "other"));
    let partial = dir.run(&["check", "world", "other.yaml", "--policy", "p.yaml"]);
    assert_output(&partial, 0, &["enviroment=production"]);
    let pending = dir.run(&["check", "p.yaml", "--world", "world"]);
    assert_eq!(pending.err, output.err);
    // There is nothing to judge by in the first, and only the built-in policies in the second.
    for arguments in [&["check", "p.yaml"][..], &["check", "half.yaml", "world"]] {
        assert_eq!(dir.run(arguments).err, "", "{arguments:?}");
    }
}

#[test]
fn exemption_lifts_limits_by_name_and_unknown_names_get_warnings() {
    let dir = shop_with(&[("p.yaml", &policy("  limits: {minHealthy: 9, maxSharePercent: 34}"))]);
    let check = |policies: &str, permits: &str| {
        dir.add("e.yaml", &exemption(policies, permits));
        dir.run(&["check", "half.yaml", "world", "p.yaml", "e.yaml", NOW])
    };
    let lifted = check("[baseline, prod]", "[minHealthy, maxSharePercent, respectBudgets]");
    assert_eq!((lifted.code, &*lifted.err), (Some(0), ""));
    let expected = [
        "e.yaml:6:20: Exemption gameday names the unknown policy \"defualt\"",
        "e.yaml:7:25: Exemption gameday permits \"MaxShareExceded\"",
        "did you mean `MaxShareExceeded`?",
    ];
    assert_output(&check("[prod, defualt]", "[minHealthy, MaxShareExceded]"), 1, &expected);
    // The policy is applied along with the Exemption.
    check("[prod]", "[minHealthy]");
    assert_eq!(dir.run(&["check", "p.yaml", "e.yaml", "--world", "world"]).err, "");
}

#[test]
fn mistake_in_an_experiment_is_not_called_one_of_a_policy() {
    let experiment = "{apiVersion: firebreak.dev/v1alpha1, kind: SanctionedExperiment, metadata: {name: failover}, spec: {probes: []}}";
    let output = TempDir::with(&[("e.yaml", experiment)]).run(&["check", "e.yaml"]);
    assert_output(&output, 1, &["did you mean `spec.safety.probes`?"]);
    assert!(!output.out.contains("policy failover"), "{}", output.out);
}

#[test]
fn namespace_of_a_policy_gets_a_warning() {
    let check = |metadata: &str| {
        let policy = format!(
            "{{apiVersion: firebreak.dev/v1alpha1, kind: BlastRadiusPolicy, metadata: {metadata}, spec: {{protects: {{}}, limits: {{minHealthy: 1}}}}}}"
        );
        TempDir::with(&[("p.yaml", &policy)]).run(&["check", "p.yaml", "-n", "shop"]).describe()
    };
    assert!(check("{name: p, namespace: shop}").contains("its namespace \"shop\" is ignored"));
    assert!(!check("{name: p}").contains("is ignored"));
}
