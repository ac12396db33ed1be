# expect: Allow
# source: 002.6
# Kills one of three pods, selected by the API's own label. Two remain, and the PDB allows one disruption.
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata:
  name: api-pod-kill
  namespace: chaos-testing
spec:
  action: pod-kill
  mode: one
  selector:
    namespaces:
      - pake-api
    labelSelectors:
      app: pake-api
  gracePeriod: 30
