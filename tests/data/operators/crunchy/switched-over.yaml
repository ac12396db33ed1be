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
  resourceVersion: '3020'
  uid: 468ee8f5-723e-4935-b5e3-1868508728b7
spec: {}
status:
  conditions:
  - lastHeartbeatTime: '2027-01-08T17:16:41Z'
    lastTransitionTime: '2027-01-08T17:07:39Z'
    message: kubelet has sufficient memory available
    reason: KubeletHasSufficientMemory
    status: 'False'
    type: MemoryPressure
  - lastHeartbeatTime: '2027-01-08T17:16:41Z'
    lastTransitionTime: '2027-01-08T17:07:39Z'
    message: kubelet has no disk pressure
    reason: KubeletHasNoDiskPressure
    status: 'False'
    type: DiskPressure
  - lastHeartbeatTime: '2027-01-08T17:16:41Z'
    lastTransitionTime: '2027-01-08T17:07:39Z'
    message: kubelet has sufficient PID available
    reason: KubeletHasSufficientPID
    status: 'False'
    type: PIDPressure
  - lastHeartbeatTime: '2027-01-08T17:16:41Z'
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
  creationTimestamp: '2027-01-08T17:10:35Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-crunchy
  name: scenario-crunchy-13
  resourceVersion: '1433'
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
    resourceVersion: '1426'
    uid: fee24c1c-2e04-4c40-b6fb-bb3d5ad515c8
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
  lastPhaseTransitionTime: '2027-01-08T17:11:20Z'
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
  resourceVersion: '1455'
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
  lastPhaseTransitionTime: '2027-01-08T17:11:20Z'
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
  resourceVersion: '1490'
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
  lastPhaseTransitionTime: '2027-01-08T17:11:22Z'
  phase: Bound
---
apiVersion: postgres-operator.crunchydata.com/v1
kind: PostgresCluster
metadata:
  annotations:
    firebreak.dev/backup-injected: '{"added":["/spec/backups"],"generation":1,"policy":"scenario-crunchy","spec":{"backups":{"pgbackrest":{"configuration":[{"secret":{"name":"backup-credentials"}}],"global":{"repo1-path":"/scenario-crunchy/orders/20270108-7d513508","repo1-retention-full":"7","repo1-retention-full-type":"count","repo1-s3-uri-style":"path","repo1-s3-verify-tls":"n"},"repos":[{"name":"repo1","s3":{"bucket":"backups","endpoint":"s3.s3.svc.cluster.local:8443","region":"us-east-1"},"schedules":{"full":"0 5 * * *"}}]}}},"stamp":"20270108-7d513508"}'
    postgres-operator.crunchydata.com/trigger-switchover: '1799428695.1843169'
  creationTimestamp: '2027-01-08T17:11:19Z'
  finalizers:
  - postgres-operator.crunchydata.com/finalizer
  generation: 2
  name: orders
  namespace: scenario-crunchy
  resourceVersion: '3525'
  uid: e944ddb5-7868-4c74-8e27-3109431f0708
spec:
  backups:
    pgbackrest:
      configuration:
      - secret:
          name: backup-credentials
      global:
        repo1-path: /scenario-crunchy/orders/20270108-7d513508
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
        cpu: 100m
  patroni:
    leaderLeaseDurationSeconds: 30
    port: 8008
    switchover:
      enabled: true
      targetInstance: orders-a-4pdv
      type: Switchover
    syncPeriodSeconds: 10
  port: 5432
  postgresVersion: 15
