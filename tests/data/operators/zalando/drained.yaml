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
  resourceVersion: '17261'
  uid: 1d18b1dd-14d7-4f26-aae1-c68df2b90236
spec:
  taints:
  - effect: NoSchedule
    key: node.kubernetes.io/unschedulable
    timeAdded: '2027-01-08T15:07:25Z'
  unschedulable: true
status:
  conditions:
  - lastHeartbeatTime: '2027-01-08T15:08:18Z'
    lastTransitionTime: '2027-01-08T13:49:29Z'
    message: kubelet has sufficient memory available
    reason: KubeletHasSufficientMemory
    status: 'False'
    type: MemoryPressure
  - lastHeartbeatTime: '2027-01-08T15:08:18Z'
    lastTransitionTime: '2027-01-08T13:49:29Z'
    message: kubelet has no disk pressure
    reason: KubeletHasNoDiskPressure
    status: 'False'
    type: DiskPressure
  - lastHeartbeatTime: '2027-01-08T15:08:18Z'
    lastTransitionTime: '2027-01-08T13:49:29Z'
    message: kubelet has sufficient PID available
    reason: KubeletHasSufficientPID
    status: 'False'
    type: PIDPressure
  - lastHeartbeatTime: '2027-01-08T15:08:18Z'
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
  name: scenario-zalando-10
  resourceVersion: '14524'
  uid: 15d4059a-f49d-443b-8c05-6c5ead62f3b7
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
    resourceVersion: '14504'
    uid: 37d12965-6f27-4caa-b9c1-46a956cbe314
  hostPath:
    path: /tmp/scenario-zalando-10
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
  lastPhaseTransitionTime: '2027-01-08T14:57:01Z'
  phase: Bound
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
  resourceVersion: '14125'
  uid: fc73c37e-6f65-4da6-95c8-7f9fe2d55dbd
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: firebreak-inspect-pgdata-orders-0
    namespace: scenario-zalando
    resourceVersion: '14029'
    uid: b921d39c-245f-4915-9ffd-c356b189dc58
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
  lastPhaseTransitionTime: '2027-01-08T14:56:10Z'
  phase: Released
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
  resourceVersion: '14173'
  uid: c0dc87d2-5777-413b-92ce-abaa6e1fcb8f
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: firebreak-inspect-pgdata-orders-1
    namespace: scenario-zalando
    resourceVersion: '14113'
    uid: e49ef81e-f718-44a3-9706-70faa2761d36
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
  lastPhaseTransitionTime: '2027-01-08T14:56:16Z'
  phase: Released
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
  resourceVersion: '14284'
  uid: 232fdcae-1c96-48b8-8e4b-8561ea42df7c
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: firebreak-inspect-pgdata-orders-3
    namespace: scenario-zalando
    resourceVersion: '14216'
    uid: 31323589-5ba5-4127-87e5-56d985be3ffa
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
  lastPhaseTransitionTime: '2027-01-08T14:56:27Z'
  phase: Released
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
  resourceVersion: '14274'
  uid: d7719699-7d8f-4398-b89f-3e9d805d3259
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
    resourceVersion: '14269'
    uid: 1096c630-906f-4e00-a762-26350f4cc258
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
  lastPhaseTransitionTime: '2027-01-08T14:56:26Z'
  phase: Bound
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
  name: scenario-zalando-8
  resourceVersion: '14555'
  uid: 476820a4-372e-4da8-a825-13edcf8b8d14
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
    resourceVersion: '14537'
    uid: 791cdf44-53c4-4e2b-ba3c-f33910de2665
  hostPath:
    path: /tmp/scenario-zalando-8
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
  lastPhaseTransitionTime: '2027-01-08T14:57:04Z'
  phase: Bound
---
apiVersion: acid.zalan.do/v1
kind: postgresql
metadata:
  annotations:
    firebreak.dev/backup-injected: '{"added":["/spec/enableLogicalBackup","/spec/logicalBackupRetention","/spec/logicalBackupSchedule"],"generation":1,"policy":"scenario-zalando","spec":{"enableLogicalBackup":true,"logicalBackupRetention":"7 days","logicalBackupSchedule":"0 2 * * *"}}'
  creationTimestamp: '2027-01-08T14:56:32Z'
  generation: 2
  name: orders
  namespace: scenario-zalando
  resourceVersion: '14526'
  uid: d441e615-05f1-4249-8c3e-f06adf53aeb4
