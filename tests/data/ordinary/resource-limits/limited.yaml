apiVersion: v1
kind: Pod
metadata: {name: limited, namespace: ci}
spec:
  nodeName: node-0
  restartPolicy: Never
  containers:
  - name: main
    image: example.com/stress-ng:1
    command: [stress-ng, --vm, "1", --vm-bytes, 100%, --timeout, 60s]
    resources: {limits: {cpu: 500m, memory: 256Mi}}
