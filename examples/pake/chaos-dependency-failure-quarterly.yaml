# expect: Deny Unresolvable
# source: 002.4, 002.37, 002.38
# The fault is in a script, so the manifest does not bound it. The Job installs packages from the network at
# startup, and restarts after a crash even if it has already injected the fault.
apiVersion: batch/v1
kind: Job
metadata:
  name: chaos-dependency-failure-quarterly
  namespace: chaos-testing
  labels:
    chaos-experiment: chaos-dependency-failure-quarterly
    chaos-type: dependency-failure
spec:
  template:
    metadata:
      labels:
        chaos-experiment: chaos-dependency-failure-quarterly
        chaos-type: dependency-failure
    spec:
      serviceAccountName: chaos-engineering
      restartPolicy: OnFailure
      containers:
        - name: dependency-failure
          image: python:3.11-alpine
          command: ["/bin/sh", "-c"]
          args: ["pip install kubernetes pyyaml aiohttp requests && python /scripts/dependency-failure.py"]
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
            name: chaos-dependency-failure-config
        - name: scripts
          configMap:
            name: chaos-dependency-failure-config
            defaultMode: 0755
