//! Pseudonymization must preserve the words that firebreak compares objects with. The list is
//! collected from the source code, so it cannot fall behind the tables there.

use std::collections::BTreeSet;

use regex::Regex;

use crate::support::source::{ProjectFile, root, rust_sources, source};
use crate::support::topology::risk_reasons;

/// Directories whose code compares objects with string literals.
const LITERAL_DIRS: [&str; 6] = [
    "src/base/calendar",
    "src/chaos",
    "src/api",
    "src/model/inventory",
    "src/run",
    "src/operators",
];

/// The parts of those directories that no verdict on pseudonymized objects depends on. A word that is
/// added changes the pseudonyms of the names that have it, so none is added without need.
const NOT_COMPARING: [&str; 14] = [
    "src/api/backup_defaults.rs",
    "src/api/policy/permit.rs",
    "src/api/reason",
    "src/model/inventory/manifests/chart_defaults.rs",
    "src/model/inventory/manifests/helm.rs",
    "src/model/inventory/manifests/volume_requests.rs",
    "src/run/rehearsal/",
    "src/run/supervise/",
    "/archive_warnings.rs",
    "/defaults.rs",
    "/object_store.rs",
    "/plugin.rs",
    "/prerequisites.rs",
    "/undelete.rs",
];

/// Individual files that also compare objects with string literals.
const LITERAL_FILES: [&str; 4] = [
    "src/base/object/mod.rs",
    "src/base/request.rs",
    "src/base/selector.rs",
    "src/base/selector_text.rs",
];

/// Directories with enums whose variant names are written into objects.
const ENUM_DIRS: [&str; 6] = [
    "src/guard/blast",
    "src/chaos",
    "src/model/inventory",
    "src/guard/policy",
    "src/api/policy",
    "src/api/common",
];

/// Returns the code of a file without its tests and comments.
fn code(file: &ProjectFile) -> String {
    let lines = file.lines().map(|(_, line)| line);
    let lines = lines.take_while(|line| *line != "#[cfg(test)]");
    let lines = lines.filter(|line| !line.trim_start().starts_with("//"));
    lines.collect::<Vec<_>>().join("\n")
}

fn is_non_test_code(file: &ProjectFile) -> bool {
    !file.path.ends_with("tests.rs") && !file.path.ends_with("fixture.rs")
}

/// Returns the string literals that may be used in comparisons. Literals of several words are taken
/// to be messages and are dropped, unless they start with a capital letter, as some states do, and
/// are not sentences.
fn literals(code: &str) -> Vec<String> {
    let literal = Regex::new(r##"(?s)r#"(.*?)"#|"((?:[^"\\]|\\.)*)""##);
    let literal = literal.unwrap();
    let placeholder = Regex::new(r"\{[^}]*\}|\\.").unwrap();
    let found = literal.captures_iter(code);
    let found = found.filter_map(|it| it.get(1).or(it.get(2)));
    let strings = found.map(|it| it.as_str()).filter(|it| {
        !it.trim().contains(char::is_whitespace)
            || it.starts_with(|it: char| it.is_ascii_uppercase()) && !it.ends_with('.')
    });
    strings.map(|it| placeholder.replace_all(it, " ").into_owned()).collect()
}

/// Returns the strings that the code of a file may compare objects with.
fn compared_strings(file: &ProjectFile) -> Vec<String> {
    let is_of_operator = file.path.starts_with("src/operators/");
    let is_excluded =
        |part: &&str| file.path.starts_with(part) || is_of_operator && file.path.ends_with(part);
    if NOT_COMPARING.iter().any(is_excluded) {
        return Vec::new();
    }
    if is_of_operator && file.path.ends_with("/mod.rs") {
        // Apart from the API groups and kinds, it holds advice and the names that RBAC rules need.
        let row = Regex::new(r#"(?m)^    \w+ = \(("[^"]+", "\w+"),"#).unwrap();
        return row.captures_iter(&file.text).map(|it| it[1].to_owned()).collect();
    }
    literals(&code(file))
}

fn variants(code: &str) -> Vec<String> {
    let public_enum = Regex::new(r"(?ms)^pub enum .*?^\}").unwrap();
    let variant = Regex::new(r"(?m)^ +([A-Z][A-Za-z]+)(?:,|\(|\s\{)").unwrap();
    let bodies = public_enum.find_iter(code).map(|it| it.as_str());
    let found = bodies.flat_map(|body| variant.captures_iter(body));
    found.map(|it| it[1].to_owned()).collect()
}

/// Splits a string into lower-case words. Numbers and single letters are dropped, because they are
/// never hashed.
fn words(text: &str) -> impl Iterator<Item = String> {
    let words = text.split(|it: char| !it.is_ascii_alphanumeric());
    let words =
        words.filter(|it| it.len() > 1 && it.starts_with(|it: char| it.is_ascii_alphabetic()));
    words.map(str::to_ascii_lowercase)
}

fn vocabulary() -> BTreeSet<String> {
    let literal_sources = LITERAL_DIRS.into_iter().flat_map(rust_sources).filter(is_non_test_code);
    let literal_sources = literal_sources.chain(LITERAL_FILES.into_iter().map(source));
    let mut strings: Vec<String> = literal_sources.flat_map(|it| compared_strings(&it)).collect();
    let enum_sources = ENUM_DIRS.into_iter().flat_map(rust_sources).filter(is_non_test_code);
    strings.extend(enum_sources.flat_map(|it| variants(&code(&it))));
    // Annotations that accept a risk end in its reason.
    strings.extend(risk_reasons().into_iter().map(|(name, _)| name));
    let profiles = std::fs::read_dir(root().join("profiles")).unwrap();
    let profiles = profiles.map(|it| std::fs::read_to_string(it.unwrap().path()).unwrap());
    for text in profiles.chain([source("policies/baseline.yaml").text]) {
        // Comments and the texts of assumptions are never compared with objects.
        let lines = text.lines().map(str::trim_start);
        let lines = lines.filter(|line| !line.starts_with('#') && !line.starts_with("- text:"));
        strings.extend(lines.map(str::to_owned));
    }
    strings.iter().flat_map(|it| words(it).collect::<Vec<_>>()).collect()
}

#[test]
fn preserved_vocabulary_matches_the_source() {
    let path = "src/base/pseudonymize/vocabulary.txt";
    // Words are never removed, because that would change pseudonyms that users have stored.
    let mut words = vocabulary();
    assert!(words.len() > 800, "{}", words.len());
    words.extend(source(path).text.lines().map(str::to_owned));
    let words: Vec<String> = words.into_iter().collect();
    let text = words.join("\n") + "\n";
    if std::env::var_os("UPDATE").is_some() {
        std::fs::write(root().join(path), &text).unwrap();
    }
    assert!(source(path).text == text, "{path} is out of date; run with UPDATE=1 to regenerate it");
}
