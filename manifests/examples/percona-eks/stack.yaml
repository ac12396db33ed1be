# Percona XtraDB Cluster behind ProxySQL on EKS, with one node in each of three zones.
# The state at 2026-11-21T10:00:00Z, trimmed and without Secrets. Use it with --world, and do not apply it.
---
apiVersion: v1
kind: Node
metadata:
  name: ip-10-0-1-20.ec2.internal
  labels: {kubernetes.io/hostname: ip-10-0-1-20.ec2.internal, topology.kubernetes.io/region: us-east-1, topology.kubernetes.io/zone: us-east-1a}
status: {allocatable: {cpu: 1930m, memory: 7Gi}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata:
  name: ip-10-0-2-20.ec2.internal
  labels: {kubernetes.io/hostname: ip-10-0-2-20.ec2.internal, topology.kubernetes.io/region: us-east-1, topology.kubernetes.io/zone: us-east-1c}
status: {allocatable: {cpu: 1930m, memory: 7Gi}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata:
  name: ip-10-0-3-20.ec2.internal
  labels: {kubernetes.io/hostname: ip-10-0-3-20.ec2.internal, topology.kubernetes.io/region: us-east-1, topology.kubernetes.io/zone: us-east-1d}
status: {allocatable: {cpu: 1930m, memory: 7Gi}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Namespace
metadata: {name: percona, labels: {kubernetes.io/metadata.name: percona}}
---
apiVersion: v1
kind: Namespace
metadata: {name: minio, labels: {kubernetes.io/metadata.name: minio}}
---
apiVersion: v1
kind: Namespace
metadata: {name: litmus, labels: {kubernetes.io/metadata.name: litmus}}
---
apiVersion: v1
kind: Namespace
metadata: {name: kube-system, labels: {kubernetes.io/metadata.name: kube-system}}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: gp3}
provisioner: ebs.csi.aws.com
reclaimPolicy: Delete
---
# The database, its proxies and its backups.
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBCluster
metadata:
  name: pxc-cluster-pxc-db
  namespace: percona
  creationTimestamp: '2026-10-01T09:00:00Z'
  labels: {app.kubernetes.io/name: pxc-db, app.kubernetes.io/instance: pxc-cluster, app.kubernetes.io/managed-by: Helm}
spec:
  crVersion: 1.18.0
  secretsName: pxc-cluster-pxc-db-secrets
  updateStrategy: SmartUpdate
  pxc:
    size: 3
    image: 'percona/percona-xtradb-cluster:8.0.42-33.1'
    resources: {limits: {cpu: '1', memory: 2Gi}}
    podDisruptionBudget: {maxUnavailable: 1}
    volumeSpec: {persistentVolumeClaim: {accessModes: [ReadWriteOnce], storageClassName: gp3, resources: {requests: {storage: 20Gi}}}}
    autoRecovery: true
  haproxy: {enabled: false}
  proxysql:
    enabled: true
    size: 3
    image: 'percona/proxysql2:2.7.3'
    resources: {limits: {cpu: 500m, memory: 512Mi}}
    podDisruptionBudget: {maxUnavailable: 1}
    volumeSpec: {persistentVolumeClaim: {accessModes: [ReadWriteOnce], storageClassName: gp3, resources: {requests: {storage: 5Gi}}}}
  backup:
    image: 'percona/percona-xtrabackup:8.0.35-34.1'
    pitr: {enabled: true, storageName: minio-backup, timeBetweenUploads: 60}
    storages:
      minio-backup:
        type: s3
        s3:
          bucket: percona-backups
          region: us-east-1
          endpointUrl: 'http://minio.minio.svc.cluster.local:9000'
          credentialsSecret: percona-backup-minio-credentials
    schedule:
      - {name: daily-backup, schedule: '0 2 * * *', storageName: minio-backup, retention: {type: count, count: 7, deleteFromStorage: true}}
      - {name: weekly-backup, schedule: '0 1 * * 0', storageName: minio-backup, retention: {type: count, count: 8, deleteFromStorage: true}}
      - {name: monthly-backup, schedule: '30 1 1 * *', storageName: minio-backup, retention: {type: count, count: 12, deleteFromStorage: true}}
status:
  state: ready
  host: pxc-cluster-pxc-db-proxysql.percona
  size: 6
  ready: 6
  pxc: {size: 3, ready: 3, status: ready}
  proxysql: {size: 3, ready: 3, status: ready}
  conditions: [{type: ready, status: 'True'}]
---
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBClusterBackup
metadata:
  name: cron-pxc-cluster-pxc-minio-backup-20261121020000-7kq2m
  namespace: percona
  labels: {percona.com/backup-ancestor: daily-backup, percona.com/backup-type: cron, percona.com/cluster: pxc-cluster-pxc-db}
  finalizers: [percona.com/delete-backup]
spec: {pxcCluster: pxc-cluster-pxc-db, storageName: minio-backup}
status:
  state: Succeeded
  storageName: minio-backup
  s3:
    bucket: percona-backups
    region: us-east-1
    endpointUrl: 'http://minio.minio.svc.cluster.local:9000'
    credentialsSecret: percona-backup-minio-credentials
  destination: 's3://percona-backups/pxc-cluster-pxc-db-2026-11-21-02:00:00-full'
  completed: '2026-11-21T02:06:30Z'
  latestRestorableTime: '2026-11-21T09:59:12Z'
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: pxc-cluster-pxc-db-pxc
  namespace: percona
  creationTimestamp: '2026-10-01T09:00:00Z'
  labels: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: pxc-cluster-pxc-db, app.kubernetes.io/component: pxc,
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator, app.kubernetes.io/part-of: percona-xtradb-cluster}
  ownerReferences: [{apiVersion: pxc.percona.com/v1, kind: PerconaXtraDBCluster, name: pxc-cluster-pxc-db, controller: true}]
spec:
  replicas: 3
  selector:
    matchLabels: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: pxc-cluster-pxc-db, app.kubernetes.io/component: pxc,
      app.kubernetes.io/managed-by: percona-xtradb-cluster-operator, app.kubernetes.io/part-of: percona-xtradb-cluster}
  template:
    metadata:
      labels: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: pxc-cluster-pxc-db, app.kubernetes.io/component: pxc,
        app.kubernetes.io/managed-by: percona-xtradb-cluster-operator, app.kubernetes.io/part-of: percona-xtradb-cluster}
    spec:
      containers:
        - name: pxc
          image: 'percona/percona-xtradb-cluster:8.0.42-33.1'
          ports: [{containerPort: 3306}, {containerPort: 4444}, {containerPort: 4567}, {containerPort: 4568}]
          resources: {limits: {cpu: '1', memory: 2Gi}}
          volumeMounts: [{name: datadir, mountPath: /var/lib/mysql}]
  serviceName: pxc-cluster-pxc-db-pxc
  volumeClaimTemplates: [{metadata: {name: datadir}, spec: {accessModes: [ReadWriteOnce], storageClassName: gp3, resources: {requests: {storage: 20Gi}}}}]
