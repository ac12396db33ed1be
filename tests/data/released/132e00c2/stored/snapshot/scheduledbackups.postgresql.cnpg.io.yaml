# recorded at 2027-01-04T21:49:29Z by firebreak 0.6.0: use `--now 2027-01-04T21:49:29Z` to judge as of that time
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  creationTimestamp: "2027-01-04T21:41:31Z"
  generation: 1
  name: nightly
  namespace: billing
  resourceVersion: "572"
  uid: 35f10998-6ca6-44c8-b50b-f0de9537dc1b
spec:
  cluster:
    name: invoices
  schedule: 0 0 2 * * *
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  annotations:
    firebreak.dev/written: "{\"backupOwnerReference\":\"cluster\",\"cluster\":{\"name\":\"words\"},\"immediate\":true,\"method\":\"plugin\",\"pluginConfiguration\":{\"name\":\"barman-cloud.cloudnative-pg.io\"},\"schedule\":\"0 0 2 * * *\"}"
  creationTimestamp: "2027-01-04T21:48:40Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: firebreak
  name: words-fb-daily
  namespace: search
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    blockOwnerDeletion: false
    controller: false
    kind: Cluster
    name: words
    uid: 67451709-7ca6-4fda-a860-06475bebcf08
  resourceVersion: "1614"
  uid: bd9a8850-99c1-440e-9681-0e2b1b53f66a
spec:
  backupOwnerReference: cluster
  cluster:
    name: words
  immediate: true
  method: plugin
  pluginConfiguration:
    name: barman-cloud.cloudnative-pg.io
  schedule: 0 0 2 * * *
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  creationTimestamp: "2027-01-04T21:41:29Z"
  generation: 1
  name: nightly
  namespace: shop
  resourceVersion: "546"
  uid: 0431ba50-0764-4b64-a369-19a9519be24d
spec:
  cluster:
    name: orders
  schedule: 0 0 2 * * *
