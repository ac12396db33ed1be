//! The gate compares rendered output, and says what it could not read.

use serde_json::{Value, json};

use super::{DATABASE_FILE, Repository, assert_lacks, assert_output, assert_passes, database};
use super::{flux, gate, in_shop, repository};
use crate::support::command::{CommandOutput, TempDir, binary};
use crate::support::objects::{list_of, merged};
use crate::support::source::source;

const HELMFILE: &str =
    "releases:\n  - {name: orders, chart: bitnami/postgresql, version: 15.5.38}\n";

pub(super) fn with_version(name: &str, version: &str) -> Value {
    let image = format!("ghcr.io/cloudnative-pg/postgresql:{version}");
    merged(database(name), &json!({"spec": {"imageName": image}}))
}

fn settings() -> Value {
    in_shop("v1", "ConfigMap", "settings", &json!({}))
}

#[test]
fn standard_input_is_compared_with_a_file_outside_any_repository() {
    let before = list_of(&[with_version("orders", "16.4"), settings()]).to_string();
    let dir = TempDir::with(&[("before.yaml", &before)]);
    let compare = |after: &[Value]| {
        dir.run_with_stdin(&["check", "-", "--base", "before.yaml"], &list_of(after).to_string())
    };

    let unchanged = compare(&[with_version("orders", "16.5"), settings()]);
    assert_output(&unchanged, 0, &["compared with before.yaml (databases: 1 before, 1 after;"]);
    assert_output(
        &compare(&[with_version("orders", "17.0"), settings()]),
        1,
        &["MajorVersionChanged"],
    );
    assert_output(&compare(&[settings()]), 1, &["before.yaml:1: Cluster shop/orders is denied"]);
}

#[test]
fn base_that_failed_to_render_is_an_error() {
    let after = database("orders").to_string();
    let dir = TempDir::with(&[
        ("empty.yaml", ""),
        ("cut.yaml", "apiVersion: v1\nkind: ["),
        ("after.yaml", &after),
    ]);

    for base in ["empty.yaml", "cut.yaml", "missing.yaml"] {
        assert_output(&dir.run(&["check", "after.yaml", "--base", base]), 2, &["--base", base]);
    }
}

#[test]
fn directories_are_compared_cluster_by_cluster() {
    let [old, new] = ["16.4", "17.0"].map(|version| with_version("orders", version).to_string());
    let dir = TempDir::with(&[
        ("before/dev/db.yaml", &new),
        ("before/prod/db.yaml", &old),
        ("after/dev/db.yaml", &new),
        ("after/prod/db.yaml", &old),
    ]);
    let compare = || dir.run(&["check", "after", "--base", "before"]);
    assert_output(&compare(), 0, &["databases: 2 before, 2 after"]);

    dir.add("after/prod/db.yaml", &new);
    assert_output(&compare(), 1, &["after/prod/db.yaml:1: Cluster shop/orders is denied"]);
    assert_output(
        &dir.run(&["check", ".", "--base", "before"]),
        2,
        &["inside the checked directory"],
    );
}

#[test]
fn revision_wins_over_a_directory_of_its_name() {
    let repository = repository();
    repository.git(&["branch", "apps"]);
    repository.remove(DATABASE_FILE);

    assert_output(&repository.0.run(&["check", "--base", "apps"]), 1, &["DeletionUnconfirmed"]);
}

#[test]
fn change_to_the_inputs_of_another_tool_does_not_pass_if_they_name_a_database() {
    for (file, values, tool) in [
        ("deploy/helmfile.yaml", "deploy/values/orders.yaml.gotmpl", "helmfile"),
        ("deploy/helmfile.d/10-data.yaml.gotmpl", "deploy/values.yaml", "helmfile"),
        ("deploy/fleet.yaml", "deploy/values.yaml", "Fleet"),
        ("deploy/main.jsonnet", "deploy/lib/db.libsonnet", "jsonnet"),
    ] {
        let repository = repository();
        repository.0.add(file, HELMFILE);
        repository.0.add(values, "size: 1\n");
        repository.commit();
        let cause = format!("firebreak does not render {tool}");
        assert_output(&repository.0.run(&["check"]), 2, &[&cause]);

        repository.0.add("deploy/README.md", "More words.\n");
        assert_output(&gate(&repository), 0, &["not rendered, and untouched by the change (1)"]);

        repository.0.add(values, "size: 2\n");
        assert_output(&gate(&repository), 2, &["the change touches this", &cause]);
        assert_output(&gate(repository.remove(values)), 2, &["the change touches this"]);

        repository.0.add(file, "releases: []\n");
        assert_output(&gate(&repository), 2, &["the change touches this"]);
        assert_output(&gate(repository.remove(file)), 2, &["the change removes this"]);
    }
}

