apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: m03-secondary-container-kill
  namespace: default
  labels:
    firebreak.dev/library: M03
    firebreak.dev/engine: MySQL
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: StatefulSets
spec:
  hypothesis: After a secondary's container is killed, the secondary is replicating again within two minutes.
  database: {kind: StatefulSet, name: mysql}
  targets: Replicas
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: PodChaos
    spec:
      action: container-kill
      mode: one
      selector:
        namespaces: [default]
        labelSelectors:
          app.kubernetes.io/instance: mysql
          app.kubernetes.io/component: secondary
      containerNames: [mysql]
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
