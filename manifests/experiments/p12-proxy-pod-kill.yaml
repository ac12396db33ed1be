apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: p12-proxy-pod-kill
  namespace: percona
  labels:
    firebreak.dev/library: P12
    firebreak.dev/engine: PerconaXtraDB
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: Services, Resources
    firebreak.dev/scenario: ingressvip_failure
spec:
  hypothesis: After one proxy pod is deleted, its Service routes to the other pods, and includes the replacement within a minute.
  workload: {kind: StatefulSet, name: cluster1-haproxy}
  targets: Any
  native:
    podDelete:
      count: 1
  suspend: true
  safety:
    minHealthy: 1
  recovery:
    deadline: 60s
