apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: primary-fails-over, namespace: shop}
spec:
  hypothesis: a standby takes over from a deleted primary, and no write is lost
  database: {kind: StatefulSet, name: pg}
  targets: Primary
  native:
    podDelete: {count: 1}
  minimumInterval: 1s
  backup: {before: Never, maxAge: 24h}
  preflight: {stableFor: 3s}
  safety:
    probes:
      - name: writes
        sql: {engine: PostgreSQL, host: pg-rw.shop, database: app, credentialsSecret: app, tls: Disable, mode: WriteThenRead}
        interval: 1s
        # Writes are expected to fail for a while.
        maxFailedPercent: 100
  recovery: {deadline: 2m, stableFor: 3s, poll: 1s}
