apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c05-primary-container-kill
  namespace: databases
  labels:
    firebreak.dev/library: C05
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Exempt PrimaryAtRisk
    firebreak.dev/components: StatefulSets, Services, ClusterVersions
spec:
  hypothesis: After the primary's container is killed, it restarts in place or another instance is promoted, and the cluster accepts writes within a minute.
  database: {kind: Cluster.postgresql.cnpg.io, name: pg-eu}
  targets: Primary
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: PodChaos
    spec:
      action: container-kill
      mode: one
      selector:
        namespaces: [databases]
        labelSelectors:
          cnpg.io/cluster: pg-eu
          cnpg.io/instanceRole: primary
      containerNames: [postgres]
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
    deadline: 180s
