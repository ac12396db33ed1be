//! The gate for pull requests fails only on what a change makes worse.

use serde_json::{Value, json};

use super::commits::{DATABASE_FILE, Repository, database, flux};
use super::world::{CNPG, NOW, in_shop, policy};
use crate::support::command::CommandOutput;
use crate::support::objects::{annotated, merged};
use crate::support::shop::assert_output;

/// Returns a repository without policies, whose base has this database.
fn repository(database: &Value) -> Repository {
    let repository = Repository::deployed_by(&flux("apps", &json!({})));
    repository.remove("policy.yaml").write(DATABASE_FILE, database).commit();
    repository
}

fn check(repository: &Repository) -> CommandOutput {
    repository.check(&[])
}

fn risks(repository: &Repository) -> CommandOutput {
    repository.0.run(&["risks", ".", "--base=HEAD", "--now", NOW])
}

#[track_caller]
fn assert_fails_for(output: &CommandOutput, reason: &str) {
    assert!(
        output.code == Some(1) && output.out.lines().last().unwrap().contains(reason),
        "{}",
        output.describe()
    );
}

fn kill(name: &str, cluster: &str) -> Value {
    let spec = json!({"action": "pod-kill", "mode": "one", "selector": {"labelSelectors": {"cnpg.io/cluster": cluster}}});
    in_shop("chaos-mesh.org/v1alpha1", "PodChaos", name, &json!({"spec": spec}))
}

fn release(spec: &Value) -> Value {
    let chart = json!({"chart": {"spec": {"chart": "postgresql", "sourceRef": {"kind": "HelmRepository", "name": "charts"}}}});
    in_shop(
        "helm.toolkit.fluxcd.io/v2",
        "HelmRelease",
        "orders",
        &json!({"spec": merged(chart, spec)}),
    )
}

fn with_store() -> Value {
    merged(
        database("orders"),
        &json!({"spec": {"backup": {"barmanObjectStore": {"destinationPath": "s3://backups"}}}}),
    )
}

fn schedule(cron: &str) -> Value {
    in_shop(
        CNPG,
        "ScheduledBackup",
        "orders",
        &json!({"spec": {"cluster": {"name": "orders"}, "schedule": cron}}),
    )
}

#[test]
fn red_repository_fails_only_on_new_findings() {
    let repository = repository(&database("orders"));
    repository.write("apps/old.yaml", &kill("old", "orders")).commit();
    assert_output(&check(&repository), 0, &["already in HEAD, and so no failure (findings: 2)"]);
    assert_output(&risks(&repository), 0, &["already in HEAD"]);
    assert_fails_for(&check(repository.write("apps/new.yaml", &kill("new", "orders"))), "shop/new");
    assert_fails_for(&risks(repository.write("apps/sales.yaml", &database("sales"))), "shop/sales");
}

#[test]
fn chaos_with_unknown_targets_fails() {
    let repository = repository(&database("orders"));
    repository.write(
        "apps/kill.yaml",
        &merged(
            kill("kill", "other"),
            &json!({"spec": {"selector": {"namespaces": ["elsewhere"]}}}),
        ),
    );
    assert_output(&check(&repository), 2, &["not evaluated"]);
}

#[test]
fn removed_database_fails_without_any_policy() {
    for declared in [database("orders"), release(&json!({}))] {
        let repository = repository(&declared);
        assert_fails_for(&check(repository.remove(DATABASE_FILE)), "shop/orders");
    }
}

