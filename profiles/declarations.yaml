# The databases that a repository declares without any workload: resources of operators that have a profile, and Helm charts.
#
# engine       its engine, as in engines.yaml
# members      path of the number of members; `*` adds up the entries of a list
# default      that number if it is not set; omitted if charts of this name disagree on it
# mode         path of a setting, and the value of it that means one member
# votes        it needs a majority of its members
# volume       path of the setting that gives it a volume; `volatile` if that is off by default
# backups      path of a setting that is present, or true, if it takes backups; `ownBackups` if that is the usual way to take them
# schedule     path of a list of backup schedules that is not empty by default
# keys         a chart with a common name must have one of these values
#
# Each entry is from the CRD or the values.yaml of its project.
resources:
  CassandraDatacenter.cassandra.datastax.com: {engine: cassandra, members: spec.size, votes: true}
  CephCluster.ceph.rook.io: {engine: ceph-mon, members: spec.mon.count, default: 3, votes: true}
  ClickHouseInstallation.clickhouse.altinity.com: {engine: clickhouse, members: spec.configuration.clusters.*.layout.replicasCount}
  ClickHouseKeeperInstallation.clickhouse-keeper.altinity.com:
    {engine: clickhouse-keeper, members: spec.configuration.clusters.*.layout.replicasCount, votes: true}
  Cluster.apps.kubeblocks.io: {engine: kubeblocks, backups: spec.backup.enabled}
  Cluster.core.pingcap.com: {engine: tidb}
  CrdbCluster.crdb.cockroachlabs.com: {engine: cockroachdb, members: spec.nodes, votes: true}
  Dragonfly.dragonflydb.io: {engine: dragonfly, members: spec.replicas, default: 1, volume: spec.snapshot, volatile: true, backups: spec.snapshot.cron}
  Elasticsearch.elasticsearch.k8s.elastic.co: {engine: elasticsearch, members: spec.nodeSets.*.count}
  EtcdCluster.etcd-operator.cozystack.io: {engine: etcd, members: spec.replicas, votes: true}
  EtcdCluster.etcd.aenix.io: {engine: etcd, members: spec.replicas, default: 3, votes: true}
  EtcdCluster.operator.etcd.io: {engine: etcd, members: spec.size, votes: true}
  FoundationDBCluster.apps.foundationdb.org: {engine: foundationdb}
  K8ssandraCluster.k8ssandra.io: {engine: cassandra, members: spec.cassandra.datacenters.*.size, backups: spec.medusa}
  Kafka.kafka.strimzi.io: {engine: kafka, members: spec.kafka.replicas}
  MSSQLServer.kubedb.com: {engine: mssql, members: spec.replicas}
  MariaDB.kubedb.com: {engine: mariadb, members: spec.replicas, default: 1, votes: true}
  MongoDB.kubedb.com: {engine: mongodb, members: spec.replicas}
  MongoDBCommunity.mongodbcommunity.mongodb.com: {engine: mongodb, members: spec.members}
  MySQL.kubedb.com: {engine: mysql, members: spec.replicas, default: 1}
  MySQLCluster.moco.cybozu.com: {engine: mysql, members: spec.replicas, default: 1, backups: spec.backupPolicyName, ownBackups: true}
  OpenSearchCluster.opensearch.opster.io: {engine: opensearch, members: spec.nodePools.*.replicas}
  OpenSearchCluster.opensearch.org: {engine: opensearch, members: spec.nodePools.*.replicas}
  Postgres.kubedb.com: {engine: postgresql, members: spec.replicas, default: 1}
  RabbitmqCluster.rabbitmq.com: {engine: rabbitmq, members: spec.replicas, default: 1, votes: true}
  Redis.kubedb.com: {engine: redis, members: spec.replicas}
  Redis.redis.redis.opstreelabs.in: {engine: redis, default: 1, volume: spec.storage, volatile: true}
  RedisCluster.redis.redis.opstreelabs.in: {engine: redis-cluster, volume: spec.storage, volatile: true}
  RedisFailover.databases.spotahome.com: {engine: redis, members: spec.redis.replicas, default: 3, volume: spec.redis.storage, volatile: true}
  RedisReplication.redis.redis.opstreelabs.in: {engine: redis, members: spec.clusterSize, volume: spec.storage, volatile: true}
  Redpanda.cluster.redpanda.com: {engine: redpanda, members: spec.clusterSpec.statefulset.replicas, default: 3, votes: true}
  SGCluster.stackgres.io: {engine: postgresql, members: spec.instances, backups: spec.configurations.backups, ownBackups: true}
  ScyllaCluster.scylla.scylladb.com: {engine: scylla, members: spec.datacenter.racks.*.members, votes: true, backups: spec.backups}
  Tenant.minio.min.io: {engine: minio, members: spec.pools.*.servers}
  TidbCluster.pingcap.com: {engine: tidb, members: spec.pd.replicas, votes: true}
  VLCluster.operator.victoriametrics.com: {engine: victoria-logs, members: spec.vlstorage.replicaCount}
  VMCluster.operator.victoriametrics.com: {engine: victoria-metrics, members: spec.vmstorage.replicaCount}
  ValkeyCluster.valkey.io: {engine: valkey-cluster}
  VitessCluster.planetscale.com: {engine: vitess, backups: spec.backup}
  ZookeeperCluster.zookeeper.pravega.io: {engine: zookeeper, members: spec.replicas, default: 3, votes: true}
