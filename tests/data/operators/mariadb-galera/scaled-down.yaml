apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-08T17:55:15Z'
  labels:
    firebreak.dev/runs: enabled
    kubernetes.io/metadata.name: scenario-mariadb-galera-b
  name: scenario-mariadb-galera-b
  resourceVersion: '13796'
  uid: 3b031615-f789-4b98-a56c-5ff68485c81f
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
  creationTimestamp: '2027-01-08T17:07:39Z'
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: node-0
    kubernetes.io/os: linux
  name: node-0
  resourceVersion: '17347'
  uid: 468ee8f5-723e-4935-b5e3-1868508728b7
spec: {}
status:
  conditions:
  - lastHeartbeatTime: '2027-01-08T18:07:42Z'
    lastTransitionTime: '2027-01-08T17:07:39Z'
    message: kubelet has sufficient memory available
    reason: KubeletHasSufficientMemory
    status: 'False'
    type: MemoryPressure
  - lastHeartbeatTime: '2027-01-08T18:07:42Z'
    lastTransitionTime: '2027-01-08T17:07:39Z'
    message: kubelet has no disk pressure
    reason: KubeletHasNoDiskPressure
    status: 'False'
    type: DiskPressure
  - lastHeartbeatTime: '2027-01-08T18:07:42Z'
    lastTransitionTime: '2027-01-08T17:07:39Z'
    message: kubelet has sufficient PID available
    reason: KubeletHasSufficientPID
    status: 'False'
    type: PIDPressure
  - lastHeartbeatTime: '2027-01-08T18:07:42Z'
    lastTransitionTime: '2027-01-08T17:07:39Z'
    message: kubelet is posting ready status
    reason: KubeletReady
    status: 'True'
    type: Ready
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  creationTimestamp: '2027-01-08T17:55:15Z'
  labels:
    scenario: scenario-mariadb-galera-b
  name: scenario-mariadb-galera-b
  resourceVersion: '13799'
  uid: 2535d60e-9e9f-4754-aed2-8e47c2d535e7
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
  creationTimestamp: '2027-01-08T17:55:16Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-mariadb-galera-b
  name: scenario-mariadb-galera-b-1799430916-12
  resourceVersion: '14675'
  uid: dee249c8-53f0-4859-8633-b1920c070abd
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: storage-orders-0
    namespace: scenario-mariadb-galera-b
    resourceVersion: '14673'
    uid: accf3617-7dc6-4f34-acf9-6942288c6a6b
  hostPath:
    path: /tmp/scenario-mariadb-galera-b-1799430916-12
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
  storageClassName: scenario-mariadb-galera-b
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T17:58:05Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:55:16Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-mariadb-galera-b
  name: scenario-mariadb-galera-b-1799430916-13
  resourceVersion: '14691'
  uid: 07633c08-b008-4fe9-a83c-eeb81d9b40a8
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: storage-orders-2
    namespace: scenario-mariadb-galera-b
    resourceVersion: '14689'
    uid: 8dcc6d53-819d-489a-ad37-c2fd95d7424b
  hostPath:
    path: /tmp/scenario-mariadb-galera-b-1799430916-13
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
  storageClassName: scenario-mariadb-galera-b
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T17:58:07Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:55:16Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-mariadb-galera-b
  name: scenario-mariadb-galera-b-1799430916-14
  resourceVersion: '14683'
  uid: 1fc04dfc-d694-4786-b052-53a587f71811
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: storage-orders-1
    namespace: scenario-mariadb-galera-b
    resourceVersion: '14681'
    uid: c10ebbd2-9f4e-40d7-885e-8e01691f85d6
  hostPath:
    path: /tmp/scenario-mariadb-galera-b-1799430916-14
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
  storageClassName: scenario-mariadb-galera-b
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T17:58:06Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:55:16Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-mariadb-galera-b
  name: scenario-mariadb-galera-b-1799430916-4
  resourceVersion: '17044'
  uid: ffdcef41-4c86-4ef6-8b33-6499b87bb1b5
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: storage-orders-4
    namespace: scenario-mariadb-galera-b
    resourceVersion: '17015'
    uid: c868b19b-1c9c-46fc-8087-6a28d8bffb42
  hostPath:
    path: /tmp/scenario-mariadb-galera-b-1799430916-4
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
  storageClassName: scenario-mariadb-galera-b
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T18:06:03Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:55:16Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-mariadb-galera-b
  name: scenario-mariadb-galera-b-1799430916-9
  resourceVersion: '17043'
  uid: 18b19ec9-2f10-4691-bc8e-618a73668c2d
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: storage-orders-3
    namespace: scenario-mariadb-galera-b
    resourceVersion: '17006'
    uid: 325a597c-2736-40f0-83bd-bd87428f2652
  hostPath:
    path: /tmp/scenario-mariadb-galera-b-1799430916-9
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
  storageClassName: scenario-mariadb-galera-b
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T18:06:02Z'
  phase: Bound
---
apiVersion: k8s.mariadb.com/v1alpha1
kind: Database
metadata:
  creationTimestamp: '2027-01-08T18:04:14Z'
  finalizers:
  - database.k8s.mariadb.com/finalizer
  generation: 1
  name: orders-database
  namespace: scenario-mariadb-galera-b
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: e27370fe-a6f1-4a3b-9c0d-26d2cbc7b839
  resourceVersion: '16569'
  uid: d8eb909a-328e-4488-965f-27f237be5f18
spec:
  characterSet: utf8
  collate: utf8_general_ci
  mariaDbRef:
    name: orders
    namespace: scenario-mariadb-galera-b
    waitForIt: false
  name: app
status:
  conditions:
  - lastTransitionTime: '2027-01-08T18:04:14Z'
    message: Created
    reason: Created
    status: 'True'
    type: Ready
---
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  creationTimestamp: '2027-01-08T18:04:21Z'
  finalizers:
  - grant.k8s.mariadb.com/finalizer
  generation: 1
  name: orders-mariadb-sys-global-priv
  namespace: scenario-mariadb-galera-b
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: e27370fe-a6f1-4a3b-9c0d-26d2cbc7b839
  resourceVersion: '16629'
  uid: b11dccc7-c702-48ab-84a6-d152f5dee026
spec:
  cleanupPolicy: Skip
  database: mysql
  grantOption: false
  host: localhost
  mariaDbRef:
    name: orders
    namespace: scenario-mariadb-galera-b
    waitForIt: false
  privileges:
  - SELECT
  - UPDATE
  - DELETE
  table: global_priv
  username: mariadb.sys
status:
  conditions:
  - lastTransitionTime: '2027-01-08T18:04:23Z'
    message: Created
    reason: Created
    status: 'True'
    type: Ready
  currentPrivileges:
  - SELECT
  - UPDATE
  - DELETE
---
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  creationTimestamp: '2027-01-08T18:04:28Z'
  finalizers:
  - grant.k8s.mariadb.com/finalizer
  generation: 1
  name: orders-user-all
  namespace: scenario-mariadb-galera-b
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: e27370fe-a6f1-4a3b-9c0d-26d2cbc7b839
  resourceVersion: '16651'
  uid: 7c6c255a-3d55-4374-95a8-f18da6655923
spec:
  database: app
  grantOption: false
  host: '%'
  mariaDbRef:
    name: orders
    namespace: scenario-mariadb-galera-b
    waitForIt: false
  privileges:
  - ALL PRIVILEGES
  table: '*'
  username: app
status:
  conditions:
  - lastTransitionTime: '2027-01-08T18:04:29Z'
    message: Created
    reason: Created
    status: 'True'
    type: Ready
  currentPrivileges:
  - ALL PRIVILEGES
---
apiVersion: k8s.mariadb.com/v1alpha1
kind: MariaDB
metadata:
  annotations: {}
  creationTimestamp: '2027-01-08T17:58:08Z'
  generation: 7
  name: orders
  namespace: scenario-mariadb-galera-b
  resourceVersion: '18027'
  uid: e27370fe-a6f1-4a3b-9c0d-26d2cbc7b839
spec:
  database: app
  galera:
    agent:
      gracefulShutdownTimeout: 1s
      image: mariadb-operator/mariadb-operator:26.6.0
      kubernetesAuth:
        enabled: true
      port: 5555
      probePort: 5566
    availableWhenDonor: false
    config:
      reuseStorageVolume: true
    enabled: true
    galeraLibPath: /usr/lib/galera/libgalera_smm.so
    initContainer:
      image: mariadb-operator/mariadb-operator:26.6.0
    primary:
      autoFailover: true
      podIndex: 0
    recovery:
      clusterBootstrapTimeout: 2m
      clusterDownscaleTimeout: 5m0s
      clusterHealthyTimeout: 30s
      clusterMonitorInterval: 10s
      clusterUpscaleTimeout: 5m0s
      enabled: true
      minClusterSize: 1
      podRecoveryTimeout: 5m0s
      podSyncTimeout: 2m
    replicaThreads: 1
    sst: mariabackup
  image: mariadb:10.11.19
  passwordSecretKeyRef:
    generate: true
    key: password
    name: orders-password
  port: 3306
  readinessProbe:
    initialDelaySeconds: 3
  replicas: 3
  replicasAllowEvenNumber: false
  rootEmptyPassword: false
  rootPasswordSecretKeyRef:
    generate: true
    key: password
    name: orders-root
  serviceAccountName: orders
  startupProbe:
    failureThreshold: 60
    initialDelaySeconds: 3
    periodSeconds: 5
  storage:
    ephemeral: false
    pvcRetentionPolicy:
      whenDeleted: Delete
    resizeInUseVolumes: true
    size: 1Gi
    storageClassName: scenario-mariadb-galera-b
    volumeClaimTemplate:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 1Gi
      storageClassName: scenario-mariadb-galera-b
    waitForVolumeResize: true
  suspend: false
  tls:
    enabled: true
  updateStrategy:
    autoUpdateDataPlane: false
    type: ReplicasFirstPrimaryLast
  username: app