#[test]
fn release_fails_if_it_loses_its_volume_or_is_installed_again() {
    let repository = repository(&release(&json!({})));
    for change in [
        json!({"values": {"primary": {"persistence": {"enabled": false}}}}),
        json!({"releaseName": "sales"}),
        json!({"values": {"architecture": "replication"}}),
        json!({"values": {"fullnameOverride": "sales"}}),
        json!({"values": {"primary": {"persistence": {"existingClaim": "other"}}}}),
        json!({"storageNamespace": "helm"}),
        json!({"chart": {"spec": {"chart": "postgresql-ha"}}}),
    ] {
        assert_fails_for(
            &check(repository.write(DATABASE_FILE, &release(&change))),
            "DatabaseRemoved",
        );
    }
    for change in
        [json!({"releaseName": "orders"}), json!({"values": {"metrics": {"enabled": true}}})]
    {
        assert_output(&check(repository.write(DATABASE_FILE, &release(&change))), 0, &["0 denied"]);
    }
}

#[test]
fn major_version_fails_until_it_is_confirmed() {
    let version = |tag: &str| release(&json!({"values": {"image": {"tag": tag}}}));
    let repository = repository(&version("16.4.0"));
    assert_output(&check(repository.write(DATABASE_FILE, &version("16.6.0"))), 0, &["0 denied"]);
    assert_fails_for(
        &check(repository.write(DATABASE_FILE, &version("17.1.0"))),
        "MajorVersionChanged",
    );
    let confirmed = annotated(version("17.1.0"), &json!({"firebreak.dev/confirm-version": "17"}));
    assert_output(&check(repository.write(DATABASE_FILE, &confirmed)), 0, &["0 denied"]);
}

#[test]
fn removed_or_rare_backup_fails() {
    let repository = repository(&with_store());
    repository.write("apps/backup.yaml", &schedule("0 0 2 * * *")).commit();
    assert_eq!(risks(&repository).code, Some(0));
    assert_fails_for(
        &risks(repository.write("apps/backup.yaml", &schedule("0 0 2 1 1 *"))),
        "shop/orders",
    );
    assert_fails_for(&risks(repository.remove("apps/backup.yaml")), "shop/orders");
}

#[test]
fn policy_without_its_deletions_fails_the_gate_and_the_review() {
    let limits = json!({"limits": {"maxPods": 1}});
    let guarding = policy(&merged(limits.clone(), &json!({"deletions": {"require": "Backup"}})));
    let repository = repository(&database("orders"));
    repository
        .write("policy.yaml", &guarding)
        .write("apps/kill.yaml", &kill("kill", "orders"))
        .commit();
    assert_fails_for(&check(repository.write("policy.yaml", &policy(&limits))), "PolicyWeakened");
    repository.write("old.yaml", &guarding);
    let review = repository.0.run(&["review", "apps", "--from=old.yaml", "--to=policy.yaml"]);
    assert_output(&review, 1, &["deletions"]);
}

#[test]
fn change_cannot_allow_its_own_chaos() {
    let repository = repository(&database("orders"));
    repository
        .write("apps/policy.yaml", &policy(&json!({"limits": {"maxPods": 5}})))
        .write("apps/kill.yaml", &kill("kill", "orders"));
    assert_fails_for(&check(&repository), "PrimaryAtRisk");
}

#[test]
fn added_policy_leaves_the_others_in_place() {
    let repository = repository(&database("orders"));
    repository
        .write("extra.yaml", &policy(&json!({"limits": {"maxPods": 5}})))
        .write("apps/kill.yaml", &kill("kill", "orders"));
    assert_output(
        &repository.0.run(&["check", "apps", "--policy=extra.yaml"]),
        1,
        &["PrimaryAtRisk", "keep"],
    );
}

#[test]
fn database_that_leaves_the_checked_paths_is_not_removed() {
    let repository = repository(&database("orders"));
    repository.remove(DATABASE_FILE).write("apps/a/orders.yaml", &database("orders"));
    repository.write("apps/a/sales.yaml", &database("sales")).commit();
    let check_part = || repository.0.run(&["check", "apps/a", "--base=HEAD"]);
    repository.remove("apps/a/orders.yaml");
    assert_fails_for(&check_part(), "shop/orders");
    repository.write("apps/b/orders.yaml", &database("orders"));
    assert_output(&check_part(), 0, &["0 denied"]);
}

