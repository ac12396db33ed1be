# Objects that the example databases depend on: their namespace, the ObjectStore that CloudNativePG writes to,
# and the Service that shows that its plugin is installed.
apiVersion: v1
kind: Namespace
metadata:
  name: databases
---
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata:
  name: object-storage
  namespace: databases
spec:
  retentionPolicy: 30d
  configuration:
    destinationPath: s3://database-backups/databases/
    s3Credentials:
      accessKeyId: {name: database-backup-credentials, key: AWS_ACCESS_KEY_ID}
      secretAccessKey: {name: database-backup-credentials, key: AWS_SECRET_ACCESS_KEY}
---
apiVersion: v1
kind: Service
metadata:
  name: barman-cloud
  namespace: cnpg-system
  labels:
    cnpg.io/pluginName: barman-cloud.cloudnative-pg.io
spec:
  ports:
    - port: 9090