#[test]
fn inputs_of_another_tool_that_name_no_database_are_only_listed() {
    let repository = Repository::with(&[(DATABASE_FILE, &database("orders"))]);
    repository.0.add("dns/fleet.yaml", "helm: {chart: external-dns, version: 1.0.0}\n");
    repository.commit();

    repository.0.add("dns/fleet.yaml", "helm: {chart: external-dns, version: 2.0.0}\n");
    assert_output(&repository.check(&[]), 0, &["not rendered, but naming no database (1)"]);
}

/// A repository, and the lines that `init` has printed for it.
struct Pipeline {
    repository: Repository,
    lines: String,
}

impl Pipeline {
    /// These stand in for the renderers, and print a file of the revision.
    const RENDERERS: &str = r#"
        helmfile() { cat "$(dirname "$2")/rendered.txt"; }
        fleet() { cat "$2/rendered.txt"; echo; }
    "#;

    fn of(files: &[(&str, &str)]) -> Self {
        let repository = Repository::with(&[]);
        repository.remove("policy.yaml");
        for (file, text) in files {
            repository.0.add(file, text);
        }
        repository.git(&["branch", "--move", "--force", "main"]);
        let printed = repository.0.run(&["init"]).out;
        repository.commit();

        let lines: Vec<&str> = printed.lines().filter_map(|line| line.strip_prefix("  ")).collect();
        Self { repository, lines: lines.join("\n") }
    }

    /// Runs the lines in a clone that a shell command has changed.
    fn run_after(&self, edit: &str) -> CommandOutput {
        let script = [
            r#"export TMPDIR=$PWD; git clone --quiet "$1" work && cd work && eval "$3""#,
            r#"program=$2; firebreak() { "$program" "$@"; }"#,
            Self::RENDERERS,
            &self.lines,
        ];

        let outer = TempDir::with(&[]);
        let mut shell = outer.command("sh");
        shell.args(["-c", &script.join("\n"), "sh"]);
        shell.arg(self.repository.0.path()).arg(binary()).arg(edit);
        shell.output().unwrap().into()
    }
}

#[test]
fn lines_that_init_prints_for_helmfile_catch_the_removal_of_a_release() {
    let pipeline = Pipeline::of(&[
        ("deploy/helmfile.yaml", HELMFILE),
        ("deploy/rendered.txt", &list_of(&[database("orders"), settings()]).to_string()),
        ("plain/db.yaml", &database("sales").to_string()),
    ]);
    let in_guide = pipeline.lines.replace(" main", " origin/main").replace("deploy/", "");
    assert!(source("docs/guides/ci.md").text.contains(&in_guide), "{in_guide}");

    assert_output(&pipeline.run_after("true"), 0, &["databases: 1 before, 1 after"]);
    assert_output(&pipeline.run_after("echo '# More.' >> deploy/helmfile.yaml"), 0, &[]);

    let removal = format!("echo '{}' > deploy/rendered.txt", settings());
    assert_output(&pipeline.run_after(&removal), 1, &["Cluster shop/orders is denied"]);

    // The renderer prints neither of these.
    assert_output(&pipeline.run_after("rm plain/db.yaml"), 1, &["Cluster shop/sales is denied"]);
    let another = pipeline.run_after("mkdir more; cp deploy/helmfile.yaml more");
    assert_output(&another, 2, &["more/helmfile.yaml", "does not render helmfile"]);
}

#[test]
fn lines_that_init_prints_for_fleet_follow_the_bundles() {
    let bundle = "helm: {chart: postgresql}\n";
    let pipeline = Pipeline::of(&[
        ("orders/fleet.yaml", bundle),
        ("orders/rendered.txt", &database("orders").to_string()),
    ]);
    assert_output(&pipeline.run_after("git mv orders 'new place'"), 0, &["1 before, 1 after"]);

    pipeline.repository.0.add("sales/fleet.yaml", bundle);
    pipeline.repository.0.add("sales/rendered.txt", &database("sales").to_string());
    pipeline.repository.commit();
    assert_output(&pipeline.run_after("git rm -r sales"), 1, &["Cluster shop/sales is denied"]);
}
fn release(chart: &str, version: &str, values: &Value) -> Value {
    let spec = json!({"chart": {"spec": {"chart": chart, "version": version}}, "values": values});
    in_shop("helm.toolkit.fluxcd.io/v2", "HelmRelease", "orders", &json!({"spec": spec}))
}

