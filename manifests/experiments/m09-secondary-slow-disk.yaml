apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: m09-secondary-slow-disk
  namespace: default
  labels:
    firebreak.dev/library: M09
    firebreak.dev/engine: MySQL
  annotations:
    firebreak.dev/expects: AllowWithBackup
    firebreak.dev/components: Storage
spec:
  hypothesis: After 100 ms of I/O latency on a secondary's data directory, its replication lag is below 10 s within two minutes.
  database: {kind: StatefulSet, name: mysql}
  targets: Replicas
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: IOChaos
    spec:
      action: latency
      mode: one
      selector:
        namespaces: [default]
        labelSelectors:
          app.kubernetes.io/instance: mysql
          app.kubernetes.io/component: secondary
      volumePath: /bitnami/mysql
      path: /bitnami/mysql/**/*
      delay: 100ms
      percent: 100
      containerNames: [mysql]
      duration: 5m
  suspend: true
  backup: {before: IfStale, maxAge: 24h}
  safety:
    minHealthy: 1
    probes:
      - name: writes
        interval: 1s
        sql:
          engine: MySQL
          host: mysql-primary.default.svc.cluster.local
          database: firebreak
          credentialsSecret: firebreak-probe
          mode: WriteThenRead
          tls: Encrypt
  objectives: {maxDowntime: 10s}
  recovery:
    deadline: 120s
