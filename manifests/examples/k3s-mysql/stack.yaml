# Bitnami's MySQL chart on k3s: a fixed primary, one secondary, and a nightly dump to S3.
# The state at 2026-11-21T10:00:00Z, trimmed and without Secrets. Use it with --world, and do not apply it.
---
apiVersion: v1
kind: Node
metadata:
  name: k3s-master
  labels: {kubernetes.io/hostname: k3s-master, topology.kubernetes.io/region: local, topology.kubernetes.io/zone: local-a,
    node-role.kubernetes.io/control-plane: 'true'}
status: {allocatable: {cpu: '2', memory: 2Gi}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata: {name: k3s-worker1, labels: {kubernetes.io/hostname: k3s-worker1, topology.kubernetes.io/region: local, topology.kubernetes.io/zone: local-a}}
status: {allocatable: {cpu: '2', memory: 2Gi}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata: {name: k3s-worker2, labels: {kubernetes.io/hostname: k3s-worker2, topology.kubernetes.io/region: local, topology.kubernetes.io/zone: local-b}}
status: {allocatable: {cpu: '2', memory: 2Gi}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata: {name: k3s-worker3, labels: {kubernetes.io/hostname: k3s-worker3, topology.kubernetes.io/region: local, topology.kubernetes.io/zone: local-c}}
status: {allocatable: {cpu: '2', memory: 2Gi}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Namespace
metadata: {name: default, labels: {kubernetes.io/metadata.name: default}}
---
apiVersion: v1
kind: Namespace
metadata: {name: kube-system, labels: {kubernetes.io/metadata.name: kube-system}}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: local-path}
provisioner: rancher.io/local-path
reclaimPolicy: Delete
---
# The Helm release `mysql`.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mysql-primary
  namespace: default
  creationTimestamp: '2026-10-01T09:00:00Z'
  labels: {app.kubernetes.io/name: mysql, app.kubernetes.io/instance: mysql, app.kubernetes.io/component: primary, app.kubernetes.io/managed-by: Helm,
    app.kubernetes.io/part-of: mysql, app.kubernetes.io/version: 8.4.3, helm.sh/chart: mysql-12.0.0}
spec:
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/name: mysql, app.kubernetes.io/instance: mysql, app.kubernetes.io/component: primary}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: mysql, app.kubernetes.io/instance: mysql, app.kubernetes.io/component: primary, app.kubernetes.io/managed-by: Helm,
        app.kubernetes.io/part-of: mysql, app.kubernetes.io/version: 8.4.3, helm.sh/chart: mysql-12.0.0}
    spec:
      serviceAccountName: mysql
      securityContext: {fsGroup: 1001}
      volumes: [{name: empty-dir, emptyDir: {}}]
      containers:
        - name: mysql
          image: 'docker.io/bitnami/mysql:8.4.3-debian-12-r0'
          ports: [{containerPort: 3306}]
          resources: {limits: {cpu: 750m, memory: 768Mi, ephemeral-storage: 2Gi}}
          securityContext:
            readOnlyRootFilesystem: true
            runAsNonRoot: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
            runAsUser: 1001
            runAsGroup: 1001
          env:
            - {name: MYSQL_REPLICATION_MODE, value: master}
            - {name: MYSQL_DATABASE, value: dev_db}
            - {name: MYSQL_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: mysql, key: mysql-root-password}}}
            - {name: MYSQL_REPLICATION_USER, value: replicator}
            - {name: MYSQL_REPLICATION_PASSWORD, valueFrom: {secretKeyRef: {name: mysql, key: mysql-replication-password}}}
          volumeMounts: [{name: data, mountPath: /bitnami/mysql}, {name: empty-dir, mountPath: /tmp}]
        - name: metrics
          image: 'docker.io/bitnami/mysqld-exporter:0.16.0-debian-12-r0'
          ports: [{containerPort: 9104}]
          resources: {limits: {cpu: 150m, memory: 192Mi, ephemeral-storage: 2Gi}}
          securityContext: {readOnlyRootFilesystem: true, runAsNonRoot: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
  serviceName: mysql-primary
  updateStrategy: {type: OnDelete}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], storageClassName: local-path, resources: {requests: {storage: 8Gi}}}}]
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: mysql-primary-0
  namespace: default
  labels: {app.kubernetes.io/name: mysql, app.kubernetes.io/instance: mysql, app.kubernetes.io/component: primary, app.kubernetes.io/managed-by: Helm,
    app.kubernetes.io/part-of: mysql, app.kubernetes.io/version: 8.4.3, helm.sh/chart: mysql-12.0.0, statefulset.kubernetes.io/pod-name: mysql-primary-0}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: mysql-primary, controller: true}]
