apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: x02-standby-clock
  namespace: databases
  labels:
    firebreak.dev/library: X02
    firebreak.dev/engine: Any
  annotations:
    firebreak.dev/expects: Exempt ActionDenied
    firebreak.dev/components: ClusterVersions
spec:
  hypothesis: With the clock of a standby five minutes ahead, writes stop for at most 10 s, and its clock and its rows are right a minute after the fault ends.
  database: {kind: Cluster.postgresql.cnpg.io, name: pg-eu}
  targets: Replicas
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: TimeChaos
    spec:
      mode: one
      selector:
        namespaces: [databases]
        labelSelectors:
          cnpg.io/cluster: pg-eu
          cnpg.io/instanceRole: replica
      timeOffset: 5m
      duration: 2m
  suspend: true
  approval: Required
  backup: {before: IfStale, maxAge: 24h}
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead}
      - name: on-time
        timeout: 5s
        exec:
          command: [sh, -c, 'test "$(psql -Atc "select extract(epoch from now())::bigint")" -lt $(($(date +%s) + 60))']
  evidenceProbe: on-time
  objectives: {maxDowntime: 10s}
  recovery:
    deadline: 60s
