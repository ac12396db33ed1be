# What firebreak may do in a namespace with the label firebreak.dev/runs=enabled.
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: firebreak-run-access
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
aggregationRule:
  clusterRoleSelectors:
    - matchLabels: {firebreak.dev/aggregate-to-runs: "true"}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: firebreak-run-probes
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
    firebreak.dev/aggregate-to-runs: "true"
rules:
  - {apiGroups: [""], resources: [configmaps, secrets], verbs: [get]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: firebreak-run-targets
  namespace: firebreak
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: firebreak
  policyTypes: [Egress]
  egress:
    - to:
        - namespaceSelector:
            matchLabels: {firebreak.dev/runs: enabled}