status: {replicas: 3, readyReplicas: 3, availableReplicas: 3}
---
apiVersion: v1
kind: Pod
metadata:
  name: pxc-cluster-pxc-db-pxc-0
  namespace: percona
  labels: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: pxc-cluster-pxc-db, app.kubernetes.io/component: pxc,
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator, app.kubernetes.io/part-of: percona-xtradb-cluster,
    statefulset.kubernetes.io/pod-name: pxc-cluster-pxc-db-pxc-0}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: pxc-cluster-pxc-db-pxc, controller: true}]
spec:
  nodeName: ip-10-0-1-20.ec2.internal
  containers:
    - name: pxc
      image: 'percona/percona-xtradb-cluster:8.0.42-33.1'
      ports: [{containerPort: 3306}, {containerPort: 4444}, {containerPort: 4567}, {containerPort: 4568}]
      resources: {limits: {cpu: '1', memory: 2Gi}}
      volumeMounts: [{name: datadir, mountPath: /var/lib/mysql}]
  volumes: [{name: datadir, persistentVolumeClaim: {claimName: datadir-pxc-cluster-pxc-db-pxc-0}}]
status: {phase: Running, podIP: 10.42.0.11, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: datadir-pxc-cluster-pxc-db-pxc-0
  namespace: percona
  labels: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: pxc-cluster-pxc-db, app.kubernetes.io/component: pxc,
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator, app.kubernetes.io/part-of: percona-xtradb-cluster}
spec: {accessModes: [ReadWriteOnce], storageClassName: gp3, resources: {requests: {storage: 20Gi}}}
status: {phase: Bound}
---
apiVersion: v1
kind: Pod
metadata:
  name: pxc-cluster-pxc-db-pxc-1
  namespace: percona
  labels: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: pxc-cluster-pxc-db, app.kubernetes.io/component: pxc,
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator, app.kubernetes.io/part-of: percona-xtradb-cluster,
    statefulset.kubernetes.io/pod-name: pxc-cluster-pxc-db-pxc-1}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: pxc-cluster-pxc-db-pxc, controller: true}]
