# OpsTree Redis operator. Source: OT-CONTAINER-KIT/redis-operator 0.26.0, common/constants.go, k8sutils/labels.go and redis-cluster.go.
# The quorum rules are common knowledge of Sentinel and Redis Cluster.
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: opstree-redis}
spec:
  engine: redis
  members:
    matchLabels: {redis_setup_type: replication}
  requireOneOf: [{owner: StatefulSet}]
  groupBy: [app]
  leader:
    matchLabels: {redis-role: master}
  quorum: [{atLeast: 1}]
  assumptions:
    - text: min-replicas-to-write is not set
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: opstree-sentinel}
spec:
  engine: redis-sentinel
  members:
    matchLabels: {redis_setup_type: sentinel}
  requireOneOf: [{owner: StatefulSet}]
  groupBy: [app]
  related: [{group: redis.redis.opstreelabs.in, kind: RedisSentinel, plural: redissentinels}]
  quorum:
    - majority: true
    - expression: >-
        int(related.filter(sentinel, sentinel.metadata.name + '-sentinel' == database)[?0].?spec.?redisSentinelConfig.?quorum.orValue(1))
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: opstree-redis-cluster}
spec:
  engine: redis-cluster
  members:
    matchLabels: {redis_setup_type: cluster}
  requireOneOf: [{owner: StatefulSet}]
  groupBy: [cluster]
  # `role: leader` only names the StatefulSet. Older releases do not set `redis-role`.
  leader:
    matchLabels: {redis-role: master}
    optional: true
  quorum:
    - name: masters
      voters: {matchLabels: {redis-role: master}}
      majority: true
    # No label names a pod's shard. With fewer followers than leaders, some shard has only one copy.
    - name: copies of each shard
      expression: "size(members.filter(m, m.name.matches('-follower-[0-9]+$'))) * 2 < voters ? voters : voters - 1"
  assumptions:
    - text: its followers are spread evenly over the shards
