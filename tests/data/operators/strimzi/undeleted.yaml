apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-09T02:23:09Z'
  labels:
    firebreak.dev/runs: enabled
    kubernetes.io/metadata.name: scenario-strimzi
  name: scenario-strimzi
  resourceVersion: '599'
  uid: cc62b59d-a617-4bac-81e7-a7f569229c64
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
  creationTimestamp: '2027-01-09T02:21:10Z'
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: node-0
    kubernetes.io/os: linux
  name: node-0
  resourceVersion: '1233'
  uid: 6a62d133-9e6d-434b-b766-e01dcabd3896
spec: {}
status:
  conditions:
  - lastHeartbeatTime: '2027-01-09T02:30:18Z'
    lastTransitionTime: '2027-01-09T02:21:09Z'
    message: kubelet has sufficient memory available
    reason: KubeletHasSufficientMemory
    status: 'False'
    type: MemoryPressure
  - lastHeartbeatTime: '2027-01-09T02:30:18Z'
    lastTransitionTime: '2027-01-09T02:21:09Z'
    message: kubelet has no disk pressure
    reason: KubeletHasNoDiskPressure
    status: 'False'
    type: DiskPressure
  - lastHeartbeatTime: '2027-01-09T02:30:18Z'
    lastTransitionTime: '2027-01-09T02:21:09Z'
    message: kubelet has sufficient PID available
    reason: KubeletHasSufficientPID
    status: 'False'
    type: PIDPressure
  - lastHeartbeatTime: '2027-01-09T02:30:18Z'
    lastTransitionTime: '2027-01-09T02:21:10Z'
    message: kubelet is posting ready status
    reason: KubeletReady
    status: 'True'
    type: Ready
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  creationTimestamp: '2027-01-09T02:23:11Z'
  labels:
    scenario: scenario-strimzi
  name: scenario-strimzi
  resourceVersion: '603'
  uid: 0b965735-e85e-48dc-affa-6abb9e0aa23c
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
  creationTimestamp: '2027-01-09T02:23:12Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-strimzi
  name: scenario-strimzi-1799461391-0
  resourceVersion: '983'
  uid: 5f349fc3-a52c-4810-87ea-47ffa545bcc9
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: data-orders-main-1
    namespace: scenario-strimzi
    resourceVersion: '981'
    uid: 3a2cac6a-39f9-4efe-9bb2-b832018bbadf
  hostPath:
    path: /tmp/scenario-strimzi-1799461391-0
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
  storageClassName: scenario-strimzi
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-09T02:25:28Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-09T02:23:12Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-strimzi
  name: scenario-strimzi-1799461391-12
  resourceVersion: '992'
  uid: a9054608-2f52-4c98-a1a7-f567dd02ed09
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: data-orders-main-2
    namespace: scenario-strimzi
    resourceVersion: '990'
    uid: c24e9145-1ff2-4785-b7d9-f14f3fb289e8
  hostPath:
    path: /tmp/scenario-strimzi-1799461391-12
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
  storageClassName: scenario-strimzi
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-09T02:25:29Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-09T02:23:12Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-strimzi
  name: scenario-strimzi-1799461391-7
  resourceVersion: '973'
  uid: 5307b595-08dd-4976-8e64-bf6090b75f3f
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: data-orders-main-0
    namespace: scenario-strimzi
    resourceVersion: '971'
    uid: df9f01eb-2d1f-42fb-89fc-25fa209b1ee8
  hostPath:
    path: /tmp/scenario-strimzi-1799461391-7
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
  storageClassName: scenario-strimzi
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-09T02:25:27Z'
  phase: Bound
---
apiVersion: core.strimzi.io/v1
kind: StrimziPodSet
metadata:
  annotations:
    strimzi.io/kafka-version: 4.3.1
    strimzi.io/storage: '{"type":"persistent-claim","size":"1Gi","class":"scenario-strimzi","deleteClaim":true}'
  creationTimestamp: '2027-01-09T02:30:24Z'
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: strimzi-cluster-operator
    app.kubernetes.io/name: kafka
    app.kubernetes.io/part-of: strimzi-orders
    strimzi.io/cluster: orders
    strimzi.io/component-type: kafka
    strimzi.io/kind: Kafka
    strimzi.io/name: orders-kafka
    strimzi.io/pool-name: extra
  name: orders-extra
  namespace: scenario-strimzi
  ownerReferences:
  - apiVersion: kafka.strimzi.io/v1
    blockOwnerDeletion: true
    controller: false
    kind: KafkaNodePool
    name: extra
    uid: 203daf8a-cd62-41d2-bcf2-ee2af5cce852
  resourceVersion: '1271'
  uid: 866d446b-6259-4073-af2c-1b436437f1b0
spec:
  pods: []
  selector:
    matchLabels:
      strimzi.io/cluster: orders
      strimzi.io/kind: Kafka
      strimzi.io/name: orders-kafka
      strimzi.io/pool-name: extra
status:
  currentPods: 0
  observedGeneration: 1
  pods: 0
  readyPods: 0
---
apiVersion: core.strimzi.io/v1
kind: StrimziPodSet
metadata:
  annotations:
    strimzi.io/kafka-version: 4.3.1
    strimzi.io/storage: '{"type":"persistent-claim","size":"1Gi","class":"scenario-strimzi","deleteClaim":true}'
  creationTimestamp: '2027-01-09T02:30:24Z'
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: strimzi-cluster-operator
    app.kubernetes.io/name: kafka
    app.kubernetes.io/part-of: strimzi-orders
    strimzi.io/cluster: orders
    strimzi.io/component-type: kafka
    strimzi.io/kind: Kafka
    strimzi.io/name: orders-kafka
    strimzi.io/pool-name: main
  name: orders-main
  namespace: scenario-strimzi
  ownerReferences:
  - apiVersion: kafka.strimzi.io/v1
    blockOwnerDeletion: true
    controller: false
    kind: KafkaNodePool
    name: main
    uid: c5645261-dfc0-44b2-97cb-10b71784e4a5
  resourceVersion: '1417'
  uid: 2ae2957b-b855-4ec2-98b8-f1320ce445ec
