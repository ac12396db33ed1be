# expect: Leave Complete
# Backups are already fully configured. firebreak changes nothing that the user wrote.
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBCluster
metadata:
  name: archive
  namespace: databases
spec:
  crVersion: 1.19.0
  pxc:
    size: 3
    image: percona/percona-xtradb-cluster:8.4.7-7.1
  backup:
    image: percona/percona-xtrabackup:8.4.0-5.1
    allowParallel: false
    storages:
      own:
        type: s3
        s3: {bucket: archive, region: eu-west-1, credentialsSecret: archive-keys}
    schedule:
      - name: hourly
        schedule: 0 * * * *
        storageName: own
        retention: {type: count, count: 48, deleteFromStorage: true}
    pitr: {enabled: true, storageName: own, timeBetweenUploads: 60}
