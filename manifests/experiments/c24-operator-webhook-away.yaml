# There is no failover while the operator is down, so do not run other experiments at the same time.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c24-operator-webhook-away
  namespace: databases
  labels:
    firebreak.dev/library: C24
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: ClusterVersions, Resources
    firebreak.dev/needs: Operator
    firebreak.dev/databases: pg-eu
    firebreak.dev/accepts: MinHealthyBreached, MaxShareExceeded, DependencyLost
spec:
  hypothesis: While the operator is down for two minutes, writes stop for at most 10 s, and its webhook accepts connections within a minute after the fault ends.
  workload: {kind: Deployment, name: cnpg-controller-manager, namespace: cnpg-database}
  targets: Any
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: PodChaos
    spec:
      action: pod-failure
      mode: one
      selector:
        namespaces: [cnpg-database]
        labelSelectors:
          app.kubernetes.io/name: cloudnative-pg
      duration: 2m
  suspend: true
  safety:
    minHealthy: 0
    probes:
      - name: writes
        interval: 1s
        sql:
          engine: PostgreSQL
          host: pg-eu-rw.databases.svc
          database: app
          credentialsSecret: pg-eu-app
          mode: WriteThenRead
          tls: Encrypt
          memberHealth: false
  objectives: {maxDowntime: 10s}
  recovery:
    deadline: 60s
    probes:
      - name: webhook
        interval: 1s
        tcp: {host: cnpg-webhook-service.cnpg-database.svc, port: 443}
