# Percona XtraDB Cluster `cluster1`: three Galera members, one per zone, and two HAProxy pods. No label or
# status field identifies the writer, and quorum requires two of the three members. The backup section is the
# users' own, plus `endpointUrl` and `image`, which the operator requires.
---
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBCluster
metadata:
  name: cluster1
  namespace: percona
  generation: 4
spec:
  crVersion: 1.19.0
  updateStrategy: SmartUpdate
  pxc:
    size: 3
    image: percona/percona-xtradb-cluster:8.0.42
    affinity: {antiAffinityTopologyKey: kubernetes.io/hostname}
    podDisruptionBudget: {maxUnavailable: 1}
    volumeSpec: {persistentVolumeClaim: {storageClassName: gp3, resources: {requests: {storage: 50Gi}}}}
  haproxy:
    enabled: true
    size: 2
    image: percona/haproxy:2.8
    podDisruptionBudget: {maxUnavailable: 1}
  backup:
    image: percona/percona-xtrabackup:8.0.35-34
    pitr:
      enabled: true
      storageName: minio-backup
      timeBetweenUploads: 60
    storages:
      minio-backup:
        type: s3
        s3:
          bucket: percona-backups
          region: us-east-1
          endpointUrl: http://minio.minio.svc.cluster.local:9000
          credentialsSecret: percona-backup-minio-credentials
    schedule:
      - name: daily-backup
        schedule: "0 2 * * *"
        retention: {type: count, count: 7, deleteFromStorage: true}
        storageName: minio-backup
      - name: weekly-backup
        schedule: "0 1 * * 0"
        retention: {type: count, count: 8, deleteFromStorage: true}
        storageName: minio-backup
      - name: monthly-backup
        schedule: "30 1 1 * *"
        retention: {type: count, count: 12, deleteFromStorage: true}
        storageName: minio-backup
status:
  observedGeneration: 4
  state: ready
  host: cluster1-haproxy.percona
  ready: 5
  size: 5
  pxc: {size: 3, ready: 3, status: ready, version: 8.0.42-33.1}
  haproxy: {size: 2, ready: 2, status: ready}
  conditions: [{type: ready, status: "True"}]
---
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBClusterBackup
metadata:
  name: cron-cluster1-minio-backup-20261121020000-1c4td
  namespace: percona
  labels:
    percona.com/backup-ancestor: daily-backup
    percona.com/backup-type: cron
    percona.com/cluster: cluster1
spec:
  pxcCluster: cluster1
  storageName: minio-backup
status:
  state: Succeeded
  destination: s3://percona-backups/cluster1-2026-11-21-02:00:00-full
  completed: "2026-11-21T02:07:11Z"
  latestRestorableTime: "2026-11-21T09:59:12Z"
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cluster1-pxc
  namespace: percona
  ownerReferences: [{apiVersion: pxc.percona.com/v1, kind: PerconaXtraDBCluster, name: cluster1, controller: true}]
spec:
  replicas: 3
  serviceName: cluster1-pxc
  selector:
    matchLabels:
      app.kubernetes.io/component: pxc
      app.kubernetes.io/instance: cluster1
      app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
      app.kubernetes.io/name: percona-xtradb-cluster
      app.kubernetes.io/part-of: percona-xtradb-cluster
  template:
    metadata:
      labels:
        app.kubernetes.io/component: pxc
        app.kubernetes.io/instance: cluster1
        app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
        app.kubernetes.io/name: percona-xtradb-cluster
        app.kubernetes.io/part-of: percona-xtradb-cluster
    spec:
      containers:
        - {name: pxc, image: "percona/percona-xtradb-cluster:8.0.42", ports: [{containerPort: 3306}], resources: {limits: {memory: 4Gi}}}
  volumeClaimTemplates:
    - metadata: {name: datadir}
      spec: {accessModes: [ReadWriteOnce], storageClassName: gp3, resources: {requests: {storage: 50Gi}}}
status: {replicas: 3, readyReplicas: 3, availableReplicas: 3}
---
apiVersion: v1
kind: Pod
metadata:
  name: cluster1-pxc-0
  namespace: percona
  labels:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: cluster1
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    statefulset.kubernetes.io/pod-name: cluster1-pxc-0
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: cluster1-pxc, controller: true}]
spec:
  nodeName: worker-1a
  serviceAccountName: default
  containers:
    - {name: pxc, image: "percona/percona-xtradb-cluster:8.0.42", ports: [{containerPort: 3306}], resources: {limits: {memory: 4Gi}}}
status:
  phase: Running
  podIP: 10.0.1.14
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: v1
kind: Pod
metadata:
  name: cluster1-pxc-1
  namespace: percona
  labels:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: cluster1
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    statefulset.kubernetes.io/pod-name: cluster1-pxc-1
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: cluster1-pxc, controller: true}]
spec:
  nodeName: worker-1c
  serviceAccountName: default
  containers:
    - {name: pxc, image: "percona/percona-xtradb-cluster:8.0.42", ports: [{containerPort: 3306}], resources: {limits: {memory: 4Gi}}}
status:
  phase: Running
  podIP: 10.0.3.14
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: v1
kind: Pod
metadata:
  name: cluster1-pxc-2
  namespace: percona
  labels:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: cluster1
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    statefulset.kubernetes.io/pod-name: cluster1-pxc-2
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: cluster1-pxc, controller: true}]
spec:
  nodeName: worker-1d
  serviceAccountName: default
  containers:
    - {name: pxc, image: "percona/percona-xtradb-cluster:8.0.42", ports: [{containerPort: 3306}], resources: {limits: {memory: 4Gi}}}
