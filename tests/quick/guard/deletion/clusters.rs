//! `check` tells the clusters of a repository apart, and no others.

use serde_json::{Value, json};

use super::commits::{Repository, database, flux};
use super::world::in_shop;
use crate::support::command::TempDir;
use crate::support::objects::merged;
use crate::support::shop::assert_output;

const PROD: &str = "clusters/prod/orders.yaml";
const STAGING: &str = "clusters/staging/orders.yaml";

/// Returns the Application of a cluster. It never prunes, and with the finalizer its removal deletes the database.
fn application(cluster: &str, has_finalizer: bool) -> Value {
    let finalizers =
        Vec::from_iter(has_finalizer.then_some("resources-finalizer.argocd.argoproj.io"));
    let spec = json!({"source": {"path": format!("apps/{cluster}")}});
    let fields = json!({"metadata": {"finalizers": finalizers}, "spec": spec});
    in_shop("argoproj.io/v1alpha1", "Application", "orders", &fields)
}

fn namesakes(prod: &Value, staging: &Value) -> Repository {
    Repository::with(&[
        (PROD, prod),
        (STAGING, staging),
        ("apps/prod/db.yaml", &database("orders")),
        ("apps/staging/db.yaml", &database("orders")),
    ])
}

#[test]
fn application_of_the_same_name_in_another_cluster_does_not_decide_a_removal() {
    let deleted = ["it is deleted with Application shop/orders"];
    let staging = application("staging", false);
    let repository = namesakes(&application("prod", true), &staging);
    assert_output(&repository.remove(PROD).check(&[]), 1, &deleted);
    repository.remove(STAGING).write("clusters/staging/apps/orders.yaml", &staging);
    assert_output(&repository.check(&[]), 1, &deleted);

    let prunes = json!({"spec": {"syncPolicy": {"automated": {"prune": true}}}});
    let repository = namesakes(&application("prod", false), &merged(staging, &prunes));
    assert_output(&repository.remove(PROD).check(&[]), 0, &["0 denied"]);
}

#[test]
fn application_that_moves_to_another_file_still_decides() {
    let prod = application("prod", true);
    let repository = namesakes(&prod, &application("staging", true));
    repository.remove(PROD).write("clusters/prod/apps/orders.yaml", &prod);
    assert_output(&repository.check(&[]), 0, &["0 denied"]);
    repository.remove("apps/prod/db.yaml").write("apps/prod/other.yaml", &database("other"));
    assert_output(&repository.check(&[]), 1, &["deletes it once a user prunes"]);
}

/// Returns the exit code for a kill beside the database in `directories[0]`, which can also hit a protected one in
/// `directories[1]`. Each kustomization lists the directories at some positions.
fn check_kill(directories: [&str; 2], kustomizations: &[(&str, &[usize])]) -> Option<i32> {
    let repository = TempDir::with(&[]);
    let write = |file: String, content: &Value| repository.add(&file, &content.to_string());
    for (directory, name) in directories.into_iter().zip(["orders", "users"]) {
        let deployer = flux(name, &json!({"path": format!("./{directory}/app")}));
        write(format!("{directory}/ks.yaml"), &deployer);
        write(format!("{directory}/kustomization.yaml"), &json!({"resources": ["ks.yaml"]}));
        write(format!("{directory}/app/db.yaml"), &database(name));
    }
    for (directory, listed) in kustomizations {
        let path = |position: &usize| format!("../../{}", directories[*position]);
        let resources: Vec<String> = listed.iter().map(path).collect();
        write(format!("{directory}/kustomization.yaml"), &json!({"resources": resources}));
    }
    let selector = json!({"labelSelectors": {"cnpg.io/instanceRole": "replica"}});
    let kill = json!({"spec": {"action": "pod-kill", "mode": "one", "selector": selector}});
    let kill = in_shop("chaos-mesh.org/v1alpha1", "PodChaos", "one", &kill);
    write(format!("{}/app/kill.yaml", directories[0]), &kill);
    let spec = json!({"protects": {"pods": {"matchLabels": {"cnpg.io/cluster": "users"}}}, "limits": {"protected": true}});
    let policy = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy", "metadata": {"name": "users"}, "spec": spec});
    write(".policy.yaml".to_owned(), &policy);
    repository.run(&["check", ".", "--policy=.policy.yaml"]).code
}

#[test]
fn what_one_kustomization_lists_is_one_cluster() {
    for directories in [["pg/clusters/orders", "pg/clusters/users"], ["apps/dev", "apps/prod"]] {
        assert_eq!(check_kill(directories, &[("clusters/main", &[0, 1])]), Some(1));
        let twice: [(&str, &[usize]); 2] = [("clusters/a", &[0, 1]), ("clusters/b", &[0, 1])];
        assert_eq!(check_kill(directories, &twice), Some(1));
        let apart: [(&str, &[usize]); 2] = [("clusters/a", &[0]), ("clusters/b", &[1])];
        assert_eq!(check_kill(directories, &apart), Some(0), "{directories:?}");
    }
}
