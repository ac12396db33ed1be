# The second part of the scenario, that an invalid resource is rejected, needs no fault. Test it with
# `kubectl apply --dry-run=server`.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: p22-operator-pod-kill
  namespace: percona
  labels:
    firebreak.dev/library: P22
    firebreak.dev/engine: PerconaXtraDB
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: ClusterVersions, Resources
    firebreak.dev/scenario: percona_operator_crd_misconfiguration
    firebreak.dev/needs: Operator
    firebreak.dev/databases: cluster1
    firebreak.dev/accepts: MinHealthyBreached, MaxShareExceeded, DependencyLost
spec:
  hypothesis: After the operator pod is deleted, the operator is ready again within two minutes, and the cluster stays `ready` throughout.
  workload: {kind: Deployment, name: percona-xtradb-cluster-operator}
  targets: Any
  native:
    podDelete:
      count: 1
  suspend: true
  safety:
    minHealthy: 0
    probes:
      - name: cluster
        maxFailedPercent: 0
        condition:
          apiVersion: pxc.percona.com/v1
          kind: PerconaXtraDBCluster
          name: cluster1
          type: ready
  recovery:
    deadline: 120s