status:
  conditions:
  - lastTransitionTime: '2027-01-08T18:10:37Z'
    message: Running
    reason: StatefulSetReady
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-08T17:58:08Z'
    message: Galera configured
    reason: GaleraConfigured
    status: 'True'
    type: GaleraConfigured
  - lastTransitionTime: '2027-01-08T18:04:13Z'
    message: Galera ready
    reason: GaleraReady
    status: 'True'
    type: GaleraReady
  - lastTransitionTime: '2027-01-08T18:10:22Z'
    message: Updated
    reason: Updated
    status: 'True'
    type: Updated
  currentPrimary: orders-0
  currentPrimaryPodIndex: 0
  defaultVersion: '10.11'
  galeraRecovery:
    bootstrap:
      pod: orders-2
      time: '2027-01-08T18:02:19Z'
    podsRestarted: true
    recovered:
      orders-0:
        seqno: 230
        uuid: b4aa0d87-0b8c-11f2-aaef-e2dc825288d5
      orders-1:
        seqno: 231
        uuid: b4aa0d87-0b8c-11f2-aaef-e2dc825288d5
      orders-2:
        seqno: 231
        uuid: b4aa0d87-0b8c-11f2-aaef-e2dc825288d5
    state:
      orders-0:
        safeToBootstrap: false
        seqno: -1
        uuid: b4aa0d87-0b8c-11f2-aaef-e2dc825288d5
        version: '2.1'
      orders-1:
        safeToBootstrap: false
        seqno: -1
        uuid: b4aa0d87-0b8c-11f2-aaef-e2dc825288d5
        version: '2.1'
      orders-2:
        safeToBootstrap: false
        seqno: -1
        uuid: b4aa0d87-0b8c-11f2-aaef-e2dc825288d5
        version: '2.1'
  replicas: 3
  replication: {}
  rootPasswordHash: f9efdfbccf9b9460b5d680a57da37eb3670def8e1b1656be7a1b75f5ca2b18e2
  tls:
    caBundle:
    - issuer: CN=orders-ca
      notAfter: '2030-01-07T17:58:08Z'
      notBefore: '2027-01-08T16:58:08Z'
      subject: CN=orders-ca
    clientCert:
      issuer: CN=orders-ca
      notAfter: '2027-04-08T17:58:08Z'
      notBefore: '2027-01-08T16:58:08Z'
      subject: CN=orders-client
    serverCert:
      issuer: CN=orders-ca
      notAfter: '2027-04-08T17:58:08Z'
      notBefore: '2027-01-08T16:58:08Z'
      subject: CN=orders.scenario-mariadb-galera-b.svc.cluster.local
---
apiVersion: k8s.mariadb.com/v1alpha1
kind: PhysicalBackup
metadata:
  annotations:
    firebreak.dev/written: '{"compression":"gzip","mariaDbRef":{"name":"orders"},"maxRetention":"168h","schedule":{"cron":"0 5 * * *","immediate":true},"storage":{"s3":{"accessKeyIdSecretKeyRef":{"key":"AWS_ACCESS_KEY_ID","name":"backup-credentials"},"bucket":"backups","endpoint":"s3.s3.svc.cluster.local:8333","prefix":"scenario-mariadb-galera-b/orders/20270108-930ab19d/daily","region":"us-east-1","secretAccessKeySecretKeyRef":{"key":"AWS_SECRET_ACCESS_KEY","name":"backup-credentials"}}},"target":"PreferReplica"}'
  creationTimestamp: '2027-01-08T17:58:12Z'
  generation: 2
  labels:
    app.kubernetes.io/managed-by: firebreak
  name: orders-fb-daily
  namespace: scenario-mariadb-galera-b
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: false
    controller: false
    kind: MariaDB
    name: orders
    uid: e27370fe-a6f1-4a3b-9c0d-26d2cbc7b839
  resourceVersion: '16780'
  uid: 9271e4f5-16bc-4a58-933a-c24f9003cea0
spec:
  backoffLimit: 5
  compression: gzip
  failedJobsHistoryLimit: 5
  logLevel: info
  mariaDbRef:
    name: orders
    waitForIt: true
  maxRetention: 168h
  restartPolicy: OnFailure
  schedule:
    cron: 0 5 * * *
    immediate: true
    suspend: false
  serviceAccountName: orders-fb-daily
  storage:
    s3:
      accessKeyIdSecretKeyRef:
        key: AWS_ACCESS_KEY_ID
        name: backup-credentials
      bucket: backups
      endpoint: s3.s3.svc.cluster.local:8333
      prefix: scenario-mariadb-galera-b/orders/20270108-930ab19d/daily
      region: us-east-1
      secretAccessKeySecretKeyRef:
        key: AWS_SECRET_ACCESS_KEY
        name: backup-credentials
  successfulJobsHistoryLimit: 5
  target: PreferReplica
  timeout: 1h0m0s
status:
  conditions:
  - lastTransitionTime: '2027-01-08T18:04:49Z'
    message: Success
    reason: JobComplete
    status: 'True'
    type: Complete
  lastScheduleCheckTime: '2027-01-08T18:04:16Z'
  lastScheduleTime: '2027-01-08T18:04:16Z'
---
apiVersion: k8s.mariadb.com/v1alpha1
kind: User
metadata:
  creationTimestamp: '2027-01-08T18:04:14Z'
  finalizers:
  - user.k8s.mariadb.com/finalizer
  generation: 1
  name: orders-mariadb-sys
  namespace: scenario-mariadb-galera-b
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: e27370fe-a6f1-4a3b-9c0d-26d2cbc7b839
  resourceVersion: '16581'
  uid: 03c4eb52-623a-435e-91d6-27c6b7b155b5
spec:
  cleanupPolicy: Skip
  host: localhost
  mariaDbRef:
    name: orders
    namespace: scenario-mariadb-galera-b
    waitForIt: false
  maxUserConnections: 20
  name: mariadb.sys
  passwordPlugin: {}
status:
  conditions:
  - lastTransitionTime: '2027-01-08T18:04:15Z'
    message: Created
    reason: Created
    status: 'True'
    type: Ready
---
apiVersion: k8s.mariadb.com/v1alpha1
kind: User
metadata:
  creationTimestamp: '2027-01-08T18:04:26Z'
  finalizers:
  - user.k8s.mariadb.com/finalizer
  generation: 1
  name: orders-user
  namespace: scenario-mariadb-galera-b
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: e27370fe-a6f1-4a3b-9c0d-26d2cbc7b839
  resourceVersion: '16643'
  uid: ff33fe99-4a9c-4f09-a924-be7e430e37cd
spec:
  host: '%'
  mariaDbRef:
    name: orders
    namespace: scenario-mariadb-galera-b
    waitForIt: false
  maxUserConnections: 20
  name: app
  passwordPlugin: {}
  passwordSecretKeyRef:
    key: password
    name: orders-password
