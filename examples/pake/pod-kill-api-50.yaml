# expect: Deny MaxShareExceeded, BudgetExceeded
# source: 002.6, 002.24
# 50% of three pods rounds up to two,
# but two must remain.
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata:
  name: pod-kill-api-50
  namespace: chaos-testing
spec:
  action: pod-kill
  mode: fixed-percent
  value: "50"
  selector:
    namespaces:
      - pake-api
    labelSelectors:
      app: pake-api
  gracePeriod: 30
