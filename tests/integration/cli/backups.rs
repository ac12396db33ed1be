//! Backups in the CLI: the diff of injected defaults, the notice for databases without backups, and
//! the changes that `plan --backup` proposes for existing databases.

use std::fs;
use std::process::Stdio;

use firebreak::backup;
use firebreak::base::yaml;
use serde_json::{Value, json};

use crate::support::command::{CommandOutput, TempDir, firebreak_command};
use crate::support::shop::assert_output;
use crate::support::source::root;
use crate::support::upstream;

const DEFAULTS: &str = "--policy=policies/backup-defaults.yaml";
const DEFAULTS_FOR_ALL: &str = "--policy=policies/backup-defaults-all.yaml";

const CLUSTER: &str = "\
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBCluster
metadata: {name: orders, namespace: shop}
spec:
  crVersion: 1.19.0
  pxc: {size: 3, image: percona/percona-xtradb-cluster:8.4.7-7.1}
";

/// Creates a directory with this database, the example CRDs and the shipped BackupDefaults.
fn database_dir(database: &str) -> TempDir {
    let read = |path: &str| fs::read_to_string(root().join(path)).unwrap();
    TempDir::with(&[
        ("database.yaml", database),
        ("definitions.yaml", &read("examples/databases/definitions.yaml")),
        ("around.yaml", &read("examples/databases/around.yaml")),
        ("policies/a.yaml", &read("policies/backup-defaults.yaml")),
        ("policies/b.yaml", &read("policies/backup-defaults-all.yaml")),
    ])
}

const DIFF_ARGS: [&str; 7] =
    ["check", "database.yaml", "definitions.yaml", "around.yaml", "--policy", "policies", "-odiff"];

fn run_in_repo(arguments: &[&str]) -> CommandOutput {
    let mut command = firebreak_command(arguments);
    command.current_dir(root()).output().unwrap().into()
}

#[test]
fn diff_shows_additions_and_skip_reasons() {
    let ended =
        run_in_repo(&["check", "examples/databases", DEFAULTS, DEFAULTS_FOR_ALL, "-o", "diff"]);
    let file = "examples/databases/percona-xtradb.yaml:4";
    let expected = [
        &*format!(
            "{file}: PerconaXtraDBCluster databases/orders gets backups from BackupDefaults default\n"
        ),
        "  warning: spec.backup.image: added, because the operator rejects a cluster without it\n",
        "  assumed: Secret databases/percona-backup-minio-credentials exists\n",
        &*format!("--- {file}\n+++ with BackupDefaults default\n@@ -1,9 +1,55 @@\n"),
        "+  backup:\n+    allowParallel: false\n",
        "+++ ScheduledBackup databases/accounts-fb-daily\n",
        "+++ PhysicalBackup databases/invoices-fb-weekly\n",
        "PerconaServerMySQL databases/scratch is unchanged: the database has opted out of backup defaults\n",
        "PerconaXtraDBCluster databases/archive is unchanged: there is nothing to add\n",
    ];
    assert_output(&ended, 0, &expected);
    let removed = ended.out.lines().find(|it| it.starts_with('-') && !it.starts_with("---"));
    assert_eq!(removed, None, "the diff must not remove lines");
}

#[test]
fn diff_exits_1_on_denial() {
    let chaos = "examples/pake/pod-kill-api-50.yaml";
    let policy = [DEFAULTS, DEFAULTS_FOR_ALL, "-o", "diff", "--world", "examples/world"];
    let ended = run_in_repo(&[&["check", chaos, "examples/databases"], &policy[..]].concat());
    assert_output(&ended, 1, &["is denied\n", "+  backup:\n"]);
}

#[test]
fn known_operator_gets_its_defaults_without_its_crd() {
    let dir = database_dir(CLUSTER);
    let ended = dir.run(&["check", "database.yaml", "--policy", "policies", "-o", "diff"]);
    assert_output(&ended, 0, &["+  backup:\n", "assumed: the operator's CRD is a current one"]);
}

#[test]
fn secret_in_manifests_is_checked_for_required_keys() {
    let dir = database_dir(CLUSTER);
    assert_output(
        &dir.run(&DIFF_ARGS),
        0,
        &["+  backup:\n", "  assumed: Secret shop/percona-backup-minio-credentials exists\n"],
    );
    let secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: percona-backup-minio-credentials, namespace: shop}\n\
                  stringData: {AWS_ACCESS_KEY_ID: hunter2}\n";
    dir.add("policies/c.yaml", secret);
    dir.add("around.yaml", secret);
    let ended = dir.run(&DIFF_ARGS);
    assert_output(
        &ended,
        0,
        &[
            "Secret shop/percona-backup-minio-credentials has no key AWS_SECRET_ACCESS_KEY; no backups are added\n",
        ],
    );
    assert!(!ended.describe().contains("hunter2"), "{}", ended.describe());
}

