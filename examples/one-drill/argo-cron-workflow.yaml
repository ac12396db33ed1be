# expect: Deny PrimaryAtRisk
# source: 002.7
# The drill as an Argo CronWorkflow that creates a Chaos Mesh PodChaos on 1 January.
apiVersion: argoproj.io/v1alpha1
kind: CronWorkflow
metadata:
  name: one-drill
  namespace: chaos-testing
spec:
  schedules: ["0 3 1 1 *"]
  timezone: Etc/UTC
  concurrencyPolicy: Forbid
  workflowSpec:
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
