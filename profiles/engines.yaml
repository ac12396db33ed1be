# Engines that are recognized by name, image or port in workloads that no DatabaseProfile matches.
#
# names        chart, label and image names; one with a slash is the end of an image's path
# ports        ports that identify the engine
# replication  PrimaryReplica: one primary, no built-in failover
#              Consensus (default): a majority elects the primary, or every member takes writes
#              Sharded: each piece of data is on three unknown members
# hasPrimary   a sharded engine whose shards have a primary
# electsPrimary
#              its members elect one of them, or one in each shard, to take the writes
# voters, coordinators, auxiliary
#              component labels of pods that only vote, that have a quorum of their own, or that are no members
# sharedQuorum components of a Helm release that count as one database
# nested       components that are a database of another engine
# clientPort   a pod that declares it is taken to use the default ports
# peerPorts    ports for replication, elections and gossip; the first is always in use
# dataVariable a variable that only its server has, which identifies it under an image of any name
# passwordVariable
#              a variable that identifies its server too, if that has a volume at its dataDirectory
# removeMember how to take {pod} out of the membership; until then the member counts for the quorum, also without a pod
# listsMembers its membership is the list of servers in its settings, so a restart with another list changes it
# leavesQuorum a member that is shut down leaves the quorum by itself
# handsOver    a leader that is told to stop first hands over to another member
# majorVersions
#              a new major version cannot read its files, or converts them for good
# twoPartMajors
#              its major versions have two numbers, such as 8.4
# noDowngrade  an earlier minor version cannot read the files of a later one
# oldestPatchDowngrade
#              an earlier patch release of this series cannot read the files of a later one
# noPatchDowngrade
#              no earlier patch release can read the files of a later one
# safeUpgrades the later versions that start on its files: Patch (default), Minor or Any; any other step gets a warning
# stops        the series that no upgrade may skip; a step up to the last of them is otherwise safe
# beforeStep   what must be done before each step to another series
# sortsByLibrary
#              its indexes depend on how the C library of the image sorts text
# startsTogether
#              after all members have stopped, they find the newest data by themselves
# startStep    what a user must do to start it on its old volumes
# resetPassword
#              how to set new passwords in its data without knowing the old ones
#
# An engine inherits its components, its peer ports and the facts from `removeMember` on from one whose name it starts with.
cassandra:
  names: [cassandra]
  ports: [9042]
  replication: Sharded
  clientPort: 9042
  peerPorts: [7000, 7001]
  removeMember: "run `nodetool decommission` in {pod}"
  startsTogether: true
chroma: {names: [chroma, chromadb]}
clickhouse:
  names: [clickhouse, clickhouse-server]
  nested: {keeper: clickhouse-keeper}
  clientPort: 8123
  peerPorts: [9009, 9000, 9010]
  startsTogether: true
clickhouse-keeper:
  names: [clickhouse-keeper]
  clientPort: 9181
  peerPorts: [9234, 9444]
  removeMember: "remove {pod} with `reconfig`"
cockroachdb:
  names: [cockroach, cockroachdb]
  ports: [26257]
  replication: Sharded
  clientPort: 26257
  peerPorts: [26257, 26258]
  removeMember: "run `cockroach node decommission` for {pod}"
  startsTogether: true
couchdb:
  names: [couchdb]
  clientPort: 5984
  peerPorts: [4369, 9100]
  startsTogether: true
elasticsearch:
  names: [elasticsearch]
  replication: Sharded
  coordinators: [master]
  auxiliary: &search-auxiliary [client, coordinating, coordinating-only, dashboards, ingest, kibana]
  clientPort: 9200
  peerPorts: [9300]
  removeMember: "exclude {pod} from shard allocation and from voting"
  majorVersions: true
  noDowngrade: true
  noPatchDowngrade: true
  startsTogether: true
etcd:
  names: [etcd]
  handsOver: true
  ports: [2379]
  clientPort: 2379
  peerPorts: [2380]
  dataVariable: ETCD_DATA_DIR
  removeMember: "run `etcdctl member remove` with the ID that `etcdctl member list` shows for {pod}"
  noDowngrade: true
  stops: ["3.1", "3.2", "3.3", "3.4", "3.5", "3.6"]
  startsTogether: true
