apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-08T17:45:21Z'
  labels:
    firebreak.dev/runs: enabled
    kubernetes.io/metadata.name: scenario-mariadb-replication
  name: scenario-mariadb-replication
  resourceVersion: '9705'
  uid: 59f26198-f849-4b72-a182-d535fb994913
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
  resourceVersion: '9660'
  uid: 468ee8f5-723e-4935-b5e3-1868508728b7
spec: {}
status:
  conditions:
  - lastHeartbeatTime: '2027-01-08T17:43:44Z'
    lastTransitionTime: '2027-01-08T17:07:39Z'
    message: kubelet has sufficient memory available
    reason: KubeletHasSufficientMemory
    status: 'False'
    type: MemoryPressure
  - lastHeartbeatTime: '2027-01-08T17:43:44Z'
    lastTransitionTime: '2027-01-08T17:07:39Z'
    message: kubelet has no disk pressure
    reason: KubeletHasNoDiskPressure
    status: 'False'
    type: DiskPressure
  - lastHeartbeatTime: '2027-01-08T17:43:44Z'
    lastTransitionTime: '2027-01-08T17:07:39Z'
    message: kubelet has sufficient PID available
    reason: KubeletHasSufficientPID
    status: 'False'
    type: PIDPressure
  - lastHeartbeatTime: '2027-01-08T17:43:44Z'
    lastTransitionTime: '2027-01-08T17:07:39Z'
    message: kubelet is posting ready status
    reason: KubeletReady
    status: 'True'
    type: Ready
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  creationTimestamp: '2027-01-08T17:45:22Z'
  labels:
    scenario: scenario-mariadb-replication
  name: scenario-mariadb-replication
  resourceVersion: '9709'
  uid: 072e134f-a8a6-4132-b9ea-b73f3ed9bb83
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
  creationTimestamp: '2027-01-08T17:45:24Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-mariadb-replication
  name: scenario-mariadb-replication-1799430323-1
  resourceVersion: '9902'
  uid: a9b88d37-b342-4961-abf5-320ff8e270a6
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: storage-orders-0
    namespace: scenario-mariadb-replication
    resourceVersion: '9882'
    uid: 6185dd9b-24ca-4db0-b345-0624d9a0ede2
  hostPath:
    path: /tmp/scenario-mariadb-replication-1799430323-1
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
  storageClassName: scenario-mariadb-replication
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T17:45:39Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:45:24Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-mariadb-replication
  name: scenario-mariadb-replication-1799430323-10
  resourceVersion: '9948'
  uid: 3840c39d-d530-4b5c-9ed9-6f277ef1e6e3
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: storage-orders-1
    namespace: scenario-mariadb-replication
    resourceVersion: '9921'
    uid: e710a141-da2d-44b1-82a5-20be27d594dc
  hostPath:
    path: /tmp/scenario-mariadb-replication-1799430323-10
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
  storageClassName: scenario-mariadb-replication
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T17:45:41Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:45:24Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-mariadb-replication
  name: scenario-mariadb-replication-1799430323-13
  resourceVersion: '10425'
  uid: db5fa131-9cf8-4508-95e4-954c8976f07f
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: storage-orders-3
    namespace: scenario-mariadb-replication
    resourceVersion: '10403'
    uid: 087048c8-57b5-4b45-9aa7-55e573353a29
  hostPath:
    path: /tmp/scenario-mariadb-replication-1799430323-13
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
  storageClassName: scenario-mariadb-replication
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T17:46:49Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:45:25Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-mariadb-replication
  name: scenario-mariadb-replication-1799430323-20
  resourceVersion: '9957'
  uid: 18480687-1414-4afa-b6af-86ac8f728f41
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: storage-orders-2
    namespace: scenario-mariadb-replication
    resourceVersion: '9898'
    uid: d9197bc3-ac4e-4bea-b411-82324706048c
  hostPath:
    path: /tmp/scenario-mariadb-replication-1799430323-20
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
  storageClassName: scenario-mariadb-replication
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T17:45:40Z'
  phase: Bound
---
apiVersion: k8s.mariadb.com/v1alpha1
kind: Database
metadata:
  creationTimestamp: '2027-01-08T17:46:04Z'
  finalizers:
  - database.k8s.mariadb.com/finalizer
  generation: 1
  name: orders-database
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: 7623974e-00d2-4a2f-8445-72c93811b628
  resourceVersion: '10160'
  uid: da95db3c-3c70-4fa9-80ef-ac3cc4162f7d
spec:
  characterSet: utf8
  collate: utf8_general_ci
  mariaDbRef:
    name: orders
    namespace: scenario-mariadb-replication
    waitForIt: false
  name: app
status:
  conditions:
  - lastTransitionTime: '2027-01-08T17:46:04Z'
    message: Created
    reason: Created
    status: 'True'
    type: Ready
---
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  creationTimestamp: '2027-01-08T17:46:04Z'
  finalizers:
  - grant.k8s.mariadb.com/finalizer
  generation: 1
  name: orders-mariadb-sys-global-priv
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: 7623974e-00d2-4a2f-8445-72c93811b628
  resourceVersion: '10168'
  uid: ccd7e12a-bac1-483a-8db6-85d1fbe6e0dc
spec:
  cleanupPolicy: Skip
  database: mysql
  grantOption: false
  host: localhost
  mariaDbRef:
    name: orders
    namespace: scenario-mariadb-replication
    waitForIt: false
  privileges:
  - SELECT
  - UPDATE
  - DELETE
  table: global_priv
  username: mariadb.sys
