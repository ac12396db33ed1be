# The databases of test_kills.py, by namespace. `Layout` in layout.py describes the fields.

# etcd-io/etcd-operator
etcd-3: &etcd
  system: etcd
  ports: [2379, 2380]
  labels: {app: db, controller: db}
  claims: [etcd-data]
  workloads: {db: {replicas: 3}}
  resource: &etcd-cluster {apiVersion: operator.etcd.io/v1alpha1, kind: EtcdCluster, spec: {size: 3}}
etcd-5:
  <<: *etcd
  workloads: {db: {replicas: 5}}
  resource: {<<: *etcd-cluster, spec: {size: 5}}

# hashicorp/vault-helm with Raft storage. Vault itself sets `vault-active` and `vault-sealed`.
vault-3: &vault
  system: vault
  conda: vault=1.21.4
  ports: [8200, 8201]
  labels: {app.kubernetes.io/name: vault, app.kubernetes.io/instance: db, component: server, helm.sh/chart: vault-0.34.1}
  workloads: {db-vault: {replicas: 3}}
vault-5-one-sealed:
  <<: *vault
  workloads: {db-vault: {replicas: 5}}
  sealed: db-vault-4

# nats-io/k8s. The client's stream has three replicas.
nats-3: &nats
  system: nats
  ports: [4222, 6222]
  labels: {app.kubernetes.io/name: nats, app.kubernetes.io/instance: db, app.kubernetes.io/component: nats, helm.sh/chart: nats-2.14.2}
  claims: [db-nats-js]
  workloads: {db-nats: {replicas: 3}}
nats-5:
  <<: *nats
  workloads: {db-nats: {replicas: 5}}

# minio/operator. Its own example has a parity of 2.
minio-4x4: &minio
  system: minio
  conda: minio-server=2025.01.20.14.49.07
  ports: [9000]
  labels: {v1.min.io/tenant: db, v1.min.io/pool: pool-0}
  claims: [data0, data1, data2, data3]
  workloads: {db-pool-0: {replicas: 4}}
  resource:
    apiVersion: minio.min.io/v2
    kind: Tenant
    spec: {pools: [{name: pool-0, servers: 4, volumesPerServer: 4}]}
    status: {healthStatus: green, drivesOnline: 16}
minio-4x4-parity-2:
  <<: *minio
  environment: {MINIO_STORAGE_CLASS_STANDARD: "EC:2"}
  # Once MinIO has marked the drives as offline, it gives new objects more parity, and so needs fewer drives.
  resumes: true

# mongodb/mongodb-kubernetes-operator
mongodb-5: &mongodb
  system: mongodb
  conda: mongodb=8.0.23
  ports: [27017]
  labels: {app: db-svc}
  claims: [data-volume]
  workloads: {db: {replicas: 5}}
  resource: &replica-set
    apiVersion: mongodbcommunity.mongodb.com/v1
    kind: MongoDBCommunity
    spec: {type: ReplicaSet, members: 5}
    status: {phase: Running}
mongodb-2-and-arbiter:
  <<: *mongodb
  workloads: {db: {replicas: 2}, db-arb: {replicas: 1}}
  resource: {<<: *replica-set, spec: {type: ReplicaSet, members: 2, arbiters: 1}}

# bitnami/mysql with `architecture: replication`
mysql-primary-and-2:
  system: mysql
  conda: mysql-server=8.4.2
  ports: [3306]
  labels: {app.kubernetes.io/name: mysql, app.kubernetes.io/instance: db, app.kubernetes.io/part-of: mysql}
  workloads:
    db-mysql-primary: {replicas: 1, labels: {app.kubernetes.io/component: primary}}
    db-mysql-secondary: {replicas: 2, labels: {app.kubernetes.io/component: secondary}}

# Patroni's own manifest, and zalando/postgres-operator. Patroni itself sets the role label.
patroni-3-synchronous: &patroni
  system: patroni
  ports: [5432, 8008]
  labels: {application: patroni, cluster-name: db}
  claims: [pgdata]
  workloads: {db: {replicas: 3}}
  environment: {ROLE_LABEL: role, STRICT: "false"}
zalando-3-strict:
  <<: *patroni
  labels: {application: spilo, cluster-name: db}
  environment: {ROLE_LABEL: spilo-role, STRICT: "true"}
  resource:
    apiVersion: acid.zalan.do/v1
    kind: postgresql
    spec: {numberOfInstances: 3, patroni: {synchronous_mode: true, synchronous_mode_strict: true}}
    status: {PostgresClusterStatus: Running}
