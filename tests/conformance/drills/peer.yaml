# A database that publishes to the source and subscribes to it. It logs who connects.
apiVersion: v1
kind: Pod
metadata: {name: peer, labels: {app: peer}}
spec:
  securityContext: {runAsUser: 65534, runAsGroup: 65534}
  terminationGracePeriodSeconds: 1
  containers:
    - name: postgres
      image: postgres:e2e
      env: [{name: PGDATA, value: /data/pg}, {name: PATH, value: "/usr/lib/postgresql/15/bin:/usr/bin"}]
      command:
        - sh
        - -ec
        - |
          initdb --username=postgres --auth=trust --no-sync --encoding=UTF8
          echo 'host all all all trust' >>"$PGDATA/pg_hba.conf"
          exec postgres -k /tmp -h 0.0.0.0 -c wal_level=logical -c log_connections=on -c fsync=off
      readinessProbe: {exec: {command: [test, -S, /tmp/.s.PGSQL.5432]}, periodSeconds: 5}
      volumeMounts: [{name: data, mountPath: /data}]
  volumes: [{name: data, emptyDir: {}}]
---
apiVersion: v1
kind: Service
metadata: {name: peer}
spec: {selector: {app: peer}, ports: [{port: 5432}]}
