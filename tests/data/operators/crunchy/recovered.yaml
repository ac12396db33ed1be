apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-08T14:31:14Z'
  labels:
    firebreak.dev/runs: enabled
    kubernetes.io/metadata.name: scenario-crunchy
  name: scenario-crunchy
  resourceVersion: '7690'
  uid: d7abd96b-6174-402e-9f82-fce7fbabb574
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
  resourceVersion: '13081'
  uid: 1d18b1dd-14d7-4f26-aae1-c68df2b90236
spec: {}
status:
  conditions:
  - lastHeartbeatTime: '2027-01-08T14:52:57Z'
    lastTransitionTime: '2027-01-08T13:49:29Z'
    message: kubelet has sufficient memory available
    reason: KubeletHasSufficientMemory
    status: 'False'
    type: MemoryPressure
  - lastHeartbeatTime: '2027-01-08T14:52:57Z'
    lastTransitionTime: '2027-01-08T13:49:29Z'
    message: kubelet has no disk pressure
    reason: KubeletHasNoDiskPressure
    status: 'False'
    type: DiskPressure
  - lastHeartbeatTime: '2027-01-08T14:52:57Z'
    lastTransitionTime: '2027-01-08T13:49:29Z'
    message: kubelet has sufficient PID available
    reason: KubeletHasSufficientPID
    status: 'False'
    type: PIDPressure
  - lastHeartbeatTime: '2027-01-08T14:52:57Z'
    lastTransitionTime: '2027-01-08T13:49:29Z'
    message: kubelet is posting ready status
    reason: KubeletReady
    status: 'True'
    type: Ready
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  creationTimestamp: '2027-01-08T14:31:28Z'
  labels:
    scenario: scenario-crunchy
  name: scenario-crunchy
  resourceVersion: '7717'
  uid: d4b8dc14-1197-4c58-a94f-8938a9948d93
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
  creationTimestamp: '2027-01-08T14:31:33Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-crunchy
  name: scenario-crunchy-19
  resourceVersion: '7921'
  uid: 11a382c0-3a92-4795-ab49-a844f56b62f7
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: orders-a-qm4g-pgdata
    namespace: scenario-crunchy
    resourceVersion: '7906'
    uid: 45522929-cada-4d4a-a3a2-d81cd147249d
  hostPath:
    path: /tmp/scenario-crunchy-19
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
  lastPhaseTransitionTime: '2027-01-08T14:32:02Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T14:31:33Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-crunchy
  name: scenario-crunchy-23
  resourceVersion: '7874'
  uid: 1d657395-3d63-46f5-a8f3-3e1470c2bd5e
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: orders-a-n8n5-pgdata
    namespace: scenario-crunchy
    resourceVersion: '7864'
    uid: a6b9ebd1-f51a-4886-b55e-13501d6ccc25
  hostPath:
    path: /tmp/scenario-crunchy-23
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
  lastPhaseTransitionTime: '2027-01-08T14:31:59Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T14:31:32Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-crunchy
  name: scenario-crunchy-9
  resourceVersion: '7964'
  uid: e1df6a90-52dc-4ad7-863f-449f7ec2eaaa
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: orders-a-nlj9-pgdata
    namespace: scenario-crunchy
    resourceVersion: '7937'
    uid: e904f32c-16ad-45a3-8a9d-c1db543e9f8c
  hostPath:
    path: /tmp/scenario-crunchy-9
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
  lastPhaseTransitionTime: '2027-01-08T14:32:04Z'
  phase: Bound
