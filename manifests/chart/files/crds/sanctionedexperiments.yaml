# Generated from the `spec` types in src; do not edit. Also printed by `firebreak crds`.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: sanctionedexperiments.firebreak.dev
spec:
  group: firebreak.dev
  names:
    categories:
    - firebreak
    kind: SanctionedExperiment
    plural: sanctionedexperiments
    shortNames:
    - se
    singular: sanctionedexperiment
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.target
      name: Target
      type: string
    - jsonPath: .spec.schedules[*].schedule
      name: Schedule
      type: string
    - jsonPath: .spec.suspend
      name: Suspended
      type: boolean
    - jsonPath: .status.nextTicks[0]
      name: Next
      type: string
    - jsonPath: .status.lastOutcome
      name: Last
      type: string
    - jsonPath: .status.conditions[?(@.type=='Ready')].status
      name: Ready
      type: string
    - jsonPath: .status.lastVerified
      name: Verified
      type: boolean
    - jsonPath: .status.conditions[?(@.type=='AvailabilityNotMeasured')].message
      name: Availability
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: "An experiment that may run unattended: its fault, target, schedule and safety checks."
        properties:
          spec:
            description: "An experiment that may run unattended: its fault, target, schedule and safety checks."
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
          status:
            description: Observed state of a sanctioned experiment.
            properties:
              active:
                description: Names of the runs that are not yet closed.
                items:
                  type: string
                type: array
              conditions:
                description: |-
                  Conditions of the experiment. `Ready` means that it is valid and that its ticks start runs.
                  `AvailabilityNotMeasured` is true if no probe watched the fault of its last run, and otherwise has its availability.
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
              consecutiveFailures:
                description: Number of consecutive failed runs.
                minimum: 0.0
                type: integer
              countedGeneration:
                description: Generation of the spec for which `consecutiveFailures` is counted.
                format: int64
                type: integer
              lastHandledTick:
                description: The latest tick that was processed, whether or not it started a run.
                format: date-time
                maxLength: 40
                type: string
              lastOutcome:
                description: Outcome of a run.
                enum:
                - Passed
                - Failed
                - Aborted
                - Inconclusive
                - Skipped
                - Error
                type: string
              lastSkip:
                description: The most recent tick that started no run, and the reason.
                properties:
                  message:
                    description: Human-readable message.
                    type: string
                  reason:
                    description: Machine-readable reason.
                    type: string
                  tick:
                    description: Time of the tick.
                    format: date-time
                    maxLength: 40
                    type: string
                required:
                - message
                - reason
                - tick
                type: object
              lastVerified:
                description: >-
                  Whether firebreak observed the fault of that run itself. Absent if nothing was
                  injected.
                type: boolean
              missedTicks:
                description: Number of ticks that were missed while the controller was not running.
                minimum: 0.0
                type: integer
              nextTicks:
                description: Upcoming ticks.
                items:
                  format: date-time
                  maxLength: 40
                  type: string
                type: array
              observedGeneration:
                description: Generation of the spec that this status reflects.
                format: int64
                type: integer
              target:
                description: >-
                  The targeted database or workload, such as `PerconaXtraDBCluster
                  percona/cluster1`.
                type: string
            type: object
        required:
        - spec
        title: SanctionedExperiment
        type: object
    served: true
    storage: true
    subresources:
      status: {}
