# expect: Allow
# source: 001.5, 002.12
# Adds 100 ms of latency to one of three pods for five minutes.
apiVersion: chaos-mesh.org/v1alpha1
kind: NetworkChaos
metadata:
  name: api-latency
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
    latency: 100ms
    jitter: 10ms
  duration: 5m
