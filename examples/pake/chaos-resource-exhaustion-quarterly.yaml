# expect: Deny Unresolvable
# source: 002.3, 002.37, 002.38
# The fault is in a script, so the manifest does not bound it. The Job installs packages from the network at
# startup, and restarts after a crash even if it has already injected the fault.
apiVersion: batch/v1
kind: Job
metadata:
  name: chaos-resource-exhaustion-quarterly
  namespace: chaos-testing
  labels:
    chaos-experiment: chaos-resource-exhaustion-quarterly
    chaos-type: resource-exhaustion
spec:
  template:
    metadata:
      labels:
        chaos-experiment: chaos-resource-exhaustion-quarterly
        chaos-type: resource-exhaustion
    spec:
      serviceAccountName: chaos-engineering
      restartPolicy: OnFailure
      containers:
        - name: resource-exhaustion
          image: python:3.11-alpine
          command: ["/bin/sh", "-c"]
          args: ["pip install kubernetes pyyaml aiohttp requests && python /scripts/resource-exhaustion.py"]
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
            name: chaos-resource-exhaustion-config
        - name: scripts
          configMap:
            name: chaos-resource-exhaustion-config
            defaultMode: 0755
