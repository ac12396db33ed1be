# CloudNativePG with three instances. One of the two standbys must confirm each commit.
# The state at 2026-11-21T10:00:00Z, trimmed and without Secrets. Use it with --world, and do not apply it.
---
apiVersion: v1
kind: Node
metadata: {name: worker-1, labels: {kubernetes.io/hostname: worker-1, topology.kubernetes.io/region: local, topology.kubernetes.io/zone: local-a}}
status: {allocatable: {cpu: '4', memory: 16Gi}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata: {name: worker-2, labels: {kubernetes.io/hostname: worker-2, topology.kubernetes.io/region: local, topology.kubernetes.io/zone: local-b}}
status: {allocatable: {cpu: '4', memory: 16Gi}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata: {name: worker-3, labels: {kubernetes.io/hostname: worker-3, topology.kubernetes.io/region: local, topology.kubernetes.io/zone: local-c}}
status: {allocatable: {cpu: '4', memory: 16Gi}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata: {name: worker-4, labels: {kubernetes.io/hostname: worker-4, topology.kubernetes.io/region: local, topology.kubernetes.io/zone: local-a}}
status: {allocatable: {cpu: '4', memory: 16Gi}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Namespace
metadata: {name: cnpg-test, labels: {kubernetes.io/metadata.name: cnpg-test}}
---
apiVersion: v1
kind: Namespace
metadata: {name: cnpg-system, labels: {kubernetes.io/metadata.name: cnpg-system}, annotations: {firebreak.dev/trusted-namespaces: cnpg-test}}
---
apiVersion: v1
kind: Namespace
metadata: {name: chaos-mesh, labels: {kubernetes.io/metadata.name: chaos-mesh}}
---
apiVersion: v1
kind: Namespace
metadata: {name: kube-system, labels: {kubernetes.io/metadata.name: kube-system}}
---
# The database.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: test-cluster, namespace: cnpg-test, creationTimestamp: '2026-10-01T09:00:00Z'}
spec:
  instances: 3
  imageName: 'ghcr.io/cloudnative-pg/postgresql:17.6'
  resources: {limits: {cpu: '1', memory: 2Gi}}
  bootstrap: {initdb: {database: app, owner: app}}
  postgresql: {synchronous: {method: any, number: 1, dataDurability: required}}
  storage: {size: 10Gi, storageClass: standard}
  backup:
    retentionPolicy: 7d
    barmanObjectStore:
      destinationPath: 's3://example-backups/cnpg-test'
      s3Credentials: {accessKeyId: {name: backup-credentials, key: AWS_ACCESS_KEY_ID}, secretAccessKey: {name: backup-credentials, key: AWS_SECRET_ACCESS_KEY}}
status:
  phase: 'Cluster in healthy state'
  instances: 3
  readyInstances: 3
  instanceNames: [test-cluster-1, test-cluster-2, test-cluster-3]
  instancesStatus: {healthy: [test-cluster-1, test-cluster-2, test-cluster-3]}
  currentPrimary: test-cluster-1
  targetPrimary: test-cluster-1
  conditions: [{type: Ready, status: 'True'}, {type: ContinuousArchiving, status: 'True'}, {type: LastBackupSucceeded, status: 'True'}]
---
apiVersion: v1
kind: Pod
metadata:
  name: test-cluster-1
  namespace: cnpg-test
  labels: {cnpg.io/cluster: test-cluster, cnpg.io/instanceName: test-cluster-1, cnpg.io/instanceRole: primary, cnpg.io/podRole: instance, role: primary}
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: test-cluster, controller: true}]
spec:
  nodeName: worker-1
  serviceAccountName: test-cluster
  securityContext: {runAsUser: 26, runAsGroup: 26, fsGroup: 26}
  volumes: [{name: pgdata, persistentVolumeClaim: {claimName: test-cluster-1}}, {name: scratch-data, emptyDir: {}}]
  containers:
    - name: postgres
      image: 'ghcr.io/cloudnative-pg/postgresql:17.6'
      ports: [{containerPort: 5432}, {containerPort: 9187}, {containerPort: 8000}]
      resources: {limits: {cpu: '1', memory: 2Gi}}
      securityContext: {readOnlyRootFilesystem: true, runAsNonRoot: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      volumeMounts: [{name: pgdata, mountPath: /var/lib/postgresql/data}, {name: scratch-data, mountPath: /controller}]
status: {phase: Running, podIP: 10.42.0.11, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: test-cluster-1
  namespace: cnpg-test
  labels: {cnpg.io/cluster: test-cluster, cnpg.io/instanceName: test-cluster-1, cnpg.io/instanceRole: primary, cnpg.io/pvcRole: PG_DATA}
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: test-cluster, controller: true}]
spec: {accessModes: [ReadWriteOnce], storageClassName: standard, resources: {requests: {storage: 10Gi}}}
status: {phase: Bound}
---
apiVersion: v1
kind: Pod
metadata:
  name: test-cluster-2
  namespace: cnpg-test
  labels: {cnpg.io/cluster: test-cluster, cnpg.io/instanceName: test-cluster-2, cnpg.io/instanceRole: replica, cnpg.io/podRole: instance, role: replica}
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: test-cluster, controller: true}]
spec:
  nodeName: worker-2
  serviceAccountName: test-cluster
  securityContext: {runAsUser: 26, runAsGroup: 26, fsGroup: 26}
  volumes: [{name: pgdata, persistentVolumeClaim: {claimName: test-cluster-2}}, {name: scratch-data, emptyDir: {}}]
  containers:
    - name: postgres
      image: 'ghcr.io/cloudnative-pg/postgresql:17.6'
      ports: [{containerPort: 5432}, {containerPort: 9187}, {containerPort: 8000}]
      resources: {limits: {cpu: '1', memory: 2Gi}}
      securityContext: {readOnlyRootFilesystem: true, runAsNonRoot: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      volumeMounts: [{name: pgdata, mountPath: /var/lib/postgresql/data}, {name: scratch-data, mountPath: /controller}]
status: {phase: Running, podIP: 10.42.1.12, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: test-cluster-2
  namespace: cnpg-test
  labels: {cnpg.io/cluster: test-cluster, cnpg.io/instanceName: test-cluster-2, cnpg.io/instanceRole: replica, cnpg.io/pvcRole: PG_DATA}
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: test-cluster, controller: true}]
spec: {accessModes: [ReadWriteOnce], storageClassName: standard, resources: {requests: {storage: 10Gi}}}
status: {phase: Bound}
---
apiVersion: v1
kind: Pod
metadata:
  name: test-cluster-3
  namespace: cnpg-test
  labels: {cnpg.io/cluster: test-cluster, cnpg.io/instanceName: test-cluster-3, cnpg.io/instanceRole: replica, cnpg.io/podRole: instance, role: replica}
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: test-cluster, controller: true}]
spec:
  nodeName: worker-3
  serviceAccountName: test-cluster
  securityContext: {runAsUser: 26, runAsGroup: 26, fsGroup: 26}
  volumes: [{name: pgdata, persistentVolumeClaim: {claimName: test-cluster-3}}, {name: scratch-data, emptyDir: {}}]
  containers:
    - name: postgres
      image: 'ghcr.io/cloudnative-pg/postgresql:17.6'
      ports: [{containerPort: 5432}, {containerPort: 9187}, {containerPort: 8000}]
      resources: {limits: {cpu: '1', memory: 2Gi}}
      securityContext: {readOnlyRootFilesystem: true, runAsNonRoot: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      volumeMounts: [{name: pgdata, mountPath: /var/lib/postgresql/data}, {name: scratch-data, mountPath: /controller}]
status: {phase: Running, podIP: 10.42.2.13, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: test-cluster-3
  namespace: cnpg-test
  labels: {cnpg.io/cluster: test-cluster, cnpg.io/instanceName: test-cluster-3, cnpg.io/instanceRole: replica, cnpg.io/pvcRole: PG_DATA}
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: test-cluster, controller: true}]
spec: {accessModes: [ReadWriteOnce], storageClassName: standard, resources: {requests: {storage: 10Gi}}}
status: {phase: Bound}
---
apiVersion: v1
kind: Service
metadata:
  name: test-cluster-rw
  namespace: cnpg-test
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: test-cluster, controller: true}]
spec: {selector: {cnpg.io/cluster: test-cluster, cnpg.io/instanceRole: primary}, ports: [{port: 5432}]}
---
apiVersion: v1
kind: Service
metadata:
  name: test-cluster-ro
  namespace: cnpg-test
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: test-cluster, controller: true}]
spec: {selector: {cnpg.io/cluster: test-cluster, cnpg.io/instanceRole: replica}, ports: [{port: 5432}]}
---
apiVersion: v1
kind: Service
metadata:
  name: test-cluster-r
  namespace: cnpg-test
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: test-cluster, controller: true}]
spec: {selector: {cnpg.io/cluster: test-cluster, cnpg.io/podRole: instance}, ports: [{port: 5432}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: test-cluster-primary
  namespace: cnpg-test
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: test-cluster, controller: true}]
spec: {minAvailable: 1, selector: {matchLabels: {cnpg.io/cluster: test-cluster, cnpg.io/instanceRole: primary}}}
status: {expectedPods: 1, currentHealthy: 1, desiredHealthy: 1, disruptionsAllowed: 0}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: test-cluster
  namespace: cnpg-test
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: test-cluster, controller: true}]
spec: {minAvailable: 1, selector: {matchLabels: {cnpg.io/cluster: test-cluster, cnpg.io/instanceRole: replica}}}
status: {expectedPods: 2, currentHealthy: 2, desiredHealthy: 1, disruptionsAllowed: 1}
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata: {name: test-cluster-daily, namespace: cnpg-test}
spec: {schedule: '0 0 0 * * *', cluster: {name: test-cluster}, method: barmanObjectStore}
---
apiVersion: postgresql.cnpg.io/v1
kind: Backup
metadata: {name: test-cluster-daily-20261121000000, namespace: cnpg-test, labels: {cnpg.io/cluster: test-cluster, cnpg.io/scheduled-backup: test-cluster-daily}}
spec: {cluster: {name: test-cluster}, method: barmanObjectStore}
status:
  phase: completed
  method: barmanObjectStore
  destinationPath: 's3://example-backups/cnpg-test'
  serverName: test-cluster
  backupId: 20261121T000002
  startedAt: '2026-11-21T00:00:02Z'
  stoppedAt: '2026-11-21T00:04:20Z'
