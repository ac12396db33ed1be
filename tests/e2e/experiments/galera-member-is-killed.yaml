apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: galera-member-is-killed, namespace: shop}
spec:
  hypothesis: a killed member rejoins, and no write is lost
  database: {kind: StatefulSet, name: galera}
  targets: Any
  native:
    podDelete: {count: 1, grace: 0s}
  minimumInterval: 1s
  preflight: {stableFor: 3s}
  safety:
    probes:
      - name: writes
        sql: {engine: MySQL, host: galera.shop, database: app, credentialsSecret: app, tls: Disable, mode: WriteThenRead}
        interval: 1s
        # Writes are expected to fail for a while.
        maxFailedPercent: 100
  recovery: {deadline: 2m, stableFor: 3s, poll: 1s}
