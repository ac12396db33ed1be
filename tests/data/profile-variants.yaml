# Layouts and settings that change what a system can lose, in the format of profiles.yaml. They are model-written too.
---
# Replication settings, and a node pool without pods.
profile: strimzi
kind: core.strimzi.io/v1 StrimziPodSet
labels: {strimzi.io/cluster: bus, strimzi.io/kind: Kafka}
workloads:
  c: {replicas: 3, labels: {strimzi.io/controller-role: "true", strimzi.io/broker-role: "false"}}
  b: {replicas: 3, labels: {strimzi.io/controller-role: "false", strimzi.io/broker-role: "true"}}
  orders: {replicas: 3, outsider: true, kind: apps/v1 Deployment}
states:
  - kill: {b-0: allowed}
    assumes: its Kafka resource was not found
  - missing: [b-2]
    kill: {b-0: QuorumLost}
  - missing: [b-1, b-2]
    kill: {b-0: QuorumLost, orders-0: allowed}
  - resources:
      kafka.strimzi.io/v1 Kafka bus: {spec: {kafka: {config: {default.replication.factor: 3, min.insync.replicas: "2"}}}}
    kill: {b-0: allowed, b-0 b-1: QuorumLost}
  - resources:
      kafka.strimzi.io/v1 Kafka bus: {spec: {kafka: {config: {default.replication.factor: 2, min.insync.replicas: 2}}}}
    kill: {c-0: allowed, b-0: QuorumLost}
  - resources:
      kafka.strimzi.io/v1 Kafka bus: {spec: {kafka: {config: {default.replication.factor: 3, min.insync.replicas: 3}}}}
    kill: {b-0: QuorumLost}
  - resources:
      kafka.strimzi.io/v1 Kafka bus: {spec: {kafka: {config: {default.replication.factor: 3, min.insync.replicas: 1, transaction.state.log.min.isr: 1}}}}
    kill: {b-0 b-1: allowed}
  - resources:
      kafka.strimzi.io/v1 Kafka bus: {spec: {kafka: {config: {default.replication.factor: 3, min.insync.replicas: 1, offsets.topic.replication.factor: 1}}}}
    kill: {b-0: QuorumLost}
  - resources:
      kafka.strimzi.io/v1 Kafka bus: {spec: {kafka: {config: {}}}}
    kill: {b-0: QuorumLost}
  - resources:
      kafka.strimzi.io/v1 Kafka bus: {spec: {kafka: {config: {}}}}
      kafka.strimzi.io/v1 KafkaTopic t: {metadata: {labels: {strimzi.io/cluster: bus}}, spec: {replicas: 3}}
    kill: {b-0: allowed}
  - resources:
      kafka.strimzi.io/v1 Kafka bus: {spec: {kafka: {config: {default.replication.factor: 3, min.insync.replicas: 2}}}}
      kafka.strimzi.io/v1 KafkaTopic t: {metadata: {labels: {strimzi.io/cluster: bus}}, spec: {replicas: 1}}
    kill: {b-0: QuorumLost}
  - resources:
      kafka.strimzi.io/v1 Kafka bus: {spec: {kafka: {config: {default.replication.factor: 3, min.insync.replicas: 2}}}}
      kafka.strimzi.io/v1 KafkaTopic t: {metadata: {labels: {strimzi.io/cluster: bus}}, spec: {config: {min.insync.replicas: 3}}}
    kill: {b-0: QuorumLost}
  - resources:
      kafka.strimzi.io/v1 Kafka bus: {spec: {kafka: {config: {default.replication.factor: 3, min.insync.replicas: 2}}}}
      kafka.strimzi.io/v1 KafkaTopic t: {metadata: {labels: {strimzi.io/cluster: other}}, spec: {replicas: 1}}
    kill: {b-0: allowed}
  - resources:
      core.strimzi.io/v1 StrimziPodSet b: {spec: {pods: [{}, {}, {}]}}
      core.strimzi.io/v1 StrimziPodSet c: {spec: {pods: [{}, {}, {}]}}
    kill: {b-0: allowed}
  - resources:
      core.strimzi.io/v1 StrimziPodSet b: {spec: {pods: [{}, {}, {}]}}
      core.strimzi.io/v1 StrimziPodSet c: {spec: {pods: [{}, {}, {}]}}
      core.strimzi.io/v1 StrimziPodSet gone: {metadata: {labels: {strimzi.io/name: bus-kafka}}, spec: {pods: [{}]}}
    kill: {b-0: DatabaseUnhealthy QuorumLost}
