# What the repository holds from its first commit. The experiment is never Ready, because its workload is missing.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: one-pod-dies, namespace: NAMESPACE}
spec:
  hypothesis: the shop recovers
  workload: {kind: Deployment, name: web}
  native: {podDelete: {count: 1}}
  recovery: {deadline: 1m}
  approval: Once
---
apiVersion: firebreak.dev/v1alpha1
kind: ExperimentSuite
metadata: {name: monthly}
spec:
  selector: {namespaces: [NAMESPACE], labels: {matchLabels: {tier: gold}}}
  every: 30d
  steps: [{name: replica-loss}]
