# Isolates the uploader from everything, including its bucket. Run it while no backup is in progress, and check the next
# night that the full backup succeeds.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: p21-object-store-partition
  namespace: percona
  labels:
    firebreak.dev/library: P21
    firebreak.dev/engine: PerconaXtraDB
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/accepts: MinHealthyBreached, MaxShareExceeded
    firebreak.dev/components: Backups
spec:
  hypothesis: Three minutes after the binlog uploader was cut off from its bucket for five minutes, the latest upload is less than two minutes old.
  workload: {kind: Deployment, name: cluster1-pitr}
  targets: Any
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: NetworkChaos
    spec:
      action: partition
      mode: all
      selector:
        namespaces: [percona]
        labelSelectors:
          app.kubernetes.io/instance: cluster1
          app.kubernetes.io/component: pitr
      direction: to
      duration: 5m
  suspend: true
  safety:
    minHealthy: 0
  recovery:
    deadline: 180s
