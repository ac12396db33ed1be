# Denies the deletion of the Secrets without which the data of a guarded database cannot be read. A prune or
# `kubectl delete -f` would otherwise take them, although the deletion of the database itself is denied.
#
# The API server evaluates this by itself, so no Secret reaches firebreak. The record of each database names its Secrets.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: firebreak-data
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  # This policy applies to every user, so an error, such as a missing CRD, must not deny anything.
  failurePolicy: Ignore
  paramKind: {apiVersion: firebreak.dev/v1alpha1, kind: HistoryPage}
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups: [""]
        resources: [secrets]
        operations: [DELETE]
        apiVersions: ["*"]
        scope: "*"
  matchConditions:
    - name: needed-by-the-database
      expression: >-
        oldObject.metadata.namespace == params.spec.database['namespace'] &&
        oldObject.metadata.name in params.spec.database.protectedSecrets
  variables:
    - name: database
      expression: params.spec.database
    - name: isConfirmed
      expression: >-
        variables.database.database in oldObject.metadata.?annotations[?'firebreak.dev/confirm-deletion'].orValue('').split(',')
    # These only finish a deletion that was admitted.
    - name: isHousekeeper
      expression: >-
        request.userInfo.username in ['system:kube-controller-manager',
        'system:serviceaccount:kube-system:generic-garbage-collector', 'system:serviceaccount:kube-system:namespace-controller']
    # An operator writes the status of its databases, and is no administrator, as a GitOps controller is.
    - name: isOperator
      expression: >-
        request.userInfo.username.startsWith('system:serviceaccount:') && variables.database.apiVersion != 'apps/v1' &&
        authorizer.group(variables.database.apiVersion.split('/')[0]).resource(variables.database.kind.lowerAscii() + 's')
        .subresource('status').namespace(request.namespace).check('patch').allowed() &&
        !authorizer.group('*').resource('*').namespace(request.namespace).check('*').allowed()
  validations:
    - expression: variables.isConfirmed || variables.isHousekeeper || variables.isOperator
      messageExpression: >-
        'the data of ' + variables.database.kind + ' ' + request.namespace + '/' + variables.database.database +
        ' cannot be read without this Secret; confirm the deletion of that database first, or else give the Secret the annotation ' +
        'firebreak.dev/confirm-deletion=' + variables.database.database
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: firebreak-data
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  policyName: firebreak-data
  paramRef:
    selector:
      matchLabels: {firebreak.dev/protects-secrets: "true"}
    parameterNotFoundAction: Allow
  validationActions: [Deny]
