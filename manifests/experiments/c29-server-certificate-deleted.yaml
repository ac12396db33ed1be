# The Secret's name does not identify its owner, so firebreak assumes the worst that the Job's ServiceAccount can do: harm
# to every pod in the namespace.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c29-server-certificate-deleted
  namespace: databases
  labels:
    firebreak.dev/library: C29
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Exempt ActionDenied, EffectDenied, PrimaryAtRisk, QuorumLost, MinHealthyBreached
    firebreak.dev/exemption: drill-security
    firebreak.dev/components: Services, ClusterVersions
spec:
  hypothesis: After the server certificate's Secret is deleted under load, it is recreated, new connections work within two minutes, and there is no failover.
  database: {kind: Cluster.postgresql.cnpg.io, name: pg-eu}
  targets: Primary
  template:
    apiVersion: batch/v1
    kind: Job
    metadata:
      labels: {chaos-experiment: c29-server-certificate-deleted}
    spec:
      backoffLimit: 0
      activeDeadlineSeconds: 600
      template:
        spec:
          restartPolicy: Never
          serviceAccountName: secret-drill
          containers:
            - name: drill
              image: kubectl:1.34
              command: [/bin/sh, -c]
              args:
                - kubectl delete secret pg-eu-server -n databases
              resources:
                limits: {cpu: '1', memory: 256Mi}
  suspend: true
  approval: Required
  backup: {before: IfStale, maxAge: 24h}
  safety:
    minHealthy: 2
    maxNoPrimary: 120s
    probes:
      - name: writes
        interval: 1s
        maxFailedPercent: 100
        sql: {mode: WriteThenRead}
  objectives: {maxDowntime: 120s}
  recovery:
    deadline: 120s
