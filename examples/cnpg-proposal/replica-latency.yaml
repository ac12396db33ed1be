# expect: Allow
# source: 001.5
# One second of latency on one replica for five minutes.
# The pod is degraded but keeps serving.
apiVersion: chaos-mesh.org/v1alpha1
kind: NetworkChaos
metadata:
  name: replica-latency
  namespace: chaos-testing
spec:
  action: delay
  mode: one
  selector:
    namespaces:
      - cnpg-test
    labelSelectors:
      cnpg.io/cluster: test-cluster
      cnpg.io/instanceRole: replica
  delay:
    latency: 1000ms
  duration: 5m