spec:
  pods:
  - apiVersion: v1
    kind: Pod
    metadata:
      annotations:
        strimzi.io/clients-ca-cert-generation: '0'
        strimzi.io/cluster-ca-cert-generation: '0'
        strimzi.io/cluster-ca-key-generation: '0'
        strimzi.io/configuration-hash: 9065aaf0
        strimzi.io/kafka-version: 4.3.1
        strimzi.io/resource-revision: 97d170e1
        strimzi.io/revision: 500e011d
        strimzi.io/server-cert-hash: 3b11742250dbbb1468ae9953c4fb1bf10c6b764e
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: strimzi-cluster-operator
        app.kubernetes.io/name: kafka
        app.kubernetes.io/part-of: strimzi-orders
        strimzi.io/broker-role: 'true'
        strimzi.io/cluster: orders
        strimzi.io/component-type: kafka
        strimzi.io/controller: strimzipodset
        strimzi.io/controller-name: orders-main
        strimzi.io/controller-role: 'true'
        strimzi.io/kind: Kafka
        strimzi.io/name: orders-kafka
        strimzi.io/pod-name: orders-main-0
        strimzi.io/pool-name: main
      name: orders-main-0
      namespace: scenario-strimzi
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - /opt/kafka/kafka_run.sh
        env:
        - name: KAFKA_JMX_EXPORTER_ENABLED
          value: 'false'
        - name: STRIMZI_KAFKA_GC_LOG_ENABLED
          value: 'false'
        - name: KAFKA_CLUSTER_NAME
          value: orders
        - name: KAFKA_HEAP_OPTS
          value: -Xms128m -Xmx384m
        - name: KAFKA_JVM_PERFORMANCE_OPTS
          value: -XX:TieredStopAtLevel=1 -XX:+UseSerialGC
        image: strimzi/kafka:1.2.0-kafka-4.3.1
        imagePullPolicy: IfNotPresent
        livenessProbe:
          exec:
            command:
            - /opt/kafka/kafka_liveness.sh
          initialDelaySeconds: 60
          timeoutSeconds: 15
        name: kafka
        ports:
        - containerPort: 8443
          name: tcp-kafkaagent
          protocol: TCP
        - containerPort: 9090
          name: tcp-ctrlplane
          protocol: TCP
        - containerPort: 9091
          name: tcp-replication
          protocol: TCP
        - containerPort: 9092
          name: tcp-clients
          protocol: TCP
        readinessProbe:
          exec:
            command:
            - /opt/kafka/kafka_readiness.sh
          initialDelaySeconds: 15
          timeoutSeconds: 5
        volumeMounts:
        - mountPath: /var/lib/kafka/data
          name: data
        - mountPath: /tmp
          name: strimzi-tmp
        - mountPath: /opt/kafka/custom-config/
          name: kafka-metrics-and-logging
        - mountPath: /var/opt/kafka
          name: ready-files
      hostname: orders-main-0
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext:
        fsGroup: 0
      serviceAccountName: orders-kafka
      subdomain: orders-kafka-brokers
      terminationGracePeriodSeconds: 30
      volumes:
      - name: data
        persistentVolumeClaim:
          claimName: data-orders-main-0
      - emptyDir:
          medium: Memory
          sizeLimit: 5Mi
        name: strimzi-tmp
      - configMap:
          name: orders-main-0
        name: kafka-metrics-and-logging
      - emptyDir:
          medium: Memory
          sizeLimit: 1Ki
        name: ready-files
  - apiVersion: v1
    kind: Pod
    metadata:
      annotations:
        strimzi.io/clients-ca-cert-generation: '0'
        strimzi.io/cluster-ca-cert-generation: '0'
        strimzi.io/cluster-ca-key-generation: '0'
        strimzi.io/configuration-hash: 6f182fea
        strimzi.io/kafka-version: 4.3.1
        strimzi.io/resource-revision: 97d170e1
        strimzi.io/revision: 24079c41
        strimzi.io/server-cert-hash: b3e97a8619184ecc1cc045cf60d5484fca29940e
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: strimzi-cluster-operator
        app.kubernetes.io/name: kafka
        app.kubernetes.io/part-of: strimzi-orders
        strimzi.io/broker-role: 'true'
        strimzi.io/cluster: orders
        strimzi.io/component-type: kafka
        strimzi.io/controller: strimzipodset
        strimzi.io/controller-name: orders-main
        strimzi.io/controller-role: 'true'
        strimzi.io/kind: Kafka
        strimzi.io/name: orders-kafka
        strimzi.io/pod-name: orders-main-1
        strimzi.io/pool-name: main
      name: orders-main-1
      namespace: scenario-strimzi
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - /opt/kafka/kafka_run.sh
        env:
        - name: KAFKA_JMX_EXPORTER_ENABLED
          value: 'false'
        - name: STRIMZI_KAFKA_GC_LOG_ENABLED
          value: 'false'
        - name: KAFKA_CLUSTER_NAME
          value: orders
        - name: KAFKA_HEAP_OPTS
          value: -Xms128m -Xmx384m
        - name: KAFKA_JVM_PERFORMANCE_OPTS
          value: -XX:TieredStopAtLevel=1 -XX:+UseSerialGC
        image: strimzi/kafka:1.2.0-kafka-4.3.1
        imagePullPolicy: IfNotPresent
        livenessProbe:
          exec:
            command:
            - /opt/kafka/kafka_liveness.sh
          initialDelaySeconds: 60
          timeoutSeconds: 15
        name: kafka
        ports:
        - containerPort: 8443
          name: tcp-kafkaagent
          protocol: TCP
        - containerPort: 9090
          name: tcp-ctrlplane
          protocol: TCP
        - containerPort: 9091
          name: tcp-replication
          protocol: TCP
        - containerPort: 9092
          name: tcp-clients
          protocol: TCP
        readinessProbe:
          exec:
            command:
            - /opt/kafka/kafka_readiness.sh
          initialDelaySeconds: 15
          timeoutSeconds: 5
        volumeMounts:
        - mountPath: /var/lib/kafka/data
          name: data
        - mountPath: /tmp
          name: strimzi-tmp
        - mountPath: /opt/kafka/custom-config/
          name: kafka-metrics-and-logging
        - mountPath: /var/opt/kafka
          name: ready-files
      hostname: orders-main-1
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext:
        fsGroup: 0
      serviceAccountName: orders-kafka
      subdomain: orders-kafka-brokers
      terminationGracePeriodSeconds: 30
      volumes:
      - name: data
        persistentVolumeClaim:
          claimName: data-orders-main-1
      - emptyDir:
          medium: Memory
          sizeLimit: 5Mi
        name: strimzi-tmp
      - configMap:
          name: orders-main-1
        name: kafka-metrics-and-logging
      - emptyDir:
          medium: Memory
          sizeLimit: 1Ki
        name: ready-files
  - apiVersion: v1
    kind: Pod
    metadata:
      annotations:
        strimzi.io/clients-ca-cert-generation: '0'
        strimzi.io/cluster-ca-cert-generation: '0'
        strimzi.io/cluster-ca-key-generation: '0'
        strimzi.io/configuration-hash: adcb2573
        strimzi.io/kafka-version: 4.3.1
        strimzi.io/resource-revision: 97d170e1
        strimzi.io/revision: 536c96b6
        strimzi.io/server-cert-hash: 36f08d07c4c8ffaeb48cdef745dac54675a59cfe
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: strimzi-cluster-operator
        app.kubernetes.io/name: kafka
        app.kubernetes.io/part-of: strimzi-orders
        strimzi.io/broker-role: 'true'
        strimzi.io/cluster: orders
        strimzi.io/component-type: kafka
        strimzi.io/controller: strimzipodset
        strimzi.io/controller-name: orders-main
        strimzi.io/controller-role: 'true'
        strimzi.io/kind: Kafka
        strimzi.io/name: orders-kafka
        strimzi.io/pod-name: orders-main-2
        strimzi.io/pool-name: main
      name: orders-main-2
      namespace: scenario-strimzi
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - /opt/kafka/kafka_run.sh
        env:
        - name: KAFKA_JMX_EXPORTER_ENABLED
          value: 'false'
        - name: STRIMZI_KAFKA_GC_LOG_ENABLED
          value: 'false'
        - name: KAFKA_CLUSTER_NAME
          value: orders
        - name: KAFKA_HEAP_OPTS
          value: -Xms128m -Xmx384m
        - name: KAFKA_JVM_PERFORMANCE_OPTS
          value: -XX:TieredStopAtLevel=1 -XX:+UseSerialGC
        image: strimzi/kafka:1.2.0-kafka-4.3.1
        imagePullPolicy: IfNotPresent
        livenessProbe:
          exec:
            command:
            - /opt/kafka/kafka_liveness.sh
          initialDelaySeconds: 60
          timeoutSeconds: 15
        name: kafka
        ports:
        - containerPort: 8443
          name: tcp-kafkaagent
          protocol: TCP
        - containerPort: 9090
          name: tcp-ctrlplane
          protocol: TCP
        - containerPort: 9091
          name: tcp-replication
          protocol: TCP
        - containerPort: 9092
          name: tcp-clients
          protocol: TCP
        readinessProbe:
          exec:
            command:
            - /opt/kafka/kafka_readiness.sh
          initialDelaySeconds: 15
          timeoutSeconds: 5
        volumeMounts:
        - mountPath: /var/lib/kafka/data
          name: data
        - mountPath: /tmp
          name: strimzi-tmp
        - mountPath: /opt/kafka/custom-config/
          name: kafka-metrics-and-logging
        - mountPath: /var/opt/kafka
          name: ready-files
      hostname: orders-main-2
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext:
        fsGroup: 0
      serviceAccountName: orders-kafka
      subdomain: orders-kafka-brokers
      terminationGracePeriodSeconds: 30
      volumes:
      - name: data
        persistentVolumeClaim:
          claimName: data-orders-main-2
      - emptyDir:
          medium: Memory
          sizeLimit: 5Mi
        name: strimzi-tmp
      - configMap:
          name: orders-main-2
        name: kafka-metrics-and-logging
      - emptyDir:
          medium: Memory
          sizeLimit: 1Ki
        name: ready-files
  selector:
    matchLabels:
      strimzi.io/cluster: orders
      strimzi.io/kind: Kafka
      strimzi.io/name: orders-kafka
      strimzi.io/pool-name: main
