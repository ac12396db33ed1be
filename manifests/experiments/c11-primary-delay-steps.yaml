# Each run tests one step. For the other steps, set `delay.latency` to 10ms, 500ms and 1000ms and run it again.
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
spec:
  hypothesis: With 100 ms of replication latency, 99% of writes take at most 500 ms.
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
        jitter: 10ms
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
  objectives: {maxDowntime: 10s, maxLatency: 500ms}
  recovery:
    deadline: 120s
