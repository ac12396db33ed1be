apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-08T22:09:02Z'
  labels:
    firebreak.dev/runs: enabled
    kubernetes.io/metadata.name: scenario-strimzi
  name: scenario-strimzi
  resourceVersion: '642'
  uid: fa45440e-f386-4af5-94c1-49c4fdd3a95b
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
  creationTimestamp: '2027-01-08T22:06:11Z'
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: node-0
    kubernetes.io/os: linux
  name: node-0
  resourceVersion: '1859'
  uid: eadfacd3-35e6-40d7-92e7-8d75bd044921
spec:
  taints:
  - effect: NoSchedule
    key: node.kubernetes.io/unschedulable
    timeAdded: '2027-01-08T22:24:21Z'
  unschedulable: true
status:
  conditions:
  - lastHeartbeatTime: '2027-01-08T22:24:03Z'
    lastTransitionTime: '2027-01-08T22:06:11Z'
    message: kubelet has sufficient memory available
    reason: KubeletHasSufficientMemory
    status: 'False'
    type: MemoryPressure
  - lastHeartbeatTime: '2027-01-08T22:24:03Z'
    lastTransitionTime: '2027-01-08T22:06:11Z'
    message: kubelet has no disk pressure
    reason: KubeletHasNoDiskPressure
    status: 'False'
    type: DiskPressure
  - lastHeartbeatTime: '2027-01-08T22:24:03Z'
    lastTransitionTime: '2027-01-08T22:06:11Z'
    message: kubelet has sufficient PID available
    reason: KubeletHasSufficientPID
    status: 'False'
    type: PIDPressure
  - lastHeartbeatTime: '2027-01-08T22:24:03Z'
    lastTransitionTime: '2027-01-08T22:06:11Z'
    message: kubelet is posting ready status
    reason: KubeletReady
    status: 'True'
    type: Ready
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  creationTimestamp: '2027-01-08T22:09:04Z'
  labels:
    scenario: scenario-strimzi
  name: scenario-strimzi
  resourceVersion: '647'
  uid: 1c16c9a7-1829-40c0-8c8a-46d5b63b206c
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
  creationTimestamp: '2027-01-08T22:09:06Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-strimzi
  name: scenario-strimzi-1799446145-0
  resourceVersion: '746'
  uid: 79d93798-6ca1-41a5-ae54-56686ed56a1d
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
    resourceVersion: '726'
    uid: 27c08d58-8907-4d59-a685-14d8dbf081eb
  hostPath:
    path: /tmp/scenario-strimzi-1799446145-0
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
  lastPhaseTransitionTime: '2027-01-08T22:09:29Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T22:09:07Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-strimzi
  name: scenario-strimzi-1799446145-13
  resourceVersion: '740'
  uid: 04e72359-8582-44b7-9d1d-c51c28787518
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
    resourceVersion: '724'
    uid: 661e5394-c705-4eb7-ade2-1a2fc82a93cb
  hostPath:
    path: /tmp/scenario-strimzi-1799446145-13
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
  lastPhaseTransitionTime: '2027-01-08T22:09:28Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T22:09:07Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-strimzi
  name: scenario-strimzi-1799446145-7
  resourceVersion: '747'
  uid: 57c92620-9159-4b52-8de2-b729ab7dae86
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
    resourceVersion: '725'
    uid: 048f2543-a2ef-48bb-abe5-2cb561c3d648
  hostPath:
    path: /tmp/scenario-strimzi-1799446145-7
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
  lastPhaseTransitionTime: '2027-01-08T22:09:28Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T22:09:07Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-strimzi
  name: scenario-strimzi-1799446145-8
  resourceVersion: '1788'
  uid: c6e7b572-9ebb-4308-bf02-d04597a8e7d1
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: data-orders-extra-3
    namespace: scenario-strimzi
    resourceVersion: '1638'
    uid: 8c558873-508c-40b9-8415-e25b275495cd
  hostPath:
    path: /tmp/scenario-strimzi-1799446145-8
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
  lastPhaseTransitionTime: '2027-01-08T22:22:56Z'
  phase: Released
---
apiVersion: core.strimzi.io/v1
kind: StrimziPodSet
metadata:
  annotations:
    strimzi.io/kafka-version: 4.3.1
    strimzi.io/storage: '{"type":"persistent-claim","size":"1Gi","class":"scenario-strimzi","deleteClaim":true}'
  creationTimestamp: '2027-01-08T22:09:38Z'
  generation: 3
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
    uid: 45fc51de-b50c-4a49-95c7-31c77217aa69
  resourceVersion: '1780'
  uid: d8cf1c53-cae3-42d7-99b0-5a5f11b9eef9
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
  observedGeneration: 3
  pods: 0
  readyPods: 0