status:
  conditions:
  - lastTransitionTime: '2027-01-08T18:04:26Z'
    message: Created
    reason: Created
    status: 'True'
    type: Ready
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    k8s.mariadb.com/galera: ''
    k8s.mariadb.com/mariadb: orders
  creationTimestamp: '2027-01-08T17:58:08Z'
  generation: 5
  name: orders
  namespace: scenario-mariadb-galera-b
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: e27370fe-a6f1-4a3b-9c0d-26d2cbc7b839
  resourceVersion: '18022'
  uid: c07bfb8e-f7a6-4bfe-8809-4727054cf73e
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Delete
    whenScaled: Retain
  podManagementPolicy: Parallel
  replicas: 3
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      app.kubernetes.io/instance: orders
      app.kubernetes.io/name: mariadb
  serviceName: orders-internal
  template:
    metadata:
      annotations:
        k8s.mariadb.com/ca: fc4a9447475ae0770caa68830d3b86ac920826e5637886670f70ce5072683e97
        k8s.mariadb.com/client-cert: 8d96a63a1e282fce9e429202ebe742134cffffc9c0fd1cdfcbe9639707362ea0
        k8s.mariadb.com/config-galera: aeb7fc13c6524d2344ad4edf0594db2b27c26f25159fa000b276fe4c7032cfd2
        k8s.mariadb.com/config-tls: 169a08c8cb9d9b89643267e720eb6e3c3c7894d6c18d429404a88d762c7388cd
        k8s.mariadb.com/galera: ''
        k8s.mariadb.com/mariadb: orders
        k8s.mariadb.com/server-cert: c2e7d16d7234e47733e0e50d19319d50bc75ccfbf0ef0e701f60630451ef0561
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/name: mariadb
      name: orders
      namespace: scenario-mariadb-galera-b
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: MYSQL_TCP_PORT
          value: '3306'
        - name: MARIADB_ROOT_HOST
          value: '%'
        - name: CLUSTER_NAME
          value: cluster.local
        - name: POD_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.name
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
        - name: POD_IP
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: status.podIP
        - name: MARIADB_NAME
          value: orders
        - name: TLS_ENABLED
          value: 'true'
        - name: TLS_CA_CERT_PATH
          value: /etc/pki/ca.crt
        - name: TLS_SERVER_CERT_PATH
          value: /etc/pki/server.crt
        - name: TLS_SERVER_KEY_PATH
          value: /etc/pki/server.key
        - name: TLS_CLIENT_CERT_PATH
          value: /etc/pki/client.crt
        - name: TLS_CLIENT_KEY_PATH
          value: /etc/pki/client.key
        - name: WSREP_SST_OPT_REMOTE_AUTH
          value: 'orders-client:'
        - name: MARIADB_ROOT_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: orders-root
        - name: MYSQL_INITDB_SKIP_TZINFO
          value: '1'
        image: mariadb:10.11.19
        imagePullPolicy: IfNotPresent
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: /liveness
            port: 5566
            scheme: HTTP
          initialDelaySeconds: 20
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        name: mariadb
        ports:
        - containerPort: 3306
          name: mariadb
          protocol: TCP
        - containerPort: 4567
          name: cluster
          protocol: TCP
        - containerPort: 4568
          name: ist
          protocol: TCP
        - containerPort: 4444
          name: sst
          protocol: TCP
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /readiness
            port: 5566
            scheme: HTTP
          initialDelaySeconds: 3
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        resources: {}
        startupProbe:
          failureThreshold: 60
          httpGet:
            path: /liveness
            port: 5566
            scheme: HTTP
          initialDelaySeconds: 3
          periodSeconds: 5
          successThreshold: 1
          timeoutSeconds: 5
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /etc/mysql/conf.d
          name: config
        - mountPath: /etc/pki
          name: pki
        - mountPath: /var/lib/mysql
          name: storage
          subPath: storage
        - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
          name: serviceaccount
        - mountPath: /etc/mysql/mariadb.conf.d
          name: storage
          subPath: galera
      - args:
        - agent
        - galera
        - --addr=:5555
        - --probe-addr=:5566
        - --config-dir=/etc/mysql/mariadb.conf.d
        - --state-dir=/var/lib/mysql
        - --graceful-shutdown-timeout=1s
        - --kubernetes-auth
        - --kubernetes-trusted-name=mariadb-operator
        - --kubernetes-trusted-namespace=mariadb-operator
        env:
        - name: MYSQL_TCP_PORT
          value: '3306'
        - name: MARIADB_ROOT_HOST
          value: '%'
        - name: CLUSTER_NAME
          value: cluster.local
        - name: POD_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.name
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
        - name: POD_IP
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: status.podIP
        - name: MARIADB_NAME
          value: orders
        - name: TLS_ENABLED
          value: 'true'
        - name: TLS_CA_CERT_PATH
          value: /etc/pki/ca.crt
        - name: TLS_SERVER_CERT_PATH
          value: /etc/pki/server.crt
        - name: TLS_SERVER_KEY_PATH
          value: /etc/pki/server.key
        - name: TLS_CLIENT_CERT_PATH
          value: /etc/pki/client.crt
        - name: TLS_CLIENT_KEY_PATH
          value: /etc/pki/client.key
        - name: WSREP_SST_OPT_REMOTE_AUTH
          value: 'orders-client:'
        - name: MARIADB_ROOT_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: orders-root
        - name: MYSQL_INITDB_SKIP_TZINFO
          value: '1'
        image: mariadb-operator/mariadb-operator:26.6.0
        imagePullPolicy: IfNotPresent
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: /health
            port: 5566
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 1
        name: agent
        ports:
        - containerPort: 5555
          name: agent
          protocol: TCP
        - containerPort: 5566
          name: agent-probe
          protocol: TCP
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /health
            port: 5566
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 1
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /etc/mysql/conf.d
          name: config
        - mountPath: /etc/pki
          name: pki
        - mountPath: /var/lib/mysql
          name: storage
          subPath: storage
        - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
          name: serviceaccount
        - mountPath: /etc/mysql/mariadb.conf.d
          name: storage
          subPath: galera
      dnsPolicy: ClusterFirst
      initContainers:
      - args:
        - init
        - galera
        - --config-dir=/etc/mysql/mariadb.conf.d
        - --state-dir=/var/lib/mysql
        env:
        - name: MYSQL_TCP_PORT
          value: '3306'
        - name: MARIADB_ROOT_HOST
          value: '%'
        - name: CLUSTER_NAME
          value: cluster.local
        - name: POD_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.name
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
        - name: POD_IP
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: status.podIP
        - name: MARIADB_NAME
          value: orders
        - name: TLS_ENABLED
          value: 'true'
        - name: TLS_CA_CERT_PATH
          value: /etc/pki/ca.crt
        - name: TLS_SERVER_CERT_PATH
          value: /etc/pki/server.crt
        - name: TLS_SERVER_KEY_PATH
          value: /etc/pki/server.key
        - name: TLS_CLIENT_CERT_PATH
          value: /etc/pki/client.crt
        - name: TLS_CLIENT_KEY_PATH
          value: /etc/pki/client.key
        - name: WSREP_SST_OPT_REMOTE_AUTH
          value: 'orders-client:'
        - name: MARIADB_ROOT_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: orders-root
        - name: MYSQL_INITDB_SKIP_TZINFO
          value: '1'
        image: mariadb-operator/mariadb-operator:26.6.0
        imagePullPolicy: IfNotPresent
        name: init
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /etc/mysql/conf.d
          name: config
        - mountPath: /etc/pki
          name: pki
        - mountPath: /var/lib/mysql
          name: storage
          subPath: storage
        - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
          name: serviceaccount
        - mountPath: /etc/mysql/mariadb.conf.d
          name: storage
          subPath: galera
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext:
        fsGroup: 999
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
      serviceAccount: orders
      serviceAccountName: orders
      terminationGracePeriodSeconds: 30
      volumes:
      - name: config
        projected:
          defaultMode: 420
          sources:
          - configMap:
              items:
              - key: 0-default.cnf
                path: 0-default.cnf
              name: orders-config-default
          - configMap:
              items:
              - key: 1-tls.cnf
                path: 1-tls.cnf
              name: orders-config-tls
      - name: pki
        projected:
          defaultMode: 420
          sources:
          - secret:
              items:
              - key: ca.crt
                path: ca.crt
              name: orders-ca-bundle
          - secret:
              items:
              - key: tls.crt
                path: client.crt
              - key: tls.key
                path: client.key
              name: orders-client-cert
          - secret:
              items:
              - key: tls.crt
                path: server.crt
              - key: tls.key
                path: server.key
              name: orders-server-cert
      - name: serviceaccount
        projected:
          defaultMode: 420
          sources:
          - serviceAccountToken:
              expirationSeconds: 3600
              path: token
          - configMap:
              items:
              - key: ca.crt
                path: ca.crt
              name: kube-root-ca.crt
          - downwardAPI:
              items:
              - fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.namespace
                path: namespace
  updateStrategy:
    type: OnDelete
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      labels:
        pvc.k8s.mariadb.com/role: storage
      name: storage
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 1Gi
      storageClassName: scenario-mariadb-galera-b
      volumeMode: Filesystem
    status:
      phase: Pending
status:
  availableReplicas: 3
  collisionCount: 0
  currentReplicas: 3
  currentRevision: orders-6f8696bb8f
  observedGeneration: 5
  readyReplicas: 3
  replicas: 3
  updateRevision: orders-6f8696bb8f
  updatedReplicas: 3
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    firebreak.dev/database: none
  creationTimestamp: '2027-01-08T17:57:18Z'
  generation: 1
  name: client
  namespace: scenario-mariadb-galera-b
  resourceVersion: '14438'
  uid: efb0e16d-ba8a-47cc-abd0-c256e87273cb
spec:
  containers:
  - command:
    - python3
    - /pods/writer.py
    - mariadb
    - orders-primary
    - '943103500'
    env:
    - name: PGPASSWORD
      valueFrom:
        secretKeyRef:
          key: password
          name: orders-password
    image: mariadb:e2e
    imagePullPolicy: IfNotPresent
    name: client
    resources:
      requests:
        cpu: 50m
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
    lastTransitionTime: '2027-01-08T17:57:19Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:57:18Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:57:19Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:57:19Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:57:18Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: library/mariadb:e2e
    lastState: {}
    name: client
    ready: true
    resources:
      requests:
        cpu: 50m
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T17:57:19Z'
    volumeMounts:
    - mountPath: /pods
      name: pods
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.96
  qosClass: Burstable
  startTime: '2027-01-08T17:57:18Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.mariadb.com/ca: fc4a9447475ae0770caa68830d3b86ac920826e5637886670f70ce5072683e97
    k8s.mariadb.com/client-cert: 8d96a63a1e282fce9e429202ebe742134cffffc9c0fd1cdfcbe9639707362ea0
    k8s.mariadb.com/config-galera: aeb7fc13c6524d2344ad4edf0594db2b27c26f25159fa000b276fe4c7032cfd2
    k8s.mariadb.com/config-tls: 169a08c8cb9d9b89643267e720eb6e3c3c7894d6c18d429404a88d762c7388cd
    k8s.mariadb.com/galera: ''
    k8s.mariadb.com/mariadb: orders
    k8s.mariadb.com/server-cert: c2e7d16d7234e47733e0e50d19319d50bc75ccfbf0ef0e701f60630451ef0561
  creationTimestamp: '2027-01-08T18:09:58Z'
  generateName: orders-
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    apps.kubernetes.io/pod-index: '0'
    controller-revision-hash: orders-6f8696bb8f
    k8s.mariadb.com/role: primary
    statefulset.kubernetes.io/pod-name: orders-0
  name: orders-0
  namespace: scenario-mariadb-galera-b
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders
    uid: c07bfb8e-f7a6-4bfe-8809-4727054cf73e
  resourceVersion: '17994'
  uid: 873cd30e-118d-4af2-bf0e-0cfeeb2862ef
