apiVersion: postgresql.cnpg.io/v1
kind: Backup
metadata:
  creationTimestamp: '2027-01-02T12:11:42Z'
  generation: 1
  labels:
    cnpg.io/cluster: pay-db
    cnpg.io/immediateBackup: 'true'
    cnpg.io/scheduled-backup: nightly
  name: nightly-20270102121142
  namespace: pay
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: ScheduledBackup
    name: nightly
    uid: c53b43c9-c0d8-4717-81b9-1688d0e8aa98
  uid: f2c49faf-4ef2-49ee-97e0-f01e41352eaf
spec:
  cluster:
    name: pay-db
  method: barmanObjectStore
status:
  backupId: 20270102T121151
  backupName: backup-20270102121147
  beginLSN: 0/7000028
  beginWal: '000000010000000000000007'
  destinationPath: s3://backups/pay
  endLSN: 0/7004398
  endWal: '000000010000000000000007'
  endpointURL: http://s3.s3.svc.cluster.local:8333
  majorVersion: 15
  method: barmanObjectStore
  phase: completed
  reconciliationStartedAt: '2027-01-02T12:11:44Z'
  reconciliationTerminatedAt: '2027-01-02T12:12:11Z'
  s3Credentials:
    accessKeyId:
      key: id
      name: s3
    secretAccessKey:
      key: key
      name: s3
  serverName: pay-db
  startedAt: '2027-01-02T12:11:51Z'
  stoppedAt: '2027-01-02T12:12:04Z'
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  annotations:
    firebreak.dev/undeleted-from: cef3823d-002d-46fc-9602-8b342987c3ef
    firebreak.dev/last-backup-time: "2027-01-02T12:12:04Z"
  creationTimestamp: '2027-01-02T12:15:25Z'
  generation: 1
  name: pay-db
  namespace: pay
  uid: 60da11ed-dfe3-4e40-969d-9e141671e1b5
spec:
  affinity:
    podAntiAffinityType: preferred
  backup:
    barmanObjectStore:
      data:
        compression: gzip
        immediateCheckpoint: true
      destinationPath: s3://backups/pay
      endpointURL: http://s3.s3.svc.cluster.local:8333
      s3Credentials:
        accessKeyId:
          key: id
          name: s3
        secretAccessKey:
          key: key
          name: s3
      wal:
        compression: gzip
    retentionPolicy: 7d
    target: prefer-standby
  bootstrap:
    initdb:
      database: app
      encoding: UTF8
      localeCType: C
      localeCollate: C
      owner: app
  enablePDB: true
  enableSuperuserAccess: false
  failoverDelay: 0
  imageName: postgresql:15.14
  instances: 3
  logLevel: info
  managed:
    roles:
    - connectionLimit: -1
      ensure: present
      inherit: true
      login: true
      name: reporter
      passwordSecret:
        name: reporter
  maxSyncReplicas: 0
  minSyncReplicas: 0
  postgresGID: 26
  postgresUID: 26
  postgresql:
    parameters:
      archive_mode: 'on'
      archive_timeout: 5min
    syncReplicaElectionConstraint:
      enabled: false
  primaryUpdateMethod: restart
  primaryUpdateStrategy: unsupervised
  probes:
    liveness:
      isolationCheck:
        connectionTimeout: 1000
        enabled: true
        requestTimeout: 1000
  replicationSlots:
    highAvailability:
      enabled: true
      slotPrefix: _cnpg_
    synchronizeReplicas:
      enabled: true
    updateInterval: 30
  resources: {}
  smartShutdownTimeout: 15
  startDelay: 3600
  stopDelay: 1800
  storage:
    resizeInUseVolumes: true
    size: 1Gi
  switchoverDelay: 3600
  walStorage:
    resizeInUseVolumes: true
    size: 1Gi
