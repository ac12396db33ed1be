apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c06-standby-cpu
  namespace: databases
  labels:
    firebreak.dev/library: C06
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: ClusterVersions, Resources
spec:
  hypothesis: Under 95% CPU load on a standby, writes stop for at most 10 s, and the standby's lag is below 10 s a minute after the fault ends.
  database: {kind: Cluster.postgresql.cnpg.io, name: pg-eu}
  targets: Replicas
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: StressChaos
    spec:
      mode: one
      selector:
        namespaces: [databases]
        labelSelectors:
          cnpg.io/cluster: pg-eu
          cnpg.io/instanceRole: replica
      stressors:
        cpu: {workers: 1, load: 95}
      duration: 10m
  suspend: true
  safety:
    minHealthy: 2
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead}
      - name: unstressed
        timeout: 5s
        exec:
          member: Replicas
          command: [sh, -c, '! grep -aqs ^stress-ng /proc/[0-9]*/cmdline']
  evidenceProbe: unstressed
  objectives: {maxDowntime: 10s}
  recovery:
    deadline: 60s
