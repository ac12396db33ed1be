# Three clusters with the operator's defaults: asynchronous, synchronous under the library's name, and one with a Pooler.
# None has the Secret NAME-app, and the last has no database `app`.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: plain}
spec:
  instances: 3
  storage: {size: 1Gi, storageClass: databases}
  bootstrap:
    initdb:
      database: app
      owner: app
      secret: {name: app}
      postInitApplicationSQL: [CREATE TABLE client_writes (id int PRIMARY KEY), GRANT ALL ON client_writes TO app]
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: pg-eu}
spec:
  instances: 3
  storage: {size: 1Gi, storageClass: databases}
  # Without a limit, memory stress is judged to hit the whole node.
  resources: {limits: {memory: 1Gi}}
  postgresql:
    synchronous: {method: any, number: 1}
  bootstrap:
    initdb:
      database: app
      owner: app
      secret: {name: app}
      postInitApplicationSQL: [CREATE TABLE client_writes (id int PRIMARY KEY), GRANT ALL ON client_writes TO app]
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: pooled}
spec:
  instances: 3
  storage: {size: 1Gi, storageClass: databases}
  bootstrap:
    initdb:
      database: sales
      owner: app
      secret: {name: app}
      postInitApplicationSQL: [CREATE TABLE client_writes (id int PRIMARY KEY), GRANT ALL ON client_writes TO app]
---
apiVersion: postgresql.cnpg.io/v1
kind: Pooler
metadata: {name: pooled-pooler}
spec:
  cluster: {name: pooled}
  instances: 1
  type: rw
  pgbouncer: {poolMode: transaction}
  template:
    spec:
      containers: [{name: pgbouncer, image: "pgbouncer:conformance"}]
