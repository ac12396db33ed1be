apiVersion: firebreak.dev/v1alpha1
kind: ExperimentSuite
metadata: {name: monthly}
spec:
  selector: {engines: [postgresql]}
  every: 30d
  steps: [{name: replica-loss}, {name: restore}, {name: partition}]
status:
  selected: 3
  proven: 1
  failing: 1
  due: 1
  cannotRun: 0
  openRuns: 0
  baseline: 3
  summary: ""
  databases:
    - namespace: catalog
      name: catalog-db
      kind: Cluster
      state: Failing
      steps:
        - {name: replica-loss, experiment: catalog-db-replica-loss, revision: example, state: Failing}
        - {name: restore, experiment: catalog-db-restore, revision: example, state: Waiting}
        - {name: partition, experiment: catalog-db-partition, revision: example, state: Waiting}
    - namespace: accounts
      name: accounts-db
      kind: Cluster
      state: Due
      steps:
        - {name: replica-loss, experiment: accounts-db-replica-loss, revision: example, state: Due}
        - {name: restore, experiment: accounts-db-restore, revision: example, state: Waiting}
        - {name: partition, experiment: accounts-db-partition, revision: example, state: Waiting}
    - namespace: orders
      name: orders-db
      kind: Cluster
      state: Proven
      steps:
        - {name: replica-loss, experiment: orders-db-replica-loss, revision: example, state: Proven, passedAt: '2026-11-19T10:00:00Z'}
        - {name: restore, experiment: orders-db-restore, revision: example, state: Proven, passedAt: '2026-11-20T04:07:00Z'}
        - {name: partition, experiment: orders-db-partition, revision: example, state: Proven, passedAt: '2026-11-20T10:00:00Z'}
