# Rules that the API server enforces without firebreak. See docs/reference/security.md.
# Defaults are spelled out, so that applying this file again changes nothing.
---
# Limits the writes of firebreak's ServiceAccount to fields and objects, which RBAC cannot do. It limits a holder of the role
# firebreak-stops in the same way, for the resources that the holder may neither create nor update. No other user is affected.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: firebreak-confinement
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  failurePolicy: Fail
  matchConditions:
    # The API server's cost limit allows two authorization checks in one expression.
    - name: is-firebreak-or-stops-chaos
      expression: |-
        request.userInfo.username == 'system:serviceaccount:firebreak:firebreak' ||
        request.operation != 'CREATE' &&
        request.resource.group in ['argoproj.io', 'batch', 'chaos-mesh.org', 'chaosblade.io', 'litmuschaos.io', 'networking.k8s.io'] &&
        authorizer.group('firebreak.dev').resource('experimentruns').namespace(request.?namespace.orValue('')).check('stop').allowed()
    - name: is-firebreak-or-cannot-write
      expression: |-
        request.userInfo.username == 'system:serviceaccount:firebreak:firebreak' ||
        request.resource.group in ['argoproj.io', 'batch', 'chaos-mesh.org', 'chaosblade.io', 'litmuschaos.io', 'networking.k8s.io'] &&
        !authorizer.requestResource.check('update').allowed() && !authorizer.requestResource.check('create').allowed()
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups: ["", admissionregistration.k8s.io, apps]
        resources: [deployments, mutatingwebhookconfigurations, nodes, pods, statefulsets, validatingwebhookconfigurations]
        operations: [UPDATE]
        apiVersions: ["*"]
        scope: "*"
      - apiGroups: ["", argoproj.io, batch, firebreak.dev, networking.k8s.io]
        resources: [cronjobs, cronworkflows, experimentruns, jobs, networkpolicies, persistentvolumeclaims, restoretests, sanctionedexperiments, secrets, workflows]
        operations: [CREATE, UPDATE, DELETE]
        apiVersions: ["*"]
        scope: "*"
      - apiGroups:
          - chaos-mesh.org
          - chaosblade.io
          - k8s.mariadb.com
          - litmuschaos.io
          - mysql.oracle.com
          - openreports.io
          - pgv2.percona.com
          - postgres-operator.crunchydata.com
          - postgresql.cnpg.io
          - ps.percona.com
          - psmdb.percona.com
          - pxc.percona.com
          - wgpolicyk8s.io
        resources: ["*"]
        operations: [CREATE, UPDATE, DELETE]
        apiVersions: ["*"]
        scope: "*"
  variables:
    - name: isFirebreak
      expression: request.userInfo.username == 'system:serviceaccount:firebreak:firebreak'
    - name: who
      expression: "variables.isFirebreak ? 'firebreak' : 'the role firebreak-stops'"
    - name: resource
      expression: request.resource.resource
    # Ownership is read from the stored object, so that a request cannot claim it.
    - name: metadata
      expression: "(oldObject == null ? object : oldObject).metadata"
    - name: labels
      expression: variables.metadata.?labels.orValue({})
    - name: scratchName
      expression: "'^restore-[0-9a-f]{12}$'"
    - name: isOfRun
      expression: |-
        ['firebreak.dev/run-uid', 'firebreak.dev/restore-drill'].exists(key, key in variables.labels) ||
        'firebreak.dev/fence' in variables.metadata.?annotations.orValue({})
    - name: isDatabase
      expression: variables.resource in ['clusters', 'perconaxtradbclusterrestores', 'perconaxtradbclusters', 'postgresclusters']
    # Objects that firebreak may create, change and delete: runs, experiments of suites, scratch databases, its reports and backup schedules, and
    # the Secret of its certificate. A Secret of another type could be filled with a ServiceAccount token.
    - name: isOwn
      expression: |-
        variables.resource in ['experimentruns', 'restoretests'] ||
        variables.resource == 'sanctionedexperiments' && variables.metadata.?ownerReferences.orValue([]).exists(owner, owner.kind == 'ExperimentSuite') ||
        variables.isDatabase && variables.metadata.name.matches(variables.scratchName) ||
        (variables.resource.endsWith('reports') || variables.resource in ['physicalbackups', 'scheduledbackups']) &&
          variables.labels[?'app.kubernetes.io/managed-by'].orValue('') == 'firebreak' ||
        variables.resource == 'secrets' &&
          (oldObject != null || object.type == 'Opaque' && authorizer.requestResource.check('update').allowed())
    # Fields that it may only set to the value that ends chaos, by API group.
    - name: switches
      expression: |-
        {
          'argoproj.io': {'spec.shutdown': 'Stop', 'spec.suspend': 'true'},
          'batch': {'spec.suspend': 'true'},
          'chaos-mesh.org': {'annotation experiment.chaos-mesh.org/pause': 'true', 'annotation workflow.chaos-mesh.org/abort': 'true'},
          'litmuschaos.io': {'spec.engineState': 'stop', 'spec.scheduleState': 'halt'}
        }[?request.resource.group].orValue({})
    # On request, firebreak restarts what it has paused. A workflow cannot be restarted.
    - name: wasPaused
      expression: variables.resource != 'workflows' && 'firebreak.dev/stopped-by' in variables.metadata.?annotations.orValue({})
    # Fields that firebreak may change in other objects.
    - name: writable
      expression: |-
        ['metadata', 'metadata.annotations', 'metadata.generation', 'metadata.labels', 'metadata.managedFields', 'metadata.resourceVersion', 'spec'] +
        {
          'deployments': ['spec.replicas'],
          'mutatingwebhookconfigurations': ['metadata.ownerReferences', 'webhooks'],
          'nodes': ['spec.unschedulable'],
          'podhttpchaos': ['spec.rules'],
          'podiochaos': ['spec.actions'],
          'podnetworkchaos': ['spec.ipsets', 'spec.iptables', 'spec.tcs'],
          'pods': ['annotation controller.kubernetes.io/pod-deletion-cost'],
          'postgresclusters': ['annotation postgres-operator.crunchydata.com/pgbackrest-backup'],
          'statefulsets': ['spec.replicas'],
          'validatingwebhookconfigurations': ['metadata.ownerReferences', 'webhooks']
        }[?variables.resource].orValue([]) +
        (variables.resource in ['deployments', 'nodes', 'pods', 'statefulsets']
          ? ['label firebreak.dev/changed-by', 'label firebreak.dev/run', 'annotation firebreak.dev/change', 'annotation firebreak.dev/run-namespace']
          : []) +
        (request.resource.group != 'admissionregistration.k8s.io'
          ? ['annotation firebreak.dev/emergency-stop', 'annotation firebreak.dev/stop-reason', 'annotation firebreak.dev/stopped-by', 'label firebreak.dev/stopped']
          : []) +
        (variables.isFirebreak && variables.resource == 'schedules' ? ['status'] : []) +
        (request.dryRun ? ['annotation firebreak.dev/ping'] : []) +
        (variables.isFirebreak && variables.wasPaused ? variables.switches.map(field, field) : []) +
        (variables.isOfRun || variables.metadata.?ownerReferences.orValue([]).exists(owner, owner.name.matches(variables.scratchName))
          ? ['metadata.finalizers', 'annotation chaos-mesh.chaos-mesh.org/cleanFinalizer']
          : [])
    - name: versions
      expression: |-
        [oldObject, object].map(version, {
          '': dyn(version),
          'annotation ': dyn(version.metadata.?annotations.orValue({})),
          'label ': dyn(version.metadata.?labels.orValue({})),
          'metadata.': dyn(version.metadata),
          'spec.': dyn(version.?spec.orValue({}))
        })
    - name: before
      expression: variables.versions[0]
    - name: after
      expression: variables.versions[1]
    - name: forbiddenChanges
      expression: |-
        variables.after.map(part,
          (variables.before[part].filter(key, !(key in variables.after[part])) +
            variables.after[part].filter(key,
              variables.before[part][?key] != variables.after[part][?key] &&
              !(part + key in variables.switches && variables.switches[part + key] == string(variables.after[part][key])))
          ).map(key, part + key).filter(field, !(field in variables.writable))
        ).filter(fields, size(fields) > 0)
  validations:
    - expression: request.operation != 'UPDATE' || variables.isOwn || size(variables.forbiddenChanges) == 0
      messageExpression: "variables.who + ' may not make this change to ' + string(variables.forbiddenChanges[0][0])"
      reason: Forbidden
    # Otherwise it could claim to have paused anything that is suspended, and then restart it.
    - expression: |-
        request.operation != 'UPDATE' || variables.resource == 'workflows' || variables.wasPaused ||
        !('firebreak.dev/stopped-by' in variables.after['annotation ']) ||
        !variables.before.exists(part, variables.before[part].exists(key,
          part + key in variables.switches && variables.switches[part + key] == string(variables.before[part][key])))
      messageExpression: "variables.who + ' may not mark what another user has paused'"
      reason: Forbidden
    - expression: |-
        !variables.resource.endsWith('webhookconfigurations') ||
        object.?webhooks.orValue([]).map(webhook, webhook.name) == oldObject.?webhooks.orValue([]).map(webhook, webhook.name) &&
        object.?webhooks.orValue([]).all(webhook, oldObject.webhooks.exists(old,
          size(webhook) == size(old) && webhook.all(key, key == 'clientConfig' || webhook[?key] == old[?key]) &&
          ['service', 'url'].all(key, webhook.clientConfig[?key] == old.clientConfig[?key])))
      message: firebreak may change only the caBundle of a webhook
      reason: Forbidden
    - expression: |-
        !variables.resource.endsWith('webhookconfigurations') || object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences ||
        !has(oldObject.metadata.ownerReferences) && object.metadata.ownerReferences.all(owner,
          owner.kind == 'Namespace' && owner.name == request.userInfo.username.split(':')[2])
      message: firebreak may add only its own namespace to metadata.ownerReferences, and only as the first owner
      reason: Forbidden
    - expression: |-
        request.operation != 'UPDATE' || !(variables.resource in ['podhttpchaos', 'podiochaos', 'podnetworkchaos']) ||
        ['actions', 'ipsets', 'iptables', 'rules', 'tcs'].all(key,
          object.spec[?key].orValue([]).all(rule, rule in oldObject.spec[?key].orValue([])))
      message: firebreak may only remove Chaos Mesh's rules for a pod
      reason: Forbidden
    - expression: |-
        request.operation != 'CREATE' || variables.isOwn ||
        (variables.resource == 'persistentvolumeclaims' ? request.dryRun :
          !variables.isDatabase && variables.resource != 'secrets' && 'firebreak.dev/run' in variables.labels)
      message: firebreak may create only its own objects and those of a run
      reason: Forbidden
    - expression: |-
        request.operation != 'DELETE' || variables.isOwn || variables.isOfRun && !variables.isDatabase ||
        request.resource.group in ['chaos-mesh.org', 'chaosblade.io', 'litmuschaos.io'] ||
        variables.resource == 'networkpolicies' && ['chaos-experiment', 'chaos-type', 'chaos', 'chaosUID'].exists(key,
          !(variables.labels[?key].orValue('no') in ['disabled', 'Disabled', 'false', 'False', 'no', 'none', 'off'])) ||
        variables.resource == 'persistentvolumeclaims' &&
          ['app.kubernetes.io/instance', 'cnpg.io/cluster', 'postgres-operator.crunchydata.com/cluster'].exists(key,
            variables.labels[?key].orValue('').matches(variables.scratchName))
      messageExpression: "variables.who + ' may delete only chaos, its own objects and those of a run'"
      reason: Forbidden
    # Without the role for drills, it may leave only the notice of a deleted database.
    - expression: |-
        variables.resource != 'restoretests' || request.operation != 'CREATE' ||
        object.metadata.name.startsWith('deleted-') && object.spec.all(key, key == 'database') ||
        authorizer.requestResource.check('patch').allowed()
      message: firebreak may record a drill only where it may run one
      reason: Forbidden
    - expression: variables.resource != 'perconaxtradbclusterrestores' || object == null || object.spec.pxcCluster == object.metadata.name
      message: firebreak may restore only into a scratch database
      reason: Forbidden
    # The operator runs a Job with these settings. A run's backup copies them from the database's own schedule.
    - expression: |-
        variables.resource != 'physicalbackups' || object == null ||
        ['args', 'podMetadata', 'podSecurityContext', 'securityContext', 'serviceAccountName', 'stagingStorage'].all(key,
          !(key in object.spec) || oldObject != null && object.spec[?key] == oldObject.spec[?key]) &&
          !object.spec.?storage.?volume.?hostPath.hasValue() ||
        authorizer.group('batch').resource('jobs').namespace(request.namespace).check('create').allowed()
      message: firebreak may configure the pod of a backup only where it may create Jobs
      reason: Forbidden
    - expression: |-
        variables.resource != 'sanctionedexperiments' || variables.isOwn && (object == null ||
          ['firebreak.dev/approved', 'firebreak.dev/approver'].all(key, !object.metadata.?annotations[?key].hasValue() ||
            oldObject != null && object.metadata.?annotations[?key] == oldObject.metadata.?annotations[?key]))
      message: firebreak may write only the experiments of suites, and may not approve them
      reason: Forbidden
    # With `approval: Once`, firebreak copies the experiment's approval to each run.
    - expression: |-
        variables.resource != 'experimentruns' || object == null ||
        (oldObject == null
          ? !has(object.spec.approvedBy) && !('firebreak.dev/approver' in object.metadata.?annotations.orValue({}))
          : object.spec.?approvedBy == oldObject.spec.?approvedBy && ['firebreak.dev/approver', 'firebreak.dev/requester'].all(key,
              object.metadata.?annotations[?key] == oldObject.metadata.?annotations[?key])) ||
        object.spec.?frozen.?approval.orValue('') == 'Once' && object.spec.?approvedBy.orValue('').matches('^firebreak[.]dev/approved: [0-9]+$')
      message: firebreak may not approve a run
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: firebreak-confinement
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  policyName: firebreak-confinement
  validationActions: [Deny]
