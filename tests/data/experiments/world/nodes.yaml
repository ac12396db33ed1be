# Three zones, and in each a node for the members of each database and one for everything else: so a node that is
# drained takes one member along and nothing that is protected, but for what runs on every node.
---
apiVersion: v1
kind: Node
metadata:
  name: pxc-1a
  labels: {kubernetes.io/hostname: pxc-1a, kubernetes.io/os: linux, pool: pxc, topology.kubernetes.io/region: us-east-1, topology.kubernetes.io/zone: us-east-1a}
spec: {providerID: 'aws:///us-east-1a/i-pxc-1a'}
status:
  conditions:
    - {type: Ready, status: 'True'}
---
apiVersion: v1
kind: Node
metadata:
  name: pxc-1c
  labels: {kubernetes.io/hostname: pxc-1c, kubernetes.io/os: linux, pool: pxc, topology.kubernetes.io/region: us-east-1, topology.kubernetes.io/zone: us-east-1c}
spec: {providerID: 'aws:///us-east-1c/i-pxc-1c'}
status:
  conditions:
    - {type: Ready, status: 'True'}
---
apiVersion: v1
kind: Node
metadata:
  name: pxc-1d
  labels: {kubernetes.io/hostname: pxc-1d, kubernetes.io/os: linux, pool: pxc, topology.kubernetes.io/region: us-east-1, topology.kubernetes.io/zone: us-east-1d}
spec: {providerID: 'aws:///us-east-1d/i-pxc-1d'}
status:
  conditions:
    - {type: Ready, status: 'True'}
---
apiVersion: v1
kind: Node
metadata:
  name: pg-1a
  labels: {kubernetes.io/hostname: pg-1a, kubernetes.io/os: linux, pool: pg, topology.kubernetes.io/region: us-east-1, topology.kubernetes.io/zone: us-east-1a}
spec: {providerID: 'aws:///us-east-1a/i-pg-1a'}
status:
  conditions:
    - {type: Ready, status: 'True'}
---
apiVersion: v1
kind: Node
metadata:
  name: pg-1c
  labels: {kubernetes.io/hostname: pg-1c, kubernetes.io/os: linux, pool: pg, topology.kubernetes.io/region: us-east-2, topology.kubernetes.io/zone: us-east-1c}
spec: {providerID: 'aws:///us-east-1c/i-pg-1c'}
status:
  conditions:
    - {type: Ready, status: 'True'}
---
apiVersion: v1
kind: Node
metadata:
  name: pg-1d
  labels: {kubernetes.io/hostname: pg-1d, kubernetes.io/os: linux, pool: pg, topology.kubernetes.io/region: us-west-2, topology.kubernetes.io/zone: us-east-1d}
spec: {providerID: 'aws:///us-east-1d/i-pg-1d'}
status:
  conditions:
    - {type: Ready, status: 'True'}
---
apiVersion: v1
kind: Node
metadata:
  name: sql-1a
  labels: {kubernetes.io/hostname: sql-1a, kubernetes.io/os: linux, pool: sql, topology.kubernetes.io/region: us-east-1, topology.kubernetes.io/zone: us-east-1a}
spec: {providerID: 'aws:///us-east-1a/i-sql-1a'}
status:
  conditions:
    - {type: Ready, status: 'True'}
---
apiVersion: v1
kind: Node
metadata:
  name: sql-1c
  labels: {kubernetes.io/hostname: sql-1c, kubernetes.io/os: linux, pool: sql, topology.kubernetes.io/region: us-east-1, topology.kubernetes.io/zone: us-east-1c}
spec: {providerID: 'aws:///us-east-1c/i-sql-1c'}
status:
  conditions:
    - {type: Ready, status: 'True'}
---
apiVersion: v1
kind: Node
metadata:
  name: sql-1d
  labels: {kubernetes.io/hostname: sql-1d, kubernetes.io/os: linux, pool: sql, topology.kubernetes.io/region: us-east-1, topology.kubernetes.io/zone: us-east-1d}
spec: {providerID: 'aws:///us-east-1d/i-sql-1d'}
status:
  conditions:
    - {type: Ready, status: 'True'}
---
apiVersion: v1
kind: Node
metadata:
  name: app-1a
  labels: {kubernetes.io/hostname: app-1a, kubernetes.io/os: linux, pool: app, topology.kubernetes.io/region: us-east-1, topology.kubernetes.io/zone: us-east-1a}
spec: {providerID: 'aws:///us-east-1a/i-app-1a'}
status:
  conditions:
    - {type: Ready, status: 'True'}
---
apiVersion: v1
kind: Node
metadata:
  name: app-1c
  labels: {kubernetes.io/hostname: app-1c, kubernetes.io/os: linux, pool: app, topology.kubernetes.io/region: us-east-1, topology.kubernetes.io/zone: us-east-1c}
spec: {providerID: 'aws:///us-east-1c/i-app-1c'}
status:
  conditions:
    - {type: Ready, status: 'True'}
---
apiVersion: v1
kind: Node
metadata:
  name: app-1d
  labels: {kubernetes.io/hostname: app-1d, kubernetes.io/os: linux, pool: app, topology.kubernetes.io/region: us-east-1, topology.kubernetes.io/zone: us-east-1d}
spec: {providerID: 'aws:///us-east-1d/i-app-1d'}
status:
  conditions:
    - {type: Ready, status: 'True'}
---
apiVersion: v1
kind: Node
metadata:
  name: control-1a
  labels: {kubernetes.io/hostname: control-1a, kubernetes.io/os: linux, pool: control, topology.kubernetes.io/region: us-east-1, topology.kubernetes.io/zone: us-east-1a}
spec:
  providerID: aws:///us-east-1a/i-control-1a
  taints:
    - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
status:
  conditions:
    - {type: Ready, status: 'True'}