#[test]
fn database_without_backups_is_reported_but_not_denied() {
    let dir = database_dir(CLUSTER);
    let ended = dir.run(&["check", "database.yaml"]);
    let notice = "database.yaml:1: PerconaXtraDBCluster shop/orders has no backups: spec.backup is missing; \
     no BackupDefaults apply to this database\n";
    assert_output(&ended, 0, &[notice]);
    let ended = dir.run(&DIFF_ARGS[..6]);
    let notice = "has no backups: spec.backup is missing; BackupDefaults default would add them\n";
    assert_output(&ended, 0, &[notice]);
    let report = dir.run(&[&DIFF_ARGS[..6], &["-o", "json"]].concat()).json();
    let expected = json!([{
        "source": {"file": "database.yaml", "line": 1},
        "object": {"apiVersion": "pxc.percona.com/v1", "kind": "PerconaXtraDBCluster",
            "namespace": "shop", "name": "orders"},
        "reason": "spec.backup is missing", "defaults": "default", "left": "",
    }]);
    assert_eq!(report["unprotected"], expected);
}

#[test]
fn empty_schedule_list_is_reported_as_still_unprotected() {
    let dir = database_dir(&format!("{CLUSTER}  backup: {{schedule: []}}\n"));
    let ended = dir.run(&DIFF_ARGS[..6]);
    let expected = "PerconaXtraDBCluster shop/orders has no backups: spec.backup.schedule has no entry; the \
     added settings would not take any backups\n";
    assert_output(&ended, 0, &[expected]);
    let report = dir.run(&[&DIFF_ARGS[..6], &["-o", "json"]].concat()).json();
    assert_eq!(report["unprotected"][0]["defaults"], Value::Null);
    let expected = "PerconaXtraDBCluster shop/orders still has no backups with BackupDefaults default: \
     spec.backup.schedule has no entry\n";
    assert_output(&dir.run(&DIFF_ARGS), 0, &[expected, "+    image: "]);
}

#[test]
fn invalid_backup_defaults_exit_2_and_name_the_field() {
    let dir = database_dir(CLUSTER);
    let broken = fs::read_to_string(root().join("policies/backup-defaults.yaml")).unwrap();
    dir.add("policies/a.yaml", &broken.replace("0 2 * * *", "@every 6h"));
    let ended = dir.run(&DIFF_ARGS);
    assert_eq!(ended.code, Some(2), "{}", ended.describe());
    let expected = "invalid BackupDefaults:\n  policies/a.yaml:22:28: BackupDefaults default: spec.schedules[0].schedule: \"@every 6h\"";
    assert!(ended.err.contains(expected), "{}", ended.describe());
}

const PLAN_BACKUP_ARGS: [&str; 7] = [
    "plan",
    "--backup",
    "database.yaml",
    "definitions.yaml",
    "around.yaml",
    "--backup-defaults",
    "policies",
];

#[test]
fn backup_plan_text_output() {
    let clusters = CLUSTER.replace("1.19.0", "1.17.0").replace(":8.4.7", ":8.0.41");
    let ended = database_dir(&clusters).run(&PLAN_BACKUP_ARGS);
    let expected = "\
database.yaml:1: PerconaXtraDBCluster shop/orders has no backups: spec.backup is missing
  BackupDefaults default would add the following; its operator will not restart it
  warning: spec.backup.image: added, because the operator rejects a cluster without it
  warning: spec.backup.schedule: using keep, because this release does not support retention
  warning: spec.backup.schedule: keep also deletes the backup data; this operator cannot honor storage.deleteData: false
  warning: the manifest has no UID to make the backup path unique: replace YYYYMMDD-xxxxxxxx with a value that no database has used
  assumed: Secret shop/percona-backup-minio-credentials exists

    metadata:
      annotations:
        firebreak.dev/backup-injected: \"{\\\"added\\\":[\\\"/spec/backup\\\"],\\\"generation\\\":0,\\\"policy\\\":\\\"default\\\",\\\"stamp\\\":\\\"YYYYMMDD-xxxxxxxx\\\"}\"
    spec:
      backup:
        allowParallel: false
";
    assert_output(&ended, 0, &[expected, "\n1 read: 1 can have backups added\n"]);
    let command = "\nkubectl patch perconaxtradbclusters.pxc.percona.com orders --namespace shop --field-manager firebreak --type merge --patch '{\"metadata\"";
    assert_output(&ended, 0, &[command]);
    assert_eq!(ended.out, database_dir(&clusters).run(&PLAN_BACKUP_ARGS).out);
}

/// Applies a JSON merge patch.
fn apply_merge_patch(into: &mut Value, patch: &Value) {
    let Some(patch) = patch.as_object() else {
        *into = patch.clone();
        return;
    };
    if !into.is_object() {
        *into = json!({});
    }
    for (key, value) in patch {
        apply_merge_patch(&mut into[key], value);
    }
}