status:
  conditions:
  - lastTransitionTime: '2027-01-02T12:15:26Z'
    message: Cluster has been bootstrapped
    reason: BootstrapCompleted
    status: 'True'
    type: Initialized
  - lastTransitionTime: '2027-01-02T12:15:44Z'
    message: A single, unique system ID was found across reporting instances.
    reason: Unique
    status: 'True'
    type: ConsistentSystemID
  - lastTransitionTime: '2027-01-02T12:15:28Z'
    message: Cluster Is Not Ready
    reason: ClusterIsNotReady
    status: 'False'
    type: Ready
  - lastTransitionTime: '2027-01-02T12:15:54Z'
    message: Continuous archiving is working
    reason: ContinuousArchivingSuccess
    status: 'True'
    type: ContinuousArchiving
  currentPrimary: pay-db-1
  currentPrimaryTimestamp: '2027-01-02T12:15:34.467868Z'
  healthyPVC:
  - pay-db-1
  - pay-db-1-wal
  - pay-db-2
  - pay-db-2-wal
  - pay-db-3
  - pay-db-3-wal
  image: postgresql:15.14
  instanceNames:
  - pay-db-1
  - pay-db-2
  - pay-db-3
  instances: 3
  instancesReportedState:
    pay-db-1:
      ip: 10.244.0.29
      isPrimary: true
      timeLineID: 1
    pay-db-2:
      ip: 10.244.0.33
      isPrimary: false
      timeLineID: 1
    pay-db-3:
      ip: 10.244.0.36
      isPrimary: false
  instancesStatus:
    healthy:
    - pay-db-1
    - pay-db-2
    replicating:
    - pay-db-3
  jobCount: 2
  operatorCertificateFingerprint: e773f4bdd47fa51a80bde060453a95db798ad4421ae01642cc70ac670a6cfca1
  pgDataImageInfo:
    image: postgresql:15.14
    majorVersion: 15
  phase: Waiting for the instances to become active
  phaseReason: Some instances are not yet active. Please wait.
  pvcCount: 6
  readService: pay-db-r
  readyInstances: 2
  selector: cnpg.io/cluster=pay-db,cnpg.io/podRole=instance
  switchReplicaClusterStatus: {}
  systemID: '7726180609488642069'
  targetPrimary: pay-db-1
  timelineID: 1
  topology:
    instances:
      pay-db-1: {}
      pay-db-2: {}
      pay-db-3: {}
    nodesUsed: 1
    successfullyExtracted: true
  writeService: pay-db-rw
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-02T12:11:15Z'
  labels:
    kubernetes.io/metadata.name: pay
    team: payments
  name: pay
  uid: 2899f464-f415-4acb-a322-945d7e92b969
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Node
metadata:
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: node-0
    kubernetes.io/os: linux
  name: node-0
spec: {}
status:
  allocatable:
    cpu: '2'
    memory: 24681188Ki
    pods: '110'
  conditions:
  - status: 'False'
    type: MemoryPressure
  - status: 'False'
    type: DiskPressure
  - status: 'False'
    type: PIDPressure
  - status: 'True'
    type: Ready
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: pay-db-1
  namespace: pay
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: pay-db
    uid: 60da11ed-dfe3-4e40-969d-9e141671e1b5
spec:
  resources:
    requests:
      storage: 1Gi
status:
  capacity:
    storage: 1Gi
  phase: Bound
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: pay-db-1-wal
  namespace: pay
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: pay-db
    uid: 60da11ed-dfe3-4e40-969d-9e141671e1b5
spec:
  resources:
    requests:
      storage: 1Gi
status:
  capacity:
    storage: 1Gi
  phase: Bound
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: pay-db-2
  namespace: pay
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: pay-db
    uid: 60da11ed-dfe3-4e40-969d-9e141671e1b5
spec:
  resources:
    requests:
      storage: 1Gi
status:
  capacity:
    storage: 1Gi
  phase: Bound
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: pay-db-2-wal
  namespace: pay
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: pay-db
    uid: 60da11ed-dfe3-4e40-969d-9e141671e1b5
spec:
  resources:
    requests:
      storage: 1Gi
status:
  capacity:
    storage: 1Gi
  phase: Bound
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: pay-db-3
  namespace: pay
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: pay-db
    uid: 60da11ed-dfe3-4e40-969d-9e141671e1b5
spec:
  resources:
    requests:
      storage: 1Gi
status:
  capacity:
    storage: 1Gi
  phase: Bound
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: pay-db-3-wal
  namespace: pay
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: pay-db
    uid: 60da11ed-dfe3-4e40-969d-9e141671e1b5
