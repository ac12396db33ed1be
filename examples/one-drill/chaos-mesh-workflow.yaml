# expect: Deny PrimaryAtRisk
# source: 002.7
# The drill as a step of a Chaos Mesh Workflow.
apiVersion: chaos-mesh.org/v1alpha1
kind: Workflow
metadata:
  name: one-drill
  namespace: chaos-testing
spec:
  entry: drill
  templates:
    - name: drill
      templateType: Serial
      deadline: 10m
      children: [kill]
    - name: kill
      templateType: PodChaos
      deadline: 5m
      podChaos:
        action: pod-kill
        mode: one
        selector:
          pods:
            database: [pake-postgresql-primary-0]
        gracePeriod: 30
