# Generated from the `spec` types in src; `firebreak crds` prints the same.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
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
        description: What chaos may do to the pods that it protects.
        properties:
          spec:
            description: >-
              What chaos may do to the pods that it protects. Every policy that protects a
              victim applies, so that the strictest wins.
            properties:
              enforcement:
                default: Deny
                description: "How its violations count; absent: `Deny`."
                enum:
                - Deny
                - Warn
                - Audit
                type: string
              limits:
                default: {}
                description: What is permitted.
                properties:
                  accounts:
                    description: "Who may start chaos here; absent: anyone who may create the object."
                    properties:
                      allow:
                        description: >-
                          Names of users, such as `system:serviceaccount:chaos-*:*`, and groups, such as
                          `group:sre`. `*` stands for any text.
                        items:
                          type: string
                        maxItems: 256
                        type: array
                    required:
                    - allow
                    type: object
                  actions:
                    description: "Which actions are permitted; absent: all."
                    properties:
                      allow:
                        description: Only these.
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
                        description: All but these.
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
                    - message: either allow or deny
                      rule: has(self.allow) != has(self.deny)
                  database:
                    description: What holds for databases beside the limits above.
                    properties:
                      backup:
                        description: Which backup it must have.
                        properties:
                          maxAge:
                            description: How old its newest finished backup may be.
                            maxLength: 32
                            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                            type: string
                          onUnknown:
                            default: Deny
                            description: "What follows when its backups cannot be told; absent: `Deny`."
                            enum:
                            - Deny
                            - Warn
                            - Allow
                            type: string
                          requirePointInTime:
                            description: Whether it must be restorable to a point in time.
                            type: boolean
                        type: object
                      maxReplicationLag:
                        description: >-
                          How far its replicas may lag behind. Where nothing tells the lag it counts as
                          too long.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                        type: string
                      maxUnits:
                        description: >-
                          Units of one resource that one experiment may hit at once, such as the shards
                          of a sharded cluster and its config servers. Most resources are a single database,
                          and have none.
                        minimum: 1.0
                        type: integer
                      minStandbys:
                        description: "Healthy members able to take over that must be left whenever the primary is hit; absent: 1."
                        minimum: 1.0
                        type: integer
                      primary:
                        default: Never
                        description: "Whether the primary may be hit; absent: `Never`. Where any member may be written to, `quorum` decides; where one is and nothing tells which, every member is guarded."
                        enum:
                        - Never
                        - WithHealthyStandby
                        type: string
                      quorum:
                        default: Keep
                        description: "Whether a database that needs a majority, or a number of standbys, to serve must keep it; absent: `Keep`."
                        enum:
                        - Keep
                        - Ignore
                        type: string
                      state:
                        default: Any
                        description: "In which state a database may be hit; absent: `Any`."
                        enum:
                        - Healthy
                        - Any
                        type: string
                    type: object
                  effects:
                    description: "Which effects are permitted; absent: all but `Corrupting`, which on a database takes an Exemption even where it is listed."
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
                    description: >-
                      How strong a fault may be. One that does not say how strong it is is over the
                      bound for its action.
                    properties:
                      cpuPercent:
                        description: Load on the processor, in percent.
                        minimum: 0.0
                        type: integer
                      diskFillPercent:
                        description: Disk filled, in percent.
                        minimum: 0.0
                        type: integer
                      latency:
                        description: Delay added to each packet, call or file operation.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                        type: string
                      lossPercent:
                        description: Packets lost or corrupted, in percent.
                        minimum: 0.0
                        type: integer
                      memoryPercent:
                        description: Memory taken, in percent of the limit.
                        minimum: 0.0
                        type: integer
                    type: object
                  maxConcurrent:
                    description: >-
                      Experiments that may be live at once on one workload or database, the new one
                      included.
                    minimum: 1.0
                    type: integer
                  maxDuration:
                    description: >-
                      How long a fault may last. A fault that nothing ends is over every bound; one
                      that acts in an instant is under all.
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    type: string
                  maxDurations:
                    additionalProperties:
                      maxLength: 32
                      pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                      type: string
                    description: >-
                      How long a fault may last, by action. Where `maxDuration` bounds it too, the
                      smaller one counts.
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
                    description: Namespaces in which one experiment may hit pods.
                    minimum: 0.0
                    type: integer
                  maxNodes:
                    description: Nodes that one experiment may take at once.
                    minimum: 0.0
                    type: integer
                  maxPods:
                    description: Pods that one experiment may hit at once, at worst.
                    minimum: 0.0
                    type: integer
                  maxSharePercent:
                    description: >-
                      The share of each workload or database that one experiment may hit at once, in
                      percent of its size.
                    maximum: 100.0
                    minimum: 0.0
                    type: integer
                  minHealthy:
                    description: "Healthy pods of each workload or database that must be left in the worst case: a number such as `2`, or a percentage of its size such as `60%`, rounded up. Experiments that are live already count too."
                    minimum: 0.0
                    pattern: ^([0-9]|[1-9][0-9]|100)%$
                    x-kubernetes-int-or-string: true
                  minInterval:
                    description: >-
                      The shortest time between two runs of a schedule, and between the start of an
                      experiment and the next one on the same workload or database.
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    type: string
                  optIn:
                    description: Chaos may reach only pods, or namespaces, that carry this label.
                    properties:
                      label:
                        description: The label's key.
                        maxLength: 317
                        minLength: 1
                        type: string
                      scope:
                        default: Either
                        description: "What must carry it; absent: `Either`. (Not `on`, which YAML reads as `true`.)"
                        enum:
                        - Namespace
                        - Pod
                        - Either
                        type: string
                      value:
                        description: The value it must have.
                        maxLength: 63
                        type: string
                    required:
                    - label
                    - value
                    type: object
                  protected:
                    description: "`true`: no chaos may reach these pods at all."
                    type: boolean
                  respectBudgets:
                    description: "`true`: the worst case may not break a PodDisruptionBudget, although chaos tools bypass budgets."
                    type: boolean
                type: object
              matchConditions:
                description: >-
                  The policy is not asked, its limits neither, unless all of them are true. They
                  see what rules see but `variables`. One that errs is a violation, unless another
                  is false.
                items:
                  description: A condition in CEL under which a policy is asked.
                  properties:
                    expression:
                      description: The expression that must be true, of type bool.
                      maxLength: 16384
                      minLength: 1
                      type: string
                    name:
                      description: Its name.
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
              protects:
                default: {}
                description: "Whose pods; absent: all. Decided by the victim, never by where the chaos object lies."
                properties:
                  databases:
                    description: "Databases of these kinds only: `PerconaXtraDBCluster`, or with the API group `Cluster.postgresql.cnpg.io`; `StatefulSet` for those recognised without an operator; `*` for every database. Absent: databases and workloads alike."
                    items:
                      type: string
                    maxItems: 64
                    minItems: 1
                    type: array
                  namespaces:
                    description: "Those in namespaces with these labels; absent: in every namespace."
                    properties:
                      matchExpressions:
                        description: Conditions on single labels.
                        items:
                          description: A condition on one label.
                          properties:
                            key:
                              description: The label's key.
                              maxLength: 317
                              minLength: 1
                              type: string
                            operator:
                              description: How it is compared.
                              enum:
                              - In
                              - NotIn
                              - Exists
                              - DoesNotExist
                              type: string
                            values:
                              description: With what; only for `In` and `NotIn`.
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
                        description: Labels and the values they must have.
                        type: object
                    type: object
                  pods:
                    description: "Those of which any pod has these labels; absent: all."
                    properties:
                      matchExpressions:
                        description: Conditions on single labels.
                        items:
                          description: A condition on one label.
                          properties:
                            key:
                              description: The label's key.
                              maxLength: 317
                              minLength: 1
                              type: string
                            operator:
                              description: How it is compared.
                              enum:
                              - In
                              - NotIn
                              - Exists
                              - DoesNotExist
                              type: string
                            values:
                              description: With what; only for `In` and `NotIn`.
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
                        description: Labels and the values they must have.
                        type: object
                    type: object
                type: object
              rules:
                description: >-
                  Rules of your own in CEL, for what no limit says. Each that is not true is a
                  violation; so is one whose expression errs, or takes more than 1,000,000 steps.
                items:
                  description: A rule in CEL.
                  properties:
                    expression:
                      description: The expression that must be true, of type bool. `firebreak rules eval` tries it.
                      maxLength: 16384
                      minLength: 1
                      type: string
                    message:
                      description: "What is said where it is not true, one line; absent: the expression."
                      maxLength: 1024
                      minLength: 1
                      type: string
                    messageExpression:
                      description: >-
                        An expression for the message, of type string. Where it errs, or gives an empty
                        text or more than one line, `message` stands in its place.
                      maxLength: 16384
                      minLength: 1
                      type: string
                    name:
                      description: Its name.
                      maxLength: 317
                      minLength: 1
                      pattern: ^([a-z0-9.-]+/)?[A-Za-z0-9]([A-Za-z0-9_.-]*[A-Za-z0-9])?$
                      type: string
                    reason:
                      description: "The word for machines in PascalCase, which an Exemption permits; absent: `RuleNotKept`."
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
                description: How violations count.
                enum:
                - Deny
                - Warn
                - Audit
                type: string
              variables:
                description: >-
                  Names for parts of rules. A rule reads one as `variables.owner`, and a variable
                  those before it. Each is worked out when it is first read, and once.
                items:
                  description: "A variable: a name for an expression in CEL."
                  properties:
                    expression:
                      description: The expression, of any type.
                      maxLength: 16384
                      minLength: 1
                      type: string
                    name:
                      description: Its name, as expressions spell it.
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
                description: "When it is permitted; absent: always."
                properties:
                  allow:
                    description: "The hours in which chaos is allowed; absent: all."
                    items:
                      description: Hours of some days of the week.
                      properties:
                        days:
                          description: "Which days; absent: every day."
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
                          description: When it opens, such as `09:00`.
                          maxLength: 5
                          pattern: ^([01][0-9]|2[0-3]):[0-5][0-9]$
                          type: string
                        to:
                          description: >-
                            When it closes, such as `16:00`; `24:00` is the end of the day. At or before
                            `from` it closes on the next day.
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
                    description: When no chaos may run, not even a part of it.
                    items:
                      description: "A time in which no chaos may run: recurring (`schedule` and `duration`), once (`from` and `to`), or while the database backs itself up (`fromDatabaseBackups`)."
                      properties:
                        duration:
                          description: "How long it lasts, where it has a `schedule`; how long a backup is taken to last, where it is `fromDatabaseBackups` (absent: 1h)."
                          maxLength: 32
                          pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                          type: string
                        from:
                          description: When it begins, where it happens once.
                          format: date-time
                          maxLength: 40
                          type: string
                        fromDatabaseBackups:
                          default: false
                          description: "`true`: it is open while a schedule of the database's own backups says that one runs."
                          type: boolean
                        haltRunning:
                          default: false
                          description: "`true`: what runs when it begins is stopped."
                          type: boolean
                        name:
                          description: Its name, for messages.
                          maxLength: 63
                          minLength: 1
                          type: string
                        schedule:
                          description: "When it begins: five cron fields, such as `0 0 28 * *`."
                          maxLength: 256
                          minLength: 1
                          type: string
                        to:
                          description: When it ends, where it happens once.
                          format: date-time
                          maxLength: 40
                          type: string
                      required:
                      - name
                      type: object
                      x-kubernetes-validations:
                      - message: "one of: schedule with duration, from with to, fromDatabaseBackups: true"
                        rule: "(has(self.schedule) ? 1 : 0) + (has(self.from) || has(self.to) ? 1 : 0) + (has(self.fromDatabaseBackups) && self.fromDatabaseBackups ? 1 : 0) == 1"
                      - message: a schedule needs a duration
                        rule: "!has(self.schedule) || has(self.duration)"
                      - message: from and to belong together
                        rule: has(self.from) == has(self.to)
                    maxItems: 64
                    type: array
                  timeZone:
                    description: "IANA zone of the hours and schedules below; absent: `UTC`."
                    maxLength: 64
                    minLength: 1
                    type: string
                type: object
            type: object
          status:
            description: What is known of a policy.
            properties:
              conditions:
                description: "`Ready`: whether it can be held against chaos objects. `Audited`: what the last audit found by it."
                items:
                  description: Something that holds or does not.
                  properties:
                    lastTransitionTime:
                      description: Since when it is as it is.
                      format: date-time
                      maxLength: 40
                      type: string
                    message:
                      description: Why, for people.
                      type: string
                    observedGeneration:
                      description: The generation of the object that it is about.
                      format: int64
                      type: integer
                    reason:
                      description: Why, one word for machines.
                      type: string
                    status:
                      description: "`True` or `False`."
                      type: string
                    type:
                      description: What it is about, such as `Ready`.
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
                description: Databases that it protects now.
                minimum: 0.0
                type: integer
              observedGeneration:
                description: The generation that the conditions are about.
                format: int64
                type: integer
              workloads:
                description: Workloads that it protects now.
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
