# Altinity ClickHouse operator. Source: Altinity/clickhouse-operator 0.25.6, chi and chk tags/labeler/list.go, and type_status.go.
# The quorum rules are common knowledge of ClickHouse and Keeper.
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: altinity-clickhouse}
spec:
  engine: clickhouse
  members:
    matchExpressions: [{key: clickhouse.altinity.com/chi, operator: Exists}]
  requireOneOf:
    - owner: ClickHouseInstallation
    - {owner: StatefulSet, matchExpressions: [{key: clickhouse.altinity.com/shard, operator: Exists}]}
  groupBy: [clickhouse.altinity.com/chi]
  shardBy: [clickhouse.altinity.com/cluster, clickhouse.altinity.com/shard]
  resource: {group: clickhouse.altinity.com, kind: ClickHouseInstallation, plural: clickhouseinstallations}
  quorum: [{atLeast: 1}]
  busy: resource != null && resource.?status.?status.orValue('') == 'InProgress'
  assumptions:
    - text: every table is replicated within its shard, and inserts do not set insert_quorum
  # The operator deletes the hosts that the spec no longer names, with their claims.
  updates:
    - podTemplates: [spec.templates.podTemplates.*]
      claims: [spec.templates.volumeClaimTemplates.*]
      dataNames:
        - spec.configuration.clusters.*.name
        - spec.configuration.clusters.*.layout.shardsCount
        - spec.configuration.clusters.*.layout.shards.*.name
        - spec.defaults.templates.dataVolumeClaimTemplate
      sizes: [spec.configuration.clusters.*.layout.replicasCount]
      harmless: [spec.taskID]
      settings: [spec.configuration.settings|files|users|profiles|quotas, spec.templates.serviceTemplates, spec.reconciling|reconcile]
      # Members whose template is gone get the operator's default image.
      unchecked: [spec.templates.podTemplates.*.name, spec.configuration.settings.path|storage_configuration*]
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: altinity-keeper}
spec:
  engine: clickhouse-keeper
  members:
    matchExpressions: [{key: clickhouse-keeper.altinity.com/chk, operator: Exists}]
  requireOneOf: [{owner: StatefulSet}]
  groupBy: [clickhouse-keeper.altinity.com/chk]
  resource: {group: clickhouse-keeper.altinity.com, kind: ClickHouseKeeperInstallation, plural: clickhousekeeperinstallations}
  size: "resource == null ? null : resource.?status.?hosts.orValue(null)"
  quorum: [{majority: true}]
  busy: resource != null && resource.?status.?status.orValue('') == 'InProgress'