# Other resources whose deletion can take the claims of a database. These and those above reach the guard on deletions.
parts:
  [Component.apps.kubeblocks.io, CrdbNode.crdb.cockroachlabs.com, EtcdLockserver.planetscale.com, EtcdMember.etcd-operator.cozystack.io, KafkaNodePool.kafka.strimzi.io,
   PDGroup.core.pingcap.com, SGShardedCluster.stackgres.io, ScyllaDBDatacenter.scylla.scylladb.com, TiKV.core.pingcap.com, VitessCell.planetscale.com,
   VitessKeyspace.planetscale.com]
# By profile, the topmost resource that no owner reference of a watched object leads to, and the label of the members that has its name.
topmost:
  k8ssandra: [K8ssandraCluster.k8ssandra.io, k8ssandra.io/cluster-name]
  kubeblocks: [Cluster.apps.kubeblocks.io, app.kubernetes.io/instance]
  scylla-operator: [ScyllaCluster.scylla.scylladb.com, scylla/cluster]
  tidb-v2-pd: [Cluster.core.pingcap.com, pingcap.com/cluster]
  tidb-v2-tikv: [Cluster.core.pingcap.com, pingcap.com/cluster]
  vitess: [VitessCluster.planetscale.com, planetscale.com/cluster]
# The names of resources that do not follow from their kinds.
plurals: {MongoDBCommunity.mongodbcommunity.mongodb.com: mongodbcommunity, Redis.redis.redis.opstreelabs.in: redis}
# A chart that is not listed counts too if a part of its name is an engine.
charts:
  cassandra: {engine: cassandra, members: replicaCount, default: 1, votes: true, volume: persistence.enabled}
  cluster:
    {engine: postgresql, members: cluster.instances, default: 3, backups: backups.enabled, schedule: backups.scheduledBackups, ownBackups: true,
     keys: [backups, cluster, recovery, version]}
  cnpg-cluster: {engine: postgresql, members: instances}
  cockroachdb: {engine: cockroachdb, members: statefulset.replicas, default: 3, votes: true, volume: storage.persistentVolume.enabled}
  consul: {engine: consul, members: server.replicas, votes: true}
  dragonfly: {engine: dragonfly, members: replicaCount, default: 1, volume: storage.enabled, volatile: true}
  eck-elasticsearch: {engine: elasticsearch, members: nodeSets.*.count}
  etcd: {engine: etcd, members: replicaCount, votes: true, volume: persistence.enabled, backups: disasterRecovery.enabled}
  kafka: {engine: kafka, members: controller.replicaCount, votes: true}
  mariadb: {engine: mariadb, mode: [architecture, standalone], default: 1, volume: primary.persistence.enabled}
  mariadb-cluster: {engine: mariadb, members: mariadb.replicas, default: 3, backups: backups}
  mariadb-galera: {engine: mariadb-galera, members: replicaCount, default: 3, votes: true, volume: persistence.enabled}
  minio: {engine: minio, mode: [mode, standalone], volume: persistence.enabled}
  mongodb: {engine: mongodb, mode: [architecture, standalone], default: 1, volume: persistence.enabled, backups: backup.enabled}
  mysql: {engine: mysql, mode: [architecture, standalone], default: 1, volume: primary.persistence.enabled}
  mysql-innodbcluster: {engine: mysql, members: serverInstances, default: 3, votes: true, backups: backupSchedules, ownBackups: true}
  nats: {engine: nats, mode: [config.cluster.enabled, false], members: config.cluster.replicas, default: 1, volume: config.jetstream.enabled, volatile: true}
  openbao: {engine: openbao, mode: [server.ha.enabled, false], members: server.ha.replicas, default: 1, backups: snapshotAgent.enabled}
  patroni: {engine: postgresql, members: replicaCount}
  pg-db: {engine: postgresql, members: instances.*.replicas, default: 3}
  postgresql: {engine: postgresql, mode: [architecture, standalone], default: 1, volume: primary.persistence.enabled, backups: backup.enabled}
  postgresql-ha: {engine: postgresql-ha, members: postgresql.replicaCount, default: 3, volume: persistence.enabled, backups: backup.enabled}
  ps-db: {engine: mysql, members: mysql.size, default: 3, backups: backup.schedule, ownBackups: true}
  psmdb-db: {engine: mongodb, members: replsets.rs0.size, default: 3, backups: backup.tasks, ownBackups: true}
  pxc-db: {engine: mysql, members: pxc.size, default: 3, votes: true, volume: pxc.persistence.enabled, backups: backup.schedule, ownBackups: true}
  rabbitmq: {engine: rabbitmq, members: replicaCount, default: 1, votes: true, volume: persistence.enabled}
  redis: {engine: redis, mode: [architecture, standalone], volume: master.persistence.enabled}
  redis-ha: {engine: redis, members: replicas, default: 3, votes: true, volume: persistentVolume.enabled}
  redpanda: {engine: redpanda, members: statefulset.replicas, default: 3, votes: true}
  rook-ceph-cluster: {engine: ceph-mon, members: cephClusterSpec.mon.count, default: 3, votes: true}
  tenant: {engine: minio, members: tenant.pools.*.servers, default: 4, keys: [tenant]}
  valkey: {engine: valkey, mode: [architecture, standalone], volume: primary.persistence.enabled}
  vault: {engine: vault, mode: [server.ha.enabled, false], members: server.ha.replicas, default: 1}
  yugabyte: {engine: yugabytedb, members: replicas.master, default: 3, votes: true}
  zookeeper: {engine: zookeeper, members: replicaCount, votes: true, volume: persistence.enabled}
