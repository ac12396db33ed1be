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
  resourceVersion: '2351'
  uid: e4ccffc4-44fc-4288-8a22-f7553c753ade
spec: {}
status:
  conditions:
  - lastHeartbeatTime: '2027-01-08T17:15:02Z'
    lastTransitionTime: '2027-01-08T17:09:15Z'
    message: kubelet has sufficient memory available
    reason: KubeletHasSufficientMemory
    status: 'False'
    type: MemoryPressure
  - lastHeartbeatTime: '2027-01-08T17:15:02Z'
    lastTransitionTime: '2027-01-08T17:09:15Z'
    message: kubelet has no disk pressure
    reason: KubeletHasNoDiskPressure
    status: 'False'
    type: DiskPressure
  - lastHeartbeatTime: '2027-01-08T17:15:02Z'
    lastTransitionTime: '2027-01-08T17:09:15Z'
    message: kubelet has sufficient PID available
    reason: KubeletHasSufficientPID
    status: 'False'
    type: PIDPressure
  - lastHeartbeatTime: '2027-01-08T17:15:02Z'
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
  resourceVersion: '1505'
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
    resourceVersion: '1456'
    uid: 96888f16-d0fd-4388-adc0-86efef7dd216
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
  lastPhaseTransitionTime: '2027-01-08T17:12:07Z'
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
  name: scenario-mariadb-replication-2
  resourceVersion: '1462'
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
    resourceVersion: '1422'
    uid: fea6e232-da5b-4269-aa1a-1c96a22f3de0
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
  lastPhaseTransitionTime: '2027-01-08T17:12:06Z'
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
  resourceVersion: '1522'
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
    resourceVersion: '1439'
    uid: d25a9e55-26b8-4a6e-99f9-c7c6f0fa989f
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
  lastPhaseTransitionTime: '2027-01-08T17:12:07Z'
  phase: Bound
---
apiVersion: k8s.mariadb.com/v1alpha1
kind: Database
metadata:
  creationTimestamp: '2027-01-08T17:12:35Z'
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
    uid: de479d3b-fde2-4aff-b50f-d1f13e762338
  resourceVersion: '1743'
  uid: 810ad745-4621-4894-a069-a424f0d8c856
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
  - lastTransitionTime: '2027-01-08T17:12:35Z'
    message: Created
    reason: Created
    status: 'True'
    type: Ready
---
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  creationTimestamp: '2027-01-08T17:12:36Z'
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
    uid: de479d3b-fde2-4aff-b50f-d1f13e762338
  resourceVersion: '1751'
  uid: 717b5e45-9b8a-4342-a026-5b88662a700e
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
  - lastTransitionTime: '2027-01-08T17:12:36Z'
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
  creationTimestamp: '2027-01-08T17:12:37Z'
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
    uid: de479d3b-fde2-4aff-b50f-d1f13e762338
  resourceVersion: '1764'
  uid: 3b1d093d-1cab-4af0-b82d-ff40f5a9062e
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
  - lastTransitionTime: '2027-01-08T17:12:37Z'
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
  creationTimestamp: '2027-01-08T17:12:05Z'
  generation: 6
  name: orders
  namespace: scenario-mariadb-replication
  resourceVersion: '2845'
  uid: de479d3b-fde2-4aff-b50f-d1f13e762338
