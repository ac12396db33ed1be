# expect: Deny DurationExceeded
# source: 002.2, 002.24
# The upper end of the source document's range exceeds its own limit of ten minutes for a partition.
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
