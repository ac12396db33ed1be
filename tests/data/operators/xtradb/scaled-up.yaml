apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-08T17:11:24Z'
  labels:
    firebreak.dev/runs: enabled
    kubernetes.io/metadata.name: scenario-xtradb
  name: scenario-xtradb
  resourceVersion: '771'
  uid: f511ef23-ca7f-4c7e-9da3-fdb98bc58c16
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
  creationTimestamp: '2027-01-08T17:09:15Z'
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: node-0
    kubernetes.io/os: linux
  name: node-0
  resourceVersion: '2351'
  uid: e4ccffc4-44fc-4288-8a22-f7553c753ade
spec: {}
status:
  conditions:
  - lastHeartbeatTime: '2027-01-08T17:15:02Z'
    lastTransitionTime: '2027-01-08T17:09:15Z'
    message: kubelet has sufficient memory available
    reason: KubeletHasSufficientMemory
    status: 'False'
    type: MemoryPressure
  - lastHeartbeatTime: '2027-01-08T17:15:02Z'
    lastTransitionTime: '2027-01-08T17:09:15Z'
    message: kubelet has no disk pressure
    reason: KubeletHasNoDiskPressure
    status: 'False'
    type: DiskPressure
  - lastHeartbeatTime: '2027-01-08T17:15:02Z'
    lastTransitionTime: '2027-01-08T17:09:15Z'
    message: kubelet has sufficient PID available
    reason: KubeletHasSufficientPID
    status: 'False'
    type: PIDPressure
  - lastHeartbeatTime: '2027-01-08T17:15:02Z'
    lastTransitionTime: '2027-01-08T17:09:15Z'
    message: kubelet is posting ready status
    reason: KubeletReady
    status: 'True'
    type: Ready
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  creationTimestamp: '2027-01-08T17:11:27Z'
  labels:
    scenario: scenario-xtradb
  name: scenario-xtradb
  resourceVersion: '778'
  uid: 935a8791-bb56-410f-baad-bb5d7c763bf2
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
  creationTimestamp: '2027-01-08T17:11:28Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-xtradb
  name: scenario-xtradb-13
  resourceVersion: '1655'
  uid: 20e3df4d-4db3-423e-b883-3c6c26a6b2d2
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
    resourceVersion: '1636'
    uid: cbbbba61-aa10-4817-b13d-bd8efc0c96b0
  hostPath:
    path: /tmp/scenario-xtradb-13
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
  lastPhaseTransitionTime: '2027-01-08T17:12:21Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:11:28Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-xtradb
  name: scenario-xtradb-18
  resourceVersion: '1790'
  uid: 6b3199d5-e9fd-41c0-816a-2bef8d816347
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
    resourceVersion: '1775'
    uid: 88f935c0-3554-4abc-adf8-fa6887dee606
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
  lastPhaseTransitionTime: '2027-01-08T17:12:39Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:11:28Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-xtradb
  name: scenario-xtradb-2
  resourceVersion: '2391'
  uid: 0f97a108-fad6-4862-b338-675ee565be66
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: datadir-orders-pxc-4
    namespace: scenario-xtradb
    resourceVersion: '2373'
    uid: 21ec13a7-3ec4-49ba-944b-7c8f2dbd4f85
  hostPath:
    path: /tmp/scenario-xtradb-2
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
  lastPhaseTransitionTime: '2027-01-08T17:15:08Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:11:28Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-xtradb
  name: scenario-xtradb-5
  resourceVersion: '1339'
  uid: bb33f7fd-24da-4435-965f-a02b26fe4cb5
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
    resourceVersion: '1310'
    uid: a5fdd420-6242-48dd-9382-2323f2b25c17
  hostPath:
    path: /tmp/scenario-xtradb-5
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
  lastPhaseTransitionTime: '2027-01-08T17:12:00Z'
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:11:28Z'
  finalizers:
  - kubernetes.io/pv-protection
  labels:
    scenario: scenario-xtradb
  name: scenario-xtradb-8
  resourceVersion: '2298'
  uid: d53e1b26-147f-4bfc-8c4d-cd18d270fe55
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
    resourceVersion: '2283'
    uid: cd1ef9d9-c748-42a7-a5c7-19893dfa7f8e
  hostPath:
    path: /tmp/scenario-xtradb-8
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
  lastPhaseTransitionTime: '2027-01-08T17:14:47Z'
  phase: Bound
