apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c03-synchronous-standby-kill
  namespace: databases
  labels:
    firebreak.dev/library: C03
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: StatefulSets, Services, ClusterVersions
spec:
  hypothesis: After one of the standbys that can acknowledge commits is killed, writes stall for at most 30 s, and all instances are ready within three minutes.
  database: {kind: Cluster.postgresql.cnpg.io, name: pg-eu}
  targets: Replicas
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
          cnpg.io/instanceRole: replica
  suspend: true
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead}
  objectives: {maxDowntime: 30s}
  recovery:
    deadline: 180s
