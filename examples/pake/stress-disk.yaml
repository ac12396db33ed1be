# expect: Deny DurationMissing
# source: 002.14, 002.41
# Like stress-memory.yaml, but stresses the disks of those nodes, where other pods also store their data.
apiVersion: batch/v1
kind: Job
metadata:
  name: chaos-stress-disk
  namespace: pake-ai
  labels:
    chaos-experiment: resource-exhaustion-quarterly
    chaos-type: resource-exhaustion
spec:
  parallelism: 2
  completions: 2
  template:
    metadata:
      labels:
        chaos-experiment: resource-exhaustion-quarterly
        chaos-type: resource-exhaustion
    spec:
      restartPolicy: OnFailure
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector: {matchLabels: {app: pake-ai-worker}}
      containers:
        - name: stress-ng
          image: alexeiled/stress-ng:latest
          args: ["--hdd", "2", "--hdd-bytes", "80%"]
