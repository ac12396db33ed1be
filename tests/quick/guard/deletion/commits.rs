//! `check --base` reports the databases that the sync of a commit would delete.

use serde_json::{Value, json};

use super::world::{CNPG, CONFIRM, NOW, in_shop};
use crate::support::command::{CommandOutput, TempDir};
use crate::support::objects::{annotated, blast_radius_policy, merged};
use crate::support::shop::assert_output;
use crate::support::world::World;

pub(crate) const DATABASE_FILE: &str = "apps/orders.yaml";
const SYNC_FILE: &str = "clusters/sync.yaml";

pub(crate) fn database(name: &str) -> Value {
    in_shop(CNPG, "Cluster", name, &json!({"spec": {"instances": 2}}))
}

pub(crate) fn flux(name: &str, spec: &Value) -> Value {
    let spec = merged(json!({"path": format!("./{name}"), "prune": true}), spec);
    in_shop("kustomize.toolkit.fluxcd.io/v1", "Kustomization", name, &json!({"spec": spec}))
}

fn argo(sync_policy: &Value) -> Value {
    in_shop(
        "argoproj.io/v1alpha1",
        "Application",
        "apps",
        &json!({"spec": {"source": {"path": "apps"}, "syncPolicy": sync_policy}}),
    )
}

/// A repository whose only commit has a deployer, a database and a policy.
pub(crate) struct Repository(pub(crate) TempDir);

impl Repository {
    pub(crate) fn with(files: &[(&str, &Value)]) -> Self {
        // It replaces the built-in policy, which demands a confirmation whatever the data and the backups are.
        let spec =
            json!({"edition": 2027, "deletions": {"require": "Backup", "evenIfDataStays": false}});
        let reason = json!({"firebreak.dev/relaxed-because": "backups are enough"});
        let guard = annotated(blast_radius_policy("baseline", &spec), &reason);
        let settings = in_shop("v1", "ConfigMap", "settings", &json!({}));
        let repository = Self(TempDir::with(&[]));
        for (name, content) in
            [&[("policy.yaml", &guard), ("apps/settings.yaml", &settings)], files].concat()
        {
            repository.write(name, content);
        }
        repository.git(&["init", "--quiet"]);
        repository.commit();
        repository
    }

    pub(crate) fn deployed_by(deployer: &Value) -> Self {
        Self::with(&[(SYNC_FILE, deployer), (DATABASE_FILE, &database("orders"))])
    }

    pub(crate) fn git(&self, arguments: &[&str]) {
        let identity = ["-c", "user.name=test", "-c", "user.email=test@example.com"];
        assert!(self.0.command("git").args(identity).args(arguments).status().unwrap().success());
    }

    pub(crate) fn commit(&self) {
        self.git(&["add", "--all"]);
        self.git(&["commit", "--quiet", "--message=."]);
    }

    pub(crate) fn write(&self, name: &str, content: &Value) -> &Self {
        self.0.add(name, &content.to_string());
        self
    }

    pub(crate) fn remove(&self, name: &str) -> &Self {
        std::fs::remove_file(self.0.path().join(name)).unwrap();
        self
    }

    pub(crate) fn check(&self, flags: &[&str]) -> CommandOutput {
        self.0.run(&[&["check", ".", "--base=HEAD", "--now", NOW], flags].concat())
    }
}

#[test]
fn removal_rename_and_move_are_denied_and_a_moved_file_is_not() {
    let repository = || Repository::deployed_by(&flux("apps", &json!({})));
    assert_output(&repository().check(&[]), 0, &["compared with HEAD", "0 denied"]);
    let removed = [
        "apps/orders.yaml:1: Cluster shop/orders is denied",
        "the commit removes it, and Kustomization shop/apps deletes it",
    ];
    assert_output(&repository().remove(DATABASE_FILE).check(&[]), 1, &removed);
    assert_output(
        &repository().write(DATABASE_FILE, &database("sales")).check(&[]),
        1,
        &["renames it to shop/sales"],
    );
    assert_output(
        &repository()
            .remove(DATABASE_FILE)
            .write("apps/db/pg.yaml", &database("orders"))
            .check(&[]),
        0,
        &["0 denied"],
    );
    let moved = repository();
    moved
        .remove(DATABASE_FILE)
        .write("data/orders.yaml", &database("orders"))
        .write("clusters/data.yaml", &flux("data", &json!({})));
    assert_output(&moved.check(&[]), 1, &["moves it to Kustomization shop/data"]);
    assert_output(
        &repository().remove(SYNC_FILE).check(&[]),
        1,
        &["it is deleted with Kustomization shop/apps"],
    );
}

