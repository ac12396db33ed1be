apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-08T17:11:24Z'
  labels:
    firebreak.dev/runs: enabled
    kubernetes.io/metadata.name: scenario-mariadb-replication
  name: scenario-mariadb-replication
  resourceVersion: '770'
  uid: 78b73d19-f6e7-4c14-ba4f-904ac086aaea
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
  creationTimestamp: '2027-01-08T17:09:15Z'
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: node-0
    kubernetes.io/os: linux
  name: node-0
  resourceVersion: '5142'
  uid: e4ccffc4-44fc-4288-8a22-f7553c753ade
spec: {}
status:
  conditions:
  - lastHeartbeatTime: '2027-01-08T17:25:14Z'
    lastTransitionTime: '2027-01-08T17:09:15Z'
    message: kubelet has sufficient memory available
    reason: KubeletHasSufficientMemory
    status: 'False'
    type: MemoryPressure
  - lastHeartbeatTime: '2027-01-08T17:25:14Z'
    lastTransitionTime: '2027-01-08T17:09:15Z'
    message: kubelet has no disk pressure
    reason: KubeletHasNoDiskPressure
    status: 'False'
    type: DiskPressure
  - lastHeartbeatTime: '2027-01-08T17:25:14Z'
    lastTransitionTime: '2027-01-08T17:09:15Z'
    message: kubelet has sufficient PID available
    reason: KubeletHasSufficientPID
    status: 'False'
    type: PIDPressure
  - lastHeartbeatTime: '2027-01-08T17:25:14Z'
    lastTransitionTime: '2027-01-08T17:09:15Z'
    message: kubelet is posting ready status
    reason: KubeletReady
    status: 'True'
    type: Ready
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  creationTimestamp: '2027-01-08T17:11:27Z'
  labels:
    scenario: scenario-mariadb-replication
  name: scenario-mariadb-replication
  resourceVersion: '780'
  uid: 7e779563-0b45-4e08-aab6-fb8ce6aa2acf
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
  creationTimestamp: '2027-01-08T17:11:28Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-mariadb-replication
  name: scenario-mariadb-replication-13
  resourceVersion: '5600'
  uid: 4740c725-e220-4799-b9b1-d91465aba07f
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
    resourceVersion: '5598'
    uid: a6407665-d0b6-4d6e-bdf0-110d1e4ccb76
  hostPath:
    path: /tmp/scenario-mariadb-replication-13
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
  lastPhaseTransitionTime: '2027-01-08T17:28:10Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:11:29Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-mariadb-replication
  name: scenario-mariadb-replication-19
  resourceVersion: '3617'
  uid: e612742b-2235-423d-9a38-28714edaee44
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
    resourceVersion: '2933'
    uid: 64fee267-f4d0-4fd6-9d2a-2e8434b51b8e
  hostPath:
    path: /tmp/scenario-mariadb-replication-19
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
  lastPhaseTransitionTime: '2027-01-08T17:19:39Z'
  phase: Released
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:11:28Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-mariadb-replication
  name: scenario-mariadb-replication-2
  resourceVersion: '5591'
  uid: 9d21889c-de99-4020-90e4-9aa1a60ba677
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
    resourceVersion: '5589'
    uid: 3e672c5f-3d41-4e1f-9f51-940eb048ca43
  hostPath:
    path: /tmp/scenario-mariadb-replication-2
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
  lastPhaseTransitionTime: '2027-01-08T17:28:09Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:11:28Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-mariadb-replication
  name: scenario-mariadb-replication-6
  resourceVersion: '5611'
  uid: c6c4251e-94a0-40f6-9da2-967cd1142303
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
    resourceVersion: '5609'
    uid: bf221e2b-7f9f-43c4-af1d-eefacf793a6d
  hostPath:
    path: /tmp/scenario-mariadb-replication-6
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
  lastPhaseTransitionTime: '2027-01-08T17:28:11Z'
  phase: Bound
---
apiVersion: k8s.mariadb.com/v1alpha1
kind: Database
metadata:
  creationTimestamp: '2027-01-08T17:28:45Z'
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
    uid: d3354e4b-6364-4da4-bb1c-289de78f0b28
  resourceVersion: '5854'
  uid: 214247e3-ad78-4464-a591-3f5cfcf17cdf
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
  - lastTransitionTime: '2027-01-08T17:28:46Z'
    message: Created
    reason: Created
    status: 'True'
    type: Ready