---
apiVersion: postgres-operator.crunchydata.com/v1
kind: PostgresCluster
metadata:
  annotations:
    firebreak.dev/backup-injected: '{"added":["/spec/backups"],"generation":1,"policy":"scenario-crunchy","spec":{"backups":{"pgbackrest":{"configuration":[{"secret":{"name":"backup-credentials"}}],"global":{"repo1-path":"/scenario-crunchy/orders/20270108-4aca1d78","repo1-retention-full":"7","repo1-retention-full-type":"count","repo1-s3-uri-style":"path","repo1-s3-verify-tls":"n"},"repos":[{"name":"repo1","s3":{"bucket":"backups","endpoint":"s3.s3.svc.cluster.local:8443","region":"us-east-1"},"schedules":{"full":"0 2 * * *"}}]}}},"stamp":"20270108-4aca1d78"}'
    postgres-operator.crunchydata.com/trigger-switchover: '1799419473.9240386'
  creationTimestamp: '2027-01-08T14:31:57Z'
  finalizers:
  - postgres-operator.crunchydata.com/finalizer
  generation: 2
  name: orders
  namespace: scenario-crunchy
  resourceVersion: '12995'
  uid: 02bad30c-7887-48a2-868a-b783aede1fed
spec:
  backups:
    pgbackrest:
      configuration:
      - secret:
          name: backup-credentials
      global:
        repo1-path: /scenario-crunchy/orders/20270108-4aca1d78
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
          full: 0 2 * * *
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
      targetInstance: orders-a-n8n5
      type: Switchover
    syncPeriodSeconds: 10
  port: 5432
  postgresVersion: 15
status:
  conditions:
  - lastTransitionTime: '2027-01-08T14:32:51Z'
    message: pgBackRest replica create repo is ready for backups
    observedGeneration: 2
    reason: StanzaCreated
    status: 'True'
    type: PGBackRestReplicaRepoReady
  - lastTransitionTime: '2027-01-08T14:37:05Z'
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
    switchover: '1799419473.9240386'
    systemIdentifier: '7728444662971514975'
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
  usersRevision: 7df7f75c85
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  creationTimestamp: '2027-01-08T14:31:59Z'
  generation: 1
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-n8n5
    postgres-operator.crunchydata.com/instance-set: a
  name: orders-a-n8n5
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 02bad30c-7887-48a2-868a-b783aede1fed
  resourceVersion: '12919'
  uid: 8c2c6f70-a82c-482d-81af-2611e632de4b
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
      postgres-operator.crunchydata.com/instance: orders-a-n8n5
      postgres-operator.crunchydata.com/instance-set: a
  serviceName: orders-pods
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: database
      labels:
        postgres-operator.crunchydata.com/cluster: orders
        postgres-operator.crunchydata.com/data: postgres
        postgres-operator.crunchydata.com/instance: orders-a-n8n5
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
          claimName: orders-a-n8n5-pgdata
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
              name: orders-a-n8n5-certs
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
              name: orders-a-n8n5-config
          - secret:
              items:
              - key: patroni.ca-roots
                path: ~postgres-operator/patroni.ca-roots
              - key: patroni.crt-combined
                path: ~postgres-operator/patroni.crt+key
              name: orders-a-n8n5-certs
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
  currentRevision: orders-a-n8n5-bf7774568
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  updateRevision: orders-a-n8n5-bf7774568
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  creationTimestamp: '2027-01-08T14:32:06Z'
  generation: 1
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-nlj9
    postgres-operator.crunchydata.com/instance-set: a
  name: orders-a-nlj9
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 02bad30c-7887-48a2-868a-b783aede1fed
  resourceVersion: '12662'
  uid: ac85d42a-758c-4235-8b29-c7c02a442bcd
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
      postgres-operator.crunchydata.com/instance: orders-a-nlj9
      postgres-operator.crunchydata.com/instance-set: a
  serviceName: orders-pods
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: database
      labels:
        postgres-operator.crunchydata.com/cluster: orders
        postgres-operator.crunchydata.com/data: postgres
        postgres-operator.crunchydata.com/instance: orders-a-nlj9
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
          claimName: orders-a-nlj9-pgdata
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
              name: orders-a-nlj9-certs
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
              name: orders-a-nlj9-config
          - secret:
              items:
              - key: patroni.ca-roots
                path: ~postgres-operator/patroni.ca-roots
              - key: patroni.crt-combined
                path: ~postgres-operator/patroni.crt+key
              name: orders-a-nlj9-certs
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
  currentRevision: orders-a-nlj9-84fdf6cc6d
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  updateRevision: orders-a-nlj9-84fdf6cc6d
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  creationTimestamp: '2027-01-08T14:32:02Z'
  generation: 1
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-qm4g
    postgres-operator.crunchydata.com/instance-set: a
  name: orders-a-qm4g
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 02bad30c-7887-48a2-868a-b783aede1fed
  resourceVersion: '12620'
  uid: 724631f2-292a-4622-a711-7ef49af2c0d9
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
      postgres-operator.crunchydata.com/instance: orders-a-qm4g
      postgres-operator.crunchydata.com/instance-set: a
  serviceName: orders-pods
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: database
      labels:
        postgres-operator.crunchydata.com/cluster: orders
        postgres-operator.crunchydata.com/data: postgres
        postgres-operator.crunchydata.com/instance: orders-a-qm4g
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
          claimName: orders-a-qm4g-pgdata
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
              name: orders-a-qm4g-certs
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
              name: orders-a-qm4g-config
          - secret:
              items:
              - key: patroni.ca-roots
                path: ~postgres-operator/patroni.ca-roots
              - key: patroni.crt-combined
                path: ~postgres-operator/patroni.crt+key
              name: orders-a-qm4g-certs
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
  currentRevision: orders-a-qm4g-b9cd6f568
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  updateRevision: orders-a-qm4g-b9cd6f568
  updatedReplicas: 1
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    firebreak.dev/database: none
  creationTimestamp: '2027-01-08T14:33:50Z'
  generation: 1
  name: client
  namespace: scenario-crunchy
  resourceVersion: '8575'
  uid: 7da00002-44be-4f57-8e5a-1da20cc1248c
