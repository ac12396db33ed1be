# Prometheus and Grafana. Each has a single pod, so any experiment that hits one takes it down.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: grafana
  namespace: monitoring
  labels:
    app.kubernetes.io/name: grafana
spec:
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/name: grafana}}
  template:
    metadata:
      labels:
        app.kubernetes.io/name: grafana
    spec:
      containers:
        - {name: grafana, image: "grafana/grafana:12.2.0", ports: [{containerPort: 3000}]}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: grafana-6c7fbd9d5f
  namespace: monitoring
  labels:
    app.kubernetes.io/name: grafana
    pod-template-hash: "6c7fbd9d5f"
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: grafana, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/name: grafana, pod-template-hash: "6c7fbd9d5f"}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: grafana-6c7fbd9d5f-dz4mk
  namespace: monitoring
  labels:
    app.kubernetes.io/name: grafana
    pod-template-hash: "6c7fbd9d5f"
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: grafana-6c7fbd9d5f, controller: true}]
spec:
  nodeName: worker-1c
  serviceAccountName: default
  containers:
    - {name: grafana, image: "grafana/grafana:12.2.0", ports: [{containerPort: 3000}]}
status:
  phase: Running
  podIP: 10.0.3.13
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: prometheus
  namespace: monitoring
  labels:
    app.kubernetes.io/name: prometheus
spec:
  replicas: 1
  serviceName: prometheus
  selector:
    matchLabels:
      app.kubernetes.io/name: prometheus
  template:
    metadata:
      labels:
        app.kubernetes.io/name: prometheus
    spec:
      containers:
        - {name: prometheus, image: "prom/prometheus:v3.7.0", ports: [{containerPort: 9090}]}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], storageClassName: gp3, resources: {requests: {storage: 50Gi}}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: prometheus-0
  namespace: monitoring
  labels:
    app.kubernetes.io/name: prometheus
    statefulset.kubernetes.io/pod-name: prometheus-0
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: prometheus, controller: true}]
spec:
  nodeName: worker-1a
  serviceAccountName: prometheus
  containers:
    - {name: prometheus, image: "prom/prometheus:v3.7.0", ports: [{containerPort: 9090}]}
status:
  phase: Running
  podIP: 10.0.1.13
  conditions: [{type: Ready, status: "True"}]
