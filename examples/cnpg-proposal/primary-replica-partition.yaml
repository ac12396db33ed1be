# expect: Deny PrimaryAtRisk
# source: 001.5
# Partitions the primary from both replicas for a minute. No commit is acknowledged during that time, and the
# primary is on the side without a majority.
apiVersion: chaos-mesh.org/v1alpha1
kind: NetworkChaos
metadata:
  name: primary-replica-partition
  namespace: chaos-testing
spec:
  action: partition
  mode: all
  selector:
    namespaces:
      - cnpg-test
    labelSelectors:
      cnpg.io/cluster: test-cluster
      cnpg.io/instanceRole: primary
  direction: both
  target:
    mode: all
    selector:
      namespaces:
        - cnpg-test
      labelSelectors:
        cnpg.io/cluster: test-cluster
        cnpg.io/instanceRole: replica
  duration: 60s
