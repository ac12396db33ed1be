apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata:
  name: long-failure
  namespace: votes
spec:
  action: pod-failure
  duration: 3h
  mode: one
  selector:
    labelSelectors:
      app: etcd
    namespaces:
    - votes
