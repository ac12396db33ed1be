# Generated from the files listed in kustomization.yaml; do not edit.
---
# The webhook skips most workloads in this namespace, so Pod Security `restricted` keeps out pods that could
# disrupt a node. See docs/install.md.
apiVersion: v1
kind: Namespace
metadata:
  name: firebreak
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/enforce-version: latest
    pod-security.kubernetes.io/audit: restricted
    pod-security.kubernetes.io/warn: restricted
---
# Generated from the `spec` types in src; do not edit. Also printed by `firebreak crds`.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
    kustomize.toolkit.fluxcd.io/prune: disabled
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
    - jsonPath: .status.conditions[?(@.type=='PrerequisitesMet')].reason
      name: Prerequisites
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: Backup configuration that is added to databases that are applied without any.
        properties:
          spec:
            description: |-
              Backup configuration that is added to databases that are applied without any. If several
              BackupDefaults match a database, the most specific one is used.
            properties:
              allowRestart:
                description: |-
                  Allows adding backups on update even if the operator then restarts the database. Defaults to
                  false.
                type: boolean
              appliesTo:
                description: Selects the databases that these defaults apply to.
                properties:
                  databases:
                    description: |-
                      Database kinds, such as `PerconaXtraDBCluster` or, with the API group,
                      `Cluster.postgresql.cnpg.io`. `*` matches every supported kind.
                    items:
                      type: string
                    maxItems: 64
                    minItems: 1
                    type: array
                  namespaces:
                    description: |-
                      Namespaces of the databases: a list of names, or a label selector. Defaults to all namespaces.
                      Databases and namespaces with the annotation `firebreak.dev/backup-defaults: ignore` are
                      skipped.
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
                required:
                - databases
                type: object
              images:
                additionalProperties:
                  additionalProperties:
                    type: string
                  type: object
                description: |-
                  Backup images, keyed by database kind and then by server release, such as `8.4`. Use the
                  full server image as the key if its tag contains no release, or `*` to match any server. A
                  key such as `1.17/8.0` applies to one operator release. For Percona's MongoDB and PostgreSQL
                  operators, the key is the operator release.
                type: object
              jitterMinutes:
                description: |-
                  Maximum number of minutes by which a schedule is shifted within its hour, so that backups do
                  not all start at once. The shift is derived from the namespace and name of the database.
                maximum: 59.0
                minimum: 0.0
                type: integer
              missingSecret:
                description: >-
                  Action to take if the storage Secret does not exist or lacks a key. Defaults to
                  `Skip`.
                enum:
                - Skip
                - Inject
                type: string
              onUpdate:
                description: |-
                  Whether backups are also added when an existing database without backups is updated.
                  Defaults to `Never`: only databases that are created after these defaults get them, on
                  creation or, if that fails, with a later update.
                enum:
                - Never
                - Inject
                type: string
              overrides:
                additionalProperties:
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                description: |-
                  Additional fields for the operator's backup section that have no equivalent in this API,
                  keyed by database kind. They are copied verbatim.
                type: object
              pointInTime:
                description: Log archiving for point-in-time recovery. Disabled if unset.
                properties:
                  enabled:
                    description: Whether logs are archived.
                    type: boolean
                  interval:
                    description: Interval between log uploads. Defaults to the operator's own default.
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                    type: string
                required:
                - enabled
                type: object
              recoveryWindow:
                description: |-
                  How far back a database can be restored, such as `30d`, `8w` or `12m`. Used for operators
                  that retain backups by a single time window instead of by count. Defaults to the age of the
                  oldest backup that the schedules keep.
                maxLength: 16
                pattern: ^[1-9][0-9]*[dwm]$
                type: string
              schedules:
                description: Backup schedules, each with the number of backups to keep.
                items:
                  description: A backup schedule and the number of backups to keep.
                  properties:
                    keep:
                      description: Number of backups to keep for this schedule.
                      maximum: 1000.0
                      minimum: 1.0
                      type: integer
                    name:
                      description: Name of the schedule.
                      maxLength: 32
                      minLength: 1
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                    schedule:
                      description: |-
                        Five-field cron expression, or a descriptor such as `@daily`. Evaluated in the time zone of
                        the operator, usually UTC.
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
                description: Storage that backups are written to.
                properties:
                  deleteData:
                    description: |-
                      For Percona's MySQL and MongoDB operators: whether the data of a backup is deleted from the
                      bucket with its Backup object, be it by retention, by hand or with the namespace. Defaults
                      to false, so the bucket needs a lifecycle rule.
                    type: boolean
                  epoch:
                    description: |-
                      Prefix of the last segment of new backup paths, which is unique to each database. The
                      annotation `firebreak.dev/backup-epoch` on a database overrides it for that database.
                    maxLength: 32
                    minLength: 1
                    pattern: ^[A-Za-z0-9][A-Za-z0-9_.-]*$
                    type: string
                  name:
                    description: |-
                      Name of the storage in the database's spec. For operators that use ObjectStores, the name of
                      the ObjectStore.
                    maxLength: 48
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                    type: string
                  s3:
                    description: S3-compatible bucket.
                    properties:
                      bucket:
                        description: Name of the bucket.
                        maxLength: 63
                        minLength: 1
                        type: string
                      caKey:
                        description: |-
                          Key of `credentialsSecret` with the PEM bundle of the CAs to trust for the endpoint, such as
                          `ca.crt`. Defaults to the public CAs.
                        maxLength: 253
                        pattern: ^[A-Za-z0-9._-]+$
                        type: string
                      credentialsSecret:
                        description: |-
                          Name of the Secret with the keys `AWS_ACCESS_KEY_ID` and `AWS_SECRET_ACCESS_KEY`, in the
                          namespace of the database.
                        maxLength: 253
                        minLength: 1
                        type: string
                      endpointUrl:
                        description: URL of the S3 endpoint. Defaults to AWS.
                        maxLength: 512
                        pattern: ^https?://[^/\s]+/?$
                        type: string
                      prefix:
                        description: |-
                          Path within the bucket. Must contain `{namespace}` and `{name}`, which are replaced with
                          those of the database. Defaults to `{namespace}/{name}`.
                        maxLength: 512
                        minLength: 1
                        type: string
                      region:
                        description: Region of the bucket.
                        maxLength: 63
                        minLength: 1
                        type: string
                      verifyTls:
                        description: Whether to verify the TLS certificate of the endpoint. Defaults to true.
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
            description: Observed state of BackupDefaults.
            properties:
              conditions:
                description: |-
                  `Ready` reports whether the defaults are valid. `PrerequisitesMet` lists everything that
                  keeps them from adding backups. `StorageReachable` reports whether a test object could be
                  written to the storage and deleted.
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
              injected:
                description: Number of databases that have backups from these defaults.
                minimum: 0.0
                type: integer
              observedGeneration:
                description: Generation that the conditions refer to.
                format: int64
                type: integer
              unprotected:
                description: Databases that match these defaults but have no backups.
                items:
                  description: A database without backups.
                  properties:
                    kind:
                      description: Kind of the database.
                      type: string
                    name:
                      description: Name of the database.
                      type: string
                    namespace:
                      description: Namespace of the database.
                      type: string
                    reason:
                      description: Reason why the database has no backups.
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
# Generated from the `spec` types in src; do not edit. Also printed by `firebreak crds`.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
    kustomize.toolkit.fluxcd.io/prune: disabled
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
          Reservations that experiments hold on one database or workload. Written only by
          firebreak.
        properties:
          spec:
            description: |-
              Reservations that experiments hold on one database or workload. Only firebreak writes it, using
              compare-and-swap, so that two experiments admitted concurrently cannot together exceed a limit
              that each satisfies alone.
            properties:
              healthy:
                description: |-
                  Number of healthy pods before the first reservation. The reservation of a finished
                  experiment is released once this many are healthy again.
                minimum: 0.0
                type: integer
              of:
                description: >-
                  The database or workload that this ledger covers, such as `StatefulSet
                  payments/ledger`.
                type: string
              reservations:
                description: Current reservations, oldest first.
                items:
                  description: The reservation held by one admitted experiment.
                  properties:
                    holder:
                      description: The chaos object that holds the reservation.
                      properties:
                        apiVersion:
                          description: API version, including the group.
                          type: string
                        kind:
                          description: Kind of the object.
                          type: string
                        name:
                          description: Name of the object.
                          type: string
                        namespace:
                          description: Namespace of the object; empty for cluster-scoped kinds.
                          type: string
                        uid:
                          description: UID of the object, if the API server provided one.
                          type: string
                      required:
                      - apiVersion
                      - kind
                      - name
                      type: object
                    object:
                      description: >-
                        The chaos object as it was admitted, without its status. The worst case is
                        computed from it.
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    pods:
                      description: >-
                        Pods that the experiment may hit in the worst case, as `namespace/name`.
                        Informational.
                      items:
                        type: string
                      type: array
                    since:
                      description: |-
                        Time of admission (RFC 3339), by the clock of the replica that admitted the object.
                        Informational: expiry does not depend on it.
                      type: string
                    state:
                      description: |-
                        `Tentative`: admitted but not yet observed in the cluster. `Confirmed`: observed.
                        `Releasing`: finished or deleted, but its victims have not all recovered.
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
---
# Generated from the `spec` types in src; do not edit. Also printed by `firebreak crds`.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: databaseprofiles.firebreak.dev
spec:
  group: firebreak.dev
  names:
    categories:
    - firebreak
    kind: DatabaseProfile
    plural: databaseprofiles
    shortNames:
    - dbprofile
    singular: databaseprofile
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.databases
      name: Databases
      type: integer
    - jsonPath: .status.conditions[?(@.type=='Ready')].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=='Ready')].reason
      name: Reason
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: >-
          DatabaseProfile declares the members, leader and quorum of all instances of a
          stateful system.
        properties:
          spec:
            description: >-
              DatabaseProfile declares the members, leader and quorum of all instances of a
              stateful system.
            properties:
              assumptions:
                description: Facts that the profile relies on and cannot read. Verdicts state them.
                items:
                  description: A fact that a profile relies on and cannot read.
                  properties:
                    text:
                      description: >-
                        Clause that follows "on the assumption that", such as `every topic has three
                        replicas`.
                      maxLength: 160
                      minLength: 1
                      type: string
                    when:
                      description: CEL expression that is true if the assumption is made. By default, it always is.
                      type: string
                  required:
                  - text
                  type: object
                maxItems: 8
                type: array
              busy:
                description: >-
                  CEL expression that is true, or a description, during a backup, restore or
                  upgrade.
                type: string
              chart:
                description: Name of a Helm chart. Its StatefulSets match `members` under any `nameOverride`.
                maxLength: 63
                minLength: 1
                type: string
              dataVolume:
                description: |-
                  Name of the volume claim template that holds the data. By default, it is guessed. For several,
                  use `dataVolumes`.
                maxLength: 253
                minLength: 1
                type: string
              dataVolumes:
                description: >-
                  Names of the volume claim templates that hold the data, in addition to
                  `dataVolume`.
                items:
                  type: string
                maxItems: 32
                type: array
              disabled:
                description: Turns off this profile, and the shipped profile of the same name.
                type: boolean
              down:
                description: Selects the members that do not serve even if they are Ready.
                properties:
                  expression:
                    description: CEL expression that is true for the selected `pod`.
                    type: string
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
              engine:
                description: Engine name, such as `postgresql`. Defaults to the name of the profile.
                maxLength: 63
                minLength: 1
                type: string
              failoverBy:
                description: >-
                  Selects the pods of the operator, in any namespace, if no standby is promoted
                  without it.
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
              groupBy:
                description: >-
                  Labels whose values identify one database in a namespace. By default, each
                  workload is one.
                items:
                  type: string
                maxItems: 8
                type: array
              healthy:
                description: CEL expression that is true if the database is healthy.
                type: string
              lag:
                description: CEL expression for the replication lag, as a duration or in seconds.
                type: string
              lastBackup:
                description: CEL expression for the time of the last good backup, or `null` if there is none.
                type: string
              leader:
                description: Selects the members that take writes. Without it, the quorum alone decides.
                properties:
                  expression:
                    description: CEL expression that is true for the selected `pod`.
                    type: string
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
                  optional:
                    description: |-
                      Whether the quorum alone decides if no member matches. By default, every member is then
                      protected as the leader.
                    type: boolean
                type: object
              members:
                description: >-
                  Selects the pods that vote or hold data. Required unless the profile is
                  disabled.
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
              multiPrimary:
                description: >-
                  CEL expression that is true if every member takes writes, so that `leader` does
                  not apply.
                type: string
              needsApiServer:
                description: Whether a member that cannot reach the API server stops serving.
                type: boolean
              partOf:
                description: CEL expression for the name of the database that this one is a part of, or `''`.
                type: string
              peerPorts:
                description: >-
                  Ports on which members must reach each other. Defaults to those of the engine,
                  or all.
                items:
                  maximum: 65535.0
                  minimum: 1.0
                  type: integer
                maxItems: 16
                type: array
              quorum:
                description: Rules that must all hold for the database to serve. Defaults to a majority.
                items:
                  description: |-
                    The number of voters that must remain. Set one of `majority`, `allBut`, `atLeast` and
                    `expression`.
                  properties:
                    allBut:
                      description: Number of voters that may be lost.
                      minimum: 0.0
                      type: integer
                    atLeast:
                      description: Number of voters that must remain.
                      minimum: 0.0
                      type: integer
                    countBy:
                      description: |-
                        CEL expression for the failure domain of `pod`, such as `pod.zone`. The rule then counts the
                        domains in which every voter remains.
                      type: string
                    expression:
                      description: CEL expression for the number of voters that must remain.
                      type: string
                    majority:
                      description: Requires more than half of the voters.
                      type: boolean
                    name:
                      description: Plural noun for the voters in messages, such as `controllers`.
                      maxLength: 63
                      minLength: 1
                      type: string
                    voters:
                      description: Selects the members that the rule counts. Defaults to all.
                      properties:
                        expression:
                          description: CEL expression that is true for the selected `pod`.
                          type: string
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
                    when:
                      description: CEL expression that is true if the rule applies. By default, it always does.
                      type: string
                  type: object
                maxItems: 8
                type: array
              related:
                description: Kinds whose objects in the database's namespace expressions read as `related`.
                items:
                  description: A kind of namespaced custom resource.
                  properties:
                    group:
                      description: API group, without a version.
                      maxLength: 253
                      minLength: 1
                      type: string
                    kind:
                      description: Kind.
                      maxLength: 63
                      minLength: 1
                      type: string
                    plural:
                      description: |-
                        Plural name of the CRD, by which the permissions of its operator are looked up. By default,
                        it is taken from the cluster's roles.
                      maxLength: 63
                      minLength: 1
                      type: string
                  required:
                  - group
                  - kind
                  type: object
                maxItems: 8
                type: array
              requireOneOf:
                description: >-
                  Conditions of which a pod must meet one to be a member, in addition to matching
                  `members`.
                items:
                  description: A condition on a member. All fields must match.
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
                    owner:
                      description: >-
                        Kind that owns the pod or its workload, such as `StatefulSet` or
                        `Tenant.minio.min.io`.
                      type: string
                    volume:
                      description: Requires a PersistentVolumeClaim.
                      type: boolean
                  type: object
                maxItems: 8
                type: array
              resource:
                description: The custom resource that expressions read as `resource`.
                properties:
                  group:
                    description: API group, without a version.
                    maxLength: 253
                    minLength: 1
                    type: string
                  kind:
                    description: Kind.
                    maxLength: 63
                    minLength: 1
                    type: string
                  name:
                    description: |-
                      CEL expression for the name of the resource of `pod`. Defaults to the owner of the pod or of
                      its workload, or else the value of the first `groupBy` label.
                    type: string
                  namesDatabase:
                    description: |-
                      Whether the database has the kind and the name of this resource, however many workloads it
                      has. `groupBy` must be the one label with that name. By default, a database with one workload
                      is named after that.
                    type: boolean
                  ownsMembers:
                    description: >-
                      Whether a pod is a member only if a resource of this kind owns it or its
                      workload.
                    type: boolean
                  plural:
                    description: |-
                      Plural name of the CRD, by which the permissions of its operator are looked up. By default,
                      it is taken from the cluster's roles.
                    maxLength: 63
                    minLength: 1
                    type: string
                required:
                - group
                - kind
                type: object
              shardBy:
                description: Labels that split a database into units, each with its own leader and quorum.
                items:
                  type: string
                maxItems: 8
                type: array
              size:
                description: >-
                  CEL expression for the desired number of members, if their workloads do not
                  specify it.
                type: string
              standbys:
                description: Selects the members that can take over from the leader. Defaults to all others.
                properties:
                  expression:
                    description: CEL expression that is true for the selected `pod`.
                    type: string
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
              startRule:
                description: >-
                  How its members start again after all have stopped. Without a rule, `undelete`
                  starts no member of several.
                enum:
                - Together
                - PrimaryFirst
                - null
                type: string
              synchronous:
                description: >-
                  CEL expression for the number of standbys that must confirm a commit, or `null`
                  if unknown.
                type: string
              updates:
                description: >-
                  What an update of the operator's resources may change, for each kind. Without
                  it, every change gets a warning.
                items:
                  description: |-
                    What the fields of one kind mean for an update. A path such as `spec.pools.*.size` covers everything below it, and the
                    longest path decides. A change of a field that no path covers gets a warning.
                  properties:
                    claims:
                      description: Paths of the members' claims. They may grow, and may not go.
                      items:
                        type: string
                      type: array
                    components:
                      description: Paths of the parts that describe other pods with those names, such as proxies.
                      items:
                        type: string
                      type: array
                    dataNames:
                      description: >-
                        Paths of the names and counts that identify data. A name may not go, and a
                        count may not shrink.
                      items:
                        type: string
                      type: array
                    fixed:
                      description: Paths of the fields that may not change once the database has data.
                      items:
                        type: string
                      type: array
                    harmless:
                      description: Paths of the fields whose change cannot harm the database.
                      items:
                        type: string
                      type: array
                    kind:
                      description: >-
                        Kind and API group, such as `KafkaNodePool.kafka.strimzi.io`. Defaults to those
                        of `resource`.
                      type: string
                    members:
                      description: >-
                        Paths of the parts that describe members with the usual names of a pod's
                        fields, such as `resources`.
                      items:
                        type: string
                      type: array
                    podTemplates:
                      description: Paths of the members' pod templates.
                      items:
                        type: string
                      type: array
                    rules:
                      description: Harms that the paths alone cannot express.
                      items:
                        description: A harm of an update.
                        properties:
                          effect:
                            description: Clause that follows "the update", such as `makes its database read-only`.
                            maxLength: 200
                            minLength: 1
                            type: string
                          fields:
                            description: Paths of which one must change for the rule to be evaluated.
                            items:
                              type: string
                            type: array
                          reason:
                            description: The reason for which the update is denied. Without one, it gets a warning.
                            enum:
                            - BackupsStopped
                            - DatabaseRemoved
                            - FixedFieldChanged
                            - QuorumLost
                            - null
                            type: string
                          safeWay:
                            description: How to reach the same goal without the harm.
                            type: string
                          when:
                            description: >-
                              CEL expression on `object` and `oldObject` that is true for the harm. A harm
                              that the old object has too is not reported.
                            type: string
                        required:
                        - effect
                        - fields
                        - when
                        type: object
                      maxItems: 16
                      type: array
                    scalesDownSafely:
                      description: >-
                        Whether the operator moves the data and the vote away from a member before it
                        stops it.
                      type: boolean
                    settings:
                      description: >-
                        Paths of the fields that only the server can judge. They get no warning, and
                        `check` lists them.
                      items:
                        type: string
                      type: array
                    sizes:
                      description: Paths of the numbers of members.
                      items:
                        type: string
                      type: array
                    unchecked:
                      description: Paths below the others whose change gets the warning all the same.
                      items:
                        type: string
                      type: array
                    version:
                      description: >-
                        Paths of the server's version or image. A change is judged by the steps that
                        the engine allows.
                      items:
                        type: string
                      type: array
                  type: object
                maxItems: 8
                type: array
              variables:
                description: Named values that expressions, and later variables, read as `variables.NAME`.
                items:
                  description: A named value.
                  properties:
                    expression:
                      description: >-
                        CEL expression for its value. It may read whatever the expressions that use it
                        may.
                      type: string
                    name:
                      description: Its name, a CEL identifier.
                      maxLength: 63
                      minLength: 1
                      type: string
                  required:
                  - expression
                  - name
                  type: object
                maxItems: 32
                type: array
            type: object
          status:
            description: Observed state of a DatabaseProfile.
            properties:
              conditions:
                description: |-
                  `Ready` is false if the profile is invalid, matches nothing, lacks an RBAC rule, or cannot
                  determine a fact.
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
                description: Number of databases that the profile matches. Each shard counts as one.
                minimum: 0.0
                type: integer
              observedGeneration:
                description: Generation of the spec that this status describes.
                format: int64
                type: integer
            type: object
        required:
        - spec
        title: DatabaseProfile
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
# Generated from the `spec` types in src; do not edit. Also printed by `firebreak crds`.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
    kustomize.toolkit.fluxcd.io/prune: disabled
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
    - jsonPath: .status.complete
      name: Complete
      type: boolean
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: >-
          While an EmergencyStop exists, new chaos in its scope is denied and live chaos
          is ended.
        properties:
          spec:
            description: |-
              While an EmergencyStop exists, new chaos in its scope is denied and live chaos is ended, whoever
              created it. Delete it to release the stop.
            properties:
              reason:
                description: Human-readable reason for the stop.
                maxLength: 1024
                type: string
              scope:
                description: Experiments to stop. Defaults to all.
                properties:
                  database:
                    description: Selects experiments that hit this database or workload. Defaults to all.
                    properties:
                      kind:
                        description: |-
                          Kind, such as `PerconaXtraDBCluster`, optionally with its API group:
                          `Cluster.postgresql.cnpg.io`.
                        maxLength: 253
                        minLength: 1
                        type: string
                      name:
                        description: Name of the resource.
                        maxLength: 253
                        minLength: 1
                        type: string
                      namespace:
                        description: Namespace of the resource. Defaults to the experiment's namespace.
                        maxLength: 63
                        minLength: 1
                        type: string
                      unit:
                        description: >-
                          Part of the resource, such as a replica set, if one resource represents several
                          databases.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - kind
                    - name
                    type: object
                  namespaces:
                    description: |-
                      Selects experiments that hit pods in these namespaces: a list of names, or a label selector.
                      If it is unset or invalid, all namespaces are selected.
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
                  object:
                    description: >-
                      Selects one chaos object, with its parent and siblings, in place of the other
                      fields.
                    properties:
                      kind:
                        description: Kind and API group, such as `PodChaos.chaos-mesh.org`.
                        type: string
                      name:
                        description: Name of the object.
                        type: string
                      namespace:
                        description: Namespace, unless the kind is cluster-scoped.
                        type: string
                      resume:
                        description: |-
                          If true, this stops nothing. It asks the server to restart the object once, if firebreak has paused
                          it. `firebreak resume` creates such a request and deletes it again. So does `firebreak stop --delete-pod POD`,
                          for a pod in which a fault outlasts its stop.
                        type: boolean
                    required:
                    - kind
                    - name
                    type: object
                type: object
            type: object
          status:
            description: Observed state of an EmergencyStop.
            properties:
              complete:
                description: Whether all chaos in scope has been confirmed as ended.
                type: boolean
              objects:
                description: |-
                  The chaos objects and runs in scope, those that are not yet stopped first. At most 500 are
                  listed.
                items:
                  description: A chaos object or run in the scope of an EmergencyStop.
                  properties:
                    apiVersion:
                      description: API version of the object.
                      type: string
                    arguments:
                      description: >-
                        The arguments of that command, from which a client writes it for its own
                        context.
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    command:
                      description: Command that ends it, unless it has stopped or only its tool can go on.
                      type: string
                    kind:
                      description: Kind of the object.
                      type: string
                    message:
                      description: What was done to it, or why nothing could be done.
                      type: string
                    name:
                      description: Name of the object.
                      type: string
                    namespace:
                      description: Namespace of the object, if it has one.
                      type: string
                    state:
                      description: How far it has stopped.
                      enum:
                      - NotStoppable
                      - Stopping
                      - Stopped
                      type: string
                  required:
                  - apiVersion
                  - kind
                  - message
                  - name
                  - state
                  type: object
                type: array
              since:
                description: Time since which the stop has been in force.
                format: date-time
                maxLength: 40
                type: string
              stopped:
                description: Number of runs and other chaos objects that have stopped.
                minimum: 0.0
                type: integer
              stopping:
                description: Number of runs and other chaos objects that have not stopped yet.
                minimum: 0.0
                type: integer
              unlisted:
                description: >-
                  Errors from listing kinds of chaos objects. Chaos of those kinds may still be
                  live.
                items:
                  type: string
                type: array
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
# Generated from the `spec` types in src; do not edit. Also printed by `firebreak crds`.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
    kustomize.toolkit.fluxcd.io/prune: disabled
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
          Exemption is a time-limited permission to exceed specific limits of specific
          policies.
        properties:
          spec:
            description: >-
              A time-limited permission, with a stated reason, to exceed specific limits of
              specific policies.
            properties:
              accounts:
                description: Users whose requests the exemption applies to. Defaults to all users.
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
              approvedBy:
                description: |-
                  Name of the approver, as a comment. The annotations `firebreak.dev/author` and
                  `firebreak.dev/approver` hold the authenticated users.
                maxLength: 256
                minLength: 1
                pattern: \S
                type: string
              from:
                description: Time at which the exemption takes effect.
                format: date-time
                maxLength: 40
                type: string
              objects:
                description: >-
                  Selects the chaos objects that the exemption applies to. At least one field
                  must be set.
                properties:
                  kinds:
                    description: Kinds of the objects. Defaults to all kinds.
                    items:
                      type: string
                    maxItems: 64
                    minItems: 1
                    type: array
                  names:
                    description: Names of the objects, in which `*` matches any string. Defaults to all names.
                    items:
                      type: string
                    maxItems: 64
                    minItems: 1
                    type: array
                  namespaces:
                    description: Namespaces of the objects. Defaults to all namespaces.
                    items:
                      type: string
                    maxItems: 64
                    minItems: 1
                    type: array
                type: object
                x-kubernetes-validations:
                - message: at least one of kinds, namespaces and names must be set
                  rule: has(self.kinds) || has(self.namespaces) || has(self.names)
              only:
                description: Narrows the exemption further than `objects` can.
                properties:
                  actions:
                    description: Actions that the exempt chaos may have, such as `PodKill`. Defaults to all.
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
                    minItems: 1
                    type: array
                  experiment:
                    description: Name of the SanctionedExperiment whose runs are exempt. Defaults to any chaos.
                    maxLength: 63
                    minLength: 1
                    type: string
                  targets:
                    description: |-
                      Databases and workloads for which violations are lifted, each as `KIND/NAMESPACE/NAME`.
                      Defaults to all.
                    items:
                      type: string
                    minItems: 1
                    type: array
                type: object
              override:
                description: |-
                  Makes the exemption an override, which lifts every denial of updating a database, or of evicting or deleting its pods, in
                  `objects.namespaces`, and admits no chaos. `firebreak exempt --override` creates one.
                properties:
                  data:
                    description: If true, it also lifts denials of requests that destroy data.
                    type: boolean
                  database:
                    description: Name of the one database. Defaults to all.
                    maxLength: 253
                    minLength: 1
                    type: string
                type: object
              permits:
                description: |-
                  Violations to lift, as denials print them: a reason such as `QuorumLost`, a limit such as
                  `minHealthy` or `database.quorum`, `blackout NAME`, `rule NAME`, or the custom reason of a rule.
                items:
                  maxLength: 322
                  pattern: ^([A-Za-z][A-Za-z0-9.]*|rule [A-Za-z0-9_./-]+|blackout .+)$
                  type: string
                maxItems: 64
                minItems: 1
                type: array
              policies:
                description: Names of the policies whose violations are lifted.
                items:
                  type: string
                maxItems: 64
                minItems: 1
                type: array
              primary:
                description: |-
                  Confirms that the primary of a database may be hit. Must be set if and only if `permits`
                  includes `PrimaryAtRisk` or `database.primary`.
                enum:
                - Allowed
                type: string
              reason:
                description: Justification for the exemption, for the audit trail.
                maxLength: 1024
                minLength: 1
                pattern: \S
                type: string
              until:
                description: Time at which the exemption expires, at most 30 days after `from`.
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
              message: until must be after from and at most 30 days later
              rule: self.until > self.from && self.until - self.from <= duration('720h')
            - message: >-
                primary must be Allowed if and only if permits includes PrimaryAtRisk or
                database.primary
              rule: >-
                has(self.primary) == self.permits.exists(it, it == 'PrimaryAtRisk' || it ==
                'database.primary')
          status:
            description: Observed state of an Exemption.
            properties:
              lastUsed:
                description: Time of the last such request.
                format: date-time
                maxLength: 40
                type: string
              state:
                description: Lifecycle state of an exemption.
                enum:
                - Pending
                - Active
                - Expired
                type: string
              uses:
                description: |-
                  Number of admitted requests and runs for which the exemption lifted a violation. Dry runs are not
                  counted.
                minimum: 0.0
                type: integer
              warnings:
                description: The policies and reasons in the spec that do not exist.
                items:
                  type: string
                type: array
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
# Generated from the `spec` types in src; do not edit. Also printed by `firebreak crds`.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
    kustomize.toolkit.fluxcd.io/prune: disabled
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
    - jsonPath: .status.injection.verified
      name: Verified
      type: boolean
    - jsonPath: .status.checks[?(@.name=='Availability')].seen
      name: Availability
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: >-
          One execution of a sanctioned experiment. Its status records everything that
          happened.
        properties:
          spec:
            description: >-
              One execution of a sanctioned experiment. Its status records everything that
              happened.
            properties:
              abort:
                description: Set to true to abort the run.
                type: boolean
              approvedBy:
                description: |-
                  Set this to approve the run. Its text is a comment: the annotation `firebreak.dev/approver` holds
                  the authenticated user.
                maxLength: 253
                minLength: 1
                type: string
              dryRun:
                description: If true, all checks are performed but nothing is injected.
                type: boolean
              experiment:
                description: Name of the SanctionedExperiment, in the same namespace.
                maxLength: 63
                minLength: 1
                type: string
              frozen:
                description: Snapshot of the experiment's spec when the run was created. Set by firebreak.
                properties:
                  approval:
                    description: |-
                      Whether a person must approve runs. `Once` requires the annotation `firebreak.dev/approved`
                      to equal the experiment's generation. `Required` requires `spec.approvedBy` on each run
                      before its starting deadline. Defaults to `Never`.
                    enum:
                    - Never
                    - Once
                    - Required
                    type: string
                  backup:
                    description: Backup requirements before injection. Only for databases.
                    properties:
                      before:
                        description: |-
                          Whether to take a backup before injection: `Never`, `IfStale` (if the latest is older than
                          `maxAge`) or `Always`. Defaults to `Never`.
                        enum:
                        - Never
                        - IfStale
                        - Always
                        type: string
                      maxAge:
                        description: |-
                          Maximum age of the latest backup. With `IfStale` an older backup causes a new one, and the
                          default is `24h`. With `Never` it causes the run to be skipped, and by default any age is
                          accepted.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                    type: object
                  concurrency:
                    description: |-
                      Behaviour when a tick is due while another run is open. `Forbid` skips the tick. `Replace`
                      aborts the open run and starts a new one once it has closed, if that is within the starting
                      deadline. Defaults to `Forbid`.
                    enum:
                    - Forbid
                    - Replace
                    type: string
                  database:
                    description: The database to target.
                    properties:
                      kind:
                        description: |-
                          Kind, such as `PerconaXtraDBCluster`, optionally with its API group:
                          `Cluster.postgresql.cnpg.io`.
                        maxLength: 253
                        minLength: 1
                        type: string
                      name:
                        description: Name of the resource.
                        maxLength: 253
                        minLength: 1
                        type: string
                      namespace:
                        description: Namespace of the resource. Defaults to the experiment's namespace.
                        maxLength: 63
                        minLength: 1
                        type: string
                      unit:
                        description: >-
                          Part of the resource, such as a replica set, if one resource represents several
                          databases.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - kind
                    - name
                    type: object
                  evidenceProbe:
                    description: |-
                      Name of a probe in `safety.probes` that is expected to fail while the fault is in effect. Its failure
                      verifies the fault and aborts nothing. If it is an `exec` probe, it runs in the target.
                    maxLength: 63
                    minLength: 1
                    type: string
                  history:
                    description: Number of closed runs to retain.
                    properties:
                      failed:
                        description: |-
                          Number of runs with any other outcome to retain. Defaults to 10. Even with 0, such a run stays
                          until a later one has a result, because alerts need it.
                        minimum: 0.0
                        type: integer
                      passed:
                        description: Number of passed or skipped runs to retain. Defaults to 10.
                        minimum: 0.0
                        type: integer
                    type: object
                  hypothesis:
                    description: A sentence that states the expected behaviour.
                    maxLength: 1024
                    minLength: 1
                    type: string
                  jitter:
                    description: |-
                      Maximum random delay added to the start of a run. A given tick always gets the same delay.
                      Defaults to no delay.
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                    type: string
                  load:
                    description: |-
                      Additional writes of each `WriteThenRead` probe in `safety.probes`, from pre-flight until the run
                      ends. They make it likely that a failover which can lose writes does so.
                    properties:
                      connections:
                        description: Number of connections that are held open.
                        maximum: 16.0
                        minimum: 1.0
                        type: integer
                      writesPerSecond:
                        description: Maximum rate of all these connections together.
                        maximum: 100.0
                        minimum: 1.0
                        type: integer
                    required:
                    - connections
                    - writesPerSecond
                    type: object
                  minimumInterval:
                    description: |-
                      Minimum time between two runs on the same database, measured from a run's tick, or from its
                      creation if it was started manually. Defaults to twice the recovery deadline, and at least
                      `10m`.
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                    type: string
                  native:
                    description: A fault that firebreak injects itself, without a chaos tool.
                    properties:
                      drain:
                        description: Cordons the nodes of the pods, and optionally evicts the pods.
                        properties:
                          count:
                            description: Number of pods whose nodes are cordoned. Defaults to 1.
                            minimum: 0.0
                            pattern: ^([0-9]|[1-9][0-9]|100)%$
                            x-kubernetes-int-or-string: true
                          duration:
                            description: Time for which the nodes stay cordoned.
                            maxLength: 32
                            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                            type: string
                          evict:
                            description: |-
                              Whether to also evict the pods of the database or workload from these nodes. Defaults to
                              false, which only prevents new pods from being scheduled there.
                            type: boolean
                        required:
                        - duration
                        type: object
                      partition:
                        description: |-
                          Isolates pods with a NetworkPolicy. Many network plugins leave established connections alone;
                          a run whose database goes on replicating is inconclusive.
                        properties:
                          count:
                            description: Number of pods. Defaults to 1.
                            minimum: 0.0
                            pattern: ^([0-9]|[1-9][0-9]|100)%$
                            x-kubernetes-int-or-string: true
                          direction:
                            description: "Traffic to block: `Ingress`, `Egress` or `Both`. Defaults to `Both`."
                            enum:
                            - Ingress
                            - Egress
                            - Both
                            type: string
                          duration:
                            description: Duration of the partition.
                            maxLength: 32
                            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                            type: string
                        required:
                        - duration
                        type: object
                      podDelete:
                        description: Deletes or evicts pods.
                        properties:
                          count:
                            description: Number of pods. Defaults to 1.
                            minimum: 0.0
                            pattern: ^([0-9]|[1-9][0-9]|100)%$
                            x-kubernetes-int-or-string: true
                          grace:
                            description: >-
                              Termination grace period. Defaults to the pod's own. `0s` kills the pod
                              immediately.
                            maxLength: 32
                            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                            type: string
                          how:
                            description: "`Delete` ignores PodDisruptionBudgets; `Evict` respects them. Defaults to `Delete`."
                            enum:
                            - Delete
                            - Evict
                            type: string
                        type: object
                      restore:
                        description: "Breaks nothing: restores a backup into a scratch instance and checks its data."
                        properties:
                          ago:
                            description: Restore to this long before the run. Excludes `pointInTime`.
                            maxLength: 32
                            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                            type: string
                          assertions:
                            description: Queries that must return the expected values.
                            items:
                              description: >-
                                A query that returns one value. Without `equals`, `min` and `max`, the value
                                must be true or 1.
                              properties:
                                equals:
                                  description: Expected value, as text.
                                  maxLength: 256
                                  type: string
                                max:
                                  description: Highest accepted number.
                                  format: double
                                  type: number
                                min:
                                  description: Lowest accepted number.
                                  format: double
                                  type: number
                                name:
                                  description: Name of the assertion, unique within the drill.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                query:
                                  description: The query.
                                  maxLength: 4096
                                  minLength: 1
                                  type: string
                              required:
                              - name
                              - query
                              type: object
                            maxItems: 16
                            type: array
                          dataTimeQuery:
                            description: |-
                              Query that returns the time of the newest recovered data, as a timestamp or in seconds since
                              1970. A timestamp without a zone is in UTC.
                            maxLength: 4096
                            minLength: 1
                            type: string
                          job:
                            description: |-
                              Spec of a Job whose pod is the scratch instance. Only its `template` is used. Required
                              unless the database belongs to CloudNativePG, Crunchy Postgres or Percona XtraDB Cluster.
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                          pointInTime:
                            description: >-
                              Time to restore to. By default, everything that was backed up and archived is
                              restored.
                            format: date-time
                            maxLength: 40
                            type: string
                          rpo:
                            description: "Recovery point objective: the run fails if the recovered data is older."
                            maxLength: 32
                            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                            type: string
                          rto:
                            description: "Recovery time objective: the run fails if the instance takes longer to come up."
                            maxLength: 32
                            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                            type: string
                          schedulingTimeout:
                            description: |-
                              Time for which a pod may be unschedulable, be refused, or fail to pull its image. Defaults
                              to `2m`.
                            maxLength: 32
                            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                            type: string
                          sql:
                            description: |-
                              Login for the queries. `host` must be omitted. The other fields have the defaults of an SQL
                              probe.
                            properties:
                              caKey:
                                description: Key of the CA certificate. Defaults to `ca.crt`.
                                maxLength: 253
                                minLength: 1
                                type: string
                              caSecret:
                                description: |-
                                  Name of a ConfigMap or Secret with the CA that signed the server's certificate. Defaults to
                                  the CA in `credentialsSecret`, then to the operator's CA if the host is the operator's
                                  Service, then to the public CAs.
                                maxLength: 253
                                minLength: 1
                                type: string
                              credentialsSecret:
                                description: |-
                                  Name of a Secret in the experiment's namespace with the username and password. Defaults to
                                  the one that the database's resource names, or else that its operator creates.
                                maxLength: 253
                                minLength: 1
                                type: string
                              database:
                                description: |-
                                  Name of the database. Defaults to the one that the database's resource names, or else that
                                  its operator creates.
                                maxLength: 63
                                minLength: 1
                                type: string
                              engine:
                                description: Wire protocol of a database.
                                enum:
                                - PostgreSQL
                                - MySQL
                                type: string
                              host:
                                description: Host of the database server. Defaults to the operator's Service for writes.
                                maxLength: 253
                                minLength: 1
                                type: string
                              memberHealth:
                                description: |-
                                  Whether to log in to each member of the target to read its replication state. Defaults to
                                  true.
                                type: boolean
                              memberPort:
                                description: |-
                                  Port of the database server in the members' pods. Defaults to `port`, or to the engine's
                                  standard port if `port` is that of a well-known pooler or proxy.
                                maximum: 65535.0
                                minimum: 1.0
                                type: integer
                              mode:
                                description: |-
                                  `Read` selects a constant. `WriteThenRead` writes numbered rows to the table
                                  `firebreak_probe` and reads them back, to detect lost, duplicated or late rows. Defaults to
                                  `Read`.
                                enum:
                                - Read
                                - WriteThenRead
                                type: string
                              passwordKey:
                                description: Key of the password in `credentialsSecret`. Defaults to `password`.
                                maxLength: 253
                                minLength: 1
                                type: string
                              port:
                                description: Port of the database server. Defaults to the engine's standard port.
                                maximum: 65535.0
                                minimum: 1.0
                                type: integer
                              serverName:
                                description: >-
                                  Name that the certificates of the server and of the members must have. Defaults
                                  to `host`.
                                maxLength: 253
                                minLength: 1
                                type: string
                              tls:
                                description: |-
                                  `Verify` encrypts and verifies the server's certificate, `Encrypt` encrypts without
                                  verifying, and `Disable` turns TLS off. Defaults to `Verify`.
                                enum:
                                - Verify
                                - Encrypt
                                - Disable
                                type: string
                              username:
                                description: Name of the user, if `credentialsSecret` holds only a password.
                                maxLength: 128
                                minLength: 1
                                type: string
                              usernameKey:
                                description: Key of the username in `credentialsSecret`. Defaults to `username`.
                                maxLength: 253
                                minLength: 1
                                type: string
                            type: object
                          storageClass:
                            description: StorageClass of an operator's scratch volumes. Defaults to that of the database.
                            maxLength: 253
                            minLength: 1
                            type: string
                          timeout:
                            description: >-
                              Time allowed until the instance is up. Defaults to `1h`, or to twice `rto` if
                              that is longer.
                            maxLength: 32
                            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                            type: string
                        type: object
                      scale:
                        description: Scales the workload down, then back up.
                        properties:
                          by:
                            description: Number of replicas to remove.
                            minimum: 0.0
                            pattern: ^([0-9]|[1-9][0-9]|100)%$
                            x-kubernetes-int-or-string: true
                          duration:
                            description: Time for which the workload stays scaled down.
                            maxLength: 32
                            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                            type: string
                        required:
                        - by
                        - duration
                        type: object
                      stress:
                        description: Runs a Job that consumes CPU or memory on the nodes of the pods.
                        properties:
                          command:
                            description: Command to run in the container.
                            items:
                              type: string
                            maxItems: 64
                            minItems: 1
                            type: array
                          count:
                            description: Number of pods whose nodes are stressed. Defaults to 1.
                            minimum: 0.0
                            pattern: ^([0-9]|[1-9][0-9]|100)%$
                            x-kubernetes-int-or-string: true
                          duration:
                            description: Duration of the stress.
                            maxLength: 32
                            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                            type: string
                          image:
                            description: Container image of the Job.
                            maxLength: 512
                            minLength: 1
                            type: string
                          limits:
                            additionalProperties:
                              type: string
                            description: |-
                              Resource limits of the container, such as `cpu: "2"`, `memory: 1Gi`. firebreak requires
                              both.
                            type: object
                        required:
                        - command
                        - duration
                        - image
                        - limits
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - message: >-
                        exactly one of podDelete, partition, stress, scale, drain and restore must be
                        set
                      rule: "[has(self.podDelete), has(self.partition), has(self.stress), has(self.scale), has(self.drain), has(self.restore)].filter(it, it).size() == 1"
                  objectives:
                    description: |-
                      Service that clients must get from injection until the run ends, as the `http`, `tcp` and `sql`
                      probes in `safety.probes` measure it. A run that misses an objective fails.
                    properties:
                      maxDataLoss:
                        description: "Maximum time from the first lost write to the last: the RPO. By default, any lost write fails the run."
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                      maxDowntime:
                        description: Maximum total downtime.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                      maxLatency:
                        description: Maximum 99th percentile of latency.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                      minAvailability:
                        description: Minimum share of the time without downtime, as a percentage such as `99.9`.
                        format: double
                        maximum: 100.0
                        minimum: 0.0
                        type: number
                    type: object
                  preflight:
                    description: Checks that must pass before the fault is injected.
                    properties:
                      maxLag:
                        description: |-
                          Maximum replication lag. Defaults to `10s`, checked only if lag is reported. If set
                          explicitly, a run is skipped when lag is not reported. Lag is known if the experiment has an
                          `sql` probe, and for a MariaDB with replication.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                      probes:
                        description: Probes that must succeed before injection.
                        items:
                          description: |-
                            A periodic check that succeeds or fails. Exactly one of `http`, `tcp`, `exec`, `sql`,
                            `prometheus` and `condition` must be set.
                          properties:
                            condition:
                              description: Checks a status condition of an object.
                              properties:
                                apiVersion:
                                  description: API version of the object, including the group.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                kind:
                                  description: Kind of the object.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                name:
                                  description: Name of the object.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                namespace:
                                  description: Namespace of the object. Defaults to the experiment's namespace.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                status:
                                  description: Expected status of the condition. Defaults to `True`.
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
                              description: Runs a command in a pod.
                              properties:
                                command:
                                  description: The command and its arguments. It is not run in a shell.
                                  items:
                                    type: string
                                  maxItems: 64
                                  minItems: 1
                                  type: array
                                container:
                                  description: >-
                                    Container in which the command runs. Defaults to the one that `kubectl exec`
                                    would use.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                member:
                                  description: |-
                                    Role of the member in which the command runs: `Replicas`, `Primary` or `Any`. The first
                                    ready member by name with that role is used.
                                  enum:
                                  - Replicas
                                  - Primary
                                  - Any
                                  type: string
                              required:
                              - command
                              type: object
                            http:
                              description: Sends an HTTP GET request.
                              properties:
                                authoritySecret:
                                  description: Deprecated alias of `caSecret`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                basicAuth:
                                  description: Username and password to send in the `Authorization` header.
                                  properties:
                                    passwordKey:
                                      description: Key of the password. Defaults to `password`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    secret:
                                      description: Name of a Secret in the experiment's namespace.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    usernameKey:
                                      description: Key of the username. Defaults to `username`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                  required:
                                  - secret
                                  type: object
                                bearerToken:
                                  description: Token to send in the `Authorization` header.
                                  properties:
                                    key:
                                      description: Key of the value. Defaults to `token`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    secret:
                                      description: Name of a Secret in the experiment's namespace.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                  required:
                                  - secret
                                  type: object
                                caKey:
                                  description: Key of the CA certificate in `caSecret`. Defaults to `ca.crt`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                caSecret:
                                  description: |-
                                    Name of a ConfigMap or Secret whose `ca.crt` is the CA that signed the server's certificate.
                                    Defaults to the public CAs.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                contains:
                                  description: Text that the response body must contain. By default the body is not checked.
                                  maxLength: 1024
                                  minLength: 1
                                  type: string
                                headers:
                                  description: Additional request headers.
                                  items:
                                    description: An HTTP request header. Exactly one of `value` and `valueFrom` must be set.
                                    properties:
                                      name:
                                        description: Name of the header.
                                        maxLength: 128
                                        minLength: 1
                                        type: string
                                      value:
                                        description: Value of the header.
                                        maxLength: 4096
                                        type: string
                                      valueFrom:
                                        description: Secret that holds the value of the header.
                                        properties:
                                          key:
                                            description: Key of the value. Defaults to `token`.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                          secret:
                                            description: Name of a Secret in the experiment's namespace.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                        required:
                                        - secret
                                        type: object
                                    required:
                                    - name
                                    type: object
                                  maxItems: 16
                                  type: array
                                status:
                                  description: Expected status code. Defaults to any from 200 to 299.
                                  maximum: 599.0
                                  minimum: 100.0
                                  type: integer
                                url:
                                  description: URL to request, with scheme `http` or `https`.
                                  maxLength: 2048
                                  minLength: 1
                                  type: string
                              required:
                              - url
                              type: object
                            interval:
                              description: Interval between attempts, at least `100ms`. Defaults to `5s`.
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                              type: string
                            maxFailedPercent:
                              description: |-
                                Percentage of failed attempts above which the probe is breached while an experiment runs.
                                Defaults to 25, and to no limit for `prometheus`, which has its own bounds.
                              maximum: 100.0
                              minimum: 0.0
                              type: integer
                            name:
                              description: Name of the probe, unique within the experiment.
                              maxLength: 63
                              minLength: 1
                              type: string
                            over:
                              description: |-
                                Sliding window over which `maxFailedPercent` is evaluated, from `interval` to `1h`. Defaults
                                to `60s`.
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                              type: string
                            prometheus:
                              description: Checks that the result of a PromQL query is within bounds.
                              properties:
                                basicAuth:
                                  description: Username and password to send in the `Authorization` header.
                                  properties:
                                    passwordKey:
                                      description: Key of the password. Defaults to `password`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    secret:
                                      description: Name of a Secret in the experiment's namespace.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    usernameKey:
                                      description: Key of the username. Defaults to `username`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                  required:
                                  - secret
                                  type: object
                                bearerToken:
                                  description: Token to send in the `Authorization` header.
                                  properties:
                                    key:
                                      description: Key of the value. Defaults to `token`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    secret:
                                      description: Name of a Secret in the experiment's namespace.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                  required:
                                  - secret
                                  type: object
                                caKey:
                                  description: Key of the CA certificate in `caSecret`. Defaults to `ca.crt`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                caSecret:
                                  description: |-
                                    Name of a ConfigMap or Secret with the CA that signed the server's certificate. Defaults to
                                    the public CAs.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                for:
                                  description: |-
                                    Time for which the value must be out of bounds to count as a breach. Defaults to three
                                    consecutive results. Missing results always count after three in a row.
                                  maxLength: 32
                                  pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                                  type: string
                                headers:
                                  description: Additional request headers.
                                  items:
                                    description: An HTTP request header. Exactly one of `value` and `valueFrom` must be set.
                                    properties:
                                      name:
                                        description: Name of the header.
                                        maxLength: 128
                                        minLength: 1
                                        type: string
                                      value:
                                        description: Value of the header.
                                        maxLength: 4096
                                        type: string
                                      valueFrom:
                                        description: Secret that holds the value of the header.
                                        properties:
                                          key:
                                            description: Key of the value. Defaults to `token`.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                          secret:
                                            description: Name of a Secret in the experiment's namespace.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                        required:
                                        - secret
                                        type: object
                                    required:
                                    - name
                                    type: object
                                  maxItems: 16
                                  type: array
                                over:
                                  description: "Upper bound: a value above this number is a breach."
                                  format: double
                                  type: number
                                query:
                                  description: The PromQL query. Every value in the result is checked.
                                  maxLength: 4096
                                  minLength: 1
                                  type: string
                                under:
                                  description: "Lower bound: a value below this number is a breach."
                                  format: double
                                  type: number
                                url:
                                  description: URL of the Prometheus server, with scheme `http` or `https`.
                                  maxLength: 2048
                                  minLength: 1
                                  type: string
                              required:
                              - query
                              - url
                              type: object
                            sql:
                              description: Runs a SQL query, or writes a row and reads it back.
                              properties:
                                caKey:
                                  description: Key of the CA certificate. Defaults to `ca.crt`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                caSecret:
                                  description: |-
                                    Name of a ConfigMap or Secret with the CA that signed the server's certificate. Defaults to
                                    the CA in `credentialsSecret`, then to the operator's CA if the host is the operator's
                                    Service, then to the public CAs.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                credentialsSecret:
                                  description: |-
                                    Name of a Secret in the experiment's namespace with the username and password. Defaults to
                                    the one that the database's resource names, or else that its operator creates.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                database:
                                  description: |-
                                    Name of the database. Defaults to the one that the database's resource names, or else that
                                    its operator creates.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                engine:
                                  description: Wire protocol of a database.
                                  enum:
                                  - PostgreSQL
                                  - MySQL
                                  type: string
                                host:
                                  description: Host of the database server. Defaults to the operator's Service for writes.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                memberHealth:
                                  description: |-
                                    Whether to log in to each member of the target to read its replication state. Defaults to
                                    true.
                                  type: boolean
                                memberPort:
                                  description: |-
                                    Port of the database server in the members' pods. Defaults to `port`, or to the engine's
                                    standard port if `port` is that of a well-known pooler or proxy.
                                  maximum: 65535.0
                                  minimum: 1.0
                                  type: integer
                                mode:
                                  description: |-
                                    `Read` selects a constant. `WriteThenRead` writes numbered rows to the table
                                    `firebreak_probe` and reads them back, to detect lost, duplicated or late rows. Defaults to
                                    `Read`.
                                  enum:
                                  - Read
                                  - WriteThenRead
                                  type: string
                                passwordKey:
                                  description: Key of the password in `credentialsSecret`. Defaults to `password`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                port:
                                  description: Port of the database server. Defaults to the engine's standard port.
                                  maximum: 65535.0
                                  minimum: 1.0
                                  type: integer
                                serverName:
                                  description: >-
                                    Name that the certificates of the server and of the members must have. Defaults
                                    to `host`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                tls:
                                  description: |-
                                    `Verify` encrypts and verifies the server's certificate, `Encrypt` encrypts without
                                    verifying, and `Disable` turns TLS off. Defaults to `Verify`.
                                  enum:
                                  - Verify
                                  - Encrypt
                                  - Disable
                                  type: string
                                username:
                                  description: Name of the user, if `credentialsSecret` holds only a password.
                                  maxLength: 128
                                  minLength: 1
                                  type: string
                                usernameKey:
                                  description: Key of the username in `credentialsSecret`. Defaults to `username`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                              type: object
                            tcp:
                              description: Opens a TCP connection.
                              properties:
                                host:
                                  description: Host to connect to.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                port:
                                  description: Port to connect to.
                                  maximum: 65535.0
                                  minimum: 1.0
                                  type: integer
                              required:
                              - host
                              - port
                              type: object
                            timeout:
                              description: |-
                                Timeout of one attempt, at most `interval`. Defaults to `2s`, or to `interval` if that is
                                shorter.
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                              type: string
                          required:
                          - name
                          type: object
                          x-kubernetes-validations:
                          - message: exactly one of http, tcp, exec, sql, prometheus and condition must be set
                            rule: "[has(self.http), has(self.tcp), has(self.exec), has(self.sql), has(self.prometheus), has(self.condition)].filter(it, it).size() == 1"
                        maxItems: 16
                        type: array
                      stableFor:
                        description: >-
                          Time for which the database must be observed as continuously healthy. Defaults
                          to `45s`.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                    type: object
                  recovery:
                    description: Criteria and deadline for recovery.
                    properties:
                      deadline:
                        description: >-
                          Time allowed for recovery, measured from the point set by `from`. Defaults to
                          `120s`.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                      from:
                        description: |-
                          Point from which recovery is measured: the confirmed `Injection`, or the confirmed end of
                          the fault (`Revert`). Defaults to `Injection` for instantaneous faults such as pod kills,
                          and to `Revert` for faults with a duration.
                        enum:
                        - Injection
                        - Revert
                        type: string
                      poll:
                        description: |-
                          Interval between recovery checks. Defaults to `15s`, or to half the deadline if that is
                          shorter.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                      probes:
                        description: Probes that must succeed, in addition to the health checks of the database.
                        items:
                          description: |-
                            A periodic check that succeeds or fails. Exactly one of `http`, `tcp`, `exec`, `sql`,
                            `prometheus` and `condition` must be set.
                          properties:
                            condition:
                              description: Checks a status condition of an object.
                              properties:
                                apiVersion:
                                  description: API version of the object, including the group.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                kind:
                                  description: Kind of the object.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                name:
                                  description: Name of the object.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                namespace:
                                  description: Namespace of the object. Defaults to the experiment's namespace.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                status:
                                  description: Expected status of the condition. Defaults to `True`.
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
                              description: Runs a command in a pod.
                              properties:
                                command:
                                  description: The command and its arguments. It is not run in a shell.
                                  items:
                                    type: string
                                  maxItems: 64
                                  minItems: 1
                                  type: array
                                container:
                                  description: >-
                                    Container in which the command runs. Defaults to the one that `kubectl exec`
                                    would use.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                member:
                                  description: |-
                                    Role of the member in which the command runs: `Replicas`, `Primary` or `Any`. The first
                                    ready member by name with that role is used.
                                  enum:
                                  - Replicas
                                  - Primary
                                  - Any
                                  type: string
                              required:
                              - command
                              type: object
                            http:
                              description: Sends an HTTP GET request.
                              properties:
                                authoritySecret:
                                  description: Deprecated alias of `caSecret`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                basicAuth:
                                  description: Username and password to send in the `Authorization` header.
                                  properties:
                                    passwordKey:
                                      description: Key of the password. Defaults to `password`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    secret:
                                      description: Name of a Secret in the experiment's namespace.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    usernameKey:
                                      description: Key of the username. Defaults to `username`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                  required:
                                  - secret
                                  type: object
                                bearerToken:
                                  description: Token to send in the `Authorization` header.
                                  properties:
                                    key:
                                      description: Key of the value. Defaults to `token`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    secret:
                                      description: Name of a Secret in the experiment's namespace.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                  required:
                                  - secret
                                  type: object
                                caKey:
                                  description: Key of the CA certificate in `caSecret`. Defaults to `ca.crt`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                caSecret:
                                  description: |-
                                    Name of a ConfigMap or Secret whose `ca.crt` is the CA that signed the server's certificate.
                                    Defaults to the public CAs.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                contains:
                                  description: Text that the response body must contain. By default the body is not checked.
                                  maxLength: 1024
                                  minLength: 1
                                  type: string
                                headers:
                                  description: Additional request headers.
                                  items:
                                    description: An HTTP request header. Exactly one of `value` and `valueFrom` must be set.
                                    properties:
                                      name:
                                        description: Name of the header.
                                        maxLength: 128
                                        minLength: 1
                                        type: string
                                      value:
                                        description: Value of the header.
                                        maxLength: 4096
                                        type: string
                                      valueFrom:
                                        description: Secret that holds the value of the header.
                                        properties:
                                          key:
                                            description: Key of the value. Defaults to `token`.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                          secret:
                                            description: Name of a Secret in the experiment's namespace.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                        required:
                                        - secret
                                        type: object
                                    required:
                                    - name
                                    type: object
                                  maxItems: 16
                                  type: array
                                status:
                                  description: Expected status code. Defaults to any from 200 to 299.
                                  maximum: 599.0
                                  minimum: 100.0
                                  type: integer
                                url:
                                  description: URL to request, with scheme `http` or `https`.
                                  maxLength: 2048
                                  minLength: 1
                                  type: string
                              required:
                              - url
                              type: object
                            interval:
                              description: Interval between attempts, at least `100ms`. Defaults to `5s`.
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                              type: string
                            maxFailedPercent:
                              description: |-
                                Percentage of failed attempts above which the probe is breached while an experiment runs.
                                Defaults to 25, and to no limit for `prometheus`, which has its own bounds.
                              maximum: 100.0
                              minimum: 0.0
                              type: integer
                            name:
                              description: Name of the probe, unique within the experiment.
                              maxLength: 63
                              minLength: 1
                              type: string
                            over:
                              description: |-
                                Sliding window over which `maxFailedPercent` is evaluated, from `interval` to `1h`. Defaults
                                to `60s`.
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                              type: string
                            prometheus:
                              description: Checks that the result of a PromQL query is within bounds.
                              properties:
                                basicAuth:
                                  description: Username and password to send in the `Authorization` header.
                                  properties:
                                    passwordKey:
                                      description: Key of the password. Defaults to `password`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    secret:
                                      description: Name of a Secret in the experiment's namespace.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    usernameKey:
                                      description: Key of the username. Defaults to `username`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                  required:
                                  - secret
                                  type: object
                                bearerToken:
                                  description: Token to send in the `Authorization` header.
                                  properties:
                                    key:
                                      description: Key of the value. Defaults to `token`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    secret:
                                      description: Name of a Secret in the experiment's namespace.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                  required:
                                  - secret
                                  type: object
                                caKey:
                                  description: Key of the CA certificate in `caSecret`. Defaults to `ca.crt`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                caSecret:
                                  description: |-
                                    Name of a ConfigMap or Secret with the CA that signed the server's certificate. Defaults to
                                    the public CAs.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                for:
                                  description: |-
                                    Time for which the value must be out of bounds to count as a breach. Defaults to three
                                    consecutive results. Missing results always count after three in a row.
                                  maxLength: 32
                                  pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                                  type: string
                                headers:
                                  description: Additional request headers.
                                  items:
                                    description: An HTTP request header. Exactly one of `value` and `valueFrom` must be set.
                                    properties:
                                      name:
                                        description: Name of the header.
                                        maxLength: 128
                                        minLength: 1
                                        type: string
                                      value:
                                        description: Value of the header.
                                        maxLength: 4096
                                        type: string
                                      valueFrom:
                                        description: Secret that holds the value of the header.
                                        properties:
                                          key:
                                            description: Key of the value. Defaults to `token`.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                          secret:
                                            description: Name of a Secret in the experiment's namespace.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                        required:
                                        - secret
                                        type: object
                                    required:
                                    - name
                                    type: object
                                  maxItems: 16
                                  type: array
                                over:
                                  description: "Upper bound: a value above this number is a breach."
                                  format: double
                                  type: number
                                query:
                                  description: The PromQL query. Every value in the result is checked.
                                  maxLength: 4096
                                  minLength: 1
                                  type: string
                                under:
                                  description: "Lower bound: a value below this number is a breach."
                                  format: double
                                  type: number
                                url:
                                  description: URL of the Prometheus server, with scheme `http` or `https`.
                                  maxLength: 2048
                                  minLength: 1
                                  type: string
                              required:
                              - query
                              - url
                              type: object
                            sql:
                              description: Runs a SQL query, or writes a row and reads it back.
                              properties:
                                caKey:
                                  description: Key of the CA certificate. Defaults to `ca.crt`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                caSecret:
                                  description: |-
                                    Name of a ConfigMap or Secret with the CA that signed the server's certificate. Defaults to
                                    the CA in `credentialsSecret`, then to the operator's CA if the host is the operator's
                                    Service, then to the public CAs.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                credentialsSecret:
                                  description: |-
                                    Name of a Secret in the experiment's namespace with the username and password. Defaults to
                                    the one that the database's resource names, or else that its operator creates.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                database:
                                  description: |-
                                    Name of the database. Defaults to the one that the database's resource names, or else that
                                    its operator creates.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                engine:
                                  description: Wire protocol of a database.
                                  enum:
                                  - PostgreSQL
                                  - MySQL
                                  type: string
                                host:
                                  description: Host of the database server. Defaults to the operator's Service for writes.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                memberHealth:
                                  description: |-
                                    Whether to log in to each member of the target to read its replication state. Defaults to
                                    true.
                                  type: boolean
                                memberPort:
                                  description: |-
                                    Port of the database server in the members' pods. Defaults to `port`, or to the engine's
                                    standard port if `port` is that of a well-known pooler or proxy.
                                  maximum: 65535.0
                                  minimum: 1.0
                                  type: integer
                                mode:
                                  description: |-
                                    `Read` selects a constant. `WriteThenRead` writes numbered rows to the table
                                    `firebreak_probe` and reads them back, to detect lost, duplicated or late rows. Defaults to
                                    `Read`.
                                  enum:
                                  - Read
                                  - WriteThenRead
                                  type: string
                                passwordKey:
                                  description: Key of the password in `credentialsSecret`. Defaults to `password`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                port:
                                  description: Port of the database server. Defaults to the engine's standard port.
                                  maximum: 65535.0
                                  minimum: 1.0
                                  type: integer
                                serverName:
                                  description: >-
                                    Name that the certificates of the server and of the members must have. Defaults
                                    to `host`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                tls:
                                  description: |-
                                    `Verify` encrypts and verifies the server's certificate, `Encrypt` encrypts without
                                    verifying, and `Disable` turns TLS off. Defaults to `Verify`.
                                  enum:
                                  - Verify
                                  - Encrypt
                                  - Disable
                                  type: string
                                username:
                                  description: Name of the user, if `credentialsSecret` holds only a password.
                                  maxLength: 128
                                  minLength: 1
                                  type: string
                                usernameKey:
                                  description: Key of the username in `credentialsSecret`. Defaults to `username`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                              type: object
                            tcp:
                              description: Opens a TCP connection.
                              properties:
                                host:
                                  description: Host to connect to.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                port:
                                  description: Port to connect to.
                                  maximum: 65535.0
                                  minimum: 1.0
                                  type: integer
                              required:
                              - host
                              - port
                              type: object
                            timeout:
                              description: |-
                                Timeout of one attempt, at most `interval`. Defaults to `2s`, or to `interval` if that is
                                shorter.
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                              type: string
                          required:
                          - name
                          type: object
                          x-kubernetes-validations:
                          - message: exactly one of http, tcp, exec, sql, prometheus and condition must be set
                            rule: "[has(self.http), has(self.tcp), has(self.exec), has(self.sql), has(self.prometheus), has(self.condition)].filter(it, it).size() == 1"
                        maxItems: 16
                        type: array
                      stableFor:
                        description: Time for which all checks must pass to count as recovered. Defaults to `30s`.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                    type: object
                  safety:
                    description: |-
                      Conditions that must hold from injection until recovery. A breach aborts the fault, or fails
                      the run if the fault is over.
                    properties:
                      circuitBreakers:
                        description: Metrics that must stay within their bounds.
                        items:
                          description: "A circuit breaker: a metric that must stay within its bounds while an experiment runs."
                          properties:
                            name:
                              description: Name of the circuit breaker, unique within the experiment.
                              maxLength: 63
                              minLength: 1
                              type: string
                            prometheus:
                              description: The PromQL query and its bounds.
                              properties:
                                basicAuth:
                                  description: Username and password to send in the `Authorization` header.
                                  properties:
                                    passwordKey:
                                      description: Key of the password. Defaults to `password`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    secret:
                                      description: Name of a Secret in the experiment's namespace.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    usernameKey:
                                      description: Key of the username. Defaults to `username`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                  required:
                                  - secret
                                  type: object
                                bearerToken:
                                  description: Token to send in the `Authorization` header.
                                  properties:
                                    key:
                                      description: Key of the value. Defaults to `token`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    secret:
                                      description: Name of a Secret in the experiment's namespace.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                  required:
                                  - secret
                                  type: object
                                caKey:
                                  description: Key of the CA certificate in `caSecret`. Defaults to `ca.crt`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                caSecret:
                                  description: |-
                                    Name of a ConfigMap or Secret with the CA that signed the server's certificate. Defaults to
                                    the public CAs.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                for:
                                  description: |-
                                    Time for which the value must be out of bounds to count as a breach. Defaults to three
                                    consecutive results. Missing results always count after three in a row.
                                  maxLength: 32
                                  pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                                  type: string
                                headers:
                                  description: Additional request headers.
                                  items:
                                    description: An HTTP request header. Exactly one of `value` and `valueFrom` must be set.
                                    properties:
                                      name:
                                        description: Name of the header.
                                        maxLength: 128
                                        minLength: 1
                                        type: string
                                      value:
                                        description: Value of the header.
                                        maxLength: 4096
                                        type: string
                                      valueFrom:
                                        description: Secret that holds the value of the header.
                                        properties:
                                          key:
                                            description: Key of the value. Defaults to `token`.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                          secret:
                                            description: Name of a Secret in the experiment's namespace.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                        required:
                                        - secret
                                        type: object
                                    required:
                                    - name
                                    type: object
                                  maxItems: 16
                                  type: array
                                over:
                                  description: "Upper bound: a value above this number is a breach."
                                  format: double
                                  type: number
                                query:
                                  description: The PromQL query. Every value in the result is checked.
                                  maxLength: 4096
                                  minLength: 1
                                  type: string
                                under:
                                  description: "Lower bound: a value below this number is a breach."
                                  format: double
                                  type: number
                                url:
                                  description: URL of the Prometheus server, with scheme `http` or `https`.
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
                        description: |-
                          Maximum time without a writable member, or in which a `WriteThenRead` probe cannot write,
                          from injection until recovery. Defaults to `60s`, or to `objectives.maxDowntime` if that is
                          longer.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                      minHealthy:
                        description: |-
                          Minimum number of healthy members, not counting those that are hit. Defaults to the quorum
                          of a database, and to 1 for a workload.
                        minimum: 0.0
                        pattern: ^([0-9]|[1-9][0-9]|100)%$
                        x-kubernetes-int-or-string: true
                      probes:
                        description: Probes that must succeed from injection until recovery.
                        items:
                          description: |-
                            A periodic check that succeeds or fails. Exactly one of `http`, `tcp`, `exec`, `sql`,
                            `prometheus` and `condition` must be set.
                          properties:
                            condition:
                              description: Checks a status condition of an object.
                              properties:
                                apiVersion:
                                  description: API version of the object, including the group.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                kind:
                                  description: Kind of the object.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                name:
                                  description: Name of the object.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                namespace:
                                  description: Namespace of the object. Defaults to the experiment's namespace.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                status:
                                  description: Expected status of the condition. Defaults to `True`.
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
                              description: Runs a command in a pod.
                              properties:
                                command:
                                  description: The command and its arguments. It is not run in a shell.
                                  items:
                                    type: string
                                  maxItems: 64
                                  minItems: 1
                                  type: array
                                container:
                                  description: >-
                                    Container in which the command runs. Defaults to the one that `kubectl exec`
                                    would use.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                member:
                                  description: |-
                                    Role of the member in which the command runs: `Replicas`, `Primary` or `Any`. The first
                                    ready member by name with that role is used.
                                  enum:
                                  - Replicas
                                  - Primary
                                  - Any
                                  type: string
                              required:
                              - command
                              type: object
                            http:
                              description: Sends an HTTP GET request.
                              properties:
                                authoritySecret:
                                  description: Deprecated alias of `caSecret`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                basicAuth:
                                  description: Username and password to send in the `Authorization` header.
                                  properties:
                                    passwordKey:
                                      description: Key of the password. Defaults to `password`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    secret:
                                      description: Name of a Secret in the experiment's namespace.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    usernameKey:
                                      description: Key of the username. Defaults to `username`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                  required:
                                  - secret
                                  type: object
                                bearerToken:
                                  description: Token to send in the `Authorization` header.
                                  properties:
                                    key:
                                      description: Key of the value. Defaults to `token`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    secret:
                                      description: Name of a Secret in the experiment's namespace.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                  required:
                                  - secret
                                  type: object
                                caKey:
                                  description: Key of the CA certificate in `caSecret`. Defaults to `ca.crt`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                caSecret:
                                  description: |-
                                    Name of a ConfigMap or Secret whose `ca.crt` is the CA that signed the server's certificate.
                                    Defaults to the public CAs.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                contains:
                                  description: Text that the response body must contain. By default the body is not checked.
                                  maxLength: 1024
                                  minLength: 1
                                  type: string
                                headers:
                                  description: Additional request headers.
                                  items:
                                    description: An HTTP request header. Exactly one of `value` and `valueFrom` must be set.
                                    properties:
                                      name:
                                        description: Name of the header.
                                        maxLength: 128
                                        minLength: 1
                                        type: string
                                      value:
                                        description: Value of the header.
                                        maxLength: 4096
                                        type: string
                                      valueFrom:
                                        description: Secret that holds the value of the header.
                                        properties:
                                          key:
                                            description: Key of the value. Defaults to `token`.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                          secret:
                                            description: Name of a Secret in the experiment's namespace.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                        required:
                                        - secret
                                        type: object
                                    required:
                                    - name
                                    type: object
                                  maxItems: 16
                                  type: array
                                status:
                                  description: Expected status code. Defaults to any from 200 to 299.
                                  maximum: 599.0
                                  minimum: 100.0
                                  type: integer
                                url:
                                  description: URL to request, with scheme `http` or `https`.
                                  maxLength: 2048
                                  minLength: 1
                                  type: string
                              required:
                              - url
                              type: object
                            interval:
                              description: Interval between attempts, at least `100ms`. Defaults to `5s`.
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                              type: string
                            maxFailedPercent:
                              description: |-
                                Percentage of failed attempts above which the probe is breached while an experiment runs.
                                Defaults to 25, and to no limit for `prometheus`, which has its own bounds.
                              maximum: 100.0
                              minimum: 0.0
                              type: integer
                            name:
                              description: Name of the probe, unique within the experiment.
                              maxLength: 63
                              minLength: 1
                              type: string
                            over:
                              description: |-
                                Sliding window over which `maxFailedPercent` is evaluated, from `interval` to `1h`. Defaults
                                to `60s`.
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                              type: string
                            prometheus:
                              description: Checks that the result of a PromQL query is within bounds.
                              properties:
                                basicAuth:
                                  description: Username and password to send in the `Authorization` header.
                                  properties:
                                    passwordKey:
                                      description: Key of the password. Defaults to `password`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    secret:
                                      description: Name of a Secret in the experiment's namespace.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    usernameKey:
                                      description: Key of the username. Defaults to `username`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                  required:
                                  - secret
                                  type: object
                                bearerToken:
                                  description: Token to send in the `Authorization` header.
                                  properties:
                                    key:
                                      description: Key of the value. Defaults to `token`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    secret:
                                      description: Name of a Secret in the experiment's namespace.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                  required:
                                  - secret
                                  type: object
                                caKey:
                                  description: Key of the CA certificate in `caSecret`. Defaults to `ca.crt`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                caSecret:
                                  description: |-
                                    Name of a ConfigMap or Secret with the CA that signed the server's certificate. Defaults to
                                    the public CAs.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                for:
                                  description: |-
                                    Time for which the value must be out of bounds to count as a breach. Defaults to three
                                    consecutive results. Missing results always count after three in a row.
                                  maxLength: 32
                                  pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                                  type: string
                                headers:
                                  description: Additional request headers.
                                  items:
                                    description: An HTTP request header. Exactly one of `value` and `valueFrom` must be set.
                                    properties:
                                      name:
                                        description: Name of the header.
                                        maxLength: 128
                                        minLength: 1
                                        type: string
                                      value:
                                        description: Value of the header.
                                        maxLength: 4096
                                        type: string
                                      valueFrom:
                                        description: Secret that holds the value of the header.
                                        properties:
                                          key:
                                            description: Key of the value. Defaults to `token`.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                          secret:
                                            description: Name of a Secret in the experiment's namespace.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                        required:
                                        - secret
                                        type: object
                                    required:
                                    - name
                                    type: object
                                  maxItems: 16
                                  type: array
                                over:
                                  description: "Upper bound: a value above this number is a breach."
                                  format: double
                                  type: number
                                query:
                                  description: The PromQL query. Every value in the result is checked.
                                  maxLength: 4096
                                  minLength: 1
                                  type: string
                                under:
                                  description: "Lower bound: a value below this number is a breach."
                                  format: double
                                  type: number
                                url:
                                  description: URL of the Prometheus server, with scheme `http` or `https`.
                                  maxLength: 2048
                                  minLength: 1
                                  type: string
                              required:
                              - query
                              - url
                              type: object
                            sql:
                              description: Runs a SQL query, or writes a row and reads it back.
                              properties:
                                caKey:
                                  description: Key of the CA certificate. Defaults to `ca.crt`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                caSecret:
                                  description: |-
                                    Name of a ConfigMap or Secret with the CA that signed the server's certificate. Defaults to
                                    the CA in `credentialsSecret`, then to the operator's CA if the host is the operator's
                                    Service, then to the public CAs.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                credentialsSecret:
                                  description: |-
                                    Name of a Secret in the experiment's namespace with the username and password. Defaults to
                                    the one that the database's resource names, or else that its operator creates.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                database:
                                  description: |-
                                    Name of the database. Defaults to the one that the database's resource names, or else that
                                    its operator creates.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                engine:
                                  description: Wire protocol of a database.
                                  enum:
                                  - PostgreSQL
                                  - MySQL
                                  type: string
                                host:
                                  description: Host of the database server. Defaults to the operator's Service for writes.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                memberHealth:
                                  description: |-
                                    Whether to log in to each member of the target to read its replication state. Defaults to
                                    true.
                                  type: boolean
                                memberPort:
                                  description: |-
                                    Port of the database server in the members' pods. Defaults to `port`, or to the engine's
                                    standard port if `port` is that of a well-known pooler or proxy.
                                  maximum: 65535.0
                                  minimum: 1.0
                                  type: integer
                                mode:
                                  description: |-
                                    `Read` selects a constant. `WriteThenRead` writes numbered rows to the table
                                    `firebreak_probe` and reads them back, to detect lost, duplicated or late rows. Defaults to
                                    `Read`.
                                  enum:
                                  - Read
                                  - WriteThenRead
                                  type: string
                                passwordKey:
                                  description: Key of the password in `credentialsSecret`. Defaults to `password`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                port:
                                  description: Port of the database server. Defaults to the engine's standard port.
                                  maximum: 65535.0
                                  minimum: 1.0
                                  type: integer
                                serverName:
                                  description: >-
                                    Name that the certificates of the server and of the members must have. Defaults
                                    to `host`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                tls:
                                  description: |-
                                    `Verify` encrypts and verifies the server's certificate, `Encrypt` encrypts without
                                    verifying, and `Disable` turns TLS off. Defaults to `Verify`.
                                  enum:
                                  - Verify
                                  - Encrypt
                                  - Disable
                                  type: string
                                username:
                                  description: Name of the user, if `credentialsSecret` holds only a password.
                                  maxLength: 128
                                  minLength: 1
                                  type: string
                                usernameKey:
                                  description: Key of the username in `credentialsSecret`. Defaults to `username`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                              type: object
                            tcp:
                              description: Opens a TCP connection.
                              properties:
                                host:
                                  description: Host to connect to.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                port:
                                  description: Port to connect to.
                                  maximum: 65535.0
                                  minimum: 1.0
                                  type: integer
                              required:
                              - host
                              - port
                              type: object
                            timeout:
                              description: |-
                                Timeout of one attempt, at most `interval`. Defaults to `2s`, or to `interval` if that is
                                shorter.
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                              type: string
                          required:
                          - name
                          type: object
                          x-kubernetes-validations:
                          - message: exactly one of http, tcp, exec, sql, prometheus and condition must be set
                            rule: "[has(self.http), has(self.tcp), has(self.exec), has(self.sql), has(self.prometheus), has(self.condition)].filter(it, it).size() == 1"
                        maxItems: 16
                        type: array
                    type: object
                  schedules:
                    description: Schedules that start runs. Without any, the experiment runs only on request.
                    items:
                      description: A schedule on which an experiment runs.
                      properties:
                        schedule:
                          description: >-
                            Five cron fields such as `0 10 * * 2`, a name such as `@weekly`, or `@every
                            24h`.
                          maxLength: 256
                          minLength: 1
                          type: string
                        timeZone:
                          description: IANA time zone. Defaults to `UTC`.
                          maxLength: 64
                          minLength: 1
                          type: string
                      required:
                      - schedule
                      type: object
                    maxItems: 16
                    type: array
                  startingDeadline:
                    description: Maximum delay before a run starts, at least `10s`. Defaults to `5m`.
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                    type: string
                  stopAfterFailures:
                    description: |-
                      Number of consecutive failed runs after which ticks start no more runs until the spec is
                      changed, or until `firebreak resume NAME`. Runs that inject nothing do not count.
                      Defaults to 1; 0 means no limit.
                    minimum: 0.0
                    type: integer
                  suspend:
                    description: If true, ticks do not start runs.
                    type: boolean
                  targets:
                    description: "Role of the members that may be hit: `Replicas`, `Primary` or `Any`. Defaults to `Replicas`."
                    enum:
                    - Replicas
                    - Primary
                    - Any
                    type: string
                  template:
                    description: |-
                      Chaos object of a chaos tool, with `apiVersion`, `kind` and `spec`. Each run replaces its
                      selector with the pods that the run is pinned to. A Job with `activeDeadlineSeconds` is run as
                      it is.
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  workload:
                    description: The workload to target, if the target is not a database.
                    properties:
                      kind:
                        description: |-
                          Kind, such as `PerconaXtraDBCluster`, optionally with its API group:
                          `Cluster.postgresql.cnpg.io`.
                        maxLength: 253
                        minLength: 1
                        type: string
                      name:
                        description: Name of the resource.
                        maxLength: 253
                        minLength: 1
                        type: string
                      namespace:
                        description: Namespace of the resource. Defaults to the experiment's namespace.
                        maxLength: 63
                        minLength: 1
                        type: string
                      unit:
                        description: >-
                          Part of the resource, such as a replica set, if one resource represents several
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
                - message: exactly one of database and workload must be set
                  rule: has(self.database) != has(self.workload)
                - message: exactly one of template and native must be set
                  rule: has(self.template) != has(self.native)
              tick:
                description: >-
                  Scheduled time that the run was created for. Absent if the run was started
                  manually.
                format: date-time
                maxLength: 40
                type: string
            required:
            - experiment
            type: object
            x-kubernetes-validations:
            - message: experiment and dryRun are immutable; create a new run
              rule: >-
                self.experiment == oldSelf.experiment && (has(self.dryRun) && self.dryRun) ==
                (has(oldSelf.dryRun) && oldSelf.dryRun)
            - message: tick is immutable once set; create a new run
              rule: "!has(oldSelf.tick) || has(self.tick) && self.tick == oldSelf.tick"
            - message: frozen is immutable once set
              rule: "!has(oldSelf.frozen) || has(self.frozen) && self.frozen == oldSelf.frozen"
            - message: abort cannot be unset
              rule: "!has(oldSelf.abort) || !oldSelf.abort || has(self.abort) && self.abort"
          status:
            description: Observed state of a run.
            properties:
              askedAt:
                description: |-
                  Time at which injection was first requested. Earlier changes to the targets are not
                  attributed to the fault.
                format: date-time
                maxLength: 40
                type: string
              backup:
                description: The backup that the run took, or the existing one that it accepted.
                properties:
                  finishedAt:
                    description: Time at which the backup finished.
                    format: date-time
                    maxLength: 40
                    type: string
                  name:
                    description: Name of the backup, if the run requested it.
                    type: string
                type: object
              before:
                description: State of all members when the targets were chosen.
                items:
                  description: State of a member when the targets were chosen.
                  properties:
                    name:
                      description: Name of the pod.
                      type: string
                    namespace:
                      description: Namespace of the pod.
                      type: string
                    primary:
                      description: Whether the pod was, or may have been, the primary.
                      type: boolean
                    ready:
                      description: Whether the pod was ready.
                      type: boolean
                    restarts:
                      description: Total restart count of the pod's containers.
                      minimum: 0.0
                      type: integer
                    uid:
                      description: UID of the pod.
                      type: string
                  required:
                  - name
                  - namespace
                  - uid
                  type: object
                type: array
              chaosObject:
                description: The chaos object that injects the fault.
                properties:
                  apiVersion:
                    description: API version of the object, including the group.
                    type: string
                  kind:
                    description: Kind of the object.
                    type: string
                  name:
                    description: Name of the object.
                    type: string
                  namespace:
                    description: Namespace of the object.
                    type: string
                  object:
                    description: The full manifest to create.
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  uid:
                    description: UID of the object, once it has been created.
                    type: string
                required:
                - apiVersion
                - kind
                - name
                - namespace
                - object
                type: object
              checks:
                description: >-
                  Results of the pre-flight checks, and `Availability` with what the probes
                  measured during the fault.
                items:
                  description: Result of one pre-flight check.
                  properties:
                    at:
                      description: Time since which the check has had this result.
                      format: date-time
                      maxLength: 40
                      type: string
                    name:
                      description: Name of the check.
                      type: string
                    result:
                      description: |-
                        `Good`: passed. `Bad`: failed. `Waiting`: not passed yet, and awaited. `Unknown`: could not
                        be determined.
                      enum:
                      - Good
                      - Bad
                      - Waiting
                      - Unknown
                      type: string
                    seen:
                      description: Human-readable description of what was observed.
                      type: string
                  required:
                  - at
                  - name
                  - result
                  - seen
                  type: object
                type: array
              clients:
                description: What the safety probes saw from injection until the run ended.
                properties:
                  availabilityPercent:
                    description: Share of the time without that downtime, from 0 to 100.
                    format: double
                    type: number
                  downtimeSeconds:
                    description: Total downtime of the client that had the most.
                    format: double
                    type: number
                  heldConnection:
                    description: An SQL client that keeps its connection for as long as that works.
                    properties:
                      downtimeSeconds:
                        description: Total time in which its statements failed or stalled.
                        format: double
                        type: number
                      servedAgainSeconds:
                        description: Seconds from injection until its longest outage ended.
                        format: double
                        type: number
                    required:
                    - downtimeSeconds
                    type: object
                  latencyP99Seconds:
                    description: 99th percentile of latency.
                    format: double
                    type: number
                  newConnections:
                    description: An SQL client that connects for each statement.
                    properties:
                      downtimeSeconds:
                        description: Total time in which its statements failed or stalled.
                        format: double
                        type: number
                      servedAgainSeconds:
                        description: Seconds from injection until its longest outage ended.
                        format: double
                        type: number
                    required:
                    - downtimeSeconds
                    type: object
                  starvedSeconds:
                    description: >-
                      Time for which firebreak itself did not get to run. The downtime may be too
                      high by as much.
                    format: double
                    type: number
                  writes:
                    description: The rows that were written, if it is known whether they survived.
                    properties:
                      acknowledged:
                        description: >-
                          Number of writes that the database acknowledged, including those before the
                          fault.
                        minimum: 0.0
                        type: integer
                      lost:
                        description: Number of those that are missing.
                        minimum: 0.0
                        type: integer
                      lostSeconds:
                        description: Time from the first acknowledgement of a lost write to the last.
                        format: double
                        type: number
                      membersCompared:
                        description: Number of members whose rows were compared after recovery.
                        minimum: 0.0
                        type: integer
                    required:
                    - acknowledged
                    - lost
                    - lostSeconds
                    type: object
                required:
                - availabilityPercent
                - downtimeSeconds
                type: object
              defaultProbe:
                description: |-
                  Whether the run has added a probe that writes. It tries that if it may hit a primary, and its experiment has
                  no SQL probe.
                properties:
                  enabled:
                    description: Whether the run has the probe.
                    type: boolean
                  message:
                    description: Why it has not.
                    type: string
                required:
                - enabled
                type: object
              endpoints:
                additionalProperties:
                  type: string
                description: |-
                  Addresses at which the targets of a partition accepted connections before the fault, by pod
                  name.
                type: object
              epoch:
                description: Counter that is incremented on every change of this status.
                minimum: 0.0
                type: integer
              faultEndsAt:
                description: Time at which the fault is due to end.
                format: date-time
                maxLength: 40
                type: string
              fence:
                description: |-
                  Token that a chaos object must carry, in the annotation `firebreak.dev/fence`, to count as
                  this run's.
                type: string
              generation:
                description: "`metadata.generation` of the database when the targets were chosen."
                format: int64
                type: integer
              goodLooks:
                description: Number of consecutive observations in which all pre-flight checks passed.
                minimum: 0.0
                type: integer
              goodSince:
                description: Time since which all pre-flight checks have passed continuously.
                format: date-time
                maxLength: 40
                type: string
              injectBy:
                description: Deadline for injecting the fault.
                format: date-time
                maxLength: 40
                type: string
              injectedAt:
                description: Time at which the fault was observed to be in effect.
                format: date-time
                maxLength: 40
                type: string
              injection:
                description: Whether firebreak observed the fault itself, and how.
                properties:
                  evidence:
                    description: What firebreak observed, or why it could not verify the fault.
                    type: string
                  verified:
                    description: >-
                      True if firebreak observed the fault's effect. A report by the chaos tool is
                      not enough.
                    type: boolean
                required:
                - evidence
                - verified
                type: object
              message:
                description: Human-readable explanation of the outcome.
                type: string
              metrics:
                description: Measurements of the run.
                properties:
                  dataInconsistent:
                    description: Whether data was lost, duplicated or inconsistent between members.
                    type: boolean
                  dataLossBytes:
                    description: >-
                      Size of the probe's lost rows. `clients.writes` has their number, and the time
                      that they span.
                    minimum: 0.0
                    type: integer
                  downtimeSeconds:
                    description: >-
                      Seconds during which no write was possible, or a probe had no successful
                      response.
                    format: double
                    type: number
                  failedRequests:
                    description: Number of failed probe requests.
                    minimum: 0.0
                    type: integer
                  latencyP50Seconds:
                    description: Median probe latency, in seconds.
                    format: double
                    type: number
                  latencyP99Seconds:
                    description: 99th percentile of probe latency, in seconds.
                    format: double
                    type: number
                  replicationLagSeconds:
                    description: Highest replication lag, in seconds.
                    format: double
                    type: number
                  roleChangeSeconds:
                    description: |-
                      Upper bound of the seconds from injection until another member accepted a write. Without a
                      write probe, until it was reported as the primary.
                    format: double
                    type: number
                  splitBrainEvents:
                    description: Number of times that more than one member accepted writes.
                    minimum: 0.0
                    type: integer
                  successRate:
                    description: Fraction of probe requests that succeeded, from 0 to 1.
                    format: double
                    type: number
                  throughputDropRatio:
                    description: |-
                      Fraction by which the rate of successful probe requests dropped compared with before the
                      fault, from 0 to 1. Measured from injection until the fault ends, and for at least 30
                      seconds.
                    format: double
                    type: number
                  timeToDetectionSeconds:
                    description: Seconds from injection until a member or a probe showed the fault.
                    format: double
                    type: number
                  timeToRecoverySeconds:
                    description: Upper bound of the seconds from `recovery.clockStart` until recovery.
                    format: double
                    type: number
                type: object
              outcome:
                description: Outcome of a run.
                enum:
                - Passed
                - Failed
                - Aborted
                - Inconclusive
                - Skipped
                - Error
                type: string
              phase:
                description: Current phase. Phases only advance, from `Pending` to `Closed`.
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
                description: The pods that the run may hit.
                items:
                  description: A pod that the run may hit. A replacement with the same name may not be hit.
                  properties:
                    name:
                      description: Name of the pod.
                      type: string
                    namespace:
                      description: Namespace of the pod.
                      type: string
                    node:
                      description: Node that the pod ran on.
                      type: string
                    primary:
                      description: Whether the pod was, or may have been, the primary when it was chosen.
                      type: boolean
                    uid:
                      description: UID of the pod.
                      type: string
                  required:
                  - name
                  - namespace
                  - uid
                  type: object
                type: array
              policies:
                description: Digest of the policies and exemptions under which the run was allowed.
                type: string
              policyNames:
                description: Names of the policies that protected the target at that time.
                items:
                  type: string
                type: array
              primaryTold:
                description: True if the primary was known when the targets were chosen.
                type: boolean
              reason:
                description: Machine-readable reason for the outcome.
                type: string
              recovery:
                description: Progress and duration of the recovery.
                properties:
                  blindSeconds:
                    description: |-
                      Longest gap between two observations, in seconds. Set only if a gap was too long to measure
                      recovery reliably.
                    minimum: 0.0
                    type: integer
                  clockStart:
                    description: Time from which recovery is measured.
                    format: date-time
                    maxLength: 40
                    type: string
                  deadline:
                    description: Time by which the target must have recovered.
                    format: date-time
                    maxLength: 40
                    type: string
                  firstGood:
                    description: Time of the first observation since which all checks have passed.
                    format: date-time
                    maxLength: 40
                    type: string
                  lastBad:
                    description: Time of the last observation in which a check failed.
                    format: date-time
                    maxLength: 40
                    type: string
                  lastSample:
                    description: Time of the last observation.
                    format: date-time
                    maxLength: 40
                    type: string
                  milliseconds:
                    description: Lower and upper bound of the recovery time, in milliseconds.
                    properties:
                      high:
                        description: Upper bound.
                        minimum: 0.0
                        type: integer
                      low:
                        description: Lower bound.
                        minimum: 0.0
                        type: integer
                    required:
                    - high
                    - low
                    type: object
                  missing:
                    description: Checks and probes that did not pass in the last observation.
                    items:
                      type: string
                    type: array
                  seconds:
                    description: Lower and upper bound of the recovery time, in seconds.
                    properties:
                      high:
                        description: Upper bound.
                        minimum: 0.0
                        type: integer
                      low:
                        description: Lower bound.
                        minimum: 0.0
                        type: integer
                    required:
                    - high
                    - low
                    type: object
                  took:
                    description: Recovery time as a human-readable range, such as `12.4-12.9s`.
                    type: string
                required:
                - clockStart
                - deadline
                type: object
              restore:
                description: Progress and measurements of a restore drill.
                properties:
                  archivedSegment:
                    description: The last WAL segment that the primary had archived when the restore started.
                    type: string
                  backupFinishedAt:
                    description: >-
                      Completion time of the latest backup that the operator can restore from, if it
                      is known.
                    format: date-time
                    maxLength: 40
                    type: string
                  created:
                    description: Whether the instance was observed to exist. It is never created a second time.
                    type: boolean
                  dataAgeSeconds:
                    description: |-
                      Seconds from `dataTime` until `pointInTime`, or else until `startedAt`. Without `dataTime`,
                      it is an upper bound from `backupFinishedAt`.
                    minimum: 0.0
                    type: integer
                  dataTime:
                    description: Time of the newest recovered data, according to `dataTimeQuery`.
                    format: date-time
                    maxLength: 40
                    type: string
                  instance:
                    description: Name of the scratch instance.
                    type: string
                  method:
                    description: The way in which the backup is restored.
                    enum:
                    - CloudNativePG
                    - Crunchy
                    - PerconaXtraDB
                    - Job
                    type: string
                  pointInTime:
                    description: Time that is restored to. Absent for the latest backup.
                    format: date-time
                    maxLength: 40
                    type: string
                  replayedSegment:
                    description: >-
                      The last WAL segment that the restore replayed. If it is an earlier one, the
                      archive has a gap.
                    type: string
                  restoreSeconds:
                    description: Seconds from `startedAt` until the instance was up.
                    minimum: 0.0
                    type: integer
                  source:
                    description: The database whose backup is restored.
                    properties:
                      apiVersion:
                        description: API version of the object, including the group.
                        type: string
                      kind:
                        description: Kind of the object.
                        type: string
                      name:
                        description: Name of the object.
                        type: string
                      uid:
                        description: UID of the object.
                        type: string
                    required:
                    - apiVersion
                    - kind
                    - name
                    - uid
                    type: object
                  startedAt:
                    description: Time at which the restore started.
                    format: date-time
                    maxLength: 40
                    type: string
                  waitingFor:
                    description: What the run is waiting for.
                    type: string
                required:
                - instance
                - method
                - startedAt
                type: object
              revert:
                description: Reason for ending the fault, and progress of the revert.
                properties:
                  deletedAt:
                    description: Time of the first attempt to delete the chaos object because it did not stop.
                    format: date-time
                    maxLength: 40
                    type: string
                  reason:
                    description: "Reason for ending the fault: `DurationOver`, or the reason of an abort."
                    type: string
                  requestedAt:
                    description: Time at which the run decided to end the fault.
                    format: date-time
                    maxLength: 40
                    type: string
                  revertedAt:
                    description: Time at which nothing of the fault remained.
                    format: date-time
                    maxLength: 40
                    type: string
                  stuckSince:
                    description: Time since which the revert is stuck and needs manual attention.
                    format: date-time
                    maxLength: 40
                    type: string
                required:
                - reason
                - requestedAt
                type: object
              score:
                description: |-
                  100 if the run passed, or 75 if it did so with over 30 seconds of downtime. 50 if the target recovered in time with its data intact, but the run
                  failed or breached a safety condition. 0 if it did not recover in time, lost data or had a
                  split brain. Absent if the run says nothing about the target.
                minimum: 0.0
                type: integer
              series:
                description: Samples of the probes and members, for charts.
                properties:
                  members:
                    description: |-
                      The first 100 changes of the members, oldest first. Of more than 12 members, only the pinned
                      pods are followed.
                    items:
                      description: The state of a member from the time at which it was first observed.
                      properties:
                        at:
                          description: Time of the observation.
                          format: date-time
                          maxLength: 40
                          type: string
                        name:
                          description: Name of the pod.
                          type: string
                        state:
                          description: State of the pod.
                          enum:
                          - Primary
                          - Ready
                          - NotReady
                          - Missing
                          - Unobserved
                          type: string
                      required:
                      - at
                      - name
                      - state
                      type: object
                    type: array
                  probes:
                    description: Attempts of the first 8 probes.
                    items:
                      description: |-
                        Attempts of one probe, in at most 120 intervals of equal length. Each list has one entry for
                        each interval.
                      properties:
                        failed:
                          description: Number of attempts that failed.
                          items:
                            minimum: 0.0
                            type: integer
                          type: array
                        good:
                          description: Number of attempts that succeeded.
                          items:
                            minimum: 0.0
                            type: integer
                          type: array
                        name:
                          description: Name of the probe.
                          type: string
                        slowestMicroseconds:
                          description: Latency of the slowest attempt that succeeded, in microseconds.
                          items:
                            minimum: 0.0
                            type: integer
                          type: array
                        start:
                          description: Start of the first interval.
                          format: date-time
                          maxLength: 40
                          type: string
                        stepSeconds:
                          description: Length of an interval, in seconds.
                          minimum: 0.0
                          type: integer
                      required:
                      - failed
                      - good
                      - name
                      - slowestMicroseconds
                      - start
                      - stepSeconds
                      type: object
                    type: array
                  truncatedAt:
                    description: Time from which changes of members are missing, because there were too many.
                    format: date-time
                    maxLength: 40
                    type: string
                type: object
              since:
                description: Time at which the current phase started.
                format: date-time
                maxLength: 40
                type: string
              timeline:
                description: Notable events of the run, oldest first.
                items:
                  description: One entry in the timeline of a run.
                  properties:
                    at:
                      description: Time of the event.
                      format: date-time
                      maxLength: 40
                      type: string
                    phase:
                      description: Phase in which the event occurred.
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
                      description: Human-readable description of the event.
                      type: string
                  required:
                  - at
                  - phase
                  - what
                  type: object
                type: array
              undo:
                description: Changes to revert when the fault ends. Recorded before anything is changed.
                items:
                  description: A change to revert when the fault ends.
                  properties:
                    apiVersion:
                      description: API version of the object, including the group.
                      type: string
                    done:
                      description: Whether the object was observed to be back in its original state.
                      type: boolean
                    kind:
                      description: Kind of the object.
                      type: string
                    name:
                      description: Name of the object.
                      type: string
                    namespace:
                      description: Namespace of the object; empty for cluster-scoped kinds.
                      type: string
                    replicas:
                      description: Replica count to restore, for `Scale`.
                      minimum: 0.0
                      type: integer
                    what:
                      description: |-
                        Action that reverts the change. `Rank` restores a pod's deletion cost, `Scale` restores a
                        replica count, and `Uncordon` uncordons a node. `Delete` deletes a created object, and is no
                        longer written.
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
                description: Observations made while the fault was in effect.
                properties:
                  breaches:
                    description: Safety conditions that are currently violated.
                    items:
                      description: A violated safety condition.
                      properties:
                        reason:
                          description: The condition, named by the reason with which it aborts the run.
                          type: string
                        samples:
                          description: Number of consecutive observations of the violation.
                          minimum: 0.0
                          type: integer
                        seen:
                          description: Human-readable description of what was observed.
                          type: string
                        since:
                          description: Time at which the violation was first observed.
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
                    description: Pods that were observed to be gone, restarted or not ready because of the fault.
                    items:
                      type: string
                    type: array
                  lastSample:
                    description: Time of the last complete observation.
                    format: date-time
                    maxLength: 40
                    type: string
                  successors:
                    description: |-
                      Pods that replaced pinned pods, each as name and UID. A fault may cause at most one
                      replacement per pinned pod.
                    items:
                      type: string
                    type: array
                type: object
              worst:
                description: Worst values observed since injection.
                properties:
                  lagSeconds:
                    description: Highest replication lag, in seconds.
                    format: double
                    type: number
                  roleChangeSeconds:
                    description: >-
                      Seconds from injection until a different member was first observed as the only
                      primary.
                    format: double
                    type: number
                  splitBrains:
                    description: |-
                      Number of times that more than one member accepted writes. Set only if member roles are
                      reported.
                    minimum: 0.0
                    type: integer
                type: object
            type: object
            x-kubernetes-validations:
            - message: phase cannot move backwards
              rule: "!has(oldSelf.phase) || has(self.phase) && {'Pending': 0, 'Preflight': 1, 'BackingUp': 2, 'Reserving': 3, 'Injecting': 4, 'Active': 5, 'Reverting': 6, 'Verifying': 7, 'Closing': 8, 'Closed': 9}[self.phase] >= {'Pending': 0, 'Preflight': 1, 'BackingUp': 2, 'Reserving': 3, 'Injecting': 4, 'Active': 5, 'Reverting': 6, 'Verifying': 7, 'Closing': 8, 'Closed': 9}[oldSelf.phase]"
            - message: fence is immutable once set
              rule: "!has(oldSelf.fence) || has(self.fence) && self.fence == oldSelf.fence"
            - message: pinned is immutable once set
              rule: "!has(oldSelf.pinned) || has(self.pinned) && self.pinned == oldSelf.pinned"
            - message: epoch cannot decrease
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
# Generated from the `spec` types in src; do not edit. Also printed by `firebreak crds`.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: experimentsuites.firebreak.dev
spec:
  group: firebreak.dev
  names:
    categories:
    - firebreak
    kind: ExperimentSuite
    plural: experimentsuites
    shortNames:
    - suite
    - suites
    singular: experimentsuite
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.selected
      name: Databases
      type: integer
    - jsonPath: .status.proven
      name: Proven
      type: integer
    - jsonPath: .status.due
      name: Due
      type: integer
    - jsonPath: .status.failing
      name: Failing
      type: integer
    - jsonPath: .status.cannotRun
      name: Cannot-Run
      type: integer
    - jsonPath: .status.overdue
      name: Overdue
      type: integer
    - jsonPath: .status.conditions[?(@.type=='Ready')].reason
      name: State
      type: string
    - jsonPath: .status.summary
      name: Reasons
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: The steps that every selected database must pass, and how often.
        properties:
          spec:
            description: The steps that every selected database must pass, and how often.
            properties:
              every:
                description: Time for which a pass counts, after which the step is due again. At least `10m`.
                maxLength: 32
                pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                type: string
              expectedDatabases:
                description: |-
                  Number of databases up to which the selection may grow without pausing the suite. It may always
                  double, or grow by 5, in a day.
                minimum: 0.0
                type: integer
              maxOpenRuns:
                description: Maximum number of open runs. Defaults to 1.
                maximum: 20.0
                minimum: 1.0
                type: integer
              selector:
                description: The databases to test. `{}` selects all.
                properties:
                  engines:
                    description: >-
                      Engines as `firebreak databases` shows them, such as `postgresql`. Defaults to
                      all.
                    items:
                      type: string
                    maxItems: 64
                    minItems: 1
                    type: array
                  except:
                    description: Databases to leave out, each as `NAMESPACE/NAME`.
                    items:
                      type: string
                    maxItems: 1000
                    type: array
                  labels:
                    description: Label selector for the database's custom resource or workloads.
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
                  namespaces:
                    description: A list of namespaces, or a label selector for them. Defaults to all.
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
                type: object
              startInterval:
                description: |-
                  Minimum time between the starts of two runs. By default, all steps of all databases fill half of
                  the time that the policies' windows allow in `every`, from `10s` to `1h` apart.
                maxLength: 32
                pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                type: string
              steps:
                description: The steps, in order. One starts only while the passes of all earlier ones count.
                items:
                  description: One experiment for each database.
                  properties:
                    experiment:
                      description: |-
                        Fields of a SanctionedExperiment's spec, merged over those of the step. In values,
                        `$(suite.database)` and `$(suite.namespace)` stand for the database's name and namespace.
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    name:
                      description: |-
                        `replica-loss`, `restore`, `failover`, `primary-shutdown`, `partition`, `chaos-mesh-partition`, or
                        any other name if `experiment` has a fault.
                      maxLength: 20
                      minLength: 1
                      type: string
                  required:
                  - name
                  type: object
                maxItems: 8
                minItems: 1
                type: array
              stopAfterFailures:
                description: >-
                  Number of failing databases at which the suite starts no more runs. Defaults to
                  3; 0 means no limit.
                minimum: 0.0
                type: integer
              suspend:
                description: If true, the suite starts no runs.
                type: boolean
            required:
            - every
            - selector
            - steps
            type: object
          status:
            description: Progress of a suite, from which a new leader continues.
            properties:
              baseline:
                description: Number of selected databases against which growth is measured.
                minimum: 0.0
                type: integer
              baselineAt:
                description: Time at which `baseline` was set.
                format: date-time
                maxLength: 40
                type: string
              cannotRun:
                description: Number of databases whose next step cannot run.
                minimum: 0.0
                type: integer
              conditions:
                description: Conditions of the suite. `Ready` means that it starts runs.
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
                description: Progress of each database.
                items:
                  description: Progress of one database.
                  properties:
                    kind:
                      description: Kind of the database.
                      type: string
                    message:
                      description: Human-readable explanation of the state.
                      type: string
                    missingSince:
                      description: Time since which the database has not been found.
                      format: date-time
                      maxLength: 40
                      type: string
                    name:
                      description: Name of the database.
                      type: string
                    namespace:
                      description: Namespace of the database and of its experiments.
                      type: string
                    overdue:
                      description: Whether it counts as overdue.
                      type: boolean
                    reason:
                      description: Machine-readable reason for the state.
                      type: string
                    state:
                      description: State of a failing step, or else of the first that is not proven.
                      enum:
                      - Proven
                      - Running
                      - Due
                      - Waiting
                      - Failing
                      - CannotRun
                      type: string
                    steps:
                      description: Progress of each step.
                      items:
                        description: Progress of one step on one database.
                        properties:
                          experiment:
                            description: Name of its SanctionedExperiment.
                            type: string
                          inVain:
                            description: >-
                              Creation times of the last runs in a row that neither passed nor failed, up to
                              three.
                            items:
                              format: date-time
                              maxLength: 40
                              type: string
                            type: array
                          name:
                            description: Name of the step.
                            type: string
                          passedAt:
                            description: Time of the last pass with a verified fault, unless a run has failed since.
                            format: date-time
                            maxLength: 40
                            type: string
                          reason:
                            description: Reason of the last run, unless it passed.
                            type: string
                          retryAt:
                            description: Time before which a step that neither passed nor failed is not started again.
                            format: date-time
                            maxLength: 40
                            type: string
                          revision:
                            description: Hash of the step's spec. A pass counts only for the spec that it was run with.
                            type: string
                          state:
                            description: State of the step.
                            enum:
                            - Proven
                            - Running
                            - Due
                            - Waiting
                            - Failing
                            - CannotRun
                            type: string
                          triedAt:
                            description: Creation time of the last run.
                            format: date-time
                            maxLength: 40
                            type: string
                        required:
                        - experiment
                        - name
                        - revision
                        - state
                        type: object
                      type: array
                    unit:
                      description: Part of the resource, if that represents several databases.
                      type: string
                    unprovenSince:
                      description: Time since which the database has not been proven.
                      format: date-time
                      maxLength: 40
                      type: string
                  required:
                  - kind
                  - name
                  - namespace
                  - state
                  - steps
                  type: object
                type: array
              due:
                description: Number of databases whose next step is running or waits for its turn.
                minimum: 0.0
                type: integer
              failing:
                description: Number of databases that a failed run has stopped.
                minimum: 0.0
                type: integer
              lastStart:
                description: Time at which the suite last started a run.
                format: date-time
                maxLength: 40
                type: string
              openRuns:
                description: Number of runs that are not closed.
                minimum: 0.0
                type: integer
              overdue:
                description: |-
                  Number of databases that have been unproven for longer than `every`, or whose last three runs of a
                  step proved nothing. They are among the three counts above.
                minimum: 0.0
                type: integer
              proven:
                description: Number of databases that have passed every step within `every`.
                minimum: 0.0
                type: integer
              selected:
                description: Number of databases in the suite.
                minimum: 0.0
                type: integer
              summary:
                description: The most common reasons why databases are not proven.
                type: string
            required:
            - baseline
            - cannotRun
            - due
            - failing
            - openRuns
            - proven
            - selected
            - summary
            type: object
        required:
        - spec
        title: ExperimentSuite
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
# Generated from the `spec` types in src; do not edit. Also printed by `firebreak crds`.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: historypages.firebreak.dev
spec:
  group: firebreak.dev
  names:
    kind: HistoryPage
    plural: historypages
    singular: historypage
  scope: Cluster
  versions:
  - name: v1alpha1
    schema:
      openAPIV3Schema:
        description: >-
          The denials, finished runs, deletions or interventions of one day in UTC, with
          a name such as denials-DATE. Written only by firebreak.
        properties:
          spec:
            description: >-
              The denials, the finished runs or the deletions of one day in UTC. Only
              firebreak writes it.
            properties:
              database:
                description: >-
                  One database, from its creation to its deletion. It holds names of Secrets, and
                  no secret.
                properties:
                  apiVersion:
                    description: API version of its resource.
                    type: string
                  backup:
                    description: The latest backup, if one is known.
                    properties:
                      leftOut:
                        description: >-
                          The fields that were left out of `manifests`, because they may hold a
                          credential.
                        items:
                          type: string
                        type: array
                      location:
                        description: Where it is stored.
                        type: string
                      manifests:
                        description: The objects that restore it, each as JSON.
                        items:
                          type: string
                        type: array
                      method:
                        description: How the operator restores a backup into a new database.
                        type: string
                      minutesAtStake:
                        description: Minutes of acknowledged writes that a restore may lack.
                        minimum: 0.0
                        type: integer
                      secrets:
                        description: Names of the Secrets that a restore needs.
                        items:
                          type: string
                        type: array
                      settings:
                        description: The database's version and backup settings, as JSON.
                        type: string
                      threat:
                        description: Why it may have been lost with the database.
                        type: string
                      time:
                        description: Time at which it completed.
                        format: date-time
                        maxLength: 40
                        type: string
                    required:
                    - location
                    - time
                    type: object
                  backupHolders:
                    description: The objects whose deletion would delete that backup, each as `GROUP/KIND/NAME`.
                    items:
                      type: string
                    type: array
                  confirmation:
                    additionalProperties:
                      type: string
                    description: The annotations with which its loss was confirmed.
                    type: object
                  createdAt:
                    description: Time at which it was created.
                    format: date-time
                    maxLength: 40
                    type: string
                  database:
                    description: Name of the database in firebreak's output.
                    type: string
                  engine:
                    description: Its engine.
                    type: string
                  goneAt:
                    description: Time at which firebreak found that it is gone.
                    format: date-time
                    maxLength: 40
                    type: string
                  kind:
                    description: Kind of its resource.
                    type: string
                  leftOut:
                    description: >-
                      The fields that were left out of its manifests, because they may hold a
                      credential.
                    items:
                      type: string
                    type: array
                  manifests:
                    description: Its Namespace, its resource and the objects around that, each as JSON.
                    items:
                      type: string
                    type: array
                  name:
                    description: Name of its resource.
                    type: string
                  namespace:
                    description: Namespace of its resource.
                    type: string
                  operatedBy:
                    description: The resource of an operator that has to create its workloads again.
                    type: string
                  pod:
                    description: The image and the security settings of a member, as the JSON of a pod's spec.
                    type: string
                  primary:
                    description: The member that was the primary, unless that was changing or unknown.
                    type: string
                  primaryIsFinal:
                    description: >-
                      True if firebreak watched it until it was gone, and saw no later change of the
                      primary.
                    type: boolean
                  protectedSecrets:
                    description: >-
                      The Secrets without which its data cannot be read. An admission policy denies
                      their deletion.
                    items:
                      type: string
                    type: array
                  removed:
                    description: >-
                      The objects around it that were deleted in the last day. Tools delete them
                      before the database, even if that is denied.
                    items:
                      description: An object that belonged to a database.
                      properties:
                        manifest:
                          description: The object, as JSON.
                          type: string
                        time:
                          description: Time at which firebreak found that it is gone.
                          format: date-time
                          maxLength: 40
                          type: string
                      required:
                      - manifest
                      - time
                      type: object
                    type: array
                  restored:
                    description: True if another database has taken over its data.
                    type: boolean
                  standbyVolumes:
                    description: >-
                      The PersistentVolumes that were last seen on a healthy standby. Any other may
                      hold writes that were not replicated.
                    items:
                      type: string
                    type: array
                  startRule:
                    description: The rule of its DatabaseProfile for the start of its members.
                    enum:
                    - Together
                    - PrimaryFirst
                    - null
                    type: string
                  uid:
                    description: UID of its resource.
                    type: string
                  volumes:
                    description: Its claims.
                    items:
                      description: A claim of a database, and its volume.
                      properties:
                        claim:
                          description: Name of the PersistentVolumeClaim.
                          type: string
                        claimUid:
                          description: UID of that claim.
                          type: string
                        disk:
                          description: The path or the handle of its disk.
                          type: string
                        manifest:
                          description: The claim, as JSON.
                          type: string
                        member:
                          description: The member that it belongs to. Empty for a backup repository.
                          type: string
                        retained:
                          description: True if the volume has the reclaim policy `Retain`.
                          type: boolean
                        volume:
                          description: Name of the PersistentVolume.
                          type: string
                      required:
                      - claim
                      - claimUid
                      - disk
                      - manifest
                      - member
                      - retained
                      - volume
                      type: object
                    type: array
                required:
                - apiVersion
                - database
                - engine
                - kind
                - name
                - namespace
                - uid
                type: object
              deletions:
                description: The admitted requests that deleted a database or destroyed its data.
                items:
                  description: What one request did to one database. It holds names of Secrets, and no secret.
                  properties:
                    backup:
                      description: The latest backup, if one is known.
                      properties:
                        leftOut:
                          description: >-
                            The fields that were left out of `manifests`, because they may hold a
                            credential.
                          items:
                            type: string
                          type: array
                        location:
                          description: Where it is stored.
                          type: string
                        manifests:
                          description: The objects that restore it, each as JSON.
                          items:
                            type: string
                          type: array
                        method:
                          description: How the operator restores a backup into a new database.
                          type: string
                        minutesAtStake:
                          description: Minutes of acknowledged writes that a restore may lack.
                          minimum: 0.0
                          type: integer
                        secrets:
                          description: Names of the Secrets that a restore needs.
                          items:
                            type: string
                          type: array
                        settings:
                          description: The database's version and backup settings, as JSON.
                          type: string
                        threat:
                          description: Why it may have been lost with the database.
                          type: string
                        time:
                          description: Time at which it completed.
                          format: date-time
                          maxLength: 40
                          type: string
                      required:
                      - location
                      - time
                      type: object
                    confirmedBy:
                      description: Users who confirmed the loss.
                      items:
                        type: string
                      type: array
                    dataKept:
                      description: True if the data stayed in volumes.
                      type: boolean
                    effect:
                      description: What the request did to the data.
                      type: string
                    exemptions:
                      description: Exemptions that lifted a violation.
                      items:
                        type: string
                      type: array
                    kind:
                      description: Kind of the database.
                      type: string
                    name:
                      description: Name of the database.
                      type: string
                    namespace:
                      description: Namespace of the database.
                      type: string
                    request:
                      description: The request, such as `delete Namespace shop`.
                      type: string
                    time:
                      description: Time at which the request was admitted.
                      format: date-time
                      maxLength: 40
                      type: string
                    uid:
                      description: UID of the database's resource.
                      type: string
                    user:
                      description: Name of the user who sent it.
                      type: string
                  required:
                  - effect
                  - kind
                  - name
                  - namespace
                  - request
                  - time
                  - user
                  type: object
                type: array
              denials:
                description: At most 250 distinct denials.
                items:
                  description: The requests of one user for one object that were denied for the same reasons.
                  properties:
                    audit:
                      description: True if the requests were admitted only because the policies are in Audit mode.
                      type: boolean
                    count:
                      description: Number of requests.
                      minimum: 0.0
                      type: integer
                    first:
                      description: Time of the first request.
                      format: date-time
                      maxLength: 40
                      type: string
                    kind:
                      description: Kind of the object.
                      type: string
                    last:
                      description: Time of the last request.
                      format: date-time
                      maxLength: 40
                      type: string
                    message:
                      description: Start of the message for the last request.
                      type: string
                    name:
                      description: Name of the object.
                      type: string
                    namespace:
                      description: Namespace of the object, if it has one.
                      type: string
                    policies:
                      description: Names of the violated policies.
                      items:
                        type: string
                      type: array
                    reasons:
                      description: Reasons of the violations.
                      items:
                        type: string
                      type: array
                    remedy:
                      description: What the denial of the last request advised, unless that was too long to keep.
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    user:
                      description: Name of the user.
                      type: string
                  required:
                  - count
                  - first
                  - kind
                  - last
                  - name
                  - user
                  type: object
                type: array
              dropped:
                description: >-
                  Number of denied requests that are not in `denials`, because there were too
                  many.
                minimum: 0.0
                type: integer
              interventions:
                description: >-
                  The overrides that were created, the chaos objects that were asked to stop, and
                  the guards that were removed.
                items:
                  description: One override, stop or removal of a guard.
                  properties:
                    effect:
                      description: What the override admits, what stopped the chaos, or what is no longer guarded.
                      type: string
                    endedGuards:
                      description: The guards that it has ended.
                      items:
                        description: A guard that a request has ended for some databases.
                        properties:
                          area:
                            description: What it guarded against.
                            enum:
                            - Chaos
                            - Maintenance
                            - Data
                            type: string
                          databases:
                            description: The first of those databases, each as `NAMESPACE/NAME`.
                            items:
                              type: string
                            type: array
                        required:
                        - area
                        - databases
                        type: object
                      type: array
                    namespaces:
                      description: Namespaces that it concerns. Empty for all.
                      items:
                        type: string
                      type: array
                    object:
                      description: Kind and name of the override, the chaos object, or what held the guard.
                      type: string
                    reason:
                      description: The reason that was given.
                      type: string
                    time:
                      description: Time at which the request was admitted.
                      format: date-time
                      maxLength: 40
                      type: string
                    user:
                      description: Name of the user who sent it.
                      type: string
                  required:
                  - effect
                  - object
                  - reason
                  - time
                  - user
                  type: object
                type: array
              runs:
                description: At most 1,000 finished runs.
                items:
                  description: The main facts of a run, which outlive it.
                  properties:
                    approvedBy:
                      description: Name of the user who approved the run.
                      type: string
                    conclusive:
                      description: |-
                        True if the outcome says whether the target recovers. A run that was skipped, was stopped by
                        a user, or passed without a verified fault does not.
                      type: boolean
                    dataAgeSeconds:
                      description: Age of the data that a drill recovered, in seconds.
                      minimum: 0.0
                      type: integer
                    experiment:
                      description: Name of its SanctionedExperiment.
                      type: string
                    fault:
                      description: Action of the first fault, such as `PodKill`, or `Restore` for a restore drill.
                      type: string
                    name:
                      description: Name of the run.
                      type: string
                    namespace:
                      description: Namespace of the run.
                      type: string
                    outcome:
                      description: Outcome of a run.
                      enum:
                      - Passed
                      - Failed
                      - Aborted
                      - Inconclusive
                      - Skipped
                      - Error
                      type: string
                    primary:
                      description: True if the run targeted a pod that was known to be the primary.
                      type: boolean
                    reason:
                      description: Machine-readable reason for the outcome.
                      type: string
                    recoveryMilliseconds:
                      description: Upper bound of the recovery time, in milliseconds.
                      minimum: 0.0
                      type: integer
                    restoreSeconds:
                      description: Duration of a drill's restore, in seconds.
                      minimum: 0.0
                      type: integer
                    target:
                      description: The database or workload.
                      properties:
                        kind:
                          description: |-
                            Kind, such as `PerconaXtraDBCluster`, optionally with its API group:
                            `Cluster.postgresql.cnpg.io`.
                          maxLength: 253
                          minLength: 1
                          type: string
                        name:
                          description: Name of the resource.
                          maxLength: 253
                          minLength: 1
                          type: string
                        namespace:
                          description: Namespace of the resource. Defaults to the experiment's namespace.
                          maxLength: 63
                          minLength: 1
                          type: string
                        unit:
                          description: >-
                            Part of the resource, such as a replica set, if one resource represents several
                            databases.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - kind
                      - name
                      type: object
                    time:
                      description: Time at which the run was closed, or else created.
                      format: date-time
                      maxLength: 40
                      type: string
                  required:
                  - experiment
                  - name
                  - namespace
                  - time
                  type: object
                type: array
            type: object
        required:
        - spec
        title: HistoryPage
        type: object
    served: true
    storage: true
