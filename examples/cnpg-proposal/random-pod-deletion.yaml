# expect: Deny PrimaryAtRisk, BudgetExceeded
# source: 001.4
# Kills one random pod, primary or replica. firebreak judges the worst case, in which the primary is drawn.
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata:
  name: random-pod-deletion
  namespace: chaos-testing
spec:
  action: pod-kill
  mode: one
  selector:
    namespaces:
      - cnpg-test
    labelSelectors:
      cnpg.io/cluster: test-cluster
  gracePeriod: 30