#[test]
fn what_flux_ignores_is_not_deployed() {
    let repository = repository(&database("orders"));
    assert_fails_for(&risks(repository.write("apps/sales.yaml", &database("sales"))), "shop/sales");
    repository.0.add(".sourceignore", "sales.yaml\n");
    assert_eq!(risks(&repository).code, Some(0));
}

#[test]
fn unreadable_manifest_is_no_removal() {
    let repository = repository(&database("orders"));
    repository
        .0
        .add(DATABASE_FILE, "apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nmetadata: [");
    assert_output(&check(&repository), 2, &["0 denied", "correct it first"]);
}

fn server(path: &str, sub_path: &str) -> Value {
    let container = json!({"name": "main", "image": "postgres:16", "ports": [{"containerPort": 5432}],
            "volumeMounts": [{"name": "data", "mountPath": path, "subPath": sub_path}]});
    let spec = json!({"selector": {"matchLabels": {"app": "orders"}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}],
            "template": {"metadata": {"labels": {"app": "orders"}}, "spec": {"containers": [container]}}});
    in_shop("apps/v1", "StatefulSet", "orders", &json!({"spec": spec}))
}

#[test]
fn moved_data_directory_fails() {
    let repository = repository(&server("/var/lib/postgresql/data", ""));
    for moved in [server("/data", ""), server("/var/lib/postgresql/data", "pg")] {
        assert_fails_for(&check(repository.write(DATABASE_FILE, &moved)), "DatabaseRemoved");
    }
    assert_output(
        &check(repository.write(DATABASE_FILE, &server("/var/lib/postgresql/data/", ""))),
        0,
        &["0 denied"],
    );
}

#[test]
fn chart_that_was_not_read_is_counted() {
    let repository = repository(&release(&json!({"chart": {"spec": {"chart": "bookshop"}}})));
    assert_output(&risks(&repository), 0, &["may install a database by default (1): bookshop"]);
}

#[test]
fn path_of_another_repository_is_not_deployed_from_this_one() {
    let repository = repository(&database("orders"));
    repository.git(&["remote", "add", "origin", "https://example.com/team/shop.git"]);
    let sync = flux("data", &json!({"sourceRef": {"kind": "GitRepository", "name": "data"}}));
    repository.write("clusters/data.yaml", &sync).write("data/sales.yaml", &database("sales"));
    for (name, code) in [("shop", 1), ("other", 0)] {
        let spec = json!({"spec": {"url": format!("https://example.com/team/{name}")}});
        let source = in_shop("source.toolkit.fluxcd.io/v1", "GitRepository", "data", &spec);
        assert_output(
            &risks(repository.write("clusters/source.yaml", &source)),
            code,
            &["since HEAD"],
        );
    }
}

#[test]
fn version_that_follows_every_release_fails() {
    let image = |tag: &str| json!({"values": {"image": {"tag": tag}}});
    let chart = |version: &str| json!({"chart": {"spec": {"version": version}}});
    for (before, after, code) in [
        (image("16.4.0"), image("latest"), 1),
        (image("latest"), image("16.4.0"), 0),
        (chart("15.5.38"), chart(">=15.5.38"), 1),
        (chart("15.5.38"), json!({}), 1),
        (chart("15.5.38"), merged(chart("15.5.38"), &image("latest")), 1),
        (chart("15.5.38"), chart(">=15.5.38 <16"), 0),
    ] {
        let repository = repository(&release(&before));
        assert_output(
            &check(repository.write(DATABASE_FILE, &release(&after))),
            code,
            &["MajorVersionChanged"],
        );
    }
}

