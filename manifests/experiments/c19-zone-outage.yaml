# A run is pinned to the database's standbys that are in the zone when the run starts.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c19-zone-outage
  namespace: databases
  labels:
    firebreak.dev/library: C19
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: StatefulSets, Services, Resources, AntiAffinity
spec:
  hypothesis: When every instance in a zone without the primary fails for five minutes, the cluster keeps serving, and all instances are ready within ten minutes.
  database: {kind: Cluster.postgresql.cnpg.io, name: pg-eu}
  targets: Replicas
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: PodChaos
    spec:
      action: pod-failure
      mode: all
      selector:
        namespaces: [databases]
        labelSelectors:
          cnpg.io/cluster: pg-eu
        nodeSelectors:
          topology.kubernetes.io/zone: us-east-1d
      duration: 5m
  suspend: true
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead}
  objectives: {maxDowntime: 10s}
  recovery:
    deadline: 600s
