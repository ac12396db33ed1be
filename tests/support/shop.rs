//! A small shop fixture: a `ledger` workload, its policy and two experiments.

use crate::support::command::{CommandOutput, TempDir};

/// A ten-pod workload with a PodDisruptionBudget, as Helm renders it.
pub(crate) const LEDGER: &str = "---
# Source: shop/templates/ledger.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ledger, namespace: payments}
spec:
  replicas: 10
  selector: {matchLabels: {app: ledger}}
  template:
    metadata: {labels: {app: ledger}}
    spec: {containers: [{name: ledger, image: ledger}]}
---
# Source: shop/templates/budget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: ledger, namespace: payments}
spec: {maxUnavailable: 2, selector: {matchLabels: {app: ledger}}}
";

/// The policy that protects the workload.
pub(crate) const POLICY: &str = "apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: production}
spec: {limits: {maxSharePercent: 25, respectBudgets: true}}
";

/// Replaces the built-in policy, so that a review shows what the policy of a test does by itself.
pub(crate) const BASELINE_WITHOUT_LIMITS: &str = "apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: baseline}
spec: {}
";

/// Returns the YAML of a PodChaos with the action `pod-failure`.
pub(crate) fn pod_failure(name: &str, mode: &str) -> String {
    format!(
        "apiVersion: chaos-mesh.org/v1alpha1\nkind: PodChaos\n\
         metadata: {{name: {name}, namespace: payments}}\nspec:\n  action: pod-failure\n  {mode}\n  \
         duration: 5m\n  selector: {{namespaces: [payments], labelSelectors: {{app: ledger}}}}\n"
    )
}

pub(crate) fn kill_half() -> String {
    pod_failure("kill-half", "mode: fixed-percent\n  value: \"60\"")
}

pub(crate) fn kill_one() -> String {
    pod_failure("kill-one", "mode: one")
}

/// Creates a directory with the workload and its policy in `world/`, one experiment that is denied
/// and one that is allowed.
pub(crate) fn shop() -> TempDir {
    let half = kill_half();
    let one = kill_one();
    TempDir::with(&[
        ("world/ledger.yaml", LEDGER),
        ("world/policy.yaml", POLICY),
        ("half.yaml", &half),
        ("one.yaml", &one),
    ])
}

pub(crate) fn assert_output(output: &CommandOutput, code: i32, expected: &[&str]) {
    assert_eq!(output.code, Some(code), "{}", output.describe());
    for text in expected {
        assert!(output.describe().contains(text), "{text:?} not found in\n{}", output.describe());
    }
}