#[test]
fn both_pieces_of_advice_make_the_removal_pass() {
    let denial =
        Repository::deployed_by(&flux("apps", &json!({}))).remove(DATABASE_FILE).check(&[]).out;
    let advised: Vec<(&str, &str)> =
        denial.split('`').skip(1).step_by(2).filter_map(|code| code.split_once(": ")).collect();
    assert_eq!(advised.len(), 2, "{denial}");
    for (key, value) in advised {
        let repository = Repository::deployed_by(&flux("apps", &json!({})));
        repository
            .write(DATABASE_FILE, &annotated(database("orders"), &json!({key: value})))
            .commit();
        assert_output(
            &repository.remove(DATABASE_FILE).check(&[]),
            0,
            &["Cluster shop/orders is allowed"],
        );
    }
}

#[test]
fn verdict_follows_what_the_deployer_prunes() {
    let finalizer = json!({"metadata": {"finalizers": ["resources-finalizer.argocd.argoproj.io"]}});
    let rows = [
        (flux("apps", &json!({"prune": false})), DATABASE_FILE, 0, "leaves it in the cluster"),
        (
            flux("apps", &json!({"deletionPolicy": "Orphan"})),
            SYNC_FILE,
            0,
            "leaves it in the cluster",
        ),
        (flux("apps", &json!({"deletionPolicy": "Orphan"})), DATABASE_FILE, 1, "deletes it"),
        (
            flux("apps", &json!({"prune": false, "deletionPolicy": "Delete"})),
            SYNC_FILE,
            1,
            "deleted with",
        ),
        (
            argo(&json!({"automated": {"prune": true}})),
            DATABASE_FILE,
            1,
            "Application shop/apps deletes it",
        ),
        (argo(&json!({"automated": {}})), DATABASE_FILE, 1, "once a user prunes"),
        (argo(&json!({"automated": {"prune": true}})), SYNC_FILE, 0, "leaves it in the cluster"),
        (merged(argo(&json!({})), &finalizer), SYNC_FILE, 1, "deleted with Application"),
    ];
    for (deployer, file, code, expected) in rows {
        assert_output(
            &Repository::deployed_by(&deployer).remove(file).check(&[]),
            code,
            &[expected],
        );
    }
}

#[test]
fn removal_from_one_of_two_clusters_is_found() {
    let path = |cluster: &str| json!({"path": format!("./{cluster}")});
    let repository = Repository::with(&[
        ("clusters/a.yaml", &flux("apps", &path("a"))),
        ("clusters/b.yaml", &flux("apps", &path("b"))),
        ("a/orders.yaml", &database("orders")),
        ("b/orders.yaml", &database("orders")),
    ]);
    assert_output(
        &repository
            .write("a/orders.yaml", &in_shop("v1", "ConfigMap", "left", &json!({})))
            .check(&[]),
        1,
        &["a/orders.yaml:1", "1 denied"],
    );
}

#[test]
fn namespace_and_destructive_update_are_found() {
    let namespace = json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}});
    let retention =
        json!({"spec": {"persistentVolumeClaimRetentionPolicy": {"whenScaled": "Delete"}}});
    let world = World::shop([]).with_stateful_set(
        "db",
        1,
        &json!({"app.kubernetes.io/name": "postgresql"}),
        None,
    );
    let set = merged(world.get("StatefulSet", "db"), &retention);
    let repository =
        || Repository::with(&[("apps/namespace.yaml", &namespace), ("apps/db.yaml", &set)]);
    assert_output(
        &repository().remove("apps/namespace.yaml").check(&[]),
        1,
        &["Namespace shop is denied"],
    );
    let stopped = merged(set.clone(), &json!({"spec": {"replicas": 0}}));
    assert_output(
        &repository().write("apps/db.yaml", &stopped).check(&[]),
        1,
        &["the commit changes it"],
    );
    assert_output(
        &repository()
            .write("apps/db.yaml", &annotated(stopped, &json!({CONFIRM: "db"})))
            .check(&[]),
        0,
        &["0 denied"],
    );
    assert_output(&repository().remove("apps/db.yaml").check(&[]), 1, &["DatabaseRemoved"]);
}

#[test]
fn force_and_replace_are_warnings_in_every_format() {
    for (deployer, setting) in [
        (flux("apps", &json!({"force": true})), "spec.force"),
        (argo(&json!({"syncOptions": ["Replace=true"]})), "Replace=true"),
    ] {
        let repository = Repository::with(&[(DATABASE_FILE, &database("orders"))]);
        repository.write(SYNC_FILE, &deployer);
        for format in ["text", "json", "github", "gitlab", "sarif", "junit", "markdown"] {
            assert_output(&repository.check(&["-o", format]), 0, &["DatabaseReplaceable", setting]);
        }
    }
}

