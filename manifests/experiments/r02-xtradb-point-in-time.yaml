# Rehearses recovery from a statement that destroyed data an hour ago. It needs `spec.backup.pitr.enabled`.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: r02-xtradb-point-in-time
  namespace: percona
  labels:
    firebreak.dev/library: R02
    firebreak.dev/engine: PerconaXtraDB
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: Backups
    firebreak.dev/scenario: accidental_dropdeletetruncate
    firebreak.dev/note: replace orders.created_at in the queries with a table that is written often
spec:
  hypothesis: The data of an hour ago restores within four hours, with no later row, and at most five minutes of earlier rows missing.
  database: {kind: PerconaXtraDBCluster, name: cluster1}
  native:
    restore:
      ago: 1h
      rto: 4h
      rpo: 5m
      dataTimeQuery: SELECT max(created_at) FROM app.orders
      assertions:
        - {name: has-orders, query: SELECT count(*) FROM app.orders, min: 1}
  suspend: true
  recovery:
    deadline: 300s
