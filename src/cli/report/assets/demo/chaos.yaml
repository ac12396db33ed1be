# Live chaos on a database, and the storefront that history.yaml slows down, for `firebreak demo --ui` only.
apiVersion: chaos-mesh.org/v1alpha1
kind: StressChaos
metadata:
  name: accounts-cpu-pressure
  namespace: accounts
  creationTimestamp: '2026-11-21T09:56:00Z'
  managedFields: [{manager: argocd-controller, fieldsV1: {'f:spec': {}}}]
spec: {mode: one, selector: {pods: {accounts: [accounts-db-2]}}, stressors: {cpu: {workers: 1, load: 80}}, duration: 10m}
status:
  experiment:
    desiredPhase: Run
    containerRecords: [{id: accounts/accounts-db-2/postgres, phase: Injected, selectorKey: .}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: storefront}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: storefront, namespace: storefront}, spec: {replicas: 4}}
---
apiVersion: v1
kind: Pod
metadata: {name: storefront-1, namespace: storefront, labels: {app: storefront}, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: storefront, controller: true}]}
spec: {nodeName: worker-1}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: storefront-2, namespace: storefront, labels: {app: storefront}, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: storefront, controller: true}]}
spec: {nodeName: worker-2}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: storefront-3, namespace: storefront, labels: {app: storefront}, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: storefront, controller: true}]}
spec: {nodeName: worker-3}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: storefront-4, namespace: storefront, labels: {app: storefront}, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: storefront, controller: true}]}
spec: {nodeName: worker-4}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
