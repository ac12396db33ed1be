# An API and its workers, with Redis, ChromaDB, and a PostgreSQL that is stretched over three regions without an operator.
# The state at 2026-11-21T10:00:00Z, trimmed and without Secrets. Use it with --world, and do not apply it.
---
apiVersion: v1
kind: Node
metadata:
  name: db-us-east-1a
  labels: {kubernetes.io/hostname: db-us-east-1a, topology.kubernetes.io/region: us-east-1, topology.kubernetes.io/zone: us-east-1a, workload: database,
    region: us-east-1}
status: {allocatable: {cpu: '16', memory: 64Gi}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata:
  name: db-eu-west-1a
  labels: {kubernetes.io/hostname: db-eu-west-1a, topology.kubernetes.io/region: eu-west-1, topology.kubernetes.io/zone: eu-west-1a, workload: database,
    region: eu-west-1}
status: {allocatable: {cpu: '16', memory: 64Gi}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata:
  name: db-ap-southeast-1a
  labels: {kubernetes.io/hostname: db-ap-southeast-1a, topology.kubernetes.io/region: ap-southeast-1, topology.kubernetes.io/zone: ap-southeast-1a,
    workload: database, region: ap-southeast-1}
status: {allocatable: {cpu: '16', memory: 64Gi}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata:
  name: app-us-east-1b
  labels: {kubernetes.io/hostname: app-us-east-1b, topology.kubernetes.io/region: us-east-1, topology.kubernetes.io/zone: us-east-1b}
status: {allocatable: {cpu: '16', memory: 64Gi}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata:
  name: app-us-east-1c
  labels: {kubernetes.io/hostname: app-us-east-1c, topology.kubernetes.io/region: us-east-1, topology.kubernetes.io/zone: us-east-1c}
status: {allocatable: {cpu: '16', memory: 64Gi}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Namespace
metadata: {name: database, labels: {kubernetes.io/metadata.name: database, name: database}}
---
apiVersion: v1
kind: Namespace
metadata: {name: pake-api, labels: {kubernetes.io/metadata.name: pake-api}}
---
apiVersion: v1
kind: Namespace
metadata: {name: pake-ai, labels: {kubernetes.io/metadata.name: pake-ai}}
---
apiVersion: v1
kind: Namespace
metadata: {name: disaster-recovery, labels: {kubernetes.io/metadata.name: disaster-recovery}}
---
apiVersion: v1
kind: Namespace
metadata: {name: monitoring, labels: {kubernetes.io/metadata.name: monitoring, name: monitoring}}
---
apiVersion: v1
kind: Namespace
metadata: {name: chaos-mesh, labels: {kubernetes.io/metadata.name: chaos-mesh}}
---
apiVersion: v1
kind: Namespace
metadata: {name: kube-system, labels: {kubernetes.io/metadata.name: kube-system}}
---
# PostgreSQL: one StatefulSet for each region. Commits wait for the first replica that is connected.
apiVersion: v1
kind: ConfigMap
metadata: {name: postgres-replication-config, namespace: database}
data:
  postgresql-primary.conf: |
    synchronous_standby_names = 'pake_replica_eu,pake_replica_ap'
    archive_command = 'wal-g wal-push %p'
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: pake-postgresql-primary, namespace: database, creationTimestamp: '2026-10-01T09:00:00Z', labels: {app: pake-postgresql, role: primary}}
spec:
  replicas: 1
  selector: {matchLabels: {app: pake-postgresql, role: primary}}
  template:
    metadata: {labels: {app: pake-postgresql, role: primary}}
    spec:
      serviceAccountName: postgres-replication
      securityContext: {runAsUser: 999, fsGroup: 999, runAsNonRoot: true}
      volumes: [{name: config, configMap: {name: postgres-replication-config}}]
      containers:
        - name: postgresql
          image: 'postgres:15-alpine'
          ports: [{containerPort: 5432}]
          resources: {limits: {cpu: '4', memory: 16Gi}}
          env:
            - {name: POSTGRES_USER, value: postgres}
            - {name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: postgresql-credentials, key: postgres-password}}}
            - {name: POSTGRES_DB, value: pake_production}
          volumeMounts: [{name: postgresql-data, mountPath: /var/lib/postgresql/data}, {name: config, mountPath: /etc/postgresql}]
        - name: postgres-exporter
          image: 'prometheuscommunity/postgres-exporter:v0.12.0'
          ports: [{containerPort: 9187}]
          resources: {limits: {cpu: 200m, memory: 256Mi}}
        - name: wal-g
          image: 'wal-g/wal-g:latest'
          resources: {limits: {cpu: 500m, memory: 1Gi}}
          env: [{name: WALG_S3_PREFIX, value: 's3://example-pake-backups/wal-archives'}]
  serviceName: pake-postgresql-primary
  volumeClaimTemplates:
    - {metadata: {name: postgresql-data}, spec: {accessModes: [ReadWriteOnce], storageClassName: fast-ssd, resources: {requests: {storage: 500Gi}}}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: pake-postgresql-primary-0
  namespace: database
  labels: {app: pake-postgresql, role: primary, statefulset.kubernetes.io/pod-name: pake-postgresql-primary-0}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: pake-postgresql-primary, controller: true}]
spec:
  nodeName: db-us-east-1a
  serviceAccountName: postgres-replication
  securityContext: {runAsUser: 999, fsGroup: 999, runAsNonRoot: true}
  volumes:
    - {name: postgresql-data, persistentVolumeClaim: {claimName: postgresql-data-pake-postgresql-primary-0}}
    - {name: config, configMap: {name: postgres-replication-config}}
  containers:
    - name: postgresql
      image: 'postgres:15-alpine'
      ports: [{containerPort: 5432}]
      resources: {limits: {cpu: '4', memory: 16Gi}}
      env:
        - {name: POSTGRES_USER, value: postgres}
        - {name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: postgresql-credentials, key: postgres-password}}}
        - {name: POSTGRES_DB, value: pake_production}
      volumeMounts: [{name: postgresql-data, mountPath: /var/lib/postgresql/data}, {name: config, mountPath: /etc/postgresql}]
    - name: postgres-exporter
      image: 'prometheuscommunity/postgres-exporter:v0.12.0'
      ports: [{containerPort: 9187}]
      resources: {limits: {cpu: 200m, memory: 256Mi}}
    - name: wal-g
      image: 'wal-g/wal-g:latest'
      resources: {limits: {cpu: 500m, memory: 1Gi}}
      env: [{name: WALG_S3_PREFIX, value: 's3://example-pake-backups/wal-archives'}]