spec:
  nodeName: k3s-worker1
  serviceAccountName: mysql
  securityContext: {fsGroup: 1001}
  volumes: [{name: data, persistentVolumeClaim: {claimName: data-mysql-primary-0}}, {name: empty-dir, emptyDir: {}}]
  containers:
    - name: mysql
      image: 'docker.io/bitnami/mysql:8.4.3-debian-12-r0'
      ports: [{containerPort: 3306}]
      resources: {limits: {cpu: 750m, memory: 768Mi, ephemeral-storage: 2Gi}}
      securityContext:
        readOnlyRootFilesystem: true
        runAsNonRoot: true
        allowPrivilegeEscalation: false
        capabilities: {drop: [ALL]}
        runAsUser: 1001
        runAsGroup: 1001
      env:
        - {name: MYSQL_REPLICATION_MODE, value: master}
        - {name: MYSQL_DATABASE, value: dev_db}
        - {name: MYSQL_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: mysql, key: mysql-root-password}}}
        - {name: MYSQL_REPLICATION_USER, value: replicator}
        - {name: MYSQL_REPLICATION_PASSWORD, valueFrom: {secretKeyRef: {name: mysql, key: mysql-replication-password}}}
      volumeMounts: [{name: data, mountPath: /bitnami/mysql}, {name: empty-dir, mountPath: /tmp}]
    - name: metrics
      image: 'docker.io/bitnami/mysqld-exporter:0.16.0-debian-12-r0'
      ports: [{containerPort: 9104}]
      resources: {limits: {cpu: 150m, memory: 192Mi, ephemeral-storage: 2Gi}}
      securityContext: {readOnlyRootFilesystem: true, runAsNonRoot: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
status: {phase: Running, podIP: 10.42.1.11, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-mysql-primary-0
  namespace: default
  labels: {app.kubernetes.io/name: mysql, app.kubernetes.io/instance: mysql, app.kubernetes.io/component: primary}
spec: {accessModes: [ReadWriteOnce], storageClassName: local-path, resources: {requests: {storage: 8Gi}}}
status: {phase: Bound}
---
apiVersion: v1
kind: Service
metadata: {name: mysql-primary, namespace: default}
spec: {selector: {app.kubernetes.io/name: mysql, app.kubernetes.io/instance: mysql, app.kubernetes.io/component: primary}, ports: [{port: 3306}]}
---
apiVersion: v1
kind: Service
metadata: {name: mysql-primary-headless, namespace: default}
spec:
  clusterIP: None
  selector: {app.kubernetes.io/name: mysql, app.kubernetes.io/instance: mysql, app.kubernetes.io/component: primary}
  ports: [{port: 3306}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: mysql-primary, namespace: default}
spec: {maxUnavailable: 1, selector: {matchLabels: {app.kubernetes.io/name: mysql, app.kubernetes.io/instance: mysql, app.kubernetes.io/component: primary}}}
status: {expectedPods: 1, currentHealthy: 1, desiredHealthy: 0, disruptionsAllowed: 1}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mysql-secondary
  namespace: default
  creationTimestamp: '2026-10-01T09:00:00Z'
  labels: {app.kubernetes.io/name: mysql, app.kubernetes.io/instance: mysql, app.kubernetes.io/component: secondary, app.kubernetes.io/managed-by: Helm,
    app.kubernetes.io/part-of: mysql, app.kubernetes.io/version: 8.4.3, helm.sh/chart: mysql-12.0.0}
spec:
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/name: mysql, app.kubernetes.io/instance: mysql, app.kubernetes.io/component: secondary}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: mysql, app.kubernetes.io/instance: mysql, app.kubernetes.io/component: secondary, app.kubernetes.io/managed-by: Helm,
        app.kubernetes.io/part-of: mysql, app.kubernetes.io/version: 8.4.3, helm.sh/chart: mysql-12.0.0}
    spec:
      serviceAccountName: mysql
      securityContext: {fsGroup: 1001}
      volumes: [{name: empty-dir, emptyDir: {}}]
      containers:
        - name: mysql
          image: 'docker.io/bitnami/mysql:8.4.3-debian-12-r0'
          ports: [{containerPort: 3306}]
          resources: {limits: {cpu: 750m, memory: 768Mi, ephemeral-storage: 2Gi}}
          securityContext:
            readOnlyRootFilesystem: true
            runAsNonRoot: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
            runAsUser: 1001
            runAsGroup: 1001
          env:
            - {name: MYSQL_REPLICATION_MODE, value: slave}
            - {name: MYSQL_MASTER_HOST, value: mysql-primary}
            - {name: MYSQL_MASTER_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: mysql, key: mysql-root-password}}}
            - {name: MYSQL_REPLICATION_USER, value: replicator}
            - {name: MYSQL_REPLICATION_PASSWORD, valueFrom: {secretKeyRef: {name: mysql, key: mysql-replication-password}}}
          volumeMounts: [{name: data, mountPath: /bitnami/mysql}, {name: empty-dir, mountPath: /tmp}]
        - name: metrics
          image: 'docker.io/bitnami/mysqld-exporter:0.16.0-debian-12-r0'
          ports: [{containerPort: 9104}]
          resources: {limits: {cpu: 150m, memory: 192Mi, ephemeral-storage: 2Gi}}
          securityContext: {readOnlyRootFilesystem: true, runAsNonRoot: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
  serviceName: mysql-secondary
  updateStrategy: {type: RollingUpdate}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], storageClassName: local-path, resources: {requests: {storage: 8Gi}}}}]
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: mysql-secondary-0
  namespace: default
  labels: {app.kubernetes.io/name: mysql, app.kubernetes.io/instance: mysql, app.kubernetes.io/component: secondary, app.kubernetes.io/managed-by: Helm,
    app.kubernetes.io/part-of: mysql, app.kubernetes.io/version: 8.4.3, helm.sh/chart: mysql-12.0.0, statefulset.kubernetes.io/pod-name: mysql-secondary-0}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: mysql-secondary, controller: true}]
