apiVersion: apps/v1
kind: Deployment
metadata: {name: app}
spec:
  selector: {matchLabels: {app: app}}
  template:
    metadata: {labels: {app: app}}
    spec:
      terminationGracePeriodSeconds: 0
      containers:
        - name: app
          image: postgres:e2e
          command: [python3, /pods/application.py, $host, "$port"]
          volumeMounts: [{name: pods, mountPath: /pods}]
      volumes: [{name: pods, configMap: {name: pods}}]
---
apiVersion: v1
kind: Service
metadata: {name: app}
spec:
  selector: {app: app}
  ports: [{port: 80, targetPort: 8080}]
