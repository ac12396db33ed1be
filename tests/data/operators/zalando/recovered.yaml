apiVersion: v1
kind: Namespace
metadata:
  annotations:
    x: y
  creationTimestamp: '2027-01-08T14:04:10Z'
  labels:
    firebreak.dev/runs: enabled
    kubernetes.io/metadata.name: scenario-zalando
  name: scenario-zalando
  resourceVersion: '4633'
  uid: 469b2241-6375-4de7-941a-45ffbb273fcc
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
  resourceVersion: '11666'
  uid: 1d18b1dd-14d7-4f26-aae1-c68df2b90236
spec: {}
status:
  conditions:
  - lastHeartbeatTime: '2027-01-08T14:47:30Z'
    lastTransitionTime: '2027-01-08T13:49:29Z'
    message: kubelet has sufficient memory available
    reason: KubeletHasSufficientMemory
    status: 'False'
    type: MemoryPressure
  - lastHeartbeatTime: '2027-01-08T14:47:30Z'
    lastTransitionTime: '2027-01-08T13:49:29Z'
    message: kubelet has no disk pressure
    reason: KubeletHasNoDiskPressure
    status: 'False'
    type: DiskPressure
  - lastHeartbeatTime: '2027-01-08T14:47:30Z'
    lastTransitionTime: '2027-01-08T13:49:29Z'
    message: kubelet has sufficient PID available
    reason: KubeletHasSufficientPID
    status: 'False'
    type: PIDPressure
  - lastHeartbeatTime: '2027-01-08T14:47:30Z'
    lastTransitionTime: '2027-01-08T13:49:29Z'
    message: kubelet is posting ready status
    reason: KubeletReady
    status: 'True'
    type: Ready
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  creationTimestamp: '2027-01-08T14:04:26Z'
  labels:
    scenario: scenario-zalando
  name: scenario-zalando
  resourceVersion: '3199'
  uid: fb1460b2-2886-4b66-894a-4bd4fbfdaea6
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
  creationTimestamp: '2027-01-08T14:04:32Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-zalando
  name: scenario-zalando-12
  resourceVersion: '3381'
  uid: fc73c37e-6f65-4da6-95c8-7f9fe2d55dbd
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: pgdata-orders-0
    namespace: scenario-zalando
    resourceVersion: '3363'
    uid: f8ecb833-6947-43ac-b228-5bc3d7971a71
  hostPath:
    path: /tmp/scenario-zalando-12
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
  storageClassName: scenario-zalando
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T14:05:10Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T14:04:33Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-zalando
  name: scenario-zalando-16
  resourceVersion: '3407'
  uid: c0dc87d2-5777-413b-92ce-abaa6e1fcb8f
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: pgdata-orders-1
    namespace: scenario-zalando
    resourceVersion: '3392'
    uid: 0b3be7d3-5a67-431c-b0c3-8add6891a114
  hostPath:
    path: /tmp/scenario-zalando-16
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
  storageClassName: scenario-zalando
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T14:05:14Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T14:04:33Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-zalando
  name: scenario-zalando-21
  resourceVersion: '8791'
  uid: 232fdcae-1c96-48b8-8e4b-8561ea42df7c
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: pgdata-orders-3
    namespace: scenario-zalando
    resourceVersion: '8771'
    uid: 6adefac1-248d-4d0c-9eaf-03906aeaa28a
  hostPath:
    path: /tmp/scenario-zalando-21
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
  storageClassName: scenario-zalando
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T14:35:03Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T14:04:33Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-zalando
  name: scenario-zalando-22
  resourceVersion: '3440'
  uid: d7719699-7d8f-4398-b89f-3e9d805d3259
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: pgdata-orders-2
    namespace: scenario-zalando
    resourceVersion: '3420'
    uid: a3af934a-27b7-419f-b22d-1dbb700f298e
  hostPath:
    path: /tmp/scenario-zalando-22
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
  storageClassName: scenario-zalando
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T14:05:18Z'
  phase: Bound
---
apiVersion: acid.zalan.do/v1
kind: postgresql
metadata:
  annotations:
    firebreak.dev/backup-injected: '{"added":["/spec/enableLogicalBackup","/spec/logicalBackupRetention","/spec/logicalBackupSchedule"],"generation":1,"policy":"scenario-zalando","spec":{"enableLogicalBackup":true,"logicalBackupRetention":"7 days","logicalBackupSchedule":"0 2 * * *"}}'
  creationTimestamp: '2027-01-08T14:05:07Z'
  generation: 5
  name: orders
  namespace: scenario-zalando
  resourceVersion: '9172'
  uid: 645bf020-db1f-4157-8fa7-cc8aeef15628
spec:
  databases:
    orders: app
  enableLogicalBackup: true
  logicalBackupRetention: 7 days
  logicalBackupSchedule: 0 2 * * *
  numberOfInstances: 3
  postgresql:
    parameters:
      work_mem: 8MB
    version: '15'
  resources:
    requests:
      cpu: 20m
      memory: 100Mi
  teamId: shop
  users:
    app: []
  volume:
    size: 1Gi
    storageClass: scenario-zalando
status:
  PostgresClusterStatus: Running
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  creationTimestamp: '2027-01-08T14:05:09Z'
  generation: 4
  labels:
    application: spilo
    cluster-name: orders
    team: shop
  name: orders
  namespace: scenario-zalando
  resourceVersion: '11686'
  uid: 031f20e7-05cd-4438-99d4-0691eaef4c06
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  podManagementPolicy: OrderedReady
  replicas: 3
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      application: spilo
      cluster-name: orders
  serviceName: orders
  template:
    metadata:
      labels:
        application: spilo
        cluster-name: orders
        team: shop
      namespace: scenario-zalando
    spec:
      containers:
      - env:
        - name: SCOPE
          value: orders
        - name: PGROOT
          value: /home/postgres/pgdata/pgroot
        - name: POD_IP
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: status.podIP
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
        - name: PGUSER_SUPERUSER
          value: postgres
        - name: KUBERNETES_SCOPE_LABEL
          value: cluster-name
        - name: KUBERNETES_ROLE_LABEL
          value: spilo-role
        - name: PGPASSWORD_SUPERUSER
          valueFrom:
            secretKeyRef:
              key: password
              name: postgres.orders.credentials.postgresql.acid.zalan.do
        - name: PGUSER_STANDBY
          value: standby
        - name: PGPASSWORD_STANDBY
          valueFrom:
            secretKeyRef:
              key: password
              name: standby.orders.credentials.postgresql.acid.zalan.do
        - name: PAM_OAUTH2
          value: https://info.example.com/oauth2/tokeninfo?access_token= uid realm=/employees
        - name: HUMAN_ROLE
          value: zalandos
        - name: PGVERSION
          value: '15'
        - name: KUBERNETES_LABELS
          value: '{"application":"spilo"}'
        - name: SPILO_CONFIGURATION
          value: '{"postgresql":{},"bootstrap":{"initdb":[{"auth-host":"scram-sha-256"},{"auth-local":"trust"}],"dcs":{"postgresql":{"parameters":{"work_mem":"8MB"}},"failsafe_mode":false}}}'
        - name: DCS_ENABLE_KUBERNETES_API
          value: 'true'
        - name: KUBERNETES_BOOTSTRAP_LABELS
          value: '{"critical-operation":"true"}'
        - name: KUBERNETES_USE_CONFIGMAPS
          value: 'true'
        image: zalando/spilo-18:4.1-p2
        imagePullPolicy: IfNotPresent
        name: postgres
        ports:
        - containerPort: 8008
          protocol: TCP
        - containerPort: 5432
          protocol: TCP
        - containerPort: 8080
          protocol: TCP
        resources:
          limits:
            cpu: '1'
            memory: 500Mi
          requests:
            cpu: 20m
            memory: 100Mi
        securityContext:
          allowPrivilegeEscalation: true
          privileged: false
          readOnlyRootFilesystem: false
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /home/postgres/pgdata
          name: pgdata
        - mountPath: /dev/shm
          name: dshm
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      serviceAccount: postgres-pod
      serviceAccountName: postgres-pod
      terminationGracePeriodSeconds: 300
      volumes:
      - emptyDir:
          medium: Memory
        name: dshm
  updateStrategy:
    type: OnDelete
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      labels:
        application: spilo
        cluster-name: orders
        team: shop
      name: pgdata
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 1Gi
      storageClassName: scenario-zalando
      volumeMode: Filesystem
    status:
      phase: Pending
status:
  availableReplicas: 3
  collisionCount: 0
  currentRevision: orders-54df94f49c
  observedGeneration: 4
  readyReplicas: 3
  replicas: 3
  updateRevision: orders-6b4f48f84
  updatedReplicas: 3
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    firebreak.dev/database: none
  creationTimestamp: '2027-01-08T14:17:12Z'
  generation: 1
  name: client
  namespace: scenario-zalando
  resourceVersion: '5542'
  uid: 91c7a641-c377-4a22-8901-64cf30e25e2f
spec:
  containers:
  - command:
    - python3
    - /pods/writer.py
    - postgres
    - orders
    - '941782500'
    env:
    - name: PGUSER
      value: app
    - name: PGDATABASE
      value: orders
    - name: PGPASSWORD
      valueFrom:
        secretKeyRef:
          key: password
          name: app.orders.credentials.postgresql.acid.zalan.do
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
    lastTransitionTime: '2027-01-08T14:17:17Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:17:12Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:17:17Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:17:17Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:17:12Z'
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
        startedAt: '2027-01-08T14:17:16Z'
    volumeMounts:
    - mountPath: /pods
      name: pods
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.28
  qosClass: BestEffort
  startTime: '2027-01-08T14:17:12Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T14:20:37Z'
  generateName: dump-1799418034-
  generation: 1
  labels:
    application: spilo-logical-backup
    batch.kubernetes.io/controller-uid: 38c70b2c-d6fc-4cd2-88b6-ec0506afef50
    batch.kubernetes.io/job-name: dump-1799418034
    cluster-name: orders
    controller-uid: 38c70b2c-d6fc-4cd2-88b6-ec0506afef50
    job-name: dump-1799418034
    team: shop
  name: dump-1799418034-jblk8
  namespace: scenario-zalando
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: dump-1799418034
    uid: 38c70b2c-d6fc-4cd2-88b6-ec0506afef50
  resourceVersion: '6097'
  uid: bbfbdfb4-1955-4836-806c-a08b70f13ef9