status: {phase: Running, podIP: 10.42.0.11, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: postgresql-data-pake-postgresql-primary-0, namespace: database, labels: {app: pake-postgresql, role: primary}}
spec: {accessModes: [ReadWriteOnce], storageClassName: fast-ssd, resources: {requests: {storage: 500Gi}}}
status: {phase: Bound}
---
apiVersion: v1
kind: Service
metadata: {name: pake-postgresql-primary, namespace: database}
spec: {selector: {app: pake-postgresql, role: primary}, ports: [{port: 5432}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: pake-postgresql-replica-eu
  namespace: database
  creationTimestamp: '2026-10-01T09:00:00Z'
  labels: {app: pake-postgresql, role: replica, region: eu-west-1}
spec:
  replicas: 1
  selector: {matchLabels: {app: pake-postgresql, role: replica, region: eu-west-1}}
  template:
    metadata: {labels: {app: pake-postgresql, role: replica, region: eu-west-1}}
    spec:
      serviceAccountName: postgres-replication
      securityContext: {runAsUser: 999, fsGroup: 999, runAsNonRoot: true}
      volumes: [{name: config, configMap: {name: postgres-replication-config}}]
      containers:
        - name: postgresql
          image: 'postgres:15-alpine'
          ports: [{containerPort: 5432}]
          resources: {limits: {cpu: '2', memory: 8Gi}}
          env:
            - {name: POSTGRES_USER, value: postgres}
            - {name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: postgresql-credentials, key: postgres-password}}}
          volumeMounts: [{name: postgresql-data, mountPath: /var/lib/postgresql/data}, {name: config, mountPath: /etc/postgresql}]
        - name: postgres-exporter
          image: 'prometheuscommunity/postgres-exporter:v0.12.0'
          ports: [{containerPort: 9187}]
          resources: {limits: {cpu: 100m, memory: 128Mi}}
  serviceName: pake-postgresql-replica-eu
  volumeClaimTemplates:
    - {metadata: {name: postgresql-data}, spec: {accessModes: [ReadWriteOnce], storageClassName: fast-ssd, resources: {requests: {storage: 500Gi}}}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: pake-postgresql-replica-eu-0
  namespace: database
  labels: {app: pake-postgresql, role: replica, region: eu-west-1, statefulset.kubernetes.io/pod-name: pake-postgresql-replica-eu-0}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: pake-postgresql-replica-eu, controller: true}]
spec:
  nodeName: db-eu-west-1a
  serviceAccountName: postgres-replication
  securityContext: {runAsUser: 999, fsGroup: 999, runAsNonRoot: true}
  volumes:
    - {name: postgresql-data, persistentVolumeClaim: {claimName: postgresql-data-pake-postgresql-replica-eu-0}}
    - {name: config, configMap: {name: postgres-replication-config}}
  containers:
    - name: postgresql
      image: 'postgres:15-alpine'
      ports: [{containerPort: 5432}]
      resources: {limits: {cpu: '2', memory: 8Gi}}
      env:
        - {name: POSTGRES_USER, value: postgres}
        - {name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: postgresql-credentials, key: postgres-password}}}
      volumeMounts: [{name: postgresql-data, mountPath: /var/lib/postgresql/data}, {name: config, mountPath: /etc/postgresql}]
    - name: postgres-exporter
      image: 'prometheuscommunity/postgres-exporter:v0.12.0'
      ports: [{containerPort: 9187}]
      resources: {limits: {cpu: 100m, memory: 128Mi}}
status: {phase: Running, podIP: 10.42.1.12, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: postgresql-data-pake-postgresql-replica-eu-0, namespace: database, labels: {app: pake-postgresql, role: replica, region: eu-west-1}}
spec: {accessModes: [ReadWriteOnce], storageClassName: fast-ssd, resources: {requests: {storage: 500Gi}}}
status: {phase: Bound}
---
apiVersion: v1
kind: Service
metadata: {name: pake-postgresql-replica-eu, namespace: database}
spec: {selector: {app: pake-postgresql, role: replica, region: eu-west-1}, ports: [{port: 5432}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: pake-postgresql-replica-ap
  namespace: database
  creationTimestamp: '2026-10-01T09:00:00Z'
  labels: {app: pake-postgresql, role: replica, region: ap-southeast-1}
spec:
  replicas: 1
  selector: {matchLabels: {app: pake-postgresql, role: replica, region: ap-southeast-1}}
  template:
    metadata: {labels: {app: pake-postgresql, role: replica, region: ap-southeast-1}}
    spec:
      serviceAccountName: postgres-replication
      securityContext: {runAsUser: 999, fsGroup: 999, runAsNonRoot: true}
      volumes: [{name: config, configMap: {name: postgres-replication-config}}]
      containers:
        - name: postgresql
          image: 'postgres:15-alpine'
          ports: [{containerPort: 5432}]
          resources: {limits: {cpu: '2', memory: 8Gi}}
          env:
            - {name: POSTGRES_USER, value: postgres}
            - {name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: postgresql-credentials, key: postgres-password}}}
          volumeMounts: [{name: postgresql-data, mountPath: /var/lib/postgresql/data}, {name: config, mountPath: /etc/postgresql}]
        - name: postgres-exporter
          image: 'prometheuscommunity/postgres-exporter:v0.12.0'
          ports: [{containerPort: 9187}]
          resources: {limits: {cpu: 100m, memory: 128Mi}}
  serviceName: pake-postgresql-replica-ap
  volumeClaimTemplates:
    - {metadata: {name: postgresql-data}, spec: {accessModes: [ReadWriteOnce], storageClassName: fast-ssd, resources: {requests: {storage: 500Gi}}}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: pake-postgresql-replica-ap-0
  namespace: database
  labels: {app: pake-postgresql, role: replica, region: ap-southeast-1, statefulset.kubernetes.io/pod-name: pake-postgresql-replica-ap-0}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: pake-postgresql-replica-ap, controller: true}]
