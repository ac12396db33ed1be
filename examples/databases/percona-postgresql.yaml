# expect: Add /spec/backups
# The CRD requires `spec.backups`, so the API server would reject the cluster without it.
apiVersion: pgv2.percona.com/v2
kind: PerconaPGCluster
metadata:
  name: ledger
  namespace: databases
spec:
  crVersion: 3.0.0
  postgresVersion: 18
  instances:
    - name: instance1
      replicas: 3