spec:
  nodeName: k3s-worker2
  serviceAccountName: mysql
  securityContext: {fsGroup: 1001}
  volumes: [{name: data, persistentVolumeClaim: {claimName: data-mysql-secondary-0}}, {name: empty-dir, emptyDir: {}}]
  containers:
    - name: mysql
      image: 'docker.io/bitnami/mysql:8.4.3-debian-12-r0'
      ports: [{containerPort: 3306}]
      resources: {limits: {cpu: 750m, memory: 768Mi, ephemeral-storage: 2Gi}}
      securityContext:
        readOnlyRootFilesystem: true
        runAsNonRoot: true
        allowPrivilegeEscalation: false
        capabilities: {drop: [ALL]}
        runAsUser: 1001
        runAsGroup: 1001
      env:
        - {name: MYSQL_REPLICATION_MODE, value: slave}
        - {name: MYSQL_MASTER_HOST, value: mysql-primary}
        - {name: MYSQL_MASTER_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: mysql, key: mysql-root-password}}}
        - {name: MYSQL_REPLICATION_USER, value: replicator}
        - {name: MYSQL_REPLICATION_PASSWORD, valueFrom: {secretKeyRef: {name: mysql, key: mysql-replication-password}}}
      volumeMounts: [{name: data, mountPath: /bitnami/mysql}, {name: empty-dir, mountPath: /tmp}]
    - name: metrics
      image: 'docker.io/bitnami/mysqld-exporter:0.16.0-debian-12-r0'
      ports: [{containerPort: 9104}]
      resources: {limits: {cpu: 150m, memory: 192Mi, ephemeral-storage: 2Gi}}
      securityContext: {readOnlyRootFilesystem: true, runAsNonRoot: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
status: {phase: Running, podIP: 10.42.2.12, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-mysql-secondary-0
  namespace: default
  labels: {app.kubernetes.io/name: mysql, app.kubernetes.io/instance: mysql, app.kubernetes.io/component: secondary}
spec: {accessModes: [ReadWriteOnce], storageClassName: local-path, resources: {requests: {storage: 8Gi}}}
status: {phase: Bound}
---
apiVersion: v1
kind: Service
metadata: {name: mysql-secondary, namespace: default}
spec: {selector: {app.kubernetes.io/name: mysql, app.kubernetes.io/instance: mysql, app.kubernetes.io/component: secondary}, ports: [{port: 3306}]}
---
apiVersion: v1
kind: Service
metadata: {name: mysql-secondary-headless, namespace: default}
spec:
  clusterIP: None
  selector: {app.kubernetes.io/name: mysql, app.kubernetes.io/instance: mysql, app.kubernetes.io/component: secondary}
  ports: [{port: 3306}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: mysql-secondary, namespace: default}
spec: {maxUnavailable: 1, selector: {matchLabels: {app.kubernetes.io/name: mysql, app.kubernetes.io/instance: mysql, app.kubernetes.io/component: secondary}}}
status: {expectedPods: 1, currentHealthy: 1, desiredHealthy: 0, disruptionsAllowed: 1}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: mysql, namespace: default}
spec:
  podSelector: {matchLabels: {app.kubernetes.io/name: mysql, app.kubernetes.io/instance: mysql}}
  policyTypes: [Ingress, Egress]
  ingress: [{ports: [{port: 3306}, {port: 9104}]}]
  egress: [{}]
---
# The nightly dump, and its last Job.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: mysql-backup-scheduled
  namespace: default
  labels: {app.kubernetes.io/managed-by: Helm}
  annotations: {meta.helm.sh/release-name: mysql, meta.helm.sh/release-namespace: default}
spec:
  schedule: '0 0 * * *'
  successfulJobsHistoryLimit: 5
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: OnFailure
          containers:
            - name: backup
              image: 'amazon/aws-cli:2.11.0'
              command: [/bin/bash]
              args:
                - '-c'
                - |
                  yum -y install https://repo.mysql.com/mysql80-community-release-el7.rpm
                  yum -y install mysql-community-client
                  mysqldump --column-statistics=0 -u root -p"${MYSQL_ROOT_PASSWORD}" -h mysql-primary dev_db | \
                    aws s3 cp - s3://${S3_BUCKET}/backups/dev_db-$(date +%Y-%m-%d).sql
              env:
                - {name: S3_BUCKET, value: example-mysql-backups}
                - {name: AWS_DEFAULT_REGION, value: us-east-2}
                - {name: AWS_ACCESS_KEY_ID, valueFrom: {secretKeyRef: {name: mysql-backup-s3-credentials, key: AWS_ACCESS_KEY_ID}}}
                - {name: AWS_SECRET_ACCESS_KEY, valueFrom: {secretKeyRef: {name: mysql-backup-s3-credentials, key: AWS_SECRET_ACCESS_KEY}}}
                - {name: MYSQL_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: mysql, key: mysql-root-password}}}
