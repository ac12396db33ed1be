# expect: Allow
# source: 002.14
# Limits one of three API pods to 1 MB/s for eight minutes. The pod is degraded but keeps serving.
apiVersion: chaos-mesh.org/v1alpha1
kind: NetworkChaos
metadata:
  name: bandwidth
  namespace: chaos-testing
spec:
  action: bandwidth
  mode: one
  selector:
    namespaces:
      - pake-api
    labelSelectors:
      app: pake-api
  bandwidth:
    rate: 1mbps
    limit: 20971520
    buffer: 10000
  duration: 8m
