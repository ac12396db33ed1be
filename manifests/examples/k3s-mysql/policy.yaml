# No chaos may reach these namespaces.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: mysql-protected}
spec:
  protects: {namespaces: [kube-system, firebreak]}
  drains: {judgeAs: Maintenance}
  limits:
    protected: true
---
# One member at a time, and not during a backup.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: mysql}
spec:
  protects: {namespaces: [default], databases: [StatefulSet]}
  drains: {judgeAs: Maintenance}
  limits:
    minHealthy: 1
    maxConcurrent: 1
    maxDuration: 10m
  windows:
    blackouts: [{name: backups, fromDatabaseBackups: true}]
---
# Only a sanctioned run may hit the primary. `primaryInRuns` requires a standby that can take over, and this database has none, so
# the policy leaves out firebreak's own ServiceAccount instead.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: mysql-primary}
spec:
  protects: {namespaces: [default], databases: [StatefulSet]}
  drains: {judgeAs: Maintenance}
  limits:
    database: {primary: Never, state: Healthy}
  matchConditions:
    - name: not-a-run
      expression: request.userInfo.username != 'system:serviceaccount:firebreak:firebreak'
