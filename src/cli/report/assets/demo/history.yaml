# A history for examples/world, which names.txt moves to the shop. All of it is made up, including every measurement.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: example-failover, namespace: databases, annotations: {firebreak.dev/scenario: single_primary_failure}}
spec:
  hypothesis: A standby takes over within a minute, and no acknowledged write is lost.
  database: {kind: Cluster, name: pg-eu}
  targets: Primary
  native: {podDelete: {}}
  approval: Required
  safety: {probes: [{name: writes, maxFailedPercent: 100, sql: {mode: WriteThenRead}}]}
  recovery: {deadline: 60s}
  schedules: [{schedule: 0 9 * * 2}]
status: {lastOutcome: Passed, nextTicks: ['2026-11-24T09:00:00Z']}
---
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: example-restore, namespace: databases, annotations: {firebreak.dev/scenario: backup_is_not_restorable}}
spec:
  hypothesis: The latest backup restores within 15 minutes.
  database: {kind: Cluster, name: pg-eu}
  native: {restore: {rto: 15m, rpo: 12h}}
  schedules: [{schedule: '0 4 * * 1,5'}]
status: {lastOutcome: Passed, nextTicks: ['2026-11-23T04:00:00Z']}
---
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: example-member-loss, namespace: percona, annotations: {firebreak.dev/scenario: single_member_failure}}
spec:
  hypothesis: The cluster keeps its quorum, and the member rejoins within two minutes.
  database: {kind: PerconaXtraDBCluster, name: cluster1}
  targets: Any
  native: {podDelete: {}}
  schedules: [{schedule: '30 13 * * 1,4'}]
status: {lastOutcome: Passed, nextTicks: ['2026-11-23T13:30:00Z']}
---
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: example-partition, namespace: cnpg-test, annotations: {firebreak.dev/scenario: network_partition}}
spec:
  hypothesis: A standby that was cut off catches up within two minutes.
  database: {kind: Cluster, name: test-cluster}
  native: {partition: {duration: 30s}}
  schedules: [{schedule: 0 11 * * 3}]
status:
  lastOutcome: Failed
  consecutiveFailures: 1
  conditions:
    - {type: Ready, status: 'False', reason: StoppedAfterFailures, message: the last run failed, lastTransitionTime: '2026-11-18T11:03:30Z'}
---
apiVersion: firebreak.dev/v1alpha1
kind: ExperimentRun
metadata: {name: example-failover-47, namespace: databases, creationTimestamp: '2026-11-17T09:00:00Z'}
spec:
  experiment: example-failover
  tick: '2026-11-17T09:00:00Z'
  approvedBy: example-oncall
  frozen:
    hypothesis: A standby takes over within a minute, and no acknowledged write is lost.
    database: {kind: Cluster, name: pg-eu}
    targets: Primary
    native: {podDelete: {}}
    approval: Required
    safety: {probes: [{name: writes, maxFailedPercent: 100, sql: {mode: WriteThenRead}}]}
    recovery: {deadline: 60s}