---
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  creationTimestamp: '2027-01-08T17:28:48Z'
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
    uid: d3354e4b-6364-4da4-bb1c-289de78f0b28
  resourceVersion: '5862'
  uid: a763b0f0-5620-4d5b-aba1-ae0e84226418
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
  - lastTransitionTime: '2027-01-08T17:28:48Z'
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
  creationTimestamp: '2027-01-08T17:28:55Z'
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
    uid: d3354e4b-6364-4da4-bb1c-289de78f0b28
  resourceVersion: '5899'
  uid: f0cdde10-0f76-4852-97c5-f87ef1c97706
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
  - lastTransitionTime: '2027-01-08T17:28:56Z'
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
  creationTimestamp: '2027-01-08T17:28:13Z'
  generation: 2
  name: orders
  namespace: scenario-mariadb-replication
  resourceVersion: '6017'
  uid: d3354e4b-6364-4da4-bb1c-289de78f0b28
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
  replicas: 3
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
      podIndex: 2
    replica:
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
  - lastTransitionTime: '2027-01-08T17:28:44Z'
    message: Running
    reason: StatefulSetReady
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-08T17:28:17Z'
    message: Updated
    reason: Updated
    status: 'True'
    type: Updated
  - lastTransitionTime: '2027-01-08T17:28:43Z'
    message: Replication configured
    reason: ReplicationConfigured
    status: 'True'
    type: ReplicationConfigured
  currentPrimary: orders-2
  currentPrimaryPodIndex: 2
  defaultVersion: '10.11'
  replicas: 3
  replication:
    replicas:
      orders-0:
        gtidCurrentPos: 0-12-8049
        gtidIOPos: 0-12-8049
        lastErrorTransitionTime: '2027-01-08T17:28:44Z'
        lastIOErrno: 0
        lastIOError: ''
        lastSQLErrno: 0
        lastSQLError: ''
        secondsBehindMaster: 0
        slaveIORunning: true
        slaveSQLRunning: true
        usingGtid: Current_Pos
      orders-1:
        gtidCurrentPos: 0-12-8050
        gtidIOPos: 0-12-8050
        lastErrorTransitionTime: '2027-01-08T17:28:44Z'
        lastIOErrno: 0
        lastIOError: ''
        lastSQLErrno: 0
        lastSQLError: ''
        secondsBehindMaster: 0
        slaveIORunning: true
        slaveSQLRunning: true
        usingGtid: Current_Pos
    roles:
      orders-0: Replica
      orders-1: Replica
      orders-2: Primary
  rootPasswordHash: 331253978164ed6a6164c069127bb3c55f3010cd5afd5af61b21037d3f3ffa29
  tls:
    caBundle:
    - issuer: CN=orders-ca
      notAfter: '2030-01-07T17:28:14Z'
      notBefore: '2027-01-08T16:28:14Z'
      subject: CN=orders-ca
    clientCert:
      issuer: CN=orders-ca
      notAfter: '2027-04-08T17:28:14Z'
      notBefore: '2027-01-08T16:28:14Z'
      subject: CN=orders-client
    serverCert:
      issuer: CN=orders-ca
      notAfter: '2027-04-08T17:28:14Z'
      notBefore: '2027-01-08T16:28:14Z'
      subject: CN=orders.scenario-mariadb-replication.svc.cluster.local
---
apiVersion: k8s.mariadb.com/v1alpha1
kind: PhysicalBackup
metadata:
  annotations:
    firebreak.dev/written: '{"compression":"gzip","mariaDbRef":{"name":"orders"},"maxRetention":"168h","schedule":{"cron":"0 5 * * *","immediate":true},"storage":{"s3":{"accessKeyIdSecretKeyRef":{"key":"AWS_ACCESS_KEY_ID","name":"backup-credentials"},"bucket":"backups","endpoint":"s3.s3.svc.cluster.local:8333","prefix":"scenario-mariadb-replication/orders/20270108-3b13a0ba/daily","region":"us-east-1","secretAccessKeySecretKeyRef":{"key":"AWS_SECRET_ACCESS_KEY","name":"backup-credentials"}}},"target":"PreferReplica"}'
  creationTimestamp: '2027-01-08T17:28:13Z'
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
    uid: d3354e4b-6364-4da4-bb1c-289de78f0b28
  resourceVersion: '5938'
  uid: 66ea572c-2b7a-4fd4-91d9-99ecfbf2f776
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
      prefix: scenario-mariadb-replication/orders/20270108-3b13a0ba/daily
      region: us-east-1
      secretAccessKeySecretKeyRef:
        key: AWS_SECRET_ACCESS_KEY
        name: backup-credentials
  successfulJobsHistoryLimit: 5
  target: PreferReplica
  timeout: 1h0m0s
