//! Tests the documented uninstall procedure while an experiment is running.

use crate::harness::{TestCluster, until};
use crate::run::tool_failures::{long_running, pod_failure, template_spec};
use crate::support::guarded::{GUARDED_NAMESPACE, PODS};
use crate::support::installation::{firebreak_objects, remove};
use crate::support::runbook::{commands, run_shell};
use crate::support::runs::RunFixture;
use crate::support::sandbox::ensure;
use crate::support::tools::ToolBehaviour;

const PAGE: &str = include_str!("../../../docs/install.md");

pub(crate) fn uninstall_ends_active_runs_first(cluster: &TestCluster) {
    let runs = RunFixture::start(cluster, 1, None);
    let name = "removed";
    runs.launch(name, &long_running(template_spec(pod_failure, name, ToolBehaviour::Prompt)));
    runs.wait_phase(name, &["Active"]);

    for command in commands(PAGE, "Uninstall without Helm") {
        run_shell(cluster, command).unwrap_or_else(|output| panic!("{output}"));
    }

    // The run stays on record, and has no finalizer that would wait for firebreak.
    runs.assert_outcome(name, "Aborted", "EmergencyStop");
    let stored = cluster.get(&format!(
        "/apis/firebreak.dev/v1alpha1/namespaces/{GUARDED_NAMESPACE}/experimentruns/{name}"
    ));
    assert!(stored["metadata"]["finalizers"].is_null(), "{stored:#}");
    let chaos = format!("/apis/chaos-mesh.org/v1alpha1/namespaces/{GUARDED_NAMESPACE}/podchaos");
    assert!(cluster.list(&chaos).is_empty());
    cluster.wait_pods_ready(GUARDED_NAMESPACE, name, PODS);
    runs.tools.assert_none_denied();
    until("the stop of the runs is gone", || {
        let stops = cluster.list("/apis/firebreak.dev/v1alpha1/emergencystops");
        ensure(stops.is_empty(), format!("{stops:?}"))
    });

    // The fixture has made this binding by hand.
    cluster.kubectl(&["delete", "clusterrolebinding", "firebreak-injections"]).succeeds();
    let mut leftovers = firebreak_objects(cluster);
    leftovers.retain(|object| !object.starts_with("CustomResourceDefinition"));
    assert!(leftovers.is_empty(), "{leftovers:?}");
    remove(cluster);
}
