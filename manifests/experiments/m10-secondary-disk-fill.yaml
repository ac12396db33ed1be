apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: m10-secondary-disk-fill
  namespace: default
  labels:
    firebreak.dev/library: M10
    firebreak.dev/engine: MySQL
  annotations:
    firebreak.dev/expects: Exempt ActionDenied
    firebreak.dev/components: StatefulSets, Storage
spec:
  hypothesis: After a secondary's ephemeral storage is filled to 90% and freed, replication resumes within five minutes.
  database: {kind: StatefulSet, name: mysql}
  targets: Replicas
  template:
    apiVersion: litmuschaos.io/v1alpha1
    kind: ChaosEngine
    spec:
      engineState: active
      appinfo:
        appns: default
        applabel: app.kubernetes.io/component=secondary
        appkind: statefulset
      chaosServiceAccount: litmus-admin
      experiments:
        - name: disk-fill
          spec:
            components:
              env:
                - {name: TOTAL_CHAOS_DURATION, value: '120'}
                - {name: FILL_PERCENTAGE, value: '90'}
                - {name: TARGET_PODS, value: mysql-secondary-1}
  suspend: true
  approval: Required
  backup: {before: IfStale, maxAge: 24h}
  safety:
    minHealthy: 1
    probes:
      - name: writes
        interval: 1s
        sql:
          engine: MySQL
          host: mysql-primary.default.svc.cluster.local
          database: firebreak
          credentialsSecret: firebreak-probe
          mode: WriteThenRead
          tls: Encrypt
  objectives: {maxDowntime: 10s}
  recovery:
    deadline: 300s