status:
  currentPods: 3
  observedGeneration: 1
  pods: 3
  readyPods: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  annotations: {}
  creationTimestamp: '2027-01-09T02:25:32Z'
  generation: 1
  labels:
    strimzi.io/cluster: orders
  name: extra
  namespace: scenario-strimzi
  resourceVersion: '1250'
  uid: 203daf8a-cd62-41d2-bcf2-ee2af5cce852
spec:
  replicas: 0
  roles:
  - broker
  storage:
    class: scenario-strimzi
    deleteClaim: true
    size: 1Gi
    type: persistent-claim
status:
  clusterId: y7joYeRdTyyH8v0Cm5UHlA
  conditions: []
  labelSelector: strimzi.io/cluster=orders,strimzi.io/name=orders-kafka,strimzi.io/kind=Kafka,strimzi.io/pool-name=extra
  nodeIds: []
  observedGeneration: 1
  replicas: 0
  roles:
  - broker
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  annotations: {}
  creationTimestamp: '2027-01-09T02:25:32Z'
  generation: 1
  labels:
    strimzi.io/cluster: orders
  name: main
  namespace: scenario-strimzi
  resourceVersion: '1249'
  uid: c5645261-dfc0-44b2-97cb-10b71784e4a5
spec:
  replicas: 3
  roles:
  - controller
  - broker
  storage:
    class: scenario-strimzi
    deleteClaim: true
    size: 1Gi
    type: persistent-claim
