# The Job locks only the probe's own table, so the run's downtime is that of the probe. Other clients go on.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c21-lock-holder
  namespace: databases
  labels:
    firebreak.dev/library: C21
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Exempt ActionDenied, PrimaryAtRisk
    firebreak.dev/components: Services
spec:
  hypothesis: After a transaction holds a table lock for a minute, blocked sessions continue within ten seconds.
  database: {kind: Cluster.postgresql.cnpg.io, name: pg-eu}
  targets: Primary
  template:
    apiVersion: batch/v1
    kind: Job
    metadata:
      annotations:
        firebreak.dev/undo: none
    spec:
      backoffLimit: 0
      activeDeadlineSeconds: 120
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: client
              image: ghcr.io/cloudnative-pg/postgresql:17.6
              terminationMessagePolicy: FallbackToLogsOnError
              command: [/bin/sh, -c]
              args:
                - psql --host=pg-eu-rw --set=ON_ERROR_STOP=1 --command='begin' --command='lock table firebreak_probe' --command="\! sleep $DURATION" --command='commit'
              env:
                - {name: DURATION, value: '60'}
                - {name: PGDATABASE, value: app}
                - name: PGUSER
                  valueFrom:
                    secretKeyRef: {name: pg-eu-app, key: username}
                - name: PGPASSWORD
                  valueFrom:
                    secretKeyRef: {name: pg-eu-app, key: password}
              resources:
                requests: {cpu: 10m}
                limits: {cpu: '1', memory: 256Mi}
  suspend: true
  approval: Required
  backup: {before: IfStale, maxAge: 24h}
  safety:
    minHealthy: 2
    maxNoPrimary: 70s
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead}
  objectives: {maxDowntime: 70s}
  recovery:
    deadline: 60s
