apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-08T17:34:43Z'
  labels:
    firebreak.dev/runs: enabled
    kubernetes.io/metadata.name: scenario-mariadb-galera
  name: scenario-mariadb-galera
  resourceVersion: '6436'
  uid: e5e8c5b2-bd93-42ca-8bf7-22a6c846e69a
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
  creationTimestamp: '2027-01-08T17:34:48Z'
  labels:
    scenario: scenario-mariadb-galera
  name: scenario-mariadb-galera
  resourceVersion: '6452'
  uid: 7fbe3121-a525-4f30-8b36-d1ab9e139380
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
  creationTimestamp: '2027-01-08T17:34:51Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-mariadb-galera
  name: scenario-mariadb-galera-1799429688-0
  resourceVersion: '8488'
  uid: 12782080-82b4-4282-bac5-33e6e8035cb3
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: storage-orders-0
    namespace: scenario-mariadb-galera
    resourceVersion: '8428'
    uid: 829ae47a-acbf-456f-ae53-4392e99410f8
  hostPath:
    path: /tmp/scenario-mariadb-galera-1799429688-0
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
  storageClassName: scenario-mariadb-galera
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T17:41:55Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:34:51Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-mariadb-galera
  name: scenario-mariadb-galera-1799429688-2
  resourceVersion: '8520'
  uid: 0574f575-6488-4917-9568-07379527f677
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: storage-orders-2
    namespace: scenario-mariadb-galera
    resourceVersion: '8486'
    uid: 2fbd462b-22fc-4272-b3ac-d56fe53a3bab
  hostPath:
    path: /tmp/scenario-mariadb-galera-1799429688-2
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
  storageClassName: scenario-mariadb-galera
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T17:42:04Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:34:51Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-mariadb-galera
  name: scenario-mariadb-galera-1799429688-3
  resourceVersion: '8518'
  uid: 219d14fc-5121-4dcf-96ae-ea9786db6329
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: storage-orders-1
    namespace: scenario-mariadb-galera
    resourceVersion: '8487'
    uid: c168a0af-2023-4dfb-9056-475d7a1cf9e6
  hostPath:
    path: /tmp/scenario-mariadb-galera-1799429688-3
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
  storageClassName: scenario-mariadb-galera
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T17:42:04Z'
  phase: Bound
---
apiVersion: k8s.mariadb.com/v1alpha1
kind: Database
metadata:
  creationTimestamp: '2027-01-08T17:43:10Z'
  finalizers:
  - database.k8s.mariadb.com/finalizer
  generation: 1
  name: orders-database
  namespace: scenario-mariadb-galera
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: d800b821-affc-43b3-975e-364c9791803b
  resourceVersion: '8916'
  uid: b677843e-c0ad-49f1-ad41-a2fb9ae11206
spec:
  characterSet: utf8
  collate: utf8_general_ci
  mariaDbRef:
    name: orders
    namespace: scenario-mariadb-galera
    waitForIt: false
  name: app
status:
  conditions:
  - lastTransitionTime: '2027-01-08T17:43:10Z'
    message: Created
    reason: Created
    status: 'True'
    type: Ready
---
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  creationTimestamp: '2027-01-08T17:43:11Z'
  finalizers:
  - grant.k8s.mariadb.com/finalizer
  generation: 1
  name: orders-mariadb-sys-global-priv
  namespace: scenario-mariadb-galera
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: d800b821-affc-43b3-975e-364c9791803b
  resourceVersion: '8921'
  uid: 39bae297-c249-4adb-a937-ce6bc125c944
spec:
  cleanupPolicy: Skip
  database: mysql
  grantOption: false
  host: localhost
  mariaDbRef:
    name: orders
    namespace: scenario-mariadb-galera
    waitForIt: false
  privileges:
  - SELECT
  - UPDATE
  - DELETE
  table: global_priv
  username: mariadb.sys
