# Common CEL rules that no built-in limit covers. Copy the ones you need. Documented and tested in rules.md.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  name: rules
  annotations:
    argocd.argoproj.io/sync-wave: "-1"
spec:
  matchConditions:
    - name: chaos-only # manual pod deletions and node drains are left to other policies
      expression: experiment.declared
    - name: not-our-own # firebreak's scheduler only runs experiments that are already approved
      expression: "!request.userInfo.username.startsWith('system:serviceaccount:firebreak:')"
  variables:
    - name: annotations
      expression: object.metadata.?annotations.orValue({})
    - name: change
      expression: variables.annotations[?'firebreak.dev/change'].orValue('')
    - name: team
      expression: "namespaceObject == null ? '' : namespaceObject.metadata.?labels[?'team'].orValue('')"
    - name: account # Litmus runs the experiment as this ServiceAccount; the author can name any
      expression: "object.kind != 'ChaosEngine' ? '' : object.spec.?chaosServiceAccount.orValue('')"
  rules:
    - name: change-named
      expression: variables.change.matches('^CHG-[0-9]+$')
      messageExpression: |-
        'the annotation firebreak.dev/change is ' +
        (variables.change == '' ? 'missing' : '"' + variables.change + '"') + ', expected one such as "CHG-4711"'
      reason: ChangeMissing
    - name: victims-have-an-owner
      expression: blast.groups.all(group, group.namespaceLabels[?'team'].orValue('') != '')
      messageExpression: |-
        'no owner: the label team is missing on namespace ' +
        blast.groups.filter(group, group.namespaceLabels[?'team'].orValue('') == '').map(group, group.namespace).distinct().join(', ')
      reason: OwnerMissing
    - name: own-team-only
      expression: |-
        variables.team == 'sre' ||
        blast.groups.all(group, group.namespaceLabels[?'team'].orValue('') == variables.team)
      messageExpression: "'team \"' + variables.team + '\" targets workloads of another team; only team sre may do that'"
      reason: ForeignTeam
    - name: namespaces-named
      expression: experiment.targets.all(target, target.of != 'Pods' || has(target.namespaces))
      message: the experiment selects pods in all namespaces, or by namespace label; list the namespaces
      reason: NamespacesNotNamed
    - name: one-zone
      expression: blast.zones.size() <= 1
      messageExpression: "'the experiment can affect ' + string(blast.zones.size()) + ' zones at once'"
      reason: ZonesTooMany
    - name: nobody-declined
      expression: |-
        !blast.pods.exists(pod, pod.annotations[?'firebreak.dev/chaos'].orValue('') == 'declined')
      messageExpression: |-
        'declined by ' +
        blast.pods.filter(pod, pod.annotations[?'firebreak.dev/chaos'].orValue('') == 'declined').map(pod, pod.name).join(', ')
      reason: PodDeclined
    - name: nothing-broken-already
      expression: blast.groups.all(group, group.healthy == group.size)
      messageExpression: |-
        blast.groups.filter(group, group.healthy != group.size)
          .map(group, group.kind + ' ' + group.name + ' has ' + string(group.healthy) + ' of ' + string(group.size) + ' pods').join(', ')
      reason: AlreadyDegraded
    - name: time-to-stop
      expression: experiment.faults.all(fault, fault.intensity.grace != duration('0s') || fault.action != 'PodKill')
      message: killing a pod without a grace period does not test its shutdown; set gracePeriod
      reason: GraceMissing
    - name: runs-apart
      expression: experiment.schedule == null || experiment.schedule.shortestGap >= duration('1h')
      messageExpression: "'the experiment repeats after ' + string(experiment.schedule.shortestGap) + ', too soon to verify recovery'"
      reason: RunsTooOften
    - name: account-known
      expression: variables.account in ['', 'litmus-admin', 'chaos-runner']
      messageExpression: "'the engine runs as ' + variables.account"
      reason: AccountForeign
