# expect: Deny PrimaryAtRisk
# source: 002.7
# Kills one random database pod.
# The selector also matches the primary, which must never be killed.
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata:
  name: pod-kill-database-one
  namespace: chaos-testing
spec:
  action: pod-kill
  mode: one
  selector:
    namespaces:
      - database
    labelSelectors:
      app.kubernetes.io/instance: pake-postgresql
  gracePeriod: 30