spec:
  database: app
  image: mariadb:10.11.19
  myCnf: '[mariadb]

    max_connections=77

    '
  myCnfConfigMapKeyRef:
    key: my.cnf
    name: orders-config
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
  - lastTransitionTime: '2027-01-08T17:15:55Z'
    message: Running
    reason: StatefulSetReady
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-08T17:15:45Z'
    message: Updated
    reason: Updated
    status: 'True'
    type: Updated
  - lastTransitionTime: '2027-01-08T17:12:34Z'
    message: Replication configured
    reason: ReplicationConfigured
    status: 'True'
    type: ReplicationConfigured
  - lastTransitionTime: '2027-01-08T17:13:33Z'
    message: Scaled out
    reason: ScaledOut
    status: 'True'
    type: ScaledOut
  - lastTransitionTime: '2027-01-08T17:15:41Z'
    message: Switchover complete
    reason: SwitchPrimary
    status: 'True'
    type: PrimarySwitched
  currentPrimary: orders-2
  currentPrimaryPodIndex: 2
  defaultVersion: '10.11'
  replicas: 3
  replication:
    replicas:
      orders-0:
        gtidCurrentPos: 0-12-1836
        gtidIOPos: 0-12-1835
        lastErrorTransitionTime: '2027-01-08T17:14:02Z'
        lastIOErrno: 0
        lastIOError: ''
        lastSQLErrno: 0
        lastSQLError: ''
        secondsBehindMaster: 0
        slaveIORunning: true
        slaveSQLRunning: true
        usingGtid: Current_Pos
      orders-1:
        gtidCurrentPos: 0-12-1836
        gtidIOPos: 0-12-1836
        lastErrorTransitionTime: '2027-01-08T17:15:42Z'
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
      notAfter: '2030-01-07T17:12:06Z'
      notBefore: '2027-01-08T16:12:06Z'
      subject: CN=orders-ca
    clientCert:
      issuer: CN=orders-ca
      notAfter: '2027-04-08T17:12:06Z'
      notBefore: '2027-01-08T16:12:06Z'
      subject: CN=orders-client
    serverCert:
      issuer: CN=orders-ca
      notAfter: '2027-04-08T17:12:06Z'
      notBefore: '2027-01-08T16:12:06Z'
      subject: CN=orders.scenario-mariadb-replication.svc.cluster.local
---
apiVersion: k8s.mariadb.com/v1alpha1
kind: PhysicalBackup
metadata:
  annotations:
    firebreak.dev/written: '{"compression":"gzip","mariaDbRef":{"name":"orders"},"maxRetention":"168h","schedule":{"cron":"0 5 * * *","immediate":true},"storage":{"s3":{"accessKeyIdSecretKeyRef":{"key":"AWS_ACCESS_KEY_ID","name":"backup-credentials"},"bucket":"backups","endpoint":"s3.s3.svc.cluster.local:8333","prefix":"scenario-mariadb-replication/orders/20270108-c0b8b651/daily","region":"us-east-1","secretAccessKeySecretKeyRef":{"key":"AWS_SECRET_ACCESS_KEY","name":"backup-credentials"}}},"target":"PreferReplica"}'
  creationTimestamp: '2027-01-08T17:12:08Z'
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
    uid: de479d3b-fde2-4aff-b50f-d1f13e762338
  resourceVersion: '1855'
  uid: bc65f2df-0325-4a31-8d7a-99a3d93e2a02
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
      prefix: scenario-mariadb-replication/orders/20270108-c0b8b651/daily
      region: us-east-1
      secretAccessKeySecretKeyRef:
        key: AWS_SECRET_ACCESS_KEY
        name: backup-credentials
  successfulJobsHistoryLimit: 5
  target: PreferReplica
  timeout: 1h0m0s
status:
  conditions:
  - lastTransitionTime: '2027-01-08T17:12:50Z'
    message: Success
    reason: JobComplete
    status: 'True'
    type: Complete
  lastScheduleCheckTime: '2027-01-08T17:12:35Z'
  lastScheduleTime: '2027-01-08T17:12:35Z'
---
apiVersion: k8s.mariadb.com/v1alpha1
kind: User
metadata:
  creationTimestamp: '2027-01-08T17:12:35Z'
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
    uid: de479d3b-fde2-4aff-b50f-d1f13e762338
  resourceVersion: '1745'
  uid: 2165b616-d994-4c60-95ed-3f30457eff09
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
  - lastTransitionTime: '2027-01-08T17:12:35Z'
    message: Created
    reason: Created
    status: 'True'
    type: Ready