---
# Keeps firebreak from gaining the permissions of a ServiceAccount, or of a node, through the pods that a run creates. The namespace
# names the ServiceAccounts that runs may use, and firebreak cannot change a namespace.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: firebreak-run-accounts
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
      - apiGroups: [batch, k8s.mariadb.com, litmuschaos.io, postgresql.cnpg.io, pxc.percona.com]
        resources: [chaosengines, clusters, jobs, perconaxtradbclusters, physicalbackups]
        operations: [CREATE, UPDATE]
        apiVersions: ["*"]
        scope: "*"
  variables:
    - name: listed
      expression: namespaceObject.metadata.?annotations[?'firebreak.dev/run-accounts'].orValue('').split(',').map(name, name.trim())
    # The ServiceAccounts that the stored object names, and those that the new one names.
    - name: named
      expression: |-
        [oldObject, object].map(version, version == null ? dyn({}) : dyn(version.spec)).map(spec, [
          spec.?serviceAccountName,
          spec.?template.?spec.?serviceAccountName,
          spec.?chaosServiceAccount,
          spec.?backup.?serviceAccountName,
          spec.?haproxy.?serviceAccountName,
          spec.?proxysql.?serviceAccountName,
          spec.?pxc.?serviceAccountName
        ].map(name, string(name.orValue(''))))
    - name: pod
      expression: dyn(object.spec).?template.?spec.orValue({})
    # The capabilities are those that the Pod Security level `baseline` allows.
    - name: reachesNode
      expression: |-
        ['hostIPC', 'hostNetwork', 'hostPID'].exists(key, variables.pod[?key].orValue(false) == true) ||
        variables.pod.?volumes.orValue([]).exists(volume, has(volume.hostPath)) ||
        ['containers', 'initContainers'].exists(key, variables.pod[?key].orValue([]).exists(container,
          container.?securityContext.?privileged.orValue(false) == true ||
          container.?securityContext.?capabilities.?add.orValue([]).exists(capability, !(capability in [
            'AUDIT_WRITE', 'CHOWN', 'DAC_OVERRIDE', 'FOWNER', 'FSETID', 'KILL', 'MKNOD', 'NET_BIND_SERVICE', 'SETFCAP', 'SETGID', 'SETPCAP', 'SETUID', 'SYS_CHROOT'
          ]))))
    # Any pod may have the ServiceAccount `default`, so it needs no entry unless the pod reaches its node.
    - name: needed
      expression: |-
        variables.named[1].filter(name, !(name in ['', 'default']) && !(name in variables.named[0])) +
        (oldObject == null && variables.reachesNode && variables.named[1].all(name, name in ['', 'default']) ? ['default'] : [])
    - name: unlisted
      expression: variables.needed.filter(name, !(name in variables.listed) && !('*' in variables.listed))
  validations:
    - expression: size(variables.unlisted) == 0
      messageExpression: >-
        'firebreak may not use the ServiceAccount ' + string(variables.unlisted[0]) + (variables.reachesNode ? ' for a pod that reaches its node' : '') +
        '; to allow that, add it to the list in the annotation firebreak.dev/run-accounts of the namespace ' + request.namespace
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: firebreak-run-accounts
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  policyName: firebreak-run-accounts
  validationActions: [Deny]
