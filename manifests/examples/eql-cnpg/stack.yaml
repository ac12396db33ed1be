# CloudNativePG on CephFS, with one synchronous and one asynchronous standby, and no backup.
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
kind: Namespace
metadata: {name: eql-cnpg-cluster-projvol, labels: {kubernetes.io/metadata.name: eql-cnpg-cluster-projvol}}
---
apiVersion: v1
kind: Namespace
metadata: {name: cnpg-database, labels: {kubernetes.io/metadata.name: cnpg-database}}
---
apiVersion: v1
kind: Namespace
metadata: {name: rook-ceph, labels: {kubernetes.io/metadata.name: rook-ceph}}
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
metadata:
  name: eql-storage-postgresql-cluster
  namespace: eql-cnpg-cluster-projvol
  creationTimestamp: '2026-10-01T09:00:00Z'
  labels: {app.kubernetes.io/managed-by: Helm}
spec:
  instances: 3
  imageName: 'ghcr.io/cloudnative-pg/postgresql:16.4'
  resources: {limits: {cpu: '1', memory: 2Gi}}
  bootstrap: {initdb: {database: eql, owner: eql, dataChecksums: true, secret: {name: eql-user-secret}}}
  enableSuperuserAccess: true
  superuserSecret: {name: superuser-secret}
  primaryUpdateMethod: switchover
  postgresql:
    synchronous: {method: first, number: 1}
    parameters: {max_connections: '500', max_slot_wal_keep_size: 64MB, wal_keep_size: 64MB, wal_level: replica}
  storage: {size: 2Gi}
status:
  phase: 'Cluster in healthy state'
  instances: 3
  readyInstances: 3
  instanceNames: [eql-storage-postgresql-cluster-1, eql-storage-postgresql-cluster-2, eql-storage-postgresql-cluster-3]
  instancesStatus: {healthy: [eql-storage-postgresql-cluster-1, eql-storage-postgresql-cluster-2, eql-storage-postgresql-cluster-3]}
  currentPrimary: eql-storage-postgresql-cluster-1
  targetPrimary: eql-storage-postgresql-cluster-1
  conditions: [{type: Ready, status: 'True'}]
