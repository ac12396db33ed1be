apiVersion: v1
kind: Service
metadata:
  name: firebreak
  namespace: firebreak
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  selector:
    app.kubernetes.io/name: firebreak
  ports:
    - name: webhook
      port: 443
      protocol: TCP
      targetPort: webhook
    - name: ops
      port: 9080
      protocol: TCP
      targetPort: ops
