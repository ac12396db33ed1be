# Choose your own password, and configure it in the application. The probe reads the new one when the old one is refused.
# firebreak assumes the worst that the Job's ServiceAccount can do in this namespace.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c30-application-secret-rotated
  namespace: databases
  labels:
    firebreak.dev/library: C30
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Exempt ActionDenied, EffectDenied, PrimaryAtRisk, QuorumLost, MinHealthyBreached
    firebreak.dev/exemption: drill-security
    firebreak.dev/components: Services
spec:
  hypothesis: After the application's password is changed under load, existing sessions continue, and the new password works within a minute.
  database: {kind: Cluster.postgresql.cnpg.io, name: pg-eu}
  targets: Primary
  template:
    apiVersion: batch/v1
    kind: Job
    metadata:
      labels: {chaos-experiment: c30-application-secret-rotated}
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
                - kubectl patch secret pg-eu-app -n databases --type merge --patch '{"stringData":{"password":"changed-for-the-drill"}}'
              resources:
                limits: {cpu: '1', memory: 256Mi}
  suspend: true
  approval: Required
  backup: {before: IfStale, maxAge: 24h}
  safety:
    minHealthy: 2
    maxNoPrimary: 60s
    probes:
      - name: writes
        interval: 1s
        maxFailedPercent: 100
        sql: {mode: WriteThenRead}
  objectives: {maxDowntime: 60s}
  recovery:
    deadline: 60s
