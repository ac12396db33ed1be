# firebreak cannot determine which standby is synchronous; with `method: any` it can be either. The probe bounds the
# stall: writes may fail for half of a minute.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c03-synchronous-standby-kill
  namespace: databases
  labels:
    firebreak.dev/library: C03
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: StatefulSets, Services, ClusterVersions
spec:
  hypothesis: After the synchronous standby is killed, writes stall for at most 30 s because another standby can acknowledge them, and all three instances are ready within three minutes.
  database: {kind: Cluster.postgresql.cnpg.io, name: pg-eu}
  targets: Replicas
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: PodChaos
    spec:
      action: pod-kill
      mode: one
      selector:
        namespaces: [databases]
        labelSelectors:
          cnpg.io/cluster: pg-eu
          cnpg.io/instanceRole: replica
  suspend: true
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        maxFailedPercent: 50
        over: 60s
        sql: {mode: WriteThenRead}
  objectives: {maxDowntime: 30s}
  recovery:
    deadline: 180s