spec:
  containers:
  - command:
    - python3
    - /pods/writer.py
    - postgres
    - orders-primary
    - '941882400'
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
    lastTransitionTime: '2027-01-08T14:33:51Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:33:50Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:33:51Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:33:51Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:33:50Z'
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
        startedAt: '2027-01-08T14:33:51Z'
    volumeMounts:
    - mountPath: /pods
      name: pods
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.40
  qosClass: Burstable
  startTime: '2027-01-08T14:33:50Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: database
    status: '{"conn_url":"postgres://orders-a-n8n5-0.orders-pods:5432/postgres","api_url":"https://orders-a-n8n5-0.orders-pods:8008/patroni","state":"running","role":"replica","version":"4.1.0","xlog_location":369133848,"replay_lsn":369133848,"receive_lsn":369133848,"replication_state":"streaming","timeline":3}'
  creationTimestamp: '2027-01-08T14:51:18Z'
  generateName: orders-a-n8n5-
  generation: 1
  labels:
    apps.kubernetes.io/pod-index: '0'
    controller-revision-hash: orders-a-n8n5-bf7774568
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-n8n5
    postgres-operator.crunchydata.com/instance-set: a
    postgres-operator.crunchydata.com/patroni: orders-ha
    postgres-operator.crunchydata.com/role: replica
    statefulset.kubernetes.io/pod-name: orders-a-n8n5-0
  name: orders-a-n8n5-0
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders-a-n8n5
    uid: 8c2c6f70-a82c-482d-81af-2611e632de4b
  resourceVersion: '13109'
  uid: 5e130f65-f5af-42f5-92cb-d5ae6728dfe9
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
  hostname: orders-a-n8n5-0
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
      claimName: orders-a-n8n5-pgdata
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
          name: orders-a-n8n5-certs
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
          name: orders-a-n8n5-config
      - secret:
          items:
          - key: patroni.ca-roots
            path: ~postgres-operator/patroni.ca-roots
          - key: patroni.crt-combined
            path: ~postgres-operator/patroni.crt+key
          name: orders-a-n8n5-certs
  - emptyDir:
      sizeLimit: 16Mi
    name: tmp
  - emptyDir:
      medium: Memory
    name: dshm
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:52:20Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:52:23Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:52:30Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:52:30Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:52:18Z'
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
        startedAt: '2027-01-08T14:52:23Z'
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
        startedAt: '2027-01-08T14:52:25Z'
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
        startedAt: '2027-01-08T14:52:27Z'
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
        startedAt: '2027-01-08T14:52:24Z'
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
        finishedAt: '2027-01-08T14:52:20Z'
        reason: Completed
        startedAt: '2027-01-08T14:52:19Z'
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
        finishedAt: '2027-01-08T14:52:22Z'
        reason: Completed
        startedAt: '2027-01-08T14:52:21Z'
    volumeMounts:
    - mountPath: /tmp
      name: tmp
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.56
  qosClass: Burstable
  startTime: '2027-01-08T14:52:18Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: database
    status: '{"conn_url":"postgres://orders-a-nlj9-0.orders-pods:5432/postgres","api_url":"https://orders-a-nlj9-0.orders-pods:8008/patroni","state":"running","role":"replica","version":"4.1.0","xlog_location":369133848,"replay_lsn":369133848,"receive_lsn":369133848,"replication_state":"streaming","timeline":3}'
  creationTimestamp: '2027-01-08T14:48:58Z'
  generateName: orders-a-nlj9-
  generation: 1
  labels:
    apps.kubernetes.io/pod-index: '0'
    controller-revision-hash: orders-a-nlj9-84fdf6cc6d
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-nlj9
    postgres-operator.crunchydata.com/instance-set: a
    postgres-operator.crunchydata.com/patroni: orders-ha
    postgres-operator.crunchydata.com/role: replica
    statefulset.kubernetes.io/pod-name: orders-a-nlj9-0
  name: orders-a-nlj9-0
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders-a-nlj9
    uid: ac85d42a-758c-4235-8b29-c7c02a442bcd
  resourceVersion: '13108'
  uid: 4bfa18e1-e14e-410a-8eb3-94960c7806a2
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
  hostname: orders-a-nlj9-0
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
      claimName: orders-a-nlj9-pgdata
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
          name: orders-a-nlj9-certs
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
          name: orders-a-nlj9-config
      - secret:
          items:
          - key: patroni.ca-roots
            path: ~postgres-operator/patroni.ca-roots
          - key: patroni.crt-combined
            path: ~postgres-operator/patroni.crt+key
          name: orders-a-nlj9-certs
  - emptyDir:
      sizeLimit: 16Mi
    name: tmp
  - emptyDir:
      medium: Memory
    name: dshm
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:50:01Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:50:03Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:51:48Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:51:48Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:49:58Z'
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
        startedAt: '2027-01-08T14:50:04Z'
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
        startedAt: '2027-01-08T14:50:08Z'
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
        startedAt: '2027-01-08T14:50:09Z'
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
        startedAt: '2027-01-08T14:50:05Z'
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
        finishedAt: '2027-01-08T14:50:01Z'
        reason: Completed
        startedAt: '2027-01-08T14:50:01Z'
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
        finishedAt: '2027-01-08T14:50:03Z'
        reason: Completed
        startedAt: '2027-01-08T14:50:03Z'
    volumeMounts:
    - mountPath: /tmp
      name: tmp
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.54
  qosClass: Burstable
  startTime: '2027-01-08T14:49:58Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: database
    status: '{"conn_url":"postgres://orders-a-qm4g-0.orders-pods:5432/postgres","api_url":"https://orders-a-qm4g-0.orders-pods:8008/patroni","state":"running","role":"primary","version":"4.1.0","xlog_location":369133848,"timeline":3}'
  creationTimestamp: '2027-01-08T14:32:03Z'
  generateName: orders-a-qm4g-
  generation: 1
  labels:
    apps.kubernetes.io/pod-index: '0'
    controller-revision-hash: orders-a-qm4g-b9cd6f568
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-qm4g
    postgres-operator.crunchydata.com/instance-set: a
    postgres-operator.crunchydata.com/patroni: orders-ha
    postgres-operator.crunchydata.com/role: master
    statefulset.kubernetes.io/pod-name: orders-a-qm4g-0
  name: orders-a-qm4g-0
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders-a-qm4g
    uid: 724631f2-292a-4622-a711-7ef49af2c0d9
  resourceVersion: '13107'
  uid: 80347e8e-8269-4b87-9895-96bc173d2cda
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
  hostname: orders-a-qm4g-0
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
      claimName: orders-a-qm4g-pgdata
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
          name: orders-a-qm4g-certs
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
          name: orders-a-qm4g-config
      - secret:
          items:
          - key: patroni.ca-roots
            path: ~postgres-operator/patroni.ca-roots
          - key: patroni.crt-combined
            path: ~postgres-operator/patroni.crt+key
          name: orders-a-qm4g-certs
  - emptyDir:
      sizeLimit: 16Mi
    name: tmp
  - emptyDir:
      medium: Memory
    name: dshm
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:32:14Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:32:18Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:51:39Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:51:39Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:32:04Z'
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
        startedAt: '2027-01-08T14:32:19Z'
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
        startedAt: '2027-01-08T14:32:26Z'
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
        startedAt: '2027-01-08T14:32:29Z'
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
        startedAt: '2027-01-08T14:32:23Z'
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
        finishedAt: '2027-01-08T14:32:14Z'
        reason: Completed
        startedAt: '2027-01-08T14:32:14Z'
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
        finishedAt: '2027-01-08T14:32:16Z'
        reason: Completed
        startedAt: '2027-01-08T14:32:16Z'
    volumeMounts:
    - mountPath: /tmp
      name: tmp
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.34
  qosClass: Burstable
  startTime: '2027-01-08T14:32:04Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: pgbackrest
    postgres-operator.crunchydata.com/pgbackrest-config: database
    postgres-operator.crunchydata.com/pgbackrest-hash: 7ff878d75f
  creationTimestamp: '2027-01-08T14:32:51Z'
  generateName: orders-backup-8cnk-
  generation: 1
  labels:
    batch.kubernetes.io/controller-uid: a2bfd9f2-8540-4d05-a393-390465dd61e7
    batch.kubernetes.io/job-name: orders-backup-8cnk
    controller-uid: a2bfd9f2-8540-4d05-a393-390465dd61e7
    job-name: orders-backup-8cnk
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/pgbackrest: ''
    postgres-operator.crunchydata.com/pgbackrest-backup: replica-create
    postgres-operator.crunchydata.com/pgbackrest-repo: repo1
  name: orders-backup-8cnk-zjhh4
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: orders-backup-8cnk
    uid: a2bfd9f2-8540-4d05-a393-390465dd61e7
  resourceVersion: '9086'
  uid: 49e9a46c-4e6f-495e-84f0-b19847518cd6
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
    lastTransitionTime: '2027-01-08T14:36:55Z'
    observedGeneration: 1
    status: 'False'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:32:51Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:36:53Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:36:53Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:32:51Z'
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
        finishedAt: '2027-01-08T14:36:52Z'
        reason: Completed
        startedAt: '2027-01-08T14:32:55Z'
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
  podIP: 10.244.0.36
  qosClass: BestEffort
  startTime: '2027-01-08T14:32:51Z'
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    pv.kubernetes.io/bind-completed: 'yes'
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T14:31:59Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-n8n5
    postgres-operator.crunchydata.com/instance-set: a
    postgres-operator.crunchydata.com/role: pgdata
  name: orders-a-n8n5-pgdata
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 02bad30c-7887-48a2-868a-b783aede1fed
  resourceVersion: '7870'
  uid: a6b9ebd1-f51a-4886-b55e-13501d6ccc25
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-crunchy
  volumeMode: Filesystem
  volumeName: scenario-crunchy-23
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
  creationTimestamp: '2027-01-08T14:32:04Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-nlj9
    postgres-operator.crunchydata.com/instance-set: a
    postgres-operator.crunchydata.com/role: pgdata
  name: orders-a-nlj9-pgdata
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 02bad30c-7887-48a2-868a-b783aede1fed
  resourceVersion: '7946'
  uid: e904f32c-16ad-45a3-8a9d-c1db543e9f8c
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-crunchy
  volumeMode: Filesystem
  volumeName: scenario-crunchy-9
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
  creationTimestamp: '2027-01-08T14:32:01Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/data: postgres
    postgres-operator.crunchydata.com/instance: orders-a-qm4g
    postgres-operator.crunchydata.com/instance-set: a
    postgres-operator.crunchydata.com/role: pgdata
  name: orders-a-qm4g-pgdata
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 02bad30c-7887-48a2-868a-b783aede1fed
  resourceVersion: '7915'
  uid: 45522929-cada-4d4a-a3a2-d81cd147249d
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-crunchy
  volumeMode: Filesystem
  volumeName: scenario-crunchy-19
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
  creationTimestamp: '2027-01-08T14:31:58Z'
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
    uid: 02bad30c-7887-48a2-868a-b783aede1fed
  resourceVersion: '7852'
  uid: 182d9873-526b-4771-b798-3ece74096b8e