status:
  conditions:
  - lastTransitionTime: '2027-01-08T17:46:05Z'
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
  creationTimestamp: '2027-01-08T17:46:05Z'
  finalizers:
  - grant.k8s.mariadb.com/finalizer
  generation: 1
  name: orders-user-all
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: 7623974e-00d2-4a2f-8445-72c93811b628
  resourceVersion: '10178'
  uid: b7910c07-c80f-412e-8a63-8d831154b51f
spec:
  database: app
  grantOption: false
  host: '%'
  mariaDbRef:
    name: orders
    namespace: scenario-mariadb-replication
    waitForIt: false
  privileges:
  - ALL PRIVILEGES
  table: '*'
  username: app
status:
  conditions:
  - lastTransitionTime: '2027-01-08T17:46:06Z'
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
  creationTimestamp: '2027-01-08T17:45:38Z'
  generation: 3
  name: orders
  namespace: scenario-mariadb-replication
  resourceVersion: '10672'
  uid: 7623974e-00d2-4a2f-8445-72c93811b628
spec:
  database: app
  image: mariadb:10.11.19
  passwordSecretKeyRef:
    generate: true
    key: password
    name: orders-password
  port: 3306
  readinessProbe:
    initialDelaySeconds: 3
  replicas: 4
  replicasAllowEvenNumber: false
  replication:
    agent:
      gracefulShutdownTimeout: 1s
      image: mariadb-operator/mariadb-operator:26.6.0
      kubernetesAuth:
        enabled: true
      port: 5555
      probePort: 5566
    enabled: true
    gtidStrictMode: true
    initContainer:
      image: mariadb-operator/mariadb-operator:26.6.0
    primary:
      autoFailover: true
      autoFailoverDelay: 0s
      podIndex: 0
    replica:
      bootstrapFrom:
        physicalBackupTemplateRef:
          name: orders-fb-daily
      gtid: CurrentPos
      replPasswordSecretKeyRef:
        generate: true
        key: password
        name: orders-repl-password
      syncTimeout: 10s
    semiSyncEnabled: true
    standaloneProbes: false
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
    storageClassName: scenario-mariadb-replication
    volumeClaimTemplate:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 1Gi
      storageClassName: scenario-mariadb-replication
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
  - lastTransitionTime: '2027-01-08T17:47:03Z'
    message: Running
    reason: StatefulSetReady
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-08T17:45:39Z'
    message: Updated
    reason: Updated
    status: 'True'
    type: Updated
  - lastTransitionTime: '2027-01-08T17:46:03Z'
    message: Replication configured
    reason: ReplicationConfigured
    status: 'True'
    type: ReplicationConfigured
  - lastTransitionTime: '2027-01-08T17:47:00Z'
    message: Scaled out
    reason: ScaledOut
    status: 'True'
    type: ScaledOut
  currentPrimary: orders-0
  currentPrimaryPodIndex: 0
  defaultVersion: '10.11'
  replicas: 4
  replication:
    replicas:
      orders-1:
        gtidCurrentPos: 0-10-612
        gtidIOPos: 0-10-612
        lastErrorTransitionTime: '2027-01-08T17:46:03Z'
        lastIOErrno: 0
        lastIOError: ''
        lastSQLErrno: 0
        lastSQLError: ''
        secondsBehindMaster: 0
        slaveIORunning: true
        slaveSQLRunning: true
        usingGtid: Current_Pos
      orders-2:
        gtidCurrentPos: 0-10-612
        gtidIOPos: 0-10-612
        lastErrorTransitionTime: '2027-01-08T17:46:03Z'
        lastIOErrno: 0
        lastIOError: ''
        lastSQLErrno: 0
        lastSQLError: ''
        secondsBehindMaster: 0
        slaveIORunning: true
        slaveSQLRunning: true
        usingGtid: Current_Pos
      orders-3:
        gtidCurrentPos: 0-10-612
        gtidIOPos: 0-10-612
        lastErrorTransitionTime: '2027-01-08T17:47:00Z'
        lastIOErrno: 0
        lastIOError: ''
        lastSQLErrno: 0
        lastSQLError: ''
        secondsBehindMaster: 0
        slaveIORunning: true
        slaveSQLRunning: true
        usingGtid: Slave_Pos
    roles:
      orders-0: Primary
      orders-1: Replica
      orders-2: Replica
      orders-3: Replica
  rootPasswordHash: 9de8150bc748c2dd817cda25026275e70efa7e3501142778be9b7df05dd7eace
  tls:
    caBundle:
    - issuer: CN=orders-ca
      notAfter: '2030-01-07T17:45:38Z'
      notBefore: '2027-01-08T16:45:38Z'
      subject: CN=orders-ca
    clientCert:
      issuer: CN=orders-ca
      notAfter: '2027-04-08T17:45:38Z'
      notBefore: '2027-01-08T16:45:38Z'
      subject: CN=orders-client
    serverCert:
      issuer: CN=orders-ca
      notAfter: '2027-04-08T17:45:38Z'
      notBefore: '2027-01-08T16:45:38Z'
      subject: CN=orders.scenario-mariadb-replication.svc.cluster.local
