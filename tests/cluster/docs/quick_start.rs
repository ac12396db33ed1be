//! Runs the commands of the health check and of the migration guide as written, with the quick
//! start's workload. `tests/e2e/long/test_quick_start.py` runs the quick start itself.

use std::fs;

use crate::guard::deletions::Fixture;
use crate::harness::{TestCluster, retry_timeouts};
use crate::support::installation::path;
use crate::support::runbook::{commands, run_shell};

/// Sections to run, in order: the page, and the heading above the commands.
const SECTIONS: [(&str, &str); 2] =
    [("migration", "Chaos Mesh namespace filtering"), ("operations", "Health checks")];

pub(crate) fn getting_started_commands_work_as_documented(cluster: &TestCluster) {
    // `doctor` fails unless every guard is installed.
    let _fixture = Fixture::start(cluster);
    cluster.apply(include_str!("../../../manifests/volumes.yaml"));
    let run = |command: &str| {
        let result = retry_timeouts(|| run_shell(cluster, command));
        result.unwrap_or_else(|output| panic!("{output}"));
    };
    run("kubectl apply --filename tests/data/web-shop.yaml");
    for (name, heading) in SECTIONS {
        let page = fs::read_to_string(path(&format!("docs/guides/{name}.md")))
            .expect("the page is readable");
        let commands = commands(&page, heading);
        assert!(!commands.is_empty(), "{name}: no commands under {heading}");
        commands.into_iter().for_each(run);
    }
    run("kubectl delete namespace shop --timeout=5m");
}
