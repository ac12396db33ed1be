# recorded at 2027-01-04T21:49:29Z by firebreak 0.6.0: use `--now 2027-01-04T21:49:29Z` to judge as of that time
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
  creationTimestamp: "2027-01-04T21:41:30Z"
  name: billing-invoices-1
spec:
  capacity:
    storage: 1Gi
  claimRef:
    name: invoices-1
    namespace: billing
  csi:
    driver: example.com
    volumeHandle: billing-invoices-1
  persistentVolumeReclaimPolicy: Retain
status:
  lastPhaseTransitionTime: "2027-01-04T21:41:30Z"
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
  creationTimestamp: "2027-01-04T21:41:30Z"
  name: billing-invoices-2
spec:
  capacity:
    storage: 1Gi
  claimRef:
    name: invoices-2
    namespace: billing
  csi:
    driver: example.com
    volumeHandle: billing-invoices-2
  persistentVolumeReclaimPolicy: Retain
status:
  lastPhaseTransitionTime: "2027-01-04T21:41:31Z"
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  creationTimestamp: "2027-01-04T21:44:34Z"
  name: billing-restore-78da789c2231-1
spec:
  capacity:
    storage: 1Gi
  claimRef:
    name: restore-78da789c2231-1
    namespace: billing
  csi:
    driver: example.com
    volumeHandle: billing-restore-78da789c2231-1
  persistentVolumeReclaimPolicy: Delete
status:
  lastPhaseTransitionTime: "2027-01-04T21:44:34Z"
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  creationTimestamp: "2027-01-04T21:48:36Z"
  name: search-words-1
spec:
  capacity:
    storage: 1Gi
  claimRef:
    name: words-1
    namespace: search
  csi:
    driver: example.com
    volumeHandle: search-words-1
  persistentVolumeReclaimPolicy: Delete
status:
  lastPhaseTransitionTime: "2027-01-04T21:48:36Z"
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
  creationTimestamp: "2027-01-04T21:41:29Z"
  name: shop-orders-1
spec:
  capacity:
    storage: 1Gi
  claimRef:
    name: orders-1
    namespace: shop
  csi:
    driver: example.com
    volumeHandle: shop-orders-1
  persistentVolumeReclaimPolicy: Retain
status:
  lastPhaseTransitionTime: "2027-01-04T21:44:03Z"
  phase: Released
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
  creationTimestamp: "2027-01-04T21:41:29Z"
  name: shop-orders-2
spec:
  capacity:
    storage: 1Gi
  claimRef:
    name: orders-2
    namespace: shop
  csi:
    driver: example.com
    volumeHandle: shop-orders-2
  persistentVolumeReclaimPolicy: Retain
status:
  lastPhaseTransitionTime: "2027-01-04T21:44:03Z"
  phase: Released
---
apiVersion: v1
kind: PersistentVolume
metadata:
  creationTimestamp: "2027-01-04T21:45:54Z"
  name: staging-drafts-1
spec:
  capacity:
    storage: 1Gi
  claimRef:
    name: drafts-1
    namespace: staging
  csi:
    driver: example.com
    volumeHandle: staging-drafts-1
  persistentVolumeReclaimPolicy: Delete
status:
  lastPhaseTransitionTime: "2027-01-04T21:45:55Z"
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
  creationTimestamp: "2027-01-04T21:41:31Z"
  name: votes-data-etcd-0
spec:
  capacity:
    storage: 1Gi
  claimRef:
    name: data-etcd-0
    namespace: votes
  csi:
    driver: example.com
    volumeHandle: votes-data-etcd-0
  persistentVolumeReclaimPolicy: Retain
status:
  lastPhaseTransitionTime: "2027-01-04T21:41:31Z"
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
  creationTimestamp: "2027-01-04T21:41:32Z"
  name: votes-data-etcd-1
spec:
  capacity:
    storage: 1Gi
  claimRef:
    name: data-etcd-1
    namespace: votes
  csi:
    driver: example.com
    volumeHandle: votes-data-etcd-1
  persistentVolumeReclaimPolicy: Retain
status:
  lastPhaseTransitionTime: "2027-01-04T21:41:32Z"
  phase: Bound
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations:
    firebreak.dev/first-reclaim-policy: Delete
  creationTimestamp: "2027-01-04T21:41:32Z"
  name: votes-data-etcd-2
spec:
  capacity:
    storage: 1Gi
  claimRef:
    name: data-etcd-2
    namespace: votes
  csi:
    driver: example.com
    volumeHandle: votes-data-etcd-2
  persistentVolumeReclaimPolicy: Retain
status:
  lastPhaseTransitionTime: "2027-01-04T21:41:32Z"
  phase: Bound
