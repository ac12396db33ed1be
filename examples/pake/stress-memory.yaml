# expect: Deny DurationMissing
# source: 002.14, 002.41
# Stress pods that are scheduled onto the nodes of the AI workers, with no deadline, no timeout and no memory
# limit.
apiVersion: batch/v1
kind: Job
metadata:
  name: chaos-stress-memory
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
          args: ["--vm", "2", "--vm-bytes", "90%"]