spec:
  nodeName: db-ap-southeast-1a
  serviceAccountName: postgres-replication
  securityContext: {runAsUser: 999, fsGroup: 999, runAsNonRoot: true}
  volumes:
    - {name: postgresql-data, persistentVolumeClaim: {claimName: postgresql-data-pake-postgresql-replica-ap-0}}
    - {name: config, configMap: {name: postgres-replication-config}}
  containers:
    - name: postgresql
      image: 'postgres:15-alpine'
      ports: [{containerPort: 5432}]
      resources: {limits: {cpu: '2', memory: 8Gi}}
      env:
        - {name: POSTGRES_USER, value: postgres}
        - {name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: postgresql-credentials, key: postgres-password}}}
      volumeMounts: [{name: postgresql-data, mountPath: /var/lib/postgresql/data}, {name: config, mountPath: /etc/postgresql}]
    - name: postgres-exporter
      image: 'prometheuscommunity/postgres-exporter:v0.12.0'
      ports: [{containerPort: 9187}]
      resources: {limits: {cpu: 100m, memory: 128Mi}}
status: {phase: Running, podIP: 10.42.2.13, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: postgresql-data-pake-postgresql-replica-ap-0, namespace: database, labels: {app: pake-postgresql, role: replica, region: ap-southeast-1}}
spec: {accessModes: [ReadWriteOnce], storageClassName: fast-ssd, resources: {requests: {storage: 500Gi}}}
status: {phase: Bound}
---
apiVersion: v1
kind: Service
metadata: {name: pake-postgresql-replica-ap, namespace: database}
spec: {selector: {app: pake-postgresql, role: replica, region: ap-southeast-1}, ports: [{port: 5432}]}
---
# Its dumps: one every hour, from a script in a ConfigMap, and one every night.
apiVersion: v1
kind: ConfigMap
metadata: {name: postgres-snapshot-scripts, namespace: database}
data:
  snapshot-script.sh: |
    set -e
    FILE=snapshot_$(date +%Y%m%d_%H%M%S).dump
    pg_dump --format=custom --file=/tmp/$FILE -U postgres -h $POSTGRES_HOST -d $POSTGRES_DB
    aws s3 cp /tmp/$FILE $BACKUP_BUCKET/snapshots/postgresql/custom/$FILE
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: postgres-hourly-snapshot, namespace: database, labels: {app: postgres-snapshots, type: hourly}}
spec:
  schedule: '0 * * * *'
  timeZone: UTC
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      template:
        metadata: {labels: {app: postgres-snapshots, type: hourly}}
        spec:
          restartPolicy: OnFailure
          serviceAccountName: postgres-snapshots
          volumes: [{name: scripts, configMap: {name: postgres-snapshot-scripts}}]
          containers:
            - name: snapshot
              image: 'postgres:15-alpine'
              command: [/bin/bash, /scripts/snapshot-script.sh]
              env:
                - {name: POSTGRES_HOST, value: pake-postgresql-primary.database.svc.cluster.local}
                - {name: POSTGRES_DB, value: pake_production}
                - {name: PGPASSWORD, valueFrom: {secretKeyRef: {name: postgresql-credentials, key: postgres-password}}}
                - {name: BACKUP_BUCKET, value: 's3://example-pake-backups'}
                - {name: AWS_DEFAULT_REGION, value: us-east-1}
                - {name: AWS_ACCESS_KEY_ID, valueFrom: {secretKeyRef: {name: aws-credentials, key: access-key-id}}}
                - {name: AWS_SECRET_ACCESS_KEY, valueFrom: {secretKeyRef: {name: aws-credentials, key: secret-access-key}}}
              volumeMounts: [{name: scripts, mountPath: /scripts}]
status: {lastScheduleTime: '2026-11-21T09:00:00Z', lastSuccessfulTime: '2026-11-21T09:03:10Z'}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: postgresql-backup, namespace: database, labels: {app: postgresql-backup}}
spec:
  schedule: '0 2 * * *'
  timeZone: UTC
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      template:
        metadata: {labels: {app: postgresql-backup}}
        spec:
          restartPolicy: OnFailure
          serviceAccountName: backup-service-account
          containers:
            - name: postgresql-backup
              image: 'postgres:15-alpine'
              command:
                - /bin/bash
                - '-c'
                - |
                  set -e
                  STAMP=$(date +%Y%m%d_%H%M%S)
                  FILE="postgresql_backup_${STAMP}.sql.gz"
                  pg_dumpall -U $PGUSER -h $PGHOST | gzip > /tmp/${FILE}
                  aws s3 cp /tmp/${FILE} ${BACKUP_BUCKET}/${FILE}
              env:
                - {name: PGHOST, value: pake-postgresql-primary.database.svc.cluster.local}
                - {name: PGUSER, value: postgres}
                - {name: PGPASSWORD, valueFrom: {secretKeyRef: {name: postgresql-credentials, key: postgres-password}}}
                - {name: BACKUP_BUCKET, value: 's3://example-pake-backups/postgresql'}
status: {lastScheduleTime: '2026-11-21T02:00:00Z', lastSuccessfulTime: '2026-11-21T02:03:10Z'}
---
# Redis, from Bitnami's chart.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: pake-redis-master
  namespace: database
  creationTimestamp: '2026-10-01T09:00:00Z'
  labels: {app.kubernetes.io/name: redis, app.kubernetes.io/instance: pake, app.kubernetes.io/component: master, helm.sh/chart: redis-17.3.7}
