//! Tests the documented uninstall procedure while an experiment is running.

use crate::harness::TestCluster;
use crate::run::tool_failures::{long_running, pod_failure, template_spec};
use crate::support::guarded::{GUARDED_NAMESPACE, PODS};
use crate::support::installation::firebreak_objects;
use crate::support::runs::RunFixture;
use crate::support::tools::ToolBehaviour;

const PAGE: &str = include_str!("../../../docs/install.md");

/// Returns the arguments of each `kubectl` command in the uninstall instructions.
fn uninstall_commands() -> Vec<Vec<&'static str>> {
    let (_, section) =
        PAGE.split_once("## Uninstall without Helm").expect("the page has an Uninstall section");
    let block = section.split("```").nth(1).expect("the section has a code block");
    let lines = block.lines().filter_map(|it| it.strip_prefix("kubectl "));
    let lines = lines.map(|it| it.split('#').next().unwrap_or_default());
    lines.map(|it| it.split_whitespace().collect()).collect()
}

pub(crate) fn uninstall_ends_active_runs_first(cluster: &TestCluster) {
    let runs = RunFixture::start(cluster, 1, None);
    let name = "removed";
    runs.launch(name, &long_running(template_spec(pod_failure, name, ToolBehaviour::Prompt)));
    runs.wait_phase(name, &["Active"]);
    for mut args in uninstall_commands() {
        // Apart from the running binary, only part of an installation exists here.
        args.extend(["--ignore-not-found", "--timeout=5m"]);
        cluster.kubectl(&args).succeeds();
    }
    let history = runs.until(name, "is gone", |it| it.deleted);
    assert!(history.has_been("Verifying"), "{:#}", history.run);
    let chaos = format!("/apis/chaos-mesh.org/v1alpha1/namespaces/{GUARDED_NAMESPACE}/podchaos");
    assert!(cluster.list(&chaos).is_empty());
    cluster.wait_pods_ready(GUARDED_NAMESPACE, name, PODS);
    runs.tools.assert_none_denied();
    // The fixture has made this binding by hand.
    cluster.kubectl(&["delete", "clusterrolebinding", "firebreak-injections"]).succeeds();
    let leftovers = firebreak_objects(cluster);
    assert!(leftovers.is_empty(), "{leftovers:?}");
}
