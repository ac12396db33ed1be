# No chaos may reach these namespaces.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: eql-protected}
spec:
  edition: 2027
  protects: {namespaces: [kube-system, firebreak, chaos-mesh, rook-ceph, cnpg-database]}
  limits:
    protected: true
---
# One instance at a time, so that a primary and a synchronous standby remain. Only a sanctioned run may hit the primary.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: eql-database}
spec:
  edition: 2027
  protects: {namespaces: [eql-cnpg-cluster-projvol], databases: [Cluster.postgresql.cnpg.io]}
  limits:
    minHealthy: 2
    maxPods: 1
    maxConcurrent: 1
    maxDuration: 10m
    database: {primary: Never, primaryInRuns: WithHealthyStandby, quorum: Keep, state: Healthy}
