# recorded at 2027-01-04T21:49:29Z by firebreak 0.6.0: use `--now 2027-01-04T21:49:29Z` to judge as of that time
---
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata:
  creationTimestamp: "2027-01-04T21:45:55Z"
  generation: 1
  name: long-failure
  namespace: votes
  resourceVersion: "1258"
  uid: c19d7224-2219-453a-ab16-4ef1cbffecee
spec:
  action: pod-failure
  duration: 3h
  mode: one
  selector:
    labelSelectors:
      app: etcd
    namespaces:
    - votes
