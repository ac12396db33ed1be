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
