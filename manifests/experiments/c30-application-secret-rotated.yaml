# The Job sets a random password, and restores the original one when it ends or is aborted.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c30-application-secret-rotated
  namespace: databases
  labels:
    firebreak.dev/library: C30
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Exempt ActionDenied, PrimaryAtRisk
    firebreak.dev/components: Services
spec:
  hypothesis: While the application's Secret has another password for a minute, a client that reads the Secret again is locked out for at most a minute.
  database: {kind: Cluster.postgresql.cnpg.io, name: pg-eu}
  targets: Primary
  template:
    apiVersion: batch/v1
    kind: Job
    spec:
      backoffLimit: 0
      activeDeadlineSeconds: 180
      template:
        spec:
          restartPolicy: Never
          serviceAccountName: pg-eu-secret-drill
          containers:
            - name: drill
              image: docker.io/alpine/kubectl:1.34.1
              command: [/bin/sh, -ec]
              args:
                - |
                  set_password() {
                    kubectl patch secret "$SECRET" --type merge --patch "{\"data\": {\"password\": \"$1\"}}"
                  }
                  original=$(kubectl get secret "$SECRET" --output 'jsonpath={.data.password}')
                  trap 'set_password "$original"' EXIT
                  trap 'exit 1' TERM
                  set_password "$(head -c 24 /dev/urandom | base64 | tr -d '\n' | base64)"
                  touch /tmp/injected
                  sleep "$DURATION" &
                  wait
              env:
                - {name: DURATION, value: '60'}
                - {name: SECRET, value: pg-eu-app}
              readinessProbe:
                exec: {command: [test, -e, /tmp/injected]}
                periodSeconds: 1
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
        sql: {mode: WriteThenRead}
  objectives: {maxDowntime: 60s}
  load: {connections: 4, writesPerSecond: 40}
  recovery:
    deadline: 60s
