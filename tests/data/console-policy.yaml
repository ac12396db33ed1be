# Every field of a policy and of an Exemption. A comment that starts with `>` is text that the console must show.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: everything}
spec:
  enforcement: Deny
  suspectedChaos: Warn # > Suspected chaos gets a warning.
  onBreach: Abort # > Live chaos that comes to violate the policy is stopped.
  protects:
    databases: [postgresql, mysql] # > Applies to every postgresql or mysql database with a pod
    pods: {matchLabels: {tier: data}} # > with a pod whose label tier is data in a namespace
    namespaces: {matchExpressions: [{key: env, operator: NotIn, values: [dev, test]}]} # > whose label env is not dev or test.
    except: [{namespace: billing, name: reports, reason: it is rebuilt each night}] # > It leaves out the database billing/reports: it is rebuilt each night.
  teams:
    isolate: true
    trustedNamespaces: [velero] # > may not back up, restore or reserve these databases, except for velero.
    requireConsent: true # > Experiments from other namespaces need their consent.
    secondPerson: [Runs, Exemptions] # > Runs and Exemptions need the approval of a second user.
  drains:
    judgeAs: Maintenance # > whenever its database keeps serving and keeps its data.
    whenStuck: Deny
    judgeAutoscalers: true # > blocks the drain. Evictions by autoscalers are judged too.
  limits:
    optIn: {label: chaos, value: enabled, scope: Namespace} # > The namespace must have the label chaos=enabled.
    minHealthy: 60% # > At least 60% of each workload must stay healthy.
    maxPods: 1 # > An experiment may hit at most 1 pod.
    maxSharePercent: 50 # > at most 50% of a workload.
    maxNodes: 2 # > at most 2 nodes.
    maxNamespaces: 3 # > at most 3 namespaces.
    maxConcurrent: 1 # > At most 1 experiment may be live
    minInterval: 1h # > at least 1h apart.
    maxDuration: 30m # > A fault may last at most 30m.
    maxDurations: {NetworkPartition: 2m} # > A NetworkPartition may last at most 2m.
    intensity:
      cpuPercent: 80 # > CPU load may be at most 80%.
      memoryPercent: 70 # > at most 70% of the limit.
      diskFillPercent: 60 # > filled to at most 60%.
      latency: 200ms # > latency may be at most 200ms.
      lossPercent: 10 # > At most 10% of packets
    actions: {deny: [PodKill, NetworkPartition]} # > PodKill and NetworkPartition are forbidden.
    effects: [Down] # > The only allowed effects are: Down.
    respectBudgets: true # > PodDisruptionBudgets must hold.
    accounts: {allow: ["group:sre", ci]} # > Only group:sre or ci may start chaos.
    database:
      primary: WithHealthyStandby # > The primary may be hit only if a healthy standby remains.
      minStandbys: 2 # > At least 2 healthy standbys must remain
      quorum: Ignore # > Quorum is not checked.
      maxUnits: 1 # > at most 1 unit of a database
      state: Healthy # > The database must be healthy
      primaryInRuns: WithHealthyStandby # > Sanctioned runs may hit the primary
      writeStalls: Deny # > Writes must not stall.
      dependencies: Deny # > The database must keep its proxies, its storage and its operator.
      maxReplicationLag: 5s # > Replication may lag by at most 5s.
      backup:
        maxAge: 26h # > The last backup may be at most 26h old.
        maxRestoreTestAge: 30d # > must have passed in the last 30d.
        requirePointInTime: true # > must be restorable to a recent point in time.
        maxArchiveLag: 15m # > may be at most 15m ago.
        onUnknown: Warn # > An unknown backup gets a warning.
  windows:
    timeZone: Europe/Berlin # > in the time zone Europe/Berlin.
    allow: [{days: [Mon, Tue], from: "09:00", to: "16:00"}] # > Chaos may run only from 09:00 to 16:00 on Mon and Tue.
    blackouts:
      - {name: billing, schedule: 0 0 28 * *, duration: 72h, haltRunning: true} # > during billing, for 72h from each tick of 0 0 28 * *. Running chaos is stopped.
      - {name: sale, from: "2026-11-26T18:00:00Z", to: "2026-12-01T06:00:00Z"} # > during sale, from 2026-11-26 18:00 UTC to 2026-12-01 06:00 UTC.
      - {name: backups, fromDatabaseBackups: true} # > during backups, while the database
  variables: [{name: limit, expression: "3"}] # > In rules, limit stands for 3
  matchConditions: [{name: always, expression: "1 == 1"}] # > The policy applies only if 1 == 1
  rules: [{name: owner, expression: "2 == 2", message: <img src=x onerror=alert(1)>}] # > The rule owner must hold (&lt;img src=x
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: implied}
spec:
  protects: {namespaces: [shop, blog]} # > Applies to every workload and database in namespace shop or blog.
  deletions: {require: Backup, secondPerson: true} # > needs a backup of the last 26h that outlives it, or a confirmation by two people.
  limits:
    protected: true # > No chaos may reach these pods.
    requireRecognition: true # > must be recognized as a database
    database: {} # > The primary must never be hit. Quorum must be kept.
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata: {name: drill}
spec:
  reason: <img src=x onerror=alert(1)> # > Reason: &lt;img src=x
  approvedBy: platform # > Approved by platform (not verified).
  objects: {kinds: [PodChaos], names: [drill-*], namespaces: [shop]} # > PodChaos objects named drill-* in namespace shop that
  only: {experiment: drill, targets: [Cluster/shop/orders]} # > that are runs of drill are exempt
  permits: [PrimaryAtRisk, maxPods] # > exempt from PrimaryAtRisk and maxPods in
  policies: [everything] # > in policy everything, only on Cluster/shop/orders,
  accounts: {allow: [ci]} # > if ci submits them.
  primary: Allowed # > They may hit the primary.
  from: "2026-11-20T00:00:00Z"
  until: "2026-11-30T00:00:00Z"
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: keep-data}
spec:
  deletions: {require: Backup, maxBackupAge: 12h, secondPerson: true, maxConfirmationAge: 2h, evenIfDataStays: true, keepVolumes: true} # > needs a backup of the last 12h that outlives it, or a confirmation by two people. A confirmation lapses after 2h. That also holds if the data stays. The volumes are retained.
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata: {name: override-1} # > override-1 admits any harmful update
spec:
  override: {database: orders} # > This override admits any harmful update and any removal of the pods of orders in shop.
  objects: {namespaces: [shop]}
  policies: ["*"]
  permits: [Override]
  reason: a failing disk
  approvedBy: its author
  from: "2026-11-21T09:00:00Z"
  until: "2026-11-21T11:00:00Z"
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: current}
spec:
  edition: 2027 # > It starts from the limits of the baseline
  updates: {whenHarmful: Deny} # > An update that leaves a database worse off needs a confirmation.
