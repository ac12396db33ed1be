apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-08T13:51:09Z'
  labels:
    firebreak.dev/runs: enabled
    kubernetes.io/metadata.name: scenario-cloudnative-pg
  name: scenario-cloudnative-pg
  resourceVersion: '630'
  uid: 3d2fb6f9-7ab6-48c1-84d9-4c4107786f47
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Node
metadata:
  annotations:
    node.alpha.kubernetes.io/ttl: '0'
    volumes.kubernetes.io/controller-managed-attach-detach: 'true'
  creationTimestamp: '2027-01-08T13:49:29Z'
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: node-0
    kubernetes.io/os: linux
  name: node-0
  resourceVersion: '13462'
  uid: 1d18b1dd-14d7-4f26-aae1-c68df2b90236
spec: {}
status:
  conditions:
  - lastHeartbeatTime: '2027-01-08T14:52:57Z'
    lastTransitionTime: '2027-01-08T13:49:29Z'
    message: kubelet has sufficient memory available
    reason: KubeletHasSufficientMemory
    status: 'False'
    type: MemoryPressure
  - lastHeartbeatTime: '2027-01-08T14:52:57Z'
    lastTransitionTime: '2027-01-08T13:49:29Z'
    message: kubelet has no disk pressure
    reason: KubeletHasNoDiskPressure
    status: 'False'
    type: DiskPressure
  - lastHeartbeatTime: '2027-01-08T14:52:57Z'
    lastTransitionTime: '2027-01-08T13:49:29Z'
    message: kubelet has sufficient PID available
    reason: KubeletHasSufficientPID
    status: 'False'
    type: PIDPressure
  - lastHeartbeatTime: '2027-01-08T14:52:57Z'
    lastTransitionTime: '2027-01-08T13:49:29Z'
    message: kubelet is posting ready status
    reason: KubeletReady
    status: 'True'
    type: Ready
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  creationTimestamp: '2027-01-08T13:51:10Z'
  labels:
    scenario: scenario-cloudnative-pg
  name: scenario-cloudnative-pg
  resourceVersion: '636'
  uid: aacaa0ac-6ddb-4cc1-8c97-1540b13571ee
provisioner: kubernetes.io/no-provisioner
reclaimPolicy: Delete
volumeBindingMode: Immediate
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T13:51:10Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-cloudnative-pg
  name: scenario-cloudnative-pg-0
  resourceVersion: '7021'
  uid: a1b47d37-c18c-47f6-9a53-d9d4792918ff
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: orders-1
    namespace: scenario-cloudnative-pg
    resourceVersion: '1134'
    uid: b98e0ebd-7763-4072-b369-34494832454a
  hostPath:
    path: /tmp/scenario-cloudnative-pg-0
    type: ''
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: kubernetes.io/hostname
          operator: In
          values:
          - node-0
  persistentVolumeReclaimPolicy: Retain
  storageClassName: scenario-cloudnative-pg
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T14:26:36Z'
  phase: Released
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T13:51:10Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-cloudnative-pg
  name: scenario-cloudnative-pg-10
  resourceVersion: '3927'
  uid: c2311823-603e-4242-87e9-b9b4282ed244
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: orders-4
    namespace: scenario-cloudnative-pg
    resourceVersion: '3493'
    uid: de05513f-9e1e-4f5e-901d-308cbc8cfb22
  hostPath:
    path: /tmp/scenario-cloudnative-pg-10
    type: ''
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: kubernetes.io/hostname
          operator: In
          values:
          - node-0
  persistentVolumeReclaimPolicy: Retain
  storageClassName: scenario-cloudnative-pg
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T14:08:15Z'
  phase: Released
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T13:51:11Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-cloudnative-pg
  name: scenario-cloudnative-pg-19
  resourceVersion: '12712'
  uid: b6c959e0-52d5-493b-b9fc-49022486092a
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: orders-2
    namespace: scenario-cloudnative-pg
    resourceVersion: '12709'
    uid: 13f2e53b-a09d-4982-90e8-8a05d30d3865
  hostPath:
    path: /tmp/scenario-cloudnative-pg-19
    type: ''
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: kubernetes.io/hostname
          operator: In
          values:
          - node-0
  persistentVolumeReclaimPolicy: Retain
  storageClassName: scenario-cloudnative-pg
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T14:52:04Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T13:51:11Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-cloudnative-pg
  name: scenario-cloudnative-pg-22
  resourceVersion: '12568'
  uid: 0eaed54d-60b6-437e-8f03-4111a42b6053
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: orders-3
    namespace: scenario-cloudnative-pg
    resourceVersion: '11227'
    uid: 45cbae91-cbdb-4fb6-8ffc-44098a72e5bc
  hostPath:
    path: /tmp/scenario-cloudnative-pg-22
    type: ''
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: kubernetes.io/hostname
          operator: In
          values:
          - node-0
  persistentVolumeReclaimPolicy: Retain
  storageClassName: scenario-cloudnative-pg
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T14:51:33Z'
  phase: Released
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T13:51:10Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-cloudnative-pg
  name: scenario-cloudnative-pg-4
  resourceVersion: '13259'
  uid: a85dde4b-0ee8-4a4b-8c22-64eae5ae8679
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: orders-3
    namespace: scenario-cloudnative-pg
    resourceVersion: '13246'
    uid: 332d8761-c1ea-41af-956e-565210409877
  hostPath:
    path: /tmp/scenario-cloudnative-pg-4
    type: ''
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: kubernetes.io/hostname
          operator: In
          values:
          - node-0
  persistentVolumeReclaimPolicy: Retain
  storageClassName: scenario-cloudnative-pg
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T14:53:30Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T13:51:10Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-cloudnative-pg
  name: scenario-cloudnative-pg-6
  resourceVersion: '12563'
  uid: 39b09bd9-6301-44eb-b75b-54cb8bdf2bcf
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: orders-1
    namespace: scenario-cloudnative-pg
    resourceVersion: '10745'
    uid: 9caa4954-955b-4ddf-b12a-5c10a17d32a6
  hostPath:
    path: /tmp/scenario-cloudnative-pg-6
    type: ''
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: kubernetes.io/hostname
          operator: In
          values:
          - node-0
  persistentVolumeReclaimPolicy: Retain
  storageClassName: scenario-cloudnative-pg
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T14:51:33Z'
  phase: Released
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T13:51:10Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-cloudnative-pg
  name: scenario-cloudnative-pg-8
  resourceVersion: '7023'
  uid: 7c11f9ec-1f82-4b2b-96b5-4bb1b035bb17
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: orders-3
    namespace: scenario-cloudnative-pg
    resourceVersion: '1363'
    uid: 998634c9-7082-4877-8322-e9150a912a94
  hostPath:
    path: /tmp/scenario-cloudnative-pg-8
    type: ''
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: kubernetes.io/hostname
          operator: In
          values:
          - node-0
  persistentVolumeReclaimPolicy: Retain
  storageClassName: scenario-cloudnative-pg
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T14:26:36Z'
  phase: Released
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T13:51:10Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-cloudnative-pg
  name: scenario-cloudnative-pg-9
  resourceVersion: '13042'
  uid: ce251605-91a6-48f4-b630-132b1d9ad11f
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: orders-1
    namespace: scenario-cloudnative-pg
    resourceVersion: '12933'
    uid: fbc72fc0-4a3b-4caa-ba21-d50fd5577b3a
  hostPath:
    path: /tmp/scenario-cloudnative-pg-9
    type: ''
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: kubernetes.io/hostname
          operator: In
          values:
          - node-0
  persistentVolumeReclaimPolicy: Retain
  storageClassName: scenario-cloudnative-pg
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T14:52:32Z'
  phase: Bound
