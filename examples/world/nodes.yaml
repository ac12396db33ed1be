# Three workers, one per availability zone, so a node, a zone and a database member fail together.
---
apiVersion: v1
kind: Node
metadata:
  name: worker-1a
  labels:
    kubernetes.io/hostname: worker-1a
    kubernetes.io/os: linux
    node.kubernetes.io/instance-type: m5.large
    topology.kubernetes.io/region: us-east-1
    topology.kubernetes.io/zone: us-east-1a
spec:
  providerID: aws:///us-east-1a/i-0123456789abcdefa
status:
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: v1
kind: Node
metadata:
  name: worker-1c
  labels:
    kubernetes.io/hostname: worker-1c
    kubernetes.io/os: linux
    node.kubernetes.io/instance-type: m5.large
    topology.kubernetes.io/region: us-east-1
    topology.kubernetes.io/zone: us-east-1c
spec:
  providerID: aws:///us-east-1c/i-0123456789abcdefc
status:
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: v1
kind: Node
metadata:
  name: worker-1d
  labels:
    kubernetes.io/hostname: worker-1d
    kubernetes.io/os: linux
    node.kubernetes.io/instance-type: m5.large
    topology.kubernetes.io/region: us-east-1
    topology.kubernetes.io/zone: us-east-1d
spec:
  providerID: aws:///us-east-1d/i-0123456789abcdefd
status:
  conditions: [{type: Ready, status: "True"}]
