# An experiment that needs no chaos tool: it blocks all traffic to the shop. The label marks it as chaos.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: cut-off
  namespace: shop
  labels: {chaos-type: partition}
spec:
  podSelector: {matchLabels: {app: web}}
  policyTypes: [Ingress]
