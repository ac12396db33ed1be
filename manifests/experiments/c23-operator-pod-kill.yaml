apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c23-operator-pod-kill
  namespace: databases
  labels:
    firebreak.dev/library: C23
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: ClusterVersions, Resources
    firebreak.dev/needs: Operator
    firebreak.dev/databases: pg-eu
    firebreak.dev/accepts: MinHealthyBreached, MaxShareExceeded, DependencyLost
spec:
  hypothesis: After the operator pod is deleted, writes stop for at most 10 s, and its webhook accepts connections within two minutes.
  workload: {kind: Deployment, name: cnpg-controller-manager, namespace: cnpg-database}
  targets: Any
  native:
    podDelete:
      count: 1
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
    deadline: 120s
    probes:
      - name: webhook
        interval: 1s
        tcp: {host: cnpg-webhook-service.cnpg-database.svc, port: 443}
