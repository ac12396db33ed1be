# recorded at 2027-01-04T21:49:29Z by firebreak 0.6.0: use `--now 2027-01-04T21:49:29Z` to judge as of that time
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: "2027-01-04T21:41:30Z"
  labels:
    cnpg.io/cluster: invoices
    cnpg.io/instanceName: invoices-1
    cnpg.io/instanceRole: primary
    cnpg.io/podRole: instance
  name: invoices-1
  namespace: billing
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: invoices
    uid: 06fb1867-0126-43b0-8167-22abd706fdb3
spec:
  containers:
  - image: postgres:17
    name: postgres
  nodeName: node-1
  restartPolicy: Always
  schedulerName: default-scheduler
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
  - persistentVolumeClaim:
      claimName: invoices-1
status:
  conditions:
  - lastTransitionTime: "2027-01-04T21:41:30Z"
    status: "True"
    type: Initialized
  - lastTransitionTime: "2027-01-04T21:41:30Z"
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T21:41:30Z"
    status: "True"
    type: ContainersReady
  phase: Running
  podIP: "127.1.0.3"
  podIPs:
  - ip: "127.1.0.3"
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: "2027-01-04T21:41:31Z"
  labels:
    cnpg.io/cluster: invoices
    cnpg.io/instanceName: invoices-2
    cnpg.io/instanceRole: replica
    cnpg.io/podRole: instance
  name: invoices-2
  namespace: billing
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: invoices
    uid: 06fb1867-0126-43b0-8167-22abd706fdb3
spec:
  containers:
  - image: postgres:17
    name: postgres
  nodeName: node-2
  restartPolicy: Always
  schedulerName: default-scheduler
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
  - persistentVolumeClaim:
      claimName: invoices-2
status:
  conditions:
  - lastTransitionTime: "2027-01-04T21:41:31Z"
    status: "True"
    type: Initialized
  - lastTransitionTime: "2027-01-04T21:41:31Z"
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T21:41:31Z"
    status: "True"
    type: ContainersReady
  phase: Running
  podIP: "127.1.0.4"
  podIPs:
  - ip: "127.1.0.4"
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: "2027-01-04T21:44:34Z"
  labels:
    cnpg.io/cluster: restore-78da789c2231
    cnpg.io/instanceName: restore-78da789c2231-1
    cnpg.io/instanceRole: primary
    cnpg.io/podRole: instance
  name: restore-78da789c2231-1
  namespace: billing
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: restore-78da789c2231
    uid: 652b7a22-79ac-46e1-b619-d8381d31fbd0
spec:
  containers:
  - image: postgres:17
    name: postgres
  nodeName: node-1
  restartPolicy: Always
  schedulerName: default-scheduler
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
  - persistentVolumeClaim:
      claimName: restore-78da789c2231-1
status:
  conditions:
  - lastTransitionTime: "2027-01-04T21:44:34Z"
    status: "True"
    type: Initialized
  - lastTransitionTime: "2027-01-04T21:44:34Z"
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T21:44:34Z"
    status: "True"
    type: ContainersReady
  phase: Running
  podIP: "127.1.0.1"
  podIPs:
  - ip: "127.1.0.1"
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: "2027-01-04T21:48:36Z"
  labels:
    cnpg.io/cluster: words
    cnpg.io/instanceName: words-1
    cnpg.io/instanceRole: primary
    cnpg.io/podRole: instance
  name: words-1
  namespace: search
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: words
    uid: 67451709-7ca6-4fda-a860-06475bebcf08
spec:
  containers:
  - image: postgres:17
    name: postgres
  nodeName: node-1
  restartPolicy: Always
  schedulerName: default-scheduler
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
  - persistentVolumeClaim:
      claimName: words-1
status:
  conditions:
  - lastTransitionTime: "2027-01-04T21:48:36Z"
    status: "True"
    type: Initialized
  - lastTransitionTime: "2027-01-04T21:48:36Z"
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T21:48:36Z"
    status: "True"
    type: ContainersReady
  phase: Running
  podIP: "127.1.0.2"
  podIPs:
  - ip: "127.1.0.2"
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: "2027-01-04T21:45:55Z"
  labels:
    cnpg.io/cluster: drafts
    cnpg.io/instanceName: drafts-1
    cnpg.io/instanceRole: primary
    cnpg.io/podRole: instance
  name: drafts-1
  namespace: staging
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: drafts
    uid: c4dfa775-15d5-401b-ac4f-121b7d33382a
spec:
  containers:
  - image: postgres:17
    name: postgres
  nodeName: node-1
  restartPolicy: Always
  schedulerName: default-scheduler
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
  - persistentVolumeClaim:
      claimName: drafts-1