---
apiVersion: postgresql.cnpg.io/v1
kind: Backup
metadata:
  creationTimestamp: '2027-01-08T14:45:28Z'
  generation: 1
  name: orders-after-7739996c
  namespace: scenario-cloudnative-pg
  resourceVersion: '11512'
  uid: 946027c3-6ffb-4968-9780-25f5c7b374ee
spec:
  cluster:
    name: orders
  method: barmanObjectStore
status:
  backupId: 20270108T144714
  backupName: backup-20270108144704
  beginLSN: 0/18000028
  beginWal: 000000040000000000000018
  destinationPath: s3://backups/scenario-cloudnative-pg/orders/20270108-5e87f9eb
  endLSN: 0/1A001EC8
  endWal: 00000004000000000000001A
  endpointURL: http://s3.s3.svc.cluster.local:8333
  instanceID:
    podName: orders-2
    sessionID: 09f1c73b-3e31-45fb-b443-f2e8b3d6ef96
  majorVersion: 15
  method: barmanObjectStore
  phase: completed
  reconciliationStartedAt: '2027-01-08T14:47:02Z'
  reconciliationTerminatedAt: '2027-01-08T14:48:05Z'
  s3Credentials:
    accessKeyId:
      key: AWS_ACCESS_KEY_ID
      name: backup-credentials
    secretAccessKey:
      key: AWS_SECRET_ACCESS_KEY
      name: backup-credentials
  serverName: orders
  startedAt: '2027-01-08T14:47:14Z'
  stoppedAt: '2027-01-08T14:47:23Z'
---
apiVersion: postgresql.cnpg.io/v1
kind: Backup
metadata:
  creationTimestamp: '2027-01-08T14:52:30Z'
  generation: 1
  name: orders-after-e28320f8
  namespace: scenario-cloudnative-pg
  resourceVersion: '13424'
  uid: 7a1ebb1a-4828-4a01-b818-ad6ebe21b5d6
spec:
  cluster:
    name: orders
  method: barmanObjectStore
status:
  backupId: 20270108T145402
  backupName: backup-20270108145355
  beginLSN: 0/200000D8
  beginWal: '000000040000000000000020'
  destinationPath: s3://backups/scenario-cloudnative-pg/orders/20270108-4fba7e07
  endLSN: 0/22008618
  endWal: '000000040000000000000022'
  endpointURL: http://s3.s3.svc.cluster.local:8333
  instanceID:
    podName: orders-1
    sessionID: ac965b84-4838-4c48-86d0-b76752db0aed
  majorVersion: 15
  method: barmanObjectStore
  phase: completed
  reconciliationStartedAt: '2027-01-08T14:53:54Z'
  reconciliationTerminatedAt: '2027-01-08T14:54:08Z'
  s3Credentials:
    accessKeyId:
      key: AWS_ACCESS_KEY_ID
      name: backup-credentials
    secretAccessKey:
      key: AWS_SECRET_ACCESS_KEY
      name: backup-credentials
  serverName: orders
  startedAt: '2027-01-08T14:54:02Z'
  stoppedAt: '2027-01-08T14:54:06Z'
---
apiVersion: postgresql.cnpg.io/v1
kind: Backup
metadata:
  annotations:
    cnpg.io/operatorVersion: 1.30.0
  creationTimestamp: '2027-01-08T14:52:05Z'
  generation: 1
  labels:
    cnpg.io/cluster: orders
    cnpg.io/immediateBackup: 'true'
    cnpg.io/scheduled-backup: orders-fb-daily
  name: orders-fb-daily-20270108145205
  namespace: scenario-cloudnative-pg
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: orders
    uid: e0af04ca-a248-44fa-bc76-7f993b36cca8
  resourceVersion: '13327'
  uid: f7c84aea-7917-46b4-a957-2aa424bb775f
spec:
  cluster:
    name: orders
  method: barmanObjectStore
status:
  backupId: 20270108T145247
  backupName: backup-20270108145239
  beginLSN: 0/200000D8
  beginWal: '000000040000000000000020'
  destinationPath: s3://backups/scenario-cloudnative-pg/orders/20270108-4fba7e07
  endLSN: 0/20005668
  endWal: '000000040000000000000020'
  endpointURL: http://s3.s3.svc.cluster.local:8333
  instanceID:
    podName: orders-2
    sessionID: c3e10a16-75c6-4ce4-9eed-6393fd32c301
  majorVersion: 15
  method: barmanObjectStore
  phase: completed
  reconciliationStartedAt: '2027-01-08T14:52:38Z'
  reconciliationTerminatedAt: '2027-01-08T14:53:41Z'
  s3Credentials:
    accessKeyId:
      key: AWS_ACCESS_KEY_ID
      name: backup-credentials
    secretAccessKey:
      key: AWS_SECRET_ACCESS_KEY
      name: backup-credentials
  serverName: orders
  startedAt: '2027-01-08T14:52:48Z'
  stoppedAt: '2027-01-08T14:53:02Z'
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  annotations:
    firebreak.dev/backup-injected: '{"added":["/spec/backup"],"copiedStamp":"20270108-5e87f9eb","generation":1,"policy":"scenario-cloudnative-pg","spec":{"backup":{"barmanObjectStore":{"destinationPath":"s3://backups/scenario-cloudnative-pg/orders/20270108-4fba7e07","endpointURL":"http://s3.s3.svc.cluster.local:8333","s3Credentials":{"accessKeyId":{"key":"AWS_ACCESS_KEY_ID","name":"backup-credentials"},"secretAccessKey":{"key":"AWS_SECRET_ACCESS_KEY","name":"backup-credentials"}}},"retentionPolicy":"7d"}},"stamp":"20270108-4fba7e07"}'
    firebreak.dev/undeleted-from: e28320f8-7a28-4efe-a5c0-9178dea7d4aa
  creationTimestamp: '2027-01-08T14:52:05Z'
  generation: 1
  name: orders
  namespace: scenario-cloudnative-pg
  resourceVersion: '13965'
  uid: e0af04ca-a248-44fa-bc76-7f993b36cca8
