apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-08T17:49:44Z'
  labels:
    firebreak.dev/runs: enabled
    kubernetes.io/metadata.name: scenario-zalando
  name: scenario-zalando
  resourceVersion: '11635'
  uid: 8a155419-bb08-4c8b-83bb-84b658b5f0da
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
  resourceVersion: '12099'
  uid: 468ee8f5-723e-4935-b5e3-1868508728b7
spec: {}
status:
  conditions:
  - lastHeartbeatTime: '2027-01-08T17:48:51Z'
    lastTransitionTime: '2027-01-08T17:07:39Z'
    message: kubelet has sufficient memory available
    reason: KubeletHasSufficientMemory
    status: 'False'
    type: MemoryPressure
  - lastHeartbeatTime: '2027-01-08T17:48:51Z'
    lastTransitionTime: '2027-01-08T17:07:39Z'
    message: kubelet has no disk pressure
    reason: KubeletHasNoDiskPressure
    status: 'False'
    type: DiskPressure
  - lastHeartbeatTime: '2027-01-08T17:48:51Z'
    lastTransitionTime: '2027-01-08T17:07:39Z'
    message: kubelet has sufficient PID available
    reason: KubeletHasSufficientPID
    status: 'False'
    type: PIDPressure
  - lastHeartbeatTime: '2027-01-08T17:48:51Z'
    lastTransitionTime: '2027-01-08T17:07:39Z'
    message: kubelet is posting ready status
    reason: KubeletReady
    status: 'True'
    type: Ready
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  creationTimestamp: '2027-01-08T17:49:44Z'
  labels:
    scenario: scenario-zalando
  name: scenario-zalando
  resourceVersion: '11637'
  uid: 99f74277-3a5b-4137-bb72-95bd0840438d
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
  creationTimestamp: '2027-01-08T17:49:44Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-zalando
  name: scenario-zalando-1799430585-21
  resourceVersion: '11789'
  uid: c4688597-2e48-4ff9-ab32-87e5fda30ac7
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
    resourceVersion: '11773'
    uid: bb9e9071-87cc-4b8d-bd40-17275f034e46
  hostPath:
    path: /tmp/scenario-zalando-1799430585-21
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
  lastPhaseTransitionTime: '2027-01-08T17:49:49Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:49:44Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-zalando
  name: scenario-zalando-1799430585-4
  resourceVersion: '11765'
  uid: 5e5375a7-7a9d-4d2a-92b9-fdd9ea6399a4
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
    resourceVersion: '11748'
    uid: 429e9fde-b77b-4938-b82a-a9f71141bdff
  hostPath:
    path: /tmp/scenario-zalando-1799430585-4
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
  lastPhaseTransitionTime: '2027-01-08T17:49:48Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:49:44Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-zalando
  name: scenario-zalando-1799430585-6
  resourceVersion: '11739'
  uid: 21f20b6e-5622-49f9-a734-e815ce25f97c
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
    resourceVersion: '11723'
    uid: b15ca8ad-a529-42a7-b66a-032ec3f10b09
  hostPath:
    path: /tmp/scenario-zalando-1799430585-6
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
  lastPhaseTransitionTime: '2027-01-08T17:49:46Z'
  phase: Bound
---
apiVersion: acid.zalan.do/v1
kind: postgresql
metadata:
  annotations:
    firebreak.dev/backup-injected: '{"added":["/spec/enableLogicalBackup","/spec/logicalBackupRetention","/spec/logicalBackupSchedule"],"generation":1,"policy":"scenario-zalando","spec":{"enableLogicalBackup":true,"logicalBackupRetention":"7 days","logicalBackupSchedule":"0 5 * * *"}}'
  creationTimestamp: '2027-01-08T17:49:46Z'
  generation: 1
  name: orders
  namespace: scenario-zalando
  resourceVersion: '11832'
  uid: ad67404b-0633-416a-b003-69490bb00891
spec:
  databases:
    orders: app
  enableLogicalBackup: true
  logicalBackupRetention: 7 days
  logicalBackupSchedule: 0 5 * * *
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
  creationTimestamp: '2027-01-08T17:49:46Z'
  generation: 1
  labels:
    application: spilo
    cluster-name: orders
    team: shop
  name: orders
  namespace: scenario-zalando
  resourceVersion: '12111'
  uid: 9343cf60-5715-4ee6-aa42-7addf3b6465b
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
  availableReplicas: 3
  collisionCount: 0
  currentReplicas: 3
  currentRevision: orders-54df94f49c
  observedGeneration: 1
  readyReplicas: 3
  replicas: 3
  updateRevision: orders-54df94f49c
  updatedReplicas: 3
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    firebreak.dev/database: none
  creationTimestamp: '2027-01-08T17:50:06Z'
  generation: 1
  name: client
  namespace: scenario-zalando
  resourceVersion: '11860'
  uid: bac0c2a8-b6aa-479e-9643-0f00d1260efc
