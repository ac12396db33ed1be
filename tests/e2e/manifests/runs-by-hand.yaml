# What values.yaml grants to runs and probes, for a release whose chart has no `runs`.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: runs-by-hand}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: firebreak-injections}
subjects: [{kind: ServiceAccount, name: firebreak, namespace: firebreak}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: runs-by-hand, namespace: shop}
rules: [{apiGroups: [""], resources: [secrets], resourceNames: [app], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: runs-by-hand, namespace: shop}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: runs-by-hand}
subjects: [{kind: ServiceAccount, name: firebreak, namespace: firebreak}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: runs-by-hand, namespace: firebreak}
spec:
  podSelector: {}
  policyTypes: [Egress]
  egress: [{to: [{namespaceSelector: {}}]}]