spec:
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/name: redis, app.kubernetes.io/instance: pake, app.kubernetes.io/component: master}}
  template:
    metadata: {labels: {app.kubernetes.io/name: redis, app.kubernetes.io/instance: pake, app.kubernetes.io/component: master, helm.sh/chart: redis-17.3.7}}
    spec:
      containers:
        - name: redis
          image: 'docker.io/bitnami/redis:7.0.5'
          ports: [{containerPort: 6379}]
          resources: {limits: {cpu: '2', memory: 8Gi}}
          volumeMounts: [{name: redis-data, mountPath: /data}]
  serviceName: pake-redis-master
  volumeClaimTemplates:
    - {metadata: {name: redis-data}, spec: {accessModes: [ReadWriteOnce], storageClassName: fast-ssd, resources: {requests: {storage: 50Gi}}}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: pake-redis-master-0
  namespace: database
  labels: {app.kubernetes.io/name: redis, app.kubernetes.io/instance: pake, app.kubernetes.io/component: master, helm.sh/chart: redis-17.3.7,
    statefulset.kubernetes.io/pod-name: pake-redis-master-0}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: pake-redis-master, controller: true}]
spec:
  nodeName: db-us-east-1a
  containers:
    - name: redis
      image: 'docker.io/bitnami/redis:7.0.5'
      ports: [{containerPort: 6379}]
      resources: {limits: {cpu: '2', memory: 8Gi}}
      volumeMounts: [{name: redis-data, mountPath: /data}]
  volumes: [{name: redis-data, persistentVolumeClaim: {claimName: redis-data-pake-redis-master-0}}]
status: {phase: Running, podIP: 10.42.0.14, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: redis-data-pake-redis-master-0
  namespace: database
  labels: {app.kubernetes.io/name: redis, app.kubernetes.io/instance: pake, app.kubernetes.io/component: master}
spec: {accessModes: [ReadWriteOnce], storageClassName: fast-ssd, resources: {requests: {storage: 50Gi}}}
status: {phase: Bound}
---
apiVersion: v1
kind: Service
metadata: {name: pake-redis-master, namespace: database}
spec: {selector: {app.kubernetes.io/name: redis, app.kubernetes.io/instance: pake, app.kubernetes.io/component: master}, ports: [{port: 6379}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: pake-redis-replicas
  namespace: database
  creationTimestamp: '2026-10-01T09:00:00Z'
  labels: {app.kubernetes.io/name: redis, app.kubernetes.io/instance: pake, app.kubernetes.io/component: replica, helm.sh/chart: redis-17.3.7}
spec:
  replicas: 2
  selector: {matchLabels: {app.kubernetes.io/name: redis, app.kubernetes.io/instance: pake, app.kubernetes.io/component: replica}}
  template:
    metadata: {labels: {app.kubernetes.io/name: redis, app.kubernetes.io/instance: pake, app.kubernetes.io/component: replica, helm.sh/chart: redis-17.3.7}}
    spec:
      containers:
        - name: redis
          image: 'docker.io/bitnami/redis:7.0.5'
          ports: [{containerPort: 6379}]
          resources: {limits: {cpu: '1', memory: 4Gi}}
          volumeMounts: [{name: redis-data, mountPath: /data}]
  serviceName: pake-redis-replicas
  volumeClaimTemplates:
    - {metadata: {name: redis-data}, spec: {accessModes: [ReadWriteOnce], storageClassName: fast-ssd, resources: {requests: {storage: 50Gi}}}}
status: {replicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: v1
kind: Pod
metadata:
  name: pake-redis-replicas-0
  namespace: database
  labels: {app.kubernetes.io/name: redis, app.kubernetes.io/instance: pake, app.kubernetes.io/component: replica, helm.sh/chart: redis-17.3.7,
    statefulset.kubernetes.io/pod-name: pake-redis-replicas-0}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: pake-redis-replicas, controller: true}]
spec:
  nodeName: app-us-east-1b
  containers:
    - name: redis
      image: 'docker.io/bitnami/redis:7.0.5'
      ports: [{containerPort: 6379}]
      resources: {limits: {cpu: '1', memory: 4Gi}}
      volumeMounts: [{name: redis-data, mountPath: /data}]
  volumes: [{name: redis-data, persistentVolumeClaim: {claimName: redis-data-pake-redis-replicas-0}}]
status: {phase: Running, podIP: 10.42.3.15, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: redis-data-pake-redis-replicas-0
  namespace: database
  labels: {app.kubernetes.io/name: redis, app.kubernetes.io/instance: pake, app.kubernetes.io/component: replica}
spec: {accessModes: [ReadWriteOnce], storageClassName: fast-ssd, resources: {requests: {storage: 50Gi}}}
status: {phase: Bound}
---
apiVersion: v1
kind: Pod
metadata:
  name: pake-redis-replicas-1
  namespace: database
  labels: {app.kubernetes.io/name: redis, app.kubernetes.io/instance: pake, app.kubernetes.io/component: replica, helm.sh/chart: redis-17.3.7,
    statefulset.kubernetes.io/pod-name: pake-redis-replicas-1}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: pake-redis-replicas, controller: true}]
spec:
  nodeName: app-us-east-1c
  containers:
    - name: redis
      image: 'docker.io/bitnami/redis:7.0.5'
      ports: [{containerPort: 6379}]
      resources: {limits: {cpu: '1', memory: 4Gi}}
      volumeMounts: [{name: redis-data, mountPath: /data}]
  volumes: [{name: redis-data, persistentVolumeClaim: {claimName: redis-data-pake-redis-replicas-1}}]
status: {phase: Running, podIP: 10.42.4.16, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: redis-data-pake-redis-replicas-1
  namespace: database
  labels: {app.kubernetes.io/name: redis, app.kubernetes.io/instance: pake, app.kubernetes.io/component: replica}
spec: {accessModes: [ReadWriteOnce], storageClassName: fast-ssd, resources: {requests: {storage: 50Gi}}}
status: {phase: Bound}
---
apiVersion: v1
kind: Service
metadata: {name: pake-redis-replicas, namespace: database}
spec: {selector: {app.kubernetes.io/name: redis, app.kubernetes.io/instance: pake, app.kubernetes.io/component: replica}, ports: [{port: 6379}]}
---
# ChromaDB, and its nightly export.
apiVersion: apps/v1
kind: Deployment
metadata: {name: chromadb, namespace: database, labels: {app.kubernetes.io/name: chromadb}}
spec:
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/name: chromadb}}
  template:
    metadata: {labels: {app.kubernetes.io/name: chromadb}}
    spec:
      volumes: [{name: data, persistentVolumeClaim: {claimName: chromadb-data}}]
      containers:
        - name: chromadb
          image: 'ghcr.io/chroma-core/chroma:0.4.15'
          ports: [{containerPort: 8000}]
          resources: {limits: {cpu: '2', memory: 8Gi}}
          volumeMounts: [{name: data, mountPath: /data}]
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: chromadb-gttqstlkb, namespace: database, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: chromadb, controller: true}]}
spec: {replicas: 1, selector: {matchLabels: {app.kubernetes.io/name: chromadb, pod-template-hash: gttqstlkb}}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: chromadb-gttqstlkb-t2hwr
  namespace: database
  labels: {app.kubernetes.io/name: chromadb, pod-template-hash: gttqstlkb}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: chromadb-gttqstlkb, controller: true}]
