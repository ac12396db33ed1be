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
  resourceVersion: '16144'
  uid: 468ee8f5-723e-4935-b5e3-1868508728b7
spec: {}
status:
  conditions:
  - lastHeartbeatTime: '2027-01-08T18:03:17Z'
    lastTransitionTime: '2027-01-08T17:07:39Z'
    message: kubelet has sufficient memory available
    reason: KubeletHasSufficientMemory
    status: 'False'
    type: MemoryPressure
  - lastHeartbeatTime: '2027-01-08T18:03:17Z'
    lastTransitionTime: '2027-01-08T17:07:39Z'
    message: kubelet has no disk pressure
    reason: KubeletHasNoDiskPressure
    status: 'False'
    type: DiskPressure
  - lastHeartbeatTime: '2027-01-08T18:03:17Z'
    lastTransitionTime: '2027-01-08T17:07:39Z'
    message: kubelet has sufficient PID available
    reason: KubeletHasSufficientPID
    status: 'False'
    type: PIDPressure
  - lastHeartbeatTime: '2027-01-08T18:03:17Z'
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
  name: scenario-crunchy-0
  resourceVersion: '16691'
  uid: 8a22676a-9ac3-4f0e-888a-89e63d1aa051
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: orders-a-nr56-pgdata
    namespace: scenario-crunchy
    resourceVersion: '16683'
    uid: ec11b779-25a1-4f95-83ea-4560d4eeae53
  hostPath:
    path: /tmp/scenario-crunchy-0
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
  lastPhaseTransitionTime: '2027-01-08T18:04:35Z'
  phase: Bound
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
  resourceVersion: '16341'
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
  lastPhaseTransitionTime: '2027-01-08T18:03:35Z'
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
  name: scenario-crunchy-13
  resourceVersion: '16408'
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
    resourceVersion: '16406'
    uid: 3337bcb4-4e70-41b8-a49f-eff956d05fed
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
  lastPhaseTransitionTime: '2027-01-08T18:03:52Z'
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
  name: scenario-crunchy-3
  resourceVersion: '16668'
  uid: 756cae82-0a70-468b-a895-347449875798
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: orders-a-lmqg-pgdata
    namespace: scenario-crunchy
    resourceVersion: '16663'
    uid: 4c548564-ce7c-476f-b167-84742e4aed74
  hostPath:
    path: /tmp/scenario-crunchy-3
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
  lastPhaseTransitionTime: '2027-01-08T18:04:33Z'
  phase: Bound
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
  resourceVersion: '16350'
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
  lastPhaseTransitionTime: '2027-01-08T18:03:36Z'
  phase: Released
---
apiVersion: postgres-operator.crunchydata.com/v1
kind: PostgresCluster
metadata:
  annotations:
    firebreak.dev/backup-injected: '{"added":["/spec/backups"],"copiedStamp":"20270108-e06845fb","generation":1,"policy":"scenario-crunchy","spec":{"backups":{"pgbackrest":{"configuration":[{"secret":{"name":"backup-credentials"}}],"global":{"repo1-path":"/scenario-crunchy/orders/20270108-b2650068","repo1-retention-full":"7","repo1-retention-full-type":"count","repo1-s3-uri-style":"path","repo1-s3-verify-tls":"n"},"repos":[{"name":"repo1","s3":{"bucket":"backups","endpoint":"s3.s3.svc.cluster.local:8443","region":"us-east-1"},"schedules":{"full":"0 5 * * *"}}]}}},"stamp":"20270108-b2650068"}'
    firebreak.dev/undeleted-from: 12965230-2ac1-494b-9e78-3b2d6d1b20f3
  creationTimestamp: '2027-01-08T18:03:53Z'
  finalizers:
  - postgres-operator.crunchydata.com/finalizer
  generation: 2
  name: orders
  namespace: scenario-crunchy
  resourceVersion: '16971'
  uid: 82d807ed-48ad-4253-9340-50690313379b
