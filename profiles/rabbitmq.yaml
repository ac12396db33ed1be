# RabbitMQ cluster operator. Source: rabbitmq/cluster-operator 2.22.3, metadata/label.go and rabbitmqcluster_status.go.
# Common knowledge: a quorum queue needs a majority of its replicas, which are on three unknown nodes.
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: rabbitmq-operator}
spec:
  engine: rabbitmq
  members:
    matchLabels: {app.kubernetes.io/component: rabbitmq}
  requireOneOf:
    - owner: RabbitmqCluster
    - {owner: StatefulSet, matchLabels: {app.kubernetes.io/part-of: rabbitmq}}
  groupBy: [app.kubernetes.io/name]
  resource: {group: rabbitmq.com, kind: RabbitmqCluster, plural: rabbitmqclusters}
  quorum: [{allBut: 1}, {majority: true}]
  healthy: resource == null || !resource.?status.?quorumStatus.orValue('').startsWith('quorum-critical')
  # No `dataVolume`: the log and segments of quorum queues may be on further volumes of any name.
  assumptions:
    - text: every queue is a quorum queue or a stream with at least three replicas
  updates:
    # The operator refuses a scale-down, and then applies no other change either.
    - version: [spec.image]
      members: [spec]
      podTemplates: [spec.override.statefulSet.spec.template]
      claims: [spec.persistence, spec.override.statefulSet.spec.volumeClaimTemplates]
      sizes: [spec.replicas]
      harmless: [spec.skipPostDeploySteps|delayStartSeconds]
      settings: [spec.rabbitmq|service|tls|secretBackend|autoEnableAllFeatureFlags, spec.override.service]
      # It can name another data directory, or another node.
      unchecked: [spec.rabbitmq.envConfig]
