# Isolates the uploader from everything, including its bucket. R02 shows whether the uploaded logs restore.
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
  hypothesis: After the binlog uploader was cut off for five minutes, it is ready and can connect again within three minutes.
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
    probes:
      - name: connected
        timeout: 5s
        exec:
          member: Any
          command: [timeout, '2', bash, -c, '</dev/tcp/$KUBERNETES_SERVICE_HOST/$KUBERNETES_SERVICE_PORT']
  evidenceProbe: connected
  recovery:
    deadline: 180s
