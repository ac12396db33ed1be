# Not for production. Add your own probe to verify that the rows are
# identical.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: p07-all-members-kill
  namespace: percona
  labels:
    firebreak.dev/library: P07
    firebreak.dev/engine: PerconaXtraDB
  annotations:
    firebreak.dev/expects: Deny QuorumLost, MinHealthyBreached, WriterAtRisk
    firebreak.dev/components: StatefulSets, Services, ClusterVersions, Resources, Storage
spec:
  hypothesis: After every member is killed, automatic crash recovery restores the cluster within ten minutes, with the same rows on all members.
  database: {kind: PerconaXtraDBCluster, name: cluster1}
  targets: Any
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: PodChaos
    spec:
      action: pod-kill
      mode: all
      selector:
        namespaces: [percona]
        labelSelectors:
          app.kubernetes.io/instance: cluster1
          app.kubernetes.io/component: pxc
  suspend: true
  approval: Required
  backup: {before: Always}
  safety:
    minHealthy: 0
    maxNoPrimary: 600s
  recovery:
    deadline: 600s