---
apiVersion: core.strimzi.io/v1
kind: StrimziPodSet
metadata:
  annotations:
    strimzi.io/kafka-version: 4.3.1
    strimzi.io/storage: '{"type":"persistent-claim","size":"1Gi","class":"scenario-strimzi","deleteClaim":true}'
  creationTimestamp: '2027-01-08T22:09:38Z'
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
    uid: 954c4496-815f-4354-9429-d1ef889ba526
  resourceVersion: '1894'
  uid: 940c9cfb-45de-4a41-af21-9f28fa3fe2f9
spec:
  pods:
  - apiVersion: v1
    kind: Pod
    metadata:
      annotations:
        restarted: '2027-01-08T22:18:06Z'
        strimzi.io/clients-ca-cert-generation: '0'
        strimzi.io/cluster-ca-cert-generation: '0'
        strimzi.io/cluster-ca-key-generation: '0'
        strimzi.io/configuration-hash: 9065aaf0
        strimzi.io/kafka-version: 4.3.1
        strimzi.io/resource-revision: 97d170e1
        strimzi.io/revision: aaedf135
        strimzi.io/server-cert-hash: 209cae50b1b7b69275b8d666ef9f2c2539856d9a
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
        restarted: '2027-01-08T22:18:06Z'
        strimzi.io/clients-ca-cert-generation: '0'
        strimzi.io/cluster-ca-cert-generation: '0'
        strimzi.io/cluster-ca-key-generation: '0'
        strimzi.io/configuration-hash: 6f182fea
        strimzi.io/kafka-version: 4.3.1
        strimzi.io/resource-revision: 97d170e1
        strimzi.io/revision: cb44fc7b
        strimzi.io/server-cert-hash: f2e84124e421d9a52653de65244b3ee06133acd4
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
        restarted: '2027-01-08T22:18:06Z'
        strimzi.io/clients-ca-cert-generation: '0'
        strimzi.io/cluster-ca-cert-generation: '0'
        strimzi.io/cluster-ca-key-generation: '0'
        strimzi.io/configuration-hash: adcb2573
        strimzi.io/kafka-version: 4.3.1
        strimzi.io/resource-revision: 97d170e1
        strimzi.io/revision: 685cf5d2
        strimzi.io/server-cert-hash: fc13a5f2a64e6da9ae468ca8a6057a21741ed883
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
  readyPods: 2
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  annotations: {}
  creationTimestamp: '2027-01-08T22:09:10Z'
  generation: 3
  labels:
    strimzi.io/cluster: orders
  name: extra
  namespace: scenario-strimzi
  resourceVersion: '1752'
  uid: 45fc51de-b50c-4a49-95c7-31c77217aa69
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
  clusterId: XYqgoCf8T-S9C7gkzxiXDQ
  conditions: []
  labelSelector: strimzi.io/cluster=orders,strimzi.io/name=orders-kafka,strimzi.io/kind=Kafka,strimzi.io/pool-name=extra
  nodeIds: []
  observedGeneration: 3
  replicas: 0
  roles:
  - broker
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  annotations: {}
  creationTimestamp: '2027-01-08T22:09:10Z'
  generation: 1
  labels:
    strimzi.io/cluster: orders
  name: main
  namespace: scenario-strimzi
  resourceVersion: '748'
  uid: 954c4496-815f-4354-9429-d1ef889ba526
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
  clusterId: XYqgoCf8T-S9C7gkzxiXDQ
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
  creationTimestamp: '2027-01-08T22:09:10Z'
  generation: 3
  name: orders
  namespace: scenario-strimzi
  resourceVersion: '1605'
  uid: a3f3ddcf-8e8e-4851-ab65-e07604fe6dd4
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
            restarted: '2027-01-08T22:18:06Z'
status:
  clusterId: XYqgoCf8T-S9C7gkzxiXDQ
  clusterSecurity:
    authentication:
      type: strimzi-mtls
    encryption:
      type: strimzi-tls
  conditions:
  - lastTransitionTime: '2027-01-08T22:20:37.588762317Z'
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
  creationTimestamp: '2027-01-08T22:13:10Z'
  generation: 1
  name: client
  namespace: scenario-strimzi
  resourceVersion: '1059'
  uid: 0b9c5766-3366-455c-8a31-77f17922641a
