# Installations whose verdicts from the manifests alone must equal those from a healthy cluster.
#
# manifests  the declaring objects; by default the database resources of the world, without their status
# world      a file with the healthy pods; of a Markdown file, its first `yaml world` block
# pods       instead of a world, the first installation of this profile in profiles.yaml
# namespace  namespace of the database
# selectors  labels of the whole database, and of each role or pool
#
# The worlds in tests/data/operators are recorded. The other worlds and the manifests are model-written.
---
name: cloudnative-pg
world: examples/world/pg-eu.yaml
namespace: databases
selectors:
  - {cnpg.io/cluster: pg-eu}
  - {cnpg.io/cluster: pg-eu, cnpg.io/instanceRole: primary}
  - {cnpg.io/cluster: pg-eu, cnpg.io/instanceRole: replica}
---
name: chart cluster
world: examples/world/pg-eu.yaml
namespace: databases
manifests:
  - apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: pg-eu, namespace: databases}
    spec:
      chart: {spec: {chart: cluster, sourceRef: {kind: HelmRepository, name: charts}}}
      values: {fullnameOverride: pg-eu, cluster: {postgresql: {synchronous: {method: any, number: 1, dataDurability: required}}}}
selectors:
  - {cnpg.io/cluster: pg-eu}
  - {cnpg.io/cluster: pg-eu, cnpg.io/instanceRole: primary}
  - {cnpg.io/cluster: pg-eu, cnpg.io/instanceRole: replica}
---
name: percona-xtradb
world: examples/world/percona.yaml
namespace: percona
selectors:
  - {app.kubernetes.io/instance: cluster1, app.kubernetes.io/component: pxc}
  - {app.kubernetes.io/instance: cluster1, app.kubernetes.io/component: pxc, statefulset.kubernetes.io/pod-name: cluster1-pxc-0}
  - {app.kubernetes.io/instance: cluster1, app.kubernetes.io/component: pxc, statefulset.kubernetes.io/pod-name: cluster1-pxc-2}
---
name: chart pxc-db
world: examples/world/percona.yaml
namespace: percona
manifests:
  - apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: cluster1, namespace: percona}
    spec:
      chart: {spec: {chart: pxc-db, sourceRef: {kind: HelmRepository, name: charts}}}
      values: {fullnameOverride: cluster1, haproxy: {size: 2}}
selectors:
  - {app.kubernetes.io/instance: cluster1, app.kubernetes.io/component: pxc}
  - {app.kubernetes.io/instance: cluster1, app.kubernetes.io/component: pxc, statefulset.kubernetes.io/pod-name: cluster1-pxc-0}
  - {app.kubernetes.io/instance: cluster1, app.kubernetes.io/component: pxc, statefulset.kubernetes.io/pod-name: cluster1-pxc-2}
---
name: percona-mongodb
world: tests/data/assessment/backup-key-goes-with-the-namespace/world.yaml
namespace: shop
selectors:
  - {app.kubernetes.io/instance: carts, app.kubernetes.io/replset: rs0}
---
name: chart psmdb-db
world: tests/data/assessment/backup-key-goes-with-the-namespace/world.yaml
namespace: shop
manifests:
  - apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: carts, namespace: shop}
    spec:
      chart: {spec: {chart: psmdb-db, sourceRef: {kind: HelmRepository, name: charts}}}
      values: {fullnameOverride: carts, sharding: {enabled: false}}
selectors:
  - {app.kubernetes.io/instance: carts, app.kubernetes.io/replset: rs0}
---
name: mariadb
world: tests/data/operators/mariadb-galera/healthy.yaml
namespace: scenario-mariadb-galera
selectors:
  - {app.kubernetes.io/instance: orders}
  - {app.kubernetes.io/instance: orders, k8s.mariadb.com/role: primary}
  - {app.kubernetes.io/instance: orders, k8s.mariadb.com/role: replica}
---
name: chart mariadb-cluster
world: tests/data/operators/mariadb-galera/healthy.yaml
namespace: scenario-mariadb-galera
manifests:
  - apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: orders, namespace: scenario-mariadb-galera}
    spec:
      chart: {spec: {chart: mariadb-cluster, sourceRef: {kind: HelmRepository, name: charts}}}
      values: {fullnameOverride: orders}
selectors:
  - {app.kubernetes.io/instance: orders}
  - {app.kubernetes.io/instance: orders, k8s.mariadb.com/role: primary}
  - {app.kubernetes.io/instance: orders, k8s.mariadb.com/role: replica}