---
apiVersion: v1
kind: Pod
metadata:
  name: eql-storage-postgresql-cluster-1
  namespace: eql-cnpg-cluster-projvol
  labels: {cnpg.io/cluster: eql-storage-postgresql-cluster, cnpg.io/instanceName: eql-storage-postgresql-cluster-1, cnpg.io/instanceRole: primary,
    cnpg.io/podRole: instance, role: primary}
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: eql-storage-postgresql-cluster, controller: true}]
spec:
  nodeName: worker-1
  serviceAccountName: eql-storage-postgresql-cluster
  securityContext: {runAsUser: 26, runAsGroup: 26, fsGroup: 26}
  volumes: [{name: pgdata, persistentVolumeClaim: {claimName: eql-storage-postgresql-cluster-1}}, {name: scratch-data, emptyDir: {}}]
  containers:
    - name: postgres
      image: 'ghcr.io/cloudnative-pg/postgresql:16.4'
      ports: [{containerPort: 5432}, {containerPort: 9187}, {containerPort: 8000}]
      resources: {limits: {cpu: '1', memory: 2Gi}}
      securityContext: {readOnlyRootFilesystem: true, runAsNonRoot: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      volumeMounts: [{name: pgdata, mountPath: /var/lib/postgresql/data}, {name: scratch-data, mountPath: /controller}]
status: {phase: Running, podIP: 10.42.0.11, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: eql-storage-postgresql-cluster-1
  namespace: eql-cnpg-cluster-projvol
  labels: {cnpg.io/cluster: eql-storage-postgresql-cluster, cnpg.io/instanceName: eql-storage-postgresql-cluster-1, cnpg.io/instanceRole: primary,
    cnpg.io/pvcRole: PG_DATA}
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: eql-storage-postgresql-cluster, controller: true}]
spec: {accessModes: [ReadWriteOnce], storageClassName: rook-cephfs, resources: {requests: {storage: 2Gi}}, volumeName: pvc-20401618-9aca-533c-9a6b-ea7240d4dc2a}
status: {phase: Bound}
---
apiVersion: v1
kind: Pod
metadata:
  name: eql-storage-postgresql-cluster-2
  namespace: eql-cnpg-cluster-projvol
  labels: {cnpg.io/cluster: eql-storage-postgresql-cluster, cnpg.io/instanceName: eql-storage-postgresql-cluster-2, cnpg.io/instanceRole: replica,
    cnpg.io/podRole: instance, role: replica}
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: eql-storage-postgresql-cluster, controller: true}]
spec:
  nodeName: worker-2
  serviceAccountName: eql-storage-postgresql-cluster
  securityContext: {runAsUser: 26, runAsGroup: 26, fsGroup: 26}
  volumes: [{name: pgdata, persistentVolumeClaim: {claimName: eql-storage-postgresql-cluster-2}}, {name: scratch-data, emptyDir: {}}]
  containers:
    - name: postgres
      image: 'ghcr.io/cloudnative-pg/postgresql:16.4'
      ports: [{containerPort: 5432}, {containerPort: 9187}, {containerPort: 8000}]
      resources: {limits: {cpu: '1', memory: 2Gi}}
      securityContext: {readOnlyRootFilesystem: true, runAsNonRoot: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      volumeMounts: [{name: pgdata, mountPath: /var/lib/postgresql/data}, {name: scratch-data, mountPath: /controller}]
status: {phase: Running, podIP: 10.42.1.12, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: eql-storage-postgresql-cluster-2
  namespace: eql-cnpg-cluster-projvol
  labels: {cnpg.io/cluster: eql-storage-postgresql-cluster, cnpg.io/instanceName: eql-storage-postgresql-cluster-2, cnpg.io/instanceRole: replica,
    cnpg.io/pvcRole: PG_DATA}
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: eql-storage-postgresql-cluster, controller: true}]
spec: {accessModes: [ReadWriteOnce], storageClassName: rook-cephfs, resources: {requests: {storage: 2Gi}}, volumeName: pvc-783d40aa-73c8-5f17-a9a5-20019016b5a3}
status: {phase: Bound}
---
apiVersion: v1
kind: Pod
metadata:
  name: eql-storage-postgresql-cluster-3
  namespace: eql-cnpg-cluster-projvol
  labels: {cnpg.io/cluster: eql-storage-postgresql-cluster, cnpg.io/instanceName: eql-storage-postgresql-cluster-3, cnpg.io/instanceRole: replica,
    cnpg.io/podRole: instance, role: replica}
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: eql-storage-postgresql-cluster, controller: true}]
spec:
  nodeName: worker-3
  serviceAccountName: eql-storage-postgresql-cluster
  securityContext: {runAsUser: 26, runAsGroup: 26, fsGroup: 26}
  volumes: [{name: pgdata, persistentVolumeClaim: {claimName: eql-storage-postgresql-cluster-3}}, {name: scratch-data, emptyDir: {}}]
  containers:
    - name: postgres
      image: 'ghcr.io/cloudnative-pg/postgresql:16.4'
      ports: [{containerPort: 5432}, {containerPort: 9187}, {containerPort: 8000}]
      resources: {limits: {cpu: '1', memory: 2Gi}}
      securityContext: {readOnlyRootFilesystem: true, runAsNonRoot: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      volumeMounts: [{name: pgdata, mountPath: /var/lib/postgresql/data}, {name: scratch-data, mountPath: /controller}]
status: {phase: Running, podIP: 10.42.2.13, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: eql-storage-postgresql-cluster-3
  namespace: eql-cnpg-cluster-projvol
  labels: {cnpg.io/cluster: eql-storage-postgresql-cluster, cnpg.io/instanceName: eql-storage-postgresql-cluster-3, cnpg.io/instanceRole: replica,
    cnpg.io/pvcRole: PG_DATA}
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: eql-storage-postgresql-cluster, controller: true}]
spec: {accessModes: [ReadWriteOnce], storageClassName: rook-cephfs, resources: {requests: {storage: 2Gi}}, volumeName: pvc-30bb43b7-d9f7-5b5b-b912-e5389c9040b6}
status: {phase: Bound}
---
apiVersion: v1
kind: Service
metadata:
  name: eql-storage-postgresql-cluster-rw
  namespace: eql-cnpg-cluster-projvol
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: eql-storage-postgresql-cluster, controller: true}]
spec: {selector: {cnpg.io/cluster: eql-storage-postgresql-cluster, cnpg.io/instanceRole: primary}, ports: [{port: 5432}]}
---
apiVersion: v1
kind: Service
metadata:
  name: eql-storage-postgresql-cluster-ro
  namespace: eql-cnpg-cluster-projvol
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: eql-storage-postgresql-cluster, controller: true}]
spec: {selector: {cnpg.io/cluster: eql-storage-postgresql-cluster, cnpg.io/instanceRole: replica}, ports: [{port: 5432}]}
---
apiVersion: v1
kind: Service
metadata:
  name: eql-storage-postgresql-cluster-r
  namespace: eql-cnpg-cluster-projvol
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: eql-storage-postgresql-cluster, controller: true}]
spec: {selector: {cnpg.io/cluster: eql-storage-postgresql-cluster, cnpg.io/podRole: instance}, ports: [{port: 5432}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: eql-storage-postgresql-cluster-primary
  namespace: eql-cnpg-cluster-projvol
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: eql-storage-postgresql-cluster, controller: true}]
spec: {minAvailable: 1, selector: {matchLabels: {cnpg.io/cluster: eql-storage-postgresql-cluster, cnpg.io/instanceRole: primary}}}
status: {expectedPods: 1, currentHealthy: 1, desiredHealthy: 1, disruptionsAllowed: 0}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: eql-storage-postgresql-cluster
  namespace: eql-cnpg-cluster-projvol
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: eql-storage-postgresql-cluster, controller: true}]
spec: {minAvailable: 1, selector: {matchLabels: {cnpg.io/cluster: eql-storage-postgresql-cluster, cnpg.io/instanceRole: replica}}}
status: {expectedPods: 2, currentHealthy: 2, desiredHealthy: 1, disruptionsAllowed: 1}
---
# The operator.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: eql-cloudnativepg-cloudnative-pg
  namespace: cnpg-database
  labels: {app.kubernetes.io/name: cloudnative-pg, app.kubernetes.io/instance: eql-cloudnativepg}
