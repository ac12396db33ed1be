# recorded at 2027-01-04T21:49:29Z by firebreak 0.6.0: use `--now 2027-01-04T21:49:29Z` to judge as of that time
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    firebreak.dev/change: "{\"from\":2,\"to\":1}"
    firebreak.dev/run-namespace: staging
  creationTimestamp: "2027-01-04T21:46:49Z"
  generation: 2
  labels:
    firebreak.dev/changed-by: 4e4b2fff-69bb-4250-8581-3438cb3b6aea
    firebreak.dev/run: fewer-replicas-1799099222
  name: web
  namespace: staging
  uid: d1605fab-66cb-4995-8c50-eff911920630
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  replicas: 1
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
      - image: web:1
        name: web
      restartPolicy: Always
      schedulerName: default-scheduler
  updateStrategy:
    rollingUpdate:
      partition: 0
    type: RollingUpdate
status:
  currentRevision: web-5d7d8d8f79
  replicas: 1
  updateRevision: web-5d7d8d8f79
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  creationTimestamp: "2027-01-04T21:41:50Z"
  generation: 1
  name: etcd
  namespace: votes
  uid: 5948bf35-2c11-4454-b0a7-6b9f6fbe1451
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  replicas: 3
  template:
    metadata:
      labels:
        app: etcd
        app.kubernetes.io/name: etcd
    spec:
      containers:
      - image: etcd:3.6
        name: etcd
      restartPolicy: Always
      schedulerName: default-scheduler
  updateStrategy:
    rollingUpdate:
      partition: 0
    type: RollingUpdate
  volumeClaimTemplates:
  - metadata:
      name: data
status:
  currentRevision: etcd-89cb86674
  replicas: 3
  updateRevision: etcd-89cb86674
  updatedReplicas: 3