---
# The operator.
apiVersion: apps/v1
kind: Deployment
metadata: {name: cnpg-controller-manager, namespace: cnpg-system, labels: {app.kubernetes.io/name: cloudnative-pg}}
spec:
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/name: cloudnative-pg}}
  template:
    metadata: {labels: {app.kubernetes.io/name: cloudnative-pg}}
    spec:
      serviceAccountName: cnpg-manager
      containers:
        - name: manager
          image: 'ghcr.io/cloudnative-pg/cloudnative-pg:1.27.1'
          ports: [{containerPort: 8080}, {containerPort: 9443}]
          securityContext: {readOnlyRootFilesystem: true, runAsNonRoot: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: cnpg-controller-manager-lfjshltj6
  namespace: cnpg-system
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: cnpg-controller-manager, controller: true}]
spec: {replicas: 1, selector: {matchLabels: {app.kubernetes.io/name: cloudnative-pg, pod-template-hash: lfjshltj6}}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: cnpg-controller-manager-lfjshltj6-gb4j4
  namespace: cnpg-system
  labels: {app.kubernetes.io/name: cloudnative-pg, pod-template-hash: lfjshltj6}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: cnpg-controller-manager-lfjshltj6, controller: true}]
spec:
  nodeName: worker-4
  serviceAccountName: cnpg-manager
  containers:
    - name: manager
      image: 'ghcr.io/cloudnative-pg/cloudnative-pg:1.27.1'
      ports: [{containerPort: 8080}, {containerPort: 9443}]
      securityContext: {readOnlyRootFilesystem: true, runAsNonRoot: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
status: {phase: Running, podIP: 10.42.3.14, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Service
metadata: {name: cnpg-webhook-service, namespace: cnpg-system}
spec: {selector: {app.kubernetes.io/name: cloudnative-pg}, ports: [{port: 443, targetPort: 9443}]}
---
# An application that uses the database.
apiVersion: apps/v1
kind: Deployment
metadata: {name: app, namespace: cnpg-test, labels: {app: app}}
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
          env: [{name: DATABASE_HOST, value: test-cluster-rw}]
status: {replicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: app-ntbxvjflc, namespace: cnpg-test, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: app, controller: true}]}
spec: {replicas: 2, selector: {matchLabels: {app: app, pod-template-hash: ntbxvjflc}}}
status: {replicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: v1
kind: Pod
metadata:
  name: app-ntbxvjflc-llmgg
  namespace: cnpg-test
  labels: {app: app, pod-template-hash: ntbxvjflc}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: app-ntbxvjflc, controller: true}]
