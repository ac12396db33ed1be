# It targets the backup Job that is running when the experiment is printed.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: m12-backup-pod-kill
  namespace: default
  labels:
    firebreak.dev/library: M12
    firebreak.dev/engine: MySQL
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: Backups
    firebreak.dev/needs: BackupJob
    firebreak.dev/databases: mysql
    firebreak.dev/accepts: MinHealthyBreached, MaxShareExceeded, BudgetExceeded
spec:
  hypothesis: After the pod of a running backup is killed, its Job completes within fifteen minutes.
  workload: {kind: Job, name: mysql-backup-29384640}
  targets: Any
  native:
    podDelete:
      count: 1
      grace: 1s
  suspend: true
  preflight: {stableFor: 5s}
  safety:
    minHealthy: 0
  recovery:
    deadline: 900s