spec:
  affinity:
    podAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - podAffinityTerm:
          labelSelector:
            matchLabels:
              application: spilo-logical-backup
              cluster-name: orders
              team: shop
          topologyKey: kubernetes.io/hostname
        weight: 1
  containers:
  - env:
    - name: SCOPE
      value: orders
    - name: CLUSTER_NAME_LABEL
      value: cluster-name
    - name: POD_NAMESPACE
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.namespace
    - name: PG_VERSION
      value: '15'
    - name: PGPORT
      value: '5432'
    - name: PGUSER
      value: postgres
    - name: PGDATABASE
      value: postgres
    - name: PGSSLMODE
      value: require
    - name: PGPASSWORD
      valueFrom:
        secretKeyRef:
          key: password
          name: postgres.orders.credentials.postgresql.acid.zalan.do
    - name: LOGICAL_BACKUP_PROVIDER
      value: s3
    - name: LOGICAL_BACKUP_S3_BUCKET
      value: backups
    - name: LOGICAL_BACKUP_S3_BUCKET_PREFIX
      value: spilo
    - name: LOGICAL_BACKUP_S3_BUCKET_SCOPE_SUFFIX
      value: /645bf020-db1f-4157-8fa7-cc8aeef15628
    - name: LOGICAL_BACKUP_S3_REGION
      value: us-east-1
    - name: LOGICAL_BACKUP_S3_ENDPOINT
      value: http://s3.s3.svc.cluster.local:8333
    - name: LOGICAL_BACKUP_S3_SSE
      value: AES256
    - name: LOGICAL_BACKUP_S3_RETENTION_TIME
      value: 7 days
    - name: AWS_ACCESS_KEY_ID
      value: redacted
    - name: AWS_SECRET_ACCESS_KEY
      value: redacted
    image: zalando/postgres-operator/logical-backup:v2.0.1
    imagePullPolicy: IfNotPresent
    name: logical-backup
    ports:
    - containerPort: 8008
      protocol: TCP
    - containerPort: 5432
      protocol: TCP
    - containerPort: 8080
      protocol: TCP
    resources:
      limits:
        cpu: '1'
        memory: 500Mi
      requests:
        cpu: 100m
        memory: 100Mi
    securityContext:
      allowPrivilegeEscalation: true
      privileged: false
      readOnlyRootFilesystem: false
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts: []
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: postgres-pod
  serviceAccountName: postgres-pod
  terminationGracePeriodSeconds: 300
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes: []
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:20:47Z'
    observedGeneration: 1
    status: 'False'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:20:37Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:20:45Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:20:45Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:20:37Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: zalando/postgres-operator/logical-backup:v2.0.1
    lastState: {}
    name: logical-backup
    ready: false
    resources:
      limits:
        cpu: '1'
        memory: 500Mi
      requests:
        cpu: 100m
        memory: 100Mi
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:20:45Z'
        reason: Completed
        startedAt: '2027-01-08T14:20:38Z'
    volumeMounts: []
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Succeeded
  podIP: 10.244.0.29
  qosClass: Burstable
  startTime: '2027-01-08T14:20:37Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T14:46:23Z'
  generateName: dump-1799419581-
  generation: 1
  labels:
    application: spilo-logical-backup
    batch.kubernetes.io/controller-uid: 16010931-b03c-4542-852f-09a4cdb7b30b
    batch.kubernetes.io/job-name: dump-1799419581
    cluster-name: orders
    controller-uid: 16010931-b03c-4542-852f-09a4cdb7b30b
    job-name: dump-1799419581
    team: shop
  name: dump-1799419581-x5z9m
  namespace: scenario-zalando
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: dump-1799419581
    uid: 16010931-b03c-4542-852f-09a4cdb7b30b
  resourceVersion: '11117'
  uid: caa871b8-994a-4d83-8050-9b18e87f4268
spec:
  affinity:
    podAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - podAffinityTerm:
          labelSelector:
            matchLabels:
              application: spilo-logical-backup
              cluster-name: orders
              team: shop
          topologyKey: kubernetes.io/hostname
        weight: 1
  containers:
  - env:
    - name: SCOPE
      value: orders
    - name: CLUSTER_NAME_LABEL
      value: cluster-name
    - name: POD_NAMESPACE
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.namespace
    - name: PG_VERSION
      value: '15'
    - name: PGPORT
      value: '5432'
    - name: PGUSER
      value: postgres
    - name: PGDATABASE
      value: postgres
    - name: PGSSLMODE
      value: require
    - name: PGPASSWORD
      valueFrom:
        secretKeyRef:
          key: password
          name: postgres.orders.credentials.postgresql.acid.zalan.do
    - name: LOGICAL_BACKUP_PROVIDER
      value: s3
    - name: LOGICAL_BACKUP_S3_BUCKET
      value: backups
    - name: LOGICAL_BACKUP_S3_BUCKET_PREFIX
      value: spilo
    - name: LOGICAL_BACKUP_S3_BUCKET_SCOPE_SUFFIX
      value: /645bf020-db1f-4157-8fa7-cc8aeef15628
    - name: LOGICAL_BACKUP_S3_REGION
      value: us-east-1
    - name: LOGICAL_BACKUP_S3_ENDPOINT
      value: http://s3.s3.svc.cluster.local:8333
    - name: LOGICAL_BACKUP_S3_SSE
      value: AES256
    - name: LOGICAL_BACKUP_S3_RETENTION_TIME
      value: 7 days
    - name: AWS_ACCESS_KEY_ID
      value: redacted
    - name: AWS_SECRET_ACCESS_KEY
      value: redacted
    image: zalando/postgres-operator/logical-backup:v2.0.1
    imagePullPolicy: IfNotPresent
    name: logical-backup
    ports:
    - containerPort: 8008
      protocol: TCP
    - containerPort: 5432
      protocol: TCP
    - containerPort: 8080
      protocol: TCP
    resources:
      limits:
        cpu: '1'
        memory: 500Mi
      requests:
        cpu: 100m
        memory: 100Mi
    securityContext:
      allowPrivilegeEscalation: true
      privileged: false
      readOnlyRootFilesystem: false
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts: []
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: postgres-pod
  serviceAccountName: postgres-pod
  terminationGracePeriodSeconds: 300
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes: []
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:46:41Z'
    observedGeneration: 1
    status: 'False'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:46:23Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:46:40Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:46:40Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:46:23Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: zalando/postgres-operator/logical-backup:v2.0.1
    lastState: {}
    name: logical-backup
    ready: false
    resources:
      limits:
        cpu: '1'
        memory: 500Mi
      requests:
        cpu: 100m
        memory: 100Mi
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:46:39Z'
        reason: Completed
        startedAt: '2027-01-08T14:46:26Z'
    volumeMounts: []
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Succeeded
  podIP: 10.244.0.47
  qosClass: Burstable
  startTime: '2027-01-08T14:46:23Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    status: '{"conn_url":"postgres://10.244.0.37:5432/postgres","api_url":"http://10.244.0.37:8008/patroni","state":"running","role":"primary","version":"4.1.0","xlog_location":119429976,"timeline":5}'
  creationTimestamp: '2027-01-08T14:33:01Z'
  generateName: orders-
  generation: 1
  labels:
    application: spilo
    apps.kubernetes.io/pod-index: '0'
    cluster-name: orders
    controller-revision-hash: orders-6b4f48f84
    spilo-role: master
    statefulset.kubernetes.io/pod-name: orders-0
    team: shop
  name: orders-0
  namespace: scenario-zalando
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders
    uid: 031f20e7-05cd-4438-99d4-0691eaef4c06
  resourceVersion: '11725'
  uid: 6feb7a65-3d26-4944-92c5-b15c0fdeebd7
spec:
  containers:
  - env:
    - name: SCOPE
      value: orders
    - name: PGROOT
      value: /home/postgres/pgdata/pgroot
    - name: POD_IP
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: POD_NAMESPACE
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.namespace
    - name: PGUSER_SUPERUSER
      value: postgres
    - name: KUBERNETES_SCOPE_LABEL
      value: cluster-name
    - name: KUBERNETES_ROLE_LABEL
      value: spilo-role
    - name: PGPASSWORD_SUPERUSER
      valueFrom:
        secretKeyRef:
          key: password
          name: postgres.orders.credentials.postgresql.acid.zalan.do
    - name: PGUSER_STANDBY
      value: standby
    - name: PGPASSWORD_STANDBY
      valueFrom:
        secretKeyRef:
          key: password
          name: standby.orders.credentials.postgresql.acid.zalan.do
    - name: PAM_OAUTH2
      value: https://info.example.com/oauth2/tokeninfo?access_token= uid realm=/employees
    - name: HUMAN_ROLE
      value: zalandos
    - name: PGVERSION
      value: '15'
    - name: KUBERNETES_LABELS
      value: '{"application":"spilo"}'
    - name: SPILO_CONFIGURATION
      value: '{"postgresql":{},"bootstrap":{"initdb":[{"auth-host":"scram-sha-256"},{"auth-local":"trust"}],"dcs":{"postgresql":{"parameters":{"work_mem":"8MB"}},"failsafe_mode":false}}}'
    - name: DCS_ENABLE_KUBERNETES_API
      value: 'true'
    - name: KUBERNETES_BOOTSTRAP_LABELS
      value: '{"critical-operation":"true"}'
    - name: KUBERNETES_USE_CONFIGMAPS
      value: 'true'
    image: zalando/spilo-18:4.1-p2
    imagePullPolicy: IfNotPresent
    name: postgres
    ports:
    - containerPort: 8008
      protocol: TCP
    - containerPort: 5432
      protocol: TCP
    - containerPort: 8080
      protocol: TCP
    resources:
      limits:
        cpu: '1'
        memory: 500Mi
      requests:
        cpu: 20m
        memory: 100Mi
    securityContext:
      allowPrivilegeEscalation: true
      privileged: false
      readOnlyRootFilesystem: false
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /home/postgres/pgdata
      name: pgdata
    - mountPath: /dev/shm
      name: dshm
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: orders-0
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: postgres-pod
  serviceAccountName: postgres-pod
  subdomain: orders
  terminationGracePeriodSeconds: 300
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
      claimName: pgdata-orders-0
  - emptyDir:
      medium: Memory
    name: dshm
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:33:05Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:33:01Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:33:05Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:33:05Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:33:01Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: zalando/spilo-18:4.1-p2
    lastState: {}
    name: postgres
    ready: true
    resources:
      limits:
        cpu: '1'
        memory: 500Mi
      requests:
        cpu: 20m
        memory: 100Mi
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T14:33:04Z'
    volumeMounts:
    - mountPath: /home/postgres/pgdata
      name: pgdata
    - mountPath: /dev/shm
      name: dshm
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.37
  qosClass: Burstable
  startTime: '2027-01-08T14:33:01Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    status: '{"conn_url":"postgres://10.244.0.52:5432/postgres","api_url":"http://10.244.0.52:8008/patroni","state":"running","role":"replica","version":"4.1.0","xlog_location":119429976,"replay_lsn":119429976,"receive_lsn":119429976,"replication_state":"streaming","timeline":5}'
  creationTimestamp: '2027-01-08T14:48:17Z'
  generateName: orders-
  generation: 1
  labels:
    application: spilo
    apps.kubernetes.io/pod-index: '1'
    cluster-name: orders
    controller-revision-hash: orders-6b4f48f84
    spilo-role: replica
    statefulset.kubernetes.io/pod-name: orders-1
    team: shop
  name: orders-1
  namespace: scenario-zalando
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders
    uid: 031f20e7-05cd-4438-99d4-0691eaef4c06
  resourceVersion: '11726'
  uid: fd61b599-36a0-457f-93f1-1ba829e66fa8
