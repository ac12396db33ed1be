# recorded at 2026-12-26T08:01:37Z by firebreak 0.1.0: `--now 2026-12-26T08:01:37Z` judges as of then
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: "2026-12-26T08:00:27Z"
  labels:
    firebreak.dev/chaos: allowed
    kubernetes.io/metadata.name: chaos-mesh
  name: chaos-mesh
  resourceVersion: "560"
  uid: ac713720-eff9-461f-9d1c-2d27e581a0c2
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: "2026-12-26T08:00:33Z"
  labels:
    kubernetes.io/metadata.name: chaos-testing
  name: chaos-testing
  resourceVersion: "955"
  uid: b66f9ae2-2033-434c-ba40-162afffa796b
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: "2026-12-26T08:00:27Z"
  labels:
    environment: production
    firebreak.dev/chaos: allowed
    kubernetes.io/metadata.name: cnpg-database
    team: databases
  name: cnpg-database
  resourceVersion: "566"
  uid: b6b020bc-2c4d-4c4a-932a-315ed23ee7ae
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: "2026-12-26T08:00:27Z"
  labels:
    environment: production
    firebreak.dev/chaos: allowed
    kubernetes.io/metadata.name: databases
    team: databases
  name: databases
  resourceVersion: "565"
  uid: 24e9be7e-6c39-456b-8e9c-b0a829ecf31d
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: "2026-12-26T07:59:39Z"
  labels:
    environment: staging
    firebreak.dev/chaos: allowed
    kubernetes.io/metadata.name: default
    team: databases
  name: default
  resourceVersion: "567"
  uid: 8a94b748-0c3c-4de4-a499-6c74b4968364
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: "2026-12-26T08:00:33Z"
  labels:
    kubernetes.io/metadata.name: experiments
  name: experiments
  resourceVersion: "954"
  uid: 8dbe28f8-bcc5-4f60-9040-91c1045dad9a
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: "2026-12-26T08:00:27Z"
  labels:
    firebreak.dev/chaos: allowed
    kubernetes.io/metadata.name: firebreak
  name: firebreak
  resourceVersion: "559"
  uid: 31907771-7efa-46a7-8219-0e4265d3c915
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: "2026-12-26T07:59:39Z"
  labels:
    kubernetes.io/metadata.name: kube-node-lease
  name: kube-node-lease
  resourceVersion: "18"
  uid: b0a7b4ce-4dea-455b-b539-eeab8fece040
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: "2026-12-26T07:59:39Z"
  labels:
    kubernetes.io/metadata.name: kube-public
  name: kube-public
  resourceVersion: "7"
  uid: 8446576f-0408-4f4b-9082-1b97803854ba
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: "2026-12-26T07:59:39Z"
  labels:
    firebreak.dev/chaos: allowed
    kubernetes.io/metadata.name: kube-system
  name: kube-system
  resourceVersion: "558"
  uid: 2755c658-a803-4abe-9f83-f72d8df89683
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: "2026-12-26T08:00:27Z"
  labels:
    firebreak.dev/chaos: allowed
    kubernetes.io/metadata.name: litmus
  name: litmus
  resourceVersion: "561"
  uid: 400e7b28-1013-4b37-b8fc-008f31001ab9
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: "2026-12-26T08:00:27Z"
  labels:
    firebreak.dev/chaos: allowed
    kubernetes.io/metadata.name: minio
    team: databases
  name: minio
  resourceVersion: "562"
  uid: 8434676c-063d-4c53-abd6-ba8525e00686
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: "2026-12-26T08:00:27Z"
  labels:
    firebreak.dev/chaos: allowed
    kubernetes.io/metadata.name: monitoring
    team: platform
  name: monitoring
  resourceVersion: "563"
  uid: 8551f416-ab77-447f-a034-56949faf1d63
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: "2026-12-26T08:00:27Z"
  labels:
    environment: production
    firebreak.dev/chaos: allowed
    kubernetes.io/metadata.name: pake-ai
    team: pake
  name: pake-ai
  resourceVersion: "569"
  uid: 3b950e0c-7eb5-461a-994e-316da324f833
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: "2026-12-26T08:00:27Z"
  labels:
    environment: production
    firebreak.dev/chaos: allowed
    kubernetes.io/metadata.name: pake-api
    team: pake
  name: pake-api
  resourceVersion: "568"
  uid: cb913799-41c0-4164-a880-e3ba39a525cc
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: "2026-12-26T08:00:27Z"
  labels:
    environment: production
    firebreak.dev/chaos: allowed
    kubernetes.io/metadata.name: percona
    team: databases
  name: percona
  resourceVersion: "564"
  uid: d7d88bd5-23ca-44d7-8559-2cf7ec94bef1
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Node
metadata:
  labels:
    beta.kubernetes.io/os: linux
    kubernetes.io/hostname: app-1a
    kubernetes.io/os: linux
    pool: app
    topology.kubernetes.io/region: us-east-1
    topology.kubernetes.io/zone: us-east-1a
  name: app-1a
spec:
  providerID: aws:///us-east-1a/i-app-1a
status:
  conditions:
  - status: "True"
    type: Ready
  - status: "False"
    type: MemoryPressure
  - status: "False"
    type: DiskPressure
  - status: "False"
    type: PIDPressure
  - status: "False"
    type: NetworkUnavailable
---
apiVersion: v1
kind: Node
metadata:
  labels:
    beta.kubernetes.io/os: linux
    kubernetes.io/hostname: app-1c
    kubernetes.io/os: linux
    pool: app
    topology.kubernetes.io/region: us-east-1
    topology.kubernetes.io/zone: us-east-1c
  name: app-1c
spec:
  providerID: aws:///us-east-1c/i-app-1c
status:
  conditions:
  - status: "True"
    type: Ready
  - status: "False"
    type: MemoryPressure
  - status: "False"
    type: DiskPressure
  - status: "False"
    type: PIDPressure
  - status: "False"
    type: NetworkUnavailable
---
apiVersion: v1
kind: Node
metadata:
  labels:
    beta.kubernetes.io/os: linux
    kubernetes.io/hostname: app-1d
    kubernetes.io/os: linux
    pool: app
    topology.kubernetes.io/region: us-east-1
    topology.kubernetes.io/zone: us-east-1d
  name: app-1d