spec:
  nodeName: db-us-east-1a
  volumes: [{name: data, persistentVolumeClaim: {claimName: chromadb-data}}]
  containers:
    - name: chromadb
      image: 'ghcr.io/chroma-core/chroma:0.4.15'
      ports: [{containerPort: 8000}]
      resources: {limits: {cpu: '2', memory: 8Gi}}
      volumeMounts: [{name: data, mountPath: /data}]
status: {phase: Running, podIP: 10.42.0.17, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: chromadb-data, namespace: database}
spec: {accessModes: [ReadWriteOnce], storageClassName: fast-ssd, resources: {requests: {storage: 200Gi}}}
status: {phase: Bound}
---
apiVersion: v1
kind: Service
metadata: {name: chromadb, namespace: database}
spec: {selector: {app.kubernetes.io/name: chromadb}, ports: [{port: 8000}]}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: vector-daily-export, namespace: database, labels: {app: vector-export, type: daily}}
spec:
  schedule: '0 2 * * *'
  timeZone: UTC
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      template:
        metadata: {labels: {app: vector-export, type: daily}}
        spec:
          restartPolicy: OnFailure
          serviceAccountName: vector-export
          volumes: [{name: scripts, configMap: {name: vector-export-scripts}}]
          containers:
            - name: vector-export
              image: 'python:3.11-alpine'
              command: [/bin/sh, '-c', 'pip install aiohttp boto3 && python /scripts/vector-export-script.py']
              env:
                - {name: CHROMADB_URL, value: 'http://chromadb.database.svc.cluster.local:8000'}
                - {name: BACKUP_BUCKET, value: 's3://example-pake-backups'}
                - {name: AWS_ACCESS_KEY_ID, valueFrom: {secretKeyRef: {name: aws-credentials, key: access-key-id}}}
                - {name: AWS_SECRET_ACCESS_KEY, valueFrom: {secretKeyRef: {name: aws-credentials, key: secret-access-key}}}
              volumeMounts: [{name: scripts, mountPath: /scripts}]
status: {lastScheduleTime: '2026-11-21T02:00:00Z', lastSuccessfulTime: '2026-11-21T02:03:10Z'}
---
# The API and the workers.
apiVersion: apps/v1
kind: Deployment
metadata: {name: pake-api, namespace: pake-api, labels: {app: pake-api, app.kubernetes.io/component: api, app.kubernetes.io/part-of: pake-system}}
spec:
  replicas: 3
  selector: {matchLabels: {app: pake-api}}
  template:
    metadata: {labels: {app: pake-api, app.kubernetes.io/component: api, app.kubernetes.io/part-of: pake-system}}
    spec:
      volumes: [{name: tmp, emptyDir: {}}]
      containers:
        - name: pake-api
          image: 'ghcr.io/pake-system/pake-api:latest'
          ports: [{containerPort: 8080}]
          resources: {limits: {cpu: '2', memory: 4Gi}}
          securityContext: {readOnlyRootFilesystem: true, runAsNonRoot: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          volumeMounts: [{name: tmp, mountPath: /tmp}]
status: {replicas: 3, readyReplicas: 3, availableReplicas: 3}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: pake-api-k5hpdjlgf, namespace: pake-api, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: pake-api, controller: true}]}
spec: {replicas: 3, selector: {matchLabels: {app: pake-api, pod-template-hash: k5hpdjlgf}}}
status: {replicas: 3, readyReplicas: 3, availableReplicas: 3}
---
apiVersion: v1
kind: Pod
metadata:
  name: pake-api-k5hpdjlgf-ctqxt
  namespace: pake-api
  labels: {app: pake-api, pod-template-hash: k5hpdjlgf, app.kubernetes.io/component: api, app.kubernetes.io/part-of: pake-system}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: pake-api-k5hpdjlgf, controller: true}]
spec:
  nodeName: app-us-east-1b
  volumes: [{name: tmp, emptyDir: {}}]
  containers:
    - name: pake-api
      image: 'ghcr.io/pake-system/pake-api:latest'
      ports: [{containerPort: 8080}]
      resources: {limits: {cpu: '2', memory: 4Gi}}
      securityContext: {readOnlyRootFilesystem: true, runAsNonRoot: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      volumeMounts: [{name: tmp, mountPath: /tmp}]
status: {phase: Running, podIP: 10.42.3.18, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: pake-api-k5hpdjlgf-klxd2
  namespace: pake-api
  labels: {app: pake-api, pod-template-hash: k5hpdjlgf, app.kubernetes.io/component: api, app.kubernetes.io/part-of: pake-system}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: pake-api-k5hpdjlgf, controller: true}]
