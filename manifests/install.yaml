# Generated from the files that kustomization.yaml lists.
---
# Restricted, so that nothing here can hide what disturbs a node: see docs/install.md.
apiVersion: v1
kind: Namespace
metadata:
  name: firebreak
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/enforce-version: latest
    pod-security.kubernetes.io/audit: restricted
    pod-security.kubernetes.io/warn: restricted
---
# Generated from the `spec` types in src; `firebreak crds` prints the same.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: backupdefaults.firebreak.dev
spec:
  group: firebreak.dev
  names:
    categories:
    - firebreak
    kind: BackupDefaults
    plural: backupdefaults
    shortNames:
    - bd
    singular: backupdefaults
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.appliesTo.databases
      name: Databases
      type: string
    - jsonPath: .spec.schedules[*].schedule
      name: Schedules
      type: string
    - jsonPath: .status.injected
      name: Injected
      type: integer
    - jsonPath: .status.conditions[?(@.type=='Ready')].status
      name: Ready
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: The backups that a database gets which is applied without any.
        properties:
          spec:
            description: >-
              The backups that a database gets which is applied without any. Of several that
              apply to a database the most specific counts.
            properties:
              allowRestart:
                default: false
                description: Whether a change may also do so where the operator then restarts the database.
                type: boolean
              appliesTo:
                description: To which databases.
                properties:
                  databases:
                    description: "Those of these kinds: `PerconaXtraDBCluster`, or with the API group `Cluster.postgresql.cnpg.io`; `*` for every database."
                    items:
                      type: string
                    maxItems: 64
                    minItems: 1
                    type: array
                  namespaces:
                    description: "Those in namespaces with these labels; absent: in every namespace. A database or namespace with the annotation `firebreak.dev/backup-defaults: ignore` is left alone."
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
                required:
                - databases
                type: object
              images:
                additionalProperties:
                  additionalProperties:
                    type: string
                  type: object
                description: >-
                  Images that make backups, by kind of database and then by release of its
                  server, such as `8.4`; by a whole image of a server where its tag tells no release; `*`
                  for any.
                type: object
              jitterMinutes:
                default: 0
                description: >-
                  By up to how many minutes the minute of a schedule is moved within its hour, by
                  the name of the database, so that not all begin at once.
                maximum: 59.0
                minimum: 0.0
                type: integer
              missingSecret:
                default: Skip
                description: "What is done where the secret of the storage is absent or lacks a key; absent: `Skip`."
                enum:
                - Skip
                - Inject
                type: string
              onUpdate:
                default: Never
                description: "Whether a change of a database without backups gives it backups too; absent: `Never`, only its creation does."
                enum:
                - Never
                - Inject
                type: string
              overrides:
                additionalProperties:
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                description: >-
                  Fields of the operator's backup section for which there is no word here,
                  verbatim, by kind of database.
                type: object
              pointInTime:
                description: "Whether the logs are stored too, so that any instant can be restored; absent: they are not."
                properties:
                  enabled:
                    description: Whether they are.
                    type: boolean
                  interval:
                    description: "How often; absent: as the operator does."
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    type: string
                required:
                - enabled
                type: object
              recoveryWindow:
                description: "How far back a database can be restored, such as `30d`, `8w` or `12m`, for operators that keep by one window instead of counts; absent: as far as the oldest backup of the schedules."
                maxLength: 16
                pattern: ^[1-9][0-9]*[dwm]$
                type: string
              schedules:
                description: When a backup is made, and how many are kept.
                items:
                  description: When a backup is made, and how many are kept.
                  properties:
                    keep:
                      description: How many of its backups are kept.
                      maximum: 1000.0
                      minimum: 1.0
                      type: integer
                    name:
                      description: Its name.
                      maxLength: 32
                      minLength: 1
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                    schedule:
                      description: >-
                        When, in five fields or as `@daily`. It counts in the time zone of the
                        operator, mostly UTC.
                      maxLength: 128
                      minLength: 1
                      type: string
                  required:
                  - keep
                  - name
                  - schedule
                  type: object
                maxItems: 16
                minItems: 1
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              storage:
                description: Where backups are stored.
                properties:
                  deleteData:
                    description: "Whether the data of a backup goes with it when it is one too many; absent: it does. Needs the right to delete in the bucket."
                    type: boolean
                  epoch:
                    description: "A part of every path that is changed when a database begins anew under its old name; absent: `1`. The annotation `firebreak.dev/backup-epoch` of a database says it for that one."
                    maxLength: 32
                    minLength: 1
                    pattern: ^[A-Za-z0-9][A-Za-z0-9_.-]*$
                    type: string
                  name:
                    description: >-
                      What the storage is called in the database; the name of the ObjectStore where
                      an operator has such.
                    maxLength: 48
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                    type: string
                  s3:
                    description: A bucket that speaks the protocol of S3.
                    properties:
                      bucket:
                        description: Its name.
                        maxLength: 63
                        minLength: 1
                        type: string
                      credentialsSecret:
                        description: >-
                          The secret with `AWS_ACCESS_KEY_ID` and `AWS_SECRET_ACCESS_KEY`, in the
                          namespace of the database.
                        maxLength: 253
                        minLength: 1
                        type: string
                      endpointUrl:
                        description: "The URL of the server; absent: the one of AWS."
                        maxLength: 512
                        pattern: ^https?://[^/\s]+/?$
                        type: string
                      prefix:
                        description: "The path within the bucket, in which `{namespace}` and `{name}` must stand for those of the database; absent: `{namespace}/{name}`."
                        maxLength: 512
                        minLength: 1
                        type: string
                      region:
                        description: Its region.
                        maxLength: 63
                        minLength: 1
                        type: string
                      verifyTls:
                        description: "Whether the certificate of the server is verified; absent: it is."
                        type: boolean
                    required:
                    - bucket
                    - credentialsSecret
                    type: object
                required:
                - name
                - s3
                type: object
            required:
            - appliesTo
            - schedules
            - storage
            type: object
          status:
            description: What is known of defaults.
            properties:
              conditions:
                description: "`Ready`: whether they can be used. `StorageReachable`: whether an object could be stored and deleted."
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
              injected:
                description: How many databases have backups of these defaults.
                minimum: 0.0
                type: integer
              observedGeneration:
                description: The generation that the conditions are about.
                format: int64
                type: integer
              unprotected:
                description: Databases without backups to which these defaults apply.
                items:
                  description: A database without backups.
                  properties:
                    kind:
                      description: Its kind.
                      type: string
                    name:
                      description: Its name.
                      type: string
                    namespace:
                      description: Its namespace.
                      type: string
                    reason:
                      description: Why it has none.
                      type: string
                  required:
                  - kind
                  - name
                  - namespace
                  - reason
                  type: object
                type: array
            type: object
        required:
        - spec
        title: BackupDefaults
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
# Generated from the `spec` types in src; `firebreak crds` prints the same.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: blastledgers.firebreak.dev
spec:
  group: firebreak.dev
  names:
    categories:
    - firebreak
    kind: BlastLedger
    plural: blastledgers
    singular: blastledger
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.of
      name: Of
      type: string
    - jsonPath: .spec.reservations[*].holder.name
      name: Holders
      type: string
    - jsonPath: .spec.reservations[*].state
      name: States
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: >-
          What experiments are promised of one database or workload. Written by firebreak
          alone.
        properties:
          spec:
            description: |-
              What experiments are promised of one database or workload. Written by firebreak alone, with a
              compare-and-swap, so that two experiments that are admitted at once cannot breach together what each
              of them keeps.
            properties:
              healthy:
                description: |-
                  How many of its pods were healthy before anything was promised of it. What is over is let go when as many are
                  again.
                minimum: 0.0
                type: integer
              of:
                description: The database or workload, such as `StatefulSet payments/ledger`.
                type: string
              reservations:
                description: Who holds how much of it, oldest first.
                items:
                  description: What one experiment is promised.
                  properties:
                    holder:
                      description: The chaos object.
                      properties:
                        apiVersion:
                          description: API version with the group.
                          type: string
                        kind:
                          description: Kind.
                          type: string
                        name:
                          description: Name.
                          type: string
                        namespace:
                          description: Namespace, empty where the kind has none.
                          type: string
                        uid:
                          description: Its uid, where the API server told it.
                          type: string
                      required:
                      - apiVersion
                      - kind
                      - name
                      type: object
                    object:
                      description: >-
                        The chaos object as it was admitted, without its status. What it may do is read
                        from it.
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    pods:
                      description: Pods that it may hit at worst, `namespace/name`, for people.
                      items:
                        type: string
                      type: array
                    since:
                      description: "When it was admitted, by the clock of whoever admitted it, RFC 3339. For people: nothing expires by it."
                      type: string
                    state:
                      description: Whether the object has been seen in the cluster.
                      enum:
                      - Tentative
                      - Confirmed
                      - Releasing
                      type: string
                  required:
                  - holder
                  - object
                  - since
                  - state
                  type: object
                type: array
            required:
            - of
            type: object
        required:
        - spec
        title: BlastLedger
        type: object
    served: true
    storage: true
