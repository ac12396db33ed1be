# NATS. Source: nats-io/k8s, chart 2.14.2, _helpers.tpl and pod-template.yaml.
# Common knowledge: JetStream needs a majority of the servers, and a stream needs a majority of its replicas, which are on unknown servers.
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: nats}
spec:
  startRule: Together
  members:
    matchLabels: {app.kubernetes.io/name: nats}
    matchExpressions: [{key: app.kubernetes.io/component, operator: NotIn, values: [nats-box, test-request-reply]}]
  # Without JetStream, a server has no volume and no state.
  requireOneOf: [{volume: true}]
  chart: nats
  quorum: [{allBut: 1}, {majority: true}]
  peerPorts: [6222]
  assumptions:
    - text: every stream has at least three replicas; the default is one
