apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: firebreak
  namespace: firebreak
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  maxUnavailable: 1
  # An unready pod must not block a node drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: firebreak
