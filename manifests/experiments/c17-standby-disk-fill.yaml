apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c17-standby-disk-fill
  namespace: databases
  labels:
    firebreak.dev/library: C17
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Exempt ActionDenied
    firebreak.dev/components: StatefulSets, Storage
spec:
  hypothesis: After a standby's ephemeral storage is filled to 90% and freed, the standby is ready within five minutes and does not crash-loop.
  database: {kind: Cluster.postgresql.cnpg.io, name: pg-eu}
  targets: Replicas
  template:
    apiVersion: litmuschaos.io/v1alpha1
    kind: ChaosEngine
    spec:
      engineState: active
      appinfo:
        appns: databases
        applabel: cnpg.io/instanceRole=replica
        appkind: ''
      chaosServiceAccount: litmus-admin
      experiments:
        - name: disk-fill
          spec:
            components:
              env:
                - {name: TOTAL_CHAOS_DURATION, value: '120'}
                - {name: FILL_PERCENTAGE, value: '90'}
                - {name: TARGET_PODS, value: pg-eu-3}
  suspend: true
  approval: Required
  backup: {before: IfStale, maxAge: 24h}
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead}
  objectives: {maxDowntime: 10s}
  recovery:
    deadline: 300s
