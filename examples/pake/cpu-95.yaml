# expect: Allow
# source: 002.3, 002.14, 002.24
# 95% CPU load on one of three pods for fifteen minutes.
# That is the most that the default policy allows.
apiVersion: chaos-mesh.org/v1alpha1
kind: StressChaos
metadata:
  name: cpu-95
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
      load: 95
  duration: 15m
