apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: p20-non-writer-disk-fill
  namespace: percona
  labels:
    firebreak.dev/library: P20
    firebreak.dev/engine: PerconaXtraDB
  annotations:
    firebreak.dev/expects: Exempt ActionDenied
    firebreak.dev/components: StatefulSets, Storage
spec:
  hypothesis: After a member's ephemeral storage is filled to 90% and freed, the member is Synced within five minutes and does not crash-loop.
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
        - name: disk-fill
          spec:
            components:
              env:
                - {name: TOTAL_CHAOS_DURATION, value: '120'}
                - {name: FILL_PERCENTAGE, value: '90'}
                - {name: TARGET_PODS, value: cluster1-pxc-2}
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
    deadline: 300s