kafka:
  names: [cp-kafka, kafka]
  replication: Sharded
  coordinators: [controller, controller-eligible]
  auxiliary: [connect, mirror-maker, schema-registry]
  clientPort: 9092
  peerPorts: [9092, 9090, 9091, 9093, 9094]
  removeMember: "reassign the partitions of {pod}"
  safeUpgrades: Minor
  startsTogether: true
  startStep: >-
    With Strimzi, first create its KafkaNodePools, KafkaTopics and KafkaUsers, or the operator deletes those that it does not find. Create the Kafka
    with the annotation `strimzi.io/pause-reconciliation: "true"`, and wait for its condition ReconciliationPaused, which can take several minutes
    right after a deletion. Then set its `status.clusterId` to the `cluster.id` in meta.properties on a volume, and remove the annotation.
mariadb:
  names: [mariadb]
  replication: PrimaryReplica
  clientPort: 3306
  peerPorts: &mysql-peers [3306, 4444, 4567, 4568, 33061]
  leavesQuorum: true
  majorVersions: true
  twoPartMajors: true
  noDowngrade: true
  resetPassword: &mysql-reset >-
    start the server once with `--init-file`, and a file that has `ALTER USER 'NAME'@'HOST' IDENTIFIED BY 'PASSWORD';` for each user
mariadb-galera:
  names: [mariadb-galera]
  startStep: &galera-step >-
    Galera must be bootstrapped from one member. Read grastate.dat on each volume, and take the member with `safe_to_bootstrap: 1`, or else the one with
    the highest `seqno`; `mysqld --wsrep-recover` prints that if the file has -1. Set `safe_to_bootstrap: 1` there, and start it with
    `--wsrep-new-cluster`, which Bitnami's chart does through `galera.bootstrap`. Then start the others.
minio:
  names: [minio]
  replication: Sharded
  clientPort: 9000
  peerPorts: [9000]
  removeMember: "decommission the whole pool of {pod}, because a pool cannot shrink"
  safeUpgrades: Any
  startsTogether: true
mongodb:
  electsPrimary: true
  handsOver: true
  names: [mongo, mongodb, mongodb-community-server, mongodb-enterprise-server, mongodb-sharded, percona-server-mongodb]
  ports: [27017]
  voters: [arbiter, shardsvr-arbiter, hidden]
  sharedQuorum: [mongodb, arbiter, hidden, shardsvr, shardsvr-arbiter]
  clientPort: 27017
  peerPorts: [27017, 27018, 27019]
  removeMember: "run `rs.remove()` for {pod} on the primary"
  majorVersions: true
  twoPartMajors: true
  noDowngrade: true
  startsTogether: true
  resetPassword: start one member without `--auth`, `--keyFile` and `--replSet`, and run `db.changeUserPassword()` for each user
mssql:
  names: [azure-sql-edge, mssql, mssql-linux, mssql-server, mssql-server-linux, mssql/rhel/server, mssql/server, sqlserver]
  ports: [1433]
  replication: PrimaryReplica
mysql:
  names: [mysql, mysql-server, percona-server]
  ports: [3306, 33060]
  passwordVariable: MYSQL_ROOT_PASSWORD
  dataDirectory: /var/lib/mysql
  replication: PrimaryReplica
  clientPort: 3306
  peerPorts: *mysql-peers
  leavesQuorum: true
  majorVersions: true
  twoPartMajors: true
  noDowngrade: true
  oldestPatchDowngrade: "8.0.34"
  resetPassword: *mysql-reset
mysql-group-replication:
  names: [mysql-group-replication]
  electsPrimary: true
  startStep: Bootstrap the group from the member whose `gtid_executed` includes that of all others, and then let those join.
neo4j:
  names: [neo4j]
  clientPort: 7687
  peerPorts: [7000, 5000, 6000]
  startsTogether: true
opensearch:
  names: [opensearch]
  replication: Sharded
  coordinators: [master]
  auxiliary: *search-auxiliary
  clientPort: 9200
  peerPorts: [9300]
  removeMember: "exclude {pod} from shard allocation and from voting"
  majorVersions: true
  noDowngrade: true
  noPatchDowngrade: true
  startsTogether: true
