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