---
# Parity.
profile: minio
owner: minio.min.io/v2 Tenant s
labels: {v1.min.io/tenant: s}
workloads:
  a: {replicas: 4, labels: {v1.min.io/pool: a}}
  b: {replicas: 8, labels: {v1.min.io/pool: b}}
  c: {replicas: 3, labels: {v1.min.io/pool: c}}
states:
  - resources: {minio.min.io/v2 Tenant s: {spec: {pools: [{name: a, servers: 4, volumesPerServer: 4}]}, status: {writeQuorum: 14}}}
    kill: {a-0: QuorumLost}
  - resources: {minio.min.io/v2 Tenant s: {spec: {pools: [{name: a, servers: 4, volumesPerServer: 4}]}, status: {writeQuorum: 12}}}
    kill: {a-0: allowed, a-0 a-1: QuorumLost}
    assumes: ""
  - resources: {minio.min.io/v2 Tenant s: {spec: {pools: [{name: a, servers: 4, volumesPerServer: 4}]}}}
    kill: {a-0: allowed}
    assumes: parity
  - resources: {minio.min.io/v2 Tenant s: {spec: {pools: [{name: a, servers: 4, volumesPerServer: 4}], env: [{name: MINIO_STORAGE_CLASS_STANDARD, value: "EC:2"}]}}}
    kill: {a-0: QuorumLost}
  - resources: {minio.min.io/v2 Tenant s: {spec: {pools: [{name: a, servers: 4, volumesPerServer: 4}]}, status: {writeQuorum: 7}}}
    kill: {a-0: QuorumLost}
  - resources: {minio.min.io/v2 Tenant s: {spec: {pools: [{name: a, servers: 4, volumesPerServer: 1}]}, status: {writeQuorum: 3}}}
    kill: {a-0: allowed, a-0 a-1: QuorumLost}
  - resources: {minio.min.io/v2 Tenant s: {spec: {pools: [{name: b, servers: 8, volumesPerServer: 4}, {name: c, servers: 3, volumesPerServer: 4}]}, status: {writeQuorum: 12}}}
    kill: {b-0 b-1: allowed, b-0 b-1 b-2: QuorumLost, c-0: allowed}
---
# Sealed servers, and other names.
profile: vault
labels: {component: server}
workloads:
  sealed: {replicas: 3, labels: {app.kubernetes.io/name: vault}, each: {vault-active: ["true", "false", "false"], vault-sealed: ["false", "false", "true"]}}
  renamed: {replicas: 3, labels: {app.kubernetes.io/name: safe, helm.sh/chart: vault-0.34.1}, each: &first {vault-active: ["true", "false", "false"]}}
  alias: {replicas: 3, labels: {app.kubernetes.io/name: safe, helm.sh/chart: safe-0.34.1}, each: *first, image: "hashicorp/vault:1.20", volume: true}
  agent: {replicas: 1, outsider: true, image: "hashicorp/vault:1.20"}
  other: {replicas: 1, outsider: true, labels: {helm.sh/chart: vault-unseal-1.0.0}, volume: true}
states:
  - kill: {sealed-1: DatabaseUnhealthy QuorumLost, sealed-2: DatabaseUnhealthy, renamed-0: PrimaryAtRisk, renamed-1: allowed, alias-0: PrimaryAtRisk}
---
profile: nats
labels: {app.kubernetes.io/name: bus, app.kubernetes.io/component: nats, helm.sh/chart: nats-2.14.2}
workloads:
  streams: {replicas: 3, volume: true}
  core: {replicas: 3, outsider: true}
states:
  - kill: {streams-0: allowed, streams-0 streams-1: QuorumLost}
    assumes: every stream
---
profile: redis-ha
labels: {app: cache, chart: redis-ha-4.39.0}
workloads: {r: {replicas: 3}}
states:
  - kill: {r-0: allowed, r-0 r-1: QuorumLost}
---
# One pod for each member, and a learner.
profile: aenix-etcd
kind: etcd-operator.cozystack.io/v1alpha2 EtcdMember
labels: {app.kubernetes.io/name: etcd, app.kubernetes.io/instance: e, app.kubernetes.io/managed-by: etcd-operator}
workloads:
  a: &voter {replicas: 1, labels: {etcd-operator.cozystack.io/role: voter}}
  b: *voter
  c: *voter
  learner: {replicas: 1}
