# Chaos that the policy must deny: a partition of every PostgreSQL member. It is only ever sent as a dry run.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: forbidden
  namespace: shop
  labels: {chaos-type: partition}
spec:
  podSelector: {matchLabels: {app: pg}}
  policyTypes: [Ingress]