spec:
  automountServiceAccountToken: false
  containers:
  - env:
    - name: MYSQL_TCP_PORT
      value: '3306'
    - name: MARIADB_ROOT_HOST
      value: '%'
    - name: CLUSTER_NAME
      value: cluster.local
    - name: POD_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.name
    - name: POD_NAMESPACE
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.namespace
    - name: POD_IP
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: MARIADB_NAME
      value: orders
    - name: TLS_ENABLED
      value: 'true'
    - name: TLS_CA_CERT_PATH
      value: /etc/pki/ca.crt
    - name: TLS_SERVER_CERT_PATH
      value: /etc/pki/server.crt
    - name: TLS_SERVER_KEY_PATH
      value: /etc/pki/server.key
    - name: TLS_CLIENT_CERT_PATH
      value: /etc/pki/client.crt
    - name: TLS_CLIENT_KEY_PATH
      value: /etc/pki/client.key
    - name: WSREP_SST_OPT_REMOTE_AUTH
      value: 'orders-client:'
    - name: MARIADB_ROOT_PASSWORD
      valueFrom:
        secretKeyRef:
          key: password
          name: orders-root
    - name: MYSQL_INITDB_SKIP_TZINFO
      value: '1'
    image: mariadb:10.11.19
    imagePullPolicy: IfNotPresent
    livenessProbe:
      failureThreshold: 3
      httpGet:
        path: /liveness
        port: 5566
        scheme: HTTP
      initialDelaySeconds: 20
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    name: mariadb
    ports:
    - containerPort: 3306
      name: mariadb
      protocol: TCP
    - containerPort: 4567
      name: cluster
      protocol: TCP
    - containerPort: 4568
      name: ist
      protocol: TCP
    - containerPort: 4444
      name: sst
      protocol: TCP
    readinessProbe:
      failureThreshold: 3
      httpGet:
        path: /readiness
        port: 5566
        scheme: HTTP
      initialDelaySeconds: 3
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    resources: {}
    startupProbe:
      failureThreshold: 60
      httpGet:
        path: /liveness
        port: 5566
        scheme: HTTP
      initialDelaySeconds: 3
      periodSeconds: 5
      successThreshold: 1
      timeoutSeconds: 5
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /etc/mysql/conf.d
      name: config
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
      subPath: storage
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
    - mountPath: /etc/mysql/mariadb.conf.d
      name: storage
      subPath: galera
  - args:
    - agent
    - galera
    - --addr=:5555
    - --probe-addr=:5566
    - --config-dir=/etc/mysql/mariadb.conf.d
    - --state-dir=/var/lib/mysql
    - --graceful-shutdown-timeout=1s
    - --kubernetes-auth
    - --kubernetes-trusted-name=mariadb-operator
    - --kubernetes-trusted-namespace=mariadb-operator
    env:
    - name: MYSQL_TCP_PORT
      value: '3306'
    - name: MARIADB_ROOT_HOST
      value: '%'
    - name: CLUSTER_NAME
      value: cluster.local
    - name: POD_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.name
    - name: POD_NAMESPACE
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.namespace
    - name: POD_IP
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: MARIADB_NAME
      value: orders
    - name: TLS_ENABLED
      value: 'true'
    - name: TLS_CA_CERT_PATH
      value: /etc/pki/ca.crt
    - name: TLS_SERVER_CERT_PATH
      value: /etc/pki/server.crt
    - name: TLS_SERVER_KEY_PATH
      value: /etc/pki/server.key
    - name: TLS_CLIENT_CERT_PATH
      value: /etc/pki/client.crt
    - name: TLS_CLIENT_KEY_PATH
      value: /etc/pki/client.key
    - name: WSREP_SST_OPT_REMOTE_AUTH
      value: 'orders-client:'
    - name: MARIADB_ROOT_PASSWORD
      valueFrom:
        secretKeyRef:
          key: password
          name: orders-root
    - name: MYSQL_INITDB_SKIP_TZINFO
      value: '1'
    image: mariadb-operator/mariadb-operator:26.6.0
    imagePullPolicy: IfNotPresent
    livenessProbe:
      failureThreshold: 3
      httpGet:
        path: /health
        port: 5566
        scheme: HTTP
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 1
    name: agent
    ports:
    - containerPort: 5555
      name: agent
      protocol: TCP
    - containerPort: 5566
      name: agent-probe
      protocol: TCP
    readinessProbe:
      failureThreshold: 3
      httpGet:
        path: /health
        port: 5566
        scheme: HTTP
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 1
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /etc/mysql/conf.d
      name: config
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
      subPath: storage
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
    - mountPath: /etc/mysql/mariadb.conf.d
      name: storage
      subPath: galera
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: orders-0
  initContainers:
  - args:
    - init
    - galera
    - --config-dir=/etc/mysql/mariadb.conf.d
    - --state-dir=/var/lib/mysql
    env:
    - name: MYSQL_TCP_PORT
      value: '3306'
    - name: MARIADB_ROOT_HOST
      value: '%'
    - name: CLUSTER_NAME
      value: cluster.local
    - name: POD_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.name
    - name: POD_NAMESPACE
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.namespace
    - name: POD_IP
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: MARIADB_NAME
      value: orders
    - name: TLS_ENABLED
      value: 'true'
    - name: TLS_CA_CERT_PATH
      value: /etc/pki/ca.crt
    - name: TLS_SERVER_CERT_PATH
      value: /etc/pki/server.crt
    - name: TLS_SERVER_KEY_PATH
      value: /etc/pki/server.key
    - name: TLS_CLIENT_CERT_PATH
      value: /etc/pki/client.crt
    - name: TLS_CLIENT_KEY_PATH
      value: /etc/pki/client.key
    - name: WSREP_SST_OPT_REMOTE_AUTH
      value: 'orders-client:'
    - name: MARIADB_ROOT_PASSWORD
      valueFrom:
        secretKeyRef:
          key: password
          name: orders-root
    - name: MYSQL_INITDB_SKIP_TZINFO
      value: '1'
    image: mariadb-operator/mariadb-operator:26.6.0
    imagePullPolicy: IfNotPresent
    name: init
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /etc/mysql/conf.d
      name: config
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
      subPath: storage
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
    - mountPath: /etc/mysql/mariadb.conf.d
      name: storage
      subPath: galera
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext:
    fsGroup: 999
    runAsGroup: 999
    runAsNonRoot: true
    runAsUser: 999
  serviceAccount: orders
  serviceAccountName: orders
  subdomain: orders-internal
  terminationGracePeriodSeconds: 30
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
  - name: storage
    persistentVolumeClaim:
      claimName: storage-orders-0
  - name: config
    projected:
      defaultMode: 420
      sources:
      - configMap:
          items:
          - key: 0-default.cnf
            path: 0-default.cnf
          name: orders-config-default
      - configMap:
          items:
          - key: 1-tls.cnf
            path: 1-tls.cnf
          name: orders-config-tls
  - name: pki
    projected:
      defaultMode: 420
      sources:
      - secret:
          items:
          - key: ca.crt
            path: ca.crt
          name: orders-ca-bundle
      - secret:
          items:
          - key: tls.crt
            path: client.crt
          - key: tls.key
            path: client.key
          name: orders-client-cert
      - secret:
          items:
          - key: tls.crt
            path: server.crt
          - key: tls.key
            path: server.key
          name: orders-server-cert
  - name: serviceaccount
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3600
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:10:01Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:10:03Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:10:14Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:10:14Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:09:58Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: mariadb-operator/mariadb-operator:26.6.0
    lastState: {}
    name: agent
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T18:10:04Z'
    volumeMounts:
    - mountPath: /etc/mysql/conf.d
      name: config
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
    - mountPath: /etc/mysql/mariadb.conf.d
      name: storage
  - image: library/mariadb:10.11.19
    lastState: {}
    name: mariadb
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T18:10:03Z'
    volumeMounts:
    - mountPath: /etc/mysql/conf.d
      name: config
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
    - mountPath: /etc/mysql/mariadb.conf.d
      name: storage
  hostIP: 10.244.0.1
  initContainerStatuses:
  - image: mariadb-operator/mariadb-operator:26.6.0
    lastState: {}
    name: init
    ready: true
    resources: {}
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T18:10:02Z'
        reason: Completed
        startedAt: '2027-01-08T18:10:00Z'
    volumeMounts:
    - mountPath: /etc/mysql/conf.d
      name: config
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
    - mountPath: /etc/mysql/mariadb.conf.d
      name: storage
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.121
  qosClass: BestEffort
  startTime: '2027-01-08T18:09:58Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.mariadb.com/ca: fc4a9447475ae0770caa68830d3b86ac920826e5637886670f70ce5072683e97
    k8s.mariadb.com/client-cert: 8d96a63a1e282fce9e429202ebe742134cffffc9c0fd1cdfcbe9639707362ea0
    k8s.mariadb.com/config-galera: aeb7fc13c6524d2344ad4edf0594db2b27c26f25159fa000b276fe4c7032cfd2
    k8s.mariadb.com/config-tls: 169a08c8cb9d9b89643267e720eb6e3c3c7894d6c18d429404a88d762c7388cd
    k8s.mariadb.com/galera: ''
    k8s.mariadb.com/mariadb: orders
    k8s.mariadb.com/server-cert: c2e7d16d7234e47733e0e50d19319d50bc75ccfbf0ef0e701f60630451ef0561
  creationTimestamp: '2027-01-08T18:10:19Z'
  generateName: orders-
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    apps.kubernetes.io/pod-index: '1'
    controller-revision-hash: orders-6f8696bb8f
    k8s.mariadb.com/role: replica
    statefulset.kubernetes.io/pod-name: orders-1
  name: orders-1
  namespace: scenario-mariadb-galera-b
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders
    uid: c07bfb8e-f7a6-4bfe-8809-4727054cf73e
  resourceVersion: '18026'
  uid: 00c47fdf-4b1c-4225-8e7e-465efe00c24d
