apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-08T17:56:31Z'
  labels:
    firebreak.dev/runs: enabled
    kubernetes.io/metadata.name: scenario-strimzi
  name: scenario-strimzi
  resourceVersion: '1396'
  uid: 6da082b6-14d8-4e05-8319-d4bca0e91d1f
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
  creationTimestamp: '2027-01-08T17:35:52Z'
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: node-0
    kubernetes.io/os: linux
  name: node-0
  resourceVersion: '3146'
  uid: 82b95cc1-9360-4205-889a-85a0b48f411e
spec: {}
status:
  conditions:
  - lastHeartbeatTime: '2027-01-08T18:18:14Z'
    lastTransitionTime: '2027-01-08T17:35:52Z'
    message: kubelet has sufficient memory available
    reason: KubeletHasSufficientMemory
    status: 'False'
    type: MemoryPressure
  - lastHeartbeatTime: '2027-01-08T18:18:14Z'
    lastTransitionTime: '2027-01-08T17:35:52Z'
    message: kubelet has no disk pressure
    reason: KubeletHasNoDiskPressure
    status: 'False'
    type: DiskPressure
  - lastHeartbeatTime: '2027-01-08T18:18:14Z'
    lastTransitionTime: '2027-01-08T17:35:52Z'
    message: kubelet has sufficient PID available
    reason: KubeletHasSufficientPID
    status: 'False'
    type: PIDPressure
  - lastHeartbeatTime: '2027-01-08T18:18:14Z'
    lastTransitionTime: '2027-01-08T17:35:52Z'
    message: kubelet is posting ready status
    reason: KubeletReady
    status: 'True'
    type: Ready
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  creationTimestamp: '2027-01-08T17:56:35Z'
  labels:
    scenario: scenario-strimzi
  name: scenario-strimzi
  resourceVersion: '1400'
  uid: 4da738f6-7c5d-41e9-a222-4ee659984212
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
  creationTimestamp: '2027-01-08T17:56:37Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-strimzi
  name: scenario-strimzi-1799430995-0
  resourceVersion: '1645'
  uid: af060d74-0701-4845-9adf-3ed5642baa4f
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
    resourceVersion: '1625'
    uid: 09380a3c-0d8a-4c88-b0e6-6e0329b9423e
  hostPath:
    path: /tmp/scenario-strimzi-1799430995-0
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
  lastPhaseTransitionTime: '2027-01-08T17:59:30Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:56:37Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-strimzi
  name: scenario-strimzi-1799430995-11
  resourceVersion: '1646'
  uid: 5a693119-4e45-425a-8006-eb2f8ae87e45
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
    resourceVersion: '1624'
    uid: e76aded5-adc3-488b-bf5b-b74b2d6d6233
  hostPath:
    path: /tmp/scenario-strimzi-1799430995-11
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
  lastPhaseTransitionTime: '2027-01-08T17:59:29Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:56:38Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-strimzi
  name: scenario-strimzi-1799430995-22
  resourceVersion: '1637'
  uid: e595da16-50c6-4375-b8b2-aeac416ba237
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
    resourceVersion: '1623'
    uid: ba1dbec6-f9ed-45ae-b4c1-8ab411dd9c08
  hostPath:
    path: /tmp/scenario-strimzi-1799430995-22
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
  lastPhaseTransitionTime: '2027-01-08T17:59:29Z'
  phase: Bound
---
apiVersion: core.strimzi.io/v1
kind: StrimziPodSet
metadata:
  annotations:
    strimzi.io/kafka-version: 4.3.1
    strimzi.io/storage: '{"type":"persistent-claim","size":"1Gi","class":"scenario-strimzi","deleteClaim":true}'
  creationTimestamp: '2027-01-08T17:59:34Z'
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
    uid: 80b887da-5ff6-4710-9ec2-a5a5abab0380
  resourceVersion: '1671'
  uid: 87fa4c29-59d4-4bda-aec2-b6a287411d71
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
  creationTimestamp: '2027-01-08T17:59:34Z'
  generation: 2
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
    uid: d25b5836-3f44-4dc4-bd5d-3a83626ad549
  resourceVersion: '3671'
  uid: 8257c0fa-ffa7-4f6f-9846-15a3cb49adfb
