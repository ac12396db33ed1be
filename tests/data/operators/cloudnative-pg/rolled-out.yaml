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
  resourceVersion: '2932'
  uid: 1d18b1dd-14d7-4f26-aae1-c68df2b90236
spec: {}
status:
  conditions:
  - lastHeartbeatTime: '2027-01-08T14:02:35Z'
    lastTransitionTime: '2027-01-08T13:49:29Z'
    message: kubelet has sufficient memory available
    reason: KubeletHasSufficientMemory
    status: 'False'
    type: MemoryPressure
  - lastHeartbeatTime: '2027-01-08T14:02:35Z'
    lastTransitionTime: '2027-01-08T13:49:29Z'
    message: kubelet has no disk pressure
    reason: KubeletHasNoDiskPressure
    status: 'False'
    type: DiskPressure
  - lastHeartbeatTime: '2027-01-08T14:02:35Z'
    lastTransitionTime: '2027-01-08T13:49:29Z'
    message: kubelet has sufficient PID available
    reason: KubeletHasSufficientPID
    status: 'False'
    type: PIDPressure
  - lastHeartbeatTime: '2027-01-08T14:02:35Z'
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
  resourceVersion: '1194'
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
  lastPhaseTransitionTime: '2027-01-08T13:51:50Z'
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
  name: scenario-cloudnative-pg-19
  resourceVersion: '1300'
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
    resourceVersion: '1250'
    uid: 40d5418f-bc54-446b-a82e-622052cd8331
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
  lastPhaseTransitionTime: '2027-01-08T13:52:09Z'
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
  name: scenario-cloudnative-pg-8
  resourceVersion: '1421'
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
  lastPhaseTransitionTime: '2027-01-08T13:52:30Z'
  phase: Bound
---
apiVersion: postgresql.cnpg.io/v1
kind: Backup
metadata:
  annotations:
    cnpg.io/operatorVersion: 1.30.0
  creationTimestamp: '2027-01-08T13:51:54Z'
  generation: 1
  labels:
    cnpg.io/cluster: orders
    cnpg.io/immediateBackup: 'true'
    cnpg.io/scheduled-backup: orders-fb-daily
  name: orders-fb-daily-20270108135154
  namespace: scenario-cloudnative-pg
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: orders
    uid: 7739996c-0c72-4740-a840-99104165ad6f
  resourceVersion: '1469'
  uid: c146a7b2-9cbe-4e6f-8164-ccf6000e3721
spec:
  cluster:
    name: orders
  method: barmanObjectStore
status:
  backupId: 20270108T135226
  backupName: backup-20270108135225
  beginLSN: 0/5000028
  beginWal: '000000010000000000000005'
  destinationPath: s3://backups/scenario-cloudnative-pg/orders/20270108-07228c0d
  endLSN: 0/5000138
  endWal: '000000010000000000000005'
  endpointURL: http://s3.s3.svc.cluster.local:8333
  instanceID:
    ContainerID: containerd://cb9b4fc1e4a948c61ceed47ef765165b08e947d8dd531e226c2caf02756b92f4
    podName: orders-1
    sessionID: 3fbd08dc-3730-4bb0-b7a6-1ccdefc7c7d1
  majorVersion: 15
  method: barmanObjectStore
  phase: completed
  reconciliationStartedAt: '2027-01-08T13:52:24Z'
  reconciliationTerminatedAt: '2027-01-08T13:52:48Z'
  s3Credentials:
    accessKeyId:
      key: AWS_ACCESS_KEY_ID
      name: backup-credentials
    secretAccessKey:
      key: AWS_SECRET_ACCESS_KEY
      name: backup-credentials
  serverName: orders
  startedAt: '2027-01-08T13:52:26Z'
  stoppedAt: '2027-01-08T13:52:33Z'
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  annotations:
    firebreak.dev/backup-injected: '{"added":["/spec/backup"],"generation":1,"policy":"scenario-cloudnative-pg","spec":{"backup":{"barmanObjectStore":{"destinationPath":"s3://backups/scenario-cloudnative-pg/orders/20270108-07228c0d","endpointURL":"http://s3.s3.svc.cluster.local:8333","s3Credentials":{"accessKeyId":{"key":"AWS_ACCESS_KEY_ID","name":"backup-credentials"},"secretAccessKey":{"key":"AWS_SECRET_ACCESS_KEY","name":"backup-credentials"}}},"retentionPolicy":"7d"}},"stamp":"20270108-07228c0d"}'
  creationTimestamp: '2027-01-08T13:51:50Z'
  generation: 3
  name: orders
  namespace: scenario-cloudnative-pg
  resourceVersion: '3041'
  uid: 7739996c-0c72-4740-a840-99104165ad6f
