# The webhook skips most workloads in this namespace, so Pod Security `restricted` keeps out pods that could
# disrupt a node. See docs/install.md.
apiVersion: v1
kind: Namespace
metadata:
  name: firebreak
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/enforce-version: latest
    pod-security.kubernetes.io/audit: restricted
    pod-security.kubernetes.io/warn: restricted