---
name: crunchy
world: tests/data/operators/crunchy/healthy.yaml
namespace: scenario-crunchy
selectors:
  - {postgres-operator.crunchydata.com/data: postgres}
  - {postgres-operator.crunchydata.com/data: postgres, postgres-operator.crunchydata.com/role: master}
  - {postgres-operator.crunchydata.com/data: postgres, postgres-operator.crunchydata.com/role: replica}
---
name: percona-postgresql
world: tests/spec/databases/percona-postgresql.md
namespace: db
selectors:
  - {postgres-operator.crunchydata.com/data: postgres}
  - {postgres-operator.crunchydata.com/data: postgres, postgres-operator.crunchydata.com/role: primary}
  - {postgres-operator.crunchydata.com/data: postgres, postgres-operator.crunchydata.com/role: replica}
---
name: chart pg-db
world: tests/spec/databases/percona-postgresql.md
namespace: db
manifests:
  - apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: cluster1, namespace: db}
    spec:
      chart: {spec: {chart: pg-db, sourceRef: {kind: HelmRepository, name: charts}}}
      values: {fullnameOverride: cluster1}
selectors:
  - {postgres-operator.crunchydata.com/data: postgres}
  - {postgres-operator.crunchydata.com/data: postgres, postgres-operator.crunchydata.com/role: primary}
  - {postgres-operator.crunchydata.com/data: postgres, postgres-operator.crunchydata.com/role: replica}
---
name: zalando
world: tests/data/operators/zalando/healthy.yaml
namespace: scenario-zalando
selectors:
  - {application: spilo}
  - {application: spilo, spilo-role: master}
  - {application: spilo, spilo-role: replica}
---
name: percona-mysql
world: tests/spec/databases/percona-mysql.md
namespace: db
selectors:
  - {app.kubernetes.io/name: mysql}
  - {app.kubernetes.io/name: mysql, mysql.percona.com/primary: "true"}
---
name: chart ps-db
world: tests/spec/databases/percona-mysql.md
namespace: db
manifests:
  - apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: shop, namespace: db}
    spec:
      chart: {spec: {chart: ps-db, sourceRef: {kind: HelmRepository, name: charts}}}
      values: {fullnameOverride: shop}
selectors:
  - {app.kubernetes.io/name: mysql}
  - {app.kubernetes.io/name: mysql, mysql.percona.com/primary: "true"}
---
name: innodbcluster
world: tests/spec/databases/innodbcluster.md
namespace: db
selectors:
  - {component: mysqld}
  - {component: mysqld, mysql.oracle.com/cluster-role: PRIMARY}
  - {component: mysqld, mysql.oracle.com/cluster-role: SECONDARY}
---
name: chart mysql-innodbcluster
world: tests/spec/databases/innodbcluster.md
namespace: db
manifests:
  - apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: shop, namespace: db}
    spec:
      chart: {spec: {chart: mysql-innodbcluster, sourceRef: {kind: HelmRepository, name: charts}}}
      values: {}
selectors:
  - {component: mysqld}
  - {component: mysqld, mysql.oracle.com/cluster-role: PRIMARY}
  - {component: mysqld, mysql.oracle.com/cluster-role: SECONDARY}
---
name: chart mysql
world: examples/world/mysql.yaml
namespace: default
manifests:
  - apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: mysql, namespace: default}
    spec:
      chart: {spec: {chart: mysql, sourceRef: {kind: HelmRepository, name: charts}}}
      values: {architecture: replication, secondary: {replicaCount: 2}}
selectors:
  - {app.kubernetes.io/name: mysql}
  - {app.kubernetes.io/name: mysql, app.kubernetes.io/component: primary}
  - {app.kubernetes.io/name: mysql, app.kubernetes.io/component: secondary}
---
name: chart redis
world: manifests/examples/pake/stack.yaml
namespace: database
manifests:
  - apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: pake, namespace: database}
    spec:
      chart: {spec: {chart: redis, sourceRef: {kind: HelmRepository, name: charts}}}
      values: {replica: {replicaCount: 2}}
selectors:
  - {app.kubernetes.io/name: redis}
  - {app.kubernetes.io/name: redis, app.kubernetes.io/component: master}
  - {app.kubernetes.io/name: redis, app.kubernetes.io/component: replica}
---
name: strimzi with one pool
world: tests/data/assessment/pod-set-holds-no-data/world.yaml
namespace: shop
manifests:
  - apiVersion: kafka.strimzi.io/v1beta2
    kind: Kafka
    metadata: {name: events, namespace: shop}
    spec: {kafka: {config: {default.replication.factor: 3, min.insync.replicas: 2}}}
  - apiVersion: kafka.strimzi.io/v1beta2
    kind: KafkaNodePool
    metadata: {name: mixed, namespace: shop, labels: {strimzi.io/cluster: events}}
    spec: {replicas: 3, roles: [controller, broker]}
