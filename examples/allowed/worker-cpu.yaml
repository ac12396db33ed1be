# expect: Allow
# source: 002.3
# 60% CPU load on one of two workers for five minutes. The pod is degraded but keeps serving.
apiVersion: chaos-mesh.org/v1alpha1
kind: StressChaos
metadata:
  name: worker-cpu
  namespace: chaos-testing
spec:
  mode: one
  selector:
    namespaces:
      - pake-ai
    labelSelectors:
      app: pake-ai-worker
  stressors:
    cpu:
      workers: 1
      load: 60
  duration: 5m
