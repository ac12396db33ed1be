apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: m04-secondary-pod-failure
  namespace: default
  labels:
    firebreak.dev/library: M04
    firebreak.dev/engine: MySQL
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: StatefulSets, Services
spec:
  hypothesis: After a secondary is down for a minute, it is replicating again within two minutes.
  database: {kind: StatefulSet, name: mysql}
  targets: Replicas
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: PodChaos
    spec:
      action: pod-failure
      mode: one
      selector:
        namespaces: [default]
        labelSelectors:
          app.kubernetes.io/instance: mysql
          app.kubernetes.io/component: secondary
      duration: 60s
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
    deadline: 120s