selectors:
  - {strimzi.io/cluster: events}
  - {strimzi.io/cluster: events, strimzi.io/pool-name: mixed}
---
name: strimzi
pods: strimzi
namespace: db
manifests:
  - apiVersion: kafka.strimzi.io/v1beta2
    kind: Kafka
    metadata: {name: bus, namespace: db}
    spec: {kafka: {config: {default.replication.factor: 3, min.insync.replicas: 2}}}
  - apiVersion: kafka.strimzi.io/v1beta2
    kind: KafkaNodePool
    metadata: {name: ctl, namespace: db, labels: {strimzi.io/cluster: bus}}
    spec: {replicas: 3, roles: [controller]}
  - apiVersion: kafka.strimzi.io/v1beta2
    kind: KafkaNodePool
    metadata: {name: brk, namespace: db, labels: {strimzi.io/cluster: bus}}
    spec: {replicas: 5, roles: [broker]}
selectors:
  - {strimzi.io/cluster: bus, app.kubernetes.io/name: kafka}
  - {strimzi.io/controller-role: "true"}
  - {strimzi.io/broker-role: "true"}
---
name: strimzi-zookeeper
pods: strimzi-zookeeper
namespace: db
manifests:
  - apiVersion: kafka.strimzi.io/v1beta2
    kind: Kafka
    metadata: {name: bus, namespace: db}
    spec: {kafka: {replicas: 3}, zookeeper: {replicas: 3}}
selectors:
  - {strimzi.io/cluster: bus, app.kubernetes.io/name: zookeeper}
---
name: eck
world: tests/data/advice/fix-names-a-field-that-the-operator-lacks/world.yaml
namespace: search
manifests:
  - apiVersion: elasticsearch.k8s.elastic.co/v1
    kind: Elasticsearch
    metadata: {name: logs, namespace: search}
    spec:
      nodeSets:
        - {name: master, count: 3, config: {node.roles: [master]}}
        - {name: hot, count: 2, config: {node.roles: [data_hot]}}
        - {name: warm, count: 1, config: {node.roles: [data_warm]}}
selectors:
  - {elasticsearch.k8s.elastic.co/cluster-name: logs}
  - {elasticsearch.k8s.elastic.co/cluster-name: logs, elasticsearch.k8s.elastic.co/statefulset-name: logs-es-master}
  - {elasticsearch.k8s.elastic.co/cluster-name: logs, elasticsearch.k8s.elastic.co/statefulset-name: logs-es-hot}
  - {elasticsearch.k8s.elastic.co/cluster-name: logs, elasticsearch.k8s.elastic.co/statefulset-name: logs-es-warm}
  - {elasticsearch.k8s.elastic.co/node-master: "true"}
---
name: chart eck-elasticsearch
world: tests/data/advice/fix-names-a-field-that-the-operator-lacks/world.yaml
namespace: search
manifests:
  - apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: logs, namespace: search}
    spec:
      chart: {spec: {chart: eck-elasticsearch, sourceRef: {kind: HelmRepository, name: charts}}}
      values: {fullnameOverride: logs, nodeSets: [
        {name: master, count: 3, config: {node.roles: [master]}},
        {name: hot, count: 2, config: {node.roles: [data_hot]}},
        {name: warm, count: 1, config: {node.roles: [data_warm]}}]}
selectors:
  - {elasticsearch.k8s.elastic.co/cluster-name: logs}
  - {elasticsearch.k8s.elastic.co/cluster-name: logs, elasticsearch.k8s.elastic.co/statefulset-name: logs-es-master}
  - {elasticsearch.k8s.elastic.co/cluster-name: logs, elasticsearch.k8s.elastic.co/statefulset-name: logs-es-hot}
  - {elasticsearch.k8s.elastic.co/cluster-name: logs, elasticsearch.k8s.elastic.co/statefulset-name: logs-es-warm}
  - {elasticsearch.k8s.elastic.co/node-master: "true"}
---
name: opensearch
pods: opensearch
namespace: db
manifests:
  - apiVersion: opensearch.org/v1
    kind: OpenSearchCluster
    metadata: {name: logs, namespace: db}
    spec:
      nodePools:
        - {component: manager, replicas: 3, roles: [cluster_manager]}
        - {component: data, replicas: 1, roles: [data]}
        - {component: ingest, replicas: 1, roles: [ingest]}
selectors:
  - {opensearch.org/opensearch-cluster: logs}
  - {opensearch.org/opensearch-cluster: logs, opensearch.org/opensearch-nodepool: manager}
  - {opensearch.org/opensearch-cluster: logs, opensearch.org/opensearch-nodepool: data}
  - {opensearch.org/opensearch-cluster: logs, opensearch.org/opensearch-nodepool: ingest}
