# Default backups for a database that is created without any. Documented and tested in backup-defaults.md.
---
apiVersion: firebreak.dev/v1alpha1
kind: BackupDefaults
metadata:
  name: default
  annotations:
    argocd.argoproj.io/sync-wave: "-1"
spec:
  appliesTo:
    databases: [PerconaXtraDBCluster]
  storage:
    name: minio-backup
    s3:
      bucket: percona-backups
      prefix: "{namespace}/{name}"
      region: us-east-1
      endpointUrl: http://minio.minio.svc.cluster.local:9000
      credentialsSecret: percona-backup-minio-credentials
  pointInTime: {enabled: true, interval: 60s}
  schedules:
    - {name: daily-backup, schedule: "0 2 * * *", keep: 7}
    - {name: weekly-backup, schedule: "0 1 * * 0", keep: 8}
    - {name: monthly-backup, schedule: "30 1 1 * *", keep: 12}
  images:
    PerconaXtraDBCluster:
      "8.4": percona/percona-xtrabackup:8.4.0-5.1
      "8.0": percona/percona-xtrabackup:8.0.35-34.1
      "1.17/8.0": percona/percona-xtradb-cluster-operator:1.17.0-pxc8.0-backup-pxb8.0.35
      "5.7": percona/percona-xtrabackup:2.4.29
  overrides:
    PerconaXtraDBCluster: {allowParallel: false}