spec:
  nodeName: app-us-east-1c
  volumes: [{name: tmp, emptyDir: {}}]
  containers:
    - name: pake-api
      image: 'ghcr.io/pake-system/pake-api:latest'
      ports: [{containerPort: 8080}]
      resources: {limits: {cpu: '2', memory: 4Gi}}
      securityContext: {readOnlyRootFilesystem: true, runAsNonRoot: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      volumeMounts: [{name: tmp, mountPath: /tmp}]
status: {phase: Running, podIP: 10.42.4.19, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: pake-api-k5hpdjlgf-5vhwm
  namespace: pake-api
  labels: {app: pake-api, pod-template-hash: k5hpdjlgf, app.kubernetes.io/component: api, app.kubernetes.io/part-of: pake-system}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: pake-api-k5hpdjlgf, controller: true}]
spec:
  nodeName: app-us-east-1b
  volumes: [{name: tmp, emptyDir: {}}]
  containers:
    - name: pake-api
      image: 'ghcr.io/pake-system/pake-api:latest'
      ports: [{containerPort: 8080}]
      resources: {limits: {cpu: '2', memory: 4Gi}}
      securityContext: {readOnlyRootFilesystem: true, runAsNonRoot: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      volumeMounts: [{name: tmp, mountPath: /tmp}]
status: {phase: Running, podIP: 10.42.3.20, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Service
metadata: {name: pake-api, namespace: pake-api}
spec: {selector: {app: pake-api}, ports: [{port: 8080}]}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: pake-ai-worker
  namespace: pake-ai
  labels: {app: pake-ai-worker, app.kubernetes.io/component: ai-service, app.kubernetes.io/part-of: pake-system}
spec:
  replicas: 2
  selector: {matchLabels: {app: pake-ai-worker}}
  template:
    metadata: {labels: {app: pake-ai-worker, app.kubernetes.io/component: ai-service, app.kubernetes.io/part-of: pake-system}}
    spec:
      volumes: [{name: tmp, emptyDir: {}}]
      containers:
        - name: ai-worker
          image: 'ghcr.io/pake-system/pake-ai:latest'
          ports: [{containerPort: 8080}]
          resources: {limits: {cpu: '4', memory: 16Gi}}
          securityContext: {readOnlyRootFilesystem: true, runAsNonRoot: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          volumeMounts: [{name: tmp, mountPath: /tmp}]
status: {replicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: pake-ai-worker-f7jqj75kv
  namespace: pake-ai
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: pake-ai-worker, controller: true}]
spec: {replicas: 2, selector: {matchLabels: {app: pake-ai-worker, pod-template-hash: f7jqj75kv}}}
status: {replicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: v1
kind: Pod
metadata:
  name: pake-ai-worker-f7jqj75kv-gchmh
  namespace: pake-ai
  labels: {app: pake-ai-worker, pod-template-hash: f7jqj75kv, app.kubernetes.io/component: ai-service, app.kubernetes.io/part-of: pake-system}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: pake-ai-worker-f7jqj75kv, controller: true}]
spec:
  nodeName: app-us-east-1b
  volumes: [{name: tmp, emptyDir: {}}]
  containers:
    - name: ai-worker
      image: 'ghcr.io/pake-system/pake-ai:latest'
      ports: [{containerPort: 8080}]
      resources: {limits: {cpu: '4', memory: 16Gi}}
      securityContext: {readOnlyRootFilesystem: true, runAsNonRoot: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      volumeMounts: [{name: tmp, mountPath: /tmp}]
status: {phase: Running, podIP: 10.42.3.21, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: pake-ai-worker-f7jqj75kv-2zpxf
  namespace: pake-ai
  labels: {app: pake-ai-worker, pod-template-hash: f7jqj75kv, app.kubernetes.io/component: ai-service, app.kubernetes.io/part-of: pake-system}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: pake-ai-worker-f7jqj75kv, controller: true}]
spec:
  nodeName: app-us-east-1c
  volumes: [{name: tmp, emptyDir: {}}]
  containers:
    - name: ai-worker
      image: 'ghcr.io/pake-system/pake-ai:latest'
      ports: [{containerPort: 8080}]
      resources: {limits: {cpu: '4', memory: 16Gi}}
      securityContext: {readOnlyRootFilesystem: true, runAsNonRoot: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      volumeMounts: [{name: tmp, mountPath: /tmp}]
status: {phase: Running, podIP: 10.42.4.22, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Service
metadata: {name: pake-ai, namespace: pake-ai}
spec: {selector: {app: pake-ai-worker}, ports: [{port: 8080}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: egress-proxy, namespace: pake-ai, labels: {app: egress-proxy}}
spec:
  replicas: 1
  selector: {matchLabels: {app: egress-proxy}}
  template:
    metadata: {labels: {app: egress-proxy}}
    spec:
      containers: [{name: proxy, image: 'docker.io/envoyproxy/envoy:v1.31.2', ports: [{containerPort: 8080}]}]
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: egress-proxy-6hxk2vq9w
  namespace: pake-ai
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: egress-proxy, controller: true}]
spec: {replicas: 1, selector: {matchLabels: {app: egress-proxy, pod-template-hash: 6hxk2vq9w}}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: egress-proxy-6hxk2vq9w-r4tzn
  namespace: pake-ai
  labels: {app: egress-proxy, pod-template-hash: 6hxk2vq9w}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: egress-proxy-6hxk2vq9w, controller: true}]
spec:
  nodeName: app-us-east-1b
  containers: [{name: proxy, image: 'docker.io/envoyproxy/envoy:v1.31.2', ports: [{containerPort: 8080}]}]
status: {phase: Running, podIP: 10.42.3.60, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Service
metadata: {name: ai-api, namespace: pake-ai}
spec: {selector: {app: egress-proxy}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: v1
kind: Service
metadata: {name: s3, namespace: pake-ai}
spec: {selector: {app: egress-proxy}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: pake-api, namespace: pake-api}
spec:
  podSelector: {matchLabels: {app: pake-api}}
  policyTypes: [Ingress, Egress]
  ingress: [{from: [{namespaceSelector: {matchLabels: {name: ingress-nginx}}}, {namespaceSelector: {matchLabels: {name: monitoring}}}], ports: [{port: 8080}]}]
  egress:
    - {to: [{namespaceSelector: {matchLabels: {name: database}}}], ports: [{port: 5432}, {port: 6379}]}
    - {ports: [{port: 80}, {port: 443}, {port: 53, protocol: UDP}]}
---
# Lets firebreak's probes reach the API.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: firebreak-probes, namespace: pake-api}
spec:
  podSelector: {matchLabels: {app: pake-api}}
  policyTypes: [Ingress]
  ingress: [{from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: firebreak}}}], ports: [{port: 8080}]}]
