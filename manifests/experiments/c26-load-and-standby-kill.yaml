# This Job only generates the load. firebreak allows it, because only the database can see that load. A run injects a
# single fault, so start the Job and then run c01-standby-pod-kill at peak load.
apiVersion: batch/v1
kind: Job
metadata:
  name: c26-load-and-standby-kill
  namespace: databases
  labels:
    firebreak.dev/library: C26
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: StatefulSets, Services, Resources
    firebreak.dev/hypothesis: When a standby is lost at five times the usual load, at most 1% of requests fail, and all three instances are ready within five minutes.
    firebreak.dev/deadline: 300s
spec:
  suspend: true
  backoffLimit: 0
  activeDeadlineSeconds: 600
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: drill
          image: ghcr.io/cloudnative-pg/postgresql:17.6
          command: [/bin/sh, -c]
          args:
            - pgbench --host=pg-eu-rw --username=app --client=50 --time=600 app
          env:
            - name: PGPASSWORD
              valueFrom:
                secretKeyRef: {name: pg-eu-app, key: password}
          resources:
            limits: {cpu: '1', memory: 256Mi}