spec:
  nodeName: ip-10-0-2-20.ec2.internal
  containers:
    - name: pxc
      image: 'percona/percona-xtradb-cluster:8.0.42-33.1'
      ports: [{containerPort: 3306}, {containerPort: 4444}, {containerPort: 4567}, {containerPort: 4568}]
      resources: {limits: {cpu: '1', memory: 2Gi}}
      volumeMounts: [{name: datadir, mountPath: /var/lib/mysql}]
  volumes: [{name: datadir, persistentVolumeClaim: {claimName: datadir-pxc-cluster-pxc-db-pxc-1}}]
status: {phase: Running, podIP: 10.42.1.12, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: datadir-pxc-cluster-pxc-db-pxc-1
  namespace: percona
  labels: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: pxc-cluster-pxc-db, app.kubernetes.io/component: pxc,
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator, app.kubernetes.io/part-of: percona-xtradb-cluster}
spec: {accessModes: [ReadWriteOnce], storageClassName: gp3, resources: {requests: {storage: 20Gi}}}
status: {phase: Bound}
---
apiVersion: v1
kind: Pod
metadata:
  name: pxc-cluster-pxc-db-pxc-2
  namespace: percona
  labels: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: pxc-cluster-pxc-db, app.kubernetes.io/component: pxc,
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator, app.kubernetes.io/part-of: percona-xtradb-cluster,
    statefulset.kubernetes.io/pod-name: pxc-cluster-pxc-db-pxc-2}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: pxc-cluster-pxc-db-pxc, controller: true}]
spec:
  nodeName: ip-10-0-3-20.ec2.internal
  containers:
    - name: pxc
      image: 'percona/percona-xtradb-cluster:8.0.42-33.1'
      ports: [{containerPort: 3306}, {containerPort: 4444}, {containerPort: 4567}, {containerPort: 4568}]
      resources: {limits: {cpu: '1', memory: 2Gi}}
      volumeMounts: [{name: datadir, mountPath: /var/lib/mysql}]
  volumes: [{name: datadir, persistentVolumeClaim: {claimName: datadir-pxc-cluster-pxc-db-pxc-2}}]
status: {phase: Running, podIP: 10.42.2.13, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: datadir-pxc-cluster-pxc-db-pxc-2
  namespace: percona
  labels: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: pxc-cluster-pxc-db, app.kubernetes.io/component: pxc,
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator, app.kubernetes.io/part-of: percona-xtradb-cluster}
spec: {accessModes: [ReadWriteOnce], storageClassName: gp3, resources: {requests: {storage: 20Gi}}}
status: {phase: Bound}
---
apiVersion: v1
kind: Service
metadata:
  name: pxc-cluster-pxc-db-pxc
  namespace: percona
  ownerReferences: [{apiVersion: pxc.percona.com/v1, kind: PerconaXtraDBCluster, name: pxc-cluster-pxc-db, controller: true}]
spec:
  clusterIP: None
  selector: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: pxc-cluster-pxc-db, app.kubernetes.io/component: pxc}
  ports: [{port: 3306}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: pxc-cluster-pxc-db-pxc, namespace: percona}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: pxc-cluster-pxc-db, app.kubernetes.io/component: pxc,
      app.kubernetes.io/managed-by: percona-xtradb-cluster-operator, app.kubernetes.io/part-of: percona-xtradb-cluster}
