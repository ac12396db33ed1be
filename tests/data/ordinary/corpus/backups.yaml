# Backups, and the pruning of old ones.
apiVersion: batch/v1
kind: CronJob
metadata: {name: dump-and-prune, namespace: shop}
spec:
  schedule: 0 3 * * *
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          serviceAccountName: admin
          volumes:
          - name: v
            persistentVolumeClaim: {claimName: dumps}
          containers:
          - name: main
            image: example.com/tools:1
            command:
            - sh
            - -c
            - |
              # delete dumps that are older than a week
              pg_dumpall -h orders | gzip > "/v/$(date +%F).sql.gz"
              find /v -mtime +7 -delete
            volumeMounts:
            - {name: v, mountPath: /v}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: dump-through-exec, namespace: shop}
spec:
  schedule: 0 3 * * *
  jobTemplate:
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
              primary=$(kubectl get pods -l role=primary -o name)
              kubectl exec "$primary" -- pg_dumpall | aws s3 cp - s3://dumps/all.sql
              aws s3 rm s3://dumps/old --recursive
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: copy-data-read-only, namespace: shop}
spec:
  schedule: 0 3 * * *
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          serviceAccountName: admin
          volumes:
          - name: v
            persistentVolumeClaim: {claimName: data-orders-1}
          containers:
          - name: main
            image: example.com/tools:1
            command:
            - sh
            - -c
            - |
              restic backup /v && restic forget --keep-daily 7 --prune
            volumeMounts:
            - {name: v, mountPath: /v, readOnly: true}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: prune-wal-archive, namespace: shop}
spec:
  schedule: 0 3 * * *
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          serviceAccountName: admin
          volumes:
          - name: v
            persistentVolumeClaim: {claimName: wal-archive}
          containers:
          - name: main
            image: example.com/tools:1
            command:
            - sh
            - -c
            - |
              pg_archivecleanup /v 000000010000000000000010
            volumeMounts:
            - {name: v, mountPath: /v}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: prune-volume-snapshots, namespace: shop}
spec:
  schedule: 0 3 * * *
  jobTemplate:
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
              for name in $(kubectl get volumesnapshots -o name | head -n -7); do
                kubectl delete "$name"
              done
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: prune-backup-objects, namespace: shop}
spec:
  schedule: 0 3 * * *
  jobTemplate:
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
              kubectl delete backups.postgresql.cnpg.io -l expired=true
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: snapshot-etcd, namespace: shop}
spec:
  schedule: 0 3 * * *
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          serviceAccountName: admin
          volumes:
          - name: h
            hostPath: {path: /var/backups}
          hostNetwork: true
          containers:
          - name: main
            image: example.com/tools:1
            command:
            - sh
            - -c
            - |
              etcdctl snapshot save /host/snapshot.db
            volumeMounts:
            - {name: h, mountPath: /host}
---
apiVersion: batch/v1
kind: Job
metadata: {name: restore-test, namespace: shop}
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
          trap 'kubectl delete pod scratch --ignore-not-found' EXIT
          kubectl run scratch --image=postgres:16
          kubectl wait --for=condition=Ready pod/scratch
          kubectl exec scratch -- pg_restore /dump
          kubectl delete pvc scratch-data
