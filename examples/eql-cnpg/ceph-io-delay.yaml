# expect: Deny ProtectedTarget
# source: 003.2
# This Ceph daemon stores the volumes of every database in the cluster. Storage is protected from every kind of
# fault.
apiVersion: chaos-mesh.org/v1alpha1
kind: IOChaos
metadata:
  name: ceph-io-delay
  namespace: chaos-testing
spec:
  action: latency
  mode: one
  selector:
    namespaces:
      - rook-ceph
    labelSelectors:
      app: rook-ceph-osd
  volumePath: /var/lib/ceph
  delay: 100ms
  duration: 5m
