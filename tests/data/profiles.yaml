# Installations of the systems in profiles/, for tests/quick/model/inventory/shipped_profiles.rs. The worlds and their verdicts are model-written, with
# labels from the sources that each profile names. No operator was run.
#
# labels     labels of all pods
# kind       apiVersion and kind of the workloads; StatefulSet by default
# owner      apiVersion, kind and name of the owner of the StatefulSets
# workloads  `replicas` pods named <workload>-<ordinal>, with more `labels`, and in `each` one value per pod. An `outsider` is no member.
#            A workload can have its own `kind` and `owner`, an `image`, and a `volume`
# states     custom `resources`, `missing` pods, and for each set of pods to `kill`, the reasons of the policy default-databases.
#            Optionally, `annotations` by pod, the expected `standbys`, and a part of what an allowed kill `assumes` (empty for nothing)
---
profile: strimzi
kind: core.strimzi.io/v1beta2 StrimziPodSet
labels: {strimzi.io/cluster: bus, strimzi.io/kind: Kafka, strimzi.io/name: bus-kafka, app.kubernetes.io/name: kafka}
workloads:
  ctl: {replicas: 3, labels: {strimzi.io/controller-role: "true", strimzi.io/broker-role: "false"}}
  brk: {replicas: 5, labels: {strimzi.io/controller-role: "false", strimzi.io/broker-role: "true"}}
  entity: {replicas: 1, outsider: true, labels: {strimzi.io/name: bus-entity-operator, app.kubernetes.io/name: entity-operator}}
  connect: {replicas: 2, outsider: true, labels: {strimzi.io/kind: KafkaConnect, app.kubernetes.io/name: kafka-connect}}
states:
  - kill: {ctl-0: allowed, brk-0: allowed, ctl-0 brk-0: allowed, ctl-0 ctl-1: QuorumLost, brk-0 brk-1: QuorumLost}
  - resources:
      core.strimzi.io/v1beta2 StrimziPodSet ctl: {spec: {pods: [{}, {}, {}]}}
      core.strimzi.io/v1beta2 StrimziPodSet brk: {spec: {pods: [{}, {}, {}, {}, {}]}}
    missing: [brk-4]
    kill: {brk-0: DatabaseUnhealthy QuorumLost}
---
profile: eck
owner: elasticsearch.k8s.elastic.co/v1 Elasticsearch logs
labels: {common.k8s.elastic.co/type: elasticsearch, elasticsearch.k8s.elastic.co/cluster-name: logs, elasticsearch.k8s.elastic.co/node-data: "false"}
workloads:
  master: {replicas: 3, labels: {elasticsearch.k8s.elastic.co/node-master: "true"}}
  a: {replicas: 1, labels: &hot {elasticsearch.k8s.elastic.co/node-master: "false", elasticsearch.k8s.elastic.co/node-data_hot: "true"}}
  b: {replicas: 2, labels: *hot}
  warm: {replicas: 1, labels: {elasticsearch.k8s.elastic.co/node-master: "false", elasticsearch.k8s.elastic.co/node-data_warm: "true"}}
states:
  - kill: {master-0: allowed, a-0: allowed, master-0 a-0: allowed, master-0 master-1: QuorumLost, a-0 b-0: QuorumLost, warm-0: QuorumLost}
  - resources: {elasticsearch.k8s.elastic.co/v1 Elasticsearch logs: {status: {health: green, phase: Ready}}}
    kill: {a-0: allowed}
  - resources: {elasticsearch.k8s.elastic.co/v1 Elasticsearch logs: {status: {health: yellow, phase: Ready}}}
    kill: {a-0: DatabaseUnhealthy}
  - resources: {elasticsearch.k8s.elastic.co/v1 Elasticsearch logs: {status: {health: green, phase: MigratingData}}}
    kill: {a-0: DatabaseUnhealthy}
---
profile: opensearch
owner: opensearch.org/v1 OpenSearchCluster logs
labels: {opensearch.org/opensearch-cluster: logs}
workloads:
  manager: {replicas: 3, labels: {opensearch.org/opensearch-nodepool: manager, opensearch.role: cluster_manager}}
  data: {replicas: 1, labels: {opensearch.org/opensearch-nodepool: data}}
  ingest: {replicas: 1, labels: {opensearch.org/opensearch-nodepool: ingest}}
  bootstrap: {replicas: 1, outsider: true}