spec:
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/name: cloudnative-pg, app.kubernetes.io/instance: eql-cloudnativepg}}
  template:
    metadata: {labels: {app.kubernetes.io/name: cloudnative-pg, app.kubernetes.io/instance: eql-cloudnativepg}}
    spec:
      serviceAccountName: eql-cloudnativepg-cloudnative-pg
      containers:
        - name: manager
          image: 'ghcr.io/cloudnative-pg/cloudnative-pg:1.24.0'
          ports: [{containerPort: 8080}, {containerPort: 9443}]
          securityContext: {readOnlyRootFilesystem: true, runAsNonRoot: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: eql-cloudnativepg-cloudnative-pg-4jdq5tsw5
  namespace: cnpg-database
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: eql-cloudnativepg-cloudnative-pg, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/name: cloudnative-pg, app.kubernetes.io/instance: eql-cloudnativepg, pod-template-hash: 4jdq5tsw5}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: eql-cloudnativepg-cloudnative-pg-4jdq5tsw5-46rjx
  namespace: cnpg-database
  labels: {app.kubernetes.io/name: cloudnative-pg, app.kubernetes.io/instance: eql-cloudnativepg, pod-template-hash: 4jdq5tsw5}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: eql-cloudnativepg-cloudnative-pg-4jdq5tsw5, controller: true}]
