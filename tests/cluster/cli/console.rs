//! Runs the browser tests of `test_console_cluster.py` against a guarded cluster.

use std::path::Path;
use std::process::Command;

use serde_json::json;

use crate::harness::{TestCluster, firebreak};
use crate::support::guarded::GUARDED_NAMESPACE;
use crate::support::runs::RunFixture;

/// Whether the browser that the tests use is installed.
pub(crate) fn has_browser() -> bool {
    let path = std::env::var_os("PATH").unwrap_or_default();
    let names = ["chromium", "chromium-browser", "google-chrome"];
    std::env::split_paths(&path).any(|dir| names.iter().any(|it| dir.join(it).is_file()))
}

pub(crate) fn every_page_and_action_works_in_a_browser(cluster: &TestCluster) {
    let runs = RunFixture::start(cluster, 1, Some(GUARDED_NAMESPACE));
    let spec = json!({"workload": {"kind": "StatefulSet", "name": "ledger"}, "native": {"podDelete": {}},
        "approval": "Required", "startingDeadline": "15m", "minimumInterval": "1s",
        "schedules": [{"schedule": "0 0 29 2 *"}],
        "hypothesis": "<b id=injected>it recovers</b><img src=x onerror=alert(1)>"});
    runs.create_experiment(GUARDED_NAMESPACE, "browsed", &spec);
    let output = Command::new(Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/e2e/python"))
        .args(["-m", "pytest", "../cluster/cli/test_console_cluster.py"])
        .env("FIREBREAK_PROGRAM", firebreak())
        .env("FIREBREAK_TEST_KUBECONFIG", cluster.kubeconfig())
        .env("FIREBREAK_TEST_KUBECTL", cluster.control_plane().binary("kubectl"))
        .output()
        .unwrap();
    let text = String::from_utf8_lossy(&output.stdout) + String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success() && !text.contains("SKIPPED"), "{text}");
}