# Any other name that starts with `percona-`, and names no other engine.
percona:
  clientPort: 3306
  peerPorts: *mysql-peers
  leavesQuorum: true
  resetPassword: *mysql-reset
percona-xtradb-cluster:
  names: [percona-xtradb-cluster]
  startStep: *galera-step
postgresql:
  names: [percona-distribution-postgresql, percona-postgresql, pgvector, postgis, postgres, postgresql, spilo, timescaledb, timescaledb-ha]
  ports: [5432]
  replication: PrimaryReplica
  clientPort: 5432
  peerPorts: [5432]
  dataVariable: PGDATA
  sortsByLibrary: true
  majorVersions: true
  resetPassword: "run `ALTER ROLE NAME PASSWORD '...'` for each role, with psql in the primary's pod; if that asks for a password, first set `trust` for local connections in pg_hba.conf"
postgresql-ha: {names: [postgresql-ha, postgresql-repmgr], electsPrimary: true, voters: [witness], sharedQuorum: [postgresql, witness]}
qdrant:
  names: [qdrant]
  clientPort: 6333
  peerPorts: [6335]
  startsTogether: true
rabbitmq:
  names: [rabbitmq]
  replication: Sharded
  clientPort: 5672
  peerPorts: [25672, 4369]
  removeMember: "stop {pod}, and run `rabbitmqctl forget_cluster_node` for it"
  noDowngrade: true
  stops: ["3.8", "3.9", "3.10", "3.11", "3.12", "3.13", "4.2"]
  beforeStep: run `rabbitmqctl enable_feature_flag all`, because the next series does not start while a feature flag is off
redis:
  names: [redis, redis-ha, redis-stack-server]
  ports: [6379]
  replication: PrimaryReplica
  nested: {sentinel: redis-sentinel}
  clientPort: 6379
  peerPorts: &redis-peers [6379, 16379, 26379]
redis-cluster:
  names: [redis-cluster]
  replication: Sharded
  electsPrimary: true
  removeMember: "move the slots of {pod} to others, and run `redis-cli --cluster del-node`"
  startsTogether: true
redis-sentinel: {names: [redis-sentinel, valkey-sentinel]}
scylla:
  names: [scylla]
  replication: Sharded
  clientPort: 9042
  peerPorts: [7000, 7001]
  removeMember: "run `nodetool decommission` in {pod}"
  startsTogether: true
tidb:
  names: [tidb, tidb-cluster]
  auxiliary: [discovery, drainer, monitor, pump, ticdc]
  nested: {pd: tidb-pd, tiflash: tikv, tikv: tikv}
tidb-pd:
  names: [pd]
  clientPort: 2379
  peerPorts: [2380]
  removeMember: "run `pd-ctl member delete name {pod}`"
  startsTogether: true
tikv:
  names: [tikv]
  replication: Sharded
  clientPort: 20160
  peerPorts: [20160]
  removeMember: "run `pd-ctl store delete` for {pod}"
  startsTogether: true
valkey: {names: [valkey], replication: PrimaryReplica, nested: {sentinel: redis-sentinel}, clientPort: 6379, peerPorts: *redis-peers}
valkey-cluster:
  names: [valkey-cluster]
  replication: Sharded
  electsPrimary: true
  removeMember: "move the slots of {pod} to others, and run `valkey-cli --cluster del-node`"
  startsTogether: true
vitess:
  names: [vitess, vttablet]
  replication: Sharded
  hasPrimary: true
  auxiliary: [vtadmin, vtctld, vtgate, vtorc]
  nested: {etcd: etcd}
weaviate:
  names: [weaviate]
  clientPort: 8080
  peerPorts: [8300, 7000, 7001]
  startsTogether: true
zookeeper:
  names: [cp-zookeeper, zookeeper]
  clientPort: 2181
  peerPorts: [2888, 3888]
  removeMember: "take {pod} out of the list of servers in the pod template, in the same update"
  listsMembers: true
  startsTogether: true
