apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-08T13:53:07Z'
  labels:
    firebreak.dev/runs: enabled
    kubernetes.io/metadata.name: scenario-xtradb
  name: scenario-xtradb
  resourceVersion: '1498'
  uid: 705cd4c5-7082-440f-a87a-56e7ddc1ec2f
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
  creationTimestamp: '2027-01-08T13:49:32Z'
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: node-0
    kubernetes.io/os: linux
  name: node-0
  resourceVersion: '15785'
  uid: 2c2beca3-47f3-436f-a658-ce88c4185ac8
spec:
  taints:
  - effect: NoSchedule
    key: node.kubernetes.io/unschedulable
    timeAdded: '2027-01-08T14:52:42Z'
  unschedulable: true
status:
  conditions:
  - lastHeartbeatTime: '2027-01-08T14:51:43Z'
    lastTransitionTime: '2027-01-08T13:49:32Z'
    message: kubelet has sufficient memory available
    reason: KubeletHasSufficientMemory
    status: 'False'
    type: MemoryPressure
  - lastHeartbeatTime: '2027-01-08T14:51:43Z'
    lastTransitionTime: '2027-01-08T13:49:32Z'
    message: kubelet has no disk pressure
    reason: KubeletHasNoDiskPressure
    status: 'False'
    type: DiskPressure
  - lastHeartbeatTime: '2027-01-08T14:51:43Z'
    lastTransitionTime: '2027-01-08T13:49:32Z'
    message: kubelet has sufficient PID available
    reason: KubeletHasSufficientPID
    status: 'False'
    type: PIDPressure
  - lastHeartbeatTime: '2027-01-08T14:51:43Z'
    lastTransitionTime: '2027-01-08T13:49:33Z'
    message: kubelet is posting ready status
    reason: KubeletReady
    status: 'True'
    type: Ready
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  creationTimestamp: '2027-01-08T13:53:09Z'
  labels:
    scenario: scenario-xtradb
  name: scenario-xtradb
  resourceVersion: '1501'
  uid: 892a69e1-e670-4933-8478-b44f10ae7f4b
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
  creationTimestamp: '2027-01-08T13:53:10Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-xtradb
  name: scenario-xtradb-11
  resourceVersion: '14941'
  uid: 2f64fa41-945e-4296-b6f7-1c70c47f5e5f
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: datadir-orders-pxc-2
    namespace: scenario-xtradb
    resourceVersion: '14939'
    uid: e0a429ab-2368-4d22-b7ab-8b7f3cacaa83
  hostPath:
    path: /tmp/scenario-xtradb-11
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
  storageClassName: scenario-xtradb
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T14:49:47Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T13:53:10Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-xtradb
  name: scenario-xtradb-18
  resourceVersion: '14929'
  uid: b30170be-e151-4d9e-8ed3-e17dc6284121
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: datadir-orders-pxc-1
    namespace: scenario-xtradb
    resourceVersion: '14927'
    uid: 34871d54-991d-4d96-93db-d5184fca41db
  hostPath:
    path: /tmp/scenario-xtradb-18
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
  storageClassName: scenario-xtradb
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T14:49:46Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T13:53:10Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-xtradb
  name: scenario-xtradb-4
  resourceVersion: '14957'
  uid: abceb983-f9a0-4ac8-bf8d-1ef8314bbc67
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: datadir-orders-pxc-3
    namespace: scenario-xtradb
    resourceVersion: '14955'
    uid: 36fd4f7d-f2ae-4d22-acc2-1064efe3300a
  hostPath:
    path: /tmp/scenario-xtradb-4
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
  storageClassName: scenario-xtradb
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T14:49:48Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T13:53:10Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-xtradb
  name: scenario-xtradb-7
  resourceVersion: '14915'
  uid: eab9ba28-873c-4614-926b-4c7857aedc5b
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: datadir-orders-pxc-0
    namespace: scenario-xtradb
    resourceVersion: '14913'
    uid: 5ef4098e-97cb-481f-9664-50f9552ceec7
  hostPath:
    path: /tmp/scenario-xtradb-7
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
  storageClassName: scenario-xtradb
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-08T14:49:45Z'
  phase: Bound
---
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBClusterBackup
metadata:
  creationTimestamp: '2027-01-08T14:00:49Z'
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    percona.com/backup-ancestor: b24dd-daily
    percona.com/backup-type: cron
    percona.com/cluster: orders
  name: cron-orders-store-20271814049-15si2
  namespace: scenario-xtradb
  resourceVersion: '3649'
  uid: 29c417af-7f87-4fbf-9029-d472fa8c2f80
spec:
  pxcCluster: orders
  storageName: store
status:
  completed: '2027-01-08T14:00:56Z'
  destination: s3://backups/scenario-xtradb/orders/20270108-b25602ca/full/orders-2027-01-08-14:00:49-full
  image: percona/percona-xtradb-cluster:8.0.42-33.1
  s3:
    bucket: backups/scenario-xtradb/orders/20270108-b25602ca/full
    credentialsSecret: backup-credentials
    endpointUrl: http://s3.s3.svc.cluster.local:8333
    region: us-east-1
  sslInternalSecretName: orders-ssl-internal
  sslSecretName: orders-ssl
  state: Succeeded
  storageName: store
  storage_type: s3
  vaultSecretName: orders-vault
---
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBClusterBackup
metadata:
  creationTimestamp: '2027-01-08T14:16:25Z'
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    percona.com/backup-ancestor: b24dd-daily
    percona.com/backup-type: cron
    percona.com/cluster: orders
  name: cron-orders-store-202718141625-q6fav
  namespace: scenario-xtradb
  resourceVersion: '10819'
  uid: 6b9a719d-bb4c-4a09-8620-7a40876e1e7e
spec:
  pxcCluster: orders
  storageName: store
status:
  completed: '2027-01-08T14:29:55Z'
  destination: s3://backups/scenario-xtradb/orders/20270108-b25602ca/full/orders-2027-01-08-14:16:25-full
  image: percona/percona-xtradb-cluster:8.0.42-33.1
  s3:
    bucket: backups/scenario-xtradb/orders/20270108-b25602ca/full
    credentialsSecret: backup-credentials
    endpointUrl: http://s3.s3.svc.cluster.local:8333
    region: us-east-1
  sslInternalSecretName: orders-ssl-internal
  sslSecretName: orders-ssl
  state: Succeeded
  storageName: store
  storage_type: s3
  vaultSecretName: orders-vault
---
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBClusterBackup
metadata:
  creationTimestamp: '2027-01-08T14:32:23Z'
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    percona.com/backup-ancestor: b24dd-daily
    percona.com/backup-type: cron
    percona.com/cluster: orders
  name: cron-orders-store-202718143223-q6fav
  namespace: scenario-xtradb
  resourceVersion: '11696'
  uid: eeda9fa1-67a9-457c-9b73-69fce27dd68e
spec:
  pxcCluster: orders
  storageName: store
status:
  completed: '2027-01-08T14:32:32Z'
  destination: s3://backups/scenario-xtradb/orders/20270108-b25602ca/full/orders-2027-01-08-14:32:23-full
  image: percona/percona-xtradb-cluster:8.0.42-33.1
  s3:
    bucket: backups/scenario-xtradb/orders/20270108-b25602ca/full
    credentialsSecret: backup-credentials
    endpointUrl: http://s3.s3.svc.cluster.local:8333
    region: us-east-1
  sslInternalSecretName: orders-ssl-internal
  sslSecretName: orders-ssl
  state: Succeeded
  storageName: store
  storage_type: s3
  vaultSecretName: orders-vault
---
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBClusterBackup
metadata:
  creationTimestamp: '2027-01-08T14:33:23Z'
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    percona.com/backup-ancestor: b24dd-daily
    percona.com/backup-type: cron
    percona.com/cluster: orders
  name: cron-orders-store-202718143323-q6fav
  namespace: scenario-xtradb
  resourceVersion: '11867'
  uid: 80532ef9-bddb-439c-ba35-1b3d8a4e80cb
spec:
  pxcCluster: orders
  storageName: store
status:
  destination: s3://backups/scenario-xtradb/orders/20270108-b25602ca/full/orders-2027-01-08-14:33:23-full
  error: 'wrong PXC options: check safe defaults: PXC size must be an odd number. Set spec.unsafeFlags.pxcSize to true to disable this check'
  image: percona/percona-xtradb-cluster:8.0.42-33.1
  s3:
    bucket: backups/scenario-xtradb/orders/20270108-b25602ca/full
    credentialsSecret: backup-credentials
    endpointUrl: http://s3.s3.svc.cluster.local:8333
    region: us-east-1
  sslInternalSecretName: orders-ssl-internal
  sslSecretName: orders-ssl
  state: Failed
  storageName: store
  storage_type: s3
  vaultSecretName: orders-vault
---
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBClusterBackup
metadata:
  creationTimestamp: '2027-01-08T14:35:23Z'
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    percona.com/backup-ancestor: b24dd-daily
    percona.com/backup-type: cron
    percona.com/cluster: orders
  name: cron-orders-store-202718143523-q6fav
  namespace: scenario-xtradb
  resourceVersion: '12367'
  uid: d2771e79-b801-4e3d-80e9-120e1b89ffae
spec:
  pxcCluster: orders
  storageName: store
status:
  destination: s3://backups/scenario-xtradb/orders/20270108-b25602ca/full/orders-2027-01-08-14:35:23-full
  error: 'wrong PXC options: check safe defaults: HAProxy size must be at least 2. Set spec.unsafeFlags.proxySize to true to disable this check'
  image: percona/percona-xtradb-cluster:8.0.42-33.1
  s3:
    bucket: backups/scenario-xtradb/orders/20270108-b25602ca/full
    credentialsSecret: backup-credentials
    endpointUrl: http://s3.s3.svc.cluster.local:8333
    region: us-east-1
  sslInternalSecretName: orders-ssl-internal
  sslSecretName: orders-ssl
  state: Failed
  storageName: store
  storage_type: s3
  vaultSecretName: orders-vault
---
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBClusterBackup
metadata:
  creationTimestamp: '2027-01-08T14:40:23Z'
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    percona.com/backup-ancestor: b24dd-daily
    percona.com/backup-type: cron
    percona.com/cluster: orders
  name: cron-orders-store-202718144023-q6fav
  namespace: scenario-xtradb
  resourceVersion: '13061'
  uid: 9dc5a278-e116-47a5-a60d-ab1bd5a31cba
spec:
  pxcCluster: orders
  storageName: store
status:
  completed: '2027-01-08T14:40:34Z'
  destination: s3://backups/scenario-xtradb/orders/20270108-b25602ca/full/orders-2027-01-08-14:40:23-full
  image: percona/percona-xtradb-cluster:8.0.42-33.1
  s3:
    bucket: backups/scenario-xtradb/orders/20270108-b25602ca/full
    credentialsSecret: backup-credentials
    endpointUrl: http://s3.s3.svc.cluster.local:8333
    region: us-east-1
  sslInternalSecretName: orders-ssl-internal
  sslSecretName: orders-ssl
  state: Succeeded
  storageName: store
  storage_type: s3
  vaultSecretName: orders-vault
---
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBClusterBackup
metadata:
  creationTimestamp: '2027-01-08T14:41:23Z'
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    percona.com/backup-ancestor: b24dd-daily
    percona.com/backup-type: cron
    percona.com/cluster: orders
  name: cron-orders-store-202718144123-q6fav
  namespace: scenario-xtradb
  resourceVersion: '13269'
  uid: 3645c44a-2dd7-48ab-a3f6-92cc8a1df7e1
spec:
  pxcCluster: orders
  storageName: store
status:
  completed: '2027-01-08T14:41:34Z'
  destination: s3://backups/scenario-xtradb/orders/20270108-b25602ca/full/orders-2027-01-08-14:41:23-full
  image: percona/percona-xtradb-cluster:8.0.42-33.1
  s3:
    bucket: backups/scenario-xtradb/orders/20270108-b25602ca/full
    credentialsSecret: backup-credentials
    endpointUrl: http://s3.s3.svc.cluster.local:8333
    region: us-east-1
  sslInternalSecretName: orders-ssl-internal
  sslSecretName: orders-ssl
  state: Succeeded
  storageName: store
  storage_type: s3
  vaultSecretName: orders-vault
---
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBClusterBackup
metadata:
  creationTimestamp: '2027-01-08T14:42:23Z'
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    percona.com/backup-ancestor: b24dd-daily
    percona.com/backup-type: cron
    percona.com/cluster: orders
  name: cron-orders-store-202718144223-q6fav
  namespace: scenario-xtradb
  resourceVersion: '13439'
  uid: e61238df-70f5-430c-906c-c1e809e393de
spec:
  pxcCluster: orders
  storageName: store
status:
  completed: '2027-01-08T14:42:33Z'
  destination: s3://backups/scenario-xtradb/orders/20270108-b25602ca/full/orders-2027-01-08-14:42:23-full
  image: percona/percona-xtradb-cluster:8.0.42-33.1
  s3:
    bucket: backups/scenario-xtradb/orders/20270108-b25602ca/full
    credentialsSecret: backup-credentials
    endpointUrl: http://s3.s3.svc.cluster.local:8333
    region: us-east-1
  sslInternalSecretName: orders-ssl-internal
  sslSecretName: orders-ssl
  state: Succeeded
  storageName: store
  storage_type: s3
  vaultSecretName: orders-vault
---
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBClusterBackup
metadata:
  creationTimestamp: '2027-01-08T14:08:25Z'
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    percona.com/backup-ancestor: b24dd-daily
    percona.com/backup-type: cron
    percona.com/cluster: orders
  name: cron-orders-store-20271814825-q6fav
  namespace: scenario-xtradb
  resourceVersion: '5611'
  uid: d5318e0f-754a-4ad0-ab09-71cdd77dc672
spec:
  pxcCluster: orders
  storageName: store
status:
  completed: '2027-01-08T14:08:35Z'
  destination: s3://backups/scenario-xtradb/orders/20270108-b25602ca/full/orders-2027-01-08-14:08:25-full
  image: percona/percona-xtradb-cluster:8.0.42-33.1
  s3:
    bucket: backups/scenario-xtradb/orders/20270108-b25602ca/full
    credentialsSecret: backup-credentials
    endpointUrl: http://s3.s3.svc.cluster.local:8333
    region: us-east-1
  sslInternalSecretName: orders-ssl-internal
  sslSecretName: orders-ssl
  state: Succeeded
  storageName: store
  storage_type: s3
  vaultSecretName: orders-vault
---
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBClusterBackup
metadata:
  creationTimestamp: '2027-01-08T14:09:25Z'
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    percona.com/backup-ancestor: b24dd-daily
    percona.com/backup-type: cron
    percona.com/cluster: orders
  name: cron-orders-store-20271814925-q6fav
  namespace: scenario-xtradb
  resourceVersion: '5875'
  uid: 4780a34e-cdcb-4dbc-916a-91e198a8f023
spec:
  pxcCluster: orders
  storageName: store
status:
  destination: s3://backups/scenario-xtradb/orders/20270108-b25602ca/full/orders-2027-01-08-14:09:25-full
  error: 'wrong PXC options: check safe defaults: PXC size must be an odd number. Set spec.unsafeFlags.pxcSize to true to disable this check'
  image: percona/percona-xtradb-cluster:8.0.42-33.1
  s3:
    bucket: backups/scenario-xtradb/orders/20270108-b25602ca/full
    credentialsSecret: backup-credentials
    endpointUrl: http://s3.s3.svc.cluster.local:8333
    region: us-east-1
  sslInternalSecretName: orders-ssl-internal
  sslSecretName: orders-ssl
  state: Failed
  storageName: store
  storage_type: s3
  vaultSecretName: orders-vault
---
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBClusterBackup
metadata:
  annotations: {}
  creationTimestamp: '2027-01-08T14:37:43Z'
  generation: 1
  name: on-demand-haproxy
  namespace: scenario-xtradb
  resourceVersion: '12581'
  uid: c130baef-e7ad-40db-85d6-6fef86aaf732
spec:
  pxcCluster: orders
  storageName: store
status:
  error: 'wrong PXC options: check safe defaults: HAProxy size must be at least 2. Set spec.unsafeFlags.proxySize to true to disable this check'
  state: Failed
  storage_type: ''
---
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBClusterBackup
metadata:
  annotations: {}
  creationTimestamp: '2027-01-08T14:34:32Z'
  generation: 1
  name: on-demand-pxc
  namespace: scenario-xtradb
  resourceVersion: '12064'
  uid: c72d14fa-9a7f-4f3a-be9b-06638f472e31
spec:
  pxcCluster: orders
  storageName: store
status:
  error: 'wrong PXC options: check safe defaults: PXC size must be an odd number. Set spec.unsafeFlags.pxcSize to true to disable this check'
  state: Failed
  storage_type: ''
---
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBCluster
metadata:
  annotations:
    firebreak.dev/backup-injected: '{"added":["/spec/backup"],"generation":1,"policy":"scenario-xtradb","spec":{"backup":{"image":"percona/percona-xtradb-cluster:8.0.42-33.1","imagePullPolicy":"IfNotPresent","schedule":[{"name":"daily","retention":{"count":7,"deleteFromStorage":false,"type":"count"},"schedule":"0 1 * * *","storageName":"store"}],"storages":{"store":{"s3":{"bucket":"backups/scenario-xtradb/orders/20270108-15422595/full","credentialsSecret":"backup-credentials","endpointUrl":"http://s3.s3.svc.cluster.local:8333","region":"us-east-1"},"type":"s3"}}}},"stamp":"20270108-15422595"}'
  creationTimestamp: '2027-01-08T14:49:53Z'
  finalizers:
  - percona.com/delete-pxc-pvc
  generation: 1
  name: orders
  namespace: scenario-xtradb
  resourceVersion: '16063'
  uid: 69d2bb73-a083-4f1e-bc32-e206d27e5f44
spec:
  backup:
    image: percona/percona-xtradb-cluster:8.0.42-33.1
    imagePullPolicy: IfNotPresent
    runningDeadlineSeconds: 1200
    schedule:
    - name: daily
      retention:
        count: 7
        deleteFromStorage: false
        type: count
      schedule: 0 1 * * *
      storageName: store
    storages:
      store:
        s3:
          bucket: backups/scenario-xtradb/orders/20270108-15422595/full
          credentialsSecret: backup-credentials
          endpointUrl: http://s3.s3.svc.cluster.local:8333
          region: us-east-1
        type: s3
  crVersion: 1.20.0
  haproxy:
    affinity:
      antiAffinityTopologyKey: none
    enabled: true
    image: percona/proxysql2:2.7.3
    imagePullPolicy: IfNotPresent
    readinessProbes:
      initialDelaySeconds: 2
    size: 2
  initContainer:
    image: percona/proxysql2:2.7.3
  pxc:
    affinity:
      antiAffinityTopologyKey: none
    image: percona/percona-xtradb-cluster:8.0.42-33.1
    imagePullPolicy: IfNotPresent
    readinessProbes:
      periodSeconds: 3
    size: 3
    volumeSpec:
      persistentVolumeClaim:
        resources:
          requests:
            storage: 1Gi
        storageClassName: scenario-xtradb
  updateStrategy: SmartUpdate
