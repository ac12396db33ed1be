# Lets firebreak set a PersistentVolume to Retain, and nothing else.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: firebreak-volumes
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  failurePolicy: Fail
  matchConditions:
    - name: is-firebreak
      expression: request.userInfo.username == 'system:serviceaccount:firebreak:firebreak'
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups: [""]
        resources: [persistentvolumes]
        operations: [UPDATE]
        apiVersions: ["*"]
        scope: "*"
  variables:
    # Each entry has the old and the new version of a map, and the keys in which they may differ.
    - name: parts
      expression: |-
        [
          [dyn(oldObject.spec), dyn(object.spec), dyn(['persistentVolumeReclaimPolicy'])],
          [dyn(oldObject.metadata), dyn(object.metadata), dyn(['annotations', 'generation', 'managedFields', 'resourceVersion'])],
          [dyn(oldObject.metadata.?annotations.orValue({})), dyn(object.metadata.?annotations.orValue({})), dyn(['firebreak.dev/first-reclaim-policy'])]
        ]
  validations:
    - expression: object.spec.persistentVolumeReclaimPolicy == 'Retain'
      message: firebreak may set the reclaim policy of a volume only to Retain
      reason: Forbidden
    - expression: |-
        object.metadata.?annotations[?'firebreak.dev/first-reclaim-policy'].orValue('') == oldObject.spec.persistentVolumeReclaimPolicy
      message: firebreak must record the reclaim policy that a volume had
      reason: Forbidden
    - expression: |-
        variables.parts.all(part,
          part[0].all(key, key in part[2] || key in part[1] && part[1][key] == part[0][key]) &&
          part[1].all(key, key in part[2] || key in part[0]))
      message: firebreak may change only the reclaim policy of a volume, and its own annotation
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: firebreak-volumes
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  policyName: firebreak-volumes
  validationActions: [Deny]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: firebreak-volumes
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
rules:
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: firebreak-volumes
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: firebreak-volumes
subjects:
  - kind: ServiceAccount
    name: firebreak
    namespace: firebreak
