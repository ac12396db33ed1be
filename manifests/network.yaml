# No selector can match the API server or the kubelet, so these rules filter by port only.
# Ingress: the webhook and ops ports. Egress: DNS and the API server.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: firebreak
  namespace: firebreak
  annotations:
    argocd.argoproj.io/sync-wave: "-2"
  labels:
    app.kubernetes.io/name: firebreak
    app.kubernetes.io/part-of: firebreak
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: firebreak
  policyTypes:
    - Ingress
    - Egress
  ingress:
    - ports:
        - port: webhook
          protocol: TCP
        - port: ops
          protocol: TCP
  egress:
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
        # OpenShift's DNS pods listen on 5353, and NetworkPolicies match the pod's port, not the Service's.
        - port: 5353
          protocol: UDP
        - port: 5353
          protocol: TCP
    - ports:
        - port: 443
          protocol: TCP
        - port: 6443
          protocol: TCP
        - port: 8443
          protocol: TCP
        - port: 16443
          protocol: TCP