spec:
  clusterIP: 10.96.0.187
  clusterIPs:
  - 10.96.0.187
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
  creationTimestamp: '2027-01-08T14:31:59Z'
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
    uid: 02bad30c-7887-48a2-868a-b783aede1fed
  resourceVersion: '7861'
  uid: aaacd009-c871-41dd-aa5c-2a88252bf7d4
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
  creationTimestamp: '2027-01-08T14:31:58Z'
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
    uid: 02bad30c-7887-48a2-868a-b783aede1fed
  resourceVersion: '7842'
  uid: 0bc06de5-accf-4127-ab7e-6cf593c7352b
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
  creationTimestamp: '2027-01-08T14:31:58Z'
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
    uid: 02bad30c-7887-48a2-868a-b783aede1fed
  resourceVersion: '7853'
  uid: c7a0a53b-d24d-4ac5-baec-ed23d39f8bc4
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
  creationTimestamp: '2027-01-08T14:31:58Z'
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
    uid: 02bad30c-7887-48a2-868a-b783aede1fed
  resourceVersion: '7856'
  uid: a314bae2-4a9b-4ac3-8472-de8635cc3749
spec:
  clusterIP: 10.96.0.131
  clusterIPs:
  - 10.96.0.131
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
  creationTimestamp: '2027-01-08T14:32:06Z'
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
    uid: 02bad30c-7887-48a2-868a-b783aede1fed
  resourceVersion: '12917'
  uid: 48501efd-1e1f-4337-ba4f-ef11243f947a
