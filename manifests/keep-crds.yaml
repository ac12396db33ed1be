# Keeps firebreak's CRDs, and with them the policies and the records, through a `kubectl delete` of the whole installation.
# kubectl deletes in the order of the file, so this policy must come after the CRDs.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: firebreak-keep-crds
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  failurePolicy: Fail
  matchConditions:
    - name: is-of-firebreak
      expression: oldObject.spec.group == 'firebreak.dev'
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups: [apiextensions.k8s.io]
        resources: [customresourcedefinitions]
        operations: [DELETE]
        apiVersions: ["*"]
        scope: "*"
  validations:
    - expression: "'firebreak.dev/confirm-deletion' in oldObject.metadata.?annotations.orValue({})"
      messageExpression: >-
        'this CRD is kept, with your ' + string(oldObject.spec.names.plural) + '. If you are uninstalling firebreak, that is intended, and a second attempt would ' +
        'delete them. To delete them now: kubectl annotate crd ' + string(oldObject.metadata.name) + ' firebreak.dev/confirm-deletion=records'
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: firebreak-keep-crds
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  policyName: firebreak-keep-crds
  validationActions: [Deny]
