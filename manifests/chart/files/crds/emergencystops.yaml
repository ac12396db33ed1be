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
