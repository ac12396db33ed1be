# This is a Job, not a SanctionedExperiment, because it changes stored data. Take a backup first. The Secret's name does
# not identify its owner, so firebreak assumes the worst that the Job's ServiceAccount can do: harm to every pod in the
# namespace.
apiVersion: batch/v1
kind: Job
metadata:
  name: c29-server-certificate-deleted
  namespace: databases
  labels:
    firebreak.dev/library: C29
    firebreak.dev/engine: CloudNativePG
    chaos-experiment: c29-server-certificate-deleted
  annotations:
    firebreak.dev/expects: Exempt ActionDenied, EffectDenied, PrimaryAtRisk, QuorumLost, MinHealthyBreached
    firebreak.dev/exemption: drill-security
    firebreak.dev/components: Services, ClusterVersions
    firebreak.dev/hypothesis: After the server certificate's Secret is deleted under load, it is recreated, new connections work within two minutes, and there is no failover.
    firebreak.dev/deadline: 120s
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
            - kubectl delete secret pg-eu-server -n databases
          resources:
            limits: {cpu: '1', memory: 256Mi}