fn upgrade(before: &[Value], after: &[Value]) -> CommandOutput {
    let repository = Repository::with(&[
        ("sync.yaml", &flux("apps", &json!({}))),
        ("apps/db.yaml", &list_of(before)),
    ]);
    repository.write("apps/db.yaml", &list_of(after)).check(&[])
}

#[test]
fn new_version_of_an_unrendered_chart_with_a_database_is_never_silent() {
    let none = json!({});
    let keycloak =
        upgrade(&[release("keycloak", "22.2.6", &none)], &[release("keycloak", "23.0.0", &none)]);
    assert_output(&keycloak, 0, &["moves the chart keycloak from version 22.2.6 to 23.0.0"]);

    let without_database =
        upgrade(&[release("podinfo", "6.0.0", &none)], &[release("podinfo", "7.0.0", &none)]);
    assert_passes(&without_database);
    assert_lacks(&without_database, "moves the chart");
}

#[test]
fn major_version_is_found_in_the_source_of_a_chart_and_in_its_values() {
    let by_reference = json!({"spec": {"chartRef": {"kind": "OCIRepository", "name": "chart"}}});
    let by_reference = in_shop("helm.toolkit.fluxcd.io/v2", "HelmRelease", "orders", &by_reference);
    let with_tag = |tag: &str| {
        let spec = json!({"url": "oci://registry-1.docker.io/bitnamicharts/postgresql", "ref": {"tag": tag}});
        let source = in_shop(
            "source.toolkit.fluxcd.io/v1",
            "OCIRepository",
            "chart",
            &json!({"spec": spec}),
        );
        [by_reference.clone(), source]
    };
    assert_output(&upgrade(&with_tag("15.5.38"), &with_tag("16.0.0")), 1, &["MajorVersionChanged"]);

    let with_value =
        |version: &str| [release("cluster", "0.3.1", &json!({"version": {"postgresql": version}}))];
    assert_output(&upgrade(&with_value("16"), &with_value("17")), 1, &["MajorVersionChanged"]);
}

#[test]
fn conflicting_fixtures_beyond_the_limit_are_refused_by_name() {
    let definitions: Vec<Value> =
        (0..33).map(|minor| with_version("orders", &format!("16.{minor}"))).collect();
    let dir = TempDir::with(&[("tests/all.yaml", &list_of(&definitions).to_string())]);
    assert_output(
        &dir.run(&["check", "."]),
        2,
        &["33 differing definitions", "limit is 32", "tests/all.yaml"],
    );

    dir.add("tests/all.yaml", &list_of(&definitions[1..]).to_string());
    assert_output(&dir.run(&["check", "."]), 0, &[]);
}

/// Returns a repository with 101 clusters, so that each shared object needs 100 copies.
fn clusters_that_share(count: usize) -> TempDir {
    let shared: Vec<Value> = (0..count)
        .map(|number| in_shop("v1", "ConfigMap", &format!("c{number}"), &json!({})))
        .collect();

    let dir = TempDir::with(&[("shared.yaml", &list_of(&shared).to_string())]);
    for number in 0..101 {
        dir.add(&format!("site-{number}/db.yaml"), &database("orders").to_string());
    }
    dir
}

#[test]
fn clusters_that_share_too_much_are_refused_by_name() {
    let output = clusters_that_share(2_001).run(&["check", "."]);
    assert_output(&output, 2, &["101 clusters: site-0", "200100 copies", "the limit is 200000"]);
}

mod long {
    use super::{assert_output, clusters_that_share};

    #[test]
    fn clusters_that_share_as_much_as_the_limit_are_checked() {
        assert_output(&clusters_that_share(2_000).run(&["check", "."]), 0, &["0 denied"]);
    }
}

