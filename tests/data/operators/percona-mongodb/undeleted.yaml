apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-09T02:03:05Z'
  labels:
    firebreak.dev/runs: enabled
    kubernetes.io/metadata.name: scenario-percona-mongodb
  name: scenario-percona-mongodb
  resourceVersion: '620'
  uid: 02117ba7-ac1f-49a8-985a-b8a75a706088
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
  creationTimestamp: '2027-01-09T02:00:52Z'
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: node-0
    kubernetes.io/os: linux
  name: node-0
  resourceVersion: '602'
  uid: 7e031e4a-ee95-43ff-888f-b2fefccccdcb
spec: {}
status:
  conditions:
  - lastHeartbeatTime: '2027-01-09T02:02:55Z'
    lastTransitionTime: '2027-01-09T02:00:52Z'
    message: kubelet has sufficient memory available
    reason: KubeletHasSufficientMemory
    status: 'False'
    type: MemoryPressure
  - lastHeartbeatTime: '2027-01-09T02:02:55Z'
    lastTransitionTime: '2027-01-09T02:00:52Z'
    message: kubelet has no disk pressure
    reason: KubeletHasNoDiskPressure
    status: 'False'
    type: DiskPressure
  - lastHeartbeatTime: '2027-01-09T02:02:55Z'
    lastTransitionTime: '2027-01-09T02:00:52Z'
    message: kubelet has sufficient PID available
    reason: KubeletHasSufficientPID
    status: 'False'
    type: PIDPressure
  - lastHeartbeatTime: '2027-01-09T02:02:55Z'
    lastTransitionTime: '2027-01-09T02:00:53Z'
    message: kubelet is posting ready status
    reason: KubeletReady
    status: 'True'
    type: Ready
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  creationTimestamp: '2027-01-09T02:03:07Z'
  labels:
    scenario: scenario-percona-mongodb
  name: scenario-percona-mongodb
  resourceVersion: '626'
  uid: 4f40cc3c-a861-4eff-82eb-0280936bfd7e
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
  creationTimestamp: '2027-01-09T02:03:09Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-percona-mongodb
  name: scenario-percona-mongodb-1799460188-12
  resourceVersion: '1562'
  uid: 88394d85-3401-4010-8d98-0c6ff8c93f74
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: mongod-data-orders-rs0-0
    namespace: scenario-percona-mongodb
    resourceVersion: '1560'
    uid: a7bb93c5-a1e0-4a77-84d5-9c7f44c2cd9a
  hostPath:
    path: /tmp/scenario-percona-mongodb-1799460188-12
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
  storageClassName: scenario-percona-mongodb
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-09T02:07:08Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-09T02:03:09Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-percona-mongodb
  name: scenario-percona-mongodb-1799460188-13
  resourceVersion: '1580'
  uid: 66ed3523-767a-4e2c-9006-9186bb13f449
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: mongod-data-orders-rs0-2
    namespace: scenario-percona-mongodb
    resourceVersion: '1578'
    uid: 109ff1f9-cbca-4823-bd0d-4ae75d0934c1
  hostPath:
    path: /tmp/scenario-percona-mongodb-1799460188-13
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
  storageClassName: scenario-percona-mongodb
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-09T02:07:10Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-09T02:03:08Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-percona-mongodb
  name: scenario-percona-mongodb-1799460188-2
  resourceVersion: '1571'
  uid: 852dee5c-f344-4665-86cb-2c48c87dd0a9
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: mongod-data-orders-rs0-1
    namespace: scenario-percona-mongodb
    resourceVersion: '1569'
    uid: 2e12cfb7-1b40-43c9-8e8d-cf2cb1c9e8c1
  hostPath:
    path: /tmp/scenario-percona-mongodb-1799460188-2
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
  storageClassName: scenario-percona-mongodb
  volumeMode: Filesystem
status:
  lastPhaseTransitionTime: '2027-01-09T02:07:09Z'
  phase: Bound
---
apiVersion: psmdb.percona.com/v1
kind: PerconaServerMongoDB
metadata:
  annotations:
    firebreak.dev/backup-injected: '{"added":["/spec/backup"],"generation":1,"policy":"scenario-percona-mongodb","spec":{"backup":{"enabled":true,"image":"percona/percona-backup-mongodb:2.15.0","storages":{"store":{"s3":{"bucket":"backups","credentialsSecret":"backup-credentials","endpointUrl":"http://s3.s3.svc.cluster.local:8333","prefix":"scenario-percona-mongodb/orders/20270109-969929a0","region":"us-east-1"},"type":"s3"}},"tasks":[{"enabled":true,"name":"daily","retention":{"count":7,"deleteFromStorage":false,"type":"count"},"schedule":"0 14 * * *","storageName":"store"}]}},"stamp":"20270109-969929a0"}'
  creationTimestamp: '2027-01-09T02:07:13Z'
  finalizers:
  - percona.com/delete-psmdb-pvc
  generation: 1
  name: orders
  namespace: scenario-percona-mongodb
  resourceVersion: '1765'
  uid: 22c772c0-2e43-4e73-bbd5-940348531766
spec:
  backup:
    enabled: true
    image: percona/percona-backup-mongodb:2.15.0
    startingDeadlineSeconds: 120
    storages:
      store:
        s3:
          bucket: backups
          credentialsSecret: backup-credentials
          endpointUrl: http://s3.s3.svc.cluster.local:8333
          prefix: scenario-percona-mongodb/orders/20270109-969929a0
          region: us-east-1
        type: s3
    tasks:
    - enabled: true
      name: daily
      retention:
        count: 7
        deleteFromStorage: false
        type: count
      schedule: 0 14 * * *
      storageName: store
  crVersion: 1.23.0
  image: percona/percona-server-mongodb:8.0.23
  imagePullPolicy: IfNotPresent
  replsets:
  - affinity:
      antiAffinityTopologyKey: none
    name: rs0
    readinessProbe:
      failureThreshold: 3
      periodSeconds: 10
      timeoutSeconds: 10
    size: 3
    volumeSpec:
      persistentVolumeClaim:
        resources:
          requests:
            storage: 1Gi
        storageClassName: scenario-percona-mongodb
  secrets:
    users: orders-secrets
  updateStrategy: SmartUpdate
  upgradeOptions:
    apply: disabled
