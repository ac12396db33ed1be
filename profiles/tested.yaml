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
    Every step of the operators' scenario but the failover experiment. Failovers with a probe of their own, a node upgrade, the fixes of `risks` for size, spread and budgets,
    restore and region drills, denied deletions, updates that stop the writes, the repair of a full volume and of a broken archive, and restores to a time.
  notRun: >-
    A passed run with the default probe. Broken replication without the readiness probe `streaming`. Volume snapshots, CSI volumes, tablespaces, a major upgrade, the suite steps
    `restore` and `primary-shutdown`, traffic through the Pooler of a new database, and the backup that `undelete` starts without a schedule. With the plugin, tables and new databases.
- name: Crunchy Postgres
  operator: Crunchy
  level: Real
  version: 6.0.3
  ran: >-
    Members, primary and health through a kill, an ordinary update, and backup defaults. Restore drills, `undelete`, restores to a time, the protection of its keys, and
    the verdict on a restore that is out of reach.
  notRun: >-
    A switchover, a rollout, a scale, broken replication, a drain and runs. Default probes, repositories on a volume, and a restore to a time before an `undelete`.
- name: mariadb-operator
  operator: mariadb-operator
  level: Real
  version: 26.6.0
  ran: >-
    With replication: members, primary and health through a switchover, a kill and broken replication, backup defaults, updates, the forced change to Galera, and runs with the default probe.
    With Galera: members and health through a failover. `undelete`.
  notRun: >-
    The scenario's rollout, scale and drain, and all its steps with Galera. MaxScale and restore drills. On a busy machine, a run reported 34.7 s of downtime where the client saw 31.1 s.
- name: Zalando's postgres-operator
  operator: Zalando
  level: StandIn
  version: 2.0.1
  standIn: Debian's PostgreSQL and Patroni in place of Spilo
  ran: >-
    Members, primary and health through a switchover, a kill, a rollout, a scale and broken replication. Backup defaults, updates, a drain, `undelete`, and a run with the default probe.
    The restore of a logical backup, of one table from it, and its drill.
  notRun: >-
    Spilo itself and its extensions, WAL-G, clones, and a drain in strict synchronous mode. On a busy machine, a run reported 6.4 s of downtime where the client saw 4.7 s.
- name: Percona XtraDB Cluster's operator
  operator: Percona XtraDB Cluster
  level: StandIn
  version: A commit before 1.20.0
  standIn: MariaDB's Galera in place of XtraDB, and HAProxy in place of ProxySQL
  ran: >-
    Members and the writer through a kill, a rollout, a drain and a crash of all members. Backup defaults, with a dump in place of XtraBackup. Updates, the forced sizes
    that it rejects, `undelete`, and the start of a restore.
  notRun: >-
    A restore, binary logs, a scale, broken replication, and the scenario's failover experiment.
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