status:
  backup: {}
  conditions:
  - lastTransitionTime: '2027-01-08T14:49:53Z'
    status: enabled
    type: tls
  - lastTransitionTime: '2027-01-08T14:49:54Z'
    status: 'True'
    type: initializing
  - lastTransitionTime: '2027-01-08T14:51:27Z'
    status: 'True'
    type: ready
  - lastTransitionTime: '2027-01-08T14:52:48Z'
    status: 'True'
    type: initializing
  haproxy:
    labelSelectorPath: app.kubernetes.io/component=haproxy,app.kubernetes.io/instance=orders,app.kubernetes.io/managed-by=percona-xtradb-cluster-operator,app.kubernetes.io/name=percona-xtradb-cluster,app.kubernetes.io/part-of=percona-xtradb-cluster
    ready: 2
    size: 2
    status: ready
  host: orders-haproxy.scenario-xtradb
  logcollector: {}
  message:
  - 'pxc: 0/1 nodes are available: 1 node(s) were unschedulable. no new claims to deallocate, preemption: 0/1 nodes are available: 1 Preemption is not helpful for scheduling.'
  observedGeneration: 1
  pmm: {}
  proxysql: {}
  pxc:
    image: percona/percona-xtradb-cluster:8.0.42-33.1
    labelSelectorPath: app.kubernetes.io/component=pxc,app.kubernetes.io/instance=orders,app.kubernetes.io/managed-by=percona-xtradb-cluster-operator,app.kubernetes.io/name=percona-xtradb-cluster,app.kubernetes.io/part-of=percona-xtradb-cluster
    message: '0/1 nodes are available: 1 node(s) were unschedulable. no new claims to deallocate, preemption: 0/1 nodes are available: 1 Preemption is not helpful for scheduling.'
    ready: 2
    size: 3
    status: initializing
    version: 5.7.44
  ready: 4
  size: 5
  state: initializing
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    percona.com/last-config-hash: eyJyZXBsaWNhcyI6Miwic2VsZWN0b3IiOnsibWF0Y2hMYWJlbHMiOnsiYXBwLmt1YmVybmV0ZXMuaW8vY29tcG9uZW50IjoiaGFwcm94eSIsImFwcC5rdWJlcm5ldGVzLmlvL2luc3RhbmNlIjoib3JkZXJzIiwiYXBwLmt1YmVybmV0ZXMuaW8vbWFuYWdlZC1ieSI6InBlcmNvbmEteHRyYWRiLWNsdXN0ZXItb3BlcmF0b3IiLCJhcHAua3ViZXJuZXRlcy5pby9uYW1lIjoicGVyY29uYS14dHJhZGItY2x1c3RlciIsImFwcC5rdWJlcm5ldGVzLmlvL3BhcnQtb2YiOiJwZXJjb25hLXh0cmFkYi1jbHVzdGVyIn19LCJ0ZW1wbGF0ZSI6eyJtZXRhZGF0YSI6eyJsYWJlbHMiOnsiYXBwLmt1YmVybmV0ZXMuaW8vY29tcG9uZW50IjoiaGFwcm94eSIsImFwcC5rdWJlcm5ldGVzLmlvL2luc3RhbmNlIjoib3JkZXJzIiwiYXBwLmt1YmVybmV0ZXMuaW8vbWFuYWdlZC1ieSI6InBlcmNvbmEteHRyYWRiLWNsdXN0ZXItb3BlcmF0b3IiLCJhcHAua3ViZXJuZXRlcy5pby9uYW1lIjoicGVyY29uYS14dHJhZGItY2x1c3RlciIsImFwcC5rdWJlcm5ldGVzLmlvL3BhcnQtb2YiOiJwZXJjb25hLXh0cmFkYi1jbHVzdGVyIn0sImFubm90YXRpb25zIjp7Imt1YmVjdGwua3ViZXJuZXRlcy5pby9kZWZhdWx0LWNvbnRhaW5lciI6ImhhcHJveHkiLCJwZXJjb25hLmNvbS9jb25maWd1cmF0aW9uLWhhc2giOiJkNDFkOGNkOThmMDBiMjA0ZTk4MDA5OThlY2Y4NDI3ZSJ9fSwic3BlYyI6eyJ2b2x1bWVzIjpbeyJuYW1lIjoiaGFwcm94eS1jdXN0b20iLCJjb25maWdNYXAiOnsibmFtZSI6Im9yZGVycy1oYXByb3h5Iiwib3B0aW9uYWwiOnRydWV9fSx7Im5hbWUiOiJoYXByb3h5LWF1dG8iLCJlbXB0eURpciI6e319LHsibmFtZSI6Im15c3FsLXVzZXJzLXNlY3JldC1maWxlIiwic2VjcmV0Ijp7InNlY3JldE5hbWUiOiJpbnRlcm5hbC1vcmRlcnMiLCJvcHRpb25hbCI6ZmFsc2V9fSx7Im5hbWUiOiJvcmRlcnMtZW52LXZhcnMtaGFwcm94eSIsInNlY3JldCI6eyJzZWNyZXROYW1lIjoib3JkZXJzLWVudi12YXJzLWhhcHJveHkiLCJvcHRpb25hbCI6dHJ1ZX19LHsibmFtZSI6ImJpbiIsImVtcHR5RGlyIjp7fX1dLCJpbml0Q29udGFpbmVycyI6W3sibmFtZSI6InB4Yy1pbml0IiwiaW1hZ2UiOiJwZXJjb25hL3Byb3h5c3FsMjoyLjcuMyIsImNvbW1hbmQiOlsiL3B4Yy1pbml0LWVudHJ5cG9pbnQuc2giXSwicmVzb3VyY2VzIjp7ImxpbWl0cyI6eyJjcHUiOiI1MG0iLCJtZW1vcnkiOiI1ME0ifX0sInZvbHVtZU1vdW50cyI6W3sibmFtZSI6ImJpbiIsIm1vdW50UGF0aCI6Ii92YXIvbGliL215c3FsIn1dLCJpbWFnZVB1bGxQb2xpY3kiOiJJZk5vdFByZXNlbnQifSx7Im5hbWUiOiJoYXByb3h5LWluaXQiLCJpbWFnZSI6InBlcmNvbmEvcHJveHlzcWwyOjIuNy4zIiwiY29tbWFuZCI6WyIvaGFwcm94eS1pbml0LWVudHJ5cG9pbnQuc2giXSwicmVzb3VyY2VzIjp7ImxpbWl0cyI6eyJjcHUiOiI1MG0iLCJtZW1vcnkiOiI1ME0ifX0sInZvbHVtZU1vdW50cyI6W3sibmFtZSI6ImJpbiIsIm1vdW50UGF0aCI6Ii9vcHQvcGVyY29uYSJ9XSwiaW1hZ2VQdWxsUG9saWN5IjoiSWZOb3RQcmVzZW50In1dLCJjb250YWluZXJzIjpbeyJuYW1lIjoiaGFwcm94eSIsImltYWdlIjoicGVyY29uYS9wcm94eXNxbDI6Mi43LjMiLCJjb21tYW5kIjpbIi9vcHQvcGVyY29uYS9oYXByb3h5LWVudHJ5cG9pbnQuc2giXSwiYXJncyI6WyJoYXByb3h5Il0sInBvcnRzIjpbeyJuYW1lIjoibXlzcWwiLCJjb250YWluZXJQb3J0IjozMzA2fSx7Im5hbWUiOiJteXNxbC1yZXBsaWNhcyIsImNvbnRhaW5lclBvcnQiOjMzMDd9LHsibmFtZSI6InByb3h5LXByb3RvY29sIiwiY29udGFpbmVyUG9ydCI6MzMwOX0seyJuYW1lIjoibXlzcWwtYWRtaW4iLCJjb250YWluZXJQb3J0IjozMzA2Mn0seyJuYW1lIjoibXlzcWx4IiwiY29udGFpbmVyUG9ydCI6MzMwNjB9LHsibmFtZSI6InN0YXRzIiwiY29udGFpbmVyUG9ydCI6ODQwNH1dLCJlbnZGcm9tIjpbeyJzZWNyZXRSZWYiOnsibmFtZSI6Im9yZGVycy1lbnYtdmFycy1oYXByb3h5Iiwib3B0aW9uYWwiOnRydWV9fV0sImVudiI6W3sibmFtZSI6IlBYQ19TRVJWSUNFIiwidmFsdWUiOiJvcmRlcnMtcHhjIn0seyJuYW1lIjoiTElWRU5FU1NfQ0hFQ0tfVElNRU9VVCIsInZhbHVlIjoiNSJ9LHsibmFtZSI6IlJFQURJTkVTU19DSEVDS19USU1FT1VUIiwidmFsdWUiOiIxIn1dLCJyZXNvdXJjZXMiOnt9LCJ2b2x1bWVNb3VudHMiOlt7Im5hbWUiOiJoYXByb3h5LWN1c3RvbSIsIm1vdW50UGF0aCI6Ii9ldGMvaGFwcm94eS1jdXN0b20vIn0seyJuYW1lIjoiaGFwcm94eS1hdXRvIiwibW91bnRQYXRoIjoiL2V0Yy9oYXByb3h5L3B4YyJ9LHsibmFtZSI6ImJpbiIsIm1vdW50UGF0aCI6Ii9vcHQvcGVyY29uYSJ9LHsibmFtZSI6Im15c3FsLXVzZXJzLXNlY3JldC1maWxlIiwibW91bnRQYXRoIjoiL2V0Yy9teXNxbC9teXNxbC11c2Vycy1zZWNyZXQifSx7Im5hbWUiOiJvcmRlcnMtZW52LXZhcnMtaGFwcm94eSIsIm1vdW50UGF0aCI6Ii9ldGMvbXlzcWwvaGFwcm94eS1lbnYtc2VjcmV0In1dLCJsaXZlbmVzc1Byb2JlIjp7ImV4ZWMiOnsiY29tbWFuZCI6WyIvb3B0L3BlcmNvbmEvaGFwcm94eV9saXZlbmVzc19jaGVjay5zaCJdfSwiaW5pdGlhbERlbGF5U2Vjb25kcyI6NjAsInRpbWVvdXRTZWNvbmRzIjo1LCJwZXJpb2RTZWNvbmRzIjozMCwic3VjY2Vzc1RocmVzaG9sZCI6MSwiZmFpbHVyZVRocmVzaG9sZCI6NH0sInJlYWRpbmVzc1Byb2JlIjp7ImV4ZWMiOnsiY29tbWFuZCI6WyIvb3B0L3BlcmNvbmEvaGFwcm94eV9yZWFkaW5lc3NfY2hlY2suc2giXX0sImluaXRpYWxEZWxheVNlY29uZHMiOjIsInRpbWVvdXRTZWNvbmRzIjoxLCJwZXJpb2RTZWNvbmRzIjo1LCJzdWNjZXNzVGhyZXNob2xkIjoxLCJmYWlsdXJlVGhyZXNob2xkIjozfSwiaW1hZ2VQdWxsUG9saWN5IjoiSWZOb3RQcmVzZW50In0seyJuYW1lIjoicHhjLW1vbml0IiwiaW1hZ2UiOiJwZXJjb25hL3Byb3h5c3FsMjoyLjcuMyIsImNvbW1hbmQiOlsiL29wdC9wZXJjb25hL2hhcHJveHktZW50cnlwb2ludC5zaCJdLCJhcmdzIjpbIi9vcHQvcGVyY29uYS9wZWVyLWxpc3QiLCItb24tY2hhbmdlPS9vcHQvcGVyY29uYS9oYXByb3h5X2FkZF9weGNfbm9kZXMuc2giLCItc2VydmljZT0kKFBYQ19TRVJWSUNFKSIsIi1wcm90b2NvbD0kKFBFRVJfTElTVF9TUlZfUFJPVE9DT0wpIl0sImVudkZyb20iOlt7InNlY3JldFJlZiI6eyJuYW1lIjoib3JkZXJzLWVudi12YXJzLWhhcHJveHkiLCJvcHRpb25hbCI6dHJ1ZX19XSwiZW52IjpbeyJuYW1lIjoiUFhDX1NFUlZJQ0UiLCJ2YWx1ZSI6Im9yZGVycy1weGMifSx7Im5hbWUiOiJSRVBMSUNBU19TVkNfT05MWV9SRUFERVJTIiwidmFsdWUiOiJmYWxzZSJ9LHsibmFtZSI6IkhBX1NFUlZFUl9PUFRJT05TIiwidmFsdWUiOiJyZXNvbHZlcnMga3ViZXJuZXRlcyBjaGVjayBpbnRlciAxMDAwMCByaXNlIDEgZmFsbCAyIHdlaWdodCAxIG9uLW1hcmtlZC1kb3duIHNodXRkb3duLXNlc3Npb25zIn1dLCJyZXNvdXJjZXMiOnt9LCJ2b2x1bWVNb3VudHMiOlt7Im5hbWUiOiJoYXByb3h5LWN1c3RvbSIsIm1vdW50UGF0aCI6Ii9ldGMvaGFwcm94eS1jdXN0b20vIn0seyJuYW1lIjoiaGFwcm94eS1hdXRvIiwibW91bnRQYXRoIjoiL2V0Yy9oYXByb3h5L3B4YyJ9LHsibmFtZSI6Im15c3FsLXVzZXJzLXNlY3JldC1maWxlIiwibW91bnRQYXRoIjoiL2V0Yy9teXNxbC9teXNxbC11c2Vycy1zZWNyZXQifSx7Im5hbWUiOiJvcmRlcnMtZW52LXZhcnMtaGFwcm94eSIsIm1vdW50UGF0aCI6Ii9ldGMvbXlzcWwvaGFwcm94eS1lbnYtc2VjcmV0In0seyJuYW1lIjoiYmluIiwibW91bnRQYXRoIjoiL29wdC9wZXJjb25hIn1dLCJpbWFnZVB1bGxQb2xpY3kiOiJJZk5vdFByZXNlbnQifV0sInRlcm1pbmF0aW9uR3JhY2VQZXJpb2RTZWNvbmRzIjozMCwic2VydmljZUFjY291bnROYW1lIjoiZGVmYXVsdCJ9fSwic2VydmljZU5hbWUiOiJvcmRlcnMtaGFwcm94eSIsInVwZGF0ZVN0cmF0ZWd5Ijp7InR5cGUiOiJSb2xsaW5nVXBkYXRlIiwicm9sbGluZ1VwZGF0ZSI6eyJwYXJ0aXRpb24iOjB9fX0=
  creationTimestamp: '2027-01-08T14:49:53Z'
  generation: 1
  name: orders-haproxy
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: pxc.percona.com/v1
    controller: true
    kind: PerconaXtraDBCluster
    name: orders
    uid: 69d2bb73-a083-4f1e-bc32-e206d27e5f44
  resourceVersion: '15389'
  uid: 1dda8990-0f41-4f1b-a4d7-b128832d008f
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  podManagementPolicy: OrderedReady
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      app.kubernetes.io/component: haproxy
      app.kubernetes.io/instance: orders
      app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
      app.kubernetes.io/name: percona-xtradb-cluster
      app.kubernetes.io/part-of: percona-xtradb-cluster
  serviceName: orders-haproxy
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: haproxy
        percona.com/configuration-hash: d41d8cd98f00b204e9800998ecf8427e
      labels:
        app.kubernetes.io/component: haproxy
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
        app.kubernetes.io/name: percona-xtradb-cluster
        app.kubernetes.io/part-of: percona-xtradb-cluster
    spec:
      containers:
      - args:
        - haproxy
        command:
        - /opt/percona/haproxy-entrypoint.sh
        env:
        - name: PXC_SERVICE
          value: orders-pxc
        - name: LIVENESS_CHECK_TIMEOUT
          value: '5'
        - name: READINESS_CHECK_TIMEOUT
          value: '1'
        envFrom:
        - secretRef:
            name: orders-env-vars-haproxy
            optional: true
        image: percona/proxysql2:2.7.3
        imagePullPolicy: IfNotPresent
        livenessProbe:
          exec:
            command:
            - /opt/percona/haproxy_liveness_check.sh
          failureThreshold: 4
          initialDelaySeconds: 60
          periodSeconds: 30
          successThreshold: 1
          timeoutSeconds: 5
        name: haproxy
        ports:
        - containerPort: 3306
          name: mysql
          protocol: TCP
        - containerPort: 3307
          name: mysql-replicas
          protocol: TCP
        - containerPort: 3309
          name: proxy-protocol
          protocol: TCP
        - containerPort: 33062
          name: mysql-admin
          protocol: TCP
        - containerPort: 33060
          name: mysqlx
          protocol: TCP
        - containerPort: 8404
          name: stats
          protocol: TCP
        readinessProbe:
          exec:
            command:
            - /opt/percona/haproxy_readiness_check.sh
          failureThreshold: 3
          initialDelaySeconds: 2
          periodSeconds: 5
          successThreshold: 1
          timeoutSeconds: 1
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /etc/haproxy-custom/
          name: haproxy-custom
        - mountPath: /etc/haproxy/pxc
          name: haproxy-auto
        - mountPath: /opt/percona
          name: bin
        - mountPath: /etc/mysql/mysql-users-secret
          name: mysql-users-secret-file
        - mountPath: /etc/mysql/haproxy-env-secret
          name: orders-env-vars-haproxy
      - args:
        - /opt/percona/peer-list
        - -on-change=/opt/percona/haproxy_add_pxc_nodes.sh
        - -service=$(PXC_SERVICE)
        - -protocol=$(PEER_LIST_SRV_PROTOCOL)
        command:
        - /opt/percona/haproxy-entrypoint.sh
        env:
        - name: PXC_SERVICE
          value: orders-pxc
        - name: REPLICAS_SVC_ONLY_READERS
          value: 'false'
        - name: HA_SERVER_OPTIONS
          value: resolvers kubernetes check inter 10000 rise 1 fall 2 weight 1 on-marked-down shutdown-sessions
        envFrom:
        - secretRef:
            name: orders-env-vars-haproxy
            optional: true
        image: percona/proxysql2:2.7.3
        imagePullPolicy: IfNotPresent
        name: pxc-monit
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /etc/haproxy-custom/
          name: haproxy-custom
        - mountPath: /etc/haproxy/pxc
          name: haproxy-auto
        - mountPath: /etc/mysql/mysql-users-secret
          name: mysql-users-secret-file
        - mountPath: /etc/mysql/haproxy-env-secret
          name: orders-env-vars-haproxy
        - mountPath: /opt/percona
          name: bin
      dnsPolicy: ClusterFirst
      initContainers:
      - command:
        - /pxc-init-entrypoint.sh
        image: percona/proxysql2:2.7.3
        imagePullPolicy: IfNotPresent
        name: pxc-init
        resources:
          limits:
            cpu: 50m
            memory: 50M
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /var/lib/mysql
          name: bin
      - command:
        - /haproxy-init-entrypoint.sh
        image: percona/proxysql2:2.7.3
        imagePullPolicy: IfNotPresent
        name: haproxy-init
        resources:
          limits:
            cpu: 50m
            memory: 50M
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /opt/percona
          name: bin
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      serviceAccount: default
      serviceAccountName: default
      terminationGracePeriodSeconds: 30
      volumes:
      - configMap:
          defaultMode: 420
          name: orders-haproxy
          optional: true
        name: haproxy-custom
      - emptyDir: {}
        name: haproxy-auto
      - name: mysql-users-secret-file
        secret:
          defaultMode: 420
          optional: false
          secretName: internal-orders
      - name: orders-env-vars-haproxy
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-env-vars-haproxy
      - emptyDir: {}
        name: bin
  updateStrategy:
    rollingUpdate:
      partition: 0
    type: RollingUpdate
status:
  availableReplicas: 2
  collisionCount: 0
  currentReplicas: 2
  currentRevision: orders-haproxy-bb85cc646
  observedGeneration: 1
  readyReplicas: 2
  replicas: 2
  updateRevision: orders-haproxy-bb85cc646
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    percona.com/last-config-hash: eyJyZXBsaWNhcyI6Mywic2VsZWN0b3IiOnsibWF0Y2hMYWJlbHMiOnsiYXBwLmt1YmVybmV0ZXMuaW8vY29tcG9uZW50IjoicHhjIiwiYXBwLmt1YmVybmV0ZXMuaW8vaW5zdGFuY2UiOiJvcmRlcnMiLCJhcHAua3ViZXJuZXRlcy5pby9tYW5hZ2VkLWJ5IjoicGVyY29uYS14dHJhZGItY2x1c3Rlci1vcGVyYXRvciIsImFwcC5rdWJlcm5ldGVzLmlvL25hbWUiOiJwZXJjb25hLXh0cmFkYi1jbHVzdGVyIiwiYXBwLmt1YmVybmV0ZXMuaW8vcGFydC1vZiI6InBlcmNvbmEteHRyYWRiLWNsdXN0ZXIifX0sInRlbXBsYXRlIjp7Im1ldGFkYXRhIjp7ImxhYmVscyI6eyJhcHAua3ViZXJuZXRlcy5pby9jb21wb25lbnQiOiJweGMiLCJhcHAua3ViZXJuZXRlcy5pby9pbnN0YW5jZSI6Im9yZGVycyIsImFwcC5rdWJlcm5ldGVzLmlvL21hbmFnZWQtYnkiOiJwZXJjb25hLXh0cmFkYi1jbHVzdGVyLW9wZXJhdG9yIiwiYXBwLmt1YmVybmV0ZXMuaW8vbmFtZSI6InBlcmNvbmEteHRyYWRiLWNsdXN0ZXIiLCJhcHAua3ViZXJuZXRlcy5pby9wYXJ0LW9mIjoicGVyY29uYS14dHJhZGItY2x1c3RlciJ9LCJhbm5vdGF0aW9ucyI6eyJrdWJlY3RsLmt1YmVybmV0ZXMuaW8vZGVmYXVsdC1jb250YWluZXIiOiJweGMiLCJwZXJjb25hLmNvbS9jb25maWd1cmF0aW9uLWhhc2giOiJkNDFkOGNkOThmMDBiMjA0ZTk4MDA5OThlY2Y4NDI3ZSIsInBlcmNvbmEuY29tL3NzbC1oYXNoIjoiZjY2YjFiMDk2ZWRmNjI1ZjQyYzc2M2VjMmNmZTlkNDgiLCJwZXJjb25hLmNvbS9zc2wtaW50ZXJuYWwtaGFzaCI6ImZhOTZlYjhjZDkwMWFkMmM2NjZjNWYyNzNhYjFlM2MyIn19LCJzcGVjIjp7InZvbHVtZXMiOlt7Im5hbWUiOiJ0bXAiLCJlbXB0eURpciI6e319LHsibmFtZSI6ImNvbmZpZyIsImNvbmZpZ01hcCI6eyJuYW1lIjoib3JkZXJzLXB4YyIsIm9wdGlvbmFsIjp0cnVlfX0seyJuYW1lIjoic3NsLWludGVybmFsIiwic2VjcmV0Ijp7InNlY3JldE5hbWUiOiJvcmRlcnMtc3NsLWludGVybmFsIiwib3B0aW9uYWwiOnRydWV9fSx7Im5hbWUiOiJzc2wiLCJzZWNyZXQiOnsic2VjcmV0TmFtZSI6Im9yZGVycy1zc2wiLCJvcHRpb25hbCI6ZmFsc2V9fSx7Im5hbWUiOiJhdXRvLWNvbmZpZyIsImNvbmZpZ01hcCI6eyJuYW1lIjoiYXV0by1vcmRlcnMtcHhjIiwib3B0aW9uYWwiOnRydWV9fSx7Im5hbWUiOiJ2YXVsdC1rZXlyaW5nLXNlY3JldCIsInNlY3JldCI6eyJzZWNyZXROYW1lIjoib3JkZXJzLXZhdWx0Iiwib3B0aW9uYWwiOnRydWV9fSx7Im5hbWUiOiJteXNxbC11c2Vycy1zZWNyZXQtZmlsZSIsInNlY3JldCI6eyJzZWNyZXROYW1lIjoiaW50ZXJuYWwtb3JkZXJzIiwib3B0aW9uYWwiOmZhbHNlfX0seyJuYW1lIjoibXlzcWwtaW5pdC1maWxlIiwic2VjcmV0Ijp7InNlY3JldE5hbWUiOiJvcmRlcnMtbXlzcWwtaW5pdCIsIm9wdGlvbmFsIjp0cnVlfX1dLCJpbml0Q29udGFpbmVycyI6W3sibmFtZSI6InB4Yy1pbml0IiwiaW1hZ2UiOiJwZXJjb25hL3Byb3h5c3FsMjoyLjcuMyIsImNvbW1hbmQiOlsiL3B4Yy1pbml0LWVudHJ5cG9pbnQuc2giXSwicmVzb3VyY2VzIjp7ImxpbWl0cyI6eyJjcHUiOiI1MG0iLCJtZW1vcnkiOiI1ME0ifX0sInZvbHVtZU1vdW50cyI6W3sibmFtZSI6ImRhdGFkaXIiLCJtb3VudFBhdGgiOiIvdmFyL2xpYi9teXNxbCJ9XSwiaW1hZ2VQdWxsUG9saWN5IjoiSWZOb3RQcmVzZW50In1dLCJjb250YWluZXJzIjpbeyJuYW1lIjoicHhjIiwiaW1hZ2UiOiJwZXJjb25hL3BlcmNvbmEteHRyYWRiLWNsdXN0ZXI6OC4wLjQyLTMzLjEiLCJjb21tYW5kIjpbIi92YXIvbGliL215c3FsL3B4Yy1lbnRyeXBvaW50LnNoIl0sImFyZ3MiOlsibXlzcWxkIl0sInBvcnRzIjpbeyJuYW1lIjoibXlzcWwiLCJjb250YWluZXJQb3J0IjozMzA2fSx7Im5hbWUiOiJzc3QiLCJjb250YWluZXJQb3J0Ijo0NDQ0fSx7Im5hbWUiOiJ3cml0ZS1zZXQiLCJjb250YWluZXJQb3J0Ijo0NTY3fSx7Im5hbWUiOiJpc3QiLCJjb250YWluZXJQb3J0Ijo0NTY4fSx7Im5hbWUiOiJteXNxbC1hZG1pbiIsImNvbnRhaW5lclBvcnQiOjMzMDYyfSx7Im5hbWUiOiJteXNxbHgiLCJjb250YWluZXJQb3J0IjozMzA2MH1dLCJlbnZGcm9tIjpbeyJzZWNyZXRSZWYiOnsibmFtZSI6Im9yZGVycy1lbnYtdmFycy1weGMiLCJvcHRpb25hbCI6dHJ1ZX19XSwiZW52IjpbeyJuYW1lIjoiUFhDX1NFUlZJQ0UiLCJ2YWx1ZSI6Im9yZGVycy1weGMtdW5yZWFkeSJ9LHsibmFtZSI6Ik1PTklUT1JfSE9TVCIsInZhbHVlIjoiJSJ9LHsibmFtZSI6Ik1ZU1FMX1JPT1RfUEFTU1dPUkQiLCJ2YWx1ZUZyb20iOnsic2VjcmV0S2V5UmVmIjp7Im5hbWUiOiJpbnRlcm5hbC1vcmRlcnMiLCJrZXkiOiJyb290In19fSx7Im5hbWUiOiJYVFJBQkFDS1VQX1BBU1NXT1JEIiwidmFsdWVGcm9tIjp7InNlY3JldEtleVJlZiI6eyJuYW1lIjoiaW50ZXJuYWwtb3JkZXJzIiwia2V5IjoieHRyYWJhY2t1cCJ9fX0seyJuYW1lIjoiTU9OSVRPUl9QQVNTV09SRCIsInZhbHVlRnJvbSI6eyJzZWNyZXRLZXlSZWYiOnsibmFtZSI6ImludGVybmFsLW9yZGVycyIsImtleSI6Im1vbml0b3IifX19LHsibmFtZSI6IkNMVVNURVJfSEFTSCIsInZhbHVlIjoiNDY5MzYzMCJ9LHsibmFtZSI6Ik9QRVJBVE9SX0FETUlOX1BBU1NXT1JEIiwidmFsdWVGcm9tIjp7InNlY3JldEtleVJlZiI6eyJuYW1lIjoiaW50ZXJuYWwtb3JkZXJzIiwia2V5Ijoib3BlcmF0b3IifX19LHsibmFtZSI6IkxJVkVORVNTX0NIRUNLX1RJTUVPVVQiLCJ2YWx1ZSI6IjUifSx7Im5hbWUiOiJSRUFESU5FU1NfQ0hFQ0tfVElNRU9VVCIsInZhbHVlIjoiMTUifSx7Im5hbWUiOiJERUZBVUxUX0FVVEhFTlRJQ0FUSU9OX1BMVUdJTiIsInZhbHVlIjoiY2FjaGluZ19zaGEyX3Bhc3N3b3JkIn0seyJuYW1lIjoiTVlTUUxfTk9USUZZX1NPQ0tFVCIsInZhbHVlIjoiL3Zhci9saWIvbXlzcWwvbm90aWZ5LnNvY2sifSx7Im5hbWUiOiJNWVNRTF9TVEFURV9GSUxFIiwidmFsdWUiOiIvdmFyL2xpYi9teXNxbC9teXNxbC5zdGF0ZSJ9XSwicmVzb3VyY2VzIjp7fSwidm9sdW1lTW91bnRzIjpbeyJuYW1lIjoiZGF0YWRpciIsIm1vdW50UGF0aCI6Ii92YXIvbGliL215c3FsIn0seyJuYW1lIjoiY29uZmlnIiwibW91bnRQYXRoIjoiL2V0Yy9wZXJjb25hLXh0cmFkYi1jbHVzdGVyLmNvbmYuZCJ9LHsibmFtZSI6InRtcCIsIm1vdW50UGF0aCI6Ii90bXAifSx7Im5hbWUiOiJzc2wiLCJtb3VudFBhdGgiOiIvZXRjL215c3FsL3NzbCJ9LHsibmFtZSI6InNzbC1pbnRlcm5hbCIsIm1vdW50UGF0aCI6Ii9ldGMvbXlzcWwvc3NsLWludGVybmFsIn0seyJuYW1lIjoibXlzcWwtdXNlcnMtc2VjcmV0LWZpbGUiLCJtb3VudFBhdGgiOiIvZXRjL215c3FsL215c3FsLXVzZXJzLXNlY3JldCJ9LHsibmFtZSI6ImF1dG8tY29uZmlnIiwibW91bnRQYXRoIjoiL2V0Yy9teS5jbmYuZCJ9LHsibmFtZSI6InZhdWx0LWtleXJpbmctc2VjcmV0IiwibW91bnRQYXRoIjoiL2V0Yy9teXNxbC92YXVsdC1rZXlyaW5nLXNlY3JldCJ9LHsibmFtZSI6Im15c3FsLWluaXQtZmlsZSIsIm1vdW50UGF0aCI6Ii9ldGMvbXlzcWwvaW5pdC1maWxlIn1dLCJsaXZlbmVzc1Byb2JlIjp7ImV4ZWMiOnsiY29tbWFuZCI6WyIvdmFyL2xpYi9teXNxbC9saXZlbmVzcy1jaGVjay5zaCJdfSwiaW5pdGlhbERlbGF5U2Vjb25kcyI6MzAwLCJ0aW1lb3V0U2Vjb25kcyI6NSwic3VjY2Vzc1RocmVzaG9sZCI6MSwiZmFpbHVyZVRocmVzaG9sZCI6M30sInJlYWRpbmVzc1Byb2JlIjp7ImV4ZWMiOnsiY29tbWFuZCI6WyIvdmFyL2xpYi9teXNxbC9yZWFkaW5lc3MtY2hlY2suc2giXX0sImluaXRpYWxEZWxheVNlY29uZHMiOjE1LCJ0aW1lb3V0U2Vjb25kcyI6MTUsInBlcmlvZFNlY29uZHMiOjMsInN1Y2Nlc3NUaHJlc2hvbGQiOjEsImZhaWx1cmVUaHJlc2hvbGQiOjV9LCJpbWFnZVB1bGxQb2xpY3kiOiJJZk5vdFByZXNlbnQifV0sInRlcm1pbmF0aW9uR3JhY2VQZXJpb2RTZWNvbmRzIjo2MDAsInNlcnZpY2VBY2NvdW50TmFtZSI6ImRlZmF1bHQiLCJzZWN1cml0eUNvbnRleHQiOnsic3VwcGxlbWVudGFsR3JvdXBzIjpbMTAwMV0sImZzR3JvdXAiOjEwMDF9fX0sInZvbHVtZUNsYWltVGVtcGxhdGVzIjpbeyJtZXRhZGF0YSI6eyJuYW1lIjoiZGF0YWRpciIsImxhYmVscyI6eyJhcHAua3ViZXJuZXRlcy5pby9jb21wb25lbnQiOiJweGMiLCJhcHAua3ViZXJuZXRlcy5pby9pbnN0YW5jZSI6Im9yZGVycyIsImFwcC5rdWJlcm5ldGVzLmlvL21hbmFnZWQtYnkiOiJwZXJjb25hLXh0cmFkYi1jbHVzdGVyLW9wZXJhdG9yIiwiYXBwLmt1YmVybmV0ZXMuaW8vbmFtZSI6InBlcmNvbmEteHRyYWRiLWNsdXN0ZXIiLCJhcHAua3ViZXJuZXRlcy5pby9wYXJ0LW9mIjoicGVyY29uYS14dHJhZGItY2x1c3RlciJ9fSwic3BlYyI6eyJhY2Nlc3NNb2RlcyI6WyJSZWFkV3JpdGVPbmNlIl0sInJlc291cmNlcyI6eyJyZXF1ZXN0cyI6eyJzdG9yYWdlIjoiMUdpIn19LCJzdG9yYWdlQ2xhc3NOYW1lIjoic2NlbmFyaW8teHRyYWRiIn0sInN0YXR1cyI6e319XSwic2VydmljZU5hbWUiOiJvcmRlcnMtcHhjIiwidXBkYXRlU3RyYXRlZ3kiOnsidHlwZSI6Ik9uRGVsZXRlIn19
  creationTimestamp: '2027-01-08T14:49:53Z'
  generation: 1
  name: orders-pxc
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: pxc.percona.com/v1
    controller: true
    kind: PerconaXtraDBCluster
    name: orders
    uid: 69d2bb73-a083-4f1e-bc32-e206d27e5f44
  resourceVersion: '15827'
  uid: dba32186-3743-41e1-ad46-d52df5e15edb
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  podManagementPolicy: OrderedReady
  replicas: 3
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      app.kubernetes.io/component: pxc
      app.kubernetes.io/instance: orders
      app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
      app.kubernetes.io/name: percona-xtradb-cluster
      app.kubernetes.io/part-of: percona-xtradb-cluster
  serviceName: orders-pxc
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: pxc
        percona.com/configuration-hash: d41d8cd98f00b204e9800998ecf8427e
        percona.com/ssl-hash: f66b1b096edf625f42c763ec2cfe9d48
        percona.com/ssl-internal-hash: fa96eb8cd901ad2c666c5f273ab1e3c2
      labels:
        app.kubernetes.io/component: pxc
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
        app.kubernetes.io/name: percona-xtradb-cluster
        app.kubernetes.io/part-of: percona-xtradb-cluster
    spec:
      containers:
      - args:
        - mysqld
        command:
        - /var/lib/mysql/pxc-entrypoint.sh
        env:
        - name: PXC_SERVICE
          value: orders-pxc-unready
        - name: MONITOR_HOST
          value: '%'
        - name: MYSQL_ROOT_PASSWORD
          valueFrom:
            secretKeyRef:
              key: root
              name: internal-orders
        - name: XTRABACKUP_PASSWORD
          valueFrom:
            secretKeyRef:
              key: xtrabackup
              name: internal-orders
        - name: MONITOR_PASSWORD
          valueFrom:
            secretKeyRef:
              key: monitor
              name: internal-orders
        - name: CLUSTER_HASH
          value: '4693630'
        - name: OPERATOR_ADMIN_PASSWORD
          valueFrom:
            secretKeyRef:
              key: operator
              name: internal-orders
        - name: LIVENESS_CHECK_TIMEOUT
          value: '5'
        - name: READINESS_CHECK_TIMEOUT
          value: '15'
        - name: DEFAULT_AUTHENTICATION_PLUGIN
          value: caching_sha2_password
        - name: MYSQL_NOTIFY_SOCKET
          value: /var/lib/mysql/notify.sock
        - name: MYSQL_STATE_FILE
          value: /var/lib/mysql/mysql.state
        envFrom:
        - secretRef:
            name: orders-env-vars-pxc
            optional: true
        image: percona/percona-xtradb-cluster:8.0.42-33.1
        imagePullPolicy: IfNotPresent
        livenessProbe:
          exec:
            command:
            - /var/lib/mysql/liveness-check.sh
          failureThreshold: 3
          initialDelaySeconds: 300
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        name: pxc
        ports:
        - containerPort: 3306
          name: mysql
          protocol: TCP
        - containerPort: 4444
          name: sst
          protocol: TCP
        - containerPort: 4567
          name: write-set
          protocol: TCP
        - containerPort: 4568
          name: ist
          protocol: TCP
        - containerPort: 33062
          name: mysql-admin
          protocol: TCP
        - containerPort: 33060
          name: mysqlx
          protocol: TCP
        readinessProbe:
          exec:
            command:
            - /var/lib/mysql/readiness-check.sh
          failureThreshold: 5
          initialDelaySeconds: 15
          periodSeconds: 3
          successThreshold: 1
          timeoutSeconds: 15
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /var/lib/mysql
          name: datadir
        - mountPath: /etc/percona-xtradb-cluster.conf.d
          name: config
        - mountPath: /tmp
          name: tmp
        - mountPath: /etc/mysql/ssl
          name: ssl
        - mountPath: /etc/mysql/ssl-internal
          name: ssl-internal
        - mountPath: /etc/mysql/mysql-users-secret
          name: mysql-users-secret-file
        - mountPath: /etc/my.cnf.d
          name: auto-config
        - mountPath: /etc/mysql/vault-keyring-secret
          name: vault-keyring-secret
        - mountPath: /etc/mysql/init-file
          name: mysql-init-file
      dnsPolicy: ClusterFirst
      initContainers:
      - command:
        - /pxc-init-entrypoint.sh
        image: percona/proxysql2:2.7.3
        imagePullPolicy: IfNotPresent
        name: pxc-init
        resources:
          limits:
            cpu: 50m
            memory: 50M
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /var/lib/mysql
          name: datadir
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext:
        fsGroup: 1001
        supplementalGroups:
        - 1001
      serviceAccount: default
      serviceAccountName: default
      terminationGracePeriodSeconds: 600
      volumes:
      - emptyDir: {}
        name: tmp
      - configMap:
          defaultMode: 420
          name: orders-pxc
          optional: true
        name: config
      - name: ssl-internal
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-ssl-internal
      - name: ssl
        secret:
          defaultMode: 420
          optional: false
          secretName: orders-ssl
      - configMap:
          defaultMode: 420
          name: auto-orders-pxc
          optional: true
        name: auto-config
      - name: vault-keyring-secret
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-vault
      - name: mysql-users-secret-file
        secret:
          defaultMode: 420
          optional: false
          secretName: internal-orders
      - name: mysql-init-file
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-mysql-init
  updateStrategy:
    type: OnDelete
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      labels:
        app.kubernetes.io/component: pxc
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
        app.kubernetes.io/name: percona-xtradb-cluster
        app.kubernetes.io/part-of: percona-xtradb-cluster
      name: datadir
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 1Gi
      storageClassName: scenario-xtradb
      volumeMode: Filesystem
    status:
      phase: Pending