---
apiVersion: k8s.mariadb.com/v1alpha1
kind: PhysicalBackup
metadata:
  annotations:
    firebreak.dev/written: '{"compression":"gzip","mariaDbRef":{"name":"orders"},"maxRetention":"168h","schedule":{"cron":"0 5 * * *","immediate":true},"storage":{"s3":{"accessKeyIdSecretKeyRef":{"key":"AWS_ACCESS_KEY_ID","name":"backup-credentials"},"bucket":"backups","endpoint":"s3.s3.svc.cluster.local:8333","prefix":"scenario-mariadb-replication/orders/20270108-b693c36e/daily","region":"us-east-1","secretAccessKeySecretKeyRef":{"key":"AWS_SECRET_ACCESS_KEY","name":"backup-credentials"}}},"target":"PreferReplica"}'
  creationTimestamp: '2027-01-08T17:45:42Z'
  generation: 2
  labels:
    app.kubernetes.io/managed-by: firebreak
  name: orders-fb-daily
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: false
    controller: false
    kind: MariaDB
    name: orders
    uid: 7623974e-00d2-4a2f-8445-72c93811b628
  resourceVersion: '10246'
  uid: 7449b8a3-098f-446d-b257-e49f9b34c9a3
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
      prefix: scenario-mariadb-replication/orders/20270108-b693c36e/daily
      region: us-east-1
      secretAccessKeySecretKeyRef:
        key: AWS_SECRET_ACCESS_KEY
        name: backup-credentials
  successfulJobsHistoryLimit: 5
  target: PreferReplica
  timeout: 1h0m0s
status:
  conditions:
  - lastTransitionTime: '2027-01-08T17:46:20Z'
    message: Success
    reason: JobComplete
    status: 'True'
    type: Complete
  lastScheduleCheckTime: '2027-01-08T17:46:08Z'
  lastScheduleTime: '2027-01-08T17:46:08Z'
---
apiVersion: k8s.mariadb.com/v1alpha1
kind: User
metadata:
  creationTimestamp: '2027-01-08T17:46:04Z'
  finalizers:
  - user.k8s.mariadb.com/finalizer
  generation: 1
  name: orders-mariadb-sys
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: 7623974e-00d2-4a2f-8445-72c93811b628
  resourceVersion: '10162'
  uid: 6cf19b27-6077-4943-95cd-9c2548aa6539
spec:
  cleanupPolicy: Skip
  host: localhost
  mariaDbRef:
    name: orders
    namespace: scenario-mariadb-replication
    waitForIt: false
  maxUserConnections: 20
  name: mariadb.sys
  passwordPlugin: {}
status:
  conditions:
  - lastTransitionTime: '2027-01-08T17:46:04Z'
    message: Created
    reason: Created
    status: 'True'
    type: Ready
---
apiVersion: k8s.mariadb.com/v1alpha1
kind: User
metadata:
  creationTimestamp: '2027-01-08T17:46:05Z'
  finalizers:
  - user.k8s.mariadb.com/finalizer
  generation: 1
  name: orders-user
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: 7623974e-00d2-4a2f-8445-72c93811b628
  resourceVersion: '10172'
  uid: a9617871-d275-487e-bbfb-0c086cecd611
spec:
  host: '%'
  mariaDbRef:
    name: orders
    namespace: scenario-mariadb-replication
    waitForIt: false
  maxUserConnections: 20
  name: app
  passwordPlugin: {}
  passwordSecretKeyRef:
    key: password
    name: orders-password
status:
  conditions:
  - lastTransitionTime: '2027-01-08T17:46:05Z'
    message: Created
    reason: Created
    status: 'True'
    type: Ready
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    k8s.mariadb.com/mariadb: orders
    k8s.mariadb.com/replication: ''
  creationTimestamp: '2027-01-08T17:45:39Z'
  generation: 2
  name: orders
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: 7623974e-00d2-4a2f-8445-72c93811b628
  resourceVersion: '10611'
  uid: b372bc78-bb32-4706-9a52-365a175e2313
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Delete
    whenScaled: Retain
  podManagementPolicy: Parallel
  replicas: 4
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      app.kubernetes.io/instance: orders
      app.kubernetes.io/name: mariadb
  serviceName: orders-internal
  template:
    metadata:
      annotations:
        k8s.mariadb.com/ca: b2b311976d9d4900723af2b88d118c05c317dd98a702c0a690b7ca10cf43cbe4
        k8s.mariadb.com/client-cert: 79a79b6b35340c30db0af95fe61a7eeb4425fd8ace44e3166b5e0b8d82fe91c2
        k8s.mariadb.com/config-tls: 169a08c8cb9d9b89643267e720eb6e3c3c7894d6c18d429404a88d762c7388cd
        k8s.mariadb.com/mariadb: orders
        k8s.mariadb.com/replication: ''
        k8s.mariadb.com/server-cert: 17bc4342a6e9252d2f5869a21aa54452f20edc8c853425a42e76f25d5c25bc9b
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/name: mariadb
      name: orders
      namespace: scenario-mariadb-replication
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
        - name: MARIADB_REPL_ENABLED
          value: 'true'
        - name: MARIADB_REPL_GTID_STRICT_MODE
          value: 'true'
        - name: MARIADB_REPL_SEMI_SYNC_ENABLED
          value: 'true'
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
        - mountPath: /etc/mysql/mariadb.conf.d
          name: mariadb-config
        - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
          name: serviceaccount
      - args:
        - agent
        - replication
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
        - name: MARIADB_REPL_ENABLED
          value: 'true'
        - name: MARIADB_REPL_GTID_STRICT_MODE
          value: 'true'
        - name: MARIADB_REPL_SEMI_SYNC_ENABLED
          value: 'true'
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
        - mountPath: /etc/mysql/mariadb.conf.d
          name: mariadb-config
        - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
          name: serviceaccount
      dnsPolicy: ClusterFirst
      initContainers:
      - args:
        - init
        - replication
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
        - name: MARIADB_REPL_ENABLED
          value: 'true'
        - name: MARIADB_REPL_GTID_STRICT_MODE
          value: 'true'
        - name: MARIADB_REPL_SEMI_SYNC_ENABLED
          value: 'true'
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
        - mountPath: /etc/mysql/mariadb.conf.d
          name: mariadb-config
        - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
          name: serviceaccount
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
      - emptyDir: {}
        name: mariadb-config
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
      storageClassName: scenario-mariadb-replication
      volumeMode: Filesystem
    status:
      phase: Pending