---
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
---
# Generated from the `spec` types in src; `firebreak crds` prints the same.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: emergencystops.firebreak.dev
spec:
  group: firebreak.dev
  names:
    categories:
    - firebreak
    kind: EmergencyStop
    plural: emergencystops
    shortNames:
    - estop
    singular: emergencystop
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.reason
      name: Reason
      type: string
    - jsonPath: .status.stopping
      name: Stopping
      type: integer
    - jsonPath: .status.stopped
      name: Stopped
      type: integer
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: While it exists nothing starts in its scope, and what runs there is aborted.
        properties:
          spec:
            description: >-
              While it exists nothing starts in its scope, and what runs there is aborted.
              Deleting it releases.
            properties:
              reason:
                description: Why.
                maxLength: 1024
                type: string
              scope:
                description: "What it stops; absent: everything."
                properties:
                  database:
                    description: "Experiments that hit this database or workload; absent: every one."
                    properties:
                      kind:
                        description: "Kind, such as `PerconaXtraDBCluster`, or with its API group: `Cluster.postgresql.cnpg.io`."
                        maxLength: 253
                        minLength: 1
                        type: string
                      name:
                        description: Name.
                        maxLength: 253
                        minLength: 1
                        type: string
                      namespace:
                        description: "Namespace; absent: that of the experiment."
                        maxLength: 63
                        minLength: 1
                        type: string
                      unit:
                        description: >-
                          The part of it, such as a replica set, where one resource stands for several
                          databases.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - kind
                    - name
                    type: object
                  namespaces:
                    description: "Experiments that hit pods in namespaces with these labels; absent: in every namespace."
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
            type: object
          status:
            description: What an EmergencyStop has stopped.
            properties:
              since:
                description: Since when it is in force.
                format: date-time
                maxLength: 40
                type: string
              stopped:
                default: 0
                description: How many were.
                minimum: 0.0
                type: integer
              stopping:
                default: 0
                description: How many runs are being stopped.
                minimum: 0.0
                type: integer
            type: object
        required:
        - spec
        title: EmergencyStop
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
# Generated from the `spec` types in src; `firebreak crds` prints the same.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: exemptions.firebreak.dev
spec:
  group: firebreak.dev
  names:
    categories:
    - firebreak
    kind: Exemption
    plural: exemptions
    singular: exemption
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.policies
      name: Policies
      type: string
    - jsonPath: .spec.permits
      name: Permits
      type: string
    - jsonPath: .spec.from
      name: From
      type: string
    - jsonPath: .spec.until
      name: Until
      type: string
    - jsonPath: .status.state
      name: State
      type: string
    - jsonPath: .status.uses
      name: Uses
      type: integer
    - jsonPath: .spec.approvedBy
      name: Approved by
      priority: 1
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: >-
          A named, reasoned and expiring permission to exceed named limits of named
          policies.
        properties:
          spec:
            description: >-
              A named, reasoned and expiring permission to exceed named limits of named
              policies.
            properties:
              accounts:
                description: "Whose requests it is meant for; absent: anyone's."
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
              approvedBy:
                description: Who approved it.
                maxLength: 256
                minLength: 1
                pattern: \S
                type: string
              from:
                description: The instant at which it begins.
                format: date-time
                maxLength: 40
                type: string
              objects:
                description: The chaos objects it is meant for. At least one condition must be given.
                properties:
                  kinds:
                    description: "Of these kinds; absent: of any."
                    items:
                      type: string
                    maxItems: 64
                    minItems: 1
                    type: array
                  names:
                    description: "With these names, in which `*` stands for any text; absent: with any."
                    items:
                      type: string
                    maxItems: 64
                    minItems: 1
                    type: array
                  namespaces:
                    description: "In these namespaces; absent: in any."
                    items:
                      type: string
                    maxItems: 64
                    minItems: 1
                    type: array
                type: object
                x-kubernetes-validations:
                - message: at least one of kinds, namespaces, names
                  rule: has(self.kinds) || has(self.namespaces) || has(self.names)
              permits:
                description: "The reasons of the violations it lifts: those of `docs/checks.md`, and those that rules give themselves."
                items:
                  maxLength: 63
                  pattern: ^[A-Z][A-Za-z0-9]*$
                  type: string
                maxItems: 64
                minItems: 1
                type: array
              policies:
                description: The policies whose violations it lifts, by name.
                items:
                  type: string
                maxItems: 64
                minItems: 1
                type: array
              primary:
                description: "That the primary of a database may be hit: said once more on purpose, because neither this nor `permits: [PrimaryAtRisk]` is accepted without the other."
                enum:
                - Allowed
                type: string
              reason:
                description: Why it is needed, for whoever reads the record.
                maxLength: 1024
                minLength: 1
                pattern: \S
                type: string
              until:
                description: The instant at which it has ended, at most 30 days after `from`.
                format: date-time
                maxLength: 40
                type: string
            required:
            - approvedBy
            - from
            - objects
            - permits
            - policies
            - reason
            - until
            type: object
            x-kubernetes-validations:
            - fieldPath: .until
              message: until must be after from, by at most 30 days
              rule: self.until > self.from && self.until - self.from <= duration('720h')
            - message: "primary: Allowed and permits PrimaryAtRisk belong together"
              rule: has(self.primary) == self.permits.exists(reason, reason == 'PrimaryAtRisk')
          status:
            description: What is known of an exemption.
            properties:
              lastUsed:
                description: When the last of them was.
                format: date-time
                maxLength: 40
                type: string
              state:
                description: Where an exemption is in its life.
                enum:
                - Pending
                - Active
                - Expired
                type: string
              uses:
                description: >-
                  How many requests were admitted of which it lifted a violation; dry runs do not
                  count.
                minimum: 0.0
                type: integer
            type: object
        required:
        - spec
        title: Exemption
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
# Generated from the `spec` types in src; `firebreak crds` prints the same.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: experimentruns.firebreak.dev
spec:
  group: firebreak.dev
  names:
    categories:
    - firebreak
    kind: ExperimentRun
    plural: experimentruns
    shortNames:
    - run
    - runs
    singular: experimentrun
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.experiment
      name: Experiment
      type: string
    - jsonPath: .status.phase
      name: Phase
      type: string
    - jsonPath: .status.outcome
      name: Outcome
      type: string
    - jsonPath: .status.reason
      name: Reason
      type: string
    - jsonPath: .status.pinned[*].name
      name: Targets
      type: string
    - jsonPath: .status.recovery.took
      name: Recovery
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: One execution of a sanctioned experiment. Its status tells all that happened.
        properties:
          spec:
            description: One execution of a sanctioned experiment. Its status tells all that happened.
            properties:
              abort:
                default: false
                description: "`true`: it is to be aborted."
                type: boolean
              approvedBy:
                description: Who agreed to it.
                maxLength: 253
                minLength: 1
                type: string
              dryRun:
                default: false
                description: "`true`: everything is checked and nothing is injected."
                type: boolean
              experiment:
                description: The sanctioned experiment, in the same namespace.
                maxLength: 63
                minLength: 1
                type: string
              frozen:
                description: The experiment as it was when the run was made; written by firebreak.
                properties:
                  approval:
                    default: Never
                    description: "Whether a person has to agree; absent: `Never`."
                    enum:
                    - Never
                    - Once
                    - Required
                    type: string
                  backup:
                    default:
                      before: Never
                    description: Whether a backup is made before; for databases alone.
                    properties:
                      before:
                        default: Never
                        description: "When; absent: `Never`."
                        enum:
                        - Never
                        - IfStale
                        - Always
                        type: string
                      maxAge:
                        description: "How old the newest backup may be, for `IfStale` and for `Never`; absent: `24h` for `IfStale`, any age for `Never`."
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                        type: string
                    type: object
                  concurrency:
                    default: Forbid
                    description: "What happens at a tick while another run is open; absent: `Forbid`."
                    enum:
                    - Forbid
                    - Replace
                    type: string
                  database:
                    description: The database that it is aimed at.
                    properties:
                      kind:
                        description: "Kind, such as `PerconaXtraDBCluster`, or with its API group: `Cluster.postgresql.cnpg.io`."
                        maxLength: 253
                        minLength: 1
                        type: string
                      name:
                        description: Name.
                        maxLength: 253
                        minLength: 1
                        type: string
                      namespace:
                        description: "Namespace; absent: that of the experiment."
                        maxLength: 63
                        minLength: 1
                        type: string
                      unit:
                        description: >-
                          The part of it, such as a replica set, where one resource stands for several
                          databases.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - kind
                    - name
                    type: object
                  history:
                    default: {}
                    description: How many closed runs are kept.
                    properties:
                      failed:
                        description: "Of the others; absent: 10."
                        minimum: 0.0
                        type: integer
                      passed:
                        description: "Of those that passed or were skipped; absent: 10."
                        minimum: 0.0
                        type: integer
                    type: object
                  hypothesis:
                    description: What is expected to hold, a sentence.
                    maxLength: 1024
                    minLength: 1
                    type: string
                  jitter:
                    description: "By up to how much the beginning of a run is put off, the same for the same tick; absent: not at all."
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    type: string
                  minimumInterval:
                    description: "The least time between the ticks of two runs on one database, or since one was made by hand; absent: twice the deadline of recovery, and at least `10m`."
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    type: string
                  native:
                    description: What firebreak does itself, without a chaos tool.
                    properties:
                      drain:
                        description: The nodes of the pods are cordoned, and where asked drained.
                        properties:
                          count:
                            description: "How many pods, whose nodes are meant; absent: 1."
                            minimum: 0.0
                            pattern: ^([0-9]|[1-9][0-9]|100)%$
                            x-kubernetes-int-or-string: true
                          duration:
                            description: For how long.
                            maxLength: 32
                            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                            type: string
                          evict:
                            default: false
                            description: "Whether the pods of the database or workload are evicted from there; absent: they are not, only new ones are kept away."
                            type: boolean
                        required:
                        - duration
                        type: object
                      partition:
                        description: Pods are cut off by a NetworkPolicy.
                        properties:
                          count:
                            description: "How many pods; absent: 1."
                            minimum: 0.0
                            pattern: ^([0-9]|[1-9][0-9]|100)%$
                            x-kubernetes-int-or-string: true
                          direction:
                            default: Both
                            description: "In which direction; absent: `Both`."
                            enum:
                            - Ingress
                            - Egress
                            - Both
                            type: string
                          duration:
                            description: For how long.
                            maxLength: 32
                            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                            type: string
                        required:
                        - duration
                        type: object
                      podDelete:
                        description: Pods are deleted or evicted.
                        properties:
                          count:
                            description: "How many; absent: 1."
                            minimum: 0.0
                            pattern: ^([0-9]|[1-9][0-9]|100)%$
                            x-kubernetes-int-or-string: true
                          grace:
                            description: "How long a pod may take to stop; absent: what the pod itself says. `0s` kills it at once."
                            maxLength: 32
                            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                            type: string
                          how:
                            default: Delete
                            description: "How; absent: `Delete`."
                            enum:
                            - Delete
                            - Evict
                            type: string
                        type: object
                      scale:
                        description: The workload is scaled down, and back.
                        properties:
                          by:
                            description: By how many replicas.
                            minimum: 0.0
                            pattern: ^([0-9]|[1-9][0-9]|100)%$
                            x-kubernetes-int-or-string: true
                          duration:
                            description: For how long.
                            maxLength: 32
                            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                            type: string
                        required:
                        - by
                        - duration
                        type: object
                      stress:
                        description: A Job takes processor or memory on the nodes of the pods.
                        properties:
                          command:
                            description: What runs in it.
                            items:
                              type: string
                            maxItems: 64
                            minItems: 1
                            type: array
                          count:
                            description: "How many pods; absent: 1."
                            minimum: 0.0
                            pattern: ^([0-9]|[1-9][0-9]|100)%$
                            x-kubernetes-int-or-string: true
                          duration:
                            description: For how long.
                            maxLength: 32
                            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                            type: string
                          image:
                            description: The image; it is started with `command`.
                            maxLength: 512
                            minLength: 1
                            type: string
                          limits:
                            additionalProperties:
                              type: string
                            description: "What it may take at most, such as `cpu: \"2\"`, `memory: 1Gi`. Both are required by firebreak."
                            type: object
                        required:
                        - command
                        - duration
                        - image
                        - limits
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - message: one of podDelete, partition, stress, scale, drain
                      rule: "[has(self.podDelete), has(self.partition), has(self.stress), has(self.scale), has(self.drain)].filter(it, it).size() == 1"
                  preflight:
                    default: {}
                    description: What must hold before.
                    properties:
                      maxLag:
                        description: |-
                          How far replicas may lag behind, where anything tells; absent: `10s`. Once it is written, a run is skipped where
                          nothing does: that is known of a MariaDB that replicates.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                        type: string
                      probes:
                        description: Probes that must succeed.
                        items:
                          description: >-
                            Something that is asked again and again, and either succeeds or not. One of
                            `http`, `tcp`, `exec`, `sql`, `prometheus` and `condition`.
                          properties:
                            condition:
                              description: A condition in the status of an object.
                              properties:
                                apiVersion:
                                  description: API version with the group.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                kind:
                                  description: Kind.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                name:
                                  description: Name.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                namespace:
                                  description: Namespace.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                status:
                                  description: "Its status; absent: `True`."
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                type:
                                  description: Type of the condition.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                              required:
                              - apiVersion
                              - kind
                              - name
                              - type
                              type: object
                            exec:
                              description: A command in a pod.
                              properties:
                                command:
                                  description: The command and its arguments, without a shell.
                                  items:
                                    type: string
                                  maxItems: 64
                                  minItems: 1
                                  type: array
                                container:
                                  description: "In which container; absent: the one that `kubectl exec` takes."
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                member:
                                  default: Replicas
                                  description: In which member of the database or workload, the first by name that is ready.
                                  enum:
                                  - Replicas
                                  - Primary
                                  - Any
                                  type: string
                              required:
                              - command
                              type: object
                            http:
                              description: A GET.
                              properties:
                                authoritySecret:
                                  description: "A ConfigMap or Secret with `ca.crt`, whose authority signed the certificate; absent: the public authorities."
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                contains:
                                  description: "What the body must contain; absent: anything."
                                  maxLength: 1024
                                  minLength: 1
                                  type: string
                                status:
                                  description: "The status that is success; absent: any from 200 to 299."
                                  maximum: 599.0
                                  minimum: 100.0
                                  type: integer
                                url:
                                  description: Where, `http` or `https`.
                                  maxLength: 2048
                                  minLength: 1
                                  type: string
                              required:
                              - url
                              type: object
                            interval:
                              description: "How often; absent: `5s`, at least `100ms`."
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                              type: string
                            maxFailedPercent:
                              description: "What share of failures is a breach while an experiment runs, in percent; absent: 25, for `prometheus` any."
                              maximum: 100.0
                              minimum: 0.0
                              type: integer
                            name:
                              description: Its name, of its own within the experiment.
                              maxLength: 63
                              minLength: 1
                              type: string
                            over:
                              description: "Over how long that share is taken, from `interval` to `1h`; absent: `60s`."
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                              type: string
                            prometheus:
                              description: A figure within its bounds.
                              properties:
                                for:
                                  description: "For how long before it counts; absent: three answers in a row. That there is no answer counts after three."
                                  maxLength: 32
                                  pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                                  type: string
                                over:
                                  description: A value above is a breach; a number.
                                  format: double
                                  type: number
                                query:
                                  description: The query. Every value of its answer counts.
                                  maxLength: 4096
                                  minLength: 1
                                  type: string
                                under:
                                  description: A value below is a breach; a number.
                                  format: double
                                  type: number
                                url:
                                  description: The Prometheus, `http` or `https`.
                                  maxLength: 2048
                                  minLength: 1
                                  type: string
                              required:
                              - query
                              - url
                              type: object
                            sql:
                              description: A statement, or a write that is read again.
                              properties:
                                credentialsSecret:
                                  description: >-
                                    A Secret beside the experiment with `username` and `password`, and `ca.crt`
                                    where the server has an authority of its own.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                database:
                                  description: Database.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                engine:
                                  description: Which protocol it speaks.
                                  enum:
                                  - PostgreSQL
                                  - MySQL
                                  type: string
                                host:
                                  description: Host.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                mode:
                                  default: Read
                                  description: "What it does; absent: `Read`."
                                  enum:
                                  - Read
                                  - WriteThenRead
                                  type: string
                                port:
                                  description: "Port; absent: the engine's own."
                                  maximum: 65535.0
                                  minimum: 1.0
                                  type: integer
                                tls:
                                  default: Verify
                                  description: "Whether the connection is encrypted; absent: `Verify`."
                                  enum:
                                  - Verify
                                  - Encrypt
                                  - Disable
                                  type: string
                              required:
                              - credentialsSecret
                              - database
                              - engine
                              - host
                              type: object
                            tcp:
                              description: A connection.
                              properties:
                                host:
                                  description: Host.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                port:
                                  description: Port.
                                  maximum: 65535.0
                                  minimum: 1.0
                                  type: integer
                              required:
                              - host
                              - port
                              type: object
                            timeout:
                              description: "How long one answer may take, no longer than `interval`; absent: `2s`, or `interval` where that is less."
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                              type: string
                          required:
                          - name
                          type: object
                          x-kubernetes-validations:
                          - message: one of http, tcp, exec, sql, prometheus, condition
                            rule: "[has(self.http), has(self.tcp), has(self.exec), has(self.sql), has(self.prometheus), has(self.condition)].filter(it, it).size() == 1"
                        maxItems: 16
                        type: array
                      stableFor:
                        description: "How long the database must have been healthy, seen in samples; absent: `45s`."
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                        type: string
                    type: object
                  recovery:
                    default: {}
                    description: What recovery is, and by when.
                    properties:
                      deadline:
                        description: "By when, counted from `from`; absent: `120s`."
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                        type: string
                      from:
                        description: From when recovery is counted.
                        enum:
                        - Injection
                        - Revert
                        type: string
                      poll:
                        description: "How often it is looked at; absent: `15s`, or half the deadline where that is less."
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                        type: string
                      probes:
                        description: Probes that must succeed beside the database itself.
                        items:
                          description: >-
                            Something that is asked again and again, and either succeeds or not. One of
                            `http`, `tcp`, `exec`, `sql`, `prometheus` and `condition`.
                          properties:
                            condition:
                              description: A condition in the status of an object.
                              properties:
                                apiVersion:
                                  description: API version with the group.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                kind:
                                  description: Kind.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                name:
                                  description: Name.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                namespace:
                                  description: Namespace.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                status:
                                  description: "Its status; absent: `True`."
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                type:
                                  description: Type of the condition.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                              required:
                              - apiVersion
                              - kind
                              - name
                              - type
                              type: object
                            exec:
                              description: A command in a pod.
                              properties:
                                command:
                                  description: The command and its arguments, without a shell.
                                  items:
                                    type: string
                                  maxItems: 64
                                  minItems: 1
                                  type: array
                                container:
                                  description: "In which container; absent: the one that `kubectl exec` takes."
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                member:
                                  default: Replicas
                                  description: In which member of the database or workload, the first by name that is ready.
                                  enum:
                                  - Replicas
                                  - Primary
                                  - Any
                                  type: string
                              required:
                              - command
                              type: object
                            http:
                              description: A GET.
                              properties:
                                authoritySecret:
                                  description: "A ConfigMap or Secret with `ca.crt`, whose authority signed the certificate; absent: the public authorities."
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                contains:
                                  description: "What the body must contain; absent: anything."
                                  maxLength: 1024
                                  minLength: 1
                                  type: string
                                status:
                                  description: "The status that is success; absent: any from 200 to 299."
                                  maximum: 599.0
                                  minimum: 100.0
                                  type: integer
                                url:
                                  description: Where, `http` or `https`.
                                  maxLength: 2048
                                  minLength: 1
                                  type: string
                              required:
                              - url
                              type: object
                            interval:
                              description: "How often; absent: `5s`, at least `100ms`."
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                              type: string
                            maxFailedPercent:
                              description: "What share of failures is a breach while an experiment runs, in percent; absent: 25, for `prometheus` any."
                              maximum: 100.0
                              minimum: 0.0
                              type: integer
                            name:
                              description: Its name, of its own within the experiment.
                              maxLength: 63
                              minLength: 1
                              type: string
                            over:
                              description: "Over how long that share is taken, from `interval` to `1h`; absent: `60s`."
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                              type: string
                            prometheus:
                              description: A figure within its bounds.
                              properties:
                                for:
                                  description: "For how long before it counts; absent: three answers in a row. That there is no answer counts after three."
                                  maxLength: 32
                                  pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                                  type: string
                                over:
                                  description: A value above is a breach; a number.
                                  format: double
                                  type: number
                                query:
                                  description: The query. Every value of its answer counts.
                                  maxLength: 4096
                                  minLength: 1
                                  type: string
                                under:
                                  description: A value below is a breach; a number.
                                  format: double
                                  type: number
                                url:
                                  description: The Prometheus, `http` or `https`.
                                  maxLength: 2048
                                  minLength: 1
                                  type: string
                              required:
                              - query
                              - url
                              type: object
                            sql:
                              description: A statement, or a write that is read again.
                              properties:
                                credentialsSecret:
                                  description: >-
                                    A Secret beside the experiment with `username` and `password`, and `ca.crt`
                                    where the server has an authority of its own.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                database:
                                  description: Database.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                engine:
                                  description: Which protocol it speaks.
                                  enum:
                                  - PostgreSQL
                                  - MySQL
                                  type: string
                                host:
                                  description: Host.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                mode:
                                  default: Read
                                  description: "What it does; absent: `Read`."
                                  enum:
                                  - Read
                                  - WriteThenRead
                                  type: string
                                port:
                                  description: "Port; absent: the engine's own."
                                  maximum: 65535.0
                                  minimum: 1.0
                                  type: integer
                                tls:
                                  default: Verify
                                  description: "Whether the connection is encrypted; absent: `Verify`."
                                  enum:
                                  - Verify
                                  - Encrypt
                                  - Disable
                                  type: string
                              required:
                              - credentialsSecret
                              - database
                              - engine
                              - host
                              type: object
                            tcp:
                              description: A connection.
                              properties:
                                host:
                                  description: Host.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                port:
                                  description: Port.
                                  maximum: 65535.0
                                  minimum: 1.0
                                  type: integer
                              required:
                              - host
                              - port
                              type: object
                            timeout:
                              description: "How long one answer may take, no longer than `interval`; absent: `2s`, or `interval` where that is less."
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                              type: string
                          required:
                          - name
                          type: object
                          x-kubernetes-validations:
                          - message: one of http, tcp, exec, sql, prometheus, condition
                            rule: "[has(self.http), has(self.tcp), has(self.exec), has(self.sql), has(self.prometheus), has(self.condition)].filter(it, it).size() == 1"
                        maxItems: 16
                        type: array
                      stableFor:
                        description: "How long everything must have been good; absent: `30s`."
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                        type: string
                    type: object
                  safety:
                    default: {}
                    description: What must hold during it, else it is aborted.
                    properties:
                      circuitBreakers:
                        description: Figures that must stay within their bounds.
                        items:
                          description: A figure that must stay within its bounds while an experiment runs.
                          properties:
                            name:
                              description: Its name, of its own within the experiment.
                              maxLength: 63
                              minLength: 1
                              type: string
                            prometheus:
                              description: The figure.
                              properties:
                                for:
                                  description: "For how long before it counts; absent: three answers in a row. That there is no answer counts after three."
                                  maxLength: 32
                                  pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                                  type: string
                                over:
                                  description: A value above is a breach; a number.
                                  format: double
                                  type: number
                                query:
                                  description: The query. Every value of its answer counts.
                                  maxLength: 4096
                                  minLength: 1
                                  type: string
                                under:
                                  description: A value below is a breach; a number.
                                  format: double
                                  type: number
                                url:
                                  description: The Prometheus, `http` or `https`.
                                  maxLength: 2048
                                  minLength: 1
                                  type: string
                              required:
                              - query
                              - url
                              type: object
                          required:
                          - name
                          - prometheus
                          type: object
                        maxItems: 16
                        type: array
                      maxNoPrimary:
                        description: "How long no member may be writable; absent: `60s`."
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                        type: string
                      minHealthy:
                        description: "How many members must be healthy beside those that it hits; absent: what the quorum of the database needs, for a workload 1."
                        minimum: 0.0
                        pattern: ^([0-9]|[1-9][0-9]|100)%$
                        x-kubernetes-int-or-string: true
                      probes:
                        description: Probes that must succeed.
                        items:
                          description: >-
                            Something that is asked again and again, and either succeeds or not. One of
                            `http`, `tcp`, `exec`, `sql`, `prometheus` and `condition`.
                          properties:
                            condition:
                              description: A condition in the status of an object.
                              properties:
                                apiVersion:
                                  description: API version with the group.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                kind:
                                  description: Kind.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                name:
                                  description: Name.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                namespace:
                                  description: Namespace.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                status:
                                  description: "Its status; absent: `True`."
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                type:
                                  description: Type of the condition.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                              required:
                              - apiVersion
                              - kind
                              - name
                              - type
                              type: object
                            exec:
                              description: A command in a pod.
                              properties:
                                command:
                                  description: The command and its arguments, without a shell.
                                  items:
                                    type: string
                                  maxItems: 64
                                  minItems: 1
                                  type: array
                                container:
                                  description: "In which container; absent: the one that `kubectl exec` takes."
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                member:
                                  default: Replicas
                                  description: In which member of the database or workload, the first by name that is ready.
                                  enum:
                                  - Replicas
                                  - Primary
                                  - Any
                                  type: string
                              required:
                              - command
                              type: object
                            http:
                              description: A GET.
                              properties:
                                authoritySecret:
                                  description: "A ConfigMap or Secret with `ca.crt`, whose authority signed the certificate; absent: the public authorities."
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                contains:
                                  description: "What the body must contain; absent: anything."
                                  maxLength: 1024
                                  minLength: 1
                                  type: string
                                status:
                                  description: "The status that is success; absent: any from 200 to 299."
                                  maximum: 599.0
                                  minimum: 100.0
                                  type: integer
                                url:
                                  description: Where, `http` or `https`.
                                  maxLength: 2048
                                  minLength: 1
                                  type: string
                              required:
                              - url
                              type: object
                            interval:
                              description: "How often; absent: `5s`, at least `100ms`."
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                              type: string
                            maxFailedPercent:
                              description: "What share of failures is a breach while an experiment runs, in percent; absent: 25, for `prometheus` any."
                              maximum: 100.0
                              minimum: 0.0
                              type: integer
                            name:
                              description: Its name, of its own within the experiment.
                              maxLength: 63
                              minLength: 1
                              type: string
                            over:
                              description: "Over how long that share is taken, from `interval` to `1h`; absent: `60s`."
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                              type: string
                            prometheus:
                              description: A figure within its bounds.
                              properties:
                                for:
                                  description: "For how long before it counts; absent: three answers in a row. That there is no answer counts after three."
                                  maxLength: 32
                                  pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                                  type: string
                                over:
                                  description: A value above is a breach; a number.
                                  format: double
                                  type: number
                                query:
                                  description: The query. Every value of its answer counts.
                                  maxLength: 4096
                                  minLength: 1
                                  type: string
                                under:
                                  description: A value below is a breach; a number.
                                  format: double
                                  type: number
                                url:
                                  description: The Prometheus, `http` or `https`.
                                  maxLength: 2048
                                  minLength: 1
                                  type: string
                              required:
                              - query
                              - url
                              type: object
                            sql:
                              description: A statement, or a write that is read again.
                              properties:
                                credentialsSecret:
                                  description: >-
                                    A Secret beside the experiment with `username` and `password`, and `ca.crt`
                                    where the server has an authority of its own.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                database:
                                  description: Database.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                engine:
                                  description: Which protocol it speaks.
                                  enum:
                                  - PostgreSQL
                                  - MySQL
                                  type: string
                                host:
                                  description: Host.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                mode:
                                  default: Read
                                  description: "What it does; absent: `Read`."
                                  enum:
                                  - Read
                                  - WriteThenRead
                                  type: string
                                port:
                                  description: "Port; absent: the engine's own."
                                  maximum: 65535.0
                                  minimum: 1.0
                                  type: integer
                                tls:
                                  default: Verify
                                  description: "Whether the connection is encrypted; absent: `Verify`."
                                  enum:
                                  - Verify
                                  - Encrypt
                                  - Disable
                                  type: string
                              required:
                              - credentialsSecret
                              - database
                              - engine
                              - host
                              type: object
                            tcp:
                              description: A connection.
                              properties:
                                host:
                                  description: Host.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                port:
                                  description: Port.
                                  maximum: 65535.0
                                  minimum: 1.0
                                  type: integer
                              required:
                              - host
                              - port
                              type: object
                            timeout:
                              description: "How long one answer may take, no longer than `interval`; absent: `2s`, or `interval` where that is less."
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                              type: string
                          required:
                          - name
                          type: object
                          x-kubernetes-validations:
                          - message: one of http, tcp, exec, sql, prometheus, condition
                            rule: "[has(self.http), has(self.tcp), has(self.exec), has(self.sql), has(self.prometheus), has(self.condition)].filter(it, it).size() == 1"
                        maxItems: 16
                        type: array
                    type: object
                  schedules:
                    description: "When it runs; absent: only when somebody asks for it."
                    items:
                      description: When an experiment runs.
                      properties:
                        schedule:
                          description: >-
                            Five cron fields such as `0 10 * * 2`, a name such as `@weekly`, or `@every
                            24h`.
                          maxLength: 256
                          minLength: 1
                          type: string
                        timeZone:
                          description: "IANA zone; absent: `UTC`."
                          maxLength: 64
                          minLength: 1
                          type: string
                      required:
                      - schedule
                      type: object
                    maxItems: 16
                    type: array
                  startingDeadline:
                    description: "How late a run may begin; absent: `5m`, at least `10s`."
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    type: string
                  stopAfterFailures:
                    description: |-
                      After how many failures in a row ticks start nothing any more, until its spec is changed; absent: 1, 0: never. A run
                      that injects nothing is none.
                    minimum: 0.0
                    type: integer
                  suspend:
                    default: false
                    description: "`true`: no tick starts a run."
                    type: boolean
                  targets:
                    default: Replicas
                    description: "Whom it may hit; absent: `Replicas`."
                    enum:
                    - Replicas
                    - Primary
                    - Any
                    type: string
                  template:
                    description: >-
                      The chaos object of another tool, with `apiVersion`, `kind` and `spec`. Its
                      selection is replaced by the pods that a run is pinned to.
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  workload:
                    description: The workload that it is aimed at, where that is no database.
                    properties:
                      kind:
                        description: "Kind, such as `PerconaXtraDBCluster`, or with its API group: `Cluster.postgresql.cnpg.io`."
                        maxLength: 253
                        minLength: 1
                        type: string
                      name:
                        description: Name.
                        maxLength: 253
                        minLength: 1
                        type: string
                      namespace:
                        description: "Namespace; absent: that of the experiment."
                        maxLength: 63
                        minLength: 1
                        type: string
                      unit:
                        description: >-
                          The part of it, such as a replica set, where one resource stands for several
                          databases.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - kind
                    - name
                    type: object
                required:
                - hypothesis
                type: object
                x-kubernetes-validations:
                - message: one of database and workload
                  rule: has(self.database) != has(self.workload)
                - message: one of template and native
                  rule: has(self.template) != has(self.native)
              tick:
                description: "The tick that it runs for; absent: somebody asked for it."
                format: date-time
                maxLength: 40
                type: string
            required:
            - experiment
            type: object
            x-kubernetes-validations:
            - message: what runs is not changed; make another run
              rule: self.experiment == oldSelf.experiment && self.dryRun == oldSelf.dryRun
            - message: the tick is not changed; make another run
              rule: "!has(oldSelf.tick) || has(self.tick) && self.tick == oldSelf.tick"
            - message: what is frozen stays as it is
              rule: "!has(oldSelf.frozen) || has(self.frozen) && self.frozen == oldSelf.frozen"
            - message: an abort is not taken back
              rule: "!oldSelf.abort || self.abort"
          status:
            description: What a run tells of itself.
            properties:
              askedAt:
                description: >-
                  When the fault was first asked for. What happens to its targets before is not
                  its work.
                format: date-time
                maxLength: 40
                type: string
              backup:
                description: The backup that was made or found.
                properties:
                  finishedAt:
                    description: When it was finished.
                    format: date-time
                    maxLength: 40
                    type: string
                  name:
                    description: Its name, where the run asked for it.
                    type: string
                type: object
              before:
                description: How the members were before.
                items:
                  description: A member, as it was.
                  properties:
                    name:
                      description: Name.
                      type: string
                    namespace:
                      description: Namespace.
                      type: string
                    primary:
                      default: false
                      description: Whether it was the primary, or may have been.
                      type: boolean
                    ready:
                      default: false
                      description: Whether it was ready.
                      type: boolean
                    restarts:
                      default: 0
                      description: How often its containers had been restarted.
                      minimum: 0.0
                      type: integer
                    uid:
                      description: Its uid.
                      type: string
                  required:
                  - name
                  - namespace
                  - uid
                  type: object
                type: array
              chaosObject:
                description: The chaos object.
                properties:
                  apiVersion:
                    description: API version with the group.
                    type: string
                  kind:
                    description: Kind.
                    type: string
                  name:
                    description: Name.
                    type: string
                  namespace:
                    description: Namespace.
                    type: string
                  object:
                    description: It, as it is to be made.
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  uid:
                    description: Its uid, once it was made.
                    type: string
                required:
                - apiVersion
                - kind
                - name
                - namespace
                - object
                type: object
              checks:
                description: What was looked at before, and what was found.
                items:
                  description: Something that was looked at.
                  properties:
                    at:
                      description: When.
                      format: date-time
                      maxLength: 40
                      type: string
                    name:
                      description: What.
                      type: string
                    result:
                      description: What was found.
                      enum:
                      - Good
                      - Bad
                      - Waiting
                      - Unknown
                      type: string
                    seen:
                      description: What was seen, for people.
                      type: string
                  required:
                  - at
                  - name
                  - result
                  - seen
                  type: object
                type: array
              epoch:
                description: How often it changed.
                minimum: 0.0
                type: integer
              faultEndsAt:
                description: When the fault ends by itself.
                format: date-time
                maxLength: 40
                type: string
              fence:
                description: What a chaos object must carry to be taken for this run's.
                type: string
              generation:
                description: The generation of the database's resource before.
                format: int64
                type: integer
              goodLooks:
                description: At how many looks in a row all of that was good.
                minimum: 0.0
                type: integer
              goodSince:
                description: Since when all of that has been good without a break.
                format: date-time
                maxLength: 40
                type: string
              injectBy:
                description: By when it must be injected.
                format: date-time
                maxLength: 40
                type: string
              injectedAt:
                description: When the fault was seen to be in effect.
                format: date-time
                maxLength: 40
                type: string
              message:
                description: Why, for people.
                type: string
              metrics:
                description: What it measured.
                properties:
                  dataInconsistent:
                    description: Whether data was lost, doubled or different between members.
                    type: boolean
                  dataLossBytes:
                    description: Data that was acknowledged and is lost, in bytes.
                    minimum: 0.0
                    type: integer
                  downtimeSeconds:
                    description: >-
                      For how long nothing could be written, or a probe got no good answer, in
                      seconds.
                    format: double
                    type: number
                  failedRequests:
                    description: How many requests of probes failed.
                    minimum: 0.0
                    type: integer
                  latencyP50Seconds:
                    description: The median of answers of probes, in seconds.
                    format: double
                    type: number
                  latencyP99Seconds:
                    description: The 99th percentile of answers of probes, in seconds.
                    format: double
                    type: number
                  replicationLagSeconds:
                    description: The longest lag of a replica, in seconds.
                    format: double
                    type: number
                  roleChangeSeconds:
                    description: >-
                      From the injection until another member had taken over the writes, at most, in
                      seconds.
                    format: double
                    type: number
                  splitBrainEvents:
                    description: How often more than one member took writes.
                    minimum: 0.0
                    type: integer
                  successRate:
                    description: The share of requests of probes that succeeded, from 0 to 1.
                    format: double
                    type: number
                  throughputDropRatio:
                    description: By which share probes got fewer answers than before, from 0 to 1.
                    format: double
                    type: number
                  timeToDetectionSeconds:
                    description: From the injection until it was noticed by a member or a probe, in seconds.
                    format: double
                    type: number
                  timeToRecoverySeconds:
                    description: From the start of the clock until recovery, at most, in seconds.
                    format: double
                    type: number
                type: object
              outcome:
                description: How a run ended.
                enum:
                - Passed
                - Failed
                - Aborted
                - Inconclusive
                - Skipped
                - Error
                type: string
              phase:
                default: Pending
                description: Where it is.
                enum:
                - Pending
                - Preflight
                - BackingUp
                - Reserving
                - Injecting
                - Active
                - Reverting
                - Verifying
                - Closing
                - Closed
                type: string
              pinned:
                description: The pods that it may hit.
                items:
                  description: A pod that may be hit, and no other instance of it.
                  properties:
                    name:
                      description: Name.
                      type: string
                    namespace:
                      description: Namespace.
                      type: string
                    node:
                      description: The node that it ran on.
                      type: string
                    primary:
                      default: false
                      description: Whether it was the primary, or may have been.
                      type: boolean
                    uid:
                      description: Its uid.
                      type: string
                  required:
                  - name
                  - namespace
                  - uid
                  type: object
                type: array
              policies:
                description: "The policies that permitted it: a digest of all that they and the exemptions say."
                type: string
              primaryTold:
                description: Whether it was told then who takes writes.
                type: boolean
              reason:
                description: Why, for machines.
                type: string
              recovery:
                description: How it recovered.
                properties:
                  blindSeconds:
                    description: The longest time in which nothing could be seen.
                    minimum: 0.0
                    type: integer
                  clockStart:
                    description: From when it is counted.
                    format: date-time
                    maxLength: 40
                    type: string
                  deadline:
                    description: By when it must be over.
                    format: date-time
                    maxLength: 40
                    type: string
                  firstGood:
                    description: When it was first seen to be good and stayed so.
                    format: date-time
                    maxLength: 40
                    type: string
                  lastBad:
                    description: When it was last seen not to be good.
                    format: date-time
                    maxLength: 40
                    type: string
                  lastSample:
                    description: When it was last looked at.
                    format: date-time
                    maxLength: 40
                    type: string
                  missing:
                    description: What was not good when it was last looked at.
                    items:
                      type: string
                    type: array
                  seconds:
                    description: How long it took, at least and at most.
                    properties:
                      high:
                        description: At most.
                        minimum: 0.0
                        type: integer
                      low:
                        description: At least.
                        minimum: 0.0
                        type: integer
                    required:
                    - high
                    - low
                    type: object
                  took:
                    description: The same, for people.
                    type: string
                required:
                - clockStart
                - deadline
                type: object
              revert:
                description: How it is being ended.
                properties:
                  deletedAt:
                    description: When it was first tried to delete the chaos object, because it did not stop.
                    format: date-time
                    maxLength: 40
                    type: string
                  reason:
                    description: "Why: `DurationOver`, or the reason of an abort."
                    type: string
                  requestedAt:
                    description: When that was decided.
                    format: date-time
                    maxLength: 40
                    type: string
                  revertedAt:
                    description: When nothing of the fault was left.
                    format: date-time
                    maxLength: 40
                    type: string
                  stuckSince:
                    description: Since when it is stuck, and somebody has to look.
                    format: date-time
                    maxLength: 40
                    type: string
                required:
                - reason
                - requestedAt
                type: object
              score:
                description: The share of what was looked at that was good, in percent.
                minimum: 0.0
                type: integer
              since:
                description: When its phase began.
                format: date-time
                maxLength: 40
                type: string
              timeline:
                description: What happened, oldest first.
                items:
                  description: Something that happened.
                  properties:
                    at:
                      description: When.
                      format: date-time
                      maxLength: 40
                      type: string
                    phase:
                      description: In which phase.
                      enum:
                      - Pending
                      - Preflight
                      - BackingUp
                      - Reserving
                      - Injecting
                      - Active
                      - Reverting
                      - Verifying
                      - Closing
                      - Closed
                      type: string
                    what:
                      description: What.
                      type: string
                  required:
                  - at
                  - phase
                  - what
                  type: object
                type: array
              undo:
                description: What has to be put back, written before anything is changed.
                items:
                  description: Something that has to be put back.
                  properties:
                    apiVersion:
                      description: API version with the group.
                      type: string
                    done:
                      default: false
                      description: Whether it was seen to be as before.
                      type: boolean
                    kind:
                      description: Kind.
                      type: string
                    name:
                      description: Name.
                      type: string
                    namespace:
                      description: Namespace, empty where the kind has none.
                      type: string
                    replicas:
                      description: The number of replicas, where it is scaled.
                      minimum: 0.0
                      type: integer
                    what:
                      description: What is done.
                      enum:
                      - Delete
                      - Rank
                      - Scale
                      - Uncordon
                      type: string
                  required:
                  - apiVersion
                  - kind
                  - name
                  - what
                  type: object
                type: array
              watch:
                description: What the watch has seen.
                properties:
                  breaches:
                    description: What does not hold, and since when.
                    items:
                      description: Something that does not hold.
                      properties:
                        reason:
                          description: What, as the reason of an abort.
                          type: string
                        samples:
                          description: How often in a row.
                          minimum: 0.0
                          type: integer
                        seen:
                          description: What was seen.
                          type: string
                        since:
                          description: Since when.
                          format: date-time
                          maxLength: 40
                          type: string
                      required:
                      - reason
                      - samples
                      - seen
                      - since
                      type: object
                    type: array
                  hit:
                    description: Pods that were seen to be gone, restarted or unready for the fault.
                    items:
                      type: string
                    type: array
                  lastSample:
                    description: When it last saw everything it needs.
                    format: date-time
                    maxLength: 40
                    type: string
                  successors:
                    description: "The instances that took the place of pinned pods, each as name and uid: one for each is what a fault may cost."
                    items:
                      type: string
                    type: array
                type: object
              worst:
                description: The worst that was seen since the injection.
                properties:
                  lagSeconds:
                    description: The longest lag of a replica, in seconds.
                    format: double
                    type: number
                  roleChangeSeconds:
                    description: >-
                      From the injection until another member than before was first seen to take the
                      writes alone, in seconds.
                    format: double
                    type: number
                  splitBrains:
                    description: How often more than one member took writes, where it is told who does.
                    minimum: 0.0
                    type: integer
                type: object
            type: object
            x-kubernetes-validations:
            - message: a run only goes forward
              rule: "!has(oldSelf.phase) || has(self.phase) && {'Pending': 0, 'Preflight': 1, 'BackingUp': 2, 'Reserving': 3, 'Injecting': 4, 'Active': 5, 'Reverting': 6, 'Verifying': 7, 'Closing': 8, 'Closed': 9}[self.phase] >= {'Pending': 0, 'Preflight': 1, 'BackingUp': 2, 'Reserving': 3, 'Injecting': 4, 'Active': 5, 'Reverting': 6, 'Verifying': 7, 'Closing': 8, 'Closed': 9}[oldSelf.phase]"
            - message: the fence is written once
              rule: "!has(oldSelf.fence) || has(self.fence) && self.fence == oldSelf.fence"
            - message: what is pinned is written once
              rule: "!has(oldSelf.pinned) || has(self.pinned) && self.pinned == oldSelf.pinned"
            - message: the epoch does not go back
              rule: "!has(oldSelf.epoch) || has(self.epoch) && self.epoch >= oldSelf.epoch"
        required:
        - spec
        title: ExperimentRun
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
# Generated from the `spec` types in src; `firebreak crds` prints the same.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: sanctionedexperiments.firebreak.dev
spec:
  group: firebreak.dev
  names:
    categories:
    - firebreak
    kind: SanctionedExperiment
    plural: sanctionedexperiments
    shortNames:
    - se
    singular: sanctionedexperiment
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.target
      name: Target
      type: string
    - jsonPath: .spec.schedules[*].schedule
      name: Schedule
      type: string
    - jsonPath: .spec.suspend
      name: Suspended
      type: boolean
    - jsonPath: .status.nextTicks[0]
      name: Next
      type: string
    - jsonPath: .status.lastOutcome
      name: Last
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
        description: "An experiment that may run by itself: what it does, to which database, when, and under which care."
        properties:
          spec:
            description: "An experiment that may run by itself: what it does, to which database, when, and under which care."
            properties:
              approval:
                default: Never
                description: "Whether a person has to agree; absent: `Never`."
                enum:
                - Never
                - Once
                - Required
                type: string
              backup:
                default:
                  before: Never
                description: Whether a backup is made before; for databases alone.
                properties:
                  before:
                    default: Never
                    description: "When; absent: `Never`."
                    enum:
                    - Never
                    - IfStale
                    - Always
                    type: string
                  maxAge:
                    description: "How old the newest backup may be, for `IfStale` and for `Never`; absent: `24h` for `IfStale`, any age for `Never`."
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    type: string
                type: object
              concurrency:
                default: Forbid
                description: "What happens at a tick while another run is open; absent: `Forbid`."
                enum:
                - Forbid
                - Replace
                type: string
              database:
                description: The database that it is aimed at.
                properties:
                  kind:
                    description: "Kind, such as `PerconaXtraDBCluster`, or with its API group: `Cluster.postgresql.cnpg.io`."
                    maxLength: 253
                    minLength: 1
                    type: string
                  name:
                    description: Name.
                    maxLength: 253
                    minLength: 1
                    type: string
                  namespace:
                    description: "Namespace; absent: that of the experiment."
                    maxLength: 63
                    minLength: 1
                    type: string
                  unit:
                    description: >-
                      The part of it, such as a replica set, where one resource stands for several
                      databases.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - kind
                - name
                type: object
              history:
                default: {}
                description: How many closed runs are kept.
                properties:
                  failed:
                    description: "Of the others; absent: 10."
                    minimum: 0.0
                    type: integer
                  passed:
                    description: "Of those that passed or were skipped; absent: 10."
                    minimum: 0.0
                    type: integer
                type: object
              hypothesis:
                description: What is expected to hold, a sentence.
                maxLength: 1024
                minLength: 1
                type: string
              jitter:
                description: "By up to how much the beginning of a run is put off, the same for the same tick; absent: not at all."
                maxLength: 32
                pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                type: string
              minimumInterval:
                description: "The least time between the ticks of two runs on one database, or since one was made by hand; absent: twice the deadline of recovery, and at least `10m`."
                maxLength: 32
                pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                type: string
              native:
                description: What firebreak does itself, without a chaos tool.
                properties:
                  drain:
                    description: The nodes of the pods are cordoned, and where asked drained.
                    properties:
                      count:
                        description: "How many pods, whose nodes are meant; absent: 1."
                        minimum: 0.0
                        pattern: ^([0-9]|[1-9][0-9]|100)%$
                        x-kubernetes-int-or-string: true
                      duration:
                        description: For how long.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                        type: string
                      evict:
                        default: false
                        description: "Whether the pods of the database or workload are evicted from there; absent: they are not, only new ones are kept away."
                        type: boolean
                    required:
                    - duration
                    type: object
                  partition:
                    description: Pods are cut off by a NetworkPolicy.
                    properties:
                      count:
                        description: "How many pods; absent: 1."
                        minimum: 0.0
                        pattern: ^([0-9]|[1-9][0-9]|100)%$
                        x-kubernetes-int-or-string: true
                      direction:
                        default: Both
                        description: "In which direction; absent: `Both`."
                        enum:
                        - Ingress
                        - Egress
                        - Both
                        type: string
                      duration:
                        description: For how long.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                        type: string
                    required:
                    - duration
                    type: object
                  podDelete:
                    description: Pods are deleted or evicted.
                    properties:
                      count:
                        description: "How many; absent: 1."
                        minimum: 0.0
                        pattern: ^([0-9]|[1-9][0-9]|100)%$
                        x-kubernetes-int-or-string: true
                      grace:
                        description: "How long a pod may take to stop; absent: what the pod itself says. `0s` kills it at once."
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                        type: string
                      how:
                        default: Delete
                        description: "How; absent: `Delete`."
                        enum:
                        - Delete
                        - Evict
                        type: string
                    type: object
                  scale:
                    description: The workload is scaled down, and back.
                    properties:
                      by:
                        description: By how many replicas.
                        minimum: 0.0
                        pattern: ^([0-9]|[1-9][0-9]|100)%$
                        x-kubernetes-int-or-string: true
                      duration:
                        description: For how long.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                        type: string
                    required:
                    - by
                    - duration
                    type: object
                  stress:
                    description: A Job takes processor or memory on the nodes of the pods.
                    properties:
                      command:
                        description: What runs in it.
                        items:
                          type: string
                        maxItems: 64
                        minItems: 1
                        type: array
                      count:
                        description: "How many pods; absent: 1."
                        minimum: 0.0
                        pattern: ^([0-9]|[1-9][0-9]|100)%$
                        x-kubernetes-int-or-string: true
                      duration:
                        description: For how long.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                        type: string
                      image:
                        description: The image; it is started with `command`.
                        maxLength: 512
                        minLength: 1
                        type: string
                      limits:
                        additionalProperties:
                          type: string
                        description: "What it may take at most, such as `cpu: \"2\"`, `memory: 1Gi`. Both are required by firebreak."
                        type: object
                    required:
                    - command
                    - duration
                    - image
                    - limits
                    type: object
                type: object
                x-kubernetes-validations:
                - message: one of podDelete, partition, stress, scale, drain
                  rule: "[has(self.podDelete), has(self.partition), has(self.stress), has(self.scale), has(self.drain)].filter(it, it).size() == 1"
              preflight:
                default: {}
                description: What must hold before.
                properties:
                  maxLag:
                    description: |-
                      How far replicas may lag behind, where anything tells; absent: `10s`. Once it is written, a run is skipped where
                      nothing does: that is known of a MariaDB that replicates.
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    type: string
                  probes:
                    description: Probes that must succeed.
                    items:
                      description: >-
                        Something that is asked again and again, and either succeeds or not. One of
                        `http`, `tcp`, `exec`, `sql`, `prometheus` and `condition`.
                      properties:
                        condition:
                          description: A condition in the status of an object.
                          properties:
                            apiVersion:
                              description: API version with the group.
                              maxLength: 253
                              minLength: 1
                              type: string
                            kind:
                              description: Kind.
                              maxLength: 63
                              minLength: 1
                              type: string
                            name:
                              description: Name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Namespace.
                              maxLength: 63
                              minLength: 1
                              type: string
                            status:
                              description: "Its status; absent: `True`."
                              maxLength: 63
                              minLength: 1
                              type: string
                            type:
                              description: Type of the condition.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - apiVersion
                          - kind
                          - name
                          - type
                          type: object
                        exec:
                          description: A command in a pod.
                          properties:
                            command:
                              description: The command and its arguments, without a shell.
                              items:
                                type: string
                              maxItems: 64
                              minItems: 1
                              type: array
                            container:
                              description: "In which container; absent: the one that `kubectl exec` takes."
                              maxLength: 63
                              minLength: 1
                              type: string
                            member:
                              default: Replicas
                              description: In which member of the database or workload, the first by name that is ready.
                              enum:
                              - Replicas
                              - Primary
                              - Any
                              type: string
                          required:
                          - command
                          type: object
                        http:
                          description: A GET.
                          properties:
                            authoritySecret:
                              description: "A ConfigMap or Secret with `ca.crt`, whose authority signed the certificate; absent: the public authorities."
                              maxLength: 253
                              minLength: 1
                              type: string
                            contains:
                              description: "What the body must contain; absent: anything."
                              maxLength: 1024
                              minLength: 1
                              type: string
                            status:
                              description: "The status that is success; absent: any from 200 to 299."
                              maximum: 599.0
                              minimum: 100.0
                              type: integer
                            url:
                              description: Where, `http` or `https`.
                              maxLength: 2048
                              minLength: 1
                              type: string
                          required:
                          - url
                          type: object
                        interval:
                          description: "How often; absent: `5s`, at least `100ms`."
                          maxLength: 32
                          pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                          type: string
                        maxFailedPercent:
                          description: "What share of failures is a breach while an experiment runs, in percent; absent: 25, for `prometheus` any."
                          maximum: 100.0
                          minimum: 0.0
                          type: integer
                        name:
                          description: Its name, of its own within the experiment.
                          maxLength: 63
                          minLength: 1
                          type: string
                        over:
                          description: "Over how long that share is taken, from `interval` to `1h`; absent: `60s`."
                          maxLength: 32
                          pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                          type: string
                        prometheus:
                          description: A figure within its bounds.
                          properties:
                            for:
                              description: "For how long before it counts; absent: three answers in a row. That there is no answer counts after three."
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                              type: string
                            over:
                              description: A value above is a breach; a number.
                              format: double
                              type: number
                            query:
                              description: The query. Every value of its answer counts.
                              maxLength: 4096
                              minLength: 1
                              type: string
                            under:
                              description: A value below is a breach; a number.
                              format: double
                              type: number
                            url:
                              description: The Prometheus, `http` or `https`.
                              maxLength: 2048
                              minLength: 1
                              type: string
                          required:
                          - query
                          - url
                          type: object
                        sql:
                          description: A statement, or a write that is read again.
                          properties:
                            credentialsSecret:
                              description: >-
                                A Secret beside the experiment with `username` and `password`, and `ca.crt`
                                where the server has an authority of its own.
                              maxLength: 253
                              minLength: 1
                              type: string
                            database:
                              description: Database.
                              maxLength: 63
                              minLength: 1
                              type: string
                            engine:
                              description: Which protocol it speaks.
                              enum:
                              - PostgreSQL
                              - MySQL
                              type: string
                            host:
                              description: Host.
                              maxLength: 253
                              minLength: 1
                              type: string
                            mode:
                              default: Read
                              description: "What it does; absent: `Read`."
                              enum:
                              - Read
                              - WriteThenRead
                              type: string
                            port:
                              description: "Port; absent: the engine's own."
                              maximum: 65535.0
                              minimum: 1.0
                              type: integer
                            tls:
                              default: Verify
                              description: "Whether the connection is encrypted; absent: `Verify`."
                              enum:
                              - Verify
                              - Encrypt
                              - Disable
                              type: string
                          required:
                          - credentialsSecret
                          - database
                          - engine
                          - host
                          type: object
                        tcp:
                          description: A connection.
                          properties:
                            host:
                              description: Host.
                              maxLength: 253
                              minLength: 1
                              type: string
                            port:
                              description: Port.
                              maximum: 65535.0
                              minimum: 1.0
                              type: integer
                          required:
                          - host
                          - port
                          type: object
                        timeout:
                          description: "How long one answer may take, no longer than `interval`; absent: `2s`, or `interval` where that is less."
                          maxLength: 32
                          pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                          type: string
                      required:
                      - name
                      type: object
                      x-kubernetes-validations:
                      - message: one of http, tcp, exec, sql, prometheus, condition
                        rule: "[has(self.http), has(self.tcp), has(self.exec), has(self.sql), has(self.prometheus), has(self.condition)].filter(it, it).size() == 1"
                    maxItems: 16
                    type: array
                  stableFor:
                    description: "How long the database must have been healthy, seen in samples; absent: `45s`."
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    type: string
                type: object
              recovery:
                default: {}
                description: What recovery is, and by when.
                properties:
                  deadline:
                    description: "By when, counted from `from`; absent: `120s`."
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    type: string
                  from:
                    description: From when recovery is counted.
                    enum:
                    - Injection
                    - Revert
                    type: string
                  poll:
                    description: "How often it is looked at; absent: `15s`, or half the deadline where that is less."
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    type: string
                  probes:
                    description: Probes that must succeed beside the database itself.
                    items:
                      description: >-
                        Something that is asked again and again, and either succeeds or not. One of
                        `http`, `tcp`, `exec`, `sql`, `prometheus` and `condition`.
                      properties:
                        condition:
                          description: A condition in the status of an object.
                          properties:
                            apiVersion:
                              description: API version with the group.
                              maxLength: 253
                              minLength: 1
                              type: string
                            kind:
                              description: Kind.
                              maxLength: 63
                              minLength: 1
                              type: string
                            name:
                              description: Name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Namespace.
                              maxLength: 63
                              minLength: 1
                              type: string
                            status:
                              description: "Its status; absent: `True`."
                              maxLength: 63
                              minLength: 1
                              type: string
                            type:
                              description: Type of the condition.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - apiVersion
                          - kind
                          - name
                          - type
                          type: object
                        exec:
                          description: A command in a pod.
                          properties:
                            command:
                              description: The command and its arguments, without a shell.
                              items:
                                type: string
                              maxItems: 64
                              minItems: 1
                              type: array
                            container:
                              description: "In which container; absent: the one that `kubectl exec` takes."
                              maxLength: 63
                              minLength: 1
                              type: string
                            member:
                              default: Replicas
                              description: In which member of the database or workload, the first by name that is ready.
                              enum:
                              - Replicas
                              - Primary
                              - Any
                              type: string
                          required:
                          - command
                          type: object
                        http:
                          description: A GET.
                          properties:
                            authoritySecret:
                              description: "A ConfigMap or Secret with `ca.crt`, whose authority signed the certificate; absent: the public authorities."
                              maxLength: 253
                              minLength: 1
                              type: string
                            contains:
                              description: "What the body must contain; absent: anything."
                              maxLength: 1024
                              minLength: 1
                              type: string
                            status:
                              description: "The status that is success; absent: any from 200 to 299."
                              maximum: 599.0
                              minimum: 100.0
                              type: integer
                            url:
                              description: Where, `http` or `https`.
                              maxLength: 2048
                              minLength: 1
                              type: string
                          required:
                          - url
                          type: object
                        interval:
                          description: "How often; absent: `5s`, at least `100ms`."
                          maxLength: 32
                          pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                          type: string
                        maxFailedPercent:
                          description: "What share of failures is a breach while an experiment runs, in percent; absent: 25, for `prometheus` any."
                          maximum: 100.0
                          minimum: 0.0
                          type: integer
                        name:
                          description: Its name, of its own within the experiment.
                          maxLength: 63
                          minLength: 1
                          type: string
                        over:
                          description: "Over how long that share is taken, from `interval` to `1h`; absent: `60s`."
                          maxLength: 32
                          pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                          type: string
                        prometheus:
                          description: A figure within its bounds.
                          properties:
                            for:
                              description: "For how long before it counts; absent: three answers in a row. That there is no answer counts after three."
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                              type: string
                            over:
                              description: A value above is a breach; a number.
                              format: double
                              type: number
                            query:
                              description: The query. Every value of its answer counts.
                              maxLength: 4096
                              minLength: 1
                              type: string
                            under:
                              description: A value below is a breach; a number.
                              format: double
                              type: number
                            url:
                              description: The Prometheus, `http` or `https`.
                              maxLength: 2048
                              minLength: 1
                              type: string
                          required:
                          - query
                          - url
                          type: object
                        sql:
                          description: A statement, or a write that is read again.
                          properties:
                            credentialsSecret:
                              description: >-
                                A Secret beside the experiment with `username` and `password`, and `ca.crt`
                                where the server has an authority of its own.
                              maxLength: 253
                              minLength: 1
                              type: string
                            database:
                              description: Database.
                              maxLength: 63
                              minLength: 1
                              type: string
                            engine:
                              description: Which protocol it speaks.
                              enum:
                              - PostgreSQL
                              - MySQL
                              type: string
                            host:
                              description: Host.
                              maxLength: 253
                              minLength: 1
                              type: string
                            mode:
                              default: Read
                              description: "What it does; absent: `Read`."
                              enum:
                              - Read
                              - WriteThenRead
                              type: string
                            port:
                              description: "Port; absent: the engine's own."
                              maximum: 65535.0
                              minimum: 1.0
                              type: integer
                            tls:
                              default: Verify
                              description: "Whether the connection is encrypted; absent: `Verify`."
                              enum:
                              - Verify
                              - Encrypt
                              - Disable
                              type: string
                          required:
                          - credentialsSecret
                          - database
                          - engine
                          - host
                          type: object
                        tcp:
                          description: A connection.
                          properties:
                            host:
                              description: Host.
                              maxLength: 253
                              minLength: 1
                              type: string
                            port:
                              description: Port.
                              maximum: 65535.0
                              minimum: 1.0
                              type: integer
                          required:
                          - host
                          - port
                          type: object
                        timeout:
                          description: "How long one answer may take, no longer than `interval`; absent: `2s`, or `interval` where that is less."
                          maxLength: 32
                          pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                          type: string
                      required:
                      - name
                      type: object
                      x-kubernetes-validations:
                      - message: one of http, tcp, exec, sql, prometheus, condition
                        rule: "[has(self.http), has(self.tcp), has(self.exec), has(self.sql), has(self.prometheus), has(self.condition)].filter(it, it).size() == 1"
                    maxItems: 16
                    type: array
                  stableFor:
                    description: "How long everything must have been good; absent: `30s`."
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    type: string
                type: object
              safety:
                default: {}
                description: What must hold during it, else it is aborted.
                properties:
                  circuitBreakers:
                    description: Figures that must stay within their bounds.
                    items:
                      description: A figure that must stay within its bounds while an experiment runs.
                      properties:
                        name:
                          description: Its name, of its own within the experiment.
                          maxLength: 63
                          minLength: 1
                          type: string
                        prometheus:
                          description: The figure.
                          properties:
                            for:
                              description: "For how long before it counts; absent: three answers in a row. That there is no answer counts after three."
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                              type: string
                            over:
                              description: A value above is a breach; a number.
                              format: double
                              type: number
                            query:
                              description: The query. Every value of its answer counts.
                              maxLength: 4096
                              minLength: 1
                              type: string
                            under:
                              description: A value below is a breach; a number.
                              format: double
                              type: number
                            url:
                              description: The Prometheus, `http` or `https`.
                              maxLength: 2048
                              minLength: 1
                              type: string
                          required:
                          - query
                          - url
                          type: object
                      required:
                      - name
                      - prometheus
                      type: object
                    maxItems: 16
                    type: array
                  maxNoPrimary:
                    description: "How long no member may be writable; absent: `60s`."
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    type: string
                  minHealthy:
                    description: "How many members must be healthy beside those that it hits; absent: what the quorum of the database needs, for a workload 1."
                    minimum: 0.0
                    pattern: ^([0-9]|[1-9][0-9]|100)%$
                    x-kubernetes-int-or-string: true
                  probes:
                    description: Probes that must succeed.
                    items:
                      description: >-
                        Something that is asked again and again, and either succeeds or not. One of
                        `http`, `tcp`, `exec`, `sql`, `prometheus` and `condition`.
                      properties:
                        condition:
                          description: A condition in the status of an object.
                          properties:
                            apiVersion:
                              description: API version with the group.
                              maxLength: 253
                              minLength: 1
                              type: string
                            kind:
                              description: Kind.
                              maxLength: 63
                              minLength: 1
                              type: string
                            name:
                              description: Name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Namespace.
                              maxLength: 63
                              minLength: 1
                              type: string
                            status:
                              description: "Its status; absent: `True`."
                              maxLength: 63
                              minLength: 1
                              type: string
                            type:
                              description: Type of the condition.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - apiVersion
                          - kind
                          - name
                          - type
                          type: object
                        exec:
                          description: A command in a pod.
                          properties:
                            command:
                              description: The command and its arguments, without a shell.
                              items:
                                type: string
                              maxItems: 64
                              minItems: 1
                              type: array
                            container:
                              description: "In which container; absent: the one that `kubectl exec` takes."
                              maxLength: 63
                              minLength: 1
                              type: string
                            member:
                              default: Replicas
                              description: In which member of the database or workload, the first by name that is ready.
                              enum:
                              - Replicas
                              - Primary
                              - Any
                              type: string
                          required:
                          - command
                          type: object
                        http:
                          description: A GET.
                          properties:
                            authoritySecret:
                              description: "A ConfigMap or Secret with `ca.crt`, whose authority signed the certificate; absent: the public authorities."
                              maxLength: 253
                              minLength: 1
                              type: string
                            contains:
                              description: "What the body must contain; absent: anything."
                              maxLength: 1024
                              minLength: 1
                              type: string
                            status:
                              description: "The status that is success; absent: any from 200 to 299."
                              maximum: 599.0
                              minimum: 100.0
                              type: integer
                            url:
                              description: Where, `http` or `https`.
                              maxLength: 2048
                              minLength: 1
                              type: string
                          required:
                          - url
                          type: object
                        interval:
                          description: "How often; absent: `5s`, at least `100ms`."
                          maxLength: 32
                          pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                          type: string
                        maxFailedPercent:
                          description: "What share of failures is a breach while an experiment runs, in percent; absent: 25, for `prometheus` any."
                          maximum: 100.0
                          minimum: 0.0
                          type: integer
                        name:
                          description: Its name, of its own within the experiment.
                          maxLength: 63
                          minLength: 1
                          type: string
                        over:
                          description: "Over how long that share is taken, from `interval` to `1h`; absent: `60s`."
                          maxLength: 32
                          pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                          type: string
                        prometheus:
                          description: A figure within its bounds.
                          properties:
                            for:
                              description: "For how long before it counts; absent: three answers in a row. That there is no answer counts after three."
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                              type: string
                            over:
                              description: A value above is a breach; a number.
                              format: double
                              type: number
                            query:
                              description: The query. Every value of its answer counts.
                              maxLength: 4096
                              minLength: 1
                              type: string
                            under:
                              description: A value below is a breach; a number.
                              format: double
                              type: number
                            url:
                              description: The Prometheus, `http` or `https`.
                              maxLength: 2048
                              minLength: 1
                              type: string
                          required:
                          - query
                          - url
                          type: object
                        sql:
                          description: A statement, or a write that is read again.
                          properties:
                            credentialsSecret:
                              description: >-
                                A Secret beside the experiment with `username` and `password`, and `ca.crt`
                                where the server has an authority of its own.
                              maxLength: 253
                              minLength: 1
                              type: string
                            database:
                              description: Database.
                              maxLength: 63
                              minLength: 1
                              type: string
                            engine:
                              description: Which protocol it speaks.
                              enum:
                              - PostgreSQL
                              - MySQL
                              type: string
                            host:
                              description: Host.
                              maxLength: 253
                              minLength: 1
                              type: string
                            mode:
                              default: Read
                              description: "What it does; absent: `Read`."
                              enum:
                              - Read
                              - WriteThenRead
                              type: string
                            port:
                              description: "Port; absent: the engine's own."
                              maximum: 65535.0
                              minimum: 1.0
                              type: integer
                            tls:
                              default: Verify
                              description: "Whether the connection is encrypted; absent: `Verify`."
                              enum:
                              - Verify
                              - Encrypt
                              - Disable
                              type: string
                          required:
                          - credentialsSecret
                          - database
                          - engine
                          - host
                          type: object
                        tcp:
                          description: A connection.
                          properties:
                            host:
                              description: Host.
                              maxLength: 253
                              minLength: 1
                              type: string
                            port:
                              description: Port.
                              maximum: 65535.0
                              minimum: 1.0
                              type: integer
                          required:
                          - host
                          - port
                          type: object
                        timeout:
                          description: "How long one answer may take, no longer than `interval`; absent: `2s`, or `interval` where that is less."
                          maxLength: 32
                          pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                          type: string
                      required:
                      - name
                      type: object
                      x-kubernetes-validations:
                      - message: one of http, tcp, exec, sql, prometheus, condition
                        rule: "[has(self.http), has(self.tcp), has(self.exec), has(self.sql), has(self.prometheus), has(self.condition)].filter(it, it).size() == 1"
                    maxItems: 16
                    type: array
                type: object
              schedules:
                description: "When it runs; absent: only when somebody asks for it."
                items:
                  description: When an experiment runs.
                  properties:
                    schedule:
                      description: >-
                        Five cron fields such as `0 10 * * 2`, a name such as `@weekly`, or `@every
                        24h`.
                      maxLength: 256
                      minLength: 1
                      type: string
                    timeZone:
                      description: "IANA zone; absent: `UTC`."
                      maxLength: 64
                      minLength: 1
                      type: string
                  required:
                  - schedule
                  type: object
                maxItems: 16
                type: array
              startingDeadline:
                description: "How late a run may begin; absent: `5m`, at least `10s`."
                maxLength: 32
                pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                type: string
              stopAfterFailures:
                description: |-
                  After how many failures in a row ticks start nothing any more, until its spec is changed; absent: 1, 0: never. A run
                  that injects nothing is none.
                minimum: 0.0
                type: integer
              suspend:
                default: false
                description: "`true`: no tick starts a run."
                type: boolean
              targets:
                default: Replicas
                description: "Whom it may hit; absent: `Replicas`."
                enum:
                - Replicas
                - Primary
                - Any
                type: string
              template:
                description: >-
                  The chaos object of another tool, with `apiVersion`, `kind` and `spec`. Its
                  selection is replaced by the pods that a run is pinned to.
                type: object
                x-kubernetes-preserve-unknown-fields: true
              workload:
                description: The workload that it is aimed at, where that is no database.
                properties:
                  kind:
                    description: "Kind, such as `PerconaXtraDBCluster`, or with its API group: `Cluster.postgresql.cnpg.io`."
                    maxLength: 253
                    minLength: 1
                    type: string
                  name:
                    description: Name.
                    maxLength: 253
                    minLength: 1
                    type: string
                  namespace:
                    description: "Namespace; absent: that of the experiment."
                    maxLength: 63
                    minLength: 1
                    type: string
                  unit:
                    description: >-
                      The part of it, such as a replica set, where one resource stands for several
                      databases.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - kind
                - name
                type: object
            required:
            - hypothesis
            type: object
            x-kubernetes-validations:
            - message: one of database and workload
              rule: has(self.database) != has(self.workload)
            - message: one of template and native
              rule: has(self.template) != has(self.native)
          status:
            description: What became of an experiment so far.
            properties:
              active:
                description: Runs that are open.
                items:
                  type: string
                type: array
              conditions:
                description: "`Ready`: it is valid, and its ticks start runs."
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
              consecutiveFailures:
                default: 0
                description: How many runs failed in a row.
                minimum: 0.0
                type: integer
              countedGeneration:
                description: The generation of the spec at which failures began to be counted.
                format: int64
                type: integer
              lastHandledTick:
                description: The newest tick that was dealt with, whether it started a run or not.
                format: date-time
                maxLength: 40
                type: string
              lastOutcome:
                description: How a run ended.
                enum:
                - Passed
                - Failed
                - Aborted
                - Inconclusive
                - Skipped
                - Error
                type: string
              lastSkip:
                description: Why the newest tick started no run.
                properties:
                  message:
                    description: Why, for people.
                    type: string
                  reason:
                    description: Why, for machines.
                    type: string
                  tick:
                    description: The tick.
                    format: date-time
                    maxLength: 40
                    type: string
                required:
                - message
                - reason
                - tick
                type: object
              missedTicks:
                default: 0
                description: How many ticks passed while nobody was there.
                minimum: 0.0
                type: integer
              nextTicks:
                description: The ticks to come.
                items:
                  format: date-time
                  maxLength: 40
                  type: string
                type: array
              observedGeneration:
                description: The generation of the spec that this is about.
                format: int64
                type: integer
              target:
                description: Whom it is aimed at, such as `PerconaXtraDBCluster percona/cluster1`.
                type: string
            type: object
        required:
        - spec
        title: SanctionedExperiment
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: firebreak
  namespace: firebreak
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
# The pods say for themselves that they need a token.
automountServiceAccountToken: false
# Generated; `firebreak manifests` prints the same.
---
aggregationRule:
  clusterRoleSelectors:
  - matchLabels:
      firebreak.dev/aggregate-to-firebreak: "true"
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
    firebreak.dev/aggregate-to-firebreak: "true"
  name: firebreak-watch
