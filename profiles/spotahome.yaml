# Spotahome Redis operator. Source: spotahome/redis-operator 1.3.0-rc1, service/constants.go, client.go and generator.go.
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: spotahome-redis}
spec:
  engine: redis
  members:
    matchLabels: {app.kubernetes.io/part-of: redis-failover}
    matchExpressions: [{key: app.kubernetes.io/component, operator: NotIn, values: [sentinel]}]
  requireOneOf: [{owner: StatefulSet}]
  groupBy: [app.kubernetes.io/name]
  related: [{group: databases.spotahome.com, kind: RedisFailover, plural: redisfailovers}]
  leader:
    matchLabels: {redisfailovers-role: master}
  quorum:
    - expression: >-
        1 + related.filter(failover, members.exists(m, m.labels[?'app.kubernetes.io/name'].orValue('') == failover.metadata.name))[?0]
          .?spec.?redis.?customConfig.orValue([]).filter(line, line.matches('^min-(replicas|slaves)-to-write +[0-9]+$'))
          .map(line, int(line.find('[0-9]+'))).last().orValue(0)
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: spotahome-sentinel}
spec:
  engine: redis-sentinel
  members:
    matchLabels: {app.kubernetes.io/part-of: redis-failover, app.kubernetes.io/component: sentinel}
  related: [{group: databases.spotahome.com, kind: RedisFailover, plural: redisfailovers}]
  quorum:
    - majority: true
    - expression: >-
        related.filter(failover, members.exists(m, m.labels[?'app.kubernetes.io/name'].orValue('') == failover.metadata.name))[?0]
          .?spec.?sentinel.?customConfig.orValue([]).filter(line, line.matches('^quorum +[0-9]+$'))
          .map(line, int(line.find('[0-9]+'))).last().orValue(0)
