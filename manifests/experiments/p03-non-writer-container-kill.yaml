apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: p03-non-writer-container-kill
  namespace: percona
  labels:
    firebreak.dev/library: P03
    firebreak.dev/engine: PerconaXtraDB
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: StatefulSets, ClusterVersions
spec:
  hypothesis: After the database container of a non-writer member is killed, it restarts in the same pod and is Synced within two minutes.
  database: {kind: PerconaXtraDBCluster, name: cluster1}
  targets: Replicas
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: PodChaos
    spec:
      action: container-kill
      mode: one
      selector:
        pods:
          percona: [cluster1-pxc-1, cluster1-pxc-2]
      containerNames: [pxc]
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
