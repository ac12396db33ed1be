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
  resource: {group: kafka.strimzi.io, kind: Kafka, plural: kafkas, namesDatabase: true}
  related:
    - {group: kafka.strimzi.io, kind: Kafka, plural: kafkas}
    - {group: core.strimzi.io, kind: StrimziPodSet, plural: strimzipodsets}
    - {group: kafka.strimzi.io, kind: KafkaTopic, plural: kafkatopics}
  # A node pool counts even if it has lost all of its pods.
  size: >-
    optional.ofNonZeroValue(dyn(related.filter(pool, pool.kind == 'StrimziPodSet'
      && (pool.metadata.?labels[?'strimzi.io/name'].orValue('') == database + '-kafka' || members.exists(m, m.workload == pool.metadata.name)))
      .map(pool, size(pool.?spec.?pods.orValue([]))).sum())).orValue(null)
  variables:
    - name: kafkas
      expression: related.filter(kafka, kafka.kind == 'Kafka' && kafka.metadata.name == database)
    - name: topics
      expression: related.filter(topic, topic.kind == 'KafkaTopic' && topic.metadata.?labels[?'strimzi.io/cluster'].orValue('') == database)
    - name: config
      expression: variables.kafkas[0].?spec.?kafka.?config.orValue({})
    - name: minInSync
      expression: dyn(int(variables.config[?'min.insync.replicas'].orValue(1)))
    # Each pair is the replicas of some topics, and how many of them must be in sync.
    - name: defaultPairs
      expression: >-
        [[variables.config[?'default.replication.factor'].orValue(variables.minInSync > 1 || size(variables.topics) > 0 ? 3 : 1), variables.minInSync],
         [variables.config[?'offsets.topic.replication.factor'].orValue(3), variables.minInSync],
         [variables.config[?'transaction.state.log.replication.factor'].orValue(3),
          variables.config[?'transaction.state.log.min.isr'].orValue(voters < 3 ? 1 : 2)]]
    - name: topicPairs
      expression: >-
        variables.topics.map(topic, [topic.?spec.?replicas.orValue(variables.config[?'default.replication.factor'].orValue(1)),
          topic.?spec.?config[?'min.insync.replicas'].orValue(variables.minInSync)])
    - name: spareBrokers
      expression: (variables.defaultPairs + variables.topicPairs).map(pair, [[int(pair[0]), voters].min() - int(pair[1]), 0].max()).min()
  quorum:
    - name: controllers
      voters: {matchLabels: {strimzi.io/controller-role: "true"}}
      majority: true
    - name: brokers
      voters:
        matchExpressions: [{key: strimzi.io/broker-role, operator: NotIn, values: ["false"]}]
      expression: "size(variables.kafkas) > 0 ? voters - variables.spareBrokers : voters < 3 ? voters : voters - 1"
  peerPorts: [9090, 9091]
  updates:
    - kind: Kafka.kafka.strimzi.io
      version: [spec.kafka.version|image]
      members: [spec.kafka, spec.kafka.template.pod]
      claims: [spec.kafka|zookeeper.storage, spec.kafka.storage.volumes.*]
      sizes: [spec.kafka|zookeeper.replicas]
      harmless: [spec.kafkaExporter|maintenanceTimeWindows, spec.kafka|zookeeper.logging|metricsConfig|jmxOptions]
      settings:
        - spec.entityOperator|cruiseControl|clusterCa|clientsCa
        - spec.kafka|zookeeper.config|jvmOptions|template
        - spec.kafka.listeners|quotas|rack
        - spec.zookeeper.resources|livenessProbe|readinessProbe
      # Writes fail if fewer brokers are in sync.
      unchecked: [spec.kafka.config.min*insync*replicas]
    - kind: KafkaNodePool.kafka.strimzi.io
      members: [spec, spec.template.pod]
      claims: [spec.storage, spec.storage.volumes.*]
      sizes: [spec.replicas]
      # The operator refuses to remove a broker that has partitions.
      scalesDownSafely: true
      settings: [spec.jvmOptions|template]
      rules:
        - fields: [spec.replicas|roles]
          when: >-
            ('controller' in object.spec.roles ? object.spec.replicas : 0)
            != ('controller' in oldObject.spec.roles ? oldObject.spec.replicas : 0)
          effect: changes the number of controllers, whose quorum is static, so that they can lose it
          safeWay: keep the controllers as they are, and scale a pool that has only brokers
          reason: QuorumLost
  assumptions:
    - text: the replicas on a Ready broker are in sync, which only the brokers know
    - text: no topic without a KafkaTopic has fewer replicas or a higher min.insync.replicas than the defaults in its Kafka resource
      when: size(variables.kafkas) > 0
    - text: every topic has three replicas, of which two must be in sync, because its Kafka resource was not found
      when: size(variables.kafkas) == 0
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
