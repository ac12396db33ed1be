# Ceph monitors under Rook. Source: rook/rook 1.20.6, mon/mon.go and mon/spec.go. The majority is common knowledge of Ceph.
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: rook-mon}
spec:
  engine: ceph-mon
  members:
    matchLabels: {app: rook-ceph-mon}
    matchExpressions: [{key: mon_canary, operator: DoesNotExist}]
  # A namespace has one Ceph cluster.
  groupBy: [app]
  resource: {group: ceph.rook.io, kind: CephCluster, plural: cephclusters}
  size: "resource == null ? null : resource.?spec.?mon.?count.orValue(null)"
  quorum: [{majority: true}]
  peerPorts: [3300, 6789]
