# For the Prometheus Operator. Selects pods, not the Service, so that unready replicas are scraped too.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: firebreak
  namespace: firebreak
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: firebreak
  podMetricsEndpoints:
    - port: ops
      interval: 15s
      # Keeps the experiment's `namespace` label, which firebreak's own namespace would overwrite.
      honorLabels: true