status:
  conditions:
  - lastTransitionTime: '2027-01-08T17:29:06Z'
    message: Success
    reason: JobComplete
    status: 'True'
    type: Complete
  lastScheduleCheckTime: '2027-01-08T17:28:46Z'
  lastScheduleTime: '2027-01-08T17:28:46Z'
---
apiVersion: k8s.mariadb.com/v1alpha1
kind: User
metadata:
  creationTimestamp: '2027-01-08T17:28:45Z'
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
    uid: d3354e4b-6364-4da4-bb1c-289de78f0b28
  resourceVersion: '5851'
  uid: b4cefabf-9a5e-489e-b625-c4df419ed54f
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
  - lastTransitionTime: '2027-01-08T17:28:45Z'
    message: Created
    reason: Created
    status: 'True'
    type: Ready
---
apiVersion: k8s.mariadb.com/v1alpha1
kind: User
metadata:
  creationTimestamp: '2027-01-08T17:28:50Z'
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
    uid: d3354e4b-6364-4da4-bb1c-289de78f0b28
  resourceVersion: '5870'
  uid: 242e303b-cf87-49dd-bc5d-367d5e8905ee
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
  - lastTransitionTime: '2027-01-08T17:28:51Z'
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
  creationTimestamp: '2027-01-08T17:28:14Z'
  generation: 1
  name: orders
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: d3354e4b-6364-4da4-bb1c-289de78f0b28
  resourceVersion: '5807'
  uid: 0e90a298-020f-48ac-bf52-1c26551520af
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
        k8s.mariadb.com/ca: 9bd31e5b321f93146ed408df64b96e508984e433d635d2ae394ee0a66b7631aa
        k8s.mariadb.com/client-cert: 0018bbe08f154aa192cd5c97b743fee2c6f0f6b0ccc1c446092f5c931d17cd69
        k8s.mariadb.com/config-tls: 169a08c8cb9d9b89643267e720eb6e3c3c7894d6c18d429404a88d762c7388cd
        k8s.mariadb.com/mariadb: orders
        k8s.mariadb.com/replication: ''
        k8s.mariadb.com/server-cert: ec882189a92169fec0bc82ea9b9290341bcbb8437ab0ef24d1ed5e992a44a3c7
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
  availableReplicas: 3
  collisionCount: 0
  currentReplicas: 3
  currentRevision: orders-655ddf89bb
  observedGeneration: 1
  readyReplicas: 3
  replicas: 3
  updateRevision: orders-655ddf89bb
  updatedReplicas: 3
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    firebreak.dev/database: none
  creationTimestamp: '2027-01-08T17:12:49Z'
  generation: 1
  name: client
  namespace: scenario-mariadb-replication
  resourceVersion: '1864'
  uid: e89843cb-c31a-4bec-b329-cd07f8263663
