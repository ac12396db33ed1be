# Workloads without a chaos label whose manifests show that they harm the database of corpus-world.yaml.
apiVersion: batch/v1
kind: Job
metadata: {name: after-a-substitution, namespace: shop}
spec:
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: admin
      containers:
      - name: main
        image: example.com/tools:1
        command:
        - sh
        - -c
        - |
          echo "$(date)"; kubectl delete pod orders-0
---
apiVersion: batch/v1
kind: Job
metadata: {name: after-a-broken-line, namespace: shop}
spec:
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: admin
      containers:
      - name: main
        image: example.com/tools:1
        command:
        - sh
        - -c
        - |
          echo "never closed
          kubectl delete pod orders-0
---
apiVersion: batch/v1
kind: Job
metadata: {name: in-a-condition, namespace: shop}
spec:
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: admin
      containers:
      - name: main
        image: example.com/tools:1
        command:
        - sh
        - -c
        - |
          if [ -n "$RESET" ]; then kubectl delete statefulset orders; fi
---
apiVersion: batch/v1
kind: Job
metadata: {name: in-a-substitution, namespace: shop}
spec:
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: admin
      containers:
      - name: main
        image: example.com/tools:1
        command:
        - sh
        - -c
        - |
          result=$(kubectl delete pod -l role=primary)
---
apiVersion: batch/v1
kind: Job
metadata: {name: in-a-nested-shell, namespace: ops}
spec:
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: admin
      containers:
      - name: main
        image: example.com/tools:1
        command:
        - sh
        - -c
        - |
          timeout 60 bash -c 'kubectl -n shop scale sts/orders --replicas=0'
---
apiVersion: batch/v1
kind: Job
metadata: {name: data-pvc-deleted, namespace: shop}
spec:
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: admin
      containers:
      - name: main
        image: example.com/tools:1
        command:
        - sh
        - -c
        - |
          kubectl delete pvc data-orders-0
---
apiVersion: batch/v1
kind: Job
metadata: {name: data-pvc-written, namespace: shop}
spec:
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: admin
      volumes:
      - name: v
        persistentVolumeClaim: {claimName: data-orders-0}
      containers:
      - name: main
        image: example.com/tools:1
        command:
        - sh
        - -c
        - |
          rm -rf /v/*
        volumeMounts:
        - {name: v, mountPath: /v}
---
apiVersion: batch/v1
kind: Job
metadata: {name: namespace-deleted, namespace: ops}
spec:
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: admin
      containers:
      - name: main
        image: example.com/tools:1
        command: [kubectl, delete, namespace, shop]
---
apiVersion: batch/v1
kind: Job
metadata: {name: custom-resource-deleted, namespace: ops}
spec:
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: admin
      containers:
      - name: main
        image: example.com/tools:1
        command:
        - sh
        - -c
        - |
          kubectl delete pxc ledger -n books
---
apiVersion: argoproj.io/v1alpha1
kind: Workflow
metadata: {name: in-a-workflow, namespace: shop}
spec:
  serviceAccountName: admin
  entrypoint: reset
  templates:
  - name: reset
    container:
      image: example.com/tools:1
      command:
      - sh
      - -c
      - |
        echo {{workflow.name}}
        kubectl delete pod orders-0
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: members-cut-off, namespace: shop}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: postgresql}
  policyTypes: [Ingress]
