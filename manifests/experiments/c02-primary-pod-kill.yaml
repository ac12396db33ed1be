apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c02-primary-pod-kill
  namespace: databases
  labels:
    firebreak.dev/library: C02
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Exempt PrimaryAtRisk
    firebreak.dev/components: StatefulSets, Services, ClusterVersions
spec:
  hypothesis: After the primary is killed, another instance accepts writes within a minute, the old primary rejoins as a standby within five minutes, and no acknowledged write is lost.
  database: {kind: Cluster.postgresql.cnpg.io, name: pg-eu}
  targets: Primary
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: PodChaos
    spec:
      action: pod-kill
      mode: one
      selector:
        namespaces: [databases]
        labelSelectors:
          cnpg.io/cluster: pg-eu
          cnpg.io/instanceRole: primary
  suspend: true
  approval: Required
  backup: {before: IfStale, maxAge: 24h}
  safety:
    minHealthy: 2
    maxNoPrimary: 60s
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead}
  objectives: {maxDowntime: 60s}
  load: {connections: 4, writesPerSecond: 40}
  recovery:
    deadline: 300s
