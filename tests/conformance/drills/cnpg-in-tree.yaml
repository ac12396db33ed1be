apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: source}
spec:
  instances: 1
  inheritedMetadata: {labels: {app: orders-db}}
  storage: {size: 1Gi}
  postgresql:
    enableAlterSystem: true
    shared_preload_libraries: [pg_cron]
    parameters: {cron.database_name: app, cron.use_background_workers: "on"}
  backup:
    barmanObjectStore:
      destinationPath: s3://backups/NAMESPACE
      endpointURL: http://s3.s3.svc.cluster.local:8333
      s3Credentials:
        accessKeyId: {name: s3, key: AWS_ACCESS_KEY_ID}
        secretAccessKey: {name: s3, key: AWS_SECRET_ACCESS_KEY}
      data: {compression: gzip, immediateCheckpoint: true}
      wal: {compression: gzip}
