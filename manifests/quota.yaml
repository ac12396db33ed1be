# Sets no limits. Some clusters, such as GKE, admit pods of a critical PriorityClass only in namespaces
# that have a ResourceQuota for that class.
apiVersion: v1
kind: ResourceQuota
metadata:
  name: firebreak
  namespace: firebreak
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  scopeSelector:
    matchExpressions:
      - scopeName: PriorityClass
        operator: In
        values:
          - system-cluster-critical
