# Staging policy: failovers are allowed, and percentage limits only warn. Documented and tested in staging.md.
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  name: staging-system
  annotations:
    argocd.argoproj.io/sync-wave: "-1"
spec:
  drains: {judgeAs: Maintenance}
  protects:
    namespaces:
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: In
          values: [kube-system, kube-public, kube-node-lease, firebreak, chaos-mesh, litmus, rook-ceph, cert-manager]
  limits:
    protected: true
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  name: staging
  annotations:
    argocd.argoproj.io/sync-wave: "-1"
spec:
  drains: {judgeAs: Maintenance}
  protects:
    namespaces:
      matchExpressions:
        - {key: environment, operator: In, values: [staging, test, development]}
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
  drains: {judgeAs: Maintenance}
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
  drains: {judgeAs: Maintenance}
  protects:
    namespaces:
      matchExpressions:
        - {key: environment, operator: In, values: [staging, test, development]}
    databases: ["*"]
  limits:
    maxConcurrent: 1
    database:
      primary: WithHealthyStandby
      minStandbys: 1
      quorum: Keep
