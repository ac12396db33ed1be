apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c22-archive-partition
  namespace: databases
  labels:
    firebreak.dev/library: C22
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Exempt PrimaryAtRisk
    firebreak.dev/components: Backups, Storage
    firebreak.dev/note: check that externalTargets has the host of the database's bucket
spec:
  hypothesis: After the primary cannot archive WAL for ten minutes, the archive catches up within five minutes.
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
      direction: to
      externalTargets: [s3.us-east-1.amazonaws.com]
      duration: 10m
  suspend: true
  approval: Required
  backup: {before: Always}
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead}
      - name: archived
        timeout: 5s
        exec:
          member: Primary
          command: [sh, -c, 'cd "$PGDATA/pg_wal/archive_status" && test -z "$(find . -name "*.ready" ! -newermt "30 seconds ago")"']
  evidenceProbe: archived
  objectives: {maxDowntime: 10s}
  recovery:
    deadline: 300s
