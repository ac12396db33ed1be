apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c01-standby-pod-kill
  namespace: databases
  labels:
    firebreak.dev/library: C01
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: StatefulSets, Services, ClusterVersions
spec:
  hypothesis: A standby is deleted; all three instances are ready and the cluster is healthy within two minutes.
  database: {kind: Cluster.postgresql.cnpg.io, name: pg-eu}
  targets: Replicas
  native:
    podDelete:
      count: 1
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
