apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: m06-secondary-delay
  namespace: default
  labels:
    firebreak.dev/library: M06
    firebreak.dev/engine: MySQL
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: Services
spec:
  hypothesis: After five minutes of 100 ms latency, a secondary's replication lag is below 10 s within a minute.
  database: {kind: StatefulSet, name: mysql}
  targets: Replicas
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: NetworkChaos
    spec:
      action: delay
      mode: one
      selector:
        namespaces: [default]
        labelSelectors:
          app.kubernetes.io/instance: mysql
          app.kubernetes.io/component: secondary
      direction: to
      delay:
        latency: 100ms
        jitter: 10ms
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
  objectives: {maxDowntime: 10s}
  recovery:
    deadline: 60s
