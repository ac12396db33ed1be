//! Only `src/operators` knows the database operators and backup tools. All other code asks its registry.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use regex::Regex;

use crate::architecture::{SOURCES, assert_no_findings, is_in, module_of, path_findings};
use crate::code_paths::CodePath;
use crate::source::ProjectFile;

/// Spellings that no operator's file declares as its name, API group or kind.
const OTHER_NAMES: [&str; 13] = [
    "barman",
    "cloudnative",
    "cnpg",
    "crunchy",
    "innodb_?cluster",
    "percona",
    "pgbackrest",
    "-pguser",
    "psmdb",
    "pxc",
    "spilo",
    "xtradb",
    "zalando",
];

/// The general files that still name an operator, and why. This list may only shrink.
const EXCEPTIONS: &[(&str, &str)] = &[
    ("src/api/experiment/restore.rs", "the methods of drills are stored in the status of runs"),
    ("src/cli/commands/demo/backup.rs", "the demo shows one example"),
    ("src/cli/commands/demo/shop.rs", "the demo shows one example"),
    ("src/cli/commands/init/library.rs", "the library's experiments are written for two operators"),
    ("src/cli/commands/init/related.rs", "the library's experiments are written for two operators"),
    (
        "src/cli/commands/init/retarget.rs",
        "the library's experiments are written for two operators",
    ),
    ("src/guard/policy/rules/group.rs", "the description of a variable gives an example"),
    ("src/model/inventory/database/engine.rs", "Percona's servers also run without an operator"),
    (
        "src/model/inventory/database/replication.rs",
        "Percona's servers also run without an operator",
    ),
    (
        "src/model/inventory/database/workload_role.rs",
        "charts without an operator use these components too",
    ),
    (
        "src/run/disaster/experiment.rs",
        "imported scenarios get the probes of the library's two operators",
    ),
    ("src/run/sql_endpoint.rs", "Percona's servers also run without an operator"),
];

/// Matches the name of each operator and tool, its API groups, and its kinds.
static NAMES: LazyLock<Regex> = LazyLock::new(|| {
    let name = Regex::new(r#"(?:DatabaseOperator::new|BackupTool::named)\(\s*"([^"]+)""#).unwrap();
    let row = Regex::new(r#"(?m)^    \w+ = \("([^"]+)", "(\w+)", "\w+"\)"#).unwrap();
    let mut names: BTreeSet<String> = OTHER_NAMES.map(str::to_owned).into();
    for file in SOURCES.iter().filter(|file| module_of(file) == "operators") {
        names.extend(name.captures_iter(&file.text).map(|found| regex::escape(&found[1])));
        for found in row.captures_iter(&file.text) {
            // As in the group `velero.io`, a tool's name may be all of it.
            names.insert(regex::escape(found[1].trim_end_matches(".io")));
            // Many kinds are common words, which name an operator only where they are compared.
            names.insert(format!(r#"kind [!=]= "(?-i:{})""#, &found[2]));
            if found[2].len() > "Cluster".len() && found[2].ends_with("Cluster") {
                names.insert(found[2].to_owned());
            }
        }
    }
    Regex::new(&format!("(?i){}", Vec::from_iter(names).join("|"))).unwrap()
});

/// Returns the lines of general code that name an operator. Comments and tests may use one as an example.
fn lines_with_names(file: &ProjectFile) -> Vec<(usize, String)> {
    let is_test = file.path.contains("/tests") || file.path.ends_with("/fixture.rs");
    if is_test || module_of(file) == "operators" {
        return Vec::new();
    }
    let code = file.lines().take_while(|(_, line)| !is_start_of_tests(line));
    code.filter(|(_, line)| !line.trim_start().starts_with("//"))
        .filter_map(|(number, line)| Some((number, NAMES.find(line)?.as_str().to_owned())))
        .collect()
}

fn is_start_of_tests(line: &str) -> bool {
    line.ends_with("mod tests {") && !line.starts_with(' ')
}

#[test]
fn general_code_names_no_operator() {
    let excepted: Vec<&str> = EXCEPTIONS.iter().map(|(path, _)| *path).collect();
    assert_no_findings(&SOURCES, |file| {
        if is_in(file, &excepted) {
            return Vec::new();
        }
        let explain = |(number, name)| {
            (number, format!("`{name}` belongs in src/operators; ask the interface there"))
        };
        lines_with_names(file).into_iter().map(explain).collect()
    });
}

#[test]
fn every_exception_is_still_needed() {
    for (path, reason) in EXCEPTIONS {
        let file = SOURCES.iter().find(|file| file.path == *path).unwrap();
        assert!(!lines_with_names(file).is_empty(), "remove {path} ({reason}) from EXCEPTIONS");
    }
}

#[test]
fn general_code_imports_nothing_from_the_directory_of_an_operator() {
    let is_directory = |name: &str| {
        let directory = format!("src/operators/{name}/");
        SOURCES.iter().any(|file| file.path.starts_with(&directory))
    };
    assert_no_findings(&SOURCES, |file| {
        let reaches_in = |path: &CodePath<'_>| match path.segments.as_slice() {
            ["crate", "operators", name, ..] => {
                module_of(file) != "operators" && is_directory(name)
            }
            _ => false,
        };
        path_findings(file, reaches_in, |path| {
            format!("`{path}`: use only the items of src/operators/mod.rs")
        })
    });
}

#[test]
fn names_are_found_in_code_but_not_in_comments_or_tests() {
    let text = "// CloudNativePG\nlet group = \"k8s.mariadb.com\";\nlet engine = \"mariadb\";\nis(\"PostgresCluster\")\nVELERO\nmod tests {\ncnpg\n";
    let file = ProjectFile { path: "src/guard/example.rs".to_owned(), text: text.to_owned() };
    let lines: Vec<usize> = lines_with_names(&file).into_iter().map(|(number, _)| number).collect();
    assert_eq!(lines, [2, 4, 5]);
}
