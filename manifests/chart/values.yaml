# The defaults turn every guard on, and match manifests/install.yaml.

# Do not set this. Without it the chart refuses an upgrade, because `--reuse-values` has then kept an older chart's defaults.
defaultsVersion: 2

image:
  # Name of the image, with its registry.
  repository: firebreak
  # Tag of the image. Defaults to the chart's appVersion.
  tag: ""
  # Image digest (sha256:...). Overrides the tag.
  digest: ""
  # Pull policy of the image.
  pullPolicy: IfNotPresent
  # Secrets for a private registry, such as `[{name: registry-login}]`.
  pullSecrets: []

# Number of pods. Each serves the webhooks, and the leader also runs the controllers.
replicas: 2
resources:
  requests:
    # CPU request of each pod.
    cpu: 100m
    # Memory request of each pod.
    memory: 128Mi
  limits:
    # Memory limit of each pod. A large cluster needs more; see docs/reference/performance.md.
    memory: 512Mi
# PriorityClass of the pods.
priorityClassName: system-cluster-critical
# Must exceed config.drain.delay plus config.drain.timeout.
terminationGracePeriodSeconds: 40
# Node selector of the pods.
nodeSelector: {}
# Added to the built-in tolerations, which get a pod replaced soon after its node is lost.
tolerations: []
# Replaces the default pod anti-affinity.
affinity: {}
# Extra annotations of the pods.
podAnnotations: {}
# Extra labels of the pods.
podLabels: {}
# Enable if the API server cannot reach the pod network.
hostNetwork: false
# Leave out what GKE Autopilot rejects. values-gke-autopilot.yaml sets this.
gkeAutopilot: false
# Extra volumes of the pods, for example for the file that config.clientCaFile names.
extraVolumes: []
# Mounts of those volumes in firebreak's container.
extraVolumeMounts: []
# Environment variables of firebreak's container, such as HTTPS_PROXY and NO_PROXY for notifications.
extraEnv: []

record:
  # Record admission reviews for `firebreak replay`, in a volume. config.recordSize limits their size, by default to 256Mi.
  enabled: false
  # Source of the volume, such as {ephemeral: {...}}. Each replica needs its own. Defaults to an emptyDir.
  volume: {}

# firebreak's configuration file, merged over the settings that the chart generates; see docs/reference/configuration.md.
config:
  drain:
    # Time for which a terminating pod keeps accepting requests.
    delay: 5s
    # Time that requests in flight then have to finish.
    timeout: 20s
  log:
    # Least severe level that is logged.
    level: info
    # Format of the log.
    format: Json

certificates:
  # SelfSigned: firebreak issues its own certificate. CertManager: cert-manager issues it.
  # Files: you provide the Secret and caBundle.
  mode: SelfSigned
  # Name of the Secret with the serving certificate.
  secret: firebreak-tls
  # PEM-encoded CA certificate, for mode Files.
  caBundle: ""
  # For mode CertManager: an existing issuer to use instead of a dedicated CA, such as {kind: ClusterIssuer, name: internal}.
  issuerRef: {}

webhooks:
  # Applies to chaos objects and policies while firebreak is unavailable. Other requests are always admitted.
  failurePolicy: Fail
  # Timeout for chaos objects and policies. Updates and workloads have shorter, fixed timeouts.
  timeoutSeconds: 5
  # Judge deletions and evictions of pods. If false, `kubectl delete pod` or a drain can take a primary or a quorum; see docs/reference/webhooks.md.
  guardPods: true
  # Judge the requests that destroy the data of a database, and its updates. If false, a prune or the deletion of a namespace is not judged; see docs/guides/deletions.md.
  guardData: true
  # While firebreak is unavailable, Ignore admits those requests. Fail rejects them, and so the deletion of any namespace or claim.
  dataFailurePolicy: Ignore
  # Namespaces in which workloads are not validated unless labelled as chaos, in addition to kube-system,
  # kube-node-lease and the release namespace.
  spareNamespaces: []
  # Extra annotations for the webhook configurations. The one that stops AKS from modifying them is always set.
  annotations: {}

