# expect: Deny Unresolvable
# source: 002.36, 002.38
# Created manually from the CronJob, with the intent of setting DRY_RUN on it afterwards. That cannot work: the
# Job starts immediately, and its pod template is immutable.
apiVersion: batch/v1
kind: Job
metadata:
  name: chaos-pod-kill-manual
  namespace: chaos-testing
  annotations:
    cronjob.kubernetes.io/instantiate: manual
  labels:
    chaos-experiment: chaos-pod-kill-monthly
  ownerReferences: [{apiVersion: batch/v1, kind: CronJob, name: chaos-pod-kill-monthly, controller: true}]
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