spec:
  containers:
  - env:
    - name: SCOPE
      value: orders
    - name: PGROOT
      value: /home/postgres/pgdata/pgroot
    - name: POD_IP
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: POD_NAMESPACE
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.namespace
    - name: PGUSER_SUPERUSER
      value: postgres
    - name: KUBERNETES_SCOPE_LABEL
      value: cluster-name
    - name: KUBERNETES_ROLE_LABEL
      value: spilo-role
    - name: PGPASSWORD_SUPERUSER
      valueFrom:
        secretKeyRef:
          key: password
          name: postgres.orders.credentials.postgresql.acid.zalan.do
    - name: PGUSER_STANDBY
      value: standby
    - name: PGPASSWORD_STANDBY
      valueFrom:
        secretKeyRef:
          key: password
          name: standby.orders.credentials.postgresql.acid.zalan.do
    - name: PAM_OAUTH2
      value: https://info.example.com/oauth2/tokeninfo?access_token= uid realm=/employees
    - name: HUMAN_ROLE
      value: zalandos
    - name: PGVERSION
      value: '15'
    - name: KUBERNETES_LABELS
      value: '{"application":"spilo"}'
    - name: SPILO_CONFIGURATION
      value: '{"postgresql":{},"bootstrap":{"initdb":[{"auth-host":"scram-sha-256"},{"auth-local":"trust"}],"dcs":{"postgresql":{"parameters":{"work_mem":"8MB"}},"failsafe_mode":false}}}'
    - name: DCS_ENABLE_KUBERNETES_API
      value: 'true'
    - name: KUBERNETES_BOOTSTRAP_LABELS
      value: '{"critical-operation":"true"}'
    - name: KUBERNETES_USE_CONFIGMAPS
      value: 'true'
    image: zalando/spilo-18:4.1-p2
    imagePullPolicy: IfNotPresent
    name: postgres
    ports:
    - containerPort: 8008
      protocol: TCP
    - containerPort: 5432
      protocol: TCP
    - containerPort: 8080
      protocol: TCP
    resources:
      limits:
        cpu: '1'
        memory: 500Mi
      requests:
        cpu: 20m
        memory: 100Mi
    securityContext:
      allowPrivilegeEscalation: true
      privileged: false
      readOnlyRootFilesystem: false
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /home/postgres/pgdata
      name: pgdata
    - mountPath: /dev/shm
      name: dshm
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: orders-1
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: postgres-pod
  serviceAccountName: postgres-pod
  subdomain: orders
  terminationGracePeriodSeconds: 300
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
      claimName: pgdata-orders-1
  - emptyDir:
      medium: Memory
    name: dshm
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:48:36Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:48:35Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:48:36Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:48:36Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:48:35Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: zalando/spilo-18:4.1-p2
    lastState: {}
    name: postgres
    ready: true
    resources:
      limits:
        cpu: '1'
        memory: 500Mi
      requests:
        cpu: 20m
        memory: 100Mi
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T14:48:36Z'
    volumeMounts:
    - mountPath: /home/postgres/pgdata
      name: pgdata
    - mountPath: /dev/shm
      name: dshm
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.52
  qosClass: Burstable
  startTime: '2027-01-08T14:48:35Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    status: '{"conn_url":"postgres://10.244.0.38:5432/postgres","api_url":"http://10.244.0.38:8008/patroni","state":"running","role":"replica","version":"4.1.0","xlog_location":119430144,"replay_lsn":119429976,"receive_lsn":119430144,"replication_state":"streaming","timeline":5}'
  creationTimestamp: '2027-01-08T14:33:20Z'
  generateName: orders-
  generation: 1
  labels:
    application: spilo
    apps.kubernetes.io/pod-index: '2'
    cluster-name: orders
    controller-revision-hash: orders-6b4f48f84
    spilo-role: replica
    statefulset.kubernetes.io/pod-name: orders-2
    team: shop
  name: orders-2
  namespace: scenario-zalando
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders
    uid: 031f20e7-05cd-4438-99d4-0691eaef4c06
  resourceVersion: '11724'
  uid: a496524a-153e-4da0-ae9d-54ba75d32e52
spec:
  containers:
  - env:
    - name: SCOPE
      value: orders
    - name: PGROOT
      value: /home/postgres/pgdata/pgroot
    - name: POD_IP
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: POD_NAMESPACE
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.namespace
    - name: PGUSER_SUPERUSER
      value: postgres
    - name: KUBERNETES_SCOPE_LABEL
      value: cluster-name
    - name: KUBERNETES_ROLE_LABEL
      value: spilo-role
    - name: PGPASSWORD_SUPERUSER
      valueFrom:
        secretKeyRef:
          key: password
          name: postgres.orders.credentials.postgresql.acid.zalan.do
    - name: PGUSER_STANDBY
      value: standby
    - name: PGPASSWORD_STANDBY
      valueFrom:
        secretKeyRef:
          key: password
          name: standby.orders.credentials.postgresql.acid.zalan.do
    - name: PAM_OAUTH2
      value: https://info.example.com/oauth2/tokeninfo?access_token= uid realm=/employees
    - name: HUMAN_ROLE
      value: zalandos
    - name: PGVERSION
      value: '15'
    - name: KUBERNETES_LABELS
      value: '{"application":"spilo"}'
    - name: SPILO_CONFIGURATION
      value: '{"postgresql":{},"bootstrap":{"initdb":[{"auth-host":"scram-sha-256"},{"auth-local":"trust"}],"dcs":{"postgresql":{"parameters":{"work_mem":"8MB"}},"failsafe_mode":false}}}'
    - name: DCS_ENABLE_KUBERNETES_API
      value: 'true'
    - name: KUBERNETES_BOOTSTRAP_LABELS
      value: '{"critical-operation":"true"}'
    - name: KUBERNETES_USE_CONFIGMAPS
      value: 'true'
    image: zalando/spilo-18:4.1-p2
    imagePullPolicy: IfNotPresent
    name: postgres
    ports:
    - containerPort: 8008
      protocol: TCP
    - containerPort: 5432
      protocol: TCP
    - containerPort: 8080
      protocol: TCP
    resources:
      limits:
        cpu: '1'
        memory: 500Mi
      requests:
        cpu: 20m
        memory: 100Mi
    securityContext:
      allowPrivilegeEscalation: true
      privileged: false
      readOnlyRootFilesystem: false
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /home/postgres/pgdata
      name: pgdata
    - mountPath: /dev/shm
      name: dshm
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: orders-2
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: postgres-pod
  serviceAccountName: postgres-pod
  subdomain: orders
  terminationGracePeriodSeconds: 300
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
      claimName: pgdata-orders-2
  - emptyDir:
      medium: Memory
    name: dshm
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:33:24Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:33:20Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:33:24Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:33:24Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:33:20Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: zalando/spilo-18:4.1-p2
    lastState: {}
    name: postgres
    ready: true
    resources:
      limits:
        cpu: '1'
        memory: 500Mi
      requests:
        cpu: 20m
        memory: 100Mi
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T14:33:23Z'
    volumeMounts:
    - mountPath: /home/postgres/pgdata
      name: pgdata
    - mountPath: /dev/shm
      name: dshm
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.38
  qosClass: Burstable
  startTime: '2027-01-08T14:33:20Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T14:48:29Z'
  finalizers:
  - batch.kubernetes.io/job-tracking
  generateName: restore-362c7071d0f8-
  generation: 1
  labels:
    batch.kubernetes.io/controller-uid: 2ca51e7b-5d26-4027-a702-ff48426a0f53
    batch.kubernetes.io/job-name: restore-362c7071d0f8
    controller-uid: 2ca51e7b-5d26-4027-a702-ff48426a0f53
    firebreak.dev/restore-drill: 362c7071-d0f8-4ab8-a017-8912edfc973e
    job-name: restore-362c7071d0f8
  name: restore-362c7071d0f8-ns7qw
  namespace: scenario-zalando
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: restore-362c7071d0f8
    uid: 2ca51e7b-5d26-4027-a702-ff48426a0f53
  resourceVersion: '11681'
  uid: ffc4ce58-f44d-4f8a-b88f-df94a801d2b1
