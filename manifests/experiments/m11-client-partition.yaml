# Only the application is hit: the database keeps serving its other clients.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: m11-client-partition
  namespace: pake-api
  labels:
    firebreak.dev/library: M11
    firebreak.dev/engine: MySQL
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: Services
    firebreak.dev/needs: Application
    firebreak.dev/databases: mysql
    firebreak.dev/accepts: MinHealthyBreached, MaxShareExceeded, BudgetExceeded
spec:
  hypothesis: After the application is cut off from MySQL for five minutes, its connection pool recovers within a minute.
  workload: {kind: Deployment, name: pake-api}
  targets: Any
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: NetworkChaos
    spec:
      action: partition
      mode: all
      selector:
        namespaces: [pake-api]
        labelSelectors:
          app: pake-api
      direction: to
      externalTargets: [mysql-primary.default.svc.cluster.local]
      duration: 5m
  suspend: true
  safety:
    minHealthy: 0
    probes:
      # An endpoint of the application that fails while it cannot reach its database.
      - name: connected
        http: {url: "http://pake-api.pake-api.svc/health/database"}
  evidenceProbe: connected
  recovery:
    deadline: 60s
