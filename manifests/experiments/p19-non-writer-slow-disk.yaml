apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: p19-non-writer-slow-disk
  namespace: percona
  labels:
    firebreak.dev/library: P19
    firebreak.dev/engine: PerconaXtraDB
  annotations:
    firebreak.dev/expects: AllowWithBackup
    firebreak.dev/components: ClusterVersions, Storage
spec:
  hypothesis: With 100 ms of I/O latency on a member's data directory, 99% of writes take at most 2 s, and the member is Synced two minutes after the fault ends.
  database: {kind: PerconaXtraDBCluster, name: cluster1}
  targets: Replicas
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: IOChaos
    spec:
      action: latency
      mode: one
      selector:
        pods:
          percona: [cluster1-pxc-1, cluster1-pxc-2]
      volumePath: /var/lib/mysql
      path: /var/lib/mysql/**/*
      delay: 100ms
      percent: 100
      containerNames: [pxc]
      duration: 5m
  suspend: true
  backup: {before: IfStale, maxAge: 24h}
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        sql:
          database: firebreak
          credentialsSecret: firebreak-probe
          mode: WriteThenRead
  objectives: {maxDowntime: 30s, maxLatency: 2s}
  recovery:
    deadline: 120s
