# Infrastructure that the cluster and the chaos tools depend on: cluster DNS, kube-proxy, firebreak, Chaos Mesh,
# Litmus and Ceph. The control plane is managed, so its pods are not visible.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: coredns
  namespace: kube-system
  labels:
    k8s-app: kube-dns
spec:
  replicas: 2
  selector: {matchLabels: {k8s-app: kube-dns}}
  template:
    metadata:
      labels:
        k8s-app: kube-dns
    spec:
      containers:
        - {name: coredns, image: "coredns/coredns:v1.11.3", ports: [{containerPort: 53}]}
status: {replicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: coredns-5d78c9869d
  namespace: kube-system
  labels:
    k8s-app: kube-dns
    pod-template-hash: "5d78c9869d"
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: coredns, controller: true}]
spec:
  replicas: 2
  selector: {matchLabels: {k8s-app: kube-dns, pod-template-hash: "5d78c9869d"}}
status: {replicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: v1
kind: Pod
metadata:
  name: coredns-5d78c9869d-4xk2q
  namespace: kube-system
  labels:
    k8s-app: kube-dns
    pod-template-hash: "5d78c9869d"
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: coredns-5d78c9869d, controller: true}]
spec:
  nodeName: worker-1a
  serviceAccountName: coredns
  containers:
    - {name: coredns, image: "coredns/coredns:v1.11.3", ports: [{containerPort: 53}]}
status:
  phase: Running
  podIP: 10.0.1.10
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: v1
kind: Pod
metadata:
  name: coredns-5d78c9869d-v9w7t
  namespace: kube-system
  labels:
    k8s-app: kube-dns
    pod-template-hash: "5d78c9869d"
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: coredns-5d78c9869d, controller: true}]
spec:
  nodeName: worker-1c
  serviceAccountName: coredns
  containers:
    - {name: coredns, image: "coredns/coredns:v1.11.3", ports: [{containerPort: 53}]}
status:
  phase: Running
  podIP: 10.0.3.10
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: coredns
  namespace: kube-system
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      k8s-app: kube-dns
status: {expectedPods: 2, currentHealthy: 2, desiredHealthy: 1, disruptionsAllowed: 1}
---
apiVersion: v1
kind: Service
metadata:
  name: kube-dns
  namespace: kube-system
spec:
  ports: [{port: 53}]
  selector:
    k8s-app: kube-dns
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: kube-proxy
  namespace: kube-system
  labels:
    k8s-app: kube-proxy
spec:
  selector: {matchLabels: {k8s-app: kube-proxy}}
  template:
    metadata:
      labels:
        k8s-app: kube-proxy
    spec:
      containers:
        - {name: kube-proxy, image: "kube-proxy:v1.34.4"}
status: {desiredNumberScheduled: 3, currentNumberScheduled: 3, numberReady: 3}
---
apiVersion: v1
kind: Pod
metadata:
  name: kube-proxy-8hf2z
  namespace: kube-system
  labels:
    k8s-app: kube-proxy
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: kube-proxy, controller: true}]
spec:
  nodeName: worker-1a
  serviceAccountName: kube-proxy
  containers:
    - {name: kube-proxy, image: "kube-proxy:v1.34.4"}
status:
  phase: Running
  podIP: 10.0.1.11
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: v1
kind: Pod
metadata:
  name: kube-proxy-m4c6d
  namespace: kube-system
  labels:
    k8s-app: kube-proxy
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: kube-proxy, controller: true}]
spec:
  nodeName: worker-1c
  serviceAccountName: kube-proxy
  containers:
    - {name: kube-proxy, image: "kube-proxy:v1.34.4"}
status:
  phase: Running
  podIP: 10.0.3.11
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: v1
kind: Pod
metadata:
  name: kube-proxy-tq9xs
  namespace: kube-system
  labels:
    k8s-app: kube-proxy
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: kube-proxy, controller: true}]
spec:
  nodeName: worker-1d
  serviceAccountName: kube-proxy
  containers:
    - {name: kube-proxy, image: "kube-proxy:v1.34.4"}
status:
  phase: Running
  podIP: 10.0.4.10
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: firebreak
  namespace: firebreak
  labels:
    app.kubernetes.io/name: firebreak
spec:
  replicas: 2
  selector: {matchLabels: {app.kubernetes.io/name: firebreak}}
  template:
    metadata:
      labels:
        app.kubernetes.io/name: firebreak
    spec:
      containers:
        - {name: firebreak, image: "firebreak:latest", ports: [{containerPort: 8443}]}
status: {replicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: firebreak-6f9c5d4b7
  namespace: firebreak
  labels:
    app.kubernetes.io/name: firebreak
    pod-template-hash: "6f9c5d4b7"
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: firebreak, controller: true}]
spec:
  replicas: 2
  selector: {matchLabels: {app.kubernetes.io/name: firebreak, pod-template-hash: "6f9c5d4b7"}}