spec:
  affinity:
    podAntiAffinityType: preferred
  backup:
    barmanObjectStore:
      destinationPath: s3://backups/scenario-cloudnative-pg/orders/20270108-4fba7e07
      endpointURL: http://s3.s3.svc.cluster.local:8333
      s3Credentials:
        accessKeyId:
          key: AWS_ACCESS_KEY_ID
          name: backup-credentials
        secretAccessKey:
          key: AWS_SECRET_ACCESS_KEY
          name: backup-credentials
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
  maxSyncReplicas: 0
  minSyncReplicas: 0
  monitoring:
    customQueriesConfigMap:
    - key: queries
      name: cnpg-default-monitoring
    disableDefaultQueries: false
    enablePodMonitor: false
  postgresGID: 26
  postgresUID: 26
  postgresql:
    parameters:
      archive_mode: 'on'
      archive_timeout: 5min
      dynamic_shared_memory_type: posix
      full_page_writes: 'on'
      log_destination: csvlog
      log_directory: /controller/log
      log_filename: postgres
      log_rotation_age: '0'
      log_rotation_size: '0'
      log_truncate_on_rotation: 'false'
      logging_collector: 'on'
      max_parallel_workers: '32'
      max_replication_slots: '32'
      max_worker_processes: '32'
      shared_memory_type: mmap
      shared_preload_libraries: ''
      ssl_max_protocol_version: TLSv1.3
      ssl_min_protocol_version: TLSv1.3
      wal_keep_size: 512MB
      wal_level: logical
      wal_log_hints: 'on'
      wal_receiver_timeout: 5s
      wal_sender_timeout: 5s
      work_mem: 8MB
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
    readiness:
      type: streaming
  replicationSlots:
    highAvailability:
      enabled: true
      slotPrefix: _cnpg_
    synchronizeReplicas:
      enabled: true
    updateInterval: 30
  resources:
    requests:
      cpu: 20m
  smartShutdownTimeout: 5
  startDelay: 3600
  stopDelay: 1800
  storage:
    resizeInUseVolumes: true
    size: 1Gi
    storageClass: scenario-cloudnative-pg
  switchoverDelay: 3600
status:
  availableArchitectures:
  - goArch: amd64
    hash: 086813e1b1b2918adbe2d560b8248422c1e7d1d5e422b01e8fabab8ef51debc2
  certificates:
    clientCASecret: orders-ca
    expirations:
      orders-ca: 2027-04-08 14:47:05 +0000 UTC
      orders-replication: 2027-04-08 14:47:05 +0000 UTC
      orders-server: 2027-04-08 14:47:05 +0000 UTC
    replicationTLSSecret: orders-replication
    serverAltDNSNames:
    - orders-rw
    - orders-rw.scenario-cloudnative-pg
    - orders-rw.scenario-cloudnative-pg.svc
    - orders-rw.scenario-cloudnative-pg.svc.cluster.local
    - orders-r
    - orders-r.scenario-cloudnative-pg
    - orders-r.scenario-cloudnative-pg.svc
    - orders-r.scenario-cloudnative-pg.svc.cluster.local
    - orders-ro
    - orders-ro.scenario-cloudnative-pg
    - orders-ro.scenario-cloudnative-pg.svc
    - orders-ro.scenario-cloudnative-pg.svc.cluster.local
    serverCASecret: orders-ca
    serverTLSSecret: orders-server
  cloudNativePGCommitHash: none
  cloudNativePGOperatorHash: 086813e1b1b2918adbe2d560b8248422c1e7d1d5e422b01e8fabab8ef51debc2
  conditions:
  - lastTransitionTime: '2027-01-08T14:52:05Z'
    message: Cluster has been bootstrapped
    reason: BootstrapCompleted
    status: 'True'
    type: Initialized
  - lastTransitionTime: '2027-01-08T14:52:31Z'
    message: A single, unique system ID was found across reporting instances.
    reason: Unique
    status: 'True'
    type: ConsistentSystemID
  - lastTransitionTime: '2027-01-08T14:55:47Z'
    message: Cluster is Ready
    reason: ClusterIsReady
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-08T14:54:13Z'
    message: Backup was successful
    reason: LastBackupSucceeded
    status: 'True'
    type: LastBackupSucceeded
  - lastTransitionTime: '2027-01-08T14:52:45Z'
    message: Continuous archiving is working
    reason: ContinuousArchivingSuccess
    status: 'True'
    type: ContinuousArchiving
  configMapResourceVersion:
    metrics:
      cnpg-default-monitoring: '12767'
  currentPrimary: orders-2
  currentPrimaryTimestamp: '2027-01-08T14:52:27.373781Z'
  firstRecoverabilityPoint: '2027-01-08T14:53:02Z'
  firstRecoverabilityPointByMethod:
    barmanObjectStore: '2027-01-08T14:53:02Z'
  healthyPVC:
  - orders-1
  - orders-2
  - orders-3
  image: postgresql:15.14
  instanceNames:
  - orders-1
  - orders-2
  - orders-3
  instances: 3
  instancesReportedState:
    orders-1:
      ip: 10.244.0.59
      isPrimary: false
      timeLineID: 4
    orders-2:
      ip: 10.244.0.57
      isPrimary: true
      timeLineID: 4
    orders-3:
      ip: 10.244.0.63
      isPrimary: false
      timeLineID: 4
  instancesStatus:
    healthy:
    - orders-1
    - orders-2
    - orders-3
  lastSuccessfulBackup: '2027-01-08T14:54:06Z'
  lastSuccessfulBackupByMethod:
    barmanObjectStore: '2027-01-08T14:54:06Z'
  managedRolesStatus: {}
  operatorCertificateFingerprint: 63d5e6d5ae1d6706dcf5641d6254203c2416a43b36e279929bb8163cb8797505
  pgDataImageInfo:
    image: postgresql:15.14
    majorVersion: 15
  phase: Cluster in healthy state
  poolerIntegrations:
    pgBouncerIntegration: {}
  pvcCount: 3
  readService: orders-r
  readyInstances: 3
  secretsResourceVersion:
    applicationSecretVersion: '7169'
    clientCaSecretVersion: '12731'
    replicationSecretVersion: '12734'
    serverCaSecretVersion: '12731'
    serverSecretVersion: '12732'
  selector: cnpg.io/cluster=orders,cnpg.io/podRole=instance
  switchReplicaClusterStatus: {}
  systemID: '7728434217716969492'
  targetPrimary: orders-2
  timelineID: 4
  topology:
    instances:
      orders-1: {}
      orders-2: {}
      orders-3: {}
    nodesUsed: 1
    successfullyExtracted: true
  writeService: orders-rw
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  annotations:
    firebreak.dev/written: '{"backupOwnerReference":"cluster","cluster":{"name":"orders"},"immediate":true,"method":"barmanObjectStore","schedule":"0 0 1 * * *"}'
  creationTimestamp: '2027-01-08T14:52:05Z'
  generation: 1
  labels:
    app.kubernetes.io/managed-by: firebreak
  name: orders-fb-daily
  namespace: scenario-cloudnative-pg
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    blockOwnerDeletion: false
    controller: false
    kind: Cluster
    name: orders
    uid: e0af04ca-a248-44fa-bc76-7f993b36cca8
  resourceVersion: '12726'
  uid: 909fecf2-9bf4-4f56-956e-0609969489ca
spec:
  backupOwnerReference: cluster
  cluster:
    name: orders
  immediate: true
  method: barmanObjectStore
  schedule: 0 0 1 * * *
status:
  lastCheckTime: '2027-01-08T14:52:05Z'
  lastScheduleTime: '2027-01-08T14:52:05Z'
  nextScheduleTime: '2027-01-09T01:00:00Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    firebreak.dev/database: none
  creationTimestamp: '2027-01-08T13:53:07Z'
  generation: 1
  name: client
  namespace: scenario-cloudnative-pg
  resourceVersion: '1531'
  uid: 773f3111-cbb8-4efd-877e-0650fafe28cb