status:
  conditions:
  - lastTransitionTime: '2027-01-08T17:11:43Z'
    message: pgBackRest replica create repo is ready for backups
    observedGeneration: 2
    reason: StanzaCreated
    status: 'True'
    type: PGBackRestReplicaRepoReady
  - lastTransitionTime: '2027-01-08T17:14:56Z'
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
    switchover: '1799428695.1843169'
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
  creationTimestamp: '2027-01-08T17:11:20Z'
  generation: 1
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-4pdv
    postgres-operator.crunchydata.com/instance-set: a
  name: orders-a-4pdv
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: e944ddb5-7868-4c74-8e27-3109431f0708
  resourceVersion: '1646'
  uid: 20ba94bd-1a57-44bf-951d-0b11288832ab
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
      postgres-operator.crunchydata.com/instance: orders-a-4pdv
      postgres-operator.crunchydata.com/instance-set: a
  serviceName: orders-pods
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: database
      labels:
        postgres-operator.crunchydata.com/cluster: orders
        postgres-operator.crunchydata.com/data: postgres
        postgres-operator.crunchydata.com/instance: orders-a-4pdv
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
            cpu: 100m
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
            cpu: 100m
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
            cpu: 100m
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
          claimName: orders-a-4pdv-pgdata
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
              name: orders-a-4pdv-certs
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
              name: orders-a-4pdv-config
          - secret:
              items:
              - key: patroni.ca-roots
                path: ~postgres-operator/patroni.ca-roots
              - key: patroni.crt-combined
                path: ~postgres-operator/patroni.crt+key
              name: orders-a-4pdv-certs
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
  currentRevision: orders-a-4pdv-594d8757c9
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  updateRevision: orders-a-4pdv-594d8757c9
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  creationTimestamp: '2027-01-08T17:11:20Z'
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
    uid: e944ddb5-7868-4c74-8e27-3109431f0708
  resourceVersion: '1660'
  uid: 059bbcc6-84d0-4a09-807c-04dea8695613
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
            cpu: 100m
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
            cpu: 100m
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
            cpu: 100m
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
  currentRevision: orders-a-5d7v-657bff4f85
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  updateRevision: orders-a-5d7v-657bff4f85
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  creationTimestamp: '2027-01-08T17:11:22Z'
  generation: 1
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-dxk4
    postgres-operator.crunchydata.com/instance-set: a
  name: orders-a-dxk4
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: e944ddb5-7868-4c74-8e27-3109431f0708
  resourceVersion: '1617'
  uid: aa824348-838b-489e-9e60-6f217b225945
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
      postgres-operator.crunchydata.com/instance: orders-a-dxk4
      postgres-operator.crunchydata.com/instance-set: a
  serviceName: orders-pods
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: database
      labels:
        postgres-operator.crunchydata.com/cluster: orders
        postgres-operator.crunchydata.com/data: postgres
        postgres-operator.crunchydata.com/instance: orders-a-dxk4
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
            cpu: 100m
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
            cpu: 100m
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
            cpu: 100m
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
          claimName: orders-a-dxk4-pgdata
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
              name: orders-a-dxk4-certs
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
              name: orders-a-dxk4-config
          - secret:
              items:
              - key: patroni.ca-roots
                path: ~postgres-operator/patroni.ca-roots
              - key: patroni.crt-combined
                path: ~postgres-operator/patroni.crt+key
              name: orders-a-dxk4-certs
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
  currentRevision: orders-a-dxk4-68df5cbd4d
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  updateRevision: orders-a-dxk4-68df5cbd4d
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
    status: '{"conn_url":"postgres://orders-a-4pdv-0.orders-pods:5432/postgres","api_url":"https://orders-a-4pdv-0.orders-pods:8008/patroni","state":"running","role":"primary","version":"4.1.0","xlog_location":218210376,"timeline":2}'
  creationTimestamp: '2027-01-08T17:11:21Z'
  generateName: orders-a-4pdv-
  generation: 1
  labels:
    apps.kubernetes.io/pod-index: '0'
    controller-revision-hash: orders-a-4pdv-594d8757c9
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-4pdv
    postgres-operator.crunchydata.com/instance-set: a
    postgres-operator.crunchydata.com/patroni: orders-ha
    postgres-operator.crunchydata.com/role: master
    statefulset.kubernetes.io/pod-name: orders-a-4pdv-0
  name: orders-a-4pdv-0
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders-a-4pdv
    uid: 20ba94bd-1a57-44bf-951d-0b11288832ab
  resourceVersion: '3564'
  uid: 852e3918-4f18-4d83-94ff-603aee024dcc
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
        cpu: 100m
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
  hostname: orders-a-4pdv-0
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
        cpu: 100m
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
        cpu: 100m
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
      claimName: orders-a-4pdv-pgdata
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
          name: orders-a-4pdv-certs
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
          name: orders-a-4pdv-config
      - secret:
          items:
          - key: patroni.ca-roots
            path: ~postgres-operator/patroni.ca-roots
          - key: patroni.crt-combined
            path: ~postgres-operator/patroni.crt+key
          name: orders-a-4pdv-certs
  - emptyDir:
      sizeLimit: 16Mi
    name: tmp
  - emptyDir:
      medium: Memory
    name: dshm
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:11:25Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:11:27Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:11:39Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:11:39Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:11:21Z'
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
        cpu: 100m
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T17:11:27Z'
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
        finishedAt: '2027-01-08T17:17:18Z'
        reason: Completed
        startedAt: '2027-01-08T17:11:31Z'
    name: pgbackrest
    ready: true
    resources: {}
    restartCount: 1
    started: true
    state:
      running:
        startedAt: '2027-01-08T17:17:22Z'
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
        startedAt: '2027-01-08T17:11:31Z'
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
        startedAt: '2027-01-08T17:11:28Z'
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
        cpu: 100m
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T17:11:25Z'
        reason: Completed
        startedAt: '2027-01-08T17:11:24Z'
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
        cpu: 100m
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T17:11:26Z'
        reason: Completed
        startedAt: '2027-01-08T17:11:26Z'
    volumeMounts:
    - mountPath: /tmp
      name: tmp
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.9
  qosClass: Burstable
  startTime: '2027-01-08T17:11:21Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: database
    status: '{"conn_url":"postgres://orders-a-5d7v-0.orders-pods:5432/postgres","api_url":"https://orders-a-5d7v-0.orders-pods:8008/patroni","state":"running","role":"replica","version":"4.1.0","xlog_location":218210376,"replay_lsn":218210376,"receive_lsn":218210376,"replication_state":"streaming","timeline":2}'
  creationTimestamp: '2027-01-08T17:11:20Z'
  generateName: orders-a-5d7v-
  generation: 1
  labels:
    apps.kubernetes.io/pod-index: '0'
    controller-revision-hash: orders-a-5d7v-657bff4f85
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-5d7v
    postgres-operator.crunchydata.com/instance-set: a
    postgres-operator.crunchydata.com/patroni: orders-ha
    postgres-operator.crunchydata.com/role: replica
    statefulset.kubernetes.io/pod-name: orders-a-5d7v-0
  name: orders-a-5d7v-0
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders-a-5d7v
    uid: 059bbcc6-84d0-4a09-807c-04dea8695613
  resourceVersion: '3563'
  uid: 89240306-7c7c-4692-991a-ad8a7fa1197c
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
        cpu: 100m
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
        cpu: 100m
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
        cpu: 100m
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
    lastTransitionTime: '2027-01-08T17:11:26Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:11:27Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:11:40Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:11:40Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:11:20Z'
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
        cpu: 100m
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T17:11:27Z'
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
        startedAt: '2027-01-08T17:11:30Z'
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
        startedAt: '2027-01-08T17:11:31Z'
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
        startedAt: '2027-01-08T17:11:29Z'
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
        cpu: 100m
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T17:11:25Z'
        reason: Completed
        startedAt: '2027-01-08T17:11:25Z'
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
        cpu: 100m
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T17:11:26Z'
        reason: Completed
        startedAt: '2027-01-08T17:11:26Z'
    volumeMounts:
    - mountPath: /tmp
      name: tmp
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.10
  qosClass: Burstable
  startTime: '2027-01-08T17:11:20Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: database
    status: '{"conn_url":"postgres://orders-a-dxk4-0.orders-pods:5432/postgres","api_url":"https://orders-a-dxk4-0.orders-pods:8008/patroni","state":"running","role":"replica","version":"4.1.0","xlog_location":218210376,"replay_lsn":218210376,"receive_lsn":218210376,"replication_state":"streaming","timeline":2}'
  creationTimestamp: '2027-01-08T17:11:22Z'
  generateName: orders-a-dxk4-
  generation: 1
  labels:
    apps.kubernetes.io/pod-index: '0'
    controller-revision-hash: orders-a-dxk4-68df5cbd4d
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-dxk4
    postgres-operator.crunchydata.com/instance-set: a
    postgres-operator.crunchydata.com/patroni: orders-ha
    postgres-operator.crunchydata.com/role: replica
    statefulset.kubernetes.io/pod-name: orders-a-dxk4-0
  name: orders-a-dxk4-0
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders-a-dxk4
    uid: aa824348-838b-489e-9e60-6f217b225945
  resourceVersion: '3562'
  uid: c0e542c6-57e8-4a70-b2b2-fc7b4d1b1b83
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
        cpu: 100m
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
  hostname: orders-a-dxk4-0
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
        cpu: 100m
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
        cpu: 100m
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
      claimName: orders-a-dxk4-pgdata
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
          name: orders-a-dxk4-certs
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
          name: orders-a-dxk4-config
      - secret:
          items:
          - key: patroni.ca-roots
            path: ~postgres-operator/patroni.ca-roots
          - key: patroni.crt-combined
            path: ~postgres-operator/patroni.crt+key
          name: orders-a-dxk4-certs
  - emptyDir:
      sizeLimit: 16Mi
    name: tmp
  - emptyDir:
      medium: Memory
    name: dshm
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:11:25Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:11:27Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:11:33Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:11:33Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:11:22Z'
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
        cpu: 100m
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T17:11:27Z'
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
        finishedAt: '2027-01-08T17:17:46Z'
        reason: Completed
        startedAt: '2027-01-08T17:17:20Z'
    name: pgbackrest
    ready: true
    resources: {}
    restartCount: 2
    started: true
    state:
      running:
        startedAt: '2027-01-08T17:17:46Z'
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
        startedAt: '2027-01-08T17:11:31Z'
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
        startedAt: '2027-01-08T17:11:28Z'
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
        cpu: 100m
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T17:11:24Z'
        reason: Completed
        startedAt: '2027-01-08T17:11:24Z'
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
        cpu: 100m
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T17:11:26Z'
        reason: Completed
        startedAt: '2027-01-08T17:11:26Z'
    volumeMounts:
    - mountPath: /tmp
      name: tmp
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.8
  qosClass: Burstable
  startTime: '2027-01-08T17:11:23Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: pgbackrest
    postgres-operator.crunchydata.com/pgbackrest-config: database
    postgres-operator.crunchydata.com/pgbackrest-hash: 7ff878d75f
  creationTimestamp: '2027-01-08T17:11:43Z'
  generateName: orders-backup-bmbg-
  generation: 1
  labels:
    batch.kubernetes.io/controller-uid: 5f190fb8-9265-409e-84d4-26fd059fef41
    batch.kubernetes.io/job-name: orders-backup-bmbg
    controller-uid: 5f190fb8-9265-409e-84d4-26fd059fef41
    job-name: orders-backup-bmbg
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/pgbackrest: ''
    postgres-operator.crunchydata.com/pgbackrest-backup: replica-create
    postgres-operator.crunchydata.com/pgbackrest-repo: repo1
  name: orders-backup-bmbg-4r8ss
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: orders-backup-bmbg
    uid: 5f190fb8-9265-409e-84d4-26fd059fef41
  resourceVersion: '2510'
  uid: 71e6adfb-a945-47ea-b029-0493defec02b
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
    lastTransitionTime: '2027-01-08T17:14:52Z'
    observedGeneration: 1
    status: 'False'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:11:43Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:14:50Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:14:50Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:11:43Z'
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
        finishedAt: '2027-01-08T17:14:49Z'
        reason: Completed
        startedAt: '2027-01-08T17:11:44Z'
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
  podIP: 10.244.0.11
  qosClass: BestEffort
  startTime: '2027-01-08T17:11:43Z'
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    pv.kubernetes.io/bind-completed: 'yes'
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:11:20Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-4pdv
    postgres-operator.crunchydata.com/instance-set: a
    postgres-operator.crunchydata.com/role: pgdata
  name: orders-a-4pdv-pgdata
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: e944ddb5-7868-4c74-8e27-3109431f0708
  resourceVersion: '1443'
  uid: 9ba2343a-1245-4e7c-986d-361b775f99fe
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-crunchy
  volumeMode: Filesystem
  volumeName: scenario-crunchy-20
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
  creationTimestamp: '2027-01-08T17:11:20Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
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
    uid: e944ddb5-7868-4c74-8e27-3109431f0708
  resourceVersion: '1430'
  uid: fee24c1c-2e04-4c40-b6fb-bb3d5ad515c8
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
  creationTimestamp: '2027-01-08T17:11:21Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-dxk4
    postgres-operator.crunchydata.com/instance-set: a
    postgres-operator.crunchydata.com/role: pgdata
  name: orders-a-dxk4-pgdata
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: e944ddb5-7868-4c74-8e27-3109431f0708
  resourceVersion: '1470'
  uid: 3dfb32ed-1078-4c61-8f1c-3f3c4f91d1b5
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-crunchy
  volumeMode: Filesystem
  volumeName: scenario-crunchy-6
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
  creationTimestamp: '2027-01-08T17:11:20Z'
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
    uid: e944ddb5-7868-4c74-8e27-3109431f0708
  resourceVersion: '1414'
  uid: 63867a7b-1b7b-404a-8a4e-f62896664bf2