status:
  availableReplicas: 4
  collisionCount: 0
  currentReplicas: 4
  currentRevision: orders-595dd486c8
  observedGeneration: 2
  readyReplicas: 4
  replicas: 4
  updateRevision: orders-595dd486c8
  updatedReplicas: 4
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    firebreak.dev/database: none
  creationTimestamp: '2027-01-08T17:46:09Z'
  generation: 1
  name: client
  namespace: scenario-mariadb-replication
  resourceVersion: '10199'
  uid: 7fb570b3-f2a3-4330-be62-5b8929b5dd9b
spec:
  containers:
  - command:
    - python3
    - /pods/writer.py
    - mariadb
    - orders-primary
    - '943036800'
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
    lastTransitionTime: '2027-01-08T17:46:11Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:46:09Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:46:11Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:46:11Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:46:09Z'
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
        startedAt: '2027-01-08T17:46:10Z'
    volumeMounts:
    - mountPath: /pods
      name: pods
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.64
  qosClass: Burstable
  startTime: '2027-01-08T17:46:09Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.mariadb.com/ca: b2b311976d9d4900723af2b88d118c05c317dd98a702c0a690b7ca10cf43cbe4
    k8s.mariadb.com/client-cert: 79a79b6b35340c30db0af95fe61a7eeb4425fd8ace44e3166b5e0b8d82fe91c2
    k8s.mariadb.com/config-tls: 169a08c8cb9d9b89643267e720eb6e3c3c7894d6c18d429404a88d762c7388cd
    k8s.mariadb.com/mariadb: orders
    k8s.mariadb.com/replication: ''
    k8s.mariadb.com/server-cert: 17bc4342a6e9252d2f5869a21aa54452f20edc8c853425a42e76f25d5c25bc9b
  creationTimestamp: '2027-01-08T17:45:39Z'
  generateName: orders-
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    apps.kubernetes.io/pod-index: '0'
    controller-revision-hash: orders-595dd486c8
    k8s.mariadb.com/role: primary
    statefulset.kubernetes.io/pod-name: orders-0
  name: orders-0
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders
    uid: b372bc78-bb32-4706-9a52-365a175e2313
  resourceVersion: '10152'
  uid: 65214009-b66e-4a50-8906-3a55f2cbfd5f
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
    - name: MARIADB_REPL_ENABLED
      value: 'true'
    - name: MARIADB_REPL_GTID_STRICT_MODE
      value: 'true'
    - name: MARIADB_REPL_SEMI_SYNC_ENABLED
      value: 'true'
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
    - mountPath: /etc/mysql/mariadb.conf.d
      name: mariadb-config
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
  - args:
    - agent
    - replication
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
    - name: MARIADB_REPL_ENABLED
      value: 'true'
    - name: MARIADB_REPL_GTID_STRICT_MODE
      value: 'true'
    - name: MARIADB_REPL_SEMI_SYNC_ENABLED
      value: 'true'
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
    - mountPath: /etc/mysql/mariadb.conf.d
      name: mariadb-config
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: orders-0
  initContainers:
  - args:
    - init
    - replication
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
    - name: MARIADB_REPL_ENABLED
      value: 'true'
    - name: MARIADB_REPL_GTID_STRICT_MODE
      value: 'true'
    - name: MARIADB_REPL_SEMI_SYNC_ENABLED
      value: 'true'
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
    - mountPath: /etc/mysql/mariadb.conf.d
      name: mariadb-config
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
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
  - emptyDir: {}
    name: mariadb-config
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
    lastTransitionTime: '2027-01-08T17:45:43Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:45:45Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:45:55Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:45:55Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:45:39Z'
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
        startedAt: '2027-01-08T17:45:46Z'
    volumeMounts:
    - mountPath: /etc/mysql/conf.d
      name: config
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
    - mountPath: /etc/mysql/mariadb.conf.d
      name: mariadb-config
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
  - image: library/mariadb:10.11.19
    lastState: {}
    name: mariadb
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T17:45:45Z'
    volumeMounts:
    - mountPath: /etc/mysql/conf.d
      name: config
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
    - mountPath: /etc/mysql/mariadb.conf.d
      name: mariadb-config
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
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
        finishedAt: '2027-01-08T17:45:45Z'
        reason: Completed
        startedAt: '2027-01-08T17:45:42Z'
    volumeMounts:
    - mountPath: /etc/mysql/conf.d
      name: config
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
    - mountPath: /etc/mysql/mariadb.conf.d
      name: mariadb-config
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.61
  qosClass: BestEffort
  startTime: '2027-01-08T17:45:39Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.mariadb.com/ca: b2b311976d9d4900723af2b88d118c05c317dd98a702c0a690b7ca10cf43cbe4
    k8s.mariadb.com/client-cert: 79a79b6b35340c30db0af95fe61a7eeb4425fd8ace44e3166b5e0b8d82fe91c2
    k8s.mariadb.com/config-tls: 169a08c8cb9d9b89643267e720eb6e3c3c7894d6c18d429404a88d762c7388cd
    k8s.mariadb.com/mariadb: orders
    k8s.mariadb.com/replication: ''
    k8s.mariadb.com/server-cert: 17bc4342a6e9252d2f5869a21aa54452f20edc8c853425a42e76f25d5c25bc9b
  creationTimestamp: '2027-01-08T17:45:40Z'
  generateName: orders-
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    apps.kubernetes.io/pod-index: '1'
    controller-revision-hash: orders-595dd486c8
    k8s.mariadb.com/role: replica
    statefulset.kubernetes.io/pod-name: orders-1
  name: orders-1
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders
    uid: b372bc78-bb32-4706-9a52-365a175e2313
  resourceVersion: '10149'
  uid: 8394996a-7140-4cd3-ab52-f1f2f324def0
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
    - name: MARIADB_REPL_ENABLED
      value: 'true'
    - name: MARIADB_REPL_GTID_STRICT_MODE
      value: 'true'
    - name: MARIADB_REPL_SEMI_SYNC_ENABLED
      value: 'true'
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
    - mountPath: /etc/mysql/mariadb.conf.d
      name: mariadb-config
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
  - args:
    - agent
    - replication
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
    - name: MARIADB_REPL_ENABLED
      value: 'true'
    - name: MARIADB_REPL_GTID_STRICT_MODE
      value: 'true'
    - name: MARIADB_REPL_SEMI_SYNC_ENABLED
      value: 'true'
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
    - mountPath: /etc/mysql/mariadb.conf.d
      name: mariadb-config
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: orders-1
  initContainers:
  - args:
    - init
    - replication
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
    - name: MARIADB_REPL_ENABLED
      value: 'true'
    - name: MARIADB_REPL_GTID_STRICT_MODE
      value: 'true'
    - name: MARIADB_REPL_SEMI_SYNC_ENABLED
      value: 'true'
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
    - mountPath: /etc/mysql/mariadb.conf.d
      name: mariadb-config
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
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
  - emptyDir: {}
    name: mariadb-config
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
    lastTransitionTime: '2027-01-08T17:45:44Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:45:46Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:45:56Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:45:56Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:45:41Z'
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
        startedAt: '2027-01-08T17:45:47Z'
    volumeMounts:
    - mountPath: /etc/mysql/conf.d
      name: config
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
    - mountPath: /etc/mysql/mariadb.conf.d
      name: mariadb-config
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
  - image: library/mariadb:10.11.19
    lastState: {}
    name: mariadb
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T17:45:47Z'
    volumeMounts:
    - mountPath: /etc/mysql/conf.d
      name: config
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
    - mountPath: /etc/mysql/mariadb.conf.d
      name: mariadb-config
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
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
        finishedAt: '2027-01-08T17:45:45Z'
        reason: Completed
        startedAt: '2027-01-08T17:45:44Z'
    volumeMounts:
    - mountPath: /etc/mysql/conf.d
      name: config
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
    - mountPath: /etc/mysql/mariadb.conf.d
      name: mariadb-config
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.62
  qosClass: BestEffort
  startTime: '2027-01-08T17:45:41Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.mariadb.com/ca: b2b311976d9d4900723af2b88d118c05c317dd98a702c0a690b7ca10cf43cbe4
    k8s.mariadb.com/client-cert: 79a79b6b35340c30db0af95fe61a7eeb4425fd8ace44e3166b5e0b8d82fe91c2
    k8s.mariadb.com/config-tls: 169a08c8cb9d9b89643267e720eb6e3c3c7894d6c18d429404a88d762c7388cd
    k8s.mariadb.com/mariadb: orders
    k8s.mariadb.com/replication: ''
    k8s.mariadb.com/server-cert: 17bc4342a6e9252d2f5869a21aa54452f20edc8c853425a42e76f25d5c25bc9b
  creationTimestamp: '2027-01-08T17:45:40Z'
  generateName: orders-
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    apps.kubernetes.io/pod-index: '2'
    controller-revision-hash: orders-595dd486c8
    k8s.mariadb.com/role: replica
    statefulset.kubernetes.io/pod-name: orders-2
  name: orders-2
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders
    uid: b372bc78-bb32-4706-9a52-365a175e2313
  resourceVersion: '10151'
  uid: fef413ae-92d1-448a-b22e-4f4717b0f33b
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
    - name: MARIADB_REPL_ENABLED
      value: 'true'
    - name: MARIADB_REPL_GTID_STRICT_MODE
      value: 'true'
    - name: MARIADB_REPL_SEMI_SYNC_ENABLED
      value: 'true'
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
    - mountPath: /etc/mysql/mariadb.conf.d
      name: mariadb-config
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
  - args:
    - agent
    - replication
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
    - name: MARIADB_REPL_ENABLED
      value: 'true'
    - name: MARIADB_REPL_GTID_STRICT_MODE
      value: 'true'
    - name: MARIADB_REPL_SEMI_SYNC_ENABLED
      value: 'true'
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
    - mountPath: /etc/mysql/mariadb.conf.d
      name: mariadb-config
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: orders-2
  initContainers:
  - args:
    - init
    - replication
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
    - name: MARIADB_REPL_ENABLED
      value: 'true'
    - name: MARIADB_REPL_GTID_STRICT_MODE
      value: 'true'
    - name: MARIADB_REPL_SEMI_SYNC_ENABLED
      value: 'true'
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
    - mountPath: /etc/mysql/mariadb.conf.d
      name: mariadb-config
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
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
  - emptyDir: {}
    name: mariadb-config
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
    lastTransitionTime: '2027-01-08T17:45:44Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:45:46Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:45:56Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:45:56Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:45:41Z'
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
        startedAt: '2027-01-08T17:45:47Z'
    volumeMounts:
    - mountPath: /etc/mysql/conf.d
      name: config
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
    - mountPath: /etc/mysql/mariadb.conf.d
      name: mariadb-config
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
  - image: library/mariadb:10.11.19
    lastState: {}
    name: mariadb
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T17:45:47Z'
    volumeMounts:
    - mountPath: /etc/mysql/conf.d
      name: config
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
    - mountPath: /etc/mysql/mariadb.conf.d
      name: mariadb-config
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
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
        finishedAt: '2027-01-08T17:45:45Z'
        reason: Completed
        startedAt: '2027-01-08T17:45:44Z'
    volumeMounts:
    - mountPath: /etc/mysql/conf.d
      name: config
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
    - mountPath: /etc/mysql/mariadb.conf.d
      name: mariadb-config
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.63
  qosClass: BestEffort
  startTime: '2027-01-08T17:45:41Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.mariadb.com/ca: b2b311976d9d4900723af2b88d118c05c317dd98a702c0a690b7ca10cf43cbe4
    k8s.mariadb.com/client-cert: 79a79b6b35340c30db0af95fe61a7eeb4425fd8ace44e3166b5e0b8d82fe91c2
    k8s.mariadb.com/config-tls: 169a08c8cb9d9b89643267e720eb6e3c3c7894d6c18d429404a88d762c7388cd
    k8s.mariadb.com/mariadb: orders
    k8s.mariadb.com/replication: ''
    k8s.mariadb.com/server-cert: 17bc4342a6e9252d2f5869a21aa54452f20edc8c853425a42e76f25d5c25bc9b
  creationTimestamp: '2027-01-08T17:46:55Z'
  generateName: orders-
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    apps.kubernetes.io/pod-index: '3'
    controller-revision-hash: orders-595dd486c8
    k8s.mariadb.com/role: replica
    statefulset.kubernetes.io/pod-name: orders-3
  name: orders-3
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders
    uid: b372bc78-bb32-4706-9a52-365a175e2313
  resourceVersion: '10620'
  uid: fe37da6f-6b8a-4b8d-9084-7a38c2825548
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
    - name: MARIADB_REPL_ENABLED
      value: 'true'
    - name: MARIADB_REPL_GTID_STRICT_MODE
      value: 'true'
    - name: MARIADB_REPL_SEMI_SYNC_ENABLED
      value: 'true'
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
    - mountPath: /etc/mysql/mariadb.conf.d
      name: mariadb-config
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
  - args:
    - agent
    - replication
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
    - name: MARIADB_REPL_ENABLED
      value: 'true'
    - name: MARIADB_REPL_GTID_STRICT_MODE
      value: 'true'
    - name: MARIADB_REPL_SEMI_SYNC_ENABLED
      value: 'true'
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
    - mountPath: /etc/mysql/mariadb.conf.d
      name: mariadb-config
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: orders-3
  initContainers:
  - args:
    - init
    - replication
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
    - name: MARIADB_REPL_ENABLED
      value: 'true'
    - name: MARIADB_REPL_GTID_STRICT_MODE
      value: 'true'
    - name: MARIADB_REPL_SEMI_SYNC_ENABLED
      value: 'true'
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
    - mountPath: /etc/mysql/mariadb.conf.d
      name: mariadb-config
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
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
      claimName: storage-orders-3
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
  - emptyDir: {}
    name: mariadb-config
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
    lastTransitionTime: '2027-01-08T17:46:56Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:46:57Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:47:01Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:47:01Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:46:55Z'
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
        startedAt: '2027-01-08T17:46:58Z'
    volumeMounts:
    - mountPath: /etc/mysql/conf.d
      name: config
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
    - mountPath: /etc/mysql/mariadb.conf.d
      name: mariadb-config
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
  - image: library/mariadb:10.11.19
    lastState: {}
    name: mariadb
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T17:46:57Z'
    volumeMounts:
    - mountPath: /etc/mysql/conf.d
      name: config
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
    - mountPath: /etc/mysql/mariadb.conf.d
      name: mariadb-config
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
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
        finishedAt: '2027-01-08T17:46:56Z'
        reason: Completed
        startedAt: '2027-01-08T17:46:56Z'
    volumeMounts:
    - mountPath: /etc/mysql/conf.d
      name: config
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
    - mountPath: /etc/mysql/mariadb.conf.d
      name: mariadb-config
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: serviceaccount
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.68
  qosClass: BestEffort
  startTime: '2027-01-08T17:46:55Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T17:46:13Z'
  generateName: orders-fb-daily-20270108174608-
  generation: 1
  labels:
    batch.kubernetes.io/controller-uid: d230d962-f10d-4df8-8941-4f63c5d77d32
    batch.kubernetes.io/job-name: orders-fb-daily-20270108174608
    controller-uid: d230d962-f10d-4df8-8941-4f63c5d77d32
    job-name: orders-fb-daily-20270108174608
  name: orders-fb-daily-20270108174608-sn575
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: orders-fb-daily-20270108174608
    uid: d230d962-f10d-4df8-8941-4f63c5d77d32
  resourceVersion: '10243'
  uid: 13219694-6db6-40b7-8701-cd7fd382698a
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
    - scenario-mariadb-replication/orders/20270108-b693c36e/daily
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
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  initContainers:
  - args:
    - "set -euo pipefail;echo \U0001F4BE Writing target file: /backup/0-backup-target.txt;printf \"/backup/physicalbackup-20270108174608.xb.gz\" > /backup/0-backup-target.txt;echo \U0001F4BE Taking backup: $(cat '/backup/0-backup-target.txt');mariadb-backup --user=${MARIADB_OPERATOR_USER} --password=${MARIADB_OPERATOR_PASSWORD} --host=orders-1.orders-internal.scenario-mariadb-replication.svc.cluster.local --port=3306 --backup --stream=xbstream --databases-exclude='lost+found' --ssl --ssl-ca /etc/pki/ca.crt --ssl-cert /etc/pki/client.crt --ssl-key /etc/pki/client.key --ssl-verify-server-cert --slave-info --safe-slave-backup > $(cat '/backup/0-backup-target.txt')"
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
    lastTransitionTime: '2027-01-08T17:46:19Z'
    observedGeneration: 1
    status: 'False'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:46:16Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:46:18Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:46:18Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:46:13Z'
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
        finishedAt: '2027-01-08T17:46:17Z'
        reason: Completed
        startedAt: '2027-01-08T17:46:16Z'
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
        finishedAt: '2027-01-08T17:46:15Z'
        reason: Completed
        startedAt: '2027-01-08T17:46:14Z'
    volumeMounts:
    - mountPath: /backup
      name: backup
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
  observedGeneration: 1
  phase: Succeeded
  podIP: 10.244.0.65
  qosClass: BestEffort
  startTime: '2027-01-08T17:46:13Z'
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    pv.kubernetes.io/bind-completed: 'yes'
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:45:39Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    pvc.k8s.mariadb.com/role: storage
  name: storage-orders-0
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders
    uid: b372bc78-bb32-4706-9a52-365a175e2313
  resourceVersion: '9896'
  uid: 6185dd9b-24ca-4db0-b345-0624d9a0ede2
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-mariadb-replication
  volumeMode: Filesystem
  volumeName: scenario-mariadb-replication-1799430323-1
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
  creationTimestamp: '2027-01-08T17:45:39Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    pvc.k8s.mariadb.com/role: storage
  name: storage-orders-1
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders
    uid: b372bc78-bb32-4706-9a52-365a175e2313
  resourceVersion: '9939'
  uid: e710a141-da2d-44b1-82a5-20be27d594dc
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-mariadb-replication
  volumeMode: Filesystem
  volumeName: scenario-mariadb-replication-1799430323-10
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
  creationTimestamp: '2027-01-08T17:45:39Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    pvc.k8s.mariadb.com/role: storage
  name: storage-orders-2
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders
    uid: b372bc78-bb32-4706-9a52-365a175e2313
  resourceVersion: '9932'
  uid: d9197bc3-ac4e-4bea-b411-82324706048c
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-mariadb-replication
  volumeMode: Filesystem
  volumeName: scenario-mariadb-replication-1799430323-20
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
  creationTimestamp: '2027-01-08T17:46:48Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    pvc.k8s.mariadb.com/role: storage
  name: storage-orders-3
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders
    uid: b372bc78-bb32-4706-9a52-365a175e2313
  resourceVersion: '10498'
  uid: 087048c8-57b5-4b45-9aa7-55e573353a29
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-mariadb-replication
  volumeMode: Filesystem
  volumeName: scenario-mariadb-replication-1799430323-13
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
  creationTimestamp: '2027-01-08T17:45:44Z'
  name: orders
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: 7623974e-00d2-4a2f-8445-72c93811b628
  resourceVersion: '9982'
  uid: a72cd993-996d-44f9-a56f-f774646fd4bc