---
name: opensearch-opster
pods: opensearch-opster
namespace: db
manifests:
  - apiVersion: opensearch.opster.io/v1
    kind: OpenSearchCluster
    metadata: {name: logs, namespace: db}
    spec: {general: {version: 1.3.0}, nodePools: [{component: nodes, replicas: 3, roles: [master, data]}]}
selectors:
  - {opster.io/opensearch-cluster: logs}
  - {opster.io/opensearch-cluster: logs, opensearch.role: master}
---
name: rabbitmq-operator
pods: rabbitmq-operator
namespace: db
manifests:
  - apiVersion: rabbitmq.com/v1beta1
    kind: RabbitmqCluster
    metadata: {name: mq, namespace: db}
    spec: {replicas: 5}
selectors:
  - {app.kubernetes.io/name: mq, app.kubernetes.io/component: rabbitmq}
---
name: spotahome-redis
pods: spotahome-redis
namespace: db
manifests:
  - apiVersion: databases.spotahome.com/v1
    kind: RedisFailover
    metadata: {name: cache, namespace: db}
    spec: {redis: {replicas: 3}, sentinel: {replicas: 3}}
selectors:
  - {app.kubernetes.io/component: redis}
  - {app.kubernetes.io/component: redis, redisfailovers-role: master}
  - {app.kubernetes.io/component: redis, redisfailovers-role: slave}
---
name: spotahome-sentinel
pods: spotahome-sentinel
namespace: db
manifests:
  - apiVersion: databases.spotahome.com/v1
    kind: RedisFailover
    metadata: {name: cache, namespace: db}
    spec: {redis: {replicas: 3}, sentinel: {replicas: 3}}
selectors:
  - {app.kubernetes.io/component: sentinel}
---
name: opstree-redis
pods: opstree-redis
namespace: db
manifests:
  - apiVersion: redis.redis.opstreelabs.in/v1beta2
    kind: RedisReplication
    metadata: {name: cache, namespace: db}
    spec: {clusterSize: 3}
selectors:
  - {app: cache}
  - {app: cache, redis-role: master}
  - {app: cache, redis-role: slave}
---
name: opstree-sentinel
pods: opstree-sentinel
namespace: db
manifests:
  - apiVersion: redis.redis.opstreelabs.in/v1beta2
    kind: RedisReplication
    metadata: {name: cache, namespace: db}
    spec: {clusterSize: 3, sentinel: {size: 3}}
selectors:
  - {app: cache-s}
---
name: opstree-sentinel as a resource
pods: opstree-sentinel
namespace: db
manifests:
  - apiVersion: redis.redis.opstreelabs.in/v1beta2
    kind: RedisReplication
    metadata: {name: cache, namespace: db}
    spec: {clusterSize: 3}
  - apiVersion: redis.redis.opstreelabs.in/v1beta2
    kind: RedisSentinel
    metadata: {name: cache, namespace: db}
    spec: {clusterSize: 3, redisSentinelConfig: {redisReplicationName: cache}}
selectors:
  - {role: sentinel}
---
name: opstree-redis-cluster
pods: opstree-redis-cluster
namespace: db
manifests:
  - apiVersion: redis.redis.opstreelabs.in/v1beta2
    kind: RedisCluster
    metadata: {name: c, namespace: db}
    spec: {clusterSize: 3}
selectors:
  - {cluster: c}
  - {cluster: c, redis-role: master}
  - {cluster: c, redis-role: slave}
---
name: redis-ha
pods: redis-ha
namespace: db
manifests:
  - apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: plain, namespace: db}
    spec:
      chart: {spec: {chart: redis-ha, sourceRef: {kind: HelmRepository, name: charts}}}
      values: {}
selectors:
  - {app: redis-ha, release: plain}
---
name: dragonfly
pods: dragonfly
namespace: db
manifests:
  - apiVersion: dragonflydb.io/v1alpha1
    kind: Dragonfly
    metadata: {name: cache, namespace: db}
    spec: {replicas: 3}
selectors:
  - {app: cache}
  - {app: cache, role: master}
  - {app: cache, role: replica}
---
name: tidb-pd
pods: tidb-pd
namespace: db
manifests:
  - apiVersion: pingcap.com/v1alpha1
    kind: TidbCluster
    metadata: {name: t, namespace: db}
    spec: {pd: {replicas: 3}, tikv: {replicas: 5}}
selectors:
  - {app.kubernetes.io/instance: t, app.kubernetes.io/component: pd}