status:
  backupConfigHash: bb39583eaf893f4e854efb97e327f165b1a676a45b900f3dce978f8d9c481d7b
  backupImage: percona/percona-backup-mongodb:2.15.0
  backupVersion: 2.15.0
  conditions:
  - lastTransitionTime: '2027-01-09T02:07:13Z'
    status: 'False'
    type: sharding
  - lastTransitionTime: '2027-01-09T02:07:14Z'
    status: 'True'
    type: TLSSecretsReady
  - lastTransitionTime: '2027-01-09T02:07:14Z'
    status: 'True'
    type: initializing
  - lastTransitionTime: '2027-01-09T02:07:52Z'
    reason: PBMConfigurationIsUpToDate
    status: 'True'
    type: PBMReady
  - lastTransitionTime: '2027-01-09T02:08:03Z'
    status: 'True'
    type: ready
  host: orders-rs0.scenario-percona-mongodb.svc.cluster.local
  mongoImage: percona/percona-server-mongodb:8.0.23
  mongoVersion: 8.0.23
  observedGeneration: 1
  ready: 3
  replsets:
    rs0:
      initialized: true
      members:
        orders-rs0-0:
          name: orders-rs0-0.orders-rs0.scenario-percona-mongodb.svc.cluster.local:27017
          state: 1
          stateStr: PRIMARY
        orders-rs0-1:
          name: orders-rs0-1.orders-rs0.scenario-percona-mongodb.svc.cluster.local:27017
          state: 2
          stateStr: SECONDARY
        orders-rs0-2:
          name: orders-rs0-2.orders-rs0.scenario-percona-mongodb.svc.cluster.local:27017
          state: 2
          stateStr: SECONDARY
      ready: 3
      size: 3
      status: ready
  size: 3
  state: ready
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    percona.com/last-config-hash: eyJyZXBsaWNhcyI6Mywic2VsZWN0b3IiOnsibWF0Y2hMYWJlbHMiOnsiYXBwLmt1YmVybmV0ZXMuaW8vY29tcG9uZW50IjoibW9uZ29kIiwiYXBwLmt1YmVybmV0ZXMuaW8vaW5zdGFuY2UiOiJvcmRlcnMiLCJhcHAua3ViZXJuZXRlcy5pby9tYW5hZ2VkLWJ5IjoicGVyY29uYS1zZXJ2ZXItbW9uZ29kYi1vcGVyYXRvciIsImFwcC5rdWJlcm5ldGVzLmlvL25hbWUiOiJwZXJjb25hLXNlcnZlci1tb25nb2RiIiwiYXBwLmt1YmVybmV0ZXMuaW8vcGFydC1vZiI6InBlcmNvbmEtc2VydmVyLW1vbmdvZGIiLCJhcHAua3ViZXJuZXRlcy5pby9yZXBsc2V0IjoicnMwIn19LCJ0ZW1wbGF0ZSI6eyJtZXRhZGF0YSI6eyJsYWJlbHMiOnsiYXBwLmt1YmVybmV0ZXMuaW8vY29tcG9uZW50IjoibW9uZ29kIiwiYXBwLmt1YmVybmV0ZXMuaW8vaW5zdGFuY2UiOiJvcmRlcnMiLCJhcHAua3ViZXJuZXRlcy5pby9tYW5hZ2VkLWJ5IjoicGVyY29uYS1zZXJ2ZXItbW9uZ29kYi1vcGVyYXRvciIsImFwcC5rdWJlcm5ldGVzLmlvL25hbWUiOiJwZXJjb25hLXNlcnZlci1tb25nb2RiIiwiYXBwLmt1YmVybmV0ZXMuaW8vcGFydC1vZiI6InBlcmNvbmEtc2VydmVyLW1vbmdvZGIiLCJhcHAua3ViZXJuZXRlcy5pby9yZXBsc2V0IjoicnMwIn0sImFubm90YXRpb25zIjp7InBlcmNvbmEuY29tL3NzbC1oYXNoIjoiYTQzYmFlZTJlMjJlYzY3MTNkZTRiZjYxNzM2NDNkMTIiLCJwZXJjb25hLmNvbS9zc2wtaW50ZXJuYWwtaGFzaCI6IjBiNDJjMzczMWY4YmY2MmVhZDU5M2FjY2U2ZDMxOTg0In19LCJzcGVjIjp7InZvbHVtZXMiOlt7Im5hbWUiOiJiaW4iLCJlbXB0eURpciI6e319LHsibmFtZSI6Im1vbmdvc2giLCJlbXB0eURpciI6e319LHsibmFtZSI6Im9yZGVycy1tb25nb2RiLWVuY3J5cHRpb24ta2V5Iiwic2VjcmV0Ijp7InNlY3JldE5hbWUiOiJvcmRlcnMtbW9uZ29kYi1lbmNyeXB0aW9uLWtleSIsImRlZmF1bHRNb2RlIjoyODgsIm9wdGlvbmFsIjpmYWxzZX19LHsibmFtZSI6InNzbCIsInNlY3JldCI6eyJzZWNyZXROYW1lIjoib3JkZXJzLXNzbCIsImRlZmF1bHRNb2RlIjoyODgsIm9wdGlvbmFsIjpmYWxzZX19LHsibmFtZSI6InNzbC1pbnRlcm5hbCIsInNlY3JldCI6eyJzZWNyZXROYW1lIjoib3JkZXJzLXNzbC1pbnRlcm5hbCIsImRlZmF1bHRNb2RlIjoyODgsIm9wdGlvbmFsIjp0cnVlfX0seyJuYW1lIjoidXNlcnMtc2VjcmV0LWZpbGUiLCJzZWNyZXQiOnsic2VjcmV0TmFtZSI6ImludGVybmFsLW9yZGVycy11c2VycyJ9fV0sImluaXRDb250YWluZXJzIjpbeyJuYW1lIjoibW9uZ28taW5pdCIsImltYWdlIjoicGVyY29uYS9wZXJjb25hLXNlcnZlci1tb25nb2RiLW9wZXJhdG9yOjEuMjMuMCIsImNvbW1hbmQiOlsiL2luaXQtZW50cnlwb2ludC5zaCJdLCJyZXNvdXJjZXMiOnt9LCJ2b2x1bWVNb3VudHMiOlt7Im5hbWUiOiJiaW4iLCJtb3VudFBhdGgiOiIvb3B0L3BlcmNvbmEifV0sImltYWdlUHVsbFBvbGljeSI6IklmTm90UHJlc2VudCJ9XSwiY29udGFpbmVycyI6W3sibmFtZSI6Im1vbmdvZCIsImltYWdlIjoicGVyY29uYS9wZXJjb25hLXNlcnZlci1tb25nb2RiOjguMC4yMyIsImNvbW1hbmQiOlsiL29wdC9wZXJjb25hL3BzLWVudHJ5LnNoIl0sImFyZ3MiOlsiLS1iaW5kX2lwX2FsbCIsIi0tYXV0aCIsIi0tZGJwYXRoPS9kYXRhL2RiIiwiLS1wb3J0PTI3MDE3IiwiLS1yZXBsU2V0PXJzMCIsIi0tc3RvcmFnZUVuZ2luZT13aXJlZFRpZ2VyIiwiLS1yZWxheFBlcm1DaGVja3MiLCItLXNzbEFsbG93SW52YWxpZENlcnRpZmljYXRlcyIsIi0tY2x1c3RlckF1dGhNb2RlPXg1MDkiLCItLXRsc01vZGU9cHJlZmVyVExTIiwiLS1lbmFibGVFbmNyeXB0aW9uIiwiLS1lbmNyeXB0aW9uS2V5RmlsZT0vZXRjL21vbmdvZGItZW5jcnlwdGlvbi9lbmNyeXB0aW9uLWtleSIsIi0td2lyZWRUaWdlckluZGV4UHJlZml4Q29tcHJlc3Npb249dHJ1ZSIsIi0tcXVpZXQiXSwid29ya2luZ0RpciI6Ii9kYXRhL2RiIiwicG9ydHMiOlt7Im5hbWUiOiJtb25nb2RiIiwiY29udGFpbmVyUG9ydCI6MjcwMTd9XSwiZW52RnJvbSI6W3sic2VjcmV0UmVmIjp7Im5hbWUiOiJpbnRlcm5hbC1vcmRlcnMtdXNlcnMiLCJvcHRpb25hbCI6ZmFsc2V9fV0sImVudiI6W3sibmFtZSI6IlNFUlZJQ0VfTkFNRSIsInZhbHVlIjoib3JkZXJzIn0seyJuYW1lIjoiTkFNRVNQQUNFIiwidmFsdWUiOiJzY2VuYXJpby1wZXJjb25hLW1vbmdvZGIifSx7Im5hbWUiOiJNT05HT0RCX1BPUlQiLCJ2YWx1ZSI6IjI3MDE3In0seyJuYW1lIjoiTU9OR09EQl9SRVBMU0VUIiwidmFsdWUiOiJyczAifV0sInJlc291cmNlcyI6e30sInZvbHVtZU1vdW50cyI6W3sibmFtZSI6Im1vbmdvZC1kYXRhIiwibW91bnRQYXRoIjoiL2RhdGEvZGIifSx7Im5hbWUiOiJzc2wiLCJyZWFkT25seSI6dHJ1ZSwibW91bnRQYXRoIjoiL2V0Yy9tb25nb2RiLXNzbCJ9LHsibmFtZSI6InNzbC1pbnRlcm5hbCIsInJlYWRPbmx5Ijp0cnVlLCJtb3VudFBhdGgiOiIvZXRjL21vbmdvZGItc3NsLWludGVybmFsIn0seyJuYW1lIjoiYmluIiwibW91bnRQYXRoIjoiL29wdC9wZXJjb25hIn0seyJuYW1lIjoibW9uZ29zaCIsIm1vdW50UGF0aCI6Ii8ubW9uZ29kYiJ9LHsibmFtZSI6Im9yZGVycy1tb25nb2RiLWVuY3J5cHRpb24ta2V5IiwicmVhZE9ubHkiOnRydWUsIm1vdW50UGF0aCI6Ii9ldGMvbW9uZ29kYi1lbmNyeXB0aW9uIn0seyJuYW1lIjoidXNlcnMtc2VjcmV0LWZpbGUiLCJtb3VudFBhdGgiOiIvZXRjL3VzZXJzLXNlY3JldCJ9XSwibGl2ZW5lc3NQcm9iZSI6eyJleGVjIjp7ImNvbW1hbmQiOlsiL29wdC9wZXJjb25hL21vbmdvZGItaGVhbHRoY2hlY2siLCJrOHMiLCJsaXZlbmVzcyIsIi0tc3NsIiwiLS1zc2xJbnNlY3VyZSIsIi0tc3NsQ0FGaWxlIiwiL2V0Yy9tb25nb2RiLXNzbC9jYS5jcnQiLCItLXNzbFBFTUtleUZpbGUiLCIvdG1wL3Rscy5wZW0iLCItLXN0YXJ0dXBEZWxheVNlY29uZHMiLCI3MjAwIl19LCJpbml0aWFsRGVsYXlTZWNvbmRzIjo2MCwidGltZW91dFNlY29uZHMiOjEwLCJwZXJpb2RTZWNvbmRzIjozMCwiZmFpbHVyZVRocmVzaG9sZCI6NH0sInJlYWRpbmVzc1Byb2JlIjp7ImV4ZWMiOnsiY29tbWFuZCI6WyIvb3B0L3BlcmNvbmEvbW9uZ29kYi1oZWFsdGhjaGVjayIsIms4cyIsInJlYWRpbmVzcyIsIi0tY29tcG9uZW50IiwibW9uZ29kIiwiLS1zc2wiLCItLXNzbEluc2VjdXJlIiwiLS1zc2xDQUZpbGUiLCIvZXRjL21vbmdvZGItc3NsL2NhLmNydCIsIi0tc3NsUEVNS2V5RmlsZSIsIi90bXAvdGxzLnBlbSJdfSwiaW5pdGlhbERlbGF5U2Vjb25kcyI6MTAsInRpbWVvdXRTZWNvbmRzIjoxMCwicGVyaW9kU2Vjb25kcyI6MTAsInN1Y2Nlc3NUaHJlc2hvbGQiOjEsImZhaWx1cmVUaHJlc2hvbGQiOjN9LCJpbWFnZVB1bGxQb2xpY3kiOiJJZk5vdFByZXNlbnQiLCJzZWN1cml0eUNvbnRleHQiOnsicnVuQXNVc2VyIjoxMDAxLCJydW5Bc05vblJvb3QiOnRydWV9fSx7Im5hbWUiOiJiYWNrdXAtYWdlbnQiLCJpbWFnZSI6InBlcmNvbmEvcGVyY29uYS1iYWNrdXAtbW9uZ29kYjoyLjE1LjAiLCJjb21tYW5kIjpbIi9vcHQvcGVyY29uYS9wYm0tZW50cnkuc2giXSwiYXJncyI6WyJwYm0tYWdlbnQtZW50cnlwb2ludCJdLCJlbnYiOlt7Im5hbWUiOiJQQk1fQUdFTlRfTU9OR09EQl9VU0VSTkFNRSIsInZhbHVlRnJvbSI6eyJzZWNyZXRLZXlSZWYiOnsibmFtZSI6ImludGVybmFsLW9yZGVycy11c2VycyIsImtleSI6Ik1PTkdPREJfQkFDS1VQX1VTRVJfRVNDQVBFRCIsIm9wdGlvbmFsIjpmYWxzZX19fSx7Im5hbWUiOiJQQk1fQUdFTlRfTU9OR09EQl9QQVNTV09SRCIsInZhbHVlRnJvbSI6eyJzZWNyZXRLZXlSZWYiOnsibmFtZSI6ImludGVybmFsLW9yZGVycy11c2VycyIsImtleSI6Ik1PTkdPREJfQkFDS1VQX1BBU1NXT1JEX0VTQ0FQRUQiLCJvcHRpb25hbCI6ZmFsc2V9fX0seyJuYW1lIjoiUEJNX01PTkdPREJfUkVQTFNFVCIsInZhbHVlIjoicnMwIn0seyJuYW1lIjoiUEJNX01PTkdPREJfUE9SVCIsInZhbHVlIjoiMjcwMTcifSx7Im5hbWUiOiJQQk1fQUdFTlRfU0lERUNBUiIsInZhbHVlIjoidHJ1ZSJ9LHsibmFtZSI6IlBCTV9BR0VOVF9TSURFQ0FSX1NMRUVQIiwidmFsdWUiOiI1In0seyJuYW1lIjoiUE9EX05BTUUiLCJ2YWx1ZUZyb20iOnsiZmllbGRSZWYiOnsiZmllbGRQYXRoIjoibWV0YWRhdGEubmFtZSJ9fX0seyJuYW1lIjoiUEJNX01PTkdPREJfVVJJIiwidmFsdWUiOiJtb25nb2RiOi8vJChQQk1fQUdFTlRfTU9OR09EQl9VU0VSTkFNRSk6JChQQk1fQUdFTlRfTU9OR09EQl9QQVNTV09SRClAbG9jYWxob3N0OiQoUEJNX01PTkdPREJfUE9SVCkvP3Rscz10cnVlXHUwMDI2dGxzQ2VydGlmaWNhdGVLZXlGaWxlPS90bXAvdGxzLnBlbVx1MDAyNnRsc0NBRmlsZT0vZXRjL21vbmdvZGItc3NsL2NhLmNydFx1MDAyNnRsc0luc2VjdXJlPXRydWUifSx7Im5hbWUiOiJQQk1fQUdFTlRfVExTX0VOQUJMRUQiLCJ2YWx1ZSI6InRydWUifV0sInJlc291cmNlcyI6e30sInZvbHVtZU1vdW50cyI6W3sibmFtZSI6InNzbCIsInJlYWRPbmx5Ijp0cnVlLCJtb3VudFBhdGgiOiIvZXRjL21vbmdvZGItc3NsIn0seyJuYW1lIjoiYmluIiwicmVhZE9ubHkiOnRydWUsIm1vdW50UGF0aCI6Ii9vcHQvcGVyY29uYSJ9LHsibmFtZSI6Im1vbmdvZC1kYXRhIiwibW91bnRQYXRoIjoiL2RhdGEvZGIifV0sImltYWdlUHVsbFBvbGljeSI6IklmTm90UHJlc2VudCIsInNlY3VyaXR5Q29udGV4dCI6eyJydW5Bc1VzZXIiOjEwMDEsInJ1bkFzTm9uUm9vdCI6dHJ1ZX19XSwicmVzdGFydFBvbGljeSI6IkFsd2F5cyIsInRlcm1pbmF0aW9uR3JhY2VQZXJpb2RTZWNvbmRzIjo2MCwic2VydmljZUFjY291bnROYW1lIjoiZGVmYXVsdCIsInNlY3VyaXR5Q29udGV4dCI6eyJmc0dyb3VwIjoxMDAxfX19LCJ2b2x1bWVDbGFpbVRlbXBsYXRlcyI6W3sia2luZCI6IlBlcnNpc3RlbnRWb2x1bWVDbGFpbSIsImFwaVZlcnNpb24iOiJ2MSIsIm1ldGFkYXRhIjp7Im5hbWUiOiJtb25nb2QtZGF0YSIsIm5hbWVzcGFjZSI6InNjZW5hcmlvLXBlcmNvbmEtbW9uZ29kYiJ9LCJzcGVjIjp7ImFjY2Vzc01vZGVzIjpbIlJlYWRXcml0ZU9uY2UiXSwicmVzb3VyY2VzIjp7InJlcXVlc3RzIjp7InN0b3JhZ2UiOiIxR2kifX0sInN0b3JhZ2VDbGFzc05hbWUiOiJzY2VuYXJpby1wZXJjb25hLW1vbmdvZGIifSwic3RhdHVzIjp7fX1dLCJzZXJ2aWNlTmFtZSI6Im9yZGVycy1yczAiLCJ1cGRhdGVTdHJhdGVneSI6eyJ0eXBlIjoiT25EZWxldGUifX0=
  creationTimestamp: '2027-01-09T02:07:14Z'
  generation: 1
  labels:
    app.kubernetes.io/component: mongod
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-server-mongodb-operator
    app.kubernetes.io/name: percona-server-mongodb
    app.kubernetes.io/part-of: percona-server-mongodb
    app.kubernetes.io/replset: rs0
  name: orders-rs0
  namespace: scenario-percona-mongodb
  ownerReferences:
  - apiVersion: psmdb.percona.com/v1
    controller: true
    kind: PerconaServerMongoDB
    name: orders
    uid: 22c772c0-2e43-4e73-bbd5-940348531766
  resourceVersion: '1759'
  uid: 4e4884cd-4998-4bc0-8328-0062bf1de2f8
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  podManagementPolicy: OrderedReady
  replicas: 3
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      app.kubernetes.io/component: mongod
      app.kubernetes.io/instance: orders
      app.kubernetes.io/managed-by: percona-server-mongodb-operator
      app.kubernetes.io/name: percona-server-mongodb
      app.kubernetes.io/part-of: percona-server-mongodb
      app.kubernetes.io/replset: rs0
  serviceName: orders-rs0
  template:
    metadata:
      annotations:
        percona.com/ssl-hash: a43baee2e22ec6713de4bf6173643d12
        percona.com/ssl-internal-hash: 0b42c3731f8bf62ead593acce6d31984
      labels:
        app.kubernetes.io/component: mongod
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: percona-server-mongodb-operator
        app.kubernetes.io/name: percona-server-mongodb
        app.kubernetes.io/part-of: percona-server-mongodb
        app.kubernetes.io/replset: rs0
    spec:
      containers:
      - args:
        - --bind_ip_all
        - --auth
        - --dbpath=/data/db
        - --port=27017
        - --replSet=rs0
        - --storageEngine=wiredTiger
        - --relaxPermChecks
        - --sslAllowInvalidCertificates
        - --clusterAuthMode=x509
        - --tlsMode=preferTLS
        - --enableEncryption
        - --encryptionKeyFile=/etc/mongodb-encryption/encryption-key
        - --wiredTigerIndexPrefixCompression=true
        - --quiet
        command:
        - /opt/percona/ps-entry.sh
        env:
        - name: SERVICE_NAME
          value: orders
        - name: NAMESPACE
          value: scenario-percona-mongodb
        - name: MONGODB_PORT
          value: '27017'
        - name: MONGODB_REPLSET
          value: rs0
        envFrom:
        - secretRef:
            name: internal-orders-users
            optional: false
        image: percona/percona-server-mongodb:8.0.23
        imagePullPolicy: IfNotPresent
        livenessProbe:
          exec:
            command:
            - /opt/percona/mongodb-healthcheck
            - k8s
            - liveness
            - --ssl
            - --sslInsecure
            - --sslCAFile
            - /etc/mongodb-ssl/ca.crt
            - --sslPEMKeyFile
            - /tmp/tls.pem
            - --startupDelaySeconds
            - '7200'
          failureThreshold: 4
          initialDelaySeconds: 60
          periodSeconds: 30
          successThreshold: 1
          timeoutSeconds: 10
        name: mongod
        ports:
        - containerPort: 27017
          name: mongodb
          protocol: TCP
        readinessProbe:
          exec:
            command:
            - /opt/percona/mongodb-healthcheck
            - k8s
            - readiness
            - --component
            - mongod
            - --ssl
            - --sslInsecure
            - --sslCAFile
            - /etc/mongodb-ssl/ca.crt
            - --sslPEMKeyFile
            - /tmp/tls.pem
          failureThreshold: 3
          initialDelaySeconds: 10
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 10
        resources: {}
        securityContext:
          runAsNonRoot: true
          runAsUser: 1001
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /data/db
          name: mongod-data
        - mountPath: /etc/mongodb-ssl
          name: ssl
          readOnly: true
        - mountPath: /etc/mongodb-ssl-internal
          name: ssl-internal
          readOnly: true
        - mountPath: /opt/percona
          name: bin
        - mountPath: /.mongodb
          name: mongosh
        - mountPath: /etc/mongodb-encryption
          name: orders-mongodb-encryption-key
          readOnly: true
        - mountPath: /etc/users-secret
          name: users-secret-file
        workingDir: /data/db
      - args:
        - pbm-agent-entrypoint
        command:
        - /opt/percona/pbm-entry.sh
        env:
        - name: PBM_AGENT_MONGODB_USERNAME
          valueFrom:
            secretKeyRef:
              key: MONGODB_BACKUP_USER_ESCAPED
              name: internal-orders-users
              optional: false
        - name: PBM_AGENT_MONGODB_PASSWORD
          valueFrom:
            secretKeyRef:
              key: MONGODB_BACKUP_PASSWORD_ESCAPED
              name: internal-orders-users
              optional: false
        - name: PBM_MONGODB_REPLSET
          value: rs0
        - name: PBM_MONGODB_PORT
          value: '27017'
        - name: PBM_AGENT_SIDECAR
          value: 'true'
        - name: PBM_AGENT_SIDECAR_SLEEP
          value: '5'
        - name: POD_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.name
        - name: PBM_MONGODB_URI
          value: mongodb://$(PBM_AGENT_MONGODB_USERNAME):$(PBM_AGENT_MONGODB_PASSWORD)@localhost:$(PBM_MONGODB_PORT)/?tls=true&tlsCertificateKeyFile=/tmp/tls.pem&tlsCAFile=/etc/mongodb-ssl/ca.crt&tlsInsecure=true
        - name: PBM_AGENT_TLS_ENABLED
          value: 'true'
        image: percona/percona-backup-mongodb:2.15.0
        imagePullPolicy: IfNotPresent
        name: backup-agent
        resources: {}
        securityContext:
          runAsNonRoot: true
          runAsUser: 1001
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /etc/mongodb-ssl
          name: ssl
          readOnly: true
        - mountPath: /opt/percona
          name: bin
          readOnly: true
        - mountPath: /data/db
          name: mongod-data
      dnsPolicy: ClusterFirst
      initContainers:
      - command:
        - /init-entrypoint.sh
        image: percona/percona-server-mongodb-operator:1.23.0
        imagePullPolicy: IfNotPresent
        name: mongo-init
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /opt/percona
          name: bin
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext:
        fsGroup: 1001
      serviceAccount: default
      serviceAccountName: default
      terminationGracePeriodSeconds: 60
      volumes:
      - emptyDir: {}
        name: bin
      - emptyDir: {}
        name: mongosh
      - name: orders-mongodb-encryption-key
        secret:
          defaultMode: 288
          optional: false
          secretName: orders-mongodb-encryption-key
      - name: ssl
        secret:
          defaultMode: 288
          optional: false
          secretName: orders-ssl
      - name: ssl-internal
        secret:
          defaultMode: 288
          optional: true
          secretName: orders-ssl-internal
      - name: users-secret-file
        secret:
          defaultMode: 420
          secretName: internal-orders-users
  updateStrategy:
    type: OnDelete
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: mongod-data
      namespace: scenario-percona-mongodb
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 1Gi
      storageClassName: scenario-percona-mongodb
      volumeMode: Filesystem
    status:
      phase: Pending
