# The fields whose values firebreak may write out. Every other text is omitted. The fields of database operators and
# backup tools are in src/operators/fields.yaml.
#
# A pattern is the end of a field's path, with `:` between the steps. Lists are no step, and the value of a variable
# has the variable's name, as in `env:PGDATA`. A step may have one `*`. Annotations and variables match only patterns
# of several steps.
#
# kinds:     the objects that an entry applies to, as GROUP/KIND; all if it is missing
# names:     a name, a path or an address, which loses its login and its query
# keywords:  plain words, numbers and quantities; any other value is omitted
# errors:    the error of another tool, which keeps its plain words
# whole:     kept as it is, with everything below it
# documents: text that holds JSON or YAML, whose own fields are filtered
# never:     exceptions to the patterns above

# Kubernetes, and the conventions that custom resources share with it.
- names: >-
    apiVersion apiGroup apiGroups group kind name names namespace namespaces uid resourceVersion finalizers
    *Name *Names *Namespace *Namespaces *UID *Uid
    image *Image image:reference image:repository image:tag version *Version *Revision
    path *Path paths subPathExpr ip *IP *IPs cidr host hostname hostnames subdomain externalName workingDir
    *Ref:key items:key topologyKey *TopologyKey storageClass serviceAccount driver fsType provisioner
    endpoint endpointURL endpointUrl bucket prefix region zone
    nfs:server volumeAttributes:clusterID volumeAttributes:dataPool volumeAttributes:pool volumeAttributes:secretProviderClass
    serviceAccountToken:audience loadBalancerClass loadBalancerSourceRanges dnsConfig:nameservers dnsConfig:searches
    readinessGates:conditionType conditions:type conditions:status
  keywords: >-
    type phase state status reason health mode method operator effect protocol appProtocol scheme medium format role
    *Type *Policy *Strategy *Mode *Modes *Method level *Level *State *Status *Phase *Propagation
    port ports *Port size *Size *Limit divisor resource replicas ipFamilies sessionAffinity trafficDistribution
    maxSurge maxUnavailable minAvailable whenDeleted whenScaled generation *Generation
    duration interval timeout *Bytes *Delay *Duration *Interval *Lag *Period *Seconds *Timeout *TTL
    requests:* limits:* capacity:* allocatable:* overhead:* options:ndots
  whole: >-
    metadata:admittedUser labels *Labels matchExpressions labelSelector *LabelSelectors labelSelectors selector *Selector
    affinity nodeAffinity tolerations taints topologySpreadConstraints securityContext *SecurityContext seccompProfile
    status:phase status:state schedule:cron cron schedules:* timeZone providerID volumeHandle
  documents: annotations:kubectl.kubernetes.io/last-applied-configuration