spec:
  databases:
    orders: app
  enableLogicalBackup: true
  logicalBackupRetention: 7 days
  logicalBackupSchedule: 0 2 * * *
  numberOfInstances: 3
  postgresql:
    version: '15'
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
  creationTimestamp: '2027-01-08T14:56:34Z'
  generation: 2
  labels:
    application: spilo
    cluster-name: orders
    team: shop
  name: orders
  namespace: scenario-zalando
  resourceVersion: '17154'
  uid: afa667cd-0140-4c8b-9643-3a4069cc15b1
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
          value: '{"postgresql":{},"bootstrap":{"initdb":[{"auth-host":"scram-sha-256"},{"auth-local":"trust"}],"dcs":{"failsafe_mode":false}}}'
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
            cpu: 100m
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
  availableReplicas: 2
  collisionCount: 0
  currentReplicas: 3
  currentRevision: orders-54df94f49c
  observedGeneration: 2
  readyReplicas: 2
  replicas: 3
  updateRevision: orders-54df94f49c
  updatedReplicas: 3
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    firebreak.dev/database: none
  creationTimestamp: '2027-01-08T14:57:15Z'
  generation: 1
  name: client
  namespace: scenario-zalando
  resourceVersion: '14621'
  uid: 4e569afe-4a7f-4899-ab0d-a57027c4fe22