spec:
  pods:
  - apiVersion: v1
    kind: Pod
    metadata:
      annotations:
        restarted: '2027-01-08T18:20:13Z'
        strimzi.io/clients-ca-cert-generation: '0'
        strimzi.io/cluster-ca-cert-generation: '0'
        strimzi.io/cluster-ca-key-generation: '0'
        strimzi.io/configuration-hash: 9065aaf0
        strimzi.io/kafka-version: 4.3.1
        strimzi.io/resource-revision: 97d170e1
        strimzi.io/revision: bb35a75d
        strimzi.io/server-cert-hash: 4d9283329b2c5bcf091f21576672316336ee040c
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
        restarted: '2027-01-08T18:20:13Z'
        strimzi.io/clients-ca-cert-generation: '0'
        strimzi.io/cluster-ca-cert-generation: '0'
        strimzi.io/cluster-ca-key-generation: '0'
        strimzi.io/configuration-hash: 6f182fea
        strimzi.io/kafka-version: 4.3.1
        strimzi.io/resource-revision: 97d170e1
        strimzi.io/revision: 2a82a8a0
        strimzi.io/server-cert-hash: 52c818ca3536ee47f5af5ebf7ce66bf1db56722f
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
        restarted: '2027-01-08T18:20:13Z'
        strimzi.io/clients-ca-cert-generation: '0'
        strimzi.io/cluster-ca-cert-generation: '0'
        strimzi.io/cluster-ca-key-generation: '0'
        strimzi.io/configuration-hash: adcb2573
        strimzi.io/kafka-version: 4.3.1
        strimzi.io/resource-revision: 97d170e1
        strimzi.io/revision: db9badb9
        strimzi.io/server-cert-hash: 18ff56c0bcaa047bd01e781d7aaa54a5b28ee7da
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
  observedGeneration: 2
  pods: 3
  readyPods: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  annotations: {}
  creationTimestamp: '2027-01-08T17:56:40Z'
  generation: 1
  labels:
    strimzi.io/cluster: orders
  name: extra
  namespace: scenario-strimzi
  resourceVersion: '1644'
  uid: 80b887da-5ff6-4710-9ec2-a5a5abab0380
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
  clusterId: JIzGM7TuT6WNI3a_d11INQ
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
  creationTimestamp: '2027-01-08T17:56:40Z'
  generation: 1
  labels:
    strimzi.io/cluster: orders
  name: main
  namespace: scenario-strimzi
  resourceVersion: '1643'
  uid: d25b5836-3f44-4dc4-bd5d-3a83626ad549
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
  clusterId: JIzGM7TuT6WNI3a_d11INQ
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
  creationTimestamp: '2027-01-08T17:56:40Z'
  generation: 3
  name: orders
  namespace: scenario-strimzi
  resourceVersion: '3678'
  uid: e1a0445c-719d-4fd6-8918-2ccfc4a880ba
spec:
  kafka:
    config:
      default.replication.factor: 3
      log.retention.ms: 86400000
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
    template:
      pod:
        metadata:
          annotations:
            restarted: '2027-01-08T18:20:13Z'
status:
  clusterId: JIzGM7TuT6WNI3a_d11INQ
  clusterSecurity:
    authentication:
      type: strimzi-mtls
    encryption:
      type: strimzi-tls
  conditions:
  - lastTransitionTime: '2027-01-08T18:22:14.886750975Z'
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
  observedGeneration: 3
  operatorLastSuccessfulVersion: 1.2.0
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    firebreak.dev/database: none
  creationTimestamp: '2027-01-08T18:04:22Z'
  generation: 1
  name: client
  namespace: scenario-strimzi
  resourceVersion: '2060'
  uid: 816045f5-48ea-41ab-a67b-36478aa8c23e