---
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBCluster
metadata:
  annotations:
    firebreak.dev/backup-injected: '{"added":["/spec/backup"],"generation":1,"policy":"scenario-xtradb","spec":{"backup":{"image":"percona/percona-xtradb-cluster:8.0.42-33.1","imagePullPolicy":"IfNotPresent","schedule":[{"name":"daily","retention":{"count":7,"deleteFromStorage":false,"type":"count"},"schedule":"0 5 * * *","storageName":"store"}],"storages":{"store":{"s3":{"bucket":"backups/scenario-xtradb/orders/20270108-2b6c0140/full","credentialsSecret":"backup-credentials","endpointUrl":"http://s3.s3.svc.cluster.local:8333","region":"us-east-1"},"type":"s3"}}}},"stamp":"20270108-2b6c0140"}'
  creationTimestamp: '2027-01-08T17:11:59Z'
  finalizers:
  - percona.com/delete-pxc-pvc
  generation: 2
  name: orders
  namespace: scenario-xtradb
  resourceVersion: '2600'
  uid: bafca53f-6e53-440f-a633-1f261c9e83c9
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
      schedule: 0 5 * * *
      storageName: store
    storages:
      store:
        s3:
          bucket: backups/scenario-xtradb/orders/20270108-2b6c0140/full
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
    size: 5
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
  - lastTransitionTime: '2027-01-08T17:11:59Z'
    status: enabled
    type: tls
  - lastTransitionTime: '2027-01-08T17:12:01Z'
    status: 'True'
    type: initializing
  - lastTransitionTime: '2027-01-08T17:13:02Z'
    status: 'True'
    type: ready
  - lastTransitionTime: '2027-01-08T17:14:49Z'
    status: 'True'
    type: initializing
  - lastTransitionTime: '2027-01-08T17:15:31Z'
    status: 'True'
    type: ready
  haproxy:
    labelSelectorPath: app.kubernetes.io/component=haproxy,app.kubernetes.io/instance=orders,app.kubernetes.io/managed-by=percona-xtradb-cluster-operator,app.kubernetes.io/name=percona-xtradb-cluster,app.kubernetes.io/part-of=percona-xtradb-cluster
    ready: 2
    size: 2
    status: ready
  host: orders-haproxy.scenario-xtradb
  logcollector: {}
  observedGeneration: 2
  pmm: {}
  proxysql: {}
  pxc:
    image: percona/percona-xtradb-cluster:8.0.42-33.1
    labelSelectorPath: app.kubernetes.io/component=pxc,app.kubernetes.io/instance=orders,app.kubernetes.io/managed-by=percona-xtradb-cluster-operator,app.kubernetes.io/name=percona-xtradb-cluster,app.kubernetes.io/part-of=percona-xtradb-cluster
    ready: 5
    size: 5
    status: ready
    version: 5.7.44
  ready: 7
  size: 7
  state: ready
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    percona.com/last-config-hash: eyJyZXBsaWNhcyI6Miwic2VsZWN0b3IiOnsibWF0Y2hMYWJlbHMiOnsiYXBwLmt1YmVybmV0ZXMuaW8vY29tcG9uZW50IjoiaGFwcm94eSIsImFwcC5rdWJlcm5ldGVzLmlvL2luc3RhbmNlIjoib3JkZXJzIiwiYXBwLmt1YmVybmV0ZXMuaW8vbWFuYWdlZC1ieSI6InBlcmNvbmEteHRyYWRiLWNsdXN0ZXItb3BlcmF0b3IiLCJhcHAua3ViZXJuZXRlcy5pby9uYW1lIjoicGVyY29uYS14dHJhZGItY2x1c3RlciIsImFwcC5rdWJlcm5ldGVzLmlvL3BhcnQtb2YiOiJwZXJjb25hLXh0cmFkYi1jbHVzdGVyIn19LCJ0ZW1wbGF0ZSI6eyJtZXRhZGF0YSI6eyJsYWJlbHMiOnsiYXBwLmt1YmVybmV0ZXMuaW8vY29tcG9uZW50IjoiaGFwcm94eSIsImFwcC5rdWJlcm5ldGVzLmlvL2luc3RhbmNlIjoib3JkZXJzIiwiYXBwLmt1YmVybmV0ZXMuaW8vbWFuYWdlZC1ieSI6InBlcmNvbmEteHRyYWRiLWNsdXN0ZXItb3BlcmF0b3IiLCJhcHAua3ViZXJuZXRlcy5pby9uYW1lIjoicGVyY29uYS14dHJhZGItY2x1c3RlciIsImFwcC5rdWJlcm5ldGVzLmlvL3BhcnQtb2YiOiJwZXJjb25hLXh0cmFkYi1jbHVzdGVyIn0sImFubm90YXRpb25zIjp7Imt1YmVjdGwua3ViZXJuZXRlcy5pby9kZWZhdWx0LWNvbnRhaW5lciI6ImhhcHJveHkiLCJwZXJjb25hLmNvbS9jb25maWd1cmF0aW9uLWhhc2giOiJkNDFkOGNkOThmMDBiMjA0ZTk4MDA5OThlY2Y4NDI3ZSJ9fSwic3BlYyI6eyJ2b2x1bWVzIjpbeyJuYW1lIjoiaGFwcm94eS1jdXN0b20iLCJjb25maWdNYXAiOnsibmFtZSI6Im9yZGVycy1oYXByb3h5Iiwib3B0aW9uYWwiOnRydWV9fSx7Im5hbWUiOiJoYXByb3h5LWF1dG8iLCJlbXB0eURpciI6e319LHsibmFtZSI6Im15c3FsLXVzZXJzLXNlY3JldC1maWxlIiwic2VjcmV0Ijp7InNlY3JldE5hbWUiOiJpbnRlcm5hbC1vcmRlcnMiLCJvcHRpb25hbCI6ZmFsc2V9fSx7Im5hbWUiOiJvcmRlcnMtZW52LXZhcnMtaGFwcm94eSIsInNlY3JldCI6eyJzZWNyZXROYW1lIjoib3JkZXJzLWVudi12YXJzLWhhcHJveHkiLCJvcHRpb25hbCI6dHJ1ZX19LHsibmFtZSI6ImJpbiIsImVtcHR5RGlyIjp7fX1dLCJpbml0Q29udGFpbmVycyI6W3sibmFtZSI6InB4Yy1pbml0IiwiaW1hZ2UiOiJwZXJjb25hL3Byb3h5c3FsMjoyLjcuMyIsImNvbW1hbmQiOlsiL3B4Yy1pbml0LWVudHJ5cG9pbnQuc2giXSwicmVzb3VyY2VzIjp7ImxpbWl0cyI6eyJjcHUiOiI1MG0iLCJtZW1vcnkiOiI1ME0ifX0sInZvbHVtZU1vdW50cyI6W3sibmFtZSI6ImJpbiIsIm1vdW50UGF0aCI6Ii92YXIvbGliL215c3FsIn1dLCJpbWFnZVB1bGxQb2xpY3kiOiJJZk5vdFByZXNlbnQifSx7Im5hbWUiOiJoYXByb3h5LWluaXQiLCJpbWFnZSI6InBlcmNvbmEvcHJveHlzcWwyOjIuNy4zIiwiY29tbWFuZCI6WyIvaGFwcm94eS1pbml0LWVudHJ5cG9pbnQuc2giXSwicmVzb3VyY2VzIjp7ImxpbWl0cyI6eyJjcHUiOiI1MG0iLCJtZW1vcnkiOiI1ME0ifX0sInZvbHVtZU1vdW50cyI6W3sibmFtZSI6ImJpbiIsIm1vdW50UGF0aCI6Ii9vcHQvcGVyY29uYSJ9XSwiaW1hZ2VQdWxsUG9saWN5IjoiSWZOb3RQcmVzZW50In1dLCJjb250YWluZXJzIjpbeyJuYW1lIjoiaGFwcm94eSIsImltYWdlIjoicGVyY29uYS9wcm94eXNxbDI6Mi43LjMiLCJjb21tYW5kIjpbIi9vcHQvcGVyY29uYS9oYXByb3h5LWVudHJ5cG9pbnQuc2giXSwiYXJncyI6WyJoYXByb3h5Il0sInBvcnRzIjpbeyJuYW1lIjoibXlzcWwiLCJjb250YWluZXJQb3J0IjozMzA2fSx7Im5hbWUiOiJteXNxbC1yZXBsaWNhcyIsImNvbnRhaW5lclBvcnQiOjMzMDd9LHsibmFtZSI6InByb3h5LXByb3RvY29sIiwiY29udGFpbmVyUG9ydCI6MzMwOX0seyJuYW1lIjoibXlzcWwtYWRtaW4iLCJjb250YWluZXJQb3J0IjozMzA2Mn0seyJuYW1lIjoibXlzcWx4IiwiY29udGFpbmVyUG9ydCI6MzMwNjB9LHsibmFtZSI6InN0YXRzIiwiY29udGFpbmVyUG9ydCI6ODQwNH1dLCJlbnZGcm9tIjpbeyJzZWNyZXRSZWYiOnsibmFtZSI6Im9yZGVycy1lbnYtdmFycy1oYXByb3h5Iiwib3B0aW9uYWwiOnRydWV9fV0sImVudiI6W3sibmFtZSI6IlBYQ19TRVJWSUNFIiwidmFsdWUiOiJvcmRlcnMtcHhjIn0seyJuYW1lIjoiTElWRU5FU1NfQ0hFQ0tfVElNRU9VVCIsInZhbHVlIjoiNSJ9LHsibmFtZSI6IlJFQURJTkVTU19DSEVDS19USU1FT1VUIiwidmFsdWUiOiIxIn1dLCJyZXNvdXJjZXMiOnt9LCJ2b2x1bWVNb3VudHMiOlt7Im5hbWUiOiJoYXByb3h5LWN1c3RvbSIsIm1vdW50UGF0aCI6Ii9ldGMvaGFwcm94eS1jdXN0b20vIn0seyJuYW1lIjoiaGFwcm94eS1hdXRvIiwibW91bnRQYXRoIjoiL2V0Yy9oYXByb3h5L3B4YyJ9LHsibmFtZSI6ImJpbiIsIm1vdW50UGF0aCI6Ii9vcHQvcGVyY29uYSJ9LHsibmFtZSI6Im15c3FsLXVzZXJzLXNlY3JldC1maWxlIiwibW91bnRQYXRoIjoiL2V0Yy9teXNxbC9teXNxbC11c2Vycy1zZWNyZXQifSx7Im5hbWUiOiJvcmRlcnMtZW52LXZhcnMtaGFwcm94eSIsIm1vdW50UGF0aCI6Ii9ldGMvbXlzcWwvaGFwcm94eS1lbnYtc2VjcmV0In1dLCJsaXZlbmVzc1Byb2JlIjp7ImV4ZWMiOnsiY29tbWFuZCI6WyIvb3B0L3BlcmNvbmEvaGFwcm94eV9saXZlbmVzc19jaGVjay5zaCJdfSwiaW5pdGlhbERlbGF5U2Vjb25kcyI6NjAsInRpbWVvdXRTZWNvbmRzIjo1LCJwZXJpb2RTZWNvbmRzIjozMCwic3VjY2Vzc1RocmVzaG9sZCI6MSwiZmFpbHVyZVRocmVzaG9sZCI6NH0sInJlYWRpbmVzc1Byb2JlIjp7ImV4ZWMiOnsiY29tbWFuZCI6WyIvb3B0L3BlcmNvbmEvaGFwcm94eV9yZWFkaW5lc3NfY2hlY2suc2giXX0sImluaXRpYWxEZWxheVNlY29uZHMiOjIsInRpbWVvdXRTZWNvbmRzIjoxLCJwZXJpb2RTZWNvbmRzIjo1LCJzdWNjZXNzVGhyZXNob2xkIjoxLCJmYWlsdXJlVGhyZXNob2xkIjozfSwiaW1hZ2VQdWxsUG9saWN5IjoiSWZOb3RQcmVzZW50In0seyJuYW1lIjoicHhjLW1vbml0IiwiaW1hZ2UiOiJwZXJjb25hL3Byb3h5c3FsMjoyLjcuMyIsImNvbW1hbmQiOlsiL29wdC9wZXJjb25hL2hhcHJveHktZW50cnlwb2ludC5zaCJdLCJhcmdzIjpbIi9vcHQvcGVyY29uYS9wZWVyLWxpc3QiLCItb24tY2hhbmdlPS9vcHQvcGVyY29uYS9oYXByb3h5X2FkZF9weGNfbm9kZXMuc2giLCItc2VydmljZT0kKFBYQ19TRVJWSUNFKSIsIi1wcm90b2NvbD0kKFBFRVJfTElTVF9TUlZfUFJPVE9DT0wpIl0sImVudkZyb20iOlt7InNlY3JldFJlZiI6eyJuYW1lIjoib3JkZXJzLWVudi12YXJzLWhhcHJveHkiLCJvcHRpb25hbCI6dHJ1ZX19XSwiZW52IjpbeyJuYW1lIjoiUFhDX1NFUlZJQ0UiLCJ2YWx1ZSI6Im9yZGVycy1weGMifSx7Im5hbWUiOiJSRVBMSUNBU19TVkNfT05MWV9SRUFERVJTIiwidmFsdWUiOiJmYWxzZSJ9LHsibmFtZSI6IkhBX1NFUlZFUl9PUFRJT05TIiwidmFsdWUiOiJyZXNvbHZlcnMga3ViZXJuZXRlcyBjaGVjayBpbnRlciAxMDAwMCByaXNlIDEgZmFsbCAyIHdlaWdodCAxIG9uLW1hcmtlZC1kb3duIHNodXRkb3duLXNlc3Npb25zIn1dLCJyZXNvdXJjZXMiOnt9LCJ2b2x1bWVNb3VudHMiOlt7Im5hbWUiOiJoYXByb3h5LWN1c3RvbSIsIm1vdW50UGF0aCI6Ii9ldGMvaGFwcm94eS1jdXN0b20vIn0seyJuYW1lIjoiaGFwcm94eS1hdXRvIiwibW91bnRQYXRoIjoiL2V0Yy9oYXByb3h5L3B4YyJ9LHsibmFtZSI6Im15c3FsLXVzZXJzLXNlY3JldC1maWxlIiwibW91bnRQYXRoIjoiL2V0Yy9teXNxbC9teXNxbC11c2Vycy1zZWNyZXQifSx7Im5hbWUiOiJvcmRlcnMtZW52LXZhcnMtaGFwcm94eSIsIm1vdW50UGF0aCI6Ii9ldGMvbXlzcWwvaGFwcm94eS1lbnYtc2VjcmV0In0seyJuYW1lIjoiYmluIiwibW91bnRQYXRoIjoiL29wdC9wZXJjb25hIn1dLCJpbWFnZVB1bGxQb2xpY3kiOiJJZk5vdFByZXNlbnQifV0sInRlcm1pbmF0aW9uR3JhY2VQZXJpb2RTZWNvbmRzIjozMCwic2VydmljZUFjY291bnROYW1lIjoiZGVmYXVsdCJ9fSwic2VydmljZU5hbWUiOiJvcmRlcnMtaGFwcm94eSIsInVwZGF0ZVN0cmF0ZWd5Ijp7InR5cGUiOiJSb2xsaW5nVXBkYXRlIiwicm9sbGluZ1VwZGF0ZSI6eyJwYXJ0aXRpb24iOjB9fX0=
  creationTimestamp: '2027-01-08T17:12:00Z'
  generation: 1
  name: orders-haproxy
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: pxc.percona.com/v1
    controller: true
    kind: PerconaXtraDBCluster
    name: orders
    uid: bafca53f-6e53-440f-a633-1f261c9e83c9
  resourceVersion: '1614'
  uid: a45965e8-c626-43a9-9a5a-a4933b908e5d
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
    percona.com/last-config-hash: eyJyZXBsaWNhcyI6NSwic2VsZWN0b3IiOnsibWF0Y2hMYWJlbHMiOnsiYXBwLmt1YmVybmV0ZXMuaW8vY29tcG9uZW50IjoicHhjIiwiYXBwLmt1YmVybmV0ZXMuaW8vaW5zdGFuY2UiOiJvcmRlcnMiLCJhcHAua3ViZXJuZXRlcy5pby9tYW5hZ2VkLWJ5IjoicGVyY29uYS14dHJhZGItY2x1c3Rlci1vcGVyYXRvciIsImFwcC5rdWJlcm5ldGVzLmlvL25hbWUiOiJwZXJjb25hLXh0cmFkYi1jbHVzdGVyIiwiYXBwLmt1YmVybmV0ZXMuaW8vcGFydC1vZiI6InBlcmNvbmEteHRyYWRiLWNsdXN0ZXIifX0sInRlbXBsYXRlIjp7Im1ldGFkYXRhIjp7ImxhYmVscyI6eyJhcHAua3ViZXJuZXRlcy5pby9jb21wb25lbnQiOiJweGMiLCJhcHAua3ViZXJuZXRlcy5pby9pbnN0YW5jZSI6Im9yZGVycyIsImFwcC5rdWJlcm5ldGVzLmlvL21hbmFnZWQtYnkiOiJwZXJjb25hLXh0cmFkYi1jbHVzdGVyLW9wZXJhdG9yIiwiYXBwLmt1YmVybmV0ZXMuaW8vbmFtZSI6InBlcmNvbmEteHRyYWRiLWNsdXN0ZXIiLCJhcHAua3ViZXJuZXRlcy5pby9wYXJ0LW9mIjoicGVyY29uYS14dHJhZGItY2x1c3RlciJ9LCJhbm5vdGF0aW9ucyI6eyJrdWJlY3RsLmt1YmVybmV0ZXMuaW8vZGVmYXVsdC1jb250YWluZXIiOiJweGMiLCJwZXJjb25hLmNvbS9jb25maWd1cmF0aW9uLWhhc2giOiJkNDFkOGNkOThmMDBiMjA0ZTk4MDA5OThlY2Y4NDI3ZSIsInBlcmNvbmEuY29tL3NzbC1oYXNoIjoiMDIxNDM5MDY4NzY5Mjc4MTEzMDQwZDBhYmNmZWQ2ZjYiLCJwZXJjb25hLmNvbS9zc2wtaW50ZXJuYWwtaGFzaCI6ImU2NTIxY2RiNzE1ZTRhMTc1N2YzOWViOGY3YmE3MWFiIn19LCJzcGVjIjp7InZvbHVtZXMiOlt7Im5hbWUiOiJ0bXAiLCJlbXB0eURpciI6e319LHsibmFtZSI6ImNvbmZpZyIsImNvbmZpZ01hcCI6eyJuYW1lIjoib3JkZXJzLXB4YyIsIm9wdGlvbmFsIjp0cnVlfX0seyJuYW1lIjoic3NsLWludGVybmFsIiwic2VjcmV0Ijp7InNlY3JldE5hbWUiOiJvcmRlcnMtc3NsLWludGVybmFsIiwib3B0aW9uYWwiOnRydWV9fSx7Im5hbWUiOiJzc2wiLCJzZWNyZXQiOnsic2VjcmV0TmFtZSI6Im9yZGVycy1zc2wiLCJvcHRpb25hbCI6ZmFsc2V9fSx7Im5hbWUiOiJhdXRvLWNvbmZpZyIsImNvbmZpZ01hcCI6eyJuYW1lIjoiYXV0by1vcmRlcnMtcHhjIiwib3B0aW9uYWwiOnRydWV9fSx7Im5hbWUiOiJ2YXVsdC1rZXlyaW5nLXNlY3JldCIsInNlY3JldCI6eyJzZWNyZXROYW1lIjoib3JkZXJzLXZhdWx0Iiwib3B0aW9uYWwiOnRydWV9fSx7Im5hbWUiOiJteXNxbC11c2Vycy1zZWNyZXQtZmlsZSIsInNlY3JldCI6eyJzZWNyZXROYW1lIjoiaW50ZXJuYWwtb3JkZXJzIiwib3B0aW9uYWwiOmZhbHNlfX0seyJuYW1lIjoibXlzcWwtaW5pdC1maWxlIiwic2VjcmV0Ijp7InNlY3JldE5hbWUiOiJvcmRlcnMtbXlzcWwtaW5pdCIsIm9wdGlvbmFsIjp0cnVlfX1dLCJpbml0Q29udGFpbmVycyI6W3sibmFtZSI6InB4Yy1pbml0IiwiaW1hZ2UiOiJwZXJjb25hL3Byb3h5c3FsMjoyLjcuMyIsImNvbW1hbmQiOlsiL3B4Yy1pbml0LWVudHJ5cG9pbnQuc2giXSwicmVzb3VyY2VzIjp7ImxpbWl0cyI6eyJjcHUiOiI1MG0iLCJtZW1vcnkiOiI1ME0ifX0sInZvbHVtZU1vdW50cyI6W3sibmFtZSI6ImRhdGFkaXIiLCJtb3VudFBhdGgiOiIvdmFyL2xpYi9teXNxbCJ9XSwiaW1hZ2VQdWxsUG9saWN5IjoiSWZOb3RQcmVzZW50In1dLCJjb250YWluZXJzIjpbeyJuYW1lIjoicHhjIiwiaW1hZ2UiOiJwZXJjb25hL3BlcmNvbmEteHRyYWRiLWNsdXN0ZXI6OC4wLjQyLTMzLjEiLCJjb21tYW5kIjpbIi92YXIvbGliL215c3FsL3B4Yy1lbnRyeXBvaW50LnNoIl0sImFyZ3MiOlsibXlzcWxkIl0sInBvcnRzIjpbeyJuYW1lIjoibXlzcWwiLCJjb250YWluZXJQb3J0IjozMzA2fSx7Im5hbWUiOiJzc3QiLCJjb250YWluZXJQb3J0Ijo0NDQ0fSx7Im5hbWUiOiJ3cml0ZS1zZXQiLCJjb250YWluZXJQb3J0Ijo0NTY3fSx7Im5hbWUiOiJpc3QiLCJjb250YWluZXJQb3J0Ijo0NTY4fSx7Im5hbWUiOiJteXNxbC1hZG1pbiIsImNvbnRhaW5lclBvcnQiOjMzMDYyfSx7Im5hbWUiOiJteXNxbHgiLCJjb250YWluZXJQb3J0IjozMzA2MH1dLCJlbnZGcm9tIjpbeyJzZWNyZXRSZWYiOnsibmFtZSI6Im9yZGVycy1lbnYtdmFycy1weGMiLCJvcHRpb25hbCI6dHJ1ZX19XSwiZW52IjpbeyJuYW1lIjoiUFhDX1NFUlZJQ0UiLCJ2YWx1ZSI6Im9yZGVycy1weGMtdW5yZWFkeSJ9LHsibmFtZSI6Ik1PTklUT1JfSE9TVCIsInZhbHVlIjoiJSJ9LHsibmFtZSI6Ik1ZU1FMX1JPT1RfUEFTU1dPUkQiLCJ2YWx1ZUZyb20iOnsic2VjcmV0S2V5UmVmIjp7Im5hbWUiOiJpbnRlcm5hbC1vcmRlcnMiLCJrZXkiOiJyb290In19fSx7Im5hbWUiOiJYVFJBQkFDS1VQX1BBU1NXT1JEIiwidmFsdWVGcm9tIjp7InNlY3JldEtleVJlZiI6eyJuYW1lIjoiaW50ZXJuYWwtb3JkZXJzIiwia2V5IjoieHRyYWJhY2t1cCJ9fX0seyJuYW1lIjoiTU9OSVRPUl9QQVNTV09SRCIsInZhbHVlRnJvbSI6eyJzZWNyZXRLZXlSZWYiOnsibmFtZSI6ImludGVybmFsLW9yZGVycyIsImtleSI6Im1vbml0b3IifX19LHsibmFtZSI6IkNMVVNURVJfSEFTSCIsInZhbHVlIjoiMTg3Mzg3OCJ9LHsibmFtZSI6Ik9QRVJBVE9SX0FETUlOX1BBU1NXT1JEIiwidmFsdWVGcm9tIjp7InNlY3JldEtleVJlZiI6eyJuYW1lIjoiaW50ZXJuYWwtb3JkZXJzIiwia2V5Ijoib3BlcmF0b3IifX19LHsibmFtZSI6IkxJVkVORVNTX0NIRUNLX1RJTUVPVVQiLCJ2YWx1ZSI6IjUifSx7Im5hbWUiOiJSRUFESU5FU1NfQ0hFQ0tfVElNRU9VVCIsInZhbHVlIjoiMTUifSx7Im5hbWUiOiJERUZBVUxUX0FVVEhFTlRJQ0FUSU9OX1BMVUdJTiIsInZhbHVlIjoiY2FjaGluZ19zaGEyX3Bhc3N3b3JkIn0seyJuYW1lIjoiTVlTUUxfTk9USUZZX1NPQ0tFVCIsInZhbHVlIjoiL3Zhci9saWIvbXlzcWwvbm90aWZ5LnNvY2sifSx7Im5hbWUiOiJNWVNRTF9TVEFURV9GSUxFIiwidmFsdWUiOiIvdmFyL2xpYi9teXNxbC9teXNxbC5zdGF0ZSJ9XSwicmVzb3VyY2VzIjp7fSwidm9sdW1lTW91bnRzIjpbeyJuYW1lIjoiZGF0YWRpciIsIm1vdW50UGF0aCI6Ii92YXIvbGliL215c3FsIn0seyJuYW1lIjoiY29uZmlnIiwibW91bnRQYXRoIjoiL2V0Yy9wZXJjb25hLXh0cmFkYi1jbHVzdGVyLmNvbmYuZCJ9LHsibmFtZSI6InRtcCIsIm1vdW50UGF0aCI6Ii90bXAifSx7Im5hbWUiOiJzc2wiLCJtb3VudFBhdGgiOiIvZXRjL215c3FsL3NzbCJ9LHsibmFtZSI6InNzbC1pbnRlcm5hbCIsIm1vdW50UGF0aCI6Ii9ldGMvbXlzcWwvc3NsLWludGVybmFsIn0seyJuYW1lIjoibXlzcWwtdXNlcnMtc2VjcmV0LWZpbGUiLCJtb3VudFBhdGgiOiIvZXRjL215c3FsL215c3FsLXVzZXJzLXNlY3JldCJ9LHsibmFtZSI6ImF1dG8tY29uZmlnIiwibW91bnRQYXRoIjoiL2V0Yy9teS5jbmYuZCJ9LHsibmFtZSI6InZhdWx0LWtleXJpbmctc2VjcmV0IiwibW91bnRQYXRoIjoiL2V0Yy9teXNxbC92YXVsdC1rZXlyaW5nLXNlY3JldCJ9LHsibmFtZSI6Im15c3FsLWluaXQtZmlsZSIsIm1vdW50UGF0aCI6Ii9ldGMvbXlzcWwvaW5pdC1maWxlIn1dLCJsaXZlbmVzc1Byb2JlIjp7ImV4ZWMiOnsiY29tbWFuZCI6WyIvdmFyL2xpYi9teXNxbC9saXZlbmVzcy1jaGVjay5zaCJdfSwiaW5pdGlhbERlbGF5U2Vjb25kcyI6MzAwLCJ0aW1lb3V0U2Vjb25kcyI6NSwic3VjY2Vzc1RocmVzaG9sZCI6MSwiZmFpbHVyZVRocmVzaG9sZCI6M30sInJlYWRpbmVzc1Byb2JlIjp7ImV4ZWMiOnsiY29tbWFuZCI6WyIvdmFyL2xpYi9teXNxbC9yZWFkaW5lc3MtY2hlY2suc2giXX0sImluaXRpYWxEZWxheVNlY29uZHMiOjE1LCJ0aW1lb3V0U2Vjb25kcyI6MTUsInBlcmlvZFNlY29uZHMiOjMsInN1Y2Nlc3NUaHJlc2hvbGQiOjEsImZhaWx1cmVUaHJlc2hvbGQiOjV9LCJpbWFnZVB1bGxQb2xpY3kiOiJJZk5vdFByZXNlbnQifV0sInRlcm1pbmF0aW9uR3JhY2VQZXJpb2RTZWNvbmRzIjo2MDAsInNlcnZpY2VBY2NvdW50TmFtZSI6ImRlZmF1bHQiLCJzZWN1cml0eUNvbnRleHQiOnsic3VwcGxlbWVudGFsR3JvdXBzIjpbMTAwMV0sImZzR3JvdXAiOjEwMDF9fX0sInZvbHVtZUNsYWltVGVtcGxhdGVzIjpbeyJtZXRhZGF0YSI6eyJuYW1lIjoiZGF0YWRpciIsImxhYmVscyI6eyJhcHAua3ViZXJuZXRlcy5pby9jb21wb25lbnQiOiJweGMiLCJhcHAua3ViZXJuZXRlcy5pby9pbnN0YW5jZSI6Im9yZGVycyIsImFwcC5rdWJlcm5ldGVzLmlvL21hbmFnZWQtYnkiOiJwZXJjb25hLXh0cmFkYi1jbHVzdGVyLW9wZXJhdG9yIiwiYXBwLmt1YmVybmV0ZXMuaW8vbmFtZSI6InBlcmNvbmEteHRyYWRiLWNsdXN0ZXIiLCJhcHAua3ViZXJuZXRlcy5pby9wYXJ0LW9mIjoicGVyY29uYS14dHJhZGItY2x1c3RlciJ9fSwic3BlYyI6eyJhY2Nlc3NNb2RlcyI6WyJSZWFkV3JpdGVPbmNlIl0sInJlc291cmNlcyI6eyJyZXF1ZXN0cyI6eyJzdG9yYWdlIjoiMUdpIn19LCJzdG9yYWdlQ2xhc3NOYW1lIjoic2NlbmFyaW8teHRyYWRiIn0sInN0YXR1cyI6e319XSwic2VydmljZU5hbWUiOiJvcmRlcnMtcHhjIiwidXBkYXRlU3RyYXRlZ3kiOnsidHlwZSI6Ik9uRGVsZXRlIn19
  creationTimestamp: '2027-01-08T17:12:00Z'
  generation: 2
  name: orders-pxc
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: pxc.percona.com/v1
    controller: true
    kind: PerconaXtraDBCluster
    name: orders
    uid: bafca53f-6e53-440f-a633-1f261c9e83c9
  resourceVersion: '2574'
  uid: 0f2bf652-6275-4170-9cf0-feeec0e4463b
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  podManagementPolicy: OrderedReady
  replicas: 5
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
        percona.com/ssl-hash: 021439068769278113040d0abcfed6f6
        percona.com/ssl-internal-hash: e6521cdb715e4a1757f39eb8f7ba71ab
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
          value: '1873878'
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
  availableReplicas: 5
  collisionCount: 0
  currentReplicas: 5
  currentRevision: orders-pxc-fcc846548
  observedGeneration: 2
  readyReplicas: 5
  replicas: 5
  updateRevision: orders-pxc-fcc846548
  updatedReplicas: 5
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    deployment.kubernetes.io/revision: '1'
  creationTimestamp: '2027-01-08T17:11:56Z'
  generation: 1
  name: percona-operator-pxc-operator
  namespace: scenario-xtradb
  resourceVersion: '1286'
  uid: 2f212788-418b-4b91-8bd6-375c0338b947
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
  - lastTransitionTime: '2027-01-08T17:11:56Z'
    lastUpdateTime: '2027-01-08T17:11:56Z'
    message: Deployment has minimum availability.
    reason: MinimumReplicasAvailable
    status: 'True'
    type: Available
  - lastTransitionTime: '2027-01-08T17:11:56Z'
    lastUpdateTime: '2027-01-08T17:11:57Z'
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
  creationTimestamp: '2027-01-08T17:11:56Z'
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
    uid: 2f212788-418b-4b91-8bd6-375c0338b947
  resourceVersion: '1285'
  uid: 68234b02-a029-462a-9b92-223f25e5ef64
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
  creationTimestamp: '2027-01-08T17:13:15Z'
  generation: 1
  name: client
  namespace: scenario-xtradb
  resourceVersion: '2088'
  uid: af6eb1d4-8e9d-456d-8c4d-b701696f6e9c