spec:
  providerID: aws:///us-east-1d/i-app-1d
status:
  conditions:
  - status: "True"
    type: Ready
  - status: "False"
    type: MemoryPressure
  - status: "False"
    type: DiskPressure
  - status: "False"
    type: PIDPressure
  - status: "False"
    type: NetworkUnavailable
---
apiVersion: v1
kind: Node
metadata:
  labels:
    beta.kubernetes.io/os: linux
    kubernetes.io/hostname: control-1a
    kubernetes.io/os: linux
    pool: control
    topology.kubernetes.io/region: us-east-1
    topology.kubernetes.io/zone: us-east-1a
  name: control-1a
spec:
  providerID: aws:///us-east-1a/i-control-1a
status:
  conditions:
  - status: "True"
    type: Ready
  - status: "False"
    type: MemoryPressure
  - status: "False"
    type: DiskPressure
  - status: "False"
    type: PIDPressure
  - status: "False"
    type: NetworkUnavailable
---
apiVersion: v1
kind: Node
metadata:
  labels:
    beta.kubernetes.io/os: linux
    kubernetes.io/hostname: pg-1a
    kubernetes.io/os: linux
    pool: pg
    topology.kubernetes.io/region: us-east-1
    topology.kubernetes.io/zone: us-east-1a
  name: pg-1a
spec:
  providerID: aws:///us-east-1a/i-pg-1a
status:
  conditions:
  - status: "True"
    type: Ready
  - status: "False"
    type: MemoryPressure
  - status: "False"
    type: DiskPressure
  - status: "False"
    type: PIDPressure
  - status: "False"
    type: NetworkUnavailable
---
apiVersion: v1
kind: Node
metadata:
  labels:
    beta.kubernetes.io/os: linux
    kubernetes.io/hostname: pg-1c
    kubernetes.io/os: linux
    pool: pg
    topology.kubernetes.io/region: us-east-1
    topology.kubernetes.io/zone: us-east-1c
  name: pg-1c
spec:
  providerID: aws:///us-east-1c/i-pg-1c
status:
  conditions:
  - status: "True"
    type: Ready
  - status: "False"
    type: MemoryPressure
  - status: "False"
    type: DiskPressure
  - status: "False"
    type: PIDPressure
  - status: "False"
    type: NetworkUnavailable
---
apiVersion: v1
kind: Node
metadata:
  labels:
    beta.kubernetes.io/os: linux
    kubernetes.io/hostname: pg-1d
    kubernetes.io/os: linux
    pool: pg
    topology.kubernetes.io/region: us-east-1
    topology.kubernetes.io/zone: us-east-1d
  name: pg-1d
spec:
  providerID: aws:///us-east-1d/i-pg-1d
status:
  conditions:
  - status: "True"
    type: Ready
  - status: "False"
    type: MemoryPressure
  - status: "False"
    type: DiskPressure
  - status: "False"
    type: PIDPressure
  - status: "False"
    type: NetworkUnavailable
---
apiVersion: v1
kind: Node
metadata:
  labels:
    beta.kubernetes.io/os: linux
    kubernetes.io/hostname: pxc-1a
    kubernetes.io/os: linux
    pool: pxc
    topology.kubernetes.io/region: us-east-1
    topology.kubernetes.io/zone: us-east-1a
  name: pxc-1a
spec:
  providerID: aws:///us-east-1a/i-pxc-1a
status:
  conditions:
  - status: "True"
    type: Ready
  - status: "False"
    type: MemoryPressure
  - status: "False"
    type: DiskPressure
  - status: "False"
    type: PIDPressure
  - status: "False"
    type: NetworkUnavailable
---
apiVersion: v1
kind: Node
metadata:
  labels:
    beta.kubernetes.io/os: linux
    kubernetes.io/hostname: pxc-1c
    kubernetes.io/os: linux
    pool: pxc
    topology.kubernetes.io/region: us-east-1
    topology.kubernetes.io/zone: us-east-1c
  name: pxc-1c
spec:
  providerID: aws:///us-east-1c/i-pxc-1c
status:
  conditions:
  - status: "True"
    type: Ready
  - status: "False"
    type: MemoryPressure
  - status: "False"
    type: DiskPressure
  - status: "False"
    type: PIDPressure
  - status: "False"
    type: NetworkUnavailable
---
apiVersion: v1
kind: Node
metadata:
  labels:
    beta.kubernetes.io/os: linux
    kubernetes.io/hostname: pxc-1d
    kubernetes.io/os: linux
    pool: pxc
    topology.kubernetes.io/region: us-east-1
    topology.kubernetes.io/zone: us-east-1d
  name: pxc-1d
spec:
  providerID: aws:///us-east-1d/i-pxc-1d
status:
  conditions:
  - status: "True"
    type: Ready
  - status: "False"
    type: MemoryPressure
  - status: "False"
    type: DiskPressure
  - status: "False"
    type: PIDPressure
  - status: "False"
    type: NetworkUnavailable
---
apiVersion: v1
kind: Node
metadata:
  labels:
    beta.kubernetes.io/os: linux
    kubernetes.io/hostname: sql-1a
    kubernetes.io/os: linux
    pool: sql
    topology.kubernetes.io/region: us-east-1
    topology.kubernetes.io/zone: us-east-1a
  name: sql-1a
spec:
  providerID: aws:///us-east-1a/i-sql-1a
status:
  conditions:
  - status: "True"
    type: Ready
  - status: "False"
    type: MemoryPressure
  - status: "False"
    type: DiskPressure
  - status: "False"
    type: PIDPressure
  - status: "False"
    type: NetworkUnavailable
---
apiVersion: v1
kind: Node
metadata:
  labels:
    beta.kubernetes.io/os: linux
    kubernetes.io/hostname: sql-1c
    kubernetes.io/os: linux
    pool: sql
    topology.kubernetes.io/region: us-east-1
    topology.kubernetes.io/zone: us-east-1c
  name: sql-1c
spec:
  providerID: aws:///us-east-1c/i-sql-1c
