# expect: Allow
# source: 002.12, 002.13
# Adds intercontinental latency to one of three API pods for seven minutes.
# The pod is degraded but keeps serving.
apiVersion: chaos-mesh.org/v1alpha1
kind: NetworkChaos
metadata:
  name: cross-region-latency
  namespace: chaos-testing
spec:
  action: delay
  mode: one
  selector:
    namespaces:
      - pake-api
    labelSelectors:
      app: pake-api
  delay:
    latency: 250ms
    jitter: 50ms
  duration: 7m