#[test]
fn init_prints_a_renderer_for_each_tool_that_it_finds() {
    let with_plugin = "kind: Application\nspec:\n  source:\n    plugin:\n      name: sops\n";
    for (file, text, command) in [
        ("db/fleet.yaml", "helm: {chart: postgresql}\n", "fleet test"),
        ("main.jsonnet", "[]\n", "jsonnet --yaml-stream --jpath vendor main.jsonnet"),
        ("release.yaml", "kind: HelmRelease\n", "flux-local build all"),
        ("set.yaml", "kind: ApplicationSet\n", "argocd app manifests"),
        ("app.yaml", with_plugin, "does not render the plugins of Argo CD"),
    ] {
        let printed = TempDir::with(&[(file, text)]).run(&["init"]);
        assert_output(&printed, 0, &[command, r#"--base "$out/before.yaml""#]);
    }
}

#[test]
fn cluster_of_an_unknown_operator_is_a_database_if_its_group_names_an_engine() {
    let cluster = in_shop(
        "postgresql.k8s.enterprisedb.io/v1",
        "Cluster",
        "orders",
        &json!({"spec": {"instances": 3}}),
    );
    assert_output(
        &upgrade(&[cluster, database("sales")], &[database("sales")]),
        1,
        &["it holds a postgresql database"],
    );

    let of_machines = in_shop("cluster.x-k8s.io/v1beta1", "Cluster", "edge", &json!({"spec": {}}));
    assert_passes(&upgrade(&[of_machines, database("sales")], &[database("sales")]));
}

#[test]
fn changed_store_that_is_not_recognized_is_named() {
    let workload = |api_version: &str, image: &str, declaration: &Value| {
        let volume = json!({"name": "data", "persistentVolumeClaim": {"claimName": "data"}});
        let pod = json!({"containers": [{"name": "main", "image": image}], "volumes": [volume]});
        let metadata = json!({"annotations": {"firebreak.dev/database": declaration}});
        let fields = json!({"metadata": metadata, "spec": {"template": {"spec": pod}}});
        in_shop(api_version, "Deployment", "store", &fields)
    };
    let named = "not recognized as databases (1): Deployment shop/store";

    // Kubernetes no longer serves the second API, so not even a known image is recognized in it.
    for (api_version, image) in [("apps/v1", "acme/ledger"), ("extensions/v1beta1", "mysql")] {
        let [old, new] =
            [5, 8].map(|tag| [workload(api_version, &format!("{image}:{tag}"), &Value::Null)]);

        assert_output(&upgrade(&old, &new), 0, &[named]);
        assert_output(&upgrade(&old, &[settings()]), 0, &[named]);
        assert_lacks(&upgrade(&old, &old), "not recognized");
    }

    let of_operator = |size: &str| {
        [in_shop(
            "acme.example/v1",
            "Ledger",
            "store",
            &json!({"spec": {"storage": {"size": size}}}),
        )]
    };
    assert_output(&upgrade(&of_operator("2Gi"), &of_operator("1Gi")), 0, &["Ledger shop/store"]);

    for (image, declaration) in [("acme/ledger", json!("none")), ("postgres", Value::Null)] {
        let [old, new] = ["16.4", "16.5"]
            .map(|tag| [workload("apps/v1", &format!("{image}:{tag}"), &declaration)]);
        assert_lacks(&upgrade(&old, &new), "not recognized");
    }
}

#[test]
fn changed_persistent_volume_is_named() {
    let volume = |policy: &str| {
        [json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "disk"},
            "spec": {"persistentVolumeReclaimPolicy": policy}})]
    };
    let named = "what a PersistentVolume holds (1): disk";

    assert_output(&upgrade(&volume("Retain"), &volume("Delete")), 0, &[named]);
    assert_output(&upgrade(&volume("Retain"), &[settings()]), 0, &[named]);
    assert_lacks(&upgrade(&volume("Retain"), &volume("Retain")), "PersistentVolume");
}

#[test]
fn settings_of_a_fleet_bundle_bear_on_its_plain_manifests() {
    let repository = Repository::with(&[]);
    repository.0.add("photos/fleet.yaml", "defaultNamespace: photos\n");
    repository.0.add(
        "photos/db.yaml",
        "apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nmetadata: {name: db}\n",
    );
    repository.commit();

    repository.0.add("photos/fleet.yaml", "defaultNamespace: other\n");
    assert_output(&repository.check(&[]), 2, &["the change touches this"]);
}

#[test]
fn rendered_database_without_a_namespace_gets_a_warning() {
    let compare = |object: Value| {
        let dir = TempDir::with(&[("before.yaml", &object.to_string())]);
        dir.run_with_stdin(&["check", "-", "--base=before.yaml"], &object.to_string())
    };

    assert_lacks(&compare(database("orders")), "another namespace");
    let bare = merged(database("orders"), &json!({"metadata": {"namespace": null}}));
    assert_output(
        &compare(bare),
        0,
        &[
            "another namespace, where they would start empty: Cluster orders",
            "another release or cluster",
        ],
    );

    let volume = json!({"name": "data", "persistentVolumeClaim": {"claimName": "data"}});
    let pod =
        json!({"containers": [{"name": "main", "image": "postgres:16"}], "volumes": [volume]});
    let deployment = json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "orders"},
        "spec": {"template": {"spec": pod}}});
    assert_output(&compare(deployment), 0, &["start empty: Deployment orders"]);
}

#[test]
fn database_that_leaves_the_files_is_named_although_its_deployer_keeps_it() {
    let repository = Repository::deployed_by(&flux("apps", &json!({"prune": false})));
    let removal = repository.remove(DATABASE_FILE).check(&[]);
    assert_output(&removal, 0, &["no longer in the files: Cluster shop/orders"]);
}