---
# Generated from the `spec` types in src; do not edit. Also printed by `firebreak crds`.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: notificationroutes.firebreak.dev
spec:
  group: firebreak.dev
  names:
    categories:
    - firebreak
    kind: NotificationRoute
    plural: notificationroutes
    singular: notificationroute
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.format
      name: Format
      type: string
    - jsonPath: .status.deliveredAt
      name: Delivered
      type: date
    - jsonPath: .status.error
      name: Error
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: Sends selected events to a Slack-compatible webhook, or as signed CloudEvents.
        properties:
          spec:
            description: Sends selected events to one receiver.
            properties:
              backupMaxAge:
                description: Deprecated alias of `maxBackupAge`.
                maxLength: 32
                pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                type: string
              ca:
                description: PEM bundle of the CAs to trust. Defaults to the public CAs.
                properties:
                  key:
                    description: The key.
                    maxLength: 253
                    minLength: 1
                    type: string
                  secret:
                    description: >-
                      Name of the Secret. Defaults to `firebreak-notifications`, which firebreak may
                      read.
                    maxLength: 253
                    minLength: 1
                    pattern: ^[a-z0-9][a-z0-9.-]*$
                    type: string
                required:
                - key
                type: object
              cluster:
                description: Name of this cluster, for receivers that serve several.
                maxLength: 63
                minLength: 1
                pattern: ^[A-Za-z0-9._-]+$
                type: string
              events:
                description: >-
                  Events to send. Defaults to all except `ExemptionCreated`, `StopReleased` and
                  `RiskFound`.
                items:
                  description: Type of a notification.
                  enum:
                  - RunFinished
                  - ApprovalNeeded
                  - Breach
                  - EmergencyStop
                  - ScheduleStopped
                  - BackupStale
                  - ExemptionExpiring
                  - Test
                  - ExemptionCreated
                  - StopReleased
                  - RiskFound
                  - DatabaseDeleted
                  - OverrideCreated
                  - GuardRemoved
                  type: string
                maxItems: 16
                type: array
              exemptionNotice:
                description: >-
                  Time before the end of an Exemption at which `ExemptionExpiring` is sent.
                  Defaults to `24h`.
                maxLength: 32
                pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                type: string
              format:
                description: "Format of the requests: `Slack` or `CloudEvents`."
                enum:
                - Slack
                - CloudEvents
                type: string
              maxBackupAge:
                description: |-
                  Age of a database's latest backup at which `BackupStale` is sent. Defaults to `26h`, or to two
                  hours more than the longest interval of a less frequent schedule.
                maxLength: 32
                pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                type: string
              namespaces:
                description: |-
                  Names of the namespaces whose events to send. Defaults to all. Events that are not limited to
                  some namespaces are always sent.
                items:
                  type: string
                maxItems: 1024
                type: array
              outcomes:
                description: Outcomes for which `RunFinished` is sent. Defaults to all.
                items:
                  description: Outcome of a run.
                  enum:
                  - Passed
                  - Failed
                  - Aborted
                  - Inconclusive
                  - Skipped
                  - Error
                  type: string
                maxItems: 16
                type: array
              signingKey:
                description: |-
                  Key with which CloudEvents are signed: at least 24 random bytes in base64, optionally after
                  `whsec_`.
                properties:
                  key:
                    description: The key.
                    maxLength: 253
                    minLength: 1
                    type: string
                  secret:
                    description: >-
                      Name of the Secret. Defaults to `firebreak-notifications`, which firebreak may
                      read.
                    maxLength: 253
                    minLength: 1
                    pattern: ^[a-z0-9][a-z0-9.-]*$
                    type: string
                required:
                - key
                type: object
              url:
                description: The receiver's URL.
                properties:
                  key:
                    description: The key.
                    maxLength: 253
                    minLength: 1
                    type: string
                  secret:
                    description: >-
                      Name of the Secret. Defaults to `firebreak-notifications`, which firebreak may
                      read.
                    maxLength: 253
                    minLength: 1
                    pattern: ^[a-z0-9][a-z0-9.-]*$
                    type: string
                required:
                - key
                type: object
            required:
            - format
            - url
            type: object
            x-kubernetes-validations:
            - message: signingKey must be set if and only if format is CloudEvents
              rule: has(self.signingKey) == (self.format == 'CloudEvents')
            - message: backupMaxAge is a deprecated alias of maxBackupAge; set only maxBackupAge
              rule: "!has(self.maxBackupAge) || !has(self.backupMaxAge)"
          status:
            description: State of the deliveries of a route, from which a new leader continues.
            properties:
              deliveredAt:
                description: Time of the last delivery.
                format: date-time
                maxLength: 40
                type: string
              dropped:
                description: Number of notifications that were rejected, or not delivered within a day.
                minimum: 0.0
                type: integer
              error:
                description: Error of the last attempt, if it failed.
                type: string
              failures:
                description: Number of consecutive failed attempts.
                minimum: 0.0
                type: integer
              pending:
                description: Notifications that are not delivered yet, oldest first. At most 100 are listed.
                items:
                  description: One event to deliver.
                  properties:
                    event:
                      description: Type of the event.
                      enum:
                      - RunFinished
                      - ApprovalNeeded
                      - Breach
                      - EmergencyStop
                      - ScheduleStopped
                      - BackupStale
                      - ExemptionExpiring
                      - Test
                      - ExemptionCreated
                      - StopReleased
                      - RiskFound
                      - DatabaseDeleted
                      - OverrideCreated
                      - GuardRemoved
                      type: string
                    id:
                      description: Identifier, which is the same for every attempt.
                      type: string
                    message:
                      description: Human-readable description.
                      type: string
                    namespaces:
                      description: Namespaces that the event concerns. Empty if it concerns all.
                      items:
                        type: string
                      type: array
                    outcome:
                      description: Outcome of a run.
                      enum:
                      - Passed
                      - Failed
                      - Aborted
                      - Inconclusive
                      - Skipped
                      - Error
                      type: string
                    run:
                      description: The run that the event is about. These are fields of a CloudEvent's `data`.
                      properties:
                        availabilityNotMeasured:
                          description: True if no probe watched the fault.
                          type: boolean
                        conclusive:
                          description: True if the outcome says whether the target recovers.
                          type: boolean
                        downtimeSeconds:
                          description: Total time in which clients were not served.
                          format: double
                          type: number
                        fault:
                          description: Action of the first fault, such as `PodKill`, or `Restore` for a restore drill.
                          type: string
                        reason:
                          description: Machine-readable reason for the outcome.
                          type: string
                        recovered:
                          description: Whether the target recovered, if that is known.
                          type: boolean
                        recoverySeconds:
                          description: Upper bound of the recovery time.
                          format: double
                          type: number
                        restoreSeconds:
                          description: Duration of a drill's restore.
                          minimum: 0.0
                          type: integer
                        target:
                          description: The database or workload.
                          properties:
                            kind:
                              description: |-
                                Kind, such as `PerconaXtraDBCluster`, optionally with its API group:
                                `Cluster.postgresql.cnpg.io`.
                              maxLength: 253
                              minLength: 1
                              type: string
                            name:
                              description: Name of the resource.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Namespace of the resource. Defaults to the experiment's namespace.
                              maxLength: 63
                              minLength: 1
                              type: string
                            unit:
                              description: >-
                                Part of the resource, such as a replica set, if one resource represents several
                                databases.
                              maxLength: 253
                              minLength: 1
                              type: string
                          required:
                          - kind
                          - name
                          type: object
                      type: object
                    subject:
                      description: Kind, namespace and name of the object that the event is about.
                      type: string
                    time:
                      description: Time at which the event happened or was noticed.
                      format: date-time
                      maxLength: 40
                      type: string
                  required:
                  - event
                  - id
                  - message
                  - subject
                  - time
                  type: object
                type: array
              queued:
                description: IDs of the current events that have been queued, so that none is sent again.
                items:
                  type: string
                type: array
              retryAt:
                description: Time before which nothing is sent, after a failure.
                format: date-time
                maxLength: 40
                type: string
              testError:
                description: Error of that test, if it failed.
                type: string
              tested:
                description: >-
                  The value of the annotation `firebreak.dev/test` for which a test was last
                  attempted.
                type: string
            type: object
        required:
        - spec
        title: NotificationRoute
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
# Generated from the `spec` types in src; do not edit. Also printed by `firebreak crds`.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: restoretests.firebreak.dev
spec:
  group: firebreak.dev
  names:
    categories:
    - firebreak
    kind: RestoreTest
    plural: restoretests
    singular: restoretest
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.database.name
      name: Database
      type: string
    - jsonPath: .spec.restoredAt
      name: Restored
      type: date
    - jsonPath: .spec.restoreSeconds
      name: Seconds
      type: integer
    - jsonPath: .spec.run
      name: Run
      type: string
    - jsonPath: .spec.failure.startedAt
      name: Failed
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: >-
          The last restore drill that passed for one database in this namespace, and
          later ones that failed; or the notice that it was deleted. Written only by firebreak.
        properties:
          spec:
            description: The last restore drill that passed for one database. Only firebreak writes it.
            properties:
              dataAgeSeconds:
                description: Age of the recovered data, in seconds.
                minimum: 0.0
                type: integer
              database:
                description: The database whose backup was restored.
                properties:
                  name:
                    description: Name of the database. Informational.
                    type: string
                  uid:
                    description: |-
                      UID of the operator's custom resource, or else of the workload. The test does not count for
                      a database that was recreated, and so has another UID.
                    type: string
                required:
                - name
                - uid
                type: object
              failedExperiments:
                description: The experiments whose last drill failed without finding damage.
                items:
                  description: The last drill of one experiment.
                  properties:
                    experiment:
                      description: Name of the SanctionedExperiment.
                      type: string
                    message:
                      description: What is wrong with the backup, or else the reason of the run.
                      type: string
                    run:
                      description: Name of the ExperimentRun, which may since have been deleted.
                      type: string
                    startedAt:
                      description: Time at which the restore started.
                      type: string
                  type: object
                type: array
              failure:
                description: >-
                  A drill that found the latest backup damaged or incomplete. Backups until then
                  do not count. A drill that passes removes it.
                properties:
                  message:
                    description: What is wrong with the backup, or else the reason of the run.
                    type: string
                  run:
                    description: Name of the ExperimentRun, which may since have been deleted.
                    type: string
                  startedAt:
                    description: Time at which the restore started.
                    type: string
                type: object
              otherFailure:
                description: >-
                  A drill that failed in another way, such as an assertion. A drill that passes
                  removes it.
                properties:
                  message:
                    description: What is wrong with the backup, or else the reason of the run.
                    type: string
                  run:
                    description: Name of the ExperimentRun, which may since have been deleted.
                    type: string
                  startedAt:
                    description: Time at which the restore started.
                    type: string
                type: object
              restoreSeconds:
                description: Duration of the restore, in seconds.
                minimum: 0.0
                type: integer
              restoredAt:
                description: Time at which the drill finished. A time in the future proves nothing.
                format: date-time
                maxLength: 40
                type: string
              run:
                description: Name of the ExperimentRun, which may since have been deleted.
                type: string
            required:
            - database
            type: object
        required:
        - spec
        title: RestoreTest
        type: object
    served: true
    storage: true
