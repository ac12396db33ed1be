# expect: Deny DurationMissing, MinHealthyBreached, MaxShareExceeded
# source: 002.12, 002.13
# A NetworkPolicy has no duration. The only Redis pod is isolated in both directions.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: chaos-partition-workers-redis
  namespace: pake-ai
  labels:
    chaos-experiment: network-partition-manual
    chaos-type: network-partition
spec:
  podSelector:
    matchLabels:
      app: redis
  policyTypes: [Ingress, Egress]