spec:
  clusterIP: 10.96.0.50
  clusterIPs:
  - 10.96.0.50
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
  creationTimestamp: '2027-01-08T17:45:44Z'
  name: orders-internal
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: 7623974e-00d2-4a2f-8445-72c93811b628
  resourceVersion: '9976'
  uid: 1ccc54e2-49a2-4e92-8e4a-202c502c27ac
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
  creationTimestamp: '2027-01-08T17:45:44Z'
  name: orders-primary
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: 7623974e-00d2-4a2f-8445-72c93811b628
  resourceVersion: '9987'
  uid: 9f7df9c5-e962-41bd-a1de-cb1415ddb268
spec:
  clusterIP: 10.96.0.138
  clusterIPs:
  - 10.96.0.138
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
  creationTimestamp: '2027-01-08T17:45:44Z'
  name: orders-secondary
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: 7623974e-00d2-4a2f-8445-72c93811b628
  resourceVersion: '9991'
  uid: 3b4bd2a5-e7e0-45c7-950f-56e536cf0eaa
spec:
  clusterIP: 10.96.0.60
  clusterIPs:
  - 10.96.0.60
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
  creationTimestamp: '2027-01-08T17:45:44Z'
  generation: 1
  name: orders
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: 7623974e-00d2-4a2f-8445-72c93811b628
  resourceVersion: '10609'
  uid: 3e56af57-0454-4a9c-ad01-7f54f8ebd985