#[test]
fn dump_that_can_no_longer_work_fails() {
    let service =
        |name| in_shop("v1", "Service", name, &json!({"spec": {"selector": {"app": "orders"}}}));
    let dump = |then: &str, volume: Value| {
        let script = format!("pg_dump -h orders > /backup/all.sql{then}");
        let pod = json!({"containers": [{"name": "dump", "image": "postgres:16", "command": ["sh", "-c", script],
            "volumeMounts": [{"name": "backup", "mountPath": "/backup"}]}], "volumes": [volume]});
        in_shop(
            "batch/v1",
            "CronJob",
            "dump",
            &json!({"spec": {"schedule": "0 3 * * *", "jobTemplate": {"spec": {"template": {"spec": pod}}}}}),
        )
    };
    let repository = repository(&server("/var/lib/postgresql/data", ""));
    repository
        .write("apps/service.yaml", &service("orders"))
        .write("apps/dump.yaml", &dump("", json!({"nfs": {"server": "nas"}})))
        .commit();
    assert_output(
        &risks(repository.write("apps/service.yaml", &service("sales"))),
        1,
        &["no Service has that name"],
    );
    repository.write("apps/service.yaml", &service("orders"));
    for (old, new, cause) in [
        ("postgres:16", "postgres:15", "refuses a server of version 16"),
        ("volumeMounts", "x", "mounts none"),
        ("pg_dump", "# pg_dump", "compare its backup job"),
    ] {
        let job = dump("", json!({"nfs": {"server": "nas"}})).to_string().replace(old, new);
        assert_output(
            &risks(repository.write("apps/dump.yaml", &serde_json::from_str(&job).unwrap())),
            1,
            &[cause],
        );
    }
    let confirmed = json!({"metadata": {"annotations": {"firebreak.dev/backs-up": "shop/orders"}}});
    for (then, code) in [("", 1), (" && /send", 0)] {
        let job = merged(dump(then, json!({"emptyDir": {}})), &confirmed);
        assert_output(&risks(repository.write("apps/dump.yaml", &job)), code, &["since HEAD"]);
    }
}

#[test]
fn members_are_refused_only_beyond_their_limits() {
    let sized =
        |name: &str, size: u32| merged(database(name), &json!({"spec": {"instances": size}}));
    let repository = repository(&sized("orders", 1001));
    let check = || repository.0.run(&["check", "."]);
    assert_output(&check(), 2, &["the limit for one database is 1000"]);
    repository.write(DATABASE_FILE, &sized("orders", 1000));
    for index in 1..100 {
        repository.write(&format!("apps/{index}.yaml"), &sized(&format!("orders{index}"), 1000));
    }
    assert_output(&check(), 0, &["0 denied"]);
    repository.write("apps/last.yaml", &sized("last", 1));
    assert_output(&check(), 2, &["100001 members, and the limit for one cluster is 100000"]);
}

#[test]
#[ignore = "needs kubectl"]
fn world_that_is_a_repository_keeps_its_clusters_apart() {
    let repository = repository(&with_store());
    let world =
        crate::support::source::root().join("tests/data/repositories/overlay-borrows-a-backup");
    let world = world.to_str().unwrap();
    let report = |command: &str| -> Value {
        let output = repository.0.run(&[command, "--world", world, "--format=json"]);
        serde_json::from_str(&output.out).unwrap_or_else(|_| panic!("{}", output.describe()))
    };
    assert_eq!(report("databases")["databases"].as_array().unwrap().len(), 2);
    let backups = report("backups");
    assert_eq!(backups["summary"]["databases"], 2, "{backups}");
    for database in backups["databases"].as_array().unwrap() {
        assert_eq!(
            database.to_string().contains("* * *"),
            database["cluster"] == "staging",
            "{database}"
        );
    }
    assert_output(&repository.0.run(&["risks", "--world", world]), 1, &["shop/orders in prod\n"]);
}

#[test]
fn database_of_a_chart_is_found_by_the_name_of_its_workload() {
    let repository = repository(&release(&json!({})));
    assert_output(
        &repository.0.run(&["risks", "shop/orders-postgresql", "--world=."]),
        0,
        &["databases: 1;"],
    );
}

