# The Litmus fault `pod-memory-hog` would be denied: it takes a size in megabytes, and firebreak cannot determine what
# percentage of the memory limit that is.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: m08-secondary-memory
  namespace: default
  labels:
    firebreak.dev/library: M08
    firebreak.dev/engine: MySQL
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: StatefulSets, Resources
    firebreak.dev/note: check that the members have a memory limit, or the fault takes the memory of the other pods on their nodes
spec:
  hypothesis: After a process in a secondary has tried to take 80% of the node's memory, the secondary is ready and has every row within three minutes.
  database: {kind: StatefulSet, name: mysql}
  targets: Replicas
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: StressChaos
    spec:
      mode: one
      selector:
        namespaces: [default]
        labelSelectors:
          app.kubernetes.io/instance: mysql
          app.kubernetes.io/component: secondary
      stressors:
        memory: {workers: 1, size: 80%}
      duration: 5m
  suspend: true
  safety:
    minHealthy: 1
    probes:
      - name: writes
        interval: 1s
        sql:
          engine: MySQL
          host: mysql-primary.default.svc.cluster.local
          database: firebreak
          credentialsSecret: firebreak-probe
          mode: WriteThenRead
          tls: Encrypt
      - name: unstressed
        timeout: 5s
        exec:
          member: Replicas
          command: [sh, -c, '! grep -aqs ^memStress /proc/[0-9]*/cmdline']
  evidenceProbe: unstressed
  objectives: {maxDowntime: 10s}
  recovery:
    deadline: 180s
