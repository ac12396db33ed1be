# MinIO operator. Source: minio/operator 7.1.1, v2/constants.go, v2/types.go and controller/monitoring.go.
# The size of an erasure set and the default parity are from minio/minio, endpoint-ellipses.go and storage-class.go.
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: minio}
spec:
  members:
    matchExpressions: [{key: v1.min.io/tenant, operator: Exists}]
  requireOneOf:
    - owner: Tenant
    - {owner: StatefulSet, matchExpressions: [{key: v1.min.io/pool, operator: Exists}]}
  groupBy: [v1.min.io/tenant]
  shardBy: [v1.min.io/pool]
  resource: {group: minio.min.io, kind: Tenant, plural: tenants}
  quorum:
    - majority: true
    - when: resource == null || resource.?status.?writeQuorum.orValue(0) == 0
      allBut: 1
    - when: >-
        resource == null
        || !members.exists(m, resource.?spec.?pools.orValue([]).exists(pool, pool.?name.orValue('') == m.labels[?'v1.min.io/pool'].orValue('-')))
      expression: "voters < 4 ? voters : voters - 1"
    # `sizes` has the drives in an erasure set of each pool: the most, up to 16, that spread evenly over its servers. `drives` is that of
    # this pool. A set takes writes without its parity drives, but needs more than half. The write quorum is that of the largest set; one of
    # half or less means that the sets were resized by hand.
    - when: >-
        resource != null
        && members.exists(m, resource.?spec.?pools.orValue([]).exists(pool, pool.?name.orValue('') == m.labels[?'v1.min.io/pool'].orValue('-')))
      expression: >-
        optional.of(resource.spec.pools.map(pool, lists.range(17).filter(n, n > 0
          && int(pool.servers) * int(pool.volumesPerServer) % n == 0 && (n % int(pool.servers) == 0 || int(pool.servers) % n == 0)).max()))
        .optMap(sizes, optional.of(sizes[resource.spec.pools.map(pool, string(pool.?name.orValue(''))).indexOf(members[0].labels['v1.min.io/pool'])])
        .optMap(drives, voters - [
          (drives - 1) / 2,
          resource.?status.?writeQuorum.orValue(0) > 0
            ? (int(resource.status.writeQuorum) * 2 > sizes.max() ? [sizes.max() - int(resource.status.writeQuorum), 0].max() : 0)
            : resource.spec.?env.orValue([]).filter(env, env.name == 'MINIO_STORAGE_CLASS_STANDARD' && env.?value.orValue('').startsWith('EC:'))
              .map(env, int(env.value.substring(3)))[?0].orValue(4)
        ].min() / [drives / voters, 1].max()).value()).value()
  healthy: resource == null || resource.?status.?healthStatus.orValue('green') == 'green'
  peerPorts: [9000]
  assumptions:
    - text: no Secret or server setting lowers its parity, because its Tenant reports no write quorum
      when: resource == null || resource.?status.?writeQuorum.orValue(0) == 0