status:
  conditions:
  - status: "True"
    type: Ready
  - status: "False"
    type: MemoryPressure
  - status: "False"
    type: DiskPressure
  - status: "False"
    type: PIDPressure
  - status: "False"
    type: NetworkUnavailable
---
apiVersion: v1
kind: Node
metadata:
  labels:
    beta.kubernetes.io/os: linux
    kubernetes.io/hostname: sql-1d
    kubernetes.io/os: linux
    pool: sql
    topology.kubernetes.io/region: us-east-1
    topology.kubernetes.io/zone: us-east-1d
  name: sql-1d
spec:
  providerID: aws:///us-east-1d/i-sql-1d
status:
  conditions:
  - status: "True"
    type: Ready
  - status: "False"
    type: MemoryPressure
  - status: "False"
    type: DiskPressure
  - status: "False"
    type: PIDPressure
  - status: "False"
    type: NetworkUnavailable
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/instance: cluster1
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    statefulset.kubernetes.io/pod-name: cluster1-haproxy-0
  name: cluster1-haproxy-0
  namespace: percona
  ownerReferences:
  - apiVersion: apps/v1
    controller: true
    kind: StatefulSet
    name: cluster1-haproxy
    uid: 864d2763-4c4e-47a9-8406-7ba185e17a37
spec:
  containers:
  - image: percona/haproxy:2.8
    name: haproxy
    ports:
    - containerPort: 3306
      protocol: TCP
  nodeName: app-1a
  restartPolicy: Always
  schedulerName: default-scheduler
  serviceAccountName: default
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
  - status: "True"
    type: Ready
  phase: Running
  podIP: "10.0.0.51"
  podIPs:
  - ip: "10.0.0.51"
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/instance: cluster1
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    statefulset.kubernetes.io/pod-name: cluster1-haproxy-1
  name: cluster1-haproxy-1
  namespace: percona
  ownerReferences:
  - apiVersion: apps/v1
    controller: true
    kind: StatefulSet
    name: cluster1-haproxy
    uid: 864d2763-4c4e-47a9-8406-7ba185e17a37
spec:
  containers:
  - image: percona/haproxy:2.8
    name: haproxy
    ports:
    - containerPort: 3306
      protocol: TCP
  nodeName: app-1c
  restartPolicy: Always
  schedulerName: default-scheduler
  serviceAccountName: default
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
  - status: "True"
    type: Ready
  phase: Running
  podIP: "10.0.0.52"
  podIPs:
  - ip: "10.0.0.52"
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/instance: cluster1
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    statefulset.kubernetes.io/pod-name: cluster1-haproxy-2
  name: cluster1-haproxy-2
  namespace: percona
  ownerReferences:
  - apiVersion: apps/v1
    controller: true
    kind: StatefulSet
    name: cluster1-haproxy
    uid: 864d2763-4c4e-47a9-8406-7ba185e17a37
spec:
  containers:
  - image: percona/haproxy:2.8
    name: haproxy
    ports:
    - containerPort: 3306
      protocol: TCP
  nodeName: app-1d
  restartPolicy: Always
  schedulerName: default-scheduler
  serviceAccountName: default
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
  - status: "True"
    type: Ready
  phase: Running
  podIP: "10.0.0.53"
  podIPs:
  - ip: "10.0.0.53"
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    app.kubernetes.io/component: pitr
    app.kubernetes.io/instance: cluster1
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    pod-template-hash: 6d5f7c8b94
  name: cluster1-pitr-6d5f7c8b94-t5wz9
  namespace: percona
  ownerReferences:
  - apiVersion: apps/v1
    controller: true
    kind: ReplicaSet
    name: cluster1-pitr-6d5f7c8b94
    uid: af19ed0f-86d3-4c14-8427-a0453eba8059
spec:
  containers:
  - image: percona/percona-xtradb-cluster-operator:1.19.0-pxc8.0-backup
    name: pitr
  nodeName: app-1c
  restartPolicy: Always
  schedulerName: default-scheduler
  serviceAccountName: default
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
  - status: "True"
    type: Ready
  phase: Running
  podIP: "10.0.0.54"
  podIPs:
  - ip: "10.0.0.54"
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: cluster1
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    statefulset.kubernetes.io/pod-name: cluster1-pxc-0
  name: cluster1-pxc-0
  namespace: percona
  ownerReferences:
  - apiVersion: apps/v1
    controller: true
    kind: StatefulSet
    name: cluster1-pxc
    uid: 6f659c37-b938-45bd-8f2b-57bbda786f35
spec:
  containers:
  - image: percona/percona-xtradb-cluster:8.0.42
    name: pxc
    ports:
    - containerPort: 3306
      protocol: TCP
  nodeName: pxc-1a
  restartPolicy: Always
  schedulerName: default-scheduler
  serviceAccountName: default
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
      claimName: datadir-cluster1-pxc-0
status:
  conditions:
  - status: "True"
    type: Ready
  phase: Running
  podIP: "10.0.0.48"
  podIPs:
  - ip: "10.0.0.48"
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: cluster1
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    apps.kubernetes.io/pod-index: "1"
    controller-revision-hash: cluster1-pxc-79dff774c4
    statefulset.kubernetes.io/pod-name: cluster1-pxc-1
  name: cluster1-pxc-1
  namespace: percona
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: StatefulSet
    name: cluster1-pxc
    uid: 6f659c37-b938-45bd-8f2b-57bbda786f35
spec:
  containers:
  - image: percona/percona-xtradb-cluster:8.0.42
    name: pxc
    ports:
    - containerPort: 3306
      protocol: TCP
  nodeName: pxc-1c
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
  - status: "True"
    type: Initialized
  - status: "True"
    type: Ready
  - status: "True"
    type: ContainersReady
  - status: "True"
    type: PodScheduled
  phase: Running
  podIP: "10.0.0.49"
  podIPs:
  - ip: "10.0.0.49"
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: cluster1
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    statefulset.kubernetes.io/pod-name: cluster1-pxc-2
  name: cluster1-pxc-2
  namespace: percona
  ownerReferences:
  - apiVersion: apps/v1
    controller: true
    kind: StatefulSet
    name: cluster1-pxc
    uid: 6f659c37-b938-45bd-8f2b-57bbda786f35
