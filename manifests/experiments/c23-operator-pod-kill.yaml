apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c23-operator-pod-kill
  namespace: cnpg-database
  labels:
    firebreak.dev/library: C23
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: ClusterVersions, Resources
spec:
  hypothesis: After the operator pod is deleted, the operator is ready again within two minutes, and no database is affected.
  workload: {kind: Deployment, name: cnpg-controller-manager}
  targets: Any
  native:
    podDelete:
      count: 1
  suspend: true
  safety:
    minHealthy: 0
  recovery:
    deadline: 120s
