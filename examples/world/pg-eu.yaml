# CloudNativePG cluster `pg-eu`: a primary and two standbys, one of which must acknowledge each commit. The
# operator owns the pods directly; there is no StatefulSet.
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: pg-eu
  namespace: databases
  uid: example-pg-eu
  generation: 2
spec:
  instances: 3
  imageName: cloudnative-pg/postgresql:17.6
  enablePDB: true
  postgresql:
    synchronous: {method: any, number: 1, dataDurability: required}
  storage: {size: 20Gi, storageClass: gp3}
  plugins:
    - name: barman-cloud.cloudnative-pg.io
      isWALArchiver: true
      parameters: {barmanObjectName: pg-eu}
status:
  phase: Cluster in healthy state
  instances: 3
  readyInstances: 3
  instanceNames: [pg-eu-1, pg-eu-2, pg-eu-3]
  instancesStatus: {healthy: [pg-eu-1, pg-eu-2, pg-eu-3]}
  currentPrimary: pg-eu-1
  targetPrimary: pg-eu-1
  conditions:
    - {type: Ready, status: "True", reason: ClusterIsReady}
    - {type: ContinuousArchiving, status: "True", reason: ContinuousArchivingSuccess}
    - {type: LastBackupSucceeded, status: "True", reason: LastBackupSucceeded}
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  name: pg-eu-daily
  namespace: databases
spec:
  schedule: "0 0 2 * * *"
  cluster: {name: pg-eu}
  method: plugin
  pluginConfiguration: {name: barman-cloud.cloudnative-pg.io}
---
apiVersion: postgresql.cnpg.io/v1
kind: Backup
metadata:
  name: pg-eu-daily-20261121020000
  namespace: databases
  labels:
    cnpg.io/cluster: pg-eu
    cnpg.io/scheduled-backup: pg-eu-daily
spec:
  cluster: {name: pg-eu}
  method: plugin
  pluginConfiguration: {name: barman-cloud.cloudnative-pg.io}
status:
  phase: completed
  method: plugin
  backupId: "20261121T020003"
  startedAt: "2026-11-21T02:00:00Z"
  stoppedAt: "2026-11-21T02:11:40Z"
---
apiVersion: v1
kind: Pod
metadata:
  name: pg-eu-1
  namespace: databases
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: pg-eu
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    cnpg.io/cluster: pg-eu
    cnpg.io/instanceName: pg-eu-1
    cnpg.io/instanceRole: primary
    cnpg.io/podRole: instance
    role: primary
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: pg-eu, controller: true}]
spec:
  nodeName: worker-1a
  serviceAccountName: pg-eu
  containers:
    - {name: postgres, image: "cloudnative-pg/postgresql:17.6", ports: [{containerPort: 5432}]}
status:
  phase: Running
  podIP: 10.0.1.15
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: v1
kind: Pod
metadata:
  name: pg-eu-2
  namespace: databases
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: pg-eu
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    cnpg.io/cluster: pg-eu
    cnpg.io/instanceName: pg-eu-2
    cnpg.io/instanceRole: replica
    cnpg.io/podRole: instance
    role: replica
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: pg-eu, controller: true}]
spec:
  nodeName: worker-1c
  serviceAccountName: pg-eu
  containers:
    - {name: postgres, image: "cloudnative-pg/postgresql:17.6", ports: [{containerPort: 5432}]}
status:
  phase: Running
  podIP: 10.0.3.16
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: v1
kind: Pod
metadata:
  name: pg-eu-3
  namespace: databases
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: pg-eu
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    cnpg.io/cluster: pg-eu
    cnpg.io/instanceName: pg-eu-3
    cnpg.io/instanceRole: replica
    cnpg.io/podRole: instance
    role: replica
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: pg-eu, controller: true}]
spec:
  nodeName: worker-1d
  serviceAccountName: pg-eu
  containers:
    - {name: postgres, image: "cloudnative-pg/postgresql:17.6", ports: [{containerPort: 5432}]}
status:
  phase: Running
  podIP: 10.0.4.17
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: pg-eu-primary
  namespace: databases
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: pg-eu, controller: true}]
spec:
  minAvailable: 1
  selector:
    matchLabels:
      cnpg.io/cluster: pg-eu
      cnpg.io/instanceRole: primary
status: {expectedPods: 1, currentHealthy: 1, desiredHealthy: 1, disruptionsAllowed: 0}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: pg-eu
  namespace: databases
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: pg-eu, controller: true}]
spec:
  minAvailable: 1
  selector:
    matchLabels:
      cnpg.io/cluster: pg-eu
      cnpg.io/instanceRole: replica
status: {expectedPods: 2, currentHealthy: 2, desiredHealthy: 1, disruptionsAllowed: 1}
---
apiVersion: v1
kind: Service
metadata:
  name: pg-eu-rw
  namespace: databases
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: pg-eu, controller: true}]
spec:
  ports: [{port: 5432}]
  selector:
    cnpg.io/cluster: pg-eu
    cnpg.io/instanceRole: primary
---
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata:
  name: pg-eu
  namespace: databases
spec:
  configuration:
    destinationPath: s3://backups/pg-eu
status:
  serverRecoveryWindow:
    pg-eu: {lastSuccessfulBackupTime: "2026-11-21T02:11:40Z"}
