# expect: Allow
# source: 002.3, 002.14
# Consumes 90% of one pod's memory. The pod counts as down because it may be OOM-killed. Two of three
# remain.
apiVersion: chaos-mesh.org/v1alpha1
kind: StressChaos
metadata:
  name: memory-90
  namespace: chaos-testing
spec:
  mode: one
  selector:
    namespaces:
      - pake-api
    labelSelectors:
      app: pake-api
  stressors:
    memory:
      workers: 1
      size: 90%
  duration: 8m
