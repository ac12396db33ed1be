apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: m07-secondary-cpu
  namespace: default
  labels:
    firebreak.dev/library: M07
    firebreak.dev/engine: MySQL
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: Resources
spec:
  hypothesis: Under 80% CPU load on a secondary, writes stop for at most 10 s, and the secondary's lag is below 10 s a minute after the fault ends.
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
        cpu: {workers: 1, load: 80}
      duration: 10m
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
          command: [sh, -c, '! grep -aqs ^stress-ng /proc/[0-9]*/cmdline']
  evidenceProbe: unstressed
  objectives: {maxDowntime: 10s}
  recovery:
    deadline: 60s
