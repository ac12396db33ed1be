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
  recovery:
    deadline: 120s
