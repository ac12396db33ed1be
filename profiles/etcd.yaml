# etcd operators. Source: etcd-io/etcd-operator 0.2.0, controller/utils.go; aenix-io/etcd-operator 0.4.2, factory/labels_builder.go.
# Its successor cozystack/etcd-operator has one EtcdMember for each pod. The majority is common knowledge of etcd.
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: etcd-operator}
spec:
  engine: etcd
  members:
    matchExpressions: [{key: controller, operator: Exists}]
  resource: {group: operator.etcd.io, kind: EtcdCluster, plural: etcdclusters, ownsMembers: true}
  quorum: [{majority: true}]
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: aenix-etcd}
spec:
  engine: etcd
  members:
    matchLabels: {app.kubernetes.io/name: etcd, app.kubernetes.io/managed-by: etcd-operator}
  requireOneOf: [{owner: StatefulSet}, {owner: EtcdMember}]
  groupBy: [app.kubernetes.io/instance]
  related: [{group: etcd-operator.cozystack.io, kind: EtcdCluster, plural: etcdclusters}]
  size: related.filter(cluster, cluster.metadata.name == database)[?0].?spec.?replicas.orValue(null)
  quorum:
    - majority: true
    # Learners have no role.
    - when: members.exists(m, 'etcd-operator.cozystack.io/role' in m.labels)
      voters: {matchLabels: {etcd-operator.cozystack.io/role: voter}}
      majority: true