status:
  conditions:
  - lastTransitionTime: "2027-01-04T21:45:55Z"
    status: "True"
    type: Initialized
  - lastTransitionTime: "2027-01-04T21:45:55Z"
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T21:45:55Z"
    status: "True"
    type: ContainersReady
  phase: Running
  podIP: "127.1.0.7"
  podIPs:
  - ip: "127.1.0.7"
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: "2027-01-04T21:46:49Z"
  labels:
    app: web
    apps.kubernetes.io/pod-index: "0"
    controller-revision-hash: web-5d7d8d8f79
    statefulset.kubernetes.io/pod-name: web-0
  name: web-0
  namespace: staging
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: web
    uid: d1605fab-66cb-4995-8c50-eff911920630
spec:
  containers:
  - image: web:1
    name: web
  nodeName: node-3
  restartPolicy: Always
  schedulerName: default-scheduler
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
status:
  conditions:
  - lastTransitionTime: "2027-01-04T21:46:49Z"
    status: "True"
    type: Initialized
  - lastTransitionTime: "2027-01-04T21:46:49Z"
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T21:46:49Z"
    status: "True"
    type: ContainersReady
  - lastTransitionTime: "2027-01-04T21:46:49Z"
    status: "True"
    type: PodScheduled
  phase: Running
  podIP: "127.1.0.9"
  podIPs:
  - ip: "127.1.0.9"
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: "2027-01-04T21:41:50Z"
  labels:
    app: etcd
    app.kubernetes.io/name: etcd
    apps.kubernetes.io/pod-index: "0"
    controller-revision-hash: etcd-89cb86674
    statefulset.kubernetes.io/pod-name: etcd-0
  name: etcd-0
  namespace: votes
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: etcd
    uid: 5948bf35-2c11-4454-b0a7-6b9f6fbe1451
spec:
  containers:
  - image: etcd:3.6
    name: etcd
  nodeName: node-1
  restartPolicy: Always
  schedulerName: default-scheduler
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
  - persistentVolumeClaim:
      claimName: data-etcd-0
status:
  conditions:
  - lastTransitionTime: "2027-01-04T21:41:50Z"
    status: "True"
    type: Initialized
  - lastTransitionTime: "2027-01-04T21:41:50Z"
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T21:41:50Z"
    status: "True"
    type: ContainersReady
  - lastTransitionTime: "2027-01-04T21:41:50Z"
    status: "True"
    type: PodScheduled
  phase: Running
  podIP: "127.1.0.5"
  podIPs:
  - ip: "127.1.0.5"
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: "2027-01-04T21:44:38Z"
  labels:
    app: etcd
    app.kubernetes.io/name: etcd
    apps.kubernetes.io/pod-index: "1"
    controller-revision-hash: etcd-89cb86674
    statefulset.kubernetes.io/pod-name: etcd-1
  name: etcd-1
  namespace: votes
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: etcd
    uid: 5948bf35-2c11-4454-b0a7-6b9f6fbe1451
spec:
  containers:
  - image: etcd:3.6
    name: etcd
  nodeName: node-3
  restartPolicy: Always
  schedulerName: default-scheduler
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
  - persistentVolumeClaim:
      claimName: data-etcd-1
status:
  conditions:
  - lastTransitionTime: "2027-01-04T21:44:38Z"
    status: "True"
    type: Initialized
  - lastTransitionTime: "2027-01-04T21:44:38Z"
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T21:44:38Z"
    status: "True"
    type: ContainersReady
  - lastTransitionTime: "2027-01-04T21:44:38Z"
    status: "True"
    type: PodScheduled
  phase: Running
  podIP: "127.1.0.6"
  podIPs:
  - ip: "127.1.0.6"
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: "2027-01-04T21:42:50Z"
  labels:
    app: etcd
    app.kubernetes.io/name: etcd
    apps.kubernetes.io/pod-index: "2"
    controller-revision-hash: etcd-89cb86674
    statefulset.kubernetes.io/pod-name: etcd-2
  name: etcd-2
  namespace: votes
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: etcd
    uid: 5948bf35-2c11-4454-b0a7-6b9f6fbe1451
spec:
  containers:
  - image: etcd:3.6
    name: etcd
  nodeName: node-2
  restartPolicy: Always
  schedulerName: default-scheduler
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
  - persistentVolumeClaim:
      claimName: data-etcd-2
status:
  conditions:
  - lastTransitionTime: "2027-01-04T21:42:50Z"
    status: "True"
    type: Initialized
  - lastTransitionTime: "2027-01-04T21:42:50Z"
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T21:42:50Z"
    status: "True"
    type: ContainersReady
  - lastTransitionTime: "2027-01-04T21:42:50Z"
    status: "True"
    type: PodScheduled
  phase: Running
  podIP: "127.1.0.10"
  podIPs:
  - ip: "127.1.0.10"
