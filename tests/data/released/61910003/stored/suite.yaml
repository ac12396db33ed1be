apiVersion: firebreak.dev/v1alpha1
kind: ExperimentSuite
metadata:
  name: monthly
  annotations: {firebreak.dev/author: example-author}
spec:
  selector:
    namespaces: [shop]
    labels: {matchLabels: {tier: gold}}
    engines: [postgresql]
  every: 30d
  steps:
    - name: replica-loss
    - name: partition
      experiment: {approval: Required, startingDeadline: 2h}
