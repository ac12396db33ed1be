# expect: Deny IntensityExceeded
# source: 002.24
# 100% CPU load exceeds the limit.
apiVersion: chaos-mesh.org/v1alpha1
kind: StressChaos
metadata:
  name: cpu-100
  namespace: chaos-testing
spec:
  mode: one
  selector:
    namespaces:
      - pake-api
    labelSelectors:
      app: pake-api
  stressors:
    cpu:
      workers: 1
      load: 100
  duration: 15m