spec:
  affinity:
    podAntiAffinityType: preferred
  backup:
    barmanObjectStore:
      destinationPath: s3://backups/scenario-cloudnative-pg/orders/20270108-07228c0d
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
      orders-ca: 2027-04-08 13:46:50 +0000 UTC
      orders-replication: 2027-04-08 13:46:50 +0000 UTC
      orders-server: 2027-04-08 13:46:50 +0000 UTC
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
  - lastTransitionTime: '2027-01-08T13:51:51Z'
    message: Cluster has been bootstrapped
    reason: BootstrapCompleted
    status: 'True'
    type: Initialized
  - lastTransitionTime: '2027-01-08T13:52:02Z'
    message: A single, unique system ID was found across reporting instances.
    reason: Unique
    status: 'True'
    type: ConsistentSystemID
  - lastTransitionTime: '2027-01-08T14:03:01Z'
    message: Cluster is Ready
    reason: ClusterIsReady
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-08T13:54:17Z'
    message: Continuous archiving is working
    reason: ContinuousArchivingSuccess
    status: 'True'
    type: ContinuousArchiving
  - lastTransitionTime: '2027-01-08T13:52:53Z'
    message: Backup was successful
    reason: LastBackupSucceeded
    status: 'True'
    type: LastBackupSucceeded
  configMapResourceVersion:
    metrics:
      cnpg-default-monitoring: '1130'
  currentPrimary: orders-1
  currentPrimaryTimestamp: '2027-01-08T13:56:05.188282Z'
  firstRecoverabilityPoint: '2027-01-08T13:52:33Z'
  firstRecoverabilityPointByMethod:
    barmanObjectStore: '2027-01-08T13:52:33Z'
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
      ip: 10.244.0.17
      isPrimary: true
      timeLineID: 3
    orders-2:
      ip: 10.244.0.14
      isPrimary: false
      timeLineID: 3
    orders-3:
      ip: 10.244.0.15
      isPrimary: false
      timeLineID: 3
  instancesStatus:
    healthy:
    - orders-1
    - orders-2
    - orders-3
  lastSuccessfulBackup: '2027-01-08T13:52:33Z'
  lastSuccessfulBackupByMethod:
    barmanObjectStore: '2027-01-08T13:52:33Z'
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
    applicationSecretVersion: '1100'
    clientCaSecretVersion: '1097'
    replicationSecretVersion: '1099'
    serverCaSecretVersion: '1097'
    serverSecretVersion: '1098'
  selector: cnpg.io/cluster=orders,cnpg.io/podRole=instance
  switchReplicaClusterStatus: {}
  systemID: '7728434217716969492'
  targetPrimary: orders-1
  targetPrimaryTimestamp: '2027-01-08T13:56:05.637467Z'
  timelineID: 3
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
  creationTimestamp: '2027-01-08T13:51:54Z'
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
    uid: 7739996c-0c72-4740-a840-99104165ad6f
  resourceVersion: '1169'
  uid: ff33c4ce-353f-42f2-ad6a-2dbf3009a479
spec:
  backupOwnerReference: cluster
  cluster:
    name: orders
  immediate: true
  method: barmanObjectStore
  schedule: 0 0 1 * * *