#[test]
fn gate_compares_the_enforcement_that_applies_to_deletions() {
    let inherited = policy(&json!({"deletions": {"require": "Backup"}}));
    let with = |of_policy: &str, own: &str| {
        policy(
            &json!({"enforcement": of_policy, "deletions": {"require": "Backup", "enforcement": own}}),
        )
    };
    let repository = repository(&database("orders"));
    repository.write("policy.yaml", &with("Audit", "Deny")).commit();
    assert_fails_for(
        &check(repository.write("policy.yaml", &with("Deny", "Audit"))),
        "PolicyWeakened",
    );
    assert_output(&check(repository.write("policy.yaml", &inherited)), 0, &[]);
}

#[test]
fn policy_that_is_no_longer_deployed_fails() {
    let guard = policy(&json!({"limits": {"maxPods": 1}}));
    let repository = repository(&database("orders"));
    repository.write("apps/policy.yaml", &guard).commit();
    repository.remove("apps/policy.yaml").write("policy.yaml", &guard);
    assert_fails_for(&check(&repository), "PolicyWeakened");
    repository.remove("policy.yaml").write("apps/moved.yaml", &guard);
    assert_output(&check(&repository), 0, &["0 denied"]);
    assert_output(&check(repository.remove("apps/moved.yaml")), 1, &["1 denied"]);
}

#[test]
#[ignore = "needs kubectl"]
fn patch_that_weakens_a_policy_of_the_project_fails() {
    let guard = policy(&json!({"enforcement": "Deny", "limits": {"maxPods": 1}}));
    let repository = repository(&database("orders"));
    repository.write(".firebreak.yaml", &json!({"policies": ["apps/policy.yaml"]}));
    repository.write("apps/policy.yaml", &guard).commit();
    let patch = json!({"target": {"kind": "BlastRadiusPolicy"},
        "patch": "- {op: replace, path: /spec/enforcement, value: Audit}"});
    repository.write("clusters/sync.yaml", &flux("apps", &json!({"patches": [patch]})));
    assert_fails_for(&check(&repository), "PolicyWeakened");
}

#[test]
fn change_cannot_exclude_itself() {
    let repository = repository(&database("orders"));
    repository.write(".firebreak.yaml", &json!({"exclude": ["kill.yaml", DATABASE_FILE]}));
    assert_output(&check(&repository), 1, &["now excludes apps/orders.yaml"]);
    repository.write("apps/kill.yaml", &kill("kill", "orders")).remove(DATABASE_FILE);
    assert_output(&check(&repository), 1, &["PolicyWeakened", "apps/kill.yaml", DATABASE_FILE]);
    repository.commit();
    assert_output(&check(repository.remove("apps/kill.yaml")), 0, &["0 denied"]);
}

#[test]
fn change_cannot_narrow_the_paths_around_itself() {
    let repository = repository(&database("orders"));
    let check = || repository.0.run(&["check", "--base=HEAD", "--now", NOW]);
    let unrelated = in_shop("v1", "ConfigMap", "unrelated", &json!({}));
    repository.write("other/settings.yaml", &unrelated);
    repository.write(".firebreak.yaml", &json!({"paths": ["other", DATABASE_FILE]})).commit();
    repository
        .write(".firebreak.yaml", &json!({"paths": ["other"], "relaxedBecause": "it has moved"}));
    assert_output(&check(), 0, &["0 denied"]);
    repository.write("apps/kill.yaml", &kill("kill", "orders"));
    assert_fails_for(&check(), "shop/kill");
    repository.remove("apps/kill.yaml").remove(DATABASE_FILE);
    assert_fails_for(&check(), "shop/orders");
}

