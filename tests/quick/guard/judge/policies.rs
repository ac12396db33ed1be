//! The shipped policies compile, separately and together, and behave as documented.
//!
//! Each has a Markdown file that `firebreak test` runs against the example cluster (see
//! `docs/reference/policies.md`). `UPDATE=1` rewrites the expected output.

use std::fs;
use std::path::PathBuf;

use firebreak::base::object::Object;
use firebreak::guard::policy::{Enforcement, PolicySet};

use crate::support::command::{CommandOutput, firebreak_command};
use crate::support::source;
use crate::support::source::root;
use crate::support::world::World;

const NAMES: [&str; 5] = ["baseline", "rules", "staging", "strict", "tiers"];

fn policies_dir() -> PathBuf {
    source::root().join("policies")
}

/// Parses the policies of one file.
fn policies(name: &str) -> Vec<Object> {
    World::load(&format!("policies/{name}.yaml")).to_objects()
}

fn compiled(objects: &[Object]) -> PolicySet {
    PolicySet::compile(objects).unwrap_or_else(|errors| panic!("{errors:#?}"))
}

#[test]
fn every_shipped_policy_is_listed_and_documented() {
    let files = fs::read_dir(policies_dir()).unwrap();
    let mut found: Vec<String> =
        files.map(|file| file.unwrap().file_name().into_string().unwrap()).collect();
    found.sort();
    // BackupDefaults are not policies. The `backup` tests run their Markdown files.
    let expected = ["backup-defaults-all", "backup-defaults"]
        .iter()
        .chain(&NAMES)
        .flat_map(|name| [format!("{name}.md"), format!("{name}.yaml")]);
    assert_eq!(found, expected.collect::<Vec<_>>());
}

#[test]
fn shipped_policies_compile_separately_and_together() {
    let mut all = Vec::new();
    for name in NAMES {
        let objects = policies(name);
        assert_eq!(compiled(&objects).policies().len(), objects.len(), "{name}");
        // The file for staging replaces the built-in policy.
        all.retain(|other: &Object| objects.iter().all(|new| new.reference() != other.reference()));
        all.extend(objects);
    }
    compiled(&all);
}

#[test]
fn only_staging_advice_does_not_deny() {
    for name in NAMES {
        for policy in compiled(&policies(name)).policies() {
            let expected =
                if policy.name == "staging-advice" { Enforcement::Warn } else { Enforcement::Deny };
            assert_eq!(policy.enforcement, expected, "{}", policy.name);
        }
    }
}

#[test]
fn documented_cases_of_shipped_policies_pass() {
    let arguments = ["test", "policies", "--world", "examples/world", "--format", "json"];
    let mut command = firebreak_command(&arguments);
    if std::env::var_os("UPDATE").is_some() {
        command.arg("--update");
    }
    let output = CommandOutput::from(command.current_dir(root()).output().unwrap());
    assert_eq!(output.code, Some(0), "{}", output.describe());
    let report = output.json();
    for name in NAMES {
        let file = format!("policies/{name}.md");
        let results = report["results"].as_array().unwrap().iter();
        let cases = results.filter(|it| it["source"]["file"] == file.as_str());
        assert!(cases.count() > 2, "{file} has too few cases");
    }
}