states:
  - resources:
      opensearch.org/v1 OpenSearchCluster logs:
        spec: {nodePools: [{component: manager, roles: [cluster_manager]}, {component: data, roles: [data]}, {component: ingest, roles: [ingest]}]}
        status: {health: green}
    kill: {manager-0: allowed, ingest-0: allowed, manager-0 manager-1: QuorumLost, data-0: QuorumLost}
---
profile: opensearch-opster
owner: opensearch.opster.io/v1 OpenSearchCluster logs
labels: {opster.io/opensearch-cluster: logs, opster.io/opensearch-nodepool: nodes, opensearch.role: master}
workloads: {nodes: {replicas: 3}}
states:
  - kill: {nodes-0: allowed, nodes-0 nodes-1: QuorumLost}
  - resources: {opensearch.opster.io/v1 OpenSearchCluster logs: {status: {health: red}}}
    kill: {nodes-0: DatabaseUnhealthy}
---
profile: rabbitmq-operator
owner: rabbitmq.com/v1beta1 RabbitmqCluster mq
labels: {app.kubernetes.io/name: mq, app.kubernetes.io/component: rabbitmq, app.kubernetes.io/part-of: rabbitmq}
workloads:
  mq: {replicas: 5}
  operator: {replicas: 1, outsider: true, labels: {app.kubernetes.io/component: rabbitmq-operator}}
states:
  - kill: {mq-0: allowed, mq-0 mq-1: QuorumLost}
  - resources: {rabbitmq.com/v1beta1 RabbitmqCluster mq: {status: {quorumStatus: "quorum-critical: mq-0"}}}
    kill: {mq-0: DatabaseUnhealthy}
---
profile: spotahome-redis
labels: {app.kubernetes.io/name: cache, app.kubernetes.io/part-of: redis-failover}
workloads:
  rfr: {replicas: 3, labels: {app.kubernetes.io/component: redis, redisfailovers-role: slave}, each: {redisfailovers-role: [slave, master, slave]}}
  rfs: {replicas: 3, outsider: true, labels: {app.kubernetes.io/component: sentinel}}
states:
  - kill: {rfr-0: allowed, rfr-1: PrimaryAtRisk, rfr-0 rfr-1: PrimaryAtRisk}
---
profile: spotahome-sentinel
labels: {app.kubernetes.io/name: cache, app.kubernetes.io/part-of: redis-failover, app.kubernetes.io/component: sentinel}
workloads: {rfs: {replicas: 3}}
states:
  - kill: {rfs-0: allowed, rfs-0 rfs-1: QuorumLost}
---
profile: opstree-redis
labels: {app: cache, redis_setup_type: replication, role: replication}
workloads: {cache: {replicas: 3, each: {redis-role: [slave, master, slave]}}}
states:
  - kill: {cache-0: allowed, cache-1: PrimaryAtRisk, cache-0 cache-1: PrimaryAtRisk}
---
profile: opstree-sentinel
labels: {app: cache-s, redis_setup_type: sentinel, role: sentinel}
workloads: {s: {replicas: 3}}
states:
  - kill: {s-0: allowed, s-0 s-1: QuorumLost}
---
profile: opstree-redis-cluster
labels: {cluster: c, redis_setup_type: cluster}
workloads:
  c-leader: {replicas: 3, labels: {app: c-leader, role: leader}, each: {redis-role: [master, master, slave]}}
  c-follower: {replicas: 3, labels: {app: c-follower, role: follower}, each: {redis-role: [slave, slave, master]}}
states:
  - kill: {c-follower-0: allowed, c-leader-2: allowed, c-follower-2: PrimaryAtRisk, c-leader-0 c-leader-1: PrimaryAtRisk QuorumLost}
  - missing: [c-follower-1]
    kill: {c-follower-0: DatabaseUnhealthy QuorumLost}
