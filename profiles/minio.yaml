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
  resource: {group: minio.min.io, kind: Tenant, plural: tenants, namesDatabase: true}
  variables:
    - name: pools
      expression: "resource == null ? [] : resource.?spec.?pools.orValue([])"
    # The position of this pool among them, or -1.
    - name: position
      expression: >-
        variables.pools.map(pool, string(pool.?name.orValue(''))).indexOf(members[?0].?labels[?'v1.min.io/pool'].orValue('-'))
    # The drives in an erasure set of each pool: the most, up to 16, that spread evenly over its servers.
    - name: setSizes
      expression: >-
        variables.pools.map(pool, lists.range(17).filter(drives, drives > 0
          && int(pool.servers) * int(pool.volumesPerServer) % drives == 0
          && (drives % int(pool.servers) == 0 || int(pool.servers) % drives == 0)).max())
    - name: drives
      expression: variables.setSizes[variables.position]
    - name: largestSet
      expression: variables.setSizes.max()
    - name: writeQuorum
      expression: "resource == null ? 0 : int(resource.?status.?writeQuorum.orValue(0))"
    # The write quorum is that of the largest set. One of half or less means that the sets were resized by hand.
    - name: reportedParity
      expression: "variables.writeQuorum * 2 > variables.largestSet ? [variables.largestSet - variables.writeQuorum, 0].max() : 0"
    - name: configuredParity
      expression: >-
        resource.spec.?env.orValue([])
          .filter(env, env.name == 'MINIO_STORAGE_CLASS_STANDARD' && env.?value.orValue('').startsWith('EC:'))
          .map(env, int(env.value.substring(3)))[?0].orValue(4)
    - name: parity
      expression: "variables.writeQuorum > 0 ? variables.reportedParity : int(variables.configuredParity)"
    # A set takes writes without its parity drives, but needs more than half.
    - name: spareDrives
      expression: "[variables.parity, (variables.drives - 1) / 2].min()"
  quorum:
    - majority: true
    - when: variables.writeQuorum == 0
      allBut: 1
    - when: variables.position < 0
      expression: "voters < 4 ? voters : voters - 1"
    - when: variables.position >= 0
      expression: voters - variables.spareDrives / [variables.drives / voters, 1].max()
  healthy: resource == null || resource.?status.?healthStatus.orValue('green') == 'green'
  peerPorts: [9000]
  assumptions:
    - text: no Secret or server setting lowers its parity, because its Tenant reports no write quorum
      when: variables.writeQuorum == 0