spec:
  containers:
  - command:
    - python3
    - /pods/writer.py
    - mariadb
    - orders-haproxy
    - '942839200'
    image: mariadb:e2e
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
    lastTransitionTime: '2027-01-08T17:13:52Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:13:49Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:13:52Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:13:52Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:13:49Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - image: library/mariadb:e2e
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
        startedAt: '2027-01-08T17:13:51Z'
    volumeMounts:
    - mountPath: /pods
      name: pods
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.21
  qosClass: Burstable
  startTime: '2027-01-08T17:13:49Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: haproxy
    percona.com/configuration-hash: d41d8cd98f00b204e9800998ecf8427e
  creationTimestamp: '2027-01-08T17:12:00Z'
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
    uid: a45965e8-c626-43a9-9a5a-a4933b908e5d
  resourceVersion: '1441'
  uid: 1cdbb67a-e62d-479c-ba8b-fc05a7ef3fc2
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
    lastTransitionTime: '2027-01-08T17:12:02Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:12:03Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:12:06Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:12:06Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:12:01Z'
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
        startedAt: '2027-01-08T17:12:04Z'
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
        startedAt: '2027-01-08T17:12:04Z'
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
        finishedAt: '2027-01-08T17:12:02Z'
        reason: Completed
        startedAt: '2027-01-08T17:12:02Z'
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
        finishedAt: '2027-01-08T17:12:03Z'
        reason: Completed
        startedAt: '2027-01-08T17:12:03Z'
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.10
  qosClass: Burstable
  startTime: '2027-01-08T17:12:01Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: haproxy
    percona.com/configuration-hash: d41d8cd98f00b204e9800998ecf8427e
  creationTimestamp: '2027-01-08T17:12:07Z'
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
    uid: a45965e8-c626-43a9-9a5a-a4933b908e5d
  resourceVersion: '1608'
  uid: 9be8635a-fcfc-4d73-b630-43744fb3b9e5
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
    lastTransitionTime: '2027-01-08T17:12:09Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:12:12Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:12:14Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:12:14Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:12:07Z'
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
        startedAt: '2027-01-08T17:12:12Z'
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
        startedAt: '2027-01-08T17:12:13Z'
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
        finishedAt: '2027-01-08T17:12:09Z'
        reason: Completed
        startedAt: '2027-01-08T17:12:09Z'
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
        finishedAt: '2027-01-08T17:12:11Z'
        reason: Completed
        startedAt: '2027-01-08T17:12:11Z'
    volumeMounts:
    - mountPath: /opt/percona
      name: bin
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.13
  qosClass: Burstable
  startTime: '2027-01-08T17:12:07Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: pxc
    percona.com/configuration-hash: d41d8cd98f00b204e9800998ecf8427e
    percona.com/ssl-hash: 021439068769278113040d0abcfed6f6
    percona.com/ssl-internal-hash: e6521cdb715e4a1757f39eb8f7ba71ab
  creationTimestamp: '2027-01-08T17:12:00Z'
  generateName: orders-pxc-
  generation: 1
  labels:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    apps.kubernetes.io/pod-index: '0'
    controller-revision-hash: orders-pxc-fcc846548
    statefulset.kubernetes.io/pod-name: orders-pxc-0
  name: orders-pxc-0
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders-pxc
    uid: 0f2bf652-6275-4170-9cf0-feeec0e4463b
  resourceVersion: '1635'
  uid: fdfd440c-8342-4816-8508-292324970568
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
      value: '1873878'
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
    lastTransitionTime: '2027-01-08T17:12:02Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:12:03Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:12:20Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:12:20Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:12:01Z'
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
        startedAt: '2027-01-08T17:12:04Z'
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
        finishedAt: '2027-01-08T17:12:03Z'
        reason: Completed
        startedAt: '2027-01-08T17:12:02Z'
    volumeMounts:
    - mountPath: /var/lib/mysql
      name: datadir
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.11
  qosClass: Burstable
  startTime: '2027-01-08T17:12:01Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: pxc
    percona.com/configuration-hash: d41d8cd98f00b204e9800998ecf8427e
    percona.com/ssl-hash: 021439068769278113040d0abcfed6f6
    percona.com/ssl-internal-hash: e6521cdb715e4a1757f39eb8f7ba71ab
  creationTimestamp: '2027-01-08T17:12:21Z'
  generateName: orders-pxc-
  generation: 1
  labels:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    apps.kubernetes.io/pod-index: '1'
    controller-revision-hash: orders-pxc-fcc846548
    statefulset.kubernetes.io/pod-name: orders-pxc-1
  name: orders-pxc-1
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders-pxc
    uid: 0f2bf652-6275-4170-9cf0-feeec0e4463b
  resourceVersion: '1770'
  uid: 9764ce86-0acc-47f7-b9ad-304ad60e5d6b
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
      value: '1873878'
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
    lastTransitionTime: '2027-01-08T17:12:22Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:12:22Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:12:39Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:12:39Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:12:21Z'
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
        startedAt: '2027-01-08T17:12:22Z'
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
        finishedAt: '2027-01-08T17:12:22Z'
        reason: Completed
        startedAt: '2027-01-08T17:12:22Z'
    volumeMounts:
    - mountPath: /var/lib/mysql
      name: datadir
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.16
  qosClass: Burstable
  startTime: '2027-01-08T17:12:21Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: pxc
    percona.com/configuration-hash: d41d8cd98f00b204e9800998ecf8427e
    percona.com/ssl-hash: 021439068769278113040d0abcfed6f6
    percona.com/ssl-internal-hash: e6521cdb715e4a1757f39eb8f7ba71ab
  creationTimestamp: '2027-01-08T17:12:39Z'
  generateName: orders-pxc-
  generation: 1
  labels:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    apps.kubernetes.io/pod-index: '2'
    controller-revision-hash: orders-pxc-fcc846548
    statefulset.kubernetes.io/pod-name: orders-pxc-2
  name: orders-pxc-2
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders-pxc
    uid: 0f2bf652-6275-4170-9cf0-feeec0e4463b
  resourceVersion: '1879'
  uid: 9bbd4793-2263-4c88-9026-a379311aead8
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
      value: '1873878'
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
    lastTransitionTime: '2027-01-08T17:12:41Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:12:42Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:12:59Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:12:59Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:12:39Z'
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
        startedAt: '2027-01-08T17:12:42Z'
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
        finishedAt: '2027-01-08T17:12:41Z'
        reason: Completed
        startedAt: '2027-01-08T17:12:41Z'
    volumeMounts:
    - mountPath: /var/lib/mysql
      name: datadir
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.17
  qosClass: Burstable
  startTime: '2027-01-08T17:12:39Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: pxc
    percona.com/configuration-hash: d41d8cd98f00b204e9800998ecf8427e
    percona.com/ssl-hash: 021439068769278113040d0abcfed6f6
    percona.com/ssl-internal-hash: e6521cdb715e4a1757f39eb8f7ba71ab
  creationTimestamp: '2027-01-08T17:14:47Z'
  generateName: orders-pxc-
  generation: 1
  labels:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    apps.kubernetes.io/pod-index: '3'
    controller-revision-hash: orders-pxc-fcc846548
    statefulset.kubernetes.io/pod-name: orders-pxc-3
  name: orders-pxc-3
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders-pxc
    uid: 0f2bf652-6275-4170-9cf0-feeec0e4463b
  resourceVersion: '2371'
  uid: 4fb1a995-ca8b-43a7-bc9a-ca1a288245bf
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
      value: '1873878'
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
  hostname: orders-pxc-3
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
      claimName: datadir-orders-pxc-3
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
    lastTransitionTime: '2027-01-08T17:14:50Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:14:51Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:15:08Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:15:08Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:14:48Z'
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
        startedAt: '2027-01-08T17:14:51Z'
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
        finishedAt: '2027-01-08T17:14:50Z'
        reason: Completed
        startedAt: '2027-01-08T17:14:50Z'
    volumeMounts:
    - mountPath: /var/lib/mysql
      name: datadir
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.22
  qosClass: Burstable
  startTime: '2027-01-08T17:14:48Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubectl.kubernetes.io/default-container: pxc
    percona.com/configuration-hash: d41d8cd98f00b204e9800998ecf8427e
    percona.com/ssl-hash: 021439068769278113040d0abcfed6f6
    percona.com/ssl-internal-hash: e6521cdb715e4a1757f39eb8f7ba71ab
  creationTimestamp: '2027-01-08T17:15:08Z'
  generateName: orders-pxc-
  generation: 1
  labels:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    apps.kubernetes.io/pod-index: '4'
    controller-revision-hash: orders-pxc-fcc846548
    statefulset.kubernetes.io/pod-name: orders-pxc-4
  name: orders-pxc-4
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: orders-pxc
    uid: 0f2bf652-6275-4170-9cf0-feeec0e4463b
  resourceVersion: '2569'
  uid: 8a46e4ea-84c8-4ecf-b339-743d57672185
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
      value: '1873878'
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
  hostname: orders-pxc-4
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
      claimName: datadir-orders-pxc-4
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
    lastTransitionTime: '2027-01-08T17:15:10Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:15:10Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:15:28Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:15:28Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:15:09Z'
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
        startedAt: '2027-01-08T17:15:11Z'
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
        finishedAt: '2027-01-08T17:15:10Z'
        reason: Completed
        startedAt: '2027-01-08T17:15:10Z'
    volumeMounts:
    - mountPath: /var/lib/mysql
      name: datadir
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.23
  qosClass: Burstable
  startTime: '2027-01-08T17:15:09Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T17:11:56Z'
  generateName: percona-operator-pxc-operator-687d764c48-
  generation: 1
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster-operator
    app.kubernetes.io/part-of: percona-xtradb-cluster-operator
    pod-template-hash: 687d764c48
  name: percona-operator-pxc-operator-687d764c48-tpmbh
  namespace: scenario-xtradb
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: ReplicaSet
    name: percona-operator-pxc-operator-687d764c48
    uid: 68234b02-a029-462a-9b92-223f25e5ef64
  resourceVersion: '1284'
  uid: 41f3a054-f84c-4dae-920a-bad0852ea5c5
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
    lastTransitionTime: '2027-01-08T17:11:57Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:11:56Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:11:57Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:11:57Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2027-01-08T17:11:56Z'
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
        startedAt: '2027-01-08T17:11:57Z'
    volumeMounts: []
  hostIP: 10.244.0.1
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.9
  qosClass: Burstable
  startTime: '2027-01-08T17:11:56Z'
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    pv.kubernetes.io/bind-completed: 'yes'
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:12:00Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
  name: datadir-orders-pxc-0
  namespace: scenario-xtradb
  resourceVersion: '1328'
  uid: a5fdd420-6242-48dd-9382-2323f2b25c17
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-xtradb
  volumeMode: Filesystem
  volumeName: scenario-xtradb-5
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
  creationTimestamp: '2027-01-08T17:12:21Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
  name: datadir-orders-pxc-1
  namespace: scenario-xtradb
  resourceVersion: '1650'
  uid: cbbbba61-aa10-4817-b13d-bd8efc0c96b0
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-xtradb
  volumeMode: Filesystem
  volumeName: scenario-xtradb-13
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
  creationTimestamp: '2027-01-08T17:12:39Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
  name: datadir-orders-pxc-2
  namespace: scenario-xtradb
  resourceVersion: '1784'
  uid: 88f935c0-3554-4abc-adf8-fa6887dee606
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
    pv.kubernetes.io/bind-completed: 'yes'
    pv.kubernetes.io/bound-by-controller: 'yes'
  creationTimestamp: '2027-01-08T17:14:47Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
  name: datadir-orders-pxc-3
  namespace: scenario-xtradb
  resourceVersion: '2290'
  uid: cd1ef9d9-c748-42a7-a5c7-19893dfa7f8e
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-xtradb
  volumeMode: Filesystem
  volumeName: scenario-xtradb-8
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
  creationTimestamp: '2027-01-08T17:15:08Z'
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
  name: datadir-orders-pxc-4
  namespace: scenario-xtradb
  resourceVersion: '2381'
  uid: 21ec13a7-3ec4-49ba-944b-7c8f2dbd4f85
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: scenario-xtradb
  volumeMode: Filesystem
  volumeName: scenario-xtradb-2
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
  creationTimestamp: '2027-01-08T17:12:01Z'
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
    uid: bafca53f-6e53-440f-a633-1f261c9e83c9
  resourceVersion: '1343'
  uid: 35424064-84bc-4910-9cf6-2cc98a47b6c0
