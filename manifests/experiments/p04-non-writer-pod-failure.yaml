apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: p04-non-writer-pod-failure
  namespace: percona
  labels:
    firebreak.dev/library: P04
    firebreak.dev/engine: PerconaXtraDB
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: StatefulSets, ClusterVersions
spec:
  hypothesis: After a non-writer member is down for a minute, it is Synced and has every row within three minutes.
  database: {kind: PerconaXtraDBCluster, name: cluster1}
  targets: Replicas
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: PodChaos
    spec:
      action: pod-failure
      mode: one
      selector:
        pods:
          percona: [cluster1-pxc-1, cluster1-pxc-2]
      duration: 60s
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
  objectives: {maxDowntime: 30s}
  recovery:
    deadline: 180s
