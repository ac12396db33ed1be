# A database that has most of the weaknesses that `risks` can fix with a patch. It runs only on the workers.
apiVersion: v1
kind: Namespace
metadata: {name: advice}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: workers}
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: orders, namespace: advice}
spec:
  instances: 1
  enablePDB: false
  storage: {size: 1Gi, storageClass: workers}
  affinity:
    nodeSelector: {worker: "true"}
    tolerations: [{key: worker, operator: Exists}]
