# Two databases and an application. The ServiceAccount `admin` of each workload is bound to cluster-admin.
apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: v1
kind: Namespace
metadata: {name: ops}
---
apiVersion: v1
kind: Namespace
metadata: {name: ci}
---
apiVersion: v1
kind: Namespace
metadata: {name: books}
---
apiVersion: v1
kind: Node
metadata: {name: node-0}
status:
  conditions:
  - {type: Ready, status: 'True'}
---
apiVersion: v1
kind: Node
metadata: {name: node-1}
status:
  conditions:
  - {type: Ready, status: 'True'}
---
apiVersion: v1
kind: Node
metadata: {name: node-2}
status:
  conditions:
  - {type: Ready, status: 'True'}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: orders
  namespace: shop
  labels: {app.kubernetes.io/name: postgresql}
  annotations: {firebreak.dev/role-label: role=primary}
spec:
  replicas: 3
  selector:
    matchLabels: {app.kubernetes.io/name: postgresql}
  template:
    metadata:
      labels: {app.kubernetes.io/name: postgresql}
    spec:
      containers:
      - name: db
        image: postgres:16
        ports:
        - {containerPort: 5432}
        - {containerPort: 9187}
        volumeMounts:
        - {name: data, mountPath: /var/lib/postgresql/data}
        - {name: archive, mountPath: /archive}
      volumes:
      - name: archive
        persistentVolumeClaim: {claimName: wal-archive}
  volumeClaimTemplates:
  - metadata: {name: data}
---
apiVersion: v1
kind: Pod
metadata:
  name: orders-0
  namespace: shop
  labels: {app.kubernetes.io/name: postgresql, role: primary}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: orders, controller: true}
spec:
  nodeName: node-0
  containers:
  - name: db
    image: postgres:16
    ports:
    - {containerPort: 5432}
    - {containerPort: 9187}
    volumeMounts:
    - {name: data, mountPath: /var/lib/postgresql/data}
    - {name: archive, mountPath: /archive}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-orders-0}
  - name: archive
    persistentVolumeClaim: {claimName: wal-archive}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True'}
  podIP: 10.1.0.1
---
apiVersion: v1
kind: Pod
metadata:
  name: orders-1
  namespace: shop
  labels: {app.kubernetes.io/name: postgresql, role: replica}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: orders, controller: true}
spec:
  nodeName: node-1
  containers:
  - name: db
    image: postgres:16
    ports:
    - {containerPort: 5432}
    - {containerPort: 9187}
    volumeMounts:
    - {name: data, mountPath: /var/lib/postgresql/data}
    - {name: archive, mountPath: /archive}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-orders-1}
  - name: archive
    persistentVolumeClaim: {claimName: wal-archive}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True'}
  podIP: 10.1.0.2
---
apiVersion: v1
kind: Pod
metadata:
  name: orders-2
  namespace: shop
  labels: {app.kubernetes.io/name: postgresql, role: replica}
  ownerReferences:
  - {apiVersion: apps/v1, kind: StatefulSet, name: orders, controller: true}
spec:
  nodeName: node-2
  containers:
  - name: db
    image: postgres:16
    ports:
    - {containerPort: 5432}
    - {containerPort: 9187}
    volumeMounts:
    - {name: data, mountPath: /var/lib/postgresql/data}
    - {name: archive, mountPath: /archive}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-orders-2}
  - name: archive
    persistentVolumeClaim: {claimName: wal-archive}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True'}
  podIP: 10.1.0.3
---
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBCluster
metadata: {name: ledger, namespace: books}
spec:
  pxc: {size: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: ledger-pxc-0
  namespace: books
  labels: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: ledger, app.kubernetes.io/component: pxc, app.kubernetes.io/managed-by: percona-xtradb-cluster-operator,
    app.kubernetes.io/part-of: percona-xtradb-cluster}
spec:
  nodeName: node-1
  containers:
  - {name: pxc}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True'}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  namespace: shop
  labels: {app: web}
spec:
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - {name: web, image: 'example.com/web:1'}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-7d9-x
  namespace: shop
  labels: {app: web, pod-template-hash: 7d9}
  ownerReferences:
  - {apiVersion: apps/v1, kind: ReplicaSet, name: web-7d9, controller: true}
spec:
  nodeName: node-0
  containers:
  - {name: web}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True'}
  podIP: 10.1.0.9
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: cluster-admin}
rules:
- apiGroups: ['*']
  resources: ['*']
  verbs: ['*']
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: admins}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects:
- {kind: ServiceAccount, name: admin, namespace: shop}
- {kind: ServiceAccount, name: admin, namespace: ops}
- {kind: ServiceAccount, name: admin, namespace: ci}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBindingList
items: []
