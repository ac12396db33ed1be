//! What a change permits or prepares for later ones is shown in its own pull request.

use serde_json::{Value, json};

use super::{
    DATABASE_FILE, KILL_FILE, NOW, PROJECT, Repository, assert_lacks, assert_output, assert_passes,
    check, database, flux, gate, in_shop, kill, kill_replica, named, project, repository, snapshot,
    with_reason,
};
use crate::support::objects::{annotated, merged};
use crate::support::world::World;

const SYNC_FILE: &str = "clusters/sync.yaml";

fn exemption(settings: &Value) -> Value {
    let spec = json!({"reason": "drill", "approvedBy": "us", "policies": ["baseline"], "permits": ["maxPods", "minHealthy"],
        "objects": {"names": ["kill"]}, "from": NOW, "until": "2026-11-22T10:00:00Z"});
    merged(named("drill", &merged(spec, settings)), &json!({"kind": "Exemption"}))
}

fn argo(settings: &Value) -> Value {
    let spec = json!({"source": {"path": "apps"}, "destination": {"name": "in-cluster"}, "syncPolicy": {"automated": {"prune": true}}});
    in_shop("argoproj.io/v1alpha1", "Application", "apps", &json!({"spec": merged(spec, settings)}))
}

fn deployed_by(deployer: &Value) -> Repository {
    let repository = repository();
    repository.write(SYNC_FILE, deployer).commit();
    repository
}

#[test]
fn new_exemption_is_shown_and_a_wider_one_needs_a_new_reason() {
    let repository = repository();
    let with =
        |settings: Value| gate(repository.write("apps/exemption.yaml", &exemption(&settings)));
    assert_output(
        &with(json!({})),
        0,
        &["adds this Exemption: it permits maxPods, minHealthy", "\"drill\""],
    );
    repository.commit();
    assert_lacks(
        &with(json!({"permits": ["maxPods"], "until": "2026-11-21T12:00:00Z"})),
        "PolicyWeakened",
    );
    for wider in [
        json!({"until": "2026-12-01T10:00:00Z"}),
        json!({"permits": ["QuorumLost"]}),
        json!({"objects": {"names": ["*"]}}),
    ] {
        assert_output(&with(wider.clone()), 1, &["widens this Exemption"]);
        assert_output(
            &with(merged(wider, &json!({"reason": "a longer drill"}))),
            0,
            &["a longer drill"],
        );
    }
}

#[test]
fn exemption_can_be_named_as_the_only_policy_file() {
    let repository = repository();
    repository.write("exemption.yaml", &exemption(&json!({}))).write(KILL_FILE, &kill_replica());

    let output = check(&repository, &["apps", "--policy=exemption.yaml"]);
    assert_output(&output, 0, &["PodChaos shop/kill is allowed"]);
}

#[test]
fn relaxed_baseline_without_the_edition_is_not_ignored_in_silence() {
    let mut baseline = with_reason(named("baseline", &json!({})), "we test failovers");
    baseline["spec"] = json!({"limits": {"database": {"primary": "WithHealthyStandby"}}});
    let repository = repository();
    repository.write("baseline.yaml", &baseline).write(KILL_FILE, &kill_replica());

    let output = check(&repository, &["apps", "--policy=baseline.yaml"]);
    assert_output(&output, 0, &["your policy baseline lacks `edition: 2027`"]);
}

#[test]
fn new_confirmation_and_accepted_risk_are_shown() {
    let repository = repository();
    let annotations = json!({"firebreak.dev/confirm-deletion": "orders", "firebreak.dev/accept-risk.NoBackup": "2026-12-01 a cache"});
    repository.write(DATABASE_FILE, &annotated(database("orders"), &annotations));
    let risk =
        json!({"reason": "BackupStale", "until": "2026-12-01", "because": "weekly is enough"});
    repository.write(PROJECT, &project(&json!({"acceptRisks": [risk]})));
    assert_output(
        &gate(&repository),
        0,
        &["the data of orders may be lost", "accepts the risk NoBackup", "weekly is enough"],
    );
    repository.commit();
    assert_lacks(&gate(&repository), "warning: the change");
    assert_passes(&gate(repository.remove(DATABASE_FILE)));
}

#[test]
fn removal_that_waits_for_a_prune_needs_its_confirmation() {
    let repository = deployed_by(&argo(&json!({"syncPolicy": {"automated": {"prune": false}}})));
    assert_output(
        &gate(repository.remove(DATABASE_FILE)),
        1,
        &["once a user prunes", "DeletionUnconfirmed"],
    );
    assert_output(&repository.check(&["--no-project"]), 1, &["once a user prunes"]);
}