---
name: tidb-v2-pd
pods: tidb-v2-pd
namespace: db
manifests:
  - apiVersion: core.pingcap.com/v1alpha1
    kind: Cluster
    metadata: {name: t, namespace: db}
    spec: {}
  - apiVersion: core.pingcap.com/v1alpha1
    kind: PDGroup
    metadata: {name: pd, namespace: db}
    spec: {cluster: {name: t}, replicas: 3}
selectors:
  - {pingcap.com/cluster: t, pingcap.com/component: pd}
---
name: tidb-tikv
pods: tidb-tikv
namespace: db
manifests:
  - apiVersion: pingcap.com/v1alpha1
    kind: TidbCluster
    metadata: {name: t, namespace: db}
    spec: {pd: {replicas: 3}, tikv: {replicas: 5}}
selectors:
  - {app.kubernetes.io/instance: t, app.kubernetes.io/component: tikv}
---
name: tidb-v2-tikv
pods: tidb-v2-tikv
namespace: db
manifests:
  - apiVersion: core.pingcap.com/v1alpha1
    kind: Cluster
    metadata: {name: t, namespace: db}
    spec: {}
  - apiVersion: core.pingcap.com/v1alpha1
    kind: TiKVGroup
    metadata: {name: kv, namespace: db}
    spec: {cluster: {name: t}, replicas: 4}
selectors:
  - {pingcap.com/cluster: t, pingcap.com/component: tikv}
---
name: cockroachdb
pods: cockroachdb
namespace: db
manifests:
  - apiVersion: crdb.cockroachlabs.com/v1alpha1
    kind: CrdbCluster
    metadata: {name: crdb, namespace: db}
    spec: {nodes: 5}
selectors:
  - {app.kubernetes.io/name: cockroachdb, app.kubernetes.io/instance: crdb}
---
name: cockroachdb chart
pods: cockroachdb
namespace: db
manifests:
  - apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: crdb, namespace: db}
    spec:
      chart: {spec: {chart: cockroachdb, sourceRef: {kind: HelmRepository, name: charts}}}
      values: {statefulset: {replicas: 5}}
selectors:
  - {app.kubernetes.io/name: cockroachdb, app.kubernetes.io/instance: crdb}
---
name: vitess
pods: vitess
namespace: db
manifests:
  - apiVersion: planetscale.com/v2
    kind: VitessCluster
    metadata: {name: vt, namespace: db}
    spec:
      keyspaces:
        - name: shop
          partitionings:
            - equal: {parts: 2, shardTemplate: {tabletPools: [{cell: zone1, type: replica, replicas: 3}, {cell: zone1, type: rdonly, replicas: 1}]}}
selectors:
  - {planetscale.com/component: vttablet, planetscale.com/shard: x-80}
  - {planetscale.com/component: vttablet, planetscale.com/shard: x-80, planetscale.com/tablet-type: replica}
  - {planetscale.com/component: vttablet, planetscale.com/shard: x-80, planetscale.com/tablet-type: rdonly}
---
name: vitess-etcd
pods: vitess-etcd
namespace: db
manifests:
  - apiVersion: planetscale.com/v2
    kind: VitessCluster
    metadata: {name: vt, namespace: db}
    spec: {}
selectors:
  - {planetscale.com/cluster: vt, planetscale.com/component: etcd}
---
name: kubeblocks
pods: kubeblocks
namespace: db
manifests:
  - apiVersion: apps.kubeblocks.io/v1
    kind: Cluster
    metadata: {name: shop, namespace: db}
    spec:
      componentSpecs:
        - {name: mongodb, replicas: 3}
        - {name: postgresql, replicas: 2}
        - {name: kafka-broker, replicas: 5, volumeClaimTemplates: [{name: data}]}
selectors:
  - {apps.kubeblocks.io/component-name: mongodb}
  - {apps.kubeblocks.io/component-name: mongodb, kubeblocks.io/role: primary}
  - {apps.kubeblocks.io/component-name: mongodb, kubeblocks.io/role: secondary}
  - {apps.kubeblocks.io/component-name: postgresql}
  - {apps.kubeblocks.io/component-name: postgresql, kubeblocks.io/role: primary}
  - {apps.kubeblocks.io/component-name: postgresql, kubeblocks.io/role: secondary}
  - {apps.kubeblocks.io/component-name: kafka-broker}
---
name: moco
pods: moco
namespace: db
manifests:
  - apiVersion: moco.cybozu.com/v1beta2
    kind: MySQLCluster
    metadata: {name: shop, namespace: db}
    spec: {replicas: 3}
selectors:
  - {app.kubernetes.io/name: mysql}
  - {app.kubernetes.io/name: mysql, moco.cybozu.com/role: primary}
  - {app.kubernetes.io/name: mysql, moco.cybozu.com/role: replica}