spec:
  clusterIP: 10.96.0.18
  clusterIPs:
  - 10.96.0.18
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
  creationTimestamp: '2027-01-08T17:12:01Z'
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
    uid: bafca53f-6e53-440f-a633-1f261c9e83c9
  resourceVersion: '1347'
  uid: b168881f-7b06-4647-aa2b-bdcc14cc858f
spec:
  clusterIP: 10.96.0.217
  clusterIPs:
  - 10.96.0.217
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
  creationTimestamp: '2027-01-08T17:12:01Z'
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
    uid: bafca53f-6e53-440f-a633-1f261c9e83c9
  resourceVersion: '1334'
  uid: 5ed118f9-0dbc-4468-86d9-4b979b9ae6ae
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
  creationTimestamp: '2027-01-08T17:12:01Z'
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
    uid: bafca53f-6e53-440f-a633-1f261c9e83c9
  resourceVersion: '1337'
  uid: 2f058b05-79e1-45eb-8d63-1e8116f6d771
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
    percona.com/last-config-hash: eyJraW5kIjoiUG9kRGlzcnVwdGlvbkJ1ZGdldCIsImFwaVZlcnNpb24iOiJwb2xpY3kvdjEiLCJtZXRhZGF0YSI6eyJuYW1lIjoib3JkZXJzLWhhcHJveHkiLCJuYW1lc3BhY2UiOiJzY2VuYXJpby14dHJhZGIiLCJsYWJlbHMiOnsiYXBwLmt1YmVybmV0ZXMuaW8vY29tcG9uZW50IjoiaGFwcm94eSIsImFwcC5rdWJlcm5ldGVzLmlvL2luc3RhbmNlIjoib3JkZXJzIiwiYXBwLmt1YmVybmV0ZXMuaW8vbWFuYWdlZC1ieSI6InBlcmNvbmEteHRyYWRiLWNsdXN0ZXItb3BlcmF0b3IiLCJhcHAua3ViZXJuZXRlcy5pby9uYW1lIjoicGVyY29uYS14dHJhZGItY2x1c3RlciIsImFwcC5rdWJlcm5ldGVzLmlvL3BhcnQtb2YiOiJwZXJjb25hLXh0cmFkYi1jbHVzdGVyIn0sIm93bmVyUmVmZXJlbmNlcyI6W3siYXBpVmVyc2lvbiI6ImFwcHMvdjEiLCJraW5kIjoiU3RhdGVmdWxTZXQiLCJuYW1lIjoib3JkZXJzLWhhcHJveHkiLCJ1aWQiOiJhNDU5NjVlOC1jNjI2LTQzYTktOWE1YS1hNDkzM2I5MDhlNWQiLCJjb250cm9sbGVyIjp0cnVlfV19LCJzcGVjIjp7InNlbGVjdG9yIjp7Im1hdGNoTGFiZWxzIjp7ImFwcC5rdWJlcm5ldGVzLmlvL2NvbXBvbmVudCI6ImhhcHJveHkiLCJhcHAua3ViZXJuZXRlcy5pby9pbnN0YW5jZSI6Im9yZGVycyIsImFwcC5rdWJlcm5ldGVzLmlvL21hbmFnZWQtYnkiOiJwZXJjb25hLXh0cmFkYi1jbHVzdGVyLW9wZXJhdG9yIiwiYXBwLmt1YmVybmV0ZXMuaW8vbmFtZSI6InBlcmNvbmEteHRyYWRiLWNsdXN0ZXIiLCJhcHAua3ViZXJuZXRlcy5pby9wYXJ0LW9mIjoicGVyY29uYS14dHJhZGItY2x1c3RlciJ9fSwibWF4VW5hdmFpbGFibGUiOjF9LCJzdGF0dXMiOnsiZGlzcnVwdGlvbnNBbGxvd2VkIjowLCJjdXJyZW50SGVhbHRoeSI6MCwiZGVzaXJlZEhlYWx0aHkiOjAsImV4cGVjdGVkUG9kcyI6MH19
  creationTimestamp: '2027-01-08T17:12:01Z'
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
    uid: a45965e8-c626-43a9-9a5a-a4933b908e5d
  resourceVersion: '1610'
  uid: f6064361-7da0-45e3-96bb-21ef6eb25666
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
  - lastTransitionTime: '2027-01-08T17:12:14Z'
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
    percona.com/last-config-hash: eyJraW5kIjoiUG9kRGlzcnVwdGlvbkJ1ZGdldCIsImFwaVZlcnNpb24iOiJwb2xpY3kvdjEiLCJtZXRhZGF0YSI6eyJuYW1lIjoib3JkZXJzLXB4YyIsIm5hbWVzcGFjZSI6InNjZW5hcmlvLXh0cmFkYiIsImxhYmVscyI6eyJhcHAua3ViZXJuZXRlcy5pby9jb21wb25lbnQiOiJweGMiLCJhcHAua3ViZXJuZXRlcy5pby9pbnN0YW5jZSI6Im9yZGVycyIsImFwcC5rdWJlcm5ldGVzLmlvL21hbmFnZWQtYnkiOiJwZXJjb25hLXh0cmFkYi1jbHVzdGVyLW9wZXJhdG9yIiwiYXBwLmt1YmVybmV0ZXMuaW8vbmFtZSI6InBlcmNvbmEteHRyYWRiLWNsdXN0ZXIiLCJhcHAua3ViZXJuZXRlcy5pby9wYXJ0LW9mIjoicGVyY29uYS14dHJhZGItY2x1c3RlciJ9LCJvd25lclJlZmVyZW5jZXMiOlt7ImFwaVZlcnNpb24iOiJhcHBzL3YxIiwia2luZCI6IlN0YXRlZnVsU2V0IiwibmFtZSI6Im9yZGVycy1weGMiLCJ1aWQiOiIwZjJiZjY1Mi02Mjc1LTQxNzAtOWNmMC1mZWVlYzBlNDQ2M2IiLCJjb250cm9sbGVyIjp0cnVlfV19LCJzcGVjIjp7InNlbGVjdG9yIjp7Im1hdGNoTGFiZWxzIjp7ImFwcC5rdWJlcm5ldGVzLmlvL2NvbXBvbmVudCI6InB4YyIsImFwcC5rdWJlcm5ldGVzLmlvL2luc3RhbmNlIjoib3JkZXJzIiwiYXBwLmt1YmVybmV0ZXMuaW8vbWFuYWdlZC1ieSI6InBlcmNvbmEteHRyYWRiLWNsdXN0ZXItb3BlcmF0b3IiLCJhcHAua3ViZXJuZXRlcy5pby9uYW1lIjoicGVyY29uYS14dHJhZGItY2x1c3RlciIsImFwcC5rdWJlcm5ldGVzLmlvL3BhcnQtb2YiOiJwZXJjb25hLXh0cmFkYi1jbHVzdGVyIn19LCJtYXhVbmF2YWlsYWJsZSI6MX0sInN0YXR1cyI6eyJkaXNydXB0aW9uc0FsbG93ZWQiOjAsImN1cnJlbnRIZWFsdGh5IjowLCJkZXNpcmVkSGVhbHRoeSI6MCwiZXhwZWN0ZWRQb2RzIjowfX0=
  creationTimestamp: '2027-01-08T17:12:02Z'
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
    uid: 0f2bf652-6275-4170-9cf0-feeec0e4463b
  resourceVersion: '2573'
  uid: 89e63e31-f9c6-4850-bf33-20212002874c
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
  - lastTransitionTime: '2027-01-08T17:15:29Z'
    message: ''
    observedGeneration: 1
    reason: SufficientPods
    status: 'True'
    type: DisruptionAllowed
  currentHealthy: 5
  desiredHealthy: 4
  disruptionsAllowed: 1
  expectedPods: 5
  observedGeneration: 1
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T17:12:14Z'
  creationTimestamp: '2027-01-08T17:12:01Z'
  labels:
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    endpoints.kubernetes.io/managed-by: endpoint-controller
  name: orders-haproxy
  namespace: scenario-xtradb
  resourceVersion: '1611'
  uid: 3f6daebb-da42-420c-847d-cb6d065edca1
