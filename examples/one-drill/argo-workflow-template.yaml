# expect: Deny PrimaryAtRisk
# source: 002.7
# The drill as an Argo WorkflowTemplate. Nothing runs until a workflow references it.
apiVersion: argoproj.io/v1alpha1
kind: WorkflowTemplate
metadata:
  name: one-drill
  namespace: chaos-testing
spec:
  entrypoint: kill
  templates:
    - name: kill
      resource:
        action: create
        manifest: |
          apiVersion: chaos-mesh.org/v1alpha1
          kind: PodChaos
          metadata: {name: one-drill, namespace: chaos-testing}
          spec:
            action: pod-kill
            mode: one
            selector: {pods: {database: [pake-postgresql-primary-0]}}
            gracePeriod: 30