spec:
  containers:
  - command:
    - python3
    - /pods/writer.py
    - postgres
    - orders-rw
    - '941638600'
    env:
    - name: PGUSER
      value: app
    - name: PGDATABASE
      value: app
    - name: PGPASSWORD
      valueFrom:
        secretKeyRef:
          key: password
          name: orders-app
    image: postgres:e2e
    imagePullPolicy: IfNotPresent
    name: client
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /pods
      name: pods
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 0
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - configMap:
      defaultMode: 420
      name: pods
    name: pods
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T13:53:08Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T13:53:07Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T13:53:08Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T13:53:08Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T13:53:07Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: library/postgres:e2e
    lastState: {}
    name: client
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T13:53:08Z'
    volumeMounts:
    - mountPath: /pods
      name: pods
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.12
  qosClass: BestEffort
  startTime: '2027-01-08T13:53:07Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    cnpg.io/nodeSerial: '1'
    cnpg.io/operatorVersion: 1.30.0
    cnpg.io/podEnvHash: 7d94b59577
    cnpg.io/podSpec: '{"volumes":[{"name":"pgdata","persistentVolumeClaim":{"claimName":"orders-1"}},{"name":"scratch-data","emptyDir":{}},{"name":"shm","emptyDir":{"medium":"Memory"}}],"initContainers":[{"name":"bootstrap-controller","image":"cloudnative-pg/cloudnative-pg:1.30.0","command":["/manager","bootstrap","/controller/manager","--log-level=info"],"resources":{"requests":{"cpu":"20m"}},"volumeMounts":[{"name":"pgdata","mountPath":"/var/lib/postgresql/data"},{"name":"scratch-data","mountPath":"/run"},{"name":"scratch-data","mountPath":"/controller"},{"name":"shm","mountPath":"/dev/shm"}],"securityContext":{"capabilities":{"drop":["ALL"]},"privileged":false,"runAsNonRoot":true,"readOnlyRootFilesystem":true,"allowPrivilegeEscalation":false,"seccompProfile":{"type":"RuntimeDefault"}}}],"containers":[{"name":"postgres","image":"postgresql:15.14","command":["/controller/manager","instance","run","--status-port-tls","--log-level=info"],"ports":[{"name":"postgresql","containerPort":5432,"protocol":"TCP"},{"name":"metrics","containerPort":9187,"protocol":"TCP"},{"name":"status","containerPort":8000,"protocol":"TCP"}],"env":[{"name":"PGDATA","value":"/var/lib/postgresql/data/pgdata"},{"name":"POD_NAME","value":"orders-1"},{"name":"NAMESPACE","value":"scenario-cloudnative-pg"},{"name":"CLUSTER_NAME","value":"orders"},{"name":"PSQL_HISTORY","value":"/controller/tmp/.psql_history"},{"name":"PGPORT","value":"5432"},{"name":"PGHOST","value":"/controller/run"},{"name":"TMPDIR","value":"/controller/tmp"}],"resources":{"requests":{"cpu":"20m"}},"volumeMounts":[{"name":"pgdata","mountPath":"/var/lib/postgresql/data"},{"name":"scratch-data","mountPath":"/run"},{"name":"scratch-data","mountPath":"/controller"},{"name":"shm","mountPath":"/dev/shm"}],"livenessProbe":{"httpGet":{"path":"/healthz","port":8000,"scheme":"HTTPS"},"timeoutSeconds":5,"periodSeconds":10},"readinessProbe":{"httpGet":{"path":"/readyz","port":8000,"scheme":"HTTPS"},"timeoutSeconds":5,"periodSeconds":10},"startupProbe":{"httpGet":{"path":"/startupz","port":8000,"scheme":"HTTPS"},"timeoutSeconds":5,"periodSeconds":10,"failureThreshold":360},"securityContext":{"capabilities":{"drop":["ALL"]},"privileged":false,"runAsNonRoot":true,"readOnlyRootFilesystem":true,"allowPrivilegeEscalation":false,"seccompProfile":{"type":"RuntimeDefault"}}}],"terminationGracePeriodSeconds":1800,"serviceAccountName":"orders","securityContext":{"runAsUser":26,"runAsGroup":26,"runAsNonRoot":true,"fsGroup":26,"seccompProfile":{"type":"RuntimeDefault"}},"hostname":"orders-1","affinity":{"podAntiAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":[{"weight":100,"podAffinityTerm":{"labelSelector":{"matchExpressions":[{"key":"cnpg.io/cluster","operator":"In","values":["orders"]},{"key":"cnpg.io/podRole","operator":"In","values":["instance"]}]},"topologyKey":"kubernetes.io/hostname"}}]}}}'
  creationTimestamp: '2027-01-08T14:52:50Z'
  generation: 1
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    app.kubernetes.io/version: '15'
    cnpg.io/cluster: orders
    cnpg.io/instanceName: orders-1
    cnpg.io/instanceRole: replica
    cnpg.io/podRole: instance
    role: replica
  name: orders-1
  namespace: scenario-cloudnative-pg
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    blockOwnerDeletion: true
    controller: true
    kind: Cluster
    name: orders
    uid: e0af04ca-a248-44fa-bc76-7f993b36cca8
  resourceVersion: '13167'
  uid: 91d61799-0230-41c4-9282-c38797becf48
