# MySQL from the Bitnami chart on k3s: one primary, two secondaries, and no automatic failover. The primary's
# PDB allows its only pod to be disrupted, so it protects nothing. `mysql-backup-manual` never runs on its own.
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mysql-primary
  namespace: default
  labels:
    app.kubernetes.io/component: primary
    app.kubernetes.io/instance: mysql
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: mysql
    app.kubernetes.io/part-of: mysql
spec:
  replicas: 1
  serviceName: mysql-primary
  selector:
    matchLabels:
      app.kubernetes.io/component: primary
      app.kubernetes.io/instance: mysql
      app.kubernetes.io/managed-by: Helm
      app.kubernetes.io/name: mysql
      app.kubernetes.io/part-of: mysql
  template:
    metadata:
      labels:
        app.kubernetes.io/component: primary
        app.kubernetes.io/instance: mysql
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/name: mysql
        app.kubernetes.io/part-of: mysql
    spec:
      containers:
        - {name: mysql, image: "bitnamilegacy/mysql:8.4.5", ports: [{containerPort: 3306}]}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], storageClassName: local-path, resources: {requests: {storage: 8Gi}}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: mysql-primary-0
  namespace: default
  labels:
    app.kubernetes.io/component: primary
    app.kubernetes.io/instance: mysql
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: mysql
    app.kubernetes.io/part-of: mysql
    statefulset.kubernetes.io/pod-name: mysql-primary-0
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: mysql-primary, controller: true}]
spec:
  nodeName: worker-1d
  serviceAccountName: mysql
  containers:
    - {name: mysql, image: "bitnamilegacy/mysql:8.4.5", ports: [{containerPort: 3306}]}
status:
  phase: Running
  podIP: 10.0.4.24
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: mysql-primary
  namespace: default
  labels:
    app.kubernetes.io/component: primary
    app.kubernetes.io/instance: mysql
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: mysql
    app.kubernetes.io/part-of: mysql
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: primary
      app.kubernetes.io/instance: mysql
      app.kubernetes.io/name: mysql
status: {expectedPods: 1, currentHealthy: 1, desiredHealthy: 0, disruptionsAllowed: 1}
---
apiVersion: v1
kind: Service
metadata:
  name: mysql-primary
  namespace: default
spec:
  ports: [{port: 3306}]
  selector:
    app.kubernetes.io/component: primary
    app.kubernetes.io/instance: mysql
    app.kubernetes.io/name: mysql
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mysql-secondary
  namespace: default
  labels:
    app.kubernetes.io/component: secondary
    app.kubernetes.io/instance: mysql
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: mysql
    app.kubernetes.io/part-of: mysql
spec:
  replicas: 2
  serviceName: mysql-secondary
  selector:
    matchLabels:
      app.kubernetes.io/component: secondary
      app.kubernetes.io/instance: mysql
      app.kubernetes.io/managed-by: Helm
      app.kubernetes.io/name: mysql
      app.kubernetes.io/part-of: mysql
  template:
    metadata:
      labels:
        app.kubernetes.io/component: secondary
        app.kubernetes.io/instance: mysql
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/name: mysql
        app.kubernetes.io/part-of: mysql
    spec:
      containers:
        - {name: mysql, image: "bitnamilegacy/mysql:8.4.5", ports: [{containerPort: 3306}]}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], storageClassName: local-path, resources: {requests: {storage: 8Gi}}}
status: {replicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: v1
kind: Pod
metadata:
  name: mysql-secondary-0
  namespace: default
  labels:
    app.kubernetes.io/component: secondary
    app.kubernetes.io/instance: mysql
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: mysql
    app.kubernetes.io/part-of: mysql
    statefulset.kubernetes.io/pod-name: mysql-secondary-0
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: mysql-secondary, controller: true}]
spec:
  nodeName: worker-1a
  serviceAccountName: mysql
  containers:
    - {name: mysql, image: "bitnamilegacy/mysql:8.4.5", ports: [{containerPort: 3306}]}
status:
  phase: Running
  podIP: 10.0.1.22
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: v1
kind: Pod
metadata:
  name: mysql-secondary-1
  namespace: default
  labels:
    app.kubernetes.io/component: secondary
    app.kubernetes.io/instance: mysql
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: mysql
    app.kubernetes.io/part-of: mysql
    statefulset.kubernetes.io/pod-name: mysql-secondary-1
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: mysql-secondary, controller: true}]
spec:
  nodeName: worker-1c
  serviceAccountName: mysql
  containers:
    - {name: mysql, image: "bitnamilegacy/mysql:8.4.5", ports: [{containerPort: 3306}]}
status:
  phase: Running
  podIP: 10.0.3.22
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: mysql-secondary
  namespace: default
  labels:
    app.kubernetes.io/component: secondary
    app.kubernetes.io/instance: mysql
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: mysql
    app.kubernetes.io/part-of: mysql
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: secondary
      app.kubernetes.io/instance: mysql
      app.kubernetes.io/name: mysql
status: {expectedPods: 2, currentHealthy: 2, desiredHealthy: 1, disruptionsAllowed: 1}
---
apiVersion: v1
kind: Service
metadata:
  name: mysql-secondary
  namespace: default
spec:
  ports: [{port: 3306}]
  selector:
    app.kubernetes.io/component: secondary
    app.kubernetes.io/instance: mysql
    app.kubernetes.io/name: mysql
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: mysql-backup
  namespace: default
  labels:
    app.kubernetes.io/component: backup
    app.kubernetes.io/instance: mysql
spec:
  schedule: "0 0 * * *"
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: OnFailure
          containers:
            - {name: backup, image: "bitnamilegacy/mysql:8.4.5"}
status: {lastScheduleTime: "2026-11-21T00:00:00Z", lastSuccessfulTime: "2026-11-21T00:03:27Z"}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: mysql-backup-manual
  namespace: default
  labels:
    app.kubernetes.io/component: backup
    app.kubernetes.io/instance: mysql
spec:
  schedule: "0 0 31 2 *"
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: OnFailure
          containers:
            - {name: backup, image: "bitnamilegacy/mysql:8.4.5"}
status: {}