spec:
  backups:
    pgbackrest:
      configuration:
      - secret:
          name: backup-credentials
      global:
        repo1-path: /scenario-crunchy/orders/20270108-b2650068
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
  - lastTransitionTime: '2027-01-08T18:04:14Z'
    message: pgBackRest replica create repo is ready for backups
    observedGeneration: 2
    reason: StanzaCreated
    status: 'True'
    type: PGBackRestReplicaRepoReady
  - lastTransitionTime: '2027-01-08T18:05:49Z'
    message: pgBackRest replica creation is now possible
    observedGeneration: 2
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
  observedGeneration: 2
  patroni:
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
  creationTimestamp: '2027-01-08T18:03:54Z'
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
    uid: 82d807ed-48ad-4253-9340-50690313379b
  resourceVersion: '16525'
  uid: 8d3eaafe-1b5a-404b-9a3b-9fd820d28967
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
  creationTimestamp: '2027-01-08T18:04:34Z'
  generation: 1
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-lmqg
    postgres-operator.crunchydata.com/instance-set: a
  name: orders-a-lmqg
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 82d807ed-48ad-4253-9340-50690313379b
  resourceVersion: '16862'
  uid: 26faa890-a30d-49e8-8a23-22c93fcc7b61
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
      postgres-operator.crunchydata.com/instance: orders-a-lmqg
      postgres-operator.crunchydata.com/instance-set: a
  serviceName: orders-pods
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: database
      labels:
        postgres-operator.crunchydata.com/cluster: orders
        postgres-operator.crunchydata.com/data: postgres
        postgres-operator.crunchydata.com/instance: orders-a-lmqg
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
          claimName: orders-a-lmqg-pgdata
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
              name: orders-a-lmqg-certs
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
              name: orders-a-lmqg-config
          - secret:
              items:
              - key: patroni.ca-roots
                path: ~postgres-operator/patroni.ca-roots
              - key: patroni.crt-combined
                path: ~postgres-operator/patroni.crt+key
              name: orders-a-lmqg-certs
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
  currentRevision: orders-a-lmqg-5d9c8fc655
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  updateRevision: orders-a-lmqg-5d9c8fc655
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  creationTimestamp: '2027-01-08T18:04:36Z'
  generation: 1
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-nr56
    postgres-operator.crunchydata.com/instance-set: a
  name: orders-a-nr56
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 82d807ed-48ad-4253-9340-50690313379b
  resourceVersion: '16855'
  uid: 1917e1f2-4926-4959-adaf-f5238414d0d7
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
      postgres-operator.crunchydata.com/instance: orders-a-nr56
      postgres-operator.crunchydata.com/instance-set: a
  serviceName: orders-pods
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: database
      labels:
        postgres-operator.crunchydata.com/cluster: orders
        postgres-operator.crunchydata.com/data: postgres
        postgres-operator.crunchydata.com/instance: orders-a-nr56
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
          claimName: orders-a-nr56-pgdata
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
              name: orders-a-nr56-certs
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
              name: orders-a-nr56-config
          - secret:
              items:
              - key: patroni.ca-roots
                path: ~postgres-operator/patroni.ca-roots
              - key: patroni.crt-combined
                path: ~postgres-operator/patroni.crt+key
              name: orders-a-nr56-certs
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
  currentRevision: orders-a-nr56-56fbdb59b7
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  updateRevision: orders-a-nr56-56fbdb59b7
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
    status: '{"conn_url":"postgres://orders-a-5d7v-0.orders-pods:5432/postgres","api_url":"https://orders-a-5d7v-0.orders-pods:8008/patroni","state":"running","role":"primary","version":"4.1.0","xlog_location":1140904872,"timeline":8}'
  creationTimestamp: '2027-01-08T18:03:54Z'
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
    uid: 8d3eaafe-1b5a-404b-9a3b-9fd820d28967
  resourceVersion: '16998'
  uid: 9fe6605c-13b1-4995-a99b-b23cf0dbc15e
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
    lastTransitionTime: '2027-01-08T18:03:58Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:04:00Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:04:06Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:04:06Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:03:54Z'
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
        startedAt: '2027-01-08T18:04:01Z'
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
        finishedAt: '2027-01-08T18:04:58Z'
        reason: Completed
        startedAt: '2027-01-08T18:04:03Z'
    name: pgbackrest
    ready: true
    resources: {}
    restartCount: 1
    started: true
    state:
      running:
        startedAt: '2027-01-08T18:04:59Z'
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
        startedAt: '2027-01-08T18:04:03Z'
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
        startedAt: '2027-01-08T18:04:02Z'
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
        finishedAt: '2027-01-08T18:03:58Z'
        reason: Completed
        startedAt: '2027-01-08T18:03:58Z'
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
        finishedAt: '2027-01-08T18:04:00Z'
        reason: Completed
        startedAt: '2027-01-08T18:04:00Z'
    volumeMounts:
    - mountPath: /tmp
      name: tmp
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.109
  qosClass: Burstable
  startTime: '2027-01-08T18:03:54Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: database
    status: '{"conn_url":"postgres://orders-a-lmqg-0.orders-pods:5432/postgres","api_url":"https://orders-a-lmqg-0.orders-pods:8008/patroni","state":"running","role":"replica","version":"4.1.0","xlog_location":1140905048,"replay_lsn":1140905048,"receive_lsn":1140905048,"replication_state":"streaming","timeline":8}'
  creationTimestamp: '2027-01-08T18:04:34Z'
  generateName: orders-a-lmqg-
  generation: 1
  labels:
    apps.kubernetes.io/pod-index: '0'
    controller-revision-hash: orders-a-lmqg-5d9c8fc655
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-lmqg
    postgres-operator.crunchydata.com/instance-set: a
    postgres-operator.crunchydata.com/patroni: orders-ha
    postgres-operator.crunchydata.com/role: replica
    statefulset.kubernetes.io/pod-name: orders-a-lmqg-0
  name: orders-a-lmqg-0
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders-a-lmqg
    uid: 26faa890-a30d-49e8-8a23-22c93fcc7b61
  resourceVersion: '16999'
  uid: be5510e9-330d-4aa1-9518-ebda51f9f8fc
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
  hostname: orders-a-lmqg-0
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
      claimName: orders-a-lmqg-pgdata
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
          name: orders-a-lmqg-certs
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
          name: orders-a-lmqg-config
      - secret:
          items:
          - key: patroni.ca-roots
            path: ~postgres-operator/patroni.ca-roots
          - key: patroni.crt-combined
            path: ~postgres-operator/patroni.crt+key
          name: orders-a-lmqg-certs
  - emptyDir:
      sizeLimit: 16Mi
    name: tmp
  - emptyDir:
      medium: Memory
    name: dshm
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:04:38Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:04:41Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:05:05Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:05:05Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:04:34Z'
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
        startedAt: '2027-01-08T18:04:42Z'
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
        startedAt: '2027-01-08T18:04:48Z'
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
        startedAt: '2027-01-08T18:04:51Z'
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
        startedAt: '2027-01-08T18:04:45Z'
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
        finishedAt: '2027-01-08T18:04:38Z'
        reason: Completed
        startedAt: '2027-01-08T18:04:37Z'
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
        finishedAt: '2027-01-08T18:04:40Z'
        reason: Completed
        startedAt: '2027-01-08T18:04:40Z'
    volumeMounts:
    - mountPath: /tmp
      name: tmp
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.112
  qosClass: Burstable
  startTime: '2027-01-08T18:04:34Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: database
    status: '{"conn_url":"postgres://orders-a-nr56-0.orders-pods:5432/postgres","api_url":"https://orders-a-nr56-0.orders-pods:8008/patroni","state":"running","role":"replica","version":"4.1.0","xlog_location":1140905048,"replay_lsn":1140905048,"receive_lsn":1140905048,"replication_state":"streaming","timeline":8}'
  creationTimestamp: '2027-01-08T18:04:36Z'
  generateName: orders-a-nr56-
  generation: 1
  labels:
    apps.kubernetes.io/pod-index: '0'
    controller-revision-hash: orders-a-nr56-56fbdb59b7
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-nr56
    postgres-operator.crunchydata.com/instance-set: a
    postgres-operator.crunchydata.com/patroni: orders-ha
    postgres-operator.crunchydata.com/role: replica
    statefulset.kubernetes.io/pod-name: orders-a-nr56-0
  name: orders-a-nr56-0
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders-a-nr56
    uid: 1917e1f2-4926-4959-adaf-f5238414d0d7
  resourceVersion: '16997'
  uid: 51ccb77e-352a-452d-8309-1069a5999924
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
  hostname: orders-a-nr56-0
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
      claimName: orders-a-nr56-pgdata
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
          name: orders-a-nr56-certs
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
          name: orders-a-nr56-config
      - secret:
          items:
          - key: patroni.ca-roots
            path: ~postgres-operator/patroni.ca-roots
          - key: patroni.crt-combined
            path: ~postgres-operator/patroni.crt+key
          name: orders-a-nr56-certs
  - emptyDir:
      sizeLimit: 16Mi
    name: tmp
  - emptyDir:
      medium: Memory
    name: dshm
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:04:42Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:04:44Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:05:05Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:05:05Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:04:37Z'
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
        startedAt: '2027-01-08T18:04:45Z'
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
        startedAt: '2027-01-08T18:04:49Z'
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
        startedAt: '2027-01-08T18:04:51Z'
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
        startedAt: '2027-01-08T18:04:47Z'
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
        finishedAt: '2027-01-08T18:04:42Z'
        reason: Completed
        startedAt: '2027-01-08T18:04:41Z'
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
        finishedAt: '2027-01-08T18:04:43Z'
        reason: Completed
        startedAt: '2027-01-08T18:04:43Z'
    volumeMounts:
    - mountPath: /tmp
      name: tmp
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.113
  qosClass: Burstable
  startTime: '2027-01-08T18:04:38Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: pgbackrest
    postgres-operator.crunchydata.com/pgbackrest-config: database
    postgres-operator.crunchydata.com/pgbackrest-hash: 7ff878d75f
  creationTimestamp: '2027-01-08T18:05:09Z'
  generateName: orders-backup-8vsk-
  generation: 1
  labels:
    batch.kubernetes.io/controller-uid: 3e312ddb-19d5-458f-8d8f-dcaa396a86a2
    batch.kubernetes.io/job-name: orders-backup-8vsk
    controller-uid: 3e312ddb-19d5-458f-8d8f-dcaa396a86a2
    job-name: orders-backup-8vsk
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/pgbackrest: ''
    postgres-operator.crunchydata.com/pgbackrest-backup: replica-create
    postgres-operator.crunchydata.com/pgbackrest-repo: repo1
  name: orders-backup-8vsk-mxlk5
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: orders-backup-8vsk
    uid: 3e312ddb-19d5-458f-8d8f-dcaa396a86a2
  resourceVersion: '16962'
  uid: 2abe6631-bafb-499a-801c-042db2e10f80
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
    lastTransitionTime: '2027-01-08T18:05:45Z'
    observedGeneration: 1
    status: 'False'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:05:09Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:05:43Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:05:43Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:05:09Z'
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
        finishedAt: '2027-01-08T18:05:42Z'
        reason: Completed
        startedAt: '2027-01-08T18:05:11Z'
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
  podIP: 10.244.0.114
  qosClass: BestEffort
  startTime: '2027-01-08T18:05:09Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: pgbackrest
    postgres-operator.crunchydata.com/pgbackrest-config: database
    postgres-operator.crunchydata.com/pgbackrest-hash: 7ff878d75f
  creationTimestamp: '2027-01-08T18:04:14Z'
  generateName: orders-backup-8vsk-
  generation: 1
  labels:
    batch.kubernetes.io/controller-uid: 3e312ddb-19d5-458f-8d8f-dcaa396a86a2
    batch.kubernetes.io/job-name: orders-backup-8vsk
    controller-uid: 3e312ddb-19d5-458f-8d8f-dcaa396a86a2
    job-name: orders-backup-8vsk
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/pgbackrest: ''
    postgres-operator.crunchydata.com/pgbackrest-backup: replica-create
    postgres-operator.crunchydata.com/pgbackrest-repo: repo1
  name: orders-backup-8vsk-pxmwp
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: orders-backup-8vsk
    uid: 3e312ddb-19d5-458f-8d8f-dcaa396a86a2
  resourceVersion: '16835'
  uid: 648589d0-caeb-425b-9bc1-f7b792b33de6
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
    lastTransitionTime: '2027-01-08T18:05:02Z'
    observedGeneration: 1
    status: 'False'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:04:14Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:05:00Z'
    observedGeneration: 1
    reason: PodFailed
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:05:00Z'
    observedGeneration: 1
    reason: PodFailed
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T18:04:14Z'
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
        exitCode: 39
        finishedAt: '2027-01-08T18:04:59Z'
        reason: Error
        startedAt: '2027-01-08T18:04:17Z'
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
  podIP: 10.244.0.110
  qosClass: BestEffort
  startTime: '2027-01-08T18:04:14Z'
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    firebreak.dev/rebound: 'true'
    firebreak.dev/undeleted-from: 12965230-2ac1-494b-9e78-3b2d6d1b20f3
    pv.kubernetes.io/bind-completed: 'yes'
  creationTimestamp: '2027-01-08T18:03:52Z'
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
    uid: 82d807ed-48ad-4253-9340-50690313379b
  resourceVersion: '16443'
  uid: 3337bcb4-4e70-41b8-a49f-eff956d05fed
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
  creationTimestamp: '2027-01-08T18:04:33Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-lmqg
    postgres-operator.crunchydata.com/instance-set: a
    postgres-operator.crunchydata.com/role: pgdata
  name: orders-a-lmqg-pgdata
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 82d807ed-48ad-4253-9340-50690313379b
  resourceVersion: '16667'
  uid: 4c548564-ce7c-476f-b167-84742e4aed74
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-crunchy
  volumeMode: Filesystem
  volumeName: scenario-crunchy-3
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
  creationTimestamp: '2027-01-08T18:04:35Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-nr56
    postgres-operator.crunchydata.com/instance-set: a
    postgres-operator.crunchydata.com/role: pgdata
  name: orders-a-nr56-pgdata
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 82d807ed-48ad-4253-9340-50690313379b
  resourceVersion: '16689'
  uid: ec11b779-25a1-4f95-83ea-4560d4eeae53
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-crunchy
  volumeMode: Filesystem
  volumeName: scenario-crunchy-0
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
  creationTimestamp: '2027-01-08T18:03:53Z'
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
    uid: 82d807ed-48ad-4253-9340-50690313379b
  resourceVersion: '16429'
  uid: 0ce09487-d6b1-4f1f-a11d-e0b532eea176