status:
  conditions:
  - lastTransitionTime: '2027-01-08T17:43:11Z'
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
  creationTimestamp: '2027-01-08T17:43:12Z'
  finalizers:
  - grant.k8s.mariadb.com/finalizer
  generation: 1
  name: orders-user-all
  namespace: scenario-mariadb-galera
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: d800b821-affc-43b3-975e-364c9791803b
  resourceVersion: '8951'
  uid: 568b13c6-0f6c-4149-a779-fd7cf3bfa023
spec:
  database: app
  grantOption: false
  host: '%'
  mariaDbRef:
    name: orders
    namespace: scenario-mariadb-galera
    waitForIt: false
  privileges:
  - ALL PRIVILEGES
  table: '*'
  username: app
status:
  conditions:
  - lastTransitionTime: '2027-01-08T17:43:12Z'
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
  creationTimestamp: '2027-01-08T17:41:54Z'
  generation: 8
  name: orders
  namespace: scenario-mariadb-galera
  resourceVersion: '10912'
  uid: d800b821-affc-43b3-975e-364c9791803b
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
      podIndex: 1
    recovery:
      clusterBootstrapTimeout: 10m0s
      clusterDownscaleTimeout: 5m0s
      clusterHealthyTimeout: 30s
      clusterMonitorInterval: 10s
      clusterUpscaleTimeout: 5m0s
      enabled: true
      minClusterSize: 1
      podRecoveryTimeout: 5m0s
      podSyncTimeout: 5m0s
    replicaThreads: 1
    sst: mariabackup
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
  primaryService:
    metadata:
      annotations:
        team: payments
    type: ClusterIP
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
    storageClassName: scenario-mariadb-galera
    volumeClaimTemplate:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 1Gi
      storageClassName: scenario-mariadb-galera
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
  - lastTransitionTime: '2027-01-08T17:47:42Z'
    message: Running
    reason: StatefulSetReady
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-08T17:42:03Z'
    message: Galera initialized
    reason: GaleraInitialized
    status: 'True'
    type: GaleraInitialized
  - lastTransitionTime: '2027-01-08T17:47:32Z'
    message: Updated
    reason: Updated
    status: 'True'
    type: Updated
  - lastTransitionTime: '2027-01-08T17:43:10Z'
    message: Galera ready
    reason: GaleraReady
    status: 'True'
    type: GaleraReady
  - lastTransitionTime: '2027-01-08T17:43:10Z'
    message: Galera configured
    reason: GaleraConfigured
    status: 'True'
    type: GaleraConfigured
  currentPrimary: orders-1
  currentPrimaryPodIndex: 1
  defaultVersion: '10.11'
  replicas: 3
  replication: {}
  rootPasswordHash: 8c50371cb80db6d9952b1b81484296eb60a2fbadabacda0983a58507c81ec520
  tls:
    caBundle:
    - issuer: CN=orders-ca
      notAfter: '2030-01-07T17:41:55Z'
      notBefore: '2027-01-08T16:41:55Z'
      subject: CN=orders-ca
    clientCert:
      issuer: CN=orders-ca
      notAfter: '2027-04-08T17:41:55Z'
      notBefore: '2027-01-08T16:41:55Z'
      subject: CN=orders-client
    serverCert:
      issuer: CN=orders-ca
      notAfter: '2027-04-08T17:41:55Z'
      notBefore: '2027-01-08T16:41:55Z'
      subject: CN=orders.scenario-mariadb-galera.svc.cluster.local
