# expect: Deny PrimaryAtRisk
# source: 002.7
# The drill as a Chaos Mesh Schedule that runs on 1 January.
apiVersion: chaos-mesh.org/v1alpha1
kind: Schedule
metadata:
  name: one-drill
  namespace: chaos-testing
spec:
  schedule: "0 3 1 1 *"
  concurrencyPolicy: Forbid
  historyLimit: 1
  type: PodChaos
  podChaos:
    action: pod-kill
    mode: one
    selector:
      pods:
        database: [pake-postgresql-primary-0]
    gracePeriod: 30
