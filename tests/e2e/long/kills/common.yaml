# The objects in every layout's namespace.
apiVersion: v1
kind: Service
metadata: {name: members}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {e2e: member}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: member}
---
# Patroni and Vault label their pods, and Patroni stores its state in ConfigMaps.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: member}
rules:
  - {apiGroups: [""], resources: [configmaps], verbs: [create, delete, get, list, patch, update, watch]}
  - {apiGroups: [""], resources: [pods], verbs: [get, list, patch, update, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: member}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: member}
subjects: [{kind: ServiceAccount, name: member}]