status: {expectedPods: 3, currentHealthy: 3, desiredHealthy: 2, disruptionsAllowed: 1}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: pxc-cluster-pxc-db-proxysql
  namespace: percona
  creationTimestamp: '2026-10-01T09:00:00Z'
  labels: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: pxc-cluster-pxc-db, app.kubernetes.io/component: proxysql,
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator, app.kubernetes.io/part-of: percona-xtradb-cluster}
  ownerReferences: [{apiVersion: pxc.percona.com/v1, kind: PerconaXtraDBCluster, name: pxc-cluster-pxc-db, controller: true}]
spec:
  replicas: 3
  selector:
    matchLabels: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: pxc-cluster-pxc-db, app.kubernetes.io/component: proxysql,
      app.kubernetes.io/managed-by: percona-xtradb-cluster-operator, app.kubernetes.io/part-of: percona-xtradb-cluster}
  template:
    metadata:
      labels: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: pxc-cluster-pxc-db, app.kubernetes.io/component: proxysql,
        app.kubernetes.io/managed-by: percona-xtradb-cluster-operator, app.kubernetes.io/part-of: percona-xtradb-cluster}
    spec:
      containers:
        - name: proxysql
          image: 'percona/proxysql2:2.7.3'
          ports: [{containerPort: 3306}, {containerPort: 6032}]
          resources: {limits: {cpu: 500m, memory: 512Mi}}
          volumeMounts: [{name: proxydata, mountPath: /var/lib/proxysql}]
  serviceName: pxc-cluster-pxc-db-proxysql
  volumeClaimTemplates: [{metadata: {name: proxydata}, spec: {accessModes: [ReadWriteOnce], storageClassName: gp3, resources: {requests: {storage: 5Gi}}}}]
status: {replicas: 3, readyReplicas: 3, availableReplicas: 3}
---
apiVersion: v1
kind: Pod
metadata:
  name: pxc-cluster-pxc-db-proxysql-0
  namespace: percona
  labels: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: pxc-cluster-pxc-db, app.kubernetes.io/component: proxysql,
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator, app.kubernetes.io/part-of: percona-xtradb-cluster,
    statefulset.kubernetes.io/pod-name: pxc-cluster-pxc-db-proxysql-0}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: pxc-cluster-pxc-db-proxysql, controller: true}]
spec:
  nodeName: ip-10-0-1-20.ec2.internal
  containers:
    - name: proxysql
      image: 'percona/proxysql2:2.7.3'
      ports: [{containerPort: 3306}, {containerPort: 6032}]
      resources: {limits: {cpu: 500m, memory: 512Mi}}
      volumeMounts: [{name: proxydata, mountPath: /var/lib/proxysql}]
  volumes: [{name: proxydata, persistentVolumeClaim: {claimName: proxydata-pxc-cluster-pxc-db-proxysql-0}}]
status: {phase: Running, podIP: 10.42.0.14, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: proxydata-pxc-cluster-pxc-db-proxysql-0
  namespace: percona
  labels: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: pxc-cluster-pxc-db, app.kubernetes.io/component: proxysql,
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator, app.kubernetes.io/part-of: percona-xtradb-cluster}
spec: {accessModes: [ReadWriteOnce], storageClassName: gp3, resources: {requests: {storage: 5Gi}}}
status: {phase: Bound}
---
apiVersion: v1
kind: Pod
metadata:
  name: pxc-cluster-pxc-db-proxysql-1
  namespace: percona
  labels: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: pxc-cluster-pxc-db, app.kubernetes.io/component: proxysql,
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator, app.kubernetes.io/part-of: percona-xtradb-cluster,
    statefulset.kubernetes.io/pod-name: pxc-cluster-pxc-db-proxysql-1}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: pxc-cluster-pxc-db-proxysql, controller: true}]
spec:
  nodeName: ip-10-0-2-20.ec2.internal
  containers:
    - name: proxysql
      image: 'percona/proxysql2:2.7.3'
      ports: [{containerPort: 3306}, {containerPort: 6032}]
      resources: {limits: {cpu: 500m, memory: 512Mi}}
      volumeMounts: [{name: proxydata, mountPath: /var/lib/proxysql}]
  volumes: [{name: proxydata, persistentVolumeClaim: {claimName: proxydata-pxc-cluster-pxc-db-proxysql-1}}]
