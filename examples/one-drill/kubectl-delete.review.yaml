# expect: Deny PrimaryAtRisk
# source: 002.7
# The drill run manually: the AdmissionReview for `kubectl delete pod pake-postgresql-primary-0`.
apiVersion: admission.k8s.io/v1
kind: AdmissionReview
request:
  uid: 8d1f2a40-5f0c-4c1d-9a77-0d2f6f3c1e01
  kind: {group: "", version: v1, kind: Pod}
  resource: {group: "", version: v1, resource: pods}
  name: pake-postgresql-primary-0
  namespace: database
  operation: DELETE
  userInfo:
    username: engineer
    groups: [sre, "system:authenticated"]
  object: null
  oldObject:
    apiVersion: v1
    kind: Pod
    metadata:
      name: pake-postgresql-primary-0
      namespace: database
      labels:
        app.kubernetes.io/component: primary
        app.kubernetes.io/instance: pake-postgresql
        app.kubernetes.io/name: postgresql
    spec:
      nodeName: worker-1c
      containers:
        - {name: postgresql, image: "postgres:16.4"}
    status:
      phase: Running
  dryRun: false
