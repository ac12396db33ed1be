# Runs in the odd hours, which avoids the backup and the daily experiments. No failover reaches 99.9% within a run of a few minutes,
# so the objective is a downtime.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: primary-failure, namespace: cnpg-test}
spec:
  hypothesis: After the primary is killed, writes return within a minute, none is lost, and all instances are ready within five minutes.
  database: {kind: Cluster.postgresql.cnpg.io, name: test-cluster}
  targets: Primary
  schedules: [{schedule: "30 1-23/2 * * *"}]
  native: {podDelete: {grace: 1s}}
  backup: {before: IfStale, maxAge: 24h}
  load: {connections: 4, writesPerSecond: 40}
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead}
  objectives: {maxDowntime: 60s}
  recovery: {deadline: 5m}
---
# The daily experiments start 20 minutes apart, because they share one database.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: standby-kill, namespace: cnpg-test}
spec:
  hypothesis: After a standby is killed, writes stop for at most 10 s, none is lost, and all instances are ready within five minutes.
  database: {kind: Cluster.postgresql.cnpg.io, name: test-cluster}
  targets: Replicas
  schedules: [{schedule: "0 3 * * *"}]
  native: {podDelete: {grace: 1s}}
  backup: {before: IfStale, maxAge: 24h}
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead}
  objectives: {maxDowntime: 10s}
  recovery: {deadline: 5m}
---
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: standby-failure, namespace: cnpg-test}
spec:
  hypothesis: While a standby is down for a minute, writes are 99.9% available, 99% of them take at most 500 ms, and none is lost.
  database: {kind: Cluster.postgresql.cnpg.io, name: test-cluster}
  targets: Replicas
  schedules: [{schedule: "0 2 * * *"}]
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: PodChaos
    spec:
      action: pod-failure
      duration: 60s
      mode: one
      selector:
        namespaces: [cnpg-test]
        labelSelectors: {cnpg.io/cluster: test-cluster, cnpg.io/instanceRole: replica}
  backup: {before: IfStale, maxAge: 24h}
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead}
  objectives: {minAvailability: 99.9, maxLatency: 500ms}
  recovery: {deadline: 5m}
---
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: standby-partition, namespace: cnpg-test}
spec:
  hypothesis: While a standby is cut off for a minute, writes are 99.9% available, 99% of them take at most 500 ms, and none is lost.
  database: {kind: Cluster.postgresql.cnpg.io, name: test-cluster}
  targets: Replicas
  schedules: [{schedule: "20 2 * * *"}]
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: NetworkChaos
    spec:
      action: partition
      direction: to
      duration: 60s
      mode: one
      selector:
        namespaces: [cnpg-test]
        labelSelectors: {cnpg.io/cluster: test-cluster, cnpg.io/instanceRole: replica}
  backup: {before: IfStale, maxAge: 24h}
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead}
  objectives: {minAvailability: 99.9, maxLatency: 500ms}
  recovery: {deadline: 5m}
---
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: standby-delay, namespace: cnpg-test}
spec:
  hypothesis: While a standby's packets are delayed by 100 ms, writes are 99.9% available, 99% of them take at most 500 ms, and none is lost.
  database: {kind: Cluster.postgresql.cnpg.io, name: test-cluster}
  targets: Replicas
  schedules: [{schedule: "40 2 * * *"}]
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: NetworkChaos
    spec:
      action: delay
      delay: {latency: 100ms}
      direction: to
      duration: 60s
      mode: one
      selector:
        namespaces: [cnpg-test]
        labelSelectors: {cnpg.io/cluster: test-cluster, cnpg.io/instanceRole: replica}
  backup: {before: IfStale, maxAge: 24h}
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead}
  objectives: {minAvailability: 99.9, maxLatency: 500ms}
  recovery: {deadline: 5m}
