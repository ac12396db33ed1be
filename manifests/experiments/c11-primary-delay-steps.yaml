# `firebreak init experiment` prints one experiment for each step, and a command that runs them until one does not pass.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c11-primary-delay-steps
  namespace: databases
  labels:
    firebreak.dev/library: C11
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Exempt PrimaryAtRisk
    firebreak.dev/components: Services, ClusterVersions
    firebreak.dev/steps: 50ms, 100ms, 500ms, 1000ms
spec:
  hypothesis: With up to a second of replication latency, 99% of writes take at most 3 s.
  database: {kind: Cluster.postgresql.cnpg.io, name: pg-eu}
  targets: Primary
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
          cnpg.io/instanceRole: primary
      direction: to
      target:
        mode: all
        selector:
          namespaces: [databases]
          labelSelectors:
            cnpg.io/cluster: pg-eu
            cnpg.io/instanceRole: replica
      delay:
        latency: 100ms
      duration: 3m
  suspend: true
  approval: Required
  backup: {before: IfStale, maxAge: 24h}
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 5s
        timeout: 5s
        sql: {mode: WriteThenRead}
  objectives: {maxLatency: 3s}
  recovery:
    deadline: 120s
