//! Isolation of teams, and Exemptions that cover one experiment and target.

use super::NO_BASELINE;
use crate::support::command::{CommandOutput, TempDir};
use crate::support::shop::assert_output;

const WORLD: &str = include_str!("../../data/teams/world.yaml");
const KILL: &str = include_str!("../../data/teams/kill.yaml");
const BACKUP: &str = include_str!("../../data/teams/backup.yaml");
const RESTORE: &str = include_str!("../../data/teams/restore.yaml");
const SCRIPT: &str = include_str!("../../data/teams/script.yaml");
const VAULTS: &str = include_str!("../../data/teams/vaults.yaml");
const FAILOVER: &str = include_str!("../../data/teams/failover.yaml");

const ISOLATE: &str = "teams: {isolate: true}";
const TRUST: &str = "firebreak.dev/trusted-namespaces: 'tools, team-a'";
const CHECK: &[&str] = &["check", "object.yaml"];

fn policy(fields: &str, database: &str) -> String {
    format!(
        "{{apiVersion: firebreak.dev/v1alpha1, kind: BlastRadiusPolicy, metadata: {{name: shared}}, \
         spec: {{limits: {{database: {{{database}}}}}, {fields}}}}}"
    )
}

fn run(command: &[&str], object: &str, world: &[&str]) -> CommandOutput {
    let world = format!("---\n{}", world.join("\n---\n"));
    TempDir::with(&[("object.yaml", object), ("world.yaml", &world)])
        .run(&[command, &["--world=world.yaml", "--now=2026-11-21T10:00:00Z"]].concat())
}

/// Lets the script's ServiceAccount delete a resource in a namespace.
fn rbac(resource: &str, namespace: &str) -> String {
    let header = "---\napiVersion: rbac.authorization.k8s.io/v1\nkind:";
    format!(
        "{header} ClusterRole\nmetadata: {{name: delete}}\nrules: [{{apiGroups: [''], resources: [{resource}], verbs: [delete]}}]
{header} ClusterRoleBinding\nmetadata: {{name: unused}}\nroleRef: {{kind: ClusterRole, name: delete}}
{header} RoleBinding\nmetadata: {{name: delete, namespace: {namespace}}}\nroleRef: {{kind: ClusterRole, name: delete}}
subjects: [{{kind: ServiceAccount, name: default, namespace: team-a}}]"
    )
}

#[test]
fn foreign_backup_and_restore_count_only_if_trusted() {
    let by_database = WORLD.replace("database: etcd", &format!("database: etcd, {TRUST}"));
    let namespace = |name: &str| {
        format!(
            "{WORLD}---\n{{apiVersion: v1, kind: Namespace, metadata: {{name: {name}, annotations: {{{TRUST}}}}}}}"
        )
    };
    for (fields, world, counts) in [
        ("", WORLD, true),
        (ISOLATE, WORLD, false),
        ("teams: {isolate: true, trustedNamespaces: [team-a]}", WORLD, true),
        ("teams: {isolate: true, trustedNamespaces: [tools]}", WORLD, false),
        (ISOLATE, &by_database, true),
        (ISOLATE, &namespace("team-b"), true),
        (ISOLATE, &namespace("team-a"), false),
    ] {
        let backed_up = [world, NO_BASELINE, BACKUP, &policy(fields, "backup: {maxAge: 24h}")];
        assert_output(
            &run(CHECK, KILL, &backed_up),
            i32::from(!counts),
            &[if counts { "" } else { "BackupUnknown" }],
        );
        assert_output(&run(&["backups"], "", &backed_up), i32::from(!counts), &["kv"]);
        let restored =
            run(CHECK, KILL, &[world, NO_BASELINE, RESTORE, &policy(fields, "state: Healthy")]);
        assert_output(&restored, i32::from(counts), &[if counts { "is restoring it" } else { "" }]);
    }
}

#[test]
fn default_policy_ignores_only_the_restore_of_another_team() {
    assert_output(&run(CHECK, KILL, &[WORLD, RESTORE]), 0, &[]);
    let own = RESTORE.replace("team-a", "team-b");
    assert_output(&run(CHECK, KILL, &[WORLD, &own]), 1, &["is restoring it"]);
}

#[test]
fn unlabelled_job_is_live_only_if_it_may_delete_the_pod() {
    let policy = policy("", "quorum: Keep");
    for (grant, is_live) in [
        (String::new(), false),
        (rbac("pods", "team-a"), false),
        (rbac("configmaps", "team-b"), false),
        (rbac("pods", "team-b"), true),
    ] {
        let output = run(CHECK, KILL, &[WORLD, SCRIPT, &grant, &policy]);
        assert_output(&output, i32::from(is_live), &[if is_live { "QuorumLost" } else { "" }]);
    }
    let without_rbac = SCRIPT.split("---").next().unwrap();
    assert_output(&run(CHECK, KILL, &[WORLD, without_rbac, &policy]), 1, &["QuorumLost"]);
}

