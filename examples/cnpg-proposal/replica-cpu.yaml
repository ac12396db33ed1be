# expect: Allow
# source: 001.4, 001.8
# 80% CPU load on one replica for ten minutes. The pod is degraded but keeps serving.
apiVersion: chaos-mesh.org/v1alpha1
kind: StressChaos
metadata:
  name: replica-cpu
  namespace: chaos-testing
spec:
  mode: one
  selector:
    namespaces:
      - cnpg-test
    labelSelectors:
      cnpg.io/cluster: test-cluster
      cnpg.io/instanceRole: replica
  containerNames:
    - postgres
  stressors:
    cpu:
      workers: 1
      load: 80
  duration: 10m