status:
  phase: Closed
  since: '2026-11-17T09:03:37Z'
  outcome: Passed
  reason: Recovered
  message: recovered in 18.6-19.1s, within the deadline of 60s
  score: 100
  primaryTold: true
  policyNames: [baseline]
  pinned: [{namespace: databases, name: pg-eu-2, uid: example, primary: true}]
  askedAt: '2026-11-17T09:02:47Z'
  injectedAt: '2026-11-17T09:02:47.4Z'
  injection: {verified: true, evidence: pod pg-eu-2 was replaced}
  backup: {finishedAt: '2026-11-17T02:04:00Z'}
  checks:
    - {name: NotReady, result: Good, seen: 3 of 3 members are ready, at: '2026-11-17T09:02:02Z'}
    - {name: NotReplicating, result: Good, seen: '1 writable, 2 replicating', at: '2026-11-17T09:02:02Z'}
  recovery:
    clockStart: '2026-11-17T09:02:47.4Z'
    deadline: '2026-11-17T09:03:47.4Z'
    firstGood: '2026-11-17T09:03:06.5Z'
    milliseconds: {low: 18600, high: 19100}
  metrics:
    timeToDetectionSeconds: 0.4
    dataLossBytes: 0
    downtimeSeconds: 6.8
    failedRequests: 7
    successRate: 0.86
    latencyP50Seconds: 0.0042
    latencyP99Seconds: 0.031
    throughputDropRatio: 0.23
    splitBrainEvents: 0
    roleChangeSeconds: 6.4
    dataInconsistent: false
  series:
    probes:
      - name: writes
        start: '2026-11-17T09:02:17Z'
        stepSeconds: 1
        good: [1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 0, 0, 0, 0, 0, 0, 0, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1]
        failed: [0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 1, 1, 1, 1, 1, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0]
        slowestMicroseconds: [4400, 3800, 4600, 5400, 3500, 3600, 5100, 3700, 4500, 5200, 3500, 5000, 4000, 3500, 3600, 4700, 4700, 3600, 4100, 3600, 5100, 4700, 3500, 5200, 3700, 4100, 5400, 5400, 5200, 3500, 0, 0, 0, 0, 0, 0, 0, 31000, 19000, 11000, 3500, 4100, 3500, 5100, 3800, 4300, 4700, 3800, 5100, 9000, 5200, 4300, 5100, 5500, 3900, 3700, 5200, 5200, 5400, 4000, 4500, 3700, 5100, 5600, 3600, 5200, 3500, 5300, 4000, 4900, 5500, 5100, 4700, 4400, 4800, 5200, 4800, 4500, 4300, 4100]
    members:
      - {at: '2026-11-17T09:02:02Z', name: pg-eu-1, state: Ready}
      - {at: '2026-11-17T09:02:02Z', name: pg-eu-2, state: Primary}
      - {at: '2026-11-17T09:02:02Z', name: pg-eu-3, state: Ready}
      - {at: '2026-11-17T09:02:47.4Z', name: pg-eu-2, state: NotReady}
      - {at: '2026-11-17T09:02:53.4Z', name: pg-eu-1, state: Primary}
      - {at: '2026-11-17T09:03:06.1Z', name: pg-eu-2, state: Ready}
  timeline:
    - {at: '2026-11-17T09:02:01Z', phase: Pending, what: started}
    - {at: '2026-11-17T09:02:46Z', phase: Preflight, what: all checks passed}
    - {at: '2026-11-17T09:02:47Z', phase: Reserving, what: pinned pg-eu-2}
    - {at: '2026-11-17T09:02:47.4Z', phase: Injecting, what: the fault is in effect}
    - {at: '2026-11-17T09:02:47.6Z', phase: Active, what: the fault has ended}
    - {at: '2026-11-17T09:02:47.8Z', phase: Reverting, what: nothing of the fault remains}
    - {at: '2026-11-17T09:03:36.6Z', phase: Verifying, what: recovered}
    - {at: '2026-11-17T09:03:37Z', phase: Closing, what: closed}
---
apiVersion: firebreak.dev/v1alpha1
kind: ExperimentRun
metadata: {name: example-partition-47, namespace: cnpg-test, creationTimestamp: '2026-11-18T11:00:00Z'}
spec:
  experiment: example-partition
  tick: '2026-11-18T11:00:00Z'
  frozen:
    hypothesis: A standby that was cut off catches up within two minutes.
    database: {kind: Cluster, name: test-cluster}
    native: {partition: {duration: 30s}}
