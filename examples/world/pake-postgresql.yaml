# The PAKE system's PostgreSQL, without an operator: a primary, and one replica for each of two other regions.
# Only the label `app.kubernetes.io/component` identifies the primary, and there is no automatic failover.
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: pake-postgresql-primary
  namespace: database
  labels:
    app.kubernetes.io/component: primary
    app.kubernetes.io/instance: pake-postgresql
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: postgresql
    region: us-east-1
spec:
  replicas: 1
  serviceName: pake-postgresql-primary
  selector:
    matchLabels:
      app.kubernetes.io/component: primary
      app.kubernetes.io/instance: pake-postgresql
      app.kubernetes.io/managed-by: Helm
      app.kubernetes.io/name: postgresql
      region: us-east-1
  template:
    metadata:
      labels:
        app.kubernetes.io/component: primary
        app.kubernetes.io/instance: pake-postgresql
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/name: postgresql
        region: us-east-1
    spec:
      containers:
        - {name: postgresql, image: "postgres:16.4", ports: [{containerPort: 5432}]}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], storageClassName: gp3, resources: {requests: {storage: 100Gi}}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: pake-postgresql-primary-0
  namespace: database
  labels:
    app.kubernetes.io/component: primary
    app.kubernetes.io/instance: pake-postgresql
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: postgresql
    region: us-east-1
    statefulset.kubernetes.io/pod-name: pake-postgresql-primary-0
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: pake-postgresql-primary, controller: true}]
spec:
  nodeName: worker-1c
  serviceAccountName: default
  containers:
    - {name: postgresql, image: "postgres:16.4", ports: [{containerPort: 5432}]}
status:
  phase: Running
  podIP: 10.0.3.21
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: pake-postgresql-replica-eu
  namespace: database
  labels:
    app.kubernetes.io/component: read
    app.kubernetes.io/instance: pake-postgresql
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: postgresql
    region: eu-west-1
spec:
  replicas: 1
  serviceName: pake-postgresql-replica-eu
  selector:
    matchLabels:
      app.kubernetes.io/component: read
      app.kubernetes.io/instance: pake-postgresql
      app.kubernetes.io/managed-by: Helm
      app.kubernetes.io/name: postgresql
      region: eu-west-1
  template:
    metadata:
      labels:
        app.kubernetes.io/component: read
        app.kubernetes.io/instance: pake-postgresql
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/name: postgresql
        region: eu-west-1
    spec:
      containers:
        - {name: postgresql, image: "postgres:16.4", ports: [{containerPort: 5432}]}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], storageClassName: gp3, resources: {requests: {storage: 100Gi}}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: pake-postgresql-replica-eu-0
  namespace: database
  labels:
    app.kubernetes.io/component: read
    app.kubernetes.io/instance: pake-postgresql
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: postgresql
    region: eu-west-1
    statefulset.kubernetes.io/pod-name: pake-postgresql-replica-eu-0
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: pake-postgresql-replica-eu, controller: true}]
spec:
  nodeName: worker-1a
  serviceAccountName: default
  containers:
    - {name: postgresql, image: "postgres:16.4", ports: [{containerPort: 5432}]}
status:
  phase: Running
  podIP: 10.0.1.21
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: pake-postgresql-replica-ap
  namespace: database
  labels:
    app.kubernetes.io/component: read
    app.kubernetes.io/instance: pake-postgresql
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: postgresql
    region: ap-southeast-1
spec:
  replicas: 1
  serviceName: pake-postgresql-replica-ap
  selector:
    matchLabels:
      app.kubernetes.io/component: read
      app.kubernetes.io/instance: pake-postgresql
      app.kubernetes.io/managed-by: Helm
      app.kubernetes.io/name: postgresql
      region: ap-southeast-1
  template:
    metadata:
      labels:
        app.kubernetes.io/component: read
        app.kubernetes.io/instance: pake-postgresql
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/name: postgresql
        region: ap-southeast-1
    spec:
      containers:
        - {name: postgresql, image: "postgres:16.4", ports: [{containerPort: 5432}]}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], storageClassName: gp3, resources: {requests: {storage: 100Gi}}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: pake-postgresql-replica-ap-0
  namespace: database
  labels:
    app.kubernetes.io/component: read
    app.kubernetes.io/instance: pake-postgresql
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: postgresql
    region: ap-southeast-1
    statefulset.kubernetes.io/pod-name: pake-postgresql-replica-ap-0
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: pake-postgresql-replica-ap, controller: true}]
spec:
  nodeName: worker-1d
  serviceAccountName: default
  containers:
    - {name: postgresql, image: "postgres:16.4", ports: [{containerPort: 5432}]}
status:
  phase: Running
  podIP: 10.0.4.23
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: pake-postgresql-read
  namespace: database
spec:
  minAvailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: read
      app.kubernetes.io/instance: pake-postgresql
status: {expectedPods: 2, currentHealthy: 2, desiredHealthy: 1, disruptionsAllowed: 1}
---
apiVersion: v1
kind: Service
metadata:
  name: pake-postgresql-primary
  namespace: database
spec:
  ports: [{port: 5432}]
  selector:
    app.kubernetes.io/component: primary
    app.kubernetes.io/instance: pake-postgresql
