//! Tests how the history of denials lists runs.

use std::time::Duration;

use serde_json::{Value, json};

use crate::harness::{TestCluster, assert_stays, until};
use crate::server::history::cli_json;
use crate::support::runs::RunFixture;
use crate::support::sandbox::ensure;

/// A limit that the loss of any member breaches.
const AUDITED_LIMIT: &str = "
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: audited}
spec: {enforcement: Audit, limits: {minHealthy: 100%}}
";

fn job_that_deletes_its_target() -> Value {
    let container = json!({"name": "kill", "image": "example/kubectl:1",
            "command": ["kubectl", "delete", "pod", "$(FIREBREAK_POD)", "--namespace", "$(FIREBREAK_NAMESPACE)"],
            "resources": {"limits": {"cpu": "1", "memory": "64Mi"}}});
    json!({"apiVersion": "batch/v1", "kind": "Job",
            "metadata": {"annotations": {"firebreak.dev/undo": "none", "firebreak.dev/takes-down": "Pod"}},
            "spec": {"backoffLimit": 0, "activeDeadlineSeconds": 60,
                "template": {"spec": {"restartPolicy": "Never", "containers": [container]}}}})
}

pub(crate) fn audited_job_of_a_run_is_listed_once(cluster: &TestCluster) {
    let runs = RunFixture::start(cluster, 1, None);
    cluster.apply(AUDITED_LIMIT);
    runs.launch("audited", &json!({"template": job_that_deletes_its_target()}));
    runs.wait_phase("audited", &["Injecting", "Active"]);
    let is_listed_once = || {
        let report = cli_json(cluster, &["denials", "--audit", "--policy=audited"]);
        let denials = report["denials"].as_array().into_iter().flatten();
        let counts: Vec<&Value> = denials.map(|denial| &denial["count"]).collect();
        ensure(counts == [&json!(1)], &report)
    };
    until("the Job is among the denials", is_listed_once);
    assert_stays(Duration::from_secs(5), is_listed_once);
    runs.abort("audited");
    runs.wait_cleaned_up("audited");
    cluster.kubectl(&["delete", "blastradiuspolicy", "audited"]).succeeds();
}
