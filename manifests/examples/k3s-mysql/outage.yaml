# Causes an outage, because nothing promotes the secondary. It runs only on request. The server generates its own certificate, so
# the probe cannot verify it.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: primary-delete, namespace: default}
spec:
  hypothesis: After the primary is deleted during writes, it accepts writes again within three minutes, and both members have every acknowledged row.
  database: {kind: StatefulSet, name: mysql}
  targets: Primary
  native: {podDelete: {count: 1}}
  load: {connections: 3, writesPerSecond: 30}
  safety:
    minHealthy: 1
    maxNoPrimary: 3m
    probes:
      - name: writes
        interval: 1s
        sql:
          mode: WriteThenRead
          engine: MySQL
          host: mysql-primary.default.svc
          database: dev_db
          credentialsSecret: mysql
          username: root
          passwordKey: mysql-root-password
          tls: Encrypt
  objectives: {maxDowntime: 3m}
  recovery: {deadline: 5m}
