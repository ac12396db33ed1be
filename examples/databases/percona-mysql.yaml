# expect: Add /spec/backup
# Group replication. firebreak enables backups, which would restart the cluster if it already existed.
apiVersion: ps.percona.com/v1
kind: PerconaServerMySQL
metadata:
  name: catalogue
  namespace: databases
spec:
  crVersion: 1.2.0
  mysql:
    clusterType: group-replication
    size: 3
    image: percona/percona-server:8.4.10-10.1
