# expect: Add /spec/backupProfiles, /spec/backupSchedules
# Gets logical dumps, which the operator retains indefinitely.
apiVersion: mysql.oracle.com/v2
kind: InnoDBCluster
metadata:
  name: sessions
  namespace: databases
spec:
  instances: 3
  secretName: sessions-root
  router:
    instances: 1
