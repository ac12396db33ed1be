apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: p05-non-writer-long-failure
  namespace: percona
  labels:
    firebreak.dev/library: P05
    firebreak.dev/engine: PerconaXtraDB
  annotations:
    firebreak.dev/expects: AllowWithBackup
    firebreak.dev/components: StatefulSets, ClusterVersions, Storage
spec:
  hypothesis: After a member misses ten minutes of writes, it is Synced and has every row within fifteen minutes.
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
      duration: 10m
  suspend: true
  backup: {before: IfStale, maxAge: 24h}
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
    deadline: 900s
