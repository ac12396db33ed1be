# Your application gets no new connection either, for the whole fault.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c20-connection-exhaustion
  namespace: databases
  labels:
    firebreak.dev/library: C20
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Exempt ActionDenied, PrimaryAtRisk
    firebreak.dev/components: Services
spec:
  hypothesis: While all unreserved connections are in use for two minutes, no row is lost, and new connections work again within half a minute.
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
      activeDeadlineSeconds: 180
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: client
              image: ghcr.io/cloudnative-pg/postgresql:17.6
              terminationMessagePolicy: FallbackToLogsOnError
              command: [/bin/sh, -c]
              args:
                - |
                  end=$(($(date +%s) + DURATION))
                  while [ "$(date +%s)" -lt "$end" ]; do
                    psql --host=pg-eu-rw --command='\! sleep 600' 2>/dev/null &
                    sleep 0.1
                  done
              env:
                - {name: DURATION, value: '120'}
                - {name: PGDATABASE, value: app}
                - name: PGUSER
                  valueFrom:
                    secretKeyRef: {name: pg-eu-app, key: username}
                - name: PGPASSWORD
                  valueFrom:
                    secretKeyRef: {name: pg-eu-app, key: password}
              resources:
                requests: {cpu: 10m}
                limits: {cpu: '1', memory: 512Mi}
  suspend: true
  approval: Required
  backup: {before: IfStale, maxAge: 24h}
  safety:
    minHealthy: 2
    maxNoPrimary: 150s
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead}
  objectives: {maxDowntime: 150s}
  recovery:
    deadline: 60s
