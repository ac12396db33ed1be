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