---
# Generated from the `spec` types in src; do not edit. Also printed by `firebreak crds`.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
    kustomize.toolkit.fluxcd.io/prune: disabled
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
    - jsonPath: .status.lastVerified
      name: Verified
      type: boolean
    - jsonPath: .status.conditions[?(@.type=='AvailabilityNotMeasured')].message
      name: Availability
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: "An experiment that may run unattended: its fault, target, schedule and safety checks."
        properties:
          spec:
            description: "An experiment that may run unattended: its fault, target, schedule and safety checks."
            properties:
              approval:
                description: |-
                  Whether a person must approve runs. `Once` requires the annotation `firebreak.dev/approved`
                  to equal the experiment's generation. `Required` requires `spec.approvedBy` on each run
                  before its starting deadline. Defaults to `Never`.
                enum:
                - Never
                - Once
                - Required
                type: string
              backup:
                description: Backup requirements before injection. Only for databases.
                properties:
                  before:
                    description: |-
                      Whether to take a backup before injection: `Never`, `IfStale` (if the latest is older than
                      `maxAge`) or `Always`. Defaults to `Never`.
                    enum:
                    - Never
                    - IfStale
                    - Always
                    type: string
                  maxAge:
                    description: |-
                      Maximum age of the latest backup. With `IfStale` an older backup causes a new one, and the
                      default is `24h`. With `Never` it causes the run to be skipped, and by default any age is
                      accepted.
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                    type: string
                type: object
              concurrency:
                description: |-
                  Behaviour when a tick is due while another run is open. `Forbid` skips the tick. `Replace`
                  aborts the open run and starts a new one once it has closed, if that is within the starting
                  deadline. Defaults to `Forbid`.
                enum:
                - Forbid
                - Replace
                type: string
              database:
                description: The database to target.
                properties:
                  kind:
                    description: |-
                      Kind, such as `PerconaXtraDBCluster`, optionally with its API group:
                      `Cluster.postgresql.cnpg.io`.
                    maxLength: 253
                    minLength: 1
                    type: string
                  name:
                    description: Name of the resource.
                    maxLength: 253
                    minLength: 1
                    type: string
                  namespace:
                    description: Namespace of the resource. Defaults to the experiment's namespace.
                    maxLength: 63
                    minLength: 1
                    type: string
                  unit:
                    description: >-
                      Part of the resource, such as a replica set, if one resource represents several
                      databases.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - kind
                - name
                type: object
              evidenceProbe:
                description: |-
                  Name of a probe in `safety.probes` that is expected to fail while the fault is in effect. Its failure
                  verifies the fault and aborts nothing. If it is an `exec` probe, it runs in the target.
                maxLength: 63
                minLength: 1
                type: string
              history:
                description: Number of closed runs to retain.
                properties:
                  failed:
                    description: |-
                      Number of runs with any other outcome to retain. Defaults to 10. Even with 0, such a run stays
                      until a later one has a result, because alerts need it.
                    minimum: 0.0
                    type: integer
                  passed:
                    description: Number of passed or skipped runs to retain. Defaults to 10.
                    minimum: 0.0
                    type: integer
                type: object
              hypothesis:
                description: A sentence that states the expected behaviour.
                maxLength: 1024
                minLength: 1
                type: string
              jitter:
                description: |-
                  Maximum random delay added to the start of a run. A given tick always gets the same delay.
                  Defaults to no delay.
                maxLength: 32
                pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                type: string
              load:
                description: |-
                  Additional writes of each `WriteThenRead` probe in `safety.probes`, from pre-flight until the run
                  ends. They make it likely that a failover which can lose writes does so.
                properties:
                  connections:
                    description: Number of connections that are held open.
                    maximum: 16.0
                    minimum: 1.0
                    type: integer
                  writesPerSecond:
                    description: Maximum rate of all these connections together.
                    maximum: 100.0
                    minimum: 1.0
                    type: integer
                required:
                - connections
                - writesPerSecond
                type: object
              minimumInterval:
                description: |-
                  Minimum time between two runs on the same database, measured from a run's tick, or from its
                  creation if it was started manually. Defaults to twice the recovery deadline, and at least
                  `10m`.
                maxLength: 32
                pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                type: string
              native:
                description: A fault that firebreak injects itself, without a chaos tool.
                properties:
                  drain:
                    description: Cordons the nodes of the pods, and optionally evicts the pods.
                    properties:
                      count:
                        description: Number of pods whose nodes are cordoned. Defaults to 1.
                        minimum: 0.0
                        pattern: ^([0-9]|[1-9][0-9]|100)%$
                        x-kubernetes-int-or-string: true
                      duration:
                        description: Time for which the nodes stay cordoned.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                      evict:
                        description: |-
                          Whether to also evict the pods of the database or workload from these nodes. Defaults to
                          false, which only prevents new pods from being scheduled there.
                        type: boolean
                    required:
                    - duration
                    type: object
                  partition:
                    description: |-
                      Isolates pods with a NetworkPolicy. Many network plugins leave established connections alone;
                      a run whose database goes on replicating is inconclusive.
                    properties:
                      count:
                        description: Number of pods. Defaults to 1.
                        minimum: 0.0
                        pattern: ^([0-9]|[1-9][0-9]|100)%$
                        x-kubernetes-int-or-string: true
                      direction:
                        description: "Traffic to block: `Ingress`, `Egress` or `Both`. Defaults to `Both`."
                        enum:
                        - Ingress
                        - Egress
                        - Both
                        type: string
                      duration:
                        description: Duration of the partition.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                    required:
                    - duration
                    type: object
                  podDelete:
                    description: Deletes or evicts pods.
                    properties:
                      count:
                        description: Number of pods. Defaults to 1.
                        minimum: 0.0
                        pattern: ^([0-9]|[1-9][0-9]|100)%$
                        x-kubernetes-int-or-string: true
                      grace:
                        description: >-
                          Termination grace period. Defaults to the pod's own. `0s` kills the pod
                          immediately.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                      how:
                        description: "`Delete` ignores PodDisruptionBudgets; `Evict` respects them. Defaults to `Delete`."
                        enum:
                        - Delete
                        - Evict
                        type: string
                    type: object
                  restore:
                    description: "Breaks nothing: restores a backup into a scratch instance and checks its data."
                    properties:
                      ago:
                        description: Restore to this long before the run. Excludes `pointInTime`.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                      assertions:
                        description: Queries that must return the expected values.
                        items:
                          description: >-
                            A query that returns one value. Without `equals`, `min` and `max`, the value
                            must be true or 1.
                          properties:
                            equals:
                              description: Expected value, as text.
                              maxLength: 256
                              type: string
                            max:
                              description: Highest accepted number.
                              format: double
                              type: number
                            min:
                              description: Lowest accepted number.
                              format: double
                              type: number
                            name:
                              description: Name of the assertion, unique within the drill.
                              maxLength: 63
                              minLength: 1
                              type: string
                            query:
                              description: The query.
                              maxLength: 4096
                              minLength: 1
                              type: string
                          required:
                          - name
                          - query
                          type: object
                        maxItems: 16
                        type: array
                      dataTimeQuery:
                        description: |-
                          Query that returns the time of the newest recovered data, as a timestamp or in seconds since
                          1970. A timestamp without a zone is in UTC.
                        maxLength: 4096
                        minLength: 1
                        type: string
                      job:
                        description: |-
                          Spec of a Job whose pod is the scratch instance. Only its `template` is used. Required
                          unless the database belongs to CloudNativePG, Crunchy Postgres or Percona XtraDB Cluster.
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      pointInTime:
                        description: >-
                          Time to restore to. By default, everything that was backed up and archived is
                          restored.
                        format: date-time
                        maxLength: 40
                        type: string
                      rpo:
                        description: "Recovery point objective: the run fails if the recovered data is older."
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                      rto:
                        description: "Recovery time objective: the run fails if the instance takes longer to come up."
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                      schedulingTimeout:
                        description: |-
                          Time for which a pod may be unschedulable, be refused, or fail to pull its image. Defaults
                          to `2m`.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                      sql:
                        description: |-
                          Login for the queries. `host` must be omitted. The other fields have the defaults of an SQL
                          probe.
                        properties:
                          caKey:
                            description: Key of the CA certificate. Defaults to `ca.crt`.
                            maxLength: 253
                            minLength: 1
                            type: string
                          caSecret:
                            description: |-
                              Name of a ConfigMap or Secret with the CA that signed the server's certificate. Defaults to
                              the CA in `credentialsSecret`, then to the operator's CA if the host is the operator's
                              Service, then to the public CAs.
                            maxLength: 253
                            minLength: 1
                            type: string
                          credentialsSecret:
                            description: |-
                              Name of a Secret in the experiment's namespace with the username and password. Defaults to
                              the one that the database's resource names, or else that its operator creates.
                            maxLength: 253
                            minLength: 1
                            type: string
                          database:
                            description: |-
                              Name of the database. Defaults to the one that the database's resource names, or else that
                              its operator creates.
                            maxLength: 63
                            minLength: 1
                            type: string
                          engine:
                            description: Wire protocol of a database.
                            enum:
                            - PostgreSQL
                            - MySQL
                            type: string
                          host:
                            description: Host of the database server. Defaults to the operator's Service for writes.
                            maxLength: 253
                            minLength: 1
                            type: string
                          memberHealth:
                            description: |-
                              Whether to log in to each member of the target to read its replication state. Defaults to
                              true.
                            type: boolean
                          memberPort:
                            description: |-
                              Port of the database server in the members' pods. Defaults to `port`, or to the engine's
                              standard port if `port` is that of a well-known pooler or proxy.
                            maximum: 65535.0
                            minimum: 1.0
                            type: integer
                          mode:
                            description: |-
                              `Read` selects a constant. `WriteThenRead` writes numbered rows to the table
                              `firebreak_probe` and reads them back, to detect lost, duplicated or late rows. Defaults to
                              `Read`.
                            enum:
                            - Read
                            - WriteThenRead
                            type: string
                          passwordKey:
                            description: Key of the password in `credentialsSecret`. Defaults to `password`.
                            maxLength: 253
                            minLength: 1
                            type: string
                          port:
                            description: Port of the database server. Defaults to the engine's standard port.
                            maximum: 65535.0
                            minimum: 1.0
                            type: integer
                          serverName:
                            description: >-
                              Name that the certificates of the server and of the members must have. Defaults
                              to `host`.
                            maxLength: 253
                            minLength: 1
                            type: string
                          tls:
                            description: |-
                              `Verify` encrypts and verifies the server's certificate, `Encrypt` encrypts without
                              verifying, and `Disable` turns TLS off. Defaults to `Verify`.
                            enum:
                            - Verify
                            - Encrypt
                            - Disable
                            type: string
                          username:
                            description: Name of the user, if `credentialsSecret` holds only a password.
                            maxLength: 128
                            minLength: 1
                            type: string
                          usernameKey:
                            description: Key of the username in `credentialsSecret`. Defaults to `username`.
                            maxLength: 253
                            minLength: 1
                            type: string
                        type: object
                      storageClass:
                        description: StorageClass of an operator's scratch volumes. Defaults to that of the database.
                        maxLength: 253
                        minLength: 1
                        type: string
                      timeout:
                        description: >-
                          Time allowed until the instance is up. Defaults to `1h`, or to twice `rto` if
                          that is longer.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                    type: object
                  scale:
                    description: Scales the workload down, then back up.
                    properties:
                      by:
                        description: Number of replicas to remove.
                        minimum: 0.0
                        pattern: ^([0-9]|[1-9][0-9]|100)%$
                        x-kubernetes-int-or-string: true
                      duration:
                        description: Time for which the workload stays scaled down.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                    required:
                    - by
                    - duration
                    type: object
                  stress:
                    description: Runs a Job that consumes CPU or memory on the nodes of the pods.
                    properties:
                      command:
                        description: Command to run in the container.
                        items:
                          type: string
                        maxItems: 64
                        minItems: 1
                        type: array
                      count:
                        description: Number of pods whose nodes are stressed. Defaults to 1.
                        minimum: 0.0
                        pattern: ^([0-9]|[1-9][0-9]|100)%$
                        x-kubernetes-int-or-string: true
                      duration:
                        description: Duration of the stress.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                      image:
                        description: Container image of the Job.
                        maxLength: 512
                        minLength: 1
                        type: string
                      limits:
                        additionalProperties:
                          type: string
                        description: |-
                          Resource limits of the container, such as `cpu: "2"`, `memory: 1Gi`. firebreak requires
                          both.
                        type: object
                    required:
                    - command
                    - duration
                    - image
                    - limits
                    type: object
                type: object
                x-kubernetes-validations:
                - message: >-
                    exactly one of podDelete, partition, stress, scale, drain and restore must be
                    set
                  rule: "[has(self.podDelete), has(self.partition), has(self.stress), has(self.scale), has(self.drain), has(self.restore)].filter(it, it).size() == 1"
              objectives:
                description: |-
                  Service that clients must get from injection until the run ends, as the `http`, `tcp` and `sql`
                  probes in `safety.probes` measure it. A run that misses an objective fails.
                properties:
                  maxDataLoss:
                    description: "Maximum time from the first lost write to the last: the RPO. By default, any lost write fails the run."
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                    type: string
                  maxDowntime:
                    description: Maximum total downtime.
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                    type: string
                  maxLatency:
                    description: Maximum 99th percentile of latency.
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                    type: string
                  minAvailability:
                    description: Minimum share of the time without downtime, as a percentage such as `99.9`.
                    format: double
                    maximum: 100.0
                    minimum: 0.0
                    type: number
                type: object
              preflight:
                description: Checks that must pass before the fault is injected.
                properties:
                  maxLag:
                    description: |-
                      Maximum replication lag. Defaults to `10s`, checked only if lag is reported. If set
                      explicitly, a run is skipped when lag is not reported. Lag is known if the experiment has an
                      `sql` probe, and for a MariaDB with replication.
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                    type: string
                  probes:
                    description: Probes that must succeed before injection.
                    items:
                      description: |-
                        A periodic check that succeeds or fails. Exactly one of `http`, `tcp`, `exec`, `sql`,
                        `prometheus` and `condition` must be set.
                      properties:
                        condition:
                          description: Checks a status condition of an object.
                          properties:
                            apiVersion:
                              description: API version of the object, including the group.
                              maxLength: 253
                              minLength: 1
                              type: string
                            kind:
                              description: Kind of the object.
                              maxLength: 63
                              minLength: 1
                              type: string
                            name:
                              description: Name of the object.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Namespace of the object. Defaults to the experiment's namespace.
                              maxLength: 63
                              minLength: 1
                              type: string
                            status:
                              description: Expected status of the condition. Defaults to `True`.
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
                          description: Runs a command in a pod.
                          properties:
                            command:
                              description: The command and its arguments. It is not run in a shell.
                              items:
                                type: string
                              maxItems: 64
                              minItems: 1
                              type: array
                            container:
                              description: >-
                                Container in which the command runs. Defaults to the one that `kubectl exec`
                                would use.
                              maxLength: 63
                              minLength: 1
                              type: string
                            member:
                              description: |-
                                Role of the member in which the command runs: `Replicas`, `Primary` or `Any`. The first
                                ready member by name with that role is used.
                              enum:
                              - Replicas
                              - Primary
                              - Any
                              type: string
                          required:
                          - command
                          type: object
                        http:
                          description: Sends an HTTP GET request.
                          properties:
                            authoritySecret:
                              description: Deprecated alias of `caSecret`.
                              maxLength: 253
                              minLength: 1
                              type: string
                            basicAuth:
                              description: Username and password to send in the `Authorization` header.
                              properties:
                                passwordKey:
                                  description: Key of the password. Defaults to `password`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                secret:
                                  description: Name of a Secret in the experiment's namespace.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                usernameKey:
                                  description: Key of the username. Defaults to `username`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                              required:
                              - secret
                              type: object
                            bearerToken:
                              description: Token to send in the `Authorization` header.
                              properties:
                                key:
                                  description: Key of the value. Defaults to `token`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                secret:
                                  description: Name of a Secret in the experiment's namespace.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                              required:
                              - secret
                              type: object
                            caKey:
                              description: Key of the CA certificate in `caSecret`. Defaults to `ca.crt`.
                              maxLength: 253
                              minLength: 1
                              type: string
                            caSecret:
                              description: |-
                                Name of a ConfigMap or Secret whose `ca.crt` is the CA that signed the server's certificate.
                                Defaults to the public CAs.
                              maxLength: 253
                              minLength: 1
                              type: string
                            contains:
                              description: Text that the response body must contain. By default the body is not checked.
                              maxLength: 1024
                              minLength: 1
                              type: string
                            headers:
                              description: Additional request headers.
                              items:
                                description: An HTTP request header. Exactly one of `value` and `valueFrom` must be set.
                                properties:
                                  name:
                                    description: Name of the header.
                                    maxLength: 128
                                    minLength: 1
                                    type: string
                                  value:
                                    description: Value of the header.
                                    maxLength: 4096
                                    type: string
                                  valueFrom:
                                    description: Secret that holds the value of the header.
                                    properties:
                                      key:
                                        description: Key of the value. Defaults to `token`.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                      secret:
                                        description: Name of a Secret in the experiment's namespace.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                    required:
                                    - secret
                                    type: object
                                required:
                                - name
                                type: object
                              maxItems: 16
                              type: array
                            status:
                              description: Expected status code. Defaults to any from 200 to 299.
                              maximum: 599.0
                              minimum: 100.0
                              type: integer
                            url:
                              description: URL to request, with scheme `http` or `https`.
                              maxLength: 2048
                              minLength: 1
                              type: string
                          required:
                          - url
                          type: object
                        interval:
                          description: Interval between attempts, at least `100ms`. Defaults to `5s`.
                          maxLength: 32
                          pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                          type: string
                        maxFailedPercent:
                          description: |-
                            Percentage of failed attempts above which the probe is breached while an experiment runs.
                            Defaults to 25, and to no limit for `prometheus`, which has its own bounds.
                          maximum: 100.0
                          minimum: 0.0
                          type: integer
                        name:
                          description: Name of the probe, unique within the experiment.
                          maxLength: 63
                          minLength: 1
                          type: string
                        over:
                          description: |-
                            Sliding window over which `maxFailedPercent` is evaluated, from `interval` to `1h`. Defaults
                            to `60s`.
                          maxLength: 32
                          pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                          type: string
                        prometheus:
                          description: Checks that the result of a PromQL query is within bounds.
                          properties:
                            basicAuth:
                              description: Username and password to send in the `Authorization` header.
                              properties:
                                passwordKey:
                                  description: Key of the password. Defaults to `password`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                secret:
                                  description: Name of a Secret in the experiment's namespace.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                usernameKey:
                                  description: Key of the username. Defaults to `username`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                              required:
                              - secret
                              type: object
                            bearerToken:
                              description: Token to send in the `Authorization` header.
                              properties:
                                key:
                                  description: Key of the value. Defaults to `token`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                secret:
                                  description: Name of a Secret in the experiment's namespace.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                              required:
                              - secret
                              type: object
                            caKey:
                              description: Key of the CA certificate in `caSecret`. Defaults to `ca.crt`.
                              maxLength: 253
                              minLength: 1
                              type: string
                            caSecret:
                              description: |-
                                Name of a ConfigMap or Secret with the CA that signed the server's certificate. Defaults to
                                the public CAs.
                              maxLength: 253
                              minLength: 1
                              type: string
                            for:
                              description: |-
                                Time for which the value must be out of bounds to count as a breach. Defaults to three
                                consecutive results. Missing results always count after three in a row.
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                              type: string
                            headers:
                              description: Additional request headers.
                              items:
                                description: An HTTP request header. Exactly one of `value` and `valueFrom` must be set.
                                properties:
                                  name:
                                    description: Name of the header.
                                    maxLength: 128
                                    minLength: 1
                                    type: string
                                  value:
                                    description: Value of the header.
                                    maxLength: 4096
                                    type: string
                                  valueFrom:
                                    description: Secret that holds the value of the header.
                                    properties:
                                      key:
                                        description: Key of the value. Defaults to `token`.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                      secret:
                                        description: Name of a Secret in the experiment's namespace.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                    required:
                                    - secret
                                    type: object
                                required:
                                - name
                                type: object
                              maxItems: 16
                              type: array
                            over:
                              description: "Upper bound: a value above this number is a breach."
                              format: double
                              type: number
                            query:
                              description: The PromQL query. Every value in the result is checked.
                              maxLength: 4096
                              minLength: 1
                              type: string
                            under:
                              description: "Lower bound: a value below this number is a breach."
                              format: double
                              type: number
                            url:
                              description: URL of the Prometheus server, with scheme `http` or `https`.
                              maxLength: 2048
                              minLength: 1
                              type: string
                          required:
                          - query
                          - url
                          type: object
                        sql:
                          description: Runs a SQL query, or writes a row and reads it back.
                          properties:
                            caKey:
                              description: Key of the CA certificate. Defaults to `ca.crt`.
                              maxLength: 253
                              minLength: 1
                              type: string
                            caSecret:
                              description: |-
                                Name of a ConfigMap or Secret with the CA that signed the server's certificate. Defaults to
                                the CA in `credentialsSecret`, then to the operator's CA if the host is the operator's
                                Service, then to the public CAs.
                              maxLength: 253
                              minLength: 1
                              type: string
                            credentialsSecret:
                              description: |-
                                Name of a Secret in the experiment's namespace with the username and password. Defaults to
                                the one that the database's resource names, or else that its operator creates.
                              maxLength: 253
                              minLength: 1
                              type: string
                            database:
                              description: |-
                                Name of the database. Defaults to the one that the database's resource names, or else that
                                its operator creates.
                              maxLength: 63
                              minLength: 1
                              type: string
                            engine:
                              description: Wire protocol of a database.
                              enum:
                              - PostgreSQL
                              - MySQL
                              type: string
                            host:
                              description: Host of the database server. Defaults to the operator's Service for writes.
                              maxLength: 253
                              minLength: 1
                              type: string
                            memberHealth:
                              description: |-
                                Whether to log in to each member of the target to read its replication state. Defaults to
                                true.
                              type: boolean
                            memberPort:
                              description: |-
                                Port of the database server in the members' pods. Defaults to `port`, or to the engine's
                                standard port if `port` is that of a well-known pooler or proxy.
                              maximum: 65535.0
                              minimum: 1.0
                              type: integer
                            mode:
                              description: |-
                                `Read` selects a constant. `WriteThenRead` writes numbered rows to the table
                                `firebreak_probe` and reads them back, to detect lost, duplicated or late rows. Defaults to
                                `Read`.
                              enum:
                              - Read
                              - WriteThenRead
                              type: string
                            passwordKey:
                              description: Key of the password in `credentialsSecret`. Defaults to `password`.
                              maxLength: 253
                              minLength: 1
                              type: string
                            port:
                              description: Port of the database server. Defaults to the engine's standard port.
                              maximum: 65535.0
                              minimum: 1.0
                              type: integer
                            serverName:
                              description: >-
                                Name that the certificates of the server and of the members must have. Defaults
                                to `host`.
                              maxLength: 253
                              minLength: 1
                              type: string
                            tls:
                              description: |-
                                `Verify` encrypts and verifies the server's certificate, `Encrypt` encrypts without
                                verifying, and `Disable` turns TLS off. Defaults to `Verify`.
                              enum:
                              - Verify
                              - Encrypt
                              - Disable
                              type: string
                            username:
                              description: Name of the user, if `credentialsSecret` holds only a password.
                              maxLength: 128
                              minLength: 1
                              type: string
                            usernameKey:
                              description: Key of the username in `credentialsSecret`. Defaults to `username`.
                              maxLength: 253
                              minLength: 1
                              type: string
                          type: object
                        tcp:
                          description: Opens a TCP connection.
                          properties:
                            host:
                              description: Host to connect to.
                              maxLength: 253
                              minLength: 1
                              type: string
                            port:
                              description: Port to connect to.
                              maximum: 65535.0
                              minimum: 1.0
                              type: integer
                          required:
                          - host
                          - port
                          type: object
                        timeout:
                          description: |-
                            Timeout of one attempt, at most `interval`. Defaults to `2s`, or to `interval` if that is
                            shorter.
                          maxLength: 32
                          pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                          type: string
                      required:
                      - name
                      type: object
                      x-kubernetes-validations:
                      - message: exactly one of http, tcp, exec, sql, prometheus and condition must be set
                        rule: "[has(self.http), has(self.tcp), has(self.exec), has(self.sql), has(self.prometheus), has(self.condition)].filter(it, it).size() == 1"
                    maxItems: 16
                    type: array
                  stableFor:
                    description: >-
                      Time for which the database must be observed as continuously healthy. Defaults
                      to `45s`.
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                    type: string
                type: object
              recovery:
                description: Criteria and deadline for recovery.
                properties:
                  deadline:
                    description: >-
                      Time allowed for recovery, measured from the point set by `from`. Defaults to
                      `120s`.
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                    type: string
                  from:
                    description: |-
                      Point from which recovery is measured: the confirmed `Injection`, or the confirmed end of
                      the fault (`Revert`). Defaults to `Injection` for instantaneous faults such as pod kills,
                      and to `Revert` for faults with a duration.
                    enum:
                    - Injection
                    - Revert
                    type: string
                  poll:
                    description: |-
                      Interval between recovery checks. Defaults to `15s`, or to half the deadline if that is
                      shorter.
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                    type: string
                  probes:
                    description: Probes that must succeed, in addition to the health checks of the database.
                    items:
                      description: |-
                        A periodic check that succeeds or fails. Exactly one of `http`, `tcp`, `exec`, `sql`,
                        `prometheus` and `condition` must be set.
                      properties:
                        condition:
                          description: Checks a status condition of an object.
                          properties:
                            apiVersion:
                              description: API version of the object, including the group.
                              maxLength: 253
                              minLength: 1
                              type: string
                            kind:
                              description: Kind of the object.
                              maxLength: 63
                              minLength: 1
                              type: string
                            name:
                              description: Name of the object.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Namespace of the object. Defaults to the experiment's namespace.
                              maxLength: 63
                              minLength: 1
                              type: string
                            status:
                              description: Expected status of the condition. Defaults to `True`.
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
                          description: Runs a command in a pod.
                          properties:
                            command:
                              description: The command and its arguments. It is not run in a shell.
                              items:
                                type: string
                              maxItems: 64
                              minItems: 1
                              type: array
                            container:
                              description: >-
                                Container in which the command runs. Defaults to the one that `kubectl exec`
                                would use.
                              maxLength: 63
                              minLength: 1
                              type: string
                            member:
                              description: |-
                                Role of the member in which the command runs: `Replicas`, `Primary` or `Any`. The first
                                ready member by name with that role is used.
                              enum:
                              - Replicas
                              - Primary
                              - Any
                              type: string
                          required:
                          - command
                          type: object
                        http:
                          description: Sends an HTTP GET request.
                          properties:
                            authoritySecret:
                              description: Deprecated alias of `caSecret`.
                              maxLength: 253
                              minLength: 1
                              type: string
                            basicAuth:
                              description: Username and password to send in the `Authorization` header.
                              properties:
                                passwordKey:
                                  description: Key of the password. Defaults to `password`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                secret:
                                  description: Name of a Secret in the experiment's namespace.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                usernameKey:
                                  description: Key of the username. Defaults to `username`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                              required:
                              - secret
                              type: object
                            bearerToken:
                              description: Token to send in the `Authorization` header.
                              properties:
                                key:
                                  description: Key of the value. Defaults to `token`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                secret:
                                  description: Name of a Secret in the experiment's namespace.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                              required:
                              - secret
                              type: object
                            caKey:
                              description: Key of the CA certificate in `caSecret`. Defaults to `ca.crt`.
                              maxLength: 253
                              minLength: 1
                              type: string
                            caSecret:
                              description: |-
                                Name of a ConfigMap or Secret whose `ca.crt` is the CA that signed the server's certificate.
                                Defaults to the public CAs.
                              maxLength: 253
                              minLength: 1
                              type: string
                            contains:
                              description: Text that the response body must contain. By default the body is not checked.
                              maxLength: 1024
                              minLength: 1
                              type: string
                            headers:
                              description: Additional request headers.
                              items:
                                description: An HTTP request header. Exactly one of `value` and `valueFrom` must be set.
                                properties:
                                  name:
                                    description: Name of the header.
                                    maxLength: 128
                                    minLength: 1
                                    type: string
                                  value:
                                    description: Value of the header.
                                    maxLength: 4096
                                    type: string
                                  valueFrom:
                                    description: Secret that holds the value of the header.
                                    properties:
                                      key:
                                        description: Key of the value. Defaults to `token`.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                      secret:
                                        description: Name of a Secret in the experiment's namespace.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                    required:
                                    - secret
                                    type: object
                                required:
                                - name
                                type: object
                              maxItems: 16
                              type: array
                            status:
                              description: Expected status code. Defaults to any from 200 to 299.
                              maximum: 599.0
                              minimum: 100.0
                              type: integer
                            url:
                              description: URL to request, with scheme `http` or `https`.
                              maxLength: 2048
                              minLength: 1
                              type: string
                          required:
                          - url
                          type: object
                        interval:
                          description: Interval between attempts, at least `100ms`. Defaults to `5s`.
                          maxLength: 32
                          pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                          type: string
                        maxFailedPercent:
                          description: |-
                            Percentage of failed attempts above which the probe is breached while an experiment runs.
                            Defaults to 25, and to no limit for `prometheus`, which has its own bounds.
                          maximum: 100.0
                          minimum: 0.0
                          type: integer
                        name:
                          description: Name of the probe, unique within the experiment.
                          maxLength: 63
                          minLength: 1
                          type: string
                        over:
                          description: |-
                            Sliding window over which `maxFailedPercent` is evaluated, from `interval` to `1h`. Defaults
                            to `60s`.
                          maxLength: 32
                          pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                          type: string
                        prometheus:
                          description: Checks that the result of a PromQL query is within bounds.
                          properties:
                            basicAuth:
                              description: Username and password to send in the `Authorization` header.
                              properties:
                                passwordKey:
                                  description: Key of the password. Defaults to `password`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                secret:
                                  description: Name of a Secret in the experiment's namespace.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                usernameKey:
                                  description: Key of the username. Defaults to `username`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                              required:
                              - secret
                              type: object
                            bearerToken:
                              description: Token to send in the `Authorization` header.
                              properties:
                                key:
                                  description: Key of the value. Defaults to `token`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                secret:
                                  description: Name of a Secret in the experiment's namespace.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                              required:
                              - secret
                              type: object
                            caKey:
                              description: Key of the CA certificate in `caSecret`. Defaults to `ca.crt`.
                              maxLength: 253
                              minLength: 1
                              type: string
                            caSecret:
                              description: |-
                                Name of a ConfigMap or Secret with the CA that signed the server's certificate. Defaults to
                                the public CAs.
                              maxLength: 253
                              minLength: 1
                              type: string
                            for:
                              description: |-
                                Time for which the value must be out of bounds to count as a breach. Defaults to three
                                consecutive results. Missing results always count after three in a row.
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                              type: string
                            headers:
                              description: Additional request headers.
                              items:
                                description: An HTTP request header. Exactly one of `value` and `valueFrom` must be set.
                                properties:
                                  name:
                                    description: Name of the header.
                                    maxLength: 128
                                    minLength: 1
                                    type: string
                                  value:
                                    description: Value of the header.
                                    maxLength: 4096
                                    type: string
                                  valueFrom:
                                    description: Secret that holds the value of the header.
                                    properties:
                                      key:
                                        description: Key of the value. Defaults to `token`.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                      secret:
                                        description: Name of a Secret in the experiment's namespace.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                    required:
                                    - secret
                                    type: object
                                required:
                                - name
                                type: object
                              maxItems: 16
                              type: array
                            over:
                              description: "Upper bound: a value above this number is a breach."
                              format: double
                              type: number
                            query:
                              description: The PromQL query. Every value in the result is checked.
                              maxLength: 4096
                              minLength: 1
                              type: string
                            under:
                              description: "Lower bound: a value below this number is a breach."
                              format: double
                              type: number
                            url:
                              description: URL of the Prometheus server, with scheme `http` or `https`.
                              maxLength: 2048
                              minLength: 1
                              type: string
                          required:
                          - query
                          - url
                          type: object
                        sql:
                          description: Runs a SQL query, or writes a row and reads it back.
                          properties:
                            caKey:
                              description: Key of the CA certificate. Defaults to `ca.crt`.
                              maxLength: 253
                              minLength: 1
                              type: string
                            caSecret:
                              description: |-
                                Name of a ConfigMap or Secret with the CA that signed the server's certificate. Defaults to
                                the CA in `credentialsSecret`, then to the operator's CA if the host is the operator's
                                Service, then to the public CAs.
                              maxLength: 253
                              minLength: 1
                              type: string
                            credentialsSecret:
                              description: |-
                                Name of a Secret in the experiment's namespace with the username and password. Defaults to
                                the one that the database's resource names, or else that its operator creates.
                              maxLength: 253
                              minLength: 1
                              type: string
                            database:
                              description: |-
                                Name of the database. Defaults to the one that the database's resource names, or else that
                                its operator creates.
                              maxLength: 63
                              minLength: 1
                              type: string
                            engine:
                              description: Wire protocol of a database.
                              enum:
                              - PostgreSQL
                              - MySQL
                              type: string
                            host:
                              description: Host of the database server. Defaults to the operator's Service for writes.
                              maxLength: 253
                              minLength: 1
                              type: string
                            memberHealth:
                              description: |-
                                Whether to log in to each member of the target to read its replication state. Defaults to
                                true.
                              type: boolean
                            memberPort:
                              description: |-
                                Port of the database server in the members' pods. Defaults to `port`, or to the engine's
                                standard port if `port` is that of a well-known pooler or proxy.
                              maximum: 65535.0
                              minimum: 1.0
                              type: integer
                            mode:
                              description: |-
                                `Read` selects a constant. `WriteThenRead` writes numbered rows to the table
                                `firebreak_probe` and reads them back, to detect lost, duplicated or late rows. Defaults to
                                `Read`.
                              enum:
                              - Read
                              - WriteThenRead
                              type: string
                            passwordKey:
                              description: Key of the password in `credentialsSecret`. Defaults to `password`.
                              maxLength: 253
                              minLength: 1
                              type: string
                            port:
                              description: Port of the database server. Defaults to the engine's standard port.
                              maximum: 65535.0
                              minimum: 1.0
                              type: integer
                            serverName:
                              description: >-
                                Name that the certificates of the server and of the members must have. Defaults
                                to `host`.
                              maxLength: 253
                              minLength: 1
                              type: string
                            tls:
                              description: |-
                                `Verify` encrypts and verifies the server's certificate, `Encrypt` encrypts without
                                verifying, and `Disable` turns TLS off. Defaults to `Verify`.
                              enum:
                              - Verify
                              - Encrypt
                              - Disable
                              type: string
                            username:
                              description: Name of the user, if `credentialsSecret` holds only a password.
                              maxLength: 128
                              minLength: 1
                              type: string
                            usernameKey:
                              description: Key of the username in `credentialsSecret`. Defaults to `username`.
                              maxLength: 253
                              minLength: 1
                              type: string
                          type: object
                        tcp:
                          description: Opens a TCP connection.
                          properties:
                            host:
                              description: Host to connect to.
                              maxLength: 253
                              minLength: 1
                              type: string
                            port:
                              description: Port to connect to.
                              maximum: 65535.0
                              minimum: 1.0
                              type: integer
                          required:
                          - host
                          - port
                          type: object
                        timeout:
                          description: |-
                            Timeout of one attempt, at most `interval`. Defaults to `2s`, or to `interval` if that is
                            shorter.
                          maxLength: 32
                          pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                          type: string
                      required:
                      - name
                      type: object
                      x-kubernetes-validations:
                      - message: exactly one of http, tcp, exec, sql, prometheus and condition must be set
                        rule: "[has(self.http), has(self.tcp), has(self.exec), has(self.sql), has(self.prometheus), has(self.condition)].filter(it, it).size() == 1"
                    maxItems: 16
                    type: array
                  stableFor:
                    description: Time for which all checks must pass to count as recovered. Defaults to `30s`.
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                    type: string
                type: object
              safety:
                description: |-
                  Conditions that must hold from injection until recovery. A breach aborts the fault, or fails
                  the run if the fault is over.
                properties:
                  circuitBreakers:
                    description: Metrics that must stay within their bounds.
                    items:
                      description: "A circuit breaker: a metric that must stay within its bounds while an experiment runs."
                      properties:
                        name:
                          description: Name of the circuit breaker, unique within the experiment.
                          maxLength: 63
                          minLength: 1
                          type: string
                        prometheus:
                          description: The PromQL query and its bounds.
                          properties:
                            basicAuth:
                              description: Username and password to send in the `Authorization` header.
                              properties:
                                passwordKey:
                                  description: Key of the password. Defaults to `password`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                secret:
                                  description: Name of a Secret in the experiment's namespace.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                usernameKey:
                                  description: Key of the username. Defaults to `username`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                              required:
                              - secret
                              type: object
                            bearerToken:
                              description: Token to send in the `Authorization` header.
                              properties:
                                key:
                                  description: Key of the value. Defaults to `token`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                secret:
                                  description: Name of a Secret in the experiment's namespace.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                              required:
                              - secret
                              type: object
                            caKey:
                              description: Key of the CA certificate in `caSecret`. Defaults to `ca.crt`.
                              maxLength: 253
                              minLength: 1
                              type: string
                            caSecret:
                              description: |-
                                Name of a ConfigMap or Secret with the CA that signed the server's certificate. Defaults to
                                the public CAs.
                              maxLength: 253
                              minLength: 1
                              type: string
                            for:
                              description: |-
                                Time for which the value must be out of bounds to count as a breach. Defaults to three
                                consecutive results. Missing results always count after three in a row.
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                              type: string
                            headers:
                              description: Additional request headers.
                              items:
                                description: An HTTP request header. Exactly one of `value` and `valueFrom` must be set.
                                properties:
                                  name:
                                    description: Name of the header.
                                    maxLength: 128
                                    minLength: 1
                                    type: string
                                  value:
                                    description: Value of the header.
                                    maxLength: 4096
                                    type: string
                                  valueFrom:
                                    description: Secret that holds the value of the header.
                                    properties:
                                      key:
                                        description: Key of the value. Defaults to `token`.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                      secret:
                                        description: Name of a Secret in the experiment's namespace.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                    required:
                                    - secret
                                    type: object
                                required:
                                - name
                                type: object
                              maxItems: 16
                              type: array
                            over:
                              description: "Upper bound: a value above this number is a breach."
                              format: double
                              type: number
                            query:
                              description: The PromQL query. Every value in the result is checked.
                              maxLength: 4096
                              minLength: 1
                              type: string
                            under:
                              description: "Lower bound: a value below this number is a breach."
                              format: double
                              type: number
                            url:
                              description: URL of the Prometheus server, with scheme `http` or `https`.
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
                    description: |-
                      Maximum time without a writable member, or in which a `WriteThenRead` probe cannot write,
                      from injection until recovery. Defaults to `60s`, or to `objectives.maxDowntime` if that is
                      longer.
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                    type: string
                  minHealthy:
                    description: |-
                      Minimum number of healthy members, not counting those that are hit. Defaults to the quorum
                      of a database, and to 1 for a workload.
                    minimum: 0.0
                    pattern: ^([0-9]|[1-9][0-9]|100)%$
                    x-kubernetes-int-or-string: true
                  probes:
                    description: Probes that must succeed from injection until recovery.
                    items:
                      description: |-
                        A periodic check that succeeds or fails. Exactly one of `http`, `tcp`, `exec`, `sql`,
                        `prometheus` and `condition` must be set.
                      properties:
                        condition:
                          description: Checks a status condition of an object.
                          properties:
                            apiVersion:
                              description: API version of the object, including the group.
                              maxLength: 253
                              minLength: 1
                              type: string
                            kind:
                              description: Kind of the object.
                              maxLength: 63
                              minLength: 1
                              type: string
                            name:
                              description: Name of the object.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Namespace of the object. Defaults to the experiment's namespace.
                              maxLength: 63
                              minLength: 1
                              type: string
                            status:
                              description: Expected status of the condition. Defaults to `True`.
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
                          description: Runs a command in a pod.
                          properties:
                            command:
                              description: The command and its arguments. It is not run in a shell.
                              items:
                                type: string
                              maxItems: 64
                              minItems: 1
                              type: array
                            container:
                              description: >-
                                Container in which the command runs. Defaults to the one that `kubectl exec`
                                would use.
                              maxLength: 63
                              minLength: 1
                              type: string
                            member:
                              description: |-
                                Role of the member in which the command runs: `Replicas`, `Primary` or `Any`. The first
                                ready member by name with that role is used.
                              enum:
                              - Replicas
                              - Primary
                              - Any
                              type: string
                          required:
                          - command
                          type: object
                        http:
                          description: Sends an HTTP GET request.
                          properties:
                            authoritySecret:
                              description: Deprecated alias of `caSecret`.
                              maxLength: 253
                              minLength: 1
                              type: string
                            basicAuth:
                              description: Username and password to send in the `Authorization` header.
                              properties:
                                passwordKey:
                                  description: Key of the password. Defaults to `password`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                secret:
                                  description: Name of a Secret in the experiment's namespace.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                usernameKey:
                                  description: Key of the username. Defaults to `username`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                              required:
                              - secret
                              type: object
                            bearerToken:
                              description: Token to send in the `Authorization` header.
                              properties:
                                key:
                                  description: Key of the value. Defaults to `token`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                secret:
                                  description: Name of a Secret in the experiment's namespace.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                              required:
                              - secret
                              type: object
                            caKey:
                              description: Key of the CA certificate in `caSecret`. Defaults to `ca.crt`.
                              maxLength: 253
                              minLength: 1
                              type: string
                            caSecret:
                              description: |-
                                Name of a ConfigMap or Secret whose `ca.crt` is the CA that signed the server's certificate.
                                Defaults to the public CAs.
                              maxLength: 253
                              minLength: 1
                              type: string
                            contains:
                              description: Text that the response body must contain. By default the body is not checked.
                              maxLength: 1024
                              minLength: 1
                              type: string
                            headers:
                              description: Additional request headers.
                              items:
                                description: An HTTP request header. Exactly one of `value` and `valueFrom` must be set.
                                properties:
                                  name:
                                    description: Name of the header.
                                    maxLength: 128
                                    minLength: 1
                                    type: string
                                  value:
                                    description: Value of the header.
                                    maxLength: 4096
                                    type: string
                                  valueFrom:
                                    description: Secret that holds the value of the header.
                                    properties:
                                      key:
                                        description: Key of the value. Defaults to `token`.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                      secret:
                                        description: Name of a Secret in the experiment's namespace.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                    required:
                                    - secret
                                    type: object
                                required:
                                - name
                                type: object
                              maxItems: 16
                              type: array
                            status:
                              description: Expected status code. Defaults to any from 200 to 299.
                              maximum: 599.0
                              minimum: 100.0
                              type: integer
                            url:
                              description: URL to request, with scheme `http` or `https`.
                              maxLength: 2048
                              minLength: 1
                              type: string
                          required:
                          - url
                          type: object
                        interval:
                          description: Interval between attempts, at least `100ms`. Defaults to `5s`.
                          maxLength: 32
                          pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                          type: string
                        maxFailedPercent:
                          description: |-
                            Percentage of failed attempts above which the probe is breached while an experiment runs.
                            Defaults to 25, and to no limit for `prometheus`, which has its own bounds.
                          maximum: 100.0
                          minimum: 0.0
                          type: integer
                        name:
                          description: Name of the probe, unique within the experiment.
                          maxLength: 63
                          minLength: 1
                          type: string
                        over:
                          description: |-
                            Sliding window over which `maxFailedPercent` is evaluated, from `interval` to `1h`. Defaults
                            to `60s`.
                          maxLength: 32
                          pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                          type: string
                        prometheus:
                          description: Checks that the result of a PromQL query is within bounds.
                          properties:
                            basicAuth:
                              description: Username and password to send in the `Authorization` header.
                              properties:
                                passwordKey:
                                  description: Key of the password. Defaults to `password`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                secret:
                                  description: Name of a Secret in the experiment's namespace.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                usernameKey:
                                  description: Key of the username. Defaults to `username`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                              required:
                              - secret
                              type: object
                            bearerToken:
                              description: Token to send in the `Authorization` header.
                              properties:
                                key:
                                  description: Key of the value. Defaults to `token`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                secret:
                                  description: Name of a Secret in the experiment's namespace.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                              required:
                              - secret
                              type: object
                            caKey:
                              description: Key of the CA certificate in `caSecret`. Defaults to `ca.crt`.
                              maxLength: 253
                              minLength: 1
                              type: string
                            caSecret:
                              description: |-
                                Name of a ConfigMap or Secret with the CA that signed the server's certificate. Defaults to
                                the public CAs.
                              maxLength: 253
                              minLength: 1
                              type: string
                            for:
                              description: |-
                                Time for which the value must be out of bounds to count as a breach. Defaults to three
                                consecutive results. Missing results always count after three in a row.
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                              type: string
                            headers:
                              description: Additional request headers.
                              items:
                                description: An HTTP request header. Exactly one of `value` and `valueFrom` must be set.
                                properties:
                                  name:
                                    description: Name of the header.
                                    maxLength: 128
                                    minLength: 1
                                    type: string
                                  value:
                                    description: Value of the header.
                                    maxLength: 4096
                                    type: string
                                  valueFrom:
                                    description: Secret that holds the value of the header.
                                    properties:
                                      key:
                                        description: Key of the value. Defaults to `token`.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                      secret:
                                        description: Name of a Secret in the experiment's namespace.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                    required:
                                    - secret
                                    type: object
                                required:
                                - name
                                type: object
                              maxItems: 16
                              type: array
                            over:
                              description: "Upper bound: a value above this number is a breach."
                              format: double
                              type: number
                            query:
                              description: The PromQL query. Every value in the result is checked.
                              maxLength: 4096
                              minLength: 1
                              type: string
                            under:
                              description: "Lower bound: a value below this number is a breach."
                              format: double
                              type: number
                            url:
                              description: URL of the Prometheus server, with scheme `http` or `https`.
                              maxLength: 2048
                              minLength: 1
                              type: string
                          required:
                          - query
                          - url
                          type: object
                        sql:
                          description: Runs a SQL query, or writes a row and reads it back.
                          properties:
                            caKey:
                              description: Key of the CA certificate. Defaults to `ca.crt`.
                              maxLength: 253
                              minLength: 1
                              type: string
                            caSecret:
                              description: |-
                                Name of a ConfigMap or Secret with the CA that signed the server's certificate. Defaults to
                                the CA in `credentialsSecret`, then to the operator's CA if the host is the operator's
                                Service, then to the public CAs.
                              maxLength: 253
                              minLength: 1
                              type: string
                            credentialsSecret:
                              description: |-
                                Name of a Secret in the experiment's namespace with the username and password. Defaults to
                                the one that the database's resource names, or else that its operator creates.
                              maxLength: 253
                              minLength: 1
                              type: string
                            database:
                              description: |-
                                Name of the database. Defaults to the one that the database's resource names, or else that
                                its operator creates.
                              maxLength: 63
                              minLength: 1
                              type: string
                            engine:
                              description: Wire protocol of a database.
                              enum:
                              - PostgreSQL
                              - MySQL
                              type: string
                            host:
                              description: Host of the database server. Defaults to the operator's Service for writes.
                              maxLength: 253
                              minLength: 1
                              type: string
                            memberHealth:
                              description: |-
                                Whether to log in to each member of the target to read its replication state. Defaults to
                                true.
                              type: boolean
                            memberPort:
                              description: |-
                                Port of the database server in the members' pods. Defaults to `port`, or to the engine's
                                standard port if `port` is that of a well-known pooler or proxy.
                              maximum: 65535.0
                              minimum: 1.0
                              type: integer
                            mode:
                              description: |-
                                `Read` selects a constant. `WriteThenRead` writes numbered rows to the table
                                `firebreak_probe` and reads them back, to detect lost, duplicated or late rows. Defaults to
                                `Read`.
                              enum:
                              - Read
                              - WriteThenRead
                              type: string
                            passwordKey:
                              description: Key of the password in `credentialsSecret`. Defaults to `password`.
                              maxLength: 253
                              minLength: 1
                              type: string
                            port:
                              description: Port of the database server. Defaults to the engine's standard port.
                              maximum: 65535.0
                              minimum: 1.0
                              type: integer
                            serverName:
                              description: >-
                                Name that the certificates of the server and of the members must have. Defaults
                                to `host`.
                              maxLength: 253
                              minLength: 1
                              type: string
                            tls:
                              description: |-
                                `Verify` encrypts and verifies the server's certificate, `Encrypt` encrypts without
                                verifying, and `Disable` turns TLS off. Defaults to `Verify`.
                              enum:
                              - Verify
                              - Encrypt
                              - Disable
                              type: string
                            username:
                              description: Name of the user, if `credentialsSecret` holds only a password.
                              maxLength: 128
                              minLength: 1
                              type: string
                            usernameKey:
                              description: Key of the username in `credentialsSecret`. Defaults to `username`.
                              maxLength: 253
                              minLength: 1
                              type: string
                          type: object
                        tcp:
                          description: Opens a TCP connection.
                          properties:
                            host:
                              description: Host to connect to.
                              maxLength: 253
                              minLength: 1
                              type: string
                            port:
                              description: Port to connect to.
                              maximum: 65535.0
                              minimum: 1.0
                              type: integer
                          required:
                          - host
                          - port
                          type: object
                        timeout:
                          description: |-
                            Timeout of one attempt, at most `interval`. Defaults to `2s`, or to `interval` if that is
                            shorter.
                          maxLength: 32
                          pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                          type: string
                      required:
                      - name
                      type: object
                      x-kubernetes-validations:
                      - message: exactly one of http, tcp, exec, sql, prometheus and condition must be set
                        rule: "[has(self.http), has(self.tcp), has(self.exec), has(self.sql), has(self.prometheus), has(self.condition)].filter(it, it).size() == 1"
                    maxItems: 16
                    type: array
                type: object
              schedules:
                description: Schedules that start runs. Without any, the experiment runs only on request.
                items:
                  description: A schedule on which an experiment runs.
                  properties:
                    schedule:
                      description: >-
                        Five cron fields such as `0 10 * * 2`, a name such as `@weekly`, or `@every
                        24h`.
                      maxLength: 256
                      minLength: 1
                      type: string
                    timeZone:
                      description: IANA time zone. Defaults to `UTC`.
                      maxLength: 64
                      minLength: 1
                      type: string
                  required:
                  - schedule
                  type: object
                maxItems: 16
                type: array
              startingDeadline:
                description: Maximum delay before a run starts, at least `10s`. Defaults to `5m`.
                maxLength: 32
                pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                type: string
              stopAfterFailures:
                description: |-
                  Number of consecutive failed runs after which ticks start no more runs until the spec is
                  changed, or until `firebreak resume NAME`. Runs that inject nothing do not count.
                  Defaults to 1; 0 means no limit.
                minimum: 0.0
                type: integer
              suspend:
                description: If true, ticks do not start runs.
                type: boolean
              targets:
                description: "Role of the members that may be hit: `Replicas`, `Primary` or `Any`. Defaults to `Replicas`."
                enum:
                - Replicas
                - Primary
                - Any
                type: string
              template:
                description: |-
                  Chaos object of a chaos tool, with `apiVersion`, `kind` and `spec`. Each run replaces its
                  selector with the pods that the run is pinned to. A Job with `activeDeadlineSeconds` is run as
                  it is.
                type: object
                x-kubernetes-preserve-unknown-fields: true
              workload:
                description: The workload to target, if the target is not a database.
                properties:
                  kind:
                    description: |-
                      Kind, such as `PerconaXtraDBCluster`, optionally with its API group:
                      `Cluster.postgresql.cnpg.io`.
                    maxLength: 253
                    minLength: 1
                    type: string
                  name:
                    description: Name of the resource.
                    maxLength: 253
                    minLength: 1
                    type: string
                  namespace:
                    description: Namespace of the resource. Defaults to the experiment's namespace.
                    maxLength: 63
                    minLength: 1
                    type: string
                  unit:
                    description: >-
                      Part of the resource, such as a replica set, if one resource represents several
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
            - message: exactly one of database and workload must be set
              rule: has(self.database) != has(self.workload)
            - message: exactly one of template and native must be set
              rule: has(self.template) != has(self.native)
          status:
            description: Observed state of a sanctioned experiment.
            properties:
              active:
                description: Names of the runs that are not yet closed.
                items:
                  type: string
                type: array
              conditions:
                description: |-
                  Conditions of the experiment. `Ready` means that it is valid and that its ticks start runs.
                  `AvailabilityNotMeasured` is true if no probe watched the fault of its last run, and otherwise has its availability.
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
              consecutiveFailures:
                description: Number of consecutive failed runs.
                minimum: 0.0
                type: integer
              countedGeneration:
                description: Generation of the spec for which `consecutiveFailures` is counted.
                format: int64
                type: integer
              lastHandledTick:
                description: The latest tick that was processed, whether or not it started a run.
                format: date-time
                maxLength: 40
                type: string
              lastOutcome:
                description: Outcome of a run.
                enum:
                - Passed
                - Failed
                - Aborted
                - Inconclusive
                - Skipped
                - Error
                type: string
              lastSkip:
                description: The most recent tick that started no run, and the reason.
                properties:
                  message:
                    description: Human-readable message.
                    type: string
                  reason:
                    description: Machine-readable reason.
                    type: string
                  tick:
                    description: Time of the tick.
                    format: date-time
                    maxLength: 40
                    type: string
                required:
                - message
                - reason
                - tick
                type: object
              lastVerified:
                description: >-
                  Whether firebreak observed the fault of that run itself. Absent if nothing was
                  injected.
                type: boolean
              missedTicks:
                description: Number of ticks that were missed while the controller was not running.
                minimum: 0.0
                type: integer
              nextTicks:
                description: Upcoming ticks.
                items:
                  format: date-time
                  maxLength: 40
                  type: string
                type: array
              observedGeneration:
                description: Generation of the spec that this status reflects.
                format: int64
                type: integer
              target:
                description: >-
                  The targeted database or workload, such as `PerconaXtraDBCluster
                  percona/cluster1`.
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
# Keeps firebreak's CRDs, and with them the policies and the records, through a `kubectl delete` of the whole installation.
# kubectl deletes in the order of the file, so this policy must come after the CRDs.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: firebreak-keep-crds
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  failurePolicy: Fail
  matchConditions:
    - name: is-of-firebreak
      expression: oldObject.spec.group == 'firebreak.dev'
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups: [apiextensions.k8s.io]
        resources: [customresourcedefinitions]
        operations: [DELETE]
        apiVersions: ["*"]
        scope: "*"
  validations:
    - expression: "'firebreak.dev/confirm-deletion' in oldObject.metadata.?annotations.orValue({})"
      messageExpression: >-
        'this CRD is kept, with your ' + string(oldObject.spec.names.plural) + '. If you are uninstalling firebreak, that is intended, and a second attempt would ' +
        'delete them. To delete them now: kubectl annotate crd ' + string(oldObject.metadata.name) + ' firebreak.dev/confirm-deletion=records'
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: firebreak-keep-crds
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  policyName: firebreak-keep-crds
  validationActions: [Deny]
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: firebreak
  namespace: firebreak
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
# The Deployment opts in to the token in its pod spec.
automountServiceAccountToken: false
# Generated; do not edit. Also printed by `firebreak manifests`.
---
aggregationRule:
  clusterRoleSelectors:
  - matchLabels:
      firebreak.dev/aggregate-to-firebreak: "true"
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
    firebreak.dev/aggregate-to-firebreak: "true"
  name: firebreak-watch