spec:
  containers:
  - image: percona/percona-xtradb-cluster:8.0.42
    name: pxc
    ports:
    - containerPort: 3306
      protocol: TCP
  nodeName: pxc-1d
  restartPolicy: Always
  schedulerName: default-scheduler
  serviceAccountName: default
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
      claimName: datadir-cluster1-pxc-2
status:
  conditions:
  - status: "True"
    type: Ready
  phase: Running
  podIP: "10.0.0.50"
  podIPs:
  - ip: "10.0.0.50"
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: percona-xtradb-cluster-operator
    pod-template-hash: 84bf6d7c9c
  name: percona-xtradb-cluster-operator-84bf6d7c9c-hg5pz
  namespace: percona
  ownerReferences:
  - apiVersion: apps/v1
    controller: true
    kind: ReplicaSet
    name: percona-xtradb-cluster-operator-84bf6d7c9c
    uid: 5288d797-711e-40a7-9f99-5a5ecd4bf5e9
spec:
  containers:
  - image: percona/percona-xtradb-cluster-operator:1.19.0
    name: percona-xtradb-cluster-operator
  nodeName: app-1d
  restartPolicy: Always
  schedulerName: default-scheduler
  serviceAccountName: percona-xtradb-cluster-operator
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
  - status: "True"
    type: Ready
  phase: Running
  podIP: "10.0.0.55"
  podIPs:
  - ip: "10.0.0.55"
---
apiVersion: v1
kind: Service
metadata:
  name: cluster1-haproxy
  namespace: percona
spec:
  clusterIP: "10.96.24.228"
  clusterIPs:
  - "10.96.24.228"
  selector:
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/instance: cluster1
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  name: cluster1-pxc
  namespace: percona
spec:
  clusterIP: "10.96.224.238"
  clusterIPs:
  - "10.96.224.238"
  selector:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: cluster1
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {}
  creationTimestamp: "2026-12-26T08:00:29Z"
  labels:
    app.kubernetes.io/component: pitr
    app.kubernetes.io/instance: cluster1
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
  name: cluster1-pitr
  namespace: percona
  ownerReferences:
  - apiVersion: pxc.percona.com/v1
    controller: true
    kind: PerconaXtraDBCluster
    name: cluster1
    uid: a9f946dd-2f28-4d4b-b714-d911054d9824
spec:
  replicas: 1
  template:
    metadata:
      labels:
        app.kubernetes.io/component: pitr
        app.kubernetes.io/instance: cluster1
        app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
        app.kubernetes.io/name: percona-xtradb-cluster
        app.kubernetes.io/part-of: percona-xtradb-cluster
    spec:
      containers:
      - image: percona/percona-xtradb-cluster-operator:1.19.0-pxc8.0-backup
        name: pitr
      restartPolicy: Always
      schedulerName: default-scheduler
status:
  conditions:
  - status: "True"
    type: Available
  - status: "True"
    type: Progressing
  replicas: 1
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {}
  creationTimestamp: "2026-12-26T08:00:28Z"
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: percona-xtradb-cluster-operator
  name: percona-xtradb-cluster-operator
  namespace: percona
spec:
  replicas: 1
  template:
    metadata:
      labels:
        app.kubernetes.io/component: operator
        app.kubernetes.io/name: percona-xtradb-cluster-operator
    spec:
      containers:
      - image: percona/percona-xtradb-cluster-operator:1.19.0
        name: percona-xtradb-cluster-operator
      restartPolicy: Always
      schedulerName: default-scheduler
status:
  conditions:
  - status: "True"
    type: Available
  - status: "True"
    type: Progressing
  replicas: 1
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  annotations: {}
  creationTimestamp: "2026-12-26T08:00:30Z"
  labels:
    app.kubernetes.io/component: pitr
    app.kubernetes.io/instance: cluster1
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
    pod-template-hash: 6d5f7c8b94
  name: cluster1-pitr-6d5f7c8b94
  namespace: percona
  ownerReferences:
  - apiVersion: apps/v1
    controller: true
    kind: Deployment
    name: cluster1-pitr
    uid: 0fd10688-0471-479a-989d-0d171121f591
spec:
  replicas: 1
  template:
    metadata:
      labels:
        app.kubernetes.io/component: pitr
        app.kubernetes.io/instance: cluster1
        app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
        app.kubernetes.io/name: percona-xtradb-cluster
        app.kubernetes.io/part-of: percona-xtradb-cluster
        pod-template-hash: 6d5f7c8b94
    spec:
      containers:
      - image: percona/percona-xtradb-cluster-operator:1.19.0-pxc8.0-backup
        name: pitr
      restartPolicy: Always
      schedulerName: default-scheduler
status:
  replicas: 1
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  annotations: {}
  creationTimestamp: "2026-12-26T08:00:29Z"
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: percona-xtradb-cluster-operator
    pod-template-hash: 84bf6d7c9c
  name: percona-xtradb-cluster-operator-84bf6d7c9c
  namespace: percona
  ownerReferences:
  - apiVersion: apps/v1
    controller: true
    kind: Deployment
    name: percona-xtradb-cluster-operator
    uid: 38094163-cf96-4aa1-b2d1-2488836c8206
spec:
  replicas: 1
  template:
    metadata:
      labels:
        app.kubernetes.io/component: operator
        app.kubernetes.io/name: percona-xtradb-cluster-operator
        pod-template-hash: 84bf6d7c9c
    spec:
      containers:
      - image: percona/percona-xtradb-cluster-operator:1.19.0
        name: percona-xtradb-cluster-operator
      restartPolicy: Always
      schedulerName: default-scheduler
status:
  replicas: 1
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  creationTimestamp: "2026-12-26T08:00:29Z"
  labels:
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/instance: cluster1
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
  name: cluster1-haproxy
  namespace: percona
  ownerReferences:
  - apiVersion: pxc.percona.com/v1
    controller: true
    kind: PerconaXtraDBCluster
    name: cluster1
    uid: a9f946dd-2f28-4d4b-b714-d911054d9824
