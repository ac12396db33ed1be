# This operator does not identify the writer in a label or in the status. A rule in policy.yaml protects each member
# to which the proxy may send the writes. Without the rule, firebreak would allow any one member to be hit.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: p02-writer-pod-kill
  namespace: percona
  labels:
    firebreak.dev/library: P02
    firebreak.dev/engine: PerconaXtraDB
  annotations:
    firebreak.dev/expects: Exempt WriterAtRisk
    firebreak.dev/components: StatefulSets, Services, ClusterVersions
spec:
  hypothesis: After the writer is killed, the proxy routes writes to another member within 30 s, and no acknowledged write is lost.
  database: {kind: PerconaXtraDBCluster, name: cluster1}
  targets: Primary
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: PodChaos
    spec:
      action: pod-kill
      mode: one
      selector:
        pods:
          percona: [cluster1-pxc-0, cluster1-pxc-1, cluster1-pxc-2]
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
  load: {connections: 4, writesPerSecond: 40}
  recovery:
    deadline: 180s
