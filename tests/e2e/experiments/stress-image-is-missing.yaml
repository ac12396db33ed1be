apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: stress-image-is-missing, namespace: shop}
spec:
  hypothesis: writes continue while a standby's node is loaded
  database: {kind: StatefulSet, name: pg}
  targets: Replicas
  native:
    stress:
      image: localhost/missing:e2e
      command: [/busybox, timeout, "15", /busybox, md5sum, /dev/zero]
      limits: {cpu: 200m, memory: 32Mi}
      duration: 15s
  minimumInterval: 1s
  preflight: {stableFor: 3s}
  safety:
    probes:
      - name: writes
        sql: {engine: PostgreSQL, host: pg-rw.shop, database: app, credentialsSecret: app, tls: Disable, mode: WriteThenRead}
        interval: 1s
  recovery: {deadline: 2m, stableFor: 3s, poll: 1s}
