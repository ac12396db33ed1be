# OpenBao. Source: openbao/openbao-helm 02276b6, server-statefulset.yaml. The majority is common knowledge of Raft. OpenBao sets the labels
# of the leader and the seal only with `service_registration "kubernetes"`. Those of Vault count too.
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: openbao}
spec:
  startRule: Together
  members:
    matchLabels: {app.kubernetes.io/name: openbao}
    matchExpressions: [{key: app.kubernetes.io/component, operator: NotIn, values: [csi-provider, injector]}]
  requireOneOf:
    - owner: StatefulSet
    - volume: true
    - matchExpressions: [{key: openbao-active, operator: Exists}]
  chart: openbao
  leader:
    expression: pod.labels[?'openbao-active'].or(pod.labels[?'vault-active']).orValue('') == 'true'
  down:
    expression: pod.labels[?'openbao-sealed'].or(pod.labels[?'vault-sealed']).orValue('') == 'true'
  quorum: [{majority: true}]
  peerPorts: [8200, 8201]