spec:
  minAvailable: 1
  selector:
    matchLabels:
      postgres-operator.crunchydata.com/cluster: orders
      postgres-operator.crunchydata.com/instance-set: a
status:
  conditions:
  - lastTransitionTime: '2027-01-08T14:51:48Z'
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
  creationTimestamp: '2027-01-08T14:32:51Z'
  generation: 1
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/pgbackrest: ''
    postgres-operator.crunchydata.com/pgbackrest-backup: replica-create
    postgres-operator.crunchydata.com/pgbackrest-repo: repo1
  name: orders-backup-8cnk
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 02bad30c-7887-48a2-868a-b783aede1fed
  resourceVersion: '9087'
  uid: a2bfd9f2-8540-4d05-a393-390465dd61e7
spec:
  backoffLimit: 6
  completionMode: NonIndexed
  completions: 1
  manualSelector: false
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      batch.kubernetes.io/controller-uid: a2bfd9f2-8540-4d05-a393-390465dd61e7
  suspend: false
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: pgbackrest
        postgres-operator.crunchydata.com/pgbackrest-config: database
        postgres-operator.crunchydata.com/pgbackrest-hash: 7ff878d75f
      labels:
        batch.kubernetes.io/controller-uid: a2bfd9f2-8540-4d05-a393-390465dd61e7
        batch.kubernetes.io/job-name: orders-backup-8cnk
        controller-uid: a2bfd9f2-8540-4d05-a393-390465dd61e7
        job-name: orders-backup-8cnk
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
  completionTime: '2027-01-08T14:36:55Z'
  conditions:
  - lastProbeTime: '2027-01-08T14:36:55Z'
    lastTransitionTime: '2027-01-08T14:36:55Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: SuccessCriteriaMet
  - lastProbeTime: '2027-01-08T14:36:55Z'
    lastTransitionTime: '2027-01-08T14:36:55Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: Complete
  ready: 0
  startTime: '2027-01-08T14:32:51Z'
  succeeded: 1
  terminating: 0
  uncountedTerminatedPods: {}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: pgbackrest
  creationTimestamp: '2027-01-08T14:37:22Z'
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
    uid: 02bad30c-7887-48a2-868a-b783aede1fed
  resourceVersion: '9188'
  uid: d66c35ea-8fbe-48df-aa5b-0859fd55f48f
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
  schedule: 0 2 * * *
  successfulJobsHistoryLimit: 3
  suspend: false
