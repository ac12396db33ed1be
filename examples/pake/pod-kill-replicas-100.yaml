# expect: Deny BudgetExceeded
# source: 002.6, 002.7, 002.24
# Kills both replicas at once. The primary is not hit, but the
# replicas' PDB requires one of them to stay available.
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata:
  name: pod-kill-replicas-100
  namespace: chaos-testing
spec:
  action: pod-kill
  mode: fixed-percent
  value: "100"
  selector:
    namespaces:
      - database
    labelSelectors:
      app.kubernetes.io/instance: pake-postgresql
      app.kubernetes.io/component: read
  gracePeriod: 30
