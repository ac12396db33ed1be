# The standbys keep quorum, but the primary still reaches the API server and may not fail over. Commits then block
# during the partition, because a standby has to acknowledge them.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c09-primary-partition
  namespace: databases
  labels:
    firebreak.dev/library: C09
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Exempt PrimaryAtRisk
    firebreak.dev/components: StatefulSets, Services, ClusterVersions
spec:
  hypothesis: While the primary is partitioned from its standbys, two instances never accept writes at once, and all three are ready two minutes after the fault ends.
  database: {kind: Cluster.postgresql.cnpg.io, name: pg-eu}
  targets: Primary
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: NetworkChaos
    spec:
      action: partition
      mode: one
      selector:
        namespaces: [databases]
        labelSelectors:
          cnpg.io/cluster: pg-eu
          cnpg.io/instanceRole: primary
      direction: both
      target:
        mode: all
        selector:
          namespaces: [databases]
          labelSelectors:
            cnpg.io/cluster: pg-eu
            cnpg.io/instanceRole: replica
      duration: 60s
  suspend: true
  approval: Required
  backup: {before: IfStale, maxAge: 24h}
  safety:
    minHealthy: 2
    maxNoPrimary: 90s
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead}
  objectives: {maxDowntime: 90s}
  recovery:
    deadline: 120s