---
apiVersion: k8s.mariadb.com/v1alpha1
kind: PhysicalBackup
metadata:
  annotations:
    firebreak.dev/written: '{"compression":"gzip","mariaDbRef":{"name":"orders"},"maxRetention":"168h","schedule":{"cron":"0 5 * * *","immediate":true},"storage":{"s3":{"accessKeyIdSecretKeyRef":{"key":"AWS_ACCESS_KEY_ID","name":"backup-credentials"},"bucket":"backups","endpoint":"s3.s3.svc.cluster.local:8333","prefix":"scenario-mariadb-galera/orders/20270108-f1d41ec5/daily","region":"us-east-1","secretAccessKeySecretKeyRef":{"key":"AWS_SECRET_ACCESS_KEY","name":"backup-credentials"}}},"target":"PreferReplica"}'
  creationTimestamp: '2027-01-08T17:41:55Z'
  generation: 2
  labels:
    app.kubernetes.io/managed-by: firebreak
  name: orders-fb-daily
  namespace: scenario-mariadb-galera
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: false
    controller: false
    kind: MariaDB
    name: orders
    uid: d800b821-affc-43b3-975e-364c9791803b
  resourceVersion: '8975'
  uid: 3e851446-3c3e-4978-85d6-0a90f7ac7a8e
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
      prefix: scenario-mariadb-galera/orders/20270108-f1d41ec5/daily
      region: us-east-1
      secretAccessKeySecretKeyRef:
        key: AWS_SECRET_ACCESS_KEY
        name: backup-credentials
  successfulJobsHistoryLimit: 5
  target: PreferReplica
  timeout: 1h0m0s
status:
  conditions:
  - lastTransitionTime: '2027-01-08T17:43:17Z'
    message: Success
    reason: JobComplete
    status: 'True'
    type: Complete
  lastScheduleCheckTime: '2027-01-08T17:43:11Z'
  lastScheduleTime: '2027-01-08T17:43:11Z'
---
apiVersion: k8s.mariadb.com/v1alpha1
kind: User
metadata:
  creationTimestamp: '2027-01-08T17:43:10Z'
  finalizers:
  - user.k8s.mariadb.com/finalizer
  generation: 1
  name: orders-mariadb-sys
  namespace: scenario-mariadb-galera
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: d800b821-affc-43b3-975e-364c9791803b
  resourceVersion: '8917'
  uid: 7209e5f2-79f0-4a25-96e8-efc982ba984f
spec:
  cleanupPolicy: Skip
  host: localhost
  mariaDbRef:
    name: orders
    namespace: scenario-mariadb-galera
    waitForIt: false
  maxUserConnections: 20
  name: mariadb.sys
  passwordPlugin: {}
status:
  conditions:
  - lastTransitionTime: '2027-01-08T17:43:10Z'
    message: Created
    reason: Created
    status: 'True'
    type: Ready
---
apiVersion: k8s.mariadb.com/v1alpha1
kind: User
metadata:
  creationTimestamp: '2027-01-08T17:43:12Z'
  finalizers:
  - user.k8s.mariadb.com/finalizer
  generation: 1
  name: orders-user
  namespace: scenario-mariadb-galera
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: d800b821-affc-43b3-975e-364c9791803b
  resourceVersion: '8943'
  uid: 72ce079e-ec79-4043-8cd9-609f8c248fb2
spec:
  host: '%'
  mariaDbRef:
    name: orders
    namespace: scenario-mariadb-galera
    waitForIt: false
  maxUserConnections: 20
  name: app
  passwordPlugin: {}
  passwordSecretKeyRef:
    key: password
    name: orders-password
status:
  conditions:
  - lastTransitionTime: '2027-01-08T17:43:12Z'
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
  creationTimestamp: '2027-01-08T17:42:03Z'
  generation: 2
  name: orders
  namespace: scenario-mariadb-galera
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: d800b821-affc-43b3-975e-364c9791803b
  resourceVersion: '10909'
  uid: 06a65eb2-7b38-42a1-aa41-363b5774d48e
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
        k8s.mariadb.com/ca: df98f65d7824a81234ca28cdaec3af57727b7276c60186094c2707e68334627f
        k8s.mariadb.com/client-cert: 3301c170e829ff8eb82cf6fc92af6d219969fdb81524ba01b75470d5f914afc0
        k8s.mariadb.com/config: fb084546a7c951e915a67306935b87c24b42657c76d84db2b32c763b51e5b4f9
        k8s.mariadb.com/config-galera: e2c0b7670cd2917d98b03a74c49b485f7f846d0e907799e6961f682c2f625331
        k8s.mariadb.com/config-tls: 169a08c8cb9d9b89643267e720eb6e3c3c7894d6c18d429404a88d762c7388cd
        k8s.mariadb.com/galera: ''
        k8s.mariadb.com/mariadb: orders
        k8s.mariadb.com/server-cert: 9803780ca99a04a2130b9bbb1a0b544367481a244b9927afd55e56b97d49ef86
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/name: mariadb
      name: orders
      namespace: scenario-mariadb-galera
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
      storageClassName: scenario-mariadb-galera
      volumeMode: Filesystem
    status:
      phase: Pending