---
profile: redis-ha
labels: {app: redis-ha}
workloads:
  plain: {replicas: 3, labels: {release: plain}}
  marked: {replicas: 3, labels: {release: marked}, each: {role: [slave, master, slave]}}
  haproxy: {replicas: 3, outsider: true, labels: {app: redis-ha-haproxy, release: plain, component: haproxy}}
states:
  - kill: {plain-0: allowed, plain-0 plain-1: QuorumLost, marked-0: allowed, marked-1: PrimaryAtRisk}
---
profile: dragonfly
labels: {app: cache, app.kubernetes.io/name: dragonfly, app.kubernetes.io/part-of: dragonfly}
workloads: {cache: {replicas: 3, each: {role: [replica, master, replica]}}}
states:
  - kill: {cache-0: allowed, cache-1: PrimaryAtRisk, cache-0 cache-1: PrimaryAtRisk}
  - missing: [cache-1]
    kill: {cache-0: DatabaseUnhealthy PrimaryAtRisk}
---
profile: tidb-pd
owner: pingcap.com/v1alpha1 TidbCluster t
labels: {app.kubernetes.io/name: tidb-cluster, app.kubernetes.io/instance: t, app.kubernetes.io/managed-by: tidb-operator}
workloads:
  t-pd: {replicas: 3, labels: {app.kubernetes.io/component: pd}}
  t-discovery: {replicas: 1, outsider: true, labels: {app.kubernetes.io/component: discovery}}
states:
  - kill: {t-pd-1: allowed, t-pd-0 t-pd-2: QuorumLost}
  - resources: {pingcap.com/v1alpha1 TidbCluster t: {status: {pd: {phase: Normal, leader: {name: t-pd-1.t-pd-peer.db.svc}}}}}
    kill: {t-pd-0: allowed, t-pd-1: PrimaryAtRisk, t-pd-0 t-pd-2: QuorumLost}
---
profile: tidb-tikv
owner: pingcap.com/v1alpha1 TidbCluster t
labels: {app.kubernetes.io/name: tidb-cluster, app.kubernetes.io/instance: t, app.kubernetes.io/component: tikv}
workloads: {tikv: {replicas: 5}}
states:
  - kill: {tikv-0: allowed, tikv-0 tikv-1: QuorumLost}
  - resources: {pingcap.com/v1alpha1 TidbCluster t: {status: {tikv: {phase: Upgrade}}}}
    kill: {tikv-0: DatabaseUnhealthy}
---
profile: tidb-v2-pd
kind: core.pingcap.com/v1alpha1 PD
labels: {pingcap.com/cluster: t, pingcap.com/component: pd, app.kubernetes.io/name: tidb-cluster, app.kubernetes.io/component: pd}
workloads: {a: {replicas: 1}, b: {replicas: 1}, c: {replicas: 1}}
states:
  - kill: {a-0: allowed, a-0 c-0: QuorumLost}
  - resources:
      core.pingcap.com/v1alpha1 PD a: {status: {isLeader: false}}
      core.pingcap.com/v1alpha1 PD b: {status: {isLeader: true}}
    kill: {a-0: allowed, b-0: PrimaryAtRisk}
---
profile: tidb-v2-tikv
kind: core.pingcap.com/v1alpha1 TiKV
labels: {pingcap.com/cluster: t, pingcap.com/component: tikv, pingcap.com/group: kv, app.kubernetes.io/name: tidb-cluster, app.kubernetes.io/component: tikv}
workloads: {a: {replicas: 1}, b: {replicas: 1}, c: {replicas: 1}, d: {replicas: 1}}
states:
  - kill: {a-0: allowed, a-0 b-0: QuorumLost}
  - resources: {core.pingcap.com/v1alpha1 TiKVGroup kv: {spec: {replicas: 4}}}
    missing: [d-0]
    kill: {a-0: DatabaseUnhealthy QuorumLost}
---
profile: cockroachdb
labels: {app.kubernetes.io/name: cockroachdb, app.kubernetes.io/instance: crdb, app.kubernetes.io/component: database}
workloads: {crdb: {replicas: 5}}
states:
  - kill: {crdb-0: allowed, crdb-0 crdb-1: QuorumLost}