spec:
  nodeName: worker-2
  containers:
    - name: app
      image: 'registry.example.com/app:1.0'
      ports: [{containerPort: 8080}]
      resources: {limits: {cpu: 500m, memory: 256Mi}}
      env: [{name: DATABASE_HOST, value: test-cluster-rw}]
status: {phase: Running, podIP: 10.42.1.15, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: app-ntbxvjflc-74pjk
  namespace: cnpg-test
  labels: {app: app, pod-template-hash: ntbxvjflc}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: app-ntbxvjflc, controller: true}]
spec:
  nodeName: worker-4
  containers:
    - name: app
      image: 'registry.example.com/app:1.0'
      ports: [{containerPort: 8080}]
      resources: {limits: {cpu: 500m, memory: 256Mi}}
      env: [{name: DATABASE_HOST, value: test-cluster-rw}]
status: {phase: Running, podIP: 10.42.3.16, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Service
metadata: {name: app, namespace: cnpg-test}
spec: {selector: {app: app}, ports: [{port: 80, targetPort: 8080}]}
---
# Chaos Mesh.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: chaos-controller-manager
  namespace: chaos-mesh
  labels: {app.kubernetes.io/name: chaos-mesh, app.kubernetes.io/instance: chaos-mesh, app.kubernetes.io/component: controller-manager}
spec:
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/name: chaos-mesh, app.kubernetes.io/instance: chaos-mesh, app.kubernetes.io/component: controller-manager}}
  template:
    metadata: {labels: {app.kubernetes.io/name: chaos-mesh, app.kubernetes.io/instance: chaos-mesh, app.kubernetes.io/component: controller-manager}}
    spec: {serviceAccountName: chaos-controller-manager, containers: [{name: chaos-mesh, image: 'ghcr.io/chaos-mesh/chaos-mesh:v2.8.0'}]}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: chaos-controller-manager-wnnxw2phj
  namespace: chaos-mesh
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: chaos-controller-manager, controller: true}]
spec:
  replicas: 1
  selector:
    matchLabels: {app.kubernetes.io/name: chaos-mesh, app.kubernetes.io/instance: chaos-mesh, app.kubernetes.io/component: controller-manager,
      pod-template-hash: wnnxw2phj}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: chaos-controller-manager-wnnxw2phj-q2nx4
  namespace: chaos-mesh
  labels: {app.kubernetes.io/name: chaos-mesh, app.kubernetes.io/instance: chaos-mesh, app.kubernetes.io/component: controller-manager,
    pod-template-hash: wnnxw2phj}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: chaos-controller-manager-wnnxw2phj, controller: true}]
