apiVersion: apps/v1
kind: StatefulSet
metadata:
  creationTimestamp: '2026-10-01T00:00:00Z'
  labels: {app.kubernetes.io/component: primary, app.kubernetes.io/instance: pake-postgresql, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: postgresql,
    region: us-east-1}
  name: pake-postgresql-primary
  namespace: database
spec:
  replicas: 1
  selector:
    matchLabels: {app.kubernetes.io/component: primary, app.kubernetes.io/instance: pake-postgresql, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: postgresql,
      region: us-east-1}
  serviceName: pake-postgresql-primary
  template:
    metadata:
      labels: {app.kubernetes.io/component: primary, app.kubernetes.io/instance: pake-postgresql, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: postgresql,
        region: us-east-1}
    spec:
      containers:
      - image: postgres:16.4
        name: postgresql
        ports:
        - {containerPort: 5432}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 100Gi}
      storageClassName: gp3
status: {availableReplicas: 1, readyReplicas: 1, replicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  labels: {app.kubernetes.io/component: primary, app.kubernetes.io/instance: pake-postgresql, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: postgresql,
    region: us-east-1, statefulset.kubernetes.io/pod-name: pake-postgresql-primary-0}
  name: pake-postgresql-primary-0
  namespace: database
  ownerReferences:
  - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: pake-postgresql-primary}
spec:
  containers:
  - image: postgres:16.4
    name: postgresql
    ports:
    - {containerPort: 5432}
    volumeMounts:
    - {mountPath: /var/lib/postgresql/data, name: data}
  nodeName: worker-1c
  serviceAccountName: default
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-pake-postgresql-primary-0}
status:
  conditions:
  - {status: 'True', type: Ready}
  phase: Running
  podIP: 10.0.3.21
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels: {app.kubernetes.io/component: read, app.kubernetes.io/instance: pake-postgresql, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: postgresql,
    region: eu-west-1}
  name: pake-postgresql-replica-eu
  namespace: database
spec:
  replicas: 1
  selector:
    matchLabels: {app.kubernetes.io/component: read, app.kubernetes.io/instance: pake-postgresql, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: postgresql,
      region: eu-west-1}
  serviceName: pake-postgresql-replica-eu
  template:
    metadata:
      labels: {app.kubernetes.io/component: read, app.kubernetes.io/instance: pake-postgresql, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: postgresql,
        region: eu-west-1}
    spec:
      containers:
      - image: postgres:16.4
        name: postgresql
        ports:
        - {containerPort: 5432}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 100Gi}
      storageClassName: gp3
status: {availableReplicas: 1, readyReplicas: 1, replicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  labels: {app.kubernetes.io/component: read, app.kubernetes.io/instance: pake-postgresql, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: postgresql,
    region: eu-west-1, statefulset.kubernetes.io/pod-name: pake-postgresql-replica-eu-0}
  name: pake-postgresql-replica-eu-0
  namespace: database
  ownerReferences:
  - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: pake-postgresql-replica-eu}
spec:
  containers:
  - image: postgres:16.4
    name: postgresql
    ports:
    - {containerPort: 5432}
    volumeMounts:
    - {mountPath: /var/lib/postgresql/data, name: data}
  nodeName: worker-1a
  serviceAccountName: default
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-pake-postgresql-replica-eu-0}
status:
  conditions:
  - {status: 'True', type: Ready}
  phase: Running
  podIP: 10.0.1.21
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels: {app.kubernetes.io/component: read, app.kubernetes.io/instance: pake-postgresql, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: postgresql,
    region: ap-southeast-1}
  name: pake-postgresql-replica-ap
  namespace: database
spec:
  replicas: 1
  selector:
    matchLabels: {app.kubernetes.io/component: read, app.kubernetes.io/instance: pake-postgresql, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: postgresql,
      region: ap-southeast-1}
  serviceName: pake-postgresql-replica-ap
  template:
    metadata:
      labels: {app.kubernetes.io/component: read, app.kubernetes.io/instance: pake-postgresql, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: postgresql,
        region: ap-southeast-1}
    spec:
      containers:
      - image: postgres:16.4
        name: postgresql
        ports:
        - {containerPort: 5432}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 100Gi}
      storageClassName: gp3
status: {availableReplicas: 1, readyReplicas: 1, replicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  labels: {app.kubernetes.io/component: read, app.kubernetes.io/instance: pake-postgresql, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/name: postgresql,
    region: ap-southeast-1, statefulset.kubernetes.io/pod-name: pake-postgresql-replica-ap-0}
  name: pake-postgresql-replica-ap-0
  namespace: database
  ownerReferences:
  - {apiVersion: apps/v1, controller: true, kind: StatefulSet, name: pake-postgresql-replica-ap}
spec:
  containers:
  - image: postgres:16.4
    name: postgresql
    ports:
    - {containerPort: 5432}
    volumeMounts:
    - {mountPath: /var/lib/postgresql/data, name: data}
  nodeName: worker-1d
  serviceAccountName: default
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-pake-postgresql-replica-ap-0}
status:
  conditions:
  - {status: 'True', type: Ready}
  phase: Running
  podIP: 10.0.4.23
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-pake-postgresql-primary-0, namespace: database}
spec:
  accessModes: [ReadWriteOnce]
  volumeName: pv-data-pake-postgresql-primary-0
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-pake-postgresql-replica-eu-0, namespace: database}
spec:
  accessModes: [ReadWriteOnce]
  volumeName: pv-data-pake-postgresql-replica-eu-0
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-pake-postgresql-replica-ap-0, namespace: database}
spec:
  accessModes: [ReadWriteOnce]
  volumeName: pv-data-pake-postgresql-replica-ap-0
status: {phase: Bound}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: nightly, namespace: database}
spec:
  jobTemplate:
    spec:
      template:
        spec:
          containers:
          - command: [sh, -c, pg_dump -h pake-postgresql-primary app >/backup/x]
            image: postgres:16.4
            name: d
            volumeMounts:
            - {mountPath: /backup, name: b}
          volumes:
          - name: b
            persistentVolumeClaim: {claimName: data-pake-postgresql-primary-0}
  schedule: 0 2 * * *
status: {lastSuccessfulTime: '2026-11-21T02:05:00Z'}