status:
  availableReplicas: 3
  collisionCount: 0
  currentRevision: orders-558f6c95b7
  observedGeneration: 2
  readyReplicas: 3
  replicas: 3
  updateRevision: orders-57f7865f8d
  updatedReplicas: 3
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    firebreak.dev/database: none
  creationTimestamp: '2027-01-08T17:43:17Z'
  generation: 1
  name: client
  namespace: scenario-mariadb-galera
  resourceVersion: '8978'
  uid: 1b4d2e9b-14b8-4c35-8158-190b0e904346
spec:
  containers:
  - command:
    - python3
    - /pods/writer.py
    - mariadb
    - orders-primary
    - '943019600'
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
    lastTransitionTime: '2027-01-08T17:43:18Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:43:17Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:43:18Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:43:18Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:43:17Z'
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
        startedAt: '2027-01-08T17:43:17Z'
    volumeMounts:
    - mountPath: /pods
      name: pods
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.53
  qosClass: Burstable
  startTime: '2027-01-08T17:43:17Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.mariadb.com/ca: df98f65d7824a81234ca28cdaec3af57727b7276c60186094c2707e68334627f
    k8s.mariadb.com/client-cert: 3301c170e829ff8eb82cf6fc92af6d219969fdb81524ba01b75470d5f914afc0
    k8s.mariadb.com/config: fb084546a7c951e915a67306935b87c24b42657c76d84db2b32c763b51e5b4f9
    k8s.mariadb.com/config-galera: e2c0b7670cd2917d98b03a74c49b485f7f846d0e907799e6961f682c2f625331
    k8s.mariadb.com/config-tls: 169a08c8cb9d9b89643267e720eb6e3c3c7894d6c18d429404a88d762c7388cd
    k8s.mariadb.com/galera: ''
    k8s.mariadb.com/mariadb: orders
    k8s.mariadb.com/server-cert: 9803780ca99a04a2130b9bbb1a0b544367481a244b9927afd55e56b97d49ef86
  creationTimestamp: '2027-01-08T17:47:31Z'
  generateName: orders-
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    apps.kubernetes.io/pod-index: '0'
    controller-revision-hash: orders-57f7865f8d
    k8s.mariadb.com/role: replica
    statefulset.kubernetes.io/pod-name: orders-0
  name: orders-0
  namespace: scenario-mariadb-galera
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders
    uid: 06a65eb2-7b38-42a1-aa41-363b5774d48e
  resourceVersion: '10915'
  uid: 1866338c-b8d1-4270-a45a-e3d52c7937ab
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
    lastTransitionTime: '2027-01-08T17:47:33Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:47:33Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:47:42Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:47:42Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:47:31Z'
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
        startedAt: '2027-01-08T17:47:33Z'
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
        startedAt: '2027-01-08T17:47:33Z'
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
        finishedAt: '2027-01-08T17:47:32Z'
        reason: Completed
        startedAt: '2027-01-08T17:47:32Z'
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
  podIP: 10.244.0.71
  qosClass: BestEffort
  startTime: '2027-01-08T17:47:31Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.mariadb.com/ca: df98f65d7824a81234ca28cdaec3af57727b7276c60186094c2707e68334627f
    k8s.mariadb.com/client-cert: 3301c170e829ff8eb82cf6fc92af6d219969fdb81524ba01b75470d5f914afc0
    k8s.mariadb.com/config: fb084546a7c951e915a67306935b87c24b42657c76d84db2b32c763b51e5b4f9
    k8s.mariadb.com/config-galera: e2c0b7670cd2917d98b03a74c49b485f7f846d0e907799e6961f682c2f625331
    k8s.mariadb.com/config-tls: 169a08c8cb9d9b89643267e720eb6e3c3c7894d6c18d429404a88d762c7388cd
    k8s.mariadb.com/galera: ''
    k8s.mariadb.com/mariadb: orders
    k8s.mariadb.com/server-cert: 9803780ca99a04a2130b9bbb1a0b544367481a244b9927afd55e56b97d49ef86
  creationTimestamp: '2027-01-08T17:47:17Z'
  generateName: orders-
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    apps.kubernetes.io/pod-index: '1'
    controller-revision-hash: orders-57f7865f8d
    k8s.mariadb.com/role: primary
    statefulset.kubernetes.io/pod-name: orders-1
  name: orders-1
  namespace: scenario-mariadb-galera
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders
    uid: 06a65eb2-7b38-42a1-aa41-363b5774d48e
  resourceVersion: '10863'
  uid: 261c1028-5d3b-4082-aa8c-adf1a8944a90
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
    lastTransitionTime: '2027-01-08T17:47:19Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:47:19Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:47:29Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:47:29Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:47:18Z'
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
        startedAt: '2027-01-08T17:47:20Z'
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
        startedAt: '2027-01-08T17:47:20Z'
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
        finishedAt: '2027-01-08T17:47:19Z'
        reason: Completed
        startedAt: '2027-01-08T17:47:19Z'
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
  podIP: 10.244.0.70
  qosClass: BestEffort
  startTime: '2027-01-08T17:47:18Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.mariadb.com/ca: df98f65d7824a81234ca28cdaec3af57727b7276c60186094c2707e68334627f
    k8s.mariadb.com/client-cert: 3301c170e829ff8eb82cf6fc92af6d219969fdb81524ba01b75470d5f914afc0
    k8s.mariadb.com/config: fb084546a7c951e915a67306935b87c24b42657c76d84db2b32c763b51e5b4f9
    k8s.mariadb.com/config-galera: e2c0b7670cd2917d98b03a74c49b485f7f846d0e907799e6961f682c2f625331
    k8s.mariadb.com/config-tls: 169a08c8cb9d9b89643267e720eb6e3c3c7894d6c18d429404a88d762c7388cd
    k8s.mariadb.com/galera: ''
    k8s.mariadb.com/mariadb: orders
    k8s.mariadb.com/server-cert: 9803780ca99a04a2130b9bbb1a0b544367481a244b9927afd55e56b97d49ef86
  creationTimestamp: '2027-01-08T17:46:59Z'
  generateName: orders-
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    apps.kubernetes.io/pod-index: '2'
    controller-revision-hash: orders-57f7865f8d
    k8s.mariadb.com/role: replica
    statefulset.kubernetes.io/pod-name: orders-2
  name: orders-2
  namespace: scenario-mariadb-galera
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders
    uid: 06a65eb2-7b38-42a1-aa41-363b5774d48e
  resourceVersion: '10832'
  uid: e647858a-9a26-45fd-a92b-512e51662bdd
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
    lastTransitionTime: '2027-01-08T17:47:01Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:47:01Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:47:15Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:47:15Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:47:00Z'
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
        startedAt: '2027-01-08T17:47:02Z'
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
        startedAt: '2027-01-08T17:47:02Z'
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
        finishedAt: '2027-01-08T17:47:01Z'
        reason: Completed
        startedAt: '2027-01-08T17:47:00Z'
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
  podIP: 10.244.0.69
  qosClass: BestEffort
  startTime: '2027-01-08T17:47:00Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T17:43:11Z'
  generateName: orders-fb-daily-20270108174311-
  generation: 1
  labels:
    batch.kubernetes.io/controller-uid: f08c4ad9-b9f6-4738-9cfc-61a2d8054051
    batch.kubernetes.io/job-name: orders-fb-daily-20270108174311
    controller-uid: f08c4ad9-b9f6-4738-9cfc-61a2d8054051
    job-name: orders-fb-daily-20270108174311
  name: orders-fb-daily-20270108174311-4tpk8
  namespace: scenario-mariadb-galera
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: orders-fb-daily-20270108174311
    uid: f08c4ad9-b9f6-4738-9cfc-61a2d8054051
  resourceVersion: '8971'
  uid: 117b9e90-7871-495f-8188-ca2afc367855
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
    - scenario-mariadb-galera/orders/20270108-f1d41ec5/daily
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
    - "set -euo pipefail;echo \U0001F4BE Writing target file: /backup/0-backup-target.txt;printf \"/backup/physicalbackup-20270108174311.xb.gz\" > /backup/0-backup-target.txt;echo \U0001F4BE Taking backup: $(cat '/backup/0-backup-target.txt');mariadb-backup --user=${MARIADB_OPERATOR_USER} --password=${MARIADB_OPERATOR_PASSWORD} --host=orders-1.orders-internal.scenario-mariadb-galera.svc.cluster.local --port=3306 --backup --stream=xbstream --databases-exclude='lost+found' --ssl --ssl-ca /etc/pki/ca.crt --ssl-cert /etc/pki/client.crt --ssl-key /etc/pki/client.key --ssl-verify-server-cert > $(cat '/backup/0-backup-target.txt')"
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
    lastTransitionTime: '2027-01-08T17:43:16Z'
    observedGeneration: 1
    status: 'False'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:43:14Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:43:11Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:43:11Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:43:11Z'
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
        finishedAt: '2027-01-08T17:43:15Z'
        reason: Completed
        startedAt: '2027-01-08T17:43:14Z'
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
        finishedAt: '2027-01-08T17:43:13Z'
        reason: Completed
        startedAt: '2027-01-08T17:43:12Z'
    volumeMounts:
    - mountPath: /backup
      name: backup
    - mountPath: /etc/pki
      name: pki
    - mountPath: /var/lib/mysql
      name: storage
  observedGeneration: 1
  phase: Succeeded
  podIP: 10.244.0.52
  qosClass: BestEffort
  startTime: '2027-01-08T17:43:11Z'
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    pv.kubernetes.io/bind-completed: 'yes'
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:41:55Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    pvc.k8s.mariadb.com/role: storage
  name: storage-orders-0
  namespace: scenario-mariadb-galera
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders
    uid: 06a65eb2-7b38-42a1-aa41-363b5774d48e
  resourceVersion: '8481'
  uid: 829ae47a-acbf-456f-ae53-4392e99410f8
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-mariadb-galera
  volumeMode: Filesystem
  volumeName: scenario-mariadb-galera-1799429688-0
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
  creationTimestamp: '2027-01-08T17:42:03Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    pvc.k8s.mariadb.com/role: storage
  name: storage-orders-1
  namespace: scenario-mariadb-galera
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders
    uid: 06a65eb2-7b38-42a1-aa41-363b5774d48e
  resourceVersion: '8509'
  uid: c168a0af-2023-4dfb-9056-475d7a1cf9e6
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-mariadb-galera
  volumeMode: Filesystem
  volumeName: scenario-mariadb-galera-1799429688-3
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
  creationTimestamp: '2027-01-08T17:42:03Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: mariadb
    pvc.k8s.mariadb.com/role: storage
  name: storage-orders-2
  namespace: scenario-mariadb-galera
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders
    uid: 06a65eb2-7b38-42a1-aa41-363b5774d48e
  resourceVersion: '8512'
  uid: 2fbd462b-22fc-4272-b3ac-d56fe53a3bab
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-mariadb-galera
  volumeMode: Filesystem
  volumeName: scenario-mariadb-galera-1799429688-2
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
  creationTimestamp: '2027-01-08T17:42:07Z'
  name: orders
  namespace: scenario-mariadb-galera
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: d800b821-affc-43b3-975e-364c9791803b
  resourceVersion: '8540'
  uid: a195966c-ce51-4225-ab80-fcee83564c61
