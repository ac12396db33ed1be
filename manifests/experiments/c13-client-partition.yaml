# Only the application is hit: the database keeps serving its other clients.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c13-client-partition
  namespace: pake-api
  labels:
    firebreak.dev/library: C13
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: Services
    firebreak.dev/needs: Application
    firebreak.dev/databases: pg-eu
    firebreak.dev/accepts: MinHealthyBreached, MaxShareExceeded, BudgetExceeded
spec:
  hypothesis: After the application is cut off from its database for three minutes, it reconnects within a minute.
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
      externalTargets: [pg-eu-rw.databases.svc.cluster.local]
      duration: 3m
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