#[test]
fn change_cannot_choose_laxer_policies_for_itself() {
    let repository = repository(&database("orders"));
    let limited = |pods: u32| policy(&json!({"limits": {"maxPods": pods}}));
    repository.write("apps/strict/policy.yaml", &limited(1)).write("lax/policy.yaml", &limited(9));
    let project = |policies: &str| json!({"policies": [policies], "exclude": ["lax"]});
    repository.write(".firebreak.yaml", &project("apps/strict")).commit();
    assert_output(&check(&repository), 0, &["0 denied"]);

    // The strict policy is among the checked files, so it still applies.
    repository.write(".firebreak.yaml", &project("lax"));
    let all = merged(kill("kill", "orders"), &json!({"spec": {"mode": "all"}}));
    assert_output(&check(repository.write("apps/kill.yaml", &all)), 1, &["limit maxPods"]);
}

#[test]
fn uninstalling_firebreak_fails_unless_its_reason_was_merged_first() {
    let chart = json!({"chart": {"spec": {"chart": "firebreak"}}});
    let installation = merged(release(&chart), &json!({"metadata": {"name": "firebreak"}}));
    let repository = repository(&database("orders"));
    repository.write("apps/firebreak.yaml", &installation).commit();
    repository.remove("apps/firebreak.yaml");
    assert_output(&check(&repository), 1, &["PolicyWeakened", "uninstalls firebreak"]);
    assert_output(&check(repository.write("apps/moved.yaml", &installation)), 0, &["0 denied"]);
    let reason = json!({"metadata": {"annotations": {"firebreak.dev/relaxed-because": "we move"}}});
    repository.write("apps/moved.yaml", &merged(installation, &reason)).commit();
    assert_output(&check(repository.remove("apps/moved.yaml")), 0, &["uninstalls firebreak"]);
}

#[test]
fn reason_to_uninstall_from_one_cluster_does_not_cover_another() {
    let chart = json!({"chart": {"spec": {"chart": "firebreak"}}});
    let installation = merged(release(&chart), &json!({"metadata": {"name": "firebreak"}}));
    let reason = json!({"metadata": {"annotations": {"firebreak.dev/relaxed-because": "we move"}}});
    let repository = repository(&database("orders"));
    repository
        .write("clusters/staging.yaml", &flux("staging", &json!({})))
        .write("staging/settings.yaml", &in_shop("v1", "ConfigMap", "staging", &json!({})))
        .write("staging/firebreak.yaml", &merged(installation.clone(), &reason))
        .write("apps/firebreak.yaml", &installation)
        .commit();
    assert_output(
        &check(repository.remove("staging/firebreak.yaml")),
        0,
        &["uninstalls firebreak"],
    );
    let both = check(repository.remove("apps/firebreak.yaml"));
    assert_output(&both, 1, &["apps/firebreak.yaml:", "staging/firebreak.yaml:", "\"we move\""]);
}

fn with_reason(object: Value, reason: &str) -> Value {
    merged(object, &json!({"metadata": {"annotations": {"firebreak.dev/relaxed-because": reason}}}))
}

fn webhook_configuration(name: &str) -> Value {
    json!({"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration", "metadata": {"name": name},
        "webhooks": [{"name": "guard.firebreak.dev"}]})
}

#[test]
fn blank_reason_confirms_nothing() {
    let limited = |pods: u32| policy(&json!({"limits": {"maxPods": pods}}));
    for blank in ["", " "] {
        let repository = repository(&database("orders"));
        let installation = with_reason(webhook_configuration("firebreak"), blank);
        repository.write("apps/firebreak.yaml", &installation);
        repository.write("policy.yaml", &limited(1)).commit();
        repository.write("policy.yaml", &with_reason(limited(9), blank));
        assert_output(&check(&repository), 1, &["PolicyWeakened", "maxPods"]);
        repository.write("policy.yaml", &limited(1)).remove("apps/firebreak.yaml");
        assert_output(&check(&repository), 1, &["uninstalls firebreak"]);
    }
}

