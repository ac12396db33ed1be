# PostgreSQL without an operator and with a volume for its dumps, and a Redis.
apiVersion: v1
kind: Secret
metadata: {name: pake-postgresql}
stringData: {postgres-password: postgres-password}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: backups}
spec: {storageClassName: sized, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: leads, annotations: {firebreak.dev/database: postgresql}}
spec:
  selector: {matchLabels: {app: leads}}
  template:
    metadata: {labels: {app: leads}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: postgres
          image: docker.io/library/postgres:16.4
          env: [{name: POSTGRES_PASSWORD, value: postgres-password}]
          readinessProbe: {tcpSocket: {port: 5432}, periodSeconds: 2}
---
apiVersion: v1
kind: Service
metadata: {name: leads}
spec: {selector: {app: leads}, ports: [{port: 5432}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: dump}
spec:
  template:
    spec:
      restartPolicy: OnFailure
      containers:
        - name: dump
          image: docker.io/library/postgres:16.4
          command: [sh, -ec]
          args:
            - |
              until psql --command "CREATE TABLE orders AS SELECT now() AS created_at"; do sleep 2; done
              pg_dump --format=custom --file=/backups/leads.dump
          env: [{name: PGHOST, value: leads}, {name: PGUSER, value: postgres}, {name: PGPASSWORD, value: postgres-password}]
          volumeMounts: [{name: backups, mountPath: /backups}]
      volumes: [{name: backups, persistentVolumeClaim: {claimName: backups}}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: cache, annotations: {firebreak.dev/database: redis}}
spec:
  selector: {matchLabels: {app: cache}}
  template:
    metadata: {labels: {app: cache}}
    spec:
      containers: [{name: redis, image: "redis:e2e", command: [redis-server], ports: [{containerPort: 6379}]}]
---
apiVersion: v1
kind: Service
metadata: {name: cache}
spec: {selector: {app: cache}, ports: [{port: 6379}]}
