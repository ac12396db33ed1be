# Restarting a node also hits the pods that run on every node, including kube-proxy, which is protected. The exemption
# permits that. Litmus needs a key to log in to the node.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: p15-non-writer-node-restart
  namespace: percona
  labels:
    firebreak.dev/library: P15
    firebreak.dev/engine: PerconaXtraDB
  annotations:
    firebreak.dev/expects: Exempt ActionDenied, ProtectedTarget, MaxNamespacesExceeded
    firebreak.dev/components: StatefulSets, Resources, AntiAffinity
spec:
  hypothesis: When the node of a non-writer member restarts, the other members keep quorum, and the member returns with its node.
  database: {kind: PerconaXtraDBCluster, name: cluster1}
  targets: Replicas
  template:
    apiVersion: litmuschaos.io/v1alpha1
    kind: ChaosEngine
    spec:
      engineState: active
      appinfo:
        appns: percona
        applabel: app.kubernetes.io/component=pxc
        appkind: statefulset
      chaosServiceAccount: litmus-admin
      experiments:
        - name: node-restart
          spec:
            components:
              env:
                - {name: TOTAL_CHAOS_DURATION, value: '60'}
                - {name: TARGET_NODE, value: pxc-1d}
  suspend: true
  approval: Required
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
