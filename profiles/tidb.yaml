# TiDB operator. Source: pingcap/tidb-operator 1.6.6, label/label.go and v1alpha1/types.go; and 2.2.0-alpha.6, common_types.go, pd_types.go
# and tasks/pod.go. Pods of version 2 also have the labels of version 1. The quorum rules are common knowledge of PD and TiKV.
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: tidb-pd}
spec:
  members:
    matchLabels: {app.kubernetes.io/name: tidb-cluster, app.kubernetes.io/component: pd}
    matchExpressions: [{key: pingcap.com/component, operator: DoesNotExist}]
  requireOneOf: [{owner: StatefulSet}]
  groupBy: [app.kubernetes.io/instance]
  resource: {group: pingcap.com, kind: TidbCluster, plural: tidbclusters}
  partOf: >-
    resource != null && resource.?spec.?cluster.?namespace.orValue('') in ['', string(resource.metadata.?namespace.orValue(''))]
    ? resource.?spec.?cluster.?name.orValue('') : ''
  # With a cluster domain, the leader's name is the pod's DNS name.
  leader:
    expression: resource != null && resource.?status.?pd.?leader.?name.orValue('').split('.')[0] == pod.name
    optional: true
  down:
    expression: >-
      resource != null && resource.?status.?pd.?members.orValue({})
        .exists(name, name.split('.')[0] == pod.name && !resource.status.pd.members[name].?health.orValue(true))
  quorum: [{majority: true}]
  busy: resource != null && resource.?status.?pd.?phase.orValue('') in ['Scale', 'Upgrade']
  assumptions:
    - text: its members in other namespaces or clusters are healthy, and no chaos hits them
      when: >-
        resource != null && (resource.?spec.?acrossK8s.orValue(false)
          || !(resource.?spec.?cluster.?namespace.orValue('') in ['', string(resource.metadata.?namespace.orValue(''))]))
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: tidb-tikv}
spec:
  engine: tikv
  members:
    matchLabels: {app.kubernetes.io/name: tidb-cluster, app.kubernetes.io/component: tikv}
    matchExpressions: [{key: pingcap.com/component, operator: DoesNotExist}]
  requireOneOf: [{owner: StatefulSet}]
  groupBy: [app.kubernetes.io/instance]
  resource: {group: pingcap.com, kind: TidbCluster, plural: tidbclusters}
  partOf: >-
    resource != null && resource.?spec.?cluster.?namespace.orValue('') in ['', string(resource.metadata.?namespace.orValue(''))]
    ? resource.?spec.?cluster.?name.orValue('') : ''
  down:
    expression: >-
      resource != null && resource.?status.?tikv.?stores.orValue({}).map(id, resource.status.tikv.stores[id])
        .exists(store, store.?podName.orValue('') == pod.name && store.?state.orValue('') in ['Disconnected', 'Down'])
  quorum:
    - allBut: 1
    - majority: true
    # The configuration of PD is TOML or a map.
    - when: >-
        resource != null && resource.?spec.?pd.?config.hasValue() && (type(resource.spec.pd.config) == string
          ? resource.spec.pd.config.matches('(?m)^[^#\\n]*max-replicas *= *[12]\\b')
          : int(resource.spec.pd.config.?replication[?'max-replicas'].orValue(3)) < 3)
      allBut: 0
  busy: resource != null && resource.?status.?tikv.?phase.orValue('') in ['Scale', 'Upgrade']
  assumptions:
    - text: every region has at least three replicas
    - text: its members in other namespaces or clusters are healthy, and no chaos hits them
      when: >-
        resource != null && (resource.?spec.?acrossK8s.orValue(false)
          || !(resource.?spec.?cluster.?namespace.orValue('') in ['', string(resource.metadata.?namespace.orValue(''))]))
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: tidb-v2-pd}
spec:
  engine: tidb-pd
  members:
    matchLabels: {pingcap.com/component: pd}
  requireOneOf: [{owner: PD}]
  groupBy: [pingcap.com/cluster]
  resource: {group: core.pingcap.com, kind: PD, plural: pds}
  related: [{group: core.pingcap.com, kind: PDGroup, plural: pdgroups}]
  size: >-
    optional.ofNonZeroValue(dyn(related.filter(group, group.kind == 'PDGroup' && (group.?spec.?cluster.?name.orValue('') == database
      || members.exists(m, m.labels[?'pingcap.com/group'].orValue('') == group.metadata.name)))
      .map(group, int(group.?spec.?replicas.orValue(0))).sum())).orValue(null)
  leader:
    expression: resource != null && resource.?status.?isLeader.orValue(false)
    optional: true
  quorum:
    - majority: true
    - when: "!related.exists(group, group.?spec.?cluster.?name.orValue('') == database)"
      allBut: 1
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: tidb-v2-tikv}
spec:
  engine: tikv
  members:
    matchLabels: {pingcap.com/component: tikv}
  requireOneOf: [{owner: TiKV}]
  groupBy: [pingcap.com/cluster]
  resource:
    group: core.pingcap.com
    kind: TiKVGroup
    plural: tikvgroups
    name: pod.labels[?'pingcap.com/group'].orValue(pod.name)
  related: [{group: core.pingcap.com, kind: TiKVGroup, plural: tikvgroups}, {group: core.pingcap.com, kind: PDGroup, plural: pdgroups}]
  size: >-
    optional.ofNonZeroValue(dyn(related.filter(group, group.kind == 'TiKVGroup' && (group.?spec.?cluster.?name.orValue('') == database
      || members.exists(m, m.labels[?'pingcap.com/group'].orValue('') == group.metadata.name)))
      .map(group, int(group.?spec.?replicas.orValue(0))).sum())).orValue(null)
  quorum:
    - allBut: 1
    - majority: true
    - when: >-
        related.exists(group, group.kind == 'PDGroup' && group.?spec.?cluster.?name.orValue('') == database
          && group.spec.?template.?spec.?config.orValue('').matches('(?m)^[^#\\n]*max-replicas *= *[12]\\b'))
      allBut: 0
  assumptions:
    - text: every region has at least three replicas
