# The basic drill: delete one database pod and watch the recovery. It targets a non-writer member of the example
# Percona cluster. `make playground` applies it and prints how to run it.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: pxc-pod-delete
  namespace: experiments
spec:
  hypothesis: After a non-writer member is deleted, the other two keep serving, and all three are ready within two minutes.
  database: {kind: PerconaXtraDBCluster, name: cluster1, namespace: percona}
  targets: Replicas
  native:
    podDelete: {count: 1}
  # Short durations for interactive use. Omit them in a real cluster.
  preflight: {stableFor: 5s}
  recovery: {deadline: 120s, stableFor: 5s, poll: 2s}