backups:
  # Add backups from BackupDefaults to databases that are applied without any; see docs/guides/backups.md.
  enabled: true
  # While firebreak is unavailable, Ignore admits a database without backups, and Fail rejects it.
  failurePolicy: Ignore
  # Timeout of the mutating webhook. Its API lookups can take up to two seconds.
  timeoutSeconds: 5
  # Names of further Secrets that firebreak may read, in every namespace. List those that your BackupDefaults use.
  secrets: []
  # Let it read the Secrets named backup-credentials, which `firebreak init backup-defaults` uses.
  readDefaultSecret: true

runs:
  # Enable runs, probes, restore drills and suites in each namespace with the label firebreak.dev/runs=enabled. There, and nowhere else,
  # firebreak may then delete pods, scale workloads, create chaos, Jobs and scratch databases, and read every Secret; see docs/install.md.
  byLabel: true
  # Let runs cordon nodes, for the fault that drains one.
  nodes: false
  # Names of the Secrets and ConfigMaps that probes may get where runs are enabled. Empty means all of them. A run's Job can still mount any.
  probeSecrets: []
  # Let `exec` probes run commands in any pod of the namespaces where runs are enabled.
  probeExec: false

monitoring:
  # A PodMonitor. Needs the Prometheus Operator's CRDs.
  podMonitor: false
  # A PrometheusRule with the alerts. Needs the Prometheus Operator's CRDs.
  prometheusRule: false
  # A PrometheusRule that records firebreak's metrics under the names that other chaos frameworks use.
  formerNames: false
  # Extra labels by which your Prometheus selects these objects, such as {release: kube-prometheus-stack}.
  labels: {}
  # URL at which you serve docs/runbook, for the alerts' runbook_url.
  runbookUrl: ""
  # A ConfigMap with the dashboard, for Grafana's sidecar.
  dashboard: false
  # Labels of that ConfigMap. Defaults to {grafana_dashboard: "1"}.
  dashboardLabels: {}
  # Namespace of that ConfigMap. Defaults to the release namespace.
  dashboardNamespace: ""

# Controllers are recognized by their RBAC permissions. These ServiceAccounts are trusted without that check.
accounts:
  # Controllers of chaos tools, such as system:serviceaccount:tools:runner.
  tools: []
  # ServiceAccount names of database operators, in any namespace.
  operators: []

service:
  # Type of the Service of the webhooks.
  type: ClusterIP
  # Port of that Service.
  port: 443

serviceAccount:
  # Annotations of firebreak's ServiceAccount.
  annotations: {}
rbac:
  # Extra RBAC rules that let firebreak watch your own kinds.
  watch: []
  # Let firebreak end the chaos of other tools, for an EmergencyStop or a policy with `onBreach: Abort`. This allows it to
  # patch chaos objects, Jobs, CronJobs and Argo workflows, and to delete NetworkPolicies, in all namespaces.
  stopChaos: true
  # Let firebreak set the volumes of databases to Retain, so that they outlast a deletion. They cost storage until you free them; see docs/guides/undelete.md.
  keepVolumes: true
  # Add firebreak-team-viewer to the built-in ClusterRole view, and firebreak-author to edit; see docs/guides/teams.md.
  aggregateToDefaultRoles: false
  # Groups that get the role firebreak-on-call, which covers the runbook; see docs/guides/stopping.md.
  onCallGroups: []

podDisruptionBudget:
  # Create a PodDisruptionBudget for firebreak's pods.
  enabled: true
networkPolicy:
  # Create the NetworkPolicies that limit the traffic of firebreak's pods.
  enabled: true
  # TCP ports that firebreak may reach besides 443, 6443, 8443 and 16443, such as those of a bucket, a proxy or Prometheus.
  egressPorts: []

crds:
  # Install and upgrade firebreak's CRDs with the release.
  install: true
  # Keep the CRDs, and so the policies, the history and the records of deleted databases, when the release is uninstalled.
  keep: true
