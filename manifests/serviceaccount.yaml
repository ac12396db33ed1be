apiVersion: v1
kind: ServiceAccount
metadata:
  name: firebreak
  namespace: firebreak
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
# The Deployment opts in to the token in its pod spec.
automountServiceAccountToken: false