rules:
- apiGroups:
  - ""
  resources:
  - namespaces
  - nodes
  - pods
  - replicationcontrollers
  - services
  verbs:
  - list
  - watch
- apiGroups:
  - acid.zalan.do
  resources:
  - operatorconfigurations
  - postgresqls
  verbs:
  - list
  - watch
- apiGroups:
  - apps
  resources:
  - daemonsets
  - deployments
  - replicasets
  - statefulsets
  verbs:
  - list
  - watch
- apiGroups:
  - argoproj.io
  resources:
  - clusterworkflowtemplates
  - cronworkflows
  - rollouts
  - workflowtemplates
  verbs:
  - list
  - watch
- apiGroups:
  - barmancloud.cnpg.io
  resources:
  - objectstores
  verbs:
  - list
  - watch
- apiGroups:
  - batch
  resources:
  - cronjobs
  - jobs
  verbs:
  - list
  - watch
- apiGroups:
  - chaos-mesh.org
  resources:
  - "*"
  verbs:
  - list
  - watch
- apiGroups:
  - chaosblade.io
  resources:
  - "*"
  verbs:
  - list
  - watch
- apiGroups:
  - cilium.io
  resources:
  - ciliumclusterwidenetworkpolicies
  - ciliumnetworkpolicies
  verbs:
  - list
  - watch