spec:
  containers:
  - command:
    - bash
    - -ec
    - "set -o pipefail\n# The image's own entry point would look for its cluster, so this starts a server that knows of none.\nbin=/usr/lib/postgresql/$PG_VERSION/bin\ndata=/tmp/restored\nas_owner() { if [ \"$(id -u)\" = 0 ]; then runuser -u postgres -- \"$@\"; else \"$@\"; fi; }\n\nprintf '%s\\n' \"$POSTGRES_PASSWORD\" |\n  as_owner sh -c 'umask 077 && cat >\"$0\"' \"$data.password\"\nas_owner \"$bin/initdb\" --pgdata \"$data\" --username postgres --pwfile \"$data.password\" --encoding UTF8 --no-locale --auth md5\necho 'host all all all md5' >>\"$data/pg_hba.conf\"\necho \"CREATE DATABASE $POSTGRES_DB\" | as_owner \"$bin/postgres\" --single -D \"$data\" postgres\n\n# A dump creates these extensions, which must be loaded at startup. Without background workers, none of their jobs runs.\nlibraries=\nfor name in pg_stat_statements pg_stat_kcache pg_auth_mon set_user pg_cron timescaledb; do\n  if [ -e \"$bin/../lib/$name.so\" ]; then libraries+=${libraries:+,}$name; fi\ndone\nas_owner \"$bin/postgres\"
      -D \"$data\" -c listen_addresses='*' -c unix_socket_directories=/tmp \\\n  -c shared_preload_libraries=\"$libraries\" -c max_worker_processes=0 -c max_logical_replication_workers=0\n"
    env:
    - name: FIREBREAK_POINT_IN_TIME
    - name: POSTGRES_DB
      value: restored
    - name: POSTGRES_PASSWORD
      valueFrom:
        secretKeyRef:
          key: password
          name: postgres.orders.credentials.postgresql.acid.zalan.do
    - name: PG_VERSION
      value: '15'
    image: zalando/spilo-18:4.1-p2
    imagePullPolicy: IfNotPresent
    name: server
    readinessProbe:
      failureThreshold: 3
      periodSeconds: 10
      successThreshold: 1
      tcpSocket:
        port: 5432
      timeoutSeconds: 1
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts: []
  - command:
    - bash
    - -c
    - "set -o pipefail\nexport LC_ALL=C PGHOST=$POD_IP PGUSER=postgres\nrefuse() { echo \"$1\" | tee \"${TERMINATION_LOG:-/dev/termination-log}\"; exit 1; }\nunpack() { gzip -cdf \"${DUMP:-/dump/dump.sql}\"; }\nsql() { if [ \"$format\" = PGDMP ]; then unpack | pg_restore -f -; else unpack; fi; }\nformat=$(unpack | head -c 5 | tr -d '\\0' || true)\n\n# Each pg_dump, and pg_dumpall around them, writes a first and a last line.\nmarks=$(sql | grep -aE '^-- PostgreSQL database (cluster )?dump( complete)?$') ||\n  refuse 'the file is cut off, or is no dump of pg_dump or pg_dumpall in the plain or the custom format'\n[ \"$(grep -c 'dump$' <<<\"$marks\")\" = \"$(grep -c 'complete$' <<<\"$marks\")\" ] ||\n  refuse 'the dump is incomplete: it is cut off before its last line'\n\nuntil pg_isready; do sleep 2; done\n# A dump of one database lacks its roles, so create each owner and grantee that it names.\nsql | grep -aE '^(ALTER .* OWNER TO|ALTER DEFAULT PRIV|CREATE POLICY|GRANT|REVOKE|SET SESSION AUTH)'
      |\n  grep -aoE '( TO| FROM| ROLE|AUTHORIZATION|,) (\"([^\"]|\"\")+\"|[a-z_][a-z0-9_$]*)' | sort -u |\n  sed -E 's/^ ?[^ ]+ (.*)/CREATE ROLE \\1;/' | psql -Xq restored 2>/dev/null || true\n\n# The copy keeps its own password. Only what cleans up, or creates a role again, may fail in a new server.\nerrors=$(sql | sed '/^ALTER ROLE postgres WITH /d' | psql -Xqb -v VERBOSITY=terse -o /dev/null restored 2>&1) ||\n  refuse 'psql stopped before the end of the dump'\nharmless='(DROP |ALTER TABLE .* DROP |CREATE ROLE |GRANT .* GRANTED BY |SET transaction_timeout)'\ncause=$(awk -v harmless=\"STATEMENT:  $harmless\" '\n  /ERROR:  / { error = $0 }\n  /STATEMENT:  (COPY|INSERT) / && !cause { cause = \"the rows of a table are damaged\" }\n  /STATEMENT:  / && $0 !~ harmless && !cause { cause = error }\n  /invalid command/ && !/restrict/ && !cause { cause = \"it has an unknown command of psql\" }\n  END { print cause }' <<<\"$errors\") || refuse 'the errors of psql could not be read'\n[ -z \"$cause\"
      ] || refuse \"the dump does not load: $cause\"\n"
    env:
    - name: FIREBREAK_POINT_IN_TIME
    - name: POD_IP
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: PGPASSWORD
      valueFrom:
        secretKeyRef:
          key: password
          name: postgres.orders.credentials.postgresql.acid.zalan.do
    image: zalando/spilo-18:4.1-p2
    imagePullPolicy: IfNotPresent
    name: restore
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /dump
      name: dump
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
  hostAliases:
  - hostnames:
    - orders
    - orders-0.orders
    - orders-0.orders.scenario-zalando
    - orders-0.orders.scenario-zalando.svc
    - orders-0.orders.scenario-zalando.svc.cluster.local
    - orders-2.orders-repl
    - orders-2.orders-repl.scenario-zalando
    - orders-2.orders-repl.scenario-zalando.svc
    - orders-2.orders-repl.scenario-zalando.svc.cluster.local
    - orders-repl
    - orders-repl.scenario-zalando
    - orders-repl.scenario-zalando.svc
    - orders-repl.scenario-zalando.svc.cluster.local
    - orders.scenario-zalando
    - orders.scenario-zalando.svc
    - orders.scenario-zalando.svc.cluster.local
    ip: 127.0.0.1
  initContainers:
  - command:
    - bash
    - -ec
    - 'set -o pipefail

      name=${FIREBREAK_BACKUP:-$(aws --endpoint-url http://s3.s3.svc.cluster.local:8333 --region us-east-1 s3 ls s3://backups/spilo/orders/645bf020-db1f-4157-8fa7-cc8aeef15628/logical_backups/ | sort | tail -n 1 | sed ''s/.* //'')}

      aws --endpoint-url http://s3.s3.svc.cluster.local:8333 --region us-east-1 s3 cp "s3://backups/spilo/orders/645bf020-db1f-4157-8fa7-cc8aeef15628/logical_backups/$name" - >/dump/dump.sql

      '
    env:
    - name: FIREBREAK_POINT_IN_TIME
    - name: AWS_ACCESS_KEY_ID
      valueFrom:
        secretKeyRef:
          key: AWS_ACCESS_KEY_ID
          name: orders-restore-s3
    - name: AWS_SECRET_ACCESS_KEY
      valueFrom:
        secretKeyRef:
          key: AWS_SECRET_ACCESS_KEY
          name: orders-restore-s3
    image: zalando/postgres-operator/logical-backup:v2.0.1
    imagePullPolicy: IfNotPresent
    name: fetch
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /dump
      name: dump
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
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
    name: dump
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:48:36Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:48:35Z'
    message: 'containers with incomplete status: [fetch]'
    observedGeneration: 1
    reason: ContainersNotInitialized
    status: 'False'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:48:35Z'
    message: 'containers with unready status: [server restore]'
    observedGeneration: 1
    reason: ContainersNotReady
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:48:35Z'
    message: 'containers with unready status: [server restore]'
    observedGeneration: 1
    reason: ContainersNotReady
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:48:35Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: zalando/spilo-18:4.1-p2
    lastState: {}
    name: restore
    ready: false
    restartCount: 0
    started: false
    state:
      waiting:
        reason: PodInitializing
    volumeMounts:
    - mountPath: /dump
      name: dump
  - image: zalando/spilo-18:4.1-p2
    lastState: {}
    name: server
    ready: false
    restartCount: 0
    started: false
    state:
      waiting:
        reason: PodInitializing
    volumeMounts: []
  hostIP: 10.244.0.1
  initContainerStatuses:
  - image: zalando/postgres-operator/logical-backup:v2.0.1
    lastState: {}
    name: fetch
    ready: false
    restartCount: 0
    started: false
    state:
      waiting:
        message: secret "orders-restore-s3" not found
        reason: CreateContainerConfigError
    volumeMounts:
    - mountPath: /dump
      name: dump
  observedGeneration: 1
  phase: Pending
  podIP: 10.244.0.51
  qosClass: BestEffort
  startTime: '2027-01-08T14:48:35Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T14:47:15Z'
  finalizers:
  - batch.kubernetes.io/job-tracking
  generateName: restore-e5e45c146a12-
  generation: 1
  labels:
    batch.kubernetes.io/controller-uid: dd720643-ff76-417a-9bca-bad11c8d834d
    batch.kubernetes.io/job-name: restore-e5e45c146a12
    controller-uid: dd720643-ff76-417a-9bca-bad11c8d834d
    firebreak.dev/restore-drill: e5e45c146a12fe5d
    job-name: restore-e5e45c146a12
  name: restore-e5e45c146a12-pc2wx
  namespace: scenario-zalando
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: restore-e5e45c146a12
    uid: dd720643-ff76-417a-9bca-bad11c8d834d
  resourceVersion: '11554'
  uid: f0ffcfac-7a39-45c8-bf7c-7b2c31576422
spec:
  containers:
  - command:
    - bash
    - -ec
    - "set -o pipefail\n# The image's own entry point would look for its cluster, so this starts a server that knows of none.\nbin=/usr/lib/postgresql/$PG_VERSION/bin\ndata=/tmp/restored\nas_owner() { if [ \"$(id -u)\" = 0 ]; then runuser -u postgres -- \"$@\"; else \"$@\"; fi; }\n\nprintf '%s\\n' \"$POSTGRES_PASSWORD\" |\n  as_owner sh -c 'umask 077 && cat >\"$0\"' \"$data.password\"\nas_owner \"$bin/initdb\" --pgdata \"$data\" --username postgres --pwfile \"$data.password\" --encoding UTF8 --no-locale --auth md5\necho 'host all all all md5' >>\"$data/pg_hba.conf\"\necho \"CREATE DATABASE $POSTGRES_DB\" | as_owner \"$bin/postgres\" --single -D \"$data\" postgres\n\n# A dump creates these extensions, which must be loaded at startup. Without background workers, none of their jobs runs.\nlibraries=\nfor name in pg_stat_statements pg_stat_kcache pg_auth_mon set_user pg_cron timescaledb; do\n  if [ -e \"$bin/../lib/$name.so\" ]; then libraries+=${libraries:+,}$name; fi\ndone\nas_owner \"$bin/postgres\"
      -D \"$data\" -c listen_addresses='*' -c unix_socket_directories=/tmp \\\n  -c shared_preload_libraries=\"$libraries\" -c max_worker_processes=0 -c max_logical_replication_workers=0\n"
    env:
    - name: FIREBREAK_POINT_IN_TIME
    - name: POSTGRES_DB
      value: restored
    - name: POSTGRES_PASSWORD
      valueFrom:
        secretKeyRef:
          key: password
          name: postgres.orders.credentials.postgresql.acid.zalan.do
    - name: PG_VERSION
      value: '15'
    image: zalando/spilo-18:4.1-p2
    imagePullPolicy: IfNotPresent
    name: server
    readinessProbe:
      failureThreshold: 3
      periodSeconds: 10
      successThreshold: 1
      tcpSocket:
        port: 5432
      timeoutSeconds: 1
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts: []
  - command:
    - bash
    - -c
    - "set -o pipefail\nexport LC_ALL=C PGHOST=$POD_IP PGUSER=postgres\nrefuse() { echo \"$1\" | tee \"${TERMINATION_LOG:-/dev/termination-log}\"; exit 1; }\nunpack() { gzip -cdf \"${DUMP:-/dump/dump.sql}\"; }\nsql() { if [ \"$format\" = PGDMP ]; then unpack | pg_restore -f -; else unpack; fi; }\nformat=$(unpack | head -c 5 | tr -d '\\0' || true)\n\n# Each pg_dump, and pg_dumpall around them, writes a first and a last line.\nmarks=$(sql | grep -aE '^-- PostgreSQL database (cluster )?dump( complete)?$') ||\n  refuse 'the file is cut off, or is no dump of pg_dump or pg_dumpall in the plain or the custom format'\n[ \"$(grep -c 'dump$' <<<\"$marks\")\" = \"$(grep -c 'complete$' <<<\"$marks\")\" ] ||\n  refuse 'the dump is incomplete: it is cut off before its last line'\n\nuntil pg_isready; do sleep 2; done\n# A dump of one database lacks its roles, so create each owner and grantee that it names.\nsql | grep -aE '^(ALTER .* OWNER TO|ALTER DEFAULT PRIV|CREATE POLICY|GRANT|REVOKE|SET SESSION AUTH)'
      |\n  grep -aoE '( TO| FROM| ROLE|AUTHORIZATION|,) (\"([^\"]|\"\")+\"|[a-z_][a-z0-9_$]*)' | sort -u |\n  sed -E 's/^ ?[^ ]+ (.*)/CREATE ROLE \\1;/' | psql -Xq restored 2>/dev/null || true\n\n# The copy keeps its own password. Only what cleans up, or creates a role again, may fail in a new server.\nerrors=$(sql | sed '/^ALTER ROLE postgres WITH /d' | psql -Xqb -v VERBOSITY=terse -o /dev/null restored 2>&1) ||\n  refuse 'psql stopped before the end of the dump'\nharmless='(DROP |ALTER TABLE .* DROP |CREATE ROLE |GRANT .* GRANTED BY |SET transaction_timeout)'\ncause=$(awk -v harmless=\"STATEMENT:  $harmless\" '\n  /ERROR:  / { error = $0 }\n  /STATEMENT:  (COPY|INSERT) / && !cause { cause = \"the rows of a table are damaged\" }\n  /STATEMENT:  / && $0 !~ harmless && !cause { cause = error }\n  /invalid command/ && !/restrict/ && !cause { cause = \"it has an unknown command of psql\" }\n  END { print cause }' <<<\"$errors\") || refuse 'the errors of psql could not be read'\n[ -z \"$cause\"
      ] || refuse \"the dump does not load: $cause\"\n"
    env:
    - name: FIREBREAK_POINT_IN_TIME
    - name: POD_IP
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: PGPASSWORD
      valueFrom:
        secretKeyRef:
          key: password
          name: postgres.orders.credentials.postgresql.acid.zalan.do
    image: zalando/spilo-18:4.1-p2
    imagePullPolicy: IfNotPresent
    name: restore
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /dump
      name: dump
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
  hostAliases:
  - hostnames:
    - orders
    - orders-0.orders-repl
    - orders-0.orders-repl.scenario-zalando
    - orders-0.orders-repl.scenario-zalando.svc
    - orders-0.orders-repl.scenario-zalando.svc.cluster.local
    - orders-1.orders
    - orders-1.orders.scenario-zalando
    - orders-1.orders.scenario-zalando.svc
    - orders-1.orders.scenario-zalando.svc.cluster.local
    - orders-2.orders-repl
    - orders-2.orders-repl.scenario-zalando
    - orders-2.orders-repl.scenario-zalando.svc
    - orders-2.orders-repl.scenario-zalando.svc.cluster.local
    - orders-repl
    - orders-repl.scenario-zalando
    - orders-repl.scenario-zalando.svc
    - orders-repl.scenario-zalando.svc.cluster.local
    - orders.scenario-zalando
    - orders.scenario-zalando.svc
    - orders.scenario-zalando.svc.cluster.local
    ip: 127.0.0.1
  initContainers:
  - command:
    - bash
    - -ec
    - 'set -o pipefail

      name=${FIREBREAK_BACKUP:-$(aws --endpoint-url http://s3.s3.svc.cluster.local:8333 --region us-east-1 s3 ls s3://backups/spilo/orders/645bf020-db1f-4157-8fa7-cc8aeef15628/logical_backups/ | sort | tail -n 1 | sed ''s/.* //'')}

      aws --endpoint-url http://s3.s3.svc.cluster.local:8333 --region us-east-1 s3 cp "s3://backups/spilo/orders/645bf020-db1f-4157-8fa7-cc8aeef15628/logical_backups/$name" - >/dump/dump.sql

      '
    env:
    - name: FIREBREAK_POINT_IN_TIME
    - name: AWS_ACCESS_KEY_ID
      value: redacted
    - name: AWS_SECRET_ACCESS_KEY
      value: redacted
    image: zalando/postgres-operator/logical-backup:v2.0.1
    imagePullPolicy: IfNotPresent
    name: fetch
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /dump
      name: dump
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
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
    name: dump
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:47:16Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:48:00Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:47:15Z'
    message: 'containers with unready status: [restore]'
    observedGeneration: 1
    reason: ContainersNotReady
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:47:15Z'
    message: 'containers with unready status: [restore]'
    observedGeneration: 1
    reason: ContainersNotReady
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:47:15Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: zalando/spilo-18:4.1-p2
    lastState: {}
    name: restore
    ready: false
    resources: {}
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:48:13Z'
        reason: Completed
        startedAt: '2027-01-08T14:48:02Z'
    volumeMounts:
    - mountPath: /dump
      name: dump
  - image: zalando/spilo-18:4.1-p2
    lastState: {}
    name: server
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T14:48:01Z'
    volumeMounts: []
  hostIP: 10.244.0.1
  initContainerStatuses:
  - image: zalando/postgres-operator/logical-backup:v2.0.1
    lastState: {}
    name: fetch
    ready: true
    resources: {}
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:48:00Z'
        reason: Completed
        startedAt: '2027-01-08T14:47:16Z'
    volumeMounts:
    - mountPath: /dump
      name: dump
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.49
  qosClass: BestEffort
  startTime: '2027-01-08T14:47:15Z'
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    pv.kubernetes.io/bind-completed: 'yes'
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T14:05:10Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    application: spilo
    cluster-name: orders
    team: shop
  name: pgdata-orders-0
  namespace: scenario-zalando
  resourceVersion: '3375'
  uid: f8ecb833-6947-43ac-b228-5bc3d7971a71
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-zalando
  volumeMode: Filesystem
  volumeName: scenario-zalando-12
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
  creationTimestamp: '2027-01-08T14:05:14Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    application: spilo
    cluster-name: orders
    team: shop
  name: pgdata-orders-1
  namespace: scenario-zalando
  resourceVersion: '3402'
  uid: 0b3be7d3-5a67-431c-b0c3-8add6891a114
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-zalando
  volumeMode: Filesystem
  volumeName: scenario-zalando-16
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
  creationTimestamp: '2027-01-08T14:05:18Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    application: spilo
    cluster-name: orders
    team: shop
  name: pgdata-orders-2
  namespace: scenario-zalando
  resourceVersion: '3432'
  uid: a3af934a-27b7-419f-b22d-1dbb700f298e
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-zalando
  volumeMode: Filesystem
  volumeName: scenario-zalando-22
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
  creationTimestamp: '2027-01-08T14:35:03Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    application: spilo
    cluster-name: orders
    team: shop
  name: pgdata-orders-3
  namespace: scenario-zalando
  resourceVersion: '8784'
  uid: 6adefac1-248d-4d0c-9eaf-03906aeaa28a
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-zalando
  volumeMode: Filesystem
  volumeName: scenario-zalando-21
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
  creationTimestamp: '2027-01-08T14:05:08Z'
  labels:
    application: spilo
    cluster-name: orders
    spilo-role: master
    team: shop
  name: orders
  namespace: scenario-zalando
  resourceVersion: '3337'
  uid: 9a5fdf90-169a-4d37-9ffa-e7c87bcdc440
spec:
  clusterIP: 10.96.0.226
  clusterIPs:
  - 10.96.0.226
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: postgresql
    port: 5432
    protocol: TCP
    targetPort: 5432
  selector:
    application: spilo
    cluster-name: orders
    spilo-role: master
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: '2027-01-08T14:05:08Z'
  labels:
    application: spilo
    cluster-name: orders
    spilo-role: replica
    team: shop
  name: orders-repl
  namespace: scenario-zalando
  resourceVersion: '3342'
  uid: b84de15d-2f3a-4009-bd61-588cc9860a44
spec:
  clusterIP: 10.96.0.224
  clusterIPs:
  - 10.96.0.224
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: postgresql
    port: 5432
    protocol: TCP
    targetPort: 5432
  selector:
    application: spilo
    cluster-name: orders
    spilo-role: replica
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  creationTimestamp: '2027-01-08T14:05:09Z'
  generation: 1
  labels:
    application: spilo
    cluster-name: orders
    team: shop
  name: postgres-orders-critical-op-pdb
  namespace: scenario-zalando
  resourceVersion: '4593'
  uid: 9c93d59a-8766-4b71-9874-ef59a105fc4d
spec:
  maxUnavailable: 0
  selector:
    matchLabels:
      application: spilo
      cluster-name: orders
      critical-operation: 'true'
status:
  conditions:
  - lastTransitionTime: '2027-01-08T14:05:09Z'
    message: ''
    observedGeneration: 1
    reason: InsufficientPods
    status: 'False'
    type: DisruptionAllowed
  currentHealthy: 2
  desiredHealthy: 3
  disruptionsAllowed: 0
  expectedPods: 3
  observedGeneration: 1
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  creationTimestamp: '2027-01-08T14:05:09Z'
  generation: 1
  labels:
    application: spilo
    cluster-name: orders
    team: shop
  name: postgres-orders-pdb
  namespace: scenario-zalando
  resourceVersion: '11564'
  uid: b4a14c04-cc58-4963-90cb-32932ff38d98
spec:
  minAvailable: 1
  selector:
    matchLabels:
      application: spilo
      cluster-name: orders
      spilo-role: master
status:
  conditions:
  - lastTransitionTime: '2027-01-08T14:05:09Z'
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
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    cronjob.kubernetes.io/instantiate: manual
  creationTimestamp: '2027-01-08T14:20:37Z'
  generation: 1
  labels:
    application: spilo-logical-backup
    cluster-name: orders
    team: shop
  name: dump-1799418034
  namespace: scenario-zalando
  ownerReferences:
  - apiVersion: batch/v1
    controller: true
    kind: CronJob
    name: logical-backup-orders
    uid: 915bd89d-ebd7-4131-9979-0fa38df251b3
  resourceVersion: '6098'
  uid: 38c70b2c-d6fc-4cd2-88b6-ec0506afef50
spec:
  backoffLimit: 6
  completionMode: NonIndexed
  completions: 1
  manualSelector: false
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: 38c70b2c-d6fc-4cd2-88b6-ec0506afef50
  suspend: false
  template:
    metadata:
      labels:
        application: spilo-logical-backup
        batch.kubernetes.io/controller-uid: 38c70b2c-d6fc-4cd2-88b6-ec0506afef50
        batch.kubernetes.io/job-name: dump-1799418034
        cluster-name: orders
        controller-uid: 38c70b2c-d6fc-4cd2-88b6-ec0506afef50
        job-name: dump-1799418034
        team: shop
      namespace: scenario-zalando
    spec:
      affinity:
        podAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  application: spilo-logical-backup
                  cluster-name: orders
                  team: shop
              topologyKey: kubernetes.io/hostname
            weight: 1
      containers:
      - env:
        - name: SCOPE
          value: orders
        - name: CLUSTER_NAME_LABEL
          value: cluster-name
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
        - name: PG_VERSION
          value: '15'
        - name: PGPORT
          value: '5432'
        - name: PGUSER
          value: postgres
        - name: PGDATABASE
          value: postgres
        - name: PGSSLMODE
          value: require
        - name: PGPASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: postgres.orders.credentials.postgresql.acid.zalan.do
        - name: LOGICAL_BACKUP_PROVIDER
          value: s3
        - name: LOGICAL_BACKUP_S3_BUCKET
          value: backups
        - name: LOGICAL_BACKUP_S3_BUCKET_PREFIX
          value: spilo
        - name: LOGICAL_BACKUP_S3_BUCKET_SCOPE_SUFFIX
          value: /645bf020-db1f-4157-8fa7-cc8aeef15628
        - name: LOGICAL_BACKUP_S3_REGION
          value: us-east-1
        - name: LOGICAL_BACKUP_S3_ENDPOINT
          value: http://s3.s3.svc.cluster.local:8333
        - name: LOGICAL_BACKUP_S3_SSE
          value: AES256
        - name: LOGICAL_BACKUP_S3_RETENTION_TIME
          value: 7 days
        - name: AWS_ACCESS_KEY_ID
          value: redacted
        - name: AWS_SECRET_ACCESS_KEY
          value: redacted
        image: zalando/postgres-operator/logical-backup:v2.0.1
        imagePullPolicy: IfNotPresent
        name: logical-backup
        ports:
        - containerPort: 8008
          protocol: TCP
        - containerPort: 5432
          protocol: TCP
        - containerPort: 8080
          protocol: TCP
        resources:
          limits:
            cpu: '1'
            memory: 500Mi
          requests:
            cpu: 100m
            memory: 100Mi
        securityContext:
          allowPrivilegeEscalation: true
          privileged: false
          readOnlyRootFilesystem: false
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Never
      schedulerName: default-scheduler
      securityContext: {}
      serviceAccount: postgres-pod
      serviceAccountName: postgres-pod
      terminationGracePeriodSeconds: 300
  ttlSecondsAfterFinished: 86400
status:
  completionTime: '2027-01-08T14:20:47Z'
  conditions:
  - lastProbeTime: '2027-01-08T14:20:47Z'
    lastTransitionTime: '2027-01-08T14:20:47Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: SuccessCriteriaMet
  - lastProbeTime: '2027-01-08T14:20:48Z'
    lastTransitionTime: '2027-01-08T14:20:48Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: Complete
  ready: 0
  startTime: '2027-01-08T14:20:37Z'
  succeeded: 1
  terminating: 0
  uncountedTerminatedPods: {}
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    cronjob.kubernetes.io/instantiate: manual
  creationTimestamp: '2027-01-08T14:46:22Z'
  generation: 1
  labels:
    application: spilo-logical-backup
    cluster-name: orders
    team: shop
  name: dump-1799419581
  namespace: scenario-zalando
  ownerReferences:
  - apiVersion: batch/v1
    controller: true
    kind: CronJob
    name: logical-backup-orders
    uid: 915bd89d-ebd7-4131-9979-0fa38df251b3
  resourceVersion: '11118'
  uid: 16010931-b03c-4542-852f-09a4cdb7b30b
spec:
  backoffLimit: 6
  completionMode: NonIndexed
  completions: 1
  manualSelector: false
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: 16010931-b03c-4542-852f-09a4cdb7b30b
  suspend: false
  template:
    metadata:
      labels:
        application: spilo-logical-backup
        batch.kubernetes.io/controller-uid: 16010931-b03c-4542-852f-09a4cdb7b30b
        batch.kubernetes.io/job-name: dump-1799419581
        cluster-name: orders
        controller-uid: 16010931-b03c-4542-852f-09a4cdb7b30b
        job-name: dump-1799419581
        team: shop
      namespace: scenario-zalando
    spec:
      affinity:
        podAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  application: spilo-logical-backup
                  cluster-name: orders
                  team: shop
              topologyKey: kubernetes.io/hostname
            weight: 1
      containers:
      - env:
        - name: SCOPE
          value: orders
        - name: CLUSTER_NAME_LABEL
          value: cluster-name
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
        - name: PG_VERSION
          value: '15'
        - name: PGPORT
          value: '5432'
        - name: PGUSER
          value: postgres
        - name: PGDATABASE
          value: postgres
        - name: PGSSLMODE
          value: require
        - name: PGPASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: postgres.orders.credentials.postgresql.acid.zalan.do
        - name: LOGICAL_BACKUP_PROVIDER
          value: s3
        - name: LOGICAL_BACKUP_S3_BUCKET
          value: backups
        - name: LOGICAL_BACKUP_S3_BUCKET_PREFIX
          value: spilo
        - name: LOGICAL_BACKUP_S3_BUCKET_SCOPE_SUFFIX
          value: /645bf020-db1f-4157-8fa7-cc8aeef15628
        - name: LOGICAL_BACKUP_S3_REGION
          value: us-east-1
        - name: LOGICAL_BACKUP_S3_ENDPOINT
          value: http://s3.s3.svc.cluster.local:8333
        - name: LOGICAL_BACKUP_S3_SSE
          value: AES256
        - name: LOGICAL_BACKUP_S3_RETENTION_TIME
          value: 7 days
        - name: AWS_ACCESS_KEY_ID
          value: redacted
        - name: AWS_SECRET_ACCESS_KEY
          value: redacted
        image: zalando/postgres-operator/logical-backup:v2.0.1
        imagePullPolicy: IfNotPresent
        name: logical-backup
        ports:
        - containerPort: 8008
          protocol: TCP
        - containerPort: 5432
          protocol: TCP
        - containerPort: 8080
          protocol: TCP
        resources:
          limits:
            cpu: '1'
            memory: 500Mi
          requests:
            cpu: 100m
            memory: 100Mi
        securityContext:
          allowPrivilegeEscalation: true
          privileged: false
          readOnlyRootFilesystem: false
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Never
      schedulerName: default-scheduler
      securityContext: {}
      serviceAccount: postgres-pod
      serviceAccountName: postgres-pod
      terminationGracePeriodSeconds: 300
  ttlSecondsAfterFinished: 86400
status:
  completionTime: '2027-01-08T14:46:42Z'
  conditions:
  - lastProbeTime: '2027-01-08T14:46:42Z'
    lastTransitionTime: '2027-01-08T14:46:42Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: SuccessCriteriaMet
  - lastProbeTime: '2027-01-08T14:46:42Z'
    lastTransitionTime: '2027-01-08T14:46:42Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: Complete
  ready: 0
  startTime: '2027-01-08T14:46:22Z'
  succeeded: 1
  terminating: 0
  uncountedTerminatedPods: {}
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    firebreak.dev/backup-defaults: ignore
  creationTimestamp: '2027-01-08T14:48:29Z'
  generation: 1
  labels:
    app.kubernetes.io/managed-by: firebreak
    firebreak.dev/restore-drill: 362c7071-d0f8-4ab8-a017-8912edfc973e
    firebreak.dev/run: orders-restore-1799419709
  name: restore-362c7071d0f8
  namespace: scenario-zalando
  ownerReferences:
  - apiVersion: firebreak.dev/v1alpha1
    kind: ExperimentRun
    name: orders-restore-1799419709
    uid: 362c7071-d0f8-4ab8-a017-8912edfc973e
  resourceVersion: '11650'
  uid: 2ca51e7b-5d26-4027-a702-ff48426a0f53
spec:
  activeDeadlineSeconds: 7620
  backoffLimit: 0
  completionMode: NonIndexed
  completions: 1
  manualSelector: false
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: 2ca51e7b-5d26-4027-a702-ff48426a0f53
  suspend: false
  template:
    metadata:
      labels:
        batch.kubernetes.io/controller-uid: 2ca51e7b-5d26-4027-a702-ff48426a0f53
        batch.kubernetes.io/job-name: restore-362c7071d0f8
        controller-uid: 2ca51e7b-5d26-4027-a702-ff48426a0f53
        firebreak.dev/restore-drill: 362c7071-d0f8-4ab8-a017-8912edfc973e
        job-name: restore-362c7071d0f8
    spec:
      containers:
      - command:
        - bash
        - -ec
        - "set -o pipefail\n# The image's own entry point would look for its cluster, so this starts a server that knows of none.\nbin=/usr/lib/postgresql/$PG_VERSION/bin\ndata=/tmp/restored\nas_owner() { if [ \"$(id -u)\" = 0 ]; then runuser -u postgres -- \"$@\"; else \"$@\"; fi; }\n\nprintf '%s\\n' \"$POSTGRES_PASSWORD\" |\n  as_owner sh -c 'umask 077 && cat >\"$0\"' \"$data.password\"\nas_owner \"$bin/initdb\" --pgdata \"$data\" --username postgres --pwfile \"$data.password\" --encoding UTF8 --no-locale --auth md5\necho 'host all all all md5' >>\"$data/pg_hba.conf\"\necho \"CREATE DATABASE $POSTGRES_DB\" | as_owner \"$bin/postgres\" --single -D \"$data\" postgres\n\n# A dump creates these extensions, which must be loaded at startup. Without background workers, none of their jobs runs.\nlibraries=\nfor name in pg_stat_statements pg_stat_kcache pg_auth_mon set_user pg_cron timescaledb; do\n  if [ -e \"$bin/../lib/$name.so\" ]; then libraries+=${libraries:+,}$name; fi\ndone\nas_owner \"$bin/postgres\"
          -D \"$data\" -c listen_addresses='*' -c unix_socket_directories=/tmp \\\n  -c shared_preload_libraries=\"$libraries\" -c max_worker_processes=0 -c max_logical_replication_workers=0\n"
        env:
        - name: FIREBREAK_POINT_IN_TIME
        - name: POSTGRES_DB
          value: restored
        - name: POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: postgres.orders.credentials.postgresql.acid.zalan.do
        - name: PG_VERSION
          value: '15'
        image: zalando/spilo-18:4.1-p2
        imagePullPolicy: IfNotPresent
        name: server
        readinessProbe:
          failureThreshold: 3
          periodSeconds: 10
          successThreshold: 1
          tcpSocket:
            port: 5432
          timeoutSeconds: 1
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      - command:
        - bash
        - -c
        - "set -o pipefail\nexport LC_ALL=C PGHOST=$POD_IP PGUSER=postgres\nrefuse() { echo \"$1\" | tee \"${TERMINATION_LOG:-/dev/termination-log}\"; exit 1; }\nunpack() { gzip -cdf \"${DUMP:-/dump/dump.sql}\"; }\nsql() { if [ \"$format\" = PGDMP ]; then unpack | pg_restore -f -; else unpack; fi; }\nformat=$(unpack | head -c 5 | tr -d '\\0' || true)\n\n# Each pg_dump, and pg_dumpall around them, writes a first and a last line.\nmarks=$(sql | grep -aE '^-- PostgreSQL database (cluster )?dump( complete)?$') ||\n  refuse 'the file is cut off, or is no dump of pg_dump or pg_dumpall in the plain or the custom format'\n[ \"$(grep -c 'dump$' <<<\"$marks\")\" = \"$(grep -c 'complete$' <<<\"$marks\")\" ] ||\n  refuse 'the dump is incomplete: it is cut off before its last line'\n\nuntil pg_isready; do sleep 2; done\n# A dump of one database lacks its roles, so create each owner and grantee that it names.\nsql | grep -aE '^(ALTER .* OWNER TO|ALTER DEFAULT PRIV|CREATE POLICY|GRANT|REVOKE|SET SESSION
          AUTH)' |\n  grep -aoE '( TO| FROM| ROLE|AUTHORIZATION|,) (\"([^\"]|\"\")+\"|[a-z_][a-z0-9_$]*)' | sort -u |\n  sed -E 's/^ ?[^ ]+ (.*)/CREATE ROLE \\1;/' | psql -Xq restored 2>/dev/null || true\n\n# The copy keeps its own password. Only what cleans up, or creates a role again, may fail in a new server.\nerrors=$(sql | sed '/^ALTER ROLE postgres WITH /d' | psql -Xqb -v VERBOSITY=terse -o /dev/null restored 2>&1) ||\n  refuse 'psql stopped before the end of the dump'\nharmless='(DROP |ALTER TABLE .* DROP |CREATE ROLE |GRANT .* GRANTED BY |SET transaction_timeout)'\ncause=$(awk -v harmless=\"STATEMENT:  $harmless\" '\n  /ERROR:  / { error = $0 }\n  /STATEMENT:  (COPY|INSERT) / && !cause { cause = \"the rows of a table are damaged\" }\n  /STATEMENT:  / && $0 !~ harmless && !cause { cause = error }\n  /invalid command/ && !/restrict/ && !cause { cause = \"it has an unknown command of psql\" }\n  END { print cause }' <<<\"$errors\") || refuse 'the errors of psql could not be read'\n[
          -z \"$cause\" ] || refuse \"the dump does not load: $cause\"\n"
        env:
        - name: FIREBREAK_POINT_IN_TIME
        - name: POD_IP
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: status.podIP
        - name: PGPASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: postgres.orders.credentials.postgresql.acid.zalan.do
        image: zalando/spilo-18:4.1-p2
        imagePullPolicy: IfNotPresent
        name: restore
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /dump
          name: dump
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      hostAliases:
      - hostnames:
        - orders
        - orders-0.orders
        - orders-0.orders.scenario-zalando
        - orders-0.orders.scenario-zalando.svc
        - orders-0.orders.scenario-zalando.svc.cluster.local
        - orders-2.orders-repl
        - orders-2.orders-repl.scenario-zalando
        - orders-2.orders-repl.scenario-zalando.svc
        - orders-2.orders-repl.scenario-zalando.svc.cluster.local
        - orders-repl
        - orders-repl.scenario-zalando
        - orders-repl.scenario-zalando.svc
        - orders-repl.scenario-zalando.svc.cluster.local
        - orders.scenario-zalando
        - orders.scenario-zalando.svc
        - orders.scenario-zalando.svc.cluster.local
        ip: 127.0.0.1
      initContainers:
      - command:
        - bash
        - -ec
        - 'set -o pipefail

          name=${FIREBREAK_BACKUP:-$(aws --endpoint-url http://s3.s3.svc.cluster.local:8333 --region us-east-1 s3 ls s3://backups/spilo/orders/645bf020-db1f-4157-8fa7-cc8aeef15628/logical_backups/ | sort | tail -n 1 | sed ''s/.* //'')}

          aws --endpoint-url http://s3.s3.svc.cluster.local:8333 --region us-east-1 s3 cp "s3://backups/spilo/orders/645bf020-db1f-4157-8fa7-cc8aeef15628/logical_backups/$name" - >/dump/dump.sql

          '
        env:
        - name: FIREBREAK_POINT_IN_TIME
        - name: AWS_ACCESS_KEY_ID
          valueFrom:
            secretKeyRef:
              key: AWS_ACCESS_KEY_ID
              name: orders-restore-s3
        - name: AWS_SECRET_ACCESS_KEY
          valueFrom:
            secretKeyRef:
              key: AWS_SECRET_ACCESS_KEY
              name: orders-restore-s3
        image: zalando/postgres-operator/logical-backup:v2.0.1
        imagePullPolicy: IfNotPresent
        name: fetch
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /dump
          name: dump
      restartPolicy: Never
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 30
      volumes:
      - emptyDir: {}
        name: dump
status:
  active: 1
  ready: 0
  startTime: '2027-01-08T14:48:29Z'
  terminating: 0
  uncountedTerminatedPods: {}
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    firebreak.dev/backup-defaults: ignore
    firebreak.dev/restored-from: orders --to latest
  creationTimestamp: '2027-01-08T14:47:14Z'
  generation: 1
  labels:
    firebreak.dev/restore-drill: e5e45c146a12fe5d
  name: restore-e5e45c146a12
  namespace: scenario-zalando
  resourceVersion: '11275'
  uid: dd720643-ff76-417a-9bca-bad11c8d834d
spec:
  backoffLimit: 0
  completionMode: NonIndexed
  completions: 1
  manualSelector: false
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: dd720643-ff76-417a-9bca-bad11c8d834d
  suspend: false
  template:
    metadata:
      labels:
        batch.kubernetes.io/controller-uid: dd720643-ff76-417a-9bca-bad11c8d834d
        batch.kubernetes.io/job-name: restore-e5e45c146a12
        controller-uid: dd720643-ff76-417a-9bca-bad11c8d834d
        firebreak.dev/restore-drill: e5e45c146a12fe5d
        job-name: restore-e5e45c146a12
    spec:
      containers:
      - command:
        - bash
        - -ec
        - "set -o pipefail\n# The image's own entry point would look for its cluster, so this starts a server that knows of none.\nbin=/usr/lib/postgresql/$PG_VERSION/bin\ndata=/tmp/restored\nas_owner() { if [ \"$(id -u)\" = 0 ]; then runuser -u postgres -- \"$@\"; else \"$@\"; fi; }\n\nprintf '%s\\n' \"$POSTGRES_PASSWORD\" |\n  as_owner sh -c 'umask 077 && cat >\"$0\"' \"$data.password\"\nas_owner \"$bin/initdb\" --pgdata \"$data\" --username postgres --pwfile \"$data.password\" --encoding UTF8 --no-locale --auth md5\necho 'host all all all md5' >>\"$data/pg_hba.conf\"\necho \"CREATE DATABASE $POSTGRES_DB\" | as_owner \"$bin/postgres\" --single -D \"$data\" postgres\n\n# A dump creates these extensions, which must be loaded at startup. Without background workers, none of their jobs runs.\nlibraries=\nfor name in pg_stat_statements pg_stat_kcache pg_auth_mon set_user pg_cron timescaledb; do\n  if [ -e \"$bin/../lib/$name.so\" ]; then libraries+=${libraries:+,}$name; fi\ndone\nas_owner \"$bin/postgres\"
          -D \"$data\" -c listen_addresses='*' -c unix_socket_directories=/tmp \\\n  -c shared_preload_libraries=\"$libraries\" -c max_worker_processes=0 -c max_logical_replication_workers=0\n"
        env:
        - name: FIREBREAK_POINT_IN_TIME
        - name: POSTGRES_DB
          value: restored
        - name: POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: postgres.orders.credentials.postgresql.acid.zalan.do
        - name: PG_VERSION
          value: '15'
        image: zalando/spilo-18:4.1-p2
        imagePullPolicy: IfNotPresent
        name: server
        readinessProbe:
          failureThreshold: 3
          periodSeconds: 10
          successThreshold: 1
          tcpSocket:
            port: 5432
          timeoutSeconds: 1
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      - command:
        - bash
        - -c
        - "set -o pipefail\nexport LC_ALL=C PGHOST=$POD_IP PGUSER=postgres\nrefuse() { echo \"$1\" | tee \"${TERMINATION_LOG:-/dev/termination-log}\"; exit 1; }\nunpack() { gzip -cdf \"${DUMP:-/dump/dump.sql}\"; }\nsql() { if [ \"$format\" = PGDMP ]; then unpack | pg_restore -f -; else unpack; fi; }\nformat=$(unpack | head -c 5 | tr -d '\\0' || true)\n\n# Each pg_dump, and pg_dumpall around them, writes a first and a last line.\nmarks=$(sql | grep -aE '^-- PostgreSQL database (cluster )?dump( complete)?$') ||\n  refuse 'the file is cut off, or is no dump of pg_dump or pg_dumpall in the plain or the custom format'\n[ \"$(grep -c 'dump$' <<<\"$marks\")\" = \"$(grep -c 'complete$' <<<\"$marks\")\" ] ||\n  refuse 'the dump is incomplete: it is cut off before its last line'\n\nuntil pg_isready; do sleep 2; done\n# A dump of one database lacks its roles, so create each owner and grantee that it names.\nsql | grep -aE '^(ALTER .* OWNER TO|ALTER DEFAULT PRIV|CREATE POLICY|GRANT|REVOKE|SET SESSION
          AUTH)' |\n  grep -aoE '( TO| FROM| ROLE|AUTHORIZATION|,) (\"([^\"]|\"\")+\"|[a-z_][a-z0-9_$]*)' | sort -u |\n  sed -E 's/^ ?[^ ]+ (.*)/CREATE ROLE \\1;/' | psql -Xq restored 2>/dev/null || true\n\n# The copy keeps its own password. Only what cleans up, or creates a role again, may fail in a new server.\nerrors=$(sql | sed '/^ALTER ROLE postgres WITH /d' | psql -Xqb -v VERBOSITY=terse -o /dev/null restored 2>&1) ||\n  refuse 'psql stopped before the end of the dump'\nharmless='(DROP |ALTER TABLE .* DROP |CREATE ROLE |GRANT .* GRANTED BY |SET transaction_timeout)'\ncause=$(awk -v harmless=\"STATEMENT:  $harmless\" '\n  /ERROR:  / { error = $0 }\n  /STATEMENT:  (COPY|INSERT) / && !cause { cause = \"the rows of a table are damaged\" }\n  /STATEMENT:  / && $0 !~ harmless && !cause { cause = error }\n  /invalid command/ && !/restrict/ && !cause { cause = \"it has an unknown command of psql\" }\n  END { print cause }' <<<\"$errors\") || refuse 'the errors of psql could not be read'\n[
          -z \"$cause\" ] || refuse \"the dump does not load: $cause\"\n"
        env:
        - name: FIREBREAK_POINT_IN_TIME
        - name: POD_IP
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: status.podIP
        - name: PGPASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: postgres.orders.credentials.postgresql.acid.zalan.do
        image: zalando/spilo-18:4.1-p2
        imagePullPolicy: IfNotPresent
        name: restore
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /dump
          name: dump
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      hostAliases:
      - hostnames:
        - orders
        - orders-0.orders-repl
        - orders-0.orders-repl.scenario-zalando
        - orders-0.orders-repl.scenario-zalando.svc
        - orders-0.orders-repl.scenario-zalando.svc.cluster.local
        - orders-1.orders
        - orders-1.orders.scenario-zalando
        - orders-1.orders.scenario-zalando.svc
        - orders-1.orders.scenario-zalando.svc.cluster.local
        - orders-2.orders-repl
        - orders-2.orders-repl.scenario-zalando
        - orders-2.orders-repl.scenario-zalando.svc
        - orders-2.orders-repl.scenario-zalando.svc.cluster.local
        - orders-repl
        - orders-repl.scenario-zalando
        - orders-repl.scenario-zalando.svc
        - orders-repl.scenario-zalando.svc.cluster.local
        - orders.scenario-zalando
        - orders.scenario-zalando.svc
        - orders.scenario-zalando.svc.cluster.local
        ip: 127.0.0.1
      initContainers:
      - command:
        - bash
        - -ec
        - 'set -o pipefail

          name=${FIREBREAK_BACKUP:-$(aws --endpoint-url http://s3.s3.svc.cluster.local:8333 --region us-east-1 s3 ls s3://backups/spilo/orders/645bf020-db1f-4157-8fa7-cc8aeef15628/logical_backups/ | sort | tail -n 1 | sed ''s/.* //'')}

          aws --endpoint-url http://s3.s3.svc.cluster.local:8333 --region us-east-1 s3 cp "s3://backups/spilo/orders/645bf020-db1f-4157-8fa7-cc8aeef15628/logical_backups/$name" - >/dump/dump.sql

          '
        env:
        - name: FIREBREAK_POINT_IN_TIME
        - name: AWS_ACCESS_KEY_ID
          value: redacted
        - name: AWS_SECRET_ACCESS_KEY
          value: redacted
        image: zalando/postgres-operator/logical-backup:v2.0.1
        imagePullPolicy: IfNotPresent
        name: fetch
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /dump
          name: dump
      restartPolicy: Never
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 30
      volumes:
      - emptyDir: {}
        name: dump
status:
  active: 1
  ready: 0
  startTime: '2027-01-08T14:47:15Z'
  terminating: 0
  uncountedTerminatedPods: {}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  creationTimestamp: '2027-01-08T14:13:43Z'
  generation: 1
  labels:
    application: spilo-logical-backup
    cluster-name: orders
    team: shop
  name: logical-backup-orders
  namespace: scenario-zalando
  resourceVersion: '11120'
  uid: 915bd89d-ebd7-4131-9979-0fa38df251b3
spec:
  concurrencyPolicy: Forbid
  failedJobsHistoryLimit: 3
  jobTemplate:
    metadata:
      labels:
        application: spilo-logical-backup
        cluster-name: orders
        team: shop
    spec:
      template:
        metadata:
          labels:
            application: spilo-logical-backup
            cluster-name: orders
            team: shop
          namespace: scenario-zalando
        spec:
          affinity:
            podAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
              - podAffinityTerm:
                  labelSelector:
                    matchLabels:
                      application: spilo-logical-backup
                      cluster-name: orders
                      team: shop
                  topologyKey: kubernetes.io/hostname
                weight: 1
          containers:
          - env:
            - name: SCOPE
              value: orders
            - name: CLUSTER_NAME_LABEL
              value: cluster-name
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.namespace
            - name: PG_VERSION
              value: '15'
            - name: PGPORT
              value: '5432'
            - name: PGUSER
              value: postgres
            - name: PGDATABASE
              value: postgres
            - name: PGSSLMODE
              value: require
            - name: PGPASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: postgres.orders.credentials.postgresql.acid.zalan.do
            - name: LOGICAL_BACKUP_PROVIDER
              value: s3
            - name: LOGICAL_BACKUP_S3_BUCKET
              value: backups
            - name: LOGICAL_BACKUP_S3_BUCKET_PREFIX
              value: spilo
            - name: LOGICAL_BACKUP_S3_BUCKET_SCOPE_SUFFIX
              value: /645bf020-db1f-4157-8fa7-cc8aeef15628
            - name: LOGICAL_BACKUP_S3_REGION
              value: us-east-1
            - name: LOGICAL_BACKUP_S3_ENDPOINT
              value: http://s3.s3.svc.cluster.local:8333
            - name: LOGICAL_BACKUP_S3_SSE
              value: AES256
            - name: LOGICAL_BACKUP_S3_RETENTION_TIME
              value: 7 days
            - name: AWS_ACCESS_KEY_ID
              value: redacted
            - name: AWS_SECRET_ACCESS_KEY
              value: redacted
            image: zalando/postgres-operator/logical-backup:v2.0.1
            imagePullPolicy: IfNotPresent
            name: logical-backup
            ports:
            - containerPort: 8008
              protocol: TCP
            - containerPort: 5432
              protocol: TCP
            - containerPort: 8080
              protocol: TCP
            resources:
              limits:
                cpu: '1'
                memory: 500Mi
              requests:
                cpu: 100m
                memory: 100Mi
            securityContext:
              allowPrivilegeEscalation: true
              privileged: false
              readOnlyRootFilesystem: false
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: File
          dnsPolicy: ClusterFirst
          restartPolicy: Never
          schedulerName: default-scheduler
          securityContext: {}
          serviceAccount: postgres-pod
          serviceAccountName: postgres-pod
          terminationGracePeriodSeconds: 300
      ttlSecondsAfterFinished: 86400
  schedule: 0 2 * * *
  successfulJobsHistoryLimit: 3
  suspend: false
status:
  lastSuccessfulTime: '2027-01-08T14:46:42Z'
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    config: '{"ttl":30,"loop_wait":10,"retry_timeout":10,"maximum_lag_on_failover":33554432,"postgresql":{"use_pg_rewind":true,"use_slots":true,"parameters":{"wal_log_hints":"on","work_mem":"8MB"}},"failsafe_mode":false}'
    history: '[[1,88887232,"no recovery target specified","2027-01-08T14:24:16.363990+00:00","orders-1"],[2,89914024,"no recovery target specified","2027-01-08T14:33:33.780007+00:00","orders-0"],[3,119185040,"no recovery target specified","2027-01-08T14:46:29.288030+00:00","orders-1"],[4,119362112,"no recovery target specified","2027-01-08T14:48:15.828033+00:00","orders-0"]]'
    initialize: '7728437669587079192'
  creationTimestamp: '2027-01-08T14:05:15Z'
  labels:
    application: spilo
    cluster-name: orders
  name: orders-config
  namespace: scenario-zalando
  resourceVersion: '11578'
  uid: 21f488a4-7704-4050-b9ad-e9f82117937d
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T14:24:13Z'
  labels:
    application: spilo
    cluster-name: orders
  name: orders-failover
  namespace: scenario-zalando
  resourceVersion: '11033'
  uid: 39d7e9ff-2c04-4c0e-93f2-72b78fc6132b
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    acquireTime: '2027-01-08T14:48:15.216005+00:00'
    leader: orders-0
    optime: '119429976'
    renewTime: '2027-01-08T14:48:47.008094+00:00'
    retain_slots: '["orders_0", "orders_1", "orders_2", "orders_3"]'
    slots: '{"orders_3":117834264,"orders_2":119429976,"orders_1":119429976,"orders_0":119429976}'
    transitions: '4'
    ttl: '30'
  creationTimestamp: '2027-01-08T14:05:30Z'
  labels:
    application: spilo
    cluster-name: orders
  name: orders-leader
  namespace: scenario-zalando
  resourceVersion: '11723'
  uid: 37c42997-d261-4f0f-b74a-5163d6ac2e97
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T14:33:05Z'
  creationTimestamp: '2027-01-08T14:05:08Z'
  labels:
    application: spilo
    cluster-name: orders
    endpoints.kubernetes.io/managed-by: endpoint-controller
    spilo-role: master
    team: shop
  name: orders
  namespace: scenario-zalando
  resourceVersion: '11566'
  uid: db3a1467-875a-4e2d-82f6-7ec57f371535
subsets:
- addresses:
  - hostname: orders-0
    ip: 10.244.0.37
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-0
      namespace: scenario-zalando
      uid: 6feb7a65-3d26-4944-92c5-b15c0fdeebd7
  ports:
  - name: postgresql
    port: 5432
    protocol: TCP
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T14:48:36Z'
  creationTimestamp: '2027-01-08T14:05:08Z'
  labels:
    application: spilo
    cluster-name: orders
    endpoints.kubernetes.io/managed-by: endpoint-controller
    spilo-role: replica
    team: shop
  name: orders-repl
  namespace: scenario-zalando
  resourceVersion: '11705'
  uid: 6e4398af-0e11-481e-89e2-fedb01fa8835
subsets:
- addresses:
  - ip: 10.244.0.38
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-2
      namespace: scenario-zalando
      uid: a496524a-153e-4da0-ae9d-54ba75d32e52
  - ip: 10.244.0.52
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-1
      namespace: scenario-zalando
      uid: fd61b599-36a0-457f-93f1-1ba829e66fa8
  ports:
  - name: postgresql
    port: 5432
    protocol: TCP