status:
  clusterId: y7joYeRdTyyH8v0Cm5UHlA
  conditions: []
  labelSelector: strimzi.io/cluster=orders,strimzi.io/name=orders-kafka,strimzi.io/kind=Kafka,strimzi.io/pool-name=main
  nodeIds:
  - 0
  - 1
  - 2
  observedGeneration: 1
  replicas: 3
  roles:
  - controller
  - broker
---
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  annotations: {}
  creationTimestamp: '2027-01-09T02:25:32Z'
  generation: 1
  name: orders
  namespace: scenario-strimzi
  resourceVersion: '1424'
  uid: b6a218ed-5998-4b77-86b2-c65f0e5e8947
spec:
  kafka:
    config:
      default.replication.factor: 3
      min.insync.replicas: 2
      offsets.topic.replication.factor: 3
      transaction.state.log.min.isr: 2
      transaction.state.log.replication.factor: 3
    jvmOptions:
      -XX:
        TieredStopAtLevel: '1'
        UseSerialGC: 'true'
      -Xms: 128m
      -Xmx: 384m
    listeners:
    - name: plain
      port: 9092
      tls: false
      type: internal
    livenessProbe:
      initialDelaySeconds: 60
      timeoutSeconds: 15
status:
  clusterId: y7joYeRdTyyH8v0Cm5UHlA
  clusterSecurity:
    authentication:
      type: strimzi-mtls
    encryption:
      type: strimzi-tls
  conditions:
  - lastTransitionTime: '2027-01-09T02:31:57.143343060Z'
    status: 'True'
    type: Ready
  kafkaMetadataVersion: 4.3-IV0
  kafkaNodePools:
  - name: extra
  - name: main
  kafkaVersion: 4.3.1
  listeners:
  - addresses:
    - host: orders-kafka-bootstrap.scenario-strimzi.svc
      port: 9092
    bootstrapServers: orders-kafka-bootstrap.scenario-strimzi.svc:9092
    name: plain
  observedGeneration: 1
  operatorLastSuccessfulVersion: 1.2.0
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    firebreak.dev/database: none
  creationTimestamp: '2027-01-09T02:24:43Z'
  generation: 1
  name: client
  namespace: scenario-strimzi
  resourceVersion: '863'
  uid: ea9641eb-4fcd-4846-bcde-92648aceca1e
spec:
  containers:
  - command:
    - python3
    - /pods/kafka_client.py
    - write
    - orders-kafka-bootstrap:9092
    - '946148000'
    image: strimzi/kafka:1.2.0-kafka-4.3.1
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
    lastTransitionTime: '2027-01-09T02:24:44Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:24:43Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:24:44Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:24:44Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:24:43Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: strimzi/kafka:1.2.0-kafka-4.3.1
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
        startedAt: '2027-01-09T02:24:44Z'
    volumeMounts:
    - mountPath: /pods
      name: pods
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.8
  qosClass: Burstable
  startTime: '2027-01-09T02:24:43Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    strimzi.io/clients-ca-cert-generation: '0'
    strimzi.io/cluster-ca-cert-generation: '0'
    strimzi.io/cluster-ca-key-generation: '0'
    strimzi.io/configuration-hash: 9065aaf0
    strimzi.io/kafka-version: 4.3.1
    strimzi.io/resource-revision: 97d170e1
    strimzi.io/revision: 500e011d
    strimzi.io/server-cert-hash: 3b11742250dbbb1468ae9953c4fb1bf10c6b764e
  creationTimestamp: '2027-01-09T02:30:24Z'
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: strimzi-cluster-operator
    app.kubernetes.io/name: kafka
    app.kubernetes.io/part-of: strimzi-orders
    strimzi.io/broker-role: 'true'
    strimzi.io/cluster: orders
    strimzi.io/component-type: kafka
    strimzi.io/controller: strimzipodset
    strimzi.io/controller-name: orders-main
    strimzi.io/controller-role: 'true'
    strimzi.io/kind: Kafka
    strimzi.io/name: orders-kafka
    strimzi.io/pod-name: orders-main-0
    strimzi.io/pool-name: main
  name: orders-main-0
  namespace: scenario-strimzi
  ownerReferences:
  - apiVersion: core.strimzi.io/v1
    blockOwnerDeletion: true
    controller: true
    kind: StrimziPodSet
    name: orders-main
    uid: 2ae2957b-b855-4ec2-98b8-f1320ce445ec
  resourceVersion: '1411'
  uid: 90eaf63a-40ff-44f1-9569-aa7ff59d53ca
