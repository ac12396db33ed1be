# expect: Deny Unresolvable
# source: 002.5, 002.37, 002.38
# Takes a region down for half an hour. The fault is in a script, so the manifest does not bound it. The Job
# installs packages from the network at startup, and restarts after a crash even if it has already injected the
# fault.
apiVersion: batch/v1
kind: Job
metadata:
  name: chaos-region-failover-annual
  namespace: chaos-testing
  labels:
    chaos-experiment: chaos-region-failover-annual
    chaos-type: region-failover
spec:
  template:
    metadata:
      labels:
        chaos-experiment: chaos-region-failover-annual
        chaos-type: region-failover
    spec:
      serviceAccountName: chaos-engineering
      restartPolicy: OnFailure
      containers:
        - name: region-failover
          image: python:3.11-alpine
          command: ["/bin/sh", "-c"]
          args: ["pip install kubernetes pyyaml aiohttp requests && python /scripts/region-failover.py"]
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
            name: chaos-region-failover-config
        - name: scripts
          configMap:
            name: chaos-region-failover-config
            defaultMode: 0755
