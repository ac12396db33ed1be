# expect: Deny PrimaryAtRisk
# source: 004.4, 004.12
# The AdmissionReview that the API server sends for `kubectl delete pod mysql-primary-0`. This is the only
# primary and there is no failover, so the database is down until the pod is back.
apiVersion: admission.k8s.io/v1
kind: AdmissionReview
request:
  uid: 6f0c7a52-3f1e-4f0b-9d6a-2b8f4f1d9c10
  kind: {group: "", version: v1, kind: Pod}
  resource: {group: "", version: v1, resource: pods}
  requestKind: {group: "", version: v1, kind: Pod}
  requestResource: {group: "", version: v1, resource: pods}
  name: mysql-primary-0
  namespace: default
  operation: DELETE
  userInfo:
    username: engineer
    groups: [sre, "system:authenticated"]
  object: null
  oldObject:
    apiVersion: v1
    kind: Pod
    metadata:
      name: mysql-primary-0
      namespace: default
      labels:
        app.kubernetes.io/component: primary
        app.kubernetes.io/instance: mysql
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/name: mysql
        app.kubernetes.io/part-of: mysql
        statefulset.kubernetes.io/pod-name: mysql-primary-0
      ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: mysql-primary, controller: true}]
    spec:
      nodeName: worker-1d
      serviceAccountName: mysql
      containers:
        - {name: mysql, image: "bitnamilegacy/mysql:8.4.5", ports: [{containerPort: 3306}]}
    status:
      phase: Running
      conditions: [{type: Ready, status: "True"}]
  dryRun: false
  options:
    apiVersion: meta.k8s.io/v1
    kind: DeleteOptions
    propagationPolicy: Background
