# No chaos may reach these namespaces.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: cnpg-test-protected}
spec:
  edition: 2027
  protects: {namespaces: [kube-system, firebreak, chaos-mesh]}
  limits:
    protected: true
---
# One fault at a time, which ends by itself. Delays go up to one second, plus jitter.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: cnpg-test}
spec:
  edition: 2027
  protects: {namespaces: [cnpg-test, cnpg-system]}
  limits:
    maxConcurrent: 1
    maxDuration: 10m
    intensity: {latency: 1s, lossPercent: 50}
---
# Two of the three instances stay up. Only a sanctioned run may hit the primary.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: cnpg-test-database}
spec:
  edition: 2027
  protects: {namespaces: [cnpg-test], databases: [Cluster.postgresql.cnpg.io]}
  limits:
    minHealthy: 2
    maxSharePercent: 34
    database: {primary: Never, primaryInRuns: WithHealthyStandby, quorum: Keep, state: Healthy}
