# `firebreak init experiment` prints one experiment for each step, and a command that runs them until one does not pass.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c12-standby-loss-steps
  namespace: databases
  labels:
    firebreak.dev/library: C12
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: Services, ClusterVersions
    firebreak.dev/steps: 1, 10, 25, 50
spec:
  hypothesis: After packet loss of up to 50%, a standby is replicating again within two minutes.
  database: {kind: Cluster.postgresql.cnpg.io, name: pg-eu}
  targets: Replicas
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: NetworkChaos
    spec:
      action: loss
      mode: one
      selector:
        namespaces: [databases]
        labelSelectors:
          cnpg.io/cluster: pg-eu
          cnpg.io/instanceRole: replica
      direction: to
      loss:
        loss: '10'
        correlation: '0'
      duration: 3m
  suspend: true
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead}
  objectives: {maxDowntime: 10s}
  recovery:
    deadline: 120s