spec:
  containers:
  - command:
    - python3
    - /pods/kafka_client.py
    - write
    - orders-kafka-bootstrap:9092
    - '944638700'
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
    lastTransitionTime: '2027-01-08T22:13:12Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T22:13:10Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T22:13:12Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T22:13:12Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T22:13:10Z'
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
        startedAt: '2027-01-08T22:13:12Z'
    volumeMounts:
    - mountPath: /pods
      name: pods
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.8
  qosClass: Burstable
  startTime: '2027-01-08T22:13:10Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    restarted: '2027-01-08T22:18:06Z'
    strimzi.io/clients-ca-cert-generation: '0'
    strimzi.io/cluster-ca-cert-generation: '0'
    strimzi.io/cluster-ca-key-generation: '0'
    strimzi.io/configuration-hash: 9065aaf0
    strimzi.io/kafka-version: 4.3.1
    strimzi.io/resource-revision: 97d170e1
    strimzi.io/revision: aaedf135
    strimzi.io/server-cert-hash: 209cae50b1b7b69275b8d666ef9f2c2539856d9a
  creationTimestamp: '2027-01-08T22:24:25Z'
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
    uid: 940c9cfb-45de-4a41-af21-9f28fa3fe2f9
  resourceVersion: '1892'
  uid: bae736ea-79ed-4877-91a1-30602af7873f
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
    lastTransitionTime: '2027-01-08T22:24:25Z'
    message: '0/1 nodes are available: 1 node(s) were unschedulable. no new claims to deallocate, preemption: 0/1 nodes are available: 1 Preemption is not helpful for scheduling.'
    observedGeneration: 1
    reason: Unschedulable
    status: 'False'
    type: PodScheduled
  phase: Pending
  qosClass: BestEffort
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    restarted: '2027-01-08T22:18:06Z'
    strimzi.io/clients-ca-cert-generation: '0'
    strimzi.io/cluster-ca-cert-generation: '0'
    strimzi.io/cluster-ca-key-generation: '0'
    strimzi.io/configuration-hash: 6f182fea
    strimzi.io/kafka-version: 4.3.1
    strimzi.io/resource-revision: 97d170e1
    strimzi.io/revision: cb44fc7b
    strimzi.io/server-cert-hash: f2e84124e421d9a52653de65244b3ee06133acd4
  creationTimestamp: '2027-01-08T22:19:47Z'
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
    uid: 940c9cfb-45de-4a41-af21-9f28fa3fe2f9
  resourceVersion: '1595'
  uid: c801e1c2-0ff6-400c-8f08-242976b53bbd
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
    lastTransitionTime: '2027-01-08T22:19:49Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T22:19:47Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T22:20:32Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T22:20:32Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T22:19:47Z'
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
        startedAt: '2027-01-08T22:19:49Z'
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
  podIP: 10.244.0.12
  qosClass: BestEffort
  startTime: '2027-01-08T22:19:47Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    restarted: '2027-01-08T22:18:06Z'
    strimzi.io/clients-ca-cert-generation: '0'
    strimzi.io/cluster-ca-cert-generation: '0'
    strimzi.io/cluster-ca-key-generation: '0'
    strimzi.io/configuration-hash: adcb2573
    strimzi.io/kafka-version: 4.3.1
    strimzi.io/resource-revision: 97d170e1
    strimzi.io/revision: 685cf5d2
    strimzi.io/server-cert-hash: fc13a5f2a64e6da9ae468ca8a6057a21741ed883
  creationTimestamp: '2027-01-08T22:18:56Z'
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
    uid: 940c9cfb-45de-4a41-af21-9f28fa3fe2f9
  resourceVersion: '1509'
  uid: 12144832-34a4-4732-b64a-d3a5a5a8320b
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
    lastTransitionTime: '2027-01-08T22:18:58Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T22:18:56Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T22:19:39Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T22:19:39Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T22:18:56Z'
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
        startedAt: '2027-01-08T22:18:57Z'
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
  startTime: '2027-01-08T22:18:56Z'
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    pv.kubernetes.io/bind-completed: 'yes'
    pv.kubernetes.io/bound-by-controller: 'yes'
    strimzi.io/delete-claim: 'true'
  creationTimestamp: '2027-01-08T22:09:28Z'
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
    uid: 954c4496-815f-4354-9429-d1ef889ba526
  resourceVersion: '730'
  uid: 661e5394-c705-4eb7-ade2-1a2fc82a93cb
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-strimzi
  volumeMode: Filesystem
  volumeName: scenario-strimzi-1799446145-13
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
  creationTimestamp: '2027-01-08T22:09:28Z'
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
    uid: 954c4496-815f-4354-9429-d1ef889ba526
  resourceVersion: '739'
  uid: 27c08d58-8907-4d59-a685-14d8dbf081eb
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-strimzi
  volumeMode: Filesystem
  volumeName: scenario-strimzi-1799446145-0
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
  creationTimestamp: '2027-01-08T22:09:28Z'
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
    uid: 954c4496-815f-4354-9429-d1ef889ba526
  resourceVersion: '734'
  uid: 048f2543-a2ef-48bb-abe5-2cb561c3d648
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-strimzi
  volumeMode: Filesystem
  volumeName: scenario-strimzi-1799446145-7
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
  creationTimestamp: '2027-01-08T22:09:31Z'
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
    uid: a3f3ddcf-8e8e-4851-ab65-e07604fe6dd4
  resourceVersion: '754'
  uid: 6046ba78-0bc9-422c-bcad-5ca5eede08f3