---
name: stackgres
pods: stackgres
namespace: db
manifests:
  - apiVersion: stackgres.io/v1
    kind: SGCluster
    metadata: {name: pg, namespace: db}
    spec: {instances: 3}
selectors:
  - {stackgres.io/cluster-name: pg}
  - {stackgres.io/cluster-name: pg, role: primary}
  - {stackgres.io/cluster-name: pg, role: replica}
---
name: mongodb-community
pods: mongodb-community
namespace: db
manifests:
  - apiVersion: mongodbcommunity.mongodb.com/v1
    kind: MongoDBCommunity
    metadata: {name: m, namespace: db}
    spec: {members: 2, arbiters: 1}
selectors:
  - {app: m-svc}
---
name: altinity-clickhouse
pods: altinity-clickhouse
namespace: db
manifests:
  - apiVersion: clickhouse.altinity.com/v1
    kind: ClickHouseInstallation
    metadata: {name: ch, namespace: db}
    spec: {configuration: {clusters: [{name: main, layout: {shards: [{replicasCount: 2}, {replicasCount: 1}]}}]}}
selectors:
  - {clickhouse.altinity.com/chi: ch}
  - {clickhouse.altinity.com/chi: ch, clickhouse.altinity.com/shard: "0"}
  - {clickhouse.altinity.com/chi: ch, clickhouse.altinity.com/shard: "1"}
---
name: altinity-keeper
pods: altinity-keeper
namespace: db
manifests:
  - apiVersion: clickhouse-keeper.altinity.com/v1
    kind: ClickHouseKeeperInstallation
    metadata: {name: k, namespace: db}
    spec: {configuration: {clusters: [{name: main, layout: {replicasCount: 3}}]}}
selectors:
  - {clickhouse-keeper.altinity.com/chk: k}
---
name: k8ssandra datacenter
pods: k8ssandra
namespace: db
manifests:
  - apiVersion: cassandra.datastax.com/v1beta1
    kind: CassandraDatacenter
    metadata: {name: dc1, namespace: db}
    spec: {clusterName: c, size: 5, racks: [{name: r1}, {name: r2}, {name: r3}]}
selectors:
  - {cassandra.datastax.com/cluster: c}
  - {cassandra.datastax.com/cluster: c, cassandra.datastax.com/rack: r1}
  - {cassandra.datastax.com/cluster: c, cassandra.datastax.com/rack: r3}
---
name: k8ssandra
pods: k8ssandra
namespace: db
manifests:
  - apiVersion: k8ssandra.io/v1alpha1
    kind: K8ssandraCluster
    metadata: {name: c, namespace: db}
    spec: {cassandra: {datacenters: [{metadata: {name: dc1}, size: 5, racks: [{name: r1}, {name: r2}, {name: r3}]}]}}
selectors:
  - {cassandra.datastax.com/cluster: c}
  - {cassandra.datastax.com/cluster: c, cassandra.datastax.com/rack: r1}
  - {cassandra.datastax.com/cluster: c, cassandra.datastax.com/rack: r3}
---
name: scylla-operator
pods: scylla-operator
namespace: db
manifests:
  - apiVersion: scylla.scylladb.com/v1
    kind: ScyllaCluster
    metadata: {name: s, namespace: db}
    spec: {datacenter: {name: dc1, racks: [{name: a, members: 2}, {name: b, members: 1}]}}
selectors:
  - {scylla/cluster: s}
  - {scylla/cluster: s, scylla/rack: a}
  - {scylla/cluster: s, scylla/rack: b}
---
name: vault
pods: vault
namespace: db
manifests:
  - apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: vault, namespace: db}
    spec:
      chart: {spec: {chart: vault, sourceRef: {kind: HelmRepository, name: charts}}}
      values: {server: {ha: {enabled: true, raft: {enabled: true}}}}
selectors:
  - {app.kubernetes.io/instance: vault, component: server}
  - {app.kubernetes.io/instance: vault, component: server, vault-active: "true"}
  - {app.kubernetes.io/instance: vault, component: server, vault-active: "false"}
---
name: vault without service registration
pods: vault
namespace: db
manifests:
  - apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: other, namespace: db}
    spec:
      chart: {spec: {chart: vault, sourceRef: {kind: HelmRepository, name: charts}}}
      values: {server: {ha: {enabled: true, raft: {enabled: true, config: 'storage "raft" {}'}}}}
selectors:
  - {app.kubernetes.io/instance: other}
---
name: nats
pods: nats
namespace: db
manifests:
  - apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: nats, namespace: db}
    spec:
      chart: {spec: {chart: nats, sourceRef: {kind: HelmRepository, name: charts}}}
      values: {config: {cluster: {enabled: true}, jetstream: {enabled: true}}}