status:
  phase: Closed
  since: '2026-11-18T11:03:22Z'
  outcome: Failed
  reason: RecoveryDeadlineExceeded
  message: not recovered within the deadline of 2m
  score: 0
  primaryTold: true
  policyNames: [baseline]
  pinned: [{namespace: cnpg-test, name: test-cluster-3, uid: example}]
  askedAt: '2026-11-18T11:00:47Z'
  injectedAt: '2026-11-18T11:00:50Z'
  injection: {verified: true, evidence: test-cluster-3 no longer accepts connections}
  recovery: {clockStart: '2026-11-18T11:01:21Z', deadline: '2026-11-18T11:03:21Z', missing: [test-cluster-3 is not ready]}
  series:
    members:
      - {at: '2026-11-18T11:00:02Z', name: test-cluster-1, state: Primary}
      - {at: '2026-11-18T11:00:02Z', name: test-cluster-2, state: Ready}
      - {at: '2026-11-18T11:00:02Z', name: test-cluster-3, state: Ready}
      - {at: '2026-11-18T11:01:08Z', name: test-cluster-3, state: NotReady}
  timeline:
    - {at: '2026-11-18T11:00:01Z', phase: Pending, what: started}
    - {at: '2026-11-18T11:00:46Z', phase: Preflight, what: all checks passed}
    - {at: '2026-11-18T11:00:47Z', phase: Reserving, what: pinned test-cluster-3}
    - {at: '2026-11-18T11:00:50Z', phase: Injecting, what: the fault is in effect}
    - {at: '2026-11-18T11:01:20Z', phase: Active, what: the fault's duration has elapsed}
    - {at: '2026-11-18T11:01:21Z', phase: Reverting, what: nothing of the fault remains}
    - {at: '2026-11-18T11:03:21.5Z', phase: Verifying, what: not recovered}
    - {at: '2026-11-18T11:03:22Z', phase: Closing, what: closed}
---
apiVersion: firebreak.dev/v1alpha1
kind: ExperimentRun
metadata: {name: example-restore-47, namespace: databases, creationTimestamp: '2026-11-20T04:00:00Z'}
spec:
  experiment: example-restore
  tick: '2026-11-20T04:00:00Z'
  frozen:
    hypothesis: The latest backup restores within 15 minutes.
    database: {kind: Cluster, name: pg-eu}
    native: {restore: {rto: 15m, rpo: 12h}}
status:
  phase: Closed
  since: '2026-11-20T04:07:22Z'
  outcome: Passed
  reason: Restored
  message: restored in 6m52s
  restore: {method: CloudNativePG, instance: restore-example, startedAt: '2026-11-20T04:00:02Z', restoreSeconds: 412, dataAgeSeconds: 6960}
  timeline:
    - {at: '2026-11-20T04:00:01Z', phase: Pending, what: started}
    - {at: '2026-11-20T04:00:02Z', phase: Preflight, what: restoring the latest backup}
    - {at: '2026-11-20T04:06:54Z', phase: Injecting, what: the scratch instance is up}
    - {at: '2026-11-20T04:06:58Z', phase: Active, what: restored}
    - {at: '2026-11-20T04:07:21Z', phase: Reverting, what: the scratch instance is deleted}
    - {at: '2026-11-20T04:07:22Z', phase: Closing, what: closed}
---
apiVersion: firebreak.dev/v1alpha1
kind: ExperimentRun
metadata: {name: example-failover-now, namespace: databases, creationTimestamp: '2026-11-21T09:57:00Z'}
spec:
  experiment: example-failover
  frozen:
    hypothesis: A standby takes over within a minute, and no acknowledged write is lost.
    database: {kind: Cluster, name: pg-eu}
    targets: Primary
    native: {podDelete: {}}
    approval: Required
    safety: {probes: [{name: writes, maxFailedPercent: 100, sql: {mode: WriteThenRead}}]}
    recovery: {deadline: 60s}
status:
  phase: Pending
  reason: AwaitingApproval
  message: |-
    Fault: PodKill on Cluster databases/pg-eu
    Requested by: example-engineer
    Targets: Primary
    Primary: may be hit
    Exemption: example-failover
---
apiVersion: firebreak.dev/v1alpha1
kind: HistoryPage
metadata: {name: example-runs}
spec:
  runs:
    - {namespace: databases, name: example-failover-46, experiment: example-failover, time: '2026-11-10T09:03:00Z', target: {kind: Cluster, name: pg-eu}, fault: PodKill, primary: true, outcome: Passed, reason: Recovered, conclusive: true, recoveryMilliseconds: 22400}
    - {namespace: percona, name: example-member-loss-47, experiment: example-member-loss, time: '2026-11-19T13:32:00Z', target: {kind: PerconaXtraDBCluster, name: cluster1}, fault: PodKill, outcome: Passed, reason: Recovered, conclusive: true, recoveryMilliseconds: 40500}
    - {namespace: databases, name: example-failover-45, experiment: example-failover, time: '2026-11-03T09:03:00Z', target: {kind: Cluster, name: pg-eu}, fault: PodKill, primary: true, outcome: Passed, reason: Recovered, conclusive: true, recoveryMilliseconds: 22700}
    - {namespace: percona, name: example-member-loss-46, experiment: example-member-loss, time: '2026-11-12T13:32:00Z', target: {kind: PerconaXtraDBCluster, name: cluster1}, fault: PodKill, outcome: Passed, reason: Recovered, conclusive: true, recoveryMilliseconds: 45200}
    - {namespace: databases, name: example-failover-44, experiment: example-failover, time: '2026-10-27T09:03:00Z', target: {kind: Cluster, name: pg-eu}, fault: PodKill, primary: true, outcome: Passed, reason: Recovered, conclusive: true, recoveryMilliseconds: 20700}
    - {namespace: percona, name: example-member-loss-45, experiment: example-member-loss, time: '2026-11-05T13:32:00Z', target: {kind: PerconaXtraDBCluster, name: cluster1}, fault: PodKill, outcome: Passed, reason: Recovered, conclusive: true, recoveryMilliseconds: 41700}
    - {namespace: databases, name: example-failover-43, experiment: example-failover, time: '2026-10-20T09:03:00Z', target: {kind: Cluster, name: pg-eu}, fault: PodKill, primary: true, outcome: Passed, reason: Recovered, conclusive: true, recoveryMilliseconds: 23700}
    - {namespace: percona, name: example-member-loss-44, experiment: example-member-loss, time: '2026-10-29T13:32:00Z', target: {kind: PerconaXtraDBCluster, name: cluster1}, fault: PodKill, outcome: Passed, reason: Recovered, conclusive: true, recoveryMilliseconds: 44000}
    - {namespace: databases, name: example-failover-42, experiment: example-failover, time: '2026-10-13T09:03:00Z', target: {kind: Cluster, name: pg-eu}, fault: PodKill, primary: true, outcome: Passed, reason: Recovered, conclusive: true, recoveryMilliseconds: 24300}
    - {namespace: percona, name: example-member-loss-43, experiment: example-member-loss, time: '2026-10-22T13:32:00Z', target: {kind: PerconaXtraDBCluster, name: cluster1}, fault: PodKill, outcome: Passed, reason: Recovered, conclusive: true, recoveryMilliseconds: 46100}
    - {namespace: databases, name: example-failover-41, experiment: example-failover, time: '2026-10-06T09:03:00Z', target: {kind: Cluster, name: pg-eu}, fault: PodKill, primary: true, outcome: Failed, reason: RecoveryDeadlineExceeded, conclusive: true, recoveryMilliseconds: 71300}
    - {namespace: percona, name: example-member-loss-42, experiment: example-member-loss, time: '2026-10-15T13:32:00Z', target: {kind: PerconaXtraDBCluster, name: cluster1}, fault: PodKill, outcome: Passed, reason: Recovered, conclusive: true, recoveryMilliseconds: 46000}
    - {namespace: databases, name: example-failover-40, experiment: example-failover, time: '2026-09-29T09:03:00Z', target: {kind: Cluster, name: pg-eu}, fault: PodKill, primary: true, outcome: Passed, reason: Recovered, conclusive: true, recoveryMilliseconds: 27400}
    - {namespace: percona, name: example-member-loss-41, experiment: example-member-loss, time: '2026-10-08T13:32:00Z', target: {kind: PerconaXtraDBCluster, name: cluster1}, fault: PodKill, outcome: Passed, reason: Recovered, conclusive: true, recoveryMilliseconds: 47600}
    - {namespace: databases, name: example-failover-39, experiment: example-failover, time: '2026-09-22T09:03:00Z', target: {kind: Cluster, name: pg-eu}, fault: PodKill, primary: true, outcome: Passed, reason: Recovered, conclusive: true, recoveryMilliseconds: 25500}
    - {namespace: percona, name: example-member-loss-40, experiment: example-member-loss, time: '2026-10-01T13:32:00Z', target: {kind: PerconaXtraDBCluster, name: cluster1}, fault: PodKill, outcome: Passed, reason: Recovered, conclusive: true, recoveryMilliseconds: 49500}
---
apiVersion: firebreak.dev/v1alpha1
kind: RestoreTest
metadata: {name: example, namespace: databases}
spec:
  database: {name: pg-eu, uid: example-pg-eu}
  restoredAt: '2026-11-20T04:07:00Z'
  run: example-restore-47
  restoreSeconds: 412
  dataAgeSeconds: 6960
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: example-calendar}
spec: {windows: {blackouts: [{name: sale, from: '2026-11-26T18:00:00Z', to: '2026-12-01T06:00:00Z'}]}}
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: example-trial}
spec: {enforcement: Audit, protects: {namespaces: [pake-api]}, limits: {maxDuration: 2m}}
---
apiVersion: firebreak.dev/v1alpha1
kind: Exemption
metadata: {name: example-failover}
spec:
  reason: Weekly failover drill
  approvedBy: example-platform-team
  policies: [baseline]
  permits: [PrimaryAtRisk]
  primary: Allowed
  objects: {namespaces: [databases], names: [example-failover-*]}
  from: '2026-10-25T00:00:00Z'
  until: '2026-11-23T00:00:00Z'
status: {uses: 4}
---
apiVersion: chaos-mesh.org/v1alpha1
kind: NetworkChaos
metadata: {name: example-latency, namespace: chaos-testing, creationTimestamp: '2026-11-21T09:57:30Z', managedFields: [{manager: kubectl-create, fieldsV1: {'f:spec': {}}}]}
spec: {action: delay, mode: one, selector: {namespaces: [pake-api], labelSelectors: {app: pake-api}}, delay: {latency: 100ms}, duration: 10m}