spec:
  nodeName: worker-3
  serviceAccountName: eql-cloudnativepg-cloudnative-pg
  containers:
    - name: manager
      image: 'ghcr.io/cloudnative-pg/cloudnative-pg:1.24.0'
      ports: [{containerPort: 8080}, {containerPort: 9443}]
      securityContext: {readOnlyRootFilesystem: true, runAsNonRoot: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
status: {phase: Running, podIP: 10.42.2.14, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Service
metadata: {name: cnpg-webhook-service, namespace: cnpg-database}
spec: {selector: {app.kubernetes.io/name: cloudnative-pg, app.kubernetes.io/instance: eql-cloudnativepg}, ports: [{port: 443, targetPort: 9443}]}
---
# CephFS, which holds the volumes of the database.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: rook-cephfs}
provisioner: rook-ceph.cephfs.csi.ceph.com
reclaimPolicy: Retain
parameters: {clusterID: rook-ceph, fsName: rook-ceph-fs, pool: rook-ceph-fs-data0}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-20401618-9aca-533c-9a6b-ea7240d4dc2a}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 2Gi}
  storageClassName: rook-cephfs
  persistentVolumeReclaimPolicy: Retain
  claimRef: {namespace: eql-cnpg-cluster-projvol, name: eql-storage-postgresql-cluster-1}
  csi:
    driver: rook-ceph.cephfs.csi.ceph.com
    volumeHandle: 20401618-9aca-533c-9a6b-ea7240d4dc2a
    volumeAttributes: {clusterID: rook-ceph, fsName: rook-ceph-fs, pool: rook-ceph-fs-data0}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-783d40aa-73c8-5f17-a9a5-20019016b5a3}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 2Gi}
  storageClassName: rook-cephfs
  persistentVolumeReclaimPolicy: Retain
  claimRef: {namespace: eql-cnpg-cluster-projvol, name: eql-storage-postgresql-cluster-2}
  csi:
    driver: rook-ceph.cephfs.csi.ceph.com
    volumeHandle: 783d40aa-73c8-5f17-a9a5-20019016b5a3
    volumeAttributes: {clusterID: rook-ceph, fsName: rook-ceph-fs, pool: rook-ceph-fs-data0}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-30bb43b7-d9f7-5b5b-b912-e5389c9040b6}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 2Gi}
  storageClassName: rook-cephfs
  persistentVolumeReclaimPolicy: Retain
  claimRef: {namespace: eql-cnpg-cluster-projvol, name: eql-storage-postgresql-cluster-3}
  csi:
    driver: rook-ceph.cephfs.csi.ceph.com
    volumeHandle: 30bb43b7-d9f7-5b5b-b912-e5389c9040b6
    volumeAttributes: {clusterID: rook-ceph, fsName: rook-ceph-fs, pool: rook-ceph-fs-data0}
status: {phase: Bound}
---
apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata: {name: rook-ceph-cluster, namespace: rook-ceph}
spec: {cephVersion: {image: 'ceph/ceph:v15.2.8'}, dataDirHostPath: /var/lib/rook, mon: {count: 3}, storage: {useAllNodes: true, useAllDevices: true}}
status: {phase: Ready, state: Created, ceph: {health: HEALTH_OK}}
---
apiVersion: ceph.rook.io/v1
kind: CephFilesystem
metadata: {name: rook-ceph-fs, namespace: rook-ceph}
spec: {metadataPool: {replicated: {size: 3}}, dataPools: [{replicated: {size: 3}}], metadataServer: {activeCount: 1, activeStandby: true}}
status: {phase: Ready}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rook-ceph-mon-a
  namespace: rook-ceph
  labels: {app: rook-ceph-mon, mon: a, mon_cluster: rook-ceph, rook_cluster: rook-ceph, ceph_daemon_id: a}
  ownerReferences: [{apiVersion: ceph.rook.io/v1, kind: CephCluster, name: rook-ceph-cluster, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app: rook-ceph-mon, mon: a, mon_cluster: rook-ceph, rook_cluster: rook-ceph, ceph_daemon_id: a}}
  template:
    metadata: {labels: {app: rook-ceph-mon, mon: a, mon_cluster: rook-ceph, rook_cluster: rook-ceph, ceph_daemon_id: a}}
    spec: {containers: [{name: mon, image: 'ceph/ceph:v15.2.8', ports: [{containerPort: 3300}, {containerPort: 6789}]}]}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: rook-ceph-mon-a-6sspxt6v5
  namespace: rook-ceph
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: rook-ceph-mon-a, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app: rook-ceph-mon, mon: a, mon_cluster: rook-ceph, rook_cluster: rook-ceph, ceph_daemon_id: a, pod-template-hash: 6sspxt6v5}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: rook-ceph-mon-a-6sspxt6v5-k4qm6
  namespace: rook-ceph
  labels: {app: rook-ceph-mon, mon: a, mon_cluster: rook-ceph, rook_cluster: rook-ceph, ceph_daemon_id: a, pod-template-hash: 6sspxt6v5}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: rook-ceph-mon-a-6sspxt6v5, controller: true}]