selectors:
  - {app.kubernetes.io/component: nats}
---
name: rook-mon
world: tests/data/assessment/backup-demanded-of-ceph-monitors/world.yaml
namespace: rook-ceph
manifests:
  - apiVersion: ceph.rook.io/v1
    kind: CephCluster
    metadata: {name: rook-ceph, namespace: rook-ceph}
    spec: {mon: {count: 3}}
selectors:
  - {app: rook-ceph-mon}
  - {app: rook-ceph-mon, mon: a}
---
name: chart rook-ceph-cluster
world: tests/data/assessment/backup-demanded-of-ceph-monitors/world.yaml
namespace: rook-ceph
manifests:
  - apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: rook-ceph, namespace: rook-ceph}
    spec:
      chart: {spec: {chart: rook-ceph-cluster, sourceRef: {kind: HelmRepository, name: charts}}}
      values: {}
selectors:
  - {app: rook-ceph-mon}
  - {app: rook-ceph-mon, mon: a}
---
name: minio
pods: minio
namespace: db
manifests:
  - apiVersion: minio.min.io/v2
    kind: Tenant
    metadata: {name: store, namespace: db}
    spec: {pools: [{name: large, servers: 4, volumesPerServer: 4}, {name: small, servers: 2, volumesPerServer: 2}]}
selectors:
  - {v1.min.io/tenant: store}
  - {v1.min.io/tenant: store, v1.min.io/pool: large}
  - {v1.min.io/tenant: store, v1.min.io/pool: small}
---
name: minio chart tenant
pods: minio
namespace: db
manifests:
  - apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: store, namespace: db}
    spec:
      chart: {spec: {chart: tenant, sourceRef: {kind: HelmRepository, name: charts}}}
      values: {tenant: {name: store, pools: [{name: large, servers: 4, volumesPerServer: 4}, {name: small, servers: 2, volumesPerServer: 2}]}}
selectors:
  - {v1.min.io/tenant: store}
  - {v1.min.io/tenant: store, v1.min.io/pool: large}
  - {v1.min.io/tenant: store, v1.min.io/pool: small}
---
name: pravega-zookeeper
pods: pravega-zookeeper
namespace: db
manifests:
  - apiVersion: zookeeper.pravega.io/v1beta1
    kind: ZookeeperCluster
    metadata: {name: zk, namespace: db}
    spec: {replicas: 3}
selectors:
  - {app: zk}
---
name: etcd-operator
pods: etcd-operator
namespace: db
manifests:
  - apiVersion: operator.etcd.io/v1alpha1
    kind: EtcdCluster
    metadata: {name: kv, namespace: db}
    spec: {size: 3}
selectors:
  - {app: kv}
---
name: aenix-etcd
pods: aenix-etcd
namespace: db
manifests:
  - apiVersion: etcd.aenix.io/v1alpha1
    kind: EtcdCluster
    metadata: {name: kv, namespace: db}
    spec: {replicas: 3}
selectors:
  - {app.kubernetes.io/instance: kv}
---
name: aenix-etcd under cozystack
pods: aenix-etcd
namespace: db
manifests:
  - apiVersion: etcd-operator.cozystack.io/v1alpha2
    kind: EtcdCluster
    metadata: {name: kv, namespace: db}
    spec: {replicas: 3}
selectors:
  - {app.kubernetes.io/instance: kv}
---
name: kubedb-postgresql
pods: kubedb-postgresql
namespace: db
manifests:
  - apiVersion: kubedb.com/v1
    kind: Postgres
    metadata: {name: pg, namespace: db}
    spec: {replicas: 2}
selectors:
  - {app.kubernetes.io/instance: pg}
  - {app.kubernetes.io/instance: pg, kubedb.com/role: primary}
  - {app.kubernetes.io/instance: pg, kubedb.com/role: standby}
  - {app.kubernetes.io/instance: pg, kubedb.com/role: arbiter}
---
name: kubedb-sql-server
pods: kubedb-sql-server
namespace: db
manifests:
  - apiVersion: kubedb.com/v1alpha2
    kind: MSSQLServer
    metadata: {name: db, namespace: db}
    spec: {replicas: 3}
selectors:
  - {app.kubernetes.io/instance: db}
  - {app.kubernetes.io/instance: db, kubedb.com/role: primary}
  - {app.kubernetes.io/instance: db, kubedb.com/role: secondary}
---
name: kubedb-mysql
pods: kubedb-mysql
namespace: db
manifests:
  - apiVersion: kubedb.com/v1
    kind: MySQL
    metadata: {name: db, namespace: db}
    spec: {replicas: 3, topology: {mode: GroupReplication}}
