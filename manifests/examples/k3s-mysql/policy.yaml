# No chaos may reach these namespaces.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: mysql-protected}
spec:
  edition: 2027
  protects: {namespaces: [kube-system, firebreak]}
  limits:
    protected: true
---
# One member at a time, and not during a backup. Nothing can take over from the primary, so hitting that needs an Exemption.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: mysql}
spec:
  edition: 2027
  protects: {namespaces: [default], databases: [StatefulSet]}
  limits:
    minHealthy: 1
    maxConcurrent: 1
    maxDuration: 10m
  windows:
    blackouts: [{name: backups, fromDatabaseBackups: true}]