spec:
  clusterIP: 10.96.0.94
  clusterIPs:
  - 10.96.0.94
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
  creationTimestamp: '2027-01-08T18:03:54Z'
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
    uid: 82d807ed-48ad-4253-9340-50690313379b
  resourceVersion: '16438'
  uid: 611fd109-fc70-4104-95fd-4f4ee0862cca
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
  creationTimestamp: '2027-01-08T18:03:53Z'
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
    uid: 82d807ed-48ad-4253-9340-50690313379b
  resourceVersion: '16419'
  uid: 675f5eff-1290-4036-9700-40567b7ee499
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
  creationTimestamp: '2027-01-08T18:03:53Z'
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
    uid: 82d807ed-48ad-4253-9340-50690313379b
  resourceVersion: '16430'
  uid: efe72770-14bb-4765-a439-f92eb60420d2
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
  creationTimestamp: '2027-01-08T18:03:53Z'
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
    uid: 82d807ed-48ad-4253-9340-50690313379b
  resourceVersion: '16434'
  uid: e17a9255-ee62-4475-a3ac-40d45a4784a4
spec:
  clusterIP: 10.96.0.21
  clusterIPs:
  - 10.96.0.21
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
  creationTimestamp: '2027-01-08T18:04:36Z'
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
    uid: 82d807ed-48ad-4253-9340-50690313379b
  resourceVersion: '16859'
  uid: c0f4794f-04cc-4b37-ba32-cc7467daee9d
