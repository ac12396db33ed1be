apiVersion: postgres-operator.crunchydata.com/v1
kind: PostgresCluster
metadata: {name: source}
spec:
  postgresVersion: 15
  metadata: {labels: {app: orders-db}}
  config:
    parameters: {shared_preload_libraries: pg_cron, cron.database_name: source, cron.use_background_workers: "on"}
  instances:
    - {name: a, dataVolumeClaimSpec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
  backups:
    pgbackrest:
      configuration: [{secret: {name: s3, items: [{key: s3.conf, path: s3.conf}]}}]
      global: {repo1-path: /NAMESPACE, repo1-s3-uri-style: path, repo1-storage-verify-tls: "n", start-fast: "y"}
      repos:
        - {name: repo1, s3: {bucket: backups, endpoint: "s3.s3.svc.cluster.local:8443", region: us-east-1}}
