# The Job locks only the probe's own table, so the probe's sessions are the ones that wait.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c21-lock-holder
  namespace: databases
  labels:
    firebreak.dev/library: C21
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: Services
spec:
  hypothesis: After a transaction holds a table lock for a minute, blocked sessions continue within ten seconds.
  database: {kind: Cluster.postgresql.cnpg.io, name: pg-eu}
  targets: Primary
  template:
    apiVersion: batch/v1
    kind: Job
    spec:
      backoffLimit: 0
      activeDeadlineSeconds: 600
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: drill
              image: cloudnative-pg/postgresql:17.6
              command: [/bin/sh, -c]
              args:
                - psql --host=pg-eu-rw --username=app --dbname=app --set=ON_ERROR_STOP=1 --command='begin' --command='lock table firebreak_probe' --command="\! sleep $DURATION" --command='commit'
              env:
                - {name: DURATION, value: '60'}
                - name: PGPASSWORD
                  valueFrom:
                    secretKeyRef: {name: pg-eu-app, key: password}
              resources:
                limits: {cpu: '1', memory: 256Mi}
  suspend: true
  safety:
    minHealthy: 2
    maxNoPrimary: 70s
    probes:
      - name: writes
        interval: 1s
        maxFailedPercent: 100
        sql: {mode: WriteThenRead}
  objectives: {maxDowntime: 70s}
  recovery:
    deadline: 60s
