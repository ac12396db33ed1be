# No chaos may reach these namespaces.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: percona-protected}
spec:
  protects: {namespaces: [kube-system, firebreak, litmus, minio]}
  drains: {judgeAs: Maintenance}
  limits:
    protected: true
---
# One short fault at a time, within the PodDisruptionBudgets.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: percona}
spec:
  protects: {namespaces: [percona]}
  drains: {judgeAs: Maintenance}
  limits:
    maxConcurrent: 1
    maxDuration: 10m
    respectBudgets: true
---
# Two of the three members stay up, and no fault overlaps a backup.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: percona-database}
spec:
  protects: {namespaces: [percona], databases: [PerconaXtraDBCluster]}
  drains: {judgeAs: Maintenance}
  limits:
    minHealthy: 2
    database: {primary: Never, primaryInRuns: WithHealthyStandby, quorum: Keep, state: Healthy}
  windows:
    blackouts: [{name: backups, fromDatabaseBackups: true}]