rules:
- apiGroups:
  - ""
  resources:
  - limitranges
  - namespaces
  - nodes
  - persistentvolumeclaims
  - persistentvolumes
  - pods
  - replicationcontrollers
  - resourcequotas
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
  - apps.foundationdb.org
  resources:
  - foundationdbclusters
  verbs:
  - list
  - watch
- apiGroups:
  - apps.k8s.appscode.com
  resources:
  - petsets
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
  - ceph.rook.io
  resources:
  - cephblockpools
  - cephclusters
  - cephfilesystems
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
  - chaos.datadoghq.com
  resources:
  - disruptioncrons
  - disruptionrollouts
  - disruptions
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
  - chaosmeta.io
  resources:
  - experiments
  - loadtests
  verbs:
  - list
  - watch
- apiGroups:
  - chaostoolkit.org
  resources:
  - chaosexperiments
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
  - clickhouse-keeper.altinity.com
  resources:
  - clickhousekeeperinstallations
  verbs:
  - list
  - watch
- apiGroups:
  - clickhouse.altinity.com
  resources:
  - clickhouseinstallations
  verbs:
  - list
  - watch
- apiGroups:
  - cluster.redpanda.com
  resources:
  - redpandas
  verbs:
  - list
  - watch
- apiGroups:
  - core.pingcap.com
  resources:
  - pdgroups
  - pds
  - tikvgroups
  verbs:
  - list
  - watch