spec:
  clusterIP: 10.96.0.174
  clusterIPs:
  - 10.96.0.174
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
  creationTimestamp: '2027-01-08T17:11:20Z'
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
    uid: e944ddb5-7868-4c74-8e27-3109431f0708
  resourceVersion: '1423'
  uid: 76c35434-f846-47b7-89ae-232262a0be00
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
  creationTimestamp: '2027-01-08T17:11:19Z'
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
    uid: e944ddb5-7868-4c74-8e27-3109431f0708
  resourceVersion: '1405'
  uid: f321fbea-b6e8-47dd-ab5a-7944cbba22a6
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
  creationTimestamp: '2027-01-08T17:11:20Z'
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
    uid: e944ddb5-7868-4c74-8e27-3109431f0708
  resourceVersion: '1415'
  uid: 2a66ad9f-7272-403f-9c02-f5c2e9a632bd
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
  creationTimestamp: '2027-01-08T17:11:20Z'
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
    uid: e944ddb5-7868-4c74-8e27-3109431f0708
  resourceVersion: '1418'
  uid: 73d086af-da80-42f4-8b81-872f4c33d717
spec:
  clusterIP: 10.96.0.171
  clusterIPs:
  - 10.96.0.171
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
  creationTimestamp: '2027-01-08T17:11:22Z'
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
    uid: e944ddb5-7868-4c74-8e27-3109431f0708
  resourceVersion: '1656'
  uid: ff32f4db-9da9-4402-b006-dcfc986a5df7
