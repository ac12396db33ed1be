apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: p17-non-writer-cpu
  namespace: percona
  labels:
    firebreak.dev/library: P17
    firebreak.dev/engine: PerconaXtraDB
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: ClusterVersions, Resources
spec:
  hypothesis: Ten minutes of 80% CPU load on a member cause no restart, and flow control stops within a minute after the fault ends.
  database: {kind: PerconaXtraDBCluster, name: cluster1}
  targets: Replicas
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: StressChaos
    spec:
      mode: one
      selector:
        pods:
          percona: [cluster1-pxc-1, cluster1-pxc-2]
      stressors:
        cpu: {workers: 1, load: 80}
      duration: 10m
  suspend: true
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        sql:
          engine: MySQL
          host: cluster1-haproxy.percona.svc.cluster.local
          database: firebreak
          credentialsSecret: firebreak-probe
          mode: WriteThenRead
  objectives: {maxDowntime: 30s}
  recovery:
    deadline: 60s
