# The operator replaces the standby with a new instance, which it clones from the primary.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c14-standby-volume-loss
  namespace: databases
  labels:
    firebreak.dev/library: C14
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Exempt ActionDenied, EffectDenied, DurationMissing, Blackout
    firebreak.dev/components: StatefulSets, Storage
spec:
  hypothesis: After a standby loses its pod and its volume, a new instance has every row within fifteen minutes.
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
          serviceAccountName: pg-eu-volume-drill
          containers:
            - name: drill
              image: docker.io/alpine/kubectl:1.34.1
              terminationMessagePolicy: FallbackToLogsOnError
              command: [/bin/sh, -ec]
              args:
                - |
                  kubectl delete pvc $(FIREBREAK_POD) --wait=false
                  kubectl delete pod $(FIREBREAK_POD) --wait=false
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
    deadline: 900s
