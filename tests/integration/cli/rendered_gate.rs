//! `check --base` with the real kustomize and Helm: what one side cannot render is no removal.

use std::process::Command;

use super::repository::real_tool;
use crate::support::command::{CommandOutput, TempDir, binary, firebreak_command};
use crate::support::shop::assert_output;

const APPLICATION: &str = "apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: shop, namespace: argocd}
spec:
  source: {path: shop}
  destination: {namespace: shop}
  syncPolicy: {automated: {prune: true}}
";
const CLUSTER: &str = "apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nmetadata: {name: orders}\nspec: {instances: 3}\n";
const SETTINGS: &str = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n";

fn with_tools(dir: &TempDir, mut command: Command) -> CommandOutput {
    let inherited = std::env::var_os("PATH").unwrap();
    let tools =
        ["kubectl", "helm"].map(real_tool).into_iter().chain(std::env::split_paths(&inherited));
    command.env("PATH", std::env::join_paths(tools).unwrap());
    command.current_dir(dir.path()).output().unwrap().into()
}

fn firebreak(dir: &TempDir, arguments: &[&str]) -> CommandOutput {
    with_tools(dir, firebreak_command(arguments))
}

fn gate(dir: &TempDir) -> CommandOutput {
    firebreak(dir, &["check", ".", "--base=HEAD"])
}

fn shell(dir: &TempDir, script: &str) {
    let mut command = Command::new("sh");
    command.args(["-ec", script]);
    assert_output(&with_tools(dir, command), 0, &[]);
}

fn committed(files: &[(&str, &str)]) -> TempDir {
    let dir = TempDir::with(files);
    shell(
        &dir,
        "git init -q; git add -A; git -c user.name=test -c user.email=test@example.com commit -qm .",
    );
    dir
}

fn wrapper(version: &str) -> String {
    format!(
        "apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies:\n  - {{name: keycloak, version: {version}, repository: 'https://charts.example.com'}}\n"
    )
}

/// Does what `helm dependency build` would, for a chart with this version of PostgreSQL.
fn build_dependency(dir: &TempDir, version: &str, postgres: &str) {
    let image = format!("instances: 3, imageName: 'postgresql:{postgres}'");
    let chart = TempDir::with(&[
        ("Chart.yaml", &format!("apiVersion: v2\nname: keycloak\nversion: {version}\n")),
        ("templates/db.yaml", &CLUSTER.replace("instances: 3", &image)),
    ]);
    shell(
        dir,
        &format!("rm -rf shop/charts; helm package {} -d shop/charts", chart.path().display()),
    );
}

fn wrapper_repository() -> TempDir {
    committed(&[
        (".gitignore", "charts/\n"),
        ("app.yaml", APPLICATION),
        ("shop/Chart.yaml", &wrapper("22.2.6")),
        ("shop/templates/settings.yaml", SETTINGS),
    ])
}

#[test]
#[ignore = "needs kubectl helm"]
fn dependency_that_git_ignores_serves_the_base_too() {
    let dir = wrapper_repository();
    build_dependency(&dir, "22.2.6", "16.4");
    assert_output(&gate(&dir), 0, &["databases: 1 before, 1 after"]);

    dir.add("shop/Chart.yaml", "apiVersion: v2\nname: shop\nversion: 1.0.0\n");
    shell(&dir, "rm -r shop/charts");
    assert_output(&gate(&dir), 1, &["DatabaseRemoved"]);
}

#[test]
#[ignore = "needs kubectl helm"]
fn upgrade_of_a_dependency_is_no_removal_and_fails_once_both_sides_are_rendered() {
    let dir = wrapper_repository();
    let base = wrapper_repository();
    build_dependency(&base, "22.2.6", "16.4");
    dir.add("shop/Chart.yaml", &wrapper("23.0.0"));
    build_dependency(&dir, "23.0.0", "17.0");

    let one_side = gate(&dir).describe();
    assert!(
        one_side.contains("moves the chart keycloak from version 22.2.6 to 23.0.0"),
        "{one_side}"
    );
    assert!(!one_side.contains("DatabaseRemoved"), "{one_side}");

    let both = firebreak(&dir, &["check", ".", "--base", base.path().to_str().unwrap()]);
    assert_output(&both, 1, &["MajorVersionChanged"]);
}

#[test]
#[ignore = "needs kubectl helm"]
fn half_read_chart_gives_no_finding_and_its_removal_does_not_pass() {
    let chart = wrapper("1.0.0").replace("keycloak", "gallery");
    let dir = committed(&[
        ("app.yaml", APPLICATION),
        ("shop/Chart.yaml", &chart),
        ("shop/templates/db.yaml", CLUSTER),
    ]);

    let risks = firebreak(&dir, &["risks", ".", "--all"]).describe();
    assert!(risks.contains("gallery") && !risks.contains("NoBackup"), "{risks}");

    shell(&dir, "rm -r shop");
    assert_output(&gate(&dir), 2, &["the change removes this"]);
}

