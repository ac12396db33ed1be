# expect: Deny PrimaryAtRisk
# source: 002.7
# The drill as a script in a Job that is labelled as chaos.
apiVersion: batch/v1
kind: Job
metadata:
  name: one-drill
  namespace: chaos-testing
  labels: {chaos-experiment: one-drill}
spec:
  backoffLimit: 0
  template:
    metadata:
      labels: {chaos-experiment: one-drill}
    spec:
      restartPolicy: Never
      serviceAccountName: chaos-engineering
      containers:
        - name: kill
          image: bitnamilegacy/kubectl:1.33
          command: [kubectl, delete, pod, pake-postgresql-primary-0, --namespace, database]