---
# Keeps what an EmergencyStop has paused from being restarted while that stop exists. The webhook cannot do so while it is down.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: firebreak-stops
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  # This policy applies to every user, so an error, such as a missing CRD, must not deny anything.
  failurePolicy: Ignore
  paramKind: {apiVersion: firebreak.dev/v1alpha1, kind: EmergencyStop}
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups: [argoproj.io, batch, litmuschaos.io]
        resources: [chaosengines, chaosschedules, cronjobs, cronworkflows, jobs, workflows]
        operations: [UPDATE]
        apiVersions: ["*"]
        scope: "*"
      - apiGroups: [chaos-mesh.org]
        resources: ["*"]
        operations: [UPDATE]
        apiVersions: ["*"]
        scope: "*"
  matchConditions:
    - name: paused-by-this-stop
      expression: oldObject.metadata.?annotations[?'firebreak.dev/emergency-stop'].orValue('') == params.metadata.name
    - name: not-being-deleted
      expression: "!has(oldObject.metadata.deletionTimestamp)"
    # A tool's controller copies the state of a parent to its children.
    - name: not-owned-by-a-tool
      expression: "!oldObject.metadata.?ownerReferences.orValue([]).exists(owner, owner.apiVersion.matches('^(chaos-mesh[.]org|litmuschaos[.]io)/'))"
    # That command first checks that the webhook responds, and leaves the decision to it.
    - name: not-firebreak-resume
      expression: request.?options.?fieldManager.orValue('') != 'firebreak-resume'
  variables:
    - name: stopped
      expression: |-
        [oldObject, object].map(version,
          request.resource.group == 'chaos-mesh.org' ? version.metadata.?annotations[?(
            version.kind == 'Workflow' ? 'workflow.chaos-mesh.org/abort' : 'experiment.chaos-mesh.org/pause')].orValue('') == 'true' :
          version.kind == 'ChaosEngine' ? version.spec.?engineState.orValue('') == 'stop' :
          version.kind == 'ChaosSchedule' ? !(version.spec.?scheduleState.orValue('') in ['', 'active']) :
          version.kind == 'Workflow' ? version.spec.?shutdown.orValue('') != '' :
          version.spec.?suspend.orValue(false) == true)
  validations:
    - expression: variables.stopped != [true, false]
      messageExpression: >-
        'chaos is stopped by EmergencyStop ' + params.metadata.name + '; release it with `firebreak resume --stop ' + params.metadata.name + '`'
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: firebreak-stops
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  policyName: firebreak-stops
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
  validationActions: [Deny]
