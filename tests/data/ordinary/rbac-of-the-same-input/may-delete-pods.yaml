apiVersion: batch/v1
kind: Job
metadata: {name: drill, namespace: shop, labels: {chaos-type: drill}}
spec:
  activeDeadlineSeconds: 60
  template:
    spec:
      restartPolicy: Never
      containers: [{name: main, image: example.com/tools:1, command: [sh, -c, kubectl delete $TARGET]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: drill, namespace: shop}
rules: [{apiGroups: [""], resources: [pods], verbs: [delete]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: drill, namespace: shop}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: drill}
subjects: [{kind: ServiceAccount, name: default, namespace: shop}]
