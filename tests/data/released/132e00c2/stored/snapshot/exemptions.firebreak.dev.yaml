# recorded at 2027-01-04T21:49:29Z by firebreak 0.6.0: use `--now 2027-01-04T21:49:29Z` to judge as of that time
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata:
  annotations:
    firebreak.dev/author: database-owner
  creationTimestamp: "2027-01-04T21:45:21Z"
  generation: 1
  name: failover-drill
  resourceVersion: "1170"
  uid: 58cdedde-dfdc-455c-95e1-434baee017d2
spec:
  approvedBy: second-person
  from: "2027-01-10T09:00:00Z"
  objects:
    namespaces:
    - billing
  only:
    experiment: failover
  permits:
  - PrimaryAtRisk
  - database.writeStalls
  policies:
  - billing
  primary: Allowed
  reason: quarterly failover
  until: "2027-01-10T12:00:00Z"
status:
  state: Pending
  warnings:
  - "Exemption failover-drill lifts nothing under policy billing yet: a user other than its author must run `firebreak approve --exemption failover-drill`"
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata:
  annotations:
    firebreak.dev/author: database-owner
  creationTimestamp: "2027-01-04T21:45:21Z"
  generation: 1
  name: long-failure-20270104-214435
  resourceVersion: "1259"
  uid: c92471f9-8a65-4c29-9d4f-79906fdfb9d8
spec:
  approvedBy: second-person
  from: "2027-01-04T21:44:35Z"
  objects:
    kinds:
    - PodChaos
    names:
    - long-failure
    namespaces:
    - votes
  only:
    actions:
    - PodFailure
    targets:
    - StatefulSet/votes/etcd
  permits:
  - DurationExceeded
  policies:
  - baseline
  reason: game day
  until: "2027-01-05T03:44:35Z"
status:
  lastUsed: "2027-01-04T21:45:55.357755915Z"
  state: Active
  uses: 1
  warnings:
  - "Exemption long-failure-20270104-214435 lifts nothing yet for the pods that policy billing protects: a user other than its author must run `firebreak approve --exemption long-failure-20270104-214435`"
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata:
  annotations:
    firebreak.dev/approver: second-person
    firebreak.dev/author: database-owner
  creationTimestamp: "2027-01-04T21:45:18Z"
  generateName: override-
  generation: 2
  name: override-8fz6v
  resourceVersion: "1166"
  uid: f5455888-ad8a-4735-83f9-e1cec1bf837d
spec:
  approvedBy: second-person
  from: "2027-01-04T21:40:18Z"
  objects:
    namespaces:
    - billing
  override:
    data: true
    database: invoices
  permits:
  - Override
  policies:
  - "*"
  reason: incident 42
  until: "2027-01-04T23:45:18Z"
status:
  state: Active