spec:
  automountServiceAccountToken: false
  containers:
  - args:
    - /opt/kafka/kafka_run.sh
    env:
    - name: KAFKA_JMX_EXPORTER_ENABLED
      value: 'false'
    - name: STRIMZI_KAFKA_GC_LOG_ENABLED
      value: 'false'
    - name: KAFKA_CLUSTER_NAME
      value: orders
    - name: KAFKA_HEAP_OPTS
      value: -Xms128m -Xmx384m
    - name: KAFKA_JVM_PERFORMANCE_OPTS
      value: -XX:TieredStopAtLevel=1 -XX:+UseSerialGC
    image: strimzi/kafka:1.2.0-kafka-4.3.1
    imagePullPolicy: IfNotPresent
    livenessProbe:
      exec:
        command:
        - /opt/kafka/kafka_liveness.sh
      failureThreshold: 3
      initialDelaySeconds: 60
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 15
    name: kafka
    ports:
    - containerPort: 8443
      name: tcp-kafkaagent
      protocol: TCP
    - containerPort: 9090
      name: tcp-ctrlplane
      protocol: TCP
    - containerPort: 9091
      name: tcp-replication
      protocol: TCP
    - containerPort: 9092
      name: tcp-clients
      protocol: TCP
    readinessProbe:
      exec:
        command:
        - /opt/kafka/kafka_readiness.sh
      failureThreshold: 3
      initialDelaySeconds: 15
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/lib/kafka/data
      name: data
    - mountPath: /tmp
      name: strimzi-tmp
    - mountPath: /opt/kafka/custom-config/
      name: kafka-metrics-and-logging
    - mountPath: /var/opt/kafka
      name: ready-files
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: orders-main-0
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext:
    fsGroup: 0
  serviceAccount: orders-kafka
  serviceAccountName: orders-kafka
  subdomain: orders-kafka-brokers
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
  - name: data
    persistentVolumeClaim:
      claimName: data-orders-main-0
  - emptyDir:
      medium: Memory
      sizeLimit: 5Mi
    name: strimzi-tmp
  - configMap:
      defaultMode: 420
      name: orders-main-0
    name: kafka-metrics-and-logging
  - emptyDir:
      medium: Memory
      sizeLimit: 1Ki
    name: ready-files
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:30:28Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:30:24Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:31:50Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:31:50Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:30:24Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: strimzi/kafka:1.2.0-kafka-4.3.1
    lastState: {}
    name: kafka
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-09T02:30:27Z'
    volumeMounts:
    - mountPath: /var/lib/kafka/data
      name: data
    - mountPath: /tmp
      name: strimzi-tmp
    - mountPath: /opt/kafka/custom-config/
      name: kafka-metrics-and-logging
    - mountPath: /var/opt/kafka
      name: ready-files
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.9
  qosClass: BestEffort
  startTime: '2027-01-09T02:30:24Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    strimzi.io/clients-ca-cert-generation: '0'
    strimzi.io/cluster-ca-cert-generation: '0'
    strimzi.io/cluster-ca-key-generation: '0'
    strimzi.io/configuration-hash: 6f182fea
    strimzi.io/kafka-version: 4.3.1
    strimzi.io/resource-revision: 97d170e1
    strimzi.io/revision: 24079c41
    strimzi.io/server-cert-hash: b3e97a8619184ecc1cc045cf60d5484fca29940e
  creationTimestamp: '2027-01-09T02:30:24Z'
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: strimzi-cluster-operator
    app.kubernetes.io/name: kafka
    app.kubernetes.io/part-of: strimzi-orders
    strimzi.io/broker-role: 'true'
    strimzi.io/cluster: orders
    strimzi.io/component-type: kafka
    strimzi.io/controller: strimzipodset
    strimzi.io/controller-name: orders-main
    strimzi.io/controller-role: 'true'
    strimzi.io/kind: Kafka
    strimzi.io/name: orders-kafka
    strimzi.io/pod-name: orders-main-1
    strimzi.io/pool-name: main
  name: orders-main-1
  namespace: scenario-strimzi
  ownerReferences:
  - apiVersion: core.strimzi.io/v1
    blockOwnerDeletion: true
    controller: true
    kind: StrimziPodSet
    name: orders-main
    uid: 2ae2957b-b855-4ec2-98b8-f1320ce445ec
  resourceVersion: '1406'
  uid: f52c74f4-72f1-4c41-a1b4-e36cffaf111f
spec:
  automountServiceAccountToken: false
  containers:
  - args:
    - /opt/kafka/kafka_run.sh
    env:
    - name: KAFKA_JMX_EXPORTER_ENABLED
      value: 'false'
    - name: STRIMZI_KAFKA_GC_LOG_ENABLED
      value: 'false'
    - name: KAFKA_CLUSTER_NAME
      value: orders
    - name: KAFKA_HEAP_OPTS
      value: -Xms128m -Xmx384m
    - name: KAFKA_JVM_PERFORMANCE_OPTS
      value: -XX:TieredStopAtLevel=1 -XX:+UseSerialGC
    image: strimzi/kafka:1.2.0-kafka-4.3.1
    imagePullPolicy: IfNotPresent
    livenessProbe:
      exec:
        command:
        - /opt/kafka/kafka_liveness.sh
      failureThreshold: 3
      initialDelaySeconds: 60
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 15
    name: kafka
    ports:
    - containerPort: 8443
      name: tcp-kafkaagent
      protocol: TCP
    - containerPort: 9090
      name: tcp-ctrlplane
      protocol: TCP
    - containerPort: 9091
      name: tcp-replication
      protocol: TCP
    - containerPort: 9092
      name: tcp-clients
      protocol: TCP
    readinessProbe:
      exec:
        command:
        - /opt/kafka/kafka_readiness.sh
      failureThreshold: 3
      initialDelaySeconds: 15
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/lib/kafka/data
      name: data
    - mountPath: /tmp
      name: strimzi-tmp
    - mountPath: /opt/kafka/custom-config/
      name: kafka-metrics-and-logging
    - mountPath: /var/opt/kafka
      name: ready-files
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: orders-main-1
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext:
    fsGroup: 0
  serviceAccount: orders-kafka
  serviceAccountName: orders-kafka
  subdomain: orders-kafka-brokers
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
  - name: data
    persistentVolumeClaim:
      claimName: data-orders-main-1
  - emptyDir:
      medium: Memory
      sizeLimit: 5Mi
    name: strimzi-tmp
  - configMap:
      defaultMode: 420
      name: orders-main-1
    name: kafka-metrics-and-logging
  - emptyDir:
      medium: Memory
      sizeLimit: 1Ki
    name: ready-files
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:30:28Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:30:24Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:31:50Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:31:50Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:30:24Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: strimzi/kafka:1.2.0-kafka-4.3.1
    lastState: {}
    name: kafka
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-09T02:30:27Z'
    volumeMounts:
    - mountPath: /var/lib/kafka/data
      name: data
    - mountPath: /tmp
      name: strimzi-tmp
    - mountPath: /opt/kafka/custom-config/
      name: kafka-metrics-and-logging
    - mountPath: /var/opt/kafka
      name: ready-files
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.10
  qosClass: BestEffort
  startTime: '2027-01-09T02:30:24Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    strimzi.io/clients-ca-cert-generation: '0'
    strimzi.io/cluster-ca-cert-generation: '0'
    strimzi.io/cluster-ca-key-generation: '0'
    strimzi.io/configuration-hash: adcb2573
    strimzi.io/kafka-version: 4.3.1
    strimzi.io/resource-revision: 97d170e1
    strimzi.io/revision: 536c96b6
    strimzi.io/server-cert-hash: 36f08d07c4c8ffaeb48cdef745dac54675a59cfe
  creationTimestamp: '2027-01-09T02:30:24Z'
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: strimzi-cluster-operator
    app.kubernetes.io/name: kafka
    app.kubernetes.io/part-of: strimzi-orders
    strimzi.io/broker-role: 'true'
    strimzi.io/cluster: orders
    strimzi.io/component-type: kafka
    strimzi.io/controller: strimzipodset
    strimzi.io/controller-name: orders-main
    strimzi.io/controller-role: 'true'
    strimzi.io/kind: Kafka
    strimzi.io/name: orders-kafka
    strimzi.io/pod-name: orders-main-2
    strimzi.io/pool-name: main
  name: orders-main-2
  namespace: scenario-strimzi
  ownerReferences:
  - apiVersion: core.strimzi.io/v1
    blockOwnerDeletion: true
    controller: true
    kind: StrimziPodSet
    name: orders-main
    uid: 2ae2957b-b855-4ec2-98b8-f1320ce445ec
  resourceVersion: '1399'
  uid: 02f1c2a3-8637-424e-80ed-7556189814a8