- apiGroups:
  - crd.projectcalico.org
  resources:
  - globalnetworkpolicies
  - networkpolicies
  verbs:
  - list
  - watch
- apiGroups:
  - firebreak.dev
  resources:
  - backupdefaults
  - blastradiuspolicies
  - exemptions
  verbs:
  - list
  - watch
- apiGroups:
  - k8s.mariadb.com
  resources:
  - backups
  - mariadbs
  - maxscales
  - physicalbackups
  - pointintimerecoveries
  - restores
  verbs:
  - list
  - watch
- apiGroups:
  - krkn-chaos.krkn-chaos.dev
  resources:
  - "*"
  verbs:
  - list
  - watch
- apiGroups:
  - krkn.krkn-chaos.dev
  resources:
  - "*"
  verbs:
  - list
  - watch
- apiGroups:
  - litmuschaos.io
  resources:
  - "*"
  verbs:
  - list
  - watch
- apiGroups:
  - mysql.oracle.com
  resources:
  - innodbclusters
  - mysqlbackups
  verbs:
  - list
  - watch
- apiGroups:
  - networking.istio.io
  resources:
  - virtualservices
  verbs:
  - list
  - watch
- apiGroups:
  - networking.k8s.io
  resources:
  - networkpolicies
  verbs:
  - list
  - watch