spec:
  minAvailable: 1
  selector:
    matchLabels:
      postgres-operator.crunchydata.com/cluster: orders
      postgres-operator.crunchydata.com/instance-set: a
status:
  conditions:
  - lastTransitionTime: '2027-01-08T18:05:05Z'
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
  creationTimestamp: '2027-01-08T18:04:14Z'
  generation: 1
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/pgbackrest: ''
    postgres-operator.crunchydata.com/pgbackrest-backup: replica-create
    postgres-operator.crunchydata.com/pgbackrest-repo: repo1
  name: orders-backup-8vsk
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 82d807ed-48ad-4253-9340-50690313379b
  resourceVersion: '16964'
  uid: 3e312ddb-19d5-458f-8d8f-dcaa396a86a2
spec:
  backoffLimit: 6
  completionMode: NonIndexed
  completions: 1
  manualSelector: false
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: 3e312ddb-19d5-458f-8d8f-dcaa396a86a2
  suspend: false
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: pgbackrest
        postgres-operator.crunchydata.com/pgbackrest-config: database
        postgres-operator.crunchydata.com/pgbackrest-hash: 7ff878d75f
      labels:
        batch.kubernetes.io/controller-uid: 3e312ddb-19d5-458f-8d8f-dcaa396a86a2
        batch.kubernetes.io/job-name: orders-backup-8vsk
        controller-uid: 3e312ddb-19d5-458f-8d8f-dcaa396a86a2
        job-name: orders-backup-8vsk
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
  completionTime: '2027-01-08T18:05:45Z'
  conditions:
  - lastProbeTime: '2027-01-08T18:05:45Z'
    lastTransitionTime: '2027-01-08T18:05:45Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: SuccessCriteriaMet
  - lastProbeTime: '2027-01-08T18:05:45Z'
    lastTransitionTime: '2027-01-08T18:05:45Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: Complete
  failed: 1
  ready: 0
  startTime: '2027-01-08T18:04:14Z'
  succeeded: 1
  terminating: 0
  uncountedTerminatedPods: {}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: pgbackrest
  creationTimestamp: '2027-01-08T18:05:54Z'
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
    uid: 82d807ed-48ad-4253-9340-50690313379b
  resourceVersion: '16987'
  uid: e132ecc8-b0f5-4876-b01e-fa58a0bbb31f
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
  creationTimestamp: '2027-01-08T18:03:54Z'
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
    uid: 82d807ed-48ad-4253-9340-50690313379b
  resourceVersion: '16983'
  uid: 4636773c-d90a-43c3-8608-1830b8848ce4
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T18:04:33Z'
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/instance: orders-a-lmqg
    postgres-operator.crunchydata.com/instance-set: a
  name: orders-a-lmqg-config
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 82d807ed-48ad-4253-9340-50690313379b
  resourceVersion: '16984'
  uid: 2561d1e0-1f2e-4a9a-87d8-2f944f499f8e
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T18:04:34Z'
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/instance: orders-a-nr56
    postgres-operator.crunchydata.com/instance-set: a
  name: orders-a-nr56-config
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 82d807ed-48ad-4253-9340-50690313379b
  resourceVersion: '16985'
  uid: 398686be-e057-44ff-9308-580a845b8010
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T18:03:53Z'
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
    uid: 82d807ed-48ad-4253-9340-50690313379b
  resourceVersion: '16514'
  uid: b0fdef2e-2a3f-4e98-b564-462599e1bd02
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T18:03:55Z'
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
    uid: 82d807ed-48ad-4253-9340-50690313379b
  resourceVersion: '16832'
  uid: 2c87ddc4-37d6-402c-935e-7c02c08b1b0a
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    acquireTime: '2027-01-08T18:04:06.178239+00:00'
    leader: orders-a-5d7v-0
    optime: '1140921872'
    renewTime: '2027-01-08T18:06:09.647092+00:00'
    retain_slots: '["orders_a_5d7v_0"]'
    slots: '{"orders_a_5d7v_0":1140921872}'
    transitions: '0'
    ttl: '30'
  creationTimestamp: '2027-01-08T18:04:06Z'
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/patroni: orders-ha
  name: orders-ha
  namespace: scenario-crunchy
  resourceVersion: '17083'
  uid: 9c5f5ee3-d12b-40c4-b95a-e1594396a138
