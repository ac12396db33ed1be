# Every value here is what manifests/install.yaml has; values.schema.json says what else is accepted.

image:
  repository: firebreak
  # The version of the program where it is empty.
  tag: ""
  # Instead of a tag, sha256:...
  digest: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

replicas: 2
resources:
  requests:
    cpu: 100m
    memory: 128Mi
  limits:
    memory: 512Mi
priorityClassName: system-cluster-critical
# Longer than config.drain, delay and timeout together.
terminationGracePeriodSeconds: 40
nodeSelector: {}
# Beside those by which another pod is made soon after a node is lost.
tolerations: []
# Instead of the anti-affinity of the replicas.
affinity: {}
podAnnotations: {}
podLabels: {}
# Where the API server cannot reach the network of pods.
hostNetwork: false

# Keys of the program's own configuration, beside and over those that the chart sets.
config:
  drain:
    delay: 5s
    timeout: 20s
  log:
    level: info
    format: Json

certificates:
  # SelfSigned: the program makes its own. CertManager: cert-manager does. Files: the Secret is yours,
  # and so is caBundle.
  mode: SelfSigned
  secret: firebreak-tls
  # PEM of the authority, for Files.
  caBundle: ""
  # CertManager: an issuer of yours instead of an authority of its own, such as {kind: ClusterIssuer, name: internal}.
  issuerRef: {}

webhooks:
  # What happens to chaos objects and policies while nobody answers. Everything else goes on.
  failurePolicy: Fail
  # Of those; updates and workloads wait for less.
  timeoutSeconds: 5
  # From Kubernetes 1.30 on. Without them every request is sent, which costs traffic and nothing else.
  matchConditions: true
  # Also judge deletions and evictions of pods; see docs/install.md.
  guardDeletions: false
  # More namespaces in which undeclared workloads are left alone, beside kube-system and our own.
  spareNamespaces: []
  # Beside the one by which AKS leaves them as they are.
  annotations: {}

backups:
  # Give databases that are applied without backups those of BackupDefaults; see docs/backups-webhook.md.
  enabled: true
  # What happens to a database while nobody answers: Ignore lets it be created without backups, Fail refuses it.
  failurePolicy: Ignore
  # How long an answer is waited for; what is asked on the way may take two seconds.
  timeoutSeconds: 5
  # The secrets of storages that may be looked at, by name, in every namespace: those that BackupDefaults name.
  secrets:
    - percona-backup-minio-credentials

accounts:
  # Controllers are recognized by their RBAC permissions. These accounts are trusted without that check.
  # Controllers of chaos tools, such as system:serviceaccount:tools:runner.
  tools: []
  # ServiceAccount names of database operators, in any namespace.
  operators: []

service:
  type: ClusterIP
  port: 443

serviceAccount:
  annotations: {}
rbac:
  # Rules added to what is watched, for kinds of your own.
  watch: []

podDisruptionBudget:
  enabled: true
networkPolicy:
  enabled: true
  # The ports at which the API server listens.
  apiServerPorts: [443, 6443, 8443, 16443]

crds:
  install: true
  # Leave the definitions, and with them every policy and exemption, when the release goes.
  keep: false