spec:
  containers:
  - command:
    - python3
    - /pods/kafka_client.py
    - write
    - orders-kafka-bootstrap:9092
    - '943145500'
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
    lastTransitionTime: '2027-01-08T18:04:23Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:04:22Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:04:23Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:04:23Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:04:22Z'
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
        startedAt: '2027-01-08T18:04:23Z'
    volumeMounts:
    - mountPath: /pods
      name: pods
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.9
  qosClass: Burstable
  startTime: '2027-01-08T18:04:22Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    restarted: '2027-01-08T18:20:13Z'
    strimzi.io/clients-ca-cert-generation: '0'
    strimzi.io/cluster-ca-cert-generation: '0'
    strimzi.io/cluster-ca-key-generation: '0'
    strimzi.io/configuration-hash: 9065aaf0
    strimzi.io/kafka-version: 4.3.1
    strimzi.io/resource-revision: 97d170e1
    strimzi.io/revision: bb35a75d
    strimzi.io/server-cert-hash: 4d9283329b2c5bcf091f21576672316336ee040c
  creationTimestamp: '2027-01-08T18:21:37Z'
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
    uid: 8257c0fa-ffa7-4f6f-9846-15a3cb49adfb
  resourceVersion: '3666'
  uid: 6f2dc7c7-6584-4b7f-ac6d-66c258eeb807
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
    lastTransitionTime: '2027-01-08T18:21:39Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:21:37Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:22:11Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:22:11Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:21:37Z'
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
        startedAt: '2027-01-08T18:21:38Z'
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
  podIP: 10.244.0.17
  qosClass: BestEffort
  startTime: '2027-01-08T18:21:37Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    restarted: '2027-01-08T18:20:13Z'
    strimzi.io/clients-ca-cert-generation: '0'
    strimzi.io/cluster-ca-cert-generation: '0'
    strimzi.io/cluster-ca-key-generation: '0'
    strimzi.io/configuration-hash: 6f182fea
    strimzi.io/kafka-version: 4.3.1
    strimzi.io/resource-revision: 97d170e1
    strimzi.io/revision: 2a82a8a0
    strimzi.io/server-cert-hash: 52c818ca3536ee47f5af5ebf7ce66bf1db56722f
  creationTimestamp: '2027-01-08T18:20:21Z'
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
    uid: 8257c0fa-ffa7-4f6f-9846-15a3cb49adfb
  resourceVersion: '3486'
  uid: 889e1e7f-56b3-43ff-8689-97dc8eab2639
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
    lastTransitionTime: '2027-01-08T18:20:23Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:20:21Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:20:54Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:20:54Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:20:21Z'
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
        startedAt: '2027-01-08T18:20:22Z'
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
  podIP: 10.244.0.15
  qosClass: BestEffort
  startTime: '2027-01-08T18:20:21Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    restarted: '2027-01-08T18:20:13Z'
    strimzi.io/clients-ca-cert-generation: '0'
    strimzi.io/cluster-ca-cert-generation: '0'
    strimzi.io/cluster-ca-key-generation: '0'
    strimzi.io/configuration-hash: adcb2573
    strimzi.io/kafka-version: 4.3.1
    strimzi.io/resource-revision: 97d170e1
    strimzi.io/revision: db9badb9
    strimzi.io/server-cert-hash: 18ff56c0bcaa047bd01e781d7aaa54a5b28ee7da
  creationTimestamp: '2027-01-08T18:21:00Z'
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
    uid: 8257c0fa-ffa7-4f6f-9846-15a3cb49adfb
  resourceVersion: '3577'
  uid: ae8234a2-764b-4923-8e40-de4a32f35fbb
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
    lastTransitionTime: '2027-01-08T18:21:02Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:21:00Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:21:33Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:21:33Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:21:00Z'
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
        startedAt: '2027-01-08T18:21:01Z'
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
  podIP: 10.244.0.16
  qosClass: BestEffort
  startTime: '2027-01-08T18:21:00Z'
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    pv.kubernetes.io/bind-completed: 'yes'
    pv.kubernetes.io/bound-by-controller: 'yes'
    strimzi.io/delete-claim: 'true'
  creationTimestamp: '2027-01-08T17:59:29Z'
  finalizers:
  - kubernetes.io/pvc-protection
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
  name: data-orders-main-0
  namespace: scenario-strimzi
  ownerReferences:
  - apiVersion: kafka.strimzi.io/v1
    blockOwnerDeletion: true
    controller: false
    kind: KafkaNodePool
    name: main
    uid: d25b5836-3f44-4dc4-bd5d-3a83626ad549
  resourceVersion: '1629'
  uid: ba1dbec6-f9ed-45ae-b4c1-8ab411dd9c08
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-strimzi
  volumeMode: Filesystem
  volumeName: scenario-strimzi-1799430995-22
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
    strimzi.io/delete-claim: 'true'
  creationTimestamp: '2027-01-08T17:59:29Z'
  finalizers:
  - kubernetes.io/pvc-protection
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
  name: data-orders-main-1
  namespace: scenario-strimzi
  ownerReferences:
  - apiVersion: kafka.strimzi.io/v1
    blockOwnerDeletion: true
    controller: false
    kind: KafkaNodePool
    name: main
    uid: d25b5836-3f44-4dc4-bd5d-3a83626ad549
  resourceVersion: '1639'
  uid: 09380a3c-0d8a-4c88-b0e6-6e0329b9423e
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-strimzi
  volumeMode: Filesystem
  volumeName: scenario-strimzi-1799430995-0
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
    strimzi.io/delete-claim: 'true'
  creationTimestamp: '2027-01-08T17:59:29Z'
  finalizers:
  - kubernetes.io/pvc-protection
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
  name: data-orders-main-2
  namespace: scenario-strimzi
  ownerReferences:
  - apiVersion: kafka.strimzi.io/v1
    blockOwnerDeletion: true
    controller: false
    kind: KafkaNodePool
    name: main
    uid: d25b5836-3f44-4dc4-bd5d-3a83626ad549
  resourceVersion: '1634'
  uid: e76aded5-adc3-488b-bf5b-b74b2d6d6233
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-strimzi
  volumeMode: Filesystem
  volumeName: scenario-strimzi-1799430995-11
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
  creationTimestamp: '2027-01-08T17:59:31Z'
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
    uid: e1a0445c-719d-4fd6-8918-2ccfc4a880ba
  resourceVersion: '1651'
  uid: 1b6a665c-66c7-4b94-af84-505f09d65c0f