spec:
  automountServiceAccountToken: false
  containers:
  - env:
    - name: MYSQL_TCP_PORT
      value: '3306'
    - name: MARIADB_ROOT_HOST
      value: '%'
    - name: CLUSTER_NAME
      value: cluster.local
    - name: POD_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.name
    - name: POD_NAMESPACE
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.namespace
    - name: POD_IP
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: MARIADB_NAME
      value: orders
    - name: TLS_ENABLED
      value: 'true'
    - name: TLS_CA_CERT_PATH
      value: /etc/pki/ca.crt
    - name: TLS_SERVER_CERT_PATH
      value: /etc/pki/server.crt
    - name: TLS_SERVER_KEY_PATH
      value: /etc/pki/server.key
    - name: TLS_CLIENT_CERT_PATH
      value: /etc/pki/client.crt
    - name: TLS_CLIENT_KEY_PATH
      value: /etc/pki/client.key
    - name: WSREP_SST_OPT_REMOTE_AUTH
      value: 'orders-client:'
    - name: MARIADB_ROOT_PASSWORD
      valueFrom:
        secretKeyRef:
          key: password
          name: orders-root
    - name: MYSQL_INITDB_SKIP_TZINFO
      value: '1'
    image: mariadb:10.11.19
    imagePullPolicy: IfNotPresent
    livenessProbe:
      failureThreshold: 3
      httpGet:
        path: /liveness
        port: 5566
        scheme: HTTP
      initialDelaySeconds: 20
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    name: mariadb
    ports:
    - containerPort: 3306
      name: mariadb
      protocol: TCP
    - containerPort: 4567
      name: cluster
      protocol: TCP
    - containerPort: 4568
      name: ist
      protocol: TCP
    - containerPort: 4444
      name: sst
      protocol: TCP
    readinessProbe:
      failureThreshold: 3
      httpGet:
        path: /readiness
        port: 5566
        scheme: HTTP
      initialDelaySeconds: 3
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    resources: {}
    startupProbe:
      failureThreshold: 60
      httpGet:
        path: /liveness
        port: 5566
        scheme: HTTP
      initialDelaySeconds: 3
      periodSeconds: 5
      successThreshold: 1
      timeoutSeconds: 5
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /etc/mysql/conf.d
      name: config
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
      subPath: storage
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
    - mountPath: /etc/mysql/mariadb.conf.d
      name: storage
      subPath: galera
  - args:
    - agent
    - galera
    - --addr=:5555
    - --probe-addr=:5566
    - --config-dir=/etc/mysql/mariadb.conf.d
    - --state-dir=/var/lib/mysql
    - --graceful-shutdown-timeout=1s
    - --kubernetes-auth
    - --kubernetes-trusted-name=mariadb-operator
    - --kubernetes-trusted-namespace=mariadb-operator
    env:
    - name: MYSQL_TCP_PORT
      value: '3306'
    - name: MARIADB_ROOT_HOST
      value: '%'
    - name: CLUSTER_NAME
      value: cluster.local
    - name: POD_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.name
    - name: POD_NAMESPACE
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.namespace
    - name: POD_IP
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: MARIADB_NAME
      value: orders
    - name: TLS_ENABLED
      value: 'true'
    - name: TLS_CA_CERT_PATH
      value: /etc/pki/ca.crt
    - name: TLS_SERVER_CERT_PATH
      value: /etc/pki/server.crt
    - name: TLS_SERVER_KEY_PATH
      value: /etc/pki/server.key
    - name: TLS_CLIENT_CERT_PATH
      value: /etc/pki/client.crt
    - name: TLS_CLIENT_KEY_PATH
      value: /etc/pki/client.key
    - name: WSREP_SST_OPT_REMOTE_AUTH
      value: 'orders-client:'
    - name: MARIADB_ROOT_PASSWORD
      valueFrom:
        secretKeyRef:
          key: password
          name: orders-root
    - name: MYSQL_INITDB_SKIP_TZINFO
      value: '1'
    image: mariadb-operator/mariadb-operator:26.6.0
    imagePullPolicy: IfNotPresent
    livenessProbe:
      failureThreshold: 3
      httpGet:
        path: /health
        port: 5566
        scheme: HTTP
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 1
    name: agent
    ports:
    - containerPort: 5555
      name: agent
      protocol: TCP
    - containerPort: 5566
      name: agent-probe
      protocol: TCP
    readinessProbe:
      failureThreshold: 3
      httpGet:
        path: /health
        port: 5566
        scheme: HTTP
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 1
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /etc/mysql/conf.d
      name: config
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
      subPath: storage
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
    - mountPath: /etc/mysql/mariadb.conf.d
      name: storage
      subPath: galera
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: orders-1
  initContainers:
  - args:
    - init
    - galera
    - --config-dir=/etc/mysql/mariadb.conf.d
    - --state-dir=/var/lib/mysql
    env:
    - name: MYSQL_TCP_PORT
      value: '3306'
    - name: MARIADB_ROOT_HOST
      value: '%'
    - name: CLUSTER_NAME
      value: cluster.local
    - name: POD_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.name
    - name: POD_NAMESPACE
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.namespace
    - name: POD_IP
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: MARIADB_NAME
      value: orders
    - name: TLS_ENABLED
      value: 'true'
    - name: TLS_CA_CERT_PATH
      value: /etc/pki/ca.crt
    - name: TLS_SERVER_CERT_PATH
      value: /etc/pki/server.crt
    - name: TLS_SERVER_KEY_PATH
      value: /etc/pki/server.key
    - name: TLS_CLIENT_CERT_PATH
      value: /etc/pki/client.crt
    - name: TLS_CLIENT_KEY_PATH
      value: /etc/pki/client.key
    - name: WSREP_SST_OPT_REMOTE_AUTH
      value: 'orders-client:'
    - name: MARIADB_ROOT_PASSWORD
      valueFrom:
        secretKeyRef:
          key: password
          name: orders-root
    - name: MYSQL_INITDB_SKIP_TZINFO
      value: '1'
    image: mariadb-operator/mariadb-operator:26.6.0
    imagePullPolicy: IfNotPresent
    name: init
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /etc/mysql/conf.d
      name: config
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
      subPath: storage
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
    - mountPath: /etc/mysql/mariadb.conf.d
      name: storage
      subPath: galera
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext:
    fsGroup: 999
    runAsGroup: 999
    runAsNonRoot: true
    runAsUser: 999
  serviceAccount: orders
  serviceAccountName: orders
  subdomain: orders-internal
  terminationGracePeriodSeconds: 30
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
  - name: storage
    persistentVolumeClaim:
      claimName: storage-orders-1
  - name: config
    projected:
      defaultMode: 420
      sources:
      - configMap:
          items:
          - key: 0-default.cnf
            path: 0-default.cnf
          name: orders-config-default
      - configMap:
          items:
          - key: 1-tls.cnf
            path: 1-tls.cnf
          name: orders-config-tls
  - name: pki
    projected:
      defaultMode: 420
      sources:
      - secret:
          items:
          - key: ca.crt
            path: ca.crt
          name: orders-ca-bundle
      - secret:
          items:
          - key: tls.crt
            path: client.crt
          - key: tls.key
            path: client.key
          name: orders-client-cert
      - secret:
          items:
          - key: tls.crt
            path: server.crt
          - key: tls.key
            path: server.key
          name: orders-server-cert
  - name: serviceaccount
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3600
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:10:21Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:10:23Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:10:35Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:10:35Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:10:19Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: mariadb-operator/mariadb-operator:26.6.0
    lastState: {}
    name: agent
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T18:10:23Z'
    volumeMounts:
    - mountPath: /etc/mysql/conf.d
      name: config
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
    - mountPath: /etc/mysql/mariadb.conf.d
      name: storage
  - image: library/mariadb:10.11.19
    lastState: {}
    name: mariadb
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T18:10:23Z'
    volumeMounts:
    - mountPath: /etc/mysql/conf.d
      name: config
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
    - mountPath: /etc/mysql/mariadb.conf.d
      name: storage
  hostIP: 10.244.0.1
  initContainerStatuses:
  - image: mariadb-operator/mariadb-operator:26.6.0
    lastState: {}
    name: init
    ready: true
    resources: {}
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T18:10:22Z'
        reason: Completed
        startedAt: '2027-01-08T18:10:20Z'
    volumeMounts:
    - mountPath: /etc/mysql/conf.d
      name: config
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
    - mountPath: /etc/mysql/mariadb.conf.d
      name: storage
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.122
  qosClass: BestEffort
  startTime: '2027-01-08T18:10:19Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.mariadb.com/ca: fc4a9447475ae0770caa68830d3b86ac920826e5637886670f70ce5072683e97
    k8s.mariadb.com/client-cert: 8d96a63a1e282fce9e429202ebe742134cffffc9c0fd1cdfcbe9639707362ea0
    k8s.mariadb.com/config-galera: aeb7fc13c6524d2344ad4edf0594db2b27c26f25159fa000b276fe4c7032cfd2
    k8s.mariadb.com/config-tls: 169a08c8cb9d9b89643267e720eb6e3c3c7894d6c18d429404a88d762c7388cd
    k8s.mariadb.com/galera: ''
    k8s.mariadb.com/mariadb: orders
    k8s.mariadb.com/server-cert: c2e7d16d7234e47733e0e50d19319d50bc75ccfbf0ef0e701f60630451ef0561
  creationTimestamp: '2027-01-08T18:09:39Z'
  generateName: orders-
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    apps.kubernetes.io/pod-index: '2'
    controller-revision-hash: orders-6f8696bb8f
    k8s.mariadb.com/role: replica
    statefulset.kubernetes.io/pod-name: orders-2
  name: orders-2
  namespace: scenario-mariadb-galera-b
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders
    uid: c07bfb8e-f7a6-4bfe-8809-4727054cf73e
  resourceVersion: '17974'
  uid: 11da4090-e1c1-485b-ad35-09c83cbd58db