status: {lastScheduleTime: '2026-11-21T00:00:00Z', lastSuccessfulTime: '2026-11-21T00:03:10Z'}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: mysql-backup-scheduled-29920320
  namespace: default
  ownerReferences: [{apiVersion: batch/v1, kind: CronJob, name: mysql-backup-scheduled, controller: true}]
spec:
  template:
    spec:
      restartPolicy: OnFailure
      containers:
        - name: backup
          image: 'amazon/aws-cli:2.11.0'
          command: [/bin/bash]
          args:
            - '-c'
            - |
              yum -y install https://repo.mysql.com/mysql80-community-release-el7.rpm
              yum -y install mysql-community-client
              mysqldump --column-statistics=0 -u root -p"${MYSQL_ROOT_PASSWORD}" -h mysql-primary dev_db | \
                aws s3 cp - s3://${S3_BUCKET}/backups/dev_db-$(date +%Y-%m-%d).sql
          env:
            - {name: S3_BUCKET, value: example-mysql-backups}
            - {name: AWS_DEFAULT_REGION, value: us-east-2}
            - {name: AWS_ACCESS_KEY_ID, valueFrom: {secretKeyRef: {name: mysql-backup-s3-credentials, key: AWS_ACCESS_KEY_ID}}}
            - {name: AWS_SECRET_ACCESS_KEY, valueFrom: {secretKeyRef: {name: mysql-backup-s3-credentials, key: AWS_SECRET_ACCESS_KEY}}}
            - {name: MYSQL_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: mysql, key: mysql-root-password}}}
status: {succeeded: 1, startTime: '2026-11-21T00:00:00Z', completionTime: '2026-11-21T00:03:10Z', conditions: [{type: Complete, status: 'True'}]}
---
# A template for `kubectl create job --from`. Its date never comes.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: mysql-backup-manual
  namespace: default
  labels: {app.kubernetes.io/managed-by: Helm}
  annotations: {meta.helm.sh/release-name: mysql, meta.helm.sh/release-namespace: default}
