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
