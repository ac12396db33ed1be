# Deletes one pod and expects the shop to recover within a minute. `firebreak run` starts it.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: one-pod-dies, namespace: shop}
spec:
  hypothesis: the shop recovers within a minute after one of its pods is deleted
  workload: {kind: Deployment, name: web}
  native: {podDelete: {count: 1}}
  preflight: {stableFor: 10s}
  recovery: {deadline: 1m, stableFor: 10s, poll: 2s}