#[test]
fn without_a_policy_a_removal_needs_a_confirmation() {
    let repository = Repository::deployed_by(&flux("apps", &json!({})));
    repository.remove("policy.yaml").commit();

    repository.remove(DATABASE_FILE);
    assert_output(&repository.check(&[]), 1, &["DeletionUnconfirmed", "policy baseline"]);
    assert_output(&repository.check(&["-o", "github"]), 1, &["::error file=apps/orders.yaml"]);
}

#[test]
fn cluster_supplies_the_backups_and_the_databases_of_remote_charts() {
    let labels = json!({"metadata": {"labels": {"helm.toolkit.fluxcd.io/name": "db", "helm.toolkit.fluxcd.io/namespace": "shop"}}});
    let release = |name| {
        in_shop(
            "helm.toolkit.fluxcd.io/v2",
            "HelmRelease",
            name,
            &json!({"spec": {"chart": {"spec": {"chart": "cluster", "sourceRef": {"kind": "HelmRepository"}}}}}),
        )
    };
    let renamed = Repository::with(&[
        (SYNC_FILE, &flux("apps", &json!({}))),
        ("apps/db.yaml", &release("db")),
    ]);
    renamed.write("apps/db.yaml", &release("database"));
    assert_output(&renamed.check(&[]), 0, &["may destroy its postgresql database"]);
    let removed = Repository::deployed_by(&flux("apps", &json!({})));
    removed.remove(DATABASE_FILE);
    let without_backup = World::cnpg(2).with("Cluster", "orders", &labels);
    for (world, code) in [
        (without_backup.clone(), 1),
        (without_backup.backed_up("2026-11-21T02:00:00Z", &json!({})), 0),
    ] {
        for repository in [&renamed, &removed] {
            repository.write("world.json", &world.to_list());
            assert_output(&repository.check(&["--world=world.json"]), code, &["2 volumes of 40Gi"]);
        }
    }
}

#[test]
fn removed_release_takes_the_claims_that_its_chart_created() {
    let labels = json!({"helm.toolkit.fluxcd.io/name": "db", "helm.toolkit.fluxcd.io/namespace": "shop",
        "app.kubernetes.io/name": "postgresql"});
    let template = json!({"metadata": {"labels": labels}, "spec": {
        "containers": [{"name": "main", "image": "postgres:17"}],
        "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "db-data"}}]}});
    let fields =
        json!({"metadata": {"labels": labels}, "spec": {"replicas": 1, "template": template}});
    let workload = in_shop("apps/v1", "StatefulSet", "db", &fields);
    let mut world = World::shop([workload.clone()]);
    world.add_member("db-0", "db-data", &labels, &workload);
    let denied = "PersistentVolumeClaim shop/db-data is denied";
    for (values, code, expected) in [
        (json!({}), 1, &[denied, "the commit removes HelmRelease shop/db"][..]),
        (json!({"persistence": {"existingClaim": "db-data"}}), 0, &["0 denied"]),
    ] {
        let chart =
            json!({"spec": {"chart": "postgresql", "sourceRef": {"kind": "HelmRepository"}}});
        let spec = json!({"spec": {"chart": chart, "values": values}});
        let release = in_shop("helm.toolkit.fluxcd.io/v2", "HelmRelease", "db", &spec);
        let repository =
            Repository::with(&[(SYNC_FILE, &flux("apps", &json!({}))), ("apps/db.yaml", &release)]);
        repository.remove("apps/db.yaml").write("world.json", &world.to_list());
        assert_output(&repository.check(&["--world=world.json"]), code, expected);
    }
}

#[test]
fn unknown_revision_and_unreadable_base_are_reported() {
    let repository = Repository::deployed_by(&flux("apps", &json!({})));
    assert_output(
        &repository.0.run(&["check", ".", "--base=nowhere"]),
        2,
        &["--base \"nowhere\" is not a revision"],
    );
    repository.0.add(DATABASE_FILE, "apiVersion: v1\nkind: [\n");
    repository.commit();
    assert_output(
        &repository.remove(DATABASE_FILE).check(&[]),
        0,
        &["apps/orders.yaml could not be read or rendered at HEAD"],
    );
}

#[test]
fn paths_without_a_database_get_a_warning() {
    const WARNING: &str = "the checked paths hold no database at HEAD";
    let repository = Repository::deployed_by(&flux("apps", &json!({})));
    let namespace = json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}});
    repository.write("namespace.yaml", &namespace).commit();
    repository.remove(DATABASE_FILE);
    let narrow =
        repository.0.run(&["check", "policy.yaml", "namespace.yaml", "--base=HEAD", "--now", NOW]);
    assert_output(&narrow, 0, &[WARNING]);
    let whole = repository.check(&[]);
    assert_output(&whole, 1, &["DeletionWithoutBackup"]);
    assert!(!whole.describe().contains(WARNING), "{}", whole.describe());
}