---
# For some seconds after it starts, an API server cannot read EmergencyStops, and ignores the policy above. This one fails closed then, and
# only for the objects that a stop has paused. It repeats the rule, because the stops can become readable between the two policies.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: firebreak-stops-unreadable
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  failurePolicy: Fail
  paramKind: {apiVersion: firebreak.dev/v1alpha1, kind: EmergencyStop}
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchLabels: {firebreak.dev/stopped: "true"}
    resourceRules:
      - apiGroups: [argoproj.io, batch, chaos-mesh.org, litmuschaos.io]
        resources: ["*"]
        operations: [UPDATE]
        apiVersions: ["*"]
        scope: "*"
  matchConditions:
    - name: paused-by-this-stop
      expression: oldObject.metadata.?annotations[?'firebreak.dev/emergency-stop'].orValue('') == params.metadata.name
    - name: not-being-deleted
      expression: "!has(oldObject.metadata.deletionTimestamp)"
    # A tool's controller copies the state of a parent to its children.
    - name: not-owned-by-a-tool
      expression: "!oldObject.metadata.?ownerReferences.orValue([]).exists(owner, owner.apiVersion.matches('^(chaos-mesh[.]org|litmuschaos[.]io)/'))"
    # That command first checks that the webhook responds, and leaves the decision to it.
    - name: not-firebreak-resume
      expression: request.?options.?fieldManager.orValue('') != 'firebreak-resume'
  variables:
    - name: stopped
      expression: |-
        [oldObject, object].map(version,
          request.resource.group == 'chaos-mesh.org' ? version.metadata.?annotations[?(
            version.kind == 'Workflow' ? 'workflow.chaos-mesh.org/abort' : 'experiment.chaos-mesh.org/pause')].orValue('') == 'true' :
          version.kind == 'ChaosEngine' ? version.spec.?engineState.orValue('') == 'stop' :
          version.kind == 'ChaosSchedule' ? !(version.spec.?scheduleState.orValue('') in ['', 'active']) :
          version.kind == 'Workflow' ? version.spec.?shutdown.orValue('') != '' :
          version.spec.?suspend.orValue(false) == true)
  validations:
    - expression: variables.stopped != [true, false]
      messageExpression: >-
        'chaos is stopped by EmergencyStop ' + params.metadata.name + '; release it with `firebreak resume --stop ' + params.metadata.name + '`'
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: firebreak-stops-unreadable
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  policyName: firebreak-stops-unreadable
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
  validationActions: [Deny]
