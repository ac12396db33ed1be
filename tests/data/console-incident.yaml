# Added to examples/world: a database that lacks two members, live chaos of several kinds, and two policies with the same limit.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: carts, namespace: shop}
spec:
  replicas: 3
  selector: {matchLabels: {cluster-name: carts}}
  template:
    metadata: {labels: {application: patroni, cluster-name: carts}}
    spec: {containers: [{name: postgres, image: postgres}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: carts-0
  namespace: shop
  labels: {application: patroni, cluster-name: carts, role: primary}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: carts, controller: true}]
spec: {nodeName: worker-1a, containers: [{name: postgres, image: postgres}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: firebreak.dev/v1alpha1
kind: ExperimentRun
metadata:
  name: carts-kill-1
  namespace: shop
  creationTimestamp: "2026-11-21T09:59:00Z"
  annotations: {firebreak.dev/requester: alice<img src=x onerror=alert(1)>}
spec:
  experiment: carts-kill
  frozen: {hypothesis: It recovers., database: {kind: StatefulSet, name: carts}, native: {podDelete: {}}}
status:
  phase: Verifying
  pinned: [{namespace: shop, name: carts-2, uid: gone}]
  askedAt: "2026-11-21T09:59:40Z"
  injectedAt: "2026-11-21T09:59:41Z"
---
apiVersion: chaos-mesh.org/v1alpha1
kind: Schedule
metadata:
  name: nightly
  namespace: shop
  uid: nightly
  managedFields:
    - {manager: flux<img src=x onerror=alert(1)>, fieldsV1: {"f:spec": {"f:podChaos": {}, "f:schedule": {}, "f:type": {}}}}
    - {manager: chaos-controller-manager, fieldsV1: {"f:spec": {"f:historyLimit": {}}}}
spec:
  schedule: 0 2 * * *
  type: PodChaos
  podChaos: {action: pod-failure, mode: one, duration: 10m, selector: {pods: {percona: [cluster1-pxc-2]}}}
---
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata:
  name: nightly-1
  namespace: shop
  creationTimestamp: "2026-11-21T09:58:00Z"
  labels: {managed-by: nightly}
  ownerReferences: [{apiVersion: chaos-mesh.org/v1alpha1, kind: Schedule, name: nightly, uid: nightly, controller: true}]
spec: {action: pod-failure, mode: one, duration: 10m, selector: {pods: {percona: [cluster1-pxc-2]}}}
status: {experiment: {desiredPhase: Run, containerRecords: [{id: percona/cluster1-pxc-2, phase: Injected, selectorKey: .}]}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: chaoskube, namespace: shop, labels: {app.kubernetes.io/name: chaoskube}}
spec:
  selector: {matchLabels: {app.kubernetes.io/name: chaoskube}}
  template:
    metadata: {labels: {app.kubernetes.io/name: chaoskube}}
    spec: {containers: [{name: chaoskube, image: chaoskube, args: [--namespaces=monitoring, --no-dry-run]}]}
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: strict}
spec: {protects: {namespaces: [databases]}, limits: {database: {}}}
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: trial}
spec: {enforcement: Warn, protects: {namespaces: [databases]}, limits: {database: {}}}
