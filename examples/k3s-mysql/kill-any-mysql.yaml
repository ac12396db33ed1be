# expect: Deny PrimaryAtRisk
# source: 004.2, 004.4
# Kills one random pod of the Helm release. The primary also has the chart's release label.
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata:
  name: kill-any-mysql
  namespace: chaos-testing
spec:
  action: pod-kill
  mode: one
  selector:
    namespaces:
      - default
    labelSelectors:
      app.kubernetes.io/instance: mysql
      app.kubernetes.io/name: mysql
  gracePeriod: 30