status:
  availableReplicas: 2
  collisionCount: 0
  currentReplicas: 3
  currentRevision: orders-pxc-5985fdc58c
  observedGeneration: 1
  readyReplicas: 2
  replicas: 3
  updateRevision: orders-pxc-5985fdc58c
  updatedReplicas: 3
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    deployment.kubernetes.io/revision: '1'
  creationTimestamp: '2027-01-08T13:54:14Z'
  generation: 1
  name: percona-operator-pxc-operator
  namespace: scenario-xtradb
  resourceVersion: '1697'
  uid: ac5f52ba-42c8-4be9-8317-4d110248471b
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      app.kubernetes.io/component: operator
      app.kubernetes.io/instance: percona-xtradb-cluster-operator
      app.kubernetes.io/name: percona-xtradb-cluster-operator
      app.kubernetes.io/part-of: percona-xtradb-cluster-operator
  strategy:
    rollingUpdate:
      maxSurge: 25%
      maxUnavailable: 1
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/component: operator
        app.kubernetes.io/instance: percona-xtradb-cluster-operator
        app.kubernetes.io/name: percona-xtradb-cluster-operator
        app.kubernetes.io/part-of: percona-xtradb-cluster-operator
    spec:
      containers:
      - command:
        - percona-xtradb-cluster-operator
        env:
        - name: LOG_STRUCTURED
          value: 'false'
        - name: LOG_LEVEL
          value: INFO
        - name: WATCH_NAMESPACE
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
        - name: POD_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.name
        - name: OPERATOR_NAME
          value: percona-xtradb-cluster-operator
        - name: DISABLE_TELEMETRY
          value: 'true'
        - name: S3_WORKERS_LIMIT
          value: '10'
        - name: MAX_CONCURRENT_RECONCILES
          value: '1'
        - name: PXCO_FEATURE_GATES
        - name: AWS_EC2_METADATA_DISABLED
          value: 'true'
        image: percona/percona-xtradb-cluster-operator:1.20.0
        imagePullPolicy: IfNotPresent
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: /metrics
            port: metrics
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 1
        name: percona-xtradb-cluster-operator
        ports:
        - containerPort: 8080
          name: metrics
          protocol: TCP
        resources:
          limits:
            memory: 500Mi
          requests:
            cpu: 100m
            memory: 20Mi
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      serviceAccount: percona-xtradb-cluster-operator
      serviceAccountName: percona-xtradb-cluster-operator
      terminationGracePeriodSeconds: 600
status:
  availableReplicas: 1
  conditions:
  - lastTransitionTime: '2027-01-08T13:54:14Z'
    lastUpdateTime: '2027-01-08T13:54:14Z'
    message: Deployment has minimum availability.
    reason: MinimumReplicasAvailable
    status: 'True'
    type: Available
  - lastTransitionTime: '2027-01-08T13:54:14Z'
    lastUpdateTime: '2027-01-08T13:54:16Z'
    message: ReplicaSet "percona-operator-pxc-operator-687d764c48" has successfully progressed.
    reason: NewReplicaSetAvailable
    status: 'True'
    type: Progressing
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  annotations:
    deployment.kubernetes.io/desired-replicas: '1'
    deployment.kubernetes.io/max-replicas: '2'
    deployment.kubernetes.io/revision: '1'
  creationTimestamp: '2027-01-08T13:54:14Z'
  generation: 1
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster-operator
    app.kubernetes.io/part-of: percona-xtradb-cluster-operator
    pod-template-hash: 687d764c48
  name: percona-operator-pxc-operator-687d764c48
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: Deployment
    name: percona-operator-pxc-operator
    uid: ac5f52ba-42c8-4be9-8317-4d110248471b
  resourceVersion: '1696'
  uid: fc03efbe-d4ee-464d-8d5c-6b7de2d4bf0f
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: operator
      app.kubernetes.io/instance: percona-xtradb-cluster-operator
      app.kubernetes.io/name: percona-xtradb-cluster-operator
      app.kubernetes.io/part-of: percona-xtradb-cluster-operator
      pod-template-hash: 687d764c48
  template:
    metadata:
      labels:
        app.kubernetes.io/component: operator
        app.kubernetes.io/instance: percona-xtradb-cluster-operator
        app.kubernetes.io/name: percona-xtradb-cluster-operator
        app.kubernetes.io/part-of: percona-xtradb-cluster-operator
        pod-template-hash: 687d764c48
    spec:
      containers:
      - command:
        - percona-xtradb-cluster-operator
        env:
        - name: LOG_STRUCTURED
          value: 'false'
        - name: LOG_LEVEL
          value: INFO
        - name: WATCH_NAMESPACE
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
        - name: POD_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.name
        - name: OPERATOR_NAME
          value: percona-xtradb-cluster-operator
        - name: DISABLE_TELEMETRY
          value: 'true'
        - name: S3_WORKERS_LIMIT
          value: '10'
        - name: MAX_CONCURRENT_RECONCILES
          value: '1'
        - name: PXCO_FEATURE_GATES
        - name: AWS_EC2_METADATA_DISABLED
          value: 'true'
        image: percona/percona-xtradb-cluster-operator:1.20.0
        imagePullPolicy: IfNotPresent
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: /metrics
            port: metrics
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 1
        name: percona-xtradb-cluster-operator
        ports:
        - containerPort: 8080
          name: metrics
          protocol: TCP
        resources:
          limits:
            memory: 500Mi
          requests:
            cpu: 100m
            memory: 20Mi
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      serviceAccount: percona-xtradb-cluster-operator
      serviceAccountName: percona-xtradb-cluster-operator
      terminationGracePeriodSeconds: 600
status:
  availableReplicas: 1
  fullyLabeledReplicas: 1
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    firebreak.dev/database: none
  creationTimestamp: '2027-01-08T13:56:48Z'
  generation: 1
  name: client
  namespace: scenario-xtradb
  resourceVersion: '2814'
  uid: 42b81040-54c0-4fd9-85c8-0d27106c56c7
spec:
  containers:
  - command:
    - python3
    - /pods/writer.py
    - mariadb
    - orders-haproxy
    - '941659900'
    image: mariadb:e2e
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
    lastTransitionTime: '2027-01-08T13:56:50Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T13:56:48Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T13:56:50Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T13:56:50Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T13:56:48Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: library/mariadb:e2e
    lastState: {}
    name: client
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T13:56:49Z'
    volumeMounts:
    - mountPath: /pods
      name: pods
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.28
  qosClass: BestEffort
  startTime: '2027-01-08T13:56:48Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: haproxy
    percona.com/configuration-hash: d41d8cd98f00b204e9800998ecf8427e
  creationTimestamp: '2027-01-08T14:49:53Z'
  generateName: orders-haproxy-
  generation: 1
  labels:
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    apps.kubernetes.io/pod-index: '0'
    controller-revision-hash: orders-haproxy-bb85cc646
    statefulset.kubernetes.io/pod-name: orders-haproxy-0
  name: orders-haproxy-0
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders-haproxy
    uid: 1dda8990-0f41-4f1b-a4d7-b128832d008f
  resourceVersion: '15328'
  uid: 82b54ef1-361a-4789-9c52-66df4c0bd052
spec:
  containers:
  - args:
    - haproxy
    command:
    - /opt/percona/haproxy-entrypoint.sh
    env:
    - name: PXC_SERVICE
      value: orders-pxc
    - name: LIVENESS_CHECK_TIMEOUT
      value: '5'
    - name: READINESS_CHECK_TIMEOUT
      value: '1'
    envFrom:
    - secretRef:
        name: orders-env-vars-haproxy
        optional: true
    image: percona/proxysql2:2.7.3
    imagePullPolicy: IfNotPresent
    livenessProbe:
      exec:
        command:
        - /opt/percona/haproxy_liveness_check.sh
      failureThreshold: 4
      initialDelaySeconds: 60
      periodSeconds: 30
      successThreshold: 1
      timeoutSeconds: 5
    name: haproxy
    ports:
    - containerPort: 3306
      name: mysql
      protocol: TCP
    - containerPort: 3307
      name: mysql-replicas
      protocol: TCP
    - containerPort: 3309
      name: proxy-protocol
      protocol: TCP
    - containerPort: 33062
      name: mysql-admin
      protocol: TCP
    - containerPort: 33060
      name: mysqlx
      protocol: TCP
    - containerPort: 8404
      name: stats
      protocol: TCP
    readinessProbe:
      exec:
        command:
        - /opt/percona/haproxy_readiness_check.sh
      failureThreshold: 3
      initialDelaySeconds: 2
      periodSeconds: 5
      successThreshold: 1
      timeoutSeconds: 1
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /etc/haproxy-custom/
      name: haproxy-custom
    - mountPath: /etc/haproxy/pxc
      name: haproxy-auto
    - mountPath: /opt/percona
      name: bin
    - mountPath: /etc/mysql/mysql-users-secret
      name: mysql-users-secret-file
    - mountPath: /etc/mysql/haproxy-env-secret
      name: orders-env-vars-haproxy
  - args:
    - /opt/percona/peer-list
    - -on-change=/opt/percona/haproxy_add_pxc_nodes.sh
    - -service=$(PXC_SERVICE)
    - -protocol=$(PEER_LIST_SRV_PROTOCOL)
    command:
    - /opt/percona/haproxy-entrypoint.sh
    env:
    - name: PXC_SERVICE
      value: orders-pxc
    - name: REPLICAS_SVC_ONLY_READERS
      value: 'false'
    - name: HA_SERVER_OPTIONS
      value: resolvers kubernetes check inter 10000 rise 1 fall 2 weight 1 on-marked-down shutdown-sessions
    envFrom:
    - secretRef:
        name: orders-env-vars-haproxy
        optional: true
    image: percona/proxysql2:2.7.3
    imagePullPolicy: IfNotPresent
    name: pxc-monit
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /etc/haproxy-custom/
      name: haproxy-custom
    - mountPath: /etc/haproxy/pxc
      name: haproxy-auto
    - mountPath: /etc/mysql/mysql-users-secret
      name: mysql-users-secret-file
    - mountPath: /etc/mysql/haproxy-env-secret
      name: orders-env-vars-haproxy
    - mountPath: /opt/percona
      name: bin
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: orders-haproxy-0
  initContainers:
  - command:
    - /pxc-init-entrypoint.sh
    image: percona/proxysql2:2.7.3
    imagePullPolicy: IfNotPresent
    name: pxc-init
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/lib/mysql
      name: bin
  - command:
    - /haproxy-init-entrypoint.sh
    image: percona/proxysql2:2.7.3
    imagePullPolicy: IfNotPresent
    name: haproxy-init
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  subdomain: orders-haproxy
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
  - configMap:
      defaultMode: 420
      name: orders-haproxy
      optional: true
    name: haproxy-custom
  - emptyDir: {}
    name: haproxy-auto
  - name: mysql-users-secret-file
    secret:
      defaultMode: 420
      optional: false
      secretName: internal-orders
  - name: orders-env-vars-haproxy
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-env-vars-haproxy
  - emptyDir: {}
    name: bin
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:49:55Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:49:57Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:50:59Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:50:59Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:49:53Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: percona/proxysql2:2.7.3
    lastState: {}
    name: haproxy
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T14:49:57Z'
    volumeMounts:
    - mountPath: /etc/haproxy-custom/
      name: haproxy-custom
    - mountPath: /etc/haproxy/pxc
      name: haproxy-auto
    - mountPath: /opt/percona
      name: bin
    - mountPath: /etc/mysql/mysql-users-secret
      name: mysql-users-secret-file
    - mountPath: /etc/mysql/haproxy-env-secret
      name: orders-env-vars-haproxy
  - image: percona/proxysql2:2.7.3
    lastState: {}
    name: pxc-monit
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T14:49:57Z'
    volumeMounts:
    - mountPath: /etc/haproxy-custom/
      name: haproxy-custom
    - mountPath: /etc/haproxy/pxc
      name: haproxy-auto
    - mountPath: /etc/mysql/mysql-users-secret
      name: mysql-users-secret-file
    - mountPath: /etc/mysql/haproxy-env-secret
      name: orders-env-vars-haproxy
    - mountPath: /opt/percona
      name: bin
  hostIP: 10.244.0.1
  initContainerStatuses:
  - image: percona/proxysql2:2.7.3
    lastState: {}
    name: pxc-init
    ready: true
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:49:55Z'
        reason: Completed
        startedAt: '2027-01-08T14:49:55Z'
    volumeMounts:
    - mountPath: /var/lib/mysql
      name: bin
  - image: percona/proxysql2:2.7.3
    lastState: {}
    name: haproxy-init
    ready: true
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:49:56Z'
        reason: Completed
        startedAt: '2027-01-08T14:49:56Z'
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.80
  qosClass: Burstable
  startTime: '2027-01-08T14:49:53Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: haproxy
    percona.com/configuration-hash: d41d8cd98f00b204e9800998ecf8427e
  creationTimestamp: '2027-01-08T14:50:59Z'
  generateName: orders-haproxy-
  generation: 1
  labels:
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    apps.kubernetes.io/pod-index: '1'
    controller-revision-hash: orders-haproxy-bb85cc646
    statefulset.kubernetes.io/pod-name: orders-haproxy-1
  name: orders-haproxy-1
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders-haproxy
    uid: 1dda8990-0f41-4f1b-a4d7-b128832d008f
  resourceVersion: '15383'
  uid: 50ef5f30-6088-47e2-bc1c-3be5c0bf7bb9
spec:
  containers:
  - args:
    - haproxy
    command:
    - /opt/percona/haproxy-entrypoint.sh
    env:
    - name: PXC_SERVICE
      value: orders-pxc
    - name: LIVENESS_CHECK_TIMEOUT
      value: '5'
    - name: READINESS_CHECK_TIMEOUT
      value: '1'
    envFrom:
    - secretRef:
        name: orders-env-vars-haproxy
        optional: true
    image: percona/proxysql2:2.7.3
    imagePullPolicy: IfNotPresent
    livenessProbe:
      exec:
        command:
        - /opt/percona/haproxy_liveness_check.sh
      failureThreshold: 4
      initialDelaySeconds: 60
      periodSeconds: 30
      successThreshold: 1
      timeoutSeconds: 5
    name: haproxy
    ports:
    - containerPort: 3306
      name: mysql
      protocol: TCP
    - containerPort: 3307
      name: mysql-replicas
      protocol: TCP
    - containerPort: 3309
      name: proxy-protocol
      protocol: TCP
    - containerPort: 33062
      name: mysql-admin
      protocol: TCP
    - containerPort: 33060
      name: mysqlx
      protocol: TCP
    - containerPort: 8404
      name: stats
      protocol: TCP
    readinessProbe:
      exec:
        command:
        - /opt/percona/haproxy_readiness_check.sh
      failureThreshold: 3
      initialDelaySeconds: 2
      periodSeconds: 5
      successThreshold: 1
      timeoutSeconds: 1
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /etc/haproxy-custom/
      name: haproxy-custom
    - mountPath: /etc/haproxy/pxc
      name: haproxy-auto
    - mountPath: /opt/percona
      name: bin
    - mountPath: /etc/mysql/mysql-users-secret
      name: mysql-users-secret-file
    - mountPath: /etc/mysql/haproxy-env-secret
      name: orders-env-vars-haproxy
  - args:
    - /opt/percona/peer-list
    - -on-change=/opt/percona/haproxy_add_pxc_nodes.sh
    - -service=$(PXC_SERVICE)
    - -protocol=$(PEER_LIST_SRV_PROTOCOL)
    command:
    - /opt/percona/haproxy-entrypoint.sh
    env:
    - name: PXC_SERVICE
      value: orders-pxc
    - name: REPLICAS_SVC_ONLY_READERS
      value: 'false'
    - name: HA_SERVER_OPTIONS
      value: resolvers kubernetes check inter 10000 rise 1 fall 2 weight 1 on-marked-down shutdown-sessions
    envFrom:
    - secretRef:
        name: orders-env-vars-haproxy
        optional: true
    image: percona/proxysql2:2.7.3
    imagePullPolicy: IfNotPresent
    name: pxc-monit
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /etc/haproxy-custom/
      name: haproxy-custom
    - mountPath: /etc/haproxy/pxc
      name: haproxy-auto
    - mountPath: /etc/mysql/mysql-users-secret
      name: mysql-users-secret-file
    - mountPath: /etc/mysql/haproxy-env-secret
      name: orders-env-vars-haproxy
    - mountPath: /opt/percona
      name: bin
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: orders-haproxy-1
  initContainers:
  - command:
    - /pxc-init-entrypoint.sh
    image: percona/proxysql2:2.7.3
    imagePullPolicy: IfNotPresent
    name: pxc-init
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/lib/mysql
      name: bin
  - command:
    - /haproxy-init-entrypoint.sh
    image: percona/proxysql2:2.7.3
    imagePullPolicy: IfNotPresent
    name: haproxy-init
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  subdomain: orders-haproxy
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
  - configMap:
      defaultMode: 420
      name: orders-haproxy
      optional: true
    name: haproxy-custom
  - emptyDir: {}
    name: haproxy-auto
  - name: mysql-users-secret-file
    secret:
      defaultMode: 420
      optional: false
      secretName: internal-orders
  - name: orders-env-vars-haproxy
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-env-vars-haproxy
  - emptyDir: {}
    name: bin
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:51:01Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:51:03Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:51:05Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:51:05Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:50:59Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: percona/proxysql2:2.7.3
    lastState: {}
    name: haproxy
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T14:51:03Z'
    volumeMounts:
    - mountPath: /etc/haproxy-custom/
      name: haproxy-custom
    - mountPath: /etc/haproxy/pxc
      name: haproxy-auto
    - mountPath: /opt/percona
      name: bin
    - mountPath: /etc/mysql/mysql-users-secret
      name: mysql-users-secret-file
    - mountPath: /etc/mysql/haproxy-env-secret
      name: orders-env-vars-haproxy
  - image: percona/proxysql2:2.7.3
    lastState: {}
    name: pxc-monit
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T14:51:03Z'
    volumeMounts:
    - mountPath: /etc/haproxy-custom/
      name: haproxy-custom
    - mountPath: /etc/haproxy/pxc
      name: haproxy-auto
    - mountPath: /etc/mysql/mysql-users-secret
      name: mysql-users-secret-file
    - mountPath: /etc/mysql/haproxy-env-secret
      name: orders-env-vars-haproxy
    - mountPath: /opt/percona
      name: bin
  hostIP: 10.244.0.1
  initContainerStatuses:
  - image: percona/proxysql2:2.7.3
    lastState: {}
    name: pxc-init
    ready: true
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:51:01Z'
        reason: Completed
        startedAt: '2027-01-08T14:51:00Z'
    volumeMounts:
    - mountPath: /var/lib/mysql
      name: bin
  - image: percona/proxysql2:2.7.3
    lastState: {}
    name: haproxy-init
    ready: true
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:51:02Z'
        reason: Completed
        startedAt: '2027-01-08T14:51:02Z'
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.83
  qosClass: Burstable
  startTime: '2027-01-08T14:50:59Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: pxc
    percona.com/configuration-hash: d41d8cd98f00b204e9800998ecf8427e
    percona.com/ssl-hash: f66b1b096edf625f42c763ec2cfe9d48
    percona.com/ssl-internal-hash: fa96eb8cd901ad2c666c5f273ab1e3c2
  creationTimestamp: '2027-01-08T14:49:53Z'
  generateName: orders-pxc-
  generation: 1
  labels:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    apps.kubernetes.io/pod-index: '0'
    controller-revision-hash: orders-pxc-5985fdc58c
    statefulset.kubernetes.io/pod-name: orders-pxc-0
  name: orders-pxc-0
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders-pxc
    uid: dba32186-3743-41e1-ad46-d52df5e15edb
  resourceVersion: '15131'
  uid: 8fb6ad43-c150-47dd-86a7-e04c2e587924