#[test]
fn database_that_every_sync_recreates_fails() {
    let repository = deployed_by(&argo(&json!({})));
    for annotations in [
        json!({"argocd.argoproj.io/sync-options": "Force=true,Replace=true"}),
        json!({"argocd.argoproj.io/hook": "PreSync"}),
    ] {
        repository.write(DATABASE_FILE, &annotated(database("orders"), &annotations));
        assert_output(&gate(&repository), 1, &["DatabaseReplaceable", "in every sync"]);
        assert_output(&repository.check(&["--no-project"]), 1, &["DatabaseReplaceable"]);
    }
}

#[test]
fn policy_that_becomes_a_hook_is_no_longer_deployed() {
    let policy = named("production", &json!({"limits": {"maxDuration": "10m"}}));
    let repository = deployed_by(&argo(&json!({})));
    repository.write("apps/policy.yaml", &policy).commit();

    let skipped = annotated(policy, &json!({"argocd.argoproj.io/hook": "Skip"}));
    let output = gate(repository.write("apps/policy.yaml", &skipped));
    assert_output(&output, 1, &["PolicyWeakened", "is no longer deployed"]);
}

#[test]
fn application_set_of_a_database_is_not_redirected_in_silence() {
    let set = |server: &str, element: &str| {
        let application = json!({"source": {"path": "apps"}, "destination": {"server": server}});
        let spec = json!({"generators": [{"list": {"elements": [{"url": element}]}}],
            "template": {"metadata": {"name": "apps"}, "spec": application}});
        in_shop("argoproj.io/v1alpha1", "ApplicationSet", "apps", &json!({"spec": spec}))
    };
    let edit = |before, after| gate(deployed_by(&before).write(SYNC_FILE, &after));

    let in_template = edit(set("https://one.example", ""), set("https://two.example", ""));
    assert_output(&in_template, 1, &["edits spec.template.spec.destination.server"]);

    let in_generator =
        edit(set("{{url}}", "https://one.example"), set("{{url}}", "https://two.example"));
    assert_output(&in_generator, 0, &["edits spec.generators", "Cluster shop/orders"]);
}

#[test]
fn deployer_that_moves_to_another_cluster_removes_its_databases() {
    let deployer = |name: &str| {
        let spec = json!({"path": name, "prune": true});
        merged(flux("apps", &spec), &json!({"metadata": {"name": name}}))
    };
    let settings = |name| in_shop("v1", "ConfigMap", name, &json!({}));
    let repository = Repository::with(&[
        ("clusters/east/apps.yaml", &deployer("apps")),
        ("clusters/east/tools.yaml", &deployer("tools")),
        ("clusters/west/tools.yaml", &deployer("tools")),
        ("tools/settings.yaml", &settings("tools")),
        (DATABASE_FILE, &database("orders")),
    ]);

    repository.git(&["mv", "clusters/east/apps.yaml", "clusters/east/shop.yaml"]);
    assert_passes(&repository.check(&[]));

    repository.git(&["mv", "clusters/east/shop.yaml", "clusters/west/apps.yaml"]);
    assert_output(
        &repository.check(&[]),
        1,
        &["moves it to the cluster west", "DeletionWithoutBackup"],
    );

    repository.git(&["mv", "clusters/west/apps.yaml", "clusters/east/apps.yaml"]);
    repository.git(&["mv", "clusters/east", "clusters/north"]);
    assert_passes(&repository.check(&[]));
}

#[test]
fn deployer_that_moves_to_another_directory_is_named() {
    let deployer = flux("apps", &json!({"path": "apps", "prune": true}));
    let repository = Repository::with(&[
        ("nodes/monitoring/apps.yaml", &deployer),
        (DATABASE_FILE, &database("orders")),
    ]);

    repository.git(&["mv", "nodes/monitoring/apps.yaml", "nodes/monitoring/shop.yaml"]);
    let renamed = repository.check(&[]);
    assert_passes(&renamed);
    assert_lacks(&renamed, "another directory");

    repository.git(&["mv", "nodes/monitoring", "nodes/testing"]);
    assert_output(
        &repository.check(&[]),
        0,
        &["moves to another directory (1): Cluster shop/orders to nodes/testing/shop.yaml"],
    );
}

