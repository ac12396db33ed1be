apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: r01-xtradb-latest-backup
  namespace: percona
  labels:
    firebreak.dev/library: R01
    firebreak.dev/engine: PerconaXtraDB
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: Backups
    firebreak.dev/scenario: backups_complete_but_are_nonrestorable
    firebreak.dev/note: replace orders.created_at in the queries with a table that is written often
spec:
  hypothesis: The latest full backup and the binary logs after it restore within four hours, and the data is at most fifteen minutes behind.
  database: {kind: PerconaXtraDBCluster, name: cluster1}
  native:
    restore:
      rto: 4h
      rpo: 15m
      dataTimeQuery: SELECT max(created_at) FROM app.orders
      assertions:
        - {name: has-orders, query: SELECT count(*) FROM app.orders, min: 1}
  suspend: true
  recovery:
    deadline: 300s