status:
  phase: Running
  podIP: 10.0.4.14
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: cluster1-pxc
  namespace: percona
  labels:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: cluster1
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: cluster1-pxc, controller: true}]
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: pxc
      app.kubernetes.io/instance: cluster1
      app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
      app.kubernetes.io/name: percona-xtradb-cluster
      app.kubernetes.io/part-of: percona-xtradb-cluster
status: {expectedPods: 3, currentHealthy: 3, desiredHealthy: 2, disruptionsAllowed: 1}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cluster1-haproxy
  namespace: percona
  ownerReferences: [{apiVersion: pxc.percona.com/v1, kind: PerconaXtraDBCluster, name: cluster1, controller: true}]
spec:
  replicas: 2
  serviceName: cluster1-haproxy
  selector:
    matchLabels:
      app.kubernetes.io/component: haproxy
      app.kubernetes.io/instance: cluster1
      app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
      app.kubernetes.io/name: percona-xtradb-cluster
      app.kubernetes.io/part-of: percona-xtradb-cluster
  template:
    metadata:
      labels:
        app.kubernetes.io/component: haproxy
        app.kubernetes.io/instance: cluster1
        app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
        app.kubernetes.io/name: percona-xtradb-cluster
        app.kubernetes.io/part-of: percona-xtradb-cluster
    spec:
      containers:
        - {name: haproxy, image: "percona/haproxy:2.8", ports: [{containerPort: 3306}]}
status: {replicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: v1
kind: Pod
metadata:
  name: cluster1-haproxy-0
  namespace: percona
  labels:
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/instance: cluster1
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    statefulset.kubernetes.io/pod-name: cluster1-haproxy-0
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: cluster1-haproxy, controller: true}]
spec:
  nodeName: worker-1c
  serviceAccountName: default
  containers:
    - {name: haproxy, image: "percona/haproxy:2.8", ports: [{containerPort: 3306}]}
status:
  phase: Running
  podIP: 10.0.3.15
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: v1
kind: Pod
metadata:
  name: cluster1-haproxy-1
  namespace: percona
  labels:
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/instance: cluster1
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    statefulset.kubernetes.io/pod-name: cluster1-haproxy-1
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: cluster1-haproxy, controller: true}]
spec:
  nodeName: worker-1d
  serviceAccountName: default
  containers:
    - {name: haproxy, image: "percona/haproxy:2.8", ports: [{containerPort: 3306}]}
status:
  phase: Running
  podIP: 10.0.4.15
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: cluster1-haproxy
  namespace: percona
  labels:
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/instance: cluster1
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: cluster1-haproxy, controller: true}]
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: haproxy
      app.kubernetes.io/instance: cluster1
      app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
      app.kubernetes.io/name: percona-xtradb-cluster
      app.kubernetes.io/part-of: percona-xtradb-cluster
status: {expectedPods: 2, currentHealthy: 2, desiredHealthy: 1, disruptionsAllowed: 1}
---
apiVersion: v1
kind: Service
metadata:
  name: cluster1-haproxy
  namespace: percona
  ownerReferences: [{apiVersion: pxc.percona.com/v1, kind: PerconaXtraDBCluster, name: cluster1, controller: true}]
spec:
  ports: [{port: 3306}]
  selector:
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/instance: cluster1
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
---
apiVersion: v1
kind: Service
metadata:
  name: cluster1-pxc
  namespace: percona
  ownerReferences: [{apiVersion: pxc.percona.com/v1, kind: PerconaXtraDBCluster, name: cluster1, controller: true}]
spec:
  clusterIP: None
  ports: [{port: 3306}]
  selector:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: cluster1
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: percona-xtradb-cluster-operator
  namespace: percona
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster-operator
    app.kubernetes.io/part-of: percona-xtradb-cluster-operator
spec:
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/component: operator, app.kubernetes.io/instance: percona-xtradb-cluster-operator, app.kubernetes.io/name: percona-xtradb-cluster-operator, app.kubernetes.io/part-of: percona-xtradb-cluster-operator}}
  template:
    metadata:
      labels:
        app.kubernetes.io/component: operator
        app.kubernetes.io/instance: percona-xtradb-cluster-operator
        app.kubernetes.io/name: percona-xtradb-cluster-operator
        app.kubernetes.io/part-of: percona-xtradb-cluster-operator
    spec:
      containers:
        - {name: percona-xtradb-cluster-operator, image: "percona/percona-xtradb-cluster-operator:1.19.0"}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: percona-xtradb-cluster-operator-84bf6d7c9c
  namespace: percona
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster-operator
    app.kubernetes.io/part-of: percona-xtradb-cluster-operator
    pod-template-hash: "84bf6d7c9c"
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: percona-xtradb-cluster-operator, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/component: operator, app.kubernetes.io/instance: percona-xtradb-cluster-operator, app.kubernetes.io/name: percona-xtradb-cluster-operator, app.kubernetes.io/part-of: percona-xtradb-cluster-operator, pod-template-hash: "84bf6d7c9c"}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: percona-xtradb-cluster-operator-84bf6d7c9c-hg5pz
  namespace: percona
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster-operator
    app.kubernetes.io/part-of: percona-xtradb-cluster-operator
    pod-template-hash: "84bf6d7c9c"
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: percona-xtradb-cluster-operator-84bf6d7c9c, controller: true}]
spec:
  nodeName: worker-1d
  serviceAccountName: percona-xtradb-cluster-operator
  containers:
    - {name: percona-xtradb-cluster-operator, image: "percona/percona-xtradb-cluster-operator:1.19.0"}
status:
  phase: Running
  podIP: 10.0.4.16
  conditions: [{type: Ready, status: "True"}]