spec:
  clusterIP: 10.96.0.193
  clusterIPs:
  - 10.96.0.193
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
  creationTimestamp: '2027-01-08T17:42:07Z'
  name: orders-internal
  namespace: scenario-mariadb-galera
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: d800b821-affc-43b3-975e-364c9791803b
  resourceVersion: '8535'
  uid: 15ea8614-896d-4cc6-94f5-2fe634ade539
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
  annotations:
    team: payments
  creationTimestamp: '2027-01-08T17:42:07Z'
  name: orders-primary
  namespace: scenario-mariadb-galera
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: d800b821-affc-43b3-975e-364c9791803b
  resourceVersion: '10850'
  uid: e614ae59-7b33-41ef-b055-15f2d85f91d0
spec:
  clusterIP: 10.96.0.95
  clusterIPs:
  - 10.96.0.95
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
    statefulset.kubernetes.io/pod-name: orders-1
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: '2027-01-08T17:42:07Z'
  name: orders-secondary
  namespace: scenario-mariadb-galera
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: d800b821-affc-43b3-975e-364c9791803b
  resourceVersion: '8549'
  uid: 476d306d-6e9f-485e-b0e2-ce9310c19d2b
spec:
  clusterIP: 10.96.0.23
  clusterIPs:
  - 10.96.0.23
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
  creationTimestamp: '2027-01-08T17:42:07Z'
  generation: 1
  name: orders
  namespace: scenario-mariadb-galera
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: d800b821-affc-43b3-975e-364c9791803b
  resourceVersion: '10907'
  uid: f5f9513e-092f-4ce6-96b9-b7d63305c7da