spec:
  affinity:
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - podAffinityTerm:
          labelSelector:
            matchExpressions:
            - key: cnpg.io/cluster
              operator: In
              values:
              - orders
            - key: cnpg.io/podRole
              operator: In
              values:
              - instance
          topologyKey: kubernetes.io/hostname
        weight: 100
  containers:
  - command:
    - /controller/manager
    - instance
    - run
    - --status-port-tls
    - --log-level=info
    env:
    - name: PGDATA
      value: /var/lib/postgresql/data/pgdata
    - name: POD_NAME
      value: orders-1
    - name: NAMESPACE
      value: scenario-cloudnative-pg
    - name: CLUSTER_NAME
      value: orders
    - name: PSQL_HISTORY
      value: /controller/tmp/.psql_history
    - name: PGPORT
      value: '5432'
    - name: PGHOST
      value: /controller/run
    - name: TMPDIR
      value: /controller/tmp
    image: postgresql:15.14
    imagePullPolicy: IfNotPresent
    livenessProbe:
      failureThreshold: 3
      httpGet:
        path: /healthz
        port: 8000
        scheme: HTTPS
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    name: postgres
    ports:
    - containerPort: 5432
      name: postgresql
      protocol: TCP
    - containerPort: 9187
      name: metrics
      protocol: TCP
    - containerPort: 8000
      name: status
      protocol: TCP
    readinessProbe:
      failureThreshold: 3
      httpGet:
        path: /readyz
        port: 8000
        scheme: HTTPS
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    resources:
      requests:
        cpu: 20m
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
    startupProbe:
      failureThreshold: 360
      httpGet:
        path: /startupz
        port: 8000
        scheme: HTTPS
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/lib/postgresql/data
      name: pgdata
    - mountPath: /run
      name: scratch-data
    - mountPath: /controller
      name: scratch-data
    - mountPath: /dev/shm
      name: shm
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: orders-1
  initContainers:
  - command:
    - /manager
    - bootstrap
    - /controller/manager
    - --log-level=info
    image: cloudnative-pg/cloudnative-pg:1.30.0
    imagePullPolicy: IfNotPresent
    name: bootstrap-controller
    resources:
      requests:
        cpu: 20m
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/lib/postgresql/data
      name: pgdata
    - mountPath: /run
      name: scratch-data
    - mountPath: /controller
      name: scratch-data
    - mountPath: /dev/shm
      name: shm
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext:
    fsGroup: 26
    runAsGroup: 26
    runAsNonRoot: true
    runAsUser: 26
    seccompProfile:
      type: RuntimeDefault
  serviceAccount: orders
  serviceAccountName: orders
  terminationGracePeriodSeconds: 1800
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: pgdata
    persistentVolumeClaim:
      claimName: orders-1
  - emptyDir: {}
    name: scratch-data
  - emptyDir:
      medium: Memory
    name: shm
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:52:53Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:52:55Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:53:21Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:53:21Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:52:50Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: library/postgresql:15.14
    lastState: {}
    name: postgres
    ready: true
    resources:
      requests:
        cpu: 20m
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T14:52:55Z'
    volumeMounts:
    - mountPath: /var/lib/postgresql/data
      name: pgdata
    - mountPath: /run
      name: scratch-data
    - mountPath: /controller
      name: scratch-data
    - mountPath: /dev/shm
      name: shm
  hostIP: 10.244.0.1
  initContainerStatuses:
  - image: cloudnative-pg/cloudnative-pg:1.30.0
    lastState: {}
    name: bootstrap-controller
    ready: true
    resources:
      requests:
        cpu: 20m
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:52:54Z'
        reason: Completed
        startedAt: '2027-01-08T14:52:52Z'
    volumeMounts:
    - mountPath: /var/lib/postgresql/data
      name: pgdata
    - mountPath: /run
      name: scratch-data
    - mountPath: /controller
      name: scratch-data
    - mountPath: /dev/shm
      name: shm
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.59
  qosClass: Burstable
  startTime: '2027-01-08T14:52:50Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    cnpg.io/nodeSerial: '2'
    cnpg.io/operatorVersion: 1.30.0
    cnpg.io/podEnvHash: 84bdf58796
    cnpg.io/podSpec: '{"volumes":[{"name":"pgdata","persistentVolumeClaim":{"claimName":"orders-2"}},{"name":"scratch-data","emptyDir":{}},{"name":"shm","emptyDir":{"medium":"Memory"}}],"initContainers":[{"name":"bootstrap-controller","image":"cloudnative-pg/cloudnative-pg:1.30.0","command":["/manager","bootstrap","/controller/manager","--log-level=info"],"resources":{"requests":{"cpu":"20m"}},"volumeMounts":[{"name":"pgdata","mountPath":"/var/lib/postgresql/data"},{"name":"scratch-data","mountPath":"/run"},{"name":"scratch-data","mountPath":"/controller"},{"name":"shm","mountPath":"/dev/shm"}],"securityContext":{"capabilities":{"drop":["ALL"]},"privileged":false,"runAsNonRoot":true,"readOnlyRootFilesystem":true,"allowPrivilegeEscalation":false,"seccompProfile":{"type":"RuntimeDefault"}}}],"containers":[{"name":"postgres","image":"postgresql:15.14","command":["/controller/manager","instance","run","--status-port-tls","--log-level=info"],"ports":[{"name":"postgresql","containerPort":5432,"protocol":"TCP"},{"name":"metrics","containerPort":9187,"protocol":"TCP"},{"name":"status","containerPort":8000,"protocol":"TCP"}],"env":[{"name":"PGDATA","value":"/var/lib/postgresql/data/pgdata"},{"name":"POD_NAME","value":"orders-2"},{"name":"NAMESPACE","value":"scenario-cloudnative-pg"},{"name":"CLUSTER_NAME","value":"orders"},{"name":"PSQL_HISTORY","value":"/controller/tmp/.psql_history"},{"name":"PGPORT","value":"5432"},{"name":"PGHOST","value":"/controller/run"},{"name":"TMPDIR","value":"/controller/tmp"}],"resources":{"requests":{"cpu":"20m"}},"volumeMounts":[{"name":"pgdata","mountPath":"/var/lib/postgresql/data"},{"name":"scratch-data","mountPath":"/run"},{"name":"scratch-data","mountPath":"/controller"},{"name":"shm","mountPath":"/dev/shm"}],"livenessProbe":{"httpGet":{"path":"/healthz","port":8000,"scheme":"HTTPS"},"timeoutSeconds":5,"periodSeconds":10},"readinessProbe":{"httpGet":{"path":"/readyz","port":8000,"scheme":"HTTPS"},"timeoutSeconds":5,"periodSeconds":10},"startupProbe":{"httpGet":{"path":"/startupz","port":8000,"scheme":"HTTPS"},"timeoutSeconds":5,"periodSeconds":10,"failureThreshold":360},"securityContext":{"capabilities":{"drop":["ALL"]},"privileged":false,"runAsNonRoot":true,"readOnlyRootFilesystem":true,"allowPrivilegeEscalation":false,"seccompProfile":{"type":"RuntimeDefault"}}}],"terminationGracePeriodSeconds":1800,"serviceAccountName":"orders","securityContext":{"runAsUser":26,"runAsGroup":26,"runAsNonRoot":true,"fsGroup":26,"seccompProfile":{"type":"RuntimeDefault"}},"hostname":"orders-2","affinity":{"podAntiAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":[{"weight":100,"podAffinityTerm":{"labelSelector":{"matchExpressions":[{"key":"cnpg.io/cluster","operator":"In","values":["orders"]},{"key":"cnpg.io/podRole","operator":"In","values":["instance"]}]},"topologyKey":"kubernetes.io/hostname"}}]}}}'
  creationTimestamp: '2027-01-08T14:52:06Z'
  generation: 1
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    app.kubernetes.io/version: '15'
    cnpg.io/cluster: orders
    cnpg.io/instanceName: orders-2
    cnpg.io/instanceRole: primary
    cnpg.io/podRole: instance
    role: primary
  name: orders-2
  namespace: scenario-cloudnative-pg
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    blockOwnerDeletion: true
    controller: true
    kind: Cluster
    name: orders
    uid: e0af04ca-a248-44fa-bc76-7f993b36cca8
  resourceVersion: '12925'
  uid: da04aa25-f070-451e-a4f3-b846ae5caff1
