# expect: Add /spec/enableLogicalBackup, /spec/logicalBackupRetention, /spec/logicalBackupSchedule
# firebreak enables logical backups. The operator manages physical backups itself.
apiVersion: acid.zalan.do/v1
kind: postgresql
metadata:
  name: acid-search
  namespace: databases
spec:
  teamId: acid
  numberOfInstances: 2
  volume:
    size: 10Gi
  postgresql:
    version: "17"
