# expect: Deny DurationMissing
# source: 002.16, 002.17
# A NetworkPolicy has no duration. The workers can still reach the cluster, but not the external AI
# providers.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: chaos-dependency-ai-providers
  namespace: pake-ai
  labels:
    chaos-experiment: dependency-failure-quarterly
    chaos-type: dependency-failure
spec:
  podSelector:
    matchLabels:
      app: pake-ai-worker
  policyTypes: [Egress]
  egress:
    - to:
        - ipBlock: {cidr: 10.0.0.0/8}
