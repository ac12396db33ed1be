# expect: Allow
# source: 002.6, 002.24
# 25% of three pods rounds up to one,
# which leaves the two that are required.
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata:
  name: pod-kill-api-25
  namespace: chaos-testing
spec:
  action: pod-kill
  mode: fixed-percent
  value: "25"
  selector:
    namespaces:
      - pake-api
    labelSelectors:
      app: pake-api
  gracePeriod: 30
