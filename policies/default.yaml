# Baseline policy, suitable for any cluster without further configuration. Documented and tested in default.md.
---
# Cluster system components, firebreak, the chaos tools, and the infrastructure that databases depend on.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  name: default-system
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
# All pods.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  name: default
  annotations:
    argocd.argoproj.io/sync-wave: "-1"
spec:
  drains: {judgeAs: Maintenance}
  teams: {isolate: true, requireConsent: true}
  limits:
    minHealthy: 1
    maxSharePercent: 50
    respectBudgets: true
    maxDuration: 1h
    maxDurations: {NetworkPartition: 10m}
    intensity: {cpuPercent: 95}
---
# Every database, whichever operator runs it.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  name: default-databases
  annotations:
    argocd.argoproj.io/sync-wave: "-1"
spec:
  drains: {judgeAs: Maintenance}
  onBreach: Abort
  protects:
    databases: ["*"]
  limits:
    maxConcurrent: 1
    database:
      primary: Never
      quorum: Keep
      writeStalls: Deny
      maxUnits: 1
      state: Healthy