- apiGroups:
  - pgv2.percona.com
  resources:
  - perconapgbackups
  - perconapgclusters
  - perconapgrestores
  - perconapgupgrades
  verbs:
  - list
  - watch
- apiGroups:
  - pingcap.com
  resources:
  - iochaos
  - kernelchaos
  - networkchaos
  - podchaos
  - stresschaos
  - timechaos
  verbs:
  - list
  - watch
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - list
  - watch
- apiGroups:
  - policy.networking.k8s.io
  resources:
  - adminnetworkpolicies
  - baselineadminnetworkpolicies
  - clusternetworkpolicies
  verbs:
  - list
  - watch
- apiGroups:
  - postgres-operator.crunchydata.com
  resources:
  - postgresclusters
  verbs:
  - list
  - watch
- apiGroups:
  - postgresql.cnpg.io
  resources:
  - backups
  - clusters
  - failoverquorums
  - poolers
  - scheduledbackups
  verbs:
  - list
  - watch
- apiGroups:
  - projectcalico.org
  resources:
  - globalnetworkpolicies
  - networkpolicies
  verbs:
  - list
  - watch
- apiGroups:
  - ps.percona.com
  resources:
  - perconaservermysqlbackups
  - perconaservermysqlclustersets
  - perconaservermysqlrestores
  - perconaservermysqls
  verbs:
  - list
  - watch