spec:
  minAvailable: 1
  selector:
    matchLabels:
      postgres-operator.crunchydata.com/cluster: orders
      postgres-operator.crunchydata.com/instance-set: a
status:
  conditions:
  - lastTransitionTime: '2027-01-08T17:11:39Z'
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
  creationTimestamp: '2027-01-08T17:11:43Z'
  generation: 1
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/pgbackrest: ''
    postgres-operator.crunchydata.com/pgbackrest-backup: replica-create
    postgres-operator.crunchydata.com/pgbackrest-repo: repo1
  name: orders-backup-bmbg
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: e944ddb5-7868-4c74-8e27-3109431f0708
  resourceVersion: '2511'
  uid: 5f190fb8-9265-409e-84d4-26fd059fef41
spec:
  backoffLimit: 6
  completionMode: NonIndexed
  completions: 1
  manualSelector: false
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: 5f190fb8-9265-409e-84d4-26fd059fef41
  suspend: false
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: pgbackrest
        postgres-operator.crunchydata.com/pgbackrest-config: database
        postgres-operator.crunchydata.com/pgbackrest-hash: 7ff878d75f
      labels:
        batch.kubernetes.io/controller-uid: 5f190fb8-9265-409e-84d4-26fd059fef41
        batch.kubernetes.io/job-name: orders-backup-bmbg
        controller-uid: 5f190fb8-9265-409e-84d4-26fd059fef41
        job-name: orders-backup-bmbg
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
  completionTime: '2027-01-08T17:14:52Z'
  conditions:
  - lastProbeTime: '2027-01-08T17:14:52Z'
    lastTransitionTime: '2027-01-08T17:14:52Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: SuccessCriteriaMet
  - lastProbeTime: '2027-01-08T17:14:53Z'
    lastTransitionTime: '2027-01-08T17:14:53Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: Complete
  ready: 0
  startTime: '2027-01-08T17:11:43Z'
  succeeded: 1
  terminating: 0
  uncountedTerminatedPods: {}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: pgbackrest
  creationTimestamp: '2027-01-08T17:14:59Z'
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
    uid: e944ddb5-7868-4c74-8e27-3109431f0708
  resourceVersion: '2536'
  uid: 49e129b7-80c0-4fb1-8671-f462898e8a55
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
  creationTimestamp: '2027-01-08T17:11:20Z'
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/instance: orders-a-4pdv
    postgres-operator.crunchydata.com/instance-set: a
  name: orders-a-4pdv-config
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: e944ddb5-7868-4c74-8e27-3109431f0708
  resourceVersion: '2531'
  uid: 99c2da19-46ec-460b-8a52-a25f085c32e0
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T17:11:20Z'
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
    uid: e944ddb5-7868-4c74-8e27-3109431f0708
  resourceVersion: '2530'
  uid: b6ee5479-4ef5-443d-9ec0-62caf8bbb5d0
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T17:11:21Z'
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/instance: orders-a-dxk4
    postgres-operator.crunchydata.com/instance-set: a
  name: orders-a-dxk4-config
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: e944ddb5-7868-4c74-8e27-3109431f0708
  resourceVersion: '2533'
  uid: 27cfabd9-de9a-4a7c-b220-9994d3274ed5
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T17:11:19Z'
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
    uid: e944ddb5-7868-4c74-8e27-3109431f0708
  resourceVersion: '1607'
  uid: e4da7d27-a3ec-4216-a360-db22974462da
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T17:11:23Z'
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
    uid: e944ddb5-7868-4c74-8e27-3109431f0708
  resourceVersion: '1517'
  uid: 3dbb62aa-4790-481d-806f-207e1a0ab6ce
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    acquireTime: '2027-01-08T17:18:31.863719+00:00'
    leader: orders-a-4pdv-0
    optime: '218210376'
    renewTime: '2027-01-08T17:18:58.364967+00:00'
    retain_slots: '["orders_a_4pdv_0", "orders_a_dxk4_0"]'
    slots: '{"orders_a_4pdv_0":218210376}'
    transitions: '1'
    ttl: '30'
  creationTimestamp: '2027-01-08T17:11:33Z'
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/patroni: orders-ha
  name: orders-ha
  namespace: scenario-crunchy
  resourceVersion: '3559'
  uid: 2d687a5a-9ed6-4458-8b0c-463044019368