spec:
  containers:
  - command:
    - python3
    - /pods/writer.py
    - postgres
    - orders
    - '943060600'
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
    lastTransitionTime: '2027-01-08T17:50:07Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:50:06Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:50:07Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:50:07Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:50:06Z'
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
        startedAt: '2027-01-08T17:50:06Z'
    volumeMounts:
    - mountPath: /pods
      name: pods
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.76
  qosClass: Burstable
  startTime: '2027-01-08T17:50:06Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T17:50:25Z'
  generateName: dump-1799430625-
  generation: 1
  labels:
    application: spilo-logical-backup
    batch.kubernetes.io/controller-uid: 4b56be5e-46da-4638-b229-ad03fe7a8698
    batch.kubernetes.io/job-name: dump-1799430625
    cluster-name: orders
    controller-uid: 4b56be5e-46da-4638-b229-ad03fe7a8698
    job-name: dump-1799430625
    team: shop
  name: dump-1799430625-hl7bv
  namespace: scenario-zalando
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: dump-1799430625
    uid: 4b56be5e-46da-4638-b229-ad03fe7a8698
  resourceVersion: '11937'
  uid: 27a47322-5c3d-4d6f-b513-1489aa681b32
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
      value: /ad67404b-0633-416a-b003-69490bb00891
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
    lastTransitionTime: '2027-01-08T17:50:30Z'
    observedGeneration: 1
    status: 'False'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:50:25Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:50:29Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:50:29Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:50:25Z'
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
        finishedAt: '2027-01-08T17:50:28Z'
        reason: Completed
        startedAt: '2027-01-08T17:50:26Z'
    volumeMounts: []
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Succeeded
  podIP: 10.244.0.77
  qosClass: Burstable
  startTime: '2027-01-08T17:50:25Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    status: '{"conn_url":"postgres://10.244.0.73:5432/postgres","api_url":"http://10.244.0.73:8008/patroni","state":"running","role":"primary","version":"4.1.0","xlog_location":71655384,"timeline":3}'
  creationTimestamp: '2027-01-08T17:49:46Z'
  generateName: orders-
  generation: 1
  labels:
    application: spilo
    apps.kubernetes.io/pod-index: '0'
    cluster-name: orders
    controller-revision-hash: orders-54df94f49c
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
    uid: 9343cf60-5715-4ee6-aa42-7addf3b6465b
  resourceVersion: '12129'
  uid: e83d1242-85b7-4853-afed-ccc0c5e48b2c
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
    lastTransitionTime: '2027-01-08T17:49:48Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:49:46Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:49:48Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:49:48Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:49:46Z'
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
        startedAt: '2027-01-08T17:49:47Z'
    volumeMounts:
    - mountPath: /home/postgres/pgdata
      name: pgdata
    - mountPath: /dev/shm
      name: dshm
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.73
  qosClass: Burstable
  startTime: '2027-01-08T17:49:46Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    status: '{"conn_url":"postgres://10.244.0.78:5432/postgres","api_url":"http://10.244.0.78:8008/patroni","state":"running","role":"replica","version":"4.1.0","xlog_location":71655384,"replay_lsn":71655384,"receive_lsn":71655384,"replication_state":"streaming","timeline":3}'
  creationTimestamp: '2027-01-08T17:51:03Z'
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
    uid: 9343cf60-5715-4ee6-aa42-7addf3b6465b
  resourceVersion: '12128'
  uid: 340040f9-02ea-4631-b7f6-0aa41f18340a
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
    lastTransitionTime: '2027-01-08T17:51:09Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:51:08Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:51:09Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:51:09Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:51:08Z'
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
        startedAt: '2027-01-08T17:51:08Z'
    volumeMounts:
    - mountPath: /home/postgres/pgdata
      name: pgdata
    - mountPath: /dev/shm
      name: dshm
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.78
  qosClass: Burstable
  startTime: '2027-01-08T17:51:08Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    status: '{"conn_url":"postgres://10.244.0.75:5432/postgres","api_url":"http://10.244.0.75:8008/patroni","state":"running","role":"replica","version":"4.1.0","xlog_location":71655384,"replay_lsn":71655384,"receive_lsn":71655384,"replication_state":"streaming","timeline":3}'
  creationTimestamp: '2027-01-08T17:49:49Z'
  generateName: orders-
  generation: 1
  labels:
    application: spilo
    apps.kubernetes.io/pod-index: '2'
    cluster-name: orders
    controller-revision-hash: orders-54df94f49c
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
    uid: 9343cf60-5715-4ee6-aa42-7addf3b6465b
  resourceVersion: '12130'
  uid: 686ecbff-75b6-4139-826a-b81bc164b3be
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
    lastTransitionTime: '2027-01-08T17:49:51Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:49:49Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:49:51Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:49:51Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:49:49Z'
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
        startedAt: '2027-01-08T17:49:50Z'
    volumeMounts:
    - mountPath: /home/postgres/pgdata
      name: pgdata
    - mountPath: /dev/shm
      name: dshm
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.75
  qosClass: Burstable
  startTime: '2027-01-08T17:49:49Z'
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    pv.kubernetes.io/bind-completed: 'yes'
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:49:46Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    application: spilo
    cluster-name: orders
    team: shop
  name: pgdata-orders-0
  namespace: scenario-zalando
  resourceVersion: '11734'
  uid: b15ca8ad-a529-42a7-b66a-032ec3f10b09
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-zalando
  volumeMode: Filesystem
  volumeName: scenario-zalando-1799430585-6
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
  creationTimestamp: '2027-01-08T17:49:48Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    application: spilo
    cluster-name: orders
    team: shop
  name: pgdata-orders-1
  namespace: scenario-zalando
  resourceVersion: '11759'
  uid: 429e9fde-b77b-4938-b82a-a9f71141bdff
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-zalando
  volumeMode: Filesystem
  volumeName: scenario-zalando-1799430585-4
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
  creationTimestamp: '2027-01-08T17:49:49Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    application: spilo
    cluster-name: orders
    team: shop
  name: pgdata-orders-2
  namespace: scenario-zalando
  resourceVersion: '11783'
  uid: bb9e9071-87cc-4b8d-bd40-17275f034e46
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-zalando
  volumeMode: Filesystem
  volumeName: scenario-zalando-1799430585-21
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
  creationTimestamp: '2027-01-08T17:49:46Z'
  labels:
    application: spilo
    cluster-name: orders
    spilo-role: master
    team: shop
  name: orders
  namespace: scenario-zalando
  resourceVersion: '11699'
  uid: b607ac85-9d8b-4e03-b0db-ae62b31e8d2e
