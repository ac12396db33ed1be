# expect: Deny PrimaryAtRisk, QuorumLost, BudgetExceeded
# source: 001.7
# Fails the instances on two nodes at once: the primary and a replica. Once promoted, the remaining replica has
# no standby to acknowledge its commits.
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata:
  name: two-nodes
  namespace: chaos-testing
spec:
  action: pod-failure
  mode: all
  selector:
    namespaces:
      - cnpg-test
    nodes:
      - worker-1a
      - worker-1c
  duration: 5m
