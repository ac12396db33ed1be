apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: x05-worker-redis-partition
  namespace: pake-ai
  labels:
    firebreak.dev/library: X05
    firebreak.dev/engine: None
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: Services
    firebreak.dev/needs: Application
    firebreak.dev/databases: redis
    firebreak.dev/accepts: MinHealthyBreached, MaxShareExceeded, BudgetExceeded
spec:
  hypothesis: After the workers cannot reach Redis for two minutes, they reconnect within two minutes.
  workload: {kind: Deployment, name: pake-ai-worker}
  targets: Any
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: NetworkChaos
    spec:
      action: partition
      mode: all
      selector:
        namespaces: [pake-ai]
        labelSelectors:
          app: pake-ai-worker
      direction: to
      externalTargets: [redis.pake-ai.svc.cluster.local]
      duration: 2m
  suspend: true
  safety:
    minHealthy: 0
    probes:
      # An endpoint of the application that fails while it cannot reach its database.
      - name: connected
        http: {url: "http://pake-ai-worker.pake-ai.svc/health/database"}
  evidenceProbe: connected
  recovery:
    deadline: 120s
