# A Job mounts the data volume beside the member, as its user, so the fault needs no writable root file system and no
# storage limit.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: p20-non-writer-disk-fill
  namespace: percona
  labels:
    firebreak.dev/library: P20
    firebreak.dev/engine: PerconaXtraDB
  annotations:
    firebreak.dev/expects: Exempt ActionDenied
    firebreak.dev/components: StatefulSets, Storage
spec:
  hypothesis: After a member's data volume was 90% full for two minutes, it has every row within five minutes.
  database: {kind: PerconaXtraDBCluster, name: cluster1}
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
          securityContext: {runAsUser: 1001, runAsGroup: 1001}
          volumes: [{name: data, persistentVolumeClaim: {claimName: datadir-$(FIREBREAK_POD)}}]
          containers:
            - name: drill
              image: docker.io/library/busybox:1.37
              terminationMessagePolicy: FallbackToLogsOnError
              command: [/bin/sh, -ec]
              args:
                - |
                  size() { df -Pk "$1" | awk 'NR == 2 { print $2 }'; }
                  [ "$(size /data)" != "$(size /)" ] || { echo "the volume is on the disk of the node" >/dev/termination-log; exit 1; }
                  trap 'exit 1' TERM
                  # The file has no name, so its space is free again however this pod ends.
                  exec 3>/data/firebreak-ballast
                  rm /data/firebreak-ballast
                  kilobytes=$(df -Pk /data | awk -v percent="$PERCENT" 'NR == 2 { printf "%.0f", ($3 + $4) * percent / 100 - $3 - 1024 }')
                  fallocate -l "$((kilobytes * 1024))" /proc/self/fd/3
                  touch /tmp/injected
                  sleep "$DURATION" &
                  wait
              env:
                - {name: DURATION, value: '120'}
                - {name: PERCENT, value: '90'}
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
        sql:
          database: firebreak
          credentialsSecret: firebreak-probe
          mode: WriteThenRead
  objectives: {maxDowntime: 30s}
  recovery:
    deadline: 300s
