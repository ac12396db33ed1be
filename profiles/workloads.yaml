# What a change of each field of a workload, a pod and a container means for a database. The keys are those of
# `updates` in a DatabaseProfile, and these four:
#
# judged      code compares the database before and after
# placement   code predicts whether a member that restarts is admitted and finds a node
# mounts      code compares where the server finds its data
# containers  parts that have the fields of a container
#
# A field that is not listed gets a warning.
workload:
  podTemplates: [spec.template]
  harmless: [spec.minReadySeconds|progressDeadlineSeconds|revisionHistoryLimit]
  judged: [spec.replicas|ordinals|paused|podManagementPolicy|strategy|updateStrategy, spec.selector]
  mounts: [spec.volumeClaimTemplates.*.metadata.name]
  settings: [spec.volumeClaimTemplates]

podTemplate:
  members: [spec]
  harmless: [metadata, name]

# The fields of a pod, and the names that operators give them in the parts of their resources that describe pods.
pod:
  containers: [containers|initContainers|sidecars|sidecarContainers.*]
  placement:
    - resources|nodeSelector|tolerations|affinity|nodeAffinity|priorityClassName|podPriorityClassName
  mounts: [volumes|volumeMounts]
  harmless:
    - annotations|labels|metadata|podAnnotations|podLabels|podMetadata|inheritedMetadata|inheritMetadata
    - imagePullPolicy|enableServiceLinks|preemptionPolicy|restartPolicy
    - volumes.*.name
  settings:
    - affinity.podAffinity|additionalPodAffinity
    - topologySpreadConstraints|schedulerName|runtimeClassName|overhead|os|readinessGates
    - securityContext|podSecurityContext|containerSecurityContext|seccompProfile|hostUsers|shareProcessNamespace
    - serviceAccount|serviceAccountName|automountServiceAccountToken|imagePullSecrets
    - dnsConfig|dnsPolicy|hostAliases|hostIPC|hostPID
    - terminationGracePeriodSeconds|gracePeriod|lifecycle|podDisruptionBudget|minAvailable
    - livenessProbe*|readinessProbe*|startupProbe|probes|livenessDelaySec|readinessDelaySec
    - env|envFrom|envVarsSecret|configuration|sidecarResources|sidecarVolumes
    - volumes.*.configMap|secret|projected|downwardAPI
  unchecked:
    # Another user may be unable to open the data.
    - securityContext|podSecurityContext|containerSecurityContext.runAsUser
    # Variables that say who is a member, who may write, or what happens to the data at the start.
    - env.*cluster*|*replica*|*primary*|*master*|*peer*|*seed*|*role*|*bootstrap*|*upgrade*|*read_only*|*readonly*|*_dir

container:
  version: [image]
  placement: [resources]
  mounts: [volumeMounts, env.PGDATA, args|command.--data*dir*|--dbpath*]
  harmless: [name|imagePullPolicy|terminationMessagePath|terminationMessagePolicy|resizePolicy|stdin|stdinOnce|tty]
  settings:
    - args|env|envFrom|ports|securityContext|lifecycle|livenessProbe|readinessProbe|startupProbe|workingDir|restartPolicy
    - command.-*|*=*
  unchecked:
    - securityContext.runAsUser
    - env.*cluster*|*replica*|*primary*|*master*|*peer*|*seed*|*role*|*bootstrap*|*upgrade*|*read_only*|*readonly*|*_dir
    - args|command.-*cluster*|-*replica*|-*replset*|-*upgrade*|*read*only*|*data_directory*
    # A word with a line break is a script.
    - "args|command.*\n*"

# A custom resource whose profile does not describe it. These fields are judged, and get the warning all the same.
otherResource:
  version: [spec.image|version, spec.postgres.version]
  members: [spec]