status:
  lastCheckTime: '2027-01-08T13:51:54Z'
  lastScheduleTime: '2027-01-08T13:51:54Z'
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
  creationTimestamp: '2027-01-08T14:02:34Z'
  generation: 1
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    app.kubernetes.io/version: '15'
    cnpg.io/cluster: orders
    cnpg.io/instanceName: orders-1
    cnpg.io/instanceRole: primary
    cnpg.io/podRole: instance
    role: primary
  name: orders-1
  namespace: scenario-cloudnative-pg
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    blockOwnerDeletion: true
    controller: true
    kind: Cluster
    name: orders
    uid: 7739996c-0c72-4740-a840-99104165ad6f
  resourceVersion: '2991'
  uid: 6cab52a2-13bd-49b8-baf8-78502e52a2b4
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
    lastTransitionTime: '2027-01-08T14:02:36Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:02:37Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:02:45Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:02:45Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:02:34Z'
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
        startedAt: '2027-01-08T14:02:37Z'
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
        finishedAt: '2027-01-08T14:02:36Z'
        reason: Completed
        startedAt: '2027-01-08T14:02:35Z'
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
  podIP: 10.244.0.17
  qosClass: Burstable
  startTime: '2027-01-08T14:02:34Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    cnpg.io/nodeSerial: '2'
    cnpg.io/operatorVersion: 1.30.0
    cnpg.io/podEnvHash: 84bdf58796
    cnpg.io/podSpec: '{"volumes":[{"name":"pgdata","persistentVolumeClaim":{"claimName":"orders-2"}},{"name":"scratch-data","emptyDir":{}},{"name":"shm","emptyDir":{"medium":"Memory"}}],"initContainers":[{"name":"bootstrap-controller","image":"cloudnative-pg/cloudnative-pg:1.30.0","command":["/manager","bootstrap","/controller/manager","--log-level=info"],"resources":{"requests":{"cpu":"20m"}},"volumeMounts":[{"name":"pgdata","mountPath":"/var/lib/postgresql/data"},{"name":"scratch-data","mountPath":"/run"},{"name":"scratch-data","mountPath":"/controller"},{"name":"shm","mountPath":"/dev/shm"}],"securityContext":{"capabilities":{"drop":["ALL"]},"privileged":false,"runAsNonRoot":true,"readOnlyRootFilesystem":true,"allowPrivilegeEscalation":false,"seccompProfile":{"type":"RuntimeDefault"}}}],"containers":[{"name":"postgres","image":"postgresql:15.14","command":["/controller/manager","instance","run","--status-port-tls","--log-level=info"],"ports":[{"name":"postgresql","containerPort":5432,"protocol":"TCP"},{"name":"metrics","containerPort":9187,"protocol":"TCP"},{"name":"status","containerPort":8000,"protocol":"TCP"}],"env":[{"name":"PGDATA","value":"/var/lib/postgresql/data/pgdata"},{"name":"POD_NAME","value":"orders-2"},{"name":"NAMESPACE","value":"scenario-cloudnative-pg"},{"name":"CLUSTER_NAME","value":"orders"},{"name":"PSQL_HISTORY","value":"/controller/tmp/.psql_history"},{"name":"PGPORT","value":"5432"},{"name":"PGHOST","value":"/controller/run"},{"name":"TMPDIR","value":"/controller/tmp"}],"resources":{"requests":{"cpu":"20m"}},"volumeMounts":[{"name":"pgdata","mountPath":"/var/lib/postgresql/data"},{"name":"scratch-data","mountPath":"/run"},{"name":"scratch-data","mountPath":"/controller"},{"name":"shm","mountPath":"/dev/shm"}],"livenessProbe":{"httpGet":{"path":"/healthz","port":8000,"scheme":"HTTPS"},"timeoutSeconds":5,"periodSeconds":10},"readinessProbe":{"httpGet":{"path":"/readyz","port":8000,"scheme":"HTTPS"},"timeoutSeconds":5,"periodSeconds":10},"startupProbe":{"httpGet":{"path":"/startupz","port":8000,"scheme":"HTTPS"},"timeoutSeconds":5,"periodSeconds":10,"failureThreshold":360},"securityContext":{"capabilities":{"drop":["ALL"]},"privileged":false,"runAsNonRoot":true,"readOnlyRootFilesystem":true,"allowPrivilegeEscalation":false,"seccompProfile":{"type":"RuntimeDefault"}}}],"terminationGracePeriodSeconds":1800,"serviceAccountName":"orders","securityContext":{"runAsUser":26,"runAsGroup":26,"runAsNonRoot":true,"fsGroup":26,"seccompProfile":{"type":"RuntimeDefault"}},"hostname":"orders-2","affinity":{"podAntiAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":[{"weight":100,"podAffinityTerm":{"labelSelector":{"matchExpressions":[{"key":"cnpg.io/cluster","operator":"In","values":["orders"]},{"key":"cnpg.io/podRole","operator":"In","values":["instance"]}]},"topologyKey":"kubernetes.io/hostname"}}]}}}'
  creationTimestamp: '2027-01-08T14:01:13Z'
  generation: 1
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    app.kubernetes.io/version: '15'
    cnpg.io/cluster: orders
    cnpg.io/instanceName: orders-2
    cnpg.io/instanceRole: replica
    cnpg.io/podRole: instance
    role: replica
  name: orders-2
  namespace: scenario-cloudnative-pg
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    blockOwnerDeletion: true
    controller: true
    kind: Cluster
    name: orders
    uid: 7739996c-0c72-4740-a840-99104165ad6f
  resourceVersion: '3013'
  uid: 66a67cae-83f1-4e45-a310-87f88cf4cbff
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
    lastTransitionTime: '2027-01-08T14:01:15Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:01:17Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:02:54Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:02:54Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:01:13Z'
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
        startedAt: '2027-01-08T14:01:18Z'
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
        finishedAt: '2027-01-08T14:01:16Z'
        reason: Completed
        startedAt: '2027-01-08T14:01:15Z'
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
  podIP: 10.244.0.14
  qosClass: Burstable
  startTime: '2027-01-08T14:01:13Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    cnpg.io/nodeSerial: '3'
    cnpg.io/operatorVersion: 1.30.0
    cnpg.io/podEnvHash: b89985f5f
    cnpg.io/podSpec: '{"volumes":[{"name":"pgdata","persistentVolumeClaim":{"claimName":"orders-3"}},{"name":"scratch-data","emptyDir":{}},{"name":"shm","emptyDir":{"medium":"Memory"}}],"initContainers":[{"name":"bootstrap-controller","image":"cloudnative-pg/cloudnative-pg:1.30.0","command":["/manager","bootstrap","/controller/manager","--log-level=info"],"resources":{"requests":{"cpu":"20m"}},"volumeMounts":[{"name":"pgdata","mountPath":"/var/lib/postgresql/data"},{"name":"scratch-data","mountPath":"/run"},{"name":"scratch-data","mountPath":"/controller"},{"name":"shm","mountPath":"/dev/shm"}],"securityContext":{"capabilities":{"drop":["ALL"]},"privileged":false,"runAsNonRoot":true,"readOnlyRootFilesystem":true,"allowPrivilegeEscalation":false,"seccompProfile":{"type":"RuntimeDefault"}}}],"containers":[{"name":"postgres","image":"postgresql:15.14","command":["/controller/manager","instance","run","--status-port-tls","--log-level=info"],"ports":[{"name":"postgresql","containerPort":5432,"protocol":"TCP"},{"name":"metrics","containerPort":9187,"protocol":"TCP"},{"name":"status","containerPort":8000,"protocol":"TCP"}],"env":[{"name":"PGDATA","value":"/var/lib/postgresql/data/pgdata"},{"name":"POD_NAME","value":"orders-3"},{"name":"NAMESPACE","value":"scenario-cloudnative-pg"},{"name":"CLUSTER_NAME","value":"orders"},{"name":"PSQL_HISTORY","value":"/controller/tmp/.psql_history"},{"name":"PGPORT","value":"5432"},{"name":"PGHOST","value":"/controller/run"},{"name":"TMPDIR","value":"/controller/tmp"}],"resources":{"requests":{"cpu":"20m"}},"volumeMounts":[{"name":"pgdata","mountPath":"/var/lib/postgresql/data"},{"name":"scratch-data","mountPath":"/run"},{"name":"scratch-data","mountPath":"/controller"},{"name":"shm","mountPath":"/dev/shm"}],"livenessProbe":{"httpGet":{"path":"/healthz","port":8000,"scheme":"HTTPS"},"timeoutSeconds":5,"periodSeconds":10},"readinessProbe":{"httpGet":{"path":"/readyz","port":8000,"scheme":"HTTPS"},"timeoutSeconds":5,"periodSeconds":10},"startupProbe":{"httpGet":{"path":"/startupz","port":8000,"scheme":"HTTPS"},"timeoutSeconds":5,"periodSeconds":10,"failureThreshold":360},"securityContext":{"capabilities":{"drop":["ALL"]},"privileged":false,"runAsNonRoot":true,"readOnlyRootFilesystem":true,"allowPrivilegeEscalation":false,"seccompProfile":{"type":"RuntimeDefault"}}}],"terminationGracePeriodSeconds":1800,"serviceAccountName":"orders","securityContext":{"runAsUser":26,"runAsGroup":26,"runAsNonRoot":true,"fsGroup":26,"seccompProfile":{"type":"RuntimeDefault"}},"hostname":"orders-3","affinity":{"podAntiAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":[{"weight":100,"podAffinityTerm":{"labelSelector":{"matchExpressions":[{"key":"cnpg.io/cluster","operator":"In","values":["orders"]},{"key":"cnpg.io/podRole","operator":"In","values":["instance"]}]},"topologyKey":"kubernetes.io/hostname"}}]}}}'
  creationTimestamp: '2027-01-08T14:01:45Z'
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
    uid: 7739996c-0c72-4740-a840-99104165ad6f
  resourceVersion: '3025'
  uid: d99a8dbb-11ed-49b0-9cdb-651046d025ae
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
    lastTransitionTime: '2027-01-08T14:01:48Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:01:49Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:02:56Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:02:56Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:01:45Z'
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
        startedAt: '2027-01-08T14:01:50Z'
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
        finishedAt: '2027-01-08T14:01:48Z'
        reason: Completed
        startedAt: '2027-01-08T14:01:47Z'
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
  podIP: 10.244.0.15
  qosClass: Burstable
  startTime: '2027-01-08T14:01:45Z'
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
  creationTimestamp: '2027-01-08T13:51:50Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    cnpg.io/cluster: orders
    cnpg.io/instanceName: orders-1
    cnpg.io/instanceRole: primary
    cnpg.io/pvcRole: PG_DATA
    role: primary
  name: orders-1
  namespace: scenario-cloudnative-pg
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: orders
    uid: 7739996c-0c72-4740-a840-99104165ad6f
  resourceVersion: '1976'
  uid: b98e0ebd-7763-4072-b369-34494832454a
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-cloudnative-pg
  volumeMode: Filesystem
  volumeName: scenario-cloudnative-pg-0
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
    pv.kubernetes.io/bind-completed: 'yes'
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T13:52:09Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/managed-by: cloudnative-pg
    app.kubernetes.io/name: postgresql
    cnpg.io/cluster: orders
    cnpg.io/instanceName: orders-2
    cnpg.io/instanceRole: replica
    cnpg.io/pvcRole: PG_DATA
    role: replica
  name: orders-2
  namespace: scenario-cloudnative-pg
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: orders
    uid: 7739996c-0c72-4740-a840-99104165ad6f
  resourceVersion: '1977'
  uid: 40d5418f-bc54-446b-a82e-622052cd8331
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
  creationTimestamp: '2027-01-08T13:52:29Z'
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
    uid: 7739996c-0c72-4740-a840-99104165ad6f
  resourceVersion: '1416'
  uid: 998634c9-7082-4877-8322-e9150a912a94
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-cloudnative-pg
  volumeMode: Filesystem
  volumeName: scenario-cloudnative-pg-8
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
  creationTimestamp: '2027-01-08T13:51:50Z'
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
    uid: 7739996c-0c72-4740-a840-99104165ad6f
  resourceVersion: '1102'
  uid: c732d67a-2fba-48b0-969f-e098d707de1a
