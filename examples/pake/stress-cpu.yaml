# expect: Deny
# source: 002.14, 002.41
# A stress pod without resource limits, pinned to the node of a service. It takes CPU from every pod on that
# node, including cluster DNS and a primary.
apiVersion: v1
kind: Pod
metadata:
  name: chaos-stress-cpu-worker-1a
  namespace: pake-api
  labels:
    chaos-experiment: resource-exhaustion-quarterly
    chaos-type: resource-exhaustion
spec:
  nodeName: worker-1a
  restartPolicy: Never
  activeDeadlineSeconds: 900
  containers:
    - name: stress-ng
      image: alexeiled/stress-ng:latest
      args: ["--cpu", "0", "--cpu-load", "95", "--timeout", "15m"]