spec: {nodeName: worker-4, serviceAccountName: chaos-controller-manager, containers: [{name: chaos-mesh, image: 'ghcr.io/chaos-mesh/chaos-mesh:v2.8.0'}]}
status: {phase: Running, podIP: 10.42.3.17, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: chaos-daemon
  namespace: chaos-mesh
  labels: {app.kubernetes.io/name: chaos-mesh, app.kubernetes.io/instance: chaos-mesh, app.kubernetes.io/component: chaos-daemon}
spec:
  selector: {matchLabels: {app.kubernetes.io/name: chaos-mesh, app.kubernetes.io/instance: chaos-mesh, app.kubernetes.io/component: chaos-daemon}}
  template:
    metadata: {labels: {app.kubernetes.io/name: chaos-mesh, app.kubernetes.io/instance: chaos-mesh, app.kubernetes.io/component: chaos-daemon}}
    spec: {containers: [{name: chaos-daemon, image: 'ghcr.io/chaos-mesh/chaos-daemon:v2.8.0'}]}
status: {desiredNumberScheduled: 4, numberReady: 4}
---
apiVersion: v1
kind: Pod
metadata:
  name: chaos-daemon-fsnjc
  namespace: chaos-mesh
  labels: {app.kubernetes.io/name: chaos-mesh, app.kubernetes.io/instance: chaos-mesh, app.kubernetes.io/component: chaos-daemon}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: chaos-daemon, controller: true}]
