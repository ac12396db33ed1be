# Generated from the `spec` types in src; do not edit. Also printed by `firebreak crds`.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: experimentruns.firebreak.dev
spec:
  group: firebreak.dev
  names:
    categories:
    - firebreak
    kind: ExperimentRun
    plural: experimentruns
    shortNames:
    - run
    - runs
    singular: experimentrun
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.experiment
      name: Experiment
      type: string
    - jsonPath: .status.phase
      name: Phase
      type: string
    - jsonPath: .status.outcome
      name: Outcome
      type: string
    - jsonPath: .status.reason
      name: Reason
      type: string
    - jsonPath: .status.pinned[*].name
      name: Targets
      type: string
    - jsonPath: .status.recovery.took
      name: Recovery
      type: string
    - jsonPath: .status.injection.verified
      name: Verified
      type: boolean
    - jsonPath: .status.checks[?(@.name=='Availability')].seen
      name: Availability
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: >-
          One execution of a sanctioned experiment. Its status records everything that
          happened.
        properties:
          spec:
            description: >-
              One execution of a sanctioned experiment. Its status records everything that
              happened.
            properties:
              abort:
                description: Set to true to abort the run.
                type: boolean
              approvedBy:
                description: |-
                  Set this to approve the run. Its text is a comment: the annotation `firebreak.dev/approver` holds
                  the authenticated user.
                maxLength: 253
                minLength: 1
                type: string
              dryRun:
                description: If true, all checks are performed but nothing is injected.
                type: boolean
              experiment:
                description: Name of the SanctionedExperiment, in the same namespace.
                maxLength: 63
                minLength: 1
                type: string
              frozen:
                description: Snapshot of the experiment's spec when the run was created. Set by firebreak.
                properties:
                  approval:
                    description: |-
                      Whether a person must approve runs. `Once` requires the annotation `firebreak.dev/approved`
                      to equal the experiment's generation. `Required` requires `spec.approvedBy` on each run
                      before its starting deadline. Defaults to `Never`.
                    enum:
                    - Never
                    - Once
                    - Required
                    type: string
                  backup:
                    description: Backup requirements before injection. Only for databases.
                    properties:
                      before:
                        description: |-
                          Whether to take a backup before injection: `Never`, `IfStale` (if the latest is older than
                          `maxAge`) or `Always`. Defaults to `Never`.
                        enum:
                        - Never
                        - IfStale
                        - Always
                        type: string
                      maxAge:
                        description: |-
                          Maximum age of the latest backup. With `IfStale` an older backup causes a new one, and the
                          default is `24h`. With `Never` it causes the run to be skipped, and by default any age is
                          accepted.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                    type: object
                  concurrency:
                    description: |-
                      Behaviour when a tick is due while another run is open. `Forbid` skips the tick. `Replace`
                      aborts the open run and starts a new one once it has closed, if that is within the starting
                      deadline. Defaults to `Forbid`.
                    enum:
                    - Forbid
                    - Replace
                    type: string
                  database:
                    description: The database to target.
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
                  evidenceProbe:
                    description: |-
                      Name of a probe in `safety.probes` that is expected to fail while the fault is in effect. Its failure
                      verifies the fault and aborts nothing. If it is an `exec` probe, it runs in the target.
                    maxLength: 63
                    minLength: 1
                    type: string
                  history:
                    description: Number of closed runs to retain.
                    properties:
                      failed:
                        description: |-
                          Number of runs with any other outcome to retain. Defaults to 10. Even with 0, such a run stays
                          until a later one has a result, because alerts need it.
                        minimum: 0.0
                        type: integer
                      passed:
                        description: Number of passed or skipped runs to retain. Defaults to 10.
                        minimum: 0.0
                        type: integer
                    type: object
                  hypothesis:
                    description: A sentence that states the expected behaviour.
                    maxLength: 1024
                    minLength: 1
                    type: string
                  jitter:
                    description: |-
                      Maximum random delay added to the start of a run. A given tick always gets the same delay.
                      Defaults to no delay.
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                    type: string
                  load:
                    description: |-
                      Additional writes of each `WriteThenRead` probe in `safety.probes`, from pre-flight until the run
                      ends. They make it likely that a failover which can lose writes does so.
                    properties:
                      connections:
                        description: Number of connections that are held open.
                        maximum: 16.0
                        minimum: 1.0
                        type: integer
                      writesPerSecond:
                        description: Maximum rate of all these connections together.
                        maximum: 100.0
                        minimum: 1.0
                        type: integer
                    required:
                    - connections
                    - writesPerSecond
                    type: object
                  minimumInterval:
                    description: |-
                      Minimum time between two runs on the same database, measured from a run's tick, or from its
                      creation if it was started manually. Defaults to twice the recovery deadline, and at least
                      `10m`.
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                    type: string
                  native:
                    description: A fault that firebreak injects itself, without a chaos tool.
                    properties:
                      drain:
                        description: Cordons the nodes of the pods, and optionally evicts the pods.
                        properties:
                          count:
                            description: Number of pods whose nodes are cordoned. Defaults to 1.
                            minimum: 0.0
                            pattern: ^([0-9]|[1-9][0-9]|100)%$
                            x-kubernetes-int-or-string: true
                          duration:
                            description: Time for which the nodes stay cordoned.
                            maxLength: 32
                            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                            type: string
                          evict:
                            description: |-
                              Whether to also evict the pods of the database or workload from these nodes. Defaults to
                              false, which only prevents new pods from being scheduled there.
                            type: boolean
                        required:
                        - duration
                        type: object
                      partition:
                        description: |-
                          Isolates pods with a NetworkPolicy. Many network plugins leave established connections alone;
                          a run whose database goes on replicating is inconclusive.
                        properties:
                          count:
                            description: Number of pods. Defaults to 1.
                            minimum: 0.0
                            pattern: ^([0-9]|[1-9][0-9]|100)%$
                            x-kubernetes-int-or-string: true
                          direction:
                            description: "Traffic to block: `Ingress`, `Egress` or `Both`. Defaults to `Both`."
                            enum:
                            - Ingress
                            - Egress
                            - Both
                            type: string
                          duration:
                            description: Duration of the partition.
                            maxLength: 32
                            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                            type: string
                        required:
                        - duration
                        type: object
                      podDelete:
                        description: Deletes or evicts pods.
                        properties:
                          count:
                            description: Number of pods. Defaults to 1.
                            minimum: 0.0
                            pattern: ^([0-9]|[1-9][0-9]|100)%$
                            x-kubernetes-int-or-string: true
                          grace:
                            description: >-
                              Termination grace period. Defaults to the pod's own. `0s` kills the pod
                              immediately.
                            maxLength: 32
                            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                            type: string
                          how:
                            description: "`Delete` ignores PodDisruptionBudgets; `Evict` respects them. Defaults to `Delete`."
                            enum:
                            - Delete
                            - Evict
                            type: string
                        type: object
                      restore:
                        description: "Breaks nothing: restores a backup into a scratch instance and checks its data."
                        properties:
                          ago:
                            description: Restore to this long before the run. Excludes `pointInTime`.
                            maxLength: 32
                            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                            type: string
                          assertions:
                            description: Queries that must return the expected values.
                            items:
                              description: >-
                                A query that returns one value. Without `equals`, `min` and `max`, the value
                                must be true or 1.
                              properties:
                                equals:
                                  description: Expected value, as text.
                                  maxLength: 256
                                  type: string
                                max:
                                  description: Highest accepted number.
                                  format: double
                                  type: number
                                min:
                                  description: Lowest accepted number.
                                  format: double
                                  type: number
                                name:
                                  description: Name of the assertion, unique within the drill.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                query:
                                  description: The query.
                                  maxLength: 4096
                                  minLength: 1
                                  type: string
                              required:
                              - name
                              - query
                              type: object
                            maxItems: 16
                            type: array
                          dataTimeQuery:
                            description: |-
                              Query that returns the time of the newest recovered data, as a timestamp or in seconds since
                              1970. A timestamp without a zone is in UTC.
                            maxLength: 4096
                            minLength: 1
                            type: string
                          job:
                            description: |-
                              Spec of a Job whose pod is the scratch instance. Only its `template` is used. Required
                              unless the database belongs to CloudNativePG, Crunchy Postgres or Percona XtraDB Cluster.
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                          pointInTime:
                            description: >-
                              Time to restore to. By default, everything that was backed up and archived is
                              restored.
                            format: date-time
                            maxLength: 40
                            type: string
                          rpo:
                            description: "Recovery point objective: the run fails if the recovered data is older."
                            maxLength: 32
                            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                            type: string
                          rto:
                            description: "Recovery time objective: the run fails if the instance takes longer to come up."
                            maxLength: 32
                            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                            type: string
                          schedulingTimeout:
                            description: |-
                              Time for which a pod may be unschedulable, be refused, or fail to pull its image. Defaults
                              to `2m`.
                            maxLength: 32
                            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                            type: string
                          sql:
                            description: |-
                              Login for the queries. `host` must be omitted. The other fields have the defaults of an SQL
                              probe.
                            properties:
                              caKey:
                                description: Key of the CA certificate. Defaults to `ca.crt`.
                                maxLength: 253
                                minLength: 1
                                type: string
                              caSecret:
                                description: |-
                                  Name of a ConfigMap or Secret with the CA that signed the server's certificate. Defaults to
                                  the CA in `credentialsSecret`, then to the operator's CA if the host is the operator's
                                  Service, then to the public CAs.
                                maxLength: 253
                                minLength: 1
                                type: string
                              credentialsSecret:
                                description: |-
                                  Name of a Secret in the experiment's namespace with the username and password. Defaults to
                                  the one that the database's resource names, or else that its operator creates.
                                maxLength: 253
                                minLength: 1
                                type: string
                              database:
                                description: |-
                                  Name of the database. Defaults to the one that the database's resource names, or else that
                                  its operator creates.
                                maxLength: 63
                                minLength: 1
                                type: string
                              engine:
                                description: Wire protocol of a database.
                                enum:
                                - PostgreSQL
                                - MySQL
                                type: string
                              host:
                                description: Host of the database server. Defaults to the operator's Service for writes.
                                maxLength: 253
                                minLength: 1
                                type: string
                              memberHealth:
                                description: |-
                                  Whether to log in to each member of the target to read its replication state. Defaults to
                                  true.
                                type: boolean
                              memberPort:
                                description: |-
                                  Port of the database server in the members' pods. Defaults to `port`, or to the engine's
                                  standard port if `port` is that of a well-known pooler or proxy.
                                maximum: 65535.0
                                minimum: 1.0
                                type: integer
                              mode:
                                description: |-
                                  `Read` selects a constant. `WriteThenRead` writes numbered rows to the table
                                  `firebreak_probe` and reads them back, to detect lost, duplicated or late rows. Defaults to
                                  `Read`.
                                enum:
                                - Read
                                - WriteThenRead
                                type: string
                              passwordKey:
                                description: Key of the password in `credentialsSecret`. Defaults to `password`.
                                maxLength: 253
                                minLength: 1
                                type: string
                              port:
                                description: Port of the database server. Defaults to the engine's standard port.
                                maximum: 65535.0
                                minimum: 1.0
                                type: integer
                              serverName:
                                description: >-
                                  Name that the certificates of the server and of the members must have. Defaults
                                  to `host`.
                                maxLength: 253
                                minLength: 1
                                type: string
                              tls:
                                description: |-
                                  `Verify` encrypts and verifies the server's certificate, `Encrypt` encrypts without
                                  verifying, and `Disable` turns TLS off. Defaults to `Verify`.
                                enum:
                                - Verify
                                - Encrypt
                                - Disable
                                type: string
                              username:
                                description: Name of the user, if `credentialsSecret` holds only a password.
                                maxLength: 128
                                minLength: 1
                                type: string
                              usernameKey:
                                description: Key of the username in `credentialsSecret`. Defaults to `username`.
                                maxLength: 253
                                minLength: 1
                                type: string
                            type: object
                          storageClass:
                            description: StorageClass of an operator's scratch volumes. Defaults to that of the database.
                            maxLength: 253
                            minLength: 1
                            type: string
                          timeout:
                            description: >-
                              Time allowed until the instance is up. Defaults to `1h`, or to twice `rto` if
                              that is longer.
                            maxLength: 32
                            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                            type: string
                        type: object
                      scale:
                        description: Scales the workload down, then back up.
                        properties:
                          by:
                            description: Number of replicas to remove.
                            minimum: 0.0
                            pattern: ^([0-9]|[1-9][0-9]|100)%$
                            x-kubernetes-int-or-string: true
                          duration:
                            description: Time for which the workload stays scaled down.
                            maxLength: 32
                            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                            type: string
                        required:
                        - by
                        - duration
                        type: object
                      stress:
                        description: Runs a Job that consumes CPU or memory on the nodes of the pods.
                        properties:
                          command:
                            description: Command to run in the container.
                            items:
                              type: string
                            maxItems: 64
                            minItems: 1
                            type: array
                          count:
                            description: Number of pods whose nodes are stressed. Defaults to 1.
                            minimum: 0.0
                            pattern: ^([0-9]|[1-9][0-9]|100)%$
                            x-kubernetes-int-or-string: true
                          duration:
                            description: Duration of the stress.
                            maxLength: 32
                            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                            type: string
                          image:
                            description: Container image of the Job.
                            maxLength: 512
                            minLength: 1
                            type: string
                          limits:
                            additionalProperties:
                              type: string
                            description: |-
                              Resource limits of the container, such as `cpu: "2"`, `memory: 1Gi`. firebreak requires
                              both.
                            type: object
                        required:
                        - command
                        - duration
                        - image
                        - limits
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - message: >-
                        exactly one of podDelete, partition, stress, scale, drain and restore must be
                        set
                      rule: "[has(self.podDelete), has(self.partition), has(self.stress), has(self.scale), has(self.drain), has(self.restore)].filter(it, it).size() == 1"
                  objectives:
                    description: |-
                      Service that clients must get from injection until the run ends, as the `http`, `tcp` and `sql`
                      probes in `safety.probes` measure it. A run that misses an objective fails.
                    properties:
                      maxDataLoss:
                        description: "Maximum time from the first lost write to the last: the RPO. By default, any lost write fails the run."
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                      maxDowntime:
                        description: Maximum total downtime.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                      maxLatency:
                        description: Maximum 99th percentile of latency.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                      minAvailability:
                        description: Minimum share of the time without downtime, as a percentage such as `99.9`.
                        format: double
                        maximum: 100.0
                        minimum: 0.0
                        type: number
                    type: object
                  preflight:
                    description: Checks that must pass before the fault is injected.
                    properties:
                      maxLag:
                        description: |-
                          Maximum replication lag. Defaults to `10s`, checked only if lag is reported. If set
                          explicitly, a run is skipped when lag is not reported. Lag is known if the experiment has an
                          `sql` probe, and for a MariaDB with replication.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                      probes:
                        description: Probes that must succeed before injection.
                        items:
                          description: |-
                            A periodic check that succeeds or fails. Exactly one of `http`, `tcp`, `exec`, `sql`,
                            `prometheus` and `condition` must be set.
                          properties:
                            condition:
                              description: Checks a status condition of an object.
                              properties:
                                apiVersion:
                                  description: API version of the object, including the group.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                kind:
                                  description: Kind of the object.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                name:
                                  description: Name of the object.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                namespace:
                                  description: Namespace of the object. Defaults to the experiment's namespace.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                status:
                                  description: Expected status of the condition. Defaults to `True`.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                type:
                                  description: Type of the condition.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                              required:
                              - apiVersion
                              - kind
                              - name
                              - type
                              type: object
                            exec:
                              description: Runs a command in a pod.
                              properties:
                                command:
                                  description: The command and its arguments. It is not run in a shell.
                                  items:
                                    type: string
                                  maxItems: 64
                                  minItems: 1
                                  type: array
                                container:
                                  description: >-
                                    Container in which the command runs. Defaults to the one that `kubectl exec`
                                    would use.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                member:
                                  description: |-
                                    Role of the member in which the command runs: `Replicas`, `Primary` or `Any`. The first
                                    ready member by name with that role is used.
                                  enum:
                                  - Replicas
                                  - Primary
                                  - Any
                                  type: string
                              required:
                              - command
                              type: object
                            http:
                              description: Sends an HTTP GET request.
                              properties:
                                authoritySecret:
                                  description: Deprecated alias of `caSecret`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                basicAuth:
                                  description: Username and password to send in the `Authorization` header.
                                  properties:
                                    passwordKey:
                                      description: Key of the password. Defaults to `password`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    secret:
                                      description: Name of a Secret in the experiment's namespace.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    usernameKey:
                                      description: Key of the username. Defaults to `username`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                  required:
                                  - secret
                                  type: object
                                bearerToken:
                                  description: Token to send in the `Authorization` header.
                                  properties:
                                    key:
                                      description: Key of the value. Defaults to `token`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    secret:
                                      description: Name of a Secret in the experiment's namespace.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                  required:
                                  - secret
                                  type: object
                                caKey:
                                  description: Key of the CA certificate in `caSecret`. Defaults to `ca.crt`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                caSecret:
                                  description: |-
                                    Name of a ConfigMap or Secret whose `ca.crt` is the CA that signed the server's certificate.
                                    Defaults to the public CAs.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                contains:
                                  description: Text that the response body must contain. By default the body is not checked.
                                  maxLength: 1024
                                  minLength: 1
                                  type: string
                                headers:
                                  description: Additional request headers.
                                  items:
                                    description: An HTTP request header. Exactly one of `value` and `valueFrom` must be set.
                                    properties:
                                      name:
                                        description: Name of the header.
                                        maxLength: 128
                                        minLength: 1
                                        type: string
                                      value:
                                        description: Value of the header.
                                        maxLength: 4096
                                        type: string
                                      valueFrom:
                                        description: Secret that holds the value of the header.
                                        properties:
                                          key:
                                            description: Key of the value. Defaults to `token`.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                          secret:
                                            description: Name of a Secret in the experiment's namespace.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                        required:
                                        - secret
                                        type: object
                                    required:
                                    - name
                                    type: object
                                  maxItems: 16
                                  type: array
                                status:
                                  description: Expected status code. Defaults to any from 200 to 299.
                                  maximum: 599.0
                                  minimum: 100.0
                                  type: integer
                                url:
                                  description: URL to request, with scheme `http` or `https`.
                                  maxLength: 2048
                                  minLength: 1
                                  type: string
                              required:
                              - url
                              type: object
                            interval:
                              description: Interval between attempts, at least `100ms`. Defaults to `5s`.
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                              type: string
                            maxFailedPercent:
                              description: |-
                                Percentage of failed attempts above which the probe is breached while an experiment runs.
                                Defaults to 25, and to no limit for `prometheus`, which has its own bounds.
                              maximum: 100.0
                              minimum: 0.0
                              type: integer
                            name:
                              description: Name of the probe, unique within the experiment.
                              maxLength: 63
                              minLength: 1
                              type: string
                            over:
                              description: |-
                                Sliding window over which `maxFailedPercent` is evaluated, from `interval` to `1h`. Defaults
                                to `60s`.
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                              type: string
                            prometheus:
                              description: Checks that the result of a PromQL query is within bounds.
                              properties:
                                basicAuth:
                                  description: Username and password to send in the `Authorization` header.
                                  properties:
                                    passwordKey:
                                      description: Key of the password. Defaults to `password`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    secret:
                                      description: Name of a Secret in the experiment's namespace.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    usernameKey:
                                      description: Key of the username. Defaults to `username`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                  required:
                                  - secret
                                  type: object
                                bearerToken:
                                  description: Token to send in the `Authorization` header.
                                  properties:
                                    key:
                                      description: Key of the value. Defaults to `token`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    secret:
                                      description: Name of a Secret in the experiment's namespace.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                  required:
                                  - secret
                                  type: object
                                caKey:
                                  description: Key of the CA certificate in `caSecret`. Defaults to `ca.crt`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                caSecret:
                                  description: |-
                                    Name of a ConfigMap or Secret with the CA that signed the server's certificate. Defaults to
                                    the public CAs.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                for:
                                  description: |-
                                    Time for which the value must be out of bounds to count as a breach. Defaults to three
                                    consecutive results. Missing results always count after three in a row.
                                  maxLength: 32
                                  pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                                  type: string
                                headers:
                                  description: Additional request headers.
                                  items:
                                    description: An HTTP request header. Exactly one of `value` and `valueFrom` must be set.
                                    properties:
                                      name:
                                        description: Name of the header.
                                        maxLength: 128
                                        minLength: 1
                                        type: string
                                      value:
                                        description: Value of the header.
                                        maxLength: 4096
                                        type: string
                                      valueFrom:
                                        description: Secret that holds the value of the header.
                                        properties:
                                          key:
                                            description: Key of the value. Defaults to `token`.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                          secret:
                                            description: Name of a Secret in the experiment's namespace.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                        required:
                                        - secret
                                        type: object
                                    required:
                                    - name
                                    type: object
                                  maxItems: 16
                                  type: array
                                over:
                                  description: "Upper bound: a value above this number is a breach."
                                  format: double
                                  type: number
                                query:
                                  description: The PromQL query. Every value in the result is checked.
                                  maxLength: 4096
                                  minLength: 1
                                  type: string
                                under:
                                  description: "Lower bound: a value below this number is a breach."
                                  format: double
                                  type: number
                                url:
                                  description: URL of the Prometheus server, with scheme `http` or `https`.
                                  maxLength: 2048
                                  minLength: 1
                                  type: string
                              required:
                              - query
                              - url
                              type: object
                            sql:
                              description: Runs a SQL query, or writes a row and reads it back.
                              properties:
                                caKey:
                                  description: Key of the CA certificate. Defaults to `ca.crt`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                caSecret:
                                  description: |-
                                    Name of a ConfigMap or Secret with the CA that signed the server's certificate. Defaults to
                                    the CA in `credentialsSecret`, then to the operator's CA if the host is the operator's
                                    Service, then to the public CAs.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                credentialsSecret:
                                  description: |-
                                    Name of a Secret in the experiment's namespace with the username and password. Defaults to
                                    the one that the database's resource names, or else that its operator creates.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                database:
                                  description: |-
                                    Name of the database. Defaults to the one that the database's resource names, or else that
                                    its operator creates.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                engine:
                                  description: Wire protocol of a database.
                                  enum:
                                  - PostgreSQL
                                  - MySQL
                                  type: string
                                host:
                                  description: Host of the database server. Defaults to the operator's Service for writes.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                memberHealth:
                                  description: |-
                                    Whether to log in to each member of the target to read its replication state. Defaults to
                                    true.
                                  type: boolean
                                memberPort:
                                  description: |-
                                    Port of the database server in the members' pods. Defaults to `port`, or to the engine's
                                    standard port if `port` is that of a well-known pooler or proxy.
                                  maximum: 65535.0
                                  minimum: 1.0
                                  type: integer
                                mode:
                                  description: |-
                                    `Read` selects a constant. `WriteThenRead` writes numbered rows to the table
                                    `firebreak_probe` and reads them back, to detect lost, duplicated or late rows. Defaults to
                                    `Read`.
                                  enum:
                                  - Read
                                  - WriteThenRead
                                  type: string
                                passwordKey:
                                  description: Key of the password in `credentialsSecret`. Defaults to `password`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                port:
                                  description: Port of the database server. Defaults to the engine's standard port.
                                  maximum: 65535.0
                                  minimum: 1.0
                                  type: integer
                                serverName:
                                  description: >-
                                    Name that the certificates of the server and of the members must have. Defaults
                                    to `host`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                tls:
                                  description: |-
                                    `Verify` encrypts and verifies the server's certificate, `Encrypt` encrypts without
                                    verifying, and `Disable` turns TLS off. Defaults to `Verify`.
                                  enum:
                                  - Verify
                                  - Encrypt
                                  - Disable
                                  type: string
                                username:
                                  description: Name of the user, if `credentialsSecret` holds only a password.
                                  maxLength: 128
                                  minLength: 1
                                  type: string
                                usernameKey:
                                  description: Key of the username in `credentialsSecret`. Defaults to `username`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                              type: object
                            tcp:
                              description: Opens a TCP connection.
                              properties:
                                host:
                                  description: Host to connect to.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                port:
                                  description: Port to connect to.
                                  maximum: 65535.0
                                  minimum: 1.0
                                  type: integer
                              required:
                              - host
                              - port
                              type: object
                            timeout:
                              description: |-
                                Timeout of one attempt, at most `interval`. Defaults to `2s`, or to `interval` if that is
                                shorter.
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                              type: string
                          required:
                          - name
                          type: object
                          x-kubernetes-validations:
                          - message: exactly one of http, tcp, exec, sql, prometheus and condition must be set
                            rule: "[has(self.http), has(self.tcp), has(self.exec), has(self.sql), has(self.prometheus), has(self.condition)].filter(it, it).size() == 1"
                        maxItems: 16
                        type: array
                      stableFor:
                        description: >-
                          Time for which the database must be observed as continuously healthy. Defaults
                          to `45s`.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                    type: object
                  recovery:
                    description: Criteria and deadline for recovery.
                    properties:
                      deadline:
                        description: >-
                          Time allowed for recovery, measured from the point set by `from`. Defaults to
                          `120s`.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                      from:
                        description: |-
                          Point from which recovery is measured: the confirmed `Injection`, or the confirmed end of
                          the fault (`Revert`). Defaults to `Injection` for instantaneous faults such as pod kills,
                          and to `Revert` for faults with a duration.
                        enum:
                        - Injection
                        - Revert
                        type: string
                      poll:
                        description: |-
                          Interval between recovery checks. Defaults to `15s`, or to half the deadline if that is
                          shorter.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                      probes:
                        description: Probes that must succeed, in addition to the health checks of the database.
                        items:
                          description: |-
                            A periodic check that succeeds or fails. Exactly one of `http`, `tcp`, `exec`, `sql`,
                            `prometheus` and `condition` must be set.
                          properties:
                            condition:
                              description: Checks a status condition of an object.
                              properties:
                                apiVersion:
                                  description: API version of the object, including the group.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                kind:
                                  description: Kind of the object.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                name:
                                  description: Name of the object.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                namespace:
                                  description: Namespace of the object. Defaults to the experiment's namespace.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                status:
                                  description: Expected status of the condition. Defaults to `True`.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                type:
                                  description: Type of the condition.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                              required:
                              - apiVersion
                              - kind
                              - name
                              - type
                              type: object
                            exec:
                              description: Runs a command in a pod.
                              properties:
                                command:
                                  description: The command and its arguments. It is not run in a shell.
                                  items:
                                    type: string
                                  maxItems: 64
                                  minItems: 1
                                  type: array
                                container:
                                  description: >-
                                    Container in which the command runs. Defaults to the one that `kubectl exec`
                                    would use.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                member:
                                  description: |-
                                    Role of the member in which the command runs: `Replicas`, `Primary` or `Any`. The first
                                    ready member by name with that role is used.
                                  enum:
                                  - Replicas
                                  - Primary
                                  - Any
                                  type: string
                              required:
                              - command
                              type: object
                            http:
                              description: Sends an HTTP GET request.
                              properties:
                                authoritySecret:
                                  description: Deprecated alias of `caSecret`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                basicAuth:
                                  description: Username and password to send in the `Authorization` header.
                                  properties:
                                    passwordKey:
                                      description: Key of the password. Defaults to `password`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    secret:
                                      description: Name of a Secret in the experiment's namespace.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    usernameKey:
                                      description: Key of the username. Defaults to `username`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                  required:
                                  - secret
                                  type: object
                                bearerToken:
                                  description: Token to send in the `Authorization` header.
                                  properties:
                                    key:
                                      description: Key of the value. Defaults to `token`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    secret:
                                      description: Name of a Secret in the experiment's namespace.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                  required:
                                  - secret
                                  type: object
                                caKey:
                                  description: Key of the CA certificate in `caSecret`. Defaults to `ca.crt`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                caSecret:
                                  description: |-
                                    Name of a ConfigMap or Secret whose `ca.crt` is the CA that signed the server's certificate.
                                    Defaults to the public CAs.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                contains:
                                  description: Text that the response body must contain. By default the body is not checked.
                                  maxLength: 1024
                                  minLength: 1
                                  type: string
                                headers:
                                  description: Additional request headers.
                                  items:
                                    description: An HTTP request header. Exactly one of `value` and `valueFrom` must be set.
                                    properties:
                                      name:
                                        description: Name of the header.
                                        maxLength: 128
                                        minLength: 1
                                        type: string
                                      value:
                                        description: Value of the header.
                                        maxLength: 4096
                                        type: string
                                      valueFrom:
                                        description: Secret that holds the value of the header.
                                        properties:
                                          key:
                                            description: Key of the value. Defaults to `token`.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                          secret:
                                            description: Name of a Secret in the experiment's namespace.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                        required:
                                        - secret
                                        type: object
                                    required:
                                    - name
                                    type: object
                                  maxItems: 16
                                  type: array
                                status:
                                  description: Expected status code. Defaults to any from 200 to 299.
                                  maximum: 599.0
                                  minimum: 100.0
                                  type: integer
                                url:
                                  description: URL to request, with scheme `http` or `https`.
                                  maxLength: 2048
                                  minLength: 1
                                  type: string
                              required:
                              - url
                              type: object
                            interval:
                              description: Interval between attempts, at least `100ms`. Defaults to `5s`.
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                              type: string
                            maxFailedPercent:
                              description: |-
                                Percentage of failed attempts above which the probe is breached while an experiment runs.
                                Defaults to 25, and to no limit for `prometheus`, which has its own bounds.
                              maximum: 100.0
                              minimum: 0.0
                              type: integer
                            name:
                              description: Name of the probe, unique within the experiment.
                              maxLength: 63
                              minLength: 1
                              type: string
                            over:
                              description: |-
                                Sliding window over which `maxFailedPercent` is evaluated, from `interval` to `1h`. Defaults
                                to `60s`.
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                              type: string
                            prometheus:
                              description: Checks that the result of a PromQL query is within bounds.
                              properties:
                                basicAuth:
                                  description: Username and password to send in the `Authorization` header.
                                  properties:
                                    passwordKey:
                                      description: Key of the password. Defaults to `password`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    secret:
                                      description: Name of a Secret in the experiment's namespace.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    usernameKey:
                                      description: Key of the username. Defaults to `username`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                  required:
                                  - secret
                                  type: object
                                bearerToken:
                                  description: Token to send in the `Authorization` header.
                                  properties:
                                    key:
                                      description: Key of the value. Defaults to `token`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    secret:
                                      description: Name of a Secret in the experiment's namespace.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                  required:
                                  - secret
                                  type: object
                                caKey:
                                  description: Key of the CA certificate in `caSecret`. Defaults to `ca.crt`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                caSecret:
                                  description: |-
                                    Name of a ConfigMap or Secret with the CA that signed the server's certificate. Defaults to
                                    the public CAs.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                for:
                                  description: |-
                                    Time for which the value must be out of bounds to count as a breach. Defaults to three
                                    consecutive results. Missing results always count after three in a row.
                                  maxLength: 32
                                  pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                                  type: string
                                headers:
                                  description: Additional request headers.
                                  items:
                                    description: An HTTP request header. Exactly one of `value` and `valueFrom` must be set.
                                    properties:
                                      name:
                                        description: Name of the header.
                                        maxLength: 128
                                        minLength: 1
                                        type: string
                                      value:
                                        description: Value of the header.
                                        maxLength: 4096
                                        type: string
                                      valueFrom:
                                        description: Secret that holds the value of the header.
                                        properties:
                                          key:
                                            description: Key of the value. Defaults to `token`.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                          secret:
                                            description: Name of a Secret in the experiment's namespace.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                        required:
                                        - secret
                                        type: object
                                    required:
                                    - name
                                    type: object
                                  maxItems: 16
                                  type: array
                                over:
                                  description: "Upper bound: a value above this number is a breach."
                                  format: double
                                  type: number
                                query:
                                  description: The PromQL query. Every value in the result is checked.
                                  maxLength: 4096
                                  minLength: 1
                                  type: string
                                under:
                                  description: "Lower bound: a value below this number is a breach."
                                  format: double
                                  type: number
                                url:
                                  description: URL of the Prometheus server, with scheme `http` or `https`.
                                  maxLength: 2048
                                  minLength: 1
                                  type: string
                              required:
                              - query
                              - url
                              type: object
                            sql:
                              description: Runs a SQL query, or writes a row and reads it back.
                              properties:
                                caKey:
                                  description: Key of the CA certificate. Defaults to `ca.crt`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                caSecret:
                                  description: |-
                                    Name of a ConfigMap or Secret with the CA that signed the server's certificate. Defaults to
                                    the CA in `credentialsSecret`, then to the operator's CA if the host is the operator's
                                    Service, then to the public CAs.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                credentialsSecret:
                                  description: |-
                                    Name of a Secret in the experiment's namespace with the username and password. Defaults to
                                    the one that the database's resource names, or else that its operator creates.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                database:
                                  description: |-
                                    Name of the database. Defaults to the one that the database's resource names, or else that
                                    its operator creates.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                engine:
                                  description: Wire protocol of a database.
                                  enum:
                                  - PostgreSQL
                                  - MySQL
                                  type: string
                                host:
                                  description: Host of the database server. Defaults to the operator's Service for writes.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                memberHealth:
                                  description: |-
                                    Whether to log in to each member of the target to read its replication state. Defaults to
                                    true.
                                  type: boolean
                                memberPort:
                                  description: |-
                                    Port of the database server in the members' pods. Defaults to `port`, or to the engine's
                                    standard port if `port` is that of a well-known pooler or proxy.
                                  maximum: 65535.0
                                  minimum: 1.0
                                  type: integer
                                mode:
                                  description: |-
                                    `Read` selects a constant. `WriteThenRead` writes numbered rows to the table
                                    `firebreak_probe` and reads them back, to detect lost, duplicated or late rows. Defaults to
                                    `Read`.
                                  enum:
                                  - Read
                                  - WriteThenRead
                                  type: string
                                passwordKey:
                                  description: Key of the password in `credentialsSecret`. Defaults to `password`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                port:
                                  description: Port of the database server. Defaults to the engine's standard port.
                                  maximum: 65535.0
                                  minimum: 1.0
                                  type: integer
                                serverName:
                                  description: >-
                                    Name that the certificates of the server and of the members must have. Defaults
                                    to `host`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                tls:
                                  description: |-
                                    `Verify` encrypts and verifies the server's certificate, `Encrypt` encrypts without
                                    verifying, and `Disable` turns TLS off. Defaults to `Verify`.
                                  enum:
                                  - Verify
                                  - Encrypt
                                  - Disable
                                  type: string
                                username:
                                  description: Name of the user, if `credentialsSecret` holds only a password.
                                  maxLength: 128
                                  minLength: 1
                                  type: string
                                usernameKey:
                                  description: Key of the username in `credentialsSecret`. Defaults to `username`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                              type: object
                            tcp:
                              description: Opens a TCP connection.
                              properties:
                                host:
                                  description: Host to connect to.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                port:
                                  description: Port to connect to.
                                  maximum: 65535.0
                                  minimum: 1.0
                                  type: integer
                              required:
                              - host
                              - port
                              type: object
                            timeout:
                              description: |-
                                Timeout of one attempt, at most `interval`. Defaults to `2s`, or to `interval` if that is
                                shorter.
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                              type: string
                          required:
                          - name
                          type: object
                          x-kubernetes-validations:
                          - message: exactly one of http, tcp, exec, sql, prometheus and condition must be set
                            rule: "[has(self.http), has(self.tcp), has(self.exec), has(self.sql), has(self.prometheus), has(self.condition)].filter(it, it).size() == 1"
                        maxItems: 16
                        type: array
                      stableFor:
                        description: Time for which all checks must pass to count as recovered. Defaults to `30s`.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                    type: object
                  safety:
                    description: |-
                      Conditions that must hold from injection until recovery. A breach aborts the fault, or fails
                      the run if the fault is over.
                    properties:
                      circuitBreakers:
                        description: Metrics that must stay within their bounds.
                        items:
                          description: "A circuit breaker: a metric that must stay within its bounds while an experiment runs."
                          properties:
                            name:
                              description: Name of the circuit breaker, unique within the experiment.
                              maxLength: 63
                              minLength: 1
                              type: string
                            prometheus:
                              description: The PromQL query and its bounds.
                              properties:
                                basicAuth:
                                  description: Username and password to send in the `Authorization` header.
                                  properties:
                                    passwordKey:
                                      description: Key of the password. Defaults to `password`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    secret:
                                      description: Name of a Secret in the experiment's namespace.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    usernameKey:
                                      description: Key of the username. Defaults to `username`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                  required:
                                  - secret
                                  type: object
                                bearerToken:
                                  description: Token to send in the `Authorization` header.
                                  properties:
                                    key:
                                      description: Key of the value. Defaults to `token`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    secret:
                                      description: Name of a Secret in the experiment's namespace.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                  required:
                                  - secret
                                  type: object
                                caKey:
                                  description: Key of the CA certificate in `caSecret`. Defaults to `ca.crt`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                caSecret:
                                  description: |-
                                    Name of a ConfigMap or Secret with the CA that signed the server's certificate. Defaults to
                                    the public CAs.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                for:
                                  description: |-
                                    Time for which the value must be out of bounds to count as a breach. Defaults to three
                                    consecutive results. Missing results always count after three in a row.
                                  maxLength: 32
                                  pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                                  type: string
                                headers:
                                  description: Additional request headers.
                                  items:
                                    description: An HTTP request header. Exactly one of `value` and `valueFrom` must be set.
                                    properties:
                                      name:
                                        description: Name of the header.
                                        maxLength: 128
                                        minLength: 1
                                        type: string
                                      value:
                                        description: Value of the header.
                                        maxLength: 4096
                                        type: string
                                      valueFrom:
                                        description: Secret that holds the value of the header.
                                        properties:
                                          key:
                                            description: Key of the value. Defaults to `token`.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                          secret:
                                            description: Name of a Secret in the experiment's namespace.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                        required:
                                        - secret
                                        type: object
                                    required:
                                    - name
                                    type: object
                                  maxItems: 16
                                  type: array
                                over:
                                  description: "Upper bound: a value above this number is a breach."
                                  format: double
                                  type: number
                                query:
                                  description: The PromQL query. Every value in the result is checked.
                                  maxLength: 4096
                                  minLength: 1
                                  type: string
                                under:
                                  description: "Lower bound: a value below this number is a breach."
                                  format: double
                                  type: number
                                url:
                                  description: URL of the Prometheus server, with scheme `http` or `https`.
                                  maxLength: 2048
                                  minLength: 1
                                  type: string
                              required:
                              - query
                              - url
                              type: object
                          required:
                          - name
                          - prometheus
                          type: object
                        maxItems: 16
                        type: array
                      maxNoPrimary:
                        description: |-
                          Maximum time without a writable member, or in which a `WriteThenRead` probe cannot write,
                          from injection until recovery. Defaults to `60s`, or to `objectives.maxDowntime` if that is
                          longer.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                        type: string
                      minHealthy:
                        description: |-
                          Minimum number of healthy members, not counting those that are hit. Defaults to the quorum
                          of a database, and to 1 for a workload.
                        minimum: 0.0
                        pattern: ^([0-9]|[1-9][0-9]|100)%$
                        x-kubernetes-int-or-string: true
                      probes:
                        description: Probes that must succeed from injection until recovery.
                        items:
                          description: |-
                            A periodic check that succeeds or fails. Exactly one of `http`, `tcp`, `exec`, `sql`,
                            `prometheus` and `condition` must be set.
                          properties:
                            condition:
                              description: Checks a status condition of an object.
                              properties:
                                apiVersion:
                                  description: API version of the object, including the group.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                kind:
                                  description: Kind of the object.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                name:
                                  description: Name of the object.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                namespace:
                                  description: Namespace of the object. Defaults to the experiment's namespace.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                status:
                                  description: Expected status of the condition. Defaults to `True`.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                type:
                                  description: Type of the condition.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                              required:
                              - apiVersion
                              - kind
                              - name
                              - type
                              type: object
                            exec:
                              description: Runs a command in a pod.
                              properties:
                                command:
                                  description: The command and its arguments. It is not run in a shell.
                                  items:
                                    type: string
                                  maxItems: 64
                                  minItems: 1
                                  type: array
                                container:
                                  description: >-
                                    Container in which the command runs. Defaults to the one that `kubectl exec`
                                    would use.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                member:
                                  description: |-
                                    Role of the member in which the command runs: `Replicas`, `Primary` or `Any`. The first
                                    ready member by name with that role is used.
                                  enum:
                                  - Replicas
                                  - Primary
                                  - Any
                                  type: string
                              required:
                              - command
                              type: object
                            http:
                              description: Sends an HTTP GET request.
                              properties:
                                authoritySecret:
                                  description: Deprecated alias of `caSecret`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                basicAuth:
                                  description: Username and password to send in the `Authorization` header.
                                  properties:
                                    passwordKey:
                                      description: Key of the password. Defaults to `password`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    secret:
                                      description: Name of a Secret in the experiment's namespace.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    usernameKey:
                                      description: Key of the username. Defaults to `username`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                  required:
                                  - secret
                                  type: object
                                bearerToken:
                                  description: Token to send in the `Authorization` header.
                                  properties:
                                    key:
                                      description: Key of the value. Defaults to `token`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    secret:
                                      description: Name of a Secret in the experiment's namespace.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                  required:
                                  - secret
                                  type: object
                                caKey:
                                  description: Key of the CA certificate in `caSecret`. Defaults to `ca.crt`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                caSecret:
                                  description: |-
                                    Name of a ConfigMap or Secret whose `ca.crt` is the CA that signed the server's certificate.
                                    Defaults to the public CAs.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                contains:
                                  description: Text that the response body must contain. By default the body is not checked.
                                  maxLength: 1024
                                  minLength: 1
                                  type: string
                                headers:
                                  description: Additional request headers.
                                  items:
                                    description: An HTTP request header. Exactly one of `value` and `valueFrom` must be set.
                                    properties:
                                      name:
                                        description: Name of the header.
                                        maxLength: 128
                                        minLength: 1
                                        type: string
                                      value:
                                        description: Value of the header.
                                        maxLength: 4096
                                        type: string
                                      valueFrom:
                                        description: Secret that holds the value of the header.
                                        properties:
                                          key:
                                            description: Key of the value. Defaults to `token`.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                          secret:
                                            description: Name of a Secret in the experiment's namespace.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                        required:
                                        - secret
                                        type: object
                                    required:
                                    - name
                                    type: object
                                  maxItems: 16
                                  type: array
                                status:
                                  description: Expected status code. Defaults to any from 200 to 299.
                                  maximum: 599.0
                                  minimum: 100.0
                                  type: integer
                                url:
                                  description: URL to request, with scheme `http` or `https`.
                                  maxLength: 2048
                                  minLength: 1
                                  type: string
                              required:
                              - url
                              type: object
                            interval:
                              description: Interval between attempts, at least `100ms`. Defaults to `5s`.
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                              type: string
                            maxFailedPercent:
                              description: |-
                                Percentage of failed attempts above which the probe is breached while an experiment runs.
                                Defaults to 25, and to no limit for `prometheus`, which has its own bounds.
                              maximum: 100.0
                              minimum: 0.0
                              type: integer
                            name:
                              description: Name of the probe, unique within the experiment.
                              maxLength: 63
                              minLength: 1
                              type: string
                            over:
                              description: |-
                                Sliding window over which `maxFailedPercent` is evaluated, from `interval` to `1h`. Defaults
                                to `60s`.
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                              type: string
                            prometheus:
                              description: Checks that the result of a PromQL query is within bounds.
                              properties:
                                basicAuth:
                                  description: Username and password to send in the `Authorization` header.
                                  properties:
                                    passwordKey:
                                      description: Key of the password. Defaults to `password`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    secret:
                                      description: Name of a Secret in the experiment's namespace.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    usernameKey:
                                      description: Key of the username. Defaults to `username`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                  required:
                                  - secret
                                  type: object
                                bearerToken:
                                  description: Token to send in the `Authorization` header.
                                  properties:
                                    key:
                                      description: Key of the value. Defaults to `token`.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                    secret:
                                      description: Name of a Secret in the experiment's namespace.
                                      maxLength: 253
                                      minLength: 1
                                      type: string
                                  required:
                                  - secret
                                  type: object
                                caKey:
                                  description: Key of the CA certificate in `caSecret`. Defaults to `ca.crt`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                caSecret:
                                  description: |-
                                    Name of a ConfigMap or Secret with the CA that signed the server's certificate. Defaults to
                                    the public CAs.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                for:
                                  description: |-
                                    Time for which the value must be out of bounds to count as a breach. Defaults to three
                                    consecutive results. Missing results always count after three in a row.
                                  maxLength: 32
                                  pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                                  type: string
                                headers:
                                  description: Additional request headers.
                                  items:
                                    description: An HTTP request header. Exactly one of `value` and `valueFrom` must be set.
                                    properties:
                                      name:
                                        description: Name of the header.
                                        maxLength: 128
                                        minLength: 1
                                        type: string
                                      value:
                                        description: Value of the header.
                                        maxLength: 4096
                                        type: string
                                      valueFrom:
                                        description: Secret that holds the value of the header.
                                        properties:
                                          key:
                                            description: Key of the value. Defaults to `token`.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                          secret:
                                            description: Name of a Secret in the experiment's namespace.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                        required:
                                        - secret
                                        type: object
                                    required:
                                    - name
                                    type: object
                                  maxItems: 16
                                  type: array
                                over:
                                  description: "Upper bound: a value above this number is a breach."
                                  format: double
                                  type: number
                                query:
                                  description: The PromQL query. Every value in the result is checked.
                                  maxLength: 4096
                                  minLength: 1
                                  type: string
                                under:
                                  description: "Lower bound: a value below this number is a breach."
                                  format: double
                                  type: number
                                url:
                                  description: URL of the Prometheus server, with scheme `http` or `https`.
                                  maxLength: 2048
                                  minLength: 1
                                  type: string
                              required:
                              - query
                              - url
                              type: object
                            sql:
                              description: Runs a SQL query, or writes a row and reads it back.
                              properties:
                                caKey:
                                  description: Key of the CA certificate. Defaults to `ca.crt`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                caSecret:
                                  description: |-
                                    Name of a ConfigMap or Secret with the CA that signed the server's certificate. Defaults to
                                    the CA in `credentialsSecret`, then to the operator's CA if the host is the operator's
                                    Service, then to the public CAs.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                credentialsSecret:
                                  description: |-
                                    Name of a Secret in the experiment's namespace with the username and password. Defaults to
                                    the one that the database's resource names, or else that its operator creates.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                database:
                                  description: |-
                                    Name of the database. Defaults to the one that the database's resource names, or else that
                                    its operator creates.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                engine:
                                  description: Wire protocol of a database.
                                  enum:
                                  - PostgreSQL
                                  - MySQL
                                  type: string
                                host:
                                  description: Host of the database server. Defaults to the operator's Service for writes.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                memberHealth:
                                  description: |-
                                    Whether to log in to each member of the target to read its replication state. Defaults to
                                    true.
                                  type: boolean
                                memberPort:
                                  description: |-
                                    Port of the database server in the members' pods. Defaults to `port`, or to the engine's
                                    standard port if `port` is that of a well-known pooler or proxy.
                                  maximum: 65535.0
                                  minimum: 1.0
                                  type: integer
                                mode:
                                  description: |-
                                    `Read` selects a constant. `WriteThenRead` writes numbered rows to the table
                                    `firebreak_probe` and reads them back, to detect lost, duplicated or late rows. Defaults to
                                    `Read`.
                                  enum:
                                  - Read
                                  - WriteThenRead
                                  type: string
                                passwordKey:
                                  description: Key of the password in `credentialsSecret`. Defaults to `password`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                port:
                                  description: Port of the database server. Defaults to the engine's standard port.
                                  maximum: 65535.0
                                  minimum: 1.0
                                  type: integer
                                serverName:
                                  description: >-
                                    Name that the certificates of the server and of the members must have. Defaults
                                    to `host`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                tls:
                                  description: |-
                                    `Verify` encrypts and verifies the server's certificate, `Encrypt` encrypts without
                                    verifying, and `Disable` turns TLS off. Defaults to `Verify`.
                                  enum:
                                  - Verify
                                  - Encrypt
                                  - Disable
                                  type: string
                                username:
                                  description: Name of the user, if `credentialsSecret` holds only a password.
                                  maxLength: 128
                                  minLength: 1
                                  type: string
                                usernameKey:
                                  description: Key of the username in `credentialsSecret`. Defaults to `username`.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                              type: object
                            tcp:
                              description: Opens a TCP connection.
                              properties:
                                host:
                                  description: Host to connect to.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                port:
                                  description: Port to connect to.
                                  maximum: 65535.0
                                  minimum: 1.0
                                  type: integer
                              required:
                              - host
                              - port
                              type: object
                            timeout:
                              description: |-
                                Timeout of one attempt, at most `interval`. Defaults to `2s`, or to `interval` if that is
                                shorter.
                              maxLength: 32
                              pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                              type: string
                          required:
                          - name
                          type: object
                          x-kubernetes-validations:
                          - message: exactly one of http, tcp, exec, sql, prometheus and condition must be set
                            rule: "[has(self.http), has(self.tcp), has(self.exec), has(self.sql), has(self.prometheus), has(self.condition)].filter(it, it).size() == 1"
                        maxItems: 16
                        type: array
                    type: object
                  schedules:
                    description: Schedules that start runs. Without any, the experiment runs only on request.
                    items:
                      description: A schedule on which an experiment runs.
                      properties:
                        schedule:
                          description: >-
                            Five cron fields such as `0 10 * * 2`, a name such as `@weekly`, or `@every
                            24h`.
                          maxLength: 256
                          minLength: 1
                          type: string
                        timeZone:
                          description: IANA time zone. Defaults to `UTC`.
                          maxLength: 64
                          minLength: 1
                          type: string
                      required:
                      - schedule
                      type: object
                    maxItems: 16
                    type: array
                  startingDeadline:
                    description: Maximum delay before a run starts, at least `10s`. Defaults to `5m`.
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$
                    type: string
                  stopAfterFailures:
                    description: |-
                      Number of consecutive failed runs after which ticks start no more runs until the spec is
                      changed, or until `firebreak resume NAME`. Runs that inject nothing do not count.
                      Defaults to 1; 0 means no limit.
                    minimum: 0.0
                    type: integer
                  suspend:
                    description: If true, ticks do not start runs.
                    type: boolean
                  targets:
                    description: "Role of the members that may be hit: `Replicas`, `Primary` or `Any`. Defaults to `Replicas`."
                    enum:
                    - Replicas
                    - Primary
                    - Any
                    type: string
                  template:
                    description: |-
                      Chaos object of a chaos tool, with `apiVersion`, `kind` and `spec`. Each run replaces its
                      selector with the pods that the run is pinned to. A Job with `activeDeadlineSeconds` is run as
                      it is.
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  workload:
                    description: The workload to target, if the target is not a database.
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
                required:
                - hypothesis
                type: object
                x-kubernetes-validations:
                - message: exactly one of database and workload must be set
                  rule: has(self.database) != has(self.workload)
                - message: exactly one of template and native must be set
                  rule: has(self.template) != has(self.native)
              tick:
                description: >-
                  Scheduled time that the run was created for. Absent if the run was started
                  manually.
                format: date-time
                maxLength: 40
                type: string
            required:
            - experiment
            type: object
            x-kubernetes-validations:
            - message: experiment and dryRun are immutable; create a new run
              rule: >-
                self.experiment == oldSelf.experiment && (has(self.dryRun) && self.dryRun) ==
                (has(oldSelf.dryRun) && oldSelf.dryRun)
            - message: tick is immutable once set; create a new run
              rule: "!has(oldSelf.tick) || has(self.tick) && self.tick == oldSelf.tick"
            - message: frozen is immutable once set
              rule: "!has(oldSelf.frozen) || has(self.frozen) && self.frozen == oldSelf.frozen"
            - message: abort cannot be unset
              rule: "!has(oldSelf.abort) || !oldSelf.abort || has(self.abort) && self.abort"
          status:
            description: Observed state of a run.
            properties:
              askedAt:
                description: |-
                  Time at which injection was first requested. Earlier changes to the targets are not
                  attributed to the fault.
                format: date-time
                maxLength: 40
                type: string
              backup:
                description: The backup that the run took, or the existing one that it accepted.
                properties:
                  finishedAt:
                    description: Time at which the backup finished.
                    format: date-time
                    maxLength: 40
                    type: string
                  name:
                    description: Name of the backup, if the run requested it.
                    type: string
                type: object
              before:
                description: State of all members when the targets were chosen.
                items:
                  description: State of a member when the targets were chosen.
                  properties:
                    name:
                      description: Name of the pod.
                      type: string
                    namespace:
                      description: Namespace of the pod.
                      type: string
                    primary:
                      description: Whether the pod was, or may have been, the primary.
                      type: boolean
                    ready:
                      description: Whether the pod was ready.
                      type: boolean
                    restarts:
                      description: Total restart count of the pod's containers.
                      minimum: 0.0
                      type: integer
                    uid:
                      description: UID of the pod.
                      type: string
                  required:
                  - name
                  - namespace
                  - uid
                  type: object
                type: array
              chaosObject:
                description: The chaos object that injects the fault.
                properties:
                  apiVersion:
                    description: API version of the object, including the group.
                    type: string
                  kind:
                    description: Kind of the object.
                    type: string
                  name:
                    description: Name of the object.
                    type: string
                  namespace:
                    description: Namespace of the object.
                    type: string
                  object:
                    description: The full manifest to create.
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  uid:
                    description: UID of the object, once it has been created.
                    type: string
                required:
                - apiVersion
                - kind
                - name
                - namespace
                - object
                type: object
              checks:
                description: >-
                  Results of the pre-flight checks, and `Availability` with what the probes
                  measured during the fault.
                items:
                  description: Result of one pre-flight check.
                  properties:
                    at:
                      description: Time since which the check has had this result.
                      format: date-time
                      maxLength: 40
                      type: string
                    name:
                      description: Name of the check.
                      type: string
                    result:
                      description: |-
                        `Good`: passed. `Bad`: failed. `Waiting`: not passed yet, and awaited. `Unknown`: could not
                        be determined.
                      enum:
                      - Good
                      - Bad
                      - Waiting
                      - Unknown
                      type: string
                    seen:
                      description: Human-readable description of what was observed.
                      type: string
                  required:
                  - at
                  - name
                  - result
                  - seen
                  type: object
                type: array
              clients:
                description: What the safety probes saw from injection until the run ended.
                properties:
                  availabilityPercent:
                    description: Share of the time without that downtime, from 0 to 100.
                    format: double
                    type: number
                  downtimeSeconds:
                    description: Total downtime of the client that had the most.
                    format: double
                    type: number
                  heldConnection:
                    description: An SQL client that keeps its connection for as long as that works.
                    properties:
                      downtimeSeconds:
                        description: Total time in which its statements failed or stalled.
                        format: double
                        type: number
                      servedAgainSeconds:
                        description: Seconds from injection until its longest outage ended.
                        format: double
                        type: number
                    required:
                    - downtimeSeconds
                    type: object
                  latencyP99Seconds:
                    description: 99th percentile of latency.
                    format: double
                    type: number
                  newConnections:
                    description: An SQL client that connects for each statement.
                    properties:
                      downtimeSeconds:
                        description: Total time in which its statements failed or stalled.
                        format: double
                        type: number
                      servedAgainSeconds:
                        description: Seconds from injection until its longest outage ended.
                        format: double
                        type: number
                    required:
                    - downtimeSeconds
                    type: object
                  starvedSeconds:
                    description: >-
                      Time for which firebreak itself did not get to run. The downtime may be too
                      high by as much.
                    format: double
                    type: number
                  writes:
                    description: The rows that were written, if it is known whether they survived.
                    properties:
                      acknowledged:
                        description: >-
                          Number of writes that the database acknowledged, including those before the
                          fault.
                        minimum: 0.0
                        type: integer
                      lost:
                        description: Number of those that are missing.
                        minimum: 0.0
                        type: integer
                      lostSeconds:
                        description: Time from the first acknowledgement of a lost write to the last.
                        format: double
                        type: number
                      membersCompared:
                        description: Number of members whose rows were compared after recovery.
                        minimum: 0.0
                        type: integer
                    required:
                    - acknowledged
                    - lost
                    - lostSeconds
                    type: object
                required:
                - availabilityPercent
                - downtimeSeconds
                type: object
              defaultProbe:
                description: |-
                  Whether the run has added a probe that writes. It tries that if it may hit a primary, and its experiment has
                  no SQL probe.
                properties:
                  enabled:
                    description: Whether the run has the probe.
                    type: boolean
                  message:
                    description: Why it has not.
                    type: string
                required:
                - enabled
                type: object
              endpoints:
                additionalProperties:
                  type: string
                description: |-
                  Addresses at which the targets of a partition accepted connections before the fault, by pod
                  name.
                type: object
              epoch:
                description: Counter that is incremented on every change of this status.
                minimum: 0.0
                type: integer
              faultEndsAt:
                description: Time at which the fault is due to end.
                format: date-time
                maxLength: 40
                type: string
              fence:
                description: |-
                  Token that a chaos object must carry, in the annotation `firebreak.dev/fence`, to count as
                  this run's.
                type: string
              generation:
                description: "`metadata.generation` of the database when the targets were chosen."
                format: int64
                type: integer
              goodLooks:
                description: Number of consecutive observations in which all pre-flight checks passed.
                minimum: 0.0
                type: integer
              goodSince:
                description: Time since which all pre-flight checks have passed continuously.
                format: date-time
                maxLength: 40
                type: string
              injectBy:
                description: Deadline for injecting the fault.
                format: date-time
                maxLength: 40
                type: string
              injectedAt:
                description: Time at which the fault was observed to be in effect.
                format: date-time
                maxLength: 40
                type: string
              injection:
                description: Whether firebreak observed the fault itself, and how.
                properties:
                  evidence:
                    description: What firebreak observed, or why it could not verify the fault.
                    type: string
                  verified:
                    description: >-
                      True if firebreak observed the fault's effect. A report by the chaos tool is
                      not enough.
                    type: boolean
                required:
                - evidence
                - verified
                type: object
              message:
                description: Human-readable explanation of the outcome.
                type: string
              metrics:
                description: Measurements of the run.
                properties:
                  dataInconsistent:
                    description: Whether data was lost, duplicated or inconsistent between members.
                    type: boolean
                  dataLossBytes:
                    description: >-
                      Size of the probe's lost rows. `clients.writes` has their number, and the time
                      that they span.
                    minimum: 0.0
                    type: integer
                  downtimeSeconds:
                    description: >-
                      Seconds during which no write was possible, or a probe had no successful
                      response.
                    format: double
                    type: number
                  failedRequests:
                    description: Number of failed probe requests.
                    minimum: 0.0
                    type: integer
                  latencyP50Seconds:
                    description: Median probe latency, in seconds.
                    format: double
                    type: number
                  latencyP99Seconds:
                    description: 99th percentile of probe latency, in seconds.
                    format: double
                    type: number
                  replicationLagSeconds:
                    description: Highest replication lag, in seconds.
                    format: double
                    type: number
                  roleChangeSeconds:
                    description: |-
                      Upper bound of the seconds from injection until another member accepted a write. Without a
                      write probe, until it was reported as the primary.
                    format: double
                    type: number
                  splitBrainEvents:
                    description: Number of times that more than one member accepted writes.
                    minimum: 0.0
                    type: integer
                  successRate:
                    description: Fraction of probe requests that succeeded, from 0 to 1.
                    format: double
                    type: number
                  throughputDropRatio:
                    description: |-
                      Fraction by which the rate of successful probe requests dropped compared with before the
                      fault, from 0 to 1. Measured from injection until the fault ends, and for at least 30
                      seconds.
                    format: double
                    type: number
                  timeToDetectionSeconds:
                    description: Seconds from injection until a member or a probe showed the fault.
                    format: double
                    type: number
                  timeToRecoverySeconds:
                    description: Upper bound of the seconds from `recovery.clockStart` until recovery.
                    format: double
                    type: number
                type: object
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
              phase:
                description: Current phase. Phases only advance, from `Pending` to `Closed`.
                enum:
                - Pending
                - Preflight
                - BackingUp
                - Reserving
                - Injecting
                - Active
                - Reverting
                - Verifying
                - Closing
                - Closed
                type: string
              pinned:
                description: The pods that the run may hit.
                items:
                  description: A pod that the run may hit. A replacement with the same name may not be hit.
                  properties:
                    name:
                      description: Name of the pod.
                      type: string
                    namespace:
                      description: Namespace of the pod.
                      type: string
                    node:
                      description: Node that the pod ran on.
                      type: string
                    primary:
                      description: Whether the pod was, or may have been, the primary when it was chosen.
                      type: boolean
                    uid:
                      description: UID of the pod.
                      type: string
                  required:
                  - name
                  - namespace
                  - uid
                  type: object
                type: array
              policies:
                description: Digest of the policies and exemptions under which the run was allowed.
                type: string
              policyNames:
                description: Names of the policies that protected the target at that time.
                items:
                  type: string
                type: array
              primaryTold:
                description: True if the primary was known when the targets were chosen.
                type: boolean
              reason:
                description: Machine-readable reason for the outcome.
                type: string
              recovery:
                description: Progress and duration of the recovery.
                properties:
                  blindSeconds:
                    description: |-
                      Longest gap between two observations, in seconds. Set only if a gap was too long to measure
                      recovery reliably.
                    minimum: 0.0
                    type: integer
                  clockStart:
                    description: Time from which recovery is measured.
                    format: date-time
                    maxLength: 40
                    type: string
                  deadline:
                    description: Time by which the target must have recovered.
                    format: date-time
                    maxLength: 40
                    type: string
                  firstGood:
                    description: Time of the first observation since which all checks have passed.
                    format: date-time
                    maxLength: 40
                    type: string
                  lastBad:
                    description: Time of the last observation in which a check failed.
                    format: date-time
                    maxLength: 40
                    type: string
                  lastSample:
                    description: Time of the last observation.
                    format: date-time
                    maxLength: 40
                    type: string
                  milliseconds:
                    description: Lower and upper bound of the recovery time, in milliseconds.
                    properties:
                      high:
                        description: Upper bound.
                        minimum: 0.0
                        type: integer
                      low:
                        description: Lower bound.
                        minimum: 0.0
                        type: integer
                    required:
                    - high
                    - low
                    type: object
                  missing:
                    description: Checks and probes that did not pass in the last observation.
                    items:
                      type: string
                    type: array
                  seconds:
                    description: Lower and upper bound of the recovery time, in seconds.
                    properties:
                      high:
                        description: Upper bound.
                        minimum: 0.0
                        type: integer
                      low:
                        description: Lower bound.
                        minimum: 0.0
                        type: integer
                    required:
                    - high
                    - low
                    type: object
                  took:
                    description: Recovery time as a human-readable range, such as `12.4-12.9s`.
                    type: string
                required:
                - clockStart
                - deadline
                type: object
              restore:
                description: Progress and measurements of a restore drill.
                properties:
                  archivedSegment:
                    description: The last WAL segment that the primary had archived when the restore started.
                    type: string
                  backupFinishedAt:
                    description: >-
                      Completion time of the latest backup that the operator can restore from, if it
                      is known.
                    format: date-time
                    maxLength: 40
                    type: string
                  created:
                    description: Whether the instance was observed to exist. It is never created a second time.
                    type: boolean
                  dataAgeSeconds:
                    description: |-
                      Seconds from `dataTime` until `pointInTime`, or else until `startedAt`. Without `dataTime`,
                      it is an upper bound from `backupFinishedAt`.
                    minimum: 0.0
                    type: integer
                  dataTime:
                    description: Time of the newest recovered data, according to `dataTimeQuery`.
                    format: date-time
                    maxLength: 40
                    type: string
                  instance:
                    description: Name of the scratch instance.
                    type: string
                  method:
                    description: The way in which the backup is restored.
                    enum:
                    - CloudNativePG
                    - Crunchy
                    - PerconaXtraDB
                    - Job
                    type: string
                  pointInTime:
                    description: Time that is restored to. Absent for the latest backup.
                    format: date-time
                    maxLength: 40
                    type: string
                  replayedSegment:
                    description: >-
                      The last WAL segment that the restore replayed. If it is an earlier one, the
                      archive has a gap.
                    type: string
                  restoreSeconds:
                    description: Seconds from `startedAt` until the instance was up.
                    minimum: 0.0
                    type: integer
                  source:
                    description: The database whose backup is restored.
                    properties:
                      apiVersion:
                        description: API version of the object, including the group.
                        type: string
                      kind:
                        description: Kind of the object.
                        type: string
                      name:
                        description: Name of the object.
                        type: string
                      uid:
                        description: UID of the object.
                        type: string
                    required:
                    - apiVersion
                    - kind
                    - name
                    - uid
                    type: object
                  startedAt:
                    description: Time at which the restore started.
                    format: date-time
                    maxLength: 40
                    type: string
                  waitingFor:
                    description: What the run is waiting for.
                    type: string
                required:
                - instance
                - method
                - startedAt
                type: object
              revert:
                description: Reason for ending the fault, and progress of the revert.
                properties:
                  deletedAt:
                    description: Time of the first attempt to delete the chaos object because it did not stop.
                    format: date-time
                    maxLength: 40
                    type: string
                  reason:
                    description: "Reason for ending the fault: `DurationOver`, or the reason of an abort."
                    type: string
                  requestedAt:
                    description: Time at which the run decided to end the fault.
                    format: date-time
                    maxLength: 40
                    type: string
                  revertedAt:
                    description: Time at which nothing of the fault remained.
                    format: date-time
                    maxLength: 40
                    type: string
                  stuckSince:
                    description: Time since which the revert is stuck and needs manual attention.
                    format: date-time
                    maxLength: 40
                    type: string
                required:
                - reason
                - requestedAt
                type: object
              score:
                description: |-
                  100 if the run passed, or 75 if it did so with over 30 seconds of downtime. 50 if the target recovered in time with its data intact, but the run
                  failed or breached a safety condition. 0 if it did not recover in time, lost data or had a
                  split brain. Absent if the run says nothing about the target.
                minimum: 0.0
                type: integer
              series:
                description: Samples of the probes and members, for charts.
                properties:
                  members:
                    description: |-
                      The first 100 changes of the members, oldest first. Of more than 12 members, only the pinned
                      pods are followed.
                    items:
                      description: The state of a member from the time at which it was first observed.
                      properties:
                        at:
                          description: Time of the observation.
                          format: date-time
                          maxLength: 40
                          type: string
                        name:
                          description: Name of the pod.
                          type: string
                        state:
                          description: State of the pod.
                          enum:
                          - Primary
                          - Ready
                          - NotReady
                          - Missing
                          - Unobserved
                          type: string
                      required:
                      - at
                      - name
                      - state
                      type: object
                    type: array
                  probes:
                    description: Attempts of the first 8 probes.
                    items:
                      description: |-
                        Attempts of one probe, in at most 120 intervals of equal length. Each list has one entry for
                        each interval.
                      properties:
                        failed:
                          description: Number of attempts that failed.
                          items:
                            minimum: 0.0
                            type: integer
                          type: array
                        good:
                          description: Number of attempts that succeeded.
                          items:
                            minimum: 0.0
                            type: integer
                          type: array
                        name:
                          description: Name of the probe.
                          type: string
                        slowestMicroseconds:
                          description: Latency of the slowest attempt that succeeded, in microseconds.
                          items:
                            minimum: 0.0
                            type: integer
                          type: array
                        start:
                          description: Start of the first interval.
                          format: date-time
                          maxLength: 40
                          type: string
                        stepSeconds:
                          description: Length of an interval, in seconds.
                          minimum: 0.0
                          type: integer
                      required:
                      - failed
                      - good
                      - name
                      - slowestMicroseconds
                      - start
                      - stepSeconds
                      type: object
                    type: array
                  truncatedAt:
                    description: Time from which changes of members are missing, because there were too many.
                    format: date-time
                    maxLength: 40
                    type: string
                type: object
              since:
                description: Time at which the current phase started.
                format: date-time
                maxLength: 40
                type: string
              timeline:
                description: Notable events of the run, oldest first.
                items:
                  description: One entry in the timeline of a run.
                  properties:
                    at:
                      description: Time of the event.
                      format: date-time
                      maxLength: 40
                      type: string
                    phase:
                      description: Phase in which the event occurred.
                      enum:
                      - Pending
                      - Preflight
                      - BackingUp
                      - Reserving
                      - Injecting
                      - Active
                      - Reverting
                      - Verifying
                      - Closing
                      - Closed
                      type: string
                    what:
                      description: Human-readable description of the event.
                      type: string
                  required:
                  - at
                  - phase
                  - what
                  type: object
                type: array
              undo:
                description: Changes to revert when the fault ends. Recorded before anything is changed.
                items:
                  description: A change to revert when the fault ends.
                  properties:
                    apiVersion:
                      description: API version of the object, including the group.
                      type: string
                    done:
                      description: Whether the object was observed to be back in its original state.
                      type: boolean
                    kind:
                      description: Kind of the object.
                      type: string
                    name:
                      description: Name of the object.
                      type: string
                    namespace:
                      description: Namespace of the object; empty for cluster-scoped kinds.
                      type: string
                    replicas:
                      description: Replica count to restore, for `Scale`.
                      minimum: 0.0
                      type: integer
                    what:
                      description: |-
                        Action that reverts the change. `Rank` restores a pod's deletion cost, `Scale` restores a
                        replica count, and `Uncordon` uncordons a node. `Delete` deletes a created object, and is no
                        longer written.
                      enum:
                      - Delete
                      - Rank
                      - Scale
                      - Uncordon
                      type: string
                  required:
                  - apiVersion
                  - kind
                  - name
                  - what
                  type: object
                type: array
              watch:
                description: Observations made while the fault was in effect.
                properties:
                  breaches:
                    description: Safety conditions that are currently violated.
                    items:
                      description: A violated safety condition.
                      properties:
                        reason:
                          description: The condition, named by the reason with which it aborts the run.
                          type: string
                        samples:
                          description: Number of consecutive observations of the violation.
                          minimum: 0.0
                          type: integer
                        seen:
                          description: Human-readable description of what was observed.
                          type: string
                        since:
                          description: Time at which the violation was first observed.
                          format: date-time
                          maxLength: 40
                          type: string
                      required:
                      - reason
                      - samples
                      - seen
                      - since
                      type: object
                    type: array
                  hit:
                    description: Pods that were observed to be gone, restarted or not ready because of the fault.
                    items:
                      type: string
                    type: array
                  lastSample:
                    description: Time of the last complete observation.
                    format: date-time
                    maxLength: 40
                    type: string
                  successors:
                    description: |-
                      Pods that replaced pinned pods, each as name and UID. A fault may cause at most one
                      replacement per pinned pod.
                    items:
                      type: string
                    type: array
                type: object
              worst:
                description: Worst values observed since injection.
                properties:
                  lagSeconds:
                    description: Highest replication lag, in seconds.
                    format: double
                    type: number
                  roleChangeSeconds:
                    description: >-
                      Seconds from injection until a different member was first observed as the only
                      primary.
                    format: double
                    type: number
                  splitBrains:
                    description: |-
                      Number of times that more than one member accepted writes. Set only if member roles are
                      reported.
                    minimum: 0.0
                    type: integer
                type: object
            type: object
            x-kubernetes-validations:
            - message: phase cannot move backwards
              rule: "!has(oldSelf.phase) || has(self.phase) && {'Pending': 0, 'Preflight': 1, 'BackingUp': 2, 'Reserving': 3, 'Injecting': 4, 'Active': 5, 'Reverting': 6, 'Verifying': 7, 'Closing': 8, 'Closed': 9}[self.phase] >= {'Pending': 0, 'Preflight': 1, 'BackingUp': 2, 'Reserving': 3, 'Injecting': 4, 'Active': 5, 'Reverting': 6, 'Verifying': 7, 'Closing': 8, 'Closed': 9}[oldSelf.phase]"
            - message: fence is immutable once set
              rule: "!has(oldSelf.fence) || has(self.fence) && self.fence == oldSelf.fence"
            - message: pinned is immutable once set
              rule: "!has(oldSelf.pinned) || has(self.pinned) && self.pinned == oldSelf.pinned"
            - message: epoch cannot decrease
              rule: "!has(oldSelf.epoch) || has(self.epoch) && self.epoch >= oldSelf.epoch"
        required:
        - spec
        title: ExperimentRun
        type: object
    served: true
    storage: true
    subresources:
      status: {}
