# KubeBlocks. Source: apecloud/kubeblocks 1.2.0-alpha.3, constant/labels.go and instanceset_types.go; the names of roles and components are
# from apecloud/kubeblocks-addons 1.0.3-beta.11.
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: kubeblocks}
spec:
  members:
    matchExpressions:
      - {key: apps.kubeblocks.io/component-name, operator: Exists}
      # Stateless components.
      - key: apps.kubeblocks.io/component-name
        operator: NotIn
        values: [dashboard, exporter, gateway, graphd, kafka-exporter, mongos, proxy, proxysql, redis-twemproxy, tidb, vminsert, vmselect, wescale]
  requireOneOf:
    - volume: true
    - matchExpressions: [{key: kubeblocks.io/role, operator: Exists}]
  groupBy: [app.kubernetes.io/instance]
  shardBy: [apps.kubeblocks.io/component-name]
  resource: {group: workloads.kubeblocks.io, kind: InstanceSet, plural: instancesets}
  size: "resource == null ? null : resource.?spec.?replicas.orValue(null)"
  # Some components have no leader. In one that has followers, any member may lead while none is labelled.
  leader:
    expression: >-
      pod.labels[?'kubeblocks.io/role'].orValue('') in ['leader', 'master', 'primary']
      || !members.exists(m, m.labels[?'kubeblocks.io/role'].orValue('') in ['leader', 'master', 'primary'])
        && (members.exists(m, m.labels[?'kubeblocks.io/role'].orValue('') in ['follower', 'secondary', 'slave'])
          || resource != null && resource.?spec.?roles.orValue([]).exists(role, role.name in ['leader', 'primary']))
    optional: true
  # Every synced member of Galera is a primary. Two may only be a switchover.
  multiPrimary: size(members.filter(m, m.labels[?'kubeblocks.io/role'].orValue('') == 'primary')) > 2
  synchronous: "size(members.filter(m, m.labels[?'kubeblocks.io/role'].orValue('') == 'primary')) > 2 ? dyn(voters - 1) : null"
  standbys: &voters
    matchExpressions: [{key: kubeblocks.io/role, operator: NotIn, values: [learner, observer]}]
  # Without a leader, data is spread over unknown members. With one, a majority must remain unless no role votes. The roles of MySQL Group
  # Replication and Galera vote, whatever they declare.
  quorum:
    - voters: *voters
      expression: >-
        !members.exists(m, m.labels[?'kubeblocks.io/role'].orValue('') in ['leader', 'master', 'primary']) ? (voters < 3 ? voters : voters - 1)
        : members[0].labels[?'app.kubernetes.io/component'].orValue('').contains('mgr')
          || size(members.filter(m, m.labels[?'kubeblocks.io/role'].orValue('') == 'primary')) > 2 ? voters / 2 + 1
        : (resource != null && resource.?spec.?roles.hasValue()
          ? resource.spec.roles.all(role, !role.?participatesInQuorum.orValue(role.?canVote.orValue(false)))
          : members[0].labels['apps.kubeblocks.io/component-name'] in ['postgresql', 'redis', 'valkey']) ? 1
        : voters / 2 + 1
  assumptions:
    - text: all of its data has enough replicas to take writes without one member
      when: "!members.exists(m, 'kubeblocks.io/role' in m.labels)"
