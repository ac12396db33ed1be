# Replaces policy.yaml. Stress on the only node hits every member, so this limits its intensity instead of its share.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: databases}
spec:
  protects:
    databases: ["*"]
  limits:
    intensity: {cpuPercent: 50}