spec:
  clusterIP: 10.96.0.157
  clusterIPs:
  - 10.96.0.157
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
  creationTimestamp: '2027-01-08T13:51:50Z'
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
    uid: 7739996c-0c72-4740-a840-99104165ad6f
  resourceVersion: '1106'
  uid: 9654a49b-f541-4813-a468-a07fe1b64b6e
spec:
  clusterIP: 10.96.0.200
  clusterIPs:
  - 10.96.0.200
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
  creationTimestamp: '2027-01-08T13:51:50Z'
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
    uid: 7739996c-0c72-4740-a840-99104165ad6f
  resourceVersion: '1110'
  uid: 3d29f50a-19b7-4183-94c7-3946c7dce196
spec:
  clusterIP: 10.96.0.154
  clusterIPs:
  - 10.96.0.154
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
  creationTimestamp: '2027-01-08T13:51:50Z'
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
    uid: 7739996c-0c72-4740-a840-99104165ad6f
  resourceVersion: '3029'
  uid: 30f91405-58b8-4d31-a2a0-320463dada4c
spec:
  minAvailable: 1
  selector:
    matchLabels:
      cnpg.io/cluster: orders
      cnpg.io/instanceRole: replica
status:
  conditions:
  - lastTransitionTime: '2027-01-08T14:02:56Z'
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
  creationTimestamp: '2027-01-08T13:51:50Z'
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
    uid: 7739996c-0c72-4740-a840-99104165ad6f
  resourceVersion: '2995'
  uid: fca4a9ec-5f9a-4a47-a6e3-55776d9c1e5d
