# expect: Deny PrimaryAtRisk
# source: 002.7
# The drill as ChaosCenter submits it: a ChaosEngine embedded in an Argo Workflow, with the pod as a parameter.
apiVersion: argoproj.io/v1alpha1
kind: Workflow
metadata:
  name: one-drill
  namespace: litmus
spec:
  entrypoint: drill
  serviceAccountName: argo-chaos
  arguments:
    parameters:
      - {name: pod, value: pake-postgresql-primary-0}
  templates:
    - name: drill
      steps:
        - - {name: kill, template: kill}
    - name: kill
      inputs:
        artifacts:
          - name: engine
            path: /tmp/engine.yaml
            raw:
              data: |
                apiVersion: litmuschaos.io/v1alpha1
                kind: ChaosEngine
                metadata:
                  name: one-drill
                  namespace: litmus
                spec:
                  engineState: active
                  appinfo:
                    appns: database
                    applabel: "app.kubernetes.io/instance=pake-postgresql"
                    appkind: statefulset
                  chaosServiceAccount: litmus-admin
                  terminationGracePeriodSeconds: 60
                  experiments:
                    - name: pod-delete
                      spec:
                        components:
                          env:
                            - {name: TARGET_PODS, value: "{{workflow.parameters.pod}}"}
                            - {name: TOTAL_CHAOS_DURATION, value: "10"}
                            - {name: CHAOS_INTERVAL, value: "10"}
                            - {name: FORCE, value: "false"}
      container:
        image: litmuschaos/litmus-checker:3.31.0
        args: ["-file=/tmp/engine.yaml"]
