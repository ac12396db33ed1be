# expect: Deny MinHealthyBreached, MaxShareExceeded
# source: 002.23
# Kills Grafana. The default policy does not name it,
# but denies the kill because Grafana has only one pod.
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata:
  name: kill-grafana
  namespace: chaos-testing
spec:
  action: pod-kill
  mode: one
  selector:
    namespaces:
      - monitoring
    labelSelectors:
      app.kubernetes.io/name: grafana
  gracePeriod: 30
