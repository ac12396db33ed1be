# recorded at 2027-01-04T21:49:29Z by firebreak 0.6.0: use `--now 2027-01-04T21:49:29Z` to judge as of that time
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: invoices-1
  namespace: billing
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: invoices
    uid: 06fb1867-0126-43b0-8167-22abd706fdb3
spec:
  resources:
    requests:
      storage: 1Gi
status:
  capacity:
    storage: 1Gi
  phase: Bound
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: invoices-2
  namespace: billing
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: invoices
    uid: 06fb1867-0126-43b0-8167-22abd706fdb3
spec:
  resources:
    requests:
      storage: 1Gi
status:
  capacity:
    storage: 1Gi
  phase: Bound
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: restore-78da789c2231-1
  namespace: billing
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: restore-78da789c2231
    uid: 652b7a22-79ac-46e1-b619-d8381d31fbd0
spec:
  resources:
    requests:
      storage: 1Gi
status:
  capacity:
    storage: 1Gi
  phase: Bound
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: words-1
  namespace: search
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: words
    uid: 67451709-7ca6-4fda-a860-06475bebcf08
spec:
  resources:
    requests:
      storage: 1Gi
status:
  capacity:
    storage: 1Gi
  phase: Bound
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: drafts-1
  namespace: staging
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    controller: true
    kind: Cluster
    name: drafts
    uid: c4dfa775-15d5-401b-ac4f-121b7d33382a
spec:
  resources:
    requests:
      storage: 1Gi
status:
  capacity:
    storage: 1Gi
  phase: Bound
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-etcd-0
  namespace: votes
spec:
  resources:
    requests:
      storage: 1Gi
status:
  capacity:
    storage: 1Gi
  phase: Bound
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-etcd-1
  namespace: votes
spec:
  resources:
    requests:
      storage: 1Gi
status:
  capacity:
    storage: 1Gi
  phase: Bound
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-etcd-2
  namespace: votes
spec:
  resources:
    requests:
      storage: 1Gi
status:
  capacity:
    storage: 1Gi
  phase: Bound
