# This is a Job, not a SanctionedExperiment, and injects no fault. It succeeds if the API server rejects the Cluster.
apiVersion: batch/v1
kind: Job
metadata:
  name: c25-invalid-cluster
  namespace: databases
  labels:
    firebreak.dev/library: C25
    firebreak.dev/engine: CloudNativePG
    chaos-experiment: c25-invalid-cluster
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: ClusterVersions
    firebreak.dev/hypothesis: A Cluster with zero instances is rejected, and the error names the field.
    firebreak.dev/deadline: 60s
spec:
  suspend: true
  backoffLimit: 0
  activeDeadlineSeconds: 600
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: api-drill
      containers:
        - name: drill
          image: kubectl:1.34
          command: [/bin/sh, -c]
          args:
            - kubectl patch cluster pg-eu -n databases --type merge --dry-run=server --patch '{"spec":{"instances":0}}' && exit 1 || exit 0
          resources:
            limits: {cpu: '1', memory: 256Mi}
