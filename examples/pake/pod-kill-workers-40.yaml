# expect: Allow
# source: 002.6, 002.24
# 40% of two workers rounds up to one, and one remains.
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata:
  name: pod-kill-workers-40
  namespace: chaos-testing
spec:
  action: pod-kill
  mode: fixed-percent
  value: "40"
  selector:
    namespaces:
      - pake-ai
    labelSelectors:
      app: pake-ai-worker
  gracePeriod: 30
