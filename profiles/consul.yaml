# Consul servers. Source: hashicorp/consul-k8s 00446b4, server-statefulset.yaml. The majority is common knowledge of Raft.
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: consul}
spec:
  startRule: Together
  members:
    matchLabels: {app: consul}
  # Clients, gateways and the injector have the same label.
  requireOneOf: [{owner: StatefulSet}]
  chart: consul
  quorum: [{majority: true}]
  peerPorts: [8300, 8301]
