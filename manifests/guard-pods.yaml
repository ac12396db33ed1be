# Generated; do not edit. Also printed by `firebreak manifests`.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  annotations:
    admissions.enforcer/disabled: "true"
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-deletions
webhooks:
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: firebreak
      namespace: firebreak
      path: /validate
      port: 443
  failurePolicy: Ignore
  matchConditions:
  - expression: "!(request.userInfo.username.startsWith('system:serviceaccount:kube-system:') || request.userInfo.username.startsWith('system:kube-') || request.userInfo.username.startsWith('system:node:'))"
    name: not-the-cluster-itself
  - expression: "!has(oldObject.metadata.deletionTimestamp)"
    name: not-being-deleted
  matchPolicy: Equivalent
  name: delete.pod.firebreak.dev
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - v1
    operations:
    - DELETE
    resources:
    - pods
    scope: Namespaced
  sideEffects: NoneOnDryRun
  timeoutSeconds: 1
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: firebreak
      namespace: firebreak
      path: /validate
      port: 443
  failurePolicy: Ignore
  matchPolicy: Equivalent
  name: evict.pod.firebreak.dev
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - v1
    operations:
    - CREATE
    resources:
    - pods/eviction
    scope: Namespaced
  sideEffects: NoneOnDryRun
  timeoutSeconds: 1
