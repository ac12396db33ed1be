# StackGres. Source: ongres/stackgres 1.18.6, ClusterLabelFactory.java, PatroniUtil.java and StackGresClusterReplication.java.
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: stackgres}
spec:
  engine: postgresql
  members:
    matchExpressions: [{key: stackgres.io/cluster-name, operator: Exists}]
  requireOneOf: [{matchLabels: {stackgres.io/cluster: "true"}}, {owner: StatefulSet}]
  groupBy: [stackgres.io/cluster-name]
  resource: {group: stackgres.io, kind: SGCluster, plural: sgclusters}
  size: "resource == null ? null : resource.?spec.?instances.orValue(null)"
  leader:
    matchExpressions: [{key: role, operator: In, values: [master, primary, promoted, standby_leader]}]
  # Patroni promotes no member whose tags forbid it, and none while it is paused.
  standbys:
    matchExpressions:
      - {key: role, operator: In, values: [quorum_standby, replica, sync_standby]}
      - {key: nofailover, operator: NotIn, values: ["true"]}
    expression: >-
      !('status' in pod.annotations)
      || !pod.annotations.status.matches('"(nofailover|pause)": ?"?(true|True)|"failover_priority": ?"?[-0]')
  # The primary and its synchronous standbys.
  quorum:
    - expression: >-
        resource == null || resource.?spec.?replication.?mode.orValue('async') == 'async' ? 1
        : resource.spec.replication.mode.endsWith('-all') ? voters
        : 1 + int(resource.spec.replication.?syncInstances.orValue(1))
  synchronous: >-
    resource == null ? null
    : dyn(resource.?spec.?replication.?mode.orValue('async') == 'async' ? 0
      : resource.spec.replication.mode.endsWith('-all') ? [voters - 1, 0].max()
      : int(resource.spec.replication.?syncInstances.orValue(1)))
  needsApiServer: true
  assumptions:
    - text: its replication is asynchronous, because its SGCluster was not found
      when: resource == null
