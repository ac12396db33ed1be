# Strimzi Kafka. Source: strimzi/strimzi-kafka-operator 1.2.0, Labels.java, KafkaCluster.java and KafkaPool.java.
# The quorum rules are common knowledge of Kafka.
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: strimzi}
spec:
  engine: kafka
  members:
    matchExpressions:
      - {key: strimzi.io/cluster, operator: Exists}
      - {key: strimzi.io/kind, operator: NotIn, values: [KafkaBridge, KafkaConnect, KafkaMirrorMaker, KafkaMirrorMaker2]}
      - {key: app.kubernetes.io/name, operator: NotIn, values: [cruise-control, entity-operator, kafka-exporter, zookeeper]}
  requireOneOf:
    - owner: StrimziPodSet
    - {owner: StatefulSet, matchLabels: {strimzi.io/kind: Kafka}}
  groupBy: [strimzi.io/cluster]
  resource: {group: core.strimzi.io, kind: StrimziPodSet, plural: strimzipodsets}
  related:
    - {group: kafka.strimzi.io, kind: Kafka, plural: kafkas}
    - {group: core.strimzi.io, kind: StrimziPodSet, plural: strimzipodsets}
    - {group: kafka.strimzi.io, kind: KafkaTopic, plural: kafkatopics}
  # A node pool counts even if it has lost all of its pods.
  size: >-
    optional.ofNonZeroValue(dyn(related.filter(pool, pool.kind == 'StrimziPodSet'
      && (pool.metadata.?labels[?'strimzi.io/name'].orValue('') == database + '-kafka' || members.exists(m, m.workload == pool.metadata.name)))
      .map(pool, size(pool.?spec.?pods.orValue([]))).sum())).orValue(null)
  quorum:
    - name: controllers
      voters: {matchLabels: {strimzi.io/controller-role: "true"}}
      majority: true
    - name: brokers
      voters:
        matchExpressions: [{key: strimzi.io/broker-role, operator: NotIn, values: ["false"]}]
      # Each pair is the replicas of some topics, and how many of them must be in sync. The least difference may be lost.
      expression: >-
        related.filter(kafka, kafka.kind == 'Kafka' && kafka.metadata.name == database).map(kafka, kafka.?spec.?kafka.?config.orValue({}))
        .map(config, [
            [config[?'default.replication.factor'].orValue(
                int(config[?'min.insync.replicas'].orValue(1)) > 1
                || related.exists(topic, topic.kind == 'KafkaTopic' && topic.metadata.?labels[?'strimzi.io/cluster'].orValue('') == database) ? 3 : 1),
              config[?'min.insync.replicas'].orValue(1)],
            [config[?'offsets.topic.replication.factor'].orValue(3), config[?'min.insync.replicas'].orValue(1)],
            [config[?'transaction.state.log.replication.factor'].orValue(3),
              config[?'transaction.state.log.min.isr'].orValue(voters < 3 ? 1 : 2)]]
          + related.filter(topic, topic.kind == 'KafkaTopic' && topic.metadata.?labels[?'strimzi.io/cluster'].orValue('') == database)
            .map(topic, [topic.?spec.?replicas.orValue(config[?'default.replication.factor'].orValue(1)),
              topic.?spec.?config[?'min.insync.replicas'].orValue(config[?'min.insync.replicas'].orValue(1))]))
        .map(pairs, voters - pairs.map(pair, [[int(pair[0]), voters].min() - int(pair[1]), 0].max()).min())
        [?0].orValue(voters < 3 ? voters : voters - 1)
  peerPorts: [9090, 9091]
  assumptions:
    - text: no topic without a KafkaTopic has fewer replicas or a higher min.insync.replicas than the defaults in its Kafka resource
      when: related.exists(kafka, kafka.kind == 'Kafka' && kafka.metadata.name == database)
    - text: every topic has three replicas, of which two must be in sync, because its Kafka resource was not found
      when: "!related.exists(kafka, kafka.kind == 'Kafka' && kafka.metadata.name == database)"
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: strimzi-zookeeper}
spec:
  engine: zookeeper
  members:
    matchLabels: {strimzi.io/kind: Kafka, app.kubernetes.io/name: zookeeper}
  resource: {group: core.strimzi.io, kind: StrimziPodSet, plural: strimzipodsets, ownsMembers: true}
  size: "resource != null && resource.?spec.?pods.hasValue() ? dyn(size(resource.spec.pods)) : null"
  quorum: [{majority: true}]
