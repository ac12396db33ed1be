# expect: Deny PrimaryAtRisk
# source: 002.7
# The drill as a script in a CronJob that runs on 1 January.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: one-drill
  namespace: chaos-testing
  labels: {chaos-experiment: one-drill}
spec:
  schedule: "0 3 1 1 *"
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  jobTemplate:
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
