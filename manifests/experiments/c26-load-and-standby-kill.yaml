apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c26-load-and-standby-kill
  namespace: databases
  labels:
    firebreak.dev/library: C26
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: StatefulSets, Services, Resources
spec:
  hypothesis: When a standby is lost under 100 writes a second, writes are available 99% of the time, and all instances are ready within five minutes.
  database: {kind: Cluster.postgresql.cnpg.io, name: pg-eu}
  targets: Replicas
  native:
    podDelete:
      count: 1
  suspend: true
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead}
  objectives: {minAvailability: 99}
  load: {connections: 16, writesPerSecond: 100}
  recovery:
    deadline: 300s
