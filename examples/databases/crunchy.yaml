# expect: Add /spec/backups
# Adding `spec.backups` is irreversible: the operator stops reconciling if the section is later removed.
apiVersion: postgres-operator.crunchydata.com/v1beta1
kind: PostgresCluster
metadata:
  name: billing
  namespace: databases
spec:
  postgresVersion: 17
  instances:
    - name: instance1
      replicas: 2