spec:
  minAvailable: 50%
  selector:
    matchLabels:
      app.kubernetes.io/instance: orders
      app.kubernetes.io/name: mariadb
status:
  conditions:
  - lastTransitionTime: '2027-01-08T17:47:01Z'
    message: ''
    observedGeneration: 1
    reason: SufficientPods
    status: 'True'
    type: DisruptionAllowed
  currentHealthy: 4
  desiredHealthy: 2
  disruptionsAllowed: 2
  expectedPods: 4
  observedGeneration: 1
---
apiVersion: batch/v1
kind: Job
metadata:
  creationTimestamp: '2027-01-08T17:46:13Z'
  generation: 1
  labels:
    batch.kubernetes.io/controller-uid: d230d962-f10d-4df8-8941-4f63c5d77d32
    batch.kubernetes.io/job-name: orders-fb-daily-20270108174608
    controller-uid: d230d962-f10d-4df8-8941-4f63c5d77d32
    job-name: orders-fb-daily-20270108174608
  name: orders-fb-daily-20270108174608
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PhysicalBackup
    name: orders-fb-daily
    uid: 7449b8a3-098f-446d-b257-e49f9b34c9a3
  resourceVersion: '10244'
  uid: d230d962-f10d-4df8-8941-4f63c5d77d32
