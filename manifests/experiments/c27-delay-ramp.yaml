# `firebreak init experiment` prints one experiment for each step, and a command that runs them until one does not pass.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c27-delay-ramp
  namespace: databases
  labels:
    firebreak.dev/library: C27
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: Services, ClusterVersions
    firebreak.dev/steps: 50ms, 250ms, 500ms, 1000ms
spec:
  hypothesis: With up to a second of latency on one standby, 99% of writes take at most 500 ms.
  database: {kind: Cluster.postgresql.cnpg.io, name: pg-eu}
  targets: Replicas
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: NetworkChaos
    spec:
      action: delay
      mode: one
      selector:
        namespaces: [databases]
        labelSelectors:
          cnpg.io/cluster: pg-eu
          cnpg.io/instanceRole: replica
      direction: to
      delay:
        latency: 250ms
      duration: 5m
  suspend: true
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead}
  objectives: {maxDowntime: 10s, maxLatency: 500ms}
  recovery:
    deadline: 120s
