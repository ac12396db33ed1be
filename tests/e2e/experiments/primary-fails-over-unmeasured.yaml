apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: primary-fails-over-unmeasured, namespace: shop}
spec:
  hypothesis: a standby takes over from a deleted primary
  database: {kind: StatefulSet, name: pg}
  targets: Primary
  native:
    podDelete: {count: 1}
  minimumInterval: 1s
  preflight: {stableFor: 3s}
  recovery: {deadline: 2m, stableFor: 3s, poll: 1s}