spec:
  schedule: '* * 31 2 *'
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: OnFailure
          containers:
            - name: backup
              image: 'amazon/aws-cli:2.11.0'
              command: [/bin/bash]
              args:
                - '-c'
                - |
                  yum -y install https://repo.mysql.com/mysql80-community-release-el7.rpm
                  yum -y install mysql-community-client
                  mysqldump --column-statistics=0 -u root -p"${MYSQL_ROOT_PASSWORD}" -h mysql-primary dev_db | \
                    aws s3 cp - s3://${S3_BUCKET}/backups/dev_db-manual-$(date +%Y-%m-%d-%H%M%S).sql
              env:
                - {name: S3_BUCKET, value: example-mysql-backups}
                - {name: AWS_DEFAULT_REGION, value: us-east-2}
                - {name: AWS_ACCESS_KEY_ID, valueFrom: {secretKeyRef: {name: mysql-backup-s3-credentials, key: AWS_ACCESS_KEY_ID}}}
                - {name: AWS_SECRET_ACCESS_KEY, valueFrom: {secretKeyRef: {name: mysql-backup-s3-credentials, key: AWS_SECRET_ACCESS_KEY}}}
                - {name: MYSQL_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: mysql, key: mysql-root-password}}}
status: {}
---
# An application that uses the database.
apiVersion: apps/v1
kind: Deployment
metadata: {name: app, namespace: default, labels: {app: app}}
spec:
  replicas: 2
  selector: {matchLabels: {app: app}}
  template:
    metadata: {labels: {app: app}}
    spec:
      containers:
        - name: app
          image: 'registry.example.com/app:1.0'
          ports: [{containerPort: 8080}]
          resources: {limits: {cpu: 500m, memory: 256Mi}}
          env: [{name: DATABASE_HOST, value: mysql-primary}]
status: {replicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: app-ntbxvjflc, namespace: default, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: app, controller: true}]}
spec: {replicas: 2, selector: {matchLabels: {app: app, pod-template-hash: ntbxvjflc}}}
status: {replicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: v1
kind: Pod
metadata:
  name: app-ntbxvjflc-llmgg
  namespace: default
  labels: {app: app, pod-template-hash: ntbxvjflc}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: app-ntbxvjflc, controller: true}]
spec:
  nodeName: k3s-master
  containers:
    - name: app
      image: 'registry.example.com/app:1.0'
      ports: [{containerPort: 8080}]
      resources: {limits: {cpu: 500m, memory: 256Mi}}
      env: [{name: DATABASE_HOST, value: mysql-primary}]
status: {phase: Running, podIP: 10.42.0.13, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: app-ntbxvjflc-74pjk
  namespace: default
  labels: {app: app, pod-template-hash: ntbxvjflc}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: app-ntbxvjflc, controller: true}]
spec:
  nodeName: k3s-worker3
  containers:
    - name: app
      image: 'registry.example.com/app:1.0'
      ports: [{containerPort: 8080}]
      resources: {limits: {cpu: 500m, memory: 256Mi}}
      env: [{name: DATABASE_HOST, value: mysql-primary}]
status: {phase: Running, podIP: 10.42.3.14, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Service
metadata: {name: app, namespace: default}
spec: {selector: {app: app}, ports: [{port: 80, targetPort: 8080}]}
---
# Cluster DNS.
apiVersion: apps/v1
kind: Deployment
metadata: {name: coredns, namespace: kube-system, labels: {k8s-app: kube-dns}}
spec:
  replicas: 1
  selector: {matchLabels: {k8s-app: kube-dns}}
  template:
    metadata: {labels: {k8s-app: kube-dns}}
    spec: {containers: [{name: coredns, image: 'registry.k8s.io/coredns/coredns:v1.12.1', ports: [{containerPort: 53}]}]}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: coredns-k4hg65p5l, namespace: kube-system, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: coredns, controller: true}]}
spec: {replicas: 1, selector: {matchLabels: {k8s-app: kube-dns, pod-template-hash: k4hg65p5l}}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: coredns-k4hg65p5l-wv6sb
  namespace: kube-system
  labels: {k8s-app: kube-dns, pod-template-hash: k4hg65p5l}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: coredns-k4hg65p5l, controller: true}]
spec: {nodeName: k3s-master, containers: [{name: coredns, image: 'registry.k8s.io/coredns/coredns:v1.12.1', ports: [{containerPort: 53}]}]}
status: {phase: Running, podIP: 10.42.0.15, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Service
metadata: {name: kube-dns, namespace: kube-system}
spec: {selector: {k8s-app: kube-dns}, ports: [{port: 53}]}
