# expect: Allow
# source: 001.4
# Kills the postgres container of one of two replicas. The other replica still acknowledges commits.
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata:
  name: replica-container-crash
  namespace: chaos-testing
spec:
  action: container-kill
  mode: one
  selector:
    namespaces:
      - cnpg-test
    labelSelectors:
      cnpg.io/cluster: test-cluster
      cnpg.io/instanceRole: replica
  containerNames:
    - postgres
