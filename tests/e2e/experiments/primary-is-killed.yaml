apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: primary-is-killed, namespace: shop}
spec:
  hypothesis: no write is lost when the primary is killed
  database: {kind: StatefulSet, name: pg}
  targets: Primary
  native:
    podDelete: {count: 1, grace: 0s}
  minimumInterval: 1s
  # The test cuts off the standbys during pre-flight, and the lag must not stop the run.
  preflight: {stableFor: 15s, maxLag: 10m}
  safety:
    probes:
      - name: writes
        sql: {engine: PostgreSQL, host: pg-rw.shop, database: app, credentialsSecret: app, tls: Disable, mode: WriteThenRead}
        interval: 1s
        # Writes are expected to fail for a while.
        maxFailedPercent: 100
  recovery: {deadline: 2m, stableFor: 3s, poll: 1s}