status:
  availableReplicas: 3
  collisionCount: 0
  currentReplicas: 3
  currentRevision: orders-rs0-599849dd66
  observedGeneration: 1
  readyReplicas: 3
  replicas: 3
  updateRevision: orders-rs0-599849dd66
  updatedReplicas: 3
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    firebreak.dev/database: none
  creationTimestamp: '2027-01-09T02:06:01Z'
  generation: 1
  name: client
  namespace: scenario-percona-mongodb
  resourceVersion: '1404'
  uid: d677ed99-a55c-4549-a482-c58f6e334057
spec:
  containers:
  - command:
    - python3
    - /pods/mongodb_client.py
    - write
    - orders-rs0.scenario-percona-mongodb.svc.cluster.local
    - '946035900'
    env:
    - name: MONGODB_USER
      valueFrom:
        secretKeyRef:
          key: MONGODB_DATABASE_ADMIN_USER
          name: orders-secrets
    - name: MONGODB_PASSWORD
      valueFrom:
        secretKeyRef:
          key: MONGODB_DATABASE_ADMIN_PASSWORD
          name: orders-secrets
    image: percona/percona-server-mongodb:8.0.23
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
    lastTransitionTime: '2027-01-09T02:06:03Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:06:01Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:06:03Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:06:03Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:06:01Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: percona/percona-server-mongodb:8.0.23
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
        startedAt: '2027-01-09T02:06:02Z'
    volumeMounts:
    - mountPath: /pods
      name: pods
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.9
  qosClass: Burstable
  startTime: '2027-01-09T02:06:01Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    percona.com/ssl-hash: a43baee2e22ec6713de4bf6173643d12
    percona.com/ssl-internal-hash: 0b42c3731f8bf62ead593acce6d31984
  creationTimestamp: '2027-01-09T02:07:14Z'
  generateName: orders-rs0-
  generation: 1
  labels:
    app.kubernetes.io/component: mongod
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-server-mongodb-operator
    app.kubernetes.io/name: percona-server-mongodb
    app.kubernetes.io/part-of: percona-server-mongodb
    app.kubernetes.io/replset: rs0
    apps.kubernetes.io/pod-index: '0'
    controller-revision-hash: orders-rs0-599849dd66
    statefulset.kubernetes.io/pod-name: orders-rs0-0
  name: orders-rs0-0
  namespace: scenario-percona-mongodb
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders-rs0
    uid: 4e4884cd-4998-4bc0-8328-0062bf1de2f8
  resourceVersion: '1654'
  uid: d5f1568f-5fa8-470f-833f-0432cfb7182e
