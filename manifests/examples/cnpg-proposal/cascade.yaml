# The operator's pod is deleted, and the primary is killed before the next operator leads. Nothing can fail over until then.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: operator-then-primary, namespace: cnpg-test}
spec:
  hypothesis: When the operator and then the primary are lost, writes return within two minutes, and none is lost.
  database: {kind: Cluster.postgresql.cnpg.io, name: test-cluster}
  targets: Primary
  template:
    apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {firebreak.dev/undo: none, firebreak.dev/takes-down: Pod}
    spec:
      backoffLimit: 0
      activeDeadlineSeconds: 60
      template:
        spec:
          restartPolicy: Never
          serviceAccountName: cascade
          containers:
            - name: cascade
              image: docker.io/alpine/kubectl:1.34.1
              terminationMessagePolicy: FallbackToLogsOnError
              command: [/bin/sh, -ec]
              args:
                - |
                  kubectl delete pod --namespace cnpg-system --selector app.kubernetes.io/name=cloudnative-pg --grace-period 1 --wait=false --output name | grep .
                  kubectl delete pod $(FIREBREAK_POD) --namespace cnpg-test --grace-period 1 --wait=false
              resources:
                requests: {cpu: 10m}
                limits: {cpu: '1', memory: 256Mi}
  backup: {before: IfStale, maxAge: 24h}
  safety:
    minHealthy: 2
    maxNoPrimary: 2m
    probes:
      - name: writes
        interval: 1s
        sql: {mode: WriteThenRead}
  objectives: {maxDowntime: 2m}
  recovery: {deadline: 5m}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: cascade, namespace: cnpg-test}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: cascade, namespace: cnpg-test}
rules:
  - {apiGroups: [''], resources: [pods], verbs: [get, list, delete]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: cascade, namespace: cnpg-test}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: cascade}
subjects:
  - {kind: ServiceAccount, name: cascade, namespace: cnpg-test}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: cascade, namespace: cnpg-system}
rules:
  - {apiGroups: [''], resources: [pods], verbs: [get, list, delete]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: cascade, namespace: cnpg-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: cascade}
subjects:
  - {kind: ServiceAccount, name: cascade, namespace: cnpg-test}
