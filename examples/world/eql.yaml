# CloudNativePG cluster `eql-storage-postgresql-cluster` on Ceph volumes, with one synchronous and one asynchronous
# standby. After an earlier failover, the second instance is the primary. Every member has the same `app` label.
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: eql-storage-postgresql-cluster
  namespace: eql-cnpg-cluster-projvol
  generation: 2
spec:
  instances: 3
  imageName: cloudnative-pg/postgresql:17.6
  enablePDB: true
  inheritedMetadata: {labels: {app: eql-storage-postgresql-cluster}}
  postgresql:
    synchronous: {method: any, number: 1, dataDurability: required}
  storage: {size: 20Gi, storageClass: rook-ceph-block}
  plugins:
    - name: barman-cloud.cloudnative-pg.io
      isWALArchiver: true
      parameters: {barmanObjectName: eql-storage-postgresql-cluster}
status:
  phase: Cluster in healthy state
  instances: 3
  readyInstances: 3
  instanceNames: [eql-storage-postgresql-cluster-1, eql-storage-postgresql-cluster-2, eql-storage-postgresql-cluster-3]
  instancesStatus: {healthy: [eql-storage-postgresql-cluster-1, eql-storage-postgresql-cluster-2, eql-storage-postgresql-cluster-3]}
  currentPrimary: eql-storage-postgresql-cluster-2
  targetPrimary: eql-storage-postgresql-cluster-2
  conditions:
    - {type: Ready, status: "True", reason: ClusterIsReady}
    - {type: ContinuousArchiving, status: "True", reason: ContinuousArchivingSuccess}
    - {type: LastBackupSucceeded, status: "True", reason: LastBackupSucceeded}
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  name: eql-storage-postgresql-cluster-daily
  namespace: eql-cnpg-cluster-projvol
spec:
  schedule: "0 0 2 * * *"
  cluster: {name: eql-storage-postgresql-cluster}
  method: plugin
  pluginConfiguration: {name: barman-cloud.cloudnative-pg.io}
---
apiVersion: postgresql.cnpg.io/v1
kind: Backup
metadata:
  name: eql-storage-postgresql-cluster-daily-20261121020000
  namespace: eql-cnpg-cluster-projvol
  labels:
    cnpg.io/cluster: eql-storage-postgresql-cluster
    cnpg.io/scheduled-backup: eql-storage-postgresql-cluster-daily
spec:
  cluster: {name: eql-storage-postgresql-cluster}
  method: plugin
  pluginConfiguration: {name: barman-cloud.cloudnative-pg.io}
status:
  phase: completed
  method: plugin
  backupId: "20261121T020005"
  startedAt: "2026-11-21T02:00:00Z"
  stoppedAt: "2026-11-21T02:06:48Z"
---
apiVersion: v1
kind: Pod
metadata:
  name: eql-storage-postgresql-cluster-1
  namespace: eql-cnpg-cluster-projvol
  labels:
    app: eql-storage-postgresql-cluster
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: eql-storage-postgresql-cluster
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    cnpg.io/cluster: eql-storage-postgresql-cluster
    cnpg.io/instanceName: eql-storage-postgresql-cluster-1
    cnpg.io/instanceRole: replica
    cnpg.io/podRole: instance
    role: replica
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: eql-storage-postgresql-cluster, controller: true}]
spec:
  nodeName: worker-1a
  serviceAccountName: eql-storage-postgresql-cluster
  containers:
    - {name: postgres, image: "cloudnative-pg/postgresql:17.6", ports: [{containerPort: 5432}]}
status:
  phase: Running
  podIP: 10.0.1.18
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: v1
kind: Pod
metadata:
  name: eql-storage-postgresql-cluster-2
  namespace: eql-cnpg-cluster-projvol
  labels:
    app: eql-storage-postgresql-cluster
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: eql-storage-postgresql-cluster
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    cnpg.io/cluster: eql-storage-postgresql-cluster
    cnpg.io/instanceName: eql-storage-postgresql-cluster-2
    cnpg.io/instanceRole: primary
    cnpg.io/podRole: instance
    role: primary
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: eql-storage-postgresql-cluster, controller: true}]
spec:
  nodeName: worker-1c
  serviceAccountName: eql-storage-postgresql-cluster
  containers:
    - {name: postgres, image: "cloudnative-pg/postgresql:17.6", ports: [{containerPort: 5432}]}
status:
  phase: Running
  podIP: 10.0.3.18
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: v1
kind: Pod
metadata:
  name: eql-storage-postgresql-cluster-3
  namespace: eql-cnpg-cluster-projvol
  labels:
    app: eql-storage-postgresql-cluster
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: eql-storage-postgresql-cluster
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    cnpg.io/cluster: eql-storage-postgresql-cluster
    cnpg.io/instanceName: eql-storage-postgresql-cluster-3
    cnpg.io/instanceRole: replica
    cnpg.io/podRole: instance
    role: replica
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: eql-storage-postgresql-cluster, controller: true}]
spec:
  nodeName: worker-1d
  serviceAccountName: eql-storage-postgresql-cluster
  containers:
    - {name: postgres, image: "cloudnative-pg/postgresql:17.6", ports: [{containerPort: 5432}]}
status:
  phase: Running
  podIP: 10.0.4.19
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: eql-storage-postgresql-cluster-primary
  namespace: eql-cnpg-cluster-projvol
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: eql-storage-postgresql-cluster, controller: true}]
spec:
  minAvailable: 1
  selector:
    matchLabels:
      cnpg.io/cluster: eql-storage-postgresql-cluster
      cnpg.io/instanceRole: primary
status: {expectedPods: 1, currentHealthy: 1, desiredHealthy: 1, disruptionsAllowed: 0}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: eql-storage-postgresql-cluster
  namespace: eql-cnpg-cluster-projvol
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: eql-storage-postgresql-cluster, controller: true}]
spec:
  minAvailable: 1
  selector:
    matchLabels:
      cnpg.io/cluster: eql-storage-postgresql-cluster
      cnpg.io/instanceRole: replica
status: {expectedPods: 2, currentHealthy: 2, desiredHealthy: 1, disruptionsAllowed: 1}
---
apiVersion: v1
kind: Service
metadata:
  name: eql-storage-postgresql-cluster-rw
  namespace: eql-cnpg-cluster-projvol
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: eql-storage-postgresql-cluster, controller: true}]
spec:
  ports: [{port: 5432}]
  selector:
    cnpg.io/cluster: eql-storage-postgresql-cluster
    cnpg.io/instanceRole: primary
---
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata:
  name: eql-storage-postgresql-cluster
  namespace: eql-cnpg-cluster-projvol
spec:
  configuration:
    destinationPath: s3://backups/eql
status:
  serverRecoveryWindow:
    eql-storage-postgresql-cluster: {lastSuccessfulBackupTime: "2026-11-21T02:06:48Z"}
