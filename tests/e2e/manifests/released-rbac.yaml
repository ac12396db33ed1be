# The permissions that runs need with the released chart.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: released-injections}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: firebreak-injections}
subjects: [{kind: ServiceAccount, name: firebreak, namespace: firebreak}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: released-probes, namespace: shop}
rules:
  - {apiGroups: [""], resources: [secrets], resourceNames: [app], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: released-probes, namespace: shop}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: released-probes}
subjects: [{kind: ServiceAccount, name: firebreak, namespace: firebreak}]
