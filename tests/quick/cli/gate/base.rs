//! The merge base judges the change.

use serde_json::{Value, json};

use super::{
    DATABASE_FILE, KILL_FILE, NOW, PROJECT, Repository, assert_lacks, assert_output, assert_passes,
    database, flux, gate, in_shop, kill, kill_replica, named, policy, project, repository,
    snapshot, with_reason,
};
use crate::support::command::CommandOutput;
use crate::support::objects::{annotated, merged};
use crate::support::world::World;

const POLICY_FILE: &str = "apps/policy.yaml";
const NAMESPACE_FILE: &str = "apps/namespace.yaml";

/// Runs the gate without a project file.
fn plain(repository: &Repository) -> CommandOutput {
    repository.check(&["--no-project"])
}

fn review(repository: &Repository, flags: &[&str]) -> CommandOutput {
    repository.0.run(&[&["review", ".", "--from=HEAD"], flags].concat())
}

fn namespace(labels: &Value) -> Value {
    json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop", "labels": labels}})
}

fn rule(expression: &str, limit: u32) -> Value {
    json!({"variables": [{"name": "limit", "expression": limit.to_string()}], "rules": [{"name": "few", "expression": expression}]})
}

#[test]
fn edit_of_a_policy_is_a_weakening_unless_it_is_known_to_allow_no_more() {
    let limits = |limits: Value| json!({"limits": limits});
    let opt_in = |label: &str| limits(json!({"optIn": {"label": label, "value": "yes"}}));
    let hours = |from: &str| json!({"windows": {"allow": [{"from": from, "to": "16:00"}]}});
    let few = "variables.limit < 3";
    let repository = repository();
    repository.write(KILL_FILE, &kill_replica());
    for (before, after, change) in [
        (
            limits(json!({"database": {}})),
            limits(json!({"database": {"primary": "WithHealthyStandby"}})),
            "primary from Never to",
        ),
        (json!({}), limits(json!({"effects": ["Corrupting"]})), "limits.effects"),
        (rule(few, 1), rule("true", 1), "rule few from variables.limit < 3 to true"),
        (rule(few, 1), rule(few, 2), "variable limit from 1 to 2"),
        (limits(json!({"minHealthy": 3})), limits(json!({"minHealthy": "10%"})), "from 3 to 10%"),
        (opt_in("chaos"), opt_in("app"), "optIn.label"),
        (hours("09:00"), hours("08:00"), "windows.allow"),
        (json!({"edition": 2027}), json!({}), "removes"),
        (
            json!({"teams": {"isolate": true}}),
            json!({"teams": {"isolate": true, "trustedNamespaces": ["tools"]}}),
            "tools",
        ),
        (limits(json!({"maxPods": 2})), limits(json!({"maxPods": 1, "maxNodes": 1})), ""),
        (limits(json!({"minHealthy": 1})), limits(json!({"minHealthy": "10%"})), ""),
        (hours("09:00"), hours("10:00"), ""),
        (json!({"edition": 2027}), json!({"edition": 2027, "limits": {"maxSharePercent": 50}}), ""),
    ] {
        repository
            .write(POLICY_FILE, &policy(&before))
            .write("apps/round.json", &json!({"of": [&before, &after]}))
            .commit();
        repository.write(POLICY_FILE, &policy(&after));
        let reviewed = review(&repository, &["--fail-on=allowed"]);
        if change.is_empty() {
            assert_lacks(&plain(&repository), "PolicyWeakened");
            assert_output(&reviewed, 0, &[]);
        } else {
            assert_output(&plain(&repository), 1, &["PolicyWeakened", change]);
            assert_output(&reviewed, 1, &["newly allowed\n"]);
        }
    }
}

#[test]
fn policy_may_be_renamed_or_split_but_not_into_one_that_an_exemption_names() {
    let repository = repository();
    repository
        .write(POLICY_FILE, &policy(&json!({"limits": {"maxPods": 1, "maxNodes": 1}})))
        .commit();
    repository.write(POLICY_FILE, &named("pods", &json!({"limits": {"maxPods": 1}})));
    assert_output(&gate(&repository), 1, &["limits.maxNodes"]);
    assert_passes(&gate(
        repository.write("apps/nodes.yaml", &named("nodes", &json!({"limits": {"maxNodes": 1}}))),
    ));
    let spec = json!({"reason": "drill", "approvedBy": "us", "policies": ["pods"], "permits": ["maxPods"],
        "objects": {"namespaces": ["shop"]}, "from": NOW, "until": "2026-11-22T10:00:00Z"});
    let exemption = merged(named("drill", &spec), &json!({"kind": "Exemption"}));
    assert_output(
        &gate(repository.write("apps/exemption.yaml", &exemption)),
        1,
        &["limits.maxPods"],
    );
}