---
profile: vitess
kind: planetscale.com/v2 VitessShard
labels: {planetscale.com/cluster: vt, planetscale.com/keyspace: shop, planetscale.com/shard: x-80, planetscale.com/cell: zone1}
workloads:
  tablet:
    replicas: 4
    labels: {planetscale.com/component: vttablet}
    each:
      planetscale.com/tablet-type: [replica, replica, replica, rdonly]
      planetscale.com/tablet-uid: ["0000001100", "0000000100", "102", "103"]
  vtorc: {replicas: 1, outsider: true, labels: {planetscale.com/component: vtorc}}
states:
  - resources:
      planetscale.com/v2 VitessShard tablet:
        spec: {tabletPools: [{replicas: 3}, {replicas: 1}]}
        status: {masterAlias: zone1-0000000100, backupLocations: [{latestCompleteBackupTime: "2026-11-24T01:00:00Z"}, {}]}
    kill: {tablet-0: allowed, tablet-0 tablet-3: allowed, tablet-1: PrimaryAtRisk, tablet-0 tablet-2: QuorumLost}
  - kill: {tablet-0: PrimaryAtRisk}
---
profile: vitess-etcd
kind: planetscale.com/v2 EtcdLockserver
labels: {etcd.planetscale.com/lockserver: vt-etcd, planetscale.com/component: etcd, planetscale.com/cluster: vt}
workloads: {etcd: {replicas: 3}}
states:
  - kill: {etcd-0: allowed, etcd-0 etcd-1: QuorumLost}
  - missing: [etcd-2]
    kill: {etcd-0: DatabaseUnhealthy QuorumLost}
---
profile: kubeblocks
kind: workloads.kubeblocks.io/v1 InstanceSet
labels: {app.kubernetes.io/instance: shop, app.kubernetes.io/managed-by: kubeblocks}
workloads:
  mongo: {replicas: 3, labels: {apps.kubeblocks.io/component-name: mongodb}, each: {kubeblocks.io/role: [secondary, primary, secondary]}}
  pg: {replicas: 2, labels: {apps.kubeblocks.io/component-name: postgresql}, each: {kubeblocks.io/role: [primary, secondary]}}
  zk: {replicas: 4, labels: {apps.kubeblocks.io/component-name: zookeeper}, each: {kubeblocks.io/role: [leader, follower, follower, observer]}}
  kafka: {replicas: 5, volume: true, labels: {apps.kubeblocks.io/component-name: kafka-broker}}
  mongos: {replicas: 2, outsider: true, labels: {apps.kubeblocks.io/component-name: mongos}}
states:
  - kill: {mongo-0: allowed, mongo-1: PrimaryAtRisk, mongo-0 mongo-2: QuorumLost, pg-1: allowed, pg-0: PrimaryAtRisk}
  - kill: {zk-1 zk-3: allowed, zk-1 zk-2: QuorumLost, kafka-0: allowed, kafka-0 kafka-1: QuorumLost}
  - resources:
      workloads.kubeblocks.io/v1 InstanceSet pg: {spec: {replicas: 2, roles: [{name: primary, participatesInQuorum: true}]}}
      workloads.kubeblocks.io/v1 InstanceSet mongo: {spec: {replicas: 3}}
    missing: [mongo-1]
    kill: {pg-1: QuorumLost, mongo-0: DatabaseUnhealthy PrimaryAtRisk QuorumLost}
---
profile: moco
owner: moco.cybozu.com/v1beta2 MySQLCluster shop
labels: {app.kubernetes.io/name: mysql, app.kubernetes.io/instance: shop, app.kubernetes.io/created-by: moco}
workloads:
  moco: {replicas: 3, each: {moco.cybozu.com/role: [replica, primary, replica]}}
  backup: {replicas: 1, outsider: true, labels: {app.kubernetes.io/name: mysql-backup}}
states:
  - kill: {moco-0: allowed, moco-1: PrimaryAtRisk, moco-0 moco-2: QuorumLost}
  - resources: {moco.cybozu.com/v1beta2 MySQLCluster shop: {status: {conditions: [{type: Healthy, status: "False"}], backup: {time: null}}}}
    kill: {moco-0: DatabaseUnhealthy}
