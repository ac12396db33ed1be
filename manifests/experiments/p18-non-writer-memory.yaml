apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: p18-non-writer-memory
  namespace: percona
  labels:
    firebreak.dev/library: P18
    firebreak.dev/engine: PerconaXtraDB
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: StatefulSets, ClusterVersions, Resources
    firebreak.dev/note: check that the members have a memory limit, or the fault takes the memory of the other pods on their nodes
spec:
  hypothesis: After a process in a member has tried to take 80% of the node's memory, the member is ready and has every row within three minutes.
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
        memory: {workers: 1, size: 80%}
      duration: 5m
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
          command: [sh, -c, '! grep -aqs ^memStress /proc/[0-9]*/cmdline']
  evidenceProbe: unstressed
  objectives: {maxDowntime: 30s}
  recovery:
    deadline: 180s
