# The ServiceAccount of the workflows, which create chaos objects.
apiVersion: v1
kind: ServiceAccount
metadata: {name: argo-chaos}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: argo-chaos}
rules:
  - {apiGroups: [argoproj.io], resources: [workflowtaskresults], verbs: [create, patch]}
  - {apiGroups: [chaos-mesh.org], resources: [networkchaos, podchaos], verbs: [create, get]}
  - {apiGroups: [litmuschaos.io], resources: [chaosengines], verbs: [create, get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: argo-chaos}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: argo-chaos}
subjects: [{kind: ServiceAccount, name: argo-chaos}]