---
apiVersion: k8s.mariadb.com/v1alpha1
kind: User
metadata:
  creationTimestamp: '2027-01-08T17:12:37Z'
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
    uid: de479d3b-fde2-4aff-b50f-d1f13e762338
  resourceVersion: '1759'
  uid: d6aa9382-cdfb-4e12-867e-e22f32319873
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
  - lastTransitionTime: '2027-01-08T17:12:37Z'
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
  creationTimestamp: '2027-01-08T17:12:06Z'
  generation: 2
  name: orders
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: de479d3b-fde2-4aff-b50f-d1f13e762338
  resourceVersion: '2721'
  uid: d65663c6-9fde-478b-985f-80f7af01c1dd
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
        k8s.mariadb.com/ca: 2b733cb6cf1d9d6bb0564a25c367e7a813209e9e55f620a9ef4dface7bbe93ad
        k8s.mariadb.com/client-cert: 59af6aad9c611fcd99a08b934b4153830c9110ecaefcc230090dddde8edf5ff0
        k8s.mariadb.com/config: fb084546a7c951e915a67306935b87c24b42657c76d84db2b32c763b51e5b4f9
        k8s.mariadb.com/config-tls: 169a08c8cb9d9b89643267e720eb6e3c3c7894d6c18d429404a88d762c7388cd
        k8s.mariadb.com/mariadb: orders
        k8s.mariadb.com/replication: ''
        k8s.mariadb.com/server-cert: d4a58830593aa2cb87fc150da2ad49ee2b48d4917274aaf8926cd26bb84a376f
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
              - key: my.cnf
                path: my.cnf
              name: orders-config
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
  currentRevision: orders-866f6d4d47
  observedGeneration: 2
  readyReplicas: 3
  replicas: 3
  updateRevision: orders-5b94c67d76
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
    k8s.mariadb.com/ca: 2b733cb6cf1d9d6bb0564a25c367e7a813209e9e55f620a9ef4dface7bbe93ad
    k8s.mariadb.com/client-cert: 59af6aad9c611fcd99a08b934b4153830c9110ecaefcc230090dddde8edf5ff0
    k8s.mariadb.com/config: fb084546a7c951e915a67306935b87c24b42657c76d84db2b32c763b51e5b4f9
    k8s.mariadb.com/config-tls: 169a08c8cb9d9b89643267e720eb6e3c3c7894d6c18d429404a88d762c7388cd
    k8s.mariadb.com/mariadb: orders
    k8s.mariadb.com/replication: ''
    k8s.mariadb.com/server-cert: d4a58830593aa2cb87fc150da2ad49ee2b48d4917274aaf8926cd26bb84a376f
  creationTimestamp: '2027-01-08T17:15:24Z'
  generateName: orders-
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    apps.kubernetes.io/pod-index: '0'
    controller-revision-hash: orders-5b94c67d76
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
    uid: d65663c6-9fde-478b-985f-80f7af01c1dd
  resourceVersion: '2625'
  uid: 3ef1f195-de91-49ef-acb8-d16c5b23f658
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
          - key: my.cnf
            path: my.cnf
          name: orders-config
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
    lastTransitionTime: '2027-01-08T17:15:24Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:15:25Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:15:30Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:15:30Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:15:24Z'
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
        startedAt: '2027-01-08T17:15:26Z'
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
        startedAt: '2027-01-08T17:15:26Z'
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
        finishedAt: '2027-01-08T17:15:25Z'
        reason: Completed
        startedAt: '2027-01-08T17:15:24Z'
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
  podIP: 10.244.0.25
  qosClass: BestEffort
  startTime: '2027-01-08T17:15:24Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.mariadb.com/ca: 2b733cb6cf1d9d6bb0564a25c367e7a813209e9e55f620a9ef4dface7bbe93ad
    k8s.mariadb.com/client-cert: 59af6aad9c611fcd99a08b934b4153830c9110ecaefcc230090dddde8edf5ff0
    k8s.mariadb.com/config: fb084546a7c951e915a67306935b87c24b42657c76d84db2b32c763b51e5b4f9
    k8s.mariadb.com/config-tls: 169a08c8cb9d9b89643267e720eb6e3c3c7894d6c18d429404a88d762c7388cd
    k8s.mariadb.com/mariadb: orders
    k8s.mariadb.com/replication: ''
    k8s.mariadb.com/server-cert: d4a58830593aa2cb87fc150da2ad49ee2b48d4917274aaf8926cd26bb84a376f
  creationTimestamp: '2027-01-08T17:15:43Z'
  generateName: orders-
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    apps.kubernetes.io/pod-index: '1'
    controller-revision-hash: orders-5b94c67d76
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
    uid: d65663c6-9fde-478b-985f-80f7af01c1dd
  resourceVersion: '2724'
  uid: d840af42-598e-432f-905e-85ef8111b3f7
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
          - key: my.cnf
            path: my.cnf
          name: orders-config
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
    lastTransitionTime: '2027-01-08T17:15:46Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:15:47Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:15:54Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:15:54Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:15:43Z'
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
        startedAt: '2027-01-08T17:15:48Z'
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
        startedAt: '2027-01-08T17:15:47Z'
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
        finishedAt: '2027-01-08T17:15:46Z'
        reason: Completed
        startedAt: '2027-01-08T17:15:45Z'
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
  podIP: 10.244.0.26
  qosClass: BestEffort
  startTime: '2027-01-08T17:15:43Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.mariadb.com/ca: 2b733cb6cf1d9d6bb0564a25c367e7a813209e9e55f620a9ef4dface7bbe93ad
    k8s.mariadb.com/client-cert: 59af6aad9c611fcd99a08b934b4153830c9110ecaefcc230090dddde8edf5ff0
    k8s.mariadb.com/config: fb084546a7c951e915a67306935b87c24b42657c76d84db2b32c763b51e5b4f9
    k8s.mariadb.com/config-tls: 169a08c8cb9d9b89643267e720eb6e3c3c7894d6c18d429404a88d762c7388cd
    k8s.mariadb.com/mariadb: orders
    k8s.mariadb.com/replication: ''
    k8s.mariadb.com/server-cert: d4a58830593aa2cb87fc150da2ad49ee2b48d4917274aaf8926cd26bb84a376f
  creationTimestamp: '2027-01-08T17:15:16Z'
  generateName: orders-
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    apps.kubernetes.io/pod-index: '2'
    controller-revision-hash: orders-5b94c67d76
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
    uid: d65663c6-9fde-478b-985f-80f7af01c1dd
  resourceVersion: '2624'
  uid: bc3552f2-c7aa-4ec5-ba50-17409137166f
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
          - key: my.cnf
            path: my.cnf
          name: orders-config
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
    lastTransitionTime: '2027-01-08T17:15:17Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:15:17Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:15:22Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:15:22Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:15:16Z'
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
        startedAt: '2027-01-08T17:15:18Z'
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
        startedAt: '2027-01-08T17:15:18Z'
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
        finishedAt: '2027-01-08T17:15:17Z'
        reason: Completed
        startedAt: '2027-01-08T17:15:17Z'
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
  podIP: 10.244.0.24
  qosClass: BestEffort
  startTime: '2027-01-08T17:15:16Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T17:12:41Z'
  generateName: orders-fb-daily-20270108171235-
  generation: 1
  labels:
    batch.kubernetes.io/controller-uid: 964900d5-e453-49ba-ae3c-4c2c83502575
    batch.kubernetes.io/job-name: orders-fb-daily-20270108171235
    controller-uid: 964900d5-e453-49ba-ae3c-4c2c83502575
    job-name: orders-fb-daily-20270108171235
  name: orders-fb-daily-20270108171235-96hxc
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: orders-fb-daily-20270108171235
    uid: 964900d5-e453-49ba-ae3c-4c2c83502575
  resourceVersion: '1852'
  uid: f6051b72-ab62-46fd-97eb-4d55a0eaf5e1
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
    - scenario-mariadb-replication/orders/20270108-c0b8b651/daily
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
    - "set -euo pipefail;echo \U0001F4BE Writing target file: /backup/0-backup-target.txt;printf \"/backup/physicalbackup-20270108171235.xb.gz\" > /backup/0-backup-target.txt;echo \U0001F4BE Taking backup: $(cat '/backup/0-backup-target.txt');mariadb-backup --user=${MARIADB_OPERATOR_USER} --password=${MARIADB_OPERATOR_PASSWORD} --host=orders-1.orders-internal.scenario-mariadb-replication.svc.cluster.local --port=3306 --backup --stream=xbstream --databases-exclude='lost+found' --ssl --ssl-ca /etc/pki/ca.crt --ssl-cert /etc/pki/client.crt --ssl-key /etc/pki/client.key --ssl-verify-server-cert --slave-info --safe-slave-backup > $(cat '/backup/0-backup-target.txt')"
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
    lastTransitionTime: '2027-01-08T17:12:49Z'
    observedGeneration: 1
    status: 'False'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:12:45Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:12:47Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:12:47Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:12:41Z'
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
        finishedAt: '2027-01-08T17:12:47Z'
        reason: Completed
        startedAt: '2027-01-08T17:12:45Z'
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
        finishedAt: '2027-01-08T17:12:44Z'
        reason: Completed
        startedAt: '2027-01-08T17:12:43Z'
    volumeMounts:
    - mountPath: /backup
      name: backup
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
  observedGeneration: 1
  phase: Succeeded
  podIP: 10.244.0.18
  qosClass: BestEffort
  startTime: '2027-01-08T17:12:41Z'
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    pv.kubernetes.io/bind-completed: 'yes'
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:12:06Z'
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
    uid: d65663c6-9fde-478b-985f-80f7af01c1dd
  resourceVersion: '1436'
  uid: fea6e232-da5b-4269-aa1a-1c96a22f3de0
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
    pv.kubernetes.io/bind-completed: 'yes'
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:12:07Z'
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
    uid: d65663c6-9fde-478b-985f-80f7af01c1dd
  resourceVersion: '1478'
  uid: 96888f16-d0fd-4388-adc0-86efef7dd216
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
    pv.kubernetes.io/bind-completed: 'yes'
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:12:07Z'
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
    uid: d65663c6-9fde-478b-985f-80f7af01c1dd
  resourceVersion: '1484'
  uid: d25a9e55-26b8-4a6e-99f9-c7c6f0fa989f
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
  creationTimestamp: '2027-01-08T17:12:08Z'
  name: orders
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: de479d3b-fde2-4aff-b50f-d1f13e762338
  resourceVersion: '1497'
  uid: 88a9836a-018f-424a-b858-9fcbae431400
