# Patroni without an operator. Source: patroni/patroni 4.1.4, kubernetes/patroni_k8s.yaml, citus_k8s.yaml and dcs/kubernetes.py.
# No pod shows whether replication is synchronous; with `synchronous_mode_strict`, replace this profile and raise `atLeast`.
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: patroni}
spec:
  engine: postgresql
  members:
    matchLabels: {application: patroni}
    matchExpressions: [{key: cluster-name, operator: Exists}]
  requireOneOf:
    - owner: StatefulSet
    - matchExpressions: [{key: role, operator: In, values: [master, primary, promoted, quorum_standby, replica, standby_leader, sync_standby]}]
  groupBy: [cluster-name]
  shardBy: [citus-group]
  leader:
    matchExpressions: [{key: role, operator: In, values: [master, primary, promoted, standby_leader]}]
  # Patroni promotes no member whose tags forbid it, and none while it is paused.
  standbys:
    matchExpressions:
      - {key: role, operator: In, values: [quorum_standby, replica, sync_standby]}
    expression: >-
      !('status' in pod.annotations)
      || !pod.annotations.status.matches('"(nofailover|pause)": ?"?(true|True)|"failover_priority": ?"?[-0]')
  quorum: [{atLeast: 1}]
  needsApiServer: true
  # Without its state in the namespace, Patroni lets the first member lead, however far it is behind.
  startRule: PrimaryFirst
  assumptions:
    - text: synchronous_mode_strict is off, so the primary takes writes without a standby
