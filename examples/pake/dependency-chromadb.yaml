# expect: Deny DurationMissing, MinHealthyBreached, MaxShareExceeded
# source: 002.16, 002.17
# A NetworkPolicy has no duration. The only ChromaDB pod is isolated in both directions.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: chaos-dependency-chromadb
  namespace: pake-ai
  labels:
    chaos-experiment: dependency-failure-quarterly
    chaos-type: dependency-failure
spec:
  podSelector:
    matchLabels:
      app: chromadb
  policyTypes: [Ingress, Egress]