- kinds: [batch/CronJob, argoproj.io/CronWorkflow, chaos-mesh.org/*]
  whole: spec:schedule spec:schedules spec:timezone

- kinds: [/LimitRange, /ResourceQuota]
  keywords: hard:* used:* min:* max:* default:* defaultRequest:* scopes

- kinds: [networking.k8s.io/NetworkPolicy]
  whole: spec

- kinds: [rbac.authorization.k8s.io/*]
  whole: rules subjects roleRef aggregationRule

- kinds: [authentication.k8s.io/UserInfo]
  whole: extra:authentication.kubernetes.io/*

# Annotations that firebreak reads, or that an object needs when `undelete` creates it again.
- whole: >-
    annotations:firebreak.dev/* annotations:argocd.argoproj.io/* annotations:meta.helm.sh/* annotations:helm.sh/*
    annotations:kustomize.toolkit.fluxcd.io/* annotations:helm.toolkit.fluxcd.io/*
    annotations:pod-security.kubernetes.io/* annotations:scheduler.alpha.kubernetes.io/* annotations:openshift.io/sa.scc.*
  names: >-
    annotations:kubectl.kubernetes.io/default-container annotations:kubernetes.io/config.source
    annotations:prometheus.io/path annotations:external-dns.alpha.kubernetes.io/hostname
  keywords: >-
    annotations:prometheus.io/port annotations:prometheus.io/scheme annotations:linkerd.io/inject
    annotations:deployment.kubernetes.io/revision annotations:service.beta.kubernetes.io/*
    annotations:networking.gke.io/load-balancer-type annotations:service.kubernetes.io/topology-mode
  documents: >-
    annotations:firebreak.dev/backup-injected annotations:firebreak.dev/written annotations:status
    annotations:cloud.google.com/neg
  # These hold scripts, or copies of other fields.
  never: annotations:firebreak.dev/undo annotations:firebreak.dev/pg-ctl annotations:firebreak.dev/change

# The record of the fields that backup defaults have added.
- whole: >-
    firebreak.dev/backup-injected:added firebreak.dev/backup-injected:filled firebreak.dev/backup-injected:policy
    firebreak.dev/backup-injected:stamp firebreak.dev/backup-injected:copiedStamp

# Environment variables that say where a server keeps its data, and what it is a member of.
- names: >-
    env:PGDATA env:PGHOST env:PGUSER env:PGDATABASE env:POSTGRES_DB env:POSTGRES_USER env:POSTGRESQL_DATABASE
    env:MYSQL_DATABASE env:MYSQL_USER env:MARIADB_DATABASE env:MARIADB_USER env:MONGO_INITDB_DATABASE
    env:PATRONI_SCOPE env:cluster.name env:HOME env:LANG env:LC_ALL env:PATH env:TZ
  keywords: env:PGPORT env:*_PORT env:*_PORT_NUMBER env:*_DIR env:*_FILE env:*LOG_LEVEL env:node.roles

# firebreak's own rules and results. Verdicts quote them.
- kinds:
    - firebreak.dev/BlastRadiusPolicy
    - firebreak.dev/DatabaseProfile
    - firebreak.dev/EmergencyStop
    - firebreak.dev/Exemption
    - firebreak.dev/RestoreTest
  whole: spec status

- kinds: [firebreak.dev/BackupDefaults]
  names: credentialsSecret caKey epoch images:*:*
  keywords: onUpdate missingSecret recoveryWindow
  whole: appliesTo schedules:schedule

# Storage systems.
- kinds: [ceph.rook.io/*, longhorn.io/*, snapshot.storage.k8s.io/*]
  names: failureDomain deviceClass nodeID parameters:type
  keywords: parameters:min_size failedAt healthyAt

# Chaos. Beyond these, an object keeps what its reader is found to need.
- kinds: [chaos-mesh.org/*, chaosblade.io/*, litmuschaos.io/*]
  names: >-
    containerRecords:id containerRecords:selectorKey entry entryNode children volumePath source ipsets cidrs
    externalTargets patterns device targetDevice appns appkind applabel chaosServiceAccount expStatuses:id
  keywords: >-
    action direction target spec:value *Chaos:value target:value deadline percent operation outcome verdict scope
    latency jitter correlation loss duplicate corrupt reorder rate delay timeOffset clockIds methods
    minChaosInterval includedDays includedHours
  errors: events:message status:failedMessage
  whole: >-
    schedule:schedule appinfo selectors permissions
    annotations:experiment.chaos-mesh.org/* annotations:chaos-mesh.chaos-mesh.org/*

# The variables from which the targets, the duration and the intensity of a Litmus fault are read. A ChaosExperiment
# needs them even if no engine uses it yet.
- kinds: [litmuschaos.io/*]
  names: >-
    env:APP_KIND env:APP_NAMESPACE env:CHAOS_NAMESPACE env:*_IMAGE env:*_PATH env:TARGET_CONTAINER env:TARGET_HOSTNAMES
    env:TARGET_NODE env:TARGET_NODES env:TARGET_NODE_IP env:TARGET_PODS env:DESTINATION_* env:NETWORK_INTERFACE env:SSH_USER
  keywords: >-
    env:*_DURATION env:*_INTERVAL env:*_PERC env:*_PERCENTAGE env:*_SECONDS env:*_TIMEOUT env:*_BYTES env:*_MEBIBYTES
    env:*_PORT env:*PORTS env:*_SIZE env:*_WORKERS env:*_MODE env:*_TYPE env:*_POLICY env:CPU* env:MEMORY_* env:NETWORK_*
    env:BURST env:CONTAINER_RUNTIME env:CORRELATION env:JITTER env:LATENCY env:LIB env:LIMIT env:MATCH_SCHEME env:MIN_BURST
    env:NODE_CPU_CORE env:NUMBER_OF_JOBS env:PEAK_RATE env:POD_TERMINATION_ORDER env:POLICY_TYPES env:RAMP_TIME
    env:REPLICA_COUNT env:SEQUENCE env:SIGNAL env:SIZE env:STATUS_CHECK_* env:STATUS_CODE env:TOXICITY env:IO_*
  whole: env:APP_LABEL env:NODE_LABEL env:*_SELECTOR env:TAINTS env:TARGETS

- kinds: [argoproj.io/*]
  names: entrypoint onExit template dependencies
  keywords: action
  documents: resource:manifest raw:data
