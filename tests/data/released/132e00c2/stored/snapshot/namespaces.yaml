# recorded at 2027-01-04T21:49:29Z by firebreak 0.6.0: use `--now 2027-01-04T21:49:29Z` to judge as of that time
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: "2027-01-04T21:41:28Z"
  labels:
    firebreak.dev/runs: enabled
    kubernetes.io/metadata.name: billing
    team: billing
  name: billing
  resourceVersion: "512"
  uid: 132cccbe-6398-49ff-86a6-9318d58c7657
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: "2027-01-04T21:39:38Z"
  labels:
    kubernetes.io/metadata.name: default
  name: default
  resourceVersion: "21"
  uid: c2530e2f-b0b9-441b-8b65-9973dcc76f72
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  creationTimestamp: "2027-01-04T21:39:43Z"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
    kubernetes.io/metadata.name: firebreak
    pod-security.kubernetes.io/audit: restricted
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/enforce-version: latest
    pod-security.kubernetes.io/warn: restricted
  name: firebreak
  resourceVersion: "243"
  uid: f93d2bbf-522c-4ebc-a4e0-ac9dfce97a38
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: "2027-01-04T21:39:38Z"
  labels:
    kubernetes.io/metadata.name: kube-node-lease
  name: kube-node-lease
  resourceVersion: "27"
  uid: 9b8f742a-80ae-483e-93cd-9e0cc7491ece
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: "2027-01-04T21:39:38Z"
  labels:
    kubernetes.io/metadata.name: kube-public
  name: kube-public
  resourceVersion: "11"
  uid: 63b3889e-95e9-40dd-bd17-0273b1223a79
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: "2027-01-04T21:39:38Z"
  labels:
    kubernetes.io/metadata.name: kube-system
  name: kube-system
  resourceVersion: "7"
  uid: ba8815ca-7d4f-4a44-8d7d-3b06983041c2
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: "2027-01-04T21:46:49Z"
  labels:
    kubernetes.io/metadata.name: search
    team: search
  name: search
  resourceVersion: "1341"
  uid: 337a5f4f-2a6f-4d30-acc8-2e2ddde7b9e8
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: "2027-01-04T21:41:28Z"
  labels:
    firebreak.dev/runs: enabled
    kubernetes.io/metadata.name: shop
    team: shop
  name: shop
  resourceVersion: "508"
  uid: ac48b404-bc20-4eda-8f11-910473b3f7a0
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: "2027-01-04T21:41:28Z"
  labels:
    firebreak.dev/runs: enabled
    kubernetes.io/metadata.name: staging
    team: staging
  name: staging
  resourceVersion: "518"
  uid: fbccddf0-2bb8-47aa-913f-72118f0c7b88
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: "2027-01-04T21:41:28Z"
  labels:
    firebreak.dev/runs: enabled
    kubernetes.io/metadata.name: votes
    team: votes
  name: votes
  resourceVersion: "515"
  uid: 6d8e9ab1-6979-46ce-a4b6-7d88877d85c5
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