spec:
  clusterIP: 10.96.0.38
  clusterIPs:
  - 10.96.0.38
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
  creationTimestamp: '2027-01-08T17:12:08Z'
  name: orders-internal
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: de479d3b-fde2-4aff-b50f-d1f13e762338
  resourceVersion: '1486'
  uid: 2d6a0344-1cf1-4706-a008-030d5c57b2ba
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
  creationTimestamp: '2027-01-08T17:12:08Z'
  name: orders-primary
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: de479d3b-fde2-4aff-b50f-d1f13e762338
  resourceVersion: '2672'
  uid: 6e76222c-58a1-410c-a693-9b0ce3d76df4
spec:
  clusterIP: 10.96.0.248
  clusterIPs:
  - 10.96.0.248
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
  creationTimestamp: '2027-01-08T17:12:09Z'
  name: orders-secondary
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: de479d3b-fde2-4aff-b50f-d1f13e762338
  resourceVersion: '1518'
  uid: b1f546c1-b510-4134-ab96-37305c994c05
spec:
  clusterIP: 10.96.0.25
  clusterIPs:
  - 10.96.0.25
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
  creationTimestamp: '2027-01-08T17:12:08Z'
  generation: 1
  name: orders
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: de479d3b-fde2-4aff-b50f-d1f13e762338
  resourceVersion: '2720'
  uid: 1ed9fcc7-e012-4f48-a445-c0046c9b4e74