subsets:
- addresses:
  - hostname: orders-haproxy-0
    ip: 10.244.0.10
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-haproxy-0
      namespace: scenario-xtradb
      uid: 1cdbb67a-e62d-479c-ba8b-fc05a7ef3fc2
  - hostname: orders-haproxy-1
    ip: 10.244.0.13
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-haproxy-1
      namespace: scenario-xtradb
      uid: 9be8635a-fcfc-4d73-b630-43744fb3b9e5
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
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T17:12:14Z'
  creationTimestamp: '2027-01-08T17:12:01Z'
  labels:
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/instance: orders
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    endpoints.kubernetes.io/managed-by: endpoint-controller
  name: orders-haproxy-replicas
  namespace: scenario-xtradb
  resourceVersion: '1609'
  uid: decee34a-2766-453e-aae8-17541665e216
subsets:
- addresses:
  - ip: 10.244.0.10
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-haproxy-0
      namespace: scenario-xtradb
      uid: 1cdbb67a-e62d-479c-ba8b-fc05a7ef3fc2
  - ip: 10.244.0.13
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-haproxy-1
      namespace: scenario-xtradb
      uid: 9be8635a-fcfc-4d73-b630-43744fb3b9e5
  ports:
  - name: mysql-replicas
    port: 3307
    protocol: TCP
