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
