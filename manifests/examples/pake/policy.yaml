# No chaos may reach these namespaces.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: pake-protected}
spec:
  protects: {namespaces: [kube-system, firebreak, chaos-mesh, monitoring]}
  drains: {judgeAs: Maintenance}
  limits:
    protected: true
---
# Bounds every fault. Only the region drill needs the 30 minutes.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: pake}
spec:
  protects: {namespaces: [database, pake-api, pake-ai]}
  drains: {judgeAs: Maintenance}
  limits:
    maxConcurrent: 1
    maxDuration: 30m
    maxDurations: {NetworkPartition: 10m, CpuStress: 15m, MemoryStress: 15m}
    intensity: {cpuPercent: 95, memoryPercent: 90}
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: pake-api}
spec:
  protects: {namespaces: [pake-api]}
  drains: {judgeAs: Maintenance}
  limits:
    minHealthy: 2
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: pake-ai}
spec:
  protects: {namespaces: [pake-ai]}
  drains: {judgeAs: Maintenance}
  limits:
    minHealthy: 1
---
# One member stays up, and so one region. Only a sanctioned run may hit a primary.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: pake-databases}
spec:
  protects: {namespaces: [database], databases: ["*"]}
  drains: {judgeAs: Maintenance}
  limits:
    minHealthy: 1
    database: {primary: Never, primaryInRuns: WithHealthyStandby, quorum: Keep, state: Healthy}
---
# No operator runs this PostgreSQL. The profile declares that the stack's failover controller can promote a replica.
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: pake-postgresql}
spec:
  engine: postgresql
  members: {matchLabels: {app: pake-postgresql}}
  groupBy: [app]
  leader: {matchLabels: {role: primary}}
  quorum: [{atLeast: 1}]
  synchronous: "1"
  failoverBy: {matchLabels: {app: failover-controller}}
