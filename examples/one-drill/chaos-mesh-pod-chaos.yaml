# expect: Deny PrimaryAtRisk
# source: 002.7
# The drill as a Chaos Mesh PodChaos.
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata:
  name: one-drill
  namespace: chaos-testing
spec:
  action: pod-kill
  mode: one
  selector:
    pods:
      database: [pake-postgresql-primary-0]
  gracePeriod: 30