spec:
  clusterIP: 10.96.0.154
  clusterIPs:
  - 10.96.0.154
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
  creationTimestamp: '2027-01-08T17:49:46Z'
  labels:
    application: spilo
    cluster-name: orders
    spilo-role: replica
    team: shop
  name: orders-repl
  namespace: scenario-zalando
  resourceVersion: '11704'
  uid: ef0cd4bf-2b1b-42e1-a084-dc77efc353b2
spec:
  clusterIP: 10.96.0.75
  clusterIPs:
  - 10.96.0.75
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
  creationTimestamp: '2027-01-08T17:49:46Z'
  generation: 1
  labels:
    application: spilo
    cluster-name: orders
    team: shop
  name: postgres-orders-critical-op-pdb
  namespace: scenario-zalando
  resourceVersion: '11716'
  uid: edee944d-dda2-46f3-96a0-81ac22ab1e66
spec:
  maxUnavailable: 0
  selector:
    matchLabels:
      application: spilo
      cluster-name: orders
      critical-operation: 'true'
status:
  conditions:
  - lastTransitionTime: '2027-01-08T17:49:46Z'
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
  creationTimestamp: '2027-01-08T17:49:46Z'
  generation: 1
  labels:
    application: spilo
    cluster-name: orders
    team: shop
  name: postgres-orders-pdb
  namespace: scenario-zalando
  resourceVersion: '12069'
  uid: 20f593d3-23d8-42cc-be35-f4e348374ba2
spec:
  minAvailable: 1
  selector:
    matchLabels:
      application: spilo
      cluster-name: orders
      spilo-role: master
status:
  conditions:
  - lastTransitionTime: '2027-01-08T17:49:46Z'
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
  creationTimestamp: '2027-01-08T17:50:25Z'
  generation: 1
  labels:
    application: spilo-logical-backup
    cluster-name: orders
    team: shop
  name: dump-1799430625
  namespace: scenario-zalando
  ownerReferences:
  - apiVersion: batch/v1
    controller: true
    kind: CronJob
    name: logical-backup-orders
    uid: 5c1a88b8-807a-4a70-b73f-6529d0ed4599
  resourceVersion: '11938'
  uid: 4b56be5e-46da-4638-b229-ad03fe7a8698
