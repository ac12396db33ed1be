# Vault. Source: hashicorp/vault-helm 0.34.1, server-statefulset.yaml and server-ha-active-service.yaml. The majority is common knowledge of
# Raft. Vault sets the leader's label only with `service_registration "kubernetes"`.
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: vault}
spec:
  startRule: Together
  members:
    matchLabels: {app.kubernetes.io/name: vault}
    matchExpressions: [{key: app.kubernetes.io/component, operator: NotIn, values: [csi-provider, injector]}]
  requireOneOf:
    - owner: StatefulSet
    - volume: true
    - matchExpressions: [{key: vault-active, operator: Exists}]
  chart: vault
  leader:
    matchLabels: {vault-active: "true"}
  # A common readiness probe keeps a sealed server Ready.
  down:
    matchLabels: {vault-sealed: "true"}
  quorum: [{majority: true}]
  peerPorts: [8200, 8201]
