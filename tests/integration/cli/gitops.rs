//! `check` and `--world` on the repositories of Flux and Argo CD.

use serde_json::json;

use super::repository::{check_with, real_tool};
use crate::support::command::TempDir;
use crate::support::shop::{LEDGER, assert_output, kill_half, kill_one};

const DATABASE: &str = "apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nmetadata: {name: orders}\nspec: {instances: 3}\n";
const KILL_ANY: &str = "apiVersion: chaos-mesh.org/v1alpha1\nkind: PodChaos\nmetadata: {name: kill, namespace: data}\n\
    spec: {action: pod-kill, mode: one, selector: {labelSelectors: {cnpg.io/cluster: orders}}}\n";

fn flux(namespace: &str) -> String {
    format!(
        "---\napiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {{name: {namespace}}}\n\
         spec: {{path: ./apps/db, targetNamespace: {namespace}}}\n"
    )
}

#[test]
fn object_gets_the_namespace_that_it_is_deployed_into() {
    let argo = "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: db}\n\
        spec: {sources: [{path: apps/db}], destination: {namespace: data}}\n";
    let named = DATABASE.replace("orders}", "orders, namespace: other}");
    for (deployer, database, is_in_data) in [
        (flux("data"), DATABASE, true),
        (flux("data"), &named, true),
        (flux("staging") + &flux("data"), DATABASE, true),
        (flux("staging"), DATABASE, false),
        (flux("data").replace("./apps/db", "./"), DATABASE, false),
        (argo.to_owned(), DATABASE, true),
        (argo.to_owned(), &named, false),
    ] {
        let dir = TempDir::with(&[
            (".git/HEAD", ""),
            ("clusters/db.yaml", &deployer),
            ("apps/db/kustomization.yaml", "resources: [../../base]\n"),
            ("base/kustomization.yaml", "resources: [db.yaml]\n"),
            ("base/db.yaml", database),
            ("kill.yaml", KILL_ANY),
        ]);
        let output = dir.run(&["check", "."]);
        assert_eq!(
            output.out.contains("PrimaryAtRisk"),
            is_in_data,
            "{deployer}{}",
            output.describe()
        );
        // The deployer need not be among the arguments.
        if is_in_data && database == DATABASE {
            assert_output(&dir.run(&["check", "apps", "kill.yaml"]), 1, &["PrimaryAtRisk"]);
        }
    }
}

#[test]
#[ignore = "needs kubectl"]
fn kustomization_loads_files_only_from_inside_the_repository() {
    let dir = TempDir::with(&[
        ("repo/.git/HEAD", ""),
        ("repo/shared/half.yaml", &kill_half()),
        ("repo/shared/ledger.yaml", LEDGER),
        (
            "repo/prod/kustomization.yaml",
            "namespace: payments\nresources: [../shared/half.yaml, ../shared/ledger.yaml]\n",
        ),
        ("repo/leak/kustomization.yaml", "resources: [../../outside.yaml]\n"),
        ("outside.yaml", &kill_one()),
    ]);
    let tools = real_tool("kubectl");
    assert_output(&check_with(&tools, &dir, &["repo/prod"]), 1, &["1 denied"]);
    assert_output(
        &check_with(&tools, &dir, &["repo/leak"]),
        2,
        &["is outside the repository", "0 read"],
    );
}

#[test]
fn chaos_in_the_values_of_a_release_is_judged_or_fails() {
    let check = |values: serde_json::Value| {
        let release = json!({"apiVersion": "helm.toolkit.fluxcd.io/v2", "kind": "HelmRelease",
            "metadata": {"name": "extras"}, "spec": {"values": values}});
        TempDir::with(&[("release.json", &release.to_string()), ("ledger.yaml", LEDGER)])
            .run(&["check", "."])
    };
    let kill_all = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos", "metadata": {"name": "all"},
        "spec": {"action": "pod-kill", "mode": "all", "selector": {"namespaces": ["payments"]}}});
    assert_output(&check(json!({"resources": [kill_all]})), 1, &["1 denied"]);
    assert_output(&check(json!({"templates": [kill_half()]})), 1, &["1 denied"]);
    assert_output(&check(json!({"replicas": 3, "note": "kind: regards"})), 0, &["0 denied"]);
    for unfinished in [
        json!(kill_half().replace("5m", "'{{ .Values.time }}'")),
        json!({"kind": "PodChaos", "spec": {}}),
    ] {
        assert_output(
            &check(json!({"faults": [unfinished]})),
            2,
            &["contains chaos that was not judged"],
        );
    }
}

#[test]
fn ignored_file_is_judged_if_git_tracks_it() {
    let dir = TempDir::with(&[
        (".gitignore", "rendered/\n"),
        ("ledger.yaml", LEDGER),
        ("rendered/half.yaml", &kill_half()),
    ]);
    let git = |arguments: &[&str]| {
        assert!(dir.command("git").args(arguments).output().unwrap().status.success());
    };
    git(&["init"]);
    assert_output(
        &dir.run(&["check", "."]),
        2,
        &["rendered/half.yaml: not judged: it looks like chaos"],
    );
    git(&["add", "--force", "rendered"]);
    assert_output(&dir.run(&["check", "."]), 1, &["1 denied"]);
}

#[test]
fn unrendered_input_is_listed_with_its_cause_and_fix() {
    let dir = TempDir::with(&[
        ("app/kustomization.yaml", "helmCharts: [{name: web}]\n"),
        ("ledger.yaml", LEDGER),
    ]);
    assert_output(&dir.run(&["check", "."]), 2, &["1 not rendered"]);
    let expected = json!([{"file": "./app/kustomization.yaml",
        "cause": "the chart web of its helmCharts is not at hand",
        "fix": "put it in ./app/charts/web"}]);
    assert_eq!(dir.run(&["check", ".", "--format=json"]).json()["unrendered"], expected);
    let sarif = dir.run(&["check", ".", "--format=sarif"]).json();
    let result = &sarif["runs"][0]["results"][0];
    assert!(result["level"] == "error" && result.to_string().contains("helmCharts"), "{result}");
    assert_output(&dir.run(&["check", ".", "--require-rendered"]), 2, &["helmCharts"]);
}

#[test]
fn repository_as_world_keeps_its_databases_and_their_health() {
    let stray = "apiVersion: v1\nkind: Pod\nmetadata: {name: debug}\nspec: {containers: [{name: a, image: busybox}]}\n";
    let dir = TempDir::with(&[
        ("clusters/db.yaml", &flux("data")),
        ("apps/db/kustomization.yaml", "resources: [db.yaml]\n"),
        ("apps/db/db.yaml", DATABASE),
        ("tools/debug.yaml", stray),
        ("tools/template.yaml", "apiVersion: v1\nkind: Service\nmetadata:\n  name: {{ name }}\n"),
        ("plain/base.yaml", LEDGER),
        (
            "plain/patch.yaml",
            "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: ledger, namespace: payments}\nspec: {minReadySeconds: 5}\n",
        ),
    ]);
    assert_output(&dir.run(&["databases", "--world=.", "--namespace=data"]), 0, &["orders", "3/3"]);
    let output = dir.run_with_stdin(&["plan", "-", "--world=plain"], &kill_half());
    assert_output(&output, 0, &["hits 6 of 10", "looks like a patch of plain/base.yaml"]);
}