spec:
  backoffLimit: 5
  completionMode: NonIndexed
  completions: 1
  manualSelector: false
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: d230d962-f10d-4df8-8941-4f63c5d77d32
  suspend: false
  template:
    metadata:
      labels:
        batch.kubernetes.io/controller-uid: d230d962-f10d-4df8-8941-4f63c5d77d32
        batch.kubernetes.io/job-name: orders-fb-daily-20270108174608
        controller-uid: d230d962-f10d-4df8-8941-4f63c5d77d32
        job-name: orders-fb-daily-20270108174608
      name: orders-fb-daily-20270108174608
      namespace: scenario-mariadb-replication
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
        - scenario-mariadb-replication/orders/20270108-b693c36e/daily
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
      dnsPolicy: ClusterFirst
      initContainers:
      - args:
        - "set -euo pipefail;echo \U0001F4BE Writing target file: /backup/0-backup-target.txt;printf \"/backup/physicalbackup-20270108174608.xb.gz\" > /backup/0-backup-target.txt;echo \U0001F4BE Taking backup: $(cat '/backup/0-backup-target.txt');mariadb-backup --user=${MARIADB_OPERATOR_USER} --password=${MARIADB_OPERATOR_PASSWORD} --host=orders-1.orders-internal.scenario-mariadb-replication.svc.cluster.local --port=3306 --backup --stream=xbstream --databases-exclude='lost+found' --ssl --ssl-ca /etc/pki/ca.crt --ssl-cert /etc/pki/client.crt --ssl-key /etc/pki/client.key --ssl-verify-server-cert --slave-info --safe-slave-backup > $(cat '/backup/0-backup-target.txt')"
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
  completionTime: '2027-01-08T17:46:20Z'
  conditions:
  - lastProbeTime: '2027-01-08T17:46:20Z'
    lastTransitionTime: '2027-01-08T17:46:20Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: SuccessCriteriaMet
  - lastProbeTime: '2027-01-08T17:46:20Z'
    lastTransitionTime: '2027-01-08T17:46:20Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: Complete
  ready: 0
  startTime: '2027-01-08T17:46:13Z'
  succeeded: 1
  terminating: 0
  uncountedTerminatedPods: {}
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T17:45:38Z'
  name: orders-config-default
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: 7623974e-00d2-4a2f-8445-72c93811b628
  resourceVersion: '9869'
  uid: aa28e1ad-5712-4c9e-a071-84c348d84323
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T17:45:38Z'
  name: orders-config-tls
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: 7623974e-00d2-4a2f-8445-72c93811b628
  resourceVersion: '9874'
  uid: aab26b09-6da2-4f23-88d6-57bb3f3f6340
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T17:47:01Z'
  creationTimestamp: '2027-01-08T17:45:44Z'
  labels:
    endpoints.kubernetes.io/managed-by: endpoint-controller
  name: orders
  namespace: scenario-mariadb-replication
  resourceVersion: '10607'
  uid: 17052b41-6e93-44c7-9d1b-fe21a05d13f0
