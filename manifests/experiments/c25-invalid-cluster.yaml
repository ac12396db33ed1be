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
    firebreak.dev/hypothesis: A Cluster with zero instances is rejected, although its author may change the Cluster.
    firebreak.dev/deadline: 60s
spec:
  suspend: true
  backoffLimit: 0
  activeDeadlineSeconds: 600
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: pg-eu-api-drill
      containers:
        - name: drill
          image: docker.io/alpine/kubectl:1.34.1
          command: [/bin/sh, -c]
          args:
            - kubectl patch cluster pg-eu -n databases --type merge --dry-run=server --patch '{"spec":{"instances":0}}' && exit 1 || kubectl auth can-i patch cluster/pg-eu -n databases
          resources:
            limits: {cpu: '1', memory: 256Mi}
