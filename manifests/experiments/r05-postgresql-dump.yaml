# For PostgreSQL without an operator. It loads the newest file that `pg_dump --format=custom` wrote to the volume `backups`.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: r05-postgresql-dump
  namespace: database
  labels:
    firebreak.dev/library: R05
    firebreak.dev/engine: Any
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: Backups
    firebreak.dev/note: replace orders.created_at in the queries with a table that is written often, and set the claim with the dumps and the Secret
spec:
  hypothesis: The nightly dump loads within fifteen minutes, and the data is at most 25 hours behind.
  database: {kind: StatefulSet, name: pake-postgresql}
  native:
    restore:
      rto: 15m
      rpo: 25h
      dataTimeQuery: SELECT max(created_at) FROM orders
      sql: {engine: PostgreSQL, database: postgres, credentialsSecret: pake-postgresql, username: postgres, passwordKey: postgres-password, tls: Disable}
      assertions:
        - {name: has-orders, query: SELECT count(*) FROM orders, min: 1}
      job:
        template:
          spec:
            containers:
              - name: server
                image: docker.io/library/postgres:16.4
                env:
                  - {name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: pake-postgresql, key: postgres-password}}}
                readinessProbe: {tcpSocket: {port: 5432}}
                volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]
              - name: restore
                image: docker.io/library/postgres:16.4
                command:
                  - bash
                  - -ec
                  - |
                    until pg_isready; do sleep 2; done
                    pg_restore --dbname=postgres --exit-on-error --no-owner --no-privileges --no-subscriptions \
                      "$(ls -t /backups/*.dump | head -n 1)"
                env:
                  - {name: PGHOST, value: 127.0.0.1}
                  - {name: PGUSER, value: postgres}
                  - {name: PGPASSWORD, valueFrom: {secretKeyRef: {name: pake-postgresql, key: postgres-password}}}
                volumeMounts: [{name: backups, mountPath: /backups}]
            volumes:
              - {name: data, emptyDir: {}}
              - {name: backups, persistentVolumeClaim: {claimName: backups, readOnly: true}}
  suspend: true
  recovery:
    deadline: 300s