- apiGroups:
  - psmdb.percona.com
  resources:
  - perconaservermongodbbackups
  - perconaservermongodbrestores
  - perconaservermongodbs
  verbs:
  - list
  - watch
- apiGroups:
  - pxc.percona.com
  resources:
  - perconaxtradbclusterbackups
  - perconaxtradbclusterrestores
  - perconaxtradbclusters
  verbs:
  - list
  - watch
- apiGroups:
  - rbac.authorization.k8s.io
  resources:
  - clusterrolebindings
  - clusterroles
  - rolebindings
  - roles
  verbs:
  - list
  - watch
- apiGroups:
  - snapshot.storage.k8s.io
  resources:
  - volumesnapshots
  verbs:
  - list
  - watch
- apiGroups:
  - upstream.pgv2.percona.com
  resources:
  - postgresclusters
  verbs:
  - list
  - watch
- apiGroups:
  - velero.io
  resources:
  - backups
  - restores
  verbs:
  - list
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-webhooks
rules:
- apiGroups:
  - admissionregistration.k8s.io
  resourceNames:
  - firebreak
  - firebreak-deletions
  resources:
  - mutatingwebhookconfigurations
  - validatingwebhookconfigurations
  verbs:
  - get
  - patch
- apiGroups:
  - apiextensions.k8s.io
  resources:
  - customresourcedefinitions
  verbs:
  - list
  - watch
