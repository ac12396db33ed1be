# Not for production. It needs a separate policy with its own scope.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: p06-two-members-kill
  namespace: percona
  labels:
    firebreak.dev/library: P06
    firebreak.dev/engine: PerconaXtraDB
  annotations:
    firebreak.dev/expects: Deny QuorumLost, MinHealthyBreached, WriterAtRisk
    firebreak.dev/components: StatefulSets, Services, ClusterVersions, Resources
spec:
  hypothesis: After two of three members are killed, the remaining member rejects writes, all three are Synced within five minutes, and there is no split brain.
  database: {kind: PerconaXtraDBCluster, name: cluster1}
  targets: Any
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: PodChaos
    spec:
      action: pod-kill
      mode: fixed
      value: '2'
      selector:
        namespaces: [percona]
        labelSelectors:
          app.kubernetes.io/instance: cluster1
          app.kubernetes.io/component: pxc
  suspend: true
  approval: Required
  backup: {before: Always}
  safety:
    minHealthy: 1
  recovery:
    deadline: 300s