states:
  - kill: {a-0: allowed}
    assumes: no member is missing
  - resources: &three {etcd-operator.cozystack.io/v1alpha2 EtcdCluster e: {spec: {replicas: 3}}}
    missing: [learner-0]
    kill: {a-0: allowed}
    assumes: ""
  - resources: {etcd-operator.cozystack.io/v1alpha2 EtcdCluster e: {spec: {replicas: 5}}}
    missing: [learner-0]
    kill: {a-0: DatabaseUnhealthy QuorumLost}
  - resources: *three
    missing: [c-0]
    kill: {a-0: QuorumLost, learner-0: allowed}
---
profile: tidb-v2-pd
kind: core.pingcap.com/v1alpha1 PD
labels: {pingcap.com/cluster: t, pingcap.com/component: pd}
workloads: {a: {replicas: 1}, b: {replicas: 1}, c: {replicas: 1}}
states:
  - resources: {core.pingcap.com/v1alpha1 PDGroup g: {spec: {cluster: {name: t}, replicas: 3}}}
    kill: {a-0: allowed}
  - resources: {core.pingcap.com/v1alpha1 PDGroup g: {spec: {cluster: {name: t}, replicas: 5}}}
    kill: {a-0: DatabaseUnhealthy QuorumLost}
---
profile: tidb-v2-tikv
kind: core.pingcap.com/v1alpha1 TiKV
labels: {pingcap.com/cluster: t, pingcap.com/component: tikv}
workloads: {a: {replicas: 1}, b: {replicas: 1}, c: {replicas: 1}}
states:
  - resources: {core.pingcap.com/v1alpha1 PDGroup g: {spec: {cluster: {name: t}, replicas: 5}}}
    kill: {a-0: allowed}
  - resources: {core.pingcap.com/v1alpha1 PDGroup g: {spec: {cluster: {name: t}, template: {spec: {config: "replication.max-replicas = 1"}}}}}
    kill: {a-0: QuorumLost}
---
# Two resources with one PD, the replicas of a region, and a store that is down.
profile: tidb-tikv
labels: {app.kubernetes.io/name: tidb-cluster, app.kubernetes.io/component: tikv}
workloads:
  main: {replicas: 3, owner: pingcap.com/v1alpha1 TidbCluster main, labels: {app.kubernetes.io/instance: main}}
  extra: {replicas: 3, owner: pingcap.com/v1alpha1 TidbCluster extra, labels: {app.kubernetes.io/instance: extra}}
states:
  - kill: {main-0 extra-0: allowed}
  - resources: {pingcap.com/v1alpha1 TidbCluster extra: {spec: {cluster: {name: main}}}}
    kill: {main-0 extra-0: QuorumLost, extra-0: allowed}
  - resources: {pingcap.com/v1alpha1 TidbCluster extra: {spec: {cluster: {name: main, namespace: far}}}}
    kill: {main-0 extra-0: allowed}
    assumes: other namespaces
  - resources:
      pingcap.com/v1alpha1 TidbCluster main: {spec: {pd: {config: "[replication]\nmax-replicas = 1\n"}}}
      pingcap.com/v1alpha1 TidbCluster extra: {spec: {pd: {config: "[replication]\n# max-replicas = 1\nmax-replicas = 3\n"}}}
    kill: {main-0: QuorumLost, extra-0: allowed}
  - resources:
      pingcap.com/v1alpha1 TidbCluster main: {spec: {pd: {config: {replication: {max-replicas: 1}}}}}
      pingcap.com/v1alpha1 TidbCluster extra: {status: {tikv: {stores: {"4": {podName: extra-1, state: Down}}}}}
    kill: {main-0: QuorumLost, extra-0: DatabaseUnhealthy QuorumLost}
---
profile: tidb-pd
owner: pingcap.com/v1alpha1 TidbCluster t
labels: {app.kubernetes.io/name: tidb-cluster, app.kubernetes.io/instance: t, app.kubernetes.io/component: pd}
workloads: {pd: {replicas: 3}}
states:
  - resources: {pingcap.com/v1alpha1 TidbCluster t: {status: {pd: {members: {pd-0: {health: true}, pd-1: {health: false}}}}}}
    kill: {pd-0: DatabaseUnhealthy QuorumLost, pd-1: DatabaseUnhealthy}
