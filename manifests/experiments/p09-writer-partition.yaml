# The other two members keep quorum, and the isolated writer must stop.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: p09-writer-partition
  namespace: percona
  labels:
    firebreak.dev/library: P09
    firebreak.dev/engine: PerconaXtraDB
  annotations:
    firebreak.dev/expects: Exempt WriterAtRisk
    firebreak.dev/components: StatefulSets, Services, ClusterVersions
spec:
  hypothesis: When the writer is partitioned from its peers, the proxy fails over within 30 s, and at most one member accepts writes at any time.
  database: {kind: PerconaXtraDBCluster, name: cluster1}
  targets: Primary
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: NetworkChaos
    spec:
      action: partition
      mode: one
      selector:
        pods:
          percona: [cluster1-pxc-0, cluster1-pxc-1, cluster1-pxc-2]
      direction: both
      target:
        mode: all
        selector:
          pods:
            percona: [cluster1-pxc-1, cluster1-pxc-2]
      duration: 60s
  suspend: true
  approval: Required
  backup: {before: IfStale, maxAge: 24h}
  safety:
    minHealthy: 2
    maxNoPrimary: 30s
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