---
profile: stackgres
owner: stackgres.io/v1 SGCluster pg
labels: {app: StackGresCluster, stackgres.io/cluster-name: pg, stackgres.io/cluster: "true"}
workloads: {pg: {replicas: 3, each: {role: [replica, primary, replica]}}}
states:
  - kill: {pg-0: allowed, pg-1: PrimaryAtRisk, pg-0 pg-1: PrimaryAtRisk}
  - resources: {stackgres.io/v1 SGCluster pg: {spec: {replication: {mode: strict-sync, syncInstances: 1}}}}
    kill: {pg-0: allowed, pg-0 pg-2: QuorumLost}
  - resources: {stackgres.io/v1 SGCluster pg: {spec: {replication: {mode: strict-sync-all}}}}
    kill: {pg-0: QuorumLost}
---
profile: patroni
labels: {application: patroni, cluster-name: demo}
workloads:
  a: {replicas: 3, labels: {citus-group: "0"}, each: {role: [replica, primary, replica]}}
  b: {replicas: 2, labels: {citus-group: "1"}, each: {role: [replica, replica]}}
states:
  - kill: {a-0: allowed, a-1: PrimaryAtRisk, a-0 a-1: PrimaryAtRisk, b-0: PrimaryAtRisk}
---
profile: mongodb-community
owner: mongodbcommunity.mongodb.com/v1 MongoDBCommunity m
labels: {app: m-svc}
workloads:
  m: {replicas: 2}
  m-arb: {replicas: 1}
  web: {replicas: 2, outsider: true, labels: {app: web-svc}}
states:
  - kill: {m-0: allowed, m-arb-0: allowed, m-0 m-arb-0: QuorumLost, m-0 m-1: QuorumLost}
  - resources: {mongodbcommunity.mongodb.com/v1 MongoDBCommunity m: {spec: {memberConfig: [{votes: 1}, {votes: 0}]}, status: {phase: Running}}}
    kill: {m-1: allowed, m-0: QuorumLost}
  - resources: {mongodbcommunity.mongodb.com/v1 MongoDBCommunity m: {spec: {members: 2}, status: {phase: Failed}}}
    kill: {m-0: DatabaseUnhealthy}
---
profile: altinity-clickhouse
owner: clickhouse.altinity.com/v1 ClickHouseInstallation ch
labels: {clickhouse.altinity.com/app: chop, clickhouse.altinity.com/chi: ch, clickhouse.altinity.com/cluster: main}
workloads:
  s0-r0: {replicas: 1, labels: {clickhouse.altinity.com/shard: "0", clickhouse.altinity.com/replica: "0"}}
  s0-r1: {replicas: 1, labels: {clickhouse.altinity.com/shard: "0", clickhouse.altinity.com/replica: "1"}}
  s1-r0: {replicas: 1, labels: {clickhouse.altinity.com/shard: "1", clickhouse.altinity.com/replica: "0"}}
states:
  - kill: {s0-r0-0: allowed, s0-r0-0 s0-r1-0: QuorumLost, s1-r0-0: PrimaryAtRisk QuorumLost}
  - resources: {clickhouse.altinity.com/v1 ClickHouseInstallation ch: {status: {status: InProgress}}}
    kill: {s0-r0-0: DatabaseUnhealthy}
---
profile: altinity-keeper
owner: clickhouse-keeper.altinity.com/v1 ClickHouseKeeperInstallation k
labels: {clickhouse-keeper.altinity.com/app: chop, clickhouse-keeper.altinity.com/chk: k}
workloads: {a: {replicas: 1}, b: {replicas: 1}, c: {replicas: 1}}
states:
  - kill: {a-0: allowed, a-0 b-0: QuorumLost}
  - resources: {clickhouse-keeper.altinity.com/v1 ClickHouseKeeperInstallation k: {status: {status: Completed, hosts: 5}}}
    kill: {a-0: DatabaseUnhealthy QuorumLost}
---
profile: k8ssandra
labels: {cassandra.datastax.com/cluster: c, cassandra.datastax.com/datacenter: dc1, app.kubernetes.io/name: cassandra}
workloads:
  r1: {replicas: 2, labels: {cassandra.datastax.com/rack: r1}}
  r2: {replicas: 2, labels: {cassandra.datastax.com/rack: r2}}
  r3: {replicas: 1, labels: {cassandra.datastax.com/rack: r3}}