spec:
  minAvailable: 50%
  selector:
    matchLabels:
      app.kubernetes.io/instance: orders
      app.kubernetes.io/name: mariadb
status:
  conditions:
  - lastTransitionTime: '2027-01-08T17:47:42Z'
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
  creationTimestamp: '2027-01-08T17:43:11Z'
  generation: 1
  labels:
    batch.kubernetes.io/controller-uid: f08c4ad9-b9f6-4738-9cfc-61a2d8054051
    batch.kubernetes.io/job-name: orders-fb-daily-20270108174311
    controller-uid: f08c4ad9-b9f6-4738-9cfc-61a2d8054051
    job-name: orders-fb-daily-20270108174311
  name: orders-fb-daily-20270108174311
  namespace: scenario-mariadb-galera
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PhysicalBackup
    name: orders-fb-daily
    uid: 3e851446-3c3e-4978-85d6-0a90f7ac7a8e
  resourceVersion: '8973'
  uid: f08c4ad9-b9f6-4738-9cfc-61a2d8054051
spec:
  backoffLimit: 5
  completionMode: NonIndexed
  completions: 1
  manualSelector: false
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: f08c4ad9-b9f6-4738-9cfc-61a2d8054051
  suspend: false
  template:
    metadata:
      labels:
        batch.kubernetes.io/controller-uid: f08c4ad9-b9f6-4738-9cfc-61a2d8054051
        batch.kubernetes.io/job-name: orders-fb-daily-20270108174311
        controller-uid: f08c4ad9-b9f6-4738-9cfc-61a2d8054051
        job-name: orders-fb-daily-20270108174311
      name: orders-fb-daily-20270108174311
      namespace: scenario-mariadb-galera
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
        - scenario-mariadb-galera/orders/20270108-f1d41ec5/daily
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
        - "set -euo pipefail;echo \U0001F4BE Writing target file: /backup/0-backup-target.txt;printf \"/backup/physicalbackup-20270108174311.xb.gz\" > /backup/0-backup-target.txt;echo \U0001F4BE Taking backup: $(cat '/backup/0-backup-target.txt');mariadb-backup --user=${MARIADB_OPERATOR_USER} --password=${MARIADB_OPERATOR_PASSWORD} --host=orders-1.orders-internal.scenario-mariadb-galera.svc.cluster.local --port=3306 --backup --stream=xbstream --databases-exclude='lost+found' --ssl --ssl-ca /etc/pki/ca.crt --ssl-cert /etc/pki/client.crt --ssl-key /etc/pki/client.key --ssl-verify-server-cert > $(cat '/backup/0-backup-target.txt')"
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
  completionTime: '2027-01-08T17:43:17Z'
  conditions:
  - lastProbeTime: '2027-01-08T17:43:17Z'
    lastTransitionTime: '2027-01-08T17:43:17Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: SuccessCriteriaMet
  - lastProbeTime: '2027-01-08T17:43:17Z'
    lastTransitionTime: '2027-01-08T17:43:17Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: Complete
  ready: 0
  startTime: '2027-01-08T17:43:11Z'
  succeeded: 1
  terminating: 0
  uncountedTerminatedPods: {}
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T17:46:58Z'
  name: orders-config
  namespace: scenario-mariadb-galera
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: d800b821-affc-43b3-975e-364c9791803b
  resourceVersion: '10533'
  uid: 3274c7ab-b0d1-4ad3-8736-86b1daa6bd25
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T17:41:55Z'
  name: orders-config-default
  namespace: scenario-mariadb-galera
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: d800b821-affc-43b3-975e-364c9791803b
  resourceVersion: '8416'
  uid: 8dd1bbbb-d02b-41d9-866b-f5925f325fec
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T17:41:55Z'
  name: orders-config-tls
  namespace: scenario-mariadb-galera
  ownerReferences:
  - apiVersion: k8s.mariadb.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: MariaDB
    name: orders
    uid: d800b821-affc-43b3-975e-364c9791803b
  resourceVersion: '8421'
  uid: 20d40d90-af6b-427c-99e9-0587bbe2e4e8
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T17:47:42Z'
  creationTimestamp: '2027-01-08T17:42:07Z'
  labels:
    endpoints.kubernetes.io/managed-by: endpoint-controller
  name: orders
  namespace: scenario-mariadb-galera
  resourceVersion: '10905'
  uid: 9b95cf0a-9218-4af8-a738-ebdc14276b9d
