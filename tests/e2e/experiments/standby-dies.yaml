apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: standby-dies, namespace: shop}
spec:
  hypothesis: writes continue while a standby restarts
  database: {kind: StatefulSet, name: pg}
  targets: Replicas
  native:
    podDelete: {count: 1}
  minimumInterval: 1s
  preflight: {stableFor: 3s}
  safety:
    probes:
      - name: writes
        sql: {engine: PostgreSQL, host: pg-rw.shop, database: app, credentialsSecret: app, tls: Disable, mode: WriteThenRead}
        interval: 1s
  recovery: {deadline: 2m, stableFor: 3s, poll: 1s}
