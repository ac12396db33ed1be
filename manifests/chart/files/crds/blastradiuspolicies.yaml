# Generated from the `spec` types in src; do not edit. Also printed by `firebreak crds`.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: blastradiuspolicies.firebreak.dev
spec:
  group: firebreak.dev
  names:
    categories:
    - firebreak
    kind: BlastRadiusPolicy
    plural: blastradiuspolicies
    shortNames:
    - brp
    singular: blastradiuspolicy
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.enforcement
      name: Enforcement
      type: string
    - jsonPath: .spec.protects
      name: Protects
      type: string
    - jsonPath: .spec.rules[*].name
      name: Rules
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=='Ready')].status
      name: Ready
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: BlastRadiusPolicy limits what chaos may do to the pods that it protects.
        properties:
          spec:
            description: |-
              Limits on what chaos may do to the protected pods. Every policy that protects an affected pod
              applies, so the strictest one wins.
            properties:
              deletions:
                description: |-
                  Rules for requests that destroy the data of protected databases. A policy guards that data if it
                  has this section, even an empty one.
                properties:
                  enforcement:
                    description: >-
                      Action to take on a request that violates these rules. Defaults to
                      `spec.enforcement`.
                    enum:
                    - Deny
                    - Warn
                    - Audit
                    type: string
                  evenIfDataStays:
                    description: >-
                      If true, `require` also applies to the deletion of a database whose claims or
                      volumes stay. Defaults to true.
                    type: boolean
                  keepVolumes:
                    description: |-
                      If true, firebreak sets the volumes of the databases to `Retain`, so that `firebreak undelete` can bring them
                      back. It does so in Audit mode too. Defaults to true.
                    type: boolean
                  maxBackupAge:
                    description: Age up to which a backup counts as recent. Defaults to `26h`.
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                    type: string
                  maxConfirmationAge:
                    description: >-
                      Age at which a confirmation lapses. One in the database's first manifest is
                      ignored. Defaults to `24h`.
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                    type: string
                  require:
                    description: |-
                      `Backup` admits a request if a recent backup would outlive it, or if the loss is confirmed.
                      `Confirmation` admits it only if the loss is confirmed. Defaults to `Confirmation`.
                    enum:
                    - Backup
                    - Confirmation
                    type: string
                  secondPerson:
                    description: >-
                      If true, a confirmation counts only if two people agree. ServiceAccounts do not
                      count.
                    type: boolean
                type: object
              drains:
                description: |-
                  Rules for evictions and deletions of the members of protected databases. A policy guards those if
                  it has this section, even an empty one, or limits for databases.
                properties:
                  judgeAs:
                    description: |-
                      `Maintenance` asks only whether the database keeps serving and keeps its data, one member at a
                      time. `Chaos` applies every limit, window, rule and match condition of the policy. Defaults to `Maintenance`.
                    enum:
                    - Chaos
                    - Maintenance
                    type: string
                  judgeAutoscalers:
                    description: |-
                      If true, evictions by autoscalers and node managers in any namespace are judged too, such as
                      those of Karpenter, cluster-autoscaler and the descheduler, and all from `kube-system`. Defaults to true.
                    type: boolean
                  whenStuck:
                    description: |-
                      Action to take if neither a retry nor a switchover can make an eviction satisfy the limits, as
                      with a single member. `Deny` blocks the drain, and also has a primary wait for a switchover that nothing starts. Defaults to `Warn`.
                    enum:
                    - Warn
                    - Deny
                    type: string
                type: object
              edition:
                description: |-
                  With `2027`, the policy starts from the limits of the baseline, and guards chaos, maintenance, updates
                  and data. A field that is set still wins. Without it, the policy adds only what it says.
                  `firebreak check --show-policies` prints the result.
                enum:
                - 2027
                type: integer
              enforcement:
                description: |-
                  Action to take on a violation: `Deny` rejects the request, `Warn` returns a warning, and
                  `Audit` only records it. Defaults to `Deny`.
                enum:
                - Deny
                - Warn
                - Audit
                type: string
              limits:
                description: Limits on chaos that affects the protected pods.
                properties:
                  accounts:
                    description: |-
                      Users that may start chaos on the protected pods. Defaults to anyone who is authorized to
                      create the chaos object.
                    properties:
                      allow:
                        description: |-
                          User names, such as `system:serviceaccount:chaos-*:*`, and groups, such as `group:sre`. `*`
                          matches any string.
                        items:
                          type: string
                        maxItems: 256
                        type: array
                    required:
                    - allow
                    type: object
                  actions:
                    description: Allowed actions. Defaults to all actions.
                    properties:
                      allow:
                        description: Actions to allow. All others are denied.
                        items:
                          enum:
                          - PodKill
                          - PodFailure
                          - ContainerKill
                          - NetworkPartition
                          - NetworkDelay
                          - NetworkLoss
                          - NetworkDuplicate
                          - NetworkCorrupt
                          - NetworkBandwidth
                          - CpuStress
                          - MemoryStress
                          - IoStress
                          - DiskFill
                          - IoDelay
                          - IoFault
                          - DiskCorruption
                          - BlockDelay
                          - ClockSkew
                          - DnsError
                          - DnsRandom
                          - KernelFault
                          - HttpFault
                          - JvmFault
                          - Scale
                          - NodeDrain
                          - NodeRestart
                          - NodeStop
                          - NodeStress
                          - VolumeLoss
                          - MachineFault
                          - ArbitraryCode
                          type: string
                        maxItems: 64
                        type: array
                      deny:
                        description: Actions to deny. All others are allowed.
                        items:
                          enum:
                          - PodKill
                          - PodFailure
                          - ContainerKill
                          - NetworkPartition
                          - NetworkDelay
                          - NetworkLoss
                          - NetworkDuplicate
                          - NetworkCorrupt
                          - NetworkBandwidth
                          - CpuStress
                          - MemoryStress
                          - IoStress
                          - DiskFill
                          - IoDelay
                          - IoFault
                          - DiskCorruption
                          - BlockDelay
                          - ClockSkew
                          - DnsError
                          - DnsRandom
                          - KernelFault
                          - HttpFault
                          - JvmFault
                          - Scale
                          - NodeDrain
                          - NodeRestart
                          - NodeStop
                          - NodeStress
                          - VolumeLoss
                          - MachineFault
                          - ArbitraryCode
                          type: string
                        maxItems: 64
                        type: array
                    type: object
                    x-kubernetes-validations:
                    - message: exactly one of allow and deny must be set
                      rule: has(self.allow) != has(self.deny)
                  database:
                    description: Additional limits that apply to databases.
                    properties:
                      backup:
                        description: Requirements on the backups of the database.
                        properties:
                          maxAge:
                            description: Maximum age of the latest completed backup.
                            maxLength: 32
                            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                            type: string
                          maxArchiveLag:
                            description: >-
                              Maximum age of the latest restorable time, for `requirePointInTime`. Defaults
                              to `1h`.
                            maxLength: 32
                            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                            type: string
                          maxRestoreTestAge:
                            description: Maximum time since a restore drill of the database last passed.
                            maxLength: 32
                            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                            type: string
                          onUnknown:
                            description: >-
                              Action to take if the backup status of the database is unknown. Defaults to
                              `Deny`.
                            enum:
                            - Deny
                            - Warn
                            - Allow
                            type: string
                          requirePointInTime:
                            description: If true, the database must be restorable to a recent point in time.
                            type: boolean
                        type: object
                      dependencies:
                        description: |-
                          Action to take if chaos can take down the proxies, the storage or the operator that a database
                          depends on. Defaults to `Warn`.
                        enum:
                        - Warn
                        - Deny
                        type: string
                      maxReplicationLag:
                        description: Maximum replication lag. Unknown lag exceeds the limit.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                      maxUnits:
                        description: |-
                          Maximum number of units of one resource that one experiment may hit at once, such as the
                          shards and config servers of a sharded cluster. Most resources are a single database and
                          have no units.
                        minimum: 1.0
                        type: integer
                      minStandbys:
                        description: |-
                          Minimum number of healthy members, able to take over, that must remain whenever the primary
                          is hit. Defaults to 1.
                        minimum: 1.0
                        type: integer
                      primary:
                        description: |-
                          Whether the primary may be hit. Defaults to `Never`. If every member accepts writes,
                          `quorum` applies instead. If there is a single primary but it cannot be identified, every
                          member is protected.
                        enum:
                        - Never
                        - WithHealthyStandby
                        type: string
                      primaryInRuns:
                        description: |-
                          Replaces `primary` for the runs of sanctioned experiments. With `WithHealthyStandby`, they may test a
                          failover while all other chaos must spare the primary. Defaults to `primary`.
                        enum:
                        - Never
                        - WithHealthyStandby
                        type: string
                      quorum:
                        description: |-
                          Whether a database that needs a majority of members, or a number of standbys, to serve must
                          keep them in the worst case. Defaults to `Keep`.
                        enum:
                        - Keep
                        - Ignore
                        type: string
                      state:
                        description: State that a database must be in before it may be hit. Defaults to `Healthy`.
                        enum:
                        - Healthy
                        - Any
                        type: string
                      writeStalls:
                        description: |-
                          Action to take if a fault can block commits although quorum is kept, as isolating a synchronous
                          standby does. Defaults to `Deny`.
                        enum:
                        - Warn
                        - Deny
                        type: string
                    type: object
                  effects:
                    description: |-
                      Allowed effects. Defaults to all except `Corrupting`. On a database, `Corrupting` requires
                      an Exemption even if it is listed here.
                    items:
                      enum:
                      - Degraded
                      - Isolated
                      - Down
                      - Corrupting
                      type: string
                    maxItems: 4
                    type: array
                  intensity:
                    description: |-
                      Maximum intensity of a fault. A fault that does not specify its intensity exceeds the limit
                      for its action.
                    properties:
                      cpuPercent:
                        description: Maximum CPU load, in percent.
                        minimum: 0.0
                        type: integer
                      diskFillPercent:
                        description: Maximum disk fill, in percent.
                        minimum: 0.0
                        type: integer
                      latency:
                        description: Maximum delay added to each packet, call or file operation.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                      lossPercent:
                        description: Maximum percentage of packets that are lost or corrupted.
                        minimum: 0.0
                        type: integer
                      memoryPercent:
                        description: Maximum memory consumption, as a percentage of the memory limit.
                        minimum: 0.0
                        type: integer
                    type: object
                  maxConcurrent:
                    description: >-
                      Maximum number of concurrent experiments on one workload or database, including
                      the new one.
                    minimum: 1.0
                    type: integer
                  maxDuration:
                    description: |-
                      Maximum duration of a fault. A fault that never ends exceeds any limit, and an instantaneous
                      fault satisfies any limit.
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                    type: string
                  maxDurations:
                    additionalProperties:
                      maxLength: 32
                      pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                      type: string
                    description: |-
                      Maximum duration of a fault, by action. If `maxDuration` is also set, the smaller limit
                      applies.
                    maxProperties: 31
                    type: object
                    x-kubernetes-validations:
                    - message: each key must be the name of an action, such as NetworkPartition
                      rule: >-
                        self.all(action, action in ['PodKill', 'PodFailure', 'ContainerKill',
                        'NetworkPartition', 'NetworkDelay', 'NetworkLoss', 'NetworkDuplicate', 'NetworkCorrupt',
                        'NetworkBandwidth', 'CpuStress', 'MemoryStress', 'IoStress', 'DiskFill',
                        'IoDelay', 'IoFault', 'DiskCorruption', 'BlockDelay', 'ClockSkew', 'DnsError',
                        'DnsRandom', 'KernelFault', 'HttpFault', 'JvmFault', 'Scale', 'NodeDrain', 'NodeRestart',
                        'NodeStop', 'NodeStress', 'VolumeLoss', 'MachineFault', 'ArbitraryCode'])
                  maxNamespaces:
                    description: Maximum number of namespaces in which one experiment may hit pods.
                    minimum: 0.0
                    type: integer
                  maxNodes:
                    description: Maximum number of nodes that one experiment may affect at once.
                    minimum: 0.0
                    type: integer
                  maxPods:
                    description: Maximum number of pods that one experiment may hit at once, in the worst case.
                    minimum: 0.0
                    type: integer
                  maxSharePercent:
                    description: >-
                      Maximum percentage of each workload or database that one experiment may hit at
                      once.
                    maximum: 100.0
                    minimum: 0.0
                    type: integer
                  minHealthy:
                    description: |-
                      Minimum number of healthy pods that must remain in each workload or database in the worst
                      case: a number such as `2`, or a percentage of its size such as `60%`, rounded up.
                      Experiments that are already live are taken into account.
                    minimum: 0.0
                    pattern: ^([0-9]|[1-9][0-9]|100)%$
                    x-kubernetes-int-or-string: true
                  minInterval:
                    description: |-
                      Minimum time between two runs of a schedule, and between the start of one experiment and the
                      next on the same workload or database.
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                    type: string
                  optIn:
                    description: Label that pods or their namespace must have before chaos may reach them.
                    properties:
                      label:
                        description: Key of the label.
                        maxLength: 317
                        minLength: 1
                        type: string
                      scope:
                        description: "Objects that must have the label: `Namespace`, `Pod` or `Either`. Defaults to `Either`."
                        enum:
                        - Namespace
                        - Pod
                        - Either
                        type: string
                      value:
                        description: Required value of the label.
                        maxLength: 63
                        type: string
                    required:
                    - label
                    - value
                    type: object
                  protected:
                    description: If true, no chaos may reach the protected pods.
                    type: boolean
                  requireRecognition:
                    description: |-
                      If true, chaos may reach a StatefulSet with volumes only if it is recognized as a database or
                      annotated with `firebreak.dev/database: none`. Otherwise it gets a warning.
                    type: boolean
                  respectBudgets:
                    description: |-
                      If true, the worst case must not violate any PodDisruptionBudget. Chaos tools themselves
                      bypass PodDisruptionBudgets.
                    type: boolean
                type: object
              matchConditions:
                description: |-
                  CEL conditions that must all be true for the policy to apply to chaos. Its guards on maintenance,
                  updates and data do not depend on them. They have the same inputs as rules, except for `variables`.
                  A condition that fails to evaluate is a violation, unless another one is false.
                items:
                  description: A CEL condition that determines whether a policy applies.
                  properties:
                    expression:
                      description: CEL expression of type bool that must be true for the policy to apply.
                      maxLength: 16384
                      minLength: 1
                      type: string
                    name:
                      description: Name of the condition.
                      maxLength: 317
                      minLength: 1
                      pattern: ^([a-z0-9.-]+/)?[A-Za-z0-9]([A-Za-z0-9_.-]*[A-Za-z0-9])?$
                      type: string
                  required:
                  - expression
                  - name
                  type: object
                maxItems: 64
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              onBreach:
                description: |-
                  Action to take when chaos that is already live comes to violate the policy, for example
                  because another member fails: `Report` emits an Event, a metric and an audit finding, and
                  `Abort` also stops the chaos. Only applies with the enforcement `Deny`. Defaults to `Abort`.
                enum:
                - Report
                - Abort
                type: string
              protects:
                description: |-
                  Selects the pods that the policy protects. Matching uses the affected pods, never the
                  namespace of the chaos object. Defaults to all pods.
                properties:
                  databases:
                    description: |-
                      Restricts the policy to databases of these kinds, such as `PerconaXtraDBCluster` or, with
                      the API group, `Cluster.postgresql.cnpg.io`, or of these profiles or engines, such as
                      `vault` or `postgresql`. Use `StatefulSet` for databases that are recognized without an operator, and
                      `*` for all databases. If unset, both databases and other workloads are protected.
                    items:
                      type: string
                    maxItems: 64
                    minItems: 1
                    type: array
                  except:
                    description: >-
                      Databases that the policy does not protect, although they match. Other policies
                      still protect them.
                    items:
                      description: A database that a policy leaves out for good.
                      properties:
                        name:
                          description: Name of the database, as `firebreak databases` shows it.
                          maxLength: 253
                          minLength: 1
                          type: string
                        namespace:
                          description: Namespace of the database.
                          maxLength: 63
                          minLength: 1
                          type: string
                        reason:
                          description: Why it needs no protection by this policy.
                          maxLength: 1024
                          minLength: 1
                          type: string
                      required:
                      - name
                      - namespace
                      - reason
                      type: object
                    maxItems: 256
                    type: array
                  namespaces:
                    description: |-
                      Namespaces of the workload or database: a list of names, or a label selector. Defaults to all
                      namespaces.
                    items:
                      maxLength: 63
                      minLength: 1
                      type: string
                    properties:
                      matchExpressions:
                        description: Label selector requirements.
                        items:
                          description: A requirement on one label.
                          properties:
                            key:
                              description: Key of the label.
                              maxLength: 317
                              minLength: 1
                              type: string
                            operator:
                              description: Relationship between the label and `values`.
                              enum:
                              - In
                              - NotIn
                              - Exists
                              - DoesNotExist
                              type: string
                            values:
                              description: Values to compare the label with. Only for `In` and `NotIn`.
                              items:
                                type: string
                              maxItems: 64
                              type: array
                          required:
                          - key
                          - operator
                          type: object
                        maxItems: 64
                        type: array
                      matchLabels:
                        additionalProperties:
                          type: string
                        description: Labels and their required values.
                        type: object
                    x-kubernetes-preserve-unknown-fields: true
                  pods:
                    description: |-
                      Label selector for pods. A workload or database is protected if any of its pods matches.
                      Defaults to all pods.
                    properties:
                      matchExpressions:
                        description: Label selector requirements.
                        items:
                          description: A requirement on one label.
                          properties:
                            key:
                              description: Key of the label.
                              maxLength: 317
                              minLength: 1
                              type: string
                            operator:
                              description: Relationship between the label and `values`.
                              enum:
                              - In
                              - NotIn
                              - Exists
                              - DoesNotExist
                              type: string
                            values:
                              description: Values to compare the label with. Only for `In` and `NotIn`.
                              items:
                                type: string
                              maxItems: 64
                              type: array
                          required:
                          - key
                          - operator
                          type: object
                        maxItems: 64
                        type: array
                      matchLabels:
                        additionalProperties:
                          type: string
                        description: Labels and their required values.
                        type: object
                    type: object
                type: object
              rules:
                description: |-
                  Custom CEL rules, for checks that the built-in limits do not cover. A rule is violated if it
                  is not true, fails to evaluate, or takes more than 1,000,000 steps.
                items:
                  description: A custom CEL rule.
                  properties:
                    expression:
                      description: >-
                        CEL expression of type bool that must be true. Use `firebreak rules eval` to
                        try it out.
                      maxLength: 16384
                      minLength: 1
                      type: string
                    message:
                      description: >-
                        Single-line message that is reported if the rule is violated. Defaults to the
                        expression.
                      maxLength: 1024
                      minLength: 1
                      type: string
                    messageExpression:
                      description: |-
                        CEL expression of type string that produces the violation message. If it fails, or returns
                        an empty or multi-line string, `message` is used instead.
                      maxLength: 16384
                      minLength: 1
                      type: string
                    name:
                      description: Name of the rule.
                      maxLength: 317
                      minLength: 1
                      pattern: ^([a-z0-9.-]+/)?[A-Za-z0-9]([A-Za-z0-9_.-]*[A-Za-z0-9])?$
                      type: string
                    reason:
                      description: |-
                        Machine-readable reason in PascalCase, which an Exemption can list in `permits`. Defaults to
                        `RuleNotKept`.
                      maxLength: 63
                      minLength: 1
                      pattern: ^[A-Z][A-Za-z0-9]*$
                      type: string
                  required:
                  - expression
                  - name
                  type: object
                maxItems: 64
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              suspectedChaos:
                description: |-
                  Enforcement for objects that are not declared as chaos and whose effect cannot be
                  determined, such as a script with run-time values and broad RBAC permissions. Never stricter
                  than `enforcement`. Defaults to `Audit`.
                enum:
                - Deny
                - Warn
                - Audit
                type: string
              teams:
                description: >-
                  Rules for a cluster that several teams share. They apply only with the
                  enforcement `Deny`.
                properties:
                  enforcement:
                    description: "`Deny` applies these rules, and `Warn` and `Audit` turn them off. Defaults to `spec.enforcement`."
                    enum:
                    - Deny
                    - Warn
                    - Audit
                    type: string
                  isolate:
                    description: |-
                      Isolates the namespaces that `protects.namespaces` selects. An object in another namespace cannot
                      back up, restore or reserve their databases.
                    type: boolean
                  requireConsent:
                    description: |-
                      If true, a SanctionedExperiment in another namespace may target the protected namespaces only if
                      they trust it, whoever its author is. The same holds for other chaos that Flux or Argo CD applies.
                    type: boolean
                  secondPerson:
                    description: |-
                      Objects that a second user must approve: `Runs` that can hit the protected pods, and
                      `Exemptions` for those pods, from any policy.
                    items:
                      description: Objects that can need approval.
                      enum:
                      - Runs
                      - Exemptions
                      type: string
                    maxItems: 2
                    type: array
                  trustedNamespaces:
                    description: >-
                      Namespaces whose objects may still back up, restore, reserve and target those
                      databases.
                    items:
                      type: string
                    maxItems: 64
                    type: array
                type: object
              updates:
                description: |-
                  Rules for updates, and for other requests that leave a protected database worse off. Without this
                  section, a policy only warns of those.
                properties:
                  whenHarmful:
                    description: |-
                      Action to take on an unconfirmed request after which a database would not serve, not start again,
                      lose its data or lose its backups. What is plainly meant, such as a pause, only ever gets a warning.
                      Defaults to `Deny`.
                    enum:
                    - Warn
                    - Deny
                    type: string
                type: object
              variables:
                description: |-
                  Named CEL expressions for use in rules, for example as `variables.owner`. A variable can
                  refer to those defined before it. Each is evaluated at most once, on first use.
                items:
                  description: A named CEL expression.
                  properties:
                    expression:
                      description: CEL expression of any type.
                      maxLength: 16384
                      minLength: 1
                      type: string
                    name:
                      description: Name by which expressions refer to the variable.
                      maxLength: 63
                      minLength: 1
                      pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                      type: string
                  required:
                  - expression
                  - name
                  type: object
                maxItems: 64
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              windows:
                description: Times at which chaos is allowed. If unset, chaos is allowed at any time.
                properties:
                  allow:
                    description: Hours during which chaos is allowed. Defaults to all hours.
                    items:
                      description: A time range on some days of the week.
                      properties:
                        days:
                          description: Days of the week. Defaults to every day.
                          items:
                            description: A day of the week.
                            enum:
                            - Mon
                            - Tue
                            - Wed
                            - Thu
                            - Fri
                            - Sat
                            - Sun
                            type: string
                          maxItems: 7
                          minItems: 1
                          type: array
                        from:
                          description: Start time, such as `09:00`.
                          maxLength: 5
                          pattern: ^([01][0-9]|2[0-3]):[0-5][0-9]$
                          type: string
                        to:
                          description: |-
                            End time, such as `16:00`. `24:00` is the end of the day. A time at or before `from` refers
                            to the next day.
                          maxLength: 5
                          pattern: ^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$
                          type: string
                      required:
                      - from
                      - to
                      type: object
                    maxItems: 64
                    minItems: 1
                    type: array
                  blackouts:
                    description: >-
                      Periods during which no chaos may run. An experiment must not overlap one, even
                      partly.
                    items:
                      description: |-
                        A period during which no chaos may run. It is recurring (`schedule` and `duration`), one-time
                        (`from` and `to`), or follows the database's backup schedule (`fromDatabaseBackups`).
                      properties:
                        duration:
                          description: |-
                            Duration of a recurring blackout. With `fromDatabaseBackups`, the assumed duration of a
                            backup, which defaults to 1h.
                          maxLength: 32
                          pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                          type: string
                        from:
                          description: Start of a one-time blackout.
                          format: date-time
                          maxLength: 40
                          type: string
                        fromDatabaseBackups:
                          description: |-
                            If true, the blackout is in effect while a backup is due to be running according to the
                            database's own backup schedules.
                          type: boolean
                        haltRunning:
                          description: If true, experiments that are running when the blackout starts are stopped.
                          type: boolean
                        name:
                          description: Name of the blackout, shown in messages.
                          maxLength: 63
                          minLength: 1
                          type: string
                        schedule:
                          description: >-
                            Start of a recurring blackout, as a five-field cron expression such as `0 0 28
                            * *`.
                          maxLength: 256
                          minLength: 1
                          type: string
                        to:
                          description: End of a one-time blackout.
                          format: date-time
                          maxLength: 40
                          type: string
                      required:
                      - name
                      type: object
                      x-kubernetes-validations:
                      - message: "exactly one of schedule and duration, from and to, or fromDatabaseBackups: true must be set"
                        rule: "(has(self.schedule) ? 1 : 0) + (has(self.from) || has(self.to) ? 1 : 0) + (has(self.fromDatabaseBackups) && self.fromDatabaseBackups ? 1 : 0) == 1"
                      - message: duration is required when schedule is set
                        rule: "!has(self.schedule) || has(self.duration)"
                      - message: from and to must be set together
                        rule: has(self.from) == has(self.to)
                    maxItems: 64
                    type: array
                  timeZone:
                    description: >-
                      IANA time zone for the allowed hours and the blackout schedules. Defaults to
                      `UTC`.
                    maxLength: 64
                    minLength: 1
                    type: string
                type: object
            type: object
          status:
            description: Observed state of a BlastRadiusPolicy.
            properties:
              conditions:
                description: |-
                  Conditions of the policy. `Ready` reports whether the policy is valid and can be evaluated.
                  `Audited` reports the findings of the last audit for this policy. `SelectsNothing` is present
                  while `protects` matches nothing in the cluster.
                items:
                  description: One aspect of the current state of a resource.
                  properties:
                    lastTransitionTime:
                      description: Time at which the status last changed.
                      format: date-time
                      maxLength: 40
                      type: string
                    message:
                      description: Human-readable explanation of the status.
                      type: string
                    observedGeneration:
                      description: Generation of the object that the condition was computed from.
                      format: int64
                      type: integer
                    reason:
                      description: Machine-readable reason for the status.
                      type: string
                    status:
                      description: "Status of the condition: `True` or `False`."
                      type: string
                    type:
                      description: Type of the condition, such as `Ready`.
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                type: array
              databases:
                description: Number of databases that the policy currently protects.
                minimum: 0.0
                type: integer
              observedGeneration:
                description: Generation of the policy that the conditions describe.
                format: int64
                type: integer
              workloads:
                description: Number of workloads that the policy currently protects.
                minimum: 0.0
                type: integer
            type: object
        required:
        - spec
        title: BlastRadiusPolicy
        type: object
    served: true
    storage: true
    subresources:
      status: {}
