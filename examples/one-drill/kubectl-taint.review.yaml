# expect: Deny PrimaryAtRisk
# source: 002.7
# Taints the primary's node. Pods that do not tolerate the taint are removed, regardless of PDBs.
apiVersion: admission.k8s.io/v1
kind: AdmissionReview
request:
  uid: 8d1f2a40-5f0c-4c1d-9a77-0d2f6f3c1e03
  kind: {group: "", version: v1, kind: Node}
  resource: {group: "", version: v1, resource: nodes}
  name: worker-1c
  operation: UPDATE
  userInfo:
    username: engineer
    groups: [sre, "system:authenticated"]
  object:
    apiVersion: v1
    kind: Node
    metadata:
      name: worker-1c
    spec:
      taints:
        - {key: drill, effect: NoExecute}
  oldObject:
    apiVersion: v1
    kind: Node
    metadata:
      name: worker-1c
    spec: {}
  dryRun: false
