# Set the name of the running backup Job. Backup blackouts must allow this experiment, because the backup is its target.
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
spec:
  hypothesis: After the pod of a running backup is killed, its Job starts another pod that succeeds within fifteen minutes, and no partial backup file is published.
  workload: {kind: Job, name: mysql-backup-29384640}
  targets: Any
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: PodChaos
    spec:
      action: pod-kill
      mode: one
      selector:
        namespaces: [default]
        labelSelectors:
          job-name: mysql-backup-29384640
  suspend: true
  safety:
    minHealthy: 0
  recovery:
    deadline: 900s