- apiGroups:
  - core.strimzi.io
  resources:
  - strimzipodsets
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
  - crdb.cockroachlabs.com
  resources:
  - crdbnodes
  verbs:
  - list
  - watch
- apiGroups:
  - databases.spotahome.com
  resources:
  - redisfailovers
  verbs:
  - list
  - watch
- apiGroups:
  - elasticsearch.k8s.elastic.co
  resources:
  - elasticsearches
  verbs:
  - list
  - watch
- apiGroups:
  - etcd-operator.cozystack.io
  resources:
  - etcdclusters
  verbs:
  - list
  - watch
- apiGroups:
  - firebreak.dev
  resources:
  - backupdefaults
  - blastradiuspolicies
  - databaseprofiles
  - emergencystops
  - exemptions
  - restoretests
  verbs:
  - list
  - watch
- apiGroups:
  - inject.chaosmeta.io
  resources:
  - experiments
  verbs:
  - list
  - watch
- apiGroups:
  - k8s.mariadb.com
  resources:
  - backups
  - databases
  - mariadbs
  - maxscales
  - physicalbackups
  - pointintimerecoveries
  - restores
  verbs:
  - list
  - watch
- apiGroups:
  - k8up.io
  resources:
  - snapshots
  verbs:
  - list
  - watch
