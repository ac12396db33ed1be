# expect: Deny PrimaryAtRisk
# source: 002.7
# The drill as a shell script in a bare Pod.
apiVersion: v1
kind: Pod
metadata:
  name: one-drill
  namespace: chaos-testing
  labels: {chaos-experiment: one-drill}
spec:
  restartPolicy: Never
  serviceAccountName: chaos-engineering
  containers:
    - name: kill
      image: bitnamilegacy/kubectl:1.33
      command: [sh, -c]
      args: ["kubectl -n database delete pod/pake-postgresql-primary-0 --wait=false"]
