# Causes a deliberate outage. Run it only where the downtime has been accepted, and not in production.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: m01-primary-pod-delete
  namespace: default
  labels:
    firebreak.dev/library: M01
    firebreak.dev/engine: MySQL
  annotations:
    firebreak.dev/expects: Exempt PrimaryAtRisk
    firebreak.dev/accepts: StandbysTooFew
    firebreak.dev/components: StatefulSets, Services
spec:
  hypothesis: After the primary is deleted, there is no failover. The primary accepts writes again within three minutes and has every acknowledged row.
  database: {kind: StatefulSet, name: mysql}
  targets: Primary
  native:
    podDelete:
      count: 1
  suspend: true
  approval: Required
  backup: {before: Always}
  safety:
    minHealthy: 1
    maxNoPrimary: 180s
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
  objectives: {maxDowntime: 180s}
  recovery:
    deadline: 180s