- apiGroups:
  - kafka.strimzi.io
  resources:
  - kafkas
  - kafkatopics
  verbs:
  - list
  - watch
- apiGroups:
  - khaos.stackzoo.io
  resources:
  - "*"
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
  - kubedb.com
  resources:
  - postgreses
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
  - longhorn.io
  resources:
  - replicas
  verbs:
  - list
  - watch
- apiGroups:
  - minio.min.io
  resources:
  - tenants
  verbs:
  - list
  - watch
- apiGroups:
  - moco.cybozu.com
  resources:
  - mysqlclusters
  verbs:
  - list
  - watch
- apiGroups:
  - mongodbcommunity.mongodb.com
  resources:
  - mongodbcommunity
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
  - opensearch.opster.io
  resources:
  - opensearchclusters
  verbs:
  - list
  - watch
- apiGroups:
  - opensearch.org
  resources:
  - opensearchclusters
  verbs:
  - list
  - watch
- apiGroups:
  - operator.etcd.io
  resources:
  - etcdclusters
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
  - tidbclusters
  - timechaos
  verbs:
  - list
  - watch
- apiGroups:
  - planetscale.com
  resources:
  - vitesskeyspaces
  - vitessshards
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
  - databases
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
  - rabbitmq.com
  resources:
  - rabbitmqclusters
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
  - redis.redis.opstreelabs.in
  resources:
  - redissentinels
  verbs:
  - list
  - watch
- apiGroups:
  - scheduling.k8s.io
  resources:
  - priorityclasses
  verbs:
  - list
  - watch
- apiGroups:
  - snapshot.storage.k8s.io
  resources:
  - volumesnapshotclasses
  - volumesnapshots
  verbs:
  - list
  - watch
- apiGroups:
  - stackgres.io
  resources:
  - sgclusters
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
  - datauploads
  - podvolumebackups
  - restores
  verbs:
  - list
  - watch
- apiGroups:
  - volsync.backube
  resources:
  - replicationsources
  verbs:
  - list
  - watch
- apiGroups:
  - workloads.kubeblocks.io
  resources:
  - instancesets
  verbs:
  - list
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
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
  - firebreak-data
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
  - databaseprofiles/status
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
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-backups
rules:
- apiGroups:
  - ""
  resourceNames:
  - backup-credentials
  resources:
  - secrets
  verbs:
  - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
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
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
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
  - watch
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
  - watch
- apiGroups:
  - firebreak.dev
  resources:
  - experimentsuites
  verbs:
  - list
  - watch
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
  - experimentsuites/status
  - sanctionedexperiments/status
  verbs:
  - update
- apiGroups:
  - argoproj.io
  resources:
  - workflows
  verbs:
  - list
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
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
    firebreak.dev/aggregate-to-runs: "true"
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
  - chaos-mesh.org
  resources:
  - podhttpchaos
  - podiochaos
  - podnetworkchaos
  verbs:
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
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
    firebreak.dev/aggregate-to-runs: "true"
  name: firebreak-restores
rules:
- apiGroups:
  - batch
  resources:
  - jobs
  verbs:
  - create
  - delete
  - get
- apiGroups:
  - postgres-operator.crunchydata.com
  resources:
  - postgresclusters
  verbs:
  - create
  - delete
  - get
- apiGroups:
  - postgresql.cnpg.io
  resources:
  - clusters
  verbs:
  - create
  - delete
  - get
- apiGroups:
  - pxc.percona.com
  resources:
  - perconaxtradbclusterrestores
  - perconaxtradbclusters
  verbs:
  - create
  - delete
  - get
- apiGroups:
  - pxc.percona.com
  resources:
  - perconaxtradbclusters
  verbs:
  - patch
- apiGroups:
  - postgres-operator.crunchydata.com
  resources:
  - postgresclusters
  verbs:
  - patch
- apiGroups:
  - ""
  resources:
  - persistentvolumeclaims
  verbs:
  - create
  - delete
  - list
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - list
- apiGroups:
  - ""
  resources:
  - pods/log
  verbs:
  - get
- apiGroups:
  - batch
  resources:
  - jobs
  verbs:
  - patch
- apiGroups:
  - networking.k8s.io
  resources:
  - networkpolicies
  verbs:
  - create
  - delete
- apiGroups:
  - firebreak.dev
  resources:
  - restoretests
  verbs:
  - create
  - get
  - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
    firebreak.dev/aggregate-to-runs: "true"
  name: firebreak-suites
rules:
- apiGroups:
  - firebreak.dev
  resources:
  - sanctionedexperiments
  verbs:
  - create
  - delete
  - update
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-stops
rules:
- apiGroups:
  - chaos-mesh.org
  resources:
  - podchaos
  - networkchaos
  - iochaos
  - stresschaos
  - timechaos
  - dnschaos
  - kernelchaos
  - httpchaos
  - jvmchaos
  - blockchaos
  - awschaos
  - azurechaos
  - gcpchaos
  - physicalmachinechaos
  verbs:
  - delete
  - patch
- apiGroups:
  - chaos-mesh.org
  resources:
  - schedules
  - workflows
  verbs:
  - patch
- apiGroups:
  - chaos-mesh.org
  resources:
  - schedule
  - workflow
  verbs:
  - create
- apiGroups:
  - litmuschaos.io
  resources:
  - chaosengines
  - chaosschedules
  verbs:
  - patch
- apiGroups:
  - argoproj.io
  resources:
  - cronworkflows
  - workflows
  verbs:
  - patch
- apiGroups:
  - chaosblade.io
  resources:
  - chaosblades
  verbs:
  - delete
  - patch
- apiGroups:
  - batch
  resources:
  - cronjobs
  - jobs
  verbs:
  - patch
- apiGroups:
  - networking.k8s.io
  resources:
  - networkpolicies
  verbs:
  - delete
  - patch
- apiGroups:
  - firebreak.dev
  resources:
  - experimentruns
  verbs:
  - stop
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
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
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-history
rules:
- apiGroups:
  - firebreak.dev
  resources:
  - historypages
  verbs:
  - create
  - delete
  - get
  - list
  - update
  - watch
- apiGroups:
  - firebreak.dev
  resources:
  - restoretests
  verbs:
  - create
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-notifications
rules:
- apiGroups:
  - firebreak.dev
  resources:
  - notificationroutes
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - firebreak.dev
  resources:
  - notificationroutes/status
  verbs:
  - update
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
    firebreak.dev/aggregate-to-runs: "true"
  name: firebreak-viewer
rules:
- apiGroups:
  - ""
  resources:
  - limitranges
  - namespaces
  - nodes
  - persistentvolumeclaims
  - persistentvolumes
  - pods
  - replicationcontrollers
  - resourcequotas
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
  - apps.foundationdb.org
  resources:
  - foundationdbclusters
  verbs:
  - get
  - list
- apiGroups:
  - apps.k8s.appscode.com
  resources:
  - petsets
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
  - ceph.rook.io
  resources:
  - cephblockpools
  - cephclusters
  - cephfilesystems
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
  - chaos.datadoghq.com
  resources:
  - disruptioncrons
  - disruptionrollouts
  - disruptions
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
  - chaosmeta.io
  resources:
  - experiments
  - loadtests
  verbs:
  - get
  - list
- apiGroups:
  - chaostoolkit.org
  resources:
  - chaosexperiments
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
  - clickhouse-keeper.altinity.com
  resources:
  - clickhousekeeperinstallations
  verbs:
  - get
  - list
- apiGroups:
  - clickhouse.altinity.com
  resources:
  - clickhouseinstallations
  verbs:
  - get
  - list
- apiGroups:
  - cluster.redpanda.com
  resources:
  - redpandas
  verbs:
  - get
  - list
- apiGroups:
  - core.pingcap.com
  resources:
  - pdgroups
  - pds
  - tikvgroups
  verbs:
  - get
  - list
- apiGroups:
  - core.strimzi.io
  resources:
  - strimzipodsets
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
  - crdb.cockroachlabs.com
  resources:
  - crdbnodes
  verbs:
  - get
  - list
- apiGroups:
  - databases.spotahome.com
  resources:
  - redisfailovers
  verbs:
  - get
  - list
- apiGroups:
  - elasticsearch.k8s.elastic.co
  resources:
  - elasticsearches
  verbs:
  - get
  - list
- apiGroups:
  - etcd-operator.cozystack.io
  resources:
  - etcdclusters
  verbs:
  - get
  - list
- apiGroups:
  - firebreak.dev
  resources:
  - backupdefaults
  - blastradiuspolicies
  - databaseprofiles
  - emergencystops
  - exemptions
  - restoretests
  verbs:
  - get
  - list
- apiGroups:
  - inject.chaosmeta.io
  resources:
  - experiments
  verbs:
  - get
  - list
- apiGroups:
  - k8s.mariadb.com
  resources:
  - backups
  - databases
  - mariadbs
  - maxscales
  - physicalbackups
  - pointintimerecoveries
  - restores
  verbs:
  - get
  - list
- apiGroups:
  - k8up.io
  resources:
  - snapshots
  verbs:
  - get
  - list
- apiGroups:
  - kafka.strimzi.io
  resources:
  - kafkas
  - kafkatopics
  verbs:
  - get
  - list
- apiGroups:
  - khaos.stackzoo.io
  resources:
  - "*"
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
  - kubedb.com
  resources:
  - postgreses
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
  - longhorn.io
  resources:
  - replicas
  verbs:
  - get
  - list
- apiGroups:
  - minio.min.io
  resources:
  - tenants
  verbs:
  - get
  - list
- apiGroups:
  - moco.cybozu.com
  resources:
  - mysqlclusters
  verbs:
  - get
  - list
- apiGroups:
  - mongodbcommunity.mongodb.com
  resources:
  - mongodbcommunity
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
  - opensearch.opster.io
  resources:
  - opensearchclusters
  verbs:
  - get
  - list
- apiGroups:
  - opensearch.org
  resources:
  - opensearchclusters
  verbs:
  - get
  - list
- apiGroups:
  - operator.etcd.io
  resources:
  - etcdclusters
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
  - tidbclusters
  - timechaos
  verbs:
  - get
  - list
- apiGroups:
  - planetscale.com
  resources:
  - vitesskeyspaces
  - vitessshards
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
  - databases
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
  - rabbitmq.com
  resources:
  - rabbitmqclusters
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
  - redis.redis.opstreelabs.in
  resources:
  - redissentinels
  verbs:
  - get
  - list
- apiGroups:
  - scheduling.k8s.io
  resources:
  - priorityclasses
  verbs:
  - get
  - list
- apiGroups:
  - snapshot.storage.k8s.io
  resources:
  - volumesnapshotclasses
  - volumesnapshots
  verbs:
  - get
  - list
- apiGroups:
  - stackgres.io
  resources:
  - sgclusters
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
  - datauploads
  - podvolumebackups
  - restores
  verbs:
  - get
  - list
- apiGroups:
  - volsync.backube
  resources:
  - replicationsources
  verbs:
  - get
  - list
- apiGroups:
  - workloads.kubeblocks.io
  resources:
  - instancesets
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
  - experimentsuites
  - sanctionedexperiments
  verbs:
  - get
  - list
- apiGroups:
  - argoproj.io
  resources:
  - workflows
  verbs:
  - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-console
rules:
- apiGroups:
  - ""
  resources:
  - limitranges
  - namespaces
  - nodes
  - persistentvolumeclaims
  - persistentvolumes
  - pods
  - replicationcontrollers
  - resourcequotas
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
  - apps.foundationdb.org
  resources:
  - foundationdbclusters
  verbs:
  - list
  - watch
- apiGroups:
  - apps.k8s.appscode.com
  resources:
  - petsets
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
  - ceph.rook.io
  resources:
  - cephblockpools
  - cephclusters
  - cephfilesystems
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
  - chaos.datadoghq.com
  resources:
  - disruptioncrons
  - disruptionrollouts
  - disruptions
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
  - chaosmeta.io
  resources:
  - experiments
  - loadtests
  verbs:
  - list
  - watch
- apiGroups:
  - chaostoolkit.org
  resources:
  - chaosexperiments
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
  - clickhouse-keeper.altinity.com
  resources:
  - clickhousekeeperinstallations
  verbs:
  - list
  - watch
- apiGroups:
  - clickhouse.altinity.com
  resources:
  - clickhouseinstallations
  verbs:
  - list
  - watch
- apiGroups:
  - cluster.redpanda.com
  resources:
  - redpandas
  verbs:
  - list
  - watch
- apiGroups:
  - core.pingcap.com
  resources:
  - pdgroups
  - pds
  - tikvgroups
  verbs:
  - list
  - watch
- apiGroups:
  - core.strimzi.io
  resources:
  - strimzipodsets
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
  - crdb.cockroachlabs.com
  resources:
  - crdbnodes
  verbs:
  - list
  - watch
- apiGroups:
  - databases.spotahome.com
  resources:
  - redisfailovers
  verbs:
  - list
  - watch
- apiGroups:
  - elasticsearch.k8s.elastic.co
  resources:
  - elasticsearches
  verbs:
  - list
  - watch
- apiGroups:
  - etcd-operator.cozystack.io
  resources:
  - etcdclusters
  verbs:
  - list
  - watch
- apiGroups:
  - firebreak.dev
  resources:
  - backupdefaults
  - blastradiuspolicies
  - databaseprofiles
  - emergencystops
  - exemptions
  - restoretests
  verbs:
  - list
  - watch
- apiGroups:
  - inject.chaosmeta.io
  resources:
  - experiments
  verbs:
  - list
  - watch
- apiGroups:
  - k8s.mariadb.com
  resources:
  - backups
  - databases
  - mariadbs
  - maxscales
  - physicalbackups
  - pointintimerecoveries
  - restores
  verbs:
  - list
  - watch
- apiGroups:
  - k8up.io
  resources:
  - snapshots
  verbs:
  - list
  - watch
- apiGroups:
  - kafka.strimzi.io
  resources:
  - kafkas
  - kafkatopics
  verbs:
  - list
  - watch
- apiGroups:
  - khaos.stackzoo.io
  resources:
  - "*"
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
  - kubedb.com
  resources:
  - postgreses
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
  - longhorn.io
  resources:
  - replicas
  verbs:
  - list
  - watch
- apiGroups:
  - minio.min.io
  resources:
  - tenants
  verbs:
  - list
  - watch
- apiGroups:
  - moco.cybozu.com
  resources:
  - mysqlclusters
  verbs:
  - list
  - watch
- apiGroups:
  - mongodbcommunity.mongodb.com
  resources:
  - mongodbcommunity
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
  - opensearch.opster.io
  resources:
  - opensearchclusters
  verbs:
  - list
  - watch
- apiGroups:
  - opensearch.org
  resources:
  - opensearchclusters
  verbs:
  - list
  - watch
- apiGroups:
  - operator.etcd.io
  resources:
  - etcdclusters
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
  - tidbclusters
  - timechaos
  verbs:
  - list
  - watch
- apiGroups:
  - planetscale.com
  resources:
  - vitesskeyspaces
  - vitessshards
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
  - databases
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
  - rabbitmq.com
  resources:
  - rabbitmqclusters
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
  - redis.redis.opstreelabs.in
  resources:
  - redissentinels
  verbs:
  - list
  - watch
- apiGroups:
  - scheduling.k8s.io
  resources:
  - priorityclasses
  verbs:
  - list
  - watch
- apiGroups:
  - snapshot.storage.k8s.io
  resources:
  - volumesnapshotclasses
  - volumesnapshots
  verbs:
  - list
  - watch
- apiGroups:
  - stackgres.io
  resources:
  - sgclusters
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
  - datauploads
  - podvolumebackups
  - restores
  verbs:
  - list
  - watch
- apiGroups:
  - volsync.backube
  resources:
  - replicationsources
  verbs:
  - list
  - watch
- apiGroups:
  - workloads.kubeblocks.io
  resources:
  - instancesets
  verbs:
  - list
  - watch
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
  - blastledgers
  - experimentruns
  - experimentsuites
  - historypages
  - sanctionedexperiments
  verbs:
  - get
  - list
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-team-viewer
rules:
- apiGroups:
  - ""
  resources:
  - limitranges
  - persistentvolumeclaims
  - pods
  - replicationcontrollers
  - resourcequotas
  - services
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - acid.zalan.do
  resources:
  - operatorconfigurations
  - postgresqls
  verbs:
  - get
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
  - get
  - list
  - watch
- apiGroups:
  - apps.foundationdb.org
  resources:
  - foundationdbclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - apps.k8s.appscode.com
  resources:
  - petsets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - argoproj.io
  resources:
  - cronworkflows
  - rollouts
  - workflows
  - workflowtemplates
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - barmancloud.cnpg.io
  resources:
  - objectstores
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - batch
  resources:
  - cronjobs
  - jobs
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - ceph.rook.io
  resources:
  - cephblockpools
  - cephclusters
  - cephfilesystems
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaos-mesh.org
  resources:
  - awschaos
  - azurechaos
  - blockchaos
  - dnschaos
  - gcpchaos
  - httpchaos
  - iochaos
  - jvmchaos
  - kernelchaos
  - networkchaos
  - physicalmachinechaos
  - physicalmachines
  - podchaos
  - podhttpchaos
  - podiochaos
  - podnetworkchaos
  - schedules
  - statuschecks
  - stresschaos
  - timechaos
  - workflownodes
  - workflows
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaos.datadoghq.com
  resources:
  - disruptioncrons
  - disruptionrollouts
  - disruptions
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaosmeta.io
  resources:
  - experiments
  - loadtests
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaostoolkit.org
  resources:
  - chaosexperiments
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - cilium.io
  resources:
  - ciliumnetworkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - clickhouse-keeper.altinity.com
  resources:
  - clickhousekeeperinstallations
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - clickhouse.altinity.com
  resources:
  - clickhouseinstallations
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - cluster.redpanda.com
  resources:
  - redpandas
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - core.pingcap.com
  resources:
  - pdgroups
  - pds
  - tikvgroups
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - core.strimzi.io
  resources:
  - strimzipodsets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - crd.projectcalico.org
  resources:
  - networkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - crdb.cockroachlabs.com
  resources:
  - crdbnodes
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - databases.spotahome.com
  resources:
  - redisfailovers
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - elasticsearch.k8s.elastic.co
  resources:
  - elasticsearches
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - etcd-operator.cozystack.io
  resources:
  - etcdclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - firebreak.dev
  resources:
  - experimentruns
  - restoretests
  - sanctionedexperiments
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - inject.chaosmeta.io
  resources:
  - experiments
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - k8s.mariadb.com
  resources:
  - backups
  - databases
  - mariadbs
  - maxscales
  - physicalbackups
  - pointintimerecoveries
  - restores
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - k8up.io
  resources:
  - snapshots
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - kafka.strimzi.io
  resources:
  - kafkas
  - kafkatopics
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - khaos.stackzoo.io
  resources:
  - "*"
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - krkn.krkn-chaos.dev
  resources:
  - krknairuns
  - krkngraphruns
  - krknscenarioruns
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - kubedb.com
  resources:
  - postgreses
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - litmuschaos.io
  resources:
  - chaosengines
  - chaosexperiments
  - chaosresults
  - chaosschedules
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - longhorn.io
  resources:
  - replicas
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - minio.min.io
  resources:
  - tenants
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - moco.cybozu.com
  resources:
  - mysqlclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - mongodbcommunity.mongodb.com
  resources:
  - mongodbcommunity
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - mysql.oracle.com
  resources:
  - innodbclusters
  - mysqlbackups
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - networking.istio.io
  resources:
  - virtualservices
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - networking.k8s.io
  resources:
  - networkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - opensearch.opster.io
  resources:
  - opensearchclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - opensearch.org
  resources:
  - opensearchclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - operator.etcd.io
  resources:
  - etcdclusters
  verbs:
  - get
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
  - get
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
  - tidbclusters
  - timechaos
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - planetscale.com
  resources:
  - vitesskeyspaces
  - vitessshards
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - postgres-operator.crunchydata.com
  resources:
  - postgresclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - postgresql.cnpg.io
  resources:
  - backups
  - clusters
  - databases
  - failoverquorums
  - poolers
  - scheduledbackups
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - projectcalico.org
  resources:
  - networkpolicies
  verbs:
  - get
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
  - get
  - list
  - watch
