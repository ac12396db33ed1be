# expect: Deny MinHealthyBreached, MaxShareExceeded
# source: 001.9
# The operator has a single pod, so any kill leaves none. The databases keep running; only failover is delayed.
# Allowing this requires an exemption or a second pod.
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata:
  name: operator-restart
  namespace: chaos-testing
spec:
  action: pod-kill
  mode: one
  selector:
    namespaces:
      - cnpg-database
    labelSelectors:
      app.kubernetes.io/name: cloudnative-pg
  gracePeriod: 30
