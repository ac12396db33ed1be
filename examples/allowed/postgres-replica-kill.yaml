# expect: Allow
# source: 001.4, 003.10
# Kills one of two standbys, with a grace period. The primary is not a candidate, and the other standby
# acknowledges commits.
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata:
  name: postgres-replica-kill
  namespace: chaos-testing
spec:
  action: pod-kill
  mode: one
  selector:
    namespaces:
      - databases
    labelSelectors:
      cnpg.io/cluster: pg-eu
      cnpg.io/instanceRole: replica
  gracePeriod: 30
