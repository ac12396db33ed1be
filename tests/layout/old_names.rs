//! Names that have been replaced keep working, but only the page on older upgrades explains them.

use crate::source::{pages, source};

const UPGRADING: &str = "docs/reference/older-upgrades.md";

/// Heading of the last release that had only the old names. The changelog may use them from there on.
const LAST_OLD_RELEASE: &str = "## 0.4.0";

const OLD_NAMES: &[&str] = &[
    "--max-age",
    "apiServerPorts",
    "backupMaxAge",
    "guardDeletions",
    "manifests deletions",
    "manifests/probes.yaml",
    "manifests/runs.yaml",
    "overlays/guard-data",
    "overlays/guard-deletions",
    "runs.egress",
    "runs.enabled",
    "runs.enabledIn",
    "runs.namespaces",
    "runs.probeNamespaces",
    "runs.restoreNamespaces",
    "runs.suites",
];

#[test]
fn old_names_are_on_no_other_page() {
    let mut found = Vec::new();
    for page in pages().iter().filter(|page| page.path != UPGRADING) {
        let is_current = |line: &str| page.path != "CHANGELOG.md" || line != LAST_OLD_RELEASE;
        for (number, line) in page.lines().take_while(|(_, line)| is_current(line)) {
            let names = OLD_NAMES.iter().filter(|name| line.contains(**name));
            found.extend(names.map(|name| format!("{}:{number}: {name}", page.path)));
        }
    }
    assert!(found.is_empty(), "use the new names, which {UPGRADING} lists: {found:#?}");
}

#[test]
fn upgrading_page_has_every_old_name() {
    let page = source(UPGRADING).text;
    for name in OLD_NAMES {
        assert!(page.contains(name), "{UPGRADING} lacks {name}");
    }
}
