apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c04-standby-container-kill
  namespace: databases
  labels:
    firebreak.dev/library: C04
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: StatefulSets, ClusterVersions
spec:
  hypothesis: After a standby's container is killed, the standby is ready again within two minutes.
  database: {kind: Cluster.postgresql.cnpg.io, name: pg-eu}
  targets: Replicas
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
          cnpg.io/instanceRole: replica
      containerNames: [postgres]
  suspend: true
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead}
  objectives: {maxDowntime: 10s}
  recovery:
    deadline: 120s