spec:
  containers:
  - args:
    - --bind_ip_all
    - --auth
    - --dbpath=/data/db
    - --port=27017
    - --replSet=rs0
    - --storageEngine=wiredTiger
    - --relaxPermChecks
    - --sslAllowInvalidCertificates
    - --clusterAuthMode=x509
    - --tlsMode=preferTLS
    - --enableEncryption
    - --encryptionKeyFile=/etc/mongodb-encryption/encryption-key
    - --wiredTigerIndexPrefixCompression=true
    - --quiet
    command:
    - /opt/percona/ps-entry.sh
    env:
    - name: SERVICE_NAME
      value: orders
    - name: NAMESPACE
      value: scenario-percona-mongodb
    - name: MONGODB_PORT
      value: '27017'
    - name: MONGODB_REPLSET
      value: rs0
    envFrom:
    - secretRef:
        name: internal-orders-users
        optional: false
    image: percona/percona-server-mongodb:8.0.23
    imagePullPolicy: IfNotPresent
    livenessProbe:
      exec:
        command:
        - /opt/percona/mongodb-healthcheck
        - k8s
        - liveness
        - --ssl
        - --sslInsecure
        - --sslCAFile
        - /etc/mongodb-ssl/ca.crt
        - --sslPEMKeyFile
        - /tmp/tls.pem
        - --startupDelaySeconds
        - '7200'
      failureThreshold: 4
      initialDelaySeconds: 60
      periodSeconds: 30
      successThreshold: 1
      timeoutSeconds: 10
    name: mongod
    ports:
    - containerPort: 27017
      name: mongodb
      protocol: TCP
    readinessProbe:
      exec:
        command:
        - /opt/percona/mongodb-healthcheck
        - k8s
        - readiness
        - --component
        - mongod
        - --ssl
        - --sslInsecure
        - --sslCAFile
        - /etc/mongodb-ssl/ca.crt
        - --sslPEMKeyFile
        - /tmp/tls.pem
      failureThreshold: 3
      initialDelaySeconds: 10
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 10
    resources: {}
    securityContext:
      runAsNonRoot: true
      runAsUser: 1001
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /data/db
      name: mongod-data
    - mountPath: /etc/mongodb-ssl
      name: ssl
      readOnly: true
    - mountPath: /etc/mongodb-ssl-internal
      name: ssl-internal
      readOnly: true
    - mountPath: /opt/percona
      name: bin
    - mountPath: /.mongodb
      name: mongosh
    - mountPath: /etc/mongodb-encryption
      name: orders-mongodb-encryption-key
      readOnly: true
    - mountPath: /etc/users-secret
      name: users-secret-file
    workingDir: /data/db
  - args:
    - pbm-agent-entrypoint
    command:
    - /opt/percona/pbm-entry.sh
    env:
    - name: PBM_AGENT_MONGODB_USERNAME
      valueFrom:
        secretKeyRef:
          key: MONGODB_BACKUP_USER_ESCAPED
          name: internal-orders-users
          optional: false
    - name: PBM_AGENT_MONGODB_PASSWORD
      valueFrom:
        secretKeyRef:
          key: MONGODB_BACKUP_PASSWORD_ESCAPED
          name: internal-orders-users
          optional: false
    - name: PBM_MONGODB_REPLSET
      value: rs0
    - name: PBM_MONGODB_PORT
      value: '27017'
    - name: PBM_AGENT_SIDECAR
      value: 'true'
    - name: PBM_AGENT_SIDECAR_SLEEP
      value: '5'
    - name: POD_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.name
    - name: PBM_MONGODB_URI
      value: mongodb://$(PBM_AGENT_MONGODB_USERNAME):$(PBM_AGENT_MONGODB_PASSWORD)@localhost:$(PBM_MONGODB_PORT)/?tls=true&tlsCertificateKeyFile=/tmp/tls.pem&tlsCAFile=/etc/mongodb-ssl/ca.crt&tlsInsecure=true
    - name: PBM_AGENT_TLS_ENABLED
      value: 'true'
    image: percona/percona-backup-mongodb:2.15.0
    imagePullPolicy: IfNotPresent
    name: backup-agent
    resources: {}
    securityContext:
      runAsNonRoot: true
      runAsUser: 1001
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /etc/mongodb-ssl
      name: ssl
      readOnly: true
    - mountPath: /opt/percona
      name: bin
      readOnly: true
    - mountPath: /data/db
      name: mongod-data
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: orders-rs0-0
  initContainers:
  - command:
    - /init-entrypoint.sh
    image: percona/percona-server-mongodb-operator:1.23.0
    imagePullPolicy: IfNotPresent
    name: mongo-init
    resources: {}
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
  securityContext:
    fsGroup: 1001
  serviceAccount: default
  serviceAccountName: default
  subdomain: orders-rs0
  terminationGracePeriodSeconds: 60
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
  - name: mongod-data
    persistentVolumeClaim:
      claimName: mongod-data-orders-rs0-0
  - emptyDir: {}
    name: bin
  - emptyDir: {}
    name: mongosh
  - name: orders-mongodb-encryption-key
    secret:
      defaultMode: 288
      optional: false
      secretName: orders-mongodb-encryption-key
  - name: ssl
    secret:
      defaultMode: 288
      optional: false
      secretName: orders-ssl
  - name: ssl-internal
    secret:
      defaultMode: 288
      optional: true
      secretName: orders-ssl-internal
  - name: users-secret-file
    secret:
      defaultMode: 420
      secretName: internal-orders-users
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:07:16Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:07:17Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:07:29Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:07:29Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:07:15Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: percona/percona-backup-mongodb:2.15.0
    lastState: {}
    name: backup-agent
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-09T02:07:17Z'
    volumeMounts:
    - mountPath: /etc/mongodb-ssl
      name: ssl
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /opt/percona
      name: bin
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /data/db
      name: mongod-data
  - image: percona/percona-server-mongodb:8.0.23
    lastState: {}
    name: mongod
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-09T02:07:17Z'
    volumeMounts:
    - mountPath: /data/db
      name: mongod-data
    - mountPath: /etc/mongodb-ssl
      name: ssl
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /etc/mongodb-ssl-internal
      name: ssl-internal
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /opt/percona
      name: bin
    - mountPath: /.mongodb
      name: mongosh
    - mountPath: /etc/mongodb-encryption
      name: orders-mongodb-encryption-key
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /etc/users-secret
      name: users-secret-file
  hostIP: 10.244.0.1
  initContainerStatuses:
  - image: percona/percona-server-mongodb-operator:1.23.0
    lastState: {}
    name: mongo-init
    ready: true
    resources: {}
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-09T02:07:16Z'
        reason: Completed
        startedAt: '2027-01-09T02:07:16Z'
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.10
  qosClass: BestEffort
  startTime: '2027-01-09T02:07:15Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    percona.com/ssl-hash: a43baee2e22ec6713de4bf6173643d12
    percona.com/ssl-internal-hash: 0b42c3731f8bf62ead593acce6d31984
  creationTimestamp: '2027-01-09T02:07:29Z'
  generateName: orders-rs0-
  generation: 1
  labels:
    app.kubernetes.io/component: mongod
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-server-mongodb-operator
    app.kubernetes.io/name: percona-server-mongodb
    app.kubernetes.io/part-of: percona-server-mongodb
    app.kubernetes.io/replset: rs0
    apps.kubernetes.io/pod-index: '1'
    controller-revision-hash: orders-rs0-599849dd66
    statefulset.kubernetes.io/pod-name: orders-rs0-1
  name: orders-rs0-1
  namespace: scenario-percona-mongodb
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders-rs0
    uid: 4e4884cd-4998-4bc0-8328-0062bf1de2f8
  resourceVersion: '1703'
  uid: 42a7a3ce-633b-446a-9418-851879b2f1e3
