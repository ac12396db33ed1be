# Both changes are dry runs. The valid one shows that the other is rejected for its content.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c25-invalid-cluster
  namespace: databases
  labels:
    firebreak.dev/library: C25
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Exempt ActionDenied
    firebreak.dev/components: ClusterVersions
spec:
  hypothesis: A change to zero instances is rejected, while a valid change is accepted and writes go on.
  database: {kind: Cluster.postgresql.cnpg.io, name: pg-eu}
  targets: Replicas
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
          serviceAccountName: pg-eu-api-drill
          containers:
            - name: drill
              image: docker.io/alpine/kubectl:1.34.1
              terminationMessagePolicy: FallbackToLogsOnError
              command: [/bin/sh, -ec]
              args:
                - |
                  kubectl patch cluster pg-eu --type merge --dry-run=server --patch '{"spec":{"description":"valid"}}'
                  kubectl patch cluster pg-eu --type merge --dry-run=server --patch '{"spec":{"instances":0}}' 2>&1 | grep 'Invalid value'
                  touch /tmp/injected
                  sleep 10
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
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead}
  objectives: {maxDowntime: 10s}
  recovery:
    deadline: 60s