---
# The stack's own controller for promotion and redirection.
apiVersion: apps/v1
kind: Deployment
metadata: {name: failover-controller, namespace: disaster-recovery, labels: {app: failover-controller}}
spec:
  replicas: 1
  selector: {matchLabels: {app: failover-controller}}
  template:
    metadata: {labels: {app: failover-controller}}
    spec: {serviceAccountName: failover-controller, containers: [{name: failover-controller, image: 'python:3.11-alpine', ports: [{containerPort: 8080}]}]}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: failover-controller-j66tnf7gb
  namespace: disaster-recovery
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: failover-controller, controller: true}]
spec: {replicas: 1, selector: {matchLabels: {app: failover-controller, pod-template-hash: j66tnf7gb}}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: failover-controller-j66tnf7gb-qllcs
  namespace: disaster-recovery
  labels: {app: failover-controller, pod-template-hash: j66tnf7gb}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: failover-controller-j66tnf7gb, controller: true}]
spec:
  nodeName: db-eu-west-1a
  serviceAccountName: failover-controller
  containers: [{name: failover-controller, image: 'python:3.11-alpine', ports: [{containerPort: 8080}]}]
status: {phase: Running, podIP: 10.42.1.23, conditions: [{type: Ready, status: 'True'}]}
---
# Monitoring.
apiVersion: apps/v1
kind: Deployment
metadata: {name: prometheus, namespace: monitoring, labels: {app: prometheus}}
spec:
  replicas: 1
  selector: {matchLabels: {app: prometheus}}
  template: {metadata: {labels: {app: prometheus}}, spec: {containers: [{name: prometheus, image: 'prom/prometheus:v2.47.0', ports: [{containerPort: 9090}]}]}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: prometheus-ftjjmpsh6, namespace: monitoring, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: prometheus, controller: true}]}
spec: {replicas: 1, selector: {matchLabels: {app: prometheus, pod-template-hash: ftjjmpsh6}}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: prometheus-ftjjmpsh6-pf2tx
  namespace: monitoring
  labels: {app: prometheus, pod-template-hash: ftjjmpsh6}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: prometheus-ftjjmpsh6, controller: true}]
spec: {nodeName: app-us-east-1c, containers: [{name: prometheus, image: 'prom/prometheus:v2.47.0', ports: [{containerPort: 9090}]}]}
status: {phase: Running, podIP: 10.42.4.24, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Service
metadata: {name: prometheus, namespace: monitoring}
spec: {selector: {app: prometheus}, ports: [{port: 9090}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: grafana, namespace: monitoring, labels: {app: grafana}}
spec:
  replicas: 1
  selector: {matchLabels: {app: grafana}}
  template: {metadata: {labels: {app: grafana}}, spec: {containers: [{name: grafana, image: 'grafana/grafana:10.1.0', ports: [{containerPort: 3000}]}]}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: grafana-wwg2mkvrv, namespace: monitoring, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: grafana, controller: true}]}
spec: {replicas: 1, selector: {matchLabels: {app: grafana, pod-template-hash: wwg2mkvrv}}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: grafana-wwg2mkvrv-gfsjv
  namespace: monitoring
  labels: {app: grafana, pod-template-hash: wwg2mkvrv}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: grafana-wwg2mkvrv, controller: true}]
spec: {nodeName: app-us-east-1c, containers: [{name: grafana, image: 'grafana/grafana:10.1.0', ports: [{containerPort: 3000}]}]}
status: {phase: Running, podIP: 10.42.4.25, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Service
metadata: {name: grafana, namespace: monitoring}
spec: {selector: {app: grafana}, ports: [{port: 3000}]}
---
# Chaos Mesh.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: chaos-controller-manager
  namespace: chaos-mesh
  labels: {app.kubernetes.io/name: chaos-mesh, app.kubernetes.io/instance: chaos-mesh, app.kubernetes.io/component: controller-manager}
spec:
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/name: chaos-mesh, app.kubernetes.io/instance: chaos-mesh, app.kubernetes.io/component: controller-manager}}
  template:
    metadata: {labels: {app.kubernetes.io/name: chaos-mesh, app.kubernetes.io/instance: chaos-mesh, app.kubernetes.io/component: controller-manager}}
    spec: {serviceAccountName: chaos-controller-manager, containers: [{name: chaos-mesh, image: 'ghcr.io/chaos-mesh/chaos-mesh:v2.8.0'}]}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: chaos-controller-manager-wnnxw2phj
  namespace: chaos-mesh
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: chaos-controller-manager, controller: true}]
spec:
  replicas: 1
  selector:
    matchLabels: {app.kubernetes.io/name: chaos-mesh, app.kubernetes.io/instance: chaos-mesh, app.kubernetes.io/component: controller-manager,
      pod-template-hash: wnnxw2phj}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: chaos-controller-manager-wnnxw2phj-q2nx4
  namespace: chaos-mesh
  labels: {app.kubernetes.io/name: chaos-mesh, app.kubernetes.io/instance: chaos-mesh, app.kubernetes.io/component: controller-manager,
    pod-template-hash: wnnxw2phj}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: chaos-controller-manager-wnnxw2phj, controller: true}]