- apiGroups:
  - psmdb.percona.com
  resources:
  - perconaservermongodbbackups
  - perconaservermongodbrestores
  - perconaservermongodbs
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - pxc.percona.com
  resources:
  - perconaxtradbclusterbackups
  - perconaxtradbclusterrestores
  - perconaxtradbclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - rabbitmq.com
  resources:
  - rabbitmqclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - redis.redis.opstreelabs.in
  resources:
  - redissentinels
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - snapshot.storage.k8s.io
  resources:
  - volumesnapshots
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - stackgres.io
  resources:
  - sgclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - upstream.pgv2.percona.com
  resources:
  - postgresclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - velero.io
  resources:
  - backups
  - datauploads
  - podvolumebackups
  - restores
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - volsync.backube
  resources:
  - replicationsources
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - workloads.kubeblocks.io
  resources:
  - instancesets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-author
rules:
- apiGroups:
  - ""
  resources:
  - limitranges
  - persistentvolumeclaims
  - pods
  - replicationcontrollers
  - resourcequotas
  - services
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - acid.zalan.do
  resources:
  - operatorconfigurations
  - postgresqls
  verbs:
  - get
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
  - get
  - list
  - watch
- apiGroups:
  - apps.foundationdb.org
  resources:
  - foundationdbclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - apps.k8s.appscode.com
  resources:
  - petsets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - argoproj.io
  resources:
  - cronworkflows
  - rollouts
  - workflows
  - workflowtemplates
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - barmancloud.cnpg.io
  resources:
  - objectstores
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - batch
  resources:
  - cronjobs
  - jobs
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - ceph.rook.io
  resources:
  - cephblockpools
  - cephclusters
  - cephfilesystems
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaos-mesh.org
  resources:
  - awschaos
  - azurechaos
  - blockchaos
  - dnschaos
  - gcpchaos
  - httpchaos
  - iochaos
  - jvmchaos
  - kernelchaos
  - networkchaos
  - physicalmachinechaos
  - physicalmachines
  - podchaos
  - podhttpchaos
  - podiochaos
  - podnetworkchaos
  - schedules
  - statuschecks
  - stresschaos
  - timechaos
  - workflownodes
  - workflows
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaos.datadoghq.com
  resources:
  - disruptioncrons
  - disruptionrollouts
  - disruptions
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaosmeta.io
  resources:
  - experiments
  - loadtests
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaostoolkit.org
  resources:
  - chaosexperiments
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - cilium.io
  resources:
  - ciliumnetworkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - clickhouse-keeper.altinity.com
  resources:
  - clickhousekeeperinstallations
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - clickhouse.altinity.com
  resources:
  - clickhouseinstallations
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - cluster.redpanda.com
  resources:
  - redpandas
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - core.pingcap.com
  resources:
  - pdgroups
  - pds
  - tikvgroups
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - core.strimzi.io
  resources:
  - strimzipodsets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - crd.projectcalico.org
  resources:
  - networkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - crdb.cockroachlabs.com
  resources:
  - crdbnodes
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - databases.spotahome.com
  resources:
  - redisfailovers
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - elasticsearch.k8s.elastic.co
  resources:
  - elasticsearches
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - etcd-operator.cozystack.io
  resources:
  - etcdclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - firebreak.dev
  resources:
  - experimentruns
  - restoretests
  - sanctionedexperiments
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - inject.chaosmeta.io
  resources:
  - experiments
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - k8s.mariadb.com
  resources:
  - backups
  - databases
  - mariadbs
  - maxscales
  - physicalbackups
  - pointintimerecoveries
  - restores
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - k8up.io
  resources:
  - snapshots
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - kafka.strimzi.io
  resources:
  - kafkas
  - kafkatopics
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - khaos.stackzoo.io
  resources:
  - "*"
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - krkn.krkn-chaos.dev
  resources:
  - krknairuns
  - krkngraphruns
  - krknscenarioruns
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - kubedb.com
  resources:
  - postgreses
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - litmuschaos.io
  resources:
  - chaosengines
  - chaosexperiments
  - chaosresults
  - chaosschedules
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - longhorn.io
  resources:
  - replicas
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - minio.min.io
  resources:
  - tenants
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - moco.cybozu.com
  resources:
  - mysqlclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - mongodbcommunity.mongodb.com
  resources:
  - mongodbcommunity
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - mysql.oracle.com
  resources:
  - innodbclusters
  - mysqlbackups
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - networking.istio.io
  resources:
  - virtualservices
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - networking.k8s.io
  resources:
  - networkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - opensearch.opster.io
  resources:
  - opensearchclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - opensearch.org
  resources:
  - opensearchclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - operator.etcd.io
  resources:
  - etcdclusters
  verbs:
  - get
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
  - get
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
  - tidbclusters
  - timechaos
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - planetscale.com
  resources:
  - vitesskeyspaces
  - vitessshards
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - postgres-operator.crunchydata.com
  resources:
  - postgresclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - postgresql.cnpg.io
  resources:
  - backups
  - clusters
  - databases
  - failoverquorums
  - poolers
  - scheduledbackups
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - projectcalico.org
  resources:
  - networkpolicies
  verbs:
  - get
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
  - get
  - list
  - watch
- apiGroups:
  - psmdb.percona.com
  resources:
  - perconaservermongodbbackups
  - perconaservermongodbrestores
  - perconaservermongodbs
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - pxc.percona.com
  resources:
  - perconaxtradbclusterbackups
  - perconaxtradbclusterrestores
  - perconaxtradbclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - rabbitmq.com
  resources:
  - rabbitmqclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - redis.redis.opstreelabs.in
  resources:
  - redissentinels
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - snapshot.storage.k8s.io
  resources:
  - volumesnapshots
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - stackgres.io
  resources:
  - sgclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - upstream.pgv2.percona.com
  resources:
  - postgresclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - velero.io
  resources:
  - backups
  - datauploads
  - podvolumebackups
  - restores
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - volsync.backube
  resources:
  - replicationsources
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - workloads.kubeblocks.io
  resources:
  - instancesets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - list
- apiGroups:
  - firebreak.dev
  resources:
  - sanctionedexperiments
  verbs:
  - create
  - delete
  - patch
  - update
- apiGroups:
  - firebreak.dev
  resources:
  - experimentruns
  verbs:
  - create
  - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-approver
rules:
- apiGroups:
  - ""
  resources:
  - limitranges
  - persistentvolumeclaims
  - pods
  - replicationcontrollers
  - resourcequotas
  - services
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - acid.zalan.do
  resources:
  - operatorconfigurations
  - postgresqls
  verbs:
  - get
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
  - get
  - list
  - watch
- apiGroups:
  - apps.foundationdb.org
  resources:
  - foundationdbclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - apps.k8s.appscode.com
  resources:
  - petsets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - argoproj.io
  resources:
  - cronworkflows
  - rollouts
  - workflows
  - workflowtemplates
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - barmancloud.cnpg.io
  resources:
  - objectstores
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - batch
  resources:
  - cronjobs
  - jobs
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - ceph.rook.io
  resources:
  - cephblockpools
  - cephclusters
  - cephfilesystems
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaos-mesh.org
  resources:
  - awschaos
  - azurechaos
  - blockchaos
  - dnschaos
  - gcpchaos
  - httpchaos
  - iochaos
  - jvmchaos
  - kernelchaos
  - networkchaos
  - physicalmachinechaos
  - physicalmachines
  - podchaos
  - podhttpchaos
  - podiochaos
  - podnetworkchaos
  - schedules
  - statuschecks
  - stresschaos
  - timechaos
  - workflownodes
  - workflows
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaos.datadoghq.com
  resources:
  - disruptioncrons
  - disruptionrollouts
  - disruptions
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaosmeta.io
  resources:
  - experiments
  - loadtests
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaostoolkit.org
  resources:
  - chaosexperiments
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - cilium.io
  resources:
  - ciliumnetworkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - clickhouse-keeper.altinity.com
  resources:
  - clickhousekeeperinstallations
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - clickhouse.altinity.com
  resources:
  - clickhouseinstallations
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - cluster.redpanda.com
  resources:
  - redpandas
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - core.pingcap.com
  resources:
  - pdgroups
  - pds
  - tikvgroups
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - core.strimzi.io
  resources:
  - strimzipodsets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - crd.projectcalico.org
  resources:
  - networkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - crdb.cockroachlabs.com
  resources:
  - crdbnodes
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - databases.spotahome.com
  resources:
  - redisfailovers
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - elasticsearch.k8s.elastic.co
  resources:
  - elasticsearches
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - etcd-operator.cozystack.io
  resources:
  - etcdclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - firebreak.dev
  resources:
  - experimentruns
  - restoretests
  - sanctionedexperiments
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - inject.chaosmeta.io
  resources:
  - experiments
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - k8s.mariadb.com
  resources:
  - backups
  - databases
  - mariadbs
  - maxscales
  - physicalbackups
  - pointintimerecoveries
  - restores
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - k8up.io
  resources:
  - snapshots
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - kafka.strimzi.io
  resources:
  - kafkas
  - kafkatopics
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - khaos.stackzoo.io
  resources:
  - "*"
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - krkn.krkn-chaos.dev
  resources:
  - krknairuns
  - krkngraphruns
  - krknscenarioruns
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - kubedb.com
  resources:
  - postgreses
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - litmuschaos.io
  resources:
  - chaosengines
  - chaosexperiments
  - chaosresults
  - chaosschedules
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - longhorn.io
  resources:
  - replicas
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - minio.min.io
  resources:
  - tenants
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - moco.cybozu.com
  resources:
  - mysqlclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - mongodbcommunity.mongodb.com
  resources:
  - mongodbcommunity
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - mysql.oracle.com
  resources:
  - innodbclusters
  - mysqlbackups
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - networking.istio.io
  resources:
  - virtualservices
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - networking.k8s.io
  resources:
  - networkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - opensearch.opster.io
  resources:
  - opensearchclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - opensearch.org
  resources:
  - opensearchclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - operator.etcd.io
  resources:
  - etcdclusters
  verbs:
  - get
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
  - get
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
  - tidbclusters
  - timechaos
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - planetscale.com
  resources:
  - vitesskeyspaces
  - vitessshards
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - postgres-operator.crunchydata.com
  resources:
  - postgresclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - postgresql.cnpg.io
  resources:
  - backups
  - clusters
  - databases
  - failoverquorums
  - poolers
  - scheduledbackups
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - projectcalico.org
  resources:
  - networkpolicies
  verbs:
  - get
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
  - get
  - list
  - watch
- apiGroups:
  - psmdb.percona.com
  resources:
  - perconaservermongodbbackups
  - perconaservermongodbrestores
  - perconaservermongodbs
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - pxc.percona.com
  resources:
  - perconaxtradbclusterbackups
  - perconaxtradbclusterrestores
  - perconaxtradbclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - rabbitmq.com
  resources:
  - rabbitmqclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - redis.redis.opstreelabs.in
  resources:
  - redissentinels
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - snapshot.storage.k8s.io
  resources:
  - volumesnapshots
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - stackgres.io
  resources:
  - sgclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - upstream.pgv2.percona.com
  resources:
  - postgresclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - velero.io
  resources:
  - backups
  - datauploads
  - podvolumebackups
  - restores
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - volsync.backube
  resources:
  - replicationsources
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - workloads.kubeblocks.io
  resources:
  - instancesets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - list
- apiGroups:
  - firebreak.dev
  resources:
  - experimentruns
  verbs:
  - approve
  - patch
- apiGroups:
  - firebreak.dev
  resources:
  - sanctionedexperiments
  verbs:
  - approve
  - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-suite-author
rules:
- apiGroups:
  - firebreak.dev
  resources:
  - experimentsuites
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - update
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-stop-viewer
rules:
- apiGroups:
  - firebreak.dev
  resources:
  - emergencystops
  verbs:
  - get
  - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-on-call
rules:
- apiGroups:
  - chaos-mesh.org
  resources:
  - podchaos
  - networkchaos
  - iochaos
  - stresschaos
  - timechaos
  - dnschaos
  - kernelchaos
  - httpchaos
  - jvmchaos
  - blockchaos
  - awschaos
  - azurechaos
  - gcpchaos
  - physicalmachinechaos
  verbs:
  - delete
  - patch
- apiGroups:
  - chaos-mesh.org
  resources:
  - schedules
  - workflows
  verbs:
  - patch
- apiGroups:
  - chaos-mesh.org
  resources:
  - schedule
  - workflow
  verbs:
  - create
- apiGroups:
  - litmuschaos.io
  resources:
  - chaosengines
  - chaosschedules
  verbs:
  - patch
- apiGroups:
  - argoproj.io
  resources:
  - cronworkflows
  - workflows
  verbs:
  - patch
- apiGroups:
  - chaosblade.io
  resources:
  - chaosblades
  verbs:
  - delete
  - patch
- apiGroups:
  - batch
  resources:
  - cronjobs
  - jobs
  verbs:
  - patch
- apiGroups:
  - networking.k8s.io
  resources:
  - networkpolicies
  verbs:
  - delete
  - patch
- apiGroups:
  - firebreak.dev
  resources:
  - experimentruns
  verbs:
  - stop
- apiGroups:
  - firebreak.dev
  resources:
  - exemptions
  verbs:
  - create
  - delete
  - override
  - patch
- apiGroups:
  - ""
  resources:
  - limitranges
  - namespaces
  - nodes
  - persistentvolumeclaims
  - persistentvolumes
  - pods
  - replicationcontrollers
  - resourcequotas
  - services
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - acid.zalan.do
  resources:
  - operatorconfigurations
  - postgresqls
  verbs:
  - get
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
  - get
  - list
  - watch
- apiGroups:
  - apps.foundationdb.org
  resources:
  - foundationdbclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - apps.k8s.appscode.com
  resources:
  - petsets
  verbs:
  - get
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
  - get
  - list
  - watch
- apiGroups:
  - barmancloud.cnpg.io
  resources:
  - objectstores
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - batch
  resources:
  - cronjobs
  - jobs
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - ceph.rook.io
  resources:
  - cephblockpools
  - cephclusters
  - cephfilesystems
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaos-mesh.org
  resources:
  - "*"
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaos.datadoghq.com
  resources:
  - disruptioncrons
  - disruptionrollouts
  - disruptions
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaosblade.io
  resources:
  - "*"
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaosmeta.io
  resources:
  - experiments
  - loadtests
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - chaostoolkit.org
  resources:
  - chaosexperiments
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - cilium.io
  resources:
  - ciliumclusterwidenetworkpolicies
  - ciliumnetworkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - clickhouse-keeper.altinity.com
  resources:
  - clickhousekeeperinstallations
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - clickhouse.altinity.com
  resources:
  - clickhouseinstallations
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - cluster.redpanda.com
  resources:
  - redpandas
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - core.pingcap.com
  resources:
  - pdgroups
  - pds
  - tikvgroups
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - core.strimzi.io
  resources:
  - strimzipodsets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - crd.projectcalico.org
  resources:
  - globalnetworkpolicies
  - networkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - crdb.cockroachlabs.com
  resources:
  - crdbnodes
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - databases.spotahome.com
  resources:
  - redisfailovers
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - elasticsearch.k8s.elastic.co
  resources:
  - elasticsearches
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - etcd-operator.cozystack.io
  resources:
  - etcdclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - firebreak.dev
  resources:
  - backupdefaults
  - blastradiuspolicies
  - databaseprofiles
  - emergencystops
  - exemptions
  - restoretests
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - inject.chaosmeta.io
  resources:
  - experiments
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - k8s.mariadb.com
  resources:
  - backups
  - databases
  - mariadbs
  - maxscales
  - physicalbackups
  - pointintimerecoveries
  - restores
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - k8up.io
  resources:
  - snapshots
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - kafka.strimzi.io
  resources:
  - kafkas
  - kafkatopics
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - khaos.stackzoo.io
  resources:
  - "*"
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - krkn-chaos.krkn-chaos.dev
  resources:
  - "*"
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - krkn.krkn-chaos.dev
  resources:
  - "*"
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - kubedb.com
  resources:
  - postgreses
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - litmuschaos.io
  resources:
  - "*"
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - longhorn.io
  resources:
  - replicas
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - minio.min.io
  resources:
  - tenants
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - moco.cybozu.com
  resources:
  - mysqlclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - mongodbcommunity.mongodb.com
  resources:
  - mongodbcommunity
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - mysql.oracle.com
  resources:
  - innodbclusters
  - mysqlbackups
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - networking.istio.io
  resources:
  - virtualservices
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - networking.k8s.io
  resources:
  - networkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - opensearch.opster.io
  resources:
  - opensearchclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - opensearch.org
  resources:
  - opensearchclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - operator.etcd.io
  resources:
  - etcdclusters
  verbs:
  - get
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
  - get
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
  - tidbclusters
  - timechaos
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - planetscale.com
  resources:
  - vitesskeyspaces
  - vitessshards
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - policy.networking.k8s.io
  resources:
  - adminnetworkpolicies
  - baselineadminnetworkpolicies
  - clusternetworkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - postgres-operator.crunchydata.com
  resources:
  - postgresclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - postgresql.cnpg.io
  resources:
  - backups
  - clusters
  - databases
  - failoverquorums
  - poolers
  - scheduledbackups
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - projectcalico.org
  resources:
  - globalnetworkpolicies
  - networkpolicies
  verbs:
  - get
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
  - get
  - list
  - watch
- apiGroups:
  - psmdb.percona.com
  resources:
  - perconaservermongodbbackups
  - perconaservermongodbrestores
  - perconaservermongodbs
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - pxc.percona.com
  resources:
  - perconaxtradbclusterbackups
  - perconaxtradbclusterrestores
  - perconaxtradbclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - rabbitmq.com
  resources:
  - rabbitmqclusters
  verbs:
  - get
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
  - get
  - list
  - watch
- apiGroups:
  - redis.redis.opstreelabs.in
  resources:
  - redissentinels
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - scheduling.k8s.io
  resources:
  - priorityclasses
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - snapshot.storage.k8s.io
  resources:
  - volumesnapshotclasses
  - volumesnapshots
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - stackgres.io
  resources:
  - sgclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - upstream.pgv2.percona.com
  resources:
  - postgresclusters
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - velero.io
  resources:
  - backups
  - datauploads
  - podvolumebackups
  - restores
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - volsync.backube
  resources:
  - replicationsources
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - workloads.kubeblocks.io
  resources:
  - instancesets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - apiextensions.k8s.io
  resources:
  - customresourcedefinitions
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - firebreak.dev
  resources:
  - blastledgers
  - experimentruns
  - experimentsuites
  - historypages
  - sanctionedexperiments
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - argoproj.io
  resources:
  - workflows
  verbs:
  - list
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - list
- apiGroups:
  - firebreak.dev
  resources:
  - emergencystops
  verbs:
  - create
  - delete
  - get
- apiGroups:
  - firebreak.dev
  resources:
  - experimentruns
  verbs:
  - patch
- apiGroups:
  - apiregistration.k8s.io
  resources:
  - apiservices
  verbs:
  - list
- apiGroups:
  - discovery.k8s.io
  resources:
  - endpointslices
  verbs:
  - get
  - list
- apiGroups:
  - firebreak.dev
  resources:
  - notificationroutes
  verbs:
  - get
  - list
- apiGroups:
  - admissionregistration.k8s.io
  resourceNames:
  - firebreak
  - firebreak-deletions
  - firebreak-data
  resources:
  - mutatingwebhookconfigurations
  - validatingwebhookconfigurations
  verbs:
  - get
- apiGroups:
  - ""
  resourceNames:
  - firebreak-doctor-dry-run
  resources:
  - pods/eviction
  verbs:
  - create
- apiGroups:
  - authorization.k8s.io
  resources:
  - subjectaccessreviews
  verbs:
  - create
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-on-call
  namespace: firebreak
rules:
- apiGroups:
  - ""
  resources:
  - configmaps
  - pods/log
  verbs:
  - get
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  verbs:
  - get
  - list
- apiGroups:
  - cert-manager.io
  resources:
  - certificates
  verbs:
  - get
  - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-notifications
  namespace: firebreak
rules:
- apiGroups:
  - ""
  resourceNames:
  - firebreak-notifications
  resources:
  - secrets
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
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
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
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
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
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
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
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
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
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
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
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
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-stops
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: firebreak-stops
subjects:
- kind: ServiceAccount
  name: firebreak
  namespace: firebreak
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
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
kind: ClusterRoleBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-history
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: firebreak-history
subjects:
- kind: ServiceAccount
  name: firebreak
  namespace: firebreak
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-notifications
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: firebreak-notifications
subjects:
- kind: ServiceAccount
  name: firebreak
  namespace: firebreak
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
  name: firebreak-notifications
  namespace: firebreak
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: firebreak-notifications
subjects:
- kind: ServiceAccount
  name: firebreak
  namespace: firebreak
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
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
# Lets firebreak set a PersistentVolume to Retain, and nothing else.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: firebreak-volumes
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
      - apiGroups: [""]
        resources: [persistentvolumes]
        operations: [UPDATE]
        apiVersions: ["*"]
        scope: "*"
  variables:
    # Each entry has the old and the new version of a map, and the keys in which they may differ.
    - name: parts
      expression: |-
        [
          [dyn(oldObject.spec), dyn(object.spec), dyn(['persistentVolumeReclaimPolicy'])],
          [dyn(oldObject.metadata), dyn(object.metadata), dyn(['annotations', 'generation', 'managedFields', 'resourceVersion'])],
          [dyn(oldObject.metadata.?annotations.orValue({})), dyn(object.metadata.?annotations.orValue({})), dyn(['firebreak.dev/first-reclaim-policy'])]
        ]
  validations:
    - expression: object.spec.persistentVolumeReclaimPolicy == 'Retain'
      message: firebreak may set the reclaim policy of a volume only to Retain
      reason: Forbidden
    - expression: |-
        object.metadata.?annotations[?'firebreak.dev/first-reclaim-policy'].orValue('') == oldObject.spec.persistentVolumeReclaimPolicy
      message: firebreak must record the reclaim policy that a volume had
      reason: Forbidden
    - expression: |-
        variables.parts.all(part,
          part[0].all(key, key in part[2] || key in part[1] && part[1][key] == part[0][key]) &&
          part[1].all(key, key in part[2] || key in part[0]))
      message: firebreak may change only the reclaim policy of a volume, and its own annotation
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: firebreak-volumes
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  policyName: firebreak-volumes
  validationActions: [Deny]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: firebreak-volumes
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
rules:
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: firebreak-volumes
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: firebreak-volumes
subjects:
  - kind: ServiceAccount
    name: firebreak
    namespace: firebreak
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
# What firebreak may do in a namespace with the label firebreak.dev/runs=enabled.
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: firebreak-run-access
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
aggregationRule:
  clusterRoleSelectors:
    - matchLabels: {firebreak.dev/aggregate-to-runs: "true"}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: firebreak-run-probes
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
    firebreak.dev/aggregate-to-runs: "true"
