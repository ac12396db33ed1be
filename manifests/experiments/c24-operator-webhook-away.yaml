# There is no failover while the operator is down, so do not run other experiments at the same time.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c24-operator-webhook-away
  namespace: cnpg-database
  labels:
    firebreak.dev/library: C24
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: ClusterVersions, Resources
spec:
  hypothesis: While the operator is down for two minutes, changes to Clusters are rejected, and they are accepted again within a minute after the fault ends.
  workload: {kind: Deployment, name: cnpg-controller-manager}
  targets: Any
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: PodChaos
    spec:
      action: pod-failure
      mode: one
      selector:
        namespaces: [cnpg-database]
        labelSelectors:
          app.kubernetes.io/name: cloudnative-pg
      duration: 2m
  suspend: true
  safety:
    minHealthy: 0
  recovery:
    deadline: 60s
