# CloudNativePG cluster `test-cluster`, the target of the experiments in cnpg-proposal/.
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: test-cluster
  namespace: cnpg-test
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
      parameters: {barmanObjectName: test-cluster}
status:
  phase: Cluster in healthy state
  instances: 3
  readyInstances: 3
  instanceNames: [test-cluster-1, test-cluster-2, test-cluster-3]
  instancesStatus: {healthy: [test-cluster-1, test-cluster-2, test-cluster-3]}
  currentPrimary: test-cluster-1
  targetPrimary: test-cluster-1
  conditions:
    - {type: Ready, status: "True", reason: ClusterIsReady}
    - {type: ContinuousArchiving, status: "True", reason: ContinuousArchivingSuccess}
    - {type: LastBackupSucceeded, status: "True", reason: LastBackupSucceeded}
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  name: test-cluster-daily
  namespace: cnpg-test
spec:
  schedule: "0 0 2 * * *"
  cluster: {name: test-cluster}
  method: plugin
  pluginConfiguration: {name: barman-cloud.cloudnative-pg.io}
---
apiVersion: postgresql.cnpg.io/v1
kind: Backup
metadata:
  name: test-cluster-daily-20261121020000
  namespace: cnpg-test
  labels:
    cnpg.io/cluster: test-cluster
    cnpg.io/scheduled-backup: test-cluster-daily
spec:
  cluster: {name: test-cluster}
  method: plugin
  pluginConfiguration: {name: barman-cloud.cloudnative-pg.io}
status:
  phase: completed
  method: plugin
  backupId: "20261121T020002"
  startedAt: "2026-11-21T02:00:00Z"
  stoppedAt: "2026-11-21T02:03:05Z"
---
apiVersion: v1
kind: Pod
metadata:
  name: test-cluster-1
  namespace: cnpg-test
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: test-cluster
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    cnpg.io/cluster: test-cluster
    cnpg.io/instanceName: test-cluster-1
    cnpg.io/instanceRole: primary
    cnpg.io/podRole: instance
    role: primary
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: test-cluster, controller: true}]
spec:
  nodeName: worker-1c
  serviceAccountName: test-cluster
  containers:
    - {name: postgres, image: "cloudnative-pg/postgresql:17.6", ports: [{containerPort: 5432}]}
status:
  phase: Running
  podIP: 10.0.3.17
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: v1
kind: Pod
metadata:
  name: test-cluster-2
  namespace: cnpg-test
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: test-cluster
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    cnpg.io/cluster: test-cluster
    cnpg.io/instanceName: test-cluster-2
    cnpg.io/instanceRole: replica
    cnpg.io/podRole: instance
    role: replica
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: test-cluster, controller: true}]
spec:
  nodeName: worker-1d
  serviceAccountName: test-cluster
  containers:
    - {name: postgres, image: "cloudnative-pg/postgresql:17.6", ports: [{containerPort: 5432}]}
status:
  phase: Running
  podIP: 10.0.4.18
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: v1
kind: Pod
metadata:
  name: test-cluster-3
  namespace: cnpg-test
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: test-cluster
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    cnpg.io/cluster: test-cluster
    cnpg.io/instanceName: test-cluster-3
    cnpg.io/instanceRole: replica
    cnpg.io/podRole: instance
    role: replica
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: test-cluster, controller: true}]
spec:
  nodeName: worker-1a
  serviceAccountName: test-cluster
  containers:
    - {name: postgres, image: "cloudnative-pg/postgresql:17.6", ports: [{containerPort: 5432}]}
status:
  phase: Running
  podIP: 10.0.1.16
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: test-cluster-primary
  namespace: cnpg-test
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: test-cluster, controller: true}]
spec:
  minAvailable: 1
  selector:
    matchLabels:
      cnpg.io/cluster: test-cluster
      cnpg.io/instanceRole: primary
status: {expectedPods: 1, currentHealthy: 1, desiredHealthy: 1, disruptionsAllowed: 0}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: test-cluster
  namespace: cnpg-test
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: test-cluster, controller: true}]
spec:
  minAvailable: 1
  selector:
    matchLabels:
      cnpg.io/cluster: test-cluster
      cnpg.io/instanceRole: replica
status: {expectedPods: 2, currentHealthy: 2, desiredHealthy: 1, disruptionsAllowed: 1}
---
apiVersion: v1
kind: Service
metadata:
  name: test-cluster-rw
  namespace: cnpg-test
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: test-cluster, controller: true}]
spec:
  ports: [{port: 5432}]
  selector:
    cnpg.io/cluster: test-cluster
    cnpg.io/instanceRole: primary
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cnpg-controller-manager
  namespace: cnpg-database
  labels:
    app.kubernetes.io/instance: eql-cloudnativepg
    app.kubernetes.io/name: cloudnative-pg
spec:
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/instance: eql-cloudnativepg, app.kubernetes.io/name: cloudnative-pg}}
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: eql-cloudnativepg
        app.kubernetes.io/name: cloudnative-pg
    spec:
      containers:
        - {name: manager, image: "cloudnative-pg/cloudnative-pg:1.30.0"}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: cnpg-controller-manager-7d4f5bb8c6
  namespace: cnpg-database
  labels:
    app.kubernetes.io/instance: eql-cloudnativepg
    app.kubernetes.io/name: cloudnative-pg
    pod-template-hash: "7d4f5bb8c6"
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: cnpg-controller-manager, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/instance: eql-cloudnativepg, app.kubernetes.io/name: cloudnative-pg, pod-template-hash: "7d4f5bb8c6"}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: cnpg-controller-manager-7d4f5bb8c6-x9kqw
  namespace: cnpg-database
  labels:
    app.kubernetes.io/instance: eql-cloudnativepg
    app.kubernetes.io/name: cloudnative-pg
    pod-template-hash: "7d4f5bb8c6"
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: cnpg-controller-manager-7d4f5bb8c6, controller: true}]
spec:
  nodeName: worker-1a
  serviceAccountName: cnpg-manager
  containers:
    - {name: manager, image: "cloudnative-pg/cloudnative-pg:1.30.0"}
status:
  phase: Running
  podIP: 10.0.1.17
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata:
  name: test-cluster
  namespace: cnpg-test
spec:
  configuration:
    destinationPath: s3://backups/test-cluster
status:
  serverRecoveryWindow:
    test-cluster: {lastSuccessfulBackupTime: "2026-11-21T02:03:05Z"}
