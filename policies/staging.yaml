# Staging policy: failovers are allowed, and percentage limits only warn. Documented and tested in staging.md.
---
# Replaces the built-in policy, which would deny a failover in staging too.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  name: baseline
  annotations:
    argocd.argoproj.io/sync-wave: "-1"
    firebreak.dev/relaxed-because: the policy staging guards those environments
spec:
  edition: 2027
  protects:
    namespaces:
      matchExpressions:
        - {key: environment, operator: NotIn, values: [staging, test, development]}
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  name: staging
  annotations:
    argocd.argoproj.io/sync-wave: "-1"
spec:
  protects:
    namespaces:
      matchExpressions:
        - {key: environment, operator: In, values: [staging, test, development]}
  teams: {isolate: true, requireConsent: true}
  limits:
    maxDuration: 4h
    maxDurations: {NetworkPartition: 30m}
---
# Warns about, but allows, what would be denied in production.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  name: staging-advice
  annotations:
    argocd.argoproj.io/sync-wave: "-1"
spec:
  enforcement: Warn
  protects:
    namespaces:
      matchExpressions:
        - {key: environment, operator: In, values: [staging, test, development]}
  limits:
    minHealthy: 1
    maxSharePercent: 50
    respectBudgets: true
    intensity: {cpuPercent: 95}
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  name: staging-databases
  annotations:
    argocd.argoproj.io/sync-wave: "-1"
spec:
  protects:
    namespaces:
      matchExpressions:
        - {key: environment, operator: In, values: [staging, test, development]}
    databases: ["*"]
  updates: {}
  deletions: {}
  limits:
    maxConcurrent: 1
    database:
      primary: WithHealthyStandby
      minStandbys: 1
      quorum: Keep