spec:
  affinity:
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - podAffinityTerm:
          labelSelector:
            matchExpressions:
            - key: cnpg.io/cluster
              operator: In
              values:
              - orders
            - key: cnpg.io/podRole
              operator: In
              values:
              - instance
          topologyKey: kubernetes.io/hostname
        weight: 100
  containers:
  - command:
    - /controller/manager
    - instance
    - run
    - --status-port-tls
    - --log-level=info
    env:
    - name: PGDATA
      value: /var/lib/postgresql/data/pgdata
    - name: POD_NAME
      value: orders-2
    - name: NAMESPACE
      value: scenario-cloudnative-pg
    - name: CLUSTER_NAME
      value: orders
    - name: PSQL_HISTORY
      value: /controller/tmp/.psql_history
    - name: PGPORT
      value: '5432'
    - name: PGHOST
      value: /controller/run
    - name: TMPDIR
      value: /controller/tmp
    image: postgresql:15.14
    imagePullPolicy: IfNotPresent
    livenessProbe:
      failureThreshold: 3
      httpGet:
        path: /healthz
        port: 8000
        scheme: HTTPS
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    name: postgres
    ports:
    - containerPort: 5432
      name: postgresql
      protocol: TCP
    - containerPort: 9187
      name: metrics
      protocol: TCP
    - containerPort: 8000
      name: status
      protocol: TCP
    readinessProbe:
      failureThreshold: 3
      httpGet:
        path: /readyz
        port: 8000
        scheme: HTTPS
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    resources:
      requests:
        cpu: 20m
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
    startupProbe:
      failureThreshold: 360
      httpGet:
        path: /startupz
        port: 8000
        scheme: HTTPS
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/lib/postgresql/data
      name: pgdata
    - mountPath: /run
      name: scratch-data
    - mountPath: /controller
      name: scratch-data
    - mountPath: /dev/shm
      name: shm
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: orders-2
  initContainers:
  - command:
    - /manager
    - bootstrap
    - /controller/manager
    - --log-level=info
    image: cloudnative-pg/cloudnative-pg:1.30.0
    imagePullPolicy: IfNotPresent
    name: bootstrap-controller
    resources:
      requests:
        cpu: 20m
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/lib/postgresql/data
      name: pgdata
    - mountPath: /run
      name: scratch-data
    - mountPath: /controller
      name: scratch-data
    - mountPath: /dev/shm
      name: shm
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext:
    fsGroup: 26
    runAsGroup: 26
    runAsNonRoot: true
    runAsUser: 26
    seccompProfile:
      type: RuntimeDefault
  serviceAccount: orders
  serviceAccountName: orders
  terminationGracePeriodSeconds: 1800
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: pgdata
    persistentVolumeClaim:
      claimName: orders-2
  - emptyDir: {}
    name: scratch-data
  - emptyDir:
      medium: Memory
    name: shm
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:52:20Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:52:21Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:52:29Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:52:29Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:52:18Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: library/postgresql:15.14
    lastState: {}
    name: postgres
    ready: true
    resources:
      requests:
        cpu: 20m
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T14:52:22Z'
    volumeMounts:
    - mountPath: /var/lib/postgresql/data
      name: pgdata
    - mountPath: /run
      name: scratch-data
    - mountPath: /controller
      name: scratch-data
    - mountPath: /dev/shm
      name: shm
  hostIP: 10.244.0.1
  initContainerStatuses:
  - image: cloudnative-pg/cloudnative-pg:1.30.0
    lastState: {}
    name: bootstrap-controller
    ready: true
    resources:
      requests:
        cpu: 20m
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:52:20Z'
        reason: Completed
        startedAt: '2027-01-08T14:52:19Z'
    volumeMounts:
    - mountPath: /var/lib/postgresql/data
      name: pgdata
    - mountPath: /run
      name: scratch-data
    - mountPath: /controller
      name: scratch-data
    - mountPath: /dev/shm
      name: shm
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.57
  qosClass: Burstable
  startTime: '2027-01-08T14:52:18Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    cnpg.io/nodeSerial: '3'
    cnpg.io/operatorVersion: 1.30.0
    cnpg.io/podEnvHash: b89985f5f
    cnpg.io/podSpec: '{"volumes":[{"name":"pgdata","persistentVolumeClaim":{"claimName":"orders-3"}},{"name":"scratch-data","emptyDir":{}},{"name":"shm","emptyDir":{"medium":"Memory"}}],"initContainers":[{"name":"bootstrap-controller","image":"cloudnative-pg/cloudnative-pg:1.30.0","command":["/manager","bootstrap","/controller/manager","--log-level=info"],"resources":{"requests":{"cpu":"20m"}},"volumeMounts":[{"name":"pgdata","mountPath":"/var/lib/postgresql/data"},{"name":"scratch-data","mountPath":"/run"},{"name":"scratch-data","mountPath":"/controller"},{"name":"shm","mountPath":"/dev/shm"}],"securityContext":{"capabilities":{"drop":["ALL"]},"privileged":false,"runAsNonRoot":true,"readOnlyRootFilesystem":true,"allowPrivilegeEscalation":false,"seccompProfile":{"type":"RuntimeDefault"}}}],"containers":[{"name":"postgres","image":"postgresql:15.14","command":["/controller/manager","instance","run","--status-port-tls","--log-level=info"],"ports":[{"name":"postgresql","containerPort":5432,"protocol":"TCP"},{"name":"metrics","containerPort":9187,"protocol":"TCP"},{"name":"status","containerPort":8000,"protocol":"TCP"}],"env":[{"name":"PGDATA","value":"/var/lib/postgresql/data/pgdata"},{"name":"POD_NAME","value":"orders-3"},{"name":"NAMESPACE","value":"scenario-cloudnative-pg"},{"name":"CLUSTER_NAME","value":"orders"},{"name":"PSQL_HISTORY","value":"/controller/tmp/.psql_history"},{"name":"PGPORT","value":"5432"},{"name":"PGHOST","value":"/controller/run"},{"name":"TMPDIR","value":"/controller/tmp"}],"resources":{"requests":{"cpu":"20m"}},"volumeMounts":[{"name":"pgdata","mountPath":"/var/lib/postgresql/data"},{"name":"scratch-data","mountPath":"/run"},{"name":"scratch-data","mountPath":"/controller"},{"name":"shm","mountPath":"/dev/shm"}],"livenessProbe":{"httpGet":{"path":"/healthz","port":8000,"scheme":"HTTPS"},"timeoutSeconds":5,"periodSeconds":10},"readinessProbe":{"httpGet":{"path":"/readyz","port":8000,"scheme":"HTTPS"},"timeoutSeconds":5,"periodSeconds":10},"startupProbe":{"httpGet":{"path":"/startupz","port":8000,"scheme":"HTTPS"},"timeoutSeconds":5,"periodSeconds":10,"failureThreshold":360},"securityContext":{"capabilities":{"drop":["ALL"]},"privileged":false,"runAsNonRoot":true,"readOnlyRootFilesystem":true,"allowPrivilegeEscalation":false,"seccompProfile":{"type":"RuntimeDefault"}}}],"terminationGracePeriodSeconds":1800,"serviceAccountName":"orders","securityContext":{"runAsUser":26,"runAsGroup":26,"runAsNonRoot":true,"fsGroup":26,"seccompProfile":{"type":"RuntimeDefault"}},"hostname":"orders-3","affinity":{"podAntiAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":[{"weight":100,"podAffinityTerm":{"labelSelector":{"matchExpressions":[{"key":"cnpg.io/cluster","operator":"In","values":["orders"]},{"key":"cnpg.io/podRole","operator":"In","values":["instance"]}]},"topologyKey":"kubernetes.io/hostname"}}]}}}'
  creationTimestamp: '2027-01-08T14:54:53Z'
  generation: 1
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    app.kubernetes.io/version: '15'
    cnpg.io/cluster: orders
    cnpg.io/instanceName: orders-3
    cnpg.io/instanceRole: replica
    cnpg.io/podRole: instance
    role: replica
  name: orders-3
  namespace: scenario-cloudnative-pg
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    blockOwnerDeletion: true
    controller: true
    kind: Cluster
    name: orders
    uid: e0af04ca-a248-44fa-bc76-7f993b36cca8
  resourceVersion: '13929'
  uid: f5a53ef9-3466-413a-acd2-412062f1f3bf
