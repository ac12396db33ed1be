//! The two revisions of a comparison share the output of kustomize, as far as its inputs are known to be the same.

use std::os::unix::fs::PermissionsExt as _;

use serde_json::{Value, json};

use crate::guard::deletion::commits::{Repository, database};
use crate::support::command::{TempDir, firebreak_command};

const COUNTING_KUSTOMIZE: &str =
    "#!/bin/sh\necho \"$2\" >>\"${0%/*}/runs\"\nexec kubectl kustomize \"$2\" $3\n";

/// Returns the number of times that a gate runs kustomize.
fn runs_of_gate(repository: &Repository) -> usize {
    let tools = TempDir::with(&[("kustomize", COUNTING_KUSTOMIZE), ("runs", "")]);
    let executable = std::fs::Permissions::from_mode(0o755);
    std::fs::set_permissions(tools.path().join("kustomize"), executable).unwrap();

    let path = format!("{}:{}", tools.path().display(), std::env::var("PATH").unwrap());
    let mut command = firebreak_command(&["check", ".", "--base=HEAD"]);
    command.current_dir(repository.0.path()).env("PATH", path).output().unwrap();
    std::fs::read_to_string(tools.path().join("runs")).unwrap().lines().count()
}

fn add_overlay(repository: &Repository, name: &str, resource: &Value) {
    let file = resource.as_str().map_or_else(|| resource.to_string(), str::to_owned);
    repository.write(&format!("{name}/{file}"), &database("orders"));
    repository.write(
        &format!("{name}/kustomization.yaml"),
        &json!({"namespace": name, "resources": [resource]}),
    );
}

#[test]
#[ignore = "needs kubectl"]
fn unchanged_directory_is_rendered_once_for_both_revisions() {
    let repository = Repository::with(&[]);
    for name in ["one", "two", "three"] {
        add_overlay(&repository, name, &json!("db.yaml"));
    }
    repository.commit();
    assert_eq!(runs_of_gate(&repository), 3);

    assert_eq!(runs_of_gate(repository.write("two/db.yaml", &database("sales"))), 4);
}

#[test]
#[ignore = "needs kubectl"]
fn revisions_do_not_share_an_output_whose_inputs_are_not_all_known() {
    let repository = Repository::with(&[]);
    // kustomize takes the number for the name of a file.
    add_overlay(&repository, "one", &json!(7));
    repository.commit();

    assert_eq!(runs_of_gate(repository.write("one/7", &database("sales"))), 2);
}
