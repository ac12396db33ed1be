# A small resource of each kind whose profile says what an update may change.
apiVersion: clickhouse.altinity.com/v1
kind: ClickHouseInstallation
metadata: {name: events, namespace: shop}
spec:
  configuration:
    clusters: [{name: main, layout: {shardsCount: 1, replicasCount: 2}}]
  defaults:
    templates: {dataVolumeClaimTemplate: data}
  templates:
    volumeClaimTemplates: [{name: data, spec: {resources: {requests: {storage: 10Gi}}}}]
---
apiVersion: elasticsearch.k8s.elastic.co/v1
kind: Elasticsearch
metadata: {name: search, namespace: shop}
spec:
  version: 8.15.0
  nodeSets: [{name: main, count: 3}]
---
apiVersion: mongodbcommunity.mongodb.com/v1
kind: MongoDBCommunity
metadata: {name: carts, namespace: shop}
spec: {type: ReplicaSet, version: 7.0.14, members: 3}
---
apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata: {name: queue, namespace: shop}
spec: {image: "rabbitmq:4.1.0", replicas: 3, persistence: {storage: 10Gi}}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: log, namespace: shop}
spec:
  kafka: {version: 3.9.0, replicas: 3, storage: {type: persistent-claim, size: 10Gi}}
  zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 10Gi}}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: brokers, namespace: shop, labels: {strimzi.io/cluster: log}}
spec: {replicas: 3, roles: [broker], storage: {type: persistent-claim, size: 10Gi}}
