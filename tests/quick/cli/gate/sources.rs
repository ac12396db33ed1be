//! Which policies apply, and what a command says of the others.

use serde_json::{Value, json};

use super::{
    KILL_FILE, PROJECT, Repository, assert_output, assert_passes, check, gate, kill, kill_replica,
    named, project, repository, snapshot, with_reason,
};
use crate::support::world::World;

const POLICY_FILE: &str = "apps/policy.yaml";

fn allowing_failover(mode: &str) -> Value {
    let limits = json!({"database": {"primary": "WithHealthyStandby"}});
    named("baseline", &json!({"edition": 2027, "enforcement": mode, "limits": limits}))
}

/// Returns a repository that names a lax policy, and whose snapshot forbids all chaos.
fn frozen() -> Repository {
    let repository = repository();
    let freeze = named("freeze", &json!({"limits": {"protected": true}}));
    repository
        .write("cluster.json", &snapshot(World::cnpg(3), &[freeze]))
        .write("own.yaml", &named("own", &json!({"limits": {"maxPods": 5}})))
        .write(KILL_FILE, &kill_replica());
    repository
}

#[test]
fn new_policy_never_allows_more() {
    let repository = repository();
    repository.write(KILL_FILE, &kill(&json!({"mode": "one"})));
    for policy in [
        named("trial", &json!({"enforcement": "Audit", "limits": {"maxPods": 1}})),
        named("baseline", &json!({})),
        with_reason(named("baseline", &json!({})), "it has no edition"),
        allowing_failover("Deny"),
    ] {
        repository.write(POLICY_FILE, &policy);
        for flags in [&[][..], &["--policy", POLICY_FILE]] {
            assert_output(&check(&repository, flags), 1, &["PrimaryAtRisk"]);
        }
    }
    assert_output(&check(&repository, &[]), 1, &["give yours the annotation"]);
}

#[test]
fn built_in_policy_is_replaced_only_with_a_reason_and_stays_enforced() {
    let repository = repository();
    repository.write(POLICY_FILE, &with_reason(allowing_failover("Audit"), "we test failovers"));
    assert_output(
        &gate(&repository),
        0,
        &["limits.database.primary from Never to WithHealthyStandby", "we test failovers"],
    );
    repository.write(KILL_FILE, &kill(&json!({"mode": "one"})));
    assert_output(&gate(&repository), 1, &["only those of this change allow it"]);

    repository.remove(KILL_FILE).commit();
    assert_passes(&gate(repository.write(KILL_FILE, &kill(&json!({"mode": "one"})))));
    assert_output(&gate(repository.write(KILL_FILE, &kill(&json!({})))), 1, &["MaxShareExceeded"]);

    let mut laxer = with_reason(allowing_failover("Audit"), "we test failovers");
    laxer["spec"]["limits"]["maxSharePercent"] = json!(100);
    repository.remove(KILL_FILE).write(POLICY_FILE, &laxer);
    assert_output(&gate(&repository), 1, &["maxSharePercent from 50 to 100"]);
}

#[test]
fn named_policies_add_to_those_of_the_cluster() {
    let repository = frozen();
    let settings = json!({"world": "cluster.json", "policies": ["own.yaml"]});
    repository.write(PROJECT, &project(&settings));
    assert_output(
        &check(&repository, &[]),
        1,
        &["policy freeze", "freeze (from the cluster); own (named)"],
    );
    repository.write(PROJECT, &settings);
    assert_output(&check(&repository, &[]), 1, &["policy freeze"]);
}

#[test]
fn shown_policies_have_their_source_their_defaults_and_their_fate() {
    let repository = frozen();
    let settings = json!({"world": "cluster.json", "policies": ["own.yaml"]});
    repository.write(PROJECT, &settings);
    assert_output(
        &check(&repository, &["--show-policies"]),
        0,
        &[
            "# applies: BlastRadiusPolicy freeze (from the cluster, cluster.json:1)",
            "# applies: BlastRadiusPolicy own (named, own.yaml:1)",
        ],
    );
    repository.write(PROJECT, &project(&settings));
    let report = check(&repository, &["--show-policies", "-o=json"]).json();
    let policies = report["policies"].as_array().unwrap();
    let sources: Vec<_> = policies
        .iter()
        .map(|policy| json!([policy["name"], policy["from"], policy["setAside"]]))
        .collect();
    let expected = json!([
        ["baseline-system", "builtIn", null],
        ["baseline", "builtIn", null],
        ["freeze", "cluster", null],
        ["own", "named", null]
    ]);
    assert_eq!(json!(sources), expected);
    assert_eq!(policies[1]["spec"]["limits"]["database"]["state"], "Healthy");
    assert_eq!(policies[3]["spec"]["onBreach"], "Abort");
    assert_eq!(policies[3]["spec"]["drains"], Value::Null);

    // What is printed can be applied, and means the same without the edition, as a rollback needs.
    let printed = check(&repository, &["--show-policies"]).out.replace("  edition: 2027\n", "");
    repository.0.add("printed.yaml", &printed);
    let review = repository.0.run(&[
        "check",
        "--show-policies",
        "--no-project",
        "--policy=printed.yaml",
        "--world=cluster.json",
    ]);
    assert_output(&review, 0, &["judgeAutoscalers: true"]);
}

#[test]
fn first_policy_is_no_weakening() {
    let repository = repository();
    repository.remove(PROJECT).commit();
    repository.write(POLICY_FILE, &named("trial", &json!({"enforcement": "Audit"})));
    assert_passes(&repository.check(&[]));
}

#[test]
fn exempt_lifts_a_denial_by_a_built_in_policy() {
    let repository = repository();
    repository.write(KILL_FILE, &kill(&json!({"mode": "one"})));
    let exemption = repository.0.run(&["exempt", "--for=2h", "--reason=drill", "--approved-by=us"]);
    assert_output(&exemption, 0, &["baseline"]);
    repository.0.add("apps/exemption.yaml", &exemption.out);
    assert_output(&repository.0.run(&["check"]), 0, &["lifted by Exemption"]);
}

#[test]
fn draft_is_not_relaxed_in_silence_while_it_is_in_audit_mode() {
    let repository = repository();
    repository
        .write(POLICY_FILE, &named("baseline", &json!({"edition": 2027, "enforcement": "Audit"})))
        .commit();
    assert_passes(&gate(
        repository.write(POLICY_FILE, &named("baseline", &json!({"edition": 2027}))),
    ));
    for mode in ["Audit", "Deny"] {
        let relaxed = allowing_failover(mode);
        let output = gate(repository.write(POLICY_FILE, &relaxed));
        assert_output(&output, 1, &["PolicyWeakened", "from Never to WithHealthyStandby"]);
        assert_passes(&gate(
            repository.write(POLICY_FILE, &with_reason(relaxed, "we test failovers")),
        ));
    }
}
