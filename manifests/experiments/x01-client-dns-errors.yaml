apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: x01-client-dns-errors
  namespace: pake-api
  labels:
    firebreak.dev/library: X01
    firebreak.dev/engine: Any
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: Services
    firebreak.dev/needs: Application
    firebreak.dev/databases: pg-eu, mysql, pake-postgresql
    firebreak.dev/accepts: MinHealthyBreached, MaxShareExceeded, BudgetExceeded
spec:
  hypothesis: After the application cannot resolve its database hosts for two minutes, DNS works again within 30 s, and its connection pool recovers.
  workload: {kind: Deployment, name: pake-api}
  targets: Any
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: DNSChaos
    spec:
      action: error
      mode: all
      selector:
        namespaces: [pake-api]
        labelSelectors:
          app: pake-api
      patterns: [pg-eu-rw.databases.svc.cluster.local, mysql-primary.default.svc.cluster.local]
      duration: 2m
  suspend: true
  safety:
    minHealthy: 0
    probes:
      # An endpoint of the application that fails while it cannot reach its database.
      - name: connected
        http: {url: "http://pake-api.pake-api.svc/health/database"}
  evidenceProbe: connected
  recovery:
    deadline: 30s
