# recorded at 2027-01-04T21:49:29Z by firebreak 0.6.0: use `--now 2027-01-04T21:49:29Z` to judge as of that time
---
apiVersion: firebreak.dev/v1alpha1
kind: EmergencyStop
metadata:
  annotations:
    firebreak.dev/author: database-owner
    firebreak.dev/created-by: database-owner
  creationTimestamp: "2027-01-04T21:46:00Z"
  generation: 1
  name: stop-database-billing-invoices
  resourceVersion: "1282"
  uid: 63311d44-32c6-4efd-b611-ed59fdc2ac5c
spec:
  reason: migration
  scope:
    database:
      kind: Cluster
      name: invoices
      namespace: billing
status:
  complete: true
  since: "2027-01-04T21:46:00Z"
  stopped: 0
  stopping: 0
