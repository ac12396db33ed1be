# By default, CloudNativePG archives the current WAL segment every five minutes. The RPO allows for that.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: r03-cloudnative-pg-latest-backup
  namespace: databases
  labels:
    firebreak.dev/library: R03
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: Backups
    firebreak.dev/note: replace orders.created_at in the queries with a table that is written often
spec:
  hypothesis: The latest base backup and the WAL after it restore within an hour, and the data is at most ten minutes behind.
  database: {kind: Cluster.postgresql.cnpg.io, name: pg-eu}
  native:
    restore:
      rto: 1h
      rpo: 10m
      dataTimeQuery: SELECT max(created_at) FROM orders
      assertions:
        - {name: has-orders, query: SELECT count(*) FROM orders, min: 1}
  suspend: true
  recovery:
    deadline: 300s
