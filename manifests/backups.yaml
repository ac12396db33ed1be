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
  matchConditions:
  - expression: "!(request.userInfo.username.matches('^system:serviceaccount:[^:]*:(percona-postgresql-operator|percona-server-mongodb-operator|percona-server-mysql-operator|percona-xtradb-cluster-operator|cloudnative-pg|cnpg-cloudnative-pg|cnpg-manager|pgo|postgres-operator-crunchydata|postgres-operator|zalando-postgres-operator|mysql-operator-sa|mariadb-operator|mariadb-operator-controller-manager)$'))"
    name: not-a-database-operator
  - expression: "!(has(object.metadata.annotations) && 'firebreak.dev/backup-defaults' in object.metadata.annotations && object.metadata.annotations['firebreak.dev/backup-defaults'] == 'ignore')"
    name: does-not-ask-to-be-left-alone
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
  matchConditions:
  - expression: "!(request.userInfo.username.matches('^system:serviceaccount:[^:]*:(percona-postgresql-operator|percona-server-mongodb-operator|percona-server-mysql-operator|percona-xtradb-cluster-operator|cloudnative-pg|cnpg-cloudnative-pg|cnpg-manager|pgo|postgres-operator-crunchydata|postgres-operator|zalando-postgres-operator|mysql-operator-sa|mariadb-operator|mariadb-operator-controller-manager)$'))"
    name: not-a-database-operator
  - expression: "!has(object.metadata.deletionTimestamp)"
    name: not-being-deleted
  - expression: "(has(object.metadata.annotations) && 'firebreak.dev/backup-defaults' in object.metadata.annotations && object.metadata.annotations['firebreak.dev/backup-defaults'] == 'ignore') ? !(has(oldObject.metadata.annotations) && 'firebreak.dev/backup-defaults' in oldObject.metadata.annotations && oldObject.metadata.annotations['firebreak.dev/backup-defaults'] == 'ignore') : ((has(object.spec)) != (has(oldObject.spec)) || (has(object.spec)) && object.spec != oldObject.spec)"
    name: spec-changed-or-opting-out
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
  failurePolicy: Ignore
  matchConditions:
  - expression: "!(request.userInfo.username.matches('^system:serviceaccount:[^:]*:(percona-postgresql-operator|percona-server-mongodb-operator|percona-server-mysql-operator|percona-xtradb-cluster-operator|cloudnative-pg|cnpg-cloudnative-pg|cnpg-manager|pgo|postgres-operator-crunchydata|postgres-operator|zalando-postgres-operator|mysql-operator-sa|mariadb-operator|mariadb-operator-controller-manager)$'))"
    name: not-a-database-operator
  - expression: "!has(object.metadata.deletionTimestamp)"
    name: not-being-deleted
  - expression: "!(has(object.metadata.annotations) && 'firebreak.dev/backup-defaults' in object.metadata.annotations && object.metadata.annotations['firebreak.dev/backup-defaults'] == 'ignore')"
    name: does-not-ask-to-be-left-alone
  - expression: "!((has(object.spec)) != (has(oldObject.spec)) || (has(object.spec)) && object.spec != oldObject.spec) && !(has(oldObject.metadata.annotations) && 'firebreak.dev/backup-injected' in oldObject.metadata.annotations)"
    name: unchanged-and-not-injected
  matchPolicy: Equivalent
  name: retry.backups.firebreak.dev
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
  matchConditions:
  - expression: "oldObject == null || object.spec != oldObject.spec || ([\"firebreak.dev/author\",\"firebreak.dev/author-groups\",\"firebreak.dev/requester\",\"firebreak.dev/approver\"] + ['firebreak.dev/approved']).exists(key, (object != null && has(object.metadata.annotations) && key in object.metadata.annotations ? object.metadata.annotations[key] : '') != (oldObject != null && has(oldObject.metadata.annotations) && key in oldObject.metadata.annotations ? oldObject.metadata.annotations[key] : ''))"
    name: edits-or-approves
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
  failurePolicy: Fail
  matchConditions:
  - expression: "request.kind.kind == 'EmergencyStop' ? [\"firebreak.dev/author\",\"firebreak.dev/author-groups\",\"firebreak.dev/requester\",\"firebreak.dev/approver\"].exists(key, (object != null && has(object.metadata.annotations) && key in object.metadata.annotations ? object.metadata.annotations[key] : '') != '' && (object != null && has(object.metadata.annotations) && key in object.metadata.annotations ? object.metadata.annotations[key] : '') != (oldObject == null ? request.userInfo.username : (oldObject != null && has(oldObject.metadata.annotations) && key in oldObject.metadata.annotations ? oldObject.metadata.annotations[key] : ''))) : [\"firebreak.dev/author\",\"firebreak.dev/author-groups\",\"firebreak.dev/requester\",\"firebreak.dev/approver\"].exists(key, (object != null && has(object.metadata.annotations) && key in object.metadata.annotations ? object.metadata.annotations[key] : '') != (oldObject != null && has(oldObject.metadata.annotations) && key in oldObject.metadata.annotations ? oldObject.metadata.annotations[key] : '')) || (object != null && has(object.spec) && has(object.spec.approvedBy) ? object.spec.approvedBy : '') != (oldObject != null && has(oldObject.spec) && has(oldObject.spec.approvedBy) ? oldObject.spec.approvedBy : '')"
    name: approves-or-names-a-user
  matchPolicy: Equivalent
  name: approver.identity.firebreak.dev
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
  matchConditions:
  - expression: "[\"firebreak.dev/author\",\"firebreak.dev/author-groups\",\"firebreak.dev/requester\",\"firebreak.dev/approver\"].all(key, (object != null && has(object.metadata.annotations) && key in object.metadata.annotations ? object.metadata.annotations[key] : '') == '')"
    name: names-no-user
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
    resources:
    - emergencystops
    scope: Cluster
  - apiGroups:
    - firebreak.dev
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - experimentruns
    scope: Namespaced
  sideEffects: None
  timeoutSeconds: 2
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: firebreak
      namespace: firebreak
      path: /mutate
      port: 443
  failurePolicy: Ignore
  matchConditions:
  - expression: >-
      request.userInfo.username.matches('^system:serviceaccount:.*(argocd-application-controller|argocd-manager|helm-controller|kustomize-controller)$') || request.?options.?fieldManager.orValue('') in ["argocd-application-controller","argocd-controller","helm-controller","kustomize-controller"]
    name: is-a-sync
  - expression: >-
      oldObject == null || request.kind.kind == 'ChaosEngine' ||
      has(oldObject.metadata.annotations) && 'firebreak.dev/stopped-by' in oldObject.metadata.annotations
    name: may-be-stopped
  matchPolicy: Equivalent
  name: hold.chaos.firebreak.dev
  reinvocationPolicy: IfNeeded
  rules:
  - apiGroups:
    - argoproj.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - cronworkflows
    - workflows
    scope: Namespaced
  - apiGroups:
    - batch
    apiVersions:
    - v1
    operations:
    - UPDATE
    resources:
    - cronjobs
    - jobs
    scope: Namespaced
  - apiGroups:
    - chaos-mesh.org
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - "*"
    scope: Namespaced
  - apiGroups:
    - litmuschaos.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - chaosengines
    - chaosschedules
    scope: Namespaced
  sideEffects: None
  timeoutSeconds: 2
