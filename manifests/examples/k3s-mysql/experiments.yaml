# It runs only on request. The server generates its own certificate, so the probe cannot verify it.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: secondary-delete, namespace: default}
spec:
  hypothesis: After the secondary is deleted during writes, they stop for at most 10 s, and both members have every acknowledged row.
  database: {kind: StatefulSet, name: mysql}
  targets: Replicas
  native: {podDelete: {count: 1}}
  load: {connections: 3, writesPerSecond: 30}
  safety:
    minHealthy: 1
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
  objectives: {maxDowntime: 10s}
  recovery: {deadline: 5m}
