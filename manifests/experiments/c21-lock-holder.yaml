# Use a dedicated database named `drill` that has no other users. This is a Job, not a SanctionedExperiment. firebreak
# treats a Job without a chaos label as an ordinary workload, so review its SQL before you apply it.
apiVersion: batch/v1
kind: Job
metadata:
  name: c21-lock-holder
  namespace: databases
  labels:
    firebreak.dev/library: C21
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: Services
    firebreak.dev/hypothesis: After a transaction holds a table lock in a test database for a minute, blocked sessions continue within a minute.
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
            - psql --host=pg-eu-rw --username=app --dbname=drill --command='begin; lock table drill in access exclusive mode; select pg_sleep(60); commit'
          env:
            - name: PGPASSWORD
              valueFrom:
                secretKeyRef: {name: pg-eu-app, key: password}
          resources:
            limits: {cpu: '1', memory: 256Mi}