spec:
  automountServiceAccountToken: false
  containers:
  - args:
    - /opt/kafka/kafka_run.sh
    env:
    - name: KAFKA_JMX_EXPORTER_ENABLED
      value: 'false'
    - name: STRIMZI_KAFKA_GC_LOG_ENABLED
      value: 'false'
    - name: KAFKA_CLUSTER_NAME
      value: orders
    - name: KAFKA_HEAP_OPTS
      value: -Xms128m -Xmx384m
    - name: KAFKA_JVM_PERFORMANCE_OPTS
      value: -XX:TieredStopAtLevel=1 -XX:+UseSerialGC
    image: strimzi/kafka:1.2.0-kafka-4.3.1
    imagePullPolicy: IfNotPresent
    livenessProbe:
      exec:
        command:
        - /opt/kafka/kafka_liveness.sh
      failureThreshold: 3
      initialDelaySeconds: 60
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 15
    name: kafka
    ports:
    - containerPort: 8443
      name: tcp-kafkaagent
      protocol: TCP
    - containerPort: 9090
      name: tcp-ctrlplane
      protocol: TCP
    - containerPort: 9091
      name: tcp-replication
      protocol: TCP
    - containerPort: 9092
      name: tcp-clients
      protocol: TCP
    readinessProbe:
      exec:
        command:
        - /opt/kafka/kafka_readiness.sh
      failureThreshold: 3
      initialDelaySeconds: 15
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/lib/kafka/data
      name: data
    - mountPath: /tmp
      name: strimzi-tmp
    - mountPath: /opt/kafka/custom-config/
      name: kafka-metrics-and-logging
    - mountPath: /var/opt/kafka
      name: ready-files
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: orders-main-2
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext:
    fsGroup: 0
  serviceAccount: orders-kafka
  serviceAccountName: orders-kafka
  subdomain: orders-kafka-brokers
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
  - name: data
    persistentVolumeClaim:
      claimName: data-orders-main-2
  - emptyDir:
      medium: Memory
      sizeLimit: 5Mi
    name: strimzi-tmp
  - configMap:
      defaultMode: 420
      name: orders-main-2
    name: kafka-metrics-and-logging
  - emptyDir:
      medium: Memory
      sizeLimit: 1Ki
    name: ready-files
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:30:28Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:30:25Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:31:49Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:31:49Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:30:25Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: strimzi/kafka:1.2.0-kafka-4.3.1
    lastState: {}
    name: kafka
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-09T02:30:27Z'
    volumeMounts:
    - mountPath: /var/lib/kafka/data
      name: data
    - mountPath: /tmp
      name: strimzi-tmp
    - mountPath: /opt/kafka/custom-config/
      name: kafka-metrics-and-logging
    - mountPath: /var/opt/kafka
      name: ready-files
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.11
  qosClass: BestEffort
  startTime: '2027-01-09T02:30:25Z'
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    firebreak.dev/rebound: 'true'
    firebreak.dev/undeleted-from: 0379925c-577b-4af7-9356-75df8ab922fd
    pv.kubernetes.io/bind-completed: 'yes'
    strimzi.io/delete-claim: 'true'
  creationTimestamp: '2027-01-09T02:25:27Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: strimzi-cluster-operator
    app.kubernetes.io/name: kafka
    app.kubernetes.io/part-of: strimzi-orders
    firebreak.dev/volume-created: '1799461392'
    strimzi.io/cluster: orders
    strimzi.io/component-type: kafka
    strimzi.io/kind: Kafka
    strimzi.io/name: orders-kafka
    strimzi.io/pool-name: main
  name: data-orders-main-0
  namespace: scenario-strimzi
  ownerReferences:
  - apiVersion: kafka.strimzi.io/v1
    blockOwnerDeletion: true
    controller: false
    kind: KafkaNodePool
    name: main
    uid: c5645261-dfc0-44b2-97cb-10b71784e4a5
  resourceVersion: '1243'
  uid: df9f01eb-2d1f-42fb-89fc-25fa209b1ee8
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-strimzi
  volumeMode: Filesystem
  volumeName: scenario-strimzi-1799461391-7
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
    firebreak.dev/undeleted-from: 0379925c-577b-4af7-9356-75df8ab922fd
    pv.kubernetes.io/bind-completed: 'yes'
    strimzi.io/delete-claim: 'true'
  creationTimestamp: '2027-01-09T02:25:28Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: strimzi-cluster-operator
    app.kubernetes.io/name: kafka
    app.kubernetes.io/part-of: strimzi-orders
    firebreak.dev/volume-created: '1799461392'
    strimzi.io/cluster: orders
    strimzi.io/component-type: kafka
    strimzi.io/kind: Kafka
    strimzi.io/name: orders-kafka
    strimzi.io/pool-name: main
  name: data-orders-main-1
  namespace: scenario-strimzi
  ownerReferences:
  - apiVersion: kafka.strimzi.io/v1
    blockOwnerDeletion: true
    controller: false
    kind: KafkaNodePool
    name: main
    uid: c5645261-dfc0-44b2-97cb-10b71784e4a5
  resourceVersion: '1245'
  uid: 3a2cac6a-39f9-4efe-9bb2-b832018bbadf
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-strimzi
  volumeMode: Filesystem
  volumeName: scenario-strimzi-1799461391-0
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
    firebreak.dev/undeleted-from: 0379925c-577b-4af7-9356-75df8ab922fd
    pv.kubernetes.io/bind-completed: 'yes'
    strimzi.io/delete-claim: 'true'
  creationTimestamp: '2027-01-09T02:25:29Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: strimzi-cluster-operator
    app.kubernetes.io/name: kafka
    app.kubernetes.io/part-of: strimzi-orders
    firebreak.dev/volume-created: '1799461392'
    strimzi.io/cluster: orders
    strimzi.io/component-type: kafka
    strimzi.io/kind: Kafka
    strimzi.io/name: orders-kafka
    strimzi.io/pool-name: main
  name: data-orders-main-2
  namespace: scenario-strimzi
  ownerReferences:
  - apiVersion: kafka.strimzi.io/v1
    blockOwnerDeletion: true
    controller: false
    kind: KafkaNodePool
    name: main
    uid: c5645261-dfc0-44b2-97cb-10b71784e4a5
  resourceVersion: '1244'
  uid: c24e9145-1ff2-4785-b7d9-f14f3fb289e8
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-strimzi
  volumeMode: Filesystem
  volumeName: scenario-strimzi-1799461391-12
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
    strimzi.io/discovery: "[ {\n  \"port\" : 9092,\n  \"tls\" : false,\n  \"protocol\" : \"kafka\",\n  \"auth\" : \"none\"\n} ]"
  creationTimestamp: '2027-01-09T02:30:22Z'
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: strimzi-cluster-operator
    app.kubernetes.io/name: kafka
    app.kubernetes.io/part-of: strimzi-orders
    strimzi.io/cluster: orders
    strimzi.io/component-type: kafka
    strimzi.io/discovery: 'true'
    strimzi.io/kind: Kafka
    strimzi.io/name: orders-kafka
  name: orders-kafka-bootstrap
  namespace: scenario-strimzi
  ownerReferences:
  - apiVersion: kafka.strimzi.io/v1
    blockOwnerDeletion: true
    controller: false
    kind: Kafka
    name: orders
    uid: b6a218ed-5998-4b77-86b2-c65f0e5e8947
  resourceVersion: '1253'
  uid: 47f24bd6-4fcf-4e4c-ac52-a96464f794a0
