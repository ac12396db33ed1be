# expect: Deny Unresolvable
# source: 002.7
# The drill run by krkn. The scenario is inside the image, so it cannot be read from the Job.
apiVersion: batch/v1
kind: Job
metadata:
  name: one-drill
  namespace: chaos-testing
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: krkn
      containers:
        - name: pod-scenarios
          image: quay.io/krkn-chaos/krkn-hub:pod-scenarios
          env:
            - {name: NAMESPACE, value: ^database$}
            - {name: NAME_PATTERN, value: ^pake-postgresql-primary-0$}
