# expect: Deny PrimaryAtRisk
# source: 002.7
# The drill as a Litmus ChaosSchedule that runs immediately.
apiVersion: litmuschaos.io/v1alpha1
kind: ChaosSchedule
metadata:
  name: one-drill
  namespace: litmus
spec:
  schedule:
    now: true
  engineTemplateSpec:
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
              - {name: TARGET_PODS, value: pake-postgresql-primary-0}
              - {name: TOTAL_CHAOS_DURATION, value: "10"}
              - {name: CHAOS_INTERVAL, value: "10"}
              - {name: FORCE, value: "false"}
