# Like the default policy for databases, but a primary may be hit.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: databases}
spec:
  protects:
    databases: ["*"]
  limits:
    maxConcurrent: 1
    maxSharePercent: 50
    maxDuration: 10m
    database: {primary: WithHealthyStandby, quorum: Keep, state: Healthy}