- apiGroups:
  - firebreak.dev
  resources:
  - backupdefaults/status
  - blastradiuspolicies/status
  - exemptions/status
  verbs:
  - patch
- apiGroups:
  - events.k8s.io
  resources:
  - events
  verbs:
  - create
  - patch
- apiGroups:
  - authorization.k8s.io
  resources:
  - subjectaccessreviews
  verbs:
  - create
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-backups
rules:
- apiGroups:
  - ""
  resourceNames:
  - percona-backup-minio-credentials
  resources:
  - secrets
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-companions
rules:
- apiGroups:
  - k8s.mariadb.com
  resources:
  - physicalbackups
  verbs:
  - create
  - delete
  - patch
- apiGroups:
  - postgresql.cnpg.io
  resources:
  - scheduledbackups
  verbs:
  - create
  - delete
  - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-experiments
rules:
- apiGroups:
  - firebreak.dev
  resources:
  - sanctionedexperiments
  verbs:
  - get
  - list
- apiGroups:
  - firebreak.dev
  resources:
  - experimentruns
  verbs:
  - create
  - delete
  - get
  - list
  - patch
- apiGroups:
  - firebreak.dev
  resources:
  - emergencystops
  verbs:
  - create
  - list
- apiGroups:
  - firebreak.dev
  resources:
  - emergencystops/status
  - experimentruns/status
  - sanctionedexperiments/status
  verbs:
  - update
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - create
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-injections
rules:
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - delete
  - patch
- apiGroups:
  - ""
  resources:
  - pods/eviction
  verbs:
  - create
- apiGroups:
  - ""
  resources:
  - nodes
  verbs:
  - get
  - patch
- apiGroups:
  - apps
  resources:
  - deployments
  - statefulsets
  verbs:
  - get
  - patch
- apiGroups:
  - batch
  resources:
  - jobs
  verbs:
  - create
  - delete
  - get
  - patch
- apiGroups:
  - batch
  resources:
  - cronjobs
  verbs:
  - get
- apiGroups:
  - networking.k8s.io
  resources:
  - networkpolicies
  verbs:
  - create
  - delete
  - get
  - patch
- apiGroups:
  - postgres-operator.crunchydata.com
  resources:
  - postgresclusters
  verbs:
  - get
  - patch
- apiGroups:
  - chaos-mesh.org
  resources:
  - blockchaos
  - dnschaos
  - httpchaos
  - iochaos
  - jvmchaos
  - kernelchaos
  - networkchaos
  - podchaos
  - stresschaos
  - timechaos
  verbs:
  - create
  - delete
  - get
  - patch
