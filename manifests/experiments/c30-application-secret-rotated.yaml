# The Job sets a random password. A client that has read the password once, or that reads the key `uri`, is locked out for
# the whole fault, and the run's downtime does not show that. The original password waits in the Secret, under
# `original-password`.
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
    metadata:
      annotations:
        firebreak.dev/undo: |
          saved=$(kubectl get secret "$SECRET" --output 'jsonpath={.data.original-password}')
          [ -z "$saved" ] || kubectl patch secret "$SECRET" --type json --patch '[{"op": "move", "from": "/data/original-password", "path": "/data/password"}]'
        firebreak.dev/repair: >-
          kubectl patch secret $(SECRET) --namespace $(FIREBREAK_NAMESPACE) --type json
          --patch '[{"op": "move", "from": "/data/original-password", "path": "/data/password"}]'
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
                  # A saved password is that of an earlier run, and must not be overwritten.
                  [ -z "$(kubectl get secret "$SECRET" --output 'jsonpath={.data.original-password}')" ]
                  original=$(kubectl get secret "$SECRET" --output 'jsonpath={.data.password}')
                  random=$(head -c 24 /dev/urandom | base64 | tr -d '\n' | base64)
                  set_data() { kubectl patch secret "$SECRET" --type merge --patch "{\"data\": {\"password\": \"$1\", \"original-password\": $2}}"; }
                  trap 'set_data "$original" null' EXIT
                  trap 'exit 1' TERM
                  set_data "$random" "\"$original\""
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
                requests: {cpu: 10m}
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