spec:
  containers:
  - args:
    - mysqld
    command:
    - /var/lib/mysql/pxc-entrypoint.sh
    env:
    - name: PXC_SERVICE
      value: orders-pxc-unready
    - name: MONITOR_HOST
      value: '%'
    - name: MYSQL_ROOT_PASSWORD
      valueFrom:
        secretKeyRef:
          key: root
          name: internal-orders
    - name: XTRABACKUP_PASSWORD
      valueFrom:
        secretKeyRef:
          key: xtrabackup
          name: internal-orders
    - name: MONITOR_PASSWORD
      valueFrom:
        secretKeyRef:
          key: monitor
          name: internal-orders
    - name: CLUSTER_HASH
      value: '4693630'
    - name: OPERATOR_ADMIN_PASSWORD
      valueFrom:
        secretKeyRef:
          key: operator
          name: internal-orders
    - name: LIVENESS_CHECK_TIMEOUT
      value: '5'
    - name: READINESS_CHECK_TIMEOUT
      value: '15'
    - name: DEFAULT_AUTHENTICATION_PLUGIN
      value: caching_sha2_password
    - name: MYSQL_NOTIFY_SOCKET
      value: /var/lib/mysql/notify.sock
    - name: MYSQL_STATE_FILE
      value: /var/lib/mysql/mysql.state
    envFrom:
    - secretRef:
        name: orders-env-vars-pxc
        optional: true
    image: percona/percona-xtradb-cluster:8.0.42-33.1
    imagePullPolicy: IfNotPresent
    livenessProbe:
      exec:
        command:
        - /var/lib/mysql/liveness-check.sh
      failureThreshold: 3
      initialDelaySeconds: 300
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    name: pxc
    ports:
    - containerPort: 3306
      name: mysql
      protocol: TCP
    - containerPort: 4444
      name: sst
      protocol: TCP
    - containerPort: 4567
      name: write-set
      protocol: TCP
    - containerPort: 4568
      name: ist
      protocol: TCP
    - containerPort: 33062
      name: mysql-admin
      protocol: TCP
    - containerPort: 33060
      name: mysqlx
      protocol: TCP
    readinessProbe:
      exec:
        command:
        - /var/lib/mysql/readiness-check.sh
      failureThreshold: 5
      initialDelaySeconds: 15
      periodSeconds: 3
      successThreshold: 1
      timeoutSeconds: 15
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/lib/mysql
      name: datadir
    - mountPath: /etc/percona-xtradb-cluster.conf.d
      name: config
    - mountPath: /tmp
      name: tmp
    - mountPath: /etc/mysql/ssl
      name: ssl
    - mountPath: /etc/mysql/ssl-internal
      name: ssl-internal
    - mountPath: /etc/mysql/mysql-users-secret
      name: mysql-users-secret-file
    - mountPath: /etc/my.cnf.d
      name: auto-config
    - mountPath: /etc/mysql/vault-keyring-secret
      name: vault-keyring-secret
    - mountPath: /etc/mysql/init-file
      name: mysql-init-file
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: orders-pxc-0
  initContainers:
  - command:
    - /pxc-init-entrypoint.sh
    image: percona/proxysql2:2.7.3
    imagePullPolicy: IfNotPresent
    name: pxc-init
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/lib/mysql
      name: datadir
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext:
    fsGroup: 1001
    supplementalGroups:
    - 1001
  serviceAccount: default
  serviceAccountName: default
  subdomain: orders-pxc
  terminationGracePeriodSeconds: 600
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
  - name: datadir
    persistentVolumeClaim:
      claimName: datadir-orders-pxc-0
  - emptyDir: {}
    name: tmp
  - configMap:
      defaultMode: 420
      name: orders-pxc
      optional: true
    name: config
  - name: ssl-internal
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-ssl-internal
  - name: ssl
    secret:
      defaultMode: 420
      optional: false
      secretName: orders-ssl
  - configMap:
      defaultMode: 420
      name: auto-orders-pxc
      optional: true
    name: auto-config
  - name: vault-keyring-secret
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-vault
  - name: mysql-users-secret-file
    secret:
      defaultMode: 420
      optional: false
      secretName: internal-orders
  - name: mysql-init-file
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-mysql-init
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:49:55Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:49:56Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:50:13Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:50:13Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:49:53Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: library/mariadb:e2e
    lastState: {}
    name: pxc
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T14:49:56Z'
    volumeMounts:
    - mountPath: /var/lib/mysql
      name: datadir
    - mountPath: /etc/percona-xtradb-cluster.conf.d
      name: config
    - mountPath: /tmp
      name: tmp
    - mountPath: /etc/mysql/ssl
      name: ssl
    - mountPath: /etc/mysql/ssl-internal
      name: ssl-internal
    - mountPath: /etc/mysql/mysql-users-secret
      name: mysql-users-secret-file
    - mountPath: /etc/my.cnf.d
      name: auto-config
    - mountPath: /etc/mysql/vault-keyring-secret
      name: vault-keyring-secret
    - mountPath: /etc/mysql/init-file
      name: mysql-init-file
  hostIP: 10.244.0.1
  initContainerStatuses:
  - image: percona/proxysql2:2.7.3
    lastState: {}
    name: pxc-init
    ready: true
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:49:55Z'
        reason: Completed
        startedAt: '2027-01-08T14:49:54Z'
    volumeMounts:
    - mountPath: /var/lib/mysql
      name: datadir
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.79
  qosClass: Burstable
  startTime: '2027-01-08T14:49:53Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: pxc
    percona.com/configuration-hash: d41d8cd98f00b204e9800998ecf8427e
    percona.com/ssl-hash: f66b1b096edf625f42c763ec2cfe9d48
    percona.com/ssl-internal-hash: fa96eb8cd901ad2c666c5f273ab1e3c2
  creationTimestamp: '2027-01-08T14:52:45Z'
  generateName: orders-pxc-
  generation: 1
  labels:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    apps.kubernetes.io/pod-index: '1'
    controller-revision-hash: orders-pxc-5985fdc58c
    statefulset.kubernetes.io/pod-name: orders-pxc-1
  name: orders-pxc-1
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders-pxc
    uid: dba32186-3743-41e1-ad46-d52df5e15edb
  resourceVersion: '15823'
  uid: 9f354fa3-93a9-4c16-a46a-689244a1e909
spec:
  containers:
  - args:
    - mysqld
    command:
    - /var/lib/mysql/pxc-entrypoint.sh
    env:
    - name: PXC_SERVICE
      value: orders-pxc-unready
    - name: MONITOR_HOST
      value: '%'
    - name: MYSQL_ROOT_PASSWORD
      valueFrom:
        secretKeyRef:
          key: root
          name: internal-orders
    - name: XTRABACKUP_PASSWORD
      valueFrom:
        secretKeyRef:
          key: xtrabackup
          name: internal-orders
    - name: MONITOR_PASSWORD
      valueFrom:
        secretKeyRef:
          key: monitor
          name: internal-orders
    - name: CLUSTER_HASH
      value: '4693630'
    - name: OPERATOR_ADMIN_PASSWORD
      valueFrom:
        secretKeyRef:
          key: operator
          name: internal-orders
    - name: LIVENESS_CHECK_TIMEOUT
      value: '5'
    - name: READINESS_CHECK_TIMEOUT
      value: '15'
    - name: DEFAULT_AUTHENTICATION_PLUGIN
      value: caching_sha2_password
    - name: MYSQL_NOTIFY_SOCKET
      value: /var/lib/mysql/notify.sock
    - name: MYSQL_STATE_FILE
      value: /var/lib/mysql/mysql.state
    envFrom:
    - secretRef:
        name: orders-env-vars-pxc
        optional: true
    image: percona/percona-xtradb-cluster:8.0.42-33.1
    imagePullPolicy: IfNotPresent
    livenessProbe:
      exec:
        command:
        - /var/lib/mysql/liveness-check.sh
      failureThreshold: 3
      initialDelaySeconds: 300
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    name: pxc
    ports:
    - containerPort: 3306
      name: mysql
      protocol: TCP
    - containerPort: 4444
      name: sst
      protocol: TCP
    - containerPort: 4567
      name: write-set
      protocol: TCP
    - containerPort: 4568
      name: ist
      protocol: TCP
    - containerPort: 33062
      name: mysql-admin
      protocol: TCP
    - containerPort: 33060
      name: mysqlx
      protocol: TCP
    readinessProbe:
      exec:
        command:
        - /var/lib/mysql/readiness-check.sh
      failureThreshold: 5
      initialDelaySeconds: 15
      periodSeconds: 3
      successThreshold: 1
      timeoutSeconds: 15
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/lib/mysql
      name: datadir
    - mountPath: /etc/percona-xtradb-cluster.conf.d
      name: config
    - mountPath: /tmp
      name: tmp
    - mountPath: /etc/mysql/ssl
      name: ssl
    - mountPath: /etc/mysql/ssl-internal
      name: ssl-internal
    - mountPath: /etc/mysql/mysql-users-secret
      name: mysql-users-secret-file
    - mountPath: /etc/my.cnf.d
      name: auto-config
    - mountPath: /etc/mysql/vault-keyring-secret
      name: vault-keyring-secret
    - mountPath: /etc/mysql/init-file
      name: mysql-init-file
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: orders-pxc-1
  initContainers:
  - command:
    - /pxc-init-entrypoint.sh
    image: percona/proxysql2:2.7.3
    imagePullPolicy: IfNotPresent
    name: pxc-init
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/lib/mysql
      name: datadir
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext:
    fsGroup: 1001
    supplementalGroups:
    - 1001
  serviceAccount: default
  serviceAccountName: default
  subdomain: orders-pxc
  terminationGracePeriodSeconds: 600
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
  - name: datadir
    persistentVolumeClaim:
      claimName: datadir-orders-pxc-1
  - emptyDir: {}
    name: tmp
  - configMap:
      defaultMode: 420
      name: orders-pxc
      optional: true
    name: config
  - name: ssl-internal
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-ssl-internal
  - name: ssl
    secret:
      defaultMode: 420
      optional: false
      secretName: orders-ssl
  - configMap:
      defaultMode: 420
      name: auto-orders-pxc
      optional: true
    name: auto-config
  - name: vault-keyring-secret
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-vault
  - name: mysql-users-secret-file
    secret:
      defaultMode: 420
      optional: false
      secretName: internal-orders
  - name: mysql-init-file
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-mysql-init
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:52:45Z'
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
    kubectl.kubernetes.io/default-container: pxc
    percona.com/configuration-hash: d41d8cd98f00b204e9800998ecf8427e
    percona.com/ssl-hash: f66b1b096edf625f42c763ec2cfe9d48
    percona.com/ssl-internal-hash: fa96eb8cd901ad2c666c5f273ab1e3c2
  creationTimestamp: '2027-01-08T14:50:33Z'
  generateName: orders-pxc-
  generation: 1
  labels:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    apps.kubernetes.io/pod-index: '2'
    controller-revision-hash: orders-pxc-5985fdc58c
    statefulset.kubernetes.io/pod-name: orders-pxc-2
  name: orders-pxc-2
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders-pxc
    uid: dba32186-3743-41e1-ad46-d52df5e15edb
  resourceVersion: '15307'
  uid: 11e69d57-996e-43b0-adac-fd9870fef034
spec:
  containers:
  - args:
    - mysqld
    command:
    - /var/lib/mysql/pxc-entrypoint.sh
    env:
    - name: PXC_SERVICE
      value: orders-pxc-unready
    - name: MONITOR_HOST
      value: '%'
    - name: MYSQL_ROOT_PASSWORD
      valueFrom:
        secretKeyRef:
          key: root
          name: internal-orders
    - name: XTRABACKUP_PASSWORD
      valueFrom:
        secretKeyRef:
          key: xtrabackup
          name: internal-orders
    - name: MONITOR_PASSWORD
      valueFrom:
        secretKeyRef:
          key: monitor
          name: internal-orders
    - name: CLUSTER_HASH
      value: '4693630'
    - name: OPERATOR_ADMIN_PASSWORD
      valueFrom:
        secretKeyRef:
          key: operator
          name: internal-orders
    - name: LIVENESS_CHECK_TIMEOUT
      value: '5'
    - name: READINESS_CHECK_TIMEOUT
      value: '15'
    - name: DEFAULT_AUTHENTICATION_PLUGIN
      value: caching_sha2_password
    - name: MYSQL_NOTIFY_SOCKET
      value: /var/lib/mysql/notify.sock
    - name: MYSQL_STATE_FILE
      value: /var/lib/mysql/mysql.state
    envFrom:
    - secretRef:
        name: orders-env-vars-pxc
        optional: true
    image: percona/percona-xtradb-cluster:8.0.42-33.1
    imagePullPolicy: IfNotPresent
    livenessProbe:
      exec:
        command:
        - /var/lib/mysql/liveness-check.sh
      failureThreshold: 3
      initialDelaySeconds: 300
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    name: pxc
    ports:
    - containerPort: 3306
      name: mysql
      protocol: TCP
    - containerPort: 4444
      name: sst
      protocol: TCP
    - containerPort: 4567
      name: write-set
      protocol: TCP
    - containerPort: 4568
      name: ist
      protocol: TCP
    - containerPort: 33062
      name: mysql-admin
      protocol: TCP
    - containerPort: 33060
      name: mysqlx
      protocol: TCP
    readinessProbe:
      exec:
        command:
        - /var/lib/mysql/readiness-check.sh
      failureThreshold: 5
      initialDelaySeconds: 15
      periodSeconds: 3
      successThreshold: 1
      timeoutSeconds: 15
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/lib/mysql
      name: datadir
    - mountPath: /etc/percona-xtradb-cluster.conf.d
      name: config
    - mountPath: /tmp
      name: tmp
    - mountPath: /etc/mysql/ssl
      name: ssl
    - mountPath: /etc/mysql/ssl-internal
      name: ssl-internal
    - mountPath: /etc/mysql/mysql-users-secret
      name: mysql-users-secret-file
    - mountPath: /etc/my.cnf.d
      name: auto-config
    - mountPath: /etc/mysql/vault-keyring-secret
      name: vault-keyring-secret
    - mountPath: /etc/mysql/init-file
      name: mysql-init-file
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: orders-pxc-2
  initContainers:
  - command:
    - /pxc-init-entrypoint.sh
    image: percona/proxysql2:2.7.3
    imagePullPolicy: IfNotPresent
    name: pxc-init
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/lib/mysql
      name: datadir
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext:
    fsGroup: 1001
    supplementalGroups:
    - 1001
  serviceAccount: default
  serviceAccountName: default
  subdomain: orders-pxc
  terminationGracePeriodSeconds: 600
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
  - name: datadir
    persistentVolumeClaim:
      claimName: datadir-orders-pxc-2
  - emptyDir: {}
    name: tmp
  - configMap:
      defaultMode: 420
      name: orders-pxc
      optional: true
    name: config
  - name: ssl-internal
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-ssl-internal
  - name: ssl
    secret:
      defaultMode: 420
      optional: false
      secretName: orders-ssl
  - configMap:
      defaultMode: 420
      name: auto-orders-pxc
      optional: true
    name: auto-config
  - name: vault-keyring-secret
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-vault
  - name: mysql-users-secret-file
    secret:
      defaultMode: 420
      optional: false
      secretName: internal-orders
  - name: mysql-init-file
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-mysql-init
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:50:35Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:50:36Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:50:54Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:50:54Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:50:34Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: library/mariadb:e2e
    lastState: {}
    name: pxc
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T14:50:37Z'
    volumeMounts:
    - mountPath: /var/lib/mysql
      name: datadir
    - mountPath: /etc/percona-xtradb-cluster.conf.d
      name: config
    - mountPath: /tmp
      name: tmp
    - mountPath: /etc/mysql/ssl
      name: ssl
    - mountPath: /etc/mysql/ssl-internal
      name: ssl-internal
    - mountPath: /etc/mysql/mysql-users-secret
      name: mysql-users-secret-file
    - mountPath: /etc/my.cnf.d
      name: auto-config
    - mountPath: /etc/mysql/vault-keyring-secret
      name: vault-keyring-secret
    - mountPath: /etc/mysql/init-file
      name: mysql-init-file
  hostIP: 10.244.0.1
  initContainerStatuses:
  - image: percona/proxysql2:2.7.3
    lastState: {}
    name: pxc-init
    ready: true
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:50:35Z'
        reason: Completed
        startedAt: '2027-01-08T14:50:35Z'
    volumeMounts:
    - mountPath: /var/lib/mysql
      name: datadir
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.82
  qosClass: Burstable
  startTime: '2027-01-08T14:50:34Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T13:54:14Z'
  generateName: percona-operator-pxc-operator-687d764c48-
  generation: 1
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster-operator
    app.kubernetes.io/part-of: percona-xtradb-cluster-operator
    pod-template-hash: 687d764c48
  name: percona-operator-pxc-operator-687d764c48-km4mn
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: ReplicaSet
    name: percona-operator-pxc-operator-687d764c48
    uid: fc03efbe-d4ee-464d-8d5c-6b7de2d4bf0f
  resourceVersion: '1695'
  uid: b9b4bfe8-249c-4cee-b637-f2b8d6049b4c
spec:
  containers:
  - command:
    - percona-xtradb-cluster-operator
    env:
    - name: LOG_STRUCTURED
      value: 'false'
    - name: LOG_LEVEL
      value: INFO
    - name: WATCH_NAMESPACE
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.namespace
    - name: POD_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.name
    - name: OPERATOR_NAME
      value: percona-xtradb-cluster-operator
    - name: DISABLE_TELEMETRY
      value: 'true'
    - name: S3_WORKERS_LIMIT
      value: '10'
    - name: MAX_CONCURRENT_RECONCILES
      value: '1'
    - name: PXCO_FEATURE_GATES
    - name: AWS_EC2_METADATA_DISABLED
      value: 'true'
    image: percona/percona-xtradb-cluster-operator:1.20.0
    imagePullPolicy: IfNotPresent
    livenessProbe:
      failureThreshold: 3
      httpGet:
        path: /metrics
        port: metrics
        scheme: HTTP
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 1
    name: percona-xtradb-cluster-operator
    ports:
    - containerPort: 8080
      name: metrics
      protocol: TCP
    resources:
      limits:
        memory: 500Mi
      requests:
        cpu: 100m
        memory: 20Mi
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts: []
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: percona-xtradb-cluster-operator
  serviceAccountName: percona-xtradb-cluster-operator
  terminationGracePeriodSeconds: 600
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
    lastTransitionTime: '2027-01-08T13:54:16Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T13:54:14Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T13:54:16Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T13:54:16Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T13:54:14Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: percona/percona-xtradb-cluster-operator:1.20.0
    lastState: {}
    name: percona-xtradb-cluster-operator
    ready: true
    resources:
      limits:
        memory: 500Mi
      requests:
        cpu: 100m
        memory: 20Mi
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-08T13:54:15Z'
    volumeMounts: []
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.14
  qosClass: Burstable
  startTime: '2027-01-08T13:54:14Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T14:00:49Z'
  generateName: xb-cron-orders-store-20271814049-15si2-
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    percona.com/backup-job-name: xb-cron-orders-store-20271814049-15si2
    percona.com/backup-name: cron-orders-store-20271814049-15si2
    percona.com/backup-type: xtrabackup
    percona.com/cluster: orders
  name: xb-cron-orders-store-20271814049-15si2-fktjr
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: xb-cron-orders-store-20271814049-15si2
    uid: 6749f72a-9498-4bf5-b96e-163fedbfa61d
  resourceVersion: '3626'
  uid: 22c3f3dd-6e29-4676-b825-1bdc998fe863
spec:
  containers:
  - command:
    - bash
    - /opt/percona/backup/backup.sh
    env:
    - name: BACKUP_DIR
      value: /backup
    - name: PXC_SERVICE
      value: orders-pxc
    - name: PXC_PASS
      valueFrom:
        secretKeyRef:
          key: xtrabackup
          name: orders-secrets
    - name: VERIFY_TLS
      value: 'true'
    - name: ACCESS_KEY_ID
      valueFrom:
        secretKeyRef:
          key: AWS_ACCESS_KEY_ID
          name: backup-credentials
    - name: SECRET_ACCESS_KEY
      valueFrom:
        secretKeyRef:
          key: AWS_SECRET_ACCESS_KEY
          name: backup-credentials
    - name: S3_SESSION_TOKEN
      valueFrom:
        secretKeyRef:
          key: AWS_SESSION_TOKEN
          name: backup-credentials
          optional: true
    - name: DEFAULT_REGION
      value: us-east-1
    - name: ENDPOINT
      value: http://s3.s3.svc.cluster.local:8333
    - name: S3_BUCKET
      value: backups
    - name: S3_BUCKET_PATH
      value: scenario-xtradb/orders/20270108-b25602ca/full/orders-2027-01-08-14:00:49-full
    image: percona/percona-xtradb-cluster:8.0.42-33.1
    imagePullPolicy: IfNotPresent
    name: xtrabackup
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
    - mountPath: /etc/mysql/ssl
      name: ssl
    - mountPath: /etc/mysql/ssl-internal
      name: ssl-internal
    - mountPath: /etc/mysql/vault-keyring-secret
      name: vault-keyring-secret
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  initContainers:
  - command:
    - /backup-init-entrypoint.sh
    image: percona/proxysql2:2.7.3
    imagePullPolicy: IfNotPresent
    name: backup-init
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  securityContext:
    fsGroup: 1001
    supplementalGroups:
    - 1001
  serviceAccount: default
  serviceAccountName: default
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
  - emptyDir: {}
    name: bin
  - name: ssl
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-ssl
  - name: ssl-internal
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-ssl-internal
  - name: vault-keyring-secret
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-vault
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:00:54Z'
    observedGeneration: 1
    status: 'False'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:00:51Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:00:49Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:00:49Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:00:49Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: library/mariadb:e2e
    lastState: {}
    name: xtrabackup
    ready: false
    resources: {}
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:00:52Z'
        reason: Completed
        startedAt: '2027-01-08T14:00:52Z'
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
    - mountPath: /etc/mysql/ssl
      name: ssl
    - mountPath: /etc/mysql/ssl-internal
      name: ssl-internal
    - mountPath: /etc/mysql/vault-keyring-secret
      name: vault-keyring-secret
  hostIP: 10.244.0.1
  initContainerStatuses:
  - image: percona/proxysql2:2.7.3
    lastState: {}
    name: backup-init
    ready: true
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:00:50Z'
        reason: Completed
        startedAt: '2027-01-08T14:00:50Z'
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
  observedGeneration: 1
  phase: Succeeded
  podIP: 10.244.0.30
  qosClass: Burstable
  startTime: '2027-01-08T14:00:49Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T14:29:48Z'
  generateName: xb-cron-orders-store-202718141625-q6fav-
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    percona.com/backup-job-name: xb-cron-orders-store-202718141625-q6fav
    percona.com/backup-name: cron-orders-store-202718141625-q6fav
    percona.com/backup-type: xtrabackup
    percona.com/cluster: orders
  name: xb-cron-orders-store-202718141625-q6fav-g22r5
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: xb-cron-orders-store-202718141625-q6fav
    uid: 4707eece-7f9d-4621-8f43-16d8bb757969
  resourceVersion: '10804'
  uid: 16e1c29c-742d-4da2-86e9-3c3e1d31ec8f