subsets:
- addresses:
  - ip: 10.244.0.69
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-2
      namespace: scenario-mariadb-galera
      uid: e647858a-9a26-45fd-a92b-512e51662bdd
  - ip: 10.244.0.70
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-1
      namespace: scenario-mariadb-galera
      uid: 261c1028-5d3b-4082-aa8c-adf1a8944a90
  - ip: 10.244.0.71
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-0
      namespace: scenario-mariadb-galera
      uid: 1866338c-b8d1-4270-a45a-e3d52c7937ab
  ports:
  - name: mariadb
    port: 3306
    protocol: TCP
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T17:47:31Z'
  creationTimestamp: '2027-01-08T17:42:07Z'
  labels:
    endpoints.kubernetes.io/managed-by: endpoint-controller
    service.kubernetes.io/headless: ''
  name: orders-internal
  namespace: scenario-mariadb-galera
  resourceVersion: '10854'
  uid: ca020b75-900c-4492-8d79-e5dfde273ae5
subsets:
- addresses:
  - hostname: orders-2
    ip: 10.244.0.69
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-2
      namespace: scenario-mariadb-galera
      uid: e647858a-9a26-45fd-a92b-512e51662bdd
  - hostname: orders-1
    ip: 10.244.0.70
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-1
      namespace: scenario-mariadb-galera
      uid: 261c1028-5d3b-4082-aa8c-adf1a8944a90
  - hostname: orders-0
    ip: 10.244.0.71
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-0
      namespace: scenario-mariadb-galera
      uid: 1866338c-b8d1-4270-a45a-e3d52c7937ab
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
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T17:47:29Z'
  creationTimestamp: '2027-01-08T17:42:07Z'
  labels:
    endpoints.kubernetes.io/managed-by: endpoint-controller
  name: orders-primary
  namespace: scenario-mariadb-galera
  resourceVersion: '10853'
  uid: 9a8f705e-4d6e-4983-a7f4-aa46b0c5e386
subsets:
- addresses:
  - ip: 10.244.0.70
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-1
      namespace: scenario-mariadb-galera
      uid: 261c1028-5d3b-4082-aa8c-adf1a8944a90
  ports:
  - name: mariadb
    port: 3306
    protocol: TCP
