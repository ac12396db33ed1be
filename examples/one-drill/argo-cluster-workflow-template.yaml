# expect: Deny PrimaryAtRisk
# source: 002.7
# The drill as a script in an Argo ClusterWorkflowTemplate.
apiVersion: argoproj.io/v1alpha1
kind: ClusterWorkflowTemplate
metadata:
  name: one-drill-chaos
spec:
  entrypoint: kill
  templates:
    - name: kill
      script:
        image: bitnamilegacy/kubectl:1.33
        command: [sh]
        source: kubectl delete pod pake-postgresql-primary-0 --namespace database
