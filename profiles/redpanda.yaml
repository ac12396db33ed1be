# Redpanda, from its chart or operator. Source: the labels of the chart's StatefulSet in redpanda-data/redpanda-operator.
# Common knowledge: the controller needs a majority of the brokers, and a partition a majority of its replicas.
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: redpanda}
spec:
  startRule: Together
  members:
    matchLabels: {app.kubernetes.io/name: redpanda}
  requireOneOf: [{owner: StatefulSet}]
  chart: redpanda
  groupBy: [app.kubernetes.io/instance]
  resource: {group: cluster.redpanda.com, kind: Redpanda, plural: redpandas}
  quorum:
    - allBut: 1
    - majority: true
    - when: resource != null && int(resource.?spec.?clusterSpec.?config.?cluster.?default_topic_replications.orValue(3)) < 3
      allBut: 0
  peerPorts: [33145]
  dataVolume: datadir
  assumptions:
    - text: every topic has at least three replicas