spec:
  clusterIP: 10.96.0.17
  clusterIPs:
  - 10.96.0.17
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
  creationTimestamp: '2027-01-08T17:59:31Z'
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
    uid: e1a0445c-719d-4fd6-8918-2ccfc4a880ba
  resourceVersion: '1650'
  uid: a12a5269-203f-4e56-8c45-c2aecb088538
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
  creationTimestamp: '2027-01-08T17:59:34Z'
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
    uid: e1a0445c-719d-4fd6-8918-2ccfc4a880ba
  resourceVersion: '3667'
  uid: 76128c64-7f82-4347-ac9d-2a67f0b8b576
spec:
  minAvailable: 2
  selector:
    matchLabels:
      strimzi.io/cluster: orders
      strimzi.io/kind: Kafka
      strimzi.io/name: orders-kafka
status:
  conditions:
  - lastTransitionTime: '2027-01-08T18:22:11Z'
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
  creationTimestamp: '2027-01-08T17:59:34Z'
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
    uid: d25b5836-3f44-4dc4-bd5d-3a83626ad549
  resourceVersion: '2485'
  uid: b985a87c-32ca-4746-a139-b99183da4c08
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T17:59:34Z'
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
    uid: d25b5836-3f44-4dc4-bd5d-3a83626ad549
  resourceVersion: '2484'
  uid: f2647d0f-721d-497e-9afe-0dcb20646def
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T17:59:34Z'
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
    uid: d25b5836-3f44-4dc4-bd5d-3a83626ad549
  resourceVersion: '2486'
  uid: 9467a2f9-b1aa-42cd-b717-eb45095540e4
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T18:22:11Z'
  creationTimestamp: '2027-01-08T17:59:31Z'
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
  resourceVersion: '3669'
  uid: e97aa675-29e9-4c6a-a91a-ba992fc1d84d
subsets:
- addresses:
  - ip: 10.244.0.15
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-main-1
      namespace: scenario-strimzi
      uid: 889e1e7f-56b3-43ff-8689-97dc8eab2639
  - ip: 10.244.0.16
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-main-2
      namespace: scenario-strimzi
      uid: ae8234a2-764b-4923-8e40-de4a32f35fbb
  - ip: 10.244.0.17
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-main-0
      namespace: scenario-strimzi
      uid: 6f2dc7c7-6584-4b7f-ac6d-66c258eeb807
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
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T18:21:37Z'
  creationTimestamp: '2027-01-08T17:59:31Z'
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
  resourceVersion: '3621'
  uid: 3219c423-5072-4f41-a15d-d23468ee8727
subsets:
- addresses:
  - hostname: orders-main-1
    ip: 10.244.0.15
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-main-1
      namespace: scenario-strimzi
      uid: 889e1e7f-56b3-43ff-8689-97dc8eab2639
  - hostname: orders-main-2
    ip: 10.244.0.16
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-main-2
      namespace: scenario-strimzi
      uid: ae8234a2-764b-4923-8e40-de4a32f35fbb
  - hostname: orders-main-0
    ip: 10.244.0.17
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-main-0
      namespace: scenario-strimzi
      uid: 6f2dc7c7-6584-4b7f-ac6d-66c258eeb807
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
