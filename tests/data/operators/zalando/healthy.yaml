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
  resourceVersion: '5417'
  uid: 1d18b1dd-14d7-4f26-aae1-c68df2b90236
spec: {}
status:
  conditions:
  - lastHeartbeatTime: '2027-01-08T14:16:33Z'
    lastTransitionTime: '2027-01-08T13:49:29Z'
    message: kubelet has sufficient memory available
    reason: KubeletHasSufficientMemory
    status: 'False'
    type: MemoryPressure
  - lastHeartbeatTime: '2027-01-08T14:16:33Z'
    lastTransitionTime: '2027-01-08T13:49:29Z'
    message: kubelet has no disk pressure
    reason: KubeletHasNoDiskPressure
    status: 'False'
    type: DiskPressure
  - lastHeartbeatTime: '2027-01-08T14:16:33Z'
    lastTransitionTime: '2027-01-08T13:49:29Z'
    message: kubelet has sufficient PID available
    reason: KubeletHasSufficientPID
    status: 'False'
    type: PIDPressure
  - lastHeartbeatTime: '2027-01-08T14:16:33Z'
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
  generation: 1
  name: orders
  namespace: scenario-zalando
  resourceVersion: '4845'
  uid: 645bf020-db1f-4157-8fa7-cc8aeef15628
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
  creationTimestamp: '2027-01-08T14:05:09Z'
  generation: 1
  labels:
    application: spilo
    cluster-name: orders
    team: shop
  name: orders
  namespace: scenario-zalando
  resourceVersion: '4814'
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
  annotations:
    status: '{"conn_url":"postgres://10.244.0.18:5432/postgres","api_url":"http://10.244.0.18:8008/patroni","state":"running","role":"primary","version":"4.1.0","xlog_location":88419160,"timeline":1}'
  creationTimestamp: '2027-01-08T14:05:10Z'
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
    uid: 031f20e7-05cd-4438-99d4-0691eaef4c06
  resourceVersion: '5786'
  uid: 8bdf77ac-c32b-4aa7-b62e-1073d83ab907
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
    lastTransitionTime: '2027-01-08T14:05:13Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:05:11Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:05:13Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:05:13Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:05:11Z'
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
        startedAt: '2027-01-08T14:05:12Z'
    volumeMounts:
    - mountPath: /home/postgres/pgdata
      name: pgdata
    - mountPath: /dev/shm
      name: dshm
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.18
  qosClass: Burstable
  startTime: '2027-01-08T14:05:11Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    status: '{"conn_url":"postgres://10.244.0.25:5432/postgres","api_url":"http://10.244.0.25:8008/patroni","state":"running","role":"replica","version":"4.1.0","xlog_location":88419160,"replay_lsn":88419160,"receive_lsn":88419160,"replication_state":"streaming","timeline":1}'
  creationTimestamp: '2027-01-08T14:12:45Z'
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
    uid: 031f20e7-05cd-4438-99d4-0691eaef4c06
  resourceVersion: '5788'
  uid: ae6c9f24-c9c4-4e1d-b753-3b9f091a7d54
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
    lastTransitionTime: '2027-01-08T14:13:34Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:13:32Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:13:34Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:13:34Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:13:32Z'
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
        startedAt: '2027-01-08T14:13:33Z'
    volumeMounts:
    - mountPath: /home/postgres/pgdata
      name: pgdata
    - mountPath: /dev/shm
      name: dshm
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.25
  qosClass: Burstable
  startTime: '2027-01-08T14:13:32Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    status: '{"conn_url":"postgres://10.244.0.26:5432/postgres","api_url":"http://10.244.0.26:8008/patroni","state":"running","role":"replica","version":"4.1.0","xlog_location":88419160,"replay_lsn":88419160,"receive_lsn":88419160,"replication_state":"streaming","timeline":1}'
  creationTimestamp: '2027-01-08T14:13:34Z'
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
    uid: 031f20e7-05cd-4438-99d4-0691eaef4c06
  resourceVersion: '5787'
  uid: 7519ad7b-2449-4ca2-95a9-3505286672cf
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
    lastTransitionTime: '2027-01-08T14:13:36Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:13:34Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:13:36Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:13:36Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:13:34Z'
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
        startedAt: '2027-01-08T14:13:36Z'
    volumeMounts:
    - mountPath: /home/postgres/pgdata
      name: pgdata
    - mountPath: /dev/shm
      name: dshm
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.26
  qosClass: Burstable
  startTime: '2027-01-08T14:13:34Z'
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
  resourceVersion: '3477'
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
  resourceVersion: '4844'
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
status: {}
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    config: '{"ttl":30,"loop_wait":10,"retry_timeout":10,"maximum_lag_on_failover":33554432,"postgresql":{"use_pg_rewind":true,"use_slots":true,"parameters":{"wal_log_hints":"on"}},"failsafe_mode":false}'
    initialize: '7728437669587079192'
  creationTimestamp: '2027-01-08T14:05:15Z'
  labels:
    application: spilo
    cluster-name: orders
  name: orders-config
  namespace: scenario-zalando
  resourceVersion: '3471'
  uid: 21f488a4-7704-4050-b9ad-e9f82117937d
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    acquireTime: '2027-01-08T14:05:30.172921+00:00'
    leader: orders-0
    optime: '88419160'
    renewTime: '2027-01-08T14:18:50.178982+00:00'
    retain_slots: '["orders_0", "orders_1", "orders_2"]'
    slots: '{"orders_1":88419160,"orders_2":88419160,"orders_0":88419160}'
    transitions: '0'
    ttl: '30'
  creationTimestamp: '2027-01-08T14:05:30Z'
  labels:
    application: spilo
    cluster-name: orders
  name: orders-leader
  namespace: scenario-zalando
  resourceVersion: '5783'
  uid: 37c42997-d261-4f0f-b74a-5163d6ac2e97
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T14:05:13Z'
  creationTimestamp: '2027-01-08T14:05:08Z'
  labels:
    application: spilo
    cluster-name: orders
    endpoints.kubernetes.io/managed-by: endpoint-controller
    spilo-role: master
    team: shop
  name: orders
  namespace: scenario-zalando
  resourceVersion: '3478'
  uid: db3a1467-875a-4e2d-82f6-7ec57f371535
subsets:
- addresses:
  - hostname: orders-0
    ip: 10.244.0.18
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-0
      namespace: scenario-zalando
      uid: 8bdf77ac-c32b-4aa7-b62e-1073d83ab907
  ports:
  - name: postgresql
    port: 5432
    protocol: TCP
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T14:13:36Z'
  creationTimestamp: '2027-01-08T14:05:08Z'
  labels:
    application: spilo
    cluster-name: orders
    endpoints.kubernetes.io/managed-by: endpoint-controller
    spilo-role: replica
    team: shop
  name: orders-repl
  namespace: scenario-zalando
  resourceVersion: '4834'
  uid: 6e4398af-0e11-481e-89e2-fedb01fa8835
subsets:
- addresses:
  - ip: 10.244.0.25
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-1
      namespace: scenario-zalando
      uid: ae6c9f24-c9c4-4e1d-b753-3b9f091a7d54
  - ip: 10.244.0.26
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-2
      namespace: scenario-zalando
      uid: 7519ad7b-2449-4ca2-95a9-3505286672cf
  ports:
  - name: postgresql
    port: 5432
    protocol: TCP
