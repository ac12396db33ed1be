# expect: Deny PrimaryAtRisk, BudgetExceeded
# source: 003.14, 003.18
# Shuts down the primary, with a selector that matches nothing else.
# It requires an exemption.
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata:
  name: primary-shutdown
  namespace: chaos-testing
spec:
  action: pod-kill
  mode: one
  selector:
    namespaces:
      - eql-cnpg-cluster-projvol
    labelSelectors:
      cnpg.io/cluster: eql-storage-postgresql-cluster
      cnpg.io/instanceRole: primary
  gracePeriod: 30
