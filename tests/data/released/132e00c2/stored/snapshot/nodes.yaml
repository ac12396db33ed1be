# recorded at 2027-01-04T21:49:29Z by firebreak 0.6.0: use `--now 2027-01-04T21:49:29Z` to judge as of that time
---
apiVersion: v1
kind: Node
metadata:
  labels:
    beta.kubernetes.io/os: linux
    kubernetes.io/hostname: node-1
    kubernetes.io/os: linux
    topology.kubernetes.io/zone: zone-1
  name: node-1
spec: {}
status:
  allocatable:
    cpu: 1k
    memory: 1Ti
    pods: 1M
  conditions:
  - status: "True"
    type: Ready
  - status: "False"
    type: MemoryPressure
  - status: "False"
    type: DiskPressure
  - status: "False"
    type: PIDPressure
  - status: "False"
    type: NetworkUnavailable
---
apiVersion: v1
kind: Node
metadata:
  labels:
    beta.kubernetes.io/os: linux
    kubernetes.io/hostname: node-2
    kubernetes.io/os: linux
    topology.kubernetes.io/zone: zone-2
  name: node-2
spec: {}
status:
  allocatable:
    cpu: 1k
    memory: 1Ti
    pods: 1M
  conditions:
  - status: "True"
    type: Ready
  - status: "False"
    type: MemoryPressure
  - status: "False"
    type: DiskPressure
  - status: "False"
    type: PIDPressure
  - status: "False"
    type: NetworkUnavailable
---
apiVersion: v1
kind: Node
metadata:
  labels:
    beta.kubernetes.io/os: linux
    kubernetes.io/hostname: node-3
    kubernetes.io/os: linux
    topology.kubernetes.io/zone: zone-3
  name: node-3
spec: {}
status:
  allocatable:
    cpu: 1k
    memory: 1Ti
    pods: 1M
  conditions:
  - status: "True"
    type: Ready
  - status: "False"
    type: MemoryPressure
  - status: "False"
    type: DiskPressure
  - status: "False"
    type: PIDPressure
  - status: "False"
    type: NetworkUnavailable
