# recorded at 2027-01-04T21:49:29Z by firebreak 0.6.0: use `--now 2027-01-04T21:49:29Z` to judge as of that time
---
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata:
  creationTimestamp: "2027-01-04T21:46:49Z"
  generation: 1
  name: store
  namespace: search
  resourceVersion: "1345"
  uid: 517e992c-e6e4-4199-9014-3299770627c4
spec:
  configuration:
    destinationPath: s3://backups/search
    endpointURL: http://127.0.0.1:41293
    s3Credentials:
      accessKeyId:
        key: AWS_ACCESS_KEY_ID
        name: backup-credentials
      secretAccessKey:
        key: AWS_SECRET_ACCESS_KEY
        name: backup-credentials
---
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata:
  creationTimestamp: "2027-01-04T21:45:21Z"
  generation: 1
  name: store
  namespace: staging
  resourceVersion: "1172"
  uid: 9b606f83-3a3b-44f3-b20a-fd7796eb6e3c
spec:
  configuration:
    destinationPath: s3://backups/staging
    endpointCA:
      key: ca.crt
      name: backup-credentials
    endpointURL: https://s3.example.com
    s3Credentials:
      accessKeyId:
        key: AWS_ACCESS_KEY_ID
        name: backup-credentials
      secretAccessKey:
        key: AWS_SECRET_ACCESS_KEY
        name: backup-credentials
