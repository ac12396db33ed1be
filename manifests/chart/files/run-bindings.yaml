# Lets firebreak bind the role firebreak-run-access to itself, and only where the namespace has the label.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: firebreak-run-bindings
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
      - apiGroups: [rbac.authorization.k8s.io]
        resources: [rolebindings]
        operations: [CREATE]
        apiVersions: ["*"]
        scope: "*"
  validations:
    - expression: namespaceObject.metadata.?labels[?'firebreak.dev/runs'].orValue('') == 'enabled'
      message: firebreak may bind a role only in a namespace with the label firebreak.dev/runs=enabled
      reason: Forbidden
    - expression: |-
        object.metadata.name == 'firebreak-run-access' && !has(object.metadata.finalizers) &&
        object.roleRef.kind == 'ClusterRole' && object.roleRef.name == 'firebreak-run-access' &&
        object.subjects.all(subject, subject.kind == 'ServiceAccount' &&
          request.userInfo.username.split(':') == ['system', 'serviceaccount', string(subject.namespace), string(subject.name)])
      message: firebreak may bind only the role firebreak-run-access, and only to itself
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: firebreak-run-bindings
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  policyName: firebreak-run-bindings
  validationActions: [Deny]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: firebreak-run-bindings
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
rules:
  - {apiGroups: [rbac.authorization.k8s.io], resources: [rolebindings], verbs: [create]}
  - {apiGroups: [rbac.authorization.k8s.io], resources: [rolebindings], resourceNames: [firebreak-run-access], verbs: [delete]}
  - {apiGroups: [rbac.authorization.k8s.io], resources: [clusterroles], resourceNames: [firebreak-run-access], verbs: [bind]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: firebreak-run-bindings
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: firebreak-run-bindings
subjects:
  - kind: ServiceAccount
    name: firebreak
    namespace: firebreak