#[test]
fn deployer_of_a_database_is_not_redirected_in_silence() {
    let repository = deployed_by(&argo(&json!({})));
    let elsewhere = argo(&json!({"destination": {"name": "other"}}));
    assert_output(
        &gate(repository.write(SYNC_FILE, &elsewhere)),
        1,
        &["edits spec.destination.name", "Cluster shop/orders"],
    );
    assert_output(
        &gate(repository.write(SYNC_FILE, &with_reason(elsewhere, "it has moved"))),
        0,
        &["it has moved"],
    );
    let other_branch = argo(&json!({"source": {"targetRevision": "next"}}));
    assert_output(
        &gate(repository.write(SYNC_FILE, &other_branch)),
        0,
        &["edits spec.source.targetRevision"],
    );

    let repository = super::repository();
    let outside = flux("apps", &json!({"sourceRef": {"kind": "OCIRepository", "name": "outside"}}));
    assert_output(&gate(repository.write(SYNC_FILE, &outside)), 1, &["edits spec.sourceRef.kind"]);
}

#[test]
fn fork_of_the_repository_needs_a_reason() {
    let url = |owner: &str| format!("https://git.example.com/{owner}/fleet.git");

    let application = |owner| argo(&json!({"source": {"repoURL": url(owner)}}));
    let repository = deployed_by(&application("team"));
    let output = gate(repository.write(SYNC_FILE, &application("other")));
    assert_output(&output, 1, &["edits spec.source.repoURL", "Cluster shop/orders"]);

    let source = |owner| {
        let spec = json!({"spec": {"url": url(owner)}});
        in_shop("source.toolkit.fluxcd.io/v1", "GitRepository", "flux-system", &spec)
    };
    let reference = json!({"sourceRef": {"kind": "GitRepository", "name": "flux-system"}});
    let repository = deployed_by(&flux("apps", &reference));
    repository.write("clusters/source.yaml", &source("team")).commit();
    let output = gate(repository.write("clusters/source.yaml", &source("other")));
    assert_output(&output, 1, &["edits spec.url", "Cluster shop/orders"]);
}

#[test]
fn check_of_one_file_names_the_policies_that_it_did_not_read() {
    let repository = repository();
    repository
        .write(KILL_FILE, &kill_replica())
        .write("apps/freeze.yaml", &named("freeze", &json!({"limits": {"protected": true}})));
    let warning = "the policies in apps/freeze.yaml are outside the given paths";
    assert_output(&check(&repository, &[KILL_FILE, DATABASE_FILE]), 0, &[warning]);
    assert_output(
        &repository.0.run(&["exempt", KILL_FILE, DATABASE_FILE, "--for=1h", "--reason=drill"]),
        0,
        &[warning],
    );
    assert_lacks(&check(&repository, &["apps"]), "outside the given paths");
}

#[test]
fn chaos_is_judged_with_the_members_that_the_files_leave() {
    let repository = repository();
    repository.write("cluster.json", &snapshot(World::cnpg(5), &[]));
    repository.write(PROJECT, &project(&json!({"world": "cluster.json"})));
    repository.write(
        KILL_FILE,
        &merged(kill_replica(), &json!({"spec": {"mode": "fixed", "value": "2"}})),
    );
    let sized =
        |instances: u32| merged(database("orders"), &json!({"spec": {"instances": instances}}));
    assert_output(&check(repository.write(DATABASE_FILE, &sized(5)), &[]), 0, &["kill is allowed"]);
    assert_output(
        &check(repository.write(DATABASE_FILE, &sized(3)), &[]),
        1,
        &["MaxShareExceeded"],
    );
}

#[test]
fn deployed_policy_may_have_the_name_of_the_draft() {
    let repository = repository();
    repository
        .write("draft.yaml", &named("baseline", &json!({"edition": 2027, "enforcement": "Audit"})));
    let failover =
        json!({"edition": 2027, "limits": {"database": {"primary": "WithHealthyStandby"}}});
    repository
        .write("apps/policy.yaml", &with_reason(named("baseline", &failover), "this is staging"));
    assert_output(
        &check(repository.write(KILL_FILE, &kill(&json!({"mode": "one"}))), &[]),
        0,
        &["kill is allowed"],
    );
}

#[test]
fn confirmed_version_is_shown_and_a_malformed_acceptance_is_not_called_one() {
    let repository = repository();
    let annotations = json!({"firebreak.dev/confirm-version": "15", "firebreak.dev/accept-risk.NoBackup": "YYYY-MM-DD REASON"});
    let output =
        gate(repository.write(DATABASE_FILE, &annotated(database("orders"), &annotations)));
    assert_output(&output, 0, &["may move to version 15", "accepts nothing"]);
    assert_lacks(&output, "accepts the risk");
}
