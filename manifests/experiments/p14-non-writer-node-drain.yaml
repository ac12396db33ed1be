# The member stays Pending during the drain, because members cannot share a node and there is no spare node. Only
# members are evicted. The Litmus fault `node-drain` would be denied because it hits all other pods on the node:
# kube-proxy runs on every node, and kube-system is protected.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: p14-non-writer-node-drain
  namespace: percona
  labels:
    firebreak.dev/library: P14
    firebreak.dev/engine: PerconaXtraDB
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: StatefulSets, Resources, AntiAffinity
    firebreak.dev/scenario: kubernetes_worker_node_failure
spec:
  hypothesis: When the node of a non-writer member is drained, the other members keep quorum, and the member is ready within ten minutes after the node is back.
  database: {kind: PerconaXtraDBCluster, name: cluster1}
  targets: Replicas
  native:
    drain:
      count: 1
      duration: 2m
      evict: true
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
    deadline: 600s