subsets:
- addresses:
  - hostname: orders-a-5d7v-0
    ip: 10.244.0.109
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-a-5d7v-0
      namespace: scenario-crunchy
      resourceVersion: '16511'
      uid: 9fe6605c-13b1-4995-a99b-b23cf0dbc15e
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
    history: '[[1,218103968,"no recovery target specified"],[2,268435616,"no recovery target specified"],[3,369098912,"no recovery target specified"],[4,486539424,"no recovery target specified"],[5,654311584,"no recovery target specified"],[6,956301472,"no recovery target specified"],[7,1023410336,"no recovery target specified","2027-01-08T18:04:09.520389+00:00","orders-a-5d7v-0"]]'
    initialize: '7728485662182330460'
  creationTimestamp: '2027-01-08T18:04:03Z'
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/patroni: orders-ha
  name: orders-ha-config
  namespace: scenario-crunchy
  resourceVersion: '16541'
  uid: 37e4293c-73c1-4176-9aca-36cdf0e0e992
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T18:05:11Z'
  creationTimestamp: '2027-01-08T18:03:53Z'
  labels:
    endpoints.kubernetes.io/managed-by: endpoint-controller
    postgres-operator.crunchydata.com/cluster: orders
    service.kubernetes.io/headless: ''
  name: orders-pods
  namespace: scenario-crunchy
  resourceVersion: '16893'
  uid: 47e44b7e-c317-4954-8491-5d23d4f3d757
