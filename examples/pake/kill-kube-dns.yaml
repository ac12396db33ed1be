# expect: Deny ProtectedTarget
# source: 002.9, 002.23
# Cluster DNS is protected because every workload depends on it.
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata:
  name: kill-kube-dns
  namespace: chaos-testing
spec:
  action: pod-kill
  mode: one
  selector:
    namespaces:
      - kube-system
    labelSelectors:
      k8s-app: kube-dns
  gracePeriod: 30