states:
  - kill: {r3-0: allowed, r1-0 r2-0: QuorumLost}
---
profile: scylla-operator
labels: {app: scylla, app.kubernetes.io/name: scylla, scylla/cluster: s, scylla/datacenter: dc1}
workloads:
  a: {replicas: 2, labels: {scylla/rack: a}}
  b: {replicas: 1, labels: {scylla/rack: b}}
states:
  - kill: {b-0: allowed, a-0 b-0: QuorumLost}
---
profile: vault
labels: {app.kubernetes.io/name: vault, app.kubernetes.io/instance: vault, component: server}
workloads:
  vault: {replicas: 3, each: {vault-active: ["false", "true", "false"]}}
  unlabelled: {replicas: 3, labels: {app.kubernetes.io/instance: other}}
  injector: {replicas: 1, outsider: true, labels: {app.kubernetes.io/name: vault-agent-injector, component: webhook}}
states:
  - kill: {vault-0: allowed, vault-1: PrimaryAtRisk, vault-0 vault-2: QuorumLost, unlabelled-0: PrimaryAtRisk}
---
profile: nats
labels: {app.kubernetes.io/name: nats, app.kubernetes.io/instance: nats}
workloads:
  nats: {replicas: 3, volume: true, labels: {app.kubernetes.io/component: nats}}
  box: {replicas: 1, outsider: true, labels: {app.kubernetes.io/component: nats-box}}
states:
  - kill: {nats-0: allowed, nats-0 nats-1: QuorumLost}
---
profile: rook-mon
owner: ceph.rook.io/v1 CephCluster ceph
labels: {app: rook-ceph-mon, mon_cluster: db}
workloads:
  a: {replicas: 1, labels: {mon: a}}
  b: {replicas: 1, labels: {mon: b}}
  c: {replicas: 1, labels: {mon: c}}
  canary: {replicas: 1, outsider: true, labels: {mon: d, mon_canary: "true"}}
states:
  - kill: {a-0: allowed, a-0 b-0: QuorumLost}
  - resources: {ceph.rook.io/v1 CephCluster ceph: {spec: {mon: {count: 5}}}}
    kill: {a-0: DatabaseUnhealthy QuorumLost}
---
profile: minio
owner: minio.min.io/v2 Tenant store
labels: {v1.min.io/tenant: store}
workloads:
  large: {replicas: 4, labels: {v1.min.io/pool: large}}
  small: {replicas: 2, labels: {v1.min.io/pool: small}}
states:
  - kill: {large-0: allowed, large-0 large-1: QuorumLost, small-0: QuorumLost}
  - resources: {minio.min.io/v2 Tenant store: {status: {healthStatus: yellow}}}
    kill: {large-0: DatabaseUnhealthy}
---
profile: pravega-zookeeper
labels: {app: zk, release: zk, kind: ZookeeperMember}
workloads: {zk: {replicas: 3}}
states:
  - kill: {zk-0: allowed, zk-0 zk-1: QuorumLost}
---
profile: etcd-operator
owner: operator.etcd.io/v1alpha1 EtcdCluster kv
workloads:
  kv: {replicas: 3, labels: {app: kv, controller: kv}}
  web: {replicas: 2, outsider: true, labels: {app: web, controller: web}}
states:
  - kill: {kv-0: allowed, kv-0 kv-1: QuorumLost}
---
profile: aenix-etcd
labels: {app.kubernetes.io/name: etcd, app.kubernetes.io/instance: kv, app.kubernetes.io/managed-by: etcd-operator}
workloads: {kv: {replicas: 3}}
states:
  - kill: {kv-0: allowed, kv-0 kv-1: QuorumLost}
---
profile: kubedb-postgresql
kind: apps.k8s.appscode.com/v1 PetSet
labels: {app.kubernetes.io/name: postgreses.kubedb.com, app.kubernetes.io/instance: pg, app.kubernetes.io/managed-by: kubedb.com}
workloads:
  pg: {replicas: 2, each: {kubedb.com/role: [standby, primary]}}
  arbiter: {replicas: 1, labels: {kubedb.com/role: arbiter}}