#[test]
#[ignore = "needs kubectl helm"]
fn repair_of_a_kustomization_is_no_removal() {
    let kustomization = "namespace: shop\nnamePrefix: eu-\nresources: [db.yaml, settings.yaml]\n";
    let backups = "instances: 3, backup: {barmanObjectStore: {destinationPath: 's3://backups'}}}\n---\n\
        apiVersion: postgresql.cnpg.io/v1\nkind: ScheduledBackup\nmetadata: {name: daily}\n\
        spec: {schedule: '0 0 2 * * *', cluster: {name: eu-orders}";
    let dir = committed(&[
        ("shop/kustomization.yaml", kustomization),
        ("shop/db.yaml", &CLUSTER.replace("instances: 3", backups)),
    ]);

    dir.add("shop/settings.yaml", SETTINGS);
    assert_output(&gate(&dir), 0, &["could not be read or rendered at HEAD"]);

    dir.add("shop/db.yaml", &SETTINGS.replace("settings", "other"));
    assert_output(&gate(&dir), 1, &["DeletionUnconfirmed"]);
}

#[test]
#[ignore = "needs kubectl helm"]
fn repair_below_a_deployer_is_no_removal_and_excuses_no_other_rename() {
    let sync = "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: apps}\nspec: {path: apps, prune: true}\n";
    let in_namespace =
        |name: &str, resources: &str| format!("namespace: {name}\nresources: [{resources}]\n");
    let dir = committed(&[
        ("sync.yaml", sync),
        ("apps/kustomization.yaml", "resources: [shop, billing]\n"),
        ("apps/shop/kustomization.yaml", &in_namespace("shop", "db.yaml, misspelled.yaml")),
        ("apps/shop/db.yaml", CLUSTER),
        ("apps/billing/kustomization.yaml", &in_namespace("billing", "db.yaml")),
        ("apps/billing/db.yaml", &CLUSTER.replace("orders", "ledger")),
    ]);

    dir.add("apps/shop/kustomization.yaml", &in_namespace("shop", "db.yaml"));
    let repair = gate(&dir).describe();
    assert!(!repair.contains("is denied"), "{repair}");

    dir.add("apps/billing/db.yaml", &CLUSTER.replace("orders", "ledger-2"));
    assert_output(&gate(&dir), 1, &["Cluster billing/ledger is denied"]);
}

#[test]
#[ignore = "needs kubectl helm"]
fn argo_builds_the_kustomization_of_a_directory_that_also_has_a_chart() {
    let dir = committed(&[
        ("app.yaml", APPLICATION),
        ("shop/Chart.yaml", "apiVersion: v2\nname: pins\nversion: 1.0.0\n"),
        ("shop/kustomization.yaml", "resources: [db.yaml, settings.yaml]\n"),
        ("shop/db.yaml", CLUSTER),
        ("shop/settings.yaml", SETTINGS),
    ]);

    dir.add("shop/kustomization.yaml", "resources: [settings.yaml]\n");
    assert_output(&gate(&dir), 1, &["Cluster shop/orders is denied"]);
}

#[test]
#[ignore = "needs kubectl helm"]
fn lines_that_init_prints_for_a_chart_with_dependencies_catch_a_major_upgrade() {
    let with_postgres = |version: &str| {
        CLUSTER.replace("instances: 3", &format!("instances: 3, imageName: 'postgresql:{version}'"))
    };
    let dir = committed(&[
        (".gitignore", "charts/\nChart.lock\n"),
        ("app.yaml", APPLICATION),
        (
            "shop/Chart.yaml",
            &wrapper("1.0.0").replace("https://charts.example.com", "file://../keycloak"),
        ),
        ("keycloak/Chart.yaml", "apiVersion: v2\nname: keycloak\nversion: 1.0.0\n"),
        ("keycloak/templates/db.yaml", &with_postgres("16.4")),
    ]);
    shell(&dir, "git branch --move --force main");
    let printed = firebreak(&dir, &["init"]).out;
    let lines: Vec<&str> = printed.lines().filter_map(|line| line.strip_prefix("  ")).collect();

    let scratch = TempDir::with(&[]);
    let run_pipeline = || {
        let script = format!("firebreak() {{ \"$0\" \"$@\"; }}\n{}", lines.join("\n"));
        let mut command = Command::new("sh");
        command.args(["-c", &script]).arg(binary()).env("TMPDIR", scratch.path());
        command.env("HELM_REPOSITORY_CONFIG", scratch.path().join("none.yaml"));
        with_tools(&dir, command)
    };
    assert_output(&run_pipeline(), 0, &["databases: 1 before, 1 after"]);

    dir.add("keycloak/templates/db.yaml", &with_postgres("17.0"));
    assert_output(&run_pipeline(), 1, &["MajorVersionChanged"]);

    // The archive is of the change, so it must not serve the base.
    assert_output(&gate(&dir), 1, &["MajorVersionChanged"]);
}