---
# Durability policies. The primary is t-0.
profile: vitess
kind: planetscale.com/v2 VitessShard
labels: {planetscale.com/cluster: v, planetscale.com/keyspace: shop, planetscale.com/shard: x-x, planetscale.com/tablet-type: replica}
workloads:
  t: {replicas: 3, each: {planetscale.com/cell: [a, a, b], planetscale.com/tablet-uid: ["1", "2", "3"]}}
states:
  - resources:
      planetscale.com/v2 VitessShard t: {status: {masterAlias: a-0000000001}}
      planetscale.com/v2 VitessKeyspace k: {spec: {name: shop, durabilityPolicy: cross_cell}}
    kill: {t-1: allowed, t-2: QuorumLost}
  - resources:
      planetscale.com/v2 VitessShard t: {status: {masterAlias: a-0000000001}}
      planetscale.com/v2 VitessKeyspace k: {spec: {name: other, durabilityPolicy: cross_cell}}
    kill: {t-2: allowed}
    assumes: durability policy
  - resources:
      planetscale.com/v2 VitessShard t: {status: {masterAlias: a-0000000001}}
      planetscale.com/v2 VitessKeyspace k: {spec: {name: shop, durabilityPolicy: semi_sync}}
    missing: [t-2]
    kill: {t-1: QuorumLost}
  - resources:
      planetscale.com/v2 VitessShard t: {status: {masterAlias: a-0000000001}}
      planetscale.com/v2 VitessKeyspace k: {spec: {name: shop, durabilityPolicy: none}}
    missing: [t-2]
    kill: {t-1: allowed}
---
# Members that all take writes, a switchover, and a proxy of any name.
profile: kubeblocks
kind: workloads.kubeblocks.io/v1 InstanceSet
labels: {app.kubernetes.io/instance: k}
workloads:
  galera: {replicas: 3, labels: {apps.kubeblocks.io/component-name: mariadb, kubeblocks.io/role: primary}}
  pg: {replicas: 2, labels: {apps.kubeblocks.io/component-name: postgresql, kubeblocks.io/role: primary}}
  front: {replicas: 1, outsider: true, labels: {apps.kubeblocks.io/component-name: front}}
states:
  - kill: {galera-1: allowed, galera-0 galera-1: QuorumLost, pg-1: PrimaryAtRisk}
---
# Synchronous standbys.
profile: kubedb-postgresql
kind: apps.k8s.appscode.com/v1 PetSet
labels: {app.kubernetes.io/name: postgreses.kubedb.com, app.kubernetes.io/instance: db}
workloads: {db: {replicas: 3, each: {kubedb.com/role: [primary, standby, standby]}}}
states:
  - resources: {kubedb.com/v1 Postgres db: {spec: {}}}
    kill: {db-1: allowed}
  - resources: {kubedb.com/v1 Postgres db: {spec: {streamingMode: Synchronous}}}
    kill: {db-1: allowed}
  - resources: {kubedb.com/v1 Postgres db: {spec: {streamingMode: Synchronous, synchronousReplicationConfig: {numSyncReplicas: 2}}}}
    kill: {db-1: QuorumLost}
  - resources: {kubedb.com/v1 Postgres db: {spec: {streamingMode: Synchronous, synchronousReplicationConfig: {standbyNames: [db-1, db-2]}}}}
    kill: {db-1: allowed}
    assumes: standbyNames
---
# Four copies of the log, and a status with absent fields.
profile: foundationdb
kind: apps.foundationdb.org/v1beta2 FoundationDBCluster
labels: {foundationdb.org/fdb-cluster-name: f, foundationdb.org/fdb-process-class: log}
workloads: {f: {replicas: 5}}
states:
  - resources: {apps.foundationdb.org/v1beta2 FoundationDBCluster f: {spec: {databaseConfiguration: {redundancy_mode: three_data_hall}}}}
    kill: {f-0: allowed, f-0 f-1: QuorumLost}
    assumes: two data halls
  - resources: {apps.foundationdb.org/v1beta2 FoundationDBCluster f: {status: {processGroups: [{processGroupConditions: [{}]}]}}}
    kill: {f-0: allowed}
---
profile: kubedb-mysql
kind: apps.k8s.appscode.com/v1 PetSet
labels: {app.kubernetes.io/name: mysqls.kubedb.com, app.kubernetes.io/instance: db, kubedb.com/role: primary}
workloads: {db: {replicas: 3}}
states:
  - kill: {db-0: allowed, db-0 db-1: QuorumLost}
