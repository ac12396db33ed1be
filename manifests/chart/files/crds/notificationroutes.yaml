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