spec: {nodeName: worker-1, containers: [{name: mon, image: 'ceph/ceph:v15.2.8', ports: [{containerPort: 3300}, {containerPort: 6789}]}]}
status: {phase: Running, podIP: 10.42.0.15, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rook-ceph-mon-b
  namespace: rook-ceph
  labels: {app: rook-ceph-mon, mon: b, mon_cluster: rook-ceph, rook_cluster: rook-ceph, ceph_daemon_id: b}
  ownerReferences: [{apiVersion: ceph.rook.io/v1, kind: CephCluster, name: rook-ceph-cluster, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app: rook-ceph-mon, mon: b, mon_cluster: rook-ceph, rook_cluster: rook-ceph, ceph_daemon_id: b}}
  template:
    metadata: {labels: {app: rook-ceph-mon, mon: b, mon_cluster: rook-ceph, rook_cluster: rook-ceph, ceph_daemon_id: b}}
    spec: {containers: [{name: mon, image: 'ceph/ceph:v15.2.8', ports: [{containerPort: 3300}, {containerPort: 6789}]}]}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: rook-ceph-mon-b-x4rxcwr7q
  namespace: rook-ceph
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: rook-ceph-mon-b, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app: rook-ceph-mon, mon: b, mon_cluster: rook-ceph, rook_cluster: rook-ceph, ceph_daemon_id: b, pod-template-hash: x4rxcwr7q}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: rook-ceph-mon-b-x4rxcwr7q-vx5pk
  namespace: rook-ceph
  labels: {app: rook-ceph-mon, mon: b, mon_cluster: rook-ceph, rook_cluster: rook-ceph, ceph_daemon_id: b, pod-template-hash: x4rxcwr7q}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: rook-ceph-mon-b-x4rxcwr7q, controller: true}]
spec: {nodeName: worker-2, containers: [{name: mon, image: 'ceph/ceph:v15.2.8', ports: [{containerPort: 3300}, {containerPort: 6789}]}]}
status: {phase: Running, podIP: 10.42.1.16, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rook-ceph-mon-c
  namespace: rook-ceph
  labels: {app: rook-ceph-mon, mon: c, mon_cluster: rook-ceph, rook_cluster: rook-ceph, ceph_daemon_id: c}
  ownerReferences: [{apiVersion: ceph.rook.io/v1, kind: CephCluster, name: rook-ceph-cluster, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app: rook-ceph-mon, mon: c, mon_cluster: rook-ceph, rook_cluster: rook-ceph, ceph_daemon_id: c}}
  template:
    metadata: {labels: {app: rook-ceph-mon, mon: c, mon_cluster: rook-ceph, rook_cluster: rook-ceph, ceph_daemon_id: c}}
    spec: {containers: [{name: mon, image: 'ceph/ceph:v15.2.8', ports: [{containerPort: 3300}, {containerPort: 6789}]}]}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: rook-ceph-mon-c-5n4x46wgz
  namespace: rook-ceph
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: rook-ceph-mon-c, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app: rook-ceph-mon, mon: c, mon_cluster: rook-ceph, rook_cluster: rook-ceph, ceph_daemon_id: c, pod-template-hash: 5n4x46wgz}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: rook-ceph-mon-c-5n4x46wgz-mkrhx
  namespace: rook-ceph
  labels: {app: rook-ceph-mon, mon: c, mon_cluster: rook-ceph, rook_cluster: rook-ceph, ceph_daemon_id: c, pod-template-hash: 5n4x46wgz}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: rook-ceph-mon-c-5n4x46wgz, controller: true}]
