# Production policy: opt-in, working hours, replicas only, and a recent backup. Documented and tested in strict.md.
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  name: strict-system
  annotations:
    argocd.argoproj.io/sync-wave: "-1"
spec:
  protects:
    namespaces:
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: In
          values: [kube-system, kube-public, kube-node-lease, firebreak, chaos-mesh, litmus, rook-ceph, cert-manager]
  limits:
    protected: true
---
# Every namespace that is not labelled as staging, test or development.
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  name: strict
  annotations:
    argocd.argoproj.io/sync-wave: "-1"
spec:
  protects:
    namespaces:
      matchExpressions:
        - {key: environment, operator: NotIn, values: [staging, test, development]}
  limits:
    optIn: {label: firebreak.dev/chaos, value: allowed, scope: Either}
    minHealthy: 2
    maxSharePercent: 34
    maxNamespaces: 1
    maxNodes: 1
    respectBudgets: true
    maxConcurrent: 1
    minInterval: 10m
    maxDuration: 10m
    maxDurations: {NetworkPartition: 5m}
    intensity: {cpuPercent: 95, memoryPercent: 80, diskFillPercent: 80, latency: 2s, lossPercent: 60}
    actions: {deny: [KernelFault, DiskCorruption, ArbitraryCode]}
  windows:
    timeZone: UTC # set your time zone
    allow:
      - {days: [Mon, Tue, Wed, Thu], from: "09:00", to: "16:00"}
---
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  name: strict-databases
  annotations:
    argocd.argoproj.io/sync-wave: "-1"
spec:
  protects:
    namespaces:
      matchExpressions:
        - {key: environment, operator: NotIn, values: [staging, test, development]}
    databases: ["*"]
  limits:
    database:
      primary: Never
      quorum: Keep
      writeStalls: Deny
      maxUnits: 1
      state: Healthy
      backup: {maxAge: 26h, requirePointInTime: true, onUnknown: Deny}
  windows:
    blackouts:
      - {name: backups, fromDatabaseBackups: true}
