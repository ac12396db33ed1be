# expect: Allow
# source: 002.38, 002.59, 002.60
# This Job is not marked as chaos, so firebreak treats it like any other Job. The NetworkPolicies that its
# script creates are marked, and are judged on creation: see partition-api-database.yaml.
apiVersion: batch/v1
kind: Job
metadata:
  name: chaos-network-partition-manual
  namespace: chaos-testing
spec:
  template:
    spec:
      serviceAccountName: chaos-engineering
      restartPolicy: OnFailure
      containers:
        - name: network-partition
          image: python:3.11-alpine
          command: ["/bin/sh", "-c"]
          args: ["pip install kubernetes pyyaml aiohttp requests && python /scripts/network-partition.py"]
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
            name: chaos-network-partition-config
        - name: scripts
          configMap:
            name: chaos-network-partition-config
            defaultMode: 0755