spec:
  clusterIP: 10.96.0.136
  clusterIPs:
  - 10.96.0.136
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: tcp-replication
    port: 9091
    protocol: TCP
    targetPort: tcp-replication
  - name: tcp-clients
    port: 9092
    protocol: TCP
    targetPort: tcp-clients
  selector:
    strimzi.io/broker-role: 'true'
    strimzi.io/cluster: orders
    strimzi.io/kind: Kafka
    strimzi.io/name: orders-kafka
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: '2027-01-09T02:30:22Z'
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: strimzi-cluster-operator
    app.kubernetes.io/name: kafka
    app.kubernetes.io/part-of: strimzi-orders
    strimzi.io/cluster: orders
    strimzi.io/component-type: kafka
    strimzi.io/kind: Kafka
    strimzi.io/name: orders-kafka
  name: orders-kafka-brokers
  namespace: scenario-strimzi
  ownerReferences:
  - apiVersion: kafka.strimzi.io/v1
    blockOwnerDeletion: true
    controller: false
    kind: Kafka
    name: orders
    uid: b6a218ed-5998-4b77-86b2-c65f0e5e8947
  resourceVersion: '1251'
  uid: 6ce9957b-f3a5-4f82-ac76-fbb0fbca0f3b
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: tcp-ctrlplane
    port: 9090
    protocol: TCP
    targetPort: tcp-ctrlplane
  - name: tcp-replication
    port: 9091
    protocol: TCP
    targetPort: tcp-replication
  - name: tcp-kafkaagent
    port: 8443
    protocol: TCP
    targetPort: tcp-kafkaagent
  - name: tcp-clients
    port: 9092
    protocol: TCP
    targetPort: tcp-clients
  publishNotReadyAddresses: true
  selector:
    strimzi.io/cluster: orders
    strimzi.io/kind: Kafka
    strimzi.io/name: orders-kafka
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  creationTimestamp: '2027-01-09T02:30:24Z'
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: strimzi-cluster-operator
    app.kubernetes.io/name: kafka
    app.kubernetes.io/part-of: strimzi-orders
    strimzi.io/cluster: orders
    strimzi.io/component-type: kafka
    strimzi.io/kind: Kafka
    strimzi.io/name: orders-kafka
  name: orders-kafka
  namespace: scenario-strimzi
  ownerReferences:
  - apiVersion: kafka.strimzi.io/v1
    blockOwnerDeletion: true
    controller: false
    kind: Kafka
    name: orders
    uid: b6a218ed-5998-4b77-86b2-c65f0e5e8947
  resourceVersion: '1413'
  uid: 28d58cd0-d07e-4252-8701-d56799d0f90e
