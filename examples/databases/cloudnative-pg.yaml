# expect: Add /spec/plugins, ScheduledBackup
# The installed plugin archives WAL to the namespace's ObjectStore. firebreak also creates a ScheduledBackup.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: accounts
  namespace: databases
spec:
  instances: 3
  storage:
    size: 10Gi
