# expect: Add /spec/backup
# A replica set. The oplog is uploaded to the only storage.
apiVersion: psmdb.percona.com/v1
kind: PerconaServerMongoDB
metadata:
  name: carts
  namespace: databases
spec:
  crVersion: 1.22.0
  image: percona/percona-server-mongodb:8.0.19-7
  replsets:
    - name: rs0
      size: 3