spec: {nodeName: worker-3, containers: [{name: mon, image: 'ceph/ceph:v15.2.8', ports: [{containerPort: 3300}, {containerPort: 6789}]}]}
status: {phase: Running, podIP: 10.42.2.17, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rook-ceph-osd-0
  namespace: rook-ceph
  labels: {app: rook-ceph-osd, ceph-osd-id: '0', rook_cluster: rook-ceph, topology-location-host: worker-1}
  ownerReferences: [{apiVersion: ceph.rook.io/v1, kind: CephCluster, name: rook-ceph-cluster, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app: rook-ceph-osd, ceph-osd-id: '0', rook_cluster: rook-ceph}}
  template:
    metadata: {labels: {app: rook-ceph-osd, ceph-osd-id: '0', rook_cluster: rook-ceph, topology-location-host: worker-1}}
    spec: {containers: [{name: osd, image: 'ceph/ceph:v15.2.8'}]}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: rook-ceph-osd-0-6dnfxztzv
  namespace: rook-ceph
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: rook-ceph-osd-0, controller: true}]
spec: {replicas: 1, selector: {matchLabels: {app: rook-ceph-osd, ceph-osd-id: '0', rook_cluster: rook-ceph, pod-template-hash: 6dnfxztzv}}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: rook-ceph-osd-0-6dnfxztzv-nsbsp
  namespace: rook-ceph
  labels: {app: rook-ceph-osd, ceph-osd-id: '0', rook_cluster: rook-ceph, pod-template-hash: 6dnfxztzv, topology-location-host: worker-1}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: rook-ceph-osd-0-6dnfxztzv, controller: true}]
spec: {nodeName: worker-1, containers: [{name: osd, image: 'ceph/ceph:v15.2.8'}]}
status: {phase: Running, podIP: 10.42.0.18, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rook-ceph-osd-1
  namespace: rook-ceph
  labels: {app: rook-ceph-osd, ceph-osd-id: '1', rook_cluster: rook-ceph, topology-location-host: worker-2}
  ownerReferences: [{apiVersion: ceph.rook.io/v1, kind: CephCluster, name: rook-ceph-cluster, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app: rook-ceph-osd, ceph-osd-id: '1', rook_cluster: rook-ceph}}
  template:
    metadata: {labels: {app: rook-ceph-osd, ceph-osd-id: '1', rook_cluster: rook-ceph, topology-location-host: worker-2}}
    spec: {containers: [{name: osd, image: 'ceph/ceph:v15.2.8'}]}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: rook-ceph-osd-1-f5jw6sqmt
  namespace: rook-ceph
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: rook-ceph-osd-1, controller: true}]
spec: {replicas: 1, selector: {matchLabels: {app: rook-ceph-osd, ceph-osd-id: '1', rook_cluster: rook-ceph, pod-template-hash: f5jw6sqmt}}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: rook-ceph-osd-1-f5jw6sqmt-wqbns
  namespace: rook-ceph
  labels: {app: rook-ceph-osd, ceph-osd-id: '1', rook_cluster: rook-ceph, pod-template-hash: f5jw6sqmt, topology-location-host: worker-2}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: rook-ceph-osd-1-f5jw6sqmt, controller: true}]
spec: {nodeName: worker-2, containers: [{name: osd, image: 'ceph/ceph:v15.2.8'}]}
status: {phase: Running, podIP: 10.42.1.19, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rook-ceph-osd-2
  namespace: rook-ceph
  labels: {app: rook-ceph-osd, ceph-osd-id: '2', rook_cluster: rook-ceph, topology-location-host: worker-3}
  ownerReferences: [{apiVersion: ceph.rook.io/v1, kind: CephCluster, name: rook-ceph-cluster, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app: rook-ceph-osd, ceph-osd-id: '2', rook_cluster: rook-ceph}}
  template:
    metadata: {labels: {app: rook-ceph-osd, ceph-osd-id: '2', rook_cluster: rook-ceph, topology-location-host: worker-3}}
    spec: {containers: [{name: osd, image: 'ceph/ceph:v15.2.8'}]}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: rook-ceph-osd-2-74b5vspbk
  namespace: rook-ceph
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: rook-ceph-osd-2, controller: true}]
spec: {replicas: 1, selector: {matchLabels: {app: rook-ceph-osd, ceph-osd-id: '2', rook_cluster: rook-ceph, pod-template-hash: 74b5vspbk}}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: rook-ceph-osd-2-74b5vspbk-d4dnk
  namespace: rook-ceph
  labels: {app: rook-ceph-osd, ceph-osd-id: '2', rook_cluster: rook-ceph, pod-template-hash: 74b5vspbk, topology-location-host: worker-3}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: rook-ceph-osd-2-74b5vspbk, controller: true}]