#[test]
fn removing_a_guard_fails_unless_its_reason_was_merged_first() {
    for (name, finding) in [
        ("firebreak-data", "removes the guard on data"),
        ("firebreak-deletions", "removes the guard on pods"),
    ] {
        let guard = webhook_configuration(name);
        let installation = with_reason(webhook_configuration("firebreak"), "we move");
        let repository = repository(&database("orders"));
        repository.write("apps/firebreak.yaml", &installation);
        repository.write("apps/guard.yaml", &guard).commit();
        assert_output(&check(repository.remove("apps/guard.yaml")), 1, &[finding]);
        assert_output(&check(repository.write("apps/moved.yaml", &guard)), 0, &["0 denied"]);

        // The reason to uninstall covers the guards.
        let uninstalled = check(repository.remove("apps/moved.yaml").remove("apps/firebreak.yaml"));
        assert_output(&uninstalled, 0, &["uninstalls firebreak"]);

        repository.write("apps/firebreak.yaml", &installation);
        repository.write("apps/guard.yaml", &with_reason(guard, "we migrate")).commit();
        assert_output(&check(repository.remove("apps/guard.yaml")), 0, &[finding, "we migrate"]);
    }
}

#[test]
fn configuration_without_webhooks_counts_as_removed() {
    for (name, finding) in
        [("firebreak", "uninstalls firebreak"), ("firebreak-data", "removes the guard on data")]
    {
        let configuration = webhook_configuration(name);
        let repository = repository(&database("orders"));
        repository.write("apps/webhooks.yaml", &configuration).commit();
        repository.write("apps/webhooks.yaml", &merged(configuration, &json!({"webhooks": []})));
        assert_output(&check(&repository), 1, &[finding]);
    }
}

#[test]
fn guard_on_data_needs_both_of_its_configurations() {
    let validating = webhook_configuration("firebreak-data");
    let mutating = merged(validating.clone(), &json!({"kind": "MutatingWebhookConfiguration"}));
    let repository = repository(&database("orders"));
    repository.write("apps/firebreak.yaml", &webhook_configuration("firebreak"));
    repository.write("apps/guard.yaml", &with_reason(validating, "we migrate"));
    repository.write("apps/confirm.yaml", &mutating).commit();
    let finding = "removes the guard on data";
    assert_output(&check(repository.remove("apps/confirm.yaml")), 1, &[finding]);
    assert_output(&check(repository.remove("apps/guard.yaml")), 0, &[finding, "we migrate"]);
}

#[test]
fn uninstalling_from_one_cluster_does_not_hide_the_removed_guard_of_another() {
    let installation = webhook_configuration("firebreak");
    let repository = repository(&database("orders"));
    repository
        .write("clusters/staging.yaml", &flux("staging", &json!({})))
        .write("staging/settings.yaml", &in_shop("v1", "ConfigMap", "staging", &json!({})))
        .write("staging/firebreak.yaml", &with_reason(installation.clone(), "we move"))
        .write("apps/firebreak.yaml", &installation)
        .write("apps/guard.yaml", &webhook_configuration("firebreak-data"))
        .commit();
    repository.remove("staging/firebreak.yaml").remove("apps/guard.yaml");
    assert_output(&check(&repository), 1, &["apps/guard.yaml:", "removes the guard on data"]);
}

