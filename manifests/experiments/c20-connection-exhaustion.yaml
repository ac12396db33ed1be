# This is a Job, not a SanctionedExperiment. firebreak allows it, because only the database can see load that arrives
# over the network. To require approval, restrict the RBAC permissions on Jobs in this namespace.
apiVersion: batch/v1
kind: Job
metadata:
  name: c20-connection-exhaustion
  namespace: databases
  labels:
    firebreak.dev/library: C20
    firebreak.dev/engine: CloudNativePG
    chaos-experiment: c20-connection-exhaustion
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: Services
    firebreak.dev/hypothesis: While all unreserved connections are in use for two minutes, the reserved connections still work, and the database is back to normal a minute later.
    firebreak.dev/deadline: 60s
spec:
  suspend: true
  backoffLimit: 0
  activeDeadlineSeconds: 600
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: drill
          image: cloudnative-pg/postgresql:17.6
          command: [/bin/sh, -c]
          args:
            - pgbench --host=pg-eu-rw --username=app --client=200 --time=120 --select-only app
          env:
            - name: PGPASSWORD
              valueFrom:
                secretKeyRef: {name: pg-eu-app, key: password}
          resources:
            limits: {cpu: '1', memory: 256Mi}