---
apiVersion: v1
kind: Endpoints
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T17:15:28Z'
  creationTimestamp: '2027-01-08T17:12:01Z'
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
  resourceVersion: '2571'
  uid: d3882308-ccb5-4a16-8691-421dfb4dc95e
subsets:
- addresses:
  - hostname: orders-pxc-0
    ip: 10.244.0.11
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-pxc-0
      namespace: scenario-xtradb
      uid: fdfd440c-8342-4816-8508-292324970568
  - hostname: orders-pxc-1
    ip: 10.244.0.16
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-pxc-1
      namespace: scenario-xtradb
      uid: 9764ce86-0acc-47f7-b9ad-304ad60e5d6b
  - hostname: orders-pxc-2
    ip: 10.244.0.17
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-pxc-2
      namespace: scenario-xtradb
      uid: 9bbd4793-2263-4c88-9026-a379311aead8
  - hostname: orders-pxc-3
    ip: 10.244.0.22
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-pxc-3
      namespace: scenario-xtradb
      uid: 4fb1a995-ca8b-43a7-bc9a-ca1a288245bf
  - hostname: orders-pxc-4
    ip: 10.244.0.23
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-pxc-4
      namespace: scenario-xtradb
      uid: 8a46e4ea-84c8-4ecf-b339-743d57672185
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
    endpoints.kubernetes.io/last-change-trigger-time: '2027-01-08T17:15:09Z'
  creationTimestamp: '2027-01-08T17:12:01Z'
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
  resourceVersion: '2405'
  uid: 01c74ecc-c0ef-40e7-b271-58254efe77bb
subsets:
- addresses:
  - ip: 10.244.0.11
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-pxc-0
      namespace: scenario-xtradb
      uid: fdfd440c-8342-4816-8508-292324970568
  - ip: 10.244.0.16
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-pxc-1
      namespace: scenario-xtradb
      uid: 9764ce86-0acc-47f7-b9ad-304ad60e5d6b
  - ip: 10.244.0.17
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-pxc-2
      namespace: scenario-xtradb
      uid: 9bbd4793-2263-4c88-9026-a379311aead8
  - ip: 10.244.0.22
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-pxc-3
      namespace: scenario-xtradb
      uid: 4fb1a995-ca8b-43a7-bc9a-ca1a288245bf
  - ip: 10.244.0.23
    nodeName: node-0
    targetRef:
      kind: Pod
      name: orders-pxc-4
      namespace: scenario-xtradb
      uid: 8a46e4ea-84c8-4ecf-b339-743d57672185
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