rules:
  - {apiGroups: [""], resources: [configmaps, secrets], verbs: [get]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: firebreak-run-targets
  namespace: firebreak
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: firebreak
  policyTypes: [Egress]
  egress:
    - to:
        - namespaceSelector:
            matchLabels: {firebreak.dev/runs: enabled}
# Lets firebreak bind the role firebreak-run-access to itself, and only where the namespace has the label.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: firebreak-run-bindings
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
      - apiGroups: [rbac.authorization.k8s.io]
        resources: [rolebindings]
        operations: [CREATE]
        apiVersions: ["*"]
        scope: "*"
  validations:
    - expression: namespaceObject.metadata.?labels[?'firebreak.dev/runs'].orValue('') == 'enabled'
      message: firebreak may bind a role only in a namespace with the label firebreak.dev/runs=enabled
      reason: Forbidden
    - expression: |-
        object.metadata.name == 'firebreak-run-access' && !has(object.metadata.finalizers) &&
        object.roleRef.kind == 'ClusterRole' && object.roleRef.name == 'firebreak-run-access' &&
        object.subjects.all(subject, subject.kind == 'ServiceAccount' &&
          request.userInfo.username.split(':') == ['system', 'serviceaccount', string(subject.namespace), string(subject.name)])
      message: firebreak may bind only the role firebreak-run-access, and only to itself
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: firebreak-run-bindings
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  policyName: firebreak-run-bindings
  validationActions: [Deny]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: firebreak-run-bindings
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
rules:
  - {apiGroups: [rbac.authorization.k8s.io], resources: [rolebindings], verbs: [create]}
  - {apiGroups: [rbac.authorization.k8s.io], resources: [rolebindings], resourceNames: [firebreak-run-access], verbs: [delete]}
  - {apiGroups: [rbac.authorization.k8s.io], resources: [clusterroles], resourceNames: [firebreak-run-access], verbs: [bind]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: firebreak-run-bindings
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: firebreak-run-bindings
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
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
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
        - firebreak-data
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
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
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
# Sets no limits. Some clusters, such as GKE, admit pods of a critical PriorityClass only in namespaces
# that have a ResourceQuota for that class.
apiVersion: v1
kind: ResourceQuota
metadata:
  name: firebreak
  namespace: firebreak
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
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
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  maxUnavailable: 1
  # An unready pod must not block a node drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: firebreak
---
# Ingress: the webhook port, and the ops port for the namespaces that may read the metrics.
# Egress: DNS and the API server, by port, because no selector can match the API server.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: firebreak
  namespace: firebreak
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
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
    # No rule can tell pods from the API server on every network, so the server refuses them itself.
    - ports:
        - port: webhook
          protocol: TCP
    # A NetworkPolicy never blocks the pod's own node, and so not the kubelet's probes.
    - ports:
        - port: ops
          protocol: TCP
      from:
        - namespaceSelector:
            matchLabels:
              firebreak.dev/metrics: enabled
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: kube-system
  egress:
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
        # OpenShift's DNS pods listen on 5353, and NetworkPolicies match the pod's port, not the Service's.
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
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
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
      # Replace a pod 30 seconds after its node is lost, not the default five minutes: both replicas may be on that node.
      tolerations:
        - key: node.kubernetes.io/not-ready
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 30
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 30
      # Must exceed drain.delay plus drain.timeout in the ConfigMap.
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
      # Spread each revision separately: during a rollout, the old pods still exist while the new ones are scheduled.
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
          image: firebreak:0.7.0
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
  name: firebreak-data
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
  - expression: "!(request.userInfo.username in [\"system:apiserver\",\"system:kube-controller-manager\",\"system:serviceaccount:kube-system:ephemeral-volume-controller\",\"system:serviceaccount:kube-system:generic-garbage-collector\",\"system:serviceaccount:kube-system:namespace-controller\",\"system:serviceaccount:kube-system:persistent-volume-binder\",\"system:serviceaccount:kube-system:statefulset-controller\"])"
    name: not-housekeeping
  - expression: "!has(oldObject.metadata.deletionTimestamp)"
    name: not-being-deleted
  - expression: "!(oldObject.metadata.name.startsWith('restore-') && has(oldObject.metadata.labels) && 'firebreak.dev/restore-drill' in oldObject.metadata.labels)"
    name: not-a-scratch-instance
  matchPolicy: Equivalent
  name: delete.resource.firebreak.dev
  rules:
  - apiGroups:
    - acid.zalan.do
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - postgresqls
    scope: "*"
  - apiGroups:
    - apps.foundationdb.org
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - foundationdbclusters
    scope: "*"
  - apiGroups:
    - apps.k8s.appscode.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - petsets
    scope: "*"
  - apiGroups:
    - apps.kubeblocks.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - clusters
    - components
    scope: "*"
  - apiGroups:
    - cassandra.datastax.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - cassandradatacenters
    scope: "*"
  - apiGroups:
    - ceph.rook.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - cephclusters
    scope: "*"
  - apiGroups:
    - clickhouse-keeper.altinity.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - clickhousekeeperinstallations
    scope: "*"
  - apiGroups:
    - clickhouse.altinity.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - clickhouseinstallations
    scope: "*"
  - apiGroups:
    - cluster.redpanda.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - redpandas
    scope: "*"
  - apiGroups:
    - core.pingcap.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - clusters
    - pdgroups
    - pds
    - tikvgroups
    - tikvs
    scope: "*"
  - apiGroups:
    - core.strimzi.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - strimzipodsets
    scope: "*"
  - apiGroups:
    - crdb.cockroachlabs.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - crdbclusters
    - crdbnodes
    scope: "*"
  - apiGroups:
    - databases.spotahome.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - redisfailovers
    scope: "*"
  - apiGroups:
    - dragonflydb.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - dragonflies
    scope: "*"
  - apiGroups:
    - elasticsearch.k8s.elastic.co
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - elasticsearches
    scope: "*"
  - apiGroups:
    - etcd-operator.cozystack.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - etcdclusters
    - etcdmembers
    scope: "*"
  - apiGroups:
    - etcd.aenix.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - etcdclusters
    scope: "*"
  - apiGroups:
    - k8s.mariadb.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - mariadbs
    scope: "*"
  - apiGroups:
    - k8ssandra.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - k8ssandraclusters
    scope: "*"
  - apiGroups:
    - kafka.strimzi.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - kafkanodepools
    - kafkas
    scope: "*"
  - apiGroups:
    - kubedb.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - mariadbs
    - mongodbs
    - mssqlservers
    - mysqls
    - postgreses
    - redises
    scope: "*"
  - apiGroups:
    - minio.min.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - tenants
    scope: "*"
  - apiGroups:
    - moco.cybozu.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - mysqlclusters
    scope: "*"
  - apiGroups:
    - mongodbcommunity.mongodb.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - mongodbcommunity
    scope: "*"
  - apiGroups:
    - mysql.oracle.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - innodbclusters
    scope: "*"
  - apiGroups:
    - opensearch.opster.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - opensearchclusters
    scope: "*"
  - apiGroups:
    - opensearch.org
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - opensearchclusters
    scope: "*"
  - apiGroups:
    - operator.etcd.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - etcdclusters
    scope: "*"
  - apiGroups:
    - operator.victoriametrics.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - vlclusters
    - vmclusters
    scope: "*"
  - apiGroups:
    - pgv2.percona.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - perconapgclusters
    scope: "*"
  - apiGroups:
    - pingcap.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - tidbclusters
    scope: "*"
  - apiGroups:
    - planetscale.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - etcdlockservers
    - vitesscells
    - vitessclusters
    - vitesskeyspaces
    - vitessshards
    scope: "*"
  - apiGroups:
    - postgres-operator.crunchydata.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - postgresclusters
    scope: "*"
  - apiGroups:
    - postgresql.cnpg.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - clusters
    scope: "*"
  - apiGroups:
    - ps.percona.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - perconaservermysqls
    scope: "*"
  - apiGroups:
    - psmdb.percona.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - perconaservermongodbs
    scope: "*"
  - apiGroups:
    - pxc.percona.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - perconaxtradbclusters
    scope: "*"
  - apiGroups:
    - rabbitmq.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - rabbitmqclusters
    scope: "*"
  - apiGroups:
    - redis.redis.opstreelabs.in
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - redis
    - redisclusters
    - redisreplications
    scope: "*"
  - apiGroups:
    - scylla.scylladb.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - scyllaclusters
    - scylladbdatacenters
    scope: "*"
  - apiGroups:
    - stackgres.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - sgclusters
    - sgshardedclusters
    scope: "*"
  - apiGroups:
    - valkey.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - valkeyclusters
    scope: "*"
  - apiGroups:
    - workloads.kubeblocks.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - instancesets
    scope: "*"
  - apiGroups:
    - zookeeper.pravega.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - zookeeperclusters
    scope: "*"
  sideEffects: NoneOnDryRun
  timeoutSeconds: 3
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
  - expression: "!(request.userInfo.username in [\"system:apiserver\",\"system:kube-controller-manager\",\"system:serviceaccount:kube-system:ephemeral-volume-controller\",\"system:serviceaccount:kube-system:generic-garbage-collector\",\"system:serviceaccount:kube-system:namespace-controller\",\"system:serviceaccount:kube-system:persistent-volume-binder\",\"system:serviceaccount:kube-system:statefulset-controller\"])"
    name: not-housekeeping
  - expression: "!has(oldObject.metadata.deletionTimestamp)"
    name: not-being-deleted
  matchPolicy: Equivalent
  name: delete.data.firebreak.dev
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - namespaces
    - persistentvolumeclaims
    - persistentvolumes
    scope: "*"
  - apiGroups:
    - apiextensions.k8s.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - customresourcedefinitions
    scope: "*"
  - apiGroups:
    - apps
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - statefulsets
    scope: "*"
  - apiGroups:
    - barmancloud.cnpg.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - objectstores
    scope: "*"
  - apiGroups:
    - firebreak.dev
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - blastradiuspolicies
    scope: "*"
  - apiGroups:
    - k8s.mariadb.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - databases
    scope: "*"
  - apiGroups:
    - postgresql.cnpg.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - backups
    - databases
    scope: "*"
  - apiGroups:
    - ps.percona.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - perconaservermysqlbackups
    scope: "*"
  - apiGroups:
    - psmdb.percona.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - perconaservermongodbbackups
    scope: "*"
  - apiGroups:
    - pxc.percona.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - perconaxtradbclusterbackups
    scope: "*"
  - apiGroups:
    - snapshot.storage.k8s.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - volumesnapshots
    scope: "*"
  sideEffects: NoneOnDryRun
  timeoutSeconds: 3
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
  - expression: "oldObject == null || (has(object.spec)) != (has(oldObject.spec)) || (has(object.spec)) && object.spec != oldObject.spec || [\"postgres-operator.crunchydata.com/pgbackrest-restore\",\"pgv2.percona.com/pgbackrest-restore\"].exists(key, (object != null && has(object.metadata.annotations) && key in object.metadata.annotations ? object.metadata.annotations[key] : '') != (oldObject != null && has(oldObject.metadata.annotations) && key in oldObject.metadata.annotations ? oldObject.metadata.annotations[key] : ''))"
    name: may-destroy-data
  matchPolicy: Equivalent
  name: update.data.firebreak.dev
  rules:
  - apiGroups:
    - acid.zalan.do
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - postgresqls
    scope: "*"
  - apiGroups:
    - apps
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - statefulsets/scale
    scope: "*"
  - apiGroups:
    - k8s.mariadb.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - databases
    - mariadbs
    scope: "*"
  - apiGroups:
    - mysql.oracle.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - innodbclusters
    scope: "*"
  - apiGroups:
    - pgv2.percona.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - perconapgclusters
    scope: "*"
  - apiGroups:
    - postgres-operator.crunchydata.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - postgresclusters
    scope: "*"
  - apiGroups:
    - postgresql.cnpg.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - clusters
    - databases
    scope: "*"
  - apiGroups:
    - ps.percona.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - perconaservermysqls
    scope: "*"
  - apiGroups:
    - psmdb.percona.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - perconaservermongodbs
    scope: "*"
  - apiGroups:
    - pxc.percona.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - perconaxtradbclusters
    scope: "*"
  sideEffects: NoneOnDryRun
  timeoutSeconds: 3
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
  - expression: "!(request.userInfo.username in [\"system:apiserver\",\"system:kube-controller-manager\",\"system:serviceaccount:kube-system:ephemeral-volume-controller\",\"system:serviceaccount:kube-system:generic-garbage-collector\",\"system:serviceaccount:kube-system:namespace-controller\",\"system:serviceaccount:kube-system:persistent-volume-binder\",\"system:serviceaccount:kube-system:statefulset-controller\"])"
    name: not-housekeeping
  matchPolicy: Equivalent
  name: create.restore.firebreak.dev
  rules:
  - apiGroups:
    - k8s.mariadb.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - databases
    - restores
    scope: "*"
  - apiGroups:
    - pgv2.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - perconapgrestores
    scope: "*"
  - apiGroups:
    - postgresql.cnpg.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - databases
    scope: "*"
  - apiGroups:
    - ps.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - perconaservermysqlrestores
    scope: "*"
  - apiGroups:
    - psmdb.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - perconaservermongodbrestores
    scope: "*"
  - apiGroups:
    - pxc.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - perconaxtradbclusterrestores
    scope: "*"
  sideEffects: NoneOnDryRun
  timeoutSeconds: 3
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
  name: ping.data.firebreak.dev
  objectSelector:
    matchLabels:
      firebreak.dev/ping: data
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
      has(oldObject.metadata.annotations) && 'firebreak.dev/first-reclaim-policy' in
      oldObject.metadata.annotations && oldObject.spec.persistentVolumeReclaimPolicy ==
      'Retain' && has(oldObject.spec.claimRef) &&
      (object.spec.persistentVolumeReclaimPolicy != 'Retain' || !has(object.spec.claimRef) ||
      !has(object.spec.claimRef.namespace) || object.spec.claimRef.namespace != oldObject.spec.claimRef.namespace)
    name: frees-a-kept-volume
  matchPolicy: Equivalent
  name: update.volume.firebreak.dev
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - persistentvolumes
    scope: "*"
  sideEffects: NoneOnDryRun
  timeoutSeconds: 3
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
  matchPolicy: Equivalent
  name: create.resource.firebreak.dev
  rules:
  - apiGroups:
    - acid.zalan.do
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - postgresqls
    scope: "*"
  - apiGroups:
    - apps.foundationdb.org
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - foundationdbclusters
    scope: "*"
  - apiGroups:
    - apps.k8s.appscode.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - petsets
    scope: "*"
  - apiGroups:
    - apps.kubeblocks.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - clusters
    - components
    scope: "*"
  - apiGroups:
    - barmancloud.cnpg.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - objectstores
    scope: "*"
  - apiGroups:
    - cassandra.datastax.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - cassandradatacenters
    scope: "*"
  - apiGroups:
    - ceph.rook.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - cephclusters
    scope: "*"
  - apiGroups:
    - clickhouse-keeper.altinity.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - clickhousekeeperinstallations
    scope: "*"
  - apiGroups:
    - clickhouse.altinity.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - clickhouseinstallations
    scope: "*"
  - apiGroups:
    - cluster.redpanda.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - redpandas
    scope: "*"
  - apiGroups:
    - core.pingcap.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - clusters
    - pdgroups
    - pds
    - tikvgroups
    - tikvs
    scope: "*"
  - apiGroups:
    - core.strimzi.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - strimzipodsets
    scope: "*"
  - apiGroups:
    - crdb.cockroachlabs.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - crdbclusters
    - crdbnodes
    scope: "*"
  - apiGroups:
    - databases.spotahome.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - redisfailovers
    scope: "*"
  - apiGroups:
    - dragonflydb.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - dragonflies
    scope: "*"
  - apiGroups:
    - elasticsearch.k8s.elastic.co
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - elasticsearches
    scope: "*"
  - apiGroups:
    - etcd-operator.cozystack.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - etcdclusters
    - etcdmembers
    scope: "*"
  - apiGroups:
    - etcd.aenix.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - etcdclusters
    scope: "*"
  - apiGroups:
    - k8s.mariadb.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - mariadbs
    scope: "*"
  - apiGroups:
    - k8ssandra.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - k8ssandraclusters
    scope: "*"
  - apiGroups:
    - kafka.strimzi.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - kafkanodepools
    - kafkas
    scope: "*"
  - apiGroups:
    - kubedb.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - mariadbs
    - mongodbs
    - mssqlservers
    - mysqls
    - postgreses
    - redises
    scope: "*"
  - apiGroups:
    - minio.min.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - tenants
    scope: "*"
  - apiGroups:
    - moco.cybozu.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - mysqlclusters
    scope: "*"
  - apiGroups:
    - mongodbcommunity.mongodb.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - mongodbcommunity
    scope: "*"
  - apiGroups:
    - mysql.oracle.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - innodbclusters
    scope: "*"
  - apiGroups:
    - opensearch.opster.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - opensearchclusters
    scope: "*"
  - apiGroups:
    - opensearch.org
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - opensearchclusters
    scope: "*"
  - apiGroups:
    - operator.etcd.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - etcdclusters
    scope: "*"
  - apiGroups:
    - operator.victoriametrics.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - vlclusters
    - vmclusters
    scope: "*"
  - apiGroups:
    - pgv2.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - perconapgclusters
    scope: "*"
  - apiGroups:
    - pingcap.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - tidbclusters
    scope: "*"
  - apiGroups:
    - planetscale.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - etcdlockservers
    - vitesscells
    - vitessclusters
    - vitesskeyspaces
    - vitessshards
    scope: "*"
  - apiGroups:
    - postgres-operator.crunchydata.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - postgresclusters
    scope: "*"
  - apiGroups:
    - postgresql.cnpg.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - clusters
    scope: "*"
  - apiGroups:
    - ps.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - perconaservermysqls
    scope: "*"
  - apiGroups:
    - psmdb.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - perconaservermongodbs
    scope: "*"
  - apiGroups:
    - pxc.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - perconaxtradbclusters
    scope: "*"
  - apiGroups:
    - rabbitmq.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - rabbitmqclusters
    scope: "*"
  - apiGroups:
    - redis.redis.opstreelabs.in
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - redis
    - redisclusters
    - redisreplications
    scope: "*"
  - apiGroups:
    - scylla.scylladb.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - scyllaclusters
    - scylladbdatacenters
    scope: "*"
  - apiGroups:
    - stackgres.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - sgclusters
    - sgshardedclusters
    scope: "*"
  - apiGroups:
    - valkey.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - valkeyclusters
    scope: "*"
  - apiGroups:
    - workloads.kubeblocks.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - instancesets
    scope: "*"
  - apiGroups:
    - zookeeper.pravega.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    resources:
    - zookeeperclusters
    scope: "*"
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
  - expression: "!(request.userInfo.username.startsWith('system:serviceaccount:kube-system:') || request.userInfo.username.startsWith('system:kube-') || request.userInfo.username.startsWith('system:node:'))"
    name: not-the-cluster-itself
  - expression: >-
      (has(object.spec)) != (has(oldObject.spec)) || (has(object.spec)) &&
      object.spec != oldObject.spec
    name: spec-changed
  matchPolicy: Equivalent
  name: update.resource.firebreak.dev
  rules:
  - apiGroups:
    - apps.foundationdb.org
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - foundationdbclusters
    scope: "*"
  - apiGroups:
    - apps.k8s.appscode.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - petsets
    scope: "*"
  - apiGroups:
    - apps.kubeblocks.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - clusters
    - components
    scope: "*"
  - apiGroups:
    - barmancloud.cnpg.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - objectstores
    scope: "*"
  - apiGroups:
    - cassandra.datastax.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - cassandradatacenters
    scope: "*"
  - apiGroups:
    - ceph.rook.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - cephclusters
    scope: "*"
  - apiGroups:
    - clickhouse-keeper.altinity.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - clickhousekeeperinstallations
    scope: "*"
  - apiGroups:
    - clickhouse.altinity.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - clickhouseinstallations
    scope: "*"
  - apiGroups:
    - cluster.redpanda.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - redpandas
    scope: "*"
  - apiGroups:
    - core.pingcap.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - clusters
    - pdgroups
    - pds
    - tikvgroups
    - tikvs
    scope: "*"
  - apiGroups:
    - core.strimzi.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - strimzipodsets
    scope: "*"
  - apiGroups:
    - crdb.cockroachlabs.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - crdbclusters
    - crdbnodes
    scope: "*"
  - apiGroups:
    - databases.spotahome.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - redisfailovers
    scope: "*"
  - apiGroups:
    - dragonflydb.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - dragonflies
    scope: "*"
  - apiGroups:
    - elasticsearch.k8s.elastic.co
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - elasticsearches
    scope: "*"
  - apiGroups:
    - etcd-operator.cozystack.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - etcdclusters
    - etcdmembers
    scope: "*"
  - apiGroups:
    - etcd.aenix.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - etcdclusters
    scope: "*"
  - apiGroups:
    - k8s.mariadb.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - backups
    - physicalbackups
    scope: "*"
  - apiGroups:
    - k8ssandra.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - k8ssandraclusters
    scope: "*"
  - apiGroups:
    - kafka.strimzi.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - kafkanodepools
    - kafkas
    scope: "*"
  - apiGroups:
    - kubedb.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - mariadbs
    - mongodbs
    - mssqlservers
    - mysqls
    - postgreses
    - redises
    scope: "*"
  - apiGroups:
    - minio.min.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - tenants
    scope: "*"
  - apiGroups:
    - moco.cybozu.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - mysqlclusters
    scope: "*"
  - apiGroups:
    - mongodbcommunity.mongodb.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - mongodbcommunity
    scope: "*"
  - apiGroups:
    - opensearch.opster.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - opensearchclusters
    scope: "*"
  - apiGroups:
    - opensearch.org
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - opensearchclusters
    scope: "*"
  - apiGroups:
    - operator.etcd.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - etcdclusters
    scope: "*"
  - apiGroups:
    - operator.victoriametrics.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - vlclusters
    - vmclusters
    scope: "*"
  - apiGroups:
    - pingcap.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - tidbclusters
    scope: "*"
  - apiGroups:
    - planetscale.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - etcdlockservers
    - vitesscells
    - vitessclusters
    - vitesskeyspaces
    - vitessshards
    scope: "*"
  - apiGroups:
    - postgresql.cnpg.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - poolers
    - scheduledbackups
    scope: "*"
  - apiGroups:
    - rabbitmq.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - rabbitmqclusters
    scope: "*"
  - apiGroups:
    - redis.redis.opstreelabs.in
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - redis
    - redisclusters
    - redisreplications
    scope: "*"
  - apiGroups:
    - scylla.scylladb.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - scyllaclusters
    - scylladbdatacenters
    scope: "*"
  - apiGroups:
    - stackgres.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - sgclusters
    - sgshardedclusters
    scope: "*"
  - apiGroups:
    - valkey.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - valkeyclusters
    scope: "*"
  - apiGroups:
    - workloads.kubeblocks.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - instancesets
    scope: "*"
  - apiGroups:
    - zookeeper.pravega.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - zookeeperclusters
    scope: "*"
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
  - expression: "!(request.userInfo.username.startsWith('system:serviceaccount:kube-system:') || request.userInfo.username.startsWith('system:kube-') || request.userInfo.username.startsWith('system:node:'))"
    name: not-the-cluster-itself
  - expression: >-
      request.resource.group != 'apps' || !has(object.spec) ||
      !has(object.spec.replicas) || !has(oldObject.spec) || !has(oldObject.spec.replicas) ||
      oldObject.spec.replicas == 1
    name: may-harm
  matchPolicy: Equivalent
  name: update.scale.firebreak.dev
  rules:
  - apiGroups:
    - acid.zalan.do
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - postgresqls/scale
    scope: "*"
  - apiGroups:
    - apps
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - deployments/scale
    scope: "*"
  - apiGroups:
    - apps.foundationdb.org
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - foundationdbclusters/scale
    scope: "*"
  - apiGroups:
    - apps.k8s.appscode.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - petsets/scale
    scope: "*"
  - apiGroups:
    - apps.kubeblocks.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - clusters/scale
    - components/scale
    scope: "*"
  - apiGroups:
    - cassandra.datastax.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - cassandradatacenters/scale
    scope: "*"
  - apiGroups:
    - ceph.rook.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - cephclusters/scale
    scope: "*"
  - apiGroups:
    - clickhouse-keeper.altinity.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - clickhousekeeperinstallations/scale
    scope: "*"
  - apiGroups:
    - clickhouse.altinity.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - clickhouseinstallations/scale
    scope: "*"
  - apiGroups:
    - cluster.redpanda.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - redpandas/scale
    scope: "*"
  - apiGroups:
    - core.pingcap.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - clusters/scale
    - pdgroups/scale
    - pds/scale
    - tikvgroups/scale
    - tikvs/scale
    scope: "*"
  - apiGroups:
    - core.strimzi.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - strimzipodsets/scale
    scope: "*"
  - apiGroups:
    - crdb.cockroachlabs.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - crdbclusters/scale
    - crdbnodes/scale
    scope: "*"
  - apiGroups:
    - databases.spotahome.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - redisfailovers/scale
    scope: "*"
  - apiGroups:
    - dragonflydb.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - dragonflies/scale
    scope: "*"
  - apiGroups:
    - elasticsearch.k8s.elastic.co
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - elasticsearches/scale
    scope: "*"
  - apiGroups:
    - etcd-operator.cozystack.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - etcdclusters/scale
    - etcdmembers/scale
    scope: "*"
  - apiGroups:
    - etcd.aenix.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - etcdclusters/scale
    scope: "*"
  - apiGroups:
    - k8s.mariadb.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - mariadbs/scale
    scope: "*"
  - apiGroups:
    - k8ssandra.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - k8ssandraclusters/scale
    scope: "*"
  - apiGroups:
    - kafka.strimzi.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - kafkanodepools/scale
    - kafkas/scale
    scope: "*"
  - apiGroups:
    - kubedb.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - mariadbs/scale
    - mongodbs/scale
    - mssqlservers/scale
    - mysqls/scale
    - postgreses/scale
    - redises/scale
    scope: "*"
  - apiGroups:
    - minio.min.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - tenants/scale
    scope: "*"
  - apiGroups:
    - moco.cybozu.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - mysqlclusters/scale
    scope: "*"
  - apiGroups:
    - mongodbcommunity.mongodb.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - mongodbcommunity/scale
    scope: "*"
  - apiGroups:
    - mysql.oracle.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - innodbclusters/scale
    scope: "*"
  - apiGroups:
    - opensearch.opster.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - opensearchclusters/scale
    scope: "*"
  - apiGroups:
    - opensearch.org
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - opensearchclusters/scale
    scope: "*"
  - apiGroups:
    - operator.etcd.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - etcdclusters/scale
    scope: "*"
  - apiGroups:
    - operator.victoriametrics.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - vlclusters/scale
    - vmclusters/scale
    scope: "*"
  - apiGroups:
    - pgv2.percona.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - perconapgclusters/scale
    scope: "*"
  - apiGroups:
    - pingcap.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - tidbclusters/scale
    scope: "*"
  - apiGroups:
    - planetscale.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - etcdlockservers/scale
    - vitesscells/scale
    - vitessclusters/scale
    - vitesskeyspaces/scale
    - vitessshards/scale
    scope: "*"
  - apiGroups:
    - postgres-operator.crunchydata.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - postgresclusters/scale
    scope: "*"
  - apiGroups:
    - postgresql.cnpg.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - clusters/scale
    scope: "*"
  - apiGroups:
    - ps.percona.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - perconaservermysqls/scale
    scope: "*"
  - apiGroups:
    - psmdb.percona.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - perconaservermongodbs/scale
    scope: "*"
  - apiGroups:
    - pxc.percona.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - perconaxtradbclusters/scale
    scope: "*"
  - apiGroups:
    - rabbitmq.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - rabbitmqclusters/scale
    scope: "*"
  - apiGroups:
    - redis.redis.opstreelabs.in
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - redis/scale
    - redisclusters/scale
    - redisreplications/scale
    scope: "*"
  - apiGroups:
    - scylla.scylladb.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - scyllaclusters/scale
    - scylladbdatacenters/scale
    scope: "*"
  - apiGroups:
    - stackgres.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - sgclusters/scale
    - sgshardedclusters/scale
    scope: "*"
  - apiGroups:
    - valkey.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - valkeyclusters/scale
    scope: "*"
  - apiGroups:
    - workloads.kubeblocks.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - instancesets/scale
    scope: "*"
  - apiGroups:
    - zookeeper.pravega.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - zookeeperclusters/scale
    scope: "*"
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
  - expression: "!(request.userInfo.username.startsWith('system:serviceaccount:kube-system:') || request.userInfo.username.startsWith('system:kube-') || request.userInfo.username.startsWith('system:node:'))"
    name: not-the-cluster-itself
  - expression: "!has(oldObject.metadata.deletionTimestamp)"
    name: not-being-deleted
  matchPolicy: Equivalent
  name: delete.support.firebreak.dev
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - nodes
    - services
    scope: "*"
  - apiGroups:
    - batch
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - cronjobs
    scope: "*"
  - apiGroups:
    - k8s.mariadb.com
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - backups
    - physicalbackups
    scope: "*"
  - apiGroups:
    - postgresql.cnpg.io
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - poolers
    - scheduledbackups
    scope: "*"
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
  - expression: "!(request.userInfo.username.startsWith('system:serviceaccount:kube-system:') || request.userInfo.username.startsWith('system:kube-') || request.userInfo.username.startsWith('system:node:'))"
    name: not-the-cluster-itself
  - expression: "!has(oldObject.metadata.deletionTimestamp)"
    name: not-being-deleted
  matchPolicy: Equivalent
  name: delete.operator.firebreak.dev
  objectSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values:
      - cloudnative-pg
      - mariadb-operator
      - mysql-operator
      - percona-postgresql-operator
      - percona-server-mongodb-operator
      - percona-server-mysql-operator
      - percona-xtradb-cluster-operator
      - pg-operator
      - pgo
      - postgres-operator
      - ps-operator
      - psmdb-operator
      - pxc-operator
  rules:
  - apiGroups:
    - apps
    apiVersions:
    - "*"
    operations:
    - DELETE
    resources:
    - deployments
    scope: "*"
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
  - expression: "!(request.userInfo.username.startsWith('system:serviceaccount:kube-system:') || request.userInfo.username.startsWith('system:kube-') || request.userInfo.username.startsWith('system:node:'))"
    name: not-the-cluster-itself
  - expression: >-
      oldObject == null || (has(object.spec)) != (has(oldObject.spec)) ||
      (has(object.spec)) && object.spec != oldObject.spec
    name: spec-changed
  matchPolicy: Equivalent
  name: write.autoscaler.firebreak.dev
  rules:
  - apiGroups:
    - autoscaling
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - horizontalpodautoscalers
    scope: "*"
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
  - expression: "!(request.userInfo.username.startsWith('system:serviceaccount:kube-system:') || request.userInfo.username.startsWith('system:kube-') || request.userInfo.username.startsWith('system:node:'))"
    name: not-the-cluster-itself
  - expression: >-
      ((has(object.spec) && has(object.spec.selector)) != (has(oldObject.spec) &&
      has(oldObject.spec.selector)) || (has(object.spec) && has(object.spec.selector)) &&
      object.spec.selector != oldObject.spec.selector) || ((has(object.spec) &&
      has(object.spec.ports)) != (has(oldObject.spec) && has(oldObject.spec.ports)) ||
      (has(object.spec) && has(object.spec.ports)) && object.spec.ports !=
      oldObject.spec.ports)
    name: route-changed
  matchPolicy: Equivalent
  name: update.service.firebreak.dev
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - services
    scope: "*"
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
  - expression: "!(request.userInfo.username.startsWith('system:serviceaccount:kube-system:') || request.userInfo.username.startsWith('system:kube-') || request.userInfo.username.startsWith('system:node:'))"
    name: not-the-cluster-itself
  matchPolicy: Equivalent
  name: resize.pod.firebreak.dev
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - pods/resize
    scope: "*"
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
  - expression: "!(oldObject == null || (has(object.spec)) != (has(oldObject.spec)) || (has(object.spec)) && object.spec != oldObject.spec || [\"postgres-operator.crunchydata.com/pgbackrest-restore\",\"pgv2.percona.com/pgbackrest-restore\"].exists(key, (object != null && has(object.metadata.annotations) && key in object.metadata.annotations ? object.metadata.annotations[key] : '') != (oldObject != null && has(oldObject.metadata.annotations) && key in oldObject.metadata.annotations ? oldObject.metadata.annotations[key] : ''))) && [\"cnpg.io/fencedInstances\",\"cnpg.io/hibernation\",\"cnpg.io/reconciliationLoop\",\"kubectl.kubernetes.io/restartedAt\"].exists(key, (object != null && has(object.metadata.annotations) && key in object.metadata.annotations ? object.metadata.annotations[key] : '') != (oldObject != null && has(oldObject.metadata.annotations) && key in oldObject.metadata.annotations ? oldObject.metadata.annotations[key] : ''))"
    name: pauses-or-restarts
  matchPolicy: Equivalent
  name: update.annotations.firebreak.dev
  rules:
  - apiGroups:
    - acid.zalan.do
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - postgresqls
    scope: "*"
  - apiGroups:
    - k8s.mariadb.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - mariadbs
    scope: "*"
  - apiGroups:
    - mysql.oracle.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - innodbclusters
    scope: "*"
  - apiGroups:
    - pgv2.percona.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - perconapgclusters
    scope: "*"
  - apiGroups:
    - postgres-operator.crunchydata.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - postgresclusters
    scope: "*"
  - apiGroups:
    - postgresql.cnpg.io
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - clusters
    scope: "*"
  - apiGroups:
    - ps.percona.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - perconaservermysqls
    scope: "*"
  - apiGroups:
    - psmdb.percona.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - perconaservermongodbs
    scope: "*"
  - apiGroups:
    - pxc.percona.com
    apiVersions:
    - "*"
    operations:
    - UPDATE
    resources:
    - perconaxtradbclusters
    scope: "*"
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
      has(object.metadata.annotations) &&
      ["firebreak.dev/deletion-confirmed-at","firebreak.dev/deletion-confirmed-by"].exists(key, key in object.metadata.annotations)
    name: is-signed
  - expression: "[\"firebreak.dev/confirm-deletion\",\"firebreak.dev/deletion-confirmed-at\",\"firebreak.dev/deletion-confirmed-by\"].exists(key, (object != null && has(object.metadata.annotations) && key in object.metadata.annotations ? object.metadata.annotations[key] : '') != (oldObject != null && has(oldObject.metadata.annotations) && key in oldObject.metadata.annotations ? oldObject.metadata.annotations[key] : ''))"
    name: changes-a-confirmation
  matchPolicy: Equivalent
  name: sign.confirmation.firebreak.dev
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - namespaces
    - persistentvolumeclaims
    - persistentvolumes
    scope: "*"
  - apiGroups:
    - acid.zalan.do
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - postgresqls
    scope: "*"
  - apiGroups:
    - apiextensions.k8s.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - customresourcedefinitions
    scope: "*"
  - apiGroups:
    - apps
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - statefulsets
    scope: "*"
  - apiGroups:
    - apps.foundationdb.org
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - foundationdbclusters
    scope: "*"
  - apiGroups:
    - apps.k8s.appscode.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - petsets
    scope: "*"
  - apiGroups:
    - apps.kubeblocks.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - clusters
    - components
    scope: "*"
  - apiGroups:
    - barmancloud.cnpg.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - objectstores
    scope: "*"
  - apiGroups:
    - cassandra.datastax.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - cassandradatacenters
    scope: "*"
  - apiGroups:
    - ceph.rook.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - cephclusters
    scope: "*"
  - apiGroups:
    - clickhouse-keeper.altinity.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - clickhousekeeperinstallations
    scope: "*"
  - apiGroups:
    - clickhouse.altinity.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - clickhouseinstallations
    scope: "*"
  - apiGroups:
    - cluster.redpanda.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - redpandas
    scope: "*"
  - apiGroups:
    - core.pingcap.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - clusters
    - pdgroups
    - pds
    - tikvgroups
    - tikvs
    scope: "*"
  - apiGroups:
    - core.strimzi.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - strimzipodsets
    scope: "*"
  - apiGroups:
    - crdb.cockroachlabs.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - crdbclusters
    - crdbnodes
    scope: "*"
  - apiGroups:
    - databases.spotahome.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - redisfailovers
    scope: "*"
  - apiGroups:
    - dragonflydb.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - dragonflies
    scope: "*"
  - apiGroups:
    - elasticsearch.k8s.elastic.co
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - elasticsearches
    scope: "*"
  - apiGroups:
    - etcd-operator.cozystack.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - etcdclusters
    - etcdmembers
    scope: "*"
  - apiGroups:
    - etcd.aenix.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - etcdclusters
    scope: "*"
  - apiGroups:
    - k8s.mariadb.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - databases
    - mariadbs
    - restores
    scope: "*"
  - apiGroups:
    - k8ssandra.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - k8ssandraclusters
    scope: "*"
  - apiGroups:
    - kafka.strimzi.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - kafkanodepools
    - kafkas
    scope: "*"
  - apiGroups:
    - kubedb.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - mariadbs
    - mongodbs
    - mssqlservers
    - mysqls
    - postgreses
    - redises
    scope: "*"
  - apiGroups:
    - minio.min.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - tenants
    scope: "*"
  - apiGroups:
    - moco.cybozu.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - mysqlclusters
    scope: "*"
  - apiGroups:
    - mongodbcommunity.mongodb.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - mongodbcommunity
    scope: "*"
  - apiGroups:
    - mysql.oracle.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - innodbclusters
    scope: "*"
  - apiGroups:
    - opensearch.opster.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - opensearchclusters
    scope: "*"
  - apiGroups:
    - opensearch.org
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - opensearchclusters
    scope: "*"
  - apiGroups:
    - operator.etcd.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - etcdclusters
    scope: "*"
  - apiGroups:
    - operator.victoriametrics.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - vlclusters
    - vmclusters
    scope: "*"
  - apiGroups:
    - pgv2.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - perconapgclusters
    - perconapgrestores
    scope: "*"
  - apiGroups:
    - pingcap.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - tidbclusters
    scope: "*"
  - apiGroups:
    - planetscale.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - etcdlockservers
    - vitesscells
    - vitessclusters
    - vitesskeyspaces
    - vitessshards
    scope: "*"
  - apiGroups:
    - postgres-operator.crunchydata.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - postgresclusters
    scope: "*"
  - apiGroups:
    - postgresql.cnpg.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - backups
    - clusters
    - databases
    scope: "*"
  - apiGroups:
    - ps.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - perconaservermysqlbackups
    - perconaservermysqlrestores
    - perconaservermysqls
    scope: "*"
  - apiGroups:
    - psmdb.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - perconaservermongodbbackups
    - perconaservermongodbrestores
    - perconaservermongodbs
    scope: "*"
  - apiGroups:
    - pxc.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - perconaxtradbclusterbackups
    - perconaxtradbclusterrestores
    - perconaxtradbclusters
    scope: "*"
  - apiGroups:
    - rabbitmq.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - rabbitmqclusters
    scope: "*"
  - apiGroups:
    - redis.redis.opstreelabs.in
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - redis
    - redisclusters
    - redisreplications
    scope: "*"
  - apiGroups:
    - scylla.scylladb.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - scyllaclusters
    - scylladbdatacenters
    scope: "*"
  - apiGroups:
    - snapshot.storage.k8s.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - volumesnapshots
    scope: "*"
  - apiGroups:
    - stackgres.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - sgclusters
    - sgshardedclusters
    scope: "*"
  - apiGroups:
    - valkey.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - valkeyclusters
    scope: "*"
  - apiGroups:
    - workloads.kubeblocks.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - instancesets
    scope: "*"
  - apiGroups:
    - zookeeper.pravega.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - zookeeperclusters
    scope: "*"
  sideEffects: NoneOnDryRun
  timeoutSeconds: 3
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
  name: firebreak-data
webhooks:
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: firebreak
      namespace: firebreak
      path: /mutate/confirmations
      port: 443
  failurePolicy: Ignore
  matchConditions:
  - expression: "[\"firebreak.dev/approve-deletion\",\"firebreak.dev/confirm-deletion\",\"firebreak.dev/deletion-confirmed-at\",\"firebreak.dev/deletion-confirmed-by\"].exists(key, (object != null && has(object.metadata.annotations) && key in object.metadata.annotations ? object.metadata.annotations[key] : '') != (oldObject != null && has(oldObject.metadata.annotations) && key in oldObject.metadata.annotations ? oldObject.metadata.annotations[key] : ''))"
    name: changes-a-confirmation
  matchPolicy: Equivalent
  name: confirm.resource.firebreak.dev
  rules:
  - apiGroups:
    - ""
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - namespaces
    - persistentvolumeclaims
    - persistentvolumes
    scope: "*"
  - apiGroups:
    - acid.zalan.do
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - postgresqls
    scope: "*"
  - apiGroups:
    - apiextensions.k8s.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - customresourcedefinitions
    scope: "*"
  - apiGroups:
    - apps
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - statefulsets
    scope: "*"
  - apiGroups:
    - apps.foundationdb.org
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - foundationdbclusters
    scope: "*"
  - apiGroups:
    - apps.k8s.appscode.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - petsets
    scope: "*"
  - apiGroups:
    - apps.kubeblocks.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - clusters
    - components
    scope: "*"
  - apiGroups:
    - barmancloud.cnpg.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - objectstores
    scope: "*"
  - apiGroups:
    - cassandra.datastax.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - cassandradatacenters
    scope: "*"
  - apiGroups:
    - ceph.rook.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - cephclusters
    scope: "*"
  - apiGroups:
    - clickhouse-keeper.altinity.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - clickhousekeeperinstallations
    scope: "*"
  - apiGroups:
    - clickhouse.altinity.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - clickhouseinstallations
    scope: "*"
  - apiGroups:
    - cluster.redpanda.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - redpandas
    scope: "*"
  - apiGroups:
    - core.pingcap.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - clusters
    - pdgroups
    - pds
    - tikvgroups
    - tikvs
    scope: "*"
  - apiGroups:
    - core.strimzi.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - strimzipodsets
    scope: "*"
  - apiGroups:
    - crdb.cockroachlabs.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - crdbclusters
    - crdbnodes
    scope: "*"
  - apiGroups:
    - databases.spotahome.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - redisfailovers
    scope: "*"
  - apiGroups:
    - dragonflydb.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - dragonflies
    scope: "*"
  - apiGroups:
    - elasticsearch.k8s.elastic.co
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - elasticsearches
    scope: "*"
  - apiGroups:
    - etcd-operator.cozystack.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - etcdclusters
    - etcdmembers
    scope: "*"
  - apiGroups:
    - etcd.aenix.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - etcdclusters
    scope: "*"
  - apiGroups:
    - k8s.mariadb.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - databases
    - mariadbs
    - restores
    scope: "*"
  - apiGroups:
    - k8ssandra.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - k8ssandraclusters
    scope: "*"
  - apiGroups:
    - kafka.strimzi.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - kafkanodepools
    - kafkas
    scope: "*"
  - apiGroups:
    - kubedb.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - mariadbs
    - mongodbs
    - mssqlservers
    - mysqls
    - postgreses
    - redises
    scope: "*"
  - apiGroups:
    - minio.min.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - tenants
    scope: "*"
  - apiGroups:
    - moco.cybozu.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - mysqlclusters
    scope: "*"
  - apiGroups:
    - mongodbcommunity.mongodb.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - mongodbcommunity
    scope: "*"
  - apiGroups:
    - mysql.oracle.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - innodbclusters
    scope: "*"
  - apiGroups:
    - opensearch.opster.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - opensearchclusters
    scope: "*"
  - apiGroups:
    - opensearch.org
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - opensearchclusters
    scope: "*"
  - apiGroups:
    - operator.etcd.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - etcdclusters
    scope: "*"
  - apiGroups:
    - operator.victoriametrics.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - vlclusters
    - vmclusters
    scope: "*"
  - apiGroups:
    - pgv2.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - perconapgclusters
    - perconapgrestores
    scope: "*"
  - apiGroups:
    - pingcap.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - tidbclusters
    scope: "*"
  - apiGroups:
    - planetscale.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - etcdlockservers
    - vitesscells
    - vitessclusters
    - vitesskeyspaces
    - vitessshards
    scope: "*"
  - apiGroups:
    - postgres-operator.crunchydata.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - postgresclusters
    scope: "*"
  - apiGroups:
    - postgresql.cnpg.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - backups
    - clusters
    - databases
    scope: "*"
  - apiGroups:
    - ps.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - perconaservermysqlbackups
    - perconaservermysqlrestores
    - perconaservermysqls
    scope: "*"
  - apiGroups:
    - psmdb.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - perconaservermongodbbackups
    - perconaservermongodbrestores
    - perconaservermongodbs
    scope: "*"
  - apiGroups:
    - pxc.percona.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - perconaxtradbclusterbackups
    - perconaxtradbclusterrestores
    - perconaxtradbclusters
    scope: "*"
  - apiGroups:
    - rabbitmq.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - rabbitmqclusters
    scope: "*"
  - apiGroups:
    - redis.redis.opstreelabs.in
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - redis
    - redisclusters
    - redisreplications
    scope: "*"
  - apiGroups:
    - scylla.scylladb.com
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - scyllaclusters
    - scylladbdatacenters
    scope: "*"
  - apiGroups:
    - snapshot.storage.k8s.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - volumesnapshots
    scope: "*"
  - apiGroups:
    - stackgres.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - sgclusters
    - sgshardedclusters
    scope: "*"
  - apiGroups:
    - valkey.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - valkeyclusters
    scope: "*"
  - apiGroups:
    - workloads.kubeblocks.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - instancesets
    scope: "*"
  - apiGroups:
    - zookeeper.pravega.io
    apiVersions:
    - "*"
    operations:
    - CREATE
    - UPDATE
    resources:
    - zookeeperclusters
    scope: "*"
  sideEffects: None
  timeoutSeconds: 3