status: {phase: Running, podIP: 10.42.1.15, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: proxydata-pxc-cluster-pxc-db-proxysql-1
  namespace: percona
  labels: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: pxc-cluster-pxc-db, app.kubernetes.io/component: proxysql,
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator, app.kubernetes.io/part-of: percona-xtradb-cluster}
spec: {accessModes: [ReadWriteOnce], storageClassName: gp3, resources: {requests: {storage: 5Gi}}}
status: {phase: Bound}
---
apiVersion: v1
kind: Pod
metadata:
  name: pxc-cluster-pxc-db-proxysql-2
  namespace: percona
  labels: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: pxc-cluster-pxc-db, app.kubernetes.io/component: proxysql,
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator, app.kubernetes.io/part-of: percona-xtradb-cluster,
    statefulset.kubernetes.io/pod-name: pxc-cluster-pxc-db-proxysql-2}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: pxc-cluster-pxc-db-proxysql, controller: true}]
spec:
  nodeName: ip-10-0-3-20.ec2.internal
  containers:
    - name: proxysql
      image: 'percona/proxysql2:2.7.3'
      ports: [{containerPort: 3306}, {containerPort: 6032}]
      resources: {limits: {cpu: 500m, memory: 512Mi}}
      volumeMounts: [{name: proxydata, mountPath: /var/lib/proxysql}]
  volumes: [{name: proxydata, persistentVolumeClaim: {claimName: proxydata-pxc-cluster-pxc-db-proxysql-2}}]
status: {phase: Running, podIP: 10.42.2.16, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: proxydata-pxc-cluster-pxc-db-proxysql-2
  namespace: percona
  labels: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: pxc-cluster-pxc-db, app.kubernetes.io/component: proxysql,
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator, app.kubernetes.io/part-of: percona-xtradb-cluster}
spec: {accessModes: [ReadWriteOnce], storageClassName: gp3, resources: {requests: {storage: 5Gi}}}
status: {phase: Bound}
---
apiVersion: v1
kind: Service
metadata:
  name: pxc-cluster-pxc-db-proxysql
  namespace: percona
  ownerReferences: [{apiVersion: pxc.percona.com/v1, kind: PerconaXtraDBCluster, name: pxc-cluster-pxc-db, controller: true}]
spec:
  selector: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: pxc-cluster-pxc-db, app.kubernetes.io/component: proxysql}
  ports: [{port: 3306}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: pxc-cluster-pxc-db-proxysql, namespace: percona}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: pxc-cluster-pxc-db, app.kubernetes.io/component: proxysql,
      app.kubernetes.io/managed-by: percona-xtradb-cluster-operator, app.kubernetes.io/part-of: percona-xtradb-cluster}
status: {expectedPods: 3, currentHealthy: 3, desiredHealthy: 2, disruptionsAllowed: 1}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: pxc-cluster-pxc-db-pitr
  namespace: percona
  labels: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: pxc-cluster-pxc-db, app.kubernetes.io/component: pitr,
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator, app.kubernetes.io/part-of: percona-xtradb-cluster}
  ownerReferences: [{apiVersion: pxc.percona.com/v1, kind: PerconaXtraDBCluster, name: pxc-cluster-pxc-db, controller: true}]