subsets:
- addresses:
  - ip: 10.244.0.61
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-0
      namespace: scenario-mariadb-replication
      uid: 65214009-b66e-4a50-8906-3a55f2cbfd5f
  - ip: 10.244.0.62
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-1
      namespace: scenario-mariadb-replication
      uid: 8394996a-7140-4cd3-ab52-f1f2f324def0
  - ip: 10.244.0.63
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-2
      namespace: scenario-mariadb-replication
      uid: fef413ae-92d1-448a-b22e-4f4717b0f33b
  - ip: 10.244.0.68
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-3
      namespace: scenario-mariadb-replication
      uid: fe37da6f-6b8a-4b8d-9084-7a38c2825548
  ports:
  - name: mariadb
    port: 3306
    protocol: TCP
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T17:46:55Z'
  creationTimestamp: '2027-01-08T17:45:44Z'
  labels:
    endpoints.kubernetes.io/managed-by: endpoint-controller
    service.kubernetes.io/headless: ''
  name: orders-internal
  namespace: scenario-mariadb-replication
  resourceVersion: '10515'
  uid: 2cccdcdc-3e4b-4ad4-bd59-bca2f99226a4
subsets:
- addresses:
  - hostname: orders-0
    ip: 10.244.0.61
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-0
      namespace: scenario-mariadb-replication
      uid: 65214009-b66e-4a50-8906-3a55f2cbfd5f
  - hostname: orders-1
    ip: 10.244.0.62
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-1
      namespace: scenario-mariadb-replication
      uid: 8394996a-7140-4cd3-ab52-f1f2f324def0
  - hostname: orders-2
    ip: 10.244.0.63
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-2
      namespace: scenario-mariadb-replication
      uid: fef413ae-92d1-448a-b22e-4f4717b0f33b
  - hostname: orders-3
    ip: 10.244.0.68
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-3
      namespace: scenario-mariadb-replication
      uid: fe37da6f-6b8a-4b8d-9084-7a38c2825548
  ports:
  - name: agent-probe
    port: 5566
    protocol: TCP
  - name: mariadb
    port: 3306
    protocol: TCP
  - name: agent
    port: 5555
    protocol: TCP
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T17:45:55Z'
  creationTimestamp: '2027-01-08T17:45:44Z'
  labels:
    endpoints.kubernetes.io/managed-by: endpoint-controller
  name: orders-primary
  namespace: scenario-mariadb-replication
  resourceVersion: '10111'
  uid: 4787aba6-96c9-4424-80f3-05f142922058
subsets:
- addresses:
  - ip: 10.244.0.61
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-0
      namespace: scenario-mariadb-replication
      uid: 65214009-b66e-4a50-8906-3a55f2cbfd5f
  ports:
  - name: mariadb
    port: 3306
    protocol: TCP