#[test]
fn labelled_job_cannot_reserve_the_database_of_another_team() {
    let job = SCRIPT.replace("name: no-rights,", "name: no-rights, labels: {chaos-type: kill},");
    for (fields, bound_in, is_denied) in [
        ("", "team-a", false),
        (ISOLATE, "team-a", true),
        (ISOLATE, "team-b", false),
        ("enforcement: Audit, teams: {isolate: true}", "team-a", false),
        ("enforcement: Audit, teams: {isolate: true, enforcement: Deny}", "team-a", true),
        ("teams: {isolate: true, enforcement: Audit}", "team-a", false),
    ] {
        let output =
            run(CHECK, &job, &[WORLD, NO_BASELINE, &rbac("pods", bound_in), &policy(fields, "")]);
        assert_output(
            &output,
            i32::from(is_denied),
            &[if is_denied { "belongs to another team" } else { "" }],
        );
    }
}

#[test]
fn chaos_engine_cannot_reserve_the_database_of_another_team() {
    let engine = "{apiVersion: litmuschaos.io/v1alpha1, kind: ChaosEngine, metadata: {name: kill, namespace: team-a},
        spec: {engineState: active, selectors: {pods: [{namespace: team-b, names: kv-1}]}, experiments: [{name: pod-delete}]}}";
    for (bound_in, is_denied) in [("team-a", true), ("team-b", false)] {
        let output = run(
            CHECK,
            &format!("---\n{engine}"),
            &[WORLD, &rbac("pods", bound_in), &policy(ISOLATE, "")],
        );
        assert_output(
            &output,
            i32::from(is_denied),
            &[if is_denied { "belongs to another team" } else { "" }],
        );
    }
}

#[test]
fn invalid_team_settings_name_their_field() {
    for (teams, field) in [
        ("{isolated: true}", "isolate"),
        ("{secondPerson: [Run]}", "spec.teams.secondPerson[0]"),
        ("{trustedNamespaces: ['team-*']}", "spec.teams.trustedNamespaces[0]"),
    ] {
        assert_output(
            &run(CHECK, &policy(&format!("teams: {teams}"), ""), &[WORLD]),
            1,
            &["PolicyInvalid", field],
        );
    }
}

fn exempt(object: &str, policy: &str) -> String {
    let output =
        run(&["exempt", "object.yaml", "--for=2h", "--reason=drill"], object, &[VAULTS, policy]);
    assert_output(&output, 0, &["kind: Exemption"]);
    output.out
}

#[test]
fn printed_exemption_covers_one_experiment_and_target() {
    let policy = policy("", "primary: Never");
    let template = "template: {apiVersion: chaos-mesh.org/v1alpha1, kind: PodChaos, spec: {action: pod-kill, mode: one, selector: {namespaces: [shop]}}}";
    for experiment in [FAILOVER, &FAILOVER.replace("native: {podDelete: {count: 1}}", template)] {
        let world = [VAULTS, &policy, &exempt(experiment, &policy)];
        assert_output(
            &run(CHECK, experiment, &world),
            0,
            &["PrimaryAtRisk is lifted by Exemption failover-"],
        );
        for (old, new) in
            [("name: failover", "name: failover-2"), ("name: scratch", "name: payments")]
        {
            assert_output(
                &run(CHECK, &experiment.replace(old, new), &world),
                1,
                &["PrimaryAtRisk"],
            );
        }
    }
}

#[test]
fn exemption_counts_only_with_a_second_person_if_the_policy_says_so() {
    let strict = policy("teams: {secondPerson: [Exemptions]}", "primary: Never");
    let exemption = exempt(FAILOVER, &strict);
    for (users, counts) in [
        ("", false),
        ("firebreak.dev/approver: bob", false),
        ("firebreak.dev/author: bob, firebreak.dev/approver: bob", false),
        ("firebreak.dev/author: alice, firebreak.dev/approver: bob", true),
    ] {
        let stored =
            exemption.replace("metadata:", &format!("metadata:\n  annotations: {{{users}}}"));
        assert_output(
            &run(CHECK, FAILOVER, &[VAULTS, &strict, &stored]),
            i32::from(!counts),
            &["PrimaryAtRisk"],
        );
    }
    assert_output(
        &run(CHECK, &exemption, &[VAULTS, &strict]),
        0,
        &["firebreak approve --exemption failover-"],
    );
    assert_output(
        &run(CHECK, &exemption, &[VAULTS, &policy("", "")]),
        0,
        &["takes effect although it is not yet approved"],
    );
}

#[test]
fn installation_in_another_namespace_is_found_by_its_binding() {
    let binding = "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: firebreak},
        roleRef: {kind: ClusterRole, name: firebreak}, subjects: [{kind: ServiceAccount, name: firebreak, namespace: resilience}]}";
    let policy =
        "{apiVersion: firebreak.dev/v1alpha1, kind: BlastRadiusPolicy, metadata: {name: accounts},
        spec: {limits: {accounts: {allow: ['system:serviceaccount:resilience:firebreak']}}}}";
    assert_output(&run(CHECK, FAILOVER, &[VAULTS, policy]), 1, &["AccountDenied"]);
    let found = run(CHECK, FAILOVER, &[VAULTS, policy, binding]);
    assert!(found.code != Some(2) && !found.out.contains("AccountDenied"), "{}", found.describe());

    let world = format!("{VAULTS}\n---\n{binding}");
    let draft =
        TempDir::with(&[("world.yaml", &world)]).run(&["init", "policy", "--world=world.yaml"]);
    assert_output(&draft, 0, &["resilience"]);
}