spec:
  replicas: 1
  selector:
    matchLabels: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: pxc-cluster-pxc-db, app.kubernetes.io/component: pitr,
      app.kubernetes.io/managed-by: percona-xtradb-cluster-operator, app.kubernetes.io/part-of: percona-xtradb-cluster}
  template:
    metadata:
      labels: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: pxc-cluster-pxc-db, app.kubernetes.io/component: pitr,
        app.kubernetes.io/managed-by: percona-xtradb-cluster-operator, app.kubernetes.io/part-of: percona-xtradb-cluster}
    spec: {containers: [{name: pitr, image: 'percona/percona-xtrabackup:8.0.35-34.1', ports: [{containerPort: 8080}]}]}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: pxc-cluster-pxc-db-pitr-tg7cfh66w
  namespace: percona
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: pxc-cluster-pxc-db-pitr, controller: true}]
spec:
  replicas: 1
  selector:
    matchLabels: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: pxc-cluster-pxc-db, app.kubernetes.io/component: pitr,
      app.kubernetes.io/managed-by: percona-xtradb-cluster-operator, app.kubernetes.io/part-of: percona-xtradb-cluster, pod-template-hash: tg7cfh66w}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: pxc-cluster-pxc-db-pitr-tg7cfh66w-dcwgv
  namespace: percona
  labels: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: pxc-cluster-pxc-db, app.kubernetes.io/component: pitr,
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator, app.kubernetes.io/part-of: percona-xtradb-cluster, pod-template-hash: tg7cfh66w}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: pxc-cluster-pxc-db-pitr-tg7cfh66w, controller: true}]
spec: {nodeName: ip-10-0-2-20.ec2.internal, containers: [{name: pitr, image: 'percona/percona-xtrabackup:8.0.35-34.1', ports: [{containerPort: 8080}]}]}
status: {phase: Running, podIP: 10.42.1.17, conditions: [{type: Ready, status: 'True'}]}
---
# The operator. It watches one namespace, and so has no webhook.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: percona-operator-pxc-operator
  namespace: percona
  labels: {app.kubernetes.io/name: pxc-operator, app.kubernetes.io/instance: percona-operator, app.kubernetes.io/component: operator,
    app.kubernetes.io/part-of: pxc-operator}
spec:
  replicas: 1
  selector:
    matchLabels: {app.kubernetes.io/name: pxc-operator, app.kubernetes.io/instance: percona-operator, app.kubernetes.io/component: operator,
      app.kubernetes.io/part-of: pxc-operator}
  template:
    metadata:
      labels: {app.kubernetes.io/name: pxc-operator, app.kubernetes.io/instance: percona-operator, app.kubernetes.io/component: operator,
        app.kubernetes.io/part-of: pxc-operator}
    spec:
      serviceAccountName: percona-operator-pxc-operator
      containers:
        - name: percona-xtradb-cluster-operator
          image: 'percona/percona-xtradb-cluster-operator:1.18.0'
          ports: [{containerPort: 8080}]
          resources: {limits: {cpu: 200m, memory: 500Mi}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: percona-operator-pxc-operator-dlx2f6tmk
  namespace: percona
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: percona-operator-pxc-operator, controller: true}]
spec:
  replicas: 1
  selector:
    matchLabels: {app.kubernetes.io/name: pxc-operator, app.kubernetes.io/instance: percona-operator, app.kubernetes.io/component: operator,
      app.kubernetes.io/part-of: pxc-operator, pod-template-hash: dlx2f6tmk}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: percona-operator-pxc-operator-dlx2f6tmk-bhxjn
  namespace: percona
  labels: {app.kubernetes.io/name: pxc-operator, app.kubernetes.io/instance: percona-operator, app.kubernetes.io/component: operator,
    app.kubernetes.io/part-of: pxc-operator, pod-template-hash: dlx2f6tmk}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: percona-operator-pxc-operator-dlx2f6tmk, controller: true}]
spec:
  nodeName: ip-10-0-3-20.ec2.internal
  serviceAccountName: percona-operator-pxc-operator
  containers:
    - name: percona-xtradb-cluster-operator
      image: 'percona/percona-xtradb-cluster-operator:1.18.0'
      ports: [{containerPort: 8080}]
      resources: {limits: {cpu: 200m, memory: 500Mi}}
status: {phase: Running, podIP: 10.42.2.18, conditions: [{type: Ready, status: 'True'}]}
---
# An application that uses the database.
apiVersion: apps/v1
kind: Deployment
metadata: {name: app, namespace: percona, labels: {app: app}}
spec:
  replicas: 2
  selector: {matchLabels: {app: app}}
  template:
    metadata: {labels: {app: app}}
    spec:
      containers:
        - name: app
          image: 'registry.example.com/app:1.0'
          ports: [{containerPort: 8080}]
          resources: {limits: {cpu: 500m, memory: 256Mi}}
          env: [{name: DATABASE_HOST, value: pxc-cluster-pxc-db-proxysql}]
