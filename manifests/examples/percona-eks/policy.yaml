# The built-in policy has stricter limits than this stack's, so this replaces it with one that leaves the stack out.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  name: baseline
  annotations: {firebreak.dev/relaxed-because: the stack has policies of its own}
spec:
  edition: 2027
  protects:
    namespaces:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: NotIn, values: [percona]}
---
# No chaos may reach these namespaces.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: percona-protected}
spec:
  edition: 2027
  protects: {namespaces: [kube-system, firebreak, litmus, minio]}
  limits:
    protected: true
---
# One short fault at a time, within the PodDisruptionBudgets. The operator's only pod may be deleted.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: percona}
spec:
  edition: 2027
  protects: {namespaces: [percona]}
  limits:
    maxConcurrent: 1
    maxDuration: 10m
    respectBudgets: true
    minHealthy: 0
    maxSharePercent: 100
---
# Two of the three members stay up, and no fault overlaps a backup.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: percona-database}
spec:
  edition: 2027
  protects: {namespaces: [percona], databases: [PerconaXtraDBCluster]}
  limits:
    minHealthy: 2
    database: {primary: Never, primaryInRuns: WithHealthyStandby, quorum: Keep, state: Healthy}
  windows:
    blackouts: [{name: backups, fromDatabaseBackups: true}]
