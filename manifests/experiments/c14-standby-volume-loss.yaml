# This is a suspended Job, not a SanctionedExperiment, because no Chaos Mesh kind or native fault deletes a volume. Take
# a backup, start the Job with `kubectl patch job c14-standby-volume-loss -n databases -p '{"spec":{"suspend":false}}'`,
# and wait for a third ready instance.
apiVersion: batch/v1
kind: Job
metadata:
  name: c14-standby-volume-loss
  namespace: databases
  labels:
    firebreak.dev/library: C14
    firebreak.dev/engine: CloudNativePG
    chaos-experiment: c14-standby-volume-loss
  annotations:
    firebreak.dev/expects: Exempt ActionDenied, EffectDenied, DurationMissing, Blackout
    firebreak.dev/components: StatefulSets, Storage
    firebreak.dev/hypothesis: After a standby loses its pod and its volume, a new instance is cloned, and all three are ready within fifteen minutes.
    firebreak.dev/deadline: 900s
spec:
  suspend: true
  backoffLimit: 0
  activeDeadlineSeconds: 600
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: pg-eu-volume-drill
      containers:
        - name: drill
          image: docker.io/alpine/kubectl:1.34.1
          command: [/bin/sh, -c]
          args:
            - kubectl delete pvc pg-eu-3 -n databases --wait=false && kubectl delete pod pg-eu-3 -n databases
          resources:
            limits: {cpu: '1', memory: 256Mi}
