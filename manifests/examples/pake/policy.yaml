# The built-in policy has stricter limits than this stack's, so this replaces it with one that leaves the stack out.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  name: baseline
  annotations: {firebreak.dev/relaxed-because: the stack has policies of its own}
spec:
  edition: 2027
  protects:
    namespaces:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: NotIn, values: [database, pake-api, pake-ai]}
---
# No chaos may reach these namespaces.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: pake-protected}
spec:
  edition: 2027
  protects: {namespaces: [kube-system, firebreak, chaos-mesh, monitoring]}
  limits:
    protected: true
---
# Bounds every fault. Only the region drill needs the 30 minutes. A partition from a dependency hits every pod of its workload, so
# these policies lift the edition's limit of half.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: pake}
spec:
  edition: 2027
  protects: {namespaces: [database, pake-api, pake-ai]}
  limits:
    maxSharePercent: 100
    maxConcurrent: 1
    maxDuration: 30m
    maxDurations: {NetworkPartition: 10m, CpuStress: 15m, MemoryStress: 15m}
    intensity: {cpuPercent: 95, memoryPercent: 90}
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: pake-api}
spec:
  edition: 2027
  protects: {namespaces: [pake-api]}
  limits:
    minHealthy: 2
    maxSharePercent: 100
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: pake-ai}
spec:
  edition: 2027
  protects: {namespaces: [pake-ai]}
  limits:
    minHealthy: 1
    maxSharePercent: 100
---
# One member stays up, and so one region. Only a sanctioned run may hit a primary.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: pake-databases}
spec:
  edition: 2027
  protects: {namespaces: [database], databases: ["*"]}
  limits:
    minHealthy: 1
    maxSharePercent: 67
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
