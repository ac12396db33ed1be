# Schema migrations and database maintenance.
apiVersion: batch/v1
kind: Job
metadata: {name: migrate, namespace: shop}
spec:
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: admin
      containers:
      - name: main
        image: flyway/flyway:10
        command: [flyway, migrate]
---
apiVersion: batch/v1
kind: Job
metadata: {name: migrate-with-application-stopped, namespace: shop}
spec:
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: admin
      containers:
      - name: main
        image: example.com/tools:1
        command:
        - sh
        - -c
        - |
          kubectl scale deployment web --replicas=0
          ./migrate --to "$VERSION"
          kubectl scale deployment web --replicas=2
---
apiVersion: batch/v1
kind: Job
metadata: {name: sql-in-a-here-document, namespace: shop}
spec:
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: admin
      containers:
      - name: main
        image: example.com/tools:1
        command:
        - sh
        - -c
        - |
          until pg_isready -h orders; do sleep 2; done
          psql -h orders <<SQL
          DELETE FROM sessions WHERE expired; -- don't drain the queue
          DROP TABLE IF EXISTS stress;
          SQL
---
apiVersion: batch/v1
kind: Job
metadata: {name: python-maintenance, namespace: shop}
spec:
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: admin
      containers:
      - name: main
        image: example.com/tools:1
        command:
        - python
        - -c
        - |
          import db
          for row in db.stale():
              row.delete()  # kubectl is not needed
---
apiVersion: batch/v1
kind: Job
metadata: {name: load-test-client, namespace: shop}
spec:
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: admin
      containers:
      - name: main
        image: example.com/sysbench:1
        command: [sysbench, oltp_read_write, --pgsql-host=orders, run]
        resources:
          limits: {cpu: 500m, memory: 256Mi}
---
apiVersion: batch/v1
kind: Job
metadata: {name: scale-up-database, namespace: shop}
spec:
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: admin
      containers:
      - name: main
        image: example.com/tools:1
        command:
        - sh
        - -c
        - |
          kubectl scale statefulset orders --replicas=5
---
apiVersion: batch/v1
kind: Job
metadata: {name: expand-data-volume, namespace: shop}
spec:
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: admin
      containers:
      - name: main
        image: example.com/tools:1
        command:
        - sh
        - -c
        - |
          kubectl patch pvc data-orders-0 -p '{"spec":{"resources":{"requests":{"storage":"20Gi"}}}}'
---
apiVersion: batch/v1
kind: Job
metadata: {name: annotate-members, namespace: shop}
spec:
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: admin
      containers:
      - name: main
        image: example.com/tools:1
        command:
        - sh
        - -c
        - |
          kubectl annotate pod orders-0 backup=done --overwrite