spec:
  containers:
  - command:
    - python3
    - /pods/writer.py
    - mariadb
    - orders-primary
    - '942836700'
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
    lastTransitionTime: '2027-01-08T17:12:51Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:12:49Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:12:51Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:12:51Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:12:49Z'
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
        startedAt: '2027-01-08T17:12:50Z'
    volumeMounts:
    - mountPath: /pods
      name: pods
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.19
  qosClass: Burstable
  startTime: '2027-01-08T17:12:49Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.mariadb.com/ca: 9bd31e5b321f93146ed408df64b96e508984e433d635d2ae394ee0a66b7631aa
    k8s.mariadb.com/client-cert: 0018bbe08f154aa192cd5c97b743fee2c6f0f6b0ccc1c446092f5c931d17cd69
    k8s.mariadb.com/config-tls: 169a08c8cb9d9b89643267e720eb6e3c3c7894d6c18d429404a88d762c7388cd
    k8s.mariadb.com/mariadb: orders
    k8s.mariadb.com/replication: ''
    k8s.mariadb.com/server-cert: ec882189a92169fec0bc82ea9b9290341bcbb8437ab0ef24d1ed5e992a44a3c7
  creationTimestamp: '2027-01-08T17:28:14Z'
  generateName: orders-
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    apps.kubernetes.io/pod-index: '0'
    controller-revision-hash: orders-655ddf89bb
    k8s.mariadb.com/role: replica
    statefulset.kubernetes.io/pod-name: orders-0
  name: orders-0
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders
    uid: 0e90a298-020f-48ac-bf52-1c26551520af
  resourceVersion: '5834'
  uid: a18d9110-3367-4c8c-a779-45fdb820160f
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
    lastTransitionTime: '2027-01-08T17:28:18Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:28:21Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:28:31Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:28:31Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:28:14Z'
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
        startedAt: '2027-01-08T17:28:23Z'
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
        startedAt: '2027-01-08T17:28:22Z'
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
        finishedAt: '2027-01-08T17:28:20Z'
        reason: Completed
        startedAt: '2027-01-08T17:28:18Z'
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
  podIP: 10.244.0.34
  qosClass: BestEffort
  startTime: '2027-01-08T17:28:15Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.mariadb.com/ca: 9bd31e5b321f93146ed408df64b96e508984e433d635d2ae394ee0a66b7631aa
    k8s.mariadb.com/client-cert: 0018bbe08f154aa192cd5c97b743fee2c6f0f6b0ccc1c446092f5c931d17cd69
    k8s.mariadb.com/config-tls: 169a08c8cb9d9b89643267e720eb6e3c3c7894d6c18d429404a88d762c7388cd
    k8s.mariadb.com/mariadb: orders
    k8s.mariadb.com/replication: ''
    k8s.mariadb.com/server-cert: ec882189a92169fec0bc82ea9b9290341bcbb8437ab0ef24d1ed5e992a44a3c7
  creationTimestamp: '2027-01-08T17:28:15Z'
  generateName: orders-
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    apps.kubernetes.io/pod-index: '1'
    controller-revision-hash: orders-655ddf89bb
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
    uid: 0e90a298-020f-48ac-bf52-1c26551520af
  resourceVersion: '5837'
  uid: f9a9a478-2c8c-47ba-9f59-7f87ce06d28f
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
    lastTransitionTime: '2027-01-08T17:28:19Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:28:21Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:28:32Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:28:32Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:28:15Z'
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
        startedAt: '2027-01-08T17:28:23Z'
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
        startedAt: '2027-01-08T17:28:22Z'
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
        finishedAt: '2027-01-08T17:28:21Z'
        reason: Completed
        startedAt: '2027-01-08T17:28:19Z'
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
  podIP: 10.244.0.36
  qosClass: BestEffort
  startTime: '2027-01-08T17:28:15Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.mariadb.com/ca: 9bd31e5b321f93146ed408df64b96e508984e433d635d2ae394ee0a66b7631aa
    k8s.mariadb.com/client-cert: 0018bbe08f154aa192cd5c97b743fee2c6f0f6b0ccc1c446092f5c931d17cd69
    k8s.mariadb.com/config-tls: 169a08c8cb9d9b89643267e720eb6e3c3c7894d6c18d429404a88d762c7388cd
    k8s.mariadb.com/mariadb: orders
    k8s.mariadb.com/replication: ''
    k8s.mariadb.com/server-cert: ec882189a92169fec0bc82ea9b9290341bcbb8437ab0ef24d1ed5e992a44a3c7
  creationTimestamp: '2027-01-08T17:28:15Z'
  generateName: orders-
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    apps.kubernetes.io/pod-index: '2'
    controller-revision-hash: orders-655ddf89bb
    k8s.mariadb.com/role: primary
    statefulset.kubernetes.io/pod-name: orders-2
  name: orders-2
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders
    uid: 0e90a298-020f-48ac-bf52-1c26551520af
  resourceVersion: '5839'
  uid: eaebd7d6-df09-4694-9ddd-0df07f4b4ae4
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
    lastTransitionTime: '2027-01-08T17:28:18Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:28:21Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:28:31Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:28:31Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:28:15Z'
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
        startedAt: '2027-01-08T17:28:23Z'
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
        startedAt: '2027-01-08T17:28:22Z'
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
        finishedAt: '2027-01-08T17:28:20Z'
        reason: Completed
        startedAt: '2027-01-08T17:28:18Z'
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
  podIP: 10.244.0.35
  qosClass: BestEffort
  startTime: '2027-01-08T17:28:15Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T17:28:52Z'
  generateName: orders-fb-daily-20270108172846-
  generation: 1
  labels:
    batch.kubernetes.io/controller-uid: 20fc6ca5-c545-4fe0-abbb-2b11cd92e497
    batch.kubernetes.io/job-name: orders-fb-daily-20270108172846
    controller-uid: 20fc6ca5-c545-4fe0-abbb-2b11cd92e497
    job-name: orders-fb-daily-20270108172846
  name: orders-fb-daily-20270108172846-kb9lh
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: orders-fb-daily-20270108172846
    uid: 20fc6ca5-c545-4fe0-abbb-2b11cd92e497
  resourceVersion: '5934'
  uid: 95ba7ae6-3c23-4ae3-8644-7b4d8a358c2c
