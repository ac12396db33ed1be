# Isolates the member from all pods, including its peers. With a `target`, firebreak would count either side of the
# partition as down, including the writer.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: p08-non-writer-partition
  namespace: percona
  labels:
    firebreak.dev/library: P08
    firebreak.dev/engine: PerconaXtraDB
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: StatefulSets, Services, ClusterVersions
spec:
  hypothesis: A partitioned non-writer member is evicted from the cluster, accepts no writes on its own, and is Synced two minutes after the fault ends.
  database: {kind: PerconaXtraDBCluster, name: cluster1}
  targets: Replicas
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: NetworkChaos
    spec:
      action: partition
      mode: one
      selector:
        pods:
          percona: [cluster1-pxc-1, cluster1-pxc-2]
      direction: to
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
    deadline: 120s
