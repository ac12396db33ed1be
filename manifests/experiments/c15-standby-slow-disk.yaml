apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c15-standby-slow-disk
  namespace: databases
  labels:
    firebreak.dev/library: C15
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: AllowWithBackup
    firebreak.dev/components: ClusterVersions, Storage
spec:
  hypothesis: After 100 ms of I/O latency on a standby's data directory, its replication lag is below 10 s within two minutes.
  database: {kind: Cluster.postgresql.cnpg.io, name: pg-eu}
  targets: Replicas
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: IOChaos
    spec:
      action: latency
      mode: one
      selector:
        namespaces: [databases]
        labelSelectors:
          cnpg.io/cluster: pg-eu
          cnpg.io/instanceRole: replica
      volumePath: /var/lib/postgresql/data
      path: /var/lib/postgresql/data/**/*
      delay: 100ms
      percent: 100
      containerNames: [postgres]
      duration: 5m
  suspend: true
  backup: {before: IfStale, maxAge: 24h}
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead}
  objectives: {maxDowntime: 10s}
  recovery:
    deadline: 120s
