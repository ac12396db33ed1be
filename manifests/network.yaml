# Ingress: the webhook port, and the ops port for the namespaces that may read the metrics.
# Egress: DNS and the API server, by port, because no selector can match the API server.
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
    # No rule can tell pods from the API server on every network, so the server refuses them itself.
    - ports:
        - port: webhook
          protocol: TCP
    # A NetworkPolicy never blocks the pod's own node, and so not the kubelet's probes.
    - ports:
        - port: ops
          protocol: TCP
      from:
        - namespaceSelector:
            matchLabels:
              firebreak.dev/metrics: enabled
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: kube-system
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
