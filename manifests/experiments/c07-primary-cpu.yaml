apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c07-primary-cpu
  namespace: databases
  labels:
    firebreak.dev/library: C07
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Exempt PrimaryAtRisk
    firebreak.dev/components: Services, ClusterVersions, Resources
spec:
  hypothesis: Under 80% CPU load on the primary, 99% of writes take at most 500 ms, and writes stop for at most 10 s.
  database: {kind: Cluster.postgresql.cnpg.io, name: pg-eu}
  targets: Primary
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: StressChaos
    spec:
      mode: one
      selector:
        namespaces: [databases]
        labelSelectors:
          cnpg.io/cluster: pg-eu
          cnpg.io/instanceRole: primary
      stressors:
        cpu: {workers: 1, load: 80}
      duration: 5m
  suspend: true
  approval: Required
  backup: {before: IfStale, maxAge: 24h}
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead}
      - name: unstressed
        timeout: 5s
        exec:
          member: Primary
          command: [sh, -c, '! grep -aqs ^stress-ng /proc/[0-9]*/cmdline']
  evidenceProbe: unstressed
  objectives: {maxDowntime: 10s, maxLatency: 500ms}
  recovery:
    deadline: 60s
