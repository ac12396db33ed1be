apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-08T17:10:33Z'
  labels:
    firebreak.dev/runs: enabled
    kubernetes.io/metadata.name: scenario-crunchy
  name: scenario-crunchy
  resourceVersion: '854'
  uid: a4f57ce4-869f-4254-9eb3-82cbb2f43df9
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
  resourceVersion: '15214'
  uid: 468ee8f5-723e-4935-b5e3-1868508728b7
spec: {}
status:
  conditions:
  - lastHeartbeatTime: '2027-01-08T17:59:03Z'
    lastTransitionTime: '2027-01-08T17:07:39Z'
    message: kubelet has sufficient memory available
    reason: KubeletHasSufficientMemory
    status: 'False'
    type: MemoryPressure
  - lastHeartbeatTime: '2027-01-08T17:59:03Z'
    lastTransitionTime: '2027-01-08T17:07:39Z'
    message: kubelet has no disk pressure
    reason: KubeletHasNoDiskPressure
    status: 'False'
    type: DiskPressure
  - lastHeartbeatTime: '2027-01-08T17:59:03Z'
    lastTransitionTime: '2027-01-08T17:07:39Z'
    message: kubelet has sufficient PID available
    reason: KubeletHasSufficientPID
    status: 'False'
    type: PIDPressure
  - lastHeartbeatTime: '2027-01-08T17:59:03Z'
    lastTransitionTime: '2027-01-08T17:07:39Z'
    message: kubelet is posting ready status
    reason: KubeletReady
    status: 'True'
    type: Ready
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  creationTimestamp: '2027-01-08T17:10:34Z'
  labels:
    scenario: scenario-crunchy
  name: scenario-crunchy
  resourceVersion: '858'
  uid: ecf5ef2d-5e4c-497c-b617-b25abeadc5c4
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
  creationTimestamp: '2027-01-08T17:10:34Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-crunchy
  name: scenario-crunchy-11
  resourceVersion: '7555'
  uid: 1fd6dfca-1c1e-4464-98ca-8e304f583d7f
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: orders-a-tftg-pgdata
    namespace: scenario-crunchy
    resourceVersion: '7538'
    uid: 0a4ff6ec-3f38-4d8a-8904-3ca75a714667
  hostPath:
    path: /tmp/scenario-crunchy-11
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
  storageClassName: scenario-crunchy
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T17:38:09Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:10:35Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-crunchy
  name: scenario-crunchy-13
  resourceVersion: '6625'
  uid: 48af4ec1-964e-4229-8273-f321c1f693bf
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: orders-a-5d7v-pgdata
    namespace: scenario-crunchy
    resourceVersion: '6623'
    uid: dea2657f-82c6-48e1-a69d-69143cbe7c82
  hostPath:
    path: /tmp/scenario-crunchy-13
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
  storageClassName: scenario-crunchy
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T17:35:07Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:10:35Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-crunchy
  name: scenario-crunchy-20
  resourceVersion: '6316'
  uid: 57cd8225-3d06-47b0-b1ef-4ec3046cb8a2
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: orders-a-4pdv-pgdata
    namespace: scenario-crunchy
    resourceVersion: '1439'
    uid: 9ba2343a-1245-4e7c-986d-361b775f99fe
  hostPath:
    path: /tmp/scenario-crunchy-20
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
  storageClassName: scenario-crunchy
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T17:34:34Z'
  phase: Released
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:10:35Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-crunchy
  name: scenario-crunchy-22
  resourceVersion: '5463'
  uid: 376468f8-7cdf-4f9c-a37a-e5ac1d9a5215
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: orders-a-rmhm-pgdata
    namespace: scenario-crunchy
    resourceVersion: '5175'
    uid: 06b23497-d49e-48f4-9d62-729f5d6a8d7a
  hostPath:
    path: /tmp/scenario-crunchy-22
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
  storageClassName: scenario-crunchy
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T17:30:20Z'
  phase: Released
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:10:34Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-crunchy
  name: scenario-crunchy-6
  resourceVersion: '6312'
  uid: 0ab00d58-b286-49b6-8f4f-738755aaf8c4
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: orders-a-dxk4-pgdata
    namespace: scenario-crunchy
    resourceVersion: '1460'
    uid: 3dfb32ed-1078-4c61-8f1c-3f3c4f91d1b5
  hostPath:
    path: /tmp/scenario-crunchy-6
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
  storageClassName: scenario-crunchy
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T17:34:34Z'
  phase: Released
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:10:34Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-crunchy
  name: scenario-crunchy-8
  resourceVersion: '7514'
  uid: d2e68b82-19e2-4b71-9327-90fe72fdf856
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: orders-a-qg8g-pgdata
    namespace: scenario-crunchy
    resourceVersion: '7509'
    uid: a5662481-4f9c-4cf1-a535-c933b7aa3f15
  hostPath:
    path: /tmp/scenario-crunchy-8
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
  storageClassName: scenario-crunchy
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T17:38:07Z'
  phase: Bound
---
apiVersion: postgres-operator.crunchydata.com/v1
kind: PostgresCluster
metadata:
  annotations:
    firebreak.dev/backup-injected: '{"added":["/spec/backups"],"copiedStamp":"20270108-7d513508","generation":1,"policy":"scenario-crunchy","spec":{"backups":{"pgbackrest":{"configuration":[{"secret":{"name":"backup-credentials"}}],"global":{"repo1-path":"/scenario-crunchy/orders/20270108-e06845fb","repo1-retention-full":"7","repo1-retention-full-type":"count","repo1-s3-uri-style":"path","repo1-s3-verify-tls":"n"},"repos":[{"name":"repo1","s3":{"bucket":"backups","endpoint":"s3.s3.svc.cluster.local:8443","region":"us-east-1"},"schedules":{"full":"0 5 * * *"}}]}}},"stamp":"20270108-e06845fb"}'
    firebreak.dev/undeleted-from: e944ddb5-7868-4c74-8e27-3109431f0708
    postgres-operator.crunchydata.com/trigger-switchover: '1799431187.7858944'
  creationTimestamp: '2027-01-08T17:35:08Z'
  finalizers:
  - postgres-operator.crunchydata.com/finalizer
  generation: 3
  name: orders
  namespace: scenario-crunchy
  resourceVersion: '15490'
  uid: 12965230-2ac1-494b-9e78-3b2d6d1b20f3
spec:
  backups:
    pgbackrest:
      configuration:
      - secret:
          name: backup-credentials
      global:
        repo1-path: /scenario-crunchy/orders/20270108-e06845fb
        repo1-retention-full: '7'
        repo1-retention-full-type: count
        repo1-s3-uri-style: path
        repo1-s3-verify-tls: n
      repos:
      - name: repo1
        s3:
          bucket: backups
          endpoint: s3.s3.svc.cluster.local:8443
          region: us-east-1
        schedules:
          full: 0 5 * * *
  instances:
  - dataVolumeClaimSpec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 1Gi
      storageClassName: scenario-crunchy
    name: a
    replicas: 3
    resources:
      requests:
        cpu: 110m
  patroni:
    leaderLeaseDurationSeconds: 30
    port: 8008
    switchover:
      enabled: true
      targetInstance: orders-a-5d7v
      type: Switchover
    syncPeriodSeconds: 10
  port: 5432
  postgresVersion: 15
