# The ServiceAccounts of the Jobs in this directory, each with only the permissions that its Job needs.
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: pg-eu-volume-drill, namespace: databases}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: pg-eu-volume-drill, namespace: databases}
rules:
  - apiGroups: ['']
    resources: [persistentvolumeclaims, pods]
    verbs: [get, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: pg-eu-volume-drill, namespace: databases}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: pg-eu-volume-drill}
subjects:
  - {kind: ServiceAccount, name: pg-eu-volume-drill, namespace: databases}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: pg-eu-secret-drill, namespace: databases}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: pg-eu-secret-drill, namespace: databases}
rules:
  - apiGroups: ['']
    resources: [secrets]
    resourceNames: [pg-eu-app, pg-eu-server]
    verbs: [get, delete, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: pg-eu-secret-drill, namespace: databases}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: pg-eu-secret-drill}
subjects:
  - {kind: ServiceAccount, name: pg-eu-secret-drill, namespace: databases}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: pg-eu-api-drill, namespace: databases}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: pg-eu-api-drill, namespace: databases}
rules:
  - apiGroups: [postgresql.cnpg.io]
    resources: [clusters]
    resourceNames: [pg-eu]
    verbs: [get, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: pg-eu-api-drill, namespace: databases}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: pg-eu-api-drill}
subjects:
  - {kind: ServiceAccount, name: pg-eu-api-drill, namespace: databases}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: pg-eu-region-drill, namespace: databases}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: pg-eu-region-drill, namespace: databases}
rules:
  - apiGroups: [postgresql.cnpg.io]
    resources: [clusters]
    resourceNames: [pg-eu, pg-us]
    verbs: [get, patch]
  - apiGroups: ['']
    resources: [services]
    resourceNames: [pg-global]
    verbs: [get, patch]
  - apiGroups: ['']
    resources: [pods]
    verbs: [get]
  - apiGroups: ['']
    resources: [pods/exec]
    verbs: [create, get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: pg-eu-region-drill, namespace: databases}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: pg-eu-region-drill}
subjects:
  - {kind: ServiceAccount, name: pg-eu-region-drill, namespace: databases}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: pg-eu-rbac-drill, namespace: databases}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: pg-eu-rbac-drill}
rules:
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [clusterrolebindings]
    resourceNames: [cnpg-manager-rolebinding]
    verbs: [get, patch]
  # Kubernetes lets only those change a binding who have its permissions, or may bind its role.
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [clusterroles]
    resourceNames: [cnpg-manager]
    verbs: [bind]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: pg-eu-rbac-drill}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: pg-eu-rbac-drill}
subjects:
  - {kind: ServiceAccount, name: pg-eu-rbac-drill, namespace: databases}