spec:
  minAvailable: 1
  selector:
    matchLabels:
      cnpg.io/cluster: orders
      cnpg.io/instanceRole: primary
status:
  conditions:
  - lastTransitionTime: '2027-01-08T13:51:50Z'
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
  creationTimestamp: '2027-01-08T13:51:50Z'
  labels:
    app.kubernetes.io/managed-by: cloudnative-pg
    cnpg.io/reload: 'true'
  name: cnpg-default-monitoring
  namespace: scenario-cloudnative-pg
  resourceVersion: '1130'
  uid: ae5da35e-b50b-40ff-b425-07e39df896dd
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T14:02:56Z'
  creationTimestamp: '2027-01-08T13:51:50Z'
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
  resourceVersion: '3027'
  uid: 4ca0b757-704e-4def-afc8-577b804f8d7f
subsets:
- addresses:
  - ip: 10.244.0.14
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-2
      namespace: scenario-cloudnative-pg
      uid: 66a67cae-83f1-4e45-a310-87f88cf4cbff
  - ip: 10.244.0.15
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-3
      namespace: scenario-cloudnative-pg
      uid: d99a8dbb-11ed-49b0-9cdb-651046d025ae
  - ip: 10.244.0.17
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-1
      namespace: scenario-cloudnative-pg
      uid: 6cab52a2-13bd-49b8-baf8-78502e52a2b4
  ports:
  - name: postgres
    port: 5432
    protocol: TCP
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T14:02:56Z'
  creationTimestamp: '2027-01-08T13:51:50Z'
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
  resourceVersion: '3030'
  uid: 44a40963-81fd-4ad5-9374-ba07c18d227d
subsets:
- addresses:
  - ip: 10.244.0.14
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-2
      namespace: scenario-cloudnative-pg
      uid: 66a67cae-83f1-4e45-a310-87f88cf4cbff
  - ip: 10.244.0.15
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-3
      namespace: scenario-cloudnative-pg
      uid: d99a8dbb-11ed-49b0-9cdb-651046d025ae
  ports:
  - name: postgres
    port: 5432
    protocol: TCP
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T14:02:45Z'
  creationTimestamp: '2027-01-08T13:51:50Z'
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
  resourceVersion: '2993'
  uid: fd66263f-d4ce-4d72-b8ab-8aff4dc474c1
subsets:
- addresses:
  - ip: 10.244.0.17
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-1
      namespace: scenario-cloudnative-pg
      uid: 6cab52a2-13bd-49b8-baf8-78502e52a2b4
  ports:
  - name: postgres
    port: 5432
    protocol: TCP