subsets:
- addresses:
  - hostname: orders-a-5d7v-0
    ip: 10.244.0.109
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-a-5d7v-0
      namespace: scenario-crunchy
      uid: 9fe6605c-13b1-4995-a99b-b23cf0dbc15e
  - hostname: orders-a-lmqg-0
    ip: 10.244.0.112
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-a-lmqg-0
      namespace: scenario-crunchy
      uid: be5510e9-330d-4aa1-9518-ebda51f9f8fc
  - hostname: orders-a-nr56-0
    ip: 10.244.0.113
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-a-nr56-0
      namespace: scenario-crunchy
      uid: 51ccb77e-352a-452d-8309-1069a5999924
  - ip: 10.244.0.114
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-backup-8vsk-mxlk5
      namespace: scenario-crunchy
      uid: 2abe6631-bafb-499a-801c-042db2e10f80
---
apiVersion: v1
kind: Endpoints
metadata:
  creationTimestamp: '2027-01-08T18:03:53Z'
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
    uid: 82d807ed-48ad-4253-9340-50690313379b
  resourceVersion: '16431'
  uid: 3d19552a-0bcc-4df2-85f8-c2738baac179
subsets:
- addresses:
  - ip: 10.96.0.94
  ports:
  - name: postgres
    port: 5432
    protocol: TCP
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T18:05:05Z'
  creationTimestamp: '2027-01-08T18:03:54Z'
  labels:
    endpoints.kubernetes.io/managed-by: endpoint-controller
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/role: replica
  name: orders-replicas
  namespace: scenario-crunchy
  resourceVersion: '16857'
  uid: 77f20003-6844-4229-80fc-d6948423a633
subsets:
- addresses:
  - ip: 10.244.0.112
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-a-lmqg-0
      namespace: scenario-crunchy
      uid: be5510e9-330d-4aa1-9518-ebda51f9f8fc
  - ip: 10.244.0.113
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-a-nr56-0
      namespace: scenario-crunchy
      uid: 51ccb77e-352a-452d-8309-1069a5999924
  ports:
  - name: postgres
    port: 5432
    protocol: TCP
