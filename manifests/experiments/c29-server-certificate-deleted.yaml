apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c29-server-certificate-deleted
  namespace: databases
  labels:
    firebreak.dev/library: C29
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Exempt ActionDenied, PrimaryAtRisk
    firebreak.dev/components: Services, ClusterVersions
spec:
  hypothesis: After the server certificate's Secret is deleted under load, the operator recreates it, and writes stop for at most two minutes.
  database: {kind: Cluster.postgresql.cnpg.io, name: pg-eu}
  targets: Primary
  template:
    apiVersion: batch/v1
    kind: Job
    metadata:
      annotations:
        firebreak.dev/undo: until kubectl get secret "$SECRET"; do sleep 2; done
        firebreak.dev/repair: start the operator, which creates the Secret $(SECRET) again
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
              terminationMessagePolicy: FallbackToLogsOnError
              command: [/bin/sh, -ec]
              args:
                - |
                  # Only a Secret that the operator owns comes back.
                  kubectl get secret "$SECRET" --output 'jsonpath={.metadata.ownerReferences[*].kind}' | grep -qx Cluster
                  kubectl delete secret "$SECRET" --wait=false
                  touch /tmp/injected
                  sleep "$DURATION"
              env:
                - {name: DURATION, value: '60'}
                - {name: SECRET, value: pg-eu-server}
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
    maxNoPrimary: 120s
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead}
  objectives: {maxDowntime: 120s}
  load: {connections: 4, writesPerSecond: 40}
  recovery:
    deadline: 120s
