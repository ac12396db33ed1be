# recorded at 2027-01-04T21:49:29Z by firebreak 0.6.0: use `--now 2027-01-04T21:49:29Z` to judge as of that time
---
apiVersion: firebreak.dev/v1alpha1
kind: RestoreTest
metadata:
  annotations:
    firebreak.dev/deletion: "{\"backup\":{\"location\":\"s3://backups/shop/orders\",\"manifests\":[\"{\\\"apiVersion\\\":\\\"postgresql.cnpg.io/v1\\\",\\\"kind\\\":\\\"Cluster\\\",\\\"metadata\\\":{\\\"annotations\\\":{},\\\"name\\\":\\\"orders\\\",\\\"namespace\\\":\\\"shop\\\"},\\\"spec\\\":{\\\"backup\\\":{\\\"barmanObjectStore\\\":{\\\"destinationPath\\\":\\\"s3://backups/shop\\\",\\\"s3Credentials\\\":{\\\"accessKeyId\\\":{\\\"key\\\":\\\"key\\\",\\\"name\\\":\\\"s3\\\"},\\\"secretAccessKey\\\":{\\\"key\\\":\\\"key\\\",\\\"name\\\":\\\"s3\\\"}},\\\"serverName\\\":\\\"orders-after-0ed7cbc1\\\"}},\\\"bootstrap\\\":{\\\"recovery\\\":{\\\"source\\\":\\\"origin\\\"}},\\\"externalClusters\\\":[{\\\"barmanObjectStore\\\":{\\\"destinationPath\\\":\\\"s3://backups/shop\\\",\\\"s3Credentials\\\":{\\\"accessKeyId\\\":{\\\"key\\\":\\\"key\\\",\\\"name\\\":\\\"s3\\\"},\\\"secretAccessKey\\\":{\\\"key\\\":\\\"key\\\",\\\"name\\\":\\\"s3\\\"}},\\\"serverName\\\":\\\"orders\\\"},\\\"name\\\":\\\"origin\\\"}],\\\"imageName\\\":\\\"ghcr.io/cloudnative-pg/postgresql:17.2\\\",\\\"instances\\\":2,\\\"storage\\\":{\\\"size\\\":\\\"1Gi\\\"}}}\"],\"method\":\"create a Cluster whose `spec.bootstrap.recovery` names an entry of `spec.externalClusters` with this store and serverName\",\"secrets\":[\"s3\"],\"time\":\"2027-01-04T21:41:30Z\"},\"dataKept\":true,\"effect\":\"left its data in retained volumes\",\"kind\":\"Cluster\",\"name\":\"orders\",\"namespace\":\"shop\",\"request\":\"\",\"time\":\"2027-01-04T21:44:03.12088377Z\",\"uid\":\"0ed7cbc1-8054-4314-b764-25284e4df65b\",\"user\":\"\"}"
  creationTimestamp: "2027-01-04T21:44:03Z"
  generation: 1
  name: deleted-0ed7cbc1-8054-4314-b764-25284e4df65b
  namespace: shop
  ownerReferences:
  - apiVersion: firebreak.dev/v1alpha1
    kind: HistoryPage
    name: database-0ed7cbc1-8054-4314-b764-25284e4df65b
    uid: b763d749-dd27-4dbc-9477-db4bf65c0f6e
  resourceVersion: "1009"
  uid: 2333dd4d-3c14-4ed1-9d93-639dad654225
spec:
  database:
    name: orders
    uid: 0ed7cbc1-8054-4314-b764-25284e4df65b
---
apiVersion: firebreak.dev/v1alpha1
kind: RestoreTest
metadata:
  annotations:
    firebreak.dev/deletion: "{\"effect\":\"destroyed its data, unless its claims are left\",\"kind\":\"Cluster\",\"name\":\"reports\",\"namespace\":\"staging\",\"request\":\"\",\"time\":\"2027-01-04T21:42:48.459232736Z\",\"uid\":\"262436d3-e7ac-45ca-8047-ea4073ccc15e\",\"user\":\"\"}"
  creationTimestamp: "2027-01-04T21:42:48Z"
  generation: 1
  name: deleted-262436d3-e7ac-45ca-8047-ea4073ccc15e
  namespace: staging
  ownerReferences:
  - apiVersion: firebreak.dev/v1alpha1
    kind: HistoryPage
    name: database-262436d3-e7ac-45ca-8047-ea4073ccc15e
    uid: 9a885dd6-ba5b-4aaf-a350-02219d334efe
  resourceVersion: "840"
  uid: ba0530bc-88f1-40d6-9173-d77b32c2577f
spec:
  database:
    name: reports
    uid: 262436d3-e7ac-45ca-8047-ea4073ccc15e
---
apiVersion: firebreak.dev/v1alpha1
kind: RestoreTest
metadata:
  annotations:
    firebreak.dev/data-unchecked: "true"
  creationTimestamp: "2027-01-04T21:42:18Z"
  generation: 1
  name: 5948bf35-2c11-4454-b0a7-6b9f6fbe1451
  namespace: votes
  ownerReferences:
  - apiVersion: apps/v1
    kind: StatefulSet
    name: etcd
    uid: 5948bf35-2c11-4454-b0a7-6b9f6fbe1451
  resourceVersion: "767"
  uid: 8fc95d47-6f83-4915-8f60-d6b489d2f955
spec:
  database:
    name: etcd
    uid: 5948bf35-2c11-4454-b0a7-6b9f6fbe1451
  restoreSeconds: 6
  restoredAt: "2027-01-04T21:42:16.671741274Z"
  run: restore-1799098931
