# expect: Add PhysicalBackup
# The MariaDB resource has no backup fields: each schedule is a separate object.
apiVersion: k8s.mariadb.com/v1alpha1
kind: MariaDB
metadata:
  name: invoices
  namespace: databases
spec:
  image: mariadb:11.8
  replicas: 3
  galera:
    enabled: true
