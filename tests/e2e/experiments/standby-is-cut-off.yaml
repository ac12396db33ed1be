apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: standby-is-cut-off, namespace: shop}
spec:
  hypothesis: writes continue while a standby is cut off
  database: {kind: StatefulSet, name: pg}
  targets: Replicas
  native:
    partition: {count: 1, duration: 15s}
  minimumInterval: 1s
  preflight: {stableFor: 3s}
  safety:
    probes:
      - name: writes
        sql: {engine: PostgreSQL, host: pg-rw.shop, database: app, credentialsSecret: app, tls: Disable, mode: WriteThenRead}
        interval: 1s
  recovery: {deadline: 2m, stableFor: 3s, poll: 1s}