spec:
  minAvailable: 50%
  selector:
    matchLabels:
      app.kubernetes.io/instance: orders
      app.kubernetes.io/name: mariadb
status:
  conditions:
  - lastTransitionTime: '2027-01-08T17:15:54Z'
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
  creationTimestamp: '2027-01-08T17:12:40Z'
  generation: 1
  labels:
    batch.kubernetes.io/controller-uid: 964900d5-e453-49ba-ae3c-4c2c83502575
    batch.kubernetes.io/job-name: orders-fb-daily-20270108171235
    controller-uid: 964900d5-e453-49ba-ae3c-4c2c83502575
    job-name: orders-fb-daily-20270108171235
  name: orders-fb-daily-20270108171235
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PhysicalBackup
    name: orders-fb-daily
    uid: bc65f2df-0325-4a31-8d7a-99a3d93e2a02
  resourceVersion: '1853'
  uid: 964900d5-e453-49ba-ae3c-4c2c83502575
spec:
  backoffLimit: 5
  completionMode: NonIndexed
  completions: 1
  manualSelector: false
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: 964900d5-e453-49ba-ae3c-4c2c83502575
  suspend: false
  template:
    metadata:
      labels:
        batch.kubernetes.io/controller-uid: 964900d5-e453-49ba-ae3c-4c2c83502575
        batch.kubernetes.io/job-name: orders-fb-daily-20270108171235
        controller-uid: 964900d5-e453-49ba-ae3c-4c2c83502575
        job-name: orders-fb-daily-20270108171235
      name: orders-fb-daily-20270108171235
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
        - scenario-mariadb-replication/orders/20270108-c0b8b651/daily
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
        - "set -euo pipefail;echo \U0001F4BE Writing target file: /backup/0-backup-target.txt;printf \"/backup/physicalbackup-20270108171235.xb.gz\" > /backup/0-backup-target.txt;echo \U0001F4BE Taking backup: $(cat '/backup/0-backup-target.txt');mariadb-backup --user=${MARIADB_OPERATOR_USER} --password=${MARIADB_OPERATOR_PASSWORD} --host=orders-1.orders-internal.scenario-mariadb-replication.svc.cluster.local --port=3306 --backup --stream=xbstream --databases-exclude='lost+found' --ssl --ssl-ca /etc/pki/ca.crt --ssl-cert /etc/pki/client.crt --ssl-key /etc/pki/client.key --ssl-verify-server-cert --slave-info --safe-slave-backup > $(cat '/backup/0-backup-target.txt')"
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
  completionTime: '2027-01-08T17:12:50Z'
  conditions:
  - lastProbeTime: '2027-01-08T17:12:50Z'
    lastTransitionTime: '2027-01-08T17:12:50Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: SuccessCriteriaMet
  - lastProbeTime: '2027-01-08T17:12:50Z'
    lastTransitionTime: '2027-01-08T17:12:50Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: Complete
  ready: 0
  startTime: '2027-01-08T17:12:41Z'
  succeeded: 1
  terminating: 0
  uncountedTerminatedPods: {}
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T17:15:12Z'
  name: orders-config
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: de479d3b-fde2-4aff-b50f-d1f13e762338
  resourceVersion: '2420'
  uid: a155b036-0bd1-4cc3-a3b5-d4e89d57e080
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T17:12:06Z'
  name: orders-config-default
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: de479d3b-fde2-4aff-b50f-d1f13e762338
  resourceVersion: '1405'
  uid: 17531ab3-570e-4682-9da1-6d08a6d91f88
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T17:12:06Z'
  name: orders-config-tls
  namespace: scenario-mariadb-replication
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: de479d3b-fde2-4aff-b50f-d1f13e762338
  resourceVersion: '1411'
  uid: 6ab0dc2e-4e9d-4657-ace6-725960cf6c11
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T17:15:54Z'
  creationTimestamp: '2027-01-08T17:12:08Z'
  labels:
    endpoints.kubernetes.io/managed-by: endpoint-controller
  name: orders
  namespace: scenario-mariadb-replication
  resourceVersion: '2718'
  uid: 998347cb-eef1-429d-90e7-86ec1bac8ef6
