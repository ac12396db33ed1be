# expect: Leave OptedOut
# The user has opted out of backups.
apiVersion: ps.percona.com/v1
kind: PerconaServerMySQL
metadata:
  name: scratch
  namespace: databases
  annotations:
    firebreak.dev/backup-defaults: ignore
spec:
  crVersion: 1.2.0
  mysql:
    size: 3
    image: percona/percona-server:8.4.10-10.1
