# expect: Deny Unresolvable
# source: 002.1, 002.6, 002.38
# Runs on the 15th of each month. The fault is in a script, so the manifest does not bound it. The Job
# installs packages from the network at startup, and restarts after a crash even if it has already
# injected the fault.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: chaos-pod-kill-monthly
  namespace: chaos-testing
  labels:
    chaos-experiment: chaos-pod-kill-monthly
spec:
  schedule: "0 10 15 * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    metadata:
      labels:
        chaos-experiment: chaos-pod-kill-monthly
    spec:
      template:
        metadata:
          labels:
            chaos-experiment: chaos-pod-kill-monthly
        spec:
          serviceAccountName: chaos-engineering
          restartPolicy: OnFailure
          containers:
            - name: pod-kill
              image: python:3.11-alpine
              command: ["/bin/sh", "-c"]
              args: ["pip install kubernetes pyyaml aiohttp requests && python /scripts/pod-kill.py"]
              env:
                - name: CONFIG_PATH
                  value: /etc/config/config.yaml
              volumeMounts:
                - name: config
                  mountPath: /etc/config
                - name: scripts
                  mountPath: /scripts
          volumes:
            - name: config
              configMap:
                name: chaos-pod-kill-config
            - name: scripts
              configMap:
                name: chaos-pod-kill-config
                defaultMode: 0755
