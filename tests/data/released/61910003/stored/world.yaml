apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: orders
  namespace: shop
  labels: {tier: gold}
  annotations:
    firebreak.dev/database: postgresql
    firebreak.dev/role-label: role=primary
    firebreak.dev/accept-risk.NoBudget: 2027-06-30 nodes are drained by hand
spec:
  replicas: 3
  selector: {matchLabels: {app: orders}}
  template:
    metadata: {labels: {app: orders}}
    spec: {containers: [{name: postgres, image: "postgres:17"}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: orders-0
  namespace: shop
  labels: {app: orders, role: primary}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: orders, controller: true}]
spec: {nodeName: node-0, containers: [{name: postgres, image: "postgres:17"}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: orders-1
  namespace: shop
  labels: {app: orders, role: replica}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: orders, controller: true}]
spec: {nodeName: node-1, containers: [{name: postgres, image: "postgres:17"}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: orders-2
  namespace: shop
  labels: {app: orders, role: replica}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: orders, controller: true}]
spec: {nodeName: node-2, containers: [{name: postgres, image: "postgres:17"}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: databases}
spec: {limits: {database: {primary: Never}}}
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata:
  name: failover
  annotations: {firebreak.dev/author: example-author, firebreak.dev/approver: example-approver}
spec:
  reason: Failover drill
  approvedBy: the database team
  policies: [databases]
  permits: [PrimaryAtRisk]
  primary: Allowed
  objects: {namespaces: [shop]}
  from: "2026-12-20T00:00:00Z"
  until: "2027-01-05T00:00:00Z"