status: {}
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T14:31:59Z'
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/instance: orders-a-n8n5
    postgres-operator.crunchydata.com/instance-set: a
  name: orders-a-n8n5-config
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 02bad30c-7887-48a2-868a-b783aede1fed
  resourceVersion: '9167'
  uid: 68d2487a-e50b-4dbe-98eb-5d0c1e1f4e88
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T14:32:03Z'
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/instance: orders-a-nlj9
    postgres-operator.crunchydata.com/instance-set: a
  name: orders-a-nlj9-config
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 02bad30c-7887-48a2-868a-b783aede1fed
  resourceVersion: '9179'
  uid: b9b8949a-2b42-4e66-91e3-8213bbe51ea6
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T14:32:00Z'
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/instance: orders-a-qm4g
    postgres-operator.crunchydata.com/instance-set: a
  name: orders-a-qm4g-config
  namespace: scenario-crunchy
  ownerReferences:
  - apiVersion: postgres-operator.crunchydata.com/v1beta1
    blockOwnerDeletion: true
    controller: true
    kind: PostgresCluster
    name: orders
    uid: 02bad30c-7887-48a2-868a-b783aede1fed
  resourceVersion: '9177'
  uid: 93a52305-faf3-464e-bbf2-5bc301f0c08e
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T14:31:58Z'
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
    uid: 02bad30c-7887-48a2-868a-b783aede1fed
  resourceVersion: '8310'
  uid: 90a086d3-96e1-446d-87dd-d09eed6d4817