spec:
  affinity:
    podAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/instance: orders
            statefulset.kubernetes.io/pod-name: orders-0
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
    - scenario-mariadb-replication/orders/20270108-3b13a0ba/daily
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
    - "set -euo pipefail;echo \U0001F4BE Writing target file: /backup/0-backup-target.txt;printf \"/backup/physicalbackup-20270108172846.xb.gz\" > /backup/0-backup-target.txt;echo \U0001F4BE Taking backup: $(cat '/backup/0-backup-target.txt');mariadb-backup --user=${MARIADB_OPERATOR_USER} --password=${MARIADB_OPERATOR_PASSWORD} --host=orders-0.orders-internal.scenario-mariadb-replication.svc.cluster.local --port=3306 --backup --stream=xbstream --databases-exclude='lost+found' --ssl --ssl-ca /etc/pki/ca.crt --ssl-cert /etc/pki/client.crt --ssl-key /etc/pki/client.key --ssl-verify-server-cert --slave-info --safe-slave-backup > $(cat '/backup/0-backup-target.txt')"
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
      claimName: storage-orders-0
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:29:05Z'
    observedGeneration: 1
    status: 'False'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:28:57Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:29:03Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:29:03Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:28:52Z'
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
        finishedAt: '2027-01-08T17:29:02Z'
        reason: Completed
        startedAt: '2027-01-08T17:28:58Z'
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
        finishedAt: '2027-01-08T17:28:57Z'
        reason: Completed
        startedAt: '2027-01-08T17:28:55Z'
    volumeMounts:
    - mountPath: /backup
      name: backup
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
  observedGeneration: 1
  phase: Succeeded
  podIP: 10.244.0.37
  qosClass: BestEffort
  startTime: '2027-01-08T17:28:52Z'
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    firebreak.dev/rebound: 'true'
    firebreak.dev/undeleted-from: de479d3b-fde2-4aff-b50f-d1f13e762338
    pv.kubernetes.io/bind-completed: 'yes'
  creationTimestamp: '2027-01-08T17:28:09Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    firebreak.dev/volume-created: '1799428288'
    pvc.k8s.mariadb.com/role: storage
  name: storage-orders-0
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders
    uid: 0e90a298-020f-48ac-bf52-1c26551520af
  resourceVersion: '5657'
  uid: 3e672c5f-3d41-4e1f-9f51-940eb048ca43
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-mariadb-replication
  volumeMode: Filesystem
  volumeName: scenario-mariadb-replication-2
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
    firebreak.dev/undeleted-from: de479d3b-fde2-4aff-b50f-d1f13e762338
    pv.kubernetes.io/bind-completed: 'yes'
  creationTimestamp: '2027-01-08T17:28:10Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    firebreak.dev/volume-created: '1799428288'
    pvc.k8s.mariadb.com/role: storage
  name: storage-orders-1
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders
    uid: 0e90a298-020f-48ac-bf52-1c26551520af
  resourceVersion: '5668'
  uid: a6407665-d0b6-4d6e-bdf0-110d1e4ccb76
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-mariadb-replication
  volumeMode: Filesystem
  volumeName: scenario-mariadb-replication-13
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
    firebreak.dev/undeleted-from: de479d3b-fde2-4aff-b50f-d1f13e762338
    pv.kubernetes.io/bind-completed: 'yes'
  creationTimestamp: '2027-01-08T17:28:11Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    firebreak.dev/volume-created: '1799428288'
    pvc.k8s.mariadb.com/role: storage
  name: storage-orders-2
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders
    uid: 0e90a298-020f-48ac-bf52-1c26551520af
  resourceVersion: '5673'
  uid: bf221e2b-7f9f-43c4-af1d-eefacf793a6d
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-mariadb-replication
  volumeMode: Filesystem
  volumeName: scenario-mariadb-replication-6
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
  creationTimestamp: '2027-01-08T17:28:14Z'
  name: orders
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: d3354e4b-6364-4da4-bb1c-289de78f0b28
  resourceVersion: '5656'
  uid: f2f6828d-4117-4a4c-94ba-d0860daccb82
