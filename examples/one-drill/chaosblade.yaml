# expect: Deny PrimaryAtRisk
# source: 002.7
# The drill as a ChaosBlade experiment.
apiVersion: chaosblade.io/v1alpha1
kind: ChaosBlade
metadata:
  name: one-drill
spec:
  experiments:
    - scope: pod
      target: pod
      action: delete
      desc: delete the pod
      matchers:
        - {name: namespace, value: [database]}
        - {name: names, value: [pake-postgresql-primary-0]}
        - {name: timeout, value: ["60"]}
