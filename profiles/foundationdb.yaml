# FoundationDB operator. Source: FoundationDB/fdb-kubernetes-operator 1c13ee0, foundationdb_labels.go; and from its API v1beta2,
# ClusterHealth, ProcessGroupStatus and DesiredFaultTolerance.
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: foundationdb}
spec:
  members:
    matchExpressions:
      - {key: foundationdb.org/fdb-cluster-name, operator: Exists}
      - {key: foundationdb.org/fdb-process-class, operator: Exists}
  requireOneOf: [{owner: FoundationDBCluster}, {volume: true}]
  groupBy: [foundationdb.org/fdb-cluster-name]
  resource: {group: apps.foundationdb.org, kind: FoundationDBCluster, plural: foundationdbclusters}
  size: >-
    resource != null && resource.?status.?processGroups.hasValue()
    ? dyn(size(resource.status.processGroups.filter(group, !has(group.exclusionTimestamp)))) : null
  down:
    expression: >-
      resource != null && resource.?status.?processGroups.orValue([]).exists(group, has(group.processGroupConditions)
        && group.?processGroupID.orValue('-') == pod.labels[?'foundationdb.org/fdb-process-group-id'].orValue('')
        && group.processGroupConditions.exists(condition, condition.?type.orValue('') == 'MissingProcesses'))
  # One copy of everything must remain, and enough processes to write all copies. Any process can take over a stateless role.
  # Each pair is the number of processes that may fail, and the number that a write needs.
  quorum:
    - name: stateful processes
      voters:
        matchExpressions: [{key: foundationdb.org/fdb-process-class, operator: In, values: [coordinator, log, storage, transaction]}]
      expression: >-
        [resource == null ? 'double' : string(resource.?status.?databaseConfiguration.?redundancy_mode
          .or(resource.?spec.?databaseConfiguration.?redundancy_mode).orValue('double'))]
        .map(mode, {'double': [1, 2], 'triple': [2, 3], 'three_data_hall': [2, 4]}[?mode].orValue([0, 1]))
        .map(pair, [voters - pair[0], pair[1]].max())[0]
  healthy: >-
    resource == null || !resource.?status.?health.hasValue()
    || resource.status.health.?available.orValue(false) && resource.status.health.?fullReplication.orValue(false)
  assumptions:
    - text: its redundancy mode is double, because its FoundationDBCluster was not found
      when: resource == null
    - text: two data halls keep two log processes each, and no chaos hits other FoundationDBClusters of the same database
      when: resource != null && resource.?spec.?databaseConfiguration.?redundancy_mode.orValue('') == 'three_data_hall'