spec:
  automountServiceAccountToken: false
  containers:
  - env:
    - name: MYSQL_TCP_PORT
      value: '3306'
    - name: MARIADB_ROOT_HOST
      value: '%'
    - name: CLUSTER_NAME
      value: cluster.local
    - name: POD_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.name
    - name: POD_NAMESPACE
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.namespace
    - name: POD_IP
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: MARIADB_NAME
      value: orders
    - name: TLS_ENABLED
      value: 'true'
    - name: TLS_CA_CERT_PATH
      value: /etc/pki/ca.crt
    - name: TLS_SERVER_CERT_PATH
      value: /etc/pki/server.crt
    - name: TLS_SERVER_KEY_PATH
      value: /etc/pki/server.key
    - name: TLS_CLIENT_CERT_PATH
      value: /etc/pki/client.crt
    - name: TLS_CLIENT_KEY_PATH
      value: /etc/pki/client.key
    - name: WSREP_SST_OPT_REMOTE_AUTH
      value: 'orders-client:'
    - name: MARIADB_ROOT_PASSWORD
      valueFrom:
        secretKeyRef:
          key: password
          name: orders-root
    - name: MYSQL_INITDB_SKIP_TZINFO
      value: '1'
    image: mariadb:10.11.19
    imagePullPolicy: IfNotPresent
    livenessProbe:
      failureThreshold: 3
      httpGet:
        path: /liveness
        port: 5566
        scheme: HTTP
      initialDelaySeconds: 20
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    name: mariadb
    ports:
    - containerPort: 3306
      name: mariadb
      protocol: TCP
    - containerPort: 4567
      name: cluster
      protocol: TCP
    - containerPort: 4568
      name: ist
      protocol: TCP
    - containerPort: 4444
      name: sst
      protocol: TCP
    readinessProbe:
      failureThreshold: 3
      httpGet:
        path: /readiness
        port: 5566
        scheme: HTTP
      initialDelaySeconds: 3
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    resources: {}
    startupProbe:
      failureThreshold: 60
      httpGet:
        path: /liveness
        port: 5566
        scheme: HTTP
      initialDelaySeconds: 3
      periodSeconds: 5
      successThreshold: 1
      timeoutSeconds: 5
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /etc/mysql/conf.d
      name: config
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
      subPath: storage
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
    - mountPath: /etc/mysql/mariadb.conf.d
      name: storage
      subPath: galera
  - args:
    - agent
    - galera
    - --addr=:5555
    - --probe-addr=:5566
    - --config-dir=/etc/mysql/mariadb.conf.d
    - --state-dir=/var/lib/mysql
    - --graceful-shutdown-timeout=1s
    - --kubernetes-auth
    - --kubernetes-trusted-name=mariadb-operator
    - --kubernetes-trusted-namespace=mariadb-operator
    env:
    - name: MYSQL_TCP_PORT
      value: '3306'
    - name: MARIADB_ROOT_HOST
      value: '%'
    - name: CLUSTER_NAME
      value: cluster.local
    - name: POD_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.name
    - name: POD_NAMESPACE
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.namespace
    - name: POD_IP
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: MARIADB_NAME
      value: orders
    - name: TLS_ENABLED
      value: 'true'
    - name: TLS_CA_CERT_PATH
      value: /etc/pki/ca.crt
    - name: TLS_SERVER_CERT_PATH
      value: /etc/pki/server.crt
    - name: TLS_SERVER_KEY_PATH
      value: /etc/pki/server.key
    - name: TLS_CLIENT_CERT_PATH
      value: /etc/pki/client.crt
    - name: TLS_CLIENT_KEY_PATH
      value: /etc/pki/client.key
    - name: WSREP_SST_OPT_REMOTE_AUTH
      value: 'orders-client:'
    - name: MARIADB_ROOT_PASSWORD
      valueFrom:
        secretKeyRef:
          key: password
          name: orders-root
    - name: MYSQL_INITDB_SKIP_TZINFO
      value: '1'
    image: mariadb-operator/mariadb-operator:26.6.0
    imagePullPolicy: IfNotPresent
    livenessProbe:
      failureThreshold: 3
      httpGet:
        path: /health
        port: 5566
        scheme: HTTP
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 1
    name: agent
    ports:
    - containerPort: 5555
      name: agent
      protocol: TCP
    - containerPort: 5566
      name: agent-probe
      protocol: TCP
    readinessProbe:
      failureThreshold: 3
      httpGet:
        path: /health
        port: 5566
        scheme: HTTP
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 1
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /etc/mysql/conf.d
      name: config
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
      subPath: storage
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
    - mountPath: /etc/mysql/mariadb.conf.d
      name: storage
      subPath: galera
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: orders-2
  initContainers:
  - args:
    - init
    - galera
    - --config-dir=/etc/mysql/mariadb.conf.d
    - --state-dir=/var/lib/mysql
    env:
    - name: MYSQL_TCP_PORT
      value: '3306'
    - name: MARIADB_ROOT_HOST
      value: '%'
    - name: CLUSTER_NAME
      value: cluster.local
    - name: POD_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.name
    - name: POD_NAMESPACE
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.namespace
    - name: POD_IP
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: MARIADB_NAME
      value: orders
    - name: TLS_ENABLED
      value: 'true'
    - name: TLS_CA_CERT_PATH
      value: /etc/pki/ca.crt
    - name: TLS_SERVER_CERT_PATH
      value: /etc/pki/server.crt
    - name: TLS_SERVER_KEY_PATH
      value: /etc/pki/server.key
    - name: TLS_CLIENT_CERT_PATH
      value: /etc/pki/client.crt
    - name: TLS_CLIENT_KEY_PATH
      value: /etc/pki/client.key
    - name: WSREP_SST_OPT_REMOTE_AUTH
      value: 'orders-client:'
    - name: MARIADB_ROOT_PASSWORD
      valueFrom:
        secretKeyRef:
          key: password
          name: orders-root
    - name: MYSQL_INITDB_SKIP_TZINFO
      value: '1'
    image: mariadb-operator/mariadb-operator:26.6.0
    imagePullPolicy: IfNotPresent
    name: init
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /etc/mysql/conf.d
      name: config
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
      subPath: storage
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
    - mountPath: /etc/mysql/mariadb.conf.d
      name: storage
      subPath: galera
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext:
    fsGroup: 999
    runAsGroup: 999
    runAsNonRoot: true
    runAsUser: 999
  serviceAccount: orders
  serviceAccountName: orders
  subdomain: orders-internal
  terminationGracePeriodSeconds: 30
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
  - name: storage
    persistentVolumeClaim:
      claimName: storage-orders-2
  - name: config
    projected:
      defaultMode: 420
      sources:
      - configMap:
          items:
          - key: 0-default.cnf
            path: 0-default.cnf
          name: orders-config-default
      - configMap:
          items:
          - key: 1-tls.cnf
            path: 1-tls.cnf
          name: orders-config-tls
  - name: pki
    projected:
      defaultMode: 420
      sources:
      - secret:
          items:
          - key: ca.crt
            path: ca.crt
          name: orders-ca-bundle
      - secret:
          items:
          - key: tls.crt
            path: client.crt
          - key: tls.key
            path: client.key
          name: orders-client-cert
      - secret:
          items:
          - key: tls.crt
            path: server.crt
          - key: tls.key
            path: server.key
          name: orders-server-cert
  - name: serviceaccount
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3600
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:09:42Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:09:42Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:09:55Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:09:55Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:09:39Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: mariadb-operator/mariadb-operator:26.6.0
    lastState: {}
    name: agent
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T18:09:43Z'
    volumeMounts:
    - mountPath: /etc/mysql/conf.d
      name: config
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
    - mountPath: /etc/mysql/mariadb.conf.d
      name: storage
  - image: library/mariadb:10.11.19
    lastState: {}
    name: mariadb
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T18:09:42Z'
    volumeMounts:
    - mountPath: /etc/mysql/conf.d
      name: config
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
    - mountPath: /etc/mysql/mariadb.conf.d
      name: storage
  hostIP: 10.244.0.1
  initContainerStatuses:
  - image: mariadb-operator/mariadb-operator:26.6.0
    lastState: {}
    name: init
    ready: true
    resources: {}
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T18:09:41Z'
        reason: Completed
        startedAt: '2027-01-08T18:09:41Z'
    volumeMounts:
    - mountPath: /etc/mysql/conf.d
      name: config
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
    - mountPath: /etc/mysql/mariadb.conf.d
      name: storage
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.120
  qosClass: BestEffort
  startTime: '2027-01-08T18:09:39Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T18:04:17Z'
  generateName: orders-fb-daily-20270108180416-
  generation: 1
  labels:
    batch.kubernetes.io/controller-uid: a636c43d-654b-4185-8a91-3cd4b8f5cc3f
    batch.kubernetes.io/job-name: orders-fb-daily-20270108180416
    controller-uid: a636c43d-654b-4185-8a91-3cd4b8f5cc3f
    job-name: orders-fb-daily-20270108180416
  name: orders-fb-daily-20270108180416-6dlpl
  namespace: scenario-mariadb-galera-b
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: orders-fb-daily-20270108180416
    uid: a636c43d-654b-4185-8a91-3cd4b8f5cc3f
  resourceVersion: '16749'
  uid: ace8368d-d368-47e9-babd-586521f7993e