---
apiVersion: v1
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-08T14:32:10Z'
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
    uid: 02bad30c-7887-48a2-868a-b783aede1fed
  resourceVersion: '8003'
  uid: 6f26486d-553f-42d2-9d06-951928f577a1
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    acquireTime: '2027-01-08T14:51:39.422914+00:00'
    leader: orders-a-qm4g-0
    optime: '369133848'
    renewTime: '2027-01-08T14:53:03.340574+00:00'
    retain_slots: '["orders_a_n8n5_0", "orders_a_nlj9_0", "orders_a_qm4g_0"]'
    slots: '{"orders_a_qm4g_0":369133848}'
    transitions: '2'
    ttl: '30'
  creationTimestamp: '2027-01-08T14:32:34Z'
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/patroni: orders-ha
  name: orders-ha
  namespace: scenario-crunchy
  resourceVersion: '13104'
  uid: 018100fe-4d34-49f6-99ae-1246ab7c34fb
subsets:
- addresses:
  - hostname: orders-a-qm4g-0
    ip: 10.244.0.34
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-a-qm4g-0
      namespace: scenario-crunchy
      resourceVersion: '12580'
      uid: 80347e8e-8269-4b87-9895-96bc173d2cda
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
    history: '[[1,234881184,"no recovery target specified","2027-01-08T14:44:46.500027+00:00","orders-a-n8n5-0"],[2,352321696,"no recovery target specified","2027-01-08T14:51:42.584039+00:00","orders-a-qm4g-0"]]'
    initialize: '7728444662971514975'
  creationTimestamp: '2027-01-08T14:32:21Z'
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/patroni: orders-ha
  name: orders-ha-config
  namespace: scenario-crunchy
  resourceVersion: '12631'
  uid: 38313396-5017-4fcb-a82e-e166a0f46064
