# expect: Deny MinHealthyBreached, MaxShareExceeded
# source: 002.23
# Kills Prometheus. The default policy does not name it,
# but denies the kill because Prometheus has only one pod.
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata:
  name: kill-prometheus
  namespace: chaos-testing
spec:
  action: pod-kill
  mode: one
  selector:
    namespaces:
      - monitoring
    labelSelectors:
      app.kubernetes.io/name: prometheus
  gracePeriod: 30