---
# Limits the role firebreak-approver to approving an experiment, and keeps it and firebreak-on-call from having a run deleted before its
# fault is reverted. A user who may also create or update the object is not affected.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: firebreak-approvals
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  failurePolicy: Fail
  matchConditions:
    - name: approves
      expression: request.resource.resource == 'experimentruns' || authorizer.requestResource.check('approve').allowed()
    - name: cannot-write
      expression: "!authorizer.requestResource.check('update').allowed() && !authorizer.requestResource.check('create').allowed()"
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups: [firebreak.dev]
        resources: [experimentruns, sanctionedexperiments]
        operations: [UPDATE]
        apiVersions: ["*"]
        scope: "*"
  variables:
    - name: annotations
      expression: "[oldObject, object].map(version, version.metadata.?annotations.orValue({}))"
  validations:
    - expression: "['finalizers', 'labels', 'ownerReferences'].all(key, dyn(object.metadata)[?key] == dyn(oldObject.metadata)[?key])"
      message: a user who may only approve or abort may not change finalizers, labels or owners
      reason: Forbidden
    - expression: |-
        request.resource.resource == 'experimentruns' ||
        object.spec == oldObject.spec &&
        variables.annotations.all(version, version.all(key,
          key in ['firebreak.dev/approved', 'firebreak.dev/approver'] || variables.annotations[0][?key] == variables.annotations[1][?key]))
      message: the role firebreak-approver may only approve an experiment, and not change it
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: firebreak-approvals
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  policyName: firebreak-approvals
  validationActions: [Deny]
