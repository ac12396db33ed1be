# The probe takes its database and Secret from the Cluster's `bootstrap`.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: primary-kill-under-load, namespace: eql-cnpg-cluster-projvol}
spec:
  hypothesis: When the primary is killed under up to 100 writes a second, writes return within a minute, and none is lost.
  database: {kind: Cluster.postgresql.cnpg.io, name: eql-storage-postgresql-cluster}
  targets: Primary
  schedules: [{schedule: "@every 10m"}]
  native: {podDelete: {grace: 1s}}
  load: {connections: 10, writesPerSecond: 100}
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead}
  objectives: {maxDowntime: 60s}
  recovery: {deadline: 5m}
---
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: standby-kill-under-load, namespace: eql-cnpg-cluster-projvol}
spec:
  hypothesis: When a standby is killed under up to 100 writes a second, writes stop for at most 10 s, and none is lost.
  database: {kind: Cluster.postgresql.cnpg.io, name: eql-storage-postgresql-cluster}
  targets: Replicas
  native: {podDelete: {grace: 1s}}
  load: {connections: 10, writesPerSecond: 100}
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead}
  objectives: {maxDowntime: 10s}
  recovery: {deadline: 5m}