#[test]
fn review_takes_the_policies_of_each_revision_from_its_own_project_file() {
    let repository = repository(&database("orders"));
    let limited = |pods: u32| policy(&json!({"limits": {"maxPods": pods}}));
    let common = merged(limited(9), &json!({"metadata": {"name": "common"}}));
    let chaos = merged(kill("kill", "orders"), &json!({"spec": {"mode": "all"}}));
    let project = |own: &str| json!({"policies": ["common", own], "paths": ["apps"]});
    let review =
        |versions: &[&str]| repository.0.run(&[&["review", "--now", NOW], versions].concat());
    repository.write("apps/kill.yaml", &chaos).write("common/policy.yaml", &common);
    repository.write("old/policy.yaml", &limited(1));
    repository.write(".firebreak.yaml", &project("old")).commit();
    repository.remove("old/policy.yaml").write("new/policy.yaml", &limited(9));
    repository.write(".firebreak.yaml", &project("new")).commit();
    assert_output(&review(&["--from=HEAD~"]), 1, &["- MaxPodsExceeded  policy keep"]);
    assert_output(&review(&["--from=HEAD", "--to=HEAD~"]), 0, &["+ MaxPodsExceeded  policy keep"]);

    let only_new = review(&["--from=HEAD~", "--policy=new"]);
    assert_output(&only_new, 1, &["- MaxPodsExceeded  policy keep"]);
    let printed = only_new.describe();
    assert!(printed.contains("may have moved from old/policy.yaml, so"), "{printed}");

    // A policy that is only added is compared with no other file.
    repository.write("added/policy.yaml", &limited(9));
    let added = review(&["--from=HEAD", "--policy=added"]);
    assert!(added.code == Some(0) && !added.describe().contains("moved"), "{}", added.describe());
}

#[test]
fn review_fails_if_the_policies_that_a_revision_had_elsewhere_cannot_be_read() {
    let repository = repository(&database("orders"));
    let limited = policy(&json!({"limits": {"maxPods": 1}}));
    let review = || repository.0.run(&["review", "--from=HEAD", "--fail-on=allowed", "--now", NOW]);
    let add_policies = || {
        repository.write("new/policy.yaml", &limited);
        repository.write(".firebreak.yaml", &json!({"policies": ["new"]}));
    };
    repository.write("apps/kill.yaml", &kill("kill", "orders"));
    repository.write("old/policy.yaml", &policy(&json!({"limits": {"maxPods": "few"}}))).commit();
    repository.remove("old/policy.yaml");
    add_policies();
    let unreadable = review();
    assert_eq!(unreadable.code, Some(2), "{}", unreadable.describe());
    assert!(unreadable.describe().contains("old/policy.yaml"), "{}", unreadable.describe());

    repository.remove("new/policy.yaml").remove(".firebreak.yaml").commit();
    add_policies();
    assert_output(&review(), 0, &[]);
}

#[test]
fn review_finds_the_policies_of_a_revision_that_had_them_elsewhere() {
    let repository = repository(&database("orders"));
    let limited = |pods: u32| policy(&json!({"limits": {"maxPods": pods}}));
    let chaos = merged(kill("kill", "orders"), &json!({"spec": {"mode": "all"}}));
    repository.write("apps/kill.yaml", &chaos).write("old/policy.yaml", &limited(1));
    repository.write(".firebreak.yaml", &json!({"policies": ["old"]})).commit();
    repository.remove("old/policy.yaml").write("new/policy.yaml", &limited(9));
    repository.write(".firebreak.yaml", &json!({"policies": ["new"]}));
    let review = repository.0.run(&["review", "--from=HEAD", "--now", NOW]);
    assert_output(&review, 1, &["- MaxPodsExceeded  policy keep"]);
}

#[test]
fn weakened_policy_names_the_setting() {
    let audit = |keeps: bool| json!({"enforcement": "Audit", "deletions": {"require": "Backup", "keepVolumes": keeps}});
    let limited = |spec: &Value| policy(&merged(json!({"limits": {"maxPods": 1}}), spec));
    for (before, after, setting) in [
        (json!({}), json!({"onBreach": "Report"}), "onBreach"),
        (audit(true), audit(false), "deletions.keepVolumes"),
        (json!({}), json!({"enforcement": "Warn"}), "lowers"),
        (json!({}), json!({"protects": {"databases": ["*"]}}), "narrows"),
    ] {
        let repository = repository(&database("orders"));
        repository.write("policy.yaml", &limited(&before)).commit();
        repository.write("policy.yaml", &limited(&after));
        assert_output(&check(&repository), 1, &["PolicyWeakened", setting]);
    }
}