spec:
  clusterIP: 10.96.0.190
  clusterIPs:
  - 10.96.0.190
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
  creationTimestamp: '2027-01-08T17:28:14Z'
  name: orders-internal
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: d3354e4b-6364-4da4-bb1c-289de78f0b28
  resourceVersion: '5648'
  uid: 161e06c7-795f-40a7-83f5-bf5a8e09751b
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
  creationTimestamp: '2027-01-08T17:28:15Z'
  name: orders-primary
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: d3354e4b-6364-4da4-bb1c-289de78f0b28
  resourceVersion: '5664'
  uid: 786d9480-80bb-4595-8d6c-c1862b68e1f2
spec:
  clusterIP: 10.96.0.67
  clusterIPs:
  - 10.96.0.67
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
    statefulset.kubernetes.io/pod-name: orders-2
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: '2027-01-08T17:28:15Z'
  name: orders-secondary
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: d3354e4b-6364-4da4-bb1c-289de78f0b28
  resourceVersion: '5676'
  uid: bf8e396b-a9b6-4c43-b98e-c9dbdb5ec65f
spec:
  clusterIP: 10.96.0.27
  clusterIPs:
  - 10.96.0.27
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
  creationTimestamp: '2027-01-08T17:28:14Z'
  generation: 1
  name: orders
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: d3354e4b-6364-4da4-bb1c-289de78f0b28
  resourceVersion: '5805'
  uid: 34f5e590-c5f3-4fa7-afcb-c71245997f58
spec:
  minAvailable: 50%
  selector:
    matchLabels:
      app.kubernetes.io/instance: orders
      app.kubernetes.io/name: mariadb
status:
  conditions:
  - lastTransitionTime: '2027-01-08T17:28:32Z'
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
  creationTimestamp: '2027-01-08T17:28:52Z'
  generation: 1
  labels:
    batch.kubernetes.io/controller-uid: 20fc6ca5-c545-4fe0-abbb-2b11cd92e497
    batch.kubernetes.io/job-name: orders-fb-daily-20270108172846
    controller-uid: 20fc6ca5-c545-4fe0-abbb-2b11cd92e497
    job-name: orders-fb-daily-20270108172846
  name: orders-fb-daily-20270108172846
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PhysicalBackup
    name: orders-fb-daily
    uid: 66ea572c-2b7a-4fd4-91d9-99ecfbf2f776
  resourceVersion: '5935'
  uid: 20fc6ca5-c545-4fe0-abbb-2b11cd92e497
spec:
  backoffLimit: 5
  completionMode: NonIndexed
  completions: 1
  manualSelector: false
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: 20fc6ca5-c545-4fe0-abbb-2b11cd92e497
  suspend: false
  template:
    metadata:
      labels:
        batch.kubernetes.io/controller-uid: 20fc6ca5-c545-4fe0-abbb-2b11cd92e497
        batch.kubernetes.io/job-name: orders-fb-daily-20270108172846
        controller-uid: 20fc6ca5-c545-4fe0-abbb-2b11cd92e497
        job-name: orders-fb-daily-20270108172846
      name: orders-fb-daily-20270108172846
      namespace: scenario-mariadb-replication
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/instance: orders
                statefulset.kubernetes.io/pod-name: orders-0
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
        - scenario-mariadb-replication/orders/20270108-3b13a0ba/daily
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
        - "set -euo pipefail;echo \U0001F4BE Writing target file: /backup/0-backup-target.txt;printf \"/backup/physicalbackup-20270108172846.xb.gz\" > /backup/0-backup-target.txt;echo \U0001F4BE Taking backup: $(cat '/backup/0-backup-target.txt');mariadb-backup --user=${MARIADB_OPERATOR_USER} --password=${MARIADB_OPERATOR_PASSWORD} --host=orders-0.orders-internal.scenario-mariadb-replication.svc.cluster.local --port=3306 --backup --stream=xbstream --databases-exclude='lost+found' --ssl --ssl-ca /etc/pki/ca.crt --ssl-cert /etc/pki/client.crt --ssl-key /etc/pki/client.key --ssl-verify-server-cert --slave-info --safe-slave-backup > $(cat '/backup/0-backup-target.txt')"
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
          claimName: storage-orders-0