spec:
  containers:
  - command:
    - bash
    - /opt/percona/backup/backup.sh
    env:
    - name: BACKUP_DIR
      value: /backup
    - name: PXC_SERVICE
      value: orders-pxc
    - name: PXC_PASS
      valueFrom:
        secretKeyRef:
          key: xtrabackup
          name: orders-secrets
    - name: VERIFY_TLS
      value: 'true'
    - name: ACCESS_KEY_ID
      valueFrom:
        secretKeyRef:
          key: AWS_ACCESS_KEY_ID
          name: backup-credentials
    - name: SECRET_ACCESS_KEY
      valueFrom:
        secretKeyRef:
          key: AWS_SECRET_ACCESS_KEY
          name: backup-credentials
    - name: S3_SESSION_TOKEN
      valueFrom:
        secretKeyRef:
          key: AWS_SESSION_TOKEN
          name: backup-credentials
          optional: true
    - name: DEFAULT_REGION
      value: us-east-1
    - name: ENDPOINT
      value: http://s3.s3.svc.cluster.local:8333
    - name: S3_BUCKET
      value: backups
    - name: S3_BUCKET_PATH
      value: scenario-xtradb/orders/20270108-b25602ca/full/orders-2027-01-08-14:16:25-full
    image: percona/percona-xtradb-cluster:8.0.42-33.1
    imagePullPolicy: IfNotPresent
    name: xtrabackup
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
    - mountPath: /etc/mysql/ssl
      name: ssl
    - mountPath: /etc/mysql/ssl-internal
      name: ssl-internal
    - mountPath: /etc/mysql/vault-keyring-secret
      name: vault-keyring-secret
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  initContainers:
  - command:
    - /backup-init-entrypoint.sh
    image: percona/proxysql2:2.7.3
    imagePullPolicy: IfNotPresent
    name: backup-init
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  securityContext:
    fsGroup: 1001
    supplementalGroups:
    - 1001
  serviceAccount: default
  serviceAccountName: default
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
  - emptyDir: {}
    name: bin
  - name: ssl
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-ssl
  - name: ssl-internal
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-ssl-internal
  - name: vault-keyring-secret
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-vault
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:29:54Z'
    observedGeneration: 1
    status: 'False'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:29:50Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:29:52Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:29:52Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:29:48Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: library/mariadb:e2e
    lastState: {}
    name: xtrabackup
    ready: false
    resources: {}
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:29:52Z'
        reason: Completed
        startedAt: '2027-01-08T14:29:51Z'
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
    - mountPath: /etc/mysql/ssl
      name: ssl
    - mountPath: /etc/mysql/ssl-internal
      name: ssl-internal
    - mountPath: /etc/mysql/vault-keyring-secret
      name: vault-keyring-secret
  hostIP: 10.244.0.1
  initContainerStatuses:
  - image: percona/proxysql2:2.7.3
    lastState: {}
    name: backup-init
    ready: true
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:29:50Z'
        reason: Completed
        startedAt: '2027-01-08T14:29:50Z'
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
  observedGeneration: 1
  phase: Succeeded
  podIP: 10.244.0.63
  qosClass: Burstable
  startTime: '2027-01-08T14:29:48Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T14:32:23Z'
  generateName: xb-cron-orders-store-202718143223-q6fav-
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    percona.com/backup-job-name: xb-cron-orders-store-202718143223-q6fav
    percona.com/backup-name: cron-orders-store-202718143223-q6fav
    percona.com/backup-type: xtrabackup
    percona.com/cluster: orders
  name: xb-cron-orders-store-202718143223-q6fav-pflcm
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: xb-cron-orders-store-202718143223-q6fav
    uid: 8d6515f8-bb3b-494b-80c7-0944a69a96bf
  resourceVersion: '11684'
  uid: 52602272-9446-4f5a-a38d-b66326eaf533
spec:
  containers:
  - command:
    - bash
    - /opt/percona/backup/backup.sh
    env:
    - name: BACKUP_DIR
      value: /backup
    - name: PXC_SERVICE
      value: orders-pxc
    - name: PXC_PASS
      valueFrom:
        secretKeyRef:
          key: xtrabackup
          name: orders-secrets
    - name: VERIFY_TLS
      value: 'true'
    - name: ACCESS_KEY_ID
      valueFrom:
        secretKeyRef:
          key: AWS_ACCESS_KEY_ID
          name: backup-credentials
    - name: SECRET_ACCESS_KEY
      valueFrom:
        secretKeyRef:
          key: AWS_SECRET_ACCESS_KEY
          name: backup-credentials
    - name: S3_SESSION_TOKEN
      valueFrom:
        secretKeyRef:
          key: AWS_SESSION_TOKEN
          name: backup-credentials
          optional: true
    - name: DEFAULT_REGION
      value: us-east-1
    - name: ENDPOINT
      value: http://s3.s3.svc.cluster.local:8333
    - name: S3_BUCKET
      value: backups
    - name: S3_BUCKET_PATH
      value: scenario-xtradb/orders/20270108-b25602ca/full/orders-2027-01-08-14:32:23-full
    image: percona/percona-xtradb-cluster:8.0.42-33.1
    imagePullPolicy: IfNotPresent
    name: xtrabackup
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
    - mountPath: /etc/mysql/ssl
      name: ssl
    - mountPath: /etc/mysql/ssl-internal
      name: ssl-internal
    - mountPath: /etc/mysql/vault-keyring-secret
      name: vault-keyring-secret
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  initContainers:
  - command:
    - /backup-init-entrypoint.sh
    image: percona/proxysql2:2.7.3
    imagePullPolicy: IfNotPresent
    name: backup-init
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  securityContext:
    fsGroup: 1001
    supplementalGroups:
    - 1001
  serviceAccount: default
  serviceAccountName: default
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
  - emptyDir: {}
    name: bin
  - name: ssl
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-ssl
  - name: ssl-internal
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-ssl-internal
  - name: vault-keyring-secret
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-vault
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:32:31Z'
    observedGeneration: 1
    status: 'False'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:32:27Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:32:29Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:32:29Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:32:23Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: library/mariadb:e2e
    lastState: {}
    name: xtrabackup
    ready: false
    resources: {}
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:32:29Z'
        reason: Completed
        startedAt: '2027-01-08T14:32:28Z'
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
    - mountPath: /etc/mysql/ssl
      name: ssl
    - mountPath: /etc/mysql/ssl-internal
      name: ssl-internal
    - mountPath: /etc/mysql/vault-keyring-secret
      name: vault-keyring-secret
  hostIP: 10.244.0.1
  initContainerStatuses:
  - image: percona/proxysql2:2.7.3
    lastState: {}
    name: backup-init
    ready: true
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:32:26Z'
        reason: Completed
        startedAt: '2027-01-08T14:32:26Z'
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
  observedGeneration: 1
  phase: Succeeded
  podIP: 10.244.0.65
  qosClass: Burstable
  startTime: '2027-01-08T14:32:24Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T14:33:23Z'
  generateName: xb-cron-orders-store-202718143323-q6fav-
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    percona.com/backup-job-name: xb-cron-orders-store-202718143323-q6fav
    percona.com/backup-name: cron-orders-store-202718143323-q6fav
    percona.com/backup-type: xtrabackup
    percona.com/cluster: orders
  name: xb-cron-orders-store-202718143323-q6fav-nqktr
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: xb-cron-orders-store-202718143323-q6fav
    uid: 61562f28-ea73-472d-8141-372315eb3455
  resourceVersion: '11863'
  uid: 438f3585-9a5a-44b9-bd5e-d99d4fe59bbc
spec:
  containers:
  - command:
    - bash
    - /opt/percona/backup/backup.sh
    env:
    - name: BACKUP_DIR
      value: /backup
    - name: PXC_SERVICE
      value: orders-pxc
    - name: PXC_PASS
      valueFrom:
        secretKeyRef:
          key: xtrabackup
          name: orders-secrets
    - name: VERIFY_TLS
      value: 'true'
    - name: ACCESS_KEY_ID
      valueFrom:
        secretKeyRef:
          key: AWS_ACCESS_KEY_ID
          name: backup-credentials
    - name: SECRET_ACCESS_KEY
      valueFrom:
        secretKeyRef:
          key: AWS_SECRET_ACCESS_KEY
          name: backup-credentials
    - name: S3_SESSION_TOKEN
      valueFrom:
        secretKeyRef:
          key: AWS_SESSION_TOKEN
          name: backup-credentials
          optional: true
    - name: DEFAULT_REGION
      value: us-east-1
    - name: ENDPOINT
      value: http://s3.s3.svc.cluster.local:8333
    - name: S3_BUCKET
      value: backups
    - name: S3_BUCKET_PATH
      value: scenario-xtradb/orders/20270108-b25602ca/full/orders-2027-01-08-14:33:23-full
    image: percona/percona-xtradb-cluster:8.0.42-33.1
    imagePullPolicy: IfNotPresent
    name: xtrabackup
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
    - mountPath: /etc/mysql/ssl
      name: ssl
    - mountPath: /etc/mysql/ssl-internal
      name: ssl-internal
    - mountPath: /etc/mysql/vault-keyring-secret
      name: vault-keyring-secret
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  initContainers:
  - command:
    - /backup-init-entrypoint.sh
    image: percona/proxysql2:2.7.3
    imagePullPolicy: IfNotPresent
    name: backup-init
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  securityContext:
    fsGroup: 1001
    supplementalGroups:
    - 1001
  serviceAccount: default
  serviceAccountName: default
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
  - emptyDir: {}
    name: bin
  - name: ssl
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-ssl
  - name: ssl-internal
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-ssl-internal
  - name: vault-keyring-secret
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-vault
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:33:32Z'
    observedGeneration: 1
    status: 'False'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:33:26Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:33:30Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:33:30Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:33:23Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: library/mariadb:e2e
    lastState: {}
    name: xtrabackup
    ready: false
    resources: {}
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:33:29Z'
        reason: Completed
        startedAt: '2027-01-08T14:33:27Z'
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
    - mountPath: /etc/mysql/ssl
      name: ssl
    - mountPath: /etc/mysql/ssl-internal
      name: ssl-internal
    - mountPath: /etc/mysql/vault-keyring-secret
      name: vault-keyring-secret
  hostIP: 10.244.0.1
  initContainerStatuses:
  - image: percona/proxysql2:2.7.3
    lastState: {}
    name: backup-init
    ready: true
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:33:26Z'
        reason: Completed
        startedAt: '2027-01-08T14:33:26Z'
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
  observedGeneration: 1
  phase: Succeeded
  podIP: 10.244.0.66
  qosClass: Burstable
  startTime: '2027-01-08T14:33:23Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T14:35:23Z'
  generateName: xb-cron-orders-store-202718143523-q6fav-
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    percona.com/backup-job-name: xb-cron-orders-store-202718143523-q6fav
    percona.com/backup-name: cron-orders-store-202718143523-q6fav
    percona.com/backup-type: xtrabackup
    percona.com/cluster: orders
  name: xb-cron-orders-store-202718143523-q6fav-db4nj
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: xb-cron-orders-store-202718143523-q6fav
    uid: 8de68d18-41c4-4001-b1b7-c11838836072
  resourceVersion: '12382'
  uid: 185683ed-f3f0-4828-bfef-efdbea916992
spec:
  containers:
  - command:
    - bash
    - /opt/percona/backup/backup.sh
    env:
    - name: BACKUP_DIR
      value: /backup
    - name: PXC_SERVICE
      value: orders-pxc
    - name: PXC_PASS
      valueFrom:
        secretKeyRef:
          key: xtrabackup
          name: orders-secrets
    - name: VERIFY_TLS
      value: 'true'
    - name: ACCESS_KEY_ID
      valueFrom:
        secretKeyRef:
          key: AWS_ACCESS_KEY_ID
          name: backup-credentials
    - name: SECRET_ACCESS_KEY
      valueFrom:
        secretKeyRef:
          key: AWS_SECRET_ACCESS_KEY
          name: backup-credentials
    - name: S3_SESSION_TOKEN
      valueFrom:
        secretKeyRef:
          key: AWS_SESSION_TOKEN
          name: backup-credentials
          optional: true
    - name: DEFAULT_REGION
      value: us-east-1
    - name: ENDPOINT
      value: http://s3.s3.svc.cluster.local:8333
    - name: S3_BUCKET
      value: backups
    - name: S3_BUCKET_PATH
      value: scenario-xtradb/orders/20270108-b25602ca/full/orders-2027-01-08-14:35:23-full
    image: percona/percona-xtradb-cluster:8.0.42-33.1
    imagePullPolicy: IfNotPresent
    name: xtrabackup
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
    - mountPath: /etc/mysql/ssl
      name: ssl
    - mountPath: /etc/mysql/ssl-internal
      name: ssl-internal
    - mountPath: /etc/mysql/vault-keyring-secret
      name: vault-keyring-secret
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  initContainers:
  - command:
    - /backup-init-entrypoint.sh
    image: percona/proxysql2:2.7.3
    imagePullPolicy: IfNotPresent
    name: backup-init
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  securityContext:
    fsGroup: 1001
    supplementalGroups:
    - 1001
  serviceAccount: default
  serviceAccountName: default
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
  - emptyDir: {}
    name: bin
  - name: ssl
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-ssl
  - name: ssl-internal
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-ssl-internal
  - name: vault-keyring-secret
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-vault
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:36:09Z'
    observedGeneration: 1
    status: 'False'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:35:50Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:36:06Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:36:06Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:35:41Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: library/mariadb:e2e
    lastState: {}
    name: xtrabackup
    ready: false
    resources: {}
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:36:04Z'
        reason: Completed
        startedAt: '2027-01-08T14:35:52Z'
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
    - mountPath: /etc/mysql/ssl
      name: ssl
    - mountPath: /etc/mysql/ssl-internal
      name: ssl-internal
    - mountPath: /etc/mysql/vault-keyring-secret
      name: vault-keyring-secret
  hostIP: 10.244.0.1
  initContainerStatuses:
  - image: percona/proxysql2:2.7.3
    lastState: {}
    name: backup-init
    ready: true
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:35:48Z'
        reason: Completed
        startedAt: '2027-01-08T14:35:47Z'
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
  observedGeneration: 1
  phase: Succeeded
  podIP: 10.244.0.67
  qosClass: Burstable
  startTime: '2027-01-08T14:35:42Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T14:40:23Z'
  generateName: xb-cron-orders-store-202718144023-q6fav-
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    percona.com/backup-job-name: xb-cron-orders-store-202718144023-q6fav
    percona.com/backup-name: cron-orders-store-202718144023-q6fav
    percona.com/backup-type: xtrabackup
    percona.com/cluster: orders
  name: xb-cron-orders-store-202718144023-q6fav-xq79v
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: xb-cron-orders-store-202718144023-q6fav
    uid: 30424cdd-f66c-4016-93bb-64ea19d12bbd
  resourceVersion: '13050'
  uid: d6dbb3f8-0f67-45c0-8f1b-5594a6b2d7f6
spec:
  containers:
  - command:
    - bash
    - /opt/percona/backup/backup.sh
    env:
    - name: BACKUP_DIR
      value: /backup
    - name: PXC_SERVICE
      value: orders-pxc
    - name: PXC_PASS
      valueFrom:
        secretKeyRef:
          key: xtrabackup
          name: orders-secrets
    - name: VERIFY_TLS
      value: 'true'
    - name: ACCESS_KEY_ID
      valueFrom:
        secretKeyRef:
          key: AWS_ACCESS_KEY_ID
          name: backup-credentials
    - name: SECRET_ACCESS_KEY
      valueFrom:
        secretKeyRef:
          key: AWS_SECRET_ACCESS_KEY
          name: backup-credentials
    - name: S3_SESSION_TOKEN
      valueFrom:
        secretKeyRef:
          key: AWS_SESSION_TOKEN
          name: backup-credentials
          optional: true
    - name: DEFAULT_REGION
      value: us-east-1
    - name: ENDPOINT
      value: http://s3.s3.svc.cluster.local:8333
    - name: S3_BUCKET
      value: backups
    - name: S3_BUCKET_PATH
      value: scenario-xtradb/orders/20270108-b25602ca/full/orders-2027-01-08-14:40:23-full
    image: percona/percona-xtradb-cluster:8.0.42-33.1
    imagePullPolicy: IfNotPresent
    name: xtrabackup
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
    - mountPath: /etc/mysql/ssl
      name: ssl
    - mountPath: /etc/mysql/ssl-internal
      name: ssl-internal
    - mountPath: /etc/mysql/vault-keyring-secret
      name: vault-keyring-secret
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  initContainers:
  - command:
    - /backup-init-entrypoint.sh
    image: percona/proxysql2:2.7.3
    imagePullPolicy: IfNotPresent
    name: backup-init
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  securityContext:
    fsGroup: 1001
    supplementalGroups:
    - 1001
  serviceAccount: default
  serviceAccountName: default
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
  - emptyDir: {}
    name: bin
  - name: ssl
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-ssl
  - name: ssl-internal
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-ssl-internal
  - name: vault-keyring-secret
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-vault
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:40:33Z'
    observedGeneration: 1
    status: 'False'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:40:26Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:40:31Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:40:31Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:40:23Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: library/mariadb:e2e
    lastState: {}
    name: xtrabackup
    ready: false
    resources: {}
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:40:29Z'
        reason: Completed
        startedAt: '2027-01-08T14:40:27Z'
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
    - mountPath: /etc/mysql/ssl
      name: ssl
    - mountPath: /etc/mysql/ssl-internal
      name: ssl-internal
    - mountPath: /etc/mysql/vault-keyring-secret
      name: vault-keyring-secret
  hostIP: 10.244.0.1
  initContainerStatuses:
  - image: percona/proxysql2:2.7.3
    lastState: {}
    name: backup-init
    ready: true
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:40:26Z'
        reason: Completed
        startedAt: '2027-01-08T14:40:26Z'
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
  observedGeneration: 1
  phase: Succeeded
  podIP: 10.244.0.70
  qosClass: Burstable
  startTime: '2027-01-08T14:40:23Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T14:41:23Z'
  generateName: xb-cron-orders-store-202718144123-q6fav-
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    percona.com/backup-job-name: xb-cron-orders-store-202718144123-q6fav
    percona.com/backup-name: cron-orders-store-202718144123-q6fav
    percona.com/backup-type: xtrabackup
    percona.com/cluster: orders
  name: xb-cron-orders-store-202718144123-q6fav-j9h9x
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: xb-cron-orders-store-202718144123-q6fav
    uid: 0cda35c6-4252-4724-8c71-13a750b3d848
  resourceVersion: '13237'
  uid: 5a7968ef-50cd-4576-8c17-81a4e1c0261d
spec:
  containers:
  - command:
    - bash
    - /opt/percona/backup/backup.sh
    env:
    - name: BACKUP_DIR
      value: /backup
    - name: PXC_SERVICE
      value: orders-pxc
    - name: PXC_PASS
      valueFrom:
        secretKeyRef:
          key: xtrabackup
          name: orders-secrets
    - name: VERIFY_TLS
      value: 'true'
    - name: ACCESS_KEY_ID
      valueFrom:
        secretKeyRef:
          key: AWS_ACCESS_KEY_ID
          name: backup-credentials
    - name: SECRET_ACCESS_KEY
      valueFrom:
        secretKeyRef:
          key: AWS_SECRET_ACCESS_KEY
          name: backup-credentials
    - name: S3_SESSION_TOKEN
      valueFrom:
        secretKeyRef:
          key: AWS_SESSION_TOKEN
          name: backup-credentials
          optional: true
    - name: DEFAULT_REGION
      value: us-east-1
    - name: ENDPOINT
      value: http://s3.s3.svc.cluster.local:8333
    - name: S3_BUCKET
      value: backups
    - name: S3_BUCKET_PATH
      value: scenario-xtradb/orders/20270108-b25602ca/full/orders-2027-01-08-14:41:23-full
    image: percona/percona-xtradb-cluster:8.0.42-33.1
    imagePullPolicy: IfNotPresent
    name: xtrabackup
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
    - mountPath: /etc/mysql/ssl
      name: ssl
    - mountPath: /etc/mysql/ssl-internal
      name: ssl-internal
    - mountPath: /etc/mysql/vault-keyring-secret
      name: vault-keyring-secret
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  initContainers:
  - command:
    - /backup-init-entrypoint.sh
    image: percona/proxysql2:2.7.3
    imagePullPolicy: IfNotPresent
    name: backup-init
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  securityContext:
    fsGroup: 1001
    supplementalGroups:
    - 1001
  serviceAccount: default
  serviceAccountName: default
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
  - emptyDir: {}
    name: bin
  - name: ssl
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-ssl
  - name: ssl-internal
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-ssl-internal
  - name: vault-keyring-secret
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-vault
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:41:34Z'
    observedGeneration: 1
    status: 'False'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:41:28Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:41:32Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:41:32Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:41:23Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: library/mariadb:e2e
    lastState: {}
    name: xtrabackup
    ready: false
    resources: {}
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:41:32Z'
        reason: Completed
        startedAt: '2027-01-08T14:41:29Z'
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
    - mountPath: /etc/mysql/ssl
      name: ssl
    - mountPath: /etc/mysql/ssl-internal
      name: ssl-internal
    - mountPath: /etc/mysql/vault-keyring-secret
      name: vault-keyring-secret
  hostIP: 10.244.0.1
  initContainerStatuses:
  - image: percona/proxysql2:2.7.3
    lastState: {}
    name: backup-init
    ready: true
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:41:26Z'
        reason: Completed
        startedAt: '2027-01-08T14:41:26Z'
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
  observedGeneration: 1
  phase: Succeeded
  podIP: 10.244.0.71
  qosClass: Burstable
  startTime: '2027-01-08T14:41:23Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T14:42:23Z'
  generateName: xb-cron-orders-store-202718144223-q6fav-
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    percona.com/backup-job-name: xb-cron-orders-store-202718144223-q6fav
    percona.com/backup-name: cron-orders-store-202718144223-q6fav
    percona.com/backup-type: xtrabackup
    percona.com/cluster: orders
  name: xb-cron-orders-store-202718144223-q6fav-6pkw2
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: xb-cron-orders-store-202718144223-q6fav
    uid: cfbe668f-7095-430d-bbf9-c80ddb178096
  resourceVersion: '13436'
  uid: 4fbd0825-aea0-4932-9a2a-718453fa4964
spec:
  containers:
  - command:
    - bash
    - /opt/percona/backup/backup.sh
    env:
    - name: BACKUP_DIR
      value: /backup
    - name: PXC_SERVICE
      value: orders-pxc
    - name: PXC_PASS
      valueFrom:
        secretKeyRef:
          key: xtrabackup
          name: orders-secrets
    - name: VERIFY_TLS
      value: 'true'
    - name: ACCESS_KEY_ID
      valueFrom:
        secretKeyRef:
          key: AWS_ACCESS_KEY_ID
          name: backup-credentials
    - name: SECRET_ACCESS_KEY
      valueFrom:
        secretKeyRef:
          key: AWS_SECRET_ACCESS_KEY
          name: backup-credentials
    - name: S3_SESSION_TOKEN
      valueFrom:
        secretKeyRef:
          key: AWS_SESSION_TOKEN
          name: backup-credentials
          optional: true
    - name: DEFAULT_REGION
      value: us-east-1
    - name: ENDPOINT
      value: http://s3.s3.svc.cluster.local:8333
    - name: S3_BUCKET
      value: backups
    - name: S3_BUCKET_PATH
      value: scenario-xtradb/orders/20270108-b25602ca/full/orders-2027-01-08-14:42:23-full
    image: percona/percona-xtradb-cluster:8.0.42-33.1
    imagePullPolicy: IfNotPresent
    name: xtrabackup
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
    - mountPath: /etc/mysql/ssl
      name: ssl
    - mountPath: /etc/mysql/ssl-internal
      name: ssl-internal
    - mountPath: /etc/mysql/vault-keyring-secret
      name: vault-keyring-secret
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  initContainers:
  - command:
    - /backup-init-entrypoint.sh
    image: percona/proxysql2:2.7.3
    imagePullPolicy: IfNotPresent
    name: backup-init
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  securityContext:
    fsGroup: 1001
    supplementalGroups:
    - 1001
  serviceAccount: default
  serviceAccountName: default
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
  - emptyDir: {}
    name: bin
  - name: ssl
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-ssl
  - name: ssl-internal
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-ssl-internal
  - name: vault-keyring-secret
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-vault
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:42:32Z'
    observedGeneration: 1
    status: 'False'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:42:27Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:42:31Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:42:31Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:42:23Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: library/mariadb:e2e
    lastState: {}
    name: xtrabackup
    ready: false
    resources: {}
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:42:30Z'
        reason: Completed
        startedAt: '2027-01-08T14:42:28Z'
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
    - mountPath: /etc/mysql/ssl
      name: ssl
    - mountPath: /etc/mysql/ssl-internal
      name: ssl-internal
    - mountPath: /etc/mysql/vault-keyring-secret
      name: vault-keyring-secret
  hostIP: 10.244.0.1
  initContainerStatuses:
  - image: percona/proxysql2:2.7.3
    lastState: {}
    name: backup-init
    ready: true
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:42:26Z'
        reason: Completed
        startedAt: '2027-01-08T14:42:26Z'
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
  observedGeneration: 1
  phase: Succeeded
  podIP: 10.244.0.72
  qosClass: Burstable
  startTime: '2027-01-08T14:42:23Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T14:08:25Z'
  generateName: xb-cron-orders-store-20271814825-q6fav-
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    percona.com/backup-job-name: xb-cron-orders-store-20271814825-q6fav
    percona.com/backup-name: cron-orders-store-20271814825-q6fav
    percona.com/backup-type: xtrabackup
    percona.com/cluster: orders
  name: xb-cron-orders-store-20271814825-q6fav-6xwgb
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: xb-cron-orders-store-20271814825-q6fav
    uid: 4575f806-1e82-4487-b75c-4ae2ad505e17
  resourceVersion: '5598'
  uid: 87b340ab-f423-46dc-93a6-33bc7d83b613