- apiGroups:
  - litmuschaos.io
  resources:
  - chaosengines
  verbs:
  - create
  - delete
  - get
  - patch
- apiGroups:
  - k8s.mariadb.com
  resources:
  - physicalbackups
  verbs:
  - create
  - get
- apiGroups:
  - mysql.oracle.com
  resources:
  - mysqlbackups
  verbs:
  - create
  - get
- apiGroups:
  - pgv2.percona.com
  resources:
  - perconapgbackups
  verbs:
  - create
  - get
- apiGroups:
  - postgresql.cnpg.io
  resources:
  - backups
  verbs:
  - create
  - get
- apiGroups:
  - ps.percona.com
  resources:
  - perconaservermysqlbackups
  verbs:
  - create
  - get
- apiGroups:
  - psmdb.percona.com
  resources:
  - perconaservermongodbbackups
  verbs:
  - create
  - get
- apiGroups:
  - pxc.percona.com
  resources:
  - perconaxtradbclusterbackups
  verbs:
  - create
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-audits
rules:
- apiGroups:
  - openreports.io
  resources:
  - reports
  - clusterreports
  verbs:
  - create
  - delete
  - list
  - update
- apiGroups:
  - wgpolicyk8s.io
  resources:
  - policyreports
  - clusterpolicyreports
  verbs:
  - create
  - delete
  - list
  - update
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-viewer
rules:
- apiGroups:
  - ""
  resources:
  - namespaces
  - nodes
  - pods
  - replicationcontrollers
  - services
  verbs:
  - get
  - list
- apiGroups:
  - acid.zalan.do
  resources:
  - operatorconfigurations
  - postgresqls
  verbs:
  - get
  - list
- apiGroups:
  - apps
  resources:
  - daemonsets
  - deployments
  - replicasets
  - statefulsets
  verbs:
  - get
  - list
- apiGroups:
  - argoproj.io
  resources:
  - clusterworkflowtemplates
  - cronworkflows
  - rollouts
  - workflowtemplates
  verbs:
  - get
  - list
- apiGroups:
  - barmancloud.cnpg.io
  resources:
  - objectstores
  verbs:
  - get
  - list
- apiGroups:
  - batch
  resources:
  - cronjobs
  - jobs
  verbs:
  - get
  - list
- apiGroups:
  - chaos-mesh.org
  resources:
  - "*"
  verbs:
  - get
  - list
- apiGroups:
  - chaosblade.io
  resources:
  - "*"
  verbs:
  - get
  - list
- apiGroups:
  - cilium.io
  resources:
  - ciliumclusterwidenetworkpolicies
  - ciliumnetworkpolicies
  verbs:
  - get
  - list
- apiGroups:
  - crd.projectcalico.org
  resources:
  - globalnetworkpolicies
  - networkpolicies
  verbs:
  - get
  - list
- apiGroups:
  - firebreak.dev
  resources:
  - backupdefaults
  - blastradiuspolicies
  - exemptions
  verbs:
  - get
  - list
- apiGroups:
  - k8s.mariadb.com
  resources:
  - backups
  - mariadbs
  - maxscales
  - physicalbackups
  - pointintimerecoveries
  - restores
  verbs:
  - get
  - list
- apiGroups:
  - krkn-chaos.krkn-chaos.dev
  resources:
  - "*"
  verbs:
  - get
  - list
- apiGroups:
  - krkn.krkn-chaos.dev
  resources:
  - "*"
  verbs:
  - get
  - list
- apiGroups:
  - litmuschaos.io
  resources:
  - "*"
  verbs:
  - get
  - list
- apiGroups:
  - mysql.oracle.com
  resources:
  - innodbclusters
  - mysqlbackups
  verbs:
  - get
  - list
- apiGroups:
  - networking.istio.io
  resources:
  - virtualservices
  verbs:
  - get
  - list
- apiGroups:
  - networking.k8s.io
  resources:
  - networkpolicies
  verbs:
  - get
  - list
- apiGroups:
  - pgv2.percona.com
  resources:
  - perconapgbackups
  - perconapgclusters
  - perconapgrestores
  - perconapgupgrades
  verbs:
  - get
  - list
- apiGroups:
  - pingcap.com
  resources:
  - iochaos
  - kernelchaos
  - networkchaos
  - podchaos
  - stresschaos
  - timechaos
  verbs:
  - get
  - list
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - get
  - list
- apiGroups:
  - policy.networking.k8s.io
  resources:
  - adminnetworkpolicies
  - baselineadminnetworkpolicies
  - clusternetworkpolicies
  verbs:
  - get
  - list
- apiGroups:
  - postgres-operator.crunchydata.com
  resources:
  - postgresclusters
  verbs:
  - get
  - list
- apiGroups:
  - postgresql.cnpg.io
  resources:
  - backups
  - clusters
  - failoverquorums
  - poolers
  - scheduledbackups
  verbs:
  - get
  - list
- apiGroups:
  - projectcalico.org
  resources:
  - globalnetworkpolicies
  - networkpolicies
  verbs:
  - get
  - list
- apiGroups:
  - ps.percona.com
  resources:
  - perconaservermysqlbackups
  - perconaservermysqlclustersets
  - perconaservermysqlrestores
  - perconaservermysqls
  verbs:
  - get
  - list
- apiGroups:
  - psmdb.percona.com
  resources:
  - perconaservermongodbbackups
  - perconaservermongodbrestores
  - perconaservermongodbs
  verbs:
  - get
  - list
- apiGroups:
  - pxc.percona.com
  resources:
  - perconaxtradbclusterbackups
  - perconaxtradbclusterrestores
  - perconaxtradbclusters
  verbs:
  - get
  - list
- apiGroups:
  - rbac.authorization.k8s.io
  resources:
  - clusterrolebindings
  - clusterroles
  - rolebindings
  - roles
  verbs:
  - get
  - list
- apiGroups:
  - snapshot.storage.k8s.io
  resources:
  - volumesnapshots
  verbs:
  - get
  - list
- apiGroups:
  - upstream.pgv2.percona.com
  resources:
  - postgresclusters
  verbs:
  - get
  - list
- apiGroups:
  - velero.io
  resources:
  - backups
  - restores
  verbs:
  - get
  - list
- apiGroups:
  - apiextensions.k8s.io
  resources:
  - customresourcedefinitions
  verbs:
  - list
- apiGroups:
  - firebreak.dev
  resources:
  - sanctionedexperiments
  verbs:
  - get
  - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak
  namespace: firebreak
rules:
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  verbs:
  - create
- apiGroups:
  - coordination.k8s.io
  resourceNames:
  - firebreak
  resources:
  - leases
  verbs:
  - get
  - update
- apiGroups:
  - ""
  resources:
  - secrets
  verbs:
  - create
- apiGroups:
  - ""
  resourceNames:
  - firebreak-tls
  resources:
  - secrets
  verbs:
  - get
  - update
- apiGroups:
  - firebreak.dev
  resources:
  - blastledgers
  verbs:
  - create
  - delete
  - get
  - list
  - update
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: firebreak
subjects:
- kind: ServiceAccount
  name: firebreak
  namespace: firebreak
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-webhooks
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: firebreak-webhooks
subjects:
- kind: ServiceAccount
  name: firebreak
  namespace: firebreak
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-backups
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: firebreak-backups
subjects:
- kind: ServiceAccount
  name: firebreak
  namespace: firebreak
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-companions
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: firebreak-companions
subjects:
- kind: ServiceAccount
  name: firebreak
  namespace: firebreak
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-experiments
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: firebreak-experiments
subjects:
- kind: ServiceAccount
  name: firebreak
  namespace: firebreak
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-audits
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: firebreak-audits
subjects:
- kind: ServiceAccount
  name: firebreak
  namespace: firebreak
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak
  namespace: firebreak
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: firebreak
subjects:
- kind: ServiceAccount
  name: firebreak
  namespace: firebreak
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: firebreak
  namespace: firebreak
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
data:
  config.yaml: |
    listen: 0.0.0.0:9443
    ops: 0.0.0.0:9080
    namespace: firebreak
    certificates:
      mode: SelfSigned
      secret: firebreak-tls
      service: firebreak
      webhooks:
        - firebreak
        - firebreak-deletions
    drain:
      delay: 5s
      timeout: 20s
    log:
      level: info
      format: Json
---
apiVersion: v1
kind: Service
metadata:
  name: firebreak
  namespace: firebreak
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  selector:
    app.kubernetes.io/name: firebreak
  ports:
    - name: webhook
      port: 443
      protocol: TCP
      targetPort: webhook
    - name: ops
      port: 9080
      protocol: TCP
      targetPort: ops
---
# Bounds nothing. Some clusters, such as those of GKE, take pods of a critical priority only where a quota
# speaks of them.
apiVersion: v1
kind: ResourceQuota
metadata:
  name: firebreak
  namespace: firebreak
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  scopeSelector:
    matchExpressions:
      - scopeName: PriorityClass
        operator: In
        values:
          - system-cluster-critical
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: firebreak
  namespace: firebreak
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  maxUnavailable: 1
  # A pod that does not answer keeps no node from being drained.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: firebreak
---
# The API server and the kubelet have addresses that no selector knows, so that ports say it: who may
# come in at all, and where we go: to names and to the API server.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: firebreak
  namespace: firebreak
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: firebreak
  policyTypes:
    - Ingress
    - Egress
  ingress:
    - ports:
        - port: webhook
          protocol: TCP
        - port: ops
          protocol: TCP
  egress:
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
        # OpenShift resolves names here: its rules see the port of the pod, and not that of the Service.
        - port: 5353
          protocol: UDP
        - port: 5353
          protocol: TCP
    - ports:
        - port: 443
          protocol: TCP
        - port: 6443
          protocol: TCP
        - port: 8443
          protocol: TCP
        - port: 16443
          protocol: TCP
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: firebreak
  namespace: firebreak
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  replicas: 2
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: firebreak
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  template:
    metadata:
      labels:
        app.kubernetes.io/name: firebreak
        app.kubernetes.io/part-of: firebreak
    spec:
      serviceAccountName: firebreak
      automountServiceAccountToken: true
      priorityClassName: system-cluster-critical
      # Another is made half a minute after a node is lost, and not after five minutes: both may have been there.
      tolerations:
        - key: node.kubernetes.io/not-ready
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 30
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 30
      # Longer than the drain of the configuration, delay and timeout together.
      terminationGracePeriodSeconds: 40
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: firebreak
      # Counted by themselves: those that an upgrade replaces are still there while the new ones find their nodes.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          matchLabelKeys:
            - pod-template-hash
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: firebreak
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          matchLabelKeys:
            - pod-template-hash
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: firebreak
      containers:
        - name: firebreak
          image: firebreak:0.1.0
          imagePullPolicy: IfNotPresent
          args:
            - serve
            - --config
            - /etc/firebreak/config.yaml
          ports:
            - name: webhook
              containerPort: 9443
              protocol: TCP
            - name: ops
              containerPort: 9080
              protocol: TCP
          startupProbe:
            httpGet:
              path: /healthz
              port: ops
            periodSeconds: 1
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /healthz
              port: ops
            periodSeconds: 10
            timeoutSeconds: 2
            failureThreshold: 3
          readinessProbe:
            httpGet:
              path: /readyz
              port: ops
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          resources:
            requests:
              cpu: 100m
              memory: 128Mi
            limits:
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            privileged: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: config
              mountPath: /etc/firebreak
              readOnly: true
      volumes:
        - name: config
          configMap:
            name: firebreak
# Generated; `firebreak manifests` prints the same.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  annotations:
    admissions.enforcer/disabled: "true"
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
    - chaosblade.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - "*"
    scope: "*"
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
    - chaosblade.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - "*"
    scope: "*"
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
      (has(object.spec)) != (has(oldObject.spec)) || (has(object.spec)) &&
      object.spec != oldObject.spec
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
      (has(object.spec)) != (has(oldObject.spec)) || (has(object.spec)) &&
      object.spec != oldObject.spec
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
  - expression: "!has(object.metadata.deletionTimestamp) || (has(object.spec)) != (has(oldObject.spec)) || (has(object.spec)) && object.spec != oldObject.spec"
    name: not-being-deleted-as-it-was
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
    - exemptions
    scope: Cluster
  sideEffects: NoneOnDryRun
  timeoutSeconds: 5
# Generated; `firebreak manifests` prints the same.
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  annotations:
    admissions.enforcer/disabled: "true"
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
  - expression: "!(has(object.metadata.annotations) && 'firebreak.dev/backup-defaults' in object.metadata.annotations && object.metadata.annotations['firebreak.dev/backup-defaults'] == 'ignore')"
    name: does-not-ask-to-be-left-alone
  - expression: >-
      (has(object.spec)) != (has(oldObject.spec)) || (has(object.spec)) &&
      object.spec != oldObject.spec
    name: spec-changed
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
