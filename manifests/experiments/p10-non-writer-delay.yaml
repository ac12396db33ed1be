apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: p10-non-writer-delay
  namespace: percona
  labels:
    firebreak.dev/library: P10
    firebreak.dev/engine: PerconaXtraDB
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: Services, ClusterVersions
spec:
  hypothesis: While a member has 100 ms of latency for five minutes, 99% of writes take at most a second.
  database: {kind: PerconaXtraDBCluster, name: cluster1}
  targets: Replicas
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: NetworkChaos
    spec:
      action: delay
      mode: one
      selector:
        pods:
          percona: [cluster1-pxc-1, cluster1-pxc-2]
      direction: to
      delay:
        latency: 100ms
        jitter: 10ms
      duration: 5m
  suspend: true
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        sql:
          database: firebreak
          credentialsSecret: firebreak-probe
          mode: WriteThenRead
  objectives: {maxDowntime: 30s, maxLatency: 1s}
  recovery:
    deadline: 60s