status:
  conditions:
  - lastTransitionTime: '2027-01-08T17:38:00Z'
    message: pgBackRest replica create repo is ready for backups
    observedGeneration: 3
    reason: StanzaCreated
    status: 'True'
    type: PGBackRestReplicaRepoReady
  - lastTransitionTime: '2027-01-08T17:41:02Z'
    message: pgBackRest replica creation is now possible
    observedGeneration: 3
    reason: RepoBackupComplete
    status: 'True'
    type: PGBackRestReplicaCreate
  databaseRevision: 78f67f887c
  instances:
  - name: a
    readyReplicas: 3
    replicas: 3
    updatedReplicas: 3
  monitoring:
    exporterConfiguration: 559c4c97d6
  observedGeneration: 3
  patroni:
    switchover: '1799431187.7858944'
    systemIdentifier: '7728485662182330460'
  pgbackrest:
    repos:
    - name: repo1
      replicaCreateBackupComplete: true
      repoOptionsHash: 5ccb7b44b8
      stanzaCreated: true
  postgresVersion: 0
  proxy:
    pgBouncer:
      postgresRevision: 69689f784f
  usersRevision: 7c7564f69b
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  creationTimestamp: '2027-01-08T17:37:29Z'
  generation: 1
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-5d7v
    postgres-operator.crunchydata.com/instance-set: a
  name: orders-a-5d7v
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 12965230-2ac1-494b-9e78-3b2d6d1b20f3
  resourceVersion: '8857'
  uid: c110a685-8cbd-429c-aa9b-6c19da527708
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  podManagementPolicy: OrderedReady
  replicas: 1
  revisionHistoryLimit: 0
  selector:
    matchLabels:
      postgres-operator.crunchydata.com/cluster: orders
      postgres-operator.crunchydata.com/instance: orders-a-5d7v
      postgres-operator.crunchydata.com/instance-set: a
  serviceName: orders-pods
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: database
      labels:
        postgres-operator.crunchydata.com/cluster: orders
        postgres-operator.crunchydata.com/data: postgres
        postgres-operator.crunchydata.com/instance: orders-a-5d7v
        postgres-operator.crunchydata.com/instance-set: a
        postgres-operator.crunchydata.com/patroni: orders-ha
    spec:
      containers:
      - command:
        - sh
        - -c
        - --
        - PATH="/usr/lib/postgresql/15/bin:/usr/libexec/postgresql15:/usr/pgsql-15/bin${PATH+:${PATH}}" && exec "$@"
        - --
        - patroni
        - /etc/patroni
        env:
        - name: PGDATA
          value: /pgdata/pg15
        - name: PGHOST
          value: /tmp/postgres
        - name: PGPORT
          value: '5432'
        - name: KRB5_CONFIG
          value: /etc/postgres/krb5.conf
        - name: KRB5RCACHEDIR
          value: /tmp
        - name: LDAPTLS_CACERT
          value: /etc/postgres/ldap/ca.crt
        - name: PATRONI_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.name
        - name: PATRONI_KUBERNETES_POD_IP
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: status.podIP
        - name: PATRONI_KUBERNETES_PORTS
          value: "- name: postgres\n  port: 5432\n  protocol: TCP\n"
        - name: PATRONI_POSTGRESQL_CONNECT_ADDRESS
          value: $(PATRONI_NAME).orders-pods:5432
        - name: PATRONI_POSTGRESQL_LISTEN
          value: '*:5432'
        - name: PATRONI_POSTGRESQL_CONFIG_DIR
          value: /pgdata/pg15
        - name: PATRONI_POSTGRESQL_DATA_DIR
          value: /pgdata/pg15
        - name: PATRONI_RESTAPI_CONNECT_ADDRESS
          value: $(PATRONI_NAME).orders-pods:8008
        - name: PATRONI_RESTAPI_LISTEN
          value: '*:8008'
        - name: PATRONICTL_CONFIG_FILE
          value: /etc/patroni
        - name: LD_PRELOAD
          value: /usr/lib64/libnss_wrapper.so
        - name: NSS_WRAPPER_PASSWD
          value: /tmp/nss_wrapper/postgres/passwd
        - name: NSS_WRAPPER_GROUP
          value: /tmp/nss_wrapper/postgres/group
        image: crunchydata/crunchy-postgres:ubi9-15.19-2633
        imagePullPolicy: IfNotPresent
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: /liveness
            port: 8008
            scheme: HTTPS
          initialDelaySeconds: 3
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        name: database
        ports:
        - containerPort: 5432
          name: postgres
          protocol: TCP
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /readiness
            port: 8008
            scheme: HTTPS
          initialDelaySeconds: 3
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        resources:
          requests:
            cpu: 110m
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          privileged: false
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /pgconf/tls
          name: cert-volume
          readOnly: true
        - mountPath: /pgdata
          name: postgres-data
        - mountPath: /etc/database-containerinfo
          name: database-containerinfo
          readOnly: true
        - mountPath: /etc/pgbackrest/conf.d
          name: pgbackrest-config
          readOnly: true
        - mountPath: /etc/patroni
          name: patroni-config
          readOnly: true
        - mountPath: /tmp
          name: tmp
        - mountPath: /dev/shm
          name: dshm
      - command:
        - bash
        - -ceu
        - --
        - "monitor() {\n# Parameters for curl when managing autogrow annotation.\nAPISERVER=\"https://kubernetes.default.svc\"\nSERVICEACCOUNT=\"/var/run/secrets/kubernetes.io/serviceaccount\"\nNAMESPACE=$(cat \"${SERVICEACCOUNT}/namespace\")\nTOKEN=$(cat \"${SERVICEACCOUNT}/token\")\nCACERT=\"${SERVICEACCOUNT}/ca.crt\"\n\n# Manage autogrow annotation.\n# Return size in Mebibytes.\nmanageAutogrowAnnotation() {\n  local volume=$1\n  local trigger=$2\n  local maxGrow=$3\n\n  size=$(df --block-size=M /\"${volume}\")\n  read -r _ size _ <<< \"${size#*$'\\n'}\"\n  use=$(df /\"${volume}\")\n  read -r _ _ _ _ use _ <<< \"${use#*$'\\n'}\"\n  sizeInt=\"${size//M/}\"\n  # Use the sed punctuation class, because the shell will not accept the percent sign in an expansion.\n  useInt=${use//[[:punct:]]/}\n  triggerExpansion=\"$((useInt > trigger))\"\n  if [[ ${triggerExpansion} -eq 1 ]]; then\n    newSize=\"$(((sizeInt / 2)+sizeInt))\"\n    # Only compare with maxGrow if it is set (not empty)\n    if [[
          -n \"${maxGrow}\" ]]; then\n        # check to see how much we would normally grow\n        sizeDiff=$((newSize - sizeInt))\n\n        # Compare the size difference to the maxGrow; if it is greater, cap it to maxGrow\n        if [[ ${sizeDiff} -gt ${maxGrow} ]]; then\n            newSize=$((sizeInt + maxGrow))\n        fi\n    fi\n    newSizeMi=\"${newSize}Mi\"\n    d='[{\"op\": \"add\", \"path\": \"/metadata/annotations/suggested-'\"${volume}\"'-pvc-size\", \"value\": \"'\"${newSizeMi}\"'\"}]'\n    curl --cacert \"${CACERT}\" --header \"Authorization: Bearer ${TOKEN}\" -XPATCH \"${APISERVER}/api/v1/namespaces/${NAMESPACE}/pods/${HOSTNAME}?fieldManager=kubectl-annotate\" -H \"Content-Type: application/json-patch+json\" --data \"${d}\"\n  fi\n}\n\ndeclare -r directory=\"/pgconf/tls\"\nexec {fd}<> <(:||:)\nwhile read -r -t 5 -u \"${fd}\" ||:; do\n  # Manage replication certificate.\n  if [[ \"${directory}\" -nt \"/proc/self/fd/${fd}\" ]] &&\n    install -D --mode=0600 -t \"/tmp/replication\"
          \"${directory}\"/{replication/tls.crt,replication/tls.key,replication/ca.crt} &&\n    pkill -HUP --exact --parent=1 postgres\n  then\n    exec {fd}>&- && exec {fd}<> <(:||:)\n    stat --format='Loaded certificates dated %y' \"${directory}\"\n  fi\n\n  # manage autogrow annotation for the pgData volume\n  manageAutogrowAnnotation \"pgdata\" \"75\" \"\"\n  # manage autogrow annotation for the pgWAL volume, if it exists\n  if [[ -d /pgwal ]]; then\n    manageAutogrowAnnotation \"pgwal\" \"75\" \"\"\n  fi\ndone\n}; export -f monitor; exec -a \"$0\" bash -ceu monitor"
        - replication-cert-copy
        image: crunchydata/crunchy-postgres:ubi9-15.19-2633
        imagePullPolicy: IfNotPresent
        name: replication-cert-copy
        resources: {}
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          privileged: false
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /pgconf/tls
          name: cert-volume
          readOnly: true
        - mountPath: /pgdata
          name: postgres-data
        - mountPath: /tmp
          name: tmp
      - command:
        - pgbackrest
        - server
        env:
        - name: LD_PRELOAD
          value: /usr/lib64/libnss_wrapper.so
        - name: NSS_WRAPPER_PASSWD
          value: /tmp/nss_wrapper/postgres/passwd
        - name: NSS_WRAPPER_GROUP
          value: /tmp/nss_wrapper/postgres/group
        image: crunchydata/crunchy-pgbackrest:ubi9-2.59.0-2633
        imagePullPolicy: IfNotPresent
        livenessProbe:
          exec:
            command:
            - pgbackrest
            - server-ping
          failureThreshold: 3
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 1
        name: pgbackrest
        resources: {}
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          privileged: false
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /etc/pgbackrest/server
          name: pgbackrest-server
          readOnly: true
        - mountPath: /pgdata
          name: postgres-data
        - mountPath: /etc/pgbackrest/conf.d
          name: pgbackrest-config
          readOnly: true
        - mountPath: /tmp
          name: tmp
      - command:
        - bash
        - -ceu
        - --
        - "monitor() {\n# Parameters for curl when managing autogrow annotation.\nAPISERVER=\"https://kubernetes.default.svc\"\nSERVICEACCOUNT=\"/var/run/secrets/kubernetes.io/serviceaccount\"\nNAMESPACE=$(cat \"${SERVICEACCOUNT}\"/namespace)\nTOKEN=$(cat \"${SERVICEACCOUNT}\"/token)\nCACERT=${SERVICEACCOUNT}/ca.crt\n\n# Manage autogrow annotation.\n# Return size in Mebibytes.\nmanageAutogrowAnnotation() {\n  local volume=$1\n  local trigger=$2\n  local maxGrow=$3\n\n  size=$(df --block-size=M \"/pgbackrest/${volume}\")\n  read -r _ size _ <<< \"${size#*$'\\n'}\"\n  use=$(df \"/pgbackrest/${volume}\")\n  read -r _ _ _ _ use _ <<< \"${use#*$'\\n'}\"\n  sizeInt=\"${size//M/}\"\n  # Use the sed punctuation class, because the shell will not accept the percent sign in an expansion.\n  useInt=${use//[[:punct:]]/}\n  triggerExpansion=\"$((useInt > trigger))\"\n  if [[ ${triggerExpansion} -eq 1 ]]; then\n    newSize=\"$(((sizeInt / 2)+sizeInt))\"\n    # Only compare with maxGrow if it is set (not
          empty)\n    if [[ -n \"${maxGrow}\" ]]; then\n        # check to see how much we would normally grow\n        sizeDiff=$((newSize - sizeInt))\n\n        # Compare the size difference to the maxGrow; if it is greater, cap it to maxGrow\n        if [[ ${sizeDiff} -gt ${maxGrow} ]]; then\n            newSize=$((sizeInt + maxGrow))\n        fi\n    fi\n    newSizeMi=\"${newSize}Mi\"\n    d='[{\"op\": \"add\", \"path\": \"/metadata/annotations/suggested-'\"${volume}\"'-pvc-size\", \"value\": \"'\"${newSizeMi}\"'\"}]'\n    curl --cacert \"${CACERT}\" --header \"Authorization: Bearer ${TOKEN}\" -XPATCH \"${APISERVER}/api/v1/namespaces/${NAMESPACE}/pods/${HOSTNAME}?fieldManager=kubectl-annotate\" -H \"Content-Type: application/json-patch+json\" --data \"${d}\"\n  fi\n}\n\nexec {fd}<> <(:||:)\nuntil read -r -t 5 -u \"${fd}\"; do\n  if\n    [[ \"${filename}\" -nt \"/proc/self/fd/${fd}\" ]] &&\n    pkill -HUP --exact --parent=0 pgbackrest\n  then\n    exec {fd}>&- && exec {fd}<> <(:||:)\n
          \   stat --dereference --format='Loaded configuration dated %y' \"${filename}\"\n  elif\n    { [[ \"${directory}\" -nt \"/proc/self/fd/${fd}\" ]] ||\n      [[ \"${authority}\" -nt \"/proc/self/fd/${fd}\" ]]\n    } &&\n    pkill -HUP --exact --parent=0 pgbackrest\n  then\n    exec {fd}>&- && exec {fd}<> <(:||:)\n    stat --format='Loaded certificates dated %y' \"${directory}\"\n  fi\n\n  # manage autogrow annotation for the repo1 volume, if it exists\n  if [[ -d /pgbackrest/repo1 ]]; then\n    manageAutogrowAnnotation \"repo1\" \"75\" \"\"\n  fi\n\n  # manage autogrow annotation for the repo2 volume, if it exists\n  if [[ -d /pgbackrest/repo2 ]]; then\n    manageAutogrowAnnotation \"repo2\" \"75\" \"\"\n  fi\n\n  # manage autogrow annotation for the repo3 volume, if it exists\n  if [[ -d /pgbackrest/repo3 ]]; then\n    manageAutogrowAnnotation \"repo3\" \"75\" \"\"\n  fi\n\n  # manage autogrow annotation for the repo4 volume, if it exists\n  if [[ -d /pgbackrest/repo4 ]]; then\n
          \   manageAutogrowAnnotation \"repo4\" \"75\" \"\"\n  fi\n\ndone\n}; export directory=\"$1\" authority=\"$2\" filename=\"$3\"; export -f monitor; exec -a \"$0\" bash -ceu monitor"
        - pgbackrest-config
        - /etc/pgbackrest/server
        - /etc/pgbackrest/conf.d/~postgres-operator/tls-ca.crt
        - /etc/pgbackrest/conf.d/~postgres-operator_server.conf
        image: crunchydata/crunchy-pgbackrest:ubi9-2.59.0-2633
        imagePullPolicy: IfNotPresent
        name: pgbackrest-config
        resources: {}
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          privileged: false
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /etc/pgbackrest/server
          name: pgbackrest-server
          readOnly: true
        - mountPath: /etc/pgbackrest/conf.d
          name: pgbackrest-config
          readOnly: true
        - mountPath: /tmp
          name: tmp
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      initContainers:
      - command:
        - bash
        - -ceu
        - --
        - "declare -r expected_major_version=\"$1\" pgwal_directory=\"$2\"\ndataDirectory() { if [[ ! -e \"$1\" || -O \"$1\" ]]; then install --directory --mode=0750 \"$1\"; elif [[ -w \"$1\" && -g \"$1\" ]]; then recreate \"$1\" '0750'; else false; fi; }\npermissions() { while [[ -n \"$1\" ]]; do set \"${1%/*}\" \"$@\"; done; shift; stat -Lc '%A %4u %4g %n' \"$@\"; }\nhalt() { local rc=$?; >&2 echo \"$@\"; exit \"${rc/#0/1}\"; }\nresults() { printf '::postgres-operator: %s::%s\\n' \"$@\"; }\nrecreate() (\n  local tmp; tmp=$(mktemp -d -p \"${1%/*}\"); GLOBIGNORE='.:..'; set -x\n  chmod \"$2\" \"${tmp}\"; mv \"$1\"/* \"${tmp}\"; rmdir \"$1\"; mv \"${tmp}\" \"$1\"\n)\nsafelink() (\n  local desired=\"$1\" name=\"$2\" current\n  current=$(realpath \"${name}\")\n  if [[ \"${current}\" == \"${desired}\" ]]; then return; fi\n  set -x; mv --no-target-directory \"${current}\" \"${desired}\"\n  ln --no-dereference --force --symbolic \"${desired}\" \"${name}\"\n)\nPATH=\"/usr/lib/postgresql/15/bin:/usr/libexec/postgresql15:/usr/pgsql-15/bin${PATH+:${PATH}}\"\necho
          Initializing ...\nresults 'uid' \"$(id -u ||:)\" 'gid' \"$(id -G ||:)\"\nif [[ \"${pgwal_directory}\" == *\"pgwal/\"* ]] && [[ ! -d \"/pgwal/pgbackrest-spool\" ]];then rm -rf \"/pgdata/pgbackrest-spool\" && mkdir -p \"/pgwal/pgbackrest-spool\" && ln --force --symbolic \"/pgwal/pgbackrest-spool\" \"/pgdata/pgbackrest-spool\";fi\nif [[ ! -e \"/pgdata/pgbackrest-spool\" ]];then rm -rf /pgdata/pgbackrest-spool;fi\nresults 'postgres path' \"$(command -v postgres ||:)\"\nresults 'postgres version' \"${postgres_version:=$(postgres --version ||:)}\"\n[[ \"${postgres_version}\" =~ \") ${expected_major_version}\"($|[^0-9]) ]] ||\nhalt Expected PostgreSQL version \"${expected_major_version}\"\nresults 'config directory' \"${PGDATA:?}\"\npostgres_data_directory=$([[ -d \"${PGDATA}\" ]] && postgres -C data_directory || echo \"${PGDATA}\")\nresults 'data directory' \"${postgres_data_directory}\"\n[[ \"${postgres_data_directory}\" == \"${PGDATA}\" ]] ||\nhalt Expected matching config and data
          directories\nbootstrap_dir=\"${postgres_data_directory}_bootstrap\"\n[[ -d \"${bootstrap_dir}\" ]] && postgres_data_directory=\"${bootstrap_dir}\" && results 'bootstrap directory' \"${bootstrap_dir}\"\ndataDirectory \"${postgres_data_directory}\" || halt \"$(permissions \"${postgres_data_directory}\" ||:)\"\n(mkdir -p '/pgdata/logs/postgres' && { chmod 0775 '/pgdata/logs/postgres' '/pgdata/logs' || :; }) ||\nhalt \"$(permissions '/pgdata/logs/postgres' ||:)\"\n(mkdir -p '/pgdata/patroni/log' && { chmod 0775 '/pgdata/patroni/log' '/pgdata/patroni' || :; }) ||\nhalt \"$(permissions '/pgdata/patroni/log' ||:)\"\n(mkdir -p '/pgdata/pgbackrest/log' && { chmod 0775 '/pgdata/pgbackrest/log' '/pgdata/pgbackrest' || :; }) ||\nhalt \"$(permissions '/pgdata/pgbackrest/log' ||:)\"\ninstall -D --mode=0600 -t \"/tmp/replication\" \"/pgconf/tls/replication\"/{tls.crt,tls.key,ca.crt}\n[[ -f \"${postgres_data_directory}/PG_VERSION\" ]] || exit 0\nresults 'data version' \"${postgres_data_version:=$(<
          \"${postgres_data_directory}/PG_VERSION\")}\"\n[[ \"${postgres_data_version}\" == \"${expected_major_version}\" ]] ||\nhalt Expected PostgreSQL data version \"${expected_major_version}\"\n[[ ! -f \"${postgres_data_directory}/postgresql.conf\" ]] &&\ntouch \"${postgres_data_directory}/postgresql.conf\"\nsafelink \"${pgwal_directory}\" \"${postgres_data_directory}/pg_wal\"\nresults 'wal directory' \"$(realpath \"${postgres_data_directory}/pg_wal\" ||:)\""
        - startup
        - '15'
        - /pgdata/pg15_wal
        env:
        - name: PGDATA
          value: /pgdata/pg15
        - name: PGHOST
          value: /tmp/postgres
        - name: PGPORT
          value: '5432'
        - name: KRB5_CONFIG
          value: /etc/postgres/krb5.conf
        - name: KRB5RCACHEDIR
          value: /tmp
        - name: LDAPTLS_CACERT
          value: /etc/postgres/ldap/ca.crt
        image: crunchydata/crunchy-postgres:ubi9-15.19-2633
        imagePullPolicy: IfNotPresent
        name: postgres-startup
        resources:
          requests:
            cpu: 110m
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          privileged: false
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /pgconf/tls
          name: cert-volume
          readOnly: true
        - mountPath: /pgdata
          name: postgres-data
        - mountPath: /tmp
          name: tmp
      - command:
        - bash
        - -c
        - "export NSS_WRAPPER_SUBDIR=postgres CRUNCHY_NSS_USERNAME=postgres CRUNCHY_NSS_USER_DESC=\"postgres\" \n# Define nss_wrapper directory and passwd & group files that will be utilized by nss_wrapper.  The\n# nss_wrapper_env.sh script (which also sets these vars) isn't sourced here since the nss_wrapper\n# has not yet been setup, and we therefore don't yet want the nss_wrapper vars in the environment.\nmkdir -p /tmp/nss_wrapper\nchmod g+rwx /tmp/nss_wrapper\n\nNSS_WRAPPER_DIR=\"/tmp/nss_wrapper/${NSS_WRAPPER_SUBDIR}\"\nNSS_WRAPPER_PASSWD=\"${NSS_WRAPPER_DIR}/passwd\"\nNSS_WRAPPER_GROUP=\"${NSS_WRAPPER_DIR}/group\"\n\n# create the nss_wrapper directory\nmkdir -p \"${NSS_WRAPPER_DIR}\"\n\n# grab the current user ID and group ID\nUSER_ID=$(id -u)\nexport USER_ID\nGROUP_ID=$(id -g)\nexport GROUP_ID\n\n# get copies of the passwd and group files\n[[ -f \"${NSS_WRAPPER_PASSWD}\" ]] || cp \"/etc/passwd\" \"${NSS_WRAPPER_PASSWD}\"\n[[ -f \"${NSS_WRAPPER_GROUP}\" ]] || cp \"/etc/group\" \"${NSS_WRAPPER_GROUP}\"\n\n#
          if the username is missing from the passwd file, then add it\nif [[ ! $(cat \"${NSS_WRAPPER_PASSWD}\") =~ ${CRUNCHY_NSS_USERNAME}:x:${USER_ID} ]]; then\n    echo \"nss_wrapper: adding user\"\n    passwd_tmp=\"${NSS_WRAPPER_DIR}/passwd_tmp\"\n    cp \"${NSS_WRAPPER_PASSWD}\" \"${passwd_tmp}\"\n    sed -i \"/${CRUNCHY_NSS_USERNAME}:x:/d\" \"${passwd_tmp}\"\n    # needed for OCP 4.x because crio updates /etc/passwd with an entry for USER_ID\n    sed -i \"/${USER_ID}:x:/d\" \"${passwd_tmp}\"\n    printf '${CRUNCHY_NSS_USERNAME}:x:${USER_ID}:${GROUP_ID}:${CRUNCHY_NSS_USER_DESC}:${HOME}:/bin/bash\\n' >> \"${passwd_tmp}\"\n    envsubst < \"${passwd_tmp}\" > \"${NSS_WRAPPER_PASSWD}\"\n    rm \"${passwd_tmp}\"\nelse\n    echo \"nss_wrapper: user exists\"\nfi\n\n# if the username (which will be the same as the group name) is missing from group file, then add it\nif [[ ! $(cat \"${NSS_WRAPPER_GROUP}\") =~ ${CRUNCHY_NSS_USERNAME}:x:${USER_ID} ]]; then\n    echo \"nss_wrapper: adding group\"\n
          \   group_tmp=\"${NSS_WRAPPER_DIR}/group_tmp\"\n    cp \"${NSS_WRAPPER_GROUP}\" \"${group_tmp}\"\n    sed -i \"/${CRUNCHY_NSS_USERNAME}:x:/d\" \"${group_tmp}\"\n    printf '${CRUNCHY_NSS_USERNAME}:x:${USER_ID}:${CRUNCHY_NSS_USERNAME}\\n' >> \"${group_tmp}\"\n    envsubst < \"${group_tmp}\" > \"${NSS_WRAPPER_GROUP}\"\n    rm \"${group_tmp}\"\nelse\n    echo \"nss_wrapper: group exists\"\nfi\n\n# export the nss_wrapper env vars\n# define nss_wrapper directory and passwd & group files that will be utilized by nss_wrapper\nNSS_WRAPPER_DIR=\"/tmp/nss_wrapper/${NSS_WRAPPER_SUBDIR}\"\nNSS_WRAPPER_PASSWD=\"${NSS_WRAPPER_DIR}/passwd\"\nNSS_WRAPPER_GROUP=\"${NSS_WRAPPER_DIR}/group\"\n\nexport LD_PRELOAD=/usr/lib64/libnss_wrapper.so\nexport NSS_WRAPPER_PASSWD=\"${NSS_WRAPPER_PASSWD}\"\nexport NSS_WRAPPER_GROUP=\"${NSS_WRAPPER_GROUP}\"\n\necho \"nss_wrapper: environment configured\"\n"
        image: crunchydata/crunchy-postgres:ubi9-15.19-2633
        imagePullPolicy: IfNotPresent
        name: nss-wrapper-init
        resources:
          requests:
            cpu: 110m
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          privileged: false
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /tmp
          name: tmp
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext:
        fsGroup: 26
        fsGroupChangePolicy: OnRootMismatch
      serviceAccount: orders-instance
      serviceAccountName: orders-instance
      shareProcessNamespace: true
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
      - labelSelector:
          matchExpressions:
          - key: postgres-operator.crunchydata.com/data
            operator: In
            values:
            - postgres
            - pgbackrest
          matchLabels:
            postgres-operator.crunchydata.com/cluster: orders
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchExpressions:
          - key: postgres-operator.crunchydata.com/data
            operator: In
            values:
            - postgres
            - pgbackrest
          matchLabels:
            postgres-operator.crunchydata.com/cluster: orders
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - name: cert-volume
        projected:
          defaultMode: 384
          sources:
          - secret:
              items:
              - key: tls.crt
                path: tls.crt
              - key: tls.key
                path: tls.key
              - key: ca.crt
                path: ca.crt
              name: orders-cluster-cert
          - secret:
              items:
              - key: tls.crt
                path: replication/tls.crt
              - key: tls.key
                path: replication/tls.key
              - key: ca.crt
                path: replication/ca.crt
              name: orders-replication-cert
      - name: postgres-data
        persistentVolumeClaim:
          claimName: orders-a-5d7v-pgdata
      - downwardAPI:
          defaultMode: 420
          items:
          - path: cpu_limit
            resourceFieldRef:
              containerName: database
              divisor: '0'
              resource: limits.cpu
          - path: cpu_request
            resourceFieldRef:
              containerName: database
              divisor: '0'
              resource: requests.cpu
          - path: mem_limit
            resourceFieldRef:
              containerName: database
              divisor: '0'
              resource: limits.memory
          - path: mem_request
            resourceFieldRef:
              containerName: database
              divisor: '0'
              resource: requests.memory
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.labels
            path: labels
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.annotations
            path: annotations
        name: database-containerinfo
      - name: pgbackrest-server
        projected:
          defaultMode: 420
          sources:
          - secret:
              items:
              - key: pgbackrest-server.crt
                path: server-tls.crt
              - key: pgbackrest-server.key
                mode: 384
                path: server-tls.key
              name: orders-a-5d7v-certs
      - name: pgbackrest-config
        projected:
          defaultMode: 420
          sources:
          - secret:
              name: backup-credentials
          - configMap:
              items:
              - key: pgbackrest_instance.conf
                path: pgbackrest_instance.conf
              - key: config-hash
                path: config-hash
              - key: pgbackrest-server.conf
                path: ~postgres-operator_server.conf
              name: orders-pgbackrest-config
          - secret:
              items:
              - key: pgbackrest.ca-roots
                path: ~postgres-operator/tls-ca.crt
              - key: pgbackrest-client.crt
                path: ~postgres-operator/client-tls.crt
              - key: pgbackrest-client.key
                mode: 384
                path: ~postgres-operator/client-tls.key
              name: orders-pgbackrest
              optional: true
      - name: patroni-config
        projected:
          defaultMode: 420
          sources:
          - configMap:
              items:
              - key: patroni.yaml
                path: ~postgres-operator_cluster.yaml
              name: orders-config
          - configMap:
              items:
              - key: patroni.yaml
                path: ~postgres-operator_instance.yaml
              name: orders-a-5d7v-config
          - secret:
              items:
              - key: patroni.ca-roots
                path: ~postgres-operator/patroni.ca-roots
              - key: patroni.crt-combined
                path: ~postgres-operator/patroni.crt+key
              name: orders-a-5d7v-certs
      - emptyDir:
          sizeLimit: 16Mi
        name: tmp
      - emptyDir:
          medium: Memory
        name: dshm
  updateStrategy:
    type: OnDelete
status:
  availableReplicas: 1
  collisionCount: 0
  currentReplicas: 1
  currentRevision: orders-a-5d7v-9f96ffb86
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  updateRevision: orders-a-5d7v-9f96ffb86
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  creationTimestamp: '2027-01-08T17:38:07Z'
  generation: 1
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-qg8g
    postgres-operator.crunchydata.com/instance-set: a
  name: orders-a-qg8g
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 12965230-2ac1-494b-9e78-3b2d6d1b20f3
  resourceVersion: '7762'
  uid: 7f221fc2-894d-49a7-8d80-88e93c818c15
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  podManagementPolicy: OrderedReady
  replicas: 1
  revisionHistoryLimit: 0
  selector:
    matchLabels:
      postgres-operator.crunchydata.com/cluster: orders
      postgres-operator.crunchydata.com/instance: orders-a-qg8g
      postgres-operator.crunchydata.com/instance-set: a
  serviceName: orders-pods
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: database
      labels:
        postgres-operator.crunchydata.com/cluster: orders
        postgres-operator.crunchydata.com/data: postgres
        postgres-operator.crunchydata.com/instance: orders-a-qg8g
        postgres-operator.crunchydata.com/instance-set: a
        postgres-operator.crunchydata.com/patroni: orders-ha
    spec:
      containers:
      - command:
        - sh
        - -c
        - --
        - PATH="/usr/lib/postgresql/15/bin:/usr/libexec/postgresql15:/usr/pgsql-15/bin${PATH+:${PATH}}" && exec "$@"
        - --
        - patroni
        - /etc/patroni
        env:
        - name: PGDATA
          value: /pgdata/pg15
        - name: PGHOST
          value: /tmp/postgres
        - name: PGPORT
          value: '5432'
        - name: KRB5_CONFIG
          value: /etc/postgres/krb5.conf
        - name: KRB5RCACHEDIR
          value: /tmp
        - name: LDAPTLS_CACERT
          value: /etc/postgres/ldap/ca.crt
        - name: PATRONI_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.name
        - name: PATRONI_KUBERNETES_POD_IP
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: status.podIP
        - name: PATRONI_KUBERNETES_PORTS
          value: "- name: postgres\n  port: 5432\n  protocol: TCP\n"
        - name: PATRONI_POSTGRESQL_CONNECT_ADDRESS
          value: $(PATRONI_NAME).orders-pods:5432
        - name: PATRONI_POSTGRESQL_LISTEN
          value: '*:5432'
        - name: PATRONI_POSTGRESQL_CONFIG_DIR
          value: /pgdata/pg15
        - name: PATRONI_POSTGRESQL_DATA_DIR
          value: /pgdata/pg15
        - name: PATRONI_RESTAPI_CONNECT_ADDRESS
          value: $(PATRONI_NAME).orders-pods:8008
        - name: PATRONI_RESTAPI_LISTEN
          value: '*:8008'
        - name: PATRONICTL_CONFIG_FILE
          value: /etc/patroni
        - name: LD_PRELOAD
          value: /usr/lib64/libnss_wrapper.so
        - name: NSS_WRAPPER_PASSWD
          value: /tmp/nss_wrapper/postgres/passwd
        - name: NSS_WRAPPER_GROUP
          value: /tmp/nss_wrapper/postgres/group
        image: crunchydata/crunchy-postgres:ubi9-15.19-2633
        imagePullPolicy: IfNotPresent
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: /liveness
            port: 8008
            scheme: HTTPS
          initialDelaySeconds: 3
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        name: database
        ports:
        - containerPort: 5432
          name: postgres
          protocol: TCP
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /readiness
            port: 8008
            scheme: HTTPS
          initialDelaySeconds: 3
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        resources:
          requests:
            cpu: 110m
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          privileged: false
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /pgconf/tls
          name: cert-volume
          readOnly: true
        - mountPath: /pgdata
          name: postgres-data
        - mountPath: /etc/database-containerinfo
          name: database-containerinfo
          readOnly: true
        - mountPath: /etc/pgbackrest/conf.d
          name: pgbackrest-config
          readOnly: true
        - mountPath: /etc/patroni
          name: patroni-config
          readOnly: true
        - mountPath: /tmp
          name: tmp
        - mountPath: /dev/shm
          name: dshm
      - command:
        - bash
        - -ceu
        - --
        - "monitor() {\n# Parameters for curl when managing autogrow annotation.\nAPISERVER=\"https://kubernetes.default.svc\"\nSERVICEACCOUNT=\"/var/run/secrets/kubernetes.io/serviceaccount\"\nNAMESPACE=$(cat \"${SERVICEACCOUNT}/namespace\")\nTOKEN=$(cat \"${SERVICEACCOUNT}/token\")\nCACERT=\"${SERVICEACCOUNT}/ca.crt\"\n\n# Manage autogrow annotation.\n# Return size in Mebibytes.\nmanageAutogrowAnnotation() {\n  local volume=$1\n  local trigger=$2\n  local maxGrow=$3\n\n  size=$(df --block-size=M /\"${volume}\")\n  read -r _ size _ <<< \"${size#*$'\\n'}\"\n  use=$(df /\"${volume}\")\n  read -r _ _ _ _ use _ <<< \"${use#*$'\\n'}\"\n  sizeInt=\"${size//M/}\"\n  # Use the sed punctuation class, because the shell will not accept the percent sign in an expansion.\n  useInt=${use//[[:punct:]]/}\n  triggerExpansion=\"$((useInt > trigger))\"\n  if [[ ${triggerExpansion} -eq 1 ]]; then\n    newSize=\"$(((sizeInt / 2)+sizeInt))\"\n    # Only compare with maxGrow if it is set (not empty)\n    if [[
          -n \"${maxGrow}\" ]]; then\n        # check to see how much we would normally grow\n        sizeDiff=$((newSize - sizeInt))\n\n        # Compare the size difference to the maxGrow; if it is greater, cap it to maxGrow\n        if [[ ${sizeDiff} -gt ${maxGrow} ]]; then\n            newSize=$((sizeInt + maxGrow))\n        fi\n    fi\n    newSizeMi=\"${newSize}Mi\"\n    d='[{\"op\": \"add\", \"path\": \"/metadata/annotations/suggested-'\"${volume}\"'-pvc-size\", \"value\": \"'\"${newSizeMi}\"'\"}]'\n    curl --cacert \"${CACERT}\" --header \"Authorization: Bearer ${TOKEN}\" -XPATCH \"${APISERVER}/api/v1/namespaces/${NAMESPACE}/pods/${HOSTNAME}?fieldManager=kubectl-annotate\" -H \"Content-Type: application/json-patch+json\" --data \"${d}\"\n  fi\n}\n\ndeclare -r directory=\"/pgconf/tls\"\nexec {fd}<> <(:||:)\nwhile read -r -t 5 -u \"${fd}\" ||:; do\n  # Manage replication certificate.\n  if [[ \"${directory}\" -nt \"/proc/self/fd/${fd}\" ]] &&\n    install -D --mode=0600 -t \"/tmp/replication\"
          \"${directory}\"/{replication/tls.crt,replication/tls.key,replication/ca.crt} &&\n    pkill -HUP --exact --parent=1 postgres\n  then\n    exec {fd}>&- && exec {fd}<> <(:||:)\n    stat --format='Loaded certificates dated %y' \"${directory}\"\n  fi\n\n  # manage autogrow annotation for the pgData volume\n  manageAutogrowAnnotation \"pgdata\" \"75\" \"\"\n  # manage autogrow annotation for the pgWAL volume, if it exists\n  if [[ -d /pgwal ]]; then\n    manageAutogrowAnnotation \"pgwal\" \"75\" \"\"\n  fi\ndone\n}; export -f monitor; exec -a \"$0\" bash -ceu monitor"
        - replication-cert-copy
        image: crunchydata/crunchy-postgres:ubi9-15.19-2633
        imagePullPolicy: IfNotPresent
        name: replication-cert-copy
        resources: {}
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          privileged: false
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /pgconf/tls
          name: cert-volume
          readOnly: true
        - mountPath: /pgdata
          name: postgres-data
        - mountPath: /tmp
          name: tmp
      - command:
        - pgbackrest
        - server
        env:
        - name: LD_PRELOAD
          value: /usr/lib64/libnss_wrapper.so
        - name: NSS_WRAPPER_PASSWD
          value: /tmp/nss_wrapper/postgres/passwd
        - name: NSS_WRAPPER_GROUP
          value: /tmp/nss_wrapper/postgres/group
        image: crunchydata/crunchy-pgbackrest:ubi9-2.59.0-2633
        imagePullPolicy: IfNotPresent
        livenessProbe:
          exec:
            command:
            - pgbackrest
            - server-ping
          failureThreshold: 3
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 1
        name: pgbackrest
        resources: {}
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          privileged: false
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /etc/pgbackrest/server
          name: pgbackrest-server
          readOnly: true
        - mountPath: /pgdata
          name: postgres-data
        - mountPath: /etc/pgbackrest/conf.d
          name: pgbackrest-config
          readOnly: true
        - mountPath: /tmp
          name: tmp
      - command:
        - bash
        - -ceu
        - --
        - "monitor() {\n# Parameters for curl when managing autogrow annotation.\nAPISERVER=\"https://kubernetes.default.svc\"\nSERVICEACCOUNT=\"/var/run/secrets/kubernetes.io/serviceaccount\"\nNAMESPACE=$(cat \"${SERVICEACCOUNT}\"/namespace)\nTOKEN=$(cat \"${SERVICEACCOUNT}\"/token)\nCACERT=${SERVICEACCOUNT}/ca.crt\n\n# Manage autogrow annotation.\n# Return size in Mebibytes.\nmanageAutogrowAnnotation() {\n  local volume=$1\n  local trigger=$2\n  local maxGrow=$3\n\n  size=$(df --block-size=M \"/pgbackrest/${volume}\")\n  read -r _ size _ <<< \"${size#*$'\\n'}\"\n  use=$(df \"/pgbackrest/${volume}\")\n  read -r _ _ _ _ use _ <<< \"${use#*$'\\n'}\"\n  sizeInt=\"${size//M/}\"\n  # Use the sed punctuation class, because the shell will not accept the percent sign in an expansion.\n  useInt=${use//[[:punct:]]/}\n  triggerExpansion=\"$((useInt > trigger))\"\n  if [[ ${triggerExpansion} -eq 1 ]]; then\n    newSize=\"$(((sizeInt / 2)+sizeInt))\"\n    # Only compare with maxGrow if it is set (not
          empty)\n    if [[ -n \"${maxGrow}\" ]]; then\n        # check to see how much we would normally grow\n        sizeDiff=$((newSize - sizeInt))\n\n        # Compare the size difference to the maxGrow; if it is greater, cap it to maxGrow\n        if [[ ${sizeDiff} -gt ${maxGrow} ]]; then\n            newSize=$((sizeInt + maxGrow))\n        fi\n    fi\n    newSizeMi=\"${newSize}Mi\"\n    d='[{\"op\": \"add\", \"path\": \"/metadata/annotations/suggested-'\"${volume}\"'-pvc-size\", \"value\": \"'\"${newSizeMi}\"'\"}]'\n    curl --cacert \"${CACERT}\" --header \"Authorization: Bearer ${TOKEN}\" -XPATCH \"${APISERVER}/api/v1/namespaces/${NAMESPACE}/pods/${HOSTNAME}?fieldManager=kubectl-annotate\" -H \"Content-Type: application/json-patch+json\" --data \"${d}\"\n  fi\n}\n\nexec {fd}<> <(:||:)\nuntil read -r -t 5 -u \"${fd}\"; do\n  if\n    [[ \"${filename}\" -nt \"/proc/self/fd/${fd}\" ]] &&\n    pkill -HUP --exact --parent=0 pgbackrest\n  then\n    exec {fd}>&- && exec {fd}<> <(:||:)\n
          \   stat --dereference --format='Loaded configuration dated %y' \"${filename}\"\n  elif\n    { [[ \"${directory}\" -nt \"/proc/self/fd/${fd}\" ]] ||\n      [[ \"${authority}\" -nt \"/proc/self/fd/${fd}\" ]]\n    } &&\n    pkill -HUP --exact --parent=0 pgbackrest\n  then\n    exec {fd}>&- && exec {fd}<> <(:||:)\n    stat --format='Loaded certificates dated %y' \"${directory}\"\n  fi\n\n  # manage autogrow annotation for the repo1 volume, if it exists\n  if [[ -d /pgbackrest/repo1 ]]; then\n    manageAutogrowAnnotation \"repo1\" \"75\" \"\"\n  fi\n\n  # manage autogrow annotation for the repo2 volume, if it exists\n  if [[ -d /pgbackrest/repo2 ]]; then\n    manageAutogrowAnnotation \"repo2\" \"75\" \"\"\n  fi\n\n  # manage autogrow annotation for the repo3 volume, if it exists\n  if [[ -d /pgbackrest/repo3 ]]; then\n    manageAutogrowAnnotation \"repo3\" \"75\" \"\"\n  fi\n\n  # manage autogrow annotation for the repo4 volume, if it exists\n  if [[ -d /pgbackrest/repo4 ]]; then\n
          \   manageAutogrowAnnotation \"repo4\" \"75\" \"\"\n  fi\n\ndone\n}; export directory=\"$1\" authority=\"$2\" filename=\"$3\"; export -f monitor; exec -a \"$0\" bash -ceu monitor"
        - pgbackrest-config
        - /etc/pgbackrest/server
        - /etc/pgbackrest/conf.d/~postgres-operator/tls-ca.crt
        - /etc/pgbackrest/conf.d/~postgres-operator_server.conf
        image: crunchydata/crunchy-pgbackrest:ubi9-2.59.0-2633
        imagePullPolicy: IfNotPresent
        name: pgbackrest-config
        resources: {}
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          privileged: false
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /etc/pgbackrest/server
          name: pgbackrest-server
          readOnly: true
        - mountPath: /etc/pgbackrest/conf.d
          name: pgbackrest-config
          readOnly: true
        - mountPath: /tmp
          name: tmp
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      initContainers:
      - command:
        - bash
        - -ceu
        - --
        - "declare -r expected_major_version=\"$1\" pgwal_directory=\"$2\"\ndataDirectory() { if [[ ! -e \"$1\" || -O \"$1\" ]]; then install --directory --mode=0750 \"$1\"; elif [[ -w \"$1\" && -g \"$1\" ]]; then recreate \"$1\" '0750'; else false; fi; }\npermissions() { while [[ -n \"$1\" ]]; do set \"${1%/*}\" \"$@\"; done; shift; stat -Lc '%A %4u %4g %n' \"$@\"; }\nhalt() { local rc=$?; >&2 echo \"$@\"; exit \"${rc/#0/1}\"; }\nresults() { printf '::postgres-operator: %s::%s\\n' \"$@\"; }\nrecreate() (\n  local tmp; tmp=$(mktemp -d -p \"${1%/*}\"); GLOBIGNORE='.:..'; set -x\n  chmod \"$2\" \"${tmp}\"; mv \"$1\"/* \"${tmp}\"; rmdir \"$1\"; mv \"${tmp}\" \"$1\"\n)\nsafelink() (\n  local desired=\"$1\" name=\"$2\" current\n  current=$(realpath \"${name}\")\n  if [[ \"${current}\" == \"${desired}\" ]]; then return; fi\n  set -x; mv --no-target-directory \"${current}\" \"${desired}\"\n  ln --no-dereference --force --symbolic \"${desired}\" \"${name}\"\n)\nPATH=\"/usr/lib/postgresql/15/bin:/usr/libexec/postgresql15:/usr/pgsql-15/bin${PATH+:${PATH}}\"\necho
          Initializing ...\nresults 'uid' \"$(id -u ||:)\" 'gid' \"$(id -G ||:)\"\nif [[ \"${pgwal_directory}\" == *\"pgwal/\"* ]] && [[ ! -d \"/pgwal/pgbackrest-spool\" ]];then rm -rf \"/pgdata/pgbackrest-spool\" && mkdir -p \"/pgwal/pgbackrest-spool\" && ln --force --symbolic \"/pgwal/pgbackrest-spool\" \"/pgdata/pgbackrest-spool\";fi\nif [[ ! -e \"/pgdata/pgbackrest-spool\" ]];then rm -rf /pgdata/pgbackrest-spool;fi\nresults 'postgres path' \"$(command -v postgres ||:)\"\nresults 'postgres version' \"${postgres_version:=$(postgres --version ||:)}\"\n[[ \"${postgres_version}\" =~ \") ${expected_major_version}\"($|[^0-9]) ]] ||\nhalt Expected PostgreSQL version \"${expected_major_version}\"\nresults 'config directory' \"${PGDATA:?}\"\npostgres_data_directory=$([[ -d \"${PGDATA}\" ]] && postgres -C data_directory || echo \"${PGDATA}\")\nresults 'data directory' \"${postgres_data_directory}\"\n[[ \"${postgres_data_directory}\" == \"${PGDATA}\" ]] ||\nhalt Expected matching config and data
          directories\nbootstrap_dir=\"${postgres_data_directory}_bootstrap\"\n[[ -d \"${bootstrap_dir}\" ]] && postgres_data_directory=\"${bootstrap_dir}\" && results 'bootstrap directory' \"${bootstrap_dir}\"\ndataDirectory \"${postgres_data_directory}\" || halt \"$(permissions \"${postgres_data_directory}\" ||:)\"\n(mkdir -p '/pgdata/logs/postgres' && { chmod 0775 '/pgdata/logs/postgres' '/pgdata/logs' || :; }) ||\nhalt \"$(permissions '/pgdata/logs/postgres' ||:)\"\n(mkdir -p '/pgdata/patroni/log' && { chmod 0775 '/pgdata/patroni/log' '/pgdata/patroni' || :; }) ||\nhalt \"$(permissions '/pgdata/patroni/log' ||:)\"\n(mkdir -p '/pgdata/pgbackrest/log' && { chmod 0775 '/pgdata/pgbackrest/log' '/pgdata/pgbackrest' || :; }) ||\nhalt \"$(permissions '/pgdata/pgbackrest/log' ||:)\"\ninstall -D --mode=0600 -t \"/tmp/replication\" \"/pgconf/tls/replication\"/{tls.crt,tls.key,ca.crt}\n[[ -f \"${postgres_data_directory}/PG_VERSION\" ]] || exit 0\nresults 'data version' \"${postgres_data_version:=$(<
          \"${postgres_data_directory}/PG_VERSION\")}\"\n[[ \"${postgres_data_version}\" == \"${expected_major_version}\" ]] ||\nhalt Expected PostgreSQL data version \"${expected_major_version}\"\n[[ ! -f \"${postgres_data_directory}/postgresql.conf\" ]] &&\ntouch \"${postgres_data_directory}/postgresql.conf\"\nsafelink \"${pgwal_directory}\" \"${postgres_data_directory}/pg_wal\"\nresults 'wal directory' \"$(realpath \"${postgres_data_directory}/pg_wal\" ||:)\""
        - startup
        - '15'
        - /pgdata/pg15_wal
        env:
        - name: PGDATA
          value: /pgdata/pg15
        - name: PGHOST
          value: /tmp/postgres
        - name: PGPORT
          value: '5432'
        - name: KRB5_CONFIG
          value: /etc/postgres/krb5.conf
        - name: KRB5RCACHEDIR
          value: /tmp
        - name: LDAPTLS_CACERT
          value: /etc/postgres/ldap/ca.crt
        image: crunchydata/crunchy-postgres:ubi9-15.19-2633
        imagePullPolicy: IfNotPresent
        name: postgres-startup
        resources:
          requests:
            cpu: 110m
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          privileged: false
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /pgconf/tls
          name: cert-volume
          readOnly: true
        - mountPath: /pgdata
          name: postgres-data
        - mountPath: /tmp
          name: tmp
      - command:
        - bash
        - -c
        - "export NSS_WRAPPER_SUBDIR=postgres CRUNCHY_NSS_USERNAME=postgres CRUNCHY_NSS_USER_DESC=\"postgres\" \n# Define nss_wrapper directory and passwd & group files that will be utilized by nss_wrapper.  The\n# nss_wrapper_env.sh script (which also sets these vars) isn't sourced here since the nss_wrapper\n# has not yet been setup, and we therefore don't yet want the nss_wrapper vars in the environment.\nmkdir -p /tmp/nss_wrapper\nchmod g+rwx /tmp/nss_wrapper\n\nNSS_WRAPPER_DIR=\"/tmp/nss_wrapper/${NSS_WRAPPER_SUBDIR}\"\nNSS_WRAPPER_PASSWD=\"${NSS_WRAPPER_DIR}/passwd\"\nNSS_WRAPPER_GROUP=\"${NSS_WRAPPER_DIR}/group\"\n\n# create the nss_wrapper directory\nmkdir -p \"${NSS_WRAPPER_DIR}\"\n\n# grab the current user ID and group ID\nUSER_ID=$(id -u)\nexport USER_ID\nGROUP_ID=$(id -g)\nexport GROUP_ID\n\n# get copies of the passwd and group files\n[[ -f \"${NSS_WRAPPER_PASSWD}\" ]] || cp \"/etc/passwd\" \"${NSS_WRAPPER_PASSWD}\"\n[[ -f \"${NSS_WRAPPER_GROUP}\" ]] || cp \"/etc/group\" \"${NSS_WRAPPER_GROUP}\"\n\n#
          if the username is missing from the passwd file, then add it\nif [[ ! $(cat \"${NSS_WRAPPER_PASSWD}\") =~ ${CRUNCHY_NSS_USERNAME}:x:${USER_ID} ]]; then\n    echo \"nss_wrapper: adding user\"\n    passwd_tmp=\"${NSS_WRAPPER_DIR}/passwd_tmp\"\n    cp \"${NSS_WRAPPER_PASSWD}\" \"${passwd_tmp}\"\n    sed -i \"/${CRUNCHY_NSS_USERNAME}:x:/d\" \"${passwd_tmp}\"\n    # needed for OCP 4.x because crio updates /etc/passwd with an entry for USER_ID\n    sed -i \"/${USER_ID}:x:/d\" \"${passwd_tmp}\"\n    printf '${CRUNCHY_NSS_USERNAME}:x:${USER_ID}:${GROUP_ID}:${CRUNCHY_NSS_USER_DESC}:${HOME}:/bin/bash\\n' >> \"${passwd_tmp}\"\n    envsubst < \"${passwd_tmp}\" > \"${NSS_WRAPPER_PASSWD}\"\n    rm \"${passwd_tmp}\"\nelse\n    echo \"nss_wrapper: user exists\"\nfi\n\n# if the username (which will be the same as the group name) is missing from group file, then add it\nif [[ ! $(cat \"${NSS_WRAPPER_GROUP}\") =~ ${CRUNCHY_NSS_USERNAME}:x:${USER_ID} ]]; then\n    echo \"nss_wrapper: adding group\"\n
          \   group_tmp=\"${NSS_WRAPPER_DIR}/group_tmp\"\n    cp \"${NSS_WRAPPER_GROUP}\" \"${group_tmp}\"\n    sed -i \"/${CRUNCHY_NSS_USERNAME}:x:/d\" \"${group_tmp}\"\n    printf '${CRUNCHY_NSS_USERNAME}:x:${USER_ID}:${CRUNCHY_NSS_USERNAME}\\n' >> \"${group_tmp}\"\n    envsubst < \"${group_tmp}\" > \"${NSS_WRAPPER_GROUP}\"\n    rm \"${group_tmp}\"\nelse\n    echo \"nss_wrapper: group exists\"\nfi\n\n# export the nss_wrapper env vars\n# define nss_wrapper directory and passwd & group files that will be utilized by nss_wrapper\nNSS_WRAPPER_DIR=\"/tmp/nss_wrapper/${NSS_WRAPPER_SUBDIR}\"\nNSS_WRAPPER_PASSWD=\"${NSS_WRAPPER_DIR}/passwd\"\nNSS_WRAPPER_GROUP=\"${NSS_WRAPPER_DIR}/group\"\n\nexport LD_PRELOAD=/usr/lib64/libnss_wrapper.so\nexport NSS_WRAPPER_PASSWD=\"${NSS_WRAPPER_PASSWD}\"\nexport NSS_WRAPPER_GROUP=\"${NSS_WRAPPER_GROUP}\"\n\necho \"nss_wrapper: environment configured\"\n"
        image: crunchydata/crunchy-postgres:ubi9-15.19-2633
        imagePullPolicy: IfNotPresent
        name: nss-wrapper-init
        resources:
          requests:
            cpu: 110m
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          privileged: false
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /tmp
          name: tmp
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext:
        fsGroup: 26
        fsGroupChangePolicy: OnRootMismatch
      serviceAccount: orders-instance
      serviceAccountName: orders-instance
      shareProcessNamespace: true
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
      - labelSelector:
          matchExpressions:
          - key: postgres-operator.crunchydata.com/data
            operator: In
            values:
            - postgres
            - pgbackrest
          matchLabels:
            postgres-operator.crunchydata.com/cluster: orders
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchExpressions:
          - key: postgres-operator.crunchydata.com/data
            operator: In
            values:
            - postgres
            - pgbackrest
          matchLabels:
            postgres-operator.crunchydata.com/cluster: orders
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - name: cert-volume
        projected:
          defaultMode: 384
          sources:
          - secret:
              items:
              - key: tls.crt
                path: tls.crt
              - key: tls.key
                path: tls.key
              - key: ca.crt
                path: ca.crt
              name: orders-cluster-cert
          - secret:
              items:
              - key: tls.crt
                path: replication/tls.crt
              - key: tls.key
                path: replication/tls.key
              - key: ca.crt
                path: replication/ca.crt
              name: orders-replication-cert
      - name: postgres-data
        persistentVolumeClaim:
          claimName: orders-a-qg8g-pgdata
      - downwardAPI:
          defaultMode: 420
          items:
          - path: cpu_limit
            resourceFieldRef:
              containerName: database
              divisor: '0'
              resource: limits.cpu
          - path: cpu_request
            resourceFieldRef:
              containerName: database
              divisor: '0'
              resource: requests.cpu
          - path: mem_limit
            resourceFieldRef:
              containerName: database
              divisor: '0'
              resource: limits.memory
          - path: mem_request
            resourceFieldRef:
              containerName: database
              divisor: '0'
              resource: requests.memory
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.labels
            path: labels
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.annotations
            path: annotations
        name: database-containerinfo
      - name: pgbackrest-server
        projected:
          defaultMode: 420
          sources:
          - secret:
              items:
              - key: pgbackrest-server.crt
                path: server-tls.crt
              - key: pgbackrest-server.key
                mode: 384
                path: server-tls.key
              name: orders-a-qg8g-certs
      - name: pgbackrest-config
        projected:
          defaultMode: 420
          sources:
          - secret:
              name: backup-credentials
          - configMap:
              items:
              - key: pgbackrest_instance.conf
                path: pgbackrest_instance.conf
              - key: config-hash
                path: config-hash
              - key: pgbackrest-server.conf
                path: ~postgres-operator_server.conf
              name: orders-pgbackrest-config
          - secret:
              items:
              - key: pgbackrest.ca-roots
                path: ~postgres-operator/tls-ca.crt
              - key: pgbackrest-client.crt
                path: ~postgres-operator/client-tls.crt
              - key: pgbackrest-client.key
                mode: 384
                path: ~postgres-operator/client-tls.key
              name: orders-pgbackrest
              optional: true
      - name: patroni-config
        projected:
          defaultMode: 420
          sources:
          - configMap:
              items:
              - key: patroni.yaml
                path: ~postgres-operator_cluster.yaml
              name: orders-config
          - configMap:
              items:
              - key: patroni.yaml
                path: ~postgres-operator_instance.yaml
              name: orders-a-qg8g-config
          - secret:
              items:
              - key: patroni.ca-roots
                path: ~postgres-operator/patroni.ca-roots
              - key: patroni.crt-combined
                path: ~postgres-operator/patroni.crt+key
              name: orders-a-qg8g-certs
      - emptyDir:
          sizeLimit: 16Mi
        name: tmp
      - emptyDir:
          medium: Memory
        name: dshm
  updateStrategy:
    type: OnDelete
status:
  availableReplicas: 1
  collisionCount: 0
  currentReplicas: 1
  currentRevision: orders-a-qg8g-5f876775fc
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  updateRevision: orders-a-qg8g-5f876775fc
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  creationTimestamp: '2027-01-08T17:38:10Z'
  generation: 1
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-tftg
    postgres-operator.crunchydata.com/instance-set: a
  name: orders-a-tftg
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 12965230-2ac1-494b-9e78-3b2d6d1b20f3
  resourceVersion: '8801'
  uid: 91b25b70-fe68-42d0-8a4d-fe9a96aecc53
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  podManagementPolicy: OrderedReady
  replicas: 1
  revisionHistoryLimit: 0
  selector:
    matchLabels:
      postgres-operator.crunchydata.com/cluster: orders
      postgres-operator.crunchydata.com/instance: orders-a-tftg
      postgres-operator.crunchydata.com/instance-set: a
  serviceName: orders-pods
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: database
      labels:
        postgres-operator.crunchydata.com/cluster: orders
        postgres-operator.crunchydata.com/data: postgres
        postgres-operator.crunchydata.com/instance: orders-a-tftg
        postgres-operator.crunchydata.com/instance-set: a
        postgres-operator.crunchydata.com/patroni: orders-ha
    spec:
      containers:
      - command:
        - sh
        - -c
        - --
        - PATH="/usr/lib/postgresql/15/bin:/usr/libexec/postgresql15:/usr/pgsql-15/bin${PATH+:${PATH}}" && exec "$@"
        - --
        - patroni
        - /etc/patroni
        env:
        - name: PGDATA
          value: /pgdata/pg15
        - name: PGHOST
          value: /tmp/postgres
        - name: PGPORT
          value: '5432'
        - name: KRB5_CONFIG
          value: /etc/postgres/krb5.conf
        - name: KRB5RCACHEDIR
          value: /tmp
        - name: LDAPTLS_CACERT
          value: /etc/postgres/ldap/ca.crt
        - name: PATRONI_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.name
        - name: PATRONI_KUBERNETES_POD_IP
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: status.podIP
        - name: PATRONI_KUBERNETES_PORTS
          value: "- name: postgres\n  port: 5432\n  protocol: TCP\n"
        - name: PATRONI_POSTGRESQL_CONNECT_ADDRESS
          value: $(PATRONI_NAME).orders-pods:5432
        - name: PATRONI_POSTGRESQL_LISTEN
          value: '*:5432'
        - name: PATRONI_POSTGRESQL_CONFIG_DIR
          value: /pgdata/pg15
        - name: PATRONI_POSTGRESQL_DATA_DIR
          value: /pgdata/pg15
        - name: PATRONI_RESTAPI_CONNECT_ADDRESS
          value: $(PATRONI_NAME).orders-pods:8008
        - name: PATRONI_RESTAPI_LISTEN
          value: '*:8008'
        - name: PATRONICTL_CONFIG_FILE
          value: /etc/patroni
        - name: LD_PRELOAD
          value: /usr/lib64/libnss_wrapper.so
        - name: NSS_WRAPPER_PASSWD
          value: /tmp/nss_wrapper/postgres/passwd
        - name: NSS_WRAPPER_GROUP
          value: /tmp/nss_wrapper/postgres/group
        image: crunchydata/crunchy-postgres:ubi9-15.19-2633
        imagePullPolicy: IfNotPresent
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: /liveness
            port: 8008
            scheme: HTTPS
          initialDelaySeconds: 3
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        name: database
        ports:
        - containerPort: 5432
          name: postgres
          protocol: TCP
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /readiness
            port: 8008
            scheme: HTTPS
          initialDelaySeconds: 3
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        resources:
          requests:
            cpu: 110m
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          privileged: false
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /pgconf/tls
          name: cert-volume
          readOnly: true
        - mountPath: /pgdata
          name: postgres-data
        - mountPath: /etc/database-containerinfo
          name: database-containerinfo
          readOnly: true
        - mountPath: /etc/pgbackrest/conf.d
          name: pgbackrest-config
          readOnly: true
        - mountPath: /etc/patroni
          name: patroni-config
          readOnly: true
        - mountPath: /tmp
          name: tmp
        - mountPath: /dev/shm
          name: dshm
      - command:
        - bash
        - -ceu
        - --
        - "monitor() {\n# Parameters for curl when managing autogrow annotation.\nAPISERVER=\"https://kubernetes.default.svc\"\nSERVICEACCOUNT=\"/var/run/secrets/kubernetes.io/serviceaccount\"\nNAMESPACE=$(cat \"${SERVICEACCOUNT}/namespace\")\nTOKEN=$(cat \"${SERVICEACCOUNT}/token\")\nCACERT=\"${SERVICEACCOUNT}/ca.crt\"\n\n# Manage autogrow annotation.\n# Return size in Mebibytes.\nmanageAutogrowAnnotation() {\n  local volume=$1\n  local trigger=$2\n  local maxGrow=$3\n\n  size=$(df --block-size=M /\"${volume}\")\n  read -r _ size _ <<< \"${size#*$'\\n'}\"\n  use=$(df /\"${volume}\")\n  read -r _ _ _ _ use _ <<< \"${use#*$'\\n'}\"\n  sizeInt=\"${size//M/}\"\n  # Use the sed punctuation class, because the shell will not accept the percent sign in an expansion.\n  useInt=${use//[[:punct:]]/}\n  triggerExpansion=\"$((useInt > trigger))\"\n  if [[ ${triggerExpansion} -eq 1 ]]; then\n    newSize=\"$(((sizeInt / 2)+sizeInt))\"\n    # Only compare with maxGrow if it is set (not empty)\n    if [[
          -n \"${maxGrow}\" ]]; then\n        # check to see how much we would normally grow\n        sizeDiff=$((newSize - sizeInt))\n\n        # Compare the size difference to the maxGrow; if it is greater, cap it to maxGrow\n        if [[ ${sizeDiff} -gt ${maxGrow} ]]; then\n            newSize=$((sizeInt + maxGrow))\n        fi\n    fi\n    newSizeMi=\"${newSize}Mi\"\n    d='[{\"op\": \"add\", \"path\": \"/metadata/annotations/suggested-'\"${volume}\"'-pvc-size\", \"value\": \"'\"${newSizeMi}\"'\"}]'\n    curl --cacert \"${CACERT}\" --header \"Authorization: Bearer ${TOKEN}\" -XPATCH \"${APISERVER}/api/v1/namespaces/${NAMESPACE}/pods/${HOSTNAME}?fieldManager=kubectl-annotate\" -H \"Content-Type: application/json-patch+json\" --data \"${d}\"\n  fi\n}\n\ndeclare -r directory=\"/pgconf/tls\"\nexec {fd}<> <(:||:)\nwhile read -r -t 5 -u \"${fd}\" ||:; do\n  # Manage replication certificate.\n  if [[ \"${directory}\" -nt \"/proc/self/fd/${fd}\" ]] &&\n    install -D --mode=0600 -t \"/tmp/replication\"
          \"${directory}\"/{replication/tls.crt,replication/tls.key,replication/ca.crt} &&\n    pkill -HUP --exact --parent=1 postgres\n  then\n    exec {fd}>&- && exec {fd}<> <(:||:)\n    stat --format='Loaded certificates dated %y' \"${directory}\"\n  fi\n\n  # manage autogrow annotation for the pgData volume\n  manageAutogrowAnnotation \"pgdata\" \"75\" \"\"\n  # manage autogrow annotation for the pgWAL volume, if it exists\n  if [[ -d /pgwal ]]; then\n    manageAutogrowAnnotation \"pgwal\" \"75\" \"\"\n  fi\ndone\n}; export -f monitor; exec -a \"$0\" bash -ceu monitor"
        - replication-cert-copy
        image: crunchydata/crunchy-postgres:ubi9-15.19-2633
        imagePullPolicy: IfNotPresent
        name: replication-cert-copy
        resources: {}
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          privileged: false
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /pgconf/tls
          name: cert-volume
          readOnly: true
        - mountPath: /pgdata
          name: postgres-data
        - mountPath: /tmp
          name: tmp
      - command:
        - pgbackrest
        - server
        env:
        - name: LD_PRELOAD
          value: /usr/lib64/libnss_wrapper.so
        - name: NSS_WRAPPER_PASSWD
          value: /tmp/nss_wrapper/postgres/passwd
        - name: NSS_WRAPPER_GROUP
          value: /tmp/nss_wrapper/postgres/group
        image: crunchydata/crunchy-pgbackrest:ubi9-2.59.0-2633
        imagePullPolicy: IfNotPresent
        livenessProbe:
          exec:
            command:
            - pgbackrest
            - server-ping
          failureThreshold: 3
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 1
        name: pgbackrest
        resources: {}
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          privileged: false
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /etc/pgbackrest/server
          name: pgbackrest-server
          readOnly: true
        - mountPath: /pgdata
          name: postgres-data
        - mountPath: /etc/pgbackrest/conf.d
          name: pgbackrest-config
          readOnly: true
        - mountPath: /tmp
          name: tmp
      - command:
        - bash
        - -ceu
        - --
        - "monitor() {\n# Parameters for curl when managing autogrow annotation.\nAPISERVER=\"https://kubernetes.default.svc\"\nSERVICEACCOUNT=\"/var/run/secrets/kubernetes.io/serviceaccount\"\nNAMESPACE=$(cat \"${SERVICEACCOUNT}\"/namespace)\nTOKEN=$(cat \"${SERVICEACCOUNT}\"/token)\nCACERT=${SERVICEACCOUNT}/ca.crt\n\n# Manage autogrow annotation.\n# Return size in Mebibytes.\nmanageAutogrowAnnotation() {\n  local volume=$1\n  local trigger=$2\n  local maxGrow=$3\n\n  size=$(df --block-size=M \"/pgbackrest/${volume}\")\n  read -r _ size _ <<< \"${size#*$'\\n'}\"\n  use=$(df \"/pgbackrest/${volume}\")\n  read -r _ _ _ _ use _ <<< \"${use#*$'\\n'}\"\n  sizeInt=\"${size//M/}\"\n  # Use the sed punctuation class, because the shell will not accept the percent sign in an expansion.\n  useInt=${use//[[:punct:]]/}\n  triggerExpansion=\"$((useInt > trigger))\"\n  if [[ ${triggerExpansion} -eq 1 ]]; then\n    newSize=\"$(((sizeInt / 2)+sizeInt))\"\n    # Only compare with maxGrow if it is set (not
          empty)\n    if [[ -n \"${maxGrow}\" ]]; then\n        # check to see how much we would normally grow\n        sizeDiff=$((newSize - sizeInt))\n\n        # Compare the size difference to the maxGrow; if it is greater, cap it to maxGrow\n        if [[ ${sizeDiff} -gt ${maxGrow} ]]; then\n            newSize=$((sizeInt + maxGrow))\n        fi\n    fi\n    newSizeMi=\"${newSize}Mi\"\n    d='[{\"op\": \"add\", \"path\": \"/metadata/annotations/suggested-'\"${volume}\"'-pvc-size\", \"value\": \"'\"${newSizeMi}\"'\"}]'\n    curl --cacert \"${CACERT}\" --header \"Authorization: Bearer ${TOKEN}\" -XPATCH \"${APISERVER}/api/v1/namespaces/${NAMESPACE}/pods/${HOSTNAME}?fieldManager=kubectl-annotate\" -H \"Content-Type: application/json-patch+json\" --data \"${d}\"\n  fi\n}\n\nexec {fd}<> <(:||:)\nuntil read -r -t 5 -u \"${fd}\"; do\n  if\n    [[ \"${filename}\" -nt \"/proc/self/fd/${fd}\" ]] &&\n    pkill -HUP --exact --parent=0 pgbackrest\n  then\n    exec {fd}>&- && exec {fd}<> <(:||:)\n
          \   stat --dereference --format='Loaded configuration dated %y' \"${filename}\"\n  elif\n    { [[ \"${directory}\" -nt \"/proc/self/fd/${fd}\" ]] ||\n      [[ \"${authority}\" -nt \"/proc/self/fd/${fd}\" ]]\n    } &&\n    pkill -HUP --exact --parent=0 pgbackrest\n  then\n    exec {fd}>&- && exec {fd}<> <(:||:)\n    stat --format='Loaded certificates dated %y' \"${directory}\"\n  fi\n\n  # manage autogrow annotation for the repo1 volume, if it exists\n  if [[ -d /pgbackrest/repo1 ]]; then\n    manageAutogrowAnnotation \"repo1\" \"75\" \"\"\n  fi\n\n  # manage autogrow annotation for the repo2 volume, if it exists\n  if [[ -d /pgbackrest/repo2 ]]; then\n    manageAutogrowAnnotation \"repo2\" \"75\" \"\"\n  fi\n\n  # manage autogrow annotation for the repo3 volume, if it exists\n  if [[ -d /pgbackrest/repo3 ]]; then\n    manageAutogrowAnnotation \"repo3\" \"75\" \"\"\n  fi\n\n  # manage autogrow annotation for the repo4 volume, if it exists\n  if [[ -d /pgbackrest/repo4 ]]; then\n
          \   manageAutogrowAnnotation \"repo4\" \"75\" \"\"\n  fi\n\ndone\n}; export directory=\"$1\" authority=\"$2\" filename=\"$3\"; export -f monitor; exec -a \"$0\" bash -ceu monitor"
        - pgbackrest-config
        - /etc/pgbackrest/server
        - /etc/pgbackrest/conf.d/~postgres-operator/tls-ca.crt
        - /etc/pgbackrest/conf.d/~postgres-operator_server.conf
        image: crunchydata/crunchy-pgbackrest:ubi9-2.59.0-2633
        imagePullPolicy: IfNotPresent
        name: pgbackrest-config
        resources: {}
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          privileged: false
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /etc/pgbackrest/server
          name: pgbackrest-server
          readOnly: true
        - mountPath: /etc/pgbackrest/conf.d
          name: pgbackrest-config
          readOnly: true
        - mountPath: /tmp
          name: tmp
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      initContainers:
      - command:
        - bash
        - -ceu
        - --
        - "declare -r expected_major_version=\"$1\" pgwal_directory=\"$2\"\ndataDirectory() { if [[ ! -e \"$1\" || -O \"$1\" ]]; then install --directory --mode=0750 \"$1\"; elif [[ -w \"$1\" && -g \"$1\" ]]; then recreate \"$1\" '0750'; else false; fi; }\npermissions() { while [[ -n \"$1\" ]]; do set \"${1%/*}\" \"$@\"; done; shift; stat -Lc '%A %4u %4g %n' \"$@\"; }\nhalt() { local rc=$?; >&2 echo \"$@\"; exit \"${rc/#0/1}\"; }\nresults() { printf '::postgres-operator: %s::%s\\n' \"$@\"; }\nrecreate() (\n  local tmp; tmp=$(mktemp -d -p \"${1%/*}\"); GLOBIGNORE='.:..'; set -x\n  chmod \"$2\" \"${tmp}\"; mv \"$1\"/* \"${tmp}\"; rmdir \"$1\"; mv \"${tmp}\" \"$1\"\n)\nsafelink() (\n  local desired=\"$1\" name=\"$2\" current\n  current=$(realpath \"${name}\")\n  if [[ \"${current}\" == \"${desired}\" ]]; then return; fi\n  set -x; mv --no-target-directory \"${current}\" \"${desired}\"\n  ln --no-dereference --force --symbolic \"${desired}\" \"${name}\"\n)\nPATH=\"/usr/lib/postgresql/15/bin:/usr/libexec/postgresql15:/usr/pgsql-15/bin${PATH+:${PATH}}\"\necho
          Initializing ...\nresults 'uid' \"$(id -u ||:)\" 'gid' \"$(id -G ||:)\"\nif [[ \"${pgwal_directory}\" == *\"pgwal/\"* ]] && [[ ! -d \"/pgwal/pgbackrest-spool\" ]];then rm -rf \"/pgdata/pgbackrest-spool\" && mkdir -p \"/pgwal/pgbackrest-spool\" && ln --force --symbolic \"/pgwal/pgbackrest-spool\" \"/pgdata/pgbackrest-spool\";fi\nif [[ ! -e \"/pgdata/pgbackrest-spool\" ]];then rm -rf /pgdata/pgbackrest-spool;fi\nresults 'postgres path' \"$(command -v postgres ||:)\"\nresults 'postgres version' \"${postgres_version:=$(postgres --version ||:)}\"\n[[ \"${postgres_version}\" =~ \") ${expected_major_version}\"($|[^0-9]) ]] ||\nhalt Expected PostgreSQL version \"${expected_major_version}\"\nresults 'config directory' \"${PGDATA:?}\"\npostgres_data_directory=$([[ -d \"${PGDATA}\" ]] && postgres -C data_directory || echo \"${PGDATA}\")\nresults 'data directory' \"${postgres_data_directory}\"\n[[ \"${postgres_data_directory}\" == \"${PGDATA}\" ]] ||\nhalt Expected matching config and data
          directories\nbootstrap_dir=\"${postgres_data_directory}_bootstrap\"\n[[ -d \"${bootstrap_dir}\" ]] && postgres_data_directory=\"${bootstrap_dir}\" && results 'bootstrap directory' \"${bootstrap_dir}\"\ndataDirectory \"${postgres_data_directory}\" || halt \"$(permissions \"${postgres_data_directory}\" ||:)\"\n(mkdir -p '/pgdata/logs/postgres' && { chmod 0775 '/pgdata/logs/postgres' '/pgdata/logs' || :; }) ||\nhalt \"$(permissions '/pgdata/logs/postgres' ||:)\"\n(mkdir -p '/pgdata/patroni/log' && { chmod 0775 '/pgdata/patroni/log' '/pgdata/patroni' || :; }) ||\nhalt \"$(permissions '/pgdata/patroni/log' ||:)\"\n(mkdir -p '/pgdata/pgbackrest/log' && { chmod 0775 '/pgdata/pgbackrest/log' '/pgdata/pgbackrest' || :; }) ||\nhalt \"$(permissions '/pgdata/pgbackrest/log' ||:)\"\ninstall -D --mode=0600 -t \"/tmp/replication\" \"/pgconf/tls/replication\"/{tls.crt,tls.key,ca.crt}\n[[ -f \"${postgres_data_directory}/PG_VERSION\" ]] || exit 0\nresults 'data version' \"${postgres_data_version:=$(<
          \"${postgres_data_directory}/PG_VERSION\")}\"\n[[ \"${postgres_data_version}\" == \"${expected_major_version}\" ]] ||\nhalt Expected PostgreSQL data version \"${expected_major_version}\"\n[[ ! -f \"${postgres_data_directory}/postgresql.conf\" ]] &&\ntouch \"${postgres_data_directory}/postgresql.conf\"\nsafelink \"${pgwal_directory}\" \"${postgres_data_directory}/pg_wal\"\nresults 'wal directory' \"$(realpath \"${postgres_data_directory}/pg_wal\" ||:)\""
        - startup
        - '15'
        - /pgdata/pg15_wal
        env:
        - name: PGDATA
          value: /pgdata/pg15
        - name: PGHOST
          value: /tmp/postgres
        - name: PGPORT
          value: '5432'
        - name: KRB5_CONFIG
          value: /etc/postgres/krb5.conf
        - name: KRB5RCACHEDIR
          value: /tmp
        - name: LDAPTLS_CACERT
          value: /etc/postgres/ldap/ca.crt
        image: crunchydata/crunchy-postgres:ubi9-15.19-2633
        imagePullPolicy: IfNotPresent
        name: postgres-startup
        resources:
          requests:
            cpu: 110m
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          privileged: false
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /pgconf/tls
          name: cert-volume
          readOnly: true
        - mountPath: /pgdata
          name: postgres-data
        - mountPath: /tmp
          name: tmp
      - command:
        - bash
        - -c
        - "export NSS_WRAPPER_SUBDIR=postgres CRUNCHY_NSS_USERNAME=postgres CRUNCHY_NSS_USER_DESC=\"postgres\" \n# Define nss_wrapper directory and passwd & group files that will be utilized by nss_wrapper.  The\n# nss_wrapper_env.sh script (which also sets these vars) isn't sourced here since the nss_wrapper\n# has not yet been setup, and we therefore don't yet want the nss_wrapper vars in the environment.\nmkdir -p /tmp/nss_wrapper\nchmod g+rwx /tmp/nss_wrapper\n\nNSS_WRAPPER_DIR=\"/tmp/nss_wrapper/${NSS_WRAPPER_SUBDIR}\"\nNSS_WRAPPER_PASSWD=\"${NSS_WRAPPER_DIR}/passwd\"\nNSS_WRAPPER_GROUP=\"${NSS_WRAPPER_DIR}/group\"\n\n# create the nss_wrapper directory\nmkdir -p \"${NSS_WRAPPER_DIR}\"\n\n# grab the current user ID and group ID\nUSER_ID=$(id -u)\nexport USER_ID\nGROUP_ID=$(id -g)\nexport GROUP_ID\n\n# get copies of the passwd and group files\n[[ -f \"${NSS_WRAPPER_PASSWD}\" ]] || cp \"/etc/passwd\" \"${NSS_WRAPPER_PASSWD}\"\n[[ -f \"${NSS_WRAPPER_GROUP}\" ]] || cp \"/etc/group\" \"${NSS_WRAPPER_GROUP}\"\n\n#
          if the username is missing from the passwd file, then add it\nif [[ ! $(cat \"${NSS_WRAPPER_PASSWD}\") =~ ${CRUNCHY_NSS_USERNAME}:x:${USER_ID} ]]; then\n    echo \"nss_wrapper: adding user\"\n    passwd_tmp=\"${NSS_WRAPPER_DIR}/passwd_tmp\"\n    cp \"${NSS_WRAPPER_PASSWD}\" \"${passwd_tmp}\"\n    sed -i \"/${CRUNCHY_NSS_USERNAME}:x:/d\" \"${passwd_tmp}\"\n    # needed for OCP 4.x because crio updates /etc/passwd with an entry for USER_ID\n    sed -i \"/${USER_ID}:x:/d\" \"${passwd_tmp}\"\n    printf '${CRUNCHY_NSS_USERNAME}:x:${USER_ID}:${GROUP_ID}:${CRUNCHY_NSS_USER_DESC}:${HOME}:/bin/bash\\n' >> \"${passwd_tmp}\"\n    envsubst < \"${passwd_tmp}\" > \"${NSS_WRAPPER_PASSWD}\"\n    rm \"${passwd_tmp}\"\nelse\n    echo \"nss_wrapper: user exists\"\nfi\n\n# if the username (which will be the same as the group name) is missing from group file, then add it\nif [[ ! $(cat \"${NSS_WRAPPER_GROUP}\") =~ ${CRUNCHY_NSS_USERNAME}:x:${USER_ID} ]]; then\n    echo \"nss_wrapper: adding group\"\n
          \   group_tmp=\"${NSS_WRAPPER_DIR}/group_tmp\"\n    cp \"${NSS_WRAPPER_GROUP}\" \"${group_tmp}\"\n    sed -i \"/${CRUNCHY_NSS_USERNAME}:x:/d\" \"${group_tmp}\"\n    printf '${CRUNCHY_NSS_USERNAME}:x:${USER_ID}:${CRUNCHY_NSS_USERNAME}\\n' >> \"${group_tmp}\"\n    envsubst < \"${group_tmp}\" > \"${NSS_WRAPPER_GROUP}\"\n    rm \"${group_tmp}\"\nelse\n    echo \"nss_wrapper: group exists\"\nfi\n\n# export the nss_wrapper env vars\n# define nss_wrapper directory and passwd & group files that will be utilized by nss_wrapper\nNSS_WRAPPER_DIR=\"/tmp/nss_wrapper/${NSS_WRAPPER_SUBDIR}\"\nNSS_WRAPPER_PASSWD=\"${NSS_WRAPPER_DIR}/passwd\"\nNSS_WRAPPER_GROUP=\"${NSS_WRAPPER_DIR}/group\"\n\nexport LD_PRELOAD=/usr/lib64/libnss_wrapper.so\nexport NSS_WRAPPER_PASSWD=\"${NSS_WRAPPER_PASSWD}\"\nexport NSS_WRAPPER_GROUP=\"${NSS_WRAPPER_GROUP}\"\n\necho \"nss_wrapper: environment configured\"\n"
        image: crunchydata/crunchy-postgres:ubi9-15.19-2633
        imagePullPolicy: IfNotPresent
        name: nss-wrapper-init
        resources:
          requests:
            cpu: 110m
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          privileged: false
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /tmp
          name: tmp
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext:
        fsGroup: 26
        fsGroupChangePolicy: OnRootMismatch
      serviceAccount: orders-instance
      serviceAccountName: orders-instance
      shareProcessNamespace: true
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
      - labelSelector:
          matchExpressions:
          - key: postgres-operator.crunchydata.com/data
            operator: In
            values:
            - postgres
            - pgbackrest
          matchLabels:
            postgres-operator.crunchydata.com/cluster: orders
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchExpressions:
          - key: postgres-operator.crunchydata.com/data
            operator: In
            values:
            - postgres
            - pgbackrest
          matchLabels:
            postgres-operator.crunchydata.com/cluster: orders
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - name: cert-volume
        projected:
          defaultMode: 384
          sources:
          - secret:
              items:
              - key: tls.crt
                path: tls.crt
              - key: tls.key
                path: tls.key
              - key: ca.crt
                path: ca.crt
              name: orders-cluster-cert
          - secret:
              items:
              - key: tls.crt
                path: replication/tls.crt
              - key: tls.key
                path: replication/tls.key
              - key: ca.crt
                path: replication/ca.crt
              name: orders-replication-cert
      - name: postgres-data
        persistentVolumeClaim:
          claimName: orders-a-tftg-pgdata
      - downwardAPI:
          defaultMode: 420
          items:
          - path: cpu_limit
            resourceFieldRef:
              containerName: database
              divisor: '0'
              resource: limits.cpu
          - path: cpu_request
            resourceFieldRef:
              containerName: database
              divisor: '0'
              resource: requests.cpu
          - path: mem_limit
            resourceFieldRef:
              containerName: database
              divisor: '0'
              resource: limits.memory
          - path: mem_request
            resourceFieldRef:
              containerName: database
              divisor: '0'
              resource: requests.memory
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.labels
            path: labels
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.annotations
            path: annotations
        name: database-containerinfo
      - name: pgbackrest-server
        projected:
          defaultMode: 420
          sources:
          - secret:
              items:
              - key: pgbackrest-server.crt
                path: server-tls.crt
              - key: pgbackrest-server.key
                mode: 384
                path: server-tls.key
              name: orders-a-tftg-certs
      - name: pgbackrest-config
        projected:
          defaultMode: 420
          sources:
          - secret:
              name: backup-credentials
          - configMap:
              items:
              - key: pgbackrest_instance.conf
                path: pgbackrest_instance.conf
              - key: config-hash
                path: config-hash
              - key: pgbackrest-server.conf
                path: ~postgres-operator_server.conf
              name: orders-pgbackrest-config
          - secret:
              items:
              - key: pgbackrest.ca-roots
                path: ~postgres-operator/tls-ca.crt
              - key: pgbackrest-client.crt
                path: ~postgres-operator/client-tls.crt
              - key: pgbackrest-client.key
                mode: 384
                path: ~postgres-operator/client-tls.key
              name: orders-pgbackrest
              optional: true
      - name: patroni-config
        projected:
          defaultMode: 420
          sources:
          - configMap:
              items:
              - key: patroni.yaml
                path: ~postgres-operator_cluster.yaml
              name: orders-config
          - configMap:
              items:
              - key: patroni.yaml
                path: ~postgres-operator_instance.yaml
              name: orders-a-tftg-config
          - secret:
              items:
              - key: patroni.ca-roots
                path: ~postgres-operator/patroni.ca-roots
              - key: patroni.crt-combined
                path: ~postgres-operator/patroni.crt+key
              name: orders-a-tftg-certs
      - emptyDir:
          sizeLimit: 16Mi
        name: tmp
      - emptyDir:
          medium: Memory
        name: dshm
  updateStrategy:
    type: OnDelete
status:
  availableReplicas: 1
  collisionCount: 0
  currentReplicas: 1
  currentRevision: orders-a-tftg-56dc498895
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  updateRevision: orders-a-tftg-56dc498895
  updatedReplicas: 1
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    firebreak.dev/database: none
  creationTimestamp: '2027-01-08T17:11:55Z'
  generation: 1
  name: client
  namespace: scenario-crunchy
  resourceVersion: '1730'
  uid: e5345142-e936-470d-be22-24da6a100f28
spec:
  containers:
  - command:
    - python3
    - /pods/writer.py
    - postgres
    - orders-primary
    - '942831400'
    env:
    - name: PGUSER
      value: orders
    - name: PGDATABASE
      value: orders
    - name: PGPASSWORD
      valueFrom:
        secretKeyRef:
          key: password
          name: orders-pguser-orders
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
    lastTransitionTime: '2027-01-08T17:11:56Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:11:55Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:11:56Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:11:56Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:11:55Z'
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
        startedAt: '2027-01-08T17:11:55Z'
    volumeMounts:
    - mountPath: /pods
      name: pods
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.12
  qosClass: Burstable
  startTime: '2027-01-08T17:11:55Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: database
    status: '{"conn_url":"postgres://orders-a-5d7v-0.orders-pods:5432/postgres","api_url":"https://orders-a-5d7v-0.orders-pods:8008/patroni","state":"running","role":"primary","version":"4.1.0","xlog_location":956422880,"timeline":7}'
  creationTimestamp: '2027-01-08T17:42:24Z'
  generateName: orders-a-5d7v-
  generation: 1
  labels:
    apps.kubernetes.io/pod-index: '0'
    controller-revision-hash: orders-a-5d7v-9f96ffb86
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-5d7v
    postgres-operator.crunchydata.com/instance-set: a
    postgres-operator.crunchydata.com/patroni: orders-ha
    postgres-operator.crunchydata.com/role: master
    statefulset.kubernetes.io/pod-name: orders-a-5d7v-0
  name: orders-a-5d7v-0
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders-a-5d7v
    uid: c110a685-8cbd-429c-aa9b-6c19da527708
  resourceVersion: '15601'
  uid: 3dddb2d9-c4f2-4e87-9c1b-fa7787bf375a
spec:
  containers:
  - command:
    - sh
    - -c
    - --
    - PATH="/usr/lib/postgresql/15/bin:/usr/libexec/postgresql15:/usr/pgsql-15/bin${PATH+:${PATH}}" && exec "$@"
    - --
    - patroni
    - /etc/patroni
    env:
    - name: PGDATA
      value: /pgdata/pg15
    - name: PGHOST
      value: /tmp/postgres
    - name: PGPORT
      value: '5432'
    - name: KRB5_CONFIG
      value: /etc/postgres/krb5.conf
    - name: KRB5RCACHEDIR
      value: /tmp
    - name: LDAPTLS_CACERT
      value: /etc/postgres/ldap/ca.crt
    - name: PATRONI_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.name
    - name: PATRONI_KUBERNETES_POD_IP
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: PATRONI_KUBERNETES_PORTS
      value: "- name: postgres\n  port: 5432\n  protocol: TCP\n"
    - name: PATRONI_POSTGRESQL_CONNECT_ADDRESS
      value: $(PATRONI_NAME).orders-pods:5432
    - name: PATRONI_POSTGRESQL_LISTEN
      value: '*:5432'
    - name: PATRONI_POSTGRESQL_CONFIG_DIR
      value: /pgdata/pg15
    - name: PATRONI_POSTGRESQL_DATA_DIR
      value: /pgdata/pg15
    - name: PATRONI_RESTAPI_CONNECT_ADDRESS
      value: $(PATRONI_NAME).orders-pods:8008
    - name: PATRONI_RESTAPI_LISTEN
      value: '*:8008'
    - name: PATRONICTL_CONFIG_FILE
      value: /etc/patroni
    - name: LD_PRELOAD
      value: /usr/lib64/libnss_wrapper.so
    - name: NSS_WRAPPER_PASSWD
      value: /tmp/nss_wrapper/postgres/passwd
    - name: NSS_WRAPPER_GROUP
      value: /tmp/nss_wrapper/postgres/group
    image: crunchydata/crunchy-postgres:ubi9-15.19-2633
    imagePullPolicy: IfNotPresent
    livenessProbe:
      failureThreshold: 3
      httpGet:
        path: /liveness
        port: 8008
        scheme: HTTPS
      initialDelaySeconds: 3
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    name: database
    ports:
    - containerPort: 5432
      name: postgres
      protocol: TCP
    readinessProbe:
      failureThreshold: 3
      httpGet:
        path: /readiness
        port: 8008
        scheme: HTTPS
      initialDelaySeconds: 3
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    resources:
      requests:
        cpu: 110m
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /pgconf/tls
      name: cert-volume
      readOnly: true
    - mountPath: /pgdata
      name: postgres-data
    - mountPath: /etc/database-containerinfo
      name: database-containerinfo
      readOnly: true
    - mountPath: /etc/pgbackrest/conf.d
      name: pgbackrest-config
      readOnly: true
    - mountPath: /etc/patroni
      name: patroni-config
      readOnly: true
    - mountPath: /tmp
      name: tmp
    - mountPath: /dev/shm
      name: dshm
  - command:
    - bash
    - -ceu
    - --
    - "monitor() {\n# Parameters for curl when managing autogrow annotation.\nAPISERVER=\"https://kubernetes.default.svc\"\nSERVICEACCOUNT=\"/var/run/secrets/kubernetes.io/serviceaccount\"\nNAMESPACE=$(cat \"${SERVICEACCOUNT}/namespace\")\nTOKEN=$(cat \"${SERVICEACCOUNT}/token\")\nCACERT=\"${SERVICEACCOUNT}/ca.crt\"\n\n# Manage autogrow annotation.\n# Return size in Mebibytes.\nmanageAutogrowAnnotation() {\n  local volume=$1\n  local trigger=$2\n  local maxGrow=$3\n\n  size=$(df --block-size=M /\"${volume}\")\n  read -r _ size _ <<< \"${size#*$'\\n'}\"\n  use=$(df /\"${volume}\")\n  read -r _ _ _ _ use _ <<< \"${use#*$'\\n'}\"\n  sizeInt=\"${size//M/}\"\n  # Use the sed punctuation class, because the shell will not accept the percent sign in an expansion.\n  useInt=${use//[[:punct:]]/}\n  triggerExpansion=\"$((useInt > trigger))\"\n  if [[ ${triggerExpansion} -eq 1 ]]; then\n    newSize=\"$(((sizeInt / 2)+sizeInt))\"\n    # Only compare with maxGrow if it is set (not empty)\n    if [[ -n
      \"${maxGrow}\" ]]; then\n        # check to see how much we would normally grow\n        sizeDiff=$((newSize - sizeInt))\n\n        # Compare the size difference to the maxGrow; if it is greater, cap it to maxGrow\n        if [[ ${sizeDiff} -gt ${maxGrow} ]]; then\n            newSize=$((sizeInt + maxGrow))\n        fi\n    fi\n    newSizeMi=\"${newSize}Mi\"\n    d='[{\"op\": \"add\", \"path\": \"/metadata/annotations/suggested-'\"${volume}\"'-pvc-size\", \"value\": \"'\"${newSizeMi}\"'\"}]'\n    curl --cacert \"${CACERT}\" --header \"Authorization: Bearer ${TOKEN}\" -XPATCH \"${APISERVER}/api/v1/namespaces/${NAMESPACE}/pods/${HOSTNAME}?fieldManager=kubectl-annotate\" -H \"Content-Type: application/json-patch+json\" --data \"${d}\"\n  fi\n}\n\ndeclare -r directory=\"/pgconf/tls\"\nexec {fd}<> <(:||:)\nwhile read -r -t 5 -u \"${fd}\" ||:; do\n  # Manage replication certificate.\n  if [[ \"${directory}\" -nt \"/proc/self/fd/${fd}\" ]] &&\n    install -D --mode=0600 -t \"/tmp/replication\"
      \"${directory}\"/{replication/tls.crt,replication/tls.key,replication/ca.crt} &&\n    pkill -HUP --exact --parent=1 postgres\n  then\n    exec {fd}>&- && exec {fd}<> <(:||:)\n    stat --format='Loaded certificates dated %y' \"${directory}\"\n  fi\n\n  # manage autogrow annotation for the pgData volume\n  manageAutogrowAnnotation \"pgdata\" \"75\" \"\"\n  # manage autogrow annotation for the pgWAL volume, if it exists\n  if [[ -d /pgwal ]]; then\n    manageAutogrowAnnotation \"pgwal\" \"75\" \"\"\n  fi\ndone\n}; export -f monitor; exec -a \"$0\" bash -ceu monitor"
    - replication-cert-copy
    image: crunchydata/crunchy-postgres:ubi9-15.19-2633
    imagePullPolicy: IfNotPresent
    name: replication-cert-copy
    resources: {}
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /pgconf/tls
      name: cert-volume
      readOnly: true
    - mountPath: /pgdata
      name: postgres-data
    - mountPath: /tmp
      name: tmp
  - command:
    - pgbackrest
    - server
    env:
    - name: LD_PRELOAD
      value: /usr/lib64/libnss_wrapper.so
    - name: NSS_WRAPPER_PASSWD
      value: /tmp/nss_wrapper/postgres/passwd
    - name: NSS_WRAPPER_GROUP
      value: /tmp/nss_wrapper/postgres/group
    image: crunchydata/crunchy-pgbackrest:ubi9-2.59.0-2633
    imagePullPolicy: IfNotPresent
    livenessProbe:
      exec:
        command:
        - pgbackrest
        - server-ping
      failureThreshold: 3
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 1
    name: pgbackrest
    resources: {}
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /etc/pgbackrest/server
      name: pgbackrest-server
      readOnly: true
    - mountPath: /pgdata
      name: postgres-data
    - mountPath: /etc/pgbackrest/conf.d
      name: pgbackrest-config
      readOnly: true
    - mountPath: /tmp
      name: tmp
  - command:
    - bash
    - -ceu
    - --
    - "monitor() {\n# Parameters for curl when managing autogrow annotation.\nAPISERVER=\"https://kubernetes.default.svc\"\nSERVICEACCOUNT=\"/var/run/secrets/kubernetes.io/serviceaccount\"\nNAMESPACE=$(cat \"${SERVICEACCOUNT}\"/namespace)\nTOKEN=$(cat \"${SERVICEACCOUNT}\"/token)\nCACERT=${SERVICEACCOUNT}/ca.crt\n\n# Manage autogrow annotation.\n# Return size in Mebibytes.\nmanageAutogrowAnnotation() {\n  local volume=$1\n  local trigger=$2\n  local maxGrow=$3\n\n  size=$(df --block-size=M \"/pgbackrest/${volume}\")\n  read -r _ size _ <<< \"${size#*$'\\n'}\"\n  use=$(df \"/pgbackrest/${volume}\")\n  read -r _ _ _ _ use _ <<< \"${use#*$'\\n'}\"\n  sizeInt=\"${size//M/}\"\n  # Use the sed punctuation class, because the shell will not accept the percent sign in an expansion.\n  useInt=${use//[[:punct:]]/}\n  triggerExpansion=\"$((useInt > trigger))\"\n  if [[ ${triggerExpansion} -eq 1 ]]; then\n    newSize=\"$(((sizeInt / 2)+sizeInt))\"\n    # Only compare with maxGrow if it is set (not empty)\n
      \   if [[ -n \"${maxGrow}\" ]]; then\n        # check to see how much we would normally grow\n        sizeDiff=$((newSize - sizeInt))\n\n        # Compare the size difference to the maxGrow; if it is greater, cap it to maxGrow\n        if [[ ${sizeDiff} -gt ${maxGrow} ]]; then\n            newSize=$((sizeInt + maxGrow))\n        fi\n    fi\n    newSizeMi=\"${newSize}Mi\"\n    d='[{\"op\": \"add\", \"path\": \"/metadata/annotations/suggested-'\"${volume}\"'-pvc-size\", \"value\": \"'\"${newSizeMi}\"'\"}]'\n    curl --cacert \"${CACERT}\" --header \"Authorization: Bearer ${TOKEN}\" -XPATCH \"${APISERVER}/api/v1/namespaces/${NAMESPACE}/pods/${HOSTNAME}?fieldManager=kubectl-annotate\" -H \"Content-Type: application/json-patch+json\" --data \"${d}\"\n  fi\n}\n\nexec {fd}<> <(:||:)\nuntil read -r -t 5 -u \"${fd}\"; do\n  if\n    [[ \"${filename}\" -nt \"/proc/self/fd/${fd}\" ]] &&\n    pkill -HUP --exact --parent=0 pgbackrest\n  then\n    exec {fd}>&- && exec {fd}<> <(:||:)\n    stat --dereference
      --format='Loaded configuration dated %y' \"${filename}\"\n  elif\n    { [[ \"${directory}\" -nt \"/proc/self/fd/${fd}\" ]] ||\n      [[ \"${authority}\" -nt \"/proc/self/fd/${fd}\" ]]\n    } &&\n    pkill -HUP --exact --parent=0 pgbackrest\n  then\n    exec {fd}>&- && exec {fd}<> <(:||:)\n    stat --format='Loaded certificates dated %y' \"${directory}\"\n  fi\n\n  # manage autogrow annotation for the repo1 volume, if it exists\n  if [[ -d /pgbackrest/repo1 ]]; then\n    manageAutogrowAnnotation \"repo1\" \"75\" \"\"\n  fi\n\n  # manage autogrow annotation for the repo2 volume, if it exists\n  if [[ -d /pgbackrest/repo2 ]]; then\n    manageAutogrowAnnotation \"repo2\" \"75\" \"\"\n  fi\n\n  # manage autogrow annotation for the repo3 volume, if it exists\n  if [[ -d /pgbackrest/repo3 ]]; then\n    manageAutogrowAnnotation \"repo3\" \"75\" \"\"\n  fi\n\n  # manage autogrow annotation for the repo4 volume, if it exists\n  if [[ -d /pgbackrest/repo4 ]]; then\n    manageAutogrowAnnotation
      \"repo4\" \"75\" \"\"\n  fi\n\ndone\n}; export directory=\"$1\" authority=\"$2\" filename=\"$3\"; export -f monitor; exec -a \"$0\" bash -ceu monitor"
    - pgbackrest-config
    - /etc/pgbackrest/server
    - /etc/pgbackrest/conf.d/~postgres-operator/tls-ca.crt
    - /etc/pgbackrest/conf.d/~postgres-operator_server.conf
    image: crunchydata/crunchy-pgbackrest:ubi9-2.59.0-2633
    imagePullPolicy: IfNotPresent
    name: pgbackrest-config
    resources: {}
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /etc/pgbackrest/server
      name: pgbackrest-server
      readOnly: true
    - mountPath: /etc/pgbackrest/conf.d
      name: pgbackrest-config
      readOnly: true
    - mountPath: /tmp
      name: tmp
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
  hostname: orders-a-5d7v-0
  initContainers:
  - command:
    - bash
    - -ceu
    - --
    - "declare -r expected_major_version=\"$1\" pgwal_directory=\"$2\"\ndataDirectory() { if [[ ! -e \"$1\" || -O \"$1\" ]]; then install --directory --mode=0750 \"$1\"; elif [[ -w \"$1\" && -g \"$1\" ]]; then recreate \"$1\" '0750'; else false; fi; }\npermissions() { while [[ -n \"$1\" ]]; do set \"${1%/*}\" \"$@\"; done; shift; stat -Lc '%A %4u %4g %n' \"$@\"; }\nhalt() { local rc=$?; >&2 echo \"$@\"; exit \"${rc/#0/1}\"; }\nresults() { printf '::postgres-operator: %s::%s\\n' \"$@\"; }\nrecreate() (\n  local tmp; tmp=$(mktemp -d -p \"${1%/*}\"); GLOBIGNORE='.:..'; set -x\n  chmod \"$2\" \"${tmp}\"; mv \"$1\"/* \"${tmp}\"; rmdir \"$1\"; mv \"${tmp}\" \"$1\"\n)\nsafelink() (\n  local desired=\"$1\" name=\"$2\" current\n  current=$(realpath \"${name}\")\n  if [[ \"${current}\" == \"${desired}\" ]]; then return; fi\n  set -x; mv --no-target-directory \"${current}\" \"${desired}\"\n  ln --no-dereference --force --symbolic \"${desired}\" \"${name}\"\n)\nPATH=\"/usr/lib/postgresql/15/bin:/usr/libexec/postgresql15:/usr/pgsql-15/bin${PATH+:${PATH}}\"\necho
      Initializing ...\nresults 'uid' \"$(id -u ||:)\" 'gid' \"$(id -G ||:)\"\nif [[ \"${pgwal_directory}\" == *\"pgwal/\"* ]] && [[ ! -d \"/pgwal/pgbackrest-spool\" ]];then rm -rf \"/pgdata/pgbackrest-spool\" && mkdir -p \"/pgwal/pgbackrest-spool\" && ln --force --symbolic \"/pgwal/pgbackrest-spool\" \"/pgdata/pgbackrest-spool\";fi\nif [[ ! -e \"/pgdata/pgbackrest-spool\" ]];then rm -rf /pgdata/pgbackrest-spool;fi\nresults 'postgres path' \"$(command -v postgres ||:)\"\nresults 'postgres version' \"${postgres_version:=$(postgres --version ||:)}\"\n[[ \"${postgres_version}\" =~ \") ${expected_major_version}\"($|[^0-9]) ]] ||\nhalt Expected PostgreSQL version \"${expected_major_version}\"\nresults 'config directory' \"${PGDATA:?}\"\npostgres_data_directory=$([[ -d \"${PGDATA}\" ]] && postgres -C data_directory || echo \"${PGDATA}\")\nresults 'data directory' \"${postgres_data_directory}\"\n[[ \"${postgres_data_directory}\" == \"${PGDATA}\" ]] ||\nhalt Expected matching config and data directories\nbootstrap_dir=\"${postgres_data_directory}_bootstrap\"\n[[
      -d \"${bootstrap_dir}\" ]] && postgres_data_directory=\"${bootstrap_dir}\" && results 'bootstrap directory' \"${bootstrap_dir}\"\ndataDirectory \"${postgres_data_directory}\" || halt \"$(permissions \"${postgres_data_directory}\" ||:)\"\n(mkdir -p '/pgdata/logs/postgres' && { chmod 0775 '/pgdata/logs/postgres' '/pgdata/logs' || :; }) ||\nhalt \"$(permissions '/pgdata/logs/postgres' ||:)\"\n(mkdir -p '/pgdata/patroni/log' && { chmod 0775 '/pgdata/patroni/log' '/pgdata/patroni' || :; }) ||\nhalt \"$(permissions '/pgdata/patroni/log' ||:)\"\n(mkdir -p '/pgdata/pgbackrest/log' && { chmod 0775 '/pgdata/pgbackrest/log' '/pgdata/pgbackrest' || :; }) ||\nhalt \"$(permissions '/pgdata/pgbackrest/log' ||:)\"\ninstall -D --mode=0600 -t \"/tmp/replication\" \"/pgconf/tls/replication\"/{tls.crt,tls.key,ca.crt}\n[[ -f \"${postgres_data_directory}/PG_VERSION\" ]] || exit 0\nresults 'data version' \"${postgres_data_version:=$(< \"${postgres_data_directory}/PG_VERSION\")}\"\n[[ \"${postgres_data_version}\"
      == \"${expected_major_version}\" ]] ||\nhalt Expected PostgreSQL data version \"${expected_major_version}\"\n[[ ! -f \"${postgres_data_directory}/postgresql.conf\" ]] &&\ntouch \"${postgres_data_directory}/postgresql.conf\"\nsafelink \"${pgwal_directory}\" \"${postgres_data_directory}/pg_wal\"\nresults 'wal directory' \"$(realpath \"${postgres_data_directory}/pg_wal\" ||:)\""
    - startup
    - '15'
    - /pgdata/pg15_wal
    env:
    - name: PGDATA
      value: /pgdata/pg15
    - name: PGHOST
      value: /tmp/postgres
    - name: PGPORT
      value: '5432'
    - name: KRB5_CONFIG
      value: /etc/postgres/krb5.conf
    - name: KRB5RCACHEDIR
      value: /tmp
    - name: LDAPTLS_CACERT
      value: /etc/postgres/ldap/ca.crt
    image: crunchydata/crunchy-postgres:ubi9-15.19-2633
    imagePullPolicy: IfNotPresent
    name: postgres-startup
    resources:
      requests:
        cpu: 110m
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /pgconf/tls
      name: cert-volume
      readOnly: true
    - mountPath: /pgdata
      name: postgres-data
    - mountPath: /tmp
      name: tmp
  - command:
    - bash
    - -c
    - "export NSS_WRAPPER_SUBDIR=postgres CRUNCHY_NSS_USERNAME=postgres CRUNCHY_NSS_USER_DESC=\"postgres\" \n# Define nss_wrapper directory and passwd & group files that will be utilized by nss_wrapper.  The\n# nss_wrapper_env.sh script (which also sets these vars) isn't sourced here since the nss_wrapper\n# has not yet been setup, and we therefore don't yet want the nss_wrapper vars in the environment.\nmkdir -p /tmp/nss_wrapper\nchmod g+rwx /tmp/nss_wrapper\n\nNSS_WRAPPER_DIR=\"/tmp/nss_wrapper/${NSS_WRAPPER_SUBDIR}\"\nNSS_WRAPPER_PASSWD=\"${NSS_WRAPPER_DIR}/passwd\"\nNSS_WRAPPER_GROUP=\"${NSS_WRAPPER_DIR}/group\"\n\n# create the nss_wrapper directory\nmkdir -p \"${NSS_WRAPPER_DIR}\"\n\n# grab the current user ID and group ID\nUSER_ID=$(id -u)\nexport USER_ID\nGROUP_ID=$(id -g)\nexport GROUP_ID\n\n# get copies of the passwd and group files\n[[ -f \"${NSS_WRAPPER_PASSWD}\" ]] || cp \"/etc/passwd\" \"${NSS_WRAPPER_PASSWD}\"\n[[ -f \"${NSS_WRAPPER_GROUP}\" ]] || cp \"/etc/group\" \"${NSS_WRAPPER_GROUP}\"\n\n#
      if the username is missing from the passwd file, then add it\nif [[ ! $(cat \"${NSS_WRAPPER_PASSWD}\") =~ ${CRUNCHY_NSS_USERNAME}:x:${USER_ID} ]]; then\n    echo \"nss_wrapper: adding user\"\n    passwd_tmp=\"${NSS_WRAPPER_DIR}/passwd_tmp\"\n    cp \"${NSS_WRAPPER_PASSWD}\" \"${passwd_tmp}\"\n    sed -i \"/${CRUNCHY_NSS_USERNAME}:x:/d\" \"${passwd_tmp}\"\n    # needed for OCP 4.x because crio updates /etc/passwd with an entry for USER_ID\n    sed -i \"/${USER_ID}:x:/d\" \"${passwd_tmp}\"\n    printf '${CRUNCHY_NSS_USERNAME}:x:${USER_ID}:${GROUP_ID}:${CRUNCHY_NSS_USER_DESC}:${HOME}:/bin/bash\\n' >> \"${passwd_tmp}\"\n    envsubst < \"${passwd_tmp}\" > \"${NSS_WRAPPER_PASSWD}\"\n    rm \"${passwd_tmp}\"\nelse\n    echo \"nss_wrapper: user exists\"\nfi\n\n# if the username (which will be the same as the group name) is missing from group file, then add it\nif [[ ! $(cat \"${NSS_WRAPPER_GROUP}\") =~ ${CRUNCHY_NSS_USERNAME}:x:${USER_ID} ]]; then\n    echo \"nss_wrapper: adding group\"\n
      \   group_tmp=\"${NSS_WRAPPER_DIR}/group_tmp\"\n    cp \"${NSS_WRAPPER_GROUP}\" \"${group_tmp}\"\n    sed -i \"/${CRUNCHY_NSS_USERNAME}:x:/d\" \"${group_tmp}\"\n    printf '${CRUNCHY_NSS_USERNAME}:x:${USER_ID}:${CRUNCHY_NSS_USERNAME}\\n' >> \"${group_tmp}\"\n    envsubst < \"${group_tmp}\" > \"${NSS_WRAPPER_GROUP}\"\n    rm \"${group_tmp}\"\nelse\n    echo \"nss_wrapper: group exists\"\nfi\n\n# export the nss_wrapper env vars\n# define nss_wrapper directory and passwd & group files that will be utilized by nss_wrapper\nNSS_WRAPPER_DIR=\"/tmp/nss_wrapper/${NSS_WRAPPER_SUBDIR}\"\nNSS_WRAPPER_PASSWD=\"${NSS_WRAPPER_DIR}/passwd\"\nNSS_WRAPPER_GROUP=\"${NSS_WRAPPER_DIR}/group\"\n\nexport LD_PRELOAD=/usr/lib64/libnss_wrapper.so\nexport NSS_WRAPPER_PASSWD=\"${NSS_WRAPPER_PASSWD}\"\nexport NSS_WRAPPER_GROUP=\"${NSS_WRAPPER_GROUP}\"\n\necho \"nss_wrapper: environment configured\"\n"
    image: crunchydata/crunchy-postgres:ubi9-15.19-2633
    imagePullPolicy: IfNotPresent
    name: nss-wrapper-init
    resources:
      requests:
        cpu: 110m
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /tmp
      name: tmp
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext:
    fsGroup: 26
    fsGroupChangePolicy: OnRootMismatch
  serviceAccount: orders-instance
  serviceAccountName: orders-instance
  shareProcessNamespace: true
  subdomain: orders-pods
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
  topologySpreadConstraints:
  - labelSelector:
      matchExpressions:
      - key: postgres-operator.crunchydata.com/data
        operator: In
        values:
        - postgres
        - pgbackrest
      matchLabels:
        postgres-operator.crunchydata.com/cluster: orders
    maxSkew: 1
    topologyKey: kubernetes.io/hostname
    whenUnsatisfiable: ScheduleAnyway
  - labelSelector:
      matchExpressions:
      - key: postgres-operator.crunchydata.com/data
        operator: In
        values:
        - postgres
        - pgbackrest
      matchLabels:
        postgres-operator.crunchydata.com/cluster: orders
    maxSkew: 1
    topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: ScheduleAnyway
  volumes:
  - name: cert-volume
    projected:
      defaultMode: 384
      sources:
      - secret:
          items:
          - key: tls.crt
            path: tls.crt
          - key: tls.key
            path: tls.key
          - key: ca.crt
            path: ca.crt
          name: orders-cluster-cert
      - secret:
          items:
          - key: tls.crt
            path: replication/tls.crt
          - key: tls.key
            path: replication/tls.key
          - key: ca.crt
            path: replication/ca.crt
          name: orders-replication-cert
  - name: postgres-data
    persistentVolumeClaim:
      claimName: orders-a-5d7v-pgdata
  - downwardAPI:
      defaultMode: 420
      items:
      - path: cpu_limit
        resourceFieldRef:
          containerName: database
          divisor: '0'
          resource: limits.cpu
      - path: cpu_request
        resourceFieldRef:
          containerName: database
          divisor: '0'
          resource: requests.cpu
      - path: mem_limit
        resourceFieldRef:
          containerName: database
          divisor: '0'
          resource: limits.memory
      - path: mem_request
        resourceFieldRef:
          containerName: database
          divisor: '0'
          resource: requests.memory
      - fieldRef:
          apiVersion: v1
          fieldPath: metadata.labels
        path: labels
      - fieldRef:
          apiVersion: v1
          fieldPath: metadata.annotations
        path: annotations
    name: database-containerinfo
  - name: pgbackrest-server
    projected:
      defaultMode: 420
      sources:
      - secret:
          items:
          - key: pgbackrest-server.crt
            path: server-tls.crt
          - key: pgbackrest-server.key
            mode: 384
            path: server-tls.key
          name: orders-a-5d7v-certs
  - name: pgbackrest-config
    projected:
      defaultMode: 420
      sources:
      - secret:
          name: backup-credentials
      - configMap:
          items:
          - key: pgbackrest_instance.conf
            path: pgbackrest_instance.conf
          - key: config-hash
            path: config-hash
          - key: pgbackrest-server.conf
            path: ~postgres-operator_server.conf
          name: orders-pgbackrest-config
      - secret:
          items:
          - key: pgbackrest.ca-roots
            path: ~postgres-operator/tls-ca.crt
          - key: pgbackrest-client.crt
            path: ~postgres-operator/client-tls.crt
          - key: pgbackrest-client.key
            mode: 384
            path: ~postgres-operator/client-tls.key
          name: orders-pgbackrest
          optional: true
  - name: patroni-config
    projected:
      defaultMode: 420
      sources:
      - configMap:
          items:
          - key: patroni.yaml
            path: ~postgres-operator_cluster.yaml
          name: orders-config
      - configMap:
          items:
          - key: patroni.yaml
            path: ~postgres-operator_instance.yaml
          name: orders-a-5d7v-config
      - secret:
          items:
          - key: patroni.ca-roots
            path: ~postgres-operator/patroni.ca-roots
          - key: patroni.crt-combined
            path: ~postgres-operator/patroni.crt+key
          name: orders-a-5d7v-certs
  - emptyDir:
      sizeLimit: 16Mi
    name: tmp
  - emptyDir:
      medium: Memory
    name: dshm
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:42:54Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:42:55Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:42:58Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:42:58Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:42:53Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: library/postgresql:15.14
    lastState: {}
    name: database
    ready: true
    resources:
      requests:
        cpu: 110m
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T17:42:55Z'
    volumeMounts:
    - mountPath: /pgconf/tls
      name: cert-volume
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /pgdata
      name: postgres-data
    - mountPath: /etc/database-containerinfo
      name: database-containerinfo
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /etc/pgbackrest/conf.d
      name: pgbackrest-config
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /etc/patroni
      name: patroni-config
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /tmp
      name: tmp
    - mountPath: /dev/shm
      name: dshm
  - image: library/postgresql:15.14
    lastState: {}
    name: pgbackrest
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T17:42:55Z'
    volumeMounts:
    - mountPath: /etc/pgbackrest/server
      name: pgbackrest-server
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /pgdata
      name: postgres-data
    - mountPath: /etc/pgbackrest/conf.d
      name: pgbackrest-config
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /tmp
      name: tmp
  - image: library/postgresql:15.14
    lastState: {}
    name: pgbackrest-config
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T17:42:56Z'
    volumeMounts:
    - mountPath: /etc/pgbackrest/server
      name: pgbackrest-server
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /etc/pgbackrest/conf.d
      name: pgbackrest-config
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /tmp
      name: tmp
  - image: library/postgresql:15.14
    lastState: {}
    name: replication-cert-copy
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T17:42:55Z'
    volumeMounts:
    - mountPath: /pgconf/tls
      name: cert-volume
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /pgdata
      name: postgres-data
    - mountPath: /tmp
      name: tmp
  hostIP: 10.244.0.1
  initContainerStatuses:
  - image: library/postgresql:15.14
    lastState: {}
    name: postgres-startup
    ready: true
    resources:
      requests:
        cpu: 110m
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T17:42:54Z'
        reason: Completed
        startedAt: '2027-01-08T17:42:53Z'
    volumeMounts:
    - mountPath: /pgconf/tls
      name: cert-volume
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /pgdata
      name: postgres-data
    - mountPath: /tmp
      name: tmp
  - image: library/postgresql:15.14
    lastState: {}
    name: nss-wrapper-init
    ready: true
    resources:
      requests:
        cpu: 110m
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T17:42:54Z'
        reason: Completed
        startedAt: '2027-01-08T17:42:54Z'
    volumeMounts:
    - mountPath: /tmp
      name: tmp
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.51
  qosClass: Burstable
  startTime: '2027-01-08T17:42:53Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: database
    status: '{"conn_url":"postgres://orders-a-qg8g-0.orders-pods:5432/postgres","api_url":"https://orders-a-qg8g-0.orders-pods:8008/patroni","state":"running","role":"replica","version":"4.1.0","xlog_location":956422880,"replay_lsn":956422880,"receive_lsn":956422880,"replication_state":"streaming","timeline":7}'
  creationTimestamp: '2027-01-08T17:38:07Z'
  generateName: orders-a-qg8g-
  generation: 1
  labels:
    apps.kubernetes.io/pod-index: '0'
    controller-revision-hash: orders-a-qg8g-5f876775fc
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-qg8g
    postgres-operator.crunchydata.com/instance-set: a
    postgres-operator.crunchydata.com/patroni: orders-ha
    postgres-operator.crunchydata.com/role: replica
    statefulset.kubernetes.io/pod-name: orders-a-qg8g-0
  name: orders-a-qg8g-0
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders-a-qg8g
    uid: 7f221fc2-894d-49a7-8d80-88e93c818c15
  resourceVersion: '15603'
  uid: a97582d2-e096-4b05-9f14-52357e230d78
spec:
  containers:
  - command:
    - sh
    - -c
    - --
    - PATH="/usr/lib/postgresql/15/bin:/usr/libexec/postgresql15:/usr/pgsql-15/bin${PATH+:${PATH}}" && exec "$@"
    - --
    - patroni
    - /etc/patroni
    env:
    - name: PGDATA
      value: /pgdata/pg15
    - name: PGHOST
      value: /tmp/postgres
    - name: PGPORT
      value: '5432'
    - name: KRB5_CONFIG
      value: /etc/postgres/krb5.conf
    - name: KRB5RCACHEDIR
      value: /tmp
    - name: LDAPTLS_CACERT
      value: /etc/postgres/ldap/ca.crt
    - name: PATRONI_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.name
    - name: PATRONI_KUBERNETES_POD_IP
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: PATRONI_KUBERNETES_PORTS
      value: "- name: postgres\n  port: 5432\n  protocol: TCP\n"
    - name: PATRONI_POSTGRESQL_CONNECT_ADDRESS
      value: $(PATRONI_NAME).orders-pods:5432
    - name: PATRONI_POSTGRESQL_LISTEN
      value: '*:5432'
    - name: PATRONI_POSTGRESQL_CONFIG_DIR
      value: /pgdata/pg15
    - name: PATRONI_POSTGRESQL_DATA_DIR
      value: /pgdata/pg15
    - name: PATRONI_RESTAPI_CONNECT_ADDRESS
      value: $(PATRONI_NAME).orders-pods:8008
    - name: PATRONI_RESTAPI_LISTEN
      value: '*:8008'
    - name: PATRONICTL_CONFIG_FILE
      value: /etc/patroni
    - name: LD_PRELOAD
      value: /usr/lib64/libnss_wrapper.so
    - name: NSS_WRAPPER_PASSWD
      value: /tmp/nss_wrapper/postgres/passwd
    - name: NSS_WRAPPER_GROUP
      value: /tmp/nss_wrapper/postgres/group
    image: crunchydata/crunchy-postgres:ubi9-15.19-2633
    imagePullPolicy: IfNotPresent
    livenessProbe:
      failureThreshold: 3
      httpGet:
        path: /liveness
        port: 8008
        scheme: HTTPS
      initialDelaySeconds: 3
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    name: database
    ports:
    - containerPort: 5432
      name: postgres
      protocol: TCP
    readinessProbe:
      failureThreshold: 3
      httpGet:
        path: /readiness
        port: 8008
        scheme: HTTPS
      initialDelaySeconds: 3
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    resources:
      requests:
        cpu: 110m
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /pgconf/tls
      name: cert-volume
      readOnly: true
    - mountPath: /pgdata
      name: postgres-data
    - mountPath: /etc/database-containerinfo
      name: database-containerinfo
      readOnly: true
    - mountPath: /etc/pgbackrest/conf.d
      name: pgbackrest-config
      readOnly: true
    - mountPath: /etc/patroni
      name: patroni-config
      readOnly: true
    - mountPath: /tmp
      name: tmp
    - mountPath: /dev/shm
      name: dshm
  - command:
    - bash
    - -ceu
    - --
    - "monitor() {\n# Parameters for curl when managing autogrow annotation.\nAPISERVER=\"https://kubernetes.default.svc\"\nSERVICEACCOUNT=\"/var/run/secrets/kubernetes.io/serviceaccount\"\nNAMESPACE=$(cat \"${SERVICEACCOUNT}/namespace\")\nTOKEN=$(cat \"${SERVICEACCOUNT}/token\")\nCACERT=\"${SERVICEACCOUNT}/ca.crt\"\n\n# Manage autogrow annotation.\n# Return size in Mebibytes.\nmanageAutogrowAnnotation() {\n  local volume=$1\n  local trigger=$2\n  local maxGrow=$3\n\n  size=$(df --block-size=M /\"${volume}\")\n  read -r _ size _ <<< \"${size#*$'\\n'}\"\n  use=$(df /\"${volume}\")\n  read -r _ _ _ _ use _ <<< \"${use#*$'\\n'}\"\n  sizeInt=\"${size//M/}\"\n  # Use the sed punctuation class, because the shell will not accept the percent sign in an expansion.\n  useInt=${use//[[:punct:]]/}\n  triggerExpansion=\"$((useInt > trigger))\"\n  if [[ ${triggerExpansion} -eq 1 ]]; then\n    newSize=\"$(((sizeInt / 2)+sizeInt))\"\n    # Only compare with maxGrow if it is set (not empty)\n    if [[ -n
      \"${maxGrow}\" ]]; then\n        # check to see how much we would normally grow\n        sizeDiff=$((newSize - sizeInt))\n\n        # Compare the size difference to the maxGrow; if it is greater, cap it to maxGrow\n        if [[ ${sizeDiff} -gt ${maxGrow} ]]; then\n            newSize=$((sizeInt + maxGrow))\n        fi\n    fi\n    newSizeMi=\"${newSize}Mi\"\n    d='[{\"op\": \"add\", \"path\": \"/metadata/annotations/suggested-'\"${volume}\"'-pvc-size\", \"value\": \"'\"${newSizeMi}\"'\"}]'\n    curl --cacert \"${CACERT}\" --header \"Authorization: Bearer ${TOKEN}\" -XPATCH \"${APISERVER}/api/v1/namespaces/${NAMESPACE}/pods/${HOSTNAME}?fieldManager=kubectl-annotate\" -H \"Content-Type: application/json-patch+json\" --data \"${d}\"\n  fi\n}\n\ndeclare -r directory=\"/pgconf/tls\"\nexec {fd}<> <(:||:)\nwhile read -r -t 5 -u \"${fd}\" ||:; do\n  # Manage replication certificate.\n  if [[ \"${directory}\" -nt \"/proc/self/fd/${fd}\" ]] &&\n    install -D --mode=0600 -t \"/tmp/replication\"
      \"${directory}\"/{replication/tls.crt,replication/tls.key,replication/ca.crt} &&\n    pkill -HUP --exact --parent=1 postgres\n  then\n    exec {fd}>&- && exec {fd}<> <(:||:)\n    stat --format='Loaded certificates dated %y' \"${directory}\"\n  fi\n\n  # manage autogrow annotation for the pgData volume\n  manageAutogrowAnnotation \"pgdata\" \"75\" \"\"\n  # manage autogrow annotation for the pgWAL volume, if it exists\n  if [[ -d /pgwal ]]; then\n    manageAutogrowAnnotation \"pgwal\" \"75\" \"\"\n  fi\ndone\n}; export -f monitor; exec -a \"$0\" bash -ceu monitor"
    - replication-cert-copy
    image: crunchydata/crunchy-postgres:ubi9-15.19-2633
    imagePullPolicy: IfNotPresent
    name: replication-cert-copy
    resources: {}
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /pgconf/tls
      name: cert-volume
      readOnly: true
    - mountPath: /pgdata
      name: postgres-data
    - mountPath: /tmp
      name: tmp
  - command:
    - pgbackrest
    - server
    env:
    - name: LD_PRELOAD
      value: /usr/lib64/libnss_wrapper.so
    - name: NSS_WRAPPER_PASSWD
      value: /tmp/nss_wrapper/postgres/passwd
    - name: NSS_WRAPPER_GROUP
      value: /tmp/nss_wrapper/postgres/group
    image: crunchydata/crunchy-pgbackrest:ubi9-2.59.0-2633
    imagePullPolicy: IfNotPresent
    livenessProbe:
      exec:
        command:
        - pgbackrest
        - server-ping
      failureThreshold: 3
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 1
    name: pgbackrest
    resources: {}
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /etc/pgbackrest/server
      name: pgbackrest-server
      readOnly: true
    - mountPath: /pgdata
      name: postgres-data
    - mountPath: /etc/pgbackrest/conf.d
      name: pgbackrest-config
      readOnly: true
    - mountPath: /tmp
      name: tmp
  - command:
    - bash
    - -ceu
    - --
    - "monitor() {\n# Parameters for curl when managing autogrow annotation.\nAPISERVER=\"https://kubernetes.default.svc\"\nSERVICEACCOUNT=\"/var/run/secrets/kubernetes.io/serviceaccount\"\nNAMESPACE=$(cat \"${SERVICEACCOUNT}\"/namespace)\nTOKEN=$(cat \"${SERVICEACCOUNT}\"/token)\nCACERT=${SERVICEACCOUNT}/ca.crt\n\n# Manage autogrow annotation.\n# Return size in Mebibytes.\nmanageAutogrowAnnotation() {\n  local volume=$1\n  local trigger=$2\n  local maxGrow=$3\n\n  size=$(df --block-size=M \"/pgbackrest/${volume}\")\n  read -r _ size _ <<< \"${size#*$'\\n'}\"\n  use=$(df \"/pgbackrest/${volume}\")\n  read -r _ _ _ _ use _ <<< \"${use#*$'\\n'}\"\n  sizeInt=\"${size//M/}\"\n  # Use the sed punctuation class, because the shell will not accept the percent sign in an expansion.\n  useInt=${use//[[:punct:]]/}\n  triggerExpansion=\"$((useInt > trigger))\"\n  if [[ ${triggerExpansion} -eq 1 ]]; then\n    newSize=\"$(((sizeInt / 2)+sizeInt))\"\n    # Only compare with maxGrow if it is set (not empty)\n
      \   if [[ -n \"${maxGrow}\" ]]; then\n        # check to see how much we would normally grow\n        sizeDiff=$((newSize - sizeInt))\n\n        # Compare the size difference to the maxGrow; if it is greater, cap it to maxGrow\n        if [[ ${sizeDiff} -gt ${maxGrow} ]]; then\n            newSize=$((sizeInt + maxGrow))\n        fi\n    fi\n    newSizeMi=\"${newSize}Mi\"\n    d='[{\"op\": \"add\", \"path\": \"/metadata/annotations/suggested-'\"${volume}\"'-pvc-size\", \"value\": \"'\"${newSizeMi}\"'\"}]'\n    curl --cacert \"${CACERT}\" --header \"Authorization: Bearer ${TOKEN}\" -XPATCH \"${APISERVER}/api/v1/namespaces/${NAMESPACE}/pods/${HOSTNAME}?fieldManager=kubectl-annotate\" -H \"Content-Type: application/json-patch+json\" --data \"${d}\"\n  fi\n}\n\nexec {fd}<> <(:||:)\nuntil read -r -t 5 -u \"${fd}\"; do\n  if\n    [[ \"${filename}\" -nt \"/proc/self/fd/${fd}\" ]] &&\n    pkill -HUP --exact --parent=0 pgbackrest\n  then\n    exec {fd}>&- && exec {fd}<> <(:||:)\n    stat --dereference
      --format='Loaded configuration dated %y' \"${filename}\"\n  elif\n    { [[ \"${directory}\" -nt \"/proc/self/fd/${fd}\" ]] ||\n      [[ \"${authority}\" -nt \"/proc/self/fd/${fd}\" ]]\n    } &&\n    pkill -HUP --exact --parent=0 pgbackrest\n  then\n    exec {fd}>&- && exec {fd}<> <(:||:)\n    stat --format='Loaded certificates dated %y' \"${directory}\"\n  fi\n\n  # manage autogrow annotation for the repo1 volume, if it exists\n  if [[ -d /pgbackrest/repo1 ]]; then\n    manageAutogrowAnnotation \"repo1\" \"75\" \"\"\n  fi\n\n  # manage autogrow annotation for the repo2 volume, if it exists\n  if [[ -d /pgbackrest/repo2 ]]; then\n    manageAutogrowAnnotation \"repo2\" \"75\" \"\"\n  fi\n\n  # manage autogrow annotation for the repo3 volume, if it exists\n  if [[ -d /pgbackrest/repo3 ]]; then\n    manageAutogrowAnnotation \"repo3\" \"75\" \"\"\n  fi\n\n  # manage autogrow annotation for the repo4 volume, if it exists\n  if [[ -d /pgbackrest/repo4 ]]; then\n    manageAutogrowAnnotation
      \"repo4\" \"75\" \"\"\n  fi\n\ndone\n}; export directory=\"$1\" authority=\"$2\" filename=\"$3\"; export -f monitor; exec -a \"$0\" bash -ceu monitor"
    - pgbackrest-config
    - /etc/pgbackrest/server
    - /etc/pgbackrest/conf.d/~postgres-operator/tls-ca.crt
    - /etc/pgbackrest/conf.d/~postgres-operator_server.conf
    image: crunchydata/crunchy-pgbackrest:ubi9-2.59.0-2633
    imagePullPolicy: IfNotPresent
    name: pgbackrest-config
    resources: {}
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /etc/pgbackrest/server
      name: pgbackrest-server
      readOnly: true
    - mountPath: /etc/pgbackrest/conf.d
      name: pgbackrest-config
      readOnly: true
    - mountPath: /tmp
      name: tmp
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
  hostname: orders-a-qg8g-0
  initContainers:
  - command:
    - bash
    - -ceu
    - --
    - "declare -r expected_major_version=\"$1\" pgwal_directory=\"$2\"\ndataDirectory() { if [[ ! -e \"$1\" || -O \"$1\" ]]; then install --directory --mode=0750 \"$1\"; elif [[ -w \"$1\" && -g \"$1\" ]]; then recreate \"$1\" '0750'; else false; fi; }\npermissions() { while [[ -n \"$1\" ]]; do set \"${1%/*}\" \"$@\"; done; shift; stat -Lc '%A %4u %4g %n' \"$@\"; }\nhalt() { local rc=$?; >&2 echo \"$@\"; exit \"${rc/#0/1}\"; }\nresults() { printf '::postgres-operator: %s::%s\\n' \"$@\"; }\nrecreate() (\n  local tmp; tmp=$(mktemp -d -p \"${1%/*}\"); GLOBIGNORE='.:..'; set -x\n  chmod \"$2\" \"${tmp}\"; mv \"$1\"/* \"${tmp}\"; rmdir \"$1\"; mv \"${tmp}\" \"$1\"\n)\nsafelink() (\n  local desired=\"$1\" name=\"$2\" current\n  current=$(realpath \"${name}\")\n  if [[ \"${current}\" == \"${desired}\" ]]; then return; fi\n  set -x; mv --no-target-directory \"${current}\" \"${desired}\"\n  ln --no-dereference --force --symbolic \"${desired}\" \"${name}\"\n)\nPATH=\"/usr/lib/postgresql/15/bin:/usr/libexec/postgresql15:/usr/pgsql-15/bin${PATH+:${PATH}}\"\necho
      Initializing ...\nresults 'uid' \"$(id -u ||:)\" 'gid' \"$(id -G ||:)\"\nif [[ \"${pgwal_directory}\" == *\"pgwal/\"* ]] && [[ ! -d \"/pgwal/pgbackrest-spool\" ]];then rm -rf \"/pgdata/pgbackrest-spool\" && mkdir -p \"/pgwal/pgbackrest-spool\" && ln --force --symbolic \"/pgwal/pgbackrest-spool\" \"/pgdata/pgbackrest-spool\";fi\nif [[ ! -e \"/pgdata/pgbackrest-spool\" ]];then rm -rf /pgdata/pgbackrest-spool;fi\nresults 'postgres path' \"$(command -v postgres ||:)\"\nresults 'postgres version' \"${postgres_version:=$(postgres --version ||:)}\"\n[[ \"${postgres_version}\" =~ \") ${expected_major_version}\"($|[^0-9]) ]] ||\nhalt Expected PostgreSQL version \"${expected_major_version}\"\nresults 'config directory' \"${PGDATA:?}\"\npostgres_data_directory=$([[ -d \"${PGDATA}\" ]] && postgres -C data_directory || echo \"${PGDATA}\")\nresults 'data directory' \"${postgres_data_directory}\"\n[[ \"${postgres_data_directory}\" == \"${PGDATA}\" ]] ||\nhalt Expected matching config and data directories\nbootstrap_dir=\"${postgres_data_directory}_bootstrap\"\n[[
      -d \"${bootstrap_dir}\" ]] && postgres_data_directory=\"${bootstrap_dir}\" && results 'bootstrap directory' \"${bootstrap_dir}\"\ndataDirectory \"${postgres_data_directory}\" || halt \"$(permissions \"${postgres_data_directory}\" ||:)\"\n(mkdir -p '/pgdata/logs/postgres' && { chmod 0775 '/pgdata/logs/postgres' '/pgdata/logs' || :; }) ||\nhalt \"$(permissions '/pgdata/logs/postgres' ||:)\"\n(mkdir -p '/pgdata/patroni/log' && { chmod 0775 '/pgdata/patroni/log' '/pgdata/patroni' || :; }) ||\nhalt \"$(permissions '/pgdata/patroni/log' ||:)\"\n(mkdir -p '/pgdata/pgbackrest/log' && { chmod 0775 '/pgdata/pgbackrest/log' '/pgdata/pgbackrest' || :; }) ||\nhalt \"$(permissions '/pgdata/pgbackrest/log' ||:)\"\ninstall -D --mode=0600 -t \"/tmp/replication\" \"/pgconf/tls/replication\"/{tls.crt,tls.key,ca.crt}\n[[ -f \"${postgres_data_directory}/PG_VERSION\" ]] || exit 0\nresults 'data version' \"${postgres_data_version:=$(< \"${postgres_data_directory}/PG_VERSION\")}\"\n[[ \"${postgres_data_version}\"
      == \"${expected_major_version}\" ]] ||\nhalt Expected PostgreSQL data version \"${expected_major_version}\"\n[[ ! -f \"${postgres_data_directory}/postgresql.conf\" ]] &&\ntouch \"${postgres_data_directory}/postgresql.conf\"\nsafelink \"${pgwal_directory}\" \"${postgres_data_directory}/pg_wal\"\nresults 'wal directory' \"$(realpath \"${postgres_data_directory}/pg_wal\" ||:)\""
    - startup
    - '15'
    - /pgdata/pg15_wal
    env:
    - name: PGDATA
      value: /pgdata/pg15
    - name: PGHOST
      value: /tmp/postgres
    - name: PGPORT
      value: '5432'
    - name: KRB5_CONFIG
      value: /etc/postgres/krb5.conf
    - name: KRB5RCACHEDIR
      value: /tmp
    - name: LDAPTLS_CACERT
      value: /etc/postgres/ldap/ca.crt
    image: crunchydata/crunchy-postgres:ubi9-15.19-2633
    imagePullPolicy: IfNotPresent
    name: postgres-startup
    resources:
      requests:
        cpu: 110m
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /pgconf/tls
      name: cert-volume
      readOnly: true
    - mountPath: /pgdata
      name: postgres-data
    - mountPath: /tmp
      name: tmp
  - command:
    - bash
    - -c
    - "export NSS_WRAPPER_SUBDIR=postgres CRUNCHY_NSS_USERNAME=postgres CRUNCHY_NSS_USER_DESC=\"postgres\" \n# Define nss_wrapper directory and passwd & group files that will be utilized by nss_wrapper.  The\n# nss_wrapper_env.sh script (which also sets these vars) isn't sourced here since the nss_wrapper\n# has not yet been setup, and we therefore don't yet want the nss_wrapper vars in the environment.\nmkdir -p /tmp/nss_wrapper\nchmod g+rwx /tmp/nss_wrapper\n\nNSS_WRAPPER_DIR=\"/tmp/nss_wrapper/${NSS_WRAPPER_SUBDIR}\"\nNSS_WRAPPER_PASSWD=\"${NSS_WRAPPER_DIR}/passwd\"\nNSS_WRAPPER_GROUP=\"${NSS_WRAPPER_DIR}/group\"\n\n# create the nss_wrapper directory\nmkdir -p \"${NSS_WRAPPER_DIR}\"\n\n# grab the current user ID and group ID\nUSER_ID=$(id -u)\nexport USER_ID\nGROUP_ID=$(id -g)\nexport GROUP_ID\n\n# get copies of the passwd and group files\n[[ -f \"${NSS_WRAPPER_PASSWD}\" ]] || cp \"/etc/passwd\" \"${NSS_WRAPPER_PASSWD}\"\n[[ -f \"${NSS_WRAPPER_GROUP}\" ]] || cp \"/etc/group\" \"${NSS_WRAPPER_GROUP}\"\n\n#
      if the username is missing from the passwd file, then add it\nif [[ ! $(cat \"${NSS_WRAPPER_PASSWD}\") =~ ${CRUNCHY_NSS_USERNAME}:x:${USER_ID} ]]; then\n    echo \"nss_wrapper: adding user\"\n    passwd_tmp=\"${NSS_WRAPPER_DIR}/passwd_tmp\"\n    cp \"${NSS_WRAPPER_PASSWD}\" \"${passwd_tmp}\"\n    sed -i \"/${CRUNCHY_NSS_USERNAME}:x:/d\" \"${passwd_tmp}\"\n    # needed for OCP 4.x because crio updates /etc/passwd with an entry for USER_ID\n    sed -i \"/${USER_ID}:x:/d\" \"${passwd_tmp}\"\n    printf '${CRUNCHY_NSS_USERNAME}:x:${USER_ID}:${GROUP_ID}:${CRUNCHY_NSS_USER_DESC}:${HOME}:/bin/bash\\n' >> \"${passwd_tmp}\"\n    envsubst < \"${passwd_tmp}\" > \"${NSS_WRAPPER_PASSWD}\"\n    rm \"${passwd_tmp}\"\nelse\n    echo \"nss_wrapper: user exists\"\nfi\n\n# if the username (which will be the same as the group name) is missing from group file, then add it\nif [[ ! $(cat \"${NSS_WRAPPER_GROUP}\") =~ ${CRUNCHY_NSS_USERNAME}:x:${USER_ID} ]]; then\n    echo \"nss_wrapper: adding group\"\n
      \   group_tmp=\"${NSS_WRAPPER_DIR}/group_tmp\"\n    cp \"${NSS_WRAPPER_GROUP}\" \"${group_tmp}\"\n    sed -i \"/${CRUNCHY_NSS_USERNAME}:x:/d\" \"${group_tmp}\"\n    printf '${CRUNCHY_NSS_USERNAME}:x:${USER_ID}:${CRUNCHY_NSS_USERNAME}\\n' >> \"${group_tmp}\"\n    envsubst < \"${group_tmp}\" > \"${NSS_WRAPPER_GROUP}\"\n    rm \"${group_tmp}\"\nelse\n    echo \"nss_wrapper: group exists\"\nfi\n\n# export the nss_wrapper env vars\n# define nss_wrapper directory and passwd & group files that will be utilized by nss_wrapper\nNSS_WRAPPER_DIR=\"/tmp/nss_wrapper/${NSS_WRAPPER_SUBDIR}\"\nNSS_WRAPPER_PASSWD=\"${NSS_WRAPPER_DIR}/passwd\"\nNSS_WRAPPER_GROUP=\"${NSS_WRAPPER_DIR}/group\"\n\nexport LD_PRELOAD=/usr/lib64/libnss_wrapper.so\nexport NSS_WRAPPER_PASSWD=\"${NSS_WRAPPER_PASSWD}\"\nexport NSS_WRAPPER_GROUP=\"${NSS_WRAPPER_GROUP}\"\n\necho \"nss_wrapper: environment configured\"\n"
    image: crunchydata/crunchy-postgres:ubi9-15.19-2633
    imagePullPolicy: IfNotPresent
    name: nss-wrapper-init
    resources:
      requests:
        cpu: 110m
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /tmp
      name: tmp
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext:
    fsGroup: 26
    fsGroupChangePolicy: OnRootMismatch
  serviceAccount: orders-instance
  serviceAccountName: orders-instance
  shareProcessNamespace: true
  subdomain: orders-pods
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
  topologySpreadConstraints:
  - labelSelector:
      matchExpressions:
      - key: postgres-operator.crunchydata.com/data
        operator: In
        values:
        - postgres
        - pgbackrest
      matchLabels:
        postgres-operator.crunchydata.com/cluster: orders
    maxSkew: 1
    topologyKey: kubernetes.io/hostname
    whenUnsatisfiable: ScheduleAnyway
  - labelSelector:
      matchExpressions:
      - key: postgres-operator.crunchydata.com/data
        operator: In
        values:
        - postgres
        - pgbackrest
      matchLabels:
        postgres-operator.crunchydata.com/cluster: orders
    maxSkew: 1
    topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: ScheduleAnyway
  volumes:
  - name: cert-volume
    projected:
      defaultMode: 384
      sources:
      - secret:
          items:
          - key: tls.crt
            path: tls.crt
          - key: tls.key
            path: tls.key
          - key: ca.crt
            path: ca.crt
          name: orders-cluster-cert
      - secret:
          items:
          - key: tls.crt
            path: replication/tls.crt
          - key: tls.key
            path: replication/tls.key
          - key: ca.crt
            path: replication/ca.crt
          name: orders-replication-cert
  - name: postgres-data
    persistentVolumeClaim:
      claimName: orders-a-qg8g-pgdata
  - downwardAPI:
      defaultMode: 420
      items:
      - path: cpu_limit
        resourceFieldRef:
          containerName: database
          divisor: '0'
          resource: limits.cpu
      - path: cpu_request
        resourceFieldRef:
          containerName: database
          divisor: '0'
          resource: requests.cpu
      - path: mem_limit
        resourceFieldRef:
          containerName: database
          divisor: '0'
          resource: limits.memory
      - path: mem_request
        resourceFieldRef:
          containerName: database
          divisor: '0'
          resource: requests.memory
      - fieldRef:
          apiVersion: v1
          fieldPath: metadata.labels
        path: labels
      - fieldRef:
          apiVersion: v1
          fieldPath: metadata.annotations
        path: annotations
    name: database-containerinfo
  - name: pgbackrest-server
    projected:
      defaultMode: 420
      sources:
      - secret:
          items:
          - key: pgbackrest-server.crt
            path: server-tls.crt
          - key: pgbackrest-server.key
            mode: 384
            path: server-tls.key
          name: orders-a-qg8g-certs
  - name: pgbackrest-config
    projected:
      defaultMode: 420
      sources:
      - secret:
          name: backup-credentials
      - configMap:
          items:
          - key: pgbackrest_instance.conf
            path: pgbackrest_instance.conf
          - key: config-hash
            path: config-hash
          - key: pgbackrest-server.conf
            path: ~postgres-operator_server.conf
          name: orders-pgbackrest-config
      - secret:
          items:
          - key: pgbackrest.ca-roots
            path: ~postgres-operator/tls-ca.crt
          - key: pgbackrest-client.crt
            path: ~postgres-operator/client-tls.crt
          - key: pgbackrest-client.key
            mode: 384
            path: ~postgres-operator/client-tls.key
          name: orders-pgbackrest
          optional: true
  - name: patroni-config
    projected:
      defaultMode: 420
      sources:
      - configMap:
          items:
          - key: patroni.yaml
            path: ~postgres-operator_cluster.yaml
          name: orders-config
      - configMap:
          items:
          - key: patroni.yaml
            path: ~postgres-operator_instance.yaml
          name: orders-a-qg8g-config
      - secret:
          items:
          - key: patroni.ca-roots
            path: ~postgres-operator/patroni.ca-roots
          - key: patroni.crt-combined
            path: ~postgres-operator/patroni.crt+key
          name: orders-a-qg8g-certs
  - emptyDir:
      sizeLimit: 16Mi
    name: tmp
  - emptyDir:
      medium: Memory
    name: dshm
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:38:11Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:38:13Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:38:50Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:38:50Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:38:08Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: library/postgresql:15.14
    lastState: {}
    name: database
    ready: true
    resources:
      requests:
        cpu: 110m
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T17:38:14Z'
    volumeMounts:
    - mountPath: /pgconf/tls
      name: cert-volume
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /pgdata
      name: postgres-data
    - mountPath: /etc/database-containerinfo
      name: database-containerinfo
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /etc/pgbackrest/conf.d
      name: pgbackrest-config
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /etc/patroni
      name: patroni-config
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /tmp
      name: tmp
    - mountPath: /dev/shm
      name: dshm
  - image: library/postgresql:15.14
    lastState:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T17:39:02Z'
        reason: Completed
        startedAt: '2027-01-08T17:38:26Z'
    name: pgbackrest
    ready: true
    resources: {}
    restartCount: 1
    started: true
    state:
      running:
        startedAt: '2027-01-08T17:39:07Z'
    volumeMounts:
    - mountPath: /etc/pgbackrest/server
      name: pgbackrest-server
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /pgdata
      name: postgres-data
    - mountPath: /etc/pgbackrest/conf.d
      name: pgbackrest-config
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /tmp
      name: tmp
  - image: library/postgresql:15.14
    lastState: {}
    name: pgbackrest-config
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T17:38:37Z'
    volumeMounts:
    - mountPath: /etc/pgbackrest/server
      name: pgbackrest-server
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /etc/pgbackrest/conf.d
      name: pgbackrest-config
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /tmp
      name: tmp
  - image: library/postgresql:15.14
    lastState: {}
    name: replication-cert-copy
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T17:38:18Z'
    volumeMounts:
    - mountPath: /pgconf/tls
      name: cert-volume
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /pgdata
      name: postgres-data
    - mountPath: /tmp
      name: tmp
  hostIP: 10.244.0.1
  initContainerStatuses:
  - image: library/postgresql:15.14
    lastState: {}
    name: postgres-startup
    ready: true
    resources:
      requests:
        cpu: 110m
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T17:38:11Z'
        reason: Completed
        startedAt: '2027-01-08T17:38:10Z'
    volumeMounts:
    - mountPath: /pgconf/tls
      name: cert-volume
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /pgdata
      name: postgres-data
    - mountPath: /tmp
      name: tmp
  - image: library/postgresql:15.14
    lastState: {}
    name: nss-wrapper-init
    ready: true
    resources:
      requests:
        cpu: 110m
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T17:38:12Z'
        reason: Completed
        startedAt: '2027-01-08T17:38:12Z'
    volumeMounts:
    - mountPath: /tmp
      name: tmp
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.41
  qosClass: Burstable
  startTime: '2027-01-08T17:38:08Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: database
    status: '{"conn_url":"postgres://orders-a-tftg-0.orders-pods:5432/postgres","api_url":"https://orders-a-tftg-0.orders-pods:8008/patroni","state":"running","role":"replica","version":"4.1.0","xlog_location":956422880,"replay_lsn":956422880,"receive_lsn":956422880,"replication_state":"streaming","timeline":7}'
  creationTimestamp: '2027-01-08T17:38:10Z'
  generateName: orders-a-tftg-
  generation: 1
  labels:
    apps.kubernetes.io/pod-index: '0'
    controller-revision-hash: orders-a-tftg-56dc498895
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-tftg
    postgres-operator.crunchydata.com/instance-set: a
    postgres-operator.crunchydata.com/patroni: orders-ha
    postgres-operator.crunchydata.com/role: replica
    statefulset.kubernetes.io/pod-name: orders-a-tftg-0
  name: orders-a-tftg-0
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders-a-tftg
    uid: 91b25b70-fe68-42d0-8a4d-fe9a96aecc53
  resourceVersion: '15602'
  uid: 3727d7b7-8d45-4b40-9df2-25f506445ef5
spec:
  containers:
  - command:
    - sh
    - -c
    - --
    - PATH="/usr/lib/postgresql/15/bin:/usr/libexec/postgresql15:/usr/pgsql-15/bin${PATH+:${PATH}}" && exec "$@"
    - --
    - patroni
    - /etc/patroni
    env:
    - name: PGDATA
      value: /pgdata/pg15
    - name: PGHOST
      value: /tmp/postgres
    - name: PGPORT
      value: '5432'
    - name: KRB5_CONFIG
      value: /etc/postgres/krb5.conf
    - name: KRB5RCACHEDIR
      value: /tmp
    - name: LDAPTLS_CACERT
      value: /etc/postgres/ldap/ca.crt
    - name: PATRONI_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.name
    - name: PATRONI_KUBERNETES_POD_IP
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: PATRONI_KUBERNETES_PORTS
      value: "- name: postgres\n  port: 5432\n  protocol: TCP\n"
    - name: PATRONI_POSTGRESQL_CONNECT_ADDRESS
      value: $(PATRONI_NAME).orders-pods:5432
    - name: PATRONI_POSTGRESQL_LISTEN
      value: '*:5432'
    - name: PATRONI_POSTGRESQL_CONFIG_DIR
      value: /pgdata/pg15
    - name: PATRONI_POSTGRESQL_DATA_DIR
      value: /pgdata/pg15
    - name: PATRONI_RESTAPI_CONNECT_ADDRESS
      value: $(PATRONI_NAME).orders-pods:8008
    - name: PATRONI_RESTAPI_LISTEN
      value: '*:8008'
    - name: PATRONICTL_CONFIG_FILE
      value: /etc/patroni
    - name: LD_PRELOAD
      value: /usr/lib64/libnss_wrapper.so
    - name: NSS_WRAPPER_PASSWD
      value: /tmp/nss_wrapper/postgres/passwd
    - name: NSS_WRAPPER_GROUP
      value: /tmp/nss_wrapper/postgres/group
    image: crunchydata/crunchy-postgres:ubi9-15.19-2633
    imagePullPolicy: IfNotPresent
    livenessProbe:
      failureThreshold: 3
      httpGet:
        path: /liveness
        port: 8008
        scheme: HTTPS
      initialDelaySeconds: 3
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    name: database
    ports:
    - containerPort: 5432
      name: postgres
      protocol: TCP
    readinessProbe:
      failureThreshold: 3
      httpGet:
        path: /readiness
        port: 8008
        scheme: HTTPS
      initialDelaySeconds: 3
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    resources:
      requests:
        cpu: 110m
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /pgconf/tls
      name: cert-volume
      readOnly: true
    - mountPath: /pgdata
      name: postgres-data
    - mountPath: /etc/database-containerinfo
      name: database-containerinfo
      readOnly: true
    - mountPath: /etc/pgbackrest/conf.d
      name: pgbackrest-config
      readOnly: true
    - mountPath: /etc/patroni
      name: patroni-config
      readOnly: true
    - mountPath: /tmp
      name: tmp
    - mountPath: /dev/shm
      name: dshm
  - command:
    - bash
    - -ceu
    - --
    - "monitor() {\n# Parameters for curl when managing autogrow annotation.\nAPISERVER=\"https://kubernetes.default.svc\"\nSERVICEACCOUNT=\"/var/run/secrets/kubernetes.io/serviceaccount\"\nNAMESPACE=$(cat \"${SERVICEACCOUNT}/namespace\")\nTOKEN=$(cat \"${SERVICEACCOUNT}/token\")\nCACERT=\"${SERVICEACCOUNT}/ca.crt\"\n\n# Manage autogrow annotation.\n# Return size in Mebibytes.\nmanageAutogrowAnnotation() {\n  local volume=$1\n  local trigger=$2\n  local maxGrow=$3\n\n  size=$(df --block-size=M /\"${volume}\")\n  read -r _ size _ <<< \"${size#*$'\\n'}\"\n  use=$(df /\"${volume}\")\n  read -r _ _ _ _ use _ <<< \"${use#*$'\\n'}\"\n  sizeInt=\"${size//M/}\"\n  # Use the sed punctuation class, because the shell will not accept the percent sign in an expansion.\n  useInt=${use//[[:punct:]]/}\n  triggerExpansion=\"$((useInt > trigger))\"\n  if [[ ${triggerExpansion} -eq 1 ]]; then\n    newSize=\"$(((sizeInt / 2)+sizeInt))\"\n    # Only compare with maxGrow if it is set (not empty)\n    if [[ -n
      \"${maxGrow}\" ]]; then\n        # check to see how much we would normally grow\n        sizeDiff=$((newSize - sizeInt))\n\n        # Compare the size difference to the maxGrow; if it is greater, cap it to maxGrow\n        if [[ ${sizeDiff} -gt ${maxGrow} ]]; then\n            newSize=$((sizeInt + maxGrow))\n        fi\n    fi\n    newSizeMi=\"${newSize}Mi\"\n    d='[{\"op\": \"add\", \"path\": \"/metadata/annotations/suggested-'\"${volume}\"'-pvc-size\", \"value\": \"'\"${newSizeMi}\"'\"}]'\n    curl --cacert \"${CACERT}\" --header \"Authorization: Bearer ${TOKEN}\" -XPATCH \"${APISERVER}/api/v1/namespaces/${NAMESPACE}/pods/${HOSTNAME}?fieldManager=kubectl-annotate\" -H \"Content-Type: application/json-patch+json\" --data \"${d}\"\n  fi\n}\n\ndeclare -r directory=\"/pgconf/tls\"\nexec {fd}<> <(:||:)\nwhile read -r -t 5 -u \"${fd}\" ||:; do\n  # Manage replication certificate.\n  if [[ \"${directory}\" -nt \"/proc/self/fd/${fd}\" ]] &&\n    install -D --mode=0600 -t \"/tmp/replication\"
      \"${directory}\"/{replication/tls.crt,replication/tls.key,replication/ca.crt} &&\n    pkill -HUP --exact --parent=1 postgres\n  then\n    exec {fd}>&- && exec {fd}<> <(:||:)\n    stat --format='Loaded certificates dated %y' \"${directory}\"\n  fi\n\n  # manage autogrow annotation for the pgData volume\n  manageAutogrowAnnotation \"pgdata\" \"75\" \"\"\n  # manage autogrow annotation for the pgWAL volume, if it exists\n  if [[ -d /pgwal ]]; then\n    manageAutogrowAnnotation \"pgwal\" \"75\" \"\"\n  fi\ndone\n}; export -f monitor; exec -a \"$0\" bash -ceu monitor"
    - replication-cert-copy
    image: crunchydata/crunchy-postgres:ubi9-15.19-2633
    imagePullPolicy: IfNotPresent
    name: replication-cert-copy
    resources: {}
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /pgconf/tls
      name: cert-volume
      readOnly: true
    - mountPath: /pgdata
      name: postgres-data
    - mountPath: /tmp
      name: tmp
  - command:
    - pgbackrest
    - server
    env:
    - name: LD_PRELOAD
      value: /usr/lib64/libnss_wrapper.so
    - name: NSS_WRAPPER_PASSWD
      value: /tmp/nss_wrapper/postgres/passwd
    - name: NSS_WRAPPER_GROUP
      value: /tmp/nss_wrapper/postgres/group
    image: crunchydata/crunchy-pgbackrest:ubi9-2.59.0-2633
    imagePullPolicy: IfNotPresent
    livenessProbe:
      exec:
        command:
        - pgbackrest
        - server-ping
      failureThreshold: 3
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 1
    name: pgbackrest
    resources: {}
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /etc/pgbackrest/server
      name: pgbackrest-server
      readOnly: true
    - mountPath: /pgdata
      name: postgres-data
    - mountPath: /etc/pgbackrest/conf.d
      name: pgbackrest-config
      readOnly: true
    - mountPath: /tmp
      name: tmp
  - command:
    - bash
    - -ceu
    - --
    - "monitor() {\n# Parameters for curl when managing autogrow annotation.\nAPISERVER=\"https://kubernetes.default.svc\"\nSERVICEACCOUNT=\"/var/run/secrets/kubernetes.io/serviceaccount\"\nNAMESPACE=$(cat \"${SERVICEACCOUNT}\"/namespace)\nTOKEN=$(cat \"${SERVICEACCOUNT}\"/token)\nCACERT=${SERVICEACCOUNT}/ca.crt\n\n# Manage autogrow annotation.\n# Return size in Mebibytes.\nmanageAutogrowAnnotation() {\n  local volume=$1\n  local trigger=$2\n  local maxGrow=$3\n\n  size=$(df --block-size=M \"/pgbackrest/${volume}\")\n  read -r _ size _ <<< \"${size#*$'\\n'}\"\n  use=$(df \"/pgbackrest/${volume}\")\n  read -r _ _ _ _ use _ <<< \"${use#*$'\\n'}\"\n  sizeInt=\"${size//M/}\"\n  # Use the sed punctuation class, because the shell will not accept the percent sign in an expansion.\n  useInt=${use//[[:punct:]]/}\n  triggerExpansion=\"$((useInt > trigger))\"\n  if [[ ${triggerExpansion} -eq 1 ]]; then\n    newSize=\"$(((sizeInt / 2)+sizeInt))\"\n    # Only compare with maxGrow if it is set (not empty)\n
      \   if [[ -n \"${maxGrow}\" ]]; then\n        # check to see how much we would normally grow\n        sizeDiff=$((newSize - sizeInt))\n\n        # Compare the size difference to the maxGrow; if it is greater, cap it to maxGrow\n        if [[ ${sizeDiff} -gt ${maxGrow} ]]; then\n            newSize=$((sizeInt + maxGrow))\n        fi\n    fi\n    newSizeMi=\"${newSize}Mi\"\n    d='[{\"op\": \"add\", \"path\": \"/metadata/annotations/suggested-'\"${volume}\"'-pvc-size\", \"value\": \"'\"${newSizeMi}\"'\"}]'\n    curl --cacert \"${CACERT}\" --header \"Authorization: Bearer ${TOKEN}\" -XPATCH \"${APISERVER}/api/v1/namespaces/${NAMESPACE}/pods/${HOSTNAME}?fieldManager=kubectl-annotate\" -H \"Content-Type: application/json-patch+json\" --data \"${d}\"\n  fi\n}\n\nexec {fd}<> <(:||:)\nuntil read -r -t 5 -u \"${fd}\"; do\n  if\n    [[ \"${filename}\" -nt \"/proc/self/fd/${fd}\" ]] &&\n    pkill -HUP --exact --parent=0 pgbackrest\n  then\n    exec {fd}>&- && exec {fd}<> <(:||:)\n    stat --dereference
      --format='Loaded configuration dated %y' \"${filename}\"\n  elif\n    { [[ \"${directory}\" -nt \"/proc/self/fd/${fd}\" ]] ||\n      [[ \"${authority}\" -nt \"/proc/self/fd/${fd}\" ]]\n    } &&\n    pkill -HUP --exact --parent=0 pgbackrest\n  then\n    exec {fd}>&- && exec {fd}<> <(:||:)\n    stat --format='Loaded certificates dated %y' \"${directory}\"\n  fi\n\n  # manage autogrow annotation for the repo1 volume, if it exists\n  if [[ -d /pgbackrest/repo1 ]]; then\n    manageAutogrowAnnotation \"repo1\" \"75\" \"\"\n  fi\n\n  # manage autogrow annotation for the repo2 volume, if it exists\n  if [[ -d /pgbackrest/repo2 ]]; then\n    manageAutogrowAnnotation \"repo2\" \"75\" \"\"\n  fi\n\n  # manage autogrow annotation for the repo3 volume, if it exists\n  if [[ -d /pgbackrest/repo3 ]]; then\n    manageAutogrowAnnotation \"repo3\" \"75\" \"\"\n  fi\n\n  # manage autogrow annotation for the repo4 volume, if it exists\n  if [[ -d /pgbackrest/repo4 ]]; then\n    manageAutogrowAnnotation
      \"repo4\" \"75\" \"\"\n  fi\n\ndone\n}; export directory=\"$1\" authority=\"$2\" filename=\"$3\"; export -f monitor; exec -a \"$0\" bash -ceu monitor"
    - pgbackrest-config
    - /etc/pgbackrest/server
    - /etc/pgbackrest/conf.d/~postgres-operator/tls-ca.crt
    - /etc/pgbackrest/conf.d/~postgres-operator_server.conf
    image: crunchydata/crunchy-pgbackrest:ubi9-2.59.0-2633
    imagePullPolicy: IfNotPresent
    name: pgbackrest-config
    resources: {}
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /etc/pgbackrest/server
      name: pgbackrest-server
      readOnly: true
    - mountPath: /etc/pgbackrest/conf.d
      name: pgbackrest-config
      readOnly: true
    - mountPath: /tmp
      name: tmp
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
  hostname: orders-a-tftg-0
  initContainers:
  - command:
    - bash
    - -ceu
    - --
    - "declare -r expected_major_version=\"$1\" pgwal_directory=\"$2\"\ndataDirectory() { if [[ ! -e \"$1\" || -O \"$1\" ]]; then install --directory --mode=0750 \"$1\"; elif [[ -w \"$1\" && -g \"$1\" ]]; then recreate \"$1\" '0750'; else false; fi; }\npermissions() { while [[ -n \"$1\" ]]; do set \"${1%/*}\" \"$@\"; done; shift; stat -Lc '%A %4u %4g %n' \"$@\"; }\nhalt() { local rc=$?; >&2 echo \"$@\"; exit \"${rc/#0/1}\"; }\nresults() { printf '::postgres-operator: %s::%s\\n' \"$@\"; }\nrecreate() (\n  local tmp; tmp=$(mktemp -d -p \"${1%/*}\"); GLOBIGNORE='.:..'; set -x\n  chmod \"$2\" \"${tmp}\"; mv \"$1\"/* \"${tmp}\"; rmdir \"$1\"; mv \"${tmp}\" \"$1\"\n)\nsafelink() (\n  local desired=\"$1\" name=\"$2\" current\n  current=$(realpath \"${name}\")\n  if [[ \"${current}\" == \"${desired}\" ]]; then return; fi\n  set -x; mv --no-target-directory \"${current}\" \"${desired}\"\n  ln --no-dereference --force --symbolic \"${desired}\" \"${name}\"\n)\nPATH=\"/usr/lib/postgresql/15/bin:/usr/libexec/postgresql15:/usr/pgsql-15/bin${PATH+:${PATH}}\"\necho
      Initializing ...\nresults 'uid' \"$(id -u ||:)\" 'gid' \"$(id -G ||:)\"\nif [[ \"${pgwal_directory}\" == *\"pgwal/\"* ]] && [[ ! -d \"/pgwal/pgbackrest-spool\" ]];then rm -rf \"/pgdata/pgbackrest-spool\" && mkdir -p \"/pgwal/pgbackrest-spool\" && ln --force --symbolic \"/pgwal/pgbackrest-spool\" \"/pgdata/pgbackrest-spool\";fi\nif [[ ! -e \"/pgdata/pgbackrest-spool\" ]];then rm -rf /pgdata/pgbackrest-spool;fi\nresults 'postgres path' \"$(command -v postgres ||:)\"\nresults 'postgres version' \"${postgres_version:=$(postgres --version ||:)}\"\n[[ \"${postgres_version}\" =~ \") ${expected_major_version}\"($|[^0-9]) ]] ||\nhalt Expected PostgreSQL version \"${expected_major_version}\"\nresults 'config directory' \"${PGDATA:?}\"\npostgres_data_directory=$([[ -d \"${PGDATA}\" ]] && postgres -C data_directory || echo \"${PGDATA}\")\nresults 'data directory' \"${postgres_data_directory}\"\n[[ \"${postgres_data_directory}\" == \"${PGDATA}\" ]] ||\nhalt Expected matching config and data directories\nbootstrap_dir=\"${postgres_data_directory}_bootstrap\"\n[[
      -d \"${bootstrap_dir}\" ]] && postgres_data_directory=\"${bootstrap_dir}\" && results 'bootstrap directory' \"${bootstrap_dir}\"\ndataDirectory \"${postgres_data_directory}\" || halt \"$(permissions \"${postgres_data_directory}\" ||:)\"\n(mkdir -p '/pgdata/logs/postgres' && { chmod 0775 '/pgdata/logs/postgres' '/pgdata/logs' || :; }) ||\nhalt \"$(permissions '/pgdata/logs/postgres' ||:)\"\n(mkdir -p '/pgdata/patroni/log' && { chmod 0775 '/pgdata/patroni/log' '/pgdata/patroni' || :; }) ||\nhalt \"$(permissions '/pgdata/patroni/log' ||:)\"\n(mkdir -p '/pgdata/pgbackrest/log' && { chmod 0775 '/pgdata/pgbackrest/log' '/pgdata/pgbackrest' || :; }) ||\nhalt \"$(permissions '/pgdata/pgbackrest/log' ||:)\"\ninstall -D --mode=0600 -t \"/tmp/replication\" \"/pgconf/tls/replication\"/{tls.crt,tls.key,ca.crt}\n[[ -f \"${postgres_data_directory}/PG_VERSION\" ]] || exit 0\nresults 'data version' \"${postgres_data_version:=$(< \"${postgres_data_directory}/PG_VERSION\")}\"\n[[ \"${postgres_data_version}\"
      == \"${expected_major_version}\" ]] ||\nhalt Expected PostgreSQL data version \"${expected_major_version}\"\n[[ ! -f \"${postgres_data_directory}/postgresql.conf\" ]] &&\ntouch \"${postgres_data_directory}/postgresql.conf\"\nsafelink \"${pgwal_directory}\" \"${postgres_data_directory}/pg_wal\"\nresults 'wal directory' \"$(realpath \"${postgres_data_directory}/pg_wal\" ||:)\""
    - startup
    - '15'
    - /pgdata/pg15_wal
    env:
    - name: PGDATA
      value: /pgdata/pg15
    - name: PGHOST
      value: /tmp/postgres
    - name: PGPORT
      value: '5432'
    - name: KRB5_CONFIG
      value: /etc/postgres/krb5.conf
    - name: KRB5RCACHEDIR
      value: /tmp
    - name: LDAPTLS_CACERT
      value: /etc/postgres/ldap/ca.crt
    image: crunchydata/crunchy-postgres:ubi9-15.19-2633
    imagePullPolicy: IfNotPresent
    name: postgres-startup
    resources:
      requests:
        cpu: 110m
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /pgconf/tls
      name: cert-volume
      readOnly: true
    - mountPath: /pgdata
      name: postgres-data
    - mountPath: /tmp
      name: tmp
  - command:
    - bash
    - -c
    - "export NSS_WRAPPER_SUBDIR=postgres CRUNCHY_NSS_USERNAME=postgres CRUNCHY_NSS_USER_DESC=\"postgres\" \n# Define nss_wrapper directory and passwd & group files that will be utilized by nss_wrapper.  The\n# nss_wrapper_env.sh script (which also sets these vars) isn't sourced here since the nss_wrapper\n# has not yet been setup, and we therefore don't yet want the nss_wrapper vars in the environment.\nmkdir -p /tmp/nss_wrapper\nchmod g+rwx /tmp/nss_wrapper\n\nNSS_WRAPPER_DIR=\"/tmp/nss_wrapper/${NSS_WRAPPER_SUBDIR}\"\nNSS_WRAPPER_PASSWD=\"${NSS_WRAPPER_DIR}/passwd\"\nNSS_WRAPPER_GROUP=\"${NSS_WRAPPER_DIR}/group\"\n\n# create the nss_wrapper directory\nmkdir -p \"${NSS_WRAPPER_DIR}\"\n\n# grab the current user ID and group ID\nUSER_ID=$(id -u)\nexport USER_ID\nGROUP_ID=$(id -g)\nexport GROUP_ID\n\n# get copies of the passwd and group files\n[[ -f \"${NSS_WRAPPER_PASSWD}\" ]] || cp \"/etc/passwd\" \"${NSS_WRAPPER_PASSWD}\"\n[[ -f \"${NSS_WRAPPER_GROUP}\" ]] || cp \"/etc/group\" \"${NSS_WRAPPER_GROUP}\"\n\n#
      if the username is missing from the passwd file, then add it\nif [[ ! $(cat \"${NSS_WRAPPER_PASSWD}\") =~ ${CRUNCHY_NSS_USERNAME}:x:${USER_ID} ]]; then\n    echo \"nss_wrapper: adding user\"\n    passwd_tmp=\"${NSS_WRAPPER_DIR}/passwd_tmp\"\n    cp \"${NSS_WRAPPER_PASSWD}\" \"${passwd_tmp}\"\n    sed -i \"/${CRUNCHY_NSS_USERNAME}:x:/d\" \"${passwd_tmp}\"\n    # needed for OCP 4.x because crio updates /etc/passwd with an entry for USER_ID\n    sed -i \"/${USER_ID}:x:/d\" \"${passwd_tmp}\"\n    printf '${CRUNCHY_NSS_USERNAME}:x:${USER_ID}:${GROUP_ID}:${CRUNCHY_NSS_USER_DESC}:${HOME}:/bin/bash\\n' >> \"${passwd_tmp}\"\n    envsubst < \"${passwd_tmp}\" > \"${NSS_WRAPPER_PASSWD}\"\n    rm \"${passwd_tmp}\"\nelse\n    echo \"nss_wrapper: user exists\"\nfi\n\n# if the username (which will be the same as the group name) is missing from group file, then add it\nif [[ ! $(cat \"${NSS_WRAPPER_GROUP}\") =~ ${CRUNCHY_NSS_USERNAME}:x:${USER_ID} ]]; then\n    echo \"nss_wrapper: adding group\"\n
      \   group_tmp=\"${NSS_WRAPPER_DIR}/group_tmp\"\n    cp \"${NSS_WRAPPER_GROUP}\" \"${group_tmp}\"\n    sed -i \"/${CRUNCHY_NSS_USERNAME}:x:/d\" \"${group_tmp}\"\n    printf '${CRUNCHY_NSS_USERNAME}:x:${USER_ID}:${CRUNCHY_NSS_USERNAME}\\n' >> \"${group_tmp}\"\n    envsubst < \"${group_tmp}\" > \"${NSS_WRAPPER_GROUP}\"\n    rm \"${group_tmp}\"\nelse\n    echo \"nss_wrapper: group exists\"\nfi\n\n# export the nss_wrapper env vars\n# define nss_wrapper directory and passwd & group files that will be utilized by nss_wrapper\nNSS_WRAPPER_DIR=\"/tmp/nss_wrapper/${NSS_WRAPPER_SUBDIR}\"\nNSS_WRAPPER_PASSWD=\"${NSS_WRAPPER_DIR}/passwd\"\nNSS_WRAPPER_GROUP=\"${NSS_WRAPPER_DIR}/group\"\n\nexport LD_PRELOAD=/usr/lib64/libnss_wrapper.so\nexport NSS_WRAPPER_PASSWD=\"${NSS_WRAPPER_PASSWD}\"\nexport NSS_WRAPPER_GROUP=\"${NSS_WRAPPER_GROUP}\"\n\necho \"nss_wrapper: environment configured\"\n"
    image: crunchydata/crunchy-postgres:ubi9-15.19-2633
    imagePullPolicy: IfNotPresent
    name: nss-wrapper-init
    resources:
      requests:
        cpu: 110m
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /tmp
      name: tmp
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext:
    fsGroup: 26
    fsGroupChangePolicy: OnRootMismatch
  serviceAccount: orders-instance
  serviceAccountName: orders-instance
  shareProcessNamespace: true
  subdomain: orders-pods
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
  topologySpreadConstraints:
  - labelSelector:
      matchExpressions:
      - key: postgres-operator.crunchydata.com/data
        operator: In
        values:
        - postgres
        - pgbackrest
      matchLabels:
        postgres-operator.crunchydata.com/cluster: orders
    maxSkew: 1
    topologyKey: kubernetes.io/hostname
    whenUnsatisfiable: ScheduleAnyway
  - labelSelector:
      matchExpressions:
      - key: postgres-operator.crunchydata.com/data
        operator: In
        values:
        - postgres
        - pgbackrest
      matchLabels:
        postgres-operator.crunchydata.com/cluster: orders
    maxSkew: 1
    topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: ScheduleAnyway
  volumes:
  - name: cert-volume
    projected:
      defaultMode: 384
      sources:
      - secret:
          items:
          - key: tls.crt
            path: tls.crt
          - key: tls.key
            path: tls.key
          - key: ca.crt
            path: ca.crt
          name: orders-cluster-cert
      - secret:
          items:
          - key: tls.crt
            path: replication/tls.crt
          - key: tls.key
            path: replication/tls.key
          - key: ca.crt
            path: replication/ca.crt
          name: orders-replication-cert
  - name: postgres-data
    persistentVolumeClaim:
      claimName: orders-a-tftg-pgdata
  - downwardAPI:
      defaultMode: 420
      items:
      - path: cpu_limit
        resourceFieldRef:
          containerName: database
          divisor: '0'
          resource: limits.cpu
      - path: cpu_request
        resourceFieldRef:
          containerName: database
          divisor: '0'
          resource: requests.cpu
      - path: mem_limit
        resourceFieldRef:
          containerName: database
          divisor: '0'
          resource: limits.memory
      - path: mem_request
        resourceFieldRef:
          containerName: database
          divisor: '0'
          resource: requests.memory
      - fieldRef:
          apiVersion: v1
          fieldPath: metadata.labels
        path: labels
      - fieldRef:
          apiVersion: v1
          fieldPath: metadata.annotations
        path: annotations
    name: database-containerinfo
  - name: pgbackrest-server
    projected:
      defaultMode: 420
      sources:
      - secret:
          items:
          - key: pgbackrest-server.crt
            path: server-tls.crt
          - key: pgbackrest-server.key
            mode: 384
            path: server-tls.key
          name: orders-a-tftg-certs
  - name: pgbackrest-config
    projected:
      defaultMode: 420
      sources:
      - secret:
          name: backup-credentials
      - configMap:
          items:
          - key: pgbackrest_instance.conf
            path: pgbackrest_instance.conf
          - key: config-hash
            path: config-hash
          - key: pgbackrest-server.conf
            path: ~postgres-operator_server.conf
          name: orders-pgbackrest-config
      - secret:
          items:
          - key: pgbackrest.ca-roots
            path: ~postgres-operator/tls-ca.crt
          - key: pgbackrest-client.crt
            path: ~postgres-operator/client-tls.crt
          - key: pgbackrest-client.key
            mode: 384
            path: ~postgres-operator/client-tls.key
          name: orders-pgbackrest
          optional: true
  - name: patroni-config
    projected:
      defaultMode: 420
      sources:
      - configMap:
          items:
          - key: patroni.yaml
            path: ~postgres-operator_cluster.yaml
          name: orders-config
      - configMap:
          items:
          - key: patroni.yaml
            path: ~postgres-operator_instance.yaml
          name: orders-a-tftg-config
      - secret:
          items:
          - key: patroni.ca-roots
            path: ~postgres-operator/patroni.ca-roots
          - key: patroni.crt-combined
            path: ~postgres-operator/patroni.crt+key
          name: orders-a-tftg-certs
  - emptyDir:
      sizeLimit: 16Mi
    name: tmp
  - emptyDir:
      medium: Memory
    name: dshm
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:38:15Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:38:18Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:42:51Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:42:51Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:38:11Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: library/postgresql:15.14
    lastState: {}
    name: database
    ready: true
    resources:
      requests:
        cpu: 110m
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T17:38:19Z'
    volumeMounts:
    - mountPath: /pgconf/tls
      name: cert-volume
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /pgdata
      name: postgres-data
    - mountPath: /etc/database-containerinfo
      name: database-containerinfo
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /etc/pgbackrest/conf.d
      name: pgbackrest-config
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /etc/patroni
      name: patroni-config
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /tmp
      name: tmp
    - mountPath: /dev/shm
      name: dshm
  - image: library/postgresql:15.14
    lastState:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T17:39:19Z'
        reason: Completed
        startedAt: '2027-01-08T17:38:39Z'
    name: pgbackrest
    ready: true
    resources: {}
    restartCount: 1
    started: true
    state:
      running:
        startedAt: '2027-01-08T17:39:23Z'
    volumeMounts:
    - mountPath: /etc/pgbackrest/server
      name: pgbackrest-server
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /pgdata
      name: postgres-data
    - mountPath: /etc/pgbackrest/conf.d
      name: pgbackrest-config
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /tmp
      name: tmp
  - image: library/postgresql:15.14
    lastState: {}
    name: pgbackrest-config
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T17:38:44Z'
    volumeMounts:
    - mountPath: /etc/pgbackrest/server
      name: pgbackrest-server
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /etc/pgbackrest/conf.d
      name: pgbackrest-config
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /tmp
      name: tmp
  - image: library/postgresql:15.14
    lastState: {}
    name: replication-cert-copy
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T17:38:31Z'
    volumeMounts:
    - mountPath: /pgconf/tls
      name: cert-volume
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /pgdata
      name: postgres-data
    - mountPath: /tmp
      name: tmp
  hostIP: 10.244.0.1
  initContainerStatuses:
  - image: library/postgresql:15.14
    lastState: {}
    name: postgres-startup
    ready: true
    resources:
      requests:
        cpu: 110m
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T17:38:15Z'
        reason: Completed
        startedAt: '2027-01-08T17:38:14Z'
    volumeMounts:
    - mountPath: /pgconf/tls
      name: cert-volume
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /pgdata
      name: postgres-data
    - mountPath: /tmp
      name: tmp
  - image: library/postgresql:15.14
    lastState: {}
    name: nss-wrapper-init
    ready: true
    resources:
      requests:
        cpu: 110m
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T17:38:17Z'
        reason: Completed
        startedAt: '2027-01-08T17:38:17Z'
    volumeMounts:
    - mountPath: /tmp
      name: tmp
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.42
  qosClass: Burstable
  startTime: '2027-01-08T17:38:11Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: pgbackrest
    postgres-operator.crunchydata.com/pgbackrest-config: database
    postgres-operator.crunchydata.com/pgbackrest-hash: 7ff878d75f
  creationTimestamp: '2027-01-08T17:39:47Z'
  generateName: orders-backup-fhbk-
  generation: 1
  labels:
    batch.kubernetes.io/controller-uid: d761a3c2-7818-4ae9-a94d-4d406e45fa4f
    batch.kubernetes.io/job-name: orders-backup-fhbk
    controller-uid: d761a3c2-7818-4ae9-a94d-4d406e45fa4f
    job-name: orders-backup-fhbk
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/pgbackrest: ''
    postgres-operator.crunchydata.com/pgbackrest-backup: replica-create
    postgres-operator.crunchydata.com/pgbackrest-repo: repo1
  name: orders-backup-fhbk-b88ph
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: orders-backup-fhbk
    uid: d761a3c2-7818-4ae9-a94d-4d406e45fa4f
  resourceVersion: '8285'
  uid: 76d3364e-4b0c-4d79-94d6-a03f40f2e4e9
spec:
  containers:
  - command:
    - sh
    - -c
    - --
    - exec "$@"
    - --
    - /bin/pgbackrest
    - backup
    - --stanza=db
    - --repo=1
    image: crunchydata/crunchy-pgbackrest:ubi9-2.59.0-2633
    imagePullPolicy: IfNotPresent
    name: pgbackrest
    resources: {}
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /etc/pgbackrest/conf.d
      name: pgbackrest-config
      readOnly: true
    - mountPath: /tmp
      name: tmp
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  securityContext:
    fsGroup: 26
    fsGroupChangePolicy: OnRootMismatch
  serviceAccount: orders-pgbackrest
  serviceAccountName: orders-pgbackrest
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
  - name: pgbackrest-config
    projected:
      defaultMode: 420
      sources:
      - secret:
          name: backup-credentials
      - configMap:
          items:
          - key: pgbackrest_cloud.conf
            path: pgbackrest_cloud.conf
          name: orders-pgbackrest-config
      - secret:
          items:
          - key: pgbackrest.ca-roots
            path: ~postgres-operator/tls-ca.crt
          - key: pgbackrest-client.crt
            path: ~postgres-operator/client-tls.crt
          - key: pgbackrest-client.key
            mode: 384
            path: ~postgres-operator/client-tls.key
          name: orders-pgbackrest
  - emptyDir:
      sizeLimit: 16Mi
    name: tmp
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:40:55Z'
    observedGeneration: 1
    status: 'False'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:39:47Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:40:53Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:40:53Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:39:47Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: library/postgresql:15.14
    lastState: {}
    name: pgbackrest
    ready: false
    resources: {}
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T17:40:53Z'
        reason: Completed
        startedAt: '2027-01-08T17:39:53Z'
    volumeMounts:
    - mountPath: /etc/pgbackrest/conf.d
      name: pgbackrest-config
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /tmp
      name: tmp
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Succeeded
  podIP: 10.244.0.46
  qosClass: BestEffort
  startTime: '2027-01-08T17:39:47Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: pgbackrest
    postgres-operator.crunchydata.com/pgbackrest-config: database
    postgres-operator.crunchydata.com/pgbackrest-hash: 7ff878d75f
  creationTimestamp: '2027-01-08T17:38:01Z'
  generateName: orders-backup-fhbk-
  generation: 1
  labels:
    batch.kubernetes.io/controller-uid: d761a3c2-7818-4ae9-a94d-4d406e45fa4f
    batch.kubernetes.io/job-name: orders-backup-fhbk
    controller-uid: d761a3c2-7818-4ae9-a94d-4d406e45fa4f
    job-name: orders-backup-fhbk
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/pgbackrest: ''
    postgres-operator.crunchydata.com/pgbackrest-backup: replica-create
    postgres-operator.crunchydata.com/pgbackrest-repo: repo1
  name: orders-backup-fhbk-p5q9n
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: orders-backup-fhbk
    uid: d761a3c2-7818-4ae9-a94d-4d406e45fa4f
  resourceVersion: '7818'
  uid: 74879990-1a0b-4361-b33c-a77a2c58c99d
spec:
  containers:
  - command:
    - sh
    - -c
    - --
    - exec "$@"
    - --
    - /bin/pgbackrest
    - backup
    - --stanza=db
    - --repo=1
    image: crunchydata/crunchy-pgbackrest:ubi9-2.59.0-2633
    imagePullPolicy: IfNotPresent
    name: pgbackrest
    resources: {}
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /etc/pgbackrest/conf.d
      name: pgbackrest-config
      readOnly: true
    - mountPath: /tmp
      name: tmp
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  securityContext:
    fsGroup: 26
    fsGroupChangePolicy: OnRootMismatch
  serviceAccount: orders-pgbackrest
  serviceAccountName: orders-pgbackrest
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
  - name: pgbackrest-config
    projected:
      defaultMode: 420
      sources:
      - secret:
          name: backup-credentials
      - configMap:
          items:
          - key: pgbackrest_cloud.conf
            path: pgbackrest_cloud.conf
          name: orders-pgbackrest-config
      - secret:
          items:
          - key: pgbackrest.ca-roots
            path: ~postgres-operator/tls-ca.crt
          - key: pgbackrest-client.crt
            path: ~postgres-operator/client-tls.crt
          - key: pgbackrest-client.key
            mode: 384
            path: ~postgres-operator/client-tls.key
          name: orders-pgbackrest
  - emptyDir:
      sizeLimit: 16Mi
    name: tmp
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:38:58Z'
    observedGeneration: 1
    status: 'False'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:38:01Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:38:55Z'
    observedGeneration: 1
    reason: PodFailed
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:38:55Z'
    observedGeneration: 1
    reason: PodFailed
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:38:01Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: library/postgresql:15.14
    lastState: {}
    name: pgbackrest
    ready: false
    resources: {}
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 101
        finishedAt: '2027-01-08T17:38:54Z'
        reason: Error
        startedAt: '2027-01-08T17:38:03Z'
    volumeMounts:
    - mountPath: /etc/pgbackrest/conf.d
      name: pgbackrest-config
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /tmp
      name: tmp
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Failed
  podIP: 10.244.0.40
  qosClass: BestEffort
  startTime: '2027-01-08T17:38:01Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: pgbackrest
    postgres-operator.crunchydata.com/pgbackrest-config: database
    postgres-operator.crunchydata.com/pgbackrest-hash: 7ff878d75f
  creationTimestamp: '2027-01-08T17:39:05Z'
  generateName: orders-backup-fhbk-
  generation: 1
  labels:
    batch.kubernetes.io/controller-uid: d761a3c2-7818-4ae9-a94d-4d406e45fa4f
    batch.kubernetes.io/job-name: orders-backup-fhbk
    controller-uid: d761a3c2-7818-4ae9-a94d-4d406e45fa4f
    job-name: orders-backup-fhbk
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/pgbackrest: ''
    postgres-operator.crunchydata.com/pgbackrest-backup: replica-create
    postgres-operator.crunchydata.com/pgbackrest-repo: repo1
  name: orders-backup-fhbk-z6dnc
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: orders-backup-fhbk
    uid: d761a3c2-7818-4ae9-a94d-4d406e45fa4f
  resourceVersion: '8010'
  uid: d11a3143-9782-48e2-8527-76ad5bcfeb90
spec:
  containers:
  - command:
    - sh
    - -c
    - --
    - exec "$@"
    - --
    - /bin/pgbackrest
    - backup
    - --stanza=db
    - --repo=1
    image: crunchydata/crunchy-pgbackrest:ubi9-2.59.0-2633
    imagePullPolicy: IfNotPresent
    name: pgbackrest
    resources: {}
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile:
        type: RuntimeDefault
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /etc/pgbackrest/conf.d
      name: pgbackrest-config
      readOnly: true
    - mountPath: /tmp
      name: tmp
  dnsPolicy: ClusterFirst
  enableServiceLinks: false
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  securityContext:
    fsGroup: 26
    fsGroupChangePolicy: OnRootMismatch
  serviceAccount: orders-pgbackrest
  serviceAccountName: orders-pgbackrest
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
  - name: pgbackrest-config
    projected:
      defaultMode: 420
      sources:
      - secret:
          name: backup-credentials
      - configMap:
          items:
          - key: pgbackrest_cloud.conf
            path: pgbackrest_cloud.conf
          name: orders-pgbackrest-config
      - secret:
          items:
          - key: pgbackrest.ca-roots
            path: ~postgres-operator/tls-ca.crt
          - key: pgbackrest-client.crt
            path: ~postgres-operator/client-tls.crt
          - key: pgbackrest-client.key
            mode: 384
            path: ~postgres-operator/client-tls.key
          name: orders-pgbackrest
  - emptyDir:
      sizeLimit: 16Mi
    name: tmp
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:39:31Z'
    observedGeneration: 1
    status: 'False'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:39:06Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:39:29Z'
    observedGeneration: 1
    reason: PodFailed
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:39:29Z'
    observedGeneration: 1
    reason: PodFailed
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:39:06Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: library/postgresql:15.14
    lastState: {}
    name: pgbackrest
    ready: false
    resources: {}
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 56
        finishedAt: '2027-01-08T17:39:27Z'
        reason: Error
        startedAt: '2027-01-08T17:39:14Z'
    volumeMounts:
    - mountPath: /etc/pgbackrest/conf.d
      name: pgbackrest-config
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /tmp
      name: tmp
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Failed
  podIP: 10.244.0.44
  qosClass: BestEffort
  startTime: '2027-01-08T17:39:06Z'
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    firebreak.dev/rebound: 'true'
    firebreak.dev/undeleted-from: e944ddb5-7868-4c74-8e27-3109431f0708
    pv.kubernetes.io/bind-completed: 'yes'
  creationTimestamp: '2027-01-08T17:35:07Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    firebreak.dev/volume-created: '1799428235'
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-5d7v
    postgres-operator.crunchydata.com/instance-set: a
    postgres-operator.crunchydata.com/role: pgdata
  name: orders-a-5d7v-pgdata
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 12965230-2ac1-494b-9e78-3b2d6d1b20f3
  resourceVersion: '7333'
  uid: dea2657f-82c6-48e1-a69d-69143cbe7c82
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-crunchy
  volumeMode: Filesystem
  volumeName: scenario-crunchy-13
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
  creationTimestamp: '2027-01-08T17:38:07Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-qg8g
    postgres-operator.crunchydata.com/instance-set: a
    postgres-operator.crunchydata.com/role: pgdata
  name: orders-a-qg8g-pgdata
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 12965230-2ac1-494b-9e78-3b2d6d1b20f3
  resourceVersion: '7513'
  uid: a5662481-4f9c-4cf1-a535-c933b7aa3f15
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-crunchy
  volumeMode: Filesystem
  volumeName: scenario-crunchy-8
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
  creationTimestamp: '2027-01-08T17:38:09Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-tftg
    postgres-operator.crunchydata.com/instance-set: a
    postgres-operator.crunchydata.com/role: pgdata
  name: orders-a-tftg-pgdata
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 12965230-2ac1-494b-9e78-3b2d6d1b20f3
  resourceVersion: '7544'
  uid: 0a4ff6ec-3f38-4d8a-8904-3ca75a714667
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-crunchy
  volumeMode: Filesystem
  volumeName: scenario-crunchy-11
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
  creationTimestamp: '2027-01-08T17:37:27Z'
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/patroni: orders-ha
  name: orders-ha
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 12965230-2ac1-494b-9e78-3b2d6d1b20f3
  resourceVersion: '7316'
  uid: 9c6bed8f-c1a2-4d0e-ba2f-e9d279e6d3a7
spec:
  clusterIP: 10.96.0.197
  clusterIPs:
  - 10.96.0.197
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: postgres
    port: 5432
    protocol: TCP
    targetPort: postgres
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: '2027-01-08T17:37:28Z'
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/patroni: orders-ha
  name: orders-ha-config
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 12965230-2ac1-494b-9e78-3b2d6d1b20f3
  resourceVersion: '7329'
  uid: db67112f-7cb0-45e5-bb1f-1ad76d5657df
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  - IPv6
  ipFamilyPolicy: RequireDualStack
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: '2027-01-08T17:37:27Z'
  labels:
    postgres-operator.crunchydata.com/cluster: orders
  name: orders-pods
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 12965230-2ac1-494b-9e78-3b2d6d1b20f3
  resourceVersion: '7307'
  uid: 09882215-bc64-4bce-b70b-8f095632f5c4
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    postgres-operator.crunchydata.com/cluster: orders
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: '2027-01-08T17:37:28Z'
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/role: primary
  name: orders-primary
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 12965230-2ac1-494b-9e78-3b2d6d1b20f3
  resourceVersion: '7318'
  uid: 21286df3-ce58-4fa1-9625-8313523103d1
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  - IPv6
  ipFamilyPolicy: RequireDualStack
  ports:
  - name: postgres
    port: 5432
    protocol: TCP
    targetPort: postgres
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: '2027-01-08T17:37:28Z'
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/role: replica
  name: orders-replicas
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 12965230-2ac1-494b-9e78-3b2d6d1b20f3
  resourceVersion: '7324'
  uid: 0251f9ab-83dd-439f-8804-7988aabe748f
spec:
  clusterIP: 10.96.0.207
  clusterIPs:
  - 10.96.0.207
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: postgres
    port: 5432
    protocol: TCP
    targetPort: postgres
  selector:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/role: replica
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  creationTimestamp: '2027-01-08T17:38:10Z'
  generation: 1
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/instance-set: a
  name: orders-set-a
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 12965230-2ac1-494b-9e78-3b2d6d1b20f3
  resourceVersion: '8853'
  uid: 870e6937-71ef-4525-99f7-f4e78eaa370e
spec:
  minAvailable: 1
  selector:
    matchLabels:
      postgres-operator.crunchydata.com/cluster: orders
      postgres-operator.crunchydata.com/instance-set: a
status:
  conditions:
  - lastTransitionTime: '2027-01-08T17:42:51Z'
    message: ''
    observedGeneration: 1
    reason: SufficientPods
    status: 'True'
    type: DisruptionAllowed
  currentHealthy: 3
  desiredHealthy: 1
  disruptionsAllowed: 2
  expectedPods: 3
  observedGeneration: 1
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: pgbackrest
    postgres-operator.crunchydata.com/pgbackrest-config: database
    postgres-operator.crunchydata.com/pgbackrest-hash: 7ff878d75f
  creationTimestamp: '2027-01-08T17:38:00Z'
  generation: 1
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/pgbackrest: ''
    postgres-operator.crunchydata.com/pgbackrest-backup: replica-create
    postgres-operator.crunchydata.com/pgbackrest-repo: repo1
  name: orders-backup-fhbk
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 12965230-2ac1-494b-9e78-3b2d6d1b20f3
  resourceVersion: '8286'
  uid: d761a3c2-7818-4ae9-a94d-4d406e45fa4f
spec:
  backoffLimit: 6
  completionMode: NonIndexed
  completions: 1
  manualSelector: false
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: d761a3c2-7818-4ae9-a94d-4d406e45fa4f
  suspend: false
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: pgbackrest
        postgres-operator.crunchydata.com/pgbackrest-config: database
        postgres-operator.crunchydata.com/pgbackrest-hash: 7ff878d75f
      labels:
        batch.kubernetes.io/controller-uid: d761a3c2-7818-4ae9-a94d-4d406e45fa4f
        batch.kubernetes.io/job-name: orders-backup-fhbk
        controller-uid: d761a3c2-7818-4ae9-a94d-4d406e45fa4f
        job-name: orders-backup-fhbk
        postgres-operator.crunchydata.com/cluster: orders
        postgres-operator.crunchydata.com/pgbackrest: ''
        postgres-operator.crunchydata.com/pgbackrest-backup: replica-create
        postgres-operator.crunchydata.com/pgbackrest-repo: repo1
    spec:
      containers:
      - command:
        - sh
        - -c
        - --
        - exec "$@"
        - --
        - /bin/pgbackrest
        - backup
        - --stanza=db
        - --repo=1
        image: crunchydata/crunchy-pgbackrest:ubi9-2.59.0-2633
        imagePullPolicy: IfNotPresent
        name: pgbackrest
        resources: {}
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          privileged: false
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /etc/pgbackrest/conf.d
          name: pgbackrest-config
          readOnly: true
        - mountPath: /tmp
          name: tmp
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      restartPolicy: Never
      schedulerName: default-scheduler
      securityContext:
        fsGroup: 26
        fsGroupChangePolicy: OnRootMismatch
      serviceAccount: orders-pgbackrest
      serviceAccountName: orders-pgbackrest
      terminationGracePeriodSeconds: 30
      volumes:
      - name: pgbackrest-config
        projected:
          defaultMode: 420
          sources:
          - secret:
              name: backup-credentials
          - configMap:
              items:
              - key: pgbackrest_cloud.conf
                path: pgbackrest_cloud.conf
              name: orders-pgbackrest-config
          - secret:
              items:
              - key: pgbackrest.ca-roots
                path: ~postgres-operator/tls-ca.crt
              - key: pgbackrest-client.crt
                path: ~postgres-operator/client-tls.crt
              - key: pgbackrest-client.key
                mode: 384
                path: ~postgres-operator/client-tls.key
              name: orders-pgbackrest
      - emptyDir:
          sizeLimit: 16Mi
        name: tmp
status:
  completionTime: '2027-01-08T17:40:56Z'
  conditions:
  - lastProbeTime: '2027-01-08T17:40:56Z'
    lastTransitionTime: '2027-01-08T17:40:56Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: SuccessCriteriaMet
  - lastProbeTime: '2027-01-08T17:40:56Z'
    lastTransitionTime: '2027-01-08T17:40:56Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: Complete
  failed: 2
  ready: 0
  startTime: '2027-01-08T17:38:00Z'
  succeeded: 1
  terminating: 0
  uncountedTerminatedPods: {}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: pgbackrest
  creationTimestamp: '2027-01-08T17:41:06Z'
  generation: 1
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/pgbackrest: ''
    postgres-operator.crunchydata.com/pgbackrest-backup: scheduled
    postgres-operator.crunchydata.com/pgbackrest-cronjob: full
    postgres-operator.crunchydata.com/pgbackrest-repo: repo1
  name: orders-repo1-full
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 12965230-2ac1-494b-9e78-3b2d6d1b20f3
  resourceVersion: '8318'
  uid: 2519e712-f153-4999-a9da-8a9917a4c7b4
spec:
  concurrencyPolicy: Forbid
  failedJobsHistoryLimit: 1
  jobTemplate:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: pgbackrest
      labels:
        postgres-operator.crunchydata.com/cluster: orders
        postgres-operator.crunchydata.com/pgbackrest: ''
        postgres-operator.crunchydata.com/pgbackrest-backup: scheduled
        postgres-operator.crunchydata.com/pgbackrest-cronjob: full
        postgres-operator.crunchydata.com/pgbackrest-repo: repo1
    spec:
      template:
        metadata:
          annotations:
            kubectl.kubernetes.io/default-container: pgbackrest
          labels:
            postgres-operator.crunchydata.com/cluster: orders
            postgres-operator.crunchydata.com/pgbackrest: ''
            postgres-operator.crunchydata.com/pgbackrest-backup: scheduled
            postgres-operator.crunchydata.com/pgbackrest-cronjob: full
            postgres-operator.crunchydata.com/pgbackrest-repo: repo1
        spec:
          containers:
          - command:
            - sh
            - -c
            - --
            - exec "$@"
            - --
            - /bin/pgbackrest
            - backup
            - --stanza=db
            - --repo=1
            - --type=full
            image: crunchydata/crunchy-pgbackrest:ubi9-2.59.0-2633
            imagePullPolicy: IfNotPresent
            name: pgbackrest
            resources: {}
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              privileged: false
              readOnlyRootFilesystem: true
              runAsNonRoot: true
              seccompProfile:
                type: RuntimeDefault
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: File
            volumeMounts:
            - mountPath: /etc/pgbackrest/conf.d
              name: pgbackrest-config
              readOnly: true
            - mountPath: /tmp
              name: tmp
          dnsPolicy: ClusterFirst
          enableServiceLinks: false
          restartPolicy: Never
          schedulerName: default-scheduler
          securityContext:
            fsGroup: 26
            fsGroupChangePolicy: OnRootMismatch
          serviceAccount: orders-pgbackrest
          serviceAccountName: orders-pgbackrest
          terminationGracePeriodSeconds: 30
          volumes:
          - name: pgbackrest-config
            projected:
              defaultMode: 420
              sources:
              - secret:
                  name: backup-credentials
              - configMap:
                  items:
                  - key: pgbackrest_cloud.conf
                    path: pgbackrest_cloud.conf
                  name: orders-pgbackrest-config
              - secret:
                  items:
                  - key: pgbackrest.ca-roots
                    path: ~postgres-operator/tls-ca.crt
                  - key: pgbackrest-client.crt
                    path: ~postgres-operator/client-tls.crt
                  - key: pgbackrest-client.key
                    mode: 384
                    path: ~postgres-operator/client-tls.key
                  name: orders-pgbackrest
          - emptyDir:
              sizeLimit: 16Mi
            name: tmp
  schedule: 0 5 * * *
  successfulJobsHistoryLimit: 3
  suspend: false
status: {}
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T17:37:28Z'
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/instance: orders-a-5d7v
    postgres-operator.crunchydata.com/instance-set: a
  name: orders-a-5d7v-config
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 12965230-2ac1-494b-9e78-3b2d6d1b20f3
  resourceVersion: '8314'
  uid: 41100516-f8ac-471d-b85c-7234debfd7fa
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T17:38:07Z'
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/instance: orders-a-qg8g
    postgres-operator.crunchydata.com/instance-set: a
  name: orders-a-qg8g-config
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 12965230-2ac1-494b-9e78-3b2d6d1b20f3
  resourceVersion: '8315'
  uid: b7398165-7d4b-4768-aa77-b3481e8ca956
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T17:38:08Z'
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/instance: orders-a-tftg
    postgres-operator.crunchydata.com/instance-set: a
  name: orders-a-tftg-config
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 12965230-2ac1-494b-9e78-3b2d6d1b20f3
  resourceVersion: '8316'
  uid: 5812c724-5088-42e4-8cb9-31d630e17eac
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T17:37:27Z'
  labels:
    postgres-operator.crunchydata.com/cluster: orders
  name: orders-config
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 12965230-2ac1-494b-9e78-3b2d6d1b20f3
  resourceVersion: '7449'
  uid: c8b8481f-7606-4e90-a9aa-c7dde140a111
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T17:37:31Z'
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/pgbackrest: ''
    postgres-operator.crunchydata.com/pgbackrest-config: ''
  name: orders-pgbackrest-config
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 12965230-2ac1-494b-9e78-3b2d6d1b20f3
  resourceVersion: '7961'
  uid: b5c3194e-f7d3-4624-8a80-712800e4b7fd
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    acquireTime: '2027-01-08T18:00:17.239488+00:00'
    leader: orders-a-5d7v-0
    optime: '956422880'
    renewTime: '2027-01-08T18:01:14.825603+00:00'
    retain_slots: '["orders_a_5d7v_0", "orders_a_qg8g_0"]'
    slots: '{"orders_a_5d7v_0":956422880}'
    transitions: '2'
    ttl: '30'
  creationTimestamp: '2027-01-08T17:37:44Z'
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/patroni: orders-ha
  name: orders-ha
  namespace: scenario-crunchy
  resourceVersion: '15598'
  uid: 91099b08-2071-4afa-a4d4-c48f0a92b168
subsets:
- addresses:
  - hostname: orders-a-5d7v-0
    ip: 10.244.0.51
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-a-5d7v-0
      namespace: scenario-crunchy
      resourceVersion: '15416'
      uid: 3dddb2d9-c4f2-4e87-9c1b-fa7787bf375a
  ports:
  - name: postgres
    port: 5432
    protocol: TCP
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    config: '{"loop_wait":10,"postgresql":{"parameters":{"archive_command":"pgbackrest --stanza=db archive-push \"%p\"","archive_mode":"on","archive_timeout":"60s","huge_pages":"off","jit":"off","log_directory":"/pgdata/logs/postgres","log_file_mode":"0660","password_encryption":"scram-sha-256","restore_command":"pgbackrest --stanza=db archive-get %f \"%p\"","shared_preload_libraries":"pgaudit","ssl":"on","ssl_ca_file":"/pgconf/tls/ca.crt","ssl_cert_file":"/pgconf/tls/tls.crt","ssl_key_file":"/pgconf/tls/tls.key","unix_socket_directories":"/tmp/postgres","wal_level":"logical"},"pg_hba":["local all \"postgres\" \"peer\"","hostssl replication \"_crunchyrepl\" all \"cert\"","hostssl \"postgres\" \"_crunchyrepl\" all \"cert\"","host all \"_crunchyrepl\" all \"reject\"","hostssl all all all \"scram-sha-256\""],"use_pg_rewind":true,"use_slots":false},"ttl":30}'
    history: '[[1,218103968,"no recovery target specified"],[2,268435616,"no recovery target specified"],[3,369098912,"no recovery target specified"],[4,486539424,"no recovery target specified","2027-01-08T17:37:47.892341+00:00","orders-a-5d7v-0"],[5,654311584,"no recovery target specified","2027-01-08T17:42:50.860350+00:00","orders-a-qg8g-0"],[6,956301472,"no recovery target specified","2027-01-08T18:00:22.752382+00:00","orders-a-5d7v-0"]]'
    initialize: '7728485662182330460'
  creationTimestamp: '2027-01-08T17:37:39Z'
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/patroni: orders-ha
  name: orders-ha-config
  namespace: scenario-crunchy
  resourceVersion: '15457'
  uid: 476d06bf-9ff7-46a6-98cf-78ba1807b5bb
---
apiVersion: v1
kind: Endpoints
metadata:
  creationTimestamp: '2027-01-08T18:00:13Z'
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/patroni: orders-ha
  name: orders-ha-failover
  namespace: scenario-crunchy
  resourceVersion: '15433'
  uid: 351084a3-f40e-4655-b3fa-8f9a987ed442
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T17:42:53Z'
  creationTimestamp: '2027-01-08T17:37:27Z'
  labels:
    endpoints.kubernetes.io/managed-by: endpoint-controller
    postgres-operator.crunchydata.com/cluster: orders
    service.kubernetes.io/headless: ''
  name: orders-pods
  namespace: scenario-crunchy
  resourceVersion: '8820'
  uid: 77322094-b6ff-4c4e-bdc2-8eaade300080
subsets:
- addresses:
  - hostname: orders-a-qg8g-0
    ip: 10.244.0.41
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-a-qg8g-0
      namespace: scenario-crunchy
      uid: a97582d2-e096-4b05-9f14-52357e230d78
  - hostname: orders-a-tftg-0
    ip: 10.244.0.42
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-a-tftg-0
      namespace: scenario-crunchy
      uid: 3727d7b7-8d45-4b40-9df2-25f506445ef5
  - hostname: orders-a-5d7v-0
    ip: 10.244.0.51
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-a-5d7v-0
      namespace: scenario-crunchy
      uid: 3dddb2d9-c4f2-4e87-9c1b-fa7787bf375a
---
apiVersion: v1
kind: Endpoints
metadata:
  creationTimestamp: '2027-01-08T17:37:28Z'
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/role: primary
  name: orders-primary
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 12965230-2ac1-494b-9e78-3b2d6d1b20f3
  resourceVersion: '7319'
  uid: 6d3a8f74-66ac-41b5-8493-0431eaeff976
subsets:
- addresses:
  - ip: 10.96.0.197
  ports:
  - name: postgres
    port: 5432
    protocol: TCP
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T17:38:50Z'
  creationTimestamp: '2027-01-08T17:37:28Z'
  labels:
    endpoints.kubernetes.io/managed-by: endpoint-controller
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/role: replica
  name: orders-replicas
  namespace: scenario-crunchy
  resourceVersion: '15480'
  uid: e994dbf5-7150-4cfd-af8a-95b8f65da45f
subsets:
- addresses:
  - ip: 10.244.0.41
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-a-qg8g-0
      namespace: scenario-crunchy
      uid: a97582d2-e096-4b05-9f14-52357e230d78
  - ip: 10.244.0.42
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-a-tftg-0
      namespace: scenario-crunchy
      uid: 3727d7b7-8d45-4b40-9df2-25f506445ef5
  ports:
  - name: postgres
    port: 5432
    protocol: TCP
