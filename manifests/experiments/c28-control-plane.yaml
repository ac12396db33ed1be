# Demonstrates a denial. Do not run it.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c28-control-plane
  namespace: kube-system
  labels:
    firebreak.dev/library: C28
    firebreak.dev/engine: Any
  annotations:
    firebreak.dev/expects: Deny ProtectedTarget
spec:
  hypothesis: No experiment reaches the API server, etcd, the scheduler or the controller manager.
  workload: {kind: Pod, name: kube-apiserver-control-1a}
  targets: Any
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: PodChaos
    spec:
      action: pod-kill
      mode: one
      selector:
        namespaces: [kube-system]
        labelSelectors:
          tier: control-plane
  suspend: true
  approval: Required
  safety:
    minHealthy: 0
  recovery:
    deadline: 120s