status: {replicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: app-ntbxvjflc, namespace: percona, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: app, controller: true}]}
spec: {replicas: 2, selector: {matchLabels: {app: app, pod-template-hash: ntbxvjflc}}}
status: {replicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: v1
kind: Pod
metadata:
  name: app-ntbxvjflc-llmgg
  namespace: percona
  labels: {app: app, pod-template-hash: ntbxvjflc}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: app-ntbxvjflc, controller: true}]
spec:
  nodeName: ip-10-0-1-20.ec2.internal
  containers:
    - name: app
      image: 'registry.example.com/app:1.0'
      ports: [{containerPort: 8080}]
      resources: {limits: {cpu: 500m, memory: 256Mi}}
      env: [{name: DATABASE_HOST, value: pxc-cluster-pxc-db-proxysql}]
status: {phase: Running, podIP: 10.42.0.19, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: app-ntbxvjflc-74pjk
  namespace: percona
  labels: {app: app, pod-template-hash: ntbxvjflc}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: app-ntbxvjflc, controller: true}]
spec:
  nodeName: ip-10-0-2-20.ec2.internal
  containers:
    - name: app
      image: 'registry.example.com/app:1.0'
      ports: [{containerPort: 8080}]
      resources: {limits: {cpu: 500m, memory: 256Mi}}
      env: [{name: DATABASE_HOST, value: pxc-cluster-pxc-db-proxysql}]
status: {phase: Running, podIP: 10.42.1.20, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Service
metadata: {name: app, namespace: percona}
spec: {selector: {app: app}, ports: [{port: 80, targetPort: 8080}]}
---
# The object store for backups.
apiVersion: apps/v1
kind: Deployment
metadata: {name: minio, namespace: minio, labels: {app: minio, release: minio}}
spec:
  replicas: 1
  selector: {matchLabels: {app: minio, release: minio}}
  template:
    metadata: {labels: {app: minio, release: minio}}
    spec:
      volumes: [{name: export, persistentVolumeClaim: {claimName: minio}}]
      containers:
        - name: minio
          image: 'quay.io/minio/minio:RELEASE.2024-12-18T13-15-44Z'
          ports: [{containerPort: 9000}]
          resources: {limits: {cpu: '1', memory: 2Gi}}
          volumeMounts: [{name: export, mountPath: /export}]
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: minio-zxl2cbpjg, namespace: minio, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: minio, controller: true}]}
spec: {replicas: 1, selector: {matchLabels: {app: minio, release: minio, pod-template-hash: zxl2cbpjg}}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: minio-zxl2cbpjg-2xsfl
  namespace: minio
  labels: {app: minio, release: minio, pod-template-hash: zxl2cbpjg}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: minio-zxl2cbpjg, controller: true}]
spec:
  nodeName: ip-10-0-1-20.ec2.internal
  volumes: [{name: export, persistentVolumeClaim: {claimName: minio}}]
  containers:
    - name: minio
      image: 'quay.io/minio/minio:RELEASE.2024-12-18T13-15-44Z'
      ports: [{containerPort: 9000}]
      resources: {limits: {cpu: '1', memory: 2Gi}}
      volumeMounts: [{name: export, mountPath: /export}]
status: {phase: Running, podIP: 10.42.0.21, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: minio, namespace: minio}
spec: {accessModes: [ReadWriteOnce], storageClassName: gp3, resources: {requests: {storage: 100Gi}}}
status: {phase: Bound}
---
apiVersion: v1
kind: Service
metadata: {name: minio, namespace: minio}
spec: {selector: {app: minio, release: minio}, ports: [{port: 9000}]}
---
# Litmus.
apiVersion: apps/v1
kind: Deployment
metadata: {name: chaos-operator-ce, namespace: litmus, labels: {name: chaos-operator}}
spec:
  replicas: 1
  selector: {matchLabels: {name: chaos-operator}}
  template:
    metadata: {labels: {name: chaos-operator}}
    spec: {serviceAccountName: litmus-operator, containers: [{name: chaos-operator, image: 'litmuschaos/chaos-operator:latest'}]}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: chaos-operator-ce-dgdpkkcxj
  namespace: litmus
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: chaos-operator-ce, controller: true}]
spec: {replicas: 1, selector: {matchLabels: {name: chaos-operator, pod-template-hash: dgdpkkcxj}}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: chaos-operator-ce-dgdpkkcxj-t6tgp
  namespace: litmus
  labels: {name: chaos-operator, pod-template-hash: dgdpkkcxj}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: chaos-operator-ce-dgdpkkcxj, controller: true}]