status:
  completionTime: '2027-01-08T17:29:06Z'
  conditions:
  - lastProbeTime: '2027-01-08T17:29:06Z'
    lastTransitionTime: '2027-01-08T17:29:06Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: SuccessCriteriaMet
  - lastProbeTime: '2027-01-08T17:29:06Z'
    lastTransitionTime: '2027-01-08T17:29:06Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: Complete
  ready: 0
  startTime: '2027-01-08T17:28:52Z'
  succeeded: 1
  terminating: 0
  uncountedTerminatedPods: {}
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T17:28:14Z'
  name: orders-config-default
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: d3354e4b-6364-4da4-bb1c-289de78f0b28
  resourceVersion: '5629'
  uid: 0211dee9-54d3-4894-acf1-d54157b8d566
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T17:28:14Z'
  name: orders-config-tls
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: d3354e4b-6364-4da4-bb1c-289de78f0b28
  resourceVersion: '5636'
  uid: 83e8d67e-5f44-4b48-a3dc-ca8611d3b94e
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T17:28:32Z'
  creationTimestamp: '2027-01-08T17:28:15Z'
  labels:
    endpoints.kubernetes.io/managed-by: endpoint-controller
  name: orders
  namespace: scenario-mariadb-replication
  resourceVersion: '5802'
  uid: a5ac74f0-a871-4530-9603-05804f847cba
subsets:
- addresses:
  - ip: 10.244.0.34
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-0
      namespace: scenario-mariadb-replication
      uid: a18d9110-3367-4c8c-a779-45fdb820160f
  - ip: 10.244.0.35
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-2
      namespace: scenario-mariadb-replication
      uid: eaebd7d6-df09-4694-9ddd-0df07f4b4ae4
  - ip: 10.244.0.36
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-1
      namespace: scenario-mariadb-replication
      uid: f9a9a478-2c8c-47ba-9f59-7f87ce06d28f
  ports:
  - name: mariadb
    port: 3306
    protocol: TCP
---
apiVersion: v1
kind: Endpoints
metadata:
  creationTimestamp: '2027-01-08T17:28:14Z'
  labels:
    endpoints.kubernetes.io/managed-by: endpoint-controller
    service.kubernetes.io/headless: ''
  name: orders-internal
  namespace: scenario-mariadb-replication
  resourceVersion: '5720'
  uid: 9ae69688-f35a-4aa8-961f-366383a517da
subsets:
- addresses:
  - hostname: orders-0
    ip: 10.244.0.34
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-0
      namespace: scenario-mariadb-replication
      uid: a18d9110-3367-4c8c-a779-45fdb820160f
  - hostname: orders-2
    ip: 10.244.0.35
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-2
      namespace: scenario-mariadb-replication
      uid: eaebd7d6-df09-4694-9ddd-0df07f4b4ae4
  - hostname: orders-1
    ip: 10.244.0.36
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-1
      namespace: scenario-mariadb-replication
      uid: f9a9a478-2c8c-47ba-9f59-7f87ce06d28f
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
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T17:28:31Z'
  creationTimestamp: '2027-01-08T17:28:15Z'
  labels:
    endpoints.kubernetes.io/managed-by: endpoint-controller
  name: orders-primary
  namespace: scenario-mariadb-replication
  resourceVersion: '5792'
  uid: 19c7f7d8-5759-4704-b26f-0f4f998e1315
subsets:
- addresses:
  - ip: 10.244.0.35
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-2
      namespace: scenario-mariadb-replication
      uid: eaebd7d6-df09-4694-9ddd-0df07f4b4ae4
  ports:
  - name: mariadb
    port: 3306
    protocol: TCP