spec:
  replicas: 3
  template:
    metadata:
      labels:
        app.kubernetes.io/component: haproxy
        app.kubernetes.io/instance: cluster1
        app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
        app.kubernetes.io/name: percona-xtradb-cluster
        app.kubernetes.io/part-of: percona-xtradb-cluster
    spec:
      containers:
      - image: percona/haproxy:2.8
        name: haproxy
        ports:
        - containerPort: 3306
          protocol: TCP
      restartPolicy: Always
      schedulerName: default-scheduler
status:
  currentRevision: cluster1-haproxy-56d876d5b
  replicas: 3
  updateRevision: cluster1-haproxy-56d876d5b
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  creationTimestamp: "2026-12-26T08:00:29Z"
  labels:
    app.kubernetes.io/component: pxc
    app.kubernetes.io/instance: cluster1
    app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
    app.kubernetes.io/name: percona-xtradb-cluster
    app.kubernetes.io/part-of: percona-xtradb-cluster
  name: cluster1-pxc
  namespace: percona
  ownerReferences:
  - apiVersion: pxc.percona.com/v1
    controller: true
    kind: PerconaXtraDBCluster
    name: cluster1
    uid: a9f946dd-2f28-4d4b-b714-d911054d9824
spec:
  replicas: 3
  template:
    metadata:
      labels:
        app.kubernetes.io/component: pxc
        app.kubernetes.io/instance: cluster1
        app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
        app.kubernetes.io/name: percona-xtradb-cluster
        app.kubernetes.io/part-of: percona-xtradb-cluster
    spec:
      containers:
      - image: percona/percona-xtradb-cluster:8.0.42
        name: pxc
        ports:
        - containerPort: 3306
          protocol: TCP
      restartPolicy: Always
      schedulerName: default-scheduler
status:
  currentRevision: cluster1-pxc-79dff774c4
  replicas: 3
  updateRevision: cluster1-pxc-79dff774c4
  updatedReplicas: 1
---
apiVersion: argoproj.io/v1alpha1
kind: ClusterWorkflowTemplateList
items: []
---
apiVersion: argoproj.io/v1alpha1
kind: CronWorkflowList
items: []
---
apiVersion: argoproj.io/v1alpha1
kind: WorkflowTemplateList
items: []
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  creationTimestamp: "2026-12-26T08:00:33Z"
  generation: 1
  name: experiments
  resourceVersion: "1454"
  uid: 6f10a583-eeb0-436b-832c-5a752c118d40
spec:
  enforcement: Deny
  limits:
    actions:
      deny:
      - NodeRestart
      - NodeStop
      - DiskFill
      - IoFault
      - DiskCorruption
      - VolumeLoss
      - ClockSkew
      - KernelFault
      - MachineFault
      - ArbitraryCode
    intensity:
      cpuPercent: 95
      memoryPercent: 90
    maxConcurrent: 1
    maxDuration: 10m
    maxNamespaces: 1
    optIn:
      label: firebreak.dev/chaos
      scope: Namespace
      value: allowed
  protects:
    namespaces:
      matchExpressions:
      - key: kubernetes.io/metadata.name
        operator: NotIn
        values:
        - kube-system
        - kube-public
        - kube-node-lease
        - firebreak
        - chaos-mesh
        - litmus
        - rook-ceph
        - cert-manager
        - minio
        - monitoring
status:
  conditions:
  - lastTransitionTime: "2026-12-26T08:00:42Z"
    message: chaos objects are held against it
    observedGeneration: 1
    reason: Compiled
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T08:00:58Z"
    message: "10 skip, 52 pass; no reports: neither openreports.io/v1alpha1 nor wgpolicyk8s.io/v1alpha2 is installed"
    reason: NoReports
    status: "False"
    type: Audited
  databases: 3
  observedGeneration: 1
  workloads: 8
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  creationTimestamp: "2026-12-26T08:00:33Z"
  generation: 1
  name: experiments-cnpg
  resourceVersion: "1455"
  uid: 6eaf392f-7574-46ea-8b3c-7f2d06fa81c9
spec:
  enforcement: Deny
  limits:
    database:
      primary: Never
      quorum: Keep
      state: Healthy
    minHealthy: 2
  protects:
    databases:
    - Cluster.postgresql.cnpg.io
status:
  conditions:
  - lastTransitionTime: "2026-12-26T08:00:42Z"
    message: chaos objects are held against it
    observedGeneration: 1
    reason: Compiled
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T08:00:58Z"
    message: "3 fail, 9 skip, 14 pass; no reports: neither openreports.io/v1alpha1 nor wgpolicyk8s.io/v1alpha2 is installed"
    reason: NoReports
    status: "False"
    type: Audited
  databases: 1
  observedGeneration: 1
  workloads: 0
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  creationTimestamp: "2026-12-26T08:00:33Z"
  generation: 1
  name: experiments-mysql
  resourceVersion: "1456"
  uid: a097ed84-8638-44ac-97d4-29c971eb064a
spec:
  enforcement: Deny
  limits:
    database:
      primary: Never
      quorum: Keep
      state: Healthy
    minHealthy: 1
  protects:
    databases:
    - StatefulSet
status:
  conditions:
  - lastTransitionTime: "2026-12-26T08:00:42Z"
    message: chaos objects are held against it
    observedGeneration: 1
    reason: Compiled
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T08:00:58Z"
    message: "2 skip, 9 pass; no reports: neither openreports.io/v1alpha1 nor wgpolicyk8s.io/v1alpha2 is installed"
    reason: NoReports
    status: "False"
    type: Audited
  databases: 2
  observedGeneration: 1
  workloads: 0
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  creationTimestamp: "2026-12-26T08:00:33Z"
  generation: 1
  name: experiments-protected
  resourceVersion: "1458"
  uid: d4d31fab-0cce-4c9c-bc01-d3a09f5806bd
spec:
  enforcement: Deny
  limits:
    protected: true
  protects:
    namespaces:
      matchExpressions:
      - key: kubernetes.io/metadata.name
        operator: In
        values:
        - kube-system
        - kube-public
        - kube-node-lease
        - firebreak
        - chaos-mesh
        - litmus
        - rook-ceph
        - cert-manager
        - minio
        - monitoring