spec:
  containers:
  - args:
    - --bind_ip_all
    - --auth
    - --dbpath=/data/db
    - --port=27017
    - --replSet=rs0
    - --storageEngine=wiredTiger
    - --relaxPermChecks
    - --sslAllowInvalidCertificates
    - --clusterAuthMode=x509
    - --tlsMode=preferTLS
    - --enableEncryption
    - --encryptionKeyFile=/etc/mongodb-encryption/encryption-key
    - --wiredTigerIndexPrefixCompression=true
    - --quiet
    command:
    - /opt/percona/ps-entry.sh
    env:
    - name: SERVICE_NAME
      value: orders
    - name: NAMESPACE
      value: scenario-percona-mongodb
    - name: MONGODB_PORT
      value: '27017'
    - name: MONGODB_REPLSET
      value: rs0
    envFrom:
    - secretRef:
        name: internal-orders-users
        optional: false
    image: percona/percona-server-mongodb:8.0.23
    imagePullPolicy: IfNotPresent
    livenessProbe:
      exec:
        command:
        - /opt/percona/mongodb-healthcheck
        - k8s
        - liveness
        - --ssl
        - --sslInsecure
        - --sslCAFile
        - /etc/mongodb-ssl/ca.crt
        - --sslPEMKeyFile
        - /tmp/tls.pem
        - --startupDelaySeconds
        - '7200'
      failureThreshold: 4
      initialDelaySeconds: 60
      periodSeconds: 30
      successThreshold: 1
      timeoutSeconds: 10
    name: mongod
    ports:
    - containerPort: 27017
      name: mongodb
      protocol: TCP
    readinessProbe:
      exec:
        command:
        - /opt/percona/mongodb-healthcheck
        - k8s
        - readiness
        - --component
        - mongod
        - --ssl
        - --sslInsecure
        - --sslCAFile
        - /etc/mongodb-ssl/ca.crt
        - --sslPEMKeyFile
        - /tmp/tls.pem
      failureThreshold: 3
      initialDelaySeconds: 10
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 10
    resources: {}
    securityContext:
      runAsNonRoot: true
      runAsUser: 1001
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /data/db
      name: mongod-data
    - mountPath: /etc/mongodb-ssl
      name: ssl
      readOnly: true
    - mountPath: /etc/mongodb-ssl-internal
      name: ssl-internal
      readOnly: true
    - mountPath: /opt/percona
      name: bin
    - mountPath: /.mongodb
      name: mongosh
    - mountPath: /etc/mongodb-encryption
      name: orders-mongodb-encryption-key
      readOnly: true
    - mountPath: /etc/users-secret
      name: users-secret-file
    workingDir: /data/db
  - args:
    - pbm-agent-entrypoint
    command:
    - /opt/percona/pbm-entry.sh
    env:
    - name: PBM_AGENT_MONGODB_USERNAME
      valueFrom:
        secretKeyRef:
          key: MONGODB_BACKUP_USER_ESCAPED
          name: internal-orders-users
          optional: false
    - name: PBM_AGENT_MONGODB_PASSWORD
      valueFrom:
        secretKeyRef:
          key: MONGODB_BACKUP_PASSWORD_ESCAPED
          name: internal-orders-users
          optional: false
    - name: PBM_MONGODB_REPLSET
      value: rs0
    - name: PBM_MONGODB_PORT
      value: '27017'
    - name: PBM_AGENT_SIDECAR
      value: 'true'
    - name: PBM_AGENT_SIDECAR_SLEEP
      value: '5'
    - name: POD_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.name
    - name: PBM_MONGODB_URI
      value: mongodb://$(PBM_AGENT_MONGODB_USERNAME):$(PBM_AGENT_MONGODB_PASSWORD)@localhost:$(PBM_MONGODB_PORT)/?tls=true&tlsCertificateKeyFile=/tmp/tls.pem&tlsCAFile=/etc/mongodb-ssl/ca.crt&tlsInsecure=true
    - name: PBM_AGENT_TLS_ENABLED
      value: 'true'
    image: percona/percona-backup-mongodb:2.15.0
    imagePullPolicy: IfNotPresent
    name: backup-agent
    resources: {}
    securityContext:
      runAsNonRoot: true
      runAsUser: 1001
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /etc/mongodb-ssl
      name: ssl
      readOnly: true
    - mountPath: /opt/percona
      name: bin
      readOnly: true
    - mountPath: /data/db
      name: mongod-data
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: orders-rs0-1
  initContainers:
  - command:
    - /init-entrypoint.sh
    image: percona/percona-server-mongodb-operator:1.23.0
    imagePullPolicy: IfNotPresent
    name: mongo-init
    resources: {}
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
  securityContext:
    fsGroup: 1001
  serviceAccount: default
  serviceAccountName: default
  subdomain: orders-rs0
  terminationGracePeriodSeconds: 60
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
  - name: mongod-data
    persistentVolumeClaim:
      claimName: mongod-data-orders-rs0-1
  - emptyDir: {}
    name: bin
  - emptyDir: {}
    name: mongosh
  - name: orders-mongodb-encryption-key
    secret:
      defaultMode: 288
      optional: false
      secretName: orders-mongodb-encryption-key
  - name: ssl
    secret:
      defaultMode: 288
      optional: false
      secretName: orders-ssl
  - name: ssl-internal
    secret:
      defaultMode: 288
      optional: true
      secretName: orders-ssl-internal
  - name: users-secret-file
    secret:
      defaultMode: 420
      secretName: internal-orders-users
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:07:32Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:07:33Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:07:46Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:07:46Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:07:29Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: percona/percona-backup-mongodb:2.15.0
    lastState: {}
    name: backup-agent
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-09T02:07:34Z'
    volumeMounts:
    - mountPath: /etc/mongodb-ssl
      name: ssl
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /opt/percona
      name: bin
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /data/db
      name: mongod-data
  - image: percona/percona-server-mongodb:8.0.23
    lastState: {}
    name: mongod
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-09T02:07:33Z'
    volumeMounts:
    - mountPath: /data/db
      name: mongod-data
    - mountPath: /etc/mongodb-ssl
      name: ssl
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /etc/mongodb-ssl-internal
      name: ssl-internal
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /opt/percona
      name: bin
    - mountPath: /.mongodb
      name: mongosh
    - mountPath: /etc/mongodb-encryption
      name: orders-mongodb-encryption-key
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /etc/users-secret
      name: users-secret-file
  hostIP: 10.244.0.1
  initContainerStatuses:
  - image: percona/percona-server-mongodb-operator:1.23.0
    lastState: {}
    name: mongo-init
    ready: true
    resources: {}
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-09T02:07:32Z'
        reason: Completed
        startedAt: '2027-01-09T02:07:32Z'
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.11
  qosClass: BestEffort
  startTime: '2027-01-09T02:07:30Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    percona.com/ssl-hash: a43baee2e22ec6713de4bf6173643d12
    percona.com/ssl-internal-hash: 0b42c3731f8bf62ead593acce6d31984
  creationTimestamp: '2027-01-09T02:07:46Z'
  generateName: orders-rs0-
  generation: 1
  labels:
    app.kubernetes.io/component: mongod
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-server-mongodb-operator
    app.kubernetes.io/name: percona-server-mongodb
    app.kubernetes.io/part-of: percona-server-mongodb
    app.kubernetes.io/replset: rs0
    apps.kubernetes.io/pod-index: '2'
    controller-revision-hash: orders-rs0-599849dd66
    statefulset.kubernetes.io/pod-name: orders-rs0-2
  name: orders-rs0-2
  namespace: scenario-percona-mongodb
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders-rs0
    uid: 4e4884cd-4998-4bc0-8328-0062bf1de2f8
  resourceVersion: '1755'
  uid: 6e3ef3c3-ec82-46bd-a574-4ab47530bcd8
