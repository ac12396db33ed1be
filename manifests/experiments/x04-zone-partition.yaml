# Applied directly, the template partitions the members of every database in the zone. A firebreak run covers one
# database and is pinned to its members in the zone, so run it once per database.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: x04-zone-partition
  namespace: databases
  labels:
    firebreak.dev/library: X04
    firebreak.dev/engine: Any
  annotations:
    firebreak.dev/expects: Exempt MaxNamespacesExceeded
    firebreak.dev/components: StatefulSets, Services, Resources, AntiAffinity
spec:
  hypothesis: When the members in a zone without the primary are partitioned for ten minutes, the database keeps serving, loses no row, and recovers within fifteen minutes.
  database: {kind: Cluster.postgresql.cnpg.io, name: pg-eu}
  targets: Replicas
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: NetworkChaos
    spec:
      action: partition
      mode: all
      selector:
        namespaces: [percona, databases]
        nodeSelectors:
          topology.kubernetes.io/zone: us-east-1d
      direction: to
      duration: 10m
  suspend: true
  approval: Required
  backup: {before: Always}
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead}
  objectives: {maxDowntime: 10s}
  recovery:
    deadline: 900s
