# The probe takes its database and Secret from the Cluster's `bootstrap`.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: primary-kill-under-load, namespace: eql-cnpg-cluster-projvol}
spec:
  hypothesis: When the primary is killed under up to 100 writes a second, writes return within a minute, and none is lost.
  database: {kind: Cluster.postgresql.cnpg.io, name: eql-storage-postgresql-cluster}
  targets: Primary
  schedules: [{schedule: "@every 10m"}]
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: PodChaos
    spec:
      action: pod-kill
      gracePeriod: 1
      mode: one
      selector:
        namespaces: [eql-cnpg-cluster-projvol]
        labelSelectors: {cnpg.io/cluster: eql-storage-postgresql-cluster, cnpg.io/instanceRole: primary}
  load: {connections: 10, writesPerSecond: 100}
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead}
  objectives: {maxDowntime: 60s}
  recovery: {deadline: 5m}