spec:
  backoffLimit: 6
  completionMode: NonIndexed
  completions: 1
  manualSelector: false
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: 4b56be5e-46da-4638-b229-ad03fe7a8698
  suspend: false
  template:
    metadata:
      labels:
        application: spilo-logical-backup
        batch.kubernetes.io/controller-uid: 4b56be5e-46da-4638-b229-ad03fe7a8698
        batch.kubernetes.io/job-name: dump-1799430625
        cluster-name: orders
        controller-uid: 4b56be5e-46da-4638-b229-ad03fe7a8698
        job-name: dump-1799430625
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
          value: /ad67404b-0633-416a-b003-69490bb00891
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
  completionTime: '2027-01-08T17:50:31Z'
  conditions:
  - lastProbeTime: '2027-01-08T17:50:31Z'
    lastTransitionTime: '2027-01-08T17:50:31Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: SuccessCriteriaMet
  - lastProbeTime: '2027-01-08T17:50:31Z'
    lastTransitionTime: '2027-01-08T17:50:31Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: Complete
  ready: 0
  startTime: '2027-01-08T17:50:25Z'
  succeeded: 1
  terminating: 0
  uncountedTerminatedPods: {}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  creationTimestamp: '2027-01-08T17:49:55Z'
  generation: 1
  labels:
    application: spilo-logical-backup
    cluster-name: orders
    team: shop
  name: logical-backup-orders
  namespace: scenario-zalando
  resourceVersion: '11940'
  uid: 5c1a88b8-807a-4a70-b73f-6529d0ed4599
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
              value: /ad67404b-0633-416a-b003-69490bb00891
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
  schedule: 0 5 * * *
  successfulJobsHistoryLimit: 3
  suspend: false
status:
  lastSuccessfulTime: '2027-01-08T17:50:31Z'
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    config: '{"ttl":30,"loop_wait":10,"retry_timeout":10,"maximum_lag_on_failover":33554432,"postgresql":{"use_pg_rewind":true,"use_slots":true,"parameters":{"wal_log_hints":"on"}},"failsafe_mode":false}'
    history: '[[1,71580008,"no recovery target specified","2027-01-08T17:50:46.240365+00:00","orders-1"],[2,71633464,"no recovery target specified","2027-01-08T17:51:03.004365+00:00","orders-0"]]'
    initialize: '7728495529181696025'
  creationTimestamp: '2027-01-08T17:49:48Z'
  labels:
    application: spilo
    cluster-name: orders
  name: orders-config
  namespace: scenario-zalando
  resourceVersion: '12091'
  uid: 00b9c2b5-6446-4d79-a6a1-37f2bad41288
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T17:50:44Z'
  labels:
    application: spilo
    cluster-name: orders
  name: orders-failover
  namespace: scenario-zalando
  resourceVersion: '11988'
  uid: fddd8519-79fb-4301-a7c6-b92c91f57868
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    acquireTime: '2027-01-08T17:51:02.698146+00:00'
    leader: orders-0
    optime: '71655384'
    renewTime: '2027-01-08T17:51:13.968025+00:00'
    retain_slots: '["orders_0", "orders_1", "orders_2"]'
    slots: '{"orders_2":71655384,"orders_1":71655384,"orders_0":71655384}'
    transitions: '2'
    ttl: '30'
  creationTimestamp: '2027-01-08T17:49:51Z'
  labels:
    application: spilo
    cluster-name: orders
  name: orders-leader
  namespace: scenario-zalando
  resourceVersion: '12127'
  uid: 111ec447-4c6c-4d32-af48-383b2fdf0e74
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T17:49:48Z'
  creationTimestamp: '2027-01-08T17:49:46Z'
  labels:
    application: spilo
    cluster-name: orders
    endpoints.kubernetes.io/managed-by: endpoint-controller
    spilo-role: master
    team: shop
  name: orders
  namespace: scenario-zalando
  resourceVersion: '12067'
  uid: 1b7a237f-ac02-45ae-8f7d-f93c0a45d3a7
subsets:
- addresses:
  - hostname: orders-0
    ip: 10.244.0.73
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-0
      namespace: scenario-zalando
      uid: e83d1242-85b7-4853-afed-ccc0c5e48b2c
  ports:
  - name: postgresql
    port: 5432
    protocol: TCP
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T17:51:09Z'
  creationTimestamp: '2027-01-08T17:49:46Z'
  labels:
    application: spilo
    cluster-name: orders
    endpoints.kubernetes.io/managed-by: endpoint-controller
    spilo-role: replica
    team: shop
  name: orders-repl
  namespace: scenario-zalando
  resourceVersion: '12113'
  uid: 4ddd75ea-f3d3-4e0a-8837-23aa8b4feeb9
subsets:
- addresses:
  - ip: 10.244.0.75
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-2
      namespace: scenario-zalando
      uid: 686ecbff-75b6-4139-826a-b81bc164b3be
  - ip: 10.244.0.78
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-1
      namespace: scenario-zalando
      uid: 340040f9-02ea-4631-b7f6-0aa41f18340a
  ports:
  - name: postgresql
    port: 5432
    protocol: TCP
