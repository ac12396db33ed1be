//! The directories of `src` are the architecture: imports run one way, and each command has one home.

use regex::Regex;

use crate::architecture::{SOURCES, assert_no_findings, module_of, path_findings};
use crate::code_paths::CodePath;
use crate::source::{root, source};

/// The directories whose modules also use only those that are declared before them.
const ORDERED: [&str; 6] = ["base", "model", "guard", "cluster", "server", "cli"];

/// Returns the modules that a file declares, in order.
fn declared_in(file: &str) -> Vec<String> {
    let declaration = Regex::new(r"(?m)^(?:pub(?:\([^)]*\))? )?mod (\w+);").unwrap();
    let text = source(file).text;
    declaration.captures_iter(&text).map(|found| found[1].to_owned()).collect()
}

fn position(modules: &[String], name: &str) -> Option<usize> {
    modules.iter().position(|module| module == name)
}

#[test]
fn directories_import_only_earlier_directories() {
    let directories = declared_in("src/lib.rs");
    assert_no_findings(&SOURCES, |file| {
        let own = module_of(file);
        let is_later = |path: &CodePath<'_>| match path.segments.as_slice() {
            // `operators.rs` limits this to the registry.
            ["crate", "operators", ..] => own == "base" || own == "cel",
            ["crate", name, ..] => position(&directories, own)
                .is_some_and(|own| position(&directories, name).is_none_or(|other| other > own)),
            _ => false,
        };
        path_findings(file, is_later, |path| {
            format!("`{path}`: `{own}` may only use directories declared before it in src/lib.rs")
        })
    });
}

#[test]
fn modules_of_a_directory_import_only_earlier_ones() {
    for directory in ORDERED {
        let modules = declared_in(&format!("src/{directory}/mod.rs"));
        assert_no_findings(&SOURCES, |file| {
            let Some(below) = file.path.strip_prefix(&format!("src/{directory}/")) else {
                return Vec::new();
            };
            let own = below.split(['/', '.']).next().unwrap();
            let is_file = !below.contains('/');
            let is_later = |path: &CodePath<'_>| {
                let name = match path.segments.as_slice() {
                    ["crate", parent, name, ..] if *parent == directory => name,
                    ["super", name, ..] if is_file && path.modules == 0 => name,
                    _ => return false,
                };
                let positions = position(&modules, own).zip(position(&modules, name));
                positions.is_some_and(|(own, other)| other > own)
            };
            path_findings(file, is_later, |path| {
                format!(
                    "`{path}`: `{own}` may only use modules declared before it in src/{directory}/mod.rs"
                )
            })
        });
    }
}

#[test]
fn architecture_page_draws_the_directories_in_order() {
    let page = source("docs/development/architecture.md").text;
    let branch = Regex::new(r"(?m)^[├└]─ (\w+)/").unwrap();
    let drawn: Vec<String> = branch.captures_iter(&page).map(|found| found[1].to_owned()).collect();
    assert_eq!(drawn, declared_in("src/lib.rs"));
}

#[test]
fn each_command_has_the_module_of_its_name() {
    let cli = source("src/cli/mod.rs").text;
    let (_, variants) = cli.split_once("\nenum Command {").unwrap();
    let (variants, _) = variants.split_once("\n}").unwrap();
    let variant = Regex::new(r"(?m)^    ([A-Z]\w*)[(,]").unwrap();
    let word_start = Regex::new(r"\B[A-Z]").unwrap();
    let mut commands: Vec<String> = variant
        .captures_iter(variants)
        .map(|found| word_start.replace_all(&found[1], "_$0").to_lowercase())
        .collect();
    commands.sort();

    let entries = std::fs::read_dir(root().join("src/cli/commands")).unwrap();
    let mut modules: Vec<String> = entries
        .map(|entry| entry.unwrap().path().file_stem().unwrap().to_string_lossy().into_owned())
        .filter(|name| name != "mod")
        .collect();
    modules.sort();
    assert_eq!(modules, commands);
}

#[test]
fn custom_resources_are_defined_only_in_api() {
    assert_no_findings(&SOURCES, |file| {
        let is_elsewhere = |path: &CodePath<'_>| {
            path.segments == ["kube", "CustomResource"] && module_of(file) != "api"
        };
        path_findings(file, is_elsewhere, |_| "define a custom resource in src/api".to_owned())
    });
}
