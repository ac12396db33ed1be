# Default backups for every supported kind of database. Documented and tested in backup-defaults-all.md.
---
apiVersion: firebreak.dev/v1alpha1
kind: BackupDefaults
metadata:
  name: every-database
  annotations:
    argocd.argoproj.io/sync-wave: "-1"
spec:
  appliesTo:
    databases: ["*"]
  storage:
    name: object-storage
    s3:
      bucket: database-backups
      region: eu-central-1
      credentialsSecret: database-backup-credentials
  pointInTime: {enabled: true, interval: 60s}
  schedules:
    - {name: daily, schedule: "0 2 * * *", keep: 7}
    - {name: weekly, schedule: "0 1 * * 0", keep: 8}
  images:
    PerconaXtraDBCluster:
      "8.4": percona/percona-xtrabackup:8.4.0-5.1
      "8.0": percona/percona-xtrabackup:8.0.35-34.1
      "1.17/8.0": percona/percona-xtradb-cluster-operator:1.17.0-pxc8.0-backup-pxb8.0.35
    PerconaServerMySQL:
      "8.4": percona/percona-xtrabackup:8.4.0-6.1
    PerconaServerMongoDB:
      "1.22": percona/percona-backup-mongodb:2.12.0
  overrides:
    PerconaXtraDBCluster: {allowParallel: false}
    postgresql: {enableLogicalBackup: true}
