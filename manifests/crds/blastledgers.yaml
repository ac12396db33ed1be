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
