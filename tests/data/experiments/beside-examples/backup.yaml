# A backup of MySQL that runs.
---
apiVersion: batch/v1
kind: Job
metadata:
  name: mysql-backup-scheduled-29384640
  namespace: default
  ownerReferences: [{apiVersion: batch/v1, kind: CronJob, name: mysql-backup-scheduled, controller: true}]
spec:
  backoffLimit: 6
  parallelism: 1
  completions: 1
  template:
    metadata:
      labels: {job-name: mysql-backup-scheduled-29384640}
    spec:
      restartPolicy: OnFailure
      containers: [{name: backup, image: "bitnamilegacy/mysql:8.4.5"}]
status: {active: 1, startTime: "2026-11-21T09:58:00Z"}
---
apiVersion: v1
kind: Pod
metadata:
  name: mysql-backup-scheduled-29384640-6m2zt
  namespace: default
  labels: {job-name: mysql-backup-scheduled-29384640}
  ownerReferences: [{apiVersion: batch/v1, kind: Job, name: mysql-backup-scheduled-29384640, controller: true}]
spec:
  nodeName: k3s-worker1
  serviceAccountName: default
  containers: [{name: backup, image: "bitnamilegacy/mysql:8.4.5"}]
status:
  phase: Running
  podIP: 10.0.9.9
  conditions: [{type: Ready, status: "True"}]
