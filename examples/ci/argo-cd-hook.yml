# Checks an application's chaos objects before Argo CD applies any of them, and fails the sync if one is
# denied. The webhook would also deny it, but only after some of the other objects were applied. See
# docs/guides/ci.md.
#
# The manifests to check. With kustomize, a configMapGenerator builds this ConfigMap from the files that are applied.
apiVersion: v1
kind: ConfigMap
metadata:
  name: chaos-to-judge
  namespace: chaos-testing
  annotations:
    argocd.argoproj.io/hook: PreSync
    argocd.argoproj.io/hook-delete-policy: BeforeHookCreation
data:
  api-pod-kill.yaml: |
    apiVersion: chaos-mesh.org/v1alpha1
    kind: PodChaos
    metadata:
      name: api-pod-kill
      namespace: chaos-testing
    spec:
      action: pod-kill
      mode: one
      selector:
        namespaces: [pake-api]
        labelSelectors: {app: pake-api}
---
# In-cluster kubeconfig that authenticates as the pod's ServiceAccount.
apiVersion: v1
kind: ConfigMap
metadata:
  name: chaos-judge-access
  namespace: chaos-testing
  annotations:
    argocd.argoproj.io/hook: PreSync
    argocd.argoproj.io/hook-delete-policy: BeforeHookCreation
data:
  kubeconfig: |
    apiVersion: v1
    kind: Config
    current-context: here
    contexts:
      - name: here
        context: {cluster: here, user: pod}
    clusters:
      - name: here
        cluster:
          server: https://kubernetes.default.svc
          certificate-authority: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt
    users:
      - name: pod
        user: {tokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: chaos-judge
  namespace: chaos-testing
  annotations:
    argocd.argoproj.io/hook: PreSync
    argocd.argoproj.io/hook-delete-policy: BeforeHookCreation
---
# Grants read access only to the objects that verdicts depend on. The role is installed with firebreak.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: chaos-judge
  annotations:
    argocd.argoproj.io/hook: PreSync
    argocd.argoproj.io/hook-delete-policy: BeforeHookCreation
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: firebreak-viewer
subjects:
  - kind: ServiceAccount
    name: chaos-judge
    namespace: chaos-testing
---
apiVersion: batch/v1
kind: Job
metadata:
  name: chaos-judge
  namespace: chaos-testing
  annotations:
    argocd.argoproj.io/hook: PreSync
    argocd.argoproj.io/hook-delete-policy: BeforeHookCreation
spec:
  # Retrying does not change a denial.
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: chaos-judge
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: firebreak
          image: firebreak:0.7.0
          args: [check, /chaos, --kubeconfig, /access/kubeconfig]
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: chaos, mountPath: /chaos}
            - {name: access, mountPath: /access}
      volumes:
        - name: chaos
          configMap: {name: chaos-to-judge}
        - name: access
          configMap: {name: chaos-judge-access}
