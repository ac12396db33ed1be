# A stateless workload. A new pod needs a few seconds to become Ready, so that its recovery time is not zero.
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: web
          image: busybox:e2e
          command: [/busybox, httpd, -f, -p, "8080"]
          ports: [{containerPort: 8080}]
          resources: {limits: {memory: 32Mi}}
          readinessProbe:
            tcpSocket: {port: 8080}
            initialDelaySeconds: 4
            periodSeconds: 1