spec: {nodeName: worker-1, containers: [{name: chaos-daemon, image: 'ghcr.io/chaos-mesh/chaos-daemon:v2.8.0'}]}
status: {phase: Running, podIP: 10.42.0.18, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: chaos-daemon-5rljs
  namespace: chaos-mesh
  labels: {app.kubernetes.io/name: chaos-mesh, app.kubernetes.io/instance: chaos-mesh, app.kubernetes.io/component: chaos-daemon}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: chaos-daemon, controller: true}]
spec: {nodeName: worker-2, containers: [{name: chaos-daemon, image: 'ghcr.io/chaos-mesh/chaos-daemon:v2.8.0'}]}
status: {phase: Running, podIP: 10.42.1.19, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: chaos-daemon-xf2tw
  namespace: chaos-mesh
  labels: {app.kubernetes.io/name: chaos-mesh, app.kubernetes.io/instance: chaos-mesh, app.kubernetes.io/component: chaos-daemon}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: chaos-daemon, controller: true}]
spec: {nodeName: worker-3, containers: [{name: chaos-daemon, image: 'ghcr.io/chaos-mesh/chaos-daemon:v2.8.0'}]}
status: {phase: Running, podIP: 10.42.2.20, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: chaos-daemon-kxrvm
  namespace: chaos-mesh
  labels: {app.kubernetes.io/name: chaos-mesh, app.kubernetes.io/instance: chaos-mesh, app.kubernetes.io/component: chaos-daemon}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: chaos-daemon, controller: true}]
spec: {nodeName: worker-4, containers: [{name: chaos-daemon, image: 'ghcr.io/chaos-mesh/chaos-daemon:v2.8.0'}]}
status: {phase: Running, podIP: 10.42.3.21, conditions: [{type: Ready, status: 'True'}]}
---
# Cluster DNS.
apiVersion: apps/v1
kind: Deployment
metadata: {name: coredns, namespace: kube-system, labels: {k8s-app: kube-dns}}
spec:
  replicas: 2
  selector: {matchLabels: {k8s-app: kube-dns}}
  template:
    metadata: {labels: {k8s-app: kube-dns}}
    spec: {containers: [{name: coredns, image: 'registry.k8s.io/coredns/coredns:v1.12.1', ports: [{containerPort: 53}]}]}
status: {replicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: coredns-k4hg65p5l, namespace: kube-system, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: coredns, controller: true}]}
spec: {replicas: 2, selector: {matchLabels: {k8s-app: kube-dns, pod-template-hash: k4hg65p5l}}}
status: {replicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: v1
kind: Pod
metadata:
  name: coredns-k4hg65p5l-wv6sb
  namespace: kube-system
  labels: {k8s-app: kube-dns, pod-template-hash: k4hg65p5l}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: coredns-k4hg65p5l, controller: true}]
spec: {nodeName: worker-1, containers: [{name: coredns, image: 'registry.k8s.io/coredns/coredns:v1.12.1', ports: [{containerPort: 53}]}]}
status: {phase: Running, podIP: 10.42.0.22, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: coredns-k4hg65p5l-5p4hc
  namespace: kube-system
  labels: {k8s-app: kube-dns, pod-template-hash: k4hg65p5l}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: coredns-k4hg65p5l, controller: true}]
spec: {nodeName: worker-4, containers: [{name: coredns, image: 'registry.k8s.io/coredns/coredns:v1.12.1', ports: [{containerPort: 53}]}]}
status: {phase: Running, podIP: 10.42.3.23, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Service
metadata: {name: kube-dns, namespace: kube-system}
spec: {selector: {k8s-app: kube-dns}, ports: [{port: 53}]}