# Charts and images of stores that firebreak knows nothing else about.
others: [falkordb, garage, influxdb, influxdb2, keydb, meilisearch, milvus, questdb, seaweedfs, surrealdb, typesense, victoria-logs-single, victoria-metrics-cluster]
# Charts of applications, and the databases that they install unless their values turn those off.
bundles:
  airbyte: [postgresql]
  airflow: [postgresql]
  apisix: [etcd]
  artifactory: [postgresql]
  artifactory-ha: [postgresql]
  chatwoot: [postgresql, redis]
  concourse: [postgresql]
  dagster: [postgresql]
  discourse: [postgresql, redis]
  gitea: [postgresql, postgresql-ha, redis-cluster, valkey-cluster]
  growthbook: [mongodb]
  harbor: [database, redis]
  infisical-standalone: [postgresql, redis]
  jfrog-platform: [postgresql, rabbitmq]
  keycloak: [postgresql]
  litmus: [mongodb]
  mastodon: [elasticsearch, postgresql, redis]
  mattermost-team-edition: [mysql]
  mimir-distributed: [minio]
  moodle: [mariadb]
  netbox: [postgresql, redis, valkey]
  odoo: [postgresql]
  oncall: [mariadb, rabbitmq, redis]
  openmetadata-dependencies: [mysql, opensearch]
  plausible-analytics: [clickhouse]
  prefect-server: [postgresql]
  redash: [postgresql, redis]
  rocketchat: [mongodb]
  schema-registry: [kafka]
  sentry: [kafka, postgresql, redis]
  signoz: [clickhouse]
  superset: [postgresql, redis]
  thehive: [cassandra, elasticsearch, minio]
  unleash: [postgresql]
  uptrace: [clickhouse, postgresql, redis]
  weblate: [postgresql, redis]
  wiki: [postgresql]
  windmill: [postgresql]
  wordpress: [mariadb]
  xray: [postgresql, rabbitmq]
  zabbix: [postgresql]
# Those that only some major versions of a chart install: the first that does, and the first that no longer does. An unknown version counts as the latest.
bundleVersions:
  gitea: {postgresql: [1, 9], postgresql-ha: [9], redis-cluster: [9, 12], valkey-cluster: [12]}
  netbox: {redis: [1, 6], valkey: [6]}
# Bitnami's charts whose server keeps its first password. They generate one unless one of these values is set, or false. The first names a Secret.
generatedPasswords:
  cassandra: [dbUser.existingSecret, dbUser.password]
  etcd: [auth.rbac.existingSecret, auth.rbac.rootPassword, auth.rbac.create]
  mariadb: [auth.existingSecret, auth.rootPassword, auth.password, auth.customPasswordFiles]
  mariadb-galera: [existingSecret, rootUser.password]
  mongodb: [auth.existingSecret, auth.rootPassword, auth.password, auth.enabled]
  mysql: [auth.existingSecret, auth.rootPassword, auth.password, auth.customPasswordFiles]
  postgresql:
    [auth.existingSecret, auth.postgresPassword, auth.password, existingSecret, postgresqlPassword, global.postgresql.auth.existingSecret,
     global.postgresql.auth.postgresPassword, global.postgresql.auth.password, global.postgresql.existingSecret, global.postgresql.postgresqlPassword]
  postgresql-ha: [postgresql.existingSecret, postgresql.password, global.postgresql.existingSecret, global.postgresql.password]
  rabbitmq: [auth.existingPasswordSecret, auth.password]
# Parts of the names of charts and values that belong to a database's tools, and not to a server.
tools:
  [adapter, admin, agent, api, autounseal, backup, backups, bootstrap, bridge, browser, client, commander, config, connect, connector, console, consumer, controller, crds,
   cronjob, csi, curator, dashboard, dashboards, dump, exporter, express, gateway, init, initContainers, injector, insight, job, manager, metrics, migration, mirror, monitor,
   monitoring, operator, plugin, pooler, producer, provider, proxy, registry, rest, restore, router, secrets, sentinel, sync, topics, ui, unseal, users, webhook]
# Charts whose only database is a cache that they fill again themselves.
withoutData: [argo-cd, argocd]
