# expect: Add /spec/backup
# source: 000.31
# A minimal cluster. It gets a whole backup section.
apiVersion: pxc.percona.com/v1
kind: PerconaXtraDBCluster
metadata:
  name: orders
  namespace: databases
spec:
  crVersion: 1.19.0
  pxc:
    size: 3
    image: percona/percona-xtradb-cluster:8.4.7-7.1
  haproxy:
    enabled: true
    size: 2