#[test]
fn review_fails_on_a_weakening_until_it_has_a_reason() {
    let repository = repository();
    repository
        .write(KILL_FILE, &kill_replica())
        .write(POLICY_FILE, &policy(&json!({"limits": {"maxPods": 1}})))
        .commit();
    let laxer = policy(&json!({"limits": {"maxPods": 2}}));
    repository.write(POLICY_FILE, &laxer);
    assert_output(&review(&repository, &["--no-project"]), 1, &["maxPods from 1 to 2"]);
    repository.write(POLICY_FILE, &with_reason(laxer, "we grew"));
    assert_output(&review(&repository, &[]), 0, &["we grew"]);
}

#[test]
#[ignore = "needs kubectl"]
fn review_compares_the_policies_as_they_are_deployed() {
    let repository = repository();
    repository
        .write(POLICY_FILE, &policy(&json!({"enforcement": "Deny", "limits": {"maxPods": 1}})))
        .commit();
    let patch = json!({"target": {"kind": "BlastRadiusPolicy"}, "patch": "- {op: replace, path: /spec/enforcement, value: Audit}"});
    repository.write("clusters/sync.yaml", &flux("apps", &json!({"patches": [patch]})));
    assert_output(
        &review(&repository, &["--no-project"]),
        1,
        &["lowers enforcement from Deny to Audit"],
    );
}

#[test]
fn review_finds_a_shelved_policy_and_a_wider_exemption() {
    let strict = policy(&json!({"limits": {"maxDuration": "10m"}}));
    let exemption = |names: &str| {
        let spec = json!({"reason": "drill", "approvedBy": "us", "policies": ["baseline"], "permits": ["maxPods"],
            "objects": {"names": [names]}, "from": "2026-11-21T10:00:00Z", "until": "2026-11-22T10:00:00Z"});
        json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "Exemption", "metadata": {"name": "drill"}, "spec": spec})
    };
    let repository = repository();
    repository.write(KILL_FILE, &kill_replica()).write("policies/strict.yaml", &strict);
    repository.write("policies/drill.yaml", &exemption("kill")).commit();
    assert_output(&review(&repository, &["--no-project"]), 0, &["0 newly allowed"]);

    repository.write("policies/drill.yaml", &exemption("*"));
    assert_output(&review(&repository, &["--no-project"]), 1, &["widens this Exemption"]);

    repository.commit();
    repository.remove("policies/strict.yaml").write("old/strict.yaml", &strict);
    assert_output(&review(&repository, &["--no-project"]), 1, &["the policy is removed"]);
}

#[test]
fn change_cannot_allow_its_chaos_by_a_label() {
    let protects = json!({"namespaces": {"matchLabels": {"tier": "prod"}}});
    let repository = repository();
    repository
        .write(POLICY_FILE, &policy(&json!({"protects": protects, "limits": {"protected": true}})));
    repository.write(NAMESPACE_FILE, &namespace(&json!({"tier": "prod"}))).commit();
    assert_passes(&gate(
        repository.write(NAMESPACE_FILE, &namespace(&json!({"tier": "prod", "team": "sales"}))),
    ));

    repository.write(NAMESPACE_FILE, &namespace(&json!({"tier": "test"})));
    let finding = "policy keep no longer protects Cluster shop/orders";
    assert_output(&gate(&repository), 1, &["Namespace shop is denied", finding]);
    assert_output(&plain(&repository), 1, &[finding]);
    repository
        .write(NAMESPACE_FILE, &with_reason(namespace(&json!({"tier": "test"})), "it is retired"));
    assert_passes(&gate(&repository));
    repository.write(KILL_FILE, &kill_replica());
    for output in [gate(&repository), plain(&repository)] {
        assert_output(&output, 1, &["PodChaos shop/kill is denied", "as HEAD has the cluster"]);
    }
}

#[test]
fn database_that_is_no_longer_recognized_is_a_weakening() {
    let container = json!({"name": "main", "image": "postgres:16", "ports": [{"containerPort": 5432}],
        "volumeMounts": [{"name": "data", "mountPath": "/var/lib/postgresql/data"}]});
    let spec = json!({"replicas": 4, "selector": {"matchLabels": {"app": "pg"}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}],
        "template": {"metadata": {"labels": {"app": "pg"}}, "spec": {"containers": [container]}}});
    let server = in_shop("apps/v1", "StatefulSet", "pg", &json!({"spec": spec}));
    let repository = repository();
    repository.write(DATABASE_FILE, &server).commit();
    repository.write(DATABASE_FILE, &annotated(server, &json!({"firebreak.dev/database": "none"})));
    assert_output(&gate(&repository), 1, &["no longer recognized as a database"]);
    let selector = json!({"labelSelectors": {"cnpg.io/cluster": null, "app": "pg"}});
    repository.write(KILL_FILE, &kill(&json!({"mode": "one", "selector": selector})));
    assert_output(&plain(&repository), 1, &["PodChaos shop/kill is denied", "PrimaryAtRisk"]);
}

