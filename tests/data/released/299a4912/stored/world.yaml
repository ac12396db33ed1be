# A confirmed deletion, and a namespace that consents to experiments from another.
apiVersion: v1
kind: Namespace
metadata:
  name: shop
  annotations: {firebreak.dev/trusted-namespaces: chaos}
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: keep-data}
spec:
  deletions: {require: Confirmation, secondPerson: true}
  teams: {requireConsent: true}
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: orders
  namespace: shop
  annotations:
    firebreak.dev/confirm-deletion: orders
    firebreak.dev/deletion-confirmed-by: '["database-owner"]'
spec:
  instances: 2
  storage: {size: 1Gi}
  backup:
    barmanObjectStore:
      destinationPath: s3://backups/shop
      s3Credentials:
        accessKeyId: {name: s3, key: id}
        secretAccessKey: {name: s3, key: secret}
---
apiVersion: v1
kind: Pod
metadata:
  name: orders-1
  namespace: shop
  labels: {cnpg.io/cluster: orders, cnpg.io/podRole: instance, cnpg.io/instanceRole: primary}
spec:
  containers: [{name: postgres, image: "ghcr.io/cloudnative-pg/postgresql:17"}]
  volumes: [{name: pgdata, persistentVolumeClaim: {claimName: orders-1}}]
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: orders-1, namespace: shop}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
status: {phase: Bound}
---
apiVersion: v1
kind: Pod
metadata:
  name: orders-2
  namespace: shop
  labels: {cnpg.io/cluster: orders, cnpg.io/podRole: instance, cnpg.io/instanceRole: replica}
spec:
  containers: [{name: postgres, image: "ghcr.io/cloudnative-pg/postgresql:17"}]
  volumes: [{name: pgdata, persistentVolumeClaim: {claimName: orders-2}}]
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: orders-2, namespace: shop}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
status: {phase: Bound}