#[test]
fn applied_backup_plan_leaves_nothing_to_propose() {
    let databases = [
        "percona-xtradb",
        "percona-mysql",
        "percona-mongodb",
        "cloudnative-pg",
        "percona-postgresql",
        "zalando",
        "innodbcluster",
        "mariadb",
    ];
    for name in databases {
        let path = root().join(format!("examples/databases/{name}.yaml"));
        let text = fs::read_to_string(path).unwrap();
        let json = ["--format", "json"];
        let report = database_dir(&text).run(&[&PLAN_BACKUP_ARGS[..], &json].concat()).json();
        let offered = &report["results"][0];
        let mut database = yaml::read(&text, yaml::MAX_DOCUMENT_BYTES).remove(0).unwrap().value;
        let command = offered["commands"][0].as_str().unwrap();
        if let Some((_, patch)) = command.split_once("--patch '") {
            let patch: Value = serde_json::from_str(patch.strip_suffix('\'').unwrap()).unwrap();
            assert_eq!(patch, offered["patch"], "{name}");
            apply_merge_patch(&mut database, &patch);
        }
        let companions = offered["companions"].as_array().unwrap();
        let all: Vec<String> =
            companions.iter().chain([&database]).map(|it| format!("---\n{it}\n")).collect();
        let report =
            database_dir(&all.concat()).run(&[&PLAN_BACKUP_ARGS[..], &json].concat()).json();
        assert_eq!(report["summary"]["complete"], 1, "{name}: {report:#}");
        assert_eq!(report["results"][0]["unprotected"], Value::Null, "{name}");
    }
}

#[test]
fn backup_plan_reports_restarts_and_settings_that_are_hard_to_remove() {
    let ended =
        run_in_repo(&["plan", "--backup", "examples/databases", DEFAULTS, DEFAULTS_FOR_ALL]);
    let restarts = "its operator will RESTART it, so choose a suitable time\n";
    let permanent = "the operator stops reconciling the database until you authorize that";
    assert_output(
        &ended,
        0,
        &[
            restarts,
            permanent,
            "\nkubectl apply --server-side --filename - <<'EOF'\napiVersion: k8s.mariadb.com/v1alpha1\n",
        ],
    );
    let counts = "11 read: 9 can have backups added, 1 already backed up, 1 left unchanged\n";
    assert_output(&ended, 0, &[counts]);
}

#[test]
fn backup_plan_without_paths_uses_databases_of_the_world() {
    let dir = database_dir(CLUSTER);
    let ended = dir.run(&["plan", "--backup", "--world", "."]);
    assert_output(
        &ended,
        0,
        &["database.yaml:1: PerconaXtraDBCluster shop/orders has no backups", "kubectl patch"],
    );
    assert_eq!(dir.run(&["plan", "--backup"]).code, Some(2));
    assert_eq!(dir.run(&["plan"]).code, Some(2));
}

#[test]
fn proposed_kubectl_command_is_shell_quoted() {
    let with_metacharacters = CLUSTER.replace("spec:\n", "spec:\n  \"it's $(x)\": 1\n");
    let dir = database_dir(&with_metacharacters);
    let report = dir.run(&[&PLAN_BACKUP_ARGS[..], &["--format", "json"]].concat()).json();
    let command = report["results"][0]["commands"][0].as_str().unwrap();
    let script = format!("kubectl() {{ for last; do :; done; printf %s \"$last\"; }}\n{command}\n");
    let output = dir.command("sh").args(["-c", &script]).stderr(Stdio::inherit()).output().unwrap();
    let patch: Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(patch, report["results"][0]["patch"]);
}

#[test]
fn demo_shows_backup_injection() {
    let ended = run_in_repo(&["demo", "--all"]);
    let expected = "examples/databases/percona-xtradb.yaml:4: PerconaXtraDBCluster databases/orders gets backups from BackupDefaults default\n";
    assert_output(
        &ended,
        0,
        &["response of /mutate over HTTPS", expected, "+  backup:\n", "+    image: "],
    );
}

#[test]
#[ignore = "needs upstream"]
fn resource_of_each_kind_matches_its_crd_name() {
    let mut text = String::new();
    for dir in fs::read_dir(upstream::require()).unwrap() {
        for file in fs::read_dir(dir.unwrap().path().join("crds")).into_iter().flatten() {
            text.push_str(&fs::read_to_string(file.unwrap().path()).unwrap_or_default());
        }
    }
    for kind in backup::kinds() {
        let name = format!("name: {}\n", kind.resource());
        assert!(text.contains(&name), "{name}");
    }
}

#[test]
fn defaults_select_a_namespace_by_name_although_its_manifest_has_no_labels() {
    let defaults = fs::read_to_string(root().join("policies/backup-defaults.yaml")).unwrap();
    let manifests =
        format!("{CLUSTER}---\n{{apiVersion: v1, kind: Namespace, metadata: {{name: shop}}}}\n");
    for (namespace, is_selected) in [("shop", true), ("other", false)] {
        let selected = format!("  appliesTo:\n    namespaces: [{namespace}]\n");
        let defaults = defaults.replace("  appliesTo:\n", &selected);
        let dir = TempDir::with(&[("db.yaml", &manifests), ("defaults.yaml", &defaults)]);
        let output = dir.run(&["plan", "--backup", "db.yaml", "--policy=defaults.yaml"]);
        assert_output(&output, 0, &["shop/orders has no backups"]);
        let is_left_out = output.out.contains("no BackupDefaults apply");
        assert_ne!(is_selected, is_left_out, "{}", output.describe());
    }
}