subsets:
- addresses:
  - hostname: orders-a-4pdv-0
    ip: 10.244.0.9
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-a-4pdv-0
      namespace: scenario-crunchy
      resourceVersion: '3455'
      uid: 852e3918-4f18-4d83-94ff-603aee024dcc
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
    history: '[[1,218103968,"no recovery target specified","2027-01-08T17:18:37.196306+00:00","orders-a-4pdv-0"]]'
    initialize: '7728485662182330460'
  creationTimestamp: '2027-01-08T17:11:30Z'
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/patroni: orders-ha
  name: orders-ha-config
  namespace: scenario-crunchy
  resourceVersion: '3498'
  uid: 7984aa12-0d6f-42ec-a270-70c66f87c3e3
---
apiVersion: v1
kind: Endpoints
metadata:
  creationTimestamp: '2027-01-08T17:18:28Z'
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/patroni: orders-ha
  name: orders-ha-failover
  namespace: scenario-crunchy
  resourceVersion: '3470'
  uid: 2a6c2f24-725a-4112-8c0e-a6815a54beb6
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T17:11:45Z'
  creationTimestamp: '2027-01-08T17:11:19Z'
  labels:
    endpoints.kubernetes.io/managed-by: endpoint-controller
    postgres-operator.crunchydata.com/cluster: orders
    service.kubernetes.io/headless: ''
  name: orders-pods
  namespace: scenario-crunchy
  resourceVersion: '1695'
  uid: 274c14a4-0a73-4b5d-8f69-f3101492144b
