# This is a Job, not a SanctionedExperiment. Take a backup first, choose your own password, and configure it in the
# application. firebreak assumes the worst that the Job's ServiceAccount can do in this namespace.
apiVersion: batch/v1
kind: Job
metadata:
  name: c30-application-secret-rotated
  namespace: databases
  labels:
    firebreak.dev/library: C30
    firebreak.dev/engine: CloudNativePG
    chaos-experiment: c30-application-secret-rotated
  annotations:
    firebreak.dev/expects: Exempt ActionDenied, EffectDenied, PrimaryAtRisk, QuorumLost, MinHealthyBreached
    firebreak.dev/exemption: drill-security
    firebreak.dev/components: Services
    firebreak.dev/hypothesis: After the application's password is changed under load, existing sessions continue, and the new password works within a minute.
    firebreak.dev/deadline: 60s
spec:
  suspend: true
  backoffLimit: 0
  activeDeadlineSeconds: 600
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: secret-drill
      containers:
        - name: drill
          image: kubectl:1.34
          command: [/bin/sh, -c]
          args:
            - kubectl patch secret pg-eu-app -n databases --type merge --patch '{"stringData":{"password":"changed-for-the-drill"}}'
          resources:
            limits: {cpu: '1', memory: 256Mi}
