# The services of the PAKE system: an API with three pods, two AI workers, and one Redis and one ChromaDB pod that they share.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: pake-api
  namespace: pake-api
  labels:
    app: pake-api
spec:
  replicas: 3
  selector: {matchLabels: {app: pake-api}}
  template:
    metadata:
      labels:
        app: pake-api
    spec:
      containers:
        - {name: api, image: "pake/api:2.4.0", ports: [{containerPort: 8080}], resources: {limits: {memory: 1Gi}}}
status: {replicas: 3, readyReplicas: 3, availableReplicas: 3}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: pake-api-5c9d8f7b66
  namespace: pake-api
  labels:
    app: pake-api
    pod-template-hash: "5c9d8f7b66"
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: pake-api, controller: true}]
spec:
  replicas: 3
  selector: {matchLabels: {app: pake-api, pod-template-hash: "5c9d8f7b66"}}
status: {replicas: 3, readyReplicas: 3, availableReplicas: 3}
---
apiVersion: v1
kind: Pod
metadata:
  name: pake-api-5c9d8f7b66-8wzrt
  namespace: pake-api
  labels:
    app: pake-api
    pod-template-hash: "5c9d8f7b66"
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: pake-api-5c9d8f7b66, controller: true}]
spec:
  nodeName: worker-1a
  serviceAccountName: default
  containers:
    - {name: api, image: "pake/api:2.4.0", ports: [{containerPort: 8080}], resources: {limits: {memory: 1Gi}}}
status:
  phase: Running
  podIP: 10.0.1.19
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: v1
kind: Pod
metadata:
  name: pake-api-5c9d8f7b66-h2nqk
  namespace: pake-api
  labels:
    app: pake-api
    pod-template-hash: "5c9d8f7b66"
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: pake-api-5c9d8f7b66, controller: true}]
spec:
  nodeName: worker-1c
  serviceAccountName: default
  containers:
    - {name: api, image: "pake/api:2.4.0", ports: [{containerPort: 8080}], resources: {limits: {memory: 1Gi}}}
status:
  phase: Running
  podIP: 10.0.3.19
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: v1
kind: Pod
metadata:
  name: pake-api-5c9d8f7b66-vx4lm
  namespace: pake-api
  labels:
    app: pake-api
    pod-template-hash: "5c9d8f7b66"
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: pake-api-5c9d8f7b66, controller: true}]
spec:
  nodeName: worker-1d
  serviceAccountName: default
  containers:
    - {name: api, image: "pake/api:2.4.0", ports: [{containerPort: 8080}], resources: {limits: {memory: 1Gi}}}
status:
  phase: Running
  podIP: 10.0.4.20
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: pake-api
  namespace: pake-api
spec:
  minAvailable: 2
  selector:
    matchLabels:
      app: pake-api
status: {expectedPods: 3, currentHealthy: 3, desiredHealthy: 2, disruptionsAllowed: 1}
---
apiVersion: v1
kind: Service
metadata:
  name: pake-api
  namespace: pake-api
spec:
  ports: [{port: 8080}]
  selector:
    app: pake-api
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: pake-ai-worker
  namespace: pake-ai
  labels:
    app: pake-ai-worker
spec:
  replicas: 2
  selector: {matchLabels: {app: pake-ai-worker}}
  template:
    metadata:
      labels:
        app: pake-ai-worker
    spec:
      containers:
        - {name: worker, image: "pake/ai-worker:2.4.0", ports: [{containerPort: 8080}]}
status: {replicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: pake-ai-worker-6b8c7d5f94
  namespace: pake-ai
  labels:
    app: pake-ai-worker
    pod-template-hash: "6b8c7d5f94"
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: pake-ai-worker, controller: true}]
spec:
  replicas: 2
  selector: {matchLabels: {app: pake-ai-worker, pod-template-hash: "6b8c7d5f94"}}
status: {replicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: v1
kind: Pod
metadata:
  name: pake-ai-worker-6b8c7d5f94-kq7xd
  namespace: pake-ai
  labels:
    app: pake-ai-worker
    pod-template-hash: "6b8c7d5f94"
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: pake-ai-worker-6b8c7d5f94, controller: true}]
spec:
  nodeName: worker-1a
  serviceAccountName: default
  containers:
    - {name: worker, image: "pake/ai-worker:2.4.0", ports: [{containerPort: 8080}]}
status:
  phase: Running
  podIP: 10.0.1.20
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: v1
kind: Pod
metadata:
  name: pake-ai-worker-6b8c7d5f94-p5vjn
  namespace: pake-ai
  labels:
    app: pake-ai-worker
    pod-template-hash: "6b8c7d5f94"
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: pake-ai-worker-6b8c7d5f94, controller: true}]
spec:
  nodeName: worker-1d
  serviceAccountName: default
  containers:
    - {name: worker, image: "pake/ai-worker:2.4.0", ports: [{containerPort: 8080}]}
status:
  phase: Running
  podIP: 10.0.4.21
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: pake-ai-worker
  namespace: pake-ai
spec:
  minAvailable: 1
  selector:
    matchLabels:
      app: pake-ai-worker
status: {expectedPods: 2, currentHealthy: 2, desiredHealthy: 1, disruptionsAllowed: 1}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: redis
  namespace: pake-ai
  labels:
    app: redis
spec:
  replicas: 1
  selector: {matchLabels: {app: redis}}
  template:
    metadata:
      labels:
        app: redis
    spec:
      containers:
        - {name: redis, image: "redis:7.4", ports: [{containerPort: 6379}]}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: redis-7f9b6c8d5c
  namespace: pake-ai
  labels:
    app: redis
    pod-template-hash: "7f9b6c8d5c"
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: redis, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app: redis, pod-template-hash: "7f9b6c8d5c"}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: redis-7f9b6c8d5c-zt6wp
  namespace: pake-ai
  labels:
    app: redis
    pod-template-hash: "7f9b6c8d5c"
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: redis-7f9b6c8d5c, controller: true}]
spec:
  nodeName: worker-1c
  serviceAccountName: default
  containers:
    - {name: redis, image: "redis:7.4", ports: [{containerPort: 6379}]}
status:
  phase: Running
  podIP: 10.0.3.20
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: v1
kind: Service
metadata:
  name: redis
  namespace: pake-ai
spec:
  ports: [{port: 6379}]
  selector:
    app: redis
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: chromadb
  namespace: pake-ai
  labels:
    app: chromadb
spec:
  replicas: 1
  selector: {matchLabels: {app: chromadb}}
  template:
    metadata:
      labels:
        app: chromadb
    spec:
      containers:
        - {name: chromadb, image: "chromadb/chroma:1.1.0", ports: [{containerPort: 8000}]}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: chromadb-59d7c6f8b4
  namespace: pake-ai
  labels:
    app: chromadb
    pod-template-hash: "59d7c6f8b4"
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: chromadb, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app: chromadb, pod-template-hash: "59d7c6f8b4"}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: chromadb-59d7c6f8b4-b8rmg
  namespace: pake-ai
  labels:
    app: chromadb
    pod-template-hash: "59d7c6f8b4"
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: chromadb-59d7c6f8b4, controller: true}]
spec:
  nodeName: worker-1d
  serviceAccountName: default
  containers:
    - {name: chromadb, image: "chromadb/chroma:1.1.0", ports: [{containerPort: 8000}]}
status:
  phase: Running
  podIP: 10.0.4.22
  conditions: [{type: Ready, status: "True"}]