spec:
  containers:
  - command:
    - bash
    - /opt/percona/backup/backup.sh
    env:
    - name: BACKUP_DIR
      value: /backup
    - name: PXC_SERVICE
      value: orders-pxc
    - name: PXC_PASS
      valueFrom:
        secretKeyRef:
          key: xtrabackup
          name: orders-secrets
    - name: VERIFY_TLS
      value: 'true'
    - name: ACCESS_KEY_ID
      valueFrom:
        secretKeyRef:
          key: AWS_ACCESS_KEY_ID
          name: backup-credentials
    - name: SECRET_ACCESS_KEY
      valueFrom:
        secretKeyRef:
          key: AWS_SECRET_ACCESS_KEY
          name: backup-credentials
    - name: S3_SESSION_TOKEN
      valueFrom:
        secretKeyRef:
          key: AWS_SESSION_TOKEN
          name: backup-credentials
          optional: true
    - name: DEFAULT_REGION
      value: us-east-1
    - name: ENDPOINT
      value: http://s3.s3.svc.cluster.local:8333
    - name: S3_BUCKET
      value: backups
    - name: S3_BUCKET_PATH
      value: scenario-xtradb/orders/20270108-b25602ca/full/orders-2027-01-08-14:08:25-full
    image: percona/percona-xtradb-cluster:8.0.42-33.1
    imagePullPolicy: IfNotPresent
    name: xtrabackup
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
    - mountPath: /etc/mysql/ssl
      name: ssl
    - mountPath: /etc/mysql/ssl-internal
      name: ssl-internal
    - mountPath: /etc/mysql/vault-keyring-secret
      name: vault-keyring-secret
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  initContainers:
  - command:
    - /backup-init-entrypoint.sh
    image: percona/proxysql2:2.7.3
    imagePullPolicy: IfNotPresent
    name: backup-init
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  securityContext:
    fsGroup: 1001
    supplementalGroups:
    - 1001
  serviceAccount: default
  serviceAccountName: default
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
  - emptyDir: {}
    name: bin
  - name: ssl
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-ssl
  - name: ssl-internal
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-ssl-internal
  - name: vault-keyring-secret
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-vault
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:08:34Z'
    observedGeneration: 1
    status: 'False'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:08:28Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:08:33Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:08:33Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:08:25Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: library/mariadb:e2e
    lastState: {}
    name: xtrabackup
    ready: false
    resources: {}
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:08:32Z'
        reason: Completed
        startedAt: '2027-01-08T14:08:29Z'
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
    - mountPath: /etc/mysql/ssl
      name: ssl
    - mountPath: /etc/mysql/ssl-internal
      name: ssl-internal
    - mountPath: /etc/mysql/vault-keyring-secret
      name: vault-keyring-secret
  hostIP: 10.244.0.1
  initContainerStatuses:
  - image: percona/proxysql2:2.7.3
    lastState: {}
    name: backup-init
    ready: true
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:08:28Z'
        reason: Completed
        startedAt: '2027-01-08T14:08:28Z'
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
  observedGeneration: 1
  phase: Succeeded
  podIP: 10.244.0.37
  qosClass: Burstable
  startTime: '2027-01-08T14:08:25Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T14:09:25Z'
  generateName: xb-cron-orders-store-20271814925-q6fav-
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    percona.com/backup-job-name: xb-cron-orders-store-20271814925-q6fav
    percona.com/backup-name: cron-orders-store-20271814925-q6fav
    percona.com/backup-type: xtrabackup
    percona.com/cluster: orders
  name: xb-cron-orders-store-20271814925-q6fav-prncp
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: batch/v1
    blockOwnerDeletion: true
    controller: true
    kind: Job
    name: xb-cron-orders-store-20271814925-q6fav
    uid: 85429dae-159a-4234-8cae-25ceee94e226
  resourceVersion: '5906'
  uid: 0a0a75dc-9625-4caf-ac4a-6fa24a97580f
spec:
  containers:
  - command:
    - bash
    - /opt/percona/backup/backup.sh
    env:
    - name: BACKUP_DIR
      value: /backup
    - name: PXC_SERVICE
      value: orders-pxc
    - name: PXC_PASS
      valueFrom:
        secretKeyRef:
          key: xtrabackup
          name: orders-secrets
    - name: VERIFY_TLS
      value: 'true'
    - name: ACCESS_KEY_ID
      valueFrom:
        secretKeyRef:
          key: AWS_ACCESS_KEY_ID
          name: backup-credentials
    - name: SECRET_ACCESS_KEY
      valueFrom:
        secretKeyRef:
          key: AWS_SECRET_ACCESS_KEY
          name: backup-credentials
    - name: S3_SESSION_TOKEN
      valueFrom:
        secretKeyRef:
          key: AWS_SESSION_TOKEN
          name: backup-credentials
          optional: true
    - name: DEFAULT_REGION
      value: us-east-1
    - name: ENDPOINT
      value: http://s3.s3.svc.cluster.local:8333
    - name: S3_BUCKET
      value: backups
    - name: S3_BUCKET_PATH
      value: scenario-xtradb/orders/20270108-b25602ca/full/orders-2027-01-08-14:09:25-full
    image: percona/percona-xtradb-cluster:8.0.42-33.1
    imagePullPolicy: IfNotPresent
    name: xtrabackup
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
    - mountPath: /etc/mysql/ssl
      name: ssl
    - mountPath: /etc/mysql/ssl-internal
      name: ssl-internal
    - mountPath: /etc/mysql/vault-keyring-secret
      name: vault-keyring-secret
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  initContainers:
  - command:
    - /backup-init-entrypoint.sh
    image: percona/proxysql2:2.7.3
    imagePullPolicy: IfNotPresent
    name: backup-init
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
  nodeName: node-0
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  securityContext:
    fsGroup: 1001
    supplementalGroups:
    - 1001
  serviceAccount: default
  serviceAccountName: default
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
  - emptyDir: {}
    name: bin
  - name: ssl
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-ssl
  - name: ssl-internal
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-ssl-internal
  - name: vault-keyring-secret
    secret:
      defaultMode: 420
      optional: true
      secretName: orders-vault
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:09:33Z'
    observedGeneration: 1
    status: 'False'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:09:29Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:09:31Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:09:31Z'
    observedGeneration: 1
    reason: PodCompleted
    status: 'False'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T14:09:25Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: library/mariadb:e2e
    lastState: {}
    name: xtrabackup
    ready: false
    resources: {}
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:09:30Z'
        reason: Completed
        startedAt: '2027-01-08T14:09:29Z'
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
    - mountPath: /etc/mysql/ssl
      name: ssl
    - mountPath: /etc/mysql/ssl-internal
      name: ssl-internal
    - mountPath: /etc/mysql/vault-keyring-secret
      name: vault-keyring-secret
  hostIP: 10.244.0.1
  initContainerStatuses:
  - image: percona/proxysql2:2.7.3
    lastState: {}
    name: backup-init
    ready: true
    resources:
      limits:
        cpu: 50m
        memory: 50M
      requests:
        cpu: 50m
        memory: 50M
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-08T14:09:28Z'
        reason: Completed
        startedAt: '2027-01-08T14:09:28Z'
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
  observedGeneration: 1
  phase: Succeeded
  podIP: 10.244.0.40
  qosClass: Burstable
  startTime: '2027-01-08T14:09:25Z'
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    firebreak.dev/rebound: 'true'
    firebreak.dev/undeleted-from: 00a23023-d369-4d34-a809-8b8f5ccd06c7
    pv.kubernetes.io/bind-completed: 'yes'
  creationTimestamp: '2027-01-08T14:49:45Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    firebreak.dev/volume-created: '1799416390'
  name: datadir-orders-pxc-0
  namespace: scenario-xtradb
  resourceVersion: '14920'
  uid: 5ef4098e-97cb-481f-9664-50f9552ceec7
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-xtradb
  volumeMode: Filesystem
  volumeName: scenario-xtradb-7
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
    firebreak.dev/undeleted-from: 00a23023-d369-4d34-a809-8b8f5ccd06c7
    pv.kubernetes.io/bind-completed: 'yes'
  creationTimestamp: '2027-01-08T14:49:46Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    firebreak.dev/volume-created: '1799416390'
  name: datadir-orders-pxc-1
  namespace: scenario-xtradb
  resourceVersion: '14935'
  uid: 34871d54-991d-4d96-93db-d5184fca41db
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-xtradb
  volumeMode: Filesystem
  volumeName: scenario-xtradb-18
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
    firebreak.dev/undeleted-from: 00a23023-d369-4d34-a809-8b8f5ccd06c7
    pv.kubernetes.io/bind-completed: 'yes'
  creationTimestamp: '2027-01-08T14:49:47Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    firebreak.dev/volume-created: '1799416390'
  name: datadir-orders-pxc-2
  namespace: scenario-xtradb
  resourceVersion: '14950'
  uid: e0a429ab-2368-4d22-b7ab-8b7f3cacaa83
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-xtradb
  volumeMode: Filesystem
  volumeName: scenario-xtradb-11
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
    firebreak.dev/undeleted-from: 00a23023-d369-4d34-a809-8b8f5ccd06c7
    pv.kubernetes.io/bind-completed: 'yes'
  creationTimestamp: '2027-01-08T14:49:48Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    firebreak.dev/volume-created: '1799416390'
  name: datadir-orders-pxc-3
  namespace: scenario-xtradb
  resourceVersion: '14963'
  uid: 36fd4f7d-f2ae-4d22-acc2-1064efe3300a
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-xtradb
  volumeMode: Filesystem
  volumeName: scenario-xtradb-4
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
    percona.com/last-config-hash: eyJwb3J0cyI6W3sibmFtZSI6Im15c3FsIiwicG9ydCI6MzMwNiwidGFyZ2V0UG9ydCI6MzMwNn0seyJuYW1lIjoicHJveHktcHJvdG9jb2wiLCJwb3J0IjozMzA5LCJ0YXJnZXRQb3J0IjozMzA5fSx7Im5hbWUiOiJteXNxbC1hZG1pbiIsInBvcnQiOjMzMDYyLCJ0YXJnZXRQb3J0IjozMzA2Mn0seyJuYW1lIjoibXlzcWx4IiwicG9ydCI6MzMwNjAsInRhcmdldFBvcnQiOjMzMDYwfSx7Im5hbWUiOiJzdGF0cyIsInBvcnQiOjg0MDQsInRhcmdldFBvcnQiOjg0MDR9XSwic2VsZWN0b3IiOnsiYXBwLmt1YmVybmV0ZXMuaW8vY29tcG9uZW50IjoiaGFwcm94eSIsImFwcC5rdWJlcm5ldGVzLmlvL2luc3RhbmNlIjoib3JkZXJzIiwiYXBwLmt1YmVybmV0ZXMuaW8vbWFuYWdlZC1ieSI6InBlcmNvbmEteHRyYWRiLWNsdXN0ZXItb3BlcmF0b3IiLCJhcHAua3ViZXJuZXRlcy5pby9uYW1lIjoicGVyY29uYS14dHJhZGItY2x1c3RlciIsImFwcC5rdWJlcm5ldGVzLmlvL3BhcnQtb2YiOiJwZXJjb25hLXh0cmFkYi1jbHVzdGVyIn0sInR5cGUiOiJDbHVzdGVySVAiLCJpbnRlcm5hbFRyYWZmaWNQb2xpY3kiOiJDbHVzdGVyIn0=
  creationTimestamp: '2027-01-08T14:49:53Z'
  labels:
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
  name: orders-haproxy
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: pxc.percona.com/v1
    controller: true
    kind: PerconaXtraDBCluster
    name: orders
    uid: 69d2bb73-a083-4f1e-bc32-e206d27e5f44
  resourceVersion: '15013'
  uid: ea68a292-c83c-4bfd-aa96-ed5f3d67ceb0
spec:
  clusterIP: 10.96.0.115
  clusterIPs:
  - 10.96.0.115
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: mysql
    port: 3306
    protocol: TCP
    targetPort: 3306
  - name: proxy-protocol
    port: 3309
    protocol: TCP
    targetPort: 3309
  - name: mysql-admin
    port: 33062
    protocol: TCP
    targetPort: 33062
  - name: mysqlx
    port: 33060
    protocol: TCP
    targetPort: 33060
  - name: stats
    port: 8404
    protocol: TCP
    targetPort: 8404
  selector:
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    percona.com/last-config-hash: eyJwb3J0cyI6W3sibmFtZSI6Im15c3FsLXJlcGxpY2FzIiwicG9ydCI6MzMwNiwidGFyZ2V0UG9ydCI6MzMwN31dLCJzZWxlY3RvciI6eyJhcHAua3ViZXJuZXRlcy5pby9jb21wb25lbnQiOiJoYXByb3h5IiwiYXBwLmt1YmVybmV0ZXMuaW8vaW5zdGFuY2UiOiJvcmRlcnMiLCJhcHAua3ViZXJuZXRlcy5pby9tYW5hZ2VkLWJ5IjoicGVyY29uYS14dHJhZGItY2x1c3Rlci1vcGVyYXRvciIsImFwcC5rdWJlcm5ldGVzLmlvL25hbWUiOiJwZXJjb25hLXh0cmFkYi1jbHVzdGVyIiwiYXBwLmt1YmVybmV0ZXMuaW8vcGFydC1vZiI6InBlcmNvbmEteHRyYWRiLWNsdXN0ZXIifSwidHlwZSI6IkNsdXN0ZXJJUCIsImludGVybmFsVHJhZmZpY1BvbGljeSI6IkNsdXN0ZXIifQ==
  creationTimestamp: '2027-01-08T14:49:53Z'
  labels:
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
  name: orders-haproxy-replicas
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: pxc.percona.com/v1
    controller: true
    kind: PerconaXtraDBCluster
    name: orders
    uid: 69d2bb73-a083-4f1e-bc32-e206d27e5f44
  resourceVersion: '15022'
  uid: 079553df-f1b5-4791-ae56-182d38604901
spec:
  clusterIP: 10.96.0.17
  clusterIPs:
  - 10.96.0.17
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: mysql-replicas
    port: 3306
    protocol: TCP
    targetPort: 3307
  selector:
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    percona.com/last-config-hash: eyJwb3J0cyI6W3sibmFtZSI6Im15c3FsIiwicG9ydCI6MzMwNiwidGFyZ2V0UG9ydCI6MH0seyJuYW1lIjoibXlzcWwtYWRtaW4iLCJwb3J0IjozMzA2MiwidGFyZ2V0UG9ydCI6MH0seyJuYW1lIjoibXlzcWx4IiwicG9ydCI6MzMwNjAsInRhcmdldFBvcnQiOjB9XSwic2VsZWN0b3IiOnsiYXBwLmt1YmVybmV0ZXMuaW8vY29tcG9uZW50IjoicHhjIiwiYXBwLmt1YmVybmV0ZXMuaW8vaW5zdGFuY2UiOiJvcmRlcnMiLCJhcHAua3ViZXJuZXRlcy5pby9tYW5hZ2VkLWJ5IjoicGVyY29uYS14dHJhZGItY2x1c3Rlci1vcGVyYXRvciIsImFwcC5rdWJlcm5ldGVzLmlvL25hbWUiOiJwZXJjb25hLXh0cmFkYi1jbHVzdGVyIiwiYXBwLmt1YmVybmV0ZXMuaW8vcGFydC1vZiI6InBlcmNvbmEteHRyYWRiLWNsdXN0ZXIifSwiY2x1c3RlcklQIjoiTm9uZSJ9
  creationTimestamp: '2027-01-08T14:49:53Z'
  labels:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
  name: orders-pxc
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: pxc.percona.com/v1
    controller: true
    kind: PerconaXtraDBCluster
    name: orders
    uid: 69d2bb73-a083-4f1e-bc32-e206d27e5f44
  resourceVersion: '15003'
  uid: 2d810099-a514-4a03-933b-bdfeb57b266b
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: mysql
    port: 3306
    protocol: TCP
    targetPort: 3306
  - name: mysql-admin
    port: 33062
    protocol: TCP
    targetPort: 33062
  - name: mysqlx
    port: 33060
    protocol: TCP
    targetPort: 33060
  selector:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    percona.com/last-config-hash: eyJwb3J0cyI6W3sibmFtZSI6Im15c3FsIiwicG9ydCI6MzMwNiwidGFyZ2V0UG9ydCI6MH0seyJuYW1lIjoibXlzcWwtYWRtaW4iLCJwb3J0IjozMzA2MiwidGFyZ2V0UG9ydCI6MH0seyJuYW1lIjoibXlzcWx4IiwicG9ydCI6MzMwNjAsInRhcmdldFBvcnQiOjB9XSwic2VsZWN0b3IiOnsiYXBwLmt1YmVybmV0ZXMuaW8vY29tcG9uZW50IjoicHhjIiwiYXBwLmt1YmVybmV0ZXMuaW8vaW5zdGFuY2UiOiJvcmRlcnMiLCJhcHAua3ViZXJuZXRlcy5pby9tYW5hZ2VkLWJ5IjoicGVyY29uYS14dHJhZGItY2x1c3Rlci1vcGVyYXRvciIsImFwcC5rdWJlcm5ldGVzLmlvL25hbWUiOiJwZXJjb25hLXh0cmFkYi1jbHVzdGVyIiwiYXBwLmt1YmVybmV0ZXMuaW8vcGFydC1vZiI6InBlcmNvbmEteHRyYWRiLWNsdXN0ZXIifSwiY2x1c3RlcklQIjoiTm9uZSIsInB1Ymxpc2hOb3RSZWFkeUFkZHJlc3NlcyI6dHJ1ZX0=
  creationTimestamp: '2027-01-08T14:49:53Z'
  labels:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
  name: orders-pxc-unready
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: pxc.percona.com/v1
    controller: true
    kind: PerconaXtraDBCluster
    name: orders
    uid: 69d2bb73-a083-4f1e-bc32-e206d27e5f44
  resourceVersion: '15005'
  uid: e25abc32-2b7e-4ed9-9440-29106ce38339
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: mysql
    port: 3306
    protocol: TCP
    targetPort: 3306
  - name: mysql-admin
    port: 33062
    protocol: TCP
    targetPort: 33062
  - name: mysqlx
    port: 33060
    protocol: TCP
    targetPort: 33060
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  annotations:
    percona.com/last-config-hash: eyJraW5kIjoiUG9kRGlzcnVwdGlvbkJ1ZGdldCIsImFwaVZlcnNpb24iOiJwb2xpY3kvdjEiLCJtZXRhZGF0YSI6eyJuYW1lIjoib3JkZXJzLWhhcHJveHkiLCJuYW1lc3BhY2UiOiJzY2VuYXJpby14dHJhZGIiLCJsYWJlbHMiOnsiYXBwLmt1YmVybmV0ZXMuaW8vY29tcG9uZW50IjoiaGFwcm94eSIsImFwcC5rdWJlcm5ldGVzLmlvL2luc3RhbmNlIjoib3JkZXJzIiwiYXBwLmt1YmVybmV0ZXMuaW8vbWFuYWdlZC1ieSI6InBlcmNvbmEteHRyYWRiLWNsdXN0ZXItb3BlcmF0b3IiLCJhcHAua3ViZXJuZXRlcy5pby9uYW1lIjoicGVyY29uYS14dHJhZGItY2x1c3RlciIsImFwcC5rdWJlcm5ldGVzLmlvL3BhcnQtb2YiOiJwZXJjb25hLXh0cmFkYi1jbHVzdGVyIn0sIm93bmVyUmVmZXJlbmNlcyI6W3siYXBpVmVyc2lvbiI6ImFwcHMvdjEiLCJraW5kIjoiU3RhdGVmdWxTZXQiLCJuYW1lIjoib3JkZXJzLWhhcHJveHkiLCJ1aWQiOiIxZGRhODk5MC0wZjQxLTRmMWItYTRkNy1iMTI4ODMyZDAwOGYiLCJjb250cm9sbGVyIjp0cnVlfV19LCJzcGVjIjp7InNlbGVjdG9yIjp7Im1hdGNoTGFiZWxzIjp7ImFwcC5rdWJlcm5ldGVzLmlvL2NvbXBvbmVudCI6ImhhcHJveHkiLCJhcHAua3ViZXJuZXRlcy5pby9pbnN0YW5jZSI6Im9yZGVycyIsImFwcC5rdWJlcm5ldGVzLmlvL21hbmFnZWQtYnkiOiJwZXJjb25hLXh0cmFkYi1jbHVzdGVyLW9wZXJhdG9yIiwiYXBwLmt1YmVybmV0ZXMuaW8vbmFtZSI6InBlcmNvbmEteHRyYWRiLWNsdXN0ZXIiLCJhcHAua3ViZXJuZXRlcy5pby9wYXJ0LW9mIjoicGVyY29uYS14dHJhZGItY2x1c3RlciJ9fSwibWF4VW5hdmFpbGFibGUiOjF9LCJzdGF0dXMiOnsiZGlzcnVwdGlvbnNBbGxvd2VkIjowLCJjdXJyZW50SGVhbHRoeSI6MCwiZGVzaXJlZEhlYWx0aHkiOjAsImV4cGVjdGVkUG9kcyI6MH19
  creationTimestamp: '2027-01-08T14:49:54Z'
  generation: 1
  labels:
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
  name: orders-haproxy
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: apps/v1
    controller: true
    kind: StatefulSet
    name: orders-haproxy
    uid: 1dda8990-0f41-4f1b-a4d7-b128832d008f
  resourceVersion: '15384'
  uid: 34f44173-70e3-4802-97a6-b9dd4daba81d
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: haproxy
      app.kubernetes.io/instance: orders
      app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
      app.kubernetes.io/name: percona-xtradb-cluster
      app.kubernetes.io/part-of: percona-xtradb-cluster
status:
  conditions:
  - lastTransitionTime: '2027-01-08T14:51:05Z'
    message: ''
    observedGeneration: 1
    reason: SufficientPods
    status: 'True'
    type: DisruptionAllowed
  currentHealthy: 2
  desiredHealthy: 1
  disruptionsAllowed: 1
  expectedPods: 2
  observedGeneration: 1
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  annotations:
    percona.com/last-config-hash: eyJraW5kIjoiUG9kRGlzcnVwdGlvbkJ1ZGdldCIsImFwaVZlcnNpb24iOiJwb2xpY3kvdjEiLCJtZXRhZGF0YSI6eyJuYW1lIjoib3JkZXJzLXB4YyIsIm5hbWVzcGFjZSI6InNjZW5hcmlvLXh0cmFkYiIsImxhYmVscyI6eyJhcHAua3ViZXJuZXRlcy5pby9jb21wb25lbnQiOiJweGMiLCJhcHAua3ViZXJuZXRlcy5pby9pbnN0YW5jZSI6Im9yZGVycyIsImFwcC5rdWJlcm5ldGVzLmlvL21hbmFnZWQtYnkiOiJwZXJjb25hLXh0cmFkYi1jbHVzdGVyLW9wZXJhdG9yIiwiYXBwLmt1YmVybmV0ZXMuaW8vbmFtZSI6InBlcmNvbmEteHRyYWRiLWNsdXN0ZXIiLCJhcHAua3ViZXJuZXRlcy5pby9wYXJ0LW9mIjoicGVyY29uYS14dHJhZGItY2x1c3RlciJ9LCJvd25lclJlZmVyZW5jZXMiOlt7ImFwaVZlcnNpb24iOiJhcHBzL3YxIiwia2luZCI6IlN0YXRlZnVsU2V0IiwibmFtZSI6Im9yZGVycy1weGMiLCJ1aWQiOiJkYmEzMjE4Ni0zNzQzLTQxZTEtYWQ0Ni1kNTJkZjVlMTVlZGIiLCJjb250cm9sbGVyIjp0cnVlfV19LCJzcGVjIjp7InNlbGVjdG9yIjp7Im1hdGNoTGFiZWxzIjp7ImFwcC5rdWJlcm5ldGVzLmlvL2NvbXBvbmVudCI6InB4YyIsImFwcC5rdWJlcm5ldGVzLmlvL2luc3RhbmNlIjoib3JkZXJzIiwiYXBwLmt1YmVybmV0ZXMuaW8vbWFuYWdlZC1ieSI6InBlcmNvbmEteHRyYWRiLWNsdXN0ZXItb3BlcmF0b3IiLCJhcHAua3ViZXJuZXRlcy5pby9uYW1lIjoicGVyY29uYS14dHJhZGItY2x1c3RlciIsImFwcC5rdWJlcm5ldGVzLmlvL3BhcnQtb2YiOiJwZXJjb25hLXh0cmFkYi1jbHVzdGVyIn19LCJtYXhVbmF2YWlsYWJsZSI6MX0sInN0YXR1cyI6eyJkaXNydXB0aW9uc0FsbG93ZWQiOjAsImN1cnJlbnRIZWFsdGh5IjowLCJkZXNpcmVkSGVhbHRoeSI6MCwiZXhwZWN0ZWRQb2RzIjowfX0=
  creationTimestamp: '2027-01-08T14:49:53Z'
  generation: 1
  labels:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
  name: orders-pxc
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: apps/v1
    controller: true
    kind: StatefulSet
    name: orders-pxc
    uid: dba32186-3743-41e1-ad46-d52df5e15edb
  resourceVersion: '15796'
  uid: f1f987e5-bd7a-4194-9bf3-bf4a057c6441
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: pxc
      app.kubernetes.io/instance: orders
      app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
      app.kubernetes.io/name: percona-xtradb-cluster
      app.kubernetes.io/part-of: percona-xtradb-cluster