states:
  - kill: {pg-0: allowed, pg-1: PrimaryAtRisk, pg-0 arbiter-0: QuorumLost}
  - resources: {apps.k8s.appscode.com/v1 PetSet pg: {spec: {replicas: 4}}, apps.k8s.appscode.com/v1 PetSet arbiter: {spec: {replicas: 1}}}
    kill: {pg-0: DatabaseUnhealthy QuorumLost}
---
profile: kubedb-sql-server
kind: apps.k8s.appscode.com/v1 PetSet
labels: {app.kubernetes.io/name: mssqlservers.kubedb.com, app.kubernetes.io/instance: db}
workloads: {db: {replicas: 3, each: {kubedb.com/role: [secondary, primary, secondary]}}}
states:
  - kill: {db-0: allowed, db-1: PrimaryAtRisk, db-0 db-2: QuorumLost}
---
profile: kubedb-mysql
kind: apps.k8s.appscode.com/v1 PetSet
labels: {app.kubernetes.io/name: mysqls.kubedb.com, app.kubernetes.io/instance: db}
workloads:
  db: {replicas: 3, labels: {mysql.kubedb.com/component: database}, each: {kubedb.com/role: [standby, primary, standby]}}
  router: {replicas: 2, outsider: true, labels: {mysql.kubedb.com/component: router}}
states:
  - kill: {db-0: allowed, db-1: PrimaryAtRisk, db-0 db-2: QuorumLost}
---
profile: kubedb-mariadb
kind: apps.k8s.appscode.com/v1 PetSet
labels: {app.kubernetes.io/name: mariadbs.kubedb.com}
workloads:
  galera: {replicas: 3, labels: {app.kubernetes.io/instance: galera, kubedb.com/role: Primary}}
  db: {replicas: 3, labels: {app.kubernetes.io/instance: db}, each: {kubedb.com/role: [Slave, Master, Slave]}}
states:
  - kill: {galera-0: allowed, galera-0 galera-1: QuorumLost, db-0: allowed, db-1: PrimaryAtRisk}
---
profile: kubedb-mongodb
kind: apps.k8s.appscode.com/v1 PetSet
labels: {app.kubernetes.io/name: mongodbs.kubedb.com, app.kubernetes.io/instance: m}
workloads:
  shard: {replicas: 3, labels: {mongodb.kubedb.com/node.shard: m-shard0}, each: {kubedb.com/role: [standby, primary, standby]}}
  config: {replicas: 3, labels: {mongodb.kubedb.com/node.config: m-configsvr}}
  mongos: {replicas: 2, outsider: true, labels: {mongodb.kubedb.com/node.mongos: m-mongos}}
states:
  - kill: {shard-0: allowed, shard-1: PrimaryAtRisk, shard-0 shard-2: QuorumLost, config-0: allowed, config-0 config-1: QuorumLost}
---
profile: kubedb-redis
kind: apps.k8s.appscode.com/v1 PetSet
labels: {app.kubernetes.io/name: redises.kubedb.com, app.kubernetes.io/instance: r}
workloads:
  a: {replicas: 2, labels: {redis.kubedb.com/shard: "0"}, each: {kubedb.com/role: [slave, master]}}
  b: {replicas: 2, labels: {redis.kubedb.com/shard: "1"}, each: {kubedb.com/role: [master, slave]}}
states:
  - kill: {a-0: allowed, a-1: PrimaryAtRisk, a-0 a-1: PrimaryAtRisk QuorumLost}
---
profile: openbao
labels: {app.kubernetes.io/name: openbao, app.kubernetes.io/instance: bao, component: server}
workloads:
  bao: {replicas: 3, each: {openbao-active: ["true", "false", "false"]}}
  sealed: {replicas: 3, each: {openbao-active: ["true", "false", "false"], openbao-sealed: ["false", "false", "true"]}}
states:
  - kill: {bao-1: allowed, bao-0: PrimaryAtRisk, bao-1 bao-2: QuorumLost, sealed-1: DatabaseUnhealthy QuorumLost}
  - missing: [bao-2]
    kill: {bao-0: DatabaseUnhealthy PrimaryAtRisk QuorumLost}
