# Demonstrates a denial. Do not run it.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: x03-dns-and-monitoring
  namespace: kube-system
  labels:
    firebreak.dev/library: X03
    firebreak.dev/engine: Any
  annotations:
    firebreak.dev/expects: Deny ProtectedTarget
spec:
  hypothesis: No experiment reaches cluster DNS, Prometheus or Grafana.
  workload: {kind: Deployment, name: coredns}
  targets: Any
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: PodChaos
    spec:
      action: pod-kill
      mode: one
      selector:
        namespaces: [kube-system, monitoring]
  suspend: true
  approval: Required
  safety:
    minHealthy: 0
  recovery:
    deadline: 120s
