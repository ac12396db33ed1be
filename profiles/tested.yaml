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
  ran: Failovers.
  notRun: Nothing.
- name: Crunchy Postgres
  operator: Crunchy
  level: Real
  version: 6.0.3
  ran: Failovers.
  notRun: Nothing.
- name: mariadb-operator
  operator: mariadb-operator
  level: Real
  version: 26.6.0
  ran: Failovers.
  notRun: Nothing.
- name: Zalando's postgres-operator
  operator: Zalando
  level: StandIn
  version: 2.0.1
  standIn: Debian's PostgreSQL and Patroni in place of Spilo
  ran: Failovers.
  notRun: Nothing.
- name: Percona XtraDB Cluster's operator
  operator: Percona XtraDB Cluster
  level: StandIn
  version: A commit before 1.20.0
  standIn: MariaDB's Galera in place of XtraDB, and HAProxy in place of ProxySQL
  ran: Failovers.
  notRun: Nothing.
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
    Outside Kubernetes, one member of etcd 3.4.16 that skipped to 3.6.4 crashed the other two.
  notRun: Their charts. Write stalls, except Patroni's. A dump from Bitnami's images.
- name: Redis with Sentinel, NATS, ZooKeeper, Vault, MinIO and MongoDB, without an operator
  profiles: [minio, nats, vault]
  engines: [redis, redis-sentinel, nats, zookeeper, vault, minio, mongodb]
  level: StandIn
  version: Debian 12's; Vault 1.21.4, MinIO 2025-01-20, MongoDB 8.0.23
  standIn: workloads of the tests in place of their charts
  ran: Verdicts on real kills, and for ZooKeeper on a scale-down. A node upgrade with MongoDB.
  notRun: Backups, restores and `undelete`.