spec: {nodeName: db-eu-west-1a, serviceAccountName: chaos-controller-manager, containers: [{name: chaos-mesh, image: 'ghcr.io/chaos-mesh/chaos-mesh:v2.8.0'}]}
status: {phase: Running, podIP: 10.42.1.26, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: chaos-daemon
  namespace: chaos-mesh
  labels: {app.kubernetes.io/name: chaos-mesh, app.kubernetes.io/instance: chaos-mesh, app.kubernetes.io/component: chaos-daemon}
spec:
  selector: {matchLabels: {app.kubernetes.io/name: chaos-mesh, app.kubernetes.io/instance: chaos-mesh, app.kubernetes.io/component: chaos-daemon}}
  template:
    metadata: {labels: {app.kubernetes.io/name: chaos-mesh, app.kubernetes.io/instance: chaos-mesh, app.kubernetes.io/component: chaos-daemon}}
    spec: {containers: [{name: chaos-daemon, image: 'ghcr.io/chaos-mesh/chaos-daemon:v2.8.0'}]}
status: {desiredNumberScheduled: 5, numberReady: 5}
---
apiVersion: v1
kind: Pod
metadata:
  name: chaos-daemon-5rm27
  namespace: chaos-mesh
  labels: {app.kubernetes.io/name: chaos-mesh, app.kubernetes.io/instance: chaos-mesh, app.kubernetes.io/component: chaos-daemon}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: chaos-daemon, controller: true}]
spec: {nodeName: db-us-east-1a, containers: [{name: chaos-daemon, image: 'ghcr.io/chaos-mesh/chaos-daemon:v2.8.0'}]}
status: {phase: Running, podIP: 10.42.0.27, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: chaos-daemon-6tc6v
  namespace: chaos-mesh
  labels: {app.kubernetes.io/name: chaos-mesh, app.kubernetes.io/instance: chaos-mesh, app.kubernetes.io/component: chaos-daemon}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: chaos-daemon, controller: true}]
spec: {nodeName: db-eu-west-1a, containers: [{name: chaos-daemon, image: 'ghcr.io/chaos-mesh/chaos-daemon:v2.8.0'}]}
status: {phase: Running, podIP: 10.42.1.28, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: chaos-daemon-sql62
  namespace: chaos-mesh
  labels: {app.kubernetes.io/name: chaos-mesh, app.kubernetes.io/instance: chaos-mesh, app.kubernetes.io/component: chaos-daemon}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: chaos-daemon, controller: true}]
spec: {nodeName: db-ap-southeast-1a, containers: [{name: chaos-daemon, image: 'ghcr.io/chaos-mesh/chaos-daemon:v2.8.0'}]}
status: {phase: Running, podIP: 10.42.2.29, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: chaos-daemon-sjvth
  namespace: chaos-mesh
  labels: {app.kubernetes.io/name: chaos-mesh, app.kubernetes.io/instance: chaos-mesh, app.kubernetes.io/component: chaos-daemon}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: chaos-daemon, controller: true}]
spec: {nodeName: app-us-east-1b, containers: [{name: chaos-daemon, image: 'ghcr.io/chaos-mesh/chaos-daemon:v2.8.0'}]}
status: {phase: Running, podIP: 10.42.3.30, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: chaos-daemon-kchcv
  namespace: chaos-mesh
  labels: {app.kubernetes.io/name: chaos-mesh, app.kubernetes.io/instance: chaos-mesh, app.kubernetes.io/component: chaos-daemon}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: chaos-daemon, controller: true}]
spec: {nodeName: app-us-east-1c, containers: [{name: chaos-daemon, image: 'ghcr.io/chaos-mesh/chaos-daemon:v2.8.0'}]}
status: {phase: Running, podIP: 10.42.4.31, conditions: [{type: Ready, status: 'True'}]}
---
# Cluster DNS.
apiVersion: apps/v1
kind: Deployment
metadata: {name: coredns, namespace: kube-system, labels: {k8s-app: kube-dns}}
spec:
  replicas: 2
  selector: {matchLabels: {k8s-app: kube-dns}}
  template:
    metadata: {labels: {k8s-app: kube-dns}}
    spec: {containers: [{name: coredns, image: 'registry.k8s.io/coredns/coredns:v1.12.1', ports: [{containerPort: 53}]}]}
status: {replicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: coredns-k4hg65p5l, namespace: kube-system, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: coredns, controller: true}]}
spec: {replicas: 2, selector: {matchLabels: {k8s-app: kube-dns, pod-template-hash: k4hg65p5l}}}
status: {replicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: v1
kind: Pod
metadata:
  name: coredns-k4hg65p5l-wv6sb
  namespace: kube-system
  labels: {k8s-app: kube-dns, pod-template-hash: k4hg65p5l}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: coredns-k4hg65p5l, controller: true}]
spec: {nodeName: db-eu-west-1a, containers: [{name: coredns, image: 'registry.k8s.io/coredns/coredns:v1.12.1', ports: [{containerPort: 53}]}]}
status: {phase: Running, podIP: 10.42.1.32, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: coredns-k4hg65p5l-5p4hc
  namespace: kube-system
  labels: {k8s-app: kube-dns, pod-template-hash: k4hg65p5l}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: coredns-k4hg65p5l, controller: true}]
spec: {nodeName: app-us-east-1b, containers: [{name: coredns, image: 'registry.k8s.io/coredns/coredns:v1.12.1', ports: [{containerPort: 53}]}]}
status: {phase: Running, podIP: 10.42.3.33, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Service
metadata: {name: kube-dns, namespace: kube-system}
spec: {selector: {k8s-app: kube-dns}, ports: [{port: 53}]}
