# Each run tests one of four steps. For the other steps, set `delay.latency` to 10ms, 500ms and 1000ms. The last step
# must end as Aborted.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c27-delay-ramp
  namespace: databases
  labels:
    firebreak.dev/library: C27
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: Services, ClusterVersions
spec:
  hypothesis: As the latency of a standby increases, the circuit breaker aborts the run cleanly before users are affected.
  database: {kind: Cluster.postgresql.cnpg.io, name: pg-eu}
  targets: Replicas
  template:
    apiVersion: chaos-mesh.org/v1alpha1
    kind: NetworkChaos
    spec:
      action: delay
      mode: one
      selector:
        namespaces: [databases]
        labelSelectors:
          cnpg.io/cluster: pg-eu
          cnpg.io/instanceRole: replica
      direction: to
      delay:
        latency: 250ms
        jitter: 25ms
      duration: 5m
  suspend: true
  safety:
    minHealthy: 2
    circuitBreakers:
      - name: slow-requests
        prometheus:
          url: http://prometheus.monitoring.svc.cluster.local:9090
          query: histogram_quantile(0.99, sum by (le) (rate(http_request_duration_seconds_bucket{app="pake-api"}[1m])))
          over: 0.8
          for: 30s
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead}
  objectives: {maxDowntime: 10s}
  recovery:
    deadline: 120s
