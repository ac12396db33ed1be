# Add your own probe to verify the checksums.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c16-standby-disk-errors
  namespace: databases
  labels:
    firebreak.dev/library: C16
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Exempt ActionDenied
    firebreak.dev/components: StatefulSets, Storage
spec:
  hypothesis: When 5% of a standby's disk operations fail, it restarts or is cloned again within ten minutes, and its checksums are valid.
  database: {kind: Cluster.postgresql.cnpg.io, name: pg-eu}
  targets: Replicas
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: IOChaos
    spec:
      action: fault
      mode: one
      selector:
        namespaces: [databases]
        labelSelectors:
          cnpg.io/cluster: pg-eu
          cnpg.io/instanceRole: replica
      volumePath: /var/lib/postgresql/data
      path: /var/lib/postgresql/data/**/*
      errno: 5
      percent: 5
      containerNames: [postgres]
      duration: 2m
  suspend: true
  approval: Required
  backup: {before: Always}
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead}
  objectives: {maxDowntime: 10s}
  recovery:
    deadline: 600s