---
apiVersion: v1
kind: Endpoints
metadata:
  creationTimestamp: '2027-01-08T14:44:41Z'
  labels:
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/patroni: orders-ha
  name: orders-ha-failover
  namespace: scenario-crunchy
  resourceVersion: '10489'
  uid: 4a8c4b81-c5b6-46bb-8007-1bc49f23fd73
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T14:52:18Z'
  creationTimestamp: '2027-01-08T14:31:58Z'
  labels:
    endpoints.kubernetes.io/managed-by: endpoint-controller
    postgres-operator.crunchydata.com/cluster: orders
    service.kubernetes.io/headless: ''
  name: orders-pods
  namespace: scenario-crunchy
  resourceVersion: '12836'
  uid: 096ebaae-9d1a-4829-8f2a-774a4792a312
subsets:
- addresses:
  - hostname: orders-a-qm4g-0
    ip: 10.244.0.34
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-a-qm4g-0
      namespace: scenario-crunchy
      uid: 80347e8e-8269-4b87-9895-96bc173d2cda
  - hostname: orders-a-nlj9-0
    ip: 10.244.0.54
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-a-nlj9-0
      namespace: scenario-crunchy
      uid: 4bfa18e1-e14e-410a-8eb3-94960c7806a2
  - hostname: orders-a-n8n5-0
    ip: 10.244.0.56
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-a-n8n5-0
      namespace: scenario-crunchy
      uid: 5e130f65-f5af-42f5-92cb-d5ae6728dfe9
---
apiVersion: v1
kind: Endpoints
metadata:
  creationTimestamp: '2027-01-08T14:31:58Z'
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
    uid: 02bad30c-7887-48a2-868a-b783aede1fed
  resourceVersion: '7854'
  uid: 713b9b22-0205-46a2-a3ac-189b5d70c5c6
subsets:
- addresses:
  - ip: 10.96.0.187
  ports:
  - name: postgres
    port: 5432
    protocol: TCP
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T14:52:30Z'
  creationTimestamp: '2027-01-08T14:31:58Z'
  labels:
    endpoints.kubernetes.io/managed-by: endpoint-controller
    postgres-operator.crunchydata.com/cluster: orders
    postgres-operator.crunchydata.com/role: replica
  name: orders-replicas
  namespace: scenario-crunchy
  resourceVersion: '12916'
  uid: 32175c38-c8c2-48d4-84c3-247794c88d35
subsets:
- addresses:
  - ip: 10.244.0.54
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-a-nlj9-0
      namespace: scenario-crunchy
      uid: 4bfa18e1-e14e-410a-8eb3-94960c7806a2
  - ip: 10.244.0.56
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-a-n8n5-0
      namespace: scenario-crunchy
      uid: 5e130f65-f5af-42f5-92cb-d5ae6728dfe9
  ports:
  - name: postgres
    port: 5432
    protocol: TCP