spec:
  affinity:
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - podAffinityTerm:
          labelSelector:
            matchExpressions:
            - key: cnpg.io/cluster
              operator: In
              values:
              - orders
            - key: cnpg.io/podRole
              operator: In
              values:
              - instance
          topologyKey: kubernetes.io/hostname
        weight: 100
  containers:
  - command:
    - /controller/manager
    - instance
    - run
    - --status-port-tls
    - --log-level=info
    env:
    - name: PGDATA
      value: /var/lib/postgresql/data/pgdata
    - name: POD_NAME
      value: orders-3
    - name: NAMESPACE
      value: scenario-cloudnative-pg
    - name: CLUSTER_NAME
      value: orders
    - name: PSQL_HISTORY
      value: /controller/tmp/.psql_history
    - name: PGPORT
      value: '5432'
    - name: PGHOST
      value: /controller/run
    - name: TMPDIR
      value: /controller/tmp
    image: postgresql:15.14
    imagePullPolicy: IfNotPresent
    livenessProbe:
      failureThreshold: 3
      httpGet:
        path: /healthz
        port: 8000
        scheme: HTTPS
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    name: postgres
    ports:
    - containerPort: 5432
      name: postgresql
      protocol: TCP
    - containerPort: 9187
      name: metrics
      protocol: TCP
    - containerPort: 8000
      name: status
      protocol: TCP
    readinessProbe:
      failureThreshold: 3
      httpGet:
        path: /readyz
        port: 8000
        scheme: HTTPS
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    resources:
      requests:
        cpu: 20m
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
    startupProbe:
      failureThreshold: 360
      httpGet:
        path: /startupz
        port: 8000
        scheme: HTTPS
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/lib/postgresql/data
      name: pgdata
    - mountPath: /run
      name: scratch-data
    - mountPath: /controller
      name: scratch-data
    - mountPath: /dev/shm
      name: shm
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: orders-3
  initContainers:
  - command:
    - /manager
    - bootstrap
    - /controller/manager
    - --log-level=info
    image: cloudnative-pg/cloudnative-pg:1.30.0
    imagePullPolicy: IfNotPresent
    name: bootstrap-controller
    resources:
      requests:
        cpu: 20m
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/lib/postgresql/data
      name: pgdata
    - mountPath: /run
      name: scratch-data
    - mountPath: /controller
      name: scratch-data
    - mountPath: /dev/shm
      name: shm
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext:
    fsGroup: 26
    runAsGroup: 26
    runAsNonRoot: true
    runAsUser: 26
    seccompProfile:
      type: RuntimeDefault
  serviceAccount: orders
  serviceAccountName: orders
  terminationGracePeriodSeconds: 1800
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: pgdata
    persistentVolumeClaim:
      claimName: orders-3
  - emptyDir: {}
    name: scratch-data
  - emptyDir:
      medium: Memory
    name: shm
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:54:58Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:55:00Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:55:44Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:55:44Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:54:53Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: library/postgresql:15.14
    lastState: {}
    name: postgres
    ready: true
    resources:
      requests:
        cpu: 20m
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T14:55:01Z'
    volumeMounts:
    - mountPath: /var/lib/postgresql/data
      name: pgdata
    - mountPath: /run
      name: scratch-data
    - mountPath: /controller
      name: scratch-data
    - mountPath: /dev/shm
      name: shm
  hostIP: 10.244.0.1
  initContainerStatuses:
  - image: cloudnative-pg/cloudnative-pg:1.30.0
    lastState: {}
    name: bootstrap-controller
    ready: true
    resources:
      requests:
        cpu: 20m
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:54:59Z'
        reason: Completed
        startedAt: '2027-01-08T14:54:57Z'
    volumeMounts:
    - mountPath: /var/lib/postgresql/data
      name: pgdata
    - mountPath: /run
      name: scratch-data
    - mountPath: /controller
      name: scratch-data
    - mountPath: /dev/shm
      name: shm
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.63
  qosClass: Burstable
  startTime: '2027-01-08T14:54:53Z'
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    cnpg.io/nodeSerial: '1'
    cnpg.io/operatorVersion: 1.30.0
    cnpg.io/pvcStatus: ready
    pv.kubernetes.io/bind-completed: 'yes'
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T14:52:32Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    cnpg.io/cluster: orders
    cnpg.io/instanceName: orders-1
    cnpg.io/instanceRole: replica
    cnpg.io/pvcRole: PG_DATA
    role: replica
  name: orders-1
  namespace: scenario-cloudnative-pg
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: orders
    uid: e0af04ca-a248-44fa-bc76-7f993b36cca8
  resourceVersion: '13034'
  uid: fbc72fc0-4a3b-4caa-ba21-d50fd5577b3a
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-cloudnative-pg
  volumeMode: Filesystem
  volumeName: scenario-cloudnative-pg-9
status:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  phase: Bound
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    cnpg.io/nodeSerial: '2'
    cnpg.io/operatorVersion: 1.30.0
    cnpg.io/pvcStatus: ready
    firebreak.dev/rebound: 'true'
    firebreak.dev/undeleted-from: e28320f8-7a28-4efe-a5c0-9178dea7d4aa
    pv.kubernetes.io/bind-completed: 'yes'
  creationTimestamp: '2027-01-08T14:52:04Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    cnpg.io/cluster: orders
    cnpg.io/instanceName: orders-2
    cnpg.io/instanceRole: primary
    cnpg.io/pvcRole: PG_DATA
    firebreak.dev/volume-created: '1799416271'
    role: primary
  name: orders-2
  namespace: scenario-cloudnative-pg
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: orders
    uid: e0af04ca-a248-44fa-bc76-7f993b36cca8
  resourceVersion: '12728'
  uid: 13f2e53b-a09d-4982-90e8-8a05d30d3865
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-cloudnative-pg
  volumeMode: Filesystem
  volumeName: scenario-cloudnative-pg-19
status:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  phase: Bound
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    cnpg.io/nodeSerial: '3'
    cnpg.io/operatorVersion: 1.30.0
    cnpg.io/pvcStatus: ready
    pv.kubernetes.io/bind-completed: 'yes'
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T14:53:30Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    cnpg.io/cluster: orders
    cnpg.io/instanceName: orders-3
    cnpg.io/instanceRole: replica
    cnpg.io/pvcRole: PG_DATA
    role: replica
  name: orders-3
  namespace: scenario-cloudnative-pg
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: orders
    uid: e0af04ca-a248-44fa-bc76-7f993b36cca8
  resourceVersion: '13615'
  uid: 332d8761-c1ea-41af-956e-565210409877
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-cloudnative-pg
  volumeMode: Filesystem
  volumeName: scenario-cloudnative-pg-4
status:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  phase: Bound
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    cnpg.io/lastAppliedSpec: '{"ports":[{"name":"postgres","protocol":"TCP","port":5432,"targetPort":5432}],"selector":{"cnpg.io/cluster":"orders","cnpg.io/podRole":"instance"},"type":"ClusterIP"}'
    cnpg.io/operatorVersion: 1.30.0
  creationTimestamp: '2027-01-08T14:52:05Z'
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    app.kubernetes.io/version: '15'
    cnpg.io/cluster: orders
  name: orders-r
  namespace: scenario-cloudnative-pg
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: orders
    uid: e0af04ca-a248-44fa-bc76-7f993b36cca8
  resourceVersion: '12738'
  uid: 5ccb4dd6-8472-4eec-ae17-2e05d219b814
