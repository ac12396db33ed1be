# expect: Allow
# source: 001.6
# Delays half of the reads and writes on one replica's data by 100 ms for five minutes. The pod is degraded but
# keeps serving.
apiVersion: chaos-mesh.org/v1alpha1
kind: IOChaos
metadata:
  name: replica-io-delay
  namespace: chaos-testing
spec:
  action: latency
  mode: one
  selector:
    namespaces:
      - cnpg-test
    labelSelectors:
      cnpg.io/cluster: test-cluster
      cnpg.io/instanceRole: replica
  containerNames:
    - postgres
  volumePath: /var/lib/postgresql/data
  path: /var/lib/postgresql/data/**/*
  delay: 100ms
  percent: 50
  duration: 5m
