# expect: Deny DurationExceeded
# source: 002.2, 002.24
# Fifteen minutes exceed the limit of ten for a partition.
apiVersion: chaos-mesh.org/v1alpha1
kind: NetworkChaos
metadata:
  name: partition-15m
  namespace: chaos-testing
spec:
  action: partition
  mode: one
  selector:
    namespaces:
      - pake-api
    labelSelectors:
      app: pake-api
  direction: both
  target:
    mode: one
    selector:
      namespaces:
        - pake-ai
      labelSelectors:
        app: pake-ai-worker
  duration: 15m
