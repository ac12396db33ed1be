//! The files that the library embeds: cargo watches each directory, and none belongs to the tests.

use std::collections::BTreeSet;

use crate::source::{ProjectFile, rust_sources, source};

#[test]
fn build_script_watches_exactly_the_embedded_directories() {
    let files = rust_sources("src");
    let embedded: BTreeSet<&str> = files
        .iter()
        .flat_map(|file| file.text.split("include_dir!(").skip(1))
        .map(|call| call.split('"').nth(1).unwrap().trim_start_matches("$CARGO_MANIFEST_DIR/"))
        .collect();
    let script = source("build.rs").text;
    let (_, list) = script.split_once("const EMBEDDED_DIRECTORIES").unwrap();
    let (list, _) = list.split_once("];\n").unwrap();
    let watched: BTreeSet<&str> = list.split('"').skip(1).step_by(2).collect();
    assert_eq!(embedded, watched);
}

/// The library and the binary must build without the files of the tests.
#[test]
fn product_embeds_nothing_from_the_tests() {
    let files = rust_sources("src");
    let test_modules: Vec<String> = files.iter().flat_map(test_modules).collect();
    let mut found = Vec::new();
    for file in &files {
        let module = module_directory(file);
        if !test_modules.iter().any(|test| module.starts_with(test)) {
            let paths = embedded_from_tests(&file.text).into_iter();
            found.extend(paths.map(|path| format!("{}: {path}", file.path)));
        }
    }
    assert!(found.is_empty(), "move these out of tests/: {found:#?}");
}

/// Returns the directory that has, or would have, the submodules of a file. It ends in `/`.
fn module_directory(file: &ProjectFile) -> String {
    let module = file.path.trim_end_matches(".rs");
    format!("{}/", module.trim_end_matches("/mod").trim_end_matches("/lib"))
}

/// Returns the directory of each module that a file declares under `#[cfg(test)]`.
fn test_modules(file: &ProjectFile) -> Vec<String> {
    let items = file.text.split("\n#[cfg(test)]\n").skip(1);
    let names = items.filter_map(|item| item.lines().next()?.strip_suffix(';')?.split_once("mod "));
    names.map(|(_, name)| format!("{}{name}/", module_directory(file))).collect()
}

/// Returns the paths in `tests/` that code outside the top-level `#[cfg(test)]` items embeds.
fn embedded_from_tests(text: &str) -> Vec<String> {
    let mut code = String::new();
    let mut in_test_item = false;
    for line in text.lines() {
        in_test_item |= line == "#[cfg(test)]";
        if !in_test_item {
            code.push_str(line);
        } else if !line.starts_with(' ') && line.ends_with(['}', ';']) && !line.starts_with('"') {
            in_test_item = false;
        }
    }
    let mut paths = Vec::new();
    for opening in ["include!(", "include_str!(", "include_bytes!(", "include_dir!(", "#[path"] {
        for rest in code.split(opening).skip(1) {
            // The path may be put together by `concat!`.
            let arguments = rest.split([';', ']']).next().unwrap();
            let literals = arguments.split('"').skip(1).step_by(2);
            let in_tests = literals.filter(|path| path.split('/').any(|part| part == "tests"));
            paths.extend(in_tests.map(str::to_owned));
        }
    }
    paths
}

#[test]
fn embedding_from_the_tests_is_found_only_outside_test_items() {
    let text = r#"
const A: &str = include_str!(
    "../../tests/data/a.yaml"
);
#[cfg(test)]
mod fixture;
const B: &[u8] = include_bytes!(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/b"));
const C: &str = include_str!("../../policies/tests.yaml");
#[cfg(test)]
mod tests {
    const D: &str = include_str!("../../tests/data/d.yaml");
    const E: &str = include_str!("../../tests/data/e.yaml");
}
static F: Dir = include_dir!("$CARGO_MANIFEST_DIR/tests/f");
"#;
    let expected = ["../../tests/data/a.yaml", "/tests/b", "$CARGO_MANIFEST_DIR/tests/f"];
    assert_eq!(embedded_from_tests(text), expected);
    let file = ProjectFile { path: "src/run/mod.rs".to_owned(), text: text.to_owned() };
    assert_eq!(test_modules(&file), ["src/run/fixture/"]);
}
