apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c08-standby-memory
  namespace: databases
  labels:
    firebreak.dev/library: C08
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: StatefulSets, ClusterVersions, Resources
    firebreak.dev/note: check that the members have a memory limit, or the fault takes the memory of the other pods on their nodes
spec:
  hypothesis: After a process in a standby has tried to take 80% of the node's memory, the standby is ready and has every row within three minutes.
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
        memory: {workers: 1, size: 80%}
      duration: 5m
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
          command: [sh, -c, '! grep -aqs ^memStress /proc/[0-9]*/cmdline']
  evidenceProbe: unstressed
  objectives: {maxDowntime: 10s}
  recovery:
    deadline: 180s