status:
  conditions:
  - lastTransitionTime: "2026-12-26T08:00:42Z"
    message: chaos objects are held against it
    observedGeneration: 1
    reason: Compiled
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T08:00:58Z"
    message: "2 fail, 4 skip; no reports: neither openreports.io/v1alpha1 nor wgpolicyk8s.io/v1alpha2 is installed"
    reason: NoReports
    status: "False"
    type: Audited
  databases: 1
  observedGeneration: 1
  workloads: 12
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  creationTimestamp: "2026-12-26T08:00:33Z"
  generation: 1
  name: experiments-pxc
  resourceVersion: "1459"
  uid: 53d59d3c-06f6-4f9f-82ee-ed16e5133924
spec:
  enforcement: Deny
  limits:
    database:
      primary: Never
      quorum: Keep
      state: Healthy
    minHealthy: 2
  protects:
    databases:
    - PerconaXtraDBCluster
  rules:
  - expression: "!blast.pods.exists(pod, pod.labels[?'app.kubernetes.io/component'].orValue('') == 'pxc' && pod.name.endsWith('-pxc-0'))"
    message: it can hit the first member, to which HAProxy writes while it is up
    name: writer-kept
    reason: WriterAtRisk
status:
  conditions:
  - lastTransitionTime: "2026-12-26T08:00:42Z"
    message: chaos objects are held against it
    observedGeneration: 1
    reason: Compiled
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T08:00:58Z"
    message: "6 fail, 4 skip, 15 pass; no reports: neither openreports.io/v1alpha1 nor wgpolicyk8s.io/v1alpha2 is installed"
    reason: NoReports
    status: "False"
    type: Audited
  databases: 1
  observedGeneration: 1
  workloads: 0
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  creationTimestamp: "2026-12-26T08:00:33Z"
  generation: 1
  name: experiments-serving
  resourceVersion: "1460"
  uid: c9125e2f-5ddb-49f2-814b-babe004e5d79
spec:
  enforcement: Deny
  limits:
    minHealthy: 1
  protects:
    pods:
      matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values:
        - haproxy
        - proxysql
        - api
status:
  conditions:
  - lastTransitionTime: "2026-12-26T08:00:42Z"
    message: chaos objects are held against it
    observedGeneration: 1
    reason: Compiled
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-26T08:00:58Z"
    message: "1 skip, 4 pass; no reports: neither openreports.io/v1alpha1 nor wgpolicyk8s.io/v1alpha2 is installed"
    reason: NoReports
    status: "False"
    type: Audited
  databases: 0
  observedGeneration: 1
  workloads: 2
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata:
  creationTimestamp: "2026-12-26T08:00:33Z"
  generation: 1
  name: drill-clients
  resourceVersion: "1265"
  uid: 4d4bbc69-6346-467c-8631-04c071f64e0b
spec:
  approvedBy: dba-lead
  from: "2026-12-25T08:00:33.306258318Z"
  objects:
    names:
    - c13-client-partition*
    - m11-client-partition*
    namespaces:
    - pake-api
  permits:
  - PrimaryAtRisk
  - MaxNamespacesExceeded
  policies:
  - experiments
  - experiments-cnpg
  - experiments-mysql
  primary: Allowed
  reason: an application is cut off from its database, to see it connect again
  until: "2026-12-27T08:00:33.306258318Z"
status:
  state: Active
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata:
  creationTimestamp: "2026-12-26T08:00:33Z"
  generation: 1
  name: drill-downtime
  resourceVersion: "1266"
  uid: 8897220e-31f7-47de-94a7-40050e885ecd
spec:
  approvedBy: dba-lead
  from: "2026-12-25T08:00:33.306213064Z"
  objects:
    names:
    - m01-primary-pod-delete*
    namespaces:
    - default
  permits:
  - PrimaryAtRisk
  policies:
  - experiments-mysql
  primary: Allowed
  reason: nothing takes over from this primary, and its users accept to wait
  until: "2026-12-27T08:00:33.306213064Z"
status:
  state: Active
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata:
  creationTimestamp: "2026-12-26T08:00:33Z"
  generation: 1
  name: drill-node
  resourceVersion: "1267"
  uid: 8264425c-9891-463a-811c-d4311b3f5c65
spec:
  approvedBy: platform-lead
  from: "2026-12-25T08:00:33.306272335Z"
  objects:
    names:
    - p15-non-writer-node-restart*
    - p16-non-writer-node-taint*
    namespaces:
    - percona
  permits:
  - ActionDenied
  - ProtectedTarget
  - MaxNamespacesExceeded
  policies:
  - experiments
  - experiments-protected
  reason: a node is taken with all that runs on it, kube-proxy too
  until: "2026-12-27T08:00:33.306272335Z"
status:
  state: Active
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata:
  creationTimestamp: "2026-12-26T08:00:33Z"
  generation: 1
  name: drill-partition
  resourceVersion: "1270"
  uid: 7a10e877-d7b4-47e1-a5df-35cbb476dd8e
spec:
  approvedBy: dba-lead
  from: "2026-12-25T08:00:33.298676577Z"
  objects:
    names:
    - p09-writer-partition*
    - c09-primary-partition*
    namespaces:
    - percona
    - databases
  permits:
  - WriterAtRisk
  - PrimaryAtRisk
  - QuorumLost
  - MinHealthyBreached
  policies:
  - experiments-pxc
  - experiments-cnpg
  primary: Allowed
  reason: a writer is cut off from its peers, to see that two never write
  until: "2026-12-27T08:00:33.298676577Z"
status:
  state: Active
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata:
  creationTimestamp: "2026-12-26T08:00:33Z"
  generation: 1
  name: drill-primary
  resourceVersion: "1272"
  uid: 18c54cda-6e84-48a1-a692-4020f32f3c05
