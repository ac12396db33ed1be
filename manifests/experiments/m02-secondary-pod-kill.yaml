apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: m02-secondary-pod-kill
  namespace: default
  labels:
    firebreak.dev/library: M02
    firebreak.dev/engine: MySQL
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: StatefulSets, Services
spec:
  hypothesis: After a secondary is deleted, both of its replication threads are running within two minutes, and its lag is below 10 s.
  database: {kind: StatefulSet, name: mysql}
  targets: Replicas
  native:
    podDelete:
      count: 1
  suspend: true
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
