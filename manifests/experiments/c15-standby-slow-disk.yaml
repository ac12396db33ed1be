# A Job mounts the data volume beside the member, as its user, so the fault needs no writable root file system and no
# storage limit.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c15-standby-slow-disk
  namespace: databases
  labels:
    firebreak.dev/library: C15
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Exempt ActionDenied
    firebreak.dev/components: ClusterVersions, Storage
spec:
  hypothesis: After other writes have competed for a standby's data volume for two minutes, it has every row within two minutes.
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
      activeDeadlineSeconds: 180
      template:
        spec:
          restartPolicy: Never
          nodeName: $(FIREBREAK_NODE)
          automountServiceAccountToken: false
          securityContext: {runAsUser: 26, runAsGroup: 26}
          volumes: [{name: data, persistentVolumeClaim: {claimName: $(FIREBREAK_POD)}}]
          containers:
            - name: drill
              image: docker.io/library/busybox:1.37
              terminationMessagePolicy: FallbackToLogsOnError
              command: [/bin/sh, -ec]
              args:
                - |
                  trap 'exit 1' TERM
                  # The file has no name, so its space is free again however this pod ends.
                  exec 3>/data/firebreak-ballast
                  rm /data/firebreak-ballast
                  end=$(($(date +%s) + DURATION))
                  while [ "$(date +%s)" -lt "$end" ]; do
                    dd if=/dev/zero of=/proc/self/fd/3 bs=1M count=64 conv=fsync,notrunc 2>/dev/null
                    touch /tmp/injected
                  done
              env:
                - {name: DURATION, value: '120'}
              volumeMounts: [{name: data, mountPath: /data}]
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
    deadline: 120s