#[test]
fn change_cannot_allow_its_chaos_by_the_snapshot() {
    let freeze =
        |mode: &str| named("freeze", &json!({"enforcement": mode, "limits": {"protected": true}}));
    let settings = json!({"world": "cluster.json"});
    let repository = repository();
    repository.write(PROJECT, &project(&settings));
    repository.write("cluster.json", &snapshot(World::cnpg(3), &[freeze("Deny")])).commit();
    assert_passes(&gate(
        repository.write("cluster.json", &snapshot(World::cnpg(4), &[freeze("Deny")])),
    ));

    repository.write("cluster.json", &snapshot(World::cnpg(3), &[freeze("Audit")]));
    assert_output(
        &gate(&repository),
        1,
        &["BlastRadiusPolicy freeze is denied", "lowers enforcement"],
    );
    repository.write(
        PROJECT,
        &project(&merged(settings, &json!({"relaxedBecause": "the freeze is over"}))),
    );
    assert_passes(&gate(&repository));
    repository.write(KILL_FILE, &kill_replica());
    assert_output(&gate(&repository), 1, &["PodChaos shop/kill is denied", "ProtectedTarget"]);
    assert_output(
        &repository.check(&["--no-project", "--world=cluster.json"]),
        1,
        &["ProtectedTarget"],
    );

    // Naming no snapshot is no way round either.
    repository.write(PROJECT, &project(&json!({}))).remove("cluster.json");
    assert_output(
        &gate(&repository),
        1,
        &["PodChaos shop/kill is denied", "of the snapshot no longer applies"],
    );
}

#[test]
fn edit_of_the_project_file_is_a_weakening_unless_it_is_known_to_allow_no_more() {
    let repository = repository();
    repository.write("docs/notes.json", &json!({"about": "the shop"})).commit();
    for (settings, change) in [
        (json!({"exclude": [DATABASE_FILE]}), "excludes apps/orders.yaml"),
        (json!({"paths": ["clusters"]}), "no longer read ."),
        (json!({"now": NOW}), "sets `now"),
        (json!({"namespace": "other"}), "sets `namespace"),
    ] {
        assert_output(
            &gate(repository.write(PROJECT, &project(&settings))),
            1,
            &["ProjectSetting", change],
        );
        let explained = merged(settings, &json!({"relaxedBecause": "we agreed"}));
        assert_output(
            &gate(repository.write(PROJECT, &project(&explained))),
            0,
            &[change, "we agreed"],
        );
    }
    for settings in [
        json!({"exclude": ["docs", "chaos"]}),
        json!({"edition": null, "requireWorld": true}),
        json!({"contexts": ["eu"]}),
    ] {
        assert_passes(&gate(repository.write(PROJECT, &project(&settings))));
    }
    assert_passes(&repository.remove(PROJECT).check(&[]));
}

#[test]
fn pattern_that_hid_nothing_cannot_hide_later_chaos() {
    let repository = repository();
    repository.write(PROJECT, &project(&json!({"exclude": ["chaos"]}))).commit();
    repository.write("chaos/kill.yaml", &kill(&json!({})));
    assert_output(&gate(&repository), 1, &["excludes chaos/kill.yaml", "not checked (1)"]);
    repository.commit();
    assert_output(
        &gate(repository.write("chaos/other.yaml", &kill(&json!({})))),
        0,
        &["not checked (2)"],
    );
}

#[test]
fn denied_chaos_is_old_only_while_it_does_the_same() {
    let repository = repository();
    repository.write(KILL_FILE, &kill(&json!({}))).commit();
    let longer = kill(&json!({"action": "pod-failure", "duration": "9m"}));
    assert_output(&plain(repository.write(KILL_FILE, &longer)), 1, &["shop/kill is denied"]);
    repository
        .remove(KILL_FILE)
        .0
        .add("apps/moved.yaml", &format!("# known\n{}", kill(&json!({}))));
    assert_output(&plain(&repository), 0, &["already in HEAD"]);
}

#[test]
fn denied_chaos_is_new_when_it_is_first_deployed() {
    let repository = repository();
    repository.write("chaos/kill.yaml", &kill(&json!({}))).commit();
    assert_passes(&plain(&repository));
    assert_output(
        &plain(repository.write("sync/chaos.yaml", &flux("chaos", &json!({})))),
        1,
        &["shop/kill is denied"],
    );
}

#[test]
fn branch_is_not_blamed_for_what_its_base_gained() {
    let repository = repository();
    repository.write(KILL_FILE, &kill_replica()).write(POLICY_FILE, &policy(&json!({}))).commit();
    repository.git(&["branch", "feature"]);
    repository.git(&["checkout", "--quiet", "-b", "target"]);
    repository.write("apps/sales.yaml", &database("sales"));
    repository.write(POLICY_FILE, &policy(&json!({"limits": {"maxPods": 1}}))).commit();
    repository.git(&["checkout", "--quiet", "feature"]);
    repository.write("apps/more.yaml", &in_shop("v1", "ConfigMap", "more", &json!({}))).commit();
    let gate = || repository.0.run(&["check", "--base=target"]);
    assert_output(&gate(), 0, &["this branch is behind target", "passed"]);
    assert_output(&repository.0.run(&["review", "--from=target"]), 0, &["target to .: 1 compared"]);

    // While the base is being merged in, its changes are not the branch's.
    repository.git(&["merge", "--quiet", "--no-commit", "target"]);
    assert_passes(&gate());
}
