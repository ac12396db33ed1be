//! The layout of `tests`: its directories are the tiers, their areas follow `src`, and each test
//! file has one home.

use std::collections::BTreeSet;

use regex::Regex;

use crate::source::{ProjectFile, root, rust_sources, source, sources};

/// The tiers that are divided into areas, each with its directories that are not areas.
const TIERS_WITH_AREAS: [(&str, &[&str]); 3] = [
    ("quick", &[]),
    ("integration", &[]),
    ("cluster", &["benches", "controlplane", "harness", "playground", "soak", "support"]),
];

/// The areas whose subject is not in `src`.
const OTHER_AREAS: [&str; 3] = ["docs", "manifests", "releases"];

/// Returns the names of the directories in `dir` that have a source file somewhere below them.
fn directories(dir: &str) -> BTreeSet<String> {
    let files = sources(dir);
    let code =
        files.iter().filter(|file| matches!(file.path.rsplit('.').next(), Some("rs" | "py")));
    let below = code.filter_map(|file| file.path[dir.len() + 1..].split_once('/'));
    below.map(|(name, _)| name.to_owned()).collect()
}

#[test]
fn every_directory_of_tests_is_documented() {
    let page = source("docs/development/testing.md").text;
    let mut names = directories("tests");
    assert!(names.contains("integration"), "{names:?}");
    names.retain(|name| !page.contains(&format!("\n| `tests/{name}` |")));
    assert!(names.is_empty(), "add these to a tier, or to the table in testing.md: {names:?}");
}

#[test]
fn areas_are_directories_of_src() {
    let subjects = directories("src");
    for (tier, others) in TIERS_WITH_AREAS {
        let mut areas = directories(&format!("tests/{tier}"));
        assert!(!areas.is_empty(), "tests/{tier} has no areas");
        areas.retain(|area| !subjects.contains(area));
        areas.retain(|area| !OTHER_AREAS.iter().chain(others).any(|other| area == other));
        assert!(areas.is_empty(), "tests/{tier} has {areas:?}, which src does not");
    }
}

#[test]
fn every_test_file_is_in_an_area() {
    for (tier, _) in TIERS_WITH_AREAS {
        let dir = format!("tests/{tier}/");
        for file in rust_sources(&format!("tests/{tier}")).iter().filter(|it| it.dir() == dir) {
            let is_root = ["main.rs", "mod.rs", "tiers.rs"].contains(&&file.path[dir.len()..]);
            assert!(is_root, "move {} to an area", file.path);
        }
    }
}

/// Cargo ignores a file that no module declares, so its tests would be lost without a sign.
#[test]
fn every_test_file_is_declared_by_its_directory() {
    for (tier, _) in TIERS_WITH_AREAS {
        let files = rust_sources(&format!("tests/{tier}"));
        for file in &files {
            let module = file.path.trim_end_matches(".rs").trim_end_matches("/mod");
            let (parent, name) = module.rsplit_once('/').unwrap();
            if name == "main" || parent == "tests" {
                continue;
            }
            let roots = [format!("{parent}/mod.rs"), format!("{parent}/main.rs")];
            let mut parents = files.iter().filter(|other| roots.contains(&other.path));
            let declaration = format!("mod {name};");
            assert!(parents.any(|it| it.text.contains(&declaration)), "{} is unused", file.path);
        }
    }
}

#[test]
fn only_helpers_are_included_by_path() {
    let attribute = Regex::new(r#"(?m)^\s*#\[path = "(.*)"\]"#).unwrap();
    let project = root().canonicalize().unwrap();
    let is_allowed = |file: &ProjectFile, path: &str| {
        let included = root().join(file.dir()).join(path).canonicalize().unwrap();
        let included = included.strip_prefix(&project).unwrap();
        // A fuzz target may include a private module of the product.
        ["tests/support", "src"].iter().any(|it| included.starts_with(it))
    };
    let mut count = 0;
    for file in rust_sources("tests") {
        for found in attribute.captures_iter(&file.text) {
            assert!(is_allowed(&file, &found[1]), "{} borrows {}", file.path, &found[1]);
            count += 1;
        }
    }
    assert!(count > 0);
}

#[test]
fn shared_helpers_have_no_tests() {
    let attribute = Regex::new(r"#\[(tokio::)?test\b").unwrap();
    for file in rust_sources("tests/support") {
        assert!(!attribute.is_match(&file.text), "move the tests of {} to a tier", file.path);
    }
}
