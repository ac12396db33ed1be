# expect: Deny PrimaryAtRisk, BudgetExceeded
# source: 003.14, 003.15, 003.16
# The chart as Helm renders it. It is meant for the primary, but every member has the selected label, so Chaos
# Mesh draws one of the three at random, possibly the primary. It would run only once: Chaos Mesh drops
# `scheduler`, and a kill has no duration.
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata:
  name: cpng-cluster-pod-shutdown-scaled-down-pod-shutdown
  namespace: eql-cnpg-cluster-projvol
  labels:
    app.kubernetes.io/managed-by: Helm
spec:
  action: pod-kill
  mode: one
  duration: 30s
  selector:
    namespaces:
      - eql-cnpg-cluster-projvol
    labelSelectors:
      app: eql-storage-postgresql-cluster
  scheduler:
    cron: "@every 1m"