spec:
  resources:
    requests:
      storage: 1Gi
status:
  capacity:
    storage: 1Gi
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
  creationTimestamp: '2027-01-02T11:46:52Z'
  name: pvc-63aa07f7-d851-40af-9b13-50fd5b20a7c8
spec:
  capacity:
    storage: 1Gi
  claimRef:
    name: pay-db-1
    namespace: pay
  hostPath:
    path: /data/pvc-63aa07f7-d851-40af-9b13-50fd5b20a7c8
  persistentVolumeReclaimPolicy: Retain
status:
  lastPhaseTransitionTime: '2027-01-02T12:15:16Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
  creationTimestamp: '2027-01-02T11:46:51Z'
  name: pvc-6d02921a-9d80-4afd-b142-7991bf9255b3
spec:
  capacity:
    storage: 1Gi
  claimRef:
    name: pay-db-2-wal
    namespace: pay
  hostPath:
    path: /data/pvc-6d02921a-9d80-4afd-b142-7991bf9255b3
  persistentVolumeReclaimPolicy: Retain
status:
  lastPhaseTransitionTime: '2027-01-02T12:15:46Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
  creationTimestamp: '2027-01-02T11:46:51Z'
  name: pvc-85cef9c2-a1ec-4846-a99c-b1bd78cc5028
spec:
  capacity:
    storage: 1Gi
  claimRef:
    name: pay-db-3
    namespace: pay
  hostPath:
    path: /data/pvc-85cef9c2-a1ec-4846-a99c-b1bd78cc5028
  persistentVolumeReclaimPolicy: Retain
status:
  lastPhaseTransitionTime: '2027-01-02T12:16:44Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
  creationTimestamp: '2027-01-02T11:46:52Z'
  name: pvc-abc5ff49-aba1-400b-86f7-97de2dd72bac
spec:
  capacity:
    storage: 1Gi
  claimRef:
    name: pay-db-1-wal
    namespace: pay
  hostPath:
    path: /data/pvc-abc5ff49-aba1-400b-86f7-97de2dd72bac
  persistentVolumeReclaimPolicy: Retain
status:
  lastPhaseTransitionTime: '2027-01-02T12:15:24Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
  creationTimestamp: '2027-01-02T11:46:51Z'
  name: pvc-b99c97ba-9765-4950-bd00-70608d57a112
spec:
  capacity:
    storage: 1Gi
  claimRef:
    name: pay-db-2
    namespace: pay
  hostPath:
    path: /data/pvc-b99c97ba-9765-4950-bd00-70608d57a112
  persistentVolumeReclaimPolicy: Retain
status:
  lastPhaseTransitionTime: '2027-01-02T12:15:45Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
  creationTimestamp: '2027-01-02T11:46:52Z'
  name: pvc-f6fa8865-e06b-494f-b76d-55bfad10e274
spec:
  capacity:
    storage: 1Gi
  claimRef:
    name: pay-db-3-wal
    namespace: pay
  hostPath:
    path: /data/pvc-f6fa8865-e06b-494f-b76d-55bfad10e274
  persistentVolumeReclaimPolicy: Retain
status:
  lastPhaseTransitionTime: '2027-01-02T12:16:44Z'
  phase: Bound
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: pay-db
  namespace: pay
  ownerReferences:
  - kind: Cluster
spec:
  minAvailable: 1
  selector:
    matchLabels:
      cnpg.io/cluster: pay-db
      cnpg.io/instanceRole: replica
status:
  disruptionsAllowed: 0
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: pay-db-primary
  namespace: pay
  ownerReferences:
  - kind: Cluster
spec:
  minAvailable: 1
  selector:
    matchLabels:
      cnpg.io/cluster: pay-db
      cnpg.io/instanceRole: primary
status:
  disruptionsAllowed: 0
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    cnpg.io/nodeSerial: '1'
    cnpg.io/operatorVersion: 1.30.0
    cnpg.io/podEnvHash: 7d6f5975dd
  creationTimestamp: '2027-01-02T12:15:27Z'
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: pay-db
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    app.kubernetes.io/version: '15'
    cnpg.io/cluster: pay-db
    cnpg.io/instanceName: pay-db-1
    cnpg.io/instanceRole: primary
    cnpg.io/podRole: instance
    role: primary
  name: pay-db-1
  namespace: pay
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    blockOwnerDeletion: true
    controller: true
    kind: Cluster
    name: pay-db
    uid: 60da11ed-dfe3-4e40-969d-9e141671e1b5