---
profile: consul
labels: {app: consul, chart: consul-helm, release: mesh}
workloads:
  server: {replicas: 5, labels: {component: server}}
  renamed: {replicas: 3, labels: {app: mesh, component: server}, image: "hashicorp/consul:1.21", volume: true}
  client: {replicas: 3, outsider: true, kind: apps/v1 DaemonSet, labels: {component: client}}
states:
  - kill: {server-0 server-1: allowed, server-0 server-1 server-2: QuorumLost, renamed-0 renamed-1: QuorumLost}
---
profile: redpanda
labels: {app.kubernetes.io/name: redpanda, app.kubernetes.io/instance: bus}
workloads: {a: {replicas: 3}, b: {replicas: 2}}
states:
  - kill: {a-0: allowed, a-0 b-0: QuorumLost}
    assumes: three replicas
  - resources: {cluster.redpanda.com/v1alpha2 Redpanda bus: {spec: {clusterSpec: {config: {cluster: {default_topic_replications: 1}}}}}}
    kill: {a-0: QuorumLost}
---
profile: yugabytedb
labels: {component: yugabytedb}
workloads:
  m: {replicas: 3, labels: {release: old, chart: yugabyte, app: yb-master}}
  t: {replicas: 5, labels: {release: old, chart: yugabyte, app: yb-tserver}}
  new-m: {replicas: 1, labels: {release: new, chart: yugabyte, app.kubernetes.io/name: yb-master}}
  new-t: {replicas: 3, labels: {release: new, chart: yugabyte-2.25.0, app.kubernetes.io/name: yb-tserver}}
states:
  - kill: {m-0 t-0: allowed, m-0 m-1: QuorumLost, t-0 t-1: QuorumLost, new-m-0: QuorumLost, new-t-0: QuorumLost}
---
profile: foundationdb
kind: apps.foundationdb.org/v1beta2 FoundationDBCluster
labels: {foundationdb.org/fdb-cluster-name: f}
workloads:
  f:
    replicas: 7
    each:
      foundationdb.org/fdb-process-class: [storage, storage, storage, log, log, log, stateless]
      foundationdb.org/fdb-process-group-id: [a, b, c, d, e, f, g]
states:
  - kill: {f-0 f-6: allowed, f-0 f-3: QuorumLost}
    assumes: redundancy mode is double
  - resources: {apps.foundationdb.org/v1beta2 FoundationDBCluster f: {spec: {databaseConfiguration: {redundancy_mode: triple}}}}
    kill: {f-0 f-3: allowed, f-0 f-1 f-3: QuorumLost}
  - resources:
      apps.foundationdb.org/v1beta2 FoundationDBCluster f:
        {spec: {databaseConfiguration: {redundancy_mode: triple}}, status: {databaseConfiguration: {redundancy_mode: single}}}
    kill: {f-6: allowed, f-0: QuorumLost}
  - resources: {apps.foundationdb.org/v1beta2 FoundationDBCluster f: {status: {processGroups: [{}, {}, {}, {}, {}, {}, {}]}}}
    missing: [f-1]
    kill: {f-0: DatabaseUnhealthy QuorumLost}
  - resources:
      apps.foundationdb.org/v1beta2 FoundationDBCluster f:
        status: {processGroups: [{processGroupID: b, processGroupConditions: [{type: MissingProcesses}]}]}
    kill: {f-0: DatabaseUnhealthy QuorumLost}
  - resources: {apps.foundationdb.org/v1beta2 FoundationDBCluster f: {status: {health: {available: true}}}}
    kill: {f-0: DatabaseUnhealthy}
---
profile: strimzi-zookeeper
kind: core.strimzi.io/v1beta2 StrimziPodSet
labels: {strimzi.io/cluster: bus, strimzi.io/kind: Kafka, app.kubernetes.io/name: zookeeper}
workloads: {zk: {replicas: 3}}
states:
  - kill: {zk-0: allowed, zk-0 zk-1: QuorumLost}
  - resources: {core.strimzi.io/v1beta2 StrimziPodSet zk: {spec: {pods: [{}, {}, {}, {}, {}]}}}
    kill: {zk-0: DatabaseUnhealthy QuorumLost}
