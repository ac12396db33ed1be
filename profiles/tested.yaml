# How well firebreak knows each database system. `databases NAME`, `explain`, `doctor` and docs/tested-with.md show these rows.
# A system without a row has only been read.
#
# level     Real: the system itself has run. StandIn: an important part of it was replaced.
# operator  name of a built-in operator
# profiles  names of shipped profiles
# engines   engines whose workloads have neither an operator nor a shipped profile
# ran, notRun
#           Markdown for the manual
- name: CloudNativePG
  operator: CloudNativePG
  level: Real
  version: 1.30.0, and 0.14.0 of the Barman Cloud plugin
  ran: >-
    Every step of the operators' scenario. A node upgrade, the fixes of `risks` for size, spread and budgets,
    restore and region drills, denied deletions, updates that stop the writes, the repair of a full volume and of a broken archive, and restores to a time.
  notRun: >-
    Broken replication without the readiness probe `streaming`. Volume snapshots, CSI volumes, tablespaces, the restore of a backup from before a major upgrade, the suite steps
    `restore` and `primary-shutdown`, traffic through the Pooler of a new database, and the backup that `undelete` starts without a schedule. With the plugin, tables and new databases.
- name: Crunchy Postgres
  operator: Crunchy
  level: Real
  version: 6.0.3
  ran: >-
    Every step of the operators' scenario. Restore drills, restores to a time, the protection of its keys, and the verdict on a restore that is out of reach.
  notRun: >-
    Repositories on a volume, and a restore to a time before an `undelete`.
- name: mariadb-operator
  operator: mariadb-operator
  level: Real
  version: 26.6.0
  ran: >-
    Every step of the operators' scenario, with replication and with Galera. The forced change from one to the other.
  notRun: >-
    MaxScale and restore drills. Galera came back after `undelete` only with shorter timeouts for the operator's recovery, and a restart of the operator.
- name: Zalando's postgres-operator
  operator: Zalando
  level: StandIn
  version: 2.0.1
  standIn: Debian's PostgreSQL and Patroni in place of Spilo
  ran: >-
    Every step of the operators' scenario. The restore of a logical backup, of one table from it, and its drill.
  notRun: >-
    Spilo itself and its extensions, WAL-G, clones, and a drain in strict synchronous mode.
- name: Percona XtraDB Cluster's operator
  operator: Percona XtraDB Cluster
  level: StandIn
  version: A commit before 1.20.0
  standIn: MariaDB's Galera in place of XtraDB, and HAProxy in place of ProxySQL
  ran: >-
    Every step of the operators' scenario that applies, with a dump in place of XtraBackup. A crash of all members, the forced sizes that it rejects, and the start of a restore.
    Outside Kubernetes, the writer that ProxySQL 2.7.3 chooses with the operator's own scripts.
  notRun: >-
    A restore, binary logs, ProxySQL's scheduler, and a run that measures lost writes with the default probe, whose user may not write.
- name: Percona's MongoDB operator
  operator: Percona Server for MongoDB
  level: StandIn
  version: 1.23.0
  standIn: MongoDB Community in place of Percona's server
  ran: >-
    Every step of the operators' scenario, with a logical backup.
  notRun: >-
    A restore, encrypted data, and sharding. firebreak has no client for MongoDB, so its runs measure no lost writes.
- name: Strimzi
  profiles: [strimzi]
  level: Real
  version: 1.2.0, with Kafka 4.3.1
  ran: >-
    Every step of the operators' scenario that applies, with node pools.
  notRun: >-
    ZooKeeper and the entity operator. `undelete` while the brokers outlive their Kafka, except on recorded objects. firebreak sees neither replicas that are out of sync nor lost writes.
- name: etcd-operator
  profiles: [etcd-operator]
  level: Real
  version: Commit 77c7f10
  ran: Members, leader and health through a failover.
  notRun: Backups, restores and runs.
- name: PostgreSQL, Patroni, MariaDB, Galera, MySQL and etcd, without an operator
  profiles: [patroni]
  engines: [postgresql, mariadb, mariadb-galera, mysql, etcd]
  level: Real
  version: Debian 12's; MySQL 8.4.2
  ran: >-
    Kills up to and beyond `MAY LOSE`, probes and runs, harmful updates, a node upgrade, and the restore of a dump. `undelete`, except for Galera.
    On Bitnami's MySQL chart 12.3.5: members, primary, and the removal of each member.
    Outside Kubernetes, one member of etcd 3.4.16 that skipped to 3.6.4 crashed the other two.
  notRun: Their other charts. Write stalls, except Patroni's. A dump from Bitnami's images.
- name: Redis with Sentinel, NATS, ZooKeeper, Vault, MinIO and MongoDB, without an operator
  profiles: [minio, nats, vault]
  engines: [redis, redis-sentinel, nats, zookeeper, vault, minio, mongodb]
  level: StandIn
  version: Debian 12's; Vault 1.21.4, MinIO 2025-01-20, MongoDB 8.0.23
  standIn: workloads of the tests in place of their charts
  ran: Verdicts on real kills, and for ZooKeeper on a scale-down. A node upgrade with MongoDB.
  notRun: Backups, restores and `undelete`.
