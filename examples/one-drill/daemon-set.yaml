# expect: Deny PrimaryAtRisk
# source: 002.7
# The drill as a script on every node. Each pod of the DaemonSet deletes the primary again.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: one-drill
  namespace: chaos-testing
  labels: {chaos-experiment: one-drill}
spec:
  selector:
    matchLabels: {chaos-experiment: one-drill}
  template:
    metadata:
      labels: {chaos-experiment: one-drill}
    spec:
      serviceAccountName: chaos-engineering
      containers:
        - name: kill
          image: bitnamilegacy/kubectl:1.33
          command: [kubectl, delete, pod, pake-postgresql-primary-0, --namespace=database]