status: {replicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: v1
kind: Pod
metadata:
  name: firebreak-6f9c5d4b7-c2m8p
  namespace: firebreak
  labels:
    app.kubernetes.io/name: firebreak
    pod-template-hash: "6f9c5d4b7"
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: firebreak-6f9c5d4b7, controller: true}]
spec:
  nodeName: worker-1c
  serviceAccountName: firebreak
  containers:
    - {name: firebreak, image: "firebreak:latest", ports: [{containerPort: 8443}]}
status:
  phase: Running
  podIP: 10.0.3.12
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: v1
kind: Pod
metadata:
  name: firebreak-6f9c5d4b7-jx5rn
  namespace: firebreak
  labels:
    app.kubernetes.io/name: firebreak
    pod-template-hash: "6f9c5d4b7"
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: firebreak-6f9c5d4b7, controller: true}]
spec:
  nodeName: worker-1d
  serviceAccountName: firebreak
  containers:
    - {name: firebreak, image: "firebreak:latest", ports: [{containerPort: 8443}]}
status:
  phase: Running
  podIP: 10.0.4.11
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: chaos-controller-manager
  namespace: chaos-mesh
  labels:
    app.kubernetes.io/component: controller-manager
    app.kubernetes.io/instance: chaos-mesh
spec:
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/component: controller-manager, app.kubernetes.io/instance: chaos-mesh}}
  template:
    metadata:
      labels:
        app.kubernetes.io/component: controller-manager
        app.kubernetes.io/instance: chaos-mesh
    spec:
      containers:
        - {name: chaos-mesh, image: "chaos-mesh/chaos-mesh:v2.8.3"}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: chaos-controller-manager-7b6d9f8c55
  namespace: chaos-mesh
  labels:
    app.kubernetes.io/component: controller-manager
    app.kubernetes.io/instance: chaos-mesh
    pod-template-hash: "7b6d9f8c55"
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: chaos-controller-manager, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/component: controller-manager, app.kubernetes.io/instance: chaos-mesh, pod-template-hash: "7b6d9f8c55"}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: chaos-controller-manager-7b6d9f8c55-q7gkz
  namespace: chaos-mesh
  labels:
    app.kubernetes.io/component: controller-manager
    app.kubernetes.io/instance: chaos-mesh
    pod-template-hash: "7b6d9f8c55"
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: chaos-controller-manager-7b6d9f8c55, controller: true}]
spec:
  nodeName: worker-1d
  serviceAccountName: chaos-controller-manager
  containers:
    - {name: chaos-mesh, image: "chaos-mesh/chaos-mesh:v2.8.3"}
status:
  phase: Running
  podIP: 10.0.4.12
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: chaos-operator-ce
  namespace: litmus
  labels:
    name: chaos-operator
spec:
  replicas: 1
  selector: {matchLabels: {name: chaos-operator}}
  template:
    metadata:
      labels:
        name: chaos-operator
    spec:
      containers:
        - {name: chaos-operator, image: "litmuschaos/chaos-operator:3.31.0"}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: chaos-operator-ce-58c9bd7f64
  namespace: litmus
  labels:
    name: chaos-operator
    pod-template-hash: "58c9bd7f64"
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: chaos-operator-ce, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {name: chaos-operator, pod-template-hash: "58c9bd7f64"}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: chaos-operator-ce-58c9bd7f64-lw8vd
  namespace: litmus
  labels:
    name: chaos-operator
    pod-template-hash: "58c9bd7f64"
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: chaos-operator-ce-58c9bd7f64, controller: true}]
spec:
  nodeName: worker-1a
  serviceAccountName: litmus
  containers:
    - {name: chaos-operator, image: "litmuschaos/chaos-operator:3.31.0"}
status:
  phase: Running
  podIP: 10.0.1.12
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rook-ceph-osd-0
  namespace: rook-ceph
  labels:
    app: rook-ceph-osd
    ceph-osd-id: "0"
spec:
  replicas: 1
  selector: {matchLabels: {app: rook-ceph-osd, ceph-osd-id: "0"}}
  template:
    metadata:
      labels:
        app: rook-ceph-osd
        ceph-osd-id: "0"
    spec:
      containers:
        - {name: osd, image: "ceph/ceph:v19.2.3"}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: rook-ceph-osd-0-74c5d6b9f8
  namespace: rook-ceph
  labels:
    app: rook-ceph-osd
    ceph-osd-id: "0"
    pod-template-hash: "74c5d6b9f8"
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: rook-ceph-osd-0, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app: rook-ceph-osd, ceph-osd-id: "0", pod-template-hash: "74c5d6b9f8"}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: rook-ceph-osd-0-74c5d6b9f8-2nhtx
  namespace: rook-ceph
  labels:
    app: rook-ceph-osd
    ceph-osd-id: "0"
    pod-template-hash: "74c5d6b9f8"
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: rook-ceph-osd-0-74c5d6b9f8, controller: true}]
spec:
  nodeName: worker-1d
  serviceAccountName: rook-ceph-osd
  containers:
    - {name: osd, image: "ceph/ceph:v19.2.3"}
status:
  phase: Running
  podIP: 10.0.4.13
  conditions: [{type: Ready, status: "True"}]
