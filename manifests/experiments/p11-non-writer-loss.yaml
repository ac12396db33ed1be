apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: p11-non-writer-loss
  namespace: percona
  labels:
    firebreak.dev/library: P11
    firebreak.dev/engine: PerconaXtraDB
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: Services, ClusterVersions
spec:
  hypothesis: After a minute of 10% packet loss, a member is Synced within two minutes.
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
        - name: pod-network-loss
          spec:
            components:
              env:
                - {name: TOTAL_CHAOS_DURATION, value: '60'}
                - {name: NETWORK_PACKET_LOSS_PERCENTAGE, value: '10'}
                - {name: TARGET_PODS, value: cluster1-pxc-1}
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