spec:
  clusterIP: 10.96.0.21
  clusterIPs:
  - 10.96.0.21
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
  creationTimestamp: '2027-01-08T22:09:31Z'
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
    uid: a3f3ddcf-8e8e-4851-ab65-e07604fe6dd4
  resourceVersion: '752'
  uid: e5babe68-42e7-422f-9b26-e8163c0b8925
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
  creationTimestamp: '2027-01-08T22:09:37Z'
  generation: 3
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
    uid: a3f3ddcf-8e8e-4851-ab65-e07604fe6dd4
  resourceVersion: '1890'
  uid: ccb186f8-e322-4492-901e-bb78552a2197
spec:
  minAvailable: 2
  selector:
    matchLabels:
      strimzi.io/cluster: orders
      strimzi.io/kind: Kafka
      strimzi.io/name: orders-kafka
status:
  conditions:
  - lastTransitionTime: '2027-01-08T22:24:21Z'
    message: ''
    observedGeneration: 3
    reason: InsufficientPods
    status: 'False'
    type: DisruptionAllowed
  currentHealthy: 2
  desiredHealthy: 2
  disruptionsAllowed: 0
  expectedPods: 3
  observedGeneration: 3
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T22:09:36Z'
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
    uid: 954c4496-815f-4354-9429-d1ef889ba526
  resourceVersion: '1272'
  uid: 75c5facf-5919-4693-be61-c8fed71ec87b
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T22:09:36Z'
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
    uid: 954c4496-815f-4354-9429-d1ef889ba526
  resourceVersion: '1273'
  uid: 9217db52-f6a8-457d-9359-d02f852d324b
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T22:09:36Z'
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
    uid: 954c4496-815f-4354-9429-d1ef889ba526
  resourceVersion: '1274'
  uid: 0ddccb6a-df1c-49ea-a02f-03cc9806b39a
---
apiVersion: v1
kind: Endpoints
metadata:
  creationTimestamp: '2027-01-08T22:09:31Z'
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
  resourceVersion: '1869'
  uid: 65c6a22b-e612-4ade-b5bf-e41403a3ee9b
subsets:
- addresses:
  - ip: 10.244.0.11
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-main-2
      namespace: scenario-strimzi
      uid: 12144832-34a4-4732-b64a-d3a5a5a8320b
  - ip: 10.244.0.12
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-main-1
      namespace: scenario-strimzi
      uid: c801e1c2-0ff6-400c-8f08-242976b53bbd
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
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T22:24:24Z'
  creationTimestamp: '2027-01-08T22:09:31Z'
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
  resourceVersion: '1881'
  uid: 1a8220e8-76c6-4aa2-9667-75c98f3fe62e
subsets:
- addresses:
  - hostname: orders-main-2
    ip: 10.244.0.11
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-main-2
      namespace: scenario-strimzi
      uid: 12144832-34a4-4732-b64a-d3a5a5a8320b
  - hostname: orders-main-1
    ip: 10.244.0.12
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-main-1
      namespace: scenario-strimzi
      uid: c801e1c2-0ff6-400c-8f08-242976b53bbd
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
