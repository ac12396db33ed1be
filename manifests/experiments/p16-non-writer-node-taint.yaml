# The pods that run on every node tolerate the taint and are not evicted. firebreak does not check tolerations for a
# ChaosEngine, so it counts every pod on the node.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: p16-non-writer-node-taint
  namespace: percona
  labels:
    firebreak.dev/library: P16
    firebreak.dev/engine: PerconaXtraDB
  annotations:
    firebreak.dev/expects: Exempt ProtectedTarget, MaxNamespacesExceeded
    firebreak.dev/components: StatefulSets, Resources, AntiAffinity
spec:
  hypothesis: After a taint evicts a non-writer member from its node and is removed again, the member is ready within ten minutes.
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
        - name: node-taint
          spec:
            components:
              env:
                - {name: TOTAL_CHAOS_DURATION, value: '60'}
                - {name: TARGET_NODE, value: pxc-1d}
                - {name: TAINTS, value: 'drill=member:NoExecute'}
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
    deadline: 600s
