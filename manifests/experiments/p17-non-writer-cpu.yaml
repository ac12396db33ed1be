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
  hypothesis: Under 80% CPU load on a member, writes stop for at most 30 s, and the member is Synced a minute after the fault ends.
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
          database: firebreak
          credentialsSecret: firebreak-probe
          mode: WriteThenRead
      - name: unstressed
        timeout: 5s
        exec:
          member: Replicas
          command: [sh, -c, '! grep -aqs ^stress-ng /proc/[0-9]*/cmdline']
  evidenceProbe: unstressed
  objectives: {maxDowntime: 30s}
  recovery:
    deadline: 60s