spec:
  approvedBy: dba-lead
  from: "2026-12-25T08:00:33.29865143Z"
  objects:
    names:
    - c02-primary-pod-kill*
    - c05-primary-container-kill*
    - c07-primary-cpu*
    - c11-primary-delay-steps*
    - c22-archive-partition*
    namespaces:
    - databases
  permits:
  - PrimaryAtRisk
  policies:
  - experiments-cnpg
  primary: Allowed
  reason: the primary is taken away or slowed, to see what takes over and what waits
  until: "2026-12-27T08:00:33.29865143Z"
status:
  state: Active
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata:
  creationTimestamp: "2026-12-26T08:00:33Z"
  generation: 1
  name: drill-proxies
  resourceVersion: "1274"
  uid: fffb40bc-7e20-445e-91fd-42039be49dbc
spec:
  approvedBy: dba-lead
  from: "2026-12-25T08:00:33.306245735Z"
  objects:
    names:
    - p13-all-proxies-kill*
    namespaces:
    - percona
  permits:
  - MinHealthyBreached
  policies:
  - experiments-serving
  reason: nobody gets through while the proxies start, and their users accept that
  until: "2026-12-27T08:00:33.306245735Z"
status:
  state: Active
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata:
  creationTimestamp: "2026-12-26T08:00:33Z"
  generation: 1
  name: drill-security
  resourceVersion: "1275"
  uid: e9edde0e-6d1e-41d9-9c9f-fc918b0a4cf4
spec:
  approvedBy: security-lead
  from: "2026-12-25T08:00:33.30631251Z"
  objects:
    kinds:
    - Job
    names:
    - c29-server-certificate-deleted
    - c30-application-secret-rotated
    namespaces:
    - databases
  permits:
  - ActionDenied
  - EffectDenied
  - PrimaryAtRisk
  - QuorumLost
  - MinHealthyBreached
  policies:
  - experiments
  - experiments-cnpg
  primary: Allowed
  reason: >-
    a secret of the database is deleted or changed, to see it made anew or taken
    over
  until: "2026-12-27T08:00:33.30631251Z"
status:
  state: Active
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata:
  creationTimestamp: "2026-12-26T08:00:33Z"
  generation: 1
  name: drill-storage
  resourceVersion: "1277"
  uid: a5e4c98e-bec0-4fb8-8bfe-91d7b87e98bf
spec:
  approvedBy: dba-lead
  from: "2026-12-25T08:00:33.306285419Z"
  objects:
    names:
    - p20-non-writer-disk-fill*
    - c16-standby-disk-errors*
    - c17-standby-disk-fill*
    - m10-secondary-disk-fill*
    namespaces:
    - percona
    - databases
    - default
  permits:
  - ActionDenied
  policies:
  - experiments
  reason: a disk is filled or fails, to see a replica come back from it
  until: "2026-12-27T08:00:33.306285419Z"
status:
  state: Active
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata:
  creationTimestamp: "2026-12-26T08:00:33Z"
  generation: 1
  name: drill-time
  resourceVersion: "1278"
  uid: 385a49f5-b46f-4ee4-859b-8a33e69b175d
spec:
  approvedBy: dba-lead
  from: "2026-12-25T08:00:33.30725297Z"
  objects:
    names:
    - x02-standby-clock*
    namespaces:
    - databases
  permits:
  - ActionDenied
  policies:
  - experiments
  reason: the clock of a replica is put wrong
  until: "2026-12-27T08:00:33.30725297Z"
status:
  state: Active
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata:
  creationTimestamp: "2026-12-26T08:00:33Z"
  generation: 1
  name: drill-volume
  resourceVersion: "1280"
  uid: cbed999d-e19c-45d1-a589-5189487e907e
spec:
  approvedBy: dba-lead
  from: "2026-12-25T08:00:33.306299005Z"
  objects:
    kinds:
    - Job
    names:
    - c14-standby-volume-loss
    namespaces:
    - databases
  permits:
  - ActionDenied
  - EffectDenied
  - DurationMissing
  - Blackout
  policies:
  - experiments
  - experiments-cnpg
  reason: the volume of a standby is deleted for good, to see it cloned anew
  until: "2026-12-27T08:00:33.306299005Z"
status:
  state: Active
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata:
  creationTimestamp: "2026-12-26T08:00:33Z"
  generation: 1
  name: drill-writer
  resourceVersion: "1282"
  uid: 9acadf84-8439-4e7b-b779-7c3220eda06f
spec:
  approvedBy: dba-lead
  from: "2026-12-25T08:00:33.298277961Z"
  objects:
    names:
    - p02-writer-pod-kill*
    namespaces:
    - percona
  permits:
  - WriterAtRisk
  policies:
  - experiments-pxc
  reason: the member that takes the writes is taken away, to see another take them
  until: "2026-12-27T08:00:33.298277961Z"
status:
  state: Active
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata:
  creationTimestamp: "2026-12-26T08:00:33Z"
  generation: 1
  name: drill-zone
  resourceVersion: "1285"
  uid: e6b447d2-243b-4a1e-86cf-adce2497a17b
spec:
  approvedBy: platform-lead
  from: "2026-12-25T08:00:33.307267678Z"
  objects:
    names:
    - x04-zone-partition*
    namespaces:
    - databases
  permits:
  - MaxNamespacesExceeded
  policies:
  - experiments
  reason: a zone without a primary is cut off, with all databases in it
  until: "2026-12-27T08:00:33.307267678Z"
status:
  state: Active
---
apiVersion: litmuschaos.io/v1alpha1
kind: ChaosEngineList
items: []
---
apiVersion: litmuschaos.io/v1alpha1
kind: ChaosExperiment
metadata:
  creationTimestamp: "2026-12-26T08:00:34Z"
  generation: 1
  name: disk-fill
  namespace: percona
  resourceVersion: "962"
  uid: db867ad2-9b28-4225-9384-d2b9ab2530bf
spec:
  definition:
    args:
    - -c
    - ./experiments -name disk-fill
    command:
    - /bin/bash
    image: litmuschaos/go-runner
---
apiVersion: litmuschaos.io/v1alpha1
kind: ChaosExperiment
metadata:
  creationTimestamp: "2026-12-26T08:00:34Z"
  generation: 1
  name: node-restart
  namespace: percona
  resourceVersion: "960"
  uid: 3d81a8bf-0e0c-4c03-abf2-68e509a5b3b9