spec:
  containers:
  - args:
    - --bind_ip_all
    - --auth
    - --dbpath=/data/db
    - --port=27017
    - --replSet=rs0
    - --storageEngine=wiredTiger
    - --relaxPermChecks
    - --sslAllowInvalidCertificates
    - --clusterAuthMode=x509
    - --tlsMode=preferTLS
    - --enableEncryption
    - --encryptionKeyFile=/etc/mongodb-encryption/encryption-key
    - --wiredTigerIndexPrefixCompression=true
    - --quiet
    command:
    - /opt/percona/ps-entry.sh
    env:
    - name: SERVICE_NAME
      value: orders
    - name: NAMESPACE
      value: scenario-percona-mongodb
    - name: MONGODB_PORT
      value: '27017'
    - name: MONGODB_REPLSET
      value: rs0
    envFrom:
    - secretRef:
        name: internal-orders-users
        optional: false
    image: percona/percona-server-mongodb:8.0.23
    imagePullPolicy: IfNotPresent
    livenessProbe:
      exec:
        command:
        - /opt/percona/mongodb-healthcheck
        - k8s
        - liveness
        - --ssl
        - --sslInsecure
        - --sslCAFile
        - /etc/mongodb-ssl/ca.crt
        - --sslPEMKeyFile
        - /tmp/tls.pem
        - --startupDelaySeconds
        - '7200'
      failureThreshold: 4
      initialDelaySeconds: 60
      periodSeconds: 30
      successThreshold: 1
      timeoutSeconds: 10
    name: mongod
    ports:
    - containerPort: 27017
      name: mongodb
      protocol: TCP
    readinessProbe:
      exec:
        command:
        - /opt/percona/mongodb-healthcheck
        - k8s
        - readiness
        - --component
        - mongod
        - --ssl
        - --sslInsecure
        - --sslCAFile
        - /etc/mongodb-ssl/ca.crt
        - --sslPEMKeyFile
        - /tmp/tls.pem
      failureThreshold: 3
      initialDelaySeconds: 10
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 10
    resources: {}
    securityContext:
      runAsNonRoot: true
      runAsUser: 1001
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /data/db
      name: mongod-data
    - mountPath: /etc/mongodb-ssl
      name: ssl
      readOnly: true
    - mountPath: /etc/mongodb-ssl-internal
      name: ssl-internal
      readOnly: true
    - mountPath: /opt/percona
      name: bin
    - mountPath: /.mongodb
      name: mongosh
    - mountPath: /etc/mongodb-encryption
      name: orders-mongodb-encryption-key
      readOnly: true
    - mountPath: /etc/users-secret
      name: users-secret-file
    workingDir: /data/db
  - args:
    - pbm-agent-entrypoint
    command:
    - /opt/percona/pbm-entry.sh
    env:
    - name: PBM_AGENT_MONGODB_USERNAME
      valueFrom:
        secretKeyRef:
          key: MONGODB_BACKUP_USER_ESCAPED
          name: internal-orders-users
          optional: false
    - name: PBM_AGENT_MONGODB_PASSWORD
      valueFrom:
        secretKeyRef:
          key: MONGODB_BACKUP_PASSWORD_ESCAPED
          name: internal-orders-users
          optional: false
    - name: PBM_MONGODB_REPLSET
      value: rs0
    - name: PBM_MONGODB_PORT
      value: '27017'
    - name: PBM_AGENT_SIDECAR
      value: 'true'
    - name: PBM_AGENT_SIDECAR_SLEEP
      value: '5'
    - name: POD_NAME
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.name
    - name: PBM_MONGODB_URI
      value: mongodb://$(PBM_AGENT_MONGODB_USERNAME):$(PBM_AGENT_MONGODB_PASSWORD)@localhost:$(PBM_MONGODB_PORT)/?tls=true&tlsCertificateKeyFile=/tmp/tls.pem&tlsCAFile=/etc/mongodb-ssl/ca.crt&tlsInsecure=true
    - name: PBM_AGENT_TLS_ENABLED
      value: 'true'
    image: percona/percona-backup-mongodb:2.15.0
    imagePullPolicy: IfNotPresent
    name: backup-agent
    resources: {}
    securityContext:
      runAsNonRoot: true
      runAsUser: 1001
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /etc/mongodb-ssl
      name: ssl
      readOnly: true
    - mountPath: /opt/percona
      name: bin
      readOnly: true
    - mountPath: /data/db
      name: mongod-data
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: orders-rs0-2
  initContainers:
  - command:
    - /init-entrypoint.sh
    image: percona/percona-server-mongodb-operator:1.23.0
    imagePullPolicy: IfNotPresent
    name: mongo-init
    resources: {}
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
  securityContext:
    fsGroup: 1001
  serviceAccount: default
  serviceAccountName: default
  subdomain: orders-rs0
  terminationGracePeriodSeconds: 60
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
  - name: mongod-data
    persistentVolumeClaim:
      claimName: mongod-data-orders-rs0-2
  - emptyDir: {}
    name: bin
  - emptyDir: {}
    name: mongosh
  - name: orders-mongodb-encryption-key
    secret:
      defaultMode: 288
      optional: false
      secretName: orders-mongodb-encryption-key
  - name: ssl
    secret:
      defaultMode: 288
      optional: false
      secretName: orders-ssl
  - name: ssl-internal
    secret:
      defaultMode: 288
      optional: true
      secretName: orders-ssl-internal
  - name: users-secret-file
    secret:
      defaultMode: 420
      secretName: internal-orders-users
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:07:48Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:07:49Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:08:03Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:08:03Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-09T02:07:47Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: percona/percona-backup-mongodb:2.15.0
    lastState: {}
    name: backup-agent
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-09T02:07:50Z'
    volumeMounts:
    - mountPath: /etc/mongodb-ssl
      name: ssl
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /opt/percona
      name: bin
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /data/db
      name: mongod-data
  - image: percona/percona-server-mongodb:8.0.23
    lastState: {}
    name: mongod
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2027-01-09T02:07:50Z'
    volumeMounts:
    - mountPath: /data/db
      name: mongod-data
    - mountPath: /etc/mongodb-ssl
      name: ssl
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /etc/mongodb-ssl-internal
      name: ssl-internal
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /opt/percona
      name: bin
    - mountPath: /.mongodb
      name: mongosh
    - mountPath: /etc/mongodb-encryption
      name: orders-mongodb-encryption-key
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /etc/users-secret
      name: users-secret-file
  hostIP: 10.244.0.1
  initContainerStatuses:
  - image: percona/percona-server-mongodb-operator:1.23.0
    lastState: {}
    name: mongo-init
    ready: true
    resources: {}
    restartCount: 0
    started: false
    state:
      terminated:
        exitCode: 0
        finishedAt: '2027-01-09T02:07:49Z'
        reason: Completed
        startedAt: '2027-01-09T02:07:48Z'
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.12
  qosClass: BestEffort
  startTime: '2027-01-09T02:07:47Z'
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    firebreak.dev/rebound: 'true'
    firebreak.dev/undeleted-from: 2c6288e6-acfa-46df-b7c3-e7430867c1a5
    pv.kubernetes.io/bind-completed: 'yes'
  creationTimestamp: '2027-01-09T02:07:08Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/component: mongod
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-server-mongodb-operator
    app.kubernetes.io/name: percona-server-mongodb
    app.kubernetes.io/part-of: percona-server-mongodb
    app.kubernetes.io/replset: rs0
    firebreak.dev/volume-created: '1799460189'
  name: mongod-data-orders-rs0-0
  namespace: scenario-percona-mongodb
  resourceVersion: '1566'
  uid: a7bb93c5-a1e0-4a77-84d5-9c7f44c2cd9a
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-percona-mongodb
  volumeMode: Filesystem
  volumeName: scenario-percona-mongodb-1799460188-12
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
    firebreak.dev/undeleted-from: 2c6288e6-acfa-46df-b7c3-e7430867c1a5
    pv.kubernetes.io/bind-completed: 'yes'
  creationTimestamp: '2027-01-09T02:07:09Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/component: mongod
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-server-mongodb-operator
    app.kubernetes.io/name: percona-server-mongodb
    app.kubernetes.io/part-of: percona-server-mongodb
    app.kubernetes.io/replset: rs0
    firebreak.dev/volume-created: '1799460188'
  name: mongod-data-orders-rs0-1
  namespace: scenario-percona-mongodb
  resourceVersion: '1574'
  uid: 2e12cfb7-1b40-43c9-8e8d-cf2cb1c9e8c1
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-percona-mongodb
  volumeMode: Filesystem
  volumeName: scenario-percona-mongodb-1799460188-2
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
    firebreak.dev/undeleted-from: 2c6288e6-acfa-46df-b7c3-e7430867c1a5
    pv.kubernetes.io/bind-completed: 'yes'
  creationTimestamp: '2027-01-09T02:07:10Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/component: mongod
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-server-mongodb-operator
    app.kubernetes.io/name: percona-server-mongodb
    app.kubernetes.io/part-of: percona-server-mongodb
    app.kubernetes.io/replset: rs0
    firebreak.dev/volume-created: '1799460189'
  name: mongod-data-orders-rs0-2
  namespace: scenario-percona-mongodb
  resourceVersion: '1584'
  uid: 109ff1f9-cbca-4823-bd0d-4ae75d0934c1
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-percona-mongodb
  volumeMode: Filesystem
  volumeName: scenario-percona-mongodb-1799460188-13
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
    percona.com/last-config-hash: eyJwb3J0cyI6W3sibmFtZSI6Im1vbmdvZGIiLCJhcHBQcm90b2NvbCI6Im1vbmdvIiwicG9ydCI6MjcwMTcsInRhcmdldFBvcnQiOjI3MDE3fV0sInNlbGVjdG9yIjp7ImFwcC5rdWJlcm5ldGVzLmlvL2luc3RhbmNlIjoib3JkZXJzIiwiYXBwLmt1YmVybmV0ZXMuaW8vbWFuYWdlZC1ieSI6InBlcmNvbmEtc2VydmVyLW1vbmdvZGItb3BlcmF0b3IiLCJhcHAua3ViZXJuZXRlcy5pby9uYW1lIjoicGVyY29uYS1zZXJ2ZXItbW9uZ29kYiIsImFwcC5rdWJlcm5ldGVzLmlvL3BhcnQtb2YiOiJwZXJjb25hLXNlcnZlci1tb25nb2RiIiwiYXBwLmt1YmVybmV0ZXMuaW8vcmVwbHNldCI6InJzMCJ9LCJjbHVzdGVySVAiOiJOb25lIn0=
  creationTimestamp: '2027-01-09T02:07:14Z'
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-server-mongodb-operator
    app.kubernetes.io/name: percona-server-mongodb
    app.kubernetes.io/part-of: percona-server-mongodb
    app.kubernetes.io/replset: rs0
  name: orders-rs0
  namespace: scenario-percona-mongodb
  ownerReferences:
  - apiVersion: psmdb.percona.com/v1
    controller: true
    kind: PerconaServerMongoDB
    name: orders
    uid: 22c772c0-2e43-4e73-bbd5-940348531766
  resourceVersion: '1600'
  uid: e32eaace-e01e-430e-aaff-d527d5080ed9
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - appProtocol: mongo
    name: mongodb
    port: 27017
    protocol: TCP
    targetPort: 27017
  selector:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-server-mongodb-operator
    app.kubernetes.io/name: percona-server-mongodb
    app.kubernetes.io/part-of: percona-server-mongodb
    app.kubernetes.io/replset: rs0
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  annotations:
    percona.com/last-config-hash: eyJraW5kIjoiUG9kRGlzcnVwdGlvbkJ1ZGdldCIsImFwaVZlcnNpb24iOiJwb2xpY3kvdjEiLCJtZXRhZGF0YSI6eyJuYW1lIjoib3JkZXJzLW1vbmdvZC1yczAiLCJuYW1lc3BhY2UiOiJzY2VuYXJpby1wZXJjb25hLW1vbmdvZGIiLCJsYWJlbHMiOnsiYXBwLmt1YmVybmV0ZXMuaW8vY29tcG9uZW50IjoibW9uZ29kIiwiYXBwLmt1YmVybmV0ZXMuaW8vaW5zdGFuY2UiOiJvcmRlcnMiLCJhcHAua3ViZXJuZXRlcy5pby9tYW5hZ2VkLWJ5IjoicGVyY29uYS1zZXJ2ZXItbW9uZ29kYi1vcGVyYXRvciIsImFwcC5rdWJlcm5ldGVzLmlvL25hbWUiOiJwZXJjb25hLXNlcnZlci1tb25nb2RiIiwiYXBwLmt1YmVybmV0ZXMuaW8vcGFydC1vZiI6InBlcmNvbmEtc2VydmVyLW1vbmdvZGIiLCJhcHAua3ViZXJuZXRlcy5pby9yZXBsc2V0IjoicnMwIn0sIm93bmVyUmVmZXJlbmNlcyI6W3siYXBpVmVyc2lvbiI6ImFwcHMvdjEiLCJraW5kIjoiU3RhdGVmdWxTZXQiLCJuYW1lIjoib3JkZXJzLXJzMCIsInVpZCI6IjRlNDg4NGNkLTQ5OTgtNGJjMC04MzI4LTAwNjJiZjFkZTJmOCIsImNvbnRyb2xsZXIiOnRydWV9XX0sInNwZWMiOnsic2VsZWN0b3IiOnsibWF0Y2hMYWJlbHMiOnsiYXBwLmt1YmVybmV0ZXMuaW8vY29tcG9uZW50IjoibW9uZ29kIiwiYXBwLmt1YmVybmV0ZXMuaW8vaW5zdGFuY2UiOiJvcmRlcnMiLCJhcHAua3ViZXJuZXRlcy5pby9tYW5hZ2VkLWJ5IjoicGVyY29uYS1zZXJ2ZXItbW9uZ29kYi1vcGVyYXRvciIsImFwcC5rdWJlcm5ldGVzLmlvL25hbWUiOiJwZXJjb25hLXNlcnZlci1tb25nb2RiIiwiYXBwLmt1YmVybmV0ZXMuaW8vcGFydC1vZiI6InBlcmNvbmEtc2VydmVyLW1vbmdvZGIiLCJhcHAua3ViZXJuZXRlcy5pby9yZXBsc2V0IjoicnMwIn19LCJtYXhVbmF2YWlsYWJsZSI6MX0sInN0YXR1cyI6eyJkaXNydXB0aW9uc0FsbG93ZWQiOjAsImN1cnJlbnRIZWFsdGh5IjowLCJkZXNpcmVkSGVhbHRoeSI6MCwiZXhwZWN0ZWRQb2RzIjowfX0=
  creationTimestamp: '2027-01-09T02:07:14Z'
  generation: 1
  labels:
    app.kubernetes.io/component: mongod
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-server-mongodb-operator
    app.kubernetes.io/name: percona-server-mongodb
    app.kubernetes.io/part-of: percona-server-mongodb
    app.kubernetes.io/replset: rs0
  name: orders-mongod-rs0
  namespace: scenario-percona-mongodb
  ownerReferences:
  - apiVersion: apps/v1
    controller: true
    kind: StatefulSet
    name: orders-rs0
    uid: 4e4884cd-4998-4bc0-8328-0062bf1de2f8
  resourceVersion: '1758'
  uid: a2b5d739-6349-4042-ae08-9490defc3ff5
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: mongod
      app.kubernetes.io/instance: orders
      app.kubernetes.io/managed-by: percona-server-mongodb-operator
      app.kubernetes.io/name: percona-server-mongodb
      app.kubernetes.io/part-of: percona-server-mongodb
      app.kubernetes.io/replset: rs0
