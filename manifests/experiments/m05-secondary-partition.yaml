# The run creates a NetworkPolicy that isolates the secondary from all pods, not only from the primary. A NetworkChaos
# between the two would be a weaker fault.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: m05-secondary-partition
  namespace: default
  labels:
    firebreak.dev/library: M05
    firebreak.dev/engine: MySQL
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: StatefulSets, Services
spec:
  hypothesis: After a two-minute partition, a secondary catches up within two minutes.
  database: {kind: StatefulSet, name: mysql}
  targets: Replicas
  native:
    partition:
      count: 1
      duration: 2m
      direction: Both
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
  objectives: {maxDowntime: 10s}
  recovery:
    deadline: 120s