spec:
  definition:
    args:
    - -c
    - ./experiments -name node-restart
    command:
    - /bin/bash
    image: litmuschaos/go-runner
---
apiVersion: litmuschaos.io/v1alpha1
kind: ChaosExperiment
metadata:
  creationTimestamp: "2026-12-26T08:00:34Z"
  generation: 1
  name: node-taint
  namespace: percona
  resourceVersion: "961"
  uid: 33cee5b0-2aee-4475-9d5e-4b95b883439a
spec:
  definition:
    args:
    - -c
    - ./experiments -name node-taint
    command:
    - /bin/bash
    image: litmuschaos/go-runner
---
apiVersion: litmuschaos.io/v1alpha1
kind: ChaosExperiment
metadata:
  creationTimestamp: "2026-12-26T08:00:34Z"
  generation: 1
  name: pod-network-loss
  namespace: percona
  resourceVersion: "959"
  uid: ce45f71d-155c-4d86-994a-08f1aceded74
spec:
  definition:
    args:
    - -c
    - ./experiments -name pod-network-loss
    command:
    - /bin/bash
    image: litmuschaos/go-runner
---
apiVersion: litmuschaos.io/v1alpha1
kind: ChaosScheduleList
items: []
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: cluster1-haproxy
  namespace: percona
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: haproxy
      app.kubernetes.io/instance: cluster1
      app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
      app.kubernetes.io/name: percona-xtradb-cluster
      app.kubernetes.io/part-of: percona-xtradb-cluster
status:
  disruptionsAllowed: 1
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: cluster1-pxc
  namespace: percona
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: pxc
      app.kubernetes.io/instance: cluster1
      app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
      app.kubernetes.io/name: percona-xtradb-cluster
      app.kubernetes.io/part-of: percona-xtradb-cluster
status:
  disruptionsAllowed: 1
---
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBCluster
metadata:
  creationTimestamp: "2026-12-26T08:00:28Z"
  generation: 1
  name: cluster1
  namespace: percona
  resourceVersion: "836"
  uid: a9f946dd-2f28-4d4b-b714-d911054d9824
spec:
  backup:
    image: percona/percona-xtrabackup:8.0.35-34
    pitr:
      enabled: true
      storageName: minio-backup
      timeBetweenUploads: 60
    runningDeadlineSeconds: 1200
    schedule:
    - name: daily-backup
      retention:
        count: 7
        deleteFromStorage: true
        type: count
      schedule: 0 2 * * *
      storageName: minio-backup
    storages:
      minio-backup:
        s3:
          bucket: percona-backups
          credentialsSecret: percona-backup-minio-credentials
          endpointUrl: http://minio.minio.svc.cluster.local:9000
          region: us-east-1
        type: s3
  crVersion: "1.19.0"
  haproxy:
    enabled: true
    image: percona/haproxy:2.8
    podDisruptionBudget:
      maxUnavailable: 1
    size: 3
  pxc:
    affinity:
      antiAffinityTopologyKey: kubernetes.io/hostname
    autoRecovery: true
    image: percona/percona-xtradb-cluster:8.0.42
    podDisruptionBudget:
      maxUnavailable: 1
    size: 3
    volumeSpec:
      persistentVolumeClaim:
        resources:
          requests:
            storage: 50Gi
        storageClassName: gp3
  updateStrategy: SmartUpdate
status:
  conditions:
  - lastTransitionTime: "2026-11-21T10:00:00Z"
    message: ""
    status: "True"
    type: ready
  haproxy:
    ready: 3
    size: 3
    status: ready
  host: cluster1-haproxy.percona
  observedGeneration: 1
  pxc:
    ready: 3
    size: 3
    status: ready
    version: 8.0.42-33.1
  ready: 6
  size: 6
  state: ready
---
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBClusterBackup
metadata:
  creationTimestamp: "2026-12-26T08:00:28Z"
  generation: 1
  labels:
    percona.com/backup-ancestor: daily-backup
    percona.com/backup-type: cron
    percona.com/cluster: cluster1
  name: cron-cluster1-minio-backup-20261121020000-7kq2m
  namespace: percona
  resourceVersion: "837"
  uid: 1a207c7b-4239-4639-ae57-12540a8e4eed
spec:
  pxcCluster: cluster1
  storageName: minio-backup
status:
  completed: "2026-11-21T02:06:30Z"
  destination: s3://percona-backups/cluster1-2026-11-21-02:00:00-full
  latestRestorableTime: "2026-11-21T09:59:12Z"
  state: Succeeded
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    rbac.authorization.kubernetes.io/autoupdate: "true"
  creationTimestamp: "2026-12-26T07:59:39Z"
  labels:
    kubernetes.io/bootstrapping: rbac-defaults
  name: cluster-admin
  resourceVersion: "64"
  uid: d7f1aa2c-07c5-41d3-8b82-633cb8cf23d8
rules:
- apiGroups:
  - "*"
  resources:
  - "*"
  verbs:
  - "*"
- nonResourceURLs:
  - "*"
  verbs:
  - "*"
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  annotations:
    rbac.authorization.kubernetes.io/autoupdate: "true"
  creationTimestamp: "2026-12-26T07:59:40Z"
  labels:
    kubernetes.io/bootstrapping: rbac-defaults
  name: cluster-admin
  resourceVersion: "134"
  uid: edda27d0-87f9-4c85-994d-920d29d1bdc6
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: cluster-admin
subjects:
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: system:masters
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  creationTimestamp: "2026-12-26T08:00:45Z"
  name: firebreak-probes
  namespace: percona
  resourceVersion: "1332"
  uid: ffbd9ef4-3b4e-4857-af89-c13509a2f671
rules:
- apiGroups:
  - pxc.percona.com
  resources:
  - perconaxtradbclusters
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: "2026-12-26T08:00:46Z"
  name: firebreak-probes
  namespace: percona
  resourceVersion: "1341"
  uid: ec2d3277-40b9-420e-990b-6709e8a676c2
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: firebreak-probes
subjects:
- kind: ServiceAccount
  name: firebreak
  namespace: firebreak
