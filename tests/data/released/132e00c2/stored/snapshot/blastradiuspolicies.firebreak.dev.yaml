# recorded at 2027-01-04T21:49:29Z by firebreak 0.6.0: use `--now 2027-01-04T21:49:29Z` to judge as of that time
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  creationTimestamp: "2027-01-04T21:41:51Z"
  generation: 1
  name: baseline
  resourceVersion: "1429"
  uid: 28880685-83e6-45c0-9e7a-93d3b922a34a
spec:
  edition: 2027
  enforcement: Deny
  limits: {}
  protects:
    namespaces:
    - shop
    - billing
    - votes
status:
  conditions:
  - lastTransitionTime: "2027-01-04T21:41:51Z"
    message: chaos objects are evaluated against this policy
    observedGeneration: 1
    reason: Compiled
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T21:41:51Z"
    message: "2 fail, 1 skip, 1 pass; no reports: neither openreports.io/v1alpha1 nor wgpolicyk8s.io/v1alpha2 is installed"
    reason: NoReports
    status: "False"
    type: Audited
  databases: 3
  observedGeneration: 1
  workloads: 0
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  creationTimestamp: "2027-01-04T21:42:05Z"
  generation: 1
  name: billing
  resourceVersion: "1452"
  uid: 511cc855-bfcf-4cfe-ae94-58bdcfd466ea
spec:
  deletions:
    enforcement: Deny
    evenIfDataStays: true
    keepVolumes: true
    maxBackupAge: 12h
    maxConfirmationAge: 1d
    require: Confirmation
    secondPerson: true
  drains:
    judgeAs: Maintenance
    judgeAutoscalers: true
    whenStuck: Deny
  enforcement: Deny
  limits:
    actions:
      deny:
      - ContainerKill
    database:
      backup:
        maxAge: 1d
        maxArchiveLag: 10m
        maxRestoreTestAge: 30d
        onUnknown: Warn
        requirePointInTime: true
      dependencies: Deny
      maxReplicationLag: 30s
      minStandbys: 1
      primary: Never
      primaryInRuns: WithHealthyStandby
      quorum: Keep
      state: Healthy
      writeStalls: Deny
    intensity:
      cpuPercent: 80
      latency: 200ms
    maxDuration: 5m
    maxDurations:
      PodFailure: 2m
    maxPods: 1
    minHealthy: 50%
    requireRecognition: true
  onBreach: Abort
  protects:
    namespaces:
      matchLabels:
        team: billing
  suspectedChaos: Warn
  teams:
    enforcement: Deny
    isolate: true
    requireConsent: true
    secondPerson:
    - Runs
    - Exemptions
    trustedNamespaces:
    - staging
  updates:
    whenHarmful: Deny
  windows:
    allow:
    - days:
      - Mon
      - Tue
      from: 09:00
      to: "17:00"
    blackouts:
    - duration: 72h
      fromDatabaseBackups: false
      haltRunning: true
      name: month-end
      schedule: 0 0 28 * *
    timeZone: Europe/Berlin
status:
  conditions:
  - lastTransitionTime: "2027-01-04T21:42:05Z"
    message: chaos objects are evaluated against this policy
    observedGeneration: 1
    reason: Compiled
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T21:42:05Z"
    message: "2 fail, 1 warn; no reports: neither openreports.io/v1alpha1 nor wgpolicyk8s.io/v1alpha2 is installed"
    reason: NoReports
    status: "False"
    type: Audited
  databases: 2
  observedGeneration: 1
  workloads: 0
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  creationTimestamp: "2027-01-04T21:42:05Z"
  generation: 1
  name: rules
  resourceVersion: "1453"
  uid: 8351c092-c071-42f2-9ca0-bc2124045c78
spec:
  enforcement: Deny
  limits: {}
  matchConditions:
  - expression: object.metadata.name != ''
    name: named
  protects:
    databases:
    - Cluster.postgresql.cnpg.io
    namespaces:
    - billing
  rules:
  - expression: variables.zones <= 1
    message: more than one zone
    name: one-zone
    reason: ZonesTooMany
  variables:
  - expression: blast.zones.size()
    name: zones
status:
  conditions:
  - lastTransitionTime: "2027-01-04T21:42:05Z"
    message: chaos objects are evaluated against this policy
    observedGeneration: 1
    reason: Compiled
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T21:42:05Z"
    message: "1 pass; no reports: neither openreports.io/v1alpha1 nor wgpolicyk8s.io/v1alpha2 is installed"
    reason: NoReports
    status: "False"
    type: Audited
  databases: 2
  observedGeneration: 1
  workloads: 0
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  creationTimestamp: "2027-01-04T21:41:51Z"
  generation: 1
  name: staging
  resourceVersion: "1430"
  uid: d2573b25-f276-4e85-9680-ece762bd954e
spec:
  deletions:
    evenIfDataStays: false
    keepVolumes: false
  drains:
    judgeAs: Chaos
    judgeAutoscalers: false
    whenStuck: Warn
  edition: 2027
  enforcement: Audit
  limits:
    database:
      dependencies: Warn
      primary: Never
      primaryInRuns: Never
      quorum: Keep
      state: Any
      writeStalls: Warn
    requireRecognition: false
  protects:
    namespaces:
    - staging
  teams:
    isolate: false
  updates:
    whenHarmful: Warn
status:
  conditions:
  - lastTransitionTime: "2027-01-04T21:41:51Z"
    message: chaos objects are evaluated against this policy
    observedGeneration: 1
    reason: Compiled
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T21:41:51Z"
    message: "1 pass; no reports: neither openreports.io/v1alpha1 nor wgpolicyk8s.io/v1alpha2 is installed"
    reason: NoReports
    status: "False"
    type: Audited
  databases: 1
  observedGeneration: 1
  workloads: 1