spec:
  containers:
  - image: postgresql:15.14
    name: postgres
    volumeMounts: []
  nodeName: node-0
  volumes:
  - persistentVolumeClaim:
      claimName: pay-db-1
  - persistentVolumeClaim:
      claimName: pay-db-1-wal
status:
  conditions:
  - lastTransitionTime: '2027-01-02T12:15:39Z'
    status: 'True'
    type: Ready
  phase: Running
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    cnpg.io/nodeSerial: '2'
    cnpg.io/operatorVersion: 1.30.0
    cnpg.io/podEnvHash: 57f9867885
  creationTimestamp: '2027-01-02T12:16:08Z'
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: pay-db
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    app.kubernetes.io/version: '15'
    cnpg.io/cluster: pay-db
    cnpg.io/instanceName: pay-db-2
    cnpg.io/instanceRole: replica
    cnpg.io/podRole: instance
    role: replica
  name: pay-db-2
  namespace: pay
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    blockOwnerDeletion: true
    controller: true
    kind: Cluster
    name: pay-db
    uid: 60da11ed-dfe3-4e40-969d-9e141671e1b5
spec:
  containers:
  - image: postgresql:15.14
    name: postgres
    volumeMounts: []
  nodeName: node-0
  volumes:
  - persistentVolumeClaim:
      claimName: pay-db-2
  - persistentVolumeClaim:
      claimName: pay-db-2-wal
status:
  conditions:
  - lastTransitionTime: '2027-01-02T12:16:40Z'
    status: 'True'
    type: Ready
  phase: Running
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    cnpg.io/nodeSerial: '3'
    cnpg.io/operatorVersion: 1.30.0
    cnpg.io/podEnvHash: 6c9bff9986
  creationTimestamp: '2027-01-02T12:17:10Z'
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: pay-db
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    app.kubernetes.io/version: '15'
    cnpg.io/cluster: pay-db
    cnpg.io/instanceName: pay-db-3
    cnpg.io/instanceRole: replica
    cnpg.io/podRole: instance
    role: replica
  name: pay-db-3
  namespace: pay
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    blockOwnerDeletion: true
    controller: true
    kind: Cluster
    name: pay-db
    uid: 60da11ed-dfe3-4e40-969d-9e141671e1b5
spec:
  containers:
  - image: postgresql:15.14
    name: postgres
    volumeMounts: []
  nodeName: node-0
  volumes:
  - persistentVolumeClaim:
      claimName: pay-db-3
  - persistentVolumeClaim:
      claimName: pay-db-3-wal
status:
  conditions:
  - lastTransitionTime: '2027-01-02T12:17:10Z'
    status: 'False'
    type: Ready
  phase: Running
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  annotations:
    firebreak.dev/undeleted-from: 4ea0f4f6-4eb6-4dfb-a936-11e5ae33348a
  creationTimestamp: '2027-01-02T12:11:42Z'
  generation: 1
  name: nightly
  namespace: pay
  uid: c53b43c9-c0d8-4717-81b9-1688d0e8aa98
spec:
  backupOwnerReference: self
  cluster:
    name: pay-db
  immediate: true
  method: barmanObjectStore
  schedule: 0 0 2 * * *
status:
  lastCheckTime: '2027-01-02T12:11:42Z'
  lastScheduleTime: '2027-01-02T12:11:42Z'
  nextScheduleTime: '2027-01-03T02:00:00Z'
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: pay-db
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    app.kubernetes.io/version: '15'
    cnpg.io/cluster: pay-db
  name: pay-db-rw
  namespace: pay
spec:
  clusterIP: 10.96.0.154
  clusterIPs:
  - 10.96.0.154
  selector:
    cnpg.io/cluster: pay-db
    cnpg.io/instanceRole: primary
  type: ClusterIP
status:
  loadBalancer: {}
