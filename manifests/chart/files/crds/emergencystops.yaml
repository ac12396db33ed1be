# Generated from the `spec` types in src; do not edit. Also printed by `firebreak crds`.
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
        description: >-
          While an EmergencyStop exists, no experiment starts in its scope and running
          ones are aborted.
        properties:
          spec:
            description: |-
              While an EmergencyStop exists, no experiment starts in its scope and running ones are aborted.
              Delete it to lift the stop.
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
                      Selects experiments that hit pods in namespaces with these labels. Defaults to all
                      namespaces.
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
            type: object
          status:
            description: Observed state of an EmergencyStop.
            properties:
              since:
                description: Time since which the stop has been in force.
                format: date-time
                maxLength: 40
                type: string
              stopped:
                default: 0
                description: Number of runs that have been stopped.
                minimum: 0.0
                type: integer
              stopping:
                default: 0
                description: Number of runs that are being stopped.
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
