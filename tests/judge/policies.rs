//! The shipped policies compile, separately and together, and behave as documented.
//!
//! Each has a Markdown file that `firebreak test` runs against the example cluster (see
//! `docs/policy-tests.md`). `UPDATE=1` rewrites the expected output.

use std::fs;
use std::path::{Path, PathBuf};

use firebreak::object::Object;
use firebreak::policy::{Enforcement, PolicySet};
use firebreak::yaml;

use crate::judge::spec::objects;
use crate::support::command::{Ended, program};
use crate::support::source::root;

const NAMES: [&str; 5] = ["default", "rules", "staging", "strict", "tiers"];

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("policies")
}

/// Parses the policies of one file.
fn policies(name: &str) -> Vec<Object> {
    let text = fs::read_to_string(folder().join(format!("{name}.yaml"))).unwrap();
    let documents = yaml::read(&text, yaml::LARGEST).into_iter();
    documents
        .map(|document| Object::new(document.unwrap().value).unwrap())
        .collect()
}

fn compiled(objects: &[Object]) -> PolicySet {
    PolicySet::compile(objects).unwrap_or_else(|errors| panic!("{errors:#?}"))
}

#[test]
fn every_policy_we_ship_is_listed_and_has_a_page() {
    let files = fs::read_dir(folder()).unwrap();
    let mut found: Vec<String> = files
        .map(|file| file.unwrap().file_name().into_string().unwrap())
        .collect();
    found.sort();
    // BackupDefaults are not policies. The `backup` tests run their Markdown files.
    let expected = ["backup-defaults-all", "backup-defaults"]
        .iter()
        .chain(&NAMES)
        .flat_map(|name| [format!("{name}.md"), format!("{name}.yaml")]);
    assert_eq!(found, expected.collect::<Vec<_>>());
}

#[test]
fn they_compile_alone_and_all_together() {
    let mut all = Vec::new();
    for name in NAMES {
        let objects = policies(name);
        assert_eq!(compiled(&objects).policies().len(), objects.len(), "{name}");
        all.extend(objects);
    }
    compiled(&all);
}

#[test]
fn only_the_advice_of_staging_does_not_deny() {
    for name in NAMES {
        for policy in compiled(&policies(name)).policies() {
            let expected = if policy.name == "staging-advice" {
                Enforcement::Warn
            } else {
                Enforcement::Deny
            };
            assert_eq!(policy.enforcement, expected, "{}", policy.name);
        }
    }
}

pub(crate) fn example_cluster() -> Vec<Object> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("examples/world");
    let mut paths: Vec<PathBuf> = fs::read_dir(folder)
        .unwrap()
        .map(|entry| entry.unwrap().path())
        .collect();
    paths.sort();
    paths
        .iter()
        .flat_map(|path| {
            objects(
                &fs::read_to_string(path).unwrap(),
                &path.display().to_string(),
            )
        })
        .collect()
}

#[test]
fn their_pages_hold() {
    let pages = [
        "test",
        "policies",
        "--world",
        "examples/world",
        "--format",
        "json",
    ];
    let mut command = program(&pages);
    if std::env::var_os("UPDATE").is_some() {
        command.arg("--update");
    }
    let ended = Ended::from(command.current_dir(root()).output().unwrap());
    assert_eq!(ended.code, Some(0), "{}", ended.told());
    let report = ended.json();
    for name in NAMES {
        let page = format!("policies/{name}.md");
        let results = report["results"].as_array().unwrap().iter();
        let cases = results.filter(|it| it["source"]["file"] == page.as_str());
        assert!(cases.count() > 2, "{page} has too few cases");
    }
}
