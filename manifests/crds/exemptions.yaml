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
