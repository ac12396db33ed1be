# expect: Deny PrimaryAtRisk, BudgetExceeded
# source: 003.14, 003.18
# The primary shutdown that the source document describes, with a selector that matches only the primary. It
# requires an exemption.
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