spec:
  clusterIP: 10.96.0.215
  clusterIPs:
  - 10.96.0.215
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: postgres
    port: 5432
    protocol: TCP
    targetPort: 5432
  selector:
    cnpg.io/cluster: orders
    cnpg.io/podRole: instance
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    cnpg.io/lastAppliedSpec: '{"ports":[{"name":"postgres","protocol":"TCP","port":5432,"targetPort":5432}],"selector":{"cnpg.io/cluster":"orders","cnpg.io/instanceRole":"replica"},"type":"ClusterIP"}'
    cnpg.io/operatorVersion: 1.30.0
  creationTimestamp: '2027-01-08T14:52:05Z'
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    app.kubernetes.io/version: '15'
    cnpg.io/cluster: orders
  name: orders-ro
  namespace: scenario-cloudnative-pg
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: orders
    uid: e0af04ca-a248-44fa-bc76-7f993b36cca8
  resourceVersion: '12743'
  uid: ee45167e-2aba-4468-82e9-128d99fe782a
spec:
  clusterIP: 10.96.0.102
  clusterIPs:
  - 10.96.0.102
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: postgres
    port: 5432
    protocol: TCP
    targetPort: 5432
  selector:
    cnpg.io/cluster: orders
    cnpg.io/instanceRole: replica
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    cnpg.io/lastAppliedSpec: '{"ports":[{"name":"postgres","protocol":"TCP","port":5432,"targetPort":5432}],"selector":{"cnpg.io/cluster":"orders","cnpg.io/instanceRole":"primary"},"type":"ClusterIP"}'
    cnpg.io/operatorVersion: 1.30.0
  creationTimestamp: '2027-01-08T14:52:05Z'
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    app.kubernetes.io/version: '15'
    cnpg.io/cluster: orders
  name: orders-rw
  namespace: scenario-cloudnative-pg
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: orders
    uid: e0af04ca-a248-44fa-bc76-7f993b36cca8
  resourceVersion: '12747'
  uid: 7c32d106-2c76-4931-9632-76e679b49bb7
spec:
  clusterIP: 10.96.0.116
  clusterIPs:
  - 10.96.0.116
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: postgres
    port: 5432
    protocol: TCP
    targetPort: 5432
  selector:
    cnpg.io/cluster: orders
    cnpg.io/instanceRole: primary
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  annotations:
    cnpg.io/operatorVersion: 1.30.0
  creationTimestamp: '2027-01-08T14:52:06Z'
  generation: 1
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    app.kubernetes.io/version: '15'
    cnpg.io/cluster: orders
  name: orders
  namespace: scenario-cloudnative-pg
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: orders
    uid: e0af04ca-a248-44fa-bc76-7f993b36cca8
  resourceVersion: '13933'
  uid: f3742048-f0aa-4a6d-a25f-30f295bc3e78
spec:
  minAvailable: 1
  selector:
    matchLabels:
      cnpg.io/cluster: orders
      cnpg.io/instanceRole: replica
status:
  conditions:
  - lastTransitionTime: '2027-01-08T14:55:44Z'
    message: ''
    observedGeneration: 1
    reason: SufficientPods
    status: 'True'
    type: DisruptionAllowed
  currentHealthy: 2
  desiredHealthy: 1
  disruptionsAllowed: 1
  expectedPods: 2
  observedGeneration: 1
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  annotations:
    cnpg.io/operatorVersion: 1.30.0
  creationTimestamp: '2027-01-08T14:52:05Z'
  generation: 1
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    app.kubernetes.io/version: '15'
    cnpg.io/cluster: orders
  name: orders-primary
  namespace: scenario-cloudnative-pg
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: orders
    uid: e0af04ca-a248-44fa-bc76-7f993b36cca8
  resourceVersion: '12926'
  uid: d8bb0704-8156-4b06-ace4-2bae0d1a7f0b
spec:
  minAvailable: 1
  selector:
    matchLabels:
      cnpg.io/cluster: orders
      cnpg.io/instanceRole: primary
status:
  conditions:
  - lastTransitionTime: '2027-01-08T14:52:06Z'
    message: ''
    observedGeneration: 1
    reason: InsufficientPods
    status: 'False'
    type: DisruptionAllowed
  currentHealthy: 1
  desiredHealthy: 1
  disruptionsAllowed: 0
  expectedPods: 1
  observedGeneration: 1
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    cnpg.io/operatorVersion: 1.30.0
  creationTimestamp: '2027-01-08T14:52:06Z'
  labels:
    app.kubernetes.io/managed-by: cloudnative-pg
    cnpg.io/reload: 'true'
  name: cnpg-default-monitoring
  namespace: scenario-cloudnative-pg
  resourceVersion: '12767'
  uid: ab6bd135-f4cb-4d67-af07-261d88ac76b7
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T14:55:44Z'
  creationTimestamp: '2027-01-08T14:52:05Z'
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    app.kubernetes.io/version: '15'
    cnpg.io/cluster: orders
    endpoints.kubernetes.io/managed-by: endpoint-controller
  name: orders-r
  namespace: scenario-cloudnative-pg
  resourceVersion: '13934'
  uid: 007a75ff-a916-4298-b93b-e64418e3985f
subsets:
- addresses:
  - ip: 10.244.0.57
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-2
      namespace: scenario-cloudnative-pg
      uid: da04aa25-f070-451e-a4f3-b846ae5caff1
  - ip: 10.244.0.59
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-1
      namespace: scenario-cloudnative-pg
      uid: 91d61799-0230-41c4-9282-c38797becf48
  - ip: 10.244.0.63
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-3
      namespace: scenario-cloudnative-pg
      uid: f5a53ef9-3466-413a-acd2-412062f1f3bf
  ports:
  - name: postgres
    port: 5432
    protocol: TCP
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T14:55:44Z'
  creationTimestamp: '2027-01-08T14:52:05Z'
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    app.kubernetes.io/version: '15'
    cnpg.io/cluster: orders
    endpoints.kubernetes.io/managed-by: endpoint-controller
  name: orders-ro
  namespace: scenario-cloudnative-pg
  resourceVersion: '13932'
  uid: 176e3cd5-7363-4cd7-911a-5ba5444189ed
subsets:
- addresses:
  - ip: 10.244.0.59
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-1
      namespace: scenario-cloudnative-pg
      uid: 91d61799-0230-41c4-9282-c38797becf48
  - ip: 10.244.0.63
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-3
      namespace: scenario-cloudnative-pg
      uid: f5a53ef9-3466-413a-acd2-412062f1f3bf
  ports:
  - name: postgres
    port: 5432
    protocol: TCP
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T14:52:29Z'
  creationTimestamp: '2027-01-08T14:52:05Z'
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    app.kubernetes.io/version: '15'
    cnpg.io/cluster: orders
    endpoints.kubernetes.io/managed-by: endpoint-controller
  name: orders-rw
  namespace: scenario-cloudnative-pg
  resourceVersion: '12927'
  uid: e3e832a4-1e75-4f72-bee8-1f305ee6e631
subsets:
- addresses:
  - ip: 10.244.0.57
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-2
      namespace: scenario-cloudnative-pg
      uid: da04aa25-f070-451e-a4f3-b846ae5caff1
  ports:
  - name: postgres
    port: 5432
    protocol: TCP