selectors:
  - {app.kubernetes.io/instance: db}
  - {app.kubernetes.io/instance: db, kubedb.com/role: primary}
  - {app.kubernetes.io/instance: db, kubedb.com/role: standby}
---
name: kubedb-mariadb
pods: kubedb-mariadb
namespace: db
manifests:
  - apiVersion: kubedb.com/v1
    kind: MariaDB
    metadata: {name: galera, namespace: db}
    spec: {replicas: 3}
  - apiVersion: kubedb.com/v1
    kind: MariaDB
    metadata: {name: db, namespace: db}
    spec: {replicas: 3, topology: {mode: MariaDBReplication}}
selectors:
  - {app.kubernetes.io/instance: galera}
  - {app.kubernetes.io/instance: db}
  - {app.kubernetes.io/instance: db, kubedb.com/role: Master}
  - {app.kubernetes.io/instance: db, kubedb.com/role: Slave}
---
name: kubedb-mongodb
pods: kubedb-mongodb
namespace: db
manifests:
  - apiVersion: kubedb.com/v1
    kind: MongoDB
    metadata: {name: m, namespace: db}
    spec: {shardTopology: {shard: {shards: 1, replicas: 3}, configServer: {replicas: 3}}}
selectors:
  - {mongodb.kubedb.com/node.shard: m-shard0}
  - {mongodb.kubedb.com/node.shard: m-shard0, kubedb.com/role: primary}
  - {mongodb.kubedb.com/node.shard: m-shard0, kubedb.com/role: standby}
---
name: kubedb-redis
pods: kubedb-redis
namespace: db
manifests:
  - apiVersion: kubedb.com/v1
    kind: Redis
    metadata: {name: r, namespace: db}
    spec: {mode: Cluster, cluster: {shards: 2, replicas: 2}}
selectors:
  - {app.kubernetes.io/instance: r}
  - {app.kubernetes.io/instance: r, kubedb.com/role: master}
  - {app.kubernetes.io/instance: r, kubedb.com/role: slave}
  - {redis.kubedb.com/shard: "0"}
---
name: consul
pods: consul
namespace: db
manifests:
  - apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: mesh, namespace: db}
    spec:
      chart: {spec: {chart: consul, sourceRef: {kind: HelmRepository, name: charts}}}
      values: {server: {replicas: 5}}
selectors:
  - {app: consul, component: server}
---
name: redpanda
pods: redpanda
namespace: db
manifests:
  - apiVersion: cluster.redpanda.com/v1alpha2
    kind: Redpanda
    metadata: {name: bus, namespace: db}
    spec: {clusterSpec: {statefulset: {replicas: 5}}}
selectors:
  - {app.kubernetes.io/name: redpanda, app.kubernetes.io/instance: bus}
---
name: redpanda chart
pods: redpanda
namespace: db
manifests:
  - apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: bus, namespace: db}
    spec:
      chart: {spec: {chart: redpanda, sourceRef: {kind: HelmRepository, name: charts}}}
      values: {statefulset: {replicas: 5}}
selectors:
  - {app.kubernetes.io/name: redpanda, app.kubernetes.io/instance: bus}
---
name: yugabytedb
pods: yugabytedb
namespace: db
manifests:
  - apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: old, namespace: db}
    spec:
      chart: {spec: {chart: yugabyte, sourceRef: {kind: HelmRepository, name: charts}}}
      values: {replicas: {tserver: 5}}
  - apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: new, namespace: db}
    spec:
      chart: {spec: {chart: yugabyte, sourceRef: {kind: HelmRepository, name: charts}}}
      values: {oldNamingStyle: false, replicas: {master: 1}}
selectors:
  - {release: old}
  - {release: old, app: yb-master}
  - {release: old, app: yb-tserver}
  - {release: new}
  - {release: new, app.kubernetes.io/name: yb-master}
  - {release: new, app.kubernetes.io/name: yb-tserver}
---
name: foundationdb
pods: foundationdb
namespace: db
manifests:
  - apiVersion: apps.foundationdb.org/v1beta2
    kind: FoundationDBCluster
    metadata: {name: f, namespace: db}
    spec: {processCounts: {storage: 3, log: 3, stateless: 1}}
selectors:
  - {foundationdb.org/fdb-cluster-name: f}
  - {foundationdb.org/fdb-cluster-name: f, foundationdb.org/fdb-process-class: storage}
  - {foundationdb.org/fdb-cluster-name: f, foundationdb.org/fdb-process-class: log}
  - {foundationdb.org/fdb-cluster-name: f, foundationdb.org/fdb-process-class: stateless}