spec: {nodeName: worker-3, containers: [{name: osd, image: 'ceph/ceph:v15.2.8'}]}
status: {phase: Running, podIP: 10.42.2.20, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rook-ceph-mds-rook-ceph-fs-a
  namespace: rook-ceph
  labels: {app: rook-ceph-mds, mds: rook-ceph-fs-a, rook_cluster: rook-ceph, rook_file_system: rook-ceph-fs}
  ownerReferences: [{apiVersion: ceph.rook.io/v1, kind: CephFilesystem, name: rook-ceph-fs, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app: rook-ceph-mds, mds: rook-ceph-fs-a, rook_cluster: rook-ceph, rook_file_system: rook-ceph-fs}}
  template:
    metadata: {labels: {app: rook-ceph-mds, mds: rook-ceph-fs-a, rook_cluster: rook-ceph, rook_file_system: rook-ceph-fs}}
    spec: {containers: [{name: mds, image: 'ceph/ceph:v15.2.8'}]}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: rook-ceph-mds-rook-ceph-fs-a-zkqwkv7pj
  namespace: rook-ceph
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: rook-ceph-mds-rook-ceph-fs-a, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app: rook-ceph-mds, mds: rook-ceph-fs-a, rook_cluster: rook-ceph, rook_file_system: rook-ceph-fs, pod-template-hash: zkqwkv7pj}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: rook-ceph-mds-rook-ceph-fs-a-zkqwkv7pj-zwgwh
  namespace: rook-ceph
  labels: {app: rook-ceph-mds, mds: rook-ceph-fs-a, rook_cluster: rook-ceph, rook_file_system: rook-ceph-fs, pod-template-hash: zkqwkv7pj}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: rook-ceph-mds-rook-ceph-fs-a-zkqwkv7pj, controller: true}]
spec: {nodeName: worker-1, containers: [{name: mds, image: 'ceph/ceph:v15.2.8'}]}
status: {phase: Running, podIP: 10.42.0.21, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rook-ceph-mds-rook-ceph-fs-b
  namespace: rook-ceph
  labels: {app: rook-ceph-mds, mds: rook-ceph-fs-b, rook_cluster: rook-ceph, rook_file_system: rook-ceph-fs}
  ownerReferences: [{apiVersion: ceph.rook.io/v1, kind: CephFilesystem, name: rook-ceph-fs, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app: rook-ceph-mds, mds: rook-ceph-fs-b, rook_cluster: rook-ceph, rook_file_system: rook-ceph-fs}}
  template:
    metadata: {labels: {app: rook-ceph-mds, mds: rook-ceph-fs-b, rook_cluster: rook-ceph, rook_file_system: rook-ceph-fs}}
    spec: {containers: [{name: mds, image: 'ceph/ceph:v15.2.8'}]}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: rook-ceph-mds-rook-ceph-fs-b-z7tsjrkkt
  namespace: rook-ceph
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: rook-ceph-mds-rook-ceph-fs-b, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app: rook-ceph-mds, mds: rook-ceph-fs-b, rook_cluster: rook-ceph, rook_file_system: rook-ceph-fs, pod-template-hash: z7tsjrkkt}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: rook-ceph-mds-rook-ceph-fs-b-z7tsjrkkt-xjwwx
  namespace: rook-ceph
  labels: {app: rook-ceph-mds, mds: rook-ceph-fs-b, rook_cluster: rook-ceph, rook_file_system: rook-ceph-fs, pod-template-hash: z7tsjrkkt}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: rook-ceph-mds-rook-ceph-fs-b-z7tsjrkkt, controller: true}]