spec:
  containers:
  - command:
    - python3
    - /pods/writer.py
    - postgres
    - orders
    - '942023400'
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
    lastTransitionTime: '2027-01-08T14:57:17Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:57:15Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:57:17Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:57:17Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:57:15Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: library/postgres:e2e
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
        startedAt: '2027-01-08T14:57:16Z'
    volumeMounts:
    - mountPath: /pods
      name: pods
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.73
  qosClass: Burstable
  startTime: '2027-01-08T14:57:15Z'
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
  creationTimestamp: '2027-01-08T14:59:49Z'
  generateName: dump-1799420387-
  generation: 1
  labels:
    application: spilo-logical-backup
    batch.kubernetes.io/controller-uid: 5534f5a6-e3c4-40e5-93dc-9b98ed97413c
    batch.kubernetes.io/job-name: dump-1799420387
    cluster-name: orders
    controller-uid: 5534f5a6-e3c4-40e5-93dc-9b98ed97413c
    job-name: dump-1799420387
    team: shop
  name: dump-1799420387-b492k
  namespace: scenario-zalando
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: dump-1799420387
    uid: 5534f5a6-e3c4-40e5-93dc-9b98ed97413c
  resourceVersion: '15523'
  uid: 63006c41-8e76-4c84-9e1c-526c9d09d958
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
      value: /d441e615-05f1-4249-8c3e-f06adf53aeb4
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
    lastTransitionTime: '2027-01-08T15:00:31Z'
    observedGeneration: 1
    status: 'False'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:59:49Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T15:00:27Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T15:00:27Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:59:49Z'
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
        finishedAt: '2027-01-08T15:00:25Z'
        reason: Completed
        startedAt: '2027-01-08T14:59:52Z'
    volumeMounts: []
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Succeeded
  podIP: 10.244.0.75
  qosClass: Burstable
  startTime: '2027-01-08T14:59:49Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T15:07:31Z'
  generateName: orders-
  generation: 1
  labels:
    application: spilo
    apps.kubernetes.io/pod-index: '0'
    cluster-name: orders
    controller-revision-hash: orders-54df94f49c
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
    uid: afa667cd-0140-4c8b-9643-3a4069cc15b1
  resourceVersion: '17153'
  uid: 97a3dd76-2573-40aa-946d-23cba184fbb3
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
      value: '{"postgresql":{},"bootstrap":{"initdb":[{"auth-host":"scram-sha-256"},{"auth-local":"trust"}],"dcs":{"failsafe_mode":false}}}'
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
        cpu: 100m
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
    lastTransitionTime: '2027-01-08T15:07:31Z'
    message: '0/1 nodes are available: 1 node(s) were unschedulable. no new claims to deallocate, preemption: 0/1 nodes are available: 1 Preemption is not helpful for scheduling.'
    observedGeneration: 1
    reason: Unschedulable
    status: 'False'
    type: PodScheduled
  phase: Pending
  qosClass: Burstable
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    status: '{"conn_url":"postgres://10.244.0.71:5432/postgres","api_url":"http://10.244.0.71:8008/patroni","state":"running","role":"replica","version":"4.1.0","xlog_location":187002032,"replay_lsn":187002032,"receive_lsn":187002032,"replication_state":"streaming","timeline":8}'
  creationTimestamp: '2027-01-08T14:57:01Z'
  generateName: orders-
  generation: 1
  labels:
    application: spilo
    apps.kubernetes.io/pod-index: '1'
    cluster-name: orders
    controller-revision-hash: orders-54df94f49c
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
    uid: afa667cd-0140-4c8b-9643-3a4069cc15b1
  resourceVersion: '17278'
  uid: b184717b-8801-4aa7-9d4a-48e4daa0a99a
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
      value: '{"postgresql":{},"bootstrap":{"initdb":[{"auth-host":"scram-sha-256"},{"auth-local":"trust"}],"dcs":{"failsafe_mode":false}}}'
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
        cpu: 100m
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
    lastTransitionTime: '2027-01-08T14:57:04Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:57:02Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:57:04Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:57:04Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:57:02Z'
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
        cpu: 100m
        memory: 100Mi
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T14:57:03Z'
    volumeMounts:
    - mountPath: /home/postgres/pgdata
      name: pgdata
    - mountPath: /dev/shm
      name: dshm
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.71
  qosClass: Burstable
  startTime: '2027-01-08T14:57:02Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    status: '{"conn_url":"postgres://10.244.0.72:5432/postgres","api_url":"http://10.244.0.72:8008/patroni","state":"running","role":"primary","version":"4.1.0","xlog_location":187002032,"timeline":8}'
  creationTimestamp: '2027-01-08T14:57:04Z'
  generateName: orders-
  generation: 1
  labels:
    application: spilo
    apps.kubernetes.io/pod-index: '2'
    cluster-name: orders
    controller-revision-hash: orders-54df94f49c
    spilo-role: master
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
    uid: afa667cd-0140-4c8b-9643-3a4069cc15b1
  resourceVersion: '17279'
  uid: 419a514d-fc8f-4c44-a0f9-d1c52617d6ea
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
      value: '{"postgresql":{},"bootstrap":{"initdb":[{"auth-host":"scram-sha-256"},{"auth-local":"trust"}],"dcs":{"failsafe_mode":false}}}'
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
        cpu: 100m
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
    lastTransitionTime: '2027-01-08T14:57:07Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:57:04Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:57:07Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:57:07Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:57:04Z'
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
        cpu: 100m
        memory: 100Mi
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T14:57:06Z'
    volumeMounts:
    - mountPath: /home/postgres/pgdata
      name: pgdata
    - mountPath: /dev/shm
      name: dshm
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.72
  qosClass: Burstable
  startTime: '2027-01-08T14:57:04Z'
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    firebreak.dev/rebound: 'true'
    firebreak.dev/undeleted-from: 645bf020-db1f-4157-8fa7-cc8aeef15628
    pv.kubernetes.io/bind-completed: 'yes'
  creationTimestamp: '2027-01-08T14:56:26Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    application: spilo
    cluster-name: orders
    firebreak.dev/volume-created: '1799417073'
    team: shop
  name: pgdata-orders-0
  namespace: scenario-zalando
  resourceVersion: '14281'
  uid: 1096c630-906f-4e00-a762-26350f4cc258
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
  creationTimestamp: '2027-01-08T14:57:01Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    application: spilo
    cluster-name: orders
    team: shop
  name: pgdata-orders-1
  namespace: scenario-zalando
  resourceVersion: '14518'
  uid: 37d12965-6f27-4caa-b9c1-46a956cbe314
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-zalando
  volumeMode: Filesystem
  volumeName: scenario-zalando-10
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
  creationTimestamp: '2027-01-08T14:57:04Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    application: spilo
    cluster-name: orders
    team: shop
  name: pgdata-orders-2
  namespace: scenario-zalando
  resourceVersion: '14549'
  uid: 791cdf44-53c4-4e2b-ba3c-f33910de2665
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-zalando
  volumeMode: Filesystem
  volumeName: scenario-zalando-8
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
  creationTimestamp: '2027-01-08T14:56:32Z'
  labels:
    application: spilo
    cluster-name: orders
    spilo-role: master
    team: shop
  name: orders
  namespace: scenario-zalando
  resourceVersion: '14327'
  uid: e2f27ff4-4aff-4610-9f4a-5c6904b25454
