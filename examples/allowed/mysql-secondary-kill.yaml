# expect: Allow
# source: 004.2, 004.10
# Kills one named secondary. The primary is not a candidate, and the other secondary keeps serving reads.
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata:
  name: mysql-secondary-kill
  namespace: chaos-testing
spec:
  action: pod-kill
  mode: one
  selector:
    pods:
      default:
        - mysql-secondary-1
  gracePeriod: 30