status:
  conditions:
  - lastTransitionTime: '2027-01-08T14:52:42Z'
    message: ''
    observedGeneration: 1
    reason: InsufficientPods
    status: 'False'
    type: DisruptionAllowed
  currentHealthy: 2
  desiredHealthy: 2
  disruptionsAllowed: 0
  expectedPods: 3
  observedGeneration: 1
---
apiVersion: batch/v1
kind: Job
metadata:
  creationTimestamp: '2027-01-08T14:00:49Z'
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    percona.com/backup-job-name: xb-cron-orders-store-20271814049-15si2
    percona.com/backup-name: cron-orders-store-20271814049-15si2
    percona.com/backup-type: xtrabackup
    percona.com/cluster: orders
  name: xb-cron-orders-store-20271814049-15si2
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: pxc.percona.com/v1
    controller: true
    kind: PerconaXtraDBClusterBackup
    name: cron-orders-store-20271814049-15si2
    uid: 29c417af-7f87-4fbf-9029-d472fa8c2f80
  resourceVersion: '3651'
  uid: 6749f72a-9498-4bf5-b96e-163fedbfa61d
spec:
  backoffLimit: 10
  completionMode: NonIndexed
  completions: 1
  manualSelector: true
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      app.kubernetes.io/instance: orders
      app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
      app.kubernetes.io/name: percona-xtradb-cluster
      app.kubernetes.io/part-of: percona-xtradb-cluster
      percona.com/backup-job-name: xb-cron-orders-store-20271814049-15si2
      percona.com/backup-name: cron-orders-store-20271814049-15si2
      percona.com/backup-type: xtrabackup
      percona.com/cluster: orders
  suspend: false
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
        app.kubernetes.io/name: percona-xtradb-cluster
        app.kubernetes.io/part-of: percona-xtradb-cluster
        percona.com/backup-job-name: xb-cron-orders-store-20271814049-15si2
        percona.com/backup-name: cron-orders-store-20271814049-15si2
        percona.com/backup-type: xtrabackup
        percona.com/cluster: orders
    spec:
      containers:
      - command:
        - bash
        - /opt/percona/backup/backup.sh
        env:
        - name: BACKUP_DIR
          value: /backup
        - name: PXC_SERVICE
          value: orders-pxc
        - name: PXC_PASS
          valueFrom:
            secretKeyRef:
              key: xtrabackup
              name: orders-secrets
        - name: VERIFY_TLS
          value: 'true'
        - name: ACCESS_KEY_ID
          valueFrom:
            secretKeyRef:
              key: AWS_ACCESS_KEY_ID
              name: backup-credentials
        - name: SECRET_ACCESS_KEY
          valueFrom:
            secretKeyRef:
              key: AWS_SECRET_ACCESS_KEY
              name: backup-credentials
        - name: S3_SESSION_TOKEN
          valueFrom:
            secretKeyRef:
              key: AWS_SESSION_TOKEN
              name: backup-credentials
              optional: true
        - name: DEFAULT_REGION
          value: us-east-1
        - name: ENDPOINT
          value: http://s3.s3.svc.cluster.local:8333
        - name: S3_BUCKET
          value: backups
        - name: S3_BUCKET_PATH
          value: scenario-xtradb/orders/20270108-b25602ca/full/orders-2027-01-08-14:00:49-full
        image: percona/percona-xtradb-cluster:8.0.42-33.1
        imagePullPolicy: IfNotPresent
        name: xtrabackup
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /opt/percona
          name: bin
        - mountPath: /etc/mysql/ssl
          name: ssl
        - mountPath: /etc/mysql/ssl-internal
          name: ssl-internal
        - mountPath: /etc/mysql/vault-keyring-secret
          name: vault-keyring-secret
      dnsPolicy: ClusterFirst
      initContainers:
      - command:
        - /backup-init-entrypoint.sh
        image: percona/proxysql2:2.7.3
        imagePullPolicy: IfNotPresent
        name: backup-init
        resources:
          limits:
            cpu: 50m
            memory: 50M
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /opt/percona
          name: bin
      restartPolicy: Never
      schedulerName: default-scheduler
      securityContext:
        fsGroup: 1001
        supplementalGroups:
        - 1001
      terminationGracePeriodSeconds: 30
      volumes:
      - emptyDir: {}
        name: bin
      - name: ssl
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-ssl
      - name: ssl-internal
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-ssl-internal
      - name: vault-keyring-secret
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-vault
status:
  completionTime: '2027-01-08T14:00:56Z'
  conditions:
  - lastProbeTime: '2027-01-08T14:00:56Z'
    lastTransitionTime: '2027-01-08T14:00:56Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: SuccessCriteriaMet
  - lastProbeTime: '2027-01-08T14:00:57Z'
    lastTransitionTime: '2027-01-08T14:00:57Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: Complete
  ready: 0
  startTime: '2027-01-08T14:00:49Z'
  succeeded: 1
  terminating: 0
  uncountedTerminatedPods: {}
---
apiVersion: batch/v1
kind: Job
metadata:
  creationTimestamp: '2027-01-08T14:16:25Z'
  generation: 3
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    percona.com/backup-job-name: xb-cron-orders-store-202718141625-q6fav
    percona.com/backup-name: cron-orders-store-202718141625-q6fav
    percona.com/backup-type: xtrabackup
    percona.com/cluster: orders
  name: xb-cron-orders-store-202718141625-q6fav
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: pxc.percona.com/v1
    controller: true
    kind: PerconaXtraDBClusterBackup
    name: cron-orders-store-202718141625-q6fav
    uid: 6b9a719d-bb4c-4a09-8620-7a40876e1e7e
  resourceVersion: '10820'
  uid: 4707eece-7f9d-4621-8f43-16d8bb757969
spec:
  backoffLimit: 10
  completionMode: NonIndexed
  completions: 1
  manualSelector: true
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      app.kubernetes.io/instance: orders
      app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
      app.kubernetes.io/name: percona-xtradb-cluster
      app.kubernetes.io/part-of: percona-xtradb-cluster
      percona.com/backup-job-name: xb-cron-orders-store-202718141625-q6fav
      percona.com/backup-name: cron-orders-store-202718141625-q6fav
      percona.com/backup-type: xtrabackup
      percona.com/cluster: orders
  suspend: false
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
        app.kubernetes.io/name: percona-xtradb-cluster
        app.kubernetes.io/part-of: percona-xtradb-cluster
        percona.com/backup-job-name: xb-cron-orders-store-202718141625-q6fav
        percona.com/backup-name: cron-orders-store-202718141625-q6fav
        percona.com/backup-type: xtrabackup
        percona.com/cluster: orders
    spec:
      containers:
      - command:
        - bash
        - /opt/percona/backup/backup.sh
        env:
        - name: BACKUP_DIR
          value: /backup
        - name: PXC_SERVICE
          value: orders-pxc
        - name: PXC_PASS
          valueFrom:
            secretKeyRef:
              key: xtrabackup
              name: orders-secrets
        - name: VERIFY_TLS
          value: 'true'
        - name: ACCESS_KEY_ID
          valueFrom:
            secretKeyRef:
              key: AWS_ACCESS_KEY_ID
              name: backup-credentials
        - name: SECRET_ACCESS_KEY
          valueFrom:
            secretKeyRef:
              key: AWS_SECRET_ACCESS_KEY
              name: backup-credentials
        - name: S3_SESSION_TOKEN
          valueFrom:
            secretKeyRef:
              key: AWS_SESSION_TOKEN
              name: backup-credentials
              optional: true
        - name: DEFAULT_REGION
          value: us-east-1
        - name: ENDPOINT
          value: http://s3.s3.svc.cluster.local:8333
        - name: S3_BUCKET
          value: backups
        - name: S3_BUCKET_PATH
          value: scenario-xtradb/orders/20270108-b25602ca/full/orders-2027-01-08-14:16:25-full
        image: percona/percona-xtradb-cluster:8.0.42-33.1
        imagePullPolicy: IfNotPresent
        name: xtrabackup
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /opt/percona
          name: bin
        - mountPath: /etc/mysql/ssl
          name: ssl
        - mountPath: /etc/mysql/ssl-internal
          name: ssl-internal
        - mountPath: /etc/mysql/vault-keyring-secret
          name: vault-keyring-secret
      dnsPolicy: ClusterFirst
      initContainers:
      - command:
        - /backup-init-entrypoint.sh
        image: percona/proxysql2:2.7.3
        imagePullPolicy: IfNotPresent
        name: backup-init
        resources:
          limits:
            cpu: 50m
            memory: 50M
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /opt/percona
          name: bin
      restartPolicy: Never
      schedulerName: default-scheduler
      securityContext:
        fsGroup: 1001
        supplementalGroups:
        - 1001
      terminationGracePeriodSeconds: 30
      volumes:
      - emptyDir: {}
        name: bin
      - name: ssl
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-ssl
      - name: ssl-internal
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-ssl-internal
      - name: vault-keyring-secret
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-vault
status:
  completionTime: '2027-01-08T14:29:55Z'
  conditions:
  - lastProbeTime: '2027-01-08T14:29:48Z'
    lastTransitionTime: '2027-01-08T14:29:48Z'
    message: Job resumed
    reason: JobResumed
    status: 'False'
    type: Suspended
  - lastProbeTime: '2027-01-08T14:29:55Z'
    lastTransitionTime: '2027-01-08T14:29:55Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: SuccessCriteriaMet
  - lastProbeTime: '2027-01-08T14:29:55Z'
    lastTransitionTime: '2027-01-08T14:29:55Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: Complete
  ready: 0
  startTime: '2027-01-08T14:29:48Z'
  succeeded: 1
  terminating: 0
  uncountedTerminatedPods: {}
---
apiVersion: batch/v1
kind: Job
metadata:
  creationTimestamp: '2027-01-08T14:32:23Z'
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    percona.com/backup-job-name: xb-cron-orders-store-202718143223-q6fav
    percona.com/backup-name: cron-orders-store-202718143223-q6fav
    percona.com/backup-type: xtrabackup
    percona.com/cluster: orders
  name: xb-cron-orders-store-202718143223-q6fav
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: pxc.percona.com/v1
    controller: true
    kind: PerconaXtraDBClusterBackup
    name: cron-orders-store-202718143223-q6fav
    uid: eeda9fa1-67a9-457c-9b73-69fce27dd68e
  resourceVersion: '11697'
  uid: 8d6515f8-bb3b-494b-80c7-0944a69a96bf
spec:
  backoffLimit: 10
  completionMode: NonIndexed
  completions: 1
  manualSelector: true
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      app.kubernetes.io/instance: orders
      app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
      app.kubernetes.io/name: percona-xtradb-cluster
      app.kubernetes.io/part-of: percona-xtradb-cluster
      percona.com/backup-job-name: xb-cron-orders-store-202718143223-q6fav
      percona.com/backup-name: cron-orders-store-202718143223-q6fav
      percona.com/backup-type: xtrabackup
      percona.com/cluster: orders
  suspend: false
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
        app.kubernetes.io/name: percona-xtradb-cluster
        app.kubernetes.io/part-of: percona-xtradb-cluster
        percona.com/backup-job-name: xb-cron-orders-store-202718143223-q6fav
        percona.com/backup-name: cron-orders-store-202718143223-q6fav
        percona.com/backup-type: xtrabackup
        percona.com/cluster: orders
    spec:
      containers:
      - command:
        - bash
        - /opt/percona/backup/backup.sh
        env:
        - name: BACKUP_DIR
          value: /backup
        - name: PXC_SERVICE
          value: orders-pxc
        - name: PXC_PASS
          valueFrom:
            secretKeyRef:
              key: xtrabackup
              name: orders-secrets
        - name: VERIFY_TLS
          value: 'true'
        - name: ACCESS_KEY_ID
          valueFrom:
            secretKeyRef:
              key: AWS_ACCESS_KEY_ID
              name: backup-credentials
        - name: SECRET_ACCESS_KEY
          valueFrom:
            secretKeyRef:
              key: AWS_SECRET_ACCESS_KEY
              name: backup-credentials
        - name: S3_SESSION_TOKEN
          valueFrom:
            secretKeyRef:
              key: AWS_SESSION_TOKEN
              name: backup-credentials
              optional: true
        - name: DEFAULT_REGION
          value: us-east-1
        - name: ENDPOINT
          value: http://s3.s3.svc.cluster.local:8333
        - name: S3_BUCKET
          value: backups
        - name: S3_BUCKET_PATH
          value: scenario-xtradb/orders/20270108-b25602ca/full/orders-2027-01-08-14:32:23-full
        image: percona/percona-xtradb-cluster:8.0.42-33.1
        imagePullPolicy: IfNotPresent
        name: xtrabackup
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /opt/percona
          name: bin
        - mountPath: /etc/mysql/ssl
          name: ssl
        - mountPath: /etc/mysql/ssl-internal
          name: ssl-internal
        - mountPath: /etc/mysql/vault-keyring-secret
          name: vault-keyring-secret
      dnsPolicy: ClusterFirst
      initContainers:
      - command:
        - /backup-init-entrypoint.sh
        image: percona/proxysql2:2.7.3
        imagePullPolicy: IfNotPresent
        name: backup-init
        resources:
          limits:
            cpu: 50m
            memory: 50M
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /opt/percona
          name: bin
      restartPolicy: Never
      schedulerName: default-scheduler
      securityContext:
        fsGroup: 1001
        supplementalGroups:
        - 1001
      terminationGracePeriodSeconds: 30
      volumes:
      - emptyDir: {}
        name: bin
      - name: ssl
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-ssl
      - name: ssl-internal
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-ssl-internal
      - name: vault-keyring-secret
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-vault
status:
  completionTime: '2027-01-08T14:32:32Z'
  conditions:
  - lastProbeTime: '2027-01-08T14:32:32Z'
    lastTransitionTime: '2027-01-08T14:32:32Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: SuccessCriteriaMet
  - lastProbeTime: '2027-01-08T14:32:32Z'
    lastTransitionTime: '2027-01-08T14:32:32Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: Complete
  ready: 0
  startTime: '2027-01-08T14:32:23Z'
  succeeded: 1
  terminating: 0
  uncountedTerminatedPods: {}
---
apiVersion: batch/v1
kind: Job
metadata:
  creationTimestamp: '2027-01-08T14:33:23Z'
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    percona.com/backup-job-name: xb-cron-orders-store-202718143323-q6fav
    percona.com/backup-name: cron-orders-store-202718143323-q6fav
    percona.com/backup-type: xtrabackup
    percona.com/cluster: orders
  name: xb-cron-orders-store-202718143323-q6fav
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: pxc.percona.com/v1
    controller: true
    kind: PerconaXtraDBClusterBackup
    name: cron-orders-store-202718143323-q6fav
    uid: 80532ef9-bddb-439c-ba35-1b3d8a4e80cb
  resourceVersion: '11868'
  uid: 61562f28-ea73-472d-8141-372315eb3455
spec:
  backoffLimit: 10
  completionMode: NonIndexed
  completions: 1
  manualSelector: true
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      app.kubernetes.io/instance: orders
      app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
      app.kubernetes.io/name: percona-xtradb-cluster
      app.kubernetes.io/part-of: percona-xtradb-cluster
      percona.com/backup-job-name: xb-cron-orders-store-202718143323-q6fav
      percona.com/backup-name: cron-orders-store-202718143323-q6fav
      percona.com/backup-type: xtrabackup
      percona.com/cluster: orders
  suspend: false
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
        app.kubernetes.io/name: percona-xtradb-cluster
        app.kubernetes.io/part-of: percona-xtradb-cluster
        percona.com/backup-job-name: xb-cron-orders-store-202718143323-q6fav
        percona.com/backup-name: cron-orders-store-202718143323-q6fav
        percona.com/backup-type: xtrabackup
        percona.com/cluster: orders
    spec:
      containers:
      - command:
        - bash
        - /opt/percona/backup/backup.sh
        env:
        - name: BACKUP_DIR
          value: /backup
        - name: PXC_SERVICE
          value: orders-pxc
        - name: PXC_PASS
          valueFrom:
            secretKeyRef:
              key: xtrabackup
              name: orders-secrets
        - name: VERIFY_TLS
          value: 'true'
        - name: ACCESS_KEY_ID
          valueFrom:
            secretKeyRef:
              key: AWS_ACCESS_KEY_ID
              name: backup-credentials
        - name: SECRET_ACCESS_KEY
          valueFrom:
            secretKeyRef:
              key: AWS_SECRET_ACCESS_KEY
              name: backup-credentials
        - name: S3_SESSION_TOKEN
          valueFrom:
            secretKeyRef:
              key: AWS_SESSION_TOKEN
              name: backup-credentials
              optional: true
        - name: DEFAULT_REGION
          value: us-east-1
        - name: ENDPOINT
          value: http://s3.s3.svc.cluster.local:8333
        - name: S3_BUCKET
          value: backups
        - name: S3_BUCKET_PATH
          value: scenario-xtradb/orders/20270108-b25602ca/full/orders-2027-01-08-14:33:23-full
        image: percona/percona-xtradb-cluster:8.0.42-33.1
        imagePullPolicy: IfNotPresent
        name: xtrabackup
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /opt/percona
          name: bin
        - mountPath: /etc/mysql/ssl
          name: ssl
        - mountPath: /etc/mysql/ssl-internal
          name: ssl-internal
        - mountPath: /etc/mysql/vault-keyring-secret
          name: vault-keyring-secret
      dnsPolicy: ClusterFirst
      initContainers:
      - command:
        - /backup-init-entrypoint.sh
        image: percona/proxysql2:2.7.3
        imagePullPolicy: IfNotPresent
        name: backup-init
        resources:
          limits:
            cpu: 50m
            memory: 50M
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /opt/percona
          name: bin
      restartPolicy: Never
      schedulerName: default-scheduler
      securityContext:
        fsGroup: 1001
        supplementalGroups:
        - 1001
      terminationGracePeriodSeconds: 30
      volumes:
      - emptyDir: {}
        name: bin
      - name: ssl
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-ssl
      - name: ssl-internal
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-ssl-internal
      - name: vault-keyring-secret
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-vault
status:
  completionTime: '2027-01-08T14:33:33Z'
  conditions:
  - lastProbeTime: '2027-01-08T14:33:33Z'
    lastTransitionTime: '2027-01-08T14:33:33Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: SuccessCriteriaMet
  - lastProbeTime: '2027-01-08T14:33:33Z'
    lastTransitionTime: '2027-01-08T14:33:33Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: Complete
  ready: 0
  startTime: '2027-01-08T14:33:23Z'
  succeeded: 1
  terminating: 0
  uncountedTerminatedPods: {}
---
apiVersion: batch/v1
kind: Job
metadata:
  creationTimestamp: '2027-01-08T14:35:23Z'
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    percona.com/backup-job-name: xb-cron-orders-store-202718143523-q6fav
    percona.com/backup-name: cron-orders-store-202718143523-q6fav
    percona.com/backup-type: xtrabackup
    percona.com/cluster: orders
  name: xb-cron-orders-store-202718143523-q6fav
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: pxc.percona.com/v1
    controller: true
    kind: PerconaXtraDBClusterBackup
    name: cron-orders-store-202718143523-q6fav
    uid: d2771e79-b801-4e3d-80e9-120e1b89ffae
  resourceVersion: '12387'
  uid: 8de68d18-41c4-4001-b1b7-c11838836072
spec:
  backoffLimit: 10
  completionMode: NonIndexed
  completions: 1
  manualSelector: true
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      app.kubernetes.io/instance: orders
      app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
      app.kubernetes.io/name: percona-xtradb-cluster
      app.kubernetes.io/part-of: percona-xtradb-cluster
      percona.com/backup-job-name: xb-cron-orders-store-202718143523-q6fav
      percona.com/backup-name: cron-orders-store-202718143523-q6fav
      percona.com/backup-type: xtrabackup
      percona.com/cluster: orders
  suspend: false
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
        app.kubernetes.io/name: percona-xtradb-cluster
        app.kubernetes.io/part-of: percona-xtradb-cluster
        percona.com/backup-job-name: xb-cron-orders-store-202718143523-q6fav
        percona.com/backup-name: cron-orders-store-202718143523-q6fav
        percona.com/backup-type: xtrabackup
        percona.com/cluster: orders
    spec:
      containers:
      - command:
        - bash
        - /opt/percona/backup/backup.sh
        env:
        - name: BACKUP_DIR
          value: /backup
        - name: PXC_SERVICE
          value: orders-pxc
        - name: PXC_PASS
          valueFrom:
            secretKeyRef:
              key: xtrabackup
              name: orders-secrets
        - name: VERIFY_TLS
          value: 'true'
        - name: ACCESS_KEY_ID
          valueFrom:
            secretKeyRef:
              key: AWS_ACCESS_KEY_ID
              name: backup-credentials
        - name: SECRET_ACCESS_KEY
          valueFrom:
            secretKeyRef:
              key: AWS_SECRET_ACCESS_KEY
              name: backup-credentials
        - name: S3_SESSION_TOKEN
          valueFrom:
            secretKeyRef:
              key: AWS_SESSION_TOKEN
              name: backup-credentials
              optional: true
        - name: DEFAULT_REGION
          value: us-east-1
        - name: ENDPOINT
          value: http://s3.s3.svc.cluster.local:8333
        - name: S3_BUCKET
          value: backups
        - name: S3_BUCKET_PATH
          value: scenario-xtradb/orders/20270108-b25602ca/full/orders-2027-01-08-14:35:23-full
        image: percona/percona-xtradb-cluster:8.0.42-33.1
        imagePullPolicy: IfNotPresent
        name: xtrabackup
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /opt/percona
          name: bin
        - mountPath: /etc/mysql/ssl
          name: ssl
        - mountPath: /etc/mysql/ssl-internal
          name: ssl-internal
        - mountPath: /etc/mysql/vault-keyring-secret
          name: vault-keyring-secret
      dnsPolicy: ClusterFirst
      initContainers:
      - command:
        - /backup-init-entrypoint.sh
        image: percona/proxysql2:2.7.3
        imagePullPolicy: IfNotPresent
        name: backup-init
        resources:
          limits:
            cpu: 50m
            memory: 50M
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /opt/percona
          name: bin
      restartPolicy: Never
      schedulerName: default-scheduler
      securityContext:
        fsGroup: 1001
        supplementalGroups:
        - 1001
      terminationGracePeriodSeconds: 30
      volumes:
      - emptyDir: {}
        name: bin
      - name: ssl
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-ssl
      - name: ssl-internal
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-ssl-internal
      - name: vault-keyring-secret
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-vault
status:
  completionTime: '2027-01-08T14:36:11Z'
  conditions:
  - lastProbeTime: '2027-01-08T14:36:11Z'
    lastTransitionTime: '2027-01-08T14:36:11Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: SuccessCriteriaMet
  - lastProbeTime: '2027-01-08T14:36:14Z'
    lastTransitionTime: '2027-01-08T14:36:14Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: Complete
  ready: 0
  startTime: '2027-01-08T14:35:23Z'
  succeeded: 1
  terminating: 0
  uncountedTerminatedPods: {}
---
apiVersion: batch/v1
kind: Job
metadata:
  creationTimestamp: '2027-01-08T14:40:23Z'
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    percona.com/backup-job-name: xb-cron-orders-store-202718144023-q6fav
    percona.com/backup-name: cron-orders-store-202718144023-q6fav
    percona.com/backup-type: xtrabackup
    percona.com/cluster: orders
  name: xb-cron-orders-store-202718144023-q6fav
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: pxc.percona.com/v1
    controller: true
    kind: PerconaXtraDBClusterBackup
    name: cron-orders-store-202718144023-q6fav
    uid: 9dc5a278-e116-47a5-a60d-ab1bd5a31cba
  resourceVersion: '13063'
  uid: 30424cdd-f66c-4016-93bb-64ea19d12bbd
