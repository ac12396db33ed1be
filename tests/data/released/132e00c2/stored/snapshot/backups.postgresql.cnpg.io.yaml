# recorded at 2027-01-04T21:49:29Z by firebreak 0.6.0: use `--now 2027-01-04T21:49:29Z` to judge as of that time
---
apiVersion: postgresql.cnpg.io/v1
kind: Backup
metadata:
  creationTimestamp: "2027-01-04T21:41:31Z"
  generation: 1
  name: nightly
  namespace: billing
  resourceVersion: "574"
  uid: 491d5b03-bec9-4f6f-ad36-bab42a46df52
spec:
  cluster:
    name: invoices
status:
  backupId: 20270104T214500
  method: barmanObjectStore
  phase: completed
  startedAt: "2027-01-04T21:41:32Z"
  stoppedAt: "2027-01-04T21:41:32Z"
---
apiVersion: postgresql.cnpg.io/v1
kind: Backup
metadata:
  creationTimestamp: "2027-01-04T21:41:29Z"
  generation: 1
  name: nightly
  namespace: shop
  resourceVersion: "548"
  uid: 65f6fa9d-5675-4f09-a07c-94ba8096217b
spec:
  cluster:
    name: orders
status:
  backupId: 20270104T214500
  method: barmanObjectStore
  phase: completed
  startedAt: "2027-01-04T21:41:30Z"
  stoppedAt: "2027-01-04T21:41:30Z"