---
# Limits the role firebreak-on-call to overrides, which admit no chaos. A user who may also update Exemptions is not affected.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: firebreak-overrides
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  failurePolicy: Fail
  matchConditions:
    - name: only-overrides
      expression: "authorizer.requestResource.check('override').allowed() && !authorizer.requestResource.check('update').allowed()"
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups: [firebreak.dev]
        resources: [exemptions]
        operations: [CREATE, UPDATE, DELETE]
        apiVersions: ["*"]
        scope: "*"
  validations:
    - expression: (object == null || has(object.spec.override)) && (oldObject == null || has(oldObject.spec.override))
      message: the role firebreak-on-call may write only overrides; see `firebreak exempt --override`
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: firebreak-overrides
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  policyName: firebreak-overrides
  validationActions: [Deny]
---
# Keeps Flux and Argo CD from restarting chaos that firebreak has ended. While firebreak is up, its mutating webhook has already
# put the object back into its stopped state, so this denies nothing.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: firebreak-syncs
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  failurePolicy: Ignore
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups: [argoproj.io, batch, chaos-mesh.org, litmuschaos.io]
        resources: ["*"]
        operations: [UPDATE]
        apiVersions: ["*"]
        scope: "*"
  matchConditions:
    - name: ended-by-firebreak
      expression: "'firebreak.dev/stopped-by' in oldObject.metadata.?annotations.orValue({}) && !has(oldObject.metadata.deletionTimestamp)"
    - name: is-a-sync
      expression: |-
        request.userInfo.username.matches('^system:serviceaccount:.*(argocd-application-controller|argocd-manager|helm-controller|kustomize-controller)$') ||
        request.?options.?fieldManager.orValue('') in ['argocd-application-controller', 'argocd-controller', 'helm-controller', 'kustomize-controller']
  variables:
    - name: stopped
      expression: |-
        [oldObject, object].map(version,
          request.resource.group == 'chaos-mesh.org' ? version.metadata.?annotations[?(
            version.kind == 'Workflow' ? 'workflow.chaos-mesh.org/abort' : 'experiment.chaos-mesh.org/pause')].orValue('') == 'true' :
          version.kind == 'ChaosEngine' ? version.spec.?engineState.orValue('') == 'stop' :
          version.kind == 'ChaosSchedule' ? !(version.spec.?scheduleState.orValue('') in ['', 'active']) :
          version.kind == 'Workflow' ? version.spec.?shutdown.orValue('') != '' :
          version.spec.?suspend.orValue(false) == true)
  validations:
    - expression: variables.stopped != [true, false]
      messageExpression: >-
        'chaos is stopped by ' + oldObject.metadata.annotations['firebreak.dev/stopped-by'] + '; while firebreak is down, remove it from Git to let the sync go on'
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: firebreak-syncs
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  policyName: firebreak-syncs
  validationActions: [Deny]
---
# The garbage collector deletes an object whose owner has a wrong UID. So firebreak could otherwise remove its own webhooks.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: firebreak-webhook-owner
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  failurePolicy: Fail
  paramKind: {apiVersion: v1, kind: Namespace}
  matchConditions:
    - name: is-firebreak
      expression: request.userInfo.username == 'system:serviceaccount:firebreak:firebreak'
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchLabels: {app.kubernetes.io/name: firebreak}
    resourceRules:
      - apiGroups: [admissionregistration.k8s.io]
        resources: [mutatingwebhookconfigurations, validatingwebhookconfigurations]
        operations: [UPDATE]
        apiVersions: ["*"]
        scope: "*"
  validations:
    - expression: |-
        has(oldObject.metadata.ownerReferences) ||
        object.metadata.?ownerReferences.orValue([]).all(owner, owner.apiVersion == 'v1' && owner.uid == params.metadata.uid)
      message: firebreak may add only the true UID of its namespace to metadata.ownerReferences
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: firebreak-webhook-owner
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  policyName: firebreak-webhook-owner
  paramRef: {name: firebreak, parameterNotFoundAction: Allow}
  validationActions: [Deny]
