# expect: Deny PrimaryAtRisk, BudgetExceeded
# source: 003.15
# The chart's intent, written as a current Chaos Mesh Schedule. A member cannot recover within the minute
# between two kills, so the kills accumulate.
apiVersion: chaos-mesh.org/v1alpha1
kind: Schedule
metadata:
  name: pod-shutdown-every-minute
  namespace: eql-cnpg-cluster-projvol
spec:
  schedule: "@every 1m"
  type: PodChaos
  concurrencyPolicy: Forbid
  historyLimit: 5
  podChaos:
    action: pod-kill
    mode: one
    selector:
      namespaces:
        - eql-cnpg-cluster-projvol
      labelSelectors:
        app: eql-storage-postgresql-cluster