spec:
  minAvailable: 2
  selector:
    matchLabels:
      strimzi.io/cluster: orders
      strimzi.io/kind: Kafka
      strimzi.io/name: orders-kafka
status:
  conditions:
  - lastTransitionTime: '2027-01-09T02:31:50Z'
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
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-09T02:30:24Z'
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: strimzi-cluster-operator
    app.kubernetes.io/name: kafka
    app.kubernetes.io/part-of: strimzi-orders
    strimzi.io/cluster: orders
    strimzi.io/component-type: kafka
    strimzi.io/kind: Kafka
    strimzi.io/name: orders-kafka
    strimzi.io/pod-name: orders-main-0
    strimzi.io/pool-name: main
  name: orders-main-0
  namespace: scenario-strimzi
  ownerReferences:
  - apiVersion: kafka.strimzi.io/v1
    blockOwnerDeletion: true
    controller: false
    kind: KafkaNodePool
    name: main
    uid: c5645261-dfc0-44b2-97cb-10b71784e4a5
  resourceVersion: '1263'
  uid: 039cfb5b-e534-4264-a7de-622cb5983ab7
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-09T02:30:24Z'
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: strimzi-cluster-operator
    app.kubernetes.io/name: kafka
    app.kubernetes.io/part-of: strimzi-orders
    strimzi.io/cluster: orders
    strimzi.io/component-type: kafka
    strimzi.io/kind: Kafka
    strimzi.io/name: orders-kafka
    strimzi.io/pod-name: orders-main-1
    strimzi.io/pool-name: main
  name: orders-main-1
  namespace: scenario-strimzi
  ownerReferences:
  - apiVersion: kafka.strimzi.io/v1
    blockOwnerDeletion: true
    controller: false
    kind: KafkaNodePool
    name: main
    uid: c5645261-dfc0-44b2-97cb-10b71784e4a5
  resourceVersion: '1262'
  uid: 2b3bbad3-3600-4151-9623-7bdc9e8947d6
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-09T02:30:24Z'
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: strimzi-cluster-operator
    app.kubernetes.io/name: kafka
    app.kubernetes.io/part-of: strimzi-orders
    strimzi.io/cluster: orders
    strimzi.io/component-type: kafka
    strimzi.io/kind: Kafka
    strimzi.io/name: orders-kafka
    strimzi.io/pod-name: orders-main-2
    strimzi.io/pool-name: main
  name: orders-main-2
  namespace: scenario-strimzi
  ownerReferences:
  - apiVersion: kafka.strimzi.io/v1
    blockOwnerDeletion: true
    controller: false
    kind: KafkaNodePool
    name: main
    uid: c5645261-dfc0-44b2-97cb-10b71784e4a5
  resourceVersion: '1264'
  uid: e100944b-c390-452f-b902-31bc46a907c2
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-09T02:31:50Z'
  creationTimestamp: '2027-01-09T02:30:22Z'
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: strimzi-cluster-operator
    app.kubernetes.io/name: kafka
    app.kubernetes.io/part-of: strimzi-orders
    endpoints.kubernetes.io/managed-by: endpoint-controller
    strimzi.io/cluster: orders
    strimzi.io/component-type: kafka
    strimzi.io/discovery: 'true'
    strimzi.io/kind: Kafka
    strimzi.io/name: orders-kafka
  name: orders-kafka-bootstrap
  namespace: scenario-strimzi
  resourceVersion: '1415'
  uid: d0bb24a2-f76e-4da9-8260-85104c4530fc
subsets:
- addresses:
  - ip: 10.244.0.10
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-main-1
      namespace: scenario-strimzi
      uid: f52c74f4-72f1-4c41-a1b4-e36cffaf111f
  - ip: 10.244.0.11
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-main-2
      namespace: scenario-strimzi
      uid: 02f1c2a3-8637-424e-80ed-7556189814a8
  - ip: 10.244.0.9
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-main-0
      namespace: scenario-strimzi
      uid: 90eaf63a-40ff-44f1-9569-aa7ff59d53ca
  ports:
  - name: tcp-clients
    port: 9092
    protocol: TCP
  - name: tcp-replication
    port: 9091
    protocol: TCP
---
apiVersion: v1
kind: Endpoints
metadata:
  creationTimestamp: '2027-01-09T02:30:22Z'
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: strimzi-cluster-operator
    app.kubernetes.io/name: kafka
    app.kubernetes.io/part-of: strimzi-orders
    endpoints.kubernetes.io/managed-by: endpoint-controller
    service.kubernetes.io/headless: ''
    strimzi.io/cluster: orders
    strimzi.io/component-type: kafka
    strimzi.io/kind: Kafka
    strimzi.io/name: orders-kafka
  name: orders-kafka-brokers
  namespace: scenario-strimzi
  resourceVersion: '1317'
  uid: 51ffdebd-3fe1-4bc3-89bf-5aa85d72b418
subsets:
- addresses:
  - hostname: orders-main-1
    ip: 10.244.0.10
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-main-1
      namespace: scenario-strimzi
      uid: f52c74f4-72f1-4c41-a1b4-e36cffaf111f
  - hostname: orders-main-2
    ip: 10.244.0.11
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-main-2
      namespace: scenario-strimzi
      uid: 02f1c2a3-8637-424e-80ed-7556189814a8
  - hostname: orders-main-0
    ip: 10.244.0.9
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-main-0
      namespace: scenario-strimzi
      uid: 90eaf63a-40ff-44f1-9569-aa7ff59d53ca
  ports:
  - name: tcp-kafkaagent
    port: 8443
    protocol: TCP
  - name: tcp-clients
    port: 9092
    protocol: TCP
  - name: tcp-ctrlplane
    port: 9090
    protocol: TCP
  - name: tcp-replication
    port: 9091
    protocol: TCP