spec: {nodeName: worker-2, containers: [{name: mds, image: 'ceph/ceph:v15.2.8'}]}
status: {phase: Running, podIP: 10.42.1.22, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: rook-ceph-mon-pdb
  namespace: rook-ceph
  ownerReferences: [{apiVersion: ceph.rook.io/v1, kind: CephCluster, name: rook-ceph-cluster, controller: true}]
spec: {maxUnavailable: 1, selector: {matchLabels: {app: rook-ceph-mon}}}
status: {expectedPods: 3, currentHealthy: 3, desiredHealthy: 2, disruptionsAllowed: 1}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: rook-ceph-osd
  namespace: rook-ceph
  ownerReferences: [{apiVersion: ceph.rook.io/v1, kind: CephCluster, name: rook-ceph-cluster, controller: true}]
spec: {maxUnavailable: 1, selector: {matchLabels: {app: rook-ceph-osd}}}
status: {expectedPods: 3, currentHealthy: 3, desiredHealthy: 2, disruptionsAllowed: 1}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: rook-ceph-operator, namespace: rook-ceph, labels: {app: rook-ceph-operator}}
spec:
  replicas: 1
  selector: {matchLabels: {app: rook-ceph-operator}}
  template: {metadata: {labels: {app: rook-ceph-operator}}, spec: {containers: [{name: rook-ceph-operator, image: 'docker.io/rook/ceph:v1.15.5'}]}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: rook-ceph-operator-vjr6sx4sr
  namespace: rook-ceph
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: rook-ceph-operator, controller: true}]
spec: {replicas: 1, selector: {matchLabels: {app: rook-ceph-operator, pod-template-hash: vjr6sx4sr}}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: rook-ceph-operator-vjr6sx4sr-rpt7p
  namespace: rook-ceph
  labels: {app: rook-ceph-operator, pod-template-hash: vjr6sx4sr}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: rook-ceph-operator-vjr6sx4sr, controller: true}]
spec: {nodeName: worker-2, containers: [{name: rook-ceph-operator, image: 'docker.io/rook/ceph:v1.15.5'}]}
status: {phase: Running, podIP: 10.42.1.23, conditions: [{type: Ready, status: 'True'}]}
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
spec: {nodeName: worker-2, serviceAccountName: chaos-controller-manager, containers: [{name: chaos-mesh, image: 'ghcr.io/chaos-mesh/chaos-mesh:v2.8.0'}]}
status: {phase: Running, podIP: 10.42.1.24, conditions: [{type: Ready, status: 'True'}]}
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
status: {desiredNumberScheduled: 3, numberReady: 3}
---
apiVersion: v1
kind: Pod
metadata:
  name: chaos-daemon-fsnjc
  namespace: chaos-mesh
  labels: {app.kubernetes.io/name: chaos-mesh, app.kubernetes.io/instance: chaos-mesh, app.kubernetes.io/component: chaos-daemon}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: chaos-daemon, controller: true}]
spec: {nodeName: worker-1, containers: [{name: chaos-daemon, image: 'ghcr.io/chaos-mesh/chaos-daemon:v2.8.0'}]}
status: {phase: Running, podIP: 10.42.0.25, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: chaos-daemon-5rljs
  namespace: chaos-mesh
  labels: {app.kubernetes.io/name: chaos-mesh, app.kubernetes.io/instance: chaos-mesh, app.kubernetes.io/component: chaos-daemon}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: chaos-daemon, controller: true}]
spec: {nodeName: worker-2, containers: [{name: chaos-daemon, image: 'ghcr.io/chaos-mesh/chaos-daemon:v2.8.0'}]}
status: {phase: Running, podIP: 10.42.1.26, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: chaos-daemon-xf2tw
  namespace: chaos-mesh
  labels: {app.kubernetes.io/name: chaos-mesh, app.kubernetes.io/instance: chaos-mesh, app.kubernetes.io/component: chaos-daemon}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: chaos-daemon, controller: true}]
spec: {nodeName: worker-3, containers: [{name: chaos-daemon, image: 'ghcr.io/chaos-mesh/chaos-daemon:v2.8.0'}]}
status: {phase: Running, podIP: 10.42.2.27, conditions: [{type: Ready, status: 'True'}]}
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
status: {phase: Running, podIP: 10.42.0.28, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: coredns-k4hg65p5l-5p4hc
  namespace: kube-system
  labels: {k8s-app: kube-dns, pod-template-hash: k4hg65p5l}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: coredns-k4hg65p5l, controller: true}]
spec: {nodeName: worker-3, containers: [{name: coredns, image: 'registry.k8s.io/coredns/coredns:v1.12.1', ports: [{containerPort: 53}]}]}
status: {phase: Running, podIP: 10.42.2.29, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Service
metadata: {name: kube-dns, namespace: kube-system}
spec: {selector: {k8s-app: kube-dns}, ports: [{port: 53}]}