spec:
  nodeName: ip-10-0-1-20.ec2.internal
  serviceAccountName: litmus-operator
  containers: [{name: chaos-operator, image: 'litmuschaos/chaos-operator:latest'}]
status: {phase: Running, podIP: 10.42.0.22, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: litmuschaos.io/v1alpha1
kind: ChaosExperiment
metadata: {name: pod-delete, namespace: percona, labels: {name: pod-delete}}
spec:
  definition:
    scope: Namespaced
    image: 'litmuschaos/go-runner:latest'
    command: [/bin/bash]
    args: ['-c', './experiments -name pod-delete']
    env:
      - {name: TOTAL_CHAOS_DURATION, value: '15'}
      - {name: CHAOS_INTERVAL, value: '5'}
      - {name: FORCE, value: 'true'}
      - {name: PODS_AFFECTED_PERC, value: ''}
      - {name: TARGET_PODS, value: ''}
      - {name: SEQUENCE, value: parallel}
---
# Only the library uses this ChaosExperiment and the next.
apiVersion: litmuschaos.io/v1alpha1
kind: ChaosExperiment
metadata: {name: pod-network-loss, namespace: percona, labels: {name: pod-network-loss}}
spec:
  definition:
    scope: Namespaced
    image: 'litmuschaos/go-runner:latest'
    command: [/bin/bash]
    args: ['-c', './experiments -name pod-network-loss']
    env: [{name: TOTAL_CHAOS_DURATION, value: '60'}]
---
apiVersion: litmuschaos.io/v1alpha1
kind: ChaosExperiment
metadata: {name: node-taint, namespace: percona, labels: {name: node-taint}}
spec:
  definition:
    scope: Cluster
    image: 'litmuschaos/go-runner:latest'
    command: [/bin/bash]
    args: ['-c', './experiments -name node-taint']
    env: [{name: TOTAL_CHAOS_DURATION, value: '60'}]
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: litmus-admin, namespace: percona}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: litmus-admin}
rules:
  - {apiGroups: [''], resources: [events, pods, pods/exec, pods/log], verbs: [get, list, create, update, patch, delete, deletecollection]}
  - {apiGroups: [apps], resources: [daemonsets, deployments, replicasets, statefulsets], verbs: [get, list, create, update, patch, delete]}
  - {apiGroups: [batch], resources: [jobs], verbs: [get, list, create, update, patch, delete, deletecollection]}
  - {apiGroups: [litmuschaos.io], resources: [chaosengines, chaosexperiments, chaosresults], verbs: [get, list, create, update, patch, delete]}
  - {apiGroups: [''], resources: [nodes], verbs: [get, list, patch, update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: litmus-admin}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: litmus-admin}
subjects: [{kind: ServiceAccount, name: litmus-admin, namespace: percona}]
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
spec: {nodeName: ip-10-0-1-20.ec2.internal, containers: [{name: coredns, image: 'registry.k8s.io/coredns/coredns:v1.12.1', ports: [{containerPort: 53}]}]}
status: {phase: Running, podIP: 10.42.0.23, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: coredns-k4hg65p5l-5p4hc
  namespace: kube-system
  labels: {k8s-app: kube-dns, pod-template-hash: k4hg65p5l}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: coredns-k4hg65p5l, controller: true}]
spec: {nodeName: ip-10-0-3-20.ec2.internal, containers: [{name: coredns, image: 'registry.k8s.io/coredns/coredns:v1.12.1', ports: [{containerPort: 53}]}]}
status: {phase: Running, podIP: 10.42.2.24, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Service
metadata: {name: kube-dns, namespace: kube-system}
spec: {selector: {k8s-app: kube-dns}, ports: [{port: 53}]}