subsets:
- addresses:
  - hostname: orders-a-5d7v-0
    ip: 10.244.0.10
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-a-5d7v-0
      namespace: scenario-crunchy
      uid: 89240306-7c7c-4692-991a-ad8a7fa1197c
  - ip: 10.244.0.11
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-backup-bmbg-4r8ss
      namespace: scenario-crunchy
      uid: 71e6adfb-a945-47ea-b029-0493defec02b
  - hostname: orders-a-dxk4-0
    ip: 10.244.0.8
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-a-dxk4-0
      namespace: scenario-crunchy
      uid: c0e542c6-57e8-4a70-b2b2-fc7b4d1b1b83
  - hostname: orders-a-4pdv-0
    ip: 10.244.0.9
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-a-4pdv-0
      namespace: scenario-crunchy
      uid: 852e3918-4f18-4d83-94ff-603aee024dcc
---
apiVersion: v1
kind: Endpoints
metadata:
  creationTimestamp: '2027-01-08T17:11:20Z'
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
    uid: e944ddb5-7868-4c74-8e27-3109431f0708
  resourceVersion: '1416'
  uid: 2a421baa-f69b-4cba-9bd3-6c8406ee7eae
subsets:
- addresses:
  - ip: 10.96.0.174
  ports:
  - name: postgres
    port: 5432
    protocol: TCP
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T17:11:33Z'
  creationTimestamp: '2027-01-08T17:11:20Z'
  labels:
    endpoints.kubernetes.io/managed-by: endpoint-controller
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/role: replica
  name: orders-replicas
  namespace: scenario-crunchy
  resourceVersion: '3521'
  uid: 93312f8d-c92a-493a-9c63-0e9b8a0e1578
subsets:
- addresses:
  - ip: 10.244.0.10
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-a-5d7v-0
      namespace: scenario-crunchy
      uid: 89240306-7c7c-4692-991a-ad8a7fa1197c
  - ip: 10.244.0.8
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-a-dxk4-0
      namespace: scenario-crunchy
      uid: c0e542c6-57e8-4a70-b2b2-fc7b4d1b1b83
  ports:
  - name: postgres
    port: 5432
    protocol: TCP
