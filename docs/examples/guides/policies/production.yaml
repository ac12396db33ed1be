apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  name: production
spec:
  protects:
    databases: [postgresql]
  limits:
    minHealthy: 2
    maxDuration: 10m
    database:
      primary: WithHealthyStandby
      backup: {maxAge: 26h}
