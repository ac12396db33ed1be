# recorded at 2027-01-04T21:49:29Z by firebreak 0.6.0: use `--now 2027-01-04T21:49:29Z` to judge as of that time
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata:
  creationTimestamp: "2027-01-04T21:41:51Z"
  generation: 1
  name: tally
  resourceVersion: "660"
  uid: f36ba394-afac-418d-a9cb-d963723204de
spec:
  assumptions:
  - text: every shard has three copies
  chart: tally
  dataVolumes:
  - data
  - log
  down:
    matchLabels:
      tally.example.com/state: sealed
  engine: tally
  failoverBy:
    matchLabels:
      app.kubernetes.io/name: tally-operator
  groupBy:
  - app.kubernetes.io/instance
  leader:
    matchLabels:
      tally.example.com/state: leading
    optional: true
  members:
    matchLabels:
      app.kubernetes.io/name: tally
  needsApiServer: true
  peerPorts:
  - 7000
  quorum:
  - majority: true
    name: voters
  - expression: voters - variables.spare
    name: copies
  requireOneOf:
  - owner: StatefulSet
  - volume: true
  shardBy:
  - tally.example.com/shard
  standbys:
    matchLabels:
      tally.example.com/state: following
  startRule: PrimaryFirst
  variables:
  - expression: "1"
    name: spare
status:
  conditions:
  - lastTransitionTime: "2027-01-04T21:41:51Z"
    message: no pod matches app.kubernetes.io/name=tally
    observedGeneration: 1
    reason: NoMatch
    status: "False"
    type: Ready
  databases: 0
  observedGeneration: 1
