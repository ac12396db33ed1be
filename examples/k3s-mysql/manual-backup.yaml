# expect: Allow
# source: 004.6
# A manual backup, created from a CronJob that never runs on its own. It is not chaos, so firebreak
# allows it.
apiVersion: batch/v1
kind: Job
metadata:
  name: manual-backup-1795255200
  namespace: default
  annotations:
    cronjob.kubernetes.io/instantiate: manual
  labels:
    app.kubernetes.io/component: backup
    app.kubernetes.io/instance: mysql
  ownerReferences: [{apiVersion: batch/v1, kind: CronJob, name: mysql-backup-manual, controller: true}]
spec:
  template:
    spec:
      restartPolicy: OnFailure
      containers:
        - {name: backup, image: "bitnamilegacy/mysql:8.4.5"}