spec:
  clusterIP: 10.96.0.227
  clusterIPs:
  - 10.96.0.227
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
  creationTimestamp: '2027-01-08T14:56:32Z'
  labels:
    application: spilo
    cluster-name: orders
    spilo-role: replica
    team: shop
  name: orders-repl
  namespace: scenario-zalando
  resourceVersion: '14331'
  uid: 491378e8-263e-4025-bdd9-8399ec77d235
spec:
  clusterIP: 10.96.0.69
  clusterIPs:
  - 10.96.0.69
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
  creationTimestamp: '2027-01-08T14:56:33Z'
  generation: 1
  labels:
    application: spilo
    cluster-name: orders
    team: shop
  name: postgres-orders-critical-op-pdb
  namespace: scenario-zalando
  resourceVersion: '14347'
  uid: f01d93b5-bcfd-45a9-a157-7036aa69b414
spec:
  maxUnavailable: 0
  selector:
    matchLabels:
      application: spilo
      cluster-name: orders
      critical-operation: 'true'
status:
  conditions:
  - lastTransitionTime: '2027-01-08T14:56:34Z'
    message: ''
    observedGeneration: 1
    reason: InsufficientPods
    status: 'False'
    type: DisruptionAllowed
  currentHealthy: 0
  desiredHealthy: 0
  disruptionsAllowed: 0
  expectedPods: 0
  observedGeneration: 1
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  creationTimestamp: '2027-01-08T14:56:33Z'
  generation: 1
  labels:
    application: spilo
    cluster-name: orders
    team: shop
  name: postgres-orders-pdb
  namespace: scenario-zalando
  resourceVersion: '16705'
  uid: f1e2924a-3903-42fd-8d1e-329f68b38abb
spec:
  minAvailable: 1
  selector:
    matchLabels:
      application: spilo
      cluster-name: orders
      spilo-role: master
status:
  conditions:
  - lastTransitionTime: '2027-01-08T14:56:33Z'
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
  resourceVersion: '13779'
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
  resourceVersion: '13781'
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
    cronjob.kubernetes.io/instantiate: manual
  creationTimestamp: '2027-01-08T14:59:48Z'
  generation: 1
  labels:
    application: spilo-logical-backup
    cluster-name: orders
    team: shop
  name: dump-1799420387
  namespace: scenario-zalando
  ownerReferences:
  - apiVersion: batch/v1
    controller: true
    kind: CronJob
    name: logical-backup-orders
    uid: e51e98b2-a799-4e89-9b2d-aac24eff19f7
  resourceVersion: '15527'
  uid: 5534f5a6-e3c4-40e5-93dc-9b98ed97413c