---
profile: kubedb-mariadb
kind: apps.k8s.appscode.com/v1 PetSet
labels: {app.kubernetes.io/name: mariadbs.kubedb.com, app.kubernetes.io/instance: db}
workloads: {db: {replicas: 3, each: {kubedb.com/role: [Primary, Primary, Unknown]}}}
states:
  - kill: {db-0: DatabaseUnhealthy QuorumLost}
---
# Releases of an application's chart, each with one broker.
profile: rabbitmq-operator
labels: {app.kubernetes.io/name: shop, app.kubernetes.io/component: rabbitmq}
workloads:
  eu: {replicas: 1, outsider: true, image: "rabbitmq:4", volume: true, labels: {app.kubernetes.io/instance: eu}}
  us: {replicas: 1, outsider: true, image: "rabbitmq:4", volume: true, labels: {app.kubernetes.io/instance: us}}
  ap: {replicas: 3, outsider: true, image: "rabbitmq:4", volume: true, labels: {app.kubernetes.io/instance: ap}}
states:
  - kill: {eu-0: PrimaryAtRisk QuorumLost, ap-0: allowed}
    assumes: enough replicas
---
# Members that cannot be promoted.
profile: patroni
labels: {application: patroni, cluster-name: pg}
workloads:
  pg: {replicas: 7, each: {role: [primary, replica, replica, replica, replica, replica, ""]}}
states:
  - annotations:
      pg-0: {status: '{"timeline":12}'}
      pg-1: {status: '{"timeline":12,"tags":{"failover_priority":10}}'}
      pg-2: {status: '{"timeline":12,"tags":{"failover_priority":0}}'}
      pg-3: {status: '{"timeline":12,"tags":{"nofailover":true}}'}
      pg-4: {status: '{"timeline":1}'}
      pg-5: {status: '{"timeline":12,"pause":true}'}
    standbys: [pg-1]
---
profile: stackgres
labels: {stackgres.io/cluster-name: pg, stackgres.io/cluster: "true"}
workloads:
  pg: {replicas: 4, each: {role: [primary, replica, replica, replica], nofailover: ["false", "false", "true", "false"]}}
states:
  - annotations: {pg-3: {status: '{"tags":{"failover_priority":0}}'}}
    standbys: [pg-1]
---
profile: mongodb-community
owner: mongodbcommunity.mongodb.com/v1 MongoDBCommunity m
labels: {app: m-svc}
workloads: {m: {replicas: 3}}
states:
  - resources: {mongodbcommunity.mongodb.com/v1 MongoDBCommunity m: {spec: {memberConfig: [{priority: "0.5"}, {priority: "0"}, {priority: "0.0"}]}}}
    kill: {m-1: allowed, m-0: QuorumLost}
    standbys: [m-0]
---
profile: eck
labels: {elasticsearch.k8s.elastic.co/cluster-name: logs, elasticsearch.k8s.elastic.co/node-master: "true"}
workloads:
  master: {replicas: 1}
  voter: {replicas: 2, labels: {elasticsearch.k8s.elastic.co/node-voting_only: "true"}}
states:
  - kill: {voter-0: allowed, master-0: QuorumLost}
---
# Settings of Redis and Sentinel.
profile: spotahome-redis
labels: {app.kubernetes.io/name: cache, app.kubernetes.io/part-of: redis-failover}
workloads: {r: {replicas: 3, each: {redisfailovers-role: [master, slave, slave]}}}
states:
  - resources: {databases.spotahome.com/v1 RedisFailover cache: {spec: {redis: {customConfig: [hz 50, min-replicas-to-write 1]}}}}
    kill: {r-1: allowed, r-1 r-2: QuorumLost}
---
profile: spotahome-sentinel
labels: {app.kubernetes.io/name: cache, app.kubernetes.io/part-of: redis-failover, app.kubernetes.io/component: sentinel}
workloads: {s: {replicas: 3}}
states:
  - resources: {databases.spotahome.com/v1 RedisFailover cache: {spec: {sentinel: {customConfig: [quorum 3]}}}}
    kill: {s-0: QuorumLost}
---
profile: opstree-sentinel
labels: {app: cache-sentinel, redis_setup_type: sentinel}
workloads: {s: {replicas: 3}}
states:
  - resources: {redis.redis.opstreelabs.in/v1beta2 RedisSentinel cache: {spec: {redisSentinelConfig: {quorum: "3"}}}}
    kill: {s-0: QuorumLost}