spec:
  affinity:
    podAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/instance: orders
            statefulset.kubernetes.io/pod-name: orders-1
        topologyKey: kubernetes.io/hostname
  containers:
  - args:
    - backup
    - --path
    - /backup
    - --target-file-path
    - /backup/0-backup-target.txt
    - --backup-content-type
    - Physical
    - --max-retention
    - 168h0m0s
    - --compression
    - gzip
    - --log-level
    - info
    - --s3
    - --s3-bucket
    - backups
    - --s3-endpoint
    - s3.s3.svc.cluster.local:8333
    - --s3-region
    - us-east-1
    - --s3-prefix
    - scenario-mariadb-galera-b/orders/20270108-930ab19d/daily
    - --physical-backup-dir-path
    - /backup/full
    env:
    - name: AWS_ACCESS_KEY_ID
      valueFrom:
        secretKeyRef:
          key: AWS_ACCESS_KEY_ID
          name: backup-credentials
    - name: AWS_SECRET_ACCESS_KEY
      valueFrom:
        secretKeyRef:
          key: AWS_SECRET_ACCESS_KEY
          name: backup-credentials
    image: mariadb-operator/mariadb-operator:26.6.0
    imagePullPolicy: IfNotPresent
    name: mariadb-operator
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /backup
      name: backup
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
      subPath: storage
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  initContainers:
  - args:
    - "set -euo pipefail;echo \U0001F4BE Writing target file: /backup/0-backup-target.txt;printf \"/backup/physicalbackup-20270108180416.xb.gz\" > /backup/0-backup-target.txt;echo \U0001F4BE Taking backup: $(cat '/backup/0-backup-target.txt');mariadb-backup --user=${MARIADB_OPERATOR_USER} --password=${MARIADB_OPERATOR_PASSWORD} --host=orders-1.orders-internal.scenario-mariadb-galera-b.svc.cluster.local --port=3306 --backup --stream=xbstream --databases-exclude='lost+found' --ssl --ssl-ca /etc/pki/ca.crt --ssl-cert /etc/pki/client.crt --ssl-key /etc/pki/client.key --ssl-verify-server-cert > $(cat '/backup/0-backup-target.txt')"
    command:
    - bash
    - -c
    env:
    - name: MARIADB_OPERATOR_USER
      value: root
    - name: MARIADB_OPERATOR_PASSWORD
      valueFrom:
        secretKeyRef:
          key: password
          name: orders-root
    image: mariadb:10.11.19
    imagePullPolicy: IfNotPresent
    name: mariadb
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /backup
      name: backup
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
      subPath: storage
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: OnFailure
  schedulerName: default-scheduler
  securityContext:
    fsGroup: 999
    runAsGroup: 999
    runAsNonRoot: true
    runAsUser: 999
  serviceAccount: orders-fb-daily
  serviceAccountName: orders-fb-daily
  terminationGracePeriodSeconds: 30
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
  - emptyDir: {}
    name: backup
  - name: pki
    projected:
      defaultMode: 420
      sources:
      - secret:
          items:
          - key: ca.crt
            path: ca.crt
          name: orders-ca-bundle
      - secret:
          items:
          - key: tls.crt
            path: client.crt
          - key: tls.key
            path: client.key
          name: orders-client-cert
      - secret:
          items:
          - key: tls.crt
            path: server.crt
          - key: tls.key
            path: server.key
          name: orders-server-cert
  - name: storage
    persistentVolumeClaim:
      claimName: storage-orders-1
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:04:41Z'
    observedGeneration: 1
    status: 'False'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:04:23Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:04:39Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:04:39Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:04:18Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: mariadb-operator/mariadb-operator:26.6.0
    lastState: {}
    name: mariadb-operator
    ready: false
    resources: {}
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T18:04:38Z'
        reason: Completed
        startedAt: '2027-01-08T18:04:24Z'
    volumeMounts:
    - mountPath: /backup
      name: backup
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
  hostIP: 10.244.0.1
  initContainerStatuses:
  - image: library/mariadb:10.11.19
    lastState: {}
    name: mariadb
    ready: true
    resources: {}
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T18:04:23Z'
        reason: Completed
        startedAt: '2027-01-08T18:04:20Z'
    volumeMounts:
    - mountPath: /backup
      name: backup
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
  observedGeneration: 1
  phase: Succeeded
  podIP: 10.244.0.111
  qosClass: BestEffort
  startTime: '2027-01-08T18:04:18Z'
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    firebreak.dev/rebound: 'true'
    firebreak.dev/undeleted-from: 0220f589-88b9-40e2-9b06-765d2a18207c
    pv.kubernetes.io/bind-completed: 'yes'
  creationTimestamp: '2027-01-08T17:58:05Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    firebreak.dev/volume-created: '1799430916'
    pvc.k8s.mariadb.com/role: storage
  name: storage-orders-0
  namespace: scenario-mariadb-galera-b
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders
    uid: c07bfb8e-f7a6-4bfe-8809-4727054cf73e
  resourceVersion: '14728'
  uid: accf3617-7dc6-4f34-acf9-6942288c6a6b
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-mariadb-galera-b
  volumeMode: Filesystem
  volumeName: scenario-mariadb-galera-b-1799430916-12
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
    firebreak.dev/rebound: 'true'
    firebreak.dev/undeleted-from: 0220f589-88b9-40e2-9b06-765d2a18207c
    pv.kubernetes.io/bind-completed: 'yes'
  creationTimestamp: '2027-01-08T17:58:06Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    firebreak.dev/volume-created: '1799430916'
    pvc.k8s.mariadb.com/role: storage
  name: storage-orders-1
  namespace: scenario-mariadb-galera-b
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders
    uid: c07bfb8e-f7a6-4bfe-8809-4727054cf73e
  resourceVersion: '14750'
  uid: c10ebbd2-9f4e-40d7-885e-8e01691f85d6
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-mariadb-galera-b
  volumeMode: Filesystem
  volumeName: scenario-mariadb-galera-b-1799430916-14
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
    firebreak.dev/rebound: 'true'
    firebreak.dev/undeleted-from: 0220f589-88b9-40e2-9b06-765d2a18207c
    pv.kubernetes.io/bind-completed: 'yes'
  creationTimestamp: '2027-01-08T17:58:07Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    firebreak.dev/volume-created: '1799430916'
    pvc.k8s.mariadb.com/role: storage
  name: storage-orders-2
  namespace: scenario-mariadb-galera-b
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders
    uid: c07bfb8e-f7a6-4bfe-8809-4727054cf73e
  resourceVersion: '14741'
  uid: 8dcc6d53-819d-489a-ad37-c2fd95d7424b
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-mariadb-galera-b
  volumeMode: Filesystem
  volumeName: scenario-mariadb-galera-b-1799430916-13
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
    pv.kubernetes.io/bind-completed: 'yes'
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T18:06:02Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    pvc.k8s.mariadb.com/role: storage
  name: storage-orders-3
  namespace: scenario-mariadb-galera-b
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders
    uid: c07bfb8e-f7a6-4bfe-8809-4727054cf73e
  resourceVersion: '17030'
  uid: 325a597c-2736-40f0-83bd-bd87428f2652
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-mariadb-galera-b
  volumeMode: Filesystem
  volumeName: scenario-mariadb-galera-b-1799430916-9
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
    pv.kubernetes.io/bind-completed: 'yes'
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T18:06:02Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    pvc.k8s.mariadb.com/role: storage
  name: storage-orders-4
  namespace: scenario-mariadb-galera-b
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders
    uid: c07bfb8e-f7a6-4bfe-8809-4727054cf73e
  resourceVersion: '17033'
  uid: c868b19b-1c9c-46fc-8087-6a28d8bffb42
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-mariadb-galera-b
  volumeMode: Filesystem
  volumeName: scenario-mariadb-galera-b-1799430916-4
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
  creationTimestamp: '2027-01-08T17:58:09Z'
  name: orders
  namespace: scenario-mariadb-galera-b
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: e27370fe-a6f1-4a3b-9c0d-26d2cbc7b839
  resourceVersion: '14727'
  uid: c5cc691d-b43d-4e1a-96b9-a4b75a7407e4
spec:
  clusterIP: 10.96.0.17
  clusterIPs:
  - 10.96.0.17
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: mariadb
    port: 3306
    protocol: TCP
    targetPort: 3306
  selector:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: '2027-01-08T17:58:09Z'
  name: orders-internal
  namespace: scenario-mariadb-galera-b
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: e27370fe-a6f1-4a3b-9c0d-26d2cbc7b839
  resourceVersion: '14721'
  uid: d0a3680d-87c3-4cea-af11-2835e831f06d
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: mariadb
    port: 3306
    protocol: TCP
    targetPort: 3306
  - name: agent
    port: 5555
    protocol: TCP
    targetPort: 5555
  - name: agent-probe
    port: 5566
    protocol: TCP
    targetPort: 5566
  - appProtocol: mysql
    name: cluster
    port: 4567
    protocol: TCP
    targetPort: 4567
  - appProtocol: mysql
    name: ist
    port: 4568
    protocol: TCP
    targetPort: 4568
  - appProtocol: mysql
    name: sst
    port: 4444
    protocol: TCP
    targetPort: 4444
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: '2027-01-08T17:58:09Z'
  name: orders-primary
  namespace: scenario-mariadb-galera-b
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: e27370fe-a6f1-4a3b-9c0d-26d2cbc7b839
  resourceVersion: '17990'
  uid: 681a0688-5afa-4e99-8a53-77841e2f21b1
spec:
  clusterIP: 10.96.0.112
  clusterIPs:
  - 10.96.0.112
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: mariadb
    port: 3306
    protocol: TCP
    targetPort: 3306
  selector:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    statefulset.kubernetes.io/pod-name: orders-0
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: '2027-01-08T17:58:09Z'
  name: orders-secondary
  namespace: scenario-mariadb-galera-b
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: e27370fe-a6f1-4a3b-9c0d-26d2cbc7b839
  resourceVersion: '14756'
  uid: 26478fcf-dd76-4c48-aaa6-78e7d3166ce8
spec:
  clusterIP: 10.96.0.164
  clusterIPs:
  - 10.96.0.164
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: mariadb
    port: 3306
    protocol: TCP
    targetPort: 3306
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  creationTimestamp: '2027-01-08T17:58:08Z'
  generation: 1
  name: orders
  namespace: scenario-mariadb-galera-b
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: e27370fe-a6f1-4a3b-9c0d-26d2cbc7b839
  resourceVersion: '18020'
  uid: 058b7a79-3ee1-4577-b8c3-0ba8be83f2ed
