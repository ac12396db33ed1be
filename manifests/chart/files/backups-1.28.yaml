# Generated; do not edit. Also printed by `firebreak manifests`.
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  annotations:
    admissions.enforcer/disabled: "true"
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak
webhooks:
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: firebreak
      namespace: firebreak
      path: /mutate
      port: 443
  failurePolicy: Ignore
  matchPolicy: Equivalent
  name: create.database.firebreak.dev
  namespaceSelector:
    matchExpressions:
    - key: kubernetes.io/metadata.name
      operator: NotIn
      values:
      - kube-node-lease
      - kube-system
      - firebreak
  reinvocationPolicy: IfNeeded
  rules:
  - apiGroups:
    - acid.zalan.do
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - postgresqls
    scope: Namespaced
  - apiGroups:
    - k8s.mariadb.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - mariadbs
    scope: Namespaced
  - apiGroups:
    - mysql.oracle.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - innodbclusters
    scope: Namespaced
  - apiGroups:
    - pgv2.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - perconapgclusters
    scope: Namespaced
  - apiGroups:
    - postgres-operator.crunchydata.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - postgresclusters
    scope: Namespaced
  - apiGroups:
    - postgresql.cnpg.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - clusters
    scope: Namespaced
  - apiGroups:
    - ps.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - perconaservermysqls
    scope: Namespaced
  - apiGroups:
    - psmdb.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - perconaservermongodbs
    scope: Namespaced
  - apiGroups:
    - pxc.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - perconaxtradbclusters
    scope: Namespaced
  sideEffects: None
  timeoutSeconds: 5
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: firebreak
      namespace: firebreak
      path: /mutate
      port: 443
  failurePolicy: Ignore
  matchPolicy: Equivalent
  name: update.database.firebreak.dev
  namespaceSelector:
    matchExpressions:
    - key: kubernetes.io/metadata.name
      operator: NotIn
      values:
      - kube-node-lease
      - kube-system
      - firebreak
  reinvocationPolicy: IfNeeded
  rules:
  - apiGroups:
    - acid.zalan.do
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - postgresqls
    scope: Namespaced
  - apiGroups:
    - k8s.mariadb.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - mariadbs
    scope: Namespaced
  - apiGroups:
    - mysql.oracle.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - innodbclusters
    scope: Namespaced
  - apiGroups:
    - pgv2.percona.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - perconapgclusters
    scope: Namespaced
  - apiGroups:
    - postgres-operator.crunchydata.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - postgresclusters
    scope: Namespaced
  - apiGroups:
    - postgresql.cnpg.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - clusters
    scope: Namespaced
  - apiGroups:
    - ps.percona.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - perconaservermysqls
    scope: Namespaced
  - apiGroups:
    - psmdb.percona.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - perconaservermongodbs
    scope: Namespaced
  - apiGroups:
    - pxc.percona.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - perconaxtradbclusters
    scope: Namespaced
  sideEffects: None
  timeoutSeconds: 5
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: firebreak
      namespace: firebreak
      path: /mutate
      port: 443
  failurePolicy: Fail
  matchPolicy: Equivalent
  name: author.identity.firebreak.dev
  reinvocationPolicy: IfNeeded
  rules:
  - apiGroups:
    - firebreak.dev
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - exemptions
    scope: Cluster
  - apiGroups:
    - firebreak.dev
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - experimentsuites
    scope: Cluster
  - apiGroups:
    - firebreak.dev
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - sanctionedexperiments
    scope: Namespaced
  sideEffects: None
  timeoutSeconds: 5
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: firebreak
      namespace: firebreak
      path: /mutate
      port: 443
  failurePolicy: Ignore
  matchPolicy: Equivalent
  name: creator.identity.firebreak.dev
  reinvocationPolicy: IfNeeded
  rules:
  - apiGroups:
    - firebreak.dev
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - emergencystops
    scope: Cluster
  - apiGroups:
    - firebreak.dev
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - experimentruns
    scope: Namespaced
  sideEffects: None
  timeoutSeconds: 2