subsets:
- addresses:
  - ip: 10.244.0.24
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-2
      namespace: scenario-mariadb-replication
      uid: bc3552f2-c7aa-4ec5-ba50-17409137166f
  - ip: 10.244.0.25
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-0
      namespace: scenario-mariadb-replication
      uid: 3ef1f195-de91-49ef-acb8-d16c5b23f658
  - ip: 10.244.0.26
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-1
      namespace: scenario-mariadb-replication
      uid: d840af42-598e-432f-905e-85ef8111b3f7
  ports:
  - name: mariadb
    port: 3306
    protocol: TCP
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T17:15:43Z'
  creationTimestamp: '2027-01-08T17:12:08Z'
  labels:
    endpoints.kubernetes.io/managed-by: endpoint-controller
    service.kubernetes.io/headless: ''
  name: orders-internal
  namespace: scenario-mariadb-replication
  resourceVersion: '2679'
  uid: 715094a6-9c18-4b87-80cc-b165a3a99a4d
subsets:
- addresses:
  - hostname: orders-2
    ip: 10.244.0.24
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-2
      namespace: scenario-mariadb-replication
      uid: bc3552f2-c7aa-4ec5-ba50-17409137166f
  - hostname: orders-0
    ip: 10.244.0.25
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-0
      namespace: scenario-mariadb-replication
      uid: 3ef1f195-de91-49ef-acb8-d16c5b23f658
  - hostname: orders-1
    ip: 10.244.0.26
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-1
      namespace: scenario-mariadb-replication
      uid: d840af42-598e-432f-905e-85ef8111b3f7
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
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T17:15:22Z'
  creationTimestamp: '2027-01-08T17:12:09Z'
  labels:
    endpoints.kubernetes.io/managed-by: endpoint-controller
  name: orders-primary
  namespace: scenario-mariadb-replication
  resourceVersion: '2674'
  uid: e65e2bbc-0615-4205-a112-6018e7734c49
subsets:
- addresses:
  - ip: 10.244.0.24
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-2
      namespace: scenario-mariadb-replication
      uid: bc3552f2-c7aa-4ec5-ba50-17409137166f
  ports:
  - name: mariadb
    port: 3306
    protocol: TCP