spec:
  minAvailable: 50%
  selector:
    matchLabels:
      app.kubernetes.io/instance: orders
      app.kubernetes.io/name: mariadb
status:
  conditions:
  - lastTransitionTime: '2027-01-08T18:10:35Z'
    message: ''
    observedGeneration: 1
    reason: SufficientPods
    status: 'True'
    type: DisruptionAllowed
  currentHealthy: 3
  desiredHealthy: 2
  disruptionsAllowed: 1
  expectedPods: 3
  observedGeneration: 1
---
apiVersion: batch/v1
kind: Job
metadata:
  creationTimestamp: '2027-01-08T18:04:17Z'
  generation: 1
  labels:
    batch.kubernetes.io/controller-uid: a636c43d-654b-4185-8a91-3cd4b8f5cc3f
    batch.kubernetes.io/job-name: orders-fb-daily-20270108180416
    controller-uid: a636c43d-654b-4185-8a91-3cd4b8f5cc3f
    job-name: orders-fb-daily-20270108180416
  name: orders-fb-daily-20270108180416
  namespace: scenario-mariadb-galera-b
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PhysicalBackup
    name: orders-fb-daily
    uid: 9271e4f5-16bc-4a58-933a-c24f9003cea0
  resourceVersion: '16756'
  uid: a636c43d-654b-4185-8a91-3cd4b8f5cc3f
spec:
  backoffLimit: 5
  completionMode: NonIndexed
  completions: 1
  manualSelector: false
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: a636c43d-654b-4185-8a91-3cd4b8f5cc3f
  suspend: false
  template:
    metadata:
      labels:
        batch.kubernetes.io/controller-uid: a636c43d-654b-4185-8a91-3cd4b8f5cc3f
        batch.kubernetes.io/job-name: orders-fb-daily-20270108180416
        controller-uid: a636c43d-654b-4185-8a91-3cd4b8f5cc3f
        job-name: orders-fb-daily-20270108180416
      name: orders-fb-daily-20270108180416
      namespace: scenario-mariadb-galera-b
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/instance: orders
                statefulset.kubernetes.io/pod-name: orders-1
            topologyKey: kubernetes.io/hostname
      containers:
      - args:
        - backup
        - --path
        - /backup
        - --target-file-path
        - /backup/0-backup-target.txt
        - --backup-content-type
        - Physical
        - --max-retention
        - 168h0m0s
        - --compression
        - gzip
        - --log-level
        - info
        - --s3
        - --s3-bucket
        - backups
        - --s3-endpoint
        - s3.s3.svc.cluster.local:8333
        - --s3-region
        - us-east-1
        - --s3-prefix
        - scenario-mariadb-galera-b/orders/20270108-930ab19d/daily
        - --physical-backup-dir-path
        - /backup/full
        env:
        - name: AWS_ACCESS_KEY_ID
          valueFrom:
            secretKeyRef:
              key: AWS_ACCESS_KEY_ID
              name: backup-credentials
        - name: AWS_SECRET_ACCESS_KEY
          valueFrom:
            secretKeyRef:
              key: AWS_SECRET_ACCESS_KEY
              name: backup-credentials
        image: mariadb-operator/mariadb-operator:26.6.0
        imagePullPolicy: IfNotPresent
        name: mariadb-operator
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /backup
          name: backup
        - mountPath: /etc/pki
          name: pki
        - mountPath: /var/lib/mysql
          name: storage
          subPath: storage
      dnsPolicy: ClusterFirst
      initContainers:
      - args:
        - "set -euo pipefail;echo \U0001F4BE Writing target file: /backup/0-backup-target.txt;printf \"/backup/physicalbackup-20270108180416.xb.gz\" > /backup/0-backup-target.txt;echo \U0001F4BE Taking backup: $(cat '/backup/0-backup-target.txt');mariadb-backup --user=${MARIADB_OPERATOR_USER} --password=${MARIADB_OPERATOR_PASSWORD} --host=orders-1.orders-internal.scenario-mariadb-galera-b.svc.cluster.local --port=3306 --backup --stream=xbstream --databases-exclude='lost+found' --ssl --ssl-ca /etc/pki/ca.crt --ssl-cert /etc/pki/client.crt --ssl-key /etc/pki/client.key --ssl-verify-server-cert > $(cat '/backup/0-backup-target.txt')"
        command:
        - bash
        - -c
        env:
        - name: MARIADB_OPERATOR_USER
          value: root
        - name: MARIADB_OPERATOR_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: orders-root
        image: mariadb:10.11.19
        imagePullPolicy: IfNotPresent
        name: mariadb
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /backup
          name: backup
        - mountPath: /etc/pki
          name: pki
        - mountPath: /var/lib/mysql
          name: storage
          subPath: storage
      restartPolicy: OnFailure
      schedulerName: default-scheduler
      securityContext:
        fsGroup: 999
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
      serviceAccount: orders-fb-daily
      serviceAccountName: orders-fb-daily
      terminationGracePeriodSeconds: 30
      volumes:
      - emptyDir: {}
        name: backup
      - name: pki
        projected:
          defaultMode: 420
          sources:
          - secret:
              items:
              - key: ca.crt
                path: ca.crt
              name: orders-ca-bundle
          - secret:
              items:
              - key: tls.crt
                path: client.crt
              - key: tls.key
                path: client.key
              name: orders-client-cert
          - secret:
              items:
              - key: tls.crt
                path: server.crt
              - key: tls.key
                path: server.key
              name: orders-server-cert
      - name: storage
        persistentVolumeClaim:
          claimName: storage-orders-1
status:
  completionTime: '2027-01-08T18:04:44Z'
  conditions:
  - lastProbeTime: '2027-01-08T18:04:44Z'
    lastTransitionTime: '2027-01-08T18:04:44Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: SuccessCriteriaMet
  - lastProbeTime: '2027-01-08T18:04:46Z'
    lastTransitionTime: '2027-01-08T18:04:46Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: Complete
  ready: 0
  startTime: '2027-01-08T18:04:17Z'
  succeeded: 1
  terminating: 0
  uncountedTerminatedPods: {}
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T17:58:08Z'
  name: orders-config-default
  namespace: scenario-mariadb-galera-b
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: e27370fe-a6f1-4a3b-9c0d-26d2cbc7b839
  resourceVersion: '14702'
  uid: 1b90f8be-01e3-4ba7-a44d-c582373de666
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T17:58:08Z'
  name: orders-config-tls
  namespace: scenario-mariadb-galera-b
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: e27370fe-a6f1-4a3b-9c0d-26d2cbc7b839
  resourceVersion: '14709'
  uid: 013d5755-b585-4e5c-a653-4bb6d6af8c84
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T18:10:35Z'
  creationTimestamp: '2027-01-08T17:58:09Z'
  labels:
    endpoints.kubernetes.io/managed-by: endpoint-controller
  name: orders
  namespace: scenario-mariadb-galera-b
  resourceVersion: '18019'
  uid: cfaf12c3-f0f8-44ae-9b87-c50b92d913cb
subsets:
- addresses:
  - ip: 10.244.0.120
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-2
      namespace: scenario-mariadb-galera-b
      uid: 11da4090-e1c1-485b-ad35-09c83cbd58db
  - ip: 10.244.0.121
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-0
      namespace: scenario-mariadb-galera-b
      uid: 873cd30e-118d-4af2-bf0e-0cfeeb2862ef
  - ip: 10.244.0.122
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-1
      namespace: scenario-mariadb-galera-b
      uid: 00c47fdf-4b1c-4225-8e7e-465efe00c24d
  ports:
  - name: mariadb
    port: 3306
    protocol: TCP
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T18:10:19Z'
  creationTimestamp: '2027-01-08T17:58:09Z'
  labels:
    endpoints.kubernetes.io/managed-by: endpoint-controller
    service.kubernetes.io/headless: ''
  name: orders-internal
  namespace: scenario-mariadb-galera-b
  resourceVersion: '17965'
  uid: 136cb832-3610-4e68-b0e4-a64fb07ee572
subsets:
- addresses:
  - hostname: orders-2
    ip: 10.244.0.120
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-2
      namespace: scenario-mariadb-galera-b
      uid: 11da4090-e1c1-485b-ad35-09c83cbd58db
  - hostname: orders-0
    ip: 10.244.0.121
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-0
      namespace: scenario-mariadb-galera-b
      uid: 873cd30e-118d-4af2-bf0e-0cfeeb2862ef
  - hostname: orders-1
    ip: 10.244.0.122
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-1
      namespace: scenario-mariadb-galera-b
      uid: 00c47fdf-4b1c-4225-8e7e-465efe00c24d
  ports:
  - name: agent-probe
    port: 5566
    protocol: TCP
  - appProtocol: mysql
    name: cluster
    port: 4567
    protocol: TCP
  - appProtocol: mysql
    name: sst
    port: 4444
    protocol: TCP
  - name: mariadb
    port: 3306
    protocol: TCP
  - appProtocol: mysql
    name: ist
    port: 4568
    protocol: TCP
  - name: agent
    port: 5555
    protocol: TCP
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T18:10:14Z'
  creationTimestamp: '2027-01-08T17:58:09Z'
  labels:
    endpoints.kubernetes.io/managed-by: endpoint-controller
  name: orders-primary
  namespace: scenario-mariadb-galera-b
  resourceVersion: '17991'
  uid: ea80776d-3df5-43bc-9656-264550eb2af0
subsets:
- addresses:
  - ip: 10.244.0.121
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-0
      namespace: scenario-mariadb-galera-b
      uid: 873cd30e-118d-4af2-bf0e-0cfeeb2862ef
  ports:
  - name: mariadb
    port: 3306
    protocol: TCP
