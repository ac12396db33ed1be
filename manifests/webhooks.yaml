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
  name: firebreak
webhooks:
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: firebreak
      namespace: firebreak
      path: /validate
      port: 443
  failurePolicy: Fail
  matchConditions:
  - expression: "!(request.kind.group == 'chaos-mesh.org' && request.kind.kind in ['PodNetworkChaos', 'PodIOChaos', 'PodHttpChaos', 'WorkflowNode'] && request.userInfo.username.startsWith('system:serviceaccount:') && authorizer.group('').resource('pods').check('delete').allowed())"
    name: not-internal-to-chaos-mesh
  matchPolicy: Equivalent
  name: create.chaos.firebreak.dev
  rules:
  - apiGroups:
    - chaos-mesh.org
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - "*"
    scope: "*"
  - apiGroups:
    - chaos.datadoghq.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - disruptioncrons
    - disruptionrollouts
    - disruptions
    scope: Namespaced
  - apiGroups:
    - chaosblade.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - "*"
    scope: "*"
  - apiGroups:
    - chaosmeta.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - experiments
    - loadtests
    scope: Namespaced
  - apiGroups:
    - chaostoolkit.org
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - chaosexperiments
    scope: Namespaced
  - apiGroups:
    - inject.chaosmeta.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - experiments
    scope: Namespaced
  - apiGroups:
    - khaos.stackzoo.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - "*"
    scope: Namespaced
  - apiGroups:
    - krkn-chaos.krkn-chaos.dev
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - "*"
    scope: "*"
  - apiGroups:
    - krkn.krkn-chaos.dev
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - "*"
    scope: "*"
  - apiGroups:
    - litmuschaos.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - "*"
    scope: "*"
  - apiGroups:
    - pingcap.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - iochaos
    - kernelchaos
    - networkchaos
    - podchaos
    - stresschaos
    - timechaos
    scope: Namespaced
  sideEffects: NoneOnDryRun
  timeoutSeconds: 5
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
  - expression: "!(!((has(object.spec)) != (has(oldObject.spec)) || (has(object.spec)) && object.spec != oldObject.spec) && !((has(object.metadata) && has(object.metadata.labels)) != (has(oldObject.metadata) && has(oldObject.metadata.labels)) || (has(object.metadata) && has(object.metadata.labels)) && object.metadata.labels != oldObject.metadata.labels) && !((has(object.metadata) && has(object.metadata.annotations)) != (has(oldObject.metadata) && has(oldObject.metadata.annotations)) || (has(object.metadata) && has(object.metadata.annotations)) && object.metadata.annotations != oldObject.metadata.annotations) && request.userInfo.username.startsWith('system:serviceaccount:') && authorizer.group('').resource('pods').check('delete').allowed())"
    name: not-the-books-of-a-chaos-tool
  - expression: "!has(object.metadata.deletionTimestamp) || (has(object.spec)) != (has(oldObject.spec)) || (has(object.spec)) && object.spec != oldObject.spec"
    name: not-being-deleted-as-it-was
  matchPolicy: Equivalent
  name: update.chaos.firebreak.dev
  rules:
  - apiGroups:
    - chaos-mesh.org
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - "*"
    scope: "*"
  - apiGroups:
    - chaos.datadoghq.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - disruptioncrons
    - disruptionrollouts
    - disruptions
    scope: Namespaced
  - apiGroups:
    - chaosblade.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - "*"
    scope: "*"
  - apiGroups:
    - chaosmeta.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - experiments
    - loadtests
    scope: Namespaced
  - apiGroups:
    - chaostoolkit.org
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - chaosexperiments
    scope: Namespaced
  - apiGroups:
    - inject.chaosmeta.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - experiments
    scope: Namespaced
  - apiGroups:
    - khaos.stackzoo.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - "*"
    scope: Namespaced
  - apiGroups:
    - krkn-chaos.krkn-chaos.dev
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - "*"
    scope: "*"
  - apiGroups:
    - krkn.krkn-chaos.dev
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - "*"
    scope: "*"
  - apiGroups:
    - litmuschaos.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - "*"
    scope: "*"
  - apiGroups:
    - pingcap.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - iochaos
    - kernelchaos
    - networkchaos
    - podchaos
    - stresschaos
    - timechaos
    scope: Namespaced
  sideEffects: NoneOnDryRun
  timeoutSeconds: 2
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: firebreak
      namespace: firebreak
      path: /validate
      port: 443
  failurePolicy: Fail
  matchConditions:
  - expression: >-
      has(object.metadata.labels) && ['chaos-experiment', 'chaos-type'].exists(key,
      key in object.metadata.labels && !(object.metadata.labels[key] in ['disabled',
      'Disabled', 'false', 'False', 'no', 'none', 'off']))
    name: says-that-it-is-chaos
  matchPolicy: Equivalent
  name: declare.workflow.firebreak.dev
  rules:
  - apiGroups:
    - argoproj.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - cronworkflows
    - workflows
    - workflowtemplates
    scope: Namespaced
  - apiGroups:
    - argoproj.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - clusterworkflowtemplates
    scope: Cluster
  sideEffects: NoneOnDryRun
  timeoutSeconds: 5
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
  - expression: "!(has(object.metadata.labels) && ['chaos-experiment', 'chaos-type'].exists(key, key in object.metadata.labels && !(object.metadata.labels[key] in ['disabled', 'Disabled', 'false', 'False', 'no', 'none', 'off'])))"
    name: does-not-say-that-it-is-chaos
  matchPolicy: Equivalent
  name: create.workflow.firebreak.dev
  rules:
  - apiGroups:
    - argoproj.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - cronworkflows
    - workflows
    - workflowtemplates
    scope: Namespaced
  - apiGroups:
    - argoproj.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - clusterworkflowtemplates
    scope: Cluster
  sideEffects: NoneOnDryRun
  timeoutSeconds: 2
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
  - expression: >-
      oldObject == null || (has(object.spec)) != (has(oldObject.spec)) ||
      (has(object.spec)) && object.spec != oldObject.spec
    name: spec-changed
  matchPolicy: Equivalent
  name: update.workflow.firebreak.dev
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
    - workflowtemplates
    scope: Namespaced
  - apiGroups:
    - argoproj.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - clusterworkflowtemplates
    scope: Cluster
  sideEffects: NoneOnDryRun
  timeoutSeconds: 2
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: firebreak
      namespace: firebreak
      path: /validate
      port: 443
  failurePolicy: Fail
  matchConditions:
  - expression: >-
      has(object.metadata.labels) && ['chaos-experiment', 'chaos-type',
      'chaos'].exists(key, key in object.metadata.labels && !(object.metadata.labels[key] in
      ['disabled', 'Disabled', 'false', 'False', 'no', 'none', 'off']))
    name: says-that-it-is-chaos
  matchPolicy: Equivalent
  name: declare.network.firebreak.dev
  rules:
  - apiGroups:
    - cilium.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - ciliumnetworkpolicies
    scope: Namespaced
  - apiGroups:
    - cilium.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - ciliumclusterwidenetworkpolicies
    scope: Cluster
  - apiGroups:
    - crd.projectcalico.org
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - networkpolicies
    scope: Namespaced
  - apiGroups:
    - crd.projectcalico.org
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - globalnetworkpolicies
    scope: Cluster
  - apiGroups:
    - networking.istio.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - virtualservices
    scope: Namespaced
  - apiGroups:
    - networking.k8s.io
    apiVersions:
    - v1
    operations:
    - CREATE
    resources:
    - networkpolicies
    scope: Namespaced
  - apiGroups:
    - policy.networking.k8s.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - adminnetworkpolicies
    - baselineadminnetworkpolicies
    - clusternetworkpolicies
    scope: Cluster
  - apiGroups:
    - projectcalico.org
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - networkpolicies
    scope: Namespaced
  - apiGroups:
    - projectcalico.org
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - globalnetworkpolicies
    scope: Cluster
  sideEffects: NoneOnDryRun
  timeoutSeconds: 5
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
  - expression: "!(has(object.metadata.labels) && ['chaos-experiment', 'chaos-type', 'chaos'].exists(key, key in object.metadata.labels && !(object.metadata.labels[key] in ['disabled', 'Disabled', 'false', 'False', 'no', 'none', 'off'])))"
    name: does-not-say-that-it-is-chaos
  matchPolicy: Equivalent
  name: create.network.firebreak.dev
  rules:
  - apiGroups:
    - networking.k8s.io
    apiVersions:
    - v1
    operations:
    - CREATE
    resources:
    - networkpolicies
    scope: Namespaced
  sideEffects: NoneOnDryRun
  timeoutSeconds: 2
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
  - expression: >-
      request.kind.group == 'networking.k8s.io' || has(object.metadata.labels) &&
      ['chaos-experiment', 'chaos-type', 'chaos'].exists(key, key in
      object.metadata.labels && !(object.metadata.labels[key] in ['disabled', 'Disabled', 'false', 'False',
      'no', 'none', 'off']))
    name: is-understood-or-says-that-it-is-chaos
  - expression: >-
      oldObject == null || (has(object.spec)) != (has(oldObject.spec)) ||
      (has(object.spec)) && object.spec != oldObject.spec
    name: spec-changed
  matchPolicy: Equivalent
  name: update.network.firebreak.dev
  rules:
  - apiGroups:
    - cilium.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - ciliumnetworkpolicies
    scope: Namespaced
  - apiGroups:
    - cilium.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - ciliumclusterwidenetworkpolicies
    scope: Cluster
  - apiGroups:
    - crd.projectcalico.org
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - networkpolicies
    scope: Namespaced
  - apiGroups:
    - crd.projectcalico.org
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - globalnetworkpolicies
    scope: Cluster
  - apiGroups:
    - networking.istio.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - virtualservices
    scope: Namespaced
  - apiGroups:
    - networking.k8s.io
    apiVersions:
    - v1
    operations:
    - UPDATE
    resources:
    - networkpolicies
    scope: Namespaced
  - apiGroups:
    - policy.networking.k8s.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - adminnetworkpolicies
    - baselineadminnetworkpolicies
    - clusternetworkpolicies
    scope: Cluster
  - apiGroups:
    - projectcalico.org
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - networkpolicies
    scope: Namespaced
  - apiGroups:
    - projectcalico.org
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - globalnetworkpolicies
    scope: Cluster
  sideEffects: NoneOnDryRun
  timeoutSeconds: 2
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: firebreak
      namespace: firebreak
      path: /validate
      port: 443
  failurePolicy: Fail
  matchConditions:
  - expression: >-
      has(object.metadata.labels) && ['chaos-experiment', 'chaos-type'].exists(key,
      key in object.metadata.labels && !(object.metadata.labels[key] in ['disabled',
      'Disabled', 'false', 'False', 'no', 'none', 'off'])) &&
      !(request.userInfo.username.startsWith('system:serviceaccount:kube-system:') ||
      request.userInfo.username.startsWith('system:kube-') || request.userInfo.username.startsWith('system:node:'))
      && !(has(object.metadata.ownerReferences) &&
      object.metadata.ownerReferences.exists(owner, owner.apiVersion.split('/')[0] in ['acid.zalan.do', 'k8s.mariadb.com',
      'mysql.oracle.com', 'pgv2.percona.com', 'postgres-operator.crunchydata.com',
      'postgresql.cnpg.io', 'ps.percona.com', 'psmdb.percona.com', 'pxc.percona.com']))
    name: says-that-it-is-chaos
  matchPolicy: Equivalent
  name: declare.program.firebreak.dev
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - v1
    operations:
    - CREATE
    resources:
    - pods
    scope: Namespaced
  - apiGroups:
    - batch
    apiVersions:
    - v1
    operations:
    - CREATE
    resources:
    - cronjobs
    - jobs
    scope: Namespaced
  sideEffects: NoneOnDryRun
  timeoutSeconds: 5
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
  - expression: "!(has(object.metadata.labels) && ['chaos-experiment', 'chaos-type'].exists(key, key in object.metadata.labels && !(object.metadata.labels[key] in ['disabled', 'Disabled', 'false', 'False', 'no', 'none', 'off'])) && !(request.userInfo.username.startsWith('system:serviceaccount:kube-system:') || request.userInfo.username.startsWith('system:kube-') || request.userInfo.username.startsWith('system:node:')) && !(has(object.metadata.ownerReferences) && object.metadata.ownerReferences.exists(owner, owner.apiVersion.split('/')[0] in ['acid.zalan.do', 'k8s.mariadb.com', 'mysql.oracle.com', 'pgv2.percona.com', 'postgres-operator.crunchydata.com', 'postgresql.cnpg.io', 'ps.percona.com', 'psmdb.percona.com', 'pxc.percona.com'])))"
    name: does-not-say-that-it-is-chaos
  matchPolicy: Equivalent
  name: create.program.firebreak.dev
  namespaceSelector:
    matchExpressions:
    - key: kubernetes.io/metadata.name
      operator: NotIn
      values:
      - kube-node-lease
      - kube-system
      - firebreak
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - v1
    operations:
    - CREATE
    resources:
    - pods
    scope: Namespaced
  - apiGroups:
    - batch
    apiVersions:
    - v1
    operations:
    - CREATE
    resources:
    - cronjobs
    - jobs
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
  name: create.workload.firebreak.dev
  namespaceSelector:
    matchExpressions:
    - key: kubernetes.io/metadata.name
      operator: NotIn
      values:
      - kube-node-lease
      - kube-system
      - firebreak
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - v1
    operations:
    - CREATE
    resources:
    - replicationcontrollers
    scope: Namespaced
  - apiGroups:
    - apps
    apiVersions:
    - v1
    operations:
    - CREATE
    resources:
    - daemonsets
    - deployments
    - replicasets
    - statefulsets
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
  matchConditions:
  - expression: "!(request.userInfo.username.startsWith('system:serviceaccount:kube-system:') || request.userInfo.username.startsWith('system:kube-') || request.userInfo.username.startsWith('system:node:'))"
    name: not-the-cluster-itself
  - expression: "!has(object.metadata.deletionTimestamp) || (has(object.spec)) != (has(oldObject.spec)) || (has(object.spec)) && object.spec != oldObject.spec"
    name: not-being-deleted-as-it-was
  - expression: >-
      (has(object.spec)) != (has(oldObject.spec)) || (has(object.spec)) &&
      object.spec != oldObject.spec || request.kind.group == 'apps' && ((has(object.metadata) &&
      has(object.metadata.labels)) != (has(oldObject.metadata) &&
      has(oldObject.metadata.labels)) || (has(object.metadata) && has(object.metadata.labels)) &&
      object.metadata.labels != oldObject.metadata.labels)
    name: spec-or-enrolment-changed
  matchPolicy: Equivalent
  name: update.workload.firebreak.dev
  namespaceSelector:
    matchExpressions:
    - key: kubernetes.io/metadata.name
      operator: NotIn
      values:
      - kube-node-lease
      - kube-system
      - firebreak
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - v1
    operations:
    - UPDATE
    resources:
    - pods
    - replicationcontrollers
    scope: Namespaced
  - apiGroups:
    - apps
    apiVersions:
    - v1
    operations:
    - UPDATE
    resources:
    - daemonsets
    - deployments
    - replicasets
    - statefulsets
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
  matchConditions:
  - expression: "!(request.userInfo.username.startsWith('system:serviceaccount:kube-system:') || request.userInfo.username.startsWith('system:kube-') || request.userInfo.username.startsWith('system:node:'))"
    name: not-the-cluster-itself
  - expression: >-
      (has(object.spec) && has(object.spec.taints)) != (has(oldObject.spec) &&
      has(oldObject.spec.taints)) || (has(object.spec) && has(object.spec.taints)) &&
      object.spec.taints != oldObject.spec.taints
    name: taints-changed
  matchPolicy: Equivalent
  name: update.node.firebreak.dev
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - v1
    operations:
    - UPDATE
    resources:
    - nodes
    scope: Cluster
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
  failurePolicy: Fail
  matchConditions:
  - expression: >-
      oldObject == null || (has(object.spec)) != (has(oldObject.spec)) ||
      (has(object.spec)) && object.spec != oldObject.spec
    name: spec-changed
  matchPolicy: Equivalent
  name: write.policy.firebreak.dev
  rules:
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
  - apiGroups:
    - firebreak.dev
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - backupdefaults
    - blastradiuspolicies
    - databaseprofiles
    - exemptions
    - experimentsuites
    scope: Cluster
  sideEffects: NoneOnDryRun
  timeoutSeconds: 5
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
  name: ping.stop.firebreak.dev
  objectSelector:
    matchLabels:
      firebreak.dev/ping: "true"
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
  sideEffects: NoneOnDryRun
  timeoutSeconds: 2
