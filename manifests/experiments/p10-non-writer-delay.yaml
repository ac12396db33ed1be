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
  hypothesis: A member with 100 ms of latency for five minutes is not evicted from the cluster, and write latency is back to normal a minute after the fault ends.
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
          engine: MySQL
          host: cluster1-haproxy.percona.svc.cluster.local
          database: firebreak
          credentialsSecret: firebreak-probe
          mode: WriteThenRead
  objectives: {maxDowntime: 30s}
  recovery:
    deadline: 60s