spec:
  backoffLimit: 6
  completionMode: NonIndexed
  completions: 1
  manualSelector: false
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: 5534f5a6-e3c4-40e5-93dc-9b98ed97413c
  suspend: false
  template:
    metadata:
      labels:
        application: spilo-logical-backup
        batch.kubernetes.io/controller-uid: 5534f5a6-e3c4-40e5-93dc-9b98ed97413c
        batch.kubernetes.io/job-name: dump-1799420387
        cluster-name: orders
        controller-uid: 5534f5a6-e3c4-40e5-93dc-9b98ed97413c
        job-name: dump-1799420387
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
          value: /d441e615-05f1-4249-8c3e-f06adf53aeb4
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
  completionTime: '2027-01-08T15:00:32Z'
  conditions:
  - lastProbeTime: '2027-01-08T15:00:32Z'
    lastTransitionTime: '2027-01-08T15:00:32Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: SuccessCriteriaMet
  - lastProbeTime: '2027-01-08T15:00:34Z'
    lastTransitionTime: '2027-01-08T15:00:34Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: Complete
  ready: 0
  startTime: '2027-01-08T14:59:48Z'
  succeeded: 1
  terminating: 0
  uncountedTerminatedPods: {}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  creationTimestamp: '2027-01-08T14:56:48Z'
  generation: 1
  labels:
    application: spilo-logical-backup
    cluster-name: orders
    team: shop
  name: logical-backup-orders
  namespace: scenario-zalando
  resourceVersion: '15530'
  uid: e51e98b2-a799-4e89-9b2d-aac24eff19f7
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
              value: /d441e615-05f1-4249-8c3e-f06adf53aeb4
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
  lastSuccessfulTime: '2027-01-08T15:00:32Z'
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    config: '{"ttl":30,"loop_wait":10,"retry_timeout":10,"maximum_lag_on_failover":33554432,"postgresql":{"use_pg_rewind":true,"use_slots":true,"parameters":{"wal_log_hints":"on","work_mem":"8MB"}},"failsafe_mode":false}'
    history: '[[1,88887232,"no recovery target specified"],[2,89914024,"no recovery target specified"],[3,119185040,"no recovery target specified"],[4,119362112,"no recovery target specified"],[5,120034064,"no recovery target specified"],[6,120051112,"no recovery target specified","2027-01-08T14:56:47.144049+00:00","orders-0"],[7,185768256,"no recovery target specified","2027-01-08T15:04:54.764063+00:00","orders-2"]]'
    initialize: '7728437669587079192'
  creationTimestamp: '2027-01-08T14:56:42Z'
  labels:
    application: spilo
    cluster-name: orders
  name: orders-config
  namespace: scenario-zalando
  resourceVersion: '16715'
  uid: b50aa8d5-010f-47da-8da6-c05bb7e87c35
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    acquireTime: '2027-01-08T15:04:53.482228+00:00'
    leader: orders-2
    optime: '187002032'
    renewTime: '2027-01-08T15:08:26.732973+00:00'
    retain_slots: '["orders_0", "orders_1", "orders_2"]'
    slots: '{"orders_0":186900824,"orders_1":187002032,"orders_2":187002032}'
    transitions: '1'
    ttl: '30'
  creationTimestamp: '2027-01-08T14:56:46Z'
  labels:
    application: spilo
    cluster-name: orders
  name: orders-leader
  namespace: scenario-zalando
  resourceVersion: '17277'
  uid: 65b630a6-29d0-44e8-8e89-02f6adab23b8
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T14:57:07Z'
  creationTimestamp: '2027-01-08T14:56:32Z'
  labels:
    application: spilo
    cluster-name: orders
    endpoints.kubernetes.io/managed-by: endpoint-controller
    spilo-role: master
    team: shop
  name: orders
  namespace: scenario-zalando
  resourceVersion: '16702'
  uid: 2d408cd8-c7a6-42da-b602-756ae69992bd
subsets:
- addresses:
  - hostname: orders-2
    ip: 10.244.0.72
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-2
      namespace: scenario-zalando
      uid: 419a514d-fc8f-4c44-a0f9-d1c52617d6ea
  ports:
  - name: postgresql
    port: 5432
    protocol: TCP
---
apiVersion: v1
kind: Endpoints
metadata:
  creationTimestamp: '2027-01-08T14:56:33Z'
  labels:
    application: spilo
    cluster-name: orders
    endpoints.kubernetes.io/managed-by: endpoint-controller
    spilo-role: replica
    team: shop
  name: orders-repl
  namespace: scenario-zalando
  resourceVersion: '17107'
  uid: d85a0ebc-aba6-4bd4-aa66-e4693054de58
subsets:
- addresses:
  - ip: 10.244.0.71
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-1
      namespace: scenario-zalando
      uid: b184717b-8801-4aa7-9d4a-48e4daa0a99a
  ports:
  - name: postgresql
    port: 5432
    protocol: TCP