status:
  conditions:
  - lastTransitionTime: '2027-01-09T02:08:03Z'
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
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-09T02:08:03Z'
  creationTimestamp: '2027-01-09T02:07:14Z'
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-server-mongodb-operator
    app.kubernetes.io/name: percona-server-mongodb
    app.kubernetes.io/part-of: percona-server-mongodb
    app.kubernetes.io/replset: rs0
    endpoints.kubernetes.io/managed-by: endpoint-controller
    service.kubernetes.io/headless: ''
  name: orders-rs0
  namespace: scenario-percona-mongodb
  resourceVersion: '1757'
  uid: b84377be-7998-42c8-a6ae-848b02ad939a
subsets:
- addresses:
  - hostname: orders-rs0-0
    ip: 10.244.0.10
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-rs0-0
      namespace: scenario-percona-mongodb
      uid: d5f1568f-5fa8-470f-833f-0432cfb7182e
  - hostname: orders-rs0-1
    ip: 10.244.0.11
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-rs0-1
      namespace: scenario-percona-mongodb
      uid: 42a7a3ce-633b-446a-9418-851879b2f1e3
  - hostname: orders-rs0-2
    ip: 10.244.0.12
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-rs0-2
      namespace: scenario-percona-mongodb
      uid: 6e3ef3c3-ec82-46bd-a574-4ab47530bcd8
  ports:
  - appProtocol: mongo
    name: mongodb
    port: 27017
    protocol: TCP