spec:
  backoffLimit: 10
  completionMode: NonIndexed
  completions: 1
  manualSelector: true
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      app.kubernetes.io/instance: orders
      app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
      app.kubernetes.io/name: percona-xtradb-cluster
      app.kubernetes.io/part-of: percona-xtradb-cluster
      percona.com/backup-job-name: xb-cron-orders-store-202718144023-q6fav
      percona.com/backup-name: cron-orders-store-202718144023-q6fav
      percona.com/backup-type: xtrabackup
      percona.com/cluster: orders
  suspend: false
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
        app.kubernetes.io/name: percona-xtradb-cluster
        app.kubernetes.io/part-of: percona-xtradb-cluster
        percona.com/backup-job-name: xb-cron-orders-store-202718144023-q6fav
        percona.com/backup-name: cron-orders-store-202718144023-q6fav
        percona.com/backup-type: xtrabackup
        percona.com/cluster: orders
    spec:
      containers:
      - command:
        - bash
        - /opt/percona/backup/backup.sh
        env:
        - name: BACKUP_DIR
          value: /backup
        - name: PXC_SERVICE
          value: orders-pxc
        - name: PXC_PASS
          valueFrom:
            secretKeyRef:
              key: xtrabackup
              name: orders-secrets
        - name: VERIFY_TLS
          value: 'true'
        - name: ACCESS_KEY_ID
          valueFrom:
            secretKeyRef:
              key: AWS_ACCESS_KEY_ID
              name: backup-credentials
        - name: SECRET_ACCESS_KEY
          valueFrom:
            secretKeyRef:
              key: AWS_SECRET_ACCESS_KEY
              name: backup-credentials
        - name: S3_SESSION_TOKEN
          valueFrom:
            secretKeyRef:
              key: AWS_SESSION_TOKEN
              name: backup-credentials
              optional: true
        - name: DEFAULT_REGION
          value: us-east-1
        - name: ENDPOINT
          value: http://s3.s3.svc.cluster.local:8333
        - name: S3_BUCKET
          value: backups
        - name: S3_BUCKET_PATH
          value: scenario-xtradb/orders/20270108-b25602ca/full/orders-2027-01-08-14:40:23-full
        image: percona/percona-xtradb-cluster:8.0.42-33.1
        imagePullPolicy: IfNotPresent
        name: xtrabackup
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /opt/percona
          name: bin
        - mountPath: /etc/mysql/ssl
          name: ssl
        - mountPath: /etc/mysql/ssl-internal
          name: ssl-internal
        - mountPath: /etc/mysql/vault-keyring-secret
          name: vault-keyring-secret
      dnsPolicy: ClusterFirst
      initContainers:
      - command:
        - /backup-init-entrypoint.sh
        image: percona/proxysql2:2.7.3
        imagePullPolicy: IfNotPresent
        name: backup-init
        resources:
          limits:
            cpu: 50m
            memory: 50M
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /opt/percona
          name: bin
      restartPolicy: Never
      schedulerName: default-scheduler
      securityContext:
        fsGroup: 1001
        supplementalGroups:
        - 1001
      terminationGracePeriodSeconds: 30
      volumes:
      - emptyDir: {}
        name: bin
      - name: ssl
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-ssl
      - name: ssl-internal
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-ssl-internal
      - name: vault-keyring-secret
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-vault
status:
  completionTime: '2027-01-08T14:40:34Z'
  conditions:
  - lastProbeTime: '2027-01-08T14:40:34Z'
    lastTransitionTime: '2027-01-08T14:40:34Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: SuccessCriteriaMet
  - lastProbeTime: '2027-01-08T14:40:34Z'
    lastTransitionTime: '2027-01-08T14:40:34Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: Complete
  ready: 0
  startTime: '2027-01-08T14:40:23Z'
  succeeded: 1
  terminating: 0
  uncountedTerminatedPods: {}
---
apiVersion: batch/v1
kind: Job
metadata:
  creationTimestamp: '2027-01-08T14:41:23Z'
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    percona.com/backup-job-name: xb-cron-orders-store-202718144123-q6fav
    percona.com/backup-name: cron-orders-store-202718144123-q6fav
    percona.com/backup-type: xtrabackup
    percona.com/cluster: orders
  name: xb-cron-orders-store-202718144123-q6fav
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: pxc.percona.com/v1
    controller: true
    kind: PerconaXtraDBClusterBackup
    name: cron-orders-store-202718144123-q6fav
    uid: 3645c44a-2dd7-48ab-a3f6-92cc8a1df7e1
  resourceVersion: '13271'
  uid: 0cda35c6-4252-4724-8c71-13a750b3d848
spec:
  backoffLimit: 10
  completionMode: NonIndexed
  completions: 1
  manualSelector: true
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      app.kubernetes.io/instance: orders
      app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
      app.kubernetes.io/name: percona-xtradb-cluster
      app.kubernetes.io/part-of: percona-xtradb-cluster
      percona.com/backup-job-name: xb-cron-orders-store-202718144123-q6fav
      percona.com/backup-name: cron-orders-store-202718144123-q6fav
      percona.com/backup-type: xtrabackup
      percona.com/cluster: orders
  suspend: false
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
        app.kubernetes.io/name: percona-xtradb-cluster
        app.kubernetes.io/part-of: percona-xtradb-cluster
        percona.com/backup-job-name: xb-cron-orders-store-202718144123-q6fav
        percona.com/backup-name: cron-orders-store-202718144123-q6fav
        percona.com/backup-type: xtrabackup
        percona.com/cluster: orders
    spec:
      containers:
      - command:
        - bash
        - /opt/percona/backup/backup.sh
        env:
        - name: BACKUP_DIR
          value: /backup
        - name: PXC_SERVICE
          value: orders-pxc
        - name: PXC_PASS
          valueFrom:
            secretKeyRef:
              key: xtrabackup
              name: orders-secrets
        - name: VERIFY_TLS
          value: 'true'
        - name: ACCESS_KEY_ID
          valueFrom:
            secretKeyRef:
              key: AWS_ACCESS_KEY_ID
              name: backup-credentials
        - name: SECRET_ACCESS_KEY
          valueFrom:
            secretKeyRef:
              key: AWS_SECRET_ACCESS_KEY
              name: backup-credentials
        - name: S3_SESSION_TOKEN
          valueFrom:
            secretKeyRef:
              key: AWS_SESSION_TOKEN
              name: backup-credentials
              optional: true
        - name: DEFAULT_REGION
          value: us-east-1
        - name: ENDPOINT
          value: http://s3.s3.svc.cluster.local:8333
        - name: S3_BUCKET
          value: backups
        - name: S3_BUCKET_PATH
          value: scenario-xtradb/orders/20270108-b25602ca/full/orders-2027-01-08-14:41:23-full
        image: percona/percona-xtradb-cluster:8.0.42-33.1
        imagePullPolicy: IfNotPresent
        name: xtrabackup
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /opt/percona
          name: bin
        - mountPath: /etc/mysql/ssl
          name: ssl
        - mountPath: /etc/mysql/ssl-internal
          name: ssl-internal
        - mountPath: /etc/mysql/vault-keyring-secret
          name: vault-keyring-secret
      dnsPolicy: ClusterFirst
      initContainers:
      - command:
        - /backup-init-entrypoint.sh
        image: percona/proxysql2:2.7.3
        imagePullPolicy: IfNotPresent
        name: backup-init
        resources:
          limits:
            cpu: 50m
            memory: 50M
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /opt/percona
          name: bin
      restartPolicy: Never
      schedulerName: default-scheduler
      securityContext:
        fsGroup: 1001
        supplementalGroups:
        - 1001
      terminationGracePeriodSeconds: 30
      volumes:
      - emptyDir: {}
        name: bin
      - name: ssl
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-ssl
      - name: ssl-internal
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-ssl-internal
      - name: vault-keyring-secret
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-vault
status:
  completionTime: '2027-01-08T14:41:34Z'
  conditions:
  - lastProbeTime: '2027-01-08T14:41:34Z'
    lastTransitionTime: '2027-01-08T14:41:34Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: SuccessCriteriaMet
  - lastProbeTime: '2027-01-08T14:41:34Z'
    lastTransitionTime: '2027-01-08T14:41:34Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: Complete
  ready: 0
  startTime: '2027-01-08T14:41:23Z'
  succeeded: 1
  terminating: 0
  uncountedTerminatedPods: {}
---
apiVersion: batch/v1
kind: Job
metadata:
  creationTimestamp: '2027-01-08T14:42:23Z'
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    percona.com/backup-job-name: xb-cron-orders-store-202718144223-q6fav
    percona.com/backup-name: cron-orders-store-202718144223-q6fav
    percona.com/backup-type: xtrabackup
    percona.com/cluster: orders
  name: xb-cron-orders-store-202718144223-q6fav
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: pxc.percona.com/v1
    controller: true
    kind: PerconaXtraDBClusterBackup
    name: cron-orders-store-202718144223-q6fav
    uid: e61238df-70f5-430c-906c-c1e809e393de
  resourceVersion: '13440'
  uid: cfbe668f-7095-430d-bbf9-c80ddb178096
spec:
  backoffLimit: 10
  completionMode: NonIndexed
  completions: 1
  manualSelector: true
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      app.kubernetes.io/instance: orders
      app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
      app.kubernetes.io/name: percona-xtradb-cluster
      app.kubernetes.io/part-of: percona-xtradb-cluster
      percona.com/backup-job-name: xb-cron-orders-store-202718144223-q6fav
      percona.com/backup-name: cron-orders-store-202718144223-q6fav
      percona.com/backup-type: xtrabackup
      percona.com/cluster: orders
  suspend: false
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
        app.kubernetes.io/name: percona-xtradb-cluster
        app.kubernetes.io/part-of: percona-xtradb-cluster
        percona.com/backup-job-name: xb-cron-orders-store-202718144223-q6fav
        percona.com/backup-name: cron-orders-store-202718144223-q6fav
        percona.com/backup-type: xtrabackup
        percona.com/cluster: orders
    spec:
      containers:
      - command:
        - bash
        - /opt/percona/backup/backup.sh
        env:
        - name: BACKUP_DIR
          value: /backup
        - name: PXC_SERVICE
          value: orders-pxc
        - name: PXC_PASS
          valueFrom:
            secretKeyRef:
              key: xtrabackup
              name: orders-secrets
        - name: VERIFY_TLS
          value: 'true'
        - name: ACCESS_KEY_ID
          valueFrom:
            secretKeyRef:
              key: AWS_ACCESS_KEY_ID
              name: backup-credentials
        - name: SECRET_ACCESS_KEY
          valueFrom:
            secretKeyRef:
              key: AWS_SECRET_ACCESS_KEY
              name: backup-credentials
        - name: S3_SESSION_TOKEN
          valueFrom:
            secretKeyRef:
              key: AWS_SESSION_TOKEN
              name: backup-credentials
              optional: true
        - name: DEFAULT_REGION
          value: us-east-1
        - name: ENDPOINT
          value: http://s3.s3.svc.cluster.local:8333
        - name: S3_BUCKET
          value: backups
        - name: S3_BUCKET_PATH
          value: scenario-xtradb/orders/20270108-b25602ca/full/orders-2027-01-08-14:42:23-full
        image: percona/percona-xtradb-cluster:8.0.42-33.1
        imagePullPolicy: IfNotPresent
        name: xtrabackup
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /opt/percona
          name: bin
        - mountPath: /etc/mysql/ssl
          name: ssl
        - mountPath: /etc/mysql/ssl-internal
          name: ssl-internal
        - mountPath: /etc/mysql/vault-keyring-secret
          name: vault-keyring-secret
      dnsPolicy: ClusterFirst
      initContainers:
      - command:
        - /backup-init-entrypoint.sh
        image: percona/proxysql2:2.7.3
        imagePullPolicy: IfNotPresent
        name: backup-init
        resources:
          limits:
            cpu: 50m
            memory: 50M
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /opt/percona
          name: bin
      restartPolicy: Never
      schedulerName: default-scheduler
      securityContext:
        fsGroup: 1001
        supplementalGroups:
        - 1001
      terminationGracePeriodSeconds: 30
      volumes:
      - emptyDir: {}
        name: bin
      - name: ssl
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-ssl
      - name: ssl-internal
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-ssl-internal
      - name: vault-keyring-secret
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-vault
status:
  completionTime: '2027-01-08T14:42:33Z'
  conditions:
  - lastProbeTime: '2027-01-08T14:42:33Z'
    lastTransitionTime: '2027-01-08T14:42:33Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: SuccessCriteriaMet
  - lastProbeTime: '2027-01-08T14:42:34Z'
    lastTransitionTime: '2027-01-08T14:42:34Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: Complete
  ready: 0
  startTime: '2027-01-08T14:42:23Z'
  succeeded: 1
  terminating: 0
  uncountedTerminatedPods: {}
---
apiVersion: batch/v1
kind: Job
metadata:
  creationTimestamp: '2027-01-08T14:08:25Z'
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    percona.com/backup-job-name: xb-cron-orders-store-20271814825-q6fav
    percona.com/backup-name: cron-orders-store-20271814825-q6fav
    percona.com/backup-type: xtrabackup
    percona.com/cluster: orders
  name: xb-cron-orders-store-20271814825-q6fav
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: pxc.percona.com/v1
    controller: true
    kind: PerconaXtraDBClusterBackup
    name: cron-orders-store-20271814825-q6fav
    uid: d5318e0f-754a-4ad0-ab09-71cdd77dc672
  resourceVersion: '5613'
  uid: 4575f806-1e82-4487-b75c-4ae2ad505e17
spec:
  backoffLimit: 10
  completionMode: NonIndexed
  completions: 1
  manualSelector: true
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      app.kubernetes.io/instance: orders
      app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
      app.kubernetes.io/name: percona-xtradb-cluster
      app.kubernetes.io/part-of: percona-xtradb-cluster
      percona.com/backup-job-name: xb-cron-orders-store-20271814825-q6fav
      percona.com/backup-name: cron-orders-store-20271814825-q6fav
      percona.com/backup-type: xtrabackup
      percona.com/cluster: orders
  suspend: false
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
        app.kubernetes.io/name: percona-xtradb-cluster
        app.kubernetes.io/part-of: percona-xtradb-cluster
        percona.com/backup-job-name: xb-cron-orders-store-20271814825-q6fav
        percona.com/backup-name: cron-orders-store-20271814825-q6fav
        percona.com/backup-type: xtrabackup
        percona.com/cluster: orders
    spec:
      containers:
      - command:
        - bash
        - /opt/percona/backup/backup.sh
        env:
        - name: BACKUP_DIR
          value: /backup
        - name: PXC_SERVICE
          value: orders-pxc
        - name: PXC_PASS
          valueFrom:
            secretKeyRef:
              key: xtrabackup
              name: orders-secrets
        - name: VERIFY_TLS
          value: 'true'
        - name: ACCESS_KEY_ID
          valueFrom:
            secretKeyRef:
              key: AWS_ACCESS_KEY_ID
              name: backup-credentials
        - name: SECRET_ACCESS_KEY
          valueFrom:
            secretKeyRef:
              key: AWS_SECRET_ACCESS_KEY
              name: backup-credentials
        - name: S3_SESSION_TOKEN
          valueFrom:
            secretKeyRef:
              key: AWS_SESSION_TOKEN
              name: backup-credentials
              optional: true
        - name: DEFAULT_REGION
          value: us-east-1
        - name: ENDPOINT
          value: http://s3.s3.svc.cluster.local:8333
        - name: S3_BUCKET
          value: backups
        - name: S3_BUCKET_PATH
          value: scenario-xtradb/orders/20270108-b25602ca/full/orders-2027-01-08-14:08:25-full
        image: percona/percona-xtradb-cluster:8.0.42-33.1
        imagePullPolicy: IfNotPresent
        name: xtrabackup
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /opt/percona
          name: bin
        - mountPath: /etc/mysql/ssl
          name: ssl
        - mountPath: /etc/mysql/ssl-internal
          name: ssl-internal
        - mountPath: /etc/mysql/vault-keyring-secret
          name: vault-keyring-secret
      dnsPolicy: ClusterFirst
      initContainers:
      - command:
        - /backup-init-entrypoint.sh
        image: percona/proxysql2:2.7.3
        imagePullPolicy: IfNotPresent
        name: backup-init
        resources:
          limits:
            cpu: 50m
            memory: 50M
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /opt/percona
          name: bin
      restartPolicy: Never
      schedulerName: default-scheduler
      securityContext:
        fsGroup: 1001
        supplementalGroups:
        - 1001
      terminationGracePeriodSeconds: 30
      volumes:
      - emptyDir: {}
        name: bin
      - name: ssl
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-ssl
      - name: ssl-internal
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-ssl-internal
      - name: vault-keyring-secret
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-vault
status:
  completionTime: '2027-01-08T14:08:35Z'
  conditions:
  - lastProbeTime: '2027-01-08T14:08:35Z'
    lastTransitionTime: '2027-01-08T14:08:35Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: SuccessCriteriaMet
  - lastProbeTime: '2027-01-08T14:08:35Z'
    lastTransitionTime: '2027-01-08T14:08:35Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: Complete
  ready: 0
  startTime: '2027-01-08T14:08:25Z'
  succeeded: 1
  terminating: 0
  uncountedTerminatedPods: {}
---
apiVersion: batch/v1
kind: Job
metadata:
  creationTimestamp: '2027-01-08T14:09:25Z'
  generation: 1
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    percona.com/backup-job-name: xb-cron-orders-store-20271814925-q6fav
    percona.com/backup-name: cron-orders-store-20271814925-q6fav
    percona.com/backup-type: xtrabackup
    percona.com/cluster: orders
  name: xb-cron-orders-store-20271814925-q6fav
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: pxc.percona.com/v1
    controller: true
    kind: PerconaXtraDBClusterBackup
    name: cron-orders-store-20271814925-q6fav
    uid: 4780a34e-cdcb-4dbc-916a-91e198a8f023
  resourceVersion: '5909'
  uid: 85429dae-159a-4234-8cae-25ceee94e226
spec:
  backoffLimit: 10
  completionMode: NonIndexed
  completions: 1
  manualSelector: true
  parallelism: 1
  podReplacementPolicy: TerminatingOrFailed
  selector:
    matchLabels:
      app.kubernetes.io/instance: orders
      app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
      app.kubernetes.io/name: percona-xtradb-cluster
      app.kubernetes.io/part-of: percona-xtradb-cluster
      percona.com/backup-job-name: xb-cron-orders-store-20271814925-q6fav
      percona.com/backup-name: cron-orders-store-20271814925-q6fav
      percona.com/backup-type: xtrabackup
      percona.com/cluster: orders
  suspend: false
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
        app.kubernetes.io/name: percona-xtradb-cluster
        app.kubernetes.io/part-of: percona-xtradb-cluster
        percona.com/backup-job-name: xb-cron-orders-store-20271814925-q6fav
        percona.com/backup-name: cron-orders-store-20271814925-q6fav
        percona.com/backup-type: xtrabackup
        percona.com/cluster: orders
    spec:
      containers:
      - command:
        - bash
        - /opt/percona/backup/backup.sh
        env:
        - name: BACKUP_DIR
          value: /backup
        - name: PXC_SERVICE
          value: orders-pxc
        - name: PXC_PASS
          valueFrom:
            secretKeyRef:
              key: xtrabackup
              name: orders-secrets
        - name: VERIFY_TLS
          value: 'true'
        - name: ACCESS_KEY_ID
          valueFrom:
            secretKeyRef:
              key: AWS_ACCESS_KEY_ID
              name: backup-credentials
        - name: SECRET_ACCESS_KEY
          valueFrom:
            secretKeyRef:
              key: AWS_SECRET_ACCESS_KEY
              name: backup-credentials
        - name: S3_SESSION_TOKEN
          valueFrom:
            secretKeyRef:
              key: AWS_SESSION_TOKEN
              name: backup-credentials
              optional: true
        - name: DEFAULT_REGION
          value: us-east-1
        - name: ENDPOINT
          value: http://s3.s3.svc.cluster.local:8333
        - name: S3_BUCKET
          value: backups
        - name: S3_BUCKET_PATH
          value: scenario-xtradb/orders/20270108-b25602ca/full/orders-2027-01-08-14:09:25-full
        image: percona/percona-xtradb-cluster:8.0.42-33.1
        imagePullPolicy: IfNotPresent
        name: xtrabackup
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /opt/percona
          name: bin
        - mountPath: /etc/mysql/ssl
          name: ssl
        - mountPath: /etc/mysql/ssl-internal
          name: ssl-internal
        - mountPath: /etc/mysql/vault-keyring-secret
          name: vault-keyring-secret
      dnsPolicy: ClusterFirst
      initContainers:
      - command:
        - /backup-init-entrypoint.sh
        image: percona/proxysql2:2.7.3
        imagePullPolicy: IfNotPresent
        name: backup-init
        resources:
          limits:
            cpu: 50m
            memory: 50M
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /opt/percona
          name: bin
      restartPolicy: Never
      schedulerName: default-scheduler
      securityContext:
        fsGroup: 1001
        supplementalGroups:
        - 1001
      terminationGracePeriodSeconds: 30
      volumes:
      - emptyDir: {}
        name: bin
      - name: ssl
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-ssl
      - name: ssl-internal
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-ssl-internal
      - name: vault-keyring-secret
        secret:
          defaultMode: 420
          optional: true
          secretName: orders-vault
status:
  completionTime: '2027-01-08T14:09:35Z'
  conditions:
  - lastProbeTime: '2027-01-08T14:09:35Z'
    lastTransitionTime: '2027-01-08T14:09:35Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: SuccessCriteriaMet
  - lastProbeTime: '2027-01-08T14:09:35Z'
    lastTransitionTime: '2027-01-08T14:09:35Z'
    message: Reached expected number of succeeded pods
    reason: CompletionsReached
    status: 'True'
    type: Complete
  ready: 0
  startTime: '2027-01-08T14:09:25Z'
  succeeded: 1
  terminating: 0
  uncountedTerminatedPods: {}
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T14:51:05Z'
  creationTimestamp: '2027-01-08T14:49:53Z'
  labels:
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    endpoints.kubernetes.io/managed-by: endpoint-controller
  name: orders-haproxy
  namespace: scenario-xtradb
  resourceVersion: '15386'
  uid: 1ea1075b-0878-4159-9744-f32f05ac33de
subsets:
- addresses:
  - hostname: orders-haproxy-0
    ip: 10.244.0.80
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-haproxy-0
      namespace: scenario-xtradb
      uid: 82b54ef1-361a-4789-9c52-66df4c0bd052
  - hostname: orders-haproxy-1
    ip: 10.244.0.83
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-haproxy-1
      namespace: scenario-xtradb
      uid: 50ef5f30-6088-47e2-bc1c-3be5c0bf7bb9
  ports:
  - name: stats
    port: 8404
    protocol: TCP
  - name: mysql-admin
    port: 33062
    protocol: TCP
  - name: mysqlx
    port: 33060
    protocol: TCP
  - name: proxy-protocol
    port: 3309
    protocol: TCP
  - name: mysql
    port: 3306
    protocol: TCP
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T14:51:05Z'
  creationTimestamp: '2027-01-08T14:49:54Z'
  labels:
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    endpoints.kubernetes.io/managed-by: endpoint-controller
  name: orders-haproxy-replicas
  namespace: scenario-xtradb
  resourceVersion: '15387'
  uid: c41901a4-af7d-4d23-b7af-160b3eb15643
subsets:
- addresses:
  - ip: 10.244.0.80
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-haproxy-0
      namespace: scenario-xtradb
      uid: 82b54ef1-361a-4789-9c52-66df4c0bd052
  - ip: 10.244.0.83
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-haproxy-1
      namespace: scenario-xtradb
      uid: 50ef5f30-6088-47e2-bc1c-3be5c0bf7bb9
  ports:
  - name: mysql-replicas
    port: 3307
    protocol: TCP
---
apiVersion: v1
kind: Endpoints
metadata:
  creationTimestamp: '2027-01-08T14:49:53Z'
  labels:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    endpoints.kubernetes.io/managed-by: endpoint-controller
    service.kubernetes.io/headless: ''
  name: orders-pxc
  namespace: scenario-xtradb
  resourceVersion: '15795'
  uid: abff1e6e-664e-4363-9d9a-00c2e9ddbcb5
subsets:
- addresses:
  - hostname: orders-pxc-0
    ip: 10.244.0.79
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-pxc-0
      namespace: scenario-xtradb
      uid: 8fb6ad43-c150-47dd-86a7-e04c2e587924
  - hostname: orders-pxc-2
    ip: 10.244.0.82
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-pxc-2
      namespace: scenario-xtradb
      uid: 11e69d57-996e-43b0-adac-fd9870fef034
  ports:
  - name: mysql-admin
    port: 33062
    protocol: TCP
  - name: mysqlx
    port: 33060
    protocol: TCP
  - name: mysql
    port: 3306
    protocol: TCP
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T14:52:44Z'
  creationTimestamp: '2027-01-08T14:49:53Z'
  labels:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    endpoints.kubernetes.io/managed-by: endpoint-controller
    service.kubernetes.io/headless: ''
  name: orders-pxc-unready
  namespace: scenario-xtradb
  resourceVersion: '15816'
  uid: 01bf17b6-29a0-4d69-bc86-50d899bcbbef
subsets:
- addresses:
  - ip: 10.244.0.79
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-pxc-0
      namespace: scenario-xtradb
      uid: 8fb6ad43-c150-47dd-86a7-e04c2e587924
  - ip: 10.244.0.82
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-pxc-2
      namespace: scenario-xtradb
      uid: 11e69d57-996e-43b0-adac-fd9870fef034
  ports:
  - name: mysql-admin
    port: 33062
    protocol: TCP
  - name: mysqlx
    port: 33060
    protocol: TCP
  - name: mysql
    port: 3306
    protocol: TCP
